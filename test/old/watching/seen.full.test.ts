// An outage is priced by what people saw, and never by a model's guess. checkout's budget is 43.2 minutes, and it was saved on 1 May.

import { describe, expect, test } from 'vitest'
import { sloCall } from '../../../src/core/call.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { calls, wrote } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'
import { direct } from '../../support/stores.ts'
import { openTeam, textOf } from './team.ts'

const HOME = { thread: 't1' }

/** @param talk the messages of 3 May, by their times */
async function told(phases: string, talk: Record<string, string>, said?: string) {
  const team = await openTeam()
  for (const [time, words] of Object.entries(talk)) await team.say(`05-03 ${time}`, words, HOME)
  team.model.reads(finds({ day: '2027-05-03', outages: [{ phases, said, title: 'Lost carts' }] }), '{}')
  const [card] = await team.tickAt('05-03 22:00', '05-03 22:31')
  async function material(call = 'slo measure what=cost') {
    team.model.says(calls(call), wrote('It had trouble.'))
    await team.send('and how badly did that hurt us', HOME)
    return team.model.requests.at(-1)?.[1] ?? ''
  }
  /** All that people and the model get to read of it, but for the working. */
  async function everywhere() {
    const typed = ['/slo postmortem U1', '/slo incidents', '/slo deploy', '/slo review U1']
    const replies = []
    for (const line of typed) replies.push(await team.ask(line, { thread: 'other' }))
    const [postmortem, list, verdict, review] = replies
    return {
      card: textOf(card),
      postmortem,
      list,
      verdict: verdict?.split('\n')[0],
      review,
      material: await material(),
    }
  }
  return { ...team, card: textOf(card), material, everywhere }
}

const SEEN = { '14:04': 'carts are getting lost', '14:30': 'still losing them, restarting', '14:54': 'all clean again' }
const at = (share: string) => ({ ...SEEN, '14:04': `${share} of checkout's requests fail` })

