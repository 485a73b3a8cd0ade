// Tries the limits of docs/reference/limits.md in a heap of 256 MB: what's just inside works, and what's past is refused by name.

import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { promisify } from 'node:util'
import pLimit from 'p-limit'
import { describe, expect, onTestFinished, test } from 'vitest'
import { CONTENT } from '../../../src/lib/runtime/paths.ts'
import { byHttp, SIGNING_SECRET } from '../../adapters/slack/deliver.ts'
import { payload } from '../../adapters/slack/payloads.ts'
import { startSlack } from '../../adapters/slack/server.ts'
import { BOT_TOKEN } from '../../adapters/slack/web-api.ts'
import { environment, startProgram } from './child.ts'
import { runProcess } from './command-line.ts'

const SMALL_HEAP = { NODE_OPTIONS: '--max-old-space-size=256' }

const times = <T>(count: number, make: (nth: number) => T): T[] =>
  Array.from({ length: count }, (_, nth) => make(nth))
/** A different word for each number. */
const word = (nth: number): string => `zq${[...String(nth)].map((digit) => 'abcdefghij'[Number(digit)]).join('')}`
const instant = (nth: number): string => new Date(Date.UTC(2026, 9, 1) + nth * 120_000).toISOString()
const call = (name: string, args: object = {}) => ({ call: name, args })
const upload = (file: string, say = '/slo import') => [{ say, files: [{ name: 'a.txt', text: file }] }]

/** Sends each list of JSON lines in a workspace of its own that has an SLO. Resolves to the last reply of each. */
async function lastReplies(chats: readonly (readonly object[])[], env = {}): Promise<string[]> {
  const lines = chats.flatMap((chat, nth) =>
    [{ say: '/slo set checkout 99.9' }, ...chat].map((line) => ({ ...line, workspace: `console:${nth}` })),
  )
  const input = lines.map((line) =>
    JSON.stringify({ ...line, thread: 'T', zone: 'UTC', now: '2026-11-22T16:00:00Z' }),
  )
  const { status, stdout, stderr } = await runProcess(
    ['console', '--jsonl'],
    { ...SMALL_HEAP, ...env },
    input.join('\n'),
  )
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  const replies = stdout.trim().split('\n')
  return replies.filter((_, at) => lines[at]?.workspace !== lines[at + 1]?.workspace).map((it) => JSON.parse(it).text)
}

/** What is limited, the limit, a size far past it, what to send, and the replies inside and past the limit. */
type Row = [string, number, number, (size: number) => object[], string, string]

const LOGGED = { say: '/slo log checkout 14:02-14:49' }
const POSTMORTEM =
  '# checkout fails\n\n## Timeline (UTC)\n\n- 2026-11-20 14:02 site down\n- 14:49 recovered\n\n## Root cause\n\n'
/** The limit is on a document's stored text, which may be this much shorter than its file. */
const TRIMMED = 500
const PYRRA = 'apiVersion: pyrra.dev/v1alpha1\nkind: ServiceLevelObjective\nspec: {target: "99.95", window: 2w}'
const system = (parts: string) => [call('availability compose', { system: parts })]

