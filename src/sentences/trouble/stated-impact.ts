// Finds the impact in a statement: the share of users or requests that it says failed.

import { EVERYTHING, impactRatio } from '../../features/record/size.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { toNumber } from '../../lib/math/rational.ts'
import { words } from '../../lib/search/words.ts'
import type { Figures, Impact } from '../../store/record.ts'
import { GOOD, sideOf } from '../../values/outage/impact.ts'
import type { OutageChange } from '../../values/outage/types.ts'
import { exact } from '../../values/scan/numbers.ts'
import { cuesOf, END, START } from '../../values/timeline/cues.ts'
import type { ScannedValue } from '../../values/types.ts'
import { isShare, namesDay, valuesIn, withoutDenied } from '../../values/values.ts'
import { chanceOfMeaning, surelyMeans } from '../meanings/review.ts'
import { CORRECTS, DOWN } from './cues.ts'
import { clausesOf } from './edges.ts'

const LIKELY = 0.6

export const percentOf = ({ value }: ScannedValue): number => Number(exact(100 * value))

/** Whether a share is of what worked. Only its own clause can say so, and not the next one in "it hit 90%. All good now". */
const isOfFine = ({ from, to }: ScannedValue, stated: string): boolean =>
  sideOf(stated.slice(0, from), clausesOf(stated.slice(to))[0] ?? '') === 'good'

/** The share that failed, also if people give the one that was fine. */
export function failedPercent(value: ScannedValue, stated: string): number {
  return isOfFine(value, stated) ? Number(exact(100 - percentOf(value))) : percentOf(value)
}

export const statedPercent = ({ value }: Impact): number => Number(exact(100 * toNumber(impactRatio(value))))

/** A corrected impact is mostly within a quarter of the old one. */
export const isNear = (a: number, b: number): boolean => Math.max(a, b) <= 1.25 * Math.min(a, b)

/** Whether it says that something was down, also without a verb, as in "checkout hard down" and "down yesterday". */
export function saysDown(stated: string): boolean {
  const tokens = words(stated)
  const beforeDay = valuesIn(stated).some(
    (value) => namesDay(value) && stated.slice(0, value.from).toLowerCase().endsWith('down '),
  )
  return DOWN.test(stated) || beforeDay || tokens.some((word, at) => word === 'down' && tokens[at - 1] === 'hard')
}

/** The impact in "half of the payments not going through", where words for success are denied. Empty for any other wording. */
export function deniedSuccess(stated: string): Pick<OutageChange, 'percent'> {
  const [clause = '', other] = clausesOf(withoutDenied(stated)).filter((each) => valuesIn(each).some(isShare))
  const [impact, second] = valuesIn(clause).filter(isShare)
  if (!impact || other || second || !surelyMeans(clause, 'share', 'outage')) return {}
  const isDenied = words(clause.slice(impact.to)).some((word) => word === 'not' || /n'?t$/.test(word))
  return isDenied && GOOD.test(clause) ? { percent: percentOf(impact) } : {}
}

/** Picks the new impact out of several, as in "the 35% was wrong, it's 45%": the one that isn't `old`, or without that the second. */
export function replacingImpact(stated: string, old: number | undefined): number | undefined {
  const text = withoutDenied(stated)
  const impacts = valuesIn(text).filter(isShare)
  const correctsOld = CORRECTS.test(stated) && impacts.some((impact) => percentOf(impact) === old)
  if (impacts.some((impact) => isOfFine(impact, text))) return undefined
  if (!correctsOld && chanceOfMeaning(stated, ['share']) < LIKELY) return undefined
  const [first, second, third] = new Set(
    impacts.map(percentOf).filter((percent) => percent !== old && percent > 0 && percent <= 100),
  )
  if (second === undefined) return first
  return third === undefined && old === undefined && CORRECTS.test(stated) ? second : undefined
}

const isOfUse = hasAnyOf('requests, users, customers, traffic')
const isOfAll = hasAnyOf(
  'all, every, everything, everyone, everybody, nobody, no one, nothing, fully, completely, totally',
)
const hasException = hasAnyOf('not, wasn t, weren t, almost, nearly, except, but, only, some, most, who, with')

/** Whether a clause of its own says that everybody was hit, such as "nobody could pay at all", and nothing limits that. */
export function hitsEverybody(stated: string): boolean {
  const isTotal = (clause: string): boolean =>
    valuesIn(clause).length === 0 &&
    isOfAll(clause) &&
    surelyMeans(clause, 'share') &&
    cuesOf(clause).start >= START.fault
  return !hasException(stated) && !valuesIn(stated).some(isShare) && clausesOf(stated).some(isTotal)
}

const isEntire = hasAnyOf('entirely, full, total')

/** "100%" if it says in words that everything failed, and less had until then. */
export function wholeImpact(stated: string, { phases }: Figures): string | undefined {
  const last = phases.at(-1)?.share
  const wasPartial = last && last.value !== EVERYTHING
  const saysAll = (isOfAll(stated) || isEntire(stated)) && !hasException(stated) && cuesOf(stated).end < END.works
  return wasPartial && saysAll && !valuesIn(stated).some(isShare) ? '100%' : undefined
}

/** Reads "it's 35, not 40" as "35%", if 40% is the outage's impact so far. */
function replacedNumber(stated: string, { phases }: Figures): string | undefined {
  const [newValue, other] = valuesIn(withoutDenied(stated))
  const denied = valuesIn(stated).find(({ text }) => text !== newValue?.text)
  if (newValue?.kind !== 'number' || other || denied?.kind !== 'number') return undefined
  const isDenied = ({ value }: Impact): boolean => Math.abs(100 * toNumber(impactRatio(value)) - denied.value) < 0.5
  return phases.every(({ share }) => share && isDenied(share)) ? `${newValue.value}%` : undefined
}

/** A corrected impact that the rules for outages miss: "it's 35, not 40", "make it a quarter", "nobody could log in". */
export function unmarkedImpact(stated: string, known: Figures): string | undefined {
  const replaced = replacedNumber(stated, known)
  if (replaced) return replaced
  if (hitsEverybody(stated)) return '100%'
  // By itself, "a quarter" is three months.
  const completed = words(stated).at(-1) === 'quarter' ? `${stated} of requests` : stated
  if (chanceOfMeaning(completed, ['share']) < LIKELY) return undefined
  const values = valuesIn(withoutDenied(completed))
  const impacts = values.filter(isShare)
  // "4% of the network, but 50% of the requests" has one impact that counts.
  const [impact, other] = impacts.length > 1 ? impacts.filter(({ text }) => isOfUse(text)) : impacts
  if (values.length > 0) return other || cuesOf(stated).end >= END.works ? undefined : impact?.text
  return isOfAll(stated) && !hasException(stated) ? '100%' : undefined
}
