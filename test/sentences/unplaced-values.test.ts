// Without a model, a day, time, length or share that the record doesn't show afterwards gets a question.

import { expect, test } from 'vitest'
import { CHECKOUT_TEAM, openCompany } from '../support/company.ts'
import { beginReview } from '../support/review.ts'
import { GUEST, openTeam } from '../support/team.ts'

const IN_THREAD = { thread: 'T' }

async function afterReport(report: string) {
  const team = await beginReview(await openCompany(CHECKOUT_TEAM), [report], IN_THREAD)
  return { team, first: team.first, say: team.tell }
}

const REPORT = 'checkout failed for 20% of requests on Monday 10:00-10:40'

test.each([
  [
    'Final number is 23%, that shard is a bit busier than the rest.',
    'Impact 20% of requests → 23%',
    '3 May 10:00 UTC, 23%',
  ],
  ["I've got my weekend muddled, it was the Sunday.", 'It was on Sun 2 May', '40 minutes, 2 May 10:00 UTC'],
  ['It went on 20 minutes more than I wrote.', 'End 10:40 → 11:00', '1 hour, 3 May 10:00 UTC'],
  ['that happened on Tuesday by the way', 'It was on Tue 4 May', '40 minutes, 4 May 10:00 UTC'],
  ['Make it nine minutes.', 'End 10:40 → 10:09', '9 minutes, 3 May 10:00 UTC'],
])('"%s" changes nothing, and is one press from its figure', async (said, label, figures) => {
  const { team, say } = await afterReport(REPORT)
  const asked = await say(said)
  expect((await say('/slo incidents')).text).toContain('40 minutes')
  expect((await team.press(asked, label)).text).toContain(figures)
})

