// Decodes what a thread or a document states about an incident, such as its phases or severity, and describes each change.

import { omitUndefined } from '../../../../core/read/question.ts'
import { unlessRefused } from '../../../../core/refusal.ts'
import { compact } from '../../../../core/reply.ts'
import { listText } from '../../../../format/text.ts'
import { splitIntoPhases } from '../../../../imports/flat-incident.ts'
import type { Ms, Phase } from '../../../../store/schema.ts'
import { DAY_MS, dateOf } from '../../../../values/time.ts'
import { nearestIncident } from '../../slo/incidents/detection.ts'
import { haveSameTimesAndShares, sortedPhases } from '../../slo/phases.ts'
import { knownFactsText } from '../facts/facts-text.ts'
import { RUNNING, type SlotTexts, withSlots } from '../facts/slots.ts'
import { editsForFacts, type ToldOutage, toldOutageOf } from '../facts/told-outage.ts'
import { changesBetween, phaseText } from '../record/changes.ts'
import { applyEdits, type Edit } from '../record/edits.ts'
import { type Facts, placeSpells } from '../record/facts.ts'
import { type OutageUpdate, planEdits } from '../record/planner.ts'
import type { Review } from '../record/review.ts'

export type IncidentFact = (
  | { readonly what: 'times'; readonly phases: readonly Phase[]; readonly isShareUntold?: boolean }
  /**
   * What people said to each other, which only fills gaps. `later` has the phases after the first, `recoveries` the times in
   * which its alerts were resolved, and `told` what somebody has typed to correct it.
   */
  | {
      readonly what: 'heard'
      readonly slots: SlotTexts
      readonly later?: readonly SlotTexts[] | undefined
      readonly recoveries?: readonly { readonly from: Ms; readonly to: Ms }[]
      readonly told?: readonly SlotTexts[]
    }
  | { readonly what: 'detected'; readonly at: Ms }
  | { readonly what: 'severity' | 'lead' | 'service'; readonly value: string }
) & {
  /** True if the fact has a time or a share that the text doesn't name, so the model worked it out. */
  readonly isInferred?: boolean
}

/** A document's phases replace the incidents within a day of them, and any without times of day. */
function decodeTimes(phases: readonly Phase[], { incidents }: Review): OutageUpdate {
  const [first] = phases as [Phase]
  const [from, to] = [first.startsAt, phases.at(-1)?.endsAt ?? Number.POSITIVE_INFINITY]
  const existing = incidents.filter(
    ({ clocked, startsAt, endsAt }) => !clocked || (startsAt < to + DAY_MS && from - DAY_MS < (endsAt ?? from)),
  )
  if (haveSameTimesAndShares(sortedPhases(existing), phases)) return { existing }
  return { existing, outage: { ...first, phases, number: 0, slo: '', planned: 0, note: '' } }
}

type HeardFact = Extract<IncidentFact, { what: 'heard' }>

/** The values that the review lacks. Of a logged incident, that's at most the end. */
function gapsFilled(
  { start = '', end = '', share, detected }: SlotTexts,
  { review, facts, incident }: ToldOutage,
): SlotTexts {
  const { from, to } = placeSpells(facts).at(-1) ?? {}
  const isLogged = Boolean(incident?.number)
  if (review.incidents[1] || (isLogged && !incident?.clocked)) return {}
  const lacksStart = from === undefined || (facts.origins?.start === 'assumed' && !isLogged)
  // An outage that somebody has told may be another one than the thread's.
  if (!lacksStart && (Date.parse(start) > (to ?? Number.NaN) || Date.parse(end) < (from ?? 0))) return {}
  const begins = lacksStart ? Date.parse(start) : from
  return omitUndefined({
    start: lacksStart && begins < (to ?? Number.POSITIVE_INFINITY) ? start : undefined,
    end:
      to === undefined && facts.seconds === undefined && (end === RUNNING || Date.parse(end) > begins)
        ? end
        : undefined,
    share: facts.share || isLogged ? undefined : share,
    detected: facts.detected || isLogged ? undefined : detected,
  })
}

/** Splits an outage at the recoveries that lie inside it, unless it has relapses already. */
function withRecoveries(facts: Facts, recoveries: HeardFact['recoveries'] = []): Facts {
  const [{ from: start = Number.NaN, to: end }, relapse] = placeSpells(facts)
  const inside = recoveries.filter(({ from, to }) => start < from && to < (end ?? Number.POSITIVE_INFINITY))
  const [first, ...ends] = [...inside.map(({ from }) => from), end].map((at) => (at ? { at } : undefined))
  if (relapse || !inside[0]) return facts
  return {
    ...facts,
    end: first,
    seconds: undefined,
    relapses: inside.map(({ to }, nth) => ({ start: { at: to }, end: ends[nth] })),
  }
}

