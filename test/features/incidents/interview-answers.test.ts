// An answer to a review's question is read whole or asked for again, and Nines doesn't ask for what it was told.
// @module-tag guessing

import { describe, expect, test } from 'vitest'
import { openTeam } from '../../support/team.ts'

/** A thread after these messages. It's 17:00 UTC on Thursday 6 May 2027. */
async function threadAfter(...messages: string[]) {
  const team = await openTeam()
  await team.say('/slo set wallet 99.9 30d')
  const replies = []
  for (const message of messages) replies.push(await team.say(message, { thread: 't' }))
  const reply = replies.at(-1) as (typeof replies)[number]
  const { lines = [] } = (await team.say('/slo review card', { thread: 't' })).answer
  return { team, reply, actions: lines.filter(({ kind }: { kind: string }) => kind === 'action') }
}

const TO_CAUSE = ['wallet was down yesterday 14:00-14:30 for 40% of users']
const TO_ACTIONS = [...TO_CAUSE, 'dns', 'we changed the record back', '14:10']

describe('a share', () => {
  const REPORT = 'wallet was down yesterday 14:00-14:30'

  test('beside a denial of "all" is the share', async () => {
    const { reply } = await threadAfter(
      REPORT,
      'Oh dear, not all of them, maybe a fifth? The others were totally fine.',
    )

    expect(reply.text).toContain('20%')
  })

  test.for([
    'not everybody, the rest were completely fine',
    'yes, but not all',
    'yeah, most',
    'only the app. the website was totally fine',
  ])('is asked for again after “%s”', async (answer) => {
    const { reply } = await threadAfter(REPORT, answer)

    expect(reply.text).toContain('what share of them?')
  })

  test('is asked for if the report denies that it hit everybody', async () => {
    const { reply } = await threadAfter(`${REPORT}, though not for everybody`)

    expect(reply.text).toMatch(/what share/i)
  })

  test('is everybody if nothing limits that', async () => {
    const { reply } = await threadAfter(REPORT, "all of them, people couldn't pay at all")

    expect(reply.text).not.toMatch(/what share/i)
  })
})

describe("an action's owner and day", () => {
  test.for([
    ['Ines is to prepare a summary by 15 May', 'Ines'],
    ["Dev's going to add disk alerts by 15 May", 'Dev'],
    ['move the zone into Terraform: Ines, May 15', 'Ines'],
    ['add a synthetic check: me, May 15', expect.stringContaining('@')],
    ['add an expiry alert. me. may 15', expect.stringContaining('@')],
    ['I shall update the policy no later than 15 May.', expect.stringContaining('@')],
  ])('are taken from “%s”', async ([answer, owner]) => {
    const { actions } = await threadAfter(...TO_ACTIONS, answer)

    expect(actions).toMatchObject([{ owner, due: '2027-05-15' }])
  })

  test.for(['Goal is to halve the timeout', 'upgrade the client: Lodash'])('“%s” has no owner', async (answer) => {
    expect((await threadAfter(...TO_ACTIONS, answer)).actions[0]).not.toHaveProperty('owner')
  })

  test.for([
    ["I'll test failover within a week", 'Thu 13 May', { due: '2027-05-13' }],
    ['add a canary, ideally with Ines', 'Ines', { owner: 'Ines' }],
  ] as const)('are on the first button if “%s” leaves them in doubt', async ([answer, label, saved]) => {
    const { team, reply } = await threadAfter(...TO_ACTIONS, answer)
    expect(reply.buttons[0]?.label).toBe(label)

    expect((await team.press(reply, label)).answer.lines).toMatchObject([saved])
  })

  test.for([
    ['Ines will be responsible for that.', { owner: 'Ines' }],
    ['Ines is going to look after it, by Monday', { owner: 'Ines', due: '2027-05-10' }],
    ['By 15 May, as I said.', { due: '2027-05-15' }],
  ] as const)('are the answer in “%s”, and no new action', async ([answer, saved]) => {
    expect((await threadAfter(...TO_ACTIONS, 'add an expiry alert', answer)).actions).toMatchObject([saved])
  })

  test.for(['Ines will write a runbook for it', "Ines can't take that"])("aren't in “%s”", async (answer) => {
    expect((await threadAfter(...TO_ACTIONS, 'add an expiry alert', answer)).actions[0]).not.toHaveProperty('owner')
  })

  test.for([
    ['a week from today', '2027-05-13'],
    ['a week on Monday', '2027-05-17'],
  ] as const)('“%s” is read whole, even if the action has one of its words', async ([day, due]) => {
    const { actions } = await threadAfter(...TO_ACTIONS, "I'll test failover within a week", day)

    expect(actions).toMatchObject([{ due }])
  })

  test.for(['the Friday after next', 'after Monday'])('“%s” is asked for again', async (day) => {
    const { reply, actions } = await threadAfter(...TO_ACTIONS, "I'll test failover within a week", day)

    expect(reply.text).toContain('I need one day')
    expect(actions[0]).not.toHaveProperty('due')
  })
})

