// Finds the likeliest ways to understand a message: what is wanted, and which part each number plays. The weights are learned from
// the lines in `weights/training/messages`.

import { isDeepStrictEqual } from 'node:util'
import { type Facts, factsIn, type Question, type QuestionType, WANTED } from '../../../core/question.ts'
import { addScores, type LinearModel, toLogs } from '../../../lib/math/regression.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { EDGE, hashOf, kindOf, mix, type Tokens, tokensOf } from '../../meanings/tokens.ts'
import { FOLLOW_UPS, type QuantityRole, ROLES, UNMARKED } from '../../sum-facts/parts.ts'
import { knownIn } from '../../sum-facts/thread.ts'
import { type Models, quantityFeatures, roleFeatures, sizeOf, wantedFeatures } from '../models/features.ts'
import { awaitedIn } from './match-call.ts'

export interface Labelling {
  readonly wanted: QuestionType
  readonly roles: readonly QuantityRole[]
  /** Logarithm of the probability of all of it, and of what is wanted alone. */
  readonly log: number
  readonly wantedLog: number
  /** The least certain role. */
  readonly weakest: number
}

/** How many kinds of question are followed up, and how many labellings of each. */
const KINDS = 5
const BEAM = 6
/** A labelling is given up if its logarithm is this far below the best one's. */
const FAR = 7

interface BeamPath {
  readonly roles: readonly number[]
  readonly log: number
  readonly weakest: number
}

/**
 * Finds the likeliest labellings of a message, best first. Each says what is wanted and gives each number a role: in "down 47m, slo
 * 99.9", a budget, with an outage and a target.
 * @param before the question that this message may change
 */
export function label(
  { wanted, roles }: Models,
  text: string,
  quantities: readonly ScannedValue[],
  before?: Question,
): readonly Labelling[] {
  const tokens = tokensOf(text, quantities)
  const scores = new Float64Array(WANTED.length)
  addScores(wanted, wantedFeatures(text, quantities, tokens), scores)
  const thread = threadFeatures(before, quantities, tokens)
  addScores(wanted, thread.wanted, scores)
  if (!before)
    for (const [at, name] of WANTED.entries()) if (FOLLOW_UPS.has(name)) scores[at] = Number.NEGATIVE_INFINITY
  const logs = toLogs(scores)
  const kinds = [...logs.keys()].sort((a, b) => (logs[b] as number) - (logs[a] as number)).slice(0, KINDS)
  // These don't depend on what is wanted, so they're added up only once.
  const baseScores = quantities.map((_, at) => {
    const sum = new Float64Array(ROLES.length)
    addScores(roles, quantityFeatures(text, quantities, tokens, at), sum)
    addScores(roles, thread.roles[at] ?? [], sum)
    return sum
  })
  const best = logs[kinds[0] as number] as number
  const out: Labelling[] = []
  for (const kind of kinds) {
    const kindLog = logs[kind] as number
    if (kindLog < best - FAR) break
    const paths = UNMARKED.has(WANTED[kind] as QuestionType)
      ? [{ roles: quantities.map(() => 0), log: 0, weakest: 0 }]
      : searchRoles(roles, kind, quantities, tokens, baseScores)
    for (const path of paths)
      out.push({
        wanted: WANTED[kind] as QuestionType,
        roles: path.roles.map((role) => ROLES[role] as QuantityRole),
        log: path.log + kindLog,
        wantedLog: kindLog,
        weakest: path.weakest,
      })
  }
  return out.sort((a, b) => b.log - a.log)
}

/** The scores of one quantity's roles. It's reused, since allocating a typed array is slow. */
const roleScores = new Float64Array(ROLES.length)

/** A beam search from left to right for the likeliest roles of the quantities, given one kind of question. */
function searchRoles(
  model: LinearModel,
  kind: number,
  quantities: readonly ScannedValue[],
  tokens: Tokens,
  baseScores: readonly Float64Array[],
): BeamPath[] {
  let paths: BeamPath[] = [{ roles: [], log: 0, weakest: 0 }]
  for (const [at, base] of baseScores.entries()) {
    const next: BeamPath[] = []
    for (const path of paths) {
      roleScores.set(base)
      addScores(model, roleFeatures(quantities, tokens, at, kind, path.roles), roleScores)
      toLogs(roleScores)
      const most = Math.max(...roleScores)
      for (const [role, log] of roleScores.entries()) {
        if (log < most - FAR) continue
        next.push({ roles: [...path.roles, role], log: path.log + log, weakest: Math.min(path.weakest, log) })
      }
    }
    paths = next.sort((a, b) => b.log - a.log).slice(0, BEAM)
  }
  return paths
}

