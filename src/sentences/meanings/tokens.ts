// Splits a message into hashed words, which the learned models make their features of.

import { LRUCache } from 'lru-cache'
import type { ScannedKind, ScannedValue } from '../../values/types.ts'

// Words that mean much the same in a question about a budget. They decide nothing: they let what was learned of one word hold for the others.

const CLASSES: readonly RegExp[] = [
  'slos?|slas?|targets?|objectives?|goals?|promis.*|guarant.*|commit.*|aim.*|agree.*|contract.*|against|vs|versus|supposed',
  'slis?|actual|measur.*|achiev.*|attain.*|reached|delivered|observed|current|currently|status|sitting|shows?|showing|reads|managed|landed|scored',
  'uptime|availab.*|avail|reliab.*',
  'succe.*|good|ok|okay|fine|healthy|passed|worked|served|green',
  "fail.*|err.*|bad|xx|timeouts?|timed|timing|dropp.*|reject.*|bounc.*|slow|slower|late|couldn['’]?t|unable|affect.*|impact.*|degrad.*|loss",
  'down|downtimes?|outages?|offline|unavailab.*|unreachable|dead|broke|broken|dark|incidents?|blips?|hiccups?|interrupt.*|disrupt.*|crash.*|lasted|lasting',
  'budgets?|eb|allowance',
  'left|remain.*|rest|spare|headroom|buffer|balance|margin|room',
  'used|spent|spend.*|consum.*|burned|burnt|gone|ate|eat.*|costs?|blown?|blew',
  'burn|burns|burning|burnrate|speed|pace',
  'exhaust.*|deplet.*|empty|dry|runway|runout|lasts',
  'page|paged|pageable|pager.*|paging|alert.*|alarm.*|fires?|fired|firing|trigger.*|wake|woken?|trip|tripped',
  'allow.*|permit.*|afford|tolera.*|may|max|maximum',
  'meet|meets|met|fulfil.*|intact|held|comply|miss|missed|breach.*|violat.*|within|inside|kept|keep|complian.*|exceed.*',
  'planned|scheduled|mainten.*|maint|announced|exclu.*|exempt.*|ignor.*',
  'credits?|refund.*|payouts?|compensat.*|owes?|owed|penalt.*|rebates?|reimburs.*|money|discount',
  'bill.*|fees?|invoice.*|pays?|paid|paying|mrr|price|subscription',
  'below|under|less|beneath',
  'requests?|reqs?|calls?|queries|events|jobs|checks|probes|messages|orders|payments|logins|transactions|hits|uploads|emails|runs|traffic|pings',
  'users?|customers?|clients?|tenants?|people|students|visitors|stores|accounts|players|merchants|subscribers',
  'replicas?|cop(?:y|ies)|nodes?|instances?|servers?|vms?|regions?|zones?|azs?|pods?|hosts?|machines?|boxes|datacent.*|dcs?|sites|links',
  'services|microservices|components?|depend.*|deps|hops?|steps|parts|stages',
  'series|serial|chain.*|parallel|redundan.*|combined|composite|together|overall|either',
  'mttr|repair.*|recover.*|restor.*|fix|mean|average|avg',
  'mtbf|mttf',
  'start.*|began|begin.*|since|from|investigating',
  'end|ended|until|till?|resolved|back|fixed|mitigated',
  'each|apiece|every|per',
  'rolling|window|period|calendar|trailing',
  'another|plus|also|add|additional.*|extra|more|again|forgot|too',
  'no|nope|sorry|sry|actually|correction|typo|oops|wait|meant|wrong|mistake|rather',
  'if|suppose|assum.*|instead|say|hypothetical.*|imagine',
  'earlier|sooner|faster|quicker|shorter|shave|knock|trim|cut',
  'longer|later|extend.*|overr[au]n|stretch|dragged',
  'undo|revert|nevermind|nvm|cancel|disregard|withdraw|retract',
  'same|identical|repeat.*|recur.*|reoccur.*|equally',
  'total|totals|altogether|sum|lot',
  'soon|quickly|fast|when|eta|delay|early',
  'thanks?|thx|ty|cheers|lol|lmao|haha|ugh|oof|ouch|yikes|phew|nice|cool|great|noted|wow|damn',
  "i['’]ll|we['’]ll|gonna|brb|owner|action|agenda|retro|doc|slides?",
  'forget|drop|remove|without|minus|subtract|scratch|strike|skip',
  'rpo|rto|quorum|majority|backups?|snapshots?|retry|retries|attempts|backoff|backlog|rf|etcd|raft|pool|capacity|durab.*|entropy|mttd|mtta',
  'cpu|memory|disk|ram|load|version|port|ticket|sev|http|pr|build|meeting|standup|coffee|lunch',
].map((words) => new RegExp(`^(?:${words})$`))

