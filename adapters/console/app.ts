// The console adapter: Nines in a terminal. This file is its prompt, with history, completion, and buttons by number.
//
//   nines> /concept cap
//
// ask.ts answers one question from the command line, and json-lines.ts answers scripts, for which history.ts stands in for a platform.

import { createInterface } from 'node:readline'
import { Readable } from 'node:stream'
import type { Bot, Outcome } from '../../src/core/bot.ts'
import { asCall } from '../../src/core/call.ts'
import { type Command, findCommand } from '../../src/core/command.ts'
import type { Input } from '../../src/core/input.ts'
import { CARD_KEY, PROMPT_THREAD } from '../../src/core/platform/adapter.ts'
import {
  type Block,
  type BlockOf,
  type Button,
  compact,
  type Field,
  formOf,
  type Reply,
  START_FORM,
  text as textBlock,
} from '../../src/core/reply.ts'
import { hasMention } from '../../src/lib/format/mentions.ts'
import { operator, typedInput } from './receive.ts'
import { render, saveGraphs, terminalOf } from './render.ts'
import type { Outbox } from './send.ts'

/** Silence suits a chat, but at a prompt it looks like a fault. */
const NO_ANSWER = 'I have no answer to that. Type "help" to see what I can do.'

// These ask the terminal to mark where a paste starts and ends, and to stop that.
const MARK_PASTES = '\u001b[?2004h'
const STOP_MARKING = '\u001b[?2004l'

const KEYS =
  'Type a number to press a button, or /new for a new conversation. Tab completes, and exit or Ctrl-D quits.'
const LEAVING = ['exit', 'quit', '/exit', '/quit']

/**
 * The words that the prompt opens with.
 * @param isResumed the thread has numbers or a review from an earlier run
 */
export const usualGreeting = (bot: Bot, isResumed = false): readonly Block[] =>
  compact([
    textBlock(
      `Hi! Tell me about an incident in your own words, as in "checkout had an outage at 09:10". Or try "we were down 47 minutes, SLO 99.9 over 30 days" or ${bot.typed('/concept cap')}.`,
    ),
    isResumed &&
      textBlock("We're going on with your last thread, so its numbers still count. Type /new to begin another."),
  ])

/**
 * Runs the prompt until "exit", or until the input has ended and all its lines are answered. Resolves to the number of lines. Without a terminal as
 * input there is no prompt, and no greeting unless one is given.
 */
export async function runPrompt(
  bot: Bot,
  input: NodeJS.ReadStream,
  output: NodeJS.WriteStream,
  outbox: Outbox,
  greeting = input.isTTY ? usualGreeting(bot) : [],
): Promise<number> {
  const reader = createLineReader(input, output, (line) => complete(bot, line))
  const chat = createChat(bot, reader, output, outbox)
  const prompt = terminalOf(output).colour ? '\u001b[1mnines>\u001b[0m ' : 'nines> '
  if (greeting.length > 0) chat.say([...greeting, textBlock(KEYS)])
  let isAnswering = false
  outbox.onPost(() => {
    if (!isAnswering && chat.showPosts()) reader.prompt(prompt)
  })
  for (;;) {
    reader.prompt(prompt)
    const line = (await reader.next())?.trim()
    if (line === undefined) return reader.count()
    if (LEAVING.includes(line.toLowerCase())) {
      reader.close()
      return reader.count()
    }
    isAnswering = true
    if (line !== '') await chat.answerLine(line)
    isAnswering = false
  }
}

/** Reads what is typed, a line at a time. The line breaks of a paste don't send anything, so a timeline is one message. */
function createLineReader(
  input: NodeJS.ReadStream,
  output: NodeJS.WriteStream,
  completer: (line: string) => Completion,
) {
  const isInteractive = input.isTTY === true
  const readline = createInterface({
    input,
    output,
    terminal: isInteractive && output.isTTY === true,
    historySize: 200,
    removeHistoryDuplicates: true,
    completer,
  })
  const messages = new Readable({ objectMode: true, read() {} })
  const lines = messages[Symbol.asyncIterator]()
  let isPasting = false
  const gathered: string[] = []
  input.on('keypress', (_, key?: { name?: string }) => {
    if (key?.name?.startsWith('paste-')) isPasting = key.name === 'paste-start'
  })
  readline.on('line', (line) => {
    gathered.push(line)
    if (!isPasting) messages.push(gathered.splice(0).join('\n'))
  })
  let hasEnded = false
  readline.once('close', () => {
    hasEnded = true
    messages.push(null)
    if (readline.terminal) output.write(STOP_MARKING)
  })
  let count = 0

  return {
    isInteractive,
    count: () => count,
    close: () => readline.close(),
    prompt(text: string): void {
      // The input may have ended while its last lines are still being answered. Then nobody is there to be prompted.
      if (hasEnded || !isInteractive) return
      // At every prompt, because the shell turns it off after Ctrl-Z.
      if (readline.terminal) output.write(MARK_PASTES)
      readline.setPrompt(text)
      readline.prompt()
    },
    /** Undefined once the input has ended. */
    async next(): Promise<string | undefined> {
      const { value, done } = await lines.next()
      if (done) return undefined
      count++
      return value
    },
  }
}

