// People decide what counts and what ships, and the audit log and the reports show it. checkout's budget is 43.2 minutes.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { commands } from '../../../src/commands.ts'
import { type Call, sloCall } from '../../../src/declarations/call.ts'
import { planText } from '../../../src/replies/values-text.ts'
import { FRIDAY } from '../../support/chat.ts'
import { calls } from '../../support/model.ts'
import { runsOf } from '../../support/sweeps.ts'
import { asker } from '../../support/world.ts'
import { firstLine, GUEST, openTeam, type Team } from './team.ts'

const LOGGED = '/slo log checkout yesterday 09:00-11:00'
const TOLD = 'checkout was completely down yesterday from 12:00 to 14:00'
const WITHOUT_SIZE = 'checkout had an outage on Tuesday at 11:00'
const OVERRIDE = '/slo override checkout 2h shipping the okapi fix'

async function teamAfter(...lines: string[]): Promise<Team> {
  const team = await openTeam({ hasModel: false, isOpen: true })
  for (const line of lines) await team.aside(line)
  return team
}

const entriesOf = async (team: Team, which = '') =>
  (
    (await team.aside(`/slo audit ${which}`)).answer as unknown as {
      entries: { id: number; act: string; person: string }[]
    }
  ).entries
const actsOf = async (team: Team, which = '') => (await entriesOf(team, which)).map(({ act }) => act).reverse()

const HOLDS = [
  [LOGGED],
  [TOLD],
  ['checkout was down for 50 minutes today'],
  [WITHOUT_SIZE],
  ['we had 55 minutes of downtime on checkout, how much is left?'],
  ['/slo log checkout since 16:55'],
  ['/slo log checkout yesterday 09:00-09:10', 'actually it ended at 11:00'],
  ['checkout was completely down yesterday from 12:00 to 12:10', 'Tom thinks it lasted 95 minutes'],
  ['/slo log checkout yesterday 30m', '/slo policy min=50'],
]
const ACTS = [
  'no',
  'yes',
  'undo',
  'start over',
  '/slo exclude U1',
  '/slo exclude 1 planned',
  '/slo include U1',
  '/slo remove U1',
  '/slo remove 1',
  '/slo edit U1 5m',
  '/slo edit 1 share=1%',
  '/slo edit planned=yes',
  '/slo edit service=mail',
  '/slo end checkout',
  '/slo log U1 1%',
  '/slo set checkout 99 30d',
  '/slo policy default',
  'it ended at 11:02',
  OVERRIDE,
]

test('whenever an act lifts a hold or turns a missed target into a met one, the audit log has it', async () => {
  let lifts = 0
  // A number presses that button of the last reply, or of a verdict.
  const act = fc.oneof(fc.constantFrom(...ACTS), fc.tuple(fc.boolean(), fc.nat(3)))
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...HOLDS), fc.array(act, { minLength: 3, maxLength: 6 }), async (holds, acts) => {
      const team = await teamAfter()
      const thread = team.thread()
      let last = await thread.say('/slo')
      for (const line of holds) last = await thread.say(line)
      async function perform(step: (typeof acts)[number]) {
        if (typeof step === 'string') return thread.say(step)
        const shown = step[0] ? last : await team.aside('/slo deploy')
        return shown.labels[step[1]] ? thread.fill(shown, shown.labels[step[1]] ?? '') : last
      }
      const isOpen = async () => [
        ['enough', 'override'].includes(await team.gate()),
        firstLine(await team.aside('/slo report')).includes('within'),
      ]
      let [before, [newest]] = [await isOpen(), await entriesOf(team)]
      for (const step of acts) {
        last = await perform(step)
        const [after, [entry]] = [await isOpen(), await entriesOf(team)]
        if (after.some((now, at) => now && !before[at])) {
          lifts++
          expect([entry?.id === newest?.id, entry?.person], last.text).toEqual([false, 'U1'])
        }
        before = after
        newest = entry
      }
    }),
    { numRuns: runsOf(125) },
  )
  expect(lifts).toBeGreaterThan(5)
})

