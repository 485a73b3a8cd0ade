// **Share** in a closed place: gives the workspace a review's lines so far, after a question.

import { isFromHere, isWorkspaces } from '../../core/access/rules.ts'
import { type Choice, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { Refusal } from '../../core/refusal.ts'
import { type Reply, text } from '../../core/reply.ts'
import { plural } from '../../format/numbers.ts'
import { askFirst, type Change } from '../../record/change.ts'
import { openReader, type Reader, type SeenReview } from '../../record/reader.ts'
import { editsOf, receipt, type Turn } from '../../record/receipt.ts'
import { changed } from '../../record/rows.ts'
import { checkMember } from '../../slos/choose.ts'
import { WORKSPACE } from '../../store/audience.ts'
import type { Line } from '../../store/record.ts'
import { findReview, refOf } from '../find.ts'
import type { LinesAnswer } from './receipt.ts'

type Shown = Pick<SeenReview, 'incidents' | 'lines'>

const shareableIn = ({ lines }: Shown, { viewer }: Reader): Line[] =>
  lines.filter(
    (line) =>
      line.kind !== 'unsorted' &&
      line.place === viewer.place &&
      isFromHere(viewer, line) &&
      !isWorkspaces(viewer, line),
  )

export function shareChoice(seen: Shown, reader: Reader): Choice | undefined {
  const logged = seen.incidents.find(({ isLogged, place }) => isLogged && place !== reader.viewer.place)
  if (!logged || shareableIn(seen, reader).length === 0) return undefined
  return { label: 'Share', call: sloCall('share', { incident: refOf(logged) }) }
}

export async function shareLines(incident: string, context: Context): Promise<never> {
  await checkMember(context)
  const turn = await openReader(context)
  const lines = shareableIn(await findReview({ incident }, sloCall('share', { incident }), turn), turn)
  if (lines.length === 0) throw new Refusal('changed-since', 'The workspace can read all of this review already.')
  const summary = `show ${plural(lines.length, 'line')} of this review to the whole workspace`
  const edits = lines.map((line) => changed('line', line, { sharedWith: WORKSPACE }))
  const question = `Should I ${summary}? They'll see corrections too, but no new lines.`
  throw await askFirst({ edits, summary, purpose: 'share-lines' }, turn, question)
}

export function sharedLinesReceipt(change: Change, turn: Turn): Reply<LinesAnswer> {
  const count = plural(editsOf('line', change).length, 'line')
  const words = `The whole workspace can now read ${count} of this review. New lines stay in here.`
  return receipt(change, [text(words)], { type: 'review-lines', change: 'none', lines: [] }, turn)
}
