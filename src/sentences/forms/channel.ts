// The plain forms for a channel's settings: the quiz, the team's terms, the weekly post, and a person's time zone.

import { type Call, conceptCall, homeCall, quizCall, sloCall } from '../../core/call.ts'
import type { ReaderContext } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { takeSpots } from '../../core/grammar/spotted-values.ts'
import type { Message } from '../../core/message.ts'
import { optional } from '../../core/option.ts'
import { nameKey } from '../../features/concepts/content/entry.ts'
import { OUR_TERMS, parseDefinition, refuseSeveralDefinitions } from '../../features/concepts/team/definitions.ts'
import { EXAMPLE } from '../../features/concepts/team/subcommands.ts'
import { whyCall } from '../../features/quiz/commands/why.ts'
import { topicNamed } from '../../features/quiz/focus.ts'
import { oneLine } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import { zoneBeside } from '../../values/asker-zone.ts'
import { limitIn, readDate } from '../../values/dates.ts'
import { todayOf } from '../../values/day.ts'
import { dateIn } from '../../values/messages.ts'
import { days, readDays, timeOfDay } from '../../values/schedule.ts'
import { isAwayFromQuiz } from '../thread.ts'
import { afterYes, type PlainForm } from './form.ts'

const DAILY = '/quiz daily 09:00'

const quizOrder = (does: string, template: string, example: string, read: PlainForm['read']): PlainForm => ({
  does,
  templates: [template],
  examples: [example],
  after: DAILY,
  read,
})

/** Whether "the answer" is the quiz's: the thread is about nothing else, or the message says "quiz" or names a day. */
const meansQuiz = ({ text }: Message, { thread }: ReaderContext): boolean =>
  !isAwayFromQuiz(thread) || /quiz|day/i.test(text)

function whichQuestion({ text }: Message): 'daily' | 'closed' | 'latest' {
  if (/yesterday/i.test(text)) return 'daily'
  return /last|previous/i.test(text) ? 'closed' : 'latest'
}

/** Leaves a topic out of the quiz. "No more Raft questions" only names one of its terms, so that asks first. */
function withoutTopic(name: string, { context: { library } }: ReaderContext): Candidate {
  const topic = library.topic(topicNamed(name, library) ?? '')
  const call = quizCall('leave-out', { topics: topic?.id })
  const lookup = library.look(name)
  if (lookup.type !== 'entry' || lookup.entry.type === 'topic' || lookup.entry.title === topic?.title) return { call }
  const question = `I can only leave out whole topics. Should I leave out ${topic?.title}, which has ${lookup.entry.title} in it?`
  return afterYes(question, call)
}

/** The call to save or remove a term, from the bare wording or else from the whole message. Undefined if neither makes that call. */
function termCall(bareText: string, message: Message, scene: ReaderContext, subcommand: string): Call | undefined {
  const calls = [message.text, bareText].map((text) => proposeTerm({ ...message, text }, scene)?.call)
  return calls.findLast((call) => call?.form === subcommand)
}

export const CHANNEL_FORMS: readonly PlainForm[] = [
  quizOrder('Moves the quiz', 'move <quiz> to {hour} [{zone}]', 'move the quiz to 10:30', ({ hour, zone }) =>
    quizCall('change', { time: hour, zone }),
  ),
  quizOrder('Pauses it', 'pause <quiz> [(until|till) {ahead}]', 'pause the quiz until January', ({ ahead }) =>
    quizCall('pause', { until: ahead }),
  ),
  quizOrder('Resumes it', '(resume|unpause) <quiz>', 'resume the quiz', () => quizCall('resume')),
  quizOrder('Skips a question', 'skip the next (quiz [question]|question)', 'skip the next quiz', () =>
    quizCall('skip'),
  ),
  quizOrder('Stops it', '(stop|turn off) <quiz>|turn <quiz> off', 'stop the daily quiz', () => quizCall('off')),
  quizOrder('Sets its level', 'make <quiz> (harder|easier)', 'make the quiz harder', (_, { text }) =>
    quizCall('level', { level: /harder/i.test(text) ? 'harder' : 'easier' }),
  ),
  {
    does: 'Leaves out a day, or some days of each week',
    templates: [
      '(no quiz [question]|skip <quiz> [question]) [on|for] {date}',

      'drop {days} from <quiz>',
    ],
    examples: ['no quiz tomorrow', 'skip the quiz on Jan 1', 'drop Fridays from the quiz'],
    after: DAILY,
    read({ days, date = '' }, _, { clock }) {
      if (days) return quizCall('change', { days: `except ${days}` })
      const day = dateIn(date) ?? date
      // "On Fridays" is every week.
      return readDate(day, todayOf(clock)) && quizCall('omit', { day })
    },
  },
  {
    does: 'Leaves a topic out of the quiz',
    templates: [
      '(no [more]|stop asking) ({topic} questions|questions (on|about) {topic}) [in <quiz>]',
      '(drop|remove) {topic} [questions] from <quiz>',
    ],
    examples: ['no more CAP questions in the quiz', 'drop security from the quiz'],
    after: DAILY,
    read: ({ topic = '' }, _, scene) => withoutTopic(topic, scene),
  },
  {
    does: 'Explains the answer to a quiz question',
    templates: [
      "(why [is it|was it] [not]|why (isn't|wasn't) it|(what's|what is) wrong with) {letter} [?]",
      'why (is|was) {letter} (wrong|right|correct) [?]',
      "(what (is|was)|what's|show [me]|tell me) (the [right|correct|last|previous]|yesterday's|today's) [quiz] answer [?]",
    ],
    examples: ['why not B?', "what was yesterday's answer?"],
    after: DAILY,
    read: ({ letter }, message, scene) =>
      letter || meansQuiz(message, scene) ? whyCall(whichQuestion(message), letter?.toLowerCase()) : undefined,
  },
  {
    does: 'Offers to report a quiz question',
    templates: [
      "(that|this|the|yesterday's|today's) (quiz|[quiz] question) (is|was|seems) [a bit|really] (unfair|wrong|ambiguous|misleading|unclear|outdated)",
    ],
    examples: ['that question was unfair'],
    after: DAILY,
    read: (_, message, scene) =>
      meansQuiz(message, scene) ? quizCall('complain', { which: whichQuestion(message) }) : undefined,
  },
  {
    does: "Saves a team's term",
    templates: ['[remember [that|:]] {term} (means|also means|stands for|is short for) [:] {text}'],
    examples: ['FOO means our order service'],
    read: ({ term = '' }, message, scene) =>
      termCall(message.text.slice(message.text.indexOf(term)), message, scene, 'term-save'),
  },
  {
    does: 'Removes it',
    templates: ['forget {term}'],
    examples: ['forget FOO'],
    after: 'FOO means our order service',
    read: ({ term }, message, scene) => termCall(`forget ${term}`, message, scene, 'term-remove'),
  },
  {
    does: 'Sets your time zone',
    templates: ['(my [time] (zone|timezone) is|(set|change) my [time] (zone|timezone) to) {term}'],
    examples: ['my time zone is Europe/Berlin'],
    read: ({ term: zone }) => homeCall('zone', { zone }),
  },
]

