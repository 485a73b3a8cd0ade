// The one way to change a review: an edit is a small value, and `applyEdits` is pure. Forms, typed lines, sentences and what-ifs all end here.

import { omitUndefined } from '../../../../core/read/question.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { countText } from '../../../../format/numbers.ts'
import { maskSecrets } from '../../../../format/secrets.ts'
import { shareAsRatio, splitIntoPhases, withPhases } from '../../../../imports/flat-incident.ts'
import { NOTE_EXAMPLE, wholeNote } from '../../../../incidents/options.ts'
import { compare } from '../../../../math/rational.ts'
import type { Detail, Phase, ReviewLine } from '../../../../store/schema.ts'
import { detailsOf } from '../../../../store/schema.ts'
import { rewritten } from '../../../../values/outage/change.ts'
import { saysAllFailed } from '../../../../values/outage/extent.ts'
import { badWhen } from '../../../../values/outage/report.ts'
import { nameKey } from '../../../../values/slo-names.ts'
import type { Outage } from '../../../declarations/outage.ts'
import { leftOverIn } from '../../../values/timeline/left-over.ts'
import { FIRST_REVISION } from '../../slo/history.ts'
import { isFullOutage } from '../../slo/incident.ts'
import { incidentToOutages, outageToIncident, withReportedValues } from '../../slo/incident-time.ts'
import { haveSameCost, isShareOpen, overlaid } from '../../slo/phases.ts'
import { toldPhasesOf } from '../../slo/size.ts'
import { placeFacts } from './facts.ts'
import type { ServiceFacts } from './review.ts'
import {
  byService,
  hasSeveralServices,
  linesOfKind,
  loggedIncidents,
  type Review,
  type ReviewedIncident,
  type ReviewFields,
  unloggedIncidents,
} from './review.ts'
import { rangesIn, type ToldTimes, withRemainingRanges } from './told-times.ts'

export const LONGEST_LINE = 1000
export const MOST_LINES = 500

export type PhaseChange =
  | { readonly all: readonly Phase[] }
  /** Each of these replaces whatever the incident had during its time. */
  | { readonly added: readonly Phase[] }
  /** New values for the phases, by position. */
  | { readonly corrected: readonly (Partial<Phase> | undefined)[] }
  | { readonly droppedIndex: number }
export type IncidentChange = Partial<
  Pick<ReviewedIncident, 'detected' | 'planned' | 'note' | 'slo' | 'service' | 'openShare' | 'read' | 'ranges' | Detail>
>
export type LineChange = Partial<
  Pick<ReviewLine, 'text' | 'isWorded' | 'happenedAt' | 'done' | 'owner' | 'due' | 'ticket' | 'reading'>
>
/** A line that is yet to be added. */
export type LineDraft = Pick<ReviewLine, 'kind' | 'text'> &
  LineChange &
  Partial<Pick<ReviewLine, 'zone' | 'role' | 'author' | 'link' | 'setBy'>>

/**
 * One change to a review. An `id` identifies an incident or a line. A `set` holds only the fields that change, so that
 * edits of different fields never undo each other.
 */
export type Edit =
  | { readonly op: 'set'; readonly set: ReviewFields }
  | { readonly op: 'set-facts'; readonly facts: ServiceFacts }
  | { readonly op: 'drop-facts'; readonly service: string }
  /** Unless it `hasShare`, the review's facts and timeline decide that. */
  | {
      readonly op: 'add-incident'
      readonly incident: Omit<ReviewedIncident, 'id'>
      readonly hasShare?: true
      readonly told?: ToldTimes | undefined
    }
  | {
      readonly op: 'change-incident'
      readonly id: number
      readonly set: IncidentChange
      readonly phases?: PhaseChange | undefined
      readonly told?: ToldTimes | undefined
    }
  | { readonly op: 'drop-incident'; readonly id: number }
  | { readonly op: 'join-incidents'; readonly ids: readonly number[] }
  /** A line that the review has already is skipped, so pasting twice does no harm. */
  | { readonly op: 'add-line'; readonly line: LineDraft }
  | { readonly op: 'change-line'; readonly id: number; readonly set: LineChange }
  | { readonly op: 'drop-line'; readonly id: number }

