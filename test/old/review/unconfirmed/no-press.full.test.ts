// An outage that nobody logs is remembered, asked about once, and passed over by no verdict.

import { describe, expect, test } from 'vitest'
import { calls, wrote } from '../../../support/model-server.ts'
import { finds } from '../../support/readings.ts'
import { direct } from '../../../support/stores.ts'
import { when } from '../../thread-answers/thread.ts'
import { firstLine, HOUR, ITS_PHASES, model, openTeam, type Team, TO_MONDAY_AT_NINE } from './team.ts'

const SHORT = '14:12 Ana checkout was down for everybody from 14:00 to 14:10'
const SLIDES = '15:00 Ana just for the slides: 60 minutes, say 14:00 to 15:00, 100%, like github'
const SHORT_PHASES = '14:00-14:10 100%'

async function dismiss(team: Team) {
  const thread = team.thread()
  return thread.press(await thread.say('/slo deploy'), "Don't count")
}
const reminderOf = (team: Team) => team.reminders()[0] ?? expect.unreachable('There was no reminder.')

describe.each(['counted', 'told'])('an outage that was %s', (how) => {
  async function open() {
    const team = await openTeam({ hasModel: how === 'counted' })
    const thread = team.thread(how === 'counted' ? HOUR : '')
    await (how === 'counted' ? thread.count() : thread.say('checkout was down from 14:00 to 15:00 for everybody'))
    return { team, thread }
  }

  test("is in its month's report 200 days later, with its lines", async () => {
    const { team, thread } = await open()
    await thread.say('/slo note action: add a llama probe')
    for (const days of [3, 25, 10, 162]) await team.wait(24 * days)
    expect(firstLine(await team.aside('/slo report period=2026-11'))).toMatch(/checkout missed its target/)
    expect((await team.aside('/slo actions')).text).toContain('llama')
    expect([team.posts.length, await team.gate()]).toEqual([1, 'enough'])
  })

  test.each([
    '/slo',
    '/slo checkout',
    '/slo incidents',
    '/slo checkout period=2026-11',
    'how are we doing?',
    'any incidents this month?',
  ])('is in the first line of “%s”', async (words) => {
    expect(firstLine(await (await open()).team.aside(words))).toMatch(/unconfirmed|over budget/i)
  })

  test('is asked about once by two replicas, in its thread, on Monday at 09:00', async () => {
    const { team, thread } = await open()
    const replicas = [await team.openReplica(), await team.openReplica()]
    await team.wait(TO_MONDAY_AT_NINE - 1, replicas)
    expect(team.reminders()).toEqual([])
    await team.wait(1, replicas)
    expect(team.reminders()).toMatchObject([
      { thread: thread.id, labels: ['Log 20 Nov 14:00–15:00, 100%', "Don't count it"] },
    ])
    await thread.count()
    await thread.say('/slo edit share=90%')
    await team.wait(24, replicas)
    expect(team.reminders()).toHaveLength(1)
  })

  test('is asked about later if the platform is busy', async () => {
    const { team } = await open()
    team.failures.push({ outcome: 'later', seconds: 60 })
    for (const hours of [TO_MONDAY_AT_NINE, 1, 1]) await team.wait(hours)
    expect([team.failures, team.reminders().length]).toEqual([[], 1])
  })

  test("isn't dismissed by a reminder from before its relapse", async () => {
    const { team, thread } = await open()
    await team.wait(TO_MONDAY_AT_NINE)
    await thread.say('/slo tell phases="2026-11-20 14:00-15:00 100%; 15:30-16:30 100%"')
    await thread.press(reminderOf(team), "Don't count it")
    expect(await team.gate()).toBe('unconfirmed')
  })

  test("is logged by the reminder's button 200 days later, once", async () => {
    const { team, thread } = await open()
    await team.wait(TO_MONDAY_AT_NINE)
    await team.wait(200 * 24)
    await thread.press(reminderOf(team), 'Log ')
    await thread.press(reminderOf(team), 'Log ')
    expect(await direct(team.config, 'select ends_at - starts_at as ms from incidents')).toEqual([{ ms: 3_600_000 }])
    expect((await team.aside('/slo report period=2026-11')).text).not.toContain('unconfirmed')
  })

  test.each(['/slo', '/slo checkout'])('has its overspent figure once in %s', async (line) => {
    expect((await (await open()).team.aside(line)).text.match(/by 17 minutes/g)).toHaveLength(1)
  })

  test("is dismissed by the reminder's button, even after a note", async () => {
    const { team, thread } = await open()
    await team.wait(TO_MONDAY_AT_NINE)
    await thread.say('/slo note cause: a drill')
    await thread.press(reminderOf(team), "Don't count it")
    expect(await team.gate()).toBe('enough')
  })

  test("isn't dismissed by a guest", async () => {
    const { team, thread } = await open()
    await team.wait(TO_MONDAY_AT_NINE)
    await thread.guest.press(reminderOf(team), "Don't count it")
    expect(await team.gate()).toBe('unconfirmed')
  })

  test("isn't made small by a guest in another thread", async () => {
    const { team } = await open()
    await team.thread().guest.say('/slo edit end=14:05')
    expect(await team.gate()).toBe('unconfirmed')
  })

  test.each<[string, (team: Team) => Promise<unknown>]>([
    ['reminders are off', (team) => team.aside('/slo reminders off')],
    ["it's logged", (team) => team.aside('/slo log checkout 14:00-15:00')],
    ["it's dismissed", dismiss],
    ["it's a week old", (team) => team.wait(7 * 24, [])],
  ])('gets no reminder once %s', async (_, act) => {
    const { team } = await open()
    await act(team)
    await team.wait(TO_MONDAY_AT_NINE)
    expect(team.reminders()).toEqual([])
  })

  test('is logged whole by the reminder after a part of it was', async () => {
    const { team, thread } = await open()
    await team.aside('/slo log checkout 14:00-14:20')
    await team.wait(TO_MONDAY_AT_NINE)
    await thread.press(reminderOf(team), 'Log ')
    expect(await team.logged()).toBe(60)
  })

  test.each(['15:30 to 16:30', '14:00 to 16:30'])(
    'is only dismissed for its own times, and not for %s',
    async (times) => {
      const { team, thread } = await open()
      await dismiss(team)
      expect(await team.gate()).toBe('enough')
      const words = `${times.startsWith('14') ? 'actually checkout was down' : 'checkout was down again'} from ${times} for everybody`
      thread.add(`16:40 Raj ${words}`)
      await (how === 'told' ? thread.say(words) : thread.count(`${times.replace(' to ', '-')} 100%`))
      expect(await team.gate()).toBe('unconfirmed')
    },
  )

  test("isn't hidden by a smaller share that another channel has for the same time", async () => {
    const { team } = await open()
    await team.wait(0.1)
    await team.aside('checkout was down from 14:00 to 15:00 for 5% of users', 'inc-checkout')
    expect(await team.gate()).toBe('unconfirmed')
  })
})

