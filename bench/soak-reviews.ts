// Whole reviews in the soak. Each is told in a thread of its own, a message at a time, and its card has to follow.

import { setTimeout as pause } from 'node:timers/promises'
import type { ReviewChannels, Shown, Written } from './soak-shown.ts'
import { type ReviewMessage, reviewMessages } from './whole-review.ts'

interface Review extends ReturnType<ReviewChannels['openThread']> {
  readonly left: ReviewMessage[]
  card?: Written
  isBusy: boolean
}

/** An edit waits a second for more changes. If the platform turns it away, a tick tries again after half a minute. */
const CARD_MS = 60_000
/** A channel's reviews are of every other day, from this many days ago. */
const DAYS = 360

export function openReviews(channels: ReviewChannels, failed: (what: string, card?: string) => void) {
  const open = new Set<Review>()
  let [begun, finished] = [0, 0]
  channels.watch((written) => {
    for (const review of open) {
      const isFirst = written.thread === review.id && written.text.includes('Still missing')
      if (review.card ? review.card.id === written.id : isFirst) review.card = written
    }
  })

  function begin(): Review {
    const [channel, nth] = [begun % channels.count, Math.floor(begun++ / channels.count)]
    const day = Temporal.Now.instant().subtract({ hours: 24 * (DAYS - ((2 * nth) % DAYS)) })
    const setUp = nth === 0 ? [{ say: '/slo set checkout 99.9 30d' }] : []
    const review = {
      ...channels.openThread(channel),
      left: [...setUp, ...reviewMessages(day, 'checkout')],
      isBusy: false,
    }
    open.add(review)
    return review
  }

  async function awaitCard(review: Review, text: string | undefined): Promise<void> {
    const isShown = (): boolean => text === undefined || review.card?.text.includes(text) === true
    for (const began = performance.now(); !isShown() && performance.now() - began < CARD_MS;) await pause(50)
    if (!isShown()) failed(`a review's card doesn't show "${text}"`, review.card?.text)
    else if (review.left.length === 0) finished++
    if (!isShown() || review.left.length === 0) open.delete(review)
    review.isBusy = false
  }

  const cards = new Set<Promise<void>>()
  return {
    /** Sends the next message of a review whose card is up to date, or begins another review. */
    async next(): Promise<Shown> {
      const review = open.values().find(({ isBusy }) => !isBusy) ?? begin()
      const { say, onCard } = review.left.shift() as ReviewMessage
      review.isBusy = true
      const answer = await review.say(say)
      const card = awaitCard(review, onCard).finally(() => cards.delete(card))
      cards.add(card)
      // A press on Undo would take back what the card is expected to show.
      return { ...answer, buttons: [] }
    },
    /** Waits for the last cards. Resolves to how many reviews were told to their end. */
    finish: (): Promise<number> => Promise.all(cards).then(() => finished),
  }
}
