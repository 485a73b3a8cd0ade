// A team on Slack or Discord whose bot may watch, with a scripted model and a clock that the test moves.

import { onTestFinished, vi } from 'vitest'
import { openWorkspace, type PLATFORMS } from './channels.ts'
import type { Seen } from './contract.ts'
import { startModel } from './whole-bot.ts'

export const textOf = (seen: readonly Seen[]): string => seen.map(({ text }) => text).join('\n')
export const postsOf = (seen: readonly Seen[]): Seen[] => seen.filter(({ how }) => how === 'posted')

export async function openWatchedTeam(platform: (typeof PLATFORMS)[number], pastDays = 0) {
  const realNow = performance.now.bind(performance)
  let skipped = 0
  // Slack's read limit goes by the monotonic clock.
  const monotonic = vi.spyOn(performance, 'now').mockImplementation(() => realNow() + skipped)
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2027-05-01T09:00Z'), shouldAdvanceTime: true })
  const now = () => Temporal.Instant.fromEpochMilliseconds(Date.now())
  const clock = vi.spyOn(Temporal.Now, 'instant').mockImplementation(now)
  const model = await startModel()
  onTestFinished(() => {
    monotonic.mockRestore()
    clock.mockRestore()
    vi.useRealTimers()
  })
  const env = {
    ...model.env,
    NINES_MODEL_CONTEXT: '32000',
    NINES_READ_THREADS: 'watch',
    NINES_READ_PAST_DAYS: `${pastDays}`,
  }
  const logged: unknown[] = []
  const workspace = await openWorkspace(platform, { name: 'outages', env, log: (...line) => void logged.push(line) })
  function setClock(time: string): void {
    const at = Date.parse(`2027-${time.replace(' ', 'T')}Z`)
    skipped += Math.max(0, at - Date.now())
    vi.setSystemTime(at)
  }
  return {
    ...workspace,
    model,
    logged,
    setClock,
    /** All that the model was sent for readings. */
    read: () => model.readings.map(([, request]) => request).join('\n'),
    /** Runs every job at that time, such as "05-03 14:30". */
    tickAt(time: string): Promise<Seen[]> {
      setClock(time)
      return workspace.tick(now())
    },
  }
}
