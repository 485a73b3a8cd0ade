// Cuts a typed line at its named options, finds where each unquoted value ends, and gives the other words to the subcommand. Where the end of a
// value could be another one, or two values are given for one option, it asks.

import { capitalized, cut, listText } from '../../lib/format/text.ts'
import { amendingRefusal, quoted, Refusal, unlessRefused } from '../../lib/refusal.ts'
import type { LeadingValue, UnnamedWords, ValueKind } from '../../values/kind.ts'
import { quantitiesIn } from '../../values/quantity.ts'
import type { Clock } from '../../values/types.ts'
import { namesDay, valuesIn } from '../../values/values.ts'
import { type Call, type Choice, defined, type Raw } from '../call.ts'
import type { Subcommand } from '../command.ts'
import type { Options } from '../option.ts'
import { offersOf } from '../refusals.ts'
import { noSuchOption } from '../subcommand.ts'
import { isSecondValue, isValueOf, longestValue, spotValues, takeSpots } from './spotted-values.ts'
import { type Label, labelsIn, type NamedValue, tokenize } from './tokenize.ts'
import { isSlip } from './typos.ts'

type Words = Pick<UnnamedWords, 'text' | 'given' | 'isTail'>

interface Grammar {
  readonly subcommand: Subcommand
  /** Its call without any value. */
  readonly bare: Call
  readonly clock: Clock
  /** Its options spot their values anywhere on the line, so they have no order and `readUnnamed` isn't used. */
  readonly spotsValues: boolean
  /** Throws a Refusal with the code `left-over` for a tail that is no value of the subcommand. */
  readUnnamed(words: Words): Call
  /** Whether a label that has an option's name is that option. */
  isOption(label: Label): boolean
  /** The words without a name are a text, which may look like anything. */
  readonly takesText: boolean
  /** The stored name that a text begins with. */
  leadingName(text: string): LeadingValue | undefined
}

/** A call, and the words of its line that are no value. */
export interface ParsedLine {
  readonly call: Call
  readonly left: string
}

/** A named value, and the words between it and the next option. */
interface Part {
  readonly name: string
  readonly value: string
  readonly tail: string
}

interface Line {
  readonly lead: string
  readonly parts: readonly Part[]
}

/** A value that a text has swallowed is at most so many words long: "30% of all users". */
const LONGEST_TAIL = 5
const LONGEST_LABEL = 75

/** Two values for one option. */
class Conflict extends Refusal {
  constructor(name: string, values: readonly string[], example: string | undefined) {
    const listed = listText(values.map((each) => quoted(each)))
    super('which', `That line has two values for “${name}”: ${listed}. Which one do you mean?`, example)
  }
}

const kindOf = (name: string, { subcommand }: Grammar): ValueKind<unknown> | undefined =>
  subcommand.options[name]?.kind
const isProse = (name: string, grammar: Grammar): boolean => kindOf(name, grammar)?.prose === true

/** The Refusal that `parse` throws, if any. */
function refusalOf(parse: () => unknown): Refusal | undefined {
  try {
    parse()
    return undefined
  } catch (error) {
    if (error instanceof Refusal) return error
    throw error
  }
}

/** Parses all that follows a subcommand's name. Throws a Refusal if that can't be read, or can be read in two ways. */
export function readNamedOptions(text: string, grammar: Grammar): ParsedLine {
  const all = labelsIn(text)
  const labels = all.filter((label) => kindOf(label.name, grammar) && grammar.isOption(label))
  try {
    if (grammar.spotsValues) return spottedCall(cutAtLabels(text, labels, grammar), grammar)
    const call = readInOrder(text, labels, grammar)
    for (const label of all) if (!kindOf(label.name, grammar)) refuseStray(label, text, call, grammar)
    return { call, left: '' }
  } catch (error) {
    if (!(error instanceof Conflict)) throw error
    const asText = labels.flatMap((label) => partOfText(label, text, labels, grammar) ?? [])
    throw error.offering([...error.choices, ...asText.slice(0, 1)])
  }
}

