// The verbs of /slo action, such as "done 1" and "assign dns Mia". Other words are a new action.

import {
  ADD,
  type Alias,
  alias,
  EDIT,
  HELP,
  type Known,
  maybe,
  REMOVE,
  SHOW,
  slot,
  TEXT,
  WORD,
  wordOf,
} from '../../../core/alias.ts'
import { type Arguments, type Call, sloCall } from '../../../core/call.ts'
import { usageCall } from '../../../core/grammar/aliases.ts'
import { firstWord } from '../../../core/grammar/tokenize.ts'
import { hasMention, MENTION } from '../../../lib/format/mentions.ts'
import { dueDaysMeant, NONE } from '../../../values/due-day.ts'
import { isCommonWord } from '../../../values/outage/vocabulary.ts'
import { ANY_TIME } from '../../../values/time.ts'
import { isTicket } from '../../incidents/actions/parse/action.ts'
import { beginsWithVerb, peopleIn } from '../../incidents/actions/parse/owner.ts'
import { namesIncident } from '../../incidents/entries/parse/labels.ts'
import { readActionName, withRangesListed } from '../../incidents/entries/parse/names.ts'
import { ENDED_WORDS } from '../../incidents/typed.ts'
import { kindOfLabel } from '../../record/entry-kinds.ts'
import { DONE, NUMBER, OWN_TEXT, SETS, SLO, SMALL_NUMBER, unlessSlo, VERB } from './words.ts'

