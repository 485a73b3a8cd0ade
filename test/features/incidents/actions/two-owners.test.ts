// An action can have two owners, however it's told, changed or shown.

import { describe, expect, test } from 'vitest'
import { mention } from '../../../../src/lib/format/mentions.ts'
import { beginReview } from '../../../support/review.ts'
import { openTeam } from '../../../support/team.ts'

const NAMES = new Map(Object.entries({ mia: 'Mia', ben: 'Ben', kai: 'Kai' }))
const [BEN, KAI] = [mention('ben'), mention('kai')]
const T = { thread: 'review', names: async () => NAMES }

async function withOutage(...messages: string[]) {
  const opening = ['/slo set portal 99.9', '/slo log portal yesterday 10:00-10:20'] as const
  const team = await beginReview(await openTeam(), [...opening, ...messages], T)
  const owners = async (): Promise<string[][]> =>
    (await team.say('/slo actions', T)).answer.actions.map(({ owners = [] }) => owners)
  return { ...team, owners }
}

describe('a new action', () => {
  test.each([
    ['action: add a pooler, Ana and Tom, by Friday', 'Ana|Tom'],
    ['action: add a pooler, ana and tom, friday', 'Ana|Tom'],
    [`action: add a pooler, ${BEN}, ${KAI}`, '@Ben|@Kai'],
    [`action: ${BEN} ${KAI} add a pooler`, '@Ben|@Kai'],
    ['action: add a pooler (Ana & Tom)', 'Ana|Tom'],
    ['action: me and Tom will add a pooler', '@Mia|Tom'],
    ['action: Tom and I will add a pooler by Friday', 'Tom|@Mia'],
    ['action: add a pooler, Tom and the database team', 'Tom|the database team'],
    ['action for Ana and Tom: add a pooler', 'Ana|Tom'],
    ['/slo note action: add a pooler owner=me and Tom due=Friday', '@Mia|Tom'],
    ['/slo note action: add a pooler owner="trust and safety team"', 'trust and safety team'],
    ['action: add a pooler, Tom and Tom', 'Tom'],
    ['action: add retries, timeouts and alerts, Tom', 'Tom'],
    ['action: go through it with Ana and Tom', ''],
    ['action: add probes, Redis and Kafka', ''],
  ])('“%s” is for %s', async (message, expected) => {
    const team = await withOutage(message)
    expect((await team.owners()).map((owners) => owners.join('|'))).toEqual([expected])
  })

  test('in a list, each keeps its own', async () => {
    const team = await withOutage('actions: Priya adds a probe, Ana and Tom write the runbook')
    expect(await team.owners()).toEqual([['Priya'], ['Ana', 'Tom']])
  })

  test('with three names gets no owner, keeps them all, and says why', async () => {
    const team = await withOutage()
    const added = await team.tell('action: add a pooler, Ana, Tom and Priya, by Friday')

    expect(added.text).toContain('two owners at most')
    expect(added.answer.lines).toMatchObject([{ text: 'add a pooler (Ana, Tom and Priya)', due: '2027-05-07' }])
    expect(await team.owners()).toEqual([[]])
  })

  test("from a pasted postmortem has its column's owners, and three don't stop the rest", async () => {
    const rows = [`| Add a pooler | ${BEN}, ${KAI} |`, `| Add a probe | ${BEN}, ${KAI}, Tom |`]
    const timeline = ['## Timeline', '- 10:00 portal went down', '- 10:10 rolled back', '- 10:20 recovered']
    const parts = ['# Postmortem', ...timeline, '## Root cause', 'The pool ran dry.', '## Action items']
    const team = await withOutage([...parts, '| Action | Owner |', '|---|---|', ...rows].join('\n'))

    expect((await team.tell('/slo actions')).answer.actions).toMatchObject([
      { text: 'Add a pooler', owners: ['@Ben', '@Kai'] },
      { text: 'Add a probe (@Ben, @Kai and Tom)' },
    ])
  })
})

describe('a change', () => {
  const SHARED = 'action: write the runbook, Ana and Tom, by Friday'

  test.each([
    ['assign action 1 to ines', 'ines'],
    ['assign action 1 to Ines and Tom', 'Ines|Tom'],
    [`/slo action assign 1 ${BEN}, ${KAI}`, '@Ben|@Kai'],
    ['/slo action assign runbook Ines and Priya', 'Ines|Priya'],
    ["reassign all of Tom's actions to Priya", 'Ana|Priya'],
  ])('“%s” leaves it with %s', async (message, expected) => {
    const team = await withOutage(SHARED, message)
    expect(await team.owners()).toEqual([expected.split('|')])
  })

  test.each([
    ['Priya is taking the runbook instead', 'Priya'],
    ['Ana and Priya are taking the runbook', 'Ana|Priya'],
    ['owner is ines and me', 'Ines|@Mia'],
    ['Ana left, reassign her actions to Priya', 'Priya|Tom'],
  ])('“%s” asks, and then leaves it with %s', { tags: 'guessing' }, async (message, expected) => {
    const team = await withOutage(SHARED)
    await team.press(await team.tell(message), 'Yes')
    expect(await team.owners()).toEqual([expected.split('|')])
  })

  test('names whoever no longer has it, and Undo brings both back', async () => {
    const team = await withOutage(SHARED)
    const changed = await team.tell('assign action 1 to Ana')
    expect(changed.text).toContain('no longer with Tom')

    await team.press(changed, 'Undo')
    expect(await team.owners()).toEqual([['Ana', 'Tom']])
  })

  test('to three owners changes nothing', async () => {
    const team = await withOutage(SHARED)
    expect((await team.tell('/slo action assign 1 Ines, Priya and Tom')).text).toContain('two owners at most')
    expect(await team.owners()).toEqual([['Ana', 'Tom']])
  })

  test('of the second owner is in the audit log', async () => {
    const team = await withOutage(SHARED, 'assign action 1 to Ana and Ines')
    expect((await team.tell('/slo audit')).text).toContain('changed the owner of #1, action 1')
  })
})

describe('an action of two', () => {
  const SHARED = `action: add a pooler, ${BEN} and ${KAI}, by Friday`

  test.each(['Ben', 'Kai', KAI, 'Kai and Tom'])('is in the list of %s', async (owner) => {
    const team = await withOutage(SHARED, 'action: add a probe, Ana')
    const { answer } = await team.tell(`/slo actions owner="${owner}"`)
    expect(answer.actions).toMatchObject([{ owner: '@Ben', owners: ['@Ben', '@Kai'] }])
  })

  test("has both in the export and in the tracker's link", async () => {
    const team = await withOutage(SHARED, '/slo tracker https://github.com/acme/portal')

    expect((await team.tell('/slo actions csv')).text).toContain('add a pooler,Ben and Kai,')
    expect(JSON.stringify((await team.tell('/slo actions tickets')).reply)).toMatch(/Owners%3A(\+|%20)Ben\1and\1Kai/)
  })

  test("stays the other's if one deletes their data, also after an Undo", async () => {
    const team = await withOutage(SHARED)
    const postponed = await team.tell('/slo action postpone pooler a week')
    const deleted = await team.say('/nines privacy delete', { person: 'ben', name: 'Ben' })
    expect(deleted.text).not.toContain('no owner')
    await team.press(postponed, 'Undo')

    expect(await team.owners()).toEqual([['@Kai']])
  })
})
