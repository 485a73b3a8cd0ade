// Drafts: what the model is asked, what people get, and what happens if it fails.

import { afterAll, describe, expect, test, vi } from 'vitest'
import { sloCall } from '../../../src/core/call.ts'
import { mention } from '../../../src/format/mentions.ts'
import { openChat } from '../../support/channel.ts'
import { calls, openModelBot, wrote } from '../../support/model-server.ts'
import { remembering } from '../../support/world.ts'
import { serveDrafts } from './drafting.ts'

const { model, openReview } = await serveDrafts()
afterAll(model.close)

const TEXT = wrote('On 20 November 2026, you could not pay for 34 minutes. We are sorry.')
const GOOD = wrote(`# A slow regular expression took checkout down

Nobody could pay for {= 14:36 - 14:02 as minutes}, which took **79%** of the budget.

## Why it broke

The expression stalled on a post with 20,000 spaces, until a substring function replaced trim_all.

| Action | Owner | Due |
|---|---|---|
| Audit the other expressions | @2 | 27 November |`)
const lastRequest = (): string => model.requests.at(-1)?.slice(1).join('\n') ?? ''

describe('the postmortem', () => {
  test("is written from times in the review's zone, whoever asks, and from incidents by their numbers", async () => {
    const chat = await openReview()
    model.says(calls('slo postmortem'), TEXT)
    await chat.say('ok write up the postmortem pls', { person: 'U9', zone: async () => 'America/New_York' })

    expect(lastRequest()).toContain('Outage (#1): 2026-11-20 14:02 to 14:36, lasted 34m')
  })

  test('has the working of its cost behind a button', async () => {
    const chat = await openReview()
    await chat.say('/slo edit share=50%')
    model.says(calls('slo postmortem'), TEXT)

    const { tokenOf } = await chat.say('ok write up the postmortem pls')

    expect((await chat.press(tokenOf('Show the working'))).text).toMatch(/34 minutes.*50%.*17 minutes.*17 of 43\.2/s)
  })

  test('in plain words is a marked draft, with the sums worked out and people’s names put in', async () => {
    const chat = await openReview()
    const own = await chat.say('/slo postmortem')
    model.says(calls('slo postmortem'), GOOD)
    const { to, text, answer, labels } = await chat.say('ok write up the postmortem pls')

    expect([to, labels]).toEqual([
      'place',
      ['Publish', 'Show the working', 'In our own words', 'For managers', 'For customers'],
    ])
    expect(text).toMatch(/^Draft of the postmortem for #1 on checkout\..*\nA language model wrote this/s)
    expect(answer).toEqual({ ...own.answer, draft: expect.any(String) })
    expect(answer.draft).toMatchInlineSnapshot(`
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

  test('says beside the file what waits for a press, since that may change its figures', async () => {
    const chat = await openReview()
    await chat.send({ call: sloCall('remark', { text: 'the cert had expired', kind: 'cause' }) })
    model.says(GOOD)
    const { text, answer } = await chat.send({ call: sloCall('write', { for: 'postmortem' }) })

    expect(text).toContain('nobody has confirmed it yet: the cause.')
    expect(answer.draft).not.toContain('confirmed')
  })

  test("leaves the model's guesses to the chat, and has a table of what each phase cost", async () => {
    const chat = await openReview()
    await chat.say('/slo edit phases="14:02-14:20; 14:20-14:36 30%"')
    model.says(wrote('# Checkout', { note: 'I suspect the health check.' }))
    const { text, answer, tokenOf } = await chat.say('/slo write postmortem')

    expect(text).toContain('I suspect the health check.')
    expect(answer.draft).not.toContain('suspect')
    expect((await chat.press(tokenOf('Show the working'))).text).toMatch(
      /16 minutes.*30%.*4\.8 minutes.*22\.8 of 43\.2 minutes/s,
    )
  })

  test("as a command is the team's own, and one press leads each way", async () => {
    const chat = await openReview()
    model.says(GOOD)
    const own = await chat.send({ command: '/slo postmortem' })
    expect([own.answer.draft, model.requests]).toEqual([undefined, []])

    const draft = await chat.press(own.tokenOf('Draft it'))
    expect(draft.answer.draft).toContain('substring function')
    expect((await chat.press(draft.tokenOf('In our own words'))).answer).toEqual(own.answer)
  })

  test('is shared as it was read, without asking the model again', async () => {
    const chat = await openReview()
    model.says(GOOD)
    const draft = await chat.send({ command: '/slo write postmortem' })
    const shared = await chat.press(draft.tokenOf('Share'))

    expect([draft.to, shared.to, shared.answer.text]).toEqual(['asker', 'place', draft.answer.draft])
    expect(shared.text).toContain('A language model wrote this')
    expect(model.requests).toHaveLength(1)
  })

  test("uses no line that its asker can't read", async () => {
    const chat = await openReview()
    await chat.say('/slo set name=checkout target=99.9 shared=yes')
    model.says(wrote('It took 34 minutes.'))
    const { answer } = await chat.say('^/slo write #1 postmortem', { place: 'C2' })

    expect(answer.draft).toContain('It took 34 minutes.')
    expect(`${lastRequest()} ${answer.draft}`).not.toMatch(/regex|substring|checklist/)
  })

  test("sends nobody's name or id", async () => {
    const chat = await openReview()
    await chat.say(`/slo note fix: ${mention('U2')} restarted it`)
    model.says(GOOD)
    await chat.say('/slo write postmortem')

    expect(lastRequest()).toContain('@2 restarted it')
    expect(lastRequest()).not.toMatch(/Marcus|Ada|U2|\p{Co}/u)
  })
})

describe('the material', () => {
  test.each([
    ['Pacific/Auckland', 'UTC+13'],
    ['Asia/Kolkata', 'UTC+05:30'],
  ])('backs the offset of %s', async (zone, offset) => {
    const chat = await openReview()
    await chat.say(`/slo edit zone=${zone}`)
    model.says(wrote(`# Checkout\n\nTimes are ${offset}.`))

    expect((await chat.say('/slo write postmortem')).text).toMatch(/^(?!.*couldn't check).*Times are/s)
  })

  test('has one figure for what is left, which adds up', async () => {
    const chat = await openReview()
    await chat.say('/slo edit when=14:02:05-14:10:32')
    model.says(TEXT)
    await chat.say('/slo write postmortem')

    expect(new Set(lastRequest().match(/34\.\d minutes/g))).toEqual(new Set(['34.7 minutes']))
  })

  test("has the SLO's target while its budget is in doubt", async () => {
    const chat = await openReview()
    model.says(calls('slo tell when=15:10-15:50<15:10-15:50>'))
    await chat.say('^we saw timeouts 15:10-15:50')
    model.says(TEXT)
    await chat.say('/slo write postmortem')

    expect(lastRequest()).toMatch(/took at most 93%.*BUDGETS TODAY.*99\.9% over 30 days/s)
  })
})

describe('a text after a conversation', () => {
  async function afterAnswers(setup: readonly string[], reader: string, named = reader) {
    const chat = openChat({}, (await openModelBot(model.env)).bot)
    for (const command of setup) await chat.say(command)
    for (const answer of ['Their gateway drops idle sockets.', 'That took 0% of the budget.']) {
      model.says(calls('slo ask'), wrote(answer))
      await chat.say('why do our calls to the mailer hang?')
    }
    model.says(calls(`slo write for="${reader}"`), wrote('Calls hang.'))
    return chat.say(`put that into a few lines for ${named}`)
  }

  test.each(['team', 'a ticket', 'a recap'])('for %s has all of it, and goes to the thread', async (reader) => {
    const { to } = await afterAnswers(['/slo set checkout 99.9 30d'], reader)

    expect([to, lastRequest()]).toEqual(['place', expect.stringMatching(/idle sockets.*0% of the budget/s)])
  })

  test.each(['team', 'blog'])('may be for=%s, as the prompt says, though nobody wrote that word', async (reader) => {
    await afterAnswers([], reader, 'those who missed it')

    expect(JSON.stringify(model.requests)).not.toContain('Nines refused')
  })

  test('for a vendor has the answers that are on no budget', async () => {
    const { to } = await afterAnswers([], 'the vendor')

    expect([to, lastRequest()]).toEqual(['asker', expect.stringMatching(/mailer hang.*idle sockets/s)])
    expect(lastRequest()).not.toContain('of the budget')
  })

  test("for a vendor has no answer that could have drawn on the team's record", async () => {
    await afterAnswers(['/slo set checkout 99.9 30d'], 'the vendor')

    expect(lastRequest()).toContain('mailer hang')
    expect(lastRequest()).not.toMatch(/idle sockets|BUDGETS/)
  })
})

describe('a figure that nothing backs', () => {
  const spoiled = wrote('# Checkout\n\nThe fix took 25 minutes.')

  test('gets one more try', async () => {
    const chat = await openReview()
    model.says(spoiled, wrote('# Checkout\n\nThe fix took {= 14:36 - 14:10 as minutes}.'))
    const { text } = await chat.say('/slo write postmortem')

    expect(model.requests[1]?.at(-1)).toContain("The material doesn't have “25 minutes”")
    expect(text).toContain('The fix took 26 minutes.')
    expect(text).not.toContain("couldn't check")
  })

  test.each([spoiled, 401, '{}'])('is named in the message and in the file if that fails: %s', async (again) => {
    const chat = await openReview()
    model.says(spoiled, again)
    const { text, answer } = await chat.say('/slo write postmortem')

    expect(text.replace(String(answer.draft), '')).toContain("I couldn't check “25 minutes”.")
    expect(answer.draft).toMatch(/I couldn't check “25 minutes”\.\s+The fix took 25 minutes\./)
    expect(model.requests).toHaveLength(2)
  })
})

describe('a wish', () => {
  test('for another zone is met with sums, and leaves the review in its own', async () => {
    const chat = await openReview()
    const before = await chat.say('/slo review')
    const translated = calls(
      'slo edit zone=America/Los_Angeles<Pacific time>; slo write for=postmortem wish="in Pacific time"',
    )
    model.says(translated, wrote('It began at {= 14:02 as time in America/Los_Angeles} Pacific time.'))
    const { answer } = await chat.say('write the postmortem, in Pacific time')

    expect(answer.draft).toContain('It began at 05:02 Pacific time.')
    expect((await chat.say('/slo review')).text).toBe(before.text)
  })

  test.each([
    ['postmortem', 'impact', 'two enterprise customers complained'],
    ['managers', 'lesson', 'keys need owners'],
    ['customers', 'action', 'rotate the signing key'],
  ])('for %s that repeats a new %s still stores it', async (reader, kind, text) => {
    const chat = await openReview()
    const translated = calls(`slo write for=${reader} wish="mention: ${text}"; slo note kind=${kind} text="${text}"`)
    model.says(translated, wrote('It was down.'))
    const reply = await chat.say(`draft the ${reader} text, and note and mention: ${text}`)

    expect(reply.text).toContain('It was down.')
    expect(reply.labels).toContain(reader === 'managers' ? 'Undo the lesson' : 'Undo')
    expect((await chat.say('/slo review')).answer.lines).toContainEqual(expect.objectContaining({ kind, text }))
  })

  test("that isn't met is named", async () => {
    const chat = await openReview()
    model.says(wrote('Nobody could pay.', { note: 'Nobody has told me the terms of the SLA.' }))
    const { text } = await chat.say('/slo write managers: include the SLA credit')

    expect(text).toMatch(/^Nobody has told me the terms of the SLA\.$/m)
  })

  test('or a note on a text for outsiders is for the asker, and stays out of what is shared', async () => {
    const chat = await openReview()
    model.says(wrote('You could not pay.', { note: 'Check the refunds first.' }))
    const { text, answer, tokenOf } = await chat.say('/slo write customers', { direct: false })
    const shared = await chat.press(tokenOf('Share'), { direct: false })

    expect(text).toContain('Check the refunds first.')
    expect(shared.text).toContain('You could not pay.')
    expect(`${answer.draft} ${shared.text}`).not.toContain('refunds')
  })

  test('or a draft never changes the record, whatever the model replies', async () => {
    const chat = await openReview()
    model.says(wrote('Nobody could pay.', { also: 'slo edit end=14:10' }))
    const { labels } = await chat.say('/slo write managers')

    expect([labels.includes('Yes'), await chat.spent('checkout')]).toEqual([false, 34])
  })
})

describe('a short text', () => {
  test('for managers has the budget, an owner and a day', async () => {
    const chat = await openReview()
    model.says(
      calls('slo write for=managers'),
      wrote('It left 9 minutes of the budget. @2 will check similar code by 27 November.'),
    )
    const { to, answer } = await chat.say('something for the managers please')

    expect([to, answer.draft]).toEqual([
      'place',
      'It left 9 minutes of the budget. @Marcus will check similar code by 27 November.',
    ])
  })

  test.each(['slo review part=customers', 'slo write for="enterprise customers"'])(
    'for customers is private until it is shared: %s',
    async (call) => {
      const chat = await openReview()
      model.says(calls(call), TEXT)
      const draft = await chat.say('what do we tell our enterprise customers?')
      expect([draft.to, draft.answer.draft]).toEqual([
        'asker',
        'On 20 November 2026, you could not pay for 34 minutes. We are sorry.',
      ])
      expect(lastRequest()).not.toMatch(/43\.2|BUDGETS|OTHER INCIDENTS/)

      const shared = await chat.press(draft.tokenOf('Share'))
      expect([shared.to, shared.answer.text]).toEqual(['place', draft.answer.draft])
    },
  )

  test.each(['blog', 'our engineering blog', 'a public postmortem'])(
    'for %s is a public postmortem, written without the budgets',
    async (reader) => {
      const chat = await openReview()
      model.says(wrote(`# Checkout was down\n\n${'We are sorry. '.repeat(200)}\n\n## What will change\n\nAn audit.`))
      const draft = await chat.say(`/slo write for="${reader}"`)

      expect(lastRequest()).toMatch(/public postmortem.*timeline.*what will change/)
      expect(lastRequest()).not.toMatch(/43\.2|BUDGETS|OTHER INCIDENTS/)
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
    const chat = await openReview()
    model.says(TEXT)

    expect((await chat.say(`/slo write for="${reader}"`)).to).toBe(to)
  })

  test('keeps its wishes behind Shorter, where no thread does', async () => {
    const chat = await openReview()
    const outside = { conversation: undefined as never }
    model.says(TEXT)
    const first = await chat.send({ command: "/slo write customers: don't name the vendor" }, outside)
    const second = await chat.press(first.tokenOf('Shorter'), outside)
    await chat.press(second.tokenOf('Shorter'), outside)

    expect(lastRequest()).toContain("customers\nWish: don't name the vendor\nWish: shorter")
  })

  test("says that a target that isn't saved may have had other incidents", async () => {
    const chat = openChat({}, (await openModelBot(model.env)).bot)
    await chat.send({ call: sloCall('tell', { when: '14:02-14:36', target: '99.9' }) })
    model.says(TEXT)
    await chat.say('/slo write managers')

    expect(lastRequest()).toMatch(/took 79%.*\nThat SLO isn't saved/)
  })

  test("for customers waits behind a button where a mention can't be answered in private", async () => {
    const chat = await openReview()
    model.says(calls('slo write for=customers'), TEXT)
    const offer = await chat.say('draft something for customers', { canWhisper: false })
    expect([offer.answer.draft, model.requests.length]).toEqual([undefined, 1])

    const draft = await chat.press(offer.tokenOf('Show me the draft'))
    expect([draft.to, draft.answer.draft]).toEqual(['asker', expect.stringContaining('could not pay')])
  })

  test('is drafted again with every wish so far, for the same reader', async () => {
    const chat = await openReview()
    model.says(TEXT)
    await chat.say('/slo write the support team')
    model.says(calls(`slo write wish="don't name the vendor"`), TEXT)
    const second = await chat.say("don't name the vendor")
    model.says(TEXT)
    await chat.press(second.tokenOf('Shorter'))

    expect(lastRequest()).toContain(
      "Draft: a text for the support team\nWish: don't name the vendor\nWish: shorter\nYour last draft had 14 words.",
    )
  })

  test('counts a running incident up to now', async () => {
    const chat = await openReview()
    await chat.say('^/slo log checkout since 16:40')
    model.says(wrote('checkout has been down for 20 minutes.'))
    const { text } = await chat.say('/slo write managers')

    expect(lastRequest()).toMatch(/still running[\s\S]*took 46% of the error budget \(20 minutes\)/)
    expect(text).not.toContain("couldn't check")
  })
})

describe('a draft beside other things', () => {
  test('keeps its buttons and its field if another call follows', async () => {
    const chat = await openReview()
    model.says(calls('slo write for=customers; slo actions'), TEXT)
    const both = await chat.say('something for customers please, and who owns what?')
    const shared = await chat.press(both.tokenOf('Share'))

    expect([both.to, both.answer.draft]).toEqual(['asker', expect.stringContaining('could not pay')])
    expect(both.text).toContain('audit the other regexes')
    expect([shared.to, shared.answer.text]).toEqual(['place', both.answer.draft])
  })

  test('keeps the button that leads to it in private', async () => {
    const chat = await openReview()
    model.says(calls('slo write for=customers; slo actions'), TEXT)
    const { labels } = await chat.say('something for customers please, and who owns what?', { canWhisper: false })

    expect(labels).toContain('Show me the draft')
  })

  test('can be shared by itself if a second draft makes the reply private', async () => {
    const chat = await openReview()
    model.says(calls('slo write for=managers; slo write for=customers'), wrote('It cost 79%.'), TEXT)
    const both = await chat.say('one text for the managers and one for the customers')

    expect([both.to, both.labels.filter((label) => label === 'Share').length]).toEqual(['asker', 2])
    expect((await chat.press(both.tokenOf('Share'))).answer.text).toBe('It cost 79%.')
  })

  test("doesn't hold up its thread, or take back what was done meanwhile", async () => {
    const chat = await openReview()
    const [asked, written] = [Promise.withResolvers<void>(), Promise.withResolvers<string>()]
    model.says(calls('slo write for=managers'), () => {
      asked.resolve()
      return written.promise
    })
    const draft = chat.say('something for the managers please')
    await asked.promise
    await chat.say('lesson: rehearse rollbacks')
    written.resolve(TEXT)

    expect((await draft).answer.draft).toContain('could not pay')
    expect((await chat.say('/slo postmortem')).text).toContain('rehearse')
  })

  test('leaves the undo of a change that was made meanwhile', async () => {
    const chat = await openReview()
    const [asked, written] = [Promise.withResolvers<void>(), Promise.withResolvers<string>()]
    model.says(() => {
      asked.resolve()
      return written.promise
    }, calls('nines undo'))
    const draft = chat.send({ command: '/slo write managers' })
    await asked.promise
    await chat.say('lesson: rehearse rollbacks')
    written.resolve(TEXT)
    await draft
    await chat.say('undo')
    const { text } = await chat.say('/slo postmortem')

    expect(text).toContain('34 minutes')
    expect(text).not.toContain('rehearse')
  })
})

describe('without a draft', () => {
  test.each([401, 'no JSON'])("people get the team's own document, and are told why: %s", async (failure) => {
    const chat = await openReview()
    model.says(failure)
    const { text, answer } = await chat.say('write the postmortem')

    expect(text).toMatch(/^I couldn't get a draft from the language model, so this is in your own words\./)
    expect([answer.type, answer.draft, model.requests.length]).toEqual(['postmortem', undefined, 1])
    // A success keeps the breaker closed for the next test.
    model.says(TEXT)
    await chat.say('/slo write managers')
  })

  test('the text for customers stays private', async () => {
    const chat = await openReview()
    model.says(calls('slo write for=customers'), 'no JSON')
    const { to, tokenOf } = await chat.say('what do we tell the customers?')

    expect([to, (await chat.press(tokenOf('Share'))).to]).toEqual(['asker', 'place'])
  })

  test.each([
    ['postmortem', 240_000],
    ['managers', 120_000],
  ])("a model that takes too long for %s is given up after the draft's own time", async (reader, ms) => {
    const { bot } = await openModelBot({ ...model.env, NINES_MODEL_TIMEOUT: '10' })
    const chat = await openReview({}, bot)
    const [timer, timeout] = [new AbortController(), AbortSignal.timeout]
    using timeouts = vi.spyOn(AbortSignal, 'timeout')
    timeouts.mockImplementation((given) => (given === ms ? timer.signal : timeout(given)))
    model.says(() => {
      timer.abort(new DOMException('Too slow', 'TimeoutError'))
      return new Promise(() => {})
    })
    const { text, answer } = await chat.say(`/slo write ${reader}`)

    expect(timeouts).toHaveBeenCalledWith(ms)
    expect(text).toMatch(/^I couldn't get a draft from the language model, so this is in your own words\./)
    expect([answer.draft, model.requests.length]).toEqual([undefined, 1])
  })

  test('NINES_MODEL_WRITING=0 shows no word of the model, not even from an old button', async () => {
    const parts = remembering()
    const [on, off] = [
      await openModelBot(model.env, {}, parts),
      await openModelBot({ ...model.env, NINES_MODEL_WRITING: '0' }, {}, parts),
    ]
    const bots = { now: on.bot }
    const chat = await openReview({}, { ...on.bot, answer: (...given) => bots.now.answer(...given) })
    model.says(TEXT)
    const old = await chat.say('/slo write customers')
    const unknown = await chat.send({ command: '/concept zorblax' })
    bots.now = off.bot

    model.says(calls('slo write for=postmortem'), TEXT)
    const replies = [
      await chat.say('write the postmortem'),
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

describe('with NINES_MODEL_WRITING=0, a question about the incident', async () => {
  const { bot } = await openModelBot({ ...model.env, NINES_MODEL_WRITING: '0' })

  test.each([
    [[calls('slo ask lines="impact 1"')]],
    [[calls('slo ask question="could people still pay?"'), '{"answer":[4,99]}']],
    [[calls('slo ask question="could people still pay?" lines="impact 1; fix 9"'), '{"answer":[4]}']],
  ])("is answered with the team's own lines", async (script) => {
    const chat = await openReview({}, bot)
    model.says(...script)
    const { to, text } = await chat.say('could people still pay?')

    expect([to, text]).toEqual([
      'place',
      'From the review:\n\n- Impact: “nobody could pay, see https://status.example.com/42”',
    ])
  })

  test('that no line answers is said to be open', async () => {
    const chat = await openReview({}, bot)
    model.says(calls('slo ask lines=none'))

    expect((await chat.say('did we lose any data?')).text).toMatch(/^I can't find that in the review's lines\./)
  })

  test("isn't said to be open by a model that hasn't seen the lines", async () => {
    const chat = await openReview({}, bot)
    model.says(calls('slo ask question="could people still pay?" lines=none'), '{"answer":[4]}')

    expect((await chat.say('^could people still pay?')).text).toContain('“nobody could pay')
  })

  test("isn't said to be open if the incident's note may answer it", async () => {
    const chat = await openReview({}, bot)
    await chat.say('^/slo log checkout 15:00-15:10 note: a bad deploy')
    model.says(calls('slo ask question="why did it fail?"'))
    const { text } = await chat.say('why did it fail?')

    expect(text).toContain('“a bad deploy”')
    expect(text).not.toContain('Nobody')
  })

  test("isn't said to be open if the lines can't be read here", async () => {
    const chat = await openReview({}, bot)
    await chat.say('/slo set name=checkout target=99.9 shared=yes')
    const call = sloCall('ask', { question: 'why?', incident: '1', name: 'checkout' })
    const { text } = await chat.send({ call }, { place: 'C2' })

    expect(text).toMatch(/^I can't find that in the review's lines\. I can't see any lines of its review from here/)
  })
})

describe('Ask the model', () => {
  test('answers only after a press, in private, marked and without links', async () => {
    const chat = await openReview()
    const refusal = await chat.send({ command: '/concept zorblax' })
    model.says(wrote('It reflects routes, @7 @channel. See https://example.com/x.', { also: 'slo end' }))
    const { to, text, tokenOf } = await chat.press(refusal.tokenOf('Ask the model'))
    const shared = await chat.press(tokenOf('Share'))

    expect(lastRequest()).toContain('zorblax')
    expect([to, shared.to]).toEqual(['asker', 'place'])
    expect(text).toMatch(
      /^It reflects routes, 7 channel\. See \(link removed\)\.\s+A language model wrote this answer\.$/,
    )
    expect(shared.text).toContain(text)
  })

  test.each(['discord.gg/abc', 'evil.xyz/a?b', '_https://evil.xyz'])('shows no address such as %s', async (address) => {
    const chat = await openReview()
    model.says(wrote(`It runs on Node.js/Deno, see ${address}.`))
    const refusal = await chat.send({ command: '/concept zorblax' })

    expect((await chat.press(refusal.tokenOf('Ask the model'))).answer.text).toMatch(
      /^It runs on Node\.js\/Deno, see _?\(link removed\)\.$/,
    )
  })

  test("says so if the model doesn't know", async () => {
    const chat = await openReview()
    model.says(wrote(''))
    const refusal = await chat.send({ command: '/concept zorblax' })

    expect((await chat.press(refusal.tokenOf('Ask the model'))).text).toMatch(/can't answer that/)
  })
})

test("the model's material says what the figures assume", async () => {
  const chat = await openReview()
  model.says(calls('slo tell when=15:10-15:30<15:10-15:30>'))
  await chat.say('^we saw timeouts 15:10-15:30')
  model.says(calls('slo write for=managers'), TEXT)
  await chat.say('write something for the managers')

  expect(lastRequest()).toContain('share unknown (its cost is an upper bound)')
  expect(lastRequest()).toMatch(/took at most 46%.*if all requests failed/s)
})
