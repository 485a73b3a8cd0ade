// Carries out a change of the daily question: checks who may make it, saves it, tells the channel how it was before, and undoes it.

import { z } from 'zod'
import { type Call, parseJsonAs, printJson, quizCall, type Raw } from '../../../core/call.ts'
import type { Overwrite, Subcommand } from '../../../core/command.ts'
import type { Context } from '../../../core/context.ts'
import { type Args, type Options, optional } from '../../../core/option.ts'
import { checkOwner, nameOf } from '../../../core/people.ts'
import { bold, compact, note, person, type Reply, ranked, text, withParts } from '../../../core/reply.ts'
import { nextDatesText } from '../../../core/schedule/recurrence.ts'
import { isAsShown, shownFor } from '../../../core/shown.ts'
import { goAhead, subcommand } from '../../../core/subcommand.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { DAYS } from '../../../values/day.ts'
import { plainText } from '../../../values/simple-kinds.ts'
import { zoneNamed } from '../../../values/time-zones.ts'
import { postingProblem, type QuizStore, withQuiz } from '../store.ts'
import {
  describeSchedule,
  NO_SCHEDULE,
  noScheduleReply,
  replacedText,
  type ScheduleAction,
  sameDayButton,
  scheduleReply,
} from './reply.ts'
import {
  type DailySchedule,
  getSchedule,
  nextDates,
  type ScheduleSettings,
  saveSchedule,
  unskipPost,
} from './schedule.ts'

export const DAILY_EXAMPLE = '/quiz daily 09:00 Europe/Berlin weekdays'

/** Uses the channel's schedule to change it. Throws a Refusal if somebody else set it and the asker doesn't manage the workspace. */
export const withOwnSchedule = <T>(
  context: Context,
  use: (schedule: DailySchedule | undefined, store: QuizStore) => T | Promise<T>,
): Promise<T> =>
  withQuiz(context, async ({ store }) => {
    const { asker } = context
    const schedule = await getSchedule(store, asker, asker.now)
    if (schedule) await checkOwner(asker, schedule.setBy, 'set up this daily question', '/quiz show')
    return use(schedule, store)
  })

/** Works out the schedule that a call asks for, without saving it. Undefined if there's none to change. */
type Plan<O extends Options> = (
  args: Args<O>,
  old: DailySchedule | undefined,
  context: Context,
  raw: Raw,
) => Promise<ScheduleSettings | undefined> | ScheduleSettings | undefined

const LEADS: Partial<Record<ScheduleAction, string>> = { resume: 'The quiz is on.', set: 'Set.' }

const SETTINGS = ['time', 'zone', 'days', 'topics', 'level', 'revealTime'] as const

/** The settings that a new schedule replaces, or all of them if there is to be none. */
export function replacedSettings(old: DailySchedule | undefined, wanted?: ScheduleSettings): unknown[] {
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
  async function planChange(args: Args<O>, context: Context, raw: Raw) {
    const old = await withOwnSchedule(context, (schedule) => schedule)
    return { old, wanted: await plan(args, old, context, raw) }
  }
  return subcommand({
    ...declared,
    changes: true,
    async effect(args, context, raw) {
      const { asker } = context
      const { old, wanted } = await planChange(args, context, raw)
      if (!wanted) throw new Refusal('no-schedule', NO_SCHEDULE, DAILY_EXAMPLE)
      const next = await withQuiz(context, ({ store }) => nextDates(store, asker, wanted, asker.now))
      return goAhead(`${describeChange(old, wanted, context)}${nextDatesText(next)}`)
    },
    async overwrites(args, context, raw): Promise<Overwrite> {
      const { old, wanted } = await planChange(args, context, raw)
      return { values: [...replacedSettings(old, wanted), ...(cancelsPause(old, wanted) ? [old?.pause] : [])] }
    },
    async run(args, context, raw): Promise<Reply> {
      const { asker } = context
      const { old, wanted } = await planChange(args, context, raw)
      if (!wanted) return noScheduleReply(act, context)
      const saved = await withQuiz(context, ({ store }) => saveSchedule(store, asker, wanted, asker.now))
      const problem = act === 'set' ? await postingProblem(context) : undefined
      const lead = compact([
        text(bold(LEADS[act] ?? 'Done.'), ` ${describeChange(old, wanted, context)}`),
        problem !== undefined && text(bold("I can't post here yet."), ` ${problem}`),
      ])
      const offer = !old && sameDayButton(saved, context)
      return announcedChange(scheduleReply(act, saved, context, lead, { offer }), old, saved, context)
    },
  })
}

