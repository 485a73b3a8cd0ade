// Splits the description of a system into tokens: counts, availabilities, names and operators ("behind", "2 of 3"). Skips filler words.

import { countText } from '../../../lib/format/numbers.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { isStop } from '../../../lib/search/words.ts'
import { readNumber, TWO_TO_TEN } from '../../../values/scan/numbers.ts'
import { compile, matchesOf } from '../../../values/scan/patterns.ts'

const BEFORE_FIGURE = String.raw`\s+(?:of|at|with|each)(?![\p{L}])`

export const MOST_PARTS = 1000
const EXAMPLE = '/availability lb 99.99 > (app 99.9 x3 need 2) > (db 99.95 || replica 99.9)'
export const EXPRESSION = {
  example: EXAMPLE,
  expects: 'parts with their availability, ">" between those you need all of and "||" between redundant ones',
}

export const refuse = (why: string): Refusal =>
  new Refusal(
    'bad-expression',
    `${why} Put ">" between parts you need all of, and "||" between redundant ones.`,
    EXPRESSION.example,
  )

export type SystemToken =
  /** `loose`: a word such as "with", which may also stand between a name and its number. */
  | { readonly kind: 'series'; readonly loose?: true }
  | { readonly kind: 'parallel' }
  | { readonly kind: 'open' }
  | { readonly kind: 'close' }
  /** "x3": how many of the part before it; "3 x": of the part after it. */
  | { readonly kind: 'times'; readonly count: number }
  | { readonly kind: 'ahead'; readonly count: number; readonly distinct: boolean }
  | { readonly kind: 'need'; readonly count: number }
  | { readonly kind: 'of'; readonly need: number; readonly count: number }
  | { readonly kind: 'target'; readonly text: string }
  | { readonly kind: 'word'; readonly text: string }

const COUNT = String.raw`\d+|${TWO_TO_TEN}`
const NINES = String.raw`(?:\d+(?:\.\d+)?|one|${TWO_TO_TEN})[ -](?:nines|9['’]?s)`
const COPIES =
  'replicas?|copies|nodes?|instances?|servers?|machines?|vms?|regions?|zones?|azs?|hosts?|boxes|pods?|databases?|dbs?|units?|disks?|links?|data ?centers?|data ?centres?'
/** Several of these are different things, all of them needed. */
const DISTINCT =
  'services?|microservices?|components?|dependenc(?:y|ies)|deps|hops?|steps?|stages?|parts?|layers?|tiers?|backends?|apis?'
const TOKEN = new RegExp(
  [
    String.raw`(?<parallel>\|\|?|∥|(?<!\p{L})or(?!\p{L}))`,
    String.raw`(?<series>->|=>|→|>|[,;+&*·]|(?<=[\d%)]\s?)(?<=(?:[5-9]\d|\.\d+|\))\s?%?\s?)(?!(?<=\s)x\d+(?![\d.%]))[x×](?=\s?(?:9\d|\d+\.\d))|(?<!\p{L})(?:and|then|behind|plus|in front of|followed by|depends on|backed by|on top of|calls|talks to|which uses|that uses|with)(?!\p{L}))`,
    String.raw`(?<open>\()|(?<close>\))`,
    String.raw`(?<![\p{L}\d.])(?:any |needs? )?(?<k>${COUNT})[ -](?:out )?of[ -](?<n>${COUNT})(?![\p{L}\d.])(?:\s*(?:x|×)(?![\p{L}]))?(?:\s+(?:${COPIES})(?![\p{L}]))?(?:${BEFORE_FIGURE})?`,
    String.raw`(?<![\p{L}\d])(?:needs?|needing|needed|require[sd]?|at least|(?:needs? )?(?:a )?(?:quorum|majority) of)\s*=?\s*(?<need>${COUNT})(?![\p{L}\d.]|[ -](?:out )?of[ -](?:${COUNT})(?!\p{L}))(?:\s+(?:up|alive|needed))?`,
    String.raw`(?<![\p{L}\d.])(?<needed>${COUNT})\s+(?:(?:are|is|must|have|has|of|them|needs?|to|be|must be)\s+)+(?:needed|required|up|alive|enough|suffices?)(?!\p{L})`,
    String.raw`(?<pair>(?<!\p{L})(?:(?:a |an )?(?:[\p{L}/-]+ )?(?:pair|couple)(?: of)?|twin)(?!\p{L})(?=[^,;>|()]*?\d))|[x×]\s?(?<times>\d+)(?![\d.%\p{L}])|(?<![\p{L}\d.])(?!(?:[5-9]\d|100) x\d+(?![\d.%])|[7-9]\d ?[x×] ?[5-9]\d(?![.\d])|9\d ?[x×] ?9\d|9\d (?:\p{L}*[^\Ws\d][ =:]+){1,2}\d)(?<count>${COUNT})\s?(?:[x×](?=\s*(?:[5-9]\d|100|0?\.\d|\(|[\p{L}]{2,}))|(?:(?!(?:or|and|then|plus|with|behind)\s)[\p{L}]+\s+)?(?<noun>${COPIES}|${DISTINCT})(?!\p{L})(?=(?:,\s*(?:each|both|all|every))?[^,;>|()]*?\d|\s*,\s*\d[\d.]*\s?%? each)|(?:[\p{L}-]+\s+){1,3}?(?=(?:at|of|with)\s\d[\d.]*\s?%?\s(?:each|apiece)(?!\p{L}))|(?<![5-9]\d|100)(?=\s\d\d(?:[.%\s]|$)))(?:${BEFORE_FIGURE})*`,
    String.raw`(?<target>(?<![\p{L}\d.])${NINES}(?!\p{L})|(?<![\p{L}\d.])\d+(?:[.,]\d+)?\s?%?(?![\p{L}\d]))`,
    String.raw`(?<word>[\p{L}_][\p{L}\p{N}_-]*)`,
    String.raw`(?<space>[\s.?!:%'"/=~-]+)`,
  ].join('|'),
  'giu',
)