const LENGTHS = /^(?:outages|excluded|mtbf|mttr|left)$/
const SHARES = /^(?:target|attained|errors|used|unspent|impact|parts)$/

/** Every number that a thread knows, with the name of its fact. */
function valuesIn(known: Facts): (readonly [string, number])[] {
  const { outages = [], parts = [], window = '' } = known
  return [
    ...Object.entries(known),
    ...outages.flatMap(({ seconds, percent, times }) => [
      ['outages', seconds / (times ?? 1)],
      ['impact', percent],
      ['repeats', times],
    ]),
    ...parts.map(({ percent }) => ['parts', percent]),
    ['window', Number(/^\d+(?=d$)/.exec(window)?.[0])],
  ].filter((entry): entry is [string, number] => typeof entry[1] === 'number' && entry[1] > 0)
}

/** 99.9 and 99 are as far apart as 0.1 and 1. */
const odds = (percent: number): number => percent / (100.0001 - percent)

/** How far a quantity is from a known value, in powers of ten. NaN if it can't stand for that fact. */
function distance(quantity: ScannedValue, name: string, known: number): number {
  return Math.abs(Math.log10(ratioToKnown(quantity, name, known)))
}

/** A quantity divided by the known value of the fact with this name. A bare number is taken in that value's unit. */
function ratioToKnown({ kind, value }: ScannedValue, name: string, known: number): number {
  if (SHARES.test(name)) {
    if (kind === 'number') return odds(value) / odds(known)
    return /percent|nines|part/.test(kind) ? odds(100 * value) / odds(known) : Number.NaN
  }
  if (!LENGTHS.test(name)) return /number|times|money|rate/.test(kind) ? value / known : Number.NaN
  if (kind === 'length') return value / known
  const unit = known % 3600 ? 60 : 3600
  return kind === 'number' ? (value * unit) / known : Number.NaN
}

/** Sorts a distance into three classes: the same value (0), a similar one (1), or only the same order of size (2). */
function distanceClass(far: number): number {
  if (far < 1e-6) return 0
  return far < 0.45 ? 1 : 2
}

/**
 * What the models see of the thread, for what is wanted and for the role of each quantity. "Make that 90%" is an error rate after
 * "60% are failing", and a target after "what does 95% allow?".
 */
export function threadFeatures(
  before: Question | undefined,
  quantities: readonly ScannedValue[],
  { words, stems, classes, tokenIndexes }: Tokens,
): { readonly wanted: readonly number[]; readonly roles: readonly (readonly number[])[] } {
  if (!before) return { wanted: [], roles: [] }
  const known = knownIn(before)
  const values = valuesIn(known)
  const asked = hashOf(before.wanted)
  const awaited = hashOf(awaitedIn(before) ?? '')
  const names = [...new Set([...factsIn(known), ...values.map(([name]) => name)])].map((name) => hashOf(name))
  const changed = hashOf(
    factsIn(known).find((name) => before.previous && !isDeepStrictEqual(known[name], before.previous[name])) ?? '',
  )
  const outages = Math.min(known.outages?.length ?? 0, 2)
  const count = Math.min(quantities.length, 3)
  const roles = quantities.map((quantity, at) => {
    const kind = kindOf(quantity)
    const size = sizeOf(quantity)
    const near = values
      .map(([name, value]) => ({ name: hashOf(name), far: distance(quantity, name, value) }))
      .filter(({ far }) => far < 1.2)
      .sort((a, b) => a.far - b.far)
      .map(({ name, far }) => mix(200, name, distanceClass(far)))
    return [
      ...near,
      mix(201, kind, near[0]),
      mix(202, near[0] ?? 0, count),
      mix(203, near[0] ?? 0, changed),
      mix(204, near[0] ?? 0, words[(tokenIndexes[at] as number) - 1] ?? EDGE),
      mix(205, kind, asked),
      mix(206, kind, asked, size),
      mix(207, kind, awaited),
      mix(208, kind, awaited, size),
      mix(209, kind, changed, size),
      mix(210, kind, outages, count),
      mix(211, kind, size, Number('target' in known)),
      ...names.map((name) => mix(212, kind, name)),
    ]
  })
  const hasNumbers = Math.min(count, 1)
  const wanted = [
    mix(220, asked, hasNumbers),
    mix(221, awaited, count),
    mix(222, changed, outages, hasNumbers),
    mix(223, asked, words[0], hasNumbers),
    ...names.map((name) => mix(224, name, hasNumbers)),
    ...stems.map((stem) => mix(225, stem, hasNumbers)),
    ...classes.map((each) => mix(226, each, asked)),
    ...roles.slice(0, 3).flatMap((roleFeatures) => roleFeatures.slice(0, roleFeatures.length - names.length)),
  ]
  return { wanted: [...new Set(wanted)], roles }
}
