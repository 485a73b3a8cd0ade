// Describes an incident as one row. Lists print that as a line and reports as the cells of a table, so both have the same figures.

import type { Clock } from '../../../../core/read/values.ts'
import { compact } from '../../../../core/reply.ts'
import { percentText } from '../../../../format/numbers.ts'
import { capitalized, shortened } from '../../../../format/text.ts'
import { incidentLength } from '../../../../imports/flat-incident.ts'
import type { Ms } from '../../../../store/schema.ts'
import { dateText } from '../../../../values/day.ts'
import { CAUSES } from '../../../../values/review/kinds.ts'
import { dayText } from '../../../../values/time.ts'
import { clockText, timeText } from '../../../../values/time-text.ts'
import { burnMatchMark } from '../burn-text.ts'
import { isBurning } from '../burns.ts'
import { incidentWords, tookText } from '../incident.ts'
import { countsRequests } from '../measured.ts'
import { burnMatchOf, sizedIncident } from '../pending/impact.ts'
import { chatSizeOf } from '../seen.ts'
import { firstSeenAt, seenLengthText } from '../seen-text.ts'
import { type IncidentRecord, lineTexts, type MeasuredRecord, type ReportedRecord, titleOf } from './record.ts'
import { type RowSetting, rowCostText, UNKNOWN_COST } from './row-cost.ts'

export interface IncidentRow {
  readonly record: IncidentRecord
  /** When people or Prometheus first saw it. */
  readonly seenAt: Ms
  /** What they saw, such as "47 minutes", and "30% of users". The length is empty if it has no size. */
  readonly length: string
  readonly details: readonly string[]
  /** That length as a figure, unless it's vague. */
  readonly minutes?: number | undefined
  /** The same with its start, such as "47 minutes, 10 Dec 09:02, 30% of users". */
  readonly when: string
  readonly cost: string
  readonly severity: string | undefined
  readonly title: string | undefined
  /** Its note and its causes. */
  readonly note: string
  readonly causes: readonly string[]
  /** Such as "not counted". */
  readonly marks: readonly string[]
}

type Seen = Pick<IncidentRow, 'seenAt' | 'length' | 'minutes' | 'details' | 'when'>

function seenByPrometheus({ burn, budget }: MeasuredRecord, { clock }: RowSetting): Seen {
  const { from, to, bad, total, isInGap } = burn
  const took = tookText(to - from)
  const length = isInGap ? `time unknown, in a gap of ${took}` : `${took}${isBurning(burn, budget) ? ' so far' : ''}`
  const details = isInGap ? [] : [`${percentText(bad / total)} ${countsRequests(budget) ? 'of requests' : 'down'}`]
  return { seenAt: from, length, details, when: [timeText(from, clock), length, ...details].join(', ') }
}

function seenByPeople(record: ReportedRecord, { clock, budgets }: RowSetting): Seen {
  const { slo, startsAt } = record
  const now = clock.now.epochMilliseconds
  const incident = record.status === 'logged' ? record.incident : sizedIncident(record.update ?? record.origin, now)
  if (!incident) return { seenAt: startsAt, length: '', details: [], when: dayText(startsAt, clock) }
  const { length, start, details } = incidentWords({ ...incident, proposed: undefined }, clock, tookText, slo)
  const vague = chatSizeOf(incident, now)
  const seen = {
    seenAt: vague ? firstSeenAt(vague) : startsAt,
    minutes: vague ? undefined : incidentLength(incident, now) / 60_000,
    length,
    details,
    when: compact([length, start, ...details]).join(', '),
  }
  // Beside the cost that Prometheus measured, a share that was only told would mislead.
  const { size, read } = incident
  const isOverruled = budgets && size && slo?.indicator && (size.isVague || !read?.match?.told)
  return isOverruled ? { ...seen, length: seenLengthText(size) || 'unknown', details: [] } : seen
}

function marksOf(record: IncidentRecord): string[] {
  if (record.status !== 'unconfirmed')
    return compact([record.status === 'logged' && record.stored && 'unconfirmed update'])
  const { origin, slo, counts, update } = record
  return compact([
    slo?.indicator && burnMatchMark(burnMatchOf(origin)),
    counts === 'excluded' && 'not counted',
    update && 'unconfirmed update',
    origin.isElsewhere && 'from another channel',
  ])
}

