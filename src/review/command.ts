// /slo with the forms and the plain words of incident reviews.

import { z } from 'zod'
import type { Call, Raw } from '../declarations/call.ts'
import { type Command, command } from '../declarations/command.ts'
import type { Clock } from '../declarations/values.ts'
import { slo } from '../slo/command.ts'
import { sloCall } from '../slo/command-context.ts'
import { imported } from '../slo/import/forms.ts'
import { readSloLine } from '../slo/typed.ts'
import { isPostmortem } from '../values/review/document.ts'
import { keyOf } from '../values/slo-names.ts'
import { actionsAnswer, actionsForm, myActionsForm, readActionLine } from './actions.ts'
import { addAnswer, addedMessage, addMessage } from './add-message.ts'
import { cannot, cannotAnswer } from './cannot.ts'
import { card, withCard } from './card.ts'
import { catchUpAnswer, catchUpForm, chooseQuotes, keepQuotes } from './catch-up.ts'
import { correct, removeOutage } from './correct.ts'
import { draft, draftAnswer } from './draft.ts'
import { editLine, moveLines } from './edit-line.ts'
import { logFirst, logOnce } from './first-slo.ts'
import { measureForm } from './measure.ts'
import { measureAnswer } from './measure-budget.ts'
import { noteForm, postmortemFile } from './note.ts'
import { offerAnswer, offerLine } from './offer.ts'
import { timesForm } from './pick-times.ts'
import { pickedPaste } from './picked-paste.ts'
import { postmortem, postmortemAnswer } from './postmortem.ts'
import { nameIt, prevent } from './prevent.ts'
import { linesAnswer } from './record.ts'
import { recordForm } from './record-form.ts'
import { recorded } from './record-save.ts'
import { remindersAnswer, remindersForm } from './reminders.ts'
import { searchAnswer, searchForm } from './search.ts'
import { settle } from './settle.ts'
import { ended } from './still-down.ts'
import { suggestion } from './suggestion.ts'
import { isPart, reviewAnswer, reviewForm } from './summary.ts'
import { logOutage, startOver, tell } from './tell.ts'
import { logReview, timesAnswer } from './times.ts'
import { undoLines } from './undo.ts'
import { whatIf } from './what-if.ts'

const WHICH_FIRST = /^(?:#(?<incident>\d{1,9})\s+)?(?<rest>[\s\S]*)$/
const LINE = /^(?<line>.+?)(?: (?<to>done|open|drop)$|(?::| to|(?<=^timeline \d+)) (?<to>[\s\S]+))/i

/** Reads a typed line if it's for a review. `postmortem` has the same options to say which incident. */
function readLine(line: string, names: readonly string[], clock: Clock): Call | undefined {
  const [, first = '', after = ''] = /^(\S*)\s*([\s\S]*)$/.exec(line.trim()) ?? []
  const word = first.toLowerCase()
  const which = (text: string): Raw => readSloLine(`postmortem ${text}`, names, clock).raw
  if (names.some((name) => keyOf(name).split(' ')[0] === word)) return undefined
  if (!['note', 'line', 'review', 'similar'].includes(word)) return readActionLine(word, after, which)
  if (word === 'line' && /^[^=:]+ (?:owner|due)[=:]\S/.test(after)) return sloCall(word, which(`line=${after}`))
  if (/^(?:text|kind|line|to|time|part|period|incident|name)[=:]\S/.test(after)) return sloCall(word, which(after))
  const { incident, rest = '' } = WHICH_FIRST.exec(after)?.groups ?? {}
  if (word === 'similar') return sloCall(word, { text: after })
  if (word === 'note') return sloCall(word, { incident, text: rest })
  if (word === 'line') return sloCall(word, { incident, ...(LINE.exec(rest)?.groups ?? { line: rest }) })
  const { part = [], other = [] } = Object.groupBy(after.split(/\s+/), (each) => (isPart(each) ? 'part' : 'other'))
  return sloCall(word, { ...which(other.join(' ')), part: part[0] })
}

export const sloWithReviews = command({
  ...slo,
  forms: {
    ...slo.forms,
    import: {
      ...imported,
      call: (raw, context) =>
        context.files.some(isPostmortem) ? postmortemFile.call({}, context) : imported.call(raw, context),
    },
    'read-postmortem': postmortemFile,
    log: logOutage,
    once: logOnce,
    edit: correct,
    remove: removeOutage,
    tell,
    'what-if': whatIf,
    'start-over': startOver,
    card,
    record: recordForm,
    recorded,
    review: reviewForm,
    note: noteForm,
    line: editLine,
    'move-lines': moveLines,
    actions: actionsForm,
    'my-actions': myActionsForm,
    reminders: remindersForm,
    'catch-up': catchUpForm,
    'choose-quotes': chooseQuotes,
    'keep-quotes': keepQuotes,
    similar: searchForm,
    postmortem,
    measure: measureForm,
    times: timesForm,
    paste: pickedPaste,
    add: addMessage,
    added: addedMessage,
    remark: offerLine,
    suggestion,
    'log-review': logReview,
    'log-first': logFirst,
    'undo-lines': undoLines,
    draft,
    cannot,
    prevent,
    'name-it': nameIt,
    ended,
    settle,
  },
  afterChange: withCard,
  reads: (...typed) => readLine(...typed) ?? readSloLine(...typed),
  answer: z.union([
    ...(slo.answer as z.ZodUnion<Command['answer'][]>).options,
    reviewAnswer,
    linesAnswer,
    actionsAnswer,
    remindersAnswer,
    catchUpAnswer,
    timesAnswer,
    measureAnswer,
    searchAnswer,
    postmortemAnswer,
    offerAnswer,
    addAnswer,
    draftAnswer,
    cannotAnswer,
  ]),
})
