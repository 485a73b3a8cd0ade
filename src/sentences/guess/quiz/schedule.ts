// Reads a quiz schedule, or a change of one, from a sentence. Each word is a value or says nothing, or else it's handed back as stray.
//
// Each step takes its values out of the text and leaves a mark as long as they were, so the words around them keep their places.

import { defined, type Raw } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { levelNamed, topicNamed, topics as topicsKind } from '../../../features/quiz/focus.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import { hasAnyOf } from '../../../lib/search/words.ts'
import { DAY_MINUTES, mayBePm, minutesOf, timeOfDayText } from '../../../values/clock-time.ts'
import { limitIn } from '../../../values/dates.ts'
import { DAYS } from '../../../values/day.ts'
import { TAKEN } from '../../../values/kind.ts'
import { scan } from '../../../values/scan/scan.ts'
import { days as daysKind, readTimeOfDay, writeDays } from '../../../values/schedule.ts'
import { hoursImplied } from '../../../values/time.ts'
import { isCity, leadingPlace, readOffset, zonesMeant, zonesUsing } from '../../../values/time-zones.ts'
import type { TextRange } from '../../../values/types.ts'
import { blankOut } from '../../../values/values.ts'
import { countIn } from '../../forms/templates/slots.ts'

const wordList = (words: string): readonly string[] => words.split(/\s+/)

const FILLER =
  wordList(`a about actually an and are around ask asking at based be better bit but by can change channel come configure could
  covering create daily do each enable every everybody everyone focus for from get give go going have here hey hi i i'd in instead it
  it's just keep let's lets like little love make me mean meant move need now of ok okay on one only oops our out please pls post posted posting prefer
  put question questions quiz quizzes rather reschedule run running schedule send sending set setup sharp shift should so sorry
  start switch take team thanks that the them then time timezone to topic topics up update us use wait want wants we we'd we're with would
  yes you zone ah hm hmm maybe oh perhaps works`)
const phraseList = (phrases: string): readonly string[] => phrases.split(/,\s+/)
const IDLE_PHRASES =
  phraseList(`a day, per day, once a day, same time, another time, turn on, how about, what about, this channel,
  is too early, is too late`)
const WEEKLY = phraseList(
  'weekly, every week, each week, per week, once a week, twice a week, quiz a week, question a week',
)
const ALL_TOPICS = ['all topics', 'any topic', 'everything']
const OTHER_TIME = wordList('later earlier')
export const DROPPING = wordList(
  `no not don't dont never stop drop remove skip skipping cancel exclude excluding except without off pause`,
)
const ADDING = wordList('add also too plus include including well')
/** These only say nothing beside a word that drops or adds: "leave out", "no more", "as well". */
const HELPING = wordList('leave more any as')
const PARTS_OF_DAY = wordList('morning mornings afternoon afternoons evening evenings night nights')
const BEFORE_HOUR = wordList('at to it that for around meant mean do actually not of from about daily')
const BESIDE_TOPIC = wordList('about on covering from topic topics only just instead quiz question questions')

interface Reading {
  left: string
  /** The schedule that "later", "too" and "except" start from. */
  readonly known: Raw
  /** That schedule waits for a Yes. */
  readonly isOffered: boolean
  readonly context: Context
}

interface Phrase extends TextRange {
  readonly text: string
}

/** The words of a text in lower case, each with its position. "9:30" and "Europe/Berlin" are one word each. */
const wordsIn = (text: string): Phrase[] =>
  [...text.matchAll(/[\p{L}\d#@+](?:[\p{L}\d_'/+%-]|[.:](?=[\dm]))*/gu)].map(({ 0: word, index }) => ({
    text: word.toLowerCase(),
    from: index,
    to: index + word.length,
  }))

const among = (words: readonly Phrase[], names: readonly string[]): Phrase[] =>
  words.filter(({ text }) => names.includes(text))

/** The words of the list that haven't been taken yet. */
const unread = ({ left }: Reading, names: readonly string[]): Phrase[] => among(wordsIn(left), names)

/** Marks these ranges of the sentence as read. */
function take(reading: Reading, ...ranges: TextRange[]): void {
  reading.left = blankOut(reading.left, ranges, TAKEN)
}

