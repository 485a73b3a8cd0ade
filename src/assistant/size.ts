// Estimates how much of a request a text takes, without knowing the model's tokenizer.

import { replaceMentions } from '../lib/format/mentions.ts'

/** The tokens that a context keeps free for the model's reply. */
export const REPLY_TOKENS = 1692

/** Some tokenizers make a token of each digit, and non-Latin scripts take more tokens as they take more bytes. */
function estimateTokens(line: string): number {
  const asSent = replaceMentions(line, () => '@1')
  return 1 + Buffer.byteLength(asSent) / 3.4 + (asSent.match(/\d/g)?.length ?? 0) * 0.7
}

/** Estimates the tokens of several lines, a little on the high side. */
export const estimateLinesTokens = (lines: readonly string[]): number =>
  lines.reduce((sum, line) => sum + estimateTokens(line), 0)

/** Returns as many lines from the start as fit into `room` tokens. */
export function linesThatFit(lines: readonly string[], room: number): string[] {
  let used = 0
  return lines.filter((line) => {
    used += estimateLinesTokens([line])
    return used <= room
  })
}

export const withTitle = (title: string, lines: readonly string[]): string[] =>
  lines.length > 0 ? [title, ...lines] : []
