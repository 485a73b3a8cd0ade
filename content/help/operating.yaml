# Privacy, rights, installing and running.

reading:
  title: Which messages I see
  answer: >-
    I only see messages that mention me, reply to me on Discord, or are sent to me directly or through their menu.
    If whoever runs me allows it, a language model also reads a thread when somebody asks me there, and the channels that a team has me watch.
  keywords: [spy, listen]
  asked: [do you read all our messages, are you listening to everything in this channel, can you see private channels, can you read my dms,
    are you spying on us, do you only see messages that mention you, what can you see, are you recording this channel,
    do you monitor the chat, do you have access to our message history, do you see what we say when we do not tag you,
    do you read other channels]

sending:
  title: Where your data goes
  answer: >-
    Your team hosts me, and besides the chat I only talk to my database, and to a Prometheus or a language model if one is set up.
  tells-of-model: true
  keywords: [telemetry]
  asked: [does anything leave my machine, do you send our data to openai or anthropic, where does our data go, do you phone home,
    is there telemetry, is our data used for training, do you share data with third parties, is it safe to paste confidential information,
    do you work offline or air gapped, does data leave our network, are my messages sent to an llm, privacy policy,
    do you call external services or the cloud, is any of this going to an ai company, is our data secure with you,
    our security team asks what you send, are you soc2 certified, do you need internet access, who else gets our incident data,
    does our data stay in the eu, what do you send to the model, are you soc 2 compliant]

storing:
  title: What I store, and how long
  answer: >-
    I keep SLOs, incidents with their reviews, a log of changes, uploaded documents, your terms and quiz answers in your team's own database.
    Unconfirmed outages stay too, but a guest's goes after 30 days.
  tells-of-model: true
  asked: [what data do you store, how long do you keep our data, what is your retention, where is the data stored, do you save our messages,
    do you keep chat logs, do reviews expire, do you store personal data, what do you collect about members,
    how far back does your memory go, how long is it kept, do you remember what I tell you, are you logging what I type,
    is the data encrypted, do you keep a history of my questions,
    do you store the messages of this channel, when are old incidents deleted]

visibility:
  title: Who can see what
  answer: >-
    Any full member can read what's written in a public channel, and what's written in a private place stays there until a member shares it.
    Guests and other companies only get their own channel's SLOs and reviews, and nothing reaches another workspace.
  keywords: [confidential, contractor, guest]
  asked: [who can see the incidents we log, can other teams see our reviews, are postmortems private, is our data visible to other channels,
    can I keep a security incident confidential, who has access to our data, can other servers or workspaces see our data,
    can guests see our slos, can the whole company see what we write, what can external people in a shared channel see]

direct-messages:
  title: Who sees direct messages
  answer: >-
    What you save in a direct message stays there unless you share or publish it, apart from terms and the figures that you log on a channel's SLO.
    Whoever runs me can read my database, and your chat's own rules on exports apply.
  tells-of-model: true
  asked: [are my dms with you private, who can see my dms, can an admin read our direct messages, does my manager get to see a dm,
    can whoever hosts you see what I write]

rights:
  title: Who may change things
  answer: >-
    Any member can change the incidents that they can read, an SLO is changed in its own channel, and most changes by a guest wait for a member.
    I have no roles or sign-in of my own, but only its author or an admin can change a quiz or a term.
  keywords: [sso]
  asked: [who can change an slo, can anyone delete an incident, do you have roles or access control, can I restrict who uses you,
    do you support sso or rbac, can I make commands admin only, who is allowed to edit a review,
    can I lock an slo, how do I give mods permission to manage the bot, who is your admin, can anyone log an incident,
    can someone mess with our numbers, can every member edit or delete things]

delete-data:
  title: Delete your data
  answer: >-
    `/nines privacy delete` deletes what I store about you, and takes your id off what you set up for the team.
    Removing the app deletes all of the workspace's data, after 90 days by default.
  buttons: [What you store on me: /nines privacy]
  keywords: [gdpr, uninstall]
  asked: [how do I delete my data, forget everything about me, gdpr request, are you gdpr compliant, how do I uninstall you,
    how do we wipe all our data, what happens to our data if we remove the bot, how do I kick you from the server, how do I get rid of you,
    delete everything, I do not want to be tracked, can members delete their data, how do I opt out]

