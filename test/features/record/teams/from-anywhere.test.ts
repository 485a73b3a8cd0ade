// A company fights an outage in #incidents, reviews it in #reviews and asks about it in #leads. Who may change what, and who hears of it.

import { sql } from 'kysely'
import { describe, expect, test } from 'vitest'
import { openCompany } from '../../../support/company.ts'
import { GUEST, type Team } from '../../../support/team.ts'

const BEN = { person: 'ben', name: 'Ben' }
const LEADS = { place: 'leads', ...BEN }
const REVIEWS = { place: 'reviews' }
const SEARCH = { place: 'search' }
const SECURITY = { place: 'x-security', ...BEN }
const DIRECT = { place: 'x-ben', direct: true, ...BEN }

/** Checkout's team is in #team and has logged #1. */
const withOutage = (sharing = ''): Promise<Team> =>
  openCompany({
    teams: { team: [`checkout 99.9 30d ${sharing}`], search: ['search 99.9 30d'] },
    history: [['/slo log checkout 14:00-14:30']],
  })

const secondsOf = async ({ say }: Team, name = 'checkout'): Promise<number[]> =>
  (await say(`/slo incidents ${name}`)).answer.incidents.map(({ seconds }: { seconds: number }) => seconds)

const lastPost = ({ posts }: Team): Team['posts'][number] => posts.at(-1) as Team['posts'][number]

