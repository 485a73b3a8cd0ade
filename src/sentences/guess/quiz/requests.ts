// Free words about the quiz: a change of its schedule, a pause, and a request that nothing else has read.
// For example, "post the quiz every day at 9" becomes a call of `quiz change` with that time and those days.

import { decodePress } from '../../../core/buttons.ts'
import { type Call, homeCall, quizCall, type Raw } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import { labelKey } from '../../../core/run/short-answer.ts'
import type { Thread } from '../../../core/thread.ts'
import { getSchedule } from '../../../features/quiz/daily/schedule.ts'
import { topicNamed } from '../../../features/quiz/focus.ts'
import { withQuiz } from '../../../features/quiz/store.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import { withoutValues } from '../../../values/outage/vocabulary.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { days, readDays, writeDays } from '../../../values/schedule.ts'
import { LONGEST_SENTENCE } from '../../analyse.ts'
import type { Intent, Rule } from '../intent.ts'
import { isUnanswered } from '../intents/ask-back.ts'
import { saysAny } from '../last-sum.ts'
import { refineByDates, topicsIn } from './call.ts'
import { DROPPING, readSchedule, type ScheduleWords } from './schedule.ts'

const isQuizCall = ({ command, form }: Call, ...forms: string[]): boolean =>
  command === 'quiz' && forms.includes(form)
const isScheduleChange = (call: Call): boolean => isQuizCall(call, 'change', 'move')

/** The call behind the last reply's Yes, unless it was too long for its button. */
function offeredCall({ lastReply }: Thread): Call | undefined {
  const token = lastReply?.tokens[labelKey('Yes')]
  const press = token && unlessRefused(() => decodePress(token))
  return press && 'call' in press ? press.call : undefined
}

/** The values of a schedule that still waits for a value or a Yes. */
function offeredSchedule({ thread }: Context): Raw | undefined {
  const call = thread.lastReply?.awaits?.call ?? offeredCall(thread)
  return call && isScheduleChange(call) ? call.raw : undefined
}

/** What a message changes, on top of the schedule that was just offered or else the channel's. */
async function scheduleIn({ unquotedText }: Message, context: Context): Promise<ScheduleWords & { call: Call }> {
  const { asker } = context
  const offered = offeredSchedule(context)
  const saved = await withQuiz(context, ({ store }) => getSchedule(store, asker, asker.now))
  const known = {
    ...(saved && { time: saved.time, days: writeDays(saved.days), topics: saved.topics.join(', ') }),
    ...offered,
  }
  const read = await readSchedule(unquotedText, { known, isOffered: offered !== undefined, context })
  const raw = { ...offered, ...read.raw }
  const asksForTime = read.lacksTime || Object.keys(read.raw).length === 0
  return { ...read, call: asksForTime ? quizCall('move', { ...raw, time: undefined }) : quizCall('change', raw) }
}

/** The reply to a schedule with words that it can't hold, such as "unless it rains". */
function noPlaceInSchedule(strayWords: readonly string[]): Refusal {
  const [first] = strayWords
  if (first?.endsWith('board'))
    return new Refusal(
      'left-over',
      `I can only post questions on a schedule, not the ${quoted(first)}.`,
      '/quiz board',
    )
  const message = `I can't fit ${listText(strayWords.map((each) => quoted(each)))} into a schedule, so I haven't changed anything. When should I post the daily question? Say it like “quiz at 9am Berlin time on weekdays”.`
  return new Refusal('left-over', message, '/quiz daily 09:00 Europe/Berlin weekdays')
}

const ASKS_ABOUT = /^\W*(?:how|why|is|was|when|what|did|does)\b/i

/** Whether a message names the quiz and wants something of it. "That quiz was fun" and an idea for one don't. */
export function wantsQuiz({ unquotedText, mood, asks }: Message): boolean {
  const namesQuiz =
    /\b(?<!pub )quiz(?:zes)?\b(?![ -](?:service|api|app|backend|db))|\b(?:daily|easier|harder) questions?\b/i
  if (!namesQuiz.test(unquotedText)) return false
  if (asks || mood === 'order') return true
  const isChat = /\b(?:i|me|my|was|were|\w+[^e]ed|lol|thanks|love|nice|great|fun)\b/i.test(unquotedText)
  return mood !== 'hypothetical' && !isChat
}

const PAUSE_VERBS = wordSet('pause suspend snooze stop skip resume unpause')
const QUIZ_WORDS = wordSet('quiz quizzes question questions trivia daily post posts posting asking schedule')
const BEFORE_DATES = wordSet('until till til for from over during through on next this')

/** Whether the verb has an object that isn't the quiz, as in "pause deploys until Monday". */
function pausesSomethingElse({ unquotedText }: Message): boolean {
  const wordList = words(withoutValues(unquotedText))
  const verb = wordList.findIndex((word) => PAUSE_VERBS.has(word))
  if (verb < 0 || wordList.some((word) => QUIZ_WORDS.has(word))) return false
  const next = wordList.slice(verb + 1).find((word) => BEFORE_DATES.has(word) || !isStop(word))
  return next !== undefined && !BEFORE_DATES.has(next)
}

