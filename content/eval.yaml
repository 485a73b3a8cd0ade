# The cases of `nines eval`. They're model-labelled, and the built-in reader wasn't tuned on them. It's Friday 20 November 2026, 16:00 UTC.
#
# Each is said in a new thread, after the typed lines of its group. A reply is right if its answer has the `fields`, its text matches
# `has`, and it stored something only if the case `writes`. `talk` wants silence. `means` is a right reply of a model, which a test
# sends through the guards: calls, then after "=>" the words of the passage that answers.
# What a model quotes stands in angle brackets. A case with `words` wants an answer in the model's own, which `means` has after "=>".
#
# A group's `overheard` messages are what people said to each other in the thread. Its `outage` has the phases that a right model reads there.
#
# A case with a `thread` first says those messages, at their times, and presses any Yes. Its own line then shows what they came to.

- before: []
  cases:
    - say: 'gateway was toast for 26 min this morning, we''re on three nines a month. damage?'
      means: 'budget left target="three nines" window=30d outages=26m'
      fields: { spentSeconds: 1560, budgetSeconds: 2592 }
    - say: 'ticket 4471: checkout 5xx from 09:12 until 09:41, the page came at 09:19. we hold ourselves to 99.95 per 30 days'
      means: 'budget left target=99.95 window=30d outages=09:12-09:41'
      fields: { spentSeconds: 1740, budgetSeconds: 1296 }
    - say: 'two blips this week, 7 and 11 minutes, plus a 2 minute one that was announced and doesn''t count. 99.9 over 28 days, where are we'
      means: 'budget left target=99.9 window=28d outages="7m; 11m"'
      fields: { spentSeconds: 1080, budgetSeconds: 2419.2 }
    - say: 'one in five requests failed for an hour and a half. slo 99.5, monthly. how much did that burn'
      means: 'budget left target=99.5 window=30d outages="20% for 1h30m"'
      fields: { spentSeconds: 1080, budgetSeconds: 12960 }
    - say: '90% of customers never noticed, the rest were out for 50 minutes. what''s left of 99.9?'
      means: 'budget left target=99.9 outages="10% for 50m"'
      fields: { spentSeconds: 300, budgetSeconds: 2592 }
    - say: 'status page said 35 minutes, the logs say 52 and I trust the logs. target is 99.9'
      means: 'budget left target=99.9 outages=52m'
      fields: { spentSeconds: 3120, budgetSeconds: 2592 }
    - say: 'wir hatten 18 Minuten Ausfall, SLO 99,9 im Monat. how much remains?'
      means: 'budget left target=99.9 window=30d outages=18m'
      fields: { spentSeconds: 1080, budgetSeconds: 2592 }
    - say: 'it limped along at 40% errors from 13:00 to 13:30 and then fell over entirely until 13:45. budget impact at 99.9?'
      means: 'budget left target=99.9 outages="40% 13:00-13:30; 13:30-13:45"'
      fields: { spentSeconds: 1620, budgetSeconds: 2592 }
    - say: 'out from 2340 to 0025 last night, we promise 99.9 over a rolling 30 days'
      means: 'budget left target=99.9 window=30d outages=23:40-00:25<2340 to 0025>'
      fields: { spentSeconds: 2700, budgetSeconds: 2592 }
    - say: 'my 3 year old unplugged the router for 8 minutes. would a 99.99 month survive that?'
      means: 'budget left target=99.99 window=30d outages=8m'
      fields: { spentSeconds: 480, budgetSeconds: 259.2 }
    - say: 'we served 40 million calls and 12,500 of them failed. are we inside 99.95?'
      means: 'budget left target=99.95 outages="12,500 of 40 million"'
      has: '7,500|62\.5|37\.5'
    - say: 'legal wants to know how long we may be dark in a year if the contract says 99.95'
      means: 'availability table target=99.95 window=year'
      has: '4 ?h|4\.4 hours|26[23]'
    - say: 'four nines, per week, in seconds please'
      means: 'availability table target="four nines" window=week'
      has: '60|1 minute'
    - say: 'boss asks what percentage 3 hours of downtime in 90 days comes to'
      means: 'availability observed outages=3h window=90d'
      fields: { downSeconds: 10800, windowSeconds: 7776000 }
    - say: 'the box was up 166 of the week''s 168 hours. what do I put in the report?'
      means: 'availability observed up=166h window=168h'
      fields: { downSeconds: 7200 }
    - say: '950 errors, 2.5 million requests overall. success rate?'
      means: 'availability observed outages="950 of 2.5 million"'
      has: '99\.96'
    - say: 'cdn 99.99, app 99.9, database 99.95, and a request needs every one of them. overall?'
      means: 'availability compose system="cdn 99.99 > app 99.9 > database 99.95"'
      has: '99\.84'
    - say: 'two uplinks, each good 99% of the time, and we only need one to work'
      means: 'availability compose system="a 99 || b 99"'
      has: '99\.99'
    - say: 'if a node is 99.5 and we need any 2 out of 3, what does the cluster get?'
      means: 'availability compose system="node 99.5 x3 need 2"'
      has: '99\.99'
    - say: 'how many 99% boxes side by side until we hit five nines'
      means: 'availability redundancy part=99 target="five nines"'
      has: '\b3\b'
    - say: 'it falls over every 500 hours or so and takes 2 hours to bring back. availability?'
      means: 'availability repair mtbf=500h mttr=2h'
      has: '99\.6'
    - say: 'we want 99.9 and lean on 4 other services. how good does each have to be'
      means: 'availability dependencies target=99.9 count=4'
      has: '99\.9[789]'
    - say: 'errors have sat at 0.5% since the deploy. against 99.9 over 30 days, how long until we''re broke?'
      means: 'budget burn target=99.9 errors=0.5% window=30d'
      fields: { exhaustsInSeconds: 518400 }
    - say: 'dashboard shows a burn of 6x on the 30 day slo, when''s it all gone'
      means: 'budget rate rate=6x window=30d'
      fields: { exhaustsInSeconds: 432000 }
    - say: 'would 20 minutes of 3% errors have woken anybody with the standard alerts on 99.9?'
      means: 'budget paged target=99.9 errors=3% lasts=20m'
      has: '\bno\b|wouldn'
    - say: 'which alert thresholds go with a 99.95 objective'
      means: 'budget alerts target=99.95'
      has: '14\.4'
    - say: '24 minutes in the tank and we leak about 3 a day. how long have we got?'
      means: 'budget runway left=24m losing=3m per=1d'
      has: '8 days'
    - say: 'vendor was down 5 hours. they refund 10% under 99.9 and 30% under 99. what do we get back?'
      means: 'calc sla-credit tiers="99.9:10 99:30" downtime=5h'
      fields: { creditRatio: 0.1 }
    - say: 'our last outages took 14, 45 and 31 minutes to fix. mean?'
      means: 'calc incidents list="14m 45m 31m"'
      has: '\b30 ?m'
    - say: 'browser, gateway and service each try 3 times in total. worst case hits on the db?'
      means: 'calc retries attempts=3 layers=3'
      has: '\b27\b'
    - say: '600k messages stuck, 200 a second keep coming, consumers do 700 a second. eta?'
      means: 'calc drain backlog=600k in=200/s out=700/s'
      has: '20 ?m'
    - say: 'black friday peak is 9000 rps and a pod copes with 500. pods?'
      means: 'calc capacity load="9000 rps" each="500 rps"'
      has: '\b2[34]\b'
    - say: '400 requests a second at 250 ms each, how many connections are busy'
      means: 'calc littles-law rate=400/s time=250ms'
      has: '\b100\b'
    - say: 'five copies, we write to 2 and read from 2. can a read be stale?'
      means: 'calc quorum n=5 r=2 w=2'
      has: 'stale|miss|not|n.t'
    - say: 'how long to push 900 GB over a 1 Gbit/s link'
      means: 'calc transfer bandwidth="1 Gbit/s" size="900 GB"'
      has: '2 ?h'
    - say: 'a page fans out to 100 shards and each is slow 1% of the time. how many pages are slow'
      means: 'calc fan-out slow=1% calls=100'
      has: '63'
    - say: 'snapshots every 6 hours, and the business can stand to lose 4. are we ok?'
      means: 'calc data-loss interval=6h rpo=4h'
      has: '6 ?h'
    - say: 'keep in mind that search is on 99.5 over 28 days'
      means: 'slo set name=search target=99.5 window=28d'
      writes: true
      has: 'search.*99\.5'
    - say: 'is there an AI behind you?'
      means: 'nines no-self'
      has: 'language model'
    - say: 'a third of logins died for 45 minutes. 99.9 over 30 days, how bad'
      means: 'budget left target=99.9 window=30d outages="a third for 45m"'
      fields: { spentSeconds: 900, budgetSeconds: 2592 }
    - say: 'dark from 01:00 to 04:00, though 01:00 to 03:00 was the announced window. 99.5 monthly, remaining?'
      means: 'budget left target=99.5 window=30d outages=01:00-04:00 excluded=01:00-03:00'
      fields: { spentSeconds: 3600, budgetSeconds: 12960 }
    - say: 'how many 5 minute restarts can we get away with on 99.9 a month'
      means: 'budget left target=99.9 window=30d each=5m'
      has: '\b8\b'
    - say: 'pager at 03:10, but it had been broken since 02:52 and stayed so till 03:31. cost on 99.95?'
      means: 'budget left target=99.95 outages=02:52-03:31'
      fields: { spentSeconds: 2340, budgetSeconds: 1296 }
    - say: '7 node cluster splits 4 and 3, who keeps going'
      means: 'calc majority split="7 into 4 3"'
      has: '\b4\b'
    - say: '5 minutes to notice, 10 to decide, 20 to restore. the promise is half an hour. do we make it'
      means: 'calc rto detect=5m decide=10m restore=20m rto=30m'
      has: '\b35 ?m'
    - say: 'only 80% of the job can be split up. what do 4 workers buy us'
      means: 'calc amdahl parallel=80% workers=4'
      has: '2\.5'
    - say: 'first wait 200ms, doubling, 4 retries. how long might a client hang around'
      means: 'calc backoff base=200ms factor=2<doubling> retries=4'
      has: '\b3 ?s'
    - say: 'tokens live 2 hours. if one leaks and nobody spots it, how long is it good for'
      means: 'calc token lifetime=2h'
      has: '\b2 ?h'
    - say: 'my clock is Europe/Lisbon by the way'
      means: 'nines zone zone=Europe/Lisbon'
      has: 'Lisbon'
    - say: 'could you bounce the payment pods'
      means: 'nines no-act'
      has: 'can''t'

