// An unconfirmed outage says what people saw and no more, and one press settles it.

import { describe, expect, test } from 'vitest'
import { formOf } from '../../../src/core/reply.ts'
import { GUEST, openTeam } from '../../support/team.ts'

const THREAD = { thread: 'outage' }

/** checkout has 43 minutes. It's 17:00 UTC on Thursday 6 May 2027. */
async function teamAfter(...messages: string[]) {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  const tell = (say: string) => team.send({ say }, THREAD)
  for (const message of messages) await tell(message)
  return { ...team, tell, card: () => team.say('/slo review card incident=1') }
}

const EXACT = '/slo tell when="yesterday 10:00-12:52" share=100%'
const ERRORS = '2027-05-05\n10:00 checkout errors started\n10:05 paged\n12:52 fully recovered'
const NO_END = '2027-05-05\n10:00 checkout is down\n10:05 paged\n11:30 rolled back'

describe('its cost', () => {
  test('has two digits, also in its postmortem', async () => {
    const team = await teamAfter(EXACT.replace('12:52', '12:52:12'))
    const { markdown } = (await team.say('/slo postmortem')).answer

    expect(markdown).toContain('It took about 400% of the budget (170 of 43 minutes)')
    expect(markdown).not.toContain('172.2')
  })

  test.each([
    [ERRORS, 'without its impact. If everything failed, it took about 400%'],
    ['/slo tell when=yesterday share=30%', 'without its length.\n'],
  ])('is unknown after %j', async (report, words) => {
    expect((await (await teamAfter(report)).card()).text).toContain(`I can't tell what it cost ${words}`)
  })

  test("isn't rounded once it's logged, whatever comes later", async () => {
    const team = await teamAfter('/slo set checkout 99.9 calendar month', '/slo log checkout yesterday 10:00-12:52')
    await team.say('/slo log checkout 14:00-14:30')

    expect((await team.card()).text).toContain('(172 of 44.6 minutes), and you were over budget by 127.4 minutes')
  })
})

test.each([
  [NO_END, 'from 10:00, last seen failing at 11:30 UTC'],
  [
    '2027-05-05\n10:21 Change reaches production\n11:03 Incident declared\n11:45 Service restored',
    'first reported at 11:03',
  ],
])('a card invents no start and no end for %j', async (paste, times) => {
  expect((await (await teamAfter(paste)).card()).text).toContain(times)
})

describe.each(['/slo deploy', '/slo review card'])('under %s', (command) => {
  test('Log it logs exact figures', async () => {
    const team = await teamAfter(EXACT)
    await team.press(await team.say(command), 'Log it')

    expect(await team.gate()).toMatchObject({ verdict: 'no', spentSeconds: 172 * 60 })
  })

  test('the answer to Log it… logs an outage that only lacks its impact', async () => {
    const team = await teamAfter(ERRORS)
    await team.press(await team.press(await team.say(command), 'Log it…'), '10%')

    expect(await team.gate()).toMatchObject({ verdict: 'yes', spentSeconds: 172 * 6 })
  })

  test('Log it… opens the form for one without an end, and fills in no times', async () => {
    const team = await teamAfter(NO_END)
    const form = formOf((await team.press(await team.say(command), 'Log it…')).reply)

    expect(form?.fields.find(({ name }) => name === 'when')).not.toHaveProperty('value')
  })
})

test('an old Log it asks before it logs an outage that has grown', async () => {
  const team = await teamAfter(ERRORS)
  const asked = await team.press(await team.card(), 'Log it…')
  await team.say('/slo edit 1 share=80%')

  expect((await team.press(asked, '10%')).text).toContain('80%')
  expect((await team.gate()).verdict).toBe('depends')
})

