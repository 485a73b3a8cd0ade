// The words of a review's lines, and the owners and days of its actions, stay what people meant.

import { describe, expect, test } from 'vitest'
import { mention } from '../../../../src/format/mentions.ts'
import { played } from '../../../support/channel.ts'

const SLO = '/slo set checkout 99.9 30d'
const REVIEW = `${SLO} || 14:02 errors start\n14:10 on-call paged\n14:30 rollback started\n14:49 recovered`

test('a postmortem doesn\'t say "down" where the team has its own words for the impact', async () => {
  const { reply } = await played(`${REVIEW} || impact: people could read, but not post || write the postmortem`)
  expect(reply.answer.markdown).toMatch(
    /checkout had an incident from 14:02.*Impact: people could read, but not post\./,
  )
  expect(reply.answer.markdown).not.toMatch(/was down|unavailable|a full outage/)
})

test("an action doesn't go to whoever is ruled out", async () => {
  const { chat } = await played(
    `${REVIEW} || action: add a lint rule || give action 1 to Mia instead of ${mention('raj')}`,
  )
  expect((await chat.send({ command: '/slo review' })).answer.lines).toContainEqual(
    expect.objectContaining({ kind: 'action', owner: 'Mia' }),
  )
})

test.each([
  ['this Friday', 'Fri 20 Nov'],
  ['EOD Friday', 'Fri 20 Nov'],
  ['mid November', 'Sun 15 Nov)'],
])("an action that is due by %j isn't put off for a week or a year", async (day, shown) => {
  expect((await played(`${REVIEW} || action: add fencing by ${day}`)).reply.text).toContain(shown)
})

test.each([
  ['Monday', 'add fencing (Mia, due Mon 23 Nov)'],
  ['Priya', 'add fencing (Priya, due Wed 25 Nov)'],
  ['test the fencing', 'Action 1: test the fencing'],
])('an action that is changed to %j keeps the rest', async (to, reply) => {
  const said = `${REVIEW} || action: add fencing, Mia, by Wednesday || change action 1 to ${to}`
  expect(await (await played(said)).reply.withLines()).toContain(reply)
})

describe('a line that is reworded', () => {
  const CAUSE = `${REVIEW} || cause: I was wiping db2 in the wrong terminal`

  test.each([
    [
      "the cause should say 'an engineer was wiping' not 'I was wiping'",
      'Change “I was wiping” to “an engineer was wiping”',
      'an engineer was wiping db2 in the wrong terminal',
    ],
    ['cause should say: a wipe in the wrong terminal', 'Replace the cause', 'a wipe in the wrong terminal'],
    ['change the cause to "a wipe in the wrong terminal".', undefined, 'a wipe in the wrong terminal'],
  ])('with %j has only its new words', async (said, label, text) => {
    const { chat } = await played(`${CAUSE} || ${said}`, label)
    const lines = (await chat.send({ command: '/slo review' })).answer.lines as { kind: string }[]
    expect(lines.filter(({ kind }) => kind === 'cause')).toMatchObject([{ text }])
  })
})

test.each([
  ['action: add a linter, Mia, by 11.1.2027', 'add a linter (Mia, due Mon 11 Jan 2027)'],
  [
    `These are our follow-ups:\n- ${mention('kat')} will add a 24-hour cooldown before a deleted package name can be published again, by Tuesday.\n- I will add an alert on the rate of 404 responses within two weeks.`,
    'can be published again',
  ],
])('an action keeps its words and its day: %j', async (said, reply) => {
  expect(await (await played(`${REVIEW} || ${said}`)).reply.withLines()).toContain(reply)
})

test('the name to log under counts for more than one that was only mentioned', async () => {
  const { reply } = await played('we were down 9:30 to 10:15 || slo for the router is 99.99 || log it as smars')
  expect(reply.text).toMatch(/ave smars as 99\.99%/)
})

test('a numbered list under a label of two words is kept at once', async () => {
  const { lines } = await played('down 14:02-14:49 || Lessons learned:\n1. Store time in UTC\n2. Watch it at weekends')
  expect(await lines('lesson')).toMatchObject([{ text: 'Store time in UTC' }, { text: 'Watch it at weekends' }])
})
