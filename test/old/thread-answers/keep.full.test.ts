// What is stored of a thread that Nines has answered from, before and after somebody keeps it.

import { describe, expect, test } from 'vitest'
import { parseCorrections } from '../../../src/old/features/thread-answers/keep.ts'
import { FRIDAY } from '../../support/channel.ts'
import { direct, ENGINES, freshSqlite } from '../../support/stores.ts'
import { openBot, remembering } from '../../support/world.ts'
import { ELSEWHERE, OUTAGE, openThread, when } from './thread.ts'

describe('keeping it', () => {
  test('gives no plain yes once people write that it has come back', async () => {
    const chat = await openThread(`${OUTAGE}\n15:05 Raj declines are back, it's failing again`)
    await chat.askAt('14:50', 'what did that cost us?')
    await chat.say('keep this review', when('14:50'))

    expect((await chat.askAt('15:10', 'can we deploy?')).text).toMatch(/^That depends .*written since.*failing again/s)
  })

  test('without an end says what it has kept, and what it lacks', async () => {
    const chat = await openThread()
    await chat.askAt('14:20', 'what did that cost us?')

    expect((await chat.say('keep this review', when('14:20'))).text).toMatch(/14:05.*no end for it/s)
  })

  test('counts an outage that was dismissed while nobody had kept it', async () => {
    const chat = await openThread()
    await chat.say('what did that cost us?')
    await chat.press((await chat.say('can we deploy?', ELSEWHERE)).tokenOf("Don't count it"), ELSEWHERE)
    await chat.say('keep this review')

    expect((await chat.say('can we deploy?', ELSEWHERE)).text).toContain('31 of 43 minutes')
  })

  test.each(ENGINES)('two presses at once log it once, on $name', async ({ fresh }) => {
    const parts = remembering({ store: await fresh() })
    await parts.store()
    const chat = await openThread(OUTAGE, await openBot({ ...parts, overhears: true }))
    const answer = await chat.say('what did that cost us?')
    await Promise.all([chat.change(answer, {}), chat.change(answer, {})])
    const { incidents, lines } = await chat.record()
    await parts.close()

    expect(incidents).toMatchObject([{ from: '2026-11-20T13:05:00Z', to: '2026-11-20T13:41:00Z' }])
    expect((lines as { kind: string }[]).filter(({ kind }) => kind === 'cause')).toMatchObject([
      { text: expect.stringContaining('300ms') },
    ])
  })

  test('makes the answer plain, until Undo', async () => {
    const chat = await openThread()
    await chat.say('what did that cost us?')
    const kept = await chat.say('keep this review')
    const plain = await chat.say('what did that cost us?')
    await chat.press(kept.tokenOf('Undo'))

    expect(plain.text).toMatch(/^It took 28% of the budget/)
    expect(plain.labels).not.toContain('Log…')
    expect(await chat.record()).toMatchObject({ incidents: [], lines: [] })
    expect((await chat.say('what was the cause?')).text).toContain('300ms')
  })

  test('during the outage stores no running incident, and a later answer has the end', async () => {
    const chat = await openThread()
    await chat.askAt('14:20', 'what did that cost us?')
    await chat.say('keep this review', when('14:20'))
    const stored = await chat.record()

    expect(stored).toMatchObject({ incidents: [], facts: { from: '2026-11-20T13:05:00Z' } })
    expect((await chat.say('what did that cost us?')).answer).toMatchObject({ spentSeconds: 720, doubts: [{}] })
  })

  test('"log it" asks to keep it first', async () => {
    const chat = await openThread()
    await chat.say('what did that cost us? || log it')
    const before = await chat.spent('checkout')
    await chat.say('yes')

    expect([before, await chat.spent('checkout')]).toEqual([0, 12])
  })

  test('the form has at most five fields, and its menus have the quotes', async () => {
    const chat = await openThread()
    const { form } = await chat.press((await chat.say('what did that cost us?')).tokenOf('Log…'))

    expect(form?.fields.map(({ name }) => name)).toEqual(['start', 'end', 'share', 'other'])
    expect(form?.fields[0]?.options?.[0]?.label).toBe('14:05: “graphs say since 14:05, about a third of charges”')
  })

  test.each([
    [{ start: '2026-11-20T13:09:00.000Z', share: '100%' }, 32 * 60],
    [{ other: 'started 14:11, 50%' }, 15 * 60],
    [{ other: 'started 14:11,50%' }, 15 * 60],
    [{ other: 'everybody' }, 36 * 60],
    [{ other: '45 minutes' }, 15 * 60],
    [{ other: '14:00-14:20 100%; 14:20-14:50 30%' }, 29 * 60],
  ])('the form takes %j', async (values, seconds) => {
    const chat = await openThread()
    await chat.change(await chat.say('what did that cost us?'), values)

    expect((await chat.say('what did that cost us?')).answer.spentSeconds).toBeCloseTo(seconds)
  })

  test.each([
    ['14:03', 'Is 14:03 the start or the end?'],
    ['ask Raj', "I can't read"],
    ['ended 13:00', 'start'],
  ])('the form refuses %j, and keeps nothing', async (other, message) => {
    const chat = await openThread()
    const refused = await chat.change(await chat.say('what did that cost us?'), { other })

    expect(refused.answer).toMatchObject({ type: 'refusal', message: expect.stringContaining(message) })
    expect((await chat.record()).code).toBe('no-incident')
  })

  test("an end that somebody doesn't know isn't filled in again", async () => {
    const chat = await openThread()
    await chat.change(await chat.say('what did that cost us?'), { end: 'unknown' })

    expect((await chat.say('what did that cost us?')).text).toContain('When was it back?')
  })

  test('Change opens the usual form once the review is kept', async () => {
    const chat = await openThread()
    const answer = await chat.say('what did that cost us?')
    await chat.say('keep this review')

    expect((await chat.press(answer.tokenOf('Log…'))).answer.type).toBe('review-form')
  })

  test('a second range is a relapse, unless it goes on from the first', () => {
    expect(parseCorrections('9:00-9:10, 9:10-9:20 5%, 9:40-9:50', FRIDAY)).toMatchObject([
      { start: '9:00', end: '9:10' },
      { since: '9:10', share: '5%', end: '9:20' },
      { relapse: '9:40', end: '9:50' },
    ])
  })

  test('catching up offers the same outage, and lists its other values', async () => {
    const chat = await openThread()
    const offer = await chat.say('/slo catch-up')
    await chat.press(offer.tokenOf('Keep all'))

    expect(offer.answer).toMatchObject({
      by: 'rules',
      heard: { starts: expect.arrayContaining(['2026-11-20T13:09:00Z']) },
    })
    expect((await chat.say('what did that cost us?')).text).toMatch(/^It took 28%/)
  })
})

