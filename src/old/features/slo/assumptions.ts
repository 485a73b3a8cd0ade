// What a balance assumes, and what it would be otherwise. An incident may wait for a yes, and nobody may have said how many it hit.

import { percentText } from '../../../assistant/talk/reading/phases.ts'
import { type Choice, withArguments } from '../../../core/call.ts'
import { div, type Ratio, sign, sub } from '../../../math/rational.ts'
import type { SloRow } from '../../../store/schema.ts'
import { printImpact } from '../../../values/outage/print.ts'
import { fractionOf } from '../../../values/outage/share.ts'
import type { Outage } from '../../declarations/outage.ts'
import type { Subject } from '../../declarations/thread.ts'
import type { Incident } from '../../store/slos.ts'
import type { SloStatus } from './ledger.ts'
import { withIncidents } from './measured.ts'
import { isShareOpen } from './phases.ts'

/** "about " if a language model has given it a value that people's messages don't have. */
export const roughText = ({ read }: Pick<Incident, 'read'>): string => (read?.rough[0] ? 'about ' : '')

/** The status if each open share were this many percent. */
export function atShare(status: SloStatus, percent: number): SloStatus {
  const set = <T extends { readonly share: string }>(phase: T): T =>
    phase.share === '1/1' ? { ...phase, share: fractionOf(percent / 100) } : phase
  const incidents = status.incidents.map((each) =>
    isShareOpen(each) ? { ...set(each), phases: each.phases?.map(set), openShare: undefined } : each,
  )
  return withIncidents(status, incidents)
}

const differ = (a: SloStatus, b: SloStatus): boolean => sign(sub(a.spent, b.spent)) !== 0

/** Whether less may have been spent. What Prometheus has counted needs no share. */
export const isUpperBound = (status: SloStatus): boolean =>
  !status.measured && status.incidents.some(isShareOpen) && differ(status, atShare(status, 0))

/** The share that the timeline mentions, if it's that of the only incident with an open share. */
export function mentionedShare(incidents: readonly Incident[]): Incident['openShare'] {
  const [only, other] = incidents.filter(isShareOpen)
  return only?.openShare?.percent && !other ? only.openShare : undefined
}

/** Makes a choice that logs these incidents say which share it logs, if theirs is open. */
export function namingShare(log: Choice, incidents: readonly Incident[]): Choice {
  if (!incidents.some(isShareOpen)) return log
  const mentioned = incidents[1] ? undefined : mentionedShare(incidents)
  if (!mentioned?.percent) return { ...log, label: incidents[1] ? 'Log as full outages' : 'Log as a full outage' }
  return {
    label: `Log it at ${percentText(mentioned.percent)}`,
    call: withArguments(log.call, { share: printImpact(mentioned) }),
  }
}

/** The share above which the budget is overspent. Undefined if the share makes no difference to that. */
export function turningShare(status: SloStatus): Ratio | undefined {
  const least = atShare(status, 0)
  return least.met && !status.met ? div(least.left, sub(status.spent, least.spent)) : undefined
}

export const waitsInThread = ({ proposed }: Incident): boolean => proposed !== undefined && !proposed.isOfChannel

/** The status by the record alone. Undefined if nothing that waits for a yes changes it. */
export function withoutProposals(status: SloStatus, isMeant = (_: Incident) => true): SloStatus | undefined {
  if (!status.incidents.some(({ proposed }) => proposed)) return undefined
  const incidents = status.incidents.flatMap((each) => (isMeant(each) && each.proposed?.instead) || each)
  return withIncidents(
    status,
    incidents.sort((a, b) => a.startsAt - b.startsAt),
  )
}

/** A thread's unlogged outages on one SLO. */
export const toldOn = (
  { name, key }: SloRow,
  { slo, told = [], toldOfOthers = {} }: Partial<Subject> = {},
): readonly Outage[] => (slo === name ? told : (Object.hasOwn(toldOfOthers, key) && toldOfOthers[key]) || [])

/** A logged incident as it would be after the correction that waits for a yes, in a thread's copy of the record. */
export const asCorrected = <T extends Incident>(incident: T, { corrected = [] }: Partial<Subject> = {}): T => ({
  ...incident,
  ...corrected.find(({ slo, number }) => slo === incident.slo && number === incident.number),
})
