// Incidents with phases, a severity and a lead: how they're told, changed, counted, exported and forgotten.

import { describe, expect, test } from 'vitest'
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
    [
      { phase: '20:00-21:00', share: '50%' },
      ['18:02-19:00 1', '19:00-20:00 0.5', '20:00-22:20 1', '22:20-23:16 0.5'],
    ],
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

  expect((await call(chat, 'what-if', { on })).answer).toMatchObject({
    spentSeconds: 60 * minutes,
    hypothetical: true,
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