/** The longest runs of up to `most` unread words that pass the test, from left to right and without overlaps. */
function findPhrases({ left }: Reading, most: number, fits: (phrase: Phrase) => unknown): Phrase[] {
  const words = wordsIn(left)
  const phrases: Phrase[] = []
  for (const [at, { from }] of words.entries()) {
    if (from < (phrases.at(-1)?.to ?? 0)) continue
    const runs = words.slice(at, at + most).map(({ to }) => ({ from, to, text: left.slice(from, to) }))
    const longest = runs.findLast((run) => !run.text.includes(TAKEN) && fits(run))
    if (longest) phrases.push(longest)
  }
  return phrases
}

/** The unread words before and after a range, as far as the end of the clause or the next value. */
function wordsBeside({ left }: Reading, { from, to }: TextRange): { before: Phrase[]; after: Phrase[] } {
  const isNear = (gap: string): boolean =>
    ![...',;.', TAKEN, ' but ', ' and '].some((end) => ` ${gap} `.includes(end))
  const words = wordsIn(left)
  return {
    before: words.filter((word) => word.to <= from && isNear(left.slice(word.from, from))),
    after: words.filter((word) => word.from >= to && isNear(left.slice(to, word.to))),
  }
}

/** Of several values, takes the wanted one and those that it replaces: "10, not 9" and "from 9 to 10" give "10". Any other stays unread. */
function takeWanted(reading: Reading, values: readonly Phrase[]): string | undefined {
  const replacedWithCues = values.flatMap((value) => {
    const cue = wordsBeside(reading, value).before.findLast(({ text }) => !['at', 'in', 'of'].includes(text))
    const isReplaced = values.length > 1 && cue && ['not', 'instead', 'from', 'than'].includes(cue.text)
    return isReplaced ? [cue, value] : []
  })
  const wanted = values.find((value) => !replacedWithCues.includes(value))
  if (wanted) take(reading, wanted, ...replacedWithCues)
  return wanted?.text
}

/** Takes a list of days or topics, and says whether its words drop it ("no Fridays") or add it ("Fridays too"). "Don't skip" stays unread. */
function takeList(reading: Reading, range: TextRange): 'except' | 'plus' | undefined {
  const { before, after } = wordsBeside(reading, range)
  const all = [...before, ...after]
  const out = among(before, ['leave', 'take'])[0] ? among(all, ['out']) : []
  const dropping = [...among(before, DROPPING), ...among(after, ['off', 'excluded']), ...out]
  const adding = [...among(before, ADDING), ...among(after, ['too', 'well', 'included'])]
  take(reading, range)
  if (dropping.length > 1 || dropping.length + adding.length === 0) return undefined
  take(reading, ...dropping, ...adding, ...among(all, HELPING))
  return dropping[0] ? 'except' : 'plus'
}

/**
 * The `zone` option, for "Berlin time", "CET" or "my time". The offered schedule names the zone, so an abbreviation may stand for its
 * region. An ambiguous name or an offset is passed on as typed, for the option to ask about.
 */
function takeZone(reading: Reading, usersZone: string | undefined): string | undefined {
  const meansUsersZone = (text: string): boolean =>
    ['my time', 'my timezone', 'local time'].includes(text.toLowerCase())
  const isZone = ({ text }: Phrase): unknown =>
    leadingPlace(` ${text}`)?.length === text.length + 1 ||
    (text.endsWith(' time') && isCity(text)) ||
    zonesUsing(text)[0] ||
    (/[/\d]/.test(text) && zonesMeant(text)[0]) ||
    (usersZone && meansUsersZone(text))
  const name = takeWanted(reading, findPhrases(reading, 4, isZone))
  if (!name || meansUsersZone(name)) return name && usersZone
  const [zone, other] = zonesMeant(name, usersZone)
  return other || readOffset(name) ? name : zone
}

