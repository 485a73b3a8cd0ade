// What a reading stores of an outage's figures, and what it takes to get budget back.

import { describe, expect, test } from 'vitest'
import { firstLine, HOUR, ITS_LINES, ITS_PHASES, model, openTeam } from '../review/unconfirmed/team.ts'
import { calls, type Script, wrote } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'
import { direct } from '../../support/stores.ts'
import { actions, ask, minutes, openRead } from './talk.ts'

describe('a retro', () => {
  test.each([false, true])(
    'corrects an outage whole, and no part of the old one stays (logged: %s)',
    async (isLogged) => {
      const talk = '11:25 Ana checkout lost 40% of requests from 10:40 to 11:20'
      const { team, thread, answer } = await openRead(talk, '10:40-11:20 40%')
      if (isLogged) await thread.log(answer)
      await team.wait(1)
      const retro = team.thread('17:30 Mia retro on this morning: the logs say 10:44 to 11:18, at 45%')
      const corrected = await retro.count({ id: 'o1', phases: '10:44-11:18 45%' })
      expect((await minutes(team))[1]).toBe(15.3)
      await retro.press(corrected, isLogged ? 'Update to 10:44–11:18, 45%' : 'Log 10:44–11:18, 45%')
      expect(await minutes(team)).toEqual([15.3, 15.3, 15.3])
    },
  )

  test("that mentions a warning's time logs no second outage", async () => {
    const { team } = await openRead()
    const retro = team.thread('16:00 Mia retro on the checkout outage\n16:05 Raj the disk warning fired at 1:05pm')
    const answer = await ask(retro, { about: 'o1' })
    expect(answer.row[0]).toBe('Log 14:00–15:00, 100%')
    await retro.log(answer)
    expect(await minutes(team)).toEqual([60, 60, 60])
  })

  test('gets a postmortem from the model if it names its incident, and its lines become open actions', async () => {
    const { team, thread, answer } = await openRead()
    await thread.press(answer, 'Log ')
    await team.wait(1)
    const retro = team.thread("17:10 Mia retro on the checkout outage\n17:12 Raj I'll write a llama test")
    model.reads(finds({ about: 'o1' }))
    const script = [calls('slo write for=postmortem incident=1'), wrote('Checkout was down. A llama test follows.')]
    const draft = await retro.say('write the postmortem for incident 1', ...script)
    expect(draft.text).not.toContain('no language model')
    expect(JSON.stringify(draft.answer)).toContain('A llama test follows')
    await retro.press(draft, "Add the thread's lines", finds({ lines: [{ kind: 'action', from: 'llama' }] }))
    expect(await actions(team)).toContain('llama')
  })
})

test("Log under an unconfirmed outage's postmortem opens its actions", async () => {
  const { team, thread } = await openRead()
  model.reads()
  const script = [calls('slo write for=postmortem'), wrote('Checkout was down. A zebra alert follows.')]
  await thread.log(await thread.say('write the postmortem', ...script))
  expect(await actions(team)).toContain('zebra')
})

test.each(['?', 'checkout'])('"log this one against tracking" only takes a Yes, if it was read on %s', async (slo) => {
  const team = await openTeam()
  await team.aside('/slo set tracking 99.9 30d')
  const thread = team.thread(HOUR)
  await thread.count({ phases: ITS_PHASES, slo })
  await thread.press(await thread.say('log this one against tracking', calls('slo log name=tracking')), 'Yes')
  expect([await minutes(team, 'tracking'), await minutes(team)]).toEqual([
    [60, 60, 60],
    [0, 0, 0],
  ])
})

