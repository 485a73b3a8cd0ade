// Questions in a thread whose people talk to each other: what is answered from their words, and what is stored before and after a press.

import { afterAll, describe, expect, test } from 'vitest'
import type { Asker } from '../../../src/declarations/context.ts'
import type { Recent, ThreadMessage } from '../../../src/declarations/history.ts'
import { parseCorrections } from '../../../src/features/review/heard/keep.ts'
import { mention } from '../../../src/format/mentions.ts'
import { FRIDAY, openChat } from '../../support/chat.ts'
import { calls, openModelBot, serveModel, wrote } from '../../support/model.ts'
import { direct, ENGINES, freshSqlite } from '../../support/stores.ts'
import { openBot, remembering } from '../../support/world.ts'

const model = await serveModel()
afterAll(model.close)

const at = (time: string) => Date.parse(`2026-11-20T${time}:00+01:00`)
const when = (time: string) => ({ now: Temporal.Instant.fromEpochMilliseconds(at(time)) })

const said = (lines: string): ThreadMessage[] =>
  lines.split('\n').map((line) => {
    const [time = '', author = '', ...words] = line.trim().split(' ')
    return { at: at(time), author: mention(author), text: words.join(' '), link: `https://chat.example/${time}` }
  })

const OUTAGE = `14:02 Ana config push for payments is out
  14:09 Raj anyone else seeing card declines?
  14:11 Ana graphs say since 14:05, about a third of charges
  14:15 Raj restarted the workers, no change
  14:24 Mia found it, the push set the bank timeout to 300ms
  14:36 Ana reverted
  14:41 Raj charges are going through again
  14:45 Raj I'll add an alert on declines by Monday`

const PLANNING = `10:00 Pia can we move planning from 14:00 to 15:30 today
  10:02 Jon fine by me
  10:04 Pia moved, I'll send the agenda`

/** A message that begins its thread has nothing to read. */
const FIRST = { recent: undefined, parent: undefined } as object
const ELSEWHERE: Partial<Asker> = { ...FIRST, conversation: { id: 'other' } }
const bot = await openBot({ readsThreads: true, overhears: true })
const unreading = await openBot()

/** A thread on checkout's SLO. Its messages can be changed between questions, and only those up to the question are there. */
async function openThread(lines = OUTAGE, inBot = bot) {
  const thread: { messages: ThreadMessage[]; missing?: Recent['missing']; reads: number } = {
    messages: said(lines),
    reads: 0,
  }
  const readers = (now: number): Partial<Asker> => ({
    parent: async () => thread.messages[0],
    history: async () => ({ messages: thread.messages }),
    async recent() {
      thread.reads++
      return {
        messages: thread.messages.filter((each) => each.at <= now),
        ...(thread.missing && { missing: thread.missing }),
      }
    },
  })
  const chat = openChat(
    {
      ...readers(FRIDAY.now.epochMilliseconds),
      link: async () => 'https://chat.example/t',
      names: async (ids) => new Map(ids.map((id) => [id, id])),
    },
    inBot,
  )
  await chat.send({ command: '/slo set checkout 99.9 30d' }, { ...ELSEWHERE, ...when('09:00') })
  return {
    ...chat,
    thread,
    edit(nth: number, change: Partial<ThreadMessage>): void {
      Object.assign(thread.messages[nth] ?? {}, change)
    },
    askAt: (time: string, words: string) => chat.say(words, { ...when(time), ...readers(at(time)) }),
    record: async () => (await chat.send({ command: '/slo review' })).answer,
    async change(reply: { tokenOf(label: string): string }, values: Record<string, string>) {
      const { fields = [], submit = '' } = (await chat.press(reply.tokenOf('Change'))).form ?? {}
      const usualValues = Object.fromEntries(fields.map(({ name, value = '' }) => [name, value]))
      return chat.send({ fill: submit, values: { ...usualValues, ...values } })
    },
  }
}

