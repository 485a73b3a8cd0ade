// Gives a reply to a message that nothing has answered, unless it's small talk.

import { askToConfirm } from '../../core/ask-first.ts'
import { homeCall, sloCall } from '../../core/call.ts'
import { type Candidate, questionCandidate } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import { buttons, text as textBlock } from '../../core/reply.ts'
import { lateYes } from '../../core/run/short-answer.ts'
import { failingNow, troubleCall } from '../../features/slos/asked-trouble.ts'
import { keywords } from '../../lib/search/keywords.ts'
import { words } from '../../lib/search/words.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { findName } from '../../values/slo-names.ts'
import { matchWhole } from '../forms/templates/template.ts'
import { chanceOfMeaning } from '../meanings/review.ts'
import type { Scene } from '../message.ts'
import { splitMessage } from '../trouble/split.ts'
import { takesLeave, tellsNothing } from './reader/small-talk.ts'
import { CLOSING } from './rules/silence.ts'

const AGREES = wordSet('yes yep yeah yup')
const MAY_BE_TALK = 0.4
const SURELY_TALK = 0.9

export const askToKeep = (text: string): Candidate =>
  questionCandidate(
    askToConfirm("I haven't kept that. Should I add it as a note?", sloCall('note', { kind: 'note', text })),
  )

/** Whoever says yes to no question believes that something will happen. */
export function readStrayYes({ text }: Message, { review }: Scene): Candidate | undefined {
  const [first = '', ...rest] = words(text)
  if (!review || !AGREES.has(first) || rest.some((word) => word !== 'please')) return undefined
  const isOpen = review.incidents.some(({ isLogged }) => !isLogged)
  return questionCandidate(isOpen ? askToConfirm('Should I log this outage?', sloCall('confirm')) : lateYes())
}

/** Undefined if silence is the answer. */
export function readUnheard(text: string, message: Message, scene: Scene): Candidate | undefined {
  const { review, thread, context } = scene
  const isAfterActions = thread.answered === 'actions'
  if (!(review || isAfterActions) || keywords(message.text).length === 0) return undefined
  const isOrder = splitMessage(message.text).asked !== ''
  const isTalk = chanceOfMeaning(message.masked, ['talk']) >= (isOrder ? SURELY_TALK : MAY_BE_TALK)
  if (isTalk || takesLeave(message.text) || matchWhole(CLOSING, message, scene)) return undefined
  if (!review || context.asker.readOnly || isOrder) return { call: homeCall('unable') }
  const call = sloCall('note', { kind: 'unsorted', text })
  return keywords(message.text).length > 1 && !tellsNothing(call, message.text) ? { call } : askToKeep(text)
}

/** For a statement that names an SLO, and that nothing has understood. It may have been a report, so the ways to make one follow. */
export function readAboutSlo(text: string, message: Message, { slos, review, context }: Scene): Candidate | undefined {
  const [slo] = message.names.flatMap((name) => findName(name, slos) ?? [])
  if (!slo || message.asks || context.asker.readOnly) return undefined
  if (review) return askToKeep(text)
  const figures = failingNow(context.asker.now.epochMilliseconds)
  const row = buttons([
    context.button("It's failing now", troubleCall({ slos: [slo.id], service: null, figures })),
    context.button('Log an outage…', sloCall('log-form', { name: slo.name })),
    context.button('Show its budget', sloCall('show', { name: slo.name })),
  ])
  const blocks = [textBlock(`I can't tell what to do with that, so I've saved nothing about ${slo.name}.`), ...row]
  return { call: homeCall('unsure'), finish: (reply) => ({ ...reply, blocks, parts: [] }) }
}
