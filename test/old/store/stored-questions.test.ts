// Questions back that were waiting in a store of version 1.2 can still be answered, typed or pressed.

import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { openBot, remembering } from '../../support/world.ts'

const STORED = join(import.meta.dirname, '../../stored/questions-11')
const asked: { workspace: string; buttons: Record<string, string> }[] = readFileSync(`${STORED}.jsonl`, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

const folder = mkdtempSync(join(tmpdir(), 'nines-questions-'))
afterAll(() => rmSync(folder, { recursive: true }))
let copies = 0

/** The workspace's thread, in a fresh copy of the store. */
async function threadIn(workspace: string) {
  const file = join(folder, `${copies++}.db`)
  copyFileSync(`${STORED}.db`, file)
  const parts = remembering({ store: { engine: 'sqlite', file } })
  const store = await parts.store()
  onTestFinished(() => store.close())
  const chat = openChat({ workspace }, await openBot(parts))
  const { buttons = {} } = asked.find((each) => each.workspace === workspace) ?? {}
  /** A released button that deletes or replaces something asks once more. */
  async function pressLabel(label: string) {
    const reply = await chat.press(buttons[label] ?? '')
    return reply.text.includes('may have changed') ? chat.press(reply.tokenOf('Yes')) : reply
  }
  return { ...chat, pressLabel }
}

const ANSWERS = [
  ['save', 'sure', 'Save checkout: 99.9% over 30 days', { type: 'slo', name: 'checkout', saved: 'new' }],
  ['offer', 'the start', 'Start 14:05', { seconds: 2640 }],
  ['length', '30 minutes', '30m', { seconds: 1800 }],
  ['drain', 'processing', 'Processing rate: 600/s', { inPerSecond: 500, outPerSecond: 600 }],
] as const

test.each(ANSWERS)('%s: "%s" is typed', async (workspace, typed, _, answer) => {
  expect((await (await threadIn(workspace)).say(typed)).answer).toMatchObject(answer)
})

test.each(ANSWERS)('%s: a button is pressed', async (workspace, _, label, answer) => {
  expect((await (await threadIn(workspace)).pressLabel(label)).answer).toMatchObject(answer)
})

test.each(['typed', 'pressed'])('a removal is confirmed: %s', async (how) => {
  const chat = await threadIn('remove')
  await (how === 'typed' ? chat.say('ok do it') : chat.pressLabel('Yes'))

  expect(await chat.spent('api')).toBe(0)
})

test("somebody else's yes still changes nothing", async () => {
  const chat = await threadIn('remove')
  await chat.say('yes', { person: 'U2' })

  expect(await chat.spent('api')).toBe(47)
})

test('the card lists the offers until each is settled', async () => {
  const chat = await threadIn('offers')
  const card = async () => (await chat.say('/slo review card')).text
  await chat.pressLabel('Cause')
  expect(await card()).toContain('Not counted: “14:05”.')

  await chat.say('/slo edit end=14:05')
  expect(await card()).not.toContain('Not counted')
})

test('a yes brings back the zone that the outage was told in', async () => {
  expect((await (await threadIn('zone')).say('yes')).text).toContain('14:00')
})
