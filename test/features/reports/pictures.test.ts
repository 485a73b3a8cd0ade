import { expect, test } from 'vitest'
import type { Overview } from '../../../src/core/pictures/overview.ts'
import type { Reply } from '../../../src/core/reply.ts'
import { openTeam } from '../../support/team.ts'

const overviewIn = ({ blocks }: Reply): Overview | undefined =>
  blocks.flatMap((block) => (block.kind === 'picture' && 'days' in block.overview ? block.overview : []))[0]
const chartIn = ({ blocks }: Reply) => blocks.flatMap((block) => (block.kind === 'chart' ? block.chart : []))[0]

test("a budget's chart takes an overlap off once, and one that leaves out an outage has none", async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo log checkout yesterday 10:00-10:30')
  await team.say('/slo log checkout yesterday 10:20-10:40')
  const chart = chartIn((await team.say('/slo checkout')).reply)
  expect(chart?.stepped?.steps.map(({ label }) => label)).toEqual(['5 May −30 min', '5 May −10 min'])
  expect(chart?.series[0]?.values.at(-1)).toBe(3.2)
  await team.say('/slo tell name=checkout when=2027-05-03', { thread: 'alert' })
  expect(chartIn((await team.say('/slo checkout')).reply)).toBeUndefined()
})

test("a report's picture keeps its results short, and explains its star", async () => {
  const team = await openTeam()
  await team.say('/slo set api 99.9 calendar month')
  await team.say('/slo set checkout 99.9 calendar month')
  await team.say('/slo log api 2027-03-03 10:00-11:00')
  await team.say('/slo log api 2027-04-03 10:00-11:00')
  await team.say('/slo log checkout 2027-05-03 10:00-11:00')
  await team.press(await team.say('/slo exclude 3 reason=vendor'), 'Yes')
  const year = overviewIn((await team.say('/slo report 2027')).reply)
  expect(year?.rows[0]).toMatchObject({ result: 'Missed', figures: '23%, missed in March and April' })
  const month = await team.say('/slo report')
  expect(overviewIn(month.reply)?.rowsNote).toMatch(/^\* /)
  expect(month.text).toContain('Met so far: checkout (1 hour excluded) and api.')
})

test('the weekly post has a picture with the days of its outages', async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo log checkout yesterday 10:00-10:30')
  await team.say('/slo weekly thu 18:00 UTC')
  await team.wait(61)
  const days = team.posts.flatMap(({ reply }) => overviewIn(reply)?.days ?? [])
  expect(days.filter(({ state }) => state === 'outage').map(({ label }) => label)).toEqual(['5 May'])
})