/** Words that say nothing of a part. */
const NOISE = new Set(
  `a an the of with our at each is are be what whats what's total overall combined composite availability available uptime compute calculate system end to for it its my we have has having
  if i in one both all every only from using if has slo sla target around about percent nines independent identical redundant them us that which which's how much does do give me get on by as
  these those this and will would can could should so far there behind sits sit sitting runs running run placed put together come out would're were was being make makes made chained chain back s
  whole stack architecture setup needed required up resulting result expected theoretical you your please tell nines compose composition say reliability reliable where when needs quorum majority before down`.split(
    /\s+/,
  ),
)

/** Whether a lower-case word can be in the name of a part: "db" can, but not "two", "behind", "parallel" or a filler word. */
export function isNameWord(word: string): boolean {
  const groups = matchesOf(word, TOKEN)[0]?.groups
  const isSign = ONE_IS_ENOUGH.test(word) || ALL_ARE_NEEDED.test(word)
  return groups?.word === word && !NOISE.has(word) && !isStop(word) && !isSign && !readNumber(word)
}

/** "two databases 99.5 and 99.9": as many as are counted, so that the count says nothing more. */
const NAMED_ONE_BY_ONE = new RegExp(
  String.raw`(?<![\p{L}\d.])(${COUNT})\s+(?:${COPIES}|${DISTINCT})\s*[:,(]?\s*(\d+(?:\.\d+)?\s?%?(?:(?:\s*(?:,|and|or|&|, and)\s*|(?<=\S) )\d+(?:\.\d+)?\s?%?(?![\d.]))+)`,
  'giu',
)
const NUMBERS = /\d+(?:\.\d+)?/g

/** What says that one of the parts is enough, or that all are needed. */
const ONE_IS_ENOUGH =
  /(?<!\p{L})(?:(?:in |mode[ =])?parallel|^\s*(?:failover|any of|either)(?= \d)|side by side|active[-/ ]active|active[-/ ]passive|(?:hot|warm|cold) standby|redundant(?:ly)?(?: pair)?|redundancy|failover between(?: them)?|any one (?:of them )?(?:is enough|suffices|will do|can serve)|one (?:of them )?is enough|either of|either one(?: (?:can serve|is enough|will do|suffices))?|any of (?:them|which)|(?<=(?<!\p{L})(?:both|all|every) [^;?!]{0,80})(?:have|has|needs?|must)(?: to)? (?:both |all )?(?:fail|go down|be down|die)(?: at once| together)?)(?!\p{L})/iu
const ALL_ARE_NEEDED =
  /(?<!\p{L})(?:in (?:series|a row|serial|a chain|sequence)|(?:mode[ =])?(?:serial(?:ly)?|series|sequential(?:ly)?)|multiply|chained|all (?:are )?(?:needed|required)|all (?:of them )?(?:have to|need to|must) be up|one after (?:the other|another)|depends on|relies on|chain of|both (?:are )?needed)(?!\p{L})/iu
/** "If any of them is down we count it as down", "one down means we're down": all are needed. */
const ONE_DOWN_COUNTS =
  /(?<!\p{L})(?:if |when )?(?:any|one|either|a single one)(?: (?:one )?of (?:them|these|those|which))?(?: (?:is|being|goes|going))? (?:down|fails?|failing|failure|out)(?!\p{L})[^,;.?!]*(?:down|fails?|counts?|out(?:age)?)?(?!\p{L})/giu
const EVERY_ENOUGH = new RegExp(ONE_IS_ENOUGH, 'giu')
const EVERY_NEEDED = new RegExp(ALL_ARE_NEEDED, 'giu')

interface SystemTokens {
  readonly list: readonly SystemToken[]
  /** The text says that every part is needed, and nowhere that one is enough. */
  readonly needsAll: boolean
  /** The text says that one part is enough, and nowhere that all are needed. */
  readonly needsOne: boolean
}

