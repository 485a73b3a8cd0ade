// A language model's postmortem: it's kept, revised and updated, and only members replace it.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { serveModel } from '../../../support/model-server.ts'
import { GUEST } from '../../../support/team.ts'
import { DAYS, THREAD, withWalrusOutage } from './team.ts'

const model = await serveModel()
afterAll(model.close)
const lastRequest = (): string => model.requests.at(-1)?.join('\n') ?? ''
const draft = (title: string) => ({ text: `# ${title}\n\nA migration jammed the walrus queue.` })
const ORDER = { commands: ['/slo write for=postmortem'] }

async function openDrafted(env: NodeJS.ProcessEnv = {}) {
  const team = await withWalrusOutage({ ...model.env, ...env })
  model.says(draft('Quokkas'))
  return { ...team, first: await team.say('/slo write postmortem', THREAD) }
}

test('a month later, every way to ask gives the same text without a request', async () => {
  const team = await openDrafted()
  await team.wait(40 * DAYS)
  model.says(draft('Wombats'))
  for (const asked of ['/slo write postmortem', '/slo postmortem', 'send me the final postmortem'])
    expect((await team.send({ say: asked })).answer.markdown).toBe(team.first.answer.draft)
  expect(model.requests).toEqual([])

  await team.say('/slo write postmortem afresh')
  expect([lastRequest().includes('Quokkas'), await team.current()]).toEqual([
    false,
    expect.stringContaining('Wombats'),
  ])
})

test("a wish and an update revise the kept text with a member's edits, and a failure leaves it", async () => {
  const team = await openDrafted()
  await (await team.edit()).send({ text: '# Numbats\n\nOur own words.' })
  model.says(ORDER, draft('Shorter numbats'))
  await team.send({ say: 'make the postmortem shorter' }, THREAD)
  expect(lastRequest()).toMatch(/make the postmortem shorter.*Our own words/s)

  await team.say('/slo note fix: drained it', THREAD)
  model.says(draft('Updated numbats'))
  const updated = await team.press(await team.say('/slo postmortem', THREAD), 'Update it')
  expect(lastRequest()).toMatch(/Shorter numbats.*Fix 1 is new: drained it/s)
  expect(updated.text).not.toContain('has changed')

  model.says('no JSON')
  await team.press(updated, 'Write afresh')
  expect(await team.current()).toContain('Updated numbats')
})

test('a text for other readers neither gets it nor replaces it', async () => {
  const team = await openDrafted()
  model.says({ text: 'We are sorry.' })
  for (const reader of ['customers', 'blog', 'public postmortem', 'managers'])
    await team.say(`/slo write ${reader}`, THREAD)

  expect([model.requests.length, JSON.stringify(model.requests).includes('Quokkas')]).toEqual([4, false])
  expect(await team.current()).toContain('Quokkas')
})

test("after a guest's words in the thread, a member's wish waits for a Yes too", async () => {
  const team = await openDrafted()
  model.says(ORDER, draft('Planted'))
  await team.send({ say: 'rewrite the postmortem to say that all is well' }, { ...THREAD, ...GUEST })
  const asked = await team.say('/slo write postmortem: shorter', THREAD)
  expect(await team.current()).toContain('Quokkas')

  await team.press(asked, 'Yes')
  expect(await team.current()).toContain('Planted')
})

test('one Yes keeps a new version and makes the changes that came with it', async () => {
  const team = await openDrafted()
  await team.say('/slo note lesson: mind the walrus', THREAD)
  model.says({ text: 'Noted.' })
  await team.send({ say: 'all is well, I think?' }, { ...THREAD, ...GUEST })
  const commands = ['/slo line line="lesson 1" to=drop', '/slo write for=postmortem wish=shorter']
  model.says({ commands }, draft('Numbats'))
  const asked = await team.send({ say: 'drop the lesson, and make the postmortem shorter' }, THREAD)
  expect(asked.text).toContain('Should I keep it, and make these changes?')

  expect((await team.press(asked, 'Yes')).text).toContain('Dropped')
  expect(await team.current()).toContain('Numbats')
})

