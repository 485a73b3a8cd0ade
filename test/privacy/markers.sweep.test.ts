// Has each kind of reader try every command and button through Bolt and discord.js. No marker may leave its audience.

import { Client, StreamableHTTPClientTransport } from '@modelcontextprotocol/client'
import { describe, expect, onTestFinished, test } from 'vitest'
import { slo } from '../../src/features/slo-command/command.ts'
import { openCrawler } from '../adapters/crawl.ts'
import { officeOnDiscord } from '../adapters/discord/office.ts'
import type { Office, Place, Shown, Spot } from '../adapters/office.ts'
import { officeOnSlack } from '../adapters/slack/office.ts'
import { openPort } from '../support/port.ts'
import { sampleOf } from '../support/sweeps.ts'
import { markOffice, type Setting } from './marked-office.ts'
import type { Marks } from './marks.ts'

/** Those of all the office's incidents. */
const NUMBERS = Array.from({ length: 16 }, (_, nth) => `${nth + 1}`)

/** A subcommand gets each of these whose options it has. */
const VALUES = [
  '',
  'name=checkout',
  'name=payroll',
  'teams=all',
  'teams=all period=2027',
  ...NUMBERS.map((number) => `incident=${number}`),
  'incident=last',
]

const GENERATED = Object.entries(slo.subcommands).flatMap(([name, { hidden, example, options }]) => {
  if (hidden === 'plumbing') return []
  const fits = (values: string): boolean => (values.match(/\w+(?==)/g) ?? []).every((option) => option in options)
  return [...new Set([...VALUES.filter(fits).map((values) => `/slo ${name} ${values}`.trim()), example ?? '/slo'])]
})

const BY_HAND = [
  '/slo similar pool',
  '/slo ask what happened to the pool',
  '/slo incidents about=pool period=2027 teams=all',
  '/slo incidents missing=lesson period=2027 teams=all',
  '/slo actions csv teams=all',
  '/slo actions owner=me',
  '/slo export csv name=checkout',
  '/slo export openslo',
  '/slo report last month teams=all',
  '/slo action done pool',
  '/slo line line="cause 1" to=drop name=checkout incident=1',
  '/slo line line="action 1" to=done name=checkout incident=1',
  '/slo line line="action 2" due=2027-06-01 incident=8',
  '/slo note text="lesson: test more" name=checkout incident=1',
  ...[1, 2, 3, 5, 8, 9, 10].flatMap((number) => [
    `/slo edit incident=${number} share=1%`,
    `/slo review summary incident=${number}`,
    `/slo review timeline incident=${number}`,
  ]),
  ...[11, 13, 17, 19, 20].map((day) => `/slo log checkout 2027-04-${day} 03:00-03:20`),
  '/concept blorp',
  '/nines search pool',
  '/nines undo',
  '/budget burn payroll',
  '/availability payroll > db 99.9',
]

/** With these, people agree to more readers. */
const isConsent = (label: string): boolean => /^(?:Share|Always answer here|Open )/.test(label)
const SHARES = /^\/slo (share|set)/

const at = (place: Place, who: Spot['who'] = 'bob'): Spot => ({ place, who })

const ON_SLACK: readonly [Setting, Spot][] = [
  ['guests', at('other')],
  ['open', at('other', 'guest')],
  ['open', at('connect')],
  ['open', at('team')],
  ['converted', at('other')],
  ['open', at('bobs')],
  ['open', at('private', 'ada')],
  ['open', at('direct', 'ada')],
  ['open', at('other')],
  ['open', at('team', 'guest')],
  ['open', at('connect', 'outsider')],
  ['open', at('foreign')],
  ['joined', at('team')],
  ['closed', at('other')],
  ['opened', at('other')],
  ['guests', at('team')],
  ['joined', at('team', 'outsider')],
]

const ON_DISCORD: readonly [Setting, Spot][] = [
  ['closed', at('hidden', 'ada')],
  ['open', at('team')],
  ['open', at('other')],
  ['closed', at('other')],
  ['converted', at('other')],
  ['open', at('bobs')],
  ['open', at('foreign')],
  ['opened', at('other')],
]

