// **Share lines**: shows a review's lines so far to the channel of its SLO, after a question that names that SLO.

import { mayRead } from '../../core/access/rules.ts'
import { hasOtherCompany } from '../../core/access/viewer.ts'
import { type Choice, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { Refusal } from '../../core/refusal.ts'
import { type Reply, text } from '../../core/reply.ts'
import { plural } from '../../format/numbers.ts'
import { askFirst, type Change } from '../../record/change.ts'
import { isLineFromHere, openReader, type Reader, type SeenReview, sloOf, teamsOf } from '../../record/reader.ts'
import { editsOf, receipt, type Turn } from '../../record/receipt.ts'
import { changed } from '../../record/rows.ts'
import { checkMember, mayLog } from '../../slos/choose.ts'
import type { Incident, Line } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { findReview, refOf } from '../find.ts'
import type { LinesAnswer } from './receipt.ts'

type Shown = Pick<SeenReview, 'incidents' | 'lines'>

interface Offer {
  readonly incident: Incident
  readonly slo: SloRow
  readonly lines: readonly Line[]
}

/** Only the channel that wrote a line may share it, and with one other at most. */
function isShareable(line: Line, { workspace, place }: SloRow, reader: Reader): boolean {
  if (line.kind === 'unsorted' || line.sharedWith !== null || teamsOf(line).includes(place)) return false
  return line.place === reader.viewer.place && isLineFromHere(line, reader) && !mayRead({ workspace, place }, line)
}

/** The first logged incident whose SLO's channel can't read some of the lines. */
function offerFor({ incidents, lines: all }: Shown, reader: Reader): Offer | undefined {
  for (const incident of incidents) {
    const slo = sloOf(incident, reader)
    if (!incident.isLogged || !slo || !mayLog(slo, reader.context.asker)) continue
    const lines = all.filter((line) => isShareable(line, slo, reader))
    if (lines.length > 0) return { incident, slo, lines }
  }
  return undefined
}

export function shareChoice(seen: Shown, reader: Reader): Choice | undefined {
  const offer = offerFor(seen, reader)
  return offer && { label: 'Share lines', call: sloCall('share', { incident: refOf(offer.incident) }) }
}

export async function shareLines(incident: string, context: Context): Promise<never> {
  await checkMember(context)
  const turn = await openReader(context)
  const offer = offerFor(await findReview({ incident }, sloCall('share', { incident }), turn), turn)
  if (!offer) throw new Refusal('changed-since', "The SLO's channel can read all of this review already.")
  const { slo, lines } = offer
  const later = (await hasOtherCompany(context.asker, slo.place))
    ? "Another company may read along there. They won't see new or corrected lines."
    : "They'll see corrections too, but no new lines."
  const summary = `show ${plural(lines.length, 'line')} of this review to everybody in the channel of ${slo.name}`
  const edits = lines.map((line) => changed('line', line, { sharedWith: slo.place }))
  throw await askFirst({ edits, summary, purpose: 'share-lines' }, turn, `Should I ${summary}? ${later}`)
}

export function sharedLinesReceipt(change: Change, turn: Turn): Reply<LinesAnswer> {
  const count = plural(editsOf('line', change).length, 'line')
  const words = `Everybody in the SLO's channel can now read ${count} of this review. New lines stay in here.`
  return receipt(change, [text(words)], { type: 'review-lines', change: 'none', lines: [] }, turn)
}
