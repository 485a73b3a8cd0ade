// Checks a model's call against the message and the state. The guards hold for any reply, also one that pasted text has steered.

import type { Call } from '../../../core/call.ts'
import type { Option } from '../../../core/option.ts'
import type { Clock, ScannedValue } from '../../../core/read/values.ts'
import { quoted } from '../../../core/refusal.ts'
import { UNSAID } from '../../../core/subcommand.ts'
import { distance } from '../../../format/distance.ts'
import { withoutMentions } from '../../../format/mentions.ts'
import { businessHoursIn } from '../../../values/business-hours.ts'
import { dueDayIn } from '../../../values/due-day.ts'
import { placeValues } from '../../../values/outage/place.ts'
import { stemsIn } from '../../../values/review/quoting.ts'
import { scanFully } from '../../../values/scan/respell.ts'
import { statedShares, withExactFractions } from '../../../values/scan/shares.ts'
import { blankOut, isShare, isTimed, valuesIn, withoutDenied } from '../../../values/values.ts'
import type { Subcommand } from '../../declarations/command.ts'
import { checkText } from './kept-text.ts'
import { type Figure, findFigures, findZoneNames, isImplied, matchesMessageFigure } from './numbers.ts'
import { resolveOffsets, resolveRests, withOffsetsApart } from './offsets.ts'
import { callName } from './proposals.ts'
import { findQuote, isFarDay, isForeignDay, mayMean, readingText } from './quotes.ts'
import {
  type CheckedValue,
  isInEarlierMessages,
  isInLastExchange,
  isInMessage,
  isInRecord,
  isVerified,
  type ModelCall,
  type Sources,
} from './sources.ts'

/** The words that join values in the options' own syntax. */
const SYNTAX = new Set(
  stemsIn(`yes no to until since from for at on in of per and a an the each all last this next calendar now ago never
  happened longer shorter earlier later more less as long used left users requests errors planned start end none
  sec second min minute hour day rps qps sev running me`),
)

/**
 * Returns the words that a value may take from its option's description. A value that gets stored may only take the
 * choices and the quoted keywords, because an example such as "checkout" mustn't be stored.
 */
function optionVocabulary({ about, kind }: Option<unknown>, { changes, stakes }: Subcommand): string {
  const choices = (kind.choices ?? []).map(({ value }) => value)
  const keywords = about.match(/"[a-z]+(?: \d)?"/g) ?? []
  return [...choices, ...(changes || stakes || kind.stored ? keywords : [about, kind.expects])].join(' ')
}

/** The words of a value that are neither numbers nor its option's syntax. */
export function findFreeWords(value: string, option: Option<unknown>, subcommand: Subcommand): string[] {
  const vocabulary = new Set(stemsIn(optionVocabulary(option, subcommand)))
  // A rate such as "5 orders/s" may have any noun in it, so its words are checked too.
  const rest = blankOut(value, [
    ...scanFully(value).filter(({ kind }) => kind !== 'rate'),
    ...findZoneNames(value),
  ]).replace(/\b\d[\d.,]*[kM]?/g, ' ')
  const symbols = rest.match(/[^\p{L}\p{N}\p{Co}\s!-~–…]/gu) ?? []
  return [
    ...stemsIn(rest).filter((word) => !vocabulary.has(word) && !SYNTAX.has(word) && !/^[a-z]$/.test(word)),
    ...symbols,
  ]
}

/**
 * Whether a word of a value comes from the message or the state. It may also be the singular of such a word, or have a
 * typo corrected, as search terms do.
 */
function isKnownWord(word: string, { message, words }: Sources): boolean {
  if (words.has(word) || words.has(`${word}s`) || words.has(`${word}li`)) return true
  if (!/^\p{L}+$/u.test(word)) return message.includes(word)
  return word.length >= 5 && words.values().some((each) => distance(word, each, 1) <= 1)
}

/** Whether a call changes more than the outage of an unlogged review, whose receipt and Undo make a yes needless. */
const isBinding = ({ form }: Call, { changes }: Subcommand, { isDraft }: Sources): boolean =>
  changes === true && !(isDraft && (form === 'facts' || form === 'tell'))

/**
 * Checks the numbers, times and days of a value. The value passes if our parsers find them all. If only the model can
 * read them from its quote, the value passes and the reply shows that reading. Otherwise somebody has to confirm the
 * value.
 */
