// Turns the outages of a reading into findings: new ones, and other figures for known ones. It's all pure.

import { isDeepStrictEqual } from 'node:util'
import { OPEN } from '../../core/access/rules.ts'
import { namesWhole } from '../../core/platform/history.ts'
import type { Finding, NewOutage, OtherFigures } from '../../features/incidents/findings/finding.ts'
import type { Affected } from '../../features/incidents/log/affected.ts'
import { isNoCheaper, isWorse } from '../../features/record/bad-news.ts'
import { hasSize, isOpen, isRunning, liesWithin, openSpellOf, type Spell, spellOf } from '../../features/record/size.ts'
import { readWindow } from '../../features/slos/definition.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { filledFields } from '../../store/incident-fields.ts'
import type { Figures, Incident, Phase } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { PLANNED } from '../../values/outage/planned.ts'
import { rivalsFor, withSharedNames } from '../../values/slo-names.ts'
import { withPeoples, withRepeatsKept } from './figures.ts'
import type { Link } from './links.ts'
import { changedAt, isReadings, latestFigures } from './load-record.ts'
import { areSameOutage, matchOutage, withoutRemoved } from './match-outage.ts'
import { lastSourceAt, type ReadOutage } from './reading/items.ts'
import { areGivenByMembers } from './reading/member-backing.ts'
import { sharePhase } from './reading/same-item.ts'
import type { Setting, Story } from './setting.ts'

export interface OutageFindings {
  readonly findings: readonly Finding[]
  /** The review of each outage, by the id that the reading has for it. */
  readonly stories: ReadonlyMap<string, Story>
  readonly links: readonly Link[]
}

function sloNamed({ slo: name, service }: ReadOutage, { record }: Setting): SloRow | undefined {
  return name || service ? record.slos.find((slo) => slo.name === name) : record.usualSlo
}

function affectedBy(found: ReadOutage, slo: SloRow | undefined): Affected {
  if (slo) return { slo: slo.id, service: null, objective: null }
  const window = unlessRefused(() => readWindow(found.window ?? '30d')) ?? '30d'
  return {
    slo: null,
    service: found.service ?? null,
    objective: found.target ? { target: `${found.target}`, window } : null,
  }
}

function detailsOf(outage: ReadOutage, setting: Setting): NonNullable<NewOutage['details']> {
  const isKept = (value: string): boolean => setting.keepsWords(value, outage.sources)
  return Object.fromEntries(Object.entries(filledFields(outage)).filter(([, value]) => isKept(value)))
}

/** What only a guest or a forward backs counts as theirs. */
const tellersOf = ({ sources, isForeign }: ReadOutage) =>
  sources.filter((each) => !each.isToNines && Boolean(each.isForeign) === Boolean(isForeign))

/** The name that people used may fit several SLOs. If the model can't tell which it was, the outage gets that name. */
function withSharedName(found: ReadOutage, { record: { slos } }: Setting): ReadOutage {
  const isSaid = (name: string): boolean => found.sources.some(({ text }) => namesWhole(text, name))
  const shared = withSharedNames(slos).find(({ name }) => isSaid(name) && rivalsFor(name, slos).length > 0)
  return { ...found, service: found.service ?? shared?.name }
}

function newOutages(found: ReadOutage, figures: Figures, story: Story, setting: Setting): NewOutage[] {
  // If only the model calls it planned, it counts until a member agrees.
  const isPlanGuessed = figures.counts === 'planned' && !tellersOf(found).some(({ text }) => PLANNED.test(text))
  const slo = sloNamed(found, setting)
  const on = affectedBy(slo ? found : withSharedName(found, setting), slo)
  const counted = isPlanGuessed ? { ...figures, counts: 'yes' as const } : figures
  const common = { on, figures: counted, details: detailsOf(found, setting), ...story }
  return setting.originsOf(slo, tellersOf(found)).map((origin) => ({ kind: 'outage' as const, ...common, origin }))
}

/**
 * Whether members have cleared up a report that had no length or no impact. A later first reading wouldn't have found an outage
 * there, so the record mustn't depend on when the messages were read.
 */
const isClearedUp = ({ sources }: ReadOutage, incident: Incident, { isFresh }: Setting): boolean =>
  !hasSize(incident) && sources.filter(isFresh).every(({ text, ownWords }) => ownWords === text)

/** Whether a member's own words have the new values. Nothing backs that an outage was planned. */
function isBacked(found: ReadOutage, incident: Incident, setting: Setting): boolean {
  const { record, clock } = setting
  if (found.counts === 'planned' || found.isForeign) return false
  if (found.isWithdrawn) return isClearedUp(found, incident, setting)
  const slos = record.slos.map(({ name }) => name)
  return !found.hasLostTime && areGivenByMembers(found, incident, { clock, slos })
}

const figuresOnly = ({ phases, failed, counts }: Figures): Figures => ({ phases, failed, counts })

