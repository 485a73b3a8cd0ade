// /slo monthly, and the post that it schedules: last month's report, on the 1st.

import { sloCall } from '../../core/call.ts'
import { type Context, withStore } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import { type Block, buttons, code, type Reply, text } from '../../core/reply.ts'
import { offerAlwaysAnswer } from '../../core/run/outsiders.ts'
import { postButton } from '../../core/schedule/jobs.ts'
import type { PostTime, Rhythm } from '../../core/schedule/recurrence.ts'
import type { ScheduledPost } from '../../core/schedule/send-posts.ts'
import { scheduleAnswer, scheduleAnswerOf } from '../../core/schedule/weekly.ts'
import { goAhead, subcommand } from '../../core/subcommand.ts'
import { zoneLabel } from '../../lib/format/time-names.ts'
import { Refusal } from '../../lib/refusal.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import type { Ms, WeeklyRow } from '../../store/schema.ts'
import { dateText } from '../../values/day.ts'
import { DAY_MS, localOf } from '../../values/time.ts'
import { startOf } from '../record/size.ts'
import { placeKey } from '../slos/choose.ts'
import { keepsZone } from '../slos/hours/change.ts'
import { savedAt } from '../slos/objective.ts'
import { oneOf } from '../slos/options.ts'
import { gatherReport, type Report } from './gather.ts'
import { reportReply } from './report.ts'
import { followUpText } from './report-text.ts'
import { mayBeMissed } from './result.ts'
import { lackOfSlos, openPosting, zoneFor } from './scope.ts'

/** On the 1st of each month. */
const MONTHLY: Rhythm = {
  next({ time, zone }, after) {
    const on = (date: Temporal.PlainDate): ReturnType<Rhythm['next']> => ({
      date: date.toString(),
      at: date.toZonedDateTime({ timeZone: zone, plainTime: time }).epochMilliseconds,
    })
    const first = localOf(after, zone).toPlainDate().with({ day: 1 })
    return on(first).at > after ? on(first) : on(first.add({ months: 1 }))
  },
  // A post on a month that has ended doesn't go stale overnight.
  maxLate: 7 * DAY_MS,
  // A schedule may move to another time zone, whose clock differs by up to 26 hours.
  maxAhead: 33 * DAY_MS,
  samePostWithin: 2 * DAY_MS,
}

/** When the next report is due. On the 1st, a change of the zone neither skips that day's report nor repeats it. */
function nextReportAt(schedule: PostTime, before: WeeklyRow | undefined, now: Ms): Ms {
  const { next, samePostWithin } = MONTHLY
  const { at } = next(schedule, Math.min(now, (before?.nextAt ?? Infinity) - samePostWithin))
  return before && Math.abs(at - before.sentAt) <= samePostWithin ? next(schedule, at).at : at
}

const KIND = 'slo-monthly'
const EXAMPLE = '/slo monthly turn=on'
const TIME = '09:00'

const LEAST_RECORD_MS = 14 * DAY_MS

/** One line in place of the report, if the record only began late in its month and leaves nothing to act on. */
function skippedReportReply(report: Report): Reply | undefined {
  const { request, rows, standings, figures, relapses, id } = report
  const starts = [...request.slos.map(savedAt), ...rows.slice(0, 1).map(({ incident }) => startOf(incident))]
  const since = Math.min(...starts)
  const hasRecord = request.slos.some(({ indicator }) => indicator) || figures.period.to - since >= LEAST_RECORD_MS
  const hasNews = standings.some(({ result, decisions }) => mayBeMissed(result) || decisions.effect)
  if (hasRecord || hasNews || relapses.length > 0 || followUpText(report)) return undefined
  const words = `My record only begins on ${dateText(since, request.zone)}, so I'm skipping the report on ${figures.period.name}.`
  const anyway = postButton('Show it anyway', sloCall('report', { period: id }))
  return { blocks: [text(words), ...buttons([anyway])], answer: { type: 'slo-review' } }
}

