// The largest review there can be stays within each platform's limits, which both local servers check for every payload.

import { describe, expect, test } from 'vitest'
import { LIMITS } from '../../../adapters/slack/limits.ts'
import { MOST_LINES } from '../../../src/old/features/review/record/edits.ts'
import { MOST_PHASES } from '../../../src/values/outage/report.ts'
import type { Seen } from '../../adapters/contract.ts'
import { onSlack, PLATFORMS, type Team } from '../../adapters/team.ts'

const YESTERDAY = Temporal.Now.plainDateISO('UTC').subtract({ days: 1 })
const clock = (minute: number): string =>
  Temporal.PlainTime.from('00:00').add({ minutes: minute }).toString().slice(0, 5)
const linkOf = (nth: number, length: number): string =>
  `https://wiki.example.com/${nth}/`.padEnd(length, 'api_latency/')
const range = (length: number): number[] => Array.from({ length }, (_, nth) => nth)
const having = (all: readonly Seen[], label: string) =>
  all.findLast(({ buttons }) => buttons.some((each) => each.label === label))

/** Four incidents of twenty phases each, and three actions with long tickets. */
async function fillCard({ command, say }: Team): Promise<void> {
  await command('/nines zone UTC')
  await command('/slo set name:checkout target:99')
  for (const nth of range(4)) {
    const phases = range(MOST_PHASES).map((at) => {
      const from = nth * 300 + at * 10
      return `${YESTERDAY} ${clock(from)}-${clock(from + 10)} ${10.5 + at}% of requests`
    })
    await say(`/slo log checkout phases="${phases.join('; ')}" severity=SEV1`)
  }
  for (const nth of range(3))
    await say(`/slo note kind=action text="${`fence the primary ${nth} `.repeat(40)}" ticket=${linkOf(nth, 290)}`)
}

describe.each(PLATFORMS)('on %s', (_, open) => {
  test('500 lines, 80 phases and long links', { timeout: 240_000 }, async () => {
    await using team = await open()
    const { say, screen, press } = team
    await fillCard(team)
    await say(`cause: see ${linkOf(9, 880)}`)
    for (const paste of range(4)) {
      const lines = range(122).map(
        (at) => `${YESTERDAY} ${clock(paste * 122 + at)} next step *_<&>_* ${linkOf(at, 45)}`,
      )
      await say(`/slo note timeline: ${lines.join('\n')}`)
    }
    const card = having(screen(), 'Postmortem')
    expect(card?.text).toMatch(/#1, #2, #3, #4.*and 15 more.*Action 3.*Last change/s)

    for (const line of ['review', 'review timeline', 'review cause', 'actions', 'actions csv', 'incidents', 'report']) {
      const seen = await say(`/slo ${line}`)
      expect(seen, line).not.toEqual([])
      expect(seen.length, line).toBeLessThanOrEqual(3)
    }
    const [choice] = await press(card, 'Edit')
    for (const { label } of choice?.buttons ?? []) await press(choice, label)
    await press(card, 'Postmortem')
    const file = await team.file()
    expect(file).toContain(linkOf(9, 880))
    expect(file.match(/next step/g)?.length).toBeGreaterThan(MOST_LINES - 20)
  })
})

test("on Slack, an edit's text is cut to what chat.update takes, and its blocks stay whole", async () => {
  await using team = await onSlack()
  const { running } = team
  await team.say('/slo set checkout 99.9')
  await team.say('/slo log checkout yesterday 47m')
  // Each of these signs is escaped in the text, which makes it five times as long.
  for (const nth of range(3))
    await team.say(`/slo note kind=action text="fence ${nth}" ticket=${`https://t.example/?${nth}`.padEnd(300, '&')}`)
  const { body } = running.slack.calls('chat.update').at(-1) ?? {}
  expect(body?.parse).toBe('none')
  expect(String(body?.text)).toHaveLength(LIMITS.updatedText)
  expect(JSON.stringify(body?.blocks)).toMatch(/Action 3.*Last change/s)
})
