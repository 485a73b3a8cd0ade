// /availability table, compare and convert: the downtime and the nines that a percentage comes to.

import { z } from 'zod'
import { availabilityCall, budgetCall, type Call, type Raw } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { needed, optional, otherwise } from '../../../core/option.ts'
import { table } from '../../../core/replies/blocks.ts'
import { type Block, bold, compact, spans, type Text, text } from '../../../core/reply.ts'
import type { LastResult, Thread } from '../../../core/thread.ts'
import {
  aboutShare,
  achievedText,
  availabilityText,
  durationText,
  limitText,
  numberText,
  plural,
  spanText,
  targetText,
  USUAL_TARGETS,
} from '../../../lib/format/numbers.ts'
import { capitalized } from '../../../lib/format/text.ts'
import {
  compare,
  complement,
  div,
  equal,
  floor,
  mul,
  ONE,
  type Ratio,
  ratio,
  round,
  toNumber,
} from '../../../lib/math/rational.ts'
import { byName } from '../../../values/phrases.ts'
import { choice } from '../../../values/simple-kinds.ts'
import { type Target, target, targetKind } from '../../../values/target.ts'
import { mayBeOutage, type Window, window } from '../../../values/window.ts'
import { ninesOf } from '../math/availability.ts'
import { budgetOf } from '../math/error-budget.ts'
import { calculation, type ResultOf } from '../replies/calculation.ts'
import { DAY_SECONDS, windowClause, windowName } from '../replies/window.ts'

const MONTH = ratio(30 * DAY_SECONDS)
export const YEAR = ratio(365 * DAY_SECONDS)
const PERIODS = [
  { name: 'hour', seconds: ratio(3600) },
  { name: 'day', seconds: ratio(DAY_SECONDS) },
  { name: 'week', seconds: ratio(7 * DAY_SECONDS) },
  { name: 'month', seconds: MONTH, days: 30 },
  { name: 'quarter', seconds: ratio(90 * DAY_SECONDS), days: 90 },
  { name: 'year', seconds: YEAR, days: 365 },
]

export const downtimeSchema = z.strictObject(Object.fromEntries(PERIODS.map(({ name }) => [name, z.number()])))

/** Seconds down in each period at an availability. */
export const downtimes = (availability: Ratio): Record<string, Ratio> =>
  Object.fromEntries(PERIODS.map(({ name, seconds }) => [name, budgetOf(availability, seconds)]))

/** The rows of a table of allowed downtime, one for each period and with a cell for each target: ["month (30 days)", "43m12s"]. */
const downtimeRows = (targets: readonly Ratio[]): string[][] =>
  PERIODS.map(({ name, seconds, days }) => [
    days ? `${name} (${days} days)` : name,
    ...targets.map((goal) => durationText(budgetOf(goal, seconds))),
  ])

/** The nines of an availability for an answer, where JSON has no infinity. */
export const ninesOrNull = (availability: Ratio): number | null =>
  equal(availability, ONE) ? null : ninesOf(complement(availability))

/** "3.3 nines"; whole nines are exact, the others are not. */
export function ninesText(unavailability: Ratio): string {
  if (unavailability.n === 0n) return 'no failures'
  const nines = ninesOf(unavailability)
  const whole = Math.round(nines)
  return Math.abs(nines - whole) < 1e-9
    ? plural(whole, 'nine')
    : `about ${numberText(Math.floor(nines * 100 + 1e-9) / 100)} nines`
}

const allowanceAnswer = z.strictObject({
  type: z.literal('availability'),
  target: z.number(),
  targetText: z.string(),
  unavailability: z.number(),
  nines: z.number().nullable(),
  downtimeSeconds: downtimeSchema,
  /** The figure that the text leads with, named as in an answer about a budget. */
  budgetSeconds: z.number(),
  windowSeconds: z.number().optional(),
  allowedSeconds: z.number().optional(),
})