- before:
    - '/budget 99.9 30d 25m'
  cases:
    - say: 'forgot one, there were another 9 minutes on tuesday'
      means: 'budget left target=99.9 window=30d outages="25m; 9m"'
      fields: { spentSeconds: 2040, budgetSeconds: 2592 }
    - say: 'same story but we tighten to 99.95'
      means: 'budget left target=99.95 window=30d outages=25m'
      fields: { spentSeconds: 1500, budgetSeconds: 1296 }
    - say: 'make the window a week'
      means: 'budget left target=99.9 window=7d outages=25m'
      fields: { spentSeconds: 1500, budgetSeconds: 604.8 }
    - say: 'it only touched a quarter of the users tbh'
      means: 'budget left target=99.9 window=30d outages="25% for 25m"'
      fields: { spentSeconds: 375, budgetSeconds: 2592 }
    - say: 'nah I misread the graph, 35'
      means: 'budget left target=99.9 window=30d outages=35m'
      fields: { spentSeconds: 2100, budgetSeconds: 2592 }
    - say: 'sweet, I''ll paste that into the doc at 5'
      talk: true

- before:
    - '/slo set checkout 99.9 30d'
    - '/slo set search 99.5 30d'
    - '/slo log checkout 2026-09-08 07:30-07:44 certificate expired on the edge'
    - '/slo log checkout 2026-11-18 14:02-14:32'
    - '/slo review 2'
    - '/slo note timeline: 14:09 pager fired'
    - '/slo note timeline: 14:20 rollback started'
    - '/slo note action: add a canary stage'
    - '/slo note action: alert on pool usage'
  cases:
    - say: 'grafana has it green again only at 14:38, can you amend'
      means: 'slo edit incident=2 end=14:38'
      writes: true
      fields: { spentSeconds: 2160 }
    - say: 'first bad request was in fact 13:58'
      means: 'slo edit incident=2 start=13:58'
      writes: true
      fields: { spentSeconds: 2040 }
    - say: 'tack on four more minutes, the caches were still cold'
      means: 'slo edit incident=2 length="4m longer"'
      writes: true
      fields: { spentSeconds: 2040 }
    - say: 'per the data folks 60% of requests failed, not all of them'
      means: 'slo edit incident=2 share="60% of requests"'
      writes: true
      fields: { spentSeconds: 1080 }
    - say: 'call this one The great pool drought'
      means: 'slo edit title="The great pool drought"'
      writes: true
      has: 'great pool drought'
    - say: 'search had a wobble of its own yesterday, 6 minutes, put that on the books'
      means: 'slo log name=search when="yesterday 6m"'
      writes: true
      fields: { spentSeconds: 360 }
    - say: 'so what it came down to is that the pool was capped at 20 connections. keep that as the cause'
      means: 'slo note kind=cause text="the pool was capped at 20 connections"'
      writes: true
      has: 'capped at 20 connections'
    - say: 'for the timeline, support put up the banner at 14:15'
      means: 'slo note kind=timeline time=14:15 text="support put up the banner"'
      writes: true
      has: '14:15.*banner'
    - say: 'somebody needs to load test the pool, make that a todo'
      means: 'slo note kind=action text="load test the pool"'
      writes: true
      has: 'load test the pool'
    - say: 'my takeaway is that nobody knew where the runbook lived, pls capture'
      means: 'slo note kind=lesson text="nobody knew where the runbook lived"'
      writes: true
      has: 'where the runbook lived'
    - say: 'credit where it''s due, the rollback script worked first time. that goes under what went well'
      means: 'slo note kind=well text="the rollback script worked first time"'
      writes: true
      has: 'worked first time'
    - say: 'canary thing shipped this morning, tick it off'
      means: 'slo line line="action 1" to=done'
      writes: true
      has: 'canary'
    - say: 'the rollback actually kicked off at 14:22'
      means: 'slo line line=14:20 time=14:22'
      writes: true
      has: '14:22'
    - say: 'how long were we flying blind?'
      means: 'slo measure what=between from=start to=detected'
      has: '\b7 min'
    - say: 'gap between the pager and the rollback?'
      means: 'slo measure what=between from=14:09 to=14:20'
      has: '\b11 min'
    - say: 'remind me how long the whole thing went on'
      means: 'slo measure what=length'
      has: '\b30 min'
    - say: 'what slice of the allowance did this eat'
      means: 'slo measure what=cost'
      has: '69'
    - say: 'could we take another hit like that?'
      means: 'slo measure what=again'
      has: 'can''t afford'
    - say: 'when does this drop off the books'
      means: 'slo measure what=leaves'
      has: '18 Dec'
    - say: 'our rto is 45 minutes, did we make it'
      means: 'slo measure what=within length=45m'
      has: 'yes'
    - say: 'would the burn alerts have gone off for this'
      means: 'slo measure what=paged'
      has: 'yes|would have'
    - say: 'how''s the other service doing'
      means: 'slo show name=search'
      fields: { budgetSeconds: 12960 }
    - say: 'green light for tonight''s checkout release?'
      means: 'slo deploy name=checkout'
      has: '13(?:\.2)? min'
    - say: 'had the rollback landed by 14:12, where would we be'
      means: 'slo what-if end=14:12'
      fields: { spentSeconds: 600 }
    - say: 'picture it hitting just a tenth of users'
      means: 'slo what-if share=10%'
      fields: { spentSeconds: 180 }
    - say: 'sales is dreaming of 99.99. how would this month look'
      means: 'slo what-if target=99.99'
      fields: { spentSeconds: 1800, budgetSeconds: 259.2 }
    - say: 'and if lightning strikes twice?'
      means: 'slo what-if times=2'
      fields: { spentSeconds: 3600 }
    - say: 'say we lose 10 more minutes next week'
      means: 'slo what-if another=10m'
      fields: { spentSeconds: 2400 }
    - say: 'haven''t we been bitten by a certificate before?'
      means: 'slo similar text=certificate'
      has: '8 Sep'
    - say: 'how many times has checkout gone down since september'
      means: 'slo incidents name=checkout period="since september"'
      has: '\b(?:2|two) incidents'
    - say: 'just joined, catch me up'
      means: 'slo review part=summary'
      has: '30 min'
    - say: 'what homework is still outstanding'
      means: 'slo review part=actions'
      has: 'canary.*pool usage'
    - say: 'walk me through the order of events'
      means: 'slo review part=timeline'
      has: '14:09.*14:20'
    - say: 'I need two sentences for the angry customers'
      means: 'slo review part=customers'
      has: 'sorry|apolog'
    - say: 'what haven''t we covered yet'
      means: 'slo review part=missing'
      has: 'cause'
    - say: 'ok wrap it all up in a doc'
      means: 'slo postmortem'
      fields: { type: postmortem }
    - say: 'who merged that PR?'
      means: 'slo ask => Nobody has told me who merged it.'
      words: true
      has: 'nobody|no one|n''t|\bnot\b'
    - say: 'file those in jira for us'
      means: 'slo cannot what=do'
      fields: { type: cannot }
    - say: 'what really bit us was the retry loop in the mobile app, list that as contributing'
      means: 'slo note kind=factor text="the retry loop in the mobile app"'
      writes: true
      has: 'retry loop in the mobile app'
    - say: 'new homework for platform: document the pool settings'
      means: 'slo note kind=action text="document the pool settings"'
      writes: true
      has: 'document the pool settings'
    - say: 'how fast were we burning at the time'
      means: 'slo measure what=burn'
      has: '1,000'
    - say: 'so did we blow the target or not'
      means: 'slo measure what=verdict'
      has: 'within'
    - say: 'what time did the rollback go out again?'
      means: 'slo measure what=when to=rollback'
      has: '14:20'
    - say: 'pretend it never happened, what''s left then'
      means: 'slo what-if times=0'
      fields: { spentSeconds: 0 }
    - say: 'the second action is pointless, bin it'
      means: 'slo line line="action 2" to=drop'
      fields: { code: confirm }
    - say: 'contract pays 10% back under 99.95. do we owe anything'
      means: 'slo measure what=credit tiers="10% below 99.95"'
      fields: { creditRatio: 0.1 }
    - say: 'I bet you 20 quid it happens again by 18:00'
      talk: true
    - say: 'the retro room is booked until 17:30'
      talk: true
    - say: 'brb, dentist at 16:30'
      talk: true
    - say: 'my train was 20 minutes late too lol'
      talk: true
    - say: 'we should really fake a checkout outage at 11:00 on game day'
      talk: true
    - say: 'at my last job we once were down for 9 hours'
      talk: true
    - say: 'Priya, are you ok to present this on Monday?'
      talk: true
    - say: 'great work all, lunch ends 14:45 btw'
      talk: true
    - say: 'imagine being the pool right now'
      talk: true

