// People can learn what was decided and by whom, and get the long things that the model has read for them.

import { describe, expect, test } from 'vitest'
import { mention } from '../../src/lib/format/mentions.ts'
import { createChannels } from '../support/company.ts'
import { openTeamWithModel, type TeamWithModel } from '../support/scripted-model.ts'
import { GUEST, openTeam } from '../support/team.ts'
import { finding, openTalkingTeam, phase } from './talking.ts'

const T = { thread: 'T' }
const LEADS = { place: 'leads', thread: 'L' }
const NOTED = { text: 'Noted.' }
const RULE = 'no migrations on orders-db between 07:00 and 21:00'
const OBJECTION = 'against that: too much work'
const LINK = 'https://chat.example.com/archives/team/p1'
const DRAFT = { text: '# Checkout failed\n\nThe pool ran dry.\n\nWe ban migrations in the daytime.' }

/** What the model was told of its last commands. */
const lastResult = ({ model }: Pick<TeamWithModel, 'model'>): string => model.requests.at(-1)?.at(-1) ?? ''

async function teamWithOutage(options?: Parameters<typeof openTeamWithModel>[1]) {
  const team = await openTeamWithModel({}, options)
  await team.say('/slo log checkout 14:00-14:10', T)
  return team
}

describe('a decision in a review', () => {
  async function decided(isPrivate = false) {
    const team = await openTalkingTeam('questions', {}, { isPrivate })
    await team.say('/slo log checkout 14:00-14:10', team.inThread())
    for (const [text, person] of [
      [RULE, 'sara'],
      [OBJECTION, 'ben'],
    ] as const) {
      team.model.reads(finding(text, { phases: [phase('14:00', '14:10')] }, { kind: 'decision', text }))
      await team.talk(text, { person, link: LINK })
      await team.askThere('anything else?')
    }
    return team
  }

  test('reaches the model in another channel with its author, its objections and its thread', async () => {
    const team = await decided()
    const names = async () => new Map(Object.entries({ sara: 'Sara', ben: 'Ben' }))
    const answer = { text: `@2 set it, and @3 was against: ${LINK}` }
    const got = await team.ask("what's the rule on migrations now, and who set it?", [answer], { ...LEADS, names })

    expect(got.sent).toMatch(/said by @2, .*no migrations on orders-db.*\n.*said by @3, .*too much work/)
    expect(got.sent).not.toMatch(/sara/i)
    expect(got.text).toContain(LINK)
    expect(got.text).toMatch(/Sara set it, and @?Ben/)
  })

  test('costs nothing for a question on something else', async () => {
    const team = await decided()

    expect((await team.ask('how is the budget?', [NOTED], LEADS)).sent).not.toMatch(/orders-db|notes that/)
  })

  test.each(['/slo review incident=1', '/slo similar migrations', '/nines search migrations'])(
    'is found by %s',
    async (command) => {
      const team = await decided()
      await team.ask('who was against?', [{ commands: [command] }, NOTED], LEADS)

      expect(lastResult(team)).toMatch(/said by @\d, .*too much work/)
    },
  )

  test('can be typed, and is in the postmortem and found by its words without a model', async () => {
    const team = await openTeam()
    await team.say('/slo set checkout 99.9 30d')
    await team.say('/slo log checkout 14:00-14:10', T)
    await team.say('/slo note decision: no cert-manager for now', T)

    expect((await team.say('/slo review notes', T)).text).toContain('Decision: no cert-manager')
    expect((await team.say('/slo postmortem', T)).answer.markdown).toMatch(
      /## Decisions\s+- @\w+, 6 May 2027: no cert-manager/,
    )
    expect((await team.say('/slo similar cert-manager', LEADS)).text).toContain('no cert-manager for now')
  })

  test('stays in a private channel', async () => {
    const team = await decided(true)
    const commands = ['/slo review incident=1', '/slo similar migrations']
    const got = await team.ask('any rule on migrations?', [{ commands }, NOTED], LEADS)

    expect(got.sent).not.toMatch(/orders-db|too much work|chat\.example/)
  })
})

