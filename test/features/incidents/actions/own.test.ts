// "My actions" has all of the asker's own, and shows those from private places to nobody else.

import { expect, test } from 'vitest'
import { mention } from '../../../../src/lib/format/mentions.ts'
import { type CompanyPlan, openCompany } from '../../../support/company.ts'
import { GUEST, openTeam, type Team, type Who } from '../../../support/team.ts'

const INES: Who = { person: 'ines', name: 'Inès Roca', isIn: async (place) => place !== 'secret-other' }
const BOTH = `Tom and ${mention('ines')}`

const THREE_ACTIONS: CompanyPlan = {
  teams: { team: ['portal 99.9'] },
  visibility: { secret: 'private', 'secret-other': 'private' },
  history: [
    [`/slo action add hire a DBA, ${BOTH}`, { place: 'leads' }],
    [`/slo action add rotate the zebra key, ${BOTH}`, { place: 'secret' }],
    [`/slo action add audit the okapi vault, ${BOTH}`, { place: 'secret-other' }],
  ],
}

test("it has those of open channels and of the private ones that they're in, for them alone", async () => {
  const team = await openCompany(THREE_ACTIONS)
  const own = await team.say('/slo actions mine', INES)

  expect(own.to).toBe('asker')
  expect(own.answer).toMatchObject({ actions: [{ text: 'hire a DBA' }, { text: 'rotate the zebra key' }] })
  expect(own.text).not.toContain('missing')
})

test('the second owner can close one of a private channel from anywhere, and nobody there sees it', async () => {
  const team = await openCompany(THREE_ACTIONS)
  const own = await team.say('/slo actions mine', INES)
  const closed = await team.send({ press: own.buttons[1]?.token ?? '', on: 'private' }, INES)

  expect(closed.text).toContain('Closed action 2')
  expect(closed.to).toBe('asker')
})

test.each([
  ['fails', () => Promise.reject(new Error('down'))],
  ["can't tell", async () => undefined],
])('if the platform %s, it has the rest and says that some may be missing', async (_, isIn) => {
  const team = await openCompany(THREE_ACTIONS)
  const own = await team.say('/slo actions mine', { ...INES, isIn })

  expect(own.answer).toMatchObject({ actions: [{ text: 'hire a DBA' }], partial: true })
  expect(own.text).toContain('some may be missing')
})

test("it gives no sign of what somebody else's direct chat has", async () => {
  const team = await openTeam()
  await team.say(`/slo action add chase the invoice, ${BOTH}`, { place: 'dm-mia', direct: true })

  const asking = { ...INES, isIn: async () => undefined }
  const withNone = await (await openTeam()).say('/slo actions mine', asking)

  expect((await team.say('/slo actions mine', asking)).text).toBe(withNone.text)
})

test.each([
  ['ines', 1],
  ['INES ROCA', 1],
  ['@Ines', 1],
  [`${mention('tom')} and Inès`, 1],
  [`Ines and ${mention('tom')}`, 1],
  ['Ines Kraft', 0],
])('one that was stored for “%s” counts %d times', async (owner, count) => {
  const team = await openTeam()
  await team.say(`/slo note kind=action text="hire a DBA" owner="${owner}"`)

  expect((await team.say('/slo actions mine', INES)).answer.actions).toHaveLength(count)
})

test("a public list of one's own has all teams', nothing private, and leads to the rest", async () => {
  const team = await openCompany(THREE_ACTIONS)
  const list = await team.say('/slo actions owner=me', INES)

  expect(list.answer.actions).toMatchObject([{ text: 'hire a DBA' }])
  expect((await team.press(list, 'All my actions', INES)).text).toContain('zebra')
})

test("a guest isn't told that they have none, nor shown one of a channel that they aren't in", async () => {
  const team = await openTeam()
  await team.say(`/slo action add hire a DBA, ${mention('gus')}`, { place: 'leads' })
  const own = await team.say('/slo actions mine', { ...GUEST, isIn: async () => false })

  expect(own.answer).toMatchObject({ actions: [], partial: true })
  expect(own.text).toContain('Other channels may have more')
})

test("it reads the same whether or not a channel that can't be checked has one of theirs", async () => {
  const isIn = async (place: string) => (place.startsWith('secret') ? undefined : true)
  const [withOne, without] = [await openCompany(THREE_ACTIONS), await openTeam()]
  const lastLine = async (team: Team) =>
    (await team.say('/slo actions mine', { ...INES, isIn })).text.split('\n').at(-1)

  expect(await lastLine(withOne)).toBe(await lastLine(without))
})
