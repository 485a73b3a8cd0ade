// A slow or failed read never sends a write to the wrong incident or the wrong zone.

import { setTimeout as sleep } from 'node:timers/promises'
import { beforeEach, expect, test, vi } from 'vitest'
import { recordQueries } from '../../src/features/record/queries.ts'
import { recordWrites } from '../../src/features/record/saving/writes.ts'
import { StoreError } from '../../src/store/errors.ts'
import { openChat } from '../support/channel.ts'
import { expectFaults } from '../support/faults.ts'
import { openBot, remembering } from '../support/world.ts'

beforeEach(expectFaults)

const READS = { zones: 'get', threads: 'find', slos: 'slos' } as const
type Part = keyof typeof READS

/** A channel with #1 and #2 in a thread each, whose profile says UTC and whose own setting says Tokyo. */
async function twoReviews() {
  const parts = remembering()
  const store = await parts.store()
  const chat = openChat({ zone: async () => 'UTC' }, await openBot(parts))
  const inThread = (id: string) => (said: string) => chat.say(said, { conversation: { id } })
  const [first, second] = [inThread('first'), inThread('second')]
  await first('/nines zone Asia/Tokyo || /slo set checkout 99.9 30d || /slo log checkout 2026-11-18 10:00-10:20')
  await second('/slo log checkout 2026-11-19 10:00-10:30')
  /** The next read of that part does this first. */
  function disturb(part: Part, fault: () => Promise<unknown>) {
    const methods = (part === 'slos' ? store.use(recordQueries) : store[part]) as unknown as Record<
      string,
      (...given: unknown[]) => Promise<unknown>
    >
    const read = methods[READS[part]]
    methods[READS[part]] = async (...given) => {
      if (read) methods[READS[part]] = read
      await fault()
      return read?.(...given)
    }
  }
  return { first, second, disturb, parts }
}

const gone = () => Promise.reject(new StoreError('gone'))

test.each(['zones', 'threads', 'slos'] as const)('writes wait for a slow read of %s', async (part) => {
  const { first, second, disturb } = await twoReviews()
  disturb(part, () => sleep(1100))
  await first('/slo edit end=10:25 || lesson: test the failover')
  const logged = await second('^/slo log checkout 2026-11-20 14:02-14:49')

  const { answer, text } = await first('/slo postmortem 1')
  expect(answer).toMatchObject({ incident: { seconds: 25 * 60 } })
  expect(text).toMatch(/test the failover/i)
  expect(JSON.stringify(logged.answer)).toContain('2026-11-20T05:02')
})

test.each([
  ['threads', 'lesson: test the failover'],
  ['threads', '/slo edit end=10:25'],
  ['slos', '/slo edit end=10:25'],
  ['zones', '/slo log checkout 2026-11-20 14:02-14:49'],
  ['zones', '/slo weekly monday'],
] as const)('after a failed read of %s, "%s" is refused and changes nothing', async (part, said) => {
  const { first, disturb, parts } = await twoReviews()
  const store = await parts.store()
  const writes = [vi.spyOn(store.use(recordWrites), 'write'), vi.spyOn(store.weeklyPosts, 'put')]
  disturb(part, gone)

  expect((await first(said)).answer).toMatchObject({ code: 'not-now' })
  for (const write of writes) expect(write).not.toHaveBeenCalled()
})

test('a calculation without its thread is answered, and says so', { tags: 'guessing' }, async () => {
  const { first, disturb } = await twoReviews()
  disturb('threads', gone)

  const { answer, text } = await first('how much downtime does 99.9% allow over 30 days?')
  expect(answer.type).not.toBe('refusal')
  expect(text).toContain("I've only gone by your last message")
})
