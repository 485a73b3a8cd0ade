// Questions across incidents, and the report: what they count, what they say about it, and who may read it.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import '../../support/seed.ts'

const MINUTE = 60_000

const upload = (text: string) => ({ say: 'import this', files: [{ name: 'a.csv', text }] })

async function withImported(csv: string, slos = ['api'], zone = 'UTC') {
  const chat = openChat({ zone: async () => zone })
  for (const name of slos) await chat.say(`/slo set ${name} 99.9 30d`)
  const preview = await chat.send(upload(csv))
  if (preview.labels.includes('Import')) await chat.press(preview.tokenOf('Import'))
  return chat
}

const HISTORY = `service,start,detected,end,severity,title,root cause
api,2026-10-05 10:00,2026-10-05 10:30,2026-10-05 10:50,sev1,Logins fail,The TLS certificate expired
api,2026-11-02 10:00,2026-11-02 10:04,2026-11-02 10:20,sev2,502s,a bad deploy
api,2026-11-07 08:00,2026-11-07 08:20,2026-11-07 09:00,sev1,Handshakes fail,An expired certificate on the proxy
api,2026-11-12 16:00,2026-11-12 16:03,2026-11-12 16:10,sev2,Slow after a deployment,
api,2026-11-15 11:00,,2026-11-15 11:17,,,`

describe('filters', () => {
  test.each([
    ['severity=SEV2 or worse', [2, 3, 4], '1 has no severity'],
    ['severity=none', [5], 'without a severity'],
    ['severity=P1', [], 'The severities in use are SEV1 and SEV2'],
    ['about=deploys', [2, 4], '1 has no cause or note to search'],
    [
      'about=cert or deploy severity=1',
      [3],
      'with severity SEV1 and with “cert or deploy” in the title, cause or note',
    ],
    ['missing=cause', [4, 5], '#5: 17 minutes'],
  ])('%s names itself and what it counted', async (filter, ids, said) => {
    const { answer, text } = await (await withImported(HISTORY)).say(`/slo incidents this month ${filter}`)
    expect(answer).toMatchObject({ count: ids.length, incidents: ids.map((id) => ({ id })) })
    expect(text).toContain(said)
  })

  test.each([
    'about=not deploys',
    'about=the',
    'severity=major or worse',
    'missing=owner',
    'region=eu',
    'all compare',
  ])('%s is refused, not dropped', async (filter) => {
    expect((await (await withImported(HISTORY)).say(`/slo incidents ${filter}`)).answer.type).toBe('refusal')
  })

  test('stay on when a button changes the period', async () => {
    const chat = await withImported(HISTORY)
    const { tokenOf } = await chat.say('/slo incidents this month about=certificate')
    expect((await chat.press(tokenOf('This year'))).answer).toMatchObject({ count: 2 })
  })
})

describe('in plain words', () => {
  test.each([
    ['how many were caused by deploys?', { count: 2, filter: { about: 'deploys' } }],
    ['how many SEV2s?', { count: 2, filter: { severity: ['SEV2'] } }],
    ["which outages don't have a root cause?", { count: 2, filter: { missing: 'cause' } }],
    ['how many certificate-related outages this year?', { count: 2 }],
    ['compare incidents in November vs October', { count: 4, before: { count: 1 } }],
    ['incidents this month || how many of those were sev1? || and last month?', { count: 1, incidents: [{ id: 1 }] }],
    ['give me a rundown of our incidents this month', { count: 4 }],
    ['write the quarterly report', { type: 'slo-report', period: '2026-Q4' }],
  ])('%s', { tags: 'guessing' }, async (said, expected) => {
    expect((await (await withImported(HISTORY)).say(`^${said}`)).answer).toMatchObject(expected)
  })

  test.each([
    ['how many were caused by deploys?', { count: 2, filter: { about: 'deploys' } }],
    ['how many were SEV1?', { count: 2 }],
    ['mean time to detect', { detectCount: 4, meanDetectSeconds: 855 }],
    ["what's the average time to repair?", { repairCount: 5 }],
    ["what's our mean time to detect?", { detectCount: 4 }],
  ])("%s is across incidents in a review's thread too", { tags: 'guessing' }, async (said, expected) => {
    const chat = await withImported(HISTORY)
    expect((await chat.say(`^/slo review 3 || ${said}`)).answer).toMatchObject(expected)
    expect((await chat.say('time to detect?')).text).toMatch(/^20 minutes/)
  })

  test.each([
    'how many incidents were at night this month?',
    'how many incidents did Mia cause?',
    "how many incidents weren't caused by deploys?",
    'how many SEV1 incidents took over 30 minutes to detect?',
    "what's our MTTR without planned work in Europe?",
    'MTTR in November compared to August?',
  ])('%j gets no count of other incidents', async (said) => {
    expect((await (await withImported(HISTORY)).say(`^${said}`)).answer.type).toBe('refusal')
  })
})

