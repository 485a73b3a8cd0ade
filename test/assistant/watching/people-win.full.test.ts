// An outage counts as soon as it's told, and no reading takes back what people have decided.

import { describe, expect, test } from 'vitest'
import { type FoundLine, finds } from '../../support/readings.ts'
import { GUEST, openWatchingTeam } from './team.ts'

const HOME = { thread: 't1' }

describe.each(['team', 'incidents'])('an outage that is told along with a question, in #%s', (place) => {
  test.each([
    ['finds it', finds({ outages: [{ phases: '09:00-09:50 100%', from: 'was down' }] })],
    ['fails on it', 400],
  ])('gets no bare yes if the model %s', { tags: 'guessing' }, async (_, reading) => {
    const team = await openWatchingTeam()
    team.setClock('05-03 10:00')
    team.model.reads(reading)
    team.model.says({ text: 'Go for it.', advice: 'ship' })
    const reply = await team.ask('checkout was down 09:00-09:50 today, so can we still deploy?', { place, ...HOME })

    expect(reply).toMatch(/^(No|Hold|That depends)/)
    expect((await team.gate()).allowed).toBe(false)
  })
})

test('a plain "checkout is down" counts if the model overlooks it', async () => {
  const team = await openWatchingTeam()
  team.model.says({ text: 'Roll back.' })
  await team.send('checkout is down', HOME)

  expect(team.model.readings).toHaveLength(1)
  expect((await team.gate()).allowed).toBe(false)
})

describe('an action', () => {
  async function openAction() {
    const team = await openWatchingTeam()
    let hour = 10
    async function read(words: string, found: Parameters<typeof finds>[0], by = 'U2'): Promise<void> {
      await team.say(`05-03 ${hour}:00`, words, { ...HOME, by })
      team.model.reads(finds(found))
      await team.tickAt(`05-03 ${hour++}:20`)
    }
    const change = (words: string, line: Partial<FoundLine>, by?: string) =>
      read(words, { about: 'o1', lines: [{ kind: 'action', ...line }] }, by)
    await read("checkout was down 09:00-09:10, I'll add a zebra alert", {
      outages: ['09:00-09:10 100%'],
      lines: [{ kind: 'action', text: 'add a zebra alert' }],
    })
    return {
      change,
      move: (to: string) => team.send(`/slo line incident=1 line="action 1" to=${to}`, HOME),
      close: (by?: string) => change('that alert is merged', { was: 'zebra', state: 'done' }, by),
      isOpen: async (): Promise<boolean> => (await team.ask('/slo actions')).includes('zebra'),
    }
  }

  test("is closed on a member's word, and not on a guest's", async () => {
    const { close, isOpen } = await openAction()
    await close(GUEST)
    expect(await isOpen()).toBe(true)
    await close()
    expect(await isOpen()).toBe(false)
  })

  test('stays open once somebody reopens what a reading has closed', async () => {
    const { move, close, isOpen } = await openAction()
    await close()
    expect(await isOpen()).toBe(false)
    await move('open')
    await close()
    expect(await isOpen()).toBe(true)
  })

  test('stays open once somebody has closed and reopened it', async () => {
    const { move, close, isOpen } = await openAction()
    await move('done')
    await move('open')
    await close()
    expect(await isOpen()).toBe(true)
  })

  test('that only readings have closed and reopened can be closed again', async () => {
    const { change, close, isOpen } = await openAction()
    await close()
    await change('I had to revert it', { was: 'zebra', state: 'open' })
    expect(await isOpen()).toBe(true)
    await close()
    expect(await isOpen()).toBe(false)
  })

  test('that was dropped stays away, also in other words and with a later message', async () => {
    const { move, change, isOpen } = await openAction()
    await move('drop')
    await change('still thinking about that', { text: 'Set up the zebra alert', from: ['zebra', 'thinking'] })
    expect(await isOpen()).toBe(false)
  })
})
