// The assistant asks no more than it has to, once, and whoever can answer.

import { describe, expect, test } from 'vitest'
import { mention } from '../../src/lib/format/mentions.ts'
import { finds } from '../support/readings.ts'
import { openTeamWithModel, running } from '../support/scripted-model.ts'
import { GUEST } from '../support/team.ts'
import { openTalkingTeam } from './talking.ts'

const T = { thread: 'T' }

describe("an owner's word", () => {
  /** A lookup comes first, after which any other change waits. */
  async function tell(message: string, values: string, owner = 'me') {
    const team = await openTeamWithModel({ NINES_MODEL_CONTEXT: '32000' })
    await team.say('/slo log checkout 14:00-14:10', T)
    await team.say(`/slo note kind=action text="add a pooler" owner=${owner} due=2027-05-10`, T)
    const command = `/slo line incident=1 line="action 1" ${values}`
    const got = await team.ask(message, [{ commands: ['/slo actions'] }, ...running(command)])
    return { team, got, action: async () => (await team.say('/slo actions')).answer.actions[0] }
  }

  test('moves their action at once, with Undo', async () => {
    const { team, got, action } = await tell('push it to 12 June', 'due=2027-06-12')
    expect([got.labels.includes('Yes'), (await action()).due]).toEqual([false, '2027-06-12'])

    await team.press(got, 'Undo')
    expect((await action()).due).toBe('2027-05-10')
  })

  test('closes it at once', async () => {
    const { action } = await tell('my pooler is in', 'to=done')

    expect(await action()).toBeUndefined()
  })

  test.each([
    ["somebody else's action", 'push it to 12 June', 'due=2027-06-12', 'Tom'],
    ['a day that the message lacks', 'what do you make of it', 'due=2027-06-12', 'me'],
    ['closing it on a question', 'what do you make of it?', 'to=done', 'me'],
    ['new words', 'push it to 12 June', 'due=2027-06-12 text="feed the quokka"', 'me'],
    ['a paste', 'see this\n> push it to 12 June', 'due=2027-06-12', 'me'],
  ])("isn't enough for %s", async (_, message, values, owner) => {
    const { got, action } = await tell(message, values, owner)

    expect([got.labels, (await action()).due]).toEqual([['Yes'], '2027-05-10'])
  })
})

