// Picks the command and subcommand that a sentence asks for. Its words suggest a few subcommands, the options of each take their values, and a judge
// weighs how well they fit. Both steps are learned by `scripts/learn.ts`.

import { asCall, type Call } from '../../../core/call.ts'
import { type Commands, findSubcommand } from '../../../core/command.ts'
import { missingOf, takeSpots, withoutQuantities } from '../../../core/grammar/spotted-values.ts'
import { addScores, type LinearModel, toLogs, weigh } from '../../../lib/math/regression.ts'
import { weightsPath } from '../../../lib/runtime/paths.ts'
import { openModels } from '../../../lib/runtime/weights.ts'
import { terms } from '../../../lib/search/words.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import { scan } from '../../../values/scan/scan.ts'
import type { Quantity } from '../../../values/types.ts'
import { hashOf, mix, tokensOf } from '../../meanings/tokens.ts'

export const COMMAND_WEIGHTS = weightsPath('commands')

/** Stands for every sentence that asks for no command. The other names are a command and a subcommand: "calc quorum". */
export const LIBRARY = 'library'

export interface RoutedSubcommand {
  readonly name: string
  readonly call: Call
  /** The text without the values. */
  readonly left: string
  /** Quantities that no option takes. */
  readonly over: readonly Quantity[]
  /** What the judge looks at. */
  readonly fit: readonly number[]
}

const termFeature = (term: string): number => mix(8, hashOf(term))

/** Words and their pairs, and the kinds of the values with the words beside them. */
export function routeFeatures(text: string): number[] {
  const { words, stems, tokenIndexes } = tokensOf(text, scan(text))
  const kinds = tokenIndexes.map((at) => words[at] as number).sort((a, b) => a - b)
  const hasValues = Number(/\d/.test(text))
  const features = [
    mix(0, hasValues),
    mix(1, Math.min(words.length >> 2, 6), Math.min(kinds.length, 4)),
    mix(2, words[0] ?? 0),
  ]
  for (const [at, kind] of kinds.entries()) features.push(mix(3, kind, kinds[at + 1], kinds[at + 2]))
  for (const [at, stem] of stems.entries())
    features.push(mix(5, stem), mix(6, stem, stems[at + 1]), mix(7, stem, hasValues))
  return [...new Set([...features, ...terms(withoutQuantities(text)).map(termFeature)])]
}

/** Commands with few sentences to learn from are given too little by the words alone. The judge makes up for that. */
const GROUPS = ['calc', 'quiz', 'nines', 'concept']
const COMPARED = 4
/** Less likely subcommands aren't worth a search for their values. */
const LEAST_LOG = Math.log(0.003)

/** These are rarely wanted, so plain words only reach them if they name their subject. */
const SUBJECTS: Readonly<Record<string, RegExp>> = {
  'calc amdahl':
    /split|amdahl|parallel|serial|sequential|speed|faster|thread|spread|the cores|\block|\bgain|runs alone/i,
  'calc coordination':
    /majority|consisten|\bping|coordinat|consensus|quorum|commit|paxos|raft|agree|latenc|round.?trip|trips|rtt|\bkm\b|\dkm|miles|distance|sync|write/i,
  'calc durability':
    /annual|(?:per|a) year|durab|\bafr\b|cop(?:y|ies)|replica|mirror|\brf|raid|rebuild|data.loss|los\w+ (?:\w+ )?data/i,
  'calc entropy':
    /strong|words|letters|entropy|bits?\b|guess|brute|crack|pass(?:word|phrase|code)|secret|\bpin\b|key|char|digit|alphabet|token/i,
  'calc ids': /uuid|the same|colli[ds]|clash|dup|birthday|uniq|\b\w{0,4}ids?\b|bits?\b|hash|nonce|keys?\b|random/i,
  'calc collisions':
    /\brac(?:e|ing)|compet|concurren|overlap|abort|\bedit|\brmw\b|if-match|lost update|\brow\b|conflict|colli[ds]|clash|optimistic|conten[dt]|\b(?:occ|cas|etag|409s?|412s?)\b|compare.and|version|stale|read.{1,20}(?:writ|sav|commit|updat)|\b(?:one|same|hot|single|per) (?:\w+ )?(?:row|record|key|doc|item|counter)/i,
  'calc token': /expir|valid|token|jwt|session|cred|cookie|key|cert|secret|leak|stol|expos|revo|compromis|hijack/i,
  'calc usl':
    /more nodes|many nodes|adding nodes|scaling limit|\busl\b|scalab|gunther|alpha|beta|sigma|kappa|conten|coheren|crosstalk|retrograde|[αβσκ]/i,
}

