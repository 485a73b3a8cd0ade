// Presses every button and sends every form of the record through Bolt and discord.js. None may be refused or ignored, whoever is offered it.

import { describe, expect, inject, onTestFinished, test, vi } from 'vitest'
import { slo } from '../../src/features/slo-command/command.ts'
import { hasPostgres } from '../support/postgres.ts'
import { sampleOf, THOROUGH } from '../support/sweeps.ts'
import { openCrawler, type Step } from './crawl.ts'
import { officeOnDiscord } from './discord/office.ts'
import { type Office, pressLabel, type Shown, type Spot } from './office.ts'
import { officeOnSlack } from './slack/office.ts'

type Scene = readonly [name: string, play: () => Promise<Shown[]>]
type SceneMaker = (office: Office, cards: Shown[]) => Scene[] | Promise<Scene[]>

const inThread = (thread: string, place: Spot['place'] = 'team'): Spot => ({ place, thread, who: 'ada' })

/** #1 is logged and has a whole review, #2 is unconfirmed and vague, and #3 is running. Another team has the SLO search. */
async function setUp(office: Office): Promise<Shown[]> {
  const threads = {
    settings: [
      '/slo set checkout 99.9 30d open',
      '/slo set login 99 30d',
      '/slo tracker https://github.com/acme/shop',
    ],
    logged: [
      '/slo log checkout 2027-05-03 10:00-11:00 severity=SEV2',
      '/slo note cause: the pool ran dry',
      '/slo note 10:20 we rolled back',
      '/slo note action: grow the pool, Mia, by 2027-05-07',
      `/slo note action: test the failover owner=${office.mention('bob')} due=2027-05-07`,
      '/slo note action: write the runbook',
    ],
    vague: ['/slo tell name=checkout when="2027-05-04 10:00-10:30"', '/slo note cause: a bad deploy'],
    running: ['/slo log login since 16:30'],
  }
  await office.say(inThread('settings'), '/nines zone UTC')
  for (const [thread, lines] of Object.entries(threads))
    for (const line of lines) await office.say(inThread(thread), line)
  await office.say(inThread('settings', 'other'), '/slo set search 99.9 30d open')
  return office.tick('05-06T17:10')
}

/** Each subcommand without values and by its example, and lines that lead to questions. */
const LINES = [
  ...Object.entries(slo.subcommands).flatMap(([name, { hidden, example }]) =>
    hidden === 'plumbing' ? [] : [...new Set([`/slo ${name}`, example ?? '/slo'])],
  ),
  '/slo log checkout 2027-05-04 10:00-10:10',
  '/slo log checkout 2027-05-03 10:00-11:00',
  '/slo log search 2027-05-02 10:00-11:00',
  '/slo tell name=checkout when="since 16:00" share=30%',
  '/slo tell service=billing when="2027-05-02 10:00-11:00"',
  '/slo edit name=checkout incident=1 length=20h',
  '/slo note the pool looks odd',
  '/slo line line="action 1" to=drop',
  '/slo action done 1',
  '/slo review actions',
  '/slo review timeline',
  '/slo review missing',
  '/slo set checkout 99',
  '/slo set checkout hours="Mon-Fri 08:00-18:00"',
  '/slo override checkout',
  '/slo deploy checkout',
  '/slo import service,start,end\ncheckout,2027-05-01 10:00,2027-05-01 11:00\nlogin,2027-05-01 12:00,2027-05-01 12:30',
]

function scenesIn(office: Office, cards: Shown[]): Scene[] {
  const { say, menu, command, openHome } = office
  const typed = ['new', 'logged', 'vague'].flatMap((thread) =>
    [...new Set(LINES)].map((line): Scene => [`${line} (${thread})`, () => say(inThread(thread), line)]),
  )
  const elsewhere = inThread('elsewhere', 'other')
  const thenPost = (first: () => Promise<unknown>, time: string) => () => first().then(() => office.tick(time))
  const scenes: Scene[] = [
    ['the cards', async () => cards],
    ['Log as incident', () => menu(inThread('new'), 'Log as incident', 'checkout was down 14:00-14:20')],
    ['Add to review', () => menu(inThread('logged'), 'Add to review', 'the pool was too small')],
    ['a suggestion', () => say(elsewhere, '/slo edit name=checkout incident=1 share=10%')],
    ['its card', thenPost(() => say(elsewhere, '/slo edit name=checkout incident=1 share=10%'), '05-06T17:20')],
    ['lines from elsewhere', () => logElsewhere(office, elsewhere)],
    [
      'an undone change',
      async () => pressLabel(office, await say(inThread('logged'), '/slo edit share=50%'), 'Undo'),
    ],
    ...sampleOf(typed, 8),
  ]
  if (command) scenes.push(['a slash command', () => command({ place: 'team', who: 'ada' }, '/slo log')])
  if (openHome) scenes.push(['the Home tab', openHome])
  return [
    ...scenes,
    ['reminders', () => office.tick('05-07T09:01')],
    ['the weekly post', thenPost(() => say(inThread('new'), '/slo weekly mon 09:00'), '05-10T09:01')],
    ['the monthly post', thenPost(() => say(inThread('new'), '/slo monthly on'), '06-01T09:01')],
  ]
}

