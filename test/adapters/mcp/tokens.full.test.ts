// Who gets a token, what it reads, and when it ends.

import { describe, expect, onTestFinished, test } from 'vitest'
import { LIMITS, RATES } from '../../../adapters/mcp/http.ts'
import type { Asker } from '../../../src/core/asker.ts'
import type { Member } from '../../../src/core/platform/adapter.ts'
import { maskSecrets } from '../../../src/lib/format/secrets.ts'
import { createLog } from '../../../src/lib/log.ts'
import { openArchive } from '../../features/documents/archive.ts'
import { FRIDAY, openChat } from '../../support/channel.ts'
import { openModelBot, serveModel } from '../../support/model-server.ts'
import { direct, ENGINES, rowsIn } from '../../support/stores.ts'
import { callTool, openApi } from './run-api.ts'

const INSIDE: Member = { hasOutsiders: async () => false }
const ON_SLACK = { workspace: 'slack:T1', isIn: async () => true }
const SAVED = '/slo set checkout 99.9 30d'

describe.each(ENGINES)('on $name', ({ fresh }) => {
  async function open(more = {}) {
    const store = await fresh()
    const api = await openApi({ store, ...more })
    await api.chat.say(SAVED)
    const list = (who?: Partial<Asker>) => api.chat.send({ command: '/nines token list' }, who)
    return { ...api, store, list, statusOf: async (token: string) => (await api.gate(token)).status }
  }

  test('a token is shown once, only to its asker, and only its hash is stored', async () => {
    const { chat, store, list, statusOf } = await open()
    const made = await chat.say('/nines token')
    const token = String(made.answer.token)
    const tables = Object.keys(await rowsIn(store))
    const stored = JSON.stringify(await Promise.all(tables.map((table) => direct(store, `select * from ${table}`))))

    expect(made).toMatchObject({ to: 'asker', text: expect.stringContaining(token), labels: ['All tokens'] })
    expect(made.text).toContain('It ends on 2027-11-20')
    expect(await statusOf(token)).toBe(200)
    expect(stored + JSON.stringify(await list())).not.toContain(token.slice(-20))
  })

  test("where a reply can't be private, a token waits for a press", async () => {
    const { chat } = await open()
    const aloud = await chat.say('/nines token new', { canWhisper: false })

    expect(aloud.answer).toEqual({ type: 'tokens', tokens: [] })
    expect(await chat.press(aloud.tokenOf('New token'))).toMatchObject({
      to: 'asker',
      answer: { token: expect.any(String) },
    })
  })

  test('its owner or a manager revokes it, and nobody else sees or ends it', async () => {
    const { chat, token, list, statusOf } = await open()
    const [first, second] = [await token(), await token({ person: 'U2' })]
    const revoke = (of: Awaited<ReturnType<typeof list>>) => of.tokenOf(of.labels[2] ?? '')
    const [mine, theirs] = [await list(), await list({ person: 'U2' })]

    expect([mine, await list({ person: 'U3', manager: true })].map(({ answer }) => answer.tokens)).toMatchObject([
      { length: 1 },
      { length: 2 },
    ])
    expect((await chat.press(revoke(theirs))).answer.code).toBe('not-yours')
    await chat.press(revoke(theirs), { workspace: 'W2', manager: true })
    await chat.say(`/nines token ${mine.labels[2]}`)
    expect([await statusOf(first), await statusOf(second)]).toEqual([401, 200])
    await chat.press(revoke(theirs), { person: 'U3', manages: async () => true })
    expect(await statusOf(second)).toBe(401)
  })

  test('guests, other companies, private threads and places without members get none', async () => {
    const { chat, store } = await open()
    const askers: Partial<Asker>[] = [
      { isRestricted: async () => true },
      { readOnly: 'You may only read here.' },
      { isOutsider: true },
      { isPrivateThread: true, channel: 'C1', place: 'T1' },
      { direct: true, isIn: async () => undefined },
      { isIn: () => Promise.reject(new Error('down')) },
    ]
    for (const who of askers) expect((await chat.say('/nines token', who)).answer.code).toBe('not-yours')

    expect((await rowsIn(store)).tokens).toEqual({})
  })

  test('one person has ten at most', async () => {
    const { chat, token } = await open()
    for (let made = 0; made < 10; made++) await token()

    expect((await chat.say('/nines token')).answer.code).toBe('too-many')
  })

  test('it reads what a public thread of its channel does, and no more', async () => {
    const { chat, token, connect } = await open()
    const places: Record<string, Partial<Asker>> = {
      ours: {},
      walrus: { workspace: 'W2' },
      okapi: { place: 'C2' },
      tapir: { place: 'T9', channel: 'C1', isPrivateThread: true },
    }
    await chat.say('/slo set search 99.5 30d shared=yes', places.okapi)
    await chat.say(SAVED, places.walrus)
    for (const [at, [word, who]] of Object.entries(places).entries()) {
      const told = `^/slo log ${word === 'okapi' ? 'search' : 'checkout'} 1${at}:00-1${at}:05 || cause: the ${word} disk || action: feed the ${word}`
      expect((await chat.say(told, who)).answer.type).toBe('review-lines')
      const files = [{ name: `${word}.md`, text: `# Disks\n\nIf the disk is full, ask the ${word}.` }]
      expect((await chat.send({ say: 'import this', files }, who)).answer.type).toBe('stored-documents')
    }
    const client = await connect(await token())
    const calls: [string, Record<string, unknown>][] = [
      ['slo_status', {}],
      ['slo_status', { slo: 'search' }],
      ['list_incidents', { period: 'all' }],
      ['list_incidents', { slo: 'search' }],
      ['list_actions', {}],
      ['list_actions', { slo: 'search' }],
      ['get_review', { incident: 1 }],
      ['get_review', { incident: 2 }],
      ['get_review', { incident: 1, slo: 'search' }],
      ['search_documents', {}],
      ['search_documents', { query: 'disk' }],
      ['read_document', { path: 'Disks' }],
      ...Object.keys(places).map((word): [string, Record<string, unknown>] => [
        'read_document',
        { path: `${word}.md` },
      ]),
    ]
    const read = (await Promise.all(calls.map((call) => callTool(client, ...call))))
      .map(({ text }) => text)
      .join('\n')

    for (const seen of ['the ours disk', 'feed the ours', 'ask the ours', '211 minutes left'])
      expect(read).toContain(seen)
    expect(read).not.toMatch(/walrus|okapi|tapir/)
  })

  test("it only has the operator's documents if its channel is listed", async () => {
    const { folder } = await openArchive(undefined, { channels: ['C1'] })
    const { token, connect, platforms, setClock } = await open({ folder })
    const reads = async (mine: string) =>
      !(await callTool(await connect(mine), 'read_document', { path: 'runbooks/restore.md' })).isError
    const [listed, other] = [await token(ON_SLACK), await token({ ...ON_SLACK, place: 'C2' })]
    platforms.slack = { member: async () => INSIDE }

    expect([await reads(listed), await reads(other)]).toEqual([true, false])
    // Only its owner reads the answer, so another company in that channel changes nothing.
    platforms.slack = { member: async () => ({ hasOutsiders: async () => true }) }
    setClock(FRIDAY.now.add({ minutes: 1 }))
    expect(await reads(listed)).toBe(true)
  })

  test('it ends after a year, and is then deleted', async () => {
    const { token, statusOf, setClock, parts, store } = await open()
    const mine = await token()
    setClock(FRIDAY.now.add({ hours: 365 * 24 - 1 }))
    expect(await statusOf(mine)).toBe(200)
    const later = FRIDAY.now.add({ hours: 365 * 24 + 1 })
    setClock(later)
    expect(await statusOf(mine)).toBe(401)
    await (await parts.store()).deleteExpired(later.epochMilliseconds)
    expect((await rowsIn(store)).tokens).toEqual({})
  })

  test('it ends for good when its owner leaves, and fails while the platform cannot say', async () => {
    const { chat, token, statusOf, platforms, setClock } = await open()
    await chat.say(SAVED, ON_SLACK)
    const mine = await token(ON_SLACK)
    const statuses = [await statusOf(mine)]
    const here = async () => INSIDE
    for (const member of [here, () => Promise.reject(new Error('down')), here, async () => undefined, here]) {
      platforms.slack = { member }
      setClock(FRIDAY.now.add({ minutes: statuses.length }))
      statuses.push(await statusOf(mine))
    }

    expect(statuses).toEqual([503, 200, 503, 200, 401, 401])
  })

  test('it ends when its owner deletes their data, its channel is deleted, or the app is removed', async () => {
    const { chat, token, statusOf, parts } = await open()
    const store = await parts.store()
    const tokens = [await token(), await token({ person: 'U2', place: 'C2' }), await token({ person: 'U2' })]
    const ended = async () => (await Promise.all(tokens.map(statusOf))).map((status) => status === 401)

    await chat.say('/nines privacy delete')
    expect(await ended()).toEqual([true, false, false])
    await store.places.remove('W1', 'C2')
    expect(await ended()).toEqual([true, true, false])
    await store.appRemoved('W1', FRIDAY.now.epochMilliseconds)
    await store.appAdded('W1')
    expect(await ended()).toEqual([true, true, true])
  })

  test('a wrong token gets 401, a foreign origin 403, and a large body 413', async () => {
    const { url, token, headersOf } = await open()
    const mine = headersOf(await token())
    const ping = '{"jsonrpc":"2.0","id":1,"method":"ping"}'
    const json = { 'content-type': 'application/json', accept: 'application/json, text/event-stream' }
    const post = async (headers: object, body: string | ReadableStream = ping) =>
      (await fetch(`${url}/mcp`, { method: 'POST', headers: { ...json, ...headers }, body, duplex: 'half' })).status
    const large = ping.padEnd(LIMITS.bodyBytes + 1)

    expect({
      right: await post(mine),
      local: await post({ ...mine, origin: 'http://localhost:6274' }),
      atLimit: await post(mine, large.slice(0, -1)),
      none: await post({}),
      wrong: await post(headersOf('nines_pat_0')),
      foreign: await post({ ...mine, origin: 'https://localhost.example.org' }),
      opaque: await post({ ...mine, origin: 'null' }),
      large: await post(mine, large),
      streamed: await post(mine, new Blob([large]).stream()),
      batch: await post(mine, `[${ping},${ping}]`),
      broken: await post(mine, '{'),
      metrics: (await fetch(`${url}/metrics`, { headers: mine })).status,
    }).toEqual({
      ...{ right: 200, local: 200, atLimit: 200, none: 401, wrong: 401, foreign: 403, opaque: 403 },
      ...{ large: 413, streamed: 413, batch: 400, broken: 400, metrics: 404 },
    })
  })

  test("a flood gets 429, and doesn't use up another token's rate", async () => {
    const { token, statusOf, setClock } = await open()
    const [busy, calm] = [await token(), await token()]
    await Promise.all([statusOf(busy), statusOf(calm)])
    for (const [flooding, { burst }] of [
      [busy, RATES.token],
      ['wrong', RATES.unknown],
    ] as const) {
      const statuses = []
      for (let sent = 0; sent <= burst; sent++) statuses.push(await statusOf(flooding))
      expect(statuses.indexOf(429)).toBeGreaterThanOrEqual(burst - 2)
    }

    expect(await statusOf(calm)).toBe(200)
    setClock(FRIDAY.now.add({ seconds: 1 }))
    expect(await statusOf(busy)).toBe(200)
  })
})

test('a token is masked in a log and in a document', async () => {
  const token = await (await openApi()).token()
  const lines: string[] = []
  createLog('info', { destination: { write: (line) => lines.push(line) } }).problem('warn', `bad header ${token}`)

  expect(lines).toEqual([expect.stringContaining('bad header <masked-secret>')])
  expect(maskSecrets(`use ${token}`)).toBe('use <masked-secret>')
})

test("a subscription isn't kept open", async () => {
  const { connect, token } = await openApi()
  const client = await connect(await token())

  await expect(client.listen({ toolsListChanged: true })).rejects.toThrow(/limit/i)
})

test('a language model neither sees a token nor makes one', async () => {
  const model = await serveModel()
  onTestFinished(model.close)
  const chat = openChat({}, (await openModelBot(model.env)).bot)
  const { token } = (await chat.say('/nines token')).answer
  model.says({ commands: ['/nines token'] }, { text: 'I may not.' })
  const { answer } = await chat.say('please give me another one of those for my pipeline')

  expect(answer).not.toHaveProperty('token')
  expect((await chat.say('/nines token list')).answer.tokens).toHaveLength(1)
  expect(model.requests).not.toEqual([])
  expect(JSON.stringify(model.requests)).not.toContain(String(token).slice(-20))
})
