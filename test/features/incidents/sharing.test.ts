// Opening and closing a channel, its notices, and sharing one review from a closed place.

import { describe, expect, test } from 'vitest'
import type { Db } from '../../../src/store/table.ts'
import { openCompany } from '../../support/company.ts'
import { GUEST } from '../../support/team.ts'

const SECURITY = { place: 'x-security' }
const LEADS = { place: 'leads' }

async function withCause(where = SECURITY) {
  const team = await openCompany()
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo log checkout today 14:00-14:10')
  await team.say('/slo note #1 cause: the zebra certificate', where)
  const read = async () => (await team.say('/slo review 1', LEADS)).text
  return { ...team, read }
}

describe('/slo share', () => {
  test('off closes a public channel at once, says what that means for its SLOs, and can be undone', async () => {
    const team = await withCause({ place: 'team' })
    expect((await team.say('/slo share')).answer).toEqual({ type: 'sharing', on: true })

    const closed = await team.say('/slo share off')
    expect(closed).toMatchObject({ to: 'place', answer: { on: false } })
    expect(closed.text).toMatch(/can't see checkout any more.*no longer count/)
    expect(await team.read()).not.toContain('zebra')

    await team.press(closed, 'Undo')
    expect(await team.read()).toContain('zebra')
  })

  test('reviews opens a private channel only after a Yes that says what the workspace gets', async () => {
    const team = await withCause()
    await team.say('/slo set vault 99.9 30d', SECURITY)
    await team.say('/slo set keys 99.9 30d private', SECURITY)
    const asked = await team.say('/slo share reviews', SECURITY)
    for (const words of [
      'uploads',
      'label values',
      'names and reasons',
      "channel's name",
      'see vault',
      'keys would stay',
    ])
      expect(asked.text).toContain(words)
    expect(await team.read()).not.toContain('zebra')

    expect((await team.press(asked, 'Yes', GUEST)).answer.code).toBe('not-yours')
    expect((await team.press(asked, 'Yes')).answer.on).toBe(true)
    expect(await team.read()).toContain('zebra')
  })

  test('a forward opens nothing', async () => {
    const team = await withCause()

    expect((await team.say('/slo share reviews', { ...SECURITY, forwarded: 'reviews' })).buttons).toEqual([])
  })

  test('a guest can only ask the members', async () => {
    const team = await withCause()
    const asked = await team.say('/slo share reviews', { ...SECURITY, ...GUEST })

    expect((await team.press(asked, 'Yes', GUEST)).text).toContain('Only a member')
    expect(await team.read()).not.toContain('zebra')
  })

  test('a Yes opens no channel that has turned private since, even before any event or sweep', async () => {
    const team = await withCause({ place: 'reviews' })
    await team.say('/slo share off', { place: 'reviews' })
    const asked = await team.say('/slo share reviews', { place: 'reviews' })
    team.states.set('reviews', 'private')
    expect((await team.press(asked, 'Yes')).answer.on).toBe(false)
    expect(await team.read()).not.toContain('zebra')
  })

  test.for(['Yes', 'Undo', 'Redo'])("a late %s doesn't open a channel that was public in between", async (label) => {
    const team = await withCause()
    let late = await team.say('/slo share reviews', SECURITY)
    if (label !== 'Yes') late = await team.press(late, 'Yes')
    if (label !== 'Yes')
      late = await (label === 'Undo' ? team.say('/slo share off', SECURITY) : team.press(late, 'Undo'))
    await team.turn(SECURITY.place, 'public')
    await team.turn(SECURITY.place, 'private')
    expect((await team.press(late, label)).answer.type).toBe('refusal')
    expect(await team.read()).not.toContain('zebra')
  })

  test('an event closes a channel although a sweep has begun since', async () => {
    const team = await withCause({ place: 'reviews' })
    const { now } = team.askerOf({})
    await team.wait(4)
    await team.bot.notePlace?.({ workspace: 'acme', place: 'reviews' }, { name: '', visibility: 'private' }, now)
    expect(await team.read()).not.toContain('zebra')
  })

  test.for([
    ['missing', /can't see this channel/],
    ['silent', /can't tell yet/],
  ] as const)("a channel that's %s says so, and can't be opened", async ([state, words]) => {
    const team = await openCompany()
    team.states.set('team', state)
    for (const line of ['/slo share', '/slo share reviews']) {
      const { text, buttons } = await team.say(line)
      expect(text).toMatch(words)
      expect(buttons.map(({ label }) => label).join()).not.toMatch(/Yes|Open/)
    }
  })

  test('teams says what to do instead', async () => {
    const team = await openCompany()
    expect((await team.say('/slo share teams')).text).toContain('every team can read its reviews already')
    expect((await team.say('/slo share with the teams', SECURITY)).text).toContain('Share with the workspace')
  })
})

describe('/slo set … private', () => {
  test('says that the words of an open channel stay readable, and its button closes that', async () => {
    const team = await openCompany()
    await team.say('/slo set checkout 99.9 30d')
    await team.say('/slo log checkout today 14:00-14:10')
    await team.say('/slo note #1 action: renew the zebra key')
    const listed = async () => (await team.say('/slo actions teams=all', LEADS)).text
    const saved = await team.say('/slo set checkout 99.9 private')

    expect(saved.text).toContain('still open, so every member can read its actions')
    expect(await listed()).toContain('zebra')
    await team.press(saved, 'Close this channel')
    expect(await listed()).not.toContain('zebra')
  })

  test("doesn't say that in a closed channel", async () => {
    const { text, buttons } = await (await openCompany()).say('/slo set vault 99.9 30d private', SECURITY)

    expect(`${text} ${buttons.map(({ label }) => label)}`).not.toMatch(/still open|Close/)
  })
})

describe('notices', () => {
  async function upgraded() {
    const team = await openCompany()
    const places = ['team', 'search', 'x-security', 'reviews', 'quiet']
    for (const place of places)
      await team.say(place === 'reviews' ? '/slo' : `/slo set api-${place} 99.9 30d`, { place })
    const rows = places.map((place) => ({ workspace: 'acme', place, state: 'upgraded', answersGuests: 0 }) as const)
    const migration = (db: Db) => ({
      async run() {
        await db.insertInto('sharing').values(rows).execute()
        await db.updateTable('places').set({ visibility: 'unknown', checkedAt: 0 }).execute()
        await db.updateTable('places').set({ owedNotice: 'upgrade' }).where('place', '<>', 'reviews').execute()
      },
    })
    await (await team.parts.store()).use(migration).run()
    await team.say('/slo share off', { place: 'quiet' })
    const told = () => team.posts.filter(({ answer }) => answer.type === 'sharing')
    return { ...team, told }
  }

  test('after the upgrade, each public channel with SLOs that has made no choice gets one, whose button opens it', async () => {
    const team = await upgraded()
    team.states.set('search', 'silent')
    await team.wait(4)
    expect(team.told().map(({ place }) => place)).toEqual(['team'])
    team.states.delete('search')
    await team.wait(4)
    await team.wait(4)
    expect(team.told().map(({ place }) => place)).toEqual(['team', 'search'])

    const asked = await team.press(team.told()[0] as never, 'Open this channel')
    expect((await team.press(asked, 'Yes')).answer.on).toBe(true)
  })

  test("an admin opens all that the upgrade has left closed, but none that's private or has said off", async () => {
    const team = await upgraded()
    const admin = { ...LEADS, manager: true }
    expect((await team.say('/slo share all', LEADS)).answer.code).toBe('not-yours')
    const asked = await team.say('/slo share all', admin)
    expect(asked.text).toContain('open #reviews, #search and #team?')
    expect((await team.press(asked, 'Yes', { manager: false })).answer.code).toBe('not-yours')
    await team.press(asked, 'Yes')

    for (const [place, on] of Object.entries({ team: true, reviews: true, quiet: false, 'x-security': false }))
      expect((await team.say('/slo share', { place })).answer.on).toBe(on)
    await team.wait(1)
    expect(
      team
        .told()
        .map(({ place, answer }) => `${place} ${answer.on}`)
        .sort(),
    ).toEqual(['search true', 'team true'])
  })

  test('a team whose SLOs have closed with its channel is told once, also if the platform is busy at first', async () => {
    const team = await withCause({ place: 'reviews' })
    await team.wait(1)
    const { post } = team.poster
    team.poster.post = async () => ({ outcome: 'later', seconds: 1 })
    for (const place of ['team', 'reviews']) team.states.set(place, 'private')
    await team.wait(4)
    team.poster.post = post
    await Promise.all([team.wait(1), team.wait(1)])
    await team.wait(4)
    expect(team.posts.filter(({ answer }) => answer.type === 'sharing')).toMatchObject([
      { place: 'team', text: expect.stringContaining("can't see checkout") },
    ])
  })
})

describe('Share with the workspace', () => {
  const SHARE = 'Share with the workspace'
  const THREAD = { place: 'vault-thread', channel: 'reviews', isPrivateThread: true }

  test.for([SECURITY, { place: 'dm', direct: true }, THREAD])(
    'gives the lines so far and their corrections, from %j',
    async (where) => {
      const team = await withCause(where)
      const asked = await team.press(await team.say('/slo review 1', where), SHARE)
      expect(await team.read()).not.toContain('zebra')
      await team.press(asked, 'Yes')
      expect(await team.read()).toContain('zebra')

      await team.say('/slo note #1 fix: the walrus restart', where)
      await team.press(await team.say('/slo line incident=1 line=cause text="the okapi certificate"', where), 'Yes')
      expect(await team.read()).toContain('okapi')
      expect(await team.read()).not.toContain('walrus')
    },
  )

  test("gives an incident's note too, and Undo takes it back", async () => {
    const team = await withCause()
    await team.say('/slo log checkout today 15:00-15:10 note="the lemur key leaked"', SECURITY)
    const read = async () => JSON.stringify((await team.say('/slo review 2', LEADS)).reply)
    expect(await read()).not.toContain('lemur')
    const shared = await team.press(await team.press(await team.say('/slo review 2', SECURITY), SHARE), 'Yes')
    expect(await read()).toContain('lemur')
    expect((await team.press(shared, 'Undo')).text).toContain('stopped sharing')
    expect(await read()).not.toContain('lemur')
  })

  test('says why nobody could open a review on a private SLO, and works once that is shared', async () => {
    const team = await openCompany()
    await team.say('/slo set vault 99.9 30d', SECURITY)
    await team.say('/slo log vault today 14:00-14:10', SECURITY)
    await team.say('/slo note #1 cause: the zebra certificate', SECURITY)
    const card = await team.say('/slo review 1', SECURITY)
    const refused = await team.press(card, SHARE)
    expect(refused.text).toContain('because vault is private')
    await team.press(refused, "Share the SLO's figures")
    await team.press(await team.press(card, SHARE), 'Yes')
    expect((await team.say('/slo review 1', LEADS)).text).toContain('zebra')
  })

  test("isn't a guest's to press, and isn't offered in an open channel", async () => {
    const team = await withCause()
    expect((await team.press(await team.say('/slo review 1', SECURITY), SHARE, GUEST)).answer.code).toBe('not-yours')
    await team.say('/slo note #1 fix: a restart')
    expect((await team.say('/slo review 1')).buttons.map(({ label }) => label)).not.toContain(SHARE)
  })

  test("a guest's Redo doesn't share a line again", async () => {
    const team = await withCause({ place: 'team' })
    await team.say('/slo note #1 fix: the lemur key', SECURITY)
    const shared = await team.press(await team.press(await team.say('/slo review 1', SECURITY), SHARE), 'Yes')
    await team.press(await team.press(shared, 'Undo'), 'Redo', GUEST)
    expect(await team.read()).not.toContain('lemur')
  })

  test("a guest's Redo doesn't share a note again", async () => {
    const team = await openCompany()
    for (const line of ['/slo set vault 99.9 30d shared', '/slo log vault today 14:00-14:10 note="the lemur key"'])
      await team.say(line, SECURITY)
    const shared = await team.press(await team.press(await team.say('/slo review 1', SECURITY), SHARE), 'Yes')
    await team.press(await team.press(shared, 'Undo'), 'Redo', GUEST)
    expect((await team.say('/slo review 1', LEADS)).text).not.toContain('lemur')
  })

  test('gives one version of a postmortem, which stays until the next one is shared', async () => {
    const team = await withCause()
    const write = (words: string) => team.say(`/slo write postmortem incident=1 text="${words}"`, SECURITY)
    const read = async () => (await team.say('/slo postmortem 1', LEADS)).answer.markdown
    await team.press(await team.press(await write('The ibis version'), SHARE), 'Yes')
    const later = await write('The heron version')
    expect(await read()).toContain('ibis')
    expect(await team.read()).not.toContain('zebra')

    await team.press(await team.press(later, SHARE), 'Yes')
    expect(await read()).toContain('heron')
    expect((await team.say('/slo postmortems', SECURITY)).answer.postmortems).toHaveLength(1)
  })
})
