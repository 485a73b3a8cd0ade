// Names a condition that a saved SLO's figure can't take, such as "during business hours", since the plain figure would pass for the answer.

import { type Call, sloCall } from '../../../core/call.ts'
import { type Message, NAME } from '../../../core/read/message.ts'
import { quoted, Refusal } from '../../../core/refusal.ts'
import { questionCandidate } from '../../../core/typed/candidate.ts'
import { isWrite } from '../../../sentences/is-write.ts'
import { isUnanswered } from '../../../sentences/readers/ask-back.ts'
import { askedHours } from '../../../sentences/record/asked-hours.ts'
import { changesCount, conditionIn, WHAT_COUNTS } from '../../../sentences/record/conditions.ts'
import { LEAVES_OUT } from '../../../sentences/rules/deciding-words.ts'
import { words } from '../../../values/scan/words.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { analyse } from '../analyse.ts'
import { FIGURE } from './figure.ts'
import { verdictAsked } from './several-slos.ts'

const isPlainFigure = ({ command, form, raw }: Call): boolean =>
  command === 'slo' &&
  ['show', 'would', 'report'].includes(form) &&
  !(raw.without ?? raw.outages ?? raw.incident ?? raw.deploy)

/** "Checkout budget" asks for it without any question word. */
function onlyNamesBudget({ masked }: Message): boolean {
  const said = words(masked).filter((word) => word !== NAME)
  return said.length === 1 && ['budget', 'status'].includes(said.join())
}

/** The figure that the message asks for apart from its condition, which may be all that kept it from being understood. */
async function figureWithout(
  condition: string,
  read: Candidate,
  message: Message,
  readerContext: ReaderContext,
): Promise<Call | undefined> {
  if (!read.ask && isPlainFigure(read.call)) return read.call
  const { name, unsure, deploy } = read.call.raw
  const isHours = condition === askedHours(message)
  const isTakenForOutage = unsure !== undefined || isWrite(read.call, readerContext.context)
  // "Including this morning's outage" may well report one.
  const isMisread = isTakenForOutage && (LEAVES_OUT.test(condition) || isHours)
  if (!read.ask && !isUnanswered(read) && !isMisread) return undefined
  const rest = analyse(message.text.replace(condition, ''), readerContext)
  const { call } = (await FIGURE.propose(rest, readerContext)) ?? {}
  if (call?.raw.figure && isPlainFigure(call)) return call
  if (onlyNamesBudget(rest)) return sloCall('show', { name: rest.names[0] })
  return unsure && isHours ? sloCall(deploy ? 'deploy' : 'show', { name }) : undefined
}

/** A verdict is what the gate goes by whatever the condition, so it's given at once. */
export function withConditionNamed<T extends Candidate>(read: T, message: Message): T {
  const condition = !read.ask && verdictAsked(read.call) && conditionIn(message)
  if (!condition || !changesCount(condition)) return read
  const reading = `I haven't applied ${quoted(condition)}. The budget ${WHAT_COUNTS}`
  return { ...read, readings: [...(read.readings ?? []), reading] }
}

export async function askAboutCondition(
  read: Candidate,
  message: Message,
  readerContext: ReaderContext,
): Promise<Candidate | undefined> {
  const condition = conditionIn(message) ?? askedHours(message)
  // In a review, "without the outage" asks for what's logged.
  if (!condition || (isReview(readerContext.thread) && LEAVES_OUT.test(condition))) return undefined
  const call = await figureWithout(condition, read, message, readerContext)
  if (!call) return undefined
  const question = `I can't apply ${quoted(condition)} to that figure. It ${WHAT_COUNTS}`
  return questionCandidate(
    new Refusal('which', question, '/slo').offering([{ label: 'Show it anyway', call }], { call }),
  )
}