test('"p.m." at the end of a clause needs no question', async () => {
  const { reply } = await threadAfter(
    'time to do the retro',
    'tuesday',
    'It began at 1:00 p.m. and was over at 3:30 p.m.',
  )

  expect(reply.text).toContain('4 May 13:00')
  expect(reply.text).not.toContain('am or pm')
})

test.for([
  ['Typical, right?', false],
  ['Who would have thought?', false],
  ['Who approved the change?', true],
] as const)('after an answer, “%s” is looked up: %s', async ([question, isLookedUp]) => {
  const { reply } = await threadAfter(...TO_CAUSE, `It turns out a cron job filled up the disks. ${question}`)

  expect(reply.text).toContain('cause 1')
  expect(reply.text.includes("can't find")).toBe(isLookedUp)
})

test('"a bit of a day" is no length', async () => {
  const { reply } = await threadAfter(
    'We had a bit of a day yesterday, wallet went wonky at half past six in the evening.',
    'yes',
  )

  expect(reply.text).toContain('an unknown length, yesterday')
})

describe('a correction', () => {
  const DETECTED = 'wallet was down for everybody today 11:42 to 12:09, detected at 11:48'

  test.for([
    'One correction: I have found the first page, and it was at 11:43, so detection was 11:43, not 11:48.',
    'No. The end stays at 12:09. It was detected at 11:43.',
    'actually we were paged at 11:43',
  ])('of the detection is offered for no edge of the outage: “%s”', async (correction) => {
    const { reply } = await threadAfter(DETECTED, correction)

    expect(reply.text).toMatch(/^Detected today 11:43/)
    expect(reply.text).not.toContain('→')
  })

  test("of an entry's kind moves that entry, and is none itself", async () => {
    const { team, reply } = await threadAfter(...TO_CAUSE, 'we rotated the certificate', 'no that was the fix')
    await team.press(reply, 'Yes')
    const { lines } = (await team.say('/slo review card', { thread: 't' })).answer

    expect(lines).toMatchObject([{ kind: 'fix', text: 'we rotated the certificate' }])
  })

  test('with times that Nines cannot read opens the form', async () => {
    const report = 'wallet was down for everybody on Monday from 8:00'
    const { reply } = await threadAfter(report, 'Sorry, my mistake. Start was 6.00 UTC and end 6.52 UTC.')

    expect(reply.text).toContain('The form has all of the review.')
  })
})

describe("an outage's times", () => {
  test('are taken from an unsure answer', async () => {
    const { team, reply } = await threadAfter('wallet was down on Sunday')
    await team.press(reply, 'Yes')

    expect((await team.say('I think it was 14:14 to 15:38 UTC?', { thread: 't' })).text).toContain(
      '84 minutes, 2 May 14:14',
    )
  })

  test('stay on the day that “last night” was corrected to', async () => {
    const { team, reply } = await threadAfter(
      "wallet had a problem last night, images weren't loading? What do you need?",
    )
    await team.press(reply, 'Yes')
    await team.say('it was today', { thread: 't' })

    expect((await team.say('02:14 to 03:38', { thread: 't' })).text).toContain('84 minutes, today 02:14')
  })

  test("aren't doubted for the days on which its actions are due", async () => {
    const { reply } = await threadAfter(
      [
        'Incident review: wallet, 6 May 2027',
        'TIMELINE (UTC)\n- Start: 11:42\n- Detected: 11:48\n- Resolved: 12:09',
        'IMPACT\n- 50% of requests failed',
        'ACTIONS\n- Put the configuration under Ansible (Ruth, 31 May)\n- Add a check to the runbook (Ruth, 10 May)',
      ].join('\n\n'),
    )

    expect(reply.text).toContain('What caused it?')
    expect(reply.text).not.toMatch(/Should “31 May”|Which day/)
  })
})
