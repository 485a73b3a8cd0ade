// Takes apart what a clause asks of a system: the parts that it points at, a figure, a count, and the words for a kind of change.

import type { Leaf, SystemPart } from '../../../features/budgets/math/system.ts'
import { leavesOf } from '../../../features/budgets/math/system-edits.ts'
import { hasAnyOf, words } from '../../../lib/search/words.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { OPTIONAL } from '../../sum-facts/system.ts'
import { REACHES, TARGET_NAMES } from './convert.ts'
import { numbersIn, ordinalOf, percentIn } from './last.ts'
import { namesAmong, type Pointed, partsNamed, partsPlaced, percentOfPart } from './part-names.ts'

/** The words for each kind of change. */
const CUES = {
  add: words('add adding added plus also forgot include put introduce depend depends another extra additional'),
  drop: words(
    'drop dropped dropping remove removed removing delete ditch skip ignore exclude forget without rid scrap kill',
  ),
  standby: words(
    `standby standbys fallback failover backup spare replica replicas secondary redundant redundancy mirror mirrored duplicate duplicated
    replicate replicated double doubled copy copies ha parallel`,
  ),
  region: words(
    'region regions dc dcs datacenter datacenters datacentre datacentres site sites az azs zone zones center centre centers centres',
  ),
  whole: words('whole entire everything stack system setup'),
  every: words('all each every everything both'),
  /** These only say that something is supposed or changes. */
  change: words(
    `if suppose say assume imagine make made give gave get gets got had with run ran running use set change changed bump raise improve
    improved upgrade upgraded lower move moved switch swap replace go goes went instead actually really about now scale reduce`,
  ),
  not: words('not no don dont never doesn isn'),
}
type Cue = keyof typeof CUES

/** They say nothing of which part is meant. */
const NEUTRAL = words(
  `sla slo uptime availability available nines percent part parts link component service instance instances node nodes server servers hot
  warm cold read multi active passive front behind top chain series path identical independent fewer less take takes took leave cut rip data
  ok okay thats theres whats sorry oh oops wait hmm lets happens happen total overall promises offers claims rather drops falls gives critical needed`,
)

export interface EditRequest {
  readonly text: string
  readonly said: readonly string[]
  /** For each mention of a part, all that it fits. */
  readonly parts: readonly (readonly Leaf[])[]
  /** New availabilities, in percent. */
  readonly figures: readonly number[]
  /** A figure that the whole should reach. */
  readonly goal: number | undefined
  readonly counts: readonly number[]
  /** The 3 of "a third replica", and 0 without one. */
  readonly nth: number
  /** It has a value that no system has, such as a length. */
  readonly hasOtherValue: boolean
  /** The words that are no cue and name no part, in stretches. One of them may be a new part's name. */
  readonly others: readonly string[]
  /** Whether it has a word for any of these. */
  has(...cues: Cue[]): boolean
}

const MOST_COPIES = 50
/** So many words before a figure may say what it is. */
const NEAR = 3

interface Figure {
  readonly percent: number
  /** The words just before it. */
  readonly before: readonly string[]
}

/** "To hit 99.9" and "gets us to 99.95" are goals. "The vendor promises 99.5" and "its SLA is 99.5" tell a part's figure. */
function isGoal({ before }: Figure, said: readonly string[], isOfPart: boolean): boolean {
  if (before.includes('us')) return true
  if (!isOfPart) return hasAnyOf(before, REACHES) || hasAnyOf(said, TARGET_NAMES) || before.includes('we')
  return hasAnyOf(before, REACHES) && hasAnyOf(said, ['we', 'to', 'that', 'it', 'enough']) && !before.includes('rather')
}

/** In "the 99.5 one" and "99.9 instead of 99.5", a figure is the old one, and says which part is meant. */
const isOldFigure = ({ before }: Figure, hasOther: boolean): boolean =>
  before.at(-1) === 'the' || (hasOther && hasAnyOf(before.slice(-2), ['from', 'instead', 'not', 'than']))

/** In "the last one", "another one" and "the 99.5 one", "one" counts nothing. */
function isPronoun({ text: count, from }: ScannedValue, text: string): boolean {
  const before = words(text.slice(0, from)).slice(-NEAR)
  return (
    count === 'one' &&
    (hasAnyOf(before, ['the', 'another']) || ordinalOf(before.at(-1)) > 0 || before.at(-1) === 'that')
  )
}

function partsPointedAt(whole: SystemPart, said: readonly string[]): Pointed {
  // "A replica" is a new one, also in a system that has a part of that name.
  const isNew = (word: string, at: number): boolean =>
    CUES.standby.includes(word) && hasAnyOf(said.slice(0, at).slice(-2), ['a', 'an', 'another', 'second', 'no'])
  const named = partsNamed(
    whole,
    said.map((word, at) => (isNew(word, at) ? '' : word)),
  )
  return named.parts[0] ? named : partsPlaced(whole, said)
}

export function parseEditRequest(text: string, whole: SystemPart): EditRequest {
  const [values, said] = [numbersIn(text), words(text)]
  const pointed = partsPointedAt(whole, said)
  const rest = said.filter((_, at) => !pointed.at.includes(at))
  const isLeftOut =
    OPTIONAL.test(text) || (rest.includes('out') && hasAnyOf(rest, ['take', 'took', 'leave', 'cut', 'rip']))
  const has = (...cues: Cue[]): boolean =>
    cues.some((cue) => hasAnyOf(rest, CUES[cue]) || (cue === 'drop' && isLeftOut))

  const figures = values.flatMap((value): Figure[] => {
    const percent = percentIn(value)
    return percent ? [{ percent, before: words(text.slice(0, value.from)).slice(-NEAR) }] : []
  })
  const isOfPart = pointed.parts.length > 0 || has('standby', 'add', 'region', 'every')
  const goal = figures.find((each) => isGoal(each, said, isOfPart))
  const stated = figures.filter((each) => each !== goal)
  const partsAt = ({ percent }: Figure): Leaf[] => leavesOf(whole).filter((leaf) => percentOfPart(leaf) === percent)
  const old = stated.find((each) => partsAt(each)[0] && isOldFigure(each, stated.length > 1))
  const counts = values.filter(
    ({ kind, value }) => ['number', 'times'].includes(kind) && Number.isInteger(value) && value <= MOST_COPIES,
  )
  const known = [...Object.values(CUES).flat(), ...NEUTRAL, ...REACHES, ...values.flatMap((value) => words(value.text))]
  return {
    text,
    said,
    parts: old && !pointed.parts[0] ? [partsAt(old)] : pointed.parts,
    figures: stated.flatMap((each) => (each === old ? [] : each.percent)),
    goal: goal?.percent,
    counts: counts.flatMap((each) => (isPronoun(each, text) ? [] : each.value)),
    nth: Math.max(0, ...rest.map(ordinalOf)),
    hasOtherValue: values.length > figures.length + counts.length,
    others: namesAmong(said, (word, at) => pointed.at.includes(at) || known.includes(word) || ordinalOf(word) > 0),
    has,
  }
}
