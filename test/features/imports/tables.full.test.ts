// Importing the files that teams have: what is read, what is asked, what is refused, and Undo.

import { describe, expect, test, vi } from 'vitest'
import type { Asker } from '../../../src/core/asker.ts'
import type { Bot } from '../../../src/core/bot.ts'
import type { Input } from '../../../src/core/input.ts'
import { decodeFile } from '../../../src/core/platform/download.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import type { Button } from '../../../src/core/reply.ts'
import { writeCsv } from '../../../src/features/imports/export/csv.ts'
import { runProcess } from '../../cli/running/command-line.ts'
import { ENGINES } from '../../support/stores.ts'
import { asker, openBot, remembering } from '../../support/world.ts'

const shared = await openBot()
let places = 0

/** A channel of its own with the SLO checkout, on 22 November 2026 in Berlin. */
async function channel(more: Partial<Asker> = {}, bot: Bot = shared) {
  const who = asker({ place: `C${++places}`, zone: async () => 'Europe/Berlin', conversation: { id: 'T' }, ...more })
  const buttons: Button[] = []
  async function send(input: Input): Promise<string> {
    const { reply } = await bot.answer(input, who)
    buttons.push(...reply.blocks.flatMap((block) => (block.kind === 'buttons' ? block.buttons : [])))
    return plainReply(reply)
  }
  await send({ say: '/slo set checkout 99.9 30d' })
  const token = (label: string): string => buttons.findLast((each) => each.label === label)?.token ?? ''
  return {
    send,
    token,
    say: (say: string) => send({ say }),
    upload: (file: string | Buffer, say = 'import this') =>
      send({ say, files: [decodeFile('a.csv', Buffer.from(file))] }),
    press: (label: string) => send({ press: token(label), on: 'private' }),
    /** The lines of the export, without its header. */
    /** Without the columns for phases, severity, lead and failed events, if they're empty. */
    ledger: async () =>
      (await send({ command: '/slo export csv' }))
        .split('\n')
        .filter((line) => /,20\d\d-/.test(line))
        .map((line) => line.replace(/,,,,$/, '')),
  }
}

const TIMES = 'checkout,2026-11-13T13:02:00Z,2026-11-13T13:49:00Z,2820'
const PLAIN = `${TIMES},1,no,`

