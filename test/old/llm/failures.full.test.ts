// A provider that is busy, slow or down: the retries, the time for a long message, the notice, and Try again.

import { afterAll, describe, expect, test } from 'vitest'
import { type ModelConfig, readingTimeMs } from '../../../src/assistant/config.ts'
import { readEnvironment } from '../../../src/cli/config.ts'
import { heldMessageKey } from '../../../src/old/declarations/failed-message.ts'
import { FRIDAY, openChat } from '../../support/channel.ts'
import { calls, openModelBot, serveModel } from '../../support/model-server.ts'
import { TOLD_REVIEW } from '../support/told-review.ts'
import { remembering } from '../../support/world.ts'
import { RECAP } from './recap.ts'

const model = await serveModel()
afterAll(model.close)

async function open(env = {}) {
  const chat = openChat({}, (await openModelBot({ ...model.env, ...env })).bot)
  await chat.say('/slo set api 99.9')
  return { ...chat, record: async () => (await chat.say('/slo review')).answer }
}

async function failedOn(message: string) {
  const chat = await open()
  model.says(500)
  return { chat, failed: await chat.say(message) }
}

test.each([429, 500, 529])('a request is sent again after HTTP %i', async (status) => {
  const chat = await open()
  model.says(status, RECAP.calls)
  await chat.say(RECAP.message)

  expect(await chat.record()).toMatchObject(RECAP.record)
})

test("a request isn't sent again if the server's pause would pass the deadline", async () => {
  const chat = await open()
  model.says(429, RECAP.calls)
  model.asksToWait(600)

  expect((await chat.say(RECAP.message)).labels).toContain('Try again')
  expect(model.requests).toHaveLength(1)
})

test.each([
  ['', [15_000, 69_000, 180_000]],
  ['15', [15_000, 15_000, 15_000]],
])('a long message gets more time, unless the timeout is set: "%s"', (seconds, times) => {
  const config = readEnvironment({ ...model.env, NINES_MODEL_TIMEOUT: seconds }).model as ModelConfig

  expect([50, 1000, 12_000].map((length) => readingTimeMs(config, length))).toEqual(times)
})

