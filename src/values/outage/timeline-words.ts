// The words that timelines use, by what they mean. `cues.ts` puts them together: something bad that falls is a recovery, and so on.

const any = (...parts: readonly string[]): RegExp => new RegExp(String.raw`\b(?:${parts.join('|')})(?![a-z])`, 'i')
/** The second follows the first within so many words. */
const nearPattern = (first: string, second: string, words = 3): string =>
  `(?:${first})(?: \\S+){0,${words}}? (?:${second})`

const BEGINS = 'beg[aiu]n(?:s|ning)?|start(?:s|ed|ing)?'
const IMPACT = 'impact|outage|downtime|degradation|disruption'
const TROUBLE = `${IMPACT}|incident|issues?|problems?`
const USERS =
  'users?|customers?|clients?|visitors?|players?|merchants?|tenants?|partners?|people|subscribers?|shoppers?'

const STAFF =
  'support|cs|sales|marketing|finance|noc|ops|qa|engineer(?:s|ing)?|dev(?:eloper)?s?|managers?|leads?|employees?|staff|team|on-?call|some(?:one|body)|we'
const MONITORS =
  'pd|opsgenie|victorops|pingdom|datadog|nagios|icinga\\S*|zabbix|catchpoint|uptime (?:kuma|monitor|check)|new relic|cloudwatch|downdetector|statuscake|sentry|uptime ?robot'

/** What is measured, and should be low. */
const ERRORS = String.raw`errors?(?! budget)|[45]xx\w*|[45][0-2]\ds|50[0234]|failures?|time-? ?outs?|latenc\w+|p9\d|response times?|exceptions?|slowness|packet loss`
const BAD = `${ERRORS}|lag|backlogs?|queues?|symptoms?|crashes|${TROUBLE}`
/** What is measured, and should be high. */
const GOOD =
  'success\\w*|availability|uptime|apdex|throughput|traffic|conversions?|orders|sales|sign-?(?:ups|ins)|logins|volume|players|sli'
const RISES =
  'ris(?:e[sn]?|ing)|rose|climb\\w*|spik\\w+|jump\\w*|surg\\w+|increas\\w+|gr[eo]w\\w*|soar\\w*|doubl\\w+|tripl\\w+|exceed\\w*|(?:go\\w*|went|sho\\w+) up'
const FALLS =
  'drop\\w*|f[ae]ll\\w*|dip\\w*|declin(?:e[sd]?|ing)|decreas\\w+|sinks?|sank|plummet\\w*|plung\\w+|collaps\\w+|tank\\w*|crater\\w*|flatlin\\w+|halve[sd]|taper\\w*|eas(?:e[sd]|ing)|(?:go\\w*|went|com\\w+|came|trend\\w+|is|are) down'
const VANISHES =
  'stop(?:s|ped)?(?! \\w+ing)|ceas\\w+|clear(?:s|ed)?|gone|subside[sd]?|disappear\\w*|vanish\\w*|end(?:s|ed)?|drain(?:s|ed)|settle[sd]?|(?:go\\w*|went) away|empty|flat'
const WORKING =
  'work|load|respond|serv|succeed|flow|arriv|pass|process|deliver|accept|connect|resolv|answer|render|send|complet|runn|sync|play|stream|rout|publish|go(?=ing (?:through|out))|com(?=ing (?:through|in))'

export const STATED_START = any(
  `(?:${TROUBLE}) (?:window |period )?(?:${BEGINS})`,
  `(?:start|beginning|onset) of (?:\\S+ ){0,2}(?:${TROUBLE})`,
  `^(?:it )?(?:${BEGINS}|onset|(?:customer |user )?impact|duration|downtime)(?: time| at| from| window)?$`,
  'first (?:customer |user )?impact|^(?:it |this )?(?:started|began) (?:at|around) \\d+',
)
export const STATED_END = any(
  `(?:${IMPACT}) (?:window |period |is |was |has )?(?:end(?:s|ed)?|over|stops)`,
  `end of (?:\\S+ ){0,2}(?:${IMPACT})`,
  '^(?:it )?end(?:s|ed)?(?: time| at)?$',
  "(?:n't|not) (?:clear(?: up)?|stop|end|recover|come back|back) (?:until|till?)$",
)
export const ONSET = any(BEGINS, 'goes|went|becomes?|became|first|from (?:here|now|this point)|since')