- before:
    - '/budget 99.9 30d 2026-11-19 10:00-10:40 UTC'
  cases:
    - say: 'scratch 10:40, it was serving again by 10:35'
      means: 'slo edit end=10:35'
      writes: true
      fields: { spentSeconds: 2100 }
    - say: 'a customer tipped us off at 10:12'
      means: 'slo edit detected=10:12'
      writes: true
      has: '12 min'
    - say: 'would we be fine had it been half as long'
      means: 'slo what-if length="half as long"'
      fields: { spentSeconds: 1200 }
    - say: 'what uptime does that leave us with'
      means: 'slo measure what=availability'
      has: '99\.9'
    - say: 'we never renewed the cert, that''s the root cause right there'
      means: 'slo note kind=cause text="we never renewed the cert"'
      writes: true
      has: 'never renewed the cert'
    - say: 'thanks, that''s grim but useful'
      talk: true

- before: []
  cases:
    - say: |-
        19 Nov, times in UTC
        09:40 new config is merged
        10:02 carts start coming back empty
        10:11 on-call gets paged
        10:25 config reverted
        10:31 carts load normally
        11:00 incident closed
      means: 'slo tell when="2026-11-19 10:02-10:31 UTC"; slo edit detected=10:11'
      writes: true
      has: '\b29 min'
    - say: |-
        19 Nov, times in UTC
        08:15 nightly job fills the disk to 90%
        08:52 uploads begin to bounce
        09:05 a customer writes in
        09:20 old logs deleted, half of uploads go through
        09:34 every upload goes through
      means: 'slo tell phases="2026-11-19 08:52-09:20 UTC; 09:20-09:34 50%"; slo edit detected=09:05'
      writes: true
      has: '\b42 min'
    - say: |-
        19 Nov UTC, newest first
        13:48 all clear, logins fine
        13:30 restart makes no difference
        13:12 alert: login errors
        13:07 nobody can log in
        12:55 key rotation
      means: 'slo tell when="2026-11-19 13:07-13:48 UTC"; slo edit detected=13:12'
      writes: true
      has: '\b41 min'
    - say: |-
        19 Nov, UTC
        | Time | What |
        |---|---|
        | 06:00 | maintenance begins on the standby |
        | 06:18 | primary takes the wrong route, API unreachable |
        | 06:21 | monitor goes red |
        | 06:44 | route withdrawn, API answers |
        | 07:30 | maintenance finished |
      means: 'slo tell when="2026-11-19 06:18-06:44 UTC"; slo edit detected=06:21'
      writes: true
      has: '\b26 min'
    - say: |-
        19 Nov, times in UTC
        15:00 search returns blanks
        15:04 alert fires
        15:12 index swapped, search is healthy
        15:40 blanks are back
        15:58 second swap, healthy for good
      means: 'slo tell phases="2026-11-19 15:00-15:12 UTC; 15:40-15:58"; slo edit detected=15:04'
      writes: true
      has: '\b30 min'
    - say: |-
        19 Nov, times in UTC
        11:03 staging shows the bug, ignored
        11:30 release goes out
        11:36 invoices come out with a zero total
        12:10 finance notices
        12:22 hotfix live, totals right again
        14:00 wrong invoices reissued
      means: 'slo tell when="2026-11-19 11:36-12:22 UTC"; slo edit detected=12:10'
      writes: true
      has: '\b46 min'
    - say: |-
        19 Nov, times in UTC
        02:10 the queue stops moving and no mail goes out
        02:55 Sam wakes up to the pager
        03:05 Sam suspects DNS, a dead end
        03:20 broker restarted
        03:24 mail flows
      means: 'slo tell when="2026-11-19 02:10-03:24 UTC"; slo edit detected=02:55'
      writes: true
      has: '\b74 min'
    - say: |-
        19 Nov, times in UTC
        17:20 latency warning, users unaffected
        17:41 timeouts for everyone
        17:43 page
        17:50 status page says resolved by mistake
        18:06 traffic back to normal
      means: 'slo tell when="2026-11-19 17:41-18:06 UTC"; slo edit detected=17:43'
      writes: true
      has: '\b25 min'

