// Drafts: what the model is asked, what people get, and what happens if it fails.

import { afterAll, describe, expect, test, vi } from 'vitest'
import { sloCall } from '../../../src/core/call.ts'
import { mention } from '../../../src/lib/format/mentions.ts'
import { openChat } from '../../support/channel.ts'
import { openModelBot } from '../../support/model-server.ts'
import { remembering } from '../../support/world.ts'
import { serveDrafts } from './drafting.ts'

const { model, withFullReview } = await serveDrafts()
afterAll(model.close)

const TEXT = { text: 'On 20 November 2026, you could not pay for 34 minutes. We are sorry.' }
const GOOD = {
  text: `# A slow regular expression took checkout down

Nobody could pay for {= 14:36 - 14:02 as minutes}, which took **79%** of the budget.

## Why it broke

The expression stalled on a post with 20,000 spaces, until a substring function replaced trim_all.

| Action | Owner | Due |
|---|---|---|
| Audit the other expressions | @2 | 27 November |`,
}
const DRAFTED = { state: 'draft', owed: true }
const POSTMORTEM = { commands: ['/slo write for=postmortem'] }
const lastRequest = (): string => model.requests.at(-1)?.slice(1).join('\n') ?? ''

describe('the postmortem', () => {
  test("is written from times in the review's zone, whoever asks, and from incidents by their numbers", async () => {
    const chat = await withFullReview()
    model.says(POSTMORTEM, TEXT)
    await chat.say('ok write up the postmortem pls', { person: 'U9', zone: async () => 'America/New_York' })

    expect(lastRequest()).toMatch(/Berlin time.*#1 on checkout.*14:02 to 14:36/s)
  })

  test('in plain words is a marked draft, with the sums worked out and people’s names put in', async () => {
    const chat = await withFullReview()
    const own = await chat.say('/slo postmortem')
    model.says(POSTMORTEM, GOOD)
    const { to, text, answer, row } = await chat.say('ok write up the postmortem pls')

    expect([to, row]).toEqual(['place', ['Undo', 'Publish']])
    expect(text).toMatch(/^I've kept this as the postmortem for #1.*\nA language model wrote this/s)
    expect(answer).toEqual({ ...own.answer, postmortem: DRAFTED, markdown: answer.draft, draft: expect.any(String) })
    expect(String(answer.draft).trim()).toMatchInlineSnapshot(`
      "# A slow regular expression took checkout down

      Drafted by a language model from the team's review.

      Nobody could pay for 34 minutes, which took **79%** of the budget.

      ## Why it broke

      The expression stalled on a post with 20,000 spaces, until a substring function replaced \`trim_all\`.

      | Action | Owner | Due |
      | --- | --- | --- |
      | Audit the other expressions | Marcus | 27 November |"
    `)
    expect(model.requests).toHaveLength(2)
  })

  test("as a command is the team's own, and one press leads each way", async () => {
    const chat = await withFullReview()
    model.says(GOOD)
    const own = await chat.send({ command: '/slo postmortem' })
    expect([own.answer.draft, model.requests]).toEqual([undefined, []])

    const draft = await chat.press(own.tokenOf('Draft it'))
    expect(draft.answer.draft).toContain('substring function')
    expect((await chat.press(draft.tokenOf('In our own words'))).answer).toEqual({
      ...own.answer,
      postmortem: DRAFTED,
    })
  })

  test('is shared as it was read, without asking the model again', async () => {
    const chat = await withFullReview()
    model.says(GOOD)
    await chat.send({ command: '/slo write postmortem' })
    const draft = await chat.send({ command: '/slo write postmortem' })
    const shared = await chat.press(draft.tokenOf('Share'))

    expect([draft.to, shared.to, shared.answer.draft]).toEqual(['asker', 'place', draft.answer.draft])
    expect(shared.text).toContain('A language model wrote this')
    expect(model.requests).toHaveLength(1)
  })

  test("uses no line that its asker can't read", async () => {
    const chat = await withFullReview()
    await chat.say('/slo set name=checkout target=99.9 shared=yes')
    model.says({ text: 'It took 34 minutes.' })
    const { answer } = await chat.say('^/slo write #1 postmortem', { place: 'C2' })

    expect(answer.draft).toContain('It took 34 minutes.')
    expect(`${lastRequest()} ${answer.draft}`).not.toMatch(/regex|substring|checklist/)
  })

  test("sends nobody's name or id", async () => {
    const chat = await withFullReview()
    await chat.say(`/slo note fix: ${mention('U2')} restarted it`)
    model.says(GOOD)
    await chat.say('/slo write postmortem')

    expect(lastRequest()).toContain('@2 restarted it')
    expect(lastRequest()).not.toMatch(/Marcus|Ada|#2|\p{Co}/u)
  })
})

describe('a text after a conversation', () => {
  async function afterAnswers(setup: readonly string[], reader: string, named = reader) {
    const chat = openChat({}, (await openModelBot(model.env)).bot)
    for (const command of setup) await chat.say(command)
    for (const answer of ['Their gateway drops idle sockets.', 'That took none of the budget.']) {
      model.says({ text: answer })
      await chat.say('why do our calls to the mailer hang?')
    }
    model.says({ commands: [`/slo write for="${reader}"`] }, { text: 'Calls hang.' })
    return chat.say(`put that into a few lines for ${named}`)
  }

  test.each(['team', 'a ticket', 'a recap'])('for %s has all of it, and goes to the thread', async (reader) => {
    const { to } = await afterAnswers(['/slo set checkout 99.9 30d'], reader)

    expect([to, lastRequest()]).toEqual(['place', expect.stringMatching(/idle sockets.*none of the budget/s)])
  })

  test("for a vendor has no answer that could have drawn on the team's record", async () => {
    await afterAnswers(['/slo set checkout 99.9 30d'], 'the vendor')

    expect(lastRequest()).toContain('mailer hang')
    expect(lastRequest()).not.toMatch(/idle sockets|43\.2/)
  })
})

describe('a figure that nothing backs', () => {
  const spoiled = { text: '# Checkout\n\nThe fix took 25 minutes.' }

  test('gets one more try', async () => {
    const chat = await withFullReview()
    model.says(spoiled, { text: '# Checkout\n\nThe fix took {= 14:36 - 14:10 as minutes}.' })
    const { text } = await chat.say('/slo write postmortem')

    expect(model.requests[1]?.at(-1)).toContain("The material doesn't have “25 minutes”")
    expect(text).toContain('The fix took 26 minutes.')
    expect(text).not.toContain("couldn't check")
  })

  test.each([spoiled, 401, '{}'])('is named in the message and in the file if that fails: %s', async (again) => {
    const chat = await withFullReview()
    model.says(spoiled, again)
    const { text, answer } = await chat.say('/slo write postmortem')

    expect(text.replace(String(answer.draft), '')).toContain("I couldn't check “25 minutes”.")
    expect(answer.draft).toMatch(/I couldn't check “25 minutes”\.\s+The fix took 25 minutes\./)
    expect(model.requests).toHaveLength(2)
  })
})

describe('a wish', () => {
  test('for another zone is met with sums, and leaves the review in its own', async () => {
    const chat = await withFullReview()
    const before = await chat.say('/slo review')
    const translated = POSTMORTEM
    model.says(translated, { text: 'It began at {= 14:02 as time in America/Los_Angeles} Pacific time.' })
    const { answer } = await chat.say('write the postmortem, in Pacific time')

    expect(answer.draft).toContain('It began at 05:02 Pacific time.')
    expect((await chat.say('/slo review')).answer).toEqual({ ...before.answer, postmortem: DRAFTED })
  })

  test('or a draft never changes the record, whatever the model replies', async () => {
    const chat = await withFullReview()
    model.says({ commands: ['/slo edit end=14:10', '/slo note lesson: none'] }, { text: 'Nobody could pay.' })
    const { labels } = await chat.say('/slo write managers')

    expect([labels.includes('Yes'), await chat.spent('checkout')]).toEqual([false, 34])
    expect((await chat.say('/slo postmortem')).text).not.toContain('none')
  })
})

describe('a short text', () => {
  test('for managers has the budget, an owner and a day', async () => {
    const chat = await withFullReview()
    model.says(
      { commands: ['/slo write for=managers'] },
      { text: 'It left 9 minutes of the budget. @2 will check similar code by 27 November.' },
    )
    const { to, answer } = await chat.say('something for the managers please')

    expect([to, answer.draft]).toEqual([
      'place',
      'It left 9 minutes of the budget. Marcus will check similar code by 27 November.',
    ])
  })

  test.each([
    ['Marcus_K (SRE)', 'Ada', /limit.*@2/],
    ['Ada Byron', 'Ada', /limit.*@2/],
    ['Ada', 'Ada', /limit.*somebody/],
  ])('on a period gets its report without the names of %s and %s', async (owner, asker, action) => {
    const chat = await withFullReview({ names: async () => new Map(Object.entries({ U1: asker, U2: owner })) })
    await chat.say(`/slo confirm 1 || /slo note action: add a probe (${mention('U1')})`)
    await chat.say(`/slo note action: add a limit (${mention('U2')})`)
    model.says({ text: 'We had one outage.' })
    await chat.say('/slo write for=managers period=November')
    const [, report] = lastRequest().split("THE PERIOD'S REPORT")

    expect(report).toMatch(action)
    expect(lastRequest()).not.toMatch(/Marcus|Ada|Byron/)
  })

  test('on a period that has no report is written from its incidents', async () => {
    const chat = await withFullReview()
    await chat.say('/slo confirm 1')
    model.says({ commands: ['/slo write for=managers period="since 10 November"'] }, { text: 'We had one outage.' })
    const { answer } = await chat.say('three lines for the CTO on the outages since 10 November')

    expect(lastRequest()).toMatch(/1 incident.* since 10 Nov/)
    expect(answer.text).toBe('We had one outage.')
  })

  test.each(['/slo write for=customers', '/slo write for="enterprise customers"'])(
    'for customers is private until it is shared: %s',
    async (call) => {
      const chat = await withFullReview()
      model.says({ commands: [call] }, TEXT)
      const draft = await chat.say('what do we tell our enterprise customers?')
      expect([draft.to, draft.answer.draft]).toEqual([
        'asker',
        'On 20 November 2026, you could not pay for 34 minutes. We are sorry.',
      ])
      expect(lastRequest()).not.toMatch(/43\.2|budget/)

      const shared = await chat.press(draft.tokenOf('Share'))
      expect([shared.to, shared.answer.text]).toEqual(['place', draft.answer.draft])
    },
  )

  test.each(['blog', 'our engineering blog', 'a public postmortem'])(
    'for %s is a public postmortem, written without the budgets',
    async (reader) => {
      const chat = await withFullReview()
      model.says({
        text: `# Checkout was down\n\n${'We are sorry. '.repeat(200)}\n\n## What will change\n\nAn audit.`,
      })
      const draft = await chat.say(`/slo write for="${reader}"`)

      expect(model.requests.at(-1)?.[0]).toMatch(/public postmortem.*timeline.*what will change/)
      expect(lastRequest()).not.toMatch(/43\.2|budget/)
      expect([draft.to, draft.answer.draft]).toEqual(['asker', expect.stringMatching(/^# Checkout.*An audit/s)])
      expect(draft.labels).not.toContain('Publish')
      expect((await chat.press(draft.tokenOf('Share'))).answer.text).toBe(draft.answer.draft)
    },
  )

  test.each([
    ['the customers who were affected', 'asker'],
    ['our users in Germany', 'asker'],
    ['the status page, in German', 'asker'],
    ['the press', 'asker'],
    ['customer support', 'place'],
    ['the customer success team', 'place'],
  ])('for %s goes to the %s', async (reader, to) => {
    const chat = await withFullReview()
    model.says(TEXT)

    expect((await chat.say(`/slo write for="${reader}"`)).to).toBe(to)
  })

  test('keeps its wishes behind Shorter, where no thread does', async () => {
    const chat = await withFullReview()
    const outside = { conversation: undefined as never }
    model.says(TEXT)
    const first = await chat.send({ command: "/slo write customers: don't name the vendor" }, outside)
    const second = await chat.press(first.tokenOf('Shorter'), outside)
    await chat.press(second.tokenOf('Shorter'), outside)

    expect(lastRequest()).toMatch(/customers\. In at most \d+ words\. don't name the vendor/)
  })

  test("says that a target that isn't saved may have had other incidents", async () => {
    const chat = openChat({}, (await openModelBot(model.env)).bot)
    await chat.send({ call: sloCall('tell', { when: '14:02-14:36', target: '99.9' }) })
    model.says(TEXT)
    await chat.say('/slo write managers')

    expect(lastRequest()).toMatch(
      /\(79% of the budget\) of the 99.9% over 30 days, which allows 43.2 minutes. That SLO isn't saved/,
    )
  })

  test("for customers waits behind a button where a mention can't be answered in private", async () => {
    const chat = await withFullReview()
    model.says({ commands: ['/slo write for=customers'] }, TEXT)
    const offer = await chat.say('draft something for customers', { canWhisper: false })
    expect([offer.answer.draft, model.requests.length]).toEqual([undefined, 1])

    const draft = await chat.press(offer.tokenOf('Show me the draft'))
    expect([draft.to, draft.answer.draft]).toEqual(['asker', expect.stringContaining('could not pay')])
  })

  test('counts a running incident up to now', async () => {
    const chat = await withFullReview()
    await chat.say('^/slo log checkout since 16:40')
    model.says({ text: 'checkout has been down for 20 minutes.' })
    const { text } = await chat.say('/slo write managers')

    expect(lastRequest()).toMatch(/still failing.*cost 20 minutes \(46% of the budget\)/s)
    expect(text).not.toContain("couldn't check")
  })
})

describe('a draft beside other things', () => {
  test('comes with a second one, each under its reader', async () => {
    const chat = await withFullReview()
    model.says({ commands: ['/slo write for=managers', '/slo write for=customers'] }, { text: 'It cost 79%.' }, TEXT)
    const both = await chat.say('one text for the managers and one for the customers')

    expect(both.text).toMatch(/^For managers:\s+It cost 79%.\s+For customers:\s+On 20 November/)
    expect(both.text.match(/A language model wrote/g)).toHaveLength(1)
  })
})

describe('without a draft', () => {
  test.each([401, 'no JSON'])("people get the team's own document, and are told why: %s", async (failure) => {
    const chat = await withFullReview()
    model.says(failure)
    const { text, answer } = await chat.say('write the postmortem')

    expect(text).toContain("I couldn't get a draft from the language model.")
    expect([answer.type, answer.draft, model.requests.length]).toEqual(['postmortem', undefined, 1])
    // A success keeps the breaker closed for the next test.
    model.says(TEXT)
    await chat.say('/slo write managers')
  })

  test('the text for customers stays private', async () => {
    const chat = await withFullReview()
    model.says({ commands: ['/slo write for=customers'] }, 'no JSON')
    const { to, tokenOf } = await chat.say('what do we tell the customers?')

    expect([to, (await chat.press(tokenOf('Share'))).to]).toEqual(['asker', 'place'])
  })

  test.each([
    ['postmortem', 240_000],
    ['managers', 120_000],
  ])("a model that takes too long for %s is given up after the draft's own time", async (reader, ms) => {
    const { bot } = await openModelBot({ ...model.env, NINES_MODEL_TIMEOUT: '10' })
    const chat = await withFullReview({}, bot)
    const [timer, timeout] = [new AbortController(), AbortSignal.timeout]
    using timeouts = vi.spyOn(AbortSignal, 'timeout')
    timeouts.mockImplementation((given) => (given === ms ? timer.signal : timeout(given)))
    model.says(() => {
      timer.abort(new DOMException('Too slow', 'TimeoutError'))
      return new Promise(() => {})
    })
    const { text, answer } = await chat.say(`/slo write ${reader}`)

    expect(timeouts).toHaveBeenCalledWith(ms)
    expect(text).toMatch(/I couldn't get a draft from the language model\./)
    expect([answer.draft, model.requests.length]).toEqual([undefined, 1])
  })

  test('NINES_MODEL_WRITING=0 shows no word of the model, not even from an old button', async () => {
    const parts = remembering()
    const [on, off] = [
      await openModelBot(model.env, {}, parts),
      await openModelBot({ ...model.env, NINES_MODEL_WRITING: '0' }, {}, parts),
    ]
    const bots = { now: on.bot }
    const chat = await withFullReview({}, { ...on.bot, answer: (...given) => bots.now.answer(...given) })
    model.says(TEXT)
    const old = await chat.say('/slo write postmortem || /slo write customers')
    const unknown = await chat.send({ command: '/concept zorblax' })
    bots.now = off.bot

    model.says({ commands: ['/slo write for=postmortem'] }, TEXT)
    const replies = [
      await chat.say('ok write up the postmortem for everybody'),
      await chat.say('/slo postmortem'),
      await chat.press(old.tokenOf('Share')),
      await chat.press(old.tokenOf('Shorter')),
      await chat.press(unknown.tokenOf('Ask the model')),
      await chat.send({ command: '/concept zorblax' }),
    ]
    expect(model.requests).toHaveLength(1)
    expect(JSON.stringify(replies)).not.toMatch(/could not pay for|Draft it|Ask the model/)
    expect(replies[0]?.answer.type).toBe('postmortem')
  })
})

describe('Ask the model', () => {
  test('answers only after a press, in private, marked and without links', async () => {
    const chat = await withFullReview()
    const refusal = await chat.send({ command: '/concept zorblax' })
    model.says({ text: 'It reflects routes, @7 @channel. See https://example.com/x.' })
    const { to, text, tokenOf } = await chat.press(refusal.tokenOf('Ask the model'))
    const shared = await chat.press(tokenOf('Share'))

    expect(lastRequest()).toContain('zorblax')
    expect([to, shared.to]).toEqual(['asker', 'place'])
    expect(text).toMatch(
      /^It reflects routes, 7 channel\. See \(link removed\)\.\s+A language model wrote this answer\.$/,
    )
    expect(shared.text).toContain(text)
  })

  test.each(['discord.gg/abc', 'evil.xyz/a?b', '_https://evil.xyz'])(
    'shows no address such as %s',
    async (address) => {
      const chat = await withFullReview()
      model.says({ text: `It runs on Node.js/Deno, see ${address}.` })
      const refusal = await chat.send({ command: '/concept zorblax' })

      expect((await chat.press(refusal.tokenOf('Ask the model'))).answer.text).toMatch(
        /^It runs on Node\.js\/Deno, see _?\(link removed\)\.$/,
      )
    },
  )
})