// biome-ignore format: a table
const ROWS: Row[] = [
  ['a message', 4000, 5e6, (size) => [{ say: 'x'.padStart(size, 'what is a quorum ') }], 'Quorum', '4,000 characters'],
  ['a value', 4000, 5e6, (size) => [call('slo similar', { text: 's'.padStart(size, 'disk ') })], 'no incident like', '4,000 characters'],
  ['a paste', 12_000, 5e6, (size) => [{ say: 'x'.padStart(size, '14:02 we looked at the dashboards of every region\n') }], 'kept', '12,000'],
  ['a postmortem', 100_000, 5e5, (size) => upload(POSTMORTEM.padEnd(size + (size > 100_000 ? TRIMMED : 0), `${'The disk filled up. '.repeat(25)}\n\n`), ''), '47 minutes', "I haven't logged an incident"],
  ['outages', 50, 1000, (size) => [call('budget left', { target: '99.9', outages: '1m '.repeat(size) })], '50 down', 'count 50'],
  ['days of an incident', 366, 1e6, (size) => [{ say: `/slo log checkout 2025-11-01 10:00 for ${size}d` }], 'Logged', 'a year'],
  ['years ago', 4, 100, (size) => [{ say: `/slo log checkout ${2026 - size}-01-10 10:00 for 5m` }], 'Logged', 'five years'],
  ['a note', 300, 3900, (size) => [call('slo log', { when: 'yesterday 5m', note: 'x'.repeat(size) })], 'Logged', '300 characters'],
  ['a policy', 500, 3900, (size) => [call('slo policy', { text: 'x'.repeat(size) })], 'Saved', '500 characters'],
  ['a line of a review', 1000, 3900, (size) => [LOGGED, call('slo note', { kind: 'lesson', text: 'x'.repeat(size) })], 'lesson', '1,000 characters'],
  ['lines of a review', 500, 600, (size) => [LOGGED, ...times(size, (nth) => call('slo note', { kind: 'lesson', text: word(nth).padEnd(1000, ' so on') }))], 'lesson', '500 entries'],
  ['rows of a table', 20_000, 150_000, (size) => upload(`Start,Seconds\n${times(size, (nth) => `${instant(nth)},5\n`).join('')}`), '20,000 new', 'at most 20,000 rows'],
  ['columns', 500, 5000, (size) => upload(`Start,Seconds,${times(size - 2, word)}\n${times(400, (nth) => `${instant(nth)},5${',x'.repeat(size - 2)}\n`).join('')}`), '400 new', '500 columns'],
  ['keys in JSON', 200, 300_000, (size) => upload(JSON.stringify([{ start: instant(0), seconds: 5, ...Object.fromEntries(times(size - 2, (nth) => [word(nth), 1])) }])), '1 new', '200 different keys'],
  ['SLOs in a file', 100, 300, (size) => upload(times(size, (nth) => `${PYRRA}\nmetadata: {name: ${word(nth)}}`).join('\n---\n')), 'found 100 SLOs', 'at most 100 SLOs'],
  ['a selector', 500, 3900, (size) => [call('slo connect', { up: `up{job="${'x'.repeat(size - 10)}"}` })], 'no Prometheus', '500 characters'],
  ['copies of a part', 1000, 1e9, (size) => system(`app 99.9 x${size} need 990`), 'available', '1,000'],
  ['parts', 60, 300, (size) => system(times(size, (nth) => `${word(nth)} 99.9`).join(' > ')), 'these 60 parts', 'up to 60 parts'],
  ['brackets', 32, 1900, (size) => system(`${'('.repeat(size)}app 99 > db 99${')'.repeat(size)}`), '98.01%', '32 deep'],
  ['terms', 200, 1000, (size) => times(size, (nth) => call('concept term-save', { name: word(nth), meaning: 'x'.padStart(400, 'our order service ') })), 'Saved', '200 terms'],
  ['a definition', 400, 3900, (size) => [call('concept term-save', { name: 'FOO', meaning: 'x'.repeat(size) })], 'Saved', '400 characters'],
]

test.each(ROWS)('%s: %d', async (_, limit, far, lines, inside, past) => {
  expect(await lastReplies([limit, limit + 1, far].map(lines))).toEqual(
    [inside, past, past].map((said) => expect.stringContaining(said)),
  )
})

test('a table of 5 MB with 500 columns', async () => {
  const rows = times(4800, (nth) => `${instant(nth)},5${',x'.repeat(498)}\n`)
  const replies = await lastReplies([upload(`Start,Seconds,${times(498, word)}\n${rows.join('')}`)])
  expect(replies.join()).toContain('4,800 new')
})

