// Finds the report in a message that was read as a request alone, as in "checkout is down, can we deploy?"

import { type Call, partsOf as callsOf, withArguments } from '../../core/call.ts'
import { type Clause, type Message, NAME } from '../../core/read/message.ts'
import { unlessBug } from '../../core/refusal.ts'
import { LONGEST_SENTENCE } from '../../sentences/analyse.ts'
import { isWrite } from '../../sentences/is-write.ts'
import { plannedIn } from '../../values/outage/planned.ts'
import { ASKS_DEPLOY } from '../../values/review/words.ts'
import { wordSet } from '../../values/scan/chat-words.ts'
import { words } from '../../values/scan/words.ts'
import { findName } from '../../values/slo-names.ts'
import { type Candidate, hasTrait } from '../declarations/command.ts'
import type { ReaderContext } from '../declarations/context.ts'
import { isRunning } from '../features/review/reading.ts'
import { analyse } from './analyse.ts'
import { offerWrite } from './offer.ts'
import { readMessage } from './read.ts'
import { readForReview, reviewGoingOn } from './review/read.ts'
import { breaksIn } from './review/sentences.ts'
import { failureStatedIn, OURS } from './review/states-failure.ts'
import { isOf } from './tagger/kinds.ts'
import { partsOf } from './tagger/parts.ts'

export interface ReportBeside {
  /** The calls that keep the report as an unconfirmed outage. */
  readonly calls: readonly Candidate[]
  /** The rest of the message. */
  readonly request: Message
}

/** These go on to say when, where or for whom it fails. */
export const DETAILS = wordSet(
  'again now right atm today yesterday since from between at for in on after with and but because due hard completely',
)

/** Each way to cut a text in two. The longest report comes first, so that it keeps a "but only on staging". */
function splitsOf(text: string): (readonly [report: string, request: string])[] {
  const marked = breaksIn(text, { from: 0, to: text.length - 1 })
  const asksAt = Math.max(0, text.search(ASKS_DEPLOY))
  return (marked[0] ? marked : [{ from: asksAt, to: asksAt }])
    .map(({ from, to }) => [text.slice(0, text[from] === '?' ? to : from).trim(), text.slice(to).trim()] as const)
    .filter(([before, after]) => before && after)
    .flatMap(([before, after]) => [[before, after] as const, [after, before] as const])
    .sort(([a], [b]) => b.length - a.length)
}

/** Whether a clause begins with the service and says that it fails, unlike "next time checkout is down" or "checkout is failing lint". */
function statesFailure({ masked }: Clause, isVerdict: boolean): boolean {
  const { subject = '', rest: [next] = [] } = failureStatedIn(masked) ?? {}
  // Trouble that names no SLO may be a symptom for the library.
  return (subject === NAME || (isVerdict && OURS.has(subject))) && (next === undefined || DETAILS.has(next))
}

/** Without its times, "checkout was down" only points at an outage that people know of. */
function mayBeReport({ clauses, report, mood, asks }: Message, isVerdict: boolean): boolean {
  if (asks || mood !== 'statement') return false
  const hasTimes = report.outages.some(({ running }) => !running)
  const isPast = (word: string): boolean => word === 'was' || word === 'were' || (word === 'went' && !isVerdict)
  return clauses.some(
    (clause) => statesFailure(clause, isVerdict) && (hasTimes || !clause.masked.split(' ').some(isPast)),
  )
}

const isRequest = ({ text, asks, mood }: Message): boolean =>
  asks || mood === 'order' || partsOf(text).some((part) => isOf('request', part))

function coversReport(call: Call, { names: [name], report }: Message, { slos, context }: ReaderContext): boolean {
  // The reason for an exclusion describes the outage that is excluded.
  if (call.form === 'exclude') return true
  if (name && call.raw.name && findName(name, slos) !== findName(call.raw.name, slos)) return false
  // A sum only has outages with figures.
  if (hasTrait(context.commands, call, 'supposesOutage')) return report.outages.length > 0
  return (['reportsOutage', 'setsTimes', 'setsFacts'] as const).some((trait) => hasTrait(context.commands, call, trait))
}

/** Only logging is asked about, because the request has to wait for the answer to any question. */
async function readReport(report: Message, readerContext: ReaderContext): Promise<Candidate[]> {
  const review = await reviewGoingOn(readerContext)
  const tagged = await readForReview(report, readerContext, review, async () => undefined)
  // The tagger finds no place for it in the review of an outage that ended hours ago.
  const read = tagged ?? (review && !isRunning(review) ? await readMessage(report, readerContext, false) : undefined)
  if (read?.call.form === 'log') return [read.ask ? read : await offerWrite(read, report, readerContext)]
  if (read?.call.form !== 'facts' || read.ask) return []
  const { following = [], ...first } = read
  return [{ ...first, call: withArguments(first.call, { ask: 'no' }) }, ...following.filter(({ ask }) => !ask)]
}

/** Undefined unless one half of the message asks for something, and the other would be kept as an outage if it stood alone. */
export async function findReportBeside(
  whole: Candidate & { readonly isPlain?: boolean | undefined },
  { text, names, targets }: Message,
  readerContext: ReaderContext,
): Promise<ReportBeside | undefined> {
  const { slos, context } = readerContext
  const isVerdict = hasTrait(context.commands, whole.call, 'givesVerdict')
  if (!slos[0] || text.length > LONGEST_SENTENCE || !(names[0] || isVerdict)) return undefined
  // With its own target it's a sum, and the words of a cause or an action are only that line's text.
  if (targets[0] || (!whole.ask && isWrite(whole.call, context))) return undefined
  const halves = splitsOf(text)
    .values()
    .map(([told, asked]) => ({
      report: analyse(told, readerContext),
      request: analyse(asked, readerContext),
      asksFirst: text.startsWith(asked),
    }))
    .find(
      ({ report, request, asksFirst }) =>
        mayBeReport(report, isVerdict) && (isRequest(request) || (whole.isPlain && asksFirst)),
    )
  if (!halves) return undefined
  const { report, request, asksFirst } = halves
  // An "if" before the report, or a "right?" after it, puts the report itself in doubt.
  const isInDoubt = (asksFirst && request.mood === 'hypothetical') || (!isVerdict && words(request.text).length < 2)
  const made = [whole, ...(whole.following ?? [])].flatMap(({ call }) => callsOf(call))
  const isCovered = made.some((call) => coversReport(call, report, readerContext))
  if (isInDoubt || isCovered || plannedIn(report.masked) !== undefined) return undefined
  const calls = await readReport(report, readerContext).catch(unlessBug)
  return calls?.[0] && { calls, request }
}
