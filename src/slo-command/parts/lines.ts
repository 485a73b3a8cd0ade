// What /slo has for a review's lines and actions.

import { changeAction } from '../../incidents/actions/change.ts'
import { listActions, myActions, myActionsPage } from '../../incidents/actions/list.ts'
import { remindOwners } from '../../incidents/actions/remind.ts'
import { mutedReceipt, reminders, remindersAnswer } from '../../incidents/actions/reminders.ts'
import { actionsAnswer } from '../../incidents/actions/rows.ts'
import { tracker, trackerAnswer, trackerReceipt } from '../../incidents/actions/tracker.ts'
import { linesForm, sendLines } from '../../incidents/lines/form.ts'
import { addForm, addSent } from '../../incidents/lines/from-message.ts'
import { line } from '../../incidents/lines/line.ts'
import { note } from '../../incidents/lines/note.ts'
import { linesAnswer, linesReceipt } from '../../incidents/lines/receipt.ts'
import { share, sharingAnswer, sharingReceipt } from '../../incidents/lines/share.ts'
import { sharedLinesReceipt, shareLines } from '../../incidents/lines/share-lines.ts'
import type { SloPart } from './part.ts'

export const lines: SloPart = {
  subcommands: {
    note,
    add: addForm,
    added: addSent,
    line,
    'lines-form': linesForm,
    'send-lines': sendLines,
    actions: listActions,
    'my-actions': myActions,
    'my-actions-page': myActionsPage,
    'change-action': changeAction,
    tracker,
    reminders,
    share,
    'share-lines': shareLines,
  },
  answers: [linesAnswer, actionsAnswer, trackerAnswer, remindersAnswer, sharingAnswer],
  receipts: {
    line: linesReceipt,
    'share-lines': sharedLinesReceipt,
    tracker: trackerReceipt,
    sharing: sharingReceipt,
    muted: mutedReceipt,
  },
  jobs: [remindOwners],
}