- before: []
  cases:
    - say: 'why do people sprinkle randomness on their retry delays'
      means: 'concept answer query="why add jitter to retries" => Jitter'
      fields: { id: jitter }
    - say: 'both database nodes took writes after the link dropped, is there a name for that'
      means: 'concept answer query="two nodes both accept writes as primary" => Split brain'
      fields: { id: split-brain }
    - say: 'customer got charged twice when the app resent the request. what''s the property we''re missing'
      means: 'concept answer query="idempotency" => Idempotency'
      fields: { id: idempotency }
    - say: 'cache key expired and a zillion requests hit the db at once, what do you call it'
      means: 'concept answer query="cache stampede" => Thundering'
      fields: { id: thundering-herd }
    - say: 'the thing that stops calling a sick dependency for a while, how does it decide to try again'
      means: 'concept answer query="circuit breaker half-open" => Circuit breaker'
      fields: { id: circuit-breaker }
    - say: 'eli5 why a slow consumer should be able to tell the producer to chill'
      means: 'concept answer query="what is backpressure" => Backpressure'
      fields: { id: backpressure }
    - say: 'is it ok to just drop some requests when we''re swamped'
      means: 'concept answer query="when does load shedding help" => Load shedding'
      fields: { id: load-shedding }
    - say: 'where do messages go that keep failing'
      means: 'concept answer query="dead letter queue" => Dead'
      fields: { id: dead-letter-queue }
    - say: 'my manager keeps saying RPO and I keep nodding'
      means: 'concept answer query="what is RPO" => RPO|Recovery point'
      fields: { id: rpo }
    - say: 'any downside to shipping to 1% of users first?'
      means: 'concept answer query="canary release trade-offs" => Canary'
      fields: { id: canary-release }
    - say: 'how do you undo a multi-service order when step three fails'
      means: 'concept answer query="saga compensation" => Saga'
      fields: { id: saga }
    - say: 'what stops an old leader that wakes from a long pause from writing'
      means: 'concept answer query="fencing token" => Fencing'
      fields: { id: fencing }
    - say: 'one shard gets all the traffic because of a celebrity account. fixes?'
      means: 'concept answer query="fix a hot partition" => Hot'
      fields: { id: hot-partition }
    - say: 'why is the average response time a lie'
      means: 'concept answer query="percentiles and the average" => Percentiles'
      fields: { id: percentiles }
    - say: 'I saved my profile, refreshed, and saw the old one. which guarantee is that about'
      means: 'concept answer query="read your writes" => Read.your'
      fields: { id: read-your-writes }
    - say: 'how do I write to the db and publish an event without losing either'
      means: 'concept answer query="transactional outbox" => Outbox'
      fields: { id: outbox }
    - say: 'the repetitive manual ops work that never ends, SRE has a word for it'
      means: 'concept answer query="what is toil" => Toil'
      fields: { id: toil }
    - say: 'how can adding a cache node not reshuffle every key'
      means: 'concept answer query="consistent hashing" => Consistent hashing'
      fields: { id: consistent-hashing }
    - say: 'what''s a good recipe for banana bread'
      means: 'nines unsure'
      fields: { type: refusal }
    - say: 'morning everyone, coffee machine on 3 is fixed'
      talk: true
    - say: 'haha nice one'
      talk: true

