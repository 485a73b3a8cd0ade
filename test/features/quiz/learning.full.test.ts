// Somebody practises by term and level, sees their results, and talks back to a question.

import { describe, expect, test } from 'vitest'
import type { Asker } from '../../../src/core/asker.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import type { QuizQuestion } from '../../../src/core/services/quiz.ts'
import { at, labelsOf, openQuizWorld } from './world.ts'

const world = await openQuizWorld()
const { bank } = await world.parts.quiz()
const START = at('2026-11-23T08:00:00Z')
let people = 0

type Said = Awaited<ReturnType<typeof world.say>>

function questionIn({ reply }: Pick<Said, 'reply'>): QuizQuestion {
  const question = 'question' in reply.answer && bank.byId(String(reply.answer.question))
  if (!question) throw new Error(`no question in: ${plainReply(reply)}`)
  return question
}

function letterFor(asked: Pick<Said, 'reply'>, isRight: boolean): string {
  const right = questionIn(asked).options.find((option) => option.right)?.text
  const shown = 'options' in asked.reply.answer ? (asked.reply.answer.options as string[]) : []
  return 'ABCD'.charAt(shown.findIndex((text) => (text === right) === isRight))
}

/** A new person in a thread of their own, who says something every minute. */
function learner(usual: Partial<Asker> = {}) {
  const id = `L${++people}`
  let now = START
  function who(): Partial<Asker> {
    now = now.add({ minutes: 1 })
    return { person: id, place: id, conversation: { id }, now, ...usual }
  }
  const say = (text: string) => world.say(text, who())
  return {
    say,
    press: ({ reply }: Pick<Said, 'reply'>, label: string) => world.press(reply, label, who()),
    /** Asks for a question and answers it. */
    async play(text: string, isRight: boolean) {
      const asked = await say(text)
      return { asked, question: questionIn(asked), marked: await say(letterFor(asked, isRight)) }
    },
    wait(days: number) {
      now = now.add({ hours: 24 * days })
    },
  }
}

describe('practice', () => {
  test.each<[string, Partial<QuizQuestion>]>([
    ['quiz me on quorums', { concept: 'quorum' }],
    ['/quiz practice circuit breaker', { concept: 'circuit-breaker' }],
    ['what is a quorum? || quiz me on that', { concept: 'quorum' }],
    ['/concept security || test me on this', { topic: 'security' }],
    ['quiz me on CAP, hard ones', { concept: 'cap', difficulty: 3 }],
    ['/quiz practice security hard', { topic: 'security', difficulty: 3 }],
    ['/quiz practice level=harder', { difficulty: 3 }],
    ['/quiz practice hard limit', { concept: 'hard-limit' }],
    ['can you give me a few tricky questions about durability?', { topic: 'durability', difficulty: 3 }],
    ['quiz me about durability and make it tricky', { topic: 'durability', difficulty: 3 }],
    ['security quiz', { topic: 'security' }],
    ['quiz me || A || now on security', { topic: 'security' }],
    ['quiz me on security || too easy', { topic: 'security', difficulty: 3 }],
    ['/quiz practice security hard || A || an easier one', { topic: 'security', difficulty: 1 }],
    ['quiz me on CAP, hard ones || A || next', { concept: 'cap', difficulty: 3 }],
  ])('%s asks about %j', { tags: 'guessing' }, async (messages, wanted) => {
    const { say } = learner()
    const replies = []
    for (const each of messages.split(' || ')) replies.push(await say(each))
    const asked = replies.at(-1) as Said

    expect([asked.to, questionIn(asked)]).toMatchObject(['asker', wanted])
  })

  test('asks what "that" is if the thread has no term', async () => {
    expect((await learner().say('quiz me on that')).text).toContain('Which topic or term?')
  })

  test('starts a newcomer on five easy ones, and then mixes', async () => {
    const { play } = learner()
    const levels: number[] = []
    for (let count = 0; count < 15; count++) levels.push((await play('/quiz practice', true)).question.difficulty)

    expect(levels.slice(0, 5)).toEqual([1, 1, 1, 1, 1])
    expect(Math.max(...levels)).toBeGreaterThan(1)
  })

  test('says when a term has no question left, and goes on with its topic', async () => {
    const { play } = learner()
    for (const _ of bank.questions.filter(({ concept }) => concept === 'quorum')) {
      const { asked, question } = await play('quiz me on quorums', true)
      expect([question.concept, asked.text.includes('from its topic')]).toEqual(['quorum', false])
    }
    const { asked, question } = await play('next', true)

    expect(question.topic).toBe('network-partitions')
    expect(asked.text).toContain('I have no question left on Quorum, so this one is from its topic.')
  })

  test('counts a round, typed or pressed, and ends it with the score', async () => {
    const { play, press } = learner()
    const first = await play('3 questions on availability', true)
    const second = await press(first.marked, 'Next question')
    await press(second, letterFor(second, false))
    const third = await play('next', true)

    expect([first.asked.text, second.text, third.asked.text].join()).toMatch(/1 of 3.*2 of 3.*3 of 3/s)
    expect(third.marked.text).toContain('you got 2 of 3 right')
    expect((await press(third.marked, 'Another round')).text).toMatch(/^Quiz: Availability.*Question 1 of 3/s)
  })

  test('after a long break, names no backlog and asks something new within five', async () => {
    const { play, say, wait } = learner()
    const seen = new Set<string>()
    for (let count = 0; count < 14; count++) seen.add((await play('/quiz practice', true)).question.id)
    wait(90)
    const results = await say('/quiz me')
    const isNew: boolean[] = []
    for (let count = 0; count < 10; count++) isNew.push(!seen.has((await play('/quiz practice', true)).question.id))

    expect([results.reply.answer, results.text.includes('Due')]).toMatchObject([{ due: 14 }, false])
    expect(isNew.flatMap((each, index) => (each ? index + 1 : []))).toEqual([5, 10])
  })
})

