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
import { periodIn } from '../../../values/period.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { matchesOf } from '../../../values/scan/patterns.ts'
import { scan } from '../../../values/scan/scan.ts'
import { readDays, readTimeOfDay } from '../../../values/schedule.ts'
import { isOfService, nameKey } from '../../../values/slo-names.ts'
import { spanIn } from '../../../values/span-in-sentence.ts'
import { zoneNamed } from '../../../values/time-zones.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { isShare, namesDay, targetsIn } from '../../../values/values.ts'

interface Slot {
  /** An example, for whoever writes a template. */
  readonly takes: string
  /** The ends of the values that begin at `from`, usually the longest first. */
  ends(from: number, message: Message, readerContext: ReaderContext): readonly number[]
}

const value = (takes: string, fits: (value: ScannedValue) => boolean): Slot => ({
  takes,
  ends: (from, { values }) => values.filter((each) => each.from === from && fits(each)).map(({ to }) => to),
})

const wordEnds = cachePerObject(({ text }: Message) =>
  matchesOf(text, /[^\s,:.!?](?=[,:.!?]*(?:\s|$))/g).map(({ index }) => index + 1),
)

/** Up to `most` words. */
const phrase = (takes: string, most: number, fits: (text: string, readerContext: ReaderContext) => unknown): Slot => ({
  takes,
  ends: (from, message, readerContext) =>
    wordEnds(message)
      .filter((to) => to > from)
      .slice(0, most)
      .filter((to) => fits(message.text.slice(from, to), readerContext))
      .reverse(),
})

const pattern = (takes: string, start: RegExp): Slot => ({
  takes,
  ends: (from, { text }) => (start.exec(text.slice(from)) ?? []).map(({ length }) => from + length),
})

const isTarget = ({ text }: ScannedValue): boolean => targetsIn(`SLO ${text}`).length > 0
const isName = (text: string): boolean => /^[\p{L}\d_./& -]+$/u.test(text) && !text.split(' ').some(isCommonWord)
const isSaved = (text: string, { slos }: ReaderContext): boolean =>
  slos.some((slo) => slo.key === nameKey(text) || isOfService(slo, text))
/** After "an action to", "review the outage" is the action itself. */
const isIncident = (text: string): boolean =>
  (['the', 'our', 'this', 'that', 'last'].includes(words(text)[0] ?? '') || text.split(' ', 1).join().endsWith("'s")) &&
  !words(text).some((word) => ['for', 'to'].includes(word)) &&
  namesIncident(text)

function isOnlyNumber(text: string): boolean {
  const { incident, rest } = pointerIn(text)
  return rest === 'it' && Number(incident) > 0
}

const NAME_OR_TEAM = /^(?:me|\p{Lu}\p{Ll}+(?: \p{Lu}\p{Ll}+)?|(?:the )?\S+ team)$/u
/** A name after an @ that the platform hasn't turned into a mention. */
const isTypedMention = (text: string): boolean => text.startsWith('@') && !text.includes(' ') && !GROUPS.includes(text)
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

const people = phrase('a mention, a name or a team', 5, (text) => peopleIn(text).every(isPerson))

/** The stop of an initial, as in "Lee K.", belongs to the name. */
const withInitialsStop = (to: number, { text }: Message): number =>
  text[to] === '.' && / \p{Lu}$/u.test(text.slice(0, to)) ? to + 1 : to

const SMALL_NUMBERS = [
  'one',
  'two',
  'three',
  'four',
  'five',
  'six',
  'seven',
  'eight',
  'nine',
  'ten',
  'eleven',
  'twelve',
]
const POINTERS = ['that', 'this', 'it', 'them', 'these', 'those', 'that topic', 'this topic', 'what i just read']

export const countIn = (text: string): number | undefined =>
  /^\d{1,6}$/.test(text) ? Number(text) : SMALL_NUMBERS.indexOf(text.toLowerCase()) + 1 || undefined

