// The forms for a new outage and for service hours, and the figures in a review's form.

import { expect, test } from 'vitest'
import { asCall } from '../../../src/core/call.ts'
import { formOf, type Reply } from '../../../src/core/reply.ts'
import { saveFindings } from '../../../src/features/incidents/findings/save.ts'
import { impactOf, timedPhase } from '../../../src/features/record/phases.ts'
import { findEntries, findIncidents, openReader, type ReadContext } from '../../../src/features/record/reader.ts'
import { openTeam, type Team, type Who } from '../../support/team.ts'

async function withCheckout(): Promise<Team> {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  return team
}

const call = (team: Team, form: string, raw: Record<string, string>, who?: Who) =>
  team.send({ call: asCall({ command: 'slo', form, raw }) }, who)

const shownIn = ({ reply }: { reply: Reply }): Record<string, string> =>
  Object.fromEntries(formOf(reply)?.fields.map(({ name, value = '' }) => [name, value]) ?? [])

const filled = (opened: { reply: Reply }, values: Record<string, string>) => ({
  fill: formOf(opened.reply)?.submit ?? '',
  values: { ...shownIn(opened), ...values },
})

const readerOf = (team: Team) =>
  openReader<ReadContext>({
    asker: team.askerOf({}),
    store: team.parts.store,
    thread: {},
    zones: { get: async () => 'UTC' },
  })

test('a bare /slo log opens a form, which logs once and keeps the owners of its actions', async () => {
  const team = await withCheckout()
  const actions =
    'add a probe (Tom)\nTom: fix the alert by Monday\n- rotate the keys - Priya\nwrite it up\nCheckout: add a cache'
  const input = filled(await team.say('/slo log'), { when: '14:02-14:32', share: '50%', cause: 'failover', actions })

  const logged = await team.send(input)

  expect(logged.answer).toMatchObject({ type: 'incident', seconds: 1800, share: 0.5 })
  expect(logged.text).toContain('“write it up” (no owner)')
  expect((await team.send(input)).text).toContain('logged already')
  expect((await team.say('/slo review missing 1')).text).toMatch(/^Still missing:(?!.*root cause)/s)
  expect(await findEntries(await readerOf(team), { kind: 'action' })).toMatchObject([
    { text: 'add a probe', owner: 'Tom' },
    { text: 'Tom: fix the alert', owner: 'Tom', due: '2027-05-10' },
    { text: 'rotate the keys', owner: 'Priya' },
    { text: 'write it up', owner: null },
    { text: 'Checkout: add a cache', owner: null },
  ])
})

test.each([
  ['name', { name: 'nothing like it' }, {}],
  ['when', { when: 'a while' }, {}],
  ['when', { when: '14:00-14:30 at ?' }, {}],
  ['when', { when: '13:00-14:00 20%; 14:00-14:30 ?%' }, {}],
  ['when', {}, { zone: async () => undefined }],
  ['share', { share: 'lots' }, {}],
  ['cause', { cause: 'long '.repeat(210) }, {}],
])('an error stands beside the field %s', async (field, values, who) => {
  const team = await withCheckout()
  const input = filled(await team.say('/slo log'), { when: '14:02-14:32', ...values })

  expect((await team.bot.answer(input, team.askerOf(who))).wrong?.field).toBe(field)
  expect(await findIncidents(await readerOf(team), {})).toEqual([])
})

test.each([
  'log 15:00-15:30 at ?',
  'log 15:00-15:30 share unknown',
  'log phases="15:00-15:30 at ?"',
  'edit phases="14:00-14:30 ?; 14:30-15:00 10%"',
])('an unknown share is no full outage in /slo %s', async (line) => {
  const team = await withCheckout()
  await team.say('/slo log checkout 14:00-14:30 20%')
  const before = await findIncidents(await readerOf(team), {})

  expect((await team.say(`/slo ${line}`)).answer.type).toBe('refusal')
  expect(await findIncidents(await readerOf(team), {})).toEqual(before)
})

test('Change only saves the fields that were edited', async () => {
  const team = await withCheckout()
  await team.say('/slo log checkout 14:00-14:30 50%')
  const opened = await call(team, 'log-form', { incident: '1' })
  await team.say('/slo edit 1 end=14:40')

  const asked = await team.send(filled(opened, { share: '40%' }))
  const { answer } = await team.press(asked, 'Yes')

  expect(answer).toMatchObject({ seconds: 2400, share: 0.4 })
  const again = await call(team, 'log-form', { incident: '1' })
  expect((await team.send(filled(again, { when: '14:00-14:10' }))).answer).toMatchObject({ seconds: 600, share: 0.4 })
  expect((await team.send(filled(again, { actions: 'add a probe' }))).text).toContain('Added #1, action 1')
  expect((await team.send(filled(again, { share: '' }))).answer).toMatchObject({ seconds: 600, share: 1 })
})