function checkFigures(name: string, proposal: ModelCall, subcommand: Subcommand, sources: Sources): CheckedValue {
  const { raw, quotedWords } = proposal
  const binds = isBinding(proposal, subcommand, sources)
  const { clock, clocks, message } = sources
  const { value, times, sums } = resolveOffsets(raw[name] ?? '', clocks[1])
  const quote = findQuote(quotedWords[name] ?? '', message)
  const isDue = name === 'due'
  if (isDue && quote && dueDayIn(quote, clock) === value) return { value }
  const all = findFigures(withOffsetsApart(raw[name] ?? ''), clock)
  const { carried = [], unknown = [] } = Object.groupBy(
    all.filter((each) => !isVerified(each, name, sources) && !isForeignDay(each, quote ?? '', clock)),
    (each) =>
      isInLastExchange(each, sources) || (!binds && isInEarlierMessages(each, sources)) ? 'carried' : 'unknown',
  )
  // The reading names every figure of the quote, and not only those that our parsers missed.
  const isQuoted = (figure: Figure): boolean => {
    const occurrences = sources.messageFigures.filter((each) => matchesMessageFigure(figure, each))
    if (occurrences.length > 0)
      return times.length === 0 && occurrences.some(({ of }) => of.text && quote?.includes(of.text))
    return figure.kind === 'time' && times.length === 0 && !isInRecord(figure, sources)
  }
  const read = unknown.length > 0 ? all.filter((each) => unknown.includes(each) || isQuoted(each)) : []
  const meant = readingText(read, times, clock)
  const movesIncidentFar = (figure: Figure): boolean => binds && !isDue && isFarDay(figure, clock)
  // A model knows "over Christmas". If the call only reads, saying how it was read is enough.
  const isNamedDay = ({ kind }: Figure, words: string): boolean =>
    !subcommand.changes && kind === 'day' && !findFigures(words, clock).some((each) => each.kind === 'day')
  const isTrusted = (figure: Figure): boolean =>
    quote !== undefined &&
    (mayMean(quote, figure, all, clock) || isNamedDay(figure, quote)) &&
    !movesIncidentFar(figure)
  // A quote such as "like I said earlier" would let any value of an earlier message pass.
  const mayBeRecalled = (figure: Figure): boolean =>
    sources.inMessages.figures.some((each) => matchesMessageFigure(figure, each))
  const needsConfirming = !unknown.every(isTrusted) || unknown.some(mayBeRecalled)
  if (needsConfirming)
    return {
      value,
      doubt: quote ? `I'm not sure that ${quoted(quote)} means ${meant}.` : `I'm not sure about ${meant}.`,
    }
  // For "ten min ago", the reply says which time that is. If the quote has a time or has no length, the reply shows the
  // sum instead.
  const kinds = findFigures(quote ?? '', clock).map(({ kind }) => kind)
  const isOfQuote = quote && (read.length > 0 || (kinds.includes('length') && !kinds.includes('time')))
  const reading = [
    isOfQuote ? meant && `I took ${quoted(quote)} as ${meant}.` : sums.join(' '),
    // Only a write needs this sentence, because a calculation's reply already names what it carries over.
    subcommand.changes && carried.length > 0 && `From earlier: ${readingText(carried, [], clock)}.`,
  ]
  return { value, reading: reading.filter(Boolean).join(' ') }
}

/** The options whose percentages are the share that failed. */
const SHARE_OPTIONS = ['share', 'phase', 'phases', 'when', 'another']

/** An option's value, with the fractions that people have said in place of the model's rounded percentages. */
export function withExactShares(option: string, value: string, said: readonly string[]): string {
  if (![...SHARE_OPTIONS, 'outages'].includes(option) || !value.includes('%')) return value
  return withExactFractions(value, said.flatMap(statedShares), ({ n, d }) => `${n} of ${d}`)
}

/** A percentage that the value counts as failed, although the message only gives it as the share that worked. */
function mistakenSuccessRate(value: string, message: string): string | undefined {
  const failing = placeValues(resolveRests(value).value, true).filter(({ role }) => role === 'hit')
  const inMessage = failing.length > 0 ? placeValues(message, false).filter((each) => isShare(each.value)) : []
  const isMistaken = (share: ScannedValue): boolean => {
    const mentions = inMessage.filter((each) => each.value.value === share.value)
    const isRest = inMessage.some((each) => Math.abs(each.value.value + share.value - 1) < 1e-9)
    return share.value < 1 && !isRest && mentions.length > 0 && mentions.every(({ role }) => role === 'spared')
  }
  return failing.find((each) => isMistaken(each.value))?.value.text
}

