// All aliases of /slo in the order in which they're tried, with those for SLOs and settings, and the lines that its help shows.
//
// An alias turns another wording into a line or a call: "/slo unfreeze checkout" is "/slo freeze off checkout". With `confirm`, it asks first.

import {
  ADD,
  type Alias,
  alias,
  EDIT,
  HELP,
  maybe,
  REMOVE,
  REST,
  SHOW,
  slot,
  TEXT,
  TURN_OFF,
  TURN_ON,
  WORD,
  wordOf,
} from '../../../core/alias.ts'
import { homeCall, sloCall } from '../../../core/call.ts'
import { usageCall } from '../../../core/grammar/aliases.ts'
import { firstWord } from '../../../core/grammar/tokenize.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import { hasSeveralSlos, splitSlos } from '../../../values/slo-names.ts'
import { targetsIn } from '../../../values/values.ts'
import { kindOfLabel } from '../../record/entry-kinds.ts'
import { ACTIONS } from './action-verbs.ts'
import { INCIDENTS } from './incident-verbs.ts'
import { CLEAR, OWN_TEXT, QUOTED, SET, SETS, SLO, START, unlessSlo, VERB } from './words.ts'

export const GROUPS = {
  action: { about: "Add, assign and close the actions of an incident's review", job: 'Follow up' },
  incident: { about: 'Start, end, correct and list incidents', job: 'Record outages' },
}

export const USAGE = [
  '/slo',
  '/slo set checkout 99.9 30d',
  '/slo log checkout 14:02-14:49 30% database failover',
  '/slo incident start checkout',
  '/slo incident end checkout',
  '/slo incident list',
  '/slo action add Test the failover',
  '/slo postmortem checkout',
  '/slo override checkout 2h shipping the fix',
  '/slo report last month',
  '/slo set checkout 99.9 calendar month',
  '/slo log checkout 20m yesterday',
  '/slo log checkout since 14:02',
  '/slo incident note rolled back',
  '/slo incident edit last 57m',
  '/slo incident remove last',
  '/slo action list',
  '/slo action done 1',
  '/slo action assign 1 Mia',
  '/slo action due 1 Friday',
  '/slo action link 1 OPS-412',
  '/slo action reopen 1',
  '/slo action remove 1',
  ...['policy', 'weekly', 'tracker'].flatMap((name) => [`/slo ${name} show`, `/slo ${name} remove`]),
]

/** "/slo set tracker 99.9" saves an SLO, but "/slo set policy 25" hardly does. */
const NO_TARGET = slot((text) => !text.startsWith('target') && targetsIn(text)[0]?.from !== 0)

/** The aliases that show, set and remove a channel's setting, such as "policy show" and "clear tracker". `off` is the value that removes it. */
const settingAliases = (name: string, off: string): Alias[] => [
  alias([name, VERB, HELP], () => usageCall('slo', name)),
  alias([name, [...SHOW, ''], ['for', ''], maybe(SLO)], `/slo ${name}`),
  alias([name, CLEAR], `/slo ${name} ${off}`),
  alias([CLEAR, unlessSlo(wordOf([name]))], `/slo ${name} ${off}`),
  alias([name, SLO, SHOW], `/slo ${name}`),
  alias([name, maybe(SLO), CLEAR, ['all', 'it', ''], maybe(SLO)], () => ({ confirm: `/slo ${name} ${off}` })),
  alias([name, VERB, maybe(SLO)], () => usageCall('slo', name)),
  alias([name, SETS, OWN_TEXT], (_, value) => `/slo ${name} ${value}`),
  alias([name, slot((text) => EDIT.includes(text)), TEXT], (_, value) => ({ confirm: `/slo ${name} ${value}` })),
  alias(['set', unlessSlo(wordOf([name])), NO_TARGET], (_, value) => ({
    confirm: `/slo ${name} ${value}`,
    ...(/^\d\d(?![\d:])/.test(value) && { choices: { [`Save an SLO called ${name}`]: `/slo set ${name} ${value}` } }),
  })),
]

const SHARE = unlessSlo(wordOf(['share', 'sharing']))
const REVIEWS = ['reviews', 'review', 'postmortems', 'actions']

