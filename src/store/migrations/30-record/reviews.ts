// Gathers the incidents and lines of one outage into a review. Schema 29 tied them together by keys, numbers and messages.

import type { Entry, Review } from '../../record.ts'
import type { Ms } from '../../schema.ts'
import { messagesOf, withCopies } from './copies.ts'
import { CONVERTED, type Incident, idFor } from './logged.ts'
import { loggedName, type Old, type ReviewLine, reviewName } from './old.ts'
import { expiryOf } from './unconfirmed.ts'

/** The id of the review that has a name of old.ts. */
export type ReviewIds = (name: string) => string

const nameOfLine = ({ place, review, incidentPlace, incident }: ReviewLine): string =>
  incidentPlace === null || incident === null ? reviewName(place, review) : loggedName(incidentPlace, incident)

const overlap = (a: Incident, b: Incident): boolean =>
  a.startsAt < (b.endsAt ?? Infinity) && b.startsAt < (a.endsAt ?? Infinity)

/** Teams' outages are one if they overlap, and their title, cause or fix comes from the same message. */
function copiesIn({ lines }: Old, incidents: readonly Incident[]): [string, string][] {
  const byName = Map.groupBy(
    incidents.filter(({ isRemoved }) => !isRemoved),
    ({ review }) => review,
  )
  const telling = lines.filter(({ kind, removed }) => !removed && ['title', 'cause', 'fix'].includes(kind))
  const sourced = telling.flatMap((line) => messagesOf(line).map((message) => ({ message, line })))
  const areCopies = (a: ReviewLine, b: ReviewLine): boolean =>
    a.place !== b.place &&
    (byName.get(nameOfLine(a)) ?? []).some((one) => byName.get(nameOfLine(b))?.some((other) => overlap(one, other)))
  return [...Map.groupBy(sourced, ({ message }) => message).values()].flatMap((all) =>
    all.flatMap((a) =>
      all.flatMap((b): [string, string][] =>
        areCopies(a.line, b.line) ? [[nameOfLine(a.line), nameOfLine(b.line)]] : [],
      ),
    ),
  )
}

export function reviewIds(old: Old, incidents: readonly Incident[]): ReviewIds {
  const parents = new Map<string, string>()
  function rootOf(name: string): string {
    let root = name
    while (parents.has(root)) root = parents.get(root) as string
    return root
  }
  function join(one: string, other: string): void {
    if (rootOf(one) !== rootOf(other)) parents.set(rootOf(other), rootOf(one))
  }
  for (const line of old.lines) if (line.review) join(reviewName(line.place, line.review), nameOfLine(line))
  for (const { place, number, outage } of old.incidents)
    if (outage) join(reviewName(place, outage), loggedName(place, number))
  const numbers = new Map(old.numbers.map((each) => [loggedName(each.place, each.number), each]))
  for (const { place, review, numberedIn, number, state } of old.outages) {
    const { incidentPlace, incident } = numbers.get(loggedName(numberedIn ?? '', number ?? 0)) ?? {}
    if (state === 'logged' && incidentPlace && incident)
      join(reviewName(place, review), loggedName(incidentPlace, incident))
  }
  for (const [one, other] of copiesIn(old, incidents)) join(one, other)
  return (name) => idFor('review', rootOf(name))
}

