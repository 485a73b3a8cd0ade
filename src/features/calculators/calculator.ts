// Declares a calculator: its subcommand of /calc, the concept it belongs to, and the sentences that ask for it.

import { z } from 'zod'
import type { SubcommandName } from '../../core/call.ts'
import type { Options } from '../../core/option.ts'
import { type CalculationSpec, type CalculationSubcommand, calculation } from '../budgets/replies/calculation.ts'
import { showCall } from '../concepts/calls.ts'

/** Each is a subcommand of /calc, and the type of its answer. */
type CalculatorName = Exclude<SubcommandName<'calc'>, 'list'>

export interface Calculator<N extends CalculatorName = CalculatorName, O extends Options = Options> {
  /** Typed after /calc, and the `type` of its answer. */
  readonly name: N
  readonly subcommand: CalculationSubcommand<O>
  /** Sentences that ask for it. */
  readonly asked: readonly string[]
  /** Lines that work as they stand. The first is given where a value can't be read. */
  readonly examples: readonly [string, ...string[]]
}

/** Adds what all calculators share: the `type` of the answer, and a button that explains the concept. */
export function calculator<const N extends CalculatorName, const O extends Options, S extends z.ZodRawShape>(
  declared: Omit<Calculator<N>, 'subcommand'> &
    CalculationSpec<O, z.infer<z.ZodObject<NoInfer<S>>>> & { readonly answer: S },
): Calculator<N, O> {
  const { name, asked, examples, answer, run, ...spec } = declared
  const schema: z.ZodType<{ type: CalculatorName }> = z.strictObject({ type: z.literal(name), ...(answer as object) })
  const subcommand = calculation({
    ...spec,
    example: examples[0],
    answers: [schema],
    async run(args, context, raw) {
      const result = await run(args, context, raw)
      const concept = context.library.concept(spec.explains)
      const explain = concept && context.button(`Explain: ${concept.title}`, showCall(concept, 'card'))
      return {
        ...result,
        buttons: [...(result.buttons ?? []), explain],
        answer: { type: name, ...(result.answer as object) },
      }
    },
  })
  return { name, asked, examples, subcommand }
}