test.each([
  ...[
    '2026-11-13 14:02',
    '13.11.2026 14:02',
    '13/11/26 14:02',
    '11/13/2026 2:02:00 PM',
    '2026/11/13 14:02',
    '13-Nov-26 14:02',
    'Nov 13, 2026, 2:02 PM',
    'November 13, 2026 at 8:02am EST',
    'Fri, 13 Nov 2026 13:02:00 GMT',
    'Fri Nov 13 13:02:00 UTC 2026',
    'Fri Nov 13 2026 14:02:00 GMT+0100 (Central European Standard Time)',
    '2026-11-13 05:02:00 -0800',
    '2026-11-13 05:02 -08:00',
    '2026-11-13 13:02:00.000 +0000 UTC',
    '2026-11-13 13:02:00+00',
    '2026-11-13T14:02:00.000',
    '1794574920',
    '1794574920000',
    '46339,5847222222',
  ].map((start) => [`Start;Minutes\n${start};47`, PLAIN]),
  ...['47m', '0:47:00', 'PT47M', '0d 0h 47m', '0 hrs, 47 mins', '2820s'].map((length) => [
    `Start;Duration\n2026-11-13 14:02;${length}`,
    PLAIN,
  ]),
  ['Start (UTC),End\n2026-11-13 13:02,13:49', PLAIN],
  ['All times UTC\nStart,End\n2026-11-13 13:02,2026-11-13 13:49', PLAIN],
  ['Start,Hours,Time zone\n2026-11-13 22:02,0:47,Asia/Tokyo', PLAIN],
  ['Start date,Start time,End date,End time\n2026-11-13,14:02,2026-11-13,14:49', PLAIN],
  ['| Date | Time |Cause|\n|---|---|--|\n| 13 Nov | 14:02-14:49 |dns|', `${PLAIN}dns`],
  ['Start    Minutes\n2026-11-13 14:02    47', PLAIN],
  [
    'Outages;;\r\n\r\nDate;Start;End;Users affected\r\n13.11.2026;14:02;14:49;12,5 %\r\nTotal;;;1\r\n',
    `${TIMES},0.125,no,`,
  ],
  ['slo, from, minutes, planned, notes\ncheckout, 2026-11-13T13:02:00Z, 47, x, "a, b"', `${TIMES},1,yes,"a, b"`],
  [
    'Start,Minutes,Impact,Users affected,Type\n2026-11-13 14:02,47,major,1200,Maintenance',
    `${TIMES},1,yes,,,major,,`,
  ],
  ['Event,Date-Time,Duration (in mins.)\nUp,2026-11-13 14:49,900\nDown,2026-11-13 14:02,47', PLAIN],
  [
    '{"data":[{"attributes":{"title":"dns","startedAt":"2026-11-13T13:02:00Z","resolvedAt":"2026-11-13T13:49:00Z","services":[{"name":"Checkout API"}]}}]}',
    `${PLAIN}dns`,
  ],
  ['```json\n[{"start":1794574920,"minutes":47}]\n```\n', PLAIN],
  ['Start,Duration (mm:ss)\n2026-11-13 14:02,47:00', PLAIN],
  ['Date;Heure de début;Heure de fin\n13/11/2026;14h02;14h49', PLAIN],
  ['Start Time,Resolve Time\n2026-11-13 14:02,2026-11-13 14:49', PLAIN],
  ['Timestamp,Date of outage,Minutes\n2026-11-15 9:12:44,2026-11-13 14:02,47', PLAIN],
  ['Start (New York time),Minutes\n2026-11-13 08:02,47', PLAIN],
  ['Start,Minutes\n2026-11-13 13:02,47\nAll times are UTC', PLAIN],
  ['Outages 2025\nStart,Minutes\n13 Nov 14:02,47', PLAIN.replaceAll('2026', '2025')],
  ['Year,Start,Minutes\n2025,13 Nov 14:02,47', PLAIN.replaceAll('2026', '2025')],
  ['Start,Minutes,Unplanned\n2026-11-13 14:02,47,no', `${TIMES},1,yes,`],
  ['Start,Minutes,Sort of work\n2026-11-13 14:02,47,Planned', `${TIMES},1,yes,`],
  // Each of these has a second row that isn't an outage of checkout.
  ...[
    ['Host', 'Checkout', 'db7'],
    ['Stack', 'production', 'staging'],
    ['Counts toward SLA', 'yes', 'no'],
    ['up', 'false', 'true'],
    ['Up', '0', '1'],
    ['is_healthy', 'N', 'Y'],
    ['down', 'TRUE', 'FALSE'],
    ['Outage', 'x', ''],
    ['False positive', 'no', 'yes'],
    ['Status', 'offline', 'online'],
    ['Status code', '503', '200'],
    ['Probe said', 'DOWN', 'UP'],
    ['checkout', '1.0', '0.0'],
    ['checkout_affected', 'x', ''],
    ['Checkout', 'down', 'up'],
  ].map(([name, ours, other]) => [
    `Start,Minutes,${name}\n2026-11-13 14:02,47,${ours}\n2026-11-14 14:02,5,${other}`,
    PLAIN,
  ]),
  ['Start,Minutes\nCheckout,\n2026-11-13 14:02,47\nBilling,\n2026-11-14 14:02,5', PLAIN],
  ['Start,Minutes\n2026-11-13 14:02,47\n2026-11-13 14:02,47', PLAIN],
  ['{"checkout":[{"start":1794574920,"minutes":47}],"billing":[{"start":1794674920,"minutes":5}]}', PLAIN],
  [
    '[{"services":{"type":"list","value":["checkout"]},"period":{"start":1794574920,"end":{"$date":"2026-11-13T13:49:00Z"}}}]',
    PLAIN,
  ],
  ['[{"minutes":47,"stamps":[{"value":{"value":"2026-11-13T13:02:00Z"},"stamp":{"name":"Impact started"}}]}]', PLAIN],
  ['Start,Minutes,checkout\n2026-11-13 14:02,47,1\n2026-11-14 14:02,5,0\nTotal,52,7', PLAIN],
  ['Monitor,State,Time\nCheckout,down,2026-11-13 14:02\nCHECKOUT,up,2026-11-13 14:49', PLAIN],
  // Drills and notices.
  ...[
    ['isDrill', 'false', 'true'],
    ['Type', 'incident', 'Game day'],
    ['Impact', '', 'none'],
  ].map(([name, real, other]) => [
    `Start,Minutes,${name}\n2026-11-13 14:02,47,${real}\n2026-11-14 14:02,5,${other}`,
    PLAIN,
  ]),
  // Statuspage's time of the fix: one that held, one that began the incident, and one before a relapse.
  ...[
    { monitoring_at: '2026-11-13T13:49:00Z', resolved_at: '2026-11-16T08:00:00Z' },
    { monitoring_at: '2026-11-13T13:02:01Z' },
    {
      monitoring_at: '2026-11-13T13:10:00Z',
      incident_updates: [{ status: 'identified', created_at: '2026-11-13T13:15:00Z' }],
    },
  ].map((more) => [
    JSON.stringify([{ started_at: '2026-11-13T13:02:00Z', resolved_at: '2026-11-13T13:49:00Z', ...more }]),
    PLAIN,
  ]),
  // One incident over several rows.
  ...[
    '7,2026-11-13 14:30,14:49\n7,2026-11-13 14:02,14:10\n7,2026-11-13 14:10,14:30',
    '7,2026-11-13 14:02,14:49\n7,2026-11-13 14:10,14:20',
    ',2026-11-13 14:02,14:10\n,2026-11-13 14:10,14:49',
  ].map((rows) => [`incident_id,start,end\n${rows}`, PLAIN]),
  [
    'ID,Start,Minutes,Share\n7,2026-11-13 14:02,23.5,100%\n7,2026-11-13 14:25:30,23.5,50%',
    `${TIMES},0.75,no,,"2026-11-13 13:02-13:25:30 UTC; 2026-11-13 13:25:30-13:49 UTC 50%",,,`,
  ],
  // Monitors' logs.
  ...[
    ['Status', 'Up', 'Down'],
    ['up', '1', '0'],
    ['failed', 'false', 'true'],
    ['HTTP status', '200', '502'],
    ['Event', 'recovered', 'outage'],
  ].map(([name, up, down]) => [
    `Time,${name}\n2026-11-13 15:00,${up}\n2026-11-13 14:49,${up}\n2026-11-13 14:30,${down}\n2026-11-13 14:02,${down}\n2026-11-13 09:00,${up}`,
    PLAIN,
  ]),
  ...['Name', 'Monitor'].map((name) => [
    `${name},Status,DateTime,Message\ncheckout,Down,2026-11-13 14:02,dns\nbilling,Up,2026-11-13 14:10,ok\ncheckout,Up,2026-11-13 14:49,ok`,
    `${PLAIN}dns`,
  ]),
  ['URL,State,Time\n/a,down,2026-11-13 14:02\n/b,up,2026-11-13 14:10\n/a,up,2026-11-13 14:49', PLAIN],
  ['Status,Time\nmaintenance,2026-11-13 14:02\nup,2026-11-13 14:49', `${TIMES},1,yes,`],
  ['[{"time":1794574920,"up":false},{"time":1794577740,"up":true}]', PLAIN],
  ['Start,Minutes,Note\n2026-11-13 14:02,47,\u001b[32mdns\u001b[0m\0\n\0\0\0\0', `${PLAIN}dns`],
  ['Day,Minutes\n2026-11-13,47', 'checkout,2026-11-13T11:00:00 day,,2820,1,no,'],
])('%j is stored once its preview is confirmed', async (file, stored) => {
  const { upload, press, ledger } = await channel()
  expect(await upload(file)).toContain('1 new incident (47 minutes in all')
  expect(await ledger()).toEqual([])
  await press('Import')
  expect(await ledger()).toEqual([stored])
})

