// Two replicas get duplicates in any order, and a retry finishes what a failure has left.

import { dirname } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { alert, at, group, incidentsOf, phasesText, withAlerts } from '../../../support/alerts.ts'
import '../../../support/seed.ts'
import { direct, ENGINES, freshSqlite } from '../../../support/stores.ts'
import { openTeam, type Team } from '../../../support/team.ts'

const NOW = Temporal.Instant.from(at('17:00'))
const time = (step: number): string =>
  NOW.subtract({ minutes: 600 - 10 * step })
    .toString()
    .slice(11, 16)

/** One time that an alert fires. Its sender may leave the start out of its resolve, or lose that. */
const firing = fc.record({
  id: fc.constantFrom('a', 'b', 'c'),
  from: fc.nat(50),
  length: fc.integer({ min: 1, max: 6 }),
  impact: fc.constantFrom('', '10%', '100%'),
  resolve: fc.constantFrom('with its start', 'with its start', 'alone', 'alone', 'lost'),
})
type Firing = typeof firing extends fc.Arbitrary<infer T> ? T : never

function webhooksOf({ id, from, length, impact, resolve }: Firing): { step: number; body: object }[] {
  const given = { id, labels: { impact } }
  const [start, end] = [time(from), time(from + length)]
  const body = resolve === 'alone' ? { id, status: 'resolved', at: at(end) } : group(alert(start, end, given))
  const fires = { step: from, body: group(alert(start, undefined, given)) }
  return resolve === 'lost' ? [fires] : [fires, { step: from + length, body }]
}

const deliveries = fc.array(firing, { minLength: 2, maxLength: 6 }).chain((firings) => {
  const inOrder = firings.flatMap(webhooksOf).sort((a, b) => a.step - b.step)
  const twice = [...inOrder, ...inOrder]
  return fc.record({
    inOrder: fc.constant(inOrder),
    shuffled: fc.shuffledSubarray(twice, { minLength: twice.length }),
    atOnce: fc.integer({ min: 1, max: 4 }),
  })
})

describe.each(ENGINES)('on $name', ({ fresh }) => {
  async function openReplicas(): Promise<[Team, Team]> {
    const store = await fresh()
    const env = store.engine === 'sqlite' ? { DATA_DIR: dirname(store.file) } : { DATABASE_URL: store.url }
    return [await openTeam(env), await openTeam(env)]
  }
  const token = { workspace: 'acme', place: 'team', person: '', hash: '', at: 0 }
  const deliver = ({ bot }: Team, slo: string, body: object) => bot.takeAlerts({ body, slo, token, now: NOW })

  test('duplicates in any order give the same outages as in order', { timeout: 120_000 }, async () => {
    const [one, other] = await openReplicas()
    let runs = 0
    /** Each case has a channel of its own, since one may only have so many SLOs. */
    async function outagesAfter(webhooks: readonly { body: object }[], atOnce: number): Promise<string[]> {
      const place = `team-${++runs}`
      await one.say(`/slo set service-${runs} 99.9 30d`, { place })
      for (let first = 0; first < webhooks.length; first += atOnce) {
        const batch = webhooks.slice(first, first + atOnce)
        await Promise.all(
          batch.map(({ body }, nth) => deliver((first + nth) % 2 ? one : other, `service-${runs}`, body)),
        )
      }
      return (await incidentsOf(one)).filter((each) => each.place === place).map(phasesText)
    }

    await fc.assert(
      fc.asyncProperty(deliveries, async ({ inOrder, shuffled, atOnce }) => {
        const expected = await outagesAfter(inOrder, 1)
        expect(expected).not.toEqual([])
        expect(await outagesAfter(shuffled, atOnce)).toEqual(expected)
      }),
      { numRuns: process.env.THOROUGH ? 300 : 20 },
    )
  })

  test('one alert that both get at once has one number and one card', async () => {
    const replicas = await openReplicas()
    await replicas[0].say('/slo set checkout 99.9 30d')
    await Promise.all(replicas.map((each) => deliver(each, 'checkout', group(alert('16:00', '16:10')))))
    await Promise.all(replicas.map((each) => each.wait(1)))
    await deliver(replicas[1], 'checkout', group(alert('12:00', '12:01')))
    await Promise.all(replicas.map((each) => each.wait(1)))

    expect((await incidentsOf(replicas[0])).map(({ number }) => number)).toEqual([2, 1])
    expect(replicas.flatMap(({ posts }) => posts)).toHaveLength(1)
  })
})

test.each(['insert on alerts', 'update of outage on alerts', 'insert on changes'])(
  'a failure at the %s gets 503, and the retry saves one outage',
  async (statement) => {
    const store = await freshSqlite()
    const opened = await openTeam({ DATA_DIR: dirname(store.file) }, { expectsFaults: true })
    await opened.say('/slo set checkout 99.9 30d')
    const team = await withAlerts(opened)
    await direct(store, `create trigger fails before ${statement} begin select raise(abort, 'full'); end`)
    const failed = await team.post(group(alert('16:00', '16:10')))
    await direct(store, 'drop trigger fails')
    await team.fire(alert('16:00', '16:10'))

    expect(failed.status).toBe(503)
    expect(await team.outages()).toEqual(['16:00-16:10'])
  },
)
