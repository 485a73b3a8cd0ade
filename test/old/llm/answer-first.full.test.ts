// A question gets its answer whatever else its message needs, and what somebody confirms is kept.

import { afterAll, describe, expect, test } from 'vitest'
import { sloCall } from '../../../src/core/call.ts'
import { serveDrafts } from '../drafts/drafting.ts'
import { openChat } from '../../support/channel.ts'
import { calls, openModelBot, wrote } from '../../support/model-server.ts'

const { model, openReview } = await serveDrafts()
const { bot } = await openModelBot(model.env)
afterAll(model.close)
const sent = (): string => model.requests.at(-1)?.slice(1).join('\n') ?? ''

describe('an answer', () => {
  test.each([
    ['a doubted line', 'slo note kind=cause text="the pool had 17 slots"; slo ask'],
    ['a doubted time', 'slo edit when=14:02-14:51<14:50>; slo ask'],
    ['a doubted time, with a figure that depends on it', 'slo edit when=14:02-14:51<14:50>; slo measure what=left'],
    ['a change that needs a Yes', 'slo set name=checkout target=99.5; slo ask'],
    ['a missing value', 'slo note kind=cause text=?; slo ask'],
    ['a call that is left out', 'slo edit nonsense=1; slo ask'],
  ])("comes first, and doesn't wait for %s", async (_, translated) => {
    const chat = await openReview()
    model.says(([, request = '']) => (request.startsWith('TASK') ? wrote('Yes, twice.') : calls(translated)))
    const { text } = await chat.say('the pool ran dry until 14:50, and 99.5 would do. how bad is that?')

    expect(text).toMatch(/^Yes, twice\./)
    expect(await chat.spent('checkout')).toBe(34)
  })

  test('leaves the doubt to be settled, and is not written again after the Yes', async () => {
    const chat = await openReview()
    model.says(calls('slo edit when=14:02-14:51<14:50>; slo ask'), wrote('Bad enough.'))
    const { tokenOf } = await chat.say('it went on until 14:50. how bad is that?')
    await chat.press(tokenOf('Yes'))

    expect([await chat.spent('checkout'), model.requests.length]).toEqual([49, 2])
  })

  test.each([
    ['4ish', '16:00'],
    ['half four', '16:30'],
  ])('has one short line under it, and no word on symptoms or on how a line spells %s', async (said, time) => {
    const line = `slo note kind=impact text="Search has failed since about ${time}"`
    model.says(calls(`slo tell when="since ${time}"<${said}> service=search; ${line}; slo ask`), wrote('Yes.'))
    const { text, labels } = await openChat({}, bot).say(
      [`search failing since ${said}. disk at 91%.`, '```', 'pod q8x1m4zt', '```', 'seen this?'].join('\n'),
    )

    expect(text).toMatch(/^Yes\.\s+Noted: search is down since [^.]*\.\s+A language model wrote this answer\.$/)
    expect(labels).toContain('Show lines')
  })

  test('still names a share that the record lacks', async () => {
    model.says(calls('slo tell when="since 16:40"<16:40>; slo ask'), wrote('Yes.'))

    expect((await openChat({}, bot).say('down since 16:40 for 30% of users. seen this?')).text).toContain('“30%”')
  })

  test('lets the model mend a doubted line, instead of asking about it', async () => {
    const chat = await openReview()
    const [wrong, right] = ['the pool had 17 slots', 'the pool ran dry'].map(
      (text) => `slo note kind=cause text="${text}"; slo ask`,
    )
    model.says(calls(`${wrong}`), calls(`${right}`), wrote('Yes.'))

    expect((await chat.say('the pool ran dry. seen this?')).text).toMatch(/^Yes\.\s+Cause: the pool ran dry[^?]*$/)
  })

  test.each([
    ['slo tell when=?', /For the record: When was it\? For example [^\n]*\s+A language/],
    ['slo tell when="since 16:31"<16:30>', /For the record: [^\n]*16:31[^\n]*\?\s+A language/],
  ])('is followed by the bare question for %s', async (call, question) => {
    model.says(calls(`${call}; slo ask`), wrote('Yes.'))

    expect((await openChat({}, bot).say('search broke around 16:30. seen this?')).text).toMatch(question)
  })

  test("doesn't ask for the SLO in mid-outage", async () => {
    model.says(calls('slo tell when="since 16:40"<16:40> service=search; slo ask'), wrote('Not that I know.'))
    const { text } = await openChat({}, bot).say('search is down since 16:40. seen this before?')

    expect(text).toMatch(/^Not that I know\.\s+Noted: search is down/)
    expect(text).not.toContain('SLO')
  })
})

