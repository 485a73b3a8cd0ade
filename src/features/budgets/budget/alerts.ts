// /budget alerts and /budget paged: which multi-window burn-rate alerts to set, and which of them an outage sets off.

import { z } from 'zod'
import { budgetCall } from '../../../core/call.ts'
import { needed, otherwise } from '../../../core/option.ts'
import { table } from '../../../core/replies/blocks.ts'
import { bold, text } from '../../../core/reply.ts'
import {
  aboutShare,
  aboutText,
  durationText,
  limitText,
  numberText,
  shareText,
  spanText,
  targetText,
} from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { ceil, compare, complement, div, equal, mul, ONE, ZERO } from '../../../lib/math/rational.ts'
import { duration } from '../../../values/amount.ts'
import { withSynonyms } from '../../../values/phrases.ts'
import { choice } from '../../../values/simple-kinds.ts'
import { window } from '../../../values/window.ts'
import { type AlertResult, alertPolicy, evaluateAlerts, type Policy, type Scaling } from '../math/alerts.ts'
import { burnRate, shareSpent } from '../math/error-budget.ts'
import { calculation, type Exact, type ResultOf } from '../replies/calculation.ts'
import { windowClause } from '../replies/window.ts'
import { errorShare } from './burn-rate.ts'
import {
  alertsToSet,
  noBudget,
  otherWindows,
  sameBudget,
  sloAnswer,
  sloOf,
  sloSchema,
  targetOption,
} from './options.ts'

const scaling = otherwise(
  choice(
    'scaling',
    {
      share: 'Keeps alert windows and budget shares, moves the burn rates',
      burn: 'Keeps the burn rates, stretches the alert windows',
    },
    '/budget alerts 99.9 7d burn',
  ),
  'share',
  "How to scale the alerts if the window isn't 30 days",
)

const PHILOSOPHY: Readonly<Record<Scaling, string>> = {
  share: "alert windows and budget shares are the SRE Workbook's, and burn rates scale with your window, as in Sloth",
  burn: "burn rates and budget shares are the SRE Workbook's, and alert windows scale with your window, as in slokit",
}

const CELLS = ['alert', 'windows', 'burn rate'] as const

/** The table cells that name an alert: ["page", "1h and 5m", "≥ 14.4"]. */
const cellsOf = ({ severity, long, short, burn }: Policy): string[] => [
  severity,
  `${durationText(long)} and ${durationText(short)}`,
  `≥ ${numberText(burn)}`,
]

const rowAnswer = z.strictObject({
  severity: z.enum(['page', 'ticket']),
  longSeconds: z.number(),
  shortSeconds: z.number(),
  burnRate: z.number(),
})

const answerOfRow = ({ severity, long, short, burn }: Policy): Exact<z.infer<typeof rowAnswer>> => ({
  severity,
  longSeconds: long,
  shortSeconds: short,
  burnRate: burn,
})

const policyAnswer = z.strictObject({
  type: z.literal('alert-policy'),
  ...sloSchema.shape,
  scaling: z.enum(['share', 'burn']),
  rows: z.array(
    rowAnswer.extend({
      budgetShare: z.number(),
      detectionSeconds: z.number().nullable(),
      resetSeconds: z.number().nullable(),
      feasible: z.boolean(),
      belowOne: z.boolean(),
    }),
  ),
})

