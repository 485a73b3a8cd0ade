// Words a call for the question before it's made. People don't know the options' own names, so each has an everyday one.

import { listText } from '../../lib/format/text.ts'
import { quoted } from '../../lib/refusal.ts'
import { FIELD_NAMES } from '../../store/incident-fields.ts'
import type { Call } from '../call.ts'
import type { Subcommand } from '../command.ts'
import { compact } from '../reply.ts'

/** A description's first clause as an order: "Stops the daily question here, and keeps the scores" gives "Stop the daily question here". */
const asOrder = (about: string): string => (about.split(/[.,:]/)[0] ?? '').replace(/^(\w+)s\b/, '$1')

/** What follows "Should I", such as "log the incident with the time “47m”, as planned work". It has every value, because a yes approves them all. */
export function planText({ raw }: Call, subcommand: Subcommand): string {
  const { about, changes, plumbing, wording } = subcommand
  const declared = wording?.plan?.(raw)
  if (declared) return declared
  const usualOrder = changes ? asOrder(about) : 'work that out'
  const bare = (wording?.order ?? usualOrder).replace(/[A-Z]/, (first) => first.toLowerCase())
  // "Change the incident" becomes "change #3".
  const [numberedOption, number] =
    Object.entries(raw).find(([option, value]) => bare.endsWith(`the ${option}`) && value.startsWith('#')) ?? []
  const order = number ? bare.replace(`the ${numberedOption}`, () => number) : bare
  const stated = Object.entries(raw).filter(
    ([option, value]) => value && !plumbing?.[option] && option !== numberedOption,
  )
  const flags = compact(stated.map(([option, value]) => flagText(option, value, subcommand)))
  const values = stated.flatMap(([option, value]) => {
    const noun = !flagText(option, value, subcommand) && optionNoun(option, subcommand)
    return noun ? `the ${noun} ${quoted(value, value.length)}` : []
  })
  return [values[0] ? `${order} with ${listText(values)}` : order, ...flags].join(', ')
}

/** People would call these the same. */
const EVERYDAY =
  `channel day days end holidays hours incident length level maintenance note owner period phase phases reason
  service start step target text ticket time title topic topics traffic window`.split(/\s+/)

/** By the option's name. A subcommand's own `wording` comes first. */
const NOUNS: Readonly<Record<string, string>> = {
  ...Object.fromEntries([...EVERYDAY, ...FIELD_NAMES].map((name) => [name, name])),
  about: 'subject',
  another: 'further outage',
  at: 'new time',
  before: 'first entry',
  choice: 'choice',
  detected: 'time of detection',
  due: 'due day',
  during: 'days',
  failed: 'count of failures',
  for: 'reader',
  from: 'first day',
  kind: 'kind',
  left: 'budget left',
  line: 'entry',
  lines: 'entries',
  min: 'minimum',
  missing: 'missing part',
  move: 'new SLO',
  name: 'name',
  nth: 'outage',
  on: 'day',
  page: 'page',
  question: 'question',
  repeats: 'earlier outage',
  search: 'search words',
  slos: 'SLOs',
  share: 'percentage affected',
  shared: 'sharing',
  since: 'start',
  skip: 'incidents to skip',
  term: 'term',
  terms: 'terms',
  tiers: 'credit tiers',
  times: 'number of times',
  to: 'new value',
  turn: 'setting',
  until: 'last day',
  versus: 'comparison',
  what: 'figure',
  when: 'time',
  wish: 'request',
  without: 'incidents to leave out',
  words: 'words',
  zone: 'time zone',
}

/** How a yes reads for the options that take a yes or a no. */
const FLAGS: Readonly<Record<string, string>> = {
  anyway: 'despite the warning',
  cause: 'by its cause too',
  compare: 'beside the period before',
  deploy: 'as a question on deploying',
  new: 'as a new SLO',
  overdue: 'for overdue actions',
  planned: 'as planned work',
  'what-if': 'as a what-if',
}

/** The names of these kinds of value don't say what a value is for. */
const VAGUE_KINDS = ['text', 'note', 'choice', 'switch', 'keys', 'value', 'entry', 'moment', 'incident', 'when']

const lookUp = (table: typeof NOUNS, option: string): string | undefined =>
  Object.hasOwn(table, option) ? table[option] : undefined

/**
 * What people call an option, such as "time" for `when`. A calculator's options go by their kinds of value. Undefined for one that only
 * a button sets.
 */
function optionNoun(option: string, { options, wording }: Subcommand): string | undefined {
  const kind = options[option]?.kind.name
  return lookUp({ ...NOUNS, ...wording?.nouns }, option) ?? (kind && !VAGUE_KINDS.includes(kind) ? kind : undefined)
}

/** Such as "as planned work". Undefined unless the option takes a yes or a no. */
function flagText(option: string, value: string, { wording }: Subcommand): string | undefined {
  const phrase = lookUp({ ...FLAGS, ...wording?.flags }, option)
  if (!phrase || value === 'yes') return phrase
  return value === 'no' ? `not ${phrase}` : `${phrase} (${quoted(value)})`
}
