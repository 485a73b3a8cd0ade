// Practice for one person: first the questions that are due, then new ones, then the one that is closest to being forgotten.
// However many are due, every fifth question is a new one.
//
// A person's card belongs to a question, so that the question they got wrong comes back.

import type { Bank, QuizQuestion, Wish } from '../../core/services/quiz.ts'
import { narrow } from '../../lib/lists.ts'
import { createRandom, hash } from '../../lib/math/random.ts'
import type { Ms } from '../../store/schema.ts'
import { ofWeakestTopic, questionsOn, UNKNOWN_WEAKNESS } from './choose-question.ts'
import { type Focus, requestOf } from './focus.ts'
import { shuffleOptions } from './questions.ts'
import { getCards, hardness, isDue, type ReviewCard, recall, wasMissed } from './spaced-repetition.ts'
import type { QuizData } from './store.ts'

export interface PersonKey {
  readonly workspace: string
  readonly person: string
}

/** A person's cards, by question id. */
type Cards = ReadonlyMap<string, ReviewCard>

interface PracticeOptions {
  readonly cards: Cards
  /** The topics to practise; empty means all. */
  readonly topics: readonly string[]
  readonly terms?: readonly string[]
  /** What a question should be as long as such a one is due or new, the most important first. */
  readonly wishes?: readonly Wish[]
  readonly now: Ms
  /** Differs between people. */
  readonly seed: string
}

interface PracticeChoice {
  readonly id: string
  /** `early`: it isn't due yet, but nothing is due and nothing is new. */
  readonly because: 'due' | 'new' | 'early' | 'missed'
}

export const dueCount = (bank: Bank, { cards, topics, now }: Omit<PracticeOptions, 'seed'>): number =>
  questionsOn(bank, { topics }).filter(({ id }) => isDueIn(cards, id, now)).length

/** So many of a person's first questions are easy ones, unless they ask for others. */
const WARM_UP = 5
const MOST_REPEATS = 4

function hasHadEnoughRepeats(cards: Cards): boolean {
  const latest = [...cards.values()].sort((a, b) => b.reviewed - a.reviewed).slice(0, MOST_REPEATS)
  return latest.filter(({ reps }) => reps > 1).length === MOST_REPEATS
}

/** Chooses a due question, else a new one, else the closest to being forgotten. Undefined if the topics have none. */
export function choosePractice(bank: Bank, options: PracticeOptions): PracticeChoice | undefined {
  const { cards, wishes = [], now, seed } = options
  const all = questionsOn(bank, options)
  const isNew: Wish = ({ id }) => !cards.has(id)
  const candidates = narrow(
    all.filter((question) => isNew(question) || isDueIn(cards, question.id, now)),
    wishes,
  )
  const unseen = narrow(candidates.filter(isNew), [({ difficulty }) => cards.size >= WARM_UP || difficulty === 1])
  const repeats = candidates.filter((question) => !isNew(question))
  const due = leastRemembered(ofLeastPractised(repeats, all, cards), options)
  if (unseen.length > 0 && (!due || hasHadEnoughRepeats(cards))) {
    const drawSeed = `${seed}\n${unseen.length}`
    const hardnessOf = (topic: string): number => topicHardness(topic, all, cards)
    const ofTopic = ofWeakestTopic(ofLeastPractised(unseen, all, cards), all, hardnessOf, new Set(), drawSeed)
    return { id: createRandom(drawSeed).pick(ofTopic).id, because: 'new' }
  }
  if (due) return { id: due.id, because: 'due' }
  const early = leastRemembered(all, options)
  return early && { id: early.id, because: 'early' }
}

/** The question that is closest to being forgotten, or else the one that was answered longest ago. */
function leastRemembered(
  questions: readonly QuizQuestion[],
  { cards, now }: PracticeOptions,
): QuizQuestion | undefined {
  function recallOf({ id }: QuizQuestion): number {
    const card = cards.get(id)
    return card ? recall(card, now) : 1
  }
  const reviewedAt = ({ id }: QuizQuestion): number => cards.get(id)?.reviewed ?? 0
  return questions.toSorted(
    (a, b) => recallOf(a) - recallOf(b) || reviewedAt(a) - reviewedAt(b) || (a.id < b.id ? -1 : 1),
  )[0]
}

/** How hard a topic has proved, from 0 to 1. Recall wouldn't say that, since it's high just after a wrong answer too. */
function topicHardness(topic: string, all: readonly QuizQuestion[], cards: Cards): number {
  const ofTopic = all.flatMap((question) => (question.topic === topic ? (cards.get(question.id) ?? []) : []))
  if (ofTopic.length === 0) return UNKNOWN_WEAKNESS
  return ofTopic.reduce((sum, card) => sum + hardness(card), 0) / ofTopic.length
}

/** The oldest mistake, so that one that is made again goes to the back. */
function chooseMistake(bank: Bank, cards: Cards): PracticeChoice | undefined {
  const [oldest] = [...cards]
    .filter(([id, card]) => wasMissed(card) && bank.byId(id))
    .sort(([, a], [, b]) => a.reviewed - b.reviewed || a.reps - b.reps)
  return oldest && { id: oldest[0], because: 'missed' }
}

/** Answers within this time of the latest one belong to the same sitting. */
const SITTING_MS = 3_600_000

/** Those of `list` whose topics came up least in the latest sitting, so that one weak topic doesn't fill all of it. */
function ofLeastPractised(
  list: readonly QuizQuestion[],
  all: readonly QuizQuestion[],
  cards: Cards,
): readonly QuizQuestion[] {
  const since = Math.max(0, ...[...cards.values()].map(({ reviewed }) => reviewed - SITTING_MS))
  const recentlyAnswered = all.filter(({ id }) => (cards.get(id)?.reviewed ?? 0) > since)
  const byTopic = Map.groupBy(recentlyAnswered, ({ topic }) => topic)
  const timesPractised = ({ topic }: QuizQuestion): number => byTopic.get(topic)?.length ?? 0
  const least = Math.min(...list.map(timesPractised))
  return list.filter((question) => timesPractised(question) === least)
}

function isDueIn(cards: Cards, id: string, now: number): boolean {
  const card = cards.get(id)
  return card !== undefined && isDue(card, now)
}

/** The next question for a person to practise, with its options in the order of `seed`. Undefined if there's none of the kind. */
export async function nextPractice(
  { store, bank }: QuizData,
  who: PersonKey,
  wanted: Focus | 'mistakes',
  now: Temporal.Instant,
): Promise<{ question: QuizQuestion; seed: string; because: PracticeChoice['because'] } | undefined> {
  const at = now.epochMilliseconds
  const cards = await getCards(store, who)
  const chosen =
    wanted === 'mistakes'
      ? chooseMistake(bank, cards)
      : choosePractice(bank, { cards, topics: [], ...requestOf(wanted), now: at, seed: who.person })
  const question = chosen && bank.byId(chosen.id)
  if (!chosen || !question) return undefined
  const seed = hash(`${who.person}\n${at}`).toString(36)
  return { question: shuffleOptions(question, seed), seed, because: chosen.because }
}
