// Checks a language model's text against its material: works out the sums, parses the Markdown, and finds what nothing backs.
//
// If the material has 47 minutes and 30%, "It cost {= 47 * 30% as minutes}, or $900" becomes "It cost 14.1 minutes, or $900", with
// "$900" listed as unchecked. The checks may warn, but never alter a command. They can't tell whether plain words are true.

import { markdownReply } from '../../core/replies/markdown.ts'
import { type Block, compact, type Span } from '../../core/reply.ts'
import { cut, listText } from '../../lib/format/text.ts'
import { type Ratio, toFixed } from '../../lib/math/rational.ts'
import { quoted } from '../../lib/refusal.ts'
import { blocksOfModel, LEFT_OUT, linesOf, type Origin } from '../markdown.ts'
import { supposedFullShare, supposedShares, weighedTargets } from './assumptions.ts'
import { isCommonFactor, isPeriodLength, makesWindow, speaksOfBudget } from './common-figures.ts'
import { type KnownFigures, knownFigures } from './figures.ts'
import { commandsIn, deletingWords, type Evidence, findOrigins, groupByDeleting, type Measured } from './origins.ts'
import { CODE, type Restated, withRestated } from './restated.ts'
import { type Calendar, type Sum, withExactOperands, withSums } from './sums.ts'