/** The new time for "an hour later" or "30 minutes earlier". A shift across midnight stays unread, since the days would move too. */
function takeShift(reading: Reading): string | undefined {
  const [direction] = unread(reading, ['later', 'earlier', 'sooner', 'delay', 'back'])
  const length = direction && scan(reading.left).find(({ kind }) => kind === 'length')
  const pushing = unread(reading, ['push'])
  // "Move it back" may be either way.
  if (!direction || !length || (direction.text === 'back' && !pushing[0])) return undefined
  const sign = ['earlier', 'sooner'].includes(direction.text) ? -1 : 1
  const minutes = minutesOf(reading.known.time ?? '') + (sign * length.value) / 60
  if (!(Number.isInteger(minutes) && minutes >= 0 && minutes < DAY_MINUTES)) return undefined
  take(reading, direction, length, ...pushing, ...unread(reading, ['another']))
  return timeOfDayText(minutes)
}

/** Writes a time in digits: "nine" gives "9", and "0930" gives "09:30". Without its zero, such a time might be a year. */
const inDigits = (text: string): string =>
  text.replace(/^(0\d)(\d\d)$/, '$1:$2').replace(/\p{L}+/gu, (word) => String(countIn(word) ?? word))

/** Whether a phrase is a time of day. A bare number only is one where an hour would stand, since "one question" counts something. */
function isTimeOfDay(phrase: Phrase, reading: Reading): boolean {
  const text = phrase.text.toLowerCase()
  if (!readTimeOfDay(inDigits(phrase.text)) || text.startsWith('at ')) return false
  if (countIn(phrase.text) === undefined) return true
  const { before, after } = wordsBeside(reading, phrase)
  const cue = before.at(-1)?.text
  if (cue === 'at') return true
  const isCount = text === 'one' || after[0]?.text.startsWith('qu')
  return !isCount && (!cue || BEFORE_HOUR.includes(cue))
}

/** The `time` option: "at 9 in the evening" gives "21:00". An hour that may be am or pm is left for the option to ask about. */
function takeTime(reading: Reading): string | undefined {
  const [partOfDay] = unread(reading, PARTS_OF_DAY)
  const times = findPhrases(reading, 5, (phrase) => isTimeOfDay(phrase, reading))
  // "In the evening" corrects the hour that was offered.
  const offered = partOfDay && reading.isOffered && reading.known.time?.replace(/^0/, '')
  const typed = takeWanted(reading, times) ?? offered
  if (!typed) return undefined
  const clock = readTimeOfDay(inDigits(typed)) ?? ''
  const saysAmOrPm = /[ap]\.?m/i.test(typed)
  // Without a leading zero, it may still be in the afternoon.
  const isSettled = typed.startsWith('0') || saysAmOrPm || !/\d/.test(inDigits(typed))
  const time = isSettled ? clock : clock.replace(/^0(?!0)/, '')
  if (!partOfDay) return mayBePm(typed) ? typed : time

  const hour = Math.floor(minutesOf(time) / 60)
  const addedHours = saysAmOrPm ? 0 : hoursImplied(partOfDay.text, time, hour)
  const isBeforeNoon = hour + addedHours < 12
  const fitsPartOfDay = partOfDay.text.startsWith('night') || partOfDay.text.startsWith('morning') === isBeforeNoon
  // A part of the day that contradicts the time, as in "9am in the evening", stays unread.
  if (fitsPartOfDay) take(reading, partOfDay)
  return timeOfDayText(minutesOf(time) + 60 * addedHours)
}

/** "On Fridays" and "every Friday" come back each week, and "on Friday" is one date. */
export const RECURRING = /days\b|weekends|\b(?:every|each) /i

/** A follow-up such as "and Sundays" goes on with the list that was shown. */
function continuesList({ left }: Reading): boolean {
  const [first, ...others] = wordsIn(left)
  return first?.text === 'and' && first.from === 0 && others.every(({ text }) => ['on', 'please'].includes(text))
}

/** Takes the days that are named, and gives each change as the option reads it, such as "Tuesday instead of Monday". */
function takeDayChanges(reading: Reading, allWords: readonly string[]): string[] {
  const { left } = reading
  // "Not Saturday or Sunday" drops both.
  const joined = hasAnyOf(allWords, DROPPING) ? left.replaceAll(' or ', ' &  ') : left
  const spots = daysKind.spot?.({ text: joined, whole: left, origin: 'sentence', sure: true, quantities: [] }) ?? []
  const saysMove = hasAnyOf(allWords, ['move', 'switch', 'change', 'shift'])
  return spots.map((spot) => {
    const [oldDay, newDay] = spot.text.split(' to ')
    const isMoved = saysMove && newDay && left.slice(0, spot.from).endsWith('from ')
    const days = isMoved ? `${newDay} instead of ${oldDay}` : spot.text
    const exceptOrPlus = takeList(reading, spot) ?? ''
    return `${exceptOrPlus} ${days}`.trim()
  })
}

