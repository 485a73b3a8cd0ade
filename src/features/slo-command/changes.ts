// The buttons under every change: Undo takes it back, and Yes or Approve makes one that has been waiting. All find its receipt here.

import { needed, optional } from '../../core/option.ts'
import type { Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import { yesOrNo } from '../../values/choice.ts'
import { importReceipt, unimportReceipt } from '../imports/receipts.ts'
import { mutedReceipt } from '../incidents/actions/reminders.ts'
import { trackerReceipt } from '../incidents/actions/tracker.ts'
import { fieldsReceipt, newsReceipt } from '../incidents/edit.ts'
import { holdReceipt } from '../incidents/holds.ts'
import { joinedReviewsReceipt } from '../incidents/join.ts'
import { linesReceipt } from '../incidents/lines/receipt.ts'
import { postmortemReceipt } from '../incidents/postmortem/keep.ts'
import { waiverReceipt } from '../incidents/postmortem/waive.ts'
import { incidentReceipt } from '../incidents/receipt.ts'
import { deletionReceipt } from '../incidents/remove.ts'
import { sameReceipt } from '../incidents/same.ts'
import { sharingReceipt } from '../incidents/sharing/channel.ts'
import { sharedReceipt } from '../incidents/sharing/review.ts'
import { approveChange, type Change, declineChange, loadEntries, undoChange } from '../record/change.ts'
import { openReader } from '../record/reader.ts'
import type { Receipt, Turn } from '../record/receipt.ts'
import { freezeReceipt } from '../slos/freeze/command.ts'
import { words } from '../slos/options.ts'
import { overrideReceipt } from '../slos/override.ts'
import { policyReceipt } from '../slos/policy.ts'
import { sloReceipt } from '../slos/set.ts'
import { decisionReply } from './decisions/text.ts'

/** By a change's purpose, or else by the kind of its first edit. */
const RECEIPTS: Readonly<Record<string, Receipt>> = {
  'start-over': deletionReceipt,
  'delete-review': deletionReceipt,
  'join-reviews': joinedReviewsReceipt,
  incident: incidentReceipt,
  news: newsReceipt,
  review: fieldsReceipt,
  line: linesReceipt,
  slo: sloReceipt,
  policy: policyReceipt,
  override: overrideReceipt,
  freeze: freezeReceipt,
  import: importReceipt,
  unimport: unimportReceipt,
  postmortem: postmortemReceipt,
  waiver: waiverReceipt,
  'share-lines': sharedReceipt,
  tracker: trackerReceipt,
  sharing: sharingReceipt,
  muted: mutedReceipt,
  same: sameReceipt,
  hold: holdReceipt,
}

export const receiptOf = (change: Change, turn: Turn): Reply | Promise<Reply> =>
  ((RECEIPTS[change.purpose ?? ''] ?? RECEIPTS[change.edits[0]?.kind ?? '']) as Receipt)(change, turn)

/** An approval, or an Undo in the policy's channel, may be pressed far from the team that a receipt speaks to. */
async function pressReply(change: Change, turn: Turn): Promise<Reply> {
  const { decision: answered } = change
  if (!answered || answered.state === 'made') return receiptOf(change, turn)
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
    const entries = await loadEntries(change, turn)
    const state = entries[0].isWaiting ? 'waiting' : 'made'
    return { private: true, ...(await decisionReply({ state, entries, places: [] }, turn)) }
  },
})
