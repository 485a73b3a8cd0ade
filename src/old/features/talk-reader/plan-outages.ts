// Decides what a reading's findings may change of a record's outages. People win, and budget isn't given back lightly. It's all pure.

import { type Findings, lastSourceAt, type TalkOutage, type TalkPhase } from '../../../assistant/talk/reading/items.ts'
import { hasTimes, pointTo } from '../../../assistant/talk/reading/same-item.ts'
import { compact } from '../../../core/reply.ts'
import { isReadLine } from '../../../store/line-sources.ts'
import type { Ms } from '../../../store/schema.ts'
import { EXCLUDED } from '../../store/slos.ts'
import { detectedWithoutIncident } from '../review/record/facts.ts'
import { planEdits } from '../review/record/planner.ts'
import { affectedService, type ReviewedIncident } from '../review/record/review.ts'
import { figuresKey } from '../slo/phases.ts'
import { rangesOf } from '../slo/size.ts'
import { figuresOfIncident, haveSameFigures } from './findings.ts'
import { areSameOutage, gainedPhases, matchOutage, withoutDismissed } from './match-outage.ts'
import { type Draft, draftOf, edit, emptyPlan, type Plan, type Scope } from './plan.ts'
import { addOutage, changeOwn } from './plan-own-outage.ts'
import { offerUpdate } from './plan-update.ts'
import type { RecordOutage, TalkRecord } from './record.ts'

/** A relapse that is split off an outage gets that outage's id with this ending. */
const RELAPSE = '/open'

/** The review of another finding that tells of the same outage, since a model may give one twice. A day alone doesn't make it one with times. */
function homeOfTwin(finding: TalkOutage, { outages }: Findings, { homes }: Plan): Draft | undefined {
  const isItself = (other: TalkOutage): boolean => other === finding || finding.id.startsWith(other.id + RELAPSE)
  const planned = outages.filter((other) => homes.has(other.id) && !other.isWithdrawn && !isItself(other))
  const twin = planned.find((other) => areSameOutage(other, finding) && hasTimes(other) === hasTimes(finding))
  return twin && homes.get(twin.id)
}

/** Offers an update of people's figures. Returns the phases that are an outage of their own instead. */
function planForPeoples(finding: TalkOutage, known: RecordOutage, plan: Plan): readonly TalkPhase[] {
  const gained = known.isPlanned && !finding.isWithdrawn ? gainedPhases(finding, known) : []
  if (gained.length > 0) return gained
  // That an excluded outage really happened is no news.
  const isExcluded = known.incident?.planned === EXCLUDED
  const told = isExcluded ? { ...finding, isPlanned: true } : finding
  return isExcluded && haveSameFigures(told, known) ? [] : compact([offerUpdate(told, known, plan)])
}

/** Adds the finding, writes it over a reading's outage, or offers it as an update of people's. Returns the review that it has changed. */
function planChange(
  finding: TalkOutage,
  known: RecordOutage | undefined,
  findings: Findings,
  plan: Plan,
): Draft | undefined {
  if (known?.holder === 'people') {
    const phases = planForPeoples(finding, known, plan)
    // A model is shown an excluded outage as planned, so its word on that says nothing of the new time.
    const isPlanned = finding.isPlanned && !known.isPlanned
    if (phases.length > 0)
      planOutage({ ...finding, id: finding.id + RELAPSE, with: undefined, isPlanned, phases }, findings, plan)
    return undefined
  }
  const isOutdated = known && lastSourceAt(finding) <= known.since
  if (isOutdated) return undefined
  if (known?.told) return changeOwn(finding, { ...known, told: known.told }, plan)
  // 1.9 kept what a model had counted in a row of the list. A review takes its place.
  if (known?.row) plan.unlisted.push(known.row.key)
  return finding.isWithdrawn ? undefined : addOutage(finding, findings, plan)
}

/** Plans what one finding changes, and notes the review that its lines go into. */
function planOutage(finding: TalkOutage, findings: Findings, plan: Plan): void {
  const { record, homes, scope } = plan
  const match = matchOutage(finding, record)
  const twinsHome = match.named ? undefined : homeOfTwin(finding, findings, plan)
  if (twinsHome) {
    homes.set(finding.id, twinsHome)
    return
  }
  if (match.known?.told) homes.set(finding.id, draftOf(plan, match.known.told.review))

  // A guest's words may be answered from, but aren't stored.
  if (scope.isReadOnly || (finding.isForeign && !scope.isCopy)) return
  const rest = withoutDismissed(finding, match, record)
  const mayRepeat = match.doubted ? pointTo(match.doubted) : finding.mayRepeat
  const changed = rest && planChange({ ...rest, mayRepeat }, match.known, findings, plan)
  if (changed) homes.set(finding.id, changed)
}

