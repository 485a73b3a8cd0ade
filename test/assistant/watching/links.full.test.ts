// One outage that several teams tell of in different channels gets one review.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { finds } from '../../support/readings.ts'
import { direct } from '../../support/stores.ts'
import { finding, openTalkingTeam, phase } from '../talking.ts'
import { openWatchingTeam, textOf } from './team.ts'

const WAREHOUSE = { place: 'warehouse' }
const CHECKOUT = { slo: 'checkout', phases: '2027-05-03 13:00-13:30 100%' }
const PICKER = { slo: 'picker', phases: '2027-05-03 13:01-13:30 100%' }
const LINKED = finds({ outages: [{ ...PICKER, id: 'o2', with: 'o1' }] })

async function withWarehouse() {
  const team = await openWatchingTeam({ orders: ['/slo set checkout 99.9 30d open'] })
  Object.assign(team.facts, { warehouse: {} })
  await team.send('/slo set picker 99.9 30d', WAREHOUSE)
  await team.send('/slo watch on', WAREHOUSE)
  await team.send('/slo watch #incidents')
  return {
    ...team,
    reviews: async () => (await direct(team.config, 'select distinct review from review_incidents')).length,
    questions: () => team.posts.filter((post) => textOf(post).includes('one outage?')),
  }
}
type Company = Awaited<ReturnType<typeof withWarehouse>>

async function toldApart(picker = PICKER): Promise<Company> {
  const team = await withWarehouse()
  team.model.reads(finds({ outages: [{ ...CHECKOUT, id: 'o9', title: 'Checkout was down' }] }))
  await team.say('05-03 13:35', 'checkout was down 13:00-13:30', { place: 'incidents' })
  await team.tickAt('05-03 14:00')
  team.model.reads(finds({ outages: [{ ...picker, id: 'o9' }] }))
  await team.say('05-03 14:01', `picker was down ${picker.phases.slice(11, 22)}`, { ...WAREHOUSE, thread: 'w' })
  await team.tickAt('05-03 14:20')
  expect(await team.reviews()).toBe(2)
  return team
}

async function link(team: Company, hour = 15, reading = LINKED): Promise<void> {
  team.model.reads(reading)
  await team.say(`05-03 ${hour}:00`, 'it was that db thing in #incidents', { ...WAREHOUSE, thread: 'w' })
  await team.tickAt(`05-03 ${hour}:20`, `05-03 ${hour}:21`)
}

describe('a watch that links two known outages', () => {
  test('joins them at once if nobody has touched them, and both threads go on with that review', async () => {
    const team = await toldApart()
    await link(team)
    expect(await team.reviews()).toBe(1)
    expect(team.questions()).toEqual([])
    expect(
      team
        .cards()
        .filter(({ place }) => place === 'warehouse')
        .map(textOf)
        .at(-1),
    ).toContain('Checkout was down (also picker)')

    team.model.reads(finds({ about: '', lines: [{ kind: 'impact', text: 'twelve vans left late' }] }))
    await team.say('05-03 16:00', 'twelve vans left late', { ...WAREHOUSE, thread: 'w' })
    await team.tickAt('05-03 16:20')
    expect(await team.ask('/slo review 1')).toContain('twelve vans')
  })

  test('asks once if one is logged', async () => {
    const team = await toldApart()
    await team.press(team.cards().find(({ place }) => place === 'team')?.reply, /^Log/)
    await link(team)
    await link(team, 16)
    expect(await team.reviews()).toBe(2)
    expect(team.questions()).toHaveLength(1)

    const joined = await team.press(team.questions()[0]?.reply, 'Give them one review', WAREHOUSE)
    expect(plainReply(joined)).toContain('have one review now')
  })

  test("asks if their times don't overlap", async () => {
    const later = { ...PICKER, phases: '2027-05-03 13:40-13:50 100%' }
    const team = await toldApart(later)
    await link(team, 15, finds({ outages: [{ ...later, id: 'o2', with: 'o1' }] }))

    expect([await team.reviews(), team.questions().length]).toEqual([2, 1])
  })

  test("joins nothing from a closed channel, and names no other team's outage beside guests", async () => {
    const closed = await toldApart()
    await closed.send('/slo share off', WAREHOUSE)
    await link(closed)
    expect(await closed.reviews()).toBe(2)

    const team = await toldApart()
    await team.send('/slo note cause a full disk incident=1')
    Object.assign(team.facts, { warehouse: { hasGuests: true } })
    await link(team)
    expect([await team.reviews(), team.questions().length]).toEqual([2, 0])
  })

  test('leaves them apart once somebody has undone their join', async () => {
    const team = await toldApart()
    await team.press(await team.send('/slo join 1, 2'), 'Undo')
    await link(team)

    expect([await team.reviews(), team.questions().length]).toEqual([2, 0])
  })
})

test("a team's channel is read after the incident channel, and knows its outage", async () => {
  const team = await withWarehouse()
  team.model.reads((request: string) => {
    if (!request.includes('picker was down')) return finds({ outages: [CHECKOUT] })(request)
    return finds({ outages: [{ ...PICKER, with: request.includes('"slo":"checkout"') ? 'o1' : '' }] })(request)
  })
  await team.say('05-03 13:34', 'picker was down 13:01-13:30, that db thing in #incidents', WAREHOUSE)
  await team.say('05-03 13:35', 'checkout was down 13:00-13:30', { place: 'incidents' })
  await team.tickAt('05-03 14:00')

  expect(await direct(team.config, 'select id from review_incidents')).toHaveLength(2)
  expect(await team.reviews()).toBe(1)
})

test("a thread's reading joins them too, with a button that parts them", async () => {
  const team = await openTalkingTeam('questions')
  for (const slo of ['checkout', 'picker']) {
    await team.say(`/slo set ${slo} 99.9 30d`)
    team.model.reads(finding(slo, { id: 'o9', slo, phases: [phase('14:00', '14:10')] }))
    await team.talk(`${slo} was down 14:00-14:10`, { thread: slo })
    await team.askThere('how bad was that?', team.inThread(slo))
  }
  team.model.reads(finding('db thing', { id: 'o2', slo: 'picker', with: 'o1', phases: [] }))
  await team.talk('it was that db thing', { thread: 'picker' })
  const asked = await team.askThere('and now?', team.inThread('picker'))
  expect(asked.text).toContain('have one review now')

  expect((await team.press(asked, 'Keep their reviews apart')).text).toContain('separate review again')
})
