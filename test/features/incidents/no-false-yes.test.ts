// Whatever people tell of trouble during a review gives its thread no yes, also if Nines has only asked about it.
// @module-tag guessing

import { expect, test } from 'vitest'
import { GUEST, openTeam, type Who } from '../../support/team.ts'

/** wallet has 43 minutes. It's 17:00 UTC on Thursday 6 May 2027. */
async function openThread() {
  const team = await openTeam()
  await team.say('/slo set wallet 99.9 30d')
  const tell = (say: string, who?: Who) => team.send({ say }, { thread: 't', ...who })
  const isOpen = async (): Promise<boolean> => (await team.gate('wallet')).allowed
  const saysYes = async (): Promise<boolean> => (await tell('can we deploy?')).text.startsWith('Yes')
  return { ...team, tell, isOpen, saysYes }
}

test.for(['today, for 5 hours', 'today from 10:00 to 14:00'])(
  "a short outage of that day doesn't stand for “%s”",
  async (answer) => {
    const team = await openThread()
    await team.say('/slo log wallet 10:00-10:10')
    await team.tell('time to do the retro')
    await team.tell(answer)

    expect(await team.isOpen()).toBe(false)
  },
)

test("a late form for the rest asks before it undoes a colleague's correction", async () => {
  const team = await openThread()
  const { reply } = await team.press(
    await team.press(await team.tell('we had an outage yesterday'), 'Yes'),
    'Fill in the rest',
  )
  const fill = reply.blocks.find((block) => block.kind === 'form')?.submit ?? ''
  await team.say('/slo edit 1 when="yesterday 10:00-14:00" share=100%', { person: 'bob' })
  const sent = await team.send({ fill, values: { when: 'yesterday 10:00-10:10' } }, { thread: 't' })

  expect(sent.text).toContain('from 4 hours')
  expect(await team.isOpen()).toBe(false)
})

test("a guest's report counts for the channel once a member has confirmed it", async () => {
  const team = await openThread()
  await team.press(await team.tell('wallet was down today 10:00-14:00', GUEST), 'All failed')

  expect(await team.isOpen()).toBe(false)
})

test.for([
  'wallet was down overnight',
  'wallet was down for at least 20 minutes today',
  'wallet was down 16:00-16:10 and is down again',
  'sev1 on wallet',
  'declaring an incident for wallet',
])('“%s” gives its thread no yes', async (report) => {
  const team = await openThread()
  await team.tell(report)

  expect(await team.saysYes()).toBe(false)
})

test.for([
  ["bad deploy, and it's still failing", false],
  ["it's back down", false],
  ['it never recovered', false],
  ['16:00 wallet down\n16:10 recovered\n16:30 down again', false],
  ["we haven't fixed it yet", false],
  ['the cert was not renewed', true],
  ["it's working again", true],
] as const)('after a short outage, “%s” leaves its thread a yes: %s', async ([words, isYes]) => {
  const team = await openThread()
  await team.press(await team.tell('wallet was down today 16:00-16:10'), 'All failed')
  await team.tell(words)

  expect(await team.saysYes()).toBe(isYes)
})

test.for([
  ['at least 5%', false],
  ['5% or more', false],
  ['at first 5%, then all', false],
  ['only 5% could pay', false],
  ["5% couldn't pay", true],
] as const)('“%s” is the share of the whole outage: %s', async ([answer, isTaken]) => {
  const team = await openThread()
  await team.tell('wallet was down today 10:00-14:00')
  await team.tell(answer)

  expect(await team.isOpen()).toBe(isTaken)
})
