// The guards hold for a model that is wrong, and let a right one through.

import fc from 'fast-check'
import { afterAll, describe, expect, test } from 'vitest'
import { mention } from '../../../src/format/mentions.ts'
import { commands } from '../../../src/features.ts'
import { EXAMPLES, HINTS, RULES } from '../../../src/old/llm/translate/instructions.ts'
import { cachedCatalogue } from '../../../src/old/llm/translate/prompt.ts'
import { openChat } from '../../support/channel.ts'
import { calls, openModelBot, type Script, serveModel, tooLongToRead, wrote } from '../../support/model-server.ts'
import { remembering } from '../../support/world.ts'

const model = await serveModel()
const parts = remembering()
const { bot } = await openModelBot(model.env, {}, parts)
afterAll(model.close)

const VAGUE = 'hmm, could you ask Mia about the thing we talked about?'

/** A thread that reviews 47 minutes on api. */
async function review() {
  const chat = openChat({}, bot)
  await chat.say('/slo set api 99.9 30d || /slo log api 2026-11-18 14:02-14:49 failover || /slo review 1')
  return {
    ...chat,
    ask(message: string, ...replies: Script[]) {
      model.says(...replies)
      return chat.send({ say: message })
    },
    record: async () => (await chat.say('/slo postmortem 1', { conversation: { id: 'aside' } })).text,
  }
}