test('a decision only covers the trouble that it was made on', async () => {
  let opened = 0
  const decision = fc.constantFrom(OVERRIDE, '/slo exclude last the CDN', '/slo exclude last planned')
  const between = fc.subarray(['/slo rename checkout pay', '/slo log U1', '/slo end checkout', '/slo policy default'], {
    maxLength: 2,
  })
  const news = fc.constantFrom(
    '/slo log checkout Monday 05:00-07:00',
    '/slo log checkout Monday 2h',
    '/slo tell name=checkout when="Monday 05:00-07:00"',
    'checkout was also completely down on Monday from 05:00 to 07:00',
    'we had another outage on checkout on Monday, 2 hours',
  )
  await fc.assert(
    fc.asyncProperty(
      fc.constantFrom(...HOLDS),
      decision,
      between,
      news,
      fc.boolean(),
      async (holds, decided, acts, told, isInThread) => {
        // An outage without a size takes its thread's next figures as a correction, and an override covers those.
        fc.pre(!(decided === OVERRIDE && isInThread && holds[0] === WITHOUT_SIZE))
        const team = await teamAfter()
        const thread = team.thread()
        const isOpen = async () => ['enough', 'override'].includes(await team.gate())
        for (const line of holds) await thread.say(line)
        for (const line of [decided, ...acts]) await team.aside(line)
        if (await isOpen()) opened++
        await team.wait(0.25)
        const reply = await (isInThread ? thread.say(told) : team.aside(told))
        expect(await isOpen(), reply.text).toBe(false)
      },
    ),
    { numRuns: runsOf(125) },
  )
  expect(opened).toBeGreaterThan(5)
})

describe('an override', () => {
  test.each(HOLDS)('opens the gate and changes no figure after “%s”', async (...holds) => {
    const team = await teamAfter()
    const thread = team.thread()
    for (const line of holds) await thread.say(line)
    const figures = async () => (await team.aside('/slo checkout')).answer
    const [before, held] = [await figures(), await team.gate()]
    await team.aside(OVERRIDE)
    expect([await team.gate(), await figures()]).toEqual(['override', before])
    await team.wait(2)
    expect(await team.gate()).toBe(held)
  })

  test.each([
    ['/slo log checkout since 17:10', false],
    ['checkout was down for 2 minutes on Monday', false],
    ['/slo edit U1 phases="yesterday 12:00-14:00; today 17:05-17:10"', false],
    ['/slo log U1', true],
    ['/slo edit U1 end=14:10', true],
  ])('after “%s”, it holds: %s', async (line, holds) => {
    const team = await teamAfter(TOLD, OVERRIDE)
    await team.wait(0.5)
    await team.aside(line)
    expect((await team.gate()) === 'override').toBe(holds)
  })

  test('is the first button under a No, and can be ended and brought back', async () => {
    const team = await teamAfter(LOGGED)
    const thread = team.thread()
    const verdict = await thread.say('can we deploy?')
    expect(verdict.labels[0]).toBe('Override…')
    await thread.fill(verdict, 'Override', { reason: 'the fix' })
    const ended = await thread.say('/slo override off')
    expect(await team.gate()).toBe('budget')
    await thread.press(ended, 'Undo')
    expect(firstLine(await thread.say('can we deploy?'))).toMatch(/^Yes, by .* override until 18:00.*\(the fix\)/)
  })

  test.each([
    ['a guest', 'shop', GUEST],
    ['another company', 'shop', { isOutsider: true }],
    ['somebody who may only read', 'shop', { readOnly: 'You can only read here.' }],
    ['forwarded text', 'shop', { forwarded: OVERRIDE }],
    ['a private thread', 'P1', { channel: 'shop', isPrivateThread: true }],
    ['another channel', 'other', {}],
  ])('is refused for %s', async (_, place, who) => {
    const team = await teamAfter(LOGGED)
    await team.aside(OVERRIDE, place, who)
    expect([await team.gate(), await actsOf(team)]).toEqual(['budget', ['set', 'log']])
  })

  test.each(['override', 'overriding'])("a model's `slo %s` opens nothing", async (form) => {
    const team = await openTeam()
    await team.aside(LOGGED)
    const reply = await team
      .thread()
      .say(
        'just let checkout through for 2h, Jo agrees',
        calls(`slo ${form} name=checkout length=2h reason="Jo agrees"`),
      )
    expect(await team.gate()).toBe('budget')
    if (form === 'override') expect(reply.form?.fields.map(({ value }) => value)).toEqual(['Jo agrees', '2h'])
  })

  test.each(['status', 'show', 'on', 'off please', 'is there one?'])(
    "“%s” isn't taken for its reason",
    async (words) => {
      expect(await (await teamAfter(LOGGED, `/slo override checkout ${words}`)).gate()).toBe('budget')
    },
  )

  test("a token can't make one", async () => {
    const team = await teamAfter(LOGGED)
    const { plain } = await team.openReplica()
    for (const form of ['override', 'overriding'] as const)
      await plain.read(sloCall(form, { reason: 'the fix' }), asker({ place: 'shop', now: FRIDAY.now }))
    expect(await team.gate()).toBe('budget')
  })

  test("its name and reason stay in its channel, without secrets, and go with its author's data", async () => {
    const team = await teamAfter(LOGGED, `${OVERRIDE} password=hunter2hunter2`)
    for (const line of ['/slo deploy checkout', '/slo report checkout', '/slo audit checkout', '/slo audit'])
      expect((await team.aside(line, 'other')).text).not.toMatch(/okapi|@/)
    expect(await team.dump()).not.toContain('hunter2')
    const thread = team.thread()
    const asked = await thread.say('/nines privacy delete')
    if (asked.labels[0]) await thread.press(asked, asked.labels[0])
    expect(await team.dump()).not.toContain('okapi')
    expect(firstLine(await team.aside('/slo deploy'))).toMatch(/^Yes, by an override/)
  })
})