test.each([
  ['Start,Minutes\n03/11/2026 14:02,47', '3 Nov', '2026-11-03T13:02'],
  ['Start,Minutes\n03/11/2026 14:02,47', '11 Mar', '2026-03-11T13:02'],
  ['Start,Duration\n2026-11-13 14:02,47', '47 minutes', PLAIN],
  ['Start,Duration\n2026-11-13 14:02,0:47', '47 seconds', ',47,'],
  ['slo;from;seconds\ncheckout;2026-11-13T13:02:00Z;2.820', '47 minutes', PLAIN],
  [`slo,from,to,seconds\n${TIMES.replace('2820', '3420')}`, 'The duration', ',3420,'],
  ['Created,Updated\n2026-11-13 14:02,2026-11-13 14:49', 'Use it as the end', PLAIN],
  ['Start,Minutes,Impact\n2026-11-13 14:02,47,3', 'Count all users instead', PLAIN],
  ['Start,End\n2026-11-13 14:02,14:49\n2026-11-14 10:00,', 'Leave such rows out', PLAIN],
  ['Start,End,Note\n2026-11-13 14:02,14:49,\n2026-11-14 10:00,,dns', 'Leave such rows out', PLAIN],
  ['slo,from,to\ncheckout,2025-11-13T13:02:00Z,2026-11-13T13:49:00Z', "That's right", '2025-11-13'],
  ['Start,Minutes,Blast radius\n2026-11-13 14:02,47,30%', "That's right", ',0.3,'],
  ['Start (IST),Minutes\n2026-11-13 14:02,47', "It's Europe/Berlin", PLAIN],
  ...['The service above', 'Leave them out'].map((answer) => [
    'Service,Start,Minutes\ncheckout,2026-11-13 14:02,47\nbilling,2026-11-14 14:02,5\n,2026-11-15 14:02,5',
    answer,
    PLAIN,
  ]),
  ['Status,Time\n0,2026-11-13 14:02\n1,2026-11-13 14:49', 'It was down', PLAIN],
  ['Status,Time\nDown,2026-11-13 14:02\nPending,2026-11-13 14:20\nUp,2026-11-13 14:49', 'It was down', PLAIN],
  ['Status,Start,Minutes\ntrue,2026-11-13 14:02,47\nfalse,2026-11-13 14:49,600', 'It was up', PLAIN],
  ['Status,Time\ndown,2026-11-13 14:02\nup,2026-11-13 14:49\ndown,2026-11-14 09:00', 'Leave such rows out', PLAIN],
  ['Service,Start,Minutes\nshop,2026-11-13 14:02,47', 'checkout', PLAIN],
])('%j waits for the answer %s', async (file, answer, stored) => {
  const { upload, press, ledger, token } = await channel()
  await upload(file)
  expect([await ledger(), token(answer) === '']).toEqual([[], false])
  await press(answer)
  await press('Import')
  expect(await ledger()).toEqual([expect.stringContaining(stored)])
})

