// What Slack's home tab shows of the record, through Bolt.

import { expect, test } from 'vitest'
import { textOf } from '../calendar.ts'
import { onSlack } from '../team.ts'

const DAY = Temporal.Now.plainDateISO('UTC').subtract({ days: 3 })

/** Ada's profile has Tokyo's time, and she has told Nines to use UTC. */
async function open() {
  const team = await onSlack({})
  for (const line of ['/nines zone UTC', '/slo set checkout 99.9 30d', `/slo log checkout ${DAY} 14:02-14:49`])
    await team.say(line)
  for (const line of ["action: I'll add fencing", "action: I'll page sooner"]) await team.say(line)
  const { api } = team.running.slack
  const home = () => team.running.event('app-home-opened', { tab: 'home', channel: api.direct, view: {} })
  return { ...team, api, home }
}

test("it names each budget's channel, and has the reviews in one's own zone, with a link to their cards", async () => {
  await using team = await open()

  expect(textOf(await team.home())).toMatch(
    /Your teams' budgets\n#incidents\ncheckout: Over budget.*\nRecent reviews\n#1 on checkout: .* 14:02 UTC · Open\n/,
  )
})

test("Done takes its action off the tab and off the review's card", async () => {
  await using team = await open()
  const seen = textOf(await team.pressInChannel((await team.home())[0], 'Done'))

  expect(seen).toContain('Your open actions\n1 open action')
  expect(seen).toContain('1 action is open, and 1 is done')
})
