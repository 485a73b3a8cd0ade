// An unlogged review stays in its channel on both platforms, even as a number, and in what a model is sent.
// @module-tag slow

import { expect, test } from 'vitest'
import { openPlaces, PLATFORMS } from './places.ts'

const DAY = Temporal.Now.plainDateISO('UTC').subtract({ days: 1 })
const READS = ['can we deploy?', '/slo show checkout', '/slo incidents', '/slo similar leaked key', '/slo report']

test.each(PLATFORMS)('on %s, no other place learns of it through a shared SLO', async (platform) => {
  await using places = await openPlaces(platform)
  for (const where of places.all) await places.say(where, '/nines zone UTC')
  await places.say('public', '/slo set checkout 99.9 30d open')
  for (const [nth, where] of places.all.entries()) {
    await places.say(where, `${DAY} UTC\n1${nth}:00 checkout goes down\n1${nth}:5${nth + 1} checkout recovered`)
    await places.say(where, `cause: a leaked zebra${where} key`)
  }
  expect(await places.say('public', '/slo incidents')).toMatch(/Not logged.*51 minutes.*zebrapublic/)
  expect(await places.sayToModel('public', '/slo ask question="what went wrong lately?"')).toContain('zebrapublic')

  for (const where of places.all) {
    for (const text of READS) await places.say(where, text)
    await places.sayToModel(where, '/slo ask question="what went wrong lately?"')
    for (const [nth, other] of places.all.entries())
      if (other !== where) expect(places.sentTo(where)).not.toMatch(new RegExp(`zebra${other}|\\b5${nth + 1} min`))
  }
})
