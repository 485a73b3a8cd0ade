# The teams of `nines eval watch`. They're made up and model-labelled. Times are in November 2026, UTC.
#
# Each team has one SLO and watches #team and #incidents. Nobody presses a button or talks to Nines.
# A message is [day and time, channel or channel/thread, author, text].
#
# `truth` is what the record should have at the end. `minutes` are weighted by the share that failed. `causes`, `open` and `finished`
# have a pattern for each cause or action, which one line has to match. An outage whose share nobody states has no
# minutes.

- slo: checkout
  truth: { minutes: 34, outages: 1, causes: ['pool|connection'], open: ['load.?test'], finished: ['alert'] }
  messages:
    - ['02 09:30', team, mia, 'morning! the coupon redesign goes to staging today']
    - ['02 14:12', incidents/a, raj, 'checkout is returning 503 for everyone, looking']
    - ['02 14:15', incidents/a, mia, 'first errors at 14:10 on my dashboard. nobody can pay']
    - ['02 14:24', incidents/a, tom, 'could it be the CDN again?']
    - ['02 14:33', incidents/a, raj, 'not the CDN. the last deploy cut the db connection pool from 50 to 5. rolling back']
    - ['02 14:41', incidents/a, raj, 'recovered at 14:38, orders are coming in']
    - ['02 15:20', incidents/a, mia, "follow-ups: I'll add an alert on pool saturation"]
    - ['02 15:22', incidents/a, tom, "and I'll put a load test into the release pipeline"]
    - ['03 10:00', team/b, tom, 'game day starts now, on staging. scenario: checkout is down and the primary db is gone']
    - ['03 10:20', team/b, raj, 'checkout still dead, promoting the replica']
    - ['03 10:47', team/b, tom, 'back after 45 minutes. good practice, thanks all']
    - ['05 11:05', team, raj, "went through the LB logs for Monday's outage. it began at 14:04, not 14:10. the end was right"]
    - ['06 09:15', team/c, tom, "standup: still on coupons, haven't started the load test"]
    - ['06 09:40', team/c, mia, 'the saturation alert is merged and live. on to refunds']
    - ['06 12:00', team, raj, 'the canteen is down, 100% of lunches affected. pizza?']

- slo: search
  truth:
    { minutes: 27, outages: 2, causes: ['disk|log', 'cert'], open: ['renew'], finished: ['rotat'] }
  messages:
    - ['09 08:25', incidents/a, ana, 'search has been failing for about half of all requests since 08:20']
    - ['09 08:44', incidents/a, leo, 'debug logs filled the disks on the index nodes. clearing them']
    - ['09 09:03', incidents/a, leo, 'search is healthy again as of 09:00']
    - ['09 09:10', incidents/a, ana, "thanks. I'll set up log rotation on those nodes this week"]
    - ['10 13:00', incidents/b, kim, 'DRILL, nothing is really broken: pretend search is down in all regions. who gets paged?']
    - ['10 13:25', incidents/b, leo, 'got the page, failed over, search "restored" at 13:22']
    - ['11 10:30', team, kim, "GitHub is having a bad morning, so reviews will be slow. prod isn't affected"]
    - ['11 16:02', team/c, leo, 'every search request fails with a TLS error, since 16:00']
    - ['11 16:18', team/c, kim, 'the gateway certificate had expired. swapped it, all good since 16:15']
    - ['11 16:40', team/c, kim, "I'll automate the certificate renewal"]
    - ['12 15:00', team, ana, "correction for Monday's search incident: the metrics say 30% of requests failed, not half"]
    - ['13 09:10', team/d, leo, "what's left before the weekend?"]
    - ['13 09:14', team/d, ana, 'nothing from me, log rotation shipped yesterday']
    - ['13 09:50', team/d, kim, 'auto-renewal has to wait for next sprint, sorry']

- slo: exports
  truth: { minutes: 0, outages: 2, causes: ['font', 'memory|oom'], open: ['alert'], finished: [] }
  messages:
    - ['16 17:40', team, ines, 'slimmer base image is live on the export workers. see you tomorrow']
    - ['17 08:50', incidents/a, sam, 'a handful of tickets since last night, PDF exports end in an error. CSV seems fine']
    - ['17 09:02', incidents/a, ines, 'most PDFs work too. the ones with non-latin names fail']
    - ['17 09:25', incidents/a, ines, 'oh no, the new image lacks the fallback fonts. building one that has them']
    - ['17 10:10', incidents/a, sam, 'customers say it works again']
    - ['17 10:14', incidents/a, kofi, "I'll add an alert on failed exports, we shouldn't hear this from tickets"]
    - ['19 13:20', team/b, kofi, 'an export worker keeps running out of memory, and its jobs fail']
    - ['19 13:52', team/b, kofi, 'gave it a higher limit. looks ok now']