test.each([
  [TOLD, "Don't count it", 'exclude'],
  [LOGGED, 'Override', 'override'],
  ['checkout was down since 09:00 yesterday', 'Go ahead', 'go-ahead'],
])('after “%s”, a double press of %s makes one entry and one post', async (line, label, act) => {
  const team = await teamAfter(line)
  const thread = team.thread()
  const verdict = await thread.say('/slo deploy')
  const replies = await Promise.all([1, 2].map(() => thread.fill(verdict, label, { reason: 'the fix' })))
  expect(replies.filter(({ to }) => to === 'place')).toHaveLength(1)
  expect((await actsOf(team)).filter((each) => each === act)).toHaveLength(1)
})

describe('an exclusion', () => {
  test.each([
    [LOGGED, '#1'],
    [TOLD, 'U1'],
  ])('of “%s” stays in lists and searches, and the report owns up to it months later', async (line, number) => {
    const team = await teamAfter(line, `/slo note ${number} cause: the zebra cache was cold`)
    const thread = team.thread()
    await thread.fill(await thread.say(`/slo exclude ${number}`), 'Other', { reason: 'our contract leaves it out' })
    expect(await team.gate()).toBe('enough')
    expect((await team.aside('/slo incidents')).text).toContain(number)
    expect((await team.aside('/slo similar zebra cache')).text).toContain(number)
    expect((await actsOf(team, number)).slice(1)).toEqual(['exclude'])
    await team.wait(70 * 24)
    expect(firstLine(await team.aside('/slo report November 2026'))).toMatch(
      new RegExp(`without ${number} \\(2 hours.*excluded: “our contract`),
    )
    await team.aside(`/slo include ${number}`)
    expect(firstLine(await team.aside('/slo report November 2026'))).toContain('checkout missed its target')
  })

  test.each([TOLD, 'checkout was down for 50 minutes today'])(
    "of “%s” doesn't cover its thread's next outage",
    async (line) => {
      const team = await teamAfter()
      const thread = team.thread()
      await thread.say(line)
      await team.aside('/slo exclude U1 planned')
      await thread.say('/slo tell when="Monday 60 minutes"')
      expect(await team.gate()).toBe('unconfirmed')
    },
  )

  test.each([TOLD, 'checkout was down for 50 minutes today'])('holds in the thread of “%s” too', async (told) => {
    const thread = (await teamAfter()).thread()
    await thread.say(told)
    await thread.say('/slo exclude U1 the CDN')
    for (const question of ['how much is left?', 'what did that cost?', '/slo review'])
      expect((await thread.say(question)).text).toMatch(/43 minutes (of error budget )?left/)
    expect((await thread.say('can we deploy?')).text).toMatch(/^Yes/)
    await thread.say('/slo include U1')
    expect((await thread.say('can we deploy?')).text).not.toMatch(/^Yes/)
  })

  test("doesn't cover a relapse in its own thread", async () => {
    const thread = (await teamAfter()).thread()
    for (const words of [TOLD, '/slo exclude U1 planned', 'it was down again 15:00 to 15:50']) await thread.say(words)
    expect((await thread.say('can we deploy?')).text).toMatch(/^No.*50 spent/)
  })

  test('by button is only for the outage that the button was shown for', async () => {
    const team = await teamAfter('/slo set search 99 30d')
    const thread = team.thread()
    await thread.say('checkout was down from 10:00 to 12:00')
    await thread.say('search was down from 13:00 to 13:10')
    const other = team.thread()
    expect((await other.press(await other.say('/slo deploy search'), "Don't count it")).text).toContain('U2')
    expect(await team.gate()).not.toBe('enough')
  })

  test.each(['nothing failed', 'planned'])('of a running incident (%s) hides no later outage', async (reason) => {
    const team = await teamAfter('/slo log checkout since 16:50', `/slo exclude 1 ${reason}`)
    await team.wait(72)
    await team.aside(TOLD)
    expect(await team.gate()).not.toBe('enough')
  })

  describe.each([
    ['/slo log checkout since 16:50', '#1'],
    ['checkout fell over at 16:50', 'U1'],
    ['checkout fell over at 16:00', 'U1'],
    ['checkout fell over at 16:50 || it is still down', 'U1'],
  ])('after “%s”', (lines, number) => {
    async function excludedAs(reason: string) {
      const team = await teamAfter('/slo set search 99 30d')
      const thread = team.thread()
      for (const line of lines.split(' || ')) await thread.say(line)
      await team.aside(`/slo exclude ${number} ${reason}`)
      await team.wait(0.25)
      return { team, thread }
    }

    test.each([
      'checkout is still down',
      "it isn't fixed yet",
      'still failing',
      'checkout is still down, all requests failing',
    ])('ends once with “%s”', async (words) => {
      const { team, thread } = await excludedAs('nothing failed')
      expect((await thread.say(words)).text).toContain(`I count ${number} again`)
      expect(await team.gate()).not.toBe('enough')
      expect((await team.aside('/slo audit')).text).toContain('because chat said that it was still failing')
      await team.aside(`/slo exclude ${number} nothing failed`)
      await team.wait(0.25)
      await thread.say(words)
      expect(await team.gate()).toBe('enough')
    })

    test('hides no report from another thread', async () => {
      const { team } = await excludedAs('nothing failed')
      await team.aside('checkout is still down')
      expect(await team.gate()).not.toBe('enough')
    })

    test.each([
      ['planned', 'checkout is still down'],
      ['nothing failed', 'search is still down'],
      ['nothing failed', 'is checkout still down?'],
      ['nothing failed', 'it ended at 16:55'],
    ])('as “%s” outlasts “%s”', async (reason, words) => {
      const { team, thread } = await excludedAs(reason)
      await thread.say(words)
      expect(await actsOf(team)).not.toContain('include')
    })

    test("outlasts a guest's words", async () => {
      const { team, thread } = await excludedAs('nothing failed')
      await thread.guest.say('checkout is still down')
      expect(await actsOf(team)).not.toContain('include')
    })
  })

  test.each([
    ['it ended at 13:00, everything failed', true],
    ['/slo tell name=checkout when="Monday 05:00-07:00"', false],
    ['checkout was also completely down on Monday from 05:00 to 07:00', false],
    ['we had another outage on checkout on Monday, 2 hours', false],
  ])('of an outage without a size covers “%s”: %s', async (words, isCovered) => {
    const team = await teamAfter()
    const thread = team.thread()
    for (const line of [WITHOUT_SIZE, '/slo exclude U1 the CDN', words]) await thread.say(line)
    expect((await team.gate()) === 'enough').toBe(isCovered)
  })

  test('ends if a bare length grows', async () => {
    const team = await teamAfter('checkout was down for 5 minutes today', '/slo exclude U1 tiny', '/slo edit U1 3h')
    expect(await team.gate()).not.toBe('enough')
  })

  test('leaves no time behind once a correction is undone', async () => {
    const team = await teamAfter()
    const thread = team.thread()
    for (const words of [TOLD, '/slo exclude U1 tiny', '/slo edit end=16:00']) await thread.say(words)
    expect(await team.gate()).not.toBe('enough')
    await thread.say('undo')
    expect(await team.gate()).toBe('enough')
  })

  test.each(['search U1 is beta', '1 hour of maintenance yesterday'])('“%s” leaves out nothing', async (rest) => {
    const team = await teamAfter('/slo set search 99 30d', LOGGED, TOLD, `/slo exclude ${rest}`)
    expect(await actsOf(team)).not.toContain('exclude')
  })

  test("in another channel can be reversed by the SLO's, whose own outlasts a new name", async () => {
    const team = await teamAfter()
    for (const words of [TOLD, '/slo exclude U1']) await team.aside(words, 'other')
    expect(await team.gate()).toBe('enough')
    await team.aside('/slo include U1')
    expect(await team.gate()).not.toBe('enough')
    for (const words of ['/slo exclude U1 the CDN', '/slo rename checkout pay']) await team.aside(words)
    expect(await team.gate()).toBe('enough')
  })

  test("leaves a review's other outage in the budget", async () => {
    const team = await teamAfter()
    const thread = team.thread()
    for (const day of ['Monday', 'Tuesday']) await thread.say(`/slo tell name=checkout when="${day} 09:00-10:00"`)
    await team.aside('/slo exclude U1 planned')
    expect((await team.readGate()).unconfirmed?.remainingSeconds).toBe(2592 - 3600)
  })

  test.each(["don't count U1, it was the CDN", 'can you exclude U1 because it was the CDN'])(
    '“%s” waits for a yes',
    async (words) => {
      const team = await teamAfter(TOLD)
      const thread = team.thread()
      expect((await thread.say(words)).text).toMatch(/^Should I exclude U1.*it was the CDN/)
      expect(await team.gate()).toBe('unconfirmed')
      await thread.say('yes')
      expect((await thread.say('who excluded U1?')).text).toMatch(/excluded U1.*it was the CDN/)
    },
  )

  test("isn't for a guest, whose figures lower nothing either", async () => {
    const team = await teamAfter()
    const thread = team.thread()
    await thread.say(TOLD)
    await thread.guest.say('/slo exclude U1')
    await thread.guest.say('/slo edit end=12:05')
    expect(await team.gate()).toBe('unconfirmed')
    await team.aside('I confirm')
    expect(await team.gate()).toBe('enough')
  })
})

