// Without a model, words are kept at once, figures ask, and only a sure report is stored.

import { describe, expect, test } from 'vitest'
import { GUEST, openTeam } from '../support/team.ts'

const T = { thread: 'T' }

async function open(first?: string) {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  if (first) await team.say(first, T)
  return {
    ...team,
    tell: (say: string, who = {}) => team.send({ say }, { ...T, ...who }),
    review: async () => (await team.say('/slo review summary', T)).answer,
    verdictInThread: async () => (await team.say('/slo deploy', T)).answer.verdict,
    verdict: async () => (await team.say('/slo deploy')).answer.verdict,
  }
}
const LOGGED = '/slo log checkout 14:00-14:10'
const times = ({ incidents }: { incidents: { from?: string; to?: string }[] }) =>
  incidents.map(({ from, to }) => `${from?.slice(11, 16)}-${to?.slice(11, 16)}`)

describe('a first report', () => {
  test('takes the times that cue words pick, and leaves the share open', async () => {
    const team = await open()

    const got = await team.tell(
      'checkout started failing at 09:12, we restarted the pods at 09:30, and it recovered at 09:41',
    )

    expect(times(await team.review())).toEqual(['09:12-09:41'])
    expect((await team.press(got, 'Today')).text).toContain('What share of requests failed?')
  })

  test('that somebody has agreed to holds deploys for days, until it has its figures', async () => {
    const team = await open()
    await team.press(await team.tell('checkout had a big outage yesterday'), 'Yes')
    await team.wait(3 * 1440)
    expect(await team.verdict()).toBe('depends')

    await team.tell('it started at 14:02')
    await team.tell('and it was back at 14:12')
    await team.tell('everybody was affected')
    await team.tell('yes')

    expect(times(await team.review())).toEqual(['14:02-14:12'])
    expect(await team.verdict()).toBe('yes')
  })

  test('is logged by a typed yes to its question', async () => {
    const team = await open()

    await team.tell("checkout isn't responding")
    await team.tell('yes')

    expect(await team.verdict()).toBe('no')
  })

  test('counts for the question in its own message', async () => {
    const team = await open()

    expect((await team.tell('checkout has been down for 10 minutes, can we deploy?')).answer.verdict).toBe('depends')
  })
})

describe('a correction', () => {
  test('asks, counts meanwhile, and is no line', async () => {
    const team = await open(LOGGED)

    const got = await team.tell('the graphs say that it went on until 16:00')

    expect(got.text).toContain('end 14:10 → 16:00?')
    expect(await team.verdict()).toBe('depends')
    await team.tell('no')
    expect(await team.review()).toMatchObject({ incidents: [{ seconds: 600 }], lines: [] })
    expect(await team.verdict()).toBe('yes')
  })

  test("isn't made by somebody else's typed yes, or by a late one", async () => {
    const team = await open(LOGGED)
    await team.tell('actually it started at 13:58, the alert just fired late')

    await team.tell('yes', { person: 'ben' })
    await team.wait(11)
    await team.tell('yes')

    expect(times(await team.review())).toEqual(['14:00-14:10'])
  })

  test("isn't found in trouble in the middle of the outage, or in another thing's length", async () => {
    const team = await open(LOGGED)

    await team.tell('errors spiked at 14:05')
    await team.tell('the rollback of the payment worker took 20 minutes')

    expect((await team.review()).lines).toContainEqual(expect.objectContaining({ kind: 'timeline' }))
    expect((await team.say('/slo')).text).not.toContain('unconfirmed')
  })
})

test('a statement is kept as it was typed, and one press gives it a kind', async () => {
  const team = await open(LOGGED)
  const said = 'maybe the connection limit of the pooler had been halved'

  await team.press(await team.tell(said), 'Cause')

  expect((await team.review()).lines).toMatchObject([{ kind: 'cause', text: said }])
})

test("a guest's words wait for a Yes", async () => {
  const team = await open(LOGGED)

  const got = await team.tell('it was caused by the pooler running dry', GUEST)

  expect(got.buttons.map(({ label }) => label)).toEqual(['Yes'])
  expect((await team.review()).lines).toEqual([])
})