/** Whether a change replaces a pause while that or the new one is still ahead. There's room for one, so the reply has to say it. */
function cancelsPause(old: ScheduleSettings | undefined, wanted: ScheduleSettings | undefined): boolean {
  if (!old?.pause || old.pause === wanted?.pause) return false
  return (old.pause.from ?? wanted?.pause?.from) !== undefined
}

const describeChange = (old: ScheduleSettings | undefined, wanted: ScheduleSettings, context: Context): string =>
  describeSchedule(wanted, context) +
  (cancelsPause(old, wanted) ? ' That cancels the pause that was set before.' : '')

const instant = z.iso
  .datetime()
  .transform((at) => Temporal.Instant.from(at))
  .optional()

/** It leaves out the owner, because a button outlives the deletion of a person's data. */
const settingsSchema = z.object({
  time: z.iso.time({ precision: -1 }),
  zone: z.string().refine((name) => zoneNamed(name) !== undefined),
  days: z.array(z.enum(DAYS)).min(1),
  topics: z.array(z.string()),
  level: z.enum(['easier', 'mixed', 'harder']),
  revealTime: z.iso.time({ precision: -1 }).optional(),
  pause: z.object({ from: instant, until: instant, reason: z.string().optional() }).optional(),
})

const printSettings = ({ time, zone, days, topics, level, revealTime, pause }: ScheduleSettings): string =>
  printJson({ time, zone, days: DAYS.filter((day) => days.includes(day)), topics, level, revealTime, pause })

/** Makes the reply to a change public, with who made it. */
export async function withAnnouncement(reply: Reply, context: Context, undoCall?: Call, before = ''): Promise<Reply> {
  const { asker } = context
  return withParts<Reply>(
    { ...reply, public: true, thread: { undo: undoCall } },
    note('Changed by ', person(await nameOf(asker)), `.${before && ` Before: ${before}.`}`),
    ranked('last', undoCall && context.button('Undo', undoCall)),
  )
}

/** Announces new settings with an Undo, unless they're the old ones. Undefined stands for no daily question. */
export async function announcedChange(
  reply: Reply,
  old: ScheduleSettings | undefined,
  saved: ScheduleSettings | undefined,
  context: Context,
): Promise<Reply> {
  const before = old && printSettings(old)
  const after = saved && printSettings(saved)
  if (before === after) return reply
  const call = shownFor([after], quizCall('undo', { before }))
  return withAnnouncement(reply, context, call, old && replacedText(old, saved, context))
}

const changedSinceRefusal = (): Refusal =>
  new Refusal('changed-since', "I can't undo that, because the daily question has changed since.")

const undoValue = plainText('value', 4000, '/quiz')

export const undo = subcommand({
  about: 'Takes back a change of the daily question',
  hidden: 'plumbing',
  changes: true,
  checksShown: true,
  options: {
    before: optional(undoValue, 'The settings to bring back, if there were any'),
    day: optional(undoValue, 'The date that was skipped'),
  },
  run: ({ before, day }, context): Promise<Reply> =>
    withOwnSchedule(context, async (current, store) => {
      const { asker } = context
      const restore = async (wanted: ScheduleSettings): Promise<Reply> => {
        const saved = await saveSchedule(store, asker, wanted, asker.now)
        const lead = text(bold('Undone.'), ` ${describeSchedule(saved, context)}`)
        return withAnnouncement(scheduleReply('set', saved, context, [lead]), context)
      }
      if (day !== undefined) {
        if (current && (await unskipPost(store, asker, day, asker.now))) return restore(current)
        throw new Refusal(
          'changed-since',
          "I can't undo that, because its time has passed or it isn't skipped any more.",
        )
      }
      if (!isAsShown([current && printSettings(current)], context)) throw changedSinceRefusal()
      if (before === undefined) {
        await store.schedules.remove(asker.workspace, asker.place)
        return withAnnouncement(noScheduleReply('off', context, `Undone. ${NO_SCHEDULE}`), context)
      }
      const settings = parseJsonAs(settingsSchema, before)
      if (!settings || asker.cannotPost) throw changedSinceRefusal()
      return restore({ ...settings, pause: settings.pause, setBy: current?.setBy ?? asker.person })
    }),
})