describe('a failure', () => {
  test.each([RECAP.message, 'actions: audit the certs, split the wildcard', 'hmm, the pool was weird all along'])(
    'is said, and nothing is stored: %#',
    async (message) => {
      const { chat, failed } = await failedOn(message)

      expect([failed.to, failed.labels[0]]).toEqual(['place', 'Try again'])
      expect(failed.text).toMatch(/^The language model didn't answer/)
      expect((await chat.record()).type).toBe('refusal')
    },
  )

  test.each(['what is left of 99.5 after 12 minutes down?', 'what is a quorum?', 'log 12 minutes on api', 'thanks'])(
    "isn't mentioned for %j",
    async (message) => {
      const { failed } = await failedOn(message)

      expect(failed.text).not.toContain('language model')
      expect(failed.answer.type).toBeOneOf(['error-budget', 'concept', 'incident', 'quiet'])
    },
  )

  test('says so if it is the daily limit, and the paste can still be kept', async () => {
    const chat = await open({ NINES_MODEL_DAILY_LIMIT: '1' })
    model.says(calls(''))
    await chat.say('morning all')
    const { text, labels } = await chat.say(RECAP.message)

    expect([text, labels]).toEqual([expect.stringContaining("today's limit"), ['Yes']])
    expect((await chat.say('yes')).text).toMatch(/I kept \d+ lines/)
  })
})

describe('while the model is down', () => {
  test('an unlogged review goes on at once, and nothing can be written again', async () => {
    const chat = await open()
    await chat.say('/slo set checkout 99.9 30d')
    model.says(500)
    for (const [said, expected] of TOLD_REVIEW.slice(0, -1)) {
      const { text, labels } = await chat.say(said)
      expect(text).toMatch(expected)
      expect(text).toContain("I've read that by myself")
      expect(
        labels.filter((label) => ['Yes', 'Try again', 'Undo'].includes(label)),
        said,
      ).toEqual(['Undo'])
    }
    const before = await chat.record()
    await chat.say('try again')

    expect(await chat.record()).toEqual(before)
    expect(await chat.spent('checkout')).toBe(0)
  })

  test('it misses no slot that was filled meanwhile', async () => {
    const { chat } = await failedOn("ok starting the review for yesterday's api incident")
    model.says(calls(''))
    await chat.say('hmm, the pool was weird all along')

    expect(model.requests.join()).toMatch(/Known so far: .*19 Nov/)
  })

  test("a logged incident's review waits for Yes", async () => {
    const chat = await open()
    await chat.say('/slo log api 14:00-14:30')
    model.says(500)

    expect((await chat.say('Ben will add jittered backoff by friday')).labels).toEqual(['Try again', 'Yes'])
    expect((await chat.record()).lines).toEqual([])
  })
})

describe('Try again', () => {
  const LOG = 'so annoying, pls log 12 minutes for api, the pool again'
  const ORDERS = [
    ['Try again', 'Try again'],
    ['Try again', 'Yes'],
    ['Try again', 'yes'],
    ['try again', 'Try again'],
    ['Yes', 'Try again'],
    [LOG, 'Try again'],
  ]

  test.each(ORDERS)('stores once: %s, then %s', async (...steps) => {
    const { chat, failed } = await failedOn(LOG)
    expect(failed.labels).toEqual(expect.arrayContaining(['Try again', 'Yes']))
    model.says(([, request]) => calls(request?.endsWith(LOG) ? 'slo log name=api when=12m' : ''))
    for (const step of steps) await (failed.labels.includes(step) ? chat.press(failed.tokenOf(step)) : chat.say(step))

    expect(await chat.spent('api')).toBe(12)
  })

  test('stores once if it is pressed twice at once, or for a message that failed twice', async () => {
    const { chat, failed } = await failedOn(LOG)
    const again = await chat.say(LOG)
    model.says(calls('slo log name=api when=12m'))
    await Promise.all([failed, again, again].map(({ tokenOf }) => chat.press(tokenOf('Try again'))))

    expect(await chat.spent('api')).toBe(12)
  })

  test("is only for the message's writer, and reads it as of its own time", async () => {
    const { chat, failed } = await failedOn('pls log this, api was toast for the last 10 min')
    const now = FRIDAY.now.add({ minutes: 20 })
    expect((await chat.press(failed.tokenOf('Try again'), { person: 'U2' })).answer.code).toBe('not-yours')
    const again = await chat.press(failed.tokenOf('Try again'), { now })
    model.says(calls('slo tell name=api when="now-10m to now"'))

    expect((await chat.press(again.tokenOf('Try again'), { now })).text).toContain('10 minutes, today 16:50')
  })
})

describe('the message behind Try again is deleted', () => {
  const WHERE = { workspace: 'W1', place: 'C1' }
  async function failOnce() {
    const parts = remembering()
    const { bot } = await openModelBot({ ...model.env, NINES_MODEL_MEMORY: '0' }, {}, parts)
    const chat = openChat(WHERE, bot)
    await chat.say('/slo tell when=14:00-14:30 target=99.9')
    model.says(500)
    const token = (await chat.say('hmm, is the pool something that you know about?', { messageId: 'M1' })).tokenOf(
      'Try again',
    )
    model.says(calls(''))
    return { bot, chat, token, store: await parts.store() }
  }
  const ENDINGS: Record<string, (given: Awaited<ReturnType<typeof failOnce>>) => Promise<unknown>> = {
    'once it is retried': ({ chat, token }) => chat.press(token),
    'with the original': ({ bot }) => bot.forgetMessages(WHERE, ['M1']),
    'by an edit': ({ chat }) => chat.send({ say: 'hmm, never mind', edited: true }, { messageId: 'M1' }),
    'by a change': ({ chat }) => chat.say('cause: a leak'),
    'by starting over': ({ chat }) => chat.send({ call: { command: 'slo', form: 'start-over', raw: {} } }),
    "with its writer's data": async ({ chat }) => {
      const { labels, tokenOf } = await chat.send({ command: '/nines privacy delete' }, { conversation: { id: 'T9' } })
      await chat.press(tokenOf(labels[0] ?? ''), { conversation: { id: 'T9' } })
    },
    'after an hour': ({ store }) => store.deleteExpired(FRIDAY.now.add({ minutes: 61 }).epochMilliseconds),
  }

  test.each(Object.entries(ENDINGS))('%s', async (_, end) => {
    const given = await failOnce()
    const held = () => given.store.imports.held(heldMessageKey(WHERE, 'M1'), FRIDAY.now.epochMilliseconds)
    expect(await held()).toContain('the pool')
    await end(given)

    expect(await held()).toBeUndefined()
    expect((await given.chat.press(given.token)).answer.code).toBe('not-now')
  })
})