describe('times', () => {
  const month = (number: number, lengths: readonly number[]): string[] =>
    lengths.map((minutes, day) => `api,2026-${number}-0${day + 1} 10:00,${minutes}`)

  test.each([
    [[50, 50, 50, 50, 50], [20, 20, 20, 20, 20], 'faster', "That's faster"],
    [[50, 50, 50, 50, 50], [20, 20, 20, 20], 'too-few', 'too few to call a trend'],
    [[50, 50, 50, 50, 50], [20, 20, 20, 20, 900], 'mixed', 'no clear trend'],
    [[50, 50, 50, 50, 50], [52, 52, 52, 52, 52], 'same', 'about the same'],
  ])('%j and then %j minutes are %s', async (before, now, repair, said) => {
    const chat = await withImported(['service,start,minutes', ...month(10, before), ...month(11, now)].join('\n'))
    const { answer, text } = await chat.say('/slo incidents this month compare')
    expect(answer).toMatchObject({ trend: { repair }, before: { repairCount: before.length } })
    expect(text).toContain(said)
  })

  test('the time to detect comes first if it was asked for, with the incidents that it rests on', async () => {
    const { text } = await (await withImported(HISTORY)).say('/slo incidents this month figure=detect')
    expect(text).toMatch(/^Time to detect: mean 9 minutes, .* \(3 of 4 incidents\)/)
  })

  test('an outage of several SLOs has its times counted once', async () => {
    const csv = 'title,start,minutes\napi and web are down,2026-11-02 10:00,90\nweb is down,2026-11-03 10:00,30'
    const { answer } = await (await withImported(csv, ['api', 'web'])).say('/slo incidents')
    expect(answer).toMatchObject({ count: 3, repairCount: 2, meanSeconds: 3600 })
  })
})

/** When September, October and November 2026 begin. The clocks change within October, or at its end: in Havana, midnight repeats. */
const MONTHS_BEGIN = {
  UTC: ['09-01T00:00', '10-01T00:00', '11-01T00:00'],
  'Europe/Berlin': ['08-31T22:00', '09-30T22:00', '10-31T23:00'],
  'America/New_York': ['09-01T04:00', '10-01T04:00', '11-01T04:00'],
  'America/Havana': ['09-01T04:00', '10-01T04:00', '11-01T04:00'],
  'Australia/Lord_Howe': ['08-31T13:30', '09-30T13:30', '10-31T13:00'],
}

test.each(Object.entries(MONTHS_BEGIN))(
  'counts and times agree with a count minute by minute in %s',
  async (zone, starts) => {
    const [SEPTEMBER = 0, OCTOBER = 0, NOVEMBER = 0] = starts.map((each) => Date.parse(`2026-${each}Z`) / MINUTE)
    const phase = fc.record({
      gap: fc.nat(40),
      length: fc.integer({ min: 1, max: 90 }),
      percent: fc.constantFrom(100, 50, 10),
    })
    const incident = fc.record({
      // Around the edges of October, and on them.
      start: fc
        .tuple(fc.constantFrom(OCTOBER, NOVEMBER), fc.oneof(fc.constant(0), fc.integer({ min: -200, max: 200 })))
        .map(([edge, off]) => edge + off),
      phases: fc.array(phase, { minLength: 1, maxLength: 3 }),
      planned: fc.constantFrom(false, false, false, true),
      severity: fc.constantFrom('', 'SEV1', 'SEV2'),
      detect: fc.option(fc.integer({ min: 1, max: 30 })),
    })
    const iso = (minute: number): string => new Date(minute * MINUTE).toISOString().replace('.000', '')
    const day = (minute: number): string => iso(minute).slice(0, 16).replace('T', ' ')

    await fc.assert(
      fc.property(
        fc.uniqueArray(incident, { minLength: 1, maxLength: 7, selector: ({ start }) => start }),
        async (given) => {
          const all = given
            .toSorted((a, b) => a.start - b.start)
            .map((each) => {
              let end = each.start
              const spans = each.phases.map(({ gap, length, percent }, at) => {
                const from = at === 0 ? end : end + gap + 1
                end = from + length
                return { from, to: end, percent }
              })
              return { ...each, spans, end }
            })
          const rows = all.map(({ start, end, spans, planned, severity }) => {
            const phases = spans
              .map(({ from, to, percent }) => `${day(from)} to ${day(to)} UTC ${percent}%`)
              .join('; ')
            return ['api', iso(start), iso(end), planned ? 'yes' : 'no', phases, severity].join(',')
          })
          const chat = await withImported(['slo,from,to,planned,phases,severity', ...rows].join('\n'), ['api'], zone)
          for (const [at, { start, detect }] of all.entries())
            if (detect) await chat.say(`^/slo edit incident=${at + 1} detected=${day(start + detect)} UTC`)

          function recount(from: number, to: number, severity?: string) {
            const own = all.filter((each) => !each.planned && (severity === undefined || each.severity === severity))
            const began = own.filter(({ start }) => from <= start && start < to)
            const worst = new Map<number, number>()
            for (const span of own.flatMap(({ spans }) => spans))
              for (let minute = Math.max(from, span.from); minute < Math.min(to, span.to); minute++)
                worst.set(minute, Math.max(worst.get(minute) ?? 0, span.percent))
            const mean = (minutes: number[]) =>
              minutes.length > 0 ? expect.closeTo((60 * minutes.reduce((a, b) => a + b)) / minutes.length) : null
            const detected = began.flatMap(({ detect }) => detect ?? [])
            const figures = {
              count: began.length,
              totalSeconds: 60 * worst.size,
              meanSeconds: mean(began.map(({ start, end }) => end - start)),
              meanDetectSeconds: mean(detected),
              detectCount: detected.length,
            }
            return { figures, spent: [...worst.values()].reduce((sum, percent) => sum + 0.6 * percent, 0) }
          }

          const { figures, spent } = recount(OCTOBER, NOVEMBER)
          expect((await chat.say('^/slo report October')).answer).toMatchObject({
            ...figures,
            before: recount(SEPTEMBER, OCTOBER).figures,
            slos: [
              { spentSeconds: expect.closeTo(spent), budgetSeconds: expect.closeTo(0.06 * (NOVEMBER - OCTOBER)) },
            ],
          })
          expect((await chat.say('/slo incidents November severity=SEV1 compare=yes')).answer).toMatchObject({
            ...recount(NOVEMBER, Number.POSITIVE_INFINITY, 'SEV1').figures,
            before: recount(OCTOBER, NOVEMBER, 'SEV1').figures,
          })
        },
      ),
      { numRuns: 8 },
    )
  },
)

