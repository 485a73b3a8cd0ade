// /slo breakdown: where an outage failed, by the labels of its SLO's series. Cards, graphs and postmortems get theirs from here too.

import { z } from 'zod'
import { isOfCompany, seesSeries } from '../../../../core/access/checks.ts'
import { asSoleReader } from '../../../../core/access/viewer.ts'
import { type Choice, type Raw, sloCall } from '../../../../core/call.ts'
import { optional } from '../../../../core/option.ts'
import { quoted, Refusal } from '../../../../core/refusal.ts'
import { withoutLinks } from '../../../../core/replies/links.ts'
import { plainText } from '../../../../core/replies/plain-text.ts'
import { type Block, buttons, menu, smallText, spans, text } from '../../../../core/reply.ts'
import type { Counts, Indicator, LabelCounts, SloBreakdown } from '../../../../core/services/prometheus.ts'
import { listText } from '../../../../format/text.ts'
import { findBurns, isFastBurn } from '../../../../prometheus/burns.ts'
import { parseIndicator } from '../../../../prometheus/indicator.ts'
import { prometheusOf } from '../../../../prometheus/prometheus.ts'
import { CONNECT_EXAMPLE } from '../../../../prometheus/promql.ts'
import { objectiveToMeasure } from '../../../../slos/measured/series.ts'
import type { SloRow } from '../../../../store/schema.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import { HOUR_MS } from '../../../../values/time.ts'
import { isoText } from '../../../../values/time-text.ts'
import type { Context } from '../../../declarations/context.ts'
import type { ValueKind } from '../../../declarations/option.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { type AskedSpan, loadBreakdown, tryBreakdown } from '../../slo/breakdown.ts'
import { breakdownSpans, findingLine, labelTable } from '../../slo/breakdown-text.ts'
import { readTimes } from '../../slo/burns.ts'
import { WHICH } from '../../slo/edit.ts'
import { isUnmatched } from '../../slo/measured.ts'
import { referenceTo } from '../record/channel.ts'
import { findReview, hasOwnReview, optionsToFindReview, type Which } from '../record/find.ts'
import { hasSeveralServices, type Review } from '../record/review.ts'
import { threadOfFacts } from '../record/thread.ts'
import { assumedText } from '../wording/caveats.ts'
import {
  checkNotBoth,
  connectedSlos,
  findMeasuredOutage,
  onlyMeasuredSlo,
  PERIOD,
  spanText,
} from './measured-outage.ts'

const events = { badEvents: z.number(), totalEvents: z.number() }

export const breakdownAnswer = z.strictObject({
  type: z.literal('outage-breakdown'),
  name: z.string(),
  from: z.string(),
  to: z.string(),
  ...events,
  /** Only with `slice` does `where` have an entry. */
  finding: z.enum(['slice', 'even', 'uneven', 'usual', 'few', 'unlabelled']),
  where: z.array(z.strictObject({ labels: z.record(z.string(), z.array(z.string())), ...events })),
  /** `values` is how many the label has, and `rows` are the 20 with the most errors. */
  by: z
    .strictObject({
      label: z.string(),
      values: z.number(),
      rows: z.array(z.strictObject({ value: z.string(), ...events })),
    })
    .optional(),
  trafficRatio: z.number().nullable(),
  changes: z.array(
    z.strictObject({
      at: z.string(),
      kind: z.enum(['appeared', 'vanished', 'restarted']),
      label: z.string(),
      value: z.string(),
    }),
  ),
})

const EXAMPLE = '/slo breakdown checkout by:route'
/** Whoever asks without naming an outage this soon after a burn means that burn. */
const LATELY_MS = 6 * HOUR_MS
const MOST_IN_MENU = 10
const CARD_WAIT_MS = 4000

const labelName: ValueKind<string> = {
  name: 'label',
  expects: 'a label such as route',
  example: '/slo breakdown help',
  read: String,
  // Whoever asks "is it one pod?" rarely names the label.
  guessable: /^[a-z_]\w{0,39}$/i,
}

