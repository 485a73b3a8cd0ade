// Catching up on a transcript or a thread: what is proposed, by rules and by a model, and what is stored.

import { afterAll, expect, test } from 'vitest'
import { readExport } from '../../../../src/cli/chat-exports.ts'
import type { Input } from '../../../../src/core/input.ts'
import { MOST_MESSAGES, readPages } from '../../../../src/core/platform/history.ts'
import type { Asker } from '../../../../src/core/asker.ts'
import { readTranscript } from '../../../../src/values/transcript.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { openModelBot, serveModel } from '../../../support/model-server.ts'
import { type FoundLine, type FoundOutage, finds } from '../../support/readings.ts'
import { direct, freshSqlite } from '../../../support/stores.ts'
import { openBot, remembering } from '../../../support/world.ts'

const model = await serveModel()
afterAll(model.close)

const TRANSCRIPT = `2026-11-20 Europe/Berlin
[14:03] Grafana APP: [FIRING:1] HighErrorRate
[14:06] Tom: the graph says errors began at 14:02
[14:08] Tom: cause: dns, zebra theory
[14:09] Jun: lol it's always dns
[14:13] Grafana APP: [FIRING:1] HighErrorRate
[14:50] Mia: 14:49 checkout recovered
[15:00] Tom: actually root cause: two primaries took writes
[15:05] Jun: wrapping up, giraffe time
actions:
- I will add fencing by Monday
- tidy the okapi runbook`

const proposed = ({ answer }: { answer: Record<string, unknown> }): string[] =>
  (answer.proposals as Record<string, string>[]).map(({ kind, text, author }) => `${kind}: ${text} (${author})`)

test.each([
  '[14:02] Mia Li: errors are up',
  '2026-11-20 14:02:00 <Mia Li> errors are up',
  'Mia Li [14:02]: errors are up',
  'Mia Li  2:02 PM\nerrors are up',
  'Mia Li — Today at 14:02\nerrors are up',
  '{"author":"Mia Li","time":"2026-11-20 14:02","text":"errors are up"}',
  '[{"user":"U1","user_profile":{"real_name":"Mia Li"},"ts":"1795179720.000100","text":"errors are up"}]',
])('%j is a transcript', (text) =>
  expect(readTranscript(text, FRIDAY, readExport).messages).toMatchObject([
    { author: 'Mia Li', text: 'errors are up', at: Date.parse('2026-11-20T13:02Z') },
  ]),
)

test('a message that is only a time is no event', async () => {
  expect(proposed(await openChat().say('catch up\n2026-11-20 UTC\n[09:26] Dev: 08:30ish'))).toEqual([])
})

test('without a model it proposes alerts, labels and times, stores only what is ticked, and then proposes only what is new', async () => {
  const config = await freshSqlite()
  const parts = remembering({ store: config })
  await parts.store()
  const chat = openChat({}, await openBot(parts))
  const offer = await chat.say(`catch up\n${TRANSCRIPT}`)
  // What the picker makes of the line without a label isn't exact.
  expect(proposed(offer).filter((line) => !line.includes('the graph says'))).toEqual([
    'timeline: [FIRING:1] HighErrorRate (Grafana)',
    'timeline: checkout recovered (Mia)',
    'cause: two primaries took writes (Tom)',
    'action: I will add fencing by Monday (Jun)',
    'action: tidy the okapi runbook (Jun)',
  ])
  const { form } = await chat.press(offer.tokenOf('Choose'))
  const ticks =
    form?.fields[0]?.options?.flatMap(({ label, value }) => (/primaries|fencing/.test(label) ? value : [])) ?? []
  await chat.send({ fill: form?.submit ?? '', values: { first: ticks.join(';') } })
  expect((await chat.say('who owns what?')).text).toContain('add fencing (Jun, due Mon 23 Nov)')
  for (const table of ['review_lines', 'threads', 'calls', 'uploads'])
    expect(JSON.stringify(await direct(config, `select * from ${table}`))).not.toMatch(/zebra|giraffe|okapi/)
  expect((await chat.press(offer.tokenOf('Keep all'))).answer.code).toBe('unknown-button')

  const again = await chat.say(`catch up\n${TRANSCRIPT}\n[15:30] Mia: fix: rolled back`)
  expect(proposed(again)).toEqual(['fix: rolled back (Mia)'])
  const tomorrow = { now: FRIDAY.now.add({ hours: 25 }) }
  expect((await chat.press(again.tokenOf('Keep all'), tomorrow)).answer.code).toBe('unknown-button')
  await parts.close()
})

