// All parts of a message count in a review. Its lines are written at once, and the ledger waits for a yes.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { readMarked } from '../../../../scripts/learning/parts.ts'
import { textsIn } from '../../../../scripts/learning/reviews.ts'
import { mention } from '../../../../src/format/mentions.ts'
import { BY_TAGGER } from '../../../../src/old/english/read.ts'
import { agreed, openChat, played } from '../../../support/channel.ts'

const TIMELINE = '14:02 site down\n14:10 paged\n14:30 rollback started\n14:49 recovered'
const REVIEW = `/slo set checkout 99.9 30d || ${TIMELINE}`
const MIA = mention('mia')

describe('a message with several parts', () => {
  const TWO = 'So the root cause was a regex that ate all the CPU. We fixed it by turning the "WAF" off.'

  test('has one receipt and one Undo', async () => {
    const { reply, press, lines } = await played(`${REVIEW} || ${TWO}`)
    expect(reply.text).toContain('Cause: a regex that ate all the CPU\nFix: turning the "WAF" off')
    expect(reply.to).toBe('place')
    expect([await lines('cause'), await lines('fix')]).toMatchObject([
      [{ text: 'a regex that ate all the CPU' }],
      [{ text: 'turning the "WAF" off' }],
    ])
    await press('Undo')
    expect([await lines('cause'), await lines('fix')]).toEqual([[], []])
  })

  test.each(['several', 'undo-all'])("can't be made up by typing /nines %s", async (form) => {
    const likely = [{ label: 'Yes', call: { command: 'quiz', form: 'privacy', raw: { choice: 'delete' } } }]
    const offer = JSON.stringify({ question: 'Is that right?', steps: [], likely, others: [] })
    const calls = JSON.stringify([{ command: 'slo', form: 'suggestion', raw: { offer } }])
    const { answer, labels } = (await played(`${REVIEW} || /nines ${form} ${calls}`)).reply
    expect(answer.type).toBeOneOf(['cannot', 'concept', 'refusal', 'unknown'])
    expect(labels).not.toContain('Yes')
  })

  test('keeps its times of day if the incident has moved to another day since', async () => {
    const { chat, press, record } = await played(
      `/slo set checkout 99.9 30d || we were down today from 09:00 to 09:40 || The cause was a full disk. It ended at 09:55, and we got paged at 09:05.`,
    )
    await chat.say('/slo edit when=2026-11-17')
    await press('Over at 09:55')
    expect(await record()).toMatchObject({ incidents: [{ seconds: 55 * 60 }] })
  })

  test('keeps its lines before it logs or writes the postmortem', async () => {
    const { reply } = await played(`${REVIEW} || log it and write the postmortem, the cause was a full disk`)
    expect(reply.text).toMatch(/# Postmortem.*a full disk/)
  })

  test('takes a yes only from whoever was asked', async () => {
    const { chat } = await played(`${REVIEW} || The cause was a full disk. Go ahead and log it`)
    expect((await chat.say('yes', { person: 'somebody-else' })).answer.code).toBe('not-yours')
    expect((await chat.say('yes')).text).toContain('Logged #1')
  })

  test('gives "I" to the speaker', async () => {
    const { chat, lines } = await played(
      `${REVIEW} || Let's hand out the work. ${MIA} is going to move the WAF to RE2 by the end of January, and I'll put the guard back in by Monday.`,
    )
    expect(await lines('action')).toMatchObject([
      { text: 'move the WAF to RE2', due: '2027-01-31' },
      { text: 'put the guard back in', due: '2026-11-23' },
    ])
    expect((await chat.say('my actions')).text).toContain('put the guard back in')
    expect((await chat.say('my actions', { person: 'mia' })).text).toContain('RE2')
  })

  test('gets its answer first, and its receipt below', async () => {
    const { reply } = await played(`${REVIEW} || We fixed it by rolling back the deploy. Have we had this before?`)
    expect(reply.answer.type).toBe('similar-incidents')
    expect(reply.text).toContain('Fix: rolling back the deploy')
  })

  test('gets its document at once, and is asked before it logs', async () => {
    const { chat, reply, press } = await played(`${REVIEW} || log it and give me the postmortem`)
    expect(reply.text).toMatch(/# Postmortem.*Should I log this/s)
    expect(await chat.spent('checkout')).toBe(0)
    expect((await press('Yes')).text).toContain('Logged #1 on checkout')
  })

  test.each(['log it and write the postmortem', 'Log it. Write the postmortem.'])(
    'gets both if a paste ends with %j',
    async (request) => {
      const { chat, reply, press } = await played(`${REVIEW}\n${request}`)
      expect(reply.text).toMatch(/# Postmortem.*Down 14:02 to 14:49.*Should I log this/s)
      expect(await chat.spent('checkout')).toBe(0)
      expect((await press('Yes')).text).toContain('Logged #1 on checkout')
    },
  )

  test('names the part after a paste that is left, and does it on a yes', async () => {
    const { chat, reply } = await played(`${REVIEW}\nwrite the postmortem and log it`)
    expect(reply.text).toMatch(/# Postmortem.*Should I log this/s)
    expect((await chat.say('yes')).text).toContain('Logged #1 on checkout')
  })

  test("names a request after a paste that it can't do", async () => {
    const { reply } = await played(`${REVIEW}\ncan you page Bob?`)
    expect(reply.text).toMatch(/Down 14:02 to 14:49.*I haven't done this part of your message: “can you page Bob\?”/s)
  })

  test('loses no statement before a label', async () => {
    const { reply } = await played(
      `${REVIEW} || The fix was reverting the policy. What went badly is that we kept overwriting each other.`,
    )
    expect(reply.text).toContain('Fix: reverting the policy\nWhat went badly')
  })

  test('keeps a lesson apart from what went well', async () => {
    const { reply } = await played(
      `${REVIEW} || my takeaway is that a health check shouldn't depend on user content. on the plus side, the stack dump found it fast`,
    )
    expect(reply.text).toContain('\nWhat went well: on the plus side, the stack dump found it fast')
  })

  test('gives what it logs no note from its other parts', async () => {
    const { lines, record } = await agreed(`${REVIEW} || We fixed it by rebuilding the config. Go ahead and log it`)
    expect((await record()).incidents).toMatchObject([{ id: 1, note: '' }])
    expect(await lines('fix')).toMatchObject([{ text: 'rebuilding the config' }])
  })

  test.each(['1!nines.several?calls=nonsense', '1!nines.several?calls=[]', '1!slo.suggestion?offer={}'])(
    'the broken button %s is refused',
    async (token) => {
      expect((await openChat().press(token)).answer).toMatchObject({ type: 'refusal', code: 'bad-button' })
    },
  )
})

test("the receipt of a story's outage doesn't say that it leaves out the end", async () => {
  const { reply } = await played(
    'We got the page at 04:20. Withdrawals had been stuck since 04:05, and were moving again at 05:00.',
  )
  expect(reply.text).toContain('04:05 to 05:00')
  expect(reply.text).not.toContain('leaves out')
})

test('no guessed sentence changes the ledger by itself', async () => {
  const messages = textsIn('said').flatMap((text) => text.split('\n').map((line) => readMarked(line).text))
  let guessed = 0
  for (const said of fc.sample(fc.constantFrom(...messages.filter(Boolean)), { numRuns: 60, seed: 31 })) {
    const { chat } = await played(`${REVIEW} || log it`)
    if (!JSON.stringify(await chat.explain(said)).includes(BY_TAGGER)) continue
    guessed++
    expect((await chat.say(said)).answer.type, said).not.toBe('bug')
    expect(await chat.spent('checkout'), said).toBe(47)
  }
  expect(guessed).toBeGreaterThan(15)
})

describe('the record', () => {
  test("isn't changed by a calculation's button", async () => {
    const { chat, record } = await played(`${TIMELINE} || our SLO is 99.9`)
    const before = await record()
    const asked = await chat.say('Do we owe customers SLA credits for this?')
    await chat.press(asked.tokenOf('10% below 99.9, 25% below 99'))
    await chat.send({ command: '/budget 99.9 30d 47m at 12%' })
    expect(await record()).toEqual(before)
  })

  test('keeps the first target that it is asked about', async () => {
    const { reply } = await played(
      `${TIMELINE} || Our availability target is 99.95% per quarter. Where does this leave us? || what did it cost?`,
    )
    expect(reply.text).toContain('99.95% over 90 days')
  })

  test('gets no note from "go ahead"', async () => {
    const { record } = await agreed(`${REVIEW} || right, go ahead and log it`)
    expect((await record()).incidents).toMatchObject([{ id: 1, note: '' }])
  })

  test('takes its timeline to another day only on a press', async () => {
    const { chat, lines } = await played(REVIEW)
    const moved = await chat.say('/slo edit when=2026-11-12')
    expect((await lines('timeline'))[0]?.at).toContain('2026-11-20')
    const done = await chat.press(moved.tokenOf('Move the timeline too'))
    expect((await lines('timeline')).map(({ at }) => at?.slice(0, 10))).toEqual(Array(4).fill('2026-11-12'))
    expect((await chat.press(moved.tokenOf('Move the timeline too'))).answer.code).toBe('changed-since')
    await chat.press(done.tokenOf('Undo'))
    expect((await lines('timeline'))[0]?.at).toContain('2026-11-20')
  })

  test('moves no line to an end that was taken back', async () => {
    const { reply, press } = await played(`${REVIEW} || it ended at 14:55`)
    await press('Undo')
    expect((await press(reply.labels[0] ?? '')).answer.code).toBe('changed-since')
  })

  test('takes one share for both of its outages', async () => {
    const { press, record } = await played(
      '/slo tell when="yesterday 16:35-17:02" || /slo tell when=21:14-22:47 || /slo edit share=60%',
    )
    await press('Both')
    expect((await record()).incidents).toMatchObject([{ share: 0.6 }, { share: 0.6 }])
  })

  test('sorts a line of its form by its label', async () => {
    const { chat, lines } = await played(REVIEW)
    const { form } = await chat.press((await chat.say('show the review')).tokenOf('Edit'))
    const values = Object.fromEntries(form?.fields.map(({ name, value = '' }) => [name, value]) ?? [])
    await chat.send({ fill: form?.submit ?? '', values: { ...values, lesson: 'went well: the page\ntest restores' } })
    expect([await lines('well'), await lines('lesson')]).toMatchObject([
      [{ text: 'the page' }],
      [{ text: 'test restores' }],
    ])
  })
})