test("a member's Yes to a correction logs it, and the question says so", async () => {
  const team = await teamAfter('/slo tell when="yesterday 10:00-10:05" share=100%')
  const asked = await team.tell('/slo edit end=11:05')

  expect(asked.text).toContain('and log it?')
  await team.press(asked, 'Yes', GUEST)
  expect((await team.gate()).verdict).toBe('depends')
  await team.press(asked, 'Yes')
  expect(await team.gate()).toMatchObject({ verdict: 'no', spentSeconds: 65 * 60 })
})

describe('one that has gone quiet', () => {
  async function afterQuiet() {
    const team = await teamAfter('/slo tell when="since 16:50" share=100%')
    await team.wait(3 * 60)
    return team
  }

  test("isn't taken to have lasted until somebody ends it", async () => {
    const team = await afterQuiet()

    expect((await team.say('/slo end checkout')).text).toContain('#1 was last seen failing today 17:00')
    expect((await team.say('/slo end checkout 17:20')).text).toContain('#1 on checkout: 30 minutes')
  })

  test('keeps its last sign if its start is corrected', async () => {
    const team = await afterQuiet()

    expect((await team.tell('/slo edit start=16:40')).text).toContain('at least 20 minutes')
  })

  test('ends on its own day, days later', async () => {
    const team = await afterQuiet()
    await team.wait(48 * 60)

    expect((await team.tell("it's back at 17:20")).text).toContain('#1 on checkout: 30 minutes')
  })
})

test('a logged incident runs on, and can be corrected after hours without a sign', async () => {
  const team = await teamAfter('/slo log checkout since 16:50')
  await team.wait(3 * 60)

  expect((await team.tell('/slo edit share=50%')).text).toContain('down since today 16:50')
  expect((await team.tell('/slo end')).answer.seconds).toBeCloseTo(190 * 60, -2)
})

describe('bad news', () => {
  const UPDATE = 'Update #1: end 10:10 → 11:00'
  const withNews = () =>
    teamAfter(
      '/slo log checkout yesterday 10:00-10:10',
      '2027-05-05\n10:00 checkout is down\n10:05 paged\n11:00 fully recovered',
    )

  test.each([
    [UPDATE, 'no'],
    ['Keep it', 'yes'],
  ])("after a member's “%s”, the verdict is %s", async (label, verdict) => {
    const team = await withNews()
    const answered = await team.press(await team.card(), label)

    expect((await team.gate()).verdict).toBe(verdict)
    await team.press(answered, 'Undo')
    expect((await team.gate()).verdict).toBe('depends')
  })

  test("stays after a guest's Keep it", async () => {
    const team = await withNews()
    await team.press(await team.card(), 'Keep it', GUEST)

    expect((await team.gate()).verdict).toBe('depends')
  })

  test('moves with its incident', async () => {
    const team = await withNews()
    await team.say('/slo set search 99.9 30d')
    await team.say('/slo edit 1 move=search')

    expect([(await team.gate('checkout')).verdict, (await team.gate('search')).verdict]).toEqual(['yes', 'depends'])
  })

  test.each(['/slo remove 1', '/slo exclude 1 it was the CDN'])('goes with %s, after a question', async (command) => {
    const team = await withNews()
    await team.press(await team.say(command), 'Yes')

    expect((await team.gate()).verdict).toBe('yes')
  })

  test('about a part of a join loses no other part', async () => {
    const team = await withNews()
    await team.say('/slo log checkout yesterday 08:00-08:05')
    await team.say('/slo join 1, 2')
    const verdict = await team.say('/slo deploy')
    await team.press(verdict, verdict.buttons[0]?.label ?? '')

    expect(await team.gate()).toMatchObject({ verdict: 'no', spentSeconds: 65 * 60 })
  })
})

test('a pasted drill holds no deploy until somebody counts it', async () => {
  const team = await teamAfter()
  const asked = await team.tell(`Failover drill\n${ERRORS}`)

  expect((await team.gate()).verdict).toBe('yes')
  await team.press(asked, 'Count it')
  expect((await team.gate()).verdict).toBe('depends')
})
