// Gives each value in the report of an outage its role, by the words beside it. Nothing here is learned, so a write is never a model's
// guess, and a typed line keeps its meaning from one release to the next. A value that no rule places is a doubt, and is asked about.

import { keywords } from '../../lib/search/terms.ts'
import { words } from '../../lib/search/words.ts'
import { DAY_MINUTES, minutesOf } from '../clock-time.ts'
import type { ScannedKind, ScannedValue, TextRange } from '../types.ts'
import { isTimed, valuesIn } from '../values.ts'
import { phrasesIn } from './clauses.ts'
import { PLANNED } from './planned.ts'
import {
  isAbsence,
  isAmountLost,
  isArithmetic,
  isBeforeMoment,
  isDifference,
  isFall,
  isGap,
  isHitImpact,
  isInNote,
  isItsDay,
  isItsTime,
  isMetric,
  isOfOtherService,
  isOtherCount,
  isPart,
  isRepeatCount,
  isResponseStep,
  isSetting,
  isSparedShare,
  isUnknownDifference,
  mayChangeNeighbour,
} from './role-checks.ts'
import { ABSENCE, AMOUNT_LOST, type Beside, type OutageRole, UNKNOWN_DIFFERENCE } from './roles.ts'
import { textBetween } from './types.ts'
import { isPlainReport } from './vocabulary.ts'

interface RoleRule {
  readonly name: string
  readonly kinds: readonly ScannedKind[]
  readonly role: OutageRole
  /** A report with a value that this rule places, and a similar one without. Both are tested. */
  readonly catches: string
  readonly leaves: string
  holds(beside: Beside): boolean
}

const TIMES = ['length', 'range', 'time'] as const
const SHARES = ['percent', 'part'] as const

