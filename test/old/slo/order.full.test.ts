// A whole question about a named SLO gets the same figures after any others as in a new thread.

import fc from 'fast-check'
import { beforeAll, expect, test } from 'vitest'
import { commands } from '../../../src/features.ts'
import { openChat } from '../../support/channel.ts'

/** For each call that only reads an SLO's record, questions that lead to it. */
const QUESTIONS = {
  'slo show': [
    'how much budget does SLO have left?',
    "what was SLO's uptime in October?",
    'is SLO on track this month?',
    'is SLO better than last month?',
    "what's SLO's burn rate?",
    '/slo SLO',
    '/availability SLO',
  ],
  'slo deploy': ['can we deploy SLO?'],
  'slo freeze': ['do we have to freeze SLO?'],
  'slo would': ['when does SLO get budget back?', 'can SLO afford 10 minutes of downtime?'],
  'slo what-if': ['can we take SLO down for 20 minutes on Saturday?'],
  'slo incidents': ['how many incidents did SLO have in the last 30 days?', "what's the MTTR of SLO?"],
  'slo since-last': ['how long since the last incident on SLO?'],
  'slo report': ['/slo report SLO last month'],
  'slo actions': ['/slo actions SLO'],
  'slo export': ['/slo export csv SLO'],
  'slo burns': ['/slo burns SLO'],
  'budget burn': ['SLO is at 2% errors, how long until the budget runs out?', '/budget burn SLO 2%'],
  'budget rate': ['/budget rate SLO 6x'],
  'budget alerts': ['which burn rate alerts should SLO have?'],
  'budget paged': ['would 10% errors on SLO for 10 minutes page us?'],
  'availability repair': ["what's the MTBF of SLO?"],
  'calc sla-credit': ['what credit do we owe for SLO in October?'],
}
/** These are about one incident, or don't take an SLO's figures. */
const OF_NO_BUDGET = ['review', 'postmortem', 'similar', 'catch-up', 'discover', 'write']

const ALL = Object.values(QUESTIONS)
  .flat()
  .flatMap((question) => ['checkout', 'api'].map((name) => question.replace('SLO', name)))

const chat = openChat()
const alone = new Map()
const figures = ({ answer }: { answer: object }) => JSON.stringify(answer).match(/"type":"[\w-]+"|-?\d[\d.]*/g)

beforeAll(async () => {
  await chat.say(
    '/slo set checkout 99.9 30d || /slo set api 99.95 calendar month || /slo log checkout 2026-10-25 14:00-14:22 || ' +
      '/slo log api 2026-10-02 09:00-09:30 || /slo log api 2026-11-02 09:00-09:09 || /slo log checkout 2026-11-08 11:00-11:08',
  )
  for (const question of ALL) alone.set(question, figures(await chat.say(`^${question}`)))
})

test("every /slo subcommand in the menu that only reads has a question, unless it's about one incident", () => {
  const subcommands = commands.find(({ name }) => name === 'slo')?.subcommands ?? {}
  const reading = Object.entries(subcommands).filter(
    ([form, each]) => !each.changes && !each.hidden && !OF_NO_BUDGET.includes(form),
  )

  expect(Object.keys(QUESTIONS)).toEqual(expect.arrayContaining(reading.map(([form]) => `slo ${form}`)))
})

test('the two SLOs have other figures', () => {
  const same = ALL.filter((question) => question.includes('api')).filter(
    (question) => `${alone.get(question)}` === `${alone.get(question.replace('api', 'checkout'))}`,
  )

  expect(same).toEqual(['/slo actions api', '/slo burns api'])
})

test('earlier questions change no figure', async () => {
  const question = fc.constantFrom(...ALL)
  await fc.assert(
    fc.asyncProperty(fc.array(question, { minLength: 1, maxLength: 3 }), question, async (earlier, last) => {
      expect(figures(await chat.say(`^${[...earlier, last].join(' || ')}`))).toEqual(alone.get(last))
    }),
    { numRuns: Number(process.env.FUZZ_RUNS ?? 300) },
  )
})
