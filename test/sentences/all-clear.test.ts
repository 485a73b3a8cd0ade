// What people say around the end of an outage, without a language model: a late all-clear, and words that take one back.

import { expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

/** wallet has 43 minutes. It's 17:00 UTC on Thursday 6 May 2027. */
async function openThread() {
  const team = await openTeam()
  await team.say('/slo set wallet 99.9 30d')
  const tell = (say: string) => team.send({ say }, { thread: 't' })
  const isOpen = async (): Promise<boolean> => (await team.gate('wallet')).allowed
  return { ...team, tell, isOpen }
}

test('an all-clear in another thread offers to end the outage at its time', async () => {
  const team = await openThread()
  await team.say('/slo log wallet since yesterday 16:55')
  const offer = await team.tell('forgot to say, wallet came back yesterday at 17:05')
  expect(await team.isOpen()).toBe(false)

  expect((await team.press(offer, 'Yes')).text).toContain('Ended #1 on wallet: 10 minutes')
})
