// The gate only lets a pipeline deploy if the record leaves no doubt.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { readEnvironment } from '../../../src/cli/config.ts'
import { FRIDAY } from '../../support/channel.ts'
import { freshSqlite } from '../../support/stores.ts'
import { openApi } from './run-api.ts'

/** Its budget is 100 minutes and 48 seconds. */
const SAVED = '/slo set checkout 99 7d'

const OTHER = { conversation: { id: 'other' } }

async function gateAfter(said: string) {
  const api = await openApi()
  await api.chat.say(`${SAVED} || ${said}`)
  const token = await api.token()
  return { ...api, ask: (query: string) => api.gate(token, query) }
}

test('it compares the exact share that is left', async () => {
  const { ask, chat } = await gateAfter('/slo log checkout yesterday 75m36s')

  expect(await ask('slo=checkout&min=25')).toMatchObject({
    status: 200,
    allowed: true,
    remainingSeconds: 1512,
    remainingRatio: 0.25,
    message: expect.stringContaining('Yes, you can deploy. 25.2 minutes left'),
  })
  expect(await ask('min=26')).toMatchObject({ status: 409, allowed: false, reason: 'budget' })
  await chat.say('^/slo log checkout today 25m12s')
  expect([await ask(''), await ask('min=0')]).toMatchObject([{ status: 409, remainingSeconds: 0 }, { status: 200 }])
})

test("with a policy of the team's own, it needs min", async () => {
  const { ask } = await gateAfter('/slo policy Freeze below a quarter.')

  expect(await ask('')).toMatchObject({ status: 400, message: expect.stringContaining('Freeze below a quarter.') })
  expect((await ask('min=25')).status).toBe(200)
})

test('a running incident closes it until it ends', async () => {
  const { ask, chat } = await gateAfter('checkout went down at 16:58')

  expect(await ask('')).toMatchObject({ status: 409, reason: 'running' })
  await chat.say('/slo end checkout 16:59')
  expect((await ask('')).status).toBe(200)
})

test('an unconfirmed outage only closes it if it could change the answer', async () => {
  const { ask, chat } = await gateAfter('^checkout was down yesterday from 09:00 to 09:40')

  expect(await ask('min=50')).toMatchObject({ status: 200, message: expect.stringContaining('unconfirmed #1') })
  expect(await ask('min=75')).toMatchObject({ status: 409, reason: 'unconfirmed' })
  await chat.say('^checkout had an outage on Tuesday at 11:00')
  expect(await ask('min=1')).toMatchObject({ status: 409, reason: 'unconfirmed' })
})

test.each([
  ['yes', { status: 409, reason: 'budget' }],
  ['no', { status: 200 }],
])('a correction that could spend the budget closes it until somebody says %s', async (answer, after) => {
  const { ask, chat } = await gateAfter('/slo log checkout yesterday 09:00-09:10')
  await chat.say('actually it ended at 12:00')

  expect(await ask('')).toMatchObject({ status: 409, reason: 'unconfirmed' })
  await chat.say(answer)
  expect(await ask('')).toMatchObject(after)
})

test("a correction that waits for a yes reaches another thread's verdict", async () => {
  const { chat } = await gateAfter('/slo log checkout yesterday 09:00-09:10 || actually it ended at 12:00')

  expect((await chat.say('^/slo deploy')).text).toMatch(
    /^That depends on #1\. I have it as 10 minutes.* somebody says 3 hours/,
  )
})

test('a correction that adds little still counts if the budget has less', async () => {
  const { ask } = await gateAfter(
    '/slo log checkout yesterday 09:00-10:35 || ^checkout was down yesterday from 09:00 to 10:50',
  )

  expect(await ask('')).toMatchObject({ status: 409, reason: 'unconfirmed' })
})

