// A member's own postmortem, without a language model: how it's kept, who gets it, and what deletes it.

import { dirname } from 'node:path'
import { describe, expect, test } from 'vitest'
import { erasing } from '../../../../src/assistant/messages/erase.ts'
import { recordQueries } from '../../../../src/features/record/queries.ts'
import { mention } from '../../../../src/lib/format/mentions.ts'
import type { Entry } from '../../../../src/store/record.ts'
import { tablesWith } from '../../../store/sample.ts'
import { ENGINES } from '../../../support/stores.ts'
import { GUEST } from '../../../support/team.ts'
import { DAYS, THREAD, withWalrusOutage } from './team.ts'

const TEXT = '# Quokkas\n\nA migration jammed the walrus queue. Nobody lost an order.\n'
const OTHER = { place: 'search' }

test('a pasted text is the postmortem a month later, and Undo goes back one version', async () => {
  const team = await withWalrusOutage()
  await team.paste(TEXT)
  const second = await team.paste('# Wombats\n\nAnother text.')
  await team.press(second, 'Undo')
  await team.wait(40 * DAYS)

  expect((await team.send({ say: 'send me the final postmortem' })).answer.markdown).toBe(TEXT)
  for (const line of ['/slo write postmortem', '/slo write the postmortem again'])
    expect((await team.say(line)).answer.markdown).toBe(TEXT)
  expect((await team.say('/slo write customers')).text).not.toMatch(/Quokkas|walrus/)
  expect((await team.say('/slo write postmortem afresh')).answer.markdown).toContain('## Summary')
})

test('a file is kept whole, or not at all', async () => {
  const team = await withWalrusOutage()
  const upload = (text: string) =>
    team.send({ say: 'here is our final postmortem', files: [{ name: 'final.md', text }] }, THREAD)
  const long = `${TEXT}${'\nIt was a long day.\n'.repeat(1500)}`
  await upload(long)

  expect((await upload(long.repeat(2))).text).toContain("I've kept nothing")
  expect(await team.current()).toBe(long)
  expect((await team.say('/slo write postmortem edit', THREAD)).text).toContain('too long for a form')
})

test('the form spreads a text over boxes that Slack takes, and refuses a box that may have been cut', async () => {
  const team = await withWalrusOutage()
  const long = `${TEXT}${'\nIt was a long day.\n'.repeat(300)}`
  await team.paste(long)
  const { boxes, send } = await team.edit()
  const [text = '', text2 = '', text3 = ''] = boxes

  expect(Math.max(...boxes.map(({ length }) => length))).toBeLessThan(3000)
  expect((await send({ text: 'x'.repeat(4000) })).text).toContain('may have been cut off')
  await send({ text: text.replace('Quokkas', 'Numbats'), text2, text3 })
  expect(await team.current()).toBe(long.replace('Quokkas', 'Numbats'))
  expect((await send({ text: 'From a stale form.' })).text).toContain('has just changed')
})

test('a table that is longer than a box goes through the form in one piece', async () => {
  const team = await withWalrusOutage()
  const long = `${TEXT}\n${'| 14:02 | Something happened |\n'.repeat(120)}`
  await team.paste(long)
  const { boxes, send } = await team.edit()
  const [text = '', text2 = ''] = boxes

  await send({ text: text.replace('Quokkas', 'Numbats'), text2 })
  expect(await team.current()).toBe(long.replace('Quokkas', 'Numbats'))
})

test('it says what has changed since, until somebody says that it is up to date', async () => {
  const team = await withWalrusOutage()
  await team.paste(TEXT)
  for (const line of ['/slo edit end=14:55', '/slo note fix: drained it', '/slo line "cause 1" drop'])
    await team.say(line, THREAD)
  await (await team.edit()).send({ text: `${TEXT}\nA typo less.` })
  const outdated = await team.say('/slo postmortem', THREAD)

  expect(outdated.text).toMatch(
    /#1 is now: 53 minutes.*Fix 1 is new: drained it.*ause 1 has been removed, so the sen/s,
  )
  await team.press(outdated, "It's up to date")
  expect((await team.say('/slo postmortem', THREAD)).text).not.toContain('has changed')
})

