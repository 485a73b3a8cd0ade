// Transcripts as people have them: copied out of a window, or exported.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readExport } from '../../../../src/cli/chat-exports.ts'
import { readTranscript } from '../../../../src/values/transcript.ts'
import { openChat } from '../../../support/channel.ts'

const clock = { now: Temporal.Instant.from('2026-12-30T12:00Z'), zone: 'UTC' }
const sample = (name: string): string => readFileSync(new URL(`transcripts/${name}`, import.meta.url), 'utf8')

const read = (text: string): string[] =>
  readTranscript(text, clock, readExport).messages.map(
    ({ at, author, isApp, text }) => `${new Date(at).toJSON().slice(5, 16)} ${author}${isApp ? ' (app)' : ''}: ${text}`,
  )

const COPIED = [
  '12-29T10:48 Grafana (app): [FIRING:1] HighErrorRate',
  '12-29T10:50 Mia Li: api went down at 10:45',
  '12-29T10:52 Mia Li: looking',
  '12-29T12:55 Tom (he/him): root cause: the certificate expired\nwe renew it by hand',
  '12-29T13:10 Tom (he/him): action: renew it automatically',
  '12-30T09:05 Mia Li: lesson: watch expiry dates',
]

test.each<[string, (text: string) => string]>([
  ['as it is', String],
  ['in a code block', (text) => `\`\`\`\n${text}\`\`\``],
  ['with the line ends of Windows', (text) => text.replaceAll('\n', '\r\n')],
  ['without its indents', (text) => text.replace(/^ +/gm, '')],
  ['without its empty lines', (text) => text.replace(/\n+/g, '\n')],
  ['with spaces that do not break', (text) => text.replaceAll('  ', '\u00a0\u00a0')],
])("Slack's clipboard is read %s", (_, saved) => expect(read(saved(sample('copied.txt')))).toEqual(COPIED))

test.each([
  ['Mia  [10:50 AM]\nback at 10:45\n[10:52 AM]looking', ['12-30T10:50 Mia: back at 10:45', '12-30T10:52 Mia: looking']],
  ['Mia  10:50 AM\n10:40 lb: slow\n10:41 db: slow', ['12-30T10:50 Mia: 10:40 lb: slow\n10:41 db: slow']],
  [
    'Mia\n  Yesterday at 10:50 AM\nFriday\n\nTom\n  5 minutes ago\nok',
    ['12-29T10:50 Mia: Friday', '12-30T11:55 Tom: ok'],
  ],
  ['Mia:tada:  10:50\nnew\n10:51\n12', ['12-30T10:50 Mia: new', '12-30T10:51 Mia: 12']],
  ['Grafana\nAPP\n — Today at 10:50\nfiring', ['12-30T10:50 Grafana (app): firing']],
  [
    '[10:50] Mia: it began at\n10:45\n[10:51] Tom: ok (edited)',
    ['12-30T10:50 Mia: it began at\n10:45', '12-30T10:51 Tom: ok'],
  ],
])('%j has its messages', (text, messages) => expect(read(text)).toEqual(messages))

test('a time that is counted from now is said to be', () =>
  expect(readTranscript('Tom\n  5 minutes ago\nok', clock).taken).toEqual([expect.stringContaining('from now')]))

test("DiscordChatExporter's text has its alerts, and no previews, reactions or struck-out words", () =>
  expect(read(sample('exported.txt'))).toEqual([
    '12-29T10:48 Grafana (app): [FIRING:1] HighErrorRate\n5xx at 40%\nAlerting\nhttps://grafana.example/alerting/1',
    '12-29T10:50 mia: see https://status.example/1',
    '12-29T12:55 tom: root cause: the certificate expired\n10:40 renewal: failed',
    '12-30T09:05 mia: lesson: watch expiry dates',
  ]))

test.each(['29/12/2026 10:50', '29.12.2026 10:50', '2026-12-29 10:50', '29-Dec-26 10:50 AM'])(
  'an export may write its time as %s, with its zone on top',
  (time) => {
    expect(read(`[${time}] mia\nhi`)).toEqual(['12-29T10:50 mia: hi'])
    expect(read(`Europe/Berlin\n[${time}] mia\nhi`)).toEqual(['12-29T09:50 mia: hi'])
  },
)

test("Slack's export is decoded like a live message", () =>
  expect(read(sample('exported.json'))).toEqual([
    '12-29T10:48 Grafana (app): [FIRING:1] HighErrorRate\n5xx at 40%',
    '12-29T10:50 Mia Li: see https://status.example/1',
    '12-29T12:55 Tom: root cause: a change (https://git.example/7) set the timeout < 1s',
    '12-29T13:10 Tom: action: @Mia Li to raise it',
  ]))

test.each([
  '[{"ts":"soon","text":"hi"}]',
  '[{"ts":1,"user_profile":{"real_name":7},"blocks":7,"text":{}}, null]',
  '[{',
])('%s is no transcript', (text) => expect(read(text)).toEqual([]))

test.each([
  ['copied.txt', 'the certificate expired we renew it by hand'],
  ['exported.txt', 'the certificate expired'],
  ['exported.json', 'set the timeout < 1s'],
])('catching up on %s finds its alert and its cause', async (name, cause) => {
  const { text } = await openChat({ now: clock.now }).send({ say: 'catch up', files: [{ name, text: sample(name) }] })

  expect(text).toContain('HighErrorRate')
  expect(text).toContain(cause)
  expect(text).not.toContain('somebody else')
})

test.each([
  '[10:02:11] <mia> api is down\n[10:04:02] *** tom has joined #ops\n[10:22:30] <mia> back\n[10:24:00] *** tom has quit (Ping timeout)',
  '10:02 <mia> api is down\n10:04 -!- tom [~tom@example] has joined #ops\n10:22 <mia> back\n10:24 <-- tom has quit',
  'mia  10:02 AM\napi is down\n\ntom  10:04 AM\njoined #ops.\n\nmia  10:22 AM\nback',
])('joins and quits are no messages, and no part of one: %j', (log) =>
  expect(read(log)).toEqual(['12-30T10:02 mia: api is down', '12-30T10:22 mia: back']),
)

test.each([undefined, 1])("Slack's API wraps its messages, and a mention may carry a name (indent %s)", (indent) => {
  const message = { user: 'U1', user_profile: { real_name: 'Mia' }, ts: '1798624920.0001', text: '<@U2|tom> look' }

  expect(read(JSON.stringify({ ok: true, messages: [message, message] }, undefined, indent))).toEqual([
    '12-30T10:02 Mia: @tom look',
    '12-30T10:02 Mia: @tom look',
  ])
})