/** The subcommands that the words make likeliest, each with its values. */
export function routesOf(
  text: string,
  commands: Commands,
  model: LinearModel,
  names: readonly string[],
): RoutedSubcommand[] {
  const logs = new Float64Array(names.length)
  addScores(model, routeFeatures(text), logs)
  toLogs(logs)
  const likeliest = names
    .map((name, at) => ({ name, at, log: logs[at] as number }))
    .filter(({ log }) => log > LEAST_LOG)
    .sort((a, b) => b.log - a.log)
    .slice(0, COMPARED)
  const elsewhere = names.indexOf(LIBRARY)
  const rows = terms(withoutQuantities(text)).map((term) => model.row(termFeature(term)))
  const weightOf = (row: number | undefined, at: number): number =>
    row === undefined ? 0 : (model.weights[row * model.classes + at] as number) * model.scale
  return likeliest.flatMap(({ name, at, log }) => {
    const [command = '', subcommandName = ''] = name.split(' ')
    const subcommand = findSubcommand(commands, { command, form: subcommandName })
    if (!subcommand || SUBJECTS[name]?.test(text) === false) return []
    const { raw, left, quantities, guessed, named } = takeSpots(subcommand.options, text, 'sentence')
    // A subcommand whose answer is the same whatever numbers are said leaves none out.
    const over = subcommand.regardless ? [] : quantities
    const taken = Math.max(Object.keys(raw).length, quantitiesIn(text).length - quantities.length)
    const missing = missingOf(subcommand, raw).length
    const withUnit = over.filter(({ kind }) => kind !== 'number')
    const counts = [taken, missing, named.length, guessed.length, over.length, withUnit.length]
    const isWhole = taken > 1 && missing + over.length === 0
    const groups = GROUPS.map((each) => each === command)
    const flags = [true, taken === 0, missing > 0, isWhole, subcommand.regardless === true, ...groups]
    const library = Math.max(logs[elsewhere] as number, LEAST_LOG)
    // "Do penguins have knees" is built like a request, but none of its words speaks for one.
    const weights = rows.map((row) => weightOf(row, at))
    const foreign = weights.filter((weight) => weight <= 0).length
    const byWords = [log, library, Math.max(0, ...weights), foreign / (rows.length || 1), Math.min(foreign, 5)]
    const fit = [
      ...byWords,
      ...byWords.map((each) => (taken === 0 ? each : 0)),
      ...counts.map((count) => Math.min(count, 3)),
      ...flags.map(Number),
    ]
    return { name, call: asCall({ command, form: subcommandName, raw }), left, over, fit }
  })
}

/** A longer text is a story, not a request. */
const LONGEST = 600

/** The likeliest first. What their probabilities lack to 1 is left for the library. */
export function route(
  text: string,
  commands: Commands,
): readonly (RoutedSubcommand & { readonly probability: number })[] {
  if (text.length > LONGEST) return []
  const { head, models } = openModels(COMMAND_WEIGHTS)
  const routes = routesOf(text, commands, models[0] as LinearModel, head.names ?? [])
  const fits = routes.map(({ fit }) => fit)
  return weigh(head.judge, fits)
    .map((probability, at) => ({ ...(routes[at] as RoutedSubcommand), probability }))
    .sort((a, b) => b.probability - a.probability)
}
