// Changes a system of parts: another figure, more or fewer copies, a part more or less. A part is told by its identity, not by its name.

import type { Leaf, SystemPart } from './system.ts'

type Copies = Extract<SystemPart, { kind: 'repeat' }>

export function childrenOf(part: SystemPart): readonly SystemPart[] {
  if (part.kind === 'series') return part.parts
  if (part.kind === 'choose') return part.of
  return part.kind === 'repeat' ? [part.part] : []
}

/** The part and all that is inside it, in the order in which it's written. */
export const nodesOf = (part: SystemPart): SystemPart[] => [part, ...childrenOf(part).flatMap(nodesOf)]

/** The single parts of a system, without its groups. Copies count once. */
export const leavesOf = (whole: SystemPart): Leaf[] => nodesOf(whole).filter((node) => node.kind === 'part')

export const parentOf = (whole: SystemPart, part: SystemPart): SystemPart | undefined =>
  nodesOf(whole).find((node) => childrenOf(node).includes(part))

/** Whether a group works with one of its members down. */
export const hasSpare = (group: SystemPart | undefined): boolean =>
  group?.kind === 'repeat' ? group.need < group.times : group?.kind === 'choose' && group.need < group.of.length

/** The group that repeats this part, such as the "x3" of "app 99.9 x3". Undefined if it isn't repeated. */
export function copiesOf(whole: SystemPart, part: SystemPart): Copies | undefined {
  const parent = parentOf(whole, part)
  return parent?.kind === 'repeat' ? parent : undefined
}

const repeat = (part: SystemPart, times: number, need: number): SystemPart =>
  times === 1 ? part : { kind: 'repeat', part, times, need: Math.min(need, times) }

/** Puts parts in one flat series. A single part stays as it is. */
function series(members: readonly SystemPart[]): SystemPart | undefined {
  const parts = members.flatMap((node) => (node.kind === 'series' ? node.parts : node))
  return parts[1] ? { kind: 'series', parts } : parts[0]
}

const choose = (of: readonly SystemPart[], need: number): SystemPart | undefined =>
  of[1] ? { kind: 'choose', of, need: Math.min(need, of.length) } : of[0]

/** The system with `old` replaced `by` another part, or removed. A group that's left with one member becomes that member. */
function rebuilt(whole: SystemPart, old: SystemPart, by: SystemPart | undefined): SystemPart | undefined {
  if (whole === old) return by
  if (whole.kind === 'part' || !nodesOf(whole).includes(old)) return whole
  const children = childrenOf(whole).flatMap((node) => rebuilt(node, old, by) ?? [])
  if (whole.kind === 'repeat') return children[0] && { ...whole, part: children[0] }
  return whole.kind === 'series' ? series(children) : choose(children, whole.need)
}

export const withReplaced = (whole: SystemPart, old: SystemPart, by: SystemPart): SystemPart =>
  rebuilt(whole, old, by) ?? by

/** Without a part and all of its copies. Undefined if nothing is left. */
export const withoutPart = (whole: SystemPart, part: SystemPart): SystemPart | undefined =>
  rebuilt(whole, part, undefined)

/** With a further part that `group` can't do without. */
export const withNeededPart = (whole: SystemPart, group: SystemPart, added: SystemPart): SystemPart =>
  withReplaced(whole, group, series([group, added]) ?? added)

/**
 * The system with `times` copies of a part. Without `need`, one of new copies is enough, copies with a spare need as many as before, and
 * copies that were all needed still are.
 */
export function withCopies(whole: SystemPart, part: SystemPart, times: number, need?: number): SystemPart {
  const copies = copiesOf(whole, part)
  if (!copies || copies.times === 1) return withReplaced(whole, copies ?? part, repeat(part, times, need ?? 1))
  const usual = hasSpare(copies) ? copies.need : times
  return withReplaced(whole, copies, repeat(part, times, need ?? usual))
}

/** More than half: 3 of 5, and 3 of 4. */
export const majorityOf = (copies: number): number => Math.floor(copies / 2) + 1

/**
 * Repairs an edit that resized a quorum but kept its `need`: "x3 need 2" edited to "x5 need 2" becomes "x5 need 3". Otherwise undefined.
 */
export function withMajorityKept(whole: SystemPart, edited: SystemPart): SystemPart | undefined {
  for (const { part, times, need } of nodesOf(whole).filter((node) => node.kind === 'repeat')) {
    const now = copiesOf(edited, part)
    const wasMajority = need === majorityOf(times) && need < times
    if (wasMajority && now?.need === need && need !== majorityOf(now.times))
      return withCopies(edited, part, now.times, majorityOf(now.times))
  }
  return undefined
}

/** The system with one of a part's copies replaced by `other`: "99 x3" becomes "99 x2 || other". */
export function withOneCopyAs(whole: SystemPart, copies: Copies, other: SystemPart): SystemPart {
  const { part, times, need } = copies
  if (times === 1) return withReplaced(whole, copies, other)
  const staysOneGroup = need === 1 || need === times
  const rest = staysOneGroup
    ? [repeat(part, times - 1, need)]
    : Array.from({ length: times - 1 }, () => structuredClone(part))
  const all = [...rest, other]
  return withReplaced(whole, copies, (need === times ? series(all) : choose(all, need)) ?? other)
}

/**
 * The system with a stand-in for a part, either `standby` or one more copy: "db" becomes "db || standby" or "db x2". It joins a group
 * that is redundant already. Of copies that are all needed, each gets its own.
 */
export function withStandby(whole: SystemPart, part: SystemPart, standby?: Leaf): SystemPart {
  const parent = parentOf(whole, part)
  if (parent?.kind === 'choose')
    return withReplaced(whole, parent, { ...parent, of: [...parent.of, standby ?? structuredClone(part)] })
  if (parent?.kind !== 'repeat' || !hasSpare(parent))
    return withReplaced(whole, part, standby ? { kind: 'choose', need: 1, of: [part, standby] } : repeat(part, 2, 1))
  const more = { ...parent, times: parent.times + 1 }
  const grown = withReplaced(whole, parent, more)
  return standby ? withOneCopyAs(grown, more, standby) : grown
}
