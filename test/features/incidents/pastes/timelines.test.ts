// Pasted timelines are read in the layouts that people have, and what isn't one is left alone.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findTimeline, readTimeline } from '../../../../src/values/timeline/timeline.ts'
import { asker, openBot } from '../../../support/world.ts'

const SETTING = { now: Temporal.Instant.from('2026-11-20T16:00:00Z'), zone: 'Europe/Berlin' }
const CASES = readFileSync(join(import.meta.dirname, 'timelines.txt'), 'utf8')
  .split(/^== /m)
  .slice(1)
  .map((block) => /^(.*?): (.*)\n([\s\S]*)$/.exec(block.trim())?.slice(1) as [string, string, string])

function read(text: string): string {
  const layout = findTimeline(text)
  const timeline = layout && readTimeline(layout, SETTING)
  if (!timeline) return 'none'
  const { doubt, stretches, lines } = timeline
  if (doubt) return `asks for the ${doubt.about}`
  const clock = (at: number): string => new Date(at).toISOString().slice(11, 16)
  const parts = [
    ...stretches.map(({ from, to }) => `${clock(from)} to ${clock(to)}`),
    ...lines.filter(({ role }) => role === 'detected').map(({ at }) => `detected ${clock(at)}`),
  ]
  return `${new Date(stretches[0]?.from ?? 0).toISOString().slice(5, 10)} ${parts.join(', ')}`
}

test.each(CASES)('%s: %s', (_, expected, text) => {
  expect(read(text)).toBe(expected)
})

test.each(CASES.filter(([, expected]) => expected !== 'none'))(
  '%s, with a question before or after it',
  (_, expected, text) => {
    const question = 'what did this cost at 99.9 over 30 days?'
    for (const message of [`${question}\n${text}`, `${text}\n${question}`])
      expect([read(message), findTimeline(message)?.request]).toEqual([expected, question])
  },
)

test('/calc incidents reads every one of them, or offers its lines', async () => {
  const bot = await openBot()
  for (const [name, expected, text] of CASES.filter(([, read]) => read !== 'none')) {
    let { reply } = await bot.answer({ command: `/calc incidents ${text}` }, asker())
    const [first] = reply.blocks.flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))
    if (expected.startsWith('asks'))
      ({ reply } = await bot.answer({ press: first?.token ?? '', on: 'private' }, asker()))
    expect(reply.answer, name).toMatchObject({ type: 'incidents' })
  }
  const { reply } = await bot.answer({ command: `/calc incidents ${CASES[0]?.[2]}` }, asker())
  expect(reply.answer).toMatchObject({
    metrics: [
      { metric: 'MTTD', meanSeconds: 180 },
      { meanSeconds: 1080 },
      { meanSeconds: 900 },
      { meanSeconds: 1080 },
    ],
  })
})
