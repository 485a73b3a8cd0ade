// The scenes from which every control is tried. To cover a new control, add a scene that shows it, and a good value for any new field.

import { MESSAGE_MENU, type MenuItem } from '../../../../src/core/platform/message-menu.ts'
import type { Seen } from '../../../adapters/contract.ts'
import { type FoundLine, finds } from '../../support/readings.ts'
import type { Channel } from '../../../adapters/channels.ts'
import type { Door } from './doors.ts'

export interface Scene {
  /**
   * Resolves to the messages or the form to start from.
   * @param label what the scene's own outage will be called, such as "U1"
   */
  play(door: Door, label: string): Promise<Seen[]>
  /** Labels that the scene has to lead to, with U1 for its own outage. The sample only presses these, and the long tests press all. */
  readonly shows: readonly string[]
  /** In place of `shows`, if the channel has other unconfirmed outages. */
  readonly showsAmongOthers?: readonly string[]
  /** Options that are bad values, and so are rightly refused. */
  readonly skips?: readonly string[]
  /** In place of those in `GOOD_VALUES`. */
  readonly values?: Readonly<Record<string, string>>
}

/** By a field's name. It's typed if the field is empty, or has a "?" to replace. */
export const GOOD_VALUES: Readonly<Record<string, string>> = {
  when: '10:30-12:30',
  start: '10:30',
  end: '12:30',
  share: '40%',
  name: 'checkout',
  title: 'The pool ran dry',
  text: 'cause: the pool was too small',
  lesson: 'watch the pool',
  reason: 'shipping the fix',
}
/** The clock stands still, so an outage that begins now can't have an end yet. */
const BEGINS_NOW = { end: '' }

export const VAGUE = '10:00..11:00-12:00..13:00 5%..50%'
export const RUNNING = '13:30..13:50-13:55..running 100%'
export const TWO_PHASES = '10:00..10:30-11:00 5%..50%; 12:00-12:30..13:00 10%..60%'
const EXACT = '11:00-12:00 100%'
const EXACT_TALK = 'checkout was down from 11:00 to 12:00'
const TIMELINE = '11:00 checkout went down, all requests failing\n11:20 we rolled back\n12:00 checkout recovered'
const ACTION = 'action: Mia will grow the pool by 2027-05-02'
export const PROMISE: Talk = {
  talk: 'checkout is flaky. Mia will grow the pool by 2027-05-02',
  lines: [{ kind: 'action', text: 'Grow the pool', owner: 'Mia', due: '2027-05-02' }],
}

export const menuItem = (name: string): MenuItem => MESSAGE_MENU.find((item) => item.name === name) as MenuItem

/** Every scene begins here, at 14:00 UTC on 1 May. */
export async function setUp(door: Door): Promise<void> {
  for (const line of ['/nines zone UTC', '/slo set checkout 99.9 30d open']) await door.ask('team', line)
  await door.tickAt('05-01 14:00')
}

/** Gives the channel two small unconfirmed outages that no scene is about. */
export async function tellOtherOutages(door: Door): Promise<void> {
  for (const day of ['2027-04-27', '2027-04-29'])
    await door.ask('team', `/slo tell when="${day} 09:00-09:01" share=10%`, await door.say('team', 'good morning'))
}

interface Talk {
  readonly talk?: string
  readonly channel?: Channel
  readonly lines?: readonly FoundLine[]
}

/** A watch finds an outage in a thread, and posts its card at 15:00. */
export async function watchFinds(door: Door, phases: string, given: Talk = {}) {
  const { talk = 'checkout is flaky', channel = 'team', lines = [] } = given
  const thread = await door.say(channel, 'is something up?')
  await door.tickAt('05-01 14:01')
  await door.ask('team', channel === 'team' ? '/slo watch' : '/slo watch #outages')
  await door.tickAt('05-01 14:02')
  const message = await door.say(channel, talk, thread)
  door.model.reads(finds({ outages: [{ phases, title: 'Checkout failed' }], lines }))
  await door.tickAt('05-01 14:20')
  return { thread, message, card: await door.tickAt('05-01 15:00') }
}

const cardOf =
  (phases: string, talk?: Talk): Scene['play'] =>
  async (door) =>
    (await watchFinds(door, phases, talk)).card

