// Asks "Is checkout failing right now?" if a clause says so, but the reading has left that out.

import { allOf, type Call, partsOf, sloCall, withArguments } from '../../core/call.ts'
import { type Message, NAME } from '../../core/read/message.ts'
import { compact } from '../../core/reply.ts'
import { LONGEST_SENTENCE } from '../../sentences/analyse.ts'
import { isWrite } from '../../sentences/is-write.ts'
import type { SloRow } from '../../store/schema.ts'
import { phrasesIn } from '../../values/outage/clauses.ts'
import { plannedIn } from '../../values/outage/planned.ts'
import { wordSet } from '../../values/scan/chat-words.ts'
import { words } from '../../values/scan/words.ts'
import { findName } from '../../values/slo-names.ts'
import type { Candidate } from '../declarations/command.ts'
import type { ReaderContext } from '../declarations/context.ts'
import { hasOutage, RUNNING } from '../features/review/reading.ts'
import { analyse } from './analyse.ts'
import { failingQuestion, isKnownToFail, withoutReview } from './guessed-outage.ts'
import { DETAILS } from './report-beside.ts'
import { onlySoundsLikeReport } from './review/begin.ts'
import { reviewGoingOn } from './review/read.ts'
import { failureStatedIn, OURS } from './review/states-failure.ts'
import { verdictAsked } from './slo/several-slos.ts'

/** What follows one of these hasn't happened. */
const CONDITIONS = wordSet('when whenever unless')

/** The SLOs that a clause may mean. One with figures is left alone, because a yes would drop them. */
function slosFailingIn(clause: Message, { slos }: ReaderContext): readonly SloRow[] {
  const stated = failureStatedIn(clause.masked)
  if (!stated?.isPresent || clause.asks || clause.values[0] || onlySoundsLikeReport(clause)) return []
  const [next] = stated.rest
  if (next !== undefined && !DETAILS.has(next)) return []
  if (stated.subject === NAME) return compact([findName(clause.names[0] ?? '', slos)])
  return stated.subject !== 'it' && OURS.has(stated.subject) && !next ? slos : []
}

/** For each clause that says so, the SLOs that may be failing. */
function failuresIn(message: Message, readerContext: ReaderContext): (readonly SloRow[])[] {
  const { unquotedText: text, mood, masked } = message
  const phrasesOf = (whole: string): string[] => phrasesIn(whole).map(({ from, to }) => whole.slice(from, to))
  if (text.length > LONGEST_SENTENCE || mood === 'hypothetical' || !phrasesOf(masked).some(failureStatedIn)) return []
  if (message.targets[0] || plannedIn(masked) !== undefined) return []
  const phrases = phrasesOf(text)
  // A "but only on staging" or a "right?" takes the clause before it back.
  const isQualified = phrasesOf(masked).some((phrase) => words(phrase)[0] === 'but' && !phrase.includes(NAME))
  if (isQualified || (message.asks && words(phrases.at(-1) ?? '').length < 2)) return []
  const condition = phrases.findIndex((phrase) => words(phrase).some((word) => CONDITIONS.has(word)))
  return phrases
    .slice(0, condition < 0 ? undefined : condition + 1)
    .map((phrase) => slosFailingIn(analyse(phrase, readerContext), readerContext))
}

/** The words of a lone line, a reason or a policy are only its text. */
const opensReview = (writes: readonly Call[]): boolean =>
  writes.some(({ form }) => form === 'facts') && writes.every(({ form }) => form === 'facts' || form === 'note')

/** The steps of a reading that go on beside the question. A reply asks one question, so the reading's own are dropped. */
const withoutQuestions = (steps: readonly Candidate[]): Candidate[] =>
  steps
    .filter(({ ask }) => !ask)
    .map((step) => (step.call.form === 'facts' ? { ...step, call: withArguments(step.call, { ask: 'no' }) } : step))

/** Undefined if the reading keeps every outage that the message states, or is a change of another kind. */
export async function askIfMissedOutage(
  { following: later = [], ...first }: Candidate,
  message: Message,
  readerContext: ReaderContext,
): Promise<Candidate | undefined> {
  const { context, thread, slos } = readerContext
  const all = [first, ...later]
  const steps = withoutQuestions(all)
  const writes = steps.flatMap(({ call }) => (isWrite(call, context) ? partsOf(call) : []))
  const isKept = (slo: SloRow): boolean =>
    writes.some(({ form, raw: { name } }) => form === 'facts' && (!name || findName(name, slos) === slo))
  const isDoubted = first.askedAbout?.opensReview === true
  if ((first.ask && !isDoubted) || (writes[0] && !opensReview(writes))) return undefined
  const meant = failuresIn(message, readerContext).find((each) => each[0] && !each.some(isKept))
  if (!meant || (await reviewGoingOn(readerContext))) return undefined
  if ((await Promise.all(meant.map((slo) => isKnownToFail(slo, readerContext)))).includes(true)) return undefined

  const name = meant[1] ? undefined : meant[0]?.name
  const movesOn = (writes[0] || hasOutage(thread.subject)) && sloCall('move-on', { guessed: 'yes' })
  const start = context.asker.now.toString()
  const opens = sloCall('facts', { name, start, end: RUNNING, assumed: 'start' })
  const lines = isDoubted ? partsOf(first.call).filter(({ form }) => form === 'note') : []
  const question = failingQuestion(meant, allOf(compact([movesOn, opens, ...lines])), readerContext)

  const isWanted = writes.length > 0 || message.asks || message.mood === 'order' || first.call.form === 'search'
  const kept = isWanted ? steps : []
  // A verdict has to wait for the answer.
  const verdicts = kept.filter(({ call }) => verdictAsked(call)).map((each) => withoutReview(each, name))
  const [lead = question, ...following] = [...kept.filter(({ call }) => !verdictAsked(call)), question, ...verdicts]
  return { ...lead, ...(following[0] && { following }) }
}
