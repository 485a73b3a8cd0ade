// `eval watch` with a model that keeps the record right, one that makes mistakes, and one that can't be used.

import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { readEnvironment } from '../../src/cli/config.ts'
import { evaluate } from '../../src/cli/eval-run.ts'
import { serveModel } from '../support/model-server.ts'
import { type Found, finds } from '../support/readings.ts'

const model = await serveModel()
afterAll(model.close)

async function printed(env: Record<string, string> = {}): Promise<string> {
  const write = vi.spyOn(process.stdout, 'write').mockClear().mockReturnValue(true)
  onTestFinished(() => write.mockRestore())
  await evaluate(readEnvironment({ ...model.env, ...env }), ['watch'])
  return write.mock.calls.map(([text]) => text).join('')
}

const cause = (text: string) => ({ kind: 'cause', text, from: text })
const action = (text: string) => ({ kind: 'action', text, from: text })
const finished = (text: string) => ({ kind: 'action', text, was: text, state: 'done' })

/** What a right model finds, by words of the new messages. */
const RIGHT: Record<string, Found> = {
  'recovered at 14:38': { outages: ['14:10-14:38 100%'], lines: [cause('cut the db connection pool')] },
  'follow-ups': { about: 'o1', lines: [action('add an alert on pool saturation'), action('put a load test')] },
  'LB logs': { outages: [{ id: 'o1', phases: '2026-11-02 14:04-14:38 100%' }] },
  'merged and live': { about: 'o1', lines: [finished('add an alert on pool saturation')] },
  'about half': { outages: ['08:20-running 50%'] },
  'filled the disks': {
    outages: [{ id: 'o1', phases: '08:20-running 50%' }],
    lines: [cause('debug logs filled the disks')],
  },
  'healthy again': { outages: [{ id: 'o1', phases: '08:20-09:00 50%' }], lines: [action('set up log rotation')] },
  'had expired': {
    outages: [{ phases: '16:00-16:15 100%', said: 'every search request fails', from: ['TLS', 'had expired'] }],
    lines: [cause('the gateway certificate had expired')],
  },
  automate: { about: 'o2', lines: [action('automate the certificate renewal')] },
  correction: { outages: [{ id: 'o1', phases: '2026-11-09 08:20-09:00 30%' }] },
  'shipped yesterday': { about: 'o1', lines: [finished('set up log rotation')] },
  'fallback fonts': {
    outages: ['2026-11-16 17:40-? ?'],
    lines: [cause('the new image lacks the fallback fonts')],
  },
  'works again': { about: 'o1', lines: [action('add an alert on failed exports')] },
  'higher limit': { outages: ['..13:20-13:20..13:52 ?'], lines: [cause('keeps running out of memory')] },
}

const reading = (script: Record<string, Found>) => (request: string) => {
  const fresh = request.split('\nNEW\n').at(-1) ?? ''
  return finds(Object.entries(script).find(([words]) => fresh.includes(words))?.[1] ?? {})(request)
}

test('a model that keeps the record right is fit to watch', async () => {
  model.reads(reading(RIGHT))
  const text = await printed()

  expect(text).toMatch(/Minutes spent +34 of 34 +27 of 27 +0 of 0\n/)
  expect(text).toContain(`That took ${model.readings.length} requests`)
  expect(text).toMatch(/This model is fit to watch.\n$/)
})

test("a model that counts a drill and misses a finished action isn't", async () => {
  model.reads(
    reading({
      ...RIGHT,
      'merged and live': {},
      'failed over': { outages: [{ phases: '13:00-13:22 100%', from: ['DRILL', 'failed over'] }] },
    }),
  )
  const text = await printed()

  expect(text).toMatch(/Minutes spent +34 of 34 +wrong: 49 of 27 .*\nOutages +1 of 1 +wrong: 3 of 2 /)
  expect(text).toMatch(/Open actions +wrong: 1 of 1, 1 extra +1 of 1 .*\nFinished actions +wrong: 0 of 1/)
  expect(text).toContain("isn't fit to watch, because it got 4 of 15 checks wrong")
})

test("a model that never answers or may not write isn't graded", async () => {
  model.reads(401)
  expect(await printed()).toMatch(/^The model never answered/)
  expect(await printed({ NINES_MODEL_WRITING: '0' })).toMatch(/^This model can't watch/)
})