test("dismissing one correction doesn't dismiss the next", async () => {
  const { ask, chat } = await gateAfter(`${TWO_LOGGED} || actually #1 ended at 12:00`)
  await chat.press((await chat.say('/slo deploy', OTHER)).tokenOf('Keep it'), OTHER)

  expect((await ask('')).status).toBe(200)
  await chat.say('actually #2 ended at 13:00')
  expect((await ask('')).status).toBe(409)
})

test('a relapse without times is no yes until somebody dismisses it', { tags: 'guessing' }, async () => {
  const { ask, chat } = await gateAfter('/slo log checkout today 09:00-09:10')
  const report = await chat.say('it is down again')

  expect((await chat.say('can we deploy?')).text).toMatch(/^That depends/)
  expect(await ask('')).toMatchObject({ status: 409, reason: 'unconfirmed' })
  await chat.press(report.tokenOf("Don't count it"))
  expect((await chat.say('can we deploy?')).text).toMatch(/^Yes/)
  expect((await ask('')).status).toBe(200)
})

const SMALL = 'checkout was down today from 09:00 to 09:10'
const TWO_LOGGED = '/slo log checkout today 09:00-09:10 || /slo log checkout yesterday 09:00-09:10'

test.each([
  [`${SMALL} || it is down again`, 409],
  [`${SMALL} || it is down again || Don't count it`, 200],
  [`${SMALL} || actually it ended at 12:00`, 409],
  [`${SMALL} || actually it ended at 12:00 || no`, 200],
  [`${SMALL} || actually it ended at 10:20`, 200],
  ['checkout was down for an hour on Monday || checkout was down for an hour on Tuesday', 409],
  ['checkout was down for 20 minutes on Monday || checkout was down for an hour on Tuesday', 200],
  [`${TWO_LOGGED} || actually #1 ended at 10:00 || actually #2 ended at 10:00`, 409],
])(
  "it weighs all that is unsettled, as another thread's verdict does: %s",
  { tags: 'guessing' },
  async (said, status) => {
    const { ask, chat } = await gateAfter(said)

    expect((await ask('')).status).toBe(status)
    expect((await chat.say('^/slo deploy')).text).toMatch(status === 200 ? /^Yes/ : /^(?:No|That depends)/)
  },
)

test("one SLO's relapse puts no other in doubt", async () => {
  const { ask, chat } = await gateAfter(
    '/slo set search 99 7d || /slo log search today 09:00-09:10 || search is down again',
  )

  expect([await ask('slo=checkout'), await ask('slo=search')]).toMatchObject([{ status: 200 }, { status: 409 }])
  expect((await chat.say('/slo deploy checkout')).text).toMatch(/^Yes/)
  expect((await chat.say('/slo deploy search')).text).toMatch(/^That depends/)
})

const AT_PROMPT = { workspace: 'console', place: 'console', direct: true, conversation: { id: 'prompt' } }

test.each([
  ['checkout was down yesterday from 09:00 to 12:00', 409],
  ['checkout was down yesterday from 09:00 to 12:00 || new conversation', 409],
  ['checkout was down for 3 hours', 409],
  ['checkout fell over at 16:42', 409],
  ['/slo log checkout yesterday 09:00-09:10 || actually it ended at 12:00', 409],
  ['/slo log checkout today 09:00-09:10 || it is down again', 409],
  ['/slo log checkout yesterday 09:00-09:10 || actually it ended at 12:00 || no', 200],
  ['checkout was down yesterday from 09:00 to 09:30', 200],
  ['checkout was down for 3 hours || start over', 409],
  ['checkout was down for 3 hours || start over || yes', 200],
  ['checkout was down yesterday from 09:00 to 12:00 || /slo exclude 1 it was a drill || yes', 200],
  ["checkout fell over at 16:42 || /slo deploy || Don't count it", 200],
  [`${SMALL} || it is down again || new conversation`, 409],
  [`${SMALL} || actually it ended at 12:00`, 409],
  ['what if checkout goes down for 3 hours?', 200],
  ['checkout was down yesterday from 09:00 to 10:00 || log it', 200],
])(
  "the terminal's gate and its typed verdict know what was said there: %s",
  { tags: 'guessing' },
  async (said, status) => {
    const { chat, token, gate } = await openApi()
    await chat.say(`${SAVED} || ${said}`, AT_PROMPT)

    expect((await gate(await token(AT_PROMPT), 'slo=checkout')).status).toBe(status)
    expect((await chat.say('/slo deploy checkout', AT_PROMPT)).text).toMatch(
      status === 200 ? /^Yes/ : /^(?:No|That depends)/,
    )
  },
)

