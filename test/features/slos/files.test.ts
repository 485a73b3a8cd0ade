// What leaves and comes back as files: OpenSLO, CSV, alert rules, postmortems; and the weekly post.

import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import type { Asker } from '../../../src/core/asker.ts'
import type { PostOutcome } from '../../../src/core/platform/adapter.ts'
import type { Reply } from '../../../src/core/reply.ts'
import { stripFormulaGuard, writeCsv } from '../../../src/features/imports/export/csv.ts'
import { readTable } from '../../../src/values/table/table.ts'
import { asker, openBot, remembering } from '../../support/world.ts'

const bot = await openBot()
let places = 0
async function say(lines: readonly string[], more: Partial<Asker> = {}) {
  const who = asker({ place: `C-file-${++places}`, zone: async () => 'UTC', ...more })
  let last: Record<string, unknown> = {}
  for (const line of lines) last = (await bot.answer({ say: line }, who)).reply.answer as never
  return last
}
const SAVED = '/slo set Café Bar 99.9 30d'
const NOTES = ['=1+1', "'quoted'", 'a, "b"; c', '*bold* <!here> @all', '-5 degrees', '']

describe('CSV', () => {
  test('gives back every note as it was, and no formula', () => {
    const rows = NOTES.map((note) => ({
      slo: 'api',
      from: 'x',
      to: '',
      seconds: '1',
      share: '1',
      planned: 'no',
      note,
    }))
    const file = writeCsv(rows)
    expect(readTable(file).rows.map(({ cells }) => stripFormulaGuard(cells[6] ?? ''))).toEqual(NOTES)
    expect(file.split('\n').filter((line) => /(?:^|,)"?[=+\-@]/.test(line))).toEqual([])
  })

  test('of an export is read back without doubling', async () => {
    const logs = [
      '/slo log 08:00-08:10 30% =1+1',
      '/slo log yesterday 12m dns',
      '/slo log yesterday 12m a third of users dns again',
      '/slo log 2026-11-03 02:00-04:00 planned',
    ]
    const [from, to] = [{ place: 'C-from' }, { place: 'C-to' }]
    const { text } = await say([SAVED, ...logs, '/slo export csv'], from)
    expect(await say([SAVED, `/slo import ${text}`], to)).toMatchObject({ added: 4, known: 0 })
    expect(await say([`/slo import ${text}`], to)).toMatchObject({ added: 0, known: 4 })
    expect((await say(['/slo export csv'], to)).text).toBe(text)
  })

  test.each([
    ['a,b\n1,2', 'columns'],
    ['slo,from,seconds\nCafé Bar,yesterday,60', 'Line 2'],
    ['slo,from,seconds\nCafé Bar,2026-11-22T08:00:00Z,-5', 'Line 2'],
  ])('with a mistake names it and adds nothing: %s', async (file, named) => {
    expect(await say([SAVED, `/slo import ${file}`])).toMatchObject({
      type: 'refusal',
      message: expect.stringContaining(named),
    })
    expect(await say(['/slo incidents'], { place: `C-file-${places}` })).toMatchObject({ count: 0 })
  })
})

test.each(['', '""', 'null'])('an OpenSLO key with the value %j counts as left out', async (empty) => {
  const file = (target: string) =>
    `apiVersion: openslo/v1\nkind: SLO\nmetadata:\n  name: orders\n  displayName: ${empty}\nspec:\n  timeWindow:\n    - duration: 28d\n      calendar: ${empty}\n  objectives:\n    - target: ${target}\n      displayName: ${empty}\n`
  const textOf = async (text: string) =>
    JSON.stringify(
      (await bot.answer({ say: 'import this', files: [{ name: 'slo.yaml', text }] }, asker())).reply.blocks,
    )

  expect(await textOf(file('0.9995'))).toMatch(/orders.* 99\.95% over 28 days/)
  expect(await textOf(file(empty))).toContain('has to be between 1% and 100%')
})

test('OpenSLO has the names that it allows', async () => {
  const { text } = await say([SAVED, '/slo set search 99.5 calendar quarter', '/slo export'])
  const documents = parseAllDocuments(text as string).map((each) => each.toJS())
  expect(documents).toMatchObject([
    { apiVersion: 'openslo/v1', kind: 'SLO', metadata: { name: 'cafe-bar', displayName: 'Café Bar' } },
    {
      spec: {
        service: 'search',
        timeWindow: [{ duration: '1Q', isRolling: false, calendar: { timeZone: 'Etc/UTC' } }],
        objectives: [{ target: 0.995 }],
      },
    },
  ])
  for (const { metadata, spec } of documents) {
    for (const name of [metadata.name, spec.service, spec.indicatorRef]) expect(name).toMatch(/^[a-z0-9][a-z0-9-]*$/)
    expect(spec.timeWindow[0].duration).toMatch(/^[1-9][0-9]*[mhdwMQY]$/)
  }
})

const QUERY = 'sum(rate(http_requests_total{code=~"5.."}[5m])) / sum(rate(http_requests_total[5m]))'
test('alert rules hold the query in two windows each', async () => {
  const { text } = await say([SAVED, `/slo export prometheus Café Bar ${QUERY}`])
  const { groups } = parse(text as string)
  expect(groups[0].rules).toHaveLength(4)
  expect(groups[0].rules[0].expr).toContain('[1h]')
  expect(groups[0].rules[0].expr).toContain('[5m]')
  expect(groups[0].rules[0].expr).toContain('>= 0.0144')
  const folder = mkdtempSync(join(tmpdir(), 'nines-rules-'))
  const file = join(folder, 'rules.yaml')
  writeFileSync(file, text as string)
  try {
    expect(execFileSync('promtool', ['check', 'rules', file], { encoding: 'utf8' })).toContain('4 rules found')
  } catch (error) {
    // Checked wherever promtool is installed.
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
  } finally {
    rmSync(folder, { recursive: true })
  }
})

test('a postmortem has the timeline and the budget, and customers hear no cause', async () => {
  const log = '/slo log 08:00-08:47 half of users database failover with <!channel> *stars*'
  const { markdown, incident } = await say([SAVED, log, '/slo postmortem'])
  expect(incident).toMatchObject({ seconds: 2820, pages: true, budget: { before: 2592, after: 2592 - 1410 } })
  const [own, customers = ''] = (markdown as string).split('## For customers')
  expect(own).toContain('it hit 50% of users')
  expect(own).toContain('\\*stars\\*')
  expect(customers).toContain('from 08:00 to 08:47')
  expect(customers).not.toContain('failover')
})

describe('the weekly post', () => {
  /** A bot whose posts answer as `outcomes` say, one after the other. */
  function posting(outcomes: PostOutcome[]) {
    const sent: { readonly place: string; readonly key: string; readonly reply: Reply }[] = []
    const parts = remembering({
      poster: {
        async post(_, place, reply, key) {
          sent.push({ place, key, reply })
          return outcomes.shift() ?? { outcome: 'posted', reference: 'r' }
        },
        edit: async () => ({ outcome: 'posted', reference: 'r' }),
      },
    })
    return { parts, sent, of: () => sent.filter(({ key }) => key.startsWith('slo-weekly')) }
  }
  const at = (text: string) => Temporal.Instant.from(text)

  test('goes out once a week, worst first, whoever ticks', async () => {
    const { parts, of } = posting([])
    const own = await openBot(parts)
    for (const line of [
      '/slo set api 99.9 30d',
      '/slo set search 99.9 30d',
      '/slo log search 50m',
      '/slo log search 2026-10-27 10:00 1m 20%',
      '/slo log search 2026-10-27 10:00 1m 10%',
      '/slo weekly mon 09:00 Europe/Berlin',
    ])
      await own.answer({ say: line }, asker({ zone: async () => 'UTC' }))
    for (const time of [
      '2026-11-23T07:59:00Z',
      '2026-11-23T08:00:01Z',
      '2026-11-23T08:00:02Z',
      '2026-11-24T08:00:00Z',
    ])
      await Promise.all([parts.tick(at(time)), parts.tick(at(time))])
    expect(of()).toMatchObject([{ place: 'C1', key: 'slo-weekly-2026-11-23' }])
    expect(JSON.stringify(of()[0]?.reply.blocks)).toMatch(/Over budget by 7 minutes.*43 minutes left/)
    await parts.tick(at('2026-11-30T08:00:01Z'))
    expect(of()).toHaveLength(2)
    await parts.close()
  })

  test.each([
    [{ outcome: 'later', seconds: 60 }, 2, null],
    [{ outcome: 'unknown', reason: 'no answer' }, 1, 'no answer, and it may be there'],
    [{ outcome: 'refused', reason: 'archived' }, 1, 'archived'],
  ] as const)('after %j is tried again only if it is certainly not there', async (outcome, times, reason) => {
    const { parts, of } = posting([outcome])
    const own = await openBot(parts)
    for (const line of ['/slo set api 99.9 30d', '/slo weekly mon 09:00 UTC'])
      await own.answer({ say: line }, asker())
    for (const time of ['2026-11-23T09:00:01Z', '2026-11-23T09:02:00Z', '2026-11-23T09:05:00Z'])
      await parts.tick(at(time))
    expect(of()).toHaveLength(times)
    expect((await own.answer({ say: '/slo weekly' }, asker())).reply.answer).toMatchObject({ reason })
    await parts.close()
  })
})
