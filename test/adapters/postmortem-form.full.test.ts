// The postmortem's Edit form through Bolt and discord.js, whose fake servers check the platforms' limits.

import { expect, test } from 'vitest'
import { joinBoxes } from '../../src/incidents/postmortem/boxes.ts'
import { officeOnDiscord } from './discord/office.ts'
import { pressLabel, type Shown, type Spot } from './office.ts'
import { officeOnSlack } from './slack/office.ts'

const HERE: Spot = { place: 'team', thread: 'T', who: 'ada' }
const NAMES = ['text', 'text2', 'text3', 'text4', 'text5']
const part = (name: string): string =>
  `## On ${name}\n\n${'- a **long** <day> & `x_y` at https://example.com/a?b=1&c=2\n  - 🙂 > "so"\n'.repeat(36)}The end.`

test.each([
  ['Slack', officeOnSlack],
  ['Discord', officeOnDiscord],
] as const)('on %s, five full boxes are kept, and come back as they were typed', async (_, open) => {
  const office = await open()
  for (const line of ['/nines zone UTC', '/slo set checkout 99.9 30d', '/slo log checkout 14:02-14:49'])
    await office.say(HERE, line)
  async function openForm(): Promise<Shown> {
    const shown = await pressLabel(office, await office.say(HERE, '/slo postmortem'), 'Edit')
    expect(shown.map(({ values, text }) => (values ? Object.keys(values) : text))).toEqual([NAMES])
    return shown[0] as Shown
  }
  const typed = Object.fromEntries(NAMES.map((name) => [name, part(name)]))
  const kept = await office.fill(await openForm(), typed)
  expect(kept.map(({ text }) => text).join()).toContain("I've kept this")

  const again = await openForm()
  expect(joinBoxes(Object.values(again.values ?? {}))).toBe(Object.values(typed).join('\n\n'))
  expect((await office.fill(again, {})).map(({ text }) => text).join()).toContain("You've changed nothing")
})