/** What somebody types who isn't a member in the team's channel, with and without an incident's name. */
function scenesAt(spot: Spot, { say, menu, command }: Office): Scene[] {
  const named = ['review card', 'review', 'postmortem', 'actions'].flatMap((name) =>
    [1, 2].map((number) => `/slo ${name} name=checkout incident=${number}`),
  )
  const lines = [...new Set([...LINES, ...named, 'checkout was down 14:00-14:20', 'can we deploy checkout?'])]
  const typed = lines.flatMap((line): Scene[] => [
    [line, () => say(spot, line)],
    [`${line} (as a command)`, async () => (line.startsWith('/') && command?.(spot, line)) || []],
  ])
  return [
    ['Log as incident', () => menu(spot, 'Log as incident', 'checkout was down 14:00-14:20')],
    ['Add to review', () => menu(spot, 'Add to review', 'the pool was too small')],
    ...sampleOf(typed, 7),
  ]
}

/** A button in public may be meant for a member, so it only counts against whoever alone can see it. */
const leavingPublicToMembers = (office: Office): Office => ({
  ...office,
  press: (on, button) =>
    office.press(on, button, on.to === 'place' && button.label !== 'Take back' ? 'ada' : on.spot.who),
})

async function logElsewhere({ say }: Office, spot: Spot): Promise<Shown[]> {
  await say(spot, '/slo log checkout 2027-05-02 10:00-11:00')
  await say(spot, '/slo note cause: the index was full')
  return say(spot, '/slo review card')
}

/** These refusals are questions, if they come with buttons. */
const QUESTIONS = ['confirm', 'which', 'which-outage']
/** With these, Nines says what it needs. */
const NEEDS = ['missing', 'unknown-zone', 'no-prometheus']
/** Only buttons and forms lead to these, so the crawl has to. */
const REACHED = ['undo', 'send-form', 'save-review', 'log-form', 'save-hours', 'answer-suggestion', 'change-action']

/** Resolves to what went wrong. */
async function pressEverything(office: Office, scenesOf: SceneMaker = scenesIn): Promise<string[]> {
  const answers = vi.spyOn(office.bot, 'answer')
  const calls = Object.entries(slo.subcommands).map(([name, each]) => ({ name, spy: vi.spyOn(each, 'call') }))
  onTestFinished(() => void vi.restoreAllMocks())
  const faults: string[] = []

  function onStep({ path, shown }: Step): void {
    if (path.length === 1) return
    const { type, code = '', message } = answers.mock.settledResults.at(-1)?.value.reply.answer ?? {}
    const isQuestion =
      QUESTIONS.includes(code) && shown.some(({ buttons, how }) => buttons.length > 0 || how === 'form')
    // That form opens with the value that was refused.
    const isSentAgain = path.at(-2) === 'Fill it in' && code.startsWith('bad-')
    // The crawl's times are meant in UTC.
    const isInOtherZone = path.at(-1) === 'Europe/Berlin' && code === 'bad-when'
    if (shown.length === 0) faults.push(`${path.join(' > ')}: silence`)
    // A No is meant to change nothing.
    const isDeclined = path.at(-1) === 'No' && code === 'later'
    const isMeant = isQuestion || isSentAgain || isInOtherZone || isDeclined
    if (type === 'refusal' && !isMeant && !NEEDS.includes(code))
      faults.push(`${path.join(' > ')}: ${code}: ${message}`)
    answers.mockClear()
  }

  const crawl = await openCrawler(office, { onStep })
  for (const [name, play] of await scenesOf(office, await setUp(office))) await crawl(name, play)
  const unreached = calls.filter(({ spy }) => spy.mock.calls.length === 0).map(({ name }) => name)
  return [...faults, ...unreached.filter((name) => THOROUGH && scenesOf === scenesIn && REACHED.includes(name))]
}

describe.each([
  ['Slack', officeOnSlack],
  ['Discord', officeOnDiscord],
] as const)('on %s', (_, openOffice) => {
  test('every button and form works', async () => {
    expect(await pressEverything(await openOffice())).toEqual([])
  })
})

test.each<[string, Spot, string]>([
  ['a guest', { place: 'team', thread: 'new', who: 'guest' }, 'open'],
  ["another team's channel", inThread('new', 'other'), 'open'],
  ['a channel that may only read the SLO', inThread('new', 'other'), 'yes'],
  ['a private channel', inThread('new', 'private'), 'yes'],
  ['a direct chat', { place: 'direct', who: 'ada' }, 'open'],
])('%s is offered no button that can only refuse', async (_, spot, shared) => {
  const office = leavingPublicToMembers(await officeOnSlack())
  const faults = await pressEverything(office, async () => {
    await office.say(inThread('settings'), `/slo set checkout shared=${shared}`)
    return scenesAt(spot, office)
  })

  // These forms and choices work with other values than the crawl's.
  const hasOtherValues = (fault: string): boolean =>
    /^\/slo (?:edit|import|log|tell)\b.*(?:\(send\)|: bad-when):/.test(fault)
  // A member has pressed the public button before it, so that member may take it back.
  const isMembers = (fault: string): boolean => fault.includes('(send) > Take back: not-yours')
  // A guest's request goes to the members untried, so only a member learns that nobody can do it here.
  const isPassedOn = (fault: string): boolean =>
    spot.who === 'guest' && fault.startsWith('/slo watch #incidents > Yes')
  expect(faults.filter((each) => !hasOtherValues(each) && !isMembers(each) && !isPassedOn(each))).toEqual([])
})

test('the same holds in PostgreSQL', { skip: !hasPostgres }, async () => {
  const DATABASE_URL = await (await fetch(inject('postgres'))).text()

  expect(await pressEverything(await officeOnSlack({ DATABASE_URL }))).toEqual([])
})