test.each([
  'id,start,end\n7,2026-11-13 14:02,14:10\n7,2026-11-13 14:30,14:49',
  'id,start,end\n7,2026-11-13 14:02,14:10\n8,2026-11-13 14:10,14:29',
  'note,start,end\ndns,2026-11-13 14:02,14:10\ndisk,2026-11-13 14:10,14:29',
])('%j stays two incidents', async (file) => {
  expect(await (await channel()).upload(file)).toContain('2 new incidents (27 minutes in all')
})

test.each(['checkout', 'up', 'healthy'])(
  'one odd cell under %s is named, and the column is not dropped',
  async (name) => {
    const file = `Start,Minutes,${name}\n2026-11-13 14:02,47,1\n2026-11-14 14:02,5,0\n2026-11-15 14:02,5,#REF!`
    expect(await (await channel()).upload(file)).toMatch(/1 new incident.*Line 4: I need a yes or a no/s)
  },
)

test("a monitor's log is offered for import without a word", async () => {
  const { upload } = await channel()
  expect(await upload('Status,Time\nDown,2026-11-13 14:02\nUp,2026-11-13 14:49', '')).toContain('1 new incident (47')
})

test.each([
  ['apiVersion: n9/v1alpha\nkind: SLO', /Nobl9.*OpenSLO, Sloth or Pyrra/],
  ['<?xml version="1.0"?>\n<feed xmlns="http://www.w3.org/2005/Atom">', /Atom.*CSV or JSON/],
  ['[{"name":"checkout","dailyMinutesDown":{"2026-11-13":47}}]', /Upptime.*CSV or JSON/],
  ['---\ntitle: Down\nresolved: true\n---', /CSV or JSON, and SLOs from OpenSLO/],
  ['apiVersion: openslo/v1\nkind: slo', /Line 2 has the kind “slo”.*has to be SLO/],
  ['apiVersion: sloth.slok.dev/v1\nmetadata:\n  name: {{ .Release.Name }}-slo', /template.*line 3/],
  ['version: prometheus/v1\nservice: "{{ .Release.Name }}"\nslos: [{name: a, objective: 99}]', /template.*line 2/],
])('%j is told why it is not read', async (file, why) => {
  expect(await (await channel()).upload(file)).toMatch(why)
})