/** An outage that is only a row of the list needs a review to be answered from. Another channel's only gets one in a copy. */
function planReviewOfRow(known: RecordOutage, findings: Findings, plan: Plan): void {
  const { row, holder, incident } = known
  const { record, scope, corrections } = plan
  if (!row || holder === 'gone') return
  if (!scope.isCopy && (row.isElsewhere || scope.isReadOnly)) return
  const update = incident && corrections.find(({ listing }) => listing.of === figuresKey(incident))
  const figures = update && figuresOfIncident(update.incident, record.clock)
  const sources = [{ author: '', text: '', at: row.seenAt ?? 0, link: row.link }]
  const draft = addOutage({ ...known, ...figures, sources, service: undefined }, findings, plan)
  if (!draft) return
  plan.homes.set(known.id, draft)
  if (!row.isElsewhere) plan.unlisted.push(row.key)
}

/** An outage that lacks a start or an end makes no incident, so its facts hold the detection until it does. */
function keepDetection(at: Ms, draft: Draft): void {
  const [facts] = draft.review.facts ?? []
  if (!facts?.read || detectedWithoutIncident(draft.review) === at) return
  edit(draft, [{ op: 'set-facts', facts: { ...facts, detected: { at } } }])
}

function maySetDetection(at: Ms, incident: ReviewedIncident, { review, entry }: Draft): boolean {
  const isInside = incident.clocked === 1 && at >= incident.startsAt && at <= (incident.endsAt ?? at)
  const isUndetected = review.incidents.every((each) => each.detected === undefined)
  // Only a watch writes rows without a person's id.
  const isByWatch = entry.rows.lines.every(({ kind, setBy }) => kind !== 'detected' || !setBy)
  const isReadings = Boolean(incident.read && incident.detected) && isByWatch
  return (isInside || isWithinRange(at, incident)) && (isUndetected || isReadings)
}

/** An incident whose start is a range may have run later than its own times say. */
function isWithinRange(at: Ms, incident: ReviewedIncident): boolean {
  const [earliest, latest] = rangesOf(incident)?.[0]?.began ?? [Infinity, 0]
  return incident.clocked === 1 && at >= earliest && at <= (incident.endsAt ?? at) + latest - earliest
}

/** The time of detection from before this reading stays if the model gives none, or if a person has told it. */
function detectionFor({ detected }: TalkOutage, { entry: { review } }: Draft): Ms | undefined {
  const old = detectedWithoutIncident(review)
  return old && review.facts?.[0]?.last === 'detected' ? old : (detected ?? old)
}

function fillTitle(title: string | undefined, draft: Draft): void {
  const titles = draft.entry.rows.lines.filter(({ kind }) => kind === 'title')
  const isTitled = draft.edits.some(({ op }) => op === 'set')
  if (title && title !== draft.review.title && !isTitled && titles.every(isReadLine))
    edit(draft, [{ op: 'set', set: { title } }])
}

/** Gives an outage the details that it lacks, and a new title or time of detection unless a person has set that. */
function fillGaps(finding: TalkOutage, draft: Draft): void {
  const { slo, title, severity, lead, isForeign } = finding
  const { review } = draft
  if (isForeign) return
  fillTitle(title, draft)
  const incident = review.incidents.find((each) => affectedService(review, each).name === slo) ?? review.incidents[0]
  const detected = detectionFor(finding, draft)
  if (!incident && detected) keepDetection(detected, draft)
  if (!incident) return
  const fields = {
    ...(detected && maySetDetection(detected, incident, draft) && { detected }),
    // These two are a part of the incident's own row, which only people change once it's theirs.
    ...(incident.read && severity && !incident.severity && { severity }),
    ...(incident.read && lead && !incident.lead && { lead }),
  }
  edit(draft, planEdits(review, { existing: [incident], fields }))
}

/** Plans what the findings do to the record's outages. */
export function planOutages(record: TalkRecord, findings: Findings, scope: Scope): Plan {
  const plan = emptyPlan(record, scope)
  const about = findings.about ?? record.about
  const inOrder = findings.outages.toSorted((a, b) => Number(a.with !== undefined) - Number(b.with !== undefined))
  // If the thread is about the second service of an incident, its review begins with the first.
  const first = findings.outages.find(({ id }) => id === about)?.with ?? about
  const meant = { ...findings, about: findings.outages.some(({ id }) => id === first) ? first : findings.about }
  for (const finding of inOrder) planOutage(finding, meant, plan)
  for (const finding of inOrder) {
    const draft = plan.homes.get(finding.id)
    if (draft && !finding.isWithdrawn) fillGaps(finding, draft)
  }

  const known = record.outages.find(({ id }) => id === about)
  if (known && !plan.homes.has(known.id)) planReviewOfRow(known, { ...findings, about }, plan)
  return plan
}
