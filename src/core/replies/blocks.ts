// Builds paragraphs, lists, tables and charts from plain strings.

import { type Block, type ChartData, compact, type Maybe, spans, type Text, text } from '../reply.ts'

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
