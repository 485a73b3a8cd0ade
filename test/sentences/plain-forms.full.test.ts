// Every example in docs/reference/sentences.md is understood, and only those that the manual lists as changes write.

import { expect, test } from 'vitest'
import { PLAIN_FORMS } from '../../src/sentences/forms/answer.ts'
import { leftToGuessing } from '../../src/sentences/forms/form.ts'
import { openTeam, type Team } from '../support/team.ts'

/** The examples whose answer is a refusal or a question back, with its code. */
const REFUSED: Readonly<Record<string, string>> = {
  'delete this review': 'confirm',
  "that didn't affect checkout": 'confirm',
  'rename checkout to payments': 'confirm',
  'U1 is still going': 'no-incident',
  'join the outages': 'missing',
  'join 1 and 2': 'confirm',
  'record that': 'confirm',
  "Mia's out, give the canary one to Ana": 'confirm',
  'disconnect checkout from Prometheus': 'not-connected',
  'how often does this happen?': 'missing',
  'is there a runbook for this?': 'missing',
  'mute checkout for 2 hours': 'not-known',
  'block deploys below 25%': 'confirm',
  'set the freeze threshold to 10%': 'confirm',
  'freeze deploys until Monday': 'confirm',
  'we have a code freeze on checkout until 15 Jan': 'confirm',
  'freeze deploys': 'confirm',
  'lift the freeze': 'confirm',
  'only leads can exclude outages': 'missing',
  // Its outage has hit everybody already.
  'it hit more people than that': 'guess',
}

/** A line that begins with "^" opens a new thread. */
async function sayAll(team: Team, lines: readonly string[]) {
  let thread = 0
  const say = async (line: string) => {
    if (line.startsWith('^')) thread++
    await team.wait(1)
    return team.send({ say: line.replace(/^\^/, '') }, { thread: `T${thread}`, manager: true })
  }
  for (const line of lines.slice(0, -1)) await say(line)
  return say(lines.at(-1) ?? '')
}

/** It answers a question about a pasted timeline, which no plain form asks. */
const OF_PASTE = 'the last line'

const EXAMPLES = PLAIN_FORMS.flatMap(({ examples, after, read }) =>
  examples.map((example) => ({ example, before: after?.split(' || ') ?? [], isGuessed: read === leftToGuessing })),
).filter(({ example }) => example !== OF_PASTE)

async function expectUnderstood({ example, before }: (typeof EXAMPLES)[number]): Promise<void> {
  const { answer, text } = await sayAll(await openTeam(), [...before, example])

  expect([text, answer.type === 'refusal' ? answer.code : undefined]).toEqual([text, REFUSED[example]])
  expect(answer.type).not.toBe('quiet')
  expect(text).not.toContain('unsorted')
}

test.each(EXAMPLES.filter(({ isGuessed }) => !isGuessed))('"$example" is understood', expectUnderstood)

test.each(EXAMPLES.filter(({ isGuessed }) => isGuessed))(
  '"$example" is understood by guessing',
  { tags: 'guessing' },
  expectUnderstood,
)

const LOGGED = ['/slo set checkout 99.9', '/slo log checkout 14:02-14:49']

test.each([
  ['no, it was 57', 57],
  ['it ended at 14:55', 53],
  ['it ran 5 minutes longer', 52],
  ['move the start to 13:50', 59],
  ['only half the users', 23.5],
  ['that one was planned', 0],
  ['delete the last one', 0],
])('after "%s", %d minutes are spent', async (said, minutes) => {
  const { answer } = await sayAll(await openTeam(), [...LOGGED, said, '/slo checkout'])

  expect(answer.spentSeconds).toBe(60 * minutes)
})

test.each(['no, 30 minutes', 'only 25%', 'it was 30 minutes'])(
  'after a what-if, "%s" changes nothing',
  { tags: 'guessing' },
  async (said) => {
    const lines = [...LOGGED, 'what if it had lasted 20 minutes?', said, '/slo checkout']

    expect((await sayAll(await openTeam(), lines)).answer.spentSeconds).toBe(47 * 60)
  },
)

test("an action that is added to an incident by its number doesn't keep that number in its words", async () => {
  const { answer } = await sayAll(await openTeam(), [...LOGGED, '^add an action to #1: rotate the keys'])

  expect(answer.lines).toMatchObject([{ kind: 'action', text: 'rotate the keys' }])
})
