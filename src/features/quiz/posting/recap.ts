// Works out what a daily post says about earlier ones: the last answer, and in the first post of a week how the last week went.
//
// It follows from the earlier posts alone. So the weekly result goes out exactly once because its post does, and an edit keeps it.

import type { Bank, QuizQuestion } from '../../../core/services/quiz.ts'
import { ifAnswered } from '../../../lib/runtime/timeout.ts'
import type { Post } from '../../../store/schema-quiz.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { PostAnswer } from '../queries/answers.ts'
import { MIN_PLAYERS } from '../questions.ts'
import { tally } from '../scores.ts'
import type { PostingServices, QuizStore } from '../store.ts'
import { isDaily, mondayOf } from './due.ts'

export interface PastQuestion {
  readonly post: Pick<Post, 'id' | 'key'>
  readonly question: QuizQuestion
  readonly right: number
  readonly answered: number
}

/** Some people with the same figure. Only the first few are named, and only those whose name the platform tells. */
export interface Group {
  readonly names: readonly string[]
  readonly size: number
  readonly figure: number
}

export interface Week {
  readonly monday: Temporal.PlainDate
  readonly questions: number
  /** With their right answers. Undefined with too few players for a board. */
  readonly best: Group | undefined
  /** With their quiz days in a row, the longest first. */
  readonly streaks: readonly Group[]
  readonly hardest: PastQuestion | undefined
}

export interface Recap {
  readonly last?: PastQuestion | undefined
  readonly week?: Week | undefined
  /** How many posts in a row nobody has answered. Only the one post that offers a pause has it. */
  readonly quietPosts?: number | undefined
}

const QUIET_POSTS = 10

/** How many earlier posts are considered: years of a daily one. */
export const HISTORY = 1500
/** After a longer break nobody remembers the question. */
const REMEMBERED_MS = 8 * DAY_MS
const LEAST_STREAK = 3
const MOST_NAMED = 3
/** Answers are loaded for so many posts at a time, and only while somebody's streak goes on. */
const BATCH = 30

/** What a daily post says about earlier ones. `history` are its place's posts, newest first. Empty for any other post. */
export async function findRecap(services: PostingServices, post: Post, history?: readonly Post[]): Promise<Recap> {
  if (!isDaily(post)) return {}
  const { store, bank } = services
  const all = history ?? (await store.posts.ofPlace(post.workspace, post.place, { limit: HISTORY }))
  // A post whose outcome is unknown may have carried the weekly result.
  const sent = all.filter(
    (each) => isDaily(each) && each.key < post.key && (each.postedAt ?? each.sendingAt) !== null,
  )
  const posted = sent.filter(({ postedAt }) => postedAt !== null)
  const [previous] = posted
  if (!previous || !sent[0]) return {}
  const monday = mondayOf(previous)
  // The first post of a week sums up the last week with posts, unless a later attempt may have done that already.
  const isNewWeek = monday.equals(mondayOf(sent[0])) && !monday.equals(mondayOf(post))
  const recapped = isNewWeek ? posted.filter(({ key }) => key >= monday.toString()) : [previous]
  const answers = await answersTo(store, post, recapped)
  const questions = recapped.flatMap((earlier) => pastQuestionOf(earlier, answers, bank) ?? [])
  const isRemembered = post.dueAt - previous.dueAt <= REMEMBERED_MS
  const last = isRemembered ? questions.find((question) => question.post === previous) : undefined
  if (answers.length === 0)
    return { last, quietPosts: (await hasJustGoneQuiet(store, post, sent)) ? QUIET_POSTS : undefined }
  if (!isNewWeek) return { last }

  const best = await findBestPlayers(services, post, answers)
  const streaks = await topGroups(services, post, await countStreaks(store, post, posted), LEAST_STREAK, 2)
  const hardest = hardestOf(questions)
  if (!best && !hardest && streaks.length === 0) return { last }
  return { last, week: { monday, questions: recapped.length, best, streaks, hardest } }
}

