// A team's two outages in a fortnight through Bolt and discord.js: one is logged with a press, and the other waits for its reminder.

import { describe, expect, test } from 'vitest'
import type { Seen } from '../../adapters/contract.ts'
import { calls, type Script, wrote } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'
import { at, labelsOf, openTeam, picks, setClock, type Team, textOf } from './calendar.ts'
import { type Channel, PLATFORMS } from './channels.ts'

const CAUSE = 'v412 dropped the db pool size from 50 to 5'
const ACTION = 'add an alert on db pool saturation'
const FIRST = '2027-05-03 14:03-14:31 40%'
const WITH_RELAPSE = `${FIRST}; 2027-05-03 15:05-15:15 100%`
const SECOND = '2027-05-14 10:00-10:40 100%'
const COST = 'what did that cost us?'

const DRAFT = [calls('slo write for=postmortem'), wrote('# Checkout\n\nThe pool was too small.')]

/** Has the model find these phases in the talk. Returns its other replies to a question about their cost. */
function counts({ model }: Team, phases: string): Script[] {
  model.reads(finds({ outages: [phases] }))
  return [calls('slo measure what=cost'), wrote('I have counted it.')]
}

/** Resolves to the thread of the talk. */
async function firstOutage(team: Team, channel: Channel): Promise<string> {
  const thread = await team.write(channel, at('05-03 14:10'), 'checkout 5xx since 14:03, about 40% of requests failing')
  await team.write(channel, at('05-03 14:22'), `cause: ${CAUSE}`, thread)
  await team.write(channel, at('05-03 14:33'), 'error rate back to normal as of 14:31', thread)
  setClock('05-03 14:40')
  return thread
}

