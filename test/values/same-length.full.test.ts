// An outage has the same length in every command that takes one, and each of them asks about a spelling with two readings.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { budgetCall } from '../../src/core/call.ts'
import { openChat, played } from '../support/channel.ts'
import '../support/seed.ts'

const SET = '/slo set api 99.9 30d'
type Chat = ReturnType<typeof openChat>
type Said = Awaited<ReturnType<Chat['send']>>

const COMMANDS: Readonly<Record<string, (chat: Chat, outage: string) => Promise<Said>>> = {
  '/slo log': (chat, outage) => chat.say(`${SET} || /slo log api ${outage}`),
  '/budget': (chat, outage) => chat.say(`/budget 99.9 30d ${outage}`),
  '/budget without a window': (chat, outage) => chat.say(`/budget 99.9 ${outage}`),
  '/budget on a saved SLO': (chat, outage) => chat.say(`${SET} || /budget ${outage}`),
  '/budget by name': (chat, outages) => chat.send({ call: budgetCall('left', { target: '99.9', outages }) }),
  '/availability': (chat, outage) => chat.say(`/availability ${outage} in 30d`),
  '/calc incidents': (chat, outage) => chat.say(`/calc incidents ${outage}`),
}

interface Figures {
  readonly spentSeconds?: number
  readonly downSeconds?: number
  readonly budget?: { readonly spentSeconds: number }
  readonly metrics?: readonly { readonly n: number; readonly meanSeconds: number }[]
}

function minutesIn({ answer }: Said): number | undefined {
  const { spentSeconds, downSeconds, budget, metrics }: Figures = answer
  const metric = metrics?.at(-1)
  const seconds = spentSeconds ?? downSeconds ?? budget?.spentSeconds ?? (metric && metric.n * metric.meanSeconds)
  return seconds && seconds / 60
}

const two = (number: number): string => String(number).padStart(2, '0')
const on24 = (sign: string) => (at: number) => `${two(Math.floor(at / 60) % 24)}${sign}${two(at % 60)}`
const on12 = (sign: string, am: string, pm: string) => (at: number) =>
  `${Math.floor(at / 60) % 12 || 12}${sign}${two(at % 60)}${at % 1440 < 720 ? am : pm}`

const CLOCKS = [
  on24(':'),
  on24('h'),
  on12(':', 'am', 'pm'),
  on12(':', ' a.m.', ' p.m.'),
  on12(':', 'a', 'p'),
  on12('.', 'am', 'pm'),
]
const LENGTHS = [
  (minutes: number) => `${minutes}m`,
  (minutes: number) => `${minutes} minutes`,
  (minutes: number) => `${60 * minutes}s`,
  (minutes: number) => `PT${minutes}M`,
  (minutes: number) => `${Math.floor(minutes / 60)}h${two(minutes % 60)}m`,
]
const SHAPES = [
  'START-END',
  'START – END',
  'from START to END',
  'START until END',
  'started START ended END',
  'at START for LENGTH',
  'LENGTH at START',
  'LENGTH until END',
  'START-END (LENGTH)',
  'LENGTH',
]
const DAYS = ['yesterday #', '# yesterday', '17 Nov #', '2026-11-17 #', '# on 17 Nov', '# 2 days ago', '#']

const outage = fc
  .record({
    start: fc.nat(1439),
    minutes: fc.integer({ min: 1, max: 230 }),
    clock: fc.constantFrom(...CLOCKS),
    length: fc.constantFrom(...LENGTHS),
    shape: fc.constantFrom(...SHAPES),
    day: fc.constantFrom(...DAYS),
  })
  // Without a day it has to be over by now.
  .filter(({ start, day }) => day !== '#' || start < 720)
  .map(({ start, minutes, clock, length, shape, day }) => {
    const times = shape
      .replace('START', clock(start))
      .replace('END', clock(start + minutes))
      .replace('LENGTH', length(minutes))
    return { minutes, text: day.replace('#', times) }
  })

