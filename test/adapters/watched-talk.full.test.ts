// What a watch's model gets besides plain messages, and how many requests a long backlog takes, through Bolt and discord.js.

import { describe, expect, test } from 'vitest'
import { finds } from '../support/readings.ts'
import { PLATFORMS } from './channels.ts'
import { EVE, OTHER_BOT, snowflake, user } from './discord/world.ts'
import { openWatchedTeam, postsOf, textOf } from './watched-team.ts'

const REPORT = 'checkout was down from 12:02 to 13:00'
const SLACK_APP = { user: undefined, subtype: 'bot_message', bot_id: 'B1', username: 'Pager' }

async function open(platform: (typeof PLATFORMS)[number]) {
  const team = await openWatchedTeam(platform)
  for (const line of ['/nines zone UTC', '/slo set checkout 99.9 30d open', '/slo watch'])
    await team.ask('team', line)
  const gate = await team.openGate()
  team.setClock('05-01 14:00')

  /** The fields of a message with this file. Without a text, downloading it fails. */
  function fileFields(name: string, text?: string, size = text?.length ?? 100) {
    const url = team.serveFile(text)
    if (platform === 'Discord')
      return { attachments: [{ id: '7', filename: name, content_type: 'text/plain', size, url }] }
    const file = { id: 'F1', name, mode: 'snippet', size, preview: text?.slice(0, 10), url_private_download: url }
    return { subtype: 'file_share', files: [file] }
  }

  /** Resolves to all that the model has been sent by then. */
  async function readAt(time: string): Promise<string> {
    team.model.reads(finds({}))
    await team.tickAt(`05-01 ${time}`)
    return team.read()
  }
  return { ...team, gate, fileFields, readAt }
}

