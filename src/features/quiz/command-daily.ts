// The /quiz subcommands of the daily question: set, show, pause, resume, skip and end it, and choose how hard it is.

import { quizCall, type Raw } from '../../core/call.ts'
import type { Overwrite, Subcommand } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import type { OptionKind } from '../../core/option.ts'
import { type Args, needed, type Options, optional } from '../../core/option.ts'
import { namesOf } from '../../core/people.ts'
import { bold, person, type Reply, text } from '../../core/reply.ts'
import { dateText, nextDatesText } from '../../core/schedule/recurrence.ts'
import { goAhead, subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import { zoneBeside } from '../../values/asker-zone.ts'
import { namedChoice } from '../../values/choice.ts'
import { date, period, readDate } from '../../values/dates.ts'
import { DAYS } from '../../values/day.ts'
import { dateIn } from '../../values/messages.ts'
import { onlyIfMentioned } from '../../values/phrases.ts'
import { days, timeOfDay } from '../../values/schedule.ts'
import { postingProblem, withOwnSchedule, withQuiz } from './command-context.ts'
import {
  type DailySchedule,
  findPost,
  getSchedule,
  nextDates,
  type ScheduleInput,
  saveSchedule,
  skipPost,
} from './daily-schedule.ts'
import { LEVELS } from './levels.ts'
import {
  NO_SCHEDULE,
  noScheduleReply,
  occurrenceSpans,
  type ScheduleAction,
  sameDayButton,
  scheduleReply,
  summary,
} from './schedule-reply.ts'
import { announced, announcedChange } from './schedule-undo.ts'
import { topics } from './topics.ts'
import { checkPause, checkTopics } from './typed-schedule.ts'

const EXAMPLE = '/quiz daily 09:00 Europe/Berlin weekdays'
const NOT_A_MEMBER = "I'm not a member here, so I can't post a daily question."

/** Works out the schedule that a call asks for, without saving it. Undefined if there's none to change. */
type Plan<O extends Options> = (
  args: Args<O>,
  old: DailySchedule | undefined,
  context: Context,
  raw: Raw,
) => Promise<ScheduleInput | undefined> | ScheduleInput | undefined

const LEADS: Partial<Record<ScheduleAction, string>> = { resume: 'The quiz is on.', set: 'Set.' }

const SETTINGS = ['time', 'zone', 'days', 'topics', 'level', 'revealTime'] as const

/** The settings that a new schedule replaces, or all of them if there is to be none. */
function replacedSettings(old: DailySchedule | undefined, wanted?: ScheduleInput): unknown[] {
  if (!old) return []
  return SETTINGS.filter((name) => old[name] && String(old[name]) !== String(wanted?.[name])).map((name) => old[name])
}

/** A subcommand that changes the schedule. The question before the change and the change itself come from the same plan, so they agree. */
export function scheduleSubcommand<const O extends Options>(
  declared: Pick<Subcommand, 'about' | 'hidden' | 'assistant' | 'checkLine' | 'wording'> & {
    options: O
    example: string
  },
  act: ScheduleAction,
  plan: Plan<O>,
): Subcommand<O> {
  async function planned(args: Args<O>, context: Context, raw: Raw) {
    const old = await withOwnSchedule(context, (schedule) => schedule)
    const wanted = await plan(args, old, context, raw)
    // There's room for one pause, so another must not end it without a word.
    const isReplaced = old?.pause && wanted?.pause !== old.pause && (old.pause.from ?? wanted?.pause?.from)
    return {
      old,
      wanted,
      replaced: [...replacedSettings(old, wanted), ...(isReplaced ? [old.pause] : [])],
      said: wanted && `${summary(wanted, context)}${isReplaced ? ' That cancels the pause that was set before.' : ''}`,
    }
  }
  return subcommand({
    ...declared,
    changes: true,
    async effect(args, context, raw) {
      const { asker } = context
      const { wanted, said } = await planned(args, context, raw)
      if (!wanted) throw new Refusal('no-schedule', NO_SCHEDULE, EXAMPLE)
      const next = await withQuiz(context, ({ store }) => nextDates(store, asker, wanted, asker.now))
      return goAhead(`${said}${nextDatesText(next)}`)
    },
    overwrites: async (args, context, raw): Promise<Overwrite> => ({
      values: (await planned(args, context, raw)).replaced,
    }),
    async run(args, context, raw): Promise<Reply> {
      const { asker } = context
      const { old, wanted, said } = await planned(args, context, raw)
      if (!wanted) return noScheduleReply(act, context)
      const schedule = await withQuiz(context, ({ store }) => saveSchedule(store, asker, wanted, asker.now))
      const problem = act === 'set' ? await postingProblem(context) : undefined
      const offer = !old && sameDayButton(schedule, context)
      const reply = scheduleReply(
        act,
        schedule,
        context,
        [
          text(bold(LEADS[act] ?? 'Done.'), ` ${said}`),
          ...(problem === undefined ? [] : [text(bold("I can't post here yet."), ` ${problem}`)]),
        ],
        { offer },
      )
      return announcedChange(reply, old, schedule, context)
    },
  })
}

const LEVEL = namedChoice('level', LEVELS, '/quiz level harder')
const OPTIONS = {
  time: needed(
    onlyIfMentioned(timeOfDay, /\b(?:quiz|questions?|trivia|ask(?:ing)? us)\b/i),
    'A time of day, such as 09:00',
  ),
  zone: optional(zoneBeside, 'A time zone such as Europe/Berlin (yours by default)'),
  days: optional(days, 'Such as weekdays, mon,wed,fri or weekdays except fri (every day by default)'),
  topics: optional(topics, 'Topics, separated by commas (all by default)'),
}
const CHANGES = {
  time: optional(timeOfDay, OPTIONS.time.about),
  zone: optional(zoneBeside, 'A time zone such as Europe/Berlin'),
  days: optional(days, 'Such as weekdays or mon,wed,fri. "except fri" and "plus sat" change the current days'),
  topics: optional(topics, 'Topics, separated by commas, or "all"'),
  level: optional(LEVEL, 'How hard: easier, harder, mixed'),
}

/** Takes what isn't given from `old`. Whoever set the schedule first stays its owner. */
async function withValues(
  args: Partial<Args<typeof CHANGES>>,
  old: Partial<ScheduleInput> = {},
  context: Context,
): Promise<ScheduleInput> {
  const { asker } = context
  // Nobody else could see or stop it, and it would begin once the bot is added.
  if (asker.cannotPost) throw new Refusal('barred', (await postingProblem(context)) ?? NOT_A_MEMBER, '/quiz practice')
  const { time = old.time, zone = old.zone ?? (await context.zones.get()), topics: about = old.topics ?? [] } = args
  const on = args.days?.(old.days ?? DAYS) ?? old.days ?? DAYS
  if (on.length === 0) throw new Refusal('no-days', 'That leaves no day for a question.', '/quiz pause')
  if (time === undefined) throw new Refusal('missing', 'At what time of day?', EXAMPLE, ['09:00', '12:00'], 'time')
  if (zone === undefined)
    throw new Refusal('missing', `${time} in which time zone?`, EXAMPLE, zoneBeside.likely, 'zone')
  const { bank } = await withQuiz(context, async (quiz) => quiz)
  if (about.length > 0 && !about.some((id) => bank.byTopic(id).length > 0))
    throw new Refusal('no-question', "I don't have any questions on those topics yet.", EXAMPLE)
  const { level = 'mixed', pause, setBy } = old
  // A question that has moved past its closing time stays open until the next one.
  const revealTime = old.revealTime && old.revealTime > time ? old.revealTime : undefined
  const settings = { time, zone, days: on, topics: about, level: args.level?.name ?? level, revealTime }
  return { ...settings, pause, setBy: setBy || asker.person }
}

export const daily = scheduleSubcommand(
  {
    about: 'Posts one question a day in this channel, at the time you choose',
    assistant: { kind: 'ask', usage: '09:00 [days=] [topics=]' },
    options: OPTIONS,
    checkLine: checkTopics,
    wording: { order: 'Schedule the quiz' },
    example: EXAMPLE,
  },
  'set',
  // It ends a pause, but not one that's still ahead.
  (args, old, context) =>
    withValues(
      args,
      old && { level: old.level, revealTime: old.revealTime, setBy: old.setBy, pause: old.pause?.from && old.pause },
      context,
    ),
)

function changeNamed(
  args: Partial<Args<typeof CHANGES>>,
  old: DailySchedule | undefined,
  context: Context,
  raw: Raw,
): Promise<ScheduleInput> {
  // Few teams want their quiz at night.
  const early = /^[1-6](?:[:.]\d\d)?(?=(?: ?o'clock)?$)/i.exec(raw.time ?? '')?.[0]
  if (early)
    throw new Refusal('missing', `Do you mean ${early}pm or ${early}am?`, EXAMPLE, [`${early}pm`, `${early}am`], 'time')
  // A pause with a reason is the bot's own, after failed posts, and a new schedule ends it.
  return withValues(args, old?.pause?.reason ? { ...old, pause: undefined } : old, context)
}
const CHANGE = { about: 'Changes the daily question here, and keeps what you leave out', example: '/quiz time 10:00' }
export const change = scheduleSubcommand(
  { ...CHANGE, hidden: 'askable', assistant: { kind: 'ask' }, options: CHANGES },
  'set',
  changeNamed,
)
/** "Change the quiz time" names no value, so the time is asked for. */
export const move = scheduleSubcommand(
  {
    ...CHANGE,
    hidden: 'plumbing',
    options: { ...CHANGES, time: needed(OPTIONS.time.kind, OPTIONS.time.about, 'At what time of day?') },
  },
  'set',
  changeNamed,
)

export const leaveOut = scheduleSubcommand(
  {
    about: 'Leaves topics out of the daily question, and keeps the others',
    hidden: 'askable',
    options: { topics: needed(topics, 'The topics to leave out, separated by commas') },
    example: EXAMPLE,
  },
  'set',
  ({ topics: unwanted }, old, context) => {
    if (!old) return undefined
    const before = old.topics.length > 0 ? old.topics : context.library.topics.map(({ id }) => id)
    // An empty list stands for all topics.
    const left = unwanted.length > 0 ? before.filter((id) => !unwanted.includes(id)) : []
    if (left.length === 0) throw new Refusal('no-question', 'That leaves no topic for a question.', '/quiz pause')
    return withValues({ topics: left }, old, context)
  },
)

export const level = scheduleSubcommand(
  {
    about: 'Makes the questions in this channel easier or harder',
    assistant: { kind: 'ask', usage: 'easier/harder' },
    options: {
      level: needed(
        {
          ...LEVEL,
          takesWords: true,
          likely: LEVELS.map(({ name }) => name),
        },
        'easier, harder or mixed',
        'Do you want easier, harder or mixed questions?',
      ),
    },
    wording: { order: "Change the quiz's level" },
    example: '/quiz level harder',
  },
  'level',
  (args, old) => old && { ...old, level: args.level.name },
)

export const show = subcommand({
  about: 'Shows when the next daily questions come',
  assistant: { kind: 'read' },
  options: {},
  example: '/quiz show',
  async run(_, context) {
    const { asker } = context
    const schedule = await withQuiz(context, ({ store }) => getSchedule(store, asker, asker.now))
    if (!schedule) return noScheduleReply('show', context)
    const names = await namesOf(asker, schedule.setBy === '' ? [] : [schedule.setBy])
    const [next] = schedule.next
    const by = names.get(schedule.setBy)
    return scheduleReply('show', schedule, context, [
      text(
        next && `The next one is on ${dateText(next.date)}. `,
        summary(schedule, context),
        ...(by === undefined ? [] : [' Set by ', person(by), '.']),
      ),
    ])
  },
})

/** In January, "23 Dec to 2 Jan" may be the days that just ended or the next ones, so the next ones are only offered. */
function pastPause(from: Temporal.PlainDate, until: Temporal.PlainDate, today: Temporal.PlainDate): Refusal {
  const years = Math.max(0, until.until(today, { largestUnit: 'years' }).years) + 1
  const days = [from, until.subtract({ days: 1 })].map((day) => day.add({ years }))
  const during = days.join(' to ')
  const [first, last] = days.map((day) => day.toLocaleString('en-GB', { dateStyle: 'long' }))
  const question = `Those days are over. Do you mean ${first === last ? first : `${first} to ${last}`}?`
  return new Refusal('past-date', question, `/quiz pause from ${during}`).offering([
    { label: 'Pause then', call: quizCall('pause', { during }) },
  ])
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
  ({ until: given, during }, old, { asker }): ScheduleInput | undefined => {
    if (!old) return undefined
    if (given && during?.until)
      throw new Refusal('two-ends', 'That gives the pause two ends.', '/quiz pause from 23 Dec to 2 Jan')
    const ahead = (day: Temporal.PlainDate | undefined): Temporal.Instant | undefined => {
      const start = day?.toZonedDateTime(old.zone).toInstant()
      return start && Temporal.Instant.compare(start, asker.now) > 0 ? start : undefined
    }
    const end = given ?? during?.until
    const [from, until] = [ahead(during?.from), ahead(end)]
    if (end && (!until || (from && Temporal.Instant.compare(until, from) <= 0))) {
      const why = `${end} isn't ${until ? 'after the start of the pause' : 'in the future'}.`
      if (!given) throw pastPause(during?.from ?? end, end, asker.now.toZonedDateTimeISO(old.zone).toPlainDate())
      throw new Refusal('past-date', `${why} Which day should I start again?`, '/quiz pause', [], 'until')
    }
    return { ...old, pause: { from, until } }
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
  async pin(said, context) {
    const { asker } = context
    const schedule = await withQuiz(context, ({ store }) => getSchedule(store, asker, asker.now))
    const today = asker.now.toZonedDateTimeISO(schedule?.zone ?? 'UTC').toPlainDate()
    return readDate(said, today, 'or today')?.toString() ?? said
  },
}

/** In a sentence, a date may as well end a pause. The reader tells which. */
const typedDay: typeof quizDay = {
  name: date.name,
  read: date.read,
  pin: (said, context) => quizDay.pin?.(said, context) ?? said,
  expects: 'one day, such as 1 Jan or friday',
  example: '/quiz skip 1 Jan',
  spot({ text: said, origin }) {
    const written = said.trim().replace(/^on /i, '')
    const day = origin === 'line' && dateIn(written)
    const from = said.indexOf(written)
    return day ? [{ from, to: from + written.length, text: day }] : []
  },
}

const nothingToSkip = (day: Temporal.PlainDate | undefined): string =>
  `${day ? `No question is coming on ${dateText(day)}` : 'The quiz is paused'}, so there's nothing to skip.`

const skipping = {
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
      return announced(
        scheduleReply('skip', schedule, context, [lead], { skipped: post }),
        context,
        quizCall('undo', { day: post.date }),
      )
    }),
} as const

export const skip = subcommand({
  ...skipping,
  about: 'Skips the next daily question, or that of one day',
  assistant: { kind: 'ask' },
  options: { day: optional(typedDay, 'The day without a question, such as 1 Jan') },
})

export const omit = subcommand({
  ...skipping,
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
      if (!old) throw new Refusal('no-schedule', NO_SCHEDULE, EXAMPLE)
      return { question: 'Should I stop the daily question here? Your scores stay.' }
    }),
  overwrites: async (_, context): Promise<Overwrite> => ({
    values: await withOwnSchedule(context, (old) => replacedSettings(old)),
  }),
  async run(_, context): Promise<Reply> {
    const { workspace, place } = context.asker
    const was = await withOwnSchedule(
      context,
      async (old, store) => old && (await store.schedules.remove(workspace, place)) && old,
    )
    if (!was) return noScheduleReply('off', context)
    const reply = noScheduleReply('off', context, "I've stopped the daily question here and kept your scores.")
    return announcedChange(reply, was, undefined, context)
  },
})
