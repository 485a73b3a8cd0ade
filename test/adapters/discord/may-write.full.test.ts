// In which channels somebody may write, which decides whose SLOs they can open.

import { expect, test } from 'vitest'
import type { Asker } from '../../../src/core/asker.ts'
import { openWholeBot } from '../whole-bot.ts'
import type { Json } from './check.ts'
import * as people from './people.ts'
import { after, running } from './run-bot.ts'
import { ADA, GUILD, guild, member, user } from './world.ts'

const MEMBER = new RegExp(`^/guilds/\\d+/members/${ADA.id}$`)
const PLACES = Array.from({ length: 12 }, (_, nth) => `11800000000000003${10 + nth}`)

/** In how many of twelve channels Ada may write, and how often Discord was asked about her. */
async function countWritable({ timeoutMs = 0, isOwner = false }) {
  const { bot } = await openWholeBot({ NINES_READ_THREADS: 'questions' })
  let last: Asker | undefined
  await using program = await running({
    bot: {
      ...bot,
      answer(input, asker) {
        last = asker
        return bot.answer(input, asker)
      },
    },
  })
  const { discord } = program
  for (const id of PLACES) await after(program, 'CHANNEL_CREATE', (guild(GUILD, id).channels as [Json])[0])
  if (isOwner) await after(program, 'GUILD_UPDATE', { id: GUILD, owner_id: ADA.id })
  await after(program, 'MESSAGE_CREATE', people.mention('what is a quorum?'))
  const communication_disabled_until = timeoutMs ? new Date(Date.now() + timeoutMs).toISOString() : null
  const body = { ...member(), user: user(ADA), communication_disabled_until }
  discord.fail({ method: 'GET', path: MEMBER, answer: { status: 200, body } })
  const from = discord.requests.length
  const found = await Promise.all(PLACES.map((id) => last?.channelReader?.mayWriteIn?.(id)))
  return [found.filter(Boolean).length, discord.requests.slice(from).filter(({ path }) => MEMBER.test(path)).length]
}

test('twelve channels take one request', async () => {
  expect(await countWritable({})).toEqual([12, 1])
})

test.each([
  ['a member in a timeout', { timeoutMs: 3_600_000 }, 0],
  ['one whose timeout is over', { timeoutMs: -3_600_000 }, 12],
  ["the server's owner, to whom no timeout applies,", { timeoutMs: 3_600_000, isOwner: true }, 12],
])('%s may write in so many', async (_, state, count) => {
  expect((await countWritable(state))[0]).toBe(count)
})
