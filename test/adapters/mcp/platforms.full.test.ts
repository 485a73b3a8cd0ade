// Tokens and tickets through the real SDKs of Slack and Discord, and the port of the running program.

import { expect, onTestFinished, test } from 'vitest'
import { RATES } from '../../../adapters/mcp/http.ts'
import { environment, startProgram } from '../../cli/running/child.ts'
import { run as runCommand } from '../../cli/running/command-line.ts'
import * as people from '../discord/people.ts'
import { after, running } from '../discord/run-bot.ts'
import { byHttp, SIGNING_SECRET } from '../slack/deliver.ts'
import { payload } from '../slack/payloads.ts'
import { run } from '../slack/run-bot.ts'
import { startSlack } from '../slack/server.ts'
import { BOT_TOKEN } from '../slack/web-api.ts'
import { openApi } from './run-api.ts'

const tokenIn = (shown: unknown): string => /nines_pat_\w+/.exec(JSON.stringify(shown))?.[0] ?? 'none'

/** The statuses of the gate after each change, with a minute between them. */
async function statusesAfter(api: Awaited<ReturnType<typeof openApi>>, token: string, changes: (() => unknown)[]) {
  const statuses: number[] = []
  for (const change of changes) {
    await change()
    api.setClock(Temporal.Now.instant().add({ minutes: 2 * statuses.length }))
    statuses.push((await api.gate(token)).status)
  }
  return statuses
}

test('on Slack, a token is ephemeral, outlasts a failure of Slack, and ends when its owner leaves', async () => {
  const api = await openApi()
  const program = await run('socket', async () => api.bot, api.parts.store)
  onTestFinished(program.stop)
  const slack = program.slack.api
  api.platforms.slack = program.adapter()
  const members = (...ids: string[]) => slack.next('conversations.members', { body: { ok: true, members: ids } })
  await program.command('/slo set checkout 99.9 30d')
  members(slack.people.ada)
  const shown = await program.command('/nines token')

  expect(shown.map(({ to }) => to)).toEqual(['asker'])
  expect(
    await statusesAfter(api, tokenIn(shown), [
      () => members(slack.people.ada),
      () => {
        for (const method of ['conversations.members', 'conversations.info'])
          slack.next(method, { body: { ok: false, error: 'invalid_auth' } })
      },
      () => slack.next('conversations.members', { body: { ok: false, error: 'fetch_members_failed' } }),
      () => members(slack.people.ada),
      () => members(slack.people.bob),
    ]),
  ).toEqual([200, 503, 503, 200, 401])
})