describe('Prometheus', () => {
  /** Connects to a server with so many series, of which so many end and begin in one step of each day. */
  async function connect(series: number, replaced: number, window: string, labels = true): Promise<string> {
    const server = createServer({ keepAliveTimeout: 0 }, async (request, response) => {
      const fields = new URLSearchParams(await text(request))
      const query = fields.get('query') ?? ''
      const [start = 0, end = 0, step = 1] = ['start', 'end', 'step'].map((name) => Number(fields.get(name)))
      const steady = (value: number) => [
        fields.has('time')
          ? { metric: {}, value: [Number(fields.get('time')), String(value)] }
          : { metric: {}, values: times((end - start) / step + 1, (nth) => [start + nth * step, String(value)]) },
      ]
      const hasEnded = query.endsWith('[5m])')
      // Written as text, since building so many objects would use up the time that the client waits on a slow machine.
      const edge = (nth: number) => {
        const pod = `checkout-${hasEnded ? start : end}-${nth}`
        const metric = labels ? `{"job":"checkout","pod":"${pod}","code":"200"}` : `{"nth":"${nth}"}`
        return `{"metric":${metric},"values":[[${start + 3600},"${hasEnded ? 9000 : 1}"]]}`
      }
      const resultOf = () => {
        if (query.includes(' unless ')) return `[${end - start > 80_000 ? times(replaced, edge) : ''}]`
        return JSON.stringify(
          query.startsWith('count(') ? steady(series) : query.startsWith('sum(') ? steady(1e6) : [],
        )
      }
      response.end(`{"status":"success","data":${query ? `{"result":${resultOf()}}` : '["requests_total"]'}}`)
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void server.close())
    const said = [
      `/slo set checkout 99.9 ${window}`,
      '/slo connect good:requests_total{code="200"} total:requests_total',
    ]
    // A slow machine has to ask again, as it's told to.
    const again = times(series > 10_000 || replaced > series ? 0 : 8, () => '/slo checkout')
    const env = { PROMETHEUS_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}` }
    return (await lastReplies([[...said, ...again].map((say) => ({ say }))], env)).join()
  }

  test('10,000 series are read, though a deploy replaces them every day', async () => {
    expect(await connect(10_000, 10_000, '30d')).toContain('8.64 billion requests')
  })

  test.each([10_001, 5e6])('%d series are refused', async (series) => {
    expect(await connect(series, 0, '30d')).toContain('10,000 at most')
  })

  test.each([
    [300_001, false, /300,000 samples/],
    [400_000, true, /32 MB/],
    // A slow machine may not be done in time, but the process goes on.
    [250_000, true, /Connected|in time|taking a while/],
  ])('an answer with %d series of one sample', async (replaced, labels, said) => {
    expect(await connect(10_000, replaced, '1d', labels)).toMatch(said)
  })
})

describe("a team's folder", () => {
  const term = (nth: number) =>
    `---\ntitle: ${word(nth)}\n---\n\n## Definition\n\nThe orders of region ${nth} — all of them.\n`

  function folderOf(files: readonly string[]) {
    const folder = mkdtempSync(join(tmpdir(), 'nines-terms-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    mkdirSync(join(folder, 'concepts'))
    for (const [nth, source] of files.entries()) writeFileSync(join(folder, 'concepts', `${word(nth)}.md`), source)
    return { CONTENT_DIRS: folder, NINES_CACHE_DIR: join(folder, '.cache'), DATA_DIR: join(folder, '.data') }
  }
  const askWith = (files: readonly string[]) =>
    runProcess(['ask', `/concept ${word(0)}`], { ...SMALL_HEAP, ...folderOf(files) })
  const ofBytes = (bytes: number) => term(0).padEnd(bytes - 2, '- x\n')

  test.each([
    ['10,001 files', () => times(10_001, term), 'the limit is 10000'],
    ['300 MB', () => times(300, () => ofBytes(1e6)), 'more than 100 MB'],
    ['a file of 50 MB', () => [ofBytes(5e7)], 'larger than 1 MB'],
  ])('with %s is left out', async (_, files, said) => {
    const { stdout, stderr } = await askWith(files())
    expect(stderr).toContain(said)
    expect(stdout).not.toMatch(/^$|orders of region/)
  })

  test.each([
    [2000, 256],
    [10_000, 512],
  ])('with %d short entries is indexed in %d MB', async (count, heap) => {
    const env = { ...folderOf(times(count, term)), NODE_OPTIONS: `--max-old-space-size=${heap}` }
    expect((await lastReplies([[{ say: `/concept ${word(0)}` }]], env)).join()).toContain('orders of region 0')
  })

  /** An index grows with the different words in it. */
  const wordyTerm = (nth: number) =>
    term(nth).replace('orders', times(12, (at) => word((nth * 31 + at * 977) % 9000)).join(' '))

  test('with 2,000 short entries is reloaded in 256 MB, again and again', async () => {
    const slack = await startSlack()
    onTestFinished(() => slack.close())
    const folder = folderOf(times(2000, wordyTerm))
    const env = { SLACK_API_URL: slack.apiUrl, SLACK_BOT_TOKEN: BOT_TOKEN, SLACK_SIGNING_SECRET: SIGNING_SECRET }
    await using program = await startProgram({ ...SMALL_HEAP, ...folder, ...env })
    const ask = (text: string) =>
      byHttp(() => program.port).command(payload('slash-command', { command: '/concept', text }))

    for (const nth of [2000, 2001]) {
      await ask('why do writes fail when two of three nodes are down?')
      writeFileSync(join(folder.CONTENT_DIRS, 'concepts', `${word(nth)}.md`), term(nth))
      const from = program.lines.length
      program.signal('SIGHUP')
      expect(await program.logged('reload', from)).toMatchObject({ msg: 'content reloaded' })
    }
  })

  const TOO_LARGE = /too large for Node's heap.*raise --max-old-space-size/

  test.each([
    ['100 MB', () => times(100, () => ofBytes(1e6))],
    ['a megabyte of lists', () => [ofBytes(1e6)]],
    ['a megabyte of tables', () => [`${term(0)}\n|a|b|\n|-|-|\n${'|x|y|\n'.repeat(160_000)}`]],
  ])('with %s is said to need a larger heap', async (_, files) => {
    const { status, stderr } = await askWith(files())
    expect([status, stderr]).toEqual([1, expect.stringMatching(TOO_LARGE)])
  })

  /** One of our full entries under another name. */
  const longTerm = (nth: number) =>
    readFileSync(join(CONTENT, 'concepts/quorum.md'), 'utf8').replace(
      /^---\n.*?\n---\n/s,
      `---\ntitle: ${word(nth)}\n---\n`,
    )

  test.each([
    ['10,000 short entries', () => times(10_000, term)],
    ['1,500 long entries', () => times(1500, longTerm)],
  ])('with %s is searched, or said to need a larger heap', async (_, files) => {
    const question = ['ask', 'why do writes fail when two of three nodes are down?']
    const { status, stderr } = await runProcess(question, { ...SMALL_HEAP, ...folderOf(files()) })
    expect(status).toBe(TOO_LARGE.test(stderr) ? 1 : 0)
  })
})

describe('calls', () => {
  test('in one process: 200 are at work, 1,000 wait, and the others are told', async () => {
    const env = environment(SMALL_HEAP)
    const { stdout } = await promisify(execFile)(process.execPath, [join(import.meta.dirname, 'crowd.ts')], { env })
    const answers = JSON.parse(stdout) as string[]
    expect(new Set(answers.slice(0, 200))).toEqual(new Set(['similar-incidents']))
    // On a slow machine, their time to wait runs out.
    expect(['similar-incidents', 'busy']).toEqual(expect.arrayContaining([...new Set(answers.slice(200, 1200))]))
    expect(answers.slice(1200)).toEqual(times(3800, () => 'busy'))
  })

  /** Sends commands to a bot on Slack, 200 at a time. Resolves to how many got which answer, and how many minutes that took. */
  async function flood(count: number, personOf: (nth: number) => string) {
    const slack = await startSlack()
    onTestFinished(() => slack.close())
    const env = { SLACK_API_URL: slack.apiUrl, SLACK_BOT_TOKEN: BOT_TOKEN, SLACK_SIGNING_SECRET: SIGNING_SECRET }
    await using program = await startProgram({ ...SMALL_HEAP, ...env })
    const delivery = byHttp(() => program.port)
    const started = performance.now()
    const acknowledged = await pLimit(200).map(times(count, personOf), (person, nth) => {
      const origin = { user_id: person, trigger_id: `${nth}`, response_url: slack.responseUrl({ person }) }
      return delivery.command(payload('slash-command', { command: '/concept', text: 'quorum', ...origin }))
    })
    const answers = () =>
      [...acknowledged, ...slack.sent.flatMap(({ via, body }) => (via === 'response' ? [body] : []))].flatMap(
        ({ text: said }) => /Quorum|Too many questions|Your workspace/.exec(String(said)) ?? [],
      )
    await expect.poll(answers).toHaveLength(count)
    const counted = Object.entries(Object.groupBy(answers(), String)).map(([said, all]) => [said, all?.length])
    return { counts: Object.fromEntries(counted), minutes: (performance.now() - started) / 60_000 }
  }

  test.each([
    ['one person', 20, 30, () => 'U1', 'Too many questions'],
    ['one workspace', 600, 600, (nth: number) => `U${nth}`, 'Your workspace'],
  ])('by %s', async (_, burst, perMinute, personOf, refusal) => {
    expect((await flood(burst, personOf)).counts).toEqual({ Quorum: burst })

    const { counts, minutes } = await flood(3000, personOf)
    expect(Object.keys(counts)).toEqual(['Quorum', refusal])
    expect(counts.Quorum).toBeLessThanOrEqual(burst + perMinute * minutes)
  })
})
