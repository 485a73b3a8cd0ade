// Gives the lines of a timeline the roles that a language model picked for them.

import type { TimedLine } from './instants.ts'
import type { Layout } from './layout.ts'
import type { LineRole, Roles, Stretch, TimelineLine } from './roles.ts'

type Picks = NonNullable<Layout['picks']>

/** @param found the roles by our own rules. They stand if no start was picked, and they still tell of the response and the cause. */
export function pickedRoles(picks: Picks, found: Roles): Roles {
  const picked = (role: keyof Picks): TimelineLine[] =>
    found.lines.filter(({ entry = -1 }) => picks[role].includes(entry))
  const starts = picks.start.length > 0 ? picked('start') : picked('detected').slice(0, 1)
  const [first] = starts
  if (!first) return found
  const roles = new Map<TimedLine | undefined, LineRole>()
  const stretches: Stretch[] = []
  let unended: TimedLine | undefined
  for (const start of starts) {
    if (unended || start.at < (stretches.at(-1)?.to ?? start.at)) continue
    const end = picked('end').find(({ at, until = at }) => until > start.at)
    const to = end?.until ?? end?.at ?? start.until
    roles.set(end, 'end').set(start, 'start')
    if (to === undefined) unended = start
    else stretches.push({ from: start.at, to })
  }
  const detected = picked('detected').find(({ at }) => at >= first.at)
  if (roles.get(detected) !== 'end') roles.set(detected, 'detected')
  const lines = found.lines.map((line) => ({
    ...line,
    role: roles.get(line) ?? (line.role === 'responded' || line.role === 'cause' ? line.role : undefined),
  }))
  if (!unended) return { lines, stretches, guessed: [] }
  const choices = lines.filter(({ at }) => at > unended.at).toReversed()
  return { lines, stretches: [], guessed: [], doubt: { about: 'end', choices } }
}
