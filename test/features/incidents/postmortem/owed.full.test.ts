// A postmortem is owed until it's published or waived, and its state stays true through every later change.

import { describe, expect, inject, test } from 'vitest'
import { openCompany } from '../../../support/company.ts'
import { hasPostgres } from '../../../support/postgres.ts'
import { copyOf, memberIn, openBotOn, query, said } from '../../../support/stored.ts'
import { GUEST, type Who } from '../../../support/team.ts'

const PAY: Who = { place: 'pay' }
const LEADS: Who = { place: 'leads' }
const REVIEWS: Who = { place: 'reviews', thread: 'R' }
const LEGAL: Who = { place: 'x-legal', thread: 'L' }
const TOLD = 'checkout was down for all users today from 14:00 to 14:30'
const VAGUE = 'search was slow today from 14:00 to 14:30'
const UNWRITTEN = { state: 'none-seen', owed: true }
const PUBLISHED = { state: 'published', owed: false }

/** The budget is 43.2 minutes, so a fifth of it is 8m38.4s. */
async function withOutagesOn(env: NodeJS.ProcessEnv, outages: readonly string[]) {
  const team = await openCompany({ env, teams: { pay: ['checkout 99.9 30d'], find: ['search 99.9 30d'] } })
  for (const outage of outages) await team.say(`/slo log checkout ${outage}`, PAY)
  const list = (who = LEADS) => team.say('/slo incidents missing=postmortem', who)
  return {
    ...team,
    list,
    async owed(who = LEADS): Promise<number[]> {
      const { incidents, unconfirmed = [] } = (await list(who)).answer
      return [...incidents, ...unconfirmed].map(({ id }) => id).sort()
    },
    state: async (number = 1, who = LEADS) =>
      (await team.say(`/slo review summary ${number}`, who)).answer.postmortem,
    publish: async (number = 1, who = REVIEWS) => team.press(await team.say(`/slo publish ${number}`, who), 'Yes'),
    paste: (text: string, who = REVIEWS) =>
      team.send({ say: `use this as the postmortem for #1:\n# ${text}\n\nDNS.` }, who),
    notices: (place = 'pay') =>
      team.posts.filter((each) => each.place === place && each.text.includes('another channel')),
  }
}

const withOutages = (...outages: readonly string[]) => withOutagesOn({}, outages)

