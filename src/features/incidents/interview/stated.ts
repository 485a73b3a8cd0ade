// Declares the values that answer a review's questions, and parses those of the outage's figures.

import { z } from 'zod'
import { parseJsonAs } from '../../../core/call.ts'
import { type Args, optional } from '../../../core/option.ts'
import type { Ms } from '../../../store/schema.ts'
import { yesOrNo } from '../../../values/choice.ts'
import { readDay } from '../../../values/day.ts'
import { readImpact } from '../../../values/outage/options.ts'
import { badWhen } from '../../../values/outage/report.ts'
import type { Clock } from '../../../values/types.ts'
import { valuesIn } from '../../../values/values.ts'
import { impactOf } from '../../record/phases.ts'
import { sloName } from '../../slos/options.ts'
import { WHICH } from '../find.ts'
import { freeText, prose, readInstant } from '../options.ts'
import type { StatedFigures } from './phases.ts'

export const ANSWERS = {
  incident: WHICH.incident,
  name: optional(sloName, 'The SLO that it hit'),
  day: optional(freeText, 'The day that it began on'),
  half: optional(freeText, 'Whether it began am or pm'),
  start: optional(freeText, 'When it started'),
  end: optional(freeText, 'When it was over'),
  length: optional(freeText, 'How long it lasted'),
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
}
export type Answers = Partial<Args<typeof ANSWERS>>

const ASSIGNED = z.array(z.object({ id: z.string(), owner: z.string().optional(), due: z.string().optional() }))
export type Assigned = z.infer<typeof ASSIGNED>[number]

export const readAssigned = ({ assigned = '[]' }: Answers): Assigned[] => parseJsonAs(ASSIGNED, assigned) ?? []

export interface Stated extends StatedFigures {
  /** As it was written, since its day depends on the outage's. */
  readonly detected?: string | undefined
}

/** Throws a Refusal if it can't read a value. */
export function readStated(answers: Answers, clock: Clock): Stated {
  const { day, half, start, end, length, share, detected } = answers
  const instant = (given: string | undefined): Ms | undefined =>
    given === undefined ? undefined : readInstant(given, 'when', undefined, clock)
  const seconds = valuesIn(length ?? '').find(({ kind }) => kind === 'length')?.value
  if (length && seconds === undefined) throw badWhen('How long did it last? For example 47m.')
  return {
    day: day === undefined ? undefined : readDay(day, clock),
    start: instant(start),
    end: instant(end),
    length: seconds && Math.round(1000 * seconds),
    half: half === 'am' || half === 'pm' ? half : undefined,
    share: share === undefined ? undefined : impactOf(readImpact(share, clock)),
    detected,
  }
}
