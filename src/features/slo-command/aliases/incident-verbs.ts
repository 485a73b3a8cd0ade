// The verbs of /slo incident, such as "start checkout". Most also work right after /slo.

import {
  type Alias,
  alias,
  EDIT,
  type Guess,
  HELP,
  maybe,
  REMOVE,
  REST,
  SHOW,
  slot,
  TEXT,
  WORD,
  wordOf,
} from '../../../core/alias.ts'
import { type Call, sloCall } from '../../../core/call.ts'
import { usageCall } from '../../../core/grammar/aliases.ts'
import { quoted } from '../../../lib/refusal.ts'
import { FIELD_NAMES } from '../../../store/incident-fields.ts'
import { prioritiesIn, severitiesIn } from '../../../values/severity.ts'
import { valuesIn } from '../../../values/values.ts'
import { ENDED_WORDS } from '../../incidents/typed.ts'
import { kindOfLabel } from '../../record/entry-kinds.ts'
import { DONE, NUMBER, SLO, SMALL_NUMBER, START, unlessSlo, VERB } from './words.ts'

/** The line that logs a running incident: "checkout" and "14:02" give "/slo log checkout since 14:02". Without a time, it begins now. */
function startLine(name: string, rest: string): string {
  const [first] = valuesIn(rest).filter(({ kind }) => kind === 'time' || kind === 'range')
  // Right after "now", a severity would pass for a part of a phrase.
  const now = [...severitiesIn(rest), ...prioritiesIn(rest)].some(({ from }) => from === 0) ? 'now,' : 'now'
  if (!first) return `/slo log ${name} since ${now} ${rest.replace(/^"([^"]*)"$/, ': $1')}`
  return `/slo log ${name} ${first.kind === 'time' && first.from === 0 ? 'since ' : ''}${rest}`
}

/** Asks whether to start an incident, for words that may mean something else. */
const askToStart = (name: string, rest = ''): Guess => ({
  confirm: startLine(name, rest),
  question: `Should I start an incident${name && ` on ${name}`}${rest && ` (${quoted(rest)})`}? It counts against the budget until you end it.`,
})

/** The call that logs an unconfirmed incident, as in "/slo log #3 30%". */
const logUnconfirmedCall = (name: string, incident: string, share: string): Call =>
  sloCall('confirm', { name, incident, share: share.replace('share=', '') })

const mayEnd = (incident: string): Guess => ({
  confirm: sloCall('edit', { incident, end: 'now' }),
  question: `Should I end #${incident.replace('#', '')} now?`,
})

const INCIDENT = ['incident', 'incidents', 'outage']
const OR_INCIDENT = [...INCIDENT, '']
const WHICH = slot((text, known) => text === 'last' || NUMBER.fits(text, known))
/** Without its sign, a number after /slo log is a length. */
const SIGNED_NUMBER = unlessSlo(slot((text, known) => NUMBER.fits(text, known) && !/^\d/.test(text)))
const SHARE = slot((text) => text.endsWith('%') && !text.includes(' '))
const FIELD = wordOf([...FIELD_NAMES, 'title'])
const LABEL = slot((text) => kindOfLabel(text) !== undefined)
/** The aliases that start an incident after a verb, as in "start checkout 14:02". An unknown word may be another SLO's name, so that asks first. */
const startAliases = (...verb: Alias['steps']): Alias[] => [
  alias([...verb, maybe(SLO), ['is', ''], ['down', ''], ['now', '']], (name) => startLine(name, '')),
  alias([...verb, ['on', 'for', ''], SLO, ['at', ''], TEXT], startLine),
  alias(
    [...verb, slot((text) => severitiesIn(text)[0]?.to === text.length && !text.includes(' ')), SLO, REST],
    (severity, name, rest) => startLine(name, `${severity} ${rest}`),
  ),
  alias([...verb, TEXT], (rest) => askToStart('', rest)),
]

