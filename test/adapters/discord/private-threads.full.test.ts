// Somebody outside a private thread gets none of its lines. Ada is in the thread, and Eve isn't.

import { expect, test } from 'vitest'
import { allStored, openWholeBot, startModel } from '../whole-bot.ts'
import type { Json } from './check.ts'
import type { Held } from './messages.ts'
import * as people from './people.ts'
import { after, makeProgram, unfailing } from './run-bot.ts'
import { buttonsOf, textOf } from './seen.ts'
import { startDiscord } from './server.ts'
import { ADA, CHANNEL, EVE, GUILD, guild, type Person, PRIVATE_THREAD, THREAD } from './world.ts'

const TODAY = Temporal.Now.plainDateISO('UTC')
const [YESTERDAY, DUE] = [TODAY.subtract({ days: 1 }), TODAY.add({ days: 3 })]

const wholeText = (messages: readonly Held[]): string =>
  messages
    .map(({ data, uploads }) =>
      [textOf(data), ...uploads.map((file) => (file.name.endsWith('.png') ? '' : String(file.data)))].join('\n'),
    )
    .join('\n')

async function open(env: NodeJS.ProcessEnv = {}) {
  const { routes, bot, parts } = await openWholeBot(env)
  const discord = await startDiscord()
  const program = await makeProgram(discord, { bot, store: parts.store })
  const { adapter } = program
  routes.discord = adapter
  await adapter.start()
  await adapter.idle()
  const send = (event: string, data: Json) => after({ discord, adapter }, event, data)
  const command = (line: string, by = ADA, place = CHANNEL) =>
    send('INTERACTION_CREATE', people.command(line, by, place))
  return {
    discord,
    parts,
    send,
    command,
    say: (text: string, by = ADA, place = PRIVATE_THREAD) => send('MESSAGE_CREATE', people.mention(text, by, place)),
    press(messages: readonly Held[], label: string) {
      const tokenOf = ({ data }: Held) => buttonsOf(data).find((each) => each.label === label)?.token
      const message = messages.findLast(tokenOf) as Held
      return send('INTERACTION_CREATE', people.press(message, tokenOf(message) ?? ''))
    },
    /** Every message that was posted or edited. */
    all: (): Held[] => discord.effects.flatMap((effect) => ('message' in effect ? effect.message : [])),
    async [Symbol.asyncDispose]() {
      await adapter.stop()
      await discord.stop()
      unfailing(program)
    },
  }
}
type World = Awaited<ReturnType<typeof open>>

/** Every line has the word "zebra". Resolves to the reply to **Log it**. */
async function reviewInPrivate({ say, press }: World): Promise<readonly Held[]> {
  await say('/nines zone UTC')
  await say('/slo set checkout 99.9 30d', ADA, CHANNEL)
  const first = await say(`${YESTERDAY} UTC\n14:02 checkout goes down\n14:10 zebra paged\n14:49 checkout recovered`)
  await say('cause: a leaked zebra key')
  await say(`action: rotate the zebra key, <@${ADA.id}>, by ${DUE}`)
  const logged = await press(first, 'Log it')
  await say(`action: audit the zebra logs, <@${EVE.id}>, by ${DUE}`)
  await say('/slo edit title="The zebra breach"')
  await say('the root cause was that zebra keys never expire')
  await say('guess: a zebra did it')
  return logged
}

