// The /quiz subcommands that hold the daily question back: pause, resume, skip and off.

import { quizCall, type Raw } from '../../../core/call.ts'
import type { Overwrite } from '../../../core/command.ts'
import type { Context } from '../../../core/context.ts'
import { needed, type OptionKind, optional } from '../../../core/option.ts'
import { bold, type Reply, text } from '../../../core/reply.ts'
import { dateText, nextDatesText } from '../../../core/schedule/recurrence.ts'
import { goAhead, subcommand } from '../../../core/subcommand.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { date, period, readDate } from '../../../values/dates.ts'
import { dateIn } from '../../../values/messages.ts'
import { withQuiz } from '../store.ts'
import {
  announcedChange,
  DAILY_EXAMPLE,
  replacedSettings,
  scheduleSubcommand,
  withAnnouncement,
  withOwnSchedule,
} from './change.ts'
import { longDate, NO_SCHEDULE, noScheduleReply, occurrenceSpans, scheduleReply } from './reply.ts'
import { findPost, getSchedule, nextDates, type ScheduleSettings, skipPost } from './schedule.ts'
import { leftOverRefusal } from './settings.ts'

/** Offers the same days a year later. In January, "23 Dec to 2 Jan" may be those that just ended or the next ones. */
function pastPauseRefusal(from: Temporal.PlainDate, until: Temporal.PlainDate, today: Temporal.PlainDate): Refusal {
  const yearsAhead = Math.max(0, until.until(today, { largestUnit: 'years' }).years) + 1
  const days = [from, until.subtract({ days: 1 })].map((day) => day.add({ years: yearsAhead }))
  const during = days.join(' to ')
  const [first, last] = days.map(longDate)
  const question = `Those days are over. Do you mean ${first === last ? first : `${first} to ${last}`}?`
  return new Refusal('past-date', question, `/quiz pause from ${during}`).offering([
    { label: 'Pause then', call: quizCall('pause', { during }) },
  ])
}

/** Refuses a sentence without the word "pause", so that the date in "quiz scores for December" pauses nothing. */
function checkPause(_: Raw, line: string, hasSlash: boolean): void {
  if (!hasSlash && !words(line).includes('pause')) throw leftOverRefusal(line)
}

/** The instant at which a day begins in a zone. Undefined if it has begun already. */
function startIfAhead(day: Temporal.PlainDate | undefined, zone: string, now: Temporal.Instant) {
  const start = day?.toZonedDateTime(zone).toInstant()
  return start && Temporal.Instant.compare(start, now) > 0 ? start : undefined
}

export const pause = scheduleSubcommand(
  {
    about: 'Pauses the daily question until you resume it, until a date, or between two dates',
    assistant: { kind: 'ask' },
    options: {
      until: optional(date, 'The day to start again, such as 7 January'),
      during: optional(period, 'The first and last day without a question, such as 23 Dec to 2 Jan, or next week'),
    },
    checkLine: checkPause,
    wording: { order: 'Pause the quiz' },
    example: '/quiz pause until next Monday',
  },
  'pause',
  ({ until: firstDayAfter, during }, old, { asker: { now } }): ScheduleSettings | undefined => {
    if (!old) return undefined
    if (firstDayAfter && during?.until)
      throw new Refusal('two-ends', 'That gives the pause two ends.', '/quiz pause from 23 Dec to 2 Jan')
    const end = firstDayAfter ?? during?.until
    const from = startIfAhead(during?.from, old.zone, now)
    const until = startIfAhead(end, old.zone, now)
    const endsInTime = until && Temporal.Instant.compare(until, from ?? now) > 0
    if (!end || endsInTime) return { ...old, pause: { from, until } }
    if (!firstDayAfter)
      throw pastPauseRefusal(during?.from ?? end, end, now.toZonedDateTimeISO(old.zone).toPlainDate())
    const why = `${end} isn't ${until ? 'after the start of the pause' : 'in the future'}.`
    throw new Refusal('past-date', `${why} Which day should I start again?`, '/quiz pause', [], 'until')
  },
)

export const resume = scheduleSubcommand(
  {
    about: 'Resumes the daily question after a pause',
    assistant: { kind: 'ask' },
    options: {},
    example: '/quiz resume',
  },
  'resume',
  (_, old) => old && { ...old, pause: undefined },
)

