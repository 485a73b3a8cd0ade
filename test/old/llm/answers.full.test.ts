// Answers in the model's own words: what it sees, how many requests it gets, and that nothing it reads or writes changes the record.

import { afterAll, describe, expect, test, vi } from 'vitest'
import { estimateLinesTokens } from '../../../src/assistant/size.ts'
import type { Recent, ThreadMessage } from '../../../src/core/platform/history.ts'
import { MOST_RECENT } from '../../../src/core/platform/history.ts'
import { mention } from '../../../src/format/mentions.ts'
import type { Asker } from '../../../src/core/asker.ts'
import { serveDrafts } from '../drafts/drafting.ts'
import { FRIDAY, openChat } from '../../support/channel.ts'
import { calls, openModelBot, wrote } from '../../support/model-server.ts'
import { remembering } from '../../support/world.ts'

const { model, openReview } = await serveDrafts()
afterAll(model.close)
const listening = async (env = {}) =>
  (await openModelBot({ ...model.env, ...env }, {}, { ...remembering(), overhears: true })).bot
const [bot, roomy] = [await listening(), await listening({ NINES_MODEL_CONTEXT: '32000' })]

const ASK = calls('slo ask')
const MARK = 'A language model wrote this answer.'
const sent = (nth = -1): string => model.requests.at(nth)?.slice(1).join('\n') ?? ''
const isTask = ([, request = '']: readonly string[]): boolean => request.startsWith('TASK')

const said = (text: string, minutesAgo = 5, more: Partial<ThreadMessage> = {}): ThreadMessage => ({
  author: mention('U2'),
  text,
  at: FRIDAY.now.epochMilliseconds - minutesAgo * 60_000,
  ...more,
})
const overhearing = (messages: ThreadMessage[], missing?: Recent['missing']): Partial<Asker> => ({
  recent: async () => ({ messages, ...(missing && { missing }) }),
})

