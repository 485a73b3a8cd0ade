// The scoreboard of a channel, and one person's own results and streak.

import { compact } from '../../core/reply.ts'
import type { Bank } from '../../core/services/quiz.ts'
import { plural } from '../../lib/format/numbers.ts'
import { capitalized } from '../../lib/format/text.ts'
import type { InPlace } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { isDaily } from './posting/due.ts'
import { dueCount, type PersonKey } from './practice.ts'
import type { Score } from './queries/answers.ts'
import { MIN_PLAYERS } from './questions.ts'
import { getCards, wasMissed } from './spaced-repetition.ts'
import type { QuizData, QuizStore } from './store.ts'

export interface RankedScore extends Score {
  /** 1 for the most right answers. Equal scores share a rank, and the next rank counts them: 1, 1, 3. */
  readonly rank: number
}

/** Ranks those who answered by their right answers, with ties ordered by fewer answers and then by id. Undefined for under three. */
export function rankPlayers(scores: readonly Score[]): readonly RankedScore[] | undefined {
  const players = scores
    .filter(({ answered }) => answered > 0)
    .sort((a, b) => b.right - a.right || a.answered - b.answered || (a.person < b.person ? -1 : 1))
  if (players.length < MIN_PLAYERS) return undefined
  let rank = 0
  return players.map((player, at) => {
    if (player.right !== players[at - 1]?.right) rank = at + 1
    return { ...player, rank }
  })
}

export const tally = (answers: readonly { readonly correct: boolean }[]): Omit<Score, 'person'> => ({
  right: answers.filter(({ correct }) => correct).length,
  answered: answers.length,
})

export interface TopicScore extends Omit<Score, 'person'> {
  readonly topic: string
}

/** Adds up answers by their question's topic, the one with the most answers first. */
function scoreByTopic(answers: readonly { question: string | null; correct: boolean }[], bank: Bank): TopicScore[] {
  const topicOf = (id: string | null): string => (id && (bank.byId(id)?.topic ?? retiredTopic(id))) ?? ''
  return [...Map.groupBy(answers, ({ question }) => topicOf(question))]
    .filter(([topic]) => topic !== '')
    .map(([topic, list]) => ({ topic, ...tally(list) }))
    .sort((a, b) => b.answered - a.answered || (a.topic < b.topic ? -1 : 1))
}

const weakestFirst = (scores: readonly TopicScore[]): TopicScore[] =>
  scores.toSorted((a, b) => a.right / a.answered - b.right / b.answered)

const RECENT_QUESTIONS = 100

/**
 * A channel's score by topic, the weakest first. It leaves out open questions, whose answer it would give away, those with few
 * players, and people who left the boards.
 */
export async function getTopicScores(
  { store, bank }: QuizData,
  { workspace, place }: InPlace,
): Promise<readonly TopicScore[]> {
  const posts = await store.posts.ofPlace(workspace, place, { state: 'revealed', limit: RECENT_QUESTIONS })
  const questionByPost = new Map(posts.map(({ id, question }) => [id, question]))
  const counted = (await store.answers.toPosts(workspace, [...questionByPost.keys()])).filter(({ hidden }) => !hidden)
  const answers = [...Map.groupBy(counted, ({ post }) => post)].flatMap(([post, toPost]) =>
    toPost.length < MIN_PLAYERS
      ? []
      : toPost.map(({ correct }) => ({ question: questionByPost.get(post) ?? null, correct })),
  )
  return weakestFirst(scoreByTopic(answers, bank))
}

export interface PersonalResults {
  /** In the place where they asked; undefined if it has had no daily question. */
  readonly streak: Streak | undefined
  readonly right: number
  readonly answered: number
  /** Answers to posted questions, the topic with most of them first. */
  readonly topics: readonly TopicScore[]
  /** The latest answer to each question, posted or practised. The weakest topic comes first. */
  readonly latest: readonly TopicScore[]
  readonly due: number
  /** Questions that were answered at least once. */
  readonly seen: number
  /** The person has left the scoreboards. */
  readonly hidden: boolean
}

/** How many answers are considered: years of a daily question in several places. */
const MAX_ANSWERS = 5000

export async function getPersonalResults(
  { store, bank }: QuizData,
  who: PersonKey,
  place: string,
  now: Temporal.Instant,
): Promise<PersonalResults> {
  const answers = await store.answers.ofPerson(who.workspace, who.person, { limit: MAX_ANSWERS })
  const cards = await getCards(store, who)
  const latest = [...cards].flatMap(([question, card]) =>
    bank.byId(question) ? { question, correct: !wasMissed(card) } : [],
  )
  return {
    streak: await getStreak(store, who, place),
    ...tally(answers),
    topics: scoreByTopic(answers, bank),
    latest: weakestFirst(scoreByTopic(latest, bank)),
    due: dueCount(bank, { cards, topics: [], now: now.epochMilliseconds }),
    seen: cards.size,
    hidden: await store.people.hidden(who.workspace, who.person),
  }
}

