// Training data for the parts of a review's messages, from `training/reviews/said`.

import { edgeFeatures, kindFeatures, type Token, tokensOf, wordFeature } from '../../src/english/suggest/features.ts'
import { firstTagOf, type MessagePart, PART_KINDS, type PartKind, spansOf } from '../../src/english/suggest/parts.ts'
import type { ChainDataset } from './chain.ts'
import { type Dataset, type Example, seededRandom } from './train.ts'

export interface Marked {
  readonly text: string
  readonly marks: readonly Pick<MessagePart, 'kind' | 'text' | 'from' | 'to'>[]
}

/** Reads "We fixed it by {fix:a rollback}." Throws for a kind that doesn't exist. */
export function readMarked(line: string): Marked {
  const marks: Marked['marks'][number][] = []
  let text = ''
  for (const [at, piece] of line
    .replaceAll('\\n', '\n')
    .split(/\{(\w+:[^{}]+)\}/)
    .entries()) {
    const pieceText = at % 2 ? piece.slice(piece.indexOf(':') + 1) : piece
    const kind = piece.split(':', 1)[0] as PartKind
    if (at % 2 && !PART_KINDS.includes(kind)) throw new Error(`unknown kind: ${line}`)
    if (at % 2) marks.push({ kind, text: pieceText, from: text.length, to: text.length + pieceText.length })
    text += pieceText
  }
  return { text, marks }
}

function tagsOf(tokens: readonly Token[], { marks }: Marked): number[] {
  const markOf = (token?: Token) => token && marks.find(({ from, to }) => token.from < to && from < token.to)
  return tokens.map((token, at) => {
    const mark = markOf(token)
    return mark ? firstTagOf(mark.kind) + Number(mark === markOf(tokens[at - 1])) : 0
  })
}

/** Each part, and as talk each sentence and clause that has none. */
function kindExamples(tokens: readonly Token[], tags: readonly number[], { marks }: Marked): Example[] {
  const parts = spansOf(tags).map((span) => ({
    features: kindFeatures(tokens, span),
    label: PART_KINDS.indexOf(marks.find(({ to }) => to > (tokens[span[1]]?.from ?? 0))?.kind ?? 'talk'),
  }))
  const groups = ['sentence', 'clause'] as const
  const talk = groups
    .flatMap((by) => [...Map.groupBy(tokens.keys(), (at) => tokens[at]?.[by]).values()])
    .flatMap((tokenIndexes) => {
      const [from = 0, to] = [
        tokenIndexes[0],
        (tokenIndexes.at(-1) ?? 0) + Number(tokenIndexes.at(-1) === tokens.length - 1),
      ]
      const isTalk = tokenIndexes.length > 3 && tokenIndexes.every((at) => tags[at] === 0)
      const [before, after] = [
        tags.slice(0, from).findLastIndex(Boolean) + 1,
        [...tags, 1].findIndex((tag, at) => at >= to && tag),
      ]
      return isTalk ? { features: kindFeatures(tokens, [before, from, to, after]), label: 0 } : []
    })
  return [...parts, ...talk]
}

/** Each message again, with the words of each part taken from another of its kind, so that what leads to a part counts by itself. */
function recombined(lines: readonly Marked[]): Marked[] {
  const random = seededRandom()
  const byKind = Map.groupBy(
    lines.flatMap(({ marks }) => marks),
    ({ kind }) => kind,
  )
  return lines
    .filter(({ text, marks }) => marks[0] && (marks[1] || marks[0].text.length < text.length - 1))
    .map(({ text, marks }) => {
      const pieces = marks.map(({ kind, from }, at) => {
        const others = byKind.get(kind) ?? []
        return `${text.slice(marks[at - 1]?.to ?? 0, from)}{${kind}:${others[Math.floor(random() * others.length)]?.text}}`
      })
      return readMarked(pieces.join('') + text.slice(marks.at(-1)?.to))
    })
}

/** A word in fewer places counts as rare. */
const LEAST = 4

export function partDatasets(lines: readonly Marked[]): [ChainDataset, Dataset] {
  const all = [...lines, ...recombined(lines)].map((line) => {
    const tokens = tokensOf(line.text)
    return { line, tokens, tags: tagsOf(tokens, line) }
  })
  const places = Map.groupBy(
    all.slice(0, lines.length).flatMap(({ tokens }) => tokens),
    ({ word }) => word,
  )
  const isKnown = ({ word }: Token): boolean => (places.get(word)?.length ?? 0) >= LEAST
  return [
    {
      examples: all.map(({ tokens, tags }) => ({ features: edgeFeatures(tokens, isKnown), tags })),
      always: new Set(all.flatMap(({ tokens }) => tokens.filter(isKnown).map(wordFeature))),
      training: { least: LEAST, most: 60_000, rounds: 8, rate: 0.06, decay: 1e-3, dropout: 0.25 },
    },
    {
      examples: all.flatMap(({ tokens, tags, line }) => kindExamples(tokens, tags, line)),
      training: {
        classes: PART_KINDS.length,
        least: 2,
        most: 25_000,
        rounds: 14,
        rate: 0.15,
        decay: 1e-3,
        dropout: 0.3,
      },
    },
  ]
}
