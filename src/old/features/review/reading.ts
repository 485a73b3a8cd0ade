// For the rest of the source: a review's record, and the facts, costs and timeline that follow from it.

export { type FieldDeclaration, fieldEntries, INCIDENT_FIELDS, REVIEW_FIELDS } from '../../../incidents/fields.ts'
export { MILESTONES, utcText } from '../../../incidents/instants.ts'
export { hasOutage } from '../../../sentences/thread.ts'
export { bestMatches, sharedWords } from '../../../values/best-matches.ts'
export { dateOf } from '../../../values/time.ts'
export type { ClockMoment } from '../../declarations/domain/review.ts'
export { detectedAt, distanceTo, nearestIncident } from '../slo/incidents/detection.ts'
export { matchesOf } from './cost/burn-cost.ts'
export { budgetLeftCall, budgetToday, costsForAsker, knownCosts } from './cost/cost.ts'
export { untimedCostText } from './cost/event-budget.ts'
export { totalDowntime } from './cost/impact.ts'
export { balanceRow, budgetRows } from './cost/model-budget.ts'
export {
  costRow,
  countsUntilText,
  dependsOnPastText,
  lengthLines,
  minutesText,
  youngRecordFrom,
} from './cost/model-lines.ts'
export { doubtsOf } from './facts/doubts.ts'
export { describeSlots, knownFactsText, slotQuestion } from './facts/facts-text.ts'
export { isStated, parseMoment, RUNNING, UNKNOWN_TIME, withSlots } from './facts/slots.ts'
export { isUnderReview, otherService, toldOutageOf, toldOutagesOf } from './facts/told-outage.ts'
export { findExcludedRunning, runsExcluded } from './outages/revive.ts'
export { loadListed, referenceTo, referredKey } from './record/channel.ts'
export { withCopies } from './record/copies.ts'
export { LONGEST_LINE } from './record/edits.ts'
export {
  type Facts,
  missingSlots,
  placeFacts,
  placeMoment,
  placeSpells,
  type Share,
  SLOTS,
  type Slot,
} from './record/facts.ts'
export { findReview, hasOwnReview, NEW, optionsToFindOutage, type Which } from './record/find.ts'
export { loadReview, loadUnplannedIncidents, threadReview } from './record/load.ts'
export {
  affectedService,
  byService,
  hasSeveralServices,
  incidentKeys,
  isRunning,
  joinedCauses,
  linesOfKind,
  loggedIncidents,
  NO_SUBJECT,
  openActions,
  type Review,
  type ReviewedIncident,
  toldTraffic,
  unloggedIncidents,
} from './record/review.ts'
export { onlyService, serviceNamed } from './record/services.ts'
export { scopeSchema } from './record/undo-call.ts'
export { timelineEvents } from './timeline/events.ts'
export { timesCall } from './timeline/times.ts'
export { reviewBreakdown } from './views/breakdown.ts'
