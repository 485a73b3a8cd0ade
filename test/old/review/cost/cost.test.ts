// What an incident cost is the same in every view, and is of the window and the terms that held then.

import { describe, expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

const UTC = { zone: async () => 'UTC' }
const slo = (form: string, raw: Record<string, string>) => ({ call: { command: 'slo', form, raw } })
const on = (day: string) => ({ now: Temporal.Instant.from(`2026-${day}T12:00:00Z`) })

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

  test('earns the credit of the month that it broke', async () => {
    const { text } = await (await reviewed(STORY)).measure('credit', { tiers: '10% below 99.9' })

    expect(text).toMatch(/^In October 2026: The credit is 10%.*\nIn November 2026: No credit/)
  })

  test('is imagined in both months', async () => {
    const { text } = await (await reviewed(STORY)).whatIf({ length: '30m' })

    expect(text).toMatch(/^14.6 minutes left.*in October 2026.*saved 30 minutes.*In November 2026: 43 minutes left/s)
  })

  test('stays in its month if it ends at midnight', async () => {
    const { chat } = await reviewed(STORY.replace('00:10', '00:00'))

    expect((await chat.say('/slo review card')).answer.costs).toMatchObject([{ to: '2026-11-01T00:00:00Z' }])
  })
})

test.each([
  ['calendar month', /^Yes, you breached 99.9% in October 2026\..*\nToday: 43 minutes left/],
  ['30d', /^Yes, you breached 99.9% at the time\..*\nToday: 43 minutes left/],
])('a breach is about the window of the incident, and then today (%s)', async (window, said) => {
  const { measure, whatIf } = await reviewed(`/slo set api 99.9 ${window} || /slo log api 2026-10-09 14:00-15:00`)

  expect((await measure('breach')).text).toMatch(said)
  expect((await whatIf({ length: '30m' })).answer).toMatchObject({ spentSeconds: 1800, from: expect.any(String) })
})

test("a later outage doesn't make an earlier one a breach of a rolling window", async () => {
  const { measure } = await reviewed(
    '/slo set api 99.9 || /slo log api 10:00-11:00 || ^/slo log api yesterday 10:00-10:05',
  )

  expect((await measure('breach')).text).toMatch(
    /^Whether you were within 99.9% at the time depends.*38 minutes left.*\nToday: over budget by 22/,
  )
})

describe('a postmortem accounts for the difference between its balances', () => {
  const impactOf = async (messages: string) =>
    String((await openChat(UTC).say(`/slo set api 99.9 30d || ${messages}`)).answer.markdown)
  const OVERLAP = '/slo log api 10:00-13:00 5% || ^/slo log api 11:00-12:00'

  test('if another incident began meanwhile', async () => {
    expect(await impactOf(`${OVERLAP} || /slo postmortem 1`)).toMatch(
      /9 of 43.2 minutes.*43.2 minutes left before, over budget by 22.8 minutes after. Other incidents spent 57 minutes/s,
    )
  })

  test('if it began during another', async () => {
    expect(await impactOf(`${OVERLAP} || /slo postmortem 2`)).toMatch(
      /57 of 43.2 minutes.*leaves out what #1 spent.*40.2 minutes left before, over budget by 19.8 minutes after/s,
    )
  })

  test('if older downtime left the window', async () => {
    expect(
      await impactOf('/slo log api 2026-10-21 10:00-10:10 || ^/slo log api 09:50-10:20 || /slo postmortem'),
    ).toMatch(/33.2 minutes left before, 13.2 minutes left after. Meanwhile 10 minutes came back/)
  })
})

test.each(['99.5 30d', '99.9 calendar quarter', '99 7d'])(
  'a later change to %s leaves its cost alone',
  async (terms) => {
    const { chat } = await reviewed('/slo set api 99.9 30d || /slo log api yesterday 10:00-11:00')
    await chat.say(`/slo set api ${terms}`, on('11-21'))

    expect((await chat.say('/slo review card', on('11-22'))).text).toMatch(
      /Took 139%.*The SLO was 99.9% over 30 days then/,
    )
    expect((await chat.send(slo('measure', { what: 'cost' }), on('11-22'))).text).toMatch(/^It took 139%/)
  },
)

test('a window that is corrected at once never held', async () => {
  const { chat } = await reviewed(
    '/slo set api 99.9 30d || /slo set api 99.9 calendar month || /slo log api yesterday 10:00-11:00',
  )

  expect((await chat.say('/slo review card')).answer.costs).toMatchObject([{ windowKind: 'calendar' }])
})

test('a what-if without a saved SLO is about the window of its incident, like its cost', async () => {
  const { measure, whatIf } = await reviewed('/slo tell when="2026-10-09 14:00-15:10" target=99.9')
  const shorter = await whatIf({ length: '30m' })

  expect((await measure('cost')).text).toContain('(70 of 43 minutes)')
  expect(shorter.text).toMatch(/^As a what-if: 13 minutes left.*the window that ended on 9 Oct.*saved 40 minutes/s)
  expect(shorter.answer).toMatchObject({ type: 'error-budget', spentSeconds: 1800, hypothetical: true })
  expect((await whatIf({ target: '99.5' })).answer).toMatchObject({ spentSeconds: 4200, budgetSeconds: 12_960 })
})
