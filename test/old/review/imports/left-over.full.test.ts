// All that a paste or a postmortem says of its outage goes into the figure, or the reply asks about it.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { leftOverIn } from '../../../../src/old/values/timeline/left-over.ts'
import { effort } from '../../../support/effort.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { openModelBot, serveModel } from '../../../support/model-server.ts'

async function imported(text: string, name = 'postmortem.md', slos = ['api'], say = 'import this') {
  const chat = openChat({ zone: async () => 'UTC' })
  for (const slo of slos) await chat.say(`/slo set ${slo} 99.9 30d`)
  const reply = await chat.send({ say, files: [{ name, text }] })
  const press = async (label: string) => chat.press(reply.tokenOf(label))
  return { chat, reply, press, spent: () => chat.spent('api') }
}

const LINES = '- 08:00 site down\n- 08:10 paged\n- 08:40 recovered'
const document = (top: string, lines = LINES): string =>
  `# Slow replica\n\n**Date:** 2026-11-03\n${top}\n\n## Timeline (UTC)\n\n${lines}\n`

describe('a postmortem counts', () => {
  test.each([
    [
      'a section above each timeline',
      (day: string, lines: string) => `## Outage of ${day}\n\n### Timeline\n\n${lines}`,
    ],
    ['a heading beside it', (day: string, lines: string) => `## What broke on ${day}\n\n## Timeline\n\n${lines}`],
    ['a date field', (day: string, lines: string) => `## An outage\n\nDate: ${day}\n\n### Timeline\n\n${lines}`],
    ['a heading of its own words', (day: string, lines: string) => `## Uploads fail on ${day}\n\n${lines}`],
    [
      'a line that stands apart',
      (day: string, lines: string) => `## Timeline\n\nThe uploads fail on ${day}\n\n${lines}`,
    ],
    ['a line in bold', (day: string, lines: string) => `## Timeline\n\n**The failed uploads of ${day}**\n\n${lines}`],
  ])('each outage on the day of %s', async (_, section) => {
    const second = '- 16:00 site down\n- 16:15 recovered'
    const { reply, spent } = await imported(
      `# Uploads\n\n${section('4 November 2026', LINES)}\n\n${section('11 November 2026', second)}\n`,
    )

    expect(reply.text).toMatch(/4 Nov 08:00.*11 Nov 16:00/)
    expect(await spent()).toBe(55)
  })

  test.each([
    '**Impact:** ~25% of requests got an error',
    '\n## Impact\n\nA quarter of our users saw errors. That took 23% of the error budget.',
    '\n## Summary\n\n75% of requests were fine. The disk was 95% full.',
  ])('the share of %j', async (top) => {
    expect(await (await imported(document(top))).spent()).toBe(10)
  })

  test.each(['**Incident lead:** Noor', '\n| Field | Value |\n|---|---|\n| Incident commander | Noor |'])(
    'the lead of %j',
    async (top) => {
      const { chat } = await imported(document(top))

      expect((await chat.say('/slo export csv')).text).toContain(',Noor')
    },
  )

  test('its share and its lead after a question about its end too', async () => {
    const lines = '- 08:00 site down\n- 08:10 paged\n- 08:22 traffic juggled\n- 08:40 Bo has a go'
    const { chat, press, spent } = await imported(
      document('Lead: Noor\nImpact: 25% of requests failed', lines),
      'a.md',
      ['api'],
      'log this',
    )
    await press('08:40 Bo has a go')

    expect(await spent()).toBe(10)
    expect((await chat.say('/slo export csv')).text).toContain(',Noor')
  })

  const SUMMARY = 'On 3 November 2026 the API was down from 15:00 to 15:40 UTC.'
  test.each([
    ['postmortem.md', `# API outage\n\n## What happened\n\n${SUMMARY}\n\n## Root cause\n\nA slow query held a lock.`],
    ['postmortem.txt', `${SUMMARY}\nA slow query held a lock.`],
  ])('the times in the summary of %s, if it has no timeline', async (name, text) => {
    expect(await (await imported(text, name)).spent()).toBe(40)
  })

  test('nothing without any times, and offers a form for them', async () => {
    const { reply } = await imported('# API outage\n\n## Summary\n\nIt was slow.\n\n## What we did\n\nA restart.')

    expect(reply.labels).toContain('Log as incident')
  })
})