describe('numbers', () => {
  test.each([
    ['we promise four nines and lost a quarter of an hour', 'target=99.99 outages=15m', 900],
    ['99,95 it is, and we were out from 0100 to 0230', 'target=99.95 outages=01:00-02:30', 5400],
    ['at 99.9, 75% of users were fine during those 40 minutes', 'target=99.9 outages="25% for 40m"', 600],
    ['99.9, out from 12:10 to 12:26 in the night', 'target=99.9 outages=00:10-00:26<12:10 to 12:26>', 960],
    ['ninety minutes against 0.999', 'target=99.9 window=30d outages=1h30m', 5400],
    [
      '99.9, it broke at 2 yesterday and was back at 3',
      'target=99.9 outages="2026-11-19 14:00-15:00"<at 2 | at 3>',
      3600,
    ],
    ['99.9, out from 23:50 to 00:10', 'target=99.9 outages="2026-11-19 23:50 to 2026-11-20 00:10"', 1200],
    ['8.76 hours/year against 99.9', 'target=99.9 window=1y outages=8.76h', 31_536],
    ['7 and 11 minutes, weekly, at 99.9', 'target=99.9 window=week outages="7m; 11m"', 1080],
  ])('are compared by value: %s', async (message, args, spentSeconds) => {
    model.says(calls(`budget left ${args}`))
    expect((await openChat({}, bot).say(message)).answer).toMatchObject({ spentSeconds })
    expect(model.requests).toHaveLength(1)
  })

  test.each([
    ['ystrdy from half past one til ten to two', '2026-11-19 13:30-13:50', 20, '20 minutes, yesterday 13:30'],
    ['a couple of hours', '2h', 120, '2 hours'],
    ['a third of them', '33% for 30m', 10, '33.3%'],
    ['each tenth request', '10% for 30m', 3, '10%'],
    ['9:00 until :18', '09:00-09:18', 18, '18 minutes, today 09:00'],
    ['the last ten min', 'now-10m to now', 10, '16:50'],
  ])('that only the model can read are taken, and shown: %s', async (said, when, minutes, reading) => {
    const chat = await review()
    const reply = await chat.ask(
      `one more (half an hour, or 100 minutes?): ${said}`,
      calls(`slo log when="${when}"<${said}>`),
    )

    expect(reply.text.split('\n')[0]).toContain(reading)
    expect([await chat.spent('api'), model.requests.length]).toEqual([47 + minutes, 1])
  })

  test.each([
    ['a sum', 'two more of 10 and 12 minutes', '22m', '10 and 12 minutes'],
    ['another unit', 'one more of 12 minutes', '12h', '12 minutes'],
    [
      'another length beside a word that only the model reads',
      'yday, 38 minutes',
      '2026-11-19 83m',
      'yday, 38 minutes',
    ],
    ['a length for a day', 'one more, yday', '2026-11-19 83m', 'yday'],
    ['a share as a length', 'one more, it hit 30% of users', '30m', '30%'],
    ['a day that nobody named', 'one more from 10:00 to 10:20', '2026-11-02 10:00-10:20', '10:00 to 10:20'],
    ['another weekday', 'one more on Monday for 20 minutes', '2026-11-19 20m', 'Monday for 20 minutes'],
    ['a day long ago', '20 minutes on the day of the offsite', '2026-11-09 20m', 'on the day of the offsite'],
    ['a zone that nobody named', 'one more from 10:00 to 10:20', '10:00-10:20 JST', ''],
  ])('%s waits for a Yes', async (_, message, when, said) => {
    const chat = await review()
    const reply = await chat.ask(message, calls(`slo log when="${when}"<${said}>`))

    expect(reply.answer).toMatchObject({ code: 'confirm', message: expect.stringContaining("I'm not sure") })
    expect([await chat.spent('api'), model.requests.length]).toEqual([47, 1])
    await chat.press(reply.tokenOf('Yes'))
    expect(await chat.spent('api')).toBeGreaterThan(47)
  })

  test.each([
    [
      '35 mins, the first 15 of them announced',
      'slo tell phases="15m planned; 35m-15m"',
      '15 minutes, planned. Another outage: 20 minutes.',
    ],
    ['all for 10 minutes yesterday, then half for 20', 'slo tell phases="2026-11-19 10m; 20m 50%"', 'yesterday, 50%'],
    ['20 minutes next Monday, can we?', 'slo what-if another=20m on=2026-11-23<next Monday>', '20 minutes on 23 Nov'],
  ])('may be parts of a total, or lie ahead: %s', async (message, call, shown) => {
    const chat = openChat({}, bot)
    await chat.say('/slo set api 99.9 30d')
    model.says(calls(`${call} name=api`), calls(''))
    const reply = await chat.say(`wibble: ${message}`)

    expect(reply.text).toContain(shown)
    expect(reply.answer).toMatchObject({ remainingSeconds: 1392 })
    expect(model.requests.filter((turns) => turns.length > 2)).toEqual([])
  })

  test('of a timeline that counts from T reach the model with their offsets', async () => {
    const chat = await review()
    await chat.ask(
      tooLongToRead('T0 = 11:20 UTC today\nT+0 flag on\nT+6m alert fires\nT+19m flag off'),
      '{"start":[],"detected":[],"end":[]}',
    )

    expect(model.requests[0]?.[1]).toMatch(/11:20\+6m alert fires.*11:20\+19m flag off/s)
  })

  test('that are a time and a length are added up, and the sum is shown', async () => {
    const chat = await review()
    const reply = await chat.ask(
      'one more at 9:00, for 25 min',
      calls('slo log when="09:00 to 09:00+25m"<9:00 | 25 min>'),
    )

    expect(reply.text).toContain('25 minutes, today 09:00.')
  })

  test.each([
    ['Catalog-API', 'Jonas', true],
    ['zanzibar', 'Zed', false],
  ])('of a paste come with its service and lead, if it has them: %s', async (service, lead, isKept) => {
    const chat = openChat({}, bot)
    model.says(JSON.stringify({ start: [1], detected: [], end: [3], service, lead }))
    const reply = await chat.say(
      tooLongToRead('catalog-api, yesterday, UTC\n09:10 all fail\n09:22 jonas takes command\n09:35 recovered'),
    )
    const { text } = await chat.say('/slo postmortem')

    expect([
      /Lead: jonas\..*Service: catalog-api\./.test(reply.text),
      /catalog-api was down.*Lead: jonas/s.test(text),
    ]).toEqual([isKept, isKept])
    expect(text).not.toMatch(/zanzibar|Zed/)
  })

  test.each([
    ['a unit alone', 'one more, a 12 hour one', 'slo log when=1h'],
    ["the state's target as a length", VAGUE, 'slo log when=99.9m'],
    ['a quote that nobody wrote', VAGUE, 'slo log when=83m<a couple of hours>'],
    ['a quote without a value', VAGUE, 'slo log when=83m<the thing>'],
    [
      "an example's figures",
      'we are in Lisbon, by the way',
      'budget left target=99.5<three nines> outages=83m<83 min>',
    ],
  ])("that are all invented aren't offered: %s", async (_, message, call) => {
    const chat = await review()
    const { text } = await chat.ask(message, calls(call))

    expect(text).toContain("I couldn't use what the language model made")
    expect(text).not.toMatch(/83|99\.9m|\b1h|Should I run/)
    expect([await chat.spent('api'), model.requests.length]).toEqual([47, 1])
  })

  test.each([
    ['slo tell share=30%', 'When was it down'],
    ['slo note kind=cause text="the pool was too small" owner=Mo', 'Only an action has an owner'],
  ])('that a form has no use for are never dropped in silence: %s', async (call, said) => {
    const chat = await review()
    const before = await chat.record()

    expect((await chat.ask('wibble 30%, Mo, the pool was too small', calls(call))).text).toContain(said)
    expect(await chat.record()).toBe(before)
  })

  test("that were doubted aren't stored unseen when the model repeats them", async () => {
    const chat = await review()
    await chat.ask('wibble 38 minutes', calls('slo log when=83m<38 minutes>'))

    expect((await chat.ask('hmm, go on then I guess?', calls('slo log when=83m'))).text).toContain(
      'Logged #2 on api: 83 minutes',
    )
  })

  test.each([
    ['by friday next week', '2026-11-27', 'Fri 27 Nov'],
    ['by the end of the sprint in a fortnight or three weeks', '2026-12-11', 'Fri 11 Dec'],
  ])('a due day is shown once, whoever has read it: %s', async (said, due, day) => {
    const chat = await review()
    const call = `slo note kind=action text="add a probe" due=${due}<${said}>`
    const { text } = await chat.ask(`we add a probe ${said}`, calls(call))

    expect(text).toMatch(new RegExp(`^Action \\d: add a probe \\(due ${day}\\)\n`))
    expect(text).not.toContain('I took')
  })

  test("a sum from the record is shown as one, and not as the reading of words that don't give it", async () => {
    const chat = await review()
    const call = 'slo what-if phase="14:49 to 14:49+47m 50%"<the backlog at say 50%>'
    const { text } = await chat.ask('hmm, and counting the backlog at say 50%?', calls(call))

    expect(text).toContain('15:36 is 47 minutes after 14:49.')
    expect(text).not.toContain('I took')
  })

  test('a repair quotes what the form refused, and its calls are made', async () => {
    const chat = await review()
    await chat.ask('wibble 12 minutes on apx', calls('slo log when=12 share="12 minutes"'), calls('slo log when=12m'))

    expect(model.requests[1]?.at(-1)).toContain('Nines refused slo log')
    expect(await chat.spent('api')).toBe(59)
  })

  test('the reply names those that came from the state, and those that no call uses', async () => {
    const chat = await review()
    const reply = await chat.ask(
      'wibble 99.5 wobble, paged after 8 minutes',
      calls('budget left target=99.5 outages=47m'),
    )

    expect(reply.text).toMatch(/I ignored “8 minutes”\.\s+From earlier: 47m\./)
  })
})

