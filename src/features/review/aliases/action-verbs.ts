// The verbs of /slo action, such as "done 1" and "assign 1 Mia". Other words are a new action.

import {
  ADD,
  type Alias,
  alias,
  EDIT,
  HELP,
  maybe,
  REMOVE,
  SHOW,
  slot,
  TEXT,
  WORD,
  wordOf,
} from '../../../declarations/alias.ts'
import { type Arguments, type Call, sloCall } from '../../../declarations/call.ts'
import { MENTION } from '../../../format/mentions.ts'
import { usageCall } from '../../../typed/aliases.ts'
import { isCommonWord } from '../../../values/outage/vocabulary.ts'
import { isTicket } from '../../../values/review/ticket.ts'
import { ENDED_WORDS } from '../../slo/typed.ts'
import { DONE, NUMBER, OWN_TEXT, SETS, SLO, SMALL_NUMBER, unlessSlo, VERB } from './words.ts'

const ACTION = ['action', 'actions', 'todo']
/** An action's number only counts within its incident. */
const OF_INCIDENT = maybe(slot((text) => /^#\d{1,9}$/.test(text)))
const NUMBERS = slot((text) => /^#?\d{1,9}(?:[ ,]+\d{1,9})*$/.test(text.replace(' and ', ' ')))
const PERSON = slot(
  (text) =>
    text === 'me' ||
    text === text.match(MENTION)?.[0] ||
    /^(?:@\S+|\p{Lu}\p{L}+(?: \p{Lu}\p{L}+)?)$/u.test(text) ||
    (/^\p{L}+$/u.test(text) && !isCommonWord(text)),
)
const FILTERS = ['all', 'open', 'overdue', 'mine', 'me', 'csv', 'checklist', 'tickets']
const FILTER = wordOf(FILTERS)
const LIST_WORDS = [...FILTERS, ...ACTION, ...'the by as to owner owners everyone everybody items due date'.split(' ')]
/** Whatever the verb, "remind owners" and "sort by due date" are about the list itself. */
const THE_LIST = slot((text) => text.split(' ').every((word) => LIST_WORDS.includes(word)))

const actionCall = (incident: string, numbers: string, values: Arguments<'slo', 'line'>): Call =>
  sloCall('line', { incident: incident.slice(1), line: `action ${numbers.match(/\d+/g)?.join(', ')}`, ...values })

/** "action done 1", "action 1 done" and "done action 1", each also with the incident: "action #2 done 1". */
function actionVerb(
  verb: readonly string[],
  value: Alias['steps'],
  change: (value: string) => Arguments<'slo', 'line'>,
): Alias[] {
  return [
    [ACTION, verb, OF_INCIDENT, NUMBERS],
    [ACTION, OF_INCIDENT, verb, NUMBERS],
    [ACTION, OF_INCIDENT, NUMBERS, verb],
    [verb, ACTION, OF_INCIDENT, NUMBERS],
  ].map((steps) =>
    alias([...steps, ...value], (incident, numbers, text = '') => actionCall(incident, numbers, change(text))),
  )
}

export const ACTIONS: readonly Alias[] = [
  ...actionVerb(DONE, [], () => ({ to: 'done' })),
  ...actionVerb(['reopen', 'open', 'undone'], [], () => ({ to: 'open' })),
  ...actionVerb(REMOVE, [], () => ({ to: 'drop' })),
  ...actionVerb(['assign', 'reassign', 'owner'], [['to', ''], PERSON], (owner) => ({ owner })),
  ...actionVerb(['unassign'], [], () => ({ owner: 'none' })),
  ...actionVerb(['due'], [TEXT], (due) => ({ due })),
  ...actionVerb(
    ['link', 'ticket'],
    [['to', ''], slot((text) => isTicket(text) || isTicket(text.toUpperCase()))],
    (ticket) => ({ ticket }),
  ),
  alias([ACTION, OF_INCIDENT, [...SHOW, 'items', ''], maybe(FILTER)], (which, only) => `/slo actions ${which} ${only}`),
  alias([ACTION, [...SHOW, ''], SLO], (name) => sloCall('actions', { name })),
  alias([ACTION, SHOW, ['for', ''], PERSON], (owner) => `/slo actions ${owner}`),
  alias([ACTION, [...SHOW, ''], ['assigned', 'owned'], ['to', 'by'], PERSON], (owner) => `/slo actions ${owner}`),
  alias([ACTION, SHOW, NUMBER], '/slo actions'),
  alias(['actions', DONE], '/slo actions done'),
  alias([ACTION, OF_INCIDENT, VERB, maybe(NUMBERS), [...HELP, 'all', 'last', '']], () => usageCall('slo', 'action')),
  alias([ACTION, SETS, SMALL_NUMBER, TEXT], (_, number, text) => ({
    question: `Is ${number} the incident's number?`,
    confirm: `/slo note #${number} action: ${text}`,
    choices: { "It's part of the action": `/slo note action: ${number} ${text}` },
  })),
  alias([ACTION, OF_INCIDENT, SETS, OWN_TEXT], (which, _, text) => `/slo note ${which} action: ${text}`),
  alias(['actions', SETS, TEXT], (verb, text) => `/slo note action: ${verb} ${text}`),
  alias([ADD, unlessSlo(wordOf(ACTION)), slot((text) => !/^\d/.test(text))], (_, text) => `/slo note action: ${text}`),
  alias([ACTION, EDIT, NUMBER, TEXT], (number, text) => ({ confirm: actionCall('', number, { text }) })),
  alias([ACTION, slot((text) => DONE.includes(text)), NUMBER, TEXT], (verb, number, rest) => ({
    confirm: actionCall('', number, { to: 'done' }),
    choices: { 'Add it as an action': `/slo note action: ${verb} ${number} ${rest}` },
  })),
  alias([ACTION, 'done', TEXT], (line) => ({ confirm: sloCall('line', { line, to: 'done' }) })),
  alias(['done', NUMBER], (number) => ({ confirm: actionCall('', number, { to: 'done' }) })),
  alias([ENDED_WORDS, 'action', TEXT], (words) => `/slo line action ${words} done`),
  alias(['reopen', 'action', TEXT], (words) => `/slo line action ${words} open`),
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
