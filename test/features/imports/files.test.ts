// Importing and exporting incidents and SLOs.

import { expect, test } from 'vitest'
import { GUEST, openTeam, type Who } from '../../support/team.ts'

async function openImports() {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  const upload = (text: string, who?: Who) =>
    team.send({ command: '/slo import', files: [{ name: 'file', text }] }, who)
  const csv = async (): Promise<string> => (await team.say('/slo export csv')).answer.text
  return { ...team, upload, csv, importAll: async (text: string) => team.press(await upload(text), 'Import') }
}

const until = (end: string, planned = 'no'): string =>
  `service,start,end,planned\ncheckout,2027-05-04 10:00,2027-05-04 ${end},${planned}`

test('nothing is stored until Import, and Undo takes it back', async () => {
  const { upload, press, csv } = await openImports()
  const preview = await upload(until('10:20'))
  expect(preview.text).not.toContain("didn't read")
  expect(await csv()).not.toContain('checkout')

  const saved = await press(preview, 'Import')
  expect(await csv()).toContain(',1200,')
  const undone = await press(saved, 'Undo')
  expect(undone.answer.undone).toBe(1)
  expect(await csv()).not.toContain('checkout')
  expect((await press(undone, 'Redo')).answer.added).toBe(1)
})

test('a longer row updates its incident, also after an Undo, and a shorter one changes nothing', async () => {
  const { upload, importAll, press, csv } = await openImports()
  await importAll(until('10:20'))
  expect((await upload(until('10:05'))).answer).toMatchObject({ known: 1, waiting: 0 })

  await press(await importAll(until('10:40')), 'Undo')
  expect((await importAll(until('10:40'))).answer).toMatchObject({ added: 0, updated: 1 })
  expect(await csv()).toContain(',2400,')
})

test("a row doesn't take back a correction", async () => {
  const { upload, importAll, say } = await openImports()
  await importAll(until('10:20'))
  await say('/slo edit incident=1 end=10:10')

  expect((await upload(until('10:20'))).answer).toMatchObject({ known: 1, waiting: 0 })
})

test('an excluded incident counts again if a row makes it longer', async () => {
  const { importAll, say, csv } = await openImports()
  await importAll(until('10:20'))
  await say('/slo exclude incident=1 reason="a load test"')
  expect(await csv()).toContain(',1200,1,no,,,,,,yes')

  await importAll(until('11:20'))
  expect(await csv()).toContain(',4800,1,no')
})

test('a row with only a day asks whether it is a logged outage', async () => {
  const { upload, importAll, press } = await openImports()
  await importAll('date,minutes,note\n2027-05-03,10,cache')
  const question = await upload('date,minutes,note\n2027-05-03,10,database')
  expect(question.answer.asks).toEqual(['same'])

  expect((await press(await press(question, 'No, count both'), 'Import')).answer.added).toBe(1)
})

test("a monitor's log asks which states mean down", async () => {
  const { upload, send } = await openImports()
  const rows = ['10:00,OK', '10:05,WARN', '10:15,OK'].map((row) => `checkout,2027-05-04 ${row}`)
  const question = await upload(['monitor,time,status', ...rows].join('\n'))
  expect(question.answer.asks).toEqual(['states'])

  const preview = await send({ press: question.buttons[0]?.token ?? '', on: 'private' })
  expect(preview.text).toContain('10 minutes')
})

test('an export imports elsewhere as it was, without a preview', async () => {
  const { upload, say, csv } = await openImports()
  const file = [
    'slo,from,to,seconds,share,planned,note,share_of,phases,severity,lead,failed',
    'checkout,2027-05-06T16:00:00Z,,,0.2,no,,requests,,,,',
    'checkout,2027-05-04T19:00:00Z,2027-05-04T22:00:00Z,7200,0.625,no,\'=storage,,"2027-05-04 19:00-20:00 UTC; 2027-05-04 21:00-22:00 UTC 25%",SEV2,Tom,',
    'checkout,2027-05-03T12:00:00 day,,600,1,yes,,,,,,',
  ].join('\n')

  expect((await upload(file)).answer.added).toBe(3)
  expect(await csv()).toBe(file)
  expect((await upload(file)).answer).toMatchObject({ added: 0, known: 3 })
  expect((await say('/slo export as=csv skip=2')).answer.text.split('\n')).toHaveLength(2)
})

const sloth = (objective: number): string =>
  `version: prometheus/v1\nservice: shop\nslos:\n  - name: cart\n    objective: ${objective}\n`

test("a guest's file that lowers a target waits for a member", async () => {
  const { upload, importAll, press } = await openImports()
  await importAll(sloth(99.9))
  const question = await press(await upload(sloth(90), GUEST), 'Import', GUEST)
  expect(question.text).toContain("needs a member's Yes")

  expect((await press(question, 'Yes')).text).toContain('shop-cart is 90%')
})

test('an old Import button asks before it replaces a newer target', async () => {
  const { upload, say, press } = await openImports()
  const preview = await upload(sloth(99))
  await say('/slo set shop-cart 99.99')

  expect((await press(preview, 'Import')).text).toContain('Should I still import the file?')
})

test('the states that mean down can be typed', async () => {
  const { upload, send, press, csv } = await openImports()
  const who = { thread: 'import' }
  const states = ['OK', 'CRIT', 'OK', 'WARN', 'OK', 'ODD', 'OK']
  const rows = states.map((state, nth) => `checkout,2027-05-04 10:0${nth},${state}`)
  expect((await upload(['service,time,state', ...rows].join('\n'), who)).answer.asks).toEqual(['states'])

  await press(await send({ say: 'CRIT and WARN' }, who), 'Import')
  expect((await csv()).match(/,60,/g)).toHaveLength(2)
})

const UNKNOWN_SERVICES = ['Orders', 'Finder', 'Mailer', 'orders']
  .map((name, at) => `${name},2027-05-0${at + 1} 10:00,2027-05-0${at + 1} 10:10`)
  .join('\n')

test.each([
  [['checkout', 'search', 'Leave them out'], { checkout: 2, search: 1 }],
  [['checkout', 'Leave out all others too'], { checkout: 2, search: 0 }],
  [['search', 'All others on search too'], { checkout: 0, search: 4 }],
])('each unknown service gets its own answer: %j', async (labels, counts) => {
  const { say, upload, press, csv } = await openImports()
  await say('/slo set search 99.9 30d')
  let reply = await upload(`service,start,end\n${UNKNOWN_SERVICES}`)
  for (const label of [...labels, 'Import']) reply = await press(reply, label)

  const rows = (await csv()).split('\n')
  for (const [name, count] of Object.entries(counts))
    expect(rows.filter((row) => row.includes(name))).toHaveLength(count)
})

test.each([
  [
    'postmortem.html',
    '<html><title>Disk outage</title><body><h2>Root cause</h2><p>The disk filled up.</p></body></html>',
  ],
  ['runbook.md', '# Drain the spool\n\nRun zebractl, and wait for it to finish.'],
])('/slo import keeps %s as a document', async (name, text) => {
  const { send } = await openImports()

  expect((await send({ command: '/slo import', files: [{ name, text }] })).text).toContain('I kept')
})
