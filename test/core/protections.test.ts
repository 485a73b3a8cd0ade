// What the runner keeps from strangers, and from a message that may not mean what it says. Only Slack has guests and shared channels.

import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, onTestFinished, test, vi } from 'vitest'
import { operator } from '../../adapters/console/receive.ts'
import { readEnvironment } from '../../src/cli/config.ts'
import type { OpenedBot, OpenOptions } from '../../src/cli/open.ts'
import { open } from '../../src/cli/open.ts'
import type { Event } from '../../src/lib/log.ts'
import { IN_MEMORY } from '../../src/store/lazy-store.ts'
import { chatOnSlack, type SlackChat } from '../adapters/slack/chat.ts'
import { stamp } from '../adapters/slack/payloads.ts'
import { only, withRunbook } from '../support/chat.ts'
import { expectFaults } from '../support/faults.ts'

const SHARED = { is_ext_shared_channel: true }
const NO_QUIZ = "There's no daily question"

async function withTeamTerm(): Promise<SlackChat> {
  const chat = await chatOnSlack(withRunbook())
  await chat.mention('/concept add FOO: our billing engine')
  return chat
}

/** The bot without a chat. */
async function openAlone(options?: OpenOptions): Promise<OpenedBot> {
  const opened = await open({ ...readEnvironment({}), store: IN_MEMORY }, options)
  onTestFinished(opened.parts.close)
  return opened
}

const textOf = async (chat: SlackChat, ...message: Parameters<SlackChat['mention']>): Promise<string> =>
  only(await chat.mention(...message)).text

test("a team's term isn't shown to a channel that another company reads", async () => {
  const chat = await withTeamTerm()
  const text = expect.stringContaining('our billing engine')

  expect(await chat.mention('/concept FOO')).toMatchObject([{ to: 'place', text }])
  for (const line of ['/concept FOO', '/concept foo vs cap', '/nines explain FOO broke'])
    expect(await chat.mention(line, {}, SHARED)).toMatchObject([{ to: 'asker', text }])
  expect(await chat.mention('/concept cap', {}, SHARED)).toMatchObject([{ to: 'place' }])

  const card = only(await chat.command('/concept', 'FOO'))
  chat.slack.api.next('conversations.info', { body: { ok: true, channel: { is_ext_shared: true } } })
  expect(await chat.press(card, 'Share')).toMatchObject([
    { to: 'asker', text: expect.stringContaining("can't share") },
  ])
})

test("another company's people get no term or document, and change nothing", async () => {
  const chat = await withTeamTerm()
  const ask = (line: string) => textOf(chat, line, { user_team: 'T9' }, SHARED)

  expect(await ask('/concept FOO')).not.toContain('billing')
  expect(await ask('/nines search disk almost full')).toContain('only search further for full members')
  expect(await ask('/quiz daily 09:00 UTC')).toContain('Only people from the workspace')
  expect(await textOf(chat, '/quiz show')).toContain(NO_QUIZ)
})

test("a second workspace has none of the first one's terms or documents", async () => {
  const chat = await withTeamTerm()
  const ask = (line: string) => textOf(chat, line, { team: 'T2' }, { team_id: 'T2', context_team_id: 'T2' })

  expect(await ask('/concept FOO')).not.toContain('billing')
  expect(await ask('/nines search disk almost full')).toContain('NINES_DOCS_WORKSPACES')
})

test("a guest can't search the folder", async () => {
  const chat = await chatOnSlack(withRunbook())
  chat.slack.api.next('users.info', { body: { ok: true, user: { team_id: 'T0001', is_restricted: true } } })

  expect(await textOf(chat, '/nines search disk almost full')).toContain('only search further for full members')
})

test('an edit works a sum out again, but saves nothing', async () => {
  const chat = await chatOnSlack()
  async function edit(from: string, to: string): Promise<string> {
    const ts = stamp()
    await chat.mention(from, { ts })
    return textOf(chat, to, { ts, edited: { ts: `${Number(ts) + 5}` } })
  }

  expect(await edit('/budget 99.9 30d 47m', '/budget 99.9 30d 17m')).toContain('26 minutes left')
  expect(await edit('/quiz daily 09:00 UTC', '/quiz daily 08:00 UTC')).toContain("I haven't used your edit")
  expect(await textOf(chat, '/quiz show')).toContain('at 09:00 UTC')
})

