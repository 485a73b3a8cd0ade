// A draft on a period. The language model writes one on a month, a quarter or a year from its report.

import { isForCustomers } from '../../../assistant/drafts/readers.ts'
import { type ModelWords, marked, repeatCall, uncheckedText } from '../../../assistant/model-words.ts'
import { sloCall } from '../../../core/call.ts'
import { needed, optional } from '../../../core/option.ts'
import { caveat, withParts } from '../../../core/parts.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { buttons, compact } from '../../../core/reply.ts'
import { mentionsIn } from '../../../format/mentions.ts'
import { freeText } from '../../../incidents/options.ts'
import { period as periodKind } from '../../../slos/options.ts'
import { readPeriod } from '../../../values/asked-period.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { calendarUnit } from '../../../values/calendar-unit.ts'
import type { Context } from '../../declarations/context.ts'
import type { Task } from '../../declarations/model.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { forAllReaders } from '../../declarations/team-thread.ts'
import { writerOf } from '../../replies/writer.ts'
import { loadUnnamedReport } from '../reports/report.ts'
import { answerInWords } from '../review/questions/model-answer.ts'
import { NO_OUTAGE } from '../review/record/find.ts'
import { sloName } from '../slo/options.ts'
import { asShortText, isPrivateFor, lastDraft, privateOffer } from './draft-reply.ts'
import { printWishes, requestText, shorterWish, WISHES, wishKind, withWish } from './wishes.ts'

const INSTRUCTIONS = `Write only the text that was asked for, ready to paste, as "we", in 4 to 8 sentences unless they ask for another length. It's about the whole period of THE REPORT, and about nothing outside it. Say whether the targets were met, which outages mattered and why, and what is being done. Keep an estimate an estimate and "probably" as it is, and say so if a result rests on a decision. For people outside the company, leave out people, outages' numbers, and internals that they don't need. ${WISHES} Otherwise leave the note empty.`

/** Other periods, such as the two weeks before a meeting, have none. The model writes on those as it answers a question. */
async function hasReport(asked: string, context: Context): Promise<boolean> {
  if (['month', 'quarter', 'year'].includes(asked.toLowerCase())) return true
  const { zone } = await clockOf(context)
  return (calendarUnit(await readPeriod(asked, context, zone), zone) ?? 'week') !== 'week'
}

export const writePeriod = subcommand({
  about: 'Draft a text on a month, a quarter or a year',
  traits: { drafts: true, ignoresReview: true, readsShared: true },
  hidden: 'plumbing',
  waits: true,
  options: {
    for: needed(freeText, 'Its reader'),
    period: needed(periodKind, 'Which period'),
    wish: optional(wishKind, 'How to write it'),
    name: optional(sloName, 'Which SLO'),
  },
  async run({ for: reader, period: asked, wish, name }, context): Promise<Reply> {
    const { asker, thread } = context
    const writer = writerOf(context)
    if (!writer) return delegateTo(sloCall('report', { name, period: asked }), context)
    if (!isForCustomers(reader) && !(await hasReport(asked, context))) {
      const what = `a text for ${reader} on ${compact([name, `the period "${asked}"`]).join(' in ')}`
      const question = requestText(what, withWish(wish, asker.person), undefined)
      const reply = await answerInWords({ question, incident: NO_OUTAGE }, writer, context)
      return typeof reply === 'string' ? delegateTo(sloCall('incidents', { name, period: asked }), context) : reply
    }
    const report = await loadUnnamedReport(name, asked, await forAllReaders(context))
    const scope = { name, period: report.period }
    const last = wish && thread.drafted?.reader === reader ? thread.drafted : undefined
    const wishes = withWish(wish, asker.person, last?.wishes)
    const redo = (label: string, next: string) =>
      context.button(label, sloCall('write-period', { ...scope, for: reader, wish: next }))
    const isPrivate = isPrivateFor(reader, context)
    if (isPrivate && asker.canWhisper === false)
      return { blocks: privateOffer(reader, redo('Show me the draft', printWishes(wishes))), answer: report }

    const task: Task = {
      kind: 'text',
      instructions: INSTRUCTIONS,
      request: `${requestText(`a text for ${reader}`, wishes, last)}\n\nTHE REPORT\n${report.markdown}`,
      authors: mentionsIn(printWishes(wishes)),
      // Whoever reads it, today's budgets and other periods' outages would only mislead. So would the thread's own outage.
      isPublic: true,
    }
    const written = await writer.write(task, { ...context, thread: { ...thread, subject: undefined } })
    if (!written?.blocks[0]) {
      const instead = await delegateTo(sloCall('report', scope), context)
      return withParts(instead, caveat("I couldn't get a draft from the language model, so this is the report."))
    }

    const { answer, ...shown } = await asShortText(written, report, context)
    const remarks = compact([uncheckedText(written), ...written.gaps, wishes[0] && written.note]).join(' ')
    const words: ModelWords = { kind: 'draft', ...shown, remarks, cites: written.versions }
    const { blocks, parts } = await marked(words)
    const row = buttons([
      isPrivate && context.shareButton(repeatCall(words)),
      redo('Shorter', shorterWish(wishes)),
      context.button('Show the report', sloCall('report', scope)),
    ])
    return {
      ...(isPrivate && { private: true }),
      blocks: [...blocks, ...row],
      parts,
      answer,
      again: repeatCall(words),
      hasOtherReviews: true,
      thread: { drafted: { ...lastDraft({ name: reader, wishes }, answer.draft), scope } },
    }
  },
})
