// The availability of a system from its parts, and which part to improve first.

import { z } from 'zod'
import { availabilityCall, type Raw } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { needed, optional } from '../../../core/option.ts'
import { table } from '../../../core/replies/blocks.ts'
import { type Button, bold, text } from '../../../core/reply.ts'
import {
  aboutText,
  availabilityText,
  durationText,
  exactText,
  numberText,
  shareText,
  targetText,
} from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { compare, complement, div, mul, type Ratio } from '../../../lib/math/rational.ts'
import { share } from '../../../values/amount.ts'
import {
  bounds,
  type Contribution,
  commonCause,
  contributions,
  type SystemPart,
  unavailability,
} from '../math/system.ts'
import { childrenOf, leavesOf } from '../math/system-edits.ts'
import { calculation, type ResultOf, refusal } from '../replies/calculation.ts'
import { downtimeSchema, downtimes, ninesOrNull, ninesText, threadWithResult, YEAR } from './downtime-table.ts'
import { drawExpression, system, writeExpression } from './system.ts'

/** Rows of the table of parts. */
const PARTS_SHOWN = 8
/** Above this many written parts the gain of each is not worked out: it would take too long. */
const MOST_WRITTEN = 60

/** A part's name. Without one it goes by its availability, and by its position too if several have no name. */
function nameOf(part: Contribution, at: number, all: readonly Contribution[]): string {
  if (part.name !== undefined) return part.name
  const percent = targetText(part.availability)
  return all.filter(({ name }) => name === undefined).length > 1 ? `part ${at + 1}, ${percent}` : percent
}

export const composition = z.strictObject({
  type: z.literal('composition'),
  expression: z.string(),
  availability: z.number(),
  unavailability: z.number(),
  nines: z.number().nullable(),
  downtimeSeconds: downtimeSchema,
  lowerBound: z.number(),
  upperBound: z.number(),
  weakest: z.string().optional(),
  sharedAvailability: z.number().optional(),
})

export const compose = calculation({
  about: 'Availability of a system from its parts: a > b in series, a || b redundant, a x3 need 2',
  explains: 'redundancy',
  wording: { nouns: { shared: 'shared cause' } },
  example: '/availability lb 99.99 > (app 99.9 x3 need 2) > (db 99.95 || replica 99.9)',
  options: {
    system: needed(
      system,
      'lb 99.99 > (app 99.9 x3 need 2) > (db 99.95 || replica 99.9)',
      'What are the parts, and how available is each?',
    ),
    shared: optional(
      share({
        name: 'shared cause',
        sample: '10%',
        before: 'shared|common cause|correlated|beta',
        after: 'shared|common cause|correlated',
        labelledOnly: true,
      }),
      'Share of failures with a common cause: shared 10%',
    ),
  },
  answers: [composition],
  run: ({ system: whole, shared }, context, raw) => composeSystem(whole, shared, context, raw),
})

