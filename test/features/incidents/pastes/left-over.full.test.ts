// All that a paste or a postmortem says of its outage goes into the figure, or the reply asks about it.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

/** Presses Yes if there is one. */
async function imported(text: string, name = 'postmortem.md', slos = ['api'], say = 'import this') {
  const chat = openChat({ zone: async () => 'UTC' })
  for (const slo of slos) await chat.say(`/slo set ${slo} 99.9 30d`)
  const reply = await chat.send({ say, files: [{ name, text }] })
  const press = async (label: string) => chat.press(reply.tokenOf(label))
  if (reply.labels.includes('Yes')) await press('Yes')
  return { chat, reply, press, spent: () => chat.spent('api') }
}

const LINES = '- 08:00 site down\n- 08:10 paged\n- 08:40 recovered'
const document = (top: string, lines = LINES): string =>
  `# Slow replica\n\n**Date:** 2026-11-03\n${top}\n\n## Timeline (UTC)\n\n${lines}\n`

describe('a postmortem counts', () => {
  const SUMMARY = 'On 3 November 2026 the API was down from 15:00 to 15:40 UTC.'
  test.each([
    ['postmortem.md', `# API outage\n\n## What happened\n\n${SUMMARY}\n\n## Root cause\n\nA slow query held a lock.`],
  ])('the times in the summary of %s, if it has no timeline', async (name, text) => {
    expect(await (await imported(text, name)).spent()).toBe(40)
  })

  test('nothing without any times, and offers a form for them', async () => {
    const { reply } = await imported('# API outage\n\n## Summary\n\nIt was slow.\n\n## What we did\n\nA restart.')

    expect(reply.labels).toContain('Log as incident')
  })
})

describe('nothing is logged until it is settled what becomes of', () => {
  test('days of silence within an outage', async () => {
    const lines =
      '- 3 Nov 08:00 site down\n- 3 Nov 08:30 queue drained\n- 11 Nov 08:00 Bo looks into it\n- 11 Nov 08:40 recovered'

    expect(await (await imported(document('', lines))).spent()).toBeLessThan(100)
  })
})

test.each([
  ['\nThe API was down for about 40 minutes, from 08:00 to 08:40 UTC. We noticed after 10 minutes.', LINES],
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
      fc.property(addition, async ({ said, text }) => {
        const { reply, spent } = await imported(make(text))

        expect(isAccountedFor(reply.text, said, await spent()), reply.text).toBe(true)
      }),
      { numRuns: 25 },
    )
  })

  test('above, in or below a pasted timeline', async () => {
    await fc.assert(
      fc.property(addition, fc.nat(2), async ({ said, text }, place) => {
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

describe.each([
  ['\nThe API was down from 07:50 to 08:40.', '07:50 to 08:40', /^That depends/],
  ['\nThe API failed again between 12:00 and 12:05.', '12:00 and 12:05', /^That depends/],
  ['Duration: 2 hours\n\nThe API failed.', '2 hours', /^That depends/],
  ['\n## Summary\n\nOn 1 November 2026 the API was down.', '1 November 2026', /^Yes.*unconfirmed #1/],
])("a summary that the timeline doesn't bear out: %j", (top, named, verdict) => {
  test('gets no Yes as a document', async () => {
    const { reply, spent } = await imported(document(top))

    expect(reply.labels).toContain('Log as incident')
    expect(await spent()).toBe(0)
  })

  test('is named in a paste, and is bad news if it gives more trouble', { tags: 'guessing' }, async () => {
    const chat = openChat({ zone: async () => 'UTC' })
    await chat.say('/slo set api 99.9 30d')

    expect((await chat.say(document(top))).text).toContain(`it also says “${named}”`)
    expect((await chat.say('/slo deploy')).text).toMatch(verdict)
  })
})

test('a summary that agrees with the timeline is logged', async () => {
  const top = 'Duration: 40 minutes\n\nOn 3 November 2026 the API was down from 09:00 to 09:40 CET.'

  expect(await (await imported(document(top))).spent()).toBe(40)
})
