// Estimates how much of a request a text takes, without knowing the model's tokenizer.

import { replaceMentions } from '../format/mentions.ts'

/** What a context keeps free for the calls that a message is translated into. */
export const REPLY_TOKENS = 1692
/** The most that a request takes if it's to fit the smallest context. */
export const MOST_TOKENS = 8192 - REPLY_TOKENS

/** Some tokenizers make a token of each digit, and other scripts take more tokens as they take more bytes. */
function estimateTokens(line: string): number {
  const sent = replaceMentions(line, () => '@1')
  return 1 + Buffer.byteLength(sent) / 3.4 + (sent.match(/\d/g)?.length ?? 0) * 0.7
}

/** In tokens, a little on the high side. */
export const sizeOf = (lines: readonly string[]): number => lines.reduce((sum, line) => sum + estimateTokens(line), 0)

/** As many lines from the start as fit into so many tokens. */
export function fitting(lines: readonly string[], room: number): string[] {
  let used = 0
  return lines.filter((line) => {
    used += sizeOf([line])
    return used <= room
  })
}