test('every command reads an outage in any spelling as the same length', async () => {
  await fc.assert(
    fc.property(outage, async ({ minutes, text }) => {
      for (const [name, send] of Object.entries(COMMANDS)) {
        const said = await send(openChat(), text)
        expect(minutesIn(said), `${name} ${text}: ${said.text}`).toBe(minutes)
      }
    }),
    { numRuns: 60 },
  )
})

describe.each(Object.entries(COMMANDS))('%s', (name, send) => {
  test.each([
    ['0902-0949', 47],
    ['from 14.02 to 14.49', 47],
    ['quarter past 2pm to 3pm', 45],
    ['an hour and a quarter', 75],
    ['2:00-2:30pm', 30],
    ['12:50-1:10', 20],
    ['since 16:20', 40],
    ['10m twice', 20],
    ['2 outages of 10m and 20m', 30],
  ])('reads %s', async (text, minutes) => {
    const said = await send(openChat(), text)
    expect(minutesIn(said), said.text).toBe(minutes)
  })

  // That's a what-if, which only asks for the length again.
  if (name === '/budget on a saved SLO') return

  test.each([
    ['1h minus 10m', 50],
    ['1h banana 10m', 70],
    ['1.30h', 90],
    ['13h-15h', 120],
    ['13h until 14h', 60],
    ['2:00-14:30', 30],
    ['20:00-9:00', 780],
  ])('asks about %s, and offers %d minutes', async (text, minutes) => {
    const { labels } = await send(openChat(), text)
    const offered = labels.slice(0, 2).map(async (_, nth) => {
      const chat = openChat()
      const asked = await send(chat, text)
      expect(asked.answer.type, asked.text).toBe('refusal')
      return chat.press(asked.tokenOf(asked.labels[nth] ?? ''))
    })
    const answers = await Promise.all(offered)
    expect(answers.map(minutesIn), answers[0]?.text).toContain(minutes)
  })
})

describe('a timeline with a bare hour', () => {
  test.each([
    ['2:00 errors start\n2:10 paged\n2:30pm recovered', '2:00pm', ': 30 minutes,'],
    ['2:00 errors start\n2:10 paged\n2:30pm recovered', '2:00am', ': 12 hours 30 minutes,'],
    ['14:00 errors start\n14:10 paged\n2:30 recovered', '2:30pm', ': 30 minutes,'],
    ['/calc incidents 2:00 errors start\n2:10 paged\n2:30pm recovered', '2:00pm', ', 30 minutes to recover'],
  ])('is asked about: %j, %s', async (timeline, label, length) => {
    expect((await played(`${SET} || ${timeline}`, label)).reply.text).toContain(length)
  })

  test.each([
    ['02:00 errors start\n02:10 paged\n14:30 recovered', ': 12 hours 30 minutes,'],
    ['9:00 errors start\n9:10 paged\n2:30pm recovered', ': 5 hours 30 minutes,'],
    ['2:00 errors start\n2:30 recovered\n3:00pm Mia writes the notes', ': 30 minutes,'],
  ])("isn't if the outage can't be shorter: %j", async (timeline, length) => {
    expect((await played(`${SET} || ${timeline}`)).reply.text).toContain(length)
  })
})

test.each([
  'title,Start (UTC),End (UTC)\n"db, again",13/11/2026 14:00,13/11/2026 14:30\ndns,03/11/2026 23:55,04/11/2026 00:05',
  'from;to\n2026-11-13 14h00;14h30\n2026-11-14 14h00;14h10',
  'start,duration (min)\n2026-11-13 14:00,30\n2026-11-14 14:00,10',
  '| start | end |\n|---|---|\n| 1794578400 | 1794580200 |\n| 1794664800 | 1794665400 |',
])('the calculator reads a table as an import does: %j', async (table) => {
  const { chat, reply } = await played(`${SET} || /slo import ${table}`)
  const label = reply.labels.find((each) => /^(?:Yes|Import)/.test(each))
  if (label) await chat.press(reply.tokenOf(label))
  expect([await chat.spent('api'), minutesIn(await chat.say(`/calc incidents ${table}`))]).toEqual([40, 40])
})
