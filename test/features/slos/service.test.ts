// A service's name finds its SLO, and Nines asks if the service has several.

import { describe, expect, test } from 'vitest'
import { GUEST, openTeam, type Team, type Who } from '../../support/team.ts'

const SUPPORT: Who = { place: 'support', thread: 'report' }

async function openOrders(...objectives: readonly string[]): Promise<Team> {
  const team = await openTeam()
  await team.say('/slo set search 99.9')
  for (const each of objectives) await team.say(`/slo set orders-${each} 99.9 service=orders`)
  return team
}

const tell = (team: Team, say: string, who: Who) => team.send({ say }, who)
const labelsOf = ({ buttons }: Awaited<ReturnType<Team['say']>>): string[] => buttons.map(({ label }) => label)

describe('a service with one SLO', () => {
  test.each(['/slo orders', '/slo deploy orders', '/slo log orders 10:00-10:10', '/slo deploy ordres'])(
    'finds it in %s, also from another channel',
    async (line) => {
      const team = await openOrders('availability')

      for (const place of ['team', 'support'])
        expect((await team.say(line, { place })).answer.name).toBe('orders-availability')
    },
  )

  test('blocks its deploys once it is reported down, and no others', async () => {
    const team = await openOrders('availability')
    await tell(team, 'orders is down', SUPPORT)

    expect(await team.gate('orders-availability')).toMatchObject({ allowed: false })
    expect(await team.gate('search')).toMatchObject({ allowed: true })
  })

  test('gives way to an SLO of that very name, which is only saved after a question', async () => {
    const team = await openOrders('availability')
    const asked = await team.say('/slo set orders 99.5')
    expect(labelsOf(asked)).toEqual(['Change orders-availability', 'Save a new SLO'])
    await team.press(asked, 'Save a new SLO')

    expect((await team.say('/slo orders')).answer.name).toBe('orders')
  })

  test("means the channel's own before another team's", async () => {
    const team = await openOrders('availability')
    await team.say('/slo set orders-eu 99 service=orders', { place: 'europe' })

    expect((await team.say('/slo orders')).answer.name).toBe('orders-availability')
    expect((await team.say('/slo orders', { place: 'europe' })).answer.name).toBe('orders-eu')
    expect((await team.say('/slo orders', SUPPORT)).answer.type).toBe('refusal')
  })

  test("isn't a name for a pipeline, which is told the SLO's", async () => {
    const { type, message } = await (await openOrders('availability')).gate('orders')

    expect([type, message]).toEqual(['refusal', expect.stringContaining('Do you mean orders-availability?')])
  })
})

