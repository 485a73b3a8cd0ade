// The plain forms for the quiz, a team's terms and a person's time zone.

import { askToConfirm } from '../../core/ask-first.ts'
import { type Call, homeCall, quizCall } from '../../core/call.ts'
import type { ReaderContext } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import { whyCall } from '../../features/quiz/commands/why.ts'
import { topicNamed } from '../../features/quiz/focus.ts'
import { readDate } from '../../values/dates.ts'
import { todayOf } from '../../values/day.ts'
import { dateIn } from '../../values/messages.ts'
import { isAwayFromQuiz } from '../thread.ts'
import type { PlainForm } from './form.ts'
import { proposeTerm } from './team-terms.ts'

const DAILY = '/quiz daily 09:00'
const quizOrder = (does: string, template: string, example: string, read: PlainForm['read']): PlainForm => ({
  does,
  templates: [template],
  examples: [example],
  after: DAILY,
  read,
})

const meansQuiz = ({ text }: Message, { thread }: ReaderContext): boolean =>
  !isAwayFromQuiz(thread) || /quiz|day/i.test(text)

function whichQuestion({ text }: Message): 'daily' | 'closed' | 'latest' {
  if (/yesterday/i.test(text)) return 'daily'
  return /last|previous/i.test(text) ? 'closed' : 'latest'
}

/** "No more Raft questions" names one term, and its whole topic would go. That's worth a question. */
export function withoutTopic(name: string, { context: { library } }: ReaderContext): Candidate {
  const topic = library.topic(topicNamed(name, library) ?? '')
  const call = quizCall('leave-out', { topics: topic?.id })
  const found = library.look(name)
  if (found.type !== 'entry' || found.entry.type === 'topic' || found.entry.title === topic?.title) return { call }
  const question = `I can only leave out whole topics. Should I leave out ${topic?.title}, which has ${found.entry.title} in it?`
  return { call, ask: askToConfirm(question, call) }
}

function termCall(text: string, message: Message, readerContext: ReaderContext, form: string): Call | undefined {
  const calls = [message.text, text].map((each) => proposeTerm({ ...message, text: each }, readerContext)?.call)
  return calls.findLast((call) => call?.form === form)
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
    read: ({ topic = '' }, _, readerContext) => withoutTopic(topic, readerContext),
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
    read: ({ letter }, message, readerContext) =>
      letter || meansQuiz(message, readerContext) ? whyCall(whichQuestion(message), letter?.toLowerCase()) : undefined,
  },
  {
    does: 'Offers to report a quiz question',
    templates: [
      "(that|this|the|yesterday's|today's) (quiz|[quiz] question) (is|was|seems) [a bit|really] (unfair|wrong|ambiguous|misleading|unclear|outdated)",
    ],
    examples: ['that question was unfair'],
    after: DAILY,
    read: (_, message, readerContext) =>
      meansQuiz(message, readerContext) ? quizCall('complain', { which: whichQuestion(message) }) : undefined,
  },
  {
    does: "Saves a team's term",
    templates: ['[remember [that|:]] {term} (means|also means|stands for|is short for) [:] {text}'],
    examples: ['FOO means our order service'],
    read: ({ term = '' }, message, readerContext) =>
      termCall(message.text.slice(message.text.indexOf(term)), message, readerContext, 'term-save'),
  },
  {
    does: 'Removes it',
    templates: ['forget {term}'],
    examples: ['forget FOO'],
    after: 'FOO means our order service',
    read: ({ term }, message, readerContext) => termCall(`forget ${term}`, message, readerContext, 'term-remove'),
  },
  {
    does: 'Sets your time zone',
    templates: ['(my [time] (zone|timezone) is|(set|change) my [time] (zone|timezone) to) {term}'],
    examples: ['my time zone is Europe/Berlin'],
    read: ({ term: zone }) => homeCall('zone', { zone }),
  },
]