const PAUSE_FORMS = ['pause', 'skip', 'omit', 'off']
const BEFORE_OCCASION = wordSet('on for over during')
/** These say for whom, or for no particular time. */
const NO_OCCASION = wordSet(
  'the coming off just only now while bit moment time being ever channel team everyone everybody hold pause once day please',
)

/** The "on Good Friday" or "on bank holidays" of a pause whose call has no such date. A weekday in it isn't this week's. */
function undatedOccasion({ unquotedText }: Message, { raw }: Call): string | undefined {
  const wordsInCall = Object.values(raw).flatMap(words)
  const isKnown = (word: string): boolean =>
    wordsInCall.includes(word) || [NO_OCCASION, QUIZ_WORDS, BEFORE_DATES].some((set) => set.has(word))
  const isWeekday = (word = ''): boolean => wordsInCall.includes(word) && readDays(word) !== undefined
  /** "Friday after Thanksgiving", or "Good Friday" where a date would stand. */
  function qualifiesWeekday(lead: string, [first = '', second]: readonly string[]): boolean {
    if (isWeekday(lead)) return ['after', 'before'].includes(first)
    const leadsDate = [BEFORE_DATES, QUIZ_WORDS, PAUSE_VERBS].some((set) => set.has(lead))
    return leadsDate && isWeekday(second) && !isKnown(first)
  }
  function isOccasion(phrase: string): boolean {
    const [lead = '', ...following] = words(phrase)
    // With a date of its own, as in "on 3 May for the offsite", the rest is only the reason.
    if (wordsInCall[0]) return qualifiesWeekday(lead, following)
    const first = following.find((word) => !isStop(word))
    return BEFORE_OCCASION.has(lead) && first !== undefined && !isKnown(first)
  }
  const clauses = unquotedText.split(/[,.;?!](?: |$)/).map((clause) => clause.split(' '))
  // The occasion may begin at any word, and runs to the end of its clause.
  const endings = clauses.flatMap((tokens) => tokens.map((_, at) => tokens.slice(at).join(' ')))
  const occasion = endings.find(isOccasion)
  if (!occasion) return undefined
  const beginsWithQuiz = QUIZ_WORDS.has(words(occasion)[0] ?? '')
  return beginsWithQuiz ? occasion.slice(occasion.indexOf(' ') + 1) : occasion
}

/** Throws a request for dates if a pause names an occasion, as in "skip the quiz on bank holidays". */
function refuseOccasion(message: Message, call: Call): undefined {
  if (!isQuizCall(call, ...PAUSE_FORMS) || message.text.length > LONGEST_SENTENCE) return
  const occasion = undatedOccasion(message, call)
  if (!occasion) return
  const question = `Which days do you mean by ${quoted(occasion)}? I have no calendar of holidays, so give me dates, as in “skip the quiz on 26 Mar”.`
  throw new Refusal('left-over', question, '/quiz pause until next Monday')
}

/** Throws a question if a pause has an end but no word for pausing. The router takes "run the quiz until March" for one, too. */
function askIfPauseIsMeant({ unquotedText }: Message, call: Call): undefined {
  if (!isQuizCall(call, 'pause')) return
  const hasEnd = call.raw.during !== undefined || saysAny(unquotedText, ['until', 'till', 'til'])
  if (!hasEnd || saysAny(unquotedText, [...DROPPING, 'suspend', 'snooze', 'hold', 'break', 'paused'])) return
  const question =
    'Should the quiz run or pause in that time? To end it on a later day, say “pause the quiz from” and that day.'
  throw new Refusal('which', question).offering([{ label: 'Pause in that time', call }])
}

const hasWord = ({ unquotedText }: Message, cues: string): boolean => saysAny(unquotedText, cues.split(' '))

const namesTheQuiz = (message: Message): boolean =>
  hasWord(message, 'quiz quizzes') ||
  (hasWord(message, 'question questions') && hasWord(message, 'daily day every each post'))

/** "Do we have a quiz on Fridays?" changes nothing. */
const onlyAsks = ({ asks, unquotedText }: Message): boolean =>
  asks && ['do', 'are'].includes(words(unquotedText)[0] ?? '')

const timeOrDaysIn = ({ time, zone, days }: ScheduleWords['raw']): string | undefined => time ?? zone ?? days

/** Whether the call pauses, resumes or posts the quiz, and has no values. */
const isBareOrder = (call: Call): boolean =>
  isQuizCall(call, 'pause', 'skip', 'off', 'resume', 'now') && Object.keys(call.raw).length === 0

/**
 * Reads the message again as a change of the schedule, if the candidate is one, is a bare order, or has no answer. Undefined if it
 * gives no schedule. Throws a Refusal if a part of one can't be read, as in "post the quiz at 9 unless it rains".
 */