leavers:
  title: Somebody else's data
  answer: >-
    Each person deletes their own data with `/nines privacy delete`, so ask them to before they leave.
    I have no command that does it for somebody else.
  asked: [how do I delete the data of someone else, can an admin erase a member's data, what happens to the data of someone who left,
    a colleague has left the company, how do I offboard a user]

scopes:
  title: The permissions I need
  answer: >-
    On Slack, my scopes let me take commands, mentions and direct messages, post, look up people and channels, exchange files and perhaps read threads, and `nines manifest` lists them.
    On Discord, I need no admin rights, only to view channels and their history, and to send messages, links and files.
  keywords: [permission, scope, intent]
  asked: [what slack permissions do you need, which oauth scopes do you use, what discord permissions does the bot need,
    do you need admin rights, do you need the message content intent, what access do you require, do you need administrator on the server]

install:
  title: Install me
  answer: >-
    I work in Slack, Discord and a terminal, and in no other chat.
    `nines manifest --link` starts the setup for Slack, `nines register` the one for Discord, and docs/install.md has the steps.
  keywords: [install, microsoft, mattermost, telegram]
  asked: [how do I install you, how do I add you to slack, how do I add you to my discord server, do you work with microsoft teams,
    is there an invite link, do you support mattermost or telegram or google chat, which platforms do you run on,
    where do I put the bot token, can one instance serve slack and discord, will this work on ms teams, do you work on discord too,
    how long does the install take, do you support multiple workspaces or servers, what do I need to install this,
    do I need to create a slack app]

channels:
  title: Add me to a channel
  answer: >-
    On Slack, invite me to a public or private channel as you would a person, and remove me the same way.
    On Discord, the channel's permissions decide where I can post, and the server's **Integrations** page where my commands work.
  keywords: [invite]
  asked: [how do I add you to another channel, can I limit you to one channel, do you work in private channels,
    how do I remove you from this channel, restrict the bot to certain channels, how do I invite you, do you need to be in every channel,
    can you stay in only one channel, how do I keep you out of a channel]

hosting:
  title: Host me
  answer: >-
    You host me yourself, as one Node process or Docker container with a SQLite file, and need no public address.
    For several replicas, point `DATABASE_URL` at PostgreSQL.
  keywords: [docker, helm, sqlite]
  asked: [can we self host you, is there a docker image, which database do you use, can I run you on kubernetes, do you need postgres,
    is there a hosted saas version, what are your system requirements, do you need a public url or open ports,
    can I run several replicas of you, where are you hosted, how do I deploy this bot, is there a helm chart,
    do I need a database to run you, how much ram or cpu does it need, can it run on prem or on a small vps, which ports do you listen on,
    do you use socket mode, which node version do you need, can you run behind a proxy or firewall]

backup:
  title: Back up and upgrade
  answer: >-
    What you've saved is in my database, so it survives a restart, and `nines backup nines-copy.db` copies the SQLite file while I run.
    Take a backup before an upgrade, because a new version migrates the database when it starts.
  asked: [how do I back up your data, how do I upgrade you, do you lose data when you restart, how do I restore your database,
    how do I update the bot, what happens if you crash or go down, does an open review survive a restart]

doctor:
  title: Check and configure me
  answer: >-
    My settings are environment variables, which `nines doctor` checks along with the tokens and the database.
    I log in JSON lines, and serve /healthz, /readyz and /metrics for your monitoring.
  asked: [how do I monitor you, do you have a health endpoint, where are your logs, how do I configure you, settings,
    config, do you expose metrics, how do I troubleshoot the bot, which environment variables are there]

version:
  title: My version
  answer: Whoever runs me can see my version with `nines --version`, and what's new in CHANGELOG.md.
  asked: [version, which version are you, are we running your latest version, do you have a changelog]