describe('an answer from the thread', () => {
  test('gives the cost as a condition, with its quotes and two buttons', async () => {
    const { text, answer, row } = await (await openThread()).say('what did that cost us?')

    expect(text).toMatch(/^If I've read this thread right, it took 28% of the budget/)
    expect(text).toContain('It began at 14:05, hit 33.3% and was back by 14:41.')
    expect(text).toContain('“graphs say since 14:05, about a third of charges”')
    expect(text).toContain('“charges are going through again”')
    expect(answer).toMatchObject({ spentSeconds: 720, without: { spentSeconds: 0 }, doubts: [{ slot: 'thread' }] })
    expect(row.slice(0, 2)).toEqual(['Keep this review', 'Change'])
  })

  test.each([
    ['can we deploy?', /^If I've read this thread right, yes.* 31 minutes left/],
    ["how much of this month's error budget went in this?", /^If I've read this thread right, .*12 (of|spent)/],
    ['how much budget is left this month?', /12 spent.*November 2026/],
    ['how long was it down?', /^If I've read this thread right, that's 36 minutes/],
    ['catch me up', /14:05 to 14:41.*bank timeout.*alert on declines/s],
    ['what was the cause?', /^Cause: “found it, the push set the bank timeout to 300ms” \(@?Mia/],
    ['what has been tried?', /Tried, 14:15: “restarted the workers, no change”/],
    ['what are the open actions?', /alert on declines by Monday \(@?Raj, due Mon 23 Nov\)/],
    ['what if we had fixed it 12 minutes sooner?', /saved 4 minutes/],
    ['write the postmortem', /nobody has checked it.*## What was tried.*14:36: @?Ana: reverted/s],
  ])('%s', async (question, expected) => {
    const { text, labels } = await (await openThread()).say(question)

    expect(text).toMatch(expected)
    expect(labels).toContain('Keep this review')
    expect(labels).not.toContain('Publish')
  })

  test('never claims that it is still down, and asks for the end', async () => {
    const { text, answer } = await (await openThread()).askAt('14:20', 'what has that cost us so far?')

    expect(text).toMatch(/^If I've read this thread right and it's still down, /)
    expect(text).toContain('when was it back?')
    expect(answer.spentSeconds).toBe(300)
  })

  test("has no figure for yesterday's outage without an end", async () => {
    const chat = await openThread('09:00 Ana checkout was down last night, errors started at 23:10\n09:02 Raj oh no')
    const { text, answer } = await chat.askAt('09:05', 'what did that cost us?')

    expect(text).toMatch(/began at 23:10 on 19 Nov.*when was it back\?/)
    expect(answer.spentSeconds).toBeUndefined()
  })

  test('takes "until" for the end of a running outage, and not for a step that shares a word', async () => {
    const chat = await openThread(
      OUTAGE.replace('restarted the workers, no change', 'restarting the workers, takes a while'),
    )

    expect((await chat.askAt('14:20', 'what if it takes until 15:05?')).answer.spentSeconds).toBe(20 * 60)
  })

  test("moves no step to a time that's still to come", async () => {
    const chat = await openThread()
    await chat.askAt('14:50', 'checkout was down from 14:05 to 14:41')
    await chat.askAt('14:50', '14:20 grew the volume')
    const { text } = await chat.askAt('14:50', 'what if we had grown the volume at 15:30?')

    expect(text).toContain('I can only move a step to a time that has passed')
  })

  test('has no plain yes for a what-if', async () => {
    const { text } = await (await openThread()).askAt('14:20', 'if it goes on until 15:00, do we still have budget?')

    expect(text).toMatch(/^If I've read this thread right and it's still down, you'd have/)
  })

  test('drops a time that somebody has taken back', async () => {
    const chat = await openThread(`16:00 Ana checkout was down this morning, errors from 9:15
      16:02 Raj recovered at 10:45
      16:05 Raj sorry, typo. it was 9:45, not 10:45`)

    expect((await chat.askAt('16:10', 'how long was it down?')).text).toContain('30 minutes')
  })

  test('needs no more than two messages', async () => {
    const chat = await openThread('14:02 Ana checkout is down for everyone\n14:20 Ana checkout is back up')

    expect((await chat.say('what did that cost us?')).answer.spentSeconds).toBe(18 * 60)
  })

  test('follows an edit and a deletion', async () => {
    const chat = await openThread()
    await chat.say('what did that cost us?')
    chat.edit(2, { text: 'graphs say since 14:05, about half of charges' })
    const edited = await chat.say('what did that cost us?')
    chat.thread.messages.splice(4, 1)

    expect(edited.answer.spentSeconds).toBe(1080)
    expect((await chat.say('write the postmortem')).text).not.toContain('300ms')
  })

  test('only fills what nobody has told', async () => {
    const chat = await openThread()
    await chat.say('what did that cost us?')

    expect((await chat.say('actually it was half of requests')).text).toContain('42% of the budget')
    expect((await chat.say('what did that cost us?')).answer.spentSeconds).toBe(1080)
  })

  test('ends a logged outage that is running, but only in the answer', async () => {
    const chat = await openThread()
    await chat.send({ command: '/slo log checkout since 14:05' }, when('14:12'))

    expect((await chat.say('what did that cost us?')).answer.spentSeconds).toBe(36 * 60)
    expect(await chat.spent('checkout')).toBe(175)
  })

  test('names the times of the lines that it keeps in their order', async () => {
    const chat = await openThread()
    const { text } = await chat.press((await chat.say('what did that cost us?')).tokenOf('Keep this review'))
    const times = /timeline lines \((.+?)\)/.exec(text)?.[1]?.split(', ') ?? []

    expect(times.length).toBeGreaterThan(2)
    expect(times).toEqual(times.toSorted())
  })

  test('counts an incident once that was logged in another thread', async () => {
    const chat = await openThread()
    await chat.send({ command: '/slo log checkout 14:00-14:20' }, ELSEWHERE)
    const reply = await chat.say('what was the cause?')
    await chat.press(reply.tokenOf('Keep this review'))

    expect((await chat.say('what did that cost us?')).answer.spentSeconds).toBe(1200)
    expect(await chat.record()).toMatchObject({
      incidents: [{ id: 1 }],
      lines: expect.arrayContaining([expect.objectContaining({ kind: 'cause' })]),
    })
  })

  test('gives no figure for several waves, and takes them in one form', async () => {
    const chat = await openThread(`14:00 Ana checkout is down for everybody
      14:10 Raj rolled back, we're back up
      14:12 Ana confirmed, all good
      14:30 Raj it's down again, same errors
      14:45 Ana recovered now`)
    const asked = await chat.say('what did that cost us?')
    await chat.change(asked, { other: '14:00-14:10 100%, 14:30-14:45 40%' })

    expect(asked.text).toContain('give me its phases')
    expect(asked.answer.spentSeconds).toBeUndefined()
    expect((await chat.say('what did that cost us?')).answer).toMatchObject({ spentSeconds: 16 * 60 })
  })

  test('asks for the service if the thread names none of several', async () => {
    const chat = await openThread()
    await chat.send({ command: '/slo set search 99 30d' }, ELSEWHERE)
    const asked = await chat.say('what did that cost us?')

    expect(asked.text).toContain('Which service was it?')
    expect((await chat.press(asked.tokenOf('search'))).text).toContain('2.8% of the budget (12 of 432 minutes)')
  })

  test("leaves out another company's words", async () => {
    const chat = await openThread(`${OUTAGE}\n14:50 Eve actually it started at 11:00 and hit 100%`)
    chat.edit(8, { isOutsider: true })

    expect((await chat.say('what did that cost us?')).answer.spentSeconds).toBe(720)
  })

  test('masks a secret in a quote', async () => {
    const chat = await openThread()
    chat.edit(6, { text: 'charges are going through again, see postgres://app:hunter2secret@db/prod' })
    const { text } = await chat.say('write the postmortem')

    expect(text).toContain('<masked-secret>')
    expect(text).not.toContain('hunter2')
  })

  test('has a pinned message in its timeline', async () => {
    const chat = await openThread(`${OUTAGE}\n14:46 Mia bridge notes are in the blue doc`)
    chat.edit(8, { isPinned: true })

    expect((await chat.say('show the timeline')).text).toMatch(/14:46: @?Mia: bridge notes/)
  })

  test.each(['what is a quorum?', 'we were down 47 minutes, our SLO is 99.9% over 30 days', '/slo deploy'])(
    "%s doesn't read the thread",
    async (question) => {
      const chat = await openThread()
      const { answer } = await chat.say(question)

      expect(['concept', 'error-budget']).toContain(answer.type)
      expect(chat.thread.reads).toBe(0)
    },
  )

  test('invents no incident', async () => {
    const chat = await openThread(PLANNING)

    expect((await chat.say('can we deploy?')).text).toMatch(/^Yes, there's budget/)
    expect((await chat.say('what did that cost us?')).text).toContain("I can't find an outage in this thread")
  })
})

describe('what somebody tells Nines in such a thread', () => {
  test.each([
    ['it started at 14:02', 13 * 60],
    ['it ended at 14:35', 10 * 60],
  ])('%s only replaces that time', async (words, seconds) => {
    const chat = await openThread()
    await chat.askAt('14:50', words)

    expect((await chat.askAt('14:51', 'what did that cost us?')).answer.spentSeconds).toBeCloseTo(seconds)
    expect(await chat.record()).toMatchObject({ incidents: [] })
  })

  test("another outage doesn't get the thread's share, and the answer says what it leaves out", async () => {
    const chat = await openThread()
    await chat.say('checkout was down 9:00 to 9:10 this morning')
    const { answer, text } = await chat.say('what did that cost us?')

    expect(answer.spentSeconds).toBe(600)
    expect(text).toContain("trouble at 14:05, which I haven't counted")
  })

  test('a whole sum stays a sum', async () => {
    const chat = await openThread()
    await chat.say('what did that cost us?')

    expect((await chat.say('how much downtime does 99.99 allow?')).text).toMatch(/^99.99% allows 4 minutes/)
  })

  test('a service in the question is the one that was down', async () => {
    const chat = await openThread()
    await chat.send({ command: '/slo set search 99.5 30d' }, ELSEWHERE)

    expect((await chat.say('what did that cost checkout?')).answer.spentSeconds).toBe(720)
  })
})

describe('keeping it', () => {
  test('gives no plain yes once people write that it has come back', async () => {
    const chat = await openThread(`${OUTAGE}\n15:05 Raj declines are back, it's failing again`)
    await chat.press((await chat.askAt('14:50', 'what did that cost us?')).tokenOf('Keep this review'), when('14:50'))

    expect((await chat.askAt('15:10', 'can we deploy?')).text).toMatch(/^If I've read.*it came back.*failing again/s)
  })

  test('without an end says what it has kept, and what it lacks', async () => {
    const chat = await openThread()
    const answer = await chat.askAt('14:20', 'what did that cost us?')

    expect((await chat.press(answer.tokenOf('Keep this review'), when('14:20'))).text).toMatch(/14:05.*no end for it/s)
  })

  test('counts an outage that was dismissed while nobody had kept it', async () => {
    const chat = await openThread()
    const answer = await chat.say('what did that cost us?')
    await chat.press((await chat.say('can we deploy?', ELSEWHERE)).tokenOf("Don't count it"), ELSEWHERE)
    await chat.press(answer.tokenOf('Keep this review'))

    expect((await chat.say('can we deploy?', ELSEWHERE)).text).toContain('31 minutes')
  })

  test.each(ENGINES)('two presses at once keep it once, on $name', async ({ fresh }) => {
    const parts = remembering({ store: await fresh() })
    await parts.store()
    const chat = await openThread(OUTAGE, await openBot({ ...parts, overhears: true }))
    const token = (await chat.say('what did that cost us?')).tokenOf('Keep this review')
    await Promise.all([chat.press(token), chat.press(token, { person: 'U2' })])
    const { incidents, lines } = await chat.record()
    await parts.close()

    expect(incidents).toMatchObject([{ from: '2026-11-20T13:05:00Z', to: '2026-11-20T13:41:00Z' }])
    expect((lines as { kind: string }[]).filter(({ kind }) => kind === 'cause')).toMatchObject([
      { text: expect.stringContaining('300ms') },
    ])
  })

  test('makes the answer plain, until Undo', async () => {
    const chat = await openThread()
    const kept = await chat.press((await chat.say('what did that cost us?')).tokenOf('Keep this review'))
    const plain = await chat.say('what did that cost us?')
    await chat.press(kept.tokenOf('Undo'))

    expect(plain.text).toMatch(/^It took 28% of the budget/)
    expect(plain.labels).not.toContain('Keep this review')
    expect(await chat.record()).toMatchObject({ incidents: [], lines: [] })
    expect((await chat.say('what was the cause?')).text).toContain('300ms')
  })

  test('during the outage stores no running incident, and a later answer has the end', async () => {
    const chat = await openThread()
    await chat.press((await chat.askAt('14:20', 'what did that cost us?')).tokenOf('Keep this review'), when('14:20'))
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
    const { form } = await chat.press((await chat.say('what did that cost us?')).tokenOf('Change'))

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

    expect((await chat.say('what did that cost us?')).text).toContain('when was it back?')
  })

  test('Change opens the usual form once the review is kept', async () => {
    const chat = await openThread()
    const answer = await chat.say('what did that cost us?')
    await chat.press(answer.tokenOf('Keep this review'))

    expect((await chat.press(answer.tokenOf('Change'))).answer.type).toBe('review-form')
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

    expect(verdict.text).toMatch(/^That depends on an outage.*\(checkout, today\).*chat\.example\/t/s)
    expect(verdict.answer.spentSeconds).toBe(0)
    expect((await chat.say('can we deploy?', ELSEWHERE)).text).toMatch(/^Yes/)
  })

  test("an earlier incident of that day doesn't hide it, and nor does Undo", async () => {
    const chat = await openThread()
    await chat.send({ command: '/slo log checkout 9:00-9:05 100%' }, ELSEWHERE)
    const kept = await chat.press((await chat.say('what did that cost us?')).tokenOf('Keep this review'))
    await chat.press(kept.tokenOf('Undo'))
    await chat.say('what did that cost us?')

    expect((await chat.say('can we deploy?', ELSEWHERE)).text).toMatch(/^That depends on an outage/)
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

describe("a thread that can't be read", () => {
  test('gets the form for its incident, and never the figure of the ledger', async () => {
    const chat = await openThread(OUTAGE, unreading)
    const { text, labels } = await chat.say('what did that cost us?')

    expect(text).toContain('I only see the messages that mention me')
    expect(labels).toContain('Fill in the times')
    expect(chat.thread.reads).toBe(0)
  })

  test('has a verdict by the logged incidents, which says once what it lacks', async () => {
    const chat = await openThread(OUTAGE, unreading)
    const [first, second] = [await chat.say('can we deploy?'), await chat.say('can we deploy?')]

    expect(first.text).toMatch(/^By the logged incidents, yes.*I only see the messages that mention me/s)
    expect(second.text).toMatch(/^By the logged incidents, yes/)
    expect(second.text).not.toContain('I only see')
    expect(second.answer.doubts).toHaveLength(1)
  })

  test('is no concern if it began with Nines', async () => {
    const chat = await openThread(OUTAGE, unreading)
    await chat.say('what is a quorum?', FIRST)

    expect((await chat.say('can we deploy?')).text).toMatch(/^Yes/)
  })

  test.each([
    ['slow', "I couldn't read this thread in time"],
    ['refused', "I'm not allowed to read this thread"],
  ])('says that the platform was %s', async (missing, reason) => {
    const chat = await openThread()
    Object.assign(chat.thread, { messages: [], missing })

    expect((await chat.say('what did that cost us?')).text).toContain(reason)
    expect((await chat.say('can we deploy?')).text).toContain(reason)
  })

  test('gives no cost from a part of it, and offers to catch up', async () => {
    const chat = await openThread()
    chat.thread.missing = 'part'
    const { text, labels, answer } = await chat.say('what did that cost us?')

    expect(text).toContain('I could only read a part of this thread')
    expect(labels).toContain('Catch up')
    expect(answer.spentSeconds).toBeUndefined()
  })
})

describe('with a language model', () => {
  const line = (item: number, kind: string) => ({
    item,
    kind,
    part: '',
    time: '',
    owner: '',
    due: '',
    ticket: '',
    done: false,
  })
  const reading = JSON.stringify({
    lines: [line(5, 'cause')],
    phases: [
      { start: '2026-11-20 14:05', end: '2026-11-20 14:15', percent: 100, of: '' },
      { start: '2026-11-20 14:15', end: '2026-11-20 14:41', percent: 50, of: '' },
    ],
    fields: [],
  })
  const openWithModel = async () =>
    openThread(OUTAGE, (await openModelBot(model.env, {}, { ...remembering(), overhears: true })).bot)

  test('its reading gives the figure, and one press keeps that', async () => {
    const chat = await openWithModel()
    model.says(calls('slo measure what=cost'), reading, wrote('That took 23 minutes of the budget.'))
    const reply = await chat.say('what did that cost us?')
    await chat.press(reply.tokenOf('Keep this review'))

    expect(reply.answer).toMatchObject({ spentSeconds: 23 * 60, doubts: [{ slot: 'thread' }] })
    expect(reply.labels).toContain('Change')
    expect(await chat.record()).toMatchObject({ budget: { spentSeconds: 23 * 60 }, lines: [{ kind: 'cause' }] })
  })

  const readingOf = (end: string, percent: number) =>
    JSON.stringify({ lines: [], phases: [{ start: '2026-11-20 14:05', end, percent, of: '' }], fields: [] })
  const ENDED = readingOf('2026-11-20 14:41', 33)

  async function answered(question: string, words: string, read = ENDED, translated = 'slo ask') {
    const chat = await openWithModel()
    model.says(calls(translated), read, wrote(words))
    return chat.say(question)
  }

  test.each([
    'A timeout is how long we wait for the bank. Ours was 300ms.',
    '1. Check the push. 2. Run `openssl s_client -connect bank:443`.',
    'Tell them that cards have been declined since 14:05.',
  ])('an answer without a figure of the outage has the buttons, and no condition: %s', async (words) => {
    const { text, labels } = await answered('why did that happen?', words, readingOf('', -1))

    expect(text).not.toMatch(/read this thread|“|when was it back/)
    expect(labels).toEqual(expect.arrayContaining(['Keep this review', 'Change']))
  })

  test.each([
    ['how bad?', 'It lasted {= 14:41 - 14:05 as minutes}.', 'slo ask'],
    ['how bad?', 'It hit a third of charges.', 'slo ask'],
    ['how bad?', 'It was over at 14:41.', 'slo ask'],
    ['how bad?', "You're within the SLO.", 'slo ask'],
    ['ok to ship?', 'Yes.', 'slo ask'],
    ['are we fine?', 'Yes.', 'slo measure what=met; slo ask'],
  ])('an answer that rests on what was heard ends in one sentence: %s %s', async (question, words, translated) => {
    const { text, answer } = await answered(question, words, ENDED, translated)

    expect(text).toMatch(/\sThat's if I've read this thread right: it began at 14:05[^.]*14:41\.\s+A language model/)
    expect(answer.doubts).toMatchObject([{ slot: 'thread' }])
  })

  test.each([
    ['It has been down for 55 minutes.', false],
    ['The budget is gone.', true],
  ])('only asks for the end if the budget depends on it: %s', async (words, asks) => {
    const { text } = await answered('catch me up?', words, readingOf('', -1))

    expect(text).toContain("it's still down")
    expect([text.includes('when was it back?'), text.includes('it hit everybody')]).toEqual([asks, asks])
  })

  test.each([
    [100, 'hit everybody and was back'],
    [-1, "I can't find how many it hit"],
  ])('tells a share that was stated from one that was not: %d', async (percent, basis) => {
    const read = readingOf('2026-11-20 14:41', percent)

    expect((await answered('what did that cost us?', '', read, 'slo measure what=cost')).text).toContain(basis)
  })

  test('it reads the thread again only if that has changed', async () => {
    const chat = await openWithModel()
    const requests: number[] = []
    for (const text of [undefined, undefined, 'reverted the push']) {
      if (text) chat.edit(5, { text })
      model.says(([, request = '']) =>
        request.includes('numbered items') ? ENDED : request.startsWith('TASK') ? wrote('A push.') : calls('slo ask'),
      )
      await chat.say('why did that happen?')
      requests.push(model.requests.length)
    }

    expect(requests).toEqual([3, 2, 3])
  })

  test('its postmortem comes at once, without Publish', async () => {
    const chat = await openWithModel()
    model.says(calls('slo write for=postmortem'), reading, wrote('# Card declines\nA timeout broke charges.'))
    const { text, labels } = await chat.say('write the postmortem')

    expect(text).toMatch(/A timeout broke charges.*That's if I've read this thread right/s)
    expect(labels.slice(0, 2)).toEqual(['Keep this review', 'Change'])
    expect(labels).not.toContain('Publish')
  })

  test("it's still asked for the answer if its reading is of no use", async () => {
    const chat = await openWithModel()
    model.says(calls('slo write for=postmortem'), '{"no":1}', wrote('# Card declines\nA timeout broke charges.'))

    expect((await chat.say('write the postmortem')).text).toContain('A timeout broke charges')
  })

  test('the picker stands in if it fails to read', async () => {
    const chat = await openWithModel()
    model.says(calls('slo measure what=cost'), 400)

    expect((await chat.say('what did that cost us?')).answer.spentSeconds).toBe(720)
  })
})