export function describeIncident(record: IncidentRecord, setting: RowSetting): IncidentRow {
  return {
    record,
    ...(record.status === 'measured' ? seenByPrometheus(record, setting) : seenByPeople(record, setting)),
    cost: rowCostText(record, setting),
    severity: record.incident?.severity ?? undefined,
    title: titleOf(record),
    note: record.incident?.note ?? '',
    causes: CAUSES.flatMap((kind) => lineTexts(record, [kind])),
    marks: marksOf(record),
  }
}

export interface LineOptions {
  /** The list is of one SLO, so only an unconfirmed outage names its service. It may be of another. */
  readonly isOfOneSlo?: boolean | undefined
  /** Outside a list, a U number alone doesn't say that it's unconfirmed. */
  readonly standsAlone?: boolean | undefined
}

const ONLY_MEASURED = 'Only in Prometheus'

function labelOf({ status, ref, name }: IncidentRecord, { isOfOneSlo }: LineOptions): string {
  const isNamed = name !== '' && (!isOfOneSlo || status === 'unconfirmed')
  if (status === 'measured') return isNamed ? `${ONLY_MEASURED}, on ${name}` : ONLY_MEASURED
  return `${ref || 'Unconfirmed'}${isNamed ? ` on ${name}` : ''}`
}

/** The pieces of a line, such as "U3 on shop", "50 minutes, 10 Dec 09:02 (SEV2) · Stuck uploads" and "the disk filled up". */
export function rowParts(row: IncidentRow, options: LineOptions = {}): [label: string, facts: string, reasons: string] {
  const { record, length, minutes, when, severity, title, cost, note, causes, marks } = row
  // A full outage costs its length, which needn't be said twice.
  const isCostNews = ![UNKNOWN_COST, length, `${minutes} minutes`].includes(cost) && !when.includes(`, ${cost} `)
  const facts = compact([
    `${when}${severity ? ` (${severity})` : ''}`,
    title && shortened(title, 80),
    cost && isCostNews && `cost ${cost}`,
    options.standsAlone && record.status === 'unconfirmed' && record.ref && 'unconfirmed',
    ...marks,
  ])
  const reasons = [...new Set(compact([note, ...causes.slice(0, 2)]))].filter((each) => each !== title)
  return [
    labelOf(record, options),
    facts.join(' · '),
    reasons.map((each) => shortened(each.replace(/\.$/, ''), 140)).join('; '),
  ]
}

export function rowLine(row: IncidentRow, options?: LineOptions): string {
  const [label, facts, reasons] = rowParts(row, options)
  return `${label}: ${facts}${reasons && ` – ${reasons}`}`
}

/** The line of an incident that is named outside a list. */
export const incidentAsLine = (record: IncidentRecord, clock: Clock): string =>
  rowLine(describeIncident(record, { clock }), { standsAlone: true })

/** For a button that picks it, such as "#3 on shop: 50 minutes, 10 Dec 09:02". */
export const choiceLabel = (record: ReportedRecord, clock: Clock): string =>
  `${record.status === 'unconfirmed' && record.ref ? 'Unconfirmed ' : ''}${labelOf(record, {})}: ${seenByPeople(record, { clock }).when}`

export const TABLE_HEAD = ['Outage', 'Day', 'Service', 'Length', 'Cause', 'Budget used']

function outageCell({ record, title, note, severity, marks }: IncidentRow, zone: string): string {
  if (record.status === 'measured')
    return `${ONLY_MEASURED}${record.burn.isInGap ? '' : `, from ${clockText(record.startsAt, zone)}`}`
  const remarks = compact([severity, ...(record.status === 'logged' ? marks : [])]).join(', ')
  return compact([record.ref, shortened(title ?? note, 140), remarks && `(${remarks})`]).join(' ')
}

/** The cells under `TABLE_HEAD`. */
export const rowCells = (row: IncidentRow, zone: string): string[] => [
  outageCell(row, zone),
  dateText(row.record.startsAt, zone),
  row.record.name,
  [row.length, ...row.details].join(', '),
  capitalized(shortened(row.causes[0] ?? '', 200)),
  row.cost,
]
