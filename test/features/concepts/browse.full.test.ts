// Buttons lead from /concept to every entry, and a definition owns up to the words that it ignored.

import { describe, expect, test } from 'vitest'
import { LIMITS as DISCORD } from '../../../adapters/discord/limits.ts'
import { render as renderDiscord } from '../../../adapters/discord/render.ts'
import { LIMITS as SLACK } from '../../../adapters/slack/render/limits.ts'
import { render as renderSlack } from '../../../adapters/slack/render/render.ts'
import { buttonsOf } from '../../../src/core/replies/layout.ts'
import type { Reply } from '../../../src/core/reply.ts'
import { openChat } from '../../support/channel.ts'
import { library } from '../../support/library.ts'
import { asker, openBot } from '../../support/world.ts'

const bot = await openBot()
const LISTS = ['topics', 'topic', 'topic-entries']

/** Follows every button of every list. Gives the presses that each entry takes, and the lists that were seen. */
async function walk(first: Reply) {
  const presses = new Map<string, number>()
  const lists = [first]
  const pressed = new Set<string>()
  for (let depth = 1, level = [first]; level.length > 0; depth++) {
    const next: Reply[] = []
    for (const { token } of level.flatMap(buttonsOf)) {
      if (pressed.has(token)) continue
      pressed.add(token)
      const { reply } = await bot.answer({ press: token, on: 'private' }, asker())
      const { type, id = '' } = reply.answer as { type: string; id?: string }
      if (type === 'concept' && !presses.has(id)) presses.set(id, depth)
      if (LISTS.includes(type)) next.push(reply)
    }
    lists.push(...next)
    level = next
  }
  return { presses, lists }
}

test.each([
  ['a command', { command: '/concept' }, 3],
  ['a message in a thread', { say: 'which topics are there?' }, 4],
])(
  'from %s, every entry is a few presses away, and each list is one message',
  { tags: 'guessing' },
  async (_, input, most) => {
    const { reply } = await bot.answer(input, asker({ conversation: { id: 'browse' } }))
    const { presses, lists } = await walk(reply)

    expect(library.concepts.map(({ id }) => id).filter((id) => !presses.has(id))).toEqual([])
    expect(Math.max(...presses.values())).toBeLessThanOrEqual(most)
    for (const list of lists) {
      const [discord, ...moreOnDiscord] = renderDiscord(list)
      const [slack, ...moreOnSlack] = renderSlack(list)
      expect([...moreOnDiscord, ...moreOnSlack], JSON.stringify(list.answer)).toEqual([])
      expect(JSON.stringify(discord).match(/"type":\d+/g)?.length).toBeLessThanOrEqual(DISCORD.components)
      expect(slack?.blocks.length).toBeLessThanOrEqual(SLACK.blocks.message)
    }
  },
)

describe("a topic's list", () => {
  const topic = library.concept('raft')?.topic ?? ''
  const page = (number: string, id = topic) =>
    openChat().send({ call: { command: 'concept', form: 'topic-entries', raw: { topic: id, page: number } } })

  test('says how many entries there are, and begins with the best-known', async () => {
    const { text, answer } = await page('1')
    const { terms = [], headline } = library.topic(topic) ?? {}
    const count = library.concepts.filter((each) => each.topic === topic).length

    expect(text).toContain(`1 to 25 of ${count} entries`)
    expect((answer.ids as string[]).slice(0, headline)).toEqual(terms.slice(0, headline))
    expect(answer.ids).toContain('raft')
  })

  test('still answers an old button once it has shrunk or gone', async () => {
    expect((await page('999')).text).toMatch(/(\d+) of \1 entries/)
    expect((await page('1', 'gone')).answer.code).toBe('unknown-topic')
  })
})

describe('a word that the definition has nothing on', () => {
  test.each(['/concept kinesis partition', 'kinesis partition', '/concept spark partition'])(
    'gets a choice if the rest can mean several things: %s',
    { tags: 'guessing' },
    async (query) => {
      const { answer, labels } = await openChat().say(query)
      expect(answer.type).toBe('unknown')
      expect(labels).toContain('Sharding')
    },
  )

  test.each([
    ['/concept redis quorum', 'quorum', 'redis'],
    ['/concept what is a quorum in parliament?', 'quorum', 'parliament'],
    ['/concept nginx timeout', 'timeout', 'nginx'],
    ['/concept quorum for a wedding', 'quorum', 'wedding'],
    ['/concept what does latency mean for audio', 'latency', 'audio'],
    ['/concept how does a banana quorum work', 'quorum', 'banana'],
    ['/concept when should I use a purple quorum', 'quorum', 'purple'],
    ['/concept what is the dns quorum', 'dns', 'quorum'],
  ])('is named otherwise: %s', async (query, id, missing) => {
    const { answer, text } = await openChat().say(query)
    expect(answer).toMatchObject({ id, missing })
    expect(text).toContain(`I ignored ${missing}.`)
  })

  test('is not a slip in the name', { tags: 'guessing' }, async () => {
    expect((await openChat().say('AP sysgtems')).text).toMatch(/^AP systems/)
  })

  test('is not a word that only asks', { tags: 'guessing' }, async () => {
    expect((await openChat().say('can somebody remind me what idempotency means again?')).text).toMatch(
      /^Idempotency/,
    )
  })
})
