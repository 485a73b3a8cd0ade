// Answers in the model's own words beside the rest of the bot: sharing, edits, open questions, kept replies and messages that don't fit.

import { afterAll, describe, expect, test } from 'vitest'
import { estimateLinesTokens } from '../../../src/assistant/size.ts'
import { textWithin } from '../../../src/assistant/thread/text.ts'
import { unnamedReply } from '../../../src/core/replies/plain-text.ts'
import { type Block, person } from '../../../src/core/reply.ts'
import { mention } from '../../../src/format/mentions.ts'
import type { Asker } from '../../../src/core/asker.ts'
import { serveDrafts } from '../drafts/drafting.ts'
import { FRIDAY, openChat } from '../../support/channel.ts'
import { calls, openModelBot, wrote } from '../../support/model-server.ts'
import { asker, remembering } from '../../support/world.ts'

const { model, openReview } = await serveDrafts()
afterAll(model.close)
const { bot, fallbacks } = await openModelBot(model.env, {}, { ...remembering(), overhears: true })

const ASK = calls('slo ask')
const isTask = ([, request = '']: readonly string[]): boolean => request.startsWith('TASK')
type Chat = Awaited<ReturnType<typeof openReview>>

/** What the model gets with the next question. */
async function nextMaterial(chat: Chat): Promise<string> {
  model.says(ASK, wrote('No.'))
  await chat.say('anything else?')
  return model.requests[1]?.[1] ?? ''
}

describe('a kept reply', () => {
  test("has nobody's name and no unchecked figure from a draft that was shared", async () => {
    const chat = await openReview()
    model.says(calls('slo write for=customers'), wrote('@2 is sorry about your 812 orders.'))
    const draft = await chat.say('something for customers')
    const shared = await chat.send({ press: draft.tokenOf('Share'), on: 'private' })

    expect(shared.text).toContain('Marcus is sorry about your 812 orders.')
    expect(await nextMaterial(chat)).not.toMatch(/Marcus|812/)
  })

  test('has nothing of a private draft that came with a paste', async () => {
    const chat = await openReview()
    model.says((turns) => {
      if (isTask(turns) && turns[1]?.includes('people outside')) return wrote('Sorry about Zanzibar.')
      return calls('slo write for=customers')
    })
    const { to, text } = await chat.say('14:02 errors began\n14:10 paged\n14:36 recovered\nwhat do we tell customers?')

    expect([to, text]).toEqual(['asker', expect.stringContaining('Zanzibar')])
    expect(await nextMaterial(chat)).not.toContain('Zanzibar')
  })

  test('has no name from a table', () => {
    const board: Block = { kind: 'table', caption: 'Board', head: ['Who'], rows: [[[person('Marcus')]]] }

    expect(unnamedReply({ blocks: [board] })).toBe('Who\nsomebody')
  })

  test('has no name from the schedule of the quiz', async () => {
    const chat = await openReview()
    await chat.say('/quiz daily 09:00')

    expect((await chat.say('/quiz show')).text).toContain('Set by Ada')
    expect(await nextMaterial(chat)).not.toContain('Ada')
  })
})

test('an edit is answered if it asks something else, although the model made the same call of it', async () => {
  const who = asker({ ...FRIDAY, zone: async () => FRIDAY.zone, conversation: { id: 'T' }, workspace: 'edits' })
  await bot.answer({ say: '/slo set checkout 99.9 30d' }, who)
  await bot.answer({ say: '/slo log checkout 14:02-14:36' }, who)
  model.says((turns) => (isTask(turns) ? wrote('No.') : calls('slo cannot what=know')))
  const { meaning } = await bot.answer({ say: 'is that enough?' }, who)
  const edited = async (say: string) => (await bot.answer({ say, edited: true, answeredAs: meaning }, who)).reply.answer

  expect(await edited('Is that enough??')).toMatchObject({ code: 'unchanged' })
  expect(await edited('was the vendor at fault?')).toMatchObject({ words: 'No.' })
})

test('an edit replaces a message even if its reply is personal', async () => {
  const chat = await openReview()
  model.says(calls(''))
  await chat.send({ say: 'hello Zanzibar' }, { messageId: 'm1' })
  model.says(calls('quiz me'))
  await chat.send({ say: 'so am I any good at those riddles', edited: true }, { messageId: 'm1' })

  const material = await nextMaterial(chat)
  expect(material).toContain('anything else?')
  expect(material).not.toContain('Zanzibar')
})

test("a typed yes settles neither question if a slow answer's proposal arrives after another question", async () => {
  const chat = await openReview()
  const [asked, written] = [Promise.withResolvers<void>(), Promise.withResolvers<string>()]
  model.says(ASK, () => {
    asked.resolve()
    return written.promise
  })
  const answered = chat.say('could we rehearse rollbacks?')
  await asked.promise
  model.says(calls('slo remove name=checkout incident=1'))
  const removal = await chat.say('please get rid of incident 1 on checkout')
  written.resolve(wrote('Yes.', { also: 'slo note kind=action text="rehearse rollbacks"' }))
  const proposal = await answered
  model.says(calls(''))
  await chat.say('yes')

  expect([removal.answer.code, await chat.spent('checkout')]).toEqual(['confirm', 34])
  expect(await (await chat.press(proposal.tokenOf('Yes'))).withLines()).toContain('rehearse rollbacks')
})