describe('a service with several SLOs', () => {
  const open = () => openOrders('availability', 'latency')

  test('gets a question, whose answer completes the command', async () => {
    const team = await open()
    const asked = await team.say('/slo log orders 10:00-10:10')
    expect(labelsOf(asked)).toEqual(['orders-availability', 'orders-latency'])

    expect((await team.press(asked, 'orders-latency')).answer).toMatchObject({ name: 'orders-latency', seconds: 600 })
  })

  test.each([
    ['orders is down', SUPPORT],
    ['orders is down', { thread: 'report' }],
    ['orders was down today 10:00-12:00', SUPPORT],
    ['orders was down today 10:00-12:00', { thread: 'report' }],
  ])('blocks all of them after "%s" in %o, until somebody says which', { tags: 'guessing' }, async (said, who) => {
    const team = await open()
    const allowed = async () =>
      Promise.all(
        ['orders-availability', 'orders-latency', 'search'].map(async (it) => (await team.gate(it)).allowed),
      )
    const asked = await tell(team, said, who)
    expect(asked.text).not.toContain('no target')
    expect(await allowed()).toEqual([false, false, true])

    await team.press(asked, 'orders-latency')
    expect(await allowed()).toEqual([true, false, true])
  })

  test.each([
    [['orders and mail were down today 01:00-16:00'], 'team'],
    [['orders and mail were down today 01:00-16:00'], 'support'],
    [['orders is down', 'mail is down'], 'team'],
    [['orders is down', 'mail is down'], 'support'],
  ])('after %j in #%s, an answer on one service lets no other go', { tags: 'guessing' }, async (said, place) => {
    const team = await open()
    for (const name of ['mail-a', 'mail-b']) await team.say(`/slo set ${name} 99 service=mail`)
    const asked = await tell(team, said[0] ?? '', { place, thread: 'first' })
    if (said[1]) await tell(team, said[1], { place, thread: 'second' })
    await team.press(asked, 'orders-latency')

    expect(await team.gate('orders-availability')).toMatchObject({ allowed: true })
    expect(await team.gate('mail-a')).toMatchObject({ allowed: false })
    expect((await team.say('/slo orders-latency')).answer.unconfirmed).toMatchObject({ count: 1 })
  })

  test.each(['orders is down', 'orders was down today 10:00-12:00'])(
    `blocks them after a guest's "%s", without naming one`,
    { tags: 'guessing' },
    async (said) => {
      const team = await open()
      const { reply } = await tell(team, said, { ...SUPPORT, ...GUEST })

      expect(JSON.stringify(reply)).not.toMatch(/orders-|several/)
      expect(await team.gate('orders-latency')).toMatchObject({ allowed: false })
    },
  )

  test.each(['orders is back', '/slo end orders'])('"%s" ends the one that is down', async (say) => {
    const team = await open()
    await team.say('/slo log orders-latency since 16:50')

    expect((await team.send({ say })).answer).toMatchObject({ name: 'orders-latency', to: expect.any(String) })
  })

  test("asks for each such service of a table's rows", async () => {
    const team = await open()
    for (const name of ['mail-a', 'mail-b']) await team.say(`/slo set ${name} 99 service=mail`)
    const rows = ['orders', 'mail', 'search'].map((name) => `${name},2027-05-03 10:00,2027-05-03 10:20`)
    const files = [{ name: 'outages.csv', text: ['service,start,end', ...rows].join('\n') }]
    const asked = await team.send({ say: 'import this', files })
    const { text } = await team.press(await team.press(asked, 'orders-latency'), 'mail-b')

    expect(text).toMatch(/3 new incidents/)
    for (const name of ['orders-latency', 'mail-b', 'search']) expect(text).toContain(`${name}: 20 minutes`)
  })
})

test.each([[['availability']], [['availability', 'latency']]])(
  "a channel's service with the SLOs %j comes before another team's SLO of that name",
  { tags: 'guessing' },
  async (objectives) => {
    const team = await openOrders(...objectives)
    await team.say('/slo set orders 99', { place: 'europe' })
    await tell(team, 'orders is down', { thread: 'report' })

    expect(await team.gate('orders-availability')).toMatchObject({ allowed: false })
    expect((await team.say('/slo deploy orders (#europe)')).text).toMatch(/^Yes/)
    expect((await team.say('/slo orders', SUPPORT)).answer).toMatchObject({ name: 'orders', target: 0.99 })
  },
)

test("a private SLO's service changes no reply in another channel", { tags: 'guessing' }, async () => {
  async function repliesWith(option: string): Promise<string[]> {
    const team = await openOrders()
    await team.say(`/slo set vault 99.9 shared=no ${option}`)
    const texts: string[] = []
    for (const say of ['/slo titan', '/slo teams=all', '/slo audit teams=all', 'titan is down', '/slo set titan 99'])
      texts.push((await tell(team, say, SUPPORT)).text)
    return texts
  }

  expect(await repliesWith('service=titan')).toEqual(await repliesWith(''))
})

test('a service is shown, audited, cleared and brought back by Undo', async () => {
  const team = await openOrders('latency')
  const shown = await team.say('/slo show orders-latency')
  expect([shown.text, shown.answer.service]).toEqual([expect.stringContaining('Its service is orders.'), 'orders'])
  expect((await team.say('/slo')).answer.slos).toContainEqual(expect.objectContaining({ service: 'orders' }))

  const cleared = await team.say('/slo set orders-latency service=none')
  expect((await team.say('/slo orders')).answer.type).toBe('refusal')
  expect((await team.say('/slo audit')).text).toMatch(/service removed.*service orders/s)

  await team.press(cleared, 'Undo')
  expect((await team.say('/slo orders')).answer.name).toBe('orders-latency')
})

test("a guest's change of a service waits for a member", async () => {
  const team = await openOrders('latency')
  await team.say('/slo set orders-latency service=none', GUEST)

  expect((await team.say('/slo orders-latency')).answer.service).toBe('orders')
})
