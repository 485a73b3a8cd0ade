// Lists what a thread has left open that could still spend a budget. Its own verdicts weigh this list, and its traces are made of it.

import { sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { toldOn } from '../../slo/assumptions.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { incidentsOfOutages } from '../../slo/incident-time.ts'
import type { OpenPart } from '../../slo/open-parts.ts'
import { OPEN_TEXTS } from '../../slo/unlogged-budget.ts'
import type { Review } from '../record/review.ts'
import { hasUncountedPart, incidentAtWorst } from './doubts.ts'
import { type ToldOutage, toldOutagesOf } from './plan.ts'

/** Words that Nines couldn't place in these slots may have made the outage longer by any amount. */
const OF_LENGTH = ['relapse', 'start', 'end', 'length']

function timeOf({ incidents, clock }: Review): OpenPart['during'] {
  const ends = incidents.map(({ endsAt }) => endsAt ?? clock.now.epochMilliseconds)
  return incidents[0] && { from: incidents[0].startsAt, to: Math.max(...ends) }
}

function partsOf(outage: ToldOutage, slos: readonly SloRow[]): OpenPart[] {
  const { review, service, incident, facts } = outage
  const { slo } = service ?? review
  const unplaced = facts.doubts?.map((doubt) => doubt.unplaced ?? '') ?? []
  const hitToo = (slo: SloRow): OpenPart => ({ what: `how long ${slo.name} was hit`, slo, during: timeOf(review) })
  // A service without a name may be any of the others.
  const others = unplaced.includes('second') ? slos.filter((each) => each.key !== slo?.key).map(hitToo) : []
  if (service && !slo) return others
  if (service && slo && !incident) return [hitToo(slo), ...others]
  if (hasUncountedPart(outage) || (incident && unplaced.some((slot) => OF_LENGTH.includes(slot))))
    return [{ what: OPEN_TEXTS.part, slo }, ...others]
  const worst = incidentAtWorst(outage)
  const what = worst?.endsAt === null ? "whether it's still down" : 'how long the outage really was'
  return worst ? [{ what, slo, incident: worst }, ...others] : others
}

/** The questions that a review's stored facts leave open, for each of its services. */
export async function partsOfReview(review: Review, context: Context): Promise<OpenPart[]> {
  if (!review.facts) return []
  const slos = await loadSlos(context)
  const parts = toldOutagesOf(review, slos).flatMap((outage) => partsOf(outage, slos))
  return parts.map((part) => ({ ...part, settle: sloCall('facts', { settled: 'yes', review: review.key.review }) }))
}

/** The incidents that a thread's copy has and the ledger doesn't, as far as they pass a test. */
export async function partsOfCopy(copy: Context, isMeant: (incident: Incident) => boolean): Promise<OpenPart[]> {
  const { subject } = copy.thread
  if (!subject) return []
  const [slos, clock] = await Promise.all([loadSlos(copy), clockOf(copy)])
  return slos.flatMap((slo) =>
    [
      ...(subject.corrected ?? []).filter((each) => each.slo === slo.key),
      ...incidentsOfOutages(toldOn(slo, subject), clock),
    ]
      .filter(isMeant)
      .map((incident) => ({ what: "what you've told me, which isn't logged", slo, incident })),
  )
}
