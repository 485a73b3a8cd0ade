// Words the steps that a message may have meant as one question, whose first button does them all.

import { allOf, type Call, type Choice, printJson, sloCall } from '../../declarations/call.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { Suggestion } from '../../features/review/offers/suggestion.ts'
import { pointerTo } from '../../features/review/record/find.ts'
import { withoutMentions } from '../../format/mentions.ts'
import { shortened, withStop } from '../../format/text.ts'
import { keywords } from '../../values/review/keywords.ts'
import { KINDS, LINE_KINDS, type LineKind } from '../../values/review/kinds.ts'
import { linesToKeep } from '../../values/review/labels.ts'
import { MOST_ALTERNATIVES } from '../offer.ts'
import { LIKELY } from './parts.ts'
import type { Step, SuggestionContext } from './setting.ts'

const MOST_BUTTONS = 3

const labelOf = (label: string): string => shortened(withoutMentions(label), 70)
const lineKindOf = ({ form, raw }: Call): LineKind | undefined =>
  form === 'note' ? LINE_KINDS.find((each) => each === raw.kind) : undefined

function suggestionCall(question: string, steps: string[], likely: readonly Choice[], others: readonly Choice[]): Call {
  const all = [...likely, ...others]
    .map(({ label, call }) => ({ label: labelOf(label), call }))
    .filter(({ label }, at, each) => each.findIndex((one) => one.label === label) === at)
  const count = Math.min(likely.length, MOST_BUTTONS)
  const offer: Suggestion = {
    question,
    steps,
    likely: all.slice(0, count),
    others: all.slice(count, 1 + MOST_ALTERNATIVES),
  }
  return sloCall('suggestion', { offer: printJson(offer) })
}

/** @param instead what the built-in reader would have done */
export function askOne(
  step: Step,
  instead: readonly Choice[],
  { message, parts, review }: SuggestionContext,
  leftOut: string,
): Call {
  const { call, said, others } = step
  const kind = lineKindOf(call)
  const edit = { label: 'Edit the review', call: sloCall('record', pointerTo(review)) }
  if (!kind)
    return suggestionCall(
      `Do you mean this?\n${leftOut ? withStop(said) + leftOut : said}`,
      [],
      [step, ...instead, ...others],
      [edit],
    )
  const isDoubtful = parts.every(({ chance }) => chance < LIKELY)
  const isWhole = message.text.length - (call.raw.text?.length ?? 0) < 2
  const whole = { label: 'With all my words', call: sloCall('note', { ...call.raw, text: message.text }) }
  const shown = isWhole && kind !== 'action' ? '' : `\n${withStop(said.slice(said.indexOf(': ') + 2))}`
  const all = isWhole || parts[1] ? [] : [whole]
  // What is left out may be more than a lead-in.
  const isMuch = kind !== 'action' && keywords(message.text.replace(call.raw.text ?? '', '')).length > 1
  const likely = [
    linesToKeep(message.text)[0]?.kind === kind ? { call, label: 'Yes' } : step,
    ...instead,
    ...(isMuch ? all : []),
    ...others.slice(0, 2),
  ]
  return suggestionCall(
    `${isDoubtful ? 'What should I keep that as' : `Keep that as ${KINDS[kind].phrase}`}?${shown}${leftOut}`,
    [],
    likely,
    [...all, ...others, edit],
  )
}

/** The menu has the same with one step left out, so that a misread step costs no second press. */
export function askAll(steps: readonly Step[], instead: readonly Choice[], leftOut: string): Call {
  const calls = steps.map(({ call }) => call)
  const without = calls.map((_, at) => ({ label: `Yes, but without ${at + 1}`, call: allOf(calls.toSpliced(at, 1)) }))
  return suggestionCall(
    `Is that right? I haven't done any of it yet.${leftOut}`,
    steps.map(({ said }) => said),
    [{ label: 'Yes', call: allOf(calls) }, ...instead],
    without,
  )
}

/** For the steps that an answer leaves undone. */
export function askAlso([first, ...others]: readonly Step[]): Pick<Candidate, 'also'> {
  if (!first) return {}
  const kind = lineKindOf(first.call)
  const steps = [first, ...others]
  return {
    also: {
      question: `I haven't done this part of your message yet: ${withStop(steps.map(({ said }) => said).join('; '))}`,
      label: others[0] ? 'Do that too' : kind ? `Keep as ${KINDS[kind].phrase}` : labelOf(first.label),
      call: allOf(steps.map(({ call }) => call)),
    },
  }
}