describe('nothing is logged until it is settled what becomes of', () => {
  test.each([
    [
      'a relapse in other words',
      '',
      `${LINES}\n- 09:30 Both brokers drop their clients\n- 09:45 Error rates return to normal`,
      '09:30 Both',
      55,
    ],
    [
      'a line before a later alert',
      '',
      `${LINES}\n- 15:00 The pool runs dry\n- 15:20 Alerts fire for login errors\n- 15:30 Logins recover`,
      '15:00 The pool',
      70,
    ],
    ['a share in a line', '', LINES.replace('paged', 'paged, a quarter of logins hang'), 'a quarter', 10],
    ['a peak', 'Impact: up to 25% of requests failed', LINES, '25%', 10],
    ['two shares', 'Impact: on average 5% and at most 10% of requests failed', LINES, '5%', 2],
    ['other times in the summary', '\nThe API was down from 07:50 to 08:40.', LINES, '07:50 to 08:40', 50],
    ['a further outage in the summary', '\nIt failed again between 12:00 and 12:05.', LINES, '12:00', 45],
  ])('%s', async (_, top, lines, named, minutes) => {
    const { chat, reply, press, spent } = await imported(document(top, lines))

    expect(reply.text).toMatch(new RegExp(`can't tell how “[^”]*${named}`))
    expect(await spent()).toBe(0)
    const settled = await press(reply.labels[0] ?? '')
    if (settled.text.includes('log that as a full outage?')) await chat.press(settled.tokenOf('Yes'))
    expect(await spent()).toBe(minutes)
  })

  test('a range with a share of its own, which becomes a phase', async () => {
    const { chat, press, spent } = await imported(
      document('Impact: from 08:20 to 08:40, 25% of requests failed, and before that everybody'),
    )
    await press('08:00 to 08:20 and 08:20 to 08:40 at 25% (40 minutes)')

    expect(await spent()).toBe(25)
    expect((await chat.say('/slo incidents')).text).toContain('One incident')
  })

  test('hours of quiet after good news in unknown words', async () => {
    const lines =
      '- 10:00 site down\n- 10:20 Queue drains, things look calm\n- 13:30 Brokers drop clients\n- 13:45 recovered'

    expect((await imported(document('', lines))).reply.labels[0]).toBe('10:00 to 10:20 and 13:30 to 13:45 (35 minutes)')
  })

  test('a duration that the lines do not give', async () => {
    const { reply } = await imported(document('Duration: 2 hours'))

    expect(reply.labels).toEqual(['08:00 to 08:40 (40 minutes)', '08:00 to 10:00 (120 minutes)', 'Edit'])
  })

  test('days of silence within an outage', async () => {
    const lines =
      '- 3 Nov 08:00 site down\n- 3 Nov 08:30 queue drained\n- 11 Nov 08:00 Bo looks into it\n- 11 Nov 08:40 recovered'

    expect(await (await imported(document('', lines))).spent()).toBeLessThan(100)
  })

  test('a second date, if the timeline has none', async () => {
    const { reply, press } = await imported(document('\n## Summary\n\nOn 1 November 2026 the API was down.'))

    expect(reply.text).toContain('On which day was it?')
    expect((await press('1 November 2026')).text).toContain('40 minutes, 1 Nov 08:00')
  })
})

test('the question about a pasted postmortem offers the model, which gets nothing before the press', async () => {
  const model = await serveModel()
  const chat = openChat({}, (await openModelBot(model.env)).bot)
  const reply = await chat.say(document('Duration: 2 hours'))

  expect([...model.requests, ...model.readings]).toEqual([])
  await chat.press(reply.tokenOf('Read with the model'))
  expect(model.readings.join()).toContain('Duration: 2 hours')
  model.close()
})

test('a count of failures is only asked about if the SLO counts events', async () => {
  const text = document('Impact: 171,400 webhooks were late, and got a 503 in 2026')
  const chat = openChat({ zone: async () => 'UTC' })
  await chat.say('/slo set name=api target=99.9 window=30d traffic="2M a day"')
  const reply = await chat.send({ say: 'import this', files: [{ name: 'a.md', text }] })

  expect(reply.labels).toEqual(['08:00 to 08:40 (40 minutes, 171,400 failed)', '08:00 to 08:40 (40 minutes)', 'Edit'])
  await chat.press(reply.tokenOf(reply.labels[0] ?? ''))
  expect((await chat.say('^/slo api')).answer.badEvents).toBe(171_400)
  expect(await (await imported(text)).spent()).toBe(40)
})

test('another saved SLO that it hit is named', async () => {
  const text = document('Impact: checkout was down too').replace('Slow replica', 'Slow api')

  expect((await imported(text, 'a.md', ['api', 'checkout'])).reply.text).toContain('It also names checkout')
})

test.each([
  ['Last updated: 10 November 2026\nReview date: 12 November 2026', LINES],
  ['\nThe API was down for about 40 minutes, from 08:00 to 08:40 UTC. We noticed after 10 minutes.', LINES],
  ['\n## Root cause\n\nA job from 1 October ran for 3 hours and filled 90% of the disk.', LINES],
  ['\n## Action items\n\n- Alert when 5% of requests fail, by 1 December', LINES],
  ['', LINES.replace('paged', 'paged, CPU at 95%\n- 08:20 rollback reaches 50% of hosts')],
  ['', `${LINES}\n- 08:50 Mia updates everybody\n- 09:00 incident closed\n- 14:00 postmortem meeting`],
])('what cannot change the figure is not asked about: %j, %j', async (top, lines) => {
  expect(await (await imported(document(top, lines))).spent()).toBe(40)
})

