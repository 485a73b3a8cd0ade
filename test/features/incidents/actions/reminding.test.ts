// A reminder reaches each owner once and names its outage, whether it's due or a member sends it.

import { describe, expect, test } from 'vitest'
import { mention } from '../../../../src/lib/format/mentions.ts'
import { running } from '../../../support/scripted-model.ts'
import { GUEST, type Team, type Who } from '../../../support/team.ts'
import { failPosts, LEADS, openWithPeople, openWithPeopleAndModel, SECRET, takeReminders } from './people.ts'

/** From Thursday 17:00 to Friday 10:00. */
const UNTIL_DUE = 17 * 60

/** By default it's so long overdue that no reminder goes out by itself. */
const add = ({ say }: Team, text: string, owner: string, who?: Who, due = '2027-03-01') =>
  say(`/slo note incident=1 kind=action text="${text}" owner="${owner}" due=${due}`, who)

const addDue = (team: Team, owner: string, who?: Who) => add(team, 'add a probe', owner, who, '2027-05-07')

describe('a reminder that is due', () => {
  test('pings two owners in one post, and names the outage', async () => {
    const team = await openWithPeople()
    await team.say('/slo note #1 title: Bad config push')
    await addDue(team, 'Kai and Zoe')
    await team.wait(UNTIL_DUE)

    expect(takeReminders(team)).toEqual([
      {
        place: 'team',
        pings: ['kai', 'zoe'],
        text: expect.stringContaining('#1 is the outage of checkout yesterday, “Bad config push”.'),
      },
    ])
  })

  test("leaves out a title that its readers can't read", async () => {
    const team = await openWithPeople()
    await team.say('/slo note #1 title: Leaked zebra keys', SECRET)
    await addDue(team, 'Kai')
    await team.wait(UNTIL_DUE)

    expect(takeReminders(team)).toMatchObject([{ text: expect.not.stringContaining('zebra') }])
  })

  test("doesn't name another channel's outage beside guests", async () => {
    const team = await openWithPeople()
    await addDue(team, 'Kai', LEADS)
    team.poster.hasGuests = async () => true
    await team.wait(UNTIL_DUE)

    expect(takeReminders(team)).toMatchObject([{ place: 'leads', text: expect.not.stringMatching(/checkout|#1/) }])
  })

  test('goes to each owner directly once the channel is archived, and to neither twice if one has to wait', async () => {
    const team = await openWithPeople()
    await addDue(team, 'Kai and Zoe')
    failPosts(team, 'team', 'refused')
    const heal = failPosts(team, '@zoe', 'later')
    await team.wait(UNTIL_DUE)
    heal()
    await team.wait(1)
    await team.wait(1)

    expect(takeReminders(team).map(({ place }) => place)).toEqual(['@kai', '@zoe'])
  })

  test("of an action that a private channel has shared reaches an owner outside, without what it hasn't", async () => {
    const team = await openWithPeople()
    const inThread = { ...SECRET, thread: 'S' }
    await addDue(team, 'Kai', inThread)
    const asked = await team.press(await team.say('/slo review 1', inThread), 'Share with the workspace')
    if (asked.buttons.some(({ label }) => label === 'Yes')) await team.press(asked, 'Yes')
    await team.say('/slo note #1 title: Leaked zebra keys', inThread)
    await team.wait(UNTIL_DUE)

    expect(takeReminders(team)).toEqual([
      { place: '@kai', pings: ['kai'], text: expect.not.stringContaining('zebra') },
    ])
  })
})

describe('/slo remind', () => {
  test("sends each where it belongs, and says which couldn't go and why", async () => {
    const team = await openWithPeople()
    await add(team, 'add a probe', 'Kai and Yuki')
    await add(team, 'fix the alert', 'nobody')
    await add(team, 'write the runbook', 'Zoe', { place: 'quiet' })
    await add(team, 'not yet due', 'Zoe', {}, '2027-06-01')
    await add(team, 'rotate the zebra keys', 'Ben', SECRET)
    await team.say('/slo reminders off', { place: 'quiet' })
    const { text, answer } = await team.say('/slo remind', LEADS)

    expect(takeReminders(team)).toEqual([
      { place: 'team', pings: ['kai'], text: expect.stringContaining('@mia has asked') },
    ])
    expect(text).toMatch(/^Sent 1 reminder for 3 overdue actions/)
    expect(answer.unsent).toEqual([
      { incident: 1, action: 2, why: 'no-owner' },
      { incident: 1, action: 1, owner: 'Yuki', why: 'only-name' },
      { incident: 1, action: 3, why: 'off' },
    ])
  })

  test("keeps to the filter of its button's list", async () => {
    const team = await openWithPeople()
    await add(team, 'add a probe', 'Kai')
    await add(team, 'fix the alert', 'Zoe')
    await team.press(await team.say('/slo actions about=alert', LEADS), 'Remind the owners')

    expect(takeReminders(team)).toMatchObject([{ pings: ['zoe'] }])
  })

  test.each([
    ['/slo remind Kai', ['kai']],
    ['/slo remind me', ['mia']],
    ['/slo remind me tomorrow', []],
    ['/slo remind the owners now', ['kai', 'mia']],
    ['/slo actions remind', ['kai', 'mia']],
  ])('%s pings %j', async (line, people) => {
    const team = await openWithPeople()
    await add(team, 'add a probe', 'Kai')
    await add(team, 'fix the alert', 'Mia')
    await team.say(line, LEADS)

    expect(takeReminders(team).flatMap(({ pings }) => pings)).toEqual(people)
  })

  test('pings once for presses at the same time, and again the next day', async () => {
    const team = await openWithPeople()
    await add(team, 'add a probe', 'Kai')
    const listed = await team.say('/slo actions', LEADS)
    await Promise.all(['mia', 'zoe', 'li'].map((person) => team.press(listed, 'Remind the owners', { person })))
    await team.wait(8 * 60)

    expect((await team.say('/slo remind')).answer).toMatchObject({ sent: 0, unsent: [{ why: 'reminded' }] })
    expect(takeReminders(team)).toHaveLength(1)
    await team.wait(16 * 60)
    expect((await team.say('/slo remind')).answer.sent).toBe(1)
  })

  test('sends one person five a day, whoever asks', async () => {
    const team = await openWithPeople()
    for (const letter of 'abcdefg') await add(team, `fix alert ${letter}`, 'Kai')
    const { answer } = await team.say('/slo remind')
    await team.say('/slo remind', { ...LEADS, person: 'zoe' })

    expect(answer).toMatchObject({ sent: 5, unsent: [{ why: 'too-many' }, { why: 'too-many' }] })
    expect(takeReminders(team)).toHaveLength(5)
  })

  test("offers to send what the platform didn't take", async () => {
    const team = await openWithPeople()
    await add(team, 'add a probe', 'Kai')
    const heal = failPosts(team, 'team', 'later')
    const first = await team.say('/slo remind')
    heal()

    expect(first.answer.sent).toBe(0)
    expect((await team.press(first, 'Send the rest')).answer.sent).toBe(1)
  })

  test('answers a member alone beside guests, and has no Share that would send more', async () => {
    const team = await openWithPeople()
    await add(team, 'add a probe', 'nobody')
    const { to, buttons } = await team.say('/slo remind', { ...LEADS, hasGuests: async () => true })

    expect(to).toBe('asker')
    expect(buttons.map(({ label }) => label)).not.toContain('Share')
  })

  test('sends twenty at once, and the rest with another press', async () => {
    const team = await openWithPeople()
    const owners = Array.from({ length: 21 }, (_, n) => mention(`person${n}`))
    for (const owner of owners) await add(team, 'add a probe', owner)
    const first = await team.say('/slo remind')

    expect([first.answer.sent, (await team.press(first, 'Send the rest')).answer.sent]).toEqual([20, 1])
    expect(takeReminders(team)).toHaveLength(21)
  })

  test("isn't for guests", async () => {
    const team = await openWithPeople()
    await add(team, 'add a probe', 'Kai')
    const pressed = await team.press(await team.say('/slo actions'), 'Remind the owners', GUEST)

    expect(pressed.text).toContain('Only a member')
    expect((await team.say('/slo actions', GUEST)).buttons.map(({ label }) => label)).not.toContain(
      'Remind the owners',
    )
    expect(takeReminders(team)).toEqual([])
  })

  test('waits for a Yes if the assistant offers it', async () => {
    const team = await openWithPeopleAndModel()
    await add(team, 'add a probe', 'Kai')
    const offered = await team.ask('can you chase the late ones', running('/slo remind'), LEADS)

    expect(takeReminders(team)).toEqual([])
    await team.press(offered, 'Yes')
    expect(takeReminders(team)).toMatchObject([{ pings: ['kai'] }])
  })
})
