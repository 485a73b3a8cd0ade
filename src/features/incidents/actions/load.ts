// Loads the actions that a list or a name may mean: some SLOs', a channel's, an owner's, or the asker's own from anywhere.

import { mayRead } from '../../../core/access/rules.ts'
import { seesWorkspace } from '../../../core/access/viewer.ts'
import type { Asker } from '../../../core/asker.ts'
import { loadMentionReplacer, namesOf } from '../../../core/people.ts'
import { mention, mentionsIn, personOf } from '../../../lib/format/mentions.ts'
import { ownersOf } from '../../../lib/format/owners.ts'
import { distinctRows } from '../../../lib/lists.ts'
import { ifAnswered } from '../../../lib/runtime/timeout.ts'
import { WORKSPACE } from '../../../store/audience.ts'
import { placeStates } from '../../../store/queries/place-states.ts'
import type { Entry } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import { findPeople } from '../../record/named-owners.ts'
import type { Filter, OfIncidents } from '../../record/queries.ts'
import { findEntries, type Reader } from '../../record/reader.ts'
import { type IncidentsByReview, loadIncidentsOf, seenIncidentsOf } from '../entries/describe.ts'
import type { History } from './history.ts'
import { isSamePerson } from './parse/action.ts'
import { homeOf } from './reminders/schedule.ts'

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

/** Loads the readable actions that belong to no incident. */
export async function loadActionsApart(reader: Reader, filter: Narrowing = {}): Promise<Actions> {
  const { viewer, workspace, queries } = reader
  const actions = await queries.linesApart(viewer, { workspace, kind: 'action', isRemoved: false, ...filter })
  return { actions: distinct(actions.filter((entry) => mayRead(viewer, entry))), incidents: new Map() }
}

/** The readable actions in the reviews of these incidents. */
async function findActionsOf(incidents: OfIncidents, filter: Narrowing, reader: Reader): Promise<Entry[]> {
  const { viewer, workspace, queries } = reader
  const actions = await queries.linesOf(viewer, { workspace, kind: 'action', isRemoved: false, ...filter }, incidents)
  return actions.filter((entry) => mayRead(viewer, entry))
}

/** Each entry once, by its number. */
const distinct = (entries: readonly Entry[]): Entry[] => distinctRows(entries).sort((a, b) => a.number - b.number)

const findWrittenHere = (filter: Narrowing, reader: Reader): Promise<Entry[]> =>
  findEntries(reader, { kind: 'action', place: reader.viewer.place, ...filter })

/** Loads the actions that the channel has to do with: it wrote them, or their incidents are on its SLOs or were reported there. */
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

/** A list of only the channel's SLOs also has its own actions. Any other is the workspace's, and the same in every public channel. */
export const othersFor = (slos: readonly SloRow[], { viewer }: Reader): Others =>
  slos.length > 0 && slos.every(({ place }) => place === viewer.place) ? 'own' : 'all'

/** Loads the actions in the reviews of these SLOs, and any others that are wanted. */
export async function loadActionsOn(
  slos: readonly SloRow[],
  others: Others,
  filter: Narrowing,
  reader: Reader,
): Promise<Actions> {
  if (others === 'all') return loadActions(reader, filter)
  const ids = slos.map(({ id }) => id)
  const [onSlos, writtenHere] = await Promise.all([
    findActionsOf({ slo: ids }, filter, reader),
    others === 'own' ? findWrittenHere(filter, reader) : [],
  ])
  const incidents = await loadIncidentsOf([...onSlos, ...writtenHere], reader)
  // What ties a review to the SLO may be a report that only a closed place has.
  const isCovered = (action: Entry): boolean =>
    seenIncidentsOf(action, incidents, reader).some(({ slo }) => slo !== null && ids.includes(slo))
  return { actions: distinct([...onSlos.filter(isCovered), ...writtenHere]), incidents }
}

/** The earliest first, and those without a day last. */
export const byDueDay = (a: Entry, b: Entry): number =>
  (a.due ?? '9').localeCompare(b.due ?? '9') || a.addedAt - b.addedAt || a.number - b.number