const TEAMS: readonly Alias[] = [
  alias([SHARE, ['our', 'all', ''], [...REVIEWS, ...TURN_ON], ['on', '']], () =>
    sloCall('share', { what: 'reviews' }),
  ),
  alias([SHARE, [...REVIEWS, ''], TURN_OFF], () => sloCall('share', { what: 'off' })),
  alias([unlessSlo(wordOf(['unshare'])), [...REVIEWS, '']], () => sloCall('share', { what: 'off' })),
  alias([SHARE, ['with', ''], ['the', 'all', ''], ['teams']], () => sloCall('share', { what: 'teams' })),
  alias([SHARE, [...SHOW, '']], () => sloCall('share')),
  alias([SHARE, SLO], (_, name) => ({
    confirm: sloCall('set', { name, shared: 'yes' }),
    choices: { 'Share the reviews…': sloCall('share', { what: 'reviews' }) },
  })),
  alias([unlessSlo(wordOf(['move', 'transfer'])), ['slo', ''], SLO, REST], () =>
    homeCall('help-entry', { ids: 'move-slo' }),
  ),
]

const SETTINGS: readonly Alias[] = [
  alias(['policy', [...SET, ''], QUOTED], (text) => sloCall('policy', { text: text.slice(1, -1) })),
  alias(['policy', 'default'], '/slo policy default'),
  alias([unlessSlo(wordOf(['unfreeze'])), REST], (_, rest) => `/slo freeze off ${rest}`),
  alias([unlessSlo(wordOf(['freezes']))], '/slo freeze'),
  alias([unlessSlo(wordOf(['approvers'])), [...SHOW, '']], '/slo policy teams=all'),
  alias(['weekly', 'end'], '/slo weekly off'),
  alias(['weekly', TURN_ON], '/slo weekly resume'),
  // By itself, "monthly" is a period: the last 30 days.
  alias(['monthly', ['report', ''], TURN_ON], () => sloCall('monthly', { turn: 'on' })),
  alias(['monthly', ['report', ''], TURN_OFF], () => sloCall('monthly', { turn: 'off' })),
  alias(['monthly', ['report', ''], wordOf(['on', 'off', 'pause', 'resume']), REST], (...words) =>
    sloCall('monthly', { turn: words.join(' ').trim() }),
  ),
  alias(['monthly', unlessSlo(wordOf(SHOW))], () => sloCall('monthly')),
  alias(['actions', 'remind', REST], (filter) => `/slo remind ${filter}`),
  alias(['reminders', TURN_ON], '/slo reminders on'),
  ...settingAliases('policy', 'default'),
  ...settingAliases('weekly', 'off'),
  ...settingAliases('tracker', 'off'),
  ...settingAliases('reminders', 'off'),
  // One word, a question or a request to see it is hardly a policy.
  alias(
    [
      'policy',
      slot((text, known) => WORD.fits(text, known) || text.endsWith('?') || SHOW.includes(firstWord(text)[0])),
    ],
    (text) => ({
      confirm: `/slo policy ${text}`,
      choices: { 'Show the policy': '/slo policy' },
    }),
  ),
]

/** A whole percentage such as "95%" is more likely the share that an incident hit. */
const TARGET = slot((text) => /^9\d(?:[.,]\d+%?)?$/.test(text))
const WINDOW = slot((text) => /^\d+[dw]$/.test(text))
const VIEW = unlessSlo(wordOf(['actions', 'incidents', 'policy', 'weekly', 'tracker', 'report', 'postmortem']))

const SHARED_BY_WORD: Readonly<Record<string, string>> = { open: 'open', shared: 'yes', private: 'no' }

/** "/slo set slo 99.9" more likely lacks its name, so Nines asks before it saves one of these. */
const HARDLY_NAMES = ['target', 'default', 'slo', 'budget', 'all', 'last', 'it', 'this', 'the']

