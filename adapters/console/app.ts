// The console: a prompt with history, completion and buttons by number.

import { createInterface } from 'node:readline'
import { Readable } from 'node:stream'
import type { Bot } from '../../src/core/bot.ts'
import { asCall } from '../../src/core/call.ts'
import { findCommand } from '../../src/core/command.ts'
import type { Input } from '../../src/core/input.ts'
import type { Outcome } from '../../src/core/outcome.ts'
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
import { promptFor, typedValue } from './forms.ts'
import { operator, typedInput } from './receive.ts'
import { render, type Terminal } from './render.ts'
import { saveGraphs } from './save.ts'
import type { Outbox } from './send.ts'

export const terminalOf = (out: NodeJS.WriteStream): Terminal => ({
  colour: out.isTTY === true && out.hasColors(),
  width: Math.min(100, out.isTTY === true ? out.columns || 100 : 100),
  isScreen: out.isTTY === true,
})

/** Silence suits a chat, but at a prompt it looks like a fault. */
const NO_ANSWER = 'I have no answer to that. Type "help" to see what I can do.'

/** Asks the terminal to mark where a paste starts and ends, and to stop that. */
const [MARK_PASTES, STOP_MARKING] = ['\u001b[?2004h', '\u001b[?2004l']

const KEYS = 'Type a number to press a button, or /new for a new conversation. Tab completes, and exit or Ctrl-D quits.'
const LEAVING = ['exit', 'quit', '/exit', '/quit']

/** @param isResumed the thread has numbers or a review from an earlier run */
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
  const terminal = terminalOf(output)
  const prompt = terminal.colour ? '\u001b[1mnines>\u001b[0m ' : 'nines> '
  /** The buttons that were shown last: a number presses one of them. */
  let shownButtons: readonly Button[] = []
  const readline = createInterface({
    input,
    output,
    terminal: input.isTTY === true && output.isTTY === true,
    historySize: 200,
    removeHistoryDuplicates: true,
    completer: (line: string) => complete(bot, line),
  })
  const messages = new Readable({ objectMode: true, read() {} })
  const lines = messages[Symbol.asyncIterator]()
  // The line breaks of a paste don't send anything, so a timeline is one message.
  let isPasting = false
  const gathered: string[] = []
  input.on('keypress', (_, key?: { name?: string }) => {
    if (key?.name?.startsWith('paste-')) isPasting = key.name === 'paste-start'
  })
  readline.on('line', (line) => {
    gathered.push(line)
    if (!isPasting) messages.push(gathered.splice(0).join('\n'))
  })
  let ended = false
  readline.once('close', () => {
    ended = true
    messages.push(null)
    if (readline.terminal) output.write(STOP_MARKING)
  })
  let count = 0
  /** The input may have ended while its last lines are still being answered. Then nobody is there to be prompted. */
  const promptWith = (text: string): void => {
    if (ended || input.isTTY !== true) return
    // At every prompt, because the shell turns it off after Ctrl-Z.
    if (readline.terminal) output.write(MARK_PASTES)
    readline.setPrompt(text)
    readline.prompt()
  }
  const readLine = async (): Promise<string | undefined> => {
    const { value, done } = await lines.next()
    if (done) return undefined
    count++
    return value
  }
  const show = (reply: Reply): void => {
    const { text, buttons } = render(reply, terminal)
    shownButtons = buttons
    output.write(`\n${text}\n\n`)
  }
  const say = (blocks: readonly Block[]): void => show({ blocks, answer: { type: 'help' } })
  const showPosts = (): boolean => {
    // A card would take the numbers of a question's buttons while somebody is answering it. It's shown on request.
    const posts = outbox.take().posts.filter(({ key }) => !key.startsWith(CARD_KEY))
    for (const { reply } of posts) show(reply)
    return posts.length > 0
  }
  const send = (said: Input): Promise<Outcome> =>
    bot.answer(said, { ...operator(Temporal.Now.instant()), conversation: { id: PROMPT_THREAD } })
  const showCard = (): Promise<void> => answer({ say: 'show the review' })
  const answer = async (said: Input, outcome?: Outcome): Promise<void> => {
    const { reply } = outcome ?? (await send(said))
    const form = formOf(reply)
    // A chat can only open a form after a press. Here, a reply that is nothing but a form opens at once.
    const opensAtOnce = form && input.isTTY && reply.blocks.length === 1
    if (opensAtOnce) say([textBlock(form.about, ' Enter skips a field.')])
    else if (input.isTTY && reply.answer.type === 'quiet') say([textBlock(NO_ANSWER)])
    else show(await saveGraphs(reply))
    if (form && (opensAtOnce || 'press' in said)) await fillIn(form)
    // A chat posts a review's card by itself and edits it, which a terminal can't. So it's shown when a review is opened.
    if (Reflect.get(reply.answer, 'part') === 'start') await showCard()
    showPosts()
  }
  /** Undefined if the form is given up. */
  const askFor = async (field: Field): Promise<string | undefined> => {
    const [above, asked] = promptFor(field)
    output.write(above)
    promptWith(asked)
    const typed = await readLine()
    // Whoever has asked to start a review may paste its timeline next.
    if (field.long || !typed?.trim().includes('\n')) return typed
    await answer({ say: typed })
    return undefined
  }
  const fillIn = async (form: BlockOf<'form'>): Promise<void> => {
    const values: Record<string, string> = {}
    for (const field of form.fields) {
      const typed = await askFor(field)
      if (typed === undefined) return
      values[field.name] = typedValue(field, typed)
    }
    if (Object.values(values).some((value) => value.trim() !== '')) await submit(form, values)
  }
  const submit = async (form: BlockOf<'form'>, values: Record<string, string>): Promise<void> => {
    const filled = { fill: form.submit, values }
    const outcome = await send(filled)
    const { wrong } = outcome
    // A script's next line isn't meant for the field.
    const field = input.isTTY && form.fields.find(({ name }) => name === wrong?.field)
    if (!wrong || !field) {
      await answer(filled, outcome)
      if (form.title === START_FORM && outcome.reply.answer.type !== 'refusal') await showCard()
      return
    }
    say([textBlock(wrong.message, ' Enter cancels.')])
    const typed = await askFor({ ...field, value: '' })
    if (typed?.trim()) await submit(form, { ...values, [field.name]: typedValue(field, typed) })
  }
  if (greeting.length > 0) say([...greeting, textBlock(KEYS)])
  let busy = false
  outbox.onPost(() => {
    if (!busy && showPosts()) promptWith(prompt)
  })
  for (;;) {
    promptWith(prompt)
    const line = await readLine()
    if (line === undefined) return count
    const text = line.trim()
    if (LEAVING.includes(text.toLowerCase())) {
      readline.close()
      return count
    }
    const button = /^\d{1,2}$/.test(text) ? shownButtons[Number(text) - 1] : undefined
    busy = true
    if (text !== '') await answer(button ? { press: button.token, on: 'private' } : typedInput(text))
    busy = false
  }
}

