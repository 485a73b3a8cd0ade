// Decides whether a change to an outage gives budget back. The store asks that for each entry of the audit log, and reports go by its mark.

import { lacksEnd, type ToldPhase } from '../../../../assistant/talk/reading/told-phase.ts'
import { barePhase, incidentLength } from '../../../../imports/flat-incident.ts'
import { compare, type Ratio } from '../../../../math/rational.ts'
import type { Ms, SloRow } from '../../../../store/schema.ts'
import type { Period } from '../../../../values/budget-period.ts'
import { DAY_MS, HOUR_MS } from '../../../../values/time.ts'
import type { Draft, Judge } from '../../../store/decisions.ts'
import { EXCLUDED, type Incident, type Size } from '../../../store/slos.ts'
import { spentAlone } from '../ledger.ts'
import { hasReview, isHeldCost, sizedIncident, type UnloggedOutage } from '../pending/impact.ts'
import { isCopyOf, isMovedFrom, isRepeatOf } from '../same-outage.ts'
import { type SizedIncident, sizeOutage, toldPhasesOf } from '../size.ts'
import { figuresIn } from './entry-text.ts'

/** A change within this time of the first word of an outage only corrects a slip. */
export const SLIP_MS = HOUR_MS

/** What the entry of a change to an outage has besides its figures. */
export interface ChangeDetails {
  readonly knownAt?: Ms
  readonly ranges?: Partial<Record<'before' | 'after', readonly ToldPhase[] | undefined>>
  readonly isPartial?: Partial<Record<'before' | 'after', true>>
  /** The key of the SLO that it has left. */
  readonly movedFrom?: string
  /** It gave budget back, over an hour after the outage was first known. 1.12 didn't note that. */
  readonly gaveBack?: boolean
  readonly isUndo?: boolean
}

type Written = Parameters<typeof figuresIn>[0]

export const changeIn = ({ details }: Pick<Written, 'details'>): ChangeDetails => JSON.parse(details)

function phasesIn(entry: Written, when: 'before' | 'after', zone: string): readonly ToldPhase[] | undefined {
  const { ranges, knownAt = 0 } = changeIn(entry)
  const incident = figuresIn(entry, when, zone)
  // Only the ledger vouches that an outage has gone on until now.
  return ranges?.[when] ?? (incident && toldPhasesOf(incident, entry.incident ? entry.at : knownAt))
}

export const isEndlessIn = (entry: Written, when: 'before' | 'after'): boolean =>
  changeIn(entry).isPartial?.[when] ?? phasesIn(entry, when, 'UTC')?.some(lacksEnd) === true

function endedAt(phase: ToldPhase, end: Ms): ToldPhase {
  if (!lacksEnd(phase)) return phase
  const to = Math.max(phase.from ?? phase.earliest ?? 0, Math.min(end, (phase.lastSign ?? end) + DAY_MS))
  return { ...phase, to, lastSign: Math.min(to, phase.lastSign ?? to) }
}

function asCounted(size: Size): SizedIncident {
  const most: Incident = { ...size.most, planned: 0 }
  return { ...most, size: { ...size, certain: most, least: most, estimate: most, most } }
}

/** An outage at its most, before or after an entry's change. Ending it takes nothing away, so an endless one gets the end that it has afterwards. */
export function versionIn(entry: Written, when: 'before' | 'after', zone = 'UTC'): SizedIncident | undefined {
  if (when === 'after' && entry.act === 'remove') return undefined
  const end = (entry.act === 'edit' && figuresIn(entry, 'after', zone)?.endsAt) || entry.at
  const phases = phasesIn(entry, when, zone)?.map((phase) => endedAt(phase, end))
  const size = phases && sizeOutage(phases, figuresIn(entry, when, zone), entry.at).size
  // Shortening or removing an excluded incident would take it out of reports, so it's weighed as if it counted.
  const counts = size?.most.planned === EXCLUDED && (when === 'before' || entry.act !== 'exclude')
  return size && (counts ? asCounted(size) : { ...size.most, size })
}

const ALL_TIME: Period = { from: 0, to: Number.MAX_SAFE_INTEGER, kind: 'calendar', text: '' }
const costOf = (incident: Incident): Ratio => spentAlone(incident, ALL_TIME, 0)