test.each([`phases="${ITS_PHASES}" what-if=yes`, `phases="${ITS_PHASES}"`, 'phases=60m'])(
  'a lookup of %s leaves nothing',
  async (values) => {
    const team = await openTeam()
    await team
      .thread(SLIDES)
      .say('what did this cost?', calls('slo ask'), calls(`slo outage ${values}`), wrote('That much.'))
    expect(await direct(team.config, 'select kind from outages')).toEqual([])
  },
)

test("another company's outage leaves nothing", async () => {
  const team = await openTeam()
  await team.thread(SLIDES).count({ phases: ITS_PHASES, slo: 'github' })
  expect(await direct(team.config, 'select kind from outages')).toEqual([])
})

test('a guess has no size and gets no reminder', async () => {
  const team = await openTeam({ hasModel: false })
  await team.thread(SHORT).count()
  expect(await team.gate()).toBe('unconfirmed')
  for (const days of [3, 30]) await team.wait(24 * days)
  expect(team.posts).toEqual([])
})

test.each(['14:00-running 100%', '14:00-?'])('“%s” only affects the windows that hold it', async (phases) => {
  const team = await openTeam()
  await team.thread('14:02 Ana checkout is down for everybody since 14:00').count(phases)
  await team.wait(TO_MONDAY_AT_NINE)
  expect([await team.gate(), reminderOf(team).labels[0]]).toEqual(['unconfirmed', 'Log…'])
  await team.wait(40 * 24)
  expect(await team.gate()).toBe('enough')
  expect(firstLine(await team.aside('/slo report period=2026-11'))).not.toMatch(/within budget|met its target/)
})

test('a guess has no size, so whatever somebody logs of its time settles it', async () => {
  const team = await openTeam({ hasModel: false })
  await team.thread(HOUR).count()
  const before = await team.gate()
  await team.aside('/slo log checkout 14:00-14:20')

  expect([before, await team.gate()]).toEqual(['unconfirmed', 'enough'])
})

test("an outage without an end isn't taken for another of that day", async () => {
  const team = await openTeam()
  await team.aside('/slo log checkout 09:00-09:05')
  await team.thread('16:04 Ana checkout went down at 16:00').count('16:00-?')
  expect(await team.gate()).toBe('unconfirmed')
  await team.aside('/slo log checkout 16:00-16:05')
  expect(await team.gate()).toBe('enough')
})

test('an outage and its relapse get one reminder', async () => {
  const team = await openTeam()
  const thread = team.thread(HOUR)
  await thread.count()
  thread.add('15:40 Raj down again for everybody from 15:20 to 15:30')
  await thread.count(`${ITS_PHASES}; 15:20-15:30 100%`)
  await team.wait(TO_MONDAY_AT_NINE)
  expect(team.reminders()).toHaveLength(1)
})

