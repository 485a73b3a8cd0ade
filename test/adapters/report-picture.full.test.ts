// A report's picture and file, and the weekly post's picture, arrive through the real SDKs.

import { describe, expect, test } from 'vitest'
import { onSlack, PLATFORMS, type Team } from './team.ts'

const ALT = /"(?:alt_txt|description)":"[^"]*checkout/

async function withOutage(team: Team): Promise<void> {
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo log checkout 50m')
}

async function weeklyPost(team: Team, beforePost?: () => void): Promise<string[]> {
  const due = Temporal.Now.zonedDateTimeISO('UTC').add({ days: 2 }).withPlainTime('09:01')
  await team.say(`/slo weekly ${due.toLocaleString('en', { weekday: 'short' })} 09:00 UTC`)
  beforePost?.()
  const posts = [...(await team.tick(due.toInstant())), ...(await team.tick(due.add({ minutes: 5 }).toInstant()))]
  return posts.map(({ text }) => text).filter((text) => text.includes('Error budgets this week'))
}

const pictures = async (team: Team): Promise<Buffer[]> =>
  (await team.uploads()).filter((data) => data.toString('latin1', 1, 4) === 'PNG')

test("on Slack, a report's text arrives even if its uploads are confirmed and never show", async () => {
  await using team = await onSlack()
  await withOutage(team)
  const before = team.payloads().length
  await team.say('/slo report')
  const sent = team.payloads().slice(before) as object[]
  const textAt = sent.findIndex((each) => JSON.stringify(each).includes('Missed: '))

  expect(sent[textAt]).not.toHaveProperty('files')
  expect(textAt).toBeGreaterThanOrEqual(0)
  expect(textAt).toBeLessThan(sent.findIndex((each) => ALT.test(JSON.stringify(each))))
})

describe.each(PLATFORMS)('on %s', (platform, open) => {
  test.each(['say', 'command'] as const)('a report has one picture with alt text, and its file (%s)', async (how) => {
    await using team = await open()
    await withOutage(team)

    expect(await team[how]('/slo report')).toMatchObject([{ text: expect.stringContaining('Missed: checkout') }])
    expect(await pictures(team)).toHaveLength(1)
    expect(await team.file()).toContain('| checkout | Missed |')
    expect(JSON.stringify(team.payloads())).toMatch(ALT)
  })

  test('the monthly report has its picture and its file, once', async () => {
    await using team = await open()
    await withOutage(team)
    await team.command(platform === 'Discord' ? '/slo-more monthly turn:on' : '/slo monthly on')
    // By the 3rd, it's due in every time zone.
    const due = Temporal.Now.zonedDateTimeISO('UTC').add({ months: 1 }).with({ day: 3 })
    const posts = [...(await team.tick(due.toInstant())), ...(await team.tick(due.add({ hours: 1 }).toInstant()))]

    expect(posts.filter(({ text }) => text.includes('checkout'))).toHaveLength(1)
    expect(await pictures(team)).toHaveLength(1)
    expect(await team.file()).toContain('# Reliability report')
  })

  test('the weekly post has its picture, once', async () => {
    await using team = await open()
    await withOutage(team)

    expect(await weeklyPost(team)).toHaveLength(1)
    expect(await pictures(team)).toHaveLength(1)
    expect(JSON.stringify(team.payloads())).toMatch(ALT)
  })

  test('the weekly post goes out if uploads are refused', async () => {
    await using team = await open()
    await withOutage(team)

    expect(await weeklyPost(team, team.refuseUpload)).toHaveLength(1)
    expect(await pictures(team)).toEqual([])
  })
})