describe('before a press', () => {
  test("only a button's offer has anybody's words", async () => {
    const config = await freshSqlite()
    const parts = remembering({ store: config })
    await parts.store()
    const marked = OUTAGE.replaceAll('\n', ' okapi\n')
    const chat = await openThread(marked, await openBot({ ...parts, overhears: true }))
    const questions = [
      'catch me up',
      'what is this failure called?',
      'has this happened before?',
      'how do we prevent it?',
    ]
    const replies = []
    for (const each of [...questions, 'what if we had reverted sooner?', 'write the postmortem'])
      replies.push(await chat.say(each))
    const tables = await direct(config, "select name from sqlite_master where type = 'table'")
    const holding = []
    for (const { name } of tables)
      if (JSON.stringify(await direct(config, `select * from ${name}`)).includes('okapi')) holding.push(name)
    const incidents = await direct(config, 'select * from unlogged_incidents')
    await parts.close()

    expect(replies[0]?.text).toContain('okapi')
    expect([holding, incidents]).toEqual([['uploads'], []])
  })

  test("the channel's verdicts name the outage without counting it, until somebody says not to", async () => {
    const chat = await openThread()
    await chat.say('what did that cost us?')
    const verdict = await chat.say('can we deploy?', ELSEWHERE)
    await chat.press(verdict.tokenOf("Don't count it"), ELSEWHERE)

    expect(verdict.text).toMatch(/^That depends on an unconfirmed outage.*\(checkout, today\).*chat\.example\/t/s)
    expect(verdict.answer.spentSeconds).toBe(0)
    expect((await chat.say('can we deploy?', ELSEWHERE)).text).toMatch(/^Yes/)
  })

  test("an earlier incident of that day doesn't hide it, and nor does Undo", async () => {
    const chat = await openThread()
    await chat.send({ command: '/slo log checkout 9:00-9:05 100%' }, ELSEWHERE)
    await chat.say('what did that cost us?')
    const kept = await chat.say('keep this review')
    await chat.press(kept.tokenOf('Undo'))
    await chat.say('what did that cost us?')

    expect((await chat.say('can we deploy?', ELSEWHERE)).text).toMatch(/^That depends on an unconfirmed outage/)
  })

  test('that ends once the day has a logged incident, or after 30 days', async () => {
    const [logged, old] = [await openThread(), await openThread()]
    for (const chat of [logged, old]) await chat.say('what did that cost us?')
    await logged.send({ command: '/slo log checkout 14:05-14:41 33%' }, ELSEWHERE)
    const later = { ...ELSEWHERE, now: FRIDAY.now.add({ hours: 31 * 24 }) }

    expect((await logged.say('can we deploy?', ELSEWHERE)).text).toMatch(/^Yes/)
    expect((await old.say('can we deploy?', later)).text).toMatch(/^Yes/)
  })

  test.each([
    ['a private thread', { isPrivateThread: true }],
    ['a guest', { isRestricted: async () => true }],
  ])('%s leaves no trace', async (_, who) => {
    const chat = await openThread()

    expect((await chat.say('what did that cost us?', who)).answer.spentSeconds).toBe(720)
    expect((await chat.say('can we deploy?', ELSEWHERE)).text).toMatch(/^Yes/)
  })
})
