// A JSON line with `guest` plays a guest of the workspace.

import { PassThrough, Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { expect, test } from 'vitest'
import { answerJsonLines } from '../../adapters/console/json-lines.ts'
import { createOutbox } from '../../adapters/console/send.ts'
import { openBot, remembering } from '../support/world.ts'

test('somebody is a guest from their line with the key until their next one without it', async () => {
  const [bot, outbox] = [await openBot(remembering()), createOutbox()]
  async function send(line: object): Promise<string> {
    const output = new PassThrough()
    const input = Readable.from([`${JSON.stringify({ place: 'ops', direct: false, person: 'mia', ...line })}\n`])
    await answerJsonLines(bot, input, output, { outbox, tick: async () => {} })
    return JSON.parse(await text(output.end())).text
  }
  const isGuest = (workspace: string) => outbox.poster.channels?.(workspace)?.isGuest(workspace, 'mia')

  await send({ say: '/slo set checkout 99.9' })
  expect(await send({ say: '/slo set checkout 99', guest: true })).toMatch(/member/)
  await send({ say: '/slo', person: 'tom' })
  expect([await isGuest('console'), await isGuest('elsewhere')]).toEqual([true, false])

  expect(await send({ say: '/slo set checkout 99' })).not.toMatch(/member/)
  expect(await isGuest('console')).toBe(false)
})
