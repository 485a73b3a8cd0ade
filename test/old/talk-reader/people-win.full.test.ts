// No reading changes what a person has set, brings back what they took away, or logs anything.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { calls, type Script, wrote } from '../../support/model-server.ts'
import { type FoundLine, finds } from '../support/readings.ts'
import '../../support/seed.ts'
import { ITS_LINES, ITS_PHASES, model } from '../review/unconfirmed/team.ts'
import { direct } from '../../support/stores.ts'
import { ADD_LINES, actions, minutes, openRead } from './talk.ts'

describe('an action', () => {
  async function openAction() {
    const { team, thread, answer } = await openRead()
    await thread.log(answer)
    let minute = 10
    function read(words: string, line: Partial<FoundLine>) {
      thread.add(`16:${minute++} ${words}`)
      return thread.press(ADD_LINES, 'Add', finds({ lines: [{ kind: 'action', from: `16:${minute - 1}`, ...line }] }))
    }
    const close = (author = 'Raj') => read(`${author} that alert is merged`, { was: 'zebra', state: 'done' })
    return { team, thread, read, close, isOpen: async () => (await actions(team)).includes('zebra') }
  }

  test("is closed on a member's word, and not on a guest's", async () => {
    const { thread, close, isOpen } = await openAction()
    await thread.plain.say('/slo line line="action 1" ticket=OPS-1')
    await close('Gus')
    expect(await isOpen()).toBe(true)
    await close()
    expect(await isOpen()).toBe(false)
  })

  test.each(['a reading', 'a person'])('stays open once somebody reopens what %s has closed', async (who) => {
    const { thread, close, isOpen } = await openAction()
    await (who === 'a person' ? thread.plain.say('/slo action done 1') : close())
    await thread.plain.say('/slo line line="action 1" to=open')
    await close()
    expect(await isOpen()).toBe(true)
  })

  test('stays open after an Undo of the reading that closed it', async () => {
    const { thread, close, isOpen } = await openAction()
    await thread.press(await close(), 'Undo')
    await close()
    expect(await isOpen()).toBe(true)
  })

  test('that only readings have closed and reopened can be closed again', async () => {
    const { read, close, isOpen } = await openAction()
    await close()
    await read('Raj I had to revert it', { was: 'zebra', state: 'open' })
    expect(await isOpen()).toBe(true)
    await close()
    expect(await isOpen()).toBe(false)
  })

  test('that was dropped stays away, also in other words and with a later message', async () => {
    const { thread, read, isOpen } = await openAction()
    await thread.plain.say('/slo line line="action 1" to=drop')
    await read('Raj still thinking about that', { text: 'Set up the zebra alert', from: ['zebra', 'thinking'] })
    expect(await isOpen()).toBe(false)
  })
})

const READINGS = {
  right: finds({
    outages: [ITS_PHASES],
    lines: [
      { kind: 'cause', from: ['okapi', 'more'] },
      { kind: 'action', text: 'Set up the zebra alert', was: 'zebra', from: ['zebra', 'more'] },
    ],
  }),
  shorter: finds({
    outages: ['14:10-14:20 50%'],
    lines: [{ kind: 'cause', was: 'okapi', text: 'The timeout was too short' }],
  }),
  'under a new id': finds({ outages: [{ id: 'o77', phases: '13:50-15:10 100%' }] }),
  withdrawn: finds({
    outages: [{ id: 'o1', state: 'withdrawn' }],
    lines: [{ kind: 'action', was: 'zebra', state: 'dropped' }],
  }),
  done: finds({ lines: [{ kind: 'action', was: 'zebra', state: 'done', owner: 'Ana' }] }),
  empty: finds({}),
  failed: 'no JSON',
} satisfies Record<string, Script>

const EDITS = {
  edit: '/slo edit when=14:05-14:45',
  dismiss: "don't count it",
  remove: '/slo remove',
  reword: '/slo line line=cause text="the okapi was ours"',
  assign: '/slo line line="action 1" ticket=OPS-7',
  drop: '/slo line line="action 1" to=drop',
  undo: 'undo',
}

const keysOf = <T extends object>(all: T) => Object.keys(all) as (keyof T)[]
const step = fc.oneof(
  fc.record({ reading: fc.constantFrom(...keysOf(READINGS)), isPressed: fc.boolean() }),
  fc.constantFrom('log' as const, ...keysOf(EDITS)),
)
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never

async function play(steps: readonly Step[], isLogged: boolean): Promise<void> {
  const { team, thread, answer } = await openRead()
  await (isLogged ? thread.log(answer) : thread.press(ADD_LINES, 'Add', ITS_LINES))
  const rows = (sql: string) => direct(team.config, sql)
  const LINES = "select id, kind, text, owner, ticket, removed from review_lines where kind in ('cause', 'action')"
  const ofPeople = async () => ({
    logged: await rows('select * from incidents'),
    told: await rows(`select number, outages, removed from unlogged_incidents where outages not like '%"read":%'`),
    dismissed: await rows('select review from outages where is_counted = 0'),
    lines: await rows(`${LINES} and (text like '%ours' or ticket is not null)`),
  })
  const liveActions = async () => (await rows(`${LINES} and kind = 'action' and removed = 0`)).length
  const everything = async () => [await ofPeople(), await rows(LINES), await minutes(team)]
  let [isGone, isDropped] = [false, false]

  for (const [nth, each] of steps.entries()) {
    await team.wait(1 / 6)
    const time = new Temporal.PlainTime(17)
      .add({ minutes: 10 * nth + 5 })
      .toString()
      .slice(0, 5)
    if (typeof each === 'string') {
      const [before, had] = [await minutes(team), await liveActions()]
      await (each === 'log' ? thread.log(answer) : thread.plain.say(EDITS[each]))
      const [, likely, worst] = await minutes(team)
      isGone = worst === 0 && (isGone || (before[1] !== likely && each !== 'undo'))
      isDropped = (await liveActions()) === 0 && (isDropped || (had > 0 && each === 'drop'))
      continue
    }
    const script = READINGS[each.reading]
    async function read(): Promise<void> {
      model.reads(script)
      if (typeof each !== 'string' && each.isPressed) await thread.press(ADD_LINES, 'Add', script)
      else await thread.say('what did this cost?', calls('slo ask'), wrote('That much.'))
    }
    const before = await ofPeople()
    thread.add(`${time} Mia some more talk`)
    await read()
    expect(await ofPeople()).toEqual(before)
    if (isGone && each.reading !== 'failed') expect((await minutes(team))[1]).toBe(0)
    if (isDropped) expect(await liveActions()).toBe(0)

    // Any change of a message has the whole thread read again.
    const once = await everything()
    thread.talk.messages[0] = { ...thread.talk.messages[0], text: `${thread.talk.messages[0]?.text}.` } as never
    await read()
    expect(await everything()).toEqual(once)
  }
}

test('any mix of readings and what people do', { timeout: 120_000 }, async () => {
  await fc.assert(fc.asyncProperty(fc.array(step, { minLength: 4, maxLength: 8 }), fc.boolean(), play), {
    numRuns: 20,
  })
})