describe('a question', () => {
  test('takes three requests, and two if there is no new talk', async () => {
    const { thread } = await openRead()
    const count = () => model.requests.length + model.readings.length
    expect(count()).toBe(3)
    expect(model.requests[1]?.join()).toMatch(/139%|16\.8|17 minutes/)
    expect((await thread.count()).row[0]).toBe('Log 14:00–15:00, 100%')
    expect(count()).toBe(2)
    thread.add('15:30 Ana thanks all')
    await thread.count()
    expect(count()).toBe(3)
  })

  test('needs no second try for another spelling of a figure', async () => {
    const team = await openTeam()
    const thread = team.thread('14:09 Raj error ratio 0.58, the box has 2tb free, I will add a check by the 25th')
    const words = '58% failed. The box has 2 TB free, and the check is due on 25 November.'
    expect((await thread.say('what do we know?', calls('slo ask'), wrote(words))).text).toContain(words)
    expect(model.requests).toHaveLength(2)
  })

  test("stores nobody's words, whatever the model returns", async () => {
    const team = await openTeam()
    const thread = team.thread(`${HOUR}\n15:10 Ana SEV2, Quokka led it, and gecko failed too`)
    const outages = [
      { phases: ITS_PHASES, title: 'The okapi push', lead: 'Quokka', severity: 'SEV2' },
      { phases: ITS_PHASES, slo: 'gecko' },
    ]
    await ask(thread, { outages, lines: [{ kind: 'action', from: 'zebra' }] })
    expect(await minutes(team)).toEqual([0, 60, 60])
    expect(await team.dump()).not.toMatch(/okapi|zebra|quokka|gecko/i)
  })

  test.each(['a guest', 'a private thread'])('stores nothing from %s, and still gets its figures', async (who) => {
    const team = await openTeam()
    const thread = team.thread(HOUR, 'shop', who === 'a guest' ? {} : { isPrivateThread: true })
    await (who === 'a guest' ? thread.guest : thread).count()
    expect(model.requests[1]?.join()).toMatch(/139%|16\.8|17 minutes/)
    expect(await minutes(team)).toEqual([0, 0, 0])
    expect(await direct(team.config, 'select 1 from unlogged_incidents')).toEqual([])
  })

  test("takes over a count that 1.9 has stored, and doesn't count both", async () => {
    const team = await openTeam()
    const thread = team.thread(`${HOUR}\n15:30 Mia it ended at 14:50, to be exact`)
    const from = Date.parse('2026-11-20T13:00Z')
    const reported = [{ day: '2026-11-20', from, seconds: 3600, percent: 100 }]
    const subject = { subject: { incidents: [], told: [], slo: 'checkout' }, reported, zone: 'Europe/Berlin' }
    const [listedAt, changedAt] = [from + 3_600_000, from + 3_600_000]
    await (await team.parts.store()).outages.put({
      audience: 'channel',
      ...{ workspace: 'W1', place: 'shop', review: 'of-1.9', thread: thread.id, subject: JSON.stringify(subject) },
      ...{ kind: 'counted', toldBy: 'members', isCounted: 1, isLasting: 1, listedAt, changedAt },
    })
    expect(await minutes(team)).toEqual([0, 60, 60])
    await thread.count('14:00-14:50 100%')
    expect(await minutes(team)).toEqual([0, 50, 50])
    expect(await direct(team.config, 'select kind from outages')).toEqual([{ kind: 'review' }])
  })
})