describe('the verdict', () => {
  describe.each(['counted', 'logged', 'dismissed'])('after a short outage that is %s', (state) => {
    async function open() {
      const team = await openTeam()
      const thread = team.thread(SHORT)
      const answer = await thread.count(SHORT_PHASES)
      if (state === 'logged') await thread.press(answer, 'Log ')
      if (state === 'dismissed') await dismiss(team)
      expect(await team.gate()).toBe('enough')
      return { team, thread }
    }

    test.each([
      [
        'says yes',
        finds({ outages: [`${SHORT_PHASES}; 14:13-running`] }),
        [calls('slo deploy'), wrote('Yes, go ahead.')],
      ],
      ['fails to read it', 500, [calls('slo deploy'), wrote('Yes, go ahead.')]],
      ['fails', 500, [500]],
    ])('“down again” holds a deploy, though the model %s', async (_, reading, script) => {
      const { team, thread } = await open()
      thread.add('14:13 Raj checkout is down again')
      model.reads(reading)
      expect.soft((await thread.say('can we deploy?', ...script)).text).toMatch(/Hold releases|depends|^No|Did it/)
      expect(await team.gate()).toBe('unconfirmed')
    })

    test('a relapse whose end nobody has told holds a deploy', async () => {
      const { team, thread } = await open()
      thread.add('16:04 Raj checkout went down again at 16:00')
      await thread.count(`${SHORT_PHASES}; 16:00-?`)
      expect(await team.gate()).toBe('unconfirmed')
    })

    test.each(['whole', 'part'])('“still failing” holds a deploy, in a thread that is read in %s', async (read) => {
      const { team, thread } = await open()
      thread.add('16:50 Raj checkout is still failing')
      if (read === 'part') thread.talk.missing = 'part'
      model.reads(finds({ outages: ['14:00-running 100%'] }))
      await thread.say('can we deploy?', calls('slo deploy'), wrote('Yes.'))
      expect(await team.gate()).toBe('unconfirmed')
    })

    test("a relapse that is counted for a guest holds their thread's answer", async () => {
      const { thread } = await open()
      thread.add('16:10 Gus same thing 15:00 to 16:00, 100%')
      model.reads(finds({ outages: [`${SHORT_PHASES}; 15:00-16:00 100%`] }))
      const script = [calls('slo deploy'), wrote('Yes.')]
      expect((await thread.guest.say('can we deploy?', ...script)).text).toContain('Hold releases')
    })
  })

  test.each(['shop', 'inc-checkout'])(
    'a larger share of a logged outage counts from another thread in #%s',
    async (place) => {
      const team = await openTeam()
      await team.aside('/slo log checkout 14:00-15:00 5%', 'shop', when('15:01'))
      await team.thread(HOUR, place).count()
      expect(await team.gate()).toBe('unconfirmed')
    },
  )

  test("another thread's count of a few minutes doesn't erase the hour around them", async () => {
    const team = await openTeam()
    await team.thread(HOUR).count()
    await team
      .thread('14:55 Pia checkout failed for 10% of users from 14:45 to 14:50')
      .count({ phases: '14:45-14:50 10%', from: '10% of users' })
    expect(await team.gate()).toBe('unconfirmed')
  })

  test.each([true, false])('a failed read keeps what the thread last showed, with a model: %s', async (hasModel) => {
    const team = await openTeam({ hasModel })
    const thread = team.thread(HOUR)
    await thread.count()
    Object.assign(thread.talk, { messages: [], missing: 'slow' })
    expect((await thread.say('can we deploy?', calls('slo deploy'), wrote('Yes.'))).text).toMatch(/hold|depends/i)
    expect(await team.gate()).toBe('unconfirmed')
  })

  test.each([true, false])('logging settles a thread that was read in part, with a model: %s', async (hasModel) => {
    const team = await openTeam({ hasModel })
    const thread = team.thread(SHORT)
    thread.talk.missing = 'part'
    const answer = await thread.count(SHORT_PHASES)
    expect(await team.gate()).toBe('unconfirmed')
    await thread.fill(answer, 'Log', { other: '14:00-14:10 100%' })
    expect(await team.gate()).toBe('enough')
  })

  test.each([true, false])("a guest's report only holds up its own thread, with a model: %s", async (hasModel) => {
    const team = await openTeam({ hasModel })
    const thread = team.thread('15:02 Gus checkout was down for everybody from 14:00 to 15:00')
    model.reads(finds({ outages: [ITS_PHASES] }))
    const { text } = await thread.guest.say('can we deploy?', calls('slo deploy'), wrote('Yes.'))
    expect([text, await team.gate()]).toEqual([expect.stringContaining('until a member logs it'), 'enough'])
  })

  test.each(['', '16:00 Pia the release is ready'])(
    "Nines overrules a model's yes in another thread, below “%s”",
    async (talk) => {
      const team = await openTeam()
      await team.thread(HOUR).count()
      model.reads()
      expect((await team.thread(talk).say('can we deploy?', calls('slo ask'), wrote('Yes, go ahead.'))).text).toMatch(
        /Hold releases|depends/,
      )
    },
  )
})
