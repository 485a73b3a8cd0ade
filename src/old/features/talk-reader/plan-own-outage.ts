// Plans a new outage and the review that it goes into, or the change of one that a reading has written.

import { type Findings, lastSourceAt, type TalkOutage } from '../../../assistant/talk/reading/items.ts'
import type { Clock } from '../../../core/read/values.ts'
import { compact } from '../../../core/reply.ts'
import { findName, nameKey } from '../../../values/slo-names.ts'
import type { Subject } from '../../declarations/thread.ts'
import { otherService, type ToldOutage, toldOutageOf } from '../review/facts/told-outage.ts'
import type { Edit } from '../review/record/edits.ts'
import { affectedService, NO_SUBJECT, type Review } from '../review/record/review.ts'
import { asStored, haveSameFigures } from './findings.ts'
import { holdOldCost } from './held-cost.ts'
import { type Draft, draftOf, edit, figureEdits, markOf, type Plan, shortDigest } from './plan.ts'
import type { Entry, RecordOutage } from './record.ts'

/** The same review on the finding's SLO. */
function onSlo({ review, rows }: Entry, { slo: name, service, target, window }: TalkOutage, plan: Plan): Entry {
  const { sloRows } = plan.record
  const slo = findName(name, sloRows)
  // A service's name is somebody's word, which waits for a press.
  const named = plan.scope.isCopy ? service : undefined
  const isOpen = !slo && !(named && sloRows[0]) && review.slo
  if (isOpen) return { review, rows }
  const objective: Partial<Subject> = slo
    ? { slo: slo.name, service: undefined, target: undefined, window: undefined }
    : {
        service: review.subject.service ?? named,
        target: review.subject.target ?? target,
        window: review.subject.window ?? window,
      }
  const subject = { ...review.subject, slo: undefined, ...objective }
  return { rows, review: { ...review, subject, slo, service: subject.service, target: subject.target?.toString() } }
}

/** The review that has the same incident on another SLO, if the finding can be added to it. */
function siblingDraft(finding: TalkOutage, plan: Plan): Draft | undefined {
  const { outages } = plan.record
  const { told, holder } = outages.find(({ id }) => id === finding.with) ?? {}
  const draft =
    plan.homes.get(finding.with ?? '') ?? (told && holder !== 'gone' ? draftOf(plan, told.review) : undefined)
  if (!draft?.review.slo || !draft.review.incidents[0] || !finding.slo) return undefined
  // Only a review's first service may lack its start or its end.
  if (finding.phases[0]?.from === undefined || finding.phases.at(-1)?.to === undefined) return undefined
  const hasThatSlo =
    affectedService(draft.review).name === finding.slo ||
    outages.some((each) => each.told?.review === draft.entry.review && each.slo === finding.slo)
  return hasThatSlo ? undefined : draft
}

/** Whether the asker's own review has an outage, is about to get one, or had one that was dismissed. */
function isOwnReviewTaken({ record, drafts }: Plan): boolean {
  const { review } = record.entries[0]
  return (
    drafts.get(review.key.review)?.finding !== undefined ||
    review.incidents.length > 0 ||
    record.outages.some(({ told }) => told?.review === review) ||
    record.list.some(({ key, isDismissed }) => isDismissed && key === review.key.review)
  )
}

/** The review that a new outage goes into: that of the same incident on another SLO, the thread's own if that's free, or a new one. */
function homeFor(finding: TalkOutage, { about = finding.id }: Findings, plan: Plan): Draft {
  const sibling = siblingDraft(finding, plan)
  if (sibling) return sibling
  const [own] = plan.record.entries
  const isOfThread = about === finding.id && plan.scope.thread !== ''
  if (isOfThread && !isOwnReviewTaken(plan)) return draftOf(plan, own.review, onSlo(own, finding, plan))
  return newDraft(finding, plan)
}

