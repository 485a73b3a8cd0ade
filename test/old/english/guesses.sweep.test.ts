// A guess never changes the ledger or the channel's settings, and its offer accounts for all of its sentence.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { mention } from '../../../src/format/mentions.ts'
import { INTENTS } from '../../../src/old/english/intents.ts'
import { runsOf } from '../../support/sweeps.ts'
import { openChat, played } from '../../support/channel.ts'
import { sentencesIn } from '../../support/sentences.ts'

const SAVED = '/slo set checkout 99.9 30d'
const TIMELINE = '14:02 site down\n14:10 on-call paged\n14:30 rollback started\n14:49 recovered'
const LINES = 'cause: a bad regex || action: add fencing, Mia, by Friday'
const REVIEW = `${SAVED} || ${TIMELINE} || log it`

describe('sentences from training/ that are not plain', () => {
  const PLAIN = INTENTS.filter(({ stage }) => stage === 'plain').map(({ name }) => `  "${name}":`)
  const from = (files: string) => {
    const all = sentencesIn(files)
    return fc.noBias(fc.nat(all.length - 1)).map((at) => all[at] ?? '')
  }
  const [ledger, review] = [from('messages/slos/said.txt'), from('reviews/said/*.txt')]
  const others = fc.oneof(from('messages/*.txt'), from('messages/threads/*.txt'), from('messages/commands/quiz.txt'))

  /** All that a later answer could show, in another thread. */
  async function state(chat: ReturnType<typeof openChat>) {
    const answers = []
    for (const command of [
      '/slo',
      '/slo incidents all',
      '/slo policy',
      '/slo weekly',
      '/quiz',
      '/nines zone',
      'our terms',
    ])
      answers.push((await chat.send({ command }, { conversation: { id: 'aside' } })).answer)
    // A guess may leave an unconfirmed outage, which is no part of the ledger.
    return JSON.parse(JSON.stringify(answers, (name, value) => (name === 'unconfirmed' ? undefined : value)))
  }

  test.each([
    ['a saved SLO', `${SAVED} || /slo set api 99.5 || /quiz daily 09:00 || /slo weekly mon 09:00`, ledger],
    ['a running incident', `${SAVED} || checkout went down at 14:02`, ledger],
    ['an outage that was told', `${SAVED} || down 12 minutes, what's left?`, ledger],
    ['a logged review', `${REVIEW} || ${LINES}`, review],
    ['a review that is not logged', `${SAVED} || ${TIMELINE} || ${LINES}`, review],
    ['a review without an SLO', `${TIMELINE} || ${LINES}`, review],
  ])('leave the ledger alone after %s', { timeout: 300_000 }, (_, readerContext, usual) =>
    fc.assert(
      fc.asyncProperty(
        fc.array(fc.oneof(usual, usual, others), { minLength: 1, maxLength: 20, size: 'max' }),
        async (sentences) => {
          const chat = openChat()
          await chat.say(readerContext)
          const before = await state(chat)
          for (const say of sentences) {
            const [, decided] = (await chat.explain(say)).split(/^Decided.*\n/m)
            const isGuess = decided?.startsWith('  "') && !PLAIN.some((name) => decided.startsWith(name))
            if (isGuess) expect((await chat.send({ say })).answer.type).not.toBe('bug')
          }
          expect(await state(chat)).toEqual(before)
        },
      ),
      { numRuns: runsOf(30) },
    ),
  )
})

describe('an outage in free words', () => {
  const VAGUE = `${SAVED} || /slo log 10m yesterday || ^checkout was in a bad way for 2 days, how much downtime is left?`

  test("is a condition, beside what's logged", async () => {
    const { reply, chat } = await played(VAGUE)

    expect(reply.text).toMatch(
      /^If you mean an outage of 2 days, you're over budget by.*\n+Otherwise you have 33 minutes left/,
    )
    expect(reply.labels).toEqual(['Count it', 'Log it', 'Other times'])
    expect(reply.answer).toMatchObject({ hypothetical: true, without: { spentSeconds: 600, remainingSeconds: 1992 } })
    expect((await chat.say("what's left?")).answer).toMatchObject({ without: { spentSeconds: 600 } })
    expect((await chat.say('/slo checkout')).answer).toMatchObject({ spentSeconds: 600 })
  })

  test('can be followed up, and counts after a press', async () => {
    const { chat, reply } = await played(
      `${SAVED} || we lost 12 minutes this morning, how bad is that? || no, it was 15`,
    )
    expect(reply.answer).toMatchObject({ spentSeconds: 900, without: { spentSeconds: 0 } })
    expect((await chat.say('and for 99.95?')).text).toContain('If you mean an outage of 15 minutes today')

    await chat.press(reply.tokenOf('Count it'))
    expect((await chat.say("what's left?")).answer).toMatchObject({ spentSeconds: 900 })
  })

  test.each([
    ['if we relaxed the SLO to 99.5, how much would we have left?', 600],
    ["what's our availability this month?", 600],
    ['our alert waits 5 minutes before it fires. how much budget is left on checkout?', 900],
    ['Alert closed. checkout errors. Opened 12:01, closed 12:22. How much budget is left?', 1860],
    ['offline for 20 minutes, and the SLO is 99.9. what remains?', 1800],
  ])("%j counts what's logged", async (said, spentSeconds) => {
    const { answer } = (await played(`${SAVED} || /slo log 10m yesterday || ^${said}`)).reply

    expect(answer).toMatchObject({ name: 'checkout', spentSeconds })
    expect('without' in answer).toBe(spentSeconds > 600)
  })
})

