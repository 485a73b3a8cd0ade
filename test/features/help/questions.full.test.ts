// A newcomer's messages lead somewhere: questions about Nines, guessed commands and follow-ups.

import { afterAll, describe, expect, test } from 'vitest'
import { homeCall } from '../../../src/core/call.ts'
import { findHelp, MATCH } from '../../../src/features/help/answers.ts'
import { openChat } from '../../support/channel.ts'
import { library } from '../../support/library.ts'
import { openModelBot, serveModel } from '../../support/model-server.ts'

const SAVED = '/slo set checkout 99.9'
const LOGGED = `${SAVED} || /slo log checkout 20m`

describe('a question about Nines', () => {
  test.each([
    ['could you send us a report weekly?', 'weekly'],
    ['who can see our incidents?', 'visibility'],
    ['hi! I manage the payments team, where should I start?', 'start'],
    ['does this thing talk to opsgenie?', 'integrations'],
    ['how do I hook up our Alertmanager?', 'alerts'],
    [`${LOGGED} || how do I delete an incident I logged by mistake?`, 'remove'],
    [`${SAVED} || warn this channel when checkout has used 75% of its budget`, 'warnings'],
    ['set up SLOs: api 99.9, web 99.5', 'save-slo'],
    ['how do I limit you to #ops?', 'channels'],
    ['post a summary here every friday at 9', 'weekly'],
    ['/nines help jira', 'tickets'],
    ['/help daily quiz', 'quiz'],
    ['help with reminders', 'reminders'],
  ])('gets its entry: %s', { tags: 'guessing' }, async (message, entry) => {
    expect((await openChat().say(message)).answer).toEqual({ type: 'help', entry })
  })

  test.each([
    [`${SAVED} || can we deploy?`, /^Yes, you can deploy/],
    [`${LOGGED} || how are we doing this month?`, /minutes left|meets the target/],
    [`${LOGGED} || can you write the postmortem?`, /# /],
    ['what is a quorum? || An example would help.', /^(?!Try)/],
    ['how do I back up postgres?', /^Backups/],
    ['when should we write a postmortem?', /Write one whenever/],
    ['/nines help me with quorum', /Quorum/],
  ])('is not one that something else answers: %s', { tags: 'guessing' }, async (message, reply) => {
    expect((await openChat().say(message)).text).toMatch(reply)
  })

  test.each([
    'how did we fix it last time?',
    'what did we change yesterday?',
    'how do I restore a namespace?',
    'how do I delete a pod?',
    'why are webhooks failing?',
  ])("is not one about the team's systems: %s", async (message) => {
    expect((await openChat().say(message)).answer.type).toBeOneOf([
      'similar-incidents',
      'concept',
      'unknown',
      'refusal',
    ])
  })

  test.each(['how do I install istio?', 'why is docker so slow?', 'can I run kafka on kubernetes?'])(
    'is at most a guess if only a word fits: %s',
    async (message) => {
      expect((await openChat().say(message)).answer.entry).toBeUndefined()
    },
  )

  test("is none of the library's own questions", async () => {
    const questions = library.concepts.flatMap(({ questions }) => questions.map(({ question }) => question))
    expect(questions.length).toBeGreaterThan(500)
    for (const question of questions) {
      const [best] = await findHelp(question)
      if (best && best.score >= MATCH.likely)
        expect.soft((await openChat().say(question)).answer.type, question).not.toBe('help')
    }
  })

  test('leads on if no entry fits, or an old button names one that has gone', async () => {
    const chat = openChat()
    expect((await chat.say('/nines help bulkhead')).labels).toEqual(['Bulkhead', 'What can I ask?'])
    expect((await chat.send({ call: homeCall('help-entry', { ids: 'gone' }) })).labels).toEqual(['What can I ask?'])
  })

  test('shows commands as they are typed there', async () => {
    expect((await openChat({ notation: 'named' }).say('/nines help weekly')).text).toContain(
      '/slo weekly when:mon 09:00',
    )
  })
})

test("help doesn't hide the team's documents", { tags: 'guessing' }, async () => {
  const chat = openChat()
  const files = [
    {
      name: 'hub.md',
      text: '# Hub restarts\n\nThe proxy logged write EPIPE. To restore the database, run pg_restore.',
    },
  ]
  await chat.send({ say: 'import this', files })

  for (const question of ['^seeing write EPIPE again, what was that', '^how do I restore your database?'])
    expect((await chat.say(question)).answer.documents, question).toHaveLength(1)
})

describe('with a model', async () => {
  const model = await serveModel()
  const { bot } = await openModelBot(model.env)
  afterAll(() => model.close())

  test('an entry on privacy says whether messages go to it', async () => {
    expect((await openChat({}, bot).say('/nines help telemetry')).text).toContain('go to a language model (stub')
    expect((await openChat().say('/nines help telemetry')).text).toContain('without a language model')
  })

  test.each([['/leaderboard', 'quiz-board']])('%s needs no request', { tags: 'guessing' }, async (message, type) => {
    model.says('{}')
    expect((await openChat({}, bot).say(message)).answer.type).toBe(type)
    expect(model.requests).toEqual([])
  })
})

test.each([
  'kafka vs rabbitmq',
  'blorp fizz',
  'hi',
  'can you juggle?',
  'I need two slides on our reliability for my boss',
  '/nines blorp',
])('"%s" gets a way on in a channel', async (message) => {
  expect((await openChat().say(message)).labels).not.toEqual([])
})

test.each(['Mia can you take a look', 'I need coffee'])(
  '"%s" is talk among people',
  { tags: 'guessing' },
  async (message) => {
    expect((await openChat().say(message)).answer.type).toBe('quiet')
  },
)

describe('a follow-up', () => {
  test.each(['i think its b', "I'll go with B", 'b?', 'hmm, maybe option b', 'B because of the retries'])(
    'answers the practice question: %s',
    async (message) => {
      expect((await openChat().say(`/quiz practice || ${message}`)).answer).toMatchObject({
        type: 'quiz-mark',
        chosen: 'B',
      })
    },
  )

  test.each([
    ["i think it's a trick question", 'U1'],
    ['b or c', 'U1'],
    ["it's not b", 'U1'],
    ['i think its b', 'U2'],
  ])('is no answer to it: %s from %s', async (message, person) => {
    const chat = openChat()
    await chat.say('/quiz practice')
    expect((await chat.say(message, { person })).answer.type).toBeOneOf(['quiet', 'refusal'])
  })

  test('has all four letters to press, also in a review', async () => {
    expect((await openChat().say(`${LOGGED} || quiz me`)).row).toEqual(['A', 'B', 'C', 'D'])
  })
})

describe('a guessed command', () => {
  test('/slo list has the SLOs and the incidents, with the JSON that it always had', async () => {
    const chat = openChat()
    const { text, answer } = await chat.say(`${LOGGED} || /slo list`)
    expect(text).toMatch(/99\.9% over 30 days.*1 incident/s)
    expect(answer).toEqual((await chat.say('/slo incidents')).answer)
  })

  test.each([
    ['/define quorum', /^Quorum/],
    ['/errorbudget 99.9 47m', /^Over budget by 4 minutes/],
    ['/quiz leaderboard', /^A board needs/],
    ['/slo create api 99.9', /^Saved: api/],
    [`${SAVED} || /incident start checkout is down`, /Logged #1 on checkout: down since/],
    ['/postmortem', /^I have no incident yet here/],
    ['/remind Mia about the certificate', /I remind the owner/],
    ['/commands', /gives an overview/],
    ['/blorp', /^There's no command “blorp”/],
    ['/budgte 99.9', /Did you mean \/budget\?/],
  ])('%s', { tags: 'guessing' }, async (line, reply) => {
    expect((await openChat().say(line)).text).toMatch(reply)
  })
})
