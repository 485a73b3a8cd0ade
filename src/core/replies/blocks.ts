// Builds common blocks from plain strings: paragraphs, tables, charts, and the one way of saying "I don't know".

import {
  type Answer,
  type Block,
  type Button,
  type ChartData,
  compact,
  type Maybe,
  type Reply,
  ranked,
  spans,
  type Text,
  text,
} from '../reply.ts'

/** A paragraph of the sentences that apply, if any does. */
export function sentences(...all: readonly Maybe<string>[]): Block | undefined {
  const shown = compact(all)
  return shown.length === 0 ? undefined : text(shown.join(' '))
}

export const table = (given: {
  readonly caption: string
  readonly head: readonly string[]
  readonly rows: readonly (readonly (string | Text)[])[]
}): Block => ({
  kind: 'table',
  ...given,
  rows: given.rows.map((row) => row.map((cell) => (typeof cell === 'string' ? spans(cell) : cell))),
})

/** `alt` states the finding in a sentence. */
export const chart = ({ alt, ...data }: ChartData & { readonly alt: string }): Block => ({
  kind: 'chart',
  chart: data,
  alt,
})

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

/** A form is only shown to the asker. */
export const formReply = (form: Block): Reply => ({ private: true, blocks: [form], answer: { type: 'review-form' } })
