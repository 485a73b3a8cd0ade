// The slots of templates: what each one takes, and where a value of it can end.

import type { ReaderContext } from '../../../core/context.ts'
import type { Message } from '../../../core/message.ts'
import { isCapitalName, peopleIn } from '../../../features/incidents/actions/parse/owner.ts'
import { namesIncident } from '../../../features/incidents/entries/parse/labels.ts'
import { levelNamed, subjectNamed, topicNamed } from '../../../features/quiz/focus.ts'
import { kindOfLabel } from '../../../features/record/entry-kinds.ts'
import { MENTION } from '../../../lib/format/mentions.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import { daysMeant, todayOf } from '../../../values/day.ts'
import { dueDaysMeant, isDayAndNoName } from '../../../values/due-day.ts'
import { dateIn } from '../../../values/messages.ts'
import { isCommonWord } from '../../../values/outage/vocabulary.ts'
import { spanIn } from '../../../values/periods/in-sentence.ts'
import { periodIn } from '../../../values/periods/period.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { matchesOf } from '../../../values/scan/patterns.ts'
import { scan } from '../../../values/scan/scan.ts'
import { readDays, readTimeOfDay } from '../../../values/schedule.ts'
import { isOfService, nameKey } from '../../../values/slo-names.ts'
import { zoneNamed } from '../../../values/time-zones.ts'
import type { ScannedValue, TextRange } from '../../../values/types.ts'
import { isShare, namesDay, targetsIn } from '../../../values/values.ts'

/** Finds the ends of the slot's values that begin at `from`, usually the longest first. */
type Slot = (from: number, message: Message, scene: ReaderContext) => readonly number[]

/** A slot for a value that the scanner has found, such as a length. */
function value(fits: (value: ScannedValue) => boolean): Slot {
  return (from, { values }) => values.filter((scanned) => scanned.from === from && fits(scanned)).map(({ to }) => to)
}

/** A slot for up to `most` words that fit. It tries the longest phrase first. */
function phrase(most: number, fits: (text: string, scene: ReaderContext) => unknown): Slot {
  return (from, message, scene) =>
    nextWordEnds(from, message, most)
      .filter((to) => fits(message.text.slice(from, to), scene))
      .reverse()
}

/** A slot for whatever the pattern matches at that place. */
function pattern(start: RegExp): Slot {
  return (from, { text }) => (start.exec(text.slice(from)) ?? []).map(({ length }) => from + length)
}

/** The ends of those ranges that begin at `from`. */
const endsFrom = (from: number, ranges: readonly (TextRange | undefined)[]): number[] =>
  ranges.flatMap((range) => (range?.from === from ? range.to : []))

const nextWordEnds = (from: number, message: Message, most: number): number[] =>
  wordEnds(message)
    .filter((to) => to > from)
    .slice(0, most)

/** The position after each word of a message, before any punctuation that follows it. */
const wordEnds = cachePerObject(({ text }: Message) =>
  matchesOf(text, /[^\s,:.!?](?=[,:.!?]*(?:\s|$))/g).map(({ index }) => index + 1),
)

const isTarget = ({ text }: ScannedValue): boolean => targetsIn(`SLO ${text}`).length > 0
const isName = (text: string): boolean => /^[\p{L}\d_./& -]+$/u.test(text) && !text.split(' ').some(isCommonWord)
const isSaved = (text: string, { slos }: ReaderContext): boolean =>
  slos.some((slo) => slo.key === nameKey(text) || isOfService(slo, text))
/** Whether the words name an incident, as "the DNS outage" and "Monday's incident" do. "Review the outage" is an action's text. */
function isIncident(text: string): boolean {
  const tokens = words(text)
  const [firstWord = ''] = text.split(' ', 1)
  const opensAsName = ['the', 'our', 'this', 'that', 'last'].includes(tokens[0] ?? '') || firstWord.endsWith("'s")
  return opensAsName && !tokens.includes('for') && !tokens.includes('to') && namesIncident(text)
}

/** Whether the words are only an incident's number, such as "#3". `pointerIn` leaves "it" in its place. */
function isOnlyNumber(text: string): boolean {
  const { incident, rest } = pointerIn(text)
  return rest === 'it' && Number(incident) > 0
}

const NAME_OR_TEAM = /^(?:me|\p{Lu}\p{Ll}+(?: \p{Lu}\p{Ll}+)?|(?:the )?\S+ team)$/u
/** A name after an @ that the platform hasn't turned into a mention. */
const isTypedMention = (text: string): boolean =>
  text.startsWith('@') && !text.includes(' ') && !GROUPS.includes(text)
const GROUPS = ['@here', '@channel', '@everyone']

const isOrdinary = (word: string): boolean =>
  word.length > 1 && (isStop(word.toLowerCase()) || isCommonWord(word) || isDayAndNoName(word))

/** Where a sentence expects a person, a name may be longer or end in a bare initial: "Jan van der Berg", "Lee K". */
function isLongerName(text: string): boolean {
  const [first = '', ...others] = text.split(' ')
  const isNamePart = (word: string): boolean => /^(?:\p{Lu}\p{L}*|\p{Ll}{2,3})$/u.test(word) && !isOrdinary(word)
  return isCapitalName(first) && /^\p{Lu}/u.test(others.at(-1) ?? '') && others.every(isNamePart)
}