describe('the card', () => {
  test.each([
    [
      'a stated share',
      '13:10..14:04-14:30..14:54 40%',
      at('40%'),
      'Seen from 14:04 to 14:54 (50 minutes at 40%), and it may have begun earlier.\nTook 46% of the budget (20 of 43.2 minutes). 23.2 minutes left after it.',
    ],
    [
      'a start that is known to ten minutes',
      '13:56..14:04-14:30..14:54 33%',
      at('33%'),
      'Seen from 14:04 to 14:54 (50 minutes at 33%).\nTook 38% of the budget (16.5 of 43.2 minutes). 26.7 minutes left after it.',
    ],
    [
      'a stated range',
      '14:04-14:54 20%..40%',
      at('20 to 40%'),
      'Took 23 to 46% of the budget (10 to 20 of 43.2 minutes). 23.2 to 33.2 minutes left after it.',
    ],
    [
      'a share that the model has estimated',
      '13:10..14:04-14:30..14:54 5%..45%',
      SEEN,
      'Nobody has said what share failed. Each 10% costs 5 minutes, so the 43.2 minutes that were left are gone above about 86% for 50 minutes, or less if it began earlier.',
    ],
    [
      'one share that the model has made up',
      '14:04-14:30 15%',
      SEEN,
      'Seen from 14:04 to 14:30 (26 minutes).\nNobody has said what share failed. Each 10% costs 2.6 minutes, so even 100% fits into the 43.2 minutes that were left.',
    ],
    [
      'an outage that somebody called a full one',
      '13:10..14:04-14:30 100%',
      { ...SEEN, '14:04': 'checkout is down' },
      'Took 60% of the budget (26 of 43.2 minutes). 17.2 minutes left after it.',
    ],
    [
      'an outage that only the model calls a full one',
      '14:04-14:30 100%',
      SEEN,
      'Took 60% of the budget (26 of 43.2 minutes) if everything failed. 17.2 minutes left after it.',
    ],
    [
      'a stated share, and then a phase that only the model calls a full outage',
      '14:04-14:30 40%; 14:30-14:54 100%',
      at('40%'),
      'Seen from 14:04 to 14:30 at 40%, then from 14:30 to 14:54 (50 minutes).\nTook 80% of the budget (34.4 of 43.2 minutes) if everything failed in the time without a stated share.',
    ],
    [
      'a fix that nobody has seen work',
      '13:10..14:00-14:30..14:40 5%..45%',
      { '14:04': 'carts are getting lost', '14:30': 'pulled the canary' },
      "Reported at 14:04, and its end isn't known.",
    ],
    [
      'an all-clear that comes hours later',
      '08:00-08:20..21:00 40%',
      { '08:00': '40% of requests fail', '08:20': 'still failing', '21:00': 'that is fine now btw' },
      "Last seen at 08:20, and over by 21:00. Its end isn't known.\nTook at least 19% of the budget (8 of 43.2 minutes). At most 35.2 minutes left after it.",
    ],
    [
      'times that the model has guessed',
      '12:30..14:10-15:30..16:05 40%',
      { '14:35': '40% stall since after lunch', '16:20': 'it has been fine for a bit' },
      'Reported at 14:35, and over by 16:20. People put the share that failed at 40%.\nIts cost is unknown without its length.',
    ],
    [
      'a stated length whose times the model has guessed',
      '03:10-03:30 50%',
      { '09:00': 'half of the requests failed for 20 minutes in the night' },
      'It lasted 20 minutes, at 50%.\nTook 23% of the budget (10 of 43.2 minutes).',
    ],
    [
      'a length that the model has guessed',
      '-1m..15m 100%',
      { '09:00': 'checkout was down for a blip in the night' },
      'Its cost is unknown without its length.',
    ],
    [
      'a stated range of lengths',
      '-20m..30m 100%',
      { '09:00': 'checkout was down for 20-30 minutes' },
      'It lasted 20 to 30 minutes, at 100%.\nTook 46 to 69% of the budget (20 to 30 of 43.2 minutes).',
    ],
    [
      'a share that is only stated for one phase',
      '14:04-14:30 100%; 14:30-14:54 5%..30%',
      { ...SEEN, '14:04': 'checkout is down' },
      'Took at least 60% of the budget (26 of 43.2 minutes). At most 17.2 minutes left after it. Nobody has said what share failed in the rest of it. Each 10% costs 2.4 minutes',
    ],
  ])('with %s', async (_, phases, talk, words) => {
    expect((await told(phases, talk)).card).toContain(words)
  })
})

test('a report on the day after the likely start has its own day', async () => {
  const team = await openTeam()
  await team.say('05-04 08:14', 'uploads got stuck overnight', HOME)
  await team.say('05-04 09:20', 'uploads are fine again', HOME)
  const phases = [
    { start: '2027-05-03 16:30..2027-05-03 17:00', end: '2027-05-04 08:14..2027-05-04 09:20', share: '?' },
  ]
  const outage = { id: 'o1', slo: 'checkout', state: 'real', phases, from: [1, 2] }
  team.model.reads(JSON.stringify({ about: 'o1', outages: [outage], lines: [] }), '{}')
  const [card] = await team.tickAt('05-04 10:00', '05-04 10:31')

  expect(textOf(card)).toMatch(/3 May.*\s+Reported at 4 May 08:14, and over by 09:20/)
})

test.each([
  ['14:04-14:30 5%..90%', 19],
  ['14:04-14:54 5%..70.1%', 8.1],
])('a yes never rounds up the least that is left: %s', async (phases, left) => {
  expect(await (await told(phases, SEEN)).ask('/slo deploy')).toContain(`has at least ${left} of 43 minutes left`)
})