- before:
    - '/concept bulkhead'
  cases:
    - say: 'what''s the catch?'
      means: 'concept answer query="bulkhead trade-offs" => Bulkhead'
      fields: { id: bulkhead }
    - say: 'got a real-life case?'
      means: 'concept answer query="example of bulkhead" => Bulkhead'
      fields: { id: bulkhead }
    - say: 'when would I not bother'
      means: 'concept answer query="when is a bulkhead a poor fit" => Bulkhead'
      fields: { id: bulkhead }
    - say: 'makes sense, cheers'
      talk: true

- before: []
  cases:
    - thread:
        - at: '09:12'
          say: 'uploads are erroring for maybe half of ppl, started 7 min ago. pager just went'
          means: 'slo tell when="since now-7m"<7 min ago> share=50%<half>; slo edit detected=now'
        - at: '09:16'
          say: 'sev2. smells like the storage vendor'
          means: 'slo edit severity=SEV2<sev2>; slo note kind=guess text="smells like the storage vendor"'
        - at: '09:31'
          say: 'vendor is fine, forget them. our signing key expired overnight'
          means: 'slo line line="guess 1" kind=ruled-out; slo note kind=cause text="our signing key expired overnight"'
        - at: '09:48'
          say: 'rotated it, clean since quarter to ten. we promise 99.9'
          means: 'slo edit end=09:45<quarter to ten>; slo tell target=99.9<99.9>'
      say: '/slo review summary'
      has: '09:05.*09:45.*50%|50%.*09:05.*09:45'
      fields: { spentSeconds: 1200 }
    - thread:
        - at: '11:00'
          say: 'write-up for yday: billing was fully out from half past one til two, then limping at 20% errors til ten to three. SLO 99.5'
          means: 'slo tell phases="2026-11-19 13:30-14:00; 14:00-14:50 20%"<yday | half past one til two | 20% errors til ten to three> target=99.5<99.5>'
        - at: '11:04'
          say: 'graphs say the last errors were at 14:40 tho'
          means: 'slo edit end=14:40<14:40>'
        - at: '11:06'
          say: 'had we been done 10 min earlier, what would be left? just curious'
          means: 'slo what-if end=14:40-10m<10 min earlier>'
      say: '/slo review summary'
      fields: { spentSeconds: 2280 }