const CALL = /\b(parallel|any|serial|series|all) ?\(([^()]*)\)/i
/** "99.9 + parallel 99 99": the word only speaks of the numbers that follow it. */
const GROUP = /(?<=\d.{1,20})(?<!in )\bparallel ((?:[5-9]\d[\d.]*%?(?:,? |$)){2,})/gi
const BETWEEN_PARTS = /,|(?<=[5-9]\d[\d.]{0,9}%?) (?=\d)/
/** "99.9 with a 99 fallback" */
const SPARE =
  /(?<=[\d%]),? (?:with )?(?:an? )?(?=(?:fallback|failover|standby|(?<=primary .{1,20})(?:backup|secondary))\b[^,;>|]{0,6}\d|[\d.]+%? (?:fallback|failover|standby)$)/gi

/** Rewrites formulas in our notation: "parallel(99, 99)" becomes "(99 || 99)", and "99.9^5" becomes "99.9 x5 need 5". */
function withSigns(typed: string): string {
  let text = typed.replace(GROUP, 'parallel($1)').replace(SPARE, ' || ')
  // Innermost first. Square brackets hide what is done from the next round.
  for (let round = 0; round < MOST_CALLS && CALL.test(text); round++) text = text.replace(CALL, callAsGroup)
  return text
    .replaceAll('[', '(')
    .replaceAll(']', ')')
    .replace(/(?<=[\d%]) ?(?:\^|\*\*) ?(\d+)(?![\d.])/g, ' x$1 need $1')
}
const MOST_CALLS = 32

/** Rewrites one match of `CALL`: "parallel(99, 98)" becomes "[99 || 98]". Without a number in its brackets, only the name stays. */
function callAsGroup(_match: string, name: string, parts: string): string {
  if (!/\d/.test(parts)) return name
  const sign = /parallel|any/i.test(name) ? ' || ' : ' > '
  return `[${parts.split(BETWEEN_PARTS).join(sign)}]`
}

/** Blanks out what names no part: remarks in brackets, phrases such as "in parallel", and the count in "two databases 99.5 and 99.9". */
const withoutRemarks = (text: string): string =>
  text
    .replace(/\([^()\d]*\)/g, ' ')
    .replace(EVERY_ENOUGH, ' ')
    .replace(EVERY_NEEDED, ' ')
    .replace(/ {2,}/g, ' ')
    .replace(NAMED_ONE_BY_ONE, (all, count, named) => (named.match(NUMBERS)?.length === countOf(count) ? named : all))

/** Splits a system's text into tokens: "lb 99.9 > 99 x2" is word, target, series, target, times. Refuses a character that fits none. */
export function tokens(typed: string): SystemTokens {
  const text = withSigns(typed).replace(ONE_DOWN_COUNTS, ' all needed ')
  // After a name it's a dash: "db -99.9".
  const [negative] = /(?<!\S|\p{L} )-\d\S*/u.exec(text) ?? []
  if (negative) throw refuse(`An availability can't be negative, and ${quoted(negative)} is.`)
  const saysOne = ONE_IS_ENOUGH.test(text)
  const saysAll = ALL_ARE_NEEDED.test(text)
  const bare = withoutRemarks(text)
  const list: SystemToken[] = []
  let at = 0
  for (const match of matchesOf(bare, TOKEN)) {
    if (match.index !== at) throw refuse(`I can't read ${quoted(bare.slice(at, match.index))}.`)
    at = match.index + match[0].length
    list.push(...tokenOf(match.groups ?? {}))
  }
  if (at !== bare.length) throw refuse(`I can't read ${quoted(bare.slice(at))}.`)
  return { list, needsAll: saysAll && !saysOne, needsOne: saysOne && !saysAll }
}

/** The token for a match of `TOKEN`, by the named group that matched. A space or a filler word gives none. */
function tokenOf(groups: Readonly<Record<string, string | undefined>>): SystemToken[] {
  const { series, need = groups.needed, k, n, times, count, noun = '', pair, target, word } = groups
  const sign = (['parallel', 'open', 'close'] as const).find((kind) => groups[kind])
  if (sign) return [{ kind: sign }]
  if (series) return [{ kind: 'series', ...(/^with$/i.test(series) && { loose: true }) }]
  if (need) return [{ kind: 'need', count: countOf(need) }]
  if (k) return [{ kind: 'of', need: countOf(k), count: countOf(n) }]
  if (pair) return [{ kind: 'ahead', count: 2, distinct: false }]
  if (times) return [{ kind: 'times', count: countOf(times) }]
  if (count) return [{ kind: 'ahead', count: countOf(count), distinct: compile(`^(?:${DISTINCT})$`, 'i').test(noun) }]
  if (target) return [{ kind: 'target', text: target.trim() }]
  if (!word) return []
  // A capital letter is a name, even "A".
  const isName = !NOISE.has(word.toLowerCase()) || /^[A-Z]$/.test(word)
  return isName ? [{ kind: 'word', text: word }] : []
}

/** Reads a count of copies, such as "3" or "three". Refuses one that isn't from 1 to 1,000. */
function countOf(text = ''): number {
  const value = Number(readNumber(text)?.n ?? text)
  if (!(value >= 1 && value <= MOST_PARTS))
    throw refuse(`I can't count ${quoted(text)} copies, only 1 to ${countText(MOST_PARTS)}.`)
  return value
}