test('no command, search, export, card or reminder shows its lines outside', async () => {
  await using world = await open()
  const { say, command, send, parts } = world
  expect(wholeText(await reviewInPrivate(world))).toMatch(
    /Logged #1.*outside this thread can see the incident's times/s,
  )

  for (const place of [CHANNEL, THREAD]) {
    for (const text of [
      'action: page the team sooner',
      'write the postmortem for #1',
      'show the review',
      'catch me up',
      'has a leaked key happened before?',
      '/slo similar leaked key',
      '/slo review timeline',
      '/slo actions',
      '/slo actions all csv',
      '/slo actions checklist',
      '/slo incidents',
      '/slo incidents about=leaked',
      '/slo incidents missing=cause',
      '/slo report',
      '/slo report last month',
      '/slo ask what was the cause?',
      '/slo export',
      '/slo',
      'action 1 is done',
      'drop action 2',
    ])
      expect(await say(text, EVE, place), text).not.toEqual([])
    for (const line of ['/slo actions', '/slo review', '/slo similar leaked key']) await command(line, EVE, place)
  }
  // Line ids can be guessed.
  for (let id = 1; id <= 8; id++)
    for (const token of [`1:slo.line?incident=1&line=id${id}&to=done`, `1:slo.undo-lines?review=x&lines=${id}.1`])
      await send(
        'INTERACTION_CREATE',
        people.press(world.all().findLast(({ channelId }) => channelId === CHANNEL) as Held, token, EVE),
      )
  await say(`/slo weekly ${DUE.toLocaleString('en', { weekday: 'long' })} 10:00`, ADA, CHANNEL)
  const before = world.all().length
  await parts.tick(DUE.toZonedDateTime({ timeZone: 'UTC', plainTime: '10:01' }).toInstant())

  const outside = wholeText(world.all().filter(({ channelId }) => channelId !== PRIVATE_THREAD))
  expect(outside).not.toMatch(/zebra/i)
  expect(outside).toContain('page the team sooner')
  expect(outside).toContain('Error budgets this week')
  // Mentioning Eve would add her to the thread.
  const reminders = world
    .all()
    .slice(before)
    .filter((each) => /is due today/.test(textOf(each.data)))
  expect(reminders.map(({ channelId, data }) => [channelId, textOf(data)])).toEqual([
    [PRIVATE_THREAD, expect.stringContaining('rotate the zebra key')],
    [PRIVATE_THREAD, expect.stringMatching(/^@eve, action 2.*can't read this/s)],
  ])
})

test('a language model is sent none of its lines from outside', async () => {
  const model = await startModel()
  await using world = await open(model.env)
  await reviewInPrivate(world)
  async function sentFrom(place: string): Promise<string> {
    await world.say('/slo review #1 card', EVE, place)
    model.says({ commands: ['/slo ask lines="cause 1; action 1; timeline 2"'] }, { text: 'I have no idea.' })
    for (const text of [
      'so, what went wrong there?',
      '/slo write for=postmortem incident=1',
      '/slo write for=managers incident=1',
    ])
      await world.say(text, EVE, place)
    expect(model.requests.length).toBeGreaterThanOrEqual(3)
    return model.requests.flat().join('\n')
  }

  for (const place of [CHANNEL, THREAD]) expect(await sentFrom(place)).not.toMatch(/zebra/i)
  expect(wholeText(world.all().filter(({ channelId }) => channelId !== PRIVATE_THREAD))).not.toMatch(/zebra/i)
  expect(await sentFrom(PRIVATE_THREAD)).toContain('leaked zebra key')
})

test('none of its buttons shows or changes a line outside, and no mention joins its review', async () => {
  await using world = await open()
  const { say, send, all } = world
  await reviewInPrivate(world)
  for (const text of ['/slo review', '/slo actions', '/slo postmortem', '/slo report', 'drop action 2'])
    await say(text)
  const before = wholeText(await say('/slo review timeline'))
  const [outside] = (await say('cause: nobody knows', EVE, CHANNEL)) as [Held]
  expect(textOf(outside.data)).not.toContain('for the review')

  // A stored call has the words of a question, so whoever has those has read them.
  const tokens = new Set(
    all().flatMap(({ data }) => buttonsOf(data).flatMap(({ token }) => (/^1.~/.test(token) ? [] : token))),
  )
  const [seen, forms] = [all().length, world.discord.effects.length]
  for (const token of tokens) await send('INTERACTION_CREATE', people.press(outside, token, EVE))
  const shown = all()
    .slice(seen)
    .filter(({ channelId }) => channelId !== PRIVATE_THREAD)
  const opened = world.discord.effects.slice(forms).filter(({ how }) => how === 'form')
  expect(`${wholeText(shown)}${JSON.stringify(opened)}`).not.toMatch(/zebra/i)
  expect(before).toContain('zebra paged')
  expect(wholeText(await say('/slo review timeline'))).toContain('zebra paged')
})

test('whoever changes what the channel can see is told so', async () => {
  await using world = await open()
  await reviewInPrivate(world)
  expect(wholeText(await world.say('/slo edit lead=Mia'))).toContain('outside this thread could then read')
  for (const text of ['yes', '/slo edit severity=SEV1', '/slo edit note="a leak"'])
    expect(wholeText(await world.say(text)), text).toContain('outside this thread can see')
})

test('the thread keeps its whole review, and a member sees their own action anywhere', async () => {
  await using world = await open()
  await reviewInPrivate(world)
  const [inChannel] = (await world.say('write the postmortem for #1', EVE, CHANNEL)) as [Held]
  const postmortem = wholeText(await world.say('write the postmortem'))
  for (const part of ['zebra breach', 'zebra paged', 'leaked zebra key', 'rotate the zebra', 'audit the zebra'])
    expect(postmortem).toContain(part)
  const cards = world.all().filter(({ data }) => buttonsOf(data).some(({ label }) => label === 'Postmortem'))
  expect(wholeText(cards.filter(({ channelId }) => channelId === PRIVATE_THREAD).slice(-1))).toMatch(
    /zebra breach.*2 actions are open/s,
  )
  const own = (by: Person) => world.send('INTERACTION_CREATE', people.press(inChannel, '1:slo.my-actions', by))
  expect(wholeText(await own(ADA))).toContain('rotate the zebra key')
  expect(wholeText(await own(EVE))).toMatch(/^You have no open actions\./)
})

test("the channel of a shared SLO isn't sent its lines", async () => {
  await using world = await open()
  const other = '1180000000000000250'
  const server = guild(GUILD, other)
  await world.send('THREAD_CREATE', { ...(server.channels as Json[])[0] })
  await world.send('CHANNEL_CREATE', { ...(server.channels as Json[])[0] })
  for (const text of ['/nines zone UTC', '/slo set checkout 99.9 30d', 'let other channels log on checkout'])
    await world.say(text, ADA, other)
  await world.say(`/slo log checkout ${YESTERDAY} 14:02-14:49`)
  await world.say('cause: a leaked zebra key')
  await world.discord.settle()
  const told = wholeText(world.all().filter(({ channelId }) => channelId === other))
  expect(told).toContain('Logged #1')
  expect(told).not.toContain('zebra')
})

test("a public channel's lines reach its server's other channels, and no other server", async () => {
  await using world = await open()
  const [other, server, far] = ['1180000000000000250', '1180000000000000150', '1180000000000000251']
  await world.send('CHANNEL_CREATE', { ...(guild(GUILD, other).channels as Json[])[0] })
  await world.send('GUILD_CREATE', guild(server, far))
  for (const text of [
    '/nines zone UTC',
    '/slo set checkout 99.9 30d',
    'let other channels log on checkout',
    `/slo log checkout ${YESTERDAY} 14:02-14:49`,
    'cause: a leaked zebra key',
    `action: rotate the zebra key, <@${ADA.id}>, by ${TODAY.subtract({ days: 1 })}`,
    '/slo edit title="The zebra breach"',
  ])
    await world.say(text, ADA, CHANNEL)
  async function answersIn(place: string, guild_id: string): Promise<string> {
    const answers: Held[] = []
    for (const line of [
      'review name=checkout incident=1',
      'postmortem name=checkout incident=1',
      'incidents name=checkout about=leaked',
      'incidents name=checkout missing=cause',
      'report name=checkout',
      `report name=checkout period=${YESTERDAY.toPlainYearMonth()}`,
      'actions name=checkout',
      'actions name=checkout overdue=yes',
      'similar leaked key',
      'export',
    ])
      answers.push(...(await world.send('MESSAGE_CREATE', people.mention(`/slo ${line}`, EVE, place, { guild_id }))))
    expect(answers.length).toBeGreaterThanOrEqual(10)
    return wholeText(answers)
  }

  const shared = await answersIn(other, GUILD)
  expect(shared).toContain('47 minutes')
  expect(shared).toContain('leaked zebra key')
  expect(await answersIn(far, server)).not.toMatch(/zebra|47 minutes/i)
  expect(await answersIn(CHANNEL, GUILD)).toContain('zebra')
})

test('its lines are deleted with it', async () => {
  await using world = await open()
  await reviewInPrivate(world)
  await world.send('THREAD_DELETE', { id: PRIVATE_THREAD, guild_id: GUILD, parent_id: CHANNEL, type: 12 })

  // A button's text expires later.
  const stored = (await allStored(await world.parts.store())).replace(/"1:slo\.[^"]*"/g, '')
  expect(stored.match(/.{0,150}zebra/i)?.[0]).toBeUndefined()
})
