// The plain forms for the channel's actions, which name one by its words, its owner or its reference.

import { sloCall } from '../../core/call.ts'
import { isTicket, knownWords } from '../../features/incidents/actions/parse/action.ts'
import { isName } from '../../features/incidents/actions/parse/owner.ts'
import { words } from '../../lib/search/words.ts'
import {
  actionNamed,
  assignedIfPerson,
  assignOwner,
  changeOwnAction,
  doneIfStated,
  hasActions,
  markDone,
  postpone,
  readActionChange,
  wordsOfAction,
} from './find-action.ts'
import { formsAfter, LOGGED } from './form.ts'

const AFTER = `${LOGGED} || action: Mia to add a canary stage || ^/slo actions`
const OWN = `${LOGGED} || /slo note action: add a canary stage owner=me`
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

export const ACTION_FORMS = formsAfter(AFTER, [
  {
    does: 'Adds an action to the incident that you name',
    templates: [
      `${ADD} ([for {person}] ${TO_INCIDENT}|${TO_INCIDENT} for {person}) (to|:|,|-) {text}`,
      `(action|todo) ${TO_INCIDENT} : {text}`,
    ],
    examples: ['add an action to #1: rotate the keys'],
    read: ({ person: owner, number, incident = number, text }) =>
      sloCall('note', { kind: 'action', text, owner, incident }),
  },
  {
    does: 'Adds an action',
    templates: [`${ADD} [for {person}] (to|:|,|-) {text}`],
    examples: ['add an action for Mia to rotate the keys'],
    read({ person: owner, text = '' }) {
      const mayNameIncident =
        ['the', 'this', 'that', 'incident'].includes(words(text)[0] ?? '') || text.startsWith('#')
      return mayNameIncident ? undefined : sloCall('note', { kind: 'action', text, owner })
    },
  },
  {
    does: "Closes any of the channel's actions",
    templates: orPolitely(
      `mark {task} [as] ${DONE} ${WHY}`,
      `(close [out]|(tick|check|cross) off) {task} ${WHY}`,
      `(tick|check|cross) {task} off ${WHY}`,
    ),
    examples: ['close the canary action'],
    read: readActionChange('order', markDone),
  },
  {
    does: 'Closes it too',
    templates: [
      `{task} (is|are|'s|has been) [now|all|already] ${DONE} [now|already] [, [you can] close it]`,
      "[(I|we) [have|'ve] [just]] (finished|completed) {task} [today|yesterday]",
      "[I'm|I am|we're|we are] done (with|:) {task}",
      '(complete|finish|resolve) {task}',
      '{task} [:|-] done',
    ],
    examples: ['the canary stage is done'],
    read: readActionChange('hint', doneIfStated),
  },
  {
    does: 'Closes the one that was just listed',
    templates: [`(that's|it's|thats) [now|all|already] ${DONE} [now|already]`],
    examples: ["that's done"],
    read: (_, message, scene) => readActionChange('hint', markDone)({ task: 'that' }, message, scene),
  },
  {
    does: 'Reopens any of them',
    templates: orPolitely(`(reopen|re-open) {task} ${WHY}`, 'mark {task} [as] (open|not done|undone) [again]'),
    examples: ['reopen the canary action'],
    after: `${AFTER} || close the canary action`,
    read: readActionChange('order', () => ({ to: 'open' })),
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
    read: readActionChange('order', assignOwner),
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
    read(slots, message, scene) {
      const { person = '' } = slots
      // "Give me the canary action" may only ask to see it.
      const isNobody = ['me', 'we', 'who', 'they', 'someone', 'somebody', 'nobody'].includes(person.toLowerCase())
      const isValue = message.values.some(({ kind, text }) => kind !== 'number' && text === person)
      return isNobody || isValue ? undefined : readActionChange('hint', assignedIfPerson)(slots, message, scene)
    },
  },
  {
    does: 'Does that for a name in lower case',
    templates: ['(assign|reassign|give) {task} to {name}'],
    examples: ['assign canary to priya'],
    read: ({ name: person = '', ...slots }, message, scene) =>
      isName(person, knownWords(scene))
        ? readActionChange('order', assignOwner)({ ...slots, person }, message, scene)
        : undefined,
  },
  {
    does: 'Does that after a reason, with a Yes',
    templates: ['{term} (,|.|;) [so] [please] (give|hand|assign|reassign) {task} [over] to ({person}|{name})'],
    examples: ["Mia's out, give the canary one to Ana"],
    read({ name, person = name, task = '' }, message, scene) {
      const change = readActionChange('order', (slots) => ({ ...assignOwner(slots, message), unsure: 'yes' }))
      return change({ task, ...(person && { person }) }, message, scene)
    },
  },
  {
    does: 'Takes its owner away',
    templates: ['unassign {task}'],
    examples: ['unassign the canary action'],
    read: readActionChange('order', () => ({ owner: 'nobody' })),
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
    read: readActionChange('order', postpone),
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
    read: readActionChange('hint', postpone),
  },
  {
    does: 'Closes your own action, in its review or once it is due',
    templates: [
      `[(that's|it's|it is|that is|this is) [now|all|already]] ${DONE} [now|already]`,
      'I (did|finished) (it|that)',
    ],
    examples: ["it's done"],
    after: OWN,
    read: (_, __, scene) => changeOwnAction(markDone(), scene),
  },
  {
    does: 'Gives it another day',
    templates: orPolitely(
      `(push|move|postpone|delay|extend|bump) (it|that|this|mine) [back|out] ([by] {length}|(to|until|till) {due}) ${WHY}`,
    ),
    examples: ['push it to 3 Dec'],
    after: OWN,
    read: (slots, _, scene) => changeOwnAction(postpone(slots), scene),
  },
  {
    does: 'Moves it to another incident',
    templates: ['move {task} to (incident [#]|#) {number}'],
    examples: ['move the canary action to #2'],
    after: `${AFTER} || /slo log checkout 5m yesterday`,
    read: readActionChange('order', ({ number }) => ({ incident: number })),
  },
  {
    does: 'Sets its ticket',
    templates: ['link {task} to {term}'],
    examples: ['link the canary action to OPS-412'],
    read(slots, message, scene) {
      const setTicket = readActionChange('order', ({ term }) => ({ ticket: term }))
      return isTicket(slots.term ?? '') ? setTicket(slots, message, scene) : undefined
    },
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
    async read({ task = '' }, _, scene) {
      const named = await actionNamed(task, 'hint', scene)
      return named && sloCall('actions', { about: await wordsOfAction(named.line, scene) })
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
    read(_, __, { review }) {
      const lacksActions = review && !review.entries.some(({ kind }) => kind === 'action')
      return sloCall('actions', { incident: lacksActions ? 'all' : undefined })
    },
  },
  {
    does: 'Lists them outside a review, if there are any',
    templates: ["(what (is|'s)|whats|[is] anything) [still] (open|outstanding|left to do) [?]"],
    examples: ["what's open?"],
    read: (_, __, { slos, review }) => (slos.length > 0 || review ? sloCall('actions') : undefined),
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
    async read({ term, task = '' }, _, scene) {
      const owner = (term ?? task).replace(/['’]s$/, '')
      return owner !== task && (await hasActions(owner, scene)) ? sloCall('actions', { owner }) : undefined
    },
  },
  {
    does: 'Lists the actions that are due by a day',
    templates: [
      `(what ('s|is)|[is] anything|[what|which|any|show [me]|list] [the] ${ACTIONS} [are]) due [by|before|until|on|in] {due} [?]`,
    ],
    examples: ["what's due by the end of next week?"],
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
    read: () => sloCall('actions', { owner: 'nobody' }),
  },
])