describe('trouble', () => {
  test('keeps its thread from a yes for a day', async () => {
    const team = await open()

    await team.tell('checkout is having issues. what is a circuit breaker?')

    expect(await team.verdictInThread()).toBe('depends')
    await team.wait(24 * 60 + 1)
    expect(await team.verdictInThread()).toBe('yes')
  })

  test.each([
    'what if checkout was down for two hours?',
    'why was checkout down last Tuesday?',
    'we were down 47 minutes, SLO 99.5 over 30 days',
    'checkout is failing on staging',
  ])('isn\'t seen in "%s"', async (said) => {
    const team = await open()

    await team.tell(said)

    expect(await team.verdictInThread()).toBe('yes')
  })
})

test('a report inside a known incident never lets its correction shorten that', async () => {
  const team = await open()
  await team.say('/slo log checkout 14:00-15:00')
  await team.tell('I saw checkout fail for everybody from 14:10 to 14:20')

  await team.say('/slo edit length=15m', T)

  expect(await team.verdict()).toBe('no')
})

test('a pasted timeline keeps its lines', async () => {
  const team = await open()

  await team.tell(
    '14:02 checkout goes down for everybody\n14:10 on-call is paged\n14:30 rollback starts\n14:49 fully recovered',
  )

  expect(times(await team.review())).toEqual(['14:02-14:49'])
  expect((await team.say('/slo review timeline', T)).text).toContain('rollback starts')
})

test.each([
  ['Engineering says it began at 8:20 and was sorted by 10:20', '08:20-10:20'],
  ['no, it was tuesday 22:15 to 22:45', '22:15-22:45'],
])('"%s" is one press from a review, although it names no trouble', async (said, seen) => {
  const team = await open()
  const asked = await team.tell(said)

  await team.press(asked, asked.buttons[0]?.label ?? '')

  expect(times(await team.review())).toEqual([seen])
})

test('a time after "till" is never the start', async () => {
  const team = await open()

  const got = await team.tell(
    "Sunday's sev1: a disk filled at 03:12, checkout was dead till 04:20. I woke up at 03:30.",
  )

  expect(got.text).toContain('When did it start?')
  expect(got.text).not.toContain('down since')
})

test.each([
  'actualy 12 min',
  'no wait 14:22',
  "errors didn't really stop until 14:58",
  'it is 1500 failed requests, not 1200',
])('"%s" asks, and is no note', async (said) => {
  const team = await open(LOGGED)

  const got = await team.tell(said)

  expect(got.text).toContain('?')
  expect((await team.review()).lines).toEqual([])
})

test('a promise is an action with its owner', async () => {
  const team = await open(LOGGED)

  await team.tell('Marco will add a lock timeout to migrations')

  expect((await team.review()).lines).toMatchObject([{ kind: 'action', owner: 'Marco' }])
})

test('a report that names none of several SLOs asks which after its yes', async () => {
  const team = await open()
  await team.say('/slo set search 99.9 30d')

  const asked = await team.tell('we had a total outage of 2 hours on May 3')
  await team.press(await team.press(asked, asked.buttons[0]?.label ?? ''), 'checkout')

  expect((await team.gate('checkout')).verdict).toBe('no')
  expect((await team.gate('search')).verdict).toBe('yes')
})

test("a cause for another incident doesn't go to the latest one", async () => {
  const team = await open()
  await team.say(LOGGED)

  await team.tell("root cause for monday's search incident: the analyzer config was missing")

  expect((await team.say('/slo review summary incident=1')).answer.lines).toEqual([])
})

test.each([
  ['from 14:00 it was 50%', 'depends'],
  ['about 30% between 14:00 and 15:30', 'depends'],
  ['the disk was at 95% from 14:00', 'yes'],
])('a share at a time of day is asked about, unless it is of something else: %s', async (said, verdict) => {
  const team = await open()
  await team.tell(said)
  expect(await team.verdictInThread()).toBe(verdict)
})

test.each(['checkout was down 14:00-16:00', 'checkout has been failing since 16:00'])(
  "a guest's report holds deploys: %s",
  async (said) => {
    const team = await open()
    await team.tell(said, GUEST)
    expect(await team.verdict()).toBe('depends')
  },
)

test.each(['Tom thinks it lasted 2 hours', 'support says we were down for 2 hours'])(
  'a length from hearsay holds deploys: %s',
  async (said) => {
    const team = await open(LOGGED)
    await team.tell(said)
    expect(await team.verdict()).toBe('depends')
  },
)
