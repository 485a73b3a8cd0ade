// The words by which `wants.ts` tells what a message in a review wants. Each cue is one idea, in the ways that people say it.

const ACTION = 'actions?|ais|to-?dos?|to do list|follow[ -]?ups?|tasks?|next steps|homework|remediations?|open points'
const EVENT = 'incidents?|outages?|issues?|problems?|failures?|cases?|ones?|drops?|blips?'

const PATTERNS = {
  // What is wanted
  summary: `summar\\w+|sum (?:\\w+ ){0,2}up|tl;? ?dr|recap|run-?down|gist|overview|synopsis|digest|nutshell|brief(?:ing)?|(?:a|the) resum[eé]|headline|elevator|hand-?over|hand-?off|boil \\w+ down|(?:catch|fill) \\w+ (?:up|in)|caught up|up to speed|(?:did|have) i miss\\w*|the story|(?:short|quick|second|line) (?:version|update|status)|one-? ?liner|(?:thread|this) (?:all )?about|(?:explain|describe) (?:this|the|that|our) (?:incident|outage)(?=\\W*$)`,
  happened: `what(?:'s| has| even| exactly| actually)? (?:happened|going on|went (?:on|down))|where (?:are|do) we(?: at| stand)?(?: now| so far| with \\w+| on this)?(?=\\W*$)|(?:status|have|know|got) (?:until now|so far)`,
  postmortem: `post[ -]?mort[ea]m|write[ -]?up|write (?:\\w+ ){1,3}up|(?:incident|outage|full|final|review|retro\\w*|rca|pm|whole|complete|long) (?:report|doc|document|draft|version)|post[ -]?incident (?:review|report)|pir|coe|after[ -]action`,
  card: '(?:show|see|edit|open)(?: me| us)? the (?:review|card)(?=\\W*$)',
  document: 'rca|report|review|retro\\w*|doc|document|(?<!\\d ?)pm|draft|markdown',
  write: `write|draft|generate|regenerate|produce|make|create|prepare|compile|build|assemble|compose|output|export|turn (?:\\w+ ){1,3}into|put (?:\\w+ ){1,3}(?:together|into)|draw up|spit out|see the`,
  text: 'blurb|message|text|note|notice|update|statement|e-?mail|wording|copy|paragraph|announcement|version|summary|something|post|apology|comm(?:s|unication)?|lines?|sentences?|words|bullets?|draft|reply|response|answer|tweet|banner|explanation|tell|say|explain (?:it|this|that|what)|goes|put|macro|write',
  notice: `(?:a|an|the \\w+) (?:notice|apology|(?:message|letter|e-?mail) (?:to|for) (?:the|our))|who (?:e?mailed|wrote|called|asked)`,
  outsiders: `customers?|cust|users|clients?|sellers|merchants|subscribers|tenants|partners?|players|members|patients|students|teachers|shoppers|riders|drivers|buyers|readers|public\\w*|status ?page|external\\w*|outside|outward|support|sales|account managers?|help cent\\w+|tweet|twitter`,
  leaders: `leadership|leaders|management|(?<!account )managers?|boss\\w*|execs?|executives?|s?vp|c[teiof]o|directors?|board|stakeholders|head of|committee|founders?|investors?|upstairs|all[ -]hands|stand-?up`,
  missing: `missing|lacking|lacks?|(?<!don'?t |^|please )forg[eo]t\\w*|(?:we|i) (?:\\w+ )?miss(?:ed)? (?:any|some)\\w+|we(?:'ve)? missed(?! the)|left out|overlook\\w+|did we skip|gaps|holes|blind spots|blanks?|empty|(?:not|\\w+n't) (?:we |yet |been )?(?:covered|captured|recorded)|(?:in)?complete(?! (?:\\w+ )?(?:doc|post|report|write|time|list))|enough for|to (?:be )?(?:fill in|filled|captur|cover|discuss)\\w*|we (?:still |be )?(?:ask|asking|cover|capture)|(?:you|it) (?:still )?need|still needed`,
  action: `${ACTION}|agreed? (?:to|on)|(?:we|they|i) commit(?:ted)? to|who(?:'s| is) doing what`,
  open: `(?:still|is|are|remains?|stays?|what's|anything) (?:open|outstanding|pending)|(?:open|outstanding|pending|which|what) (?:items|work)|(?:left|still|has|have|for us) to do|on the list|on (?:our|my) plate|(?:not|\\w+n't) (?:done|finished)`,
  timeline: `time ?line|chronology|(?:sequence|order|course|list|log) of events|the events|play[ -]by[ -]play|minute by minute|in (?:what )?order|what happened when|keep\\b.*\\b(?:rows|lines)`,
  cause: `(?:root )?causes?|caused(?! the (?!incident|outage|whole))|trigger(?:ed)?|culprit|reason|rca|contributing factors?|why (?:did|was|were|it|we)\\b.*\\b(?:happen\\w*|down|broke|fail\\w*)|what (?:actually )?(?:broke|went wrong)|set it off`,
  lessons: `lessons?|learnings?|take-?aways?|we learn\\w*|went (?:well|badly)|got? lucky|get lucky|gone better`,
  notes: `notes|noted|what fixed|(?:how|what) did we (?:fix|mitigate|resolve|do to)|how was it (?:fixed|resolved)|(?:was|is) the (?:fix|mitigation|workaround)`,
  count: `how many (?:requests|calls|errors) (?:failed|errored|did we (?:lose|drop|fail|have))`,
  extent: `who (?:\\w+ )?(?:was|were|got) (?:affected|hit|impacted)|(?:share|percent\\w*|fraction) (?:of (?:users|requests|traffic) )?(?:was|were|failed|did)|every(?:one|body) (?:affected|hit)|full (?:outage )?or partial|(?:was|is) the (?:\\w+ )?impact(?! (?:on|to) (?:the|our) (?:error )?(?:budget|slo))`,

  // The past
  before: `before(?! (?:we|the|it|this|that|impact|some\\w+|any\\w+|you|i|they|our|an?|\\w+ing)\\b)|previously|in the past|already|(?<!at )once|on record|(?:reported|faced|seen|had|happened) earlier|earlier this year|other times?|ever|ago|last (?:spring|summer|autumn|fall|winter|year)|in (?:the )?(?:spring|summer|autumn|fall|winter)|as well(?=\\W*$)|too(?=\\W*$)`,
  didIt: `^\\W*(?:\\w+,? )?(?:ha[sd]|have|did|was|were)(?:n'?t)?\\b.*\\b(?:before|previously|in the past|too|as well)(?= this\\W*$|\\W*$)`,
  befell: `happen\\w*|r[au]n|seen?|saw|had|ha(?:ve|s) (?:we|this|that|it|the|an?)|hit|occur\\w*|bit\\w*|burn\\w+|been|do(?:ne)?|did\\w*'?t?|caused?|fail\\w*|broken?|come up|t(?:ake|ook)\\w*|knock\\w+|got|faced|reported|any\\w*|was(?:n't)? there`,
  repeat: `similar(?! to (?!th|it))|(?:thing|${EVENT}) like (?:this|that|it)|a repeat|repeating|recurring|d[eé]j[aà] vu|familiar|rings? (?:a|any) bells?|precedents?|(?:last|previous|first) time|when did\\b.*\\blast|a pattern|known (?:problem|issue)|history|been here|same (?:thing|failure|problem|issue|cause|one) (?:as|in|we|happen\\w*|back)|(?:past|previous|prev|earlier|prior|old|older) (?:\\S+ ){0,2}(?:${EVENT}|\\w{3,}s)|(?:other|any|which|find|search) (?:\\S+ ){0,2}(?:incidents?|outages?) (?:with|about|for|related|caused|where|due)|(?:is|are|any\\w*|one) (?:\\w+ ){0,4}in the (?:log|ledger|records)|on (?:record|file)`,

  // Lengths of time
  long: `how (?:\\w+ )?(?:long|quick\\w*|fast|soon|late(?! is)|slow)|how much (?:\\w+ )?time|how many (?:minutes|mins|hours)|duration|length|elapsed|gap|(?:detection) (?:lag|delay)|wall[ -]?clock|(?:time|minutes|mins) (?:to|from|between|until)|time-to-\\w+|total (?:down ?time|time|minutes|mins|outage|impact)|(?<!about )(?:the|much|revised) downtime|(?:detect\\w*|recovery|response|ack) times?|so long|tt[da]|(?:page|alert|detection|start) to \\w+|\\d+ min\\w* to (?:detect|notice|page)`,
  compares: `(?:was|did) (?:it|that|this) (?:\\w+ )?(?:under|over|more than) (?:\\S+ )?(?:\\S*min|hour|half)\\w*`,
  metrics: `mtt[adr]|tt[rm]|detect\\w*,? (?:and )?(?:\\w+,? ){0,3}(?:recover|resol|mitigat|repair|fix)\\w*|(?:incident|response) (?:metrics|times)|where did the time go`,
  when: `(?:when|what time) (?:exactly )?(?:did|was|were)(?!.*\\b(?:last|previous|latest)\\b)|(?:start|end) time`,

  // The budget
  budget: `bu[d]?gets?|(?:downtime|minutes)\\b.*\\b(?:allowed)|(?:can|could) we still (?:use|spend|be down)|allowance|(?:head|wiggle |breathing )room|runway|margin|leeway|in the (?:hole|red|tank)|to play with`,
  slo: `complian\\w+|sl[oa]s?|targets?|objective|contract|commit\\w+|promis\\w+|nines|9\\d(?:\\.\\d+)?`,
  allows: `allows?|permits?|gives? (?:you|us)|buys?|(?:much|the) downtime (?:is|does|would)`,
  left: `left|permit\\w*|allowed|leaves? (?:us|the|our)|remain\\w*|rests|stands?|state|position|balance|status|now|over|have|got|how deep|looks?|looking|doing|faring|how's|how is|still|real|actual\\w*|^\\W*(?:\\w+ )?budget\\W*$`,
  spent: `costs?|eat|eaten|ate|consum\\w+|burn(?:ed|t)?|spen[dt]|used?|took|take|chew\\w*|went (?:on|to)|go on|hit|impact|bite|dent|damage|counts? (?:for|as)|do to|comes? to|expensive|terms`,
  share: `percent\\w*|share|fraction|portion|much of|%`,
  gone: `gone|used|spent|burn(?:ed|t)|consumed|chewed`,
  beforeIt: `before (?:this|that|it)(?: outage| one)?(?=\\W*$)`,
  cost: `(?:did|does|has) (?:all )?(?:it|this|that|the (?:\\w+ )?(?:one|incident|outage)|yesterday)(?: \\w+)? (?:cost)|damage|budget (?:hit|impact|cost)|cost of (?:this|that|it|the)|how (?:bad|expensive) (?:was|is) (?:it|this|that)|weighted|counts? (?:as|for)(?=\\W*$)`,
  this: `(?:this|that)(?! (?:month|week|quarter|year|calendar))|it|the (?:\\w+ )?(?:incident|outage|one)|yesterday(?:'s)?|alone|on its own`,
  another: `(?:more|another|repeat|again|second|such|many)\\b.*\\b(?:of (?:these|those|them)|(?:like|as|equal to) (?:this|that|it)|this size|same)|(?:a repeat|another one|the same (?:\\w+ )?(?:again)|such (?:outages)|how (?:often|many times) (?:can|could))`,
  afford: `afford|survive|absorb|take|fit|room|cover|stand|have|budget|until|before`,
  availability: `availability|uptime|how many nines|in nines|sli|percent\\w* (?:were|was|are) \\w+ up`,
  breach: `breach\\w*|violat\\w+`,
  missed: `bl[oe]wn?|bust\\w*|br(?:eak|oken?)|miss(?:ed)?|fail(?:ed)?|below|put us under`,
  met: `complian\\w+|me?et|ke(?:ep|pt)|h[eo]ld|within|inside|above|ma[kd]e (?:it|our|the)|(?:we|still) (?:ok|okay|good|fine)|reached`,
  burn: `burn[ -]?rate|(?:fast|hot|multiple|rate)\\b.*\\b(?:burn|drain)\\w*|peak burn`,
  compare: `which (?:one|of|outage|incident|was|cost)\\b.*\\b(?:worse|worst|bigger|cost|more|most|hurt)|each of them|split the cost`,
  leaves: `stops? counting|(?:roll|drop|fall|age)s? (?:off|out)(?! (?:the|a|our) new)|(?:leaves?|out of) the (?:\\w+ )?(?:window|numbers)|minutes back|until when\\b.*\\bcount|haunt`,
  alert: `burn[ -]?(?:rate|alert)s?|(?:fast|slow)[ -]burn|multi-?window|(?:an|the|our|slo|standard|workbook) (?:alert|alarm)\\w*|(?:it|that|this|we) (?:even )?have (?:been )?(?:paged|a page)|the pager`,
  fired: `paged?|fired?|caught|catch|woken?|trigger(?:ed)?|trip(?:ped)?|gone? off|alerted|picked|told us|known|sooner|quicker`,
  deploy: `deploy\\w*|releas\\w+(?! the (?:\\w+ )?(?:notes|report|doc))|ship\\w*|launch|roll[ -]?out|push(?! (?:the|our|this) (?:meeting|call|retro|review))|go live|freez\\w+|frozen`,
  allowed: `(?:can|may|could|should|shall|must|do) (?:we|i|the)|we can|allowed|permitted|acceptable|ok(?:ay)?|safe|clear|green light|go ahead|good to|still on|freez\\w+|frozen|hold`,

  // A term, applied to the incident
  isCase: `call(?:ing)? (?:it|this|that|\\w+ an?)|count\\w* as|qualif\\w+|case of|(?:is|was) (?:this|that|it)(?: \\w+ly| just)? an?`,
  helps: `(?:would|could|might|if we|woulda)\\w*\\b.*\\b(?:help|save|prevent|caught|catch|protect|stop|avoid|contain|made? an?y? difference|kept|handle)\\w*`,

  // How it's asked
  would: `would\\w*|should|could|had we`,
  date: `when|date|day|how (?:long|soon)|until`,
  past: `was|were|did|during`,
  future: `should|(?:can|could|may|will) (?:we|it|that|this|an?|the|i)|do (?:we|i)|until we(?:'re| are| can)|afford|allow\\w*|run out|left|remain\\w*|spare`,
  totals: `average|(?<!time )mean(?! time)|median|longest|month|quarter|year|week|incidents|outages|slos|budgets|have we been`,
  prevent: `prevent\\w*|avoid\\w*|stop (?:it|this|that)|next (?:time|week|month)|other (?:compan\\w+|teams|people)|famous|you (?:ever|been)|quiz`,
  money: `money|revenue|dollars?|euros?|cash|financ\\w+|credits?|refunds?|rebates?|owe|[$€£]`,
  elsewhere: `(?<=^|\\b(?:you|please|pls|kindly|and|also|just) )(?:e-?mail|mail|forward|send(?! me)|post(?![ -]?(?:mort|incident))|publish|upload|schedule|book|page|ping|nudge|nag|translate|update the status)\\b(?! for\\b)|jira|linear|asana|diar(?:y|ies)|(?:the|our|my|team) calendars?(?! (?:month|quarter|year))|meeting room|quiz|^\\W*(?:when is|where is)`,
} as const

export type Cue = keyof typeof PATTERNS

const CUES = new Map(
  Object.entries(PATTERNS).map(([cue, pattern]) => [cue, new RegExp(`(?<![a-z])(?:${pattern})(?![a-z])`, 'i')]),
)

export const hasCue = (text: string, cue: Cue): boolean => CUES.get(cue)?.test(text) === true
