// Names a condition that a saved SLO's figure can't take, such as "during business hours", since the plain figure would pass for the answer.

import { type Call, sloCall } from '../../../core/call.ts'
import { type Message, NAME } from '../../../core/read/message.ts'
import { quoted, Refusal } from '../../../core/refusal.ts'
import { questionCandidate } from '../../../core/typed/candidate.ts'
import { isWrite } from '../../../sentences/is-write.ts'
import { isUnanswered } from '../../../sentences/readers/ask-back.ts'
import { LEAVES_OUT } from '../../../sentences/rules/deciding-words.ts'
import { PLANNED } from '../../../values/outage/planned.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { isCommonWord } from '../../../values/outage/vocabulary.ts'
import { wordSet } from '../../../values/scan/chat-words.ts'
import { words } from '../../../values/scan/words.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { analyse } from '../analyse.ts'
import { askedHours } from './asked-hours.ts'
import { FIGURE } from './figure.ts'
import { splitPeriods } from './history.ts'
import { verdictAsked } from './several-slos.ts'

/** Whatever follows one of these is a condition. */
const CONDITION_CUES = wordSet(
  'during outside including include incl count counting excluding exclude except without ignoring according',
)
/** These only begin one before a part of the week, of the users or of the downtime, or before a name such as "Frankfurt". */
const PREPOSITIONS = wordSet('for in on at with from')
const PARTS = wordSet(
  'business office working peak weekday weekdays weekend weekends night nights daytime holidays customers users tenants region regions mobile planned scheduled maintenance',
)
/** "Including this one" is about what the figure already has. */
const OF_FIGURE = wordSet(
  `${NAME} this that it those them one logged unconfirmed everything all slo sla budget record ledger prometheus you`,
)

/** @param isNamed the message names its SLO, so another name isn't a service's */
function isCondition(phrase: readonly string[], isNamed: boolean): boolean {
  const [cue = '', ...rest] = words(phrase.join(' '))
  if (!rest[0] || rest.some((word) => OF_FIGURE.has(word))) return false
  // "Without breaching" and "for maintenance" say what the budget is wanted for.
  if ((cue === 'without' && rest[0].endsWith('ing')) || (cue === 'for' && PLANNED.test(rest.join(' ')))) return false
  if (CONDITION_CUES.has(cue)) return true
  const hasName = isNamed && phrase.some((word) => /^\p{Lu}/u.test(word) && !isCommonWord(word))
  const isPurpose = cue === 'for' && ['the', 'my', 'our'].includes(rest[0])
  return PREPOSITIONS.has(cue) && (rest.some((word) => PARTS.has(word)) || (hasName && !isPurpose))
}

/** Splits a clause before each word that may begin a condition. */
function phrasesOf(clause: string): string[][] {
  const phrases: string[][] = []
  for (const word of clause.match(/\S+/g) ?? []) {
    if (CONDITION_CUES.has(word.toLowerCase()) || PREPOSITIONS.has(word.toLowerCase())) phrases.push([])
    phrases.at(-1)?.push(word)
  }
  return phrases
}

/** Conditions with a number or a date are checked in `left-over.ts`. */
function conditionIn({ masked, names }: Message): string | undefined {
  return splitPeriods(masked)
    .rest.split(/[,;?!()]/)
    .flatMap((clause) =>
      phrasesOf(clause.replace(/\.$/, ''))
        .filter((phrase) => isCondition(phrase, names.length > 0))
        .map((phrase) => phrase.join(' '))
        // Planned work is left out anyway.
        .filter((phrase) => !/\d/.test(phrase) && !(PLANNED.test(phrase) && LEAVES_OUT.test(clause))),
    )[0]
}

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

const WHAT_COUNTS = 'covers the whole service at every hour that its SLO counts, and leaves out planned work.'

/** "On weekends" and "without a review" are about the deploy itself. */
function changesCount(condition: string): boolean {
  const [cue = ''] = words(condition)
  const isOfDowntime = PLANNED.test(condition) || (LEAVES_OUT.test(cue) && TROUBLE.test(condition))
  return CONDITION_CUES.has(cue) && isOfDowntime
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
