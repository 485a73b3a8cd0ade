// Decides whether a message asks about Nines itself, and so gets a help entry in place of what the reader or the model made of it.

import { type Call, HOME, homeCall } from '../declarations/call.ts'
import { type Candidate, findSubcommand } from '../declarations/command.ts'
import type { ReaderContext } from '../declarations/context.ts'
import { type Message, NAME } from '../declarations/message.ts'
import { isReview } from '../declarations/thread.ts'
import { findAnswer, likelyEntries, toldIn } from '../features/concepts/answer.ts'
import { parseQuestion } from '../features/concepts/question.ts'
import { findHelp, MATCH } from '../features/help/answers.ts'
import { stem, words } from '../values/scan/words.ts'
import { missingOf } from '../values/take-values.ts'
import { LONGEST } from './concepts.ts'
import { isWrite } from './is-write.ts'
import { isUnanswered } from './readers/ask-back.ts'
import { EXPLAIN } from './readers/guesses.ts'
import { ownSentence } from './readers/subcommands.ts'

const NAMES_THE_BOT = ['you', 'your', 'u', 'bot', 'this thing', 'this tool', 'does nines', 'can nines', 'is nines']
const POINTS_AT_THE_BOT = ['is this', 'does this', 'does that', 'does it', 'can it', 'will it', 'use this', 'here']
/** What Nines deals in, as stems. */
const OUR_SUBJECTS = new Set(
  words(
    `slo slos budget target uptime downtime reliability incident outage severity sev1 sev2
    review retro postmortem timeline action follow assigned overdue reminder report summary
    quiz question answer score streak leaderboard topic term glossary channel thread member command workspace help`,
  ).map(stem),
)
const ASKS_HOW = [
  'how do i',
  'how do we',
  'how can i',
  'how can we',
  'how to',
  'where do i',
  'where can i',
  'who can',
  'a way to',
]
const ASKS_WHETHER = ['can i', 'can we', 'can it', 'do i', 'does it', 'does this', 'is there', 'possible to']
const ASKS_ADVICE = ['should we', 'who should']
/** These ask for the thing itself, as in "can you show the board?". */
const ASKS_POLITELY = ['can you', 'could you', 'can u', 'would you']
const OTHER_POSTS = ['summary', 'report', 'digest']
const WISHES = ['i need', 'i want']

function hasAny(phrases: readonly string[], { unquotedText }: Message): boolean {
  const said = ` ${words(unquotedText).join(' ')} `
  return phrases.some((phrase) => said.includes(` ${phrase} `))
}

const asksAboutUse = (message: Message): boolean => hasAny([...NAMES_THE_BOT, ...ASKS_HOW, ...ASKS_WHETHER], message)
const isRequest = (message: Message): boolean =>
  message.mood === 'order' || hasAny(WISHES, message) || asksAboutUse(message)
const isAboutTerm = (message: Message): boolean => message.speech.term > 0.85 && !hasAny(NAMES_THE_BOT, message)

const hasOurSubject = ({ unquotedText }: Message): boolean =>
  words(unquotedText).some((word) => OUR_SUBJECTS.has(stem(word)))

/** "How do I upgrade Postgres?" shares its words with an entry, but nothing in it says that Nines is meant. */
const mayBeEngineering = (message: Message): boolean =>
  !message.isCommand && !hasAny([...NAMES_THE_BOT, ...POINTS_AT_THE_BOT], message) && !hasOurSubject(message)

/** Whether somebody wants something of Nines, even without a question mark. "Mia, can you take a look" is talk. */
export const asksForService = (message: Message): boolean =>
  hasAny([...ASKS_POLITELY, ...WISHES], message) && hasOurSubject(message)