const reading = (lines: FoundLine[], ...outages: (FoundOutage | string)[]) => finds({ lines, outages })

const { bot: reader } = await openModelBot({ ...model.env, NINES_MODEL_CONTEXT: '32000' })

test('with a model, one preview has the times, phases, owners and days, and nothing counts before the press', async () => {
  const chat = openChat({}, reader)
  const transcript = `${TRANSCRIPT}\n[15:10] Mia: it was sev 1. only half failed after 14:30\n[15:12] Tom: it wasn't dns, btw. ill move the tooling, give me til dec 11`
  model.reads(
    reading(
      [
        { kind: 'timeline', from: '14:03 app' },
        { kind: 'timeline', from: 'recovered' },
        { kind: 'timeline', from: 'two primaries', text: 'two primaries took writes' },
        { kind: 'cause', from: 'two primaries', text: 'two primaries took writes' },
        { kind: 'action', from: 'fencing', text: 'I will add fencing by Monday', owner: '@3', due: '2026-11-23' },
        { kind: 'action', from: 'okapi', text: 'tidy the okapi runbook', owner: 'Priya', ticket: 'OPS-1' },
        { kind: 'ruled-out', from: 'tooling', text: 'dns' },
        { kind: 'action', from: 'tooling', text: 'ill move the tooling', owner: '@2', due: '2026-12-11' },
        { kind: 'fix', from: 'no such message' },
      ],
      { phases: '14:02-14:30 100%; 14:30-14:49 50%', detected: '2026-11-20 14:03', severity: 'sev 1', lead: 'Priya' },
    ),
  )
  const own = await chat.send({ say: 'catch up', files: [{ name: 'chat.txt', text: transcript }] })
  const offer = await chat.press(own.tokenOf('Read with the model'))
  expect(model.readings.join()).toContain('[4] Fri 2026-11-20 14:09 @3: lol')
  expect(model.readings[0]?.[1]).not.toMatch(/Tom|Jun|Mia/)
  expect(offer.text).toMatchInlineSnapshot(`
    "I read 10 messages. Keep these 10 changes? Times are in Berlin time.

    1. Down: 47 minutes at up to 100%, then 50%, today 14:02. That's 14:02–14:30 at 100% and 14:30–14:49 at 50%.
    2. Detected at 14:03, 1 minute after the start.
    3. Severity: SEV1.
    4. 14:03 “[FIRING:1] HighErrorRate” Grafana, 14:03
    5. 14:49 “checkout recovered” Mia, 14:50
    6. Cause, 15:00 “two primaries took writes” Tom, 15:00
    7. Action (Jun, due Mon 23 Nov) “I will add fencing by Monday” Jun, 15:05
    8. Action “tidy the okapi runbook” Jun, 15:05
    9. Ruled out “it wasn't dns” Tom, 15:12
    10. Action (Tom, due Fri 11 Dec) “ill move the tooling” Tom, 15:12"
  `)
  expect((await chat.say('/slo review')).answer).toMatchObject({ incidents: [], lines: [] })

  const kept = await chat.press(offer.tokenOf('Keep all'))
  const { incidents, lines } = (await chat.say('/slo review')).answer
  expect(incidents).toMatchObject([
    { seconds: 2820, severity: 'SEV1', detected: '2026-11-20T13:03:00Z', phases: [{ share: 1 }, { share: 0.5 }] },
  ])
  expect(lines).toHaveLength(7)
  expect(lines).toContainEqual(
    expect.objectContaining({ text: 'ill move the tooling', owner: 'Tom', due: '2026-12-11' }),
  )

  await chat.press(kept.tokenOf('Undo'))
  expect((await chat.say('/slo review')).answer).toMatchObject({ incidents: [], lines: [] })
  model.reads(500)
  expect((await chat.say(`^catch up\n${TRANSCRIPT}`)).answer.by).toBe('rules')
})

