// /slo remove, /slo start-over and /slo delete-review, which take incidents or their phases off the record.

import { type Call, sloCall } from '../../core/call.ts'
import type { Overwrite } from '../../core/command.ts'
import { optional } from '../../core/option.ts'
import { MOST_BUTTONS } from '../../core/replies/layout.ts'
import { compact, type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Change, Edit, Incident } from '../../store/record.ts'
import { askFirst, saveChange } from '../record/change.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { incidentName } from '../record/describe.ts'
import { isWrittenHere } from '../record/permissions.ts'
import { loadReview, openReader, type Reader, type SeenReview, threadReview } from '../record/reader.ts'
import { isOutdated } from '../record/refs.ts'
import { changed } from '../record/rows.ts'
import { overwriteFor } from './buttons.ts'
import { phaseIndex } from './corrected-phases.ts'
import { revise, revisionSummary } from './figure-edits.ts'
import { findIncident, listedNumbers, NTH, WHICH } from './find.ts'
import { NOTHING_SAVED } from './interview/ask.ts'
import { freeText } from './options.ts'
import { droppedPostmortems, stayingPostmortemText } from './postmortem/kept.ts'
import { saveAndConfirm } from './revision-confirmation.ts'
import { isSpacedOption, nameAndIncident } from './typed.ts'

/**
 * Drops this channel's entries and postmortems of a review, unless it keeps an incident, which may be one that can't be seen here.
 * Nobody has asked to drop another channel's, so those stay.
 */
async function droppedWith(
  removed: readonly Incident[],
  { review, entries }: SeenReview,
  reader: Reader,
): Promise<Edit[]> {
  const { queries, workspace } = reader
  const stored = await queries.find('incident', { workspace, review: review.id, isRemoved: false })
  if (stored.some(({ id }) => !removed.some((each) => each.id === id))) return []
  const writtenHere = entries.filter((entry) => isWrittenHere(entry, reader))
  const dropped = writtenHere.map((entry) => changed('line', entry, { isRemoved: true }))
  return [...dropped, ...(await droppedPostmortems(review.id, reader))]
}

/** Throws a Refusal with a button for each incident of "1, 2". Each takes its review along, so each needs its own confirmation and Undo. */
function refuseSeveralRemovals(name: string | undefined, given = ''): void {
  const numbers = listedNumbers(given) ?? []
  if (numbers.length < 2) return
  const message = "I remove one incident at a time, so I've changed nothing. Which one comes first?"
  const choices = numbers.map((incident) => ({
    label: `Remove #${incident}`,
    call: sloCall('remove', { name, incident }),
  }))
  throw new Refusal('several', message, '/slo remove 3').offering(choices.slice(0, MOST_BUTTONS))
}

export const remove = subcommand({
  about: 'Remove an incident, logged or not',
  assistant: { kind: 'edit', usage: 'N (it was no outage)' },
  changes: true,
  options: {
    ...WHICH,
    incident: { ...WHICH.incident, none: 'last' },
    nth: NTH,
    phase: optional(freeText, 'Only this phase of it, from 1'),
  },
  example: '/slo remove last',
  job: 'Record outages',
  verbs: ['remove', 'delete'],
  unnamed(words): Call {
    const { name, incident } = nameAndIncident(words)
    refuseSeveralRemovals(name, incident)
    // "/slo remove checkout" may mean the SLO itself. Passing the name as the incident makes the subcommand ask, and not remove the last
    // incident.
    return sloCall('remove', incident || words.given.incident ? { name, incident } : { incident: name })
  },
  isOption: isSpacedOption,
  overwrites: (args, context, { incident }): Promise<Overwrite | undefined> =>
    overwriteFor('remove', { ...args, incident }, context),
  async run(args, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    const which = { ...args, incident: raw.incident }
    const incident = await findIncident(which, sloCall('remove', raw), turn, { isChange: true })
    const { phases } = incident
    const isAsShown = !isOutdated(args.incident, incident)
    const index = args.phase === undefined ? undefined : phaseIndex(args.phase, phases)
    if (index !== undefined && phases.length > 1) {
      const shortened = { phases: phases.toSpliced(index, 1) }
      return saveAndConfirm(await revise(incident, shortened, turn, isAsShown ? ['start', 'end'] : []), turn)
    }

    const edits = await revise(incident, { isRemoved: true }, turn, isAsShown ? ['removal'] : [])
    const seen = (await loadReview(turn, incident.review)) as SeenReview
    return saveAndConfirm([...edits, ...(await droppedWith([incident], seen, turn))], turn)
  },
})

