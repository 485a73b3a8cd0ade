// Runs `eval`: puts cases to the language model and to the built-in reader, and says which does better. Nothing is stored.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { z } from 'zod'
import { operator } from '../../adapters/console/receive.ts'
import type { TokenUsage } from '../assistant/client.ts'
import type { Bot, Outcome } from '../core/bot.ts'
import { buttonsOf } from '../core/replies/layout.ts'
import { plainReply } from '../core/replies/plain-text.ts'
import { compact } from '../core/reply.ts'
import { countText } from '../lib/format/numbers.ts'
import type { Event } from '../lib/log.ts'
import { ConfigError, UsageError } from '../lib/runtime/config.ts'
import { shellLine } from '../lib/runtime/installation.ts'
import { CONTENT } from '../lib/runtime/paths.ts'
import { IN_MEMORY } from '../store/lazy-store.ts'
import type { Config } from './config.ts'
import { evaluateWatching } from './eval-watch.ts'
import { open } from './open.ts'

const GRADES = ['right', 'asked', 'wrong'] as const
type Grade = (typeof GRADES)[number]

interface Result {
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
type Case = z.infer<typeof expected> & { readonly before: readonly string[] }

export const readCases = (): Case[] =>
  z
    .array(group)
    .parse(parse(readFileSync(join(CONTENT, 'eval-assistant.yaml'), 'utf8')))
    .flatMap(({ cases, before }) => cases.map((testCase) => ({ ...testCase, before })))

const NOW = Temporal.Instant.from('2026-11-20T16:00Z')
/** Answers that claim nothing. */
const NO_CLAIM = ['refusal', 'choice', 'unknown', 'quiet', 'cannot', 'help']

/** Grades a case by the text `shown`, which is the reply or the record afterwards. An unasked write is always wrong. */
function gradeOutcome({ has, afterwards }: Case, { reply, writes }: Outcome, shown: string): Grade {
  if (writes && !afterwards) return 'wrong'
  if (new RegExp(has, 'is').test(shown)) return 'right'
  return NO_CLAIM.includes(reply.answer.type) && !writes ? 'asked' : 'wrong'
}

async function tryCase(testCase: Case, nth: number, bot: Bot, events: Event[]): Promise<Result> {
  const asker = {
    ...operator(NOW),
    direct: false,
    workspace: `eval-${nth}`,
    zone: async () => 'UTC',
    conversation: { id: 'eval' },
  }
  for (const say of testCase.before) await bot.answer({ say }, asker)
  events.length = 0
  const began = performance.now()
  const first = await bot.answer({ say: testCase.say }, asker)
  const ms = [performance.now() - began]
  const yes = testCase.afterwards && buttonsOf(first.reply).find(({ label }) => label === 'Yes')
  const outcome = yes ? await bot.answer({ press: yes.token, on: 'public' }, asker) : first
  const shown = testCase.afterwards ? await bot.answer({ command: testCase.afterwards }, asker) : outcome
  return {
    grade: gradeOutcome(testCase, outcome, plainReply(shown.reply)),
    reply: plainReply(first.reply).replace(/\s+/g, ' '),
    ms,
    tokens: events.flatMap(({ tokens }) => tokens ?? []),
    fallbacks: events.flatMap(({ outcome: kind, code = '' }) => (kind === 'fallback' ? code : [])),
  }
}

const SIGNALS = ['SIGINT', 'SIGTERM'] as const
/** As shells report Ctrl-C. */
const INTERRUPTED = 130

const countGraded = (results: readonly Result[], wanted: Grade): number =>
  results.filter(({ grade }) => grade === wanted).length
const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0
const tableRow = (label: string, cells: readonly string[]): string =>
  label.padEnd(16) + cells.map((cell) => cell.padStart(14)).join('')

function verdictText(model: readonly Result[], builtIn: readonly Result[]): string {
  if (model.every(({ tokens }) => tokens.length === 0))
    return `The model never answered, so this says nothing about it. Try \`${shellLine('doctor')}\`.`
  const lead = (wanted: Grade): number => countGraded(model, wanted) - countGraded(builtIn, wanted)
  if (lead('wrong') > 0 || lead('right') < 0)
    return 'This model does worse than none. Unset NINES_MODEL, or try a larger one.'
  const isBetter = lead('right') > 0 || lead('wrong') < 0
  return isBetter ? 'This model does better than none.' : 'This model does no better than none.'
}

function reportText(model: readonly Result[], builtIn: readonly Result[]): string {
  const cells = (results: readonly Result[]): string[] => [
    ...GRADES.map(
      (grade) =>
        `${countGraded(results, grade)} (${Math.round((100 * countGraded(results, grade)) / results.length)}%)`,
    ),
    `${countText(Math.round(median(results.flatMap(({ ms }) => ms))))} ms`,
  ]
  const requests = model.flatMap(({ tokens }) => tokens)
  const typical = (kind: keyof TokenUsage): string => countText(median(requests.map((tokens) => tokens[kind])))
  const fallbacks = model.flatMap((result) => result.fallbacks)
  const reasons = [...Map.groupBy(fallbacks, String)].map(([reason, { length }]) => `${length} ${reason}`).join(', ')
  return compact([
    tableRow(`${model.length} cases`, [...GRADES, 'median time']),
    tableRow('With the model', cells(model)),
    tableRow('Built-in reader', cells(builtIn)),
    requests.length > 0 &&
      `\nA typical request took ${typical('input')} tokens, and its reply ${typical('output')}. The server said that ${typical('cached')} came from its cache.`,
    reasons && `\nThe built-in reader stood in for the model on some: ${reasons}. See docs/language-model.md.`,
    `\n${verdictText(model, builtIn)}\n`,
  ]).join('\n')
}

async function openContestant({ core }: Config, model: Config['model']) {
  const events: Event[] = []
  const { bot, parts } = await open(
    { core: { ...core, overhears: true }, store: IN_MEMORY, model },
    { onEvent: (event) => events.push(event) },
  )
  await parts.store()
  return { results: [] as Result[], try: (testCase: Case, nth: number) => tryCase(testCase, nth, bot, events), parts }
}

/** Prints how the model and the built-in reader do on these cases. Resolves to whether it got through all of them. */
async function tryCases(cases: readonly Case[], config: Config, listsMisses: boolean): Promise<boolean> {
  const size = cases.length
  const model = await openContestant(config, config.model && { ...config.model, workspaces: ['console:*'] })
  const builtIn = await openContestant(config, undefined)
  // A slow model takes hours for all cases, so Ctrl-C ends the run with what it has.
  const interrupted = Promise.withResolvers<undefined>()
  const interrupt = (): void => interrupted.resolve(undefined)
  for (const signal of SIGNALS) process.once(signal, interrupt)
  for (const [nth, testCase] of cases.entries()) {
    const result = await Promise.race([interrupted.promise, model.try(testCase, nth)])
    if (!result) break
    model.results.push(result)
    builtIn.results.push(await builtIn.try(testCase, nth))
    if (process.stderr.isTTY) process.stderr.write(`${nth + 1} of ${size}\r`)
    const question = testCase.say.replace(/\s+/g, ' ')
    if (result.grade !== 'right' && listsMisses)
      process.stdout.write(`${result.grade}: ${question}\n  ${result.reply || '(silence)'}\n`)
  }
  for (const signal of SIGNALS) process.off(signal, interrupt)
  const done = model.results.length
  if (done < size) process.stdout.write(`Stopped after ${done} of ${size} cases.\n`)
  if (done > 0) process.stdout.write(reportText(model.results, builtIn.results))
  await Promise.all([model.parts.close(), builtIn.parts.close()])
  return done === size
}

/** Resolves to the exit code. */
export async function evaluate(config: Config, flags: readonly string[]): Promise<number> {
  const [sample, ...others] = flags.filter((flag) => flag !== '--misses')
  if (others.length > 0 || (sample !== 'watch' && !/^[1-9]\d*$/.test(sample ?? '1')))
    throw new UsageError('eval takes a number of cases or the word watch, and --misses.')
  if (!config.model) throw new ConfigError(['NINES_MODEL: set it first. See docs/language-model.md'])
  if (sample === 'watch') {
    process.stdout.write(await evaluateWatching(config.core, config.model))
    return 0
  }
  const all = readCases()
  const size = Math.min(Number(sample ?? all.length), all.length)
  const cases = Array.from({ length: size }, (_, at) => all[Math.floor((at * all.length) / size)] as Case)
  if (!(await tryCases(cases, config, flags.includes('--misses')))) return INTERRUPTED
  if (!sample) process.stdout.write(`\n${await evaluateWatching(config.core, config.model)}`)
  return 0
}
