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

/** Splits "/slo edit 3 end=14:55" into its subcommand and the rest. Undefined unless the assistant may use that subcommand. */
function parseHead(line: string, { commands }: Context): Head | undefined {
  const [, command = '', second = '', rest = ''] = /^\/(\S+)\s*(\S*)\s*(.*)/s.exec(line) ?? []
  const isBareHelp = second === 'help' && rest === ''
  const call = asCall({ command, form: isBareHelp ? (findCommand(commands, command)?.usual ?? '') : second, raw: {} })
  const subcommand = findSubcommand(commands, call)
  return subcommand?.assistant && { call, subcommand, rest: isBareHelp ? second : rest }
}

function optionsText({ about, options, example }: Subcommand): string {
  const lines = Object.entries(options).map(
    ([name, option]) => `${name}=${option.needed ? ' (needed)' : ''} ${option.about}`,
  )
  return compact([about, ...lines, example]).join('\n')
}

/** The options for a line such as "/slo edit help", and the unlisted subcommands for "/slo help". Otherwise undefined. */
export function helpFor(line: string, context: Context): string | undefined {
  const head = parseHead(line, context)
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
  const kind = parseHead(line, context)?.subcommand.assistant?.kind
  return kind === 'edit' || kind === 'ask'
}

/** The call for a line whose values all have their names, even if people can't type its subcommand. Otherwise undefined. */
function namedCall({ call, subcommand, rest }: Head): Call | undefined {
  const labels = labelsIn(rest).filter(({ sign }) => sign === '=')
  const { lead, values } = tokenize(rest, labels)
  const areOptions = values.every(({ label, after }) => after === '' && Object.hasOwn(subcommand.options, label.name))
  if (lead !== '' || !areOptions) return undefined
  return { ...call, raw: Object.fromEntries(values.map(({ label, text }) => [label.name, text])) }
}

async function typedCall(line: string, context: Context): Promise<Call> {
  const split = splitCommand(line, context.commands, '')
  const parsed = split && ((await readAlias(split, context)) ?? (await parseLine(line, context)))
  if (!parsed) throw new Refusal('unknown-command', "That isn't one of the commands.")
  if (parsed.ask && parsed.ask.code !== 'confirm') throw parsed.ask
  if (parsed.unread?.length)
    throw new Refusal('not-understood', `I can't use ${parsed.unread.join(', ')}. Name each value.`)
  return parsed.call
}

/** Parses one of the model's command lines into a call. Throws a Refusal if it can't. */
export async function readLine(line: string, context: Context): Promise<Call> {
  if (line.length > LONGEST_TEXT) throw new Refusal('over-limit', "That's too long.")
  const head = parseHead(line, context)
  const call = (head && namedCall(head)) ?? (await typedCall(line, context))
  // A typed line takes the name of a subcommand that it doesn't know for a value of the usual one.
  if (head && call.form !== head.call.form && call.form === findCommand(context.commands, call.command)?.usual)
    throw new Refusal('not-understood', `Name each value.\n${optionsText(head.subcommand)}`)
  return pinCall(cleanCall(call), context)
}
