// The /quiz command: its subcommands and aliases, and the plain words that mean them.
//
// The quiz asks multiple-choice questions on the library's topics. "/quiz daily 09:00 weekdays" posts one each morning, everybody answers
// in private, and the next post reveals the answer. daily/ has the schedule, posting/ sends and edits the posts, and commands/ has the
// rest: asking now, answering, practice and scores.

import { z } from 'zod'
import {
  type Alias,
  alias,
  EDIT,
  maybe,
  REMOVE,
  REST,
  SHOW,
  slot,
  TEXT,
  TURN_OFF,
  TURN_ON,
  wordOf,
} from '../../core/alias.ts'
import { quizCall, type SubcommandName } from '../../core/call.ts'
import { command } from '../../core/command.ts'
import { usageCall } from '../../core/grammar/aliases.ts'
import { buttons, code, type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { readDays, readTimeOfDay } from '../../values/schedule.ts'
import { privacy, privacyAnswer } from '../privacy/command.ts'
import { answer, markAnswer, now, postedAnswer } from './commands/ask.ts'
import { board, boardAnswer, me, reachedAnswer, topics, topicsAnswer } from './commands/people.ts'
import { mistakes, next, noMistakesAnswer, practice } from './commands/practice.ts'
import { complain, offerLevel, stuck, why, whyAnswer } from './commands/why.ts'
import { undo } from './daily/change.ts'
import { off, omit, pause, resume, skip } from './daily/pause.ts'
import { scheduleAnswer } from './daily/reply.ts'
import { change, daily, leaveOut, level, move, reveal, show, WITH_NEXT } from './daily/settings.ts'
import { levelNamed, subjectNamed } from './focus.ts'
import { questionShown } from './messages.ts'

const USAGE = [
  '/quiz practice',
  '/quiz now',
  '/quiz daily 09:00 Europe/Berlin weekdays',
  '/quiz time 10:00',
  '/quiz reveal 16:00',
  '/quiz status',
  '/quiz stats',
  '/quiz board',
  '/quiz pause',
  '/quiz answer B',
]

const LETTER = wordOf(['a', 'b', 'c', 'd'])
const COUNT = slot((text) => /^[1-9]\d?$/.test(text))
const TIME = slot((text, known) => readTimeOfDay(text) !== undefined || COUNT.fits(text, known))
const DAYS = slot((text) => readDays(text) !== undefined)
const LEVEL = slot((text) => levelNamed(text) !== undefined)
const SUBJECT = slot((text, { library }) => library !== undefined && subjectNamed(text, library) !== undefined)
const SET = ['set', ...EDIT, '']
const OR_DAILY = ['daily', 'schedule', '']

/** The verbs of /quiz, such as "status", "time 10:00" and "answer B". The first alias that matches wins. */
const ALIASES: readonly Alias[] = [
  alias([OR_DAILY, [...SHOW, 'schedule', 'settings']], '/quiz show'),
  alias(
    [
      ['my', ''],
      ['stats', 'score', 'streak', 'results', 'progress'],
    ],
    '/quiz me',
  ),
  alias([['leaderboard', 'scoreboard', 'scores', 'ranking', 'top'], REST], (span) => `/quiz board ${span}`),
  alias([SHOW, 'topics'], '/quiz topics'),

  alias([['answer', ''], LETTER], (choice) => quizCall('answer', { choice })),
  alias([['answer', 'explain']], () => quizCall('why')),
  alias(
    [
      ['show', ''],
      ['answer', 'reveal', 'solution'],
    ],
    () => quizCall('answer', { choice: 'none' }),
  ),
  alias(['answer', slot((text) => text.length < 3)], (choice) => quizCall('answer', { choice })),
  alias([['hint', 'clue']], () => quizCall('stuck')),
  alias([['play', 'question', 'random', 'new', 'another', 'practise'], maybe(SUBJECT)], (topics) =>
    quizCall('next', { topics }),
  ),
  alias([['me', 'start', 'topic'], ['on', 'about', ''], SUBJECT], (topics) => quizCall('practice', { topics })),
  alias([COUNT, 'questions', REST], (count, rest) => `/quiz practice ${count} ${rest}`),
  alias([COUNT], (count) => ({
    question: `Do you want a round of ${count} questions, or another time for the daily one?`,
    choices: { 'Start the round': quizCall('practice', { count }), 'Change the time': quizCall('move') },
  })),
  alias([LEVEL], (level) => quizCall('offer-level', { level })),
  alias(['start'], () => ({
    question: 'Do you want a question for yourself, one for everybody now, or one every day?',
    choices: { 'For me': '/quiz practice', 'For everybody': '/quiz now', 'Every day': '/quiz resume' },
  })),

  alias([SET, ['reveal', 'close'], ['at', ''], TIME], (time) => quizCall('reveal', { time })),
  alias(['reveal', [WITH_NEXT, ...TURN_OFF]], () => quizCall('reveal', { time: WITH_NEXT })),
  alias([SET, 'time'], () => quizCall('move')),
  alias([SET, 'time', ['to', ''], TIME], (time) => quizCall('change', { time })),
  alias([SET, ['time', 'schedule', 'start'], ['at', ''], TIME, REST], (time, rest) => `/quiz change ${time} ${rest}`),
  alias([['set', 'start', 'schedule'], 'daily', REST], (rest) => `/quiz daily ${rest}`),
  alias([SET, ['days', 'weekly', 'schedule'], DAYS, REST], (days, rest) => `/quiz change ${days} ${rest}`),
  alias([SET, ['zone', 'timezone', 'tz'], TEXT], (zone) => quizCall('change', { zone })),
  alias([SET, 'difficulty', REST], (level) => `/quiz level ${level}`),
  alias([SET, 'topics', SUBJECT], (topics) => ({
    confirm: quizCall('change', { topics }),
    choices: { 'Only practise it': quizCall('practice', { topics }) },
  })),
  alias([SET, 'topics', slot((text) => text.includes(','))], (topics) => ({
    confirm: quizCall('change', { topics }),
  })),
  alias([['set', ''], TIME], (time) => ({ confirm: quizCall('change', { time }) })),
  alias([OR_DAILY, TURN_ON], '/quiz resume'),
  alias(['daily', wordOf(['pause', 'resume', 'skip'])], (name) => `/quiz ${name}`),
  alias(['off'], '/quiz off'),
  // Somebody who is practising may only want to stop that.
  alias([OR_DAILY, [...TURN_OFF, ...REMOVE, 'end'], OR_DAILY], () => ({ confirm: '/quiz off' })),
  alias(['undo'], '/nines undo'),
  alias(['undo', TEXT], () => usageCall('quiz')),
  alias(['privacy', SHOW], '/quiz privacy'),
]

const help = subcommand({
  about: 'Says what can be done with the quiz',
  hidden: 'fixed',
  options: {},
  run(_, { typed, button }): Reply {
    const line = (example: string) => code(typed(`/quiz ${example}`))
    const open = (label: string, name: SubcommandName<'quiz'>) => button(label, quizCall(name))
    return {
      blocks: [
        text(
          "I haven't changed anything. You can set the quiz's days, pauses and level, for example ",
          ...[line('daily 09:00 weekdays except fri'), ', ', line('pause next week'), ' or ', line('level harder')],
          ".\nYou can't add your own questions in chat, but whoever runs me can add them as files.",
        ),
        ...buttons([open('Schedule', 'show'), open('Board', 'board'), open('Weak topics', 'topics')]),
      ],
      answer: { type: 'quiz-help' },
    }
  },
})

export const quiz = command({
  name: 'quiz',
  about: 'A daily question for your channel, private practice and a scoreboard',
  usual: 'show',
  subcommands: {
    show,
    daily,
    now,
    practice,
    mistakes,
    me,
    board,
    topics,
    pause,
    resume,
    skip,
    off,
    level,
    reveal,
    privacy,
    answer,
    change,
    move,
    omit,
    'leave-out': leaveOut,
    why,
    complain,
    next,
    stuck,
    'offer-level': offerLevel,
    help,
    undo,
  },
  asked: {
    show: [
      'quiz',
      'the quiz',
      'when is the next quiz question due',
      'when is the next quiz question',
      'when is the next quiz',
      'when does the daily quiz come',
      'is there a daily quiz here',
      'show the quiz schedule',
      'what is the quiz schedule',
    ],
    daily: [
      'post a quiz question every day',
      'start a daily quiz',
      'set up a daily quiz',
      'schedule the quiz for a time',
      'give us a quiz question every morning',
      'move the quiz to another time',
    ],
    now: ['ask us a quiz question', 'post a quiz question now', 'give us a quiz question', 'quiz question please'],
    practice: ['let me practise', 'give me a practice question', 'practise quiz questions'],
    me: ['what is my streak', 'show my quiz streak', 'my quiz streak', 'my quiz results'],
    board: [
      'who is leading the quiz',
      'show the quiz board',
      'show the quiz leaderboard',
      'quiz ranking',
      'who has the most right quiz answers',
    ],
    topics: [
      'which topics is the team weak on',
      'what are our weak topics',
      'show our weakest quiz topics',
      'which quiz topics do we get wrong',
    ],
    level: [
      'make the quiz harder',
      'make the quiz easier',
      'make the quiz questions harder',
      'make the quiz questions easier',
    ],
    pause: ['pause the quiz', 'pause the daily quiz'],
    resume: ['resume the quiz', 'resume the daily quiz', 'unpause the quiz'],
    skip: [
      'skip the next quiz question',
      'skip the quiz tomorrow',
      'no quiz question tomorrow',
      'skip the next quiz',
    ],
    off: [
      'stop the daily quiz',
      'turn off the quiz',
      'turn the daily quiz off',
      'end the quiz here',
      'switch off the quiz',
    ],
    privacy: [
      'take me off the quiz board',
      'remove me from the quiz leaderboard',
      'hide me from the quiz board',
      'leave the quiz board',
      'what do you store about me',
      'what is kept on me',
      'delete my quiz answers',
    ],
  },
  aliases: ALIASES,
  usage: USAGE,
  examples: [
    '/quiz daily 09:00 Europe/Berlin weekdays',
    '/quiz now availability',
    '/quiz practice',
    '/quiz board month',
    '/quiz daily 9am Europe/London mon,wed,fri availability, security',
    '/quiz pause from 23 Dec to 2 Jan',
    '/quiz pause until next Monday',
    '/quiz level harder',
    '/quiz me',
    '/quiz practice quorum hard',
    '/quiz mistakes',
    '/quiz privacy off',
    '/quiz',
  ],
  answer: z.discriminatedUnion('type', [
    scheduleAnswer,
    postedAnswer,
    questionShown,
    markAnswer,
    boardAnswer,
    topicsAnswer,
    reachedAnswer,
    privacyAnswer,
    whyAnswer,
    noMistakesAnswer,
    z.strictObject({ type: z.literal('quiz-help') }),
  ]),
})