export const monthlyPost: ScheduledPost = {
  kind: KIND,
  rhythm: MONTHLY,
  takeOver: '/slo monthly on',
  async write(schedule, writing) {
    const posting = await openPosting(schedule, writing)
    if (typeof posting === 'string') return posting
    const { reader, slos } = posting
    const first = Temporal.PlainDate.from(writing.date)
    // An SLO's month ends at midnight in its own zone, which may be far to the west.
    const ends = slos.filter(keepsZone).map(({ zone }) => first.toZonedDateTime(zone).epochMilliseconds)
    const waitsUntil = Math.max(...ends)
    if (waitsUntil > reader.now) return { waitsUntil }
    const zone = zoneFor(slos, reader)
    const at = first.subtract({ days: 1 }).toZonedDateTime(zone).epochMilliseconds
    const report = await gatherReport({ slos, isNamed: false, unit: 'month', at, zone }, reader)
    return skippedReportReply(report) ?? reportReply(report, {}, reader, postButton)
  },
}

/** Turns the monthly post on or off, or only reads it. Resolves to the schedule as it is afterwards. */
async function saveSchedule(onOrOff: string | undefined, context: Context): Promise<WeeklyRow | undefined> {
  const { asker } = context
  const key = { ...placeKey(asker), kind: KIND }
  const schedule = { day: '1', time: TIME, zone: (await context.zones.get()) ?? 'UTC' }
  return withStore(context, async ({ weeklyPosts: posts }) => {
    if (onOrOff === 'off') await posts.remove(key)
    const saved = await posts.get(key)
    if (onOrOff !== 'on') return saved
    const nextAt = nextReportAt(schedule, saved, asker.now.epochMilliseconds)
    await posts.put({ ...key, ...schedule, nextAt, setBy: asker.person, reason: null, failures: 0 })
    return posts.get(key)
  })
}

async function scheduleBlocks(
  onOrOff: string | undefined,
  saved: WeeklyRow | undefined,
  context: Context,
): Promise<Block[]> {
  if (onOrOff === 'off') return [text("Okay, I won't post the monthly report here.")]
  const lastTime = saved?.reason && ` Last time: ${saved.reason}.`
  if (!saved?.nextAt)
    return [text("I don't post a monthly report here.", lastTime, ' To start, type ', code(context.typed(EXAMPLE)))]
  const when = `on the 1st at ${TIME} ${zoneLabel(saved.zone)}`
  const lead = `${onOrOff ? "Done. I'll" : 'I'} post last month's report here ${when}, next on `
  const warning = (await ifAnswered(context.asker.barred?.())) || (await ifAnswered(lackOfSlos(context)))
  return [text(lead, { kind: 'time', at: saved.nextAt }, '.', lastTime, warning && `\n${warning}`)]
}

export const monthly = subcommand({
  about: "Post last month's report here on the 1st of every month, or stop that",
  assistant: { kind: 'ask', usage: 'on/off' },
  hidden: 'askable',
  changes: true,
  options: {
    turn: optional({ ...oneOf('switch', ['on', 'off']), example: EXAMPLE }, 'Leave it out to see how it is'),
  },
  wording: { order: 'Change the monthly report' },
  example: EXAMPLE,
  job: 'Look back',
  answers: [scheduleAnswerOf(KIND)],
  effect({ turn }) {
    if (turn === 'on') return goAhead(`That posts last month's report here on the 1st of every month, at ${TIME}.`)
    return goAhead(turn ? 'That stops the monthly report.' : "That shows the monthly report's schedule.")
  },
  async run({ turn }, context): Promise<Reply> {
    if (turn === 'on' && context.asker.cannotPost)
      throw new Refusal('barred', "I'm not a member here, so I can't post every month.", '/nines help')
    const saved = await saveSchedule(turn, context)
    const reply = { blocks: await scheduleBlocks(turn, saved, context), answer: scheduleAnswer(KIND, saved) }
    return saved?.nextAt ? offerAlwaysAnswer(reply, context) : reply
  },
})