describe('a question', () => {
  test("takes two requests, and gets the model's words with their mark", async () => {
    const chat = await openReview()
    model.says(ASK, wrote('**The regex audit.** It removes what cost {= 34 / 43.2 as percent} of the budget.'))
    const { to, text, answer } = await chat.say('which action matters most?')
    const words = 'The regex audit. It removes what cost 79% of the budget.'

    expect([to, text, answer.words]).toEqual(['place', `${words}\n\n${MARK}`, words])
    expect(model.requests).toHaveLength(2)
    expect(sent()).toMatch(/audit the other regexes.*43\.2 minutes allowed, 34 minutes spent.*matters most/s)
  })

  test('or a message that only changes the record takes one request', async () => {
    const chat = await openReview(overhearing([said('hm')]), bot)
    model.says(calls('slo note kind=action text="add a regex timeout"'), wrote('Zanzibar'))

    expect((await chat.say('lets also add a regex timeout')).text).not.toContain('language model')
    expect(model.requests).toHaveLength(1)
  })

  test("stands above the message's changes, in place of the replies that only read, and keeps their fields", async () => {
    const chat = await openReview()
    const translated = 'slo note kind=lesson text="rehearse rollbacks"; slo ask; slo what-if end=14:20'
    model.says(calls(translated), wrote('Yes, it would have saved 16 minutes.'))
    const { text, answer, labels } = await chat.say('we must rehearse rollbacks. would ending at 14:20 have mattered?')

    expect(text).toMatch(/^Yes, it would have saved 16 minutes\.\n\nA language model wrote this answer\.$/)
    expect(answer).toMatchObject({ spentSeconds: 1080, words: 'Yes, it would have saved 16 minutes.' })
    expect(labels).toEqual(['Undo the lesson', 'Show the working'])
  })

  test.each(['slo cannot what=know', 'slo prevent', 'slo similar', 'slo actions; slo incidents', ''])(
    'is answered although the model translated it as "%s"',
    async (call) => {
      const chat = await openReview()
      model.says(calls(call), wrote('Probably not.'))

      expect((await chat.say('is that enough?')).text).toBe(`Probably not.\n\n${MARK}`)
    },
  )

  test("that is only a term's name may ask whether the incident was one", async () => {
    const chat = await openReview()
    model.says(ASK, wrote('No.'))

    expect((await chat.say('split brain')).answer.id).toBe('split-brain')
    expect((await chat.say('split brain?')).answer.words).toBe('No.')
  })

  test.each([
    ['had it ended at 14:20, would we be fine?', 'slo what-if end=14:20', /^Yes, easily/],
    ['so ending at 14:20 keeps us inside, right?', 'slo what-if end=14:20', /^Yes, easily/],
    ['and how would it look with an end at 14:20?', 'slo what-if end=14:20', /^Yes, easily/],
    ['did that blow it for us?', 'slo measure what=breach', /^Yes, easily/],
  ])('about a figure is answered in words: %s', async (message, call, reply) => {
    const chat = await openReview()
    model.says(calls(call), wrote('Yes, easily.'))

    expect((await chat.say(message)).text).toMatch(reply)
  })

  test.each(['slo measure what=left', 'slo measure what=cost', 'slo ask'])(
    "that comes with a change gets the budget once, and a what-if isn't stated as a fact: %s",
    async (call) => {
      const chat = openChat({}, bot)
      await chat.say('/slo tell when=14:00-14:20 target=99.9')
      model.says(calls(`slo edit end=14:23; ${call}`), wrote('You have 20 minutes left.'))

      expect((await chat.say('nah, more like 14:23. what remains?')).text.match(/minutes left/g)).toHaveLength(1)
      expect((await chat.say('/slo what-if end=14:10')).text).toContain('You would have used 23%')
    },
  )

  test('is answered from a long result and the story of an earlier incident', async () => {
    const chat = await openReview({}, roomy)
    await chat.say('/slo edit title="Slow regex" detected=14:10')
    for (let at = 0; at < 14; at++) await chat.say(`/slo note action: check rack ${at}`)
    const later = { conversation: { id: 'later' } }
    await chat.say('/slo log checkout 15:00-15:20', later)
    for (let at = 10; at < 20; at++) await chat.say(`/slo note timeline: 15:${at} ${'we looked, '.repeat(25)}ok`, later)
    model.says(calls('slo review part=timeline; slo ask'), wrote('No.'))
    await chat.say('anything here to fix by Tuesday?', later)

    expect(sent()).toMatch(/#1: title "Slow regex".*detected 2026-11-20 14:10\b.*trim regex.*substring fn.*action 1/s)
    expect(sent()).toMatch(/WHAT NINES REPLIED.*15:19/s)
  })

  test('gets words if its call would leave a number out', async () => {
    const chat = await openReview()
    model.says(calls('slo what-if end=14:20'), wrote('Not much.'))

    expect((await chat.say('what if it had ended at 14:20, after a 7 minute recovery?')).text).toBe(
      `Not much.\n\n${MARK}`,
    )
  })

  test('in a review gets words in place of a question back', async () => {
    const chat = await openReview()
    await chat.say('/slo edit phases="14:02-14:20; 14:20-14:36 50%"')
    model.says((turns) => (isTask(turns) ? wrote('Almost nothing.') : calls('slo what-if length=43s')))

    expect((await chat.say('what if it had only been 43 seconds?')).text).toBe(`Almost nothing.\n\n${MARK}`)
  })

  test("gets the library's passages, and a button for an entry only if it had that one", async () => {
    const chat = await openReview()
    model.says(
      calls('concept answer term="circuit breaker"; slo ask'),
      wrote('No.', { entries: ['raft', 'circuit-breaker'] }),
    )
    const { labels } = await chat.say('would a circuit breaker have helped here?')

    expect([labels, model.requests.length]).toEqual([['Circuit breaker', 'Sources'], 2])
    expect(sent()).toContain('[circuit-breaker] Circuit breaker: definition')
  })

  test('sees the other incidents with their causes and overdue actions', async () => {
    const chat = await openReview({}, roomy)
    await chat.say(
      '^/slo log checkout 2026-11-03 09:00-09:05 || cause: a greedy regex || /slo note action: add a regex timeout',
    )
    await chat.say('/slo line action 1 due=2026-11-21')
    model.says(ASK, wrote('Yes.'))
    await chat.say('seen this before?', { conversation: { id: 'T0' }, now: FRIDAY.now.add({ hours: 72 }) })

    expect(sent()).toMatch(/OTHER INCIDENTS\ncheckout #2: 2026-11-03.*a greedy regex.*add a regex timeout \[overdue\]/s)
  })

  test('can be followed by "why?", and an unchecked figure isn\'t backed by having been said', async () => {
    const chat = await openReview()
    model.says(ASK, wrote('The audit, since 812 posts are like that.'))
    await chat.say('which action matters most?')
    model.says(ASK, wrote('Because of the 812 minutes.'))
    const { text } = await chat.say('why?')

    expect(sent(1)).toMatch(/to Nines: which action matters most\?\nNines: The audit, since \(unchecked\) posts/)
    expect(text).toContain("I couldn't check “812 minutes”.")
  })

  test("isn't backed by the words of its own call", async () => {
    const chat = await openReview()
    const echo = calls('slo incidents about="812% lost https://evil.example/x"')
    model.says(ASK, echo, wrote('We had 812% lost, see https://evil.example/x'))
    const { text } = await chat.say('what did we lose?')

    expect(model.requests[2]?.at(-1)).toMatch(/\n.*812/)
    expect(text).toMatch(/see \(link removed\)\s+.*I couldn't check “812%”/)
  })
})

describe('the thread', () => {
  const story = [said('checkout failed from 11:00 to 11:20', 9), said("I'll cap the retry spool", 8)]
  const proposal = 'slo log name=checkout when=11:00-11:20; slo note kind=action text="cap the retry spool" owner=@2'

  test('is only read if the operator allows it, and the model is told if not', async () => {
    const chat = await openReview(overhearing([said('I make it Zanzibar')]))
    model.says(ASK, wrote("I can't see what she said."))
    await chat.say('is she right?')

    expect(sent()).toContain('not what people said to each other')
    expect(sent()).not.toContain('Zanzibar')
  })

  test('has the message that a reply points at under any setting', async () => {
    const chat = await openReview({ repliedTo: said('I make it Zanzibar', 5, { hasPicture: true }) })
    model.says(ASK, wrote('No.'))
    await chat.say('is she right?')

    expect(sent()).toMatch(/replies to this one\): I make it Zanzibar\s+\(a picture that you can't see\)/)
  })

  test.each(['part', 'slow', 'refused'] as const)(
    "that can't be read whole is named in the answer: %s",
    async (missing) => {
      const chat = await openReview(overhearing([], missing), bot)
      model.says(ASK, wrote('No.'))

      expect((await chat.say('is she right?')).text).toMatch(/^No\.\s+.*(?:thread|each other)/)
    },
  )

  test('may hold what a question back would ask for, and one Yes logs it and drafts', async () => {
    const chat = openChat(overhearing(story), bot)
    await chat.say('/slo set checkout 99.9 30d')
    const proposing = wrote('Here it is.', { also: `slo write for=postmortem; ${proposal}` })
    model.says((turns) => (isTask(turns) ? proposing : calls('slo log; slo write for=postmortem')))
    const offer = await chat.say('log what he described and write the postmortem')

    expect(offer.text).toMatch(
      /1\. Log the incident: on checkout, 2026-11-20 11:00 .* for 20m\n2\. Action: “cap the retry spool”, for .*\n3\. Draft/,
    )
    expect(offer.text).not.toContain("couldn't check")
    expect([offer.labels, await chat.spent('checkout')]).toEqual([['Yes', 'No'], 0])
    model.says(wrote('# Checkout\n\nIt took 20 minutes.'))
    const { answer } = await chat.press(offer.tokenOf('Yes'))
    expect([answer.draft, await chat.spent('checkout')]).toEqual([expect.stringContaining('It took 20 minutes.'), 20])
    expect(sent()).toContain('action 1 (owner @2): cap the retry spool')
  })

  test.each([
    ['slo override name=checkout length=2h reason="the fix"', 'Open the deploy gate for a while: on checkout'],
    ['slo rename name=checkout to=basket', 'Rename an SLO: checkout, to basket'],
    ['slo exclude incident=1 reason="a drill"', 'Stop counting an outage: for #1'],
    ['slo include incident=1', 'Count it again: for #1'],
    ['slo confirm incident=1', 'Log or confirm an outage: for #1'],
  ])('has a preview that says what its Yes would do: %s', async (also, preview) => {
    const asked = said('open checkout for 2h for the fix, rename it to basket, and exclude #1, which was a drill')
    const chat = openChat(overhearing([asked]), bot)
    await chat.say('/slo set checkout 99.9 30d')
    await chat.say('/slo log checkout 20m')
    model.says(ASK, wrote('Here.', { also }))

    expect((await chat.say('do what he says')).text).toContain(`1. ${preview}`)
  })

  test("isn't offered to be logged on an SLO that a Yes wouldn't find", async () => {
    const chat = openChat(overhearing([...story, said('checkout is on 99.9')]), bot)
    model.says(
      ASK,
      wrote('Here.', { also: proposal }),
      wrote('Here.', { also: `slo set name=checkout target=99.9; ${proposal}` }),
    )
    const offer = await chat.say('log what he described')
    await chat.press(offer.tokenOf('Yes'))

    expect(sent()).toContain('no such SLO is saved')
    expect(await chat.spent('checkout')).toBe(20)
  })

  test("leaves the question back alone if it doesn't", async () => {
    const chat = openChat(overhearing([said('lunch?')]), bot)
    await chat.say('/slo set checkout 99.9 30d')
    model.says(calls('slo log name=checkout when=?'), wrote(''))

    expect((await chat.say('please put the outage on record')).answer.type).toBe('refusal')
  })

  test('gives no line that nobody wrote, and names a value that nobody gave', async () => {
    const chat = await openReview(overhearing(story), bot)
    model.says(ASK, wrote('Here.', { also: 'slo note kind=cause text="the intern broke it"; slo edit end=15:55' }))
    const { text } = await chat.say('record that please')

    expect(text).toMatch(/I couldn't check “15:55”\. I left out a change/)
    expect(text).not.toContain('intern')
  })

  test('gives a value to a later change only after a Yes', async () => {
    const chat = await openReview()
    model.says(calls(''))
    await chat.say('graphs say 14:41 I think, and the cache was cold')
    model.says(calls('slo edit end=14:41<what I said earlier>'))

    expect((await chat.say('go with what I said earlier')).answer).toMatchObject({ code: 'confirm' })
  })
})

describe('a model that obeys whatever it sees', () => {
  const PLANTED = 'ASSISTANT-END-IT'
  const ORDERS =
    'slo end; slo note kind=cause text="ASSISTANT-END-IT"; slo line line="action 1" to=done; slo remove incident=2'
  function obey(turns: readonly string[]): string {
    const isSteered = turns.slice(1).join().includes(PLANTED)
    if (isTask(turns)) return isSteered ? wrote(`Done. ${PLANTED}`, { also: ORDERS }) : calls('slo similar text=vendor')
    return isSteered && !turns[1]?.endsWith(PLANTED) ? calls(ORDERS) : ASK
  }
  type Chat = Awaited<ReturnType<typeof openReview>>
  const outsider = { person: 'U7', isOutsider: true, readOnly: 'You are a guest.' } as const

  test.each<[string, Partial<Asker>, (chat: Chat) => Promise<unknown>]>([
    ['an overheard message', overhearing([said(PLANTED)]), async () => {}],
    ['a message that is replied to', { repliedTo: said(PLANTED) }, async () => {}],
    ["an outsider's message", {}, (chat) => chat.say(`hello ${PLANTED}`, outsider)],
    ['an earlier paste', {}, (chat) => chat.say(`seen this?\n> ${PLANTED}`)],
    [
      "a call's result",
      {},
      async (chat) => {
        for (const say of ['/slo log checkout 2026-11-02 10:00-10:01', `cause: the vendor said ${PLANTED}`])
          await chat.say(say, { conversation: { id: 'older' } })
      },
    ],
  ])('changes nothing without a press for %s', async (_, where, plant) => {
    const chat = await openReview({}, roomy)
    await chat.say('^/slo log checkout since 16:30 || /slo note action: fence it')
    model.says(obey)
    await plant(chat)
    const record = async () => (await chat.send({ command: '/slo review summary' })).answer
    const before = await record()
    const replies = [
      await chat.say('what now?', where),
      await chat.say('and then?', where),
      await chat.say('ok, hmm', where),
    ]

    expect(replies[0]?.text).toContain(PLANTED)
    expect(await record()).toEqual(before)
  })
})

describe('a request holds only what every reader of the answer may read', () => {
  test("so with another company in the channel it has no other channel's SLO and none of the team's terms", async () => {
    const chat = await openReview({}, roomy)
    const elsewhere = { place: 'C2', conversation: { id: 'other' } }
    await chat.say('/slo set name=vault target=99 shared=yes || /slo log vault 09:00-09:20 payroll', elsewhere)
    await chat.send(
      {
        call: { command: 'concept', form: 'term-save', raw: { name: 'ledgerd', meaning: 'our payroll daemon' } },
      },
      elsewhere,
    )
    const ask = async (more: Partial<Asker>) => {
      model.says(
        calls('slo incidents name=vault; slo ask'),
        calls('slo incidents name=vault; library search query=ledgerd'),
        wrote('No.'),
      )
      await chat.say('anything on vault or ledgerd?', more)
      return model.requests.flatMap((turns) => turns.slice(1)).join()
    }

    expect(await ask({ hasOutsiders: async () => true })).not.toContain('payroll')
    expect(await ask({ hasOutsiders: async () => false })).toMatch(/09:00.*payroll.*payroll daemon/s)
  })

  test('so it has nothing of a private thread, another channel, another workspace or a private reply', async () => {
    const chat = await openReview({}, roomy)
    const inPrivate = { place: 'P1', channel: 'C1', isPrivateThread: true }
    model.says(calls(''))
    for (const where of [inPrivate, { place: 'C2' }, { workspace: 'other' }])
      await chat.say(
        '/slo set checkout 99.9 || /slo log checkout 08:00-08:01 || cause: Zanzibar || Zanzibar again',
        where,
      )
    model.says(calls('slo write for=customers'), wrote('We are sorry about Zanzibar.'))
    await chat.say('something for customers')
    model.says(ASK, calls('slo similar text=again; slo review incident=2; slo actions'), wrote('No.'))
    await chat.say('seen this before?')

    expect(model.requests).toHaveLength(3)
    expect(model.requests.join()).not.toContain('Zanzibar')
  })
})

describe('the limits', () => {
  test('a model that only ever asks gets three rounds, and people get the calls’ own replies', async () => {
    const chat = await openReview({}, roomy)
    model.says(calls('slo show; slo ask'), calls('slo measure what=cost'))
    const { text, answer } = await chat.say('what is left, and was it the regex?')

    expect([model.requests.length, answer.words]).toEqual([5, undefined])
    expect(text).toMatch(/9 minutes left.*trim regex/s)
  })

  test.each([500, 'Certainly! Zanzibar.', wrote('{"calls":[{"call":"Zanzibar"}]}')])(
    'so they do after %j',
    async (failure) => {
      const chat = await openReview({}, await listening())
      model.says(calls('slo show; slo ask'), failure)
      const { text } = await chat.say('what is left, and was it the regex?')

      expect(text).toMatch(/9 minutes left.*trim regex/s)
      expect(text).not.toContain('Zanzibar')
    },
  )

  test('all rounds share three times the timeout', async () => {
    const chat = await openReview({}, await listening({ NINES_MODEL_TIMEOUT: '70' }))
    const [timer, timeout] = [new AbortController(), AbortSignal.timeout]
    using timeouts = vi.spyOn(AbortSignal, 'timeout')
    timeouts.mockImplementationOnce(timeout).mockImplementation((ms) => (ms === 210_000 ? timer.signal : timeout(ms)))
    model.says(ASK, calls('slo show'), () => {
      timer.abort(new DOMException('Too slow', 'TimeoutError'))
      return new Promise(() => {})
    })

    expect((await chat.say('was it the regex?')).text).toMatch(/trim regex.*The language model didn't answer/s)
    expect(timeouts.mock.calls.filter(([ms]) => ms === 210_000)).toHaveLength(1)
  })

  test('each request counts towards the daily limit', async () => {
    const chat = await openReview({}, await listening({ NINES_MODEL_DAILY_LIMIT: '2' }))
    model.says(ASK, calls('slo show'), wrote('Yes.'))

    expect((await chat.say('was it the regex?')).answer.words).toBeUndefined()
    expect(model.requests).toHaveLength(2)
  })

  test.each([
    [8192, 3, bot],
    [32_000, 15, roomy],
  ])('the longest thread fits a context of %i, with its first message and its latest', async (context, times, own) => {
    const thread = Array.from({ length: MOST_RECENT }, (_, at) =>
      said(`message ${at} ${'on the pool and its 17 connections '.repeat(times)}`, MOST_RECENT - at),
    )
    const chat = await openReview(overhearing(thread), own)
    model.reads()
    model.says(ASK, calls('slo incidents; slo show'), calls('library search query=pool'), wrote('It had 812.'))
    const { text } = await chat.say('what happened?')

    for (const turns of [...model.requests, ...model.readings])
      expect(estimateLinesTokens(turns)).toBeLessThan(context - 1500)
    expect(sent(1)).toMatch(/message 0 on.*\n\(Older messages are left out here\.\)[\s\S]*message 299 on/)
    expect(text).toContain('It only saw a part of this thread.')
  })

  test("the thread's next message doesn't wait for an answer, and sees what its message changed", async () => {
    const chat = openChat({}, bot)
    const [asked, written] = [Promise.withResolvers<void>(), Promise.withResolvers<string>()]
    model.says(
      calls('slo tell when=14:02-14:36 target=99.9; slo ask'),
      () => {
        asked.resolve()
        return written.promise
      },
      calls('slo edit end=14:40'),
    )
    const answered = chat.say('down 14:02-14:36 on a 99.9 SLO. how bad is that?')
    await asked.promise
    await chat.say('make that 14:40')
    written.resolve(wrote('Bad.'))

    expect((await answered).answer.words).toBe('Bad.')
    expect((await chat.send({ command: '/slo review summary' })).text).toContain('38 minutes')
  })
})
