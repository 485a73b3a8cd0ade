// The buttons of freezes, approvers, a report and the setup, through Slack's and Discord's SDKs.

import { describe, expect, test } from 'vitest'
import { officeOnDiscord } from './discord/office.ts'
import { pressLabel, type Shown, type Spot } from './office.ts'
import { officeOnSlack } from './slack/office.ts'

const inThread = (thread: string): Spot => ({ place: 'team', thread, who: 'ada' })
const textOf = (shown: readonly Shown[]): string => shown.map(({ text }) => text).join('\n')

describe.each([
  ['Slack', officeOnSlack],
  ['Discord', officeOnDiscord],
] as const)('on %s', (_, openOffice) => {
  async function withSlos() {
    const office = await openOffice()
    for (const line of ['/nines zone UTC', '/slo set checkout 99.9', '/slo set login 99'])
      await office.say(inThread('settings'), line)
    return office
  }

  test("Don't count opens a form if it gives the budget back", async () => {
    const office = await withSlos()
    await office.say(inThread('a'), '/slo tell name=checkout when="2027-05-04 10:00-10:50" share=100%')
    const refused = await office.say(inThread('b'), '/slo deploy checkout')
    const form = (await pressLabel(office, refused, "Don't count it")).find(({ how }) => how === 'form') as Shown

    expect(textOf(await office.fill(form, { reason: 'it was staging' }))).toContain('it was staging')
    expect(textOf(await office.say(inThread('b'), '/slo deploy checkout'))).toContain('Yes, you can deploy.')
  })

  test('a freeze is set by a sentence, made longer, and ended', async () => {
    const office = await withSlos()
    const asked = await office.say(inThread('a'), 'freeze checkout deploys until tomorrow 9am')
    expect(textOf(await pressLabel(office, asked, 'Yes'))).toContain('has frozen deploys for checkout')
    const set = await office.say(inThread('b'), '/slo freeze login until Monday')
    expect(textOf(await pressLabel(office, set, 'Include'))).toContain('Tue 11 May')

    expect(textOf(await office.tick('05-07T09:01'))).toContain('The freeze for checkout has ended')
    expect(textOf(await office.say(inThread('c'), '/slo deploy login'))).toContain('No, hold releases.')
  })

  test("an approver declines, approves and takes back a team's change in the policy's channel", async () => {
    const office = await withSlos()
    await office.say(inThread('a'), '/slo log checkout 2027-05-04 10:00-10:05')
    const inLeads = (shown: readonly Shown[]) => shown.filter(({ spot }) => spot.place === 'other')
    const offer = await office.say({ place: 'other', who: 'ada' }, `/slo policy approvers=${office.mention('bob')}`)
    office.makeAdmin()
    expect(textOf(await pressLabel(office, offer, 'Set it for all teams'))).toContain('waits for')

    const first = await office.say(inThread('a'), '/slo exclude 1 the CDN')
    expect(textOf(await pressLabel(office, inLeads(first), 'Decline', 'bob'))).toContain('has declined')
    const second = await office.say(inThread('a'), '/slo exclude 1 really the CDN')
    const approved = await pressLabel(office, inLeads(second), 'Approve', 'bob')
    expect(
      approved
        .filter(({ text }) => text.includes('approved that'))
        .map(({ spot }) => spot.place)
        .sort(),
    ).toEqual(['other', 'team'])
    expect(textOf(await pressLabel(office, inLeads(approved), 'Undo', 'bob'))).toContain('stopped excluding #1')
  })

  test("a report's Join them joins the reviews", async () => {
    const office = await withSlos()
    await office.say(inThread('a'), '/slo log checkout 2027-05-04 10:00-10:20')
    await office.say(inThread('b'), '/slo log login 2027-05-04 10:05-10:25')
    const report = await office.say(inThread('c'), '/slo report')

    expect(textOf(await pressLabel(office, report, 'Join them'))).toContain('have one review now')
  })

  test('Show everything brings back the whole checklist after a step', async () => {
    const office = await withSlos()
    const step = await pressLabel(office, await office.say(inThread('a'), '/nines setup'), 'Start the quiz')

    expect(textOf(await pressLabel(office, step, 'Show everything'))).toContain('checkout and login')
  })
})
