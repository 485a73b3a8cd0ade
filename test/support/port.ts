// Opens a bot's port for pipelines and assistants, with a token of one channel.

import { onTestFinished } from 'vitest'
import { type AccessOptions, createApi } from '../../adapters/mcp/http.ts'
import type { OpenedBot } from '../../src/cli/open.ts'

interface PortOptions extends Partial<Pick<AccessOptions, 'platforms' | 'now'>> {
  readonly owner: { readonly workspace: string; readonly place: string; readonly person: string }
  readonly hasPrometheus?: boolean
}

export async function openPort({ bot, parts }: Pick<OpenedBot, 'bot' | 'parts'>, options: PortOptions) {
  const { owner, platforms = {}, hasPrometheus = false, now = () => Temporal.Now.instant() } = options
  const api = createApi({
    bot,
    store: parts.store,
    platforms,
    hasPrometheus,
    host: '127.0.0.1',
    port: 0,
    now,
    log: () => {},
  })
  await api.start()
  onTestFinished(() => api.stop())
  const { workspace, place, person } = owner
  const token = await (await parts.store()).tokens.create({ workspace, place, person, at: now().epochMilliseconds })
  const requestInit = { headers: { authorization: `Bearer ${token}` } }
  const url = `http://127.0.0.1:${api.port()}`
  return { url, requestInit, gate: (): Promise<Response> => fetch(`${url}/v1/deploy`, requestInit) }
}
