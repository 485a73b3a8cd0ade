// Budgets, lists, reports and a model's answers read unread talk first, in any channel, or say that they couldn't.

import { describe, expect, test } from 'vitest'
import { finds } from '../../support/readings.ts'
import { openWatchingTeam } from './team.ts'

const DOWN = 'checkout was down 13:00-14:30'
const FOUND = finds({ outages: [{ phases: '2027-05-03 13:00-14:30 100%', from: DOWN, title: 'zebrafish' }] })
const LISTS = ['/slo', '/slo list', '/slo incidents', '/slo report this month']
const MISSED = /so an outage may be missing|There may be an outage that I don't know of/g

async function withUnreadOutage(reading: typeof FOUND | 500) {
  const team = await openWatchingTeam()
  team.model.reads(reading)
  await team.say('05-03 14:31', DOWN, { place: 'incidents' })
  team.setClock('05-03 14:35')
  return team
}

describe.each(['team', 'random'])('in #%s', (place) => {
  test.each(LISTS)('%s has an outage that was told minutes ago', async (line) => {
    const team = await withUnreadOutage(FOUND)

    const said = await team.ask(line, { place })

    expect(said).toContain('unconfirmed')
    expect(said).not.toMatch(MISSED)
  })

  test('each of them says that talk is unread', async () => {
    const team = await withUnreadOutage(500)

    for (const line of [...LISTS, '/slo incidents running=yes']) {
      // A report's file repeats its message.
      const [said = ''] = (await team.ask(line, { place })).split('# Reliability report')
      expect(said).toMatch(MISSED)
      if (place !== 'team') expect(said).not.toContain('#incidents')
    }
  })

  test.each([[[]], [['/slo incidents running=yes']]])(
    "so does a model's answer after the commands %j",
    async (commands) => {
      const team = await withUnreadOutage(500)
      team.model.says(...commands.map((command) => ({ commands: [command] })), {
        text: 'Not that anyone has reported.',
      })

      const said = await team.ask('anything that I should know?', { place, thread: 'T1' })

      expect(said).toContain('Not that anyone has reported.')
      expect(said.match(MISSED), said).toHaveLength(1)
    },
  )
})

test("a model that answers in another channel knows of the team's outage", async () => {
  const team = await withUnreadOutage(FOUND)
  team.model.says({ text: 'Yes.' })

  await team.ask('was anything down?', { place: 'random', thread: 'T1' })

  expect(team.model.requests.at(-1)?.join()).toContain('about 90 spent')
})

test("another team's talk is only read if the call or a lookup is about that team", async () => {
  const team = await withUnreadOutage(FOUND)
  await team.send('/slo set wiki 99 30d private', { place: 'random' })
  await team.send('/slo incidents', { place: 'random' })
  expect(team.model.readings).toEqual([])

  team.model.says({ commands: ['/slo checkout'] }, { text: 'Yes.' })
  await team.send('was the shop down?', { place: 'random', thread: 'T1' })

  expect(team.model.requests.at(-1)?.at(-1)).toContain('unconfirmed')
})
