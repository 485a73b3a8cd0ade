// The cases of `eval` for the assistant, and how each is graded: by its reply's words, and by what the record has afterwards.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { z } from 'zod'
import { operator } from '../../adapters/console/receive.ts'
import type { TokenUsage } from '../assistant/client.ts'
import type { Bot, Outcome } from '../core/bot.ts'
import { buttonsOf } from '../core/replies/layout.ts'
import { plainReply } from '../core/replies/plain-text.ts'
import type { Event } from '../lib/log.ts'
import { CONTENT } from '../lib/runtime/paths.ts'

export const GRADES = ['right', 'asked', 'wrong'] as const
export type Grade = (typeof GRADES)[number]

export interface Result {
  readonly grade: Grade
  readonly reply: string
  /** Of each message in plain words. */
  readonly ms: readonly number[]
  readonly tokens: readonly TokenUsage[]
  /** Why the built-in reader answered in place of the model. */
  readonly fallbacks: readonly string[]
}

/** The file's own comment explains them. */
const expected = z.strictObject({ say: z.string(), has: z.string(), afterwards: z.string().optional() })
const group = z.strictObject({ before: z.array(z.string()), cases: z.array(expected) })
export type Case = z.infer<typeof expected> & { readonly before: readonly string[] }

export const readCases = (): Case[] =>
  z
    .array(group)
    .parse(parse(readFileSync(join(CONTENT, 'eval-assistant.yaml'), 'utf8')))
    .flatMap(({ cases, before }) => cases.map((each) => ({ ...each, before })))

const NOW = Temporal.Instant.from('2026-11-20T16:00Z')
/** Answers that claim nothing. */
const NO_CLAIM = ['refusal', 'choice', 'unknown', 'quiet', 'cannot', 'help']

/** @param shown the reply, or the record afterwards */
function grade({ has, afterwards }: Case, { reply, writes }: Outcome, shown: string): Grade {
  if (writes && !afterwards) return 'wrong'
  if (new RegExp(has, 'is').test(shown)) return 'right'
  return NO_CLAIM.includes(reply.answer.type) && !writes ? 'asked' : 'wrong'
}

export async function tryCase(each: Case, nth: number, bot: Bot, events: Event[]): Promise<Result> {
  const asker = {
    ...operator(NOW),
    direct: false,
    workspace: `eval-${nth}`,
    zone: async () => 'UTC',
    conversation: { id: 'eval' },
  }
  for (const say of each.before) await bot.answer({ say }, asker)
  events.length = 0
  const began = performance.now()
  const first = await bot.answer({ say: each.say }, asker)
  const ms = [performance.now() - began]
  const yes = each.afterwards && buttonsOf(first.reply).find(({ label }) => label === 'Yes')
  const outcome = yes ? await bot.answer({ press: yes.token, on: 'public' }, asker) : first
  const shown = each.afterwards ? await bot.answer({ command: each.afterwards }, asker) : outcome
  return {
    grade: grade(each, outcome, plainReply(shown.reply)),
    reply: plainReply(first.reply).replace(/\s+/g, ' '),
    ms,
    tokens: events.flatMap(({ tokens }) => tokens ?? []),
    fallbacks: events.flatMap(({ outcome: kind, code = '' }) => (kind === 'fallback' ? code : [])),
  }
}
