// A closed place's line stays there, whichever way its incident meets another place. Each line has a code word, and every payload that
// reaches Slack, Discord or the model is searched for those of other places.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import '../support/seed.ts'
import { openPlaces, PLATFORMS, type Places, type Where } from './places.ts'

const TODAY = Temporal.Now.plainDateISO('UTC')
const [DAY, DUE] = [TODAY.subtract({ days: 1 }), TODAY.add({ days: 3 })]
const timeline = (word: string) =>
  `${DAY} UTC\n14:02 checkout goes down\n14:10 ${word} paged\n14:49 checkout recovered`

const reword = (word: string) => `/slo line cause 1: it was the leaked ${word} token`

const WRITES: readonly ((word: string) => string)[] = [
  timeline,
  (word) => `cause: a leaked ${word} key`,
  (word) => `lesson: rotate ${word} sooner`,
  (word) => `action: audit ${word}, Mia, by ${DUE}`,
  (word) => `/slo edit title="The ${word} breach"`,
  reword,
]
const SECOND_SERVICE = `/slo tell name=search when="${DAY} 14:05-14:30"`
const MOVES = [
  `/slo log checkout ${DAY} 14:02-14:49`,
  `/slo log checkout ${DAY} 14:40-15:10`,
  '/slo log',
  '/slo join 1,2',
  SECOND_SERVICE,
  'log it',
  '/slo edit share=50%',
  `/slo import service,start,minutes\ncheckout,${DAY}T14:02:00Z,47`,
  'what did it cost?',
  'drop cause 1',
  'undo',
]
const READS = [
  '/slo review #1 card',
  '/slo postmortem 1',
  '/slo postmortem 2',
  '/slo review timeline',
  '/slo actions all csv',
  '/slo incidents about=leaked',
  '/slo similar leaked key',
  '/slo report',
  '/slo export',
]
const FOR_THE_MODEL = ['/slo write for=managers incident=1', 'so, what went wrong there?']

async function setUp(places: Places, owner: Where, sharing: string): Promise<void> {
  for (const where of places.all) await places.say(where, '/nines zone UTC')
  await places.say(owner, `/slo set checkout 99.9 30d ${sharing}`)
}

describe.each(PLATFORMS)('on %s', (platform) => {
  test.each(['open', 'shared'])('a private review meets a public incident, on an SLO that is %s', async (sharing) => {
    await using places = await openPlaces(platform)
    await setUp(places, 'public', sharing)
    const hidden = places.all.filter((where) => where !== 'public')
    for (const where of hidden) for (const text of WRITES.slice(0, 2)) await places.say(where, text('zebra'))
    await places.say('public', MOVES[0] as string)
    for (const where of hidden) {
      await places.say(where, 'what did it cost?')
      await places.say(where, 'lesson: feed the zebra')
      expect(await places.say(where, '/slo postmortem')).toMatch(/leaked zebra key.*feed the zebra/s)
    }
    for (const text of READS) await places.say('public', text)
    expect(places.sentTo('public')).toContain('47 minutes')
    expect(places.sentTo('public')).not.toContain('zebra')
  })

  test('Share gives the workspace the lines so far, and no earlier or later ones', async () => {
    await using places = await openPlaces(platform)
    await setUp(places, 'public', 'open')
    for (const text of [timeline('zebra'), 'cause: an okapi', '/slo line cause 1: a leaked zebra key'])
      await places.say('private', text)
    await places.say('private', '/slo log')
    await places.press('private', 'Yes')
    expect(await places.press('private', 'Share with the workspace')).toContain('Any full member')
    expect(places.sentTo('public')).toMatch(/from another channel: .*#1 on checkout/s)
    expect(places.sentTo('public')).not.toContain('zebra')

    await places.say('private', 'lesson: an okapi again')
    await places.press('private', 'Yes')
    expect(await places.say('public', '/slo postmortem 1')).toMatch(/leaked zebra key.*zebra paged/s)
    expect(places.sentTo('public')).not.toContain('okapi')
  })

  test('Publish under the postmortem shows every channel the review as it stands', async () => {
    await using places = await openPlaces(platform)
    for (const text of [timeline('zebra'), 'cause: a leaked zebra key']) await places.say('private', text)
    await places.press('private', 'Postmortem')
    expect(await places.press('private', 'Publish')).toContain('Everybody in this workspace')
    expect(await places.say('public', '/nines search leaked key')).not.toContain('zebra')

    expect(await places.press('private', 'Yes')).toContain('I published')
    await places.say('private', 'cause: a leaked okapi key')
    expect(await places.say('public', '/nines search leaked key')).toContain('zebra')
    expect(places.sentTo('public')).not.toContain('okapi')
  })

  test("no way of sharing, logging, joining, importing or asking shows a closed place's line elsewhere", async () => {
    const where = fc.nat(11)
    const step = fc.tuple(where, fc.oneof(fc.constantFrom(...WRITES), fc.constantFrom(...MOVES)))
    const story = fc.tuple(
      fc.nat(2),
      fc.constantFrom('open', 'shared'),
      fc.array(step, { minLength: 16, maxLength: 20 }),
      fc.boolean(),
    )
    let modelHasSeenLines = false
    const property = fc.property(story, async ([owner, sharing, drawn, isOpen]) => {
      await using places = await openPlaces(platform)
      const at = (nth: number) => places.all[nth % places.all.length] as Where
      const wordOf = (place: Where) => `zebra${place}`
      await setUp(places, at(owner), sharing)
      if (!isOpen) await places.say('public', '/slo share off')
      // Whoever rewords one of the workspace's lines does that for everybody.
      const steps = drawn.filter(([, text]) => !isOpen || text !== reword)
      await places.say(at(owner + 1), '/slo set search 99.5 30d open')
      for (const place of places.all) await places.say(place, timeline(wordOf(place)))
      for (const [nth, text] of steps)
        await places.say(at(nth), typeof text === 'string' ? text : text(wordOf(at(nth))))
      await places.say(at(owner), MOVES[0] as string)
      // Whatever the steps have undone, each place ends with a cause, in a review of two services that it tries to log.
      for (const place of places.all)
        for (const text of [`cause: the ${wordOf(place)} key leaked`, SECOND_SERVICE, 'log it'])
          await places.say(place, text)
      for (const place of places.all) {
        for (const text of FOR_THE_MODEL)
          if ((await places.sayToModel(place, text)).includes(wordOf(place))) modelHasSeenLines = true
        for (const text of READS) await places.say(place, text)
      }
      await places.tick(DUE.toZonedDateTime({ timeZone: 'UTC', plainTime: '10:01' }).toInstant())
      for (const place of places.all) {
        const words = new Set(places.sentTo(place).match(/zebra[a-z]+/g))
        if (isOpen && place !== 'public') words.delete(wordOf('public'))
        expect([...words], place).toEqual([wordOf(place)])
      }
    })
    await fc.assert(property, { numRuns: process.env.THOROUGH ? 30 : 3, endOnFailure: true })
    expect(modelHasSeenLines).toBe(true)
  }, 600_000)
})
