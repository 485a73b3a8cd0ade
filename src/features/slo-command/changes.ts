// Finds the confirmation of any change, and has the buttons under it: Undo takes it back, and Yes or Approve makes one that has been waiting.

import { mayRead } from '../../core/access/rules.ts'
import type { Call } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { needed, optional } from '../../core/option.ts'
import type { Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Change, Edit } from '../../store/record.ts'
import { yesOrNo } from '../../values/simple-kinds.ts'
import { importConfirmation, unimportConfirmation } from '../imports/confirmations.ts'
import { mutedConfirmation } from '../incidents/actions/reminders/setting.ts'
import { trackerConfirmation } from '../incidents/actions/tracker.ts'
import { holdConfirmation } from '../incidents/answer-trouble.ts'
import { incidentConfirmation } from '../incidents/confirmation.ts'
import { entriesConfirmation } from '../incidents/entries/confirmation.ts'
import { joinedReviewsConfirmation, sameConfirmation } from '../incidents/join.ts'
import { postmortemConfirmation } from '../incidents/postmortem/keep.ts'
import { waiverConfirmation } from '../incidents/postmortem/waive.ts'
import { deletionConfirmation } from '../incidents/remove.ts'
import { fieldsConfirmation, newsConfirmation } from '../incidents/revision-confirmation.ts'
import { sharingConfirmation } from '../incidents/sharing/channel.ts'
import { sharedConfirmation } from '../incidents/sharing/review.ts'
import type { Confirmation, Turn } from '../record/confirmation.ts'
import { openReader, type Reader, seesIncident, withReadableEdit } from '../record/reader.ts'
import { approveChange, declineChange, loadAuditEntries, undoChange } from '../record/undo.ts'
import { freezeConfirmation } from '../slos/freeze/command.ts'
import { words } from '../slos/options.ts'
import { overrideConfirmation } from '../slos/override.ts'
import { policyConfirmation } from '../slos/policy.ts'
import { sloConfirmation } from '../slos/set-confirmation.ts'
import { decisionReply } from './decisions/text.ts'

/** By a change's purpose, or else by the kind of its first edit. */
const CONFIRMATIONS: Readonly<Record<string, Confirmation>> = {
  'start-over': deletionConfirmation,
  'delete-review': deletionConfirmation,
  'join-reviews': joinedReviewsConfirmation,
  incident: incidentConfirmation,
  news: newsConfirmation,
  review: fieldsConfirmation,
  line: entriesConfirmation,
  slo: sloConfirmation,
  policy: policyConfirmation,
  override: overrideConfirmation,
  freeze: freezeConfirmation,
  import: importConfirmation,
  unimport: unimportConfirmation,
  postmortem: postmortemConfirmation,
  waiver: waiverConfirmation,
  'share-lines': sharedConfirmation,
  tracker: trackerConfirmation,
  sharing: sharingConfirmation,
  muted: mutedConfirmation,
  same: sameConfirmation,
  hold: holdConfirmation,
}

export function confirmationOf(change: Change, turn: Turn): Reply | Promise<Reply> {
  const confirm = CONFIRMATIONS[change.purpose ?? ''] ?? CONFIRMATIONS[change.edits[0]?.kind ?? '']
  return (confirm as Confirmation)(change, turn)
}

/** The reply to Undo or Approve. Those may be pressed far from the team that a confirmation speaks to, so a decision gets a public text of its own. */
async function pressReply(change: Change, turn: Turn): Promise<Reply> {
  const { decision: answered } = change
  if (!answered || answered.state === 'made') return confirmationOf(change, turn)
  return { public: true, ...(await decisionReply(answered, turn)) }
}

const CHANGE = words('change', 'the id of a change')

export const undo = subcommand({
  about: 'Take back a change',
  hidden: 'plumbing',
  changes: true,
  options: { change: needed(CHANGE, 'Which change') },
  async run({ change }, context): Promise<Reply> {
    const turn = await openReader(context)
    return pressReply(await undoChange(change, turn), turn)
  },
})

export const approve = subcommand({
  about: 'Make a change that waits for a yes',
  hidden: 'plumbing',
  changes: true,
  options: {
    change: optional(CHANGE, 'Which change'),
    answer: optional(yesOrNo, 'With no, nothing changes'),
  },
  async run({ change = '', answer }, context): Promise<Reply> {
    if (answer === 'no' && change === '') throw new Refusal('later', "OK, I've changed nothing.")
    const turn = await openReader(context)
    if (answer === 'no') return { public: true, ...(await decisionReply(await declineChange(change, turn), turn)) }
    return pressReply(await approveChange(change, turn), turn)
  },
})

export const decision = subcommand({
  about: 'Show a change that gives budget back',
  hidden: 'plumbing',
  options: { change: needed(CHANGE, 'Which change') },
  async run({ change }, context): Promise<Reply> {
    const turn = await openReader(context)
    const entries = await loadAuditEntries(change, turn)
    const state = entries[0].isWaiting ? 'waiting' : 'made'
    return { private: true, ...(await decisionReply({ state, entries, places: [] }, turn)) }
  },
})

function isReadable(edit: Edit, reader: Reader): boolean {
  const { viewer } = reader
  // A review's own row has no words.
  if (edit.kind === 'review') return true
  if (edit.kind === 'incident') return [edit.before, edit.after].every((row) => !row || seesIncident(row, reader))
  return [edit.before, edit.after].every((row) => !row || mayRead(viewer, row))
}

/** Words a saved change again for another reader, so that it can be posted beside guests. Undefined if they may not see one of its rows. */
export async function retell({ raw: { change: id = '' } }: Call, context: Context): Promise<Reply | undefined> {
  const turn = await openReader(context)
  const entries = await turn.queries.entries(turn.workspace, id)
  const edits = entries.map(({ kind, before, after }) => ({ kind, before, after }) as Edit)
  const [first] = entries
  if (!first || !edits.every((edit) => isReadable(edit, turn))) return undefined
  const { reason, purpose } = first
  const readable = edits.map((edit) => withReadableEdit(edit, turn))
  return confirmationOf({ id, edits: readable, reason, purpose, isUndo: false }, turn)
}
