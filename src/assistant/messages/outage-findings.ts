// Turns the outages of a reading into findings: new ones, and other figures for known ones. It's all pure.

import { isDeepStrictEqual } from 'node:util'
import { OPEN } from '../../core/access/rules.ts'
import { namesWhole } from '../../core/platform/history.ts'
import type { Finding, NewOutage, OtherFigures } from '../../features/incidents/findings/finding.ts'
import type { Affected } from '../../features/incidents/log/affected.ts'
import { isNoCheaper, isWorse } from '../../features/record/bad-news.ts'
import {
  hasSize,
  isOpen,
  isRunning,
  liesWithin,
  openSpellOf,
  type Spell,
  spellOf,
} from '../../features/record/size.ts'
import { readWindow } from '../../features/slos/definition.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { filledFields } from '../../store/incident-fields.ts'
import type { Figures, Incident, Phase } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { PLANNED } from '../../values/outage/planned.ts'
import { rivalsFor, withSharedNames } from '../../values/slo-names.ts'
import { areSameOutage, matchOutage, withConfirmedValues, withoutRemoved, withRepeatsKept } from './known-outage.ts'
import { changedAt, figuresOnly, isFromReading, latestFigures } from './load-record.ts'
import { areGivenByMembers } from './reading/backing.ts'
import { lastSourceAt, type ReadOutage, sharePhase } from './reading/items.ts'
import type { Setting, TargetReview } from './setting.ts'

/** The ids of two incidents that members' messages treat as one outage. */
export type Link = readonly [string, string]

export interface OutageFindings {
  readonly findings: readonly Finding[]
  /** The review of each outage, by the id that the reading has for it. */
  readonly reviewsByOutage: ReadonlyMap<string, TargetReview>
  readonly links: readonly Link[]
}

/** The SLO that the model has named for an outage, or the channel's usual one if it has named neither an SLO nor a service. */
function sloNamed({ slo: name, service }: ReadOutage, { record }: Setting): SloRow | undefined {
  return name || service ? record.slos.find((slo) => slo.name === name) : record.usualSlo
}

/** What an outage counts on: its SLO, or else its service with any objective that people gave. */
function affectedBy(outage: ReadOutage, slo: SloRow | undefined): Affected {
  if (slo) return { slo: slo.id, service: null, objective: null }
  const window = unlessRefused(() => readWindow(outage.window ?? '30d')) ?? '30d'
  return {
    slo: null,
    service: outage.service ?? null,
    objective: outage.target ? { target: `${outage.target}`, window } : null,
  }
}

/** An outage's fields, such as its severity and its lead, as far as their words may be stored. */
function detailsOf(outage: ReadOutage, setting: Setting): NonNullable<NewOutage['details']> {
  const isKept = (value: string): boolean => setting.keepsWords(value, outage.sources)
  return Object.fromEntries(Object.entries(filledFields(outage)).filter(([, value]) => isKept(value)))
}

/** The messages that report an outage. If only a guest or a forward backs it, they're theirs, and otherwise the members'. */
const reportsOf = ({ sources, isForeign }: ReadOutage) =>
  sources.filter((source) => !source.isToNines && Boolean(source.isForeign) === Boolean(isForeign))

/** The name that people used may fit several SLOs. If the model can't tell which it was, the outage gets that name. */
function withSharedName(outage: ReadOutage, { record: { slos } }: Setting): ReadOutage {
  const isSaid = (name: string): boolean => outage.sources.some(({ text }) => namesWhole(text, name))
  const shared = withSharedNames(slos).find(({ name }) => isSaid(name) && rivalsFor(name, slos).length > 0)
  return { ...outage, service: outage.service ?? shared?.name }
}

/** The finding that adds an outage to the record. Empty if it can't count anywhere. */
function newOutages(outage: ReadOutage, figures: Figures, target: TargetReview, setting: Setting): NewOutage[] {
  // If only the model calls it planned, it counts until a member agrees.
  const isPlanGuessed = figures.counts === 'planned' && !reportsOf(outage).some(({ text }) => PLANNED.test(text))
  const slo = sloNamed(outage, setting)
  const origin = setting.originOf(slo, reportsOf(outage))
  if (!origin) return []
  const on = affectedBy(slo ? outage : withSharedName(outage, setting), slo)
  const counted = isPlanGuessed ? { ...figures, counts: 'yes' as const } : figures
  return [{ kind: 'outage', on, figures: counted, details: detailsOf(outage, setting), ...target, origin }]
}

