// A review's card, its forms, its reminders and catching up, through the real SDKs.

import { setTimeout } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import type { Seen } from '../../adapters/contract.ts'
import { startDiscord } from '../../adapters/discord/server.ts'
import { ADA, CHANNEL, GUILD } from '../../adapters/discord/world.ts'
import type { Handle } from '../../adapters/discord/driver.ts'
import * as people from '../../adapters/discord/people.ts'
import { makeProgram } from '../../adapters/discord/run-bot.ts'
import { onDiscord, PLATFORMS, type Team } from '../../adapters/team.ts'

const TODAY = Temporal.Now.plainDateISO('UTC')
const [YESTERDAY, DUE] = [TODAY.subtract({ days: 1 }), TODAY.add({ days: 3 })]
const TIMELINE = `${YESTERDAY} UTC\n14:02 checkout goes down\n14:10 on-call paged\n14:49 checkout recovered`

const isCard = ({ buttons }: Seen): boolean => buttons.some(({ label }) => label === 'Edit')
const cardIn = (seen: readonly Seen[]): Seen | undefined => seen.findLast(isCard)
const textOf = (seen: readonly Seen[]): string => seen.map(({ text }) => text).join('\n')

async function started({ say }: Team): Promise<Seen[]> {
  await say('/nines zone UTC')
  await say('/slo set checkout 99.9 30d')
  return say(TIMELINE)
}

describe.each(PLATFORMS)('on %s', (_, open) => {
  test('the lines of a message reach the card and the postmortem, with owners and long words intact', async () => {
    await using team = await open()
    await started(team)
    const cause = `a regex in <rules> & *.conf that ate all the CPU ${'on every edge node and '.repeat(12)}then some`
    const done = await team.say(
      `The root cause was ${cause}. We fixed it by turning the rule off. @colleague will move the WAF to RE2 by ${DUE}.`,
    )
    expect(cardIn(done)?.text).toMatch(/<rules> & \*\.conf.*1 action open\..*Still missing: lessons/s)
    await team.say('write the postmortem')
    expect(await team.file()).toMatch(new RegExp(`then some.*RE2.*${team.colleague.name}`, 's'))
  })

  test('phases, a severity and a lead are set in the form, and shown on the card', async () => {
    await using team = await open()
    const [shown] = await team.press(cardIn(await started(team)), 'Edit')
    const [form] = shown?.how === 'form' ? [shown] : await team.press(shown, 'Phases, severity and lead')
    const saved = await team.fill(form, {
      phases: '14:02-14:20 95%\n14:20-14:49 18%',
      severity: 'sev 1',
      lead: team.colleague.id,
    })

    expect(cardIn(saved)?.text).toContain(`Severity: SEV1 · Lead: @${team.colleague.name}`)
    expect(cardIn(saved)?.text).toContain('14:02–14:20 at 95% · 14:20–14:49 at 18%')
  })

  test('a whole review by buttons and forms, with one card and one reminder', async () => {
    await using team = await open()
    const { press, fill, colleague } = team
    const first = await started(team)
    expect(first.map((each) => [each.how, isCard(each)])).toEqual([
      ['posted', false],
      ['posted', true],
    ])
    const card = cardIn(first)
    expect(card?.thread).toBeDefined()
    const all: Seen[] = []
    async function submit(button: string, part: string, values: Record<string, string>): Promise<string | undefined> {
      const [shown] = await press(card, button)
      const [form] = shown?.how === 'form' ? [shown] : await press(shown, part)
      all.push(...(await fill(form, values)))
      return cardIn(all)?.text
    }

    const times = { title: 'Checkout failed', end: `${YESTERDAY} 14:55`, share: '50% of requests' }
    expect(await submit('Edit', 'Title, times and share', times)).toMatch(
      /Checkout failed.*53 minutes, 50% of requests/s,
    )
    expect(await submit('Add', '', { kind: 'cause', text: 'two primaries took writes' })).toContain('two primaries')
    const action = { text: 'add fencing', owner: colleague.id, due: String(DUE) }
    expect(await submit('Add', '', action)).toContain('1 action open.')
    all.push(...(await press(card, 'Log it')))
    expect(cardIn(all)?.text).toContain('#1')
    await press(card, 'Postmortem')
    for (const part of ['Checkout failed', '53 minutes', 'two primaries took writes', 'add fencing', colleague.name])
      expect(await team.file()).toContain(part)
    expect(all.filter(isCard).map(({ how }) => how)).toEqual(Array(4).fill('replaced'))
    expect(textOf(all)).not.toContain('<@')

    const at = (time: string) => team.tick(Temporal.Instant.from(`${DUE}T${time}Z`))
    expect(await at('08:58')).toEqual([])
    const [reminder, ...more] = await at('09:00')
    expect([reminder?.text, reminder?.thread, more]).toEqual([
      `<@${colleague.id}>, action 1 is due today: add fencing`,
      card?.thread,
      [],
    ])
    expect(await at('09:30')).toEqual([])
    expect(cardIn(await press(reminder, 'Done'))?.text).toContain('All actions are done')
  })

  test('a mention is kept and shown as a name, a deleted card comes back, and a request moves it', async () => {
    await using team = await open()
    await team.remove(cardIn(await started(team)))
    const added = await team.say('cause: @colleague ran the failover twice')
    expect(cardIn(added)).toMatchObject({ how: 'posted', text: expect.stringContaining(`@${team.colleague.name} ran`) })

    const shown = await team.say('show the review')
    expect(shown.map((each) => [each.how, isCard(each)])).toEqual([
      ['posted', true],
      ['replaced', false],
    ])
    expect(textOf(await team.say('what is a quorum? @colleague'))).toMatch(/^Quorum/)
  })

  test('catching up reads in pages, waits out a rate limit, and keeps only what stays ticked', async () => {
    await using team = await open()
    await started(team)
    await team.talk([
      ['app', '[FIRING:1] HighErrorRate'],
      ...Array.from({ length: 230 }, () => ['colleague', 'thanks'] as const),
      ['colleague', 'lesson: zebras are not a monitoring system'],
      ['colleague', 'action: I will add fencing'],
    ])
    team.failReading('rate limit')
    // In words, it might be a question about the thread, whose own reading would meet the fault first.
    const [offer] = await team.say('/slo catch-up')
    expect(offer?.text).toMatch(/I read 233 messages.*HighErrorRate.*zebras.*add fencing/s)
    expect(team.reads()).toBeGreaterThan(2)

    const [form] = await team.press(offer, 'Choose')
    const [, last = ''] = /Keep these (\d+) lines/.exec(offer?.text ?? '') ?? []
    const kept = await team.fill(form, { first: last })
    expect(cardIn(kept)?.text).toContain('1 action open.')
    expect(textOf(await team.say('who owns what?'))).toContain(`add fencing (@${team.colleague.name})`)
    expect(textOf(await team.press(cardIn(kept), 'Catch up'))).toContain('nothing new')
    expect(cardIn(await team.press(cardIn(kept), 'Undo'))?.text).not.toContain('action open')

    team.failReading('not allowed')
    expect(textOf(await team.say('/slo catch-up'))).toMatch(/channels:history|Read Message History/)
  })

  test('catching up on a thread that is too long goes on where it stopped', async () => {
    await using team = await open()
    await started(team)
    await team.talk(Array.from({ length: 1050 }, () => ['colleague', 'thanks'] as const))
    // Reading goes on after a time, so this message needs a millisecond of its own.
    await setTimeout(5)
    await team.talk([['colleague', 'lesson: zebras are not a monitoring system']])
    expect(textOf(await team.say('/slo catch-up'))).toMatch(/but not those after.*nothing new/s)

    const before = team.reads()
    expect(textOf(await team.say('/slo catch-up'))).toMatch(/more message.*zebras/s)
    expect(team.reads() - before).toBeLessThan(3)
  })

  test('a review by commands gets its card in the channel', async () => {
    await using team = await open()
    await team.command('/nines zone UTC')
    await team.command('/slo set name:checkout target:99.9')
    const card = cardIn(await team.command(`/slo log when:${YESTERDAY} 14:02-14:49`))
    expect([card?.to, card?.how, card?.thread]).toEqual(['place', 'posted', undefined])
    expect(cardIn(await team.command('/slo note text:cause: two primaries'))).toMatchObject({
      how: 'replaced',
      text: expect.stringContaining('two primaries'),
    })
  })

  test('no thread is read unless the operator has turned that on', async () => {
    await using team = await open(false)
    expect(cardIn(await started(team))?.buttons.map(({ label }) => label)).not.toContain('Catch up')
    expect(textOf(await team.say('catch up on this thread'))).toContain('NINES_READ_THREADS=questions')
    expect(team.reads()).toBe(0)
  })
})

