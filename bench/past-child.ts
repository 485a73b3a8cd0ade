// A child of the benchmark: Nines reads one Slack channel's past from the stand-ins at its argument. Its clock skips every wait.

import { webApi } from '@slack/bolt'
import { operator } from '../adapters/console/receive.ts'
import { createChannelSource } from '../adapters/slack/history/channel-source.ts'
import { createReadLimits } from '../adapters/slack/history/read-limit.ts'
import { createInfos } from '../adapters/slack/lookups/channels.ts'
import { createGuests } from '../adapters/slack/lookups/people.ts'
import { readEnvironment } from '../src/cli/config.ts'
import { demoConfig } from '../src/cli/demo-team.ts'
import { open } from '../src/cli/open.ts'
import { limitHeapGrowth } from '../src/cli/serve.ts'
import type { Poster } from '../src/core/platform/adapter.ts'
import { createSharedClaims } from '../src/core/platform/deduplicate.ts'
import { buttonsOf } from '../src/core/replies/layout.ts'
import { storedPastReadings } from '../src/store/queries/past-readings.ts'

const TICK_MS = 2000
const LONGEST_MS = 86_400_000

const [url] = process.argv.slice(2)
const start = Temporal.Now.instant()
let elapsed = 0

const { core, model } = readEnvironment({
  NINES_READ_THREADS: 'watch',
  NINES_READ_PAST_DAYS: '90',
  NINES_MODEL: 'stub',
  NINES_MODEL_URL: `${url}/model`,
  NINES_MODEL_CONTEXT: '32000',
  NINES_MODEL_DAILY_LIMIT: '10000',
  NINES_MODEL_WORKSPACES: 'slack:T1',
})
const send = async () => ({ outcome: 'posted', reference: 'C1/1' }) as const
const poster: Poster = { post: send, edit: send, channels: () => source }
const { bot, parts } = await open({ core, model, store: demoConfig().store }, { poster })
const client = new webApi.WebClient('xoxb-bench', { slackApiUrl: `${url}/slack/` })
const limits = createReadLimits(undefined, () => elapsed)
const claims = createSharedClaims(parts.store, console.error)
const { signal } = new AbortController()
const known = { guests: createGuests(async () => client, signal), infos: createInfos() }
const source = createChannelSource(async () => client, limits, claims, known, signal)

const pastReadings = (await parts.store()).use(storedPastReadings)
const asker = {
  ...operator(start),
  workspace: 'slack:T1',
  place: 'C1',
  person: 'U1',
  direct: false,
  zone: async () => 'UTC',
}
await bot.answer({ say: '/slo set checkout 99.9 30d' }, asker)
const [offer] = buttonsOf((await bot.answer({ say: '/slo watch on' }, asker)).reply)
await bot.answer({ press: offer?.token ?? '', on: 'private' }, asker)

limitHeapGrowth()
const idle = process.memoryUsage.rss()
for (; elapsed < LONGEST_MS && (await pastReadings.due()).length > 0; elapsed += TICK_MS)
  await parts.tick(start.add({ milliseconds: elapsed }))
const megabytes = Math.round((process.resourceUsage().maxRSS * 1024 - idle) / 1e6)
const read = (await pastReadings.find(asker))?.messages
console.log(JSON.stringify({ read, megabytes, minutes: Math.round(elapsed / 60_000) }))
await parts.close()