test.each([
  ['overlap', '14:02-14:49 100%; 14:13-14:50 100%', []],
  ['lie in the future', '2026-11-21 14:02-14:49 100%', []],
  ['have no real day', '2026-02-30 14:02-running 100%', []],
  ['have no real share', '14:02-running 250%', [expect.stringContaining('share unknown')]],
])("a model's values aren't offered if its phases %s", async (_, phases, changes) => {
  const lines = [{ kind: 'cause', from: 'two primaries' }]
  model.reads(reading(lines, phases), reading(lines))
  const { answer } = await openChat({}, reader).say(`catch up\n${TRANSCRIPT}`)
  expect(answer).toMatchObject({
    by: 'model',
    changes,
    proposals: [{ kind: 'cause' }],
  })
  expect(model.readings).toHaveLength(2)
})

test.each([
  [
    { owner: 'Ed', ticket: 'OPS-1' },
    { owner: null, ticket: null },
  ],
  [
    { owner: 'Zoë', ticket: 'OPS-12' },
    { owner: 'Zoë', ticket: 'OPS-12' },
  ],
])("a model's owner and ticket have to stand whole in the thread: %j", async (given, kept) => {
  const chat = openChat({}, reader)
  model.reads(reading([{ kind: 'action', ...given }]))
  const offer = await chat.say("catch up\n2026-11-20 UTC\n[14:02] Mia: retry what failed, that's Zoë's (OPS-12)")
  const [line] = (await chat.press(offer.tokenOf('Keep all'))).answer.lines as Record<string, unknown>[]

  expect({ owner: line?.owner ?? null, ticket: line?.ticket ?? null }).toEqual(kept)
})

test("a time of detection that no message has isn't offered", async () => {
  model.reads(reading([], { phases: '14:02-14:49 100%', detected: '2026-11-20 14:04' }))

  expect((await openChat({}, reader).say(`catch up\n${TRANSCRIPT}`)).text).toMatch(/^(?!.*Detected).*47 minutes/s)
})

test('what the model leaves out of a postmortem is named in its preview', async () => {
  const chat = openChat({}, reader)
  const text = `# Pool\n\nDate: 2026-11-19\nImpact: 20% of requests failed\n\n## Timeline (UTC)\n\n- 10:00 errors start\n- 10:40 recovered\n- 12:00 errors are back\n- 12:10 recovered`
  model.reads(reading([], '2026-11-19 10:00-10:40 100%'))
  const imported = await chat.send({ say: 'here is the postmortem', files: [{ name: 'pm.md', text }] })

  expect((await chat.press(imported.tokenOf('Read with the model'))).text).toMatch(
    /“12:00 errors are back” and “.*20% of requests failed”/,
  )
})

