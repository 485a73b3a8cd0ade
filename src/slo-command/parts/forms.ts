// What /slo has for forms and the card.

import { updateCards } from '../../incidents/cards/update.ts'
import { askAboutForgotten } from '../../incidents/follow-up/ask.ts'
import { endForm } from '../../incidents/forms/end.ts'
import { logMessage } from '../../incidents/forms/from-message.ts'
import { formAnswer, logForm, startReview } from '../../incidents/forms/open.ts'
import { sendForm } from '../../incidents/forms/send.ts'
import { answerHold, holdReceipt } from '../../incidents/holds.ts'
import { logAndShare } from '../../incidents/log/log-and-share.ts'
import { pickRival } from '../../incidents/pick-rival.ts'
import { sameAs, sameReceipt } from '../../incidents/same.ts'
import { answerSuggestion } from '../../incidents/suggestions.ts'
import { hours, saveHours } from '../../slos/hours/form.ts'
import type { SloPart } from './part.ts'

export const forms: SloPart = {
  subcommands: {
    hours,
    'save-hours': saveHours,
    'start-review': startReview,
    'log-form': logForm,
    draft: logMessage,
    'end-form': endForm,
    same: sameAs,
    'pick-rival': pickRival,
    'log-and-share': logAndShare,
    'send-form': sendForm,
    'answer-suggestion': answerSuggestion,
    'answer-hold': answerHold,
  },
  answers: [formAnswer],
  jobs: [updateCards, askAboutForgotten],
  receipts: { same: sameReceipt, hold: holdReceipt },
}
