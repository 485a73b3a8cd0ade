// A time that only the model has guessed fails its check, so no yes rests on it.

import { expect, test } from 'vitest'
import { finding, openTalkingTeam, phase } from './talking.ts'

/** Somebody says this at 17:00, and it's three hours later. */
async function afterReading(words: string, found: object) {
  const team = await openTalkingTeam('questions')
  team.model.reads(finding('checkout', { phases: [found] }))
  await team.talk(words)
  await team.askThere('how bad was that?')
  await team.wait(180)
  const within = async () => (await team.say('/slo measure what=within length=1h incident=1')).answer.met
  return { ...team, within }
}

test.each([
  ['both times', 'checkout was down earlier', phase('14:00', '14:10')],
  ['the start', 'checkout was down until 14:10', phase('14:00', '14:10')],
  ['the end', 'checkout went down at 14:00', phase('14:00', '14:10')],
  ['the latest end', 'checkout went down at 14:00', phase('14:00', '14:05..2027-05-06 14:10')],
  ['the length', 'checkout was down earlier', { start: '2027-05-06', end: '10m', share: '100%' }],
])('if the model has guessed %s, deploys wait', async (_, words, found) => {
  const team = await afterReading(words, found)
  expect(await team.incidents()).toEqual(['#1'])
  expect(await team.isOpen()).toBe(false)
  expect(await team.within()).toBeUndefined()
})

test("a member's word on a running outage's smaller impact needs no Yes, though its last sign is only a message's time", async () => {
  const team = await openTalkingTeam('questions')
  team.model.reads(finding('dead', { phases: [phase('16:40', '17:00..?')] }))
  await team.talk('checkout is dead, every single request, since 16:40')
  await team.askThere('is it a ddos?')
  await team.wait(14)
  team.model.reads(finding('came back', { phases: [phase('16:40', '17:10'), phase('17:10', '17:14..?', '25%')] }))
  await team.talk('3 shards came back at 17:10, but 25% are still failing')

  expect((await team.askThere('and now?')).text).not.toContain('Should I')
  expect((await team.say('/slo review part=card incident=1')).text).toContain('25%')
})

test('the same times give a yes if somebody has stated them', async () => {
  const team = await afterReading('checkout was down 14:00-14:10', phase('14:00', '14:10'))
  expect([await team.isOpen(), await team.within()]).toEqual([true, true])
})