const SEARCH = '/slo set search 99 7d || /slo log search today 09:00-09:10'
const RELAPSE = '/slo log checkout today 09:00-09:10 || it is down again'
const CORRECTION = '/slo log checkout today 09:00-09:10 || actually it ended at 12:00'

describe.each([
  ['a channel', {}],
  ['the terminal', AT_PROMPT],
])('in %s, the gate and both kinds of verdict agree', (_, where) => {
  test.each([
    [`${SEARCH} || checkout was also down from 09:00`, false],
    [`${RELAPSE} || new conversation`, false],
    [`${RELAPSE} || Don't count it || new conversation`, true],
    [`${CORRECTION} || new conversation`, false],
    [`${CORRECTION} || no || new conversation`, true],
    ['/slo log checkout today 09:00-09:10 || actually it ended at 09:20 || new conversation', true],
  ])('%s', { tags: 'guessing' }, async (said, isYes) => {
    const { chat, token, gate } = await openApi()
    await chat.say(`${SAVED} || ${said}`, where)

    expect((await gate(await token(where), 'slo=checkout')).status).toBe(isYes ? 200 : 409)
    for (const asked of ['can we deploy checkout?', '/slo deploy checkout'])
      expect((await chat.say(asked, where)).text).toMatch(isYes ? /^(checkout: )?Yes/ : /^That depends/)
  })
})

test.each([`${SMALL} || it lasted longer than that`, `${SMALL} || It's not over, still down`])(
  'trouble without a time only holds its own thread: %s',
  { tags: 'guessing' },
  async (said) => {
    const { ask, chat } = await gateAfter(said)

    expect((await chat.say('/slo deploy checkout')).text).toMatch(/^That depends/)
    expect((await ask('')).status).toBe(200)
  },
)

test.each([
  ['America/New_York', '12:00', 409],
  ['Asia/Tokyo', '10:20', 200],
  ['Europe/Berlin', '10:20', 200],
])("a waiting correction keeps its zone, whatever the server's is: %s, %s", async (zone, end, status) => {
  const { chat, token, gate } = await openApi()
  const there = { ...AT_PROMPT, zone: async () => zone }
  await chat.say(`${SAVED} || /slo log checkout yesterday 09:00-09:10 || actually it ended at ${end}`, there)

  expect((await gate(await token(there))).status).toBe(status)
})