test("times aren't stored in a zone that is only guessed", async () => {
  const { upload, press } = await channel({ zone: async () => undefined })
  expect(await upload('Start,Minutes\n2026-11-13 14:02,47')).toContain('Are these times in UTC?')
  expect(await press("They're in UTC")).toContain('14:02 UTC')
})

test.each([
  ['2026-11-14 14:02 XYZT,5,,', "can't read"],
  ['2026-02-30 14:02,5,,', 'which day'],
  ['2026-12-14 14:02,5,,', 'future'],
  ['2026-11-14 14:02,-5,,', 'duration'],
  ['2026-11-14 14:02,5,130%,', 'percentage'],
  ['2026-11-14 14:02,5,,maybe', 'a yes or a no'],
  ['2026-11-14 14:02,5,12,5%,no', 'more cells'],
  ['2026-10-25 02:30,5,,', 'happened twice'],
])('%j is left out with its line, and two of them refuse the file', async (row, why) => {
  const { upload, press, ledger } = await channel()
  const file = `Start,Minutes,Share,Planned\n2026-11-13 14:02,47,,\n\n${row}`
  expect(await upload(`${file}\n${row}`)).toMatch(new RegExp(`^Line 4.*${why}`))
  expect(await upload(file)).toMatch(new RegExp(`left out line 4.*\nLine 4.*${why}`))
  expect(await ledger()).toEqual([])
  await press('Import')
  expect(await ledger()).toEqual([PLAIN])
})

test.each([
  [
    'another row has slipped too',
    'Start,Minutes,Note\n2026-11-13 14:02,47,\n2026-11-14 14:02,5,5,dns\n2026-11-15 14:02,7,5,',
  ],
  [
    'it may end an outage in a log',
    'Monitor,State,Time\ncheckout,down,2026-11-13 14:02\ncheckout,up,2026-11-13 14:49,ok\ncheckout,up,2026-11-14 14:49',
  ],
])('a row with more cells than the header refuses the file if %s', async (_, file) => {
  expect(await (await channel()).upload(file)).toMatch(/^Line 3.*more cells/)
})

