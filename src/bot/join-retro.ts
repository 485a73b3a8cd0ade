// Makes a retro's thread continue the review of its incident, before the first question there is answered.

import type { Asker } from '../declarations/context.ts'
import { caveat, ranked, withParts } from '../declarations/parts.ts'
import { asksAboutIncident } from '../english/overheard/question.ts'
import { buttonsOf, layOutInReview } from '../replies/layout.ts'
import { mayReport } from './run/place-report.ts'
import type { Input } from './turn/input.ts'
import { type Turn, type TurnResult, unlessBug } from './turn/turn.ts'

interface Parts {
  /** A language model reads the thread for every message anyway. */
  readonly hasModel: boolean
  loadTurn(): Promise<Turn>
  answer(input: Input): Promise<TurnResult>
}

/** A longer message is a paste. */
const LONGEST_QUESTION = 600

/** Undefined unless the input is the first question in a retro. */
export async function answerInRetro(input: Input, asker: Asker, parts: Parts): Promise<TurnResult | undefined> {
  const isInThread = asker.recent && !asker.channelReader?.isTopLevel && !asker.incidentChannel
  if (!('say' in input) || input.say.length > LONGEST_QUESTION || !isInThread || !mayReport(input, {}, asker))
    return undefined
  if (!parts.hasModel && !asksAboutIncident({ text: input.say })) return undefined
  const { context, lookups } = await parts.loadTurn()
  const { told = [], incidents = [], isApart, isContinued } = context.thread.subject ?? {}
  if (lookups.failure || told[0] || incidents[0] || isApart || isContinued) return undefined
  const { overhearing } = context.commands.find((each) => each.overhearing) ?? {}
  const retro = await overhearing?.findRetro(input.say, context).catch(unlessBug)
  const joined = retro && (await parts.answer({ call: retro.call }))
  if (!retro || !joined || joined.event.code) return undefined

  const answered = await parts.answer(input)
  const apart = buttonsOf(joined.outcome.reply).filter(({ label }) => label === 'Different incident')
  const reply = layOutInReview(withParts(answered.outcome.reply, caveat(retro.sentence), ranked('answer', ...apart)))
  return { ...answered, outcome: { ...answered.outcome, reply } }
}