/**
 * Whether members have cleared up a report that had no length or no impact. A later first reading wouldn't have found an outage
 * there, so the record mustn't depend on when the messages were read.
 */
const isClearedUp = ({ sources }: ReadOutage, incident: Incident, { isFresh }: Setting): boolean =>
  !hasSize(incident) && sources.filter(isFresh).every(({ text, ownWords }) => ownWords === text)

/** Whether a member's own words have the new values. Nothing backs that an outage was planned. */
function isBacked(outage: ReadOutage, incident: Incident, setting: Setting): boolean {
  const { record, clock } = setting
  if (outage.counts === 'planned' || outage.isForeign) return false
  if (outage.isWithdrawn) return isClearedUp(outage, incident, setting)
  const slos = record.slos.map(({ name }) => name)
  return !outage.hasLostTime && areGivenByMembers(outage, incident, { clock, slos })
}

/** Whether new figures are old news: people have turned them down since, or have set figures at least as bad after these messages. */
function isOvertaken(outage: ReadOutage, figures: Figures, incident: Incident, { record, clock }: Setting): boolean {
  const toldAt = lastSourceAt(outage)
  const isTurnedDown = record.auditEntries.some(
    ({ incident: id, at, before }) =>
      id === incident.id &&
      at >= toldAt &&
      before &&
      'phases' in before &&
      isDeepStrictEqual(figuresOnly(before), figures),
  )
  const isNoWorse = figures.counts !== 'yes' || isNoCheaper(figures, incident, clock.now.epochMilliseconds)
  return isTurnedDown || (isNoWorse && toldAt <= changedAt(incident, record))
}

/** Whether reported trouble lies within an incident that people have excluded or called planned. One without an end only covers up to that decision. */
function isCoveredBy(figures: Figures, decided: Incident, { record }: Setting): boolean {
  // A single sign of trouble would lie inside anything, and so would a day.
  const seen = (phase: Phase): Spell =>
    phase.kind === 'timed' ? { ...spellOf(phase), to: Math.max(phase.end, phase.start + 1) } : openSpellOf(phase)
  function covered(phase: Phase): Spell {
    const spell = seen(phase)
    return isOpen(phase) ? { ...spell, to: Math.max(spell.to, changedAt(decided, record)) } : spell
  }
  return liesWithin(figures.phases.map(seen), decided.phases.map(covered))
}

/** Marks each open phase as over at an unknown time. Otherwise it would pass for a sign of trouble that the incident has already. */
const withUnknownEnd = (figures: Figures): Figures => ({
  ...figures,
  phases: figures.phases.map((phase) =>
    phase.kind === 'timed' && isOpen(phase) ? { ...phase, ending: 'unknown' } : phase,
  ),
})

/** The figures to propose for a known incident. Undefined if what people have set or decided covers the report. */
function otherFigures(
  outage: ReadOutage,
  reported: Figures,
  incident: Incident,
  setting: Setting,
): Figures | undefined {
  const known = latestFigures(incident, setting.record)
  const figures = outage.isWithdrawn
    ? { ...figuresOnly(incident), counts: 'excluded' as const }
    : withRepeatsKept(reported, known, setting.clock.zone)
  if (isFromReading(incident) && isRunning(incident, setting.clock.now.epochMilliseconds)) return figures
  // A time that failed its check may have been worse than the record's.
  if (outage.hasLostTime) return { ...withUnknownEnd(figures), counts: 'yes' }
  if (isFromReading(incident)) return figures
  if (incident.counts !== 'yes') {
    // People's decision only covers the time that they knew of, whatever state the model repeats.
    return isCoveredBy(figures, incident, setting) || outage.isWithdrawn ? undefined : { ...figures, counts: 'yes' }
  }
  const merged = withConfirmedValues(figures, known, incident)
  return isOvertaken(outage, merged, incident, setting) ? undefined : merged
}