/** "Daily" and "every morning at 9" ask for all days. "The daily quiz" is only its name. */
function saysDaily(allWords: readonly string[], hasTime: boolean): boolean {
  return allWords.some((word, at) => {
    if (word === 'daily') return !allWords.slice(at, at + 4).some((next) => next.startsWith('qu'))
    return hasTime && ['every', 'each'].includes(word) && PARTS_OF_DAY.includes(allWords[at + 1] ?? '')
  })
}

/** "No quiz on Friday" and "start the quiz on Monday" are about one date, and "remove Friday" isn't. */
function isAboutOneDate(
  { isOffered }: Reading,
  allWords: readonly string[],
  addedDays: number,
  hasTime: boolean,
): boolean {
  const skipsDay = addedDays === 0 && !hasTime && !hasAnyOf(allWords, ['remove', 'drop', 'except', 'out'])
  const startsOnDay = addedDays === 1 && allWords.includes('start') && !allWords.includes('weekly')
  const isCorrection = isOffered && !allWords.includes('quiz')
  return startsOnDay || (skipsDay && !isCorrection && !saysDaily(allWords, hasTime))
}

/** The `days` option as a whole list: "not Fridays" gives the current days without that one. Days that a schedule can't hold stay unread. */
function takeDays(reading: Reading, sentence: string, hasTime: boolean): string | undefined {
  const { left: leftWithDays, known, context } = reading
  const allWords = wordsIn(sentence).map(({ text }) => text)
  const changes = takeDayChanges(reading, allWords)
  const isDaily = saysDaily(allWords, hasTime)
  if (changes.length === 0) return isDaily ? 'daily' : undefined
  const text = changes.join(';')
  const applyTo = unlessRefused(() => daysKind.read(text, context))
  // The option says what's wrong with it.
  if (!applyTo) return text
  const currentDays = known.days && !isDaily ? daysKind.read(known.days, context)(DAYS) : DAYS
  const addedDays = applyTo([])
  const newDays = applyTo(currentDays)

  const isOneDate = isAboutOneDate(reading, allWords, addedDays.length, hasTime) && !RECURRING.test(sentence)
  // "An hour later on Fridays" doesn't drop the other days, and a schedule has only one time.
  const movesTime = hasTime && allWords.includes('on') && hasAnyOf(allWords, [...OTHER_TIME, 'move', 'push', 'shift'])
  const wouldDropOthers = addedDays.length === 1 && newDays.length < currentDays.length && !allWords.includes('only')
  if (isOneDate || (movesTime && wouldDropOthers)) {
    reading.left = leftWithDays
    return undefined
  }

  take(reading, ...findPhrases(reading, 3, (each) => WEEKLY.includes(each.text.toLowerCase())))
  const addsToList = continuesList(reading) && addedDays[0] && !newDays.some((day) => currentDays.includes(day))
  return writeDays(addsToList ? [...currentDays, ...newDays] : newDays) || text
}

/** The first run of topics that only "and", "or" and commas part: both topics of "caching and queues, please". */
function listedTopics(reading: Reading, library: Context['library']): Phrase[] {
  const idleWords = [...FILLER, ...DROPPING, ...ADDING]
  const isIdle = (text: string): boolean => wordsIn(text).every((word) => idleWords.includes(word.text))
  const names = findPhrases(reading, 6, ({ text }) => !isIdle(text) && topicNamed(text, library))
  const breaksList = (between: string): boolean => wordsIn(between).some(({ text }) => !['and', 'or'].includes(text))
  const gap = names.findIndex((name, at) => at > 0 && breaksList(reading.left.slice(names[at - 1]?.to, name.from)))
  return gap < 0 ? names : names.slice(0, gap)
}

