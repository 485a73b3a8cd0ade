// What other channels get to read.

import { describe, expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'

/** Three channels of one workspace, each with one thread. */
function openChannels() {
  const chat = openChat()
  const inside = (place: string) => {
    const where = { place, conversation: { id: place } }
    const say = (messages: string) => chat.say(messages, where)
    const press = (token: string) => chat.press(token, where)
    async function share() {
      const question = await press((await say('/slo review card')).tokenOf('Share lines'))
      return press(question.tokenOf(question.labels[0] ?? ''))
    }
    return { say, press, share }
  }
  return { guest: inside('guest'), owner: inside('owner'), third: inside('third') }
}

async function withSharedCause() {
  const channels = openChannels()
  await channels.owner.say('/slo set checkout 99.9 open')
  await channels.guest.say('/slo log checkout 14:02-14:49 || cause: a leaked key || /slo edit title="The breach"')
  await channels.guest.say('action: rotate the key')
  await channels.guest.share()
  expect((await channels.owner.say('/slo review #1 card')).text).toContain('a leaked key')
  return channels
}

test.each(['/slo line cause 1: the zebra key', '/slo line action 1 ticket=ZEBRA-1', '/slo edit 1 title="The zebra"'])(
  "the receiving channel's %s doesn't reach the channel that shared",
  async (line) => {
    const { guest, owner } = await withSharedCause()
    await owner.say(line)

    const { text, answer } = await guest.say('/slo review')
    expect(JSON.stringify(answer)).toContain('a leaked key')
    expect(text + JSON.stringify(answer)).not.toMatch(/zebra/i)
  },
)

test("history takes nothing from an outage's incidents on an SLO that can't be read", async () => {
  const { guest, owner } = openChannels()
  await owner.say('/slo set checkout 99.9 open')
  await guest.say('/slo set vault 99.9 || /slo tell name=vault when=13:00-14:30')
  await guest.say('/slo tell name=checkout when=14:02-14:49 || /slo edit severity=SEV1 || log it')
  await owner.say('/slo edit 1 severity=SEV3')

  const { text, answer } = await owner.say('/slo incidents')
  expect(text + JSON.stringify(answer)).toContain('SEV3')
  expect(text + JSON.stringify(answer)).not.toMatch(/SEV1|vault/)
})

describe("an incident's note", () => {
  const THREAD = { place: 'thread', channel: 'C1', isPrivateThread: true, conversation: { id: 'thread' } } as const

  const TABLE = '/slo import service,start,minutes,cause\ncheckout,2026-11-18T14:02:00Z,47,the zebra key'

  test.each([
    ['shared', {}, TABLE, 'Other channels'],
    ['', THREAD, TABLE, 'People outside this thread'],
    ['', {}, TABLE, undefined],
  ])('is offered with its readers (%s, %j, %s)', async (sharing, where, message, readers) => {
    const chat = openChat()
    await chat.say(`/slo set checkout 99.9 ${sharing}`)
    const { text } = await chat.say(message, where)

    expect(text).toContain('zebra')
    expect(/(Other channels|People outside this thread) will be able to read/.exec(text)?.[1]).toBe(readers)
  })
})

test("a channel can't pass on what was shared with it", async () => {
  const { guest, owner, third } = openChannels()
  await owner.say('/slo set checkout 99.9 open')
  await third.say('/slo set search 99.9 open')
  await guest.say('/slo tell name=checkout when=14:02-14:49 || /slo tell name=search when=14:05-14:30')
  await guest.press((await guest.say('/slo log')).tokenOf('Yes'))
  await guest.say('cause: a zebra key')
  await guest.share()
  await owner.say('/slo review search #1 card || lesson: rotate sooner')
  await owner.share()

  const { text } = await third.say('/slo postmortem 1')
  expect(text).toContain('otate sooner')
  expect(text).not.toContain('zebra')
  expect((await owner.say('/slo postmortem')).text).toContain('zebra')
})