/** Whether a member's own words about an outage name this SLO or its service. */
const isNamedIn = ({ sources }: ReadOutage, slo: SloRow): boolean =>
  sources.some(({ ownWords = '' }) =>
    [slo.name, slo.service].some((name) => name && ownWords.toLowerCase().includes(name.toLowerCase())),
  )

/** Whether the outage goes to the SLO that the model now names: it had none, or a member has named one that may take it. */
function movesTo(slo: SloRow, outage: ReadOutage, incident: Incident, setting: Setting): boolean {
  if (!isFromReading(incident) || outage.isForeign) return false
  if (incident.slo === null) return true
  const old = setting.record.slos.find(({ id }) => id === incident.slo)
  const isOfOneTeam = (old?.place ?? incident.toldIn) === slo.place
  const isReportedInPublic = setting.originOf(slo, reportsOf(outage))?.audience === 'public'
  const areOpen = old?.shared === OPEN && slo.shared === OPEN
  return isNamedIn(outage, slo) && (isOfOneTeam || (areOpen && isReportedInPublic))
}

/** Adds the outage on a second SLO, since a reading can't take it off the one that people chose. After a correction, they're asked about the first. */
function countOnBothSlos(slo: SloRow, outage: ReadOutage, incident: Incident, setting: Setting): Finding[] {
  const added = newOutages(outage, figuresOnly(outage), { review: incident.review }, setting)
  const isCorrection = !outage.isForeign && isNamedIn(outage, slo) && incident.counts === 'yes'
  return isCorrection
    ? [...added, ...knownOutageFindings({ ...outage, slo: '', isWithdrawn: true }, incident, setting)]
    : added
}

/** The figures of an outage that moves to another SLO. It keeps its stored ones if the new ones are cheaper and no member has given them. */
function movedFigures(outage: ReadOutage, incident: Incident, setting: Setting): Figures {
  const reported = figuresOnly(outage)
  if (incident.slo === null || isBacked(outage, incident, setting)) return reported
  return isNoCheaper(incident, reported, setting.clock.now.epochMilliseconds) ? reported : figuresOnly(incident)
}

/** What an outage of a reading means for its incident: other figures, another SLO, a second outage in its review, or nothing. */
function knownOutageFindings(outage: ReadOutage, incident: Incident, setting: Setting): Finding[] {
  if (!outage.sources.some(setting.isFresh)) return []
  // The assistant offers to remove it, where a reading could only offer to exclude it.
  if (outage.isWithdrawn && !isFromReading(incident) && outage.sources.every(setting.isDirect)) return []
  const slo = sloNamed(outage, setting)
  const isElsewhere = slo !== undefined && slo.id !== incident.slo && !outage.isWithdrawn
  if (isElsewhere && !movesTo(slo, outage, incident, setting)) return countOnBothSlos(slo, outage, incident, setting)
  const proposed = isElsewhere ? movedFigures(outage, incident, setting) : figuresOnly(outage)
  const figures = otherFigures(outage, proposed, incident, setting)
  const countsOn = isElsewhere ? slo : setting.record.slos.find(({ id }) => id === incident.slo)
  const origin = setting.originOf(countsOn, reportsOf(outage))
  if (!figures || !origin) return []
  // A decision on an incident that is still running would cover any bad news about it.
  const countsAgain = incident.counts !== 'yes' && !isFromReading(incident) && figures.counts === 'yes'
  if (countsAgain && !isWorse(figures, incident, setting.clock.now.epochMilliseconds))
    return newOutages(outage, figures, { review: incident.review }, setting)
  const extras: Partial<OtherFigures> = {
    details: detailsOf(outage, setting),
    ...(isElsewhere && { on: affectedBy(outage, slo) }),
  }
  return [{ kind: 'figures', incident, figures, isBacked: isBacked(outage, incident, setting), origin, ...extras }]
}

/** Whether the model has given one outage twice, with the same SLO and phases. */
const isTwin = (outage: ReadOutage, other: ReadOutage): boolean =>
  !outage.isWithdrawn && outage.slo === other.slo && isDeepStrictEqual(outage.phases, other.phases)

