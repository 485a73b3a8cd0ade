// Declares the values that answer a review's questions, and parses those of the outage's figures.

import { z } from 'zod'
import { parseJsonAs } from '../../../core/call.ts'
import { type Args, optional } from '../../../core/option.ts'
import { amendingRefusal, Refusal } from '../../../lib/refusal.ts'
import type { Ms } from '../../../store/schema.ts'
import { yesOrNo } from '../../../values/choice.ts'
import { readDay } from '../../../values/day.ts'
import { readImpact } from '../../../values/outage/options.ts'
import { badWhen } from '../../../values/outage/report.ts'
import { dateOf, readRange } from '../../../values/time.ts'
import type { Clock, ScannedValue } from '../../../values/types.ts'
import { namesDay, valuesIn } from '../../../values/values.ts'
import { shareOf } from '../../record/phases.ts'
import { sloName } from '../../slos/options.ts'
import { WHICH } from '../find.ts'
import { readInstant } from '../instants.ts'
import { freeText, prose } from '../options.ts'
import type { ToldFigures } from './phases.ts'

export const ANSWERS = {
  incident: WHICH.incident,
  name: optional(sloName, 'The SLO that it hit'),
  day: optional(freeText, 'The day that it began on'),
  half: optional(freeText, 'Whether it began am or pm'),
  start: optional(freeText, 'When it started'),
  end: optional(freeText, 'When it was over'),
  length: optional(freeText, 'How long it lasted'),
  when: optional(freeText, "A form's day and times"),
  share: optional(freeText, 'The share that failed'),
  detected: optional(freeText, 'When somebody noticed it'),
  noticed: optional(prose, 'How they did, for the timeline'),
  cause: optional(prose, 'Its cause'),
  fix: optional(prose, 'Its fix'),
  tried: optional(prose, "What didn't help"),
  unsorted: optional(prose, 'Whatever else was said, one on each line'),
  actions: optional(prose, 'Its actions, one on each line'),
  assigned: optional(prose, 'The owners and days of actions that it has, as JSON'),
  assumed: optional(freeText, 'What nobody has said of it, such as "day half"'),
  skip: optional(freeText, 'The question to leave open, unless these answer it'),
  unsure: optional(yesOrNo, 'Whether its figures may be about something else, and wait for a Yes'),
  filled: optional(yesOrNo, 'Whether the values come from the form'),
}
export type Answers = Partial<Args<typeof ANSWERS>>

const ASSIGNED = z.array(z.object({ id: z.string(), owner: z.string().optional(), due: z.string().optional() }))
export type Assigned = z.infer<typeof ASSIGNED>[number]

export const readAssigned = ({ assigned = '[]' }: Answers): Assigned[] => parseJsonAs(ASSIGNED, assigned) ?? []

export interface Told extends ToldFigures {
  /** As it was written, since its day depends on the outage's. */
  readonly detected?: string | undefined
}

const inField = <T>(field: string, read: () => T): T =>
  amendingRefusal(read, ({ code, message, example }) => new Refusal(code, message, example, [], field))

/** Such as "Monday 14:02-14:49, noticed 14:10". The day may be left out if the outage has one. */
function readWhen(when: string, knownDay: string | undefined, clock: Clock): Told {
  const values = valuesIn(when)
  const ofKind = (kind: ScannedValue['kind']): ScannedValue[] => values.filter((value) => value.kind === kind)
  const [range, ...otherRanges] = ofKind('range')
  const [named, ...otherDays] = ofKind('day')
  const [length] = ofKind('length')
  const [detected, ...otherTimes] = ofKind('time')
  const used = [range ?? length, named, range && detected].filter(Boolean)
  if (used.length === 0 || used.length < values.length || [...otherRanges, ...otherDays, ...otherTimes].length > 0)
    throw badWhen('Write its day, its start and its end like this: Monday 14:02-14:49.')
  if (!values.some(namesDay) && knownDay === undefined) throw badWhen('Which day was it? Put that before the times.')
  const day = named ? readDay(named.text, clock) : undefined
  if (!range) return { day, length: length && 1000 * length.value }
  const { from, to } = readRange(range.parts ?? {}, clock, { day: day?.toString() ?? knownDay })
  return { day: dateOf(from, clock.zone), start: from, end: to, detected: detected?.text }
}

/** Throws a Refusal that names the value which it can't read. */
export function readTold(answers: Answers, knownDay: string | undefined, clock: Clock): Told {
  const { when, day, half, start, end, length, share, detected } = answers
  const instant = (given: string | undefined): Ms | undefined =>
    given === undefined ? undefined : readInstant(given, 'when', undefined, clock)
  const seconds = valuesIn(length ?? '').find(({ kind }) => kind === 'length')?.value
  if (length && seconds === undefined) throw badWhen('How long did it last? For example 47m.')
  const times: Told =
    when === undefined
      ? {
          day: day === undefined ? undefined : readDay(day, clock),
          start: instant(start),
          end: instant(end),
          length: seconds && Math.round(1000 * seconds),
        }
      : inField('when', () => readWhen(when, knownDay, clock))
  return {
    ...times,
    half: half === 'am' || half === 'pm' ? half : undefined,
    share: share === undefined ? undefined : shareOf(inField('share', () => readImpact(share, clock))),
    detected: detected ?? times.detected,
  }
}