test.each([
  ['a guest', { ...THREAD, ...GUEST }],
  ['a forward', { ...THREAD, forwarded: TEXT }],
])("%s only replaces it after a member's Yes", async (_, who) => {
  const team = await withWalrusOutage()
  await team.paste(TEXT)
  const asked = await team.paste('# Planted\n\nAll is well.', who)
  await team.press({ ...asked, who: THREAD }, 'Yes', GUEST)
  expect([asked.text, await team.current()]).toEqual([expect.stringContaining('All is well'), TEXT])

  await team.press({ ...asked, who: THREAD }, 'Yes')
  expect(await team.current()).toContain('Planted')
})

test("another channel only gets a closed one's once it's published", async () => {
  const team = await withWalrusOutage()
  await team.say('/slo share off')
  await team.say('/slo set name=checkout shared=yes')
  const kept = await team.paste(TEXT)
  expect(await team.current(OTHER)).not.toContain('Quokkas')
  expect((await team.paste('# Ours\n\nNo.', OTHER)).text).toContain('belongs to another channel')

  await team.press(await team.press(kept, 'Publish'), 'Yes')
  expect(await team.current(OTHER)).toBe(TEXT)
  expect((await team.say('/slo postmortem 1', { ...OTHER, ...GUEST })).text).not.toContain('Quokkas')
  expect((await team.say('/slo audit')).text + (await team.say('/slo export')).text).not.toContain('Quokkas')
})

test('a member edits it from any open channel, and all get the latest, with what has changed since', async () => {
  const team = await withWalrusOutage()
  await team.paste(TEXT)
  await team.say('/slo note #1 fix: a restart', { place: 'reviews' })
  await team.say('/slo postmortem 1', { ...OTHER, thread: 'O' })
  await (await team.edit({ ...OTHER, thread: 'O' })).send({ text: '# Numbats' })
  const shown = await team.say('/slo postmortem 1')
  expect(shown.text).toMatch(/Fix 1 is new.*Numbats/s)

  await team.press(shown, "It's up to date")
  await team.say('/slo share off', { place: 'reviews' })
  expect((await team.say('/slo postmortem 1')).text).not.toMatch(/is new|removed/)
})

test("a version from other channels' words waits for a Yes where guests could read it", async () => {
  const team = await withWalrusOutage()
  const beside = { ...THREAD, hasGuests: async () => true }
  await team.say('/slo note #1 fix: the okapi restart', { place: 'reviews' })
  const { boxes, send } = await team.edit(beside)
  expect((await send({ text: `${boxes[0]}\n\nThanks.` })).text).toContain('words from other channels')
  expect(await team.current(GUEST)).not.toContain('okapi')
})

test('a paste beside guests is kept once, so one Undo takes it back', async () => {
  const team = await withWalrusOutage()
  const kept = await team.paste(TEXT, { ...THREAD, hasGuests: async () => true })
  expect(kept.to).toBe('place')
  await team.press(kept, 'Undo')
  expect(await team.current()).not.toContain('Quokkas')
})

test("any member publishes an open review whole, as one document that the publishing channel's guests don't get", async () => {
  const team = await withWalrusOutage()
  for (const where of [OTHER, { place: 'leads' }]) {
    await team.say(`/slo note #1 lesson: ask ${where.place}`, where)
    const asked = await team.press(await team.say('/slo postmortem 1', where), 'Publish')
    expect(asked.text).not.toContain('gives away')
    await team.press(asked, 'Yes')
  }
  await team.say('/slo share off')
  expect((await team.say('/nines documents', OTHER)).answer.count).toBe(1)
  expect((await team.say('/nines search walrus queue', OTHER)).text).toContain('jammed')
  expect((await team.say('/nines documents', { place: 'leads', ...GUEST })).answer.count).toBe(0)
})

