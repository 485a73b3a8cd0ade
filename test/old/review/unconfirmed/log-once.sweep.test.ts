// Every Log button logs whole and once, wherever its process is killed and whenever somebody else presses it too.

import { AsyncLocalStorage } from 'node:async_hooks'
import { describe, expect, onTestFinished, test } from 'vitest'
import { sloCall } from '../../../../src/core/call.ts'
import type { Input } from '../../../../src/core/input.ts'
import type { Poster } from '../../../../src/core/platform/adapter.ts'
import { buttonsOf } from '../../../../src/core/replies/layout.ts'
import type { Asker } from '../../../../src/core/asker.ts'
import { askAboutUnconfirmed } from '../../../../src/old/features/slo-command/posts.ts'
import type { Store } from '../../../../src/store/store.ts'
import { currentAttempt } from '../../../../src/store/attempt.ts'
import type { StoreConfig } from '../../../../src/store/config.ts'
import { expectFaults } from '../../../support/faults.ts'
import { sampleOf } from '../../../support/sweeps.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { direct, ENGINES } from '../../../support/stores.ts'
import { openBot, remembering } from '../../../support/world.ts'
import { said } from '../../thread-answers/thread.ts'

const TALK = `14:02 Ana checkout is down since 14:00, 100% of requests are failing
  15:00 Raj checkout recovered at 15:00
  15:05 Raj I'll add a zebra alert by Monday`
const TOLD = ['checkout was down from 14:00 to 15:00 for everybody', 'action: add a zebra alert']
const COST = 'what did this cost?'
const MONDAY = FRIDAY.now.add({ hours: 64 })

const BUTTONS = [
  { button: 'under what was told', talk: '', messages: [...TOLD, COST], shares: true },
  { button: 'under what was heard', talk: TALK, messages: [COST], shares: true },
  { button: 'under what was heard, after a line', talk: TALK, messages: ['lesson: test it', COST], shares: true },
  { button: 'of the card', talk: '', messages: TOLD, shares: false },
  { button: 'of the reminder', talk: '', messages: TOLD, shares: false },
]
type Setup = (typeof BUTTONS)[number]

const isWrite = (step: string): boolean => /\.(?:commit|attach|touch|put|swap|keep|hold|release|remove)$/.test(step)

/** The same store, but each of its calls waits for `before`. */
function watched(store: Store, before: (step: string) => unknown): Store {
  const groups = (['threads', 'calls', 'slos', 'reviews', 'outages', 'imports'] as const).map((group) => {
    const methods = Object.entries(store[group]).map(([name, method]) => [
      name,
      async (...given: unknown[]) => {
        await before(`${group}.${name}`)
        return method(...given)
      },
    ])
    return [group, Object.fromEntries(methods)]
  })
  return { ...store, ...Object.fromEntries(groups) }
}

/** Two replicas on one database. Each call of `begin` gives a new workspace, with the button in #ops and its SLO in #shop. */
async function openReplicas(config: StoreConfig, { talk, messages, shares, button }: Setup) {
  const told: string[] = []
  const hook = { before: (_step: string): unknown => undefined, isDead: false }
  const parts = remembering({ store: config })
  onTestFinished(parts.close)
  const store = watched(await parts.store(), (step) => hook.before(step))
  const options = { ...parts, overhears: true, readsThreads: true }
  const first = await openBot({ ...options, store: async () => store, tell: (_, to) => hook.isDead || told.push(to) })
  const second = await openBot({ ...options, tell: (_, to) => told.push(to) })
  let workspaces = 0

  async function begin() {
    const workspace = `W${workspaces++}`
    const isReminder = button === 'of the reminder'
    const read = async () => ({ messages: talk ? said(talk) : [] })
    const ops: Partial<Asker> = {
      ...{ workspace, place: 'ops', thread: 'T', conversation: { id: 'T' } },
      ...(talk && { recent: read, history: read }),
      channelReader: {
        ...{ isTopLevel: false, read, readThread: read, mayWriteIn: async () => true },
        describe: async (name = 'ops') => ({ name, isPrivate: false, isShared: false }),
      },
    }
    const inShop = (command: string) => openChat({ workspace, place: 'shop' }, second).send({ command })
    const send = (input: Input, more: Partial<Asker> = {}, bot = second) => openChat(ops, bot).send(input, more)
    await inShop('/slo set checkout 99.9 30d shared=open')
    await inShop('/slo set search 99.9 30d shared=open')
    const replies = []
    for (const say of messages) replies.push(await send({ say }))
    if (button === 'of the card') replies.push(await send({ call: sloCall('card') }))
    const { labels = [], tokenOf } = replies.at(-1) ?? {}
    const label = labels.find((each) => each.startsWith('Log')) ?? ''
    expect(label.includes('share with #shop')).toBe(shares)
    const log = { press: tokenOf?.(label) ?? '', on: 'public' as const }
    const poster: Poster = {
      edit: async (_, reference) => ({ outcome: 'posted', reference }),
      async post(to, _, reply, reference) {
        if (to === workspace) log.press = buttonsOf(reply)[0]?.token ?? ''
        return { outcome: 'posted', reference }
      },
    }
    if (isReminder) await askAboutUnconfirmed(store, poster, MONDAY, (error) => expect.fail(`${error}`))
    const when = isReminder ? { now: MONDAY } : {}
    const rows = (table: string) => direct(config, `select * from ${table} and workspace = '${workspace}'`)
    told.length = 0
    return {
      /** Presses it on the replica that calls `before` ahead of each use of its store. */
      async pressWatched(before: typeof hook.before) {
        hook.before = before
        const reply = await send(log, when, first)
        Object.assign(hook, { before: () => {}, isDead: false })
        return reply
      },
      press: () => send(log, { ...when, person: 'U2' }),
      send: (input: Input) => send(input, when),
      async stored() {
        const lines = await rows("review_lines where kind = 'action' and removed = 0")
        return {
          incidents: (await rows('incidents where removed = 0')).map((row) => row.lines_from),
          actions: lines.map((row) => [row.incident, row.shared_with]),
          unconfirmed: (await rows('unlogged_incidents where removed = 0')).length,
        }
      },
    }
  }
  const whole = { incidents: [shares ? 'ops' : null], actions: [[1, shares ? 'shop' : null]], unconfirmed: 0 }
  const steps: string[] = []
  let isQueued = false
  await (await begin()).pressWatched((step) => {
    // One process saves one edit at a time, so the other press can't come between these two.
    isQueued ||= step === 'reviews.lastId'
    steps.push(isQueued || !currentAttempt()?.isChange ? `(${step}` : step)
    isQueued &&= step !== 'reviews.commit'
  })
  return { begin, steps, told, hook, whole }
}

