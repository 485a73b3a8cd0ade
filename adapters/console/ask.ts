// Answers one question from the command line, with files in and out.

import { createReadStream } from 'node:fs'
import { basename } from 'node:path'
import type { Bot } from '../../src/core/bot.ts'
import { readStream, type SentFile, whyUnreadable } from '../../src/core/platform/download.ts'
import { isUndo } from '../../src/core/replies/layout.ts'
import type { Button, Reply } from '../../src/core/reply.ts'
import { UsageError } from '../../src/lib/runtime/config.ts'
import { operator } from './receive.ts'
import { render, saveFiles, terminalOf } from './render.ts'

export interface Question {
  readonly line: string
  /** Paths of the files that go with it; "-" is standard input. */
  readonly files: readonly string[]
  /** Labels of the buttons to press, each when an answer offers it. */
  readonly presses: readonly string[]
  /** The folder that the files of the answer are saved in. Without one they're printed. */
  readonly folder: string | undefined
  /** The SQLite file to use in place of the usual database. */
  readonly store: string | undefined
}

/**
 * Parses the command line's words, such as `catch up --file chat.txt --press Yes`. Every word but these flags belongs to the question, even
 * one that starts with a dash. Throws a UsageError.
 */
export function readQuestion(words: readonly string[]): Question {
  const remaining = [...words]
  /** Removes each use of a flag from the words, and returns its values. */
  function take(flag: string): string[] {
    if (!remaining.includes(flag)) return []
    const [, value] = remaining.splice(remaining.indexOf(flag), 2)
    if (value === undefined || value.startsWith('--')) throw new UsageError(`${flag} needs a value.`)
    return [value, ...take(flag)]
  }
  const flags = {
    files: take('--file'),
    presses: take('--press'),
    folder: take('--out').at(-1),
    store: take('--store').at(-1),
  }
  return { ...flags, line: remaining.join(' ').trim() }
}

/** Reads a file as text, or says why it can't be read. The path "-" is standard input. */
async function openFile(path: string): Promise<SentFile> {
  const name = basename(path)
  const problem = whyUnreadable(name, 0)
  if (problem !== undefined) return { name, problem }
  try {
    return await readStream(name, path === '-' ? process.stdin : createReadStream(path))
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    return { name, problem: code === 'ENOENT' ? "there's no such file" : `I can't open it (${code})` }
  }
}

/**
 * Asks the bot one question, prints the answer, and presses the wanted buttons. Resolves to the exit code: 0, 1 if the bot failed, 2 if the
 * line was refused, a file wasn't read or an answer offers only other buttons.
 */
export async function answerOnce(
  bot: Bot,
  { line, files, presses, folder }: Question,
  out: NodeJS.WriteStream,
): Promise<number> {
  const now = Temporal.Now.instant()
  const hasSteps = files.length + presses.length > 0
  // Files and presses take several steps, which need a conversation to hold them together.
  const asker = { ...operator(now), ...(hasSteps && { conversation: { id: `ask-${now.epochMilliseconds}` } }) }
  const unpressed = new Set(presses.map((label) => label.toLowerCase()))
  const opened = await Promise.all(files.map(openFile))

  /** Prints a reply, and presses its buttons for as long as it has a wanted one. Resolves to the last reply and its buttons. */
  async function printAndPress(reply: Reply): Promise<{ reply: Reply; buttons: readonly Button[] }> {
    const shown = folder === undefined ? reply : await saveFiles(reply, folder)
    const { text, buttons } = render(shown, terminalOf(out))
    out.write(`${text}\n`)
    const button = buttons.find(({ label }) => unpressed.delete(label.toLowerCase()))
    if (!button) return { reply, buttons }
    out.write(`\n> ${button.label}\n\n`)
    return printAndPress((await bot.answer({ press: button.token, on: 'private' }, asker)).reply)
  }

  const first = await bot.answer({ say: line, ...(files.length > 0 && { files: opened }) }, asker)
  const { reply, buttons } = await printAndPress(first.reply)
  const offered = buttons.find((button) => !isUndo(button))
  if (hasSteps && offered)
    out.write(`\nTo press a button, run this again with its name: --press "${offered.label}"\n`)
  if (reply.answer.type === 'bug') return 1
  const hasUnreadFile = opened.some((file) => 'problem' in file)
  const lacksButton = offered !== undefined && unpressed.size > 0
  return reply.answer.type === 'refusal' || hasUnreadFile || lacksButton ? 2 : 0
}
