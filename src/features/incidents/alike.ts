// Decides whether two causes are clearly alike. A wrong yes costs more than a missed one.
//
// Words alone can't tell, since "Redis ran out of memory" and "Redis failed over" share the rarest one. Nor can the kind of failure, since
// a company has many outages of each. So both have to agree, unless the failure is narrow and nearly certain, and the words in which
// the causes differ mustn't point to another failure.

import { keywords } from '../../lib/search/terms.ts'
import { isTelling } from './views/entry-match.ts'
import { failureChances, leadOver } from './views/failures.ts'

export interface Cause {
  readonly words: ReadonlySet<string>
  /** Those of its words that not every outage has. */
  readonly telling: ReadonlySet<string>
  /** The chance of each failure that it may describe, by the library's id. */
  readonly failures: ReadonlyMap<string, number>
}

/** A cause has named its failure by then. */
const LONGEST = 1000

/** Reduces a cause such as "the disk filled up" to its keywords and the kinds of failure that it may describe. */
export function readCause(text: string): Cause {
  const words = keywords(text.slice(0, LONGEST))
  return {
    words: new Set(words),
    telling: new Set(words.filter(isTelling)),
    failures: failureChances(words),
  }
}

/** The failure that both most likely describe, and the chance that they describe the same one. */
function commonFailure(one: Cause, other: Cause): { id: string; chance: number } {
  const common = [...one.failures].map(([id, chance]) => ({ id, chance: chance * (other.failures.get(id) ?? 0) }))
  const [likeliest] = common.sort((a, b) => b.chance - a.chance)
  return { id: likeliest?.id ?? '', chance: common.reduce((total, { chance }) => total + chance, 0) }
}

const sharedWordCount = (one: Cause, other: Cause): number => one.telling.intersection(other.telling).size

/** From 0 if they share no word, to 1 if they share all. */
const overlap = (one: Cause, other: Cause): number =>
  sharedWordCount(one, other) / Math.max(1, Math.sqrt(one.telling.size * other.telling.size))

/** For ordering causes by how near they are to one, whether they're alike or not. */
export const nearness = (one: Cause, other: Cause): number => commonFailure(one, other).chance + overlap(one, other)

/** These only say how a fault came about, or whose it was. Two bad deploys may have nothing else in common. */
const BROAD_FAILURES: ReadonlySet<string> = new Set([
  'bad-deploy',
  'configuration-error',
  'dependency-failure',
  'latent-bug',
  'monitoring-gap',
  'operator-error',
  'software-bug',
  'testing-gap',
  'third-party-outage',
])

/** These were chosen on the pairs in test/features/incidents/causes.txt. */
const LEAST = {
  overlap: 0.08,
  overlapOfPart: 0.75,
  overlapIfBroad: 0.75,
  chance: 0.12,
  both: 0.075,
  chanceAlone: 0.75,
}
/** Any word leans towards some failure, so the words that differ may do that a little, and more so if much else agrees. */
const LEEWAY = { always: 0.8, perSharedWord: 0.2, mostWords: 4 }

/** One only adds details to the other. */
const addsOnlyDetails = (one: Cause, other: Cause): boolean =>
  one.words.isSubsetOf(other.words) || other.words.isSubsetOf(one.words)

/** Such as "the spool disk filled up" and "logs filled the spool disk". This works in any language. */
function hasSameWords(one: Cause, other: Cause): boolean {
  return addsOnlyDetails(one, other) && sharedWordCount(one, other) > 1 && overlap(one, other) >= LEAST.overlapOfPart
}

/** Whether both describe one kind of failure, as "NTP had stopped, and the clocks drifted" and "clock skew on the auth nodes" do. */
function hasSameFailure(one: Cause, other: Cause): boolean {
  const wordOverlap = overlap(one, other)
  const { id, chance } = commonFailure(one, other)
  const bothAgree = wordOverlap >= LEAST.overlap && chance >= LEAST.chance && chance * wordOverlap >= LEAST.both
  // Two teams rarely use the same words for the same thing.
  if (!bothAgree && chance < LEAST.chanceAlone) return false
  if (BROAD_FAILURES.has(id) && wordOverlap < LEAST.overlapIfBroad) return false
  const leeway =
    LEEWAY.always + chance + LEEWAY.perSharedWord * Math.min(sharedWordCount(one, other), LEEWAY.mostWords)
  const differing = [one.words.difference(other.words), other.words.difference(one.words)]
  // A single word, such as "ingress", only says where it happened.
  return (
    addsOnlyDetails(one, other) ||
    differing.every((ownWords) => ownWords.size < 2 || leadOver(id, [...ownWords]) <= leeway)
  )
}

export const isAlike = (one: Cause, other: Cause): boolean => hasSameFailure(one, other) || hasSameWords(one, other)