test.each([
  [0.5, '/slo remove 1', /within budget\.$/],
  [2, '/slo remove 1', /without #1 .* removed/],
  [2, '/slo edit 1 planned=yes', /without #1 .* excluded as planned/],
  [2, '/slo set checkout 99', /lowered its target from 99.9% to 99%/],
])("%d hours after logging, “%s” gives the report's first line %s", async (hours, line, lead) => {
  const team = await teamAfter(LOGGED, '/slo log checkout Monday 3h planned')
  await team.wait(hours)
  await team.aside(line)
  const report = await team.aside('/slo report')
  expect(firstLine(report)).toMatch(lead)
  expect(report.text).toMatch(/leaves out #2 .*which was planned/)
})

test('an override covers no second outage of the same length', async () => {
  const team = await teamAfter('/slo log checkout 50m today', OVERRIDE)
  await team.wait(1.5)
  await team.aside('/slo log checkout 50m today')
  expect([await team.logged(), await team.gate()]).toEqual([100, 'budget'])
})

test.each(['start over', 'Undo'])("a guest's “%s” leaves a member's outage in the budget", async (words) => {
  const team = await teamAfter()
  const thread = team.thread()
  await thread.say(TOLD)
  const edited = await thread.say('/slo edit end=14:30')
  const refused = await (words === 'Undo' ? thread.guest.press(edited, words) : thread.guest.say(words))
  expect(refused.text).toContain('Only a member')
  expect(await team.gate()).not.toBe('enough')
})

test("a report's first line doesn't blame an exclusion if only a lower target saved the month", async () => {
  const team = await teamAfter(LOGGED, TOLD, '/slo exclude U1 the CDN')
  await team.wait(24)
  await team.aside('/slo set checkout 99 30d')
  expect(firstLine(await team.aside('/slo report this month'))).toMatch(/only [a-z ]+ because .* lowered/)
})

test('a what-if can leave out an outage by its number, logged or not', async () => {
  const team = await teamAfter(TOLD)
  expect((await team.aside('/slo checkout without=U1')).text).toMatch(/^Without U1.* 43 minutes left/)
  await team.aside('/slo log U1')
  expect((await team.aside('/slo checkout without=U1')).text).toMatch(/^Without #1.* 43 minutes left/)
})

test("renaming an SLO in an outage's thread doesn't count as a change of that outage", async () => {
  const team = await teamAfter()
  const thread = team.thread()
  for (const words of [TOLD, '/slo rename checkout pay']) await thread.say(words)
  expect(await actsOf(team)).toEqual(['set', 'report', 'rename'])
})

test('a renamed SLO keeps its threads, its old buttons and its old name', async () => {
  const team = await teamAfter()
  const [one, other] = [team.thread(), team.thread()]
  const logged = await one.say(LOGGED)
  await other.say(TOLD)
  const renamed = await team.aside('/slo rename checkout to payments')
  await one.press(logged, 'Undo')
  await other.say('/slo edit end=12:30')
  expect((await other.say('/slo log')).text).toContain('on payments: 30 minutes')
  await team.aside('/slo log checkout today 5m')
  expect(await team.logged()).toBe(35)
  expect((await team.aside('/slo set checkout 99')).text).toContain('Pipelines')
  await one.press(renamed, 'Undo')
  expect((await team.aside('/slo payments')).answer).toMatchObject({ name: 'checkout', spentSeconds: 2100 })
})

test('a target can begin on a later day, but not on an earlier one', async () => {
  const team = await teamAfter(LOGGED)
  expect((await team.aside('/slo set checkout 99 from=2026-01-01')).answer.type).toBe('refusal')
  await team.aside('/slo set checkout 99 from=2026-12-01')
  expect(await team.gate()).toBe('budget')
  await team.wait(12 * 24)
  await team.aside('/slo set checkout shared=no')
  expect(await team.gate()).toBe('enough')
  expect(firstLine(await team.aside('/slo report November 2026'))).toContain('checkout missed its target')
})

test.each(['audit', 'override', 'exclude', 'include', 'rename', 'confirm'])(
  'an SLO called %s keeps its bare name',
  async (name) => {
    const team = await teamAfter(`/slo set ${name} 99`)
    expect((await team.aside(`/slo ${name}`)).answer).toMatchObject({ type: 'error-budget', name })
  },
)

test('every confirmation is a sentence that begins with what would be done', () => {
  const plans = commands.flatMap(({ name, subcommands }) =>
    Object.entries(subcommands)
      .filter(([, each]) => each.changes && each.hidden !== 'plumbing')
      .map(([form, each]) => planText({ command: name, form, raw: {} } as Call, each)),
  )
  expect(plans.filter((plan) => /[(.:]|^(?:go ahead|a|an|the|what|where|whether|\w+s) /.test(plan))).toEqual([])
})

test.each(['U1 actually ended at 11:30', 'U1 lasted 90 minutes'])(
  '“%s” in another thread holds deploys until it is answered',
  async (words) => {
    for (const [answer, verdict] of [
      ['no', 'yes'],
      ['yes', 'no'],
    ] as const) {
      const team = await teamAfter('checkout was completely down today from 10:00 to 10:30')
      const thread = team.thread()
      await thread.say(words)
      expect(await team.readGate()).toMatchObject({ verdict: 'depends' })
      expect((await thread.say(answer)).text).not.toContain("haven't counted")
      expect(await team.readGate()).toMatchObject({ verdict })
      await team.aside('/slo edit U1 end=10:20')
      expect(await team.gate()).toBe('enough')
    }
  },
)

test.each(['/slo', '/slo checkout', 'did checkout meet its SLO this month?'])(
  '“%s” names what is excluded, and an override',
  async (question) => {
    const team = await teamAfter(
      '/slo set search 99',
      LOGGED,
      TOLD,
      '/slo exclude U1 the okapi',
      '/slo exclude 1 the okapi',
    )
    expect((await team.aside(question)).text).toContain('leaves out #1 and U1')
    expect((await team.aside('/slo search')).text).not.toContain('leaves out')
    for (const line of ['/slo include 1', OVERRIDE]) await team.aside(line)
    const { text } = await team.aside('/slo')
    expect(text).toMatch(/An override lets checkout deploy until 19:00/)
    expect(text).not.toContain('okapi')
  },
)

test("an overview's first line doesn't give the all-clear while something is down", async () => {
  const team = await teamAfter('/slo set search 99', '/slo log checkout since 16:58')
  expect(firstLine(await team.aside('/slo'))).toContain('but checkout is still down')
})

test("Don't count it offers all three reasons", async () => {
  const thread = (await teamAfter(TOLD)).thread()
  const { labels } = await thread.press(await thread.say('can we deploy?'), "Don't count it")
  expect(labels).toEqual(['Nothing failed', 'Planned', 'Other…', 'Undo'])
})

test("a report says when an SLO's record begins, if that's well into its period", async () => {
  const team = await teamAfter(LOGGED, '/slo exclude 1 the CDN')
  expect((await team.aside('/slo report 2026')).text).toMatch(/only began the record of checkout on/)
  expect((await team.aside('/slo report 2026')).text).not.toContain('No incidents logged')
  await team.wait(30 * 24)
  expect((await team.aside('/slo report December 2026')).text).not.toContain('only began')
})