/** Each model asks for the same words again. */
const recent = new LRUCache({
  max: 500,
  memoMethod: (word: string) => CLASSES.findIndex((words) => words.test(word)) + 1,
})

/** The number of a lower-case word's class, from 1; 0 for a word without one. */
const classOf = (word: string): number => recent.memo(word)

/** A message as a row of words, in which each quantity is one word that stands for its kind. */
export interface Tokens {
  readonly words: readonly number[]
  /** Hashes of the first letters, alike for "fail", "failed" and "failures". */
  readonly stems: readonly number[]
  /** The class of each word, the kind of each quantity; 0 for a word without a class. */
  readonly classes: readonly number[]
  /** The number of the clause that each word stands in. */
  readonly clauses: readonly number[]
  /** Where in the row each quantity stands. */
  readonly tokenIndexes: readonly number[]
}

export const KINDS: readonly ScannedKind[] = [
  'percent',
  'nines',
  'part',
  'number',
  'length',
  'range',
  'time',
  'day',
  'period',
  'rate',
  'money',
  'times',
  'bytes',
  'bandwidth',
  'distance',
]
const STEM = 5
export const EDGE = 99

/** A bare 99.9 and "three nines" stand among the same words as 99.9% does. */
export const kindOf = ({ kind, value }: ScannedValue): number =>
  kind === 'nines' || (kind === 'number' && ((value >= 95 && value < 100) || (value > 0.9 && value < 1)))
    ? 1
    : KINDS.indexOf(kind) + 1

export function hashOf(text: string, from = 0, to = text.length): number {
  let hash = 0x811c9dc5
  for (let at = from; at < to; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  return hash >>> 0
}

/** One feature out of a template's number and up to three values. */
export function mix(template: number, a: number, b = 0, c = 0): number {
  let hash = Math.imul(template + 0x9e3779b9, 0x85ebca6b) ^ a
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d) ^ b
  hash = Math.imul(hash ^ (hash >>> 13), 0x297a2d39) ^ c
  hash = Math.imul(hash ^ (hash >>> 16), 0x7feb352d)
  return (hash ^ (hash >>> 15)) >>> 0
}

const WORD = /\p{L}+(?:['’]\p{L}+)?|[?:;,.()=/+>|\n-]/gu

export function tokensOf(text: string, quantities: readonly ScannedValue[]): Tokens {
  const [words, stems, tokenIndexes]: [number[], number[], number[]] = [[], [], []]
  const [classes, clauses]: [number[], number[]] = [[], []]
  const low = text.toLowerCase()
  let clause = 0
  let at = 0
  const add = (to: number): void => {
    const part = low.slice(at, to)
    for (const { 0: word } of part.matchAll(WORD)) {
      words.push(hashOf(word))
      stems.push(hashOf(word, 0, Math.min(word.length, STEM)))
      const known = classOf(word)
      classes.push(known && known + KINDS.length)
      clauses.push('?;,.\n'.includes(word) ? clause++ : clause)
    }
  }
  for (const quantity of quantities) {
    add(quantity.from)
    tokenIndexes.push(words.length)
    const quantityKind = kindOf(quantity)
    words.push(quantityKind)
    stems.push(quantityKind)
    classes.push(quantityKind)
    clauses.push(clause)
    at = quantity.to
  }
  add(low.length)
  return { words, stems, classes, clauses, tokenIndexes }
}
