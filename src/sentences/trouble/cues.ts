// The cue words of the small reader. A sentence that has none of them gets a question back, so none is added for one missed sentence.

/** A pattern that finds any of these as whole words. */
const any = (...parts: readonly string[]): RegExp =>
  new RegExp(String.raw`(?<![\p{L}\d])(?:${parts.join('|')})(?!\p{L})`, 'iu')
/** A pattern that finds any of these at the start of a clause, after fillers such as "ok" and "so". */
const opening = (...parts: readonly string[]): RegExp =>
  new RegExp(String.raw`^\W*(?:(?:${FILLERS}),? )*(?:${parts.join('|')})(?!\p{L})`, 'iu')

const FILLERS = 'and|but|so|ok|okay|oh|hey|hi|also|now|then|please|pls|kindly|right|anyway|btw|just'
const AUXILIARY = "(?:is|are|was|were|do|does|did|has|have|had|ca|can|could|should|would|will|wo|may|am)(?:n'?t)?"

/** A clause that asks. "Was down for an hour" and "when we rolled back" don't. */
export const ASKS = opening(
  "(?:what|how|why|who)(?:'?s)?|wat|any(?:thing|one)?|(?:ok|okay|safe|good|clear) to",
  `(?:when|where|which(?: \\w+){0,2}) ${AUXILIARY}`,
  String.raw`${AUXILIARY} (?!down|back|up|out|over|about|only|actually|been|not|\d|an? (?:\w+ )?(?:outage|incident))\S+`,
)
const VERBS = [
  'show|give|tell|list|write|draft|summari[sz]e|explain|eli5|define|find|search|look|pull|send|post|remind|export|help',
  'compare|calculate|check|make|create|add|put|set|save|log|record|remember|mark|close|assign|move|change|update|remove|delete|drop',
  'forget|undo|page|open|quiz|teach|turn|keep|strike',
].join('|')
/** A clause that tells Nines to do something. In "search was down" and "page fired", the first word is no verb. */
export const ORDERS = opening(
  String.raw`(?:${VERBS})(?!'s| (?:it|that) (?:an? |\d)| (?:is|was|were|has|had|went|came|got|keeps|\w+ed|down (?:for|from|since)|errors?|and \w+ (?:both|were|are))\b)`,
  "(?:(?:i|we) )?(?:need|want|would like) (?:an?|the|some|you)|let'?s",
)
/** A question that begins in the middle of a clause. */
export const BEFORE_QUESTION =
  / (?=(?:so|and|but) (?:what|how|can|are we|is that|did we) |how (?:much|many|long) |what'?s left)/i
/** These begin a statement inside a question, as in "can we ship while the db is failing over?". */
export const MEANWHILE = / (?=(?:while|even though|although|despite) )/i

export const WHAT_IF = any(
  "if|suppos(?:e|ing)|assum(?:e|ing)|imagine|hypothetical\\w*|^say|let'?s say|would(?:'ve)?|^had it|in case",
)
export const FUTURE = any("will|\\p{L}+'ll|going to|plan(?:ning)? to|tomorrow|next week")
/** Somebody has a feeling about it, which is neither a report nor an all-clear. */
export const UNSURE = any('maybe|might|perhaps|possibly')
export const DEPLOYS = any('deploy\\w*|ship\\w*|releas\\w+|push\\w*|roll(?:ing)? ?out|green light|go ahead')

/** A person who is away is no outage. */
export const AWAY = opening(
  "(?:i|he|she)(?:'m|'s|'ve| am| is| was| have| has| went)(?: been)?(?: \\w+ly)? (?:down|out|off(?:line)?|unavailable|unreachable)",
)

/** The team's own service, without its name. */
export const OURS = any(
  'we|our|us|prod(?:uction)?|(?:web)?site|everything|users|customers|nobody|^it|^had|^outage|^there',
)
/** Nothing worked, unless an impact says otherwise. "Down to two tickets" is about something else. */
export const DOWN = any(
  "(?:is|are|was|were|been|went|goes|gone|\\p{L}+'(?:s|re))(?: \\w+)? (?:down(?! (?:to (?:\\p{L}|\\d+(?![\\d:]))|with|by))|offline|unavailable|unreachable|dead)",
  'down (?:for|from|since|\\d)|(?:full|total|complete) outage',
)
/** Said of a whole service, these mean that it has failed. */
export const BROKE = any('failed|crash(?:ed|ing)|broke|died|dead|hung|fell over|problems')
/** An outage in so many words, whatever share it hit. */
export const OUTAGE = any(
  "(?:had|have|having|has|was|is|\\p{L}+'s) (?:an?|another) (?:\\S+ ){0,3}?(?:outage|incident)",
  '(?:was|were) (?:\\w+ )?(?:failing|erroring|timing out)',
)
export const PRESENT = any(
  "is|are|isn't|aren't|(?!\\p{L}*day)\\p{L}+'(?:s|re)|(?:has|have|\\p{L}+'ve) been|keeps?|still|again|now|ongoing|counting|can'?t|won'?t|have an?",
)
export const GOES_ON = any(
  "(?:has|have|\\p{L}+'(?:s|ve)) been|and counting|so far|still|(?<=minutes |mins |hours? )now",
)
export const PAST = any('was|were|had|yesterday|earlier|last (?:night|week|month|\\p{L}+day)')

const IT = '(?:it|this|that|outage|incident|impact|downtime|errors?|failures?|problems?|trouble|thing)'
export const STARTED = any(
  `${IT} (?:\\w+ ){0,2}(?:start(?:ed)?|beg[aiu]n)|^\\W*(?:actually )?(?:start(?:ed)?|began)(?= (?:at|around|about|was|time|\\d))`,
  'the (?:start|begin(?:ning)?)(?! of)|went down|(?:down|failing|broken) (?:since|from)',
)
/** In "nobody noticed until 9:35", that time ends no outage. */
export const NOT_UNTIL = /(?:n't|[ds]nt|no\w*)\b(?!.*\b(?:stop|end|recover|back|clear)).* (?:until|till?) /i
export const ENDED = any(
  `${IT} (?:\\w+ ){0,2}(?:end(?:ed)?|stopped(?! \\w+ing)|(?<!ll |ed )over)|^\\W*(?:actually )?end(?:ed)?|the end(?! of)`,
  '(?:until|till?) (?:about |around )?\\d\\S*|(?:sorted|fixed|over) (?:by|at)|recover(?:ed|y)|(?:was|were|came) back|back (?:up|online|to normal)|resolved',
)
export const CORRECTS = any(
  'actually|correct(?:ion|ed)?|really|in fact|not \\d\\S*|rather than|instead of|my bad|wrong|typo|make (?:it|that)|^no|should (?:be|say)|more like',
)
/** The outage had another size, and nobody says by how much. */
export const OTHER_SIZE = any(
  '(?:longer|earlier|later|worse|bigger|wider|more (?:people|users|customers|requests)) than',
)

/** The words after these are an entry of that kind. */
export const LEAD_INS = [
  ['cause', any('caused by|(?:was|happened|down|failed|\\d\\w*,?) (?:because(?: of)?|due to)|the reason (?:was|is)')],
  ['fix', any('(?:fixed|mitigated|resolved)(?: it)? by|the fix (?:was|is)')],
] as const

/** A sentence that says what somebody will do, or what the team should, is an action as a whole. */
export const PROMISES = opening(
  "(?!(?:it|that|this|there) )\\S+ (?:will|is going to|is gonna)|(?:i|we)'ll",
  '(?:we )?(?:also )?(?:should|must|need to|have to)(?! have| be| say)',
)
