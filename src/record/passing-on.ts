// Checks both channels again whenever new words would reach the one that a review's lines are shared with.

import { hasOtherCompany } from '../core/access/viewer.ts'
import { isAsRead, sourcesOf } from '../store/line-sources.ts'
import type { Edit } from '../store/record.ts'
import type { Reader } from './reader.ts'

/** An action's state and day are left out, so that both channels can go on tracking it. */
const WORDS = ['text', 'ticket', 'owner', 'happenedAt'] as const

type SharedEdit = Edit<'line'> & { readonly after: { readonly sharedWith: string } }

/** A watched channel sees the lines that came from there. */
const isSharedWithSource = ({ before, after }: Edit<'line'>): boolean =>
  after !== null && sourcesOf(before ?? after).some(({ place }) => place === after.sharedWith)

export const hasNewWords = ({ before, after }: Edit<'line'>): boolean =>
  after !== null && (!before || WORDS.some((field) => after[field] !== null && after[field] !== before[field]))

function sharesNewWords(edit: Edit, { viewer }: Reader): edit is SharedEdit {
  if (edit.kind !== 'line' || !edit.after?.sharedWith || edit.after.sharedWith === viewer.place) return false
  return (edit.after.place === viewer.place || isSharedWithSource(edit)) && hasNewWords(edit)
}

export async function isPublicNow({ context, viewer }: Reader): Promise<boolean> {
  const facts = await context.asker.channelReader?.describe(viewer.place)
  return facts?.isPrivate === false && !facts.isStale
}

/**
 * A new line stays here, and a corrected one leaves the other channel, if that has another company or this one isn't public any more.
 * Whoever pressed **Share lines** in a private place was told that corrections follow, so those do.
 */
export async function withCheckedSharing(edits: readonly Edit[], reader: Reader): Promise<readonly Edit[]> {
  const shared = edits.filter((edit) => sharesNewWords(edit, reader))
  if (shared.length === 0) return edits
  const { context, queries, workspace } = reader
  const reviews = await queries.find('review', { workspace, id: shared.map(({ after }) => after.review) })
  const isPublic = await isPublicNow(reader)
  const closed = new Set<string>()
  for (const place of new Set(shared.map(({ after }) => after.sharedWith)))
    if (await hasOtherCompany(context.asker, place)) closed.add(place)

  function mayPassOn(edit: SharedEdit): boolean {
    const { before, after } = edit
    // The watch has checked both channels. What a person makes of its words is the team's own.
    if (isSharedWithSource(edit)) return isAsRead(after)
    if (closed.has(after.sharedWith)) return false
    const wasSharedByHand = before !== null && reviews.find(({ id }) => id === after.review)?.sharedWith === null
    return isPublic || wasSharedByHand
  }
  return edits.map((edit) =>
    sharesNewWords(edit, reader) && !mayPassOn(edit) ? { ...edit, after: { ...edit.after, sharedWith: null } } : edit,
  )
}