/** Cuts `api share=30% db failover` into the lead "api", and a part with the value "30%" and a tail. Asks if a value could end in two places. */
function cutAtLabels(text: string, labels: readonly Label[], grammar: Grammar): Line {
  const { lead, values } = tokenize(text, labels)
  const unquoted = [...values.keys()].filter((at) => !values[at]?.isQuoted)
  let line: Line = { lead, parts: values.map((value) => wholePart(value, grammar)) }
  for (const at of unquoted) line = cutAtSureEnd(line, at, grammar)
  const unclear: OtherEnd[] = []
  for (const at of unquoted) {
    const other = grammar.spotsValues ? endAfterFirstWord(line, at, grammar) : otherEnd(line, at, grammar)
    if (other?.isClear) line = { lead, parts: line.parts.with(at, other.shorter) }
    else if (other) unclear.push(other)
  }
  if (unclear[0]) throw askWhereValueEnds(line, unclear, grammar)
  return line
}

/** Reads a line whose unnamed values have an order. Asks if an option could be words of its text, as in "the kind=Deployment pods". */
function readInOrder(text: string, labels: readonly Label[], grammar: Grammar): Call {
  const call = callOf(cutAtLabels(text, labels, grammar), grammar)
  const { lead, values } = tokenize(text, labels)
  const misfit = grammar.takesText && lead !== '' ? values.find((value) => isMisfit(value, grammar)) : undefined
  const asText = misfit && partOfText(misfit.label, text, labels, grammar)
  if (!misfit || !asText) return call
  const written = `${text.slice(misfit.label.from, misfit.label.to)}${misfit.text}`
  throw new Refusal(
    'which',
    `Is ${quoted(written)} part of the text, or an option?`,
    grammar.subcommand.example,
  ).offering([asText, { label: 'An option', call }])
}

/** Turns a named value into a part that has all of its text. What follows its closing quote is its tail. */
function wholePart({ label: { name }, text, isQuoted, after }: NamedValue, grammar: Grammar): Part {
  // A comma before the next option is no part of a value, unless that's people's own words.
  if (!isProse(name, grammar) || grammar.spotsValues)
    return { name, value: isQuoted ? text : text.replace(/[,;]$/, ''), tail: after }
  // In `note="db" failed`, the quotes are a part of the note.
  const afterAsTail = after && unlessRefused(() => grammar.readUnnamed({ text: after, given: {}, isTail: true }))
  const textGoesOn = afterAsTail && afterAsTail.raw[name] === after
  return textGoesOn ? { name, value: `"${text}" ${after}`, tail: '' } : { name, value: text, tail: after }
}

/** The value of this option that a text begins with, if its kind can tell. */
function leadingValue(name: string, text: string, grammar: Grammar): LeadingValue | undefined {
  const option = grammar.subcommand.options[name]
  if (option?.kind.stored) return grammar.leadingName(text)
  if (!option?.kind.spot) return option?.kind.leading?.(text)
  const spotted = takeSpots({ [name]: option }, text, 'line', {}, true).raw[name]
  return spotted && text.startsWith(spotted) ? { text: spotted, isSure: true } : undefined
}

/** Whether an unquoted value is clearly none that its option takes, as in "kind=Deployment". */
function isMisfit({ label: { name }, text, isQuoted }: NamedValue, grammar: Grammar): boolean {
  const kind = kindOf(name, grammar)
  const knowsItsValues = (kind?.stored ?? kind?.leading) !== undefined
  return !isQuoted && knowsItsValues && !leadingValue(name, text, grammar)
}

/** Ends the value of the part `at` at the offset `end`. The words after that become its tail. */
function cutAt({ lead, parts }: Line, at: number, end: number): Line {
  const { name, value } = parts[at] as Part
  const tail = value.slice(end).replace(/^[\s,;]+/, '')
  return { lead, parts: parts.with(at, { name, value: value.slice(0, end).replace(/[\s,;]+$/, ''), tail }) }
}

