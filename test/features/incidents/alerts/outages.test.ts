// Alerts make and end unconfirmed outages, whichever sender they come from.

import { describe, expect, test } from 'vitest'
import { alert, at, group, incidentsOf, openAlerted, pagerDuty, withAlerts } from '../../../support/alerts.ts'
import { createChannels } from '../../../support/company.ts'

describe('an alert', () => {
  test('holds deploys from its start to its resolve, and never gives a no', async () => {
    const team = await openAlerted()
    await team.fire(alert('16:50'))
    const running = await team.gate()
    await team.fire(alert('16:50', '16:58'))

    expect(running).toMatchObject({ verdict: 'depends', reason: 'unconfirmed' })
    expect(running.message).toContain(
      "Alerts on checkout began today 16:50 UTC, and I'm still waiting for a resolve.",
    )
    expect(await team.outages()).toEqual(['16:50-16:58'])
    expect(await team.gate()).toMatchObject({ verdict: 'yes' })

    await team.fire(alert('12:00', '14:00', { labels: { slo: 'checkout', impact: '100%' } }))
    expect(await team.gate()).toMatchObject({
      verdict: 'depends',
      message: expect.stringContaining('Your alerts on'),
    })
  })

  test('without a resolve runs until a day after its last sign', async () => {
    const team = await openAlerted()
    await team.fire(alert('16:55'))
    await team.wait(10)
    await team.fire(alert('16:55'))
    await team.wait(24 * 60 - 1)
    const before = await team.gate()
    await team.wait(2)

    expect([before.verdict, (await team.gate()).verdict]).toEqual(['depends', 'yes'])
    expect(await team.outages()).toEqual(['16:55-17:10…'])
  })

  test("that is never repeated or resolved has no length, and doesn't pass for a few seconds", async () => {
    const team = await openAlerted()
    await team.deliver(pagerDuty('triggered', '17:00'))
    await team.wait(25 * 60)

    expect(await team.gate()).toMatchObject({ verdict: 'depends', message: expect.stringContaining('How long') })
    expect(team.card().text).not.toContain('seconds')
  })

  test('that is running holds deploys in a month that began after its last sign', async () => {
    const team = await openAlerted()
    await team.say('/slo set search 99.9 month')
    await team.wait(25 * 24 * 60)
    await team.fire(alert('2027-05-31T16:00:00Z', undefined, { labels: { slo: 'search' } }))
    await team.wait(20 * 60)

    expect(await team.gate('search')).toMatchObject({ verdict: 'depends' })
  })

  test('changes nothing by firing after its resolve', async () => {
    const team = await openAlerted()
    await team.fire(alert('16:00', '16:10'))
    await team.wait(30)
    await team.fire(alert('16:00'))

    expect(await team.outages()).toEqual(['16:00-16:10'])
  })

  test('that is repeated adds nothing to the audit log or the channel', async () => {
    const team = await openAlerted()
    for (let repeat = 0; repeat < 12; repeat++) {
      await team.fire(alert('16:55'))
      await team.wait(3)
    }
    const { answer, text } = await team.say('/slo audit')

    expect(answer.entries.map(({ act }: { act: string }) => act)).toEqual(['report', 'set'])
    expect(text).toContain('An alert reported #1 on checkout')
    expect(team.posts).toEqual([])
  })
})

