// The postmortem's Edit form through Bolt and discord.js, whose fake servers check the platforms' limits.

import { describe, expect, onTestFinished, test, vi } from 'vitest'
import type { Bot } from '../../src/core/bot.ts'
import { joinBoxes } from '../../src/features/incidents/postmortem/own-version.ts'
import { officeOnDiscord } from './discord/office.ts'
import { type Office, pressLabel, type Shown, type Spot } from './office.ts'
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

describe('a postmortem that is refused, because somebody else was quicker', () => {
  const MINE = { text: part('zebras'), text2: 'The second box.' }

  async function openStaleForm(office: Office): Promise<Shown> {
    for (const line of ['/nines zone UTC', '/slo set checkout 99.9 30d', '/slo log checkout 14:02-14:49'])
      await office.say(HERE, line)
    const shown = await office.say(HERE, '/slo postmortem')
    const [mine] = await pressLabel(office, shown, 'Edit')
    const [theirs] = await pressLabel(office, shown, 'Edit')
    await office.fill(theirs as Shown, { text: 'It was DNS.' })
    return mine as Shown
  }

  test('on Discord comes back in the form and as a file, also after hours of writing', async () => {
    const office = await officeOnDiscord()
    const form = await openStaleForm(office)
    const { now } = performance
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now.call(performance) + 3 * 3_600_000)
    onTestFinished(() => clock.mockRestore())
    const refused = await office.fill(form, MINE)

    expect(refused).toMatchObject([{ to: 'asker', payload: expect.stringMatching(/On zebras.*The second box/) }])
    expect(await pressLabel(office, refused, 'Back to the form')).toMatchObject([{ values: MINE }])
  })

  /** The next answer only comes once Slack has been told to wait. */
  async function fillSlowly(office: Office, form: Shown): Promise<Shown[]> {
    const { answer } = office.bot
    const acknowledged = Promise.withResolvers<void>()
    const { setTimeout } = globalThis
    const timers = vi.spyOn(globalThis, 'setTimeout').mockImplementation(((run: () => void, ms: number) => {
      if (ms !== 2000) return setTimeout(run, ms)
      void acknowledged.promise.then(run)
      return setTimeout(() => {})
    }) as never)
    vi.spyOn(office.bot, 'answer').mockImplementationOnce((async (input, asker) => {
      timers.mockRestore()
      acknowledged.resolve()
      return answer(input, asker)
    }) satisfies Bot['answer'])
    return office.fill(form, MINE)
  }

  test('on Slack comes back in the form, also if the refusal is late', async () => {
    const office = await officeOnSlack()
    const shown = await fillSlowly(office, await openStaleForm(office))

    expect(shown.map(({ text }) => text).join()).toContain('Working on it')
    expect(shown.filter(({ how }) => how === 'form')).toMatchObject([
      { text: expect.stringContaining('Somebody has just changed'), values: MINE },
    ])
  })

  test('on Slack comes back as a file if its modal has been closed', async () => {
    const office = await officeOnSlack()
    const form = await openStaleForm(office)
    office.closeModal?.()
    const shown = await fillSlowly(office, form)

    expect(shown.filter(({ payload }) => payload.includes('On zebras'))).toMatchObject([{ to: 'asker' }])
  })
})
