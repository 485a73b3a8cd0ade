// Reads what follows a subcommand's name into its call, by what the subcommand declares.

import { amendingRefusal, quoted, Refusal } from '../../lib/refusal.ts'
import type { Taken, UnnamedWords } from '../../values/kind.ts'
import { asCall, type Call, defined, type Raw, withArguments } from '../call.ts'
import { type Command, type Commands, findSubcommand, type Subcommand } from '../command.ts'
import type { Options } from '../option.ts'
import { offersOf } from '../refusals.ts'
import { type ParsedLine, readNamedOptions } from './named-options.ts'
import { leadingName } from './saved-names.ts'
import { type Label, labelsIn, tokenize } from './tokenize.ts'

/** What a line's values are read against. */
export type Setting = Pick<UnnamedWords, 'saved' | 'clock'>

/** Throws a Refusal if the values can't be read, or can be read in two ways. */
export function readValues(command: Command, form: string, values: string, setting: Setting): ParsedLine {
  const subcommand = command.subcommands[form] as Subcommand
  const bare = asCall({ command: command.name, form, raw: {} })
  const parse = (): ParsedLine =>
    readNamedOptions(values, {
      subcommand,
      bare,
      clock: setting.clock,
      // A saved name could be any word, so it has to have its place.
      spotsValues: !subcommand.unnamed && !command.names,
      takesText: subcommand.takesText === true,
      isOption: (label) => isOption(label, values, subcommand),
      leadingName: (text) => leadingName(text, setting.saved),
      readUnnamed: (words) => readUnnamed(bare, subcommand, { ...words, ...setting }),
    })
  return amendingRefusal(parse, (refusal) => {
    // The choices become buttons, and two people may press the same one.
    const choices = offersOf(refusal).choices.map(({ label, call }) => ({
      label,
      call: skippingRepeat(call, command),
    }))
    return refusal.offering(choices, refusal.understood)
  })
}

/** Marks a call so that a second press of its button does nothing, if its subcommand supports that. */
const skippingRepeat = (call: Call, { subcommands }: Command): Call =>
  subcommands[call.form]?.plumbing?.once ? withArguments(call, { once: 'yes' }) : call

function readUnnamed(bare: Call, subcommand: Subcommand, all: UnnamedWords): Call {
  const { unnamed, options, example } = subcommand
  if (!unnamed && all.text !== '') throw noPlaceFor(all.text, example)
  const [whose, words] = takeWhose(all, subcommand)
  const call =
    typeof unnamed === 'function' ? unnamed(words) : { ...bare, raw: valuesInOrder(unnamed ?? [], options, words) }
  return withArguments(call, whose)
}

const NUMBER_ON = /^(#?\d+) on (.+)/is

/** Takes the SLO's name out of "#2 on search", which is how replies call things. Returns it as an option, and the remaining words. */
function takeWhose(
  words: UnnamedWords,
  { options, takesText }: Subcommand,
): readonly [whose: Raw, rest: UnnamedWords] {
  const isNumbered = !takesText && Object.values(options).some(({ kind }) => kind.ofStored)
  const option = Object.keys(options).find((name) => options[name]?.kind.stored)
  const [, number, rest = ''] = NUMBER_ON.exec(words.text) ?? []
  const name = leadingName(rest, words.saved)?.text
  if (!isNumbered || !option || !name) return [{}, words]
  return [{ [option]: name }, { ...words, text: `${number}${rest.slice(name.length)}` }]
}

export const beginsWithOption = (values: string, options: Options): boolean =>
  labelsIn(values).some(({ from, name }) => from === 0 && Object.hasOwn(options, name))

/** Whether a label with an option's name is that option. With a space after its colon, it's usually words of a text: "severity: high". */
function isOption(label: Label, values: string, subcommand: Subcommand): boolean {
  const { options } = subcommand
  const [only, other] = Object.values(options)
  const takesText = subcommand.takesText || (only?.kind.rest && !other && !subcommand.unnamed)
  const declared = subcommand.isOption?.(label, values)
  if (declared !== undefined) return declared
  if (label.isSpaced || !takesText) return !label.isSpaced
  const isPasted = values.slice(0, label.from).trim().includes('\n') && !beginsWithOption(values, options)
  return !isPasted && (label.from === 0 || Object.keys(options).length > 1)
}

/** The call with each option apart, if a menu has put others into the text of one: "99.9 window:30d". */
export function splitMerged(call: Call, commands: Commands): Call {
  const options = findSubcommand(commands, call)?.options ?? {}
  if (Object.keys(options).length < 2) return call
  const raw = Object.entries(call.raw).flatMap(([name, text]) => {
    const labels = labelsIn(text).filter((label) => Object.hasOwn(options, label.name) && !label.isSpaced)
    if (labels.length === 0) return [[name, text]]
    const { lead, values } = tokenize(text, labels)
    const unnamed = [lead, ...values.map(({ after }) => after)].join(' ').trim()
    return [[name, unnamed], ...values.map((value) => [value.label.name, value.text.replace(/[,;]$/, '')])]
  })
  return { ...call, raw: Object.fromEntries(raw) }
}

export const noPlaceFor = (text: string, example?: string): Refusal =>
  new Refusal('left-over', `I don't know what ${quoted(text)} means here. Leave it out, or name its option.`, example)

/** Reads "checkout last month" as a name and a period. Throws a Refusal if words are left over. */
export function valuesInOrder(order: readonly string[], options: Options, words: UnnamedWords): Raw {
  const raw: Record<string, string | undefined> = {}
  let { text } = words
  for (const [at, name] of order.entries()) {
    const take = options[name]?.kind.takeUnnamed ?? takeWordOrAll
    const [value, rest] = take({ ...words, text }, order.slice(at + 1))
    raw[name] = value
    text = rest
  }
  if (text !== '') throw noPlaceFor(text)
  return defined(raw)
}

function takeWordOrAll({ text }: UnnamedWords, later: readonly string[]): Taken {
  const [word = ''] = later.length > 0 ? text.split(/\s/, 1) : [text]
  return [word, text.slice(word.length).trim()]
}
