// What was said counts with its condition until it's confirmed or dropped, and nothing of it is stored before a yes.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { FRIDAY, openChat, played } from '../../../support/channel.ts'
import '../../../support/seed.ts'
import { runsOf } from '../../../support/sweeps.ts'
import { direct, freshSqlite } from '../../../support/stores.ts'
import { openBot, remembering } from '../../../support/world.ts'

const SAVED = '/slo set shop 99.9 30d'
const DOWN = 'shop is down right now, started 16:42'
/** Without a time it begins no review, so it's only proposed. */
const PROPOSED = 'can you put 18 minutes on the books for shop?'
const TIMELINE = '10:05 site down, all requests 503\n10:09 paged\n10:35 site up'
const later = (minutes: number) => ({ now: FRIDAY.now.add({ minutes }) })

describe('a reported outage', () => {
  test("leads the next answer with its condition, and the record's figure follows", async () => {
    const { reply, chat } = await played(`${SAVED} || ${PROPOSED} || how much is left?`)
    expect(reply.text).toMatch(/^If you count .*18 minutes.*, you have 25 minutes left.*Otherwise you have 43/s)
    expect(reply.answer).toMatchObject({ spentSeconds: 1080, without: { spentSeconds: 0 } })
    expect(reply.row).toEqual(expect.arrayContaining(['Log it', "Don't count it"]))
    expect(await chat.spent('shop')).toBe(0)
  })

  test('leads its own reply too', async () => {
    const { reply } = await played(`${SAVED} || a bad deploy cost us half an hour. what is left of the budget?`)
    expect(reply.text).toMatch(/^If you mean an outage of 30 minutes today, you have 13 minutes left/)
  })

  test('is built on, and logged as it stands by then', async () => {
    const chat = openChat()
    await chat.say(`${SAVED} || ${DOWN} || can we deploy?`)
    expect((await chat.say('ok its back', later(5))).text).toContain('16:42 to 17:05 (23 minutes)')
    expect((await chat.say('it actually started at 16:40', later(6))).text).toContain('23 → 25 minutes')
    expect(await chat.spent('shop')).toBe(0)
    await chat.say('log it', later(7))
    const left = await chat.say('how much is left?', later(8))
    expect(left.answer.spentSeconds).toBe(1500)
    expect(left.text).not.toMatch(/\bIf\b|confirmed/)
  })

  test("isn't confirmed by a yes once the talk has moved on", async () => {
    const { chat } = await played(`${SAVED} || ${DOWN} || what is a quorum? || yes`)
    expect(await chat.spent('shop')).toBe(0)
  })

  test('is only replaced by a report of the same outage', async () => {
    const chat = openChat()
    await chat.say(
      `${SAVED} || shop was flaky from 09:00 to 09:10 today || shop was flaky from 11:00 to 11:05 today too`,
    )
    expect((await chat.say('how much is left?')).answer.spentSeconds).toBe(900)
    const other = openChat()
    await other.say(
      `${SAVED} || shop was flaky from 09:00 to 09:10 today || sorry, shop was flaky from 09:00 to 09:20 today`,
    )
    expect((await other.say('how much is left?')).answer.spentSeconds).toBe(1200)
  })

  test('outlasts the logging of another outage', async () => {
    const { reply } = await played(`${SAVED} || ${DOWN} || /slo log shop 09:00-09:05 || how much is left?`)
    expect(reply.answer).toMatchObject({ spentSeconds: 1380, without: { spentSeconds: 300 } })
  })

  test('can be dropped by anybody who may write, and by nobody else', async () => {
    const { reply, chat } = await played(`${SAVED} || ${PROPOSED} || what did that cost us?`)
    expect(
      (await chat.say('how much is left?', { person: 'U9', readOnly: 'Guests may only read.' })).labels,
    ).not.toContain("Don't count it")
    await chat.press(reply.tokenOf("Don't count it"), { person: 'U2' })
    const { text, answer } = await chat.say('can we deploy?')
    expect([text.startsWith('Yes'), answer.spentSeconds, answer.without]).toEqual([true, 0, undefined])
  })

  test("asks after an hour whether it's over", async () => {
    const chat = openChat()
    expect((await chat.say(`${SAVED} || ${DOWN} || how much is left?`)).text).not.toContain('over by now')
    expect((await chat.say('how much is left?', later(61))).text).toContain('Is it over by now?')
  })

  test('is only named after a day', async () => {
    const { chat } = await played(`${SAVED} || ${PROPOSED}`)
    const old = await chat.say('how much is left?', later(25 * 60))
    expect(old.answer.spentSeconds).toBe(0)
    expect(old.text).toContain("That's without an outage, which nobody has confirmed.")
  })

  test.each([{ readOnly: 'Guests may only read.' }, { isRestricted: async () => true }])(
    'of a guest never counts',
    async (guest) => {
      const chat = openChat()
      await chat.say(SAVED)
      await chat.say('shop was flaky from 09:00 to 10:00 today', { person: 'U9', ...guest })
      expect((await chat.say('how much is left?')).answer.spentSeconds).toBe(0)
    },
  )

  test("isn't in a typed command's figures", async () => {
    const { reply } = await played(`${SAVED} || ${DOWN} || /slo show shop`)
    expect([reply.answer.spentSeconds, reply.answer.without]).toEqual([0, undefined])
  })

  test('counts without a saved SLO, and leaves nothing behind once it is undone', async () => {
    const { chat, press } = await played('our slo is 99.9 || checkout is down since 16:30')
    expect((await chat.say("what's left at 99.9?")).answer.spentSeconds).toBe(1800)
    await press('Undo')
    expect((await chat.say("what's left?")).answer.spentSeconds ?? 0).toBe(0)
  })

  test('is kept without words or a name', async () => {
    const store = await freshSqlite()
    const chat = openChat({ person: 'U77' }, await openBot(remembering({ store })))
    await chat.say(`${SAVED} || can you put 20 minutes on the books for shop: zebra failover || how much is left?`)
    const [{ question = '' } = {}] = await direct(store, 'select question from threads')
    const { waiting } = JSON.parse(String(question))
    expect(waiting[0].proposal.outages).toMatchObject([{ seconds: 1200 }])
    expect(JSON.stringify(waiting)).not.toMatch(/zebra|U77/)
  })
})

