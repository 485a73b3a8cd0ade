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

/** A sentence as it's being read. */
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

function take(reading: Reading, ...ranges: TextRange[]): void {
  reading.left = blankOut(reading.left, ranges, TAKEN)
}

/** The longest runs of up to `most` words that fit, from left to right. */
function findPhrases({ left }: Reading, most: number, fits: (phrase: Phrase) => unknown): Phrase[] {
  const words = wordsIn(left)
  const found: Phrase[] = []
  for (const [at, { from }] of words.entries()) {
    if (from < (found.at(-1)?.to ?? 0)) continue
    const runs = words.slice(at, at + most).map(({ to }) => ({ from, to, text: left.slice(from, to) }))
    const longest = runs.findLast((run) => !run.text.includes(TAKEN) && fits(run))
    if (longest) found.push(longest)
  }
  return found
}

/** The words on both sides, as far as the end of the clause or the next value. */
function beside({ left }: Reading, { from, to }: TextRange): { before: Phrase[]; after: Phrase[] } {
  const isNear = (gap: string): boolean => ![...',;.', TAKEN, ' but ', ' and '].some((end) => ` ${gap} `.includes(end))
  const words = wordsIn(left)
  return {
    before: words.filter((word) => word.to <= from && isNear(left.slice(word.from, from))),
    after: words.filter((word) => word.from >= to && isNear(left.slice(to, word.to))),
  }
}

/** Takes the one value that is wanted, and those that it replaces: "10, not 9", "from 9 to 10". Any other stays unread. */
function takeWanted(reading: Reading, found: readonly Phrase[]): string | undefined {
  const replaced = found.flatMap((each) => {
    const cue = beside(reading, each).before.findLast(({ text }) => !['at', 'in', 'of'].includes(text))
    return found[1] && cue && ['not', 'instead', 'from', 'than'].includes(cue.text) ? [cue, each] : []
  })
  const wanted = found.find((each) => !replaced.includes(each))
  if (wanted) take(reading, wanted, ...replaced)
  return wanted?.text
}

/** Takes a list, with the words that say whether it's dropped or added. Two of those, as in "don't skip", stay unread. */
function takeList(reading: Reading, range: TextRange): 'except' | 'plus' | undefined {
  const { before, after } = beside(reading, range)
  const all = [...before, ...after]
  const out = among(before, ['leave', 'take'])[0] ? among(all, ['out']) : []
  const dropping = [...among(before, DROPPING), ...among(after, ['off', 'excluded']), ...out]
  const adding = [...among(before, ADDING), ...among(after, ['too', 'well', 'included'])]
  take(reading, range)
  if (dropping.length > 1 || dropping.length + adding.length === 0) return undefined
  take(reading, ...dropping, ...adding, ...among(all, HELPING))
  return dropping[0] ? 'except' : 'plus'
}

/** The schedule that is offered names the zone, so an abbreviation may stand for its region. The option asks about any other. */
function takeZone(reading: Reading, usersZone: string | undefined): string | undefined {
  const isOwn = (text: string): boolean => ['my time', 'my timezone', 'local time'].includes(text.toLowerCase())
  const isZone = ({ text }: Phrase): unknown =>
    leadingPlace(` ${text}`)?.length === text.length + 1 ||
    (text.endsWith(' time') && isCity(text)) ||
    zonesUsing(text)[0] ||
    (/[/\d]/.test(text) && zonesMeant(text)[0]) ||
    (usersZone && isOwn(text))
  const name = takeWanted(reading, findPhrases(reading, 4, isZone))
  if (!name || isOwn(name)) return name && usersZone
  const [zone, other] = zonesMeant(name, usersZone)
  return other || readOffset(name) ? name : zone
}

/** "An hour later". It stays unread if it crosses midnight, since the days would move too. */
function takeShift(reading: Reading): string | undefined {
  const [way] = unread(reading, ['later', 'earlier', 'sooner', 'delay', 'back'])
  const length = way && scan(reading.left).find(({ kind }) => kind === 'length')
  const pushing = unread(reading, ['push'])
  // "Move it back" may be either way.
  if (!way || !length || (way.text === 'back' && !pushing[0])) return undefined
  const minutes =
    minutesOf(reading.known.time ?? '') + length.value / (['earlier', 'sooner'].includes(way.text) ? -60 : 60)
  if (!(Number.isInteger(minutes) && minutes >= 0 && minutes < DAY_MINUTES)) return undefined
  take(reading, way, length, ...pushing, ...unread(reading, ['another']))
  return timeOfDayText(minutes)
}

