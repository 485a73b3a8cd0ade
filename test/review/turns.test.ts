// Plays the dialogues of turns.txt, and reads the requests of wants.txt.
// @module-tag slow

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { wantOf } from '../../src/english/review/wants.ts'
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

let want = ''
const requests = linesOf('../english/wants.txt').flatMap((line) => {
  if (line.startsWith('# ')) want = line.slice(2)
  return line.startsWith('# ') ? [] : [[line, want] as const]
})

test.each(requests)('%j wants %s', (masked, wanted) => {
  expect(wantOf({ masked, asks: masked.includes('?') }) ?? 'nothing').toBe(wanted)
})