describe('a verdict', () => {
  test('is plain if it holds with and without the proposal', async () => {
    const { reply } = await played(`${SAVED} || a bad deploy cost us ten minutes. what is left? || can we deploy?`)
    expect(reply.text).toMatch(/^Yes, there's budget for it.*That's if you count the outage of 10 minutes/s)
  })

  test.each(['can we deploy?', 'did we breach the SLO?'])('otherwise says what it depends on: %s', async (question) => {
    const { reply } = await played(`${SAVED} || can you put 78 minutes on the books for shop? || ${question}`)
    expect(reply.text).toMatch(/^That depends on an outage that nobody has confirmed/)
  })

  test('only names a new target', async () => {
    const { reply } = await played(
      `${SAVED} || /slo log shop 60m yesterday || ^an old slide has shop at 99.5 || can we deploy?`,
    )
    expect(reply.text).toMatch(/^No, hold releases.*That's without a new target/s)
  })
})

describe('a correction', () => {
  const CORRECTED = 'the end is wrong, it finished at 10:25'

  test.each([`${TIMELINE} || log it`, '/slo log shop 10:05-10:35'])(
    'counts in answers, and not in the record: %s',
    async (outage) => {
      const { reply, record } = await played(`${SAVED} || ${outage} || ${CORRECTED} || what did that cost us?`)
      expect(reply.text).toMatch(/^If (?:it|#1) really was 20 minutes.*46%.*Otherwise you have 13 minutes left/s)
      expect((await record()).incidents).toMatchObject([{ seconds: 1800 }])
    },
  )

  test('is named in the postmortem, and has to be settled before that is published', async () => {
    const { reply, chat, press } = await played(
      `${SAVED} || ${TIMELINE} || log it || ${CORRECTED} || write the postmortem`,
    )
    expect(reply.answer.markdown).toMatch(/only holds if (?:it|#1) really was.*Duration: 20 minutes/s)
    const card = await chat.say('show the card')
    const asked = await chat.press(card.tokenOf('Publish'))
    expect(asked.labels).toEqual(['Confirm it', "Don't count it"])
    await press("Don't count it")
    expect((await chat.press(card.tokenOf('Publish'))).labels).not.toContain('Confirm it')
  })

  test('of the cause is quoted while its words are there', async () => {
    const chat = openChat()
    await chat.say(`${SAVED} || ${TIMELINE}`)
    await chat.send({ call: { command: 'slo', form: 'remark', raw: { text: 'a missing db index', kind: 'cause' } } })
    const first = await chat.say('what is the root cause?')
    expect(first.text).toMatch(/^No cause is recorded yet.*missing db index/s)
    expect((await chat.say('what is the root cause?')).text).not.toContain('index')
  })
})

describe('for any report', () => {
  const clock = (minutes: number): string => `${Math.floor(minutes / 60)}:${`${minutes % 60}`.padStart(2, '0')}`
  const REPORTS: readonly ((from: number, length: number) => string)[] = [
    (_, length) => `shop is down right now, started ${clock(17 * 60 - length)}`,
    (from, length) => `shop was degraded from ${clock(from)} to ${clock(from + length)} today`,
    (from, length) => `we had 502s between ${clock(from)} and ${clock(from + length)} today`,
    (_, length) => `can you put ${length} minutes on the books for shop?`,
    (_, length) => `it went down again for ${length} min`,
    (_, length) => `the end is wrong, it finished at ${clock(605 + length)}`,
    (_, length) => `to be fair only about ${length}% of requests failed`,
  ]
  const VIEWS = [
    'how much budget is left?',
    'what did that cost us?',
    'can we deploy?',
    'did we breach the SLO?',
    'do we owe SLA credits?',
    'how long was it?',
    'what if it had been 5 minutes shorter?',
    'summarize this incident',
    'write the postmortem',
    'write a status update for customers',
    'show the card',
  ]
  const cases = fc.record({
    before: fc.constantFrom('', ` || ${TIMELINE}`, ' || /slo log shop 10:05-10:35'),
    report: fc.constantFrom(...REPORTS),
    from: fc.integer({ min: 13 * 60, max: 15 * 60 }),
    length: fc.integer({ min: 6, max: 70 }),
    views: fc.shuffledSubarray(VIEWS, { minLength: 4, maxLength: 4 }),
  })
  const NAMES_DOUBT = /^If (?:it's been|you count|\S+ really was)|That's if |nobody has confirmed|Not counted/

  test('every later view is the one after its yes or names the doubt, and no figure changes elsewhere', async () => {
    let conditional = 0
    const property = fc.asyncProperty(cases, async ({ before, report, from, length, views }) => {
      const [unpressed, pressed] = [openChat(), openChat()]
      const elsewhere = async () => [
        (await unpressed.send({ command: '/slo incidents' }, { conversation: { id: 'other' } })).answer,
        (await unpressed.say('how much is left on shop?', { conversation: { id: 'other' } })).answer,
      ]
      await Promise.all([unpressed, pressed].map((chat) => chat.say(SAVED + before)))
      const stored = await elsewhere()
      const [, asked] = await Promise.all([unpressed, pressed].map((chat) => chat.say(report(from, length))))
      const [yes = ''] = asked?.row ?? []
      fc.pre(asked !== undefined && !asked.row.includes('Undo') && /^(?:Yes|Count it|Another|Set it|End)/.test(yes))
      await pressed.press(asked.tokenOf(yes))
      for (const view of views) {
        const [seen, confirmed] = [await unpressed.say(view), await pressed.say(view)]
        // A view of the record alone may have no outage to show.
        if (seen.text !== confirmed.text && seen.answer.type !== 'refusal') expect(seen.text, view).toMatch(NAMES_DOUBT)
        if (!seen.answer.without) continue
        conditional++
        expect(seen.answer.spentSeconds, view).toBe(confirmed.answer.spentSeconds)
      }
      // Only the worst case may know of it.
      const figures = (answers: object[]) => answers.map((answer) => ({ ...answer, unconfirmed: undefined }))
      expect(figures(await elsewhere())).toEqual(figures(stored))
    })
    await fc.assert(property, { numRuns: runsOf(150), endOnFailure: true })
    expect(conditional).toBeGreaterThan(20)
  })
})

describe('after a question about a proposal', () => {
  const ASKED = `${SAVED} || ${PROPOSED} || what did that cost us?`

  test('a further outage comes on top of it', async () => {
    const { chat } = await played(`${ASKED} || it went down again for 15 min`)

    expect((await chat.say("what's left?")).answer).toMatchObject({ spentSeconds: 33 * 60 })
  })

  test('a yes gets the question again, and only a second one saves', async () => {
    const { chat, reply } = await played(`${ASKED} || yes`)
    expect(reply.text).toContain('Should I log this on shop: 18 minutes')
    expect(await chat.spent('shop')).toBe(0)

    await chat.say('yes')
    expect(await chat.spent('shop')).toBe(18)
  })
})

describe('a second report', () => {
  const PARTIAL = 'shop threw 500s for about 20% of requests from 14:00 to 15:00'
  const spentAfter = async (lines: string): Promise<unknown> => (await played(lines)).reply.answer.spentSeconds

  test('with "also" adds to a logged incident, and corrects nothing', async () => {
    const lines = `${SAVED} || /slo log shop 14:00-14:19 || oh and it was also down for 12 minutes this morning`
    expect(await spentAfter(`${lines} || what's left?`)).toBe(31 * 60)
  })

  test("at another time of day adds to a proposal, and doesn't take its share", async () => {
    const lines = `${SAVED} || ${PARTIAL} || then it was fully down for 10 minutes at 15:30`
    expect(await spentAfter(`${lines} || what's left?`)).toBe(22 * 60)
  })

  test('whose times overlap the first is offered as a correction', async () => {
    const lines = `${SAVED} || /slo log shop 14:00-14:19 || it was down from 14:05 to 14:30 || yes || yes`
    expect(await spentAfter(`${lines} || what's left?`)).toBe(25 * 60)
  })

  test('of another SLO counts for that one', async () => {
    const both = `${SAVED} || /slo set search 99.5 || shop was down 3 minutes on monday || search was down for 2 hours on monday`
    expect(await spentAfter(`${both} || what's left for search?`)).toBe(120 * 60)
    expect(await spentAfter(`${both} || what's left for shop?`)).toBe(3 * 60)
  })
})