describe('the report', () => {
  async function reviewed() {
    const chat = await withImported(HISTORY)
    await chat.say('/slo review 3 || action: watch expiry, Mia, by 2026-11-25 || action: write it down')
    return chat
  }
  const LATER = { now: Temporal.Instant.from('2026-11-28T12:00:00Z') }

  test.each([
    ['only an earlier one', 'start,minutes\n2026-10-02 10:00,70', 'No incidents logged, against 1 (70 minutes down)'],
  ])('of %s has no blanks and no counts of nothing', async (_, csv, said) => {
    const chat = await withImported(csv)
    const { markdown } = (await chat.say('^/slo report')).answer
    const { text } = await chat.say('/slo incidents this month compare')

    expect(markdown).toContain(said)
    expect(`${markdown}${text}`).not.toMatch(/unknown|\| – \||\b0 (?:of|in)|\n\n\| Severity.*\n.*\n\| No severity/)
  })

  test.each(['this week', '30d', '2027-03', 'yesterday'])('is not for %s', async (period) => {
    expect((await (await reviewed()).say(`/slo report ${period}`)).answer).toMatchObject({ type: 'refusal' })
  })

  test("keeps people's text as text", async () => {
    const chat = await withImported('start,minutes,title\n2026-11-02 10:00,9,<img src=x> | [a](b) **c**')
    expect((await chat.say('/slo report quarter')).answer.markdown).toContain(
      String.raw`\<img src=x> \| \[a\](b) \*\*c\*\*`,
    )
  })

  test('and the filters show no review to a channel that only shares the SLO, nor that of a private thread', async () => {
    const chat = await reviewed()
    const inPrivate = { place: 'P1', channel: 'C1', isPrivateThread: true, conversation: { id: 'P1' } }
    await chat.say('/slo set api 99.9 30d shared')
    await chat.say(
      '/slo review 5 || cause: a leaked password || action: rotate the password, Raj, by 2026-11-25',
      inPrivate,
    )
    const everything = async (where: object): Promise<string> => {
      const asked = [
        'report',
        'incidents about=certificate or password',
        'incidents missing=cause',
        'actions overdue',
      ]
      const replies = await Promise.all(asked.map((line) => chat.say(`/slo ${line}`, { ...LATER, ...where })))
      return JSON.stringify(replies.map(({ text, answer }) => [text, answer])).replaceAll(
        'certificate or password',
        '',
      )
    }

    expect(await everything(inPrivate)).toMatch(/leaked password/)
    expect(await everything(inPrivate)).not.toMatch(/expir/)
    expect(await everything({ conversation: { id: 'other' } })).not.toMatch(/password/)
    const elsewhere = await everything({ place: 'C2', conversation: { id: 'far' } })
    expect(elsewhere).not.toMatch(/password|expir|meanDetectSeconds":\d/)
    expect(elsewhere).toContain("I can't read all reviews of api from here")
  })
})