describe('a new outage with only a day', () => {
  const KNOWN = { phases: '05:00..08:45-10m..90m 1%..20%', title: 'Some 503s', from: '503s' }
  const OTHER = { id: 'o7', phases: '-? ?', title: 'Orders not settled', from: 'recon' }

  test("doesn't replace one of that day that has a length", async () => {
    const team = await openTeam()
    await team.say('05-03 09:34', 'the batch threw some 503s first thing', HOME)
    team.model.reads(finds({ day: '2027-05-03', outages: [KNOWN] }))
    const [card] = await team.tickAt('05-03 10:00', '05-03 10:31')
    await team.say('05-04 08:21', "recon has yesterday's orders as not settled", { thread: 't2' })
    team.model.reads(finds({ day: '2027-05-03', outages: [OTHER] }))
    await team.tickAt('05-04 08:40', '05-04 09:15')

    expect(textOf(card)).toContain('Some 503s')
    expect(team.cards().map(textOf).join()).toContain('Orders not settled')
    expect(await team.ask('/slo deploy')).toMatch(/^That depends/)
  })

  test.each([[[KNOWN, OTHER]], [[OTHER, KNOWN]]])("isn't taken for its twin in the same reading", async (outages) => {
    const team = await openTeam()
    await team.say('05-03 09:34', 'the batch threw some 503s first thing')
    await team.say('05-03 09:36', 'and recon has some orders as not settled')
    team.model.reads(finds({ day: '2027-05-03', outages }))
    await team.tickAt('05-03 10:00', '05-03 10:31')
    const cards = team.cards().map(textOf).join()

    expect(cards).toContain('Some 503s')
    expect(cards).toContain('Orders not settled')
    expect(await team.ask('/slo deploy')).toMatch(/^That depends/)
  })
})

test("a model's guesses only show in the working", async () => {
  const team = await told('12:30..14:10-15:30..16:05 20%..80%', {
    '14:35': 'checkout has been stalling since after lunch',
    '16:20': 'it has been fine for a bit',
  })

  for (const [where, text] of Object.entries(await team.everywhere()))
    expect(text, where).not.toMatch(/12:30|14:10|15:30|16:05|115 min|[28]0%|estimated/)
  expect(plainReply(await team.read(sloCall('show', { name: 'checkout' })))).toContain('Chat suggests that')
})

