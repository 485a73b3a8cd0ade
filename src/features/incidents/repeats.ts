// Which earlier outage a review repeats. That's an entry, so it has readers and an Undo of its own, and a reader gets the latest.

import { type Call, type Choice, sloCall, withArguments } from '../../core/call.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Entry, Incident } from '../../store/record.ts'
import { NONE } from '../../values/due-day.ts'
import type { Turn } from '../record/confirmation.ts'
import { incidentName } from '../record/describe.ts'
import { inParts } from '../record/queries.ts'
import { findEntries, findIncidents, type Reader, type SeenReview } from '../record/reader.ts'
import { startOf } from '../record/size.ts'
import { latestOf } from './detection.ts'
import { incidentsNamed, refOf } from './find.ts'

const EXAMPLE = '/slo edit 12 repeats=7'

type Repeat = Pick<Entry, 'text' | 'repeats'>

/** Somebody has said that it's no repeat, so Nines doesn't guess either. */
const NO_REPEAT: Repeat = { text: 'no earlier outage', repeats: null }

export const repeatOf = (earlier: Incident): Repeat => ({ text: `#${earlier.number}`, repeats: earlier.id })

export const repeatText = ({ text }: Repeat): string => `It repeats ${text}.`

export const repeatsChoice = (later: Incident, earlier: Incident): Choice => ({
  label: `#${later.number} repeats #${earlier.number}`,
  call: sloCall('edit', { incident: refOf(later), repeats: refOf(earlier) }),
})

/** The values of the entry for `repeats=`. Throws a Refusal unless that names one outage that began before this one. */
export async function readRepeat(typed: string, { incidents }: SeenReview, call: Call, turn: Turn): Promise<Repeat> {
  const refuse = (why: string): Refusal => new Refusal('no-incident', why, EXAMPLE)
  const [current] = incidents
  if (!current) throw refuse('When was this outage? I need that before I can call it a repeat.')
  if (NONE.test(typed)) return NO_REPEAT
  const named = await incidentsNamed(typed, undefined, turn)
  const others = named.filter(({ review }) => review !== current.review)
  const [earlier] = others
  if (!earlier) throw refuse("That's this very outage. Which earlier one does it repeat?")
  if (others.some(({ review }) => review !== earlier.review)) {
    throw refuse('Which one does it repeat?').offering(
      others.map((each) => ({
        label: incidentName(each, turn),
        call: withArguments(call, { repeats: refOf(each) }),
      })),
    )
  }
  if (startOf(earlier) <= startOf(current)) return repeatOf(earlier)
  const message = `#${earlier.number} began after #${current.number}, so I've changed nothing.`
  throw new Refusal('no-incident', message).offering([repeatsChoice(earlier, current)])
}

/** What each review repeats, by its id. It's null if somebody has said that it repeats nothing. */
export type Repeats = ReadonlyMap<string, Incident | null>

/** Loads which earlier outage each review repeats. One that's removed, out of sight, or joined with that review is left out. */
export async function loadRepeats(reader: Reader): Promise<Repeats> {
  const all = await findEntries(reader, { kind: 'repeats' })
  const entries = [...Map.groupBy(all, ({ review }) => review).values()].flatMap((own) => latestOf(own) ?? [])
  const ids = [...new Set(entries.flatMap(({ repeats }) => repeats ?? []))]
  const incidents = await inParts(ids, (id) => findIncidents(reader, { id }))
  const byId = new Map(incidents.map((each) => [each.id, each]))
  const repeats = new Map<string, Incident | null>()
  for (const entry of entries) {
    const earlier = entry.repeats ? byId.get(entry.repeats) : null
    if (earlier !== undefined && earlier?.review !== entry.review) repeats.set(entry.review, earlier)
  }
  return repeats
}

/** The outage that a review repeats, the one that that repeats, and so on. Corrected times can make a circle, which ends it. */
export function repeatedBy(review: string, repeats: Repeats): Incident[] {
  const chain: Incident[] = []
  const passed = new Set([review])
  for (let next = repeats.get(review); next && !passed.has(next.review); next = repeats.get(next.review)) {
    chain.push(next)
    passed.add(next.review)
  }
  return chain
}

/** The chain of earlier outages that one review repeats. Undefined if nobody has said whether it's a repeat. */
export async function loadRepeated({ review, entries }: SeenReview, reader: Reader): Promise<Incident[] | undefined> {
  if (!entries.some(({ kind }) => kind === 'repeats')) return undefined
  const repeats = await loadRepeats(reader)
  return repeats.has(review.id) ? repeatedBy(review.id, repeats) : undefined
}
