# SLOs, logged incidents and sums.

save-slo:
  title: Save an SLO
  answer: >-
    Type `/slo set checkout 99.9 30d` with your service's name, target and window.
    A channel can have several SLOs, and `/nines track checkout 99.9, refunds 99.5` saves them all at once.
  asked: [how do I set up an slo, how do I add a service, how do I tell you our slo, can you track several services, set up slos,
    can we have more than one slo, create a new slo, can each service have a different target, how do I configure our error budget,
    can you remember our slo so I do not have to repeat it, where do I define our uptime target, register my service,
    how do you know our slo, how do I add another service, we have no slos yet, I want to track our uptime,
    help me set up an slo for my service, how many slos can we have, how do I add an slo for each service, what do I type to save an slo,
    can I set a default slo for this channel]

change-slo:
  title: Change or remove an SLO
  answer: >-
    Save it again to change it, as in `/slo set checkout 99.95 30d`.
    `/slo rename checkout payments` keeps its record, and `/slo forget payments` removes it.
  keywords: [rename]
  asked: [how do I change our slo target, how do I delete an slo, can I rename an slo, rename a service, I saved the wrong target,
    stop tracking a service, how do I edit an slo, remove a service we shut down, how do I change the target,
    I made a typo in the service name, what happens to history when we change the target]

window:
  title: Windows and months
  answer: >-
    My month is 30 rolling days, so an outage stops counting 30 days later, while some calculators use an average month of 30.44 days.
    For a budget that resets on the first, type `/slo set checkout 99.9 calendar month`.
  asked: [do you use a rolling window or calendar month, why is your number different from uptime.is, how long is your month,
    another calculator says something different, can we use a quarterly window, how do I change the slo window,
    how do I reset the error budget, does the budget reset every month, do you support calendar months,
    why are you different from what that site says, what is the default window, can the window be 28 days,
    is the budget monthly or quarterly]

service-hours:
  title: Service hours and maintenance
  answer: >-
    Type `/slo set checkout hours="Mon-Fri 08:00-18:00"`, and only those hours count for its budget.
    `/slo hours` has a form for that, and for weekly maintenance windows and holidays.
  asked: [do you support business hours slos, count only service hours, slo for weekdays during office hours,
    can you ignore nights and weekends, how do I set a recurring maintenance window, how do I leave out public holidays,
    can the slo skip our weekly maintenance, how do I set service hours]

status:
  title: See what's left
  answer: >-
    `/slo` lists this channel's SLOs with what's left of each budget.
    `/slo checkout` shows what spent one, and when you get it back.
  buttons: [Our SLOs: /slo]
  asked: [how do I see our remaining budget, how do I list our slos, which services are you tracking, which service is worst,
    overview of all services, where can I check the error budget, which slos are configured, status, which service is closest to breaching,
    which service is least reliable, how do I check how much budget we have left, can I see all our slos at once]

chart:
  title: Charts
  answer: >-
    I draw one budget at a time, so name a saved SLO, as in `chart of checkout`.
    Under an answer about a budget, the chart is behind **Show the working**, and with Prometheus `/slo graph` draws an outage.
  buttons: [Our SLOs: /slo]
  asked: [can you draw a graph or chart of our uptime, do you make charts, can I see a graph of the budget, is there a burndown chart,
    can you plot the budget over time]

counting:
  title: How I count
  answer: >-
    A budget is the part of the window that your target leaves over, and each incident spends its length times the share of users it hit.
    Overlaps count once, and an SLO that's connected to Prometheus goes by your counters instead.
  buttons: [Try a budget]
  asked: [how do you calculate the error budget, where do your numbers come from, how do you count downtime,
    do you count overlapping incidents twice, how do you know what an outage cost, where do you get the uptime data from,
    what does the percentage used mean, do you measure downtime yourself, is the budget based on time or requests]

