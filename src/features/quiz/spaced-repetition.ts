// Spaced repetition: a card says how well a channel knows a topic, or a person a question, and when it should be asked again.
//
// ts-fsrs does the arithmetic (Free Spaced Repetition Scheduler, Ye 2022 onwards; default weights). Its steps of minutes for new cards
// are off, since a daily quiz comes once a day, and so is its fuzz, since replicas must come to the same result.

import { DefaultScheduler, type DefaultSchedulerCardInput, Rating } from 'ts-fsrs'
import { z } from 'zod'
import { DAY_MS } from '../../values/time.ts'
import type { CardOwner } from './queries/answers.ts'
import type { QuizStore } from './store.ts'

// Moving a stored card to FSRS-7, the library's default, takes all its answers, and a card doesn't keep those.
const scheduler = await DefaultScheduler({ version: 'FSRS-6', enableFuzz: false, enableShortTerm: false })

const cardSchema = z.strictObject({
  /** When the next review is due, epoch milliseconds. */
  due: z.int(),
  /** When the last review was, epoch milliseconds. */
  reviewed: z.int(),
  /** Days until recall has fallen to 90 %. */
  stability: z.number().positive(),
  /** 1 is easy, 10 is hard. */
  difficulty: z.number().min(1).max(10),
  /** The interval that was set at the last review, days. */
  scheduled: z.number().nonnegative(),
  reps: z.int().positive(),
  lapses: z.int().nonnegative(),
  state: z.union([z.literal(1), z.literal(2), z.literal(3)]),
  /** The last answer was wrong. Cards from before 1.5 don't say. */
  missed: z.boolean().optional(),
})

/** Stored as JSON. What was never answered has no card. */
export type ReviewCard = Readonly<z.output<typeof cardSchema>>

export const RATINGS = ['again', 'hard', 'good', 'easy'] as const
type Grade = (typeof RATINGS)[number]

const GRADES = { again: Rating.Again, hard: Rating.Hard, good: Rating.Good, easy: Rating.Easy } as const

/** The card after an answer, or the first card. If replicas' clocks differ, an answer never counts as earlier than the last review. */
export function review(before: ReviewCard | undefined, grade: Grade, now: number): ReviewCard {
  const at = Math.max(now, before?.reviewed ?? now)
  const card = before ? toFsrs(before) : scheduler.newCard({ now: new Date(at) })
  const { card: after } = scheduler.review({ card, grade: GRADES[grade], now: new Date(at) })
  return {
    due: after.dueAt.getTime(),
    reviewed: at,
    stability: after.stability,
    difficulty: after.difficulty,
    scheduled: after.scheduledDays,
    reps: after.reps,
    lapses: after.lapses,
    state: after.state === 0 ? 1 : after.state,
    missed: grade === 'again',
  }
}

/** The chance of a right answer at `now`, 0 to 1: 1 on the day of a review, 0.9 after as many days as the card is stable. */
export function recall(card: ReviewCard, now: number): number {
  const wholeDays = Math.floor(Math.max(0, now - card.reviewed) / DAY_MS)
  return scheduler.model.forgettingCurve(card, wholeDays)
}

/** How hard it has proved so far, 0 to 1, whenever that was: about 0.6 after a wrong first answer, 0.1 after a right one. */
export const hardness = (card: ReviewCard): number => (card.difficulty - 1) / 9

/** Whether the last answer was wrong. If an old card doesn't say, it was if it wouldn't last a day: a right first answer lasts two. */
export const wasMissed = (card: ReviewCard): boolean => card.missed ?? card.stability < 1

export const isDue = (card: ReviewCard, now: number): boolean => card.due <= now

/** Parses a stored card; undefined if the text is invalid, so that a damaged card is forgotten and not fatal. */
export function readCard(text: string): ReviewCard | undefined {
  try {
    return cardSchema.safeParse(JSON.parse(text)).data
  } catch {
    return undefined
  }
}

/** The stored cards of a person or a place, by key; damaged ones are left out. */
export async function getCards({ cards }: QuizStore, owner: CardOwner): Promise<ReadonlyMap<string, ReviewCard>> {
  const parsed = (await cards.all(owner)).map(({ key, state }) => [key, readCard(state)] as const)
  return new Map(parsed.flatMap(([key, card]) => (card ? [[key, card]] : [])))
}

export async function updateCard(
  { cards }: QuizStore,
  owner: CardOwner,
  key: string,
  grade: Grade,
  now: number,
): Promise<void> {
  const before = await cards.get(owner, key)
  const after = review(before && readCard(before.state), grade, now)
  await cards.put(owner, { key, due: after.due, state: JSON.stringify(after) })
}

/** The grade of one person's answer: a wrong one brings the question back soon, a right one later. */
export const gradeOfAnswer = (right: boolean): Grade => (right ? 'good' : 'again')

/**
 * The grade of a channel, from how many answers were right. Undefined if nobody answered: that says nothing about the topic.
 * Guessing gets a quarter right, so less than half counts as forgotten, not as half known. Two answers or fewer are never "easy".
 */
export function gradeOfChannel(right: number, answered: number): Grade | undefined {
  if (answered <= 0) return undefined
  const share = right / answered
  if (share < 0.5) return 'again'
  if (share < 0.7) return 'hard'
  return share < 0.9 || answered < 3 ? 'good' : 'easy'
}

const toFsrs = (card: ReviewCard): DefaultSchedulerCardInput<'FSRS-6'> => ({
  // The id only seeds the fuzz.
  cardId: 'card',
  dueAt: new Date(card.due),
  stability: card.stability,
  difficulty: card.difficulty,
  scheduledDays: card.scheduled,
  learningStep: 0,
  reps: card.reps,
  lapses: card.lapses,
  state: card.state,
  scheduleStatus: card.state === 2 ? 'review' : 'learning',
  lastReviewAt: new Date(card.reviewed),
})
