// The numbers of a question with the role that each plays, such as a target or an outage, and what they are worth in it.

import type { Facts, QuestionType } from '../../core/question.ts'
import { CHANGES } from '../../core/question.ts'
import { sideOf } from '../../values/outage/impact.ts'
import { exact, numberOf } from '../../values/scan/numbers.ts'
import type { Clock, ScannedValue, TextRange } from '../../values/types.ts'

/** What changes the question before, and means nothing without one. */
export const FOLLOW_UPS: ReadonlySet<QuestionType> = new Set(CHANGES)

/** The numbers of these play no role. */
export const UNMARKED: ReadonlySet<QuestionType> = new Set(['other', 'adjust'])

export const ROLES = [
  'none',
  'target',
  'attained',
  'bad',
  'outage',
  'excluded',
  'window',
  'when',
  'threshold',
  'failed',
  'good',
  'total',
  'rate',
  'repeats',
  'used',
  'left',
  'burn',
  'part',
  'copies',
  'need',
  'mtbf',
  'mttr',
  'bill',
  'credit',
  'tier',
] as const
export type QuantityRole = (typeof ROLES)[number]

/** A quantity and the part that it plays. */
export interface LabelledQuantity {
  readonly role: QuantityRole
  readonly quantity: ScannedValue
}

/** Thrown where numbers can't play their parts together; `readFacts` catches it. */
export const IMPOSSIBLE = new Error()
/** Rules out the current labelling of a message's numbers, by throwing. `why` is only for whoever debugs it. */
export const impossible = (why: string): never => {
  // Most labellings end here, and a new stack trace for each costs more than reading them.
  throw Object.assign(IMPOSSIBLE, { message: why })
}

/** A message with a role for each of its numbers. */
export class LabelledMessage {
  readonly text: string
  readonly wanted: QuestionType
  readonly parts: readonly LabelledQuantity[]
  readonly clock: Clock
  /** What the thread has said so far. */
  readonly known: Facts

  constructor(text: string, wanted: QuestionType, parts: readonly LabelledQuantity[], clock: Clock, known: Facts) {
    this.known = known
    this.text = text
    this.wanted = wanted
    this.parts = parts
    this.clock = clock
  }

  of(role: QuantityRole): ScannedValue[] {
    return this.parts.flatMap((each) => (each.role === role ? each.quantity : []))
  }

  has(role: QuantityRole): boolean {
    return this.parts.some((each) => each.role === role)
  }

  /** Whether these words stand before a quantity of that role. */
  introduces(role: QuantityRole, words: RegExp): boolean {
    return this.of(role).some((each) => words.test(this.before(each)))
  }

  /** The words after a quantity, up to the next one or the end of the clause. */
  after({ to }: ScannedValue): string {
    const next = this.parts.find(({ quantity }) => quantity.from >= to)?.quantity.from
    return this.text.slice(to, next).split(/[,;.?!\n]/, 1)[0] ?? ''
  }

  /** The words before a quantity, back to the one before it or the start of the clause. */
  before({ from }: ScannedValue): string {
    const last = this.parts.findLast(({ quantity }) => quantity.to <= from)?.quantity.to
    const clauses = this.text.slice(last, from).split(/[,;.?!\n]/)
    return clauses.at(-1) ?? ''
  }

  /** Whether the words around a share say that it succeeded or that it failed. */
  side(share: ScannedValue): 'good' | 'bad' | undefined {
    return sideOf(this.before(share), this.after(share))
  }

  /** The value of the only quantity with this role; the same said twice is one. */
  one(role: QuantityRole, read: (quantity: ScannedValue) => number): number | undefined {
    const values = [...new Set(this.of(role).map((each) => exact(read(each))))]
    if (values.some((value) => !Number.isFinite(value))) return impossible(`${role} has no value`)
    return values.length > 1 ? impossible(`two values for ${role}`) : values[0]
  }
}

/** The words on both sides of a place, as far as the nearest border. */
export const wordsAround = (text: string, { from, to }: TextRange, border: RegExp): string =>
  `${text.slice(0, from).split(border).at(-1)} ${text.slice(to).split(border)[0]}`

/** Facts of a budget of which nothing has been spent. */
export const saysNothingSpent = (facts: Facts): boolean =>
  Object.keys(facts).every((name) => name === 'target' || name === 'window' || name === 'total' || name === 'rate')

export const isPercent = ({ kind }: ScannedValue): boolean =>
  kind === 'percent' || kind === 'nines' || kind === 'part'

export const isCount = ({ kind, value }: ScannedValue): boolean =>
  (kind === 'number' || kind === 'times') && Number.isInteger(value)

/** The scanner takes these words for three months, but they may mean 25%. */
export const isQuarter = (text: string): boolean => /^(?:a |one )?quarter$/i.test(text)

/** Whether a question is about the pace at which the budget goes. */
export const wantsPace = (wanted: QuestionType): boolean => wanted === 'burn' || wanted === 'runout'

/** A quantity in percent: "99.9%", "three nines", "0.999" and a bare "99.9" all give 99.9. */
export function percentOf({ kind, value, text }: ScannedValue): number {
  if (isPercent({ kind } as ScannedValue)) return exact(value * 100)
  if (isQuarter(text)) return 25
  if (/^99,\d{3}$/.test(text)) return exact(value / 1000)
  if (kind !== 'number' || !Number.isFinite(value)) return impossible('no percentage')
  return exact(value <= 1 && /[.,]/.test(text) ? value * 100 : value)
}

/** A quantity as a target, in percent. One below 50 is rather an error rate or a slip, and rules the reading out. */
export function targetOf(quantity: ScannedValue): number {
  // "Five nines", then "what about four?"
  if (/^(?:two|three|four|five|six)$/i.test(quantity.text)) return exact(100 - 100 / 10 ** quantity.value)
  const percent = percentOf(quantity)
  return percent >= 50 && percent <= 100 ? percent : impossible('no target')
}

/** A quantity as a count: "43,200 minutes" gives 43200. */
export function countOf({ kind, value, text }: ScannedValue): number {
  // As a count, "2.2m" is no length and "61B" no size.
  if (/^\d{1,3}(?:\.\d+)?[mB]$/.test(text)) return numberOf(text)
  const count = kind === 'length' ? numberOf(/^[\d.,]+/.exec(text)?.[0] ?? '') : value
  return ['length', 'number', 'times'].includes(kind) && Number.isFinite(count) ? count : impossible('no count')
}

export const secondsOf = ({ kind, value }: ScannedValue): number =>
  kind === 'length' && value > 0 ? value : impossible('no length')

/** A bare number before these counts things, and is no length or percentage. */
export const COUNTED =
  /^[a-z]|^ (?:\w+ )?(?:outages|incidents|times)|^ (?!min|err|across|plus|this|tops|less|counts|whats|thanks|thats|seems|sounds|thurs|tues|weds|oops|perhaps)[a-z]{3,}s\b/i
