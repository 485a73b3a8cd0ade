// One source answers, by a table that anybody can read, and the next best is one press away.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { DONT_KNOW } from '../../src/core/replies/blocks.ts'
import { choose, type SourceOffer } from '../../src/sentences/guess/sources/choose.ts'
import { openArchive } from '../features/documents/archive.ts'
import { openChat } from '../support/channel.ts'

const offersOf = (list: string) =>
  list.split(', ').map((each) => {
    const [source, fit] = each.split(' ')
    return { source, fit } as Pick<SourceOffer, 'source' | 'fit'>
  })

test.each([
  ['team', 'library good, documents good', 'documents'],
  ['team', 'library good, documents fair', 'library'],
  ['team', 'library good, help good', 'library'],
  ['team', 'library good, help exact', 'help'],
  ['general', 'library good, documents good', 'library'],
  ['general', 'library good, documents exact', 'documents'],
  ['general', 'library weak, documents fair', undefined],
  ['nines', 'library good, help fair', 'help'],
  ['nines', 'help good, command good', 'command'],
  ['unclear', 'help fair, documents fair', 'documents'],
  ['talk', 'documents good', undefined],
  ['talk', 'documents exact', 'documents'],
] as const)('about %s, with %s, the lead is %s', (about, offers, lead) => {
  expect(choose(about, offersOf(offers)).lead?.source).toBe(lead)
})

test("the order in which offers come doesn't matter, and a weak one never leads", async () => {
  const offer = fc.record({
    source: fc.constantFrom('command', 'library', 'documents', 'help'),
    fit: fc.constantFrom('exact', 'good', 'fair', 'weak'),
  })
  const about = fc.constantFrom('nines', 'team', 'general', 'unclear', 'talk')
  await fc.assert(
    fc.property(about, fc.uniqueArray(offer, { selector: ({ source }) => source }), (topic, offers) => {
      expect(choose(topic, offers.toReversed())).toEqual(choose(topic, offers))
      expect(choose(topic, offers).lead?.fit).not.toBe('weak')
    }),
  )
})

describe('with a folder', () => {
  const FILES = {
    'probes.md':
      '# Deploy notes\n\nWe saw a difference between the liveness probe and the readiness probe in staging.',
    'failover.md': '# Fail over the orders database\n\nPromote the standby with pg_promote.',
  }

  test("a general question gets the library's answer", async () => {
    const { chat } = await openArchive(FILES)
    const question = 'how does a readiness probe differ from a liveness probe?'

    expect((await chat.say(question)).text).toBe((await openChat().say(question)).text)
  })

  test("the team's question gets its runbook", { tags: 'guessing' }, async () => {
    const { chat } = await openArchive(FILES)
    const question = 'how do I fail over the orders database?'
    const reply = await chat.say(`^${question}`)

    expect(reply.text).toContain('pg_promote')
  })

  test('the source that lost is one press away', { tags: 'guessing' }, async () => {
    const { chat } = await openArchive({ 'a.md': '# Prevent a split brain\n\nRun fence_node first.' })
    const reply = await chat.say('how do we prevent a split brain?')

    expect(reply.text).toContain('fence_node')
    expect((await chat.press(reply.tokenOf('General answer'))).answer).toMatchObject({ id: 'split-brain' })
  })
})

test.each(['who won the game?', 'what is a flurble?', '/concept zzyzx', '/nines help zzyzx'])(
  "there's one way of not knowing: %s",
  async (message) => {
    const { text, labels } = await openChat().say(message)

    expect(text).toContain(DONT_KNOW)
    expect(labels).not.toEqual([])
  },
)

test.each([
  'Mia, can you take a look at this?',
  'Tom can you check the dashboard',
  'I think Priya was looking at that yesterday',
])('talk among people gets no reply, except in a direct message: %s', { tags: 'guessing' }, async (message) => {
  expect((await openChat().say(message)).text).toBe('')
  expect((await openChat({ direct: true }).say(message)).text).not.toBe('')
})

test("a page's title gets the page, and its commands come with its first lines", { tags: 'guessing' }, async () => {
  const filler = 'This part only describes the cluster. '.repeat(60)
  const { chat } = await openArchive({
    'a.md': `# Delete a cluster\n\nThis is for test clusters.\n\n## Background\n\n${filler}\n\n## Destroy the network\n\n\`\`\`\nterraform destroy\n\`\`\``,
    'b.md': '# Upgrade EKS cluster\n\nRaise the version by one.',
  })

  expect((await chat.say('how do I destroy the network?')).text).toMatch(/for test clusters[\s\S]*terraform destroy/)
  expect((await chat.say('^Upgrade EKS cluster')).text).toContain('Raise the version')
})

test('a sum that starts with an alert is still a sum', { tags: 'guessing' }, async () => {
  const message = '[RESOLVED] api down. Started 03:12 UTC, resolved 03:41 UTC. SLO 99.95% 30d, impact?'

  expect((await openChat().agree(message)).answer).toMatchObject({ spentSeconds: 29 * 60 })
})
