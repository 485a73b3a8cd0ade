// Renders the daily question's schedule: its time, the next posts, and buttons to change it.

import { z } from 'zod'
import { quizCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import {
  type Block,
  type Button,
  buttons,
  code,
  compact,
  list,
  type Maybe,
  type Reply,
  type Span,
  spans,
  text,
} from '../../../core/reply.ts'
import type { Occurrence } from '../../../core/schedule/recurrence.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { zoneLabel } from '../../../lib/format/time-names.ts'
import { DAYS } from '../../../values/day.ts'
import { writeDays } from '../../../values/schedule.ts'
import type { DailySchedule, ScheduleSettings } from './schedule.ts'

export const scheduleAnswer = z.strictObject({
  type: z.literal('quiz-schedule'),
  act: z.enum(['show', 'set', 'pause', 'resume', 'skip', 'off', 'level']),
  schedule: z
    .strictObject({
      time: z.string(),
      zone: z.string(),
      days: z.string(),
      topics: z.array(z.string()),
      level: z.enum(['easier', 'mixed', 'harder']),
      /** Set if a question closes on its own day. */
      revealTime: z.string().optional(),
      paused: z.boolean(),
      /** Set while a planned pause is still ahead. */
      pausedFrom: z.string().nullable(),
      pausedUntil: z.string().nullable(),
    })
    .nullable(),
  next: z.array(z.string()),
  skipped: z.string().nullable(),
})
export type ScheduleAction = z.infer<typeof scheduleAnswer>['act']
type ScheduleReply = Reply<z.infer<typeof scheduleAnswer>>

export const NO_SCHEDULE = "There's no daily question here."

/** Names the topics that are in, or the few that are out. */
function topicsText(ids: readonly string[], library: Context['library']): string {
  const leftOut = library.topics.filter(({ id }) => !ids.includes(id)).map(({ title }) => title)
  if (ids.length === 0 || leftOut.length === 0) return 'all topics'
  if (leftOut.length < ids.length) return `all topics except ${leftOut.join(', ')}`
  return ids.map((id) => library.topic(id)?.title ?? id).join(', ')
}

const daysText = ({ days }: ScheduleSettings): string =>
  writeDays(days)
    .replace(/\b[a-z]{3}\b/g, capitalized)
    .replace('-', ' to ')
    .replaceAll(',', ', ')

export const longDate = (day: Temporal.PlainDate): string => day.toLocaleString('en-GB', { dateStyle: 'long' })
const throughText = (until: Temporal.PlainDate): string => `through ${longDate(until.subtract({ days: 1 }))}`

const pauseDays = ({ pause, zone }: ScheduleSettings): (Temporal.PlainDate | undefined)[] =>
  [pause?.from, pause?.until].map((at) => at?.toZonedDateTimeISO(zone).toPlainDate())

/** "One question at 09:00 Berlin time, weekdays, from all topics.", with a pause that's on or ahead. */
export function describeSchedule(schedule: ScheduleSettings, { library }: Context): string {
  const { time, zone, topics, level, revealTime, pause } = schedule
  const question = level === 'mixed' ? 'question' : `${level} question`
  const closing = revealTime ? ` It closes at ${revealTime}, and its thread then gets the answer.` : ''
  const usual = `${question} at ${time} ${zoneLabel(zone)}, ${daysText(schedule)}, from ${topicsText(topics, library)}.${closing}`
  if (!pause) return `One ${usual}`
  const [from, until] = pauseDays(schedule)
  if (from) return `One ${usual} Paused from ${longDate(from)} ${until ? throughText(until) : 'until you resume it'}.`
  if (pause.reason) return `Paused: ${pause.reason}. After that, one ${usual}`
  return `Paused until ${until ? longDate(until) : 'you resume it'}. After that, one ${usual}`
}

/** The old settings that a new schedule doesn't have, as in "09:00 Berlin time, weekdays". */
export function replacedText(
  old: ScheduleSettings,
  saved: ScheduleSettings | undefined,
  { library }: Context,
): string {
  function phrasesOf(schedule: ScheduleSettings): string[] {
    const { time, zone, topics, level, revealTime, pause } = schedule
    const [from, until] = pauseDays(schedule)
    const paused = compact([
      pause ? 'paused' : 'no pause',
      from && `from ${longDate(from)}`,
      until && throughText(until),
    ])
    return [
      `${time} ${zoneLabel(zone)}`,
      daysText(schedule),
      topicsText(topics, library),
      `${level} questions`,
      ...compact([revealTime ? `closing at ${revealTime}` : saved?.revealTime && 'open until the next question']),
      paused.join(' '),
    ]
  }
  const kept = saved ? phrasesOf(saved) : []
  return phrasesOf(old)
    .filter((phrase) => !kept.includes(phrase))
    .join(', ')
}

/** When a post is due, in the zone of the schedule and in the reader's. */
export const occurrenceSpans = ({ date: day, at }: Occurrence, zone: string): Span[] => {
  const local = at.toZonedDateTimeISO(zone)
  const time = local.toPlainTime().toString({ smallestUnit: 'minute' })
  const dayName = Temporal.PlainDate.from(day).toLocaleString('en-GB', {
    weekday: 'short',
    day: 'numeric',
    month: 'short',
    year: 'numeric',
  })
  return [
    ...spans(`${dayName}, ${time} ${zoneLabel(zone)} (`),
    { kind: 'time', at: at.epochMilliseconds },
    ...spans(')'),
  ]
}

const USUAL_CLOSING = '16:00'
/** A later question would leave people under three hours. */
const LATEST_FOR_USUAL = '13:00'

/** Offers to close questions on their own day, so that the team can talk about the answer while it's fresh. */
export const sameDayButton = ({ time }: ScheduleSettings, context: Context): Maybe<Button> =>
  time <= LATEST_FOR_USUAL &&
  context.button(`Reveal at ${USUAL_CLOSING}`, quizCall('reveal', { time: USUAL_CLOSING }))

/** The likeliest next change: ending a pause, leaving out the weekends of a new schedule, or else a pause. */
function changeButton(act: ScheduleAction, schedule: ScheduleSettings, context: Context): Button | undefined {
  const { time, zone, days, topics, pause } = schedule
  if (pause) return context.button(pause.from ? 'Cancel the pause' : 'Resume', quizCall('resume'))
  if (act !== 'set' || days.length !== DAYS.length) return context.button('Pause', quizCall('pause'))
  return context.button(
    'Weekdays only',
    quizCall('daily', { time, zone, days: 'weekdays', topics: topics.join(', ') }),
  )
}

export function scheduleReply(
  act: ScheduleAction,
  schedule: DailySchedule,
  context: Context,
  lead: Block[],
  { skipped, offer }: { readonly skipped?: Occurrence; readonly offer?: Maybe<Button> } = {},
): ScheduleReply {
  const { next, time, zone, topics, level, revealTime, pause, days } = schedule
  return {
    blocks: [
      ...lead,
      ...(next.length > 0 ? [text('Coming up:'), list(next.map((each) => occurrenceSpans(each, zone)))] : []),
      // With Undo, that makes three.
      ...buttons([changeButton(act, schedule, context), offer || context.button('Ask one now', quizCall('now'))]),
    ],
    answer: {
      type: 'quiz-schedule',
      act,
      schedule: {
        time,
        zone,
        days: writeDays(days),
        topics: [...topics],
        level,
        ...(revealTime && { revealTime }),
        paused: pause !== undefined && !pause.from,
        pausedFrom: pause?.from?.toString() ?? null,
        pausedUntil: pause?.until?.toString() ?? null,
      },
      next: next.map(({ at }) => at.toString()),
      skipped: skipped?.date ?? null,
    },
    again: quizCall('show'),
  }
}

export function noScheduleReply(act: ScheduleAction, context: Context, lead = NO_SCHEDULE): ScheduleReply {
  return {
    blocks: [
      text(lead, ' Set one with ', code(context.typed('/quiz daily 09:00 Europe/Berlin weekdays')), '.'),
      ...buttons([
        context.button('Weekdays at 09:00', quizCall('daily', { time: '09:00', days: 'weekdays' })),
        context.button('Ask one now', quizCall('now')),
        context.button('Practise', quizCall('practice')),
      ]),
    ],
    answer: { type: 'quiz-schedule', act, schedule: null, next: [], skipped: null },
    again: quizCall('show'),
  }
}