test('on Discord, a token is ephemeral, outlasts a failure of Discord, and ends when its owner leaves', async () => {
  const api = await openApi()
  await using program = await running({ bot: api.bot, store: api.parts.store })
  const { discord } = program
  api.platforms.discord = program.adapter
  await after(program, 'MESSAGE_CREATE', people.mention('/slo set checkout 99.9 30d'))
  const aloud = await after(program, 'MESSAGE_CREATE', people.mention('/nines token new'))
  const shown = await after(program, 'INTERACTION_CREATE', people.command('/nines token'))

  expect(tokenIn(aloud)).toBe('none')
  expect(shown.map(({ data }) => Number(data.flags) & 64)).toEqual([64])
  expect(
    await statusesAfter(api, tokenIn(shown), [
      () => {},
      () =>
        discord.fail({ method: 'GET', path: /^\/channels\/\d+$/, answer: { status: 403, body: { code: 50001 } } }),
      () => discord.heal(),
      () => discord.fail({ method: 'GET', path: /\/members\//, answer: { status: 404, body: { code: 10007 } } }),
    ]),
  ).toEqual([200, 503, 200, 401])
})

test('in a small heap, floods and huge bodies are refused while the chat is answered, and no token is logged', async () => {
  const slack = await startSlack()
  onTestFinished(() => slack.close())
  const { DATA_DIR = '' } = environment({})
  await runCommand(['ask', '/slo set checkout 99.9 30d'], { DATA_DIR })
  const token = tokenIn((await runCommand(['ask', '/nines token'], { DATA_DIR })).stdout)
  await using program = await startProgram({
    ...{ DATA_DIR, NINES_API_PORT: '0', NODE_OPTIONS: '--max-old-space-size=256' },
    ...{ SLACK_BOT_TOKEN: BOT_TOKEN, SLACK_SIGNING_SECRET: SIGNING_SECRET, SLACK_API_URL: slack.apiUrl },
  })
  const url = `http://127.0.0.1:${(await program.logged('ready')).api}`
  const headers = { authorization: `Bearer ${token}` }
  const gate = async () => (await fetch(`${url}/v1/deploy`, { headers })).status
  const megabyte = new Uint8Array(1 << 20)
  let sent = 0
  const endless = () =>
    fetch(`${url}/mcp`, {
      ...{ method: 'POST', headers, duplex: 'half' },
      body: new ReadableStream({ pull: (stream) => (sent++ < 2000 ? stream.enqueue(megabyte) : stream.close()) }),
      // The refusal may be lost when the connection is cut.
    }).catch(() => ({ status: 413 }))
  const origin = { person: slack.api.people.ada, channel: slack.api.channel, ephemeral: true }
  const body = payload('slash-command', { command: '/concept', text: 'cap', response_url: slack.responseUrl(origin) })

  expect(await gate()).toBe(200)
  expect((await Promise.all([endless(), endless()])).map(({ status }) => status)).toEqual([413, 413])
  expect(sent).toBeLessThan(200)
  const flood = Promise.all(Array.from({ length: 10 * RATES.token.burst }, gate))
  const answer = await byHttp(() => program.port).command(body)
  expect(new Set(await flood)).toEqual(new Set([200, 429]))
  await expect.poll(() => JSON.stringify([answer, slack.sent])).toContain('CAP')
  program.signal('SIGTERM')
  expect(await program.ended).toBe(0)
  expect(JSON.stringify(program.lines) + program.stderr()).not.toContain(token.slice(-20))
})

test('the bot only loads the SDK if its port is set', async () => {
  const slack = await startSlack()
  onTestFinished(() => slack.close())
  const hook = `import{registerHooks}from'node:module';registerHooks({load(u,c,n){if(u.includes('modelcontextprotocol'))console.error('SDK');return n(u,c)}})`
  async function loadsSdk(more: Record<string, string>): Promise<boolean> {
    await using program = await startProgram({
      ...{ NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(hook)}`, ...more },
      ...{ SLACK_BOT_TOKEN: BOT_TOKEN, SLACK_SIGNING_SECRET: SIGNING_SECRET, SLACK_API_URL: slack.apiUrl },
    })
    return program.stderr().includes('SDK')
  }

  expect([await loadsSdk({}), await loadsSdk({ NINES_API_PORT: '0' })]).toEqual([false, true])
})

test('without a platform the bot only serves the API, and doctor knows its port', async () => {
  const env = environment({ NINES_API_PORT: '0' })
  await using program = await startProgram(env)
  const NINES_API_PORT = String((await program.logged('ready')).api)
  const doctor = async (more: Record<string, string>) => (await runCommand(['doctor'], { ...env, ...more })).stdout

  expect(await doctor({ NINES_API_PORT })).toContain(
    `ok     API: Nines is already running on 127.0.0.1:${NINES_API_PORT}\n\n`,
  )
  expect(await doctor({ NINES_API_PORT, PORT: NINES_API_PORT })).toContain(
    'WRONG  API: NINES_API_PORT and PORT are both',
  )
  expect(await doctor({ HOST: '127.0.0.2' })).toMatch(/API: any free one on 127.0.0.2\n.* it has no TLS/)
  await expect(startProgram({ NINES_API_PORT })).rejects.toThrow("NINES_API_PORT: can't listen")
})