describe('results', () => {
  test('name the weak topics, in private', async () => {
    const { play, say } = learner()
    await play('quiz me on durability', true)
    await play('quiz me on security', false)
    await play('next', true)
    const { to, text, reply } = await say('what am I weak at?')

    expect([to, text.split('\n')[0]]).toEqual(['asker', "You're weakest at Security (1 of 2 right)."])
    expect(labelsOf(reply)).toEqual(['Review my mistakes', 'Practise Security', 'Practise'])
  })

  test('bring back each mistake until it is answered right', async () => {
    const { play, say } = learner()
    const ids = []
    for (const isRight of [false, true, false]) ids.push((await play('/quiz practice', isRight)).question.id)
    const again = [await play('review my mistakes', false), await play('next', true), await play('next', true)]

    expect(again.map(({ question }) => question.id)).toEqual([ids[0], ids[2], ids[0]])
    expect((await say('next')).text).toBe('You have no mistakes to review.')
  })

  test.each(['what am I weak at?', 'review my mistakes'])(
    '"%s" stays out of a channel without private messages',
    async (text) => {
      const { play, say } = learner({ canWhisper: false })
      await play('quiz me on security', false)

      expect((await say(text)).text).toBe('Only you should see that.')
    },
  )
})

describe('under a practice question', () => {
  test('"I don\'t know" shows the answer, and counts as a mistake', async () => {
    const { say } = learner()
    const asked = await say('quiz me')
    const shown = await say("I don't know")

    expect([shown.to, shown.text]).toEqual([
      'asker',
      expect.stringContaining(`The answer is ${letterFor(asked, true)}`),
    ])
    expect(questionIn(await say('/quiz mistakes'))).toBe(questionIn(asked))
  })

  test('"explain the last one" explains the one that was answered, and not the open one', async () => {
    const { play, say } = learner()
    const { question } = await play('quiz me', true)
    expect(questionIn(await say('explain the last one'))).toBe(question)
    await say('next')

    expect(questionIn(await say('explain the last one'))).toBe(question)
    expect((await say("I don't get it")).text).toContain('Pick a letter first')
  })
})

/** A channel with a daily question that has been posted on so many days. */
async function channel(days = 1) {
  const own = await openQuizWorld()
  await own.say('/quiz daily 09:00 UTC', { now: START })
  let day = 0
  const hour = (hours: number) => START.add({ hours: 24 * (day - 1) + hours })
  async function nextDay() {
    day++
    await own.tick(hour(1).toString())
  }
  while (day < days) await nextDay()
  const who = (person: string) => ({ person, name: person, now: hour(2), conversation: { id: `T-${person}` } })
  return {
    nextDay,
    posts: own.posts,
    post: () => own.posts.at(-1) as (typeof own.posts)[number],
    say: (text: string, person = 'U1', more: Partial<Asker> = {}) => own.say(text, { ...who(person), ...more }),
    press: ({ reply }: Pick<Said, 'reply'>, label: string, person = 'U1') => own.press(reply, label, who(person)),
  }
}

