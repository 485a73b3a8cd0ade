// Alerts through the real SDKs. The files in alertmanager/ are what Alertmanager 0.25 posted to its Slack and Discord receivers.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { decodeEnclosed, decodeMessage } from '../../adapters/slack/markup.ts'
import { folderWith, RUNBOOKS } from '../features/documents/archive.ts'
import type { Json } from './discord/check.ts'
import * as people from './discord/people.ts'
import { ADA, CHANNEL, GUILD, OTHER_BOT, THREAD, written } from './discord/world.ts'
import { onDiscord, onSlack, READS_THREADS } from './team.ts'

const posted = (name: string) =>
  JSON.parse(readFileSync(new URL(`alertmanager/${name}.json`, import.meta.url), 'utf8'))
const withRunbooks = (): NodeJS.ProcessEnv => ({
  NINES_DOCS_DIR: folderWith(RUNBOOKS),
  NINES_DOCS_WORKSPACES: `T0001,${GUILD}`,
})
const STEPS = /queuectl scale[\s\S]*Seen before in Mail is late/
const LINK = 'https://wiki.example.com/runbooks/database#replica-lag'
const ON_SLACK = [
  ['slack-default', STEPS],
  ['slack-default-grouped', /can't tell the alert's name/],
  ['slack-button', /dbctl resync/],
  ['slack-grouped', /2 different alerts[\s\S]*ctl /],
] as const

test.each(ON_SLACK)('Find the runbook answers %s for everybody', async (name, steps) => {
  await using team = await onSlack(withRunbooks())
  const seen = await team.running.explain('', { callback_id: 'find_runbook', message: posted(name) })

  expect(seen).toMatchObject([{ to: 'place', text: expect.stringMatching(steps) }])
})

test.each(ON_SLACK)('a question in the thread of %s is about it', { tags: 'guessing' }, async (name, steps) => {
  await using team = await onSlack({ ...withRunbooks(), ...READS_THREADS })
  const messages = [{ ...posted(name), ts: '1.000000', bot_id: 'B1', subtype: 'bot_message' }]
  team.running.slack.api.next('conversations.replies', { body: { ok: true, messages } })

  expect((await team.say('seen this before?')).at(-1)?.text).toMatch(steps)
})

test.each([
  ['Slack', onSlack],
  ['Discord', onDiscord],
])(
  "on %s, a thread that it may not read isn't fetched, and the menu is named",
  { tags: 'guessing' },
  async (_, open) => {
    await using team = await open(withRunbooks())

    expect((await team.say('seen this before?')).at(-1)?.text).toContain('Find the runbook')
    expect(team.reads()).toBe(0)
  },
)

test("Slack's guests get nothing from the folder through the menu", async () => {
  await using team = await onSlack(withRunbooks())
  team.running.slack.api.next('users.info', { body: { ok: true, user: { name: 'ada', is_restricted: true } } })
  const [seen] = await team.running.explain('', { callback_id: 'find_runbook', message: posted('slack-default') })

  expect(seen?.text).toContain('full members')
  expect(seen?.text).not.toContain('queuectl')
})

test('Slack keeps the addresses of links, titles and buttons, also in a forward', () => {
  const button = { type: 'button', text: { type: 'plain_text', text: 'Runbook' }, url: LINK }
  const blocks = [
    { type: 'section', text: { type: 'mrkdwn', text: `<${LINK}|Runbook>` } },
    { type: 'section', accessory: button },
    { type: 'actions', elements: [button] },
    { type: 'rich_text', elements: [{ type: 'link', text: 'Runbook', url: LINK }] },
  ]
  for (const block of blocks) {
    const attachments = [{ is_share: true, message_blocks: [{ message: { blocks: [block] } }] }]
    expect(decodeMessage({ text: '', blocks: [block] }, true)).toBe(`Runbook (${LINK})`)
    expect(decodeEnclosed({ attachments })).toBe(`Runbook (${LINK})`)
    expect(decodeMessage({ text: '', blocks: [block] })).not.toContain(LINK)
  }
  expect(decodeMessage({ text: '', attachments: [{ title: 'Lag', title_link: LINK }] }, true)).toBe(`Lag\n${LINK}`)
})

const title = '[FIRING:1] OrdersStuck'
const linkButton = { type: 1, components: [{ type: 2, style: 5, label: 'Runbook', url: LINK }] }

test.each([
  ['the default template', posted('discord-default'), STEPS],
  ["a title's link", { embeds: [{ title, url: LINK }] }, /dbctl resync/],
  ['a button', { embeds: [{ title }], components: [linkButton] }, /dbctl resync/],
])('on Discord, Find the runbook reads %s', async (_, alert, steps) => {
  await using team = await onDiscord(withRunbooks())
  const asked = people.explain('')
  const data = asked.data as { target_id: string; resolved: { messages: Record<string, Json> } }
  Object.assign(data.resolved.messages[data.target_id] ?? {}, alert)
  const seen = await team.send('INTERACTION_CREATE', { ...asked, data: { ...data, name: 'Find the runbook' } })

  expect(seen.filter(({ to }) => to === 'place')).toMatchObject([{ text: expect.stringMatching(steps) }])
})

test('Discord fetches a replied-to alert that came blank', { tags: 'guessing' }, async () => {
  await using team = await onDiscord({ ...withRunbooks(), ...READS_THREADS })
  const alert = written(OTHER_BOT, '', CHANNEL, posted('discord-default'))
  team.history.push(alert)
  const reply = people.mention('what do I do?', ADA, CHANNEL, {
    type: 19,
    message_reference: { type: 0, channel_id: CHANNEL, message_id: alert.id, guild_id: GUILD },
    referenced_message: { ...alert, embeds: [] },
  })

  expect((await team.send('MESSAGE_CREATE', reply)).at(-1)?.text).toMatch(STEPS)
})

test("on Discord, a question in an alert's thread is about it", { tags: 'guessing' }, async () => {
  await using team = await onDiscord({ ...withRunbooks(), ...READS_THREADS })
  team.history.push(written(OTHER_BOT, '', CHANNEL, { ...posted('discord-default'), id: THREAD }))

  expect((await team.say('is there a runbook for this?')).at(-1)?.text).toMatch(STEPS)
})
