// Finds the copies of an outage: what the watches of several teams have each read from one message, at overlapping times.
//
// Each team keeps its own rows, so copies are only joined where they're read.

import type { Context } from '../../../declarations/context.ts'
import { withoutCopies } from '../../../store/action-copies.ts'
import { messagesOf } from '../../../store/line-sources.ts'
import type { ReviewLine, SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { placeOf } from '../../../values/slo-names.ts'
import { loadSlos, withStore } from '../../slo/command-context.ts'
import { sharesTimeWith } from '../../slo/same-outage.ts'
import { loadListed, loadUnloggedHistory } from './channel.ts'
import { loadReview } from './load.ts'
import { affectedService, incidentKeys, NO_SUBJECT, type Review } from './review.ts'

/** An outage in a team's record. An unconfirmed one has the key of its review, and a logged one its number. */
export interface TeamOutage {
  readonly place: string
  readonly review: string | undefined
  readonly incident: Incident
}

const keyOfReview = ({ place, incident, review }: ReviewLine): string => `${place} ${incident ?? review}`

/** These lines rest on the messages that tell of their outage. A title alone may only rest on one about its own service. */
async function loadWatchedLines(slos: readonly SloRow[], context: Context): Promise<ReviewLine[]> {
  const places = [...new Set(slos.map(({ place }) => place))]
  return places[1] ? withStore(context, ({ reviews }) => reviews.watchedLines(context.asker.workspace, places)) : []
}

/** The groups of two or more that are copies of each other. */
export async function groupCopies<T>(
  all: readonly T[],
  describe: (each: T) => TeamOutage,
  slos: readonly SloRow[],
  context: Context,
): Promise<T[][]> {
  const lines = Map.groupBy(await loadWatchedLines(slos, context), keyOfReview)
  const told = all.flatMap((each) => {
    const outage = describe(each)
    const messages = lines.get(`${outage.place} ${outage.review ?? outage.incident.number}`)?.flatMap(messagesOf) ?? []
    return [...new Set(messages)].map((message) => ({ each, message, ...outage }))
  })
  const groups = new Map<T, T[]>()
  for (const ofMessage of Map.groupBy(told, ({ message }) => message).values())
    for (const one of ofMessage) {
      const copies = ofMessage.filter(
        ({ place, incident }) => place !== one.place && sharesTimeWith(incident, one.incident),
      )
      const group = [...new Set([one, ...copies].flatMap(({ each }) => groups.get(each) ?? [each]))]
      for (const each of group) groups.set(each, group)
    }
  return [...new Set(groups.values())].filter((group) => group.length > 1)
}

async function loadCopy(line: ReviewLine, slos: readonly SloRow[], context: Context): Promise<Review | undefined> {
  const { workspace, place, incident: number, review } = line
  if (number === null) {
    const outage = (await loadUnloggedHistory(context)).find((each) => each.toldIn === place && each.review === review)
    return outage && !outage.isDismissed ? loadListed(outage, context) : undefined
  }
  const row = await withStore(context, (store) => store.slos.incident(workspace, place, number))
  const slo = row?.removed === 0 && slos.find(({ id }) => id === row.slo)
  return slo ? loadReview({ ...NO_SUBJECT, slo: slo.name, incidents: [number] }, { ...context, thread: {} }) : undefined
}

const sameWords = ({ kind, text, happenedAt }: ReviewLine): string => `${kind} ${happenedAt} ${text.toLowerCase()}`
/** An incident's id has to be unique in its review. */
const ID_STEP = 1e12

function joined(review: Review, copies: readonly Review[]): Review {
  const added = copies.flatMap((copy, at) =>
    copy.incidents.map((each) => ({
      ...each,
      id: each.id + Math.sign(each.id) * ID_STEP * (at + 1),
      service: affectedService(copy, each),
    })),
  )
  const all = withoutCopies([review, ...copies].flatMap(({ lines }) => lines))
  const lines = all.filter(
    (line) => line.kind === 'action' || line === all.find((other) => sameWords(other) === sameWords(line)),
  )
  return { ...review, lines, incidents: [...review.incidents, ...added].sort((a, b) => a.startsAt - b.startsAt) }
}

/** Another team's review together with all its copies that may be seen here, unless this channel has one of its own. It's only for reading. */
export async function withCopies(review: Review, context: Context): Promise<Review> {
  const here = placeOf(context.asker)
  const team = review.slo?.place
  if (team === undefined || team === here) return review
  const slos = await loadSlos(context)
  const lines = await loadWatchedLines(slos, context)
  const keys = [
    `${team} ${review.key.review}`,
    ...incidentKeys(review).map(({ place, number }) => `${place} ${number}`),
  ]
  const messages = new Set(lines.filter((line) => keys.includes(keyOfReview(line))).flatMap(messagesOf))
  const alike = lines.filter((line) => line.place !== team && messagesOf(line).some((each) => messages.has(each)))
  const others = [...new Map(alike.map((line) => [keyOfReview(line), line])).values()]
  if (others.length === 0 || others.some(({ place }) => place === here)) return review
  const isAtOnce = (copy: Review): boolean =>
    copy.incidents.some((one) => review.incidents.some((other) => sharesTimeWith(one, other)))
  const copies = await Promise.all(others.map((line) => loadCopy(line, slos, context)))
  return joined(
    review,
    copies.filter((copy): copy is Review => copy !== undefined && isAtOnce(copy)),
  )
}
