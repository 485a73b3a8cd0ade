// Splits a long message into pieces that the model gets whole. Only a pasted log is shortened.

import type { ThreadMessage } from '../../../core/platform/history.ts'
import { cut } from '../../../lib/format/text.ts'
import { LOGGED } from '../../../values/timeline/find.ts'
import { type Item, splitIntoItems } from './message-items.ts'
import { FOR_MODEL } from './request.ts'

/** Where a piece may end, with the best place first. */
const BREAKS = ['\n', '. ', ' ']
/** Prose may quote this many lines of a log. */
const MOST_QUOTED_LINES = 10

function firstPiece(text: string): string {
  if (text.length <= FOR_MODEL.item) return text
  // One letter with a thousand accents has no place for a clean cut.
  const most = cut(text, FOR_MODEL.item) || text.slice(0, FOR_MODEL.item)
  const end = BREAKS.map((mark) => most.lastIndexOf(mark)).find((at) => at > most.length / 2)
  return end === undefined ? most : most.slice(0, end + 1)
}

function splitText(text: string): string[] {
  const pieces: string[] = []
  let rest = text.trim()
  while (rest !== '') {
    const piece = firstPiece(rest)
    pieces.push(piece.trimEnd())
    rest = rest.slice(piece.length).trimStart()
  }
  return pieces
}

function splitLong(message: ThreadMessage): Item[] {
  const lines = message.text.split('\n')
  const { log = [], prose = [] } = Object.groupBy(lines, (line) => (LOGGED.test(cut(line, 200)) ? 'log' : 'prose'))
  const hasLog = log.length > MOST_QUOTED_LINES
  const pieces = splitText((hasLog ? prose : lines).join('\n')).map((text) => ({ ...message, text }))
  return hasLog ? [...pieces, { ...message, text: firstPiece(log.join('\n')), isLog: true }] : pieces
}

/** Each piece has all the other fields of its message. Forwarded words have no author. */
export function toPieces({ forwarded, ...message }: ThreadMessage): readonly Item[] {
  if (forwarded) return [message, { ...message, author: '', isApp: false, text: forwarded }].flatMap(toPieces)
  if (message.text === '') return splitIntoItems(message)
  const pieces = message.text.length > FOR_MODEL.item ? splitLong(message) : [message]
  // An alert is quoted by its title.
  return message.isApp ? pieces.flatMap(splitIntoItems) : pieces
}
