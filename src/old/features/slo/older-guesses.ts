// Marks the guesses in an outage that was read before 1.13, which only lists them as they were printed.

import { isToldByLength } from '../../../assistant/talk/reading/seen.ts'
import type { ToldPhase } from '../../../assistant/talk/reading/told-phase.ts'
import { compact } from '../../../core/reply.ts'
import type { Ms } from '../../../store/schema.ts'
import { lengthText } from '../../../values/time.ts'
import type { Incident } from '../../store/slos.ts'
import { rangesOf, toldPhasesOf, withRanges } from './size.ts'

function guessesIn(phase: ToldPhase, rough: readonly string[], print: (at: Ms) => string): ToldPhase['guessed'] {
  const { from, to, lastSign, seconds } = phase
  if (isToldByLength(phase)) return seconds && rough.includes(lengthText(seconds)) ? ['shortest', 'seconds'] : undefined
  const isRough = (at: Ms | null | undefined): boolean => typeof at === 'number' && rough.includes(print(at))
  if (!isRough(from) && !isRough(to)) return undefined
  // The last sign was never checked, so it only stands beside an end that was seen.
  const mayBeGuessed = lastSign !== undefined && isRough(to)
  return compact([isRough(from) && 'from', mayBeGuessed && 'lastSign', isRough(to) && 'to', 'seconds'] as const)
}

/** @param print gives a time of day as the reading printed it */
export function withOlderGuesses<T extends Incident>(incident: T, print: (at: Ms) => string): T {
  const { read } = incident
  if (!read?.rough[0]) return incident
  const told = rangesOf(incident) ?? toldPhasesOf(incident, read.at)
  if (told.some(({ guessed }) => guessed)) return incident
  const phases = told.map((phase) => ({ ...phase, guessed: guessesIn(phase, read.rough, print) }))
  return phases.some(({ guessed }) => guessed) ? withRanges(incident, phases) : incident
}