/** The first rule that holds gives the role. */
export const ROLE_RULES: readonly RoleRule[] = [
  {
    name: 'a metric',
    kinds: SHARES,
    role: 'aside',
    catches: '20 minutes, cpu at 95%',
    leaves: '20 minutes, errors at 95%',
    holds: isMetric,
  },
  {
    name: ABSENCE,
    kinds: ['length'],
    role: 'aside',
    catches: 'I was away for 2 days',
    leaves: 'it was out for 2 days',
    holds: isAbsence,
  },
  {
    name: 'arithmetic on its length',
    kinds: ['length', 'times'],
    role: 'doubt',
    catches: '1 hour minus 10 minutes',
    leaves: '1 hour plus 10 minutes',
    holds: isArithmetic,
  },
  {
    name: 'a time in the note',
    kinds: [...TIMES, 'number', 'times', 'period'],
    role: 'aside',
    catches: 'down 20 minutes because a job ran for 3 hours',
    leaves: 'down because of dns for 20 minutes',
    holds: isInNote,
  },
  {
    name: 'a setting',
    kinds: ['length'],
    role: 'aside',
    catches: 'a 30s timeout took us down for 44 minutes',
    leaves: 'a 30s outage',
    holds: isSetting,
  },
  {
    name: 'a fall in what worked',
    kinds: SHARES,
    role: 'hit',
    catches: '40 minutes, success rate dropped by 15%',
    leaves: '40 minutes, success rate dropped to 85%',
    holds: isFall,
  },
  {
    name: AMOUNT_LOST,
    kinds: ['length'],
    role: 'doubt',
    catches: 'we lost about 40 seconds of writes',
    leaves: 'we lost about 40 seconds of uptime',
    holds: isAmountLost,
  },
  {
    name: UNKNOWN_DIFFERENCE,
    kinds: ['length', ...SHARES],
    role: 'doubt',
    catches: 'sorry, off by 5 minutes',
    leaves: '10 minutes, followed by 5 minutes',
    holds: isUnknownDifference,
  },
  {
    name: 'a difference',
    kinds: ['length'],
    role: 'difference',
    catches: 'it was 5 minutes longer',
    leaves: 'down 10 minutes, and 5 minutes later for 7 minutes',
    holds: isDifference,
  },
  {
    name: 'a gap between outages',
    kinds: ['length', 'number'],
    role: 'aside',
    catches: 'down 10 minutes, up for 5, then down 7 minutes',
    leaves: 'down 10 minutes, then down for 5 minutes',
    holds: isGap,
  },
  {
    name: 'a step of the response',
    kinds: [...TIMES, 'number'],
    role: 'aside',
    catches: 'down 34 minutes, the rollback alone took 9 minutes',
    leaves: 'the rollback took us down for 9 minutes',
    holds: isResponseStep,
  },
  {
    name: 'a part of it',
    kinds: TIMES,
    role: 'doubt',
    catches: '60 minutes, and 20 minutes of that at 50%',
    leaves: '60 minutes, and 20 minutes at 50%',
    holds: isPart,
  },
  {
    name: 'a length before another moment',
    kinds: ['length'],
    role: 'doubt',
    catches: 'paged at 10:15, it had already been down for 10 minutes',
    leaves: 'it has been down for 10 minutes',
    holds: isBeforeMoment,
  },
  {
    name: "another service's time",
    kinds: ['range'],
    role: 'doubt',
    catches: 'down 10:00-10:30, and billing was down 10:00-11:00',
    leaves: 'down 10:00-10:30, and the site was down 10:40-11:00',
    holds: isOfOtherService,
  },
  {
    name: 'its time',
    kinds: TIMES,
    role: 'time',
    catches: 'down 20 minutes',
    leaves: 'paged after 20 minutes',
    holds: isItsTime,
  },
  {
    name: 'its day',
    kinds: ['day'],
    role: 'day',
    catches: '20 minutes yesterday',
    leaves: '20 minutes, the cert expired on Monday',
    holds: isItsDay,
  },
  {
    name: 'the share that was fine',
    kinds: SHARES,
    role: 'spared',
    catches: '40 minutes, 75% of users were fine',
    leaves: "40 minutes, 75% of users weren't fine",
    holds: isSparedShare,
  },
  {
    name: 'the share that was hit',
    kinds: SHARES,
    role: 'hit',
    catches: '40 minutes, 30% of logins failed',
    leaves: '40 minutes, 30% of users are on mobile',
    holds: isHitImpact,
  },
  {
    name: 'how often',
    kinds: ['times', 'number'],
    role: 'repeats',
    catches: '3 x 10 minutes',
    leaves: '10 minutes, we restarted it twice',
    holds: isRepeatCount,
  },
  {
    name: 'a number that may change the value beside it',
    kinds: ['number', 'times'],
    role: 'doubt',
    catches: '20 minutes, 10-20% of users',
    leaves: '20 minutes, 3-4 pods died',
    holds: mayChangeNeighbour,
  },
  {
    name: 'a count of something else',
    kinds: ['number', 'times', 'money', 'bytes', 'bandwidth', 'distance'],
    role: 'aside',
    catches: '16 minutes, 240 support tickets',
    leaves: '16 minutes, 240 users affected',
    holds: isOtherCount,
  },
]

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
  const goesOn =
    /# of (?:them|those|which)\b|\b(?:of which|another|plus) #(?:\W*$|,| (?:were|on|at|planned)\b)/i.test(around)
  const unit = unitOf(earlier)
  // Planned work is stated in the unit of its outage: "planned for 30 minutes but took 50".
  const endsOverrun = nextWord === '' && around.includes('took #')
  const mayBeOfPlan = goesOn || endsOverrun || ['planned', 'unplanned'].includes(nextWord)
  if (mayBeOfPlan && PLANNED.test(text)) return unit
  const isRelapse = nextWord === '' && around.includes('down again for #')
  // Apart from planned work, a bare number only inherits minutes, as in "down 20 minutes, then down again for 5".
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
  // The length becomes the whole outage's. If a clock time is missing, `minutesSoFar` is NaN, so the value is a doubt.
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
    // In a typed command, the note begins at the first words after the outage's time that aren't part of a plain report.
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
    // Later values need to know whether the outage has a time yet (`isLater`), and a length or a range (`isWhole`).
    isLater ||= rule?.role === 'time'
    isWhole ||= rule?.role === 'time' && found.kind !== 'time'
    placed.push(
      asEnd ?? { ...beside, role: rule?.role ?? roleWithoutRule(found, beside), rule: rule?.name ?? 'none' },
    )
  }
  return placed
}