const MOST_NAMED = 5
/** No real flag or subcommand is as long. */
const LONGEST_NAME = 200
/** A weak model may put its whole reply into the text once more. */
const JSON_TEXT = /^\s*(?:```(?:json)?\s*)?\[?\s*\{\s*"(?:text|note|entries)"|"calls?"\s*:/

export interface CheckedText {
  readonly blocks: readonly Block[]
  /** The figures that readers are warned of. */
  readonly unchecked: readonly string[]
  /** Those, and the figures that an answer may have without a warning. None of them backs a later text. */
  readonly unbacked: readonly string[]
  /** What readers have to know before they run a command, in sentences. */
  readonly warnings: readonly string[]
  readonly isAdapted: boolean
  /** What the model should do better, if it gets one more try. */
  readonly faults: readonly string[]
}

/** The words to check. A number in code is no cost, unless its line is a sum or an amount, such as "22.5 minutes". */
function proseOf(blocks: readonly Block[]): string {
  function spanText(span: Span): string {
    if (span.kind === 'code') return `…${span.text.match(/^\d[\d.,]*(?:%| ).*/gm)?.join('\n') ?? ''}…`
    return 'text' in span ? span.text : ''
  }
  const lines = blocks.flatMap(linesOf).map((line) => line.map(spanText).join(''))
  return lines.join('\n')
}

/** Shortens a text between words and outside code, so that no figure or command loses its end. */
function shortenOutsideCode(text: string, most: number): string {
  if (text.length <= most) return text
  const kept = cut(text, most).replace(/(?<!\S)\S*$/, '')
  const lastCode = [...kept.matchAll(CODE)].at(-1)
  const [, fence, closingFence, , closingTicks] = lastCode ?? []
  const endsInCode = lastCode && !closingFence && !closingTicks
  return `${endsInCode ? kept.slice(0, lastCode.index) : kept}${fence ? '\n\n' : ''}…`
}

/** Such as '“--force” and “-A” aren't in Failover.'. `one` and `several` are the two forms of the rest. Undefined without any names. */
function warningAbout(subjects: readonly string[], one: string, several: string): string | undefined {
  const names = [...new Set(subjects)].map((name) => quoted(name, LONGEST_NAME))
  const others = names.length > MOST_NAMED && `${names.length - MOST_NAMED} more`
  return names[0] && `${listText(compact([...names.slice(0, MOST_NAMED), others]))} ${names[1] ? several : one}`
}

/** Warns of commands that delete something, or differ from a document's. With `expectsSource`, any code may pass for a runbook's. */
function checkCommands(blocks: readonly Block[], origins: ReturnType<typeof findOrigins>, expectsSource: boolean) {
  const checked = expectsSource ? blocks : blocks.filter(({ kind }) => kind === 'code')
  const { adapted = [], new: invented = [] } = Object.groupBy(
    new Set(commandsIn(markdownReply({ blocks: checked }))),
    origins.ofCommand,
  )
  // Known parts may add up to a command that deletes something else, so that one is marked as a whole.
  const steps = invented.map(groupByDeleting)
  const deleting = steps.flatMap((step) => step.deleting ?? []).map(deletingWords)
  const changed = compact(steps.flatMap(({ others = [] }) => others.map(origins.differencesFromDocument)))
  const byTitle = Map.groupBy(changed, ({ title }) => title)
  return {
    isAdapted: adapted.length + changed.length > 0,
    warnings: compact([
      expectsSource && warningAbout(deleting, 'deletes something, so take care.', 'delete something, so take care.'),
      ...[...byTitle].map(([title, changes]) => {
        const parts = changes.flatMap((change) => change.parts)
        return warningAbout(parts, `isn't in ${title}.`, `aren't in ${title}.`)
      }),
    ]),
  }
}

/** Splits sums into the `sound` results, whose operands are all backed, and the `invented` operands. A sum may use a sound result. */
function checkSums(sums: readonly Sum[], known: KnownFigures) {
  const sound: string[] = []
  const invented: string[] = []
  for (const { operands, factors = operands, costs = [], lengths = [], result, unrounded } of sums) {
    const unbacked = operands.filter((operand) => !known.hasOperand(operand, sound))
    // Constants alone make no cost, and any material has a 1.
    const isBaseless = (term: readonly string[]): boolean =>
      term.some((operand) => unbacked.includes(operand)) &&
      !makesWindow(term) &&
      !term.some((operand) => operand !== '1' && known.isGiven(operand, sound))
    const baseless = costs.filter(isBaseless).flat()
    const unknown = unbacked.filter(
      (figure) => baseless.includes(figure) || !factors.includes(figure) || !isCommonFactor(figure),
    )
    const unknownLengths = lengths
      .filter(({ minutes }) => !minutes.some((figure) => isPeriodLength(figure) || known.hasMinutes(figure, sound)))
      .flatMap((length) => length.operands)
    invented.push(...(unknown.length > 0 ? unknown : unknownLengths))
    if (unknown.length + unknownLengths.length === 0) sound.push(...compact([result, unrounded]))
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
    const prose = proseOf([block])
    if (block.kind === 'heading') isUnderHeading = speaksOfBudget(prose)
    const isAllOnBudget = isUnderHeading || isLedIn || (block.kind === 'table' && speaksOfBudget(prose))
    isLedIn = isLeadIn(block, prose) && speaksOfBudget(prose)
    if (isAllOnBudget) return prose
    return prose.split(/(?<=[.!?]) |\n/).filter((sentence) => speaksOfBudget(sentence))
  })
  return sentences.join('\n')
}

const quotedList = (texts: readonly string[]): string => listText([...new Set(texts)].map((text) => quoted(text)))

/** Puts in the restated figures and the results of the sums, and parses the Markdown without any made-up address. */
function render(markdown: string, evidence: Evidence, calendar: Calendar, longest: number) {
  const { facts, typed, documents = [] } = evidence
  const origins = findOrigins(evidence)
  const addresses = new Map<string, Origin>()
  const isBudget = (minutes: Ratio): boolean =>
    facts.includes(`budget ${toFixed(minutes, 1)} minutes`) ||
    facts.includes(`${toFixed(minutes, 1)} minutes allowed`)
  const quotable = [typed, ...documents.map(({ text }) => text)].join('\n')
  // Sums are longer than their results, but no reply has to be read further than this.
  const longestRead = 3 * longest
  const plain = withRestated(
    JSON_TEXT.test(markdown) ? '' : shortenOutsideCode(markdown, longestRead),
    quotable,
    facts,
  )
  const { text, sums } = withSums(withExactOperands(plain.text, typed), calendar, isBudget)
  const blocks = blocksOfModel(shortenOutsideCode(text, longest), {
    originOf: (address) => addresses.getOrInsertComputed(address, origins.ofAddress),
    mayMention: (mention) => mention.length > 1 && facts.includes(mention),
  })
  const madeUpAddresses = [...addresses].flatMap(([address, origin]) => (origin === 'new' ? address : []))
  const isCut = text.length > longest || markdown.length > longestRead
  return { blocks, sums, restated: plain.restated, origins, madeUpAddresses, isCut }
}

/** Finds the figures of a rendered text that nothing backs, and says what the model can do about each. */
function findUnbacked({ blocks, sums, restated }: ReturnType<typeof render>, evidence: Evidence, isAnswer: boolean) {
  const { facts, measured } = evidence
  const prose = proseOf(blocks)
  const markedTargets = sums.flatMap(({ isTarget, result }) => (isTarget && result) || [])
  const supposed = isAnswer ? [...weighedTargets(prose, markedTargets), ...supposedShares(prose)] : []
  const backing = [facts, ...supposedFullShare(prose), ...supposed]
  const knownWith = (quotes: readonly Restated[], series?: Measured): KnownFigures =>
    knownFigures(
      [...backing, ...quotes.map(({ figure }) => figure), ...(series?.texts ?? [])].join('\n'),
      series?.values,
    )
  const quotes = restated.filter(({ fault }) => !fault)
  const known = knownWith(quotes, measured)
  const { results, invented, missing, unsound } = checkFigures(prose, sums, known, isAnswer)

  /** A budget's figures come from Nines alone, so a quote only backs a time of day there, and a query's result nothing. */
  function unbackedOnBudget(): string[] {
    const times = quotes.filter(({ isTime }) => isTime)
    // The stricter check can only find more if a query or a quoted amount has backed something.
    const onBudget = measured || times.length < quotes.length ? wordsOnBudget(blocks) : ''
    if (!onBudget) return []
    const strict = checkFigures(onBudget, sums, knownWith(times), isAnswer)
    return [...strict.missing, ...strict.unsound.filter((result) => onBudget.includes(result))]
  }
  // These figures about a budget passed the first check only thanks to a quote or a query's result.
  const laundered = unbackedOnBudget().filter((figure) => !missing.includes(figure) && !unsound.includes(figure))
  const unchecked = [...new Set([...missing, ...unsound, ...laundered])]
  const isRejected = ({ figure }: Restated): boolean =>
    [...missing, ...invented].some((each) => figure.includes(each))
  const faults = compact([
    ...restated.filter(isRejected).map(({ fault }) => fault),
    laundered.length > 0 &&
      `A quote${measured ? " or a query's result" : ''} can't back ${quotedList(laundered)}. Take a budget's figures from Nines${measured ? ', and give others a sentence of their own' : ''}.`,
    invented.length > 0 && `A sum uses ${quotedList(invented)}. Write it from figures of the material instead.`,
    missing.length > 0 &&
      `The material doesn't have ${quotedList(missing)}. Write a sum in {= …}, quote its words in {… from '…'}, or do without it.`,
  ])
  const unbacked = [...new Set([...unchecked, ...(isAnswer ? known.missingFrom(prose, results) : [])])]
  return { unchecked, unbacked, faults }
}

