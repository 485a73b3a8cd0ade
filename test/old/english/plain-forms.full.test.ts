// Every example of a plain form matches its own template and acts at once, and a template accounts for the whole message.

import { describe, expect, test } from 'vitest'
import { PLAIN_FORMS } from '../../../src/old/english/plain-forms/table.ts'
import { openChat } from '../../support/channel.ts'

const examples = PLAIN_FORMS.flatMap(({ examples, after }) => examples.map((example) => ({ example, after })))

async function isPlain(message: string, after?: string): Promise<boolean> {
  const chat = openChat()
  if (after) await chat.say(after)
  return /^Decided.*\n {2}"a plain form"/m.test(await chat.explain(message))
}

describe.each(examples)('$example', ({ example, after }) => {
  test('is plain, also when it is said politely', async () => {
    expect(await isPlain(example, after)).toBe(true)
    expect(await isPlain(`Ok, please ${example}`, after)).toBe(true)
  })

  test('gets no question back and no condition', async () => {
    const { answer, labels } = await openChat().say([after ?? [], example].flat().join(' || '))

    expect(labels).not.toContain('Yes')
    expect(answer).not.toHaveProperty('without')
    expect(answer.type).not.toMatch(/^(?:bug|quiet|unknown|review-offer)$/)
  })

  test('is not plain with other words before it', async () => {
    expect(await isPlain(`I can't believe that somebody wrote ${example}`, after)).toBe(false)
  })
})

test.each([
  'checkout is back?',
  'checkout is back to throwing errors',
  'checkout went down on Tuesday at 14:02',
  'log 25 minutes on checkout from yest',
  'log 25 minutes on chekout',
  'log 25 minutes on checkouts',
  'remember: our SLO is 99.5',
  'assign action 1 to Mia and push it to Friday',
])('%j is no plain form', async (message) => {
  expect(await isPlain(message, '/slo set checkout 99.9 || checkout went down at 09:00')).toBe(false)
})
