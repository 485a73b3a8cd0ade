// An export comes back as it was, and an edited one is offered as a change.

import { expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'

async function openChannel(...lines: string[]) {
  const chat = openChat({ zone: async () => 'UTC' })
  for (const line of ['set name=api target=99 window=30d traffic="2M a day"', ...lines])
    await chat.say(`/slo ${line}`)
  return {
    chat,
    send: (name: string, text: string) => chat.send({ say: 'import this', files: [{ name, text }] }),
    csv: async () => String((await chat.say('/slo export csv')).answer.text),
    list: () => chat.say('/slo incidents all'),
  }
}

const TIMED = [
  'log name=api when="1 Nov 10:00-10:30" failed=500 severity=SEV2 lead=Noor note=dns',
  'log api 2 Nov 10:00-10:30 planned',
  'log name=api phases="3 Nov 10:00-10:20 50%; 3 Nov 11:00-11:10"',
  'exclude 3 the CDN',
  'edit 1 phase="1 Nov 12:00-12:30"',
]

test('every field of an incident comes back from its CSV', async () => {
  const source = await openChannel(...TIMED, 'log api 4 Nov 12m 30% of users', 'log api 5 Nov 9m 5% of requests')
  const copy = await openChannel()

  await copy.send('incidents.csv', await source.csv())

  expect((await copy.list()).text).toBe((await source.list()).text)
  expect((await copy.list()).answer).toEqual((await source.list()).answer)
  expect((await copy.list()).text).toContain('excluded')
})

test('the JSON of a list comes back, without its unconfirmed outages', async () => {
  const source = await openChannel(...TIMED, 'tell name=api when="6 Nov 10:00-10:30"')
  const copy = await openChannel()

  const preview = await copy.send('incidents.json', JSON.stringify((await source.list()).answer))
  await copy.chat.press(preview.tokenOf('Import'))

  expect(await copy.csv()).toBe(await source.csv())
})

test.each([
  ['an earlier end', 'T10:30:00Z,1800', 'T10:10:00Z,600', ['Import'], 10],
  ['a smaller share', '1800,1,', '1800,0.5,', ['Import'], 15],
  ['planned work', ',no,', ',yes,', ['Import'], 0],
  [
    'an earlier start',
    'T10:00:00Z,2026-11-03T10:30:00Z,1800',
    'T09:50:00Z,2026-11-03T10:30:00Z,2400',
    ['Yes, the same', 'Import'],
    40,
  ],
])('a row that was edited to %s changes its incident, after a press', async (_, old, edited, labels, minutes) => {
  const { chat, send, csv, list } = await openChannel('log api 3 Nov 10:00-10:30')

  let reply = await send('incidents.csv', (await csv()).replace(old, edited))

  expect(await chat.spent('api')).toBe(30)
  for (const label of labels) reply = await chat.press(reply.tokenOf(label))
  expect(await chat.spent('api')).toBe(minutes)
  expect((await list()).answer.incidents).toHaveLength(1)
})
