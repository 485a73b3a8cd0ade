// How many requests a draft takes, and what its model gets of earlier drafts and of the outage's thread.

import { describe, expect, test } from 'vitest'
import { finds } from '../../support/readings.ts'
import { beginReview } from '../../support/review.ts'
import { openTeamWithModel } from '../../support/scripted-model.ts'
import { openTalkingTeam } from '../talking.ts'

const T = { thread: 'T' }
const SORRY = { text: 'We are sorry about the quokka.' }
const WRITTEN = { text: '# Checkout failed\n\nIt did.' }

async function withOutage() {
  const team = await openTeamWithModel({ NINES_MODEL_CONTEXT: '32000' })
  return beginReview(team, ['/slo log checkout 14:00-14:10'])
}

describe('one request is enough', () => {
  test.each([
    ['could you put together the post-mortem?', WRITTEN, 'place'],
    ['need a short notice for players, no tech words', SORRY, 'asker'],
  ])('for "%s"', async (message, reply, to) => {
    const team = await withOutage()
    const got = await team.ask(message, [reply])

    expect([team.model.requests.length, got.to]).toEqual([1, to])
    expect(got.answer.draft).toContain(reply.text.split('\n').at(-1))
    expect(got.sent.includes('99.9%')).toBe(to === 'place')
  })

  test('for a text for colleagues, which is still checked and marked as a draft', async () => {
    const team = await withOutage()
    const order = (text: string) => ({ commands: ['/slo write for=managers'], text })
    const got = await team.ask('one para for our MD', [order('It took 10 minutes.')])
    expect([team.model.requests.length, got.answer.draft]).toEqual([1, 'It took 10 minutes.'])
    expect(got.text).toContain('somebody has to read it')

    const invented = await team.ask('one para for our MD', [order('It hit 870 shoppers.')])
    expect(invented.text).toContain("I couldn't check “870”")
  })
})

test("the assistant's own text never becomes one for outsiders", async () => {
  const team = await withOutage()
  const got = await team.ask('tell Acme', [
    { commands: ['/slo write for=Acme'], text: 'We have 43.2 minutes.' },
    SORRY,
  ])

  expect(got.answer.draft).toBe(SORRY.text)
})

test('a message that only seems to order a draft goes on to the assistant', async () => {
  const team = await withOutage()
  const got = await team.ask('draft the postmortem template for our wiki', [{ text: '-' }, { text: 'A short one.' }])

  expect([team.model.requests.length, got.answer.words]).toEqual([2, 'A short one.'])
  expect((await team.say('/slo postmortem', T)).answer.draft).toBeUndefined()
})

test.each(['skip the postmortem', 'who writes the postmortem?', 'write the postmortem for our customers'])(
  'the assistant gets "%s" first',
  async (message) => {
    const team = await withOutage()

    expect((await team.ask(message, [{ text: 'Noted.' }])).answer.words).toBe('Noted.')
  },
)

test('a private draft is there for the next wish of whoever has ordered it, and for nobody else', async () => {
  const team = await withOutage()
  await team.ask('how bad is it?', [{ text: 'The wombat took little of the budget.' }])
  await team.ask('draft a status page update', [SORRY])
  await team.ask('warmer please', [{ commands: ['/slo write for=customers'] }, { text: 'So sorry.' }])
  const [ordering, drafting] = team.model.requests.map((each) => each.join('\n'))

  expect([ordering, drafting]).toEqual([expect.stringContaining('quokka'), expect.stringContaining('quokka')])
  expect(drafting).not.toContain('wombat')
  expect((await team.ask('and now?', [{ text: 'Rest.' }], { ...T, person: 'ben' })).sent).not.toContain('quokka')
})

test("a text for managers doesn't reach a later one for customers by way of its neighbour", async () => {
  const team = await withOutage()
  const both = { commands: ['/slo write for=customers', '/slo write for=managers'] }
  await team.ask('two texts please', [both, SORRY, { text: 'The wombat did it.' }])

  expect((await team.ask('draft a status page update', [SORRY])).sent).not.toContain('wombat')
})

test("a postmortem isn't out of date in the reply that writes it, although its watch had talk to read", async () => {
  const team = await openTalkingTeam('watch', { NINES_MODEL_CONTEXT: '32000' })
  await team.say('/slo watch', team.inThread())
  await team.say('/slo log checkout 14:00-14:10', team.inThread())
  await team.talk('the quokka job filled the disk')
  team.model.reads(finds({ about: 'o1', lines: [{ kind: 'cause', text: 'the quokka job filled the disk' }] }))
  team.model.says(async () => {
    await team.wait(20)
    return WRITTEN
  })
  const got = await team.say('/slo write postmortem', team.inThread())

  expect(team.model.requests.join()).toContain('cause 1: the quokka job')
  expect(got.text).not.toContain('is new')
})

describe("the outage's thread", () => {
  async function draftElsewhere(setting: 'questions' | 'channels' | 'watch', lacks = {}) {
    const team = await openTalkingTeam(setting, { NINES_MODEL_CONTEXT: '32000' })
    if (setting === 'watch') await team.say('/slo watch', team.inThread())
    await team.say('/slo log checkout 14:00-14:10', team.inThread())
    await team.talk('the quokka sat on the switch')
    return team.ask('/slo write for=postmortem incident=1', [WRITTEN], { ...team.inThread('U'), ...lacks })
  }

  test.each([
    ['channels', {}],
    ['watch', { channelReader: undefined }],
  ] as const)('goes to its postmortem in another thread with %s', async (setting, lacks) => {
    const got = await draftElsewhere(setting, lacks)

    expect(got.sent.match(/quokka/g)).toHaveLength(1)
    expect(got.text).not.toContain("outage's thread")
  })

  test('is said to be missing where Nines may not read it', async () => {
    const got = await draftElsewhere('questions')

    expect(got.sent).not.toContain('quokka')
    expect(got.text).toContain("I couldn't read the outage's thread from here")
  })
})