describe('budget is not given back lightly', () => {
  const SHORTER = { phases: '14:00-14:10 100%', from: '14:10' }

  test.each([
    ['a member', 'Mia it ended at 14:10', 10],
    ['a quote', 'Mia the vendor says "it ended at 14:10"', 60],
    ['a quoted block', 'Mia from the vendor:⏎> it ended at 14:10', 60],
    ['an app', 'Status APP it ended at 14:10', 60],
  ])('an earlier end from %s', async (_, words, worst) => {
    const { team, thread } = await openRead()
    thread.add(`15:30 ${words}`)
    await thread.count({ ...SHORTER, from: '15:30' })
    expect(await minutes(team)).toEqual([0, 10, worst])
  })

  test("a guest's end changes nothing that is stored", async () => {
    const { team, thread } = await openRead()
    thread.add('15:30 Gus it ended at 14:10')
    await thread.count(SHORTER)
    expect(await minutes(team)).toEqual([0, 60, 60])
  })

  test.each([
    ['planned work', { phases: ITS_PHASES, state: 'planned' }],
    ['that same hour outside the window', { phases: '2026-10-10 14:00-15:00 100%' }],
  ])("quoted words can't make it %s", async (_, outage) => {
    const { team, thread } = await openRead()
    thread.add('15:30 Mia the vendor says "that was the planned work of 10 October"')
    await thread.count({ ...outage, from: 'vendor' })
    expect((await minutes(team))[2]).toBeGreaterThanOrEqual(60)
  })

  test("a second reading of the same quote doesn't release the old cost, and Log does", async () => {
    const { team, thread } = await openRead()
    for (const words of ['15:30 Mia the vendor says "it ended at 14:10"', '15:40 Raj thanks']) {
      thread.add(words)
      await thread.count({ phases: '14:00-14:10 100%' })
      expect(await minutes(team)).toEqual([0, 10, 60])
    }
    await thread.log(await thread.count())
    expect(await minutes(team)).toEqual([10, 10, 10])
  })

  test('an outage that a reading has moved to another SLO stays in the worst case', async () => {
    const { team, thread } = await openRead()
    await team.aside('/slo set search 99.9 30d')
    thread.add('15:30 Mia the vendor says "that was search"')
    await thread.count({ phases: ITS_PHASES, slo: 'search' })
    expect([...(await minutes(team)), ...(await minutes(team, 'search'))]).toEqual([0, 0, 60, 0, 60, 60])
  })

  test('a withdrawn outage stays in the worst case until a press', async () => {
    const { team, thread } = await openRead()
    thread.add('15:30 Mia false alarm, that was staging')
    await thread.count({ state: 'withdrawn', from: 'staging' })
    expect(await minutes(team)).toEqual([0, 0, 60])
    const other = team.thread().plain
    await other.press(await other.say('/slo deploy'), 'Yes')
    expect(await minutes(team)).toEqual([0, 0, 0])
  })

  test('a reading restores what it has withdrawn, once', async () => {
    const { team, thread } = await openRead()
    thread.add('15:30 Mia false alarm, that was staging')
    await thread.count({ state: 'withdrawn', from: 'staging' })
    thread.add('15:40 Mia no, production after all')
    await thread.log(await thread.count({ id: 'o1', phases: ITS_PHASES }))
    expect(await minutes(team)).toEqual([60, 60, 60])
  })
})

describe('a share that somebody logs by hand', () => {
  async function openLogged(share: string) {
    const team = await openTeam()
    const thread = team.thread(HOUR)
    await thread.plain.say(`/slo log checkout 14:00-15:00 ${share}`)
    const read = () => thread.count({ id: 'o1', phases: '14:00-15:00 100%' })
    await read()
    return { team, thread, read }
  }

  test("stands, but the worst case has the thread's larger one until somebody says no", async () => {
    const { team, thread, read } = await openLogged('5%')
    expect(await minutes(team)).toEqual([3, 3, 60])
    const other = team.thread().plain
    await other.press(await other.say('/slo deploy'), "Don't count it")
    thread.add('16:30 Raj thanks')
    await read()
    expect(await minutes(team)).toEqual([3, 3, 3])
  })

  test('is settled by any change to it', async () => {
    const { team } = await openLogged('5%')
    await team.aside('/slo edit 1 share=10%')
    expect(await minutes(team)).toEqual([6, 6, 6])
  })
})

test("a list has the update of an outage that isn't logged, as budgets do", async () => {
  const team = await openTeam()
  await team.thread().plain.say('checkout was down today from 14:00 to 14:20, all requests failed')
  await team.wait(1)
  await team
    .thread('17:30 Mia retro: it lasted until 15:00')
    .count({ id: 'o1', phases: '14:00-15:00 100%', from: 'retro' })
  const { text, labels } = await team.aside('/slo incidents')

  expect(await minutes(team)).toEqual([0, 60, 60])
  expect(text).toContain('1 hour, today 14:00 · unconfirmed update')
  expect(text).not.toContain('20 minutes')
  expect(labels).not.toContain('Log it')
})