/** A count of failed events takes the place of the times and the share. */
function mayCountLess(before: Incident, after: Incident): boolean {
  if (before.failed && after.failed) return BigInt(after.failed) < BigInt(before.failed)
  return Boolean(before.failed) !== Boolean(after.failed)
}

/** Whether an outage now spends less than it did at this bound. On another day, it may have left a period. */
export function isLowered(entry: Written, bound: 'least' | 'most'): boolean {
  const before = versionIn(entry, 'before')
  const after = versionIn(entry, 'after')
  if (!before || before.planned) return false
  if (!after || after.planned || changeIn(entry).movedFrom) return true
  const old = before.size[bound]
  const isShorter = incidentLength(after, 0) < incidentLength(old, 0)
  const isMoved = isMovedFrom(after, before)
  return isShorter || isMoved || compare(costOf(after), costOf(old)) < 0 || mayCountLess(before, after)
}

/** What a channel has besides the row that is being written. */
export interface Surroundings {
  readonly slos: readonly SloRow[]
  /** Its unconfirmed outages and their amendments, excluded ones too. */
  readonly pending: readonly (UnloggedOutage & { readonly listedAt: Ms })[]
}

export const isOnSloOf = ({ slo }: UnloggedOutage, entry: Draft): boolean => !slo || slo.id === entry.slo

function asDetails({ size, ...incident }: Incident) {
  const { phases, planned, failed } = incident
  return { before: { ...barePhase(incident), phases, planned, failed }, ranges: { before: size?.phases } }
}

/** Prometheus has counted the errors of planned work since it began. */
function asMeasured(entry: Draft, logged: Incident, { slos }: Surroundings): object {
  const slo = slos.find(({ id }) => id === entry.slo)
  if (!slo?.indicator || !logged.planned || !logged.clocked) return {}
  return { ...asDetails({ ...logged, planned: 0 }), knownAt: logged.startsAt }
}

/** Since when a newly logged incident has been known, and the figures that it takes the place of. */
function forerunnerOf(entry: Draft, around: Surroundings): object {
  const logged = figuresIn(entry, 'after', 'UTC')
  if (!logged) return {}
  const same = around.pending.flatMap((outage) => {
    const sized =
      (hasReview(outage) || outage.label !== undefined || (isHeldCost(outage) && !outage.isDismissed)) &&
      sizedIncident(outage, entry.at)
    const isSame = sized && isOnSloOf(outage, entry) && isRepeatOf(sized.size.most, logged, outage)
    return isSame ? { outage, sized } : []
  })
  if (same.length === 0) return asMeasured(entry, logged, around)
  // Any other goes on counting beside it.
  const replaced =
    same.find(({ outage }) => isHeldCost(outage)) ??
    same.find(({ outage, sized }) => logged.planned || isCopyOf(sized, logged, outage))
  const knownAt = Math.min(...same.map(({ outage }) => outage.listedAt))
  return { ...(replaced && asDetails(replaced.sized)), knownAt }
}

const withDetails = (entry: Draft, more: object): Draft => ({
  ...entry,
  details: JSON.stringify({ ...changeIn(entry), ...more }),
})

function givesBack(entry: Draft): boolean {
  const { knownAt = entry.at, isUndo } = changeIn(entry)
  const takesBackSlip = isUndo && entry.at - (entry.changedAt ?? 0) <= SLIP_MS
  // While its old cost is held, the act is a member's yes.
  if (takesBackSlip || entry.isHeld) return false
  return entry.at - knownAt > SLIP_MS && (entry.act === 'exclude' || isLowered(entry, 'least'))
}

/** Adds `gaveBack` to the entry of a change to an outage. A row of an import only gets an entry if a report has to know of it. */
export function markGivenBack(draft: Draft, around: Surroundings = { slos: [], pending: [] }): Draft | undefined {
  const entry = draft.act === 'log' ? withDetails(draft, forerunnerOf(draft, around)) : draft
  const gaveBack = changeIn(entry).knownAt === undefined ? undefined : givesBack(entry)
  return draft.isOfImport && !gaveBack ? undefined : withDetails(entry, { gaveBack })
}

/** What a language model has read is nobody's act, so it only gets an entry if a report has to know of it. */
export const onlyIfGivenBack: Judge = (draft) => {
  const entry = markGivenBack(draft)
  return entry && changeIn(entry).gaveBack ? entry : undefined
}
