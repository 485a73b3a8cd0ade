// What the writing model gets in a watched channel, through Bolt and discord.js: the outage that was meant, and Nines' own posts.

import { describe, expect, onTestFinished, test } from 'vitest'
import type { ModelConfig } from '../../../src/assistant/config.ts'
import { MARKS } from '../../../src/assistant/model-words.ts'
import { readEnvironment } from '../../../src/cli/config.ts'
import { commands } from '../../../src/features.ts'
import { openModel } from '../../../src/old/llm/model.ts'
import type { Seen } from '../../adapters/contract.ts'
import { BOT as DISCORD_BOT, user } from '../../adapters/discord/world.ts'
import { BOT as SLACK_BOT } from '../../adapters/slack/web-api.ts'
import { calls, serveModel, wrote } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'
import { remembering } from '../../support/world.ts'
import { PLATFORMS } from '../../adapters/channels.ts'
import type { Handle } from '../../adapters/discord/driver.ts'
import * as people from '../../adapters/discord/people.ts'
import { onDiscord } from '../../adapters/team.ts'
import { openWatchedTeam, textOf } from '../../adapters/watched-team.ts'

const DRAFT = 'We are sorry for the trouble.'
const FOR_CUSTOMERS = 'slo write for=customers'
const labelsOf = (seen: readonly Seen[]): string[] => seen.flatMap(({ buttons }) => buttons.map(({ label }) => label))
const withButton = (seen: readonly Seen[], label: string): Seen | undefined =>
  seen.findLast(({ buttons }) => buttons.some((button) => button.label === label))

/** A channel with two unconfirmed outages of the last day. Any later reading takes its talk to be about the first. */
async function open(platform: (typeof PLATFORMS)[number]) {
  const team = await openWatchedTeam(platform)
  for (const line of ['/nines zone UTC', '/slo set checkout 99.9 30d', '/slo watch on']) await team.ask('team', line)
  async function fail(hour: number, title: string, cause: string) {
    team.setClock(`05-01 ${hour}:30`)
    await team.say('team', `checkout was down from ${hour}:00 to ${hour}:10. ${title}, since ${cause}`)
    const outage = { id: `o9${hour}`, title, phases: `${hour}:00-${hour}:10 100%` }
    team.model.reads(finds({ outages: [outage], lines: [{ kind: 'cause', text: cause }] }))
    await team.tickAt(`05-01 ${hour}:50`)
  }
  await fail(10, 'Ticket sale stalled payments', 'a coupon lookup locked the table')
  await fail(12, 'Mail queue blocked orders', 'a poison message stuck the consumer')
  team.model.reads(finds({ about: 'o1' }))
  team.setClock('05-01 15:00')

  /** The part of the writer's last request that Nines has on record. */
  const record = (): string => /THE RECORD[\s\S]*?\n\n/.exec(material())?.[0] ?? ''
  const material = (): string => team.model.requests.at(-1)?.slice(1).join('\n') ?? ''
  function tell(words: string, call: string, thread?: string, text = DRAFT): Promise<Seen[]> {
    team.model.says(calls(call), wrote(text))
    return team.ask('team', words, thread)
  }
  /** On Discord, a draft for customers first has to be asked for by a press. */
  async function shown(seen: Seen[]): Promise<Seen[]> {
    const offer = withButton(seen, 'Show me the draft')
    return offer ? team.press(offer, 'Show me the draft') : seen
  }
  return { ...team, record, material, tell, shown }
}

