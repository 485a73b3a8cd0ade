// Saves findings as one change. A finding is what a model or the small reader has found in people's messages.
//
// "checkout is down since 14:02" becomes an unconfirmed incident, and "it was 80%" then becomes bad news about it.
// Nothing that was only found lowers the cost of an incident that a person has touched.

import { isDeepStrictEqual } from 'node:util'
import { isGuest } from '../../../core/access/viewer.ts'
import { mapFields } from '../../../store/incident-fields.ts'
import type { Change, Edit, Figures, Incident, Origin, Review, RowKind } from '../../../store/record.ts'
import { isWorse } from '../../record/bad-news.ts'
import { saveChange } from '../../record/change.ts'
import { countsAfter } from '../../record/coverage.ts'
import { withPeople } from '../../record/named-owners.ts'
import { figuresOnly } from '../../record/phases.ts'
import { badNewsFor, loadReview, type Reader, type SeenReview, sloOf, threadReview } from '../../record/reader.ts'
import {
  added,
  addedNews,
  changed,
  changedFields,
  changesAnything,
  naming,
  newIncident,
  originOf,
} from '../../record/rows.ts'
import { withoutExposedWords } from '../../record/saving/exposure.ts'
import { findUnnamed } from '../../record/saving/guard.ts'
import { isOpen } from '../../record/size.ts'
import { sizedByPrometheus } from '../../slos/measured/size.ts'
import { addedEntry } from '../entries/save.ts'
import { revise } from '../figure-edits.ts'
import { type Destination, reviewFor } from '../log/affected.ts'
import { findSame } from '../log/known.ts'
import type { Finding, FoundEntry, NewOutage, OtherFigures } from './finding.ts'

interface Saving {
  readonly turn: Reader
  /** A language model found them. */
  readonly isReading: boolean
  /** The review for each key that a finding has used. */
  readonly reviews: Map<string | undefined, Destination & Partial<Pick<SeenReview, 'review'>>>
}

/** The review for a finding's key. The first finding with that key loads or begins it. */
async function destinationOf(key: string | undefined, { turn, reviews }: Saving, begins?: Partial<Review>) {
  if (!reviews.has(key)) {
    const own = key === undefined ? await threadReview(turn) : await loadReview(turn, key)
    reviews.set(key, { ...(await reviewFor(own, turn, begins)), ...(own && { review: own.review }) })
  }
  return reviews.get(key) as NonNullable<ReturnType<Saving['reviews']['get']>>
}

/** Adds a found outage as an unconfirmed incident, unless the record has one that it lies in. */
async function outageEdits(finding: NewOutage, saving: Saving): Promise<Edit[]> {
  const { on, details } = finding
  const { turn, isReading } = saving
  const figures = isReading ? await sizedByPrometheus(finding.figures, sloOf(on, turn), turn) : finding.figures
  const same = await findSame(figures, on, turn, finding.origin?.toldIn)
  // Its entries then go to that review, and begin none of their own.
  if (same && finding.review !== undefined && !saving.reviews.has(finding.review)) {
    saving.reviews.set(finding.review, await destinationOf(same.review, saving))
  }
  // A resolve mustn't end an outage that people have reported too.
  if (same?.toldBy === 'alert' && same.phases.some(isOpen)) return [changed('incident', same, { toldBy: 'member' })]
  if (same) return []
  const reported = finding.origin ?? originOf(sloOf(on, turn), turn)
  const origin = isReading && reported.toldBy === 'member' ? { ...reported, toldBy: 'model' as const } : reported
  const { id: review } = await destinationOf(finding.review, saving, finding.begins)
  return [added('incident', newIncident({ ...figures, ...on, ...origin, ...details, review }, turn))]
}

/** Whether a message reaches all who count an incident. One that fewer people see, or a guest's, mustn't rewrite what a channel counts. */
function reachesAll(origin: Origin, incident: Origin): boolean {
  if (origin.toldBy === 'guest') return false
  if (origin.audience === 'public') return true
  if (origin.toldIn !== incident.toldIn) return false
  return origin.audience === 'place' || (incident.audience === 'thread' && origin.thread === incident.thread)
}

/** Whether found figures may simply replace an incident's. Only a model may do that, to an unconfirmed one that a model wrote. */
function mayReplace({ incident, origin }: OtherFigures, { isReading }: Saving): boolean {
  if (!isReading || incident.toldBy !== 'model' || incident.isLogged || incident.counts === 'excluded') return false
  return !origin || reachesAll(origin, incident)
}

/**
 * The edit that gives an incident the figures that a model has found, or removes it if there was no outage. Only a member's words or
 * Prometheus make an outage cheaper, but any may end one.
 */
function replacement({ incident, figures, isBacked, on, details, origin, settles }: OtherFigures): Edit[] {
  const values = {
    ...(figures.counts === 'excluded' ? { isRemoved: true } : figures),
    ...on,
    ...(settles && { toldBy: 'member' as const }),
    // Who counts it depends on its SLO.
    ...(on && origin?.toldIn === incident.toldIn && origin.audience === 'public' && { audience: origin.audience }),
    ...mapFields((name) => incident[name] ?? details?.[name] ?? null),
  }
  if (changedFields(incident, { ...incident, ...values }).length === 0) return []
  const allowed = isBacked ? (['start', 'end', 'share', 'failed', 'removal'] as const) : (['running'] as const)
  return [naming([...allowed, 'slo'], changed('incident', incident, values))]
}

