// A line's name decides which line changes, whatever the change is.

import { describe, expect, test } from 'vitest'
import { LINE_KINDS, lineTitle } from '../../../../src/values/review/kinds.ts'
import { played } from '../../../support/channel.ts'

const REVIEW = [
  '/slo tell when="yesterday 14:00-15:00" target=99.9',
  '/slo note timeline: 14:20 checkout restarted',
  '/slo note action: fix the pager',
].join(' || ')

describe.each(LINE_KINDS.filter((kind) => kind !== 'timeline' && kind !== 'action'))('a line of kind %s', (kind) => {
  const withLine = `${REVIEW} || /slo note kind=${kind} text="checkout was slow" time=14:20`

  test('is moved by its own name', async () => {
    const { lines } = await played(`${withLine} || /slo line line="${kind} 1" time=14:30`)

    expect(await lines(kind)).toMatchObject([{ at: '2026-11-19T13:30:00Z' }])
    expect(await lines('timeline')).toMatchObject([{ at: '2026-11-19T13:20:00Z' }])
  })

  test.each([`${kind} 1`, `${lineTitle(kind)} at 14:20`])('is dropped as "%s"', async (name) => {
    const { record } = await played(`${withLine} || /slo line line="${name}" to=drop`)

    expect((await record()).lines).toMatchObject([{ kind: 'timeline' }, { kind: 'action' }])
  })
})

test.each([
  ['"impact 1" time=14:30', 'Only a line of the timeline'],
  ['line="the last impact" time=14:30', 'Only a line of the timeline'],
  ['line="action 1" time=14:30', 'Only a line of the timeline'],
  ['line="impact on checkout" time=14:30', 'Which line'],
  ['line="lesson 1" time=14:30', "I can't find"],
  ['impact 1 done', 'Only an action'],
  ['line="timeline 1" owner=Dana', 'Only an action'],
  ['line=impact due=Monday', 'Only an action'],
  ['line="impact 1" ticket=OPS-1', 'Only an action'],
])('/slo line %s changes no line of another kind', async (options, expected) => {
  const { chat, record } = await played(`${REVIEW} || /slo note impact: checkout was slow`)
  const before = await record()

  expect((await chat.say(`/slo line ${options}`)).text).toContain(expected)
  expect(await record()).toEqual(before)
})

test.each([
  ['line=1 time=14:30', 'timeline', { at: '2026-11-19T13:30:00Z' }],
  ['line=1 to=done', 'action', { done: true }],
  ['line="fix the pager" to=done', 'action', { done: true }],
])('/slo line %s takes the kind from the change', async (options, kind, expected) => {
  const { lines } = await played(`${REVIEW} || /slo note fix: rolled back || /slo line ${options}`)

  expect(await lines(kind)).toMatchObject([expected])
})