/** Returns the edit that adds a line. A line labelled as a title sets the title, because a review has only one. */
export const addLine = (line: LineDraft): Edit =>
  line.kind === 'title' ? { op: 'set', set: { title: line.text } } : { op: 'add-line', line }

/** Marks the edits of an incident's times as a person's word. Without an incident, that's the edit that adds one. */
export const withTimesTold = (edits: readonly Edit[], told: ToldTimes | undefined, id?: number): Edit[] =>
  edits.map((edit) => {
    const isMeant = id === undefined ? edit.op === 'add-incident' : edit.op === 'change-incident' && edit.id === id
    return told && isMeant ? { ...edit, told } : edit
  })

export const changedSince = (): Refusal =>
  new Refusal('changed-since', "I can't do that, because the review has changed since.", '/slo review')

/**
 * Returns the review after these edits. Throws a Refusal if the result is invalid, or if an edit refers to something
 * that no longer exists.
 */
export function applyEdits(before: Review, edits: readonly Edit[]): Review {
  const after = edits.reduce(applyEdit, before)
  if (after.lines.length > Math.max(MOST_LINES, before.lines.length))
    throw new Refusal('too-long', `A review can have ${MOST_LINES} lines. Drop some first.`, '/slo review timeline')
  const hasShare = edits.some((edit) => 'hasShare' in edit)
  // Phases are only checked now, because one edit may make room for another.
  const incidents = after.incidents
    .map((incident) =>
      hasShare || before.incidents.some(({ id }) => id === incident.id)
        ? incident
        : withKnownShare(incident, before, after),
    )
    .map((incident) => (before.incidents.includes(incident) ? incident : normalizeIncident(incident, before, edits)))
    .sort((a, b) => a.startsAt - b.startsAt)
  const first = { incidents: incidents.filter(({ service }) => !service) }
  const dropped = loggedIncidents(before).filter(
    ({ id, service }) => !service && !incidents.some((each) => each.id === id),
  )
  const subject = {
    ...before.subject,
    incidents: before.subject.incidents.filter((number) => !dropped.some((each) => each.number === number)),
    told: unloggedIncidents(first).flatMap(({ reported = [] }) => reported),
    ...(after.target !== before.target && { target: after.target ? Number(after.target) : undefined }),
    ...(after.service !== before.service && { service: after.service ?? undefined, slo: undefined }),
  }
  return { ...after, incidents, subject, clock: after.zone === before.zone ? before.clock : reviewClock(after) }
}

/** A share, a count or a severity that was told before any times belongs to the review's first incident. */
function withKnownShare(added: ReviewedIncident, before: Review, after: Review): ReviewedIncident {
  const facts = before.incidents[0] ? undefined : before.facts?.find(({ service }) => service === '')
  const incident = { ...(facts && !placeFacts(facts) && detailsOf(facts)), ...added }
  if (!isFullOutage(incident) || incident.reported?.some(({ percent }) => percent !== undefined)) return incident
  if (!facts?.share || facts.origins?.share || placeFacts(facts)) return withTimelineShare(incident, after)
  const { share, shareOf } = outageToIncident({ seconds: 1, ...facts.share }, after.clock)
  const phases = splitIntoPhases(incident).map((phase) => omitUndefined({ ...phase, share, shareOf }))
  return { ...withPhases(incident, phases), openShare: undefined, reported: undefined }
}