test('on Discord, a review that starts in a channel stays one in replies and in a thread', async () => {
  await using team = await onDiscord()
  const { send } = team
  const replyTo = (on: Seen | undefined, text: string) =>
    send(
      'MESSAGE_CREATE',
      people.reply(text, ((on as Seen).handle as Handle).message as NonNullable<Handle['message']>),
    )
  await send('MESSAGE_CREATE', people.mention('/slo set checkout 99.9 30d'))
  const paste = people.mention(TIMELINE)
  const [answer, card] = await send('MESSAGE_CREATE', paste)
  const all = [...(await replyTo(answer, 'log it')), ...(await replyTo(card, 'lesson: rehearse failovers'))]

  const id = String(paste.id)
  const thread_metadata = { archived: false, auto_archive_duration: 60, archive_timestamp: new Date().toISOString() }
  await send('THREAD_CREATE', { id, type: 11, guild_id: GUILD, parent_id: CHANNEL, name: 'Review', thread_metadata })
  const inThread = (text: string) => send('MESSAGE_CREATE', people.mention(text, ADA, id, { channel_type: 11 }))
  all.push(...(await inThread('cause: two primaries took writes')), ...(await inThread('log it')))
  await inThread('write the postmortem')

  expect(textOf(all)).not.toContain('#2')
  expect(all.filter(isCard).map(({ how }) => how)).toEqual(['replaced', 'replaced', 'replaced'])
  for (const part of ['109%', 'on-call paged', 'rehearse failovers', 'two primaries'])
    expect(await team.file()).toContain(part)
})

test('a Discord replica that stands by knows names, and who is in a channel', async () => {
  const discord = await startDiscord()
  const { adapter } = await makeProgram(discord)
  const workspace = `discord:${GUILD}`
  expect(await adapter.names?.(workspace, [ADA.id, '5'])).toEqual(new Map([[ADA.id, 'Ada']]))
  expect([await adapter.isIn?.(workspace, CHANNEL, ADA.id), await adapter.isIn?.(workspace, CHANNEL, '5')]).toEqual([
    true,
    false,
  ])
  await adapter.stop()
  await discord.stop()
})
