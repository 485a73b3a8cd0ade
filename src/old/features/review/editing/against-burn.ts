// Asks before a member's figures replace those that Prometheus has measured, since the budget counts the latter either way.

import { SAME_OUTAGE } from '../../../../assistant/talk/reading/told-phase.ts'
import { type Call, withArguments } from '../../../../core/call.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { confirmation } from '../../../../core/refusal.ts'
import {
  incidentLength,
  meanShare,
  phasesBetween,
  splitIntoPhases,
  timeToRecover,
} from '../../../../imports/flat-incident.ts'
import { toNumber } from '../../../../math/rational.ts'
import type { Context } from '../../../declarations/context.ts'
import type { BurnMatch, Incident } from '../../../store/slos.ts'
import { burnFiguresText } from '../../slo/burn-text.ts'
import { incidentText } from '../../slo/incident.ts'
import { findRow } from '../../slo/pending/channel-list.ts'
import { referenceTo } from '../../slo/pending/impact.ts'
import { parseReviewListing } from '../../slo/pending/listing.ts'
import { sharesDiffer } from '../cost/burn-cost.ts'
import { rememberInListing } from '../outages/rows.ts'
import { applyEdits, type Edit } from '../record/edits.ts'
import type { Review, ReviewedIncident } from '../record/review.ts'

/** More time than Prometheus saw is no contradiction, since a dead service counts no errors. */
function contradicts(told: Incident, burn: BurnMatch['burns'][number], { now }: Clock): boolean {
  const during = told.clocked ? phasesBetween(splitIntoPhases(told), burn.from, burn.to) : []
  const covered = during.reduce((total, phase) => total + timeToRecover(phase, now.epochMilliseconds), 0)
  if (covered < SAME_OUTAGE * (burn.to - burn.from)) return true
  const share = meanShare({ ...told, ...during[0], phases: during[1] ? during : null }, now.epochMilliseconds)
  return sharesDiffer(toNumber(share), burn.bad / burn.total)
}

interface Dispute {
  readonly burns: BurnMatch['burns']
  readonly told: ReviewedIncident
}

function findDispute(review: Review, edits: readonly Edit[]): Dispute | undefined {
  const matched = review.incidents.filter(({ read }) => read?.match?.found === 'burn')
  const after = matched[0] ? applyEdits(review, edits).incidents : []
  return matched.flatMap(({ id, read }) => {
    const told = after.find((each) => each.id === id && !each.read && !each.planned)
    const { burns = [] } = read?.match ?? {}
    return told && burns.some((burn) => contradicts(told, burn, review.clock)) ? { burns, told } : []
  })[0]
}

/** Whether `weighAgainstBurn` may ask about these edits, so that nothing else has to. */
export const disputesBurn = (review: Review, edits: readonly Edit[]): boolean =>
  findDispute(review, edits) !== undefined

/**
 * Returns a remark for the reply, which is empty unless the edits contradict a burn. Throws a Refusal that asks once if they do. The same
 * call then goes through.
 */
export async function weighAgainstBurn(
  review: Review,
  edits: readonly Edit[],
  call: Call,
  context: Context,
): Promise<string> {
  const dispute = findDispute(review, edits)
  if (!dispute) return ''
  const { key, clock } = review
  const measured = `Prometheus measured ${burnFiguresText(dispute.burns, clock)}, and the budget counts that either way.`
  const listing = parseReviewListing(await findRow(key.review, context))
  const doubtedLength = incidentLength(dispute.told, clock.now.epochMilliseconds)
  if (!listing || listing.doubtedLength === doubtedLength) return measured
  await rememberInListing(key.review, { doubtedLength }, context)
  // The yes may be pressed outside the review's thread. A form's call names its review already.
  const again = call.raw.review ? call : withArguments(call, { incident: referenceTo(key) })
  throw confirmation(`${measured} Should the record say this instead: ${incidentText(dispute.told, clock)}?`, again)
}