function checkValue(name: string, proposal: ModelCall, subcommand: Subcommand, sources: Sources): CheckedValue {
  const value = proposal.raw[name] ?? ''
  const option = Object.hasOwn(subcommand.options, name) ? subcommand.options[name] : undefined
  if (!option) return { fault: `there's no option "${name}"` }
  const isFreeText = option.kind.prose && value !== UNSAID && !option.kind.likely?.includes(value)
  if (isFreeText) return checkText(name, proposal, sources)
  if (option.kind.choices?.some((each) => each.value === value) || option.kind.guessable?.test(value)) return { value }
  const words = findFreeWords(withOffsetsApart(value), option, subcommand).filter((each) => !isKnownWord(each, sources))
  const word = words.find((each) => !sources.inMessages.words.has(each))
  if (word) return { fault: `${name} has "${word}", which isn't in the message or the state` }
  // The question shows such a value whole. Figure by figure, "Sat 09:00-13:00" would be worded as one date.
  if (option.needsPress) return { value }
  const success = mistakenSuccessRate(value, sources.message)
  if (success && SHARE_OPTIONS.includes(name))
    return { fault: `${name} has ${success}, which is the share that worked. Write 100%-${success}` }
  const checked = checkFigures(name, proposal, subcommand, sources)
  if ('fault' in checked) return checked
  const rests = resolveRests(checked.value)
  const recalled = words.length > 0 &&
    isBinding(proposal, subcommand, sources) && { doubt: `I took ${quoted(value)} from an earlier message.` }
  return {
    ...recalled,
    ...checked,
    value: withExactShares(name, rests.value, [sources.message, ...sources.messages]),
    reading: [checked.reading, ...rests.sums].filter(Boolean).join(' '),
  }
}

/**
 * Whether a call has figures, and nothing of it comes from the thread. A weak model copies the examples of its
 * instructions, and nobody wants to be asked about those.
 */
export function isInvented({ raw, quotedWords }: ModelCall, { options }: Subcommand, sources: Sources): boolean {
  const { clock, clocks, message } = sources
  if (Object.keys(raw).some((name) => options[name]?.kind.prose)) return false
  const isInThread = Object.entries(raw).flatMap(([name, value]) => {
    const all = findFigures(withOffsetsApart(value), clock)
    const quote = findQuote(quotedWords[name] ?? '', message)
    const isQuoted = (figure: Figure): boolean =>
      quote !== undefined && (figure.kind === 'day' || /\d/.test(quote) || mayMean(quote, figure, all, clock))
    const isKnown = (figure: Figure): boolean =>
      [isInMessage, isInRecord, isInLastExchange, isInEarlierMessages].some((has) => has(figure, sources))
    return all.filter((figure) => !isImplied(figure, name, clocks)).map((figure) => isKnown(figure) || isQuoted(figure))
  })
  return isInThread.length > 0 && !isInThread.includes(true)
}

export interface Verdict {
  /** The checked call, with its offsets worked out. A value at fault is left out. */
  readonly call: Call
  /** What's wrong with each option, for the model. People never see these texts, since they quote the model. */
  readonly faults: Readonly<Record<string, string>>
  /** Sentences for the reply, which say how the model read what our parsers can't. */
  readonly readings: readonly string[]
  /** Sentences for a question, which say what somebody has to confirm first. */
  readonly doubts: readonly string[]
}

/** A doubt if the message limits an SLO to a part of the week, and the call would save it without that. */
function droppedHours(proposal: ModelCall, { message, proposals = [] }: Sources): string[] {
  const { hours, maintenance, holidays, window = '' } = proposal.raw
  if (callName(proposal) !== 'slo set' || hours || maintenance || holidays || businessHoursIn(window)) return []
  // An outage's times and a quiz's days look the same, but another call has taken them.
  const taken = proposals
    .filter((other) => callName(other) !== 'slo set')
    .flatMap(({ raw, quotedWords }) => [...Object.values(quotedWords), ...Object.values(raw)])
    .filter((words) => businessHoursIn(words))
  const found = businessHoursIn(taken.reduce((rest, words) => rest.replace(words, ''), message))
  return found ? [`I can't tell how ${quoted(found.words)} fits in.`] : []
}

