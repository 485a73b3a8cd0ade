// What a review needs of each platform without a model, through Bolt and discord.js. Both local servers check every payload's limits.

import { describe, expect, test } from 'vitest'
import { MOST_PHASES } from '../../src/values/outage/types.ts'
import { labelsOf, textOf } from './calendar.ts'
import type { Seen } from './contract.ts'
import type { Handle } from './discord/driver.ts'
import type { Held } from './discord/messages.ts'
import * as people from './discord/people.ts'
import { ADA, CHANNEL, GUILD } from './discord/world.ts'
import { pressLabel, type Spot } from './office.ts'
import { officeOnSlack } from './slack/office.ts'
import { onDiscord, onSlack, PLATFORMS, type Team } from './team.ts'

const TODAY = Temporal.Now.plainDateISO('UTC')
const DAY = TODAY.subtract({ days: 1 })
const SET_UP = ['/nines zone UTC', '/slo set checkout 99.9 30d', `/slo log checkout ${DAY} 14:02-14:49`]

const having = (all: readonly Seen[], label: string) => all.findLast((each) => labelsOf([each]).includes(label))
const range = (length: number): number[] => Array.from({ length }, (_, nth) => nth)
const clock = (minutes: number): string => new Temporal.PlainTime().add({ minutes }).toString().slice(0, 5)

async function withReview(open: (env: NodeJS.ProcessEnv) => Promise<Team>): Promise<Team> {
  const team = await open({})
  for (const line of SET_UP) await team.say(line)
  return team
}

