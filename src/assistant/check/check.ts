// Checks one reply of the model against its material: works out the sums, parses the Markdown, and finds what nothing backs.
//
// The checks hold for any reply. They may warn, but never alter a command. They can't tell whether plain words are true.

import { markdownReply } from '../../core/replies/markdown.ts'
import { type Block, compact, type Span } from '../../core/reply.ts'
import { cut, listText } from '../../lib/format/text.ts'
import { type Ratio, toFixed } from '../../lib/math/rational.ts'
import { quoted } from '../../lib/refusal.ts'
import { blocksOfModel, LEFT_OUT, linesOf, type Origin } from '../markdown.ts'
import {
  isCommonFactor,
  isPeriodLength,
  makesWindow,
  speaksOfBudget,
  supposedFullShare,
  supposedShares,
  weighedTargets,
} from './common-figures.ts'
import { type KnownFigures, knownFigures } from './figures.ts'
import { byDeleting, commandsIn, deletingWords, type Evidence, findOrigins, type Measured } from './origins.ts'
import { CODE, type Restated, withRestated } from './restated.ts'
import { type Calendar, type Sum, withExactOperands, withSums } from './sums.ts'

export const LONGEST_NOTE = 700
const MOST_NAMED = 5
/** No real flag or subcommand is as long. */
const LONGEST_NAME = 200
/** A weak model may put its whole reply into the text once more. */
const JSON_TEXT = /^\s*(?:```(?:json)?\s*)?\[?\s*\{\s*"(?:text|note|entries)"|"calls?"\s*:/

export interface CheckedText {
  readonly blocks: readonly Block[]
  readonly note: string
  readonly unchecked: readonly string[]
  readonly unbacked: readonly string[]
  /** What readers have to know before they run a command, in sentences. */
  readonly warnings: readonly string[]
  readonly isAdapted: boolean
  /** What the model should do better, if it gets one more try. */
  readonly faults: readonly string[]
}

const wordsOf = (blocks: readonly Block[], print: (span: Span & { text: string }) => string): string =>
  blocks
    .flatMap(linesOf)
    .map((line) => line.map((span) => ('text' in span ? print(span) : '')).join(''))
    .join('\n')

/** A number in code is no cost, unless its line is a sum or an amount, such as "22.5 minutes". */
const withoutCode = ({ kind, text }: Span & { text: string }): string =>
  kind === 'code' ? `…${text.match(/^\d[\d.,]*(?:%| ).*/gm)?.join('\n') ?? ''}…` : text

/** Shortens a text between words and outside code, so that no figure or command loses its end. */
function atMost(text: string, most: number): string {
  if (text.length <= most) return text
  const start = cut(text, most).replace(/(?<!\S)\S*$/, '')
  const last = [...start.matchAll(CODE)].at(-1)
  const isOpen = last && !last[2] && !last[4]
  return `${isOpen ? start.slice(0, last.index) : start}${last?.[1] ? '\n\n' : ''}…`
}

/** Lists what a warning is about, each once and whole, with its verb. */
function warning(all: readonly string[], one: string, several: string): string | undefined {
  const names = [...new Set(all)].map((name) => quoted(name, LONGEST_NAME))
  const more = names.length > MOST_NAMED && `${names.length - MOST_NAMED} more`
  return names[0] && `${listText(compact([...names.slice(0, MOST_NAMED), more]))} ${names[1] ? several : one}`
}

/** @param expectsSource the team has documents, so people would take any code for a runbook's */
function checkCommands(blocks: readonly Block[], origins: ReturnType<typeof findOrigins>, expectsSource: boolean) {
  const checked = expectsSource ? blocks : blocks.filter(({ kind }) => kind === 'code')
  const { adapted = [], new: own = [] } = Object.groupBy(
    new Set(commandsIn(markdownReply({ blocks: checked }))),
    origins.ofCommand,
  )
  // Known parts may add up to a command that deletes something else, so that one is marked as a whole.
  const steps = own.map(byDeleting)
  const deleting = steps.flatMap((each) => each.deleting ?? []).map(deletingWords)
  const changed = steps.flatMap(({ others = [] }) => others.flatMap((step) => origins.changesIn(step) ?? []))
  const byTitle = Map.groupBy(changed, ({ title }) => title)
  return {
    isAdapted: adapted.length + changed.length > 0,
    warnings: compact([
      expectsSource && warning(deleting, 'deletes something, so take care.', 'delete something, so take care.'),
      ...[...byTitle].map(([title, all]) =>
        warning(
          all.flatMap(({ parts }) => parts),
          `isn't in ${title}.`,
          `aren't in ${title}.`,
        ),
      ),
    ]),
  }
}

