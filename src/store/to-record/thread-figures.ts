// Gives rows to the outages that only their thread had. Up to 1.2, it held the figures of a review that wasn't logged.

import { KEPT_MS, type Old, type OldOutage, type OldSubject, reviewName } from './old.ts'

type ThreadRow = Old['threads'][number]

export interface OldThread {
  readonly version?: number
  readonly subject?: OldSubject
  readonly calculation?: object
  readonly result?: object
  readonly term?: object
  readonly practice?: object
}

/** A damaged row counted as empty. */
export function parseThread(json: string): OldThread {
  try {
    return JSON.parse(json) ?? {}
  } catch {
    return {}
  }
}

const FIRST_PART = -1

/** A review that its channel didn't list only counted in its thread. */
function unlistedRow({ workspace, place, thread, at }: ThreadRow, review: string, subject: OldSubject): OldOutage {
  return {
    workspace,
    place,
    thread,
    review,
    kind: 'review',
    part: 0,
    state: 'open',
    subject: '',
    audience: 'thread',
    toldBy: 'unknown',
    isCounted: 1,
    isLasting: 0,
    listedAt: at,
    changedAt: at,
    number: null,
    numberedIn: null,
    alias: null,
    listing: { subject, zone: subject.zone ?? subject.firstZone ?? 'UTC' },
  }
}

/** Adds the rows that schema 29 would have written once somebody went on in the thread. */
export function withThreadFigures(old: Old): Old {
  const withRows = new Set(old.everUnlogged.map(({ place, review }) => reviewName(place, review)))
  const listed = Map.groupBy(old.outages, ({ place, review }) => reviewName(place, review))
  const withFacts = new Set(
    old.lines.filter(({ kind }) => kind === 'facts').map(({ place, review }) => reviewName(place, review)),
  )
  const figured = new Set<OldOutage>()
  const added: OldOutage[] = []
  const parts: Old['unlogged'] = []
  for (const thread of old.threads) {
    const { workspace, place, at } = thread
    const { subject = {} } = parseThread(thread.question)
    const { review, told = [] } = subject
    const name = reviewName(place, review ?? '')
    if (review === undefined || withRows.has(name) || old.lastUsedAt - at > KEPT_MS) continue
    if (told.length === 0 && !withFacts.has(name)) continue
    withRows.add(name)
    const row = listed.get(name)?.[0] ?? unlistedRow(thread, review, subject)
    if (!listed.has(name)) added.push(row)
    if (told.length === 0) continue
    figured.add(row)
    parts.push({
      workspace,
      place,
      review,
      at,
      number: FIRST_PART,
      service: null,
      target: null,
      outages: JSON.stringify(told),
      removed: 0,
      revision: 1,
      history: '[]',
      changedAt: null,
      sloId: null,
    })
  }
  const outages = [...old.outages, ...added].map((row) => (figured.has(row) ? { ...row, part: FIRST_PART } : row))
  return { ...old, outages, unlogged: [...old.unlogged, ...parts] }
}
