// A review is one record: what changes it, what leaves it alone, and that every view of it agrees.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

type Chat = ReturnType<typeof openChat>
type Line = { kind: string; text: string; at?: string; owner?: string; due?: string; done?: boolean }

const SET = '/slo set checkout 99.9 30d'
const PASTE = '13:55 merged the migration\n14:02 errors start\n14:10 paged\n14:49 recovered'
const REVIEWS = Object.entries({
  logged: `${SET} || ${PASTE} || log it || 100%`,
  told: `${SET} || ${PASTE}`,
  'without a saved SLO': `${PASTE} || /slo tell target=99.9 window=30d`,
})

const call = (chat: Chat, form: string, raw: Record<string, string> = {}) =>
  chat.send({ call: { command: 'slo', form, raw } })
const cardOf = (chat: Chat) => call(chat, 'review', { part: 'card' })
const linesOf = async (chat: Chat) => (await cardOf(chat)).answer.lines as Line[]
const incidentOf = async (chat: Chat) => ((await cardOf(chat)).answer.incidents as Record<string, unknown>[])[0]

async function opened(messages: string, usual = {}): Promise<Chat> {
  const chat = openChat(usual)
  await chat.say(messages)
  return chat
}

/** Opens a form of the card, and gives a function that submits it with the fields of these labels changed. */
async function formOf(chat: Chat, ...buttons: string[]) {
  let reply = await cardOf(chat)
  for (const label of buttons) reply = await chat.press(reply.tokenOf(label))
  const { fields = [], submit = '' } = reply.form ?? {}
  return (changed: Record<string, string>) => {
    expect(fields.map(({ label }) => label)).toEqual(expect.arrayContaining(Object.keys(changed)))
    const values = Object.fromEntries(fields.map(({ name, label, value = '' }) => [name, changed[label] ?? value]))
    return chat.send({ fill: submit, values })
  }
}

