// When the model is right, so is the record: its calls count as if they had been typed in order, also in a paste.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { runsOf } from '../../support/sweeps.ts'
import { calls } from '../../support/model-server.ts'
import { reviewsWithModel } from '../support/model-review.ts'

const { model, openReview } = await reviewsWithModel()
const SLOS = ['/slo set api 99.9', '/slo set web 99.5']

async function recordOf(chat: Awaited<ReturnType<typeof openReview>>) {
  const { incidents, lines = [], costs } = (await chat.say('/slo review')).answer
  // A line that waits for a Yes comes after those of other kinds, and only the order within a kind shows.
  const byKind = (lines as { kind: string; text: string }[]).toSorted((a, b) => a.kind.localeCompare(b.kind))
  return { incidents, lines: byKind, costs }
}

test('any valid calls leave the record as if they had been typed, at once or after the Yes that names them', async () => {
  const minute = (min: number, max: number) => fc.integer({ min, max }).map((each) => `14:${each}`)
  /** A call, the words that it comes from, and how a reply names it if it waits. */
  const step = <T>(values: fc.Arbitrary<T>, call: (value: T) => string, name: string) =>
    values.map((value) => ({ call: call(value), words: String(value), name: new RegExp(name, 'i') }))
  const outage = fc
    .constantFrom('tell', 'log')
    .chain((form) => step(minute(40, 49), (end) => `slo ${form} name=api when=14:10-${end}`, 'outage'))
  const texts = fc.constantFrom('fix the probe', 'drain the queue', 'raise the limit')
  const other = fc.oneof(
    step(minute(11, 19), (time) => `slo edit detected=${time}`, 'detect'),
    step(minute(20, 59), (time) => `slo edit end=${time}`, 'end'),
    step(fc.constantFrom('30%', '75%'), (share) => `slo edit share=${share}`, 'share|%'),
    step(fc.constantFrom('SEV1', 'SEV3'), (severity) => `slo edit severity=${severity}`, 'severity'),
    step(fc.constantFrom('Mo', 'Lev'), (lead) => `slo edit lead=${lead}`, 'lead'),
    step(texts, (text) => `slo note kind=action text="${text}"`, 'action'),
    step(texts, (text) => `slo note kind=action text="${text}"; slo line line="${text}" to=done`, 'line|done'),
    step(fc.constantFrom('the disk filled up', 'a leak'), (text) => `slo note kind=cause text="${text}"`, 'cause'),
    step(minute(10, 59), (time) => `slo note kind=timeline text="wibble" time=${time}`, 'timeline'),
  )
  const outcomes = new Set<boolean>()
  const others = fc.array(other, { minLength: 1, maxLength: 6 })
  await fc.assert(
    fc.asyncProperty(
      outage,
      others,
      fc.boolean(),
      // Three lines may be somebody else's words.
      fc.constantFrom('', 'hi all\nnotes\n'),
      async (first, rest, isKnown, opening) => {
        const steps = isKnown ? rest : [first, ...rest]
        const before = isKnown ? [...SLOS, `/${first.call}`] : SLOS
        const typedLines = (all: typeof steps) => all.flatMap(({ call }) => call.split('; ')).map((call) => `/${call}`)
        const typed = async (all: typeof steps) => recordOf(await openReview(...before, ...typedLines(all)))
        const chat = await openReview(...before)
        const message = [`${opening}wibble api 14:10`, ...steps.map(({ words }) => words)].join(', ')
        const reply = await chat.tell(message, steps.map(({ call }) => call).join('; '))
        const waits = reply.labels.includes('Yes')
        outcomes.add(waits)
        if (waits) {
          const [done, pressed] = [await recordOf(chat), await chat.press(reply.tokenOf('Yes'))]
          const isDone = ({ words }: typeof first): boolean =>
            JSON.stringify(done).includes(words.replace('14:', '13:'))
          for (const each of rest)
            if (!isDone(each)) expect(reply.text).toMatch(new RegExp(`${each.name.source}|${each.words}`, 'i'))
          expect(pressed.labels).not.toContain('Yes')
        }

        expect(await recordOf(chat)).toEqual(await typed(steps))
      },
    ),
    { numRuns: runsOf(400) },
  )
  expect(outcomes.size).toBe(2)
})

test('one Undo removes a line that its message has added and then changed', async () => {
  const chat = await openReview('/slo tell when=14:00-14:30 target=99.9')
  const written = 'slo note kind=action text="fix the probe"; slo line line="fix the probe" to=done'
  await chat.press((await chat.tell('we had to fix the probe, did that just now', written)).tokenOf('Undo'))

  expect((await recordOf(chat)).lines).toEqual([])
})