describe('single times that only the model has guessed', () => {
  const LOOSE = { '14:35': 'checkout was flaky after lunch, fine now' }

  test.each([
    ['13:17-14:03 100%', /^That depends on U1.*From when to when was it\?/],
    ['13:17-13:29 100%', /^Yes\. checkout seems to have budget left/],
    ['13:11..13:17-14:03..14:09 100%', /^No\. checkout looks over budget/],
  ])('give no figure, and no condition without one: %s', async (phases, verdict) => {
    const texts = await (await told(phases, LOOSE)).everywhere()

    expect(texts.verdict).toMatch(verdict)
    for (const [where, text] of Object.entries(texts))
      expect(text, where).not.toMatch(/13:17|14:03|\b(46|3|12|31) (min|of)|if everything failed/)
  })

  test("settle no month's result, and aren't quoted once somebody corrects them", async () => {
    const team = await told('13:17-14:03 100%', LOOSE)

    expect(await team.ask('/slo report May')).not.toMatch(/has missed|46 minutes in all/)
    expect(await team.ask('/slo edit U1 start=13:30')).toMatch(/^Seen at 13:30, and over by 14:35/)
    expect(await team.ask('/slo edit U1 20m')).toMatch(/^Seen from 13:30 to 13:50/)
  })

  test('are listed once among the decisions of a report', async () => {
    const team = await told('12:31..14:11-15:31..16:06 22%..77%', { '14:35': 'stalling', '16:20': 'fine for a bit' })
    team.setClock('06-01 10:00')
    await team.send('/slo exclude U1 vendor outage')

    expect((await team.ask('/slo report May')).match(/leaves out U1/g)).toHaveLength(1)
  })

  test("aren't logged unless somebody types them", async () => {
    const team = await told('13:17-14:03 100%', LOOSE)
    const form = await team.send('/slo log U1', { thread: 'other' })

    expect(form.answer.type).toBe('review-form')
    expect((await team.press(await team.send('/slo deploy'), 'Log…')).answer.type).toBe('review-form')
    expect(plainReply(await team.fill(form, { start: '13:30', end: '13:50' }))).toMatch(/^Logged #1.*20 minutes/)
  })

  test("aren't the start or the last sign of a running outage", async () => {
    const team = await openTeam()
    await team.say('05-03 14:00', 'checkout has been flaky for a while', HOME)
    team.model.reads(finds({ outages: ['13:11..13:47-13:55..running 10%..50%'] }), '{}')
    await team.tickAt('05-03 14:16')
    expect(await team.ask('/slo deploy')).toContain('has been failing since 14:00 UTC or earlier')

    for (const line of ['/slo postmortem U1', '/slo review U1']) expect(await team.ask(line)).not.toMatch(/13:47|13:55/)

    team.setClock('05-03 17:00')
    expect(await team.ask('/slo deploy')).not.toMatch(/13:47|13:55/)
  })

  test("aren't given as what is known so far of an outage without an end", async () => {
    const team = await told('12:31..14:11-? 22%..77%', { '14:35': 'checkout has been stalling' })

    for (const line of ['/slo postmortem U1', '/slo review U1']) expect(await team.ask(line)).not.toContain('14:11')
  })

  test.each(['13:17-14:03 100%', '12:30..13:17-13:50..14:03 100%'])(
    'are found in an outage that 1.12 has stored without marks: %s',
    async (phases) => {
      const team = await told(phases, LOOSE)
      const tables = await direct(
        team.config,
        "select name from sqlite_master where sql like '%outages%' and type = 'table'",
      )
      for (const { name } of tables) {
        const [columns] = await direct(team.config, `select * from ${name} limit 1`)
        if (columns && 'outages' in columns)
          await direct(team.config, `update ${name} set outages = replace(outages, '"guessed"', '"unread"')`)
      }
      expect(await team.kept()).toContain('unread')

      const { card: _, ...texts } = await team.everywhere()
      for (const [where, text] of Object.entries(texts)) expect(text, where).not.toMatch(/13:17|13:50|14:03|46 min/)
    },
  )
})

test("a period's estimate adds up as it's printed", async () => {
  // 13.5 minutes spent and 29.7 left would make 44.
  const team = await told('14:04-14:54 4%..50%', SEEN)

  expect(await team.ask('/slo checkout')).toMatch(
    /estimated 29 minutes left.*about 14 minutes spent, 43 minutes allowed/,
  )
})

test("without a stated share, only a period's totals have a cost", async () => {
  const team = await told('06:00..09:30-11:00..11:30 5%..45%', {
    '09:30': 'some people cannot pay',
    '11:00': 'more complaints',
    '11:30': 'payments look normal now',
  })
  const texts = await team.everywhere()

  for (const [where, text] of Object.entries(texts))
    expect(text, where).not.toMatch(/(?<!hours )\b30 min|13\.2|25%|45%|estimated/)
  expect(texts.postmortem).toContain('To settle its cost, look up when it began and what share of requests failed')
  expect(await team.ask('/slo')).toContain('an estimated 13 minutes left')
  expect((await team.gate()).unconfirmed?.estimatedRemainingSeconds).toBe(792)
})

test('a verdict names the start at which it tips, if only that is in the way', async () => {
  const team = await told('15:20..16:10-16:22..16:37 100%', {
    '16:10': 'checkout is down',
    '16:22': 'still dead',
    '16:37': 'orders are coming in again',
  })

  expect(await team.ask('/slo deploy', HOME)).toContain(
    'What people saw fits the budget, unless it began before 15:54 UTC. When did it begin?',
  )
})

test('a guess is gone once a message has the value', async () => {
  const team = await told('14:04-14:30 100%', SEEN)
  await team.say('05-03 22:40', 'checkout was completely down btw', HOME)
  team.model.reads(finds({ day: '2027-05-03', outages: [{ id: 'o1', phases: '14:04-14:30 100%' }] }), '{}')
  await team.tickAt('05-03 22:56', '05-03 23:11')

  expect(textOf(team.cards()[0])).toContain('14:04 started · 14:30 ended · 26 minutes')
})

describe('a record that begins inside the window', () => {
  test.each([
    'slo measure what=cost',
    'slo measure what=met',
    'slo measure what=availability',
    'slo show name=checkout',
  ])('gives the model its first day, and no uptime or result: %s', async (call) => {
    const material = await (await told('14:04-14:54 40%', at('40%'))).material(call)

    expect(material).toContain("Its record only begins on 1 May, so what's left assumes no earlier outage")
    expect(material).not.toMatch(/99\.9\d+%|met true|you're within/i)
  })

  test('reaches back to its first logged incident', async () => {
    const team = await told('14:04-14:54 40%', at('40%'))
    await team.send('/slo log checkout 2027-04-20 10:00-10:05', { thread: 'other' })

    expect(await team.material()).toContain('Its record only begins on 20 Apr')
  })
})

test.each([
  ['/slo measure what=paged', 'how long it lasted and what share of requests failed'],
  ['/slo measure what=credit tiers="10% below 99.9"', 'how long it lasted and what share of requests failed'],
  ['/slo measure what=within length=4h', 'how long it lasted'],
  ['/slo what-if share=10% incident=U1', 'how long it lasted'],
])("%s doesn't calculate with a guess", async (line, missing) => {
  const team = await told('12:30..14:10-15:30..16:05 30%', {
    '14:35': 'stalling since lunch',
    '16:20': 'fine for a bit',
  })

  expect(await team.ask(line, HOME)).toContain(`I can't tell without knowing ${missing}.`)
})

test("a hold before a model's answer makes sense by itself, and has no figure that rests on a guess", async () => {
  const team = await told('06:00..09:30-11:00..11:30 5%..45%', { '09:30': 'errors', '11:00': 'more', '11:30': 'fine' })
  team.model.says(calls('slo deploy'), wrote("I'd wait for the replica."))

  expect(await team.ask('so is it ok to put the parser back out', HOME)).toMatch(
    /^That depends: the outage of 3 May may have cost more than checkout can afford\.\s+I'd wait for the replica\.[^?]*$/,
  )
  expect(team.model.requests.at(-1)?.[1]).toContain('Do you know the share?')
})

test.each([
  ['14:27', /^No: at most 54% of the budget is left, and your policy wants 56%/],
  ['14:15', /^That depends/],
])('if what people saw breaks the policy, with a last sign at %s', async (lastSign, verdict) => {
  const talk = { '14:10': 'checkout is completely down', [lastSign]: 'fix is out', '14:30': 'back' }
  const team = await told(`14:00..14:10-${lastSign}..14:30 100%`, talk)
  await team.ask('/slo policy min=56', HOME)

  expect(await team.ask('/slo deploy', HOME)).toMatch(verdict)
})

describe('a break-even share', () => {
  test.each([
    ['14:04-14:49 5%..99%', '14:49', 'gone above 96% for 45 minutes.', 'under 95% of requests failed for 45 minutes.'],
    [
      '14:04-15:53 ?',
      '15:53',
      'gone above about 39% for 109 minutes.',
      'under 39% of requests failed for 109 minutes.',
    ],
    [
      '13:04..14:04-21:54 ?',
      '21:54',
      'gone above about 9% for 7 hours 50 minutes, or less',
      "under 8% of requests failed for 8 hours 50 minutes, the longest that I'd guess.",
    ],
  ])('is a whole percent that fits, with its span: %s', async (phases, end, onCard, inVerdict) => {
    const { card, verdict, material } = await (
      await told(phases, { '14:04': 'carts are getting lost', [end]: 'all clean again' })
    ).everywhere()

    expect(card).toContain(onCard)
    expect(material).toContain(onCard)
    expect(verdict).toContain(inVerdict)
  })
})

describe('a third', () => {
  const PRICED = 'Took 231%'

  test.each([
    ['a third', '33%', undefined, PRICED],
    ['one in three', '33.3%', undefined, PRICED],
    ['ein Drittel', '33%', 'ein Drittel', PRICED],
    ['two thirds', '66%', undefined, 'Took 463%'],
    ['a third, or 33% to be exact,', '33%', undefined, 'Took 229%'],
  ])('is exact if people say "%s" and a reading has %s', async (words, share, said, cost) => {
    const talk = { '14:04': `${words} of the requests fail`, '19:04': 'all clean again' }

    expect((await told(`14:04-19:04 ${share}`, talk, said)).card).toContain(cost)
  })

  test.each([
    'slo facts length=300m share=33%<a third>',
    'budget left target=99.9 outages="33% 300m"<a third>',
    'slo what-if another="300m at 33%"<a third>',
  ])('is exact in the call %s', async (call) => {
    const team = await openTeam()
    team.model.says(calls(call), calls(''))
    const reply = await team.send('so checkout lost a third for 300m', HOME)

    expect(JSON.stringify(reply.answer)).toContain('"spentSeconds":6000,')
  })
})

describe('a what-if on a young record', () => {
  test('gives people no yes', async () => {
    const team = await openTeam({ env: { NINES_MODEL_WRITING: '0' } })
    team.model.says(calls('slo what-if another=20m'))
    const ask = (length: string) => team.ask(`would we still meet the SLO with ${length} of downtime?`, HOME)

    expect(await ask('20m')).toMatch(/^That depends on any outage before 1 May, when my record begins\. 23 minutes/)
    team.model.says(calls('slo what-if another=50m'))
    expect(await ask('50m')).toMatch(/^No\./)
    team.setClock('06-15 09:00')
    team.model.says(calls('slo what-if another=20m'))
    expect(await ask('20m')).toMatch(/^Yes\./)
  })

  test('gives the model no "met"', async () => {
    const material = await (await told('14:04-14:54 40%', at('40%'))).material('slo what-if share=100%; slo ask')

    expect(material).toMatch(/slo what-if.*Its record only begins on 1 May/s)
    expect(material).not.toMatch(/met true|availability \d/)
  })
})

describe('a value in words', () => {
  const talk = { '14:04': 'just under half of the carts are lost, ein Viertel in Berlin', '14:54': 'all clean again' }

  test.each([
    ['45%', ' | | just under half', true],
    ['25%', 'ein Viertel', true],
    ['5%', 'just under half', false],
    ['25%', 'un quart', false],
    ['25%', 'ein Viertel | | ', false],
    ['20%..30%', 'ein Viertel', false],
  ])('%s, quoted as "%s", is priced: %s', async (share, said, isPriced) => {
    const { card } = await told(`14:04-14:54 ${share}`, talk, said)

    const words = said.replace(' | | ', '')

    expect(card.includes(`(50 minutes at ${share}). I took the share from “${words}”.\nTook`)).toBe(isPriced)
    expect(card.includes('Nobody has said what share failed')).toBe(!isPriced)
  })

  test("backs no time with a share's quote", async () => {
    expect((await told('13:11-14:37 45%', talk, 'just under half')).card).not.toMatch(/13:11|14:37|Took/)
  })

  test('makes no verdict a no', async () => {
    const team = await told('14:04-15:54 90%', { '14:04': 'fast alles kaputt', '15:54': 'ok' }, 'fast alles')

    expect(team.card).toContain('110 minutes at 90%')
    expect(await team.ask('/slo deploy', HOME)).toMatch(/^That depends/)
  })
})

test.each([
  ['14:20..14:54', true],
  ['14:50..14:54', false],
])('with an end of %s, the model is told that people may have noticed it late: %s', async (end, isTold) => {
  const material = await (await told(`14:04-${end} 40%`, at('40%'))).material()

  expect(material.includes('only when people saw that it was over')).toBe(isTold)
})
