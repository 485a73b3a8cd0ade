// Says whether a figure that somebody wanted checked agrees with the answer.

import type { Raw } from '../../../core/call.ts'
import type { Subcommand } from '../../../core/command.ts'
import type { Context } from '../../../core/context.ts'
import type { ClaimedFigure } from '../../../core/grammar/candidate.ts'
import { type Option, optional } from '../../../core/option.ts'
import { type Answer, type Reply, text } from '../../../core/reply.ts'
import { readArgs } from '../../../core/subcommand.ts'
import { USUAL_TARGETS } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { type Ratio, toNumber } from '../../../lib/math/rational.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { ValueKind } from '../../../values/kind.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import type { Quantity } from '../../../values/types.ts'

/** Tables differ by this much, since some count a month as 30.44 days. */
const CLOSE = 0.02
/** "1 hour" is no rounding of 43 minutes. */
const ROUGH = 0.1
/** Minutes taken for seconds are the largest likely slip. What's further off was about something else. */
const UNRELATED = 70

type Verdict = 'right' | 'about right' | 'wrong'

/** Judges a claimed figure by the actual one. Undefined if it's so far off that it was about something else. */
function verdictOf({ field, value, rounding }: ClaimedFigure, actual: number): Verdict | undefined {
  // Availabilities are all close to 1, so what they lack is compared.
  const isAvailability = field === 'availability'
  const claimed = isAvailability ? 1 - value : value
  const real = isAvailability ? 1 - actual : actual
  const gap = Math.abs(claimed - real)
  const error = gap / Math.abs(real)
  if (error < 1e-6) return 'right'
  // A missed target is never rounded into a met one.
  if (isAvailability && value > actual && isUsualTarget(value)) return 'wrong'
  if (error <= CLOSE || (error <= ROUGH && gap <= rounding)) return 'about right'
  const isUnrelated = !isAvailability && real > 0 && (claimed > UNRELATED * real || real > UNRELATED * claimed)
  return isUnrelated ? undefined : 'wrong'
}

const isUsualTarget = (value: number): boolean =>
  USUAL_TARGETS.some((percent) => Math.abs(Number(percent) / 100 - value) < 1e-9)

/** Says whether the answer reaches a figure that was named as a goal: "That meets 99.9%:". */
function checkGoal(claim: ClaimedFigure, actual: number) {
  const { text, value } = claim
  const meetsGoal = actual >= value - 1e-12
  const lacksPercentSign = /\d$/.test(text) && text !== `${value}`
  return {
    claim,
    meetsGoal,
    sentence: `That ${meetsGoal ? 'meets' : 'misses'} ${text}${lacksPercentSign ? '%' : ''}:`,
  }
}

/**
 * Finds the first claimed figure that the answer settles, and words the verdict: "Yes, 43m is right." Among several claims, a wrong one
 * is skipped, since it may be a number that was only said in passing.
 */
export function checkClaims(
  claims: readonly ClaimedFigure[],
  answer: Answer,
): { claim: ClaimedFigure; sentence: string; meetsGoal?: boolean } | undefined {
  for (const claim of claims) {
    const actual: unknown = Reflect.get(answer, claim.field)
    if (typeof actual !== 'number') continue
    if (claim.asks === 'goal') return checkGoal(claim, actual)
    const verdict = verdictOf(claim, actual)
    if (verdict === undefined || (verdict === 'wrong' && claims.length > 1)) continue
    const sentence = `${claim.text} is ${verdict}.`
    if (claim.asks === 'open' || claims.length > 1) return { claim, sentence }
    return { claim, sentence: `${verdict === 'wrong' ? 'No' : 'Yes'}, ${sentence}` }
  }
  return undefined
}

/** Opens an answer with a sentence such as "Yes, 43m is right.". */
export function withVerdict(reply: Reply, sentence: string): Reply {
  const [first, ...rest] = reply.blocks
  const isInline = first?.kind === 'text'
  return {
    ...reply,
    blocks: isInline ? [text(`${sentence} `, ...first.text), ...rest] : [text(sentence), ...reply.blocks],
  }
}

/** Half a unit of the last digit that was written, as a share of the value: 0.5 / 43 for "43m". It's 0 unless the text has one number. */
export function roundingOf(text: string): number {
  if (text.match(/[\d.,]+/g)?.length !== 1) return 0
  const [written = '', decimals = ''] = /\d[\d,]*?(?:[.,](\d+))?(?=\D*$)/.exec(text) ?? []
  return 0.5 / 10 ** decimals.length / Number(written.replace(',', '.')) || 0
}

/**
 * The same subcommand with an option `check`, for a figure that's held against its answer.
 * @param fields the field of the answer for each kind of quantity. If several are of one kind, a word follows the kind: "duration left".
 */
export function checkable<F extends Subcommand>(
  calculation: F,
  fields: Readonly<Record<string, string>>,
): F & { readonly options: { readonly check: Option<ClaimedFigure | undefined> } } {
  const figure: ValueKind<ClaimedFigure> = {
    name: 'figure to check',
    expects: 'a figure to check, such as 43m or 99.9%',
    example: calculation.example ?? '/nines help',
    read: (text) => readClaim(text, fields, figure.example),
  }
  const words = [...new Set(Object.keys(fields).flatMap((key) => key.split(' ').slice(1)))]
  const check = optional(figure, `A figure to verify${words[0] ? `, followed by ${listText(words, 'or')}` : ''}`)
  return {
    ...calculation,
    options: { ...calculation.options, check },
    async call({ check: given = '', ...raw }: Raw, context: Context) {
      const claim = readArgs({ check }, { check: given }, context).check
      const reply = await calculation.call(raw, context)
      if (!claim) return reply
      const sentence = checkClaims([claim], reply.answer)?.sentence ?? `That's nowhere near ${claim.text}.`
      const lead = claim.field in reply.answer ? sentence : `I can't check ${claim.text} against this answer.`
      return withVerdict(reply, lead)
    },
  }
}

/** A quantity's value as a ratio: the seconds of "43m", the share of "99.9%". Undefined for kinds that can't be checked. */
function exactOf(quantity: Quantity): Ratio | undefined {
  if (quantity.kind === 'duration') return quantity.seconds
  if (quantity.kind === 'percent') return quantity.share
  if (quantity.kind === 'times') return quantity.count
  return quantity.kind === 'number' ? quantity.value : undefined
}

/** Parses "43m left" into a claim about the answer's field for it. If a quantity fits several fields, it asks which. */
function readClaim(text: string, fields: Readonly<Record<string, string>>, example: string): ClaimedFigure {
  const [quantity, ...others] = quantitiesIn(text)
  const kind = quantity?.kind === 'times' ? 'number' : quantity?.kind
  const written = quantity?.text ?? ''
  const label = text.replace(written, '').trim()
  const field = fields[`${kind} ${label}`.trim()]
  const exact = quantity && others.length === 0 && exactOf(quantity)
  if (exact && field) {
    const value = toNumber(exact)
    return { text, field, value, rounding: value * roundingOf(written), asks: 'yes or no' }
  }
  const likely = Object.keys(fields).flatMap((key) =>
    key.startsWith(`${kind} `) ? key.replace(`${kind}`, written) : [],
  )
  const question = likely[0]
    ? `What is ${quoted(text)} meant to be?`
    : `I can't check ${quoted(text)} against this answer.`
  throw new Refusal('unreadable', question, example, likely)
}