export const alerts = calculation({
  about: 'Which burn-rate alerts to set for an SLO, and how fast they fire',
  explains: 'burn-rate',
  example: '/budget alerts 99.9 30d',
  options: {
    target: targetOption,
    window: otherwise(window, '30d', 'The window: 30d, 28d, 7d'),
    scaling,
  },
  answers: [policyAnswer],
  run({ target, window, scaling: scaledBy }, context, raw): ResultOf<typeof policyAnswer> {
    const request = { target, window, context, raw }
    const rows = alertPolicy({ target: target.ratio, window: window.seconds, scaling: scaledBy })
    const [fastest] = rows
    if (!fastest) throw noBudget()
    const allowed = complement(target.ratio)
    const alertNames = (fits: (row: Policy) => boolean): string[] =>
      rows.filter(fits).map((alert) => `${numberText(alert.burn)} over ${spanText(alert.long)}`)
    const ofSeverity = (severity: Policy['severity']): string[] => alertNames((alert) => alert.severity === severity)
    const pages = listText(ofSeverity('page'), 'or')
    const tickets = listText(ofSeverity('ticket'), 'or')
    const never = listText(alertNames(({ feasible }) => !feasible))
    return {
      blocks: [
        text(
          bold(`Page at burn rate ${pages}`),
          ` (${sloOf(request)}).\nOpen a ticket at ${tickets}.`,
          fastest.detection && ` A full outage pages after ${aboutText(fastest.detection)}.`,
          never &&
            ` But ${never} can never fire, because even a full outage only burns at ${numberText(div(ONE, allowed))}.`,
          rows.some(({ belowOne }) => belowOne) &&
            " Raise burn rates below 1 to 1, or they'll fire while you're within the SLO.",
        ),
        table({
          caption: `Burn-rate alerts for ${targetText(target.ratio)}`,
          head: [...CELLS, 'error rate', 'budget', 'fires after', 'clears after'],
          rows: rows.map((alert) => [
            ...cellsOf(alert),
            alert.feasible ? `≥ ${shareText(mul(alert.burn, allowed))}` : 'above 100%',
            shareText(alert.share),
            alert.detection ? durationText(alert.detection) : 'never',
            alert.reset ? durationText(alert.reset) : '–',
          ]),
        }),
      ],
      formula: [
        'burn rate = budget share × window / alert window',
        'error rate ≥ burn rate × (1 − target)',
        'time to fire = (1 − target) × burn rate × long window',
      ],
      assumes: [
        PHILOSOPHY[scaledBy],
        'an alert fires when both of its windows reach the threshold',
        'the times are for a full outage, with rules evaluated continuously',
        windowClause(window, raw),
      ],
      sources: ['workbook-alerts'],
      buttons: [
        sameBudget(request, 'Would 15% errors page?', budgetCall('paged', { errors: '15%', lasts: '10m' })),
        ...otherWindows(request, 'alerts'),
        scaledBy === 'share'
          ? sameBudget(request, 'Use the standard burn rates', budgetCall('alerts', { scaling: 'burn' }))
          : sameBudget(request, 'Use the standard alert windows', budgetCall('alerts', { scaling: 'share' })),
      ],
      answer: {
        type: 'alert-policy',
        ...sloAnswer(request),
        scaling: scaledBy,
        rows: rows.map((alert) => ({
          ...answerOfRow(alert),
          budgetShare: alert.share,
          detectionSeconds: alert.detection,
          resetSeconds: alert.reset,
          feasible: alert.feasible,
          belowOne: alert.belowOne,
        })),
      },
    }
  },
})

const WHY: Readonly<Record<NonNullable<AlertResult['never']>, string>> = {
  infeasible: 'threshold over 100%',
  'too slow': 'too few errors',
  'too short': 'over too soon',
}

/** "a full outage" is one of all requests. */
const failing = withSynonyms(errorShare, [
  [
    /(?<![\p{L}\d])(?:(?:full|total|complete|entire|100\s?%)\s+(?:outage|downtime|failure|blackout)|(?:fully|completely|totally|entirely|hard) (?:down|unavailable|offline))(?!\p{L})/iu,
    '100%',
  ],
])

const answer = z.strictObject({
  type: z.literal('paged'),
  target: z.number(),
  windowSeconds: z.number(),
  errorRatio: z.number(),
  lastsSeconds: z.number(),
  burnRate: z.number(),
  pages: z.boolean(),
  firesAfterSeconds: z.number().nullable(),
  rows: z.array(
    rowAnswer.extend({
      fires: z.boolean(),
      firesAfterSeconds: z.number().nullable(),
      resetsAfterSeconds: z.number().nullable(),
      never: z.enum(['infeasible', 'too slow', 'too short']).nullable(),
    }),
  ),
})