describe('under the daily post', () => {
  test('a typed letter counts, and only its author sees the result', async () => {
    const { post, say, press } = await channel()
    const letter = letterFor(post(), true)

    expect(await say(letter)).toMatchObject({ to: 'asker', text: expect.stringMatching(/^Right/) })
    expect((await press(post(), letterFor(post(), false))).text).toContain(`You already picked ${letter}`)
  })

  test('where nothing is private, the reply to a letter is the same for right and wrong', async () => {
    const { post, say, press } = await channel()
    const right = await say(letterFor(post(), true), 'U1', { canWhisper: false })
    const wrong = await say(letterFor(post(), false), 'U2', { canWhisper: false })

    expect(wrong.text).toBe(right.text)
    expect(await press(wrong, 'Show my result', 'U2')).toMatchObject({
      to: 'asker',
      text: expect.stringMatching(/^It isn't/),
    })
    expect((await press(wrong, 'Show my result', 'U3')).text).toContain("I won't give it away")
  })

  test.each([
    ["I don't know", ['Read up first']],
    ['too easy', ['Practise harder ones', 'Make the quiz harder']],
  ])('"%s" gets a way on, and changes nothing', async (text, labels) => {
    const { say } = await channel()

    expect(labelsOf((await say(text)).reply)).toEqual(labels)
    expect((await say('/quiz me')).reply.answer).toMatchObject({ answered: 0 })
    expect((await say('/quiz')).text).not.toContain('harder')
  })

  test('"explain the last one" explains yesterday\'s, and never the open one', async () => {
    const { post, say, nextDay } = await channel()
    const first = questionIn(post())
    expect((await say('explain the last one')).text).toContain("I won't give it away")
    await nextDay()

    expect(questionIn(await say('explain the last one'))).toBe(first)
  })

  test.each(['B', "I don't know", 'too easy'])(
    '"%s" is not about the quiz in a thread on something else',
    async (text) => {
      const { say } = await channel()
      await say('down 47m, slo 99.9')

      expect((await say(text)).reply.answer.type).toBeOneOf(['quiet', 'refusal', 'unknown'])
    },
  )

  test("in the post's own thread, a letter still counts after a detour and after somebody's practice", async () => {
    const { post, say } = await channel()
    const under = { conversation: { id: post().key } }
    await say('quiz me', 'U2', under)
    await say('what is a quorum?', 'U2', under)

    expect((await say('B', 'U1', under)).reply.answer).toMatchObject({ post: expect.any(String), counted: 'B' })
  })

  test('"no idea" is not about a question that has long been closed', async () => {
    const { say, nextDay } = await channel()
    await say('/quiz off')
    await nextDay()

    expect((await say('no idea', 'U2')).reply.answer.type).toBeOneOf(['quiet', 'refusal', 'unknown'])
  })

  test('"who\'s winning?" names the leaders, but nobody who has left the board', async () => {
    const { post, say, press } = await channel()
    for (const person of ['Ana', 'Ben', 'Cy', 'Dee']) await press(post(), letterFor(post(), person !== 'Ana'), person)
    await say('/quiz privacy off', 'Ben')

    expect((await say("who's winning?")).text).toMatch(/\(3 players\): Cy 1, Dee 1\.$/)
  })

  test('/quiz now takes a level and a term, and says when the term has none left', async () => {
    const { post, say } = await channel(0)
    for (let minutes = 0; minutes < 3; minutes++) {
      await say('/quiz now hard', 'U1', { now: START.add({ minutes }) })
      expect(questionIn(post()).difficulty).toBe(3)
    }
    expect((await say('/quiz now quorum', 'U2')).text).toBe("I've posted the question.")
    expect(questionIn(post()).concept).toBe('quorum')
    expect((await say('/quiz now witness', 'U3')).text).toContain('so this one is from its topic')
  })

  test('after ten posts without an answer, one post offers a pause', async () => {
    const { post, say, press, nextDay } = await channel()
    const offers: number[] = []
    for (let day = 2; day <= 27; day++) {
      await nextDay()
      if (labelsOf(post().reply).includes('Pause the quiz')) offers.push(day)
      if (day === 16) await press(post(), 'A')
    }
    await press(post(), 'Pause the quiz')

    expect(offers).toEqual([11, 27])
    expect((await say('/quiz')).reply.answer).toMatchObject({ schedule: { paused: true } })
  })

  test('a pause on days that have just gone by is offered for the next year', async () => {
    const { say, press } = await channel(0)
    const refused = await say('/quiz pause from 23 Dec to 2 Jan', 'U1', { now: at('2027-01-20T07:00:00Z') })

    expect(refused.text).toContain('23 December 2027 to 2 January 2028')
    expect(refused.text).not.toContain('from 23 Dec to 2 Jan')
    expect((await press(refused, 'Pause then')).text).toMatch(/^Done/)
  })
})

test.each([
  ['teach me consistency models', { type: 'topic', id: 'consistency-models' }],
  ['I want to learn about reliability', { type: 'topic', id: 'reliability' }],
  ['teach me about quorums', { type: 'concept', id: 'quorum' }],
  ['interview prep', { type: 'help', entry: 'learn' }],
])('"%s" opens %j', async (text, answer) => {
  expect((await learner().say(text)).reply.answer).toMatchObject(answer)
})