/** Leaves a new incident's share open if it comes from a timeline that doesn't say that everything was down. */
function withTimelineShare(incident: ReviewedIncident, { lines, clock }: Review): ReviewedIncident {
  const { startsAt, endsAt, clocked } = incident
  const [from, to] = [startsAt, endsAt ?? clock.now.epochMilliseconds]
  const timeline = lines.flatMap(({ kind, text, happenedAt: at }) =>
    kind === 'timeline' && at !== null ? { at, text } : [],
  )
  const during = timeline.filter(({ at }) => from <= at && at < to)
  if (!clocked || !during.some(({ at }) => at === from)) return incident
  const left = leftOverIn({ lines: during, stretches: [{ from, to }], zone: clock.zone }, [], clock.now)
  const [share, other] = left.flatMap((each) => (each.share && !each.isUnlikely ? each.share : []))
  const around = [...linesOfKind({ lines }, 'impact'), ...timeline.filter(({ at }) => at === to)]
  if (!share && saysAllFailed([...during, ...around].map(({ text }) => text))) return incident
  return withReportedValues(incident, { openShare: share && !other ? share : {} })
}

const reviewClock = ({ clock, zone }: Review): Clock => (zone ? { now: clock.now, zone, isOfThread: true } : clock)

function applyEdit(review: Review, edit: Edit): Review {
  const { incidents, lines } = review
  switch (edit.op) {
    case 'set':
      return withFields(review, edit.set)
    case 'set-facts':
      return withFacts(review, edit.facts)
    case 'drop-facts':
      return { ...review, facts: review.facts?.filter(({ service }) => service !== edit.service) }
    case 'add-incident':
      return withSharedDetails(
        { ...review, incidents: [...incidents, { ...edit.incident, number: 0, id: unusedId(incidents) }] },
        Object.assign({}, ...incidents.map(detailsOf), detailsOf(edit.incident)),
      )
    case 'change-incident': {
      const changed = replaceById(incidents, edit.id, (old) => [
        { ...old, ...edit.set, ...(edit.phases && { phases: changePhases(splitIntoPhases(old), edit.phases) }) },
      ])
      return withSharedDetails({ ...review, incidents: changed }, edit.set)
    }
    case 'drop-incident':
      return { ...review, incidents: replaceById(incidents, edit.id, () => []) }
    case 'join-incidents': {
      const whole = mergeIncidents(edit.ids.map((id) => byId(incidents, id)))
      return { ...review, incidents: [...incidents.filter(({ id }) => !edit.ids.includes(id)), whole] }
    }
    case 'add-line':
      return withLine(review, { ...edit.line, text: maskSecrets(edit.line.text) })
    case 'change-line':
      checkLength(edit.set.text)
      return {
        ...review,
        lines: replaceById(lines, edit.id, (old) => [
          { ...old, ...edit.set, ...(edit.set.text && { text: maskSecrets(edit.set.text) }) },
        ]),
      }
    case 'drop-line':
      return { ...review, lines: replaceById(lines, edit.id, () => []) }
  }
}

/** Once a person has told one of an outage's figures, they're no longer a reading's, even if they're the same. */
function withFacts(review: Review, facts: ServiceFacts): Review {
  const isTold = facts.last !== undefined && facts.last !== 'detected' && facts.last !== 'name'
  const told = isTold && review.incidents.findLast(({ service }) => nameKey(service?.name ?? '') === facts.service)
  const others = (review.facts ?? []).filter(({ service }) => service !== facts.service)
  return {
    ...review,
    incidents: review.incidents.map((each) => (each === told && each.read ? { ...each, read: undefined } : each)),
    facts: [...others, isTold && facts.read ? { ...facts, read: undefined } : facts],
  }
}

/** An unsorted note goes once its words are kept as another kind, and so does a quoted cause or fix once somebody names it as such. */
function withLine(review: Review, draft: LineDraft): Review {
  const isNamed = !draft.author && (draft.kind === 'cause' || draft.kind === 'fix')
  const isReplaced = ({ kind, text, author }: ReviewLine): boolean =>
    text === draft.text &&
    (kind === 'unsorted' ? draft.kind !== kind : isNamed && kind === draft.kind && Boolean(author))
  const others = review.lines.filter((line) => !isReplaced(line))
  return others.some((line) => isRepeat(draft, line))
    ? review
    : { ...review, lines: [...others, newLine(draft, review)] }
}