export const INCIDENTS: readonly Alias[] = [
  alias([INCIDENT, VERB, maybe(SLO), HELP], () => usageCall('slo', 'incident')),
  alias([START, maybe(SLO), HELP], () => usageCall('slo', 'incident')),
  // An SLO may be called "search" or "history".
  alias(['incidents', SLO, REST], (name, rest) => `/slo incidents ${name} ${rest}`),
  ...[
    ['incident', ['show', 'view', 'status', '']],
    [SHOW, 'incident'],
  ].map((steps) => alias([...steps, WHICH], (which) => `/slo review ${which}`)),
  alias([INCIDENT, [...SHOW, 'history'], REST], (rest) => `/slo incidents ${rest}`),
  alias([['incident', 'outages'], maybe(SLO)], (name) => `/slo incidents ${name}`),
  alias(['history', REST], (rest) => `/slo incidents ${rest}`),
  alias([[...START, 'new'], 'incident', VERB], () => usageCall('slo', 'incident')),
  ...startAliases(['incident', 'outage'], [...START, 'new', 'create']),
  ...startAliases([...START, 'new', 'open'], 'incident'),
  alias(['start'], () => askToStart('')),
  alias([SLO, ['is', ''], 'down'], askToStart),
  alias([['down', 'open'], SLO], askToStart),
  ...startAliases(START),
  alias(['incident', 'open', maybe(SLO), REST], (name, rest) => ({
    ...askToStart(name, rest),
    choices: { 'List the open ones': '/slo incidents open' },
  })),
  alias([OR_INCIDENT, 'log', maybe(SLO), SIGNED_NUMBER, maybe(SHARE)], logUnconfirmedCall),
  alias(['log', maybe(SLO), ['incident', 'outage'], unlessSlo(NUMBER), maybe(SHARE)], logUnconfirmedCall),
  alias([INCIDENT, ['add', 'log'], REST], (rest) => `/slo log ${rest}`),
  alias([['add', 'log'], ['incident', 'outage'], TEXT], (rest) => `/slo log ${rest}`),
  alias([['incident', ''], ENDED_WORDS, OR_INCIDENT, unlessSlo(NUMBER)], mayEnd),
  alias(['incident', [...DONE, 'stop'], REST], (rest) => `/slo end ${rest}`),
  alias([ENDED_WORDS, OR_INCIDENT, REST], (rest) => `/slo end ${rest}`),
  alias([['stop', 'done'], OR_INCIDENT, maybe(SLO)], (name) => ({ confirm: `/slo end ${name}` })),
  alias([['incident', ''], 'reopen', OR_INCIDENT, REST], (rest) => `/slo edit ${rest} reopen`),
  alias(['incident', ['note', ...EDIT], VERB], () => usageCall('slo', 'incident')),
  alias([INCIDENT, 'note', SMALL_NUMBER, TEXT], (number, text) => ({
    question: `Is ${number} the incident's number?`,
    confirm: `/slo note #${number} ${text}`,
    choices: { "It's part of the note": `/slo note ${number} ${text}` },
  })),
  alias([INCIDENT, 'note', SLO, TEXT], (name, text) => sloCall('note', { name, text: `${name} ${text}` })),
  alias(['incident', 'update', WHICH, TEXT], (which, rest) => ({ confirm: `/slo edit ${which} ${rest}` })),
  alias(['incident', 'update', TEXT], (text) => ({ confirm: `/slo note ${text}` })),
  alias([INCIDENT, 'note', REST], (rest) => `/slo note ${rest}`),
  alias([INCIDENT, 'edit', REST], (rest) => `/slo edit ${rest}`),
  alias([['edit', 'incident', ''], WHICH, 'repeats', WHICH], (incident, repeats) =>
    sloCall('edit', { incident, repeats }),
  ),
  alias(['edit', 'incident', REST], (rest) => `/slo edit ${rest}`),
  alias(['incident', WHICH, FIELD, TEXT], (which, option, value) => `/slo edit ${which} ${option}=${value}`),
  alias(['incident', FIELD, TEXT], (option, value) => `/slo edit ${option}=${value}`),
  alias([INCIDENT, REMOVE, maybe(SLO), maybe(WHICH)], (name, incident) => ({
    confirm: sloCall('remove', { name, incident }),
  })),
  alias(['cancel', SLO], (name) => ({ confirm: sloCall('remove', { name }) })),
  alias([REMOVE, ['slo', ''], SLO], (name) => ({
    confirm: sloCall('forget', { name }),
    question: `Should I forget the SLO of ${name}, with its incidents and their reviews?`,
    choices: { 'Only its last incident': sloCall('remove', { name, incident: 'last' }) },
  })),
  // These two verbs have always removed an incident at once.
  alias([['remove', 'delete'], maybe(SLO), maybe(WHICH)], (name, which) => `/slo remove ${name} ${which}`),
  alias([REMOVE, maybe(SLO), OR_INCIDENT, maybe(WHICH), OR_INCIDENT], (name, incident) => ({
    confirm: sloCall('remove', { name, incident }),
  })),
  alias(
    [['incident', ''], unlessSlo(wordOf(['summary', 'timeline'])), maybe(SLO), maybe(WHICH)],
    (...words) => `/slo review ${words.join(' ')}`,
  ),
  alias(['incident', wordOf(['review', 'postmortem', 'report']), REST], (name, rest) => `/slo ${name} ${rest}`),
  alias([INCIDENT, ['search', 'find'], TEXT], (text) => sloCall('similar', { text })),
  // As with an action, the number may come before the verb.
  alias(['incident', WHICH, [...SHOW, 'details']], (which) => `/slo review ${which}`),
  alias(['incident', WHICH, DONE], (incident) => ({ confirm: sloCall('edit', { incident, end: 'now' }) })),
  alias(['incident', WHICH, REMOVE], (incident) => ({ confirm: sloCall('remove', { incident }) })),
  alias(['incident', NUMBER, LABEL, TEXT], (number, label, text) => ({
    confirm: `/slo note #${number.replace('#', '')} ${label}: ${text}`,
  })),
  alias(['incident', 'assign', WHICH, ['to', ''], TEXT], (which, lead) => ({
    confirm: `/slo edit ${which} lead=${lead}`,
  })),
  alias(['incident', WORD], () => usageCall('slo', 'incident')),
]