test('a channel without an SLO is told to save one and send the file again', async () => {
  const { say, upload } = await channel()
  await say('/slo forget checkout')
  expect(await upload('Start,Minutes\n2026-11-13 14:02,47')).toContain('send me the file again')
})

test('a day without a time is known again, whenever it was imported', async () => {
  const file = 'Start,Minutes,Planned\n2026-11-22,20,no\n2026-11-25,30,yes'
  const first = await channel({ place: 'days' })
  await first.upload(file)
  await first.press('Import')
  const later = await channel({ place: 'days', now: Temporal.Instant.from('2026-11-25T07:00:00Z') })
  expect(await later.upload(file)).toContain('2 known already')
})

test('a planned day that 1.1.0 stored at midnight is known again', async () => {
  const { upload } = await channel()
  await upload('slo,from,to,seconds,share,planned,note\ncheckout,2026-11-25T00:00:00 day,,1800,1,yes,')
  expect(await upload('Start,Minutes,Planned\n2026-11-25,30,yes')).toContain('1 known already')
})

test('dates in both orders are refused', async () => {
  const { upload } = await channel()
  expect(await upload('Start,Minutes\n13/11/2026 10:00,5\n11/14/2026 10:00,5')).toContain(
    '13/11/2026 has the day first',
  )
})

test('the preview names the rows and columns that were left out', async () => {
  const { upload } = await channel()
  const preview = await upload(
    'Service,Start,Minutes,Owner\nCheckout,2026-11-13 14:02,47,Ada\nCheckout staging,2026-11-14 14:02,5,\nTotal,,52,',
  )
  for (const part of [
    'line 4 (a total',
    'line 3 (no SLO called “Checkout staging”)',
    "didn't use “Owner”",
    'Europe/Berlin',
  ])
    expect(preview).toContain(part)
})

test.each(['latin1', 'utf16le'] as const)(
  "Nines' own CSV is imported at once, also as %s with decimal commas",
  async (encoding) => {
    const { upload, ledger } = await channel()
    await upload(Buffer.from(`slo;from;to;seconds;share;note\r\n${TIMES.replaceAll(',', ';')};0,3;Störung`, encoding))
    expect(await ledger()).toEqual([`${TIMES},0.3,no,Störung`])
  },
)

test("a waiting file can't be imported from another channel", async () => {
  const [own, other] = [await channel(), await channel()]
  await own.upload('Start,Minutes\n2026-11-13 14:02,47')
  await other.send({ press: own.token('Import'), on: 'public' })
  expect([await own.ledger(), await other.ledger()]).toEqual([[], []])
})

test.each([
  ['a header', `Start,Minutes${',x'.repeat(2e6)}\n2026-11-13 14:02,5`, '500 columns'],
  ['a row', `Start,Minutes\n${','.repeat(4e6)}`, 'more cells'],
  ['a cell', `Start,Minutes\n2026-11-13 14:02,${'2026 '.repeat(9e5)}`, 'Line 2'],
  ['a JSON list', `[${'{},'.repeat(1.7e6)}{}]`, '20,000 rows'],
  ['a log of escapes', `Start,Minutes\n${'\u001b]'.repeat(2e6)}`, 'no incidents'],
  ['a YAML list', `apiVersion: openslo/v1\na: ${'['.repeat(299e3)}`, '15,000 keys'],
  ['a title', `${'Abc time '.repeat(5e5)}\nStart,Minutes\n2026-11-13 14:02,5`, '1 new incident'],
])('%s of several megabytes is answered in a small heap', async (_, file, said) => {
  const say = ['/slo set checkout 99.9', '/slo import'].map((line, at) =>
    JSON.stringify({
      say: line,
      zone: 'UTC',
      now: '2026-11-22T09:00:00Z',
      ...(at && { files: [{ name: 'a.csv', text: file }] }),
    }),
  )
  const { stdout } = await runProcess(
    ['console', '--jsonl'],
    { NODE_OPTIONS: '--max-old-space-size=200' },
    say.join('\n'),
  )
  expect(stdout).toContain(said)
})

