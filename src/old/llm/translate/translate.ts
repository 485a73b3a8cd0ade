// Turns a message into calls with the model: one request, the guards, and one more request if a value can't be used.

import { isDeepStrictEqual } from 'node:util'
import { estimateLinesTokens, REPLY_TOKENS, withTitle } from '../../../assistant/size.ts'
import { type Call, MOST_CALLS, sloCall } from '../../../core/call.ts'
import { isCalculation } from '../../../core/command.ts'
import { hasBlockQuote, hasForeignText } from '../../../format/text.ts'
import { stemsIn } from '../../../values/review/quoting.ts'
import { findTimeline } from '../../../values/timeline/timeline.ts'
import { type Candidate, findSubcommand, type Subcommand } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Model, Translation } from '../../declarations/model.ts'
import { isTeamThread } from '../../declarations/team-thread.ts'
import { checkCall, INVENTED, type TranslationContext } from './check-call.ts'
import { carriedOverValues, outageValuesIn, unusedValues } from './guards.ts'
import { pickLines, pickPassages } from './picks.ts'
import { CALLS, type Calls, type Catalogue, cachedCatalogue, describeSubcommand } from './prompt.ts'
import { callName, isAboutLine, parseProposals } from './proposals.ts'
import { withServicesJoined } from './same-message.ts'
import { withOneSlotAsked, withoutEmptySlots } from './slots.ts'
import { collectSources, type ModelCall } from './sources.ts'
import { callText, loadState } from './state.ts'
import { isKeptByPaste, TIMELINE_HINT, withTimelineKept } from './timeline.ts'

/** The most calls in one reply that do anything but add or change a line of a review. */
const MOST_BESIDES_LINES = 12
/** A paste has to leave this many tokens for the time, the SLOs and the review's outage. */
const LEAST_STATE = 150
/** Tokens that a first request leaves free, so that a repair can follow it. */
const REPAIR_TOKENS = 300
/** The values of this call are only used to search the library, so they need no guard. */
const TERM = 'concept answer'
/** Both ask a question, and may bring words to search the team's history for. */
const ASKS = ['slo ask', 'nines search']
const ASK = sloCall('ask')
const CATCH_UP = 'slo catch-up'

/**
 * Adds what the reply has to say about numbers: those from earlier messages, and those of this one that play no part.
 * @param isAnswered the message's questions get an answer in words, which uses their numbers
 */
function withNumbers(
  candidates: readonly Candidate[],
  proposals: readonly ModelCall[],
  translationContext: TranslationContext,
  isAnswered: boolean,
): Candidate[] {
  const { readerContext, sources } = translationContext
  const calculates = (call: Call): boolean => isCalculation(readerContext.context.commands, call)
  const shown = candidates.flatMap(({ readings = [], ask }) => [...readings, ask?.message]).join(' ')
  const last = candidates.findLastIndex(({ isFaulty }) => !isFaulty)
  const calls = [...proposals, ...candidates.map(({ call }) => call)]
  const questions = isAnswered ? sources.message.split(/(?<=[.!?])\s/).filter((each) => each.endsWith('?')) : []
  const unused = unusedValues(calls, [shown, ...questions].join(' '), sources, calls.some(calculates))
  // Symptoms are there for the answer, which sees the whole message, so they aren't ignored.
  const onlyRecords = isAnswered && calls.every((call) => findSubcommand(readerContext.context.commands, call)?.changes)
  const relevant = onlyRecords ? outageValuesIn(sources.message) : unused
  const unread = unused.filter((text) => relevant.includes(text))
  return candidates.map((each, at) => ({
    ...each,
    carried: calculates(each.call) ? carriedOverValues(each.call, sources) : [],
    unread: at === last ? unread : [],
  }))
}

/**
 * Whether a change only repeats a wish for a draft. "In Pacific time" is such a wish, so it mustn't set the review's
 * zone too. A new line replaces nothing, so it's kept even if the draft is to mention it.
 */
function isPartOfWish(proposal: ModelCall, all: readonly ModelCall[], subcommands: Catalogue['subcommands']): boolean {
  if (callName(proposal) === 'slo note') return false
  const wishes = all.flatMap((each) => (callName(each) === 'slo write' && each.raw.wish?.toLowerCase()) || [])
  const quotes = [proposal.raw.text ?? [], Object.values(proposal.quotedWords)]
    .flat()
    .flatMap((each) => each.split(' | '))
  const isWished = (quote: string): boolean => wishes.some((wish) => wish.includes(quote.toLowerCase()))
  return subcommands.get(callName(proposal))?.changes === true && quotes.length > 0 && quotes.every(isWished)
}

const termQuery = ({ raw: { term, other, ...more } }: Call): string =>
  [term, other && `vs ${other}`, ...Object.values(more)].filter(Boolean).join(' ')

/**
 * Builds the `slo ask` call with the whole message as its question, because the model may have shortened or reworded
 * the message. The model's own words are only searched for.
 */