/** For "wrong service", a model may withdraw the outage and give it again on the other SLO. That's one outage that moves. */
function withMovesJoined(outages: readonly ReadOutage[], { record, clock }: Setting): ReadOutage[] {
  const isNew = ({ id, isWithdrawn }: ReadOutage): boolean =>
    !isWithdrawn && !record.incidents.some((incident) => incident.id === id)
  function replaces(outage: ReadOutage, { isWithdrawn, ...old }: ReadOutage): boolean {
    const isOnOtherSlo = outage.slo !== '' && outage.slo !== old.slo
    return isWithdrawn === true && isNew(outage) && isOnOtherSlo && sharePhase(outage.phases, old.phases, clock.zone)
  }
  const withdrawnBySuccessor = new Map(outages.map((old) => [outages.find((other) => replaces(other, old)), old]))
  const replaced = new Set(outages.map((outage) => withdrawnBySuccessor.get(outage)))
  return outages
    .filter((outage) => !replaced.has(outage))
    .map((outage) => ({ ...outage, movesFrom: withdrawnBySuccessor.get(outage)?.id }))
}

/** The pairs of stored incidents that members' new messages treat as one outage, although they have separate reviews. */
function linksIn(
  outages: readonly ReadOutage[],
  reviewsByOutage: ReadonlyMap<string, TargetReview>,
  setting: Setting,
): Link[] {
  const kept = setting.record.incidents.filter(({ isRemoved }) => !isRemoved)
  const knownAs = (id = ''): Incident | undefined =>
    kept.find((incident) => incident.id === id) ??
    kept.find(({ review }) => review === reviewsByOutage.get(id)?.review)
  return outages.flatMap(({ id, with: other, sources, isForeign, isWithdrawn }): Link[] => {
    const one = knownAs(id)
    const partner = knownAs(other)
    const isReported = !isForeign && !isWithdrawn && sources.some(setting.isFresh)
    return isReported && one && partner && one.review !== partner.review ? [[one.id, partner.id]] : []
  })
}

/** Matches each outage with the record. A known one gets other figures, and a new one joins a related review or begins its own. */
export function outageFindings(outages: readonly ReadOutage[], setting: Setting): OutageFindings {
  const { record, clock } = setting
  const reviewsByOutage = new Map<string, TargetReview>(record.incidents.map(({ id, review }) => [id, { review }]))
  const findings: Finding[] = []
  const done: ReadOutage[] = []
  const changed = new Set<Incident>()
  /** The review for a new outage: that of an outage from the same incident, or else the one that the setting picks. */
  function reviewFor(outage: ReadOutage, figures: Figures): TargetReview {
    // Either of two outages may name the other.
    const naming = outages.find((other) => other.with === outage.id && reviewsByOutage.has(other.id))
    const partners = [outage.with, naming?.id, done.find((other) => areSameOutage(other, outage, clock))?.id]
    const partner = partners.map((id) => reviewsByOutage.get(id ?? '')).find(Boolean)
    return partner ?? setting.reviewOf(outage, figures)
  }
  /** Collects one outage's findings, and returns its review. Undefined if it isn't kept. */
  function addFindings(outage: ReadOutage): TargetReview | undefined {
    const known = matchOutage({ ...outage, id: outage.movesFrom ?? outage.id }, record, clock)
    // A reading changes each incident once. A second outage that matches the same one is treated as new.
    if (known && !changed.has(known)) {
      changed.add(known)
      findings.push(...knownOutageFindings(outage, known, setting))
      return { review: known.review }
    }
    const figures = outage.isWithdrawn ? undefined : withoutRemoved(outage, record, clock)
    if (!figures) return undefined
    const target = reviewFor(outage, figures)
    const added = newOutages(outage, figures, target, setting)
    findings.push(...added)
    return added.length > 0 ? target : undefined
  }
  // An outage that names another comes last, when that one has its review.
  const ordered = withMovesJoined(outages, setting).sort(
    (a, b) => Number(a.with !== undefined) - Number(b.with !== undefined),
  )
  for (const outage of ordered) {
    const twin = done.find((other) => isTwin(outage, other))
    const target = twin ? reviewsByOutage.get(twin.id) : addFindings(outage)
    if (target) reviewsByOutage.set(outage.id, target)
    else reviewsByOutage.delete(outage.id)
    done.push(outage)
  }
  return { findings, reviewsByOutage, links: linksIn(outages, reviewsByOutage, setting) }
}
