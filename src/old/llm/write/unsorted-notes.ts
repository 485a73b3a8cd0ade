// Keeps unsorted notes out of a draft's material. A draft is meant to leave the thread, and those notes aren't.

import type { Conversation } from '../../../assistant/thread/conversation.ts'
import { linesOfKind, type Review } from '../../features/review/reading.ts'

interface Sources {
  readonly review: Review
  readonly conversation: Conversation
}

/** A reply only quotes the start of a long note. */
const QUOTED_LENGTH = 60

/** The messages that have a note's words go too. */
export function withoutUnsortedNotes({ review, conversation }: Sources): Sources {
  const notes = linesOfKind(review, 'unsorted')
  const hasNote = (words = ''): boolean => notes.some(({ text }) => words.includes(text.slice(0, QUOTED_LENGTH)))
  const messages = conversation.messages.filter(({ text, reply }) => !hasNote(text) && !hasNote(reply))
  return {
    review: { ...review, lines: review.lines.filter((line) => !notes.includes(line)) },
    conversation: { ...conversation, messages },
  }
}
