// An upload is the workspace's while its channel is open.

import { expect, test } from 'vitest'
import { openCompany } from '../../support/company.ts'
import { GUEST, type Who } from '../../support/team.ts'

const files = [{ name: 'spool.md', text: '# The spool runbook\n\nDrain the llama spool with zebractl.' }]

async function withUpload(place: string) {
  const team = await openCompany()
  const kept = await team.send({ say: 'import this', files }, { place })
  const finds = async (who: Who = { place: 'leads' }) =>
    JSON.stringify((await team.say('/nines search llama spool', who)).reply).includes('zebractl')
  return { ...team, kept, finds }
}

test('members find it anywhere until its channel turns private, and guests only there', async () => {
  const team = await withUpload('sre')
  expect(team.kept.text).toContain('anywhere in this workspace')
  expect(await team.finds()).toBe(true)
  expect(await team.finds({ place: 'leads', ...GUEST })).toBe(false)
  expect(await team.finds({ place: 'sre', ...GUEST })).toBe(true)

  await team.turn('sre', 'private')
  expect(await team.finds()).toBe(false)
  expect(await team.finds({ place: 'sre' })).toBe(true)
  expect(await team.finds()).toBe(false)
})

test("a closed channel's stays there until it's published, and then outlives the channel", async () => {
  const team = await withUpload('x-security')
  expect(team.kept.text).toContain('in this channel')
  expect(await team.finds()).toBe(false)

  await team.press(await team.press(team.kept, 'Publish'), 'Yes')
  await (await team.parts.store()).places.remove('acme', 'x-security')
  expect(await team.finds()).toBe(true)
})

test("taking back its publication doesn't claim to hide it while its channel is open", async () => {
  const team = await withUpload('sre')
  const published = await team.press(await team.press(team.kept, 'Publish'), 'Yes')
  expect((await team.press(published, 'Undo')).text).toContain('can still read')
})

test.for([{ hasGuests: async () => true }, { hasOutsiders: async () => true }])(
  "with %o, a member gets another channel's document alone",
  { tags: 'guessing' },
  async (strangers) => {
    const team = await withUpload('sre')
    const where = { place: 'partners', thread: 'T', ...strangers }
    const found = await team.send({ say: 'how do I drain the llama spool?' }, where)
    expect([found.to, found.text]).toEqual(['asker', expect.stringContaining('zebractl')])
  },
)
