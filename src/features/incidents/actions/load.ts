// Loads the actions that a list or a name may mean: some SLOs', a channel's, or an owner's.

import { mayRead } from '../../../core/access/rules.ts'
import { namesOf } from '../../../core/people.ts'
import { mention, mentionsIn, personOf } from '../../../lib/format/mentions.ts'
import { ownersOf } from '../../../lib/format/owners.ts'
import { WORKSPACE } from '../../../store/audience.ts'
import type { Entry } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import { findPeople } from '../../record/named-owners.ts'
import type { Filter, OfIncidents } from '../../record/queries.ts'
import { findEntries, type Reader } from '../../record/reader.ts'
import { type IncidentsByReview, loadIncidentsOf, seenIncidentsOf } from '../entries/names.ts'
import type { History } from './history.ts'
import { isSamePerson } from './parse/action.ts'

export interface Actions {
  readonly actions: readonly Entry[]
  readonly incidents: IncidentsByReview
}

export interface ShownActions extends Actions {
  readonly history: History
}

const withIncidents = async (actions: readonly Entry[], reader: Reader): Promise<Actions> => ({
  actions,
  incidents: await loadIncidentsOf(actions, reader),
})

type Narrowing = Pick<Filter<'line'>, 'id' | 'review' | 'isDone'>

/** All that fit, of any team. */
export const loadActions = async (reader: Reader, filter: Narrowing): Promise<Actions> =>
  withIncidents(await findEntries(reader, { kind: 'action', ...filter }), reader)

/** Those that belong to no incident. */
export async function loadActionsApart(reader: Reader, filter: Narrowing = {}): Promise<Actions> {
  const { viewer, workspace, queries } = reader
  const all = await queries.linesApart(viewer, { workspace, kind: 'action', isRemoved: false, ...filter })
  return { actions: distinct(all.filter((entry) => mayRead(viewer, entry))), incidents: new Map() }
}

async function findActionsOf(incidents: OfIncidents, filter: Narrowing, reader: Reader): Promise<Entry[]> {
  const { viewer, workspace, queries } = reader
  const all = await queries.linesOf(viewer, { workspace, kind: 'action', isRemoved: false, ...filter }, incidents)
  return all.filter((entry) => mayRead(viewer, entry))
}

const distinct = (entries: readonly Entry[]): Entry[] =>
  [...new Map(entries.map((entry) => [entry.id, entry])).values()].sort((a, b) => a.number - b.number)

const findWrittenHere = (filter: Narrowing, reader: Reader): Promise<Entry[]> =>
  findEntries(reader, { kind: 'action', place: reader.viewer.place, ...filter })

/** Those that the channel has to do with: it wrote them, or their incidents are on its SLOs or were reported there. */
export async function loadChannelActions(reader: Reader, filter: Narrowing = {}): Promise<Actions> {
  const { place } = reader.viewer
  const all = await Promise.all([
    findWrittenHere(filter, reader),
    findActionsOf({ place }, filter, reader),
    findActionsOf({ toldIn: place }, filter, reader),
  ])
  return withIncidents(distinct(all.flat()), reader)
}

/** Which actions a list has besides those of its SLOs: none, the channel's own, or all that can be read. */
export type Others = 'none' | 'own' | 'all'

/** A list that names no SLO is the team's, or else the workspace's and the same in every public channel. */
export const othersFor = (slos: readonly SloRow[], { viewer }: Reader): Others =>
  slos.length > 0 && slos.every(({ place }) => place === viewer.place) ? 'own' : 'all'

/** Those of the reviews of these SLOs. No other team's are loaded unless they're wanted. */
export async function loadActionsOn(
  slos: readonly SloRow[],
  others: Others,
  filter: Narrowing,
  reader: Reader,
): Promise<Actions> {
  if (others === 'all') return loadActions(reader, filter)
  const ids = slos.map(({ id }) => id)
  const [onSlos, own] = await Promise.all([
    findActionsOf({ slo: ids }, filter, reader),
    others === 'own' ? findWrittenHere(filter, reader) : [],
  ])
  const incidents = await loadIncidentsOf([...onSlos, ...own], reader)
  // What ties a review to the SLO may be a report that only a closed place has.
  const isCovered = (action: Entry): boolean =>
    seenIncidentsOf(action, incidents, reader).some(({ slo }) => slo !== null && ids.includes(slo))
  return { actions: distinct([...onSlos.filter(isCovered), ...own]), incidents }
}

/** The earliest first, and those without a day last. */
export const byDueDay = (a: Entry, b: Entry): number =>
  (a.due ?? '9').localeCompare(b.due ?? '9') || a.addedAt - b.addedAt || a.number - b.number

/** Gives a test for whether one of these actions' owners is wanted, whether either was mentioned or their name was typed. */
export async function loadOwnerTest(
  wanted: string,
  actions: readonly Entry[],
  reader: Reader,
): Promise<(owner: string) => boolean> {
  const people = mentionsIn([wanted, ...actions.map(({ owner }) => owner)].join(' ')).filter((id) =>
    personOf(mention(id)),
  )
  const everywhere = { place: reader.viewer.place, sharedWith: WORKSPACE }
  const [names, ...found] = await Promise.all([
    namesOf(reader.context.asker, people),
    ...ownersOf({ owner: wanted }).map((name) => findPeople(name, everywhere, reader)),
  ])
  // Their full name or their handle may have given somebody an action, who is shown by another name.
  const called = found.flat().map(({ id }) => mention(id))
  const named = (who: string): string => names.get(personOf(who) ?? '') ?? who
  function isSame(owner: string, person: string): boolean {
    if (personOf(person) === undefined) return isSamePerson(named(owner), person)
    return personOf(owner) === undefined ? isSamePerson(named(person), owner) : owner === person
  }
  return (owner) => called.includes(owner) || ownersOf({ owner: wanted }).some((person) => isSame(owner, person))
}

/** Keeps the actions of one owner, or of either of two. The empty text stands for nobody. */
export async function ownedBy(wanted: string, actions: readonly Entry[], reader: Reader): Promise<Entry[]> {
  if (wanted === '') return actions.filter(({ owner }) => owner === null)
  const isWanted = await loadOwnerTest(wanted, actions, reader)
  return actions.filter((action) => ownersOf(action).some(isWanted))
}