/** A date in the quiz's own zone. On a Monday, "Monday" is today. */
const quizDay: OptionKind<Temporal.PlainDate> = {
  ...date,
  async pin(typed, context) {
    const { asker } = context
    const schedule = await withQuiz(context, ({ store }) => getSchedule(store, asker, asker.now))
    const today = asker.now.toZonedDateTimeISO(schedule?.zone ?? 'UTC').toPlainDate()
    return readDate(typed, today, 'or today')?.toString() ?? typed
  },
}

/** In a sentence, a date may as well end a pause. The reader tells which. */
const typedDay: typeof quizDay = {
  name: date.name,
  read: date.read,
  pin: (typed, context) => quizDay.pin?.(typed, context) ?? typed,
  expects: 'one day, such as 1 Jan or friday',
  example: '/quiz skip 1 Jan',
  spot({ text: typed, origin }) {
    const written = typed.trim().replace(/^on /i, '')
    const day = origin === 'line' && dateIn(written)
    const from = typed.indexOf(written)
    return day ? [{ from, to: from + written.length, text: day }] : []
  },
}

const nothingToSkip = (day: Temporal.PlainDate | undefined): string =>
  `${day ? `No question is coming on ${dateText(day)}` : 'The quiz is paused'}, so there's nothing to skip.`

/** What `skip` and `omit` share. They only differ in how they read the day. */
const SKIPPING = {
  changes: true,
  example: '/quiz skip',
  effect: ({ day }: { readonly day?: Temporal.PlainDate | undefined }, context: Context) =>
    withOwnSchedule(context, async (old, store) => {
      const { asker } = context
      const post = old && (await findPost(store, asker, old, day))
      if (!post) throw new Refusal('nothing-to-skip', old ? nothingToSkip(day) : NO_SCHEDULE, '/quiz show')
      const next = (await nextDates(store, asker, old, asker.now, 4)).filter((each) => each.date !== post.date)
      return goAhead(`That skips only ${dateText(post.date)}.${nextDatesText(next.slice(0, 3))}`)
    }),
  run: ({ day }: { readonly day?: Temporal.PlainDate | undefined }, context: Context): Promise<Reply> =>
    withOwnSchedule(context, async (old, store) => {
      const { asker } = context
      if (!old) return noScheduleReply('skip', context)
      const post = await findPost(store, asker, old, day)
      if (!post) return scheduleReply('skip', old, context, [text(nothingToSkip(day))])
      const schedule = await skipPost(store, asker, old, post, asker.now)
      // The reply to a sentence has its list of dates behind a button.
      const next = day && context.isInWords ? `.${nextDatesText(schedule.next)}` : ''
      const lead = text(bold('Skipped:'), ' ', ...occurrenceSpans(post, old.zone), next)
      return withAnnouncement(
        scheduleReply('skip', schedule, context, [lead], { skipped: post }),
        context,
        quizCall('undo', { day: post.date }),
      )
    }),
} as const

export const skip = subcommand({
  ...SKIPPING,
  about: 'Skips the next daily question, or that of one day',
  assistant: { kind: 'ask' },
  options: { day: optional(typedDay, 'The day without a question, such as 1 Jan') },
})

export const omit = subcommand({
  ...SKIPPING,
  about: 'Skips the daily question on one day',
  hidden: 'askable',
  options: { day: needed(quizDay, 'The day without a question') },
})

export const off = subcommand({
  about: 'Stops the daily question here, and keeps the scores',
  assistant: { kind: 'ask' },
  changes: true,
  options: {},
  example: '/quiz off',
  effect: (_, context) =>
    withOwnSchedule(context, (old) => {
      if (!old) throw new Refusal('no-schedule', NO_SCHEDULE, DAILY_EXAMPLE)
      return { question: 'Should I stop the daily question here? Your scores stay.' }
    }),
  overwrites: async (_, context): Promise<Overwrite> => ({
    values: await withOwnSchedule(context, (old) => replacedSettings(old)),
  }),
  async run(_, context): Promise<Reply> {
    const { workspace, place } = context.asker
    const removed = await withOwnSchedule(
      context,
      async (old, store) => old && (await store.schedules.remove(workspace, place)) && old,
    )
    if (!removed) return noScheduleReply('off', context)
    const reply = noScheduleReply('off', context, "I've stopped the daily question here and kept your scores.")
    return announcedChange(reply, removed, undefined, context)
  },
})