test.each([
  'nginx log has the first 502 at 09:56, go with that over pingdom',
  "and the pod wasn't deleted until 10:55 so extend to then",
  'shift both times 5 min earlier, I was going by the slack messages',
  'It actually lasted double that',
  'Small fix: it was 30% errors, not 20%',
  'impact: 60% until 10:20, 95% after that',
])('"%s" is kept, but not without a question', async (said) => {
  const { say } = await afterReport(REPORT)
  expect((await say(said)).text).toMatch(/Should .* change #1 on checkout/)
})

test('a change in words that have no value gets the form', async () => {
  const { say } = await afterReport(REPORT)
  const asked = await say("The share was double that, I'd only counted one region.")
  expect(asked.text).toContain('Should that change #1 on checkout?')
  expect(asked.buttons.map(({ label }) => label)).toContain('Change')
})

test.each([
  'db cpu pinned at 95%',
  'rolled back at 10:15',
  'We spent 20 minutes chasing a DDoS that did not exist.',
  'Bianca is drafting the merchant notice for Friday.',
])('"%s" is about something else, and gets no question on the figures', async (said) => {
  const { say } = await afterReport(REPORT)
  expect((await say(said)).text).not.toMatch(/Should .* change/)
})

test.each([
  [
    'There was a tail: 5% kept failing until 11:00 from cached DNS.',
    '1 hour in 2 phases, 3 May 10:00 UTC, 20% of requests, then 5%',
  ],
  [
    'No, it was 10:00 to 10:10 at 100%, and 10:10 to 10:50 at 25%',
    '50 minutes in 2 phases, 3 May 10:00 UTC, 100%, then 25%',
  ],
  ['then it fell over completely until 10:50', '50 minutes in 2 phases, 3 May 10:00 UTC, 20% of requests, then 100%'],
  ['it had been limping before that, 5% errors from 09:50', '50 minutes in 2 phases, 3 May 09:50 UTC, 5%, then 20%'],
])('a time with a share of its own is offered as a phase: "%s"', async (said, figures) => {
  const { say } = await afterReport(REPORT)
  expect((await say(said)).text).toContain(`→ ${figures}`)
})

test('a correction uses the day beside its time', async () => {
  const { say } = await afterReport('checkout was down for 20 minutes')
  expect((await say('This was yesterday, starting at 3pm.')).text).toContain('20 minutes, yesterday 15:00 UTC')
})

test("a first report asks about a day that it hasn't used", async () => {
  const { team, first: asked } = await afterReport('A week ago today checkout refused all orders from 08:30.')
  const first = await team.press(asked, 'Yes')
  expect(first.text).toContain('Which day was that?')
  expect((await team.press(first, 'Thu 29 Apr')).text).toContain('29 Apr 08:30')
})

test('a first report takes a share from a clause of its own', async () => {
  const { first } = await afterReport('About 45 min of checkout errors on Tuesday, 15% or so.')
  expect(first.text).toContain('6.8 spent')
})

test.each([
  ['Checkout was down last Wednesday, 11:00 to 11:25.', '25 minutes, 28 Apr 11:00 UTC'],
  ['On Tuesday checkout was down from 5:30 to 6:20. I mean in the evening.', '50 minutes, 4 May 17:30 UTC'],
  ['Good afternoon! Checkout was down yesterday from 3:00 to 3:20.', '20 minutes, yesterday 03:00 UTC'],
  ['Last night was rough. checkout was down from 9:40 to 10:10', 'yesterday 21:40 UTC'],
  ['checkout was down yesterday from 9:00 to 9:30, we shipped the proper fix in the evening', 'yesterday 09:00 UTC'],
  ['checkout was down today from 4:00 to 4:30. We have the review this afternoon.', 'today 04:00 UTC'],
  ["checkout was down yesterday from 10:00 to 10:30 because of last night's migration", 'yesterday 10:00 UTC'],
  ['checkout on Monday: fully down 06:00 to 06:10, then 25% errors until 06:50', '3 May 06:00 UTC, 100%, then 25%'],
  ['checkout fell over on monday around 10am, was dead for like 20 mins', '20 minutes, 3 May 10:00 UTC'],
  ['checkout was down in the EU region 13:00-14:10 today', '70 minutes, today 13:00 UTC, impact unknown'],
  ['Context: checkout was down on Saturday from midnight to 01:40.', '1 May 00:00 UTC'],
])('"%s" is on the record as told', async (report, figures) => {
  expect((await afterReport(report)).first.text).toContain(figures)
})

test.each([
  'impact: checkout is down right now, nobody can pay',
  'note: checkout is down right now',
  'timeline: 16:30 checkout is down again',
  'update: checkout is still down',
])('after "%s" its thread gets no yes', async (said) => {
  const { say } = await afterReport('checkout was down yesterday 14:00-14:10')
  await say(said)
  expect((await say('/slo deploy')).text).not.toMatch(/^Yes/)
})

test('"it is down again" holds the review\'s SLO while another one is down', async () => {
  const { team, say } = await afterReport('checkout was down today 01:00-01:10')
  await team.say('/slo set cafe 99.9 30d')
  await team.say('/slo log cafe since 16:55', { thread: 'X' })
  await say('it is down again')
  expect((await team.say('/slo deploy checkout')).text).not.toMatch(/^Yes/)
})

test.each(['was not', "wasn't", 'was never'])('"checkout %s down" counts no outage', async (denial) => {
  const { team } = await afterReport(`checkout ${denial} down yesterday from 14:00 to 15:00, false alarm`)
  expect((await team.say('/slo deploy')).text).toMatch(/^Yes.*nothing spent/)
})

test.each([
  "checkout isn't down for everyone, only in the EU since 16:00",
  "checkout wasn't down until 14:00, and it came back at 15:30",
  "checkout wasn't down all day, only 14:00-15:00",
])('"%s" only limits an outage, so its thread gets no yes', async (report) => {
  const { say } = await afterReport(report)
  expect((await say('/slo deploy')).text).not.toMatch(/^Yes/)
})

test("good news in the next sentence doesn't turn a share into its rest", async () => {
  const { first } = await afterReport('checkout failed yesterday 10:00-11:30 at 90%. All good now.')
  expect(first.text).not.toContain("That's without")
  expect(first.buttons.map(({ label }) => label).join()).not.toContain('10%')
})

test('maintenance that is still to come gives a running outage no day', async () => {
  const { first } = await afterReport('checkout is down for 20 minutes now, maintenance on sunday')
  expect(first.text).toContain('down since today 16:40 UTC')
})

test('a share that happens to be the rest of the known one is still new', async () => {
  const { say } = await afterReport('checkout is failing for 20% of requests since 16:00')
  await say('yes')
  expect((await say('it went to 80% at 16:30')).text).toContain('20% of requests, then 80%?')
})

test('a report for several SLOs asks about its day too', async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo set cafe 99.9 30d')
  const first = await team.say('We deployed on Tuesday. checkout and cafe were down from 9:40 to 10:10', IN_THREAD)
  expect(first.text).toContain('Which day was that?')
})

