// What a replica has in memory of a team's reading of the past. After a restart it's all built again from the stored row.

import { channelsOf } from '../../../store/past-readings.ts'
import type { Ms, PastChannel, PastReadingRow } from '../../../store/schema.ts'
import { Overtaken } from '../checked-model.ts'
import type { Team } from '../team.ts'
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
  /** How often in a row the platform has failed on a channel. */
  platformStrikes: number
  retryAt: Ms
  /** The progress that its message shows, and since when. */
  shown?: { readonly words: string; readonly at: Ms }
  /** False if another replica is at it. */
  takeLease(): Promise<boolean>
}

export const openChannels = ({ reading }: Run): PastChannel[] => channelsOf(reading).filter(({ obstacle }) => !obstacle)

/** Throws an Overtaken if the reading has been stopped, or another replica has it. */
export async function checkRunning({ reading, takeLease }: Run, team: Team): Promise<void> {
  const stored = (await takeLease()) ? await team.store.pastReadings.find(team) : undefined
  const isSame = stored?.orderedAt === reading.orderedAt && stored.readUntil === reading.readUntil
  if (!isSame || stored.state !== 'running') throw new Overtaken()
}

/** Stores a change. Throws an Overtaken if the reading has been stopped. */
export async function advance(run: Run, to: Partial<PastReadingRow>, { store }: Team): Promise<void> {
  if (!(await store.pastReadings.advance({ seen: run.reading, to }))) throw new Overtaken()
  run.reading = { ...run.reading, ...to }
}

export function saveChannel(channel: PastChannel, run: Run, team: Team): Promise<void> {
  const channels = channelsOf(run.reading).map((each) => (each.source === channel.source ? channel : each))
  return advance(run, { channels: JSON.stringify(channels) }, team)
}
