// Runs the rules of `role-rules.ts` over the values of a report.

import { keywords } from '../../lib/search/keywords.ts'
import { words } from '../../lib/search/words.ts'
import { DAY_MINUTES, minutesOf } from '../clock-time.ts'
import type { ScannedValue, TextRange } from '../types.ts'
import { isTimed, valuesIn } from '../values.ts'
import { phrasesIn } from './clauses.ts'
import { textBetween } from './placed.ts'
import { PLANNED } from './planned.ts'
import { ROLE_RULES } from './role-rules.ts'
import type { Beside, OutageRole } from './roles.ts'
import { isPlainReport } from './vocabulary.ts'

export interface Placement extends Beside {
  readonly role: OutageRole
  /** The name of the rule that gave it. */
  readonly rule: string
}

/** In seconds. Zero for a length with several units. */
function unitOf({ text, value }: ScannedValue): number {
  if (/^[\d.]+\D+$/.test(text)) return value / Number.parseFloat(text)
  const [, unit, more] = text.split(' ')
  return unit === 'hours' && !more ? 3600 : 0
}

/** So many characters on each side of a number can give it a unit. */
const REACH = 60

/** The unit of the length after it, in "5, 7 and 12 minutes" and "20 of the 60 minutes were planned". Undefined if it's in no such list. */
function unitOfList(number: ScannedValue, lengths: readonly ScannedValue[], text: string): number | undefined {
  const next = lengths.find(({ from }) => from > number.from)
  if (!next) return undefined
  const gap = textBetween(text, number, next)
  const isListed = /^(?:, \d+)*,? (?:and|\+) $/.test(gap) || (gap === ' of the ' && PLANNED.test(text))
  return isListed ? unitOf(next) : undefined
}

/** The unit of the length before it, in "60 minutes, 20 of them planned". Zero if it takes none from there. */
function unitOfEarlier(number: ScannedValue, lengths: readonly ScannedValue[], text: string): number {
  const earlier = lengths.findLast(({ to }) => to < number.from)
  if (!earlier) return 0
  const after = text.slice(number.to, number.to + REACH)
  const around = `${text.slice(Math.max(0, number.from - REACH), number.from)}#${after}`
  const nextWord = words(after.split(/[,;.?]/, 1)[0] ?? '').find((each) => !['was', 'were'].includes(each)) ?? ''
  const goesOn = /# of (?:them|those|which)\b|\b(?:of which|another|plus) #(?:\W*$|,| (?:were|on|at|planned)\b)/i.test(
    around,
  )
  const unit = unitOf(earlier)
  // Planned work is stated in the unit of its outage: "planned for 30 minutes but took 50".
  const endsOverrun = nextWord === '' && around.includes('took #')
  const mayBeOfPlan = goesOn || endsOverrun || ['planned', 'unplanned'].includes(nextWord)
  if (mayBeOfPlan && PLANNED.test(text)) return unit
  const isRelapse = nextWord === '' && around.includes('down again for #')
  return (goesOn || isRelapse) && unit === 60 ? unit : 0
}

/** Turns a bare number into a length, if the text names its unit once for several. */
function withUnit(value: ScannedValue, lengths: readonly ScannedValue[], text: string): ScannedValue {
  if (value.kind !== 'number') return value
  const unit = unitOfList(value, lengths, text) ?? unitOfEarlier(value, lengths, text)
  return unit > 0 ? { ...value, kind: 'length', value: value.value * unit } : value
}

const RECOVERS = /\b(?:recover\w+|(?<!roll\w* (?:it )?)back|fixed|resolved|restored|mitigated|over|ended|up again)\b/i

const clockMinutes = (placed: Placement | undefined): number => minutesOf(placed?.value.parts?.time ?? '')

/** In "down at 9:10, paged at 9:25, fixed 20 minutes later", the length counts from the time before it. */
function fromLastTime(beside: Beside, earlier: readonly Placement[]): Placement | undefined {
  const { value, phrase, after, isLater, isWhole } = beside
  const followsStart = value.kind === 'length' && isLater && !isWhole
  const [, word, event] = /^ (later|after(?:wards)?)\b(?: th(?:at|is))?(.*\w)?/i.exec(after) ?? []
  if (!followsStart || !word || !RECOVERS.test(phrase)) return undefined
  const times = earlier.filter((each) => isTimed(each.value))
  const start = times.find(({ role }) => role === 'time')
  const last = times.at(-1)
  const minutesSoFar = (clockMinutes(last) - clockMinutes(start) + DAY_MINUTES) % DAY_MINUTES
  // "After the rollback" may be a step that has no time.
  const isAfterLast =
    word === 'later' || !event || keywords(event).some((each) => keywords(last?.phrase ?? '').includes(each))
  if (isAfterLast && minutesSoFar < DAY_MINUTES / 2)
    return { ...beside, value: { ...value, value: value.value + 60 * minutesSoFar }, role: 'time', rule: 'its end' }
  return { ...beside, role: 'doubt', rule: 'its end' }
}

/** What no rule places is a doubt. In the note of a typed line it's text, unless it's a time, or a day that ends the line. */
function roleWithoutRule(found: ScannedValue, { typed, after }: Beside): OutageRole {
  const mayCount = found.kind === 'day' ? after === '' : isTimed(found)
  return typed === 'note' && !mayCount ? 'aside' : 'doubt'
}

/** Every value of a report with its role, in order. */
export function placeValues(text: string, isTyped = false): readonly Placement[] {
  const values = valuesIn(text)
  const phrases = phrasesIn(text)
  const lengths = values.filter(({ kind }) => kind === 'length')
  const lastTimed = values.findLast(isTimed)
  let isLater = false
  let isWhole = false
  let typed: Beside['typed'] = isTyped ? 'values' : undefined
  const placed: Placement[] = []
  for (const [at, found] of values.entries()) {
    const phrase = phrases.find(({ to }) => found.from < to) as TextRange
    const previousEnd = values[at - 1]?.to ?? 0
    const nextStart = values[at + 1]?.from ?? phrase.to
    if (typed && isLater && !isPlainReport(text.slice(previousEnd, found.from))) typed = 'note'
    const beside: Beside = {
      value: withUnit(found, lengths, text),
      before: text.slice(Math.max(phrase.from, previousEnd), found.from).replace(/ +/g, ' '),
      after: text.slice(found.to, Math.min(phrase.to, nextStart)).replace(/ +/g, ' '),
      phrase: text.slice(phrase.from, phrase.to),
      isLater,
      isWhole,
      typed,
    }
    const asEnd = !isTyped && found === lastTimed ? fromLastTime(beside, placed) : undefined
    const rule = ROLE_RULES.find(({ kinds, holds }) => kinds.includes(beside.value.kind) && holds(beside))
    isLater ||= rule?.role === 'time'
    isWhole ||= rule?.role === 'time' && found.kind !== 'time'
    placed.push(asEnd ?? { ...beside, role: rule?.role ?? roleWithoutRule(found, beside), rule: rule?.name ?? 'none' })
  }
  return placed
}
