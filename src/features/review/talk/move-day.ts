// A member corrects only the day of an outage from chat on a measured SLO. Chat's figures move to that day, and are matched again.

import { isDeepStrictEqual } from 'node:util'
import type { Raw } from '../../../declarations/call.ts'
import type { Command, Subcommand } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { unlessRefused } from '../../../declarations/refusal.ts'
import { compact, type Receipt, type Reply } from '../../../declarations/reply.ts'
import type { Clock } from '../../../declarations/values.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { readChange } from '../../../values/outage/options.ts'
import { findName } from '../../../values/slo-names.ts'
import { burnFiguresText } from '../../slo/burn-text.ts'
import { matchesOf } from '../cost/burn-cost.ts'
import { costsOfReview } from '../cost/cost.ts'
import { sharesText } from '../cost/cost-text.ts'
import { editReply } from '../editing/save-and-reply.ts'
import { addDays, withSlots } from '../facts/slots.ts'
import type { Edit } from '../record/edits.ts'
import { isInPartOfDay } from '../record/facts.ts'
import { threadReview } from '../record/load.ts'
import type { Review } from '../record/review.ts'
import type { TalkPhase } from './findings.ts'
import { measuredOutagesOf, planNewMatch, type ReadOutage } from './match-burns.ts'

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

async function withMoveWorded(reply: Reply, days: readonly TalkPhase[], context: Context): Promise<Reply> {
  const [receipt] = reply.receipts as [Receipt]
  const after = { ...receipt.after, waiting: [] }
  const [found] = matchesOf(after)
  const burns = found?.match?.found === 'burn' && found.match.burns
  const change = days.map(({ day }) => dateText(Date.parse(day), 'UTC')).join(' → ')
  const match = burns ? `Prometheus measured ${burnFiguresText(burns, after.clock)}.` : found?.text
  const shares = burns && sharesText(await costsOfReview(after, context))
  const slots = { news: compact([`Day ${change}.`, match]).join(' '), cost: shares ? `That's ${shares}.` : '' }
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
  return withMoveWorded(reply, compact([outage.figures.phases[0], phases[0]]), context)
}

/** Has `facts` and `edit` match an outage again if they only change its day. */
export function withMovedDays<T extends Command['subcommands']>(subcommands: T): T {
  const wrapped = Object.entries(subcommands)
    .filter(([form]) => form === 'facts' || form === 'edit')
    .map(([form, own]): [string, Subcommand] => [
      form,
      { ...own, call: async (raw, context) => (await moveDay(raw, context)) ?? own.call(raw, context) },
    ])
  return { ...subcommands, ...Object.fromEntries(wrapped) }
}
