// /concept quotes the team's own glossary.

import { expect, test } from 'vitest'
import { openCompany } from '../../support/company.ts'
import { GUEST, type Who } from '../../support/team.ts'

const MEANING = 'The tariff ledger reconciler'
const TABLE = `| Term | Definition |\n|---|---|\n| PDX | Our parcel exchange |\n| TLR | ${MEANING} |\n| Quorum | Our forum |`

async function withUpload(text: string, place = 'sre') {
  const team = await openCompany()
  await team.send({ say: 'import this', files: [{ name: 'page.md', text }] }, { place })
  return async (term: string, who: Who = { place }) => (await team.say(`/concept ${term}`, who)).text
}

test.each([
  `# Onboarding\n\n${TABLE}`,
  `# Glossary\n\n- **PDX**: Our parcel exchange\n- **TLR**: ${MEANING}`,
  `# Acronyms\n\nPDX - Our parcel exchange\nTLR - ${MEANING}`,
  `# Onboarding\n\n## Our terms\n\n### Tariff tool (TLR)\n\n${MEANING}\n\n### PDX\n\nOur parcel exchange`,
])('a term gets its own line of %j', async (text) => {
  const shown = await (await withUpload(text))('tlr')

  expect(shown).toContain(MEANING)
  expect(shown).not.toContain('parcel')
})

test("a label outside a glossary defines nothing, and the library's own names stay", async () => {
  expect(await (await withUpload(`# Plans\n\n## Long term\n\n- TLR: ${MEANING}`))('TLR')).not.toContain(MEANING)
  expect(await (await withUpload(`# Glossary\n\n${TABLE}`))('quorum')).not.toContain('forum')
})

test("only a glossary's readers get its terms", async () => {
  const [open, closed] = [
    await withUpload(`# Glossary\n\n${TABLE}`),
    await withUpload(`# Glossary\n\n${TABLE}`, 'x-security'),
  ]

  expect(await open('TLR', { place: 'leads' })).toContain(MEANING)
  expect(await open('TLR', { place: 'leads', ...GUEST })).not.toContain(MEANING)
  expect(await closed('TLR')).toContain(MEANING)
  expect(await closed('TLR', { place: 'leads' })).not.toContain(MEANING)
})
