// The assistant's answers: what it's told, what people get, and what happens if it fails.

import { expect, test } from 'vitest'
import { estimateLinesTokens } from '../../src/assistant/size.ts'
import { commands } from '../../src/features/index.ts'
import { openTeamWithModel, running } from '../support/scripted-model.ts'
import { finding, openTalkingTeam, phase } from './talking.ts'

const T = { thread: 'T' }
const MARK = 'A language model wrote this answer.'

test('a plain question takes one request that fits 8,192 tokens, however long the record and the thread are', async () => {
  const team = await openTeamWithModel({ NINES_READ_THREADS: 'questions' })
  for (let day = 10; day < 30; day++) {
    await team.say(`/slo log checkout 2027-04-${day} 14:00-14:01`, { thread: `T${day}` })
    await team.say(`/slo note cause: ${'the pool ran dry, '.repeat(30)}`, { thread: `T${day}` })
  }
  const messages = Array.from({ length: 300 }, (_, at) => ({
    author: 'Ben',
    text: 'we talked at length '.repeat(9),
    at,
  }))
  const got = await team.ask('what should we fix first?', [{ text: 'The pool.' }], {
    ...T,
    recent: async () => ({ messages }),
  })

  expect(got.answer.words).toBe('The pool.')
  expect(team.model.requests).toHaveLength(1)
  expect(estimateLinesTokens(team.model.requests.flat())).toBeLessThan(8192 - 1500)
})

test('each option in the list of commands exists', () => {
  const unknown = commands.flatMap(({ subcommands }) =>
    Object.entries(subcommands).flatMap(([form, { assistant, options }]) =>
      [...(assistant?.usage ?? '').matchAll(/(\w+)=/g)].flatMap(([, name = '']) =>
        name in options ? [] : `${form} ${name}`,
      ),
    ),
  )

  expect(unknown).toEqual([])
})

test('an outage with a share comes with its sum, and one without gets none', { tags: 'guessing' }, async () => {
  const team = await openTeamWithModel()
  await team.say('/slo log checkout 14:02-14:49 30%', T)
  const known = await team.ask('how bad was it?', [{ text: 'Bad.' }])
  const other = await openTeamWithModel()
  other.model.says(400)
  other.model.reads(finding('checkout', { phases: [phase('14:02', '14:49', '?')] }))
  await other.send({ say: 'checkout had trouble from 14:02 to 14:49, some requests failed' }, T)
  const unknown = await other.ask('how bad was it?', [{ text: 'Bad.' }])

  expect(known.sent).toContain('47 minutes × 30% = 14.1 minutes')
  expect(known.sent).toContain('29.1 minutes (67% of the budget) left')
  expect(unknown.sent.split('THE RECORD')[1]).toMatch(/nobody has said what share failed.*47 minutes/)
  expect(unknown.sent.split('THE RECORD')[1]).not.toMatch(/×|% of the budget/)
})

test('sums are worked out, an assumption may stay, and nothing else is added', async () => {
  const team = await openTeamWithModel()
  const text =
    'If it lasts 17 minutes, that is {= 17 / 43.2 as percent}. It is {= 17:00 as time in Asia/Tokyo} there.'

  expect((await team.ask('is a short outage a problem?', [{ text }])).text).toBe(
    `If it lasts 17 minutes, that is 39%. It is 02:00 there.\n${MARK}`,
  )
})

test('an invented figure gets one more try, is then named, and backs nothing later', async () => {
  const team = await openTeamWithModel()
  const got = await team.ask('how long was it?', [
    { commands: ['/budget 99.9 30d 83m'] },
    { text: 'It took 83 minutes.' },
  ])

  expect(team.model.requests).toHaveLength(3)
  expect(got.text).toContain("I couldn't check “83 minutes”.")
  expect((await team.ask('really?', [{ text: 'Yes.' }])).sent).toContain('Nines: It took (unchecked).')
})

