// Reads a corrected impact that the rules for outages miss: "it's 35, not 40", "make it a quarter", "nobody could log in".

import { EVERYTHING, impactRatio } from '../../features/record/size.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { toNumber } from '../../lib/math/rational.ts'
import { words } from '../../lib/search/words.ts'
import type { Figures } from '../../store/record.ts'
import { cuesOf, END, START } from '../../values/timeline/cues.ts'
import { isShare, valuesIn, withoutDenied } from '../../values/values.ts'
import { chanceOfMeaning, surelyMeans } from '../meanings/review.ts'
import { clausesOf } from './edges.ts'

const LIKELY = 0.6

const isOfUse = hasAnyOf('requests, users, customers, traffic')
const isOfAll = hasAnyOf(
  'all, every, everything, everyone, everybody, nobody, no one, nothing, fully, completely, totally',
)
const hasException = hasAnyOf('not, wasn t, weren t, almost, nearly, except, but, only, some, most, who, with')

/** Such as "nobody could pay at all", as a clause of its own beside the times. */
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

/** The old value says that the new one is an impact. */
function replacedNumber(stated: string, { phases }: Figures): string | undefined {
  const [kept, other] = valuesIn(withoutDenied(stated))
  const denied = valuesIn(stated).find(({ text }) => text !== kept?.text)
  if (kept?.kind !== 'number' || other || denied?.kind !== 'number') return undefined
  const isOld = phases.every(
    ({ share }) => share && Math.abs(100 * toNumber(impactRatio(share.value)) - denied.value) < 0.5,
  )
  return isOld ? `${kept.value}%` : undefined
}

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