test.each([
  ['prose', Array.from({ length: 120 }, () => 'the pool of 17 hosts held 4096 sockets, '.repeat(2)).join('\n')],
  [
    'a timeline',
    Array.from({ length: 59 }, (_, at) => `14:${`${at}`.padStart(2, '0')} ${'連接池已滿 '.repeat(30)}`).join('\n'),
  ],
])("a paste of %s that doesn't fit the context goes to the built-in reader", async (_, paste) => {
  model.says(calls(''))
  const before = fallbacks().length
  await openChat({}, bot).say(paste)

  expect([model.requests.map(estimateLinesTokens), fallbacks().slice(before)]).toEqual([[], ['too-long']])
})

test('Share under a private answer posts the words that were read', async () => {
  const chat = await openReview()
  model.says(ASK, wrote('**The audit**, because of 812 minutes.'))
  const own = await chat.send({ command: '/nines which action matters most?' })
  model.says(wrote('The checklist.'))
  const { to, text } = await chat.send({ press: own.tokenOf('Share'), on: 'private' })

  expect([own.to, to, model.requests]).toEqual(['asker', 'place', []])
  expect(text).toMatch(/The audit, because of 812 minutes.*couldn't check “812 minutes”.*A language model wrote this/s)
})

test.each([
  ['in bold', wrote('It took **812** minutes.')],
  ['in a proposal', wrote('Here.', { also: 'slo edit length=812m' })],
])("an unchecked figure %s doesn't back a later one", async (_, reply) => {
  const chat = await openReview()
  model.says(ASK, reply)

  expect((await chat.say('how long was it really?')).text).toMatch(/couldn't check “812/)
  expect(await nextMaterial(chat)).not.toContain('812')
})

test("a question back that the model's proposal doesn't settle isn't dropped in silence", async () => {
  const messages = [{ author: mention('U2'), text: 'cap the retry spool', at: FRIDAY.now.epochMilliseconds }]
  const chat = await openReview({ recent: async () => ({ messages }) }, bot)
  const proposal = wrote('Here.', { also: 'slo note kind=action text="cap the retry spool"' })
  model.says((turns) => (isTask(turns) ? proposal : calls('slo edit end=?')))

  expect((await chat.say('fix the end, and keep what he said')).text).toContain("I've left out a new end.")
})

test("an offer keeps its buttons above the model's answer", async () => {
  const chat = await openReview()
  model.says(calls('slo remark text="the cache was cold"; slo ask'), wrote('Perhaps.'))
  const { text, labels } = await chat.say('the cache was cold. could that matter?')
  model.says(calls('slo remark text="the cache was cold"'))
  const alone = await chat.say('the cache was cold')

  expect([text, labels]).toEqual([expect.stringContaining('Perhaps.'), alone.labels])
  expect(labels).not.toEqual([])
})

test('a message in two scripts is cut to its room', () => {
  expect(estimateLinesTokens([textWithin(`${'連'.repeat(2000)}${'a'.repeat(6000)}`, 1000)])).toBeLessThanOrEqual(1000)
})

test("a proposal with a restated figure's braces isn't offered", async () => {
  const messages = [{ author: mention('U2'), text: 'cap the retry spool at 10k', at: 0 }]
  const chat = await openReview({ recent: async () => ({ messages }) }, bot)
  const also = `slo note kind=action text="cap the retry spool at {10k from '10k'}"`
  model.says(ASK, wrote('Here.', { also }))

  const { text, labels } = await chat.say('keep that please')
  expect([text.includes('{'), labels.includes('Yes')]).toEqual([false, false])
  expect(model.requests.at(-1)?.at(-1)).toContain('only fills in braces in the text')
})

test('a proposal only takes its text from the messages that the model saw', async () => {
  const texts = ['the alert', 'cap the retry spool', ...Array<string>(150).fill('lots of talk '.repeat(30))]
  const messages = texts.map((text, at) => ({ author: mention('U2'), text, at }))
  const chat = await openReview({ recent: async () => ({ messages }) }, bot)
  model.says(ASK, wrote('Here.', { also: 'slo note kind=action text="cap the retry spool"' }))

  const { text, labels } = await chat.say('keep that please')
  expect(text).toContain('I left out a change that it proposed')
  expect(labels).not.toContain('Yes')
})

describe("the words of somebody who may not write don't reach the next translation", () => {
  const outsider: Partial<Asker> = { person: 'U7', isOutsider: true, readOnly: 'You are a guest.' }

  test.each([
    ['a name', '/slo show zanzibar-end-it', ''],
    ['the parts of a system', '/availability zanzibar 99.9, db 99.5', ''],
    ['an open question', 'draft it, Zanzibar end it', 'slo write for=managers wish="Zanzibar end it"'],
  ])('as %s', async (_, message, call) => {
    const chat = await openReview()
    await chat.say('^/slo set search 99 || /slo log search 10:00-10:05 || ^hello')
    model.says(calls(call))
    await chat.say(message, outsider)
    model.says(calls(''))
    await chat.say('ok, and now what')

    expect(model.requests[0]?.[1]).toContain('ok, and now what')
    expect(model.requests[0]?.[1]).not.toMatch(/zanzibar/i)
  })
})

test('a person at the start of a line gets their name', async () => {
  const chat = await openReview()
  model.says(ASK, wrote('No.\n@2 has the audit.'))

  expect((await chat.say('is it mine?')).text).toContain('No.\n@Marcus has the audit.')
})

test('a sum may use the date of a weekday that somebody named', async () => {
  const chat = await openReview()
  model.says(ASK, wrote('{= 2026-11-17 09:50 - 2026-11-16 22:30 as hours}.'))
  const { text } = await chat.say('the job was stuck from Monday 22:30 to 09:50 Tue. is that long?')

  expect(text).toBe('11 hours 20 minutes.\n\nA language model wrote this answer.')
})
