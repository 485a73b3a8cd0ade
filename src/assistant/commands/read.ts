// Reads one of the assistant's command lines into a call, or into a request for a command's options.

import { asCall, type Call } from '../../core/call.ts'
import { findCommand, findSubcommand, type Subcommand } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { splitCommand } from '../../core/grammar/aliases.ts'
import { labelsIn, tokenize } from '../../core/grammar/tokenize.ts'
import { compact } from '../../core/reply.ts'
import { cleanCall, pinCall } from '../../core/run/dispatch.ts'
import { parseLine, readAlias } from '../../core/run/request.ts'
import { LONGEST_TEXT } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { unlistedForms } from '../prompt.ts'

interface Head {
  readonly call: Call
  readonly subcommand: Subcommand
  readonly rest: string
}

/** Undefined unless the line begins with a subcommand that the assistant may use. */
function headOf(line: string, { commands }: Context): Head | undefined {
  const [, command = '', second = '', rest = ''] = /^\/(\S+)\s*(\S*)\s*(.*)/s.exec(line) ?? []
  const isUsual = second === 'help' && rest === ''
  const call = asCall({ command, form: isUsual ? (findCommand(commands, command)?.usual ?? '') : second, raw: {} })
  const subcommand = findSubcommand(commands, call)
  return subcommand?.assistant && { call, subcommand, rest: isUsual ? second : rest }
}

function optionsText({ about, options, example }: Subcommand): string {
  const lines = Object.entries(options).map(
    ([name, option]) => `${name}=${option.needed ? ' (needed)' : ''} ${option.about}`,
  )
  return compact([about, ...lines, example]).join('\n')
}

/** Undefined unless the line asks for help. */
export function helpFor(line: string, context: Context): string | undefined {
  const head = headOf(line, context)
  const command = context.commands.find(({ name }) => line === `/${name} help`)
  const unlisted = command ? unlistedForms(command) : []
  const texts = compact([
    head?.rest === 'help' && optionsText(head.subcommand),
    unlisted.length > 0 && `/${command?.name} ${unlisted.join('|')}`,
  ])
  return texts.join('\n') || undefined
}

/** Whether a line would change something, even if its values can't be read. */
export function isChange(line: string, context: Context): boolean {
  const kind = headOf(line, context)?.subcommand.assistant?.kind
  return kind === 'edit' || kind === 'ask'
}

/** A line whose values all have their names is that very call, even if people can't type its subcommand. */
function namedCall({ call, subcommand, rest }: Head): Call | undefined {
  const labels = labelsIn(rest).filter(({ sign }) => sign === '=')
  const { lead, values } = tokenize(rest, labels)
  if (lead !== '' || !values.every(({ label, after }) => after === '' && Object.hasOwn(subcommand.options, label.name)))
    return undefined
  return { ...call, raw: Object.fromEntries(values.map(({ label, text }) => [label.name, text])) }
}

async function typedCall(line: string, context: Context): Promise<Call> {
  const split = splitCommand(line, context.commands, '')
  const read = split && ((await readAlias(split, context)) ?? (await parseLine(line, context)))
  if (!read) throw new Refusal('unknown-command', "That isn't one of the commands.")
  if (read.ask && read.ask.code !== 'confirm') throw read.ask
  if (read.unread?.length)
    throw new Refusal('not-understood', `I can't use ${read.unread.join(', ')}. Name each value.`)
  return read.call
}

/** Throws a Refusal if it can't be read. */
export async function readLine(line: string, context: Context): Promise<Call> {
  if (line.length > LONGEST_TEXT) throw new Refusal('over-limit', "That's too long.")
  const head = headOf(line, context)
  const call = (head && namedCall(head)) ?? (await typedCall(line, context))
  // A typed line takes the name of a subcommand that it doesn't know for a value of the usual one.
  if (head && call.form !== head.call.form && call.form === findCommand(context.commands, call.command)?.usual)
    throw new Refusal('not-understood', `Name each value.\n${optionsText(head.subcommand)}`)
  return pinCall(cleanCall(call), context)
}