/** Cuts "share=30% db failover" after "30%" if the kind is sure of that end, and the subcommand has a place for the other words. */
function cutAtSureEnd(line: Line, at: number, grammar: Grammar): Line {
  const { name, value } = line.parts[at] as Part
  if (!/\s/.test(value)) return line
  if (grammar.spotsValues)
    return cutAt(line, at, longestValue(name, value, grammar.subcommand.options, grammar.clock).length)
  const leading = leadingValue(name, value, grammar)
  if (!leading?.isSure || leading.text === value) return line
  const shorter = cutAt(line, at, leading.text.length)
  const kind = kindOf(name, grammar)
  // The subcommand would take the whole text without a word.
  if (kind?.anyWords && !kind.stored) return shorter
  const refusal = refusalOf(() => callOf(shorter, grammar))
  return refusal?.code === 'left-over' || refusal instanceof Conflict ? line : shorter
}

interface OtherEnd {
  readonly whole: Part
  readonly shorter: Part
  readonly call: Call
  /** The shorter value is meant, so there's no need to ask. */
  readonly isClear?: boolean
}

/** Tries "excluded=1h 30m" as "excluded=1h" and another value, "30m". Undefined unless that fills an option which the line lacks. */
function endAfterFirstWord(line: Line, at: number, grammar: Grammar): OtherEnd | undefined {
  const { options } = grammar.subcommand
  const whole = line.parts[at] as Part
  const end = whole.value.search(/\s/)
  if (end < 0) return undefined
  const cutOff = cutAt(line, at, end).parts[at] as Part
  const shorter = { ...cutOff, tail: `${cutOff.tail} ${whole.tail}`.trim() }
  const read = (parts: readonly Part[]): ParsedLine | undefined =>
    unlessRefused(() => spottedCall({ ...line, parts }, grammar))
  const asItStands = read(line.parts)
  const split = read(line.parts.with(at, shorter))
  if (!split || split.left.length > (asItStands?.left.length ?? 0)) return undefined
  const { call } = split
  const added = Object.keys(call.raw).filter(
    (name) => name !== whole.name && asItStands?.call.raw[name] === undefined,
  )
  const isReadable = (name: string): boolean =>
    isValueOf(options[name] as Options[string], call.raw[name] ?? '', grammar.clock)
  const [name] = added
  if (!name || ![whole.name, ...added].every(isReadable)) return undefined
  const isInOrder = quantitiesIn(line.lead).length > 0 && isSecondValue(shorter, { name, value: cutOff.tail })
  return { whole, shorter, call, isClear: !asItStands || isInOrder }
}

const LINKING_WORD = /\S (?:at|of|after|to|by|over|above|below|under|than|near) $/i

/** Whether a text ends in its only figure, and a word ties that to it: "disk at 95%", "timeout after 30s", "down for 47 minutes". */
function endsInOwnFigure(text: string): boolean {
  const [only, second] = valuesIn(text)
  if (!only || second || only.to < text.length || only.kind === 'range') return false
  // "19 Nov" and "30% of users" may be about the incident wherever they stand.
  if (namesDay(only) || only.kind === 'period' || / of /.test(text.slice(only.from))) return false
  const before = text.slice(0, only.from)
  return LINKING_WORD.test(before) || (only.kind === 'length' && /\S for $/i.test(before))
}

/** Tries "note=db failover 30%" as a shorter note and another value, "30%". Undefined unless that changes another option. */
function otherEnd(line: Line, at: number, grammar: Grammar): OtherEnd | undefined {
  const whole = line.parts[at] as Part
  const kind = kindOf(whole.name, grammar)
  // Only a free text of several words, with nothing after it, can have swallowed another value.
  if (!(kind?.anyWords || kind?.prose) || whole.tail !== '' || !/\s/.test(whole.value)) return undefined
  const leading = leadingValue(whole.name, whole.value, grammar)
  if (leading?.isSure && leading.text === whole.value) return undefined
  const asItStands = unlessRefused(() => callOf(line, grammar))?.raw ?? {}
  // A line that says nothing else probably has its times in the text.
  const hasOtherValues = Object.keys(asItStands).some((name) => name !== whole.name && !kindOf(name, grammar)?.stored)
  if (kind.prose && hasOtherValues && endsInOwnFigure(whole.value)) return undefined
  const spaces = grammar.takesText ? [] : [...whole.value.matchAll(/\s+/g)].slice(-LONGEST_TAIL)
  const cutsBeforeValues = spaces
    .map(({ index }) => cutAt(line, at, index))
    .filter(({ parts }) => valuesOnly((parts[at] as Part).tail, namedIn(line), grammar))
  const cutByKind = leading && leading.text !== whole.value ? [cutAt(line, at, leading.text.length)] : []
  for (const other of [...cutsBeforeValues, ...cutByKind]) {
    const call = unlessRefused(() => callOf(other, grammar))
    const addsValue = Object.entries(call?.raw ?? {}).some(
      ([name, value]) => name !== whole.name && value !== asItStands[name],
    )
    if (call && addsValue) return { whole, shorter: other.parts[at] as Part, call }
  }
  return undefined
}

