// /slo share teams: hands what a public channel has written for a review to all the teams whose SLOs the outage hit.

import { type Call, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { confirmation, Refusal } from '../../core/refusal.ts'
import { type Button, compact, type Reply, text } from '../../core/reply.ts'
import { listText } from '../../format/text.ts'
import { saveChange } from '../../record/change.ts'
import { incidentName } from '../../record/describe.ts'
import { handedTo, mayBeHandedOver, receiversOf } from '../../record/handed-over.ts'
import { openReader, type Reader, sloOf, threadReview } from '../../record/reader.ts'
import { receipt, type Turn } from '../../record/receipt.ts'
import { changed } from '../../record/rows.ts'
import { checkMember } from '../../slos/choose.ts'
import type { Incident, Line } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { findReview, refOf } from '../find.ts'
import { sharingWith } from '../log/sharing.ts'

const NOT_POSSIBLE =
  "I can only share a review from a public channel, with teams whose SLOs are open, and where no other company reads. So I've shared nothing."

const handOverCall = (incident: Incident): Call => sloCall('share', { what: 'teams', incident: refOf(incident) })

const namesOf = (slos: readonly SloRow[]): string => listText(slos.map(({ name }) => name))

interface Teams {
  readonly open: readonly SloRow[]
  readonly closed: readonly SloRow[]
}

/** The other channels' SLOs that the outage hit, by whether they may get lines from here. */
async function teamsHit(incidents: readonly Incident[], reader: Reader): Promise<Teams> {
  const known = incidents.filter(({ isLogged, audience }) => isLogged || audience === 'public')
  const slos = [...new Set(compact(known.map((each) => sloOf(each, reader))))].filter(
    ({ place }) => place !== reader.viewer.place,
  )
  const sharings = await Promise.all(slos.map((slo) => sharingWith(slo, reader)))
  return { open: slos.filter((_, at) => sharings[at]), closed: slos.filter((_, at) => !sharings[at]) }
}

/** Undefined unless a press would share one of these lines of a review. */
export async function handOverButton(
  lines: readonly Line[],
  incidents: readonly Incident[],
  turn: Turn,
): Promise<Button | undefined> {
  const [first] = incidents
  if (!first || !lines.some((line) => mayBeHandedOver(line) && !line.teams && line.sharedWith === null))
    return undefined
  const { open } = await teamsHit(incidents, turn)
  if (open.length === 0) return undefined
  return turn.context.button(`Share with the ${open.length > 1 ? 'teams' : 'team'}`, handOverCall(first))
}

/** A dropped line only goes along if the postmortem rests on it, since nobody could read that without it. */
async function loadOwnLines(review: string, { queries, workspace, viewer: { place } }: Reader): Promise<Line[]> {
  const [lines, postmortems] = await Promise.all([
    queries.find('line', { workspace, review, place }),
    queries.find('postmortem', { workspace, review, place, privateTo: null }),
  ])
  const sources = postmortems.flatMap(({ sources }) => sources.lines)
  return lines.filter((line) => mayBeHandedOver(line) && (!line.isRemoved || sources.includes(line.id)))
}

export async function handOver(incident: string | undefined, context: Context): Promise<Reply> {
  await checkMember(context)
  const turn = await openReader(context)
  const seen = await findReview({ incident }, sloCall('share', { what: 'teams' }), turn)
  const { open, closed } = await teamsHit(seen.incidents, turn)
  const [first] = seen.incidents
  if (!first || open.length + closed.length === 0)
    throw new Refusal('not-here', "This review is on no other team's SLO, so there's nobody to share it with.")
  if (open.length === 0) throw new Refusal('not-here', NOT_POSSIBLE)
  const places = open.map(({ place }) => place)
  const own = await loadOwnLines(seen.review.id, turn)
  if (own.every(({ isRemoved }) => isRemoved))
    throw new Refusal('not-here', "Type that in the review's own thread. The one that I found has no lines here.")
  const edits = own
    .filter((line) => !places.every((place) => receiversOf(line).includes(place)))
    .map((line) => changed('line', line, { teams: handedTo([...receiversOf(line), ...places], line) }))
  if (edits.length === 0) throw new Refusal('changed-since', `I've shared this review with ${namesOf(open)} already.`)
  const summary = `share the review of ${listText(seen.incidents.map((each) => incidentName(each, turn)))} with ${namesOf(open)}`
  // The latest incident may not be the one that they have in mind.
  if (incident === undefined && (await threadReview(turn))?.review.id !== seen.review.id)
    throw confirmation(`Should I ${summary}?`, handOverCall(first))
  const change = await saveChange({ edits, summary }, turn)
  const words = compact([
    `I've shared this channel's part of the review with ${namesOf(open)}, with its actions, its postmortem and later lines.`,
    'If one of those teams shares its reviews, the workspace can read the lines too.',
    closed.length > 0 && `I can't share it with ${namesOf(closed)}.`,
  ])
  return receipt(change, [text(words.join(' '))], { type: 'review-lines', change: 'none', lines: [] }, turn)
}