function askCall(ask: Call, terms: readonly Call[], { sources, model }: TranslationContext): Call {
  const { incident, name, lines, term, words, search = words } = ask.raw
  const searches = [term, ...terms.map(termQuery)].filter(Boolean)
  const hasOnlyKnownWords = (value = ''): boolean => stemsIn(value).every((word) => sources.words.has(word))
  return sloCall('ask', {
    question: sources.message,
    lines,
    search,
    term: model.mayWrite ? searches.join('; ') : undefined,
    ...(hasOnlyKnownWords(name) && { name }),
    ...((incident === 'last' || hasOnlyKnownWords(incident)) && { incident }),
  })
}

/** One reply of the model, and the turns that led to that reply. */
interface Round {
  /** The conversation with the model so far. More than one turn means that this reply is the repair. */
  readonly turns: readonly string[]
  readonly reply: Calls
}

/**
 * Builds the turns of a request to repair a call. Returns undefined if the message has had its one repair, or the
 * request wouldn't fit.
 */
function repairTurns(
  { turns, reply }: Round,
  call: Call,
  fault: string,
  instruction: string,
  { model, readerContext }: TranslationContext,
): readonly string[] | undefined {
  const { subcommands, tokens } = cachedCatalogue(readerContext.context.commands)
  const [name, subcommand] = [callName(call), subcommands.get(callName(call))]
  const refusal = `Nines refused ${name}: ${fault}`
  const before = [...turns, JSON.stringify(reply)]
  const withDescription = [refusal, subcommand ? describeSubcommand(name, subcommand) : [], instruction].flat()
  const request = [withDescription, [refusal, instruction]].find(
    (lines) => tokens + estimateLinesTokens([...before, ...lines]) <= model.contextTokens - REPLY_TOKENS,
  )
  if (turns.length > 1 || !request) return undefined
  model.explain(`repair: ${name}: ${fault}`)
  return [...before, request.join('\n')]
}

/** A call that isn't made. The reply names it by its options, so it only keeps those that exist. */
function faulty({ command, form, raw }: Call, declared: Subcommand | undefined): Candidate {
  const known = Object.entries(raw).filter(([name]) => Object.hasOwn(declared?.options ?? {}, name))
  return { call: { command, form, raw: Object.fromEntries(known) }, isFaulty: true }
}

const areTooMany = (calls: readonly Call[]): boolean =>
  calls.length >= MOST_CALLS || calls.filter((call) => !isAboutLine(call)).length > MOST_BESIDES_LINES

/** Checks the proposals in order. Also returns the turns of a repair request if one is at fault. */
async function checkAll(
  proposals: readonly ModelCall[],
  round: Round,
  translationContext: TranslationContext,
  isAnswered: boolean,
): Promise<{ readonly candidates: Candidate[]; readonly repair: readonly string[] | undefined }> {
  const { model, readerContext } = translationContext
  const { subcommands } = cachedCatalogue(readerContext.context.commands)
  const candidates: Candidate[] = []
  let repair: readonly string[] | undefined
  for (const [at, proposal] of proposals.entries()) {
    const subcommand = subcommands.get(callName(proposal))
    const earlier = proposals.slice(0, at)
    const { fault, doubt, candidate } = areTooMany([...earlier, proposal])
      ? {}
      : await checkCall(proposal, subcommand, earlier, translationContext)
    // While it answers, the model can make a read-only call itself, so a faulty one isn't worth a repair or a question.
    const isLookup = isAnswered && !subcommand?.changes && !subcommand?.waits
    if (isLookup && (fault || candidate?.ask)) continue
    // Whoever waits for an answer shouldn't be asked about a line that the model can mend.
    const flaw = fault || (isAnswered && isAboutLine(proposal) && doubt && `${doubt} Keep to what people wrote.`)
    if (flaw && flaw !== INVENTED)
      repair ??= repairTurns(round, proposal, flaw, 'Give all calls again.', translationContext)
    const step = fault ? `asks back (${fault})` : candidate?.ask ? 'needs a press' : 'passed'
    model.explain(
      candidate
        ? `${step}: ${callText(candidate.call)}`
        : `stopped: ${callName(proposal)}: ${fault ?? 'too many calls'}`,
    )
    candidates.push(candidate ?? faulty(proposal, subcommand))
  }
  return { candidates, repair }
}

const countSound = (candidates: readonly Candidate[]): number => candidates.filter(({ isFaulty }) => !isFaulty).length

/** Asks the model for a call in place of one that its subcommand refused. */
async function repairCall(
  call: Call,
  refusal: string,
  round: Round,
  translationContext: TranslationContext,
): Promise<Candidate | undefined> {
  const turns = repairTurns(round, call, refusal, 'Give only that call again.', translationContext)
  const earlier = parseProposals(round.reply)
  // The message's other calls have been made or will be, so only the refused one may come back.
  const isNew = (proposal: ModelCall): boolean => !earlier.some((old) => isDeepStrictEqual(old.raw, proposal.raw))
  const isReplacement = (proposal: ModelCall): boolean =>
    earlier.length === 1 || (callName(proposal) === callName(call) && isNew(proposal))
  const candidates = (turns && (await requestCalls(turns, translationContext, isReplacement)))?.candidates ?? []
  return candidates.length === 1 && countSound(candidates) === 1 ? candidates[0] : undefined
}

