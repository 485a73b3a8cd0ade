// Beside guests or another company, a channel only gets its own. A member gets the rest alone, and may let the guests have it.

import { describe, expect, test } from 'vitest'
import { type CompanyPlan, openCompany } from '../support/company.ts'
import { GUEST, type Team, type Who } from '../support/team.ts'

const WITH_GUESTS: Who = { place: 'vendors', thread: 'talk', hasGuests: async () => true }
const WITH_COMPANY: Who = { place: 'vendors', thread: 'talk', hasOutsiders: async () => true }
const UNKNOWN: Who = { place: 'vendors', thread: 'talk', hasGuests: () => Promise.reject(new Error('silent')) }
const AS_GUEST: Who = { ...WITH_GUESTS, ...GUEST }

/** #team has checkout with incident 1, and #vendors has portal with incident 2. */
const WITH_VENDORS: CompanyPlan = {
  teams: { team: ['checkout 99.613 30d'] },
  history: [
    ['/slo log checkout 14:00-14:10'],
    ['/slo note #1 cause: the zebra certificate expired'],
    ['/slo set portal 99.9 30d', { place: 'vendors' }],
    ['/slo log portal 11:00-11:05', { place: 'vendors' }],
  ],
}

const mention = (team: Team, say: string, who: Who) => team.send({ say }, who)
const defineTerm = async (team: Team) => team.press(await team.say('/concept FOO means our zebra service'), 'Save it')
const labelsOf = ({ buttons }: { buttons: readonly { label: string }[] }) => buttons.map(({ label }) => label)

describe.each([
  ['guests', WITH_GUESTS],
  ['another company', WITH_COMPANY],
  ['unknown readers', UNKNOWN],
])('beside %s', (_, who) => {
  test.each([
    '/slo review 1',
    '/slo checkout',
    '/slo similar certificate',
    '/nines search certificate',
    '/slo log checkout 15:00-15:05',
    '/slo note #1 fix: renewed it',
    'checkout was down today from 9:00 to 9:20',
    '/budget burn checkout 2%',
  ])('%s goes to the member alone', async (line) => {
    const got = await mention(await openCompany(WITH_VENDORS), line, who)
    expect(got.to).toBe('asker')
    expect(got.text).toContain('Only you see this')
    expect(labelsOf(got).includes('Always answer here')).toBe(who === WITH_GUESTS)
  })

  test.each([
    '/slo',
    '/slo deploy',
    "what's left on portal?",
    '/slo log portal 15:00-15:05',
    'portal was down today from 9:00 to 9:20',
    '/slo note #2 action: renew the checkout link',
    '/slo review 2',
    '/budget burn portal 2%',
    '/concept quorum',
  ])(
    "%s is posted, although one of the channel's incidents has a note from elsewhere",
    { tags: 'guessing' },
    async (line) => {
      const team = await openCompany(WITH_VENDORS)
      await team.say('/slo log portal 12:00-12:05 note="the zebra cable"')
      await team.say('/slo note #2 cause: the checkout certificate expired', { place: 'vendors' })
      const { to, reply } = await mention(team, line, who)
      expect(to).toBe('place')
      expect(JSON.stringify(reply)).not.toContain('zebra')
    },
  )

  test("the team's terms are from outside the channel", { tags: 'guessing' }, async () => {
    const team = await openCompany(WITH_VENDORS)
    await defineTerm(team)
    expect(await mention(team, 'what is FOO?', who)).toMatchObject({
      to: 'asker',
      text: expect.stringContaining('zebra'),
    })
  })
})

test('a member can share an answer with guests, but not with another company', async () => {
  const team = await openCompany(WITH_VENDORS)
  const got = await mention(team, '/slo review 1', WITH_GUESTS)
  expect(await team.press(got, 'Share')).toMatchObject({ to: 'place', text: expect.stringContaining('zebra') })
  const refused = await team.press(got, 'Share', WITH_COMPANY)
  expect(refused.to).toBe('asker')
  expect(refused.text).toContain("I can't share that here")
  expect(labelsOf(await team.say('/slo review 1', WITH_COMPANY))).not.toContain('Share')
})

test('Always answer here lasts until it is undone or turned off, and never holds beside another company', async () => {
  const team = await openCompany(WITH_VENDORS)
  const reaches = async (who = WITH_GUESTS) => (await mention(team, '/slo review 1', who)).to
  const saved = await team.press(await mention(team, '/slo review 1', WITH_GUESTS), 'Always answer here')
  expect(saved.to).toBe('place')
  expect([await reaches(), await reaches(WITH_COMPANY), await reaches(UNKNOWN)]).toEqual(['place', 'asker', 'asker'])
  await team.press(saved, 'Undo')
  expect(await reaches()).toBe('asker')
  await team.say('/slo share guests', WITH_GUESTS)
  expect((await team.say('/slo share', WITH_GUESTS)).text).toContain('/slo share no-guests')
  await team.say('/slo share no-guests', WITH_GUESTS)
  expect(await reaches()).toBe('asker')
})

test.each([
  ['a guest', AS_GUEST],
  ['a member beside another company', WITH_COMPANY],
])("%s can't turn on Always answer here", async (_, who) => {
  const team = await openCompany(WITH_VENDORS)
  expect((await team.say('/slo share guests', who)).answer.type).toBe('refusal')
  expect((await mention(team, '/slo review 1', WITH_GUESTS)).to).toBe('asker')
})

test.each(['/slo review 1', '/slo checkout', '/budget burn checkout 2%', '/slo remove 1', 'what is FOO?'])(
  'with Always answer here, a guest gets no more from %s, its buttons or a follow-up',
  async (line) => {
    const team = await openCompany(WITH_VENDORS)
    await defineTerm(team)
    await team.say('/slo share guests', WITH_GUESTS)
    const got = await mention(team, line, WITH_GUESTS)
    const replies = [await mention(team, 'yes', AS_GUEST), await mention(team, 'show the working', AS_GUEST)]
    for (const { label } of got.buttons) replies.push(await team.press(got, label, GUEST))
    for (const say of [line, 'what was the cause?', 'and last month?'])
      replies.push(await mention(team, say, AS_GUEST))
    for (const { reply } of replies) expect(JSON.stringify(reply)).not.toMatch(/zebra|99\.613|14:10/)
  },
)

test("a guest's follow-up doesn't name what a member has asked about alone", async () => {
  const team = await openCompany(WITH_VENDORS)
  await mention(team, "what's left on checkout?", WITH_GUESTS)
  for (const say of ['and last month?', 'how much downtime is that?', 'can we deploy?'])
    expect(JSON.stringify((await mention(team, say, AS_GUEST)).reply)).not.toMatch(/checkout|99\.613/)
})

test("a sum with its own numbers doesn't ask who reads along", async () => {
  const team = await openCompany(WITH_VENDORS)
  let requests = 0
  const ask = async () => Boolean(++requests)
  const { to } = await mention(team, '/budget 99.9 30d 47m', { place: 'vendors', hasGuests: ask, hasOutsiders: ask })
  expect({ to, requests }).toEqual({ to: 'place', requests: 0 })
})