test('an uploaded postmortem goes to the model only after a press, which adds what the review lacks', async () => {
  const chat = openChat({}, reader)
  const text = `# Checkout outage

2026-11-19, all times UTC

## Timeline

- 10:00 checkout went down
- 10:40 a restart left about 20% of requests
  failing
- 11:00 checkout recovered

## Root cause

The okapi pool ran dry.

## Actions

- Raise the pool's limit. Lin has agreed to have that done before 4 December.`
  model.reads(
    reading(
      [
        { from: 'a restart', kind: 'timeline', time: '2026-11-19 10:40 UTC' },
        { from: 'okapi', kind: 'cause' },
        { from: 'Raise', kind: 'action', text: "Raise the pool's limit", owner: 'Lin', due: '2026-12-04' },
      ],
      '2026-11-19 10:00-10:40 100%; 2026-11-19 10:40-11:00 20%',
    ),
  )
  const imported = await chat.send({ say: 'here is the postmortem', files: [{ name: 'pm.md', text }] })
  expect(model.readings).toEqual([])
  const token = imported.tokenOf('Read with the model')
  expect((await chat.press(token, { place: 'C2' })).answer.code).toBe('unread-file')
  expect(model.readings).toEqual([])

  const offer = await chat.press(token)
  expect(offer.text).toMatchInlineSnapshot(`
    "The model read the file. Keep these 2 changes? Times are in UTC.

    1. Down: 1 hour in 2 phases, yesterday 10:00 UTC, 100%, then 20% affected. That's 10:00–10:40 at 100% and 10:40–11:00 at 20%.
    2. Action (Lin, due Fri 4 Dec) “Raise the pool's limit”"
  `)
  await chat.press(offer.tokenOf('Keep all'))
  const { incidents, lines } = (await chat.say('/slo review')).answer
  expect(incidents).toMatchObject([{ phases: [{ share: 1 }, { share: 0.2 }] }])
  expect(lines).toContainEqual(expect.objectContaining({ kind: 'action', owner: 'Lin', due: '2026-12-04' }))
  expect(lines).toHaveLength(5)
  expect((await chat.press(token)).text).toContain('nothing that the review lacks')
})

test.each<Input>([{ say: 'catch up' }, { command: '/slo catch-up' }])(
  'an attached transcript goes to the model only after a press: %j',
  async (input) => {
    const chat = openChat({}, reader)
    model.reads(401, reading([{ from: 'lol', kind: 'note' }]))
    const own = await chat.send({ ...input, files: [{ name: 'chat.txt', text: TRANSCRIPT }] })
    const token = own.tokenOf('Read with the model')
    expect([own.answer.by, proposed(own).at(-1)]).toEqual(['rules', 'action: tidy the okapi runbook (Jun)'])
    expect((await chat.press(token, { place: 'C2' })).answer.code).toBe('unread-file')
    expect(model.readings).toEqual([])

    await chat.press(own.tokenOf('Keep all'))
    expect((await chat.press(token)).text).toContain("I couldn't get an answer from the language model")
    expect(proposed(await chat.press(token))).toEqual(["note: lol it's always dns (Jun)"])
  },
)

test('an attached transcript waits for the model without its secrets, and keeps the words around them', async () => {
  const secrets = 'we set DB_PASSWORD="Xk29fjq8Lm3z" and password=Xk29fjq8Lm4y\nwombat was next'
  const files = [{ name: 'chat.txt', text: `${TRANSCRIPT}\n[15:20] Mia: ${secrets}` }]
  const config = await freshSqlite()
  const { bot } = await openModelBot({ ...model.env, NINES_MODEL_CONTEXT: '32000' }, {}, remembering({ store: config }))
  const chat = openChat({}, bot)
  model.reads(reading([]))
  const token = (await chat.send({ say: 'catch up', files })).tokenOf('Read with the model')
  const held = JSON.stringify(await direct(config, 'select * from uploads'))
  await chat.press(token)

  for (const text of [held, model.readings.join()]) {
    expect(text).toContain('wombat')
    expect(text).not.toContain('Xk29fjq8')
  }
})