describe('a kept postmortem', () => {
  const COMMANDS = ['/slo review incident=1', '/slo similar migrations', '/nines search migrations']
  async function drafted(options?: Parameters<typeof openTeamWithModel>[1]) {
    const team = await teamWithOutage(options)
    team.model.says(DRAFT)
    await team.say('/slo write postmortem', T)
    return team
  }

  test.each(COMMANDS)('is read by the model with %s', async (command) => {
    const team = await drafted()
    const got = await team.ask('is there a rule?', [{ commands: [command] }, NOTED], LEADS)

    expect(lastResult(team)).toContain('We ban migrations in the daytime.')
    expect(got.text).not.toContain('pool ran dry')
  })

  test('is one press away once the model has read it', async () => {
    const team = await drafted()
    const got = await team.ask('is there a rule?', [{ commands: COMMANDS.slice(0, 1) }, NOTED], LEADS)

    expect((await team.press(got, 'Show the postmortem')).text).toContain('pool ran dry')
  })

  test("isn't read from a private channel, or for a guest elsewhere", async () => {
    const privateTeam = createChannels({ visibility: { team: 'private' } })
    const [closed, open] = [await drafted(privateTeam), await drafted()]
    const script = [{ commands: COMMANDS }, NOTED]
    await closed.ask('is there a rule?', script, LEADS)
    await open.ask('is there a rule?', script, { ...LEADS, ...GUEST })

    for (const team of [closed, open]) expect(lastResult(team)).toMatch(/^> \/slo review(?!.*daytime)/s)
  })
})

describe('a decision on a budget', () => {
  test('comes with who made it and why, without a lookup', async () => {
    const team = await teamWithOutage()
    await team.say('/slo exclude 1 reason="a load test"', { ...T, person: 'sara' })

    expect((await team.ask('why does checkout have a full budget?', [NOTED], LEADS)).sent).toContain(
      '#1 was excluded by @2 (a load test)',
    )
  })

  test('is found in the log behind many other changes', async () => {
    const team = await teamWithOutage()
    await team.say('/slo edit 1 end=15:10', T)
    await team.say('/slo override checkout length=2h reason="the launch"', { ...T, person: 'sara' })
    for (let minute = 11; minute < 25; minute++) await team.say(`/slo edit 1 end=15:${minute}`, T)
    await team.wait(600)
    await team.ask('who signed off?', [{ commands: ['/slo audit'] }, NOTED], LEADS)
    const latest = lastResult(team)
    const got = await team.ask('who signed off?', [{ commands: ['/slo audit only=decisions'] }, NOTED], LEADS)

    expect(latest).toContain('There are older changes.')
    expect(lastResult(team)).toMatch(/@2 .*the launch/)
    expect(got.text).not.toContain('the launch')
  })
})

describe('a report that the model has read', () => {
  const READ = { commands: ['/slo report May'] }

  test('is one press away', async () => {
    const team = await teamWithOutage()
    const got = await team.ask('which team had the worst May?', [READ, NOTED])

    expect(got.sent).toContain('The budgets above are those of now.')
    expect(got.text).not.toContain('May 2027')
    expect((await team.press(got, 'Show the report')).text).toContain('May 2027')
  })

  test('is shown if it was asked for', async () => {
    const team = await teamWithOutage()
    const got = await team.ask('monthly report for May please', [READ, { ...NOTED, sources: ['P1'] }])

    expect(lastResult(team)).toContain('put "P1" into "sources"')
    expect(got.text).toMatch(/^Noted\..*May 2027/s)
    expect(got.labels).not.toContain('Show the report')
  })
})

