// When a reader is unsure, this offers what the values or the words of a message could be. Nothing changes until somebody picks.

import { z } from 'zod'
import { sloCall } from '../../../declarations/call.ts'
import { form } from '../../../declarations/form.ts'
import { needed, optional } from '../../../declarations/option.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { KINDS, kindOfLabel, LINE_KINDS } from '../../../values/review/kinds.ts'
import { linesToKeep } from '../../../values/review/labels.ts'
import { pointerTo } from '../record/find.ts'
import { threadReview } from '../record/load.ts'
import { oneOf, ownWords } from '../record/options.ts'
import { cannot } from './cannot.ts'
import { meantText, ofParts, otherKeeps, withKeeps } from './offer-lines.ts'
import { type Hint, MOMENTS, MOST_OFFERED, ofValues, withColons } from './offer-values.ts'
import { earlierEnds, usualWhatIfs } from './offer-what-ifs.ts'
import { offerReply } from './reply.ts'

export const offerAnswer = z.strictObject({ type: z.literal('review-offer') })

/** The likeliest, and five others. */
const MOST_CHOICES = 6

export const offerLine = form({
  about: 'If unsure whether a remark in a review corrects it or is to be kept: offers what it could be',
  hidden: 'askable',
  options: {
    text: needed(ownWords, 'The remark, word for word'),
    kind: optional(
      oneOf<Hint>('kind', [...LINE_KINDS, ...MOMENTS, 'what-if', 'question'], kindOfLabel),
      'What it most likely is',
    ),
  },
  async run({ text: remark, kind: given }, context): Promise<Reply> {
    if (given === 'question') return cannot.call({ what: 'know', text: remark }, context)
    const hint = given ?? 'note'
    const review = await threadReview(context)
    const { choices: found, value } = ofValues({
      text: withColons(remark, review),
      typed: remark,
      hint,
      review,
      clocks: [review.clock, await clockOf(context)],
    })
    const [line, second] = linesToKeep(remark)
    const labelled = line && !second && !line.isLoose && hint === 'note' ? line : undefined
    const kind = LINE_KINDS.find((each) => each === (labelled?.kind ?? hint) && each !== 'timeline')
    const values = [...(hint === 'what-if' ? [] : ofParts(remark, review)), ...found]
    const fields = values.filter(({ label }, at) => values.findIndex((each) => each.label === label) === at)
    const all =
      hint === 'what-if'
        ? fields[0]
          ? fields
          : await usualWhatIfs(review, context)
        : withKeeps(fields, labelled?.text ?? remark, review, (given ?? labelled) === undefined ? undefined : kind)
    const choices = all.slice(0, MOST_OFFERED)
    const more = (
      hint === 'what-if'
        ? [...all.slice(MOST_OFFERED), ...earlierEnds(review)]
        : [...new Set([...all, ...fields])].slice(choices.length).concat(otherKeeps(remark, all))
    ).slice(0, MOST_CHOICES - choices.length)
    const [first] = choices
    const isField = first !== undefined && fields.includes(first)
    const canEdit = hint !== 'what-if' && choices.length < MOST_OFFERED
    const question =
      hint === 'what-if'
        ? `${isField ? 'Which do you mean?' : "I can't tell how that would have changed the outage."} Pick one, or give me a length, an end or a share.`
        : isField
          ? meantText(first)
          : kind && kind !== 'note'
            ? `Keep that as ${KINDS[kind].said}?`
            : `What should I keep that as?${canEdit ? ' To change what the review has, press Edit.' : ''}`
    const edit = canEdit ? context.button('Edit', sloCall('record', pointerTo(review))) : undefined
    const reply = offerReply({ question, likely: choices, others: more }, review, context, edit)
    return {
      ...reply,
      ...(value && isField && reply.awaits && { awaits: { ...reply.awaits, value } }),
      thread: {
        ...reply.thread,
        // The value that comes next is imagined too, and must not change the record.
        ...(hint === 'what-if' && { scenario: { change: {} } }),
      },
    }
  },
})
