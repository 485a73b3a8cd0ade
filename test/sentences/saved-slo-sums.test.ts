// On a saved SLO, a sum keeps its numbers for its follow-ups, and a what-if counts what's logged.

import { describe, expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

/** Wallet has five minutes logged. It says the lines in one thread, and gives the last reply. */
async function lastReply(...lines: string[]) {
  const team = await openTeam()
  await team.say('/slo set wallet 99.9 30d')
  await team.say('/slo log wallet 09:00-09:05')
  for (const line of lines.slice(0, -1)) await team.say(line, { thread: 'sum' })
  return { team, ...(await team.say(lines.at(-1) ?? '', { thread: 'sum' })) }
}

describe.each(['we were down 30 minutes, SLO 99.9 over 30 days', 'what would a 30 minute outage cost?'])(
  'after “%s”',
  (sum) => {
    test.each([
      ['we just had another 20 minutes', { spentSeconds: 55 * 60 }],
      ['what if we measured over 60 days?', { spentSeconds: 35 * 60, windowSeconds: 60 * 86_400 }],
      ['sorry, it was actually 35 min', { spentSeconds: 40 * 60 }],
      ['what if it only hit 20% of users?', { spentSeconds: 11 * 60 }],
    ])('“%s” goes on from its numbers', async (followUp, figures) => {
      expect((await lastReply(sum, followUp)).answer).toMatchObject(figures)
    })

    test('a verdict says that it leaves the sum out, and offers it', async () => {
      const verdict = await lastReply(sum, 'what if we had another 20 minutes?', 'can we deploy?')

      expect(verdict.text).toContain("That's without the downtime in your last calculation.")
      expect((await verdict.team.press(verdict, 'With it')).text).toContain("you'd have to hold releases")
    })
  },
)

test.each([
  'How much would be left if the target were 99.8?',
  'what if the target were 99.8?',
  'would we be within budget if the SLO was 99.8?',
])('“%s” counts what is logged', async (question) => {
  expect((await lastReply(question)).answer).toMatchObject({ target: 0.998, spentSeconds: 300 })
})

test("a message's own target is never replaced by the saved one", async () => {
  const { answer } = await lastReply(
    'we had 3 incidents in the last 30 days: 5 min, 11 min and 4 min. our slo is 99.95%. where does that leave us?',
  )

  expect(answer).toMatchObject({ target: 0.9995, spentSeconds: 1200 })
})

test('downtime "in a month" is a sum, and no outage of the saved SLO', async () => {
  const { text, team } = await lastReply('our host was offline for 4 hours in a month. what uptime did they deliver?')

  expect(text).toContain('99.44')
  expect((await team.gate('wallet')).verdict).toBe('yes')
})

test('a report is kept, though it asks for the uptime of a month', async () => {
  const { team } = await lastReply("wallet went down for 2 hours just now, what's the uptime for a month?")

  expect((await team.gate('wallet')).verdict).not.toBe('yes')
})

test('a what-if that misses the SLO answers its question', async () => {
  const { text } = await lastReply('if we take wallet down for 50 minutes tonight, do we stay within the SLO?')

  expect(text).toMatch(/^No\./)
})

test('an SLO is renamed in plain words, after a Yes', async () => {
  const asked = await lastReply('rename wallet to purse')

  expect((await asked.team.press(asked, 'Yes')).text).toContain('renamed wallet to purse')
})
