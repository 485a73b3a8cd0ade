// A member corrects only the day or the start of an outage from chat. Chat's figures move there, and are matched again on a measured SLO.

import { isDeepStrictEqual } from 'node:util'
import type { Figures, TalkPhase } from '../../../assistant/talk/reading/items.ts'
import { isGuessed, isToldByLength, withoutGuesses } from '../../../assistant/talk/reading/seen.ts'
import type { ToldPhase } from '../../../assistant/talk/reading/told-phase.ts'
import { type Call, type Raw, sloCall } from '../../../core/call.ts'
import type { Clock } from '../../../core/read/values.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { readChange } from '../../../values/outage/options.ts'
import { findName } from '../../../values/slo-names.ts'
import { dateOf } from '../../../values/time.ts'
import { clockText, onDayText } from '../../../values/time-text.ts'
import type { Command, Subcommand } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { Receipt, Reply } from '../../declarations/reply.ts'
import { matchesOf } from '../review/cost/burn-cost.ts'
import { costsOfReview } from '../review/cost/cost.ts'
import { sharesText } from '../review/cost/cost-text.ts'
import { editReply } from '../review/editing/save-and-reply.ts'
import { clockForOptions } from '../review/editing/zones.ts'
import { addDays, type SlotTexts, withSlots } from '../review/facts/slots.ts'
import { type ToldOutage, toldOutageOf } from '../review/facts/told-outage.ts'
import type { Edit } from '../review/record/edits.ts'
import { isInPartOfDay, placeSpells } from '../review/record/facts.ts'
import { threadReview } from '../review/record/load.ts'
import { affectedService, type Review } from '../review/record/review.ts'
import { burnFiguresText } from '../slo/burn-text.ts'
import { measuredOutagesOf, planNewMatch, type ReadOutage } from './match-burns.ts'
import { figureEdits } from './plan.ts'
import { figuresAsTold } from './record-outages.ts'

/** The words for the day, if that's all that a call of `facts` or `edit` sets. */
function onlyDayIn({ name, nth, review, ask, rough, ...values }: Raw, clock: Clock): string | undefined {
  const { day, when = '' } = values
  if (Object.keys(values).length !== 1) return undefined
  const change = when ? unlessRefused(() => readChange(when, clock)) : undefined
  return change && isDeepStrictEqual(Object.keys(change), ['day']) ? change.day : day
}

/** When it was reported stays as it is, since that's the time of a message. */
function movedPhase(phase: TalkPhase, days: number, zone: string): TalkPhase {
  const move = <T extends Ms | null | undefined>(at: T): T => (at ? (addDays(at, days, zone) as T) : at)
  const { day, earliest, from, lastSign, to, began } = phase
  return {
    ...phase,
    day: `${Temporal.PlainDate.from(day).add({ days })}`,
    earliest: move(earliest),
    from: move(from),
    lastSign: move(lastSign),
    to: move(to),
    began: began && [move(began[0]), move(began[1])],
  }
}

/** By how many days it moves. It's 0 if the words say more than that, such as another part of the day. */
function daysMoved({ figures, told }: ReadOutage, words: string): number {
  const { clock } = told.review
  const first = figures.phases[0] as TalkPhase
  const blank = { toldAt: clock.now.epochMilliseconds, zone: clock.zone }
  const facts = unlessRefused(() => withSlots(blank, { day: words }, clock))
  const start = first.began?.[0] ?? first.from ?? first.earliest
  const isRunning = figures.phases.some(({ to }) => to === null)
  if (!facts?.day || isRunning || (start && !isInPartOfDay(start, facts))) return 0
  return Temporal.PlainDate.from(first.day).until(facts.day).days
}

function movedTimes({ lines, incidents, clock }: Review, days: number): Edit[] {
  const move = (at: Ms): Ms => addDays(at, days, clock.zone)
  return compact<Edit>([
    ...lines.map(({ id, happenedAt: at }): Edit | false =>
      at === null ? false : { op: 'change-line', id, set: { happenedAt: move(at) } },
    ),
    ...incidents.map(({ id, detected }): Edit | false =>
      detected ? { op: 'change-incident', id, set: { detected: move(detected) } } : false,
    ),
  ])
}

async function withMoveWorded(reply: Reply, change: string, context: Context): Promise<Reply> {
  const [receipt] = reply.receipts as [Receipt]
  const after = { ...receipt.after, waiting: [] }
  const [found] = matchesOf(after)
  const burns = found?.match?.found === 'burn' && found.match.burns
  const match = burns ? `Prometheus measured ${burnFiguresText(burns, after.clock)}.` : found?.text
  const shares = burns && sharesText(await costsOfReview(after, context))
  const slots = { news: compact([change, match]).join(' '), cost: shares ? `That's ${shares}.` : '' }
  return { ...reply, receipts: [{ ...receipt, slots: { ...slots, question: '' } }] }
}

