// Finds the earlier outage with the same cause that a card names, in the channel's own record.

import { seesWorkspace } from '../../../access/checks.ts'
import { hasOtherCompany } from '../../../access/viewer.ts'
import type { Context } from '../../../declarations/context.ts'
import { shortened, withStop } from '../../../format/text.ts'
import { incidentName } from '../../../store/review-cards.ts'
import type { Ms, ReviewLine, SloRow } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { CAUSES } from '../../../values/review/kinds.ts'
import { placeOf } from '../../../values/slo-names.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { isShown } from '../record/load.ts'
import { joinedCauses, type Review } from '../record/review.ts'
import { lineMatcher } from '../search/incident-index.ts'
import { searchUnlogged } from '../search/search-unlogged.ts'
import { LONGEST_INCIDENT_QUERY, searchHistory } from '../search/similar.ts'

interface Earlier {
  /** What its own card is known by. */
  readonly name: string
  /** Such as "#1 on checkout" or "U3". */
  readonly label: string
  readonly startsAt: Ms
  /** Null while it's running. */
  readonly endsAt: Ms | null
  readonly cause: string | undefined
  readonly open: readonly ReviewLine[]
}

/** The outages that `/slo similar` finds for a cause. */
async function loadSimilar(
  cause: string,
  review: Review,
  slos: readonly SloRow[],
  context: Context,
): Promise<Earlier[]> {
  const scope = { slos, except: review, corpus: { indexes: [] } }
  const { incidents } = await searchHistory(cause, scope, context)
  const logged = incidents.map(({ slo, incident, ...found }) => ({
    name: incidentName({ place: slo.place, number: incident.number }),
    label: `#${incident.number} on ${slo.name}`,
    startsAt: incident.startsAt,
    endsAt: incident.endsAt,
    cause: found.cause ?? incident.note,
    open: found.open,
  }))
  const unconfirmed = (await searchUnlogged(cause, scope, context)).flatMap(({ outage }): Earlier[] => {
    const { review: name, label, startsAt, incident, isDismissed, isElsewhere } = outage
    if (isDismissed || isElsewhere) return []
    const lines = outage.lines.filter((line) => isShown(line, context.asker))
    return [
      {
        name,
        label: label ?? 'unconfirmed',
        startsAt,
        endsAt: incident ? incident.endsAt : startsAt,
        cause: lines.find(({ kind }) => CAUSES.includes(kind))?.text ?? incident?.note,
        open: lines.filter(({ kind, done }) => kind === 'action' && !done),
      },
    ]
  })
  return [...logged, ...unconfirmed]
}

function earlierText({ label, startsAt, cause = '', open }: Earlier, zone: string): string {
  const lead = `A similar cause on ${dateText(startsAt, zone)} (${label}): ${withStop(shortened(cause, 100))}`
  const [action] = open
  if (!action) return lead
  const count = open.length > 1 ? `${open.length} of its actions are still open, such as` : 'Its action is still open'
  return `${lead} ${count}: ${withStop(shortened(action.text, 100))}`
}

/** The card's line on the latest such outage, and that outage's name. One with an open action goes first. */
export async function findEarlierOutage(
  review: Review,
  context: Context,
): Promise<{ readonly name: string; readonly text: string } | undefined> {
  const { asker } = context
  const cause = joinedCauses(review).slice(0, LONGEST_INCIDENT_QUERY)
  const [first] = review.incidents
  if (!cause || !first || !seesWorkspace(asker) || context.hidesOtherReviews) return undefined
  const slos = (await loadSlos(context)).filter(({ place }) => place === placeOf(asker))
  const match = lineMatcher(cause, slos, context)
  // The search also finds words in a timeline or an action, which don't make it the same cause.
  const hasSameCause = ({ cause: text }: Earlier): boolean =>
    match([{ place: '', number: 0, kind: 'cause', text: text ?? '' }])?.isClose === true
  const [best] = (await loadSimilar(cause, review, slos, context))
    .filter((each) => each.endsAt !== null && each.endsAt < first.startsAt && hasSameCause(each))
    .sort((a, b) => Math.sign(b.open.length) - Math.sign(a.open.length) || b.startsAt - a.startsAt)
  if (!best || (await hasOtherCompany(asker))) return undefined
  return { name: best.name, text: earlierText(best, review.clock.zone) }
}
