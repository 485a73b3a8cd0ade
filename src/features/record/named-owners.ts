// Turns an owner's typed name into a person, if it fits exactly one who can read the action.
//
// The platform is asked before a change's transaction begins, and none of its answer is stored but that person's id.

import { isWorkspaces, type Row } from '../../core/access/rules.ts'
import type { Person } from '../../core/platform/people.ts'
import { hasMention, mention } from '../../lib/format/mentions.ts'
import { ownerField, ownersOf } from '../../lib/format/owners.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { isAsRead, readingOf, wordedDigest } from '../../store/entries.ts'
import { placeStates } from '../../store/queries/place-states.ts'
import type { Edit, Entry } from '../../store/record.ts'
import type { Reader } from './reader.ts'

/** A change and its confirmation ask about the same names, and shouldn't both wait for a silent platform. */
const askedFor = cachePerObject((_now: Temporal.Instant) => new Map<string, Promise<readonly Person[] | undefined>>())

/** Any full member can open a public channel, also one that keeps its record to itself. */
async function isOpenToMembers(row: Row, { viewer, workspace, store }: Reader): Promise<boolean> {
  if (isWorkspaces(viewer, row)) return true
  if (row.privateTo) return false
  return (await store.use(placeStates).find({ workspace, place: row.place }))?.visibility === 'public'
}

/**
 * Everybody who can read the row and goes by that name. It's empty unless the platform gives them all in time.
 * A guest finds nobody, since they could search the workspace's people that way.
 */
export async function findPeople(
  typed: string,
  row: Row,
  reader: Reader,
  patienceMs?: number,
): Promise<readonly Person[]> {
  const { channels, asker } = reader.context
  const name = typed.replace(/^@/, '').replace(/\s+/g, ' ').trim()
  if (name === '' || hasMention(name)) return []
  if (!channels?.peopleNamed || reader.viewer.role !== 'member') return []
  const readers = { place: row.privateTo ?? row.place, isOpen: await isOpenToMembers(row, reader) }
  const asked = askedFor(asker.now)
  const key = JSON.stringify([reader.workspace, name, readers])
  if (!asked.has(key)) asked.set(key, ifAnswered(channels.peopleNamed(reader.workspace, name, readers), patienceMs))
  return (await asked.get(key)) ?? []
}

/** All the names of somebody whom a typed name has just found. The platform may show them by another one than was typed. */
export async function foundNamesOf(person: string, { context }: Reader): Promise<readonly string[]> {
  const found = await Promise.all(askedFor(context.asker.now).values())
  return found.flat().find((each) => each?.id === person)?.names ?? []
}

/** An action's `owner`, with a mention for each name that fits one person. */
export async function resolveOwners(
  action: Row & { readonly owner?: string | null | undefined },
  reader: Reader,
  patienceMs?: number,
): Promise<string | null> {
  const owners = ownersOf(action).map(async (owner) => {
    const [only, other] = await findPeople(owner, action, reader, patienceMs)
    return only && !other ? mention(only.id) : owner
  })
  return ownerField(await Promise.all(owners))
}

/**
 * The entry with mentions in place of its owners' typed names. If a model wrote it and nobody has edited it, its digest is renewed.
 * Otherwise it would count as edited, so no later reading could correct it, and no deleted message would erase it.
 */
export async function withOwnersResolved(entry: Entry, reader: Reader, patienceMs?: number): Promise<Entry> {
  const owner = await resolveOwners(entry, reader, patienceMs)
  if (owner === entry.owner) return entry
  const resolved = { ...entry, owner }
  if (!isAsRead(entry)) return resolved
  return { ...resolved, reading: JSON.stringify({ ...readingOf(entry), digest: wordedDigest(resolved) }) }
}

/** The same edits, with people in place of the names that they give. */
export function withPeople(edits: readonly Edit[], reader: Reader): Promise<Edit[]> {
  const resolved = edits.map(async (edit): Promise<Edit> => {
    if (edit.kind !== 'line' || !edit.after?.owner || edit.after.owner === edit.before?.owner) return edit
    return { ...edit, after: await withOwnersResolved(edit.after, reader) }
  })
  return Promise.all(resolved)
}