const IS_LOGGED = /Logged #1|already have #1|already logged/
const UNTRUE = /haven't kept|answered that offer|nothing to log|can't log|unconfirmed|Removed|Corrected|Noted for/

describe.each(ENGINES)('on $name', ({ fresh }) => {
  describe.each(BUTTONS)('Log $button', (button) => {
    test('is whole after a kill at any write, and the next press finishes it', async () => {
      expectFaults()
      const { begin, steps, told, hook, whole } = await openReplicas(await fresh(), button)
      const writes = steps.filter(isWrite)
      for (let survives = 0; survives <= writes.length; survives++) {
        const team = await begin()
        const where = `killed before ${writes[survives]}, write ${survives}`
        let left = survives
        await team.pressWatched((step) => {
          hook.isDead ||= isWrite(step) && left-- === 0
          if (hook.isDead) throw new Error('killed')
        })
        const { incidents, actions } = await team.stored()
        if (incidents.length > 0)
          expect.soft([incidents, actions], where).toEqual([whole.incidents, actions.map(() => whole.actions[0])])

        const { text } = await team.press()
        expect.soft(text, where).toMatch(IS_LOGGED)
        expect.soft(text, where).not.toMatch(UNTRUE)
        expect.soft(await team.stored(), where).toEqual(whole)
        expect.soft(told.length, where).toBeLessThan(2)
      }
    })

    test('happens once if another press overtakes it at any step', async () => {
      const { begin, steps, told, whole } = await openReplicas(await fresh(), button)
      const all = [...steps.entries()].filter(([, step]) => !step.startsWith('('))
      for (const [at, step] of new Set([
        ...all.filter(([, step]) => step === 'reviews.commit'),
        ...sampleOf(all, 20),
      ])) {
        const team = await begin()
        const where = `overtaken before ${step}, step ${at}`
        const outside = AsyncLocalStorage.snapshot()
        const other: ReturnType<typeof team.press>[] = []
        let left = at
        const slower = await team.pressWatched(() => left-- === 0 && other[other.push(outside(team.press)) - 1])
        const replies = [slower, ...(await Promise.all(other))]

        for (const { text } of replies) expect.soft(text, where).toMatch(IS_LOGGED)
        for (const { text } of replies) expect.soft(text, where).not.toMatch(UNTRUE)
        expect.soft(replies.filter(({ text }) => text.includes('Logged #1')).length, where).toBe(1)
        expect.soft(told, where).toEqual(['shop'])
        expect.soft(await team.stored(), where).toEqual(whole)
        const receipt = replies.find(({ text }) => text.includes('Logged #1'))
        await team.send({ say: 'action: add a llama probe' })
        expect.soft((await team.stored()).actions, where).toEqual([...whole.actions, ...whole.actions])
        await team.send({ press: receipt?.tokenOf('Undo') ?? '', on: 'public' })
        expect.soft(await team.stored(), where).toMatchObject({ incidents: [], unconfirmed: 1 })
      }
    })

    test('happens once if two people press it at the same moment', async () => {
      const { begin, told, whole } = await openReplicas(await fresh(), button)
      const team = await begin()
      const replies = await Promise.all([team.pressWatched(() => {}), team.press()])

      for (const { text } of replies) expect(text).toMatch(IS_LOGGED)
      for (const { text } of replies) expect(text).not.toMatch(UNTRUE)
      expect([told, await team.stored()]).toEqual([['shop'], whole])
    })
  })

  test('a button that shares does so even if the card has logged the outage first', async () => {
    const { begin, told, whole } = await openReplicas(await fresh(), BUTTONS[0] as Setup)
    const team = await begin()
    const card = await team.send({ call: sloCall('card') })
    await team.send({ press: card.tokenOf('Log it'), on: 'public' })

    expect((await team.press()).text).toMatch(/^I already have #1.*Everybody in #shop can read/s)
    expect([told, await team.stored()]).toEqual([['shop'], whole])
  })
})
