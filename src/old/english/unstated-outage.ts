// Asks "Did checkout have an outage?" in place of opening one without a size, if no word of the message says that anything went wrong.

import { allOf, type Call, sloCall, withArguments } from '../../core/call.ts'
import { type Message, NAME } from '../../core/read/message.ts'
import { LONGEST_SENTENCE } from '../../sentences/analyse.ts'
import type { SloRow } from '../../store/schema.ts'
import { todayOf } from '../../values/day.ts'
import { phrasesIn } from '../../values/outage/clauses.ts'
import { TROUBLE } from '../../values/outage/roles.ts'
import { wordSet } from '../../values/scan/chat-words.ts'
import { words } from '../../values/scan/words.ts'
import { findName } from '../../values/slo-names.ts'
import type { Candidate } from '../declarations/command.ts'
import type { ReaderContext } from '../declarations/context.ts'
import { RUNNING } from '../features/review/reading.ts'
import { analyse } from './analyse.ts'
import { behindQuestion, failingQuestion, hasFigures, slosGuessed, writesOf } from './guessed-outage.ts'
import { reviewGoingOn } from './review/read.ts'
import { failureStatedIn } from './review/states-failure.ts'

/** Whoever asks for one of these says that there was an outage. */
const REVIEWS = wordSet('review retro retrospective postmortem mortem rca')

const saysOutage = ({ masked }: Message): boolean =>
  TROUBLE.test(masked) || failureStatedIn(masked) !== undefined || words(masked).some((word) => REVIEWS.has(word))

/** "Checkout and search are down" and "… and search too" have a phrase that leans on its neighbour. */
const standsAlone = ({ masked }: Message): boolean =>
  words(masked).filter((word) => word !== NAME && word !== 'and').length > 1

const isFacts = ({ form }: Call): boolean => form === 'facts'
const hasSize = ({ raw }: Call): boolean => ['start', 'end', 'length', 'share', 'failed'].some((slot) => slot in raw)

/**
 * Opens the outage that the message states, and asks whether these SLOs have one too.
 * @param day missing if the stated one is going on
 */
function askBeside(read: Candidate, slos: readonly SloRow[], readerContext: ReaderContext, day?: string): Candidate {
  const { context } = readerContext
  const when = day ? { day } : { start: context.asker.now.toString(), end: RUNNING, assumed: 'start' }
  const [first = read.call, ...others] = writesOf(read, context)
    .filter((call) => !isFacts(call) || !findName(call.raw.name ?? '', slos))
    .map((call) => (isFacts(call) ? withArguments(call, { ...when, ask: 'no' }) : call))
  const opens = slos.map(({ name }) => sloCall('facts', { name, ...when }))
  const question = failingQuestion(slos, allOf(opens), readerContext, day)
  return { ...read, call: first, following: [...others.map((call) => ({ call, isCommand: true as const })), question] }
}

/** Undefined unless the reading opens an outage on a saved SLO that has neither a figure nor a word of trouble to go by. */
export async function askIfUnstatedOutage(
  read: Candidate,
  message: Message,
  readerContext: ReaderContext,
): Promise<Candidate | undefined> {
  const { context, slos, clock } = readerContext
  const { text } = message
  const facts = read.ask ? [] : writesOf(read, context).filter(isFacts)
  const opens = facts.some(({ raw }) => raw.name ?? raw.day) && !facts.some(hasSize)
  if (!opens || text.length > LONGEST_SENTENCE || hasFigures(message) || (await reviewGoingOn(readerContext)))
    return undefined
  const guessed = await slosGuessed(facts, readerContext, isFacts)
  const phrases = phrasesIn(text).map(({ from, to }) => analyse(text.slice(from, to), readerContext))
  const day = facts.find(({ raw }) => raw.day)?.raw.day ?? `${todayOf(clock)}`
  if (!phrases.some(saysOutage)) return guessed[0] && behindQuestion(read, guessed, readerContext, day)

  const isNamedIn = (slo: SloRow, { names }: Message): boolean => names.some((name) => findName(name, slos) === slo)
  const asides = phrases.filter((each) => each.names[0] && !saysOutage(each) && standsAlone(each))
  const stated = phrases.filter((each) => !asides.includes(each))
  const unstated = guessed.filter(
    (slo) => asides.some((it) => isNamedIn(slo, it)) && !stated.some((it) => isNamedIn(slo, it)),
  )
  // In "checkout got a new build and it went down", the trouble is that of the only service.
  if (!unstated[0] || !stated.some((each) => each.names[0] && saysOutage(each)) || message.asks) return undefined
  const isGoingOn = stated.some(({ masked }) => failureStatedIn(masked)?.isPresent) && !facts.some(({ raw }) => raw.day)
  return askBeside(read, unstated, readerContext, isGoingOn ? undefined : day)
}
