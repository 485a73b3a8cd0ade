// Gives threads, cards and documents the ids of their reviews.

import type { Db } from '../schema.ts'
import { table } from '../table.ts'
import { loggedName, type Old, reviewName } from './old.ts'
import { type OldThread, parseThread } from './thread-figures.ts'

/** The id of the first review that has one of these names of old.ts. */
export type FindReview = (...names: string[]) => string | undefined

const THREAD_VERSION = 3

/** Its questions, lists and Undo pointed at rows that are gone. An empty `review` says that it was started over. */
function convertThread(stored: OldThread, review: string | undefined): object {
  const { version, subject = {}, calculation, result, term, practice } = stored
  const kept = { version: THREAD_VERSION, review: review ?? (subject.round === undefined ? undefined : '') }
  if (version !== THREAD_VERSION) return kept
  const told = review === undefined ? (subject.told ?? []) : []
  return { ...kept, subject: { zone: subject.zone, told }, calculation, result, term, practice }
}

async function repointThreads(db: Db, { workspace, slos, threads: rows }: Old, find: FindReview): Promise<void> {
  const threads = table(db, 'threads')
  for (const { place, thread, question } of rows) {
    const stored = parseThread(question)
    const { review: key = '', sloId, incidents = [] } = stored.subject ?? {}
    const home = slos.find(({ id }) => id === sloId)?.place ?? place
    const review = find(reviewName(place, key), ...incidents.map((number) => loggedName(home, number)))
    await threads.update({ workspace, place, thread }, { question: JSON.stringify(convertThread(stored, review)) })
  }
}

/** A review has one card in a channel, which is its latest. Any other is due, and then says that it's out of date. */
async function repointCards(db: Db, { workspace }: Old, find: FindReview): Promise<void> {
  const cards = table(db, 'reviewCards')
  const taken = new Set<string>()
  for (const { place, id, names } of await cards.select({ workspace }).orderBy('at', 'desc').execute()) {
    const review = find(...[id, ...names.split('\n')].flatMap((name) => [reviewName(place, name), name]))
    const isFirst = review !== undefined && !taken.has(reviewName(place, review))
    if (isFirst) taken.add(reviewName(place, review))
    const values = isFirst ? { id: review, call: '{}' } : { dueAt: 0 }
    await cards.update({ workspace, place, id }, values)
  }
}

/** A review may have been logged after its document was stored, and then only its lines said as which incident. */
async function repointDocuments(db: Db, { workspace, lines }: Old, find: FindReview): Promise<void> {
  const documents = table(db, 'documents')
  const rows = documents.select({ workspace }).clearSelect().select(['id', 'place', 'review', 'incident'])
  for (const { id, place, review, incident } of await rows.where('review', 'is not', null).execute()) {
    const line = lines.find((each) => each.place === place && each.review === review && each.incident !== null)
    const logged = incident === null && line && { incidentPlace: line.incidentPlace, incident: line.incident }
    await documents.update({ workspace, id }, { review: find(reviewName(place, review ?? '')) ?? review, ...logged })
  }
}

export async function repoint(db: Db, old: Old, find: FindReview): Promise<void> {
  await repointThreads(db, old, find)
  await repointCards(db, old, find)
  await repointDocuments(db, old, find)
}