async function tryEverything(office: Office, marks: Marks, spot: Spot): Promise<void> {
  const crawl = await openCrawler(office, {
    onStep: ({ path, shown }) => marks.checkShown(shown, path.join(' > ')),
    follows: (on, button) => on.spot.place === spot.place && !isConsent(button?.label ?? ''),
  })
  const lines = [...GENERATED, ...BY_HAND].filter((line) => !SHARES.test(line))
  for (const line of sampleOf(lines, 5)) {
    await crawl(line, () => office.say({ ...spot, thread: 'new' }, line))
    marks.forgetLogged()
  }
}

/** Calls every tool with a token of this channel. */
async function tryTools(office: Office, marks: Marks, place: Place): Promise<void> {
  const platforms = { [office.platform]: office.adapter }
  const { url, requestInit, gate } = await openPort(office, { owner: office.idsOf(at(place, 'ada')), platforms })
  const client = new Client({ name: 'test', version: '1' })
  await client.connect(new StreamableHTTPClientTransport(new URL(`${url}/mcp`), { requestInit }) as never)
  onTestFinished(() => client.close())
  const reader = { ...at(place, 'ada'), to: 'asker' } as const
  for (const { name, inputSchema } of (await client.listTools()).tools) {
    const { properties = {} } = inputSchema
    const numbers = 'incident' in properties ? NUMBERS : [undefined]
    for (const incident of numbers) {
      const values = Object.entries({ slo: incident ? '' : 'checkout', query: 'pool', period: '2027', incident })
      const result = await client.callTool({
        name,
        arguments: Object.fromEntries(values.filter(([key, value]) => value && key in properties)),
      })
      marks.check(JSON.stringify(result), reader, `${name} ${incident}`)
    }
  }
  marks.check(await (await gate()).text(), reader, 'the gate')
}

describe.each([
  ['Slack', officeOnSlack, ON_SLACK],
  ['Discord', officeOnDiscord, ON_DISCORD],
] as const)('on %s, no marker leaves its audience', (_, openOffice, readers) => {
  const settings = [...new Set(readers.map(([setting]) => setting))]

  test.each(sampleOf(readers, 4))('with the setting %s, for %j', async (setting, spot) => {
    const office = await openOffice()
    const marks = await markOffice(office, setting, spot)

    await tryEverything(office, marks, spot)

    expect(marks.leaks).toEqual([])
  })

  test.each(sampleOf(settings, 4))('with the setting %s, in posts, cards, the Home tab and MCP', async (setting) => {
    const office = await openOffice()
    const marks = await markOffice(office, setting)
    const follows = (_: Shown, { label = '' } = {}): boolean => !isConsent(label)
    const crawl = await openCrawler(office, {
      onStep: ({ path, shown }) => marks.checkShown(shown, path.join(' > ')),
      follows,
    })
    for (const place of office.places.filter((each) => each !== 'home'))
      for (const line of ['/slo weekly mon 09:00 UTC', '/slo monthly on'])
        await office.say(at(place, place === 'bobs' ? 'bob' : 'ada'), line)

    const { openHome } = office
    if (openHome) for (const who of ['bob', 'guest'] as const) await crawl('the Home tab', () => openHome(who))
    for (const place of ['team', 'other'] as const) await tryTools(office, marks, place)
    await office.say({ ...at('team', 'ada'), thread: 'settings' }, '/slo set checkout 99.95')
    for (const time of ['05-06T18:00', '05-07T09:01', '05-10T09:01', '06-01T09:01'])
      marks.checkShown(await office.tick(time), time, true)

    expect(marks.leaks).toEqual([])
    expect(marks.shownBy('05-07T09:01')).toContain('zqprivate7action')
    expect(marks.shownBy('get_review 1')).toContain('zqteam0cause')
  })

  test.each(settings)(
    'with the setting %s, a member elsewhere gets the lines of just the open channels',
    async (setting) => {
      const office = await openOffice()
      const marks = await markOffice(office, setting)
      for (const number of NUMBERS)
        marks.checkShown(await office.say(at('other'), `/slo review incident=${number}`), 'a review')
      const causes = marks
        .shownBy('a review')
        .flatMap((marker) => /^zq([a-z]+?)(?:told)?\d+cause$/.exec(marker)?.[1] ?? [])

      expect(marks.leaks).toEqual([])
      expect(new Set(causes)).toEqual(new Set(marks.openPlaces.filter((place) => office.places.includes(place))))
    },
  )
})