/** Throws a Refusal if what was typed can't have happened. */
function heardEdits({ slots, later = [], recoveries, told = [] }: HeardFact, review: Review): Edit[] {
  const outage = toldOutageOf(review)
  const { clock } = review
  // The length in somebody's sum isn't a fact of the outage that people have talked about.
  const isSum =
    slots.start && !review.facts && !review.lines[0] && review.incidents.every((each) => !each.clocked && !each.number)
  const known: Facts = isSum ? { toldAt: clock.now.epochMilliseconds, zone: clock.zone } : outage.facts
  const gaps = gapsFilled(slots, { ...outage, facts: known })
  const hasRange = told.some(({ start, end }) => start && end)
  const day = gaps.start && (known.day ?? `${dateOf(Date.parse(gaps.start), clock.zone)}`)
  const { detected, ...rest } = hasRange ? { ...gaps, end: undefined } : gaps
  const steps = [rest, { day }, ...(gaps.start ? later : []), ...told]
  if (!detected && !steps.some((step) => Object.values(step).some(Boolean))) return []
  const timed = steps.reduce<Facts>((all, step) => withSlots(all, step, clock), known)
  const { from = 0 } = placeSpells(timed)[0]
  const { to = Number.POSITIVE_INFINITY } = placeSpells(timed).at(-1) ?? {}
  const isInside = from <= Date.parse(detected ?? '') && Date.parse(detected ?? '') < to
  const facts = isInside && !timed.detected ? withSlots(timed, { detected }, clock) : timed
  // That nobody has mentioned an end doesn't say that it's still down.
  const isRunning = facts.isRunning && (known.isRunning || steps.some((step) => 'end' in step && step.end === RUNNING))
  return editsForFacts(outage, { ...withRecoveries(facts, (gaps.start ?? gaps.end) ? recoveries : []), isRunning })
}

/** Returns the edits for one fact. A service only fills a gap, and a detail needs an incident to belong to. */
function factEdits(fact: IncidentFact, review: Review): Edit[] {
  if (fact.what === 'heard') return heardEdits(fact, review)
  if (fact.what === 'times') return planEdits(review, decodeTimes(fact.phases, review))
  if (fact.what === 'service') return review.slo || review.service ? [] : [{ op: 'set', set: { service: fact.value } }]
  if (fact.what !== 'detected')
    return planEdits(review, { existing: review.incidents.slice(0, 1), fields: { [fact.what]: fact.value } })
  const existing = compact([nearestIncident(review.incidents, fact.at)])
  return planEdits(review, { existing, fields: { detected: fact.at }, skipsUnchanged: true })
}

export interface Step {
  readonly fact: IncidentFact
  readonly edits: readonly Edit[]
  /** The change in words, from the old value to the new one. It's empty if the fact changes nothing or is refused. */
  readonly sentence: string
}

/**
 * Works out each fact's edits and their description. Facts are applied in order, because a detection needs the incident
 * that the times have added.
 */
export function factsToSteps(facts: readonly IncidentFact[], review: Review): Step[] {
  let before = review
  return facts.map((fact) => {
    const isTyped = fact.what === 'heard' && fact.told?.[0] !== undefined
    const attempt = () => {
      const edits = factEdits(fact, before)
      return { edits, after: applyEdits(before, edits) }
    }
    const { edits, after } = (isTyped ? attempt() : unlessRefused(attempt)) ?? {}
    if (!edits || !after) return { fact, edits: [], sentence: '' }
    const sentences = changesBetween(before, after).map((change) => change.sentence)
    const added = after.incidents.find(({ id }) => !before.incidents.some((old) => old.id === id))
    // List the phases, because "down for 5 hours in 3 phases" wouldn't show what is being accepted.
    if (added)
      sentences.push(
        `That's ${listText(splitIntoPhases(added).map((phase) => phaseText(phase, added.startsAt, review.clock.zone)))}.`,
      )
    else if (edits[0] && !sentences[0] && fact.what === 'heard')
      sentences.push(`${knownFactsText(toldOutageOf(after).facts, review.clock)}.`)
    before = after
    return { fact, edits, sentence: sentences.join(' ') }
  })
}
