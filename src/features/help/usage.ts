// The usage of a command or a subcommand: what it does, and lines to try. It's all derived from the declarations.

import { type Command, findCommand, findSubcommand, isAskable } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { readExample } from '../../core/grammar/command-line.ts'
import { subcommandNamed, typedNames } from '../../core/grammar/subcommand-names.ts'
import { type Block, bold, code, compact, list, type Reply, spans, text } from '../../core/reply.ts'
import { unlessRefused } from '../../lib/refusal.ts'

const MOST_EXAMPLES = 8

/** The subcommand that an example runs: "log" for "/slo log 20m". Undefined if the line doesn't parse. */
const formOf = (line: string, { commands }: Context): string | undefined =>
  unlessRefused(() => readExample(line, commands))?.form

/** The "log" of "/slo log 20m". */
const secondWord = (line: string): string | undefined => line.split(' ')[1]

function usageReply(
  name: string,
  about: string,
  lines: readonly string[],
  { typed }: Context,
  footer?: Block,
): Reply {
  const examples = [...new Set(lines.map(typed))].slice(0, MOST_EXAMPLES).map((line) => spans(code(line)))
  return {
    private: true,
    blocks: compact([text(bold(name), `: ${about}. For example:`), list(examples), footer]),
    answer: { type: 'help' },
  }
}

/** Lists a command's subcommands under their jobs, each job with one example: "Decide: deploy, freeze. Try /slo deploy". */
function usageByJob({ name, about, subcommands, groups, usage = [] }: Command, { typed }: Context): Reply {
  const listed = Object.entries({ ...subcommands, ...groups }).filter(([, { job }]) => job)
  const rows = [...Map.groupBy(listed, ([, { job = '' }]) => job)].map(([job, members]) => {
    const names = members.map(([each]) => each)
    const [first = ''] = names
    const example = usage.find((line) => names.includes(secondWord(line) ?? '')) ?? subcommands[first]?.example
    return spans(bold(job), `: ${names.join(', ')}. Try `, code(typed(example ?? `/${name} ${first}`)))
  })
  return {
    private: true,
    blocks: [
      text(bold(name), `: ${about}. For an overview, type `, code(typed(`/${name}`))),
      list(rows),
      text('Each has its own help, as in ', code(typed(`/${name} ${listed[0]?.[0]} help`))),
    ],
    answer: { type: 'help' },
  }
}

/** The usage of a whole command: its examples, and the names of its subcommands. */
function commandUsage(command: Command, context: Context): Reply {
  if (Object.values(command.subcommands).some(({ job }) => job)) return usageByJob(command, context)
  const { name, about, usage, examples, usual } = command
  // Each subcommand gets an example before any gets a second.
  const bySubcommand = Map.groupBy(usage ? [] : examples, (line) => formOf(line, context))
  const firstOfEach = bySubcommand.values().flatMap((ofSubcommand) => ofSubcommand.slice(0, 1))
  const lines = usage ?? [...firstOfEach, ...examples]
  const names = typedNames(command).filter((each) => each !== usual)
  const line = `/${name} ${names[0]} help`
  const footer = text(`You can use ${names.join(', ')}. Each has its own help, as in `, code(context.typed(line)))
  return usageReply(name, about, lines, context, names[0] ? footer : undefined)
}

/** The usage for the word after a command, which may be a group, a subcommand or an alias. Undefined if it's none of those. */
function wordUsage(command: Command, word: string, context: Context): Reply | undefined {
  const { name, usage = [], examples, groups = {} } = command
  const title = `${name} ${word}`
  const allLines = [...usage, ...examples]
  const withWord = allLines.filter((line) => secondWord(line) === word)
  if (Object.hasOwn(groups, word)) return usageReply(title, groups[word]?.about ?? '', withWord, context)

  const form =
    formOf(withWord[0] ?? '', context) ?? subcommandNamed(command, word) ?? formOf(`/${title}`, context) ?? ''
  const subcommand = findSubcommand([command], { command: name, form })
  // Any unknown word parses as a value of the usual subcommand.
  if (!subcommand || (form === command.usual && word !== form)) return undefined
  const example = subcommand.example ?? (!subcommand.hidden && `/${name} ${form}`)
  const lines = compact([example, ...allLines]).filter((line) => formOf(line, context) === form)
  if (lines.length === 0) return undefined
  // The options are only listed under a subcommand's own name, and not under an alias.
  const options = word === form && isAskable(subcommand) ? Object.keys(subcommand.options) : []
  const footer = options.length > 1 ? text(`You can also give values by name: ${options.join(', ')}.`) : undefined
  return usageReply(title, subcommand.about, lines, context, footer)
}

/** The usage for words such as "slo" or "slo log". Undefined if they name no command. */
export function usageOf(words: string, context: Context): Reply | undefined {
  const [name = '', word] = words.toLowerCase().replace(/^\//, '').split(' ')
  const command = findCommand(context.commands, name)
  return command && ((word && wordUsage(command, word, context)) || commandUsage(command, context))
}
