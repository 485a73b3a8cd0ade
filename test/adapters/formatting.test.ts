// The bot reads what people see: no struck-out text or marks, but tables, forwards and the blocks of alerts.

import { expect, test } from 'vitest'
import * as discord from '../../adapters/discord/receive.ts'
import { decodeMessage } from '../../adapters/slack/markup.ts'
import * as slack from '../../adapters/slack/receive.ts'

const onSlack = (text: string, more: object = {}): string | undefined =>
  slack.readMessage(
    { type: 'app_mention', user: 'U1', ts: '1.1', channel: 'C1', text: `<@U9>${text}`, ...more },
    { team_id: 'T1' },
    'U9',
    Temporal.Now.instant(),
  )?.input.say

const onDiscord = (text: string, more: object = {}) =>
  discord.readMessage(
    {
      content: `<@9>${text}`,
      guildId: null,
      author: { bot: false, system: false },
      webhookId: null,
      system: false,
      mentions: { roles: new Set() },
      ...more,
    },
    { user: '9' },
  )

test.each([
  [' down ~~47 minutes~~ 57 minutes', 'down 57 minutes'],
  [' down _47 minutes_ at *_99.9%_*, *5* times', 'down 47 minutes at 99.9%, 5 times'],
  [': /slo', '/slo'],
  [' `/slo log cart 5m`', '/slo log cart 5m'],
  [' :100:', '💯'],
])('%j is read as %j', (typed, say) => {
  expect(onSlack(typed.replaceAll('~~', '~'))).toBe(say)
  expect(onDiscord(typed)).toEqual({ say })
})

test.each([
  'down ~47 minutes, then ~5-~10 more',
  '14:02:11 2*3*4 and 2 * 3 * 4',
  ':pray:',
  'rate(http_requests_total{code=~"5.*",path!~".*"}[$__rate_interval]) by (__name__)',
  'note `a ~~b~~ *c*` stays',
])('%j stays as it is', (say) => {
  expect(onSlack(` ${say}`)).toBe(say)
  expect(onDiscord(` ${say}`)).toEqual({ say })
})

test('a pasted table and a forwarded message are read, and a link preview is not', () => {
  const rows = [
    ['Day', 'Down'],
    ['Monday', '20 minutes'],
  ].map((row) => row.map((text) => ({ type: 'raw_text', text })))
  const attachments = [
    { blocks: [{ type: 'table', rows }] },
    { is_share: true, text: 'down 5m' },
    { title: '10 tips' },
  ]
  expect(onSlack(' these', { attachments })).toBe('these\nDay\tDown\nMonday\t20 minutes\ndown 5m')
  const messageSnapshots = new Map([['1', { content: 'down 5m', embeds: [], components: [] }]])
  expect(onDiscord('', { messageSnapshots })).toEqual({ say: 'down 5m' })
})

test("an alert's blocks are read beside its text, titles first and times by their number", () => {
  const blocks = [
    { type: 'section', fields: [{ type: 'mrkdwn', text: '*Since:* <!date^1798189980^{time}|9:13 AM>' }] },
  ]
  const attachments = [{ text: '**Firing**', title: 'Errors' }]
  expect(decodeMessage({ text: 'Incident', blocks, attachments })).toBe(
    'Incident\nSince: 2026-12-25T09:13:00Z\nErrors\nFiring',
  )
})

test("an alert's cards and containers are read whole", () => {
  const [title, subtitle, body] = ['Firing', 'checkout', 'Disk full'].map((text) => ({ type: 'mrkdwn', text }))
  const blocks = [{ type: 'container', title, child_blocks: [{ type: 'card', body, subtitle }] }]
  expect(decodeMessage({ text: '', blocks })).toBe('Firing\ncheckout\nDisk full')
})