/** No entry has a team's own services and numbers, so they count against all of them. That's right for a remark, but not for a request. */
function questionIn(message: Message): string {
  const text = message.masked.replaceAll(NAME, '').replace(/#\p{L}\S*/gu, 'channel')
  return isRequest(message) ? text.replace(/(?<!\S)\d\S*/g, '') : text
}

const isRefusal = (read: Candidate): boolean => isUnanswered(read) || read.call.form === 'cannot'

const isLookUp = ({ command, form, raw }: Call): boolean =>
  command === 'concept' && ['show', 'answer'].includes(form) && Object.keys(raw).length > 0

/** From this score on, the library's passage is hardly ever beside the point. */
const STRONG_PASSAGE = 2.5
const NEVER = Number.POSITIVE_INFINITY

/** The score that help needs if there's nothing else to offer but the library's guesses. */
function neededOverGuesses(message: Message): number {
  if (isAboutTerm(message) && !asksAboutUse(message) && EXPLAIN.test(message.unquotedText)) return NEVER
  if (message.asks || isRequest(message)) return mayBeEngineering(message) ? MATCH.likely : MATCH.possible
  return mayBeEngineering(message) ? MATCH.good : MATCH.likely
}

/** The score that help needs to go before silence, "I don't know" or "I can't". */
function neededOverRefusal({ call, ask }: Candidate, message: Message, { thread }: ReaderContext): number {
  if (call.form === 'quiet') return asksAboutUse(message) && !isReview(thread) ? MATCH.same : NEVER
  // In a review or a sum, most messages are about that, and the reader has buttons or a question for those.
  if (isReview(thread) && asksAboutUse(message)) return MATCH.good
  if (isReview(thread)) return message.asks ? MATCH.same : NEVER
  if (ask) return isRequest(message) ? MATCH.likely : NEVER
  if (call.form.startsWith('no-')) return isRequest(message) || message.isCommand ? MATCH.likely : MATCH.same
  return call.raw.name ? MATCH.sure : neededOverGuesses(message)
}

/** The score that help needs to go before the library. */
function neededOverLibrary(message: Message, { context, thread }: ReaderContext): number {
  const { library } = context
  const question = parseQuestion(message.unquotedText)
  const isFollowUp = isReview(thread) || (thread.term && question.subject.length === 0)
  if (library.isName(message.unquotedText) || (isFollowUp && !hasAny([...NAMES_THE_BOT, ...ASKS_HOW], message)))
    return NEVER
  const { best, topic } = findAnswer({ question, told: toldIn(context) }, library)
  const namesBot = hasAny(NAMES_THE_BOT, message)
  if (best?.passage.question?.toLowerCase() === message.unquotedText.toLowerCase()) return NEVER
  if (!namesBot && hasAny(ASKS_ADVICE, message)) return MATCH.same
  if (!best && !topic) return neededOverGuesses(message)
  if (best?.by === 'thread' || isAboutTerm(message) || mayBeEngineering(message)) return MATCH.same
  if (namesBot) return MATCH.likely
  if (best && best.score >= STRONG_PASSAGE) return MATCH.same
  return asksAboutUse(message) ? MATCH.good : MATCH.sure
}

/** Whether a call would only ask for a value, an SLO or a review. */
function lacksInput({ call, ask }: Candidate, { context, slos, thread }: ReaderContext): boolean {
  if (ask || (call.command === 'slo' && slos.length === 0 && !thread.subject)) return true
  const subcommand = findSubcommand(context.commands, call)
  return subcommand !== undefined && missingOf(subcommand, call.raw).length > 0
}

/** Whether the message is, word for word, one of the sentences that the call's subcommand was written for. */
function isWrittenFor({ command, form }: Call, { unquotedText }: Message, { context }: ReaderContext): boolean {
  const sentences = context.commands.find(({ name }) => name === command)?.asked[form] ?? []
  return sentences.includes(words(unquotedText).join(' '))
}

/** The score that help needs to go before a command. Doing a thing is better than saying how, unless that's the question. */
function neededOverCommand(read: Candidate, message: Message, readerContext: ReaderContext): number {
  const { command, form } = read.call
  // The router takes any post with a schedule for the quiz.
  if (command === 'quiz' && hasAny(OTHER_POSTS, message) && !hasAny(['quiz', 'question'], message)) return MATCH.likely
  if (/\d/.test(message.unquotedText)) return hasAny(ASKS_HOW, message) ? MATCH.same : NEVER
  // "Status?" and "what's left?" are never about the bot.
  if (words(message.unquotedText).length < 4 || ownSentence(message.unquotedText, readerContext)?.call.command === HOME)
    return NEVER
  const isStuck = lacksInput(read, readerContext)
  const writes = isWrite(read.call, readerContext.context)
  if (hasAny(ASKS_HOW, message)) return isStuck || writes ? MATCH.good : MATCH.sure
  if (writes && !message.asks) return NEVER
  if (isStuck) return hasAny(NAMES_THE_BOT, message) ? MATCH.good : MATCH.same
  if (!message.asks || hasAny(ASKS_POLITELY, message) || isWrittenFor(read.call, message, readerContext)) return NEVER
  // The router takes most questions about the quiz for one about its schedule.
  const isVague = command === 'quiz' && form === 'show' && !ownSentence(message.unquotedText, readerContext)
  return isVague || hasAny(NAMES_THE_BOT, message) ? MATCH.sure : MATCH.same
}

function scoreNeeded(read: Candidate, message: Message, readerContext: ReaderContext): number {
  // After a term, "an example would help" is about that term.
  if (readerContext.thread.answered === 'concept' && !message.asks && !message.isCommand && !isRequest(message))
    return NEVER
  // What the team did is for its documents and incidents.
  const least = hasAny(['did we'], message) ? MATCH.same : 0
  return Math.max(least, neededOverReading(read, message, readerContext))
}

function neededOverReading(read: Candidate, message: Message, readerContext: ReaderContext): number {
  if (isRefusal(read)) return neededOverRefusal(read, message, readerContext)
  if (read.call.command === 'quiz' && read.call.form === 'help') return MATCH.possible
  return isLookUp(read.call)
    ? neededOverLibrary(message, readerContext)
    : neededOverCommand(read, message, readerContext)
}

/** Shows the entry that has a guessed command's name, such as "remind", among its questions. */
export async function helpOnCommand(name: string): Promise<Call | undefined> {
  const { ENTRIES } = await import('../features/help/entries.ts')
  const entry = ENTRIES.find(({ asked }) => asked.includes(name.toLowerCase()))
  return entry && homeCall('help-entry', { ids: entry.id })
}

/** Below this score, an entry is only offered as a button. */
function neededToShow(message: Message): number {
  if (mayBeEngineering(message)) return MATCH.clear
  return isAboutTerm(message) || hasAny(['how do we'], message) ? MATCH.sure : MATCH.likely
}

/** Undefined if the reading stands. What a model has found an answer to needs one of an entry's own questions. */
export async function helpInstead(
  read: Candidate,
  message: Message,
  readerContext: ReaderContext,
  { isOfModel = false } = {},
): Promise<Candidate | undefined> {
  if (message.text.length > LONGEST || message.text.includes('\n')) return undefined
  const isTrusted = isOfModel && !isRefusal(read) && read.call.form !== 'help'
  const needed = Math.max(scoreNeeded(read, message, readerContext), isTrusted ? MATCH.same : 0)
  const hits = needed === NEVER ? [] : await findHelp(questionIn(message))
  const [best] = hits
  if (!best || best.score < needed) return undefined
  // The reader has found the very subcommand that the entry is about.
  if (best.entry.id === read.call.form && !hasAny(ASKS_HOW, message)) return undefined
  // "I can't see that" isn't true for a team whose SLOs are measured.
  if (best.entry.id === 'no-live' && read.call.form === 'burns') return undefined
  const ids = hits.map(({ entry }) => entry.id).join(' ')
  const isShown = best.score >= neededToShow(message)
  const mayBeTerm = message.speech.term > 0.3 && best.score < MATCH.same && (!isShown || isLookUp(read.call))
  const [term] = mayBeTerm ? likelyEntries(message.unquotedText, 1, readerContext.context.library) : []
  const call = homeCall(isShown ? 'help-entry' : 'help-guesses', { ids, term: term?.id })
  // A thread that may have missed a change to its numbers stays in doubt.
  return { call, ...(isRefusal(read) && !read.ask && read.next && { next: read.next }) }
}