const isPerson = (text: string): boolean =>
  isTypedMention(text) ||
  NAME_OR_TEAM.test(text.replace(MENTION, 'me')) ||
  (/\p{Ll}/u.test(text) && (isCapitalName(text) || isLongerName(text)))

const people = phrase(5, (text) => peopleIn(text).every(isPerson))

/** The stop of an initial, as in "Lee K.", belongs to the name. */
const withInitialsStop = (to: number, { text }: Message): number =>
  text[to] === '.' && / \p{Lu}$/u.test(text.slice(0, to)) ? to + 1 : to

const SMALL_NUMBERS = 'one two three four five six seven eight nine ten eleven twelve'.split(' ')
const POINTERS = ['that', 'this', 'it', 'them', 'these', 'those', 'that topic', 'this topic', 'what i just read']

/** The number in "5" or "five". */
export function countIn(text: string): number | undefined {
  if (/^\d{1,6}$/.test(text)) return Number(text)
  const index = SMALL_NUMBERS.indexOf(text.toLowerCase())
  return index < 0 ? undefined : index + 1
}

/** Whether the words are one topic or term of the quiz, or a list of them, as in "CAP and quorums". */
function areSubjects(text: string, { context: { library } }: ReaderContext): boolean {
  const isSubject = (name: string) => !levelNamed(name.trim()) && subjectNamed(name, library)
  return Boolean(isSubject(text)) || text.replaceAll(' and ', ',').split(',').every(isSubject)
}

const lastsDays = ({ kind, value }: ScannedValue): boolean => kind === 'length' && value >= 86_400

export const SLOTS = {
  service: phrase(5, isSaved), // a saved SLO
  whose: phrase(5, (text, scene) => text.endsWith("'s") && isSaved(text.slice(0, -2), scene)), // checkout's
  name: phrase(2, (text, scene) => isName(text) || isSaved(text, scene)), // a name for an SLO
  target: value(isTarget), // 99.9 or three nines
  versus: value(isTarget), // a second target
  // 30 days or calendar month
  window: (from, { text }) => endsFrom(from, scan(text).filter(lastsDays)),
  length: value(({ kind }) => kind === 'length'), // 47 minutes
  range: value(({ kind }) => kind === 'range'), // 14:02-14:49
  time: value((each) => each.kind === 'time' && (!namesDay(each) || !!each.parts?.ago)), // 14:02 or 10 minutes ago
  moment: value(({ kind }) => kind === 'time'), // 14:02 or yesterday 14:02
  day: value(({ kind }) => kind === 'day'), // yesterday or 3 Nov
  // last month, November or Q3
  period: (from, { text }) => endsFrom(from, [periodIn(text)]),
  // 1 Nov to 10 Dec, or October and November
  span: (from, { text }) => endsFrom(from, [spanIn(text)]),
  share: value(isShare), // 30% or half
  days: phrase(3, readDays), // Fridays or weekdays
  hour: phrase(2, (text) => readTimeOfDay(text) ?? /^\d\d?$/.test(text)), // 9 or 10:30
  due: phrase(5, (text, { clock }) => dueDaysMeant(text, clock)[0]), // Friday or 3 Dec
  date: phrase(4, dateIn), // tomorrow, 1 Jan or Christmas Eve
  ahead: phrase(5, (text, { clock }) => daysMeant(text, todayOf(clock), 'future')[0]), // Friday, 7 Jan or January
  zone: phrase(2, (text) => zoneNamed(text)), // Europe/Berlin
  // a mention, a name or a team
  person: (from, message, scene) => people(from, message, scene).map((to) => withInitialsStop(to, message)),
  topic: phrase(3, (text, { context }) => topicNamed(text, context.library)), // a topic of the quiz
  subjects: phrase(8, areSubjects), // topics or terms
  that: phrase(4, (text) => POINTERS.includes(text.toLowerCase())), // that, this or it
  level: phrase(1, levelNamed), // easy, hard or a word like them
  count: phrase(1, (text) => countIn(text) !== undefined), // 5 or five
  label: phrase(3, kindOfLabel), // cause, fix or another label
  incident: phrase(6, (text) => isOnlyNumber(text) || isIncident(text)), // #1 or the DNS incident
  term: phrase(6, () => true), // a few words
  // an action's words, owner or reference. The shortest comes first, so that what may follow isn't taken for its words.
  task: (from, message) => nextWordEnds(from, message, 12),
  severity: pattern(/^(?:sev(?:erity)?[ -]?|p)\ds?\b/i), // sev 1 or P2
  letter: pattern(/^[a-d]\b/i), // A, B, C or D
  number: pattern(/^\d{1,6}\b/), // 2
  quote: pattern(/^(?:"[^"]+"|'.+?'(?!\w))/), // words in quotes
  text: pattern(/^.*[^?]$/), // the rest of the message
} satisfies Record<string, Slot>

export type SlotName = keyof typeof SLOTS
