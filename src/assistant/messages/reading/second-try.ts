// Asks a model again for the items that had a problem, and merges its answer into the first reply. A second reply can't take an outage away.

import type { Clock } from '../../../values/types.ts'
import type { Decoded } from './decode.ts'
import type { Problem } from './material.ts'
import { isUnstated } from './phases.ts'
import { printMessages, type Shown, type Written, type WrittenOutage } from './request.ts'

type Decode = (written: Written) => Decoded

/** Of two items with one id, the later would replace the earlier. */
export function withDistinctIds({ about, outages, lines = [] }: Written): Written {
  const distinct = <T extends { readonly id: string }>(items: readonly T[], letter: string): T[] =>
    items.map((item, at) => {
      const isFirst = item.id !== '' && items.findIndex(({ id }) => id === item.id) === at
      return isFirst ? item : { ...item, id: `${letter}-new${at + 1}` }
    })
  return { about, outages: distinct(outages, 'o'), lines: distinct(lines, 'l') }
}

export const problemText = ({ id, sentence }: Problem): string => `${id}: ${sentence}`

const isOfFigures = ({ part }: Problem): boolean => part === 'figures'

/** A figure may come from anywhere in the first request, but a wording only needs its own messages. */
export function secondTurns(
  request: string,
  first: Written,
  problems: readonly Problem[],
  shown: Shown,
  clock: Clock,
): string[] {
  const hasProblem = (item: { readonly id: string }): boolean => problems.some(({ id }) => id === item.id)
  const outages = first.outages.filter(hasProblem)
  const lines = first.lines?.filter(hasProblem) ?? []
  const sources = [...outages, ...lines].flatMap(({ from }) => from)
  return [
    problems.some(isOfFigures) ? request : printMessages(shown, sources, clock),
    JSON.stringify({ about: first.about, outages, ...(lines.length > 0 && { lines }) }),
    [...problems.map(problemText), 'Give only these items again, with the same ids.'].join('\n'),
  ]
}

/** The second version, if it's still an outage and has fewer problems. Giving up on its SLO or its phases mends nothing. */
function betterOf(first: WrittenOutage, given: WrittenOutage, decode: Decode): WrittenOutage {
  function faultsOf(outage: WrittenOutage): number {
    const { findings, problems } = decode({ about: '', outages: [outage] })
    return findings.outages.length > 0 ? problems.filter(isOfFigures).length : Infinity
  }
  const second = {
    ...given,
    slo: isUnstated(given.slo) ? first.slo : given.slo,
    phases: given.phases.length > 0 ? given.phases : first.phases,
    // Its state wasn't in question, and "planned" would be the easy way out.
    state: first.state,
  }
  return faultsOf(second) < faultsOf(first) ? second : first
}

/** The first reply, with the corrections from the second. */
export function mergeReplies(first: Written, second: Written, problems: readonly Problem[], decode: Decode): Written {
  const wasAsked = (id: string, part: Problem['part']): boolean =>
    problems.some((each) => each.id === id && each.part === part)
  const outages = first.outages.map((outage) => {
    const again = second.outages.find(({ id }) => id === outage.id) ?? outage
    const figures = wasAsked(outage.id, 'figures') ? betterOf(outage, again, decode) : outage
    return { ...figures, title: (wasAsked(outage.id, 'title') ? again.title : outage.title) ?? '' }
  })
  const lines = (first.lines ?? []).map((entry) => {
    const text = second.lines?.find(({ id }) => id === entry.id)?.text
    return text && wasAsked(entry.id, 'text') ? { ...entry, text } : entry
  })
  // Mending an outage may split it in two.
  const added = second.outages.filter(({ id }) => problems.some(isOfFigures) && !outages.some((each) => each.id === id))
  return { about: first.about, outages: [...outages, ...added], lines }
}
