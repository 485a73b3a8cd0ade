// Chooses the next question of a channel: a question it hasn't had lately, from the topic that it knows least.
//
// The choice follows from what the channel was asked and how it answered; the date and a seed decide ties. So two replicas that see the
// same history choose the same question.

import { compact } from '../../core/reply.ts'
import type { Bank, Level, QuestionRequest, QuizQuestion, Wish } from '../../core/services/quiz.ts'
import { narrow } from '../../lib/lists.ts'
import { createRandom, hash } from '../../lib/math/random.ts'
import type { Ms } from '../../store/schema.ts'
import type { Post } from '../../store/schema-quiz.ts'
import { topicsOf } from './daily/schedule.ts'
import { DIFFICULTIES } from './focus.ts'
import { isDaily } from './posting/due.ts'
import { getCards, type ReviewCard, recall } from './spaced-repetition.ts'
import type { QuizData } from './store.ts'

/** A post's question: the one it has, or its place's next. Undefined if there's none, or if it may have gone out with a removed one. */
export async function chooseForPost(
  post: Post,
  { schedule, topics, terms, level = schedule?.level, wishes }: QuestionRequest,
  history: readonly Post[],
  { store, bank }: QuizData,
): Promise<QuizQuestion | undefined> {
  const question = bank.byId(post.question ?? '')
  // Once a post may have gone out, it mustn't get another question, even if its own has left the bank.
  if (question || post.sendingAt !== null) return question
  const earlier = history.filter(({ id, state }) => id !== post.id && state !== 'skipped')
  const id = chooseQuestion(bank, {
    asked: earlier.flatMap(({ question: id, postedAt, dueAt }) => (id === null ? [] : { id, at: postedAt ?? dueAt })),
    cards: await getCards(store, post),
    topics: topics ?? (schedule ? topicsOf(schedule) : []),
    terms,
    level,
    wishes,
    date: isDaily(post) ? post.key : new Date(post.dueAt).toISOString().slice(0, 10),
    seed: isDaily(post) ? `${post.workspace}\n${post.place}` : post.id,
  })
  return id === undefined ? undefined : bank.byId(id)
}

export interface AskedQuestion {
  readonly id: string
  readonly at: Ms
}

interface PlaceHistory extends Pick<QuestionRequest, 'terms' | 'level' | 'wishes'> {
  /** What was asked here before, in any order. */
  readonly asked: readonly AskedQuestion[]
  readonly cards: ReadonlyMap<string, ReviewCard>
  /** The topics that may be asked; empty means all. */
  readonly topics: readonly string[]
  /** The local date of the post: 2026-11-22. */
  readonly date: string
  /** Differs between places, so that they get different questions on the same date. */
  readonly seed: string
}

/** A topic rests for so many posts, as long as there are others. */
const RESTING_POSTS = 3
/** So many of a channel's first questions are no traps for experts. */
const WARM_UP = 10
/** A topic comes about every so many posts at least, and never waits longer than the limit. */
const GAP = { usual: 30, limit: 35 }

/**
 * Chooses the next question of a place and returns its id; undefined if the allowed topics have none.
 *
 * No question comes again until all other allowed ones have come. Among the rest, topics that the channel gets wrong come sooner,
 * but none is left out for long.
 */
export function chooseQuestion(bank: Bank, place: PlaceHistory): string | undefined {
  const barredDifficulty = DIFFICULTIES[place.level ?? 'mixed']?.never
  const allowed = narrow(questionsOn(bank, place), [({ difficulty }) => difficulty !== barredDifficulty])
  if (allowed.length === 0) return undefined
  const askedIds = place.asked.toSorted((a, b) => a.at - b.at || (a.id < b.id ? -1 : 1)).map(({ id }) => id)
  const allowedIds = allowed.map(({ id }) => id)
  const openIds = new Set(openInRound(allowedIds, askedIds))
  const open = allowed.filter(({ id }) => openIds.has(id))
  const asked = askedIds.map((id) => bank.byId(id))
  const preferred = narrow(open, [...(place.wishes ?? []), ...varietyWishes(open, asked, place.level)])

  const noon = Temporal.PlainDate.from(place.date).toZonedDateTime({ timeZone: 'UTC', plainTime: '12:00' })
  function weakness(topic: string): number {
    const card = place.cards.get(topic)
    return card ? 1 - recall(card, noon.epochMilliseconds) : UNKNOWN_WEAKNESS
  }
  const restingTopics = new Set(compact(asked.slice(-RESTING_POSTS)).map(({ topic }) => topic))
  const seed = `${place.seed}\n${place.date}\n${asked.length}`
  return createRandom(seed).pick(ofWeakestTopic(preferred, allowed, weakness, restingTopics, seed)).id
}