describe('what the model is told counts unconfirmed outages alike', () => {
  async function askBesideOne(...script: Script[]) {
    const team = await openTeam()
    await team.thread().plain.say('checkout was down today from 09:00 to 09:10, all requests failed')
    const thread = team.thread(HOUR)
    model.reads(finds({ outages: ['14:00-15:00 100%'] }))
    await thread.say('what did this cost?', calls('slo ask'), ...script, wrote('That much.'))
    return JSON.stringify(model.requests.at(-1))
  }

  test("in the balance at an outage's start", async () => {
    expect(await askBesideOne()).toContain('Before it: 33.2 minutes left.')
  })

  test("and gets none of a list's fields, which leave them out", async () => {
    expect(await askBesideOne(calls('slo incidents'))).toMatch(/> slo incidents(?!.*Exactly).*unconfirmed/)
  })

  test("nor a report's", async () => {
    const team = await openTeam()
    await team.thread().plain.say('checkout was down today from 09:00 to 09:10, all requests failed')
    await team.thread().say('how did this month go?', calls('slo report period="this month"; slo ask'), wrote('Well.'))

    expect(JSON.stringify(model.requests.at(-1))).toMatch(/> slo report(?!.*Exactly).*unconfirmed/)
  })

  test('and a lookup of the budget has both', async () => {
    expect(await askBesideOne(calls('slo show name=checkout'))).toMatch(/> slo show.*70 minutes spent/)
  })
})

