// Tells the channel who changed the daily question and how it was before, and takes such a change back.

import { z } from 'zod'
import { digestOf } from '../../core/buttons.ts'
import { type Call, parseJsonAs, printJson, quizCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import { note, ranked, withParts } from '../../core/parts.ts'
import { nameOf } from '../../core/people.ts'
import { bold, person, type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import { DAYS } from '../../values/day.ts'
import { plainText } from '../../values/literals.ts'
import { zoneNamed } from '../../values/time-zones.ts'
import { withOwnSchedule } from './command-context.ts'
import { type ScheduleInput, saveSchedule, unskipPost } from './daily-schedule.ts'
import { NO_SCHEDULE, noScheduleReply, replacedText, scheduleReply, summary } from './schedule-reply.ts'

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

const printSettings = ({ time, zone, days, topics, level, revealTime, pause }: ScheduleInput): string =>
  printJson({ time, zone, days: DAYS.filter((day) => days.includes(day)), topics, level, revealTime, pause })

const digestOfSettings = (schedule: ScheduleInput | undefined): string =>
  digestOf([schedule && printSettings(schedule)])

/** Makes the reply to a change public, with who made it. */
export async function announced(reply: Reply, context: Context, undoCall?: Call, before = ''): Promise<Reply> {
  const { asker } = context
  return withParts<Reply>(
    { ...reply, public: true, thread: { undo: undoCall } },
    note('Changed by ', person(await nameOf(asker)), `.${before && ` Before: ${before}.`}`),
    ranked('last', undoCall && context.button('Undo', undoCall)),
  )
}

/** Announces new settings, unless they're the old ones. Undefined stands for no daily question. */
export async function announcedChange(
  reply: Reply,
  old: ScheduleInput | undefined,
  saved: ScheduleInput | undefined,
  context: Context,
): Promise<Reply> {
  const since = digestOfSettings(saved)
  if (since === digestOfSettings(old)) return reply
  const call = quizCall('undo', { before: old && printSettings(old), since })
  return announced(reply, context, call, old && replacedText(old, saved, context))
}

const changedSince = (): Refusal =>
  new Refusal('changed-since', "I can't undo that, because the daily question has changed since.")

const value = plainText('value', 4000, '/quiz')

export const undo = subcommand({
  about: 'Takes back a change of the daily question',
  hidden: 'plumbing',
  changes: true,
  options: {
    before: optional(value, 'The settings to bring back, if there were any'),
    since: optional(value, 'A digest of the settings that replaced them'),
    day: optional(value, 'The date that was skipped'),
  },
  run: ({ before, since, day }, context): Promise<Reply> =>
    withOwnSchedule(context, async (current, store) => {
      const { asker } = context
      const restore = async (wanted: ScheduleInput): Promise<Reply> => {
        const saved = await saveSchedule(store, asker, wanted, asker.now)
        const lead = text(bold('Undone.'), ` ${summary(saved, context)}`)
        return announced(scheduleReply('set', saved, context, [lead]), context)
      }
      if (day !== undefined) {
        if (current && (await unskipPost(store, asker, day, asker.now))) return restore(current)
        throw new Refusal(
          'changed-since',
          "I can't undo that, because its time has passed or it isn't skipped any more.",
        )
      }
      if (since !== digestOfSettings(current)) throw changedSince()
      if (before === undefined) {
        await store.schedules.remove(asker.workspace, asker.place)
        return announced(noScheduleReply('off', context, `Undone. ${NO_SCHEDULE}`), context)
      }
      const settings = parseJsonAs(settingsSchema, before)
      if (!settings || asker.cannotPost) throw changedSince()
      return restore({ ...settings, pause: settings.pause, setBy: current?.setBy ?? asker.person })
    }),
})