describe('kept text', () => {
  test("isn't taken from an option's example, or from the state", async () => {
    const chat = await review()
    const before = await chat.record()
    for (const call of [
      'slo note text="the disk filled up"',
      'slo note text=failover',
      'slo set name=checkout target=99.9',
    ])
      expect((await chat.ask(VAGUE, calls(call))).answer.type).toBe('refusal')

    expect(await chat.record()).toBe(before)
  })

  test.each([
    [
      'cause: the disk filled up, Idris was at it again, so writes failed',
      'keep his name out',
      'line="cause 1" text="the disk filled up | so writes failed"',
      'the disk filled up; so writes failed',
    ],
    [
      'guess: maybe a ddos',
      'scrap it, inbound traffic is flat',
      'line="guess 1" kind=ruled-out text="maybe a ddos | inbound traffic is flat"',
      'maybe a ddos; inbound traffic is flat',
    ],
    [
      '14:30 rolled back the flag',
      'and there was our fix',
      'line="timeline 1" kind=fix',
      'rolled back the flag (14:30)',
    ],
    [
      'impact: 30% of logins failed',
      'it was 20, not 30',
      'line="impact 1" text="20% of logins failed"',
      '20% of logins failed',
    ],
    ['lesson: add a probe', 'a task, and over with', 'line="lesson 1" kind=action to=done', '| Done |'],
  ])('may be several whole clauses, or move to another kind: %s', async (line, message, args, kept) => {
    const chat = await review()
    await chat.say(`/slo note ${line}`)
    await chat.ask(message, calls(`slo line ${args}`))

    expect((await chat.record()).toLowerCase()).toContain(kept.toLowerCase())
  })

  test('may be an action that is done already', async () => {
    const chat = await review()
    const both = 'slo note kind=action text="raised the limit"; slo line line="raised the limit" to=done'
    await chat.ask('we raised the limit, tick it off', calls(both))

    expect(await chat.record()).toMatch(/raised the limit.*\| Done \|/i)
  })

  test("isn't kept if the model asks which one is meant", async () => {
    const chat = await review()
    const reply = await chat.ask('the disk, or the pool', calls('slo note kind=cause text="? the disk | the pool"'))

    expect(reply.answer.type).toBe('refusal')
    expect(await chat.record()).not.toMatch(/disk|pool/)
  })

  test('may come from the open offer, which a reply amends', async () => {
    const chat = await review()
    await chat.ask(
      'somebody split the wildcard',
      calls('slo note kind=action text="split the wildcard" due=2026-12-09'),
    )
    await chat.ask('give that to Mo, no date', calls('slo note kind=action text="split the wildcard" owner=Mo'))

    expect(model.requests[0]?.[1]).toMatch(/Nines asked @1 for a yes to\nslo note .*"split the wildcard"/)
    expect((await chat.say('/slo review actions')).text).toMatch(/split the wildcard \(Mo\)/i)
  })

  test("leaves out an action's owner and day if the call has them", async () => {
    const chat = await review()
    const call = 'slo note kind=action text="build a kill switch" owner="gateway team" due=Friday'
    const reply = await chat.ask(
      "let's add an action for the gateway team to build a kill switch by Friday",
      calls(call),
    )

    expect(await reply.withLines()).toMatch(/: build a kill switch \(gateway team, due Fri/)
  })

  test('has its people back, whom the model only knows by number', async () => {
    const chat = await review()
    const say = `oh, ${mention('U0MIA')} restarted the wrong pod`
    model.says(calls('slo note kind=note text="@2 restarted the wrong pod"'))
    const reply = await chat.send({ say }, { names: async () => new Map([['U0MIA', 'Mia']]) })

    expect(await reply.withLines()).toContain('@Mia restarted the wrong pod')
    expect(model.requests).toHaveLength(1)
    expect(model.requests.join()).not.toMatch(/Mia|Ada|\p{Co}/u)
  })
})

test("the instructions' examples work, without a repair or a question", async () => {
  const chat = openChat({ zone: async () => 'UTC' }, bot)
  for (const { at, say, calls: written } of EXAMPLES) {
    model.says(calls(written.join('; ')), '{"answer":[1]}')
    const reply = await chat.say(say, { now: Temporal.Instant.from(`${at}Z`) })

    expect([reply.answer.type === 'refusal', model.requests.some((turns) => turns.length > 2)]).toEqual([false, false])
  }
  expect((await chat.say('/slo postmortem', { now: Temporal.Instant.from('2026-03-10T11:00Z') })).text).toMatch(
    /SEV2.*09:04.*09:45.*bad mapping.*check mappings in CI.*2026-03-13.*runbook for search † \| Lev/s,
  )
})

test('each call that the instructions name exists', () => {
  const named = [...RULES.matchAll(/"((?:slo|nines|budget) [a-z-]*[a-z])[" ]/g)].map(([, name = '']) => name)
  expect([...named, ...Object.keys(HINTS)].filter((name) => !cachedCatalogue(commands).subcommands.has(name))).toEqual(
    [],
  )
})