const SLOS: readonly Alias[] = [
  alias([[...EDIT, ''], SLO, ['target', 'to', ''], TARGET, maybe(WINDOW)], (name, target, window) => ({
    confirm: sloCall('set', { name, target, window }),
    ...(target.endsWith('%') &&
      !window && { choices: { "It's the last incident's impact": sloCall('edit', { name, share: target }) } }),
  })),
  alias(['set', unlessSlo(wordOf(HARDLY_NAMES)), TARGET, REST], (...words) => ({
    confirm: `/slo set ${words.join(' ')}`,
  })),
  alias([EDIT, SLO, wordOf(Object.keys(SHARED_BY_WORD))], (name, word) => ({
    confirm: sloCall('set', { name, shared: SHARED_BY_WORD[word.toLowerCase()] }),
  })),
  alias([['set', ...EDIT], SLO, 'window', TEXT], (name, window) => ({ confirm: sloCall('set', { name, window }) })),
  alias(
    [SET, ['slo', 'target', ''], slot((text) => /^[\w-]+$/.test(text)), ['target', 'to', 'at', ''], TARGET, REST],
    (...words) => `/slo set ${words.join(' ')}`,
  ),
  alias([['create', 'new', 'define', 'setup'], REST], (rest) => `/slo set ${rest}`),
  alias(['postmortem', wordOf(['publish', 'waive']), REST], (verb, rest) => `/slo ${verb} ${rest}`),
  alias([SHOW, VIEW], (name) => `/slo ${name}`),
  alias([VIEW, unlessSlo(wordOf([...SHOW, ...ADD])), maybe(SLO)], (view, _, name) => `/slo ${view} ${name}`),
  alias(
    [SLO, wordOf(['actions', 'incidents', 'report', 'postmortem', 'graph', 'breakdown', 'deploy']), REST],
    (name, view, rest) => `/slo ${view} ${name} ${rest}`,
  ),
  alias([SLO, wordOf(['log', 'end']), REST], (name, verb, rest) => ({ confirm: `/slo ${verb} ${name} ${rest}` })),
  alias([unlessSlo(wordOf(['gate'])), ['for', ''], maybe(WORD)], (_, name) => sloCall('deploy', { name })),
  alias([SLO, 'help'], () => usageCall('slo')),
  alias([SHOW, ['all', 'slos']], '/slo'),
  alias([['list', 'ls', 'all']], () => sloCall('list')),
  alias([['view', 'get', 'info', 'check', 'budget'], maybe(SLO)], (name) => sloCall('show', { name })),
  alias([SLO, [...SHOW, 'budget']], (name) => sloCall('show', { name })),
  alias([SLO, 'history'], (name) => sloCall('incidents', { name })),
  alias(['undo', ['last', '']], '/nines undo'),
  alias(['search', TEXT], (text) => sloCall('similar', { text })),
]

/** What follows these would be stored, or taken for a name. */
const TAKES_NAME_OR_TEXT = slot(
  (text) =>
    !text.endsWith(':') &&
    (kindOfLabel(text) !== undefined ||
      [...SET, ...START, 'define', 'setup', 'log', 'note', 'line', 'import', 'connect', 'forget'].includes(
        text.toLowerCase(),
      )),
)

/** "Log" is a noun too, so a length that sounds like a period may ask for the list. */
const LOG_OF_PERIOD = [
  [
    ['incident', 'incidents', 'outage', ''],
    'log',
    maybe(SLO),
    ['for', 'in', ''],
    ['the', ''],
    ['last', 'past'],
    slot((text) => /^\d+ ?[hdw][a-z]*$/i.test(text)),
  ],
  // "Incident log 30d" is in doubt even without "last", but "log 30d" is the command itself.
  [['incident', 'incidents', 'outage'], 'log', maybe(SLO), slot((text) => /^\d+ ?[dw][a-z]*$/i.test(text))],
].map((pattern) =>
  alias(pattern, (name, length) => ({
    question: `Should I log an outage that lasted ${length}?`,
    confirm: `/slo log ${name} ${length}`,
    choices: { 'List the incidents': sloCall('incidents', { name, period: length }) },
  })),
)

/** The second part may be a remark, as in "checkout 99.9, not 99.5", so it waits for a yes. */
const SEVERAL_SLOS = alias(['set', slot(hasSeveralSlos)], (slos) => ({
  confirm: homeCall('track', { slos }),
  question: `Should I save an SLO for each of ${listText(splitSlos(slos).map((each) => quoted(each)))}?`,
}))

/** These ask for one figure of a budget, or compare two periods. */
const FIGURES: readonly Alias[] = [
  alias([unlessSlo(wordOf(['forecast'])), maybe(SLO)], (_, name) => sloCall('show', { name, figure: 'pace' })),
  alias([unlessSlo(wordOf(['uptime'])), maybe(SLO)], (_, name) => sloCall('show', { name, figure: 'uptime' })),
  alias([maybe(SLO), ['vs', 'versus'], TEXT], (name, versus) => sloCall('show', { name, versus })),
]

export const ALIASES: readonly Alias[] = [
  SEVERAL_SLOS,
  alias([unlessSlo(wordOf(['track'])), slot(hasSeveralSlos)], (_, slos) => homeCall('track', { slos })),
  alias([unlessSlo(wordOf(['setup']))], () => homeCall('setup')),
  ...ACTIONS,
  ...SETTINGS,
  ...TEAMS,
  ...LOG_OF_PERIOD,
  alias(['log', unlessSlo(wordOf(SHOW)), maybe(SLO)], (_, name) => `/slo incidents ${name}`),
  alias([unlessSlo(TAKES_NAME_OR_TEXT), VERB, maybe(slot((text) => /^#?\d$/.test(text)))], (name) =>
    usageCall('slo', name),
  ),
  alias(['note', [...SHOW, ...REMOVE], maybe(SLO), ['last', 'all', '']], () => usageCall('slo', 'note')),
  ...INCIDENTS,
  ...SLOS,
  ...FIGURES,
]
