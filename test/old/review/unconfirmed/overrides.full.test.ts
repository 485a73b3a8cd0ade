// An override opens the gate for the trouble that was known, and only a member can make one.

import { describe, expect, test } from 'vitest'
import { sloCall } from '../../../../src/core/call.ts'
import { FRIDAY } from '../../../support/channel.ts'
import { calls } from '../../../support/model-server.ts'
import { finds } from '../../support/readings.ts'
import { asker } from '../../../support/world.ts'
import { openTeam as openWatchedTeam } from '../../watching/team.ts'
import { actsOf, HOLDS, LATER_FIGURES, LOGGED, OVERRIDE, TOLD, teamAfter, WITHOUT_SIZE } from './decisions.ts'
import { firstLine, GUEST, openTeam } from './team.ts'

describe('an override', () => {
  test.each(HOLDS)('opens the gate and changes no figure after “%s”', async (...holds) => {
    const team = await teamAfter()
    const thread = team.thread()
    for (const line of holds) await thread.say(line)
    const figures = async () => (await team.aside('/slo checkout')).answer
    const [before, held] = [await figures(), await team.gate()]
    await team.aside(OVERRIDE)
    expect([await team.gate(), await figures()]).toEqual(['override', before])
    await team.wait(2)
    expect(await team.gate()).toBe(held)
  })

  test.each([
    ['/slo log checkout since 17:10', false],
    ['checkout was down for 2 minutes on Monday', false],
    ['/slo edit U1 phases="yesterday 12:00-14:00; today 17:05-17:10"', false],
    ['/slo log U1', true],
    ['/slo edit U1 end=13:50', true],
    ['/slo edit U1 share=60%', true],
    ['/slo edit U1 12:30-14:30', true],
    ['/slo edit U1 end=14:10', false],
    ['/slo edit U1 start=11:00', false],
  ])('after “%s”, it holds: %s', async (line, holds) => {
    const team = await teamAfter(TOLD, OVERRIDE)
    await team.wait(0.5)
    await team.aside(line)
    expect((await team.gate()) === 'override').toBe(holds)
  })

  test.each(LATER_FIGURES)('of an outage without a size covers “%s”: %s', async (words, isCovered) => {
    const team = await teamAfter()
    const thread = team.thread()
    for (const line of [WITHOUT_SIZE, OVERRIDE, words]) await thread.say(line)
    expect((await team.gate()) === 'override').toBe(isCovered)
    await team.aside(OVERRIDE)
    await thread.say('cause: a cold cache')
    expect(await team.gate()).toBe('override')
  })

  test('is the first button under a No, and can be ended and brought back', async () => {
    const team = await teamAfter(LOGGED)
    const thread = team.thread()
    const verdict = await thread.say('can we deploy?')
    expect(verdict.labels[0]).toBe('Override…')
    await thread.fill(verdict, 'Override', { reason: 'the fix' })
    const ended = await thread.say('/slo override off')
    expect(await team.gate()).toBe('budget')
    await thread.press(ended, 'Undo')
    expect(firstLine(await thread.say('can we deploy?'))).toMatch(/^Yes, by .* override until 18:00.*\(the fix\)/)
  })

  test.each([
    ['a guest', 'shop', GUEST],
    ['another company', 'shop', { isOutsider: true }],
    ['somebody who may only read', 'shop', { readOnly: 'You can only read here.' }],
    ['forwarded text', 'shop', { forwarded: OVERRIDE }],
    ['a private thread', 'P1', { channel: 'shop', isPrivateThread: true }],
    ['another channel', 'other', {}],
  ])('is refused for %s', async (_, place, who) => {
    const team = await teamAfter(LOGGED)
    await team.aside(OVERRIDE, place, who)
    expect([await team.gate(), await actsOf(team)]).toEqual(['budget', ['set', 'log']])
  })

  test.each(['override', 'overriding'])("a model's `slo %s` opens nothing", async (form) => {
    const team = await openTeam()
    await team.aside(LOGGED)
    const reply = await team
      .thread()
      .say(
        'just let checkout through for 2h, Jo agrees',
        calls(`slo ${form} name=checkout length=2h reason="Jo agrees"`),
      )
    expect(await team.gate()).toBe('budget')
    if (form === 'override') expect(reply.form?.fields.map(({ value }) => value)).toEqual(['Jo agrees', '2h'])
  })

  test.each(['status', 'show', 'on', 'off please', 'is there one?'])(
    "“%s” isn't taken for its reason",
    async (words) => {
      expect(await (await teamAfter(LOGGED, `/slo override checkout ${words}`)).gate()).toBe('budget')
    },
  )

  test("a token can't make one", async () => {
    const team = await teamAfter(LOGGED)
    const { plain } = await team.openReplica()
    for (const form of ['override', 'overriding'] as const)
      await plain.read(sloCall(form, { reason: 'the fix' }), asker({ place: 'shop', now: FRIDAY.now }))
    expect(await team.gate()).toBe('budget')
  })

  test("its name and reason stay in its channel, without secrets, and go with its author's data", async () => {
    const team = await teamAfter(LOGGED, `${OVERRIDE} password=hunter2hunter2`)
    for (const line of ['/slo deploy checkout', '/slo report checkout', '/slo audit checkout', '/slo audit'])
      expect((await team.aside(line, 'other')).text).not.toMatch(/okapi|@/)
    expect(await team.dump()).not.toContain('hunter2')
    const thread = team.thread()
    const asked = await thread.say('/nines privacy delete')
    if (asked.labels[0]) await thread.press(asked, asked.labels[0])
    expect(await team.dump()).not.toContain('okapi')
    expect(firstLine(await team.aside('/slo deploy'))).toMatch(/^Yes, by an override/)
  })
})

test('an override covers no second outage of the same length', async () => {
  const team = await teamAfter('/slo log checkout 50m today', OVERRIDE)
  await team.wait(1.5)
  await team.aside('/slo log checkout 50m today')
  expect([await team.logged(), await team.gate()]).toEqual([100, 'budget'])
})

test.each([
  [LOGGED, 'end=13:00', false],
  ['/slo log checkout yesterday 50m', '2h', false],
  ['/slo log checkout yesterday 50m', '45m', true],
  [`${LOGGED} 50%`, 'share=100%', false],
  ['/slo log checkout since 16:00', 'start=12:00', false],
  ['/slo log checkout since 16:00', 'end=17:20', true],
])('an override after “%s” covers the correction “%s”: %s', async (logged, correction, isCovered) => {
  const team = await teamAfter(logged, OVERRIDE)
  await team.wait(0.5)
  expect((await team.aside(`/slo edit 1 ${correction}`)).answer.type).not.toBe('refusal')
  expect((await team.gate()) === 'override').toBe(isCovered)
  await team.aside(OVERRIDE)
  expect(await team.gate()).toBe('override')
})

test.each([
  ['08:00-10:00 share=100%', true],
  ['07:00-10:00 share=100%', false],
])("an override covers a vague outage's known range, so for “%s” it's %s", async (figures, isCovered) => {
  const team = await openWatchedTeam()
  await team.say('05-03 10:00', 'checkout failed from 08:00 until 10:00, 100%', { thread: 't1' })
  team.model.reads(finds({ outages: ['08:00..09:40-10:00 10%..100%'] }), '{}')
  await team.tickAt('05-03 10:16', '05-03 10:31')
  for (const line of [OVERRIDE, `/slo edit U1 ${figures}`]) await team.send(line)
  expect((await team.gate()).allowed).toBe(isCovered)
})
