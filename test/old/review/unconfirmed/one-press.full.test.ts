// One press logs what its button shows, with the thread's lines, and does so once.

import { describe, expect, test } from 'vitest'
import { expectFaults } from '../../../support/faults.ts'
import { calls, wrote } from '../../../support/model-server.ts'
import { type FoundOutage, finds } from '../../support/readings.ts'
import { direct } from '../../../support/stores.ts'
import { HOUR, ITS_LINES, ITS_PHASES, openTeam } from './team.ts'

async function open(hasModel = true, talk = HOUR, ...counts: (FoundOutage | string)[]) {
  const team = await openTeam({ hasModel })
  const thread = team.thread(talk)
  return { team, thread, answer: await thread.count(...counts) }
}

describe.each([true, false])('with a model: %s', (hasModel) => {
  test('Log saves the outage and its lines, and one Undo makes it unconfirmed again', async () => {
    const { team, thread, answer } = await open(hasModel)
    expect(answer.row.slice(0, 2)).toEqual(['Log 14:00–15:00, 100%', 'Change'])
    const receipt = await thread.log(answer)
    expect(await team.logged()).toBe(60)
    expect((await team.aside('/slo actions')).text).toContain('zebra')
    expect((await thread.count()).labels.join()).not.toMatch(/Log|Update/)

    await thread.press(receipt, 'Undo')
    expect([await team.logged(), await team.gate()]).toEqual([0, 'unconfirmed'])
    expect((await team.aside('/slo actions')).text).not.toContain('zebra')

    await thread.log(await thread.count())
    expect(await team.logged()).toBe(60)
    expect((await team.aside('/slo actions')).text).toContain('zebra')
  })

  test("Change's form logs, and leaves nothing of the old figures", async () => {
    const { team, thread, answer } = await open(hasModel)
    await thread.fill(answer, 'Change', { [hasModel ? 'phases' : 'other']: '14:00-14:10 100%' })
    expect([await team.logged(), await team.gate()]).toEqual([10, 'enough'])
  })

  test('an unknown share takes the form', async () => {
    const { team, thread, answer } = await open(hasModel, HOUR.replace('100% of', 'some'), '14:00-15:00')
    await thread.fill(answer, 'Log…', hasModel ? { share: '100%' } : {})
    expect(await team.logged()).toBe(60)
  })

  test('Update takes one press, and the older Log button then loses nothing', async () => {
    const { team, thread, answer } = await open(hasModel)
    await thread.log(answer)
    thread.add('15:30 Raj checkout is down again for everybody\n15:40 Raj checkout recovered at 15:40')
    const phases = '14:00-15:00 100%; 15:30-15:40 100%'
    await thread.fill(await thread.count(phases), hasModel ? 'Update to' : 'Change', { phases })
    expect(await team.logged()).toBe(70)
    await thread.log(answer)
    expect(await team.logged()).toBe(70)
  })

  test('with no SLO it saves the review and asks for one', async () => {
    const team = await openTeam({ hasModel })
    const thread = team.thread(HOUR, 'ops')
    const receipt = await thread.log(await (hasModel ? thread.count() : thread.say('how long was it down?')))
    expect(receipt.text).toMatch(/SLO\?|called\?/)
    expect((await team.aside('/slo actions', 'ops')).text).toContain('zebra')
  })

  test("a guest's press logs nothing", async () => {
    const { team, thread, answer } = await open(hasModel)
    await thread.guest.log(answer)
    expect(await team.logged()).toBe(0)
    // Without a model, the quotes that are on offer are held for a day.
    await team.wait(hasModel ? 0 : 25)
    expect(await team.dump()).not.toMatch(/okapi|zebra/)
  })

  test.each(['in turn', 'at once'])('presses on two replicas log it once: %s', async (how) => {
    const { team, thread, answer } = await open(hasModel)
    const other = thread.through((await team.openReplica())[hasModel ? 'withModel' : 'plain'], { person: 'U2' })
    const first = thread.log(answer)
    if (how === 'in turn') await first
    await Promise.all([first, other.log(answer)])
    expect(await direct(team.config, 'select 1 from incidents')).toHaveLength(1)
    expect((await team.aside('/slo actions')).text.match(/zebra/g)).toHaveLength(1)
    expect((await team.aside('/slo incidents')).text).not.toMatch(/unconfirmed/i)
    expect((await thread.count()).labels.join()).not.toMatch(/Log|Update/)
  })

  test('presses in two threads log it once', async () => {
    const { team, thread, answer } = await open(hasModel)
    const other = team.thread(HOUR)
    const second = await other.count()
    await thread.log(answer)
    await other.log(second)
    expect(await direct(team.config, 'select 1 from incidents')).toHaveLength(1)
  })

  test.each(['unlogged_incidents', 'outages', 'incidents', 'review_lines', 'threads'])(
    'if writing to %s fails, the gate stays shut and a second press finishes the job',
    async (table) => {
      expectFaults()
      const { team, thread, answer } = await open(hasModel)
      await direct(
        team.config,
        `create trigger broken before insert on ${table} begin select raise(abort, 'full'); end`,
      )
      await thread.log(answer)
      await direct(team.config, 'drop trigger broken')
      expect(await team.gate()).not.toBe('enough')
      await thread.log(answer)
      expect(await direct(team.config, 'select 1 from incidents')).toHaveLength(1)
      expect((await team.aside('/slo actions')).text.match(/zebra/g)).toHaveLength(1)
    },
  )
})