/** Without its zero, a time such as 0930 might be a year. */
const inDigits = (text: string): string =>
  text.replace(/^(0\d)(\d\d)$/, '$1:$2').replace(/\p{L}+/gu, (word) => String(countIn(word) ?? word))

/** The `time` option: "at 9 in the evening" gives "21:00". An hour that may be am or pm is left for the option to ask about. */
function takeTime(reading: Reading): string | undefined {
  const isTime = (phrase: Phrase): boolean => {
    if (!readTimeOfDay(inDigits(phrase.text)) || phrase.text.toLowerCase().startsWith('at ')) return false
    if (countIn(phrase.text) === undefined) return true
    // A bare number may count something, as in "one question".
    const { before, after } = beside(reading, phrase)
    const cue = before.at(-1)?.text ?? ''
    const isCount = phrase.text.toLowerCase() === 'one' || after[0]?.text.startsWith('qu')
    return cue === 'at' || (!isCount && (cue === '' || BEFORE_HOUR.includes(cue)))
  }
  const [part] = unread(reading, PARTS_OF_DAY)
  // "In the evening" corrects the hour that was offered.
  const said =
    takeWanted(reading, findPhrases(reading, 5, isTime)) ??
    (part && reading.isOffered && reading.known.time?.replace(/^0/, ''))
  if (!said) return undefined
  const clock = readTimeOfDay(inDigits(said)) ?? ''
  // Without a leading zero, it may still be in the afternoon.
  const time = /^0|[ap]\.?m/i.test(said) || !/\d/.test(inDigits(said)) ? clock : clock.replace(/^0(?!0)/, '')
  if (!part) return mayBePm(said) ? said : time
  const hour = Math.floor(minutesOf(time) / 60)
  const added = /[ap]\.?m/i.test(said) ? 0 : hoursImplied(part.text, time, hour)
  if (part.text.startsWith('night') || part.text.startsWith('morning') === hour + added < 12) take(reading, part)
  return timeOfDayText(minutesOf(time) + 60 * added)
}

/** "On Fridays" and "every Friday" come back each week, and "on Friday" is one date. */
export const RECURRING = /days\b|weekends|\b(?:every|each) /i

/** A follow-up such as "and Sundays" goes on with the list that was shown. */
function continuesList({ left }: Reading): boolean {
  const [first, ...others] = wordsIn(left)
  return first?.text === 'and' && first.from === 0 && others.every(({ text }) => ['on', 'please'].includes(text))
}

/** Takes the days that are named, and gives each change as the option reads it, such as "Tuesday instead of Monday". */
function takeDayChanges(reading: Reading, said: readonly string[]): string[] {
  const { left } = reading
  // "Not Saturday or Sunday" drops both.
  const joined = hasAnyOf(said, DROPPING) ? left.replaceAll(' or ', ' &  ') : left
  const spots = daysKind.spot?.({ text: joined, whole: left, origin: 'sentence', sure: true, quantities: [] }) ?? []
  const saysMove = hasAnyOf(said, ['move', 'switch', 'change', 'shift'])
  return spots.map((spot) => {
    const [oldDay, newDay] = spot.text.split(' to ')
    const isMoved = saysMove && newDay && left.slice(0, spot.from).endsWith('from ')
    return `${takeList(reading, spot) ?? ''} ${isMoved ? `${newDay} instead of ${oldDay}` : spot.text}`.trim()
  })
}

/** "Daily" and "every morning at 9" ask for all days. "The daily quiz" is only its name. */
function saysDaily(said: readonly string[], hasTime: boolean): boolean {
  return said.some((word, at) => {
    if (word === 'daily') return !said.slice(at, at + 4).some((next) => next.startsWith('qu'))
    return hasTime && ['every', 'each'].includes(word) && PARTS_OF_DAY.includes(said[at + 1] ?? '')
  })
}

/** "No quiz on Friday" and "start the quiz on Monday" are about one date, and "remove Friday" isn't. */
function isAboutOneDate({ isOffered }: Reading, said: readonly string[], addedDays: number, hasTime: boolean): boolean {
  const skipsDay = addedDays === 0 && !hasTime && !hasAnyOf(said, ['remove', 'drop', 'except', 'out'])
  const startsOnDay = addedDays === 1 && said.includes('start') && !said.includes('weekly')
  const isCorrection = isOffered && !said.includes('quiz')
  return startsOnDay || (skipsDay && !isCorrection && !saysDaily(said, hasTime))
}

