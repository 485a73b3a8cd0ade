// The one card of an outage from alerts, and what alerts may do once people have had their say.

import { describe, expect, test } from 'vitest'
import { alert, incidentsOf, openAlerted } from '../../../support/alerts.ts'

const labels = ({ buttons }: { buttons: readonly { label: string }[] }): string[] => buttons.map(({ label }) => label)

describe('the card', () => {
  test('comes when the outage ends, and a flap only updates it', async () => {
    const team = await openAlerted()
    await team.fire(alert('16:50'))
    await team.wait(5)
    expect(team.posts).toEqual([])

    await team.fire(alert('16:50', '17:04'))
    await team.wait(20)
    expect(team.card().text).toContain('I have this from your alerts')
    await team.fire(alert('17:15', '17:20'))
    await team.wait(60)

    expect(team.posts).toHaveLength(1)
    expect(team.card().text).toContain('19 minutes')
  })

  test('comes after four hours of firing, and its buttons outlast a repeat', async () => {
    const team = await openAlerted()
    await team.fire(alert('17:00'))
    await team.wait(239)
    expect(team.posts).toEqual([])

    await team.wait(2)
    const card = team.card()
    await team.fire(alert('17:00'))
    await team.press(card, "It's back")
    await team.wait(1)

    expect(team.posts).toHaveLength(1)
    expect(await team.outages()).toEqual(['17:00-21:01'])
  })

  test("doesn't come for under two minutes, or where reminders are off", async () => {
    const team = await openAlerted()
    await team.fire(alert('16:00', '16:00:50'), alert('16:10', '16:11'))
    await team.wait(24 * 60)
    await team.say('/slo reminders off')
    await team.fire(alert('20:00', '21:00'))
    await team.wait(24 * 60)

    expect(team.posts).toEqual([])
  })

  test("doesn't come where reminders are off, although another channel has reported the outage too", async () => {
    const team = await openAlerted()
    await team.say('/slo reminders off')
    await team.fire(alert('16:50'))
    await team.send({ say: 'checkout has been throwing errors since 16:55' }, { place: 'other', thread: 'T1' })
    await team.wait(5)
    const before = team.posts.length
    await team.fire(alert('16:50', '17:04'))
    await team.wait(1)

    expect(await team.outages()).toEqual(['16:50-17:04…'])
    expect(team.posts).toHaveLength(before)
  })

  test('says up to when it counts an alert that has no resolve', async () => {
    const team = await openAlerted()
    await team.fire(alert('16:55'))
    await team.wait(240)

    expect(team.card().text).toContain('Without a resolve, I only count it up to today 17:00 UTC')
  })

  test('offers Same as after people have ended both outages', async () => {
    const team = await openAlerted()
    await team.say('/slo log checkout since 16:50')
    await team.fire(alert('16:55'))
    await team.say('/slo end checkout')
    await team.wait(1)
    const card = team.posts.find(({ text }) => text.includes('#2 on checkout'))
    await team.press(card ?? team.card(), 'Same as #1')

    expect(await team.outages()).toEqual(['16:50-17:00 1/1'])
  })

  test('logs the outage, or dismisses it', async () => {
    const team = await openAlerted()
    await team.fire(alert('12:00', '12:10'))
    await team.wait(1)
    await team.press(await team.press(team.card(), 'Log it…'), '50%')
    await team.fire(alert('15:00', '16:00'))
    await team.wait(1)
    await team.press(team.card(), "Don't count it")

    expect(await incidentsOf(team)).toMatchObject([{ isLogged: true }, { counts: 'excluded' }])
  })
})