/** Gives a test for whether an owner is the wanted person. Either may be a mention or a typed name, so "Mia" also finds @Mia's actions. */
export async function loadOwnerTest(
  wanted: string,
  actions: readonly Entry[],
  reader: Reader,
): Promise<(owner: string) => boolean> {
  const people = mentionsIn([wanted, ...actions.map(({ owner }) => owner)].join(' ')).filter((id) =>
    personOf(mention(id)),
  )
  const everywhere = { place: reader.viewer.place, sharedWith: WORKSPACE }
  const [names, ...namesakes] = await Promise.all([
    namesOf(reader.context.asker, people),
    ...ownersOf({ owner: wanted }).map((name) => findPeople(name, everywhere, reader)),
  ])
  // Their full name or their handle may have given somebody an action, who is shown by another name.
  const namesakeMentions = namesakes.flat().map(({ id }) => mention(id))
  const nameOf = (who: string): string => names.get(personOf(who) ?? '') ?? who
  function isSame(owner: string, person: string): boolean {
    if (personOf(person) === undefined) return isSamePerson(nameOf(owner), person)
    return personOf(owner) === undefined ? isSamePerson(nameOf(person), owner) : owner === person
  }
  return (owner) =>
    namesakeMentions.includes(owner) || ownersOf({ owner: wanted }).some((person) => isSame(owner, person))
}

/** Keeps the actions of one owner, or of either of two. The empty text stands for nobody. */
export async function ownedBy(wanted: string, actions: readonly Entry[], reader: Reader): Promise<Entry[]> {
  if (wanted === '') return actions.filter(({ owner }) => owner === null)
  const isWanted = await loadOwnerTest(wanted, actions, reader)
  return actions.filter((action) => ownersOf(action).some(isWanted))
}

/** Gives a function that replaces the mentions in these actions' words and owners by names, for use outside the chat. */
export function loadNamer(actions: readonly Entry[], { context }: Reader): Promise<(text: string) => string> {
  const texts = actions.flatMap(({ text, owner }) => [text, owner ?? ''])
  return loadMentionReplacer(context.asker, texts)
}

/** `failed` may pass. With `unknown`, the platform has no way to tell, as for direct messages. */
type Access = 'yes' | 'no' | 'unknown' | 'failed'

/** Asks the platform whether the asker can open a channel or a private thread. */
async function accessTo(home: string, { isIn, canOpen = isIn }: Asker): Promise<Access> {
  if (!canOpen) return 'unknown'
  // The wrapping tells an answer of undefined from no answer.
  const answer = await ifAnswered(canOpen(home).then((isOpen) => ({ isOpen })))
  if (!answer) return 'failed'
  if (answer.isOpen === undefined) return 'unknown'
  return answer.isOpen ? 'yes' : 'no'
}

/** Whether the platform can't say who's in a channel at all, whatever actions there are. */
export async function cannotCheckChannels({ viewer, context: { asker } }: Reader): Promise<boolean> {
  if (!asker.isIn || asker.direct) return false
  return ['failed', 'unknown'].includes(await accessTo(viewer.place, asker))
}

/** Whether the asker can open each of these channels or threads. For several, one request for their own channels saves most others. */
async function loadAccess(homes: readonly string[], asker: Asker): Promise<ReadonlyMap<string, Access>> {
  const joined = homes.length > 1 ? await ifAnswered(asker.ownChannels?.()) : undefined
  const answers = homes.map(async (home) => [home, joined?.has(home) ? 'yes' : await accessTo(home, asker)] as const)
  return new Map(await Promise.all(answers))
}

/**
 * Loads the asker's own actions, also from closed places that they're in, so only a private reply may show them.
 * If the platform can't tell who's in a place, only whoever wrote an action sees it.
 * `isUnchecked` says that an action's place couldn't be checked. A list mustn't show that, since it hints at the action.
 */
export async function loadOwnActions(
  reader: Reader,
  filter: { readonly id: string } | { readonly isDone: false },
): Promise<Actions & { readonly isUnchecked: boolean }> {
  const { workspace, queries, viewer, store } = reader
  const { asker } = reader.context
  const owner = mention(asker.person)
  const owned = await ownedBy(owner, await queries.actionsMaybeOf(owner, { workspace, ...filter }), reader)
  const elsewhere = seesWorkspace(asker) ? owned.filter((action) => !mayRead(viewer, action)) : []
  const access = await loadAccess([...new Set(elsewhere.map(homeOf))], asker)
  const accessOf = (action: Entry): Access | undefined => access.get(homeOf(action))
  const mayShow = (action: Entry): boolean =>
    accessOf(action) === 'yes' || (accessOf(action) === 'unknown' && action.setBy === asker.person)
  const actions = owned.filter((action) => mayRead(viewer, action) || mayShow(action))
  // Somebody else's direct messages have no state, and are none of the asker's business.
  const unsure = elsewhere.filter((action) => accessOf(action) === 'unknown' && !mayShow(action))
  const isUnchecked =
    elsewhere.some((action) => accessOf(action) === 'failed') ||
    (await store.use(placeStates).hasAny(workspace, [...new Set(unsure.map(({ place }) => place))]))
  return { ...(await withIncidents(actions, reader)), isUnchecked }
}
