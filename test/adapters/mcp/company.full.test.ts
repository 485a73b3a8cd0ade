// What a token and the gate give in a company with public and private channels, through the official client.

import { expect, test } from 'vitest'
import type { Member } from '../../../src/core/platform/adapter.ts'
import { openCompany } from '../../support/company.ts'
import type { Who } from '../../support/team.ts'
import { callTool, serveApi } from './run-api.ts'

const ON_SLACK: Who = { workspace: 'slack:T1', isIn: async () => true, manager: true }
const OUTAGE = '2027-05-06 09:00-11:00'

async function openCompanyWithApi(member: Partial<Member> = {}) {
  const team = await openCompany()
  const api = await serveApi(team.bot, team.parts.store, { now: () => team.askerOf({}).now })
  api.platforms.slack = { member: async () => ({ hasOutsiders: async () => false, ...member }) }
  const token = async (place: string) => String((await team.say('/nines token', { ...ON_SLACK, place })).answer.token)
  return {
    async type(who: string | Who, ...lines: string[]) {
      for (const line of lines) {
        const got = await team.say(line, { ...ON_SLACK, ...(typeof who === 'string' ? { place: who } : who) })
        const yes = got.buttons.find(({ label }) => label.startsWith('Yes'))
        expect((yes ? await team.press(got, yes.label) : got).answer.type, line).not.toBe('refusal')
      }
    },
    async turnPrivate(place: string) {
      team.states.set(place, 'private')
      await team.wait(5)
    },
    gate: async (place: string, query: string) => api.gate(await token(place), query),
    /** Everything that the tools give about these SLOs. */
    async read(place: string, ...slos: string[]) {
      const client = await api.connect(await token(place))
      const calls = [undefined, ...slos].flatMap((slo): [string, Record<string, unknown>][] => [
        ['slo_status', { slo }],
        ['list_incidents', { slo, period: 'all' }],
        ['list_actions', { slo }],
        ['get_review', { slo, incident: 'last' }],
        ['get_audit_log', { slo }],
      ])
      const results = [await callTool(client, 'search_documents', { query: 'disk' })]
      for (const call of calls) results.push(await callTool(client, ...call))
      return results.map(({ text }) => text).join('\n')
    },
  }
}

/** Every kind of word that a team writes has its name in it. */
const recordOf = (name: string, slo: string): string[] => [
  `/slo set ${slo} 99.9 30d open`,
  `/slo log ${slo} ${OUTAGE} ${name}-note`,
  `/slo note ${slo} cause: the ${name}-cause disk`,
  `/slo note ${slo} action: feed the ${name}-action`,
  `/slo policy Ask the ${name}-policy first.`,
  `/slo override ${slo} 2h the ${name}-reason fix`,
]
const wordsOf = (name: string): string[] => ['note', 'cause', 'action', 'reason'].map((kind) => `${name}-${kind}`)

test("a token reads what's open and its own channel, and no other private one", async () => {
  const { type, read, gate } = await openCompanyWithApi()
  await type('pay', ...recordOf('okapi', 'checkout'))
  await type({ place: 'x-vault', person: 'tapir', name: 'Tapir' }, ...recordOf('tapir', 'vault'))
  const own = await read('x-vault', 'checkout', 'vault')

  for (const word of [...wordsOf('okapi'), ...wordsOf('tapir')]) expect(own).toContain(word)
  for (const place of ['leads', 'x-other']) {
    const seen = await read(place, 'checkout', 'vault')
    for (const word of wordsOf('okapi')) expect(seen).toContain(word)
    expect(seen).not.toMatch(/tapir/i)
    expect(JSON.stringify([await gate(place, 'slo=vault'), await gate(place, 'slo=vault&min=1')])).not.toMatch(
      /tapir/i,
    )
  }
})

test("guests in its channel don't limit a token, since they don't read its answers", async () => {
  const { type, read, gate } = await openCompanyWithApi({ hasGuests: async () => true })
  await type('pay', ...recordOf('okapi', 'checkout'))
  const seen = await read('vendors', 'checkout')

  for (const word of wordsOf('okapi')) expect(seen).toContain(word)
  expect((await gate('vendors', 'slo=checkout&min=1&override=ignore')).status).toBe(409)
})

test('a freeze closes the gate, and an assistant learns of it', async () => {
  const { type, read, gate } = await openCompanyWithApi()
  await type('pay', '/slo set checkout 99.9 30d', '/slo freeze checkout for 2h the okapi launch')

  expect(await gate('pay', '')).toMatchObject({ status: 409, verdict: 'no', reason: 'freeze' })
  expect(await read('leads', 'checkout')).toMatch(/frozen for checkout until .* \(the okapi launch\)/)
})

test('a token loses a channel that turns private, with its SLOs', async () => {
  const { type, read, gate, turnPrivate } = await openCompanyWithApi()
  await type('pay', '/slo set checkout 99.9 30d', `/slo log checkout ${OUTAGE} okapi`)
  expect(await read('leads', 'checkout')).toContain('okapi')
  await turnPrivate('pay')

  expect(await read('leads', 'checkout')).not.toContain('okapi')
  expect([(await gate('leads', 'slo=checkout')).status, (await gate('pay', '')).status]).toEqual([400, 409])
})

test.each([
  ['an unconfirmed outage', 'incidents', `/slo tell name=checkout when="${OUTAGE}" share=100%`],
  ["the workspace's minimum", 'leads', '/slo policy min=90 teams=all'],
  ["the team's minimum", 'pay', '/slo policy min=90'],
])("the gate is closed by %s, whichever channel's token asks", async (_, place, line) => {
  const { type, gate } = await openCompanyWithApi()
  await type('pay', '/slo set checkout 99.9 30d', '/slo log checkout 2027-05-05 09:00-09:10')
  await type('find', '/slo set search 99.9 30d')
  const statuses = () =>
    Promise.all(['pay', 'find', 'deploys'].map(async (each) => (await gate(each, 'slo=checkout')).status))
  expect(await statuses()).toEqual([200, 200, 200])
  await type(place, line)

  expect(await statuses()).toEqual([409, 409, 409])
})

test('among 60 SLOs the gate takes its own channel’s, and otherwise says what to add', async () => {
  const { type, gate } = await openCompanyWithApi()
  for (let team = 0; team < 30; team++)
    await type(`t${team}`, '/slo set api 99.9 30d', `/slo set web${team} 99.9 30d`)
  await type('t7', `/slo log api ${OUTAGE}`)

  expect([(await gate('t7', 'slo=api')).status, (await gate('t8', 'slo=api')).status]).toEqual([409, 200])
  expect((await gate('t8', `slo=${encodeURIComponent('api (#t7)')}`)).status).toBe(409)
  for (const query of ['', 'slo=api', 'slo=api/2', 'slo=wbe12'])
    expect(await gate('deploys', query), query).toMatchObject({
      status: 400,
      message: expect.not.stringContaining('Which'),
    })
})

test.each([
  ['/slo rename api gateway', 409],
  ['/slo forget api', 400],
])("after %s, a pipeline doesn't slip over to another team's namesake", async (line, status) => {
  const { type, gate } = await openCompanyWithApi()
  await type('find', '/slo set api 99.9 30d')
  await type('pay', '/slo set api 99.9 30d', `/slo log api ${OUTAGE}`, line)

  expect([(await gate('pay', 'slo=api')).status, (await gate('deploys', 'slo=api')).status]).toEqual([status, 400])
})