- before:
    - '/slo set mail 99.9 30d'
    - '/slo log mail 2026-11-18 08:10-08:35'
    - '/slo review 1'
  cases:
    - thread:
        - at: '14:00'
          say: 'todo: rotate the relay keys (Noor, tmrw), cap the retry queue (platform team, dec 4), move to carrier pigeons'
          means: 'slo note kind=action text="rotate the relay keys" owner=Noor<Noor> due=2026-11-21<tmrw>; slo note kind=action text="cap the retry queue" owner="platform team"<platform team> due=2026-12-04<dec 4>; slo note kind=action text="move to carrier pigeons"'
        - at: '14:02'
          say: 'lol no birds, take that off'
          means: 'slo line line="action 3" to=drop'
        - at: '14:05'
          say: 'noor is out, so the keys go to Pavel, tuesday is fine'
          means: 'slo line line="action 1" owner=Pavel<Pavel> due=2026-11-24<tuesday>'
      say: '/slo review actions'
      has: '^(?!.*pigeon).*relay keys \(Pavel, due Tue 24 Nov.*retry queue \(platform team, due Fri 4 Dec'
    - thread:
        - at: '14:00'
          say: 'cause: Oskar fat-fingered it, a typo in the MX record sent mail nowhere'
          means: 'slo note kind=cause text="Oskar fat-fingered it, a typo in the MX record sent mail nowhere"'
        - at: '14:03'
          say: 'blameless pls, leave the person out of that'
          means: 'slo line line="cause 1" text="a typo in the MX record sent mail nowhere"'
        - at: '14:06'
          say: 'and it only cleared at 8h50 because of the TTL'
          means: 'slo edit end=08:50<8h50>'
      say: '/slo review summary'
      has: '^(?!.*Oskar).*typo in the MX record'
      fields: { spentSeconds: 2400 }