/** The `days` option. Days that a schedule can't hold are put back among the unread words. */
function takeDays(reading: Reading, sentence: string, hasTime: boolean): string | undefined {
  const { left: leftWithDays, known, context } = reading
  const said = wordsIn(sentence).map(({ text }) => text)
  const changes = takeDayChanges(reading, said)
  const isDaily = saysDaily(said, hasTime)
  if (changes.length === 0) return isDaily ? 'daily' : undefined
  const text = changes.join(';')
  const applyTo = unlessRefused(() => daysKind.read(text, context))
  // The option says what's wrong with it.
  if (!applyTo) return text
  const currentDays = known.days && !isDaily ? daysKind.read(known.days, context)(DAYS) : DAYS
  const addedDays = applyTo([])
  const newDays = applyTo(currentDays)

  const isOneDate = isAboutOneDate(reading, said, addedDays.length, hasTime) && !RECURRING.test(sentence)
  // "An hour later on Fridays" doesn't drop the other days, and a schedule has only one time.
  const movesTime = hasTime && said.includes('on') && hasAnyOf(said, [...OTHER_TIME, 'move', 'push', 'shift'])
  const wouldDropOthers = addedDays.length === 1 && newDays.length < currentDays.length && !said.includes('only')
  if (isOneDate || (movesTime && wouldDropOthers)) {
    reading.left = leftWithDays
    return undefined
  }

  take(reading, ...findPhrases(reading, 3, (each) => WEEKLY.includes(each.text.toLowerCase())))
  const addsToList = continuesList(reading) && addedDays[0] && !newDays.some((day) => currentDays.includes(day))
  return writeDays(addsToList ? [...currentDays, ...newDays] : newDays) || text
}

/** The `topics` option as a whole list: "add caching" gives the current topics and that one. */
function takeTopics(reading: Reading): string | undefined {
  const { known, context } = reading
  // Any word may be a typo of some term.
  const library = { ...context.library, isNearName: () => false }
  const [all] = findPhrases(reading, 3, ({ text }) => ALL_TOPICS.includes(text.toLowerCase().replace(/ but$/, '')))
  if (all) take(reading, all)
  const isExcept = all?.text.toLowerCase().endsWith(' but')
  const isFiller = (text: string): boolean =>
    wordsIn(text).every((word) => [...FILLER, ...DROPPING, ...ADDING].includes(word.text))
  const names = findPhrases(reading, 6, ({ text }) => !isFiller(text) && topicNamed(text, library))
  const breaksList = (between: string): boolean => wordsIn(between).some(({ text }) => !['and', 'or'].includes(text))
  const gap = names.findIndex((name, at) => at > 0 && breaksList(reading.left.slice(names[at - 1]?.to, name.from)))
  const listed = gap < 0 ? names : names.slice(0, gap)
  const range = { from: listed[0]?.from ?? 0, to: listed.at(-1)?.to ?? 0 }
  const { before, after } = beside(reading, range)
  const topicCues = BESIDE_TOPIC.filter((cue) => cue !== 'quiz' || after[0]?.text === cue)
  const cues = among([...before.slice(-2), ...after.slice(0, 2)], [...topicCues, ...DROPPING, ...ADDING, 'out'])
  if (listed.length === 0 || !(cues[0] || isExcept)) return all && 'all'
  const ids = listed.map(({ text }) => topicNamed(text, library))
  const current = known.topics && !all ? topicsKind.read(known.topics, context) : []
  const { left } = reading
  const how = takeList(reading, range) ?? (isExcept && 'except')
  if (how === 'plus') return current.length > 0 ? [...current, ...ids].join(', ') : 'all'
  if (!how) return ids.join(', ')
  const kept = (current.length > 0 ? current : library.topics.map(({ id }) => id)).filter((id) => !ids.includes(id))
  if (kept.length === 0) reading.left = left
  return kept.join(', ')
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
  const idle = [...FILLER, ...(start.known.time ? [] : ['add']), ...(time ? [] : PARTS_OF_DAY), ...OTHER_TIME]
  const strayWords = reading.left.split(TAKEN).flatMap((part) => {
    const words = wordsIn(part).filter((word) => !idle.includes(word.text))
    return words[0] ? (limitIn(`${part} `) ?? part.slice(words[0].from, words.at(-1)?.to)) : []
  })
  return { raw: defined({ time, zone, days, topics, level }), strayWords, lacksTime }
}