test('a figure that the model knew by itself stays in the thread, but backs nothing', async () => {
  const team = await openTeamWithModel()
  await team.ask('why would more capacity not have helped?', [{ text: 'One takes 1,700 writes at most.' }])
  const got = await team.ask('so what?', [{ text: 'That makes {= 1,700 * 3 as minutes}.' }])

  expect(got.sent).toContain('Nines: One takes 1,700 writes at most.')
  expect(got.text).toContain("I couldn't check")
})

test.each([
  ['ship', /^No, hold releases\./],
  ['', /^Hold other releases\./],
])('with a closed gate and the advice "%s", the verdict is there', async (advice, expected) => {
  const team = await openTeamWithModel()
  await team.say('/slo log checkout 14:00-16:00')

  expect((await team.ask('ok to ship?', [{ text: 'Mind the budget.', advice }])).text).toMatch(expected)
})

test.each([
  ['Better not.', true],
  ['Hold it, since the budget is spent.', false],
])(
  'an answer that holds a deploy gets a word on the gate unless it has given the reason: %s',
  async (text, isTold) => {
    const team = await openTeamWithModel()
    await team.say('/slo log checkout 14:00-16:00')
    const got = await team.ask('ok to ship?', [{ text, advice: 'hold' }])

    expect(got.text.includes('gate is closed')).toBe(isTold)
  },
)

test('a closed gate only adds its button if the answer holds deploys and nobody has asked about one', async () => {
  const team = await openTeamWithModel()
  await team.say('/slo log checkout 14:00-16:00')
  const got = await team.ask('where are we?', [{ text: 'The rollback is done.', advice: 'hold' }])

  expect(got.text).not.toContain('gate is closed')
  expect((await team.press(got, 'Deploy gate: closed')).text).toContain('No, hold releases.')
})

test('an open gate adds no word to an answer that holds a deploy', async () => {
  const team = await openTeamWithModel()
  const got = await team.ask('ok to ship from main?', [{ text: 'Not before the revert.', advice: 'hold' }])

  expect(got.text).toMatch(/^Not before the revert\.\s+A language model wrote this answer\.\s*(\[.*\])?$/)
  expect((await team.press(got, 'Deploy gate: open')).text).toContain('Yes, you can deploy')
})

test("an outage from people's talk adds only buttons to an answer, and gets a ceiling if it can't break the budget", async () => {
  const team = await openTalkingTeam('questions')
  team.model.reads(finding('flaky', { phases: [phase('14:00', '14:30', '?')] }))
  await team.talk('checkout was flaky from 14:00 to 14:30')
  await team.wait(1)
  const got = await team.askThere('why would that be?')

  expect(got.text).not.toContain('#1')
  expect(got.labels).toContain('Undo the new outage #1')
  expect(got.sent).toContain('its cost is unknown, but it fits the budget even if everything failed')
})

test("the model gets an open channel's reviews and reasons without names, and nothing of a closed one's", async () => {
  const team = await openTeamWithModel()
  await team.say('/slo share off', { place: 'books' })
  for (const [name, place, word] of [
    ['ledger', 'books', 'quokka'],
    ['search', 'finders', 'wombat'],
  ] as const) {
    const there = { place, thread: 'B' }
    await team.say(`/slo set ${name} 99.9 30d open`, there)
    await team.say(`/slo log ${name} 09:00-11:00`, there)
    await team.say(`/slo note cause: the ${word} job`, there)
    await team.say(`/slo override ${name} 2h the ${word} launch`, there)
  }
  const lookups = ['ledger', 'search'].flatMap((name) => [
    `/slo ${name}`,
    `/slo deploy ${name}`,
    `/slo report period="this month" name=${name}`,
    `/slo review incident=last name=${name}`,
  ])
  const { sent } = await team.ask('who opened the gates?', [{ commands: lookups }, { text: 'A member.' }])

  expect(sent).toContain('the wombat job')
  expect(sent).toContain('by @1 (the wombat launch)')
  expect(sent).toMatch(/ledger.*overrid/s)
  expect(sent).not.toMatch(/quokka|Mia|mia/)
})