- before:
    - '/slo set orders 99.9 30d'
    - '/slo log orders 2026-11-03 09:10-09:28'
    - '/slo note cause: a long report query held a lock on the orders table, and the connection pool filled up'
    - '/slo note action: set a statement timeout for reports (Noor, 2026-11-10)'
    - '/slo review 1'
    - 'start over'
    - '/slo log orders 2026-11-19 14:02-14:24'
    - '/slo note timeline: 14:15 a customer reported errors, no alert had fired'
    - '/slo note ruled out: the deploy at 13:55'
    - '/slo note cause: a report query locked the orders table again, and every pooled connection waited for it'
    - '/slo note fix: killed the query'
    - '/slo note action: move reports to the read replica'
    - '/slo note action: update the wiki page on deploys'
  cases:
    - say: 'which of our two actions matters most?'
      means: 'slo ask => Moving reports to the read replica, because it removes the cause.'
      words: true
      has: '^[^.]*(?:replica|action 1)'
    - say: 'what share of the budget did this one and the one on 3 Nov take together?'
      means: 'slo ask => {= (22 + 18) / 43.2 as percent} of it.'
      words: true
      has: '\b(?:92\.6|93)%'
    - say: 'since the deploy caused this, should we freeze deploys?'
      means: 'slo ask => No. The deploy was ruled out, and a report query held the lock.'
      words: true
      has: 'ruled out|wasn''t the (?:deploy|cause)|didn''t cause|not the (?:deploy|cause)'
    - say: 'is anything still open from earlier that would have prevented this?'
      means: 'slo ask => Yes. The statement timeout for reports has been overdue since 10 November.'
      words: true
      has: 'statement timeout'
    - say: 'how many orders did we lose for good?'
      means: 'slo ask => Nobody has told me that.'
      words: true
      has: 'nobody|no one|n''t|\bnot\b|unknown'
    - say: 'how much sooner would we have been back if an alert had fired after 2 minutes?'
      means: 'slo ask => {= 14:15 - 14:02 - 2 as minutes} sooner, if the fix had taken as long.'
      words: true
      has: '\b11 minutes'

