// A team's own terms, defined in chat.

import { beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { Asker } from '../../../src/core/asker.ts'
import { formOf } from '../../../src/core/reply.ts'
import { storedTerms } from '../../../src/features/concepts/team/queries.ts'
import { placeStates } from '../../../src/store/queries/place-states.ts'
import { asker, openBot } from '../../support/world.ts'
import { labelsOf, openQuizWorld, type QuizWorld } from '../quiz/world.ts'

const FOO = 'FOO means our order service'
const BOB = { person: 'U2', name: 'Bob' }
let world: QuizWorld
let here: Partial<Asker>
let count = 0
beforeAll(async () => {
  world = await openQuizWorld()
})
beforeEach(async () => {
  here = { workspace: `W${++count}`, conversation: { id: 'T' }, names: async () => new Map([['U1', 'Ada']]) }
  await (await world.parts.store()).use(placeStates).note(asker(here), { visibility: 'public', name: 'team' }, 0)
})
const say = (line: string, who: Partial<Asker> = {}) => world.say(line, { ...here, ...who })
const stored = async (): Promise<string[]> =>
  (await (await world.parts.store()).use(storedTerms).ofWorkspace(`W${count}`)).map(
    ({ title, text }) => `${title}: ${text}`,
  )

describe('a sentence', () => {
  test.each([
    [FOO, 'FOO: our order service'],
    ['fyi, ORR stands for operational readiness review', 'ORR: operational readiness review'],
    ['remember: blue button means the page that drains a region', 'blue button: the page that drains a region'],
    ['remember that tier 1 means we page at night', 'tier 1: we page at night'],
    ['gandalf means our login proxy', 'gandalf: our login proxy'],
    ['DBX means our database with password=hunter2secret99', 'DBX: our database with password=<masked-secret>'],
  ])('defines a term: %s', async (line, saved) => {
    await say(line)
    expect(await stored()).toEqual([saved])
  })

  test('adds a second meaning to the first', async () => {
    await say('AD means Active Directory')
    await say('AD also means application delivery')
    expect(await stored()).toEqual(['AD: Active Directory, or application delivery'])
  })

  test.each([', and ', ' and ', '. ', '\n'])(
    'with two terms parted by %j saves neither as a part of the other',
    async (between) => {
      const asked = await say(`PDX means parcel dispatch exchange${between}TLR means tariff ledger reconciler`)
      expect(labelsOf(asked.reply)).toEqual(['PDX', 'TLR'])
      expect(await stored()).toEqual([])
    },
  )

  test.each([
    "that means we're over budget",
    'THAT MEANS our budget',
    'remember that means our budget',
    'so this means a freeze',
    'which means the SLO is missed',
    'it means our order service',
    'I guess that means the end',
    '99.9 means 43 minutes a month',
    '47 minutes means our budget is gone',
    'three nines means 43 minutes',
    'downtime means we lose money',
    'failover means data loss',
    'another outage means our SLO is missed',
    'FOO means our order service?',
    'FOO means what',
    'what FOO means is unclear',
    'by all means try it',
    'no means no',
    'SLO means 99.9 here',
    '> FOO means our order service',
  ])('is no definition: %s', async (line) => {
    expect((await say(line)).reply.answer.type).not.toBe('team-term')
    expect(await stored()).toEqual([])
  })

  test.each([
    'blue button means the page that drains a region',
    'CLBO means we crashed',
    'CLBO means the pod crashed',
    `/concept ${FOO}`,
    `/nines ${FOO}`,
  ])('is offered in private, and saved by a press: %s', { tags: 'guessing' }, async (line) => {
    const { reply, to } = await say(line)
    expect([to, await stored()]).toEqual(['asker', []])
    await world.press(reply, 'Save it', here)
    expect(await stored()).toHaveLength(1)
  })
})

describe('a term', () => {
  test.each(['/concept zorblax', 'what is zorblax?'])(
    'is defined from the answer to %s',
    { tags: 'guessing' },
    async (line) => {
      const opened = await world.press((await say(line)).reply, 'Define it', here)
      const fill = (meaning: string) =>
        world.bot.answer({ fill: formOf(opened.reply)?.submit ?? '', values: { meaning } }, asker(here))
      for (const bad of [' ', 'x'.repeat(401)]) expect((await fill(bad)).wrong?.field).toBe('meaning')
      expect(await stored()).toEqual([])
      await fill('our billing cron')
      expect((await say(line, BOB)).text).toMatch(/zorblax: our billing cron\s+Defined by Ada/)
    },
  )

  test.each([
    'foo',
    'what does FOO mean?',
    'what is FOO again?',
    '/concept fooo',
    'what do we call the order service?',
    '/concept foo vs quorum',
    '/nines explain FOO lost its quorum',
    '/concept foo copy',
  ])('is found by %s, in its workspace alone', { tags: 'guessing' }, async (line) => {
    await say(line)
    await say(FOO)
    expect((await say(line, { ...BOB, place: 'C2' })).text).toContain('our order service')
    expect((await say(line, { workspace: 'other' })).text).not.toContain('our order service')
  })

  test('is no answer to a question about its state', async () => {
    await say(FOO)
    const { text } = await say('is FOO down?')
    expect(text).toMatch(/I can't|I don't know/)
    expect(text).not.toContain('our order service')
  })

  test('is listed, completed, and known after a restart', { tags: 'guessing' }, async () => {
    await say(FOO)
    const bot = await openBot({ store: world.parts.store })
    expect((await bot.answer({ say: 'our terms' }, asker(here))).reply.answer).toMatchObject({ names: ['FOO'] })
    const [first] = bot.suggest({ command: 'concept', form: 'show' }, 'term', 'fo', asker(here))
    expect((await say(`/concept ${first?.value}`)).text).toContain('our order service')
  })

  test('is changed and removed by its author or a manager only', async () => {
    const { reply } = await say(FOO)
    for (const line of ['FOO means our cat', 'forget FOO'])
      expect((await say(line, BOB)).text).toContain('Ada defined FOO')
    for (const label of labelsOf(reply))
      expect((await world.press(reply, label, { ...here, ...BOB })).reply.answer).toMatchObject({ code: 'not-yours' })
    expect((await say('FOO means our shop')).text).toContain('replaces “our order service”')
    const removed = await say('forget FOO', { ...BOB, manager: true })
    expect((await say('/concept FOO')).text).not.toContain('our shop')
    await world.press(removed.reply, 'Undo', here)
    expect(await stored()).toEqual(['FOO: our shop'])
  })

  test('hides no entry, command or SLO of the same name', { tags: 'guessing' }, async () => {
    await world.press((await say('CAP means our corrective action plan')).reply, 'Save it', here)
    for (const line of ['what is CAP?', '/concept cap'])
      expect((await say(line)).text).toMatch(/corrective action plan.*CAP theorem/s)
    for (const line of ['remember: help means our desk', FOO, '/slo set foo 99.9 30d', 'forget FOO']) await say(line)
    expect((await say('help')).reply.answer.type).toBe('help')
    expect(await stored()).toHaveLength(3)
  })

  test('loses its author with their data', async () => {
    await say(FOO)
    await say('/quiz privacy delete')
    expect((await say('/concept foo', BOB)).text).toContain('Defined by somebody on your team')
  })

  test('is refused once there are 200, which can still be changed', async () => {
    for (let at = 0; at <= 200; at++) await say(`SVC${at} means our service`)
    expect(await stored()).toHaveLength(200)
    expect((await say('SVC0 means our first')).reply.answer).toMatchObject({ act: 'changed' })
  })
})