/** Trouble that users feel. */
export const SYMPTOM = any(
  '(?<!(?:scal|shut|track|narrow|wind|ramp|back|st[ao]|calm|writ|wrot|hunt|lock)\\w*[ -])down|offline|dark|outage|downtime|unavailab\\w+|unreachable|unresponsive|inaccessible|unusable|degrad\\w+|disrupt\\w+|impact(?:ed|ing)|affect(?:ed|ing|s)|broken|read-only|blank|slow(?:s|er|down)?|(?<=(?:load|respond|run)\\w* )slowly|sluggish|delay(?:s|ed)|failing|erroring|tim(?:ing|es|ed) out|servfail|nxdomain|bad gateway|(?:logged|locked|kicked) out|maintenance (?:mode|page)|black-?hol\\w+|interrupt\\w+|(?:\\w*site|api|app|service) is gone|through the roof|white screen|loss of (?:service|access|connectivity)|(?:no|empty|wrong|stale|incorrect|missing) (?:data|results?|prices?|content|pages?)|double.charg\\w+',
  ERRORS.replace('failures?|', 'failures|'),
  nearPattern(
    'http|with|returns?|returning|answers?|gets?|getting|serves?|serving|throws?|throwing',
    '[45][0-2]\\d',
    1,
  ),
  nearPattern(GOOD, FALLS),
  nearPattern(`(?:drop|dip|fall|loss) (?:in|of)`, GOOD, 1),
  "can(?:not|'?t| no longer)|could(?: not|n'?t)|unable|(?:nobody|no \\w+) c(?:an|ould)",
  nearPattern(
    "not|\\w+n't|no longer|stop(?:s|ped)?|quits?",
    `(?:${WORKING}|go|reach|show|gett|receiv|start|updat)\\w*|available|being \\w+`,
    1,
  ),
  'stop(?:s|ped)? (?!the|every|look|pag|fir|fail|err|crash)\\w+ing|fails? to|for (?:everyone|all (?:users|customers))(?<=fail.*)|(?:nobody|no one) gets',
  nearPattern('experienc\\w+|having|seeing', 'issues?|problems?|trouble', 2),
  nearPattern(
    `${USERS}|\\w*site|api|app|pages?|requests?|calls?|log-?ins?|sign-?ins?|payments?|checkouts?|writes?|reads?|queries|orders?|\\w+loads?|traffic|builds|jobs|e?mails|messages|events|webhooks|transactions|searches|lookups|connections|everything`,
    '(?:fail|drop|hang|hung|stall|reject|refus|den[iy]|declin|bounc|block|break|broke|stuck|freezes|freezing|froze|los[et]|pil|crash|halt|throttl|disconnect)\\w*|stop(?:s|ped)?',
    4,
  ),
  '(?:fail(?:ed|s)|dropp(?:ed|ing)|drops|block(?:s|ed|ing)) (?:\\S+ ){0,3}(?:requests?|calls?|logins?|traffic|orders?|payments?)|reject(?:s|ing)?|refus(?:es?|ing)',
  nearPattern(USERS, `(?:${BEGINS}) \\w+|see|get|receive|experienc\\w+|hit|are (?:seeing|getting|shown)`, 0),
)
/** Trouble inside, which users may not feel. */
export const FAULT = any(
  'fail(?:s|ed|ure)?(?! over)|crash\\w*|die[sd]|dead\\w*|br(?:eaks?|oke)|expire[sd]?|exhaust\\w+|saturat\\w+|overload\\w*|overwhelm\\w*|oom\\w*|r[au]ns? out|out of \\w+|full(?! \\w)|fill(?:s|ed)|maxe[sd]|pegged|los(?:es?|t|s|ing)|stuck|h[au]ng(?:s|ing)?|stall\\w*|freez(?:es|ing)|froze\\w*|spik\\w+|corrupt\\w*|problems?|halt\\w*|pil\\w+ up|back(?:s|ing) up|attack|ddos|unhealthy|not ?ready|flap\\w*|panic\\w*|evict\\w+|throttl\\w+|lock(?:s|ed)|wiped|severed|cut|(?:falls|fell) over|(?:hits?|reach\\w+) (?:100%|\\S+ limit)',
  nearPattern('lag|backlog|queues?|cpu|memory|load', RISES),
)
export const CHANGE = any(
  'turn(?:s|ed)? on|deploy\\w*|releas\\w+|roll\\w* ?out|push\\w*|merge[sd]|appl(?:y|ie[sd])|change[sd]?|migrat\\w+|upgrad\\w+|update[sd]?|enable[sd]|delete[sd]|remove[sd]|ship\\w*|rotat\\w+|switch\\w+|promot\\w+|flag|maintenance|(?:goes|went) (?:live|out)',
)
export const AGAIN = any(
  'again|once more|recur\\w*|relapse\\w*|re-?(?:fire|open|occur|appear|surfac)\\w*',
  `(?:second|third|fourth|fifth|2nd|3rd|\\dth|another|new|further) (?:\\w+ )?(?:${IMPACT}|wave|spike|round)|(?:${IMPACT}) #?[2-9](?![\\d:.%])`,
)
export const RETURNS = any(
  nearPattern(
    BAD,
    '(?:return|resum|reappear|recur)\\w*(?! to)|(?<!(?:fall|fell|drop|settl)\\w* )back(?! (?:to|at|under|below|within|down|in|where))',
    2,
  ),
)
export const STILL = any(
  'still|persist\\w*|continu(?:e[sd]?|ing)(?! to (?:monitor|watch|investigat|work))|remains?|ongoing|keeps?',
)
export const NO_EFFECT = any(
  '(?<!(?:investigation|work|monitoring|discussion|debugging|rollout|rollback|recovery|restore|search) )(?:continues?|persists?)$|still (?:nothing|no|the same|happening|bad)',
  "(?:no|little|without) (?:\\w+ )?(?:effect|change|improvement|luck|difference|success)|(?:not|\\w+n't) (?:help|fix|resolve|enough|recover)\\w*",
)