describe("what's owed", () => {
  test("an empty list says whose it is, so that it's never taken for the company's", async () => {
    const company = await withOutages('14:00-14:30')
    await company.say('/slo set index 99.9', { place: 'find' })
    expect((await company.list({ place: 'find' })).text).toMatch(/^No postmortem is owed for index and search\./)

    await company.say('/slo waive 1 it was a drill', PAY)
    expect((await company.list()).text).toContain("This list leaves out other channels' private SLOs.")
  })

  test.each([
    ['14:00-14:09', true],
    ['14:00-14:08', false],
    ['14:00-14:36 24%', true],
    ['14:00-14:36 23.99%', false],
    ['14:00-14:01 severity=SEV0', true],
    ['14:00-14:01 severity=p2', true],
    ['14:00-14:01 severity=SEV3', false],
    ['14:00-15:00 planned=yes', false],
    ['14:00-15:00 planned=yes severity=SEV1', true],
    ['since 16:58', null],
  ])('for %s it is %s, in the list and in the review', async (outage, owed) => {
    const company = await withOutages(outage)

    expect((await company.state()).owed).toBe(owed)
    expect(await company.owed()).toEqual(owed === false ? [] : [1])
  })

  test('an excluded outage still owes one, until that is waived', async () => {
    const company = await withOutages('14:00-14:30')
    await company.say('/slo exclude 1 the CDN is outside our contract', PAY)

    expect((await company.list()).text).toMatch(/^1 postmortem is owed\..*of the budget if it counted/s)
    await company.say('/slo waive 1 their postmortem will do', PAY)
    expect((await company.list()).text).toMatch(/^No postmortem is owed\./)
  })

  test('an outage without an impact may be owed, until somebody gives the share', { tags: 'guessing' }, async () => {
    const company = await withOutages('13:00-13:30')
    await company.send({ say: VAGUE }, REVIEWS)

    expect((await company.list()).text).toMatch(
      /^1 postmortem is owed, and 1 more may be\..*#1 on checkout, 6 May: 69% of the budget.*#2 on search.*cost unknown, so it may be owed/s,
    )
    expect(await company.state(2)).toEqual({ state: 'none-seen', owed: null })
    await company.say('/slo confirm 2 10%', REVIEWS)
    expect(await company.owed()).toEqual([1])
  })

  test('the weekly post, the report and its file have it', async () => {
    const company = await withOutages('2027-05-02 14:00-14:30', '2027-05-03 14:00-14:30', '2027-05-04 14:00-14:30')
    await company.publish(1)
    await company.say('/slo waive 2 it was a drill', LEADS)
    await company.say('/slo weekly fri 09:00', LEADS)
    await company.wait(17 * 60)
    const report = await company.say('/slo report this month', LEADS)
    const weekly = company.posts.findLast(({ place }) => place === 'leads')

    expect(weekly?.text).toMatch(/1 postmortem is owed\.\s+\S? ?#3 on checkout, 4 May: 69%/)
    expect(report.text).toContain('1 postmortem is owed.')
    expect(report.answer.markdown).toMatch(
      /Postmortems.*Owed: #3.*Published: #1 on checkout.*Waived: #2 on checkout/s,
    )
    expect(report.answer.postmortems).toEqual([
      { incidents: [1], ...PUBLISHED },
      { incidents: [2], state: 'none-seen', owed: false, waived: true },
      { incidents: [3], ...UNWRITTEN },
    ])
  })
})

describe('a draft', () => {
  test('in a closed place changes no reply elsewhere, and none calls it missing', async () => {
    const company = await withOutages('14:00-14:30')
    const replies = async () => [await company.list(), await company.say('/slo review summary 1', LEADS)]
    const before = await replies()
    await company.paste('Privileged', LEGAL)
    const after = await replies()

    expect(after.map(({ text, answer }) => [text, answer])).toEqual(before.map(({ text, answer }) => [text, answer]))
    expect(after[0]?.text).toContain('I see no draft here.')
    expect(await company.state(1, LEGAL)).toEqual({ state: 'draft', owed: true })
  })

  test("in an open channel is every member's, but no guest's in another", async () => {
    const company = await withOutages('14:00-14:30')
    await company.paste('Quokkas')

    expect(await company.state()).toEqual({ state: 'draft', owed: true })
    expect(await company.state(1, { ...PAY, ...GUEST })).toEqual(UNWRITTEN)
    await company.turn('reviews', 'private')
    expect(await company.state()).toEqual(UNWRITTEN)
  })
})

describe('publishing', () => {
  test('logs the exact incidents, says why the others stay, and tells each team once', {
    tags: 'guessing',
  }, async () => {
    const company = await withOutages()
    await company.send({ say: TOLD }, REVIEWS)
    await company.send({ say: VAGUE }, REVIEWS)
    const earlier = ['pay', 'find'].map((place) => company.notices(place).length)
    const asked = await company.say('/slo publish 1', REVIEWS)
    expect(asked.text).toMatch(
      /also logs #1 on checkout \(30 minutes.*all users\)\. #2 on search stays unconfirmed, because its figures aren't exact/,
    )

    await company.press(asked, 'Yes')
    expect((await company.press(asked, 'Yes')).text).toContain('is published already')
    const { incidents, unconfirmed } = (await company.say('/slo incidents', LEADS)).answer
    expect([incidents, unconfirmed]).toMatchObject([[{ id: 1, postmortem: PUBLISHED }], [{ id: 2 }]])
    expect(['pay', 'find'].map((place, at) => company.notices(place).slice(earlier[at]))).toMatchObject([
      [{ text: expect.stringMatching(/Published the postmortem for #1 on checkout\.\nLogged #1/) }],
      [{ text: expect.stringMatching(/Published the postmortem for #2 on search\.$/m) }],
    ])
  })

  test('never logs a value that was only assumed, from whichever channel', async () => {
    const company = await withOutages()
    await company.send({ say: 'checkout was down today from 14:00 to 14:30' }, REVIEWS)
    const published = await company.publish(1, LEADS)
    expect(published.text).toContain('stays unconfirmed, because nobody has confirmed that it hit everybody.')

    expect((await company.press(published, 'Log it')).text).toContain('Logged #1')
  })

  test('nor once its thread has forgotten what was assumed', async () => {
    const company = await withOutages()
    await company.send({ say: 'checkout was down today from 14:00 to 14:30' }, REVIEWS)
    await company.wait(70 * 24 * 60)

    expect((await company.publish(1, LEADS)).text).toContain('#1 on checkout stays unconfirmed, because')
  })

  test.each(['today from 14:00 to 14:31', 'for 20 minutes today'])(
    'never logs what may be a second account of a logged outage: %s',
    { tags: 'guessing' },
    async (when) => {
      const company = await withOutages('14:00-14:30')
      await company.send({ say: `checkout was down for all users ${when}` }, REVIEWS)

      expect((await company.publish(2)).text).toContain('stays unconfirmed, because it may be the same outage as #1.')
    },
  )

  test('says which outage it means, if neither the line nor its thread does', async () => {
    const company = await withOutages('14:00-14:30')

    expect((await company.say('/slo publish', REVIEWS)).text).toContain("It's about #1 on checkout")
  })

  test('asks again if the figures have changed since its question', { tags: 'guessing' }, async () => {
    const company = await withOutages()
    await company.send({ say: TOLD }, REVIEWS)
    await company.paste('Quokkas')
    const asked = await company.say('/slo publish 1', REVIEWS)
    await company.say('/slo edit 1 end=14:40', REVIEWS)

    expect((await company.press(asked, 'Yes')).text).toMatch(/changed since I last asked.*40 minutes/)
  })

  test("doesn't outdate its own text by logging, and stays if the team undoes the logging", {
    tags: 'guessing',
  }, async () => {
    const company = await withOutages()
    await company.send({ say: TOLD }, REVIEWS)
    await company.paste('Quokkas')
    await company.publish()
    expect((await company.say('/slo postmortem 1', LEADS)).text).not.toContain('has changed')

    await company.press(company.notices().at(-1) as never, 'Undo the logging', PAY)
    const { unconfirmed } = (await company.say('/slo incidents', LEADS)).answer
    expect(unconfirmed).toMatchObject([{ id: 1, postmortem: PUBLISHED }])
  })

  test("from a private channel never names it, and a guest learns only that it's out", async () => {
    const company = await withOutages('14:00-14:30')
    await company.paste('Quokkas', LEGAL)
    await company.publish(1, LEGAL)
    const [notice] = company.notices()

    expect(JSON.stringify(notice?.reply)).not.toMatch(/legal|Quokkas/)
    expect((await company.press(notice as never, 'Read it', PAY)).text).toContain('Quokkas')
    expect((await company.press(notice as never, 'Read it', { ...PAY, ...GUEST })).text).not.toContain('Quokkas')
    expect(await company.state(1, { ...PAY, ...GUEST })).toEqual(PUBLISHED)
  })

  test('is not for guests', async () => {
    const company = await withOutages('14:00-14:30')

    expect((await company.say('/slo publish 1', { ...PAY, ...GUEST })).text).toContain('Only a member')
  })

  test('holds through a later edit, which is told apart until its Undo or the next Publish', async () => {
    const company = await withOutages('14:00-14:30')
    const summary = async () => (await company.say('/slo review summary 1', LEADS)).text
    await company.paste('Quokkas')
    await company.publish()
    const edited = await company.paste('Wombats')
    expect(await summary()).toContain("is published, but its latest draft isn't")

    const undone = await company.press(edited, 'Undo')
    expect(await summary()).toContain('is published.')
    await company.press(undone, 'Redo')
    await company.publish()
    expect([await summary(), company.notices().length]).toEqual([expect.stringContaining('is published.'), 1])
  })

  test('ends when the document is removed, also on the card', async () => {
    const company = await withOutages('14:00-14:30')
    const card = async () => company.wait(1).then(() => company.edits.at(-1)?.text)
    await company.wait(1)
    const published = await company.publish()
    expect(await card()).toContain('is published')

    await company.press(await company.press(published, 'Remove'), 'Yes')
    expect([await company.owed(), await card()]).toEqual([[1], expect.stringContaining('is owed')])
  })

  test("outlasts its author's data", async () => {
    const company = await withOutages('14:00-14:30')
    await company.publish()
    await company.say('/nines privacy delete', LEADS)

    expect((await company.say('/slo audit', LEADS)).text).toContain('Somebody logged')
    expect(await company.state()).toEqual(PUBLISHED)
  })

  test('follows its outage through two joins, and back with an Undo', async () => {
    const company = await withOutages('10:00-10:30', '11:00-11:30', '12:00-12:30')
    await company.publish(3)
    await company.say('/slo join 2, 3', PAY)
    const joined = await company.say('/slo join 1, 2', PAY)
    expect(await company.owed()).toEqual([])

    await company.press(joined, 'Undo')
    expect(await company.owed()).toEqual([1])
  })

  test("doesn't cover a later outage in the thread of a removed one", async () => {
    const company = await withOutages()
    await company.say('/slo log checkout 10:00-10:30', REVIEWS)
    await company.publish()
    await company.say('/slo remove 1', REVIEWS)
    await company.say('/slo log checkout 12:00-12:30', REVIEWS)

    expect(await company.owed()).toEqual([2])
  })

  test('by version 2.0 counts after the upgrade', async () => {
    const store = copyOf('releases/2.0.0.db')
    const [first] = await query(store, 'select * from review_incidents where is_logged = 1 and is_removed = 0')
    const { workspace, place, review, number } = first as Record<string, string>
    await query(
      store,
      `update documents set is_published = 1, path = 'reviews/postmortem.md', review = '${review}', incident_place = '${place}', incident = ${number}`,
    )
    const { bot } = await openBotOn(store)
    const asker = memberIn(`${workspace}`, `${place}`, 'new', '2027-05-06T17:00Z')

    expect(said((await bot.answer({ command: `/slo review summary ${number}` }, asker)).reply).text).toContain(
      'The postmortem is published',
    )
  })
})

describe('an upload', () => {
  const upload = (timeline: string) => ({
    say: 'import this',
    files: [
      {
        name: 'postmortem.md',
        text: `# Postmortem: checkout outage\n\nDate: 2027-05-06\n\n## Summary\n\nAll users were affected.\n\n## Root cause\n\nDNS.\n\n## Timeline (UTC)\n\n${timeline}`,
      },
    ],
  })
  const EXACT = upload('- 14:00 checkout went down\n- 14:30 checkout recovered')

  test("with a logged outage's figures is its postmortem, until its Undo", async () => {
    const company = await withOutages('14:00-14:30')
    const kept = await company.send(EXACT, REVIEWS)
    expect(await company.state()).toEqual(PUBLISHED)

    await company.press(kept, 'Undo')
    expect(await company.state()).toEqual(UNWRITTEN)
  })

  test("in a closed place is a draft there until it's published, which the team hears of", async () => {
    const company = await withOutages('14:00-14:30')
    const kept = await company.send(EXACT, LEGAL)
    expect([await company.state(1, LEGAL), await company.state()]).toEqual([
      { state: 'draft', owed: true },
      UNWRITTEN,
    ])

    await company.press(await company.press(kept, 'Publish'), 'Yes')
    expect([await company.state(), company.notices().length]).toEqual([PUBLISHED, 1])
  })

  test("without figures takes a member's press in the review's thread", async () => {
    const company = await withOutages()
    await company.say('/slo log checkout 14:00-14:30', { ...PAY, thread: 'T' })
    const kept = await company.send(upload('It took a while.'), { ...PAY, thread: 'T' })
    await company.press(kept, "It's #1's postmortem", GUEST)
    expect(await company.state()).toEqual(UNWRITTEN)

    await company.press(kept, "It's #1's postmortem")
    expect(await company.state()).toEqual(PUBLISHED)
  })

  test("of a guest's settles nothing", async () => {
    const company = await withOutages('14:00-14:30')
    await company.send(EXACT, { ...PAY, ...GUEST })

    expect(await company.state()).toEqual(UNWRITTEN)
  })
})

describe('a waiver', () => {
  test('is in the audit log with who and why, and the team can undo it', async () => {
    const company = await withOutages('14:00-14:30')
    await company.say('/slo waive 1 it was a drill', LEADS)
    expect(await company.owed()).toEqual([])
    expect((await company.say('/slo audit', PAY)).text).toMatch(/Mia waived the postmortem for #1.*it was a drill/)

    expect(company.notices()).toMatchObject([{ text: expect.stringContaining('Waived the postmortem for #1') }])
    await company.press(company.notices()[0] as never, 'Undo', PAY)
    expect(await company.owed()).toEqual([1])
  })

  test('keeps its reason in a private channel, and ends with "off"', async () => {
    const company = await withOutages('14:00-14:30')
    await company.say('/slo waive 1 the lawsuit', LEGAL)
    expect(JSON.stringify([await company.say('/slo audit', PAY), company.posts])).not.toContain('lawsuit')

    await company.say('/slo waive 1 off', LEADS)
    expect(await company.owed()).toEqual([1])
  })

  test("can't be made or made again by a guest", async () => {
    const company = await withOutages('14:00-14:30')
    expect((await company.say('/slo waive 1 boring', { ...PAY, ...GUEST })).text).toContain('Only a member')
    const undone = await company.press(await company.say('/slo waive 1 a drill', PAY), 'Undo')
    await company.press(undone, 'Redo', GUEST)

    expect(await company.owed()).toEqual([1])
  })

  test.each(['/slo waive it was a drill', '/slo waive 1', '/slo waive 1, 2 drills', '/slo waive 9 a drill'])(
    '%s changes nothing',
    async (line) => {
      const company = await withOutages('10:00-10:30', '14:00-14:30')
      await company.say(line, LEADS)

      expect(await company.owed()).toEqual([1, 2])
    },
  )

  test("is only its team's to make on an SLO that is just shared", async () => {
    const company = await withOutages('14:00-14:30')
    await company.say('/slo set checkout shared=yes', PAY)

    expect((await company.list()).buttons.map(({ label }) => label)).not.toContain('Waive…')
    expect((await company.say('/slo waive 1 a drill', LEADS)).text).toContain('another channel')
    expect(await company.owed()).toEqual([1])
  })

  test('covers neither an outage that joins it, nor another SLO that it turns out to have hit', async () => {
    const company = await withOutages('10:00-10:30', '11:00-11:30')
    await company.say('/slo log checkout 14:00-14:30', REVIEWS)
    for (const number of [1, 3]) await company.say(`/slo waive ${number} a drill`, PAY)
    await company.say('/slo join 1, 2', PAY)
    await company.say('/slo log search 14:00-14:30', REVIEWS)

    expect([(await company.state(1)).owed, (await company.state(3)).owed]).toEqual([true, true])
  })
})

test('PostgreSQL has the same states', { skip: !hasPostgres }, async () => {
  const env = { DATABASE_URL: await (await fetch(inject('postgres'))).text() }
  const company = await withOutagesOn(env, ['10:00-10:30', '11:00-11:30', '12:00-12:30', '13:00-13:30'])
  await company.publish(2)
  await company.say('/slo join 1, 2', PAY)
  await company.paste('Quokkas')
  await company.say('/slo waive 3 a drill', PAY)

  expect(await company.owed()).toEqual([4])
  expect((await company.say('/slo review summary 1', LEADS)).text).toContain("its latest draft isn't")
})
