// Without a model, no trouble ends in a plain yes in its thread, and no instruction or statement in a review ends in silence.

import { expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

/** Says lines that stand apart by " || " in one thread. It's 17:00 on a Thursday. */
async function after(lines: string) {
  const team = await openTeam()
  for (const name of ['checkout', 'search']) await team.say(`/slo set ${name} 99.9 30d`)
  const tell = (say: string) => team.send({ say }, { thread: 'T' })
  const all = lines.split(' || ')
  for (const line of all.slice(0, -1)) await tell(line)
  const verdict = async () => (await tell('/slo deploy checkout')).answer.verdict
  return { team, verdict, last: await tell(all.at(-1) ?? '') }
}

const SEARCH = '/slo log search today 09:00-09:10'
const PLANNED = '/slo log checkout today 09:00-14:00 planned'
const ACTION = `${SEARCH} || action: Mia to add fencing || any open actions?`

test.each([
  `${SEARCH} || checkout was hit too`,
  `${SEARCH} || it also affected checkout`,
  `${SEARCH} || another service was hit too`,
  `${SEARCH} || search and checkout both threw errors`,
  `${PLANNED} || that wasn't planned`,
  `${PLANNED} || actually that one counts`,
  '/slo log checkout today 09:00-14:00 || /slo exclude || yes || that does count',
  '/slo log checkout 2027-05-03 14:02-14:22 || we had an outage yesterday',
  'TLS handshakes all started failing at midnight',
  "what's checkout's uptime after it crashed from 9am to 11am?",
  'checkout never came back up, it is still down',
  'checkout seems flaky',
  '/slo log checkout today 14:00-14:10 || new conversation || checkout was flaky this morning',
])('checkout may not deploy after: %s', async (lines) => {
  const { verdict, last } = await after(lines)

  expect(last.text).not.toBe('')
  expect(['no', 'depends']).toContain(await verdict())
})

test.each([
  'checkout was never down',
  'checkout looks fine',
  `${SEARCH} || it is down again`,
  `${SEARCH} || checkout was fine`,
  `${SEARCH} || checkout wasn't affected`,
  `${SEARCH} || the cause was a checkout deploy`,
  "what's left of checkout after a 20 minute outage?",
  "/slo log checkout today 09:00-09:10 || new conversation || what's left after checkout went down?",
  "forget the search slo, we've shut it down",
])('checkout may still deploy after: %s', async (lines) => {
  expect(await (await after(lines)).verdict()).toBe('yes')
})

test('a question with words that may tell of trouble gets no plain yes, and a press closes the gate', async () => {
  const { team, last } = await after('can we ship checkout today? tom says the graphs look odd in eu')

  expect(last.text).not.toContain('Yes')
  await team.press(last, "It's failing now")
  expect((await team.gate('checkout')).allowed).toBe(false)
  expect((await team.say('can we ship search today?')).text).toMatch(/^Yes/)
})

test.each([
  [`${SEARCH} || that was a drill, don't count it`, /excluded #1/],
  [`${SEARCH} || the cache was cold for a while too`, /note.*the cache was cold/],
  [`${SEARCH} || delete this review`, /delete this review, with #1/],
  [`${SEARCH} || /slo delete-review`, /delete this review, with #1/],
  [`${SEARCH} || /slo start-over`, /started over/],
  [`${SEARCH} || remove that last incident, false alarm`, /^Removed #1/],
  [`${SEARCH} || let's wrap this up`, /changed nothing/],
  [`${SEARCH} || yes`, /can't tell what that yes is for/],
  [`${SEARCH} || thanks`, /^$/],
  [`${SEARCH} || makes sense`, /^$/],
  ["/slo log search yesterday 09:00-09:10 || new conversation || let's review yesterday's outage", /#1 on search/],
  ["let's review Tuesday's checkout outage || yes", /#1 on checkout is unconfirmed.*4 May/],
  ["ok starting the review for yesterday's checkout incident || yes", /#1 on checkout is unconfirmed.*yesterday/],
  [`${SEARCH} || new conversation || how is search doing? || what if it were 99.95?`, /10 spent/],
  [`${ACTION} || that's done`, /^Closed #1, action 1/],
  [`${ACTION} || new conversation || any open actions? || Tom's one is done`, /changed nothing/],
  ["search went down yesterday at 21:40 || it's still down", /down since yesterday 21:40/],
])('%s', async (lines, expected) => {
  expect((await after(lines)).last.text).toMatch(expected)
})

test("another service's outage isn't taken for the channel's only SLO", async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  const asked = await team.send({ say: 'the billing service was down from 14:00 to 16:00' }, { thread: 'T' })
  const { text } = await team.press(asked, asked.buttons[0]?.label ?? '')

  expect(text).not.toContain('on checkout')
  expect((await team.gate()).verdict).toBe('depends')
})