/** Says outright that it works. */
export const RECOVERED = any(
  'recover(?:s|ed)?|^(?:time )?(?:recovery|repaired)$|(?:full|complete|confirm\\w*) recovery|recovery (?:is )?(?:complete|confirm|observ|verif)\\w*|restor(?:ed|es|ing(?= (?:service|access|traffic)))|mitigat(?:ed|es)|normal\\w*|baseline|nominal|(?:usual|expected|pre-incident|typical|regular) (?:levels?|rates?|range)|healthy|operational|stable(?! (?:release|version|build|branch))|stabili[sz]e[sd]?|(?<!/|^|to )green|re-?establish\\w+|reconnect\\w*|regain\\w*|rebound\\w*|unblocked|in sync|resume[sd]?|reopen(?:s|ed)|caught up|catches up',
  "back (?:up|on-?line|in (?:service|business)|(?:to|at) (?:zero|~?\\d)|above|below|under|within|on its own|where)|(?:is|are|was|were|comes?|came|'s|'re|site|service|api|app|host|everything|all|now|be) (?:back|up)(?! (?:to|by|down|\\d))|^(?:back|up)$",
  nearPattern(
    BAD,
    `${VANISHES}|back (?:to|at)|no longer|(?:below|under|within)(?= \\d| an? | the (?:threshold|slo))|(?:fall|fell|drop)\\w* back|(?:to|at|near) (?:0|zero)(?![.,]?\\d*[1-9])|(?<![\\d.,])0 ?%|(?:below|under|within|<) ?(?:\\S+ )?(?:threshold|slo|target|[01])`,
    4,
  ),
  nearPattern(GOOD, '(?:at|to|above) (?:100|99)|back|return\\w*'),
  `no (?:more|further|new) \\w+|no longer (?:\\w+ )?(?:${BAD}|fail\\w*|down|affected|impacted)|last (?:\\S+ )?(?:failed|errors?|failure)|(?:delays?) (?:is |are )?over|restoration (?:is )?complete\\w*|returns? 200s?|maintenance (?:mode|page) (?:\\w+ )?(?:off|disabled|lifted|removed)`,
)
/** Says so in passing. Before the trouble, or beside a word for it, these mean nothing. */
export const WORKS = any(
  '(?:ok|okay|fine|good|clean|correct(?:ly)?|properly|happy|reachable|available|accessible|usable|responsive|(?<=(?:is|are|now|s|site|api|app) )online|up to date|functional|functioning|as (?:expected|intended|usual))',
  `(?:works|(?<=s |[^t] (?=work (?:now|again)))work)(?! (?:on|with|to|through))|working(?! (?:on|with|to|theory))|succeed\\w*|flow(?:s|ing)|serving|responding|connect(?:ing)?$|(?:verified|confirmed) from|accept(?:s|ed|ing)|arriv(?:e|ing)|pass(?:ing)?|(?:go\\w*|went|com\\w+) through(?! the)|(?<!(?:reports|tickets|complaints|alerts|calls) (?:\\w+ )?)coming in|delivered|served|loads|loading|picks? up|(?:are|is) being (?:placed|processed|sent|handled)|go\\w* out(?<=ing out)|successful(?:ly)?(?= again| for)`,
  nearPattern(USERS, "can(?!')|able to|have access|regain\\w*", 1),
  '(?<!(?:tr(?:y|ies|ied)|pag|alert|fir|check|look|restart|deploy|stop|drop|die|appl|call|ask|happen|escalat)\\w* (?:\\S+ ){0,2})again$',
  `(?:no|zero|0) (?:\\w+ )?(?:${ERRORS})`,
)
/** What people say to each other in a chat. It isn't said of the service. */
export const ACKNOWLEDGES =
  /^(?:@?[\w.-]+> )?(?:(?:oh|ah|yes|yeah|yep|sounds|that's|that is|very|fair) )*(?:ok|okay|fine|good|correct|clean|happy|(?:that )?works for me(?= then))(?:$| (?:then|thanks|thx|cool|catch|call|idea|point|find|question|luck|morning|job|to|by me|with me|i|i'\w+|we'll|let'?s|let me|will|on it|got it|so|looking|checking)\b)/i
