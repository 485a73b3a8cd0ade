// The plain forms for the channel's actions, which name one by its words, its owner or its reference.

import { type Arguments, type Call, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { hasMention } from '../../../format/mentions.ts'
import { matchWhole, type SlotValues } from '../../../sentences/templates/template.ts'
import { beginsWithVerb } from '../../../values/actions.ts'
import { isDayAndNoName } from '../../../values/due-day.ts'
import { readActionName } from '../../../values/review/action-name.ts'
import { isTicket } from '../../../values/review/ticket.ts'
import { wordSet } from '../../../values/scan/chat-words.ts'
import { terms, words } from '../../../values/scan/words.ts'
import { findName } from '../../../values/slo-names.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { findActions, openHere, ownedBy } from '../../features/review/calls.ts'
import { linesOfKind, threadReview } from '../../features/review/reading.ts'
import type { Intent } from '../intent.ts'
import { citedAction, pointsAtAction } from '../topic/cited-action.ts'
import { LOGGED, type PlainForm } from './form.ts'

const AFTER = `${LOGGED} || action: Mia to add a canary stage || ^/slo actions`
const ACTIONS = '(actions|action items|tasks|todos|follow-ups|followups)'
const DONE = '(done|finished|complete|completed|closed)'
const OWNER = '({person}|myself|nobody)'
const WHY = '[(,|.|;|-|–|—|because|since) {text}]'
const ADD = '(add|create|log|record|make) [a|an|one|another] [new] (action [item]|todo|follow-up|task)'
const TO_INCIDENT = '(to|for|on|under) ((incident [#]|#) {number}|{incident})'
const FROM_REVIEWS = '[from [the|our] (incidents|reviews|postmortems|outages)]'

/** People also give an order as "can we …?" or "let's …". */
const orPolitely = (...orders: readonly string[]): string[] => [
  ...orders,
  `((can|could) we [please]|let's) (${orders.join('|')}) [?]`,
]

/** With one of these, a sentence isn't plainly about one action, now. */
const HEDGES = wordSet(
  'not no never dont isnt wasnt havent hasnt cant wont if when once after unless until but almost nearly partly mostly half',
  'maybe probably think thought hope wish said says sure whether except also then instead',
)
const hedges = (text: string): boolean => words(text).some((word) => HEDGES.has(word))
const OTHER_THINGS = wordSet('incident outage review postmortem thread slo budget quiz')
/** Three words that are all an action's own name that action, even if one of them is "review". */
const namesOtherThing = (task: string): boolean => !terms(task)[2] && words(task).some((word) => OTHER_THINGS.has(word))

/**
 * How much a sentence says if it doesn't call the thing an action. An `order` is only given about actions. A `hint` may be about
 * anything, so it takes two of the action's words, and a review leaves it to the tagger.
 */
type Strength = 'order' | 'hint'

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

const ownerIn = ({ person }: SlotValues, { text }: Message): string =>
  person ?? (words(text).includes('nobody') ? 'nobody' : 'me')

/** A reader for the forms that change one action. A reason may follow, and anything else in its place makes it ask. */
const changing =
  (strength: Strength, change: (filled: SlotValues, message: Message) => Arguments<'slo', 'change-action'>) =>
  async (filled: SlotValues, message: Message, readerContext: ReaderContext): Promise<Call | undefined> => {
    const { task = '', text: why = '' } = filled
    // The rest of the message may be for the review.
    if (why && isReview(readerContext.thread)) return undefined
    const values = change(filled, message)
    const named = await actionNamed(task, strength, readerContext, values.to === 'open')
    const isMore =
      words(why).some((word) => ['and', 'assign', 'close', 'action', 'due'].includes(word)) || beginsWithVerb(why)
    // "Can we close it?" may really be a question.
    const mayOnlyAsk = message.asks && (values.to !== undefined || !readActionName(task).isLabelled)
    const isDoubted = (values.to === 'done' && hedges(why)) || isMore || mayOnlyAsk
    return named && sloCall('change-action', { ...values, ...named, ...(isDoubted && { unsure: 'yes' }) })
  }

const done = () => ({ to: 'done' })
const assigned = (filled: SlotValues, message: Message) =>
  isDayAndNoName(filled.person ?? '')
    ? { due: filled.person, unsure: 'yes' }
    : { owner: ownerIn(filled, message), due: filled.due }

/** Whether one of these verbs stands before an action's words. */
const hasVerb = ({ task = '' }: SlotValues, { text }: Message, ...verbs: readonly string[]): boolean =>
  verbs.includes(words(text.slice(0, text.indexOf(task))).at(-1) ?? '')

/** "Resolve the disk alert" may ask for the work itself. */
function doneIfTold(filled: SlotValues, message: Message) {
  const { keywords, isLabelled } = readActionName(filled.task ?? '')
  const mayBeWork = keywords[0] && !isLabelled && hasVerb(filled, message, 'complete', 'finish', 'resolve')
  return { to: 'done', ...(mayBeWork && { unsure: 'yes' }) }
}

/** "Move the disk alert to Grafana" names no person. */
function assignedIfPerson(filled: SlotValues, message: Message) {
  const { person = '' } = filled
  const isPerson = hasMention(person) || person.startsWith('@') || person.endsWith(' team')
  return { ...assigned(filled, message), ...(!isPerson && hasVerb(filled, message, 'move') && { unsure: 'yes' }) }
}

const postponed = ({ due, length }: SlotValues) => (length ? { later: length } : { due })

export const ACTION_FORMS: readonly PlainForm[] = [
  {
    does: 'Adds an action to the incident that you name',
    templates: [
      `${ADD} ([for {person}] ${TO_INCIDENT}|${TO_INCIDENT} for {person}) (to|:|,|-) {text}`,
      `(action|todo) ${TO_INCIDENT} : {text}`,
    ],
    examples: ['add an action to #1: rotate the keys'],
    after: AFTER,
    read: ({ person: owner, number, incident = number, text }) =>
      sloCall('note', { kind: 'action', text, owner, incident }),
  },
  {
    does: 'Adds an action',
    templates: [`${ADD} [for {person}] (to|:|,|-) {text}`],
    examples: ['add an action for Mia to rotate the keys'],
    after: AFTER,
    read: ({ person: owner, text = '' }, _, { thread }) =>
      isReview(thread) || ['the', 'this', 'that', 'incident'].includes(words(text)[0] ?? '') || text.startsWith('#')
        ? undefined
        : sloCall('note', { kind: 'action', text, owner }),
  },
  {
    does: "Closes any of the channel's actions",
    templates: orPolitely(
      `mark {task} [as] ${DONE} ${WHY}`,
      `(close [out]|(tick|check|cross) off) {task} ${WHY}`,
      `(tick|check|cross) {task} off ${WHY}`,
    ),
    examples: ['close the canary action'],
    after: AFTER,
    read: changing('order', done),
  },
  {
    does: 'Closes it too',
    templates: [
      `{task} (is|'s|has been) [now|all|already] ${DONE} [now|already] [, [you can] close it]`,
      "[(I|we) [have|'ve] [just]] (finished|completed) {task} [today|yesterday]",
      "[I'm|I am|we're|we are] done (with|:) {task}",
      '(complete|finish|resolve) {task}',
      '{task} [:|-] done',
    ],
    examples: ['the canary stage is done'],
    after: AFTER,
    read: changing('hint', doneIfTold),
  },
  {
    does: 'Reopens any of them',
    templates: orPolitely(`(reopen|re-open) {task} ${WHY}`, 'mark {task} [as] (open|not done|undone) [again]'),
    examples: ['reopen the canary action'],
    after: `${AFTER} || close the canary action`,
    read: changing('order', () => ({ to: 'open' })),
  },
  {
    does: 'Gives any of them an owner',
    templates: orPolitely(
      `(assign|reassign|give|hand [over]|transfer|pass) {task} [from {term}] [over] to ${OWNER} [instead] [[,] [and] (due|by) {due}] ${WHY}`,
      `(change|set) [the] owner (of|for|on) {task} to ${OWNER}`,
      'make {person} [the] owner of {task}',
      'assign {person} to {task}',
    ),
    examples: ['give the canary action to Ana'],
    after: AFTER,
    read: changing('order', assigned),
  },
  {
    does: 'Does that too',
    templates: [
      "(I (will|'ll|can)|{person} (will|'ll)) (take [over|on]|own|pick up) {task}",
      '{person} (takes [over]|is taking [over]|now owns) {task}',
      '{person} owns {task} now',
      'give {person} {task}',
      'move {task} to {person}',
    ],
    examples: ["I'll take the canary action"],
    after: AFTER,
    read(filled, message, readerContext) {
      const { person = '' } = filled
      // "Give me the canary action" may only ask to see it.
      const isNobody = ['me', 'we', 'who', 'they', 'someone', 'somebody', 'nobody'].includes(person.toLowerCase())
      const isValue = message.values.some(({ kind, text }) => kind !== 'number' && text === person)
      return isNobody || isValue ? undefined : changing('hint', assignedIfPerson)(filled, message, readerContext)
    },
  },
  {
    does: 'Does that for a name in lower case',
    templates: ['(assign|reassign) {task} to {name}'],
    examples: ['assign canary to priya'],
    after: AFTER,
    read: ({ name: person = '', ...filled }, message, readerContext) =>
      readerContext.context.library.search.knows(person) || person.includes(' ')
        ? undefined
        : changing('order', assigned)({ ...filled, person }, message, readerContext),
  },
  {
    does: 'Takes its owner away',
    templates: ['unassign {task}'],
    examples: ['unassign the canary action'],
    after: AFTER,
    read: changing('order', () => ({ owner: 'nobody' })),
  },
  {
    does: 'Gives any of them a due day',
    templates: orPolitely(
      `(postpone|snooze|defer|reschedule) {task} ([by|for] {length}|(to|until|till) {due}) ${WHY}`,
      '(set|change|move|push|extend) [the] (due (date|day)|deadline) (of|for|on) {task} (by {length}|to {due})',
      '(set|change|move|push|extend) {task} (due (date|day)|deadline) (by {length}|to {due})',
      'make {task} due [on|by] {due}',
    ),
    examples: ['postpone the canary action by a week'],
    after: AFTER,
    read: changing('order', postponed),
  },
  {
    does: 'Does that too',
    templates: [
      ...orPolitely(
        `(push|move|delay|extend|bump) [back] {task} [back|out] ([by] {length}|(to|until|till) {due}) ${WHY}`,
      ),
      '{task} is [now] due [on|by] {due} [now|instead]',
    ],
    examples: ['push the canary action to 3 Dec'],
    after: AFTER,
    read: changing('hint', postponed),
  },
  {
    does: 'Moves it to another incident',
    templates: ['move {task} to (incident [#]|#) {number}'],
    examples: ['move the canary action to #2'],
    after: `${AFTER} || /slo log checkout 5m yesterday`,
    read: changing('order', ({ number }) => ({ incident: number })),
  },
  {
    does: 'Sets its ticket',
    templates: ['link {task} to {term}'],
    examples: ['link the canary action to OPS-412'],
    after: AFTER,
    read: (filled, ...rest) =>
      isTicket(filled.term ?? '') ? changing('order', ({ term }) => ({ ticket: term }))(filled, ...rest) : undefined,
  },
  {
    does: 'Says how an action stands',
    templates: [
      `(is|was) {task} (${DONE}|[still] open|overdue|assigned) [yet|already] [?]`,
      `why is {task} [still] (open|<late>|not ${DONE}) [yet] [?]`,
      "who (owns|has|is (doing|on|working on)|'s (doing|on|working on)) {task} [?]",
      "when (is|'s|was) {task} due [?]",
      "(whose is|who (is|'s) (responsible for|the owner of)) {task} [?]",
      '(which|what) (incident|outage) (is|was) {task} (from|for) [?]',
      `(did {task} [ever] get|why (isn't|wasn't) {task}) ${DONE} [yet] [?]`,
      `{task} [is] ${DONE} [yet] ?`,
      "[what (is|'s) the] status (of|on) {task} [?]",
      '(did|has|have) (we|anyone|{person}) (finish|finished|close|closed|do|done) {task} [yet] [?]',
    ],
    examples: ['who owns the canary action?'],
    after: AFTER,
    async read({ task = '' }, _, readerContext) {
      const named = await (pointsAtAction(task)
        ? citedAction(task, true, readerContext)
        : actionNamed(task, 'hint', readerContext))
      return named && sloCall('actions', { about: named.line })
    },
  },
  {
    does: "Lists the channel's open actions, in a review that has none",
    templates: [
      `[what are|show [me]|list|[are there] any] [the|our] open ${ACTIONS} [?]`,
      `(what|which) ${ACTIONS} are [still] open [?]`,
    ],
    examples: ['what are the open actions?'],
    after: `${AFTER} || ^/slo log checkout 5m yesterday`,
    async read(_, __, { thread, context }) {
      if (!(isReview(thread) || thread.wasHeard) || linesOfKind(await threadReview(context), 'action').length > 0)
        return undefined
      return (await openHere(undefined, context)).length > 0 ? sloCall('actions', { incident: 'all' }) : undefined
    },
  },
  {
    does: 'Lists them outside a review, if there are any',
    templates: ["(what (is|'s)|whats|[is] anything) [still] (open|outstanding|left to do) [?]"],
    examples: ["what's open?"],
    after: AFTER,
    async read(_, __, { thread, context }) {
      if (isReview(thread) || thread.wasHeard) return undefined
      return (await openHere(undefined, context)).length > 0 ? sloCall('actions') : undefined
    },
  },
  {
    does: 'Lists your own actions',
    templates: [
      `[what are|show [me]|list] [all] my [open] ${ACTIONS} [?]`,
      `what (is|'s) (on my plate|assigned to me) ${FROM_REVIEWS} [?]`,
      `(what|which) [open] ${ACTIONS} (do I [still] (have|own)|are (mine|assigned to me)) [open] [?]`,
      `do I [still] have any [open] ${ACTIONS} [?]`,
    ],
    examples: ['my actions'],
    after: AFTER,
    read: () => sloCall('my-actions'),
  },
  {
    does: "Lists somebody's open actions",
    templates: [
      `what does {term} [still] ((have|need) to do|own|owe [us]|have open) ${FROM_REVIEWS} [?]`,
      `what (is|'s) [still] (on {term} plate|assigned to {term}) ${FROM_REVIEWS} [?]`,
      `(what|which) [open] ${ACTIONS} (does {term} [still] (have|own) [open]|are (assigned to|owned by) {term}) [?]`,
      `does {term} [still] have any [open] ${ACTIONS} [?]`,
      `[show [me]|list] [the|all] [open] ${ACTIONS} (for|of|assigned to|owned by) {term} [?]`,
      `[what are|show [me]|list] {task} [open] ${ACTIONS} [?]`,
    ],
    examples: ["what's on Mia's plate?"],
    after: AFTER,
    async read({ term, task = '' }, _, { context }) {
      const owner = (term ?? task).replace(/['’]s$/, '')
      const owned = owner !== task && (await ownedBy(owner, await openHere(undefined, context), context))[0]
      return owned ? sloCall('actions', { owner }) : undefined
    },
  },
  {
    does: 'Lists the actions that are due by a day',
    templates: [
      `(what ('s|is)|[is] anything|[what|which|any|show [me]|list] [the] ${ACTIONS} [are]) due [by|before|until|on|in] {due} [?]`,
    ],
    examples: ["what's due by the end of next week?"],
    after: AFTER,
    read: ({ due }, { text }) => sloCall('actions', { due: words(text).includes('before') ? `before ${due}` : due }),
  },
  {
    does: 'Lists the actions without an owner',
    templates: [
      `(what|which) ${ACTIONS} ((have no|(don't|do not) have an|[still] need an|lack an|are [still] without an) owner|have no owners|are [still] (unassigned|unowned|not assigned)|aren't assigned) [yet] [?]`,
      `[show [me]|list|[are there] any] [the|all] ${ACTIONS} (without [an]|with no) (owner|owners) [?]`,
      `[show [me]|list|any] [the|all] (unassigned|unowned) ${ACTIONS} [?]`,
    ],
    examples: ['which actions have no owner?'],
    after: AFTER,
    read: () => sloCall('actions', { owner: 'nobody' }),
  },
]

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
