// The verbs of /concept: list, search, random, add and remove. The first alias that matches wins.

import { ADD, type Alias, alias, EDIT, REMOVE, slot, TEXT, WORD } from '../../core/alias.ts'
import { conceptCall } from '../../core/call.ts'
import { usageCall } from '../../core/grammar/aliases.ts'
import { firstWord, labelsIn, tokenize } from '../../core/grammar/tokenize.ts'
import { isTermName, oneAtATime } from './team/definitions.ts'

export const USAGE = [
  '/concept cap',
  '/concept cap vs pacelc',
  '/concept two nodes both think they are the primary',
  '/concept list',
  '/concept search cache',
  '/concept random',
  '/concept add PDP = product detail page',
  '/concept remove PDP',
]

const VERBS = ['list', 'ls', 'all', 'search', 'find', 'lookup', 'share', 'random', 'define', ...ADD, ...EDIT, ...REMOVE]
const ENTRY = slot((text, { library }) => Boolean(library?.isName(text) || library?.teamTerm(text)))
const TEAM_TERM = slot((text, { library }) => library?.teamTerm(text) !== undefined)

/** The values of `name=PDP meaning="product detail page"`. Undefined unless the text begins with one of those options. */
function namedValues(text: string): Readonly<Record<string, string>> | undefined {
  const labels = labelsIn(text).filter(({ name }) => name === 'name' || name === 'meaning')
  if (labels[0]?.from !== 0) return undefined
  const { values } = tokenize(text, labels)
  const pairs = values.map(({ label, text, after }) => [label.name, `${text} ${after}`.trim()])
  return Object.fromEntries(pairs)
}

/** Splits "PDP = product detail page", also at a colon, a dash or the end of a name in quotes. */
function splitDefinition(text: string): { readonly name: string; readonly meaning: string } | undefined {
  const [, before, after] = /^"?([^"=:]{1,60}?)(?:"? ?=|"?: |"? [-–] |" ) ?"?(.+?)"?$/.exec(text) ?? []
  const { name, meaning } = namedValues(text) ?? { name: before, meaning: after }
  return name && meaning && isTermName(name) ? { name, meaning } : undefined
}

/** The definitions of a list that has one on each line, with or without bullets: "- PDP = product detail page". */
const listedDefinitions = (text: string) =>
  text.split('\n').flatMap((line) => splitDefinition(line.trim().replace(/^(?:[-*•]|\d+[.)]) /, '')) ?? [])

const DEFINITIONS = slot((text) => listedDefinitions(text).length > 1)
const DEFINITION = slot((text) => splitDefinition(text) !== undefined)
/** `term=PDP definition=…` has options that don't exist, so what it would save is shown first. */
const hasUnknownOptions = (text: string): boolean => !namedValues(text) && labelsIn(text).length > 1
const NEW_DEFINITION = slot((text, known) => {
  const definition = splitDefinition(text)
  if (!definition || hasUnknownOptions(text)) return false
  return !ENTRY.fits(definition.name, known)
})

export const ALIASES: readonly Alias[] = [
  alias([slot((text, known) => VERBS.includes(firstWord(text)[0]) && ENTRY.fits(text, known))], (term) =>
    conceptCall('show', { term }),
  ),
  alias(
    [
      ['list', 'ls', 'all'],
      ['all', 'topics', 'terms', ''],
    ],
    '/concept',
  ),
  alias([['list', 'share'], ENTRY], (term) => conceptCall('show', { term })),
  alias([['search', 'find', 'lookup'], ['for', ''], TEXT], (term) => `/concept ${term}`),
  alias(['random'], () => conceptCall('term-random')),
  alias([['define', ...ADD], DEFINITIONS], (list) => oneAtATime(listedDefinitions(list))),
  alias([['add', 'define'], NEW_DEFINITION], (text) => conceptCall('term-save', splitDefinition(text))),
  alias([['define', ...ADD, ...EDIT], DEFINITION], (text) => conceptCall('term-offer', splitDefinition(text))),
  alias([ADD, slot((text) => /^[\p{Lu}\d]{2,}$/u.test(text)), ['means', 'is', ''], TEXT], (name, meaning) =>
    conceptCall('term-offer', { name, meaning }),
  ),
  alias([EDIT, TEAM_TERM], (name) => conceptCall('term-edit', { name })),
  alias([[...REMOVE, 'forget'], TEAM_TERM], (name) => conceptCall('term-remove', { name })),
  alias([['search', 'add', 'edit', 'remove', 'delete']], () => usageCall('concept')),
  alias(['add', WORD], (name) => conceptCall('term-edit', { name })),
  alias([['remove', 'delete'], WORD], (name) => conceptCall('term-remove', { name })),
]
