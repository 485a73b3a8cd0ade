// The subcommand that schedules a weekly post in a channel.

import { z } from 'zod'
import { zoneLabel } from '../../lib/format/time-names.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { unlessSlow } from '../../store/attempt.ts'
import type { Ms, WeeklyRow } from '../../store/schema.ts'
import type { Store } from '../../store/store.ts'
import { inFigures, SPOKEN_TIME } from '../../values/clock-time.ts'
import { limitIn } from '../../values/dates.ts'
import type { ValueKind } from '../../values/kind.ts'
import { readDays, readTimeOfDay, refuseOtherRhythm } from '../../values/schedule.ts'
import { zoneNamed } from '../../values/time-zones.ts'
import type { Asker } from '../asker.ts'
import type { Overwrite, Subcommand } from '../command.ts'
import type { Context } from '../context.ts'
import type { AnswerType } from '../known-names.ts'
import { type Option, optional } from '../option.ts'
import { type Block, code, text } from '../reply.ts'
import { offerAlwaysAnswer } from '../run/outsiders.ts'
import { goAhead, subcommand } from '../subcommand.ts'
import {
  nextDatesText,
  nextOccurrence,
  type Occurrence,
  type PostTime,
  WEEKLY,
  weeklyRecurrence,
} from './recurrence.ts'
import type { ScheduledPost } from './send-posts.ts'

export interface WeeklyPost extends ScheduledPost {
  /** Completes "I post ... here every week". */
  readonly subject: string
  /** Describes the subcommand in help and menus. */
  readonly about: string
  readonly assistant?: Subcommand['assistant']
  readonly example: string
  /** Only people who manage the workspace may change the schedule. */
  readonly managersOnly?: true
  /** Why there would be nothing to post in the asker's channel as things stand. Empty if there is something. */
  lackOf?(context: Context): Promise<string>
}

export const scheduleAnswerOf = <K extends string>(kind: K) =>
  z.strictObject({
    type: z.literal(kind),
    day: z.string().nullable(),
    time: z.string().nullable(),
    zone: z.string().nullable(),
    next: z.string().nullable(),
    reason: z.string().nullable(),
  })

/** A schedule as JSON. Every field but `type` is null if there's none. */
export function scheduleAnswer<K extends AnswerType>(type: K, row: WeeklyRow | undefined) {
  const { day = null, time = null, zone = null, nextAt = null, reason = null } = row ?? {}
  const next = nextAt === null ? null : Temporal.Instant.fromEpochMilliseconds(nextAt).toString()
  return { type, day, time, zone, next, reason }
}

/** Platforms wait three seconds for an answer. */
const STORE_TIMEOUT_MS = 1800

const VERBS = { off: 'stops', pause: 'pauses', resume: 'resumes' } as const

type ScheduleChange = PostTime | keyof typeof VERBS

/** The subcommand that sets, shows, pauses or ends a weekly post in the asker's channel. */
export function weeklySubcommand(post: WeeklyPost): Subcommand<{ when: Option<string | undefined> }> {
  const { kind, about, example } = post
  const words: ValueKind<string> = {
    name: 'schedule',
    expects: 'a day and a time',
    example,
    rest: true,
    read: String,
  }
  const keyOf = ({ workspace, channel, place }: Asker) => ({ workspace, place: channel ?? place, kind })
  return subcommand({
    about,
    ...(post.assistant && { assistant: post.assistant }),
    changes: true,
    options: {
      when: optional(
        words,
        'A day, a time and a zone, such as "mon 09:00 Europe/Berlin", "pause", "resume" or "off"',
      ),
    },
    example,
    async effect({ when }, context) {
      const change = when === undefined ? undefined : await readChange(post, when, context)
      return goAhead(describeChange(post, change, context.asker.now))
    },
    async overwrites({ when }, { asker, store }): Promise<Overwrite | undefined> {
      if (when === undefined) return undefined
      const row = await (await store()).weeklyPosts.get(keyOf(asker))
      return row && { values: [row.day, row.time, row.zone] }
    },
    async run({ when }, context) {
      const { asker } = context
      const [change, barred] = await Promise.all([
        when === undefined ? undefined : readChange(post, when, context),
        ifAnswered(asker.barred?.()),
      ])
      const saving = context.store().then(async (store) => {
        if (change) await saveScheduleChange(change, keyOf(asker), store, asker)
        return store.weeklyPosts.get(keyOf(asker))
      })
      const row = await unlessSlow(STORE_TIMEOUT_MS, saving)
      const answer = scheduleAnswer(kind, row)
      if (change === 'off') return { answer, blocks: [text(`Okay, I won't post ${post.subject} here.`)] }
      // There's no next post if none was set up here, or if it's paused.
      if (!row || row.nextAt === null) return { answer, blocks: [inactiveText(post, row, context)] }
      const lead = `${change ? "Done. I'll" : 'I'} post ${post.subject} here every week, next on `
      const warning = barred || (await ifAnswered(post.lackOf?.(context)))
      const blocks = [text(lead, { kind: 'time', at: row.nextAt }, `.${lastProblemText(row)}`)]
      if (warning) blocks.push(text(warning))
      return post.takeOver ? offerAlwaysAnswer({ answer, blocks }, context) : { answer, blocks }
    },
  })
}

