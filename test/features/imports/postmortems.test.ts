// What an uploaded postmortem's fields and checkboxes mean.

import { expect, test } from 'vitest'
import { openTeam } from '../../support/team.ts'

async function upload(body: string) {
  const team = await openTeam()
  await team.say('/slo set portal 99.9 30d')
  const text = `# The portal was down\n\n${body}`
  return { ...team, offer: await team.send({ say: 'import this', files: [{ name: 'portal.md', text }] }) }
}

const fields = (start: string, end: string): string =>
  `- **Key events**\n  - ${start} 2027-05-04 10:00\n  - ${end} 2027-05-04 10:40\n`

test.each([
  ['First detected:', 'Repaired:', true],
  ['First detected', 'Repaired', true],
  ['Detected:', 'Resolved:', true],
  ['Started:', 'Time repaired:', false],
])('“%s” and “%s” give its times', async (start, end, mayBeLonger) => {
  const { offer } = await upload(fields(start, end))

  expect(offer.text).toContain('40 minutes, 4 May 10:00')
  expect(offer.text.includes('may have begun earlier')).toBe(mayBeLonger)
})

test('a start wins over the detection, and the repair over the closing', async () => {
  const others = '  - Started: 2027-05-04 09:50\n  - Resolved: 2027-05-04 12:00'
  const { offer } = await upload(fields('First detected:', 'Repaired:') + others)

  expect(offer.text).toContain('50 minutes, 4 May 09:50')
})

test("a cancelled action isn't open, and one that's under way is", async () => {
  const actions = [
    '[-] Buy certificates',
    '[~] Add a pager',
    '[/] Write a runbook',
    '[x] Renew it',
    '[ ] Add an alert',
  ]
  const list = actions.map((action) => `- ${action}`).join('\n')
  const { offer, press, say } = await upload(`${fields('Started:', 'Resolved:')}\n## Action items\n${list}`)
  await press(offer, 'Yes')

  const open = (await say('/slo actions')).answer.actions
  expect(open).toMatchObject([{ text: 'Write a runbook' }, { text: 'Add an alert' }])
})
