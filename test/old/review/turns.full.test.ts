// Plays the dialogues of turns.txt.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'

const linesOf = (name: string): string[] =>
  readFileSync(join(import.meta.dirname, name), 'utf8')
    .split(/\r?\n/)
    .filter(Boolean)

let opening = ''
const dialogues = linesOf('turns.txt').flatMap((line) => {
  if (line.startsWith('> ')) opening = line.slice(2).replaceAll('\\n', '\n')
  return /^[>#] /.test(line) ? [] : [[line, opening] as const]
})

/** Plays a dialogue, and says where it went wrong. */
async function missIn(line: string, before: string): Promise<string | undefined> {
  const chat = openChat()
  await chat.say(before)
  for (const turn of line.split(' || ')) {
    const [said = '', expected = ''] = turn.split(' => ')
    const { withLines, labels } = await chat.say(said.replaceAll('\\n', '\n'))
    const shown = `${(await withLines()).trim() || '(silence)'} ${labels.map((label) => `[${label}]`).join(' ')}`
    if (!shown.includes(expected)) return `${line}\n   got: ${shown.replaceAll('\n', ' ')}`
  }
  return undefined
}

const { guards = [], scored = [] } = Object.groupBy(dialogues, ([line]) =>
  line.startsWith('! ') ? 'guards' : 'scored',
)

test.each(guards)('%s', async (line, before) => {
  expect(await missIn(line.slice(2), before)).toBeUndefined()
})

test('most dialogues go as they should', { timeout: 300_000 }, async () => {
  const misses: string[] = []
  for (const [line, before] of scored) misses.push((await missIn(line, before)) ?? '')
  const wrong = misses.filter(Boolean)

  expect(1 - wrong.length / scored.length, `\n${wrong.join('\n')}\n`).toBeGreaterThan(0.75)
})
