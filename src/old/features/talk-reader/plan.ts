// What a reading would change of a record, as drafts of its reviews and rows of the channel's list.

import { hash } from 'node:crypto'
import { type Figures, lastSourceAt, type Said, type TalkOutage } from '../../../assistant/talk/reading/items.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import type { SloRow } from '../../../store/schema.ts'
import { nameKey } from '../../../values/slo-names.ts'
import type { Incident, ReadMark } from '../../store/slos.ts'
import { type ToldOutage, toldOutageOf } from '../review/facts/told-outage.ts'
import { figuresOf } from '../review/outages/counted.ts'
import { applyEdits, type Edit } from '../review/record/edits.ts'
import { planEdits } from '../review/record/planner.ts'
import { affectedService, NO_SUBJECT, type Review } from '../review/record/review.ts'
import type { Listing, ListingOf, ListingWithout } from '../slo/pending/listing.ts'
import { figuresOfIncident, placeFigures } from './findings.ts'
import { type Entry, isAbout, type TalkRecord } from './record.ts'

export interface Scope {
  /** The conversation in which the talk was read. */
  readonly thread: string
  /** Nothing of it will be stored, so it also takes a guest's findings, and those that are on none of the team's SLOs. */
  readonly isCopy?: boolean
  /** The asker may not change the channel's figures. */
  readonly isReadOnly?: boolean
  /** A member has pressed for these figures, so the worst case needn't keep the old ones. */
  readonly isConfirmed?: boolean
  /** Of a reading of the past. It may find an outage again whose review was deleted, and needs a new key for that. */
  readonly orderedAt?: number
}

/** A review that the reading changes. */
export interface Draft {
  /** As it's stored, but on the SLO that the reading gives it. */
  readonly entry: Entry
  /** With the edits so far. */
  review: Review
  readonly edits: Edit[]
  /** The marks for the incidents that it withdraws, by their ids. */
  readonly withdrawn: Map<number, ReadMark>
  /** The last finding that has changed its figures, which the channel's list has to follow. */
  finding?: TalkOutage
}

/** Other figures for an outage, as a row of the channel's list. */
export interface Correction {
  readonly key: string
  readonly review: string | undefined
  readonly slo: SloRow | undefined
  readonly incident: Incident
  readonly listing: ListingWithout<'subject' | 'zone', ListingOf<'update' | 'held-cost' | 'larger-share'>>
}

export interface Plan {
  readonly record: TalkRecord
  readonly scope: Scope
  readonly drafts: Map<string, Draft>
  /** The review of each finding, by the finding's id. */
  readonly homes: Map<string, Draft>
  readonly corrections: Correction[]
  /** The keys of the list's rows that it replaces. */
  readonly unlisted: string[]
  /** The messages by which it changes a line, by the line's id. */
  readonly changedBy: Map<number, readonly Said[]>
}

export const emptyPlan = (record: TalkRecord, scope: Scope): Plan => ({
  record,
  scope,
  drafts: new Map(),
  homes: new Map(),
  corrections: [],
  unlisted: [],
  changedBy: new Map(),
})

/**
 * The plan's draft of a review, which is begun if there's none yet.
 * @param given begins it anew from this entry, such as the same review on another SLO
 */
export function draftOf({ record, drafts }: Plan, { key }: Review, given?: Entry): Draft {
  const entry = given ?? (record.entries.find(({ review }) => review.key.review === key.review) as Entry)
  const draft = (!given && drafts.get(key.review)) || { entry, review: entry.review, edits: [], withdrawn: new Map() }
  drafts.set(key.review, draft)
  return draft
}

/** Adds edits to a draft, unless the review refuses them. */
export function edit(draft: Draft, edits: readonly Edit[]): boolean {
  const after = unlessRefused(() => applyEdits(draft.review, edits))
  if (!after) return false
  draft.review = after
  draft.edits.push(...edits)
  return true
}

/** The edits that give one outage of a review these figures. */
export function figureEdits({ review, service, incident: old }: ToldOutage, figures: Figures, read?: ReadMark): Edit[] {
  const { incident, facts } = placeFigures(figures, review.clock)
  const key = service ? nameKey(service.name) : ''
  const hasReadFacts = review.facts?.some((each) => each.service === key && each.read)
  const { detected, last } = review.facts?.find((each) => each.service === key) ?? {}
  const detection = detected && { detected, ...(last === 'detected' && { last }) }
  const { planned = 0, failed = null, openShare, ranges } = incident ?? {}
  return compact<Edit>([
    facts
      ? {
          op: 'set-facts',
          facts: { ...facts, ...detection, service: key, read: read && { ...read, ranges: figures.phases } },
        }
      : hasReadFacts && { op: 'drop-facts', service: key },
    ...planEdits(review, {
      existing: compact([old]),
      outage: incident ? { ...incident, service, read } : null,
      hasShare: true,
      fields: { planned, failed, openShare, ranges, read },
    }),
  ])
}

/** The review of an outage of the record or of the findings. */
export function homeOf(id: string | undefined, plan: Plan): Draft | undefined {
  const { told } = plan.record.outages.find((each) => each.id === id) ?? {}
  return plan.homes.get(id ?? '') ?? (told && draftOf(plan, told.review))
}

/** A review with the figures that wait for **Update** in place of those that people have set. */
export function withUpdates(stored: Review, { record, corrections, unlisted }: Plan): Review {
  const offered = [
    ...record.list.filter(({ key }) => !unlisted.includes(key)),
    ...corrections.map(({ listing, incident, slo, review = '' }) => ({
      ...listing,
      incident,
      review,
      name: slo?.name ?? '',
    })),
  ]
  return (stored.incidents[0] ? stored.incidents : [undefined]).reduce((review, incident) => {
    const told = toldOutageOf(review, incident?.service, incident)
    const slo = affectedService(review, incident).slo?.name ?? ''
    const update = offered.findLast((row) => isAbout(row, { slo, incident, told }))?.incident
    return (
      (update && unlessRefused(() => applyEdits(review, figureEdits(told, figuresOfIncident(update, review.clock))))) ||
      review
    )
  }, stored)
}

export const listingOfCorrection = ({ incident, slo, listing }: Correction, { clock }: TalkRecord): Listing => ({
  ...listing,
  subject: { ...NO_SUBJECT, slo: slo?.name },
  zone: clock.zone,
  reported: figuresOf(incident, clock),
})

const MOST_LINKS = 4

export const shortDigest = (value: unknown, length = 10): string =>
  hash('sha256', JSON.stringify(value), 'base64url').slice(0, length)

export const markOf = (finding: TalkOutage, { thread }: Scope): ReadMark => ({
  at: lastSourceAt(finding),
  thread,
  slo: finding.slo,
  rough: finding.rough,
  mayRepeat: finding.mayRepeat,
  links: [...new Set(compact(finding.sources.map(({ link }) => link)))].slice(-MOST_LINKS),
})