log:
  title: Log an incident
  answer: >-
    Once you've saved an SLO, `/slo log` opens a form, or you can type `/slo log checkout yesterday 14:02-14:49 database failover`.
    In a review, just say "log it".
  buttons: [Start a review]
  asked: [how do I log an incident, how do I record an outage, can I add a past incident, can I backdate an outage from last week,
    how do I tell you about downtime, how do I report an outage, do I have to enter incidents manually, log an incident after the fact,
    log an outage, I want to log an incident, what do I type to log downtime, I forgot to log an outage,
    do you log it automatically when I mention an outage]

running:
  title: While it's still down
  answer: >-
    With a saved SLO, `/slo log checkout since 14:02` starts an incident that counts up to now, and `/slo end checkout` ends it.
    Without one, start a review.
  buttons: [Start a review]
  keywords: [declare]
  asked: [how do I declare an incident, incident start, open an incident, create an incident, can I use you during a live incident,
    how do I mark an incident as resolved, how do I close an incident, we have an ongoing outage so what do I do,
    can you track an outage in real time, start an incident because prod is down, resolve the incident, how do I stop the clock,
    declare a sev, we have an incident right now, I just got paged so what now, mark it resolved,
    how do I tell you that the incident is over, something is down right now so can you help, are you for during the incident or only after,
    how do I start tracking an incident, how do I end an incident, what do I do with you when something breaks, incident, declare, resolve]

correct:
  title: Correct an incident
  answer: >-
    Press **Change** on its card, or type `/slo edit last 57m`.
    You can name what changes, as in `/slo edit last end=14:55`, and give an incident's number in place of "last".
  asked: [how do I edit an incident, I logged the wrong time, how do I fix the duration, can I change the start time afterwards,
    how do I correct the end time, can I update an outage later, how do I rename an incident, I got the times of the incident wrong,
    can I move an incident to another service]

remove:
  title: Delete an incident
  answer: >-
    `/slo remove last` removes the latest incident, and **Undo** brings it back.
    For another one, give its number from `/slo incidents`.
  buttons: [Our incidents: /slo incidents]
  asked: [how do I delete an incident, I logged an outage by mistake, remove a test incident, we logged the same incident twice,
    can I remove a false alarm, how do I clear our test data, delete that incident]

partial:
  title: Partial outages
  answer: >-
    Give the share of users or requests that it hit, as in `/slo log checkout 40m 30%`.
    It then spends only that share of its length.
  asked: [how do I log a partial outage, can you handle outages that only hit some users, do you count degraded service,
    do you support partial downtime, how do I say that only one region was affected]

planned:
  title: Planned maintenance
  answer: >-
    Mark it as planned, as in `/slo log checkout 30m planned`, and it's listed but spends no budget.
    `/slo exclude last planned` takes out one that I have already, for any reason, and `/slo include last` counts it again.
  keywords: [maintenance]
  asked: [how do I exclude planned maintenance, do you count maintenance windows, can I mark downtime as scheduled,
    can I exclude an incident from the budget]

requests:
  title: Request and latency SLOs
  answer: >-
    To count failed or slow requests instead of minutes, give the usual traffic, as in `/slo set name=search target=95 traffic="2M a day"`.
    I keep no latency threshold, so tell me how many were too slow, or let Prometheus count them.
  asked: [do you support latency slos, add a latency slo for requests under a threshold, can you count requests instead of minutes,
    can I set a request based slo, can you track an error rate slo, do you only do uptime, can you track p99 response time]

move-slo:
  title: Move an SLO to another channel
  answer: >-
    I can't move an SLO, because its incidents and old buttons belong to its channel.
    Type `/slo set checkout 99.9 open` there so that any channel can log on it, or save it anew in the other channel and import what `/slo export` gives you.
  asked: [can I move an slo to another channel, how do I transfer a service to another team, move checkout to the payments channel,
    another team is taking over this service, we have a new team channel and want our slos there, hand an slo over to another team]

share-reviews:
  title: Share reviews with other teams
  answer: >-
    Any full member can read what's written in a public channel, unless `/slo share off` has closed it, and `/slo share reviews` opens any channel.
    A channel without SLOs lists the actions of all open ones, and any other can type `/slo actions teams=all`.
  asked: [how do we see the actions of all teams, how do I share all our reviews, can leads see overdue actions across teams,
    how do we set you up for several teams, why can't I see the other team's actions, how do I get a report for the whole company,
    how do I stop sharing our reviews]

