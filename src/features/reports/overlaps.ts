// Finds the outages of a report that overlap in time, and says what that does to its count and its total.

import { type Call, sloCall } from '../../core/call.ts'
import { compact } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import type { Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { isJoinable } from '../incidents/join.ts'
import { incidentName } from '../record/describe.ts'
import { mayWriteIncident } from '../record/permissions.ts'
import type { Reader } from '../record/reader.ts'
import { type Spell, sizeOf } from '../record/size.ts'
import { isTimed, type Outage, type PeriodFigures } from './figures.ts'
import { namesText } from './scope.ts'

interface Timed {
  readonly outage: Outage
  readonly spells: readonly Spell[]
  readonly from: Ms
  readonly to: Ms
}

/** When an outage was down, by the times of day that people saw. Undefined without any. */
function timesOf(outage: Outage, now: Ms): Timed | undefined {
  const timed = outage.filter(({ incident }) => isTimed(incident))
  const spells = timed.flatMap(({ incident }) => sizeOf(incident, now))
  if (spells.length === 0) return undefined
  const from = Math.min(...spells.map((spell) => spell.from))
  return { outage, spells, from, to: Math.max(...spells.map((spell) => spell.to)) }
}

const overlap = (a: Timed, b: Timed): boolean =>
  a.spells.some((one) => b.spells.some((other) => one.from < other.to && other.from < one.to))

/** Groups the outages that overlap in time. Each group has several, of which every later one overlaps an earlier one. */
function groupOverlapping(outages: readonly Outage[], now: Ms): Outage[][] {
  const groups: Timed[][] = []
  let running: Timed[][] = []
  for (const timed of compact(outages.map((each) => timesOf(each, now))).sort((a, b) => a.from - b.from)) {
    running = running.filter((group) => group.some(({ to }) => to > timed.from))
    const overlapped = running.find((group) => group.some((each) => overlap(each, timed)))
    const group = overlapped ?? []
    group.push(timed)
    if (overlapped) continue
    groups.push(group)
    running.push(group)
  }
  return groups.filter(({ length }) => length > 1).map((group) => group.map(({ outage }) => outage))
}

export type Overlaps = readonly (readonly Outage[])[]

const firstIncidents = (group: readonly Outage[]): Incident[] => group.map(([{ incident }]) => incident)

/** The groups that may be one outage which was reported in several places. */
export const findOverlaps = ({ outages }: PeriodFigures, now: Ms): Outage[][] =>
  groupOverlapping(outages, now).filter(
    (group) => new Set(firstIncidents(group).map(({ review }) => review)).size > 1,
  )

const MOST_GROUPS = 3

/** Such as "#3 and #4 overlap in time but have separate reviews, so they count as 2 incidents." Empty if there are none. */
export function overlapsText(groups: Overlaps, reader: Reader): string {
  const sentences = groups.slice(0, MOST_GROUPS).map((group) => {
    const names = namesText(firstIncidents(group).map((incident) => incidentName(incident, reader)))
    return `${names} overlap in time but have separate reviews, so they count as ${plural(group.length, 'incident')}.`
  })
  const more = groups.length - MOST_GROUPS
  return compact([...sentences, more > 0 && `That also goes for ${plural(more, 'more overlap')}.`]).join(' ')
}

/** A button's label and call that join the first group which the reader may join. */
export function joinChoice(groups: Overlaps, reader: Reader): { label: string; call: Call } | undefined {
  const mayJoin = (group: readonly Outage[]): boolean =>
    group.flat().every(({ incident }) => mayWriteIncident(incident, reader)) &&
    isJoinable(firstIncidents(group), reader)
  const group = groups.slice(0, MOST_GROUPS).find(mayJoin)
  if (!group) return undefined
  const numbers = firstIncidents(group).map(({ number }) => number)
  const label = groups.length > 1 ? `Join ${namesText(numbers.map((number) => `#${number}`))}` : 'Join them'
  return { label, call: sloCall('join', { incident: numbers.join(', ') }) }
}

const MOST_NAMED = 3

/** Why the table of incidents has more rows than the count, and more time than the total. Empty if it hasn't. */
export function rowsText({ outages }: PeriodFigures, now: Ms): string {
  const ofSeveral = outages
    .filter(({ length }) => length > 1)
    .map((outage) => listText(outage.map(({ incident }) => `#${incident.number}`)))
  const alone = outages.flat().map((row): Outage => [row])
  return compact([
    ...ofSeveral.slice(0, MOST_NAMED).map((numbers) => `${numbers} were one outage, which counts once.`),
    ofSeveral.length > MOST_NAMED && `So does each of ${ofSeveral.length - MOST_NAMED} more that hit several SLOs.`,
    groupOverlapping(alone, now).length > 0 &&
      'The total counts overlapping time once, so the rows below add up to more.',
  ]).join(' ')
}