/** Asks which option some words belong to, if a value without quotes could end in two places. */
function askWhereValueEnds(line: Line, unclear: readonly OtherEnd[], grammar: Grammar): Refusal {
  const [{ whole, shorter, call }, second] = unclear as [OtherEnd, ...OtherEnd[]]
  const { example } = grammar.subcommand
  if (second) {
    const names = listText(unclear.map((each) => `“${each.whole.name}”`))
    return new Refusal('which', `I can't tell where ${names} end. Put their values in quotes.`, example)
  }
  const asItStands = unlessRefused(() => callOf(line, grammar))
  const others = Object.keys(call.raw).filter(
    (name) => name !== whole.name && call.raw[name] !== asItStands?.raw[name],
  )
  const other = others.find((name) => !line.parts.some((part) => part.name === name)) ?? 'value'
  const question = `Does ${quoted(shorter.tail)} belong to “${whole.name}”, or to “${other}”? Quotes around a value tell me where it ends.`
  const labelOf = (name: string, value: string): string => cut(`${capitalized(name)}: ${value}`, LONGEST_LABEL)
  const choices = [{ label: labelOf(other, shorter.tail), call }]
  if (asItStands) choices.push({ label: labelOf(whole.name, whole.value), call: asItStands })
  return new Refusal('which', question, example).offering(choices)
}

const namedIn = ({ parts }: Line): Raw => defined(Object.fromEntries(parts.map(({ name, value }) => [name, value])))

/** Parses words that follow a named value, such as "30% 20m", into options. Undefined if any of them would be free text. */
function valuesOnly(text: string, given: Raw, grammar: Grammar): Raw | undefined {
  const { raw = {} } = unlessRefused(() => grammar.readUnnamed({ text, given, isTail: true })) ?? {}
  const names = Object.keys(raw)
  return names.length > 0 && !names.some((name) => isProse(name, grammar)) ? raw : undefined
}

/** The call for a subcommand whose values have no order: it takes the named ones, and spots the others among the remaining words. */
function spottedCall({ lead, parts }: Line, { subcommand, bare }: Grammar): ParsedLine {
  // A list may be given an item at a time.
  const lists = [...Map.groupBy(parts, ({ name }) => name)]
  const named = Object.fromEntries(lists.map(([name, items]) => [name, items.map(({ value }) => value).join(';')]))
  const { raw, left } = spotValues(subcommand, [lead, ...parts.map(({ tail }) => tail)].join(' '), named)
  return { call: { ...bare, raw }, left }
}

/** The call for a line whose values end where they're cut. Throws a Refusal. */
function callOf(line: Line, grammar: Grammar): Call {
  if (grammar.spotsValues) return spottedCall(line, grammar).call
  const { values, text } = sortTails(line, grammar)
  const given = Object.fromEntries(values)
  const isTail = !line.lead && line.parts.some(({ tail }) => tail)
  const complete = (call: Call): Call => mergeArguments(call, values, grammar)
  // A question of the subcommand's own reader keeps the named options, so that its answer completes the call.
  function keepingValues(refusal: Refusal): Refusal {
    const { choices, understood } = offersOf(refusal)
    const completed = choices.map(({ label, call }) => ({ label, call: complete(call) }))
    return refusal.offering(
      completed,
      understood && { call: { ...understood.call, raw: { ...understood.call.raw, ...given } } },
    )
  }
  return complete(amendingRefusal(() => grammar.readUnnamed({ text, given, isTail }), keepingValues))
}