describe.each(REVIEWS)('a review that is %s', (state, opening) => {
  test('shows a correction before and after, moves no line, and takes it back', async () => {
    const chat = await opened(opening)
    const lines = await linesOf(chat)
    const corrected = await chat.say('it started at 14:05')

    expect(corrected.text).toContain('Start 14:02 → 14:05, so 47 → 44 minutes.')
    expect(await linesOf(chat)).toEqual(lines)
    // Only the logged one has been told that everybody was hit.
    expect((await chat.say('show the timeline')).text).toContain(
      `14:02: errors start\n- 14:05: ${state === 'logged' ? 'checkout went down' : 'the incident began'}`,
    )
    await chat.press(corrected.tokenOf('Undo'))
    expect(await incidentOf(chat)).toMatchObject({ seconds: 2820 })
    expect((await chat.press(corrected.tokenOf('Undo'))).answer).toMatchObject({ code: 'changed-since' })
  })

  test('moves a line without touching the incident', async () => {
    const chat = await opened(opening)
    await call(chat, 'line', { line: '14:02', time: '13:58' })

    expect(await linesOf(chat)).toContainEqual(
      expect.objectContaining({ text: 'errors start', at: '2026-11-20T12:58:00Z' }),
    )
    expect(await incidentOf(chat)).toMatchObject({ seconds: 2820 })
  })

  test.each(['it ended at 14:20', 'it was 2 hours'])('asks before %j, and takes a yes', async (said) => {
    const chat = await opened(opening)
    const before = await incidentOf(chat)

    expect((await chat.say(said)).text).toMatch(/^Should I change .*→/)
    expect((await chat.say('yes')).text).toMatch(/^(?:Corrected #1 on \w+\. )?(?:Start|End) .*→/)
    expect(await incidentOf(chat)).not.toEqual(before)
  })

  test('moves to the day that somebody names', async () => {
    const chat = await opened(opening)
    await chat.agree('it was yesterday')

    expect(await incidentOf(chat)).toMatchObject({ from: '2026-11-19T13:02:00Z', seconds: 2820 })
  })

  test('offers a value that is not said plainly, and shows that on the card until it is picked', async () => {
    const chat = await opened(opening)
    const offer = await chat.say('customers started seeing errors around 14:05')

    expect(offer.labels.slice(0, 2)).toEqual(['Started at 14:05', "It's right as it is"])
    expect((await cardOf(chat)).text).toMatch(/47 minutes[\s\S]*Did it start at 14:05/)
    const picked = await chat.press(offer.tokenOf('Started at 14:05'))
    expect(picked.labels.includes('Yes')).toBe(state === 'logged')
    if (state === 'logged') await chat.say('yes')
    expect((await cardOf(chat)).text).not.toContain('Did it start')
    expect(await incidentOf(chat)).toMatchObject({ seconds: 2640 })
  })

  test.each([
    [{ end: '14:30' }, 28],
    [{ detected: 'start' }, 39],
    [{ length: '7m shorter', share: '50%' }, 20],
    [{ times: '0' }, 0],
    [{ times: '2' }, 94],
    [{ another: '10m' }, 57],
  ])('imagines %j and stays as it is', async (raw, minutes) => {
    const chat = await opened(opening)
    const card = (await cardOf(chat)).text

    expect((await call(chat, 'what-if', raw)).answer).toMatchObject({ spentSeconds: 60 * minutes, hypothetical: true })
    expect((await cardOf(chat)).text).toBe(card)
  })

  test('is edited by its form: a line is reworded, moved, split, put elsewhere or dropped, and one Undo takes it all back', async () => {
    const chat = await opened(`${opening} || note: rehearse more || cause: a lock`)
    const [lines, incident] = [await linesOf(chat), await incidentOf(chat)]
    const saved = await (await formOf(chat, 'Edit'))({
      Title: 'Checkout returned 504s',
      Ended: '14:55',
      'Timeline, 13:55': '13:50 merged\n13:52 canary looked fine',
      'Timeline, 14:49': '',
      Note: 'lesson: rehearse more',
      Cause: 'a long lock',
    })

    expect((await cardOf(chat)).text).toMatch(/^Checkout returned 504s\n.*14:55 ended · 53 minutes/s)
    expect(
      (await linesOf(chat)).map(({ kind, at = '', text }) => `${kind} ${at.slice(11, 16)} ${text}`).sort(),
    ).toEqual([
      'cause  a long lock',
      'lesson  rehearse more',
      'timeline 12:50 merged',
      'timeline 12:52 canary looked fine',
      'timeline 13:02 errors start',
      'timeline 13:10 paged',
    ])
    await chat.press(saved.tokenOf('Undo'))
    expect([await linesOf(chat), await incidentOf(chat)]).toEqual([lines, incident])
  })

  test('names the field at fault, and then saves none', async () => {
    const chat = await opened(opening)
    const submit = await formOf(chat, 'Edit')

    expect(await submit({ Title: 'Lost', Ended: '2026-11-20 13:00' })).toMatchObject({ wrong: { field: 'end' } })
    expect(await submit({ Title: 'Lost', 'Time zone': 'Mars' })).toMatchObject({ wrong: { field: 'zone' } })
    expect((await cardOf(chat)).text).not.toContain('Lost')
  })

  const step = fc.constantFrom(
    'it ended at 14:55',
    'it started at 14:06',
    'it was 40% of requests',
    'it ended at 14:12 || yes',
    'it was detected at 14:11',
    "what if we'd fixed it 3 minutes sooner?",
    'what if it had hit half the users?',
    'the graph has it at 14:58 or so',
    '14:02 errors start\n14:30 rollback started\n14:49 recovered',
    'cause: `rm *.tmp` in __init__.py',
    'log it',
    '100%',
    'undo',
    'PRESS',
  )

  test('has a card, a budget and a postmortem that agree after any steps, and no line changes unasked', () =>
    fc.assert(
      fc.asyncProperty(fc.array(step, { minLength: 1, maxLength: 7 }), async (steps) => {
        const chat = await opened(opening)
        const pasted = await linesOf(chat)
        // The paste and its logging aren't among the things to take back.
        let last = await chat.say('lesson: rehearse more || undo')
        const undos: string[] = []
        for (const each of steps) {
          last = each === 'PRESS' ? await chat.press(undos.pop() ?? '1:slo.review') : await chat.say(each)
          expect(last.answer.type).not.toBe('bug')
          if (last.labels.includes('Undo')) undos.push(last.tokenOf('Undo'))
        }
        const card = await cardOf(chat)
        const incidents = card.answer.incidents as { seconds: number; share: number }[]
        const [{ seconds = 0, share = 0 } = {}] = incidents
        const postmortem = (await call(chat, 'postmortem')).answer

        expect(incidents).toHaveLength(1)
        expect(postmortem.incidents).toEqual(incidents)
        expect((await call(chat, 'measure', { what: 'left' })).answer.spentSeconds).toBeCloseTo(seconds * share)
        expect(card.answer.budget).toMatchObject({ spentSeconds: expect.closeTo(seconds * share) })
        expect(postmortem.markdown).toContain(`t took ${/Took (.+?) of/.exec(card.text)?.[1]} of the error budget`)
        expect((card.answer.lines as Line[]).slice(0, pasted.length)).toEqual(pasted)
      }),
      { numRuns: 25 },
    ))
})

test('where a form has five fields, a whole review is done through the menu of parts', async () => {
  const chat = await opened(`${SET} || ${PASTE} || log it || 100%`, { mostFields: 5 })
  await (await formOf(chat, 'Edit', 'Title, times and share'))({ Title: 'Checkout 504s', Share: '78% of requests' })
  await (await formOf(chat, 'Edit', 'Time zone'))({ 'Time zone': 'UTC' })
  await (await formOf(chat, 'Add'))({ 'Keep it as': 'action', Text: 'add fencing', 'Owner, for an action': 'db team' })
  await (await formOf(chat, 'Postmortem', "Fill in what's missing"))({
    Cause: 'a lock',
    Fix: 'a rollback',
    Lessons: 'rehearse',
  })
  await (await formOf(chat, 'Edit', 'Action 1'))({ 'Due day of action 1': '2026-11-27' })

  expect((await cardOf(chat)).text.split(/\n+/).slice(0, 6)).toEqual([
    'Checkout 504s',
    'checkout · #1 · 20 Nov, UTC',
    '13:02 started · 13:10 detected · 13:49 ended · 47 minutes, 78% of requests',
    'Took 85% of the budget. 6 minutes left after it.',
    'Cause: a lock.',
    '1 action open.',
  ])
  expect((await call(chat, 'postmortem')).answer.markdown).toContain(
    '| 1 | add fencing | db team | 2026-11-27 | Open |',
  )
})

test('the same outage that was logged elsewhere counts once, and gets the lines', async () => {
  const chat = await opened(`${SET} || ${PASTE} || cause: a zebra lock`)
  await chat.send({ command: '/slo log checkout 14:02-14:49' }, { conversation: { id: 'elsewhere' } })

  expect((await chat.say('write the postmortem')).text).toContain('It took 109% of the error budget')
  await chat.say('log it || 100%')
  expect((await chat.say('^/slo incidents')).answer).toMatchObject({ count: 1 })
  expect((await chat.say('/slo similar zebra')).text).toContain('zebra lock')
})

test('everybody sees a review in one zone, and may give a time by their own clock', async () => {
  const chat = await opened(`${SET} || log checkout 14:02-14:49`)
  const tokyo = { person: 'U2', zone: async () => 'Asia/Tokyo' }

  expect((await chat.say('it ended at 22:55', tokyo)).text).toContain('End 14:49 → 14:55')
  expect((await chat.say('it ended at 14:57', tokyo)).text).toContain('End 14:55 → 14:57')
})

test.each([
  'rm *.tmp *.bak',
  'cron is */5 * * * *',
  '__init__.py was empty',
  'ran `ps aux | grep java`',
  'ps aux | grep java',
  'kubectl apply -f -',
  '.env leaked by init()',
])('the line %j is kept character for character', async (text) => {
  const chat = await opened(
    `14:02 errors start\n14:20 ${text}\n14:49 recovered || timeline: 14:30 ${text} || note: ${text}`,
  )

  expect((await linesOf(chat)).filter((line) => line.text === text)).toHaveLength(3)
})

test('a review that is full says so', async () => {
  const chat = await opened(PASTE)
  const notes = (from: number) => Array.from({ length: 250 }, (_, at) => `- n${from + at}`).join('\n')
  await call(chat, 'note', { kind: 'note', text: notes(0) })

  expect((await call(chat, 'note', { kind: 'note', text: notes(250) })).text).toContain('A review can have 500 lines')
})

test('starting over asks before it loses lines, and the next review has none of them', async () => {
  const chat = await opened(`${PASTE} || cause: a lock`)

  expect((await chat.say('start over')).answer).toMatchObject({ code: 'confirm' })
  expect((await chat.say('yes')).text).toContain("I removed this review's 1 outage and 5 lines")
  await chat.say(PASTE)
  expect(await linesOf(chat)).toHaveLength(4)
})

test('a released button for an unconfirmed correction still applies it, after a yes', async () => {
  const chat = await opened(`${SET} || log checkout 14:02-14:49`)
  const key = Date.parse('2026-11-20T13:02Z').toString(36)

  expect((await chat.press(`1!slo.settle?correction=${key}+55%25&answer=no`)).text).toContain('left it as it is')
  const asked = await chat.press(`1!slo.settle?correction=${key}+55%25&answer=yes`)
  expect((await chat.press(asked.tokenOf('Yes'))).answer).toMatchObject({ share: 0.55 })
})