describe('a bad call', () => {
  const MESSAGE = 'wibble api 14:00-14:30, SEV2, the disk filled up'
  const [TELL, REST] = [
    'slo tell name=api when=14:00-14:30',
    'slo edit severity=SEV2; slo note kind=cause text="the disk filled up"',
  ]

  test.each([
    ['slo wobble', "a part that I couldn't read"],
    ['slo edit detected=14:00 by=pager', 'a new detection'],
    ['slo note kind=fix text=wibble how=fast', 'the fix'],
  ])('costs only itself, whatever becomes of the repair: %s', async (bad, name) => {
    const reply = calls(`${TELL}; ${bad}; ${REST}`)
    for (const repair of [reply, 400, calls('')]) {
      const chat = await openReview(...SLOS)
      model.says(reply, repair)

      expect((await chat.say(MESSAGE)).text).toContain(`I've left out ${name}.`)
      expect(await recordOf(chat)).toMatchObject({ incidents: [{ severity: 'SEV2' }], lines: [{ kind: 'cause' }] })
    }
  })

  test('takes along what depends on it', async () => {
    const chat = await openReview(...SLOS)
    const { text } = await chat.tell(MESSAGE, `slo show; ${TELL} how=badly; ${REST}`)

    expect(text).toContain("I've left out an outage, a new severity and the cause.")
  })
})

describe('a pasted timeline', () => {
  const PASTE =
    'shop, SLO 99.95\n14:00 errors start, 80% fail\n14:04 paged\n14:20 flag off, 10% fail\n14:30 recovered\nCause: a bad flag'
  const PHASES = 'phases="14:00-14:20 80%; 14:20-14:30 10%"'

  test('gives its shares and its SLO, has each line once and as it was written, and one Undo', async () => {
    const chat = await openReview()
    const notes =
      'slo note kind=timeline text="On-call was paged" time=14:04; slo note kind=fix text="flag off, 10% fail" time=14:20; slo note kind=cause text="A bad flag broke it"'
    const reply = await chat.tell(
      PASTE,
      `slo tell ${PHASES} service=shop target=99.95; slo edit detected=14:04; ${notes}`,
    )
    const texts = ['a bad flag', 'flag off, 10% fail', 'errors start, 80% fail', 'paged', 'recovered']
    expect(await recordOf(chat)).toMatchObject({
      costs: [{ target: 0.9995, spentSeconds: 1020 }],
      lines: texts.map((text) => ({ text })),
    })

    await chat.press(reply.tokenOf('Undo'))
    expect(JSON.stringify(await recordOf(chat))).not.toMatch(/flag|paged|13:00/)
  })

  test.each([PHASES, 'when="since 14:00"'])(
    'has a line once that the model repeats without its time: %s',
    async (when) => {
      const chat = await openReview()
      const reply = await chat.tell(PASTE, `slo tell ${when}; slo note kind=fix text="Flag off, 10% fail"`)
      const { lines } = await recordOf(chat)
      expect(lines.filter(({ text }) => /flag off/i.test(text))).toMatchObject([
        { kind: 'fix', at: '2026-11-20T13:20:00Z' },
      ])

      await chat.press(reply.tokenOf('Undo'))
      expect(JSON.stringify(await recordOf(chat))).not.toMatch(/flag|paged/)
    },
  )

  test('only changes a logged incident after a Yes', async () => {
    const chat = await openReview(...SLOS, '/slo log name=api when=14:05-14:30')
    const reply = await chat.tell(PASTE, `slo edit ${PHASES}`)
    expect(await chat.spent('api')).toBe(25)

    await chat.press(reply.tokenOf('Yes'))
    expect(await chat.spent('api')).toBe(17)
    expect((await recordOf(chat)).lines).toHaveLength(5)
  })

  test('names a share that the model has only put into a line', async () => {
    const chat = await openReview()
    const { text } = await chat.tell(PASTE, 'slo tell when=14:00-14:30 share=80%; slo note kind=impact text="10% fail"')

    expect(text).toMatch(/I ignored “10%[^”]*”\./)
  })

  test.each([
    [PASTE, `slo edit ${PHASES}`, false],
    [PASTE.replaceAll('\n', '\n> '), `slo edit ${PHASES}`, true],
    [`${PASTE}\nmark it as planned`, 'slo edit planned=yes', true],
  ])(
    "corrects a known outage to its own times, and needs a Yes if it's quoted or does more: %#",
    async (message, call, asks) => {
      const chat = await openReview('/slo tell when=14:05-14:30 target=99.95')

      expect((await chat.tell(message, call)).labels.includes('Yes')).toBe(asks)
    },
  )
})

test.each([
  ['ayer de 14:00 a 14:30', 'slo tell when="2026-11-19 14:00-14:30"<ayer>', [{ from: '2026-11-19T13:00:00Z' }]],
  [
    'began 20 min ago, paged 5 min in',
    'slo tell when="since now-20m"; slo edit detected=now-20m+5m',
    [{ detected: '2026-11-20T15:45:00Z' }],
  ],
  [
    'log both: 14:00-14:30, 14:10-14:20',
    'slo log name=api when=14:00-14:30; slo log name=web when=14:10-14:20',
    [{ id: 1 }, { id: 2 }],
  ],
  [
    'log both: 14:00-14:30, 09:10-09:20',
    'slo log name=api when=14:00-14:30; slo log name=web when=09:10-09:20',
    [{ id: 1 }],
  ],
])('%j reaches the review without a question', async (message, written, incidents) => {
  const chat = await openReview(...SLOS)
  await chat.tell(message, written)

  expect(await recordOf(chat)).toMatchObject({ incidents })
})
