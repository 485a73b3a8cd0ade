// Tells what kind of message this is: talk among people, a question about a term or about numbers, or something the bot can't know or do.
// Learned from `weights/training/messages/speech/said.txt` and the labelled threads.

import { type Message, SPEECH, type Speech } from '../../../core/message.ts'
import { addScores, type LinearModel, toLogs } from '../../../lib/math/regression.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { scan } from '../../../values/scan/scan.ts'
import { mix, tokensOf } from '../../meanings/tokens.ts'
import { openWeights } from './features.ts'

/** The start of a longer message tells enough. */
const LONGEST = 400

/** The hashed features by which the model tells kinds of speech apart: a message's length, its first word, its words and their pairs. */
export function speechFeatures(whole: string, inThread: boolean): number[] {
  const text = whole.slice(0, LONGEST)
  const { words, stems, classes, tokenIndexes } = tokensOf(text, scan(text))
  const asks = text.includes('?') ? 1 : 0
  const out = [
    mix(1, Math.min(words.length >> 2, 5), asks),
    mix(2, words[0] ?? 0),
    mix(3, Math.min(tokenIndexes.length, 3)),
  ]
  if (inThread)
    out.push(
      mix(9, asks, Math.min(tokenIndexes.length, 2)),
      mix(10, words[0] ?? 0),
      mix(11, Math.min(words.length >> 1, 8), asks),
    )
  for (const [at, word] of words.entries()) {
    out.push(mix(4, classes[at] as number), mix(5, words[at - 1] ?? 0, word))
    if (inThread) out.push(mix(12, stems[at] as number))
    // Words count more than numbers do: "brb, 5 min" and "no, 5 min" differ in nothing else.
    if (!tokenIndexes.includes(at))
      out.push(mix(6, word), mix(7, stems[at] as number), mix(8, stems[at] as number, asks))
  }
  return [...new Set(out)]
}

/** The probability of each kind of speech for a text. "Brb, 5 min" is mostly `talk`, and "what does 99.9 allow?" mostly `numbers`. */
export function speechOf(
  text: string,
  inThread = false,
  model: LinearModel = openWeights().speech,
): Readonly<Record<Speech, number>> {
  const scores = new Float64Array(SPEECH.length)
  addScores(model, speechFeatures(text, inThread), scores)
  toLogs(scores)
  return Object.fromEntries(SPEECH.map((kind, at) => [kind, Math.exp(scores[at] as number)])) as Record<
    Speech,
    number
  >
}

/** The probability of each kind of speech for a message, without what it quotes. */
export const speechIn = cachePerObject(({ unquotedText, followsSum }: Message) => speechOf(unquotedText, followsSum))
