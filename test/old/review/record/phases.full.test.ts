// Incidents with phases, a severity and a lead: how they're told, changed, counted, exported and forgotten.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { mention } from '../../../../src/format/mentions.ts'
import type { Asker } from '../../../../src/core/asker.ts'
import { openChat } from '../../../support/channel.ts'

type Chat = ReturnType<typeof openChat>
type Raw = Record<string, string>
interface Shown {
  seconds: number
  share: number
  phases: { from: string; to?: string; share: number }[]
  severity?: string
}

const SET = '/slo set api 99.9 30d'
const TWO_PHASES = '2026-11-16 19:02-23:20; 23:20-00:16 50%'

const call = (chat: Chat, form: string, raw: Raw = {}, more?: Partial<Asker>) =>
  chat.send({ call: { command: 'slo', form, raw } }, more)
const cardOf = (chat: Chat, more?: Partial<Asker>) => call(chat, 'review', { part: 'card' }, more)
const incidentsOf = async (chat: Chat) => (await cardOf(chat)).answer.incidents as Shown[]
/** "18:02-22:20 1", in UTC. */
const phasesOf = async (chat: Chat) =>
  (await incidentsOf(chat)).flatMap(({ phases }) =>
    phases.map(({ from, to = '', share }) => `${from.slice(11, 16)}-${to.slice(11, 16)} ${share}`),
  )

async function opened(form: string, raw: Raw = { phases: TWO_PHASES }, usual: Partial<Asker> = {}): Promise<Chat> {
  const chat = openChat(usual)
  await chat.say(SET)
  await call(chat, form, raw)
  return chat
}

test('phases are one incident, and overlaps with another count once, phase by phase', async () => {
  const chat = openChat()
  const { answer } = await chat.say(`${SET} || /slo log api phases: ${TWO_PHASES}`)

  expect(Number(answer.seconds) * Number(answer.share)).toBeCloseTo(286 * 60)
  expect(await chat.spent('api')).toBe(286)
  expect((await chat.say('^/slo incidents')).answer).toMatchObject({ count: 1 })
  // 20 minutes lie in the full outage, and 30 raise the half to 80%.
  await chat.say('/slo log api 2026-11-16 23:00-23:50 80%')
  expect(await chat.spent('api')).toBe(295)
})

test('a gap spends nothing, and overlaps nothing', async () => {
  const chat = await opened('log', { phases: '10:00-10:10; 11:00-11:10' })

  expect((await chat.say('^/slo log api 10:20-10:30')).text).not.toContain('overlaps')
  expect(await chat.spent('api')).toBe(30)
})

test.each([
  ['09:00-10:00; 16:00-16:30', ['08:00-09:00 1', '15:00-15:30 1']],
  ['yesterday 02:00-03:00; 23:00-23:30 half', ['01:00-02:00 1', '22:00-22:30 0.5']],
  ['12:02 for 38m 95%; 130m 18%', ['11:02-11:40 0.95', '11:40-13:50 0.18']],
  ['14:00-14:30; since 14:30 UTC 10%', ['14:00-14:30 1', '14:30- 0.1']],
])('reads the phases %j', async (phases, expected) => {
  expect(await phasesOf(await opened('log', { phases }))).toEqual(expected)
})

test.each([
  ['14:00-15:00; 14:30-15:30 50%', 'overlap'],
  ['since 14:00; 15:00-15:30 50%', 'overlap'],
  ['47m; 15:00-15:10 50%', 'I need a start and an end'],
  ['14:00-15:00; 15:00-23:00 50%', 'future'],
  ['14:00-15:00; banana', 'banana'],
])('refuses the phases %j, and logs nothing', async (phases, why) => {
  const chat = await opened('show', {})

  expect((await call(chat, 'log', { phases })).text).toContain(why)
  expect(await chat.spent('api')).toBe(0)
})