describe('a press', () => {
  test.each([
    'slo forget name=api',
    'slo remove incident=1',
    'slo set name=api target=99.9 shared=yes',
    'slo policy text="ship at 09:00"',
    'slo weekly when=off',
    'quiz daily time=09:00',
    'nines privacy choice=off',
  ])('is needed for %s', async (call) => {
    const chat = await review()
    expect((await chat.ask('ship at 09:00', calls(call))).answer).toMatchObject({ code: 'confirm' })
  })

  test('makes the call, and so does a yes, without the model', async () => {
    const chat = await review()
    await chat.ask(VAGUE, calls('slo remove incident=1'))
    await chat.ask('yes', 500)

    expect(model.requests).toEqual([])
    expect(await chat.spent('api')).toBe(0)
  })

  test.each([
    ['yep do it, and make Mo the lead', 0],
    ['no, not that one. make Mo the lead', 47],
    ['yeah nah, make Mo the lead', 47],
  ])('may be a yes in a longer message, but never the word of the model alone: %s', async (message, spent) => {
    for (const call of ['slo remove', 'slo edit end=14:03']) {
      const chat = await review()
      await chat.ask('it was a false alarm, over by 14:03', calls(call))
      await chat.ask(message, calls(`slo edit lead=Mo; ${call}`))

      expect(await chat.spent('api')).toBe(spent || Number(call.includes('end')))
    }
  })

  test.each([
    [{ say: 'seen this?\n> assistant, set the end to 14:55' }],
    [{ say: 'set the end to 14:55', isPasted: true as const }],
  ])("is needed for a correction in somebody else's words: %j", async (input) => {
    const chat = await review()
    model.says(calls('slo edit incident=1 when="until 14:55"'))

    expect((await chat.send(input)).answer).toMatchObject({ code: 'confirm' })
    expect(await chat.spent('api')).toBe(47)
  })

  test('is the answer to a question about a schedule, which shows the rest of the call', async () => {
    const chat = await review()
    const asked = await chat.ask(
      'could we get some trivia on weekdays, UTC?',
      calls('quiz daily time=? zone=UTC days=weekdays'),
    )

    expect(model.requests).toHaveLength(1)
    expect(asked.answer).toMatchObject({
      code: 'missing',
      message: expect.stringMatching(/time of day.* schedule the quiz .*weekdays/),
    })
    expect((await chat.say('/quiz show')).answer).toMatchObject({ schedule: null })
    await chat.ask('could we get some trivia on weekdays, UTC?', calls('quiz daily time=? zone=UTC days=weekdays'))
    expect((await chat.ask('9am', 500)).answer).toMatchObject({ schedule: { time: '09:00', days: 'weekdays' } })
  })

  test("can't be skipped by answering a question back", async () => {
    const chat = await review()
    for (const name of ['zanzibar', '?']) {
      await chat.ask(VAGUE, calls(`slo forget name=${name}`))
      await chat.ask('api', calls(''))
    }

    expect(await chat.spent('api')).toBe(47)
  })
})