/** A member's answer to what Nines has asked in the outage's own thread needs no Yes. */
async function isTakenAtOnce({ incident, settles }: OtherFigures, { turn, isReading }: Saving): Promise<boolean> {
  const isHere = incident.toldIn === turn.viewer.place && incident.toldBy !== 'guest' && !incident.isLogged
  return !isReading && settles === true && isHere && !(await isGuest(turn.context.asker))
}

/** Whether these figures only say that an unconfirmed outage went on until later. That disputes nothing. */
function isLaterSign({ phases, failed }: Figures, incident: Incident): boolean {
  const knownLast = incident.phases.at(-1)
  const reportedLast = phases.at(-1)
  if (incident.isLogged || incident.counts !== 'yes' || knownLast?.kind !== 'timed' || reportedLast?.kind !== 'timed')
    return false
  const extended = incident.phases.with(-1, { ...knownLast, end: reportedLast.end })
  return isOpen(knownLast) && failed === incident.failed && isDeepStrictEqual(phases, extended)
}

/** Other figures replace the incident's if a reading may do that. Otherwise they're bad news if they're worse, or else nothing. */
async function figuresEdits(finding: OtherFigures, saving: Saving): Promise<Edit[]> {
  const { incident } = finding
  const { turn } = saving
  if (await isTakenAtOnce(finding, saving))
    return revise(incident, { phases: finding.figures.phases }, turn, ['unknown'])
  const isModelsOwn = saving.isReading && incident.toldBy === 'model'
  const slo = isModelsOwn ? sloOf(incident, turn) : undefined
  const measured = await sizedByPrometheus(finding.figures, slo, turn, incident.id)
  const sized = figuresOnly({ ...measured, counted: incident.counted })
  const isBacked = finding.isBacked || measured !== finding.figures
  const replacing = mayReplace(finding, saving) && replacement({ ...finding, figures: sized, isBacked })
  // Nobody is there to ask, so what the guard would stop is bad news at most.
  if (replacing && findUnnamed(replacing, turn.now).length === 0) return replacing
  const figures = sized.counts === incident.counts ? { ...sized, counts: countsAfter(incident, sized) } : sized
  if (!isWorse(figures, incident, turn.now)) return []
  const origin = finding.origin ?? originOf(sloOf(incident, turn), turn)
  // "Still down" on an unconfirmed outage disputes nothing, so it moves the last sign and doesn't become bad news.
  if (saving.isReading && isLaterSign(figures, incident) && reachesAll(origin, incident)) {
    return [changed('incident', incident, { phases: figures.phases })]
  }
  const badNews = await badNewsFor(turn, [incident])
  const isStored = badNews.some(
    ({ phases, failed }) => isDeepStrictEqual(phases, figures.phases) && failed === figures.failed,
  )
  return isStored ? [] : [addedNews(incident, figures, origin)]
}

/** Changes the entry that a finding is about, or adds a new one to its review, which may be new too. */
async function entryEdits({ values, known, review: key }: FoundEntry, saving: Saving): Promise<Edit[]> {
  if (known) return [changed('line', known, values)]
  const { review, edits } = await destinationOf(key, saving)
  const begun = edits.find((edit) => edit.kind === 'review')?.after
  const into = review ?? begun
  return into ? [addedEntry(values, { review: into }, saving.turn)] : []
}

/** The first edit picks the confirmation of an Undo. */
const BY_WEIGHT: readonly RowKind[] = ['incident', 'news', 'line', 'review']

/** Turns findings into the edits that would save them. Empty if the record has all of them already. */
export async function findingEdits(
  findings: readonly Finding[],
  turn: Reader,
  { isReading }: Pick<Saving, 'isReading'>,
): Promise<readonly Edit[]> {
  const saving: Saving = { turn, isReading, reviews: new Map() }
  const contentEdits: Edit[] = []
  // One by one, since the first finding of a review begins it. Trouble is only asked about.
  for (const finding of findings) {
    if (finding.kind === 'outage') contentEdits.push(...(await outageEdits(finding, saving)))
    if (finding.kind === 'figures') contentEdits.push(...(await figuresEdits(finding, saving)))
    if (finding.kind === 'line') contentEdits.push(...(await entryEdits(finding, saving)))
  }
  if (contentEdits.length === 0) return []
  const newReviews = [...new Set(saving.reviews.values())].flatMap(({ edits }) => edits)
  const edits = [...contentEdits, ...newReviews].sort((a, b) => BY_WEIGHT.indexOf(a.kind) - BY_WEIGHT.indexOf(b.kind))
  return isReading ? withoutExposedWords(edits, turn) : edits
}

/** Saves findings as one change, or none if the record has them all. Throws a Refusal if the asker may not save them. */
export async function saveFindings(
  findings: readonly Finding[],
  turn: Reader,
  { isReading }: Pick<Saving, 'isReading'>,
): Promise<Change | undefined> {
  // A reading may give an action the name again that has become its person.
  const edits = (await withPeople(await findingEdits(findings, turn, { isReading }), turn)).filter(changesAnything)
  const purpose = isReading ? 'reading' : null
  return edits.length > 0
    ? saveChange({ edits, summary: 'keep what that says of an outage', purpose }, turn)
    : undefined
}