function newDraft(finding: TalkOutage, plan: Plan): Draft {
  const { record } = plan
  const [own] = record.entries
  // Two replicas that find the same outage at once agree on its key, so one of them fails and looks again.
  const { workspace, place } = own.review.key
  const key = {
    workspace,
    place,
    review: shortDigest([
      place,
      finding.slo,
      finding.phases[0],
      lastSourceAt(finding),
      record.gone.length,
      plan.scope.orderedAt,
    ]),
  }
  const { clock, slo } = own.review
  const subject = { ...NO_SUBJECT, review: key.review, firstZone: own.review.subject.firstZone }
  const review: Review = {
    key,
    subject,
    slo: own.review.subject.slo ? undefined : slo,
    incidents: [],
    lines: [],
    waiting: [],
    clock,
  }
  return draftOf(
    plan,
    review,
    onSlo({ review, rows: { ...own.rows, incidents: [], unlogged: [], lines: [] } }, finding, plan),
  )
}

export function addOutage(finding: TalkOutage, findings: Findings, plan: Plan): Draft | undefined {
  const { record, scope } = plan
  const { key, slo } = record.entries[0].review
  // An incident's channel may be about an SLO that it can't see.
  const hasSlo = slo ?? record.sloRows.find(({ place }) => place === key.place)
  const isUnrelated = !finding.slo && (finding.service ?? finding.target) !== undefined && hasSlo
  if (isUnrelated && !scope.isCopy) return undefined
  const draft = homeFor(finding, findings, plan)
  const service = draft.review.incidents[0] && otherService(finding.slo, draft.review, record.sloRows)
  const outage = { ...toldOutageOf(draft.review, service), incident: undefined }
  if (edit(draft, figureEdits(outage, finding, markOf(finding, scope)))) draft.finding = finding
  return draft
}

type InReview = RecordOutage & { readonly told: ToldOutage }

/** Only a review with one outage changes its SLO. If it isn't on the one that a reading gave it, a person has moved it. */
const mayMove = ({ slo, mark, told: { review, service } }: InReview): boolean =>
  !review.incidents[1] && !service && (mark?.slo ? mark.slo === slo : !review.subject.slo)

function isNews(finding: TalkOutage, known: RecordOutage, clock: Clock): boolean {
  if (finding.isWithdrawn || known.isWithdrawn) return !(finding.isWithdrawn && known.isWithdrawn)
  const backing = ({ rough, phases }: TalkOutage): string =>
    JSON.stringify([rough, phases.map(({ guessed, said }) => [guessed, said])])
  return !haveSameFigures(asStored(finding, clock), known) || backing(finding) !== backing(known)
}

export function changeOwn(finding: TalkOutage, known: InReview, plan: Plan): Draft {
  const { review: stored, service, incident } = known.told
  const isMoved = !finding.isWithdrawn && finding.slo !== '' && finding.slo !== known.slo && mayMove(known)
  const { mayRepeat, picked } = known.mark ?? {}
  const mark = { ...markOf({ ...finding, mayRepeat }, plan.scope), ...(picked && !isMoved && { picked }) }
  const entry = plan.record.entries.find(({ review }) => review === stored) as Entry
  const draft = draftOf(plan, stored, isMoved ? onSlo(entry, finding, plan) : undefined)
  if (!isMoved && !isNews(finding, known, plan.record.clock)) return draft

  const told = { ...known.told, review: draft.review, incident: known.isWithdrawn ? undefined : incident }
  const edits = finding.isWithdrawn
    ? compact<Edit>([
        incident && { op: 'drop-incident', id: incident.id },
        stored.facts && { op: 'drop-facts', service: service ? nameKey(service.name) : '' },
      ])
    : figureEdits(told, finding, { ...mark, slo: isMoved ? finding.slo : (known.mark?.slo ?? '') })
  if (!edit(draft, edits)) return draft
  if (finding.isWithdrawn && incident) draft.withdrawn.set(incident.id, { ...mark, slo: known.slo, isWithdrawn: true })
  draft.finding = finding
  holdOldCost(finding, known, draft, isMoved, plan)
  return draft
}
