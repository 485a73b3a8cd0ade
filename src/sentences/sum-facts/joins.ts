// Whether the words about a system say that all its parts are needed, or that any one is enough. Taking one for the other is off by
// several nines, so words that leave it open give no answer, and the asker is asked.

/** Whether all parts are needed, or any one is enough. */
type Join = 'all' | 'any'

const OUT = '(?:down|out|off(?:line)?|fail(?!s?[- ]?over)\\w*|breaks?|broken|dead|dies?|missing|gone|unavailable)'
const IS =
  "(?:['’]s| (?:one|single one|of (?:them|these|those|which|the \\w+)|is|are|goes|go|being|that|have to|has to|must|need to|be|were|\\d+|two|three)){0,5}"
const THE_OTHER =
  '(?:the other|another|second\\w*|switch\\w*|takes? over|fall\\w* back|fail\\w* ?over|instead|still|keeps?|we (?:\\w+ (?:to|from)|use|try))'

/** What is said of the parts in so many words. The first that fits decides, since "either is down" holds "either". */
const STATEMENTS: readonly (readonly [pattern: RegExp, join: Join])[] = [
  // "When it's out we write to a queue"
  [new RegExp(`\\b(?:if|when(?:ever)?) (?:the )?\\w+${IS} ${OUT}\\b[^.?;]{0,20}\\b${THE_OTHER}\\b`, 'i'), 'any'],
  // "One down means we're down"
  [new RegExp(`\\b(?:any|either|one|a single one)${IS} (?:${OUT}|takes (?:us|it|everything))\\b`, 'i'), 'all'],
  // "It's only down when both are"
  [new RegExp(`\\b(?:both|all)${IS} ${OUT}\\b|\\bonly ${OUT} (?:if|when) (?:both|all)\\b`, 'i'), 'any'],
  [/\bwhichever\b|\bback each other\b/i, 'any'],
]

/** Words that go with redundancy. */
const ANY =
  /\b(?:either|(?:only|just) needs? one|needs? (?:only|just) one|any (?:one|single|of (?:them|which|the \w+))?\s*(?:is|can|will|may|suffices|serves?|does|carr|answers|works)|one (?:of them |alone )?(?:is|suffices|can|carries|would be) ?(?:enough|sufficient|needed|serve|carry)?|stand-?by|fail(?:s|ing)?[- ]?over|falls?[- ]?back|back-?up|redundan\w*|parallel|side by side|replicas?|mirror\w*|active[-/ ](?:active|passive)|(?<!require the )pair|spare|takes? over|at least one|secondary|dual|alternat\w+|copies)(?!\p{L})|\|\|/iu
/** Says outright that all are needed. */
const ALL_NEEDED =
  /\b(?:(?:both|all|each)(?: (?:of them|of these|parts|components|sides|two|three|four|five|\d+|are|is|being)){0,4} (?:needed|required|necessary|must|have to|critical)|(?:needs?|requires?) (?:both|all|the pair|every)|without (?:both|either|any))\b/i
/** Words that go with a chain. */
const ALL =
  /\b(?:series|serial\w*|chain\w*|depends?|dependent|rel(?:y|ies)|(?:none|no part) (?:is|may|can)|in a row|one after|sequen\w+|path|hops?|behind|in front|on top|calls|composite|multipl\w+)(?!\p{L})|(?:→|->|>)(?! ?9[\d.]+%? ?(?:ok|\?))/iu
/** "No backup" is none. */
const NOT_SO =
  /\b(?:no|without(?: an?)?|not|isn't|aren't|can't) (?:\w+ )?(?:back-?ups?|fail[- ]?over|fall-?back|redundan\w*|stand-?by|spare|replicas?|copies)\b/gi

interface Joins {
  readonly any: boolean
  readonly all: boolean
  /** By a statement, and not only by a word that usually goes with it. */
  readonly isStated: boolean
}

/** Whether the words say that any part is enough, or that all are needed. Both hold if some parts are in a row and others side by side. */
export function joinsIn(text: string): Joins {
  const words = text.replace(NOT_SO, ' ')
  const [, stated] = STATEMENTS.find(([pattern]) => pattern.test(words)) ?? []
  const needsAll = ALL_NEEDED.test(words)
  return stated
    ? { any: stated === 'any', all: stated === 'all', isStated: true }
    : { any: ANY.test(words), all: needsAll || ALL.test(words), isStated: needsAll }
}

/** What mostly stands in a row, and what mostly stands side by side. */
const IN_A_ROW =
  /\b(?:(?:micro-?)?(?:services?|svcs?)|steps?|hops?|stages?|components?|dep(?:endencie)?s|parts|pieces|items|backends|upstreams|apis|touch(?:es)?|pass(?:es)?|through|essential|every (?:single )?(?:one|box|call|request|order)|in line)\b/i
const SIDE_BY_SIDE =
  /\b(?:regions?|zones?|azs?|isps?|links?|uplinks?|feeds?|power suppl\w+|clouds?|hosts?|servers?|nodes?|machines?|vms?|boxes|cdns?|pops?|lifts?|sites?|data ?cent(?:er|re)s?)\b/i

/** Servers or regions are copies if traffic is spread over them, or if one of them has done the job alone. */
export const areInterchangeable = (text: string): boolean =>
  SIDE_BY_SIDE.test(text) && /\b(?:balanc|behind|in front|single|second)/i.test(text)

/** How such things are usually joined: all "services" are needed, and any one of several "regions" is enough. */
export function usualJoin(text: string): Join | undefined {
  const isInRow = IN_A_ROW.test(text)
  if (isInRow === SIDE_BY_SIDE.test(text)) return undefined
  return isInRow ? 'all' : 'any'
}
