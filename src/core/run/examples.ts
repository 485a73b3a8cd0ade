// Works with the example lines of commands: writes one in the platform's notation, and finds the calculators of a concept.
//
// "/budget 99.9 30d 47m" is the plain notation, and "/budget left target:99.9 window:30d outages:47m" the named one.

import { LRUCache } from 'lru-cache'
import { ANY_TIME } from '../../values/time.ts'
import type { Notation } from '../asker.ts'
import { type Call, homeCall } from '../call.ts'
import {
  type Command,
  type Commands,
  findCommand,
  findSubcommand,
  type Grammar,
  hasSubcommands,
  menusOf,
  shownSubcommands,
  VALUES,
} from '../command.ts'
import type { Context } from '../context.ts'
import { helpCall, splitCommand } from '../grammar/aliases.ts'
import { menuName, readExample, readLine } from '../grammar/command-line.ts'
import { readValues } from '../grammar/subcommand-values.ts'
import { compact } from '../reply.ts'

/** How many lines are cached. The same examples come up again and again, mostly in help. */
const REMEMBERED = 300

/** Returns a function that writes a command line in a notation. Text that isn't a command stays as it is. */
export function createNotation(commands: Commands, prefix: string): (line: string, notation?: Notation) => string {
  const grammar = { commands, prefix }
  const cache = new LRUCache<string, string>({ max: REMEMBERED })
  return (line, notation = 'plain') => {
    if (notation === 'plain') return plainLine(line, grammar)
    const written = cache.get(line) ?? namedLine(line, grammar) ?? plainLine(line, grammar)
    cache.set(line, written)
    return written
  }
}

/** Gives a line's command the operator's prefix. Any other text stays as it is. */
function plainLine(line: string, { commands, prefix }: Grammar): string {
  return line.replace(/^\/([a-z0-9-]+)/, (whole, name: string) =>
    findCommand(commands, name) ? `/${menuName(name, prefix)}` : whole,
  )
}

/** Writes a line with named options. Undefined if it can't be read. */
function namedLine(line: string, grammar: Grammar): string | undefined {
  if (!line.startsWith('/')) return undefined
  try {
    const call = callInMenu(line, grammar.commands)
    return call && writeNamed(call, line, grammar)
  } catch {
    return undefined
  }
}

/** The call that somebody would pick from a menu in place of this line. */
function callInMenu(line: string, commands: Commands): Call | undefined {
  const split = splitCommand(line, commands, '')
  // A menu only has the home command's help.
  const words = split && helpCall(split)?.raw.call
  if (words) return homeCall('help', { words })
  if (split && hasSubcommands(split.command)) return readExample(line, commands)
  // The verbs of a command without subcommands go into its first option.
  return readLine(line, commands, '')?.call
}

/** Writes a call as a menu has it, such as "/budget left target:99.9". Undefined if no menu has its subcommand. */
function writeNamed(call: Call, line: string, { commands, prefix }: Grammar): string | undefined {
  const command = findCommand(commands, call.command)
  const subcommand = findSubcommand(commands, call)
  if (!command || !subcommand) return undefined
  const menu = menusOf(command).find(({ subcommands }) => subcommands.some(([name]) => name === call.form))
  if (!menu) return undefined

  const head = `/${menuName(menu.name, prefix)}`
  if (command.picks !== undefined) {
    const values = line.replace(/^\S+\s*\S*\s*/, '')
    return compact([head, `${command.picks}:${call.form}`, values && `${VALUES}:${values}`]).join(' ')
  }
  const options = Object.entries(subcommand.options).flatMap(([option, { none }]) => {
    const value = call.raw[option] ?? none
    if (value === undefined) return []
    // The value of the option "until" may be "until 2027-01-07", so the repeated name is dropped.
    const repeatedName = new RegExp(`^${option} | ${option}$`)
    return `${option}:${value.replace(repeatedName, '')}`
  })
  return compact([head, hasSubcommands(command) && call.form, ...options]).join(' ')
}

type Worked = ReturnType<Context['worked']>

/** Returns a function that lists a concept's calculators, each with the call of its example. A list is built on first use. */
export function createWorked(commands: Commands): Context['worked'] {
  const cache = new Map<string, Worked>()
  return (concept) =>
    cache.getOrInsertComputed(concept, () => commands.flatMap((command) => calculatorsOf(concept, command)))
}

/** The subcommands of one command that calculate this concept, each with a label and the call of its example. */
function calculatorsOf(concept: string, command: Command): Worked {
  return shownSubcommands(command).flatMap(([name, { explains, example }]) => {
    if (explains !== concept || example === undefined) return []
    const label = command.picks === undefined ? `${command.name} ${name}` : name.replaceAll('-', ' ')
    const { call } = readValues(command, name, exampleValues(example, name), { saved: [], clock: ANY_TIME })
    return { name: label, call }
  })
}

/** Strips the names of the command and the subcommand from an example line. */
function exampleValues(example: string, form: string): string {
  const rest = example.replace(/^\/\S+\s*/, '')
  return rest.startsWith(`${form} `) ? rest.slice(form.length + 1) : rest
}
