// The /quiz subcommands that set and show the daily question: its time, days, topics, level and closing time.

import type { Raw } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { GuessedName } from '../../../core/grammar/subcommand-names.ts'
import { type Args, needed, optional } from '../../../core/option.ts'
import { namesOf } from '../../../core/people.ts'
import { person, text } from '../../../core/reply.ts'
import { dateText } from '../../../core/schedule/recurrence.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import { zoneBeside } from '../../../values/asker-zone.ts'
import { DAYS } from '../../../values/day.ts'
import type { ValueKind } from '../../../values/kind.ts'
import { onlyIfMentioned } from '../../../values/phrases.ts'
import { days, timeOfDay } from '../../../values/schedule.ts'
import { namedChoice } from '../../../values/simple-kinds.ts'
import { namesDay, valuesIn } from '../../../values/values.ts'
import { LEVELS, topics } from '../focus.ts'
import { postingProblem, withQuiz } from '../store.ts'
import { DAILY_EXAMPLE, scheduleSubcommand } from './change.ts'
import { describeSchedule, noScheduleReply, scheduleReply } from './reply.ts'
import { type DailySchedule, getSchedule, type ScheduleSettings } from './schedule.ts'

const NOT_A_MEMBER = "I'm not a member here, so I can't post a daily question."

const CHANGING_WORDS =
  'skip exclude excluding except without no not never out off morning mornings afternoon afternoons evening evenings night nights'.split(
    ' ',
  )
const TYPED_EXAMPLE = '/quiz daily 21:00 weekdays'

export const leftOverRefusal = (words: string): Refusal =>
  new GuessedName('left-over', `I can't fit ${quoted(words)} into a schedule.`, TYPED_EXAMPLE)

/**
 * Refuses left-over words that aren't topics, as in "quiz us on Mondays at 4pm". As a topic, the "skip" of "skip weekends" would
 * leave weekends only.
 */