/** Words the deletion of a whole review, after which its thread has none. */
export async function deletionConfirmation(change: Change, turn: Turn): Promise<Reply> {
  const outages = plural(editsOf('incident', change).length, 'outage')
  const deletedText = listText([outages, plural(editsOf('line', change).length, 'entry', 'entries')])
  const isStartOver = change.purpose === 'start-over'
  const words = `${isStartOver ? "I've started over, and removed this review" : "I've deleted this review"}, with ${deletedText}. Undo works for 30 days.`
  const blocks = [text(compact([words, await stayingPostmortemText(change.edits, turn)]).join(' '))]
  const answer = {
    type: 'review-lines',
    change: isStartOver ? 'none' : 'dropped',
    lines: [],
  } as const
  const reply = confirmation(change, blocks, answer, turn)
  return { ...reply, thread: { ...reply.thread, ...FORGOTTEN } }
}

const FORGOTTEN = {
  review: '',
  hasUnsavedReport: undefined,
  calculation: undefined,
  result: undefined,
  listed: undefined,
}

const forgettingReply = (words: string): Reply => ({
  blocks: [text(words)],
  answer: NOTHING_SAVED,
  thread: FORGOTTEN,
})

/** The edits that remove all of a review's incidents, with this channel's entries and postmortems. */
async function removalOf(seen: SeenReview, turn: Turn): Promise<Edit[]> {
  const incidents = await Promise.all(seen.incidents.map((each) => revise(each, { isRemoved: true }, turn)))
  return [...incidents.flat(), ...(await droppedWith(seen.incidents, seen, turn))]
}

export const startOver = subcommand({
  about: "Forget this thread's numbers and its review. What's logged stays",
  hidden: 'askable',
  changes: true,
  options: {},
  async run(_, context): Promise<Reply> {
    const turn = await openReader(context)
    const seen = await threadReview(turn)
    const isOwn = seen?.review.place === turn.viewer.place && seen.review.thread === turn.viewer.thread
    const edits = isOwn && seen.incidents.every(({ isLogged }) => !isLogged) ? await removalOf(seen, turn) : []
    const otherwise = [{ label: 'Keep it, and move on', call: sloCall('move-on') }]
    if (edits.length > 0) {
      const draft = {
        edits,
        summary: revisionSummary(edits, turn),
        purpose: 'start-over',
        otherwise,
      } as const
      return deletionConfirmation(await saveChange(draft, turn), turn)
    }
    const stays = seen?.incidents.length ? ' Its review stays on the record.' : ''
    return forgettingReply(`I've started over in this thread.${stays}`)
  },
})

export const moveOn = subcommand({
  about: 'Move on to another matter in this thread. Its review stays on the record',
  hidden: 'plumbing',
  options: {},
  run: (): Reply => forgettingReply("OK, I've moved on. Whatever you've told me stays on the record."),
})

export const deleteReview = subcommand({
  about: "Delete this thread's review, with its outages and its entries",
  hidden: 'askable',
  changes: true,
  options: {},
  async run(_, context): Promise<Reply> {
    const turn = await openReader(context)
    const seen = await threadReview(turn)
    const edits = seen ? await removalOf(seen, turn) : []
    if (!seen || edits.length === 0) {
      throw new Refusal('no-incident', 'This thread has no review to delete.', '/slo incidents')
    }
    const parts = [
      ...seen.incidents.map((each) => incidentName(each, turn)),
      plural(editsOf('line', { edits }).length, 'entry', 'entries'),
      ...(edits.some(({ kind }) => kind === 'postmortem') ? ["its postmortem's draft"] : []),
    ]
    const summary = `delete this review, with ${listText(parts)}`
    const question = compact([`Should I ${summary}?`, await stayingPostmortemText(edits, turn)]).join(' ')
    throw await askFirst({ edits, summary, purpose: 'delete-review' }, turn, question)
  },
})