test.each([
  ['the log says [2026/11/20 14:05:12] pool full', 'slo note kind=timeline text="pool full" time=14:05<14:05:12>'],
  ['it really began 2ish I think', 'slo edit when=14:00-14:36<2ish>'],
])('a time is compared by its value: %s', async (message, call) => {
  const chat = await openReview()
  model.says(calls(call))

  expect((await chat.say(message)).labels).toContain('Undo')
})

test('a call that only reads says how it read a day, and needs no Yes', async () => {
  const chat = openChat({}, bot)
  await chat.say('/slo set api 99.9 30d')
  model.says(calls('slo show period=2026-10-31<over Halloween>'))
  const { text, labels } = await chat.say('how did we do over Halloween?')

  expect(text).toContain('I took “over Halloween” as Sat 31 Oct')
  expect(labels).not.toContain('Yes')
})

test.each([
  ['if we go down for 25 min on saturday for the resize are we still inside?', 'slo what-if another=25m<25 min>'],
  ['say it happens again over xmas at 40% and runs 11h. do we blow it?', 'slo what-if another="11h 40%"<11h | 40%>'],
  ['we have 20 minutes of maintenance on 5 Dec, does that fit?', 'slo what-if another=20m<20 minutes>'],
])('a right call for a sum gets through: %s', async (message, call) => {
  const chat = openChat({}, bot)
  await chat.say('/slo set api 99.9 30d')
  model.says(calls(call), 500)

  expect((await chat.say(message)).answer.type).toBe('error-budget')
})

describe('a timeline line without a time', () => {
  const LINES = ['the cache was flushed', 'the pool was doubled']
  const notes = LINES.map((text) => `slo note kind=timeline text="${text}"`).join('; ')

  test.each([
    ['that the model proposed', [calls('slo ask'), wrote('Here.', { also: `${notes}; slo write for=postmortem` })]],
    ['that waited with a doubted change', [calls(`slo edit when=14:02-14:51<14:50>; ${notes}`)]],
  ])('%s is kept after the Yes', async (_, replies) => {
    const chat = await openReview()
    model.says(...replies, wrote('# Draft'))
    const asked = await chat.say(`${LINES.join(' and ')}, until 14:50. keep that?`)
    await chat.press(asked.tokenOf('Yes'))
    const record = JSON.stringify((await chat.say('/slo review')).answer.lines)

    for (const line of LINES) expect(record).toContain(line)
  })
})

describe('a question on a concept', () => {
  const QUESTION = 'would jitter help if all my clients are cron jobs?'

  test('is answered from whole entries, with their cards as buttons', async () => {
    const chat = openChat({}, bot)
    model.says(calls('concept answer term=jitter'), wrote('Yes, spread them.', { entries: ['jitter'] }))
    const { text, tokenOf } = await chat.say(QUESTION)

    expect(text).toMatch(/^Yes, spread them\.\s+A language model wrote this answer\.$/)
    expect(sent()).toMatch(/\[jitter\] Jitter: definition\. .*\[jitter\] Jitter\n.* {2}applies: /s)
    const [, definition = ''] = /\[jitter\] Jitter: definition\. (.*)/.exec(sent()) ?? []
    expect(sent().split(definition)).toHaveLength(2)
    expect(sent()).not.toContain('Calls that may fit')
    expect((await chat.press(tokenOf('Jitter'))).answer.id).toBe('jitter')
  })

  test('in a review is answered for that incident, in two requests', async () => {
    const chat = await openReview()
    model.says(calls('concept answer term=jitter'), wrote('Not here.'))

    expect([(await chat.say(QUESTION)).answer.words, model.requests.length]).toEqual(['Not here.', 2])
  })
})