describe('a resolve', () => {
  test.each([
    ['reported', { say: 'checkout has been throwing errors since 16:55' }],
    ['logged', { command: '/slo log checkout since 16:55' }],
  ])('only offers to end what people have %s before the alert', async (how, input) => {
    const team = await openAlerted()
    await team.send(input, { thread: 'T1' })
    expect(await incidentsOf(team)).toMatchObject([{ isLogged: how === 'logged' }])
    await team.wait(2)
    await team.fire(alert('16:58'))
    await team.wait(20)
    await team.fire(alert('16:58', '17:20:07.250'))
    await team.wait(1)

    expect((await team.gate()).allowed).toBe(false)
    expect(labels(team.card())).toEqual(expect.arrayContaining(['End #1 at 17:20', 'Same as #1']))
    await team.press(team.card(), 'End #1 at 17:20')
    await team.wait(1)
    await team.press(team.card(), 'Same as #1')
    await team.fire(alert('16:58', '17:20:07.250'))

    expect(await team.outages()).toEqual([expect.stringMatching(/-17:20( 1\/1)?$/)])
    expect(await team.gate()).toMatchObject({ allowed: true, message: expect.not.stringContaining('cost more') })
  })

  test.each([
    ['corrected', { command: '/slo edit 1 share=100%' }],
    ['logged', { command: '/slo log #1 share=100%' }],
  ])('only offers to end its outage once people have %s it', async (_, input) => {
    const team = await openAlerted()
    await team.fire(alert('16:58'))
    await team.send(input, { thread: 'T1' })
    await team.wait(20)
    await team.fire(alert('16:58', '17:15'))
    await team.wait(1)

    expect((await team.gate()).allowed).toBe(false)
    await team.press(team.card(), 'End #1 at 17:15')
    expect(await team.outages()).toEqual([expect.stringMatching(/^16:58-17:15( 1\/1)?$/)])
  })

  test('still ends an outage that has only got a severity', async () => {
    const team = await openAlerted()
    await team.fire(alert('16:50'))
    await team.say('/slo edit 1 severity=SEV2')
    await team.fire(alert('16:50', '16:59'))

    expect(await team.outages()).toEqual(['16:50-16:59'])
  })
})

describe('once people have had their say', () => {
  test.each(['/slo exclude 1 a false alarm', '/slo remove 1'])(
    'its alert stays out after %s, but the next one counts',
    async (command) => {
      const team = await openAlerted()
      await team.fire(alert('16:50'))
      const reply = await team.say(command)
      if (labels(reply).includes('Yes')) await team.press(reply, 'Yes')
      await team.wait(10)
      await team.fire(alert('16:50'))
      const repeated = await team.gate()
      await team.fire(alert('17:05', undefined, { id: 'b' }))

      expect([repeated.verdict, (await team.gate()).verdict]).toEqual(['yes', 'depends'])
    },
  )

  test("a duplicate doesn't dispute their correction", async () => {
    const team = await openAlerted()
    await team.fire(alert('15:00', '16:00'))
    await team.say('/slo edit 1 end=15:10')
    await team.wait(1)
    await team.fire(alert('15:00'), alert('15:00', '16:00'))

    expect(await team.outages()).toEqual(['15:00-15:10'])
    expect(await team.gate()).toMatchObject({ verdict: 'yes' })
  })

  test('an alert that fires beyond their end is bad news, until they answer or it resolves', async () => {
    const team = await openAlerted()
    await team.fire(alert('16:50'))
    await team.say('/slo end checkout 16:55')
    await team.wait(10)
    await team.fire(alert('16:50'))
    const disputed = await team.say('/slo deploy')
    await team.press(disputed, 'Keep it')
    await team.fire(alert('12:00', '12:01', { id: 'b' }))
    const answered = await team.gate()
    await team.wait(10)
    await team.fire(alert('16:50'))
    const repeated = await team.gate()
    await team.fire(alert('16:50', '17:15'))

    expect(disputed.text).toContain('and an alert says down since today 16:50')
    expect([answered, repeated, await team.gate()].map(({ verdict }) => verdict)).toEqual(['yes', 'depends', 'yes'])
    expect(await team.outages()).toEqual(['12:00-12:01', '16:50-16:55'])
  })

  test('a flap after logging is bad news on the same card', async () => {
    const team = await openAlerted()
    await team.fire(alert('16:30', '16:55', { labels: { slo: 'checkout', impact: '100%' } }))
    await team.wait(1)
    await team.press(team.card(), 'Log it')
    await team.wait(60)
    await team.fire(alert('17:10', '17:50'))
    await team.wait(1)

    expect(team.posts).toHaveLength(1)
    expect(await team.gate()).toMatchObject({ verdict: 'depends' })
    await team.press(team.card(), labels(team.card())[0] as string)
    expect(await team.outages()).toEqual(['16:30-16:55 1/1, 17:10-17:50 1/1'])
  })

  test("an alert that arrives late isn't taken for what they have answered", async () => {
    const team = await openAlerted()
    await team.fire(alert('15:00', '15:10'))
    await team.say('/slo log #1 share=100%')
    await team.fire(alert('15:20', '16:30', { id: 'b' }))

    expect(await team.outages()).toEqual(['15:00-15:10 1/1', '15:20-16:30'])
  })

  test('a sign keeps their unconfirmed outage running, at the impact that they gave it', async () => {
    const team = await openAlerted()
    await team.fire(alert('16:50'))
    await team.say('/slo edit 1 share=1%')
    await team.wait(23 * 60)
    await team.fire(alert('16:50'))
    await team.wait(3 * 60)

    expect(await team.outages()).toEqual(['16:50-16:00… 1/100'])
    expect(await team.gate()).toMatchObject({ verdict: 'depends' })
  })
})

