// Each line that the demo suggests gets a good answer on any date, and the demo leaves the operator's data alone.

import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { expect, onTestFinished, test } from 'vitest'
import { runPrompt } from '../../adapters/console/app.ts'
import { operator } from '../../adapters/console/receive.ts'
import { createOutbox } from '../../adapters/console/send.ts'
import { AFTERWARDS, beginDemo, TOUR } from '../../src/cli/demo.ts'
import { demoConfig, STORY, SUGGESTIONS } from '../../src/cli/demo-team.ts'
import { open } from '../../src/cli/open.ts'
import { sloCall } from '../../src/core/call.ts'
import { plainReply } from '../../src/core/replies/plain-text.ts'
import { DEMO_ANSWERS, TOUR_ANSWERS } from '../support/demo.ts'

const STEPS = TOUR.map(({ say }) => say)
const REPORT = 'about a third of payments failed yesterday from 14:05 to 14:41'
const HINT = /\s*[-─]*\s*(?:Next in|That's) the tour.*/s

async function openDemo(time = '2027-01-01T12:00[UTC]') {
  const now = Temporal.ZonedDateTime.from(time)
  const asker = { ...operator(now.toInstant()), zone: async () => now.timeZoneId, conversation: { id: 'prompt' } }
  const { parts, ...empty } = await open(demoConfig(), {})
  onTestFinished(parts.close)
  await parts.store()
  const { bot } = await beginDemo(empty.bot, asker)
  let seconds = 0
  const ask = async (say: string): Promise<string> =>
    plainReply((await bot.answer({ say }, { ...asker, now: asker.now.add({ seconds: ++seconds }) })).reply)
  return { bot, asker, ask }
}

test.each([
  '2027-01-01T00:00[UTC]',
  '2028-02-29T23:59[Pacific/Kiritimati]',
  '2027-03-29T00:30[Europe/Berlin]',
  '2027-11-07T01:30[America/Los_Angeles]',
  '2041-07-31T14:10[Asia/Kathmandu]',
])(
  'the tour ends with a published postmortem, and the suggestions work in either order, on %s',
  { tags: 'guessing' },
  async (time) => {
    const { bot, asker, ask } = await openDemo(time)

    for (const [at, say] of STEPS.entries()) {
      const answer = await ask(say)
      expect(answer, say).toMatch(TOUR_ANSWERS[at] as RegExp)
      const last = say === 'quiz me' ? await ask('A') : say === '/slo publish' ? await ask('yes') : answer
      expect(last.match(HINT)?.[0], say).toContain(STEPS[at + 1] ?? "That's the tour")
    }
    expect(await ask('/slo incidents missing=postmortem')).not.toContain('#5')

    const [override = '', audit = '', actions = ''] = AFTERWARDS
    expect(await ask(override)).toContain('opened the gate for payments')
    expect(await ask('can we deploy?')).toMatch(
      /^Yes, you can deploy. @you has opened the gate(?!.*minutes left.*minutes left)/,
    )
    expect(await ask(audit)).toContain('shipping the fix')
    expect(await ask(actions)).toContain('reject timeouts')

    await bot.answer({ call: sloCall('move-on') }, asker)
    for (const say of [...SUGGESTIONS, ...SUGGESTIONS.toReversed()])
      expect(await ask(say), say).toMatch(DEMO_ANSWERS[SUGGESTIONS.indexOf(say)] as RegExp)

    expect(await ask('/slo review 4')).toContain('bank timeout too low')

    await bot.answer({ call: sloCall('move-on') }, asker)
    expect(await ask(STORY)).toMatch(/^#6 on search is unconfirmed.*When was it over/s)
  },
)

test("the tour doesn't count a question about the past as a step, or skip the cause", {
  tags: 'guessing',
}, async () => {
  const { ask } = await openDemo()

  expect(await ask('can we deploy?')).not.toMatch(HINT)
  await ask(REPORT)
  expect(await ask('fix: we reverted it')).not.toMatch(HINT)
  expect((await ask('log it')).match(HINT)?.[0]).toContain('give the cause')
})

test('the introduction and the prompt fit a terminal of 80 by 24', async () => {
  const { parts, ...empty } = await open(demoConfig(), {})
  onTestFinished(parts.close)
  await parts.store()
  const { bot, greeting } = await beginDemo(empty.bot, operator(Temporal.Now.instant()))
  const terminal = () => Object.assign(new PassThrough(), { isTTY: true, columns: 80, hasColors: () => false })
  const output = terminal()
  await runPrompt(bot, terminal().end() as never, output as never, createOutbox(), greeting)

  expect(String(output.read()).trim().split('\n').length).toBeLessThanOrEqual(24)
})

test("it stores nothing, and doesn't read the operator's settings", () => {
  const cwd = mkdtempSync(join(tmpdir(), 'nines-demo-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const { status, stdout } = spawnSync(process.execPath, [join(import.meta.dirname, '../../src/main.ts'), 'demo'], {
    cwd,
    env: { DATA_DIR: cwd, SLACK_BOT_TOKEN: 'not a token' },
    input: `${REPORT}\nlog it\n/new\nhow is payments doing?\n/slo review 3\n/slo set api 99.9`,
    encoding: 'utf8',
  })

  expect(status).toBe(0)
  for (const shown of [...STEPS, ...SUGGESTIONS, 'Logged #5', 'Saved: api']) expect(stdout).toContain(shown)
  expect(stdout.split('This is a direct chat')[1]).toContain('34 spent')
  expect(stdout, "the review's card").toMatch(/#3 on checkout.*Change.*Postmortem/s)
  expect(readdirSync(cwd)).toEqual([])
})

test.each([
  ['have we had this before?', /#4 on payments, 14 December.*bank timeout too low/s],
  ['log it || show me incident 4 || what was the cause?', /Cause: a config push set the bank timeout too low$/],
  ['log it || /slo review 4 || summary', /22 minutes, on 14 December(?!.*300ms)/s],
  ['show me incident 4 || what was the cause?', /Cause: a config push(?!.*300ms)/s],
  ['log it || have we had this before? || summary', /36 minutes/],
  ['log it || who owns the CI timeout check?', /reject timeouts.*Raj/s],
  ['log it || search was down for 10 minutes today || yes', /^(?!#6 on payments)#6.* is unconfirmed/],
  ['log it || how did we do in December?', /December 2026/],
  ['log it || write the postmortem || publish it', /^Should I publish the postmortem/],
  ['/new || /tour || summary', /36 minutes/],
  ['log it || what is an override?', /open the gate/],
  ['log it || we were down 47 minutes, our SLO is 99.9% over 30 days', /^As a what-if.*on top of what's on record/s],
  ['log it || we were down 47 minutes, our SLO is 99.9% over 30 days || /slo', /payments: 9 minutes left/],
  ['who owns that open action?', /reject timeouts.*Raj/],
  ['log it || who owns that open action?', /reject timeouts.*Raj/],
  ['log it || mark that action as done', /^Should I close “reject timeouts/],
  ['what are the open actions?', /reject timeouts/],
  ['how do we prevent this?', /Configuration error.*still open: reject timeouts/s],
  ['log it || how do we prevent this?', /Configuration error.*still open: reject timeouts/s],
  ['is there a runbook for this?', /^I'm not sure that your documents cover that/],
  ['what runbooks do we have?', /^I can search 5 documents/],
  ['what happened last time?', /22 minutes.*bank timeout too low/s],
  ['what happened last time? || how long was it down?', /36 minutes/],
  ['log it || did the old action get done?', /reject timeouts.*overdue/],
  ['log it || was this worse than #4?', /^I can't find that/],
  ['log it || what is our SLO?', /^The target is 99.9% over 30 days/],
  ['log it || how long did it take us to notice?', /^I don't know exactly when it was detected/],
  ["log it || quiz me || I don't know", /^The answer is/],
  ['log it || what did that cost us? || where does 28% come from?', /12 of 43 minutes/],
  ['mark the timeout action done || log it || yes', /^I can't tell what that yes is for/],
  ['log it || who fixed it?', /^I can't find that/],
  ['what did that cost us? || yes', /^Should I log this outage\?/],
  ['what did that cost us? || yes || yes', /^Logged #5 on payments: 36 minutes/],
  ['what did that cost us? || yep', /^Should I log this outage\?/],
  ['what did that cost us? || yes please', /^Should I log this outage\?/],
  ['what did that cost us? || thanks', /^$/],
  ['it was down 14:00 to 14:41', /^Should I change #5 on payments and log it: start 14:05 → 14:00\?/],
  ['it was down yesterday 14:00 to 14:41', /^Should I change #5 on payments and log it: start 14:05 → 14:00\?/],
])('in a thread of yesterday: %s', { tags: 'guessing' }, async (said, expected) => {
  const { ask } = await openDemo()
  let last = ''
  const before = [
    REPORT,
    'the cause was a config push that set the bank timeout to 300ms',
    'have we had this before?',
  ]
  for (const say of [...before, ...said.split(' || ')]) last = await ask(say)

  expect(last.replace(HINT, '')).toMatch(expected)
})
