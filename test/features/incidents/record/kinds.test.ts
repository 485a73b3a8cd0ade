// Every kind of line can be typed, edited and read. A new kind joins these tests by itself.

import { describe, expect, test } from 'vitest'
import { ENTRY_KINDS, entryTitle, KINDS } from '../../../../src/features/record/entry-kinds.ts'
import { played } from '../../../support/channel.ts'

const WORDS = 'the purple queue'

describe.each(ENTRY_KINDS)('a line of the kind %s', (kind) => {
  const line = `${entryTitle(kind)}: ${kind === 'timeline' ? '14:10 ' : ''}${WORDS}`
  const review = () => played(`/slo set checkout 99.9 || /slo log checkout 2026-11-19 14:02-14:49 || ${line}`)

  test('is kept if it starts with the title that replies give it', async () => {
    const { lines } = await review()

    expect(await lines(kind)).toMatchObject([{ text: WORDS }])
  })

  test('is in the form behind Change', async () => {
    const { chat } = await review()
    const { form } = await chat.press((await chat.say('/slo review card')).tokenOf('Change'))

    expect(form?.fields.map(({ value }) => value)).toContainEqual(expect.stringContaining(WORDS))
  })

  test('is in the postmortem, after its summary', async () => {
    const { chat } = await review()
    const { answer } = await chat.say('/slo postmortem')

    expect(String(answer.markdown).split(`## ${KINDS.impact.title}`)[1]).toMatch(new RegExp(WORDS, 'i'))
  })
})
