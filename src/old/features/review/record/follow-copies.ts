// Keeps other teams' copies of an action in step with it. No other write crosses channels.
//
// Its owner's Done or new day always crosses. Anybody else's, and a new owner, only cross if the other team may read that review
// anyway, and never from a guest. Words, tickets, who made the change and dropping it never cross.

import { mayRead } from '../../../../core/access/rules.ts'
import { asAskerIn, hasOtherCompany, isGuest, viewerOf } from '../../../../core/access/viewer.ts'
import { nobodyIn } from '../../../../core/asker.ts'
import { withStore } from '../../../../core/with-store.ts'
import { mention, personOf } from '../../../../format/mentions.ts'
import { isReadLine, lineDigest, readingOf, sourcesOf, toldAt } from '../../../../store/line-sources.ts'
import { earlier, nextRevisionColumns } from '../../../../store/revisions.ts'
import type { Ms, ReviewLine } from '../../../../store/schema.ts'
import { matchCopies } from '../../../../store/to-record/action-copies.ts'
import { withOwnSources } from '../../../../store/turn-reads.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Writes } from '../../../store/reviews.ts'
import { withSharedReviews } from '../../slo/sharing.ts'

const COLUMNS = ['done', 'due', 'owner'] as const
type Column = (typeof COLUMNS)[number]

/** Who has changed an action. `at` is the time of their message, if a reading has taken the change from it. */
export interface Author {
  readonly person: string | undefined
  readonly at?: Ms | undefined
}

/** An earlier state in a line's history. `copiedFrom` is the id of the copy whose change replaced it. */
type State = Partial<Pick<ReviewLine, Column>> & { readonly copiedFrom?: number }

const statesOf = ({ history }: ReviewLine): State[] => JSON.parse(history)

const differences = (one: ReviewLine, other: ReviewLine): Column[] =>
  COLUMNS.filter((column) => (one[column] ?? null) !== (other[column] ?? null))

const valuesOf = (line: ReviewLine, columns: readonly Column[]): State =>
  Object.fromEntries(columns.map((column) => [column, line[column] ?? null]))

/** Whether the copy's channel could look up this action right now, through its team's shared reviews. */
async function isSharedWith(copy: ReviewLine, action: ReviewLine, context: Context): Promise<boolean> {
  const { asker } = context
  if (await hasOtherCompany(asker, copy.place)) return false
  const reader = await withOwnSources(() =>
    withSharedReviews({ ...context, asker: asAskerIn(nobodyIn(asker, asker.now), copy) }),
  )
  const viewer = viewerOf(reader.asker)
  if (!mayRead(viewer, action)) return false
  // Only the store knows whether a logged incident's SLO is shared.
  return !action.incident || (await withStore(context, ({ reviews }) => reviews.find(viewer, [action.id]))).length > 0
}

/** The columns of an action whose change by this author may reach the copy. */
async function crossing(action: ReviewLine, copy: ReviewLine, { person }: Author, context: Context): Promise<Column[]> {
  const isMember = !person || !(await isGuest(context.asker, person))
  if (isMember && (await isSharedWith(copy, action, context))) return [...COLUMNS]
  return isMember && person && copy.owner === mention(person) ? ['done', 'due'] : []
}

/** The copy with these columns of the action. A reading's change leaves it a reading's line, which older talk can't change back. */
function withValues(copy: ReviewLine, action: ReviewLine, columns: readonly Column[], at: Ms | undefined): ReviewLine {
  const next = { ...copy, ...valuesOf(action, columns) }
  if (at === undefined) return next
  const old = readingOf(copy)
  const digest = isReadLine(copy) ? lineDigest(next) : old.digest
  const hasClosed = columns.includes('done') ? next.done === 1 : old.hasClosed
  return { ...next, reading: JSON.stringify({ ...old, digest, hasClosed, copiedAt: at }) }
}

