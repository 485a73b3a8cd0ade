// A retraction, a handover or a figure gets a question in place of a note, and small talk and questions are never kept.

import { expect, test } from 'vitest'
import { openTeam } from '../../../support/team.ts'

const THREAD = { thread: 'review' }
const DEPLOY = 'cause: the morning deploy'

async function withCause() {
  const team = await openTeam()
  await team.say('/slo set portal 99.9')
  await team.say('/slo log portal yesterday 10:00-10:20', THREAD)
  await team.say(DEPLOY, THREAD)
  async function lines(): Promise<string[]> {
    const { answer } = await team.say('/slo review notes 1', THREAD)
    return answer.lines.map(({ kind, text }: Record<string, string>) => `${kind}: ${text}`)
  }
  return { team, lines, say: (text: string) => team.say(text, THREAD) }
}

test.each([
  ["scratch that, it wasn't the deploy. the cert had expired", 'the cert had expired'],
  ['the cause was the expired certificate, and not the deploy. Could you correct that?', 'the expired certificate'],
  ["the deploy wasn't the cause, it was a full disk", 'a full disk'],
  ['please update the root cause to a full disk', 'a full disk'],
])('"%s" keeps nothing until Replace is pressed', { tags: 'guessing' }, async (said, cause) => {
  const { team, say, lines } = await withCause()
  const asked = await say(said)
  expect(await lines()).toEqual([DEPLOY])

  await team.press(asked, 'Replace')
  expect(await lines()).toEqual([`cause: ${cause}`])
})

test('a second cause is kept, and Replace only drops the one that its question showed', async () => {
  const { team, say, lines } = await withCause()
  const second = await say('cause: a full disk')
  await team.press(await say('cause: a slow query'), 'Both')
  expect(await lines()).toHaveLength(3)

  await team.press(second, 'Replace')
  expect(await lines()).toEqual(['cause: a full disk', 'cause: a slow query'])
})

test.each([
  ["it wasn't the deploy after all", ['ruled-out: the morning deploy']],
  ['ignore what I said about the deploy', []],
  ['that deploy was evening not morning', ['cause: the evening deploy']],
])('"%s" asks before it takes the cause back', { tags: 'guessing' }, async (said, after) => {
  const { team, say, lines } = await withCause()
  const asked = await say(said)
  expect(await lines()).toEqual([DEPLOY])

  await team.press(asked, 'Yes')
  expect(await lines()).toEqual(after)
})

test.each(["the deploy wasn't reviewed by anyone", 'we did not deploy anything since'])(
  '"%s" says nothing against the cause',
  async (said) => expect((await (await withCause()).say(said)).text).not.toContain('ruled out'),
)

test.each(['the cause is wrong', 'can you fix the cause?'])(
  '"%s" gets the form of the cause',
  { tags: 'guessing' },
  async (said) => {
    const { team, say } = await withCause()
    const form = await team.press(await say(said), 'Edit the review')

    expect(JSON.stringify(form.reply.blocks)).toContain('the morning deploy')
  },
)

test.each(['remove cause 1', 'delete the cause', '/slo remove cause 1'])('"%s" drops it', async (said) => {
  const { say, lines } = await withCause()
  await say(said)

  expect(await lines()).toEqual([])
})

test.each([
  ['/slo note detected: 10:04', /Detected yesterday 10:04/],
  ['it was five minutes before anybody spotted it, word came from sales', /Detected yesterday 10:05/],
  ['Priya is taking over from me', /Lead: Priya/],
])('"%s" asks, and its Yes sets the field', { tags: 'guessing' }, async (said, receipt) => {
  const { team, say, lines } = await withCause()
  const asked = await say(said)

  expect((await team.press(asked, 'Yes')).text).toMatch(receipt)
  expect((await lines()).filter((line) => line.includes('note:') || line.includes('unsorted:'))).toEqual([])
})

test('a term that is asked for without a question mark is explained', { tags: 'guessing' }, async () => {
  const { say, lines } = await withCause()

  expect((await say('eli5 thundering herd')).text).toMatch(/^Thundering herd/)
  expect(await lines()).toEqual([DEPLOY])
})