describe('an order for a draft', () => {
  const WRONG = { commands: ['/slo write for=postmortem incident=77'] }

  test('goes back to the model if it is refused', async () => {
    const team = await teamWithOutage()
    const got = await team.ask('do the usual for the big one', [WRONG, { text: 'Which outage do you mean?' }], LEADS)

    expect(lastResult(team)).toContain('Not run.')
    expect(got.text).toMatch(/^Which outage do you mean\?/)
  })

  test("isn't dropped in silence beside one that works", async () => {
    const team = await teamWithOutage()
    const both = { commands: [...WRONG.commands, '/slo write for=postmortem incident=1'] }

    expect((await team.ask('do the usual for both', [both, {}, DRAFT], LEADS)).text).toContain("I've left out a text")
  })

  test("names an outage of the same time that the postmortem doesn't cover, and offers to join them", async () => {
    const team = await teamWithOutage()
    await team.say('/slo set search 99.9 30d')
    await team.say('/slo log search 14:02-14:12', { thread: 'other' })
    team.model.says(DRAFT)
    const got = await team.say('/slo write postmortem', T)

    expect(got.text).toContain("It isn't the postmortem for #2 on search")
    expect((await team.press(got, 'Join them')).text).toMatch(/review/)
  })

  test('gets the cause and the open actions of the outage that it repeats, and of no other', async () => {
    const team = await teamWithOutage()
    await team.say('/slo note cause: the quokka pool ran dry', T)
    await team.say('/slo note action: enlarge the quokka pool', T)
    await team.say('/slo log checkout 15:00-15:05', { thread: 'second' })
    await team.say('/slo note cause: a wombat', { thread: 'second' })
    await team.say('/slo log checkout 16:00-16:05', { thread: 'third' })
    await team.say('/slo edit 3 repeats=1', { thread: 'third' })
    team.model.says(DRAFT)
    await team.say('/slo write postmortem', { thread: 'third' })

    expect(lastResult(team)).toMatch(/quokka pool ran dry.*enlarge the quokka pool/s)
    expect(lastResult(team)).not.toContain('wombat')
  })
})

describe('a change that waits for Yes', () => {
  const MOVE = '/slo line incident=1 line="action 1" due=2027-05-20'
  async function teamWithAction() {
    const team = await teamWithOutage()
    await team.say(`/slo note kind=action text="add an alert" owner=${mention('mia')} due=2027-05-07`, T)
    return team
  }

  test('takes one request if that is all, and the model hears of it until it has its Yes', async () => {
    const team = await teamWithAction()
    const asked = await team.ask('push that back', [{ commands: [MOVE], text: '-' }])
    const requests = team.model.requests.length
    const before = await team.ask('what is late?', [NOTED], LEADS)
    await team.press(asked, 'Yes')
    const after = await team.ask('what is late?', [NOTED], LEADS)

    expect([requests, asked.text]).toEqual([1, expect.stringMatching(/^Should I/)])
    expect(before.sent).toContain('moving it to Thu 2027-05-20 was asked for and has had no Yes')
    expect(after.sent).not.toContain('has had no Yes')
  })

  test('still goes back to the model beside one that fails', async () => {
    const team = await teamWithAction()
    await team.ask('push that back', [{ commands: [MOVE, '/slo remove 9'], text: '-' }, NOTED])

    expect(lastResult(team)).toContain('Not run.')
  })
})

describe("the model's figures", () => {
  async function sentFor(message: string, told: object): Promise<string> {
    const team = await openTalkingTeam('questions')
    team.model.reads(finding('checkout', { phases: [told] }))
    await team.talk(message)
    return (await team.askThere('how bad was it?')).sent
  }

  test('have a stated range at its high end', async () => {
    const told = { start: '2027-05-06', end: '40m..90m', share: '2%..20%' }
    const sent = await sentFor('checkout had trouble today for 40-90 minutes, 2-20% of requests failed', told)

    expect(sent).toContain('90 minutes × 20% = about 18 minutes')
  })

  test("say when a policy's minimum is left again", async () => {
    const team = await teamWithOutage()
    await team.say('/slo edit 1 end=15:10', T)
    await team.say('/slo policy min=25')

    expect((await team.ask('when can we ship again?', [NOTED])).sent).toMatch(
      /25% that a deploy needs again on 5 Jun/,
    )
  })
})
