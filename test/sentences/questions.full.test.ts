// Without a language model: sums and terms with their follow-ups, and questions on the record, none of which may write.

import { expect, test } from 'vitest'
import { openTeam, type Team } from '../support/team.ts'

const say = (team: Team, text: string, thread = 'T') => team.send({ say: text }, { thread })

async function after(...lines: string[]) {
  const team = await openTeam()
  for (const line of lines.slice(0, -1)) await say(team, line)
  return { team, ...(await say(team, lines.at(-1) ?? '')) }
}

const SAVED = '/slo set checkout 99.9'
const LOGGED = [SAVED, '/slo log checkout 14:02-14:32']

test('a follow-up changes one value of the last sum, even if that was typed', async () => {
  const { answer } = await after('/budget 99.9 30d 20m', 'and for 99.95?')

  expect(answer).toMatchObject({ budgetSeconds: 1296, spentSeconds: 1200 })
})

test('an outage in a sum with its own target stays off the record', async () => {
  const { team, answer } = await after(
    SAVED,
    'down 10 minutes, SLO 99.5 over 30 days',
    'we were also down 5 min on monday',
  )

  expect(answer.spentSeconds).toBe(900)
  expect((await say(team, '/slo incidents', 'U')).text).not.toContain('#1')
})

test("after a what-if, what's left is about what happened", async () => {
  const lines = ['down 20 minutes, slo 99.9', 'what if it had been 40 minutes?', "what's really left?"]

  expect((await after(...lines)).answer.spentSeconds).toBe(1200)
})

test('a follow-up is about the last term', async () => {
  const { answer, text } = await after('what is a split brain?', 'how do we prevent that?')

  expect(answer.id).toBe('split-brain')
  expect(text).toMatch(/quorum|fenc/i)
})

test('a burn rate starts from what a saved SLO has left', async () => {
  const { answer } = await after(...LOGGED, '/budget burn checkout 2%')

  expect(answer.exhaustsInSeconds).toBeCloseTo((2592 - 1800) / 0.02, -1)
})

test('a calculation says if the record leaves out an outage that has no size', async () => {
  const { text } = await after(SAVED, '/slo tell name=checkout when=yesterday', '/budget burn checkout 2%')

  expect(text).toContain('leaves out the unconfirmed #1')
})

test.each([
  ['how long were we down?', '30 minutes'],
  ['how much of the budget did that eat?', '69%'],
  ['what was the root cause?', 'bad regex'],
  ['who reverted the deploy?', 'Tom reverted'],
  ['what if we had noticed 10 minutes earlier?', '20 minutes'],
])('in a review, "%s" is answered from it', async (question, words) => {
  const told = ['cause: a bad regex', 'timeline: 14:30 Tom reverted the deploy']

  expect((await after(...LOGGED, ...told, question)).text).toContain(words)
})

test('a question names an incident by its words', async () => {
  const { team } = await after(SAVED, '/slo log checkout 12m yesterday expired certificate', '/slo log checkout 5m')

  expect((await say(team, 'how long was the certificate outage?', 'U')).text).toContain('12 minutes')
})

test("a request to save that isn't understood says that nothing was saved, and gives the command", async () => {
  const { text } = await after(SAVED, 'please log the thing with the queue')

  expect(text).toContain("I haven't saved anything")
  expect(text).toContain('/slo log')
})

test('an SLO in free words waits for a Yes', async () => {
  const { team, ...asked } = await after('our SLO for checkout is 99.9 over 30 days')

  expect((await say(team, '/slo', 'U')).text).not.toContain('43 allowed')
  expect((await team.press(asked, 'Yes')).answer.type).toBe('slo')
})

test('small talk gets no reply', async () => {
  expect((await after('thanks, that helps')).answer.type).toBe('quiet')
})
