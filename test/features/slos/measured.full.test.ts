// Budgets and verdicts of an SLO that a real Prometheus measures. The target is 99%, so a percentage of errors is also its burn rate.

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { finding, openTalkingTeam, phase } from '../../assistant/talking.ts'
import { type Job, openMeasuredTeam, samples } from '../../support/measured.ts'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { GUEST } from '../../support/team.ts'

describe.skipIf(!hasPrometheus)('with a real Prometheus', () => {
  let server: PrometheusServer
  beforeAll(async () => {
    server = await startPrometheus([samples()])
  })
  afterAll(() => server?.stop())

  const connected = (job: Job, slo?: string) => openMeasuredTeam(server, job, slo)

  test('the budget goes by the counters, and a logged incident only labels its burn', async () => {
    const team = await connected('burnt')
    await team.say('/slo log checkout 09:00-09:30')
    const { answer, text } = await team.say('/slo checkout')

    expect(answer).toMatchObject({ source: 'prometheus', basis: 'events', badEvents: 6000 })
    expect(answer.spentRatio).toBeCloseTo(6000 / 43_200, 3)
    expect(text).toMatch(/^86% of the budget left: 6,000 of 4.32 million requests failed/)
    expect(await team.gate()).toMatchObject({ allowed: true })
  })

  async function withReading(job: Job, from?: string, to?: string) {
    const team = await openTalkingTeam('questions', { PROMETHEUS_URL: server.url, PROMETHEUS_WORKSPACES: 'acme' })
    await team.say('/slo set checkout 99 3d')
    await team.say(`/slo connect name:checkout errors:errors_total{job="${job}"} total:requests_total{job="${job}"}`)
    await team.wait(110)
    const seen = from && to ? phase(from, to, '?') : { start: '2027-05-06', end: '?', share: '?' }
    team.model.reads(finding('flaky', { phases: [seen] }))
    await team.talk(from ? `checkout was flaky from ${from} to ${to}` : 'checkout was flaky for a while')
    await team.askThere('how bad was that?')
    return { team, card: await team.say('/slo review part=card incident=1') }
  }

  test('a reading gets the times and the impact of the burn that people noticed', async () => {
    const { team, card } = await withReading('burnt', '09:20', '09:50')

    expect(card.text).toContain('from 09:00 to 09:30 UTC, at 20%')
    expect((await team.gate()).message).toMatch(/^Yes.* That counts the unconfirmed #1\.$/)
  })

  test("Prometheus' smaller impact replaces a reading's, and nobody seems to have reported worse", async () => {
    const team = await openTalkingTeam('questions', { PROMETHEUS_URL: server.url, PROMETHEUS_WORKSPACES: 'acme' })
    await team.say('/slo set checkout 99 3d')
    await team.say('/slo connect name:checkout errors:errors_total{job="eases"} total:requests_total{job="eases"}')
    async function read(words: string, seen: object) {
      team.model.reads(finding(words, { phases: [seen] }))
      await team.talk(words)
      return team.askThere('how bad is that?')
    }
    await read('checkout is flaky since 16:45', phase('16:45', '17:00..?', '?'))
    await team.wait(35)
    const { sent, text } = await read('synced the clock', phase('16:40', '17:35', '20%'))

    expect(`${sent} ${text}`).not.toMatch(/was worse|Should I change/)
    expect((await team.say('/slo review part=card incident=1')).text).toContain('from 16:40 to 17:30 UTC, at 14%')
  })

  test("a yes names a reading that Prometheus doesn't show", async () => {
    const { team, card } = await withReading('burnt', '03:00', '06:00')

    expect(card.text).not.toContain('09:00')
    expect((await team.gate()).message).toMatch(/^Yes.* leaves out the unconfirmed #1/)
  })

  test('a reading that lies in a gap never gives a No', async () => {
    const { team } = await withReading('vanishes', '08:30', '09:15')

    expect(await team.gate()).toMatchObject({ verdict: 'depends', spentSeconds: 0 })
  })

  test('the card asks which burn it was if several fit', async () => {
    const { team, card } = await withReading('twice')
    expect((await team.press(card, 'today 09:00 UTC')).text).toContain('10 minutes, today 09:00 UTC, 20%')
  })

  test("a member's times stay beside a burn", async () => {
    const team = await connected('burnt')
    await team.say('/slo tell name=checkout when=09:05-09:35')

    expect((await team.say('/slo review')).text).toContain('from 09:05 to 09:35')
  })

  test.each([
    ['vanishes', '08:20-09:05', /That counts the unconfirmed #1/],
    ['calm', '10:00-11:00', /leaves out the unconfirmed #1 \(Prometheus doesn't show it\)/],
  ] as const)("a member's outage gives “that depends” if the counters miss it (%s)", async (job, when, words) => {
    const team = await connected(job)
    await team.say(`/slo tell name=checkout when=${when}`)

    expect(await team.gate()).toMatchObject({ verdict: 'depends', message: expect.stringMatching(words) })
  })

  test('a running incident has the count of its failed requests', async () => {
    const team = await connected('high')
    expect((await team.say('/slo log checkout since 16:40')).text).toMatch(
      /Prometheus \(1,[45]\d\d of [12]\d,\d+ requests/,
    )
  })

  test('disconnecting goes back to logged incidents, and a guest can do neither', async () => {
    const team = await connected('burnt')
    const asGuest = await team.say('/slo connect name:checkout errors:errors_total total:requests_total', GUEST)
    expect(asGuest.answer).toMatchObject({ type: 'refusal', code: 'not-yours' })
    await team.say('/slo disconnect checkout', GUEST)
    expect((await team.say('/slo checkout')).answer).toMatchObject({ source: 'prometheus' })
    await team.say('/slo disconnect checkout')

    expect((await team.say('/slo checkout')).answer).toMatchObject({ source: 'ledger', spentSeconds: 0 })
  })

  test.each(['high', 'six', 'young'] as const)('a burn rate of 6 or more gets a no (%s)', async (job) => {
    const team = await connected(job)

    expect((await team.say('/slo deploy')).text).toMatch(/^No, hold releases. checkout is burning/)
    expect(await team.gate()).toMatchObject({ allowed: false, reason: 'running' })
    expect((await team.say('/slo')).text).toContain('burning')
  })

  test('a slower burn gets a yes that names it', async () => {
    const gate = await (await connected('low')).gate()

    expect(gate).toMatchObject({ allowed: true, message: expect.stringContaining('at 3 times the rate') })
  })

  test('data that has stopped gets no yes', async () => {
    const gate = await (await connected('silent')).gate()

    expect(gate).toMatchObject({ verdict: 'depends', message: expect.stringContaining('no data since') })
  })

  test('an override covers a burn that was running, and none that begins later', async () => {
    const known = await connected('high')
    const unknown = await connected('later')
    for (const team of [known, unknown]) {
      await team.say('/slo override checkout 2h reason=launch')
      await team.wait(23)
    }

    expect(await known.gate()).toMatchObject({ allowed: true, reason: 'override' })
    expect(await unknown.gate()).toMatchObject({ allowed: false })
  })

  test.each([
    ['planned=yes share=5%', false],
    ['planned=yes', true],
  ])('planned work only hides what it was meant to do (%s)', async (options, allowed) => {
    const team = await connected('full')
    await team.say(`/slo log checkout today 14:00-16:30 ${options}`)

    expect(await team.gate()).toMatchObject({ allowed })
  })

  test("a logged outage that Prometheus doesn't show gives “that depends”", async () => {
    const team = await connected('calm')
    await team.say('/slo log checkout 10:00-11:00')
    const gate = await team.gate()

    expect(gate).toMatchObject({ verdict: 'depends', spentSeconds: 0 })
    expect(gate.message).toContain("#1, which Prometheus doesn't show")
  })

  test.each([
    ['08:50-10:00', 'yes'],
    ['09:00-13:00', 'depends'],
  ])('a burn of half an hour only accounts for an outage of about its length (%s)', async (times, verdict) => {
    const team = await connected('burnt')
    await team.say(`/slo log checkout ${times}`)

    expect(await team.gate()).toMatchObject({ verdict })
  })

  test('a gap is pointed out, and counts once it is logged', async () => {
    const team = await connected('vanishes')
    const shown = await team.say('/slo checkout')
    expect(shown.text).toMatch(/Nothing was counted for 47 minutes/)
    expect((await team.gate()).message).toMatch(/Nothing was counted for 47 minutes/)
    await team.press(shown, 'Log the gap')

    expect(await team.gate()).toMatchObject({ verdict: 'no', reason: 'budget' })
  })

  test('an outage without a time of day may lie in a gap, until its start settles that', async () => {
    const team = await connected('vanishes')
    await team.say('/slo log checkout 45m today')
    expect(await team.gate()).toMatchObject({ verdict: 'depends' })
    await team.say('/slo edit 1 start=08:20')

    expect(await team.gate()).toMatchObject({ verdict: 'no' })
  })

  test('leaving an incident out takes its errors out', async () => {
    const team = await connected('burnt')
    await team.say('/slo log checkout 09:00-09:30')

    expect((await team.say('/slo checkout without=1')).answer).toMatchObject({ badEvents: 0, hypothetical: true })
  })

  test.each([
    ['99 3d', false],
    ['99.5 3d', true],
  ])('on %s, whether a postmortem is owed goes by the counters too', async (slo, owed) => {
    const team = await connected('burnt', slo)
    await team.say('/slo log checkout 09:00-09:30')

    expect((await team.say('/slo review')).answer.postmortem.owed).toBe(owed)
    expect((await team.say('/slo incidents missing=postmortem')).answer.incidents).toHaveLength(Number(owed))
  })

  test('an outage has the same cost in its receipt, its card, a list and a report', async () => {
    const team = await connected('burnt')
    expect((await team.say('/slo incidents')).text).toMatch(/Only in Prometheus: checkout, .* took 14% of the budget/)
    const receipt = await team.say('/slo log checkout 09:00-09:30')
    const card = await team.say('/slo review')
    const list = await team.say('/slo incidents')
    const { markdown } = (await team.say('/slo report this month')).answer

    for (const text of [receipt.text, card.text]) expect(text).toContain('It took 14% of the budget')
    expect(markdown).toMatch(/\| #1 on checkout .*\| 14% of the budget \|/)
    expect(list.answer.incidents[0].spentRatio).toBeCloseTo(card.answer.costs[0].spentRatio, 3)
    expect(list.text).not.toContain('Only in Prometheus')
  })

  test.each([
    ['99 30d', 'Met so far'],
    ['99.9 30d', 'Off track'],
    ['99.99 30d', 'Missed'],
  ])('a running month is only missed once its whole budget is spent (%s)', async (slo, result) => {
    const { markdown } = (await (await connected('burnt', slo)).say('/slo report this month')).answer

    expect(markdown).toContain(`| checkout | ${result} | 99.89`)
  })

  test.each([
    ['hours="daily 08:00-12:00"', false],
    ['maintenance="Thu 16:00-18:00"', true],
    ['maintenance="Thu 16:45-18:00"', false],
  ])('a burn since 16:30 with %s allows a deploy: %s', async (options, allowed) => {
    expect(await (await connected('high', `99 3d ${options}`)).gate()).toMatchObject({ allowed })
  })

  test('the weekly post and the Home tab have the measured budget', async () => {
    const team = await connected('burnt')
    await team.say('/slo weekly thu 18:00')
    await team.wait(61)
    const home = await team.bot.teamBudgets?.(team.askerOf({}))

    expect(team.posts.at(-1)?.text).toContain('checkout: 86% of the budget left')
    expect(home?.channels[0]?.reply.answer).toMatchObject({
      slos: [{ source: 'prometheus', coveredRatio: expect.closeTo(1) }],
    })
  })

  test('a what-if goes on failing at the share that was measured', async () => {
    const team = await connected('burnt')
    await team.say('/slo log checkout 09:00-09:30')

    expect((await team.say('/slo what-if length=60m')).answer).toMatchObject({ badEvents: 12_000 })
  })

  test('a report of trouble ends with its burn, after five healthy minutes', async () => {
    const team = await connected('ending')
    await team.say('/slo tell name=checkout when="since 16:45"')
    await team.wait(7)
    expect(await team.gate()).toMatchObject({ verdict: 'no' })
    await team.wait(6)

    expect(await team.gate()).toMatchObject({ verdict: 'yes' })
    expect((await team.say('/slo review')).text).toContain('from 16:40 to 17:05 UTC, at 20%')
    expect((await team.say('/slo confirm 1')).answer).toMatchObject({ seconds: 25 * 60, share: 0.2 })
  })

  test('a short burn is not taken for an outage that people say lasted hours', async () => {
    const team = await connected('burnt')
    await team.say('/slo tell name=checkout when="5h today" share=100%')

    expect((await team.say('/slo confirm 1')).answer).toMatchObject({ seconds: 5 * 3600, share: 1 })
    expect(await team.gate()).toMatchObject({ verdict: 'depends' })
  })

  test.each([
    [['/slo override checkout 2h reason=launch']],
    [['/slo log checkout since 16:30', '/slo exclude 1 the CDN']],
    [['/slo log checkout since 16:30 16%', '/slo exclude 1 the CDN']],
  ])("a decision on a burn doesn't cover it once it's far worse (%s)", async (lines) => {
    const team = await connected('worsens')
    for (const line of lines) await team.say(line)
    await team.wait(25)
    expect(await team.gate()).toMatchObject({ verdict: 'yes' })
    await team.wait(20)

    expect(await team.gate()).toMatchObject({ verdict: 'no' })
  })

  test("ending an excluded burn doesn't hide the outage that it grew into", async () => {
    const team = await connected('worsens')
    await team.say('/slo log checkout since 16:30 16%')
    await team.say('/slo exclude 1 the CDN')
    await team.wait(100)
    await team.say('/slo end checkout')

    expect((await team.say('/slo checkout')).answer.badEvents).toBeGreaterThan(60_000)
  })

  test("excluding a blip doesn't take a long burn of its day out", async () => {
    const team = await connected('full')
    await team.say('/slo tell name=checkout when="5m today"')
    await team.say('/slo exclude 1 only a blip')

    expect(await team.gate()).toMatchObject({ verdict: 'no' })
  })

  test("a corrected share stands beside the burn's", async () => {
    const team = await connected('burnt')
    await team.say('/slo tell name=checkout when="30m today"')
    await team.say('/slo edit 1 share=50%')

    expect((await team.say('/slo review 1')).text).toMatch(/09:00 to 09:30 UTC, at 50%.*6,000 of 30,000/s)
  })

  test.each([
    [['/slo log checkout since 09:00 planned=yes'], 'no'],
    [['/slo log checkout since 09:00', '/slo exclude 1 a drill'], 'no'],
    [['/slo log checkout since 16:00 planned=yes'], 'yes'],
  ])('what nobody has ended hides no later burn, apart from four hours of work (%s)', async (lines, verdict) => {
    const team = await connected('twice')
    for (const line of lines) await team.say(line)
    await team.wait(30)
    expect(await team.gate()).toMatchObject({ verdict })
    await team.wait(70)

    expect(await team.gate()).toMatchObject({ verdict })
  })

  test("in a running month, a burn's share says that it's of the whole month", async () => {
    const { text } = await (await connected('burnt', '99 calendar month')).say('/slo burns')

    expect(text).toMatch(/1.4% of the budget.*budget for the 4 days with data and the rest of its period/s)
  })

  test("a report of trouble that Prometheus doesn't show gives “that depends” while it runs", async () => {
    const team = await connected('calm')
    await team.say('/slo tell name=checkout when="since 16:45"')

    expect(await team.gate()).toMatchObject({ verdict: 'depends', reason: 'unconfirmed' })
  })

  test('without figures from Prometheus there is no number and no yes, and logging still works', async () => {
    const team = await connected('calm')
    await team.say('/slo set search 99.9')
    await team.wait(4 * 1440)
    await team.say('/slo override checkout 2h reason=launch')

    expect((await team.say('/slo checkout')).answer).toMatchObject({ type: 'refusal', code: 'no-data' })
    await expect(team.gate('checkout')).resolves.toMatchObject({ type: 'refusal', code: 'no-data' })
    expect((await team.say('/slo deploy')).answer).toMatchObject({ verdict: 'depends' })
    expect((await team.say('/slo log checkout 10m')).answer).toMatchObject({ budget: { spentSeconds: null } })
  })
})