/** Whether a word such as "about", "only" or "add" stands within two words of the range, and so marks it as topics. */
function hasTopicCue(reading: Reading, range: TextRange): boolean {
  const { before, after } = wordsBeside(reading, range)
  // "Quiz" only counts right behind the topics, as in "a caching quiz".
  const cues = BESIDE_TOPIC.filter((cue) => cue !== 'quiz' || after[0]?.text === cue)
  const near = [...before.slice(-2), ...after.slice(0, 2)]
  return among(near, [...cues, ...DROPPING, ...ADDING, 'out']).length > 0
}

/** The `topics` option as a whole list: "add caching" gives the current topics and that one, and "everything but caching" all others. */
function takeTopics(reading: Reading): string | undefined {
  const { known, context } = reading
  // Any word may be a typo of some term.
  const library = { ...context.library, isNearName: () => false }
  const [everything] = findPhrases(reading, 3, ({ text }) =>
    ALL_TOPICS.includes(text.toLowerCase().replace(/ but$/, '')),
  )
  if (everything) take(reading, everything)
  const isAllBut = everything?.text.toLowerCase().endsWith(' but')
  const listed = listedTopics(reading, library)
  const range = { from: listed[0]?.from ?? 0, to: listed.at(-1)?.to ?? 0 }
  const namesTopics = listed.length > 0 && (isAllBut || hasTopicCue(reading, range))
  if (!namesTopics) return everything && 'all'

  const named = listed.map(({ text }) => topicNamed(text, library))
  // An empty list stands for all topics.
  const current = known.topics && !everything ? topicsKind.read(known.topics, context) : []
  const leftWithTopics = reading.left
  const change = takeList(reading, range) ?? (isAllBut && 'except')
  if (!change) return named.join(', ')
  // Adding a topic to all topics still gives all of them.
  if (change === 'plus') return current.length > 0 ? [...current, ...named].join(', ') : 'all'
  const before = current.length > 0 ? current : library.topics.map(({ id }) => id)
  const kept = before.filter((id) => !named.includes(id))
  // Dropping the last topic makes no schedule, so its words stay unread.
  if (kept.length === 0) reading.left = leftWithTopics
  return kept.join(', ')
}

/** The runs of words that are still unread and say something, such as "unless it rains". */
function strayWordsOf({ left, known }: Reading, hasTime: boolean): string[] {
  const idle = [...FILLER, ...OTHER_TIME]
  // "Add a quiz" only sets one up where there's none.
  if (!known.time) idle.push('add')
  if (!hasTime) idle.push(...PARTS_OF_DAY)
  return left.split(TAKEN).flatMap((part) => {
    const stray = wordsIn(part).filter((word) => !idle.includes(word.text))
    if (!stray[0]) return []
    return limitIn(`${part} `) ?? part.slice(stray[0].from, stray.at(-1)?.to)
  })
}

export interface ScheduleWords {
  /** The options of `quiz change` that it names. */
  readonly raw: Raw
  /** The runs of words that it has no place for. */
  readonly strayWords: readonly string[]
  /** It only hints at a time, as "later" and "in the afternoon" do. */
  readonly lacksTime: boolean
}

/** "Quiz at 9am on weekdays unless it rains" gives a time and days, and the last three words as stray. */
export async function readSchedule(sentence: string, start: Omit<Reading, 'left'>): Promise<ScheduleWords> {
  const text = sentence.replaceAll('’', "'").replace(/^no[,.!] /i, '')
  const reading = { ...start, left: text }
  const zone = takeZone(reading, await start.context.zones.get())
  const time = takeShift(reading) ?? takeTime(reading)
  const days = takeDays(reading, text, time !== undefined)
  const topics = takeTopics(reading)
  const levelWords = findPhrases(reading, 1, (word) => levelNamed(word.text))
  const level = levelNamed(takeWanted(reading, levelWords) ?? '')
  const phrases = findPhrases(reading, 3, (each) => IDLE_PHRASES.includes(each.text.toLowerCase()))
  // "For a day" says how long, and not how often.
  take(reading, ...phrases.filter((each) => !text.slice(0, each.to).toLowerCase().endsWith('for a day')))
  const lacksTime = !time && unread(reading, [...PARTS_OF_DAY, ...OTHER_TIME]).length > 0
  const strayWords = strayWordsOf(reading, Boolean(time))
  return { raw: defined({ time, zone, days, topics, level }), strayWords, lacksTime }
}