export function check(proposal: ModelCall, subcommand: Subcommand, sources: Sources): Verdict {
  const all = Object.keys(proposal.raw).map((name) => ({ name, ...checkValue(name, proposal, subcommand, sources) }))
  const passed = all.filter((each) => 'value' in each)
  const raw = passed.map(({ name, value }) => [
    name,
    subcommand.options[name]?.kind.mentions ? value : withoutMentions(value),
  ])
  const wording = passed.flatMap((each) => (each.wording ? [['wording', each.wording]] : []))
  return {
    call: { command: proposal.command, form: proposal.form, raw: Object.fromEntries([...raw, ...wording]) },
    faults: Object.fromEntries(all.flatMap((each) => ('fault' in each ? [[each.name, each.fault]] : []))),
    readings: passed.flatMap(({ reading }) => reading || []),
    doubts: [...passed.flatMap(({ doubt }) => doubt ?? []), ...droppedHours(proposal, sources)],
  }
}

/**
 * Whether a message starts with a yes, as in "Yep, and make Mo the lead". The model's word isn't enough, since a weak one repeats the open
 * question's call whatever the answer is.
 */
export const opensWithYes = (message: string): boolean =>
  /^\W*(?:yes|yep|yeah|yup|sure|do it|go ahead)\b(?!\W*(?:but|no|nah)\b)/i.test(message)

/**
 * Whether the asker has to confirm a call first. A write needs confirming unless its subcommand says that less is at stake.
 */
export function needsPress({ raw }: Call, { changes, stakes, options }: Subcommand, isPasted: boolean): boolean {
  if (Object.keys(raw).some((name) => options[name]?.needsPress)) return true
  return stakes === 'corrects' ? isPasted : changes === true && stakes === undefined
}

/** The values that a message gives as an outage's time or share, outside a pasted log. "The disk is at 91%" has none. */
export const outageValuesIn = (message: string): string[] =>
  placeValues(message.replace(/```[\s\S]*?```/g, ' '), false).flatMap(({ role, value }) =>
    role === 'aside' || role === 'doubt' ? [] : value.text,
  )

const callFigures = (calls: readonly Call[], clock: Clock): Figure[] =>
  calls.flatMap(({ raw }) => Object.values(raw).flatMap((value) => findFigures(withOffsetsApart(value), clock)))

/** The values that a call takes from the state and not from the message. */
export function carriedOverValues(call: Call, sources: Sources): string[] {
  const earlier = callFigures([call], sources.clock).filter(
    (each) =>
      !isInMessage(each, sources) &&
      [isInRecord, isInLastExchange, isInEarlierMessages].some((has) => has(each, sources)),
  )
  return [...new Set(earlier.map(({ of }) => of.text))]
}

/** A whole number that stands alone, and is neither a status code nor a year. */
const isBareCount = ({ kind, text, value, from }: ScannedValue, message: string): boolean =>
  kind === 'number' &&
  Number.isInteger(value) &&
  /^(?![45]\d\d$|20\d\d$)[\d,.]+(?:[kKM]| \w+)?$/.test(text) &&
  !/[\w#-]/.test(message[from - 1] ?? '')

const countsEvents = ({ raw: { outages = '' } }: Call): boolean => outages !== '' && !valuesIn(outages).some(isTimed)

/**
 * Finds the new lengths, times and shares of a message that no call uses. They only matter if the calls calculate or
 * have such values, so otherwise the list is empty. Counts only matter beside a calculation with counts.
 */
export function unusedValues(calls: readonly Call[], shown: string, sources: Sources, calculates: boolean): string[] {
  const { message, messageFigures, clock } = sources
  const used = callFigures(calls, clock)
  const hasCounts = calculates && calls.some(countsEvents)
  const matters = (value: ScannedValue): boolean =>
    (isTimed(value) || isShare(value) || (hasCounts && isBareCount(value, message))) && /\d/.test(value.text)
  if (!calculates && !used.some(({ of }) => matters(of))) return []
  const isAccountedFor = (figure: Figure): boolean =>
    used.some((each) => matchesMessageFigure(each, figure)) ||
    (!calculates && figure.kind !== 'day' && isInRecord(figure, sources))
  // A value that the reply quotes in a reading or a question isn't ignored.
  const isRead = ({ text }: ScannedValue): boolean => shown.includes(text)
  const isUsed = (value: ScannedValue): boolean =>
    isRead(value) ||
    messageFigures.some((figure) => figure.of.from < value.to && value.from < figure.of.to && isAccountedFor(figure))
  return valuesIn(withoutDenied(message)).flatMap((value) => (matters(value) && !isUsed(value) ? value.text : []))
}
