// Plays the dialogues of turns.txt.
// @module-tag slow

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openChat } from '../support/chat.ts'

const linesOf = (name: string): string[] =>
  readFileSync(join(import.meta.dirname, name), 'utf8')
    .split(/\r?\n/)
    .filter(Boolean)

let opening = ''
const dialogues = linesOf('turns.txt').flatMap((line) => {
  if (line.startsWith('> ')) opening = line.slice(2).replaceAll('\\n', '\n')
  return /^[>#] /.test(line) ? [] : [[line, opening] as const]
})

test.each(dialogues)('%s', async (line, before) => {
  const chat = openChat()
  await chat.say(before)
  for (const turn of line.split(' || ')) {
    const [said = '', expected = ''] = turn.split(' => ')
    const { withLines, labels } = await chat.say(said)
    const shown = `${(await withLines()).trim() || '(silence)'} ${labels.map((label) => `[${label}]`).join(' ')}`
    expect(shown, `${said}: ${shown}`).toContain(expected)
  }
})