function pastQuestionOf(post: Post, answers: readonly PostAnswer[], bank: Bank): PastQuestion | undefined {
  const question = bank.byId(post.question ?? '')
  return question && { post, question, ...tally(answers.filter((answer) => answer.post === post.id)) }
}

/** Those on the board with the most right answers. Undefined with too few players for a board. */
async function findBestPlayers(
  services: PostingServices,
  post: Post,
  answers: readonly PostAnswer[],
): Promise<Group | undefined> {
  const onBoard = answers.filter(({ hidden }) => !hidden)
  const byPlayer = Map.groupBy(onBoard, ({ person }) => person)
  if (byPlayer.size < MIN_PLAYERS) return undefined
  const scores = new Map(byPlayer.entries().map(([person, theirs]) => [person, tally(theirs).right]))
  return (await topGroups(services, post, scores, 1, 1))[0]
}

/** The question with the smallest share of right answers, if there were several and enough people played. */
function hardestOf(questions: readonly PastQuestion[]): PastQuestion | undefined {
  if (questions.length < 2) return undefined
  return questions
    .filter(({ right, answered }) => answered >= MIN_PLAYERS && right < answered)
    .sort((a, b) => a.right / a.answered - b.right / b.answered || b.answered - a.answered)[0]
}

function answersTo(store: QuizStore, { workspace }: Post, posts: readonly Post[]): Promise<readonly PostAnswer[]> {
  const ids = posts.map(({ id }) => id)
  return store.answers.toPosts(workspace, ids)
}

/** Whether exactly the last ten of `sent`, newest first, got no answer. Those that may be lost count, so that no two posts say it. */
async function hasJustGoneQuiet(store: QuizStore, post: Post, sent: readonly Post[]): Promise<boolean> {
  if (sent.length < QUIET_POSTS) return false
  const answered = new Set((await answersTo(store, post, sent.slice(0, QUIET_POSTS + 1))).map(({ post: id }) => id))
  const lastAnswered = sent.findIndex(({ id }) => answered.has(id))
  return (lastAnswered < 0 ? sent.length : lastAnswered) === QUIET_POSTS
}

/** How many of these posts each person on the board has answered in a row, from the first, which is the newest. */
async function countStreaks(
  store: QuizStore,
  post: Post,
  newestFirst: readonly Post[],
): Promise<Map<string, number>> {
  const streaks = new Map<string, number>()
  // The next batch is only needed if somebody has answered all posts so far.
  for (let offset = 0; offset === 0 || [...streaks.values()].includes(offset); offset += BATCH) {
    const batch = newestFirst.slice(offset, offset + BATCH)
    const byPost = Map.groupBy(await answersTo(store, post, batch), ({ post: id }) => id)
    for (const [at, { id }] of batch.entries())
      for (const { person, hidden } of byPost.get(id) ?? [])
        if (!hidden && (streaks.get(person) ?? 0) === offset + at) streaks.set(person, offset + at + 1)
  }
  return streaks
}

/** Groups people by their figure, such as their streak, and names the `count` highest groups that reach `least`. */
function topGroups(
  { poster }: PostingServices,
  { workspace }: Post,
  figures: ReadonlyMap<string, number>,
  least: number,
  count: number,
): Promise<Group[]> {
  const groups = [...Map.groupBy([...figures.keys()].sort(), (person) => figures.get(person) ?? 0)]
  const top = groups.filter(([figure]) => figure >= least).sort(([a], [b]) => b - a)
  return Promise.all(
    top.slice(0, count).map(async ([figure, people]) => {
      const shown = people.slice(0, MOST_NAMED)
      const names = await ifAnswered(poster.names?.(workspace, shown))
      return { figure, size: people.length, names: shown.flatMap((person) => names?.get(person) ?? []) }
    }),
  )
}
