// A channel's actions are one list: any of them is found by its words, its owner or its reference, and has its buttons.

import { describe, expect, test } from 'vitest'
import { render as renderDiscord } from '../../../../adapters/discord/render.ts'
import { render as renderSlack } from '../../../../adapters/slack/render/render.ts'
import type { Asker } from '../../../../src/core/asker.ts'
import { sloCall } from '../../../../src/core/call.ts'
import { checkMessage } from '../../../adapters/discord/check.ts'
import { overLimits } from '../../../adapters/slack/check.ts'
import type { Sent } from '../../../adapters/slack/server.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { asker, openBot } from '../../../support/world.ts'

const RECORD = [
  '/slo set checkout 99.9',
  '/slo set search 99.5',
  '/slo log checkout 2026-10-06 14:00-14:38 expired certificate',
  '/slo note #1 action: Run a failover drill, Raj, due 2026-11-10',
  '/slo log search 2026-11-16 09:00-10:30',
  '/slo note #2 action: Add a disk alert, Mia, due 2026-11-30',
  '/slo note #2 action: Lower the DNS TTL',
  '/slo log checkout 2026-11-18 10:05-10:17',
  '/slo note #3 action: Add a canary stage, Ada, due 2026-12-04',
].join(' || ^')
const BEFORE = ['1 drill Raj 11-10', '2 alert Mia 11-30', '3 stage Ada 12-04', '2 TTL']

type Listed = { text: string; owner?: string; due?: string }

