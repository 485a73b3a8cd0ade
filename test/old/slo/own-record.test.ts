// A question about a saved SLO gets the figure that it asks for, from that SLO's record.

import { beforeAll, expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'

// Today is 20 November. In 30 days checkout has spent 30 of 43.2 minutes, and in November search has spent 57 of 216.
const RECORD = [
  '/slo set checkout 99.9 30d',
  '/slo set search 99.5 calendar month',
  '/slo log checkout 2026-10-05 14:00-14:40',
  '/slo log checkout 2026-10-25 09:00-09:18',
  '/slo log checkout 2026-11-10 11:00-11:12',
  '/slo log search 2026-11-03 11:00-11:57',
].join(' || ')

const chat = openChat()
beforeAll(() => chat.say(RECORD))

test.each([
  [
    "what was checkout's uptime last month?",
    /^checkout: 99\.87% in October 2026 \(target 99\.9%\)\. 58 of 44\.7 minutes used/,
  ],
  ['I need checkout uptime for October for the board', /^checkout: 99\.87%/],
  ['/availability checkout last month', /^checkout: 99\.87%/],
  ['/slo uptime search this month', /^search: 99\.799% in November 2026 so far/],
  ['/availability', /checkout: 99\.9306% over 30 days.*search: 99\.799%/s],
  ['/slo checkout', /^13 minutes left.*Its uptime is 99\.9306%/],
  ['did checkout meet its SLO in October?', /^No\. checkout: 99\.87%/],
  ['did checkout breach last month?', /^Yes\. checkout: 99\.87%/],
  ['what percent of the search budget have we burned?', /^26% of search's budget is used \(57 of 216 minutes\)/],
  ['what percentage of the checkout budget is left?', /^31% of checkout's budget is left/],
  ["what's the target for search?", /^search's SLO is 99\.5% over a calendar month/],
  [
    'is checkout better or worse than last month?',
    /^checkout: 99\.9577% in November.*\nBetter than in October 2026: 99\.87%/,
  ],
  ['checkout October vs November', /^checkout: 99\.87% in October.*\nWorse than in November 2026 so far/],
  ['/slo search vs last month', /I have no record in October 2026 to compare with/],
  [
    'is search on track?',
    /^Yes, search is on track: at this pace it uses 87 minutes \(40% of the budget\) in November/,
  ],
  ['will search miss its SLO?', /^search is on track/],
  ["what's search's burn rate?", /^search's burn rate is 0\.4 on average/],
  ['/budget rate checkout 2%', /^Burn rate 20: .* the remaining 30\.6% lasts about 11 hours/],
  ['/slo checkout || 2% errors, how long until the budget is gone?', /the remaining 30\.6%/],
  ['/budget burn checkout 2% || and search at 3% errors?', /the remaining 73\.6%/],
  ['/slo alerts search', /99\.5%/],
  ['/calc mttr checkout', /^Time to repair: mean 15 minutes/],
  ["what's the MTBF of checkout?", /^MTBF 15 days/],
  ['/calc sla checkout october fee $20000, 10% below 99.9, 25% below 99', /^The credit is 10% of the bill \(2,000 of/],
  ['our SLA gives a 10% credit below 99.9%. do we owe anything for checkout in October?', /credit is 10%.*99\.87%/],
  ['/availability checkout > search', /^99\.401%/],
  ['/budget checkout last 7 days', /^10 minutes left: no downtime logged/],
  ['/incidents last month', /^Two incidents logged in October/],
  ['/budget policy', /^Google's example policy/],
  ['Can you list the October incidents? Putting together the ops review.', /^Two incidents.*I ignored “Putting/s],
  ['/budget checkout what if 20m', /^Over budget by 7 minutes.*That's a what-if/s],
  ['/slo frobnicate checkout', /^13 minutes left.*I don't know “frobnicate”/s],
])('%s', async (question, answer) => {
  expect((await chat.say(`^${question}`)).text).toMatch(answer)
})

test("a running period's uptime goes by the time that has passed, and its availability by all of it", async () => {
  const { answer } = await chat.say('^/slo search')

  expect(answer.uptime).toBeCloseTo(1 - 57 / (19 * 1440 + 17 * 60), 9)
  expect(answer.availability).toBeCloseTo(1 - 57 / (30 * 1440), 9)
})

test.each([
  '/budget burn 2%',
  '/budget alerts',
  '2% errors, how long until the budget is gone?',
  'what alerts should we set?',
])('"%s" offers the SLOs', async (question) => {
  const asked = await chat.say(`^${question}`)

  expect(asked.text).toMatch(/^Which SLO do you mean\?/)
  expect((await chat.press(asked.tokenOf('search'))).answer.target).toBe(0.995)
})

test("a menu's target may be an SLO's name", async () => {
  const { answer } = await chat.send({
    call: { command: 'budget', form: 'burn', raw: { target: 'checkout', errors: '2%' } },
  })

  expect(answer.remainingRatio).toBeCloseTo(13.2 / 43.2, 6)
})

test.each(['how do we improve checkout uptime?', 'what is uptime?', 'what was the uptime of payments last month?'])(
  '"%s" gets no SLO\'s uptime',
  async (question) => {
    expect((await chat.say(`^${question}`)).text).not.toMatch(/^(?:checkout|search): 99/)
  },
)

test.each([
  // By then, the 18 minutes of 25 October have left the window.
  ['checkout will be down for 15 minutes next Wednesday, what does that leave?', /^16 minutes left .* on 25 Nov/],
  ['can we take checkout down for 20 minutes on Saturday?', /^Over budget by 7 minutes .* on 21 Nov/],
  ["we'll take checkout down for 20 minutes on Saturday", /^Over budget by 7 minutes .* on 21 Nov/],
  ['can we take checkout down on Saturday 10:00-10:20?', /^Over budget by 7 minutes .* on 21 Nov/],
  ['checkout maintenance tomorrow 10:00-10:20, ok?', /^Over budget by 7 minutes .* on 21 Nov/],
  ['/nines maintenance checkout 20m sunday', /^Over budget by 7 minutes .* on 22 Nov/],
  ['/slo maintenance checkout 20m sunday for the new database', /^Over budget by 7 minutes .* on 22 Nov/],
  ['planned checkout maintenance on Sunday, 20 minutes', /^Over budget by 7 minutes .* on 22 Nov/],
  ['checkout has a 20 minute maintenance window on Sunday', /^Over budget by 7 minutes .* on 22 Nov/],
  ['scheduled downtime Sunday 02:00-02:20 for checkout, is that ok?', /^Over budget by 7 minutes .* on 22 Nov/],
  ['is 25 minutes of maintenance on search ok on 2 December?', /^198 minutes left \(99\.5% in December/],
])('"%s" is a what-if on that day, and stores nothing', async (question, answer) => {
  const { text } = await chat.say(`^${question}`)

  expect(text).toMatch(answer)
  expect(text).toContain('log it as planned')
  expect((await chat.say('^/slo deploy')).text).toMatch(/^Yes, there's budget(?!.*(?:unconfirmed|haven't counted))/s)
})

test.each([
  "we can't afford this, api is down for 20 minutes since Monday",
  'ok so api down 50 minutes on Monday, can we deploy?',
  '50 minute api outage on Monday, need a summary',
  'I want to report 50 minutes of api downtime on Monday',
  'can you add a 50 minute outage on Monday for api?',
  'what will the 50 minute outage on Monday cost us?',
  'api down 50 minutes, a fix is coming tomorrow',
  'api down 50 minutes and we need a fix by Monday',
  '/slo maintenance overran, api down 50m sunday',
  '/slo maintenance 50m sunday, it broke api',
  '/slo maintenance api 50m sunday, ran over',
  '/slo maintenance api 50m 1 September',
  'unplanned maintenance api 50m sunday',
  'api down 50 minutes on Sunday outside the maintenance window',
  'api down 50 minutes, we will do the postmortem next week',
])('"%s" isn\'t taken for downtime that is ahead', async (said) => {
  expect((await openChat().say(`/slo set api 99.9 30d || ^${said}`)).text).not.toMatch(/if you lose|which day/)
})

test("downtime on two days ahead isn't taken for last weekend's", async () => {
  const { text } = await chat.say('^checkout will be down for 15 minutes on Saturday and for 20 minutes on Sunday')

  expect(text).toMatch(/^I can only look ahead to one day/)
})

test.each([
  ['can we afford 20 minutes of downtime on checkout next month?', '1 Dec', /^11 minutes left .* on 1 Dec/],
  ['checkout will be down for 20 minutes in December', '31 Dec', /^23 minutes left .* on 31 Dec/],
  ['what if checkout is down for 20 minutes next week?', '27 Nov', /^11 minutes left .* on 27 Nov/],
])('"%s" asks for the day, and never counts today', async (question, day, answer) => {
  const asked = await chat.say(`^${question}`)
  const label = asked.row.find((each) => each.endsWith(` ${day}`)) ?? day

  expect(asked.text).toMatch(/^On which day\?/)
  expect((await chat.press(asked.tokenOf(label))).text).toMatch(answer)
})

test('downtime next month asks for the SLO too', async () => {
  const day = await chat.say('^can we afford 20 minutes of downtime next month?')
  const slo = await chat.press(day.tokenOf('Tue 1 Dec'))

  expect((await chat.press(slo.tokenOf('search'))).text).toMatch(/^203 minutes left \(99\.5% in December/)
})

test('a look ahead says that it counts a running outage until then', async () => {
  const { text } = await openChat().say(
    '/slo set api 99.9 30d || /slo log api since 16:55 || ^can we afford 5 minutes of downtime on Sunday?',
  )

  expect(text).toMatch(/^Over budget by 42 hours .* and the outage that's running lasts until then\./)
})

test.each(['how much budget will checkout have next month?', '/slo checkout next quarter', '/slo next week'])(
  '"%s" hears that it is too early, and can ask when the budget comes back',
  async (question) => {
    const asked = await chat.say(`^${question}`)

    expect(asked.text).toMatch(/^Next \w+ hasn't begun yet/)
    expect(asked.text).not.toContain('/budget')
    expect((await chat.press(asked.tokenOf('When checkout gets budget back'))).text).toContain(
      '18 minutes back on 24 Nov',
    )
  },
)

test.each([
  '/slo search December 2026',
  '/slo show period="December 2026"',
  '/slo show search period="December 2026" figure=uptime',
  '/slo show period="December 2026" figure=track',
  '/slo show search versus="December 2026"',
  'what sla credit do we owe for search in December 2026?',
])('"%s" gives a month that lies ahead no uptime', async (question) => {
  const { text } = await chat.say(`^${question}`)

  expect(text).toContain("hasn't begun yet")
  expect(text).not.toMatch(/100%|on track|is met/)
})

test("the time before a record begins isn't time without a failure", async () => {
  const own = openChat()
  await own.say('/slo set api 99.9 30d || /slo log api 2026-11-10 17:00-17:30')

  expect((await own.say("^what's api's MTBF this year?")).text).toMatch(/^MTBF 10 days.*which begins on 10 Nov/s)
  expect((await own.say('^/slo show api period=November versus=2026')).text).toMatch(/earlier downtime may be missing/)
})

const YOUNG = '/slo set api 99.9 30d || ^'
const DEPENDS = /^(?:That|Whether you're within 99.9%) depends on any outage before 20 Nov, when my record begins\./

test.each([
  'are we within the SLO?',
  'did we breach the SLO?',
  'do we have budget left?',
  'did we meet the SLO this month?',
  '14:00 api is down\n14:06 paged\n14:20 recovered || are we within the SLO?',
  '14:00 api is down\n14:06 paged\n14:20 recovered || did we breach the SLO?',
])('"%s" gets no all-clear from a record that begins inside the window', async (messages) => {
  expect((await openChat().say(`${YOUNG}${messages}`)).text).toMatch(DEPENDS)
})

test('a young record still settles a miss and a deploy, and one that covers the window a yes', async () => {
  const ask = async (messages: string) => (await openChat().say(`${YOUNG}${messages}`)).text

  expect(await ask('/slo log api 50m || ^are we within the SLO?')).toMatch(/^No\./)
  expect(await ask('can we deploy?')).toMatch(/^Yes/)

  const own = openChat()
  await own.say('/slo set api 99.9 30d', { now: Temporal.Instant.from('2026-10-01T10:00:00Z') })
  expect((await own.say('^are we within the SLO?')).text).toMatch(/^Yes\./)
})

test("a running month's credit says what it takes for granted", async () => {
  const { text } = await chat.say('^/calc sla search 10% below 99.9')

  expect(text).toContain('It only holds if nothing else happens.')
})

test('no yes to "on track?" goes past an outage that is running or unconfirmed', async () => {
  const [running, told] = [openChat(), openChat()]
  await running.say('/slo set api 99.9 calendar month || /slo log api since 16:55')
  await told.say('/slo set api 99.9 calendar month || ^api was down today 14:00-14:35, all requests failed')

  expect((await running.say('^is api on track?')).text).toMatch(
    /^I can't say that api is on track, because it is still down/,
  )
  expect((await told.say('^is api on track?')).text).toMatch(/^No, api isn't on track, counting one unconfirmed outage/)
  expect((await told.say('^/budget burn api 2%')).text).toMatch(/remaining 19%.*counting one unconfirmed outage/s)
})

test('a report has its budget once', async () => {
  const { answer } = await chat.say('^/slo report checkout this month')

  expect(String(answer.markdown).match(/^\| checkout \| Met so far /gm)).toHaveLength(1)
})

test.each(['/slo set latency 99% under 300ms', 'our checkout latency SLO is 99% under 300ms'])(
  '"%s" hears what I can do, and leaves the other SLOs alone',
  async (said) => {
    const own = openChat()
    const asked = await own.say(`/slo set checkout 99.9 || ${said}`)
    expect(asked.text).toContain('Prometheus histogram')

    await own.press(asked.tokenOf(asked.labels[0] ?? ''))
    expect((await own.say('^/slo')).answer.slos).toMatchObject([{ target: 0.999 }, { target: 0.99 }])
  },
)

test('an action is found by its own words, though one of them is "review"', async () => {
  const own = openChat()
  await own.say('/slo set api 99.9 || /slo log api yesterday 5m || /slo action add Review migrations in CI')

  expect((await own.say('^mark review migrations in CI as complete')).text).toContain('is done: Review migrations')
})