share-slo:
  title: SLOs and channels
  answer: >-
    An SLO belongs to the channel where you save it, so each team can have its own.
    Other channels can read it and log on it while its channel is open, unless you add `shared` to let them only read it, or `private`.
  asked: [are slos per channel or global, can other teams use you too, how do I share an slo with another channel,
    why is our slo missing in this channel, can several teams have separate slos, do you work across channels,
    can I see all teams in one place, we open a new channel for each incident, can two teams have different slos,
    is there a way to compare teams, how do we organise several teams, should each team have its own channel]

deploy:
  title: Deploys and your policy
  answer: >-
    `/slo deploy` says whether your budgets allow a deploy, but only your pipeline can block one.
    Save your own rule with `/slo policy Below 25% of the budget left, only fixes ship.`
  buttons: ["Can we deploy?": /slo deploy]
  asked: [can you block deploys when the budget is gone, how do I set our error budget policy, can you gate our ci pipeline,
    how do you decide whether we can deploy, do you do anything when the budget hits zero,
    what do you do when we run out of budget, is it safe to release, are we ok to ship, what do we do if we miss our slo]

weekly:
  title: A weekly post
  answer: >-
    `/slo weekly mon 09:00` posts this channel's budgets, owed postmortems and overdue actions here every Monday, until `/slo weekly off`.
    I can't send it by email.
  buttons: [Post it on Mondays: /slo weekly mon 09:00]
  keywords: [weekly, email]
  asked: [can you send me a weekly report, weekly summary, can I get a digest every monday, can you post our budget status regularly,
    schedule a recurring report, can you email me a summary, how do I stop the weekly post, automatic updates each week,
    can I get a daily digest, can you send a summary every friday, can you post a report automatically]

