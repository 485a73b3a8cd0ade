// The one way of saying "I don't know".

import { type Answer, type Button, type Reply, ranked, text } from '../reply.ts'

export const DONT_KNOW = "Sorry, I don't know that one."

/** It only promises help if there's a guess to show. */
export const dontKnowText = (guesses: readonly unknown[]): string =>
  guesses.some(Boolean) ? `${DONT_KNOW} Maybe this helps:` : DONT_KNOW

export const isDontKnow = ({ type, code }: Answer): boolean => type === 'unknown' || code === 'not-known'

/**
 * @param guesses what may have been meant, the best first
 * @param wayOn what else to try. These get the room that all sources' guesses leave.
 */
export const dontKnow = (
  guesses: readonly (Button | undefined)[],
  wayOn: readonly (Button | undefined)[],
): Pick<Reply, 'blocks' | 'parts'> => ({
  blocks: [text(dontKnowText(guesses))],
  parts: [ranked('usual', ...guesses), ranked('spare', ...wayOn)],
})
