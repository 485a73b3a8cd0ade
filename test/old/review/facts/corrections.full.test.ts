// A correction in a message to Nines changes what it means, and nothing else.

import { expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

const SLO = '/slo set api 99.9 30d'

async function timesAfter(messages: string): Promise<string> {
  const chat = openChat({ now: Temporal.Instant.from('2026-11-20T15:10Z'), zone: async () => 'UTC' })
  const { text } = await chat.say(`${SLO} || ${messages} || what did that cost?`)
  return /The outage: \w+ (.+?) at (?:up to )?100%/.exec(text)?.[1]?.replace(' (assumed)', '') ?? text
}

const AT_NIGHT = 'incident review: api was down 02:10 to 02:40, all requests'
const BY_LENGTH = 'incident review: api was down today, started at 3:20am and lasted 30 minutes, all requests'
const BY_END = 'incident review: api was down today 08:10 to 08:50, every request'

test.each([
  [`${AT_NIGHT} || it was actually 2:07`, '20 Nov, 02:07 to 02:40'],
  [
    'incident review: api went down at 02:10 and it lasted 30 minutes, all requests || actually it started at 2:07',
    '20 Nov, 02:07 to 02:37',
  ],
  [`${AT_NIGHT} || it started at 1:58 actually`, '20 Nov, 01:58 to 02:40'],
  [`${BY_LENGTH} || hm, the first error was actually 3:15. the end time is right`, '20 Nov, 03:15 to 03:50'],
  [`${BY_LENGTH} || hm, the first error was actually 3:15`, '20 Nov, 03:15 to 03:45'],
  [`${BY_END} || sorry, it started at 08:05, the length is correct`, '20 Nov, 08:05 to 08:45'],
  [
    `${BY_END} || and it was back 08:41 actually, 08:50 is just when I posted. I switched it to the old cluster`,
    '20 Nov, 08:10 to 08:41',
  ],
  ['api just had a short total outage, about an hour ago || 14:04 - 14:13', '20 Nov, 14:04 to 14:13'],
  ['api had a total outage an hour ago || it was 13:20 to 13:40', '20 Nov, 13:20 to 13:40'],
])('%s', async (messages, expected) => expect(await timesAfter(messages)).toBe(expected))

test.each([
  ['fix was a rollback, service was restored at 09:05', 'Over at 09:05'],
  ['we rolled back at 09:05 and that fixed it', 'Over at 09:05'],
  ['the cert expired at 07:55 and requests failed from then on', 'Started at 07:55'],
  ['we rolled back at 08:45 and that fixed it', undefined],
  ['the deploy went out at 08:02', undefined],
  ['I fixed the dashboard at 09:05', undefined],
])("a step's time is only a doubt if it contradicts the outage: %s", async (words, label) => {
  const { labels } = await openChat().say(`${SLO} || ${BY_END} || ${words}`)

  expect(labels.find((each) => / at \d/.test(each))).toBe(label)
})

test.each([
  "I'll change puppet to apply the config in batches",
  'Mia will change puppet to apply the config in batches by Friday',
  "I'm going to change puppet to apply the config in batches",
])('an action only loses its owner: %s', async (words) => {
  const { text } = await openChat().say(`${SLO} || ${BY_END} || ${words}`)

  expect(text).toMatch(/^Action 1: change puppet to apply the config in batches \(/)
})

test.each([
  ['today from 08:14 to 10:31', '08:20', 'actually it started yesterday at 23:30', '11-19T23:30', '11-20T10:31'],
  ['today from 04:14 to 05:31', '04:20', 'actually it started at 23:30', '11-19T23:30', '11-20T05:31'],
  ['yesterday from 23:30 to 02:00', '01:20', 'actually it started at 00:30', '11-20T00:30', '11-20T02:00'],
])(
  'a start across midnight leaves the end and the detection alone: %s, %s, %s',
  async (when, noticed, said, from, to) => {
    const chat = openChat({ now: Temporal.Instant.from('2026-11-20T15:10Z'), zone: async () => 'UTC' })
    const { answer } = await chat.say(
      `api was down ${when} || we noticed at ${noticed} || ${said} || /slo review summary`,
    )

    expect(answer).toMatchObject({ incidents: [{ from: `2026-${from}:00Z`, to: `2026-${to}:00Z` }] })
    expect(JSON.stringify(answer)).toContain(`2026-11-20T${noticed}`)
  },
)