async function withFourActions() {
  const chat = openChat({ name: 'Ada Byron' })
  await chat.say(RECORD)
  async function open(): Promise<string[]> {
    const listed = await chat.send({ command: '/slo actions all' }, { conversation: { id: 'aside' } })
    const incidents = [...listed.text.matchAll(/^- #(\d)/gm)].map(([, number]) => number)
    return (listed.answer.actions as Listed[]).map(({ text, owner, due }, at) =>
      [incidents[at], text.split(' ').at(-1), owner, due?.slice(5)].filter(Boolean).join(' '),
    )
  }
  /** The actions that have left the list, and then those that have come. */
  async function changes(): Promise<string> {
    const now = await open()
    const gone = BEFORE.filter((each) => !now.includes(each)).map((each) => `-${each.split(' ')[1]}`)
    return [...gone, ...now.filter((each) => !BEFORE.includes(each))].join(', ')
  }
  return { ...chat, changes }
}

test.each([
  ['/slo action assign dns @Mia', '-TTL, 2 TTL @Mia'],
  ['/slo action assign disk alert to Raj Patel', '-alert, 2 alert Raj Patel 11-30'],
  ['/slo action unassign canary', '-stage, 3 stage 12-04'],
  ['/slo action close canary', '-stage'],
  ['/slo action canary done', '-stage'],
  ['/slo action done 2', '-TTL'],
  ['/slo action done #3', '-stage'],
  ['/slo action done #2, action 1', '-alert'],
  ['/slo action done #2 action 1', '-alert'],
  ['/slo action done 2.1', '-alert'],
  ['/slo action done canary || /slo action done drill || /slo action reopen canary', '-drill'],
  ['/slo action due dns Monday', '-TTL, 2 TTL 11-23'],
  ['/slo action postpone canary by 2 weeks', '-stage, 3 stage Ada 12-18'],
  ['/slo action snooze drill a week', '-drill, 1 drill Raj 11-27'],
  ['/slo action move canary to #1', '-stage, 1 stage Ada 12-04'],
  ['/slo action move canary to #1 || undo', ''],
  ['/slo action add rotate the keys @Mia', '3 keys @Mia'],
  ['/slo action @Mia rotate the keys', '3 keys @Mia'],
  ['/slo action add review it with @Mia', '3 @Mia'],
  ['/slo action Close the debug port', '3 port'],
  ['add an action for Raj on incident 2 to test the backups', '2 backups Raj'],
  ['/slo action add #1 Roll back faster', '1 faster'],
  ['/slo action add to #1: Roll back faster', '1 faster'],
  ['Please give the disk alert to @Lena', '-alert, 2 alert @Lena 11-30'],
  ['Can we move the due date on my canary action to 11 Dec?', '-stage, 3 stage Ada 12-11'],
  ['/slo actions close #3', '-stage'],
  ['action for incident 2: test the backups', '2 backups'],
  ["action from Monday's outage: test the backups", '2 backups'],
  ['action for the outage on 6 Oct: test the backups', '1 backups'],
  ['action for the incident commander: test the backups', '3 backups the incident commander'],
  ['action for Raj by Monday: test the backups', '3 backups Raj 11-23'],
  ['action for next sprint: test the backups', '3 sprint)'],
  ['add an action to review the outage, with legal', '3 legal'],
  ['/nines action done canary', '-stage'],
  ['/nines action add rotate the keys @Mia', '3 keys @Mia'],
  ['add an action for Raj to test the backups', '3 backups Raj'],
  ['can you reassign the disk alert from Mia to Raj?', '-alert, 2 alert Raj 11-30'],
  ['close the failover drill action, we ran it yesterday', '-drill'],
  ['assign dns to priya', '-TTL, 2 TTL priya'],
  ['/slo assign dns Raj', '-TTL, 2 TTL Raj'],
  ['give Raj the dns action', '-TTL, 2 TTL Raj'],
  ['Raj owns the disk alert now', '-alert, 2 alert Raj 11-30'],
  ["set the canary action's due date to 11 Dec", '-stage, 3 stage Ada 12-11'],
  ['mark the disk alert as done', '-alert'],
  ["Raj's action is done", '-drill'],
  ['close action 1 of incident 2', '-alert'],
  ['push the canary action to 11 Dec', '-stage, 3 stage Ada 12-11'],
  ['/slo review #2 || action 1 is done', '-alert'],
  ['/slo review #2 || close the canary action || action 1 is done', '-alert, -stage'],
])('“%s” changes %j', { tags: 'guessing' }, async (said, changes) => {
  const team = await withFourActions()
  await team.say(`^${said}`)

  expect(await team.changes()).toBe(changes)
})

test.each([
  ['add an action to #9: test the backups', /no incident #9/],
  ['lol the disk is slow today', /^$/],
  ['thanks for the disk alert', /^$/],
  ['glad we took action', /^$/],
  ['/slo action done 7', /can't find “action 7”/],
  ["the disk alert isn't done", /^/],
  ['the disk alert is almost done', /^/],
  ['give me the canary', /^/],
  ['give me the canary action', /^/],
  ['should we close the canary action?', /^/],
  ["don't close the canary action", /^/],
  ['who will take the canary action', /^/],
])('“%s” changes nothing', { tags: 'guessing' }, async (said, reply) => {
  const team = await withFourActions()

  expect((await team.say(`^${said}`)).text).toMatch(reply)
  expect(await team.changes()).toBe('')
})

test.each(['actions', 'deploy', 'deploy search', 'incidents October', 'incident list', 'policy', 'tracker'])(
  '“/nines %s” is the line of /slo',
  async (line) => {
    const team = await withFourActions()

    expect((await team.say(`^/nines ${line}`)).text).toBe((await team.say(`^/slo ${line}`)).text)
  },
)

test.each(['action items', 'deploy strategies', 'incident severity levels', 'write skew', 'can we deploy?'])(
  '“/nines %s” is still plain words',
  async (line) => {
    const team = await withFourActions()

    expect((await team.say(`^/nines ${line}`)).text).toBe((await team.say(`^${line}`)).text)
  },
)

test("a model's call finds another incident's action by its words, and asks on a tie", async () => {
  const team = await withFourActions()
  const send = (line: string) =>
    team.send({ call: sloCall('line', { line, to: 'done' }) }, { conversation: { id: 'new' } })

  expect((await send('action 1')).text).toContain('Which action')
  await send('the DNS one')
  await send('#3 action 1')
  expect(await team.changes()).toBe('-stage, -TTL')
})

describe('buttons', () => {
  test.each<[string, Partial<Asker>]>([
    ['in another channel', { place: 'C9', person: 'eve', name: 'Eve', isIn: async () => true }],
    ['in another workspace', { workspace: 'other' }],
    ['by an owner who has left its channel', { place: 'D1', name: 'Raj', isIn: async () => false }],
    ['by another company', { place: 'C9', name: 'Raj', isOutsider: true, isIn: async () => true }],
    ['by somebody who may only read', { readOnly: 'You may only read here.' }],
  ])('are refused %s', async (_, who) => {
    const team = await withFourActions()
    const list = await team.say('^/slo actions')
    const pressed = await team.press(list.tokenOf('Done'), who)

    expect(pressed.answer.type).toBe('refusal')
    expect(pressed.text).not.toContain('drill')
    expect(await team.changes()).toBe('')
  })

  test.each([1])('of %i actions stand beside their rows in one message, page by page', async (count) => {
    const bot = await openBot()
    const who = asker({ now: FRIDAY.now, zone: async () => FRIDAY.zone })
    const items = Array.from({ length: count }, (_, at) => `- check shard ${at} for ${'slow queries '.repeat(9)}`)
    for (const command of ['/slo set api 99.9', '/slo log 5m']) await bot.answer({ command }, who)
    for (let at = 0; at < count; at += 25)
      await bot.answer({ call: sloCall('note', { kind: 'action', text: items.slice(at, at + 25).join('\n') }) }, who)
    const seen = new Set<string>()
    let { reply } = await bot.answer({ command: '/slo actions' }, who)
    for (;;) {
      const [slack, discord] = [renderSlack(reply), renderDiscord(reply)]
      const body = { components: discord[0]?.components, flags: 1 << 15, allowed_mentions: { parse: [] } }
      expect([slack.length, discord.length]).toEqual([1, 1])
      expect(overLimits({ via: 'api', method: 'chat.postMessage', body: slack[0] as object } as Sent)).toEqual([])
      expect(checkMessage({ body, uploads: [], edit: false })).toEqual([])
      expect(JSON.stringify([slack, discord])).not.toContain('Pick one')
      const all = reply.blocks.flatMap((block) => ('buttons' in block && block.buttons) || [])
      for (const { label, token } of all) if (label === 'Done') seen.add(token)
      const next = all.find(({ label }) => label === 'Next page')
      if (!next) break
      reply = (await bot.answer({ press: next.token, on: 'private' }, who)).reply
    }
    expect(seen.size).toBe(count)
  })
})
