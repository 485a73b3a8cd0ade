// Deletes what a watch has found and nobody has logged or changed, with the words of its entries.

import { askToConfirm } from '../../core/ask-first.ts'
import { type Call, withArguments } from '../../core/call.ts'
import { type Reply, text } from '../../core/reply.ts'
import { saveChange } from '../../features/record/change.ts'
import { badNewsFor, findIncidents, type Reader } from '../../features/record/reader.ts'
import { changed, deleted, naming } from '../../features/record/rows.ts'
import { plural } from '../../lib/format/numbers.ts'
import { isAsRead } from '../../store/entry-sources.ts'
import type { Entry, Incident } from '../../store/record.ts'
import { erasing } from '../messages/erase.ts'
import { isReadings } from '../messages/load-record.ts'

export interface Untouched {
  readonly incidents: readonly Incident[]
  /** Those that no other incident needs. */
  readonly entries: readonly Entry[]
}

/** The unconfirmed incidents that a model has found in these channels. */
export const findRead = (places: readonly string[], reader: Reader): Promise<Incident[]> =>
  findIncidents(reader, { toldIn: places, toldBy: 'model', isLogged: false })

export async function findUntouched(own: readonly Incident[], { queries, workspace }: Reader): Promise<Untouched> {
  const reports = await queries.find('entry', { workspace, incident: own.map(({ id }) => id), act: 'report' })
  // A reading that somebody has asked for is logged under their name.
  const isUnasked = ({ id }: Incident): boolean =>
    !reports.some(({ incident, person }) => incident === id && person !== '')
  const found = own.filter((each) => isReadings(each) && isUnasked(each))
  const review = found.map((each) => each.review)
  // Somebody may have worked on it in a channel that the asker can't read.
  const entries = await queries.find('line', { workspace, review, isRemoved: false })
  const incidents = found.filter((each) => entries.every((entry) => entry.review !== each.review || isAsRead(entry)))
  const left = (await queries.find('incident', { workspace, review, isRemoved: false })).filter(
    ({ id }) => !incidents.some((each) => each.id === id),
  )
  return { incidents, entries: entries.filter((entry) => !left.some((each) => each.review === entry.review)) }
}

/**
 * Only those of the asker's own channel, since deleting another team's would give it budget back.
 * @param sources the watched channels, between spaces
 */
export async function findOwnUntouched(sources: string, reader: Reader): Promise<Untouched> {
  const found = await findRead(sources.split(' '), reader)
  return findUntouched(
    found.filter(({ place }) => place === reader.viewer.place),
    reader,
  )
}

/** There's no Undo, so it throws a Refusal that asks for a yes, unless the call has one for that many. */
export async function deleteUntouched({ incidents, entries }: Untouched, call: Call, reader: Reader): Promise<Reply> {
  const outages = plural(incidents.length, 'unconfirmed outage')
  const stays = 'Whatever people have logged or changed stays.'
  if (incidents.length > 0 && call.raw.count !== `${incidents.length}`) {
    const question = `Should I delete ${outages}, and the review entries that I found? That can't be undone. ${stays}`
    throw askToConfirm(question, withArguments(call, { count: `${incidents.length}` }))
  }
  // Nobody has said that these weren't outages, so they expire, and a later reading may find them again.
  const removed = { isRemoved: true, expiresAt: reader.now }
  const edits = [
    ...incidents.map((each) => naming(['removal'], changed('incident', each, removed))),
    ...(await badNewsFor(reader, incidents)).map((each) => deleted('news', each)),
  ]
  if (edits.length > 0) await saveChange({ edits, summary: `delete ${outages}` }, reader)
  for (const entry of entries) await reader.store.use(erasing).erase(entry, reader.now)
  const answer = { type: 'watch', watching: [] } as Reply['answer']
  return { public: true, blocks: [text(`I've deleted ${outages}. ${stays}`)], answer }
}