test('a follow-up sees the thread, until its message is deleted or somebody starts over', async () => {
  const team = await openTeamWithModel()
  await team.ask('is the quokka cache a risk?', [{ text: 'The wombat is.' }], { ...T, messageId: 'first' })
  expect((await team.ask('why?', [{ text: 'Numbats.' }])).sent).toMatch(/quokka.*\nNines: The wombat is\./)

  await team.bot.forgetMessages?.({ workspace: 'acme', place: 'team' }, ['first'])
  const later = await team.ask('are you sure about the emu?', [{ text: 'Yes.' }])
  expect(later.sent).not.toMatch(/quokka|wombat|Numbats/)

  await team.ask('start over', [])
  expect((await team.ask('and what now?', [{ text: 'Rest.' }])).sent).not.toContain('emu')
})

test('NINES_MODEL_MEMORY=0 keeps no message', async () => {
  const team = await openTeamWithModel({ NINES_MODEL_MEMORY: '0' })
  await team.ask('is the quokka cache a risk?', [{ text: 'No.' }])

  expect((await team.ask('why?', [{ text: 'Because.' }])).sent).not.toContain('quokka')
})

test("with NINES_MODEL_WRITING=0, people get the commands' own replies", async () => {
  const team = await openTeamWithModel({ NINES_MODEL_WRITING: '0' })
  const got = await team.ask('how are we doing?', [{ commands: ['/slo checkout'], text: 'Quokkas.' }])

  expect(got.text).toMatch(/^43(\.2)? minutes left/)
  expect(team.model.requests).toHaveLength(1)
  expect((await team.ask('tell me a joke', [{ text: 'Quokkas.' }])).text).not.toContain('Quokkas')
})

test('a model that never answers gets five requests', async () => {
  const team = await openTeamWithModel({ NINES_MODEL_CONTEXT: '32000' })

  expect((await team.ask('how are we doing?', [{ commands: ['/slo'] }])).text).toContain('minutes left')
  expect(team.model.requests).toHaveLength(5)
})

test('if the model fails, the message takes the path without one, and Try again asks it', async () => {
  const team = await openTeamWithModel()
  const got = await team.ask('what do quokkas make of us?', [400])
  team.model.says({ text: 'Not much.' })

  expect(got.text).toContain("I couldn't get an answer from the language model.")
  expect((await team.press(got, 'Try again')).text).toContain('Not much.')
})

test.each(['memory is off', 'it is edited', 'it is deleted'])(
  'a message that the model has failed on is gone if %s',
  async (why) => {
    const team = await openTeamWithModel(why === 'memory is off' ? { NINES_MODEL_MEMORY: '0' } : {})
    const got = await team.ask('what do quokkas make of us?', [400])
    if (why === 'it is edited') await team.send({ say: 'and wombats?', edited: true }, got.who)
    if (why === 'it is deleted') await team.bot.forgetMessages?.(team.askerOf(T), ['m1'])
    team.model.says({ text: 'Not much.' })

    if (why === 'memory is off') expect(got.labels).not.toContain('Try again')
    else expect((await team.press(got, 'Try again')).text).toContain('Send it again')
    expect(team.model.requests).toEqual([])
  },
)

test('a change keeps its receipt if the model fails after it', async () => {
  const team = await openTeamWithModel()
  await team.say('/slo log checkout 14:00-14:10', T)
  const got = await team.ask('make it a sev one', [{ commands: ['/slo edit 1 severity=SEV1'] }, 400])

  expect(got.text).toContain('SEV1')
  expect(got.labels).toContain('Undo')
})

test('at its daily limit the model gets no request, and the reply says so', async () => {
  const team = await openTeamWithModel({ NINES_MODEL_DAILY_LIMIT: '1' })
  await team.ask('what do quokkas eat?', [{ text: 'Leaves.' }])
  const got = await team.ask('what do wombats eat?', running())

  expect(got.sent).toBe('')
  expect(got.text).toContain("today's limit")
})