describe.each(PLATFORMS)('on %s', (platform) => {
  test("a draft is about the outage that its words name, whatever the reading takes the day's talk for", async () => {
    await using team = await open(platform)
    const seen = await team.shown(await team.tell('a client wants a note on the mail queue', FOR_CUSTOMERS))

    expect(textOf(seen)).toContain(DRAFT)
    expect(team.record()).toContain('a poison message')
    expect(team.record()).not.toContain('coupon')
    expect(team.model.requests[0]?.join()).not.toContain('Mail queue blocked')
  })

  test.each([
    ['no outage', 'an incident report on the launch for Gwen please'],
    ['both', 'a note on the ticket sale payments and the mail queue, for our client'],
  ])('words that fit %s get a question, whose answer keeps the request', async (_, words) => {
    await using team = await open(platform)
    const asked = await team.tell(words, FOR_CUSTOMERS)
    const labels = labelsOf(asked)

    expect(labels).toEqual([expect.stringMatching(/^U2.*Mail/), expect.stringMatching(/^U1.*Ticket/), 'None of these'])
    expect(team.model.requests).toHaveLength(1)
    await team.shown(await team.press(asked.at(-1), labels[0] ?? ''))
    expect(team.record()).toContain('a poison message')
    expect(team.material()).toContain(`Wish: ${words}`)
  })

  test("a draft on an outage that is named by its number doesn't tie its thread to another", async () => {
    await using team = await open(platform)
    const seen = await team.tell('two lines on U2 for my manager', 'slo write for=managers incident=U2')

    expect(team.record()).toContain('a poison message')
    expect(textOf(seen)).not.toContain('I take this thread')
  })

  test('None of these drafts the text without any outage, and so does Shorter after it', async () => {
    await using team = await open(platform)
    const asked = await team.tell('tell our customers about the launch', FOR_CUSTOMERS)
    const draft = await team.shown(await team.press(asked.at(-1), 'None of these'))
    expect([textOf(draft), team.record()]).toEqual([expect.stringContaining(DRAFT), ''])

    await team.press(withButton(draft, 'Shorter'), 'Shorter')
    expect([team.material(), team.record()]).toEqual([expect.stringContaining('Wish: shorter'), ''])
  })

  test('a thread whose own talk tells of no outage asks too', async () => {
    await using team = await open(platform)
    team.model.reads(finds({}))
    const thread = await team.write('team', Date.now() - 60_000, 'Gwen from the client has called again')
    const asked = await team.tell('draft the incident report', FOR_CUSTOMERS, thread)

    await team.shown(await team.press(asked.at(-1), labelsOf(asked)[1] ?? ''))
    expect(team.record()).toContain('a coupon lookup')
  })

  test('a wish stays with the outage of the last draft', async () => {
    await using team = await open(platform)
    const thread = await team.write('team', Date.now() - 60_000, '@Nines hello')
    await team.tell('two lines on the mail queue for my manager', 'slo write for=managers', thread)
    await team.tell('shorter please', 'slo write wish=shorter', thread)

    expect(team.record()).toContain('a poison message')
  })

  test('a text for outsiders is offered no lookups', async () => {
    await using team = await open(platform)
    await team.shown(await team.tell('a client wants a note on the mail queue', FOR_CUSTOMERS))

    expect(team.model.requests.at(-1)?.join('\n')).not.toMatch(/CALLS|lookups|slo outage/)
  })

  const OWN = platform === 'Slack' ? { user: SLACK_BOT } : { author: user(DISCORD_BOT) }
  const NOTICE = 'Ada has asked me to watch this channel.'

  test("the writer sees the post that its thread stands under and a public draft, but not for outsiders' texts", async () => {
    await using team = await open(platform)
    const thread = await team.say('team', NOTICE, undefined, OWN)
    team.setClock('05-01 15:10')
    await team.say('team', `We were down for 77 minutes.\n${MARKS.draft}`, thread, OWN)
    team.setClock('05-01 15:20')
    const answer = await team.tell('what does that mean', 'slo ask', thread, 'It lasted 77 minutes.')

    expect(team.material()).toContain(`Nines: ${NOTICE}`)
    expect(team.material()).toContain('Nines: We were down for 77 minutes.')
    expect(textOf(answer)).toContain("I couldn't check “77 minutes”")

    await team.shown(await team.tell('a client wants a note on the mail queue', FOR_CUSTOMERS, thread))
    expect(team.material()).toContain('Draft: a text for customers')
    expect(team.material()).not.toMatch(/asked me to watch|77 minutes/)
  })

  test("a reply that isn't kept doesn't come back from the platform", async () => {
    await using team = await open(platform)
    const thread = await team.write('team', Date.now(), '@Nines what do the notes say')
    team.setClock('05-01 15:01')
    await team.say('team', 'They say zebrafish.', thread, OWN)
    team.setClock('05-01 15:10')
    await team.say('team', `It was the okapi.\n${MARKS.answer}`, thread, OWN)
    await team.say('team', 'A reminder: the alert is due.', thread, OWN)
    team.setClock('05-01 15:20')
    await team.tell('what is due', 'slo ask', thread)

    expect(team.material()).toContain('the alert is due')
    expect(team.material()).not.toMatch(/zebrafish|okapi/)
  })
})

test('on Discord, the writer sees the post that a message replies to, without permission to read threads', async () => {
  const [model, { store }] = [await serveModel(), remembering()]
  onTestFinished(model.close)
  const config = { ...(readEnvironment(model.env).model as ModelConfig), workspaces: ['discord:*'] }
  await using team = await onDiscord(false, await openModel({ config, commands, store }))
  const due = Temporal.Now.zonedDateTimeISO('UTC').add({ days: 2 }).withPlainTime('09:01')
  await team.say('/slo set checkout 99.9 30d')
  await team.say(`/slo weekly ${due.toLocaleString('en', { weekday: 'short' })} 09:00 UTC`)
  const [post] = await team.tick(due.toInstant())
  const { message } = (post as Seen).handle as Required<Handle>
  model.says(calls('slo ask'), wrote('All is well.'))
  await team.send('MESSAGE_CREATE', people.reply('what does that tell us', message as NonNullable<typeof message>))

  expect(model.requests[1]?.join()).toMatch(/Nines \(the new message replies to this one\): .*Error budgets this week/)
})