interface Streak {
  /** Quiz days in a row with an answer, up to the latest. A post that can still be answered doesn't end it. */
  readonly current: number
  /** The longest ever, including the current one. */
  readonly best: number
}

const MAX_DAYS = 1500

/** Each answer ranks everybody anew, so the work for a crowd would grow with its square. */
const MAX_RANKED_ANSWERS = 1000

/** Such as "Your streak is 4 days, and you're in place 2 of 6 over the last 7 days." Empty if there's neither. Only its player may see it. */
export async function standingText(
  store: QuizStore,
  who: PersonKey,
  place: string,
  now: Temporal.Instant,
): Promise<string> {
  const at = now.epochMilliseconds
  const since = at - 7 * DAY_MS
  const [streak, isCrowded] = await Promise.all([
    getStreak(store, who, place),
    store.answers.exceed(who.workspace, place, since, MAX_RANKED_ANSWERS),
  ])
  const ranks = isCrowded ? undefined : rankPlayers(await store.answers.scores(who.workspace, place, since, at + 1))
  const score = ranks?.find(({ person, right }) => person === who.person && right > 0)
  const isTied = ranks?.some((each) => each !== score && each.rank === score?.rank)
  const parts = compact([
    streak && streak.current > 0 && `your streak is ${plural(streak.current, 'day')}`,
    score && `you're ${isTied ? 'tied for' : 'in'} place ${score.rank} of ${ranks?.length} over the last 7 days`,
  ])
  return parts[0] ? `${capitalized(parts.join(', and '))}.` : ''
}

async function getStreak(
  { posts, answers }: QuizStore,
  { workspace, person }: PersonKey,
  place: string,
): Promise<Streak | undefined> {
  const daily = (await posts.ofPlace(workspace, place, { limit: MAX_DAYS })).filter(isDaily)
  const dailyAnswers = (await answers.ofPerson(workspace, person, { place, limit: MAX_DAYS })).filter(isDaily)
  const answered = new Set(dailyAnswers.map(({ key }) => key))
  // A post with an answer was posted, whatever its state says.
  const days = daily.filter(({ state, key }) => state === 'posted' || state === 'revealed' || answered.has(key))
  if (days.length === 0) return undefined
  const dates = days.map(({ key }) => key)
  const openDates = days.filter(({ state }) => state === 'posted').map(({ key }) => key)
  return countStreak(dates, answered, new Set(openDates))
}

/**
 * Counts the streak of a person in a channel; right and wrong answers count alike. Quiz days are the local dates on which the channel
 * had a post, so a day without one breaks nothing.
 *
 * `days` are the dates of the channel's posts, in any order, `answered` those that the person answered, and `open` those that can still
 * be answered: without an answer they are neither counted nor missed. All dates as 2026-11-22.
 */
export function countStreak(
  days: readonly string[],
  answered: ReadonlySet<string>,
  open: ReadonlySet<string> = new Set(),
): Streak {
  let current = 0
  let best = 0
  for (const day of [...new Set(days)].sort()) {
    if (answered.has(day)) current++
    else if (!open.has(day)) current = 0
    best = Math.max(best, current)
  }
  return { current, best }
}

/** An early release generated questions from these templates. Their ids are `made/<template>/<seed>`. */
const TEMPLATES: Readonly<Record<string, readonly string[]>> = {
  availability: [
    'common-cause',
    'parallel-availability',
    'replicas-for-target',
    'series-availability',
    'site-headroom',
    'two-of-three',
  ],
  'cap-theorem': ['sides-with-majority'],
  'concurrency-and-locking': ['lost-updates'],
  'consistency-models': ['slowest-replica'],
  durability: ['lost-acknowledged-writes'],
  'fault-tolerance': ['retry-amplification'],
  'network-partitions': ['majority-tolerance', 'quorum-overlap'],
  nfrs: ['failovers-in-budget'],
  pacelc: ['coordinated-write', 'majority-latency'],
  'performance-metrics': ['backlog-drain', 'fan-out-tail', 'littles-law', 'percentile-averaging'],
  reliability: ['repair-availability', 'rpo-worst-case'],
  scalability: ['amdahl', 'autoscaler'],
  security: ['token-exposure'],
  'service-levels': [
    'budget-left',
    'burn-rate',
    'downtime-calendar-month',
    'downtime-thirty-days',
    'low-traffic',
    'partial-outage',
    'time-to-exhaustion',
  ],
  'state-machines': ['flags-and-states'],
}

/** The topic of a question that is no longer in the bank, so that old answers still count under it. */
function retiredTopic(id: string): string | undefined {
  const [topic, template = ''] = id.split('/')
  return topic === 'made' ? Object.keys(TEMPLATES).find((each) => TEMPLATES[each]?.includes(template)) : topic
}