/** Finds the results whose operands are all backed, and the operands that aren't. A sum may use an earlier sound result. */
function checkSums(sums: readonly Sum[], known: KnownFigures) {
  const sound: string[] = []
  const invented: string[] = []
  for (const { operands, factors = operands, costs = [], lengths = [], result, unrounded } of sums) {
    const unbacked = operands.filter((operand) => !known.hasOperand(operand, sound))
    // Constants alone make no cost, and any material has a 1.
    const baseless = costs
      .filter(
        (term) =>
          term.some((each) => unbacked.includes(each)) &&
          !makesWindow(term) &&
          !term.some((each) => each !== '1' && known.isGiven(each, sound)),
      )
      .flat()
    const unknown = unbacked.filter(
      (each) => baseless.includes(each) || !factors.includes(each) || !isCommonFactor(each),
    )
    const unsaid = lengths
      .filter(({ minutes }) => !minutes.some((each) => isPeriodLength(each) || known.hasMinutes(each, sound)))
      .flatMap((length) => length.operands)
    invented.push(...(unknown.length > 0 ? unknown : unsaid))
    if (unknown.length + unsaid.length === 0) sound.push(...compact([result, unrounded]))
  }
  return { sound, invented }
}

/** The figures of some words that nothing backs, with the results of sums that use such a figure. */
function checkFigures(words: string, sums: readonly Sum[], known: KnownFigures, isAnswer: boolean) {
  const results = sums.flatMap(({ result }) => result ?? [])
  const { sound, invented } = checkSums(sums, known)
  const missing = known.missingFrom(words, [...results, ...sound], isAnswer)
  return { results, invented, missing, unsound: results.filter((result) => !sound.includes(result)) }
}

/** A model also heads a section with a line in bold, or one that ends in a colon. */
const isLeadIn = (block: Block, words: string): boolean =>
  block.kind === 'text' && (words.endsWith(':') || block.text.every(({ kind }) => kind === 'bold'))

/** The sentences that speak of a budget, and all that stands under such a heading or right after such a lead-in. */
function wordsOnBudget(blocks: readonly Block[]): string {
  let isUnderHeading = false
  let isLedIn = false
  const sentences = blocks.flatMap((block) => {
    const own = wordsOf([block], withoutCode)
    if (block.kind === 'heading') isUnderHeading = speaksOfBudget(own)
    const isWhole = isUnderHeading || isLedIn || (block.kind === 'table' && speaksOfBudget(own))
    isLedIn = isLeadIn(block, own) && speaksOfBudget(own)
    if (isWhole) return own
    return own.split(/(?<=[.!?]) |\n/).filter((sentence) => speaksOfBudget(sentence))
  })
  return sentences.join('\n')
}

/**
 * Turns a model's reply into blocks with its sums worked out, and lists what the evidence doesn't back.
 * @param longest the most characters that the text may have
 * @param isAnswer only its lengths, shares and money have to be backed
 */
