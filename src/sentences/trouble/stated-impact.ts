// Finds the share of users or requests that a statement says failed.

import { impactRatio } from '../../features/record/size.ts'
import { toNumber } from '../../lib/math/rational.ts'
import { words } from '../../lib/search/words.ts'
import type { Impact } from '../../store/record.ts'
import { GOOD, sideOf } from '../../values/outage/impact.ts'
import type { OutageChange } from '../../values/outage/types.ts'
import { exact } from '../../values/scan/numbers.ts'
import type { ScannedValue } from '../../values/types.ts'
import { isShare, namesDay, valuesIn, withoutDenied } from '../../values/values.ts'
import { chanceOfMeaning, surelyMeans } from '../meanings/review.ts'
import { CORRECTS, DOWN } from './cues.ts'
import { clausesOf } from './edges.ts'

const LIKELY = 0.6

export const percentOf = ({ value }: ScannedValue): number => Number(exact(100 * value))

/** Only its own clause can say so, and not the next one in "it hit 90%. All good now". */
const isOfFine = ({ from, to }: ScannedValue, stated: string): boolean =>
  sideOf(stated.slice(0, from), clausesOf(stated.slice(to))[0] ?? '') === 'good'

/** The share that failed, also if people give the one that was fine. */
export function failedPercent(value: ScannedValue, stated: string): number {
  return isOfFine(value, stated) ? Number(exact(100 - percentOf(value))) : percentOf(value)
}

export const statedPercent = ({ value }: Impact): number => Number(exact(100 * toNumber(impactRatio(value))))

/** A corrected impact is mostly within a quarter of the old one. */
export const isNear = (a: number, b: number): boolean => Math.max(a, b) <= 1.25 * Math.min(a, b)

/** "Checkout hard down" and "down yesterday" have no verb. */
export function saysDown(stated: string): boolean {
  const said = words(stated)
  const beforeDay = valuesIn(stated).some(
    (value) => namesDay(value) && stated.slice(0, value.from).toLowerCase().endsWith('down '),
  )
  return DOWN.test(stated) || beforeDay || said.some((word, at) => word === 'down' && said[at - 1] === 'hard')
}

/** The share in "half of the payments not going through", whose words are those for the share that was fine. */
export function deniedSuccess(stated: string): Pick<OutageChange, 'percent'> {
  const [clause = '', other] = clausesOf(withoutDenied(stated)).filter((each) => valuesIn(each).some(isShare))
  const [impact, second] = valuesIn(clause).filter(isShare)
  if (!impact || other || second || !surelyMeans(clause, 'share', 'outage')) return {}
  const isDenied = words(clause.slice(impact.to)).some((word) => word === 'not' || /n'?t$/.test(word))
  return isDenied && GOOD.test(clause) ? { percent: percentOf(impact) } : {}
}

/** The one that isn't the old one, or else the second of two in "the 35% was wrong, it's 45%". */
export function replacingImpact(stated: string, old: number | undefined): number | undefined {
  const text = withoutDenied(stated)
  const impacts = valuesIn(text).filter(isShare)
  const correctsOld = CORRECTS.test(stated) && impacts.some((impact) => percentOf(impact) === old)
  if (
    impacts.some((impact) => isOfFine(impact, text)) ||
    !(correctsOld || chanceOfMeaning(stated, ['share']) >= LIKELY)
  )
    return undefined
  const [first, second, third] = new Set(
    impacts.map(percentOf).filter((percent) => percent !== old && percent > 0 && percent <= 100),
  )
  if (second === undefined) return first
  return third === undefined && old === undefined && CORRECTS.test(stated) ? second : undefined
}