export const paged = calculation({
  about: 'Whether an outage would page you, and how soon',
  explains: 'burn-rate',
  example: '/budget paged 99.9 30d 15% errors for 10m',
  options: {
    target: targetOption,
    errors: needed(failing, 'Share of requests that fail: 15% errors', 'What share of requests failed?'),
    lasts: needed(
      duration({
        name: 'length',
        usual: () => true,
        sample: '10m',
        before: 'for|lasts?|lasted|lasting|during|down|after|of',
        likely: ['10m', '5m', '30m', '1h'],
      }),
      'How long it lasts: for 10m',
      'How long did it last?',
    ),
    window: otherwise(window, '30d', 'The window: 30d, 28d'),
    scaling,
  },
  // Errors that lasted some time are an outage, unless the line asks about alerts.
  cue: /pag(?:e|ing)|al[ae]r[tm]|fire|trigger|w[ao]ke|ticket|on-?call|notif/i,
  answers: [answer],
  run({ target, errors, lasts, window, scaling: scaledBy }, context, raw): ResultOf<typeof answer> {
    const request = { target, window, context, raw }
    const rows = evaluateAlerts({
      target: target.ratio,
      window: window.seconds,
      errorRatio: errors,
      lasts,
      scaling: scaledBy,
    })
    const rate = burnRate(errors, target.ratio)
    if (rate === null) throw noBudget()
    const bySpeed = rows
      .flatMap(({ needs, ...alert }) => (needs ? { ...alert, needs } : []))
      .sort((a, b) => compare(a.needs, b.needs))
    const fastestPage = bySpeed.find(({ row }) => row.severity === 'page')
    const firingPage = fastestPage?.fires ? fastestPage : undefined
    const ticket = bySpeed.find(({ fires }) => fires)
    const outage = equal(errors, ONE) ? 'A full outage' : `${shareText(errors)} errors`
    const spent = shareSpent(rate, lasts, window.seconds)
    const withoutPage = ticket
      ? `No page, but a ticket after about ${aboutText(ticket.needs)}`
      : "No, that doesn't page"
    return {
      blocks: [
        text(
          bold(firingPage ? `Yes, that pages after about ${aboutText(firingPage.needs)}` : withoutPage),
          ` with the standard burn-rate alerts (${sloOf(request)}).\n`,
          `${outage} for ${spanText(lasts)} is burn rate ${numberText(rate)} and uses ${aboutShare(spent)} of the budget.`,
          fastestPage && !firingPage && ` It would page after ${limitText(fastestPage.needs, ceil)}.`,
        ),
        table({
          caption: 'What each alert does',
          head: [...CELLS, 'fires after', 'clears after the fix'],
          rows: rows.map(({ row, needs, resetsAfter, never }) => [
            ...cellsOf(row),
            never ? `never (${WHY[never]})` : `${durationText(needs ?? ZERO)} (long window)`,
            resetsAfter ? durationText(resetsAfter) : '–',
          ]),
        }),
      ],
      formula: [
        'time to fire = (1 − target) × burn rate × alert window / error rate',
        firingPage &&
          `${shareText(complement(target.ratio))} × ${numberText(firingPage.row.burn)} × ${spanText(firingPage.row.long)} / ${shareText(errors)} = ${durationText(firingPage.needs)}`,
      ],
      assumes: [
        'the error rate is steady, and there were no errors before',
        PHILOSOPHY[scaledBy],
        'rules are evaluated continuously, so add your evaluation interval',
        windowClause(window, raw),
      ],
      sources: ['workbook-alerts'],
      buttons: [
        alertsToSet(request),
        sameBudget(request, 'Budget left', budgetCall('left', { outages: `${raw.errors} ${raw.lasts}` })),
        ...otherWindows(request, 'paged'),
      ],
      answer: {
        type: 'paged',
        target: target.ratio,
        windowSeconds: window.seconds,
        errorRatio: errors,
        lastsSeconds: lasts,
        burnRate: rate,
        pages: firingPage !== undefined,
        firesAfterSeconds: firingPage?.needs,
        rows: rows.map(({ row, fires, firesAfter, resetsAfter, never }) => ({
          ...answerOfRow(row),
          fires,
          firesAfterSeconds: firesAfter,
          resetsAfterSeconds: resetsAfter,
          never,
        })),
      },
    }
  },
})
