// Makes examples to learn from out of the labelled lines: each number that the scanner finds gets the role of the mark it stands in.

import { isDeepStrictEqual } from 'node:util'
import { type Question, WANTED } from '../../src/core/question.ts'
import {
  type Models,
  quantityFeatures,
  roleFeatures,
  wantedFeatures,
} from '../../src/sentences/guess/models/features.ts'
import { markMissingLength } from '../../src/sentences/guess/numbers/unstated.ts'
import type { Sentence } from '../../src/sentences/guess/sums/follow-up.ts'
import { threadFeatures } from '../../src/sentences/guess/sums/label.ts'
import {
  featuresOfReadings,
  keyOf,
  type ParsedQuestion,
  readingOf,
  readingsOf,
} from '../../src/sentences/guess/sums/readings.ts'
import { tokensOf } from '../../src/sentences/meanings/tokens.ts'
import { FOLLOW_UPS, type QuantityRole, ROLES, UNMARKED } from '../../src/sentences/sum-facts/parts.ts'
import { knownIn } from '../../src/sentences/sum-facts/thread.ts'
import { scan } from '../../src/values/scan/scan.ts'
import type { Clock, ScannedValue } from '../../src/values/types.ts'
import type { Labelled } from './labelled.ts'
import type { Dataset, Example, Judged, Training } from './train.ts'

export interface Taught {
  readonly line: Labelled
  readonly message: Sentence
  /** What its thread has asked so far, by the labels of the lines before it. */
  readonly before: Question | undefined
  /** Undefined if no command answers it. */
  readonly right: ParsedQuestion | undefined
  /** It goes on from something that isn't known, so the judge can't learn from it. */
  readonly isAdrift: boolean
  readonly wanted: Example
  readonly roles: readonly Example[]
}

/** Any will do, as long as it is the same for the right reading and for those that are found. */
const MOMENT: Clock = { now: Temporal.Instant.from('2026-11-22T09:00:00Z'), zone: 'UTC' }

/** The roles of the quantities of a line. A date inside a range ("14:02-14:49 on the 3rd") has no say in it. */
export function rolesOf({ marks }: Labelled, quantities: readonly ScannedValue[]): readonly QuantityRole[] {
  return quantities.map(({ from, to }) => {
    const roles = marks.filter((mark) => mark.from < to && mark.to > from).map(({ role }) => role)
    return roles.find((role) => role !== 'when') ?? roles[0] ?? 'none'
  })
}

export function taught(line: Labelled, before?: Question, isAdrift = false): Taught {
  const { text, wanted } = line
  const quantities = scan(text)
  const message = { ...MOMENT, text, quantities }
  const roles = rolesOf(line, quantities)
  const numbers = UNMARKED.has(wanted) ? [] : roles.map((role) => ROLES.indexOf(role))
  const tokens = tokensOf(text, quantities)
  const thread = threadFeatures(before, quantities, tokens)
  const kind = WANTED.indexOf(wanted)
  return {
    line,
    message,
    before,
    right: readingOf({ wanted, roles, log: 0, wantedLog: 0, weakest: 0 }, message, before),
    isAdrift: isAdrift || (!before && FOLLOW_UPS.has(wanted)),
    wanted: { features: [...wantedFeatures(text, quantities, tokens), ...thread.wanted], label: kind },
    roles: numbers.map((label, at) => ({
      label,
      features: [
        ...quantityFeatures(text, quantities, tokens, at),
        ...roleFeatures(quantities, tokens, at, kind, numbers),
        ...(thread.roles[at] ?? []),
      ],
    })),
  }
}

/** Replays a thread by its labels. A line that stands alone is a thread of one. */
export function taughtThread(lines: readonly Labelled[]): Taught[] {
  let before: Question | undefined
  let isAdrift = false
  return lines.map((line) => {
    const one = taught(line, before, isAdrift)
    if (one.right?.call) {
      const { wanted, facts, aside = {} } = one.right
      const known = before && knownIn(before)
      const previous = isDeepStrictEqual(known, knownIn(one.right)) ? before?.previous : known
      before = markMissingLength({ wanted, facts, aside, ...(previous && { previous }) }, line.text, before)
    } else if (line.wanted !== 'other' && (!before || line.marks.length > 0 || FOLLOW_UPS.has(line.wanted)))
      isAdrift = true
    return one
  })
}

const TRAINING: Omit<Training, 'classes' | 'most'> = { least: 2, rounds: 12, rate: 0.06, decay: 1e-3, dropout: 0.3 }

/** What is asked in fewer lines counts several times, or it would be taken for its more usual neighbour. */
const RARE = 250
const TIMES = 3

export function wantedAndRoles(given: readonly Taught[]): Dataset[] {
  const counts = new Map<number, number>()
  for (const { wanted } of given) counts.set(wanted.label, (counts.get(wanted.label) ?? 0) + 1)
  const lines = given.flatMap((line) =>
    (counts.get(line.wanted.label) ?? 0) < RARE ? Array.from({ length: TIMES }, () => line) : [line],
  )
  return [
    { examples: lines.map(({ wanted }) => wanted), training: { ...TRAINING, classes: WANTED.length, most: 32_000 } },
    { examples: lines.flatMap(({ roles }) => roles), training: { ...TRAINING, classes: ROLES.length, most: 24_000 } },
  ]
}

/** What the judge learns from a line. The models must not have seen it. */
export function toJudge(models: Models, { message, before, right }: Taught): Judged {
  const readings = readingsOf(models, message, before)
  const features = featuresOfReadings(readings, message, models, before)
  const key = right && keyOf(right)
  return { readings: features, right: readings.slice(0, features.length).findIndex((each) => keyOf(each) === key) }
}
