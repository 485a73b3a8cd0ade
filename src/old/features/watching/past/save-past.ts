// Saves what was found in past talk. It may add to the record, but only changes what it has itself read from earlier messages.

import {
  type Findings,
  lastSourceAt,
  type TalkLine,
  type TalkOutage,
} from '../../../../assistant/talk/reading/items.ts'
import { sharePhase } from '../../../../assistant/talk/reading/told-phase.ts'
import type { Heard } from '../../../../assistant/watching/team.ts'
import { readingOf, sourcesOf } from '../../../../store/line-sources.ts'
import type { PastStep } from '../../../../store/past-readings.ts'
import type { Ms, OutageRow, ReviewLine } from '../../../../store/schema.ts'
import type { Writes } from '../../../store/reviews.ts'
import { listingColumns, parseListing } from '../../slo/pending/listing.ts'
import { planLines } from '../../talk-reader/plan-lines.ts'
import { planOutages } from '../../talk-reader/plan-outages.ts'
import type { RecordOutage, TalkRecord } from '../../talk-reader/record.ts'
import { saveFindings } from '../../talk-reader/save-findings.ts'
import type { Team } from '../channels.ts'
import { asWatchedWrites } from '../watched-writes.ts'

export const isPastLine = (line: ReviewLine | undefined): boolean =>
  line !== undefined && readingOf(line).past !== undefined

const storedLine = (id: string | number, { entries }: TalkRecord): ReviewLine | undefined =>
  entries.flatMap(({ rows }) => rows.lines).find((line) => `${line.id}` === `${id}`)

function protect(outage: RecordOutage, { list }: TalkRecord): RecordOutage {
  const { holder, told, mark } = outage
  const isOwn = holder === 'reading' && list.some(({ key, isPast }) => isPast && key === told?.review.key.review)
  return { ...outage, mayLackPhase: false, since: isOwn && mark ? mark.at : Infinity }
}

function withoutStaleTitle(found: TalkOutage, { outages }: TalkRecord): TalkOutage {
  const isSame = ({ id, slo, phases }: RecordOutage): boolean =>
    id === found.id || (slo === found.slo && sharePhase(phases, found.phases))
  const isStale = outages.some((known) => isSame(known) && known.title && known.since >= lastSourceAt(found))
  return isStale ? { ...found, title: undefined } : found
}

/** Whoever has dismissed or removed an outage could know all its past talk, even if that makes it longer. */
function isDismissed({ slo, phases }: TalkOutage, { outages, gone }: TalkRecord): boolean {
  const same = [...outages, ...gone].filter(
    (each) => (each.slo === slo || !each.slo || !slo) && sharePhase(each.phases, phases),
  )
  return same.length > 0 && same.every(({ holder }) => holder === 'gone')
}

function isNews(found: TalkLine, record: TalkRecord): boolean {
  const stored = storedLine(found.id, record)
  return !stored || (isPastLine(stored) && sourcesOf(stored).every(({ at }) => at < lastSourceAt(found)))
}

function markLine(line: ReviewLine, { entries, list }: TalkRecord): ReviewLine {
  if (!line.reading) return line
  const isKnown = entries.some(({ review }) => review.key.review === line.review)
  const isOfOther = isKnown && !list.some(({ key, isPast }) => isPast && key === line.review)
  return { ...line, reading: JSON.stringify({ ...readingOf(line), past: isOfOther ? 'added' : 'found' }) }
}

/** Without a reminder, it gets no card until new talk changes it. */
function markRow(row: OutageRow, { list }: TalkRecord): OutageRow {
  const isPast = list.every((each) => each.key !== row.review || each.isPast) || undefined
  return { ...row, ...listingColumns({ ...parseListing(row), isPast }), remindAt: undefined }
}

function asPastWrites({ listed = [], added = [], lines = [], ...writes }: Writes, record: TalkRecord): Writes {
  // A finding also closes any action that has the same words, and that may be a later one.
  const own = lines.filter(({ id, kind }) => kind !== 'action' || isPastLine(storedLine(id, record)))
  return {
    ...writes,
    listed: listed.map((row) => markRow(row, record)),
    added: added.map((line) => markLine(line, record)),
    lines: own.map((line) => markLine(line, record)),
    shared: (writes.shared ?? []).filter(({ id }) => own.some((line) => line.id === id)),
  }
}

export interface ReadPart {
  readonly findings: Findings
  readonly said: readonly Heard[]
  /** The times around which the model was shown the record. */
  readonly near: readonly Ms[]
  readonly step: PastStep
  /** Rejects if the part may no longer be saved. */
  check(): Promise<void>
}

/** Saves a part's findings and the reading's progress in one transaction. */
export async function savePast({ findings: given, said, near, step, check }: ReadPart, team: Team): Promise<void> {
  function makePlan(stored: TalkRecord) {
    const record = { ...stored, outages: stored.outages.map((each) => protect(each, stored)) }
    const findings = {
      outages: given.outages
        .filter((each) => !isDismissed(each, record))
        .map((each) => withoutStaleTitle(each, record)),
      lines: given.lines.filter((each) => isNews(each, record)),
    }
    const plan = planOutages(record, findings, { thread: '', orderedAt: step.seen.orderedAt })
    planLines(plan, findings, undefined, false)
    async function amend(writes: Writes): Promise<Writes> {
      await check()
      return { ...asPastWrites(asWatchedWrites(writes, findings, plan, said, team), record), past: step }
    }
    return { plan, amend, result: undefined }
  }
  await saveFindings(given, team.context, makePlan, near)
}
