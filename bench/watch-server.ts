// A child of the benchmark: Nines over HTTP with watching allowed, and as many watched channels as its first argument says. Prints the
// port of its stand-in for Slack's API, where /counts has Nines' own port and what it has done so far.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { StatementSync } from 'node:sqlite'
import { createSlackAdapter } from '../adapters/slack/app.ts'
import { readEnvironment } from '../src/cli/config.ts'
import { createSharedClaims } from '../src/core/platform/deduplicate.ts'
import { watchQueries } from '../src/store/queries/watches.ts'
import { guarded, openWhole } from './bot.ts'
import { SECRET } from './signed.ts'

const [watched = '0', file = ''] = process.argv.slice(2)
const counts = { queries: 0, calls: 0 }

for (const method of ['run', 'all'] as const) {
  const original = StatementSync.prototype[method]
  Object.assign(StatementSync.prototype, {
    [method](this: StatementSync, ...values: unknown[]) {
      counts.queries++
      return Reflect.apply(original, this, values)
    },
  })
}

const api = createServer(async ({ url }, response) => {
  response.setHeader('content-type', 'application/json')
  if (url === '/counts') {
    await adapter.idle()
    return response.end(JSON.stringify({ ...counts, port: adapter.port() }))
  }
  counts.calls++
  return response.end(JSON.stringify({ ok: true, user_id: 'U0BOT', bot_id: 'B0BOT', team_id: 'T1' }))
})
await once(api.listen(0, '127.0.0.1'), 'listening')
const { port } = api.address() as AddressInfo

const { core } = readEnvironment({ NINES_READ_THREADS: 'watch' })
const settings = { core, store: { engine: 'sqlite', file } } as const
const { parts: first } = await openWhole(settings)
const watches = (await first.store()).use(watchQueries)
for (let nth = 0; nth < Number(watched); nth++) {
  const [place, now] = [`C${nth}`, Date.now()]
  const where = { workspace: 'slack:T1', place, orderedIn: place, orderedAt: now, name: `team-${nth}`, pattern: null }
  await watches.add({ ...where, state: 'on', isForAll: 0, setBy: 'U1', zone: 'UTC', since: now, sweptAt: now })
}
await first.close()
// A bot loads the watches when it opens.
const { bot, parts } = await openWhole(settings)

const adapter = createSlackAdapter({
  bot: guarded(bot),
  config: {
    botToken: 'xoxb-bench',
    apiUrl: `http://127.0.0.1:${port}/api/`,
    mode: { kind: 'http', signingSecret: SECRET },
  },
  claims: createSharedClaims(parts.store, console.error),
  store: parts.store,
  host: '127.0.0.1',
  port: 0,
  log: (_, message, error) => console.error(message, error),
})
await adapter.start()
console.log(port)