function checkTopics({ topics: leftOver = '' }: Raw, line: string, hasSlash: boolean): void {
  const isFiller = (word: string): boolean => isStop(word) && !['and', 'all', 'about'].includes(word)
  const isSentence = !line.startsWith('daily') || words(leftOver).some(isFiller)
  if (!hasSlash && leftOver !== '' && isSentence) throw leftOverRefusal(leftOver)
  if (line.includes('topics=')) return
  const values = valuesIn(leftOver)
  if (values.some(({ kind }) => kind === 'time'))
    throw new Refusal('too-many', 'I can only post once a day, so give me one time.', TYPED_EXAMPLE)
  const lowerWords = leftOver.toLowerCase().split(/[\s,]+/)
  if (values.some(namesDay) || lowerWords.some((word) => CHANGING_WORDS.includes(word)))
    throw leftOverRefusal(leftOver)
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

/** Fills in the settings that a call leaves out from `old`, and checks them. Whoever set the schedule first stays its owner. */
async function completeSettings(
  args: Partial<Args<typeof CHANGES>>,
  old: Partial<ScheduleSettings> = {},
  context: Context,
): Promise<ScheduleSettings> {
  const { asker } = context
  // Nobody else could see or stop it, and it would begin once the bot is added.
  if (asker.cannotPost) throw new Refusal('barred', (await postingProblem(context)) ?? NOT_A_MEMBER, '/quiz practice')
  const time = args.time ?? old.time
  const zone = args.zone ?? old.zone ?? (await context.zones.get())
  const topicIds = args.topics ?? old.topics ?? []
  const oldDays = old.days ?? DAYS
  const newDays = args.days?.(oldDays) ?? oldDays
  if (newDays.length === 0) throw new Refusal('no-days', 'That leaves no day for a question.', '/quiz pause')
  if (time === undefined)
    throw new Refusal('missing', 'At what time of day?', DAILY_EXAMPLE, ['09:00', '12:00'], 'time')
  if (zone === undefined)
    throw new Refusal('missing', `${time} in which time zone?`, DAILY_EXAMPLE, zoneBeside.likely, 'zone')
  const { bank } = await withQuiz(context, async (quiz) => quiz)
  if (topicIds.length > 0 && !topicIds.some((id) => bank.byTopic(id).length > 0))
    throw new Refusal('no-question', "I don't have any questions on those topics yet.", DAILY_EXAMPLE)
  const { level = 'mixed', pause, setBy } = old
  // A question that has moved past its closing time stays open until the next one.
  const revealTime = old.revealTime && old.revealTime > time ? old.revealTime : undefined
  const settings = { time, zone, days: newDays, topics: topicIds, level: args.level?.name ?? level, revealTime }
  return { ...settings, pause, setBy: setBy || asker.person }
}

export const daily = scheduleSubcommand(
  {
    about: 'Posts one question a day in this channel, at the time you choose',
    assistant: { kind: 'ask', usage: '09:00 [days=] [topics=]' },
    options: OPTIONS,
    checkLine: checkTopics,
    wording: { order: 'Schedule the quiz' },
    example: DAILY_EXAMPLE,
  },
  'set',
  // It ends a pause, but not one that's still ahead.
  (args, old, context) =>
    completeSettings(
      args,
      old && { level: old.level, revealTime: old.revealTime, setBy: old.setBy, pause: old.pause?.from && old.pause },
      context,
    ),
)

/** Changes the settings that a call names, and asks back about a time such as "4". */
function changeSettings(
  args: Partial<Args<typeof CHANGES>>,
  old: DailySchedule | undefined,
  context: Context,
  raw: Raw,
): Promise<ScheduleSettings> {
  // Few teams want their quiz at night.
  const smallHour = /^[1-6](?:[:.]\d\d)?(?=(?: ?o'clock)?$)/i.exec(raw.time ?? '')?.[0]
  if (smallHour)
    throw new Refusal(
      'missing',
      `Do you mean ${smallHour}pm or ${smallHour}am?`,
      DAILY_EXAMPLE,
      [`${smallHour}pm`, `${smallHour}am`],
      'time',
    )
  // A pause with a reason is the bot's own, after failed posts, and a new schedule ends it.
  return completeSettings(args, old?.pause?.reason ? { ...old, pause: undefined } : old, context)
}
const CHANGE = { about: 'Changes the daily question here, and keeps what you leave out', example: '/quiz time 10:00' }
export const change = scheduleSubcommand(
  { ...CHANGE, hidden: 'askable', assistant: { kind: 'ask' }, options: CHANGES },
  'set',
  changeSettings,
)
/** "Change the quiz time" names no value, so the time is asked for. */
export const move = scheduleSubcommand(
  {
    ...CHANGE,
    hidden: 'plumbing',
    options: { ...CHANGES, time: needed(OPTIONS.time.kind, OPTIONS.time.about, 'At what time of day?') },
  },
  'set',
  changeSettings,
)

export const leaveOut = scheduleSubcommand(
  {
    about: 'Leaves topics out of the daily question, and keeps the others',
    hidden: 'askable',
    options: { topics: needed(topics, 'The topics to leave out, separated by commas') },
    example: DAILY_EXAMPLE,
  },
  'set',
  ({ topics: unwanted }, old, context) => {
    if (!old) return undefined
    const before = old.topics.length > 0 ? old.topics : context.library.topics.map(({ id }) => id)
    // An empty list stands for all topics.
    const kept = unwanted.length > 0 ? before.filter((id) => !unwanted.includes(id)) : []
    if (kept.length === 0) throw new Refusal('no-question', 'That leaves no topic for a question.', '/quiz pause')
    return completeSettings({ topics: kept }, old, context)
  },
)

export const level = scheduleSubcommand(
  {
    about: 'Makes the questions in this channel easier or harder',
    assistant: { kind: 'ask', usage: 'easier/harder' },
    options: {
      level: needed(
        { ...LEVEL, takesWords: true, likely: LEVELS.map(({ name }) => name) },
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
    const setter = names.get(schedule.setBy)
    return scheduleReply('show', schedule, context, [
      text(
        next && `The next one is on ${dateText(next.date)}. `,
        describeSchedule(schedule, context),
        ...(setter === undefined ? [] : [' Set by ', person(setter), '.']),
      ),
    ])
  },
})

const REVEAL_EXAMPLE = '/quiz reveal 16:00'
export const WITH_NEXT = 'next'

const closingTime: ValueKind<string> = {
  ...timeOfDay,
  expects: 'a time of day such as 16:00, or "next"',
  example: REVEAL_EXAMPLE,
  read: (given, ...rest) => (given === WITH_NEXT ? given : timeOfDay.read(given, ...rest)),
}

export const reveal = scheduleSubcommand(
  {
    about: "Sets when a day's question closes and its answer is revealed",
    options: {
      time: needed(closingTime, 'A later time of the same day, or "next" to wait for the next question'),
      zone: optional(zoneBeside, "The zone of that time, which has to be the quiz's own"),
    },
    example: REVEAL_EXAMPLE,
  },
  'set',
  ({ time, zone }, old) => {
    if (!old || time === WITH_NEXT) return old && { ...old, revealTime: undefined }
    // Two zones change their clocks on different days, so the time isn't converted.
    if (zone && zone !== old.zone)
      throw new Refusal(
        'bad-when',
        `The quiz goes by ${old.zone}. What time is ${time} in ${zone} there?`,
        REVEAL_EXAMPLE,
      )
    if (time > old.time) return { ...old, revealTime: time }
    throw new Refusal(
      'bad-when',
      `The question comes at ${old.time}, so it has to close later than that.`,
      REVEAL_EXAMPLE,
    )
  },
)
