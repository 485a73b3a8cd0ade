# Incident reviews, their actions and their postmortems.

review:
  title: How a review works
  answer: >-
    Type `/slo log` for a form, tell me when it was down, or paste the timeline, in one thread for each incident.
    I keep its times, cause and actions on a card, which `/slo review` shows again.
  buttons: [Start a review]
  asked: [how does a review work, how do I run an incident review with you, can you help with a retro, review start, kick off a postmortem,
    we had an outage last night and need to review it, walk me through a review, do I need an slo to do a review,
    what do you need from me for a review, can we run two reviews at once, do I need a separate thread or channel for each incident,
    we had an incident yesterday, I need a postmortem for yesterday's outage, I have to run my first review, review,
    how do I start a review, what happens in a review, can you facilitate our incident review, can I review an incident from last month]

timeline:
  title: Add to the timeline
  answer: >-
    Paste it as it is, with a time on each line, or add one step with `timeline: 14:22 rollback started`.
    For somebody else's message, choose **Add to review** in its menu.
  buttons: [Start a review]
  keywords: [timeline]
  asked: [how do I add to the timeline, what format should the timeline have, can I paste a timeline, how do you keep the timeline,
    how do I add an event, can I add a message to the review, can I paste my notes,
    can I react with an emoji to pin something to the timeline, do the timestamps need a special format,
    can I paste a slack thread as the timeline, how do I see the timeline, I forgot a step in the timeline, timeline]

lines:
  title: Keep a cause or a lesson
  answer: >-
    Just tell me in the review's thread, or use a label, as in `cause: the disk filled up`, or type `/slo note lesson: test the failover`.
    The labels "impact", "trigger", "fix", "went well" and "note" work too.
  asked: [how do I record the root cause, how do I add a note, where do I put lessons learned, how do I add the customer impact,
    which labels can I use, how do I add contributing factors]

edit-review:
  title: Edit a review
  answer: >-
    Press **Change** on the card for a form with the times, the impact and each entry, where you can reword a line or delete it.
    `/slo review` brings the card back.
  asked: [how do I edit the timeline, how do I delete a timeline entry, can I fix a typo in the review,
    can several people add to the same review, how do I change the cause, remove a line from the review,
    can I edit the postmortem afterwards, can I edit what you wrote, how do I fix a wrong time in the timeline]

finish:
  title: Finish or reopen a review
  answer: >-
    A review needs no closing, but its outage is unconfirmed until you say "log it" or type `/slo confirm last`, and `/slo review missing` shows what it still lacks.
    To go back to an incident later, give its number, as in `/slo review 1`.
  asked: [how do I finish a review, how do I close the review, can I reopen an old review, can I continue the review tomorrow,
    how do I save the review, how do I end a review when we are done, can I come back to it later]

severity:
  title: Severity and lead
  answer: >-
    In the review's thread, type `/slo edit severity=SEV2 lead=Mia`.
    A severity can be any word that your team uses.
  asked: [how do I set the severity, can we use our own severity levels, how do I record who led the incident,
    can I assign an incident commander, do you support priorities or tags, how do I mark this as a sev1 or sev2]

services:
  title: Several services in a review
  answer: >-
    Give each service its own times in the review's thread, as in `/slo tell name=checkout when=14:00-15:00`.
    They share one card and one postmortem, and each counts against its own SLO.
  asked: [can one incident affect several services, how do I log an outage that hit two services, can a review cover multiple slos]

join:
  title: Join two outages
  answer: In their review's thread, `/slo join 1, 2` makes two outages one incident, with a phase for each.
    If they're on different SLOs, they get one review.
  asked: [how do I merge two incidents, can I combine outages into one, how do I log an outage that came back]

watch:
  title: Watch a channel
  answer: >-
    If whoever runs me allows it, `/slo watch` has a language model read this channel unasked, and I keep its outages, causes and actions.
    `/slo watch #incidents` adds another channel, `/slo watch since=90d` backfills from older messages, and `/slo watch off` stops it.
  asked: [can you watch this channel, can you monitor our incidents channel, can you keep the record by yourself,
    how do I stop you watching, which channels do you watch]

catch-up:
  title: Catch up on a thread
  answer: >-
    With a language model, and if whoever runs me has set `NINES_READ_THREADS`, `/slo catch-up` reads this thread and proposes its outage and review entries.
    You can also paste a conversation under the words "catch up", or without a model choose **Add to review** on each message.
  asked: [can you read this thread, can you build the timeline from the channel history, can you summarise the conversation above,
    can you see messages from before you joined, do you pick up the timeline automatically, can you use a call transcript,
    can you scroll back, do you create the timeline from slack messages automatically, can you summarise what happened in this channel]