const ACTION = ['action', 'actions', 'todo']
/** An action's number only counts within its incident. */
const isIncident = (text: string): boolean => /^[#U]\d{1,9}$/.test(text)
const OF_INCIDENT = maybe(slot(isIncident))
const INCIDENT_OPTION = slot((text) => text.startsWith('incident=') && !text.includes(' '))
/** Whether a text only lists numbers, such as "1, 2 and 4" or "1-3". */
const areNumbers = (text: string): boolean =>
  /^#?\d{1,9}(?:[ ,]+\d{1,9})*$/.test(withRangesListed(text).replace(' and ', ' '))
const NUMBERS = slot(areNumbers)
/** In "due 1 to 3 Dec", that's no range. */
const NUMBERS_BEFORE_DAY = slot((text) => areNumbers(text) && !text.includes(' to '))
/** A blank alone doesn't part them, since a day such as "20 May" begins with a number too. */
const LISTED_NUMBERS = slot((text) => /^#?\d{1,9}(?:, ?\d{1,9})*$/.test(text))
const DAY = slot((text) => dueDaysMeant(text, ANY_TIME).length > 0)
/** Whether a text may be one person: "me", a mention, a name such as "Mia Wong", or a word that isn't a common one. */
const isOnePerson = (text: string): boolean =>
  text === 'me' ||
  text === text.match(MENTION)?.[0] ||
  /^(?:@\S+|\p{Lu}\p{L}+(?: \p{Lu}\p{L}+)?)$/u.test(text) ||
  (/^\p{L}+$/u.test(text) && !isCommonWord(text))
const PERSON = slot((text) => peopleIn(text).every(isOnePerson))
const FILTERS = ['all', 'open', 'overdue', 'mine', 'me', 'csv', 'checklist', 'tickets']
const FILTER = wordOf(FILTERS)
const LIST_WORDS = [
  ...FILTERS,
  ...ACTION,
  ...'the by as to owner owners everyone everybody items due date'.split(' '),
]
/** Whatever the verb, "remind owners" and "sort by due date" are about the list itself. */
const THE_LIST = slot((text) => text.split(' ').every((word) => LIST_WORDS.includes(word)))

/** The call that changes some actions of an incident: "#2" and "1-3" mean actions 1, 2 and 3 of incident 2. */
function actionCall(incident: string, numbers: string, values: Arguments<'slo', 'line'>): Call {
  // A list calls the incident "#3", so that alone may mean its action.
  const isMarked = !incident && /^#\d+$/.test(numbers)
  const line = isMarked ? numbers : `action ${withRangesListed(numbers).match(/\d+/g)?.join(', ')}`
  return sloCall('line', { incident: incident.replace('#', ''), line, ...values })
}

/** "action done 1", "action 1 done" and "done action 1", each also with the incident: "action #2 done 1" or "… incident=2". */
function actionVerb(
  verb: readonly string[],
  value: Alias['steps'],
  change: (value: string) => Arguments<'slo', 'line'>,
  which = NUMBERS,
): Alias[] {
  return [
    [ACTION, verb, OF_INCIDENT, which],
    [ACTION, OF_INCIDENT, verb, which],
    [ACTION, OF_INCIDENT, which, verb],
    [verb, ACTION, OF_INCIDENT, which],
  ].flatMap((steps) => [
    alias([...steps.filter((step) => step !== OF_INCIDENT), ...value, INCIDENT_OPTION], (numbers, ...rest) =>
      actionCall(rest.at(-1)?.split('=')[1] ?? '', numbers, change(rest.at(-2) ?? '')),
    ),
    alias([...steps, ...value], (incident, numbers, text = '') => actionCall(incident, numbers, change(text))),
  ])
}

/** In words: "the end of next week". */
const LONGEST_VALUE = 6

type Change = Arguments<'slo', 'change-action'>
/** Parts the words after a verb into the action's name and its new value. `endsWithName` means that the library doesn't know the last word. */
type Split = (words: readonly string[], endsWithName: boolean) => Change | undefined

const JOINTS = ['to', 'for', 'until', 'till', 'by', 'on', 'is', 'as', 'over', 'back', 'out', '-', '->']

/** The "dns" of "dns over to". */
function withoutJoints(words: readonly string[]): string {
  return words.slice(0, words.findLastIndex((word) => !JOINTS.includes(word.toLowerCase())) + 1).join(' ')
}

/** Makes a `Split` that takes the longest ending which `read` accepts. "dns to Friday" gives the action "dns", the joint "to" and "Friday". */
const splitAtValue =
  (read: (value: string, joint: string, endsWithName: boolean) => Change | false): Split =>
  (words, endsWithName) => {
    const valueStarts = [...words.keys()].slice(1).slice(-LONGEST_VALUE)
    const changes = valueStarts.flatMap((at) => {
      const joint = words[at - 1]?.toLowerCase() ?? ''
      const change = read(words.slice(at).join(' '), joint, endsWithName)
      const line = withoutJoints(words.slice(0, at))
      return change && line ? { line, ...change } : []
    })
    return changes[0]
  }

const isMention = (word = ''): boolean => word.startsWith('@') || hasMention(word)
const NO_NAMES: Known = { names: [] }

/** Whether these words can only be people, as "@Mia", "me" or "Mia and Ben" can. */
function isPlainlyOwner(owner: string, endsWithName: boolean): boolean {
  const people = peopleIn(owner)
  const isMarked = (who: string): boolean =>
    who === 'me' || isMention(who) || (people.length > 1 && /^\p{Lu}/u.test(who))
  return people.every((who) => !who.includes(' ') && (endsWithName || isMarked(who)))
}

/** Splits "dns to Mia" into the action and its new owner. */
const withOwner = splitAtValue((owner, joint, endsWithName) => {
  const isPerson = PERSON.fits(owner, NO_NAMES)
  // Without "to", the last word may be the action's own.
  const isOwner =
    joint === 'to'
      ? isPerson || NONE.test(owner) || owner === 'myself' || owner.endsWith(' team')
      : isPerson && isPlainlyOwner(owner, endsWithName)
  return isOwner && { owner }
})
/** Splits "dns to Friday" into the action and its due day, and "dns by 2 days" into the action and how much later it's due. */
const withDay = splitAtValue((due, joint) => {
  if (due.startsWith('by ') && !NONE.test(due)) return false
  const [amount = '', unit = ''] = due.split(' ')
  const isLength = /^(?:day|week|month)s?$/.test(unit) && !['next', 'this'].includes(amount)
  if (isLength && dueDaysMeant(`in ${due}`, ANY_TIME)[0]) return joint !== 'in' && { later: due }
  return (NONE.test(due) || dueDaysMeant(due, ANY_TIME).length > 0) && { due }
})
/** Splits "dns to incident 3" into the action and the incident to move it to. */
const withIncident: Split = (words) => {
  const marked = words.join(' ').replace(' incident ', ' #').replace('##', '#')
  const [, line = '', incident] = /^(.+) #(\d{1,9})$/.exec(marked) ?? []
  return incident ? { line: withoutJoints(line.split(' ')), incident } : undefined
}
const withTicket = splitAtValue((ticket) => isTicket(ticket) && { ticket })
const withState = splitAtValue(
  (word) => [...DONE, 'open'].includes(word) && { to: word === 'open' ? 'open' : 'done' },
)
const ownerFirst: Split = ([owner, ...words]) =>
  isMention(owner) && words[0] ? { owner, line: words.join(' ') } : undefined
/** Makes a split ask first if it names its action by words, since "Extend cache TTL to 2 days" may be a new task. */
const orNewAction =
  (split: Split): Split =>
  (...args) => {
    const change = split(...args)
    return change && readActionName(change.line ?? '').keywords[0] ? { ...change, unsure: 'yes' } : change
  }
/** Makes a `Split` that takes all the words for the action's name, as in "done dns". */
const allAsName =
  (change: Change = {}): Split =>
  (words) => ({ line: withoutJoints(words), ...change })

/** A verb and an action's words or reference. The first split that fits counts. Without a value, the action's form opens. */
const VERBS: readonly (readonly [verbs: readonly string[], ...splits: Split[]])[] = [
  [DONE, allAsName({ to: 'done' })],
  [['reopen', 'undone'], allAsName({ to: 'open' })],
  [REMOVE, allAsName({ to: 'drop' })],
  [['assign', 'reassign', 'owner'], withOwner, ownerFirst, allAsName()],
  [['give'], withOwner],
  [['take', 'claim'], allAsName({ owner: 'me' })],
  [['unassign'], allAsName({ owner: 'none' })],
  [['due', 'postpone', 'snooze', 'defer', 'reschedule'], withDay, allAsName()],
  [['push', 'move', 'delay', 'extend'], withIncident, orNewAction(withDay)],
  [['link', 'ticket'], withTicket],
  [['mark'], withState],
  [['edit'], allAsName()],
]
/** With a capital, any other verb begins a new action, as in "Delete the stale replicas". */
const NEVER_TEXT = ['done', 'reopen', 'assign', 'reassign', 'unassign', 'postpone', 'snooze']

/** Reads "assign dns to Mia" by the table of verbs. */
function readVerb(text: string, endsWithName: boolean): Change | undefined {
  const [first = '', ...words] = text.split(' ')
  const verb = NEVER_TEXT.includes(first.toLowerCase()) ? first.toLowerCase() : first
  const [, ...splits] = VERBS.find(([verbs]) => verbs.includes(verb)) ?? []
  if (!words[0] || text.includes('\n') || THE_LIST.fits(words.join(' '), NO_NAMES)) return undefined
  return splits.flatMap((split) => split(words, endsWithName) ?? [])[0]
}

/** Reads a change whose action comes first: "dns done", and "dns due Friday" or "dns @Mia", which are too short for a new action. */
function readVerbLast(text: string, endsWithName: boolean): Change | undefined {
  const words = text.split(' ')
  const isState = ['done', 'closed', 'finished', 'completed'].includes(words.at(-1) ?? '')
  if (isState && !beginsWithVerb(text)) return withState(words, endsWithName)
  const due = words.indexOf('due')
  if (due <= 0 && !isMention(words.at(-1))) return undefined
  const change = due > 0 ? withDay(words.toSpliced(due, 1), endsWithName) : withOwner(words, endsWithName)
  if (!change || beginsWithVerb(text)) return undefined
  return readActionName(change.line ?? '').keywords.length < 2 ? change : undefined
}

/** The aliases for a change that names its action by words, as in "action assign dns to Mia". Those may be a new action, which `or` offers. */
const aliasesByWords = (before: Alias['steps'], read: typeof readVerb): Alias[] =>
  [true, false].map((endsWithName) => {
    const rest = slot((text, { library }) => {
      const isKnownWord = library?.search.knows(text.split(' ').at(-1) ?? '') ?? false
      return endsWithName !== isKnownWord && read(text, endsWithName) !== undefined
    })
    return alias([...before, rest], (text) => {
      const change = read(text, endsWithName)
      return sloCall('change-action', { ...change, or: readActionName(change?.line ?? '').keywords[0] && text })
    })
  })

const QUESTIONS = ['what', 'which', 'who', 'whose', 'when', 'is', 'are', 'how', 'any', "what's"]
const QUESTION = slot((text) => text.endsWith('?') && QUESTIONS.includes(firstWord(text)[0]))

export const ACTIONS: readonly Alias[] = [
  ...actionVerb(DONE, [], () => ({ to: 'done' })),
  ...actionVerb(['reopen', 'open', 'undone'], [], () => ({ to: 'open' })),
  ...actionVerb(REMOVE, [], () => ({ to: 'drop' })),
  ...actionVerb(['assign', 'reassign', 'owner'], [['to', ''], PERSON], (owner) => ({ owner })),
  ...actionVerb(['unassign'], [], () => ({ owner: 'none' })),
  ...actionVerb(['due'], [DAY], (due) => ({ due }), LISTED_NUMBERS),
  ...actionVerb(
    ['due'],
    [slot((text) => !ACTION.includes(firstWord(text)[0]))],
    (due) => ({ due }),
    NUMBERS_BEFORE_DAY,
  ),
  ...actionVerb(
    ['link', 'ticket'],
    [['to', ''], slot((text) => isTicket(text) || isTicket(text.toUpperCase()))],
    (ticket) => ({ ticket }),
  ),
  alias(
    [ACTION, OF_INCIDENT, [...SHOW, 'items', ''], maybe(FILTER)],
    (which, only) => `/slo actions ${which} ${only}`,
  ),
  alias([ACTION, [...SHOW, ''], SLO], (name) => sloCall('actions', { name })),
  alias([ACTION, SHOW, ['for', ''], PERSON], (owner) => `/slo actions ${owner}`),
  alias([ACTION, [...SHOW, ''], ['assigned', 'owned'], ['to', 'by'], PERSON], (owner) => `/slo actions ${owner}`),
  alias(['actions', 'due', DAY], (due) => sloCall('actions', { due })),
  alias([ACTION, SHOW, NUMBER], '/slo actions'),
  alias(['actions', DONE], '/slo actions done'),
  alias([ACTION, OF_INCIDENT, VERB, maybe(NUMBERS), [...HELP, 'all', 'last', '']], () => usageCall('slo', 'action')),
  alias([ACTION, SETS, SMALL_NUMBER, TEXT], (_, number, text) => ({
    question: `Is ${number} the incident's number?`,
    confirm: `/slo note #${number} action: ${text}`,
    choices: { "It's part of the action": `/slo note action: ${number} ${text}` },
  })),
  alias(
    [ACTION, SETS, ['to', 'for', ''], slot((text) => isIncident(text.replace(':', ''))), TEXT],
    (_, which, text) => `/slo note ${which.replace(':', '')} action: ${text}`,
  ),
  alias(
    [ACTION, maybe(SETS), ['to', 'for', 'on'], slot((text) => text.endsWith(':') && namesIncident(text)), TEXT],
    (_, which, text) => `/slo note action for ${which} ${text}`,
  ),
  alias([ACTION, OF_INCIDENT, SETS, OWN_TEXT], (which, _, text) => `/slo note ${which} action: ${text}`),
  alias(['actions', SETS, TEXT], (verb, text) => `/slo note action: ${verb} ${text}`),
  alias(
    [ADD, unlessSlo(wordOf(ACTION)), slot((text) => !/^\d/.test(text))],
    (_, text) => `/slo note action: ${text}`,
  ),
  alias([ACTION, EDIT, NUMBER, TEXT], (number, text) => ({
    question: `Should I make that the new text of action ${number}?`,
    confirm: actionCall('', number, { text }),
  })),
  alias([ACTION, slot((text) => DONE.includes(text)), SMALL_NUMBER, TEXT], (verb, number, rest) => ({
    question: `Should I close action ${number}?`,
    confirm: actionCall('', number, { to: 'done' }),
    choices: { 'Add it as an action': `/slo note action: ${verb} ${number} ${rest}` },
  })),
  // The number may be an incident's, so it asks first.
  alias(['done', NUMBERS], (numbers) =>
    sloCall('change-action', { line: `action ${numbers}`, to: 'done', unsure: 'yes' }),
  ),
  alias([REMOVE, unlessSlo(slot((text) => kindOfLabel(text) !== undefined)), NUMBERS], (label, numbers) =>
    sloCall('line', { line: `${label} ${numbers}`, to: 'drop' }),
  ),
  alias([ENDED_WORDS, 'action', TEXT], (line) => sloCall('change-action', { line, to: 'done' })),
  alias(['reopen', 'action', TEXT], (line) => sloCall('change-action', { line, to: 'open' })),
  alias([ACTION, QUESTION], '/slo actions'),
  ...aliasesByWords([ACTION], readVerb),
  ...aliasesByWords(['assign'], (text, endsWithName) => readVerb(`assign ${text}`, endsWithName)),
  ...aliasesByWords([['action', 'todo']], readVerbLast),
  // These look like a verb that doesn't exist, or one whose values are in another order.
  ...[
    [WORD, maybe(NUMBER)],
    [WORD, THE_LIST],
    [slot((text) => /^\p{Ll}+$/u.test(text)), slot((text) => /^#?\d\d? /.test(text))],
    [slot((text) => [...SHOW, ...DONE, ...REMOVE].includes(text)), slot((text) => text.split(' ').length < 3)],
    [wordOf(['assign', 'due', 'link', 'mark']), slot((text) => /(?<!\S)\d\d?(?!\S)/.test(text))],
  ].map((steps) =>
    alias([['action', 'todo'], ...steps], (word, rest) => ({
      confirm: `/slo note action: ${word} ${rest}`,
      choices: { 'How to change an action': usageCall('slo', 'action') },
    })),
  ),
  alias(
    [['action', 'todo'], OF_INCIDENT, slot((text) => /^\d+(?![\w.])/.test(text))],
    (which, text) => `/slo line ${which} action ${text}`,
  ),
]
