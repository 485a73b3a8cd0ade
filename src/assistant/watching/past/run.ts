// What a replica has in memory of the reading of a channel's past. After a restart it's all built again from the stored row.

import type { Ms, PastObstacle, PastReadingRow } from '../../../store/schema.ts'
import { Overtaken } from '../checked-model.ts'
import type { Scope } from '../scope.ts'
import type { PastPart } from './part.ts'
import type { Survey } from './survey.ts'

export interface Run {
  reading: PastReadingRow
  survey?: Survey
  part?: PastPart | undefined
  /** The most characters of the next part. It's halved while the model fails on a part's messages. */
  space: number
  /** The end of the last part that the model has failed on. */
  failedUntil: Ms
  /** How often in a row the model has failed on a single message. */
  modelStrikes: number
  /** How often in a row the platform has failed on it. */
  platformStrikes: number
  /** False if another replica is at it. */
  takeLease(): Promise<boolean>
}

/** Throws an Overtaken if the reading has been stopped, or another replica has it. */
export async function checkRunning({ reading, takeLease }: Run, scope: Scope): Promise<void> {
  const stored = (await takeLease()) ? await scope.pastReadings.find(reading) : undefined
  const isSame = stored?.orderedAt === reading.orderedAt && stored.readUntil === reading.readUntil
  if (!isSame || stored.state !== 'running') throw new Overtaken()
}

/** Stores a change. Throws an Overtaken if the reading has been stopped. */
export async function advance(run: Run, to: Partial<PastReadingRow>, { pastReadings }: Scope): Promise<void> {
  if (!(await pastReadings.advance(run.reading, to))) throw new Overtaken()
  run.reading = { ...run.reading, ...to }
}

export const giveUp = (run: Run, obstacle: PastObstacle, scope: Scope): Promise<void> =>
  advance(run, { state: 'stopped', obstacle }, scope)