/** Copies a severity or a lead to all incidents of a review with several services, because they're one outage. */
function withSharedDetails(review: Review, { severity, lead }: IncidentChange): Review {
  if (!hasSeveralServices(review)) return review
  const shared = omitUndefined({ severity, lead })
  const has = (incident: ReviewedIncident): boolean =>
    Object.entries(shared).every(([name, value]) => (incident[name as Detail] ?? null) === value)
  return { ...review, incidents: review.incidents.map((each) => (has(each) ? each : { ...each, ...shared })) }
}

interface Identified {
  readonly id: number
}

function byId<T extends Identified>(all: readonly T[], id: number): T {
  const found = all.find((each) => each.id === id)
  if (!found) throw changedSince()
  return found
}

function changePhases(phases: readonly Phase[], change: PhaseChange): readonly Phase[] {
  if ('all' in change) return change.all
  if ('added' in change)
    return change.added.reduce((all, phase) => {
      if (!all[0]?.clocked) throw badWhen('Tell me when the incident started first, so that I can place its phases.')
      return overlaid(all, phase)
    }, phases)
  const lastIndex = 'corrected' in change ? change.corrected.findLastIndex(Boolean) : change.droppedIndex
  if (lastIndex >= phases.length) throw changedSince()
  if ('corrected' in change) return phases.map((phase, at) => ({ ...phase, ...change.corrected[at] }))
  return phases.toSpliced(change.droppedIndex, 1)
}

function replaceById<T extends Identified>(all: readonly T[], id: number, by: (old: T) => readonly T[]): T[] {
  const old = byId(all, id)
  return all.flatMap((each) => (each === old ? by(old) : each))
}

/** Returns a free id for a new incident or line. Ids are negative until the item is stored. */
const unusedId = (all: readonly Identified[]): number => Math.min(0, ...all.map(({ id }) => id)) - 1

/** Sets the review's own fields. Refuses a target or a service that would conflict with its saved SLO. */
function withFields(review: Review, set: ReviewFields): Review {
  const { slo } = review
  checkLength(set.title)
  if (slo && set.target)
    throw new Refusal(
      'has-slo',
      `This review counts against the saved SLO of ${slo.name}.`,
      `/slo set ${slo.name} ${set.target}`,
      [],
      'target',
    )
  if (slo && set.service && loggedIncidents(review).length > 0)
    throw new Refusal(
      'has-slo',
      `This incident is logged on ${slo.name}. Move it to another SLO instead.`,
      '/slo edit move=checkout',
      [],
      'service',
    )
  return { ...review, ...set }
}

/** The incident whose id and number survive a join: the first logged one, or else the first. */
export const keptInJoin = (incidents: readonly ReviewedIncident[]): ReviewedIncident | undefined =>
  loggedIncidents({ incidents })[0] ?? incidents[0]

/** Merges incidents into one, or throws a Refusal. Where phases overlap, the larger share counts, as in the ledger. */
function mergeIncidents(all: readonly ReviewedIncident[]): ReviewedIncident {
  const kept = keptInJoin(all) as ReviewedIncident
  if (byService({ incidents: all, slo: undefined }).length > 1)
    throw badWhen("I can't join the incidents of different services.")
  if (all.some(({ clocked }) => !clocked)) throw badWhen('I can only join incidents that have times of day.')
  if (all.some(({ planned }) => planned !== kept.planned)) throw badWhen("I can't join planned work with an outage.")
  const counts = all.flatMap(({ failed }) => (failed ? BigInt(failed) : []))
  if (counts.length > 0 && counts.length < all.length)
    throw badWhen('Only some of them have a count of failed events. Give each one its count, or none of them.')
  const detections = all.flatMap(({ detected }) => detected ?? [])
  const mildestFirst = all.flatMap(splitIntoPhases).sort((a, b) => compare(shareAsRatio(a), shareAsRatio(b)))
  return {
    ...kept,
    ...Object.assign({}, ...all.toReversed().map(detailsOf)),
    ...(counts.length > 0 && { failed: String(counts.reduce((total, count) => total + count)) }),
    phases: mildestFirst.reduce<Phase[]>(overlaid, []),
    note: wholeNote([...new Set(all.map(({ note }) => note))].filter(Boolean).join('; ')),
    detected: detections.length > 0 ? Math.min(...detections) : kept.detected,
  }
}

