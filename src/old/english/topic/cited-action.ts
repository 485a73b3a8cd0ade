// Finds the action that "that action" or "it" stands for.

import { BARE } from '../../../sentences/plain-forms/action-changes.ts'
import { findName } from '../../../values/slo-names.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { findActions } from '../../features/review/calls.ts'
import { referredKey } from '../../features/review/reading.ts'

/** After one of these answers, the action that it cited is nearer than the review's own. */
const CITING = ['actions', 'similar-incidents', 'documents']

/**
 * The action's name, as `findActions` takes it. A cited incident stands for all of its actions.
 * @param isAsked a question may call it just "it", since a wrong guess changes nothing
 */
export async function citedAction(phrase: string, isAsked: boolean, { thread, context, slos }: ReaderContext) {
  const { shown, singledOut: cited, answered = '' } = thread
  if (shown?.line) return { line: shown.line }
  if (BARE.includes(phrase.toLowerCase()) && !(isAsked && answered === 'actions')) return undefined
  if (!cited?.incident) return cited?.line && !isReview(thread) ? { line: cited.line, unsure: 'yes' } : undefined
  const isFresh = CITING.includes(answered)
  if (!isFresh && (await findActions('action', context)).areOwn) return undefined
  const line = referredKey(cited.incident) ? cited.line : `#${cited.incident} ${cited.line ?? 'action'}`
  if (line === undefined) return undefined
  // Another channel's SLO numbers its incidents by itself.
  const place = cited.name && findName(cited.name, slos)?.place
  const { actions } = await findActions(line, context)
  if (!actions.some(({ incidentPlace }) => !place || incidentPlace === place)) return undefined
  return isFresh ? { line } : { line, unsure: 'yes' }
}