test("a direct chat's typed verdict doesn't pass over the outage that it has just been told", async () => {
  const { chat } = await openApi()
  const { text } = await chat.say(
    `${SAVED} || checkout was down yesterday from 09:00 to 12:00 || /slo deploy`,
    AT_PROMPT,
  )

  expect(text).toMatch(/^That depends on #1\..* That counts the unconfirmed #1/)
})

test('a small correction leaves it open', async () => {
  const { ask } = await gateAfter('/slo log checkout yesterday 09:00-09:10 || actually it ended at 09:25')

  expect((await ask('')).status).toBe(200)
})

test('a correction of the share closes it too', { tags: 'guessing' }, async () => {
  const { ask } = await gateAfter('/slo log checkout yesterday 09:00-12:00 5% || actually 90% of requests failed')

  expect((await ask('')).status).toBe(409)
})

test('an outage whose share nobody has given counts as a full one', async () => {
  const { ask } = await gateAfter('checkout was degraded yesterday from 01:00 to 04:00 || log it')

  expect(await ask('')).toMatchObject({ status: 409, reason: 'unconfirmed' })
})

test("a measured SLO that can't be measured gets 503", async () => {
  const { ask, parts } = await gateAfter('/slo')
  const store = await parts.store()
  const indicator = JSON.stringify({ kind: 'up', selector: 'up' })
  await store.use((db) => ({ connect: () => db.updateTable('slos').set({ indicator }).execute() })).connect()

  expect(await ask('')).toMatchObject({ status: 503, message: expect.stringContaining('Prometheus') })
})

test('a query that may not mean what it says gets 400', async () => {
  const { ask } = await gateAfter('/slo set search 99.5 30d')

  expect((await ask('slo=Checkout')).status).toBe(200)
  for (const query of ['', 'slo=chekout', 'slo=billing', 'slo=', 'name=checkout', 'slo=checkout&slo=search'])
    expect((await ask(query)).status, query).toBe(400)
  for (const query of ['min=', 'min=%20', 'min=0.25', 'min=101', 'min=-1', 'min=?', 'minimum=25', 'min=90&min=1'])
    expect((await ask(`slo=checkout&${query}`)).status, query).toBe(400)
})

const EVENTS = [
  '/slo log checkout yesterday 08:00-08:30',
  '/slo log checkout Monday 10:00-11:20',
  '/slo log checkout Tuesday 10:00-14:00 planned',
  'checkout went down at 16:55',
  'checkout was down on Wednesday from 09:00 to 09:50',
  'checkout was down on Wednesday for 45 minutes',
  'checkout was degraded on Sunday from 01:00 to 04:00',
  'we had an outage on Tuesday at 18:00',
  'GitHub was down yesterday from 12:00 to 15:00',
  'checkout fell over at 16:42',
]

test('it never opens unless the chat says yes, whether it is asked by a command or in words', {
  tags: 'guessing',
}, async () => {
  const api = await openApi()
  const seen = new Set<unknown>()
  let channels = 0
  await fc.assert(
    fc.property(fc.shuffledSubarray(EVENTS, { maxLength: 3 }), async (events) => {
      const here = { place: `C${channels++}` }
      await api.chat.say([SAVED, ...events].join(' || ^'), here)
      const { status, reason } = await api.gate(await api.token(here), 'min=0')
      seen.add(reason)
      for (const asked of status === 200 ? ['^/slo deploy', '^can we deploy?'] : [])
        expect((await api.chat.say(asked, here)).text).toMatch(/^Yes/)
    }),
    { numRuns: 80, examples: [[[]], [EVENTS.slice(0, 2)], ...EVENTS.map((each): [string[]] => [[each]])] },
  )

  expect(seen).toEqual(new Set(['enough', 'budget', 'running', 'unconfirmed']))
})

test.each([
  ['10:45', '', 409],
  ['10:38', '', 200],
  ['10:38', 'min=5', 409],
])(
  'a report that adds little to a logged outage only counts if it turns the answer: %s %s',
  { tags: 'guessing' },
  async (end, min, status) => {
    const { ask, chat } = await gateAfter(
      `/slo log checkout today 09:00-10:35 || checkout was down today from 09:00 to ${end}`,
    )

    expect((await ask(min)).status).toBe(status)
    for (const asked of ['can we deploy?', '/slo deploy'])
      expect((await chat.say(asked, OTHER)).text).toMatch(end === '10:38' ? /^Yes(?!.*nobody)/s : /^That depends/)
  },
)

test.each([
  ['a channel', {}],
  ['the terminal', AT_PROMPT],
])(
  'in %s, a correction is still no yes after a day, until somebody keeps the figures',
  { tags: 'guessing' },
  async (_, where) => {
    const { chat, token, gate, setClock } = await openApi()
    await chat.say(`${SAVED} || ${CORRECTION}`, where)
    const later = { ...where, now: FRIDAY.now.add({ hours: 30 }) }
    const secret = await token(where)
    setClock(later.now)
    await chat.say('the cause was a bad deploy', later)

    expect((await gate(secret)).status).toBe(409)
    for (const asked of ['/slo deploy', 'can we deploy?'])
      expect((await chat.say(asked, later)).text).toMatch(/^That depends on #1\./)
    await chat.say('Keep it', later)
    expect((await gate(secret)).status).toBe(200)
    expect((await chat.say('can we deploy?', later)).text).toMatch(/^Yes/)
  },
)

test.each([
  ["checkout wasn't hit", 'Yes'],
  ['Checkout is unaffected.', 'Yes'],
  ['btw, checkout was not impacted at all', 'Yes'],
  ["checkout wasn't working either", 'That depends'],
])('a service that was spared is not in doubt: %s', async (said, verdict) => {
  const { chat } = await gateAfter(`${SEARCH} || ${said}`)

  expect((await chat.say('/slo deploy checkout')).text).toContain(verdict)
})

test.each([
  ['a private thread', { isPrivateThread: true }],
  ['a direct chat', { direct: true, place: 'D1' }],
  ['another channel', { place: 'C9' }],
  ['another workspace', { workspace: 'W2' }],
])('what %s leaves open stays there', { tags: 'guessing' }, async (_, where) => {
  const { chat, ask } = await gateAfter('/slo set search 99 7d')
  const there = { ...where, conversation: { id: 'there' } }
  await chat.say(`${SAVED} || checkout had an outage on Tuesday at 11:00`, there)

  expect((await chat.say('/slo deploy checkout', there)).text).toMatch(/^That depends/)
  expect((await chat.say('can we deploy checkout?', OTHER)).text).toMatch(/^Yes(?!.*counted)/s)
  expect((await ask('slo=checkout')).status).toBe(200)
})

test('a relapse stays open if another thread logs the first part', async () => {
  const { ask, chat } = await gateAfter(`${SMALL} || it went down again at 11:30`)
  await chat.say('/slo confirm 1', OTHER)

  expect([await chat.spent('checkout'), (await ask('')).status]).toEqual([10, 409])
})

describe('under an override', () => {
  const OVERRIDDEN = '/slo log checkout yesterday 3h || /slo override checkout 2h shipping the okapi fix'

  test('it opens with the same figures and without name or reason, unless the pipeline ignores that', async () => {
    const { ask } = await gateAfter(OVERRIDDEN)
    const [open, ignoring] = [await ask('slo=checkout'), await ask('slo=checkout&override=ignore')]
    const message = expect.stringMatching(
      /^Yes, you can deploy\. A member has opened the gate until 18:00 UTC\. Over/,
    )
    expect(open).toEqual({ ...ignoring, status: 200, allowed: true, verdict: 'yes', reason: 'override', message })
    expect(ignoring).toEqual(await (await gateAfter('/slo log checkout yesterday 3h')).ask('slo=checkout'))
    expect([ignoring.status, (await ask('override=yes')).status]).toEqual([409, 400])
  })

  test('it stays closed if the operator has turned overrides off, even for one that is in force', async () => {
    const store = await freshSqlite()
    await (await openApi({ store })).chat.say(`${SAVED} || ${OVERRIDDEN}`)
    const { allowsOverrides } = readEnvironment({ NINES_OVERRIDES: '0' }).core
    const api = await openApi({ store }, { allowsOverrides })
    expect(await api.gate(await api.token(), '')).toMatchObject({ status: 409, reason: 'budget' })
    expect((await api.chat.say('/slo override checkout 1h again')).text).toContain('turned overrides off')
    expect((await api.chat.say('/slo deploy')).labels).not.toContain('Override…')
  })

  test("it goes on working under an SLO's old name", async () => {
    const { ask, chat } = await gateAfter(`${OVERRIDDEN} || /slo rename checkout payments`)
    expect(await ask('slo=checkout')).toMatchObject({ status: 200, reason: 'override', name: 'payments' })
    await chat.say('/slo override off')
    expect(await ask('slo=checkout')).toMatchObject({ status: 409, reason: 'budget', spentSeconds: 10_800 })
  })
})