/** A review's breakdown, for a reply that is still useful without one. Undefined if there's none that its readers may see. */
export async function reviewBreakdown(
  review: Review,
  context: Context,
  waitMs?: number,
  name?: string,
): Promise<SloBreakdown | undefined> {
  const found = findMeasuredOutage(review, name)
  // What failed at the time of an outage that has no burn was something else.
  if (typeof found === 'string' || found.incidents.some(isUnmatched)) return undefined
  return tryBreakdown(found.slo, { ...found.outage, isOutage: true }, context, waitMs)
}

/** Undefined unless the review has an outage on an SLO that counts requests. */
export function breakdownChoice(review: Review, name?: string): Choice | undefined {
  const found = findMeasuredOutage(review, name)
  if (typeof found === 'string' || !parseIndicator(found.slo)?.total) return undefined
  // A review that isn't stored is found through its thread.
  const isStored = review.subject.review !== undefined && !review.subject.isHeard
  const incident = optionsToFindReview(review).incident ?? (isStored ? referenceTo(review.key) : undefined)
  return { label: 'Where did it fail?', call: sloCall('breakdown', { incident, name: found.slo.name }) }
}

/** For a card, which has no figure that changes by itself. Empty unless an outage that is over has a slice. */
export async function sliceLine(review: Review, context: Context): Promise<Block[]> {
  const outage = findMeasuredOutage(review)
  if (typeof outage === 'string' || outage.isRunning) return []
  const found = await reviewBreakdown(review, context, CARD_WAIT_MS)
  if (found?.finding.kind !== 'slice') return []
  return [
    text(hasSeveralServices(review) && `${outage.slo.name}: `, ...withoutLinks(spans(plainText(findingLine(found))))),
  ]
}

interface Meant {
  readonly slo: SloRow
  readonly span: AskedSpan
  /** The options that mean the same again. */
  readonly raw: Raw
  readonly review?: Review
}

/** Throws a Refusal unless the asker may have the SLO's label values, if only alone. */
async function checkMaySee(slo: SloRow, { asker }: Context): Promise<void> {
  if (await seesSeries(asker.canWhisper === false ? asker : asSoleReader(asker), slo)) return
  const why = (await isOfCompany(asker))
    ? `I can't show the series of ${slo.name} here. Ask in its own channel.`
    : 'Only full members of this workspace can see where an outage failed.'
  throw new Refusal('not-here', why)
}

/** Throws a Refusal if no SLO that is meant is connected, since asking for an incident would then lead nowhere. */
async function findLateBurn(name: string | undefined, context: Context): Promise<Meant | undefined> {
  const now = context.asker.now.epochMilliseconds
  const found: Meant[] = []
  for (const slo of await connectedSlos(name, context)) {
    const indicator = parseIndicator(slo) as Indicator | undefined
    if (!indicator?.total) continue
    const objective = objectiveToMeasure(slo)
    const span = { from: now - 4 * LATELY_MS, to: now }
    const steps = await prometheusOf(context, slo.workspace).steps(indicator, objective, span, now)
    const burn = findBurns(steps, objective.allowed).findLast((each) => isFastBurn(each, objective.allowed))
    if (burn && now - burn.to < LATELY_MS)
      found.push({ slo, span: { from: burn.from, to: burn.to, isOutage: true }, raw: { name: slo.name } })
  }
  return found.toSorted((a, b) => b.span.to - a.span.to)[0]
}

