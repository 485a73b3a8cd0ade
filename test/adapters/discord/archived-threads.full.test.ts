// Discord refuses edits in an archived thread, and posts in a locked one.

import { expect, test } from 'vitest'
import { onDiscord } from '../team.ts'
import type { Json } from './check.ts'
import { THREAD, THREADS } from './world.ts'

const DUE = Temporal.Now.plainDateISO('UTC').add({ days: 3 })
const refusal = (code: number) => ({ status: 400, body: { message: 'No', code } })

async function withOutage() {
  const team = await onDiscord()
  for (const line of ['/nines zone UTC', '/slo set checkout 99.9', '/slo log yesterday 14:02-14:49'])
    await team.say(line)
  return team
}

test("an archived thread's card catches up when the thread is open again", async () => {
  await using team = await withOutage()
  team.fail({ method: 'PATCH', path: new RegExp(`^/channels/${THREAD}/`), answer: refusal(50083), times: 9 })
  await team.command('/slo note text:cause: a bad config push')
  team.heal()

  expect(await team.send('THREAD_UPDATE', THREADS[THREAD] as Json)).toMatchObject([
    { how: 'replaced', text: expect.stringContaining('bad config push') },
  ])
})

test("a locked thread's reminder goes to the channel if its owner takes no direct messages", async () => {
  await using team = await withOutage()
  await team.say(`action: add fencing, @colleague, by ${DUE}`)
  team.fail({ method: 'POST', path: new RegExp(`^/channels/${THREAD}/messages`), answer: refusal(160005) })
  team.fail({ method: 'POST', path: /^\/users\/@me\/channels$/, answer: refusal(50007) })
  const seen = await team.tick(Temporal.Instant.from(`${DUE}T09:01Z`))

  expect(seen.filter(({ how }) => how === 'posted').map(({ text, thread }) => [text, thread])).toEqual([
    [expect.stringContaining('is due today'), undefined],
  ])
})
