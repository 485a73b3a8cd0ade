// A private place's unconfirmed review stays there on both platforms, with its figures, also in what a model is sent.

import { expect, test } from 'vitest'
import { openPlaces, PLATFORMS } from './places.ts'

const DAY = Temporal.Now.plainDateISO('UTC').subtract({ days: 1 })
const READS = ['can we deploy?', '/slo show checkout', '/slo incidents', '/slo similar leaked key', '/slo report']

test.each(PLATFORMS)('on %s, an open SLO only passes on what a public channel has told', async (platform) => {
  await using places = await openPlaces(platform)
  for (const where of places.all) await places.say(where, '/nines zone UTC')
  await places.say('public', '/slo set checkout 99.9 30d open')
  for (const [nth, where] of places.all.entries()) {
    await places.say(where, `${DAY} UTC\n1${nth}:00 checkout goes down\n1${nth}:5${nth + 1} checkout recovered`)
    await places.say(where, `cause: a leaked zebra${where} key`)
  }
  expect(await places.say('public', '/slo incidents')).toMatch(/#1.*51 minutes.*zebrapublic/)
  expect(await places.sayToModel('public', 'what went wrong lately?')).toContain('zebrapublic')

  for (const where of places.all) {
    for (const text of READS) await places.say(where, text)
    await places.sayToModel(where, 'what went wrong lately?')
    for (const [nth, other] of places.all.entries()) {
      if (other === where) continue
      const found = new Set(
        places.sentTo(where).match(new RegExp(`zebra${other}|(?<!mean |median |repair: )\\b5${nth + 1} min`, 'g')),
      )
      // On Discord, direct messages belong to no server.
      const getsIt = other === 'public' && (where !== 'direct' || platform === 'Slack')
      expect([...found].sort(), `${other} to ${where}`).toEqual(getsIt ? ['51 min', 'zebrapublic'] : [])
    }
  }
})

test.each([
  ['Slack', 'guest', 'public', true],
  ['Slack', 'guest', 'private', false],
  ['Slack', 'outsider', 'public', true],
  ['Slack', 'outsider', 'private', false],
  ['Discord', 'guest', 'private', true],
  ['Discord', 'outsider', 'public', false],
] as const)(
  "on %s, the %s and their model see one on the %s channel's SLO only if they see it logged",
  async (platform, who, home, isSeen) => {
    await using places = await openPlaces(platform)
    await places.say('public', '/nines zone UTC')
    await places.say(home, '/slo set checkout 99.9 30d open')
    await places.say('public', `/slo tell name=checkout when="${DAY} 10:00-10:51" share=100%`)
    await places.say('public', 'cause: a leaked zebra key')
    async function seen() {
      const replies = []
      for (const text of READS.slice(1)) replies.push(await places.say('public', text, who))
      expect(replies).not.toContain('')
      const question = platform === 'Slack' ? 'what went wrong?' : '/slo postmortem name:checkout'
      return [replies.join(), await places.sayToModel('public', question, who)].map((text) =>
        /zebra|\b51 min/.test(text),
      )
    }

    const unlogged = await seen()
    await places.say('public', '/slo log')
    expect(await places.press('public', 'Yes')).toContain('Logged #1')

    expect(unlogged).toEqual(await seen())
    expect(unlogged).toEqual(isSeen ? [true, expect.anything()] : [false, false])
  },
)

test("on Slack, a guest's report counts in other threads, in the worst case", async () => {
  await using places = await openPlaces('Slack')
  await places.say('public', '/slo set checkout 99.9 30d')
  const report = `/slo tell name=checkout when="${DAY} 10:00-10:51 UTC" share=100%`
  expect(await places.say('public', report, 'guest')).toContain('51 minutes')

  expect(await places.say('public', 'can we deploy?')).toContain('That depends')
})
