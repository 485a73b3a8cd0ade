// Declares a subcommand that calculates. It returns its sentences, its working and its exact figures, and here they become a reply.
// The other files of this folder have the wording that calculations share, such as "99.9% over 30 days".

import type { z } from 'zod'
import type { Call, Raw } from '../../../core/call.ts'
import type { Subcommand } from '../../../core/command.ts'
import type { Context } from '../../../core/context.ts'
import type { Args, Options } from '../../../core/option.ts'
import {
  type Answer,
  type Block,
  type Button,
  bold,
  buttons,
  compact,
  list,
  type Maybe,
  spans,
  text,
} from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import type { Thread } from '../../../core/thread.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { type Ratio, toNumber } from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { type SourceKey, sourceText } from './sources.ts'

/** An answer before it's JSON: a number may still be exact, and undefined stands for null. */
export type Exact<T> = T extends number
  ? number | bigint | Ratio
  : T extends null
    ? null | undefined
    : T extends readonly (infer Item)[]
      ? readonly Exact<Item>[]
      : { readonly [K in keyof T]: Exact<T[K]> }

/** Turns exact numbers into floating-point ones, and undefined into null, at any depth. */
function toJson(value: unknown): unknown {
  if (typeof value === 'bigint') return Number(value)
  if (typeof value !== 'object' || value === null) return value ?? null
  if (Array.isArray(value)) return value.map(toJson)
  if ('d' in value && typeof value.d === 'bigint') return toNumber(value as Ratio)
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, toJson(each)]))
}

interface Result<A> extends Working {
  /** The answer in words, then whatever stands between it and the working. */
  readonly blocks: readonly Maybe<Block>[]
  readonly buttons?: readonly Maybe<Button>[]
  readonly answer: Exact<A>
  readonly again?: Call
  /** What the thread keeps of it, besides its call. */
  readonly thread?: Thread
}

/** What a calculation returns whose answer has this schema. */
export type ResultOf<S extends z.ZodType> = Result<z.infer<S>>

export type CalculationSubcommand<O extends Options = Options> = Subcommand<O> & {
  readonly answers: readonly z.ZodType<Answer>[]
}

export interface CalculationSpec<O extends Options, A>
  extends Pick<Subcommand, 'about' | 'hidden' | 'lacks' | 'cue' | 'readingsOf' | 'assistant' | 'wording'> {
  readonly explains: string
  readonly options: O
  run(args: Args<O>, context: Context, raw: Raw): Result<A> | Promise<Result<A>>
}

/** Builds a subcommand from a calculation. A Refusal without an example gets the calculation's own. */
export function calculation<const O extends Options, S extends z.ZodType<Answer>>(
  declared: CalculationSpec<O, z.infer<NoInfer<S>>> & { readonly example: string; readonly answers: readonly S[] },
): CalculationSubcommand<O> {
  const { answers, run, ...declaration } = declared
  const declaredSubcommand = subcommand({
    // The model writes most sums itself.
    assistant: { kind: 'read', isRare: true },
    ...declaration,
    async run(args, context, raw) {
      try {
        const result = await run(args, context, raw)
        return {
          blocks: [...compact(result.blocks), ...workingBlocks(result), ...buttons(result.buttons ?? [])],
          answer: toJson(result.answer) as Answer,
          ...(result.again && { again: result.again }),
          thread: { result: undefined, ...result.thread },
        }
      } catch (error) {
        if (!(error instanceof Refusal) || error.example !== '') throw error
        throw new Refusal(error.code, error.message, declaration.example, error.likely, error.option)
      }
    },
  })
  return { ...declaredSubcommand, answers }
}

/** Thrown inside a calculation, which adds its example. `likely` are texts to press for the option at fault. */
export const refusal = (code: string, message: string, option?: string, likely?: readonly string[]): Refusal =>
  new Refusal(code, message, '', likely, option)

export const outOfRange = (message: string): Refusal => refusal('out-of-range', message)

export const askFor = (option: string, question: string, likely?: readonly string[]): Refusal =>
  refusal('missing', question, option, likely)

/** How a result came about: its formula with the numbers put in, the assumptions and the sources. */
interface Working {
  /** One line each, the numbers put in: "budget = (1 − 0.999) × 30 days = 43m12s". */
  readonly formula: readonly Maybe<string>[]
  /** Each a sentence without its full stop: "traffic stays even". */
  readonly assumes: readonly Maybe<string>[]
  readonly sources: readonly Maybe<SourceKey>[]
}

export function workingBlocks({ formula, assumes, sources }: Working): Block[] {
  const lines = compact(formula)
  const cited = compact(sources)
  return compact<Block>([
    lines.length > 0 && { kind: 'formula', text: lines.join('\n') },
    text(bold('Assumptions')),
    list(compact(assumes).map((each) => spans(`${capitalized(each)}.`))),
    text(bold(cited.length > 1 ? 'Sources' : 'Source'), ': ', ...sourceText(cited), '.'),
  ])
}