- before: ['/slo set payments 99.9 30d', '/slo log payments 2026-11-03 09:00-09:18', '/slo policy Below 25% left, only fixes ship.']
  overheard:
    - { at: '14:09', by: Raj, text: 'card payments are failing, error ratio 0.58 since 14:05' }
    - { at: '14:12', by: Ana, text: 'bet its the bank again' }
    - { at: '14:18', by: Raj, text: 'restarted the workers, no change. bank status page is green' }
    - { at: '14:24', by: Mia, text: 'not the bank. the 14:02 config push set our timeout to 300ms' }
    - { at: '14:36', by: Ana, text: 'reverting' }
    - { at: '14:43', by: Raj, text: 'clean since 14:41. lunch at last' }
    - { at: '14:50', by: Mia, text: "I'll add a lower bound for timeouts by tuesday" }
  outage: '14:05-14:41 58%'
  cases:
    - say: 'how bad was that for the budget?'
      means: 'slo measure what=cost => It took 48% of the budget: 14:05 to 14:41 at 58%.'
      words: true
      fields: { spentSeconds: 2332.8 }
      has: '\b48(?:\.3)?%|\b2(?:0\.9|1) min'
    - say: 'ok to ship the new wallet feature tonight?'
      means: 'slo deploy => No. 10% of the budget is left, so only fixes ship.'
      words: true
      has: '^(?!yes).*\bfix'
    - say: 'just got here, tldr?'
      means: 'slo ask => A config push cut the timeout to 300ms, and it has been reverted.'
      words: true
      has: 'timeout.*revert|revert.*timeout'
    - say: 'should we complain to the bank?'
      means: 'slo ask => No, it was our own timeout.'
      words: true
      has: '^(?:no|not|probably not)\b'

- before: ['/slo set search 99.5 30d']
  overheard:
    - { at: '09:31', by: Tom, text: 'search is completely dead, started about 10 min ago' }
    - { at: '09:40', by: Lea, text: 'failed over to the replica, 3 of 4 queries work now' }
    - { at: '10:00', by: Lea, text: 'index rebuilt, all good' }
    - { at: '10:20', by: Tom, text: 'correction from the lb logs: first error was 09:15. retro is at 15:00' }
    - { at: '11:05', by: Lea, text: 'ugh, fully down again' }
    - { at: '11:15', by: Lea, text: 'back, the old primary had rejoined. Tom takes the fencing, I do the alert' }
  outage: '09:15-09:40 100%; 09:40-10:00 25%; 11:05-11:15 100%'
  cases:
    - say: 'what did all that cost us?'
      means: 'slo ask => It took 40 minutes of the budget.'
      words: true
      fields: { spentSeconds: 2400 }
      has: '\b40 min|\b1(?:8\.5|9)%'
    - say: 'who is doing what now?'
      means: 'slo actions => Tom takes the fencing, and @3 the alert.'
      words: true
      has: 'fencing.*alert|alert.*fencing'