/** Undefined if the call is any other change. */
async function moveDay(raw: Raw, context: Context): Promise<Reply | undefined> {
  if (!context.prometheus || !context.thread.subject?.review || !(raw.day ?? raw.when)) return undefined
  const review = await threadReview(context)
  const words = onlyDayIn(raw, review.clock)
  const [outage] = review.incidents[1] || review.facts?.[1] ? [] : measuredOutagesOf(review)
  if (!words || !outage || (raw.review ?? review.key.review) !== review.key.review) return undefined
  const days = !raw.name || findName(raw.name, [outage.slo]) ? daysMoved(outage, words) : 0
  if (days === 0) return undefined
  const phases = outage.figures.phases.map((phase) => movedPhase(phase, days, review.clock.zone))
  // As if it was read elsewhere just now, so that the thread's older messages can't move it back.
  const mark = { ...outage.mark, at: review.clock.now.epochMilliseconds, thread: '' }
  const edits = await planNewMatch({ ...outage, mark, figures: { ...outage.figures, phases } }, context)
  const reply = await editReply(review, [...movedTimes(review, days), ...edits], context)
  const change = compact([outage.figures.phases[0], phases[0]]).map(({ day }) => dateText(Date.parse(day), 'UTC'))
  return withMoveWorded(reply, `Day ${change.join(' → ')}.`, context)
}

/** The words for the start and any day, if that's all that a call of `facts` or `edit` sets. */
function onlyStartIn({ name, nth, review, ask, rough, ...values }: Raw, clock: Clock): SlotTexts | undefined {
  const { when, ...slots } = values
  const change = when ? unlessRefused(() => readChange(when, clock)) : {}
  const { day, at, start = at, ...others } = { ...change, ...slots }
  return change && start && Object.keys(others).length === 0 ? { day, start } : undefined
}

/** The shortest and the longest that it lasted, if it only has a length, and that's a range or a guess. */
function vagueLengthOf(phase: ToldPhase): readonly [Ms, Ms] | undefined {
  const { from = 0, to, lastSign = to, seconds, shortest = seconds } = phase
  if (!isToldByLength(phase) || phase.isDisputed) return undefined
  const [least, most] = seconds
    ? [1000 * Number(shortest), 1000 * seconds]
    : [Number(lastSign) - from, Number(to) - from]
  return least < most || isGuessed(phase, 'seconds') ? [least, most] : undefined
}

/** A phase with that length from a known start on. Its end stays as open as its length is. */
function startingAt(from: Ms, phase: TalkPhase, [least, most]: readonly [Ms, Ms], clock: Clock): TalkPhase {
  const { seconds, shortest, earliest, ...rest } = withoutGuesses(phase, ['from'])
  const to = Math.min(clock.now.epochMilliseconds, from + most)
  const lastSign = from + least < to ? from + least : undefined
  return { ...rest, day: `${dateOf(from, clock.zone)}`, began: [from, from], from, lastSign, to }
}

/** The review's only outage, if it isn't logged and has one phase. */
function onlyToldOutage(review: Review): { told: ToldOutage; figures: Figures; phase: TalkPhase } | undefined {
  const told = toldOutageOf(review)
  if (review.incidents[1] || review.facts?.[1] || !told.incident || told.incident.number) return undefined
  const figures = figuresAsTold(told, review.clock)
  const [phase, other] = figures.phases
  return phase && !other && !told.incident.planned ? { told, figures, phase } : undefined
}

/** An incident has one length, so setting its start would make that the top of the range. Undefined if the call is any other change. */
async function setStart(call: Call, context: Context): Promise<Reply | undefined> {
  const { raw } = call
  if (!context.thread.subject?.review || !(raw.start ?? raw.when)) return undefined
  const review = await threadReview(context)
  const { slo } = affectedService(review)
  const outage = onlyToldOutage(review)
  const length = outage && vagueLengthOf(outage.phase)
  const isOwn =
    (raw.review ?? review.key.review) === review.key.review && (!raw.name || findName(raw.name, compact([slo])))
  if (!length || !isOwn || !onlyStartIn(raw, review.clock)) return undefined
  const { clock, remark } = await clockForOptions([raw.start ? 'start' : 'when'], call, review, context)
  const { told, phase } = outage
  const from = unlessRefused(() => placeSpells(withSlots(told.facts, onlyStartIn(raw, clock) ?? {}, clock))[0].from)
  const now = clock.now.epochMilliseconds
  if (!from || from >= now) return undefined

  const placed = startingAt(from, phase, length, review.clock)
  const figures = { ...outage.figures, phases: [placed] }
  const mark = { links: [], rough: [], ...told.incident?.read, slo: slo?.name ?? '', at: now, thread: '' }
  const edits = slo?.indicator
    ? await planNewMatch({ told, slo, mark, figures }, context)
    : figureEdits(told, figures, mark)
  const { days } = Temporal.PlainDate.from(phase.day).until(placed.day)
  const reply = await editReply(review, [...(days ? movedTimes(review, days) : []), ...edits], context)
  return withMoveWorded(
    reply,
    compact([`It began ${onDayText(from, clock)} at ${clockText(from, clock.zone)}.`, remark]).join(' '),
    context,
  )
}

/** Has `facts` and `edit` keep chat's figures if they only change an outage's day or start. */
export function withMovedDays<T extends Command['subcommands']>(subcommands: T): T {
  const wrapped = Object.entries(subcommands)
    .filter(([form]) => form === 'facts' || form === 'edit')
    .map(([form, own]): [string, Subcommand] => [
      form,
      {
        ...own,
        call: async (raw, context) =>
          (await moveDay(raw, context)) ??
          (await setStart(sloCall(form === 'edit' ? 'edit' : 'facts', raw), context)) ??
          own.call(raw, context),
      },
    ])
  return { ...subcommands, ...Object.fromEntries(wrapped) }
}
