// An outage in a public channel such as #inc-orders also counts in the channel of the SLO orders, however private that is.
//
// Nothing may flow back, so that channel gets an incident of its own, with only the figures and a link. It follows the first one until
// somebody touches it.

import { mayBeOfIncident, namesWhole } from '../core/platform/history.ts'
import type { Edit, Incident, Review } from '../store/record.ts'
import { NO_TEXT_FIELDS, type SloRow } from '../store/schema.ts'
import type { Reader } from './reader.ts'

const copyId = (id: string): string => `${id}-named`

/** Whether no SLO's channel counts it by itself. */
const staysHere = ({ audience, isLogged, isRemoved, counts }: Incident): boolean =>
  audience === 'place' && !isLogged && !isRemoved && counts === 'yes'

/** The only SLO that the channel's name has, or else that the outage's service has. */
function namesakeOf(
  { slo: id, service }: Pick<Incident, 'slo' | 'service'>,
  channel: string,
  all: readonly SloRow[],
): SloRow | undefined {
  const told = all.find((slo) => slo.id === id)
  const found = [service ?? told?.name ?? '', channel].map((text) => all.filter(({ name }) => namesWhole(text, name)))
  return found.find(({ length }) => length === 1)?.[0]
}

function newCopy(incident: Incident, slo: SloRow, review: Pick<Review, 'zone' | 'link'>): Edit[] {
  const { workspace, place } = slo
  const id = copyId(incident.id)
  const copy: Incident = {
    ...incident,
    id,
    review: id,
    place,
    number: 0,
    slo: slo.id,
    service: null,
    objective: null,
    toldIn: place,
    thread: null,
    toldBy: 'model',
    author: '',
    ...NO_TEXT_FIELDS,
    note: '',
  }
  const story: Review = { workspace, place, id, thread: null, isPrivate: false, sharedWith: null, ...review }
  return [
    { kind: 'incident', before: null, after: copy },
    { kind: 'review', before: null, after: story },
  ]
}

/** @param isDismissed the team has removed its copy */
function followingEdit(incident: Incident, copy: Incident, isDismissed: boolean): Edit[] {
  if (copy.toldBy !== 'model' || copy.isLogged || copy.counts !== 'yes' || isDismissed) return []
  const { phases, failed, startsAt, endsAt } = incident
  // Its own channel may log it on an SLO that the team doesn't count.
  const isRemoved =
    incident.isRemoved || incident.counts !== 'yes' || (incident.place === copy.place && incident.slo === copy.slo)
  const after = { ...copy, phases, failed, startsAt, endsAt, isRemoved, isWaived: false }
  return JSON.stringify(after) === JSON.stringify(copy) ? [] : [{ kind: 'incident', before: copy, after }]
}

const isRestored = ({ id }: Incident, edits: readonly Edit[]): boolean =>
  edits.some(({ kind, before }) => kind === 'incident' && before?.id === id && !staysHere(before))

async function incidentCopies(edits: readonly Edit[], channel: string, reader: Reader): Promise<Edit[]> {
  const { workspace, viewer, queries, clock } = reader
  const told = edits.flatMap(({ kind, after }) => (kind === 'incident' && after?.toldIn === viewer.place ? after : []))
  if (told.length === 0) return []
  const copyIds = told.map(({ id }) => copyId(id))
  const [slos, copies, stored] = await Promise.all([
    queries.find('slo', { workspace, removed: 0 }),
    queries.find('incident', { workspace, id: copyIds }),
    queries.find('review', { workspace, id: [...told.map(({ review }) => review), ...copyIds] }),
  ])
  const reviews = [...edits.flatMap(({ kind, after }) => (kind === 'review' && after ? after : [])), ...stored]
  // A review may outlast its copy, and adding it again would fail the whole change.
  const isMissing = ({ kind, after }: Edit): boolean => kind !== 'review' || !stored.some(({ id }) => id === after?.id)
  return told.flatMap((incident) => {
    const copy = copies.find(({ id }) => id === copyId(incident.id))
    if (copy) return followingEdit(incident, copy, copy.isRemoved && !isRestored(incident, edits))
    const slo = staysHere(incident) ? namesakeOf(incident, channel, slos) : undefined
    const link = reviews.find(({ id }) => id === incident.review)?.link ?? null
    return slo ? newCopy(incident, slo, { zone: clock.zone, link }).filter(isMissing) : []
  })
}

/** A sign of trouble holds that channel too, until it's answered in either. */
async function holdCopies({ before, after }: Edit<'hold'>, channel: string, reader: Reader): Promise<Edit[]> {
  const { workspace, viewer, queries } = reader
  const hold = after ?? before
  if (hold?.reason !== 'trouble' || hold.place !== viewer.place || hold.onlyIn !== null) return []
  const id = copyId(hold.id)
  const [copy] = await queries.find('hold', { workspace, id })
  if (copy) return after ? [] : [{ kind: 'hold', before: copy, after: null }]
  const slo =
    after && namesakeOf({ ...hold, service: null }, channel, await queries.find('slo', { workspace, removed: 0 }))
  return slo ? [{ kind: 'hold', before: null, after: { ...hold, id, place: slo.place, slo: slo.id } }] : []
}

/** The edits for other channels that follow from these, which aren't saved yet. */
export async function namesakeEdits(edits: readonly Edit[], reader: Reader): Promise<Edit[]> {
  const holds = edits.filter((edit) => edit.kind === 'hold')
  const mayHaveCopies = holds.length > 0 || edits.some(({ kind }) => kind === 'incident')
  if (!mayHaveCopies || reader.slos.some(({ place }) => place === reader.viewer.place)) return []
  const channel = await reader.context.asker.channelReader?.describe()
  if (channel?.isPrivate !== false || !mayBeOfIncident(channel.name)) return []
  const ofHolds = await Promise.all(holds.map((edit) => holdCopies(edit, channel.name, reader)))
  return [...(await incidentCopies(edits, channel.name, reader)), ...ofHolds.flat()]
}