describe('an update of logged figures', () => {
  async function openUpdate(end = '15:00', words = `it lasted until ${end}`) {
    const team = await openTeam()
    await team.aside('/slo log checkout 14:00-14:20')
    await team.wait(1)
    const thread = team.thread(`17:30 Mia retro: ${words}`)
    const read = () => thread.count({ id: 'o1', phases: `14:00-${end} 100%`, from: 'retro' })
    await read()
    const other = team.thread().plain
    async function readAgain() {
      thread.add('17:45 Raj thanks')
      await read()
    }
    return { team, other, readAgain, offer: await other.say('/slo checkout') }
  }

  test('is counted and marked everywhere, and never expires', async () => {
    const { team, offer } = await openUpdate()
    expect(await minutes(team)).toEqual([20, 60, 60])
    expect(firstLine(offer)).toMatch(/17 minutes, counting one unconfirmed update/)
    expect(offer.text).toContain('counting one unconfirmed update')
    expect(firstLine(await team.aside('/slo'))).toMatch(/over budget.*unconfirmed/i)
    await team.wait(24 * 70)
    expect(firstLine(await team.aside('/slo report period=2026-11'))).toMatch(/may have missed its target/)
  })

  test('is in a list once, and leaves its JSON as it is', async () => {
    const { team } = await openUpdate()
    const { text, answer } = await team.aside('/slo incidents')
    expect(text.match(/#1: .*/g)).toEqual(['#1: 1 hour, today 14:00 · unconfirmed update'])
    expect(text).toContain('counting one unconfirmed update, 1 hour down in total')
    expect(answer).toMatchObject({ count: 1, totalSeconds: 1200 })
    expect((await team.aside('/slo report period=2026-11')).text).toContain(
      '| #1 (unconfirmed update) | 20 Nov | checkout | 1 hour |',
    )
  })

  test("is made from any thread, and Undo doesn't bring the offer back", async () => {
    const { team, other, offer, readAgain } = await openUpdate()
    const receipt = await other.press(offer, 'Update to')
    expect(await minutes(team)).toEqual([60, 60, 60])
    await other.press(receipt, 'Undo')
    await readAgain()
    expect(await minutes(team)).toEqual([20, 20, 20])
  })

  test('is turned down from any thread, for good', async () => {
    const { team, other, offer, readAgain } = await openUpdate()
    await other.press(offer, 'Keep')
    await readAgain()
    expect(await minutes(team)).toEqual([20, 20, 20])
  })

  test.each([
    ['it ended at 14:05', 5],
    ['they say "it ended at 14:05"', 20],
  ])("only lowers the worst case by a member's own words: %s", async (words, worst) => {
    expect(await minutes((await openUpdate('14:05', words)).team)).toEqual([20, 5, worst])
  })
})

test('figures that somebody has set stay, and their update takes their place in the budget', async () => {
  const { team, thread } = await openRead()
  await thread.plain.say('/slo edit when=14:05-14:45')
  await team.wait(1)
  thread.add('17:30 Mia it ended at 15:10')
  await thread.count('14:05-15:10 100%')
  expect(await minutes(team)).toEqual([0, 65, 65])
  const other = team.thread().plain
  const offer = await other.say('/slo checkout')
  expect(offer.text).toContain('counting one unconfirmed outage: 65 spent')
  await other.press(offer, 'Keep')
  expect(await minutes(team)).toEqual([0, 40, 40])
})

describe('each kind of outage', () => {
  test('one incident on two SLOs is logged by one press', async () => {
    const team = await openTeam()
    await team.aside('/slo set search 99.9 30d')
    const thread = team.thread(`${HOUR}\n15:10 Mia search lost 30% from 14:10 to 14:40`)
    const search = { phases: '14:10-14:40 30%', slo: 'search', with: 'o90' }
    const answer = await thread.count({ phases: ITS_PHASES, slo: 'checkout' }, search)
    const both = async () => [...(await minutes(team)), ...(await minutes(team, 'search'))]
    expect(await both()).toEqual([0, 60, 60, 0, 9, 9])
    await thread.log(answer)
    expect(await both()).toEqual([60, 60, 60, 9, 9, 9])
  })

  test('planned work costs nothing', async () => {
    const { team, answer } = await openRead(HOUR, { phases: ITS_PHASES, state: 'planned' })
    expect(answer.row[0]).toContain('planned')
    expect(await minutes(team)).toEqual([0, 0, 0])
  })

  test('a count of failed requests is logged', async () => {
    const team = await openTeam()
    await team.aside('/slo set name=checkout target=99.9 window=30d traffic="2M a day"')
    const thread = team.thread('14:40 Ana checkout was failing from 14:00 to 14:40, 21k requests failed')
    await thread.log(await thread.count({ phases: '14:00-14:40', failed: '21000' }))
    const { answer } = await team.aside('/slo checkout')
    expect(answer.budget ?? answer).toMatchObject({ remainingEvents: 39_000 })
  })

  test.each(['?', 'running'])('one whose end is "%s" holds deploys until it leaves the window', async (end) => {
    const { team } = await openRead('14:02 Ana checkout is down since 14:00', `14:00-${end} 100%`)
    expect(await team.gate()).not.toBe('enough')
    await team.wait(24 * 45)
    expect(await team.gate()).toBe('enough')
  })

  test('a day and a length are enough', async () => {
    const { team, thread, answer } = await openRead(
      '14:02 Ana we were down for 20 minutes yesterday',
      '2026-11-19 -20m 100%',
    )
    expect([await minutes(team), await team.gate()]).toEqual([[0, 20, 20], 'enough'])
    await thread.log(answer)
    expect(await minutes(team)).toEqual([20, 20, 20])
  })

  test('a day alone has no bound', async () => {
    const { team } = await openRead('14:02 Ana checkout was down yesterday', '2026-11-19 -? ?')
    expect(await minutes(team)).toEqual([0, 1, Infinity])
  })

  test('a time that no message has is left to the form, and gives no length', async () => {
    const { team, answer } = await openRead(HOUR, '13:17-15:00 100%')
    expect(answer.row[0]).toBe('Log…')
    expect((await team.aside('/slo incidents')).text).toMatch(/^(?!.*103).*length unknown/s)
  })

  test('one without a message still counts', async () => {
    const { team } = await openRead(HOUR, { phases: ITS_PHASES, from: 'no such words' })
    expect(await minutes(team)).toEqual([0, 60, 60])
  })
})

describe('no verdict passes it over', () => {
  const TWICE = '09:10 Ana checkout was down from 09:00 to 09:10\n16:40 Ana and again from 16:00 to 16:40'
  const BOTH = '09:00-09:10 100%; 16:00-16:40 100%'

  test('logging one phase by a command leaves the other', async () => {
    const { team } = await openRead(TWICE, BOTH)
    await team.aside('/slo log checkout 09:00-09:10')
    expect(await minutes(team)).toEqual([10, 50, 50])
  })

  test("a second outage under the first one's id gets a question below the answer", async () => {
    const { team, thread } = await openRead()
    thread.add('16:30 Ana down from 16:20 to 16:25')
    const answer = await thread.count('16:20-16:25 100%')
    expect(answer.text).toContain('Is this the same as')
    expect(await minutes(team)).toEqual([0, 65, 65])
    await thread.press(answer, 'Same outage')
    await thread.log(await thread.count('16:20-16:25 100%'))
    expect(await minutes(team)).toEqual([5, 5, 5])
  })

  test('a reading that leaves a phase out keeps it in the worst case', async () => {
    const { team, thread } = await openRead(TWICE, BOTH)
    thread.add('16:45 Raj thanks')
    await thread.count('09:00-09:10 100%')
    expect((await minutes(team))[2]).toBe(50)
  })

  test('a dismissal holds, and hides no later outage', async () => {
    const { team, thread } = await openRead()
    const other = team.thread().plain
    await other.press(await other.say('/slo deploy'), "Don't count")
    thread.add('15:30 Raj thanks')
    await thread.count()
    await team.wait(24 * 3)
    expect([await minutes(team), team.reminders()]).toEqual([[0, 0, 0], []])
    thread.add('16:50 Ana down from 16:00 to 16:45, for real this time')
    await ask(thread, { day: '2026-11-20', outages: [{ phases: '16:00-16:45 100%', from: 'for real' }] })
    expect(await minutes(team)).toEqual([0, 45, 45])
  })

  test('with no press it gets one reminder, and the report owns up weeks later', async () => {
    const { team, thread } = await openRead()
    for (const days of [3, 1, 31]) await team.wait(24 * days)
    expect(team.reminders()).toHaveLength(1)
    expect(firstLine(await team.aside('/slo report period=2026-11'))).toMatch(/over budget|missed/i)
    for (const reminder of team.reminders()) await thread.press(reminder, 'Log')
    expect(await direct(team.config, 'select 1 from incidents')).toHaveLength(1)
  })

  test("the team's channel counts what was read in #inc-checkout", async () => {
    const team = await openTeam()
    await team.thread(HOUR, 'inc-checkout').count()
    expect(await team.gate()).toBe('unconfirmed')
  })

  test('Log saves it with its lines once, and Undo leaves it unconfirmed', async () => {
    const { team, thread, answer } = await openRead()
    const receipt = await thread.press(answer, 'Log ', ITS_LINES)
    await thread.press(answer, 'Log ', ITS_LINES)
    expect([await minutes(team), (await actions(team)).match(/zebra/g)]).toEqual([[60, 60, 60], ['zebra']])
    await thread.press(receipt, 'Undo')
    expect(await minutes(team)).toEqual([0, 60, 60])
    expect(await actions(team)).not.toContain('zebra')
  })
})

test("the writer isn't told that at most the whole budget is left, if nothing is known of what was spent", async () => {
  await (await openTeam()).thread(HOUR).count('14:00-15:00 ?')
  const material = model.requests.at(-1)?.[1]

  expect(material).toContain('43.2 minutes allowed, spent unknown, left unknown')
  expect(material).not.toContain('at most 43.2')
})