/** The operator's conversation with the bot: sends lines, shows replies and posts, and fills in forms by prompts. */
function createChat(
  bot: Bot,
  reader: ReturnType<typeof createLineReader>,
  output: NodeJS.WriteStream,
  outbox: Outbox,
) {
  const terminal = terminalOf(output)
  const { isInteractive } = reader
  /** The buttons that were shown last: a number presses one of them. */
  let shownButtons: readonly Button[] = []

  function show(reply: Reply): void {
    const { text, buttons } = render(reply, terminal)
    shownButtons = buttons
    output.write(`\n${text}\n\n`)
  }
  const say = (blocks: readonly Block[]): void => show({ blocks, answer: { type: 'help' } })

  /** Shows what the bot has posted by itself since the last call. Returns whether there was anything. */
  function showPosts(): boolean {
    // A card would take the numbers of a question's buttons while somebody is answering it. It's shown on request.
    const posts = outbox.take().posts.filter(({ key }) => !key.startsWith(CARD_KEY))
    for (const { reply } of posts) show(reply)
    return posts.length > 0
  }

  const send = (input: Input): Promise<Outcome> =>
    bot.answer(input, { ...operator(Temporal.Now.instant()), conversation: { id: PROMPT_THREAD } })
  const answer = async (input: Input): Promise<void> => showAnswer((await send(input)).reply, 'press' in input)
  const showCard = (): Promise<void> => answer({ say: 'show the review' })

  /** Shows a reply, and then whatever follows from it: its form, a review's card, and new posts. */
  async function showAnswer(reply: Reply, isAfterPress: boolean): Promise<void> {
    const form = formOf(reply)
    // A chat can only open a form after a press. Here, a reply that is nothing but a form opens at once.
    const opensAtOnce = form && isInteractive && reply.blocks.length === 1
    if (opensAtOnce) say([textBlock(form.about, ' Enter skips a field.')])
    else if (isInteractive && reply.answer.type === 'quiet') say([textBlock(NO_ANSWER)])
    else show(await saveGraphs(reply))
    if (form && (opensAtOnce || isAfterPress)) await fillIn(form)
    // A chat posts a review's card by itself and edits it, which a terminal can't. So it's shown when a review is opened.
    if (Reflect.get(reply.answer, 'part') === 'start') await showCard()
    showPosts()
  }

  /** Resolves to what was typed for a field, or to undefined if the form is given up. */
  async function askFor(field: Field): Promise<string | undefined> {
    output.write(textAbove(field))
    reader.prompt(promptFor(field))
    const typed = await reader.next()
    // Whoever has asked to start a review may paste its timeline next.
    if (field.long || !typed?.trim().includes('\n')) return typed
    await answer({ say: typed })
    return undefined
  }

  /** Asks for each field of a form in turn, and sends the form unless all of them are empty. */
  async function fillIn(form: BlockOf<'form'>): Promise<void> {
    const values: Record<string, string> = {}
    for (const field of form.fields) {
      const typed = await askFor(field)
      if (typed === undefined) return
      values[field.name] = typedValue(field, typed)
    }
    if (Object.values(values).some((value) => value.trim() !== '')) await submit(form, values)
  }

  /** Sends a form, and asks again for a field that the bot refuses. */
  async function submit(form: BlockOf<'form'>, values: Record<string, string>): Promise<void> {
    const { reply, wrong } = await send({ fill: form.submit, values })
    // A script's next line isn't meant for the field.
    const field = isInteractive && form.fields.find(({ name }) => name === wrong?.field)
    if (!wrong || !field) {
      await showAnswer(reply, false)
      if (form.title === START_FORM && reply.answer.type !== 'refusal') await showCard()
      return
    }
    say([textBlock(wrong.message, ' Enter cancels.')])
    const typed = await askFor({ ...field, value: '' })
    if (typed?.trim()) await submit(form, { ...values, [field.name]: typedValue(field, typed) })
  }

  /** Presses the button with that number if the line is one, such as "2". Sends any other line as a message. */
  function answerLine(line: string): Promise<void> {
    const button = /^\d{1,2}$/.test(line) ? shownButtons[Number(line) - 1] : undefined
    return answer(button ? { press: button.token, on: 'private' } : typedInput(line))
  }

  return { say, showPosts, answerLine }
}

