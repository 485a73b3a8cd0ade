// Gathers the incidents and lines of one outage into a review. Schema 29 tied them together by keys, numbers and messages.
//
// If several teams' watches have each taken a line from one message, one of those stays, and belongs to all these teams.

import { type EntrySource, entryDigest, readingOf, sourcesOf, wordKey, wordsIn } from '../../entries.ts'
import type { Entry, Review } from '../../record.ts'
import type { Ms } from '../../schema.ts'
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

/** Whether a line is as a reading has left it. */
const isReadLine = (line: ReviewLine): boolean => readingOf(line).digest === entryDigest(line)

/** Each team's watch has the same key for a message. */
const messageKey = ({ place, at }: EntrySource): string => `${place} ${at}`

export const messagesOf = (line: ReviewLine): string[] =>
  sourcesOf(line).flatMap((source) => (source.place ? messageKey(source) : []))

// Tells which actions are the same: the watches of several teams have each read them from one message.

/** One word in common, such as "alert", says too little. */
const FEWEST_WORDS = 2

/** The action's words that this message has. Those that a person has taken out since don't count. */
function wordsFrom(message: string, action: ReviewLine): string[] {
  const own = wordsIn(action.text).map(wordKey)
  const { words = [] } = sourcesOf(action).find((source) => messageKey(source) === message) ?? {}
  return words.filter((word) => own.includes(word))
}

/** How alike two actions of one message are, from 0 to 2. A model words an action anew for each team, but mostly keeps the message's nouns. */
function likeness(one: ReviewLine, other: ReviewLine, message: string): number {
  if (wordsIn(one.text).join() === wordsIn(other.text).join()) return 2
  const [fewer = [], more = []] = [wordsFrom(message, one), wordsFrom(message, other)].sort(
    (a, b) => a.length - b.length,
  )
  return fewer.length >= FEWEST_WORDS && fewer.every((word) => more.includes(word)) ? fewer.length / more.length : 0
}

/** Returns a function that gives an action's copies among these. Two are copies if each is the other's only best match in its channel. */
function matchCopies(actions: readonly ReviewLine[]): (action: ReviewLine) => ReviewLine[] {
  const told = actions.flatMap((action) =>
    messagesOf(action).map((message) => ({
      action,
      message,
      key: `${message} ${action.owner?.toLowerCase() ?? ''}`,
    })),
  )
  const byKey = Map.groupBy(told, ({ key }) => key)
  const byAction = Map.groupBy(told, ({ action }) => action)
  function bestMatches(action: ReviewLine): ReviewLine[] {
    const scored = (byAction.get(action) ?? [])
      .flatMap(({ key }) => byKey.get(key) ?? [])
      .filter(({ action: other }) => other.place !== action.place)
      .map(({ action: other, message }) => ({ other, score: likeness(action, other, message) }))
      .filter(({ score }) => score > 0)
    return [...Map.groupBy(scored, ({ other }) => other.place).values()].flatMap((ofTeam) => {
      const top = Math.max(...ofTeam.map(({ score }) => score))
      const best = [...new Set(ofTeam.flatMap(({ other, score }) => (score === top ? other : [])))]
      return best.length === 1 ? best : []
    })
  }
  return (action) => bestMatches(action).filter((other) => bestMatches(other).includes(action))
}

/** Two lines can only become one if they agree in all of this, so that no team loses a change. */
function stateOf(line: ReviewLine): string {
  const { kind, happenedAt, role, done, owner, due, ticket } = line
  return JSON.stringify([kind, happenedAt, role, done, owner, due, ticket, messagesOf(line)])
}

/** Each team may have another wording of an action. It's only shown to the others if the watched channel could read it too. */
function areCopies(one: ReviewLine, other: ReviewLine, sameActions: readonly ReviewLine[]): boolean {
  if (one.place === other.place || stateOf(one) !== stateOf(other)) return false
  const isReadAlike = one.sharedWith === other.sharedWith
  if (isReadAlike && wordsIn(one.text).join() === wordsIn(other.text).join()) return true
  // A team that has reworded its copy keeps that.
  return (
    Boolean(one.sharedWith) &&
    sameActions.includes(other) &&
    (isReadAlike || (!other.sharedWith && isReadLine(other)))
  )
}

/**
 * Returns each line that stays, with its copies.
 * @param lines of one review
 */
export function withCopies(lines: readonly ReviewLine[]): Map<ReviewLine, ReviewLine[]> {
  const watched = lines.filter((line) => !line.removed && !line.privateTo && messagesOf(line).length > 0)
  const sameActionsAs = matchCopies(watched.filter(({ kind }) => kind === 'action'))
  const kept = new Map(lines.map((line): [ReviewLine, ReviewLine[]] => [line, []]))
  for (const line of watched) {
    if (!kept.has(line)) continue
    const sameActions = sameActionsAs(line)
    const alike = watched.filter((other) => kept.get(other)?.length === 0 && areCopies(line, other, sameActions))
    const copies = [...new Map(alike.map((copy) => [copy.place, copy])).values()]
    kept.set(line, copies)
    for (const copy of copies) kept.delete(copy)
  }
  return kept
}
