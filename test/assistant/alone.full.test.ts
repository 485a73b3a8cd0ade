// A model's answer stands alone: Nines adds no word that people need not read, and sends the model nothing that it doesn't need.

import { describe, expect, test } from 'vitest'
import { openTeamWithModel, running } from '../support/scripted-model.ts'
import { GUEST } from '../support/team.ts'
import { finding, openTalkingTeam, phase } from './talking.ts'

const T = { thread: 'T' }
const ONLY_THE_ANSWER = /^Noted\.\s+A language model wrote this answer\.\s*$/
const OUTAGE = { phases: [phase('14:00', '14:10')] }
const LESSON = { kind: 'badly', text: 'the quokka alert went to nobody' }

describe('what a reading has saved', () => {
  test('adds no sentence for an outage that the asker tells of, and a button takes it back', async () => {
    const team = await openTalkingTeam('questions')
    team.model.reads(finding('was down', OUTAGE))
    const got = await team.askThere('checkout was down 14:00-14:10. how bad is that?')

    expect(got.text).toMatch(ONLY_THE_ANSWER)
    await team.press(got, 'Undo the new outage #1')
    expect(await team.incidents()).toEqual([])
  })

  test('is said in words if the model has none', async () => {
    const team = await openTalkingTeam('questions')
    team.model.reads(finding('was down', OUTAGE))

    expect((await team.ask('checkout was down 14:00-14:10', [{}], team.inThread())).text).toContain('outage as #1')
  })

  test("adds no sentence for a line from people's talk, but shows one that Nines is told", async () => {
    const team = await openTalkingTeam('questions')
    await team.say('/slo log checkout 14:00-14:10', team.inThread())
    team.model.reads(finding('quokka', OUTAGE, LESSON))
    await team.talk(LESSON.text)
    const asked = await team.askThere('what would you change')
    team.model.reads(finding('wombat', OUTAGE, { kind: 'action', text: 'fix the wombat alert' }))
    const told = await team.askThere('somebody has to fix the wombat alert')

    expect(asked.text).toMatch(ONLY_THE_ANSWER)
    expect(asked.labels).toEqual(['Undo the note I took'])
    expect(told.text).toMatch(/Added #1, action 1: fix the wombat alert/)
  })
})

describe('a change that fails', () => {
  async function reply(command: string): Promise<string> {
    const team = await openTeamWithModel()
    await team.say('/slo log checkout 14:00-14:10', T)
    return (await team.ask('please see to that', [{ commands: [command] }, { text: 'Noted.' }])).text
  }

  test('adds nothing if the record is already as wanted', async () => {
    expect(await reply('/slo confirm 1')).toMatch(ONLY_THE_ANSWER)
  })

  test.each(['/slo edit 7 severity=SEV1', '/slo edit 1 colour=blue', '/slo remove 9'])(
    'is told with its reason, and without the command: %s',
    async (command) => {
      const text = await reply(command)

      expect(text).toMatch(/A change wasn't saved\. \S/)
      expect(text).not.toContain(command)
    },
  )
})

describe('a closed gate', () => {
  async function ask(message: string, advice: string) {
    const team = await openTeamWithModel()
    await team.say('/slo log checkout 14:00-16:00')
    return team.ask(message, [{ text: 'Noted.', advice }])
  }

  test.each([
    ['Who overrode the freeze?', ''],
    ['has anyone deployed through a freeze? who approved it?', ''],
    ['did the deploy do this', 'hold'],
    ['should we roll back the release?', 'hold'],
    ['roll back the deploy or fix forward?', ''],
  ])('only adds its button to "%s" with the advice "%s"', async (message, advice) => {
    const got = await ask(message, advice)

    expect(got.text).toMatch(ONLY_THE_ANSWER)
    expect(got.labels).toEqual(['Deploy gate: closed'])
  })

  test.each([
    ['can i ship the eta feature today? same consumer, adds 2 more geocoder calls per record', ''],
    ['am I clear for the rollout?', ''],
    ['can we ship the banner?', 'go ahead'],
  ])('comes first on "%s" with the advice "%s"', async (message, advice) => {
    expect((await ask(message, advice)).text).toMatch(/^(No, hold|Hold other) releases/)
  })

  test.each([
    ['¿puede salir el banner hoy?', 'ship'],
    ['what should we look at next', 'ship'],
    ['Who overrode the freeze?', 'go ahead'],
  ])('stands right below the answer to "%s" with the advice "%s"', async (message, advice) => {
    const { text, answer } = await ask(message, advice)

    expect(text).toMatch(/^Noted\.\s+My deploy gate is closed, because the budget is spent\./)
    expect(answer.verdict).toBe('no')
  })

  test('lets the advice to ship only the fix stand, and says that the gate is closed to whoever has asked', async () => {
    const asked = await ask('can we ship the fix and the banner?', 'fix')

    expect(asked.text).toMatch(/^Noted\.\s+My deploy gate is closed, so a fix needs an override\./)
    expect([asked.answer.verdict, asked.labels]).toEqual(['no', expect.arrayContaining(['Override…'])])
    expect((await ask('what should we look at next', 'fix')).text).toMatch(ONLY_THE_ANSWER)
  })
})

test('an answer by a policy that only has words comes first, unless the verdict depends on more', async () => {
  const team = await openTalkingTeam('questions')
  await team.say('/slo policy Releases only freeze in December.')
  const ask = () => team.ask('ok to release tomorrow?', [{ text: 'Yes.', advice: 'ship' }], team.inThread())
  const got = await ask()
  expect([got.text, got.answer.verdict]).toEqual([
    expect.stringMatching(/^Yes\..*reading of your policy/s),
    'depends',
  ])

  team.model.reads(finding('flaky', { phases: [phase('14:00', '16:00', '?')] }))
  await team.talk('checkout was flaky from 14:00 to 16:00')
  expect((await ask()).text).toMatch(/^That depends on #1/)
})

describe('the model', () => {
  test('gets no record with a general question, unless an SLO or a review is at hand', async () => {
    const team = await openTeamWithModel()
    await team.say('/slo log checkout 14:00-14:10', T)
    const sent = async (message: string, thread: string) =>
      (await team.ask(message, [{ text: 'Noted.' }], { thread })).sent.split('THE RECORD')[1]

    expect(await sent("what's a quokka pooler?", 'A')).toMatch(/^\nIt's left out, so look up/)
    expect(await sent("what's a quokka pooler?", 'T')).toContain('43.2 minutes')
    expect(await sent('what should we fix first?', 'B')).toContain('43.2 minutes')
  })

  test('is told how much budget is back by which day, but only on a release', async () => {
    const team = await openTeamWithModel()
    await team.say('/slo log checkout 2027-04-07 10:00-10:20')
    await team.say('/slo log checkout 2027-04-09 10:00-10:30')
    const sent = async (message: string) => (await team.ask(message, [{ text: 'Noted.' }])).sent

    expect(await sent('what should we fix first?')).not.toContain('later release')
    expect(await sent('can we release on Monday?')).toContain(
      '31% from Fri 2027-05-07 10:20, 100% from Sun 2027-05-09',
    )
  })

  test('gets the values of the commands that change something, unless the message only asks', async () => {
    const team = await openTeamWithModel()
    const sent = async (message: string) => (await team.ask(message, [{ text: 'Noted.' }])).sent

    expect(await sent('could you stop the weekly post?')).toContain('/slo weekly mon 09:00 or off')
    expect(await sent('how much did that cost?')).toMatch(/\/slo show name=.*\|weekly\|/)
  })

  test("gets each SLO's uptime with a report", async () => {
    const team = await openTeamWithModel({ NINES_MODEL_CONTEXT: '32000' })
    await team.say('/slo log checkout 2027-04-09 10:00-10:30')
    const { sent } = await team.ask('how was April?', running('/slo report April'))

    expect(sent.split('> /slo report')[1]).toContain('99.93')
  })

  test.each([
    ['is it all pods', 0],
    ['will add a dns probe', 1],
    ['is it down again', 1],
  ])('reads "%s" in an outage\'s thread %i times', async (message, count) => {
    const team = await openTeamWithModel()
    await team.say('/slo log checkout 14:00-14:10', T)
    await team.ask(message, [{ text: 'Noted.' }])

    expect(team.model.readings).toHaveLength(count)
  })

  test("gets another outage's entries for a reading only if the talk could be about them", async () => {
    const team = await openTalkingTeam('questions')
    await team.say('/slo log checkout 14:00-14:10', T)
    for (const line of [
      'lesson: quokkas bite',
      'fix: restarted the wombat',
      'cause: an emu',
      'action: cage the numbat',
    ])
      await team.say(`/slo note ${line}`, T)
    await team.talk('pub? or is the wombat still sulking', { thread: 'U' })
    await team.askThere('so?', team.inThread('U'))

    expect(team.model.readings.join().match(/quokka|restarted|emu|numbat/g)).toEqual(
      expect.arrayContaining(['restarted', 'emu', 'numbat']),
    )
    expect(team.model.readings.join()).not.toContain('quokka')
  })

  test('is told its channel, and whether that is watched', async () => {
    const team = await openTalkingTeam('watch')
    expect((await team.askThere('where are we?')).sent).toContain("this is #team, which Nines doesn't watch")

    await team.say('/slo watch', team.inThread())
    expect((await team.askThere('and now?')).sent).toContain('this is #team, which Nines watches')
  })

  test('is told where a postmortem stands, and what an outage repeats', async () => {
    const team = await openTeamWithModel()
    await team.say('/slo log checkout 10:00-10:30', { thread: 'A' })
    await team.say('/slo log checkout 14:00-14:01', T)
    await team.say('/slo edit 2 repeats=1', T)
    const { sent } = await team.ask('what is still to do?', [{ text: 'Noted.' }])

    expect(sent).toContain('#1 on checkout, postmortem owed')
    expect(sent).toContain('#2 on checkout, repeats #1, no postmortem here')
  })

  test.each([
    ['a public channel', { place: 'leads' }],
    ['a guest', { place: 'books', thread: 'G', ...GUEST }],
  ])("isn't told of a closed channel's draft for %s", async (_, who) => {
    const team = await openTeamWithModel()
    await team.say('/slo log checkout 10:00-10:30', { thread: 'A' })
    await team.say('/slo share off', { place: 'vault' })
    const there = { place: 'vault', thread: 'V' }
    await team.ask(
      'write up #1',
      [{ commands: ['/slo write for=postmortem incident=1'] }, { text: '# It broke' }],
      there,
    )

    expect((await team.ask('is #1 on checkout written up?', [{ text: 'Noted.' }], there)).sent).toContain(
      'only a draft',
    )
    expect((await team.ask('is #1 on checkout written up?', [{ text: 'Noted.' }], who)).sent).not.toContain('a draft')
  })

  test('is told why a deploy may go out although the balance is unknown', async () => {
    const team = await openTalkingTeam('questions')
    team.model.reads(finding('flaky', { phases: [phase('14:00', '14:10', '?')] }))
    await team.talk('checkout was flaky from 14:00 to 14:10')

    expect((await team.askThere('why would that be?')).sent).toContain(
      'yes, since enough is left even if the unconfirmed outages count',
    )
  })

  test('only gets a line beside its message if somebody has reworded it, and always in another thread', async () => {
    const team = await openTalkingTeam('questions')
    await team.say('/slo log checkout 14:00-14:10', team.inThread())
    team.model.reads(finding('quokka', OUTAGE, { kind: 'fix', text: 'restarted the quokka' }))
    await team.talk('I restarted the quokka')

    expect((await team.askThere('what would you change?')).sent).not.toContain('fix 1:')
    expect((await team.askThere('what fixed it?', team.inThread('U'))).sent).toContain('fix 1: restarted the quokka')
    await team.say('/slo line incident=1 line="fix 1" text="restarted the wombat"', team.inThread())
    expect((await team.askThere('what would you change?')).sent).toContain('fix 1: restarted the wombat')
  })

  test('finds the calculators under help, and can look up the setup', async () => {
    const team = await openTeamWithModel({ NINES_MODEL_CONTEXT: '32000' })
    const { sent } = await team.ask('what do we lack?', running('/calc help', '/nines setup'))

    expect(sent).toMatch(/> \/calc help\n.*\/calc sla-credit\|/s)
    expect(sent).toMatch(/> \/nines setup\n.*policy/is)
  })

  test('gets one request for a plain order of the postmortem, and no reading', async () => {
    const team = await openTeamWithModel()
    await team.say('/slo log checkout 14:00-14:10', T)
    const got = await team.ask('draft a postmortem', [{ text: '# Quokkas' }])

    expect(got.answer.draft).toContain('Quokkas')
    expect([team.model.requests.length, team.model.readings.length]).toEqual([1, 0])
  })

  test("that hangs on a message's reading only has an answer's time", {
    tags: 'guessing',
    timeout: 60_000,
  }, async () => {
    const team = await openTeamWithModel({ NINES_MODEL_TIMEOUT: '0.1' })
    team.model.reads(() => new Promise(() => {}))
    const got = await team.ask('we were down 47 minutes today, how much is left of 99.9 over 30 days?', [])

    expect(got.text).toMatch(/over budget by 4 minutes/i)
  })
})
