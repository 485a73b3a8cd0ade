// Every sentence that the docs of a release have shown still does what they said, without a press.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openChat } from '../support/channel.ts'

let opening = ''
const dialogues = readFileSync(join(import.meta.dirname, 'documented.txt'), 'utf8')
  .split(/\r?\n/)
  .flatMap((line) => {
    if (line.startsWith('>')) opening = line.slice(2)
    return /^(?:>|# |$)/.test(line) ? [] : [[line, opening] as const]
  })

test.each(dialogues)('%s', async (line, before) => {
  const chat = openChat()
  if (before) await chat.say(before.replaceAll('\\n', '\n'))
  for (const turn of line.split(' || ')) {
    const [said = '', expected = ''] = turn.split(' => ')
    const { text, labels } = await chat.say(said.replaceAll('\\n', '\n'))

    expect(text, said).toContain(expected)
    expect(labels, said).not.toContain('Yes')
  }
})