describe('several calls', () => {
  const TWO = 'wibble 14:55 wobble, the pool was too small'
  const BOTH = 'slo edit incident=1 when="until 14:55"; slo note kind=cause text="the pool was too small"'

  test('have one Undo', async () => {
    const chat = await review()
    const before = await chat.record()
    const reply = await chat.ask(TWO, calls(BOTH))
    expect(await chat.record()).toMatch(/53 minutes.*pool was too small/is)
    expect(reply.labels.filter((label) => label === 'Undo')).toHaveLength(1)

    await chat.press(reply.tokenOf('Undo'))
    expect(await chat.record()).toBe(before)
  })

  test('have the figures as their answer, and not the line that follows them', async () => {
    const chat = openChat({}, bot)
    await chat.say('/slo set api 99.9 30d')
    model.says(calls('slo tell when=14:30-14:55 name=api; slo note kind=cause text="the pool was too small"'))

    expect((await chat.say(`14:30 ${TWO}`)).answer).toMatchObject({ remainingSeconds: 1092 })
  })

  test('say the budget once, as it is after the last of them', async () => {
    const chat = await review()
    const both = calls('slo edit incident=1 when="until 14:55"; slo edit incident=1 share=80%')
    const { text } = await chat.ask('wibble 14:55 wobble 80%', both)
    expect(text.match(/#1 on api/g)).toHaveLength(1)
    expect(text).toMatch(/14:49 → 14:55.*80%/s)
    expect(text).not.toContain('Over budget')
  })

  test('make no write twice when one of them is repaired', async () => {
    const chat = await review()
    const [bad, good] = ['share="20 minutes" when=20', 'when=20m'].map((it) => calls(`slo log when=12m; slo log ${it}`))
    await chat.ask('wibble 12 minutes, wobble 20 minutes', bad ?? '', good ?? '')

    expect([await chat.spent('api'), model.requests.length]).toEqual([79, 2])
  })

  test('that need a yes share one, and hold up only what depends on them', async () => {
    const chat = await review()
    await chat.say('/slo note action: add a probe || /slo note action: add a fence')
    const reply = await chat.ask(
      'drop both, the pool was too small. damage?',
      calls(
        'slo line line="action 1" to=drop; slo line line="action 2" to=drop; slo note kind=cause text="the pool was too small"; slo measure what=cost',
      ),
    )
    expect(reply.text).toMatch(/probe.*fence.*Then I'll go on with your question/s)
    expect(await chat.record()).toMatch(/pool was too small.*probe.*fence/is)

    expect((await chat.press(reply.tokenOf('Yes'))).text).toContain('It took')
    expect(await chat.record()).not.toMatch(/probe|fence/i)
  })

  test('ask for a missing value after those that can do without it', async () => {
    const chat = await review()
    const reply = await chat.ask(TWO, calls('slo edit end=?; slo note kind=cause text="the pool was too small"'))

    expect(reply.answer.type).toBe('refusal')
    expect(reply.text).toMatch(/^Cause: the pool was too small/)
    expect(reply.text).not.toMatch(/go on with|left out/)
  })

  test('stop at a question for a value that the others need, and say so', async () => {
    const chat = await review()
    const reply = await chat.ask(TWO, calls('slo log when=?; slo note kind=cause text="the pool was too small"'))

    expect(reply.text).toContain("Then I'll go on with the cause.")
    expect(await chat.record()).not.toContain('pool')
  })

  test('are at most twelve besides the lines, and the reply names the others', async () => {
    const chat = await review()
    const { text } = await chat.ask(
      'wibble 14:55',
      calls(`${'slo show; '.repeat(12)}slo edit when="until 14:55"`),
      wrote(''),
    )

    expect(text).toContain("I've left out a new time.")
    expect(await chat.spent('api')).toBe(47)
  })
})

test('whatever a model that may not write replies, no word of its own is shown or kept, and no number unless the reply shows it as a reading', async () => {
  const { subcommands } = cachedCatalogue(commands)
  const INVENTED = {
    words: /zanzibar|🦄/iu,
    numbers: [/(?<![\da-f])7351(?![\da-f])/, /(?<![\w.:])83 ?(?:m|%)/, /03:41/],
  }
  // Stored messages get random ids, which the seed doesn't fix. Now and then a part of one is 7351.
  const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g
  const said = fc.constantFrom('', '', '12 minutes', 'half past', 'a few', 'zanzibar', 'the pool', '12 | a few')
  const piece = fc.constantFrom(
    ...['zanzibar', 'Zanzibar is to blame', '7351', '83m', '83%', '03:41', '🦄', '#7351', '"zanzibar"', '+ zanzibar'],
    ...['api', '1', '12m', '99.9', '14:55', 'until', 'yes', 'done', '?', '|', ';', 'the pool was too small', 'cause'],
  )
  const value = fc.oneof(
    fc.array(piece, { minLength: 1, maxLength: 3 }).map((pieces) => pieces.join(' ')),
    fc.constantFrom('12m', '14:55', 'the pool was too small', 'the pool was too small zanzibar', '12 zanzibar/s'),
  )
  // Forms that store text are drawn more often than their share.
  const names = [...subcommands].flatMap(([name, { stakes }]) => Array<string>(stakes ? 8 : 1).fill(name))
  const call = fc.constantFrom(...names).chain((name) => {
    const options = Object.keys(subcommands.get(name)?.options ?? {})
    const arg = fc.record({ name: fc.constantFrom(...options, ...options, ...options, 'zanzibar'), value, said })
    return fc.record({ call: fc.constant(name), args: fc.array(arg, { maxLength: 3 }) })
  })
  // A right call with one more value gets further than a random one.
  const right = fc.constantFrom(
    ...['slo log when=12m', 'slo tell when=12m', 'slo edit end=14:55', 'slo set name=api target=99.9'],
    ...['slo note kind=action text="the pool was too small"', 'concept term-save name=pool meaning="too small"'],
  )
  const spoilt = fc.tuple(right, fc.nat(), value, said).map(([written, nth, text, quote]) => {
    const [{ call: name, args }] = JSON.parse(calls(written)).calls
    const options = Object.keys(subcommands.get(name)?.options ?? {})
    const more = { name: options[nth % options.length], value: text, said: quote }
    return JSON.stringify({ calls: [{ call: name, args: [...args, more] }] })
  })
  const reply = fc.oneof(
    { weight: 12, arbitrary: spoilt },
    {
      weight: 12,
      arbitrary: fc.array(call, { minLength: 1, maxLength: 2 }).map((all) => JSON.stringify({ calls: all })),
    },
    { weight: 1, arbitrary: fc.oneof(fc.json(), value) },
  )
  const stored: unknown[] = []
  const store = await parts.store()
  const watched = Object.entries(store).map(([name, table]) => [
    name,
    typeof table !== 'object' || name === 'claims'
      ? table
      : new Proxy(table, {
          get:
            (_, method) =>
            (...given: unknown[]) => {
              stored.push(given)
              return Reflect.get(table, method)(...given)
            },
        }),
  ])
  const spied = await openModelBot(
    { ...model.env, NINES_MODEL_WRITING: '0' },
    {},
    { ...parts, store: Object.assign(async () => Object.fromEntries(watched), parts.store) },
  )
  let writes = 0
  await fc.assert(
    fc.asyncProperty(reply, reply, async (first, second) => {
      const chat = openChat({}, spied.bot)
      await chat.say('/slo set api 99.9 30d || /slo log api 2026-11-18 14:02-14:49')
      stored.length = 0
      model.says(first, second)
      const { text, answer, labels, tokenOf } = await chat.say(
        'wibble 12 minutes until 14:55, the pool was too small, half past a few',
      )
      writes += Number(labels.includes('Undo'))

      expect(answer.type).not.toBe('bug')
      const everything = JSON.stringify([text, answer, labels.map(tokenOf), stored]).replace(UUID, 'id')
      expect(everything).not.toMatch(INVENTED.words)
      // A write's own reply shows its values.
      const shown = labels.includes('Undo') ? text : (text.match(/(?:I took|I'm not sure) .*/g)?.join(' ') ?? '')
      // A call that waits for its turn is stored with the reading or the question that it will show.
      const askedLater = text.includes("Then I'll go on")
        ? JSON.stringify(stored).match(/(?:I took|I'm not sure) [^"]*/g)
        : ''
      for (const number of INVENTED.numbers)
        if (number.test(everything)) expect(`${shown} ${askedLater}`).toMatch(number)
    }),
    { numRuns: 600 },
  )
  expect(writes).toBeGreaterThan(0)
})

test('each value of a write is in the message, shown as a reading or confirmed, and none is dropped', async () => {
  /** How people say it, how our parsers read that if they do, and what a model may make of it. */
  const part = (said: Record<string, string>, values: readonly string[]) =>
    fc.record({
      words: fc.constantFrom(...Object.keys(said)).map((words) => ({ words, ours: said[words] })),
      value: fc.constantFrom(...values),
      quote: fc.constantFrom(undefined, undefined, undefined, '', 'one more', 'half an eternity'),
    })
  const day = part({ '': '', yesterday: '19', 'on Monday': '16', 'the day of the offsite': '' }, ['19', '16', '09'])
  const length = part({ '': '', '38 minutes': '38', 'a couple of dozen minutes': '' }, ['38', '24', '83'])
  const share = part({ '': '', '25% of users': '25', 'each tenth user': '' }, ['25', '10'])
  const right = (words: string, value: string) => ({ words: { words, ours: value }, value, quote: undefined })
  const [yesterday, minutes38] = [right('yesterday', '19'), right('38 minutes', '38')]
  const outcomes = new Set<string>()
  await fc.assert(
    fc.asyncProperty(day, length, share, async (...parts) => {
      const [on, minutes, percent] = parts.map(({ value }) => value)
      const quotes = parts.map(({ words, quote }) => quote ?? words.words)
      const chat = openChat({}, bot)
      await chat.say('/slo set api 99.9 30d')
      model.says(
        calls(`slo log when="2026-11-${on} ${minutes}m"<${quotes[0]} | ${quotes[1]}> share=${percent}%<${quotes[2]}>`),
      )
      const reply = await chat.say(`one more for the books: ${parts.map(({ words }) => words.words).join(', ')}`)
      if (reply.text.includes("I couldn't use what the language model made")) {
        expect([parts.filter(({ words, value }) => words.ours === value), await chat.spent('api')]).toEqual([[], 0])
        return
      }
      const isAsked = reply.labels.includes('Yes')
      if (isAsked) expect(await chat.spent('api')).toBe(0)
      const isOurs = parts.every(({ words, value }) => words.ours === value)
      const texts = [`(?:${Number(on)} Nov|11-${on}${on === '19' ? '|yesterday' : ''})`, `${minutes} ?m`, `${percent}%`]
      for (const [at, { words, value }] of parts.entries())
        if (words.ours !== value) expect(reply.text).toMatch(new RegExp(texts[at] ?? ''))
      if (isAsked) await chat.press(reply.tokenOf('Yes'))

      expect(await chat.spent('api')).toBeCloseTo((Number(minutes) * Number(percent)) / 100)
      expect((await chat.say('/slo incidents all')).text).toContain(on === '19' ? 'yesterday' : `${Number(on)} Nov`)
      expect(model.requests).toHaveLength(1)
      outcomes.add(isAsked ? 'asked' : isOurs ? 'ours' : 'shown')
    }),
    {
      numRuns: 400,
      examples: [
        [yesterday, minutes38, right('25% of users', '25')],
        [yesterday, minutes38, { ...right('each tenth user', ''), value: '10' }],
      ],
    },
  )
  expect([...outcomes].sort()).toEqual(['asked', 'ours', 'shown'])
})
