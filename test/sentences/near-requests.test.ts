// A request that no command quite fits gets the nearest thing on its own subject.

import { expect, test } from 'vitest'
import { played } from '../support/channel.ts'

const quizReply = async (said: string) => (await played(`/quiz daily 09:00 UTC || ^${said}`)).reply

test.each(['reset the leaderboard', 'clear the quiz scores'])('"%s" is told that scores stay', async (said) => {
  expect((await quizReply(said)).text).toContain("can't reset scores")
})

test.each(['quiz leaderboard for December', 'quiz scores for December', 'quiz winners for December'])(
  '"%s" leads to the board, and to no pause',
  async (said) => {
    const { text } = await quizReply(said)
    expect(text).toContain('board')
    expect(text).not.toMatch(/pause/i)
  },
)

test('the board takes a span that it has', async () => {
  expect((await quizReply('the leaderboard for this month')).answer).toMatchObject({ span: 'month' })
})

test.each([' PDP: product page\nOMS: order system', '\n- PDP = product page\n- OMS = order system'])(
  'a list of terms gets a question: %j',
  async (list) => {
    expect((await played(`/concept add${list}`)).reply.text).toContain('one at a time')
  },
)

test('a new freeze threshold waits for a yes', async () => {
  const { chat, reply } = await played(
    '/slo set api 99.9 || /slo policy min=25 || ^change the freeze threshold to 10%',
  )
  expect(reply.text).toContain('Should I say no to a deploy if less than 10% of a budget is left?')
  expect((await chat.say('yes')).answer).toMatchObject({ minRatio: 0.1 })
})
