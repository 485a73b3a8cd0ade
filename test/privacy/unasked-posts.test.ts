// A card, a scheduled post, a reminder or a question only has what everybody in its channel may read, and says if that isn't all.

import { expect, test } from 'vitest'
import { type CompanyPlan, openCompany } from '../support/company.ts'
import { beginReview } from '../support/review.ts'
import { openTeam, type Who } from '../support/team.ts'

const DAY = 24 * 60
const VENDORS: Who = { place: 'vendors', thread: 'outage' }
type Readers = 'members' | 'guests' | 'another company' | 'unknown'

/** #vendors has portal with incident 1, whose cause and action were written in #reviews. */
async function withVendors(readers: Readers) {
  const failsForVendors = async (_: string, place: string) =>
    place === 'vendors' ? Promise.reject(new Error('silent')) : false
  const plans: Record<Readers, CompanyPlan> = {
    members: {},
    guests: { withGuests: ['vendors'] },
    'another company': { shared: ['vendors'] },
    unknown: { readers: { hasGuests: failsForVendors } },
  }
  const team = await openCompany(plans[readers])
  await beginReview(team, ['/slo set portal 99.9 30d', '/slo log portal 14:00-14:10'], VENDORS)
  await team.wait(1)
  await team.say('/slo note #1 cause: the zebra certificate expired', { place: 'reviews' })
  await team.say('/slo note #1 action: renew the zebra key, me, by tomorrow', { place: 'reviews' })
  await team.wait(1)
  const inVendors = () => [...team.posts, ...team.edits].filter(({ place }) => place === 'vendors')
  const card = () => inVendors().findLast(({ answer }) => answer.type !== 'incident')?.text
  return { ...team, inVendors, card }
}

test('a card follows another channel that adds a line, closes, opens and turns private', async () => {
  const team = await withVendors('members')
  const shown = [team.card()]
  await team.say('/slo share off', { place: 'reviews' })
  await team.wait(1)
  shown.push(team.card())
  await team.press(await team.say('/slo share reviews', { place: 'reviews' }), 'Yes')
  await team.wait(1)
  shown.push(team.card())
  team.states.set('reviews', 'private')
  await team.wait(4)
  await team.wait(1)
  shown.push(team.card())
  expect(shown.map((each) => each?.includes('zebra'))).toEqual([true, false, true, false])
})

test("a card doesn't call an outage missing once its SLO has closed", async () => {
  const team = await withVendors('members')
  await team.say('/slo share off', VENDORS)
  await team.wait(1)
  expect(team.edits.findLast(({ place }) => place === 'reviews')?.text).toBe(
    "I can't show this review here any more.",
  )
})

test('beside guests a card says that it leaves something out, until a member allows that', async () => {
  const team = await withVendors('guests')
  expect(team.card()).toContain("leaves out what's from other channels, because guests read along")
  await team.say('/slo share guests', VENDORS)
  await team.wait(1)
  expect(team.card()).toContain('zebra')
  await team.say('/slo share no-guests', VENDORS)
  await team.wait(1)
  expect(team.card()).not.toContain('zebra')
})

test.each(['members', 'guests', 'another company', 'unknown'] as const)(
  "the weekly and the monthly post have other channels' words among %s only if those are members",
  async (readers) => {
    const team = await withVendors(readers)
    await team.say('/slo weekly mon 09:00', VENDORS)
    await team.say('/slo monthly on', VENDORS)
    await team.wait(3 * DAY + 17 * 60)
    await team.wait(22 * DAY)
    const scheduled = team.posts.filter(({ text }) => /Error budgets this week|Reliability report/.test(text))
    expect(scheduled.length).toBeGreaterThan(1)
    for (const { text, buttons } of scheduled) {
      expect(text.includes('zebra')).toBe(readers === 'members')
      expect(text.includes("leaves out what's from other channels")).toBe(readers !== 'members')
      expect(buttons.some(({ label }) => label === 'Always answer here')).toBe(readers === 'guests')
    }
    expect(JSON.stringify(team.inVendors()).includes('zebra')).toBe(readers === 'members')
  },
)

test.each(['/slo weekly mon 09:00', '/slo monthly on'])(
  '%s offers Always answer here beside guests',
  async (line) => {
    const team = await withVendors('guests')
    const saved = await team.say(line, { ...VENDORS, hasGuests: async () => true })
    expect((await team.press(saved, 'Always answer here')).text).toContain("this channel's guests can read that")
  },
)

test("a channel with guests and without SLOs gets no post on other teams' budgets, and can find out why", async () => {
  const team = await openTeam({}, { readers: { hasGuests: async () => true } })
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo weekly mon 09:00', VENDORS)
  await team.wait(3 * DAY + 17 * 60)
  expect(team.posts).toEqual([])
  expect((await team.say('/slo weekly', VENDORS)).text).toContain('guests read along')
})

test("an action is reminded of where it was written, with its incident's number", async () => {
  const team = await withVendors('guests')
  await team.wait(DAY)
  const reminders = team.posts.filter(({ answer }) => answer.type === 'reminder')
  expect(reminders).toMatchObject([{ place: 'reviews', text: expect.stringContaining('action 1 of #1') }])
})

test("a report on another team's SLO counts from a channel with guests, which gets no card or question about it", async () => {
  const team = await openCompany({ withGuests: ['vendors'] })
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo tell name=checkout when=14:00-16:00 share=100%', VENDORS)
  await team.wait(DAY)
  expect((await team.gate('checkout')).verdict).toBe('depends')
  expect(team.posts.filter(({ place }) => place === 'vendors')).toEqual([])
})

test.each([
  ['members', true, true],
  ['guests', false, true],
  ['guests', true, false],
  ['another company', true, false],
  ['unknown', true, false],
] as const)(
  'beside %s, with a change from a private channel (%s), its author is named: %s',
  async (readers, isPrivate, isNamed) => {
    const team = await withVendors(readers)
    team.states.set('reviews', isPrivate ? 'private' : 'public')
    await team.wait(4)
    await team.say('/slo log portal 15:00-15:10', { place: 'reviews', person: 'zoe', name: 'Zoe' })
    await team.wait(1)
    const notice = team.inVendors().find(({ text }) => text.includes('Logged #2'))
    const names = async () => new Map([['zoe', 'Zoe']])
    const audit = await team.say('/slo audit', { ...VENDORS, names, isGuest: readers !== 'members' })

    expect(notice?.text).toMatch(isNamed ? /^@Zoe, from another channel/ : /^From another channel/)
    expect(audit.text).toContain('#2')
    expect(audit.text.includes('Zoe')).toBe(isNamed)
  },
)