test.each([
  ['14:00-14:35', '99.9', '{= 35 / 43.2 as percent}', '81%', '35 minutes', '8.2 minutes'],
  ['09:41:30-10:52', '99.5', '{= 70.5 / 216 as percent}', '33%', '70.5 minutes', '145.5 minutes'],
])('a receipt, a summary and a sum round %s as the postmortem does', async (when, target, sum, share, length, left) => {
  const chat = openChat({}, bot)
  model.says(calls(`slo tell when=${when} target=${target}`), calls('slo ask'), wrote(`It took ${sum}.`))
  const receipt = await chat.say(`we were toast ${when}, and are on ${target}`)
  const answer = await chat.say('so how bad is that for us?')
  const [summary, postmortem] = [await chat.say('/slo review'), await chat.say('/slo postmortem')]

  for (const { text } of [receipt, summary, postmortem]) for (const each of [length, left]) expect(text).toContain(each)
  for (const { text } of [answer, postmortem]) expect(text).toContain(share)
})

test('half a minute is kept in a balance', async () => {
  expect((await openChat({}, bot).say('/budget 99.5 30d 70m30s')).text).toMatch(/^145\.5 minutes left: 70\.5 /)
})

test('the card, the material and the postmortem round a cost alike', async () => {
  const chat = openChat({}, bot)
  await chat.say('/slo set api 99.9 30d || /slo log api 14:02:30-14:40 60% || /slo note cause: a leak')
  model.says(wrote('Fine.'))
  const { tokenOf } = await chat.say('/slo write postmortem')
  const texts = [
    await chat.send({ call: sloCall('card') }),
    await chat.say('/slo postmortem'),
    await chat.press(tokenOf('Show the working')),
  ]

  for (const { text } of texts) expect(text).toMatch(/^(?!.*\b(?:38|21|23) minutes).*37\.5 minutes.*52%/s)
  expect(sent()).toMatch(/took 52% of the error budget \(22\.5 minutes\)/)
  expect(sent()).not.toMatch(/52\.\d+%/)
})

test("today's budget in the material counts the outage that isn't logged, so there's no difference to explain", async () => {
  const chat = openChat({}, bot)
  await chat.say('/slo set api 99.9 30d || /slo log api 3 Nov 10:00-10:05')
  model.says(calls('slo tell when=14:00-14:30<14:00-14:30> name=api'), calls('slo ask'), wrote('No.'))
  await chat.say('api was toast 14:00-14:30')
  await chat.say('have we seen this before?')

  expect(/BUDGETS TODAY.*?\n\n/s.exec(sent())?.[0]).toMatch(/35 minutes spent.*8\.2 minutes left/)
})

test.each([
  ['99.95 30d', '31m', '65%', '1.4'],
  ['99.9 30d', '47m', '100%', '3.8'],
  ['99.9 7d', '17m', '50%', '1.6'],
])('a what-if on %s gives the model one balance', async (slo, length, share, left) => {
  const chat = openChat({}, bot)
  await chat.say(`/slo set api ${slo} || /slo log api 14:00-14:35`)
  model.says(calls(`slo what-if length=${length}<${length}> share=${share}<${share}>; slo ask`), wrote('Yes.'))
  await chat.say(`would ${length} at ${share} have blown it?`)
  const result = sent().split('WHAT NINES REPLIED')[1] ?? ''

  expect([...result.matchAll(/([\d.]+) minutes (?:left|over)|by ([\d.]+) minutes/g)].map(([, gap]) => gap)).toEqual([
    left,
  ])
  expect(result).not.toContain('remaining')
})

test('the model is told the length at which its answer is cut', async () => {
  const chat = await openReview()
  model.says(calls('slo ask'), wrote('word '.repeat(620)))
  const { text } = await chat.say('why did that happen?')

  expect([sent(), text]).toEqual([
    expect.stringContaining('At most: 3000 characters'),
    expect.stringContaining('too long'),
  ])
})
