// Answers a symptom: chooses between the likeliest causes, and says that the answer is a guess.

import { compact } from '../../core/reply.ts'
import { type LibraryEntry, wordCount } from './content/entry.ts'
import type { Library } from './library.ts'
import { sectionOf } from './pairs.ts'
import type { Passage } from './passages.ts'
import { parseQuestion } from './question.ts'
import type { RankedPassage } from './ranking/rank-passages.ts'

/** A failure explains a symptom, and a mechanism only shares its words. So a failure goes first if it's at most this far behind. */
const FAILURE_LEAD = { best: 1, runnerUp: 2 }
const LEAST_RUNNER_UP = -3
/** An entry that the asker has named is no guess, unless another one is this close. */
const IN_DOUBT = 2.5
/** A runner-up is only named if it could have been the answer itself, and isn't far behind. */
const RIVAL = { least: 1, behind: 3.5 }
const MOST_WORDS = 95

const entryOf = ({ passage }: RankedPassage): LibraryEntry => passage.entries[0]

function failuresFirst(ranked: readonly RankedPassage[], lead: number): RankedPassage[] {
  const scoreOf = (each: RankedPassage): number => {
    const entry = entryOf(each)
    return each.score + (entry.type === 'concept' && entry.kind === 'failure' ? lead : 0)
  }
  return ranked.toSorted((a, b) => scoreOf(b) - scoreOf(a))
}

/** The passages for a symptom, best first. */
export const byLikelyCause = (ranked: readonly RankedPassage[]): RankedPassage[] =>
  failuresFirst(ranked, FAILURE_LEAD.best)

/** The best passage of the entry that the symptom points to next. */
export function findRunnerUp(best: RankedPassage, ranked: readonly RankedPassage[]): RankedPassage | undefined {
  const others = ranked.filter(
    (each) => each.score >= LEAST_RUNNER_UP && each.passage.entries.length === 1 && entryOf(each) !== entryOf(best),
  )
  return failuresFirst(others, FAILURE_LEAD.runnerUp)[0]
}

export interface Guess {
  readonly rival?: LibraryEntry
}

interface Causes {
  readonly best: RankedPassage
  /** Another passage of the same entry. */
  readonly second: Passage | undefined
  readonly runnerUp?: RankedPassage | undefined
  readonly nearest: readonly LibraryEntry[]
}

export function wordDiagnosis(
  { best, second, runnerUp, nearest }: Causes,
  library: Library,
): { readonly guess?: Guess; readonly passages: readonly Passage[]; readonly nearest?: readonly LibraryEntry[] } {
  const passages = causeAndCure(best.passage, second, library)
  const isInDoubt = runnerUp !== undefined && best.score - runnerUp.score < IN_DOUBT
  if (best.by === 'name' && !isInDoubt) return { passages }
  if (!runnerUp || runnerUp.score < Math.max(RIVAL.least, best.score - RIVAL.behind))
    return { guess: {}, passages, nearest }
  const rival = entryOf(runnerUp)
  return { guess: { rival }, passages, nearest: [rival, ...nearest] }
}

/** Whether a passage that was chosen for a message explains a symptom by an entry that the message doesn't name. */
export const isDiagnosis = (message: string, { entries }: Passage, library: Library): boolean =>
  entries.length === 1 &&
  parseQuestion(message).isSymptom &&
  !library.namesIn(message).some(({ entry }) => entry === entries[0])

/** The passages that could be shown together, the best choice first. */
function combinations(first: Passage, second: Passage | undefined, library: Library): Passage[][] {
  const [entry] = first.entries
  const gist = sectionOf(entry, 'gist', library)
  const isGeneral = ['definition', 'cure', 'doNow', 'prevent'].includes(first.section)
  if (!isGeneral) return compact([!first.question && [...gist, first], second && [first, second]])
  const cure = sectionOf(entry, 'cure', library)
  return compact([second?.question && [...gist, second], cure.length > 0 && [...gist, ...cure]])
}

/** Whoever tells a symptom wants both the cause and the fix, if they're short enough together. */
function causeAndCure(first: Passage, second: Passage | undefined, library: Library): Passage[] {
  const fits = (passages: readonly Passage[]): boolean => wordCount(passages.flatMap(({ text }) => text)) <= MOST_WORDS
  return combinations(first, second, library).find(fits) ?? [first]
}