test('a postmortem says that it leaves out unsorted notes, and one press brings them in', {
  tags: 'guessing',
}, async () => {
  const { team, say } = await withCause()
  await say('the status page was never updated')
  const without = await say('/slo postmortem')
  expect(without.text).toContain('It leaves out 1 unsorted note')
  expect(without.answer.markdown).not.toContain('status page was never')

  const sorted = await team.press(without, 'Add them as they are')
  expect(sorted.answer.markdown).toContain('status page was never')
  expect(sorted.text).not.toContain('leaves out')
})

test("a note that somebody else makes an action keeps its writer's owner and day", async () => {
  const { team, say } = await withCause()
  const noted = await say('/slo note note: I will ring the vendor by Friday')
  const { text, answer } = await team.press(noted, 'Action', { person: 'raj', name: 'Raj' })

  expect(answer.lines[0]).toMatchObject({ kind: 'action', due: '2027-05-07' })
  expect(text).not.toContain('no owner')
  expect((await say('my actions')).text).toContain('ring the vendor')
})

test.each([
  'gotta head out now, bye all',
  'grabbing a coffee, back in a few',
  'see you friday',
  'tldr on circuit breakers',
])('"%s" is not kept, and suggests no other figures', async (said) => {
  const { say, lines } = await withCause()

  expect((await say(said)).text).not.toContain('Should I change')
  expect(await lines()).toEqual([DEPLOY])
})

async function interviewed(...answers: readonly string[]) {
  const team = await openTeam()
  await team.say('/slo set portal 99.9')
  for (const said of ['portal was down yesterday 10:00-10:20', ...answers]) await team.say(said, THREAD)
  return { team, say: (text: string) => team.say(text, THREAD) }
}

test.each([
  ['cause: a bad deploy', 'remove cause 1'],
  ['action: add a probe', 'action 1 is half done'],
  ['cause: a bad deploy', 'traffic was up 30% that day'],
  ['cause: a bad deploy', 'memory was at 85% on every node'],
])('while the share is asked for, "%s" and then "%s" gives none', async (line, said) => {
  const { say } = await interviewed(line, said)

  expect((await say('/slo incidents')).text).not.toContain('% affected')
  expect((await say('/slo')).text).toContain('20 spent')
})

test.each(['gotta head out now, bye all', 'eli5 thundering herd'])(
  '"%s" is not the cause that was asked for',
  async (said) => {
    const { say } = await interviewed('yes', said)

    expect((await say('/slo review notes 1')).answer.lines).toEqual([])
  },
)

test('a handover is not the day that was asked for', { tags: 'guessing' }, async () => {
  const { team, say } = await interviewed('yes', 'a bad deploy', 'rolled back', '10:05', 'Tom to write the runbook')
  const { answer } = await team.press(await say("I'm out next week, Priya is taking the runbook instead"), 'Yes')

  expect(answer.lines[0].owner).toBe('Priya')
  expect(answer.lines[0].due).toBeUndefined()
})

test('a remedy that failed is not the fix', { tags: 'guessing' }, async () => {
  const { say } = await interviewed('we raised the pool size first. no joy, it filled right up again')

  expect((await say('/slo review cause 1')).text).toMatch(/^(?!.*Fix).*raised the pool size/s)
})

test('whoever asks for the postmortem in the middle of the questions gets it', async () => {
  const { say } = await interviewed()

  expect((await say('could we get the postmortem now')).answer.type).toBe('postmortem')
})

test("a day that corrects the cause's words doesn't move the outage", { tags: 'guessing' }, async () => {
  const { say } = await interviewed('cause: the schema change we made on friday')

  expect((await say('that change was thursday not friday')).text).toContain('change we made on thursday')
})

test('what the first alarm showed is not the cause', async () => {
  const { say } = await interviewed()

  expect((await say('first alarm at 10:04, the resize pods were getting oom killed')).text).not.toContain('cause 1')
})