test('a forwarded message gives no commands, and its values wait for a Yes', async () => {
  const chat = await chatOnSlack(withRunbook())
  const forward = (words: string, text: string) => textOf(chat, words, { attachments: [{ is_share: true, text }] })

  expect(await forward('', '/nines zone Asia/Dubai')).toContain("I don't take commands from a forwarded message")
  expect(await textOf(chat, '/nines zone')).not.toContain('Dubai')
  expect(await forward('/quiz daily', '09:00 UTC')).toContain('Should I go ahead?')
  expect(await textOf(chat, '/quiz show')).toContain(NO_QUIZ)
  expect(await forward('/nines search', '[FIRING:1] DiskAlmostFull')).toContain('From Disk almost full')
})

test("a reply names the file that it hasn't read", async () => {
  const chat = await chatOnSlack()
  const url_private = chat.slack.fileUrl({ body: {}, text: '47m', headers: { 'content-type': 'text/plain' } })
  const files = [{ id: 'F1', name: 'outages.txt', size: 3, url_private }]

  expect(await textOf(chat, '/budget 99.9', { files })).toContain("I didn't read “outages.txt”")
})

test('/nines undo only takes back the last reply, even if that was a question', async () => {
  const chat = await chatOnSlack()
  await chat.mention('/quiz daily 09:00 UTC')
  await chat.mention('/quiz daily 10:00 UTC')

  expect(await textOf(chat, '/nines undo')).toContain('Undone. One question at 09:00 UTC')
  await chat.mention('/quiz daily 10:00 UTC')
  await chat.mention('/quiz 11:00 UTC')
  expect(await textOf(chat, '/nines undo')).toContain('nothing to undo')
})

test('"it" is only the quoted document until the talk moves on', async () => {
  const chat = await chatOnSlack(withRunbook())
  await chat.mention('/nines search disk almost full')

  expect(await textOf(chat, '/nines search how did we fix it?')).toContain('From Disk almost full')
  await chat.mention('/concept cap')
  expect(await textOf(chat, '/nines search how did we fix it?')).not.toContain('Disk almost full')
})

test("a search that finds nothing doesn't claim to have searched incidents", async () => {
  const chat = await chatOnSlack(withRunbook())

  expect(await textOf(chat, '/nines search zebra')).toBe('I found no document with those words.')
})

test('without its database, the bot calculates and refuses changes', async () => {
  expectFaults()
  await using hangingUp = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1')
  await once(hangingUp, 'listening')
  const chat = await chatOnSlack({
    DATABASE_URL: `postgres://127.0.0.1:${(hangingUp.address() as AddressInfo).port}/db`,
  })

  expect(await textOf(chat, '/budget 99.9 30d 47m')).toContain('Over budget')
  expect(await textOf(chat, '/concept cap')).toContain('CAP theorem')
  expect(await textOf(chat, '/quiz daily 09:00 UTC')).toContain("I can't reach my database")
})

test("a program's call stores no buttons", async () => {
  const { bot, parts } = await openAlone()
  const system = 'checkout-frontend 99.9, payment-gateway 99.95, inventory 99.99, orders 99.95, message-broker 99.9'
  const asker = { ...operator(Temporal.Now.instant()), direct: false }
  const keep = vi.spyOn((await parts.store()).calls, 'keep')
  const { answer } = await bot.read({ command: 'availability', form: 'compose', raw: { system } }, asker)

  expect(answer.type).not.toBe('refusal')
  expect(keep).not.toHaveBeenCalled()
})

test('a bug is logged with its command', async () => {
  const events: Event[] = []
  const { bot, parts } = await openAlone({ onEvent: (event) => events.push(event) })
  vi.spyOn((await parts.store()).zones, 'set').mockRejectedValue(new TypeError('a bug'))
  const { reply } = await bot.answer({ command: '/nines zone UTC' }, operator(Temporal.Now.instant()))

  expect(reply.answer.type).toBe('bug')
  expect(events).toMatchObject([{ outcome: 'bug', command: 'nines', form: 'zone' }])
})

test('a thread of an earlier format counts as empty', async () => {
  const chat = await chatOnSlack()
  const key = { workspace: 'slack:T0001', place: chat.slack.api.channel, thread: stamp() }
  const row = JSON.stringify({ subject: { command: 'slo', form: 'show', raw: {} } })
  await (await chat.parts.store()).threads.keep(key, row, Date.now())

  expect(await textOf(chat, '/budget 99.9 14:00-14:47', { thread_ts: key.thread })).toContain('Over budget')
})

test('the Home tab has the record above the greeting', async () => {
  const chat = await chatOnSlack()
  const [home] = await chat.openHome()

  expect(home?.text).toMatch(/^Your open actions\n.*Your channels have no SLO yet.*\nWhat I do\n/s)
})
