// Every sentence that the docs of a release have shown still does what they said, without a press in a public channel.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { ChannelSource } from '../../src/core/platform/watching.ts'
import { openChat } from '../support/channel.ts'
import { openBot } from '../support/world.ts'

const locate: ChannelSource['locate'] = async (_, places) =>
  new Map(places.map((place) => [place, { visibility: 'public', name: 'team' }]))
const bot = await openBot({ channels: () => ({ locate }) as ChannelSource })

let opening = ''
const dialogues = readFileSync(join(import.meta.dirname, 'documented.txt'), 'utf8')
  .split(/\r?\n/)
  .flatMap((line) => {
    if (line.startsWith('>')) opening = line.slice(2)
    return /^(?:>|# |$)/.test(line) ? [] : [[line, opening] as const]
  })

test.each(dialogues)('%s', async (line, before) => {
  const chat = openChat({}, bot)
  if (before) await chat.say(before.replaceAll('\\n', '\n'))
  for (const turn of line.split(' || ')) {
    const [said = '', expected = ''] = turn.split(' => ')
    const { text, labels } = await chat.say(said.replaceAll('\\n', '\n'))

    expect(text, said).toContain(expected)
    expect(labels, said).not.toContain('Yes')
  }
})
