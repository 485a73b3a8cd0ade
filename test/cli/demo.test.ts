// Each line that the demo suggests gets a good answer on any date, and the demo leaves the operator's data alone.
// @module-tag slow

import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { operator } from '../../adapters/console/receive.ts'
import { beginDemo } from '../../src/cli/demo.ts'
import { demoConfig, STORY, SUGGESTIONS, THREAD_SUGGESTIONS } from '../../src/cli/demo-team.ts'
import { open } from '../../src/cli/open.ts'
import { sloCall } from '../../src/declarations/call.ts'
import { formOf } from '../../src/declarations/reply.ts'
import { plainReply } from '../../src/replies/plain-text.ts'
import { DEMO_ANSWERS, THREAD_ANSWERS } from '../support/demo.ts'

test.each([
  '2027-01-01T00:00[UTC]',
  '2028-02-29T23:59[Pacific/Kiritimati]',
  '2027-03-29T00:30[Europe/Berlin]',
  '2027-11-07T01:30[America/Los_Angeles]',
  '2041-07-31T14:10[Asia/Kathmandu]',
])('the suggestions work in either order on %s', async (time) => {
  const now = Temporal.ZonedDateTime.from(time)
  const asker = { ...operator(now.toInstant()), zone: async () => now.timeZoneId, conversation: { id: 'prompt' } }
  const { parts, ...empty } = await open(demoConfig(), {})
  onTestFinished(parts.close)
  await parts.store()
  const { bot, greeting } = await beginDemo(empty.bot, asker)

  expect(plainReply({ blocks: greeting, answer: { type: 'help' } })).toMatch(/Was it down from 14:05 .*\? Then .*28%/)
  for (const [at, say] of THREAD_SUGGESTIONS.entries())
    expect(plainReply((await bot.answer({ say }, asker)).reply), say).toMatch(THREAD_ANSWERS[at] as RegExp)
  const log = greeting.flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))[0]?.token ?? ''
  const { fields = [], submit = '' } = formOf((await bot.answer({ press: log, on: 'private' }, asker)).reply) ?? {}
  const values = Object.fromEntries(fields.map(({ name, value = '' }) => [name, value]))
  expect(plainReply((await bot.answer({ fill: submit, values }, asker)).reply)).toMatch(/Logged.*36 minutes/s)

  await bot.answer({ call: sloCall('move-on') }, asker)
  for (const say of [...SUGGESTIONS, ...SUGGESTIONS.toReversed()])
    expect(plainReply((await bot.answer({ say }, asker)).reply), say).toMatch(
      DEMO_ANSWERS[SUGGESTIONS.indexOf(say)] as RegExp,
    )

  await bot.answer({ call: sloCall('move-on') }, asker)
  expect(plainReply((await bot.answer({ say: STORY }, asker)).reply)).toMatch(/^search, .*When did it start/s)
})

test("it stores nothing, and doesn't read the operator's settings", () => {
  const cwd = mkdtempSync(join(tmpdir(), 'nines-demo-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const { status, stdout } = spawnSync(process.execPath, [join(import.meta.dirname, '../../src/main.ts'), 'demo'], {
    cwd,
    env: { DATA_DIR: cwd, SLACK_BOT_TOKEN: 'not a token' },
    input: '/new\n/slo review 3\n/slo set api 99.9',
    encoding: 'utf8',
  })

  expect(status).toBe(0)
  for (const shown of [...THREAD_SUGGESTIONS, ...SUGGESTIONS, 'Saved: api']) expect(stdout).toContain(shown)
  expect(stdout, "the review's card").toMatch(/Reviewing #3.*Edit.*Postmortem/s)
  expect(readdirSync(cwd)).toEqual([])
})