async function findMeant(
  { name, incident }: Which,
  period: string | undefined,
  context: Context,
  raw: Raw,
): Promise<Meant> {
  checkNotBoth(incident, period)
  if (period !== undefined) {
    const slo = await onlyMeasuredSlo(name, sloCall('breakdown', raw), context)
    const { from, to } = await readTimes(period, context, await clockOf(context))
    return { slo, span: { from, to, isOutage: false }, raw: { name: slo.name, period } }
  }
  const burn = incident === undefined && !hasOwnReview(context) && (await findLateBurn(name, context))
  if (burn) return burn
  const review = await findReview({ name, incident }, context, sloCall('breakdown', raw))
  const found = findMeasuredOutage(review, name)
  if (typeof found === 'string') throw new Refusal('not-connected', found, CONNECT_EXAMPLE)
  const again = { ...optionsToFindReview(review), name: found.slo.name }
  return { slo: found.slo, span: { ...found.outage, isOutage: true }, raw: again as Raw, review }
}

const tellsApart = ({ values }: LabelCounts): boolean => values > 1

function findLabel(given: string, { labels }: SloBreakdown): LabelCounts {
  const wanted = given.toLowerCase()
  const found = labels.find(({ label }) => [wanted, wanted.replace(/s$/, '')].includes(label.toLowerCase()))
  if (found) return found
  const names = labels.map(({ label }) => label)
  const known = names[0] ? `They have ${listText(names)}.` : 'They have none.'
  const likely = labels.filter(tellsApart).map(({ label }) => label)
  throw new Refusal(
    'no-label',
    `Its series have no label ${quoted(given)}. ${known}`,
    EXAMPLE,
    likely.slice(0, 3),
    'by',
  )
}

const eventsOf = ({ bad, total }: Counts) => ({ badEvents: bad, totalEvents: total })

function answerOf(name: string, found: SloBreakdown, by: LabelCounts | undefined): z.infer<typeof breakdownAnswer> {
  const { finding } = found
  return {
    type: 'outage-breakdown',
    name,
    from: isoText(found.from),
    to: isoText(found.to),
    ...eventsOf(found),
    finding: finding.kind,
    where:
      finding.kind === 'slice' ? [{ labels: finding.slice as Record<string, string[]>, ...eventsOf(finding) }] : [],
    ...(by && {
      by: { label: by.label, values: by.values, rows: by.rows.map((row) => ({ value: row.value, ...eventsOf(row) })) },
    }),
    trafficRatio: found.trafficRatio,
    changes: found.changes.map((change) => ({ ...change, at: isoText(change.at) })),
  }
}

function nextButtons({ raw }: Meant, found: SloBreakdown, by: LabelCounts | undefined, context: Context): Block[] {
  const others = found.labels.filter((each) => each !== by && tellsApart(each)).slice(0, MOST_IN_MENU)
  const choices = others.map(({ label }) => context.button(`By ${label}`, sloCall('breakdown', { ...raw, by: label })))
  return choices.length > 3 ? menu('By a label', choices) : buttons(choices)
}

export const breakdown = subcommand({
  about: 'Where an outage failed: which pods, routes or regions',
  noun: 'the breakdown',
  traits: { readsShared: true },
  hidden: 'askable',
  offers: true,
  forModel: 'never',
  inThread: 'uses-outage',
  options: {
    ...WHICH,
    by: optional(labelName, 'A label to list the values of, such as route'),
    period: PERIOD,
  },
  example: EXAMPLE,
  async run({ by: label, period, ...which }, context, raw): Promise<Reply> {
    const meant = await findMeant(which, period, context, raw)
    const { slo, span, review } = meant
    await checkMaySee(slo, context)
    const found = await loadBreakdown(slo, span, context)
    const by = label === undefined ? undefined : findLabel(label, found)
    const isForAll = await seesSeries(context.asker, slo)
    return {
      blocks: [
        text(...breakdownSpans(found)),
        ...(by ? labelTable(by, found) : []),
        ...(review ? assumedText(review, which, context) : []),
        ...smallText(`That's ${slo.name}, ${spanText(found, await clockOf(context))}.`),
        ...smallText(!isForAll && 'Only you see this, because another company may be reading along.'),
        ...nextButtons(meant, found, by, context),
      ],
      answer: answerOf(slo.name, found, by),
      ...(!isForAll && { private: true }),
      ...(review && { thread: threadOfFacts(review, context) }),
    }
  },
})