describe('the team is told', () => {
  test.each([LEADS, SECURITY, DIRECT])(
    'who has shortened its outage in $place, and can take that back',
    async (who) => {
      const team = await withOutage()
      await team.say('/slo edit 1 end=14:01', who)

      expect(team.posts).toMatchObject([{ place: 'team', text: expect.stringMatching(/^@Ben.*Corrected #1/) }])
      expect(lastPost(team).text).not.toContain(who.place)
      await team.press(lastPost(team), 'Undo')
      expect(await secondsOf(team)).toEqual([1800])
    },
  )

  test('nothing of what it does itself', async () => {
    const team = await withOutage()
    await team.say('/slo edit 1 end=14:01')
    expect(team.posts).toEqual([])
  })

  test("of a removal, and its Undo works although a private channel's lines went too", async () => {
    const team = await withOutage()
    await team.say('/slo note #1 cause: the zebra key', SECURITY)
    await team.say('/slo remove 1', SECURITY)

    const undone = await team.press(lastPost(team), 'Undo')

    expect(await secondsOf(team)).toEqual([1800])
    expect(JSON.stringify([team.posts, undone.reply])).not.toContain('zebra')
  })

  test('of an outage that is logged from a direct chat without its note, and can remove it', async () => {
    const team = await withOutage()
    await team.say('/slo tell name=checkout when=10:00-11:00 share=40%', DIRECT)
    await team.say('/slo log checkout 10:00-11:00 50% the zebra key', DIRECT)
    expect(team.posts).toMatchObject([{ text: expect.stringContaining('Logged #2') }])

    const undone = await team.press(lastPost(team), 'Undo')

    expect(JSON.stringify([team.posts, undone.reply])).not.toMatch(/zebra|40%/)
    expect(await secondsOf(team)).toEqual([1800])
  })

  test('of an import from another channel', async () => {
    const team = await withOutage()
    const csv = (await team.say('/slo export csv', LEADS)).answer.text
      .replace('14:30', '14:05')
      .replace(',1800,', ',300,')
    const asked = await team.send({ command: '/slo import', files: [{ name: 'incidents.csv', text: csv }] }, LEADS)
    await team.press(asked, 'Import', LEADS)

    expect(await secondsOf(team)).toEqual([300])
    await team.press(lastPost(team), 'Undo')
    expect(await secondsOf(team)).toEqual([1800])
  })

  test('who has dropped its action, wherever that was written', async () => {
    const team = await withOutage()
    await team.say('/slo note #1 action: add fencing', REVIEWS)
    await team.say('/slo action remove fencing', LEADS)

    expect(team.posts).toMatchObject([
      { place: 'team', text: expect.stringMatching(/^@Ben.*Dropped #1, action 1.*add fencing/) },
    ])
    await team.press(lastPost(team), 'Undo')
    expect((await team.say('/slo actions')).text).toContain('add fencing')
  })

  test("the same without another channel's words if guests read along", async () => {
    const team = await withOutage()
    Object.assign(team.poster, { hasGuests: async () => true })
    await team.say('/slo note #1 action: add fencing', REVIEWS)
    await team.say('/slo action remove fencing', LEADS)

    expect(lastPost(team).text).toMatch(/Dropped #1, action 1\.\s*$/)
  })

  test("nothing of a private channel's action", async () => {
    const team = await withOutage()
    await team.say('/slo note #1 action: add fencing', SECURITY)
    expect((await team.say('/slo action remove fencing', SECURITY)).text).toContain('Dropped')
    expect(team.posts).toEqual([])
  })
})

describe('what stays with the team', () => {
  test.each(['exclude 1 a drill', 'edit 1 planned=yes', 'edit 1 phase=14:00-14:10 planned=yes'])(
    '/slo %s',
    async (words) => {
      const team = await withOutage()
      expect((await team.say(`/slo ${words}`, LEADS)).answer.code).toBe('not-here')
    },
  )

  test("anybody may say that a report was no outage, and a private channel's reason stays there", async () => {
    const team = await withOutage()
    await team.say('/slo tell name=checkout when=10:00-10:05 share=100%', { place: 'incidents' })
    expect((await team.say('/slo exclude 2 the zebra drill', SECURITY)).answer.type).toBe('decision')

    for (const command of ['/slo checkout', '/slo audit', '/slo report'])
      expect(JSON.stringify([team.posts, (await team.say(command)).reply])).not.toContain('zebra')
    expect((await team.say('/slo audit 2', SECURITY)).text).toContain('zebra')
  })

  test.each([
    'edit 1 end=14:01',
    'action #1 remove 1',
    'line #1 action 1: add no fence at all',
    'edit 1 title="Nothing"',
  ])('an SLO that is only shared takes no /slo %s from outside', async (words) => {
    const team = await withOutage('shared')
    await team.say('/slo note #1 action: add fencing')
    expect((await team.say(`/slo ${words}`, LEADS)).answer.code).toBe('not-here')
  })

  test("a logged incident can't be moved to where its team couldn't fetch it back", async () => {
    const team = await withOutage()
    await team.say('/slo set vault 99.9 30d', SECURITY)
    expect((await team.say('/slo edit 1 move=vault', SECURITY)).answer.code).toBe('not-here')
    expect((await team.say('/slo edit 1 move=search', LEADS)).answer.id).toBe(1)
    expect(team.posts.map(({ place }) => place).sort()).toEqual(['search', 'team'])
  })
})

describe('in a closed place', () => {
  test("a change to the workspace's line or note says who reads it, and a new line doesn't", async () => {
    const team = await withOutage()
    await team.say('/slo note #1 cause: a full disk')
    await team.say('/slo edit 1 note=failover')

    const agreed = async (line: string) => (await team.press(await team.say(line, SECURITY), 'Yes')).text
    expect(await agreed('/slo line #1 cause 1: a leaked key')).toContain('Other channels can read')
    expect(await agreed('/slo edit 1 note=breach')).toMatch(/Other channels can see.* note\./)
    expect((await team.say('/slo note #1 fix: a new key', SECURITY)).text).not.toContain('Other channels')
  })

  test('a new title stays there, until a later one replaces it for everybody', async () => {
    const team = await withOutage()
    const reviewIn = async (who: object): Promise<string> => (await team.say('/slo review 1', who)).text
    await team.say('/slo edit 1 title="First"')
    expect((await team.say('/slo edit 1 title="Zebra"', SECURITY)).text).toContain("Other channels don't see that")
    expect([await reviewIn(LEADS), await reviewIn(SECURITY)]).toMatchObject([
      expect.stringMatching(/^First/),
      expect.stringMatching(/^Zebra/),
    ])

    await team.say('/slo edit 1 title="Last"', REVIEWS)
    for (const who of [{}, SECURITY]) expect(await reviewIn(who)).toMatch(/^Last/)
  })

  test("a join never folds its note into the workspace's", async () => {
    const team = await withOutage()
    await team.say('/slo edit 1 note=failover')
    await team.say('/slo log checkout 15:00-15:10 the zebra key', SECURITY)

    const refused = await team.say('/slo join 1, 2', SECURITY)
    await team.say('/slo join 1, 2', LEADS)

    expect(refused.answer.type).toBe('refusal')
    expect(await secondsOf(team)).toEqual([2400])
    expect(JSON.stringify((await team.say('/slo review 1')).reply)).not.toContain('zebra')
  })

  test("a join doesn't give one open channel's note to another, which may have guests", async () => {
    const team = await withOutage()
    await team.say('/slo edit 1 note=failover')
    await team.say('/slo log checkout 15:00-15:10 the zebra key', LEADS)
    await team.say('/slo join 1, 2')

    expect(JSON.stringify((await team.say('/slo incidents', GUEST)).reply)).not.toContain('zebra')
  })
})

describe('numbers', () => {
  test("another team's opens anywhere, also after a join", async () => {
    const team = await withOutage()
    await team.say('/slo log checkout 15:00-15:10')
    expect((await team.say('/slo review 2', SEARCH)).text).toContain('#2 on checkout')
    await team.say('/slo join 1, 2')
    expect((await team.say('/slo review 2', SEARCH)).text).toContain('#1 on checkout')
  })

  test("an old one that fits several is this channel's, even once it's gone, and elsewhere gets a question", async () => {
    const team = await withOutage()
    await team.say('/slo log search 15:00-15:10', SEARCH)
    const store = await team.parts.store()
    await store.use((db) => ({ run: () => sql`update review_incidents set number = 1`.execute(db) })).run()

    expect(
      (await team.press(await team.say('/slo review 1', LEADS), '#1 on search, 10 minutes, today 15:00 UTC')).text,
    ).toContain('#1 on search')
    expect((await team.say('/slo remove 1', SEARCH)).text).toContain('Removed #1 on search')
    expect((await team.say('/slo remove 1', SEARCH)).answer.code).toBe('no-incident')
  })

  test.each([
    'remove last',
    'remove today',
    'edit end=14:01',
    'edit severity=SEV3',
    'note cause: a printer',
    'action done 1',
    'end',
  ])("/slo %s asks before it changes another team's incident", async (words) => {
    const team = await withOutage()
    await team.say('/slo log checkout since 16:00')
    await team.say('/slo remove 1')
    await team.say('/slo note #2 action: add fencing')

    const asked = await team.say(`/slo ${words}`, { place: 'random' })

    expect(asked.answer.code).toMatch(/^which/)
    expect(asked.buttons).not.toEqual([])
  })

  test("an action's words find it from anywhere", async () => {
    const team = await withOutage()
    await team.say('/slo note #1 action: add fencing')
    expect((await team.say('/slo line line=fencing owner=Sam', LEADS)).answer.lines).toMatchObject([{ owner: 'Sam' }])
  })

  test("a thread's line may be about none of the teams' incidents", async () => {
    const team = await withOutage()
    const asked = await team.say('/slo note cause: a paper jam', { place: 'random', thread: 'T' })
    expect((await team.press(asked, 'None of these')).text).toContain('Added cause 1')
    expect((await team.say('/slo review 1')).text).not.toContain('paper jam')
  })
})

describe('every public channel without SLOs gets the same', () => {
  test.each(['actions', 'actions csv', 'incidents', 'report', 'export csv', 'audit', 'audit 1', 'audit checkout'])(
    '/slo %s',
    async (words) => {
      const team = await withOutage()
      await team.say('/slo note #1 action: add fencing, Ben, by Friday', REVIEWS)
      await team.say('/slo action postpone fencing a week', REVIEWS)
      await team.press(await team.say('/slo note action: book a room', { ...REVIEWS, thread: 'T' }), 'None of these')
      await team.say('/slo tell service=printer when=09:00-09:10', REVIEWS)
      await team.say('/slo note #1 action: rotate the zebra key', SECURITY)

      const [one, other] = [
        await team.say(`/slo ${words}`, REVIEWS),
        await team.say(`/slo ${words}`, { place: 'leads' }),
      ]

      expect(one.answer.type).not.toBe('refusal')
      expect(other.answer).toEqual(one.answer)
      expect(JSON.stringify(other.reply)).not.toContain('zebra')
    },
  )
})

describe('the audit log', () => {
  test('tells the leads who has decided what, and a guest nothing', async () => {
    const team = await withOutage()
    await team.say('/slo override checkout 2h the quokka hotfix')
    await team.say('/slo policy min=10')

    expect((await team.say('/slo audit', REVIEWS)).text).toMatch(/set the policy of #team.*Mia.*quokka/s)
    expect((await team.say('/slo audit', { ...LEADS, ...GUEST })).answer.entries).toEqual([])
  })

  test("has the workspace's policy", async () => {
    const team = await withOutage()
    const admin = { ...LEADS, manager: true }
    const set = await team.say('/slo policy min=10 teams=all', admin)
    if (set.buttons.some(({ label }) => label === 'Yes')) await team.press(set, 'Yes', admin)

    expect((await team.say('/slo audit', REVIEWS)).text).toContain("workspace's policy")
  })

  test("has nothing of a private SLO in an open channel, and admits a closed team's", async () => {
    const team = await withOutage('private')
    await team.say('/slo set vault 99.9 30d open', SECURITY)

    const { text } = await team.say('/slo audit', LEADS)

    expect(text).not.toMatch(/checkout|#1|x-security/)
    expect(text).toContain("Who changed vault stays in the SLO's own channel")
  })
})

test("a closed public channel's actions aren't taken for none, and only members learn its name", async () => {
  const team = await withOutage()
  await team.say('/slo share off', REVIEWS)
  await team.say('/slo note #1 action: add fencing', REVIEWS)

  expect((await team.say('/slo actions')).text).toMatch(/I can see no open actions.*#reviews/s)
  expect((await team.say('/slo actions', GUEST)).text).toMatch(/I can see no open actions.*in another channel/s)
})
