// Loads the part of a team's record that a reading may be about.

import type { Figures, TalkLine } from '../../../assistant/talk/reading/items.ts'
import { RECORD_DAYS } from '../../../assistant/talk/reading/request.ts'
import { seesChannel } from '../../../core/access/checks.ts'
import { viewerOf } from '../../../core/access/viewer.ts'
import { placeOf } from '../../../core/asker.ts'
import type { Clock } from '../../../core/read/values.ts'
import { compact } from '../../../core/reply.ts'
import { withStore } from '../../../core/with-store.ts'
import { placeKey, slosForReading } from '../../../slos/choose.ts'
import type { Ms, ReviewLine, SloRow } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Context } from '../../declarations/context.ts'
import type { Subject } from '../../declarations/thread.ts'
import type { Store } from '../../store/store.ts'
import { toldOutageOf } from '../review/facts/told-outage.ts'
import { loadReview, readableRecord, readRows } from '../review/record/load.ts'
import { affectedService, NO_SUBJECT } from '../review/record/review.ts'
import { loadSlos } from '../slo/command-context.ts'
import { listAsStored } from '../slo/incidents/as-stored.ts'
import { hasStatus, latestFirst, type ReportedRecord } from '../slo/incidents/record.ts'
import { hasReview, type UnloggedOutage } from '../slo/pending/impact.ts'
import { figuresOfIncident } from './findings.ts'
import type { Entry, RecordOutage, TalkRecord } from './record.ts'
import {
  droppedFacts,
  formerReading,
  outageOfRow,
  outagesOf,
  removedFrom,
  removedOutage,
  withDismissal,
  withUpdate,
} from './record-outages.ts'

/** No request has room for more. */
const MOST = { reviews: 60, withActions: 20 }
const NEAR_MS = 3 * DAY_MS

async function loadEntry(subject: Subject, slos: readonly SloRow[], context: Context, store: Store): Promise<Entry> {
  const loaded = await loadReview(subject, context)
  // Read again, so that the review and its rows are of one moment.
  const rows = await readRows(store, loaded, slos)
  return { rows, review: { ...loaded, ...readableRecord(rows, loaded, context.asker) } }
}

function linesOf({ review }: Entry, outage: string): TalkLine[] {
  return review.lines.flatMap(({ id, kind, text, happenedAt, owner, due, ticket, done, isWorded }): TalkLine | [] => {
    const action = kind === 'action' && { action: { owner, due, ticket, done } }
    const line = { id: `${id}`, outage, kind, text, happenedAt, ...action, isWorded: isWorded === 1 }
    return kind === 'unsorted' ? [] : { ...line, author: '', at: 0, isTicked: true, sources: [] }
  })
}

/** The channel's unconfirmed reviews and its SLOs, with what it takes to load more of them. */
interface Channel {
  readonly listed: readonly UnloggedOutage[]
  readonly slos: readonly SloRow[]
  readonly asker: Context['asker']
  readonly store: Store
}

const loggedSubject = ({ name }: SloRow, number: number): Subject => ({ ...NO_SUBJECT, slo: name, incidents: [number] })
const listedSubject = ({ subject, review }: UnloggedOutage): Subject => ({ ...subject, review })

const subjectOf = (record: ReportedRecord): Subject =>
  record.status === 'logged' ? loggedSubject(record.slo, record.incident.number) : listedSubject(record.origin)

/** The subjects of the reviews near these times, and then those of the latest. */
function subjectsByTime(
  records: readonly ReportedRecord[],
  near: readonly Ms[],
  { listed, asker }: Channel,
): Subject[] {
  const since = asker.now.epochMilliseconds - RECORD_DAYS * DAY_MS
  const own = new Set(listed)
  const all = latestFirst(records.filter((each) => each.status === 'logged' || own.has(each.origin)))
  const nearby = all.filter(({ startsAt }) => near.some((at) => Math.abs(at - startsAt) <= NEAR_MS))
  const latest = all.filter(({ startsAt }) => startsAt >= since)
  return [...nearby.slice(0, MOST.reviews), ...latest.slice(0, MOST.reviews)].map(subjectOf)
}

async function subjectOfLine(line: ReviewLine, { listed, slos, asker, store }: Channel): Promise<Subject | undefined> {
  const { incidentPlace: place, incident: number } = line
  const incident = place && number ? await store.slos.incident(asker.workspace, place, number) : undefined
  const slo = slos.find((each) => each.id === incident?.slo)
  if (slo && number) return loggedSubject(slo, number)
  return listed.filter(({ review }) => review === line.review).map(listedSubject)[0]
}

/** Talk may finish an action of any age, so these reviews are a part of the record too. */
async function subjectsWithOpenActions(channel: Channel): Promise<Subject[]> {
  const { listed, slos, asker, store } = channel
  const keys = listed.map(({ review }) => review)
  const ofLogged = slos.length > 0 ? await store.reviews.openActions({ ...viewerOf(asker), slos }) : []
  const ofListed = await store.outages.lines(placeKey(asker), keys)
  const open = [...ofLogged, ...ofListed].filter(({ kind, done }) => kind === 'action' && !done)
  return compact(await Promise.all(open.slice(-MOST.withActions).map((line) => subjectOfLine(line, channel))))
}

