// The reply to a message that changes a review: built once, short, and with nothing left unsaid.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { runsOf } from '../../../support/sweeps.ts'
import { calls, wrote } from '../../../support/model-server.ts'
import { reviewsWithModel } from '../../support/model-review.ts'

const { model, openReview } = await reviewsWithModel()

const SLO = '/slo set api 99.9 30d'

describe('one reply for all calls of a message', () => {
  test('leads with the figures, and names the lines without reading them back', async () => {
    const chat = await openReview()
    const reply = await chat.tell(
      'pager just went, ingest writes failing since 4 mins ago',
      'slo tell service=ingest when="since now-4m"<since 4 mins ago>; slo edit detected=now<just>; slo note kind=impact text="ingest writes failing"',
    )
    expect(reply.text).toBe(
      "ingest is down since today 16:56 Berlin time, share unknown, detected at 17:00. What's its SLO?\nImpact: ingest writes failing",
    )
    expect(reply.row).toEqual(['Undo', 'Show lines'])
    expect((await chat.press(reply.tokenOf('Show lines'))).text).toBe('Impact: ingest writes failing')
  })

  test('two corrections give one before and after, and only the last budget', async () => {
    const chat = await openReview(SLO, '/slo log api 14:00-14:30')
    const reply = await chat.tell(
      'it began at 13:55 and was over at 14:35',
      'slo edit start=13:55<13:55>; slo edit end=14:35<14:35>',
    )
    expect(reply.text).toBe(
      'Corrected #1 on api. Start 14:00 → 13:55, end 14:30 → 14:35, so 30 → 40 minutes. 3.2 minutes left (99.9% over 30 days).',
    )
    await chat.press(reply.tokenOf('Undo'))
    expect(await chat.spent('api')).toBe(30)
  })

  test('an outage that is told and logged at once is named once', async () => {
    const chat = await openReview(SLO)
    const reply = await chat.tell(
      'api was down 14:00-14:30, log it',
      'slo tell name=api when=14:00-14:30<14:00-14:30>; slo log',
    )
    expect(reply.text).toBe('Logged #1 on api: 30 minutes, today 14:00. 13.2 minutes left (99.9% over 30 days).')
  })

  test('a budget that was asked for in the same message stands once', async () => {
    const chat = await openReview(SLO, '/slo log api 14:00-14:30')
    model.says(calls('slo edit end=14:35<14:35>; slo show name=api'), wrote(''))
    const reply = await chat.say('it was over at 14:35, show the budget')
    expect(reply.text.match(/8 minutes left/g)).toHaveLength(1)
    expect(reply.text).toContain('End 14:30 → 14:35')
  })

  test('a removal and a rewording show what went', async () => {
    const chat = await openReview(SLO, '/slo log api 14:00-14:30', 'cause: a bad deploy', 'lesson: page sooner')
    expect((await chat.say('/slo line cause text="a full disk"')).text).toContain('It was “a bad deploy”')
    expect((await chat.say('/slo line lesson drop')).text).toBe('Dropped the lesson: page sooner.')
  })

  test("a line that moves with the outage's end doesn't claim that the end stays", async () => {
    const chat = await openReview(SLO, '/slo log api 14:00-14:30', 'timeline: 14:30 recovered')
    const both = await chat.tell(
      'recovery was at 14:35, not 14:30',
      'slo line line=14:30<14:30> time=14:35<14:35>; slo edit end=14:35<14:35>',
    )
    expect(both.text).toMatch(/^(?!.*stay as they are).*End 14:30 → 14:35/s)
    expect((await chat.say('/slo line 14:35 time=14:40')).text).toContain('stay as they are')
  })

  test('a window that the model has read is named, since no figure shows it yet', async () => {
    const chat = await openReview()
    const reply = await chat.tell(
      'down for 12 minutes, we count by the lunar cycle',
      'slo tell when=12m<12 minutes> window=28d<the lunar cycle>',
    )
    expect(reply.text).toContain('28d')
  })

  test('Show lines only shows what is still there, and nothing of another workspace', async () => {
    const chat = await openReview(SLO, '/slo log api 14:00-14:30')
    const reply = await chat.say('impact: a leaked key')
    const stranger = await openReview(SLO, '/slo log api 14:00-14:30')
    expect((await stranger.press(reply.tokenOf('Show lines'))).text).not.toContain('leaked')
    await chat.press(reply.tokenOf('Undo'))
    expect((await chat.press(reply.tokenOf('Show lines'))).text).toBe('Those lines are no longer in the review.')
  })
})