test("the form's share only fills the phase that lacks one", async () => {
  const team = await withCheckout()
  const reader = await readerOf(team)
  const at = (time: string): number => Date.parse(`2027-05-06T${time}Z`)
  const phases = [
    timedPhase(at('13:00'), at('14:00'), impactOf({ percent: 20 }), reader.now),
    timedPhase(at('14:00'), at('14:30'), null, reader.now),
  ]
  const on = { slo: reader.slos[0]?.id ?? null, service: null, objective: null }
  await saveFindings([{ kind: 'outage', on, figures: { phases, failed: null, counts: 'yes' } }], reader, {
    isReading: false,
  })
  const opened = await call(team, 'log-form', { incident: '1' })
  const longer = filled(opened, { when: shownIn(opened).when?.replace('14:30', '14:40') ?? '' })

  expect((await team.bot.answer(longer, team.askerOf({}))).wrong?.field).toBe('share')
  expect((await team.send(filled(opened, { share: '50%' }))).text).toContain('20%, then 50%')
})

test('the form corrects an outage of a service that has no SLO', async () => {
  const team = await withCheckout()
  await team.say('/slo tell service=billing when=14:00-14:30')
  const opened = await call(team, 'log-form', { incident: '1' })

  await team.send(filled(opened, { when: '14:00-14:40' }))

  const [incident] = await findIncidents(await readerOf(team), {})
  expect(incident).toMatchObject({ service: 'billing', isLogged: false, endsAt: Date.parse('2027-05-06T14:40Z') })
})

test("a known incident's form adds a cause once, and leaves its note alone", async () => {
  const team = await withCheckout()
  await team.say('/slo log checkout 14:00-14:30 database failover')
  const opened = await call(team, 'log-form', { incident: '1' })

  await team.send(filled(opened, { when: '14:00-14:40' }))
  expect((await team.send(filled(opened, { cause: 'dns' }))).text).toContain('cause 1: dns')
  await team.send(filled(opened, { cause: 'DNS' }))

  expect(await findIncidents(await readerOf(team), {})).toMatchObject([{ note: 'database failover' }])
  expect(await findEntries(await readerOf(team), {})).toMatchObject([{ kind: 'cause', text: 'dns' }])
})

test.each(['/slo log 14:00-14:30', 'log 20 minutes yesterday'])(
  'an answer to “Which SLO?” after “%s” logs once, however often it is pressed',
  async (say) => {
    const team = await withCheckout()
    await team.say('/slo set search 99.9 30d')
    const asked = await team.send({ say }, { thread: 'T' })

    await team.press(asked, 'checkout')

    expect((await team.press(asked, 'checkout')).text).toContain('logged already')
    expect(await findIncidents(await readerOf(team), {})).toHaveLength(1)
  },
)

test.each(['phases="14:00-14:20; 14:20-14:50 30%"', 'yesterday 47m 30%', 'since 16:30'])(
  'the form reads back what it shows of %s',
  async (outage) => {
    const team = await withCheckout()
    const { answer } = await team.say(`/slo log checkout ${outage}`)
    const opened = await call(team, 'log-form', { incident: '1' })

    const sent = await team.send(
      filled(opened, { when: shownIn(opened).when?.replace(' ', '  ') ?? '', note: 'dns' }),
    )

    expect(sent.answer).toMatchObject({
      share: answer.share,
      note: 'dns',
      ...(answer.to && { seconds: answer.seconds }),
    })
  },
)

test('the form logs an unconfirmed outage, and saves the SLO that it was measured against', async () => {
  const team = await openTeam()
  const values = { service: 'search', when: '14:00-14:30', target: '99.9' }
  await team.send(filled(await call(team, 'start-review', {}), values))

  const { answer } = await team.send(filled(await call(team, 'log-form', { incident: '1' }), { share: '10%' }))

  expect(answer).toMatchObject({ type: 'incident', id: 1, name: 'search', share: 0.1, logged: 'new' })
})

test('/slo hours saves its form, unless the SLO has changed since', async () => {
  const team = await withCheckout()
  const opened = await team.say('/slo hours')

  expect((await team.send(filled(opened, { hours: 'Mon-Fri 8-18' }))).answer.hours).toBe('Mon-Fri 08:00-18:00')
  expect((await team.send(filled(opened, { hours: 'Mon-Fri 9-17' }))).text).toContain('has changed since')
  expect((await team.send(filled(await team.say('/slo hours'), { hours: '' }))).text).toContain('All of its time')
})
