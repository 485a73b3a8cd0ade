// The buttons that join reviews, record a repeat, undo a reading or stand beside a model's answer, through Bolt and discord.js.

import { describe, expect, test } from 'vitest'
import { type Found, finds } from '../support/readings.ts'
import { openCalendarTeam, setClock, type Team, textOf } from './calendar.ts'
import { PLATFORMS } from './channels.ts'
import type { Seen } from './contract.ts'

interface Case {
  readonly label: string | RegExp
  readonly under: string
  /** Resolves to the reply that has the button. */
  offer(team: Team): Promise<Seen[]>
  /** The reply to the press. */
  readonly says: RegExp
  /** A line whose reply has these words only after the press, or only before it. */
  readonly changes?: readonly [line: string, 'gains' | 'loses', words: RegExp]
}

const NOTED = { text: 'Noted.' }
const DRAFT = { text: '# Quokkas\n\nThe queue jammed.' }
const OUTAGE = '/slo log checkout 2027-05-03 10:00-11:00'
const SEARCH = '/slo set search 99.9 30d'
const AT_ONCE = [SEARCH, OUTAGE, '/slo log search 2027-05-03 10:05-10:25']
const LATER_AT_ONCE = ['/slo log checkout 2027-05-03 11:30-11:40', '/slo log search 2027-05-03 11:35-11:40']
const DAYS_APART = [SEARCH, '/slo log search 2027-05-01 10:00-10:10', OUTAGE]
const ACTIONS = ['feed', 'wash', 'brush', 'walk'].map((verb) => `/slo note #1 action: ${verb} the zebra`)
const JOINED = ['/slo review 1', 'gains', /search/] as const
const REPEATED = ['/slo review 2', 'gains', /repeats #1/] as const

/** Each line in a thread of its own. Resolves to the last one's reply. */
async function type(team: Team, ...lines: string[]): Promise<Seen[]> {
  let seen: Seen[] = []
  for (const line of lines) seen = await team.ask('team', line, await team.write('team', Date.now(), 'hello'))
  return seen
}

/** People talk in a thread, a question follows, and the model finds this in their talk. */
async function read(team: Team, talk: string, found: Found, thread?: string): Promise<Seen[]> {
  const first = await team.write('team', Date.now(), talk, thread)
  team.model.reads(finds(found))
  return team.ask('team', 'how bad was that?', thread ?? first, NOTED)
}

/** Two threads tell of an outage each, and then the second says that they're one. */
async function link(team: Team, phases: string): Promise<Seen[]> {
  await type(team, SEARCH)
  await read(team, 'checkout was down 10:00-10:30', { outages: ['10:00-10:30 100%'] })
  const thread = await team.write('team', Date.now(), 'hello')
  await read(team, `search was down ${phases}`, { outages: [{ slo: 'search', phases: `${phases} 100%` }] }, thread)
  setClock('05-03 12:05')
  return read(team, 'it was that db thing', { outages: [{ id: 'o2', slo: 'search', with: 'o1' }] }, thread)
}

const afterReading = (command: string) => async (team: Team) => {
  await type(team, ...DAYS_APART, '/slo log checkout 2027-05-02 10:00-10:10', ...ACTIONS)
  return team.ask('team', 'what should worry me?', undefined, { commands: [command] }, NOTED)
}

const PAGES = [
  ['the report', '/slo report May', /May 2027/],
  ['the incidents', '/slo incidents', /#2/],
  ['the actions', '/slo actions', /brush the zebra/],
  ['the log', '/slo audit', /checkout/],
  ['the review', '/slo review 1', /brush the zebra/],
  ['the checklist', '/nines setup', /Prometheus/],
] as const

const CHANGES: readonly Case[] = [
  {
    label: 'Give them one review',
    under: "a reading's question",
    offer: (team) => link(team, '10:40-10:50'),
    says: /have one review now/,
    changes: JOINED,
  },
  {
    label: 'Keep their reviews apart',
    under: "a reading's join",
    offer: (team) => link(team, '10:01-10:30'),
    says: /separate review again/,
    changes: ['/slo review 1', 'loses', /search/],
  },
  {
    label: 'Join them',
    under: "a model's postmortem",
    async offer(team) {
      await type(team, ...AT_ONCE)
      return team.ask('team', '/slo write for=postmortem incident=1', undefined, DRAFT)
    },
    says: /have one review now/,
    changes: JOINED,
  },
  {
    label: 'Join them',
    under: 'a list of numbers',
    offer: (team) => type(team, ...AT_ONCE, '/slo postmortem incident="1, 2"'),
    says: /have one review now/,
    changes: JOINED,
  },
  {
    label: '#2 repeats #1',
    under: 'a join of outages that were days apart',
    offer: (team) => type(team, ...DAYS_APART, '/slo join 1, 2'),
    says: /repeats #1/,
    changes: REPEATED,
  },
  {
    label: '#2 repeats #1',
    under: 'a repeat the wrong way round',
    offer: (team) => type(team, ...DAYS_APART, '/slo edit 1 repeats=2'),
    says: /repeats #1/,
    changes: REPEATED,
  },
  {
    label: 'Join #1 and #2',
    under: 'a report with two overlaps',
    offer: (team) => type(team, ...AT_ONCE, ...LATER_AT_ONCE, '/slo report May'),
    says: /have one review now/,
    changes: JOINED,
  },
  {
    label: /^#1\b/,
    under: 'a repeat of a day with two outages',
    offer: (team) =>
      type(team, ...DAYS_APART, '/slo log checkout 2027-05-01 15:00-15:10', '/slo edit 2 repeats=2027-05-01'),
    says: /repeats #1/,
    changes: REPEATED,
  },
  {
    label: 'Undo the new outage #1',
    under: 'an answer',
    offer: (team) => read(team, 'checkout was down 10:00-11:00', { outages: ['10:00-11:00 100%'] }),
    says: /#1/,
    changes: ['/slo deploy checkout', 'gains', /Yes, you can deploy/],
  },
  {
    label: 'Undo the 2 notes I took',
    under: 'an answer',
    async offer(team) {
      const thread = await team.write('team', Date.now(), 'hello')
      await team.ask('team', OUTAGE, thread)
      const texts = ['the quokka alert went to nobody', 'the wombat runbook was stale']
      const lines = texts.map((text) => ({ kind: 'badly', text }))
      return read(team, texts.join(', and '), { about: 'o1', lines }, thread)
    },
    says: /#1/,
    changes: ['/slo review lessons incident=1', 'loses', /quokka|wombat/],
  },
]

const CLOSED_GATE: Case = {
  label: 'Deploy gate: closed',
  under: 'an answer',
  async offer(team) {
    await type(team, OUTAGE)
    return team.ask('team', 'should we roll back the release?', undefined, { ...NOTED, advice: 'hold' })
  },
  says: /No, hold releases/,
}

const VIEWS: readonly Case[] = [
  CLOSED_GATE,
  {
    label: 'Deploy gate: open',
    under: 'an answer',
    offer: (team) => team.ask('team', 'can we ship the banner?', undefined, { ...NOTED, advice: 'hold' }),
    says: /Yes, you can deploy/,
  },
  {
    label: 'Postmortem',
    under: 'the owed ones',
    offer: (team) => type(team, OUTAGE, '/slo incidents missing=postmortem'),
    says: /checkout/,
  },
  {
    label: 'For support',
    under: 'three other texts',
    async offer(team) {
      await type(team, OUTAGE)
      const commands = ['postmortem', 'customers', 'managers', 'support'].map((each) => `/slo write for=${each}`)
      const seen = await team.ask('team', 'write them all', undefined, { commands }, DRAFT, NOTED)
      team.model.says({ text: 'People could not pay.' })
      return seen
    },
    says: /People could not pay/,
  },
  {
    label: 'The postmortem',
    under: 'three other postmortems',
    async offer(team) {
      const numbers = [1, 2, 3, 4]
      await type(team, ...numbers.map((each) => `/slo log checkout 2027-04-1${each} 10:00-10:10`))
      const commands = numbers.map((each) => `/slo write for=postmortem incident=${each}`)
      const seen = await team.ask('team', 'write them all', undefined, { commands }, DRAFT)
      team.model.says({ text: '# Wombats\n\nThe disk filled up.' })
      return seen
    },
    says: /kept this as the postmortem for #4/,
  },
  {
    label: 'Show the postmortem',
    under: 'an answer',
    async offer(team) {
      await type(team, OUTAGE)
      await team.ask('team', '/slo write for=postmortem incident=1', undefined, DRAFT)
      return team.ask('team', 'what should worry me?', undefined, { commands: ['/slo review 1'] }, NOTED)
    },
    says: /queue jammed|Postmortem for #1/,
  },
  ...PAGES.map(([noun, command, says]) => ({
    label: `Show ${noun}`,
    under: 'an answer',
    offer: afterReading(command),
    says,
  })),
]

describe.each(PLATFORMS)('on %s', (platform) => {
  async function expectToWork({ label, offer, says, changes }: Case, meanwhile?: (team: Team) => Promise<void>) {
    await using team = await openCalendarTeam(platform)
    setClock('05-03 12:00')
    const offered = await offer(team)
    await meanwhile?.(team)
    const [line, how, words] = changes ?? []
    const hasWords = async () => line && words?.test(textOf(await type(team, line)))
    const before = await hasWords()

    expect(textOf(await team.press(offered, label))).toMatch(says)
    if (changes) expect([before, await hasWords()]).toEqual([how === 'loses', how === 'gains'])
  }

  test.each([...CHANGES, ...VIEWS])('$label works under $under', (each) => expectToWork(each))

  test.each([...CHANGES, CLOSED_GATE])('$label works under $under a day later, after a restart', (each) =>
    expectToWork(each, async (team) => {
      setClock('05-04 13:00')
      await team.restart()
    }),
  )
})