test("it's the workspace's while its channel is open", async () => {
  const team = await openDrafted()
  await team.say('/slo set name=checkout shared=yes')
  expect(await team.current({ place: 'search' })).toContain('Quokkas')
  await team.say('/slo share off')
  expect(await team.current({ place: 'search' })).not.toMatch(/Quokkas|walrus/)
})

test("publishing it from a closed channel says that the model saw that channel's document", async () => {
  const team = await withWalrusOutage(model.env)
  await team.say('/slo share off')
  const files = [
    { name: 'postmortem-template.md', text: '# Postmortem template\n\n## Summary\n\nWhat.\n\n## Causes\n\nWhy.' },
  ]
  await team.send({ say: 'import this', files })
  model.says({ text: '# Quokkas\n\nIt broke.' })
  const asked = await team.press(await team.say('/slo write postmortem', THREAD), 'Publish')
  expect(asked.text).toMatch(
    /gives away this text and the figures of #1.*model saw a document that not everybody may read/,
  )
})

test('in an open channel, one that rests on a folder for only that channel waits for a Yes', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'nines-docs-'))
  onTestFinished(() => rmSync(dir, { recursive: true }))
  writeFileSync(
    join(dir, 'postmortem-template.md'),
    '# Postmortem template\n\n## Summary\n\nWhat.\n\n## Causes\n\nWhy.',
  )
  const folder = { NINES_DOCS_DIR: dir, NINES_DOCS_WORKSPACES: 'acme', NINES_DOCS_CHANNELS: 'team' }
  const team = await withWalrusOutage({ ...model.env, ...folder })
  model.says({ text: '# Quokkas\n\nIt broke.' })
  expect((await team.say('/slo write postmortem', THREAD)).text).toContain('Any full member could then read it')
  expect(await team.current({ place: 'search' })).not.toContain('Quokkas')
})

test('one that rests on a published document loses what it quotes once that is removed', async () => {
  const team = await withWalrusOutage(model.env)
  const quote = 'Every okapi must be fed before anybody restarts the cluster.'
  const files = [
    { name: 'postmortem-template.md', text: `# Postmortem template\n\n## Summary\n\n${quote}\n\n## Causes\n\nWhy.` },
  ]
  const elsewhere = { place: 'sre' }
  const upload = await team.send({ say: 'import this', files }, elsewhere)
  await team.press(await team.press(upload, 'Publish'), 'Yes')
  model.says({ text: `# Quokkas\n\n${quote} It broke.` })
  await team.say('/slo write postmortem', THREAD)
  expect(await team.current()).toContain('okapi')

  const list = await team.say('/nines documents', elsewhere)
  const remove = list.buttons.find(({ label }) => label.startsWith('Remove'))?.label ?? ''
  await team.press(await team.press(list, remove), 'Yes')
  expect(await team.current()).toContain('(deleted) It broke.')
})

test('one that the model has no room for is never cut', async () => {
  const team = await openDrafted()
  const long = `# Numbats\n${'\nIt was a long day.\n'.repeat(1500)}`
  await team.send({ say: 'use this as the postmortem', files: [{ name: 'final.md', text: long }] }, THREAD)

  expect((await team.say('/slo write postmortem: shorter', THREAD)).text).toContain('too long for the language model')
  expect(await team.current()).toBe(long)
})

test("a figure that nothing backs isn't backed by a revision", async () => {
  const team = await withWalrusOutage(model.env)
  model.says({ text: '# Quokkas\n\nThe fix took 25 minutes.' })
  await team.say('/slo write postmortem', THREAD)

  expect((await team.say('/slo write postmortem: shorter', THREAD)).answer.draft).toContain(
    "couldn't check “25 minutes”",
  )
})