const FORGET =
  /^(?:please )?(?:forget|remove|delete) (the (?:term|word|definition of) |what )?(.{1,60}?)(?: means)?[.!]?$/i

const ASKS_MEANING = /^(?:what|whats|who|define|explain)\b/i

/** The call for plain words that define, list or remove a team's own terms, such as "FOO means our order service". */
export function proposeTerm(
  { text, hasGaps, isCommand }: Message,
  { context: { library }, slos }: ReaderContext,
): Candidate | undefined {
  const line = oneLine(text)
  refuseSeveralDefinitions(text, library)
  const definition = parseDefinition(line, library)
  if (definition?.isSure && hasGaps)
    throw new Refusal(
      'not-plain-text',
      `I haven't saved ${definition.name}, because I can't keep mentions in a term. Say it again with the names written out.`,
      EXAMPLE,
    )
  // Only a sure definition in a plain message is saved at once. Any other is offered.
  if (definition?.isSure && !isCommand)
    return { call: conceptCall('term-save', { name: definition.name, meaning: definition.meaning }) }
  if (definition) return { call: conceptCall('term-offer', { name: definition.name, meaning: definition.meaning }) }
  if (OUR_TERMS.test(line)) return { call: conceptCall('term-list', {}) }
  // A name alone is left to the other readers, so that a term called "help" or "undo" takes no command away.
  if (ASKS_MEANING.test(line) && library.teamTerm(line)) return { call: conceptCall('show', { term: line }) }
  const [, saysTerm, name] = FORGET.exec(line) ?? []
  const term = name === undefined ? undefined : library.teamTerm(name)
  if (!term) return undefined
  // "Forget checkout" means the SLO if there is one of that name too.
  const isSlo = !saysTerm && slos.some((slo) => nameKey(slo.name) === term.key)
  return isSlo ? undefined : { call: conceptCall('term-remove', { name: term.title }) }
}

const WEEKLY_VALUES = { days: optional(days, ''), time: optional(timeOfDay, ''), zone: optional(zoneBeside, '') }

/** "Monthly" or "every month" makes it the monthly report, unless the weekly post is named too. */
export function isMonthly(text: string): boolean {
  const tokens = words(text)
  const saysEveryMonth = tokens.some(
    (word, at) => word === 'month' && ['every', 'each'].includes(tokens[at - 1] ?? ''),
  )
  return !tokens.includes('weekly') && (tokens.includes('monthly') || saysEveryMonth)
}

/** The schedule or the state that a sentence gives the weekly post or the monthly report. Without either, the call only shows it. */
export function weeklyCall({ text }: Message): Call {
  const isStopped = /\b(?:stop|off|no more|cancel|disable)\b/i.test(text)
  const state = /\b(?:pause|resume)\b/i.exec(text)?.[0] ?? (isStopped ? 'off' : undefined)
  const { raw, left: unread } = takeSpots(WEEKLY_VALUES, text, 'sentence')
  if (isMonthly(text) && !words(raw.days ?? '').some((word) => readDays(word))) {
    // The monthly report has no choice of day or time, and no pause. Its status says what can be done.
    const isPlain = !/\d/.test(text) && !limitIn(unread) && !raw.time && !raw.zone
    const turn = state ?? 'on'
    return sloCall('monthly', { turn: isPlain && ['on', 'off'].includes(turn) ? turn : undefined })
  }
  if (!state && !raw.days) return sloCall('weekly', { when: '' })
  // What limits the schedule goes along, so that the option refuses it by name.
  const limit = limitIn(state?.toLowerCase() === 'pause' ? text : unread)
  const parts = state ? [state, limit] : [raw.days, raw.time, raw.zone, limit]
  return sloCall('weekly', { when: parts.filter(Boolean).join(' ').replaceAll(';', ' ') })
}
