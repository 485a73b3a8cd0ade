// The cases of `eval`, and how each is graded.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { z } from 'zod'
import { operator } from '../../../adapters/console/receive.ts'
import type { Config } from '../../cli/config.ts'
import { type Grade, type Result, runEvaluation } from '../../cli/eval-run.ts'
import type { Event } from '../../core/platform/adapter.ts'
import { buttonsOf, isUndo } from '../../core/replies/layout.ts'
import { plainReply } from '../../core/replies/plain-text.ts'
import { mention } from '../../format/mentions.ts'
import { CONTENT } from '../../runtime/paths.ts'
import type { Bot } from '../bot/bot.ts'
import { findSubcommand } from '../declarations/command.ts'
import type { Reply } from '../declarations/reply.ts'
import { evaluateWatching } from './eval-watch.ts'
import { open } from './open.ts'

/** The file's own comment explains them. */
const expected = z.strictObject({
  thread: z.array(z.strictObject({ at: z.string(), say: z.string(), means: z.string().default('') })).default([]),
  say: z.string(),
  means: z.string().default(''),
  has: z.string().optional(),
  fields: z.record(z.string(), z.union([z.number(), z.string()])).default({}),
  writes: z.boolean().default(false),
  talk: z.literal(true).optional(),
  words: z.literal(true).optional(),
})
const group = z.strictObject({
  before: z.array(z.string()).default([]),
  overheard: z.array(z.strictObject({ at: z.string(), by: z.string(), text: z.string() })).default([]),
  outage: z.string().optional(),
  cases: z.array(expected),
})
type Case = z.infer<typeof expected> & Omit<z.infer<typeof group>, 'cases'>

export const readCases = (): Case[] =>
  z
    .array(group)
    .parse(parse(readFileSync(join(CONTENT, 'eval.yaml'), 'utf8')))
    .flatMap(({ cases, ...shared }) => cases.map((each) => ({ ...each, ...shared })))

const timeAt = (time: string): Temporal.Instant => Temporal.Instant.from(`2026-11-20T${time}Z`)
const NOW = timeAt('16:00')
/** Answers that claim nothing. */
const NO_CLAIM = ['refusal', 'choice', 'unknown', 'quiet', 'cannot', 'review-offer', 'help']

function grade({ has, fields, writes, talk, words }: Case, reply: Reply, wrote: boolean): Grade {
  if (wrote && !writes) return 'wrong'
  const answer: Record<string, unknown> = { ...(reply.answer as { budget?: object }).budget, ...reply.answer }
  const fits = ([name, want]: [string, number | string]): boolean =>
    typeof want === 'string' ? answer[name] === want : Math.abs(Number(answer[name]) - want) <= 1e-6 * Math.abs(want)
  // Without a model, such a question gets quotes or a figure. Only a figure that the case asks for counts.
  const hasFigure = Object.keys(fields)[0] && Object.entries(fields).every(fits)
  if (words && answer.words === undefined) return hasFigure ? 'right' : 'asked'
  // A reply only names the lines that it has kept, and its JSON has their words.
  const kept = reply.answer.type === 'review-lines' ? JSON.stringify(answer.lines) : ''
  const said = words ? String(answer.words) : `${plainReply(reply)}${kept}`
  const isRight = talk
    ? reply.answer.type === 'quiet'
    : wrote === writes && Object.entries(fields).every(fits) && new RegExp(has ?? '', 'is').test(said)
  return isRight ? 'right' : NO_CLAIM.includes(reply.answer.type) ? 'asked' : 'wrong'
}

/** @param events what the bot reports. It's emptied for each case. */
async function tryCase(each: Case, nth: number, bot: Bot, events: Event[]): Promise<Result> {
  const messages = each.overheard.map(({ at, by, text }) => ({
    at: timeAt(at).epochMilliseconds,
    author: mention(by),
    text,
  }))
  const askerAt = (now: Temporal.Instant) => ({
    ...operator(now),
    // The cases are a team's threads. In a direct message, talk gets a reply.
    direct: false,
    workspace: `eval-${nth}`,
    zone: async () => 'UTC',
    conversation: { id: 'eval' },
    ...(messages[0] && { recent: async () => ({ messages }) }),
  })
  const place = messages[0] && { conversation: { id: 'earlier' } }
  for (const say of each.before) await bot.answer({ say }, { ...askerAt(NOW), ...place })
  events.length = 0
  const ms: number[] = []
  async function send(say: string, now: Temporal.Instant): Promise<Reply> {
    const { reply } = await bot.answer({ say }, askerAt(now))
    if (!say.startsWith('/')) ms.push(events.at(-1)?.ms ?? 0)
    return reply
  }
  for (const { at, say } of each.thread) {
    const [first] = buttonsOf(await send(say, timeAt(at)))
    if (first && /^Yes\b/.test(first.label)) await bot.answer({ press: first.token, on: 'public' }, askerAt(timeAt(at)))
  }
  const first = await send(each.say, NOW)
  // Nines asks before it leaves out a value. The model is graded on its own call, which that button makes.
  const ignore =
    events.some(({ tokens }) => tokens) && buttonsOf(first).find(({ label }) => label.startsWith('Ignore “'))
  const reply = ignore ? (await bot.answer({ press: ignore.token, on: 'public' }, askerAt(NOW))).reply : first
  const { command = '', form = '', code } = events.at(-1) as Event
  const hasUndo = buttonsOf(reply).some(isUndo)
  return {
    grade: grade(each, reply, hasUndo || (!code && findSubcommand(bot.commands, { command, form })?.changes === true)),
    reply: plainReply(reply).replace(/\s+/g, ' '),
    ms,
    tokens: events.flatMap(({ tokens }) => tokens ?? []),
    fallbacks: events.flatMap(({ outcome, code: reason = '' }) => (outcome === 'fallback' ? reason : [])),
  }
}

/** Resolves to the exit code. */
export const evaluate = (config: Config, flags: readonly string[]): Promise<number> =>
  runEvaluation({ readCases, open, tryCase, saidIn, evaluateWatching }, config, flags)

const saidIn = ({ thread, say }: Case): string => (thread[0] ? `a thread that starts with ${thread[0].say}` : say)