describe('several alerts', () => {
  const other = { id: 'b' }
  const impact = (id: string, value: string) => ({ id, labels: { slo: 'checkout', impact: value } })

  test.each<[string, object[], string[]]>([
    ['that overlap', [alert('16:00', '16:20'), alert('16:10', '16:30', other)], ['16:00-16:30']],
    ['30 minutes apart', [alert('15:00', '15:10'), alert('15:40', '15:45')], ['15:00-15:10, 15:40-15:45']],
    ['31 minutes apart', [alert('15:00', '15:10'), alert('15:41', '15:45')], ['15:00-15:10', '15:41-15:45']],
    ['of which one is resolved', [alert('16:00'), alert('16:10', '16:30', other)], ['16:00-17:00…']],
    ['of a flap without a resolve', [alert('16:00'), alert('16:20', '16:30')], ['16:00-16:30']],
    ['with two starts for one resolve', [alert('16:01'), alert('16:00', '16:30')], ['16:00-16:30']],
    ['of a false resolve and the real one', [alert('16:00', '16:10'), alert('16:00', '16:30')], ['16:00-16:30']],
    [
      'that a late one bridges',
      [alert('14:00', '14:10'), alert('15:00', '15:10'), alert('14:30', '14:40', other)],
      ['14:00-14:10, 14:30-14:40, 15:00-15:10'],
    ],
    [
      'that a late resolve parts',
      [alert('14:00'), alert('16:00', '16:10', other), alert('14:00', '14:05')],
      ['14:00-14:05', '16:00-16:10'],
    ],
    [
      'with impacts',
      [alert('16:00', '16:30', impact('a', '10%')), alert('16:10', '16:15', impact('b', '50'))],
      ['16:00-16:10 1/10, 16:10-16:15 1/2, 16:15-16:30 1/10'],
    ],
    ...['high', '0.3', '0%', '250%'].map((value): [string, object[], string[]] => [
      `with the impact ${value}`,
      [alert('16:00', '16:30', impact('a', '10%')), alert('16:00', '16:30', impact('b', value))],
      ['16:00-16:30'],
    ]),
  ])('%s', async (_, alerts, outages) => {
    const team = await openAlerted()
    for (const each of alerts) await team.fire(each)

    expect(await team.outages()).toEqual(outages)
  })

  test("don't count the hours between a lost resolve and the next start", async () => {
    const team = await openAlerted()
    await team.fire(alert('16:55'))
    await team.wait(6 * 60)
    await team.fire(alert('22:00', '22:10'))

    expect(await team.outages()).toEqual(['16:55-17:00?', '22:00-22:10'])
    expect(await team.gate()).toMatchObject({ verdict: 'yes' })
  })

  test('that flap more often than an incident has phases go on in a second outage', async () => {
    const team = await openAlerted()
    const time = (minute: number): string => `${10 + Math.floor(minute / 60)}:${`${minute % 60}`.padStart(2, '0')}`
    await team.fire(...Array.from({ length: 25 }, (_, nth) => alert(time(10 * nth), time(10 * nth + 1))))

    expect((await incidentsOf(team)).map(({ phases }) => phases.length)).toEqual([20, 5])
    expect(await team.gate()).toMatchObject({ verdict: 'yes' })
  })

  test('that a late one bridges keep what people have added to each', async () => {
    const team = await openAlerted()
    await team.fire(alert('14:00', '14:10'), alert('15:00', '15:10'))
    await team.say('/slo edit 2 severity=SEV2')
    await team.say('/slo note #2 cause: a bad deploy')
    await team.fire(alert('14:30', '14:40', other))

    expect((await team.say('/slo review 1')).text).toMatch(/SEV2[\s\S]*bad deploy/)
  })
})

describe('senders', () => {
  test("PagerDuty's reopened incident doesn't count the time in which it was resolved", async () => {
    const team = await openAlerted()
    const first = { created: '14:00' }
    await team.deliver(pagerDuty('triggered', '14:00'))
    await team.deliver(pagerDuty('acknowledged', '14:02', first))
    await team.deliver(pagerDuty('resolved', '14:10', first))
    await team.deliver(pagerDuty('reopened', '16:00', first))
    const reopened = await team.outages()
    await team.deliver(pagerDuty('resolved', '16:20', { ...first, urgency: 'low' }))

    expect(reopened).toEqual(['14:00-14:10', '16:00-17:00…'])
    expect(await team.outages()).toEqual(['14:00-14:10', '16:00-16:20'])
  })

  test("PagerDuty's resolve makes the outage if its trigger was lost, unless it didn't page", async () => {
    const team = await openAlerted()
    await team.deliver(pagerDuty('resolved', '12:10', { created: '12:00', urgency: 'low' }))
    await team.deliver(pagerDuty('resolved', '14:10', { created: '14:00' }))

    expect(await team.outages()).toEqual(['14:00-14:10'])
  })

  test("Grafana's resolve of a paused rule ends nothing", async () => {
    const team = await openAlerted()
    await team.fire(alert('16:00', '16:10', { annotations: { grafana_state_reason: 'Paused' } }))

    expect(await team.outages()).toEqual(['16:00-17:00…'])
  })

  test.each([
    ['Datadog', ['Triggered', 'Re-Triggered', 'Recovered'], (time: string) => `${Date.parse(at(time))}`],
    ['Uptime Kuma', ['firing', 'firing', 'resolved'], (time: string) => `2027-05-06 ${time}:00.000Z`],
    ['a script', ['firing', 'firing', 'resolved'], (time: string) => Date.parse(at(time)) / 1000],
  ])('our own format, as %s fills it in', async (_, statuses, timeOf) => {
    const team = await openAlerted()
    for (const [nth, status] of statuses.entries())
      await team.deliver({ id: 7, status, at: timeOf(`16:${nth}0`), slo: 'checkout', impact: '' })

    expect(await team.outages()).toEqual(['16:00-16:20'])
  })

  test('a clock that is ahead gives way to the time of arrival', async () => {
    const team = await openAlerted()
    await team.deliver({ id: 'a', status: 'firing', at: at('19:00') }, '?slo=checkout')
    await team.wait(10)
    await team.deliver({ id: 'a', status: 'resolved', at: at('19:10') }, '?slo=checkout')

    expect(await team.outages()).toEqual(['17:00-17:10'])
  })
})