test("the receipt has the model's cause and action, and its reading changes no figure", async () => {
  const { team, thread, answer } = await open()
  const lines = [
    { kind: 'cause', from: 'okapi' },
    { kind: 'action', from: 'zebra' },
  ]
  const { text } = await thread.press(answer, 'Log ', finds({ outages: ['14:24-15:00 100%'], lines }))
  expect(text).toMatch(/okapi.*zebra.*language model/s)
  expect(await team.logged()).toBe(60)
})

test('a model that fails leaves it logged, and the lines can follow', async () => {
  const { team, thread, answer } = await open()
  const receipt = await thread.press(answer, 'Log ', 500)
  expect(await team.logged()).toBe(60)
  await team.wait(1)
  expect((await thread.press(receipt, "Add the thread's lines", ITS_LINES)).text).toContain('zebra')
})

test.each([
  ['a guest', (words: string) => ({ text: words }), 'Gus'],
  ['an outsider', (words: string) => ({ text: words, isOutsider: true }), 'Oli'],
  ['a forwarded message', (words: string) => ({ text: '', forwarded: words }), 'Raj'],
])('a line from %s waits for a Yes', async (_, message, author) => {
  const { team, thread, answer } = await open(true, `${HOUR}\n15:10 ${author} hello`)
  Object.assign(thread.talk.messages[4] ?? {}, message('we should rotate the llama keys'))
  const lines = ['zebra', 'llama'].map((from) => ({ kind: 'action', from }))
  const receipt = await thread.press(answer, 'Log ', finds({ lines }))
  expect((await team.aside('/slo actions')).text).not.toContain('llama')
  await thread.press(receipt, 'Yes')
  expect((await team.aside('/slo actions')).text).toContain('llama')
})

test.each(['its thread', 'another thread', 'the reminder'])(
  'a count of failed requests is logged as it is, from %s',
  async (where) => {
    const team = await openTeam()
    await team.aside('/slo set checkout 99.9 30d traffic=1M/day')
    const thread = team.thread(`${HOUR}\n15:10 Ana 21,000 requests failed`)
    const answer = await thread.count({ phases: '14:00-15:00', failed: '21000' })
    expect(answer.row[0]).toContain('21,000 failed')
    await team.wait(64)
    const other = team.thread()
    if (where === 'another thread') await other.press(await other.say('/slo deploy'), 'Log')
    else await thread.press((where === 'the reminder' && team.reminders()[0]) || answer, 'Log ')
    expect(await direct(team.config, 'select failed from incidents')).toEqual([{ failed: '21000' }])
  },
)

test('a running outage is logged as running, and Update ends it', async () => {
  const { team, thread, answer } = await open(
    true,
    '16:45 Ana checkout is down for everybody since 16:40',
    '16:40-running 100%',
  )
  await thread.press(answer, 'Log since 16:40')
  expect(await team.gate()).toBe('running')
  thread.add('16:55 Ana recovered at 16:50')
  await thread.press(await thread.count('16:40-16:50 100%'), 'Update to')
  expect([await team.logged(), await team.gate()]).toEqual([10, 'enough'])
})

test('two separate outages take a press each', async () => {
  const { team, thread, answer } = await open(
    true,
    `${HOUR}\n15:10 Ana it was also down for everybody from 06:00 to 06:10`,
    ITS_PHASES,
    '06:00-06:10 100%',
  )
  expect((await thread.log(answer)).text).toContain('unconfirmed outage (U2, checkout, 10 minutes')
  expect((await thread.press(await thread.count(), 'Log 06:00–06:10')).text).not.toContain('unconfirmed outage')
  expect(await team.logged()).toBe(70)
})

test('only a postmortem offers the lines of later talk', async () => {
  const { thread, answer } = await open()
  await thread.log(answer)
  thread.add("16:00 Mia I'll write the llama runbook")
  expect((await thread.count()).labels).not.toContain("Add the thread's lines")
  const draft = await thread.say(
    'write the postmortem',
    calls('slo write for=postmortem'),
    wrote('# Checkout\n\nIt broke.'),
  )
  const found = finds({ lines: [{ kind: 'action', from: 'llama' }] })
  expect((await thread.press(draft, "Add the thread's lines", found)).text).toContain('llama')
})