/** The incidents that people have removed from the ledger. */
async function loadRemoved(since: Ms, clock: Clock, { slos, asker, store }: Channel): Promise<RecordOutage[]> {
  const places = [...new Set(slos.map(({ place }) => place))]
  const rows = await Promise.all(places.map((place) => store.slos.removedSince({ ...placeKey(asker), place }, since)))
  return rows.flat().flatMap((row) => {
    const slo = slos.find(({ id }) => id === row.slo)
    // One without a history was taken back by Undo, and is unconfirmed again.
    return slo && row.history !== '[]' ? removedOutage(`#${row.number}`, slo.name, figuresOfIncident(row, clock)) : []
  })
}

/** Whether a review that is loaded already is the subject's. */
const isLoaded = ({ review: key, slo, incidents }: Subject, { review }: Entry): boolean =>
  key === undefined
    ? review.incidents.some((each) => each.number === incidents[0] && affectedService(review, each).slo?.name === slo)
    : key === review.key.review

/** @param near times that the talk is about, however long ago they are */
export async function loadRecord(asked: Context, near: readonly Ms[] = []): Promise<TalkRecord> {
  const { heardReview: _, ...context } = { ...asked, mayReport: false }
  const { asker, thread } = context
  const all = await loadSlos(context)
  const slos = slosForReading(all, placeOf(asker))
  const now = asker.now.epochMilliseconds
  const from = Math.min(now - RECORD_DAYS * DAY_MS, ...near.map((at) => at - NEAR_MS))
  const records = await listAsStored(slos, { from, to: now + 1 }, context)
  const list = records.filter(hasStatus('unconfirmed')).map(({ origin }) => origin)
  const { reviews = [], rows = [] } = Object.groupBy(
    list.filter((each) => !each.isJoined && (hasReview(each) || (each.kind === 'guess' && each.isDismissed))),
    ({ kind, isElsewhere }) => (isElsewhere || kind === 'counted' || kind === 'guess' ? 'rows' : 'reviews'),
  )
  return withStore(context, async (store) => {
    const own = await loadEntry(thread.subject ?? NO_SUBJECT, all, context, store)
    const { clock } = own.review
    const since = Math.min(clock.now.epochMilliseconds - RECORD_DAYS * DAY_MS, ...near) - NEAR_MS
    // A private thread may have members who can't read its channel.
    const ever = !seesChannel(asker) ? { outages: [], facts: [] } : await store.reviews.everRead(placeKey(asker), since)
    const former = compact(ever.outages.map((row) => formerReading(row, clock)))
    const withdrawn = ever.outages.flatMap(({ review, number }) => {
      const outage = former.find(({ id, isWithdrawn }) => isWithdrawn && id === `${review}/${number}`)
      return outage ? { outage, subject: { ...NO_SUBJECT, slo: outage.slo || undefined, review } } : []
    })

    const entries: [Entry, ...Entry[]] = [own]
    const channel = { listed: reviews, slos, asker, store }
    const subjects = [
      ...subjectsByTime(records, near, channel),
      ...(await subjectsWithOpenActions(channel)),
      ...withdrawn.map(({ subject }) => subject),
    ]
    for (const subject of subjects)
      if (!entries.some((entry) => isLoaded(subject, entry)))
        entries.push(await loadEntry(subject, all, { ...context, thread: {} }, store))

    const stored = entries
      .flatMap((entry) => outagesOf(entry, own.review, former, context))
      .map((each) => withDismissal(each, reviews))
    const restorable = withdrawn.flatMap(({ outage, subject }) => {
      const { review } = entries.find((entry) => isLoaded(subject, entry)) as Entry
      const isReplaced = stored.some((each) => each.told?.review === review && each.slo === outage.slo)
      return isReplaced ? [] : { ...outage, since: outage.since - 1, told: toldOutageOf(review) }
    })
    const listedOnly = rows.filter(({ startsAt }) => startsAt >= since).map((row) => outageOfRow(row, clock))
    const outages = [...new Map([...restorable, ...listedOnly, ...stored].map((each) => [each.id, each])).values()].map(
      (each) => withUpdate(each, list, clock),
    )

    const gone = [
      ...former.filter(({ holder }) => holder === 'gone'),
      ...ever.facts.flatMap((line) => droppedFacts(line, clock)),
      ...(await loadRemoved(since, clock, channel)),
      ...removedFrom(own),
    ]

    const firstOf = ({ review }: Entry): string | undefined => outages.find(({ told }) => told?.review === review)?.id
    const startOf = ({ phases: [first] }: Figures): Ms => first?.from ?? Date.parse(first?.day ?? '')
    const counted = listedOnly.find(({ row, holder }) => holder === 'reading' && row?.thread === asker.conversation?.id)
    return {
      slos: slos.map(({ name }) => name),
      sloRows: slos,
      entries,
      list,
      gone,
      clock,
      about: stored.findLast(({ told }) => told?.review === own.review)?.id ?? counted?.id,
      outages: outages.sort((a, b) => startOf(a) - startOf(b)),
      lines: entries.flatMap((entry) => (entry === own || firstOf(entry) ? linesOf(entry, firstOf(entry) ?? '') : [])),
    }
  })
}