/** It tells of trouble that is over: "customers ask about the errors they saw". */
export const HINDSIGHT = any(
  `earlier|during|had|were|saw|caused|turns? out|was (?:caused|due)|in total|about the|(?:the|this|that) (?:${IMPACT})`,
)
/** Turns what follows round: "no healthy hosts", "nothing loads". */
export const NONE_WELL = any(
  `(?:no|zero|none|nothing|barely|hardly)(?= (?!for|and|in|since|on|at)\\w)(?! (?:\\S+ ){0,2}(?:${BAD}|more|further|new|fail\\w*|down|affected|impacted|data loss))`,
)
/** What is said of these isn't said of the service: "on-call is online", "complaints arrive". */
export const MESSENGER = any(
  `^(?:the |an? )?(?:on-?call|engineers?|team|page(?= (?:is |was )?deliv)|alerts?|complaints|reports|tickets)(?! (?:confirm|verif|show|say|report|see)\\w*)`,
)
export const TROUBLE_IS_UP = any(nearPattern(`${BAD}|cpu|load|memory`, '(?:is|are) up', 1))
export const IMPROVES = any(
  nearPattern(BAD, FALLS),
  nearPattern(GOOD, RISES),
  'recovering|improv\\w+|better|stabili[sz]ing|draining|clearing|subsiding',
)
/** Only in part, or not yet. */
export const PARTLY = any(
  `(?:${BEGINS}) (?:to |\\w+ing(?! full))\\w*|recovery (?:${BEGINS})|signs of|returning|coming back|trending|partial\\w*|partly|some|most|mostly|largely|majority|almost|nearly|half|brief\\w*|temporar(?:y|ily) (?:recover|restor)\\w*|at first|gradual\\w*|trickl\\w+|slowly|except|first (?:region|batch|zone)|(?<![.\\d])[1-8]\\d ?%|9[0-5] ?% of|\\d+ (?:of|out of) \\d+|read-only`,
)
/** It's meant to happen, or somebody wonders whether it did. */
export const NOT_YET = any(
  `attempt\\w*|tr(?:y|ies|ied|ying)|(?<!(?:${BEGINS}|confirm\\w*|found|appears?|seems?|back|return\\w*) )to (?:be \\w+ed|recover|restore|mitigate|resolve|fix|get|bring|stabili[sz]e)|will|(?<=\\w')ll|would|should(?! be (?:\\w+ ){1,2}now)|expect(?:s|ing)?|expected to|eta|wait\\w*|hop\\w+|believ\\w+|thought|assum\\w+|plan\\w*|propos\\w+|by mistake|whether|if|until|not|no longer (?:\\w+ )?(?:healthy|stable|normal|operational|green|ok|fine|up|in sync)|\\w+n't|never|unable|fail\\w* to|(?:than|above|\\d*x|times|of)(?: the| its)? (?:normal|baseline|usual)`,
)
export const ELSEWHERE = any('staging|sandbox|(?:dev|test|qa) env\\w*|locally|canary')
/** A part of the system. That it's well doesn't mean that users are. */
export const COMPONENT = any(
  'db\\w*|quorum|leader|databases?|postgres\\w*|mysql|redis|kafka|etcd|consul|primary|replica\\w*|nodes?|pods?|hosts?|instances?|servers?|clusters?|caches?|brokers?|workers?|targets?|power|cooling|network\\w*|links?|routers?|switch|disks?|cpu|memory|index|tables?|data|backups?|snapshots?|config\\w*|settings?|rules?|records?|certs?|certificates?|keys?|version|provider|vendor|upstream|health ?checks?|tests?|attack|lag|backlogs?|queues?',
)
export const SERVICE = any(
  USERS,
  ERRORS,
  GOOD,
  IMPACT,
  'services?|\\w*site|api|app|platform|requests?|everything|all systems|prod\\w*',
)
/** It speaks for everything that was broken. */
export const WHOLE = any('all|every\\w*|full[y]?|complete(?:ly)?|100 ?%')
export const RESERVATION = any('but|while|although|still|only|remained|first')
export const UNSURE = any('i guess|i think|i hope|maybe|probably|hopefully|not sure')
export const THE_REST = any('remaining|rest|last|final|too|as well')
export const CONFIRMS = any('confirm\\w*|verif\\w+|declar\\w+|remains?|still|since|for \\d+')
export const WARNING = any(COMPONENT.source, 'warn\\w*|low.priority|volume|pool')
/** Something that was seen while looking for the cause. */
export const FINDING = any('looks?|looked|seems?|appears?|shows?|checked|found|rule[sd] out|reports?')
export const CLOSED = any(
  '(?<!longer )resolve[sd]|resolution$|clos(?:e[sd]?|ing) (?:the |this |our )?(?:incident|out)|(?:^|(?:incident|ticket|bridge|sev\\S*) (?:\\w+ ){0,2})(?:clos(?:ed|ing)|end(?:s|ed)?|over)|(?:it|this|issue|case|call|outage|alert|page|mark\\w*|resolved and) (?:is |was |as |now )?closed|end of (?:the )?incident|all[ -]clear|st(?:and\\w*|ood) down|(?:^|(?:issue|problem|it) (?:\\w+ )?)fixed',
)
export const ALERT = any('alert\\w*|alarm\\w*|pager\\w*|monitors?|synthetic\\w*|probes?', MONITORS)
export const FIRES = any(nearPattern(ALERT.source, 'fire[sd]|firing|trigger(?:s|ed)|go(?:es)? off'), 'paged')
export const ALERT_ENDS = any(nearPattern(ALERT.source, `resolve[sd]|clear\\w*|recover\\w*|green|ok|stop\\w*`, 4))
export const REMEDY = any(
  'roll(?:s|ed|ing)?[ -]?(?:\\w+ )?back|revert\\w*|(?:hot|bug)?fix\\w*|patch\\w*|fail(?:s|ed|ing)?[ -]?over|restart\\w*|reboot\\w*|bounced|renew\\w+|mitigat\\w+|workaround|remediat\\w+|correct(?:ed|s)|re-?(?:deploy|creat|enabl|add|attach|issu|built|rout|store)\\w*|disabl\\w+|(?:turn|switch)\\w* off|kill\\w*|purg\\w+|flush\\w*|scal\\w+ (?:up|out)|replac\\w+|promot\\w+|drained|freed|raised|increased|bumped|(?:doub|trip)led|blocked|installed|cleared|cancell?ed|skipped|downgrad\\w+|undone|reimaged|repair(?:s|ed)|resized|terminated|aborted|withdrawn|(?:moved|shifted|routed|switched|(?<=traffic )sent|diverted) (?:back|to|away)|pinned|pause[sd]|new \\w+ (?:is )?(?:live|issued|deployed|uploaded|loaded)',
)
/** A remedy that isn't in place yet. */
export const UNDER_WAY = any(
  BEGINS,
  'initiat\\w+|kick\\w+ off|deci\\w+|prepar\\w+|in progress|under ?way|being|working on|(?:roll|revert|restart|deploy|fail|scal|flush|renew|test|implement)ing',
)
/** Beside what was broken, this says that it isn't any more. */
export const SETTLED = any(
  'again|back|now|confirm\\w+|verif\\w+|finish\\w+|complete[sd]?|done|under|below|worked off',
)
/** What people do once it's over. */
export const AFTERMATH = any(
  'post-?mortem|post-incident|retro\\w*|review|rca|follow-?up|clean-?up|permanent\\w*|long-term|prevent\\w*|backfill\\w*|reconcil\\w+|refund\\w*|apolog\\w+|status (?:page|post)|monitoring|watching|thanks|write-?up|(?:customers|users) (?:told|informed|notified|e?mailed)|happen again|comms|(?:tells?|telling|told) (?:\\w+ )?(?:customers|users|support)|hand-?over|debrief|ticket|action items?',
)

