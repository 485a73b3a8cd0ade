// An outage that goes out of a channel's sight isn't reported as seen there, nor as absent.

import { expect, test } from 'vitest'
import { openCompany } from '../support/company.ts'

const INCIDENT = { place: 'inc-42', thread: 'i' }

test("the receipt of a move onto a private SLO says that other channels can't see the outage any more", {
  tags: 'guessing',
}, async () => {
  const team = await openCompany()
  await team.say('/slo set checkout 99.9 30d', { place: 'pay' })
  await team.say('/slo set vault 99.9 30d', { place: 'x-security' })
  await team.send({ say: 'we were completely down from 14:00 to 16:00 today' }, INCIDENT)
  const { text } = await team.say('/slo edit 1 move=vault', { place: 'x-security' })
  expect(text).toContain("Other channels can't see the incident any more.")
  expect(text).not.toContain('can see')
})

test.each([
  ['with a line', ['cause: a bad deploy']],
  ['without lines', []],
])(
  "a thread %s says that it can't show its outage once the SLO has closed",
  { tags: 'guessing' },
  async (_, lines) => {
    const team = await openCompany()
    await team.say('/slo set checkout 99.9 30d', { place: 'pay' })
    for (const say of ['checkout was completely down from 14:00 to 16:00 today', ...lines])
      await team.send({ say }, INCIDENT)
    await team.say('/slo set checkout shared=no', { place: 'pay' })
    for (const command of ['/slo review', '/slo timeline']) {
      const { text } = await team.say(command, INCIDENT)
      expect(text).toContain("can't show")
      expect(text).not.toMatch(/missing|no incident|no timeline/)
    }
  },
)
