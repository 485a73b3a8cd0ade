topic: incidents-and-releases
questions:
  - id: errors-since-the-deploy
    concept: rollback
    difficulty: 1
    ask: "Errors jump from 0.1% to 5% right after a deploy. Its author expects to find the bug within half an hour, and the previous version is ready to start. What do you do first?"
    right:
      text: "Go back to the previous version, then look for the bug"
      why: "Going back ends the harm in minutes. The logs and the broken version are still there when you look for the cause."
    wrong:
      - text: "Look for the bug first, so that the fix is the right one"
        why: "Users keep getting errors for half an hour. You can look for the bug just as well once they're fine again."
      - text: "Restart the new version, to rule out a bad start"
        why: "A restart runs the same code again. You have a version that is known to work, and going back to it takes about as long."
      - text: "Add servers, so that a smaller share of requests fails"
        why: "The new code fails for 5% of requests wherever it runs. More servers with the same code fail just as often."
    source: { who: "Beyer, Jones, Petoff, Murphy (eds.)", year: 2016, title: "Site Reliability Engineering, ch. 12: Effective troubleshooting", url: "https://sre.google/sre-book/effective-troubleshooting/" }

  - id: five-errors-instead-of-three
    concept: canary-release
    difficulty: 3
    ask: "A canary gets 1% of 500 requests a second for 10 minutes. Usually 0.1% of requests fail, and 5 of the canary's did. Is the new version worse?"
    right:
      text: "You can't tell, because chance often gives 5"
      why: "You'd expect 3 errors, and even a flawless release shows 5 or more about one time in five. Give it more traffic or more time."
    wrong:
      - text: "Yes, because it fails more often than the old one"
        why: "It failed 5 times where you'd expect 3. With numbers this small, two more errors say next to nothing."
      - text: "No, because 5 errors in 10 minutes are very few"
        why: "They are few because the canary got few requests. On all the traffic the same rate would be 500 errors."
      - text: "No, because the total error rate has not changed"
        why: "At 1% of the traffic even a bad canary hardly moves the total. Compare it with old servers instead."
    check: "1% * 500 * 600 * 0.1% = 3"
    source: { who: "Beyer, Murphy, Rensin, Kawahara, Thorne (eds.)", year: 2018, title: "The Site Reliability Workbook, ch. 16: Canarying releases", url: "https://sre.google/workbook/canarying-releases/" }

  - id: renamed-column
    concept: rollback
    difficulty: 3
    ask: "One release renames a database column and ships the code that uses the new name. Ten minutes later you put the old code back with your deploy tool. What happens?"
    right:
      text: "The old code fails, because its column no longer exists"
      why: "A rollback swaps the code, not the schema. Add the new column first, move the code over, and drop the old column releases later."
    wrong:
      - text: "The old code works, because the rollback restores the schema"
        why: "Deploy tools put the program back. The database keeps the migration until somebody reverses it."
      - text: "The old code works, because the database still knows the old name"
        why: "A renamed column answers only to its new name, unless you add a view or a second column yourself."
      - text: "The rollback is refused, because the schema is newer than the code"
        why: "A deploy tool knows versions of the program. It doesn't check whether they fit the schema."
    source: { who: "Pokkunuri (AWS)", year: 2019, title: "Ensuring rollback safety during deployments", url: "https://builder.aws.com/content/3F04j2yRAAMBuPSPs50xwXZqg01/ensuring-rollback-safety-during-deployments" }

  - id: size-of-the-rota
    concept: on-call
    difficulty: 2
    ask: "Two people are on call at any time, a primary and a secondary. Nobody should be on call for more than 25% of the time. How many people does the rota need?"
    right:
      text: "8 people"
      why: "Two posts at 25% a person: 2 / 25% = 8. Everybody then has one week in four, as primary or as secondary."
    wrong:
      - text: "4 people"
        why: "Four people at 25% each fill one post. You have two to fill, so each of the four would be on call half of the time."
      - text: "6 people"
        why: "With six, each of them is on call 2 / 6 = 33% of the time, which is over your limit."
      - text: "5 people"
        why: "That's four for one role, and a spare. The secondary is on call too, so two roles take eight."
    check: "2 / 25% = 8"
    source: { who: "Beyer, Jones, Petoff, Murphy (eds.)", year: 2016, title: "Site Reliability Engineering, ch. 11: Being on-call", url: "https://sre.google/sre-book/being-on-call/" }

  - id: be-more-careful
    concept: postmortem
    difficulty: 2
    ask: "A postmortem gives one cause: an engineer typed the name of the wrong server. Its only action is \"be more careful\". What does it lack most?"
    right:
      text: "A change to the tool or the process that catches the next slip"
      why: "People will slip again, careful or not. A limit, a confirmation or a safer tool helps whoever is typing next time."
    wrong:
      - text: "The engineer's name, so that the account of the outage is complete"
        why: "The name changes nothing about the next outage. It teaches people to hide what they did."
      - text: "A rule that a second person must watch every command that is typed"
        why: "Two people get used to a command as quickly as one does. The tool would still accept the wrong name."
      - text: "The exact command, so that everybody knows what to avoid from now on"
        why: "The command belongs in the timeline. But knowing it doesn't stop the next slip, which will look different."
    source: { who: "Beyer, Jones, Petoff, Murphy (eds.)", year: 2016, title: "Site Reliability Engineering, ch. 15: Postmortem culture", url: "https://sre.google/sre-book/postmortem-culture/" }

  - id: commander-reads-the-logs
    concept: incident-commander
    difficulty: 2
    ask: "Six people are on the call. The incident commander knows the database best of all and begins to read its logs. What goes wrong?"
    right:
      text: "Nobody has the overview any more, or coordinates the fixes"
      why: "You can't lead and debug at once. The commander gives the logs to somebody else, or hands over command first."
    wrong:
      - text: "Nothing, as long as the commander really knows it best"
        why: "That's what makes it tempting. Meanwhile the others wait for decisions or start fixes of their own."
      - text: "Nothing, as long as somebody else takes notes for later"
        why: "Notes help with the postmortem. They don't decide who does what right now."
      - text: "The logs get read in haste, so the analysis may well be wrong"
        why: "Whoever reads them is in a hurry. What the call has lost is the one person who decides and hands out tasks."
    source: { who: "Beyer, Jones, Petoff, Murphy (eds.)", year: 2016, title: "Site Reliability Engineering, ch. 14: Managing incidents", url: "https://sre.google/sre-book/managing-incidents/" }

  - id: two-or-three
    concept: severity-levels
    difficulty: 1
    ask: "Your SEV-2 wakes a second team and your SEV-3 doesn't. An outage has just begun, and you can't tell yet which of the two it is. What do you declare?"
    right:
      text: "SEV-2 now, and SEV-3 later if it turns out to be small"
      why: "Waking people for nothing costs them some sleep. Calling them late costs users the whole delay."
    wrong:
      - text: "SEV-3 now, and SEV-2 later if it turns out to be large"
        why: "Then the help you need arrives late. If in doubt, pick the more severe level."
      - text: "No level yet, until you know how many users are affected"
        why: "Finding out takes minutes, and in the meantime nobody has been called. You can change the level at any time."
      - text: "SEV-1 now, because nobody knows yet how bad it will get"
        why: "Your choice is between 2 and 3, so you already know that it isn't a 1. Too many false SEV-1s wear people out."
    source: { who: "PagerDuty", year: 2025, title: "Incident response: Severity levels", url: "https://response.pagerduty.com/before/severity_levels/" }

  - id: same-fault-before
    concept: rollback
    difficulty: 3
    ask: "Checkout fails since 14:00. The last deploy, at 13:50, changed no data or settings, and you go back to the version before it. The errors stay exactly as they were. What do you conclude?"
    right:
      text: "This deploy probably isn't the cause, so look at what else changed"
      why: "Going back was a cheap test, and it came out negative. Look at configuration, dependencies, certificates and traffic next."
    wrong:
      - text: "The rollback needs more time, so wait for half an hour before you judge"
        why: "Once the old version serves all traffic, its errors are its own. Check that it does, and then move on."
      - text: "The bug is older, so go back by one version after another until it works"
        why: "The older versions ran for days without these errors. Something else began at 14:00."
      - text: "Rollbacks don't help in general, so ship a fix on top of the new version"
        why: "You'd be fixing code that probably isn't at fault. One rollback without effect says nothing about the next."
    source: { who: "Beyer, Jones, Petoff, Murphy (eds.)", year: 2016, title: "Site Reliability Engineering, ch. 12: Effective troubleshooting", url: "https://sre.google/sre-book/effective-troubleshooting/" }

  - id: more-alerts
    concept: on-call
    difficulty: 2
    ask: "Of 40 pages last week, 3 needed somebody to act. After a missed outage the team wants to add ten more alerts. What should it do first?"
    right:
      text: "Delete or fix the alerts that nobody had to act on"
      why: "With 37 of 40 pages for nothing, people stop reading them, and that's how the next outage gets missed as well."
    wrong:
      - text: "Add the ten alerts, and review all of them in a quarter"
        why: "Until then, the new pages land among dozens that people have learned to dismiss. A real one is even easier to miss."
      - text: "Escalate to a second person if a page isn't acknowledged"
        why: "That helps if somebody sleeps through a page. People acknowledge noisy pages out of habit, and then nothing escalates."
      - text: "Make every alert wait 30 minutes before it pages"
        why: "That hides some blips, but it also delays the three pages that mattered. An alert that needs no action is still useless later."
    check: "3 / 40 = 7.5%"
    source: { who: "Beyer, Jones, Petoff, Murphy (eds.)", year: 2016, title: "Site Reliability Engineering, ch. 11: Being on-call", url: "https://sre.google/sre-book/being-on-call/" }

  - id: stuck-and-alone
    concept: on-call
    difficulty: 1
    ask: "You're on call, it's 3 am, and payments are down. After fifteen minutes you still don't understand why. What do you do?"
    right:
      text: "Page the next person, even if it's the middle of the night"
      why: "Escalating is part of the job. A second person costs one night's sleep, and the outage costs every customer."
    wrong:
      - text: "Narrow it down first, so that you wake the right team"
        why: "You've tried that for fifteen minutes while payments are down. Waking the wrong person costs far less than more of the outage."
      - text: "Post in the team's channel and wait until somebody reads it"
        why: "Nobody reads a channel at 3 am. That's what the pager is for."
      - text: "Fail over the database, and escalate if that doesn't help"
        why: "Nothing points to the database yet. A risky change on a guess, with nobody to check it, can add a second outage to the first."
    source: { who: "PagerDuty", year: 2025, title: "Incident response: Being on-call", url: "https://response.pagerduty.com/oncall/being_oncall/" }

  - id: small-outage-found-by-a-customer
    concept: postmortem
    difficulty: 3
    ask: "Search was down for four minutes at night. Few people noticed, the fix was a restart, and a customer's mail was the first you heard of it. Why might this deserve a postmortem?"
    right:
      text: "Your monitoring missed it, so it would miss the next one"
      why: "That a customer found it first is one of Google's triggers, however short the outage was. The gap in monitoring is still there."
    wrong:
      - text: "Every outage deserves one, because the archive must be complete"
        why: "People stop reading them if each hiccup gets one. Choose by what there is to learn."
      - text: "The customer complained, and a complaint must get a formal answer"
        why: "The customer deserves a reply, not necessarily a postmortem. You write it for what you can learn."
      - text: "Four minutes use up most of a monthly budget at 99.9%"
        why: "99.9% allows about 43 minutes in 30 days, so this took less than a tenth. The size of this outage isn't what should worry you."
    source: { who: "Beyer, Jones, Petoff, Murphy (eds.)", year: 2016, title: "Site Reliability Engineering, ch. 15: Postmortem culture", url: "https://sre.google/sre-book/postmortem-culture/" }

  - id: nobody-tells-the-users
    concept: incident-commander
    difficulty: 1
    ask: "You lead an incident. Two people work on the fix, and you haven't asked anybody to keep customers informed. Whose job is it?"
    right:
      text: "Yours, until you give it to somebody"
      why: "Every role that you haven't handed out is still yours. Hand it out early, or do it yourself."
    wrong:
      - text: "The support team's, as on any other day"
        why: "Support can only pass on what it's told. Somebody on the incident has to tell it, and so far nobody does."
      - text: "That of the engineer who finds the cause"
        why: "That engineer is busy with the fix. Customers want news before there is a cause."
      - text: "Nobody's, until the incident is over"
        why: "By then customers have been guessing for an hour, and your support queue is full."
    source: { who: "Beyer, Jones, Petoff, Murphy (eds.)", year: 2016, title: "Site Reliability Engineering, ch. 14: Managing incidents", url: "https://sre.google/sre-book/managing-incidents/" }

  - id: one-line-fix
    concept: severity-levels
    difficulty: 2
    ask: "Nobody can log in. The cause is already known: one wrong character in a setting, fixed and live in five minutes. Which severity does the incident have until then?"
    right:
      text: "The highest, because no user gets in"
      why: "Severity says how badly users are hurt. How easy the fix is plays no part in it."
    wrong:
      - text: "The lowest, because the fix is one character"
        why: "That's the effort, not the harm. For five minutes nobody can use the service."
      - text: "A middle one, because it takes only five minutes"
        why: "Five minutes is what you hope for. If the fix fails, you'll want everybody already on the call."
      - text: "None, because the cause is known and needs no search"
        why: "A known cause doesn't help anybody who's locked out. It's an incident until users are back in."
    source: { who: "PagerDuty", year: 2025, title: "Incident response: Severity levels", url: "https://response.pagerduty.com/before/severity_levels/" }

  - id: stuck-rollout
    concept: rollback
    difficulty: 2
    ask: "You deploy a Kubernetes Deployment of 8 pods with default settings, and go to lunch. The new pods crash before they ever get ready. What do you find an hour later?"
    right:
      text: "A stuck rollout, with most of the old pods still serving"
      why: "Kubernetes stops replacing pods while the new ones aren't ready. After 10 minutes it reports the failure, but rolling back is up to you."
    wrong:
      - text: "The old version on all 8 pods, after an automatic rollback"
        why: "A Deployment never rolls back on its own. Passing the progress deadline only changes its status."
      - text: "A full outage, because all the old pods are gone"
        why: "By default only 25% of the pods may be unavailable, so 6 old pods keep running."
      - text: "A paused Deployment that refuses further changes"
        why: "Nothing pauses it. You can apply a fix or undo the rollout at any time."
    source: { who: "Kubernetes", year: 2026, title: "Deployments", url: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/" }

  - id: undo-leaves-the-config
    concept: rollback
    difficulty: 3
    ask: "A release changes both the image and a value in an existing ConfigMap. Errors jump, so you run \"kubectl rollout undo\". What do the replacement pods run with?"
    right:
      text: "The old image and the new value"
      why: "Undo only restores the pod template, which refers to the ConfigMap by name. Give each version of the config its own name to roll back both."
    wrong:
      - text: "The old image and the old value"
        why: "A Deployment's history only holds pod templates. The ConfigMap is a separate object with no history."
      - text: "The new image and the old value"
        why: "It's the other way round. The image is part of the pod template, so it does go back."
      - text: "Nothing, because the undo is refused"
        why: "Kubernetes doesn't check whether the config still fits the old image."
    source: { who: "Kubernetes", year: 2026, title: "Deployments", url: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/" }

  - id: config-bites-days-later
    concept: rollback
    difficulty: 2
    ask: "On Monday you edit a ConfigMap that pods read as environment variables, and all looks fine. On Thursday a node is replaced, and the pods that moved crash on that setting. Why only now?"
    right:
      text: "The running pods never saw the edit"
      why: "Environment variables are set when a container starts. Restart the pods as part of a config change, so that mistakes show while you're watching."
    wrong:
      - text: "The new node has an old copy of the ConfigMap"
        why: "The new node fetches the current version. It's the older pods that still have the old values."
      - text: "Kubernetes rolls config changes out over several days"
        why: "Editing a ConfigMap doesn't start any rollout, slow or fast."
      - text: "The old node had rejected the bad value"
        why: "To Kubernetes the value is just text. Only your app can tell that it's wrong."
    source: { who: "Kubernetes", year: 2026, title: "ConfigMaps", url: "https://kubernetes.io/docs/concepts/configuration/configmap/" }

  - id: broken-app-on-phones
    concept: roll-forward
    difficulty: 2
    ask: "Build 42 of your Android app crashes at checkout, and a fifth of your users have installed it. Build 41 was fine, and can read the same data. How do you get those users a working app?"
    right:
      text: "Publish the code of build 41 as build 43"
      why: "Android won't install a lower version code over a higher one. Even going back has to ship as a newer build."
    wrong:
      - text: "Publish build 41 again with its old number"
        why: "Phones with build 42 see that as a downgrade and won't install it."
      - text: "Stop the rollout of build 42"
        why: "Do that first, to protect everybody else. It doesn't change the phones that already have build 42."
      - text: "Remove build 42 from the store"
        why: "That stops new downloads, but installed copies stay as they are."
    source: { who: "Android", year: 2026, title: "Version your app", url: "https://developer.android.com/studio/publish/versioning" }

  - id: canary-against-yesterday
    concept: canary-release
    difficulty: 2
    ask: "You start a canary on Monday at 9:00. Its latency is 30% higher than the old version's was on Sunday evening. What should you compare it with before you decide?"
    right:
      text: "The old version, serving similar traffic right now"
      why: "Traffic changes with the hour and the day. Only a control group at the same time separates the release from the Monday rush."
    wrong:
      - text: "The old version's average over the whole of last week"
        why: "That average includes nights and the weekend, so any Monday morning may look slow."
      - text: "The new version's results in staging"
        why: "Staging has different traffic and data, and tells you nothing about the old version."
      - text: "The limit in your SLA"
        why: "A release can be much slower than the last one and still be within the SLA."
    source: { who: "Beyer, Murphy, Rensin, Kawahara, Thorne (eds.)", year: 2018, title: "The Site Reliability Workbook, ch. 16: Canarying releases", url: "https://sre.google/workbook/canarying-releases/" }

  - id: canary-hidden-in-the-total
    concept: canary-release
    difficulty: 2
    ask: "A canary gets 1% of your traffic and fails one request in ten. The other servers fail 0.1%. The rollout stops if the error rate of the whole service passes 0.5%. What happens?"
    right:
      text: "The rollout continues, because the total is about 0.2%"
      why: "The healthy 99% hide the canary. Measure its error rate separately, and compare it with the old version's."
    wrong:
      - text: "The rollout stops, because 10% is far above the limit"
        why: "That's the canary's own rate, but your rule only looks at the whole service."
      - text: "The rollout stops, because the total is about 1.1%"
        why: "That would be the total if every request to the canary failed."
      - text: "The rollout stops once enough errors have added up"
        why: "The rule checks a rate, and the rate stays the same however long you wait."
    check: "1% * 10% + 99% * 0.1% = 0.2%"
    source: { who: "Beyer, Murphy, Rensin, Kawahara, Thorne (eds.)", year: 2018, title: "The Site Reliability Workbook, ch. 16: Canarying releases", url: "https://sre.google/workbook/canarying-releases/" }

  - id: blue-green-shared-database
    concept: blue-green-deployment
    difficulty: 2
    ask: "Blue serves all users, and green has no traffic yet. Both use the same database. As green starts, its migration drops a column that blue still reads. When do users first see errors?"
    right:
      text: "As soon as the migration has run"
      why: "Blue-green keeps the servers apart, but they share the schema. Drop a column only after no version you might run still needs it."
    wrong:
      - text: "When you switch traffic to green"
        why: "Green is the version that works without the column. Blue breaks before the switch."
      - text: "Only if you later switch back to blue"
        why: "That would fail too, but blue is serving users right now."
      - text: "Never, because the environments are separate"
        why: "Only the servers are separate. Both read the same tables."
    source: { who: "Fowler", year: 2010, title: "BlueGreenDeployment", url: "https://martinfowler.com/bliki/BlueGreenDeployment.html" }

  - id: idle-green-takes-jobs
    concept: blue-green-deployment
    difficulty: 3
    ask: "Green runs with production settings, but the load balancer still sends every request to blue. Yet some customers get invoices in green's new layout. Invoices are made by workers that read a queue. What happened?"
    right:
      text: "Green's workers took jobs from the same queue"
      why: "A load balancer only controls incoming requests. Queue consumers and scheduled jobs start working at once, so they need their own switch."
    wrong:
      - text: "Some customers had green's address in their DNS cache"
        why: "Green has never been live, and customers don't connect to the workers anyway."
      - text: "Sticky sessions kept some customers on green"
        why: "A session can only stick to a server it has reached, and no request went to green."
      - text: "The health checks on green created invoices"
        why: "Health checks only ask whether a server is up. They don't carry customers' orders."
    source: { who: "RabbitMQ", year: 2026, title: "Consumers", url: "https://www.rabbitmq.com/docs/consumers" }

  - id: reused-flag
    concept: feature-flag
    difficulty: 3
    ask: "To save time, a release reuses an old feature flag for a new feature. The deploy silently misses one of eight servers, which still has the retired code behind that flag. What does that server do when you turn the flag on?"
    right:
      text: "It runs the retired code"
      why: "A flag means whatever the installed code says. This cost Knight Capital over $460 million in 2012, so delete dead code and use new flag names."
    wrong:
      - text: "It ignores the flag"
        why: "It would ignore a new name. It knows this one, with the old meaning."
      - text: "It runs the new feature"
        why: "A flag only chooses between code that's already there, and the new code never arrived."
      - text: "It fails its health check"
        why: "The server is up and answers normally, so a health check has nothing to notice."
    source: { who: "SEC", year: 2013, title: "In the matter of Knight Capital Americas LLC, release 34-70694", url: "https://www.sec.gov/files/litigation/admin/2013/34-70694.pdf" }

  - id: flag-service-is-down
    concept: feature-flag
    difficulty: 2
    ask: "The flag for your new checkout has been on for a year, and the old checkout no longer works. The default in the code is still \"off\". A pod starts while the flag service is down, with no cached values. What do its users get?"
    right:
      text: "The old, broken checkout, since the default applies"
      why: "If a flag can't be evaluated, the client returns the default from your code. Remove a flag once its rollout is finished."
    wrong:
      - text: "The new checkout, since that was the last value"
        why: "Running pods may remember the last value, but this pod has never seen it."
      - text: "The new checkout, since other pods share their values"
        why: "Each pod asks the flag service. It doesn't ask the other pods."
      - text: "Either checkout, chosen at random"
        why: "A percentage rollout is a rule in the flag service. Without the service, everybody gets the default."
    source: { who: "OpenFeature", year: 2026, title: "Specification: Flag evaluation API", url: "https://openfeature.dev/specification/sections/flag-evaluation" }

  - id: status-page-goes-down-too
    concept: status-page
    difficulty: 1
    ask: "Your status page runs in the same cluster as your product, and you log in to it through the product's own login service. What's the most important thing to change?"
    right:
      text: "Host it elsewhere, with its own login"
      why: "You need the page most when your systems are down. In 2017 AWS couldn't update its own dashboard, because that depended on the failing S3."
    wrong:
      - text: "Run more replicas of it in the cluster"
        why: "All those replicas go down with the cluster."
      - text: "Update it automatically from your monitoring"
        why: "Updates don't help if nobody can load the page."
      - text: "Host it elsewhere, but keep the shared login"
        why: "Then the page stays up and shows green, because you can't log in to change it."
    source: { who: "AWS", year: 2017, title: "Summary of the Amazon S3 service disruption in the Northern Virginia (US-EAST-1) region", url: "https://aws.amazon.com/message/41926/" }

  - id: nothing-new-to-post
    concept: status-page
    difficulty: 1
    ask: "Checkout has been down for 40 minutes. You promised customers an update by now, but you still don't know the cause. What do you post?"
    right:
      text: "What's affected, with the time of your next update"
      why: "Customers need to know that you're still working on it. You can keep a promise about the next update, even without knowing the cause."
    wrong:
      - text: "Nothing, until you have something new to say"
        why: "Silence looks as if nobody is working on it, so customers start asking support."
      - text: "Your best guess at the cause"
        why: "Early guesses are often wrong, and people keep quoting them after you've corrected them."
      - text: "That it should be fixed within half an hour"
        why: "Without a cause you can't know that, and customers will plan around it."
    source: { who: "PagerDuty", year: 2025, title: "Incident response: External communication guidelines", url: "https://response.pagerduty.com/during/external_communication_guidelines/" }

  - id: same-five-commands
    concept: runbook
    difficulty: 1
    ask: "An alert wakes somebody twice a week. Its runbook lists five commands that are always the same, need no judgement and always work. What's the best next step?"
    right:
      text: "Automate them, and page only if that fails"
      why: "A fixed list of commands is a script waiting to be written. Then use the time you've saved to fix the cause."
    wrong:
      - text: "Put them in one script, and link it from the page"
        why: "That saves some typing, but somebody is still woken twice a week to start a script that a machine could start."
      - text: "Hand the alert to a team in a time zone that's awake"
        why: "People sleep better, but the same manual work now interrupts another team. It needs no judgement, so it needs no person."
      - text: "Delete the alert, since the fix is known"
        why: "The problem would keep happening, and nobody would run the fix."
    source: { who: "Beyer, Murphy, Rensin, Kawahara, Thorne (eds.)", year: 2018, title: "The Site Reliability Workbook, ch. 8: On-call", url: "https://sre.google/workbook/on-call/" }

  - id: which-work-is-toil
    concept: toil
    difficulty: 1
    ask: "Your team wants to cut down on toil, and lists the four jobs it likes least. Which of them is toil in the SRE sense?"
    right:
      text: "Adding a DNS record by hand for each new customer"
      why: "It's manual and repetitive, a script could do it, and it grows with the service."
    wrong:
      - text: "Spending a dull week cleaning up all the alert rules"
        why: "It's boring, but it leaves the service better for good. That makes it engineering."
      - text: "Sitting through the weekly planning meeting"
        why: "That's overhead, because it isn't part of running the service."
      - text: "Debugging a crash that nobody has seen before"
        why: "A new problem needs human judgement, so it isn't toil."
    source: { who: "Beyer, Jones, Petoff, Murphy (eds.)", year: 2016, title: "Site Reliability Engineering, ch. 5: Eliminating toil", url: "https://sre.google/sre-book/eliminating-toil/" }

  - id: user-id-as-a-label
    concept: observability
    difficulty: 2
    ask: "To debug one customer's problem, somebody adds a user_id label to the request counter. Traffic stays the same, but an hour later Prometheus runs out of memory. Why?"
    right:
      text: "Each user now has their own time series"
      why: "Every combination of label values is a separate series. Put user ids in logs or traces instead."
    wrong:
      - text: "Prometheus now stores every single request"
        why: "It still stores one sample per series at each scrape. There are just far more series."
      - text: "The longer label makes each sample bigger"
        why: "Labels are stored with the series, not with each sample."
      - text: "Labels that no query uses are never compacted"
        why: "Prometheus stores a series the same way whether or not anybody queries it. What takes the memory is the number of series."
    source: { who: "Prometheus", year: 2026, title: "Metric and label naming", url: "https://prometheus.io/docs/practices/naming/" }

  - id: no-data-no-alert
    concept: observability
    difficulty: 3
    ask: "Your only Prometheus alert fires if errors divided by requests stays above 5% for ten minutes. The app exports both counters itself. At night all its pods crash at once and stay down. When are you paged?"
    right:
      text: "Never, because the query returns nothing"
      why: "A dead app reports no errors, and an empty result doesn't fire an alert. Also alert on missing metrics, or probe from outside."
    wrong:
      - text: "After ten minutes, because every request now fails"
        why: "They do fail, but the app isn't there to count them."
      - text: "At once, because dividing by zero is an error"
        why: "With no samples there's nothing to divide. Even 0 / 0 only gives NaN, which isn't above 5%."
      - text: "After the first scrape that fails"
        why: "A failed scrape sets the metric \"up\" to 0, but you have no alert on that."
    source: { who: "Prometheus", year: 2026, title: "Query functions: absent()", url: "https://prometheus.io/docs/prometheus/latest/querying/functions/" }

  - id: commander-goes-home
    concept: incident-commander
    difficulty: 1
    ask: "You've led an incident for six hours and need to sleep. A colleague in another time zone has just come online. When can you leave?"
    right:
      text: "Once they've accepted the role in front of the team"
      why: "A handover needs a clear yes and an announcement. Otherwise the incident has no leader, or two."
    wrong:
      - text: "Once you've posted a summary in the channel and tagged them"
        why: "You don't know that they've read it, so nobody may be in charge."
      - text: "Once their on-call shift has officially started"
        why: "The schedule decides who gets new pages. It doesn't hand over a running incident."
      - text: "Once you've reassigned the incident to them in the pager"
        why: "The tool then shows their name, but they may not have seen it. Until they say yes, nobody knows whether anybody is leading."
    source: { who: "Beyer, Jones, Petoff, Murphy (eds.)", year: 2016, title: "Site Reliability Engineering, ch. 14: Managing incidents", url: "https://sre.google/sre-book/managing-incidents/" }

  - id: typo-that-took-the-fleet
    concept: root-cause-analysis
    difficulty: 1
    ask: "An engineer mistypes a number, and a tool removes 200 servers instead of 2. The site goes down. Which finding does the most to prevent a repeat?"
    right:
      text: "The tool lets one command remove any number of servers"
      why: "The typo was the trigger. A limit in the tool stops the next typo too, whoever makes it."
    wrong:
      - text: "The engineer didn't read the command before running it"
        why: "That's true of this one time. People will mistype again, and the tool will obey again."
      - text: "The alert reached the person on call four minutes late"
        why: "A faster alert shortens the outage, but doesn't prevent it."
      - text: "The site can't run without those servers"
        why: "That restates the outage. It doesn't explain how they could be removed so easily."
    source: { who: "AWS", year: 2017, title: "Summary of the Amazon S3 service disruption", url: "https://aws.amazon.com/message/41926/" }

  - id: ready-but-wrong
    concept: rolling-deployment
    difficulty: 1
    ask: "You release with a plain Kubernetes rolling update. The new version passes its readiness probe, but works out wrong prices. How far does the rollout get?"
    right:
      text: "It replaces every pod"
      why: "A rolling update waits only for new pods to be available. To catch wrong answers, you need a canary with real checks."
    wrong:
      - text: "It stops after the first 25%"
        why: "The 25% only limits how many pods are extra or unavailable at a time. The rollout doesn't pause there."
      - text: "It runs for ten minutes and rolls back"
        why: "The ten-minute deadline is for rollouts that make no progress, and even then Kubernetes only reports it."
      - text: "It stops at one pod"
        why: "Nothing compares the new pod's answers with the old ones, so nothing stops the rollout."
    source: { who: "Kubernetes", year: 2026, title: "Deployments", url: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/" }

  - id: cpu-page-every-night
    concept: alert-fatigue
    difficulty: 1
    ask: "A CPU alert pages every night during a batch job. Users aren't affected, and nobody ever acts on it. Last week a real page was dismissed as \"that one again\". What's the best change?"
    right:
      text: "Page on errors and latency instead of CPU"
      why: "A page should mean that somebody has to act. The CPU graph can stay on a dashboard."
    wrong:
      - text: "Page on the load average instead of CPU"
        why: "The batch job raises the load average too. It's one more measure of a busy machine, and doesn't say whether users are hurt."
      - text: "Note in the runbook that it can be ignored"
        why: "The page still wakes somebody, and still teaches them to dismiss pages."
      - text: "Mute all pages during the job"
        why: "That also hides any real outage during the job."
    source: { who: "Beyer, Jones, Petoff, Murphy (eds.)", year: 2016, title: "Site Reliability Engineering, ch. 6: Monitoring distributed systems", url: "https://sre.google/sre-book/monitoring-distributed-systems/" }

  - id: failed-request-without-a-trace
    concept: distributed-tracing
    difficulty: 2
    ask: "You trace 1% of requests, picked at random when they start. A rare error happens five times a day, and you hardly ever have a trace of it. What gets you those traces without storing all the others?"
    right:
      text: "Choosing which traces to keep after they end"
      why: "With tail sampling, you record every request, and a collector keeps the traces that contain an error."
    wrong:
      - text: "Raising the sampling rate from 1% to 5%"
        why: "You'd store five times as much and still miss about 95% of the errors."
      - text: "Letting each service pick its own 1%"
        why: "The services would pick different requests, so you'd get pieces of traces."
      - text: "Adding more spans to the failing code"
        why: "Extra spans are dropped too if the request wasn't picked."
    source: { who: "OpenTelemetry", year: 2026, title: "Tail sampling processor", url: "https://github.com/open-telemetry/opentelemetry-collector-contrib/tree/main/processor/tailsamplingprocessor" }

  - id: rule-that-only-simulated
    concept: catastrophic-backtracking
    difficulty: 2
    ask: "In July 2019, Cloudflare released a firewall rule in a mode that only logs and blocks nothing. Within minutes, sites all over the world returned 502. How could a rule that blocks nothing do that?"
    right:
      text: "It still ran, so its regex used up the CPU"
      why: "A rule has to run before it can log. Its regular expression backtracked so much that the cores serving HTTP were saturated, for 27 minutes."
    wrong:
      - text: "A typo switched it from logging to blocking"
        why: "The mode worked as intended. A blocked request would also have got a 403, not a 502."
      - text: "Its log lines filled the disks of the edge servers"
        why: "That's a common way for logging to hurt, but the disks were fine. The CPU ran out."
      - text: "Loading it restarted every proxy at the same moment"
        why: "Rules were loaded without a restart. The errors lasted until the firewall's rules were switched off."
    source: { who: "Graham-Cumming (Cloudflare)", year: 2019, title: "Details of the Cloudflare outage on July 2, 2019", url: "https://blog.cloudflare.com/details-of-the-cloudflare-outage-on-july-2-2019/" }

  - id: file-that-doubled
    concept: configuration-error
    difficulty: 2
    ask: "In November 2025, Cloudflare built a config file from this query. A permissions change let its user see a second database with a table of the same name. Soon proxies failed worldwide. What had happened to the file?"
    code: |
      SELECT name, type
      FROM system.columns
      WHERE table = 'http_requests_features'
      ORDER BY name;
    right:
      text: "It had more than doubled, past a limit in the proxy"
      why: "The query doesn't name a database, so it returned duplicate rows. The proxy had room for 200 features and panicked. Check generated config like user input."
    wrong:
      - text: "It was empty, because the name had become ambiguous"
        why: "The table's name is only a string in a filter here. More matches give more rows, not an error."
      - text: "Its rows had changed order, so values were mixed up"
        why: "ORDER BY still sorted the rows by name. It was their number that changed."
      - text: "It was no longer written, so the old copy expired"
        why: "A new file came every five minutes. That's how the bad one spread so fast."
    source: { who: "Prince (Cloudflare)", year: 2025, title: "Cloudflare outage on November 18, 2025", url: "https://blog.cloudflare.com/18-november-2025-outage/" }

  - id: rollout-outran-the-cache
    concept: progressive-rollout
    difficulty: 3
    ask: "In December 2024, a new telemetry service overloaded OpenAI's Kubernetes control planes, which service discovery relied on. The rollout had spread across the fleet before services began to fail. What hid the damage?"
    right:
      text: "Cached DNS records kept working for a while"
      why: "Services found each other until the cached records expired. A rollout has to wait longer between stages than the caches that can hide a fault."
    wrong:
      - text: "Retries turned the errors into slow successes"
        why: "Retries help with brief faults. These control planes stayed overloaded."
      - text: "The service only started working at the next full hour"
        why: "It began to load the API servers as soon as it was deployed."
      - text: "Traffic failed over to clusters that didn't have it yet"
        why: "Engineers moved traffic later, by hand. At first nothing was failing that could trigger a failover."
    source: { who: "OpenAI", year: 2024, title: "Incident report: API, ChatGPT and Sora facing issues", url: "https://status.openai.com/incidents/ctrsv3lwd797" }

  - id: twenty-first-field
    concept: memory-safety-bug
    difficulty: 2
    ask: "In July 2024, a CrowdStrike content update crashed millions of Windows machines. The sensor supplied 20 input values where 21 were defined, and had done so for months. Why hadn't it crashed before?"
    right:
      text: "No earlier update had made it read the last value"
      why: "Tests and earlier updates matched that field with a wildcard. The first real condition on it read past the end, and that update had no staged rollout."
    wrong:
      - text: "A Windows patch had just made memory checks stricter"
        why: "Windows hadn't changed. The trigger was CrowdStrike's own file."
      - text: "The faulty code was switched on by a date in July"
        why: "No date was involved. Machines that didn't get the update were fine."
      - text: "Only a few test machines had run that sensor version"
        why: "The sensor had been in wide use for months. The data that it was given changed."
    source: { who: "CrowdStrike", year: 2024, title: "External technical root cause analysis: Channel File 291", url: "https://www.crowdstrike.com/wp-content/uploads/2024/08/Channel-File-291-Incident-Root-Cause-Analysis-08.06.2024.pdf" }

  - id: seventy-three-hours-in-the-dark
    concept: circular-dependency
    difficulty: 1
    ask: "In October 2021, Roblox was down for 73 hours because its Consul cluster was unhealthy. Its review names one design flaw that made the cause much harder to find. Which one?"
    right:
      text: "The monitoring itself depended on Consul"
      why: "The telemetry that would have shown the fault went down with it. Keep monitoring independent of what it watches."
    wrong:
      - text: "Only one engineer had access to the cluster"
        why: "Many people worked on it, together with Consul's makers."
      - text: "The cloud provider kept the hosts' logs to itself"
        why: "Roblox ran this cluster in its own data centres."
      - text: "Consul's alerts had been muted for a migration"
        why: "The team was on it before players were hit. It lacked data, not a page."
    source: { who: "Roblox", year: 2022, title: "Roblox return to service, 10/28 to 10/31 2021", url: "https://about.roblox.com/newsroom/2022/01/roblox-return-to-service-10-28-10-31-2021" }

  - id: field-number-used-again
    concept: protocol-buffers
    difficulty: 2
    ask: "During a rolling deploy, old servers still send this message in protobuf's binary format, with discount_cents set to 500. What does a new server read?"
    code: |2
        message Order {
          int64 id = 1;
      -   int32 discount_cents = 2;
      +   int32 quantity = 2;
        }
    right:
      text: "A quantity of 500"
      why: "Only the field's number and wire type are sent, not its name. Reserve the number of a field that you remove, and give the new one its own."
    wrong:
      - text: "A quantity of 0"
        why: "It would get that default if quantity had a new number."
      - text: "A parse error for field 2"
        why: "The number and the type both fit, so nothing looks wrong to the parser."
      - text: "An unknown field with 500 in it"
        why: "A field is only unknown if the reader doesn't have its number."
    source: { who: "Google", year: 2025, title: "Protocol Buffers: Language guide (proto 3)", url: "https://protobuf.dev/programming-guides/proto3/" }

  - id: same-tag-other-code
    concept: immutable-infrastructure
    difficulty: 1
    ask: "Nobody has deployed for a week, but CI has pushed new builds under the same tag. Tonight one of six pods is evicted and replaced. What's running afterwards?"
    code: |
      containers:
        - name: api
          image: registry.example.com/api:latest
          imagePullPolicy: Always
    right:
      text: "Five pods with last week's build, and one with the newest"
      why: "The tag is looked up whenever a container starts, so an eviction became a deploy. Use a digest, or a tag that never moves."
    wrong:
      - text: "Six pods with last week's build, as it was deployed"
        why: "The Deployment stores the tag, not the image that it pointed to at the time."
      - text: "Six pods with the newest build, after a rolling update"
        why: "A rollout starts when the pod template changes, and it hasn't."
      - text: "Five pods, because the sixth fails its image check"
        why: "Nothing compares a new pod's image with those of the others."
    source: { who: "Kubernetes", year: 2025, title: "Images", url: "https://kubernetes.io/docs/concepts/containers/images/" }

  - id: plan-that-replaces-the-database
    concept: infrastructure-as-code
    difficulty: 1
    ask: "A pull request turns on encryption for the production database, and this is its Terraform plan. What does the plan say will happen?"
    code: |
      -/+ resource "aws_db_instance" "main" {
            ~ storage_encrypted = false -> true
          }
      Plan: 1 to add, 0 to change, 1 to destroy.
    right:
      text: "The database is deleted, and an empty one is created"
      why: "-/+ means destroy, then create. Terraform moves no data. Guard such resources with prevent_destroy and deletion protection."
    wrong:
      - text: "The database is encrypted in place, with a short restart"
        why: "A change in place would count under \"to change\", which is 0 here."
      - text: "An encrypted copy is made, and then the old one is deleted"
        why: "Terraform replaces the resource, not its contents. You'd have to restore from an encrypted snapshot yourself."
      - text: "Only Terraform's state changes, until the next maintenance"
        why: "A plan lists what apply does to the real resources, right away."
    source: { who: "HashiCorp", year: 2025, title: "Terraform: The lifecycle meta-argument", url: "https://developer.hashicorp.com/terraform/language/meta-arguments/lifecycle" }

  - id: ten-pods-and-a-bad-image
    concept: rolling-deployment
    difficulty: 2
    ask: "You give this healthy Kubernetes Deployment an image whose pods never become ready, and then you go to lunch. How many old pods are still serving when you come back?"
    code: |
      replicas: 10
      strategy:
        rollingUpdate:
          maxUnavailable: 25%
          maxSurge: 25%
    right:
      text: "8 pods"
      why: "maxUnavailable is rounded down, so two old pods go. Then the rollout is stuck, and Kubernetes doesn't roll it back."
    wrong:
      - text: "7 pods"
        why: "maxSurge is rounded up, but maxUnavailable is rounded down, from 2.5 to 2."
      - text: "10 pods"
        why: "That would need maxUnavailable: 0. Kubernetes doesn't bring old pods back when a rollout is stuck."
      - text: "0 pods"
        why: "More old pods are removed only as new ones become ready, and none does."
    check: "10 - floor(10 * 25%) = 8"
    source: { who: "Kubernetes", year: 2026, title: "Deployments", url: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/" }

  - id: canary-with-a-weight-of-five
    concept: canary-release
    difficulty: 2
    ask: "You add a canary to this nginx upstream, and all six servers are healthy. What share of the requests does the canary get?"
    code: |
      upstream shop {
        server app1;
        server app2;
        server app3;
        server app4;
        server app5;
        server canary weight=5;
      }
    right:
      text: "About 50%"
      why: "Weights are relative, and the default is 1. The canary has 5 of the 10 in total."
    wrong:
      - text: "About 5%"
        why: "A weight isn't a percentage. For 5%, give each of the other five a weight of 19."
      - text: "About 17%"
        why: "That's one server in six, which it would get without a weight."
      - text: "About 83%"
        why: "That's 5 against 1. The other five servers have a weight of 1 each, not together."
    check: "5 / (5 + 5) = 50%"
    source: { who: "nginx", year: 2026, title: "Using nginx as HTTP load balancer", url: "https://nginx.org/en/docs/http/load_balancing.html" }

  - id: flag-set-to-false
    concept: feature-flag-error
    difficulty: 1
    ask: "The new checkout is failing, so you set NEW_CHECKOUT=false and restart this Python service. What do customers get?"
    code: |
      enabled = bool(os.environ.get("NEW_CHECKOUT", ""))

      if enabled:
          return new_checkout(cart)
      return old_checkout(cart)
    right:
      text: "The new checkout, and only an empty or unset value turns it off"
      why: "Environment variables are strings, and every string that isn't empty is true. Try a kill switch before you need it."
    wrong:
      - text: "The new checkout, and only False with a capital F turns it off"
        why: "bool doesn't read the text. \"False\" and \"0\" aren't empty, so they're true as well."
      - text: "The old checkout, because bool reads the text as a boolean"
        why: "bool only asks whether the string is empty, and \"false\" has five letters."
      - text: "An error, because bool doesn't accept a string as its argument"
        why: "bool accepts any string without complaint, which is why this bug is so quiet."
    source: { who: "Python", year: 2026, title: "Truth value testing", url: "https://docs.python.org/3/library/stdtypes.html#truth-value-testing" }

  - id: nightly-report-at-three
    concept: cron-job-failure
    difficulty: 1
    ask: "This line is meant to mail a report every night at 03:00. The script takes a few seconds. How many mails does it send a day?"
    code: |
      # m  h  dom mon dow  command
        *  3  *   *   *    /opt/send-report.sh
    right:
      text: "60 mails"
      why: "The star in the first field means every minute, so it runs from 03:00 to 03:59. Put a 0 there."
    wrong:
      - text: "1 mail"
        why: "That would need a 0 in the minute field. A star matches every minute of the hour."
      - text: "24 mails"
        why: "That would be 3 * * * *, which runs at three minutes past each hour."
      - text: "480 mails"
        why: "That would be */3 * * * *, which runs every three minutes all day."
    source: { who: "Debian", year: 2026, title: "crontab(5)", url: "https://manpages.debian.org/bookworm/cron/crontab.5.en.html" }

  - id: second-alert-in-the-group
    concept: alerting
    difficulty: 3
    ask: "Alertmanager gets a first alert for a service at 12:00:00, and a different one for the same service at 12:01:00. Both keep firing. How long does the second one wait before it's sent?"
    code: |
      route:
        group_by: [service]
        group_wait: 30s
        group_interval: 5m
        repeat_interval: 4h
    right:
      text: "270 s"
      why: "The group was first sent at 12:00:30. Alerts that join it wait for the next group_interval, at 12:05:30."
    wrong:
      - text: "30 s"
        why: "group_wait only applies to a new group. This alert joins one that has been sent already."
      - text: "300 s"
        why: "The five minutes count from the group's first notification, not from when this alert arrives."
      - text: "0 s"
        why: "Alertmanager sends groups, not single alerts, and this group isn't due yet."
    check: "30 + 300 - 60 = 270 s"
    source: { who: "Prometheus", year: 2026, title: "Alertmanager configuration", url: "https://prometheus.io/docs/alerting/latest/configuration/" }