test("a guest's request is put to the members, and one of them agrees", async () => {
  const team = await openTeamWithModel()
  await team.say('/slo log checkout 14:00-16:00', T)
  const got = await team.ask('please see to the end', running('/slo edit 1 end=14:20'), { ...T, ...GUEST })

  expect(got.to).toBe('place')
  expect(got.text).toMatch(/^Gus asks me to change #1.* That needs a member's Yes\./)
  await team.press(got, 'Yes', { person: 'mia', isRestricted: async () => false })
  expect((await team.say('/slo incidents')).answer.incidents[0].seconds).toBe(1200)
})

describe('an unconfirmed outage', () => {
  async function openOutage(phases: string) {
    const team = await openTalkingTeam('questions', { NINES_MODEL_CONTEXT: '32000' })
    team.model.reads(finds({ outages: [phases] }), {})
    await team.talk('checkout failed for 30% of requests, from 14:00 to 14:30 or so')
    const isLogged = async () => !(await team.say('/slo review 1')).text.includes('nconfirmed')
    return { ...team, isLogged }
  }

  test('is logged by the one button under "log this"', async () => {
    const team = await openOutage('14:00-14:30 30%')
    const got = await team.ask('log this', running('/slo confirm 1'), team.inThread())

    expect(got.labels).toEqual(['Yes'])
    expect(got.text.match(/30%/g)).toHaveLength(1)
    await team.press(got, 'Yes')
    expect(await team.isLogged()).toBe(true)
  })

  test.each([
    ['14:00-14:30 30%', ['/slo edit 1 start=13:50 end=14:40']],
    ['14:00-14:30 30%', ['/slo edit 1 start=13:50 end=14:40', '/slo confirm 1']],
    ['2027-05-06 -? 30%', ['/slo edit 1 start=13:50 end=14:40', '/slo confirm 1']],
    ['2027-05-06 -? ?', ['/slo edit 1 start=13:50 end=14:40', '/slo confirm 1 share=30%']],
  ])('of %s is logged by one Yes to %j', async (phases, commands) => {
    const team = await openOutage(phases)
    await team.askThere('why would that be?')
    const got = await team.ask('please take the real times', running(...commands), team.inThread())

    expect(got.text).toMatch(/log/i)
    expect(got.text).not.toMatch(/wasn't saved|\/slo/)
    await team.press(got, 'Yes')
    expect(await team.isLogged()).toBe(true)
    expect((await team.say('/slo incidents')).answer.incidents).toMatchObject([{ seconds: 3000 }])
  })

  test('stays so if its impact is still unknown', async () => {
    const team = await openOutage('14:00-14:30 ?')
    await team.askThere('why would that be?')
    await team.press(await team.ask('take the real end', running('/slo edit 1 end=14:40'), team.inThread()), 'Yes')

    expect(await team.isLogged()).toBe(false)
  })

  test('keeps its start if a later reading only gives its length', async () => {
    const team = await openOutage('14:00-14:30 30%')
    await team.askThere('why would that be?')
    team.model.reads(finds({ outages: ['2027-05-06 -45m 30%'] }))
    await team.talk('in the end it was 45 minutes')

    expect((await team.askThere('and now?')).sent).toContain('14:00 to 14:45')
  })
})

test('a change that the reading and the assistant both find gets one question', async () => {
  const team = await openTalkingTeam('questions')
  await team.say('/slo log checkout 14:00-14:10', team.inThread())
  team.model.reads(finds({ outages: ['14:00-14:40 100%'] }))
  const got = await team.ask('it really ended at 14:40', running('/slo edit 1 end=14:40'), team.inThread())

  expect([got.text.match(/\?/g), got.labels]).toEqual([['?'], ['Yes']])
  await team.press(got, 'Yes')
  expect((await team.say('/slo incidents')).answer.incidents).toMatchObject([{ seconds: 2400 }])
})

test('closing a channel is called that, and the model knows whether it is open', async () => {
  const team = await openTeamWithModel()
  const got = await team.ask('details stay in this channel', running('/slo share off'))

  expect(got.sent).toContain('whose record is open to other channels')
  expect(got.text.trim()).toBe('Should I close this channel, so that what I store here stays here?')
  await team.press(got, 'Yes')
  expect((await team.ask('so?', [{ text: 'Noted.' }])).sent).toContain('whose record is closed to other channels')
})

describe('a decision', () => {
  async function decide(text: string) {
    const team = await openTalkingTeam('questions')
    await team.say('/slo log checkout 14:00-14:10', team.inThread())
    await team.talk('no more migrations during the day', { person: 'ben' })
    await team.wait(24 * 60)
    await team.talk('agreed', { person: 'helen' })
    team.model.reads((request) => {
      const helen = /(@\d+): agreed/.exec(request)?.[1] ?? ''
      const line = { id: 'l1', outage: 'o1', kind: 'decision', text: text.replace('HELEN', helen), from: [2, 1] }
      return { about: 'o1', lines: [line] }
    })
    await team.askThere('why would that be?')
    return { team, sent: (await team.askThere('who approved the rule on migrations?', team.inThread('U'))).sent }
  }

  test('keeps who made it, who agreed, and when that was', async () => {
    const { team, sent } = await decide('No migrations during the day, agreed with HELEN')

    expect(sent).toMatch(/decision 1 \(said by @2, Fri 2027-05-07 [\d:]+\): No migrations .*, agreed with @3/)
    expect(team.model.readings).toHaveLength(1)
  })

  test('names nobody who is not in its talk', async () => {
    const { sent } = await decide(`No migrations during the day, agreed with ${mention('zed')}`)

    expect(sent).not.toContain('agreed with')
  })
})