test('an outage that was told gets Log and Change too', async () => {
  const thread = (await openTeam({ hasModel: false })).thread()
  await thread.say('checkout was down from 14:00 to 15:00 for everybody')
  expect((await thread.count()).row.slice(0, 2)).toEqual(['Log 14:00–15:00, 100%', 'Change'])
})

describe.each(['Log', 'Change', 'keep this review'])('without a model, after %s', (how) => {
  test.each([
    ['a guest', (words: string) => ({ text: words }), 'Gus'],
    ['an outsider', (words: string) => ({ text: words, isOutsider: true }), 'Oli'],
    ['a forwarded message', (words: string) => ({ text: '', forwarded: words }), 'Raj'],
  ])('a line from %s waits for a Yes', async (_, message, author) => {
    const team = await openTeam({ hasModel: false })
    const thread = team.thread(`${HOUR}\n15:10 ${author} hello`)
    Object.assign(thread.talk.messages[4] ?? {}, message('action: rotate the llama keys'))
    const answer = await thread.count()
    const receipt = await (how.startsWith('keep') ? thread.say(how) : thread.fill(answer, how))
    expect(receipt.text).toMatch(/Should I add these too\?.*llama/s)
    expect((await team.aside('/slo actions')).text).toMatch(/^(?!.*llama).*zebra/s)
    await thread.press(receipt, 'Yes')
    expect((await team.aside('/slo actions')).text).toContain('llama')
  })
})

test('an outage of two services holds both gates, and takes one press', async () => {
  const team = await openTeam()
  await team.aside('/slo set search 99.9 30d')
  const thread = team.thread(`${HOUR}\n15:10 Ana search was down just as long`)
  const answer = await thread.count(ITS_PHASES, { phases: ITS_PHASES, slo: 'search', with: 'o90' })
  expect([await team.gate(), await team.gate('search')]).toEqual(['unconfirmed', 'unconfirmed'])
  await thread.log(answer)
  expect([await team.gate(), await team.gate('search')]).toEqual(['budget', 'budget'])
})

describe('the first button', () => {
  const LIVE = '14:02 Ana checkout is down since 14:00, 100% of requests are failing'

  test('never drops an outage', async () => {
    const team = await openTeam({ hasModel: false })
    await team.thread(HOUR).count()

    expect((await team.aside('/slo deploy')).row.indexOf("Don't count it")).toBeGreaterThan(0)
  })

  test('saves the lines that were written after the outage was logged', async () => {
    const team = await openTeam()
    const thread = team.thread(LIVE)
    await thread.log(await thread.count('14:00-running 100%'))
    thread.add(HOUR.split('\n').slice(1).join('\n'))
    const answer = await thread.count()
    await thread.press(answer, 'Update', ITS_LINES)

    expect((await team.aside('/slo actions')).text).toContain('zebra')
  })

  test("doesn't log an outage as running once people have written more", async () => {
    const thread = (await openTeam()).thread(LIVE)
    await thread.count('14:00-running 100%')
    thread.add('15:00 Raj all good')

    expect((await thread.count()).row[0]).toBe('Log 14:00–15:00, 100%')
  })

  test("doesn't take a retro for an outage", async () => {
    const team = await openTeam()
    const thread = team.thread(
      '13:00 Ana retro time, checkout was down and all requests failed\n13:05 Raj we need an alert',
    )

    expect((await thread.say('sum it up', calls('slo ask'), wrote('An alert.'))).row).toEqual([])
  })
})

test('a relapse without a share is added to a logged incident as a full outage', async () => {
  const { team, thread, answer } = await open()
  await team.aside('/slo log checkout 14:00-15:00 50%')
  const receipt = await thread.fill(answer, 'Change', { phases: '14:00-15:00 50%; 15:30-15:40' })
  expect(receipt.text).toContain('15:30')
  expect(await team.logged()).toBe(40)
})

test('times from noon replace a logged length, which is stored at noon too', async () => {
  const { team, thread, answer } = await open(true, '12:31 Ana checkout was down 12:00-12:30', '12:00-12:30 100%')
  await team.aside('/slo log checkout 30m')
  await thread.press(answer, 'Log ')
  expect((await team.aside('/slo incidents')).text).toContain('12:00')
  expect(await team.logged()).toBe(30)
})

test("times that answer “Should I log that?” are counted, and aren't also said to be left out", async () => {
  const thread = (await openTeam({ hasModel: false })).thread(HOUR.replace(', 100% of requests are failing', ''))
  await thread.count()
  expect((await thread.say('log it')).text).toContain('Should I log that?')
  const { text } = await thread.say('checkout was down 14:05-14:41 for 30%')
  expect(text).toContain('10.8 of 43.2 minutes')
  expect(text).not.toContain("That's without")
})