describe('one Undo for several calls', () => {
  const undone = async (chat: Awaited<ReturnType<typeof openReview>>, message: string, written: string) =>
    (await chat.press((await chat.tell(message, written)).tokenOf('Undo'))).text

  test('gives no figure from halfway', async () => {
    const chat = await openReview(SLO, '/slo log api 14:00-14:30')
    expect(
      await undone(chat, 'wibble over at 14:35, SEV2', 'slo edit end=14:35<14:35>; slo edit severity=SEV2<SEV2>'),
    ).toBe('Restored #1 on api: 30 minutes, today 14:00. 13.2 minutes left (99.9% over 30 days).')
  })

  test('names each incident, and the budget once', async () => {
    const chat = await openReview(SLO, '/slo log api 14:00-14:30')
    const written = 'slo edit end=14:35<14:35>; slo log name=api when=10:00-10:05<10:00-10:05>'
    expect(await undone(chat, 'wibble over at 14:35, and log 10:00-10:05', written)).toBe(
      'Removed #2 on api.\nRestored #1 on api: 30 minutes, today 14:00. 13.2 minutes left (99.9% over 30 days).',
    )
  })

  test('says of no outage that is gone that it is restored, or still in the review', async () => {
    const chat = await openReview(SLO, '/slo set web 99.5 30d')
    const written =
      'slo tell name=api when=14:00-14:30<14:00-14:30>; slo tell name=web when=14:10-14:50<14:10-14:50>; slo log'
    const text = await undone(chat, 'wibble api 14:00-14:30 and web 14:10-14:50, log them', written)
    expect(text).toMatch(/#1 on api.*#2 on web.*I removed the outage/s)
    expect(text).not.toMatch(/Restored|still in|left/)
  })

  test('gives no budget of an SLO that it forgets', async () => {
    const chat = await openReview()
    const written =
      'slo set name=api target=99.9<99.9> window=30d<30 days>; slo log name=api when=14:00-14:30<14:00-14:30>'
    expect(await undone(chat, 'wibble save api as 99.9 over 30 days and log 14:00-14:30', written)).toBe(
      'Removed #1 on api.\nForgotten: api.',
    )
  })
})

test('a budget is left out if the same message goes on to change its target', async () => {
  const chat = await openReview(SLO, '/slo log api 14:00-14:30')
  const reply = await chat.tell(
    'wibble over at 14:35, and api target is 99.5 now',
    'slo edit end=14:35<14:35>; slo set name=api target=99.5<99.5>',
  )
  expect(reply.text).toMatch(/End 14:30 → 14:35.*api is 99.5%/s)
  expect(reply.text).not.toContain('8 minutes left')
})

test.each([
  ['start', 'When did it start?'],
  ['detected', 'When did somebody notice it?'],
  ['end', 'When was it over?'],
])('the question for a missing %s says what it is about', async (option, question) => {
  const chat = await openReview(SLO, '/slo log api 14:00-14:30')
  expect((await chat.tell('wibble, that was later', `slo edit ${option}=?`)).text).toContain(question)
})

/** Something that a message may say, the call for it, and what shows that it wasn't met. */
interface Clause {
  readonly words: string
  readonly call: string
  readonly unmet?: RegExp
}

const minute = (from: number, to: number, hour = 14) =>
  fc.integer({ min: from, max: to }).map((each) => `${hour}:${String(each).padStart(2, '0')}`)
const topic = fc.constantFrom('the disk', 'the cache', 'the resolver', 'the queue', 'the proxy')
const line = (kind: string, text: string, more = ''): Clause => ({
  words: `${kind} is ${text}`,
  call: `slo note kind=${kind} text="${text}"${more}`,
})
const edit = (option: string, value: string): Clause => ({
  words: `${option} was ${value}`,
  call: `slo edit ${option}=${value}<${value}>`,
})

const CLAUSES: readonly fc.Arbitrary<Clause>[] = [
  minute(0, 9).map((at) => edit('start', at)),
  minute(35, 55).map((at) => edit('end', at)),
  minute(12, 20).map((at) => edit('detected', at)),
  fc.constantFrom('60%', '75%', '90%').map((share) => edit('share', share)),
  fc.constantFrom('SEV1', 'SEV2').map((severity) => edit('severity', severity)),
  fc
    .tuple(fc.constantFrom('cause', 'fix', 'lesson', 'impact'), topic)
    .map(([kind, what]) => line(kind, `${what} overflowed`)),
  fc.tuple(minute(21, 29), topic).map(([at, what]) => line('timeline', `${at} restarted ${what}`)),
  fc.tuple(topic, fc.constantFrom('Mia', 'Tom'), fc.constantFrom('Monday', 'Tuesday')).map(([what, owner, due]) => ({
    words: `${owner} will monitor ${what} by ${due}`,
    call: `slo note kind=action text="monitor ${what}" owner=${owner}<${owner}> due=${due}<${due}>`,
  })),
  fc.constant({ words: 'action 1 is done', call: 'slo line line="action 1" to=done' }),
  fc.constant({ words: 'action 9 is done', call: 'slo line line="action 9" to=done', unmet: /can't find “action 9”/ }),
]

const message = fc
  .shuffledSubarray([...CLAUSES], { minLength: 1, maxLength: 5 })
  .chain((clauses) => fc.tuple(...clauses))

interface Stored {
  incidents: { from: string; to: string; share: number; severity?: string; detected?: string }[]
  lines: { kind: string; number: number; text: string; done?: boolean; owner?: string }[]
}

const berlinTime = (iso = ''): string =>
  iso && Temporal.Instant.from(iso).toZonedDateTimeISO('Europe/Berlin').toPlainTime().toString().slice(0, 5)

/** The values of the review's incident, as a reply would write them. */
function valuesOf({ incidents: [incident] }: Stored): string[] {
  const { from, to, share = 0, severity = '', detected } = incident ?? {}
  return [berlinTime(from), berlinTime(to), `${Math.round(share * 100)}%`, severity, berlinTime(detected)]
}

test('whatever a message changes is in its reply or on a button, and what it did not get is named', async () => {
  const begun = fc.constantFrom('/slo log api 14:10-14:30', '/slo tell name=api when=14:10-14:30')
  const seen = { changes: 0, unmet: 0 }
  const property = fc.asyncProperty(
    begun,
    fc.array(message, { minLength: 1, maxLength: 3 }),
    async (first, messages) => {
      const chat = await openReview(SLO, first, 'action: write a runbook')
      const read = async () => (await chat.send({ command: '/slo review summary' })).answer as unknown as Stored
      for (const clauses of messages) {
        const before = await read()
        const reply = await chat.tell(
          clauses.map(({ words }) => words).join(', and '),
          clauses.map(({ call }) => call).join('; '),
        )
        const after = await read()
        const shown = reply.labels.includes('Show lines') ? (await chat.press(reply.tokenOf('Show lines'))).text : ''

        const changed = valuesOf(after).filter((value, at) => value !== valuesOf(before)[at])
        for (const value of changed) expect(reply.text).toContain(value)
        for (const { text, kind, number, done, owner } of after.lines) {
          const old = before.lines.find((each) => each.kind === kind && each.text === text)
          if (!old) expect(reply.text + shown).toContain(text)
          if (!old && owner) expect(reply.text).toMatch(new RegExp(`[aA]ction ${number}\\b.*\\(${owner}, due `))
          if (old && old.done !== done) expect(reply.text).toContain(`Action ${number} is done`)
        }
        const unmet = clauses.findIndex((clause) => clause.unmet)
        if (unmet >= 0) expect(reply.text).toMatch(clauses[unmet]?.unmet as RegExp)
        // A line is kept even if another call of its message fails.
        for (const [, text = ''] of clauses.flatMap(({ call }) => [...call.matchAll(/text="(?:[\d:]+ )?([^"]+)"/g)]))
          expect(after.lines.map((each) => each.text)).toContain(text)
        expect(reply.text.match(/minutes? left|Over budget/g)?.length ?? 0).toBeLessThanOrEqual(1)
        expect(reply.row.length).toBeLessThanOrEqual(3)
        expect(reply.labels.length - reply.row.length).toBeLessThanOrEqual(5)
        seen.changes += changed.length
        seen.unmet += Number(unmet >= 0)
      }
    },
  )
  await fc.assert(property, { numRuns: runsOf(125) })
  expect(seen.changes).toBeGreaterThan(20)
  expect(seen.unmet).toBeGreaterThan(3)
})

test('the buttons that a reply has no room for go into one menu', async () => {
  const chat = await openReview(SLO, '/slo log api 14:00-14:30')
  const reply = await chat.tell(
    'the cause is a full disk, and it was over at 14:35 or 14:45',
    'slo note kind=cause text="a full disk"; slo edit end="? 14:35 | 14:45"<14:35 or 14:45>',
  )
  expect(reply.row).toHaveLength(3)
  expect(reply.labels).toEqual(expect.arrayContaining(['14:35', '14:45', 'Undo', 'Show lines']))
})
