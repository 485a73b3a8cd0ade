// In a team's thread a language model words the whole answer. Nines has it read the outage first, counts that, and adds the button that keeps it.

import { afterAll, describe, expect, test } from 'vitest'
import { calls, openModelBot, type Script, serveModel, wrote } from '../../support/model-server.ts'
import { type FoundOutage, finds } from '../support/readings.ts'
import { direct, freshSqlite } from '../../support/stores.ts'
import { remembering } from '../../support/world.ts'
import { ELSEWHERE, OUTAGE, openThread, PLANNING, said, when } from './thread.ts'

const model = await serveModel()
afterAll(model.close)

const WORDS = 'A timeout broke charges.'
const ALONE = `${WORDS}\n\nA language model wrote this answer.`
const KEEP = 'Log 14:05–14:41, 33.3%'
const PHASES = '14:05-14:41 33%'
const COUNT = `phases="${PHASES}"`
const sent = () => model.requests.at(-1)?.slice(1).join('\n') ?? ''

async function open(lines = OUTAGE, env = {}, stored = remembering()) {
  model.reads()
  const parts = { ...stored, overhears: true }
  const { bot } = await openModelBot({ ...model.env, NINES_MODEL_CONTEXT: '32000', ...env }, {}, parts)
  const chat = await openThread(lines, bot)
  function ask(call: string, ...rounds: Script[]) {
    model.says(calls(call), ...rounds)
    return chat.say('so what about that, then?')
  }
  const lookUp = (values: string) => ask('slo ask', calls(`slo outage ${values}`), wrote(WORDS))
  function count(...outages: (FoundOutage | string)[]) {
    model.reads(finds({ outages }))
    return ask('slo measure what=cost', wrote(WORDS))
  }
  async function keep(outage: FoundOutage | string = PHASES) {
    const { labels, tokenOf } = await count(outage)
    model.reads()
    return chat.press(tokenOf(labels[0] ?? ''))
  }
  return { ...chat, ask, lookUp, count, keep, tell: (more: string) => chat.thread.messages.push(...said(more)) }
}

