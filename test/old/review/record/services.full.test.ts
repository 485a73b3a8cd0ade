// One review of an outage that hit several services.

import { describe, expect, onTestFinished, test } from 'vitest'
import { sloCall } from '../../../../src/core/call.ts'
import type { Bot } from '../../../../src/core/bot.ts'
import { openChat } from '../../../support/channel.ts'
import { ENGINES } from '../../../support/stores.ts'
import { openBot, remembering } from '../../../support/world.ts'

const ASIDE = { conversation: { id: 'aside' } }

/** api spends 18 of its 43.2 minutes, and web 80 of its 216. */
async function open(bot?: Bot) {
  const chat = openChat({ zone: async () => 'UTC' }, bot)
  await chat.say('/slo set api 99.9 30d || /slo set web 99.5 30d')
  await chat.say('/slo tell name=api when=14:00-15:00 share=30% || /slo tell name=web when=14:00-15:20')
  const incidents = async () =>
    ((await chat.say('/slo review card')).answer.incidents as { name: string; seconds: number }[]).map(
      ({ name, seconds }) => `${name} ${seconds / 60}`,
    )
  return { ...chat, incidents, spentOnBoth: async () => [await chat.spent('api'), await chat.spent('web')] }
}

describe.each(ENGINES)('on $name', ({ fresh }) => {
  test('logging takes each to its own SLO, any number opens all, and one Undo takes all back', async () => {
    const parts = remembering({ store: await fresh() })
    onTestFinished(parts.close)
    await parts.store()
    const { say, press, spentOnBoth, incidents } = await open(await openBot(parts))
    await say('cause: a full cache')
    const logged = await say('log it')
    expect(await spentOnBoth()).toEqual([18, 80])
    expect((await say('log it')).text).toContain('already logged')
    expect((await say('/slo postmortem 2', ASIDE)).answer.markdown).toMatch(/#1 on api and #2 on web.*a full cache/s)

    await press(logged.tokenOf('Undo'))
    expect([await spentOnBoth(), await incidents()]).toEqual([
      [0, 0],
      ['api 60', 'web 80'],
    ])
  })
})

test('the card has a row for each, and one detection', async () => {
  const { say } = await open()
  await say('/slo tell service=search when=13:50-14:30 || /slo edit detected=14:40 severity=SEV1')
  const { text } = await say('/slo review card')
  expect(text).toMatch(/\nsearch: 13:50 started.*no SLO yet\.\napi: .*Took 42%.*\nweb: .*Took 37%/)
  expect([text.match(/detected/g), text.match(/SEV1/g)]).toEqual([['detected'], ['SEV1']])
  expect((await say('/slo postmortem')).text).toContain('Detected at 14:40, 50 minutes after it started')
})

test('each service gets one line for its budget, and a credit keeps its warning', async () => {
  const { say } = await open()
  expect((await say('/slo measure what=left')).text).toMatch(/^api: [^\n]*\nweb: [^\n]*\n\nThe outage: [^\n]*$/)
  expect((await say('/slo measure what=credit')).text).toContain('I used example tiers')
})

test('a service without an SLO stays unlogged until it has one', async () => {
  const { say, spent } = await open()
  await say('/slo tell service=search when=13:50-14:30')
  expect((await say('log it')).text).toContain("I can't log search")
  expect((await say('log it')).answer.code).toBe('no-slo')
  await say('/slo set search 99 30d', ASIDE)
  await say('log it')
  expect([await spent('search'), (await say('/slo incidents', ASIDE)).answer.count]).toEqual([40, 1])
})

describe.each(['/slo review', 'log it'])('after %s', (first) => {
  test('a correction asks which service, and changes only that', async () => {
    const { say, press, incidents } = await open()
    await say(first)
    const asked = await say('it ended at 15:10')
    expect(await incidents()).toEqual(['api 60', 'web 80'])
    const changed = await press(asked.tokenOf(asked.labels.find((label) => label.startsWith('web')) ?? ''))
    expect(await incidents()).toEqual(['api 60', 'web 70'])
    await press(changed.tokenOf('Undo'))
    await say('/slo edit name=api end=15:05')
    expect(await incidents()).toEqual(['api 65', 'web 80'])
  })

  test.each([
    ['api', 'web 80'],
    ['web', 'api 60'],
  ])('removing %s leaves the other as it was, with Undo', async (name, left) => {
    const { say, press, incidents } = await open()
    await say(first)
    const removed = await say(`/slo remove name=${name}`)
    expect(await incidents()).toEqual([left])
    await press(removed.tokenOf('Undo'))
    expect((await incidents()).sort()).toEqual(['api 60', 'web 80'])
  })

  test('no question adds budgets up, or changes the review', async () => {
    const { say, incidents } = await open()
    await say(first)
    expect((await say('what did it cost?')).text).toMatch(/^api: It took 42%.*\nweb: It took 37%/)
    expect((await say('how much budget is left on web?')).text).toMatch(/136 minutes left.*web/)
    expect((await say('how much budget is left on api?')).text).toContain('25 minutes left')
    expect((await say('how much budget is left?')).text).toMatch(/25 minutes left.*136 minutes left/s)
    expect((await say('what if web had ended at 14:30?')).text).toContain('186 minutes left')
    expect((await say('/slo what-if another=20m')).labels.slice(0, 2)).toEqual(['api', 'web'])
    expect((await say('/slo join')).answer.type).toBe('refusal')
    expect(await incidents()).toEqual(['api 60', 'web 80'])
  })
})

test('a pasted timeline names each service, and counts the time that they share once', async () => {
  const { say } = await open()
  const { text } = await say('2026-11-20 UTC\n14:00 errors begin\n14:07 paged\n15:20 all recovered')
  expect(text).toMatch(/15:00 for api and .*15:20 for web.*80 minutes in total/)
})

test("a further outage of the second service starts from that service's budget, and joins it", async () => {
  const { say, press, incidents } = await open()
  const offer = await say('web was also down 12:00-12:10')
  expect(offer.text).toMatch(/^If you mean .* 126 minutes left.*Otherwise you have 136 minutes left/s)
  await press((await press(offer.tokenOf('Count it'))).tokenOf('Add to the review'))
  expect(await incidents()).toEqual(['web 10', 'api 60', 'web 80'])
})

test("the SLO's channel doesn't call a review missing that another channel wrote", async () => {
  const { say } = openChat()
  await say('/slo set db 99.9 30d open')
  await say('/slo log db 14:00-14:10 || cause: a zebra', { place: 'C2' })
  expect((await say('/slo report')).answer).toMatchObject({ unreviewed: 0 })
})

test('services that are still down come back one by one', async () => {
  const { say, press } = openChat({ zone: async () => 'UTC' })
  await say('/slo set api 99.9 30d || /slo set web 99.5 30d')
  await say('/slo tell name=api when="since 15:00" || /slo tell name=web when="since 15:10"')
  const asked = await say("it's back")
  expect((await press(asked.tokenOf('web'))).text).toMatch(/^Ended web\. Back at 16:00, after 50 minutes\.[^\n]*$/)
  expect((await say("it's back")).text).toContain('Ended api. Back at 16:00, after 60 minutes')
})

test('a name without times still moves the only outage', async () => {
  const { say } = openChat()
  await say('/slo set api 99.9 30d || /slo set web 99.5 30d || /slo tell name=api when=14:00-15:00')
  await say('/slo tell name=web')
  expect((await say('/slo review card')).answer.incidents).toMatchObject([{ name: 'web', seconds: 3600 }])
})

test('counts and mean times take it once, also after an export and an import', async () => {
  const { say } = await open()
  await say('/slo edit detected=14:10 || cause: a full cache || log it')
  const once = { count: 1, meanSeconds: 80 * 60, repairCount: 1 }
  expect((await say('/slo incidents', ASIDE)).answer).toMatchObject({ ...once, meanDetectSeconds: 600 })
  expect((await say('/slo report web', ASIDE)).answer).toMatchObject({ unreviewed: 0 })

  const other = openChat()
  await other.say('/slo set api 99.9 30d || /slo set web 99.5 30d')
  await other.say(`/slo import ${(await say('/slo export csv', ASIDE)).answer.text}`)
  expect([await other.spent('api'), await other.spent('web')]).toEqual([18, 80])
  expect((await other.say('/slo incidents', ASIDE)).answer).toMatchObject(once)
})

test("another channel's SLO keeps its own numbers, and gets none of the lines", async () => {
  const { say, spent } = openChat({ zone: async () => 'UTC' })
  const there = { place: 'C2', ...ASIDE }
  await say('/slo set db 99.9 30d open', there)
  await say('/slo set api 99.9 30d || /slo tell name=api when=14:00-15:00 || /slo tell name=db when=13:50-14:10')
  expect((await say('cause: a zebra || log it')).text).toMatch(/#1 on db.*#1 on api/s)
  await say('/slo edit name=db end=14:20')
  expect([await spent('api'), await spent('db')]).toEqual([60, 30])
  expect((await say('/slo postmortem 1', there)).text).not.toMatch(/zebra|api/)
})

describe.each(ENGINES)('the shared lines on $name', ({ fresh }) => {
  test.each([
    ['removed', '/slo remove 1'],
    ['forgotten with its SLO', '/slo forget api'],
  ])('stay with the others if the first service is %s', async (_, command) => {
    const parts = remembering({ store: await fresh() })
    onTestFinished(parts.close)
    await parts.store()
    const { say, press } = await open(await openBot(parts))
    await say('cause: a full cache || action: add a memory alert || /slo edit detected=14:10 || log it')
    const gone = await say(command, ASIDE)
    const later = { conversation: { id: 'later' } }
    expect((await say('/slo postmortem 2', later)).text).toMatch(/Detected at 14:10.*a full cache.*a memory alert/s)
    expect((await say('/slo actions', { conversation: { id: 'actions' } })).text).toContain('a memory alert')

    await press(gone.tokenOf('Undo'), ASIDE)
    expect((await say('/slo postmortem 1', later)).text).toMatch(/#1 on api and #2 on web.*a full cache/s)
  })
})

test('a correction that could mean any of four offers all four', async () => {
  const { say, press, incidents } = await open()
  await say('/slo tell service=search when=14:10-14:30 || /slo tell service=mail when=14:20-14:30')
  const asked = await say('it ended at 15:10')
  expect(asked.labels.flatMap((label) => /^(\w+):/.exec(label)?.[1] ?? [])).toEqual(['api', 'web', 'search', 'mail'])
  expect(asked.row).toHaveLength(3)
  await press(asked.tokenOf(asked.labels.find((label) => label.startsWith('mail')) ?? ''))
  expect(await incidents()).toEqual(['api 60', 'web 80', 'search 20', 'mail 50'])
})

test('a count of failed events is named with its service, and never shown as 100% affected', async () => {
  const { say } = await open()
  await say('/slo set name=hooks target=99.9 traffic="2M a day" || /slo tell name=hooks when=14:10-15:20 failed=300')
  expect((await say('/slo edit name=hooks failed=450')).text).toContain('Corrected hooks. Failed events 300 → 450')
  expect((await say('/slo postmortem')).answer.markdown).toContain('| 70 minutes | 450 failed events |')
})

test('a list names all services of its only incident', async () => {
  const { say } = await open()
  await say('log it')
  expect((await say('/slo incidents', ASIDE)).text).toMatch(/It was #1 on api: .*The same outage was #2 on web: 80 min/)
})

test('the incident before is looked for on each service', async () => {
  const { say } = await open()
  await say('/slo log web yesterday 10:00-10:20', ASIDE)
  expect((await say('/slo similar')).text).toContain('20 minutes on web (#1)')
})

test.each([
  ['told', ''],
  ['logged', ' || log it'],
])('"it\'s back" ends the only service that is still down, once %s', async (_, more) => {
  const { say, incidents } = await open()
  await say(`/slo set db 99.9 || /slo tell name=db when="since 15:30"${more}`)
  expect((await say("it's back")).text).toContain('db. Back at 16:00, after 30 minutes')
  expect(await incidents()).toEqual(['api 60', 'web 80', 'db 30'])
  expect((await say('/slo review card')).text).not.toContain('still down')
})

test('the card says if only some services are logged', async () => {
  const { say } = await open()
  expect((await say('/slo log name=api || /slo review card')).text).toContain("#1, the rest isn't logged")
})

test('"it\'s back" never ends an outage of another review', async () => {
  const { say } = await open()
  await say('/slo set db 99.9 || /slo log db since 15:30', ASIDE)
  await say("log it || it's back")
  expect((await say('/slo db', ASIDE)).text).toContain('has been running')
})

describe("a place in the list that is another service's doesn't beat a name", () => {
  test('in a removal', async () => {
    const { send, incidents } = await open()
    await send({ call: sloCall('remove', { name: 'web', nth: '1' }) })

    expect(await incidents()).toEqual(['api 60'])
  })

  test('in a correction', async () => {
    const { send, incidents } = await open()
    await send({ call: sloCall('facts', { name: 'web', nth: '1', end: '14:30' }) })

    expect(await incidents()).toEqual(['api 60', 'web 30'])
  })

  test('in a question', async () => {
    const { send } = await open()
    const { text } = await send({ call: sloCall('measure', { what: 'cost', name: 'web', nth: '1' }) })

    expect(text).toMatch(/^web: .*80 of 216/)
  })

  test('and Nines asks if that service has several', async () => {
    const { say, send, incidents } = await open()
    await say('/slo tell name=web when="2026-11-18 16:00-16:10"')
    const before = await incidents()
    const nth = `${1 + before.indexOf('api 60')}`

    expect((await send({ call: sloCall('remove', { name: 'web', nth }) })).text).toContain("isn't one of web's")
    expect(await incidents()).toEqual(before)
  })
})

test('the question before a removal names the service', async () => {
  const { say } = await open()

  expect((await say('remove the second outage')).text).toContain('Should I remove the outage on web (')
})

describe("a move of an outage that isn't logged", () => {
  test('changes its service, and leaves the last logged incident alone', async () => {
    const chat = openChat({ zone: async () => 'UTC' })
    await chat.say('/slo set api 99.9 30d || /slo set web 99.5 30d')
    await chat.say('/slo log api 3 Nov 10:00-10:05', ASIDE)
    await chat.say('/slo tell name=api when=14:00-14:30')
    await chat.say('/slo edit move=web share=50%')
    await chat.say('log it')

    expect([await chat.spent('api'), await chat.spent('web')]).toEqual([5, 15])
  })

  test('takes one of several services', async () => {
    const { say, incidents } = await open()
    await say('/slo set db 99.9 30d', ASIDE)
    await say('/slo edit name=web move=db')

    expect(await incidents()).toEqual(['api 60', 'db 80'])
  })
})