report:
  title: A monthly report
  answer: >-
    `/slo report last month` gives you a picture and a file with each SLO, its outages, their causes and the open actions,
    and takes a quarter or a year too. `/slo monthly on` posts it here on the 1st.
  buttons: [Last month's report: /slo report last month]
  keywords: [monthly, quarterly, qbr]
  asked: [can you make a monthly report, I need a reliability report for leadership, quarterly summary for my boss,
    what reports can you generate, something for our ops review meeting, I need numbers for the board or qbr,
    can I get an uptime report for management, how did we do last quarter, how do I show my manager how reliable we have been,
    give me a summary of last month, can you make slides or a one pager, report]

trends:
  title: Incidents and trends
  answer: >-
    `/slo incidents this quarter` shows how many you've logged, the times to detect and repair, and the worst ones.
    `/slo incidents this month compare` puts the period before beside it.
  buttons: [Our incidents: /slo incidents this quarter]
  keywords: [trend]
  asked: [how do I see past incidents, can you track mttr, do you show trends over time, are we getting better or worse, incident list,
    where is the incident history, can I filter incidents by severity, what stats do you keep, where do I find old reviews,
    list all postmortems, what are our most common causes, which team has the most incidents, can I get a list of every incident,
    can you show time to detect and recover, do you report dora metrics, stats]

warnings:
  title: Warnings on a budget
  answer: >-
    I can't warn you when a budget runs low or a service goes down, but `/slo weekly mon 09:00` posts what's left each week.
    To get paged, `/budget alerts 99.9 30d` says which alerts to set in your monitoring.
  keywords: [warn]
  asked: [warn this channel when the budget is nearly used, can you alert me when the budget runs low, notify us if we breach the slo,
    will you tell us when we are over budget, set a threshold alert on the error budget, ping me when half of the budget is gone,
    do you send alerts, alert us when we are burning too fast, let me know before the budget runs out]

prometheus:
  title: Connect Prometheus
  answer: >-
    Once whoever runs me has set `PROMETHEUS_URL`, `/slo connect` measures a saved SLO by your counters, and `/slo discover` finds those of Sloth and Pyrra.
    `/slo burns` then shows when the budget burned and `/slo breakdown` where, and `/slo disconnect` goes back to logged incidents.
  keywords: [prometheus, thanos, mimir, sloth, pyrra]
  asked: [how do I connect prometheus, can you read our metrics, do you support thanos or mimir or victoriametrics,
    do you work with sloth or pyrra, can you pull uptime automatically, do I need prometheus, can you run promql queries,
    prometheus integration]

import:
  title: Import incidents or SLOs
  answer: >-
    Mention me with the file and say "import this", or type `/slo import`.
    I read tables of incidents in CSV or JSON, such as PagerDuty's export, and SLOs from OpenSLO, Sloth or Pyrra.
  buttons: [Import: /slo import]
  keywords: [import, backfill]
  asked: [can I import incidents from a csv, can I upload our incident spreadsheet, how do I backfill our history, bulk import,
    can I load slos from yaml, do you support openslo, migrate our past incidents from another tool, can we define slos as code,
    how do we add many services at once]

export:
  title: Export your data
  answer: >-
    `/slo export csv` gives you the incidents, `/slo actions csv` the actions, and `/slo export openslo` the SLOs.
    Postmortems and reports come as Markdown files.
  buttons: [Export incidents: /slo export csv]
  keywords: [export, download, excel]
  asked: [how do I export our data, can I download the incidents as csv, can I get this into excel or a spreadsheet,
    can we get our data out if we leave, are we locked in, export everything, export]

sums:
  title: Quick calculations
  answer: >-
    You need no saved SLO for a calculation, so `/availability 99.95` says how much downtime that allows, and `/budget 99.9 30d 47m` what an outage leaves.
    `/availability 43m in 30d` says which availability you had.
  buttons: [Try a budget]
  asked: [how do I use the budget command, can you do a quick calculation without an slo, how does the availability command work,
    can you convert nines to downtime, budget, availability]

burn-rates:
  title: Burn rates and alerts
  answer: >-
    `/budget 99.9 30d 1.4% errors` says how fast an error rate burns the budget, and `/budget rate 14.4x 30d for 1h` what a burn rate spends.
    `/budget alerts 99.9 30d` says which alerts to set, and `/budget paged 99.9 30d 15% errors for 10m` whether they'd fire.
  asked: [can you calculate burn rates, do you do burn rate alerts, can you help me with alert thresholds]

systems:
  title: Availability of a system
  answer: >-
    `/availability lb 99.99 > (app 99.9 x3 need 2)` works out a system from its parts, and `/availability 99.999 from 99.5` how many copies you need.
    There's also `/availability 99.95 with 6 critical dependencies` and `/availability repair mtbf 1000h mttr 1h`.
  asked: [can you calculate composite availability, do you handle dependencies between services, can you model our architecture]

freeze:
  title: Freeze deploys
  answer: >-
    `/slo freeze checkout until Monday 09:00 the launch` closes the gate until then, and `/slo freeze off` ends that.
    An admin or an approver can add teams=all.
  keywords: [freeze]
  asked: [can you enforce a release freeze, how do I set a code freeze, how do I freeze deploys over the holidays,
    how do I lift a freeze, can I schedule a change freeze for all teams]

approvers:
  title: Approvers
  answer: >-
    An admin names them with `/slo policy approvers=me teams=all`, and a change that gives budget back then waits for one.
    An override never waits, and `/slo audit` says who approved what.
  keywords: [approver, approvers, approval]
  asked: [how do I require approval for exclusions, can I stop teams from lowering their own target, who can approve an exclusion,
    how do I set up approvers, can teams just exclude their own outages]

override:
  title: Ship on a spent budget
  answer: >-
    A member can open the gate for a while with a reason, as in `/slo override checkout 2h shipping the fix`.
    It changes no figure, and `/slo audit` shows who has decided what.
  keywords: [override]
  asked: [how do I override the gate, how do I ship a fix when the gate is closed, do you have an audit log,
    how can I see who changed an incident, what is an override]
