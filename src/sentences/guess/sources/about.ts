// Says what a message is about: Nines itself, the team, or things in general.

import type { Message } from '../../../core/message.ts'
import type { Thread } from '../../../core/thread.ts'
import { isStop, stem, words } from '../../../lib/search/words.ts'
import { isReview } from '../../thread.ts'
import { speechIn } from '../models/speech.ts'
import type { About } from './choose.ts'

const NAMES_THE_BOT = ['you', 'your', 'u', 'bot', 'this thing', 'this tool', 'does nines', 'can nines', 'is nines']
const POINTS_AT_THE_BOT = ['is this', 'does this', 'does that', 'does it', 'can it', 'will it', 'use this', 'here']
const OF_THE_TEAM = ['our', 'we', 'us', 'my', 'do i']
const OF_THE_PAST = ['did we', 'why did', 'when did', 'what was', 'what happened']
const ASKS_IN_GENERAL = ['why', 'difference']
/** What Nines deals in, as stems. */
const OUR_SUBJECTS = new Set(
  words(
    `slo slos budget target uptime downtime reliability incident outage severity sev1 sev2
    review retro postmortem timeline action follow assigned overdue reminder report summary
    quiz question answer score streak leaderboard topic term glossary channel thread member command workspace help zone`,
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
const ASKS_ADVICE = ['should we', 'should i', 'who should']
/** These ask for the thing itself, as in "can you show the board?". */
const ASKS_POLITELY = ['can you', 'could you', 'can u', 'would you']
const WISHES = ['i need', 'i want']

const LIKELY = 0.5
const SURELY_TERM = 0.85

/** Whether a message has one of these phrases, as whole words. */
export function hasAny(phrases: readonly string[], { unquotedText }: Message): boolean {
  const text = ` ${words(unquotedText).join(' ')} `
  return phrases.some((phrase) => text.includes(` ${phrase} `))
}

export const namesBot = (message: Message): boolean => hasAny(NAMES_THE_BOT, message)
export const namesTeam = (message: Message): boolean => hasAny(['we', 'our'], message)
export const asksHow = (message: Message): boolean => hasAny(ASKS_HOW, message)
export const asksPolitely = (message: Message): boolean => hasAny(ASKS_POLITELY, message)
/** Whether a message may ask how to use Nines: it says "you" or "bot", or has a phrase such as "how do I" or "can we". */
export const asksAboutUse = (message: Message): boolean =>
  hasAny([...NAMES_THE_BOT, ...ASKS_HOW, ...ASKS_WHETHER], message)
export const isRequest = (message: Message): boolean =>
  message.mood === 'order' || hasAny(WISHES, message) || asksAboutUse(message)

const hasOurSubject = ({ unquotedText }: Message): boolean =>
  words(unquotedText).some((word) => OUR_SUBJECTS.has(stem(word)))

/** Whether nothing in a message says that Nines is meant. "How do I upgrade Postgres?" only shares its words with a help entry. */
export const mayBeEngineering = (message: Message): boolean =>
  !message.isCommand && !hasAny([...NAMES_THE_BOT, ...POINTS_AT_THE_BOT], message) && !hasOurSubject(message)

/** Whether somebody wants something of Nines, even without a question mark. "Mia, can you take a look" is talk. */
export const asksForService = (message: Message): boolean =>
  hasAny([...ASKS_POLITELY, ...WISHES], message) && hasOurSubject(message)

/** Whether a question is about technology, and not about the people or the times of this incident. */
export const isTechnical = (message: Message): boolean => speechIn(message).term + speechIn(message).unknown > LIKELY

const OPENERS = words('nines bot hey hi hello ok okay sorry thanks also please actually quick question')
const TELLS_OF_PEOPLE = ['i think', 'i guess', 'he', 'she']

/** Whether it's for a colleague, as in "Mia, can you take a look?", or only tells of one. */
export function isTalkAmongPeople(message: Message): boolean {
  if (message.isCommand) return false
  const [first = '', second = ''] = message.unquotedText.split(' ')
  const [name = ''] = words(first)
  const isName = /^@|^\p{Lu}\p{Ll}+,?$/u.test(first) && !isStop(name) && !OPENERS.includes(name)
  const isCalled = first.startsWith('@') || first.endsWith(',') || ASKS_POLITELY.includes(`${second} you`)
  if (isName && isCalled) return hasAny(['you', 'u', 'your'], message)
  return !message.asks && !isRequest(message) && hasAny(TELLS_OF_PEOPLE, message)
}

const hasPastedText = ({ text, unquotedText }: Message): boolean => text !== unquotedText || text.includes('\n')

/** Whom a message is about: "can you post weekly?" is about Nines, "why did we fail over?" about the team, and "why shard?" general. */
export function aboutOf(message: Message, thread: Thread): Exclude<About, 'talk'> {
  const { asks } = message
  const speech = speechIn(message)
  if (message.asksOfPast || hasAny(OF_THE_PAST, message)) return 'team'
  // A message may name Nines and still only ask about a term, so the name alone doesn't settle it.
  if (namesBot(message)) return speech.term > SURELY_TERM && !hasOurSubject(message) ? 'unclear' : 'nines'
  if (asksAboutUse(message) && hasOurSubject(message) && speech.term <= SURELY_TERM) return 'nines'
  if (hasAny(ASKS_ADVICE, message) && speech.term > LIKELY) return 'general'
  const isOfTeam = hasAny(OF_THE_TEAM, message) && !hasOurSubject(message)
  if (isOfTeam || (asksHow(message) && mayBeEngineering(message)) || hasPastedText(message) || isReview(thread))
    return 'team'
  return asks && (speech.term > LIKELY || hasAny(ASKS_IN_GENERAL, message)) ? 'general' : 'unclear'
}
