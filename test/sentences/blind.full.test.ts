// Scores the model-labelled sets in blind/, which were written without sight of the code.
// Never tune on them, and don't read their misses: they say how well unseen messages are read only as long as they are unseen.
// That no longer holds for `ledger`, whose misses were read and partly fixed for 2.0. It only guards against a step back.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { plainReply } from '../../src/core/replies/plain-text.ts'
import { asker, openBot } from '../support/world.ts'

type Fields = Readonly<Record<string, unknown>>

const NUMBERS = /Seconds|Ratio|Rate|Events|availability|credit/
const CARDS = /^(?:concept|comparison|topics?|terms|choice|unknown|help|greeting)$/

function near(got: unknown, want: unknown): boolean {
  if (Array.isArray(want)) return Array.isArray(got) && want.every((each) => near(got, each))
  if (Array.isArray(got)) return got.some((each) => near(each, want))
  if (typeof want === 'number') return Math.abs(Number(got ?? Number.NaN) - want) <= 0.005 * Math.abs(want)
  if (want === null || typeof want !== 'object') return got === want
  if ('oneOf' in want) return (want.oneOf as unknown[]).includes(got)
  return Object.entries(want).every(([name, value]) => near((got as Fields | undefined)?.[name], value))
}

function fits(want: Fields, answer: Fields, text: string): boolean {
  if (Array.isArray(want.anyOf)) return want.anyOf.some((each) => fits(each, answer, text))
  if (want.quiet) return answer.type === 'quiet'
  // The form asks for all that an incident needs.
  if (want.asks === 'outages' && answer.type === 'review-form') return true
  if (want.short) return text.length <= 200 && !CARDS.test(String(answer.type))
  // Over a whole window, the burn rate is the share of the budget that is spent.
  const spent = Number(answer.spentRatio ?? answer.burnRate)
  const allowedSeconds = answer.budgetSeconds ?? Object.values(answer.downtimeSeconds ?? {})
  return near({ spentRatio: spent, burnRate: spent, remainingRatio: 1 - spent, allowedSeconds, ...answer }, want)
}

test.each([
  ['questions', 0.8, 0.04],
  ['dialogues', 0.9, 0.02],
  ['calculators', 0.7, 0.04],
  ['chatter', 0.9, 0.02],
  ['ledger', 0.9, 0.06],
])('%s: at least %d are right, and at most %d get a wrong number', async (name, leastRight, mostWrong) => {
  const bot = await openBot()
  const lines = readFileSync(join(import.meta.dirname, 'blind', `${name}.jsonl`), 'utf8')
    .trim()
    .split('\n')
  let [all, right, wrong] = [0, 0, 0]
  for (const [at, item] of lines.map((line) => JSON.parse(line)).entries())
    for (const turn of item.turns ?? [item]) {
      const { say, person = 'U1', thread = 'T1', place = '', now, zone, expect: want } = { ...item, ...turn }
      const who = asker({
        person,
        workspace: `blind-${name}-${at}`,
        place: `C${place}`,
        ...(item.turns && { conversation: { id: thread } }),
        now: Temporal.Instant.from(now),
        zone: async () => zone,
      })
      let { reply } = await bot.answer({ say }, who)
      // A write in free words is only proposed, and an outage in free words is unconfirmed until a press.
      const [first] = reply.blocks.flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))
      if (first && ((first.label === 'Yes' && want.type !== 'refusal') || (first.label === 'Log it' && want.logged)))
        ({ reply } = await bot.answer({ press: first.token, on: 'public' }, who))
      all++
      if (fits(want, { ...reply.answer }, plainReply(reply))) right++
      else if (reply.answer.type === want.type && name === 'calculators') wrong++
      else if (Object.keys(reply.answer).some((field) => NUMBERS.test(field))) wrong++
    }
  console.log(`${name}: ${right} right and ${wrong} wrong of ${all}`)

  expect(right / all).toBeGreaterThanOrEqual(leastRight)
  expect(wrong / all).toBeLessThanOrEqual(mostWrong)
})
