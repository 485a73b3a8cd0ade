// Without a language model: a late all-clear, a line that takes one back, and reports that are too vague to count.

import { expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

/** wallet has 43 minutes. It's 17:00 UTC on Thursday 6 May 2027. */
async function openThread() {
  const team = await openTeam()
  await team.say('/slo set wallet 99.9 30d')
  const tell = (say: string) => team.send({ say }, { thread: 't' })
  const isOpen = async (): Promise<boolean> => (await team.gate('wallet')).allowed
  const isYesInThread = async (): Promise<boolean> => (await tell('/slo deploy')).answer.verdict === 'yes'
  return { ...team, tell, isOpen, isYesInThread }
}

test('an all-clear in another thread offers to end the outage at its time', async () => {
  const team = await openThread()
  await team.say('/slo log wallet since yesterday 16:55')
  const offer = await team.tell('forgot to say, wallet came back yesterday at 17:05')
  expect(await team.isOpen()).toBe(false)

  expect((await team.press(offer, 'Yes')).text).toContain('Ended #1 on wallet: 10 minutes')
})

async function afterAllClear() {
  const team = await openThread()
  await team.tell('wallet is down since 16:50')
  await team.press(await team.tell('wallet is back'), 'All failed')
  return team
}

test.for([
  ['wallet was down twice for 30 minutes today', false],
  ['wallet was down twice today, 30 minutes in total', true],
  ['wallet had no problems last week', true],
  ['is wallet down?', true],
] as const)('“%s” leaves the gate open: %s', async ([words, isOpen]) => {
  const team = await openThread()
  await team.tell(words)

  expect(await team.isOpen()).toBe(isOpen)
})

test.for([
  'wallet had problems last week',
  'we were down for hours last week',
  'is wallet down? customers are complaining',
])('“%s” only closes the gate after a yes', async (words) => {
  const team = await openThread()
  const asked = await team.tell(words)
  expect(await team.isOpen()).toBe(true)

  await team.press(asked, asked.buttons.find(({ label }) => /^(Yes|It's failing)/.test(label))?.label ?? '')
  expect(await team.isOpen()).toBe(false)
})

test.for([
  ['/slo note still down', false],
  ["fix: we rolled back but it's still broken", false],
  ["cause: bad deploy, and it's still failing", false],
  ['/slo note the runbook is out of date', true],
  ['cause: the cache is too small', true],
] as const)('“%s” is kept, and its thread gets a yes: %s', async ([line, isOpen]) => {
  const team = await afterAllClear()

  expect((await team.tell(line)).text).toContain('Added #1')
  expect(await team.isYesInThread()).toBe(isOpen)
})

test.for(['ok cool', 'was that one planned'])('“%s” is no cause', async (words) => {
  const team = await afterAllClear()

  expect((await team.tell(words)).text).not.toContain('cause 1')
})

test.for(['twice for 30 minutes', 'twice, 30 minutes each'])("“%s” isn't the whole length", async (answer) => {
  const team = await openThread()
  await team.press(await team.tell('we had an outage yesterday'), 'Yes')
  await team.tell(answer)

  expect(await team.isOpen()).toBe(false)
})
