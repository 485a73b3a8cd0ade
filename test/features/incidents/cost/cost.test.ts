// What an incident cost is the same in every view, and is of the window and the terms that held then.

import { describe, expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

const UTC = { zone: async () => 'UTC' }
const on = (day: string) => ({ now: Temporal.Instant.from(`2026-${day}T12:00:00Z`) })
const slo = (form: string, raw: Record<string, string>) => ({ call: { command: 'slo', form, raw } })

async function reviewed(messages: string) {
  const chat = openChat(UTC)
  await chat.say(messages)
  return {
    chat,
    measure: (what: string, more = {}) => chat.send(slo('measure', { what, ...more })),
    whatIf: (raw: Record<string, string>) => chat.send(slo('what-if', raw)),
  }
}

describe('an incident over the end of a month', () => {
  const STORY = '/slo set api 99.9 calendar month || /slo log api 2026-10-31 23:00 - 2026-11-01 00:10'

  test('has a cost in each month, on the card, in the postmortem and in the answer', async () => {
    const { chat, measure } = await reviewed(STORY)
    const [card, postmortem] = [await chat.say('/slo review card'), await chat.say('/slo postmortem')]

    for (const said of [card.text, String(postmortem.answer.markdown), (await measure('cost')).text])
      expect(said).toMatch(/134% of the (?:error )?budget in October 2026.*23% of the (?:error )?budget in November/s)
    expect(card.answer.costs).toMatchObject([
      { spentSeconds: 3600, remainingAtStartSeconds: 2678.4, remainingAtEndSeconds: -921.6, met: false },
      { spentSeconds: 600, remainingAtStartSeconds: 2592, remainingAtEndSeconds: 1992, met: true },
    ])
    expect(postmortem.answer.costs).toEqual(card.answer.costs)
  })

  test('stays in its month if it ends at midnight', async () => {
    const { chat } = await reviewed(STORY.replace('00:10', '00:00'))

    expect((await chat.say('/slo review card')).answer.costs).toMatchObject([{ to: '2026-11-01T00:00:00Z' }])
  })
})

test('a window that is corrected at once never held', async () => {
  const { chat } = await reviewed(
    '/slo set api 99.9 30d || /slo set api 99.9 calendar month || /slo log api yesterday 10:00-11:00',
  )

  expect((await chat.say('/slo review card')).answer.costs).toMatchObject([{ windowKind: 'calendar' }])
})

test("a later outage doesn't make an earlier one a breach of a rolling window", async () => {
  const { measure } = await reviewed(
    '/slo set api 99.9 || /slo log api 10:00-11:00 || ^/slo log api yesterday 10:00-10:05',
  )

  for (const which of [{}, { incident: '2' }])
    expect((await measure('breach', which)).text).toMatch(/^(?!Yes).*38 minutes left.*\nToday: Over budget by 22/)
  expect((await measure('met')).text).toMatch(/^No, you breached/)
})

test.each(['99.5 30d', '99.9 calendar quarter', '99 7d'])(
  'a later change to %s leaves a cost alone',
  async (terms) => {
    const { chat } = await reviewed('/slo set api 99.9 30d || /slo log api yesterday 10:00-11:00')
    await chat.say(`/slo set api ${terms}`, on('11-21'))

    expect((await chat.say('/slo review card', on('11-22'))).text).toContain('It took 139%')
    expect((await chat.send(slo('measure', { what: 'cost' }), on('11-22'))).text).toMatch(/^It took 139%/)
  },
)

test("an incident stops counting by today's window", async () => {
  const { chat } = await reviewed('/slo set api 99.9 30d || /slo log api yesterday 10:00-11:00')
  await chat.say('/slo set api 99 7d', on('11-21'))

  expect((await chat.send(slo('measure', { what: 'leaves' }), on('11-22'))).text).toContain('on 26 Nov')
})