/** @param incidents with their reviews' ids */
export function convertReviews(old: Old, incidents: readonly Incident[], idOf: ReviewIds): Review[] {
  const rows = Map.groupBy(old.outages, ({ place, review }) => idOf(reviewName(place, review)))
  const lines = Map.groupBy(old.lines, (line) => idOf(nameOfLine(line)))
  const ofReview = Map.groupBy(incidents, ({ review }) => review)
  const sharing = Map.groupBy(
    old.incidents.filter(({ linesFrom }) => linesFrom),
    ({ place, number }) => idOf(loggedName(place, number)),
  )
  return [...new Set([...ofReview.keys(), ...lines.keys()])].map((id) => {
    const row = rows.get(id)?.[0]
    const line = lines.get(id)?.[0]
    const incident = ofReview.get(id)?.[0]
    const place = row?.place ?? line?.place ?? incident?.toldIn ?? ''
    const own = lines.get(id)?.filter((each) => each.place === place && !each.removed) ?? []
    const privateOf = (): string | null => (line?.kind === 'unsorted' ? null : (line?.privateTo ?? null))
    const ofRow = row?.audience === 'thread' && row.toldBy !== 'guests' ? row.thread : null
    const privateThread = row ? ofRow : privateOf()
    const sloZone = old.slos.find((slo) => slo.id === incident?.slo)?.zone
    return {
      ...{ workspace: old.workspace, place, id },
      thread: privateThread || row?.listing.origin?.thread || row?.thread || null,
      isPrivate: Boolean(privateThread),
      zone:
        own.findLast(({ kind }) => kind === 'zone')?.text ??
        row?.listing.zone ??
        own.find(({ zone }) => zone)?.zone ??
        sloZone ??
        'UTC',
      link: row?.listing.link ?? null,
      sharedWith: sharing.get(id)?.find(({ linesFrom }) => linesFrom === place)?.place ?? null,
    }
  })
}

/** A line keeps its number, unless another of its review has it already. */
function withOwnNumbers(lines: readonly Entry[]): Entry[] {
  return [...Map.groupBy(lines, ({ review, kind }) => `${review} ${kind}`).values()].flatMap((ofKind) => {
    const taken = new Set<number>()
    let last = Math.max(...ofKind.map(({ number }) => number))
    return ofKind.map((line) => {
      const number = taken.has(line.number) ? ++last : line.number
      taken.add(number)
      return { ...line, number }
    })
  })
}

function convertLine(line: ReviewLine): Omit<Entry, 'review' | 'addedAt' | 'expiresAt'> {
  const { workspace, place, kind, number, text, role, setBy } = line
  const { privateTo = null, sharedWith = null, owner = null, due = null, ticket = null } = line
  const { author = null, link = null, reading = null, remindedOf = null } = line
  return {
    ...{ workspace, place, id: `${CONVERTED}${line.id}`, privateTo, sharedWith },
    ...{ kind, number, text, role, owner, due, ticket, author, link, reading, setBy, remindedOf },
    // A detection with a text stood for "nobody knows", and its time only found its incident.
    happenedAt: kind === 'detected' && text !== '' ? null : line.happenedAt,
    ...{ isDone: line.done === 1, isWorded: line.isWorded === 1, isRemoved: line.removed === 1 },
  }
}

/** The zone is on the review now, and the facts are its incident's figures. */
export function convertLines(old: Old, incidents: readonly Incident[], idOf: ReviewIds): Entry[] {
  const lasting = old.outages.filter(({ isLasting, isCounted }) => isLasting === 1 && isCounted)
  const lastingNames = new Set(lasting.map(({ place, review }) => reviewName(place, review)))
  const byName = Map.groupBy(old.lines, nameOfLine)
  const toldAt = new Map(incidents.map((each) => [each.review, each.toldAt]))
  function expiryOfLine(line: ReviewLine): Ms {
    const name = nameOfLine(line)
    if (line.at === null || (!line.privateTo && lastingNames.has(name))) return Infinity
    return expiryOf(line.at, line.kind === 'unsorted' ? [] : (byName.get(name) ?? []))
  }
  function merged(
    line: ReviewLine,
    copies: readonly ReviewLine[],
    review: string,
  ): Entry & { readonly teams: string | null } {
    const all = [line, ...copies]
    const expiresAt = Math.max(...all.map(expiryOfLine))
    return {
      ...convertLine(line),
      review,
      teams: copies.length > 0 ? ` ${copies.map(({ place }) => place).join(' ')} ` : null,
      remindedOf: all.find(({ remindedOf, due }) => remindedOf === due)?.remindedOf ?? null,
      addedAt: line.at ?? toldAt.get(review) ?? 0,
      expiresAt: expiresAt === Infinity ? null : expiresAt,
    }
  }
  const lines = old.lines.filter(({ kind }) => kind !== 'zone' && kind !== 'facts')
  const byReview = [...Map.groupBy(lines, (line) => idOf(nameOfLine(line)))]
  return withOwnNumbers(
    byReview.flatMap(([review, all]) => [...withCopies(all)].map(([line, copies]) => merged(line, copies, review))),
  )
}
