// A message that names one term and asks about it gets the passage that answers, or the definition. The team's own state stays unknown.

import { describe, expect, test } from 'vitest'
import { played } from '../support/channel.ts'

const replyTo = async (messages: string) => (await played(messages)).reply

describe('a question on one term is never refused', () => {
  test.each([
    ['Explain paxos like im five', 'paxos'],
    ['can someone break down sharding for a product person', 'sharding'],
    ['our architect mentioned sagas, what are those', 'saga'],
    ['what was split brain again', 'split-brain'],
    ['what are we meant to do once the error budget is used up', 'error-budget'],
    ['tldr on paxos', 'paxos'],
    ['recap of two-phase commit please', 'two-phase-commit'],
  ])('%s', async (messages, id) => {
    const { answer, text } = await replyTo(messages)

    expect(answer).toMatchObject({ type: 'concept', id })
    expect(text).not.toContain('I ignored')
  })

  test("a definition doesn't pass for the answer to another question", async () => {
    const { text } = await replyTo('how much does a load balancer cost on aws')

    expect(text).toMatch(/^Load balancing: Spreading.*I have nothing on your exact question/s)
  })

  test.each([
    "what's a kinesis partition",
    'what is a saga in norse literature',
    'who owns the load balancer?',
    'who broke the load balancer',
  ])('unless the name means something else: %s', async (message) =>
    expect((await replyTo(message)).answer.type).toBeOneOf(['refusal', 'unknown']),
  )
})

test.each([
  ['what are we supposed to do when the error budget runs out', 'error budget policy'],
  ['how did raft improve on paxos', 'Multi-Paxos'],
])('a good passage outweighs a word of the team: %s', async (message, part) => {
  expect((await replyTo(message)).text).toContain(part)
})

test.each([
  'are we using raft?',
  'is our circuit breaker open?',
  'do we use optimistic locking?',
  'what is our RPO',
  'how is our sharding set up',
  'was there a split brain yesterday',
  "what's our replication lag right now?",
])("Nines can't see the team's systems: %s", async (message) => {
  expect((await replyTo(message)).text).toContain("I can't see that")
})

test.each(['tldr of the outage', 'tldr on our failover'])(
  'a summary of an incident is none of a term: %s',
  async (message) => expect((await replyTo(message)).answer.type).toBeOneOf(['refusal', 'cannot']),
)

test.each(['summarize the incident', 'can you recap the outage?'])(
  'an empty thread has no incident to sum up: %s',
  async (message) => expect((await replyTo(message)).text).toContain('I have no incident yet'),
)