describe.each(PLATFORMS)('on %s', (_, open) => {
  test("a line's link shows its whole address, and neither a disguised one nor a picture is live", async () => {
    await using team = await withReview(open)
    const url = 'https://wiki.example.com/api_latency_(p99)?a=1&b=*2'
    const seen = await team.say(
      `cause: see ${url}, https://bank.example@evil.example and ![p](https://a.example/p.png)`,
    )
    const sent = JSON.stringify(seen.map(({ handle }) => handle))

    expect([`"url":"${url}","text":"${url}"`, `<${url}>`].filter((link) => sent.includes(link))).toHaveLength(1)
    expect(sent).not.toMatch(/"url":"https:\/\/bank|<https:\/\/bank|"text":"p"|[^\\]\[p\]\(https/)
    await team.say('/slo postmortem')
    expect(await team.file()).toMatch(/^(?!.*!\[).*p\.png/s)
  })

  test('a review of nearly 500 lines and 60 phases fits, and its postmortem has every line', async () => {
    await using team = await withReview(open)
    const phases = range(MOST_PHASES).map((nth) => `${DAY} ${clock(nth * 10)}-${clock(nth * 10 + 10)} ${10.5 + nth}%`)
    for (const nth of range(3)) {
      // Slack's fallback text escapes each of these signs, which makes it five times as long.
      const ticket = `https://t.example/?${nth}`.padEnd(290, '&')
      await team.say(`/slo set api${nth} 99`)
      await team.say(`/slo log api${nth} phases="${phases.join('; ')}"`)
      await team.say(`/slo note kind=action text="${`fence the primary ${nth} `.repeat(40)}" ticket=${ticket}`)
    }
    for (const paste of range(4)) {
      const lines = range(122).map(
        (nth) => `${DAY} ${clock(paste * 122 + nth)} next step <&> https://a.example/${nth}`,
      )
      await team.say(`/slo note timeline: ${lines.join('\n')}`)
    }
    for (const line of ['review', 'review timeline', 'actions', 'incidents'])
      expect(await team.say(`/slo ${line}`), line).not.toEqual([])
    const card = having(team.screen(), 'Postmortem')
    expect((await team.press(card, 'Change #4'))[0]?.how).toBe('form')
    await team.press(card, 'Postmortem')

    expect((await team.file()).match(/next step/g)).toHaveLength(488)
  })

  test('asking for a review brings its deleted card back', async () => {
    await using team = await withReview(open)
    await team.remove(having(team.screen(), 'Postmortem'))
    await team.say('cause: the pool ran dry')
    await team.say('/slo review 1')

    expect(having(await team.say('fix: a larger pool'), 'Postmortem')?.text).toMatch(/ran dry.*larger pool/s)
  })

  test("Change on the card of a service without an SLO stays with that review, and spends nobody's budget", async () => {
    await using team = await open({})
    for (const line of SET_UP.slice(0, 2)) await team.say(line)
    const [start] = await team.pressInChannel((await team.command('/nines help'))[0], 'Start a review')
    const card = having(await team.fill(start, { service: 'mail', when: `${DAY} 10:30-12:30` }), 'Postmortem')
    const added = await team.fill((await team.pressInChannel(card, 'Change'))[0], { cause: 'the pool ran dry' })

    expect(having(added, 'Postmortem')?.text).toMatch(/#1 on mail.*the pool ran dry/s)
    expect(textOf(await team.say('/slo deploy checkout'))).toMatch(/^Yes.*nothing spent/)
  })
})

test('on Discord, replies and a thread on the first message stay with their review, beside a later one', async () => {
  await using team = await onDiscord({})
  const post = (message: Parameters<typeof team.send>[1]) => team.send('MESSAGE_CREATE', message)
  const replyTo = (on: Seen | undefined, text: string) =>
    post(people.reply(text, ((on as Seen).handle as Handle).message as Held))
  for (const line of SET_UP.slice(0, 2)) await post(people.mention(line))
  const first = people.mention(`${DAY} UTC\n14:02 checkout goes down\n14:49 checkout recovered`)
  const [receipt, card] = await post(first)
  await post(people.mention(`/slo log checkout ${DAY} 18:00-18:05`))
  const id = String(first.id)
  const thread_metadata = { archived: false, auto_archive_duration: 60, archive_timestamp: new Date().toISOString() }

  expect(textOf(await replyTo(receipt, 'cause: two primaries'))).toContain('Added #1, cause')
  expect(textOf(await replyTo(card, 'lesson: rehearse failovers'))).toContain('Added #1, lesson')
  await team.send('THREAD_CREATE', {
    id,
    type: 11,
    guild_id: GUILD,
    parent_id: CHANNEL,
    name: 'Why',
    thread_metadata,
  })
  expect(textOf(await post(people.mention('fix: fencing', ADA, id, { channel_type: 11 })))).toContain('Added #1, fix')
})

describe('only on Slack', () => {
  test("another company's people get no form from a card, and correct nothing in words", async () => {
    const office = await officeOnSlack()
    const spot: Spot = { place: 'connect', thread: 'outage', who: 'ada' }
    for (const line of ['/slo set checkout 99.9 30d', '/slo log checkout 10:00-11:00', 'cause: the pool ran dry'])
      await office.say(spot, line)
    const card = await office.say(spot, '/slo review card')
    const refusal = [{ to: 'asker', buttons: [], text: expect.stringContaining('Only people from') }]

    expect(await pressLabel(office, card, 'Change', 'outsider')).toMatchObject(refusal)
    expect(await office.say({ ...spot, who: 'outsider' }, 'it was 20 minutes')).toMatchObject(refusal)
  })

  test("a group message gets its reminder, though the app may not list the group's members", async () => {
    await using team = await onSlack({})
    const due = TODAY.add({ days: 3 })
    const { api } = team.running.slack
    const { answer } = api
    api.answer = async (method, ...rest) =>
      ['conversations.members', 'conversations.info'].includes(method)
        ? { body: { ok: false, error: 'missing_scope', needed: 'mpim:read' } }
        : answer(method, ...rest)
    for (const line of [...SET_UP, `action: add fencing, @colleague, by ${due}`]) await team.say(line)

    expect(textOf(await team.tick(Temporal.Instant.from(`${due}T09:01Z`)))).toMatch(/^<@\w+>.*due today: add fencing/)
  })
})