/**
 * Turns a model's Markdown into blocks with its sums worked out, and lists what the evidence doesn't back.
 * @param longest the most characters that the text may have
 * @param isAnswer only its lengths, shares and money have to be backed
 */
export function checkText(
  markdown: string,
  evidence: Evidence,
  calendar: Calendar,
  longest: number,
  isAnswer = false,
): CheckedText {
  const rendered = render(markdown, evidence, calendar, longest)
  const { blocks, sums, origins, madeUpAddresses, isCut } = rendered
  const failedSums = sums.flatMap(({ written, fault }) =>
    fault ? `Nines can't work out ${quoted(written, 120)}: ${fault}.` : [],
  )
  if (blocks.length === 0)
    return { blocks, unchecked: [], unbacked: [], warnings: [], isAdapted: false, faults: failedSums }

  const commands = checkCommands(blocks, origins, evidence.documents !== undefined)
  const { unchecked, unbacked, faults } = findUnbacked(rendered, evidence, isAnswer)
  const warnings = compact([
    proseOf(blocks).includes(LEFT_OUT) &&
      "I left out a command, because its address isn't from your documents or this thread.",
    failedSums.length > 0 && "I left out a sum that I couldn't work out.",
    ...commands.warnings,
    isCut && 'That was too long, so its end is missing.',
  ])
  const addressFault =
    madeUpAddresses.length > 0 &&
    `Nines can't show ${quotedList(madeUpAddresses)}. Keep a document's address, and only fill in what people typed.`
  const { isAdapted } = commands
  return {
    blocks,
    unchecked,
    unbacked,
    warnings,
    isAdapted,
    faults: compact([addressFault, ...failedSums, ...faults]),
  }
}