export const allowance = calculation({
  about: 'How much downtime an SLO allows per hour, day, week, month, quarter and year',
  assistant: { kind: 'read', usage: '99.95' },
  explains: 'nines',
  example: '/availability 99.95',
  options: {
    target: needed(target, '99.95, 99.95%, 0.9995 or "three nines"', "What's your SLO?"),
    window: optional(window, 'A window of your own: 28d, this month, Q3'),
    show: optional(
      byName(choice('view', { nines: 'How many nines it is' }, '/availability 99.95')),
      'To count its nines: show=nines',
    ),
  },
  answers: [allowanceAnswer],
  run({ target: slo, window, show }, context, raw): ResultOf<typeof allowanceAnswer> {
    const { ratio: goal, fractional } = slo
    const unavailability = complement(goal)
    const seconds = window?.seconds ?? MONTH
    const allowed = budgetOf(goal, seconds)
    const shown = fractional ? `about ${availabilityText(goal)}` : targetText(goal)
    const asked = window && { window: window.text }
    const percent = percentOf(slo)
    const nearbyTargets = compact([
      fractional?.usual,
      USUAL_TARGETS.findLast((each) => Number(each) < Number(percent)),
      USUAL_TARGETS.find((each) => Number(each) > Number(percent)),
    ])
    const budget = (extra: Raw = {}): Call => budgetCall('left', { target: percent, ...extra })
    return {
      blocks: [
        allowanceText(slo, shown, window, show !== undefined),
        table({ caption: `Downtime that ${shown} allows`, head: ['per', 'downtime'], rows: downtimeRows([goal]) }),
      ],
      formula: [
        `(1 − ${slo.text}) × ${spanText(seconds)} = ${durationText(allowed)}`,
        `${shown} is ${fractional ? `${fractional.nines} nines` : ninesText(unavailability)}`,
      ],
      assumes: [
        'downtime affects everyone',
        window?.kind === 'calendar' ? windowClause(window, raw) : 'a month has 30 days and a year 365',
        fractional && 'the formula for n nines is 1 − 10^−n',
      ],
      sources: ['sre-availability'],
      buttons: [
        window &&
          mayBeOutage(window) &&
          context.button(`It was down ${spanText(seconds)}`, budget({ outages: `${toNumber(seconds)}s` })),
        ...[...new Set(nearbyTargets)].map((target) =>
          context.button(`${target}%`, availabilityCall('table', { target, ...asked })),
        ),
        context.button('Error budget', budget(asked)),
      ],
      thread: threadWithResult(goal, 'target'),
      answer: {
        type: 'availability' as const,
        target: goal,
        targetText: slo.text,
        unavailability: unavailability,
        nines: fractional?.nines ?? ninesOrNull(goal),
        downtimeSeconds: downtimes(goal),
        budgetSeconds: allowed,
        ...(window && { windowSeconds: seconds, allowedSeconds: allowed }),
      },
    }
  },
})

/** "99.9% allows 43 minutes of downtime in 30 days, …". With `countsNines`, it first says how many nines that is. */
function allowanceText(target: Target, shown: string, window: Window | undefined, countsNines: boolean): Block {
  const { ratio: goal, fractional } = target
  if (equal(goal, ONE)) return text(bold('100% allows no downtime at all'), ', so any failure breaks it.')
  const subject =
    countsNines && !fractional ? [bold(`${shown} is ${ninesText(complement(goal))}`), '. It'] : [capitalized(shown)]
  const period = window ? windowName(window) : `30 days, or ${limitText(budgetOf(goal, YEAR))} a year`
  return text(
    ...subject,
    ' allows ',
    bold(limitText(budgetOf(goal, window?.seconds ?? MONTH))),
    ` of downtime in ${period}.`,
    fractional && `\nThat's ${fractional.nines} nines by the formula, but people often mean ${fractional.usual}%.`,
  )
}

/** A target as it is typed: "99.95". */
export const percentOf = ({ ratio: goal }: Target): string => targetText(goal).replace('%', '')

const KEPT_DIGITS = ratio(10n ** 16n)

/** An availability for a later call. It's rounded down, so that it misses every target that the exact one misses. */
const percentToKeep = (availability: Ratio): string =>
  targetText(ratio(floor(mul(availability, KEPT_DIGITS)), KEPT_DIGITS.n)).replace('%', '')

/** What a thread remembers of a result, so that "and in a year?" can follow. `of` says if it's a target, an estimate or a measurement. */
export const threadWithResult = (
  availability: Ratio | null,
  of: LastResult['of'],
  extra: Partial<LastResult> = {},
): Thread => ({
  result: availability ? { availability: percentToKeep(availability), of, ...extra } : undefined,
})

/** The working of a comparison or a conversion, and a button for the same call over a year. */
function downtimeWorking(
  form: 'compare' | 'convert',
  targets: readonly Ratio[],
  window: Window,
  context: Context,
  raw: Raw,
) {
  const length = spanText(window.seconds)
  const overAYear = availabilityCall(form, { ...raw, window: '365d' })
  return {
    formula: targets.map(
      (target) => `(1 − ${targetText(target)}) × ${length} = ${durationText(budgetOf(target, window.seconds))}`,
    ),
    assumes: ['downtime affects everyone', windowClause(window, raw)],
    sources: ['sre-availability'],
    buttons: [!equal(window.seconds, YEAR) && context.button('In a year', overAYear)],
  } as const
}

const comparisonAnswer = z.strictObject({
  type: z.literal('targets'),
  windowSeconds: z.number(),
  targets: z.array(z.strictObject({ target: z.number(), budgetSeconds: z.number() })),
})