missing-commands:
  title: Commands are missing
  answer: >-
    On Discord, whoever runs me has to run `nines register`, and on Slack the app needs what `nines manifest` prints.
    Slack has no slash commands in threads, so mention me in front of the command there.
  keywords: [slash]
  asked: [slash commands are not showing up, your commands are missing from the menu, none of the slash commands work,
    slack says it is not a valid command]

prefix:
  title: Rename my commands
  answer: Whoever runs me can set `COMMAND_PREFIX` to put a word before each of my commands, in case another app has the same names.
  asked: [can I change the command prefix, your commands clash with another bot, can I rename your commands]

model:
  title: A language model
  answer: >-
    I work without a language model, but with one I understand more and write drafts in prose.
    Whoever runs me names one of Anthropic or OpenAI in `NINES_MODEL`, or a local one with `NINES_MODEL_URL`.
  tells-of-model: true
  keywords: [ollama, llm]
  asked: [do you need an llm, how do I connect a language model, can I use ollama or a local model, do I need an api key,
    what works without a model, how do I turn off the ai, which models do you support, can we bring our own claude or gpt,
    what does the model add, is a model enabled, what do we lose by not having a model, which llm is behind this, do you use ai,
    does it work with azure or bedrock or gemini, how do I turn on the ai features]

price:
  title: Price and licence
  answer: >-
    I'm free and open source, under the MIT licence.
    You only pay for your own hosting, and for a language model if you add one.
  keywords: [seat, licence, price]
  asked: [how much do you cost, are you free, is this open source, what is your licence, pricing, is there a paid or premium plan,
    do we pay per user, what does it cost to run you, can we use you commercially, how much do the model's tokens cost,
    where is your source code, is there a trial, do you charge by the seat]

alerts:
  title: Outages from alerts
  answer: >-
    Alertmanager, Grafana, PagerDuty, Datadog and Uptime Kuma can post their alerts to me, with a token from `/nines token alerts`.
    One with the label `slo` becomes an unconfirmed outage.
  keywords: [alertmanager, pagerduty, datadog, grafana, kuma]
  asked: [how do I connect alertmanager, do you integrate with pagerduty, can you connect to datadog, can you pull from grafana,
    can an alert start an incident automatically, can you receive alerts from our monitoring, do you detect outages automatically,
    how do you know when we are down, we use datadog and not prometheus, does this talk to our monitoring, do you support webhooks,
    why did you ignore our alert, give me a token for alerts, how do I send you alerts from uptime kuma]

integrations:
  title: Other tools
  answer: >-
    The only monitoring that I query is Prometheus, but any tool with a custom webhook can send me its alerts, with a token from `/nines token alerts`.
    You can also choose **Log as incident** in an alert's menu, or bring in a tool's CSV export with `/slo import`.
  keywords: [opsgenie, cloudwatch, splunk, sentry, relic, dynatrace, honeycomb, zabbix]
  asked: [what integrations do you have, do you support opsgenie, do you work with new relic or cloudwatch or splunk or sentry,
    can you monitor our site, can you pull deploys from github, can you get the timeline from pagerduty, which tools do you work with]

api:
  title: Assistants and scripts
  answer: >-
    With `NINES_API_PORT` and a token from `/nines token`, your assistant can read this channel's record over MCP, and a pipeline can ask whether it may deploy.
    I have no web interface and send no webhooks, but a script can also run `nines ask` or `nines console --jsonl`.
  keywords: [webhook, mcp]
  asked: [do you have an mcp server, can you stop a deploy in our pipeline, how do I get or revoke an api token,
    do you have an api, is there a web ui, can I call you from a script or ci, is there a cli,
    do you have a dashboard, is there a mobile app, can I get json output, is there a terraform provider]

limits:
  title: Limits
  answer: >-
    I take 4,000 characters in a message, or 12,000 in a paste of ten lines or more.
    One person can ask 20 things at once, and then 30 a minute.
  asked: [how long can a message to you be, do you have a rate limit, can people spam you, how much can I paste,
    is there a cooldown on commands]
