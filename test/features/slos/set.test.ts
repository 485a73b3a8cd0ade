// /slo set only needs a target for an SLO that isn't saved yet.

import { expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { openTeam } from '../../support/team.ts'

test.each([
  ['traffic="2M a day"', { eventsPerDay: 2_000_000, windowSeconds: 28 * 86_400 }],
  ['window=7d', { windowSeconds: 7 * 86_400 }],
  ['shared=yes', { shared: true }],
])('a saved SLO keeps its target when %s is set', async (option, changed) => {
  const { answer } = await openChat().say(`/slo set api 99.5 28d || /slo set name=api ${option}`)

  expect(answer).toMatchObject({ type: 'slo', saved: 'changed', targetText: '99.5', ...changed })
})

test.each([
  ['a new SLO', '/slo set api 99.5 || /slo set name=web traffic="2M a day"'],
  ['a forgotten SLO', '/slo set web 99.5 || /slo forget web || /slo set name=web traffic="2M a day"'],
])('%s asks for its target, and keeps the other values', async (_, messages) => {
  const chat = openChat()

  expect((await chat.say(messages)).text).toContain("What's your SLO?")
  expect((await chat.say('99.9')).answer).toMatchObject({ name: 'web', targetText: '99.9', eventsPerDay: 2_000_000 })
})

test('the name of a saved SLO alone asks for the new target', async () => {
  expect((await openChat().say('/slo set api 99.5 || /slo set api')).text).toContain("What's your SLO?")
})

test.each([
  ['28d', 28],
  ['28 days', 28],
  ['over 2 weeks', 14],
  ['weekly', 7],
])('"/slo set api %s" only changes the window', async (window, days) => {
  const { answer } = await openChat().say(`/slo set api 99.5 30d || /slo set api ${window}`)

  expect(answer).toMatchObject({ name: 'api', saved: 'changed', targetText: '99.5', windowSeconds: days * 86_400 })
})

test.each([
  ['error rate < 1%', '99', 30],
  ['error rate<10%', '90', 30],
  ['errors under 0.1% 28d', '99.9', 28],
  ['errors under 10%', '90', 30],
  ['<0.5% errors over 7 days', '99.5', 7],
])('"/slo set api %s" offers the target %s', async (limit, targetText, days) => {
  const chat = openChat()
  const { tokenOf } = await chat.say(`/slo set api ${limit}`)
  const { answer } = await chat.press(tokenOf(`Save api at ${targetText}%`))

  expect(answer).toMatchObject({ name: 'api', saved: 'new', targetText, windowSeconds: days * 86_400 })
})

test.each([
  ['api >= 99.9%', 'api', '99.9'],
  ['api errors 99.9%', 'api errors', '99.9'],
  ['api 28 days 99.5', 'api', '99.5'],
])('"/slo set %s" saves %s with the target %s', async (line, name, targetText) => {
  expect((await openChat().say(`/slo set ${line}`)).answer).toMatchObject({ name, targetText })
})

test.each(['error rate < 0.01', 'error rate < 99%'])('the limit "%s" is no target', async (limit) => {
  const { text, labels } = await openChat().say(`/slo set api ${limit}`)

  expect(text).toContain('the percentage that has to succeed')
  expect(labels.join()).not.toContain('Save')
})

test.each([
  ['private', false],
  ['not shared', false],
  ['monthly private', false],
  ['shared', true],
])('"/slo set api %s" changes who sees it, without a question', async (words, isShared) => {
  const team = await openTeam()
  await team.say('/slo set api 99.5')
  const { answer } = await team.say(`/slo set api ${words}`)

  expect(answer).toMatchObject({ name: 'api', saved: 'changed', targetText: '99.5' })
  expect(answer.shared ?? false).toBe(isShared)
})
