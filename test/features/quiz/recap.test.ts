// The next day's post gives the last answer in one line.

import { expect, test } from 'vitest'
import { render as renderDiscord } from '../../../adapters/discord/render.ts'
import { render as renderSlack } from '../../../adapters/slack/render/render.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import type { QuizQuestion } from '../../../src/core/services/quiz.ts'
import { questionMessage } from '../../../src/features/quiz/messages.ts'
import { remembering } from '../../support/world.ts'

const parts = remembering()
const { bank } = await parts.quiz()
await parts.close()

const post = (question: QuizQuestion, before: QuizQuestion) =>
  questionMessage({
    post: { id: 'today', key: '2026-11-24' },
    question,
    answered: 0,
    recap: { last: { post: { id: 'yesterday', key: '2026-11-23' }, question: before, right: 2, answered: 5 } },
  })

test("yesterday's answer is one line below a divider, with a button beside it", () => {
  const today = bank.questions.find(({ code }) => !code) as QuizQuestion
  for (const before of bank.questions.filter((each) => each !== today)) {
    const reply = post(today, before)
    const [, recap = ''] = plainReply(reply).split("Yesterday's answer")

    expect(recap, before.id).toMatch(/^[^\n]+ 2 of 5 got it right\.$/)
    expect(recap).toContain(`: ${before.options[0]?.text.replace(/\.$/, '')}.`)
    expect(reply.blocks.slice(-2)).toMatchObject([{ kind: 'divider' }, { buttons: [{ label: 'Explain', item: 0 }] }])
  }
})

test('every post is one message', () => {
  for (const question of bank.questions) {
    const reply = post(question, question)
    expect([renderDiscord(reply).length, renderSlack(reply).length], question.id).toEqual([1, 1])
  }
})