test('a team publishes the review of its incident that began in a closed channel, without the lines from there', async () => {
  const team = await withWalrusOutage()
  await team.say('/slo set name=checkout shared=open')
  const elsewhere = { place: 'inc-7', thread: 'I' }
  for (const line of ['/slo share off', '/slo log checkout 09:00-09:10', '/slo note cause: a secret deal'])
    await team.say(line, elsewhere)
  const asked = await team.press(await team.say('/slo postmortem 2'), 'Publish')
  await team.press(asked, 'Yes')

  expect(asked.text).toContain("leaves out what I can't show here")
  expect((await team.say('/nines documents', OTHER)).answer.count).toBe(1)
  expect((await team.say('/nines search secret deal', OTHER)).text).not.toContain('a secret deal')
})

test('it follows its incident into a join', async () => {
  const team = await withWalrusOutage()
  const later = { thread: 'U' }
  await team.say('/slo log checkout 15:30-15:40', later)
  await team.paste(TEXT, later)
  await team.say('/slo join 1, 2')

  expect(await team.current()).toBe(TEXT)
})

describe.each(ENGINES)('on $name', ({ fresh }) => {
  async function openStored() {
    const config = await fresh()
    const team = await withWalrusOutage(
      config.engine === 'sqlite' ? { DATA_DIR: dirname(config.file) } : { DATABASE_URL: config.url },
    )
    await team.paste(`${TEXT}\nAn older version.`)
    await team.paste(`${TEXT}\n${mention('U0GRACE')} led it.`)
    return { ...team, store: await team.parts.store(), tablesWith: (word: string) => tablesWith(config, word) }
  }
  type Stored = Awaited<ReturnType<typeof openStored>>

  const DELETIONS: Record<string, (team: Stored) => Promise<unknown>> = {
    'a deleted channel': ({ store }) => store.places.remove('acme', 'team'),
    'a removed workspace': ({ store }) => store.removeWorkspace('acme'),
    "a person's direct messages": ({ store }) => store.removePerson('acme', 'mia', ['team']),
    'a removed incident': ({ say, wait }) => say('/slo remove 1').then(() => wait(31 * DAYS)),
    'a forgotten SLO whose text is dropped': async ({ say, press, wait }) => {
      await say('/slo forget checkout')
      await press(await press(await say('/slo postmortems'), 'Open'), 'Drop it')
      await wait(31 * DAYS)
    },
  }

  test.each(Object.entries(DELETIONS))('%s leaves nothing of it', async (_, deletion) => {
    const team = await openStored()
    expect(await team.tablesWith('Quokkas')).toEqual(['changes', 'postmortems'])
    await deletion(team)
    expect(await team.tablesWith('Quokkas')).toEqual([])
  })

  test("a line that's erased with its watched message takes its sentence along at once, and Undo doesn't bring it back", async () => {
    const team = await openStored()
    const latest = await team.paste(`${TEXT}\nThe latest version.`)
    const [line] = await team.store.use(recordQueries).find('line', { workspace: 'acme', kind: 'cause' })
    await team.store.use(erasing).erase(line as Entry, 0)
    await team.press(latest, 'Undo')

    expect([await team.current(), await team.tablesWith('walrus')]).toEqual([expect.stringContaining('led it'), []])
  })

  test('a line that gets another kind keeps its sentence, until it is dropped', async () => {
    const team = await openStored()
    await team.say('/slo line "cause 1" kind=lesson', THREAD)
    await team.wait(31 * DAYS)
    expect(await team.current()).toContain('walrus')

    await team.say('/slo line incident=1 line="lesson 1" to=drop')
    await team.wait(31 * DAYS)
    expect(await team.tablesWith('walrus')).toEqual([])
  })

  test("a dropped line's sentence and the earlier versions go after 30 days, and a deleted person at once", async () => {
    const team = await openStored()
    await team.store.removePerson('acme', 'U0GRACE')
    expect(await team.tablesWith(mention('U0GRACE'))).toEqual([])
    await team.say('/slo line "cause 1" drop', THREAD)
    await team.wait(31 * DAYS)

    expect(await team.current()).toBe('# Quokkas\n\n(deleted) Nobody lost an order.\n\nsomebody led it.\n')
    expect([await team.tablesWith('walrus'), await team.tablesWith('older version')]).toEqual([[], []])
  })
})