/** Whether people could know of this talk when they set the figures, and it's nothing worse or what they've turned down. */
function isOvertaken(found: ReadOutage, figures: Figures, incident: Incident, { record, clock }: Setting): boolean {
  const toldAt = lastSourceAt(found)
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

/** A decision on an outage without an end only covers the trouble that people had seen by then. */
function isInside(figures: Figures, decided: Incident, { record }: Setting): boolean {
  // A single sign of trouble would lie inside anything, and so would a day.
  const seen = (phase: Phase): Spell =>
    phase.kind === 'timed' ? { ...spellOf(phase), to: Math.max(phase.end, phase.start + 1) } : openSpellOf(phase)
  const covered = decided.phases.map((phase) =>
    isOpen(phase) ? { ...seen(phase), to: Math.max(seen(phase).to, changedAt(decided, record)) } : seen(phase),
  )
  return liesWithin(figures.phases.map(seen), covered)
}

/** A moment without an end would pass for a sign of trouble that the incident has already. */
const withUnknownEnd = (figures: Figures): Figures => ({
  ...figures,
  phases: figures.phases.map((phase) =>
    phase.kind === 'timed' && isOpen(phase) ? { ...phase, ending: 'unknown' } : phase,
  ),
})

function otherFigures(found: ReadOutage, reported: Figures, incident: Incident, setting: Setting): Figures | undefined {
  const known = latestFigures(incident, setting.record)
  const figures = found.isWithdrawn
    ? { ...figuresOnly(incident), counts: 'excluded' as const }
    : withRepeatsKept(reported, known, setting.clock.zone)
  if (isReadings(incident) && isRunning(incident, setting.clock.now.epochMilliseconds)) return figures
  // A time that failed its check may have been worse than the record's.
  if (found.hasLostTime) return { ...withUnknownEnd(figures), counts: 'yes' }
  if (isReadings(incident)) return figures
  if (incident.counts !== 'yes') {
    // People's decision only covers the time that they knew of, whatever state the model repeats.
    return isInside(figures, incident, setting) || found.isWithdrawn ? undefined : { ...figures, counts: 'yes' }
  }
  const merged = withPeoples(figures, known, incident)
  return isOvertaken(found, merged, incident, setting) ? undefined : merged
}

const isNamedIn = ({ sources }: ReadOutage, slo: SloRow): boolean =>
  sources.some(({ ownWords = '' }) =>
    [slo.name, slo.service].some((name) => name && ownWords.toLowerCase().includes(name.toLowerCase())),
  )

/** Whether the outage goes to the SLO that the model now names: it had none, or a member has named one that may take it. */
function movesTo(slo: SloRow, found: ReadOutage, incident: Incident, setting: Setting): boolean {
  if (!isReadings(incident) || found.isForeign) return false
  if (incident.slo === null) return true
  const old = setting.record.slos.find(({ id }) => id === incident.slo)
  const isOfOneTeam = (old?.place ?? incident.toldIn) === slo.place
  const isReportedInPublic = setting.originsOf(slo, tellersOf(found))[0]?.audience === 'public'
  const areOpen = old?.shared === OPEN && slo.shared === OPEN
  return isNamedIn(found, slo) && (isOfOneTeam || (areOpen && isReportedInPublic))
}

/** A reading can't take an outage off the SLO that people have put it on. So it counts on both, and they're asked about the first. */
function onBoth(slo: SloRow, found: ReadOutage, reported: Figures, incident: Incident, setting: Setting): Finding[] {
  const added = newOutages(found, reported, { review: incident.review }, setting)
  const isCorrection = !found.isForeign && isNamedIn(found, slo) && incident.counts === 'yes'
  return isCorrection
    ? [...added, ...knownOutage({ ...found, slo: '', isWithdrawn: true }, reported, incident, setting)]
    : added
}

/** An outage leaves its SLO with its own figures if the new ones are cheaper and need a Yes. */
function movedFigures(found: ReadOutage, reported: Figures, incident: Incident, setting: Setting): Figures {
  if (incident.slo === null || isBacked(found, incident, setting)) return reported
  return isNoCheaper(incident, reported, setting.clock.now.epochMilliseconds) ? reported : figuresOnly(incident)
}

function knownOutage(found: ReadOutage, reported: Figures, incident: Incident, setting: Setting): Finding[] {
  if (!found.sources.some(setting.isFresh)) return []
  // The assistant offers to remove it, where a reading could only offer to exclude it.
  if (found.isWithdrawn && !isReadings(incident) && found.sources.every(setting.isDirect)) return []
  const slo = sloNamed(found, setting)
  const isElsewhere = slo !== undefined && slo.id !== incident.slo && !found.isWithdrawn
  if (isElsewhere && !movesTo(slo, found, incident, setting)) return onBoth(slo, found, reported, incident, setting)
  const figures = otherFigures(
    found,
    isElsewhere ? movedFigures(found, reported, incident, setting) : reported,
    incident,
    setting,
  )
  const own = isElsewhere ? slo : setting.record.slos.find(({ id }) => id === incident.slo)
  const origins = setting.originsOf(own, tellersOf(found))
  const origin = origins.find(({ toldIn }) => toldIn === incident.toldIn) ?? origins[0]
  if (!figures || !origin) return []
  // A decision on an incident that is still running would cover any bad news about it.
  const isUncounted = incident.counts !== 'yes' && !isReadings(incident) && figures.counts === 'yes'
  if (isUncounted && !isWorse(figures, incident, setting.clock.now.epochMilliseconds))
    return newOutages(found, figures, { review: incident.review }, setting)
  const more: Partial<OtherFigures> = {
    details: detailsOf(found, setting),
    ...(isElsewhere && { on: affectedBy(found, slo) }),
  }
  return [{ kind: 'figures', incident, figures, isBacked: isBacked(found, incident, setting), origin, ...more }]
}

/** A model may give one outage twice. */
const isTwin = (found: ReadOutage, other: ReadOutage): boolean =>
  !found.isWithdrawn && found.slo === other.slo && isDeepStrictEqual(found.phases, other.phases)

/** For "wrong service", a model may withdraw the outage and give it again on the other SLO. That's one outage that moves. */
function withMovesJoined(outages: readonly ReadOutage[], { record, clock }: Setting): ReadOutage[] {
  const isNew = ({ id, isWithdrawn }: ReadOutage): boolean =>
    !isWithdrawn && !record.incidents.some((each) => each.id === id)
  function replaces(found: ReadOutage, { isWithdrawn, ...old }: ReadOutage): boolean {
    const isOnOtherSlo = found.slo !== '' && found.slo !== old.slo
    return isWithdrawn === true && isNew(found) && isOnOtherSlo && sharePhase(found.phases, old.phases, clock.zone)
  }
  const moves = new Map(outages.map((old) => [outages.find((it) => replaces(it, old)), old]))
  const replaced = new Set(outages.map((each) => moves.get(each)))
  return outages.flatMap((each) => (replaced.has(each) ? [] : { ...each, movesFrom: moves.get(each)?.id }))
}

/** The known outages that have one review by the reading's word, and don't yet. */
function linksIn(outages: readonly ReadOutage[], stories: ReadonlyMap<string, Story>, setting: Setting): Link[] {
  const kept = setting.record.incidents.filter(({ isRemoved }) => !isRemoved)
  const knownAs = (id = ''): Incident | undefined =>
    kept.find((each) => each.id === id) ?? kept.find(({ review }) => review === stories.get(id)?.review)
  return outages.flatMap(({ id, with: other, sources, isForeign, isWithdrawn }): Link[] => {
    const [one, partner] = [knownAs(id), knownAs(other)]
    const isTold = !isForeign && !isWithdrawn && sources.some(setting.isFresh)
    return isTold && one && partner && one.review !== partner.review ? [[one.id, partner.id]] : []
  })
}

export function outageFindings(outages: readonly ReadOutage[], setting: Setting): OutageFindings {
  const { record, clock } = setting
  const stories = new Map<string, Story>(record.incidents.map(({ id, review }) => [id, { review }]))
  const findings: Finding[] = []
  const done: ReadOutage[] = []
  const changed = new Set<Incident>()
  function storyOf(found: ReadOutage, figures: Figures): Story {
    // Either of two outages may name the other.
    const naming = outages.find((other) => other.with === found.id && stories.has(other.id))
    const partners = [found.with, naming?.id, done.find((other) => areSameOutage(other, found, clock))?.id]
    const partner = partners.map((id) => stories.get(id ?? '')).find(Boolean)
    return partner ?? setting.reviewOf(found, figures, affectedBy(found, sloNamed(found, setting)))
  }
  function place(found: ReadOutage): Story | undefined {
    const known = matchOutage({ ...found, id: found.movesFrom ?? found.id }, record, clock)
    if (known && !changed.has(known)) {
      changed.add(known)
      findings.push(...knownOutage(found, figuresOnly(found), known, setting))
      return { review: known.review }
    }
    const figures = found.isWithdrawn ? undefined : withoutRemoved(found, record, clock)
    if (!figures) return undefined
    const story = storyOf(found, figures)
    const added = newOutages(found, figures, story, setting)
    findings.push(...added)
    return added.length > 0 ? story : undefined
  }
  for (const found of withMovesJoined(outages, setting).toSorted(
    (a, b) => Number(a.with !== undefined) - Number(b.with !== undefined),
  )) {
    const twin = done.find((other) => isTwin(found, other))
    const story = twin ? stories.get(twin.id) : place(found)
    if (story) stories.set(found.id, story)
    else stories.delete(found.id)
    done.push(found)
  }
  return { findings, stories, links: linksIn(outages, stories, setting) }
}