/** The copy's next revision after `before` has become `after`. Undefined if it stays as it is. */
async function follow(
  copy: ReviewLine,
  [before, after]: readonly [ReviewLine, ReviewLine],
  author: Author,
  context: Context,
): Promise<ReviewLine | undefined> {
  const changed = differences(before, after).filter((column) => differences(copy, after).includes(column))
  if (changed.length === 0 || (author.at ?? Infinity) < toldAt(copy)) return undefined
  const isUndo = statesOf(after).length < statesOf(before).length
  if (isUndo && statesOf(copy).at(-1)?.copiedFrom === after.id && !(await isGuest(context.asker))) return earlier(copy)
  const allowed = await crossing(after, copy, author, context)
  const columns = changed.filter((column) => allowed.includes(column))
  if (columns.length === 0) return undefined
  return {
    ...withValues(copy, after, columns, author.at),
    ...nextRevisionColumns(copy, columns, { copiedFrom: after.id }),
  }
}

/** Whoever has changed a stored action last, as far as its row tells. */
function lastAuthor(action: ReviewLine): Author {
  if (!isReadLine(action)) return { person: action.setBy || undefined }
  const last = sourcesOf(action).find(({ at }) => at === toldAt(action))
  return { person: personOf(last?.by ?? ''), at: toldAt(action) }
}

/** A new action as other teams' copies have it by now, so that a late reading brings back nothing that is done or moved. */
async function caughtUp(added: ReviewLine, others: readonly ReviewLine[], context: Context): Promise<ReviewLine> {
  const asFirstRead = others.map((each) => ({ ...each, ...statesOf(each).find((state) => 'owner' in state) }))
  const ids = matchCopies([added, ...asFirstRead])(added).map(({ id }) => id)
  let line = added
  for (const copy of others.filter(({ id }) => ids.includes(id))) {
    const author = lastAuthor(copy)
    const changed = differences(copy, line).filter((column) => column !== 'done' || copy.done)
    if (changed.length === 0 || (author.at ?? Infinity) <= toldAt(line)) continue
    const allowed = await crossing(copy, line, author, context)
    // Somebody else may have set the day of an action that its owner has closed since.
    const known = allowed.includes('owner') || !copy.done ? allowed : allowed.filter((column) => column === 'done')
    const columns = changed.filter((column) => known.includes(column))
    if (columns.length > 0) line = withValues(line, copy, columns, author.at)
  }
  return line
}

const isWatchedAction = (line: ReviewLine): boolean =>
  line.kind === 'action' && !line.removed && sourcesOf(line).some(({ place }) => place)

/**
 * Adds to a review's writes what they mean for other teams' copies of its actions.
 * @param authorOf who has changed a line, which is the asker by default
 */
export async function withCopiesInStep(
  writes: Writes,
  context: Context,
  authorOf: (line: ReviewLine) => Author = () => ({ person: context.asker.person }),
): Promise<Writes> {
  const { lines = [], added = [] } = writes
  if (![...lines, ...added].some(isWatchedAction)) return writes
  const written = new Map(lines.map((line) => [line.id, line]))
  const loadOthers = (line: ReviewLine) => withStore(context, ({ actions }) => actions.fromSameMessage(line))
  async function changeCopies(copies: readonly ReviewLine[], from: ReviewLine | undefined, to: ReviewLine, by: Author) {
    for (const copy of copies.filter(({ id }) => !written.has(id))) {
      const next = await follow(copy, [from ?? copy, to], by, context)
      if (next) written.set(next.id, next)
    }
  }
  for (const after of lines.filter(isWatchedAction)) {
    const home = { workspace: after.workspace, place: after.place }
    const [before] = await withStore(context, ({ reviews }) => reviews.find(home, [after.id]))
    if (!before || differences(before, after).length === 0) continue
    await changeCopies(matchCopies([before, ...(await loadOthers(before))])(before), before, after, authorOf(after))
  }
  const fresh = new Map<ReviewLine, ReviewLine>()
  for (const line of added.filter(isWatchedAction)) {
    const others = [...(await loadOthers(line)), ...added.filter((each) => each !== line && isWatchedAction(each))]
    fresh.set(line, await caughtUp(line, others, context))
    // One reading may find an action together with later talk about it, which the other teams never see.
    const behind = matchCopies([line, ...others])(line).filter(
      (copy) => isReadLine(copy) && toldAt(copy) < toldAt(line),
    )
    await changeCopies(behind, undefined, line, lastAuthor(line))
  }
  return { ...writes, lines: [...written.values()], added: added.map((line) => fresh.get(line) ?? line) }
}
