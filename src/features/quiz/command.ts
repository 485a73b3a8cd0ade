// The /quiz command: its subcommands, examples, and the plain words that mean them.

import { z } from 'zod'
import { quizCall, type SubcommandName } from '../../core/call.ts'
import { command } from '../../core/command.ts'
import { buttons, code, type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { privacy, privacyAnswer } from '../privacy/command.ts'
import { ALIASES, USAGE } from './aliases.ts'
import { answer, markAnswer, now, postedAnswer } from './command-ask.ts'
import { change, daily, leaveOut, level, move, off, omit, pause, resume, show, skip } from './command-daily.ts'
import { board, boardAnswer, me, reachedAnswer, topics, topicsAnswer } from './command-people.ts'
import { mistakes, next, noMistakesAnswer, practice } from './command-practice.ts'
import { reveal } from './command-reveal.ts'
import { complain, offerLevel, stuck, why, whyAnswer } from './command-why.ts'
import { questionShown } from './messages.ts'
import { scheduleAnswer } from './schedule-reply.ts'
import { undo } from './schedule-undo.ts'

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
    skip: ['skip the next quiz question', 'skip the quiz tomorrow', 'no quiz question tomorrow', 'skip the next quiz'],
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
