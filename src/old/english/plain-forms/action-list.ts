// How the half that keeps the record reads the plain forms for the channel's actions, which name one by its words, its owner or its reference.

import { sloCall } from '../../../core/call.ts'
import {
  assigned,
  assignedIfPerson,
  changingBy,
  done,
  doneIfTold,
  hedges,
  namesOtherThing,
  pointsAtAction,
  postponed,
  type Strength,
} from '../../../sentences/plain-forms/action-changes.ts'
import { AFTER, WHY } from '../../../sentences/plain-forms/action-list.ts'
import { matchWhole } from '../../../sentences/templates/template.ts'
import { readActionName } from '../../../values/review/action-name.ts'
import { isTicket } from '../../../values/review/ticket.ts'
import { words } from '../../../values/scan/words.ts'
import { findName } from '../../../values/slo-names.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { findActions, openHere, ownedBy } from '../../features/review/calls.ts'
import { linesOfKind, threadReview } from '../../features/review/reading.ts'
import type { Intent } from '../intent.ts'
import { citedAction } from '../topic/cited-action.ts'
import type { Reads } from './form.ts'

/** What a sentence calls an action, or undefined if it's about something else. */
async function actionNamed(task: string, strength: Strength, readerContext: ReaderContext, isDone = false) {
  const { thread, context, slos } = readerContext
  if (pointsAtAction(task)) return citedAction(task, false, readerContext)
  const name = readActionName(task)
  const { keywords, isLabelled, id, incident } = name
  if (name.isByPlace || name.numbers[1] || words(task).includes('actions')) return undefined
  if (hedges(task))
    return isLabelled && strength === 'order' && !isReview(thread) ? { line: task, unsure: 'yes' } : undefined
  const isReference = id !== undefined || (incident !== undefined && (isLabelled || name.numbers[0] !== undefined))
  const { actions, isWhole, areOwn } = await findActions(task, context, { isDone })
  // In a review, the words of no action may be a new one, or about another line.
  if (!actions[0])
    return isLabelled && !isReview(thread) && keywords[0] && strength === 'order' ? { line: task } : undefined
  if (isReference || (isLabelled && (isWhole || !areOwn))) return { line: task }
  const isOther = findName(task, slos) ?? namesOtherThing(task)
  if (!isWhole || isOther || !keywords[0] || (strength === 'hint' && isReview(thread))) return undefined
  return { line: task, ...(strength === 'hint' && !keywords[1] && !task.endsWith(' one') && { unsure: 'yes' }) }
}

const changing = changingBy(actionNamed)

export const ACTION_READS: Reads = {
  'add an action for Mia to rotate the keys': ({ person: owner, text = '' }, _, { thread }) =>
    isReview(thread) || ['the', 'this', 'that', 'incident'].includes(words(text)[0] ?? '') || text.startsWith('#')
      ? undefined
      : sloCall('note', { kind: 'action', text, owner }),
  'close the canary action': changing('order', done),
  'the canary stage is done': changing('hint', doneIfTold),
  'reopen the canary action': changing('order', () => ({ to: 'open' })),
  'give the canary action to Ana': changing('order', assigned),
  "I'll take the canary action"(filled, message, readerContext) {
    const { person = '' } = filled
    // "Give me the canary action" may only ask to see it.
    const isNobody = ['me', 'we', 'who', 'they', 'someone', 'somebody', 'nobody'].includes(person.toLowerCase())
    const isValue = message.values.some(({ kind, text }) => kind !== 'number' && text === person)
    return isNobody || isValue ? undefined : changing('hint', assignedIfPerson)(filled, message, readerContext)
  },
  'assign canary to priya': ({ name: person = '', ...filled }, message, readerContext) =>
    readerContext.context.library.search.knows(person) || person.includes(' ')
      ? undefined
      : changing('order', assigned)({ ...filled, person }, message, readerContext),
  'unassign the canary action': changing('order', () => ({ owner: 'nobody' })),
  'postpone the canary action by a week': changing('order', postponed),
  'push the canary action to 3 Dec': changing('hint', postponed),
  'move the canary action to #2': changing('order', ({ number }) => ({ incident: number })),
  'link the canary action to OPS-412': (filled, ...rest) =>
    isTicket(filled.term ?? '') ? changing('order', ({ term }) => ({ ticket: term }))(filled, ...rest) : undefined,
  async 'who owns the canary action?'({ task = '' }, _, readerContext) {
    const named = await (pointsAtAction(task)
      ? citedAction(task, true, readerContext)
      : actionNamed(task, 'hint', readerContext))
    return named && sloCall('actions', { about: named.line })
  },
  async 'what are the open actions?'(_, __, { thread, context }) {
    if (!(isReview(thread) || thread.wasHeard) || linesOfKind(await threadReview(context), 'action').length > 0)
      return undefined
    return (await openHere(undefined, context)).length > 0 ? sloCall('actions', { incident: 'all' }) : undefined
  },
  async "what's open?"(_, __, { thread, context }) {
    if (isReview(thread) || thread.wasHeard) return undefined
    return (await openHere(undefined, context)).length > 0 ? sloCall('actions') : undefined
  },
  async "what's on Mia's plate?"({ term, task = '' }, _, { context }) {
    const owner = (term ?? task).replace(/['’]s$/, '')
    const owned = owner !== task && (await ownedBy(owner, await openHere(undefined, context), context))[0]
    return owned ? sloCall('actions', { owner }) : undefined
  },
}

const GIVES_UP = "cancel|scrap|abandon|[we] (won't|will not) do|we (don't|no longer) need"

/** It's no plain form, because it waits for a yes. */
export const DROP_ACTION: Intent = {
  name: 'an action to drop',
  stage: 'label',
  catches: `${AFTER} || drop the canary action`,
  leaves: `${AFTER} || drop the canary`,
  async propose(message, readerContext) {
    // A review reads the usual verbs itself, as it does for any of its lines.
    const verbs = isReview(readerContext.thread) ? GIVES_UP : `drop|delete|remove|${GIVES_UP}`
    const { task = '' } =
      matchWhole(`(${verbs}) {task} [after all|any more|anymore] ${WHY}`, message, readerContext) ?? {}
    const isMeant = readActionName(task).isLabelled
    const named = isMeant && (await actionNamed(task, 'hint', readerContext))
    return named ? { call: sloCall('line', { line: named.line, to: 'drop' }) } : undefined
  },
}