describe.each(['log', 'tell'])('an incident from /slo %s', (form) => {
  test.each<[Raw, string[]]>([
    [{ start: '19:00' }, ['18:00-22:20 1', '22:20-23:16 0.5']],
    [{ end: '00:30' }, ['18:02-22:20 1', '22:20-23:30 0.5']],
    [{ end: '23:00' }, ['18:02-22:00 1']],
    [{ phase: '1', end: '23:00' }, ['18:02-22:00 1', '22:00-23:16 0.5']],
    [{ phase: '2', share: '10%' }, ['18:02-22:20 1', '22:20-23:16 0.1']],
    [{ phase: '20:00-21:00', share: '50%' }, ['18:02-19:00 1', '19:00-20:00 0.5', '20:00-22:20 1', '22:20-23:16 0.5']],
    [{ phase: '01:00-01:10' }, ['18:02-22:20 1', '22:20-23:16 0.5', '00:00-00:10 1']],
    [{ when: '19:02-20:00; 20:00-20:30 5%' }, ['18:02-19:00 1', '19:00-19:30 0.05']],
  ])('is edited with %j, and Undo takes that back', async (raw, expected) => {
    const chat = await opened(form)
    const before = await incidentsOf(chat)
    const edited = await call(chat, 'edit', raw)

    expect(await phasesOf(chat)).toEqual(expected)
    await chat.press(edited.tokenOf('Undo'))
    expect(await incidentsOf(chat)).toEqual(before)
  })

  test.each<Raw>([{ share: '30%' }, { length: '1h' }])('asks which phase %j is for', async (raw) => {
    const chat = await opened(form)
    const asked = await call(chat, 'edit', raw)
    await chat.press(asked.tokenOf('23:20–17 Nov 00:16 at 50%'))

    expect(await phasesOf(chat)).toEqual(['18:02-22:20 1', raw.share ? '22:20-23:16 0.3' : '22:20-23:20 0.5'])
  })

  test('keeps its severity and lead through corrections, questions and logging', async () => {
    const chat = await opened(form, { phases: TWO_PHASES, severity: 'sev 1', lead: 'Mia' })
    await call(chat, 'edit', { start: '19:00' })
    await call(chat, 'measure', { what: 'left' })
    await chat.say('how much budget is left? || log it')

    expect((await cardOf(chat)).text).toMatch(/#1[\s\S]*Severity: SEV1 · Lead: Mia/)
    expect((await chat.say('/slo export csv')).answer.text).toMatch(
      /,phases,severity,lead,failed\n.*,"2026-11-16 18:00-22:20 UTC; 2026-11-16 22:20-23:16 UTC 50%",SEV1,Mia,$/,
    )
  })

  test('is joined with another, keeps the lines of both, and Undo parts them', async () => {
    const chat = await opened(form, { when: '10:00-10:30; 11:00-11:10 50%' })
    await chat.say('timeline: 11:05 second restart')
    const joined = await chat.say('/slo join')

    expect(await incidentsOf(chat)).toMatchObject([{ seconds: 2400, share: 0.875 }])
    expect((await cardOf(chat)).answer.lines).toMatchObject([{ text: 'second restart' }])
    if (form === 'log')
      expect(
        (await chat.say('/slo similar restart', { conversation: { id: 'aside' } })).answer.incidents,
      ).toMatchObject([{ id: 1 }])
    await chat.press(joined.tokenOf('Undo'))
    expect(await incidentsOf(chat)).toHaveLength(2)
  })

  test.each([5, undefined])('is edited in a form of %s fields', async (mostFields) => {
    const chat = await opened(form, { when: '14:02-14:49' }, mostFields ? { mostFields } : {})
    const first = await chat.press((await cardOf(chat)).tokenOf('Edit'))
    const { form: shown } = mostFields ? await chat.press(first.tokenOf('Phases, severity and lead')) : first
    const values = { phases: '14:02-14:20 95%\n14:20-14:49 18%', severity: 'P2', lead: mention('U7') }
    await chat.send({ fill: shown?.submit ?? '', values })

    expect(await phasesOf(chat)).toEqual(['13:02-13:20 0.95', '13:20-13:49 0.18'])
    expect(await incidentsOf(chat)).toMatchObject([{ severity: 'P2', lead: expect.any(String) }])
  })

  test('loses its lead when that person deletes their data, also in what Undo brings back', async () => {
    const chat = await opened(form, { when: '14:02-14:49', lead: 'me' })
    const changed = await call(chat, 'edit', { share: '50%' })
    expect((await incidentsOf(chat))[0]).toHaveProperty('lead')
    await chat.say('/nines privacy delete')

    expect((await incidentsOf(chat))[0]).not.toHaveProperty('lead')
    await chat.press(changed.tokenOf('Undo'))
    expect((await incidentsOf(chat))[0]).not.toHaveProperty('lead')
  })
})

test('a what-if moves a step, with all phases after it', async () => {
  const chat = await opened('log', { phases: '10:00-11:30; 11:30-12:00 50%' })
  await chat.say('timeline: 11:00 decided to restore')

  expect((await call(chat, 'what-if', { step: 'restore', at: '10:15' })).answer.spentSeconds).toBe(60 * (45 + 15))
  expect(await chat.spent('api')).toBe(105)
})

test.each([
  ['25 Nov', 60],
  ['20 Dec', 30],
])('a what-if repeats the incident on %s, in the window of that day', async (on, minutes) => {
  const chat = await opened('log', { phases: '2026-11-16 10:00-10:20; 10:20-10:40 50%' })

  expect((await call(chat, 'what-if', { on })).answer).toMatchObject({ spentSeconds: 60 * minutes, hypothetical: true })
})

describe('after any edits, what-ifs, logging, Undo and passing time', () => {
  const START = Temporal.Instant.from('2026-11-20T12:00:00Z')
  const time = fc.integer({ min: 0, max: 35 }).map((step) => START.subtract({ minutes: 180 - 5 * step }))
  const text = (at: Temporal.Instant): string => `${at.toString().slice(0, 16).replace('T', ' ')} UTC`
  const share = fc.constantFrom('100%', '95%', '50%', '18%')
  const range = fc.tuple(time, fc.integer({ min: 1, max: 40 })).map(([at, minutes]) => `${text(at)} for ${minutes}m`)
  const phase = fc.constantFrom('1', '2', 'last')
  /** What a correction and a what-if both take. */
  const values: fc.Arbitrary<Raw> = fc.oneof(
    fc.record({ start: time.map(text) }),
    fc.record({ end: fc.oneof(time.map(text), fc.constant('running'), fc.constant('now')) }),
    fc.record({ phase, share }),
    fc.record({ phase, length: fc.constantFrom('10m', '5m longer', 'half as long') }),
    fc.record({
      phase: fc.oneof(
        range,
        time.map((at) => `since ${text(at)}`),
      ),
      share,
    }),
    fc.record({ phases: fc.tuple(range, share).map(([first, then]) => `${first}; 15m ${then}`) }),
  )
  const step = fc.oneof(
    { weight: 5, arbitrary: fc.tuple(fc.constant('edit'), values) },
    { weight: 2, arbitrary: fc.tuple(fc.constant('what-if'), values) },
    fc.tuple(fc.constant('edit'), fc.record({ severity: fc.constantFrom('1', 'major', 'none') })),
    fc.tuple(fc.constant('remove'), fc.constant<Raw>({ phase: '2' })),
    fc.tuple(fc.constant('tell'), fc.record({ when: range, share })),
    {
      weight: 5,
      arbitrary: fc.tuple(fc.constantFrom('log', 'join', 'end', 'undo', 'undo', 'wait'), fc.constant<Raw>({})),
    },
  )

  /** Seconds, counted minute by minute from the worst share of each. */
  function recounted(incidents: readonly Shown[], now: Temporal.Instant): number {
    const phases = incidents.flatMap((incident) => incident.phases)
    let spent = 0
    for (let at = START.epochMilliseconds - 4 * 3_600_000; at < now.epochMilliseconds; at += 15_000) {
      const on = phases.filter(({ from, to }) => Date.parse(from) <= at && (!to || at < Date.parse(to)))
      spent += 15 * Math.max(0, ...on.map((each) => each.share))
    }
    return spent
  }

  test('the card, the budget, the postmortem and the CSV agree, and a what-if is what the edit then does', async () => {
    const seen = { edits: 0, phased: 0, logged: 0 }
    await fc.assert(
      fc.asyncProperty(fc.boolean(), fc.array(step, { minLength: 3, maxLength: 9 }), async (isLogged, steps) => {
        let now = START
        const chat = await opened(isLogged ? 'log' : 'tell', { when: '2026-11-20 10:00-11:00 UTC' }, { now })
        const ask = (form: string, raw: Raw = {}) => call(chat, form, raw, { now })
        const spent = async () => Number((await ask('measure', { what: 'left' })).answer.spentSeconds)
        const undos: string[] = []
        for (const [form, given] of steps) {
          if (form === 'wait') now = now.add({ minutes: 17 })
          else if (form === 'undo') await chat.press(undos.pop() ?? '1:slo.review', { now })
          else {
            const raw: Raw = ['edit', 'what-if', 'remove'].includes(form) ? { ...given, nth: '1' } : given
            const imagined = form === 'edit' && !raw.severity ? await ask('what-if', raw) : undefined
            const before = await spent()
            const reply = await ask(form, raw)
            expect([reply.answer.type, imagined?.answer.type]).not.toContain('bug')
            // A what-if that would change nothing asks whether its phase happens again.
            const changesNothing = imagined?.text.startsWith('That phase is how it really went')
            if (form === 'what-if' || reply.answer.type === 'refusal' || changesNothing)
              expect(await spent()).toBe(before)
            else if (imagined) {
              expect(imagined.answer.spentSeconds).toBeCloseTo(await spent())
              seen.edits++
            }
            if (reply.labels.includes('Undo')) undos.push(reply.tokenOf('Undo'))
          }
        }
        const card = (await cardOf(chat, { now })).answer
        const incidents = card.incidents as (Shown & { id: number })[]
        const logged = incidents.filter(({ id }) => id > 0)
        const rows = String((await ask('export', { as: 'csv' })).answer.text)
          .split('\n')
          .slice(1)

        expect(await spent()).toBeCloseTo(recounted(incidents, now))
        expect(card.budget).toMatchObject({ spentSeconds: expect.closeTo(await spent()) })
        expect((await ask('postmortem')).answer).toMatchObject({
          incidents,
          incident: { budget: { after: expect.closeTo(2592 - (await spent())) } },
        })
        expect(rows).toHaveLength(logged.length)
        for (const each of logged) {
          const cells = rows.map((row) => row.split(',')).filter(([, from]) => from === each.phases[0]?.from)
          const seconds = each.phases.at(-1)?.to ? String(each.seconds) : ''
          expect(cells.map((row) => [row[3], Number(row[4]), row.at(-3)])).toContainEqual([
            seconds,
            expect.closeTo(each.share),
            each.severity ?? '',
          ])
        }
        for (const each of incidents) expect(each.seconds * each.share).toBeCloseTo(recounted([each], now))
        seen.phased += Number(incidents.some(({ phases }) => phases.length > 1))
        seen.logged += Number(logged.length > 0)
      }),
      { numRuns: 150 },
    )
    for (const [what, count] of Object.entries(seen)) expect(count, what).toBeGreaterThan(3)
  })
})

test.each([
  ['without a thread', { conversation: undefined }],
  ["in another review's thread", {}],
] as const)('Undo of a join %s brings back every incident', async (_, where) => {
  const chat = await opened('log', { when: '2026-11-02 09:00-09:05' })
  const aside = { conversation: { id: 'aside' } }
  await call(chat, 'log', { when: '10:00-10:30; 11:00-11:10 50%' }, aside)
  const joined = await call(chat, 'join', { incident: '2, 3' }, where as Partial<Asker>)
  await chat.press(joined.tokenOf('Undo'), where as Partial<Asker>)

  expect((await chat.say('/slo incidents', aside)).answer).toMatchObject({ count: 3 })
  expect(await chat.spent('api')).toBe(40)
})

test.each([
  [
    '/slo log api 47m severity=sev 1 lead=Mia note: db failover',
    { severity: 'SEV1', lead: 'Mia', note: 'db failover' },
  ],
  [
    '/slo log api phases: yesterday 10:00-10:30; 10:30-11:00 half lead=Mia',
    { seconds: 3600, share: 0.75, lead: 'Mia' },
  ],
  ['/slo log api 47m severity: high, db died', { note: 'severity: high, db died' }],
])('reads the typed line %j', async (line, expected) => {
  expect((await openChat().say(`${SET} || ${line}`)).answer).toMatchObject(expected)
})

test.each([
  ['0.25', ['25%', '0.25%']],
  ['1', ['100%', '1%']],
  ['about 10-15%', ['10%', '15%']],
  ['150%', ['50%', '100%']],
])('the share %j gets its own readings as buttons', async (share, likely) => {
  const chat = await opened('show', {})

  expect((await call(chat, 'log', { when: '10:00-10:40', share })).labels.slice(0, 2)).toEqual(likely)
  expect(await chat.spent('api')).toBe(0)
})
