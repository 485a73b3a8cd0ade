// What people saw of a phase, without the values that only a model has guessed.

import type { Ms } from '../../../store/schema.ts'
import { CLOSE_ENOUGH_MS, type ToldPhase, WIDE_END_MS } from './told-phase.ts'

export type Range = readonly [low: number, high: number]

export interface SeenPhase {
  /** The stated start, or else the first sign of trouble. */
  readonly start?: Ms | undefined
  /** When people said that it was over, or else the last sign of trouble. */
  readonly end?: Ms | undefined
  /** In ms. It's only a range if people gave one. */
  readonly length?: Range | undefined
  /** In percent, if people stated it. */
  readonly share?: Range | undefined
  /** It may have gone on after `end`, or for longer than `length`. */
  readonly isPartial: boolean
  readonly mayBeEarlier: boolean
  /** In place of a start or an end: when somebody told of it, and when it was over at the latest. */
  readonly reportedAt?: Ms | undefined
  readonly overBy?: Ms | undefined
}

type Guess = NonNullable<ToldPhase['guessed']>[number]

export const isGuessed = ({ guessed }: ToldPhase, value: Guess): boolean => guessed?.includes(value) === true

/** The phase after somebody has given these values themselves. */
export function withoutGuesses<T extends ToldPhase>(phase: T, given: readonly Guess[]): T {
  const left = (phase.guessed ?? []).filter((value) => !given.includes(value))
  const hasGuessedTime = left.includes('from') || left.includes('to') || left.includes('lastSign')
  const guessed = left.filter((value) => value !== 'seconds' || hasGuessedTime || isToldByLength(phase))
  return {
    ...phase,
    guessed: guessed.length > 0 ? guessed : undefined,
    reportedAt: guessed.includes('from') ? phase.reportedAt : undefined,
    overBy: guessed.includes('to') ? phase.overBy : undefined,
  }
}

/** Links a value to the line that has its words. It no longer fits once the value has changed. */
export const saidKey = (phase: ToldPhase, value: NonNullable<ToldPhase['said']>[number]): string =>
  `${value} ${phase[value]}`

/** The phase as if people had typed what they said in words. */
export function asSaid(phase: ToldPhase): ToldPhase {
  const { said, isEstimate } = phase
  if (!said) return phase
  return { ...withoutGuesses(phase, said), isEstimate: said.includes('percent') ? undefined : isEstimate }
}

function statedShare(phase: ToldPhase): Range | undefined {
  const { shares, percent, isEstimate } = phase
  if (isEstimate) return undefined
  return shares ?? (percent === undefined ? undefined : [percent, percent])
}

/** Any times of such a phase only place its length. */
export const isToldByLength = ({ seconds, began, to }: ToldPhase): boolean =>
  seconds !== undefined || Boolean(began && to)

function seenByLength(phase: ToldPhase): Pick<SeenPhase, 'length' | 'isPartial'> {
  const { from = 0, to, lastSign } = phase
  const longest = phase.seconds === undefined ? Number(to) - from : 1000 * phase.seconds
  const shortest = lastSign ? lastSign - from : 1000 * (phase.shortest ?? longest / 1000)
  const hasLeast = shortest < longest && !isGuessed(phase, 'shortest')
  if (isGuessed(phase, 'seconds'))
    return hasLeast ? { length: [shortest, shortest], isPartial: true } : { isPartial: true }
  return { length: [hasLeast || shortest === longest ? shortest : 0, longest], isPartial: false }
}

function seenByTimes(phase: ToldPhase): Omit<SeenPhase, 'share'> {
  const { earliest, from, lastSign, to, reportedAt } = phase
  const start = isGuessed(phase, 'from') ? undefined : from
  const over = to && !isGuessed(phase, 'to') ? to : undefined
  const isEndSeen = over !== undefined && over - (lastSign ?? over) <= WIDE_END_MS
  const seenSign = isGuessed(phase, 'lastSign') ? undefined : lastSign
  const end = isEndSeen ? over : seenSign
  const isLengthStated = from && to && (!start || !over) && !isGuessed(phase, 'seconds') && phase.guessed
  if (isLengthStated) return { length: [to - from, to - from], isPartial: false, mayBeEarlier: false }
  return {
    start,
    end,
    length: start && end && end > start ? [end - start, end - start] : undefined,
    isPartial: !isEndSeen,
    mayBeEarlier: start !== undefined && start - (earliest ?? start) > CLOSE_ENOUGH_MS,
    reportedAt,
    overBy: over ?? phase.overBy,
  }
}

export function seenPhase(told: ToldPhase): SeenPhase {
  const phase = asSaid(told)
  const { began } = phase
  const start = began && began[0] === began[1] && { start: began[0] }
  const times = isToldByLength(phase) ? { ...seenByLength(phase), ...start, mayBeEarlier: false } : seenByTimes(phase)
  return { ...times, share: statedShare(phase) }
}
