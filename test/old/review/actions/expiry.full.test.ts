// A review that isn't logged doesn't expire unannounced.

import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import type { Poster, PostOutcome } from '../../../../src/core/platform/adapter.ts'
import { buttonsOf } from '../../../../src/core/replies/layout.ts'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import type { Asker } from '../../../../src/core/asker.ts'
import type { Reply } from '../../../../src/core/reply.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { openModelBot, serveModel, wrote } from '../../../support/model-server.ts'
import { AS_OF_1_8, direct, ENGINES } from '../../../support/stores.ts'
import { openBot, remembering } from '../../../support/world.ts'

const TOLD = '/slo set api 99.9 || /slo tell when=14:02-14:49'
const REVIEW = `${TOLD} || cause: the disk was full`
const day = (days: number): Temporal.Instant => FRIDAY.now.add({ minutes: Math.round(days * 24 * 60) })
const model = await serveModel()
afterAll(model.close)

test.each(['write the postmortem', '/slo write postmortem'])(
  'in a direct chat, “%s” says that the review will go, until it is logged',
  async (message) => {
    model.says(wrote('# The disk\n\nIt was full.'))
    const chat = openChat({ direct: true }, message.startsWith('/') ? (await openModelBot(model.env)).bot : undefined)
    const postmortem = await chat.say(`${REVIEW} || ${message}`)
    expect(postmortem.text).toContain("I'll delete it 30 days after its last change")
    expect(postmortem.labels).toContain(message.startsWith('/') ? 'For managers' : 'Publish')

    await chat.press(postmortem.tokenOf('Log it'))
    expect((await chat.say(message)).text).not.toContain("I'll delete")
  },
)

describe.each(ENGINES)('on $name', ({ fresh }) => {
  async function openReview(messages: string, where: Partial<Asker> = { thread: 'T0' }) {
    const config = await fresh()
    /** Every attempt to post one, and what the platform answers to the next attempts. */
    const notices: { reply: Reply; thread: string | undefined }[] = []
    const failures: PostOutcome[] = []
    const posted = { outcome: 'posted', reference: 'C1/1' } as const
    const poster: Poster = {
      edit: async () => posted,
      async post(_, __, reply, ___, within) {
        if (reply.answer.type === 'reminder') notices.push({ reply, thread: within?.thread })
        return failures.shift() ?? posted
      },
    }
    function replica() {
      const parts = remembering({ store: config, poster })
      onTestFinished(parts.close)
      return parts
    }
    const parts = replica()
    await parts.store()
    const chat = openChat(where, await openBot({ ...parts, cards: { poster, settleMs: 0 } }))
    await chat.say(messages)
    await direct(config, AS_OF_1_8)
    const tokenOf = (label: string) =>
      notices.flatMap(({ reply }) => buttonsOf(reply)).find((each) => each.label === label)?.token ?? ''
    return { chat, notices, failures, replica, tokenOf, tick: (days: number) => parts.tick(day(days)) }
  }

  test('its thread is told once, three days before, with two replicas and through a restart', async () => {
    const { notices, replica, tick } = await openReview(REVIEW)
    const other = replica()
    await Promise.all([tick(26.9), other.tick(day(26.9))])
    expect(notices).toEqual([])
    await Promise.all([tick(27), other.tick(day(27))])
    for (const days of [28.5, 29.9, 31]) await replica().tick(day(days))

    expect(notices.map(({ reply, thread }) => [thread, plainReply(reply)])).toEqual([
      ['T0', "I'll delete this review on 20 Dec, because it isn't logged. It has 1 line: “the disk was full”."],
    ])
  })

  test.each([
    ['Keep it for 30 days', 2],
    ['Log it', 1],
  ])('%s keeps it', async (label, count) => {
    const { chat, notices, tick, tokenOf } = await openReview(REVIEW)
    await tick(27)
    await chat.press(tokenOf(label), { now: day(28), person: 'U2' })
    await tick(56)

    expect((await chat.say('/slo review', { now: day(56) })).text).toMatch(/47 minutes.*the disk was full/s)
    expect(notices).toHaveLength(count)
  })

  test('a press that comes too late says so', async () => {
    const { chat, tick, tokenOf } = await openReview(REVIEW)
    for (const days of [27, 31]) await tick(days)

    expect((await chat.press(tokenOf('Keep it for 30 days'), { now: day(31) })).text).toContain('has expired')
  })

  test.each([
    [`${TOLD} || fix: a disk || lesson: watch it || impact: no orders`, 1],
    [`${TOLD} || fix: a disk`, 1],
    [
      '/slo set api 99.9 7d || /slo tell when=14:02-14:49 || fix: a disk || lesson: watch it || /slo edit title=Disk',
      0,
    ],
    [`${REVIEW} || /slo reminders off`, 1],
    [`${REVIEW} || log it`, 0],
    [`${REVIEW} || start over || yes`, 0],
    [`${REVIEW} || action: buy a disk`, 0],
  ])('“%s” gets %i', async (messages, count) => {
    const { notices, tick } = await openReview(messages)
    await tick(28)

    expect(notices).toHaveLength(count)
  })

  test("a private thread's notice is tried again after a rate limit, and never goes to the channel", async () => {
    const inPrivate = { place: 'P1', channel: 'C1', isPrivateThread: true, conversation: { id: 'P1' } } as const
    const { notices, failures, tick } = await openReview(REVIEW, inPrivate)
    failures.push({ outcome: 'later', seconds: 1 }, { outcome: 'refused', reason: 'locked' })
    for (const days of [27, 28, 29]) await tick(days)

    expect(notices.map(({ thread }) => thread)).toEqual(['P1', 'P1'])
  })
})