const isLong = (value: string): boolean => value.includes('\n') || value.length > 60

/** What is printed above a field's prompt: its numbered options, or a value that's too long for the prompt. */
function textAbove({ value = '', options = [] }: Field): string {
  if (options.length === 0) return isLong(value) ? `${value}\n` : ''
  return options.map(({ label, about }, at) => `  ${at + 1}. ${label}${about ? ` (${about})` : ''}\n`).join('')
}

/** Such as "Title [Checkout was down]: ", with what the field holds in brackets. */
function promptFor(field: Field): string {
  const label = field.picks === 'ticks' ? `${field.label}, by number` : field.label
  const current = describeValue(field)
  if (current) return `${label} [${current}]: `
  return field.placeholder ? `${label} (such as ${field.placeholder}): ` : `${label}: `
}

/** What a prompt shows of a field's current value: a short text itself, or the numbers of the chosen options, as in "1 3". */
function describeValue({ value = '', options = [] }: Field): string {
  if (options.length === 0) return isLong(value) || hasMention(value) ? 'Enter keeps it' : value
  return options.flatMap((option, at) => (value.split(';').includes(option.value) ? at + 1 : [])).join(' ')
}

/** The value that a typed line gives a field. Enter keeps what it holds, "-" empties it, and "1 3" picks two options. */
function typedValue({ value = '', options }: Field, typed: string): string {
  const line = typed.trim()
  if (line === '') return value
  if (line === '-') return ''
  if (!options || !/^[\d, ]+$/.test(line)) return line
  return (line.match(/\d+/g) ?? []).map((number) => options[Number(number) - 1]?.value ?? number).join(';')
}

/** The candidates, and the text that one of them would replace. */
type Completion = [string[], string]

/** Completes the name of a command, or what follows it. A line without a command is completed as a term. */
function complete(bot: Bot, line: string): Completion {
  const [, slash = '', firstWord = '', afterCommand] = /^(\/?)(\S*)(?:\s+([\s\S]*))?$/.exec(line) ?? []
  const nameOf = ({ name }: Command): string => bot.typed(`/${name}`)
  const command = bot.commands.find((each) => nameOf(each) === `/${firstWord}`)
  if (command && afterCommand !== undefined) return completeWithin(bot, command, afterCommand)
  const names = bot.commands.map(nameOf).filter((name) => name.startsWith(`/${firstWord}`))
  if (slash !== '' || names.length > 0) return [names.map((name) => `${name} `), line]
  const concept = findCommand(bot.commands, 'concept')
  return concept ? completeWithin(bot, concept, line) : [[], line]
}

/** Completes the name of a subcommand, or the value of the option that takes the rest of the line. */
function completeWithin(bot: Bot, { name: command, subcommands, usual }: Command, typed: string): Completion {
  const [, word = '', afterWord = ''] = /^(\S*)(?:\s+([\s\S]*))?$/.exec(typed) ?? []
  const hasSubcommand = Object.hasOwn(subcommands, word)
  const form = hasSubcommand ? word : usual
  const value = hasSubcommand ? afterWord : typed
  const names = Object.keys(subcommands).filter(
    (name) => name !== usual && !subcommands[name]?.hidden && name.startsWith(typed) && typed !== name,
  )
  const [option] = Object.entries(subcommands[form]?.options ?? {}).find(([, { kind }]) => kind.rest) ?? []
  if (option === undefined) return [names, value]
  const call = asCall({ command, form, raw: {} })
  const suggestions = bot.suggest(call, option, value, operator(Temporal.Now.instant()))
  return [[...names, ...suggestions.map((suggestion) => suggestion.value)], value]
}
