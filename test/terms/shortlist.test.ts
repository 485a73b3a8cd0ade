// A language model chooses from a short list of passages, and what it chose is shown like any other answer.

import { expect, test } from 'vitest'
import { passagesCall } from '../../src/core/replies/calls.ts'
import { plainReply } from '../../src/core/replies/plain-text.ts'
import { shortlist } from '../../src/terms/shortlist.ts'
import { library } from '../support/library.ts'
import { asker, openBot } from '../support/world.ts'

const bot = await openBot()
const show = async (keys: readonly string[]) => (await bot.answer({ call: passagesCall(keys) }, asker())).reply

test('each query has its passages on the list, and every key shows its own text', async () => {
  const listed = shortlist(['leader keeps changing', 'rto vs rpo'], [], library)

  expect(listed).toHaveLength(15)
  expect(listed.map(({ heading }) => heading)).toEqual(
    expect.arrayContaining(['Leader election: Why does the leader keep changing?', 'RTO vs RPO: difference']),
  )
  for (const { key, text } of listed) expect(plainReply(await show([key]))).toContain(text.slice(-25))
})

test("the thread's term is on the list, though the query doesn't name it", () => {
  expect(shortlist(['how big should each pool be'], ['bulkhead'], library).map(({ key }) => key)).toContainEqual(
    expect.stringMatching(/^bulkhead\/written\//),
  )
})

test("a team's term is on the list, and is shown with its author", async () => {
  await bot.answer({ say: 'FOO means our order service' }, asker())
  const row = { workspace: 'W1', key: 'foo', title: 'FOO', text: 'our order service', setBy: 'U1', at: 0 }
  const [first] = shortlist(['FOO'], [], library.withTerms([row]))

  expect(plainReply(await show([first?.key ?? '']))).toMatch(/^FOO: our order service\nDefined by/)
})

test.each([[[]], [['quorum/written/gone']], [['nonsense']]])('the keys %j show no card', async (keys) => {
  expect((await show(keys)).answer).toEqual({ type: 'unknown', suggestions: [] })
})
