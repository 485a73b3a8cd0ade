// The words, the table, the buttons and the JSON of a breakdown. They say what happened at the same time, and never that it was the cause.

import { z } from 'zod'
import { type Raw, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { withoutLinks } from '../../core/replies/links.ts'
import { plainText } from '../../core/replies/plain-text.ts'
import { type Block, bold, buttons, compact, menu, spans, type Text, text } from '../../core/reply.ts'
import type { Counts, LabelCounts, SeriesChange, Slice, SloBreakdown } from '../../core/services/prometheus.ts'
import { countText, numberText, percentText, plural } from '../../lib/format/numbers.ts'
import { capitalized, listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { ValueKind } from '../../values/kind.ts'
import { MINUTE_MS } from '../../values/time.ts'
import { isoText } from '../../values/time-text.ts'
import { MOST_VALUES, PROCESS_LABELS } from '../prometheus/breakdown/read.ts'
import { SERIES_MARK } from '../prometheus/series.ts'
import { lengthText } from '../record/describe.ts'

const MOST_CHANGE_SENTENCES = 3
const MOST_NAMED = 2
/** A label value can have 70 characters, and the table has to fit into one message with its mark. */
const MOST_ROWS = 12

const errorShareText = ({ bad, total }: Counts): string => percentText(total > 0 ? Math.max(0, bad) / total : 0)

const pluralOf = (label: string): string => (/[sy]$/.test(label) ? `${label} values` : `${label}s`)
const namedValues = (label: string, values: readonly string[]): string =>
  `${values.length > 1 ? pluralOf(label) : label} ${listText(values)}`

/** Such as "route /cart in region eu-west". */
export const sliceText = (slice: Slice): string =>
  Object.entries(slice)
    .map(([label, values]) => namedValues(label, values))
    .join(' in ')

/** The finding in one sentence. It has the mark, so it comes before any other label value. */
export function findingLine({ finding, bad, total, isLatency }: SloBreakdown): Text {
  const going = `going ${SERIES_MARK}`
  const failed = isLatency ? 'was slow' : 'failed'
  const errors = isLatency ? 'slow requests' : 'errors'
  switch (finding.kind) {
    case 'slice': {
      const rest = { bad: bad - finding.bad, total: total - finding.total }
      const shares = `${errorShareText(finding)} there, and ${errorShareText(rest)} elsewhere`
      return withoutLinks(spans(bold(`Only ${sliceText(finding.slice)} ${failed}`), `: ${shares}, ${going}.`))
    }
    case 'even':
      return spans(bold(`It ${failed} evenly`), `, ${going}: no ${listText(finding.labels, 'or')} stands out.`)
    case 'uneven': {
      const where = finding.labels[0] ? `The rate differs by ${listText(finding.labels)}` : 'The rate differs'
      return spans(bold("I can't pin it on one place."), ` ${where}, ${going}, so there may be more than one fault.`)
    }
    case 'usual':
      return spans(bold(`There were no more ${errors} than usual`), `, ${going} and the hour before.`)
    case 'few':
      return spans(bold(`There were too few ${errors} to tell where`), `, ${going}.`)
    case 'unlabelled':
      return spans(
        bold(`I can't tell where it ${failed}`),
        ` ${SERIES_MARK}, since none of them tells its requests apart.`,
      )
  }
}

/** Such as "Nearly all had code 503." or "Their code was 503 for 60% and 500 for 30%." Empty if there's nothing to tell. */
function outcomeText({ labels, bad, finding }: SloBreakdown): string {
  const outcomes = labels.filter(({ isOutcome }) => isOutcome)
  const { label, rows = [] } = outcomes.find((each) => /code|status/.test(each.label)) ?? outcomes[0] ?? {}
  const [first, second] = rows
  if (!first || first.bad === 0 || finding.kind === 'usual') return ''
  if (first.bad >= 0.9 * bad) return `${second?.bad ? 'Nearly all' : 'All'} had ${label} ${first.value}.`
  const parts = compact([first, second]).map((row) => `${row.value} for ${percentText(row.bad / bad)}`)
  return `Their ${label} was ${listText(parts)}.`
}

function trafficText({ trafficRatio: ratio }: SloBreakdown): string {
  if (ratio === null) return ''
  if (ratio >= 1.5) return `Traffic was ${numberText(ratio, 2)} times that of the day before.`
  if (Math.abs(ratio - 1) < 0.15) return 'Traffic was about as on the day before.'
  return `Traffic was ${percentText(Math.abs(ratio - 1))} ${ratio > 1 ? 'higher' : 'lower'} than on the day before.`
}

/** A change is only known to a minute or two, so nothing closer to the start is called before or after it. */
export const isAroundStart = (at: number, { from }: SloBreakdown): boolean => Math.abs(at - from) < 2 * MINUTE_MS

function whenText(at: number, breakdown: SloBreakdown): string {
  const { from, to } = breakdown
  if (isAroundStart(at, breakdown)) return 'around the start'
  if (Math.abs(at - to) < 2 * MINUTE_MS) return 'around the end'
  return `${lengthText(Math.round(Math.abs(at - from) / MINUTE_MS) * MINUTE_MS)} ${at < from ? 'before' : 'after'} the start`
}

const VERBS = { appeared: 'first appeared', vanished: 'stopped reporting', restarted: 'restarted' }

/** Words changes of one kind and label, such as "Version 2.3 first appeared around the start." */
function changeText(changes: readonly SeriesChange[], breakdown: SloBreakdown): string {
  const [{ label, kind, at }] = changes as [SeriesChange]
  const values = [...new Set(changes.map(({ value }) => value))]
  const subject = values.length > MOST_NAMED ? `several ${pluralOf(label)}` : namedValues(label, values)
  const isSimultaneous = changes.every((each) => whenText(each.at, breakdown) === whenText(at, breakdown))
  return capitalized(`${subject} ${VERBS[kind]}${isSimultaneous ? '' : ', beginning'} ${whenText(at, breakdown)}.`)
}

function changesText(breakdown: SloBreakdown): string {
  const isOfProcess = ({ label }: SeriesChange): boolean => PROCESS_LABELS.includes(label)
  const hasRelease = breakdown.changes.some((each) => !isOfProcess(each) && each.kind === 'appeared')
  // A release replaces pods, and its version says that better.
  const worthSaying = breakdown.changes.filter(
    (each) => !hasRelease || !isOfProcess(each) || each.kind === 'restarted',
  )
  const groups = Map.groupBy(worthSaying, ({ kind, label }) => `${kind} ${label}`).values()
  return [...groups.take(MOST_CHANGE_SENTENCES)].map((group) => changeText(group, breakdown)).join(' ')
}

/** The finding, and then the status codes, the traffic and what changed. */
export function breakdownSpans(breakdown: SloBreakdown): Text {
  const gap =
    breakdown.gapMs > 0 && `Prometheus shows a gap for ${lengthText(breakdown.gapMs)} of it, which this leaves out.`
  const details = compact([outcomeText(breakdown), trafficText(breakdown), changesText(breakdown), gap]).join(' ')
  return spans(...findingLine(breakdown), ...withoutLinks(spans(details && ` ${details}`)))
}

export const breakdownText = (breakdown: SloBreakdown): string => plainText(breakdownSpans(breakdown))

/** A label's values with the most errors. */
export function labelTable(
  { label, isOutcome, values, rows }: LabelCounts,
  { bad, isLatency }: SloBreakdown,
): Block[] {
  const errors = isLatency ? 'Slow' : 'Failed'
  const shown = rows.filter((row) => !isOutcome || row.bad > 0).slice(0, MOST_ROWS)
  if (shown.length === 0) return []
  const cells = (row: (typeof rows)[number]): string[] =>
    isOutcome
      ? [row.value, countText(row.bad), errorShareText({ bad: row.bad, total: Math.max(bad, row.bad) })]
      : [row.value, countText(row.bad), countText(row.total), errorShareText(row)]
  const omitted = isOutcome && shown.length < MOST_ROWS ? 0 : values - shown.length
  return [
    {
      kind: 'table',
      caption: `${errors} requests by ${label}`,
      head: isOutcome ? [label, errors, 'Part of those'] : [label, errors, 'Requests', 'Share'],
      rows: shown.map((row) => cells(row).map((cell) => withoutLinks(spans(cell)))),
    },
    ...(omitted > 0 ? [text(`That leaves out ${plural(omitted, 'value')}, and none of those had more.`)] : []),
  ]
}

/** Whether new and restarted processes were surely looked for, with room for their versions. If not, finding none says nothing. */
export const watchesProcesses = ({ labels }: SloBreakdown): boolean =>
  labels.some(({ label, values }) => PROCESS_LABELS.includes(label) && values <= MOST_VALUES / 2)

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

export const BREAKDOWN_EXAMPLE = '/slo breakdown checkout by:route'
const MOST_IN_MENU = 10

export const labelName: ValueKind<string> = {
  name: 'label',
  expects: 'a label such as route',
  example: '/slo breakdown help',
  read: String,
}

const tellsApart = ({ values }: LabelCounts): boolean => values > 1

export function findLabel(typed: string, { labels }: SloBreakdown): LabelCounts {
  const wanted = typed.toLowerCase()
  const match = labels.find(({ label }) => [wanted, wanted.replace(/s$/, '')].includes(label.toLowerCase()))
  if (match) return match
  const names = labels.map(({ label }) => label)
  const labelsText = names[0] ? `Going ${SERIES_MARK}, they have ${listText(names)}.` : 'They have none.'
  const likely = labels.filter(tellsApart).map(({ label }) => label)
  throw new Refusal(
    'no-label',
    `Its series have no label ${quoted(typed)}. ${labelsText}`,
    BREAKDOWN_EXAMPLE,
    likely.slice(0, 3),
    'by',
  )
}

const eventsOf = ({ bad, total }: Counts) => ({ badEvents: bad, totalEvents: total })

export function breakdownJson(
  name: string,
  breakdown: SloBreakdown,
  by: LabelCounts | undefined,
): z.infer<typeof breakdownAnswer> {
  const { finding } = breakdown
  return {
    type: 'outage-breakdown',
    name,
    from: isoText(breakdown.from),
    to: isoText(breakdown.to),
    ...eventsOf(breakdown),
    finding: finding.kind,
    where:
      finding.kind === 'slice' ? [{ labels: finding.slice as Record<string, string[]>, ...eventsOf(finding) }] : [],
    ...(by && {
      by: {
        label: by.label,
        values: by.values,
        rows: by.rows.map((row) => ({ value: row.value, ...eventsOf(row) })),
      },
    }),
    trafficRatio: breakdown.trafficRatio,
    changes: breakdown.changes.map((change) => ({ ...change, at: isoText(change.at) })),
  }
}

/** A button for each other label that tells requests apart. `raw` has the options that mean the same outage again. */
export function labelButtons(
  raw: Raw,
  breakdown: SloBreakdown,
  by: LabelCounts | undefined,
  context: Pick<Context, 'button'>,
): Block[] {
  const others = breakdown.labels.filter((each) => each !== by && tellsApart(each)).slice(0, MOST_IN_MENU)
  const choices = others.map(({ label }) =>
    context.button(`By ${label}`, sloCall('breakdown', { ...raw, by: label })),
  )
  return choices.length > 3 ? menu('By a label', choices) : buttons(choices)
}