/** Says what a call would do, such as "That pauses the weekly post on reports." */
function describeChange({ subject }: WeeklyPost, change: ScheduleChange | undefined, now: Temporal.Instant): string {
  if (typeof change !== 'object') return `That ${change ? VERBS[change] : 'shows'} the weekly post on ${subject}.`
  const next: Occurrence[] = []
  while (next.length < 3) next.push(nextOccurrence(weeklyRecurrence(change), next.at(-1)?.at ?? now))
  return `That posts ${subject} here every week at ${change.time} ${zoneLabel(change.zone)}.${nextDatesText(next)}`
}

async function saveScheduleChange(
  change: ScheduleChange,
  key: Pick<WeeklyRow, 'workspace' | 'place' | 'kind'>,
  { weeklyPosts }: Store,
  { person: setBy, now }: Asker,
): Promise<unknown> {
  const nextAt = (time: PostTime): Ms => WEEKLY.next(time, now.epochMilliseconds).at
  if (change === 'off') return weeklyPosts.remove(key)
  if (typeof change === 'object')
    return weeklyPosts.put({ ...key, ...change, nextAt: nextAt(change), setBy, reason: null, failures: 0 })
  const row = await weeklyPosts.get(key)
  if (!row) return undefined
  if (change === 'pause') return weeklyPosts.put({ ...row, failures: 0, nextAt: null })
  // Whoever resumes it becomes its author. Otherwise a guest could bring back a post that has a member's rights.
  return weeklyPosts.put({ ...row, failures: 0, nextAt: nextAt(row), setBy })
}

const lastProblemText = ({ reason }: WeeklyRow): string => (reason === null ? '' : ` Last time: ${reason}.`)

/** Says that the post is paused or was never set, and what to type to get it. */
function inactiveText({ subject, example }: WeeklyPost, row: WeeklyRow | undefined, { typed }: Context): Block {
  if (!row) return text(`I don't post ${subject} here. To start, try `, code(typed(example)))
  const resume = code(typed(`${example.split(' ', 2).join(' ')} resume`))
  return text(`The weekly post is paused.${lastProblemText(row)} To go on, type `, resume)
}

/**
 * Reads "off", "pause", "resume" or a time such as "mon 09:00 Europe/Berlin". Throws a Refusal if the asker may not change the schedule,
 * or if a word can't be read.
 */
async function readChange(post: WeeklyPost, when: string, context: Context): Promise<ScheduleChange> {
  const { asker } = context
  if (post.managersOnly && !asker.manager && !(await ifAnswered(asker.manages?.())))
    throw new Refusal('not-yours', `Only an admin can choose where I post ${post.subject}.`, '/nines help')
  if (/^(?:off|stop|end)$/i.test(when)) return 'off'
  if (/^pause$/i.test(when)) return 'pause'
  if (/^resume$/i.test(when)) return 'resume'
  if (/^(?:off|stop|end|pause|resume)\b/i.test(when))
    throw new Refusal(
      'no-dates',
      `I can't do ${quoted(when)}. I can only pause, resume or stop it right away.`,
      post.example,
    )
  refuseOtherRhythm(when, post.example, 'when')
  if (asker.cannotPost)
    throw new Refusal('barred', "I'm not a member here, so I can't post every week.", '/nines help')
  const { day, time = '09:00', zone } = readWeeklyTime(when, post.example)
  return { day, time, zone: zone ?? (await context.zones.get()) ?? 'UTC' }
}

/** Throws a Refusal unless the words are one day, and at most one time and one zone. */
function readWeeklyTime(written: string, example: string): { day: string; time?: string; zone?: string } {
  const when = written.replace(new RegExp(SPOKEN_TIME, 'gi'), inFigures)
  const askBack = (question: string) => new Refusal('missing', question, example, ['mon 09:00', 'fri 15:00'], 'when')
  const parts: { day?: string; time?: string; zone?: string } = {}
  for (const word of when.split(/(?<!\b(?:new|los|san|sao|hong|tel))[\s,]+(?![ap]\.?m\b)/i)) {
    if (/^(?:on|at|in|every|each|week|weekly|time|here|)$/i.test(word)) continue
    const { part, value, isSeveral } = readScheduleWord(word)
    if (value === undefined) {
      const unread = limitIn(when.slice(when.indexOf(word))) ?? word
      throw askBack(
        `I can't read ${quoted(unread.startsWith(word) ? unread : word)} as a day, a time or a time zone. When should I post?`,
      )
    }
    if (isSeveral || parts[part]) throw askBack(`I post once a week, so I need just one ${part}. When should I post?`)
    parts[part] = value
  }
  if (parts.day === undefined) throw askBack('On which day of the week?')
  return { ...parts, day: parts.day }
}

/** Reads a word as a day, or else a time, or else a zone. A word such as "weekdays" is several days. */
function readScheduleWord(word: string): { part: keyof PostTime; value: string | undefined; isSeveral?: boolean } {
  const [day, another] = readDays(word) ?? []
  if (day) return { part: 'day', value: day, isSeveral: another !== undefined }
  const time = readTimeOfDay(word)
  return time ? { part: 'time', value: time } : { part: 'zone', value: zoneNamed(word) }
}