const TELLS =
  'asks?|asked|tells?|told|e?mails|e?mailed|writes? in|wrote|flag\\w*|posts?|posted|mention\\w*|call(?:s|ed)|rais\\w+|says?|said'
export const PEOPLE = any(USERS, STAFF, 'c[et]o|admins?|operators?|desk')
/** A capital inside a sentence: "it rings Dmitri". */
export const NAME = /\p{L} \p{Lu}\p{Ll}+\b|@\w/u
export const NOTICED = any(
  'alert(?:s|ed|manager)?|alerting (?:fire|trigger|page)\\w*|alarm\\w*|paged|pager\\w*|paging|(?:^|(?:first|the|a|priority|sev\\S*|rate|slo|latency) )page(?! (?:load|is|was))|(?<!(?:every|each|any|home|error|web) )pages? (?:the|to|on-?call|for|sre|us|fire\\w*|goes (?:off|out|to)|sent)',
  `${MONITORS}|(?<!(?:cron|job) )fir(?:e[sd]|ing)|^triggered|is critical|wakes?|woken?`,
  nearPattern(
    'monitor\\w*|(?<!health ?)checks?|probes?|synthetic\\w*|canary test',
    '(?:trigger|fire|trip|flag|page|show|catch|caught|pick|fail|red|text|e?mail|call|sen[dt]|warn|report|post)\\w*',
    2,
  ),
  `detect(?:s|ed)?|(?<!fraud )detection|notic(?:e[sd]?|ing)|notifie[sd]|spot(?:s|ted)|aware|learn(?:s|ed|t)? (?:of|about|that)|f(?:ound|inds?) out|discover(?:s|ed)|reali[sz]\\w+|(?:${TROUBLE}|anomaly) (?:is |was )?(?:identified|observed|raised|flagged|seen)`,
  'complain\\w*|tweet\\w*|ping(?:s|ed)|phone[sd] (?:in|it|the|us)|hear[sd]|rings|(?:is|are|gets?) told|our attention|contact(?:s|ed)|(?:gets?|got|receives?) (?:a )?calls?|files? a|flag(?:s|ged) (?:the|an?|it)|issue (?:opened|filed)|support case|reports (?:start|begin)|first calls|calls? (?:the|in|us|it)|called in|help ?desk|service desk|(?:^|(?:support|open|opens|file|files|of|first|customer|\\d+|receives?|gets?) )tickets|tickets (?:come|start|pile|arriv)\\w*|tells? us|told us|(?:a|first|support|customer) ticket|ticket (?:\\w+ )?(?:opened|filed|raised|created|from)',
  'reported|report(?:s|ing)? (?:of|from|come|came|that|the|it|an?|being|seeing)|(?:first|user|customer) reports?|support (?:chats|calls|e?mails|requests|volume)|sees (?:it|that|the)',
  nearPattern(
    `${USERS}|${STAFF}`,
    `(?:report\\w*|observ\\w+|${TELLS})(?! (?:fail|are|aren't|drop|stop|bounce)(?![a-z]))`,
    2,
  ),
  nearPattern(STAFF, 'sees?|saw', 0),
)
export const RESPONDED = any(
  "ack|acks|acked|ack'd|acknowledg\\w+|(?:sres?|on-?call|engineers?|team) respond\\w*|^responded|investigat\\w+|declar\\w+|escalat\\w+|triag\\w+|digging|debug\\w*|look(?:s|ing|ed) (?:into|at)|^looking|on it|(?<!(?:node|pod|host|replica|worker)s? )join(?:s|ed)?|engaged|assembl\\w+|war room|bridge|commander|ic|incident (?:\\w+ )?(?:opened|raised|created|called)|open\\w* (?:an |the |a )?incident|sev[ -]?\\d|p[0-2](?!\\d)|incident (?:channel|call|response)",
)
export const CAUSE_FOUND = any(
  'identif\\w+|bug confirmed|linked to|determin\\w+|root[ -]cause\\w*(?! (?:investigation|analysis))|cause (?:is |was )?(?:found|confirmed|known)|f(?:ound|inds?)(?! (?:out|to be|no))|traced?|diagnos\\w+|pinpoint\\w+|narrow\\w+ down|culprit|correlat\\w+',
)
export const FILLER =
  /^(?:the|an?|and|but|so|then|on|in|at|to|of|for|from|with|by|is|are|was|were|be|been|has|have|it|its|we|our|they|their|this|that|all|every|no|not|new|old|out|up|off|start\w*|beg[aiu]n\w*)$/
/** What didn't happen: "no alert fires", "customers aren't affected". */
export const DENIED =
  /\b(?:no|without|zero|nobody|no one|nothing)(?! \w+ c(?:an|ould)\b)(?: (?!longer|could|can|traffic|requests|orders)[\w'-]+){1,4}|(?:[\w-]+ ){1,2}(?:(?:did|does|do|was|were|is|are|has|have)(?: not|n't)|not|never) (?:yet )?(?:fire|page|trigger|notice|affect|impact|detect|alert|know)\w*|\b(?:alert|alarm|pag)\w*(?: \S+){0,3} (?:muted|silenced|snoozed|suppressed|disabled)/gi

/** Words for a partial outage that give no share. */
export const PARTIAL = /\b(?:some|a subset of) (?:\w+ )?(?:users|customers|requests)/i