/** Completes the name of a command or subcommand, or the value of the option that takes the rest of the line. */
function complete(bot: Bot, line: string): [string[], string] {
  const [, slash = '', first = '', rest] = /^(\/?)(\S*)(?:\s+([\s\S]*))?$/.exec(line) ?? []
  const command = bot.commands.find(({ name }) => bot.typed(`/${name}`) === `/${first}`)
  if (rest === undefined || !command) {
    const names = bot.commands.map(({ name }) => bot.typed(`/${name}`)).filter((name) => name.startsWith(`/${first}`))
    if (slash !== '' || names.length > 0) return [names.map((name) => `${name} `), line]
  }
  const asker = operator(Temporal.Now.instant())
  const called = command ?? findCommand(bot.commands, 'concept')
  const typed = command ? (rest ?? '') : line
  if (!called) return [[], line]
  const [, word = '', after] = /^(\S*)(?:\s+([\s\S]*))?$/.exec(typed) ?? []
  const form = Object.hasOwn(called.subcommands, word) ? word : called.usual
  const subcommands = Object.keys(called.subcommands).filter(
    (name) => name !== called.usual && !called.subcommands[name]?.hidden && name.startsWith(typed) && typed !== name,
  )
  const value = Object.hasOwn(called.subcommands, word) ? (after ?? '') : typed
  const option = Object.entries(called.subcommands[form]?.options ?? {}).find(([, { kind }]) => kind.rest)?.[0]
  const values =
    option === undefined
      ? []
      : bot.suggest(asCall({ command: called.name, form, raw: {} }), option, value, asker).map((each) => each.value)
  return [[...subcommands, ...values], value]
}