describe.each(PLATFORMS)('on %s', (platform) => {
  describe.each([
    ['with a model', true],
    ['without a model', false],
  ])('%s', (_, hasModel) => {
    async function log(team: Team, answer: Seen[]): Promise<Seen[]> {
      team.model.reads(picks({ cause: CAUSE }))
      return team.press(answer, /^Log 14:03–14:31, 40% (?:on|and share with) /)
    }

    test.each(['inc-2027-05-03-checkout', 'inc-checkout'])('a fortnight that begins in #%s', async (name) => {
      await using team = await openTeam(platform, { hasModel, name })
      const typed = async (line: string): Promise<string> => textOf(await team.ask('team', line))
      const thread = await firstOutage(team, 'incident')
      const cost = await team.ask('incident', COST, thread, ...counts(team, FIRST))
      expect(textOf(cost)).not.toContain('99.9%')
      // A guess has no size, and 11.2 minutes fit the budget.
      expect(await team.gate()).toBe(hasModel ? 200 : 409)

      const slos = await team.press(cost, "Use my team's SLO")
      expect(slos).toMatchObject([{ to: 'asker', text: expect.stringContaining('Every channel') }])
      const opened = await team.press(slos, /^checkout \(#/)
      expect(opened.filter(({ text }) => text.includes('is now open')).map(team.whereIs)).toEqual(['team'])
      expect(await typed('/slo incidents')).toMatch(/^(?!.*v412).*U1 on checkout/s)

      const receipt = await log(team, hasModel ? opened : await team.ask('incident', COST, thread))
      expect(textOf(receipt)).toMatch(/Logged #1/)
      expect(textOf(receipt)).toContain("can read this review's lines")
      expect(await typed('/slo review incident=1')).toContain(CAUSE)
      expect(await team.gate()).toBe(200)

      await team.write(
        'incident',
        at('05-03 15:07'),
        'checkout is down again since 15:05, all requests failing',
        thread,
      )
      setClock('05-03 15:10')
      team.model.reads(finds({ outages: [`${FIRST}; 15:05-running 100%`] }))
      const during = await team.ask('incident', 'can we deploy?', thread, calls('slo deploy'), wrote('Go ahead.'))
      expect(textOf(during)).toMatch(hasModel ? /Hold releases/ : /^(?:No|That depends)/)
      expect(await team.gate()).toBe(409)

      await team.write('incident', at('05-03 15:17'), 'back up at 15:15', thread)
      setClock('05-03 15:20')
      const relapse = await team.ask('incident', COST, thread, ...counts(team, WITH_RELAPSE))
      team.model.reads(picks({}))
      if (hasModel) await team.press(relapse, /^Update to 14:03–14:31, 40%; 15:05–15:15, 100%/)
      else await team.fill((await team.press(relapse, 'Change'))[0], { phases: WITH_RELAPSE })
      expect(await typed('/slo deploy')).toMatch(/^Yes.*21 spent/s)
      expect(await team.gate()).toBe(200)

      setClock('05-04 09:00')
      expect(textOf(await team.tick())).not.toContain('Should I log')
      const retro = await team.write('incident', at('05-04 10:00'), "Retro for yesterday's checkout outage")
      await team.write('incident', at('05-04 10:06'), `action: ${ACTION}`, retro)
      setClock('05-04 10:30')
      team.model.reads(finds({ about: 'o1' }))
      const draft = await team.ask('incident', 'write the postmortem', retro, ...DRAFT)
      team.model.reads(picks({ action: ACTION }))
      await team.press(draft, "Add the thread's lines")
      expect(await typed('/slo actions')).toContain(ACTION)

      const second = await team.write('team', at('05-14 10:05'), 'checkout is down since 10:00, all requests failing')
      await team.write('team', at('05-14 10:42'), 'checkout recovered at 10:40', second)
      setClock('05-14 11:00')
      // Only what was counted or told gets a reminder.
      await team.ask(
        'team',
        hasModel ? COST : 'checkout was down from 10:00 to 10:40 today, all requests failed',
        second,
        ...counts(team, SECOND),
      )
      expect(await team.gate()).toBe(409)

      async function remindersAt(time: string): Promise<Seen[]> {
        setClock(time)
        return (await team.tick()).filter(({ text }) => text.includes('Should I log this outage?'))
      }
      for (const time of ['05-15 09:00', '05-17 08:58']) expect(await remindersAt(time)).toEqual([])
      const reminder = await remindersAt('05-17 09:00')
      expect(reminder.map(team.whereIs)).toEqual([second])
      expect(labelsOf(reminder)).toEqual([expect.stringMatching(/^Log .*10:00–10:40, 100%$/), "Don't count it"])
      expect(await team.gate()).toBe(409)
      for (const time of ['05-17 09:01', '05-18 09:00', '06-21 09:00']) expect(await remindersAt(time)).toEqual([])

      expect(await typed('/slo report last month')).toMatch(
        /checkout missed its target.*1 unconfirmed outage from chat/s,
      )
      expect(JSON.stringify(team.payloads())).toContain('61.2 of 44.6 minutes')
      team.model.reads(picks({}))
      expect(textOf(await team.press(reminder, /^Log /))).toContain('Logged #2')
      await team.press(reminder, /^Log /)
      expect(await typed('/slo report last month')).toMatch(
        /^(?!.*(?:nconfirmed|#3)).*checkout missed its target.*2 incidents logged \(78 minutes/s,
      )
      expect(await team.gate()).toBe(200)
      expect(JSON.stringify(team.payloads()).match(/<!|[\ue000-\uf8ff]|\b(?:undefined|NaN)\b/g)).toBeNull()
    })

    test.each([false, true])(
      "a private channel's outage stays there until it's logged, and its lines even then (open SLO: %s)",
      async (isOpen) => {
        await using team = await openTeam(platform, { hasModel, isOpen, isPrivate: true })
        const thread = await firstOutage(team, 'incident')
        async function seenByTeam(...more: string[]): Promise<string> {
          const before = team.payloads().length
          for (const line of ['deploy', 'incidents', 'report this month', 'similar db pool', ...more])
            await team.ask('team', `/slo ${line}`)
          await team.ask('team', '/slo ask question="what went wrong lately?"', undefined, wrote('Not much.'))
          return JSON.stringify([team.payloads().slice(before), team.model.requests.map((turns) => turns.slice(1))])
        }
        const cost = await team.ask('incident', COST, thread, ...counts(team, FIRST))
        expect((await seenByTeam()).match(/v412|14:03|28 min|another channel|inc-2027/g)).toBeNull()
        expect(await team.gate()).toBe(200)

        if (!isOpen) await team.press(await team.press(cost, "Use my team's SLO"), /^checkout/)
        const again = await team.ask('incident', COST, thread, ...counts(team, FIRST))
        expect(labelsOf(again).join()).not.toContain('share with')
        await log(team, again)
        await team.ask('incident', `/slo note kind=action text="${ACTION}"`, thread)
        expect(textOf(await team.ask('incident', '/slo review', thread))).toMatch(/v412.*saturation/s)
        const after = await seenByTeam('review incident=1', 'actions')
        expect(after).toContain('14:03')
        expect(after.match(/v412|saturation|inc-2027/g)).toBeNull()
      },
    )

    test('one Undo takes back the logging and the shared lines, and the outage still counts', async () => {
      await using team = await openTeam(platform, { hasModel, isOpen: true })
      const thread = await firstOutage(team, 'incident')
      const receipt = await log(team, await team.ask('incident', COST, thread, ...counts(team, FIRST)))
      await team.press(
        receipt.filter((each) => team.whereIs(each) !== 'team'),
        'Undo',
      )

      expect(textOf(await team.ask('team', '/slo incidents'))).toMatch(
        /^One incident.*\nU1 on checkout: 28 minutes[^–]*$/,
      )
      expect(textOf(await team.ask('team', '/slo similar db pool'))).not.toContain('v412')
    })

    test("Use my team's SLO doesn't list a private channel's, even to its member", async () => {
      await using team = await openTeam(platform, { hasModel, home: 'incident', name: 'secret', isPrivate: true })
      const cost = await team.ask('team', COST, await firstOutage(team, 'team'), ...counts(team, FIRST))

      expect(await team.press(cost, "Use my team's SLO")).toMatchObject([
        { to: 'asker', text: expect.stringMatching(/^I found no SLO/), buttons: [] },
      ])
    })

    test("logging on a private channel's open SLO doesn't name that channel", async () => {
      await using team = await openTeam(platform, {
        hasModel,
        home: 'incident',
        name: 'zebra',
        isPrivate: true,
        isOpen: true,
      })
      const cost = await team.ask('team', COST, await firstOutage(team, 'team'), ...counts(team, FIRST))

      expect(textOf(await log(team, cost))).toContain('Everybody in checkout’s channel')
      expect(JSON.stringify(team.payloads())).not.toContain('zebra')
    })
  })

  test.each(['unconfirmed', 'logged'])('a retro reads the thread of its %s outage', async (state) => {
    await using team = await openTeam(platform, { hasModel: true })
    const cost = await team.ask('team', COST, await firstOutage(team, 'team'), ...counts(team, FIRST))
    team.model.reads(picks({}))
    if (state === 'logged') await team.press(cost, /^Log /)
    const retro = await team.write('team', at('05-04 10:00'), "Retro for yesterday's checkout outage")
    setClock('05-04 10:30')
    await team.tick()
    team.model.reads(finds({ about: 'o1' }))
    await team.ask('team', 'write the postmortem', retro, ...DRAFT)

    expect(team.model.requests.at(-1)?.join().includes(CAUSE)).toBe(true)
  })

  test("a correction doesn't promise that shared lines stay in their channel", async () => {
    await using team = await openTeam(platform, { isOpen: true })
    const thread = await firstOutage(team, 'incident')
    await team.press(await team.ask('incident', COST, thread), /and share with/)
    const corrected = textOf(await team.ask('incident', '/slo edit end=14:35', thread))

    expect(corrected).toContain('Corrected #1')
    expect(corrected).not.toContain('stay in here')
  })

  test('the Log… form is acknowledged within 3 seconds while the model is still reading', async () => {
    await using team = await openTeam(platform, { hasModel: true })
    const thread = await firstOutage(team, 'team')
    const [form] = await team.press(
      await team.ask('team', COST, thread, ...counts(team, '2027-05-03 14:03-14:31')),
      'Log…',
    )
    const { promise, resolve } = Promise.withResolvers<void>()
    team.model.reads((turns) => promise.then(() => picks({ cause: CAUSE })(turns)))
    const before = team.payloads().length
    const filled = team.fill(form, { phases: FIRST })
    const acknowledgement = platform === 'Slack' ? { response_action: 'update' } : { type: expect.toBeOneOf([5, 6]) }
    try {
      await expect
        .poll(() => team.payloads().slice(before), { timeout: 3000 })
        .toContainEqual(expect.objectContaining(acknowledgement))
    } finally {
      resolve()
    }

    const inThread = (await filled).filter((each) => each.to === 'place' && team.whereIs(each) === thread)
    expect(textOf(inThread)).toMatch(/Logged #1.*v412/s)
  })
})