/** What keeps a channel's questions varied, the most important first. `asked` is oldest first, and undefined for a removed question. */
function varietyWishes(
  open: readonly QuizQuestion[],
  asked: readonly (QuizQuestion | undefined)[],
  levelName: Level = 'mixed',
): Wish[] {
  const level = DIFFICULTIES[levelName]
  const lastTwo = compact(asked.slice(-RESTING_POSTS)).slice(-2)
  const askedTopics = asked.map((question) => question?.topic)
  const seenTopics = new Set(askedTopics)
  const openByTopic = Map.groupBy(open, ({ topic }) => topic)
  const postsSinceTopic = new Map(
    openByTopic.keys().map((topic) => [topic, asked.length - 1 - askedTopics.lastIndexOf(topic)]),
  )
  const hasFewSums = 3 * open.filter(isCalculation).length < open.length
  const isWarmingUp = !level && asked.length < WARM_UP
  return [
    // A new channel gets the openers first, and then meets each of the other core topics.
    ({ opener, topic }) => opener === true && !seenTopics.has(topic),
    ({ starter, topic }) => starter === true && !seenTopics.has(topic),
    wishForOverdueTopics(GAP.limit, postsSinceTopic),
    (question) => !isCalculation(question) || !lastTwo.some(isCalculation),
    wishForOverdueTopics(GAP.usual, postsSinceTopic),
    // A topic keeps enough questions for the rest of the round.
    ({ topic }) => ((openByTopic.get(topic)?.length ?? 0) - 1) * GAP.usual >= open.length - GAP.usual / 2,
    // Sums that were put off would otherwise be all that's left at the end of a round.
    (question) => isCalculation(question) || hasFewSums,
    // At least every other question has the level's own difficulty.
    ({ difficulty }) => !level || difficulty === level.most || lastTwo.at(-1)?.difficulty === level.most,
    ({ difficulty }) => !isWarmingUp || difficulty < 3,
    // A log or a config takes more than common sense. Only a fifth of the questions have one, so more would use them up too soon.
    (question) => hasCode(question) || lastTwo.some(hasCode),
  ]
}

export const questionsOn = (
  bank: Bank,
  { topics, terms = [] }: Pick<PlaceHistory, 'topics' | 'terms'>,
): QuizQuestion[] =>
  bank.questions.filter(
    ({ topic, concept }) => topics.length === 0 || topics.includes(topic) || terms.includes(concept),
  )

/** Wishes for the topics that must start taking turns now, so that none waits `most` posts. `waits` are the posts since each came. */
function wishForOverdueTopics(most: number, waits: ReadonlyMap<string, number>): Wish {
  const longestFirst = [...waits.values()].sort((a, b) => b - a)
  const leastWait = longestFirst.find((wait, topicsAhead) => wait + topicsAhead + 1 >= most) ?? 0
  return ({ topic }) => (waits.get(topic) ?? 0) >= leastWait
}

const hasCode = ({ code }: QuizQuestion): boolean => code !== undefined

/** Whether a question is a calculation: it has a working, and most of its options are numbers. */
const isCalculation = ({ working, options }: QuizQuestion): boolean =>
  working !== undefined && options.filter(({ text }) => /\d/.test(text)).length > 2

/**
 * The questions of `all` that may come next, given those asked before, oldest first. Never empty unless `all` is.
 *
 * A question comes again only once all others have come: that is a round. The half of `all` that was asked last is left out too, so that
 * the end of one round and the start of the next don't repeat each other. Rounds are worked out from the history alone, so nothing else
 * is stored, and questions may be added or removed at any time: a new one joins the current round.
 */
export function openInRound(all: readonly string[], asked: readonly string[]): readonly string[] {
  const allowed = new Set(all)
  const history = asked.filter((id) => allowed.has(id))
  const round = new Set<string>()
  for (const id of history) {
    round.add(id)
    if (round.size === allowed.size) round.clear()
  }
  const open = [...allowed].filter((id) => !round.has(id))
  const recent = new Set(new Set(history.toReversed()).values().take(Math.floor(allowed.size / 2)))
  const rested = open.filter((id) => !recent.has(id))
  return rested.length > 0 ? rested : open
}

/** The weakness, from 0 to 1, of a topic that was never answered. Topics that are being forgotten come before it. */
export const UNKNOWN_WEAKNESS = 0.25

/**
 * The candidates of the topic that needs practice most.
 *
 * A topic's need is its `weakness` (0 to 1) times the share of its questions that are still open in this round; `all` holds the open and
 * the asked ones. So a weak topic comes sooner, but doesn't use up all its questions before the others have had their turn. Topics in
 * `resting` wait as long as there are others. The seed decides ties.
 */
export function ofWeakestTopic(
  open: readonly QuizQuestion[],
  all: readonly QuizQuestion[],
  weakness: (topic: string) => number,
  resting: ReadonlySet<string>,
  seed: string,
): readonly QuizQuestion[] {
  const openByTopic = Map.groupBy(open, ({ topic }) => topic)
  const allByTopic = Map.groupBy(all, ({ topic }) => topic)
  const need = (topic: string): number =>
    (weakness(topic) * (openByTopic.get(topic)?.length ?? 0)) / (allByTopic.get(topic)?.length ?? 1)
  const topics = [...openByTopic.keys()]
  const rested = topics.filter((topic) => !resting.has(topic))
  const [neediest] = (rested.length > 0 ? rested : topics)
    .map((topic) => ({ topic, need: need(topic), tieBreak: hash(`${seed}\n${topic}`) }))
    .sort((a, b) => b.need - a.need || a.tieBreak - b.tieBreak || (a.topic < b.topic ? -1 : 1))
  return neediest ? (openByTopic.get(neediest.topic) ?? []) : []
}