actions:
  title: Action items
  answer: >-
    Say `action: add fencing, Mia and Ben, by Friday`, with or without an incident, and later `/slo action done 1` or `close the fencing action`.
    `/slo actions` shows who owns what, `my actions` shows yours, and `/slo line action 1 drop` removes one.
  buttons: [Open actions: /slo actions]
  asked: [how do I add an action item, do you track follow ups, how do I assign a task to someone, how do I mark an action as done,
    where do I see open action items, how do I change the owner or due date, can you keep a todo list, how do I see what is overdue,
    how do I close an action, show me open action items, what is assigned to me, actions, are action items tracked anywhere,
    can I see the action items of all incidents, can an action have a deadline, how do I reassign an action,
    how do I see follow ups that are late, can an action have two owners, can I add an action without an incident]

reminders:
  title: Reminders
  answer: >-
    If an action has an owner and a due day, I remind the owner in its thread at 09:00 on that day, and up to three more times, a week apart.
    I can't set any other reminder, but `/slo remind` sends the overdue ones now, and `/slo reminders off` stops them in a channel.
  buttons: [Open actions: /slo actions]
  keywords: [remind, nag, nudge]
  asked: [do you remind people of their action items, how do reminders work, can you nag owners about overdue actions,
    how do I turn off reminders, remind me tomorrow, when do you send reminders, will you chase people, can I snooze a reminder,
    set a reminder, what happens when an action is overdue, can you remind someone about their action,
    what if nobody does their action items, will you dm the owners, can I send the reminders now]

postmortem:
  title: Write the postmortem
  answer: >-
    In a review's thread, `/slo postmortem` gives you a Markdown file with the impact, cause, timeline, lessons and actions.
    It's made from what you've told me, and I say what's missing.
  buttons: [Start a review]
  asked: [how do I get the postmortem, can you write the postmortem for us, what does your postmortem look like,
    how do you generate the write up, what goes into the postmortem you write, can you draft an rca document,
    can you write postmortems without a model, postmortem, are your postmortems blameless, where are postmortems saved,
    how long does it take you to write a postmortem, do you name or blame people in the postmortem, can I regenerate the postmortem]

template:
  title: Templates and wikis
  answer: >-
    `/slo postmortem` always gives you Markdown with my own sections, so I can't fill in your template or make a PDF.
    I can't write to Confluence, Notion or Google Docs either, so paste the file there.
  keywords: [confluence, notion, template, pdf]
  asked: [can we use our own postmortem template, can I customise the postmortem sections, export the postmortem to confluence,
    can you publish to notion, can I get the postmortem as a pdf or word file, send it to google docs, what format is the postmortem in,
    can you push the postmortem to our wiki, where does the postmortem go, can I export the postmortem as markdown]

summaries:
  title: Texts for other readers
  answer: >-
    In a review's thread, `/slo write managers` sums it up, and `/slo write customers` gives you a text for customers.
    I can't send either by email or put it on a status page.
  keywords: [statuspage, stakeholder]
  asked: [can you write a summary for executives, can you draft a customer update, can you post to our status page,
    can you notify stakeholders, can I get a non technical version for my boss, can you email customers about an outage,
    do you integrate with statuspage]

similar:
  title: Find earlier incidents
  answer: >-
    In a review, ask "has this happened before?", or type `/slo similar split brain`.
    If a new cause is clearly like an earlier one, I say so myself, and `/slo edit 2 repeats=1` records a repeat.
  asked: [how do you know if something happened before, how do I search past incidents, can you find similar incidents,
    do you remember earlier outages, how do you match repeat incidents, can you spot recurring causes,
    do you know about incidents from before you were installed, how do you remember that it has happened before,
    will you tell us if an incident repeats, how far back do you look for similar incidents, how do I look up old incidents about something]

tickets:
  title: Jira and other trackers
  answer: >-
    After `/slo tracker https://github.com/acme/shop`, each action gets a link that opens a filled-in ticket, also in Jira, GitLab or Linear.
    You submit it and say `link action 1 to OPS-412`, because I can't create or sync tickets myself.
  buttons: [Create tickets: /slo actions tickets]
  keywords: [jira, asana, trello, servicenow, ticket]
  asked: [can you create jira tickets for the action items, do you integrate with jira, sync actions to linear, can you open github issues,
    do you work with servicenow or asana or trello, can I link a ticket to an action, file a ticket, push follow ups to our backlog,
    can you put this in jira]