describe('the answer', () => {
  test("holds a deploy by the policy's minimum for a target that isn't saved", async () => {
    const chat = await open()
    await chat.say('/slo forget checkout || /slo policy min=90', ELSEWHERE)
    await chat.say('/budget 99.9 30d 14:05-14:41 33%')
    model.reads(finds({ outages: [PHASES] }))

    expect((await chat.ask('slo deploy', wrote(WORDS))).text).toMatch(/^Hold releases: .*73% of the budget is left/)
  })

  test.each([
    'slo ask',
    'slo measure what=cost',
    'slo deploy',
    'slo what-if',
    'slo review part=timeline',
    'slo catch-up',
    'slo write',
    'slo write for=managers',
    'concept answer term=timeout',
    'budget left target=?',
    'nines no-live',
  ])('stands alone after three requests, whichever call was chosen: %s', async (call) => {
    const chat = await open()
    model.reads(finds({ outages: ['14:05-running 33%'] }))
    const { text } = await chat.ask(call, wrote(WORDS))

    const verdict = /^That depends: I don't know if checkout is back\.\n\n(.*)/
    expect([text.replace(verdict, '$1'), model.requests.length, model.readings.length]).toEqual([ALONE, 2, 1])
    expect(verdict.test(text)).toBe(call === 'slo deploy')
    expect(/VERDICT.*\nThat depends/.test(model.requests[1]?.[1] ?? '')).toBe(call === 'slo deploy')
  })

  test.each(['slo review part=card', 'slo export', 'nines help', 'quiz practice'])(
    "isn't asked for if the reply isn't words: %s",
    async (call) => {
      const chat = await open()
      await chat.keep()

      expect([(await chat.ask(call, wrote(WORDS))).answer.words, model.requests.length]).toEqual([undefined, 1])
    },
  )

  test("keeps the call's fields, with a doubt until the outage is logged", async () => {
    const chat = await open()
    model.reads(finds({ outages: [PHASES] }))
    const early = await chat.ask('slo measure what=length', wrote(WORDS))
    expect(early.answer).toMatchObject({ seconds: 2160, words: WORDS, doubts: [{ slot: 'thread' }] })

    await chat.keep()
    expect((await chat.ask('slo measure what=length', wrote(WORDS))).answer.doubts ?? []).toEqual([])
    expect(sent()).toContain('> slo measure')

    chat.tell('15:06 Raj down again from 15:00 to 15:05')
    model.reads(finds({ outages: [`${PHASES}; 15:00-15:05 100%`] }))
    expect((await chat.ask('slo measure what=length', wrote(WORDS))).answer.doubts).toMatchObject([{ slot: 'thread' }])
    expect(sent()).toMatch(/41 minutes in all/)
  })

  test("about a term keeps the entry's fields", async () => {
    const words = wrote(WORDS, { entries: ['split-brain'] })
    const { text, answer } = await (await open()).ask('concept answer term="split brain"', words)

    expect([text, answer.id]).toEqual([ALONE, 'split-brain'])
  })

  test('has the SLO, the policy, the incidents in the window and the open actions without asking', async () => {
    const chat = await open()
    for (const typed of ['log checkout 2026-11-03 10:00-10:12', 'note action: alert on declines', 'policy Only fixes'])
      await chat.say(`/slo ${typed}`, ELSEWHERE)
    await chat.ask('slo ask', wrote(WORDS))

    expect(sent()).toMatch(
      /99\.9% over 30 days.*31\.2 minutes left \(72%.*own policy: "Only fixes".*2026-11-03.*counts until 3 Dec/s,
    )
    expect(sent()).toContain('alert on declines')
    expect(sent()).not.toContain('THE RECORD')
  })

  test.each([
    ['slo measure what=cost', [500], 500],
    ['slo ask', [wrote(WORDS)], 400],
    ['slo ask', [wrote(WORDS)], 'no JSON'],
  ])('is the one without a model if that fails: %s', async (call, rounds, reading) => {
    const chat = await open()
    model.reads(reading)
    model.says(calls(call), ...rounds)
    const { answer, text } = await chat.say('what did that cost us?')

    expect([answer.spentSeconds, answer.words]).toEqual([720, undefined])
    expect(text).toContain('graphs say since 14:05')
  })

  test.each([
    ['slo measure what=cost', [500]],
    ['slo ask', [400]],
    ['slo ask', [calls(`slo outage ${COUNT}`), 'no JSON']],
  ])('has the figures that were read if only the words fail: %s', async (call, rounds) => {
    const chat = await open()
    model.reads(finds({ outages: [PHASES] }))
    model.says(calls(call), ...rounds)
    const { answer, labels } = await chat.say('what did that cost us?')

    expect([answer.spentSeconds, answer.words, labels[0]]).toEqual([720, undefined, KEEP])
  })
})

describe('the outage', () => {
  test('is counted with the other incidents, and gives the fields and the button', async () => {
    const chat = await open()
    await chat.say('/slo log checkout 2026-11-03 10:00-10:12 || /slo policy Only fixes', ELSEWHERE)
    const { text, answer, labels } = await chat.count(PHASES)
    const looked = await chat.lookUp(COUNT)
    const result = model.requests[2]?.at(-1)

    expect([text, labels]).toEqual([ALONE, [KEEP, 'Change', 'Show the working']])
    expect(looked.answer).toMatchObject({ spentSeconds: 720 + 720, without: { spentSeconds: 720 } })
    expect(answer).toMatchObject({ spentSeconds: 720 + 720, without: { spentSeconds: 720 } })
    expect(result).toMatch(/took 28% of the error budget \(12 minutes\).*19\.2 minutes left \(44%/s)
    expect(result).not.toMatch(/saved|logged/)
    expect((await chat.say('/slo checkout')).answer.spentSeconds).toBe(720)
  })

  test('gives its fields to any answer with a figure', async () => {
    const chat = await open()
    model.reads(finds({ outages: [PHASES] }))
    const { answer } = await chat.ask('slo ask', wrote('It took 11.9 minutes.'))

    expect(answer).toMatchObject({ spentSeconds: 720, without: { spentSeconds: 0 } })
    expect((await chat.ask('slo ask', wrote(WORDS))).answer.type).toBe('quotes')
  })

  test('leaves a longer answer whole, with no verdict or button of a figure', async () => {
    const chat = await open()
    await chat.keep()
    const words = 'Hold on.\n\n- It took 28%.\n- Nobody has a fix.\n\nAsk again tomorrow.'
    model.says(calls('slo ask'), calls(`slo outage ${COUNT}`), wrote(words))
    const { text, labels } = await chat.say('are we within budget?')

    expect([text, labels]).toEqual([`${words}\n\nA language model wrote this answer.`, []])
  })

  test.each([
    ['14:05-14:41 58%', '14:09 Raj error ratio 0.58 since 14:05\n14:41 Raj back'],
    ['14:05-14:41 25%', '14:09 Raj since 2:05 only 75% go through\n14:41 Raj back'],
    ['14:05-14:41 30%', '14:05 Raj 120 of the 400 calls a second fail\n14:41 Raj back'],
    ['14:05-14:41 120 of 400', '14:05 Raj 120 calls fail\n14:06 Ana we get 400 in all\n14:41 Raj back'],
    ['13:59-14:21 100%', '14:09 Raj down, it began 10 minutes ago\n14:41 Raj has been back for 20 min'],
    ['14:05-14:41 100%', '14:09 Raj down since 13:05 UTC\n14:41 Raj back'],
    ['47m 100%', '14:09 Raj we were down for 47 minutes'],
  ])('takes %s from the thread', async (phases, lines) => {
    const chat = await open(lines)
    await chat.lookUp(`phases="${phases}"`)
    expect(model.requests[2]?.at(-1)).toContain('Counted:')

    const { labels } = await (await open(lines)).count(phases.replace('47m', '-47m'))
    expect(labels.slice(0, 2)).toEqual([expect.stringMatching(/^Log \d/), 'Change'])
  })

  test.each([
    ['phases="11:17-14:41 33%"', '11:17'],
    ['phases="14:05-14:55 33%"', '14:55'],
    ['phases="14:05-14:41 40%"', '40%'],
    ['phases="55m"', '55m'],
    [`${COUNT} target=99.5`, '99.5%'],
  ])('is not looked up for %s, which nobody gave', async (values, invented) => {
    const { answer, labels } = await (await open()).lookUp(values)

    expect(model.requests[2]?.at(-1)).toContain(`nobody has given ${invented}`)
    expect([answer.spentSeconds, labels]).toEqual([undefined, []])
  })

  test.each([
    ['11:17-14:41 33%', /^Log…/],
    ['14:05-14:55 33%', /^Log…/],
    ['-55m 100%', /^Log…/],
    ['14:05-14:41 40%', /^Log about /],
  ])("doesn't offer %s as exact, since nobody gave it", async (phases, label) =>
    expect((await (await open()).count(phases)).labels[0]).toMatch(label),
  )

  test('takes any values for a what-if, which gives no button and leaves no trace', async () => {
    const chat = await open(PLANNING)
    const { answer, labels } = await chat.lookUp('phases="11:17-11:57 40%" what-if=yes')

    expect([answer.spentSeconds, answer.hypothetical, labels]).toEqual([960, true, []])
    expect((await chat.say('/slo deploy', ELSEWHERE)).text).toMatch(/^Yes/)
  })

  test('lets other threads know of an outage that only the model has found', async () => {
    const chat = await open(PLANNING)
    await chat.count('10:00-10:04 100%')

    expect((await chat.say('/slo deploy', ELSEWHERE)).text).toContain('39 of 43 minutes left')
  })

  test.each([
    ['14:05-running 33%', 'Log since 14:05, 33.3%', { spentSeconds: 3500 }],
    ['14:05-? 33%', 'Log…', { facts: { share: expect.closeTo(1 / 3), missing: ['end'] } }],
    ['14:05-14:41', 'Log…', { spentSeconds: 2160, upperBound: true }],
    ['14:05-14:15 100%; 14:15-14:41 33%', 'Log 14:05–14:15, 100%; 14:15–14:41, 33.3%', { spentSeconds: 1120 }],
  ])('tells running, unknown and phases apart, also once they are kept: %s', async (phases, label, fields) => {
    const chat = await open()
    const before = await chat.count(phases)
    model.reads()
    expect(before.labels[0]).toBe(label)
    await chat.press(before.tokenOf(label))
    const after = await chat.count(phases)

    // Until somebody logs it as running, hours of silence aren't counted as likely.
    expect([before.answer, after.answer]).toMatchObject([
      phases.includes('running') ? { spentSeconds: 800 } : fields,
      fields,
    ])
    expect(after.labels.includes(label)).toBe(label === 'Log…')
  })

  test('has its day on the button if that is not today', async () => {
    const chat = await open()
    model.reads(finds({ outages: [PHASES], day: '2026-11-20' }))
    model.says(calls('slo ask'), wrote(WORDS))
    const { labels } = await chat.say('so what about that?', { now: when('16:00').now.add({ hours: 72 }) })

    expect(labels[0]).toMatch(/^Log 20 Nov.*14:05–14:41, 33\.3%$/)
  })

  test('counts an outage that is logged once', async () => {
    const chat = await open()
    await chat.say('/slo log checkout 14:02-14:41', { ...ELSEWHERE, ...when('14:42') })
    const { answer, labels } = await chat.count(PHASES)

    expect([answer.spentSeconds, labels[0]]).toEqual([720, 'Update to 14:05–14:41, 33.3%'])
    expect(await chat.spent('checkout')).toBe(39)
  })

  test('adds up a second outage or service of the same answer', async () => {
    const chat = await open(`${OUTAGE}\n16:00 Raj and search was down 15:30-15:40`)
    await chat.say('/slo set search 99.9', ELSEWHERE)
    const { labels, tokenOf } = await chat.count(PHASES, { phases: '15:30-15:40 100%', slo: 'search', with: 'o90' })
    model.reads()
    await chat.press(tokenOf(labels[0] ?? ''))

    expect(labels).toEqual([`${KEEP} on checkout; 15:30–15:40, 100% on search`])
    expect((await chat.record()).incidents).toMatchObject([{ name: 'checkout' }, { name: 'search', seconds: 600 }])
  })
})

describe('Keep', () => {
  test('logs the values that it showed and adds the lines, once', async () => {
    const chat = await open()
    const token = (await chat.count(PHASES)).tokenOf(KEEP)
    const lines = [
      { kind: 'cause', text: 'A config push set the bank timeout to 300ms', from: 'found it' },
      { kind: 'fix', text: 'Reverted push 4711', from: 'reverted' },
    ]
    model.reads(finds({ outages: ['14:02-14:45 100%'], lines }))
    await Promise.all([chat.press(token), chat.press(token)])
    await chat.press(token)
    expect(await chat.record()).toMatchObject({ incidents: [{ id: 1, seconds: 2160, share: expect.closeTo(1 / 3) }] })
    expect((await chat.record()).lines).toMatchObject([{ text: lines[0]?.text }, { text: 'reverted' }])
    expect((await chat.say('/slo deploy', ELSEWHERE)).answer.spentSeconds).toBe(720)
  })

  test('becomes Update after a relapse', async () => {
    const chat = await open()
    await chat.keep()
    chat.tell('15:06 Raj down again since 15:05\n15:25 Raj and back')
    const { answer, labels, tokenOf } = await chat.count(`${PHASES}; 15:05-15:25 100%`)
    expect([answer.spentSeconds, labels[0]]).toEqual([1920, 'Update to 14:05–14:41, 33.3%; 15:05–15:25, 100%'])
    expect(await chat.record()).toMatchObject({ budget: { spentSeconds: 720 } })

    model.reads()
    await chat.press(tokenOf(labels[0] ?? ''))
    expect(await chat.record()).toMatchObject({ incidents: [{ seconds: 3360 }], budget: { spentSeconds: 1920 } })
  })

  test('keeps a separate outage of the same day apart', async () => {
    const chat = await open()
    await chat.keep()
    chat.tell('16:00 Raj something else: down 15:30-15:40')
    await chat.keep({ id: 'o2', phases: '15:30-15:40 100%' })

    expect((await chat.say('/slo incidents', ELSEWHERE)).text).toMatch(/^(?=.*#1.*36 min)(?=.*#2.*10 min)/s)
    expect(await chat.spent('checkout')).toBeCloseTo(22)
  })

  test("asks before an old button undoes somebody's correction", async () => {
    const chat = await open()
    const old = (await chat.count(PHASES)).tokenOf(KEEP)
    chat.tell('15:00 Ana it was over at 14:36')
    await chat.keep('14:05-14:36 33%')

    expect((await chat.press(old)).answer.code).toBe('confirm')
    expect(await chat.record()).toMatchObject({ incidents: [{ seconds: 1860 }] })
  })

  test('Change keeps other values, and refuses what it cannot read', async () => {
    const chat = await open()
    const reply = await chat.count(PHASES)

    expect((await chat.change(reply, { phases: 'a while' })).answer.type).toBe('refusal')
    expect((await chat.change(reply, { phases: '14:03-14:41 50%' })).text).toContain('Logged #1')
    expect(await chat.record()).toMatchObject({ budget: { spentSeconds: 1140 } })
  })

  test('in words offers the lines', async () => {
    const chat = await open()
    await chat.count('14:05-14:41 50%')
    model.reads(finds({ lines: [{ kind: 'cause', from: 'found it' }] }))
    await chat.press((await chat.say('keep this review')).tokenOf('Keep all'))

    expect(await chat.record()).toMatchObject({ budget: { spentSeconds: 1080 }, lines: [{ kind: 'cause' }] })
  })

  test("isn't offered to somebody who may not write, and doesn't work for them", async () => {
    const chat = await open()
    const token = (await chat.count(PHASES)).tokenOf(KEEP)
    model.says(calls('slo ask'), wrote(WORDS))
    const guest = { readOnly: 'You can only read here.' }

    expect((await chat.say('so what about that?', guest)).labels).toEqual([])
    expect((await chat.press(token, guest)).text).toContain('You can only read here')
    expect(await chat.spent('checkout')).toBe(0)
  })
})

describe('a draft', () => {
  test('of the postmortem takes its cost from the reading, and is only published once that is kept', async () => {
    const chat = await open()
    model.reads(finds({ outages: [PHASES] }))
    const draft = () => chat.ask('slo write for=postmortem', wrote(`# Declines\n${WORDS}`))
    const { answer, labels, text, tokenOf } = await draft()
    expect([answer.costs, labels.slice(0, 2), model.requests.length]).toMatchObject([
      [{ spentSeconds: 720 }],
      [KEEP, 'Change'],
      2,
    ])
    expect(text).not.toMatch(/read this thread/)
    expect(labels).not.toContain('Publish')

    model.reads()
    await chat.press(tokenOf(KEEP))
    expect((await draft()).labels).toContain('Publish')
  })

  test('for outsiders stands alone with no end known, and can look nothing up', async () => {
    const chat = await open(OUTAGE.split('\n').slice(0, 3).join('\n'))
    await chat.say('/slo log checkout 2026-11-03 10:00-10:12 note=payroll || /slo policy Only fixes', ELSEWHERE)
    model.reads(finds({ outages: ['14:05-? 33%'] }))
    const lookups = calls('slo outage phases="since 14:05"; slo incidents period=all; slo show')
    const { to, text, answer } = await chat.ask('slo write for=customers', lookups, wrote(WORDS))

    expect([to, text.split('\n')[0], answer.draft]).toEqual(['asker', WORDS, WORDS])
    expect(sent()).not.toMatch(/payroll|Only fixes|99\.9|43\.2|3 Nov/)
  })

  test('comes in the team’s own words if the model fails', async () => {
    const chat = await open()
    model.reads(400)
    const { text, answer } = await chat.ask('slo write for=postmortem', 400)

    expect([text, answer.type]).toEqual([expect.stringContaining('in your own words'), 'postmortem'])
  })
})

describe('what people wrote', () => {
  test("has its secrets masked before it's sent or kept", async () => {
    const config = await freshSqlite()
    const parts = remembering({ store: config })
    const chat = await open(`${OUTAGE}\n14:50 Ana I used password=tulip4417garden`, {}, parts)
    const all: string[] = []
    for (const script of [[calls('slo ask'), wrote(WORDS)], [500]]) {
      model.says(...script)
      model.reads(finds({ outages: [PHASES], lines: [{ kind: 'note', from: 'I used' }] }))
      const { labels, tokenOf } = await chat.say('why does password=rose9921meadow not work?')
      if (labels.includes(KEEP)) await chat.press(tokenOf(KEEP))
      all.push(model.requests.join(), model.readings.join())
    }

    for (const { name } of await direct(config, "select name from sqlite_master where type = 'table'"))
      all.push(JSON.stringify(await direct(config, `select * from ${name}`)))
    await parts.close()

    expect(all.join()).toContain('password=<masked-secret>')
    expect(all.join()).not.toMatch(/tulip4417|rose9921/)
  })

  test("isn't sent again once it's deleted, also if an answer has repeated it", async () => {
    const chat = await open()
    await chat.ask('slo measure what=cost', 400)
    await chat.ask('slo ask', wrote('The graphs say a third of charges.'))
    await chat.ask('slo ask', wrote(WORDS))
    expect(sent().match(/third of charges/g)).toHaveLength(2)

    chat.thread.messages.splice(2, 1)
    await chat.ask('slo ask', wrote(WORDS))
    expect(sent()).not.toContain('third of charges')
  })
})

test('a model that may not write still reads the phases, and Nines words the answer', async () => {
  const chat = await open(OUTAGE, { NINES_MODEL_WRITING: '0' })
  const lines = [{ kind: 'cause', text: 'Zanzibar push', from: 'found it' }]
  model.reads(finds({ outages: ['14:05-14:15 100%; 14:15-14:41 50%'], lines }))
  const { answer, labels, tokenOf } = await chat.ask('slo measure what=cost')
  await chat.press(tokenOf(labels[0] ?? ''))

  expect([answer.spentSeconds, answer.words]).toEqual([23 * 60, undefined])
  expect(await chat.record()).toMatchObject({ budget: { spentSeconds: 23 * 60 }, lines: [{ text: /^found it/ }] })
})
