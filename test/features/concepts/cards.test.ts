// How a concept's card starts, and the buttons on it and on its More page.

import { expect, test } from 'vitest'
import { render as renderDiscord } from '../../../adapters/discord/render.ts'
import { render as renderSlack } from '../../../adapters/slack/render/render.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { library } from '../../support/library.ts'
import { asker, openBot } from '../../support/world.ts'

const bot = await openBot()
const NAMED_LIKE_TOPICS = ['cap', 'pacelc', 'reliability', 'nfrs']

async function labels(term: string, part: string): Promise<string[]> {
  const { reply } = await bot.answer({ call: { command: 'concept', form: 'show', raw: { term, part } } }, asker())
  return reply.blocks
    .flatMap((block) => (block.kind === 'buttons' ? block.buttons.map(({ label }) => label) : []))
    .filter((label) => label !== 'Share')
}

test('every card has three buttons, and its More page has the others once each', async () => {
  for (const { id, related, topic } of library.concepts) {
    const more = await labels(id, 'more')
    const nearest = library.concept(related[0] ?? '')?.title
    const calculator = more.find((label) => label.startsWith('Calculate: '))
    const ownTopic = NAMED_LIKE_TOPICS.includes(id) ? `Topic: ${library.topic(topic)?.title}` : undefined

    expect(await labels(id, 'card'), id).toEqual(['More', 'Sources', ownTopic ?? calculator ?? nearest])
    expect(more, id).toEqual(
      expect.arrayContaining(['Copy', `Topic: ${library.topic(topic)?.title}`, 'Report', nearest]),
    )
    expect(more, id).toEqual([...new Set(more)])
  }
})

test('a card has a title, the definition, the figure and labels, and is drawn as a card', async () => {
  const { reply } = await bot.answer({ command: '/concept cap' }, asker())
  const outline = reply.blocks.map((block) => (block.kind === 'facts' ? block.facts[0]?.label : block.kind))

  expect(outline).toEqual(['heading', 'text', 'figure', 'Why it matters', 'Worked example', 'Watch out', 'buttons'])
  expect(renderSlack(reply)[0]?.blocks[0]).toMatchObject({ type: 'header' })
  expect(renderDiscord(reply)).toMatchObject([{ components: [{ type: 17 }] }])
})

test('a calculator comes before a related term', async () => {
  expect(await labels('quorum', 'card')).toEqual(['More', 'Sources', 'Calculate: quorum'])
})

test.each([
  ['slo', /^SLO \(service level objective\)\n/],
  ['atomicity', /ACID stands for atomicity/],
  ['monotonic', /^Monotonic reads\n/],
  ['eventual', /^Eventual consistency\n/],
  ['partitioning', /^Sharding\n/],
  ['metrics explosion', /^Cardinality\n/],
  ['partitions', /^Network partition\n/],
  ['timeout vs circuit breaker', /^Timeout: .+\nCircuit breaker: /],
])('/concept %s', async (term, expected) => {
  expect(plainReply((await bot.answer({ command: `/concept ${term}` }, asker())).reply)).toMatch(expected)
})

test.each([
  ["what's the difference between SLI, SLO and SLA?", 3],
  ['SLI vs SLO vs SLA', 3],
  ['how do I tell an SLI, an SLO, and an SLA apart?', 3],
  ['/concept compare sli slo sla', 3],
  ['/concept answer term=sli other="slo, sla" aspect=difference', 3],
  ['/concept sli vs slo vs sla vs error budget', 4],
])('a comparison has every term: %s', { tags: 'guessing' }, async (say, count) => {
  const { reply } = await bot.answer({ say }, asker())
  expect(reply.answer).toEqual({ type: 'comparison', ids: ['sli', 'slo', 'sla', 'error-budget'].slice(0, count) })
  expect(plainReply(reply)).toMatch(/^SLI.*\nSLO.*\nSLA/s)
})

test.each([
  ['/concept sli vs slo vs sla vs error budget vs rto', "I've left out RTO"],
  ['compare sli, slo, sla and frobnitz', 'I ignored frobnitz'],
  ['compare sli, slo and frobnitz', 'I ignored frobnitz'],
  ['difference between sli, frobnitz and slo', 'I ignored frobnitz'],
  ['/concept frobnitz vs sli vs slo', 'I ignored frobnitz'],
  ['raft vs paxos vs 2pc in kubernetes', 'I ignored kubernetes'],
])('a comparison says what it leaves out: %s', { tags: 'guessing' }, async (say, said) => {
  expect(plainReply((await bot.answer({ say }, asker())).reply)).toContain(said)
})

test('a word after a pair is no third term', async () => {
  const reply = async (say: string) => plainReply((await bot.answer({ say }, asker())).reply)
  expect(await reply('/concept sli vs slo, succinctly')).toBe(await reply('/concept sli vs slo'))
})

test("an entry's sources say that models wrote it", async () => {
  const { reply } = await bot.answer({ command: '/concept quorum sources' }, asker())

  expect(plainReply(reply)).toContain('Language models wrote this entry')
})
