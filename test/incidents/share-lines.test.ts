// Another channel only gets a review's words that somebody has agreed to show it, and only while no stranger has joined.

import { expect, test } from 'vitest'
import { saveChange } from '../../src/record/change.ts'
import { openReader, threadReview } from '../../src/record/reader.ts'
import { changed } from '../../src/record/rows.ts'
import { GUEST, openTeam, type Team, type Who } from '../support/team.ts'

const SUPPORT: Who = { place: 'support', thread: 'outage' }
const WITH_STRANGERS: Who = { ...SUPPORT, hasOutsiders: async (channel) => channel === 'team' }

async function withReview(): Promise<Team> {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d open')
  await team.say('/slo log checkout 10:00-10:10', SUPPORT)
  await team.say('/slo note cause: the heron pool', SUPPORT)
  return team
}

async function share(team: Team): Promise<void> {
  await team.press(await team.press(await team.say('/slo review', SUPPORT), 'Share lines'), 'Yes')
}

const atHome = async (team: Team): Promise<string> => (await team.say('/slo review summary incident=1')).text

test("Share lines covers the lines so far and their corrections, and isn't for guests", async () => {
  const team = await withReview()
  const refused = await team.press(await team.say('/slo review', SUPPORT), 'Share lines', GUEST)
  expect(refused.answer.code).toBe('not-yours')
  expect(await atHome(team)).not.toContain('heron')

  await share(team)
  await team.say('/slo note fix: the plover patch', SUPPORT)
  await team.say('/slo line line="cause 1" text="the toucan pool"', SUPPORT)

  expect(await atHome(team)).toContain('toucan')
  expect(await atHome(team)).not.toContain('plover')
})

test('a corrected line leaves a channel that another company has joined', async () => {
  const team = await withReview()
  await share(team)

  await team.say('/slo line line="cause 1" text="the toucan pool"', WITH_STRANGERS)

  expect(await atHome(team)).not.toMatch(/toucan|heron/)
})

test('a review that passes on its later lines stops once either channel has other readers', async () => {
  const team = await withReview()
  const zones = { get: async () => 'UTC' }
  const reader = await openReader({ asker: team.askerOf(SUPPORT), store: team.parts.store, thread: {}, zones })
  const { review } = (await threadReview(reader)) ?? expect.unreachable()
  await saveChange({ edits: [changed('review', review, { sharedWith: 'team' })], summary: 'share it' }, reader)
  const channelReader = { describe: async () => ({ name: 'support', isPrivate: true }) } as never

  await team.say('/slo note fix: the plover patch', SUPPORT)
  await team.say('/slo note fix: the toucan patch', WITH_STRANGERS)
  await team.say('/slo note fix: the puffin patch', { ...SUPPORT, channelReader })

  expect(await atHome(team)).toContain('plover')
  expect(await atHome(team)).not.toMatch(/toucan|puffin/)
})

const LOG_AND_SHARE = 'Log it and share with #team'

async function withReport(who: Who = SUPPORT) {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d open')
  const report = await team.send({ say: 'checkout was down today 10:00-10:10' }, who)
  await team.say('/slo note cause: the heron pool', who)
  return { team, report }
}

test('Log it and share shows the lines so far, and later ones', async () => {
  const { team, report } = await withReport()
  await team.press(report, LOG_AND_SHARE)
  await team.say('/slo note fix: a larger quokka', SUPPORT)
  expect(await atHome(team)).toMatch(/heron.*quokka/s)
})

test('it only logs if another company has joined since, and is never offered to a guest', async () => {
  const { team, report } = await withReport()
  expect((await team.press(report, LOG_AND_SHARE, WITH_STRANGERS)).text).toMatch(/^Logged.*they stay here/s)
  expect(await atHome(team)).not.toContain('heron')

  const { report: ofGuest } = await withReport({ ...SUPPORT, ...GUEST })
  expect(ofGuest.buttons.map(({ label }) => label)).not.toContain(LOG_AND_SHARE)
})