/** The outages that an unlogged incident is stored as. */
function reportedOutages(
  incident: ReviewedIncident,
  old: ReviewedIncident | undefined,
  clock: Review['clock'],
): Outage[] {
  const { day, written } = (old ?? incident).reported?.[0] ?? {}
  // If nobody has given the incident's day or zone, an edit of something else mustn't make one up.
  const isUndated =
    !incident.clocked && day === undefined && incident.startsAt === (old ?? (incident.reported && incident))?.startsAt
  const isZoneOpen = written !== undefined && clock.isAssumed === true
  return incidentToOutages(incident, clock).map((outage) =>
    rewritten(isUndated ? omitUndefined({ ...outage, day: undefined }) : outage, isZoneOpen),
  )
}

/**
 * Puts an edited incident's phases in order, and rebuilds an unlogged one's `reported`.
 */
function normalizeIncident(edited: ReviewedIncident, before: Review, edits: readonly Edit[]): ReviewedIncident {
  const { incidents, clock } = before
  const ordered = withPhases(edited, splitIntoPhases(edited))
  const old = incidents.find(({ id }) => id === edited.id)
  const ranges = rangesIn(before, old)
  const told = edits.flatMap(
    (edit) => ('told' in edit && ('id' in edit ? edit.id === edited.id : !old) && edit.told) || [],
  )[0]
  // A reading gives each of its changes a new mark, so this is a person's.
  const isUntouched =
    old && haveSameCost(old, ordered) && isShareOpen(old) === isShareOpen(ordered) && !(told && ranges)
  const isTakenOver = old?.read && old.read === edited.read && !isUntouched
  const marked = isTakenOver ? { ...ordered, read: undefined } : ordered
  const now = clock.now.epochMilliseconds
  const hasRanges = (ranges ?? told?.disputed) && !marked.read
  const incident = hasRanges
    ? withRemainingRanges(marked, ranges ?? toldPhasesOf(old ?? marked, now), told ?? {}, now)
    : marked
  const isLogged = incident.number > 0
  const broughtItsOutages = !old && incident.reported && !incident.service && incident === marked
  if (isLogged || broughtItsOutages) return incident
  return { ...incident, reported: reportedOutages(incident, old, clock) }
}

function checkLength(text: string | null | undefined): void {
  if ((text?.length ?? 0) > LONGEST_LINE)
    throw new Refusal(
      'too-long',
      `A line can have ${countText(LONGEST_LINE)} characters. Split it into several.`,
      NOTE_EXAMPLE,
    )
}

const isRepeat = ({ kind, text, happenedAt, owner }: LineDraft, line: ReviewLine): boolean =>
  line.kind === kind &&
  line.text === text &&
  (kind !== 'timeline' || line.happenedAt === happenedAt) &&
  (!owner || line.owner === owner)

/**
 * Builds a line from a draft. Saving later sets the line's final id, its incident and who wrote it, and raises its
 * number if a dropped line has used that number.
 */
export function newLine(draft: LineDraft, { key, lines }: Review): ReviewLine {
  if (draft.kind !== 'facts') checkLength(draft.text)
  const number = Math.max(0, ...lines.map((line) => (line.kind === draft.kind ? line.number : 0))) + 1
  const blank = {
    happenedAt: null,
    zone: null,
    role: null,
    done: 0,
    incidentPlace: null,
    incident: null,
    at: null,
    setBy: '',
  } as const
  return { ...key, ...blank, ...FIRST_REVISION, ...omitUndefined(draft), id: unusedId(lines), number }
}
