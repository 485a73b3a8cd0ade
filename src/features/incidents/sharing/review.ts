// **Share with the workspace** in a closed place: gives it a review's entries so far, or one version of a postmortem, after a question.

import { isWorkspaces } from '../../../core/access/rules.ts'
import { type Choice, sloCall } from '../../../core/call.ts'
import { compact, type Reply, text } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { WORKSPACE } from '../../../store/audience.ts'
import type { Change, Edit, Incident, Postmortem } from '../../../store/record.ts'
import { askFirst } from '../../record/change.ts'
import { confirmation, editsOf, type Turn } from '../../record/confirmation.ts'
import { incidentName } from '../../record/describe.ts'
import { mayWriteIncident } from '../../record/permissions.ts'
import { hereOf, type Reader, type SeenReview, sloOf } from '../../record/reader.ts'
import { changed, deleted } from '../../record/rows.ts'
import { type EntriesAnswer, unchangedAnswer } from '../entries/confirmation.ts'
import { refOf } from '../find.ts'
import { isWrittenHere, loadKept, restrictedSourcesText } from '../postmortem/kept.ts'
import { isSeenEverywhere } from '../views/view.ts'

type Shown = Pick<SeenReview, 'incidents' | 'entries'>

const LABEL = 'Share with the workspace'

/**
 * The edits that share a closed place's entries and notes of a review with the workspace. What 2.0 has only passed to this channel
 * isn't its to give, and an unsorted note stays in its thread.
 */
function entryEdits({ incidents, entries }: Shown, reader: Reader): Edit[] {
  const { viewer } = reader
  const here = hereOf(viewer)
  if (viewer.open.has(here)) return []
  const own = entries.filter(
    (entry) => entry.kind !== 'unsorted' && (entry.privateTo ?? entry.place) === here && !isWorkspaces(viewer, entry),
  )
  const noted = incidents.filter(
    (incident) => incident.note && incident.notedIn === here && mayWriteIncident(incident, reader),
  )
  return [
    ...own.map((entry) => changed('line', entry, { sharedWith: WORKSPACE })),
    ...noted.map((incident) => changed('incident', incident, { notedIn: WORKSPACE })),
  ]
}

const isShareable = (row: Postmortem, reader: Reader): boolean =>
  isWrittenHere(row, reader) && !isWorkspaces(reader.viewer, row)

/** Offers **Share with the workspace** if only this place can read some of a review's words, or the given postmortem. */
export function shareChoice(seen: Shown, reader: Reader, postmortem?: Postmortem): Choice | undefined {
  const [first] = seen.incidents
  const hasAny = postmortem ? isShareable(postmortem, reader) : entryEdits(seen, reader).length > 0
  if (!first || !hasAny || reader.context.asker.isAlone) return undefined
  return { label: LABEL, call: sloCall('share', { incident: refOf(first), postmortem: postmortem && 'yes' }) }
}

/**
 * Throws a Refusal, with a way out, unless other channels can see one of the review's incidents. People find a review by its incidents,
 * so sharing one that they can't see would show them nothing.
 */
function checkFindable({ incidents }: Shown, reader: Reader): void {
  if (incidents.some((incident) => isSeenEverywhere(incident, reader))) return
  const incident = incidents.find((each) => sloOf(each, reader)?.shared) ?? (incidents[0] as Incident)
  const slo = sloOf(incident, reader)
  const ref = { incident: refOf(incident) }
  function refusal(why: string, remedy: Choice): Refusal {
    const message = `Nobody else could open this review, because ${why}. Change that first, or publish its postmortem as a document.`
    return new Refusal('not-yours', message).offering([remedy, { label: 'Publish', call: sloCall('publish', ref) }])
  }
  if (slo && !slo.shared) {
    const call = sloCall('set', { name: slo.name, shared: 'yes' })
    throw refusal(`${slo.name} is private`, { label: "Share the SLO's figures", call })
  }
  const call = sloCall('confirm', ref)
  throw refusal(`${incidentName(incident, reader)} only counts here until it's logged`, { label: 'Log it', call })
}

function sharedText(change: Pick<Change, 'edits'>): string {
  if (editsOf('postmortem', change).length > 0) return 'this version of the postmortem'
  const entries = editsOf('line', change).length
  const notes = editsOf('incident', change).length
  const parts = compact([
    entries > 0 && plural(entries, 'entry', 'entries'),
    notes > 0 && (notes > 1 ? `${notes} notes` : 'the note'),
  ])
  return `${listText(parts)} of this review`
}

async function ask(edits: readonly Edit[], remarks: string, seen: Shown, turn: Turn): Promise<Refusal> {
  if (edits.length === 0)
    return new Refusal('changed-since', 'The workspace can read all that was written here for that already.')
  checkFindable(seen, turn)
  const summary = `share ${sharedText({ edits })} with the workspace`
  const question = `Should I ${summary}? Any full member could then read and change that, from anywhere. ${remarks}`
  return askFirst({ edits, summary, purpose: 'share-lines' }, turn, question)
}

export function askToShareEntries(seen: SeenReview, turn: Turn): Promise<Refusal> {
  const remarks = "They'd see corrections too, but no later entries, unsorted notes or postmortem."
  return ask(entryEdits(seen, turn), remarks, seen, turn)
}

/** Asks whether to share the current postmortem. It takes the place of any earlier version that was shared from here. */
export async function askToSharePostmortem({ review }: SeenReview, turn: Turn): Promise<Refusal> {
  const { seen, current, ownShared } = await loadKept({ review, reader: turn })
  const deletions = ownShared.map((row) => deleted('postmortem', row))
  const mayShare = current && isShareable(current, turn)
  const edits = mayShare ? [changed('postmortem', current, { sharedWith: WORKSPACE }), ...deletions] : []
  const remarks = compact([
    'It may mention anything that was written here, so read it first.',
    current && (await restrictedSourcesText(current.sources, turn)),
    'A later version stays here.',
  ])
  return ask(edits, remarks.join(' '), seen, turn)
}

export function sharedConfirmation(change: Change, turn: Turn): Reply<EntriesAnswer> {
  const what = sharedText(change)
  const words = change.isUndo
    ? `I've stopped sharing ${what}.`
    : `I've shared ${what} with the workspace. What you write here later stays here.`
  // It needs no caveat on who else reads the change.
  return { ...confirmation(change, [text(words)], unchangedAnswer([]), turn), parts: [] }
}