describe.each(PLATFORMS)('on %s', (platform) => {
  test('an outage at the end of a snippet shuts the gate, and its secrets are masked', async () => {
    await using team = await open(platform)
    const text = `${'We met on Friday. '.repeat(150)}\npassword=hunter2hunter2\n${REPORT}`
    await team.say('team', '', undefined, team.fileFields('message.txt', text))
    team.model.reads(finds({ outages: [{ phases: '12:02-13:00 100%', from: 'was down' }] }))

    expect(await team.gate()).toBe(409)
    expect(team.read()).toContain(REPORT)
    expect(team.read()).not.toMatch(/hunter2|can't see/)
    expect(textOf(await team.ask('team', '/slo deploy'))).toContain('Over budget by 15 minutes')
  })

  test.each([
    ['customers.csv', 100],
    ['huge.txt', 50_000],
  ])("the model is told that it can't see %s", async (name, size) => {
    await using team = await open(platform)
    await team.say('team', '', undefined, team.fileFields(name, 'it begins, and then: zebrafish', size))

    expect(await team.readAt('14:20')).toContain("with a file that you can't see")
    expect(team.read()).not.toContain('zebrafish')
  })

  test("a snippet that can't be downloaded holds the gate, but not for good", async () => {
    await using team = await open(platform)
    await team.say('team', 'our notes', undefined, team.fileFields('notes.txt'))

    expect(await team.gate()).toBe(409)
    expect(await team.readAt('15:05')).toContain("(with a file that you can't see): our notes")
    expect(await team.gate()).toBe(200)
  })

  test('the model learns when "Resolved" was edited in below a title that stays', async () => {
    await using team = await open(platform)
    const alert = 'Triggered: checkout is failing'
    const id = await team.say(
      'team',
      alert,
      undefined,
      platform === 'Slack' ? SLACK_APP : { author: user(OTHER_BOT) },
    )
    await team.readAt('14:20')
    team.setClock('05-01 14:58')
    await team.edit(id, `${alert}\nResolved by Mia`)

    expect(await team.readAt('15:20')).toMatch(/14:00 app \(last edited at 2027-05-01 14:58\).*\s+Resolved by Mia/)
  })
})

describe('only on Slack', () => {
  const email = { id: 'F1', mode: 'email', mimetype: 'text/html', subject: 'Outage', plain_text: REPORT }
  test.each([
    ['an email', { user: 'USLACKBOT', bot_id: 'B2', subtype: 'file_share', files: [email] }, REPORT],
    ["an attachment's fallback", { ...SLACK_APP, attachments: [{ fallback: REPORT, footer: 'Pager' }] }, REPORT],
    ['a new topic', { subtype: 'channel_topic', text: `set the channel topic: ${REPORT}` }, REPORT],
    [
      'word of a canvas',
      { files: [{ id: 'F1', mimetype: 'application/vnd.slack-docs' }] },
      "a canvas that you can't see",
    ],
  ])('the model gets %s', async (_, fields, expected) => {
    await using team = await open('Slack')
    await team.tickAt('05-01 14:01')
    await team.say('team', '', undefined, fields)

    expect(await team.readAt('14:20')).toContain(expected)
  })

  test("a watch outlasts Slack's failure to list the members", async () => {
    await using team = await open('Slack')
    await team.say('team', REPORT)
    team.refuse?.('conversations.members', 'fetch_members_failed')
    await team.tickAt('05-01 14:20')

    expect(team.read()).toContain(REPORT)
    expect(JSON.stringify(team.payloads())).not.toContain('stopped watching')
  })

  test('a backlog is read whole and in proportion, even if passing it takes more than one minute allows', async () => {
    const [count, pageSize] = [12_000, 400]
    await using team = await openWatchedTeam('Slack')
    const start = Date.now() - count * 1000
    for (let nth = 0; nth < count; nth++) await team.write('team', start + nth * 1000, `${nth}`)
    const texts = new Set<string>()
    let from: number | undefined = 0
    for (let minute = 10; from !== undefined && minute < 60; minute += 2) {
      team.setClock(`05-01 09:${minute}`)
      const reading = team.source.read(team.id, team.ids.team, '', from)
      if (minute === 10) await expect(reading).rejects.toThrow('rate limit')
      else {
        for (const { text } of (await reading).messages) texts.add(text)
        from = (await reading).cutAt
      }
    }

    expect([...texts]).toEqual(Array.from({ length: count }, (_, nth) => `${nth}`))
    expect(team.reads()).toBeLessThanOrEqual((3 * count) / pageSize)
  })
})

describe('only on Discord', () => {
  test('a file without a media type goes by its name', async () => {
    await using team = await open('Discord')
    const file = { size: REPORT.length, url: team.serveFile(REPORT) }
    const attachments = ['message.txt', 'graph.png'].map((filename, nth) => ({ ...file, id: `${nth + 1}`, filename }))
    await team.say('team', '', undefined, { attachments })

    expect(await team.readAt('14:20')).toContain(REPORT)
    expect(team.read()).toContain('picture')
  })

  test.each([false, true])('after downtime, new talk in an old thread is read (archived: %s)', async (archived) => {
    await using team = await open('Discord')
    const thread = await team.write('team', Date.parse('2027-04-01T10:00Z'), 'all about checkout')
    const thread_metadata = { archived, auto_archive_duration: 60, archive_timestamp: '2027-05-01T15:00:00Z' }
    await team.beginThread?.('team', thread, { thread_metadata })
    await team.write('team', Date.now(), REPORT, thread)
    team.setClock('05-01 16:00')
    team.restart()
    team.model.reads(finds({ outages: [{ phases: '12:02-13:00 100%', from: 'was down' }] }))

    expect(await team.gate()).toBe(409)
    expect(team.read()).toContain(REPORT)
  })

  test.each([
    [['SEV1', 'Resolved', 'Other', 'SEV2'], 'Other'],
    [['SEV1', 'Checkout', 'Resolved', 'Unresolved'], 'Resolved'],
    [['P0', 'Checkout', 'Critical'], 'Checkout'],
    [['SEV1', 'SEV3', 'SEV2'], 'SEV3'],
  ])("of the tags %j, a forum's notice takes %s", async (names, expected) => {
    await using team = await open('Discord')
    const available_tags = names.map((name, nth) => ({ id: `${nth + 1}`, name, moderated: false }))
    await team.create('inc-forum', { type: 15, flags: 16, available_tags })
    await team.ask('team', '/slo watch #inc-forum')

    expect(team.payloads()).toContainEqual(
      expect.objectContaining({ applied_tags: [`${names.indexOf(expected) + 1}`] }),
    )
  })

  test("the model gets a thread's title unless it repeats the first message, and each renaming", async () => {
    await using team = await open('Discord')
    const [named, plain] = [await team.say('team', 'uh oh'), await team.say('team', 'Lunch at noon, anybody?')]
    await team.beginThread?.('team', named, { name: 'checkout is down' })
    await team.beginThread?.('team', plain, { name: 'Lunch at noon' })
    for (const thread of [named, plain]) await team.say('team', 'on my way', thread)
    expect((await team.readAt('14:20')).match(/title: .*/g)).toEqual(['title: "checkout is down"'])

    team.setClock('05-01 14:30')
    await team.say('team', '[resolved] checkout', named, { type: 4 })
    expect(await team.readAt('14:50')).toMatch(/14:30 .*Renamed this thread to "\[resolved\] checkout"/)
  })

  test.each(['#inc-forum', 'inc-*'])('a forum is told, read and stopped, if it is watched as %s', async (given) => {
    await using team = await open('Discord')
    const available_tags = [true, false].map((moderated, nth) => ({ id: `${nth + 1}`, name: 'tag', moderated }))
    const create = () => team.create('inc-forum', { type: 15, flags: 16, available_tags })
    const order = () => team.ask('team', `/slo watch ${given}`)
    const seen = given === 'inc-*' ? await order().then(create) : await create().then(order)
    expect(textOf(postsOf(seen))).toContain('has asked me to watch')
    expect(team.payloads()).toContainEqual(expect.objectContaining({ applied_tags: ['2'] }))

    team.setClock('05-01 14:10')
    const id = snowflake()
    await team.beginThread?.('new', id, { name: 'checkout outage', owner_id: EVE.id })
    await team.say('new', 'down from 12:02 to 13:00', id, { id })
    team.model.reads(finds({ outages: ['12:02-13:00 100%'] }))
    expect(await team.gate()).toBe(409)
    expect(team.read().match(/checkout outage|down from/g)).toEqual(['checkout outage', 'down from'])
    expect(textOf(await team.ask('team', '/slo deploy'))).toContain('Over budget by 15 minutes')

    expect(textOf(await team.ask('new', '/slo watch off', id))).toContain("I've stopped watching this channel")
    await team.say('new', 'zebrafish', id)
    expect(await team.readAt('14:50')).not.toContain('zebrafish')
  })
})