const areSubjects = (text: string, { context: { library } }: ReaderContext): boolean =>
  [[text], text.replaceAll(' and ', ',').split(',')].some((names) =>
    names.every((name) => !levelNamed(name.trim()) && subjectNamed(name, library)),
  )

export const SLOTS = {
  service: phrase('a saved SLO', 5, isSaved),
  whose: phrase(
    "checkout's",
    5,
    (text, readerContext) => text.endsWith("'s") && isSaved(text.slice(0, -2), readerContext),
  ),
  name: phrase('a name for an SLO', 2, (text, readerContext) => isName(text) || isSaved(text, readerContext)),
  target: value('99.9 or three nines', isTarget),
  versus: value('a second target', isTarget),
  window: {
    takes: '30 days or calendar month',
    ends: (from, { text }) =>
      scan(text).flatMap((each) =>
        each.from === from && each.kind === 'length' && each.value >= 86_400 ? each.to : [],
      ),
  },
  length: value('47 minutes', ({ kind }) => kind === 'length'),
  range: value('14:02-14:49', ({ kind }) => kind === 'range'),
  time: value('14:02 or 10 minutes ago', (each) => each.kind === 'time' && (!namesDay(each) || !!each.parts?.ago)),
  moment: value('14:02 or yesterday 14:02', ({ kind }) => kind === 'time'),
  day: value('yesterday or 3 Nov', ({ kind }) => kind === 'day'),
  period: {
    takes: 'last month, November or Q3',
    ends: (from, { text }) => [periodIn(text) ?? []].flat().flatMap((each) => (each.from === from ? each.to : [])),
  },
  span: {
    takes: '1 Nov to 10 Dec, or October and November',
    ends: (from, { text }) => [spanIn(text) ?? []].flat().flatMap((each) => (each.from === from ? each.to : [])),
  },
  share: value('30% or half', isShare),
  days: phrase('Fridays or weekdays', 3, readDays),
  hour: phrase('9 or 10:30', 2, (text) => readTimeOfDay(text) ?? /^\d\d?$/.test(text)),
  due: phrase('Friday or 3 Dec', 5, (text, { clock }) => dueDaysMeant(text, clock)[0]),
  date: phrase('tomorrow, 1 Jan or Christmas Eve', 4, dateIn),
  ahead: phrase('Friday, 7 Jan or January', 5, (text, { clock }) => daysMeant(text, todayOf(clock), 'future')[0]),
  zone: phrase('Europe/Berlin', 2, (text) => zoneNamed(text)),
  person: {
    takes: people.takes,
    ends: (from, message, readerContext) =>
      people.ends(from, message, readerContext).map((to) => withInitialsStop(to, message)),
  },
  topic: phrase('a topic of the quiz', 3, (text, { context }) => topicNamed(text, context.library)),
  subjects: phrase('topics or terms', 8, areSubjects),
  that: phrase('that, this or it', 4, (text) => POINTERS.includes(text.toLowerCase())),
  level: phrase('easy, hard or a word like them', 1, levelNamed),
  count: phrase('5 or five', 1, (text) => countIn(text) !== undefined),
  label: phrase('cause, fix or another label', 3, kindOfLabel),
  incident: phrase('#1 or the DNS incident', 6, (text) => isOnlyNumber(text) || isIncident(text)),
  term: phrase('a few words', 6, () => true),
  task: {
    takes: "an action's words, its owner or its reference",
    // The shortest first, so that what may follow it isn't taken for its words.
    ends: (from, message) =>
      wordEnds(message)
        .filter((to) => to > from)
        .slice(0, 12),
  },
  severity: pattern('sev 1 or P2', /^(?:sev(?:erity)?[ -]?|p)\ds?\b/i),
  letter: pattern('A, B, C or D', /^[a-d]\b/i),
  number: pattern('2', /^\d{1,6}\b/),
  quote: pattern('words in quotes', /^(?:"[^"]+"|'.+?'(?!\w))/),
  text: pattern('the rest of the message', /^.*[^?]$/),
} satisfies Record<string, Slot>

export type SlotName = keyof typeof SLOTS
