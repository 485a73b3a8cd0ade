// A team on Slack or Discord whose bot may watch, with a scripted model and a clock that the test moves.

import { onTestFinished, vi } from 'vitest'
import type { ModelConfig } from '../../../src/assistant/config.ts'
import { readEnvironment } from '../../../src/cli/config.ts'
import { commands } from '../../../src/features.ts'
import { createWatcher, type RunningWatcher } from '../../../src/old/features/slo-command/posts.ts'
import { openModel } from '../../../src/old/llm/model.ts'
import type { Seen } from '../../adapters/contract.ts'
import { serveModel } from '../../support/model-server.ts'
import { remembering } from '../../support/world.ts'
import { openWorkspace, type PLATFORMS } from './channels.ts'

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
  const [model, claims] = [await serveModel(), remembering()]
  onTestFinished(() => {
    model.close()
    monotonic.mockRestore()
    clock.mockRestore()
    vi.useRealTimers()
  })
  const env = { ...model.env, NINES_MODEL_CONTEXT: '32000' }
  const config = { ...(readEnvironment(env).model as ModelConfig), workspaces: ['slack:*', 'discord:*'] }
  const withModel = await openModel({ config, commands, store: claims.store })
  const logged: unknown[] = []
  let start: () => RunningWatcher
  let watcher: RunningWatcher
  const workspace = await openWorkspace(platform, {
    name: 'outages',
    withModel,
    watching(poster, { store }, run) {
      start = () => createWatcher({ store, poster, run, pastDays, log: (...line) => void logged.push(line) })
      watcher = start()
      return watcher
    },
  })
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
    /** Only the store outlasts it. */
    restart: () => void Object.assign(watcher, start()),
    /** Runs every job at that time, such as "05-03 14:30". */
    async tickAt(time: string): Promise<Seen[]> {
      setClock(time)
      return [
        ...(await workspace.after(() => watcher.tick(now()).then(() => watcher.tickPast(now())))),
        ...(await workspace.tick(now())),
        ...(await workspace.tickCards(now())),
      ]
    },
  }
}
