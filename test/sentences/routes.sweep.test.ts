// The same words give the same number by every route.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readChange, readOutages } from '../../src/values/outage/options.ts'
import { printChange, printOutages } from '../../src/values/outage/print.ts'
import { dateTimeText } from '../../src/values/time.ts'
import { FRIDAY, openChat } from '../support/channel.ts'
import { runsOf } from '../support/sweeps.ts'

const casesOf = (name: string) =>
  readFileSync(join(import.meta.dirname, name), 'utf8')
    .trim()
    .split(/\r?\n/)
    .slice(1)
    .map((line) => line.split(' | '))

const SAVED = '/slo set checkout 99.9 30d || ^'
const ROUTES = [
  '#, our SLO is 99.9% over 30 days, how much budget is left?',
  '/budget 99.9 30d #',
  `${SAVED}/slo log checkout #`,
]

async function expectOnEveryRoute(phrase: string, seconds: number) {
  for (const route of ROUTES) {
    const chat = openChat()
    const { answer, text } = await chat.agree(route.replace('#', phrase))
    const spent = route.includes('log') ? 60 * (await chat.spent('checkout')) : Number(answer.spentSeconds)
    expect(spent, `${route.replace(SAVED, '').replace('#', phrase)}: ${text}`).toBeCloseTo(seconds, 3)
  }
}

test.each(casesOf('outages.txt'))('%s', (phrase = '', seconds = '') => expectOnEveryRoute(phrase, Number(seconds)))

const clock = (minutes: number) =>
  `${String(Math.floor(minutes / 60)).padStart(2, '0')}:${String(minutes % 60).padStart(2, '0')}`
const generated = fc
  .record({
    start: fc.integer({ min: 0, max: 800 }),
    length: fc.integer({ min: 2, max: 170 }),
    percent: fc.integer({ min: 1, max: 99 }),
  })
  .chain(({ start, length, percent }) => {
    const [from, to] = [clock(start), clock(start + length)]
    return fc
      .tuple(
        fc.constantFrom('down', 'outage', 'we were offline'),
        fc.constantFrom(
          `${length} minutes`,
          `for ${length}m`,
          `${from}-${to}`,
          `from ${from} to ${to} UTC`,
          `at ${from} for ${length} min`,
        ),
        fc.constantFrom('', ' yesterday', ' on Nov 3', ' 2 days ago', ' last Friday'),
        fc.constantFrom(
          '',
          `, ${percent}% of users`,
          ` with ${percent}% errors`,
          `, ${100 - percent}% of requests succeeded`,
          `, ${10 * percent} of 1000 requests failed`,
        ),
        fc.constantFrom(
          '',
          ' because the disk was 95% full',
          ', the rollback took 9 minutes',
          ', 240 support tickets',
          ' (cpu at 99%)',
        ),
      )
      .map(
        ([lead, time, day, share, aside]) =>
          [`${lead} ${time}${day}${share}${aside}`, 60 * length * (share ? percent / 100 : 1)] as const,
      )
  })

test('a generated outage', () =>
  fc.assert(
    fc.property(generated, (each) => expectOnEveryRoute(...each)),
    { numRuns: runsOf(120) },
  ))

test.each(casesOf('times.txt'))('the time %s', (words = '', start = '', minutes = '') => {
  const [outage] = readOutages(minutes ? words : `${words}, 1 minute`, FRIDAY)

  expect([outage?.from ? dateTimeText(outage.from, FRIDAY.zone) : outage?.day, outage?.seconds]).toEqual([
    start,
    60 * Number(minutes || 1),
  ])
})

const values = {
  seconds: fc.integer({ min: 1, max: 3_000_000 }),
  percent: fc.integer({ min: 1, max: 9999 }).map((each) => each / 100),
  planned: fc.constant(true as const),
}
const LATER = { now: FRIDAY.now.add({ hours: 5000 }), zone: 'Asia/Tokyo' }

test('printed outages read back the same, later and in another zone', async () => {
  const from = fc.integer({ min: 1.7e9, max: 1.79e9 }).map((each) => each * 1000)
  const outage = fc.record({ ...values, from }, { requiredKeys: ['seconds'] })
  await fc.assert(
    fc.property(fc.array(outage, { minLength: 1, maxLength: 3 }), (outages) => {
      expect(readOutages(printOutages(outages), LATER).map(({ day, zone, ...each }) => each)).toEqual(outages)
    }),
  )
})

test('a printed change reads back the same', async () => {
  const time = fc.integer({ min: 0, max: 1439 }).map(clock)
  const by = fc.integer({ min: -9000, max: 9000 }).filter(Boolean)
  const when = fc.oneof(
    ...Object.entries({
      start: time,
      end: time,
      at: time,
      startBy: by,
      endBy: by,
      seconds: values.seconds,
      factor: fc.constantFrom(0, 0.5, 2),
    }).map(([name, value]) => fc.record({ [name]: value as fc.Arbitrary<unknown> })),
  )
  await fc.assert(
    fc.property(when, fc.record({ percent: values.percent, planned: fc.boolean() }, { requiredKeys: [] }), (a, b) => {
      expect(readChange(printChange({ ...a, ...b }), LATER)).toEqual({ ...a, ...b })
    }),
  )
})