describe('one more date, time or share changes the result, or the reply mentions it', () => {
  const two = (number: number): string => String(number).padStart(2, '0')
  const sentence = (frames: readonly string[], value: fc.Arbitrary<string>) =>
    fc.tuple(fc.constantFrom(...frames), value).map(([frame, said]) => ({ said, text: frame.replace('#', said) }))
  const addition = fc.oneof(
    sentence(
      ['# of requests failed', 'about # of our users were affected', 'errors peaked at #', '# of checkouts hang'],
      fc.integer({ min: 2, max: 90 }).map((percent) => `${percent}%`),
    ),
    sentence(
      ['it was down at # too', 'more errors at #', 'a second outage from # to 23:59'],
      fc.tuple(fc.integer({ min: 10, max: 22 }), fc.nat(59)).map(([hour, minute]) => `${hour}:${two(minute)}`),
    ),
    sentence(
      ['it was also down on #', 'a second outage on #'],
      fc.integer({ min: 5, max: 19 }).map((day) => `${day} November`),
    ),
  )
  const PLACES = {
    'a field': (more: string) => document(`**Impact:** ${more}`),
    'the summary': (more: string) => document(`\n## Summary\n\nA replica was slow, and ${more}.`),
    'a line': (more: string) => document('', LINES.replace('paged', `paged, ${more}`)),
    'the text below a line': (more: string) => document('', LINES.replace('paged', `paged\n  - ${more}`)),
  }
  const isAccountedFor = (text: string, said: string, minutes: number): boolean =>
    text.includes(said) || (minutes !== 40 && minutes !== 0) || /At which line|haven't logged an incident/.test(text)

  test.each(Object.entries(PLACES))('in %s of a postmortem', async (_, make) => {
    await fc.assert(
      fc.asyncProperty(addition, async ({ said, text }) => {
        const { reply, spent } = await imported(make(text))

        expect(isAccountedFor(reply.text, said, await spent()), reply.text).toBe(true)
      }),
      { numRuns: 25 },
    )
  })

  test('above, in or below a pasted timeline', async () => {
    await fc.assert(
      fc.asyncProperty(addition, fc.nat(2), async ({ said, text }, place) => {
        const lines = `3 Nov\n${LINES}`
        const pasted = [
          `Note that ${text}.\n${lines}`,
          lines.replace('paged', `paged, ${text}`),
          `${lines}\n\nAlso, ${text}.`,
        ]
        const reply = await openChat().say(pasted[place] ?? '')

        expect(reply.text.includes(said) || !reply.text.includes('on 3 Nov (40 minutes)'), reply.text).toBe(true)
      }),
      { numRuns: 60 },
    )
  })
})

test.each([
  [
    'sentences',
    (nth: number) =>
      `It was down at 9:${10 + (nth % 50)} on ${1 + (nth % 28)} Oct for ${nth}m, ${nth % 90}% of users. `,
  ],
  ['one endless sentence', (nth: number) => `${nth}% errors at 9:${10 + (nth % 50)} `],
])('the check of %s takes time in step with their length', { tags: 'timed' }, async (_, piece) => {
  function check(count: number): () => unknown {
    const lines = Array.from({ length: count }, (_, nth) => ({ at: 1.79e12 + nth * 60_000, text: piece(nth) }))
    const stretches = lines.filter((_, nth) => nth % 4 === 0).map(({ at }) => ({ from: at, to: at + 120_000 }))
    const passages = [{ text: lines.map(({ text }) => text).join(''), isSummary: true }]
    return () => leftOverIn({ lines, stretches, zone: 'UTC' }, passages, FRIDAY.now)
  }
  const [small, large] = [await effort(check(100)), await effort(check(800), 1)]

  expect(large / small).toBeLessThan(16)
})

describe('a sentence above the list that names one of its times', () => {
  const ABOVE =
    'On 3 November 2026, from 08:00 to 08:40 UTC, the site was hard to reach. This affected 40% of our users.'

  test('has its share named in a paste', async () => {
    expect((await openChat().say(`${ABOVE}\n\n${LINES}`)).text).toContain('40%')
  })

  test('has its share counted in a postmortem with tabs in its headings', async () => {
    const { spent } = await imported(`${ABOVE}\n\n#\tTimeline\n\n${LINES}\n\n#\tRoot cause\n\nA bad update.`)

    expect(await spent()).toBe(16)
  })
})

test('a reading with other times has the one share that is in doubt too', async () => {
  const { reply } = await imported(document('**Downtime:** 08:00 to 09:00\n\n**Impact:** 500 people (8% of DAU)'))

  expect(reply.labels).toContainEqual(expect.stringMatching(/08:00 to 09:00 \(.*, 8%\)/))
})

test('its own day with a slash is no share', async () => {
  const { spent } = await imported(document('').replace('Slow replica', '3/11 Slow replica'))

  expect(await spent()).toBe(40)
})