test('the model goes on in a long attached transcript where it stopped', async () => {
  const chat = openChat({}, reader)
  const lines = Array.from(
    { length: 60 },
    (_, at) => `[${10 + Math.floor(at / 45)}:${10 + (at % 45)}] Mia: no${at} ${'hm '.repeat(280)}`,
  )
  const files = [{ name: 'chat.txt', text: `2026-11-20 UTC\n${lines.join('\n')}` }]
  const read = async () => chat.press((await chat.send({ say: 'catch up', files })).tokenOf('Read with the model'))
  model.reads(reading([]))

  expect((await read()).text).toContain('Send it again and press Read with the model')
  expect((await read()).text).not.toContain('again')
  expect(model.readings.map((turns) => ['no0 ', 'no59 '].map((word) => turns.join().includes(word)))).toEqual([
    [true, false],
    [false, true],
  ])
})

test('a thread that is cut goes on where it stopped, whether or not anything was found or kept', async () => {
  const start = FRIDAY.now.epochMilliseconds - 3_600_000
  const said = ['hm', 'still looking', 'fix: rolled back', 'phew', 'lesson: rehearse failovers']
  const all = said.map((text, at) => ({ author: 'Mia', text, at: start + at * 60_000 }))
  const history: Asker['history'] = async (after = 0) => {
    const rest = all.filter(({ at }) => at > after)
    return { messages: rest.slice(0, 2), cutAt: rest.length > 2 ? rest[1]?.at : undefined }
  }
  const chat = openChat({ history }, await openBot({ readsThreads: true }))
  const first = await chat.say('catch up')
  const second = await chat.press(first.tokenOf('Read on'))
  const third = await chat.say('catch up')
  expect([first, second, third].map(proposed)).toEqual([
    [],
    ['fix: rolled back (Mia)'],
    ['lesson: rehearse failovers (Mia)'],
  ])

  await chat.press(third.tokenOf('Keep all'))
  expect((await chat.press(second.tokenOf('Keep all'))).labels).toContain('Read on')
  expect((await chat.say('catch up')).text).toContain('nothing new')
})

test("a thread is read only for somebody who may write, another company's lines start unticked, and an edit is new", async () => {
  const at = FRIDAY.now.epochMilliseconds - 3_600_000
  const messages = [
    { author: 'Mia', text: 'lesson: rehearse failovers', at, editedAt: at },
    { author: 'Vendor', text: 'cause: not our fault', at: at + 1, isOutsider: true },
  ]
  let reads = 0
  const history: Asker['history'] = async () => ({ messages, cutAt: ++reads > 1 ? at + 1 : undefined })
  const chat = openChat({ history }, await openBot({ readsThreads: true }))
  expect((await chat.say('catch up', { readOnly: 'No.' })).text).toBe('No.')
  expect(reads).toBe(0)
  const offer = await chat.say('catch up')
  expect((await chat.press(offer.tokenOf('Keep the 1 ticked'))).answer.lines).toMatchObject([{ kind: 'lesson' }])

  Object.assign(messages[0] ?? {}, { text: 'lesson: drill every month', editedAt: at + 2 })
  const again = await chat.say('catch up')
  expect(proposed(again)).toEqual(['lesson: drill every month (Mia)'])
  expect(again.text).toContain('but not those after 2026-11-20 15:00 UTC')
})

test('reading stops at its limit', async () => {
  const page = Array.from({ length: 100 }, () => ({ author: 'Mia', text: 'hm', at: 0 }))
  const { messages, cutAt } = await readPages(async () => ({
    messages: page,
    count: page.length,
    lastAt: 7,
    next: 'more',
  }))
  expect([messages.length, cutAt]).toEqual([MOST_MESSAGES, 7])
})

test.each([
  [1763647320, [1763647320000]],
  [1763647320000, [1763647320000]],
  ['1.2.3', []],
  [1e17, []],
])('a transcript with the time %s has messages at %j', (time, times) => {
  const clock = { now: Temporal.Instant.from('2026-11-21T09:00Z'), zone: 'UTC' }
  expect(readTranscript(JSON.stringify([{ time, text: 'hi' }]), clock).messages.map(({ at }) => at)).toEqual(times)
})