describe('SLOs', () => {
  test.each([
    [
      'version: prometheus/v1\nservice: cart\nslos:\n  - name: errors\n    objective: 99.5',
      'cart-errors is 99.5% over 30 days',
    ],
    [
      'apiVersion: pyrra.dev/v1alpha1\nkind: ServiceLevelObjective\nmetadata: {name: cart}\nspec: {target: "99.95", window: 2w}',
      'cart is 99.95% over 14 days',
    ],
    [
      'apiVersion: openslo/v1alpha\nkind: SLO\nmetadata: {name: checkout}\nspec:\n  objectives: [{target: 0.99}]\n  timeWindows: [{unit: Day, count: 7, isRolling: true}]',
      'checkout is 99% over 7 days (was 99.9% over 30 days)',
    ],
    [
      'apiVersion: openslo/v1\nkind: SLO\nmetadata: {name: cart}\nspec: {objectives: [{target: 99.5}], timeWindow: [{duration: 672h}]}',
      'cart is 99.5% over 28 days',
    ],
  ])('are read from %j, and Undo takes them back', async (file, said) => {
    const { upload, press, say } = await channel()
    const before = await say('/slo')
    expect(await upload(file)).toContain(said)
    await press('Import')
    expect(await say('/slo')).not.toBe(before)
    await press('Undo')
    expect(await say('/slo')).toBe(before)
  })

  test.each([
    ['1M', 'startTime: 2026-01-15 00:00:00', 'my months start on the 1st at 00:00'],
    ['1w', 'startTime: 2020-01-20 12:30:00', 'my weeks start on Monday at 00:00'],
    ['1Q', 'startTime: 2026-02-01 00:00:00', 'my quarters start on the 1st of January, April'],
    ['1M', 'startTime: 2026-02-01 00:00:00', 'calendar month\nI only read'],
    ['1M', 'timeZone: Mars/Olympus', "I don't know the time zone “Mars/Olympus”"],
    ['1m', 'timeZone: UTC', 'For months, write 1M'],
  ])('over a calendar window of %s with %s say what is not followed', async (duration, calendar, said) => {
    const { upload } = await channel()
    const window = `{duration: ${duration}, calendar: {${calendar}}}`
    const file = `apiVersion: openslo/v1\nkind: SLO\nmetadata: {name: cart}\nspec: {objectives: [{target: 0.99}], timeWindow: [${window}]}`
    expect((await upload(file)).replace(/\n+/g, '\n')).toContain(said)
  })

  test('in a template are refused, and none of its text gets into the log', async () => {
    using warned = vi.spyOn(process, 'emitWarning')
    const { upload } = await channel()
    expect(await upload('version: prometheus/v1\nservice: {{ .Values.name }}')).toContain('template')
    expect(warned).not.toHaveBeenCalled()
  })

  test('come back from their own export', async () => {
    const [from, to] = [await channel(), await channel({ zone: async () => 'Asia/Tokyo' })]
    await from.say('/slo set Café Bar 99.95 calendar quarter')
    const exported = await from.say('/slo export openslo')
    await to.upload(exported.slice(exported.indexOf('apiVersion')))
    await to.press('Import')
    expect(await to.say('/slo export openslo')).toBe(exported)
  })
})