/**
 * Asks the model for calls, and checks them. Returns undefined if the model fails.
 * @param isWanted which of the reply's calls to make
 */
async function requestCalls(
  turns: readonly string[],
  translationContext: TranslationContext,
  isWanted: (proposal: ModelCall) => boolean = () => true,
): Promise<Translation | undefined> {
  const { model, readerContext, sources, review, layout } = translationContext
  const { subcommands } = cachedCatalogue(readerContext.context.commands)
  const reply = await model.ask({ turns, schema: CALLS })
  if (!reply) return undefined
  const round = { turns, reply }
  const all = parseProposals(reply).map(withoutEmptySlots)
  for (const line of all.length > 0 ? all.map(callText) : ['no calls']) model.explain(`proposed: ${line}`)

  const isNeedless = (each: ModelCall) =>
    isPartOfWish(each, all, subcommands) || (layout && isKeptByPaste(each, sources.message, layout, review.clock))
  const wanted = withServicesJoined(
    all.filter((each) => isWanted(each) && !isNeedless(each)),
    review,
  )
  const terms = wanted.filter((each) => callName(each) === TERM)
  // In a team's thread, catching up is a summary.
  const sumsUp =
    wanted.some((each) => callName(each) === CATCH_UP) && model.mayWrite && (await isTeamThread(readerContext.context))
  // A text for somebody explains its term by itself.
  const hasText = wanted.some((each) => callName(each) === 'slo write')
  const needsWords = sumsUp || (model.mayWrite && terms.length > 0 && !(hasText && review.incidents.length === 0))
  const ask = wanted.find((each) => ASKS.includes(callName(each))) ?? (needsWords ? ASK : undefined)
  const others = wanted.filter((each) => ![TERM, ...ASKS, sumsUp && CATCH_UP].includes(callName(each)))
  const isAnswered = ask !== undefined && model.mayWrite
  const checked = await checkAll(
    others,
    round,
    { ...translationContext, sources: { ...sources, proposals: others } },
    isAnswered,
  )
  const repaired = checked.repair && (await requestCalls(checked.repair, translationContext))
  // A repair that fails, or forgets the other calls, mustn't cost those.
  if (repaired && countSound(repaired.candidates) >= countSound(checked.candidates)) return repaired

  const needsPassages = terms.length > 0 && !model.mayWrite
  const passages = needsPassages ? await pickPassages(sources.message, terms, readerContext, model) : undefined
  const unanswered = needsPassages && !passages ? terms.map((term) => faulty(term, undefined)) : []
  const answers = [passages, ask && askCall(ask, terms, translationContext)].flatMap((call) => (call ? { call } : []))
  const candidates = [
    ...withNumbers(withOneSlotAsked(checked.candidates, isAnswered), others, translationContext, isAnswered),
    ...unanswered,
    ...answers,
  ]
  // Slow calls come last, because the thread's next messages don't wait for them.
  const waits = ({ call }: Candidate): number => Number(subcommands.get(callName(call))?.waits ?? false)
  return {
    candidates: candidates.sort((a, b) => waits(a) - waits(b)),
    repair: (call, refusal) => repairCall(call, refusal, round, translationContext),
  }
}

/** Returns the tokens that a request has left for the message and the state. */
const roomFor = ({ context }: ReaderContext, model: Model): number =>
  model.contextTokens - REPLY_TOKENS - cachedCatalogue(context.commands).tokens - REPAIR_TOKENS

/** The other /slo calls may take this share of a request's room. Otherwise only those that match the message are described. */
const CALLS_SHARE = 0.25

function callHints(message: string, room: number, { context }: ReaderContext): readonly string[] {
  const { describe, restOfSlo } = cachedCatalogue(context.commands)
  const all = estimateLinesTokens(restOfSlo) <= CALLS_SHARE * room ? restOfSlo : []
  return [
    ...withTitle('More calls:', all),
    ...withTitle(
      'Calls that may fit:',
      describe(message).filter((each) => !all.includes(each)),
    ),
  ]
}

/**
 * Translates a message into calls. Returns undefined if the built-in reader has to answer, and throws if the store
 * fails.
 */
export async function translate(
  message: string,
  readerContext: ReaderContext,
  isPasted: boolean,
  model: Model,
): Promise<Translation | undefined> {
  const found = findTimeline(message)
  const layout = found?.isProse ? undefined : found
  const room = roomFor(readerContext, model)
  if (layout && estimateLinesTokens([message]) > room - LEAST_STATE) {
    const call = await pickLines(message, layout, model, readerContext.context)
    return call && { candidates: [{ call }] }
  }
  const hints = layout ? [TIMELINE_HINT] : callHints(message, room, readerContext)
  const { text, state, review } = await loadState(message, readerContext, hints, room)
  const sources = collectSources(message, state, readerContext.context)
  const origin = { isPasted: isPasted || hasForeignText(message), isQuoted: isPasted || hasBlockQuote(message) }
  const read = await requestCalls([text], { model, readerContext, sources, review, layout, ...origin })
  return read && layout ? { ...read, candidates: withTimelineKept(read.candidates, message, layout, review) } : read
}
