// The installed Alertmanager sends its alerts to the bot, which is restarted in between.

import { dirname } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { createApi } from '../../../../adapters/mcp/http.ts'
import { readEnvironment } from '../../../../src/cli/config.ts'
import { open } from '../../../../src/cli/open.ts'
import type { TimedPhase } from '../../../../src/store/record.ts'
import { DAY_MS } from '../../../../src/values/time.ts'
import { incidentsOf } from '../../../support/alerts.ts'
import { hasAlertmanager, spareAddress, startAlertmanager } from '../../../support/prometheus.ts'
import { direct, freshSqlite } from '../../../support/stores.ts'
import { openTeam } from '../../../support/team.ts'

const MINUTE_MS = 60_000

/** The bot's port at a fixed address, on the machine's clock. */
async function startNines(env: NodeJS.ProcessEnv, address: string) {
  const { bot, parts } = await open(readEnvironment(env))
  let webhooks = 0
  const api = createApi({
    bot: { ...bot, takeAlerts: (webhook) => bot.takeAlerts(webhook).finally(() => webhooks++) },
    store: parts.store,
    platforms: {},
    host: '127.0.0.1',
    port: Number(address.split(':')[1]),
    now: () => Temporal.Now.instant(),
    log: () => {},
  })
  await api.start()
  return { webhooks: () => webhooks, stop: () => api.stop().then(() => parts.close()) }
}

const eventually = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 30_000, interval: 100 })

test.skipIf(!hasAlertmanager && !process.env.REQUIRE_PROMETHEUS).for(['keeps running', 'is restarted'])(
  'firing, repeats, a second alert, resolves, a flap and a lost resolve, while the bot %s',
  { timeout: 120_000 },
  async (mode) => {
    const store = await freshSqlite()
    const env = { DATA_DIR: dirname(store.file) }
    const team = await openTeam(env)
    const began = Math.floor(Date.now() / 1000) * 1000
    const at = (ms: number) => ({ now: Temporal.Instant.fromEpochMilliseconds(ms) })
    for (const name of ['checkout', 'search', 'login']) await team.say(`/slo set ${name} 99.9 30d`, at(began))
    const { token } = (await team.say('/nines token alerts', at(began))).answer
    const address = await spareAddress()
    let nines = await startNines(env, address)
    onTestFinished(() => nines.stop())
    const webhook = { url: `http://${address}/v1/alerts`, http_config: { authorization: { credentials: token } } }
    const alertmanager = await startAlertmanager({
      route: {
        receiver: 'nines',
        group_by: ['slo'],
        group_wait: '0s',
        group_interval: '500ms',
        repeat_interval: '1s',
      },
      receivers: [{ name: 'nines', webhook_configs: [webhook] }],
    })
    onTestFinished(alertmanager.stop)

    const ago = (minutes: number): string => new Date(began - minutes * MINUTE_MS).toISOString()
    async function tell(path: string, body: object): Promise<void> {
      const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
      expect((await fetch(`${alertmanager.url}/api/v2/${path}`, init)).status).toBe(200)
    }
    const alert = (slo: string, alertname: string, from: number, to?: number) => ({
      labels: { alertname, slo },
      startsAt: ago(from),
      ...(to !== undefined && { endsAt: ago(to) }),
    })
    /** Prometheus tells Alertmanager of these. A bot that is restarted is away then, so it needs a retry. */
    async function send(...alerts: readonly object[]): Promise<void> {
      if (mode === 'is restarted') await nines.stop()
      await tell('alerts', alerts)
      if (mode === 'is restarted') nines = await startNines(env, address)
    }
    const minutesAgo = (time: number): number => (began - time) / MINUTE_MS
    const phaseText = ({ start, end, ending }: TimedPhase): string =>
      `${minutesAgo(start)} to ${ending === 'known' ? minutesAgo(end) : ending}`
    const recorded = (...outages: string[]) =>
      eventually(async () =>
        expect(
          (await incidentsOf(team)).map(({ phases }) => (phases as TimedPhase[]).map(phaseText).join(', ')),
        ).toEqual(outages),
      )
    const storedEnds = async () =>
      (await direct(store, 'select ends_at from alerts order by starts_at')).map(({ ends_at }) =>
        ends_at ? minutesAgo(Number(ends_at)) : 'none',
      )
    const verdictOn = async (slo: string, when = Date.now()) => (await team.gate(slo, at(when))).verdict

    await send(alert('checkout', 'Errors', 60))
    await recorded('60 to none')
    const seen = nines.webhooks()
    await eventually(() => expect(nines.webhooks()).toBeGreaterThan(seen))
    await recorded('60 to none')

    await send(alert('checkout', 'Latency', 55), alert('checkout', 'Errors', 60, 50))
    await eventually(async () => expect(await storedEnds()).toEqual([50, 'none']))
    await recorded('60 to none')
    expect(await verdictOn('checkout')).toBe('depends')
    await send(alert('checkout', 'Latency', 55, 45))
    await recorded('60 to 45')
    expect(await verdictOn('checkout')).toBe('yes')

    await send(alert('checkout', 'Errors', 35))
    await recorded('60 to 45, 35 to none')
    // It ends and fires again within one interval of its group, so no resolve is sent.
    await send(alert('checkout', 'Errors', 35, 31), alert('checkout', 'Errors', 30))
    await eventually(async () => expect(await storedEnds()).toEqual([50, 45, 'none', 'none']))
    await send(alert('checkout', 'Errors', 30, 25))
    await recorded('60 to 45, 35 to 25')

    await send(alert('search', 'Errors', 10))
    await recorded('60 to 45, 35 to 25', '10 to none')
    // Nor is one sent for an alert that ends in a silence.
    const matchers = [{ name: 'slo', value: 'search', isRegex: false }]
    await tell('silences', { matchers, startsAt: ago(0), endsAt: ago(-60), createdBy: 'Mia', comment: 'We know' })
    await send(alert('search', 'Errors', 10, 5), alert('login', 'Errors', 3))
    await recorded('60 to 45, 35 to 25', '10 to none', '3 to none')
    await send(alert('login', 'Errors', 3, 1))
    await recorded('60 to 45, 35 to 25', '10 to none', '3 to 1')
    expect([await verdictOn('search', began + DAY_MS - 1), await verdictOn('search', Date.now() + DAY_MS)]).toEqual([
      'depends',
      'yes',
    ])
  },
)
