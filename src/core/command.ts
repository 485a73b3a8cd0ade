// Declares, checks and finds commands. Their fields are described in generic/command.ts.

import { cachePerObject } from '../lib/runtime/recent.ts'
import type { ForeignCall, Raw } from './call.ts'
import type { Context } from './context.ts'
import type * as generic from './generic/command.ts'
import type { Options } from './option.ts'

export type { Brief, Effect, Overwrite } from './generic/command.ts'

export type Subcommand<O extends Options = Options> = generic.Subcommand<Context, O>
export type Command = generic.Command<Context>
export type Grammar = generic.Grammar<Context>

/** A command whose subcommands the compiler knows, for the calls that our own code makes. */
export type WithSubcommands<F> = Omit<Command, 'subcommands'> & { readonly subcommands: F }

export type Commands = readonly Command[]

const NAME = /^[a-z][a-z0-9-]{0,31}$/
const LONGEST_DESCRIPTION = 100

/** Checks what types can't: names, references between the parts, and that nothing is too long for a menu anywhere. */
export function command<F extends Command['subcommands']>(declared: WithSubcommands<F>): WithSubcommands<F> {
  const [fault] = commandFaults(declared)
  if (fault) throw new Error(`command ${declared.name}: ${fault}`)
  return declared
}

function* commandFaults({ name, about, usual, asked, examples, subcommands }: Command): Generator<string> {
  yield* menuFaults('', name, about)
  if (!(usual in subcommands)) yield `the usual subcommand "${usual}" is not declared`
  for (const subcommand of Object.keys(asked))
    if (!(subcommand in subcommands)) yield `sentences for "${subcommand}", which is not a subcommand`
  if (examples.length === 0) yield 'no example'
  for (const [subcommandName, subcommand] of Object.entries(subcommands))
    yield* subcommandFaults(subcommandName, subcommand)
}

function* subcommandFaults(subcommandName: string, subcommand: Subcommand): Generator<string> {
  yield* menuFaults(`subcommand "${subcommandName}": `, subcommandName, subcommand.about)
  const options = Object.entries(subcommand.options)
  if (options.filter(([, option]) => option.kind.rest).length > 1)
    yield `subcommand "${subcommandName}": two options take the rest`
  let isAfterOptional = false
  for (const [name, option] of options) {
    const where = `option "${name}" of "${subcommandName}": `
    yield* menuFaults(where, name, option.about)
    if (option.needed && isAfterOptional) yield `${where}needed options come first`
    if (!option.needed) isAfterOptional = true
  }
}

/** What a menu wouldn't accept in the name or the description of a command, a subcommand or an option. */
function* menuFaults(where: string, name: string, about: string): Generator<string> {
  if (!NAME.test(name)) yield `${where}a name is a lower-case word`
  if (about.length > LONGEST_DESCRIPTION) yield `${where}described in over ${LONGEST_DESCRIPTION} characters`
}

export const findCommand = (commands: Commands, wanted: string): Command | undefined =>
  commands.find(({ name }) => name === wanted)

export function findSubcommand(commands: Commands, call: Omit<ForeignCall, 'raw'>): Subcommand | undefined {
  const found = findCommand(commands, call.command)
  return found && Object.hasOwn(found.subcommands, call.form) ? found.subcommands[call.form] : undefined
}

/**
 * A subcommand's options, and those of its buttons' own (its plumbing) that these arguments use. So a refusal that lists the options
 * names no other plumbing.
 */
export function optionsFor({ options, plumbing }: Pick<Subcommand, 'options' | 'plumbing'>, raw: Raw): Options {
  if (!plumbing) return options
  const used = Object.entries(plumbing).filter(([name]) => Object.hasOwn(raw, name))
  return { ...options, ...Object.fromEntries(used) }
}

export function findOption(commands: Commands, call: ForeignCall, name: string): Options[string] | undefined {
  const subcommand = findSubcommand(commands, call)
  return subcommand?.options[name] ?? subcommand?.plumbing?.[name]
}

export const isCalculation = (commands: Commands, call: ForeignCall): boolean =>
  findCommand(commands, call.command)?.calculates === true

/** Whether a call changes what others see, or the asker's own data. */
export function isWrite(commands: Commands, call: ForeignCall): boolean {
  const subcommand = findSubcommand(commands, call)
  return subcommand?.changes ?? Object.keys(call.raw).some((name) => subcommand?.options[name]?.needsPress)
}

/** Whether people may ask for it, in their own words or as a call. */
export const isAskable = ({ hidden = 'askable' }: Subcommand): boolean => hidden === 'askable'

/** The subcommands that menus and help list. */
export const shownSubcommands = cachePerObject((declared: Command): readonly [string, Subcommand][] =>
  Object.entries(declared.subcommands).filter(([, each]) => !each.hidden),
)

/** The shown subcommands, and then the hidden ones that help lists under a `job` anyway. */
export const listedSubcommands = (declared: Command): [string, Subcommand][] => [
  ...shownSubcommands(declared),
  ...Object.entries(declared.subcommands).filter(([, { hidden, job }]) => hidden === 'askable' && job),
]

export interface Menu {
  /** The command's name, and then "slo-more", "slo-more-2" and so on. */
  readonly name: string
  readonly subcommands: readonly [string, Subcommand][]
}

export const MENU_SIZE = 25

/** Spreads a command's subcommands over menus of at most 25, such as "slo" and "slo-more". If an option picks them, one menu has all. */
export function menusOf(declared: Command): [Menu, ...Menu[]] {
  const listed = listedSubcommands(declared)
  const fitting = Math.min(shownSubcommands(declared).length, MENU_SIZE)
  const inFirst = declared.picks === undefined ? fitting : listed.length
  const menus: [Menu, ...Menu[]] = [{ name: declared.name, subcommands: listed.slice(0, inFirst) }]
  for (let start = inFirst; start < listed.length; start += MENU_SIZE) {
    const name = menus.length === 1 ? `${declared.name}-more` : `${declared.name}-more-${menus.length}`
    menus.push({ name, subcommands: listed.slice(start, start + MENU_SIZE) })
  }
  return menus
}

/** Whether a command's menu lists several subcommands, and doesn't pick them by an option. */
export const hasSubcommands = (declared: Command): boolean =>
  shownSubcommands(declared).length > 1 && declared.picks === undefined
/** The option for all values of a subcommand that is chosen by an option. */
export const VALUES = 'values'