export const comparison = calculation({
  about: 'The downtime that each of two SLOs allows',
  explains: 'nines',
  example: '/availability compare 99.9 99.95',
  hidden: 'askable',
  options: {
    target: needed(target, 'One SLO: 99.9', "What's the first SLO?"),
    versus: needed({ ...target, name: 'second target' }, 'The other: 99.95', 'Which SLO should I compare it with?'),
    window: otherwise(window, '30d', 'The window: 30d, Q3'),
  },
  answers: [comparisonAnswer],
  run({ target: first, versus: second, window }, context, raw): ResultOf<typeof comparisonAnswer> {
    const goals = [first.ratio, second.ratio]
    const head = ['per', ...goals.map((goal) => targetText(goal))]
    const allowed = (goal: Ratio): Ratio => budgetOf(goal, window.seconds)
    return {
      blocks: [
        text(
          `${targetText(first.ratio)} allows `,
          bold(limitText(allowed(first.ratio))),
          ` of downtime in ${windowName(window)}, and ${targetText(second.ratio)} allows `,
          bold(limitText(allowed(second.ratio))),
          '.',
        ),
        table({ caption: 'Downtime that each SLO allows', head, rows: downtimeRows(goals) }),
      ],
      ...downtimeWorking('compare', goals, window, context, raw),
      answer: {
        type: 'targets',
        windowSeconds: window.seconds,
        targets: goals.map((goal) => ({ target: goal, budgetSeconds: allowed(goal) })),
      },
    }
  },
})

const answer = z.strictObject({
  type: z.literal('conversion'),
  availability: z.number(),
  nines: z.number().nullable(),
  windowSeconds: z.number(),
  downSeconds: z.number(),
  target: z.number().optional(),
  budgetSeconds: z.number().optional(),
  met: z.boolean().optional(),
})

const VIEWS = { downtime: 'Its downtime', nines: 'How many nines it is', budget: 'The error budget that it would be' }

/** Formats a downtime. From a minute on it's rounded to the second, since a remembered availability is cut off after some digits. */
const downText = (seconds: Ratio): string =>
  compare(seconds, ratio(60)) < 0 ? limitText(seconds, round) : limitText(ratio(round(seconds)), round)

/** Says whether an availability meets a target: "99.84% misses 99.9%", then its downtime and the share of the budget that this is. */
function againstTargetText(availability: Ratio, goal: Ratio, window: Window): Text {
  const down = budgetOf(availability, window.seconds)
  const allowed = budgetOf(goal, window.seconds)
  return spans(
    bold(
      `${achievedText(availability, goal)} ${compare(availability, goal) >= 0 ? 'meets' : 'misses'} ${targetText(goal)}`,
    ),
    `. That's about ${downText(down)} down in ${windowName(window)}`,
    equal(goal, ONE)
      ? ', and 100% allows none.'
      : `, or ${aboutShare(div(down, allowed))} of the error budget of ${limitText(allowed)}.`,
  )
}

/** Words an availability as its downtime, as nines, or as an error budget, whichever `view` asks for. */
function viewText(availability: Ratio, view: keyof typeof VIEWS, window: Window): Text {
  const shown = availabilityText(availability)
  const down = budgetOf(availability, window.seconds)
  const period = ` in ${windowName(window)}.`
  if (view === 'nines')
    return spans(
      bold(`${shown} is ${ninesText(complement(availability))}`),
      `, or about ${downText(down)} down${period}`,
    )
  if (view === 'budget')
    return spans(`As an SLO, ${shown} gives you an error budget of `, bold(downText(down)), period)
  return spans(`${shown} is about `, bold(`${downText(down)} of downtime`), period)
}

export const convert = calculation({
  about: 'What an availability comes to: its downtime, its nines, and whether it meets an SLO',
  explains: 'nines',
  example: '/availability convert 99.84 target=99.9',
  hidden: 'askable',
  options: {
    availability: needed(targetKind('availability'), 'The availability: 99.84', "What's the availability?"),
    target: optional(target, 'An SLO to compare it with: 99.9'),
    window: otherwise(window, '30d', 'The period: 30d, 1y, Q3'),
    show: otherwise(choice('view', VIEWS, '/availability convert 99.84 show=nines'), 'downtime', 'What to say first'),
  },
  answers: [answer],
  run({ availability: { ratio: availability }, target: goal, window, show }, context, raw): ResultOf<typeof answer> {
    const down = budgetOf(availability, window.seconds)
    const kept = percentToKeep(availability)
    const { result } = context.thread
    return {
      blocks: [
        text(...(goal ? againstTargetText(availability, goal.ratio, window) : viewText(availability, show, window))),
      ],
      ...downtimeWorking('convert', [availability], window, context, raw),
      thread: {
        // The next message goes on with the sum that had this result.
        calculation: undefined,
        result: {
          ...(result?.availability === kept ? result : { availability: kept, of: 'estimate' }),
          target: goal && percentOf(goal),
        },
      },
      answer: {
        type: 'conversion',
        availability,
        nines: ninesOrNull(availability),
        windowSeconds: window.seconds,
        downSeconds: down,
        ...(goal && {
          target: goal.ratio,
          budgetSeconds: budgetOf(goal.ratio, window.seconds),
          met: compare(availability, goal.ratio) >= 0,
        }),
      },
    }
  },
})