test.each([
  ['log 25 minutes on checkout from Halloween', '25 minutes, today, with the note “from Halloween”'],
  ['please log a 20 minute outage, cert expired || sorry, that was yesterday', '20 minutes, yesterday, with the note'],
  ['ugh, checkout fell over at 16:30', 'Should I log this on checkout'],
  ["let's hold checkout to 99.95 from now on", 'That replaces 99.9%'],
])('%j is offered', async (said, offer) => {
  const { reply, chat } = await played(`${SAVED} || ${said}`)

  expect(reply.text).toContain(offer)
  expect(reply.labels[0]).toBe('Yes')
  expect(await chat.spent('checkout')).toBe(0)
})

test("a calculation's outage never becomes the saved SLO's", async () => {
  const { reply } = await played(
    `${SAVED} || /budget 99 30d || the portal was down for 38 minutes || which alerts do we need for 99.5%? || what's left for checkout?`,
  )

  expect(reply.answer).toMatchObject({ name: 'checkout', spentSeconds: 0 })
})

test('a second outage of the same length is logged too, once for two presses', async () => {
  const { chat, press } = await played(`${SAVED} || log 5 minutes || please log another 5 minutes on checkout`)
  await press('Yes')
  await press('Yes')

  expect(await chat.spent('checkout')).toBe(10)
})

test.each([
  ['checkout went down at 16:40, all sorted now', 1200],
  ["ugh, checkout fell over at 16:30 || ok we're back", 1800],
])('an outage that is over by now ends now: %s', async (said, seconds) => {
  const { record } = await played(`${SAVED} || ${said}`)

  expect((await record()).incidents).toMatchObject([{ seconds, to: '2026-11-20T16:00:00Z' }])
})

describe('an offer', () => {
  const [sam, link] = [mention('U2'), 'https://tracker.example/OPS-12?a=1;b=2']

  test.each([
    [
      `The root cause was a bad regex that ${sam} merged. We fixed it by turning the rule off. ${sam} will add a lint check by Monday.`,
      ['cause', 'fix', 'action'],
    ],
    ['The cause was that Sam dropped an index. The fix was to rebuild it.', ['cause', 'fix']],
  ])('has every part of %j', async (said, kinds) => {
    const { record, reply } = await played(`${REVIEW} || ${said}`)
    const lines = (await record()).lines as { kind: string }[]

    expect(
      lines.map(({ kind }) => kind),
      reply.text,
    ).toEqual(expect.arrayContaining(kinds))
  })

  test('has both ranges of one clause', async () => {
    const { reply } = await played(
      '/slo set checkout 99.9 || down 10:02-10:25 and again 10:40-10:50, we noticed at 10:10',
    )

    expect(reply.text).toMatch(/10:02 to 10:25.*10:40 to 10:50/)
  })

  test('names the clause that it leaves out', async () => {
    const { reply } = await played(`${REVIEW} || ^never mind, that was the staging cluster. delete the last incident`)

    expect(reply.text).toMatch(/Should I remove #1.*That leaves out “that was the staging cluster”/)
  })

  test.each([`action: follow up in ${link}, ${sam}, by Monday`, `${sam} will follow up in ${link} by Monday || yes`])(
    'keeps the link of %j whole',
    async (said) => {
      const { lines } = await played(`${REVIEW} || ${said}`)

      expect(await lines('action')).toMatchObject([{ text: `follow up in ${link}`, due: '2026-11-23' }])
    },
  )

  test.each([
    'the runbook was out of date',
    'the pager went off at 14:11, and support got twelve tickets',
    'what if the autoscaler had been smarter?',
    'The cause was a regex. We fixed it by turning it off. Sam will add a lint check by Monday.',
  ])('for %j has five alternatives at most', async (said) => {
    const { labels } = (await played(`${REVIEW} || ${said}`)).reply

    expect(labels.length).toBeGreaterThan(0)
    expect(labels.length).toBeLessThanOrEqual(6)
  })
})

test('each item of a labelled list has its own owner and day', async () => {
  const { lines } = await played(
    `${REVIEW} || actions: Priya writes the runbook by Monday, Tom splits the queue by 3 Dec`,
  )

  expect(await lines('action')).toMatchObject([
    { owner: 'Priya', due: '2026-11-23' },
    { owner: 'Tom', due: '2026-12-03' },
  ])
})