/** Answers how available a system is, and which part to improve first. `shared` is the share of failures that hit all copies at once. */
export function composeSystem(
  whole: SystemPart,
  shared: Ratio | undefined,
  context: Context,
  raw: Raw,
): ResultOf<typeof composition> {
  const count = leavesOf(whole).length
  if (count > MOST_WRITTEN) {
    const message = `I can compare up to ${MOST_WRITTEN} parts, and that's ${count}. Group identical ones, such as "99.9 x10".`
    throw refusal('too-many', message)
  }
  const expression = writeExpression(whole)
  const down = unavailability(whole)
  const availability = complement(down)
  const { lower, upper } = bounds(whole)
  const ranked = contributions(whole)
    .map((part, at, all) => ({ ...part, label: nameOf(part, at, all) }))
    .sort((a, b) => compare(b.perfect, a.perfect))
  const weakest = ranked.length > 1 ? ranked[0] : undefined
  const downIfShared = shared && commonCause(whole, shared)
  const likelyDown = downIfShared ?? down
  const exact = exactText(availability)
  const last = context.thread.result
  const parts = count > PARTS_SHOWN ? `these ${count} parts` : systemText(whole)
  const independence = whole.kind === 'part' ? 'nothing else fails.' : 'they fail independently.'
  return {
    blocks: [
      text(
        bold(`${availabilityText(complement(likelyDown))} available`),
        whole.kind === 'part' ? ' at best.\n' : ` with ${parts}.\n`,
        `That's about ${aboutText(mul(likelyDown, YEAR))} down a year, if `,
        shared
          ? `${shareText(shared)} of failures have a shared cause (${availabilityText(availability)} if none do).`
          : independence,
        weakest?.name && ` The weakest part is ${weakest.name}.`,
      ),
      weakest && gainsTable(ranked, down),
      { kind: 'formula', text: drawExpression(whole) },
    ],
    formula: [
      'all needed: multiply the availabilities',
      'any one is enough: multiply the unavailabilities',
      'k of n: add up every case with k or more up',
      `1 − A = ${numberText(down)} (${ninesText(down)}), ${durationText(mul(down, YEAR))} a year`,
      `if failures are related: ${availabilityText(lower)} to ${availabilityText(upper)}`,
      exact && `exactly A = ${exact}`,
    ],
    assumes: [
      'parts fail independently, which is rare if they share zones, deploys or configuration',
      'failover is instant and always works',
      shared && 'a shared cause takes down all copies of a group at once (beta-factor model)',
    ],
    sources: ['aws-beyond', 'calculus'],
    buttons: [
      shared
        ? context.button('If they fail independently', availabilityCall('compose', { system: expression }))
        : hasRedundancy(whole) && sharedCauseButton(context, raw.system ?? expression),
    ],
    thread: threadWithResult(complement(likelyDown), 'estimate', {
      system: expression,
      // Asking about the same system again, as with a shared cause, keeps the one that came before it.
      before: last?.system === expression ? last.before : last?.system,
      shared: shared && targetText(shared),
    }),
    answer: {
      type: 'composition',
      expression,
      availability,
      unavailability: down,
      nines: ninesOrNull(availability),
      downtimeSeconds: downtimes(availability),
      lowerBound: lower,
      upperBound: upper,
      // Scripts may match this label, so it keeps its released spelling, "99.9 %".
      ...(weakest && { weakest: weakest.name ?? weakest.label.replace('%', ' %') }),
      ...(downIfShared && { sharedAvailability: complement(downIfShared) }),
    },
  }
}

/** Tabulates the downtime that improving each part would save. `down` is the whole system's unavailability. */
function gainsTable(ranked: readonly (Contribution & { label: string })[], down: Ratio) {
  const saved = (gain: Ratio): string => `−${durationText(mul(gain, YEAR))}`
  const rows = ranked.slice(0, PARTS_SHOWN).map(({ label, halved, perfect }) => {
    const portion = down.n === 0n ? '0%' : shareText(div(perfect, down))
    return [label, saved(halved), saved(perfect), portion]
  })
  const head = ['part', 'if down half as much', 'if never down', 'share']
  return table({ caption: 'Downtime saved a year by improving each part', head, rows })
}

/** A button that works out the same system with 10% of its failures hitting all copies at once. */
export const sharedCauseButton = (context: Context, system: string): Button | undefined =>
  context.button('If 10% of failures hit all copies', availabilityCall('compose', { system, shared: '10%' }))

/** Puts a system into words, so that people see which parts were taken as redundant: "db at 99.9% and replica at 99% in parallel". */
function systemText(part: SystemPart, nested = false): string {
  if (part.kind === 'part') return `${part.name ? `${part.name} at ` : ''}${targetText(part.availability)}`
  if (part.kind === 'repeat' && part.times === 1) return systemText(part.part, nested)
  const parts = listText(childrenOf(part).map((node) => systemText(node, true)))
  const count = part.kind === 'repeat' ? part.times : childrenOf(part).length
  const how = arrangementText(part.kind === 'series' ? count : part.need, count)
  const whole = `${part.kind === 'repeat' ? `${count} × ` : ''}${parts}${how}`
  return nested ? `(${whole})` : whole
}

/** Whether a system has redundancy anywhere: alternatives, or more copies of a part than it needs. */
const hasRedundancy = (part: SystemPart): boolean =>
  part.kind === 'choose' || (part.kind === 'repeat' && part.need < part.times) || childrenOf(part).some(hasRedundancy)

function arrangementText(need: number, count: number): string {
  if (need === count) return ' in series'
  return need === 1 ? ' in parallel' : `, ${need} needed`
}
