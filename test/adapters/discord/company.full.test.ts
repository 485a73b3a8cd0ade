// One record for a server's public channels, and walls around its private channels and threads, through discord.js.

import { expect, onTestFinished, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { asker } from '../../support/world.ts'
import { type Office, type Place, pressLabel, type Shown, type Spot } from '../office.ts'
import { openWholeBot } from '../whole-bot.ts'
import type { Json } from './check.ts'
import { officeOnDiscord } from './office.ts'
import { makeProgram } from './run-bot.ts'
import { startDiscord } from './server.ts'
import { CHANNEL, GUILD, guild, snowflake } from './world.ts'

const at = (place: Place, thread?: string): Spot => ({ place, thread, who: 'ada' })
const payloadOf = (shown: readonly Shown[]): string => shown.map(({ payload }) => payload).join('\n')

/** #team has an SLO and its incident #1, whose cause is written in that spot. */
async function withCause(spot: Spot): Promise<Office> {
  const office = await officeOnDiscord()
  for (const line of ['/nines zone UTC', '/slo set checkout 99.9 30d', '/slo log checkout 14:00-14:10'])
    await office.say(at('team'), line)
  expect(payloadOf(await office.say(spot, '/slo note #1 cause: the zebra key expired'))).toContain('zebra')
  return office
}

/** Whether any message of these lookups has the cause, wherever it goes. */
async function hasCause(office: Office, spot: Spot): Promise<boolean> {
  const shown: Shown[] = []
  for (const line of ['/slo review 1', '/slo postmortem 1', '/slo similar key expired', '/slo audit'])
    shown.push(...(await office.say(spot, line)))
  return payloadOf(shown).includes('zebra')
}

async function readersOf(office: Office): Promise<Place[]> {
  const readers: Place[] = []
  for (const place of ['team', 'other', 'private', 'hidden', 'direct', 'foreign'] as const)
    if (await hasCause(office, at(place))) readers.push(place)
  return readers
}

test.each<[string, Spot, Place[]]>([
  ['a public channel', at('other'), ['team', 'other', 'private', 'hidden']],
  ['a public thread', at('other', 'review'), ['team', 'other', 'private', 'hidden']],
  ['a private channel', at('private'), ['private']],
  ['a thread of a private channel', at('private', 'review'), ['private']],
  ['a private thread of a public channel', at('hidden'), ['hidden']],
])('what is written in %s reaches those who may read it', async (_, spot, readers) => {
  expect(await readersOf(await withCause(spot))).toEqual(readers)
})

test('a channel closes as soon as Discord says that it is private', async () => {
  const office = await withCause(at('other', 'review'))
  await office.makePrivate('other')

  // Nobody waits for an event, so the first question may overtake it. No sweep runs here.
  await expect.poll(() => readersOf(office)).toEqual(['other'])
})

test.each([
  ['turned private', 'CHANNEL_UPDATE'],
  ['gone', 'CHANNEL_DELETE'],
])('a replica without the gateway closes a channel that has %s unheard', async (_, event) => {
  const { routes, bot, parts } = await openWholeBot()
  const discord = await startDiscord()
  const { adapter } = await makeProgram(discord, { bot })
  onTestFinished(() => adapter.stop().then(discord.stop))
  routes.discord = adapter
  const [general] = guild(GUILD, CHANNEL).channels as [Json]
  const leads = snowflake()
  discord.deliver('CHANNEL_CREATE', { ...general, id: leads })
  const { now } = asker()
  const say = async (text: string, place: string) =>
    plainReply((await bot.answer({ say: text }, asker({ workspace: `discord:${GUILD}`, place, now }))).reply)
  await say('/slo set zebra 99.9 30d', CHANNEL)
  discord.deliver(event, (guild(GUILD, CHANNEL, { closed: true }).channels as [Json])[0])
  expect(await say('/slo', leads)).toContain('zebra')
  await parts.tick(now.add({ minutes: 4 }))

  expect(await say('/slo', leads)).not.toContain('zebra')
})

test.each(['private', 'hidden'] as const)(
  'Share gives the server one review of the %s place, after a Yes',
  async (place) => {
    const office = await withCause(at(place))
    const question = await pressLabel(office, await office.say(at(place), '/slo review 1'), 'Share with')
    expect(await hasCause(office, at('other'))).toBe(false)
    await pressLabel(office, question, 'Yes')

    expect(await hasCause(office, at('other'))).toBe(true)
    expect(await hasCause(office, at('foreign'))).toBe(false)
  },
)

test('a team hears that its channel has closed, and Open this channel opens it again', async () => {
  const office = await withCause(at('team'))
  await office.makePrivate('team')
  const question = await pressLabel(office, await office.tick('05-06T17:01'), 'Open this channel', 'ada')
  expect(await hasCause(office, at('other'))).toBe(false)
  await pressLabel(office, question, 'Yes')

  expect(await hasCause(office, at('other'))).toBe(true)
})

test("a private thread can't open its channel", async () => {
  const office = await withCause(at('team'))
  await office.say(at('team'), '/slo share off')
  const [answer] = await office.say(at('hidden'), '/slo share reviews')

  expect(answer?.buttons.map(({ label }) => label)).not.toContain('Yes')
  expect(await readersOf(office)).toEqual(['team'])
})

test.each(['private', 'hidden'] as const)(
  "a mention elsewhere doesn't post one's own action of the %s place",
  async (place) => {
    const office = await withCause(at(place))
    await office.say(at(place), '/slo note #1 action: rotate the zebra key, me, by Friday')
    expect(payloadOf(await office.say(at(place), '/slo actions'))).toContain('rotate the zebra key')

    for (const line of ['/slo actions mine', 'what are my actions?', '/nines undo']) {
      const shown = await office.say(at('other'), line)
      expect(payloadOf(shown.filter(({ spot }) => spot.place === 'other')), line).not.toContain('zebra')
    }
  },
)
