// Checks one reply of the model against its material: works out the sums, parses the Markdown, and finds the figures that nothing backs.
//
// The checks hold for any reply. They can't tell whether plain words are true.

import { quoted } from '../../declarations/refusal.ts'
import type { Block } from '../../declarations/reply.ts'
import { cut, listText } from '../../format/text.ts'
import { blocksOfModel, linesOf } from '../../replies/model-markdown.ts'
import { knownFigures } from './figures.ts'
import type { Round } from './prompt.ts'
import { type Calendar, type Sum, withSums } from './sums.ts'

const LONGEST_NOTE = 700
/** A weak model may put its whole reply into the text once more. */
const JSON_TEXT = /^\s*(?:```(?:json)?\s*)?[[{]\s*[{"]|"(?:calls|args)"\s*:/

export interface CheckedText {
  readonly blocks: readonly Block[]
  readonly note: string
  readonly unchecked: readonly string[]
  /** What the model should do better, if it gets one more try. */
  readonly faults: readonly string[]
}

const plainWords = (blocks: readonly Block[]): string =>
  blocks
    .flatMap(linesOf)
    .map((line) => line.map((span) => ('text' in span ? span.text : '')).join(''))
    .join('\n')

/** Shortens a text between words, so that no figure loses its last digits. */
const atMost = (text: string, most: number): string =>
  text.length > most ? `${cut(text, most).replace(/(?<!\S)\S*$/, '')}…` : text

/**
 * Turns a model's reply into blocks with its sums worked out, and lists the figures that `facts` doesn't back.
 * @param longest the most characters that the text may have
 */
export function checkRound(round: Round, facts: string, calendar: Calendar, longest: number): CheckedText {
  const sums: Sum[] = []
  function parse(markdown: string, most: number): Block[] {
    // Sums are longer than their results, but no reply has to be read further than this.
    const filled = withSums(JSON_TEXT.test(markdown) ? '' : markdown.slice(0, 3 * most), calendar)
    sums.push(...filled.sums)
    return blocksOfModel(atMost(filled.text, most), facts)
  }
  const blocks = parse(round.text, longest)
  const note = plainWords(parse(round.note, LONGEST_NOTE)).replace(/\s+/g, ' ')
  const words = `${plainWords(blocks)}\n${note}`
  if (blocks.length === 0) return { blocks, note, unchecked: [], faults: [] }

  const known = knownFigures(facts)
  const results = sums.flatMap(({ result }) => result ?? [])
  // A sum may use the result of an earlier sum, as long as all of that sum's operands are backed.
  const sound: string[] = []
  const invented: string[] = []
  for (const { operands, result } of sums) {
    const unknown = operands.filter((operand) => !known.hasOperand(operand, sound))
    invented.push(...unknown)
    if (result !== undefined && unknown.length === 0) sound.push(result)
  }
  const missing = known.missingFrom(words, results)
  const all = (figures: readonly string[]): string => listText([...new Set(figures)].map((each) => quoted(each)))
  return {
    blocks,
    note,
    unchecked: [...new Set([...missing, ...results.filter((result) => !sound.includes(result))])],
    faults: [
      ...sums.flatMap(({ written, fault }) => (fault ? `Nines can't work out ${quoted(written, 120)}: ${fault}.` : [])),
      ...(invented.length > 0 ? [`A sum uses ${all(invented)}. Write it from figures of the material instead.`] : []),
      ...(missing.length > 0
        ? [`The material doesn't have ${all(missing)}. Write a sum in {= …}, or do without it.`]
        : []),
    ],
  }
}