test("the total of several outages isn't left out", async () => {
  const { first } = await afterReport('checkout was down yesterday, 10:00-10:10 and 14:00-14:20, 30 minutes in total')
  expect(first.text).toContain('#2')
  expect(first.text).not.toContain("That's without")
})

test("a guest's line and its other start have a button each", async () => {
  const { team, say } = await afterReport('checkout was down yesterday 14:00-14:10')
  const asked = await team.say('timeline: 13:00 the outage started', { ...IN_THREAD, ...GUEST })
  expect((await team.press(asked, 'Yes', GUEST)).text).toContain('timeline 1')
  await team.press(asked, 'Start 14:00 → 13:00', GUEST)
  expect((await say('/slo incidents')).text).toContain('70 minutes')
})

test("a bare number doesn't turn a what-if's seconds into minutes", async () => {
  const { say } = await afterReport('we were down 30 seconds, SLO 99.9 over 30 days')
  expect((await say('no, it was 45')).text).not.toContain('45 minutes')
})

test("the time that a correction takes back isn't kept as the detection", async () => {
  const { say } = await afterReport(REPORT)
  const asked = await say('it actually started at 10:10, the 10:00 thing was a different alert')
  expect(asked.text.trim()).toBe('Should I change #1 on checkout and log it: start 10:00 → 10:10?')
})

test('a day below a pasted timeline is asked about', async () => {
  const { team, first } = await afterReport(
    '10:00 checkout down\n10:05 paged\n10:30 checkout is back up\nThat was on Tuesday.',
  )
  expect((await team.press(first, 'It was on Tue 4 May')).text).toContain('30 minutes, 4 May 10:00 UTC')
})

test("an SLO's name with a range is never taken for a what-if", async () => {
  const { first } = await afterReport("G'day, checkout carked it Saturday, 14:00 till 15:30.")
  expect(first.text).not.toContain('what-if')
  expect(first.text).toMatch(/Did checkout have an outage\?/)
})

test('a fix is kept as one, but not what was tried in vain', async () => {
  const { say } = await afterReport(REPORT)
  expect((await say('Pinning the previous version solved it.')).text).toContain('fix 1')
  expect((await say("Restarting the pods didn't help.")).text).not.toContain('fix 2')
})

test("a name in an action's words is offered as its owner", async () => {
  const { team, say } = await afterReport(REPORT)
  const added = await say('action: the load test before the next sale is with Zainab')
  expect(added.text).toContain('no owner')
  expect((await team.press(added, 'Assign to Zainab')).answer.lines[0].owner).toBe('Zainab')
  await say('action: add a canary, owner: Noor')
  expect((await say("When is Noor's item due?")).text).toContain('add a canary')
})

test('a time without am or pm goes by the outage that it corrects', async () => {
  const { say } = await afterReport('checkout was down on Monday 22:10-23:20')
  expect((await say('the errors only stopped at 11:28')).text).toContain('end 23:20 → 23:28')
})