test.each(ENGINES)(
  'on $name 10,000 incidents come back the same, and once if two people import them',
  { timeout: 120_000 },
  async ({ fresh }) => {
    const parts = remembering({ store: await fresh() })
    await parts.store()
    const { upload, ledger } = await channel({}, await openBot(parts))
    const notes = ['=1+1', "'quoted'", 'a, "b"; c', '*bold* <!here> @all', '-5 degrees', 'Total loss', 'n/a', '']
    const iso = (seconds: number): string =>
      new Date(Date.UTC(2026, 10, 20) + seconds * 1000).toISOString().replace('.000', '')
    const file = writeCsv(
      Array.from({ length: 10_000 }, (_, at) => ({
        slo: 'checkout',
        from: at % 9 ? iso(-at * 3000) : iso(-at * 3000).replace('Z', ' day'),
        to: at % 9 ? iso(-at * 3000 + 1 + (at % 900)) : '',
        seconds: String(1 + (at % 900)),
        share: ['1', '0.333333333333', '0.125'][at % 3] ?? '',
        planned: at % 7 ? 'no' : 'yes',
        note: notes[at % notes.length] ?? '',
        share_of: at % 5 || at % 3 === 0 ? '' : 'requests',
      })),
    )
    await Promise.all([upload(file), upload(file)])
    expect(await ledger()).toEqual(file.replace(/,,,,$/gm, '').split('\n').slice(1))
    await parts.close()
  },
)

describe('exports that hide the incident among other things', () => {
  const check = (minute: string, success: boolean) => ({
    status: 200,
    ...(success && { hostname: 'shop.example' }),
    duration: 81_000_000,
    success,
    timestamp: `2026-11-19T10:${minute}:00Z`,
  })
  const results = [check('00', true), check('05', false), check('10', false), check('15', true)]
  const events = [
    { type: 'START', timestamp: '2026-11-01T08:00:00Z' },
    { type: 'UNHEALTHY', timestamp: '2026-11-02T08:00:00Z' },
    { type: 'HEALTHY', timestamp: '2026-11-02T08:30:00Z' },
    { type: 'UNHEALTHY', timestamp: '2026-11-19T10:05:00Z' },
  ]
  const monitored = (name: string, day: number) => ({
    name,
    cause: 'Status 502',
    started_at: `2026-11-0${day}T10:00:00Z`,
    resolved_at: `2026-11-0${day}T10:09:00Z`,
  })

  test.each([
    ["a monitor's checks", { name: 'checkout', results }, '1 new incident (10 minutes'],
    ['its changes of state too', { name: 'checkout', results, events }, '2 new incidents (40 minutes'],
    [
      'several monitors',
      [
        { name: 'blog', results },
        { name: 'checkout', results },
      ],
      '1 new incident (10 minutes',
    ],
    [
      'the incidents of another monitor',
      [monitored('EU checkout', 4), monitored('backup heartbeat', 6)],
      'no SLO called “backup heartbeat”',
    ],
    ['only other monitors', [monitored('backup heartbeat', 6)], 'Which SLO'],
    [
      'names without a cause',
      'name,start,minutes\ncheckout EU,2026-11-04 10:00,9\nblog,2026-11-05 10:00,9',
      'Which SLO',
    ],
    [
      'titles',
      'name,start,minutes\nCheckout is down,2026-11-04 10:00,9\nSlow cart,2026-11-05 10:00,9',
      '2 new incidents',
    ],
    [
      "Jira's own times beside the incident's",
      'Summary,Created,Resolved,Custom field (Incident start),Custom field (Incident end)\n502s,02/Nov/26 9:12 AM,07/Nov/26 3:30 PM,02/Nov/26 9:00 AM,02/Nov/26 9:35 AM',
      '1 new incident (35 minutes',
    ],
    [
      'a column for each component',
      'Summary,Created,Resolved,Component/s,Component/s\nA,02/Nov/26 9:00 AM,02/Nov/26 9:20 AM,checkout,\nB,09/Nov/26 1:00 PM,09/Nov/26 1:15 PM,payments,checkout',
      '2 new incidents (35 minutes',
    ],
  ])('%s', async (_, file, expected) => {
    const { upload } = await channel()
    expect(await upload(typeof file === 'string' ? file : JSON.stringify(file))).toContain(expected)
  })
})
