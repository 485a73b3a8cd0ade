// Whatever people tell of trouble during a review keeps the gate closed, also if Nines has only asked about it.

import { expect, test } from 'vitest'
import { GUEST, openTeam, type Who } from '../support/team.ts'

/** wallet has 43 minutes. It's 17:00 UTC on Thursday 6 May 2027. */
async function openThread() {
  const team = await openTeam()
  await team.say('/slo set wallet 99.9 30d')
  const tell = (say: string, who?: Who) => team.send({ say }, { thread: 't', ...who })
  const isOpen = async (): Promise<boolean> => (await team.gate('wallet')).allowed
  return { ...team, tell, isOpen }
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
  const { reply } = await team.press(await team.tell('we had an outage yesterday'), 'Fill in the rest')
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
