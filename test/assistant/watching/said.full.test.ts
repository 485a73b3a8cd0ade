// A value that people have stated in words counts, and its quote isn't kept.

import { describe, expect, test } from 'vitest'
import { finds } from '../../support/readings.ts'
import { GUEST, openWatchingTeam, spent, textOf } from './team.ts'

const HOME = { thread: 't1' }
const IN_WORDS = 'checkout choked von Punkt drei bis zwanzig nach, and nothing goes through'
const QUOTE = /Punkt drei|nothing goes through/
const FOUND = { phases: '15:00-15:20 100%', said: 'Punkt drei | zwanzig nach | nothing goes through' }

async function told(words = IN_WORDS, outage = FOUND, where = {}) {
  const team = await openWatchingTeam()
  await team.say('05-03 17:47', words, { ...HOME, ...where })
  team.model.reads(finds({ day: '2027-05-03', outages: [outage] }), '{}')
  await team.tickAt('05-03 22:00', '05-03 22:31')
  return { ...team, card: () => textOf(team.cards()[0]) }
}

describe('times in words', () => {
  test('give a length and a cost', async () => {
    const team = await told()

    expect([await spent(team), (await team.gate()).verdict]).toEqual([[20, 20], 'yes'])
    expect(await team.kept()).not.toMatch(QUOTE)
  })

  test('may be a length', async () => {
    const outage = { phases: '-45m 100%', said: ' | eine Dreiviertelstunde | ' }

    expect(await spent(await told('checkout was down, eine Dreiviertelstunde lang', outage))).toEqual([45, 45])
  })

  test.each([
    ['no message has', IN_WORDS, 'drei Uhr | kurz danach | '],
    ['has another time', 'checkout choked from 13:10 until 13:40', '13:10 | 13:40 | '],
    ['is only pasted', `> ${IN_WORDS}\nsays the vendor`, FOUND.said],
  ])('count for nothing with a quote that %s', async (_, words, said) => {
    expect((await told(words, { ...FOUND, said })).card()).not.toMatch(/15:00|20 minutes/)
  })

  test.each([{ by: GUEST }, { isApp: true }])('count for nothing unless a member wrote them: %o', async (who) => {
    expect((await told(IN_WORDS, FOUND, who)).card()).not.toMatch(/15:00|20 minutes/)
  })
})