async function asScheduleChange(
  candidate: Candidate,
  message: Message,
  context: Context,
): Promise<Candidate | undefined> {
  const { call } = candidate
  const isAboutQuiz = (wantsQuiz(message) || offeredSchedule(context)) && !ASKS_ABOUT.test(message.unquotedText)
  const isUnclaimed = isAboutQuiz && (call.command === 'concept' || isUnanswered(candidate))
  const mayBeSchedule = isScheduleChange(call) || isUnclaimed || isBareOrder(call)
  if (!mayBeSchedule || message.text.length > LONGEST_SENTENCE) return undefined
  const { raw, strayWords, call: change } = await scheduleIn(message, context)
  const isShifted = hasWord(message, 'later earlier move push shift') && !hasWord(message, 'pause stop skip resume')
  const isSchedule = isScheduleChange(call) || isShifted || (isUnclaimed && timeOrDaysIn(raw))
  if (!isSchedule) return undefined
  // Other things are posted at a time too.
  if (strayWords[0] && !isUnclaimed && !hasWord(message, 'quiz quizzes question questions trivia'))
    return { call: homeCall('unsure') }
  // This throws if the days can't be read.
  if (raw.days) days.read(raw.days, context)
  if (strayWords.length > 0) throw noPlaceInSchedule(strayWords)
  return { call: change }
}

/** "No quiz tomorrow" skips that day. */
function skipAsked(message: Message): Candidate | undefined {
  const text = message.unquotedText
  if (!/\bno quiz\b/i.test(text) || ASKS_ABOUT.test(text)) return undefined
  const skip = refineByDates(quizCall('skip'), text)
  if (!skip) return undefined
  refuseOccasion(message, skip.call)
  return { call: skip.call, unread: skip.limit ? [skip.limit] : [] }
}

/** "Quiz us on caching" asks a question now, "caching quiz" begins a practice, and anything else gets the help. */
function quizAsked({ unquotedText }: Message, { library }: Context): Call {
  const [, about] = unquotedText.toLowerCase().split('quiz us ')
  if (about) return quizCall('now', { topic: topicsIn(about, library).names })
  const name = words(unquotedText)
    .filter((word) => word !== 'quiz')
    .join(' ')
  return topicNamed(name, library) ? quizCall('practice', { topics: name }) : quizCall('help')
}

/** Throws a Refusal if the router has taken a pause of something else for the quiz's, as in "pause deploys until Monday". */
function refuseOtherPause(call: Call, message: Message, { answered }: Thread): undefined {
  const isPause = isQuizCall(call, ...PAUSE_FORMS, 'resume')
  if (!isPause || answered?.startsWith('quiz') || !pausesSomethingElse(message)) return
  const help = { label: 'What I post unasked', call: homeCall('help-entry', { ids: 'noise' }) }
  throw new Refusal('left-over', "I can't tell what to pause or resume, so I haven't changed anything.").offering([
    help,
  ])
}

/** Makes sure that a request such as "add our own question to the quiz" gets a reply about the quiz, and not silence or a term. */
function quizFallback(candidate: Candidate, message: Message, context: Context): Candidate | undefined {
  const { ask, call } = candidate
  const isSearch = !ask && call.command === 'concept' && !context.library.isName(message.unquotedText)
  if (!wantsQuiz(message) || !(isSearch || isUnanswered(candidate))) return undefined
  return skipAsked(message) ?? { call: quizAsked(message, context) }
}

export const QUIZ_RULES: readonly Rule[] = [
  { after: ['guess'], apply: ({ call }, message, { thread }) => refuseOtherPause(call, message, thread) },
  { after: ['guess'], apply: ({ call }, message) => refuseOccasion(message, call) },
  { after: ['guess'], apply: ({ call }, message) => askIfPauseIsMeant(message, call) },
  { after: ['guess'], apply: (candidate, message, { context }) => asScheduleChange(candidate, message, context) },
  { after: ['guess'], apply: (candidate, message, { context }) => quizFallback(candidate, message, context) },
]

/** Reads a schedule, such as "post the quiz every day at 9", or a change of the one that was just shown: "actually make it 10". */
export const QUIZ_SCHEDULE: Intent = {
  stage: 'label',
  async propose(message, { context, thread }) {
    const isShown = offeredSchedule(context) !== undefined || thread.answered === 'quiz-schedule'
    const namesQuiz = namesTheQuiz(message)
    if (!(isShown || namesQuiz) || message.text.length > LONGEST_SENTENCE) return undefined
    if (onlyAsks(message)) return undefined
    const { raw, strayWords, call } = await scheduleIn(message, context)
    // "A quiz on security" may be for now.
    const isLasting = (isShown && !namesQuiz) || hasWord(message, 'daily only topic topics add')
    const isChange = timeOrDaysIn(raw) ?? (isLasting && (raw.topics ?? raw.level))
    return isChange && strayWords.length === 0 ? { call } : undefined
  },
}
