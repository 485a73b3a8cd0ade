// Practice for one person: first the questions that are due, then new ones, then the one that is closest to being forgotten.
//
// A person's card belongs to a question, so that the question they got wrong comes back.

import { createRandom, hash } from '../../math/random.ts'
import type { Bank, QuizData } from './bank.ts'
import { ofWeakestTopic, type QuestionCandidate, UNKNOWN_WEAKNESS } from './choose-question.ts'
import { type QuizQuestion, shuffleOptions } from './questions.ts'
import { getCards, hardness, isDue, type ReviewCard, recall } from './spaced-repetition.ts'

export interface PersonKey {
  readonly workspace: string
  readonly person: string
}

interface PracticeOptions {
  /** The person's cards, by question id. */
  readonly cards: ReadonlyMap<string, ReviewCard>
  /** The topics to practise; empty means all. */
  readonly topics: readonly string[]
  /** Epoch milliseconds. */
  readonly now: number
  /** Differs between people. */
  readonly seed: string
}

interface PracticeChoice {
  readonly id: string
  /** `early`: it isn't due yet, but nothing is due and nothing is new. */
  readonly because: 'due' | 'new' | 'early'
}

/** How many cards of these topics are due: what `/quiz me` shows. */
export const dueCount = (bank: Bank, { cards, topics, now }: Omit<PracticeOptions, 'seed'>): number =>
  candidates(bank, topics).filter(({ id }) => isDueIn(cards, id, now)).length

/** Chooses the next question; undefined if the topics have none. Cards of deleted questions are ignored. */
export function choosePractice(bank: Bank, { cards, topics, now, seed }: PracticeOptions): PracticeChoice | undefined {
  const all = candidates(bank, topics)
  const recalled = (id: string): number => {
    const card = cards.get(id)
    return card ? recall(card, now) : 1
  }
  const weakest = (list: readonly QuestionCandidate[]): QuestionCandidate | undefined =>
    [...list].sort(
      (a, b) =>
        recalled(a.id) - recalled(b.id) ||
        (cards.get(a.id)?.reviewed ?? 0) - (cards.get(b.id)?.reviewed ?? 0) ||
        (a.id < b.id ? -1 : 1),
    )[0]
  const mixed = (list: readonly QuestionCandidate[]): readonly QuestionCandidate[] => ofLeastPractised(list, all, cards)
  const due = weakest(mixed(all.filter(({ id }) => isDueIn(cards, id, now))))
  if (due) return { id: due.id, because: 'due' }
  const open = all.filter(({ id }) => !cards.has(id))
  if (open.length > 0) {
    // Right after an answer, recall is high whether it was right or wrong. How hard the topic has proved says more here.
    const hard = (topic: string): number =>
      mean(all.flatMap(({ id, topic: of }) => (of === topic ? (cards.get(id) ?? []) : [])).map(hardness))
    const lot = `${seed}\n${open.length}`
    const fresh = createRandom(lot).pick(ofWeakestTopic(mixed(open), all, hard, new Set(), lot))
    return { id: fresh.id, because: 'new' }
  }
  const early = weakest(all)
  return early && { id: early.id, because: 'early' }
}

/** Answers within this time of the latest one belong to the same sitting. */
const SITTING_MS = 3_600_000

/** Those of `list` whose topics came up least in the latest sitting, so that one weak topic doesn't fill all of it. */
function ofLeastPractised(
  list: readonly QuestionCandidate[],
  all: readonly QuestionCandidate[],
  cards: PracticeOptions['cards'],
): readonly QuestionCandidate[] {
  const since = Math.max(0, ...[...cards.values()].map(({ reviewed }) => reviewed - SITTING_MS))
  const sitting = all.filter(({ id }) => (cards.get(id)?.reviewed ?? 0) > since)
  const byTopic = Map.groupBy(sitting, ({ topic }) => topic)
  const times = ({ topic }: QuestionCandidate): number => byTopic.get(topic)?.length ?? 0
  const least = Math.min(...list.map(times))
  return list.filter((each) => times(each) === least)
}

const candidates = (bank: Bank, topics: readonly string[]): QuestionCandidate[] =>
  bank.questions.filter(({ topic }) => topics.length === 0 || topics.includes(topic))

const isDueIn = (cards: ReadonlyMap<string, ReviewCard>, id: string, now: number): boolean => {
  const card = cards.get(id)
  return card !== undefined && isDue(card, now)
}

const mean = (list: readonly number[]): number =>
  list.length === 0 ? UNKNOWN_WEAKNESS : list.reduce((sum, each) => sum + each, 0) / list.length

interface PracticeQuestion extends Pick<PracticeChoice, 'because'> {
  /** With its options in the order of `seed`. */
  readonly question: QuizQuestion
  readonly seed: string
}

/** The next question for a person to practise; undefined if the topics have none. */
export async function nextPractice(
  { store, bank }: QuizData,
  who: PersonKey,
  topics: readonly string[],
  now: Temporal.Instant,
): Promise<PracticeQuestion | undefined> {
  const at = now.epochMilliseconds
  const chosen = choosePractice(bank, { cards: await getCards(store, who), topics, now: at, seed: who.person })
  const question = chosen && bank.byId(chosen.id)
  if (!chosen || !question) return undefined
  const seed = hash(`${who.person}\n${at}`).toString(36)
  return { question: shuffleOptions(question, seed), seed, because: chosen.because }
}