const afterFinding =
  (phases: string, play: Scene['play']): Scene['play'] =>
  async (door, label) => {
    await watchFinds(door, phases)
    return play(door, label)
  }

/** Shows what is posted by that time. */
const remindedAt =
  (time: string, words: RegExp, play: (door: Door, label: string) => Promise<unknown>): Scene['play'] =>
  async (door, label) => {
    await play(door, label)
    return (await door.tickAt(time)).filter(({ how, text }) => how === 'posted' && words.test(text))
  }

/** Says these in one thread, and shows the last reply. */
const inThread =
  (...lines: readonly string[]): Scene['play'] =>
  async (door, label) => {
    const thread = await door.say('team', 'good afternoon')
    let seen: Seen[] = []
    for (const line of lines) seen = await door.ask('team', line.replace('U1', label), thread)
    return seen
  }

export async function summaryOfPast(door: Door): Promise<Seen[]> {
  await door.say('team', 'checkout was flaky')
  door.model.reads(finds({ outages: [VAGUE] }))
  await door.tickAt('05-01 15:00')
  const offer = (await door.ask('team', '/slo watch')).find(({ buttons }) => buttons[0])
  await door.press(offer, 'Read the last 30 days')
  const seen = [...(await door.tickAt('05-01 15:01')), ...(await door.tickAt('05-01 15:10'))]
  return seen.filter(({ buttons }) => buttons[0]).slice(-1)
}

