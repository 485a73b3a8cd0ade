// A thread in which a team reviews an outage.

import type { Team, Who } from './team.ts'

/**
 * Types the lines in one thread, such as `['/slo log checkout 14:00-14:20', '/slo note cause: a full disk']`.
 * The team comes back with `first`, the reply to the first line, and `tell`, which goes on in that thread.
 */
export async function beginReview<T extends Team>(
  team: T,
  [opening, ...lines]: readonly [string, ...string[]],
  thread: Who = { thread: 'T' },
) {
  const tell = (line: string) => team.say(line, thread)
  const first = await tell(opening)
  for (const line of lines) await tell(line)
  return { ...team, first, tell }
}
