// A report says what to do: it leads with causes that came back, and says each thing once.

import { expect, test } from 'vitest'
import { openTeam, type Team } from '../../support/team.ts'

const DAY = 24 * 60

async function logFullDisk(team: Team, thread: string, ...more: string[]): Promise<void> {
  for (const line of ['/slo log 10:00-10:10', '/slo note cause: the spool disk filled up', ...more])
    expect((await team.say(line, { thread })).answer.type, line).not.toBe('refusal')
}

async function teamWithOpenAction(): Promise<Team> {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d shared')
  await logFullDisk(team, 'first', '/slo note action: rotate the logs owner=Ben due=2027-05-20')
  return team
}

test('a report leads with a cause that came back months later, while its action was open', async () => {
  const team = await teamWithOpenAction()
  await team.wait(90 * DAY)
  await logFullDisk(team, 'second')
  const { text, answer } = await team.say('/slo report')
  expect(text).toMatch(/^A cause came back while.*#2 on checkout.*Finish action 1 of #1: rotate the logs/s)
  expect(answer.markdown.match(/rotate the logs/g)).toHaveLength(1)
  expect(answer.relapses).toMatchObject([{ count: 1, actions: [{ text: 'rotate the logs' }] }])
  await team.say('/slo share off')
  expect((await team.say('/slo report', { place: 'leads' })).text).not.toMatch(/rotate|spool/)
})

test.each([
  ['before', 0],
  ['after', 1],
])('an action that was closed %s the cause came back gives %i such lines', async (when, count) => {
  const team = await teamWithOpenAction()
  if (when === 'before') await team.say('/slo action done rotate')
  await team.wait(7 * DAY)
  await logFullDisk(team, 'second')
  await team.say('/slo action done rotate')
  await team.wait(40 * DAY)
  expect((await team.say('/slo report May')).answer.relapses).toHaveLength(count)
})

test('a report and the weekly post list an action that was postponed before it was overdue', async () => {
  const team = await teamWithOpenAction()
  await team.say('/slo line line=rotate due=2027-06-30')
  await team.say('/slo weekly fri 09:00')
  await team.wait(16 * 60)
  const texts = [(await team.say('/slo report')).answer.markdown, team.posts.at(-1)?.text]
  for (const text of texts) expect(text).toContain('due Wed 30 Jun, first 20 May, moved once')
})

test("a report's file has each result once, and it and the weekly post name the unconfirmed outages", async () => {
  const team = await teamWithOpenAction()
  await team.say('/slo set search 99.9 30d')
  for (const name of ['checkout', 'search'])
    await team.say(`/slo tell name=${name} when=12:00-12:05 share=100%`, { thread: name })
  await team.say('/slo weekly fri 09:00')
  await team.wait(16 * 60)
  const { markdown } = (await team.say('/slo report')).answer
  const weekly = team.posts.find(({ answer }) => answer.type === 'slo-review')?.text
  expect(markdown.match(/Met so far/g)).toHaveLength(2)
  expect(markdown).toMatch(/The results count the unconfirmed #\d and #\d\./)
  expect(weekly?.match(/That counts the unconfirmed #/g)).toHaveLength(2)
})
