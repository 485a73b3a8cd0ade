// Mentions a similar earlier outage when a review gets its cause, whether from a command, a form or a message.

import { asAnyReader } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import { caveat, compact, type Part, ranked, withParts } from '../../core/reply.ts'
import type { Answered } from '../../core/run/turn.ts'
import type { Change, Incident } from '../../store/record.ts'
import { editsOf, type Turn } from '../record/confirmation.ts'
import { isOutage } from '../record/counts-on.ts'
import { loadReview, openReader, type SeenReview } from '../record/reader.ts'
import { isAlike, readCause } from './alike.ts'
import { earlierOutageText, findAlike, repeatChoice } from './earlier.ts'
import type { Similar } from './views/search.ts'
import { entriesOf } from './views/view.ts'

type Edits = Pick<Change, 'edits'>

export function earlierParts(own: Incident, earlier: Similar, turn: Turn): Part[] {
  const { label, call } = repeatChoice(own, earlier)
  const press = ranked('first', turn.context.button(label, call))
  return compact([caveat(earlierOutageText(earlier, turn)), { ...press, isKept: true }])
}

/** Undefined unless it's a single one, so an import brings up nothing. */
function reviewWithNews(saved: Edits): string | undefined {
  const causes = editsOf('line', saved).filter(({ after }) => after?.kind === 'cause' && !after.isRemoved)
  const incidents = editsOf('incident', saved).filter(({ before }) => !before)
  const [only, other] = new Set([...causes, ...incidents].flatMap(({ after }) => after?.review ?? []))
  return other === undefined ? only : undefined
}

/** The causes that a review had before these edits. They only count once it has an outage, which a repeat needs. */
function formerCauses(seen: SeenReview, saved: Edits): string[] {
  const added = editsOf('incident', saved).flatMap(({ before, after }) => (before ? [] : after?.id))
  if (seen.incidents.every(({ id }) => added.includes(id))) return []
  const edits = editsOf('line', saved)
  const former = seen.entries.filter(({ id }) => !edits.some(({ after }) => after?.id === id))
  const entries = [...former, ...edits.flatMap(({ before }) => before ?? [])]
  return entriesOf({ entries }, 'cause').map(({ text }) => text)
}

async function partsFor(review: string, saved: Edits, turn: Turn): Promise<Part[]> {
  const seen = await loadReview(turn, review)
  const own = seen?.incidents.find(isOutage)
  if (!seen || !own || entriesOf(seen, 'repeats').length > 0) return []
  const former = formerCauses(seen, saved)
  const fresh = entriesOf(seen, 'cause').flatMap(({ text }) => (former.includes(text) ? [] : text))
  const [earlier] = await findAlike(seen, turn, fresh)
  const wasSaid = earlier && former.some((text) => isAlike(readCause(text), readCause(earlier.text)))
  return earlier && !wasSaid ? earlierParts(own, earlier, turn) : []
}

/** @param changes all that were saved for this answer */
export async function bringUpEarlier(
  answered: Answered,
  changes: readonly Change[],
  context: Context,
): Promise<Answered> {
  const { outcome } = answered
  const saved = { edits: changes.flatMap(({ edits, isUndo }) => (isUndo ? [] : edits)) }
  const review = reviewWithNews(saved)
  if (review === undefined) return answered
  const asker = outcome.to === 'place' ? await asAnyReader(context) : context.asker
  const parts = await partsFor(review, saved, await openReader({ ...context, asker }))
  return { ...answered, outcome: { ...outcome, reply: withParts(outcome.reply, ...parts) } }
}