export function checkRound(
  round: { readonly text: string; readonly note: string },
  evidence: Evidence,
  calendar: Calendar,
  longest: number,
  isAnswer = false,
): CheckedText {
  const { facts, measured } = evidence
  const origins = findOrigins(evidence)
  const addresses = new Map<string, Origin>()
  const originOf = (address: string): Origin => {
    if (!addresses.has(address)) addresses.set(address, origins.ofAddress(address))
    return addresses.get(address) as Origin
  }
  const isBudget = (minutes: Ratio): boolean =>
    facts.includes(`budget ${toFixed(minutes, 1)} minutes`) || facts.includes(`${toFixed(minutes, 1)} minutes allowed`)
  const said = [evidence.typed, ...(evidence.documents ?? []).map(({ text }) => text)].join('\n')
  const sums: Sum[] = []
  const restated: Restated[] = []
  let isCut = false
  function parse(markdown: string, most: number, mayHaveCode: boolean): Block[] {
    // Sums are longer than their results, but no reply has to be read further than this.
    const plain = withRestated(JSON_TEXT.test(markdown) ? '' : atMost(markdown, 3 * most), said, facts)
    const filled = withSums(withExactOperands(plain.text, evidence.typed), calendar, isBudget)
    restated.push(...plain.restated)
    sums.push(...filled.sums)
    isCut ||= mayHaveCode && (filled.text.length > most || markdown.length > 3 * most)
    return blocksOfModel(atMost(filled.text, most), {
      originOf: (address) => (mayHaveCode || origins.ofAddress(address) === 'given' ? originOf(address) : 'new'),
      mayMention: (mention) => mention.length > 1 && facts.includes(mention),
    })
  }
  const blocks = parse(round.text, longest, true)
  const noteBlocks = parse(round.note, LONGEST_NOTE, false)
  const note = wordsOf(noteBlocks, ({ text }) => text).replace(/\s+/g, ' ')
  const words = wordsOf([...blocks, ...noteBlocks], withoutCode)
  const failedSums = sums.flatMap(({ written, fault }) =>
    fault ? `Nines can't work out ${quoted(written, 120)}: ${fault}.` : [],
  )
  if (blocks.length === 0)
    return { blocks, note, unchecked: [], unbacked: [], warnings: [], isAdapted: false, faults: failedSums }

  const lostCommand = words.includes(LEFT_OUT)
  const madeUp = [...addresses].flatMap(([address, origin]) => (origin === 'new' ? address : []))
  const { isAdapted, warnings } = checkCommands(blocks, origins, evidence.documents !== undefined)
  const marked = sums.flatMap(({ isTarget, result }) => (isTarget && result) || [])
  const given = [
    facts,
    ...supposedFullShare(words),
    ...(isAnswer ? [...weighedTargets(words, marked), ...supposedShares(words)] : []),
  ]
  const knownWith = (
    more: readonly Restated[],
    { texts, values }: Measured = { texts: [], values: [] },
  ): KnownFigures => knownFigures([...given, ...more.map(({ figure }) => figure), ...texts].join('\n'), values)
  const backed = restated.filter(({ fault }) => !fault)
  const known = knownWith(backed, measured)
  const { results, invented, missing, unsound } = checkFigures(words, sums, known, isAnswer)
  // A budget's figures come from Nines alone, so a quote only backs a time of day there, and a query's result nothing.
  const times = backed.filter(({ isTime }) => isTime)
  const onBudget = measured || times.length < backed.length ? wordsOnBudget([...blocks, ...noteBlocks]) : ''
  const strict = onBudget ? checkFigures(onBudget, sums, knownWith(times), isAnswer) : { missing: [], unsound: [] }
  const laundered = [...strict.missing, ...strict.unsound.filter((result) => onBudget.includes(result))].filter(
    (figure) => !missing.includes(figure) && !unsound.includes(figure),
  )
  const unchecked = [...new Set([...missing, ...unsound, ...laundered])]
  const isRefused = ({ figure }: Restated): boolean => [...missing, ...invented].some((each) => figure.includes(each))
  const all = (figures: readonly string[]): string => listText([...new Set(figures)].map((each) => quoted(each)))
  return {
    blocks,
    note,
    unchecked,
    unbacked: [...new Set([...unchecked, ...(isAnswer ? known.missingFrom(words, results) : [])])],
    warnings: compact([
      lostCommand && "I left out a command, because its address isn't from your documents or this thread.",
      failedSums.length > 0 && "I left out a sum that I couldn't work out.",
      ...warnings,
      isCut && 'That was too long, so its end is missing.',
    ]),
    isAdapted,
    faults: [
      ...(madeUp.length > 0
        ? [`Nines can't show ${all(madeUp)}. Keep a document's address, and only fill in what people typed.`]
        : []),
      ...failedSums,
      ...restated.flatMap((each) => (each.fault && isRefused(each) ? each.fault : [])),
      ...(laundered.length > 0
        ? [
            `A quote${measured ? " or a query's result" : ''} can't back ${all(laundered)}. Take a budget's figures from Nines${measured ? ', and give others a sentence of their own' : ''}.`,
          ]
        : []),
      ...(invented.length > 0 ? [`A sum uses ${all(invented)}. Write it from figures of the material instead.`] : []),
      ...(missing.length > 0
        ? [
            `The material doesn't have ${all(missing)}. Write a sum in {= …}, quote its words in {… from '…'}, or do without it.`,
          ]
        : []),
    ],
  }
}
