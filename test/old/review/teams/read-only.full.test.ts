// No button or form in another channel writes to a shared review, or seems to.

import { expect, test } from 'vitest'
import { buttonsOf } from '../../../../src/core/replies/layout.ts'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import { formOf } from '../../../../src/core/reply.ts'
import type { Reply } from '../../../../src/core/reply.ts'
import { type Company, openCompany } from './company.ts'

const REFUSED = "That's in another team's review, so I've changed nothing. Tell me in #green."

/** search has a logged and an unconfirmed review, both with gaps. */
async function withReviews(): Promise<Company> {
  const company = await openCompany()
  await company.say('green/1', '/slo log search today 10:00-10:20')
  await company.say('green/2', 'search was down today 14:00-14:10')
  for (const thread of ['green/1', 'green/2']) {
    await company.say(thread, '/slo note cause: the plover certificate expired')
    await company.say(thread, '/slo note action: replace the quokka proxy')
  }
  return company
}

const READS = [
  ...['summary', 'card', 'missing', 'actions', 'timeline'].map((part) => `/slo review ${part} incident=1 name=search`),
  ...[
    '/slo postmortem search 1',
    '/slo postmortem search U2',
    '/slo actions search',
    '/slo similar certificate expired',
  ],
]

test.each(['review/r', 'red/r', 'dm/d'])('no control in %s opens a form or writes a line', async (place) => {
  const company = await withReviews()
  await company.share('green')
  const store = await company.team.main.store()
  const lastLine = () => store.reviews.lastId('W1')
  const atHome = async () => (await company.say('green', '/slo postmortem 1')).answer
  const before = [await lastLine(), await atHome()]
  const pressed = new Set<string>()
  const faults: string[] = []
  async function pressAll(reply: Reply, path: string): Promise<void> {
    if (formOf(reply) || /can't see any lines|changed nothing/.test(plainReply(reply)))
      faults.push(`${path}: ${plainReply(reply)}`)
    // Further on, the buttons lead through the whole library.
    if (path.split(' > ').length > 2) return
    for (const { label, token } of buttonsOf(reply)) {
      // Each retry of the scripted model has a new token, and Report is the form for a mistake in the library.
      if (pressed.has(token) || ['Try again', 'Report'].includes(label)) continue
      pressed.add(token)
      await pressAll(await company.send(place, { press: token, on: 'public' }, 'U2'), `${path} > ${label}`)
    }
  }
  for (const words of READS) await pressAll(await company.say(place, words, 'U2'), words)
  for (const form of ['ask', 'prevent']) {
    const raw = {
      incident: '1',
      name: 'search',
      ...(form === 'ask' && { question: 'who paged the vendor?', lines: 'none' }),
    }
    await pressAll(await company.send(place, { call: { command: 'slo', form, raw } }, 'U2'), form)
  }

  expect(faults).toEqual([])
  expect(pressed.size).toBeGreaterThan(8)
  expect([await lastLine(), await atHome()]).toEqual(before)
})

test('the card says where the review is, and its old buttons and open forms are refused', async () => {
  const company = await withReviews()
  const old = await company.say('review/r', '/slo review card incident=1 name=search')
  const forms = [await company.press(old, /^Edit/), await company.press(old, /^Add/)]
  await company.share('green')

  for (const label of [/^Edit/, /^Add/]) expect(plainReply(await company.press(old, label))).toContain(REFUSED)
  for (const form of forms) {
    const filled = { fill: formOf(form)?.submit ?? '', values: { [form === forms[0] ? 'cause' : 'text']: 'a zebra' } }
    expect(plainReply(await company.send('review/r', filled))).toContain(REFUSED)
  }
  const card = await company.say('review/r', '/slo review card')
  expect(plainReply(card)).toContain('Its review is written in the channel of search')
  expect(buttonsOf(card).map(({ label }) => label)).toEqual(['Postmortem'])
  expect(plainReply(await company.press(card, /^Postmortem/))).toContain('plover')
  expect(plainReply(await company.say('green', '/slo postmortem 1'))).toContain('Still missing')
})

test('a typed line says that it stays in its channel, where it can be edited', async () => {
  const company = await withReviews()
  await company.share('green')
  await company.say('review/r', '/slo postmortem search 1')

  expect(await company.ask('review/r', '/slo note lesson: mind the gap')).toContain('That stays here')
  expect(formOf(await company.press(await company.say('review/r', '/slo review card'), /^Edit/))).toBeDefined()
  for (const change of ['title=zebra', 'detected=10:05'])
    expect(await company.ask('review/r', `/slo edit 1 ${change}`)).toContain('That stays here')
  expect(await company.ask('green/1', '/slo note lesson: mind the step')).not.toContain('stays here')
})

test('so does a cause in plain words that the built-in reader keeps', async () => {
  const company = await withReviews()
  await company.share('green')
  await company.say('review/r', '/slo postmortem search 1')

  const asked = await company.say('review/r', 'the root cause was an expired certificate')

  expect(plainReply(await company.press(asked, /^Yes/))).toContain('That stays here')
})