describe('which SLO', () => {
  const labelled = (labels: Record<string, string>) => group(alert('16:00', '16:10', { labels }))

  test.each<[object, string]>([
    [labelled({}), 'it names neither an SLO nor a service'],
    [labelled({ service: 'checkout', severity: 'warning' }), "it has no slo label, and doesn't page"],
    [pagerDuty('triggered', '16:00', { urgency: 'low' }), "it has no slo label, and doesn't page"],
    [labelled({ slo: 'chekout' }), 'its name fits no SLO'],
    [labelled({ slo: 'checkout', alertname: 'DatasourceNoData' }), "it's about one of Grafana's data sources"],
    [group(alert('1970-01-01T00:00:00Z')), "I can't read its time, or it began over 30 days ago"],
    [{ id: 'a', status: 'firing', slo: 'checkout', at: '2027-05-06 16:00' }, "I can't read its time"],
    [{ id: 'a', status: 'Warn', slo: 'checkout' }, 'its status is neither firing nor resolved'],
    [group({ status: 'firing' }), 'it lacks a status, labels or an id'],
    [{ ...group(), truncatedAlerts: 3 }, 'its sender left it out'],
  ])('an alert that counts on none gets 200, and the setup says why (%#)', async (body, why) => {
    const team = await openAlerted()
    const response = await team.post(body)

    expect([response.status, await response.json()]).toEqual([200, { received: true }])
    expect(await team.outages()).toEqual([])
    expect((await team.say('/nines setup')).text).toContain(`I last ignored one today 17:00 UTC, because ${why}`)
    expect((await team.say('/nines setup', { place: 'other' })).text).not.toContain('ignored')
  })

  test("the console's setup says why too", async () => {
    const team = await openAlerted()
    await team.deliver(labelled({}))

    expect((await team.say('/nines setup', { direct: true })).text).toContain('I last ignored one')
  })

  test("a private SLO's outage stays in its channel", async () => {
    const team = await openAlerted({}, createChannels())
    await team.say('/slo set payroll 99.9 30d', { place: 'x-hr' })
    const hr = await withAlerts(team, { place: 'x-hr' })
    await hr.fire(alert('15:00', '16:00', { labels: { slo: 'payroll' } }))
    await team.wait(1)

    expect(team.posts.map(({ place }) => place)).toEqual(['x-hr'])
    for (const command of ['/slo incidents', '/slo review 1', '/slo audit', '/slo report'])
      expect((await team.say(command, { place: 'other' })).text).not.toMatch(/payroll|15:00/)
  })

  test('a page counts on all SLOs of its service, and the address wins over a label', async () => {
    const team = await openAlerted()
    for (const name of ['uptime', 'latency']) await team.say(`/slo set ${name} 99 30d service=shop`)
    await team.deliver(labelled({ service: 'shop', severity: 'critical' }))
    await team.deliver(labelled({ slo: 'uptime' }), '?slo=checkout')

    const names = (await team.say('/slo incidents')).text.match(/(?<=#\d on )\w+/g)
    expect(names?.sort()).toEqual(['checkout', 'latency', 'uptime'])
  })

  test("a private channel's token reaches the SLOs that it may log on, and their teams get the card", async () => {
    const team = await openAlerted({}, createChannels())
    await team.say('/slo set payroll 99.9 30d', { place: 'x-hr' })
    const sre = await withAlerts(team, { place: 'x-sre' })
    await sre.fire(alert('15:00', '16:00'), alert('15:00', '16:00', { labels: { slo: 'payroll' } }))
    await team.wait(1)

    expect(await team.gate('checkout')).toMatchObject({ verdict: 'depends' })
    expect(await team.gate('payroll', { place: 'x-hr' })).toMatchObject({ verdict: 'yes' })
    expect(team.posts.map(({ place }) => place)).toEqual(['team'])
  })
})
