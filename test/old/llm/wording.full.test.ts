// The model words a review's lines: what is checked, what is shown and marked, and what stays as people typed it.

import { describe, expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { calls, openModelBot } from '../../support/model-server.ts'
import { reviewsWithModel } from '../support/model-review.ts'

const { model, bot } = await reviewsWithModel()
const quoting = (await openModelBot({ ...model.env, NINES_MODEL_WRITING: '0' })).bot

async function told(message: string, written: string, reader = bot) {
  const chat = openChat({ link: async () => 'https://chat.example/42' }, reader)
  await chat.say('/slo tell when=14:00-14:30 target=99.9')
  model.says(calls(written))
  const postmortem = async (): Promise<string> => (await chat.send({ command: '/slo postmortem' })).text
  return { chat, postmortem, reply: await chat.say(message) }
}

describe('a worded line', () => {
  const POOL = ['ugh pool way too tiny', 'slo note kind=cause text="The pool was too small"'] as const

  test('is shown in the reply, and marked with its source wherever it is read', async () => {
    const { reply, postmortem } = await told(...POOL)

    expect(reply.text).toBe('Cause: The pool was too small\n\nWorded by a language model.')
    expect(await reply.withLines()).toContain('too small (worded by a language model)')
    expect(await postmortem()).toMatch(/† were worded by a language model.*too small † \(\[source\]\(https:\/\/chat/s)
  })

  test('keeps its mark under another kind, and loses it when somebody rewords it, until that is undone', async () => {
    const { chat, postmortem } = await told(...POOL)
    await chat.say('/slo line line="cause 1" kind=factor')
    const typed = await chat.say('/slo line line="factor 1" text="a leak"')
    expect(await postmortem()).not.toContain('†')

    await chat.press(typed.tokenOf('Undo'))
    expect(await postmortem()).toContain('too small †')
  })

  test('replaces the line that it corrects', async () => {
    const { chat, postmortem } = await told(...POOL)
    model.says(calls('slo line line="cause 1" text="The heap was too small"'))

    expect((await chat.say('sorry I meant heap')).text).toContain('Changed the cause to: The heap was too small')
    expect(await postmortem()).not.toContain('pool')
  })

  test.each([
    ["turns out it wasn't DNS after all", 'DNS'],
    ["it wasn't DNS, api just fell over", 'A DNS failure took api down'],
    ['it wasn’t the link', 'The AT&T link'],
    ['we ruled out the cache', 'the cache'],
    ['it was not the disk and the cache', 'The cache was cold'],
    ['so that was that, I suppose', 'The intern broke it'],
    ['ugh pool way too tiny', 'The pool only had 75 connections'],
  ])('waits for a yes, and is still marked: %s → %s', async (message, text) => {
    const { chat, reply, postmortem } = await told(message, `slo note kind=cause text="${text}"`)
    expect(reply.answer).toMatchObject({ code: 'confirm', message: expect.stringContaining(text) })

    await chat.say('yes')
    expect(await postmortem()).toContain(`${text} †`)
  })

  test.each([
    ["it wasn't the deploy, a shard ran out of heap", 'One shard ran out of heap'],
    ["the cert wasn't renewed", 'Nobody renewed the certificate'],
    ['2026-11-20T13:05Z DNSSEC validation failing', '2026-11-20T13:05Z DNSSEC validation was failing'],
    ['AT&T link flapping', 'The link kept flapping'],
    ['冷却装置が故障したようです', '冷却装置の故障'],
  ])('needs no yes beside a negation, or in another script: %s', async (message, text) => {
    expect((await told(message, `slo note kind=cause text="${text}"`)).reply.labels).toContain('Undo')
  })

  test.each(['https://other.example/x', '@everyone'])("can't bring in %s", async (extra) => {
    const { reply, postmortem } = await told(POOL[0], `slo note kind=cause text="The pool was too small, ${extra}"`)

    const shown = reply.text + (await postmortem())
    expect(shown).toContain('Postmortem:')
    expect(shown).not.toContain(extra)
  })
})

test.each(['drain the node; restart it', 'Drain the node; restart the node'])(
  'one call is one action: %s',
  async (text) => {
    const { reply } = await told('next time, drain the node; restart it', `slo note kind=action text="${text}"`)

    expect(reply.answer.lines).toMatchObject([{ text }])
  },
)

test("a cause that only lacks its line's time isn't marked", async () => {
  const { reply } = await told(
    '14:02 bad flag goes out, sadly',
    'slo note kind=trigger text="bad flag goes out" time=14:02',
  )

  expect(reply.text).toBe('Trigger: bad flag goes out')
})

test('a labelled line stays as typed', async () => {
  const { reply } = await told(
    'cause: disk full, logs unrotated',
    'slo note kind=cause text="Unrotated logs filled the disk"',
  )

  expect(await reply.withLines()).toBe('Cause: disk full, logs unrotated')
})

test.each([
  ["well, it wasn't DNS after all", 'DNS', [{ text: "it wasn't DNS after all" }]],
  ['hmm, maybe the cache was cold and we restarted it', 'the cache was cold', [{ text: 'maybe the cache was cold' }]],
  ['ugh pool way too tiny', 'The pool was too small', undefined],
])('a model that may not write only keeps whole clauses: %s', async (message, text, lines) => {
  const { reply } = await told(message, `slo note kind=cause text="${text}"`, quoting)

  expect(reply.answer.lines).toEqual(lines?.map((line) => expect.objectContaining(line)))
})

test('a labelled action that the model splits keeps both of its owners', async () => {
  const { reply, chat } = await told(
    'ok so Mo has api, Lev has web.\ntodo: add disk alert for api and web',
    'slo note kind=action text="Add a disk alert for api" owner=Mo; slo note kind=action text="Add a disk alert for web" owner=Lev',
  )

  expect(reply.text).toContain('Action 2: Add a disk alert for web')
  expect((await chat.say('/slo review')).answer.lines).toMatchObject([{ owner: 'Mo' }, { owner: 'Lev' }])
})
