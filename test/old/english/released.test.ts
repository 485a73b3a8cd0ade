// Threads and buttons from the release with schema 5 still work. The rows in threads-5.jsonl were written by that release.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { FRIDAY, openChat } from '../../support/channel.ts'
import { openBot, remembering } from '../../support/world.ts'

const rows = readFileSync(join(import.meta.dirname, '../../stored/threads-5.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

test.each(rows)('a thread goes on with $next', async ({ stored, row, next, answer }) => {
  const parts = remembering()
  const { threads } = await parts.store()
  const chat = openChat({ workspace: 'W1' }, await openBot(parts))
  for (const each of stored) await chat.say(each)
  await threads.keep({ workspace: 'W1', place: 'C1', thread: 'T1' }, JSON.stringify(row), FRIDAY.now.epochMilliseconds)

  expect((await chat.say(`^${next}`)).answer).toMatchObject(answer)
})

test.each([
  ['remind me what mttr is', { type: 'concept', id: 'mttr' }],
  ['640 of 900k failed, slo 99.9 || remind me what SLA stands for', { type: 'concept', id: 'sla' }],
  ['down 25 min, slo 99.8 || another one of 50 min || forgot a third, 15 min', { spentSeconds: 5400 }],
  ['/slo set api 99.9 || log 18 minutes yesterday || so what does that leave us', { spentSeconds: 1080 }],
  ['5xx ratio = 0.052, slo 99.9, what burn rate is that', { burnRate: 52 }],
])('"%s" is still answered', async (messages, answer) => {
  expect((await openChat().say(messages)).answer).toMatchObject(answer)
})

test('a system with a fallback in brackets is offered as it was written', async () => {
  const chat = openChat()
  const { labels, tokenOf } = await chat.say('web app 99.95% and (database 99.99% or queue 99.9%), total?')

  expect((await chat.press(tokenOf(labels[0] ?? ''))).answer).toMatchObject({ availability: 0.99949990005 })
})

test.each([
  ['1:slo.would?outages=12m+>+30%25;yesterday+5m', { spentSeconds: 516 }],
  ['1:slo.would?outages=2026-11-19+13:02+UTC+for+10m+with+3/10;2026-11-19+for+1h+planned', { spentSeconds: 180 }],
  ['1:slo.once?name=checkout&after=0&when=2026-11-19,+12m&share=1/3', { seconds: 720, share: 1 / 3 }],
  ['1:slo.once?name=checkout&after=0&when=2026-11-19+13:02+UTC,+47m', { from: '2026-11-19T13:02:00Z', seconds: 2820 }],
  ['1:budget.left?target=99.9&outages=20261119T1302Z/2820s', { spentSeconds: 2820 }],
])('the button %s', async (token, answer) => {
  const chat = openChat()
  await chat.say('/slo set checkout 99.9 30d')

  expect((await chat.press(token)).answer).toMatchObject(answer)
})