/** Sorts the words after each named value. Those that only fill missing options ("30%") join `values`, and all others `text`. */
function sortTails(line: Line, grammar: Grammar): { values: [name: string, value: string][]; text: string } {
  const named = namedIn(line)
  const values = line.parts.flatMap(({ name, value }): [string, string][] => (value ? [[name, value]] : []))
  const tails = line.parts.map(({ tail }) => tail).filter(Boolean)
  const readLead = (): Call => grammar.readUnnamed({ text: line.lead, given: named, isTail: false })
  let given = { ...named, ...(tails.length > 0 && unlessRefused(readLead)?.raw) }
  const words = [line.lead]
  for (const tail of tails) {
    // Behind the lead's note, a value would only be more of that note.
    const tailValues = grammar.takesText ? undefined : valuesOnly(tail, given, grammar)
    if (tailValues && Object.keys(tailValues).every((name) => given[name] === undefined)) {
      values.push(...Object.entries(tailValues))
      given = { ...given, ...tailValues }
      continue
    }
    // Any other doubt may pass once the lead is read with the tail.
    const refusal = refusalOf(() => grammar.readUnnamed({ text: tail, given, isTail: true }))
    if (refusal?.code === 'left-over') throw refusal
    words.push(tail)
  }
  return { values, text: words.join(' ').trim() }
}

/** Adds values to a call. If an option then has two different ones, it throws a Conflict with a button for each. */
function mergeArguments(call: Call, values: readonly (readonly [string, string])[], { subcommand }: Grammar): Call {
  const all = [...Object.entries(call.raw), ...values]
  const raw = Object.fromEntries(all)
  const [disputed, alsoDisputed] = Object.keys(raw)
    .map((name) => ({ name, texts: [...new Set(all.flatMap(([option, text]) => (option === name ? text : [])))] }))
    .filter(({ texts }) => texts.length > 1)
  if (!disputed) return { ...call, raw }
  const { name, texts } = disputed
  const choices = texts.map((text) => ({
    label: cut(text, LONGEST_LABEL),
    call: { ...call, raw: { ...raw, [name]: text } },
  }))
  // A button can only settle one option.
  throw Object.assign(new Conflict(name, texts, subcommand.example), { choices: alsoDisputed ? [] : choices })
}

/** The button that takes a label such as "kind=" for words of the line's free text. Undefined if no text would have it. */
function partOfText(label: Label, text: string, labels: readonly Label[], grammar: Grammar): Choice | undefined {
  const otherLabels = labels.filter((other) => other !== label)
  const call = unlessRefused(() => readInOrder(text, otherLabels, grammar))
  const holdingOption = call && holderOf(label, text, call)
  return call && holdingOption !== undefined && holdsText(holdingOption, grammar)
    ? textChoice(holdingOption, call)
    : undefined
}

const holdsText = (name: string, grammar: Grammar): boolean => grammar.takesText || isProse(name, grammar)
const textChoice = (name: string, call: Call): Choice => ({
  label: `Part of the ${name === 'note' ? name : 'text'}`,
  call,
})

/** The option whose value has a label in it. */
const holderOf = ({ from, to }: Label, text: string, { raw }: Call): string | undefined =>
  Object.keys(raw).find((name) => raw[name]?.includes(text.slice(from, to)))

/** Throws a Refusal for a label that names no option, unless the subcommand has read it or it's clearly words of a text: "set retries=0". */
function refuseStray(label: Label, text: string, call: Call, grammar: Grammar): void {
  const { options, example } = grammar.subcommand
  const holdingOption = holderOf(label, text, call)
  if (holdingOption === undefined || label.isSpaced || !grammar.isOption(label)) return
  const isText = holdsText(holdingOption, grammar)
  // A note that is one word, such as "windw=28", is more likely a wrong option than a text.
  const isWholeNote = !grammar.takesText && /^\S+$/.test(call.raw[holdingOption] ?? '')
  const isMistyped = Object.keys(options).some((name) => isSlip(label.name, name))
  const looksLikeText = label.sign === ':' || (isText && !isWholeNote)
  if (looksLikeText && !isMistyped) return
  const [written = ''] = text.slice(label.from).split(/\s/, 1)
  const mayBeText = isText && call.raw[holdingOption]?.includes(written)
  throw noSuchOption(label.name, options, example).offering(mayBeText ? [textChoice(holdingOption, call)] : [])
}