describe("an alert that says more than people's outage", () => {
  const failing = (id: string, impact: string) => ({ id, labels: { slo: 'checkout', impact } })

  test.each([
    ['100%', 'depends', 2],
    ['', 'depends', 2],
    ['5%', 'yes', 1],
  ])('keeps its impact "%s"', async (impact, verdict, outages) => {
    const team = await openAlerted()
    await team.fire(alert('16:50', undefined, failing('a', '5%')))
    await team.say('/slo edit 1 share=1%')
    await team.wait(120)
    await team.fire(alert('16:50', '19:00', failing('a', '5%')), alert('17:05', '19:00', failing('b', impact)))
    await team.wait(180)

    expect([(await team.gate()).verdict, (await team.outages()).length]).toEqual([verdict, outages])
  })

  test('is bad news once their planned work is over', async () => {
    const team = await openAlerted()
    await team.fire(alert('16:00'))
    await team.say('/slo edit 1 end=16:55 planned=yes')
    const planned = await team.gate()
    await team.wait(10)
    await team.fire(alert('16:00'))

    expect([planned.verdict, (await team.gate()).verdict]).toEqual(['yes', 'depends'])
  })
})

describe('an outage that counts again has what its alerts have said meanwhile', () => {
  test.each(['/slo exclude 1 a false alarm', '/slo remove 1', '/slo end checkout'])(
    'after the Undo of %s',
    async (command) => {
      const team = await openAlerted()
      await team.fire(alert('16:50'))
      const reply = await team.say(command)
      await team.wait(120)
      await team.fire(alert('16:50', '18:55'))
      await team.wait(25 * 60)
      const undone = await team.press(reply, 'Undo')

      expect(undone.text).toContain('2 hours 5 minutes')
      expect(await team.outages()).toEqual(['16:50-18:55'])
      expect(await team.gate()).toMatchObject({ verdict: 'depends', message: expect.stringContaining('Your alerts') })
    },
  )

  test('after /slo include', async () => {
    const team = await openAlerted()
    await team.fire(alert('16:50'))
    await team.say('/slo exclude 1 a false alarm')
    await team.wait(120)
    await team.fire(alert('16:50', '18:55'))
    await team.wait(25 * 60)
    await team.say('/slo include 1')

    expect(await team.outages()).toEqual(['16:50-18:55…'])
    expect(await team.gate()).toMatchObject({ verdict: 'depends' })
  })
})

describe('logged planned work', () => {
  test.each([
    ['16:00-18:00', '17:55', 'yes'],
    ['since 16:00', '17:55', 'yes'],
    ['16:00-17:30', '17:55', 'depends'],
    ['16:00-18:00 share=10%', '17:55', 'depends'],
  ])('%s and alerts until %s give %s', async (work, end, verdict) => {
    const team = await openAlerted()
    await team.fire(alert('16:50'))
    await team.wait(61)
    const reply = await team.say(`/slo log checkout ${work} planned=yes`)
    if (labels(reply).includes('No, log a second one')) await team.press(reply, 'No, log a second one')
    await team.fire(alert('16:50', end))

    expect((await team.gate()).verdict).toBe(verdict)
  })

  test('leaves no outage or card of its alerts, until it turns out shorter', async () => {
    const team = await openAlerted()
    await team.say('/slo log checkout since 16:00 planned=yes')
    await team.fire(alert('16:05'))
    const firing = await team.gate()
    await team.fire(alert('16:05', '16:58'))
    await team.wait(1)
    const resolved = await team.outages()
    await team.say('/slo end checkout 16:10')

    expect([firing.verdict, resolved]).toEqual(['depends', ['16:00-17:00… 1/1']])
    expect(team.posts).toHaveLength(1)
    expect(await team.outages()).toEqual(['16:00-16:10 1/1', '16:05-16:58'])
  })

  test.each(['/slo note #2 cause: a bad deploy', '/slo edit 2 severity=SEV2'])(
    'leaves the outage after %s',
    async (command) => {
      const team = await openAlerted()
      await team.say('/slo log checkout since 16:00 planned=yes')
      await team.fire(alert('16:05'))
      await team.say(command)
      await team.fire(alert('16:05', '16:58'))

      expect(await team.outages()).toContain('16:05-16:58')
    },
  )
})