export const SCENES: Readonly<Record<string, Scene>> = {
  "a vague outage's card": { play: cardOf(VAGUE), shows: ['Log…', 'Change'] },
  'a card with two phases': {
    play: cardOf(TWO_PHASES),
    shows: [],
    values: { phases: '10:15 to 11:00 at 40%;\n12:00 to 12:45 at 20%' },
  },
  'a card without an end': { play: cardOf('10:00..11:00-11:30..? 5%..50%'), shows: [] },
  "a running outage's card": { play: cardOf(RUNNING), shows: ["It's back"], values: { start: '13:40', end: '14:10' } },
  'a card with stated figures': { play: cardOf(EXACT, { talk: EXACT_TALK }), shows: [] },
  "a card from another channel's talk": { play: cardOf(VAGUE, { channel: 'incident' }), shows: [] },
  'a verdict on a vague outage': {
    play: afterFinding(VAGUE, inThread('/slo deploy')),
    shows: ['Log U1…', 'Go ahead despite U1'],
  },
  'a private verdict': {
    play: afterFinding(VAGUE, (door) => door.command('/slo deploy')),
    shows: [],
  },
  'a summary, whose Take back is in a menu': {
    async play(door) {
      await door.command('/slo log name:checkout when:11:00-12:00')
      return door.command('/slo review part:summary')
    },
    shows: ['Share', 'Take back'],
  },
  'a list with a vague outage': {
    play: afterFinding(VAGUE, (door) => door.command('/slo incidents')),
    shows: ['Log U1…'],
    showsAmongOthers: ['Open U1', 'Log U1…'],
  },
  'the summary of past talk': { play: summaryOfPast, shows: ['Log U1…'] },
  'the end of a watch': { play: afterFinding(VAGUE, inThread('/slo watch off')), shows: [] },
  'an offer to update': {
    async play(door) {
      await door.command('/slo log name:checkout when:11:00-11:10')
      return (await watchFinds(door, EXACT, { talk: EXACT_TALK })).card
    },
    shows: [],
  },
  'Add to review in a watched thread': {
    play: async (door) => door.pick(menuItem('Add to review'), (await watchFinds(door, VAGUE)).message),
    shows: [],
  },
  'Log as incident': {
    play: async (door) => door.pick(menuItem('Log as incident'), await door.say('team', EXACT_TALK)),
    shows: [],
  },
  // The menu for its start has every line, even the last.
  'a pasted timeline': { play: inThread(`/slo note ${TIMELINE}`), shows: [], skips: ['12:00 checkout recovered'] },
  'a logged incident': { play: inThread('/slo log checkout 11:00-12:00', 'action: grow the pool'), shows: [] },
  'a guessed outage': { play: inThread('checkout is acting up'), shows: ['Yes', 'No'], values: BEGINS_NOW },
  'a verdict on a guessed outage': {
    play: inThread('checkout is acting up', '/slo deploy'),
    shows: ["It's failing now", "It's not failing"],
    values: BEGINS_NOW,
  },
  'a No': { play: inThread('/slo log checkout 10:00-12:00', '/slo deploy'), shows: ['Override…'] },
  'new hours': {
    play: inThread('/slo log checkout 10:00-12:00', '/slo set checkout hours="Mon-Fri 08:00-18:00"'),
    shows: ['From today'],
  },
  'the form for hours': {
    play: inThread('checkout has a maintenance window every Sunday 02:00-04:00'),
    shows: ['Set the hours'],
  },
  'hours in words': { play: inThread('/slo set checkout Mon-Fri 9-17'), shows: ['Save it with those hours'] },
  'an exclusion': { play: afterFinding(VAGUE, inThread('/slo exclude U1')), shows: ['Other…'] },
  'the reminder of an action that a watch has found': {
    play: remindedAt('05-02 09:30', /is due today/, (door) => watchFinds(door, VAGUE, PROMISE)),
    shows: ['Done', 'Another week'],
  },
  'the reminder of an action that was told': {
    play: remindedAt('05-02 09:30', /is due today/, inThread('/slo tell when=11:00-12:00 share=40%', ACTION)),
    shows: [],
  },
  "the reminder of a logged incident's action": {
    play: remindedAt('05-02 09:30', /is due today/, inThread('/slo log checkout 11:00-12:00', ACTION)),
    shows: [],
  },
  'the reminder to log an outage': {
    play: remindedAt('05-03 15:00', /Should I log.*1 May 11:00/, async (door, label) => {
      await door.ask('team', '/slo tell when=11:00-12:00')
      // The bot's clock stands still while the platform's runs, so that mention would be later than the values that it gave.
      await door.tickAt('05-01 14:05')
      await door.command(`/slo edit incident:${label} share:40%`)
    }),
    shows: [],
  },
  'the question whether more time was planned': {
    play: inThread('/slo log checkout 11:00-11:30 planned', '/slo edit end=12:00'),
    shows: ['Yes', 'No'],
  },
  'the question whether a logged outage is an unconfirmed one': {
    play: inThread('/slo tell when=11:00-12:00', '/slo log checkout 11:10-11:20'),
    shows: ['Yes', 'No'],
  },
  'the question whether planned work is over': {
    play: remindedAt('05-01 18:30', /planned work.* over/, inThread('/slo log checkout since 13:50 planned')),
    shows: ["It's over"],
    values: { when: '16:00' },
  },
  'the same for unconfirmed work': {
    play: remindedAt(
      '05-01 18:30',
      /planned work.* over/,
      inThread('/slo tell when="since 13:50"', '/slo exclude U1 planned'),
    ),
    shows: ["It's over"],
    values: { when: '16:00' },
  },
  'the notice that a review expires': {
    play: remindedAt('05-29 15:00', /the pool ran dry/, inThread('/slo note cause: the pool ran dry')),
    shows: [],
  },
  'a new name': { play: inThread('/slo rename checkout payments'), shows: [] },
  'how sharing stands': { play: inThread('/slo share'), shows: ['Share them…', 'Yes'] },
  'the question before sharing': {
    play: inThread('/slo set payroll 99.9 30d', '/slo share reviews'),
    shows: ['Share all SLOs too', 'Stop sharing'],
  },
  'the question which team has that number': {
    async play(door) {
      await door.addChannel()
      await door.ask('incident', '/slo set search 99.9 30d open')
      await door.ask('incident', '/slo log search 2027-05-01 10:00-10:10 UTC')
      await door.ask('team', '/slo log checkout 11:00-11:10')
      return door.ask('new', '/slo review part=summary incident=1')
    },
    shows: ['search'],
  },
  'the question whether a line is for the review that was shown': {
    async play(door, label) {
      await door.ask('team', '/slo tell when=11:00-12:00 share=40%', await door.say('team', 'good morning'))
      await door.command('/slo log name:checkout when:09:00-09:05')
      return inThread('/slo review U1', '/slo note lesson: watch the pool')(door, label)
    },
    shows: ['The one above'],
  },
  help: {
    play: (door) => door.command('/nines help'),
    shows: ['Start a review'],
    values: { when: '10:30-12:30 Asia/Tokyo' },
  },
}
