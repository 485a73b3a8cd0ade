// An unsure question never gets a confident answer to another one. The tagger's chances are fixed here, so training can't move them.

import { expect, onTestFinished, test } from 'vitest'
import { partsOf } from '../../../../src/old/english/tagger/parts.ts'
import { played } from '../../../support/channel.ts'

/** Replaces the tagger's cached parts of the question, and asks it in a review. */
async function askedAs(text: string, first: string, second: string) {
  const { chat } = await played('/slo set api 99.9 || /slo log 14:02-14:12 || fix: a restart')
  const ranked = [
    { kind: first, chance: 0.6 },
    { kind: second, chance: 0.4 },
  ]
  const cached = partsOf(text) as unknown[]
  const real = cached.splice(0, Infinity, { ...ranked[0], ranked, text, from: 0, to: text.length, detail: 'fix' })
  onTestFinished(() => void cached.splice(0, 1, ...real))
  return { chat, reply: await chat.say(text) }
}

test.each([
  ['did we bust it?', 'recall', ['The fix', 'The error budget']],
  ["what's the final tally?", 'other', ['The error budget']],
])('%j gets its readings as buttons', async (asked, kind, labels) => {
  const { reply, chat } = await askedAs(asked, kind, 'cost')

  expect(reply.labels).toEqual(labels)
  expect((await chat.press(reply.tokenOf('The error budget'))).text).toContain('23%')
})

test('the answer to the only reading says what the question was taken for', async () => {
  const { reply } = await askedAs('did we sort it?', 'recall', 'other')

  expect(reply.text).toContain('a restart')
  expect(reply.text).toContain('I took that as asking for the fix.')
})
