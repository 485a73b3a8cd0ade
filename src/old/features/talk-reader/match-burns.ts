// Gives a reading's outages on measured SLOs the figures of their burns, and stores them, since Prometheus soon forgets.
//
// The outage's mark keeps what chat said. Later readings only see and change that, and the outage is then matched again.

import { isDeepStrictEqual } from 'node:util'
import type { Figures } from '../../../assistant/talk/reading/items.ts'
import { lacksEnd } from '../../../assistant/talk/reading/told-phase.ts'
import { seesWorkspace } from '../../../core/access/checks.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import type { TimeSpan } from '../../../core/services/prometheus.ts'
import { withStore } from '../../../core/with-store.ts'
import { NoData } from '../../../prometheus/client.ts'
import { type Indicator, parseIndicator } from '../../../prometheus/indicator.ts'
import { prometheusOf } from '../../../prometheus/prometheus.ts'
import { overlapOf } from '../../../prometheus/steps.ts'
import { cachePerObject } from '../../../runtime/recent.ts'
import { objectiveToMeasure } from '../../../slos/measured/series.ts'
import { asUpkeep } from '../../../store/attempt.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { turnSources } from '../../../store/turn-reads.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import type { Command, Subcommand } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { actingAs } from '../../store/decisions.ts'
import type { BurnMatch, ReadMark } from '../../store/slos.ts'
import { type ToldOutage, toldOutageOf } from '../review/facts/told-outage.ts'
import { listingOf } from '../review/outages/review-rows.ts'
import { loadListed } from '../review/record/channel.ts'
import { applyEdits, type Edit } from '../review/record/edits.ts'
import { detectedWithoutIncident } from '../review/record/facts.ts'
import { readableRecord, readRows } from '../review/record/load.ts'
import { affectedService, type Review } from '../review/record/review.ts'
import { planSave } from '../review/record/save.ts'
import { type Evidence, type Matched, matchOutageToBurns, toldSpan } from '../slo/burn-match.ts'
import { loadSlos } from '../slo/command-context.ts'
import { listAsStored } from '../slo/incidents/as-stored.ts'
import { hasStatus, isOutage } from '../slo/incidents/record.ts'
import { incidentSpan } from '../slo/measured.ts'
import { findRow, loadChannelList } from '../slo/pending/channel-list.ts'
import { burnMatchOf, isOnSlo, type UnloggedOutage } from '../slo/pending/impact.ts'
import { listingColumns, parseReviewListing } from '../slo/pending/listing.ts'
import { withDays } from './findings.ts'
import { figureEdits } from './plan.ts'
import { figuresAsTold } from './record-outages.ts'

/** A reply is still useful with chat's figures, and the next one tries again. */
const WAIT_MS = 4000
/** By then a burn has ended for good, and late samples have arrived. */
const FINAL_AFTER_MS = 2 * HOUR_MS
/** Enough to tell a slow burn from an outage in it. */
const AROUND_MS = DAY_MS / 2

/** One of a review's outages that a reading has written on a measured SLO. */
export interface ReadOutage {
  readonly told: ToldOutage
  readonly slo: SloRow
  readonly mark: ReadMark
  /** As chat has them. */
  readonly figures: Figures
}

export function measuredOutagesOf(review: Review): ReadOutage[] {
  return (review.incidents[0] ? review.incidents : [undefined]).flatMap((incident) => {
    const told = toldOutageOf(review, incident?.service, incident)
    const { slo } = affectedService(review, incident)
    const mark = incident ? incident.read : told.facts.read
    if (!slo?.indicator || !mark || incident?.planned) return []
    const figures = figuresAsTold(told, review.clock)
    return figures.phases[0] ? { told, slo, mark, figures } : []
  })
}

const isFinalOn = (slo: SloRow, match: BurnMatch | undefined): boolean =>
  match?.isFinal === true && match.slo === slo.name

/** The times of the SLO's logged incidents, and of the burns that other reviews have taken. */
async function otherOutages({ slo, told }: ReadOutage, span: TimeSpan, context: Context): Promise<TimeSpan[]> {
  const records = await listAsStored([slo], span, context)
  const logged = records.filter(hasStatus('logged')).filter(isOutage)
  const matches = records
    .filter(hasStatus('unconfirmed'))
    .map(({ origin }) => origin)
    .filter((each) => isOnSlo(each, slo) && each.review !== told.review.key.review && !each.isDismissed)
    .map(burnMatchOf)
  return [
    ...logged.map(({ incident }) => incidentSpan(incident, context.asker.now.epochMilliseconds)),
    ...matches.flatMap((match) => (match?.found === 'burn' ? match.burns : [])),
  ]
}

/** Rejects with NoData. Prometheus' steps are cached by the day, so a day's outages share their requests. */
async function loadEvidence(outage: ReadOutage, context: Context, waitMs?: number): Promise<Evidence> {
  const { slo, figures, told, mark } = outage
  const { zone } = told.review.clock
  const now = context.asker.now.epochMilliseconds
  const { from, to } = toldSpan(figures.phases, zone, now)
  const lastEnd = Math.max(to, mark.match?.burns.at(-1)?.to ?? 0)
  const span = { from: from - AROUND_MS, to: Math.min(now, lastEnd + 4 * AROUND_MS) }
  const [indicator, objective] = [parseIndicator(slo) as Indicator, objectiveToMeasure(slo)]
  const steps = await prometheusOf(context, slo.workspace).steps(indicator, objective, span, now, waitMs)
  // A burn that it has taken stays its own if somebody logs that elsewhere, so that the two become one.
  const others = mark.match?.found === 'burn' ? [] : await otherOutages(outage, span, context)
  return { steps, span, allowed: objective.allowed, others, zone, now }
}

/** The edits that store a match, or give the outage chat's figures back. */
function matchEdits(outage: ReadOutage, { phases, ...found }: Matched, isFinal: boolean): Edit[] {
  const { told, slo, mark, figures } = outage
  const { review } = told
  const rough = mark.match?.told?.rough ?? mark.rough
  const match: BurnMatch = {
    ...found,
    slo: slo.name,
    ...(phases && { told: { phases: figures.phases, failed: figures.failed, rough } }),
    ...(isFinal && { isFinal }),
  }
  const next = phases ? { phases: withDays(phases, 0, review.clock), isPlanned: false } : figures
  const edits = figureEdits(told, next, { ...mark, ranges: undefined, rough: phases ? [] : rough, match })
  const detected = detectedWithoutIncident(review)
  return edits.map((edit) =>
    edit.op === 'add-incident' ? { ...edit, incident: { ...edit.incident, detected } } : edit,
  )
}

/** A running burn's counts grow all the time, so only its phases' times make news. */
function isNews({ mark: { match }, told, slo }: ReadOutage, edits: readonly Edit[]): boolean {
  const after = unlessRefused(() => applyEdits(told.review, edits))
  const next = after && measuredOutagesOf(after).find((each) => each.slo.key === slo.key)
  const summary = (each: BurnMatch | undefined, { incident }: ToldOutage) => [
    [each?.found, each?.slo, each?.isFinal, each?.burns.map(({ from }) => from)],
    [incident?.endsAt, incident?.ranges?.phases.map(({ from, lastSign, to }) => `${from} ${lastSign} ${to}`)],
  ]
  return next !== undefined && !isDeepStrictEqual(summary(match, told), summary(next.mark.match, next.told))
}

/** Rejects with NoData. */
async function planMatch(outage: ReadOutage, context: Context, waitMs?: number): Promise<Edit[]> {
  const { figures, mark } = outage
  if (mark.picked?.length === 0) return matchEdits(outage, { found: 'declined', burns: [] }, true)
  const evidence = await loadEvidence(outage, context, waitMs)
  const { zone, now, steps } = evidence
  const told = toldSpan(figures.phases, zone, now)
  const [first] = mark.match?.found === 'burn' ? mark.match.burns : []
  // Prometheus has forgotten the burn by now, so the stored figures are all that's left of it.
  if (first && steps.every((step) => overlapOf(step, first) === 0)) return []
  const matched = matchOutageToBurns(figures.phases, mark.picked, evidence)
  const isOver = now - Math.max(told.to, ...matched.burns.map(({ to }) => to)) > FINAL_AFTER_MS
  const mayGetEnd = matched.phases?.some(lacksEnd) === true && now - told.to < DAY_MS
  const isFinal = isOver && !mayGetEnd
  // Phases that chat has told in ways that overlap can't be joined with a burn.
  return (
    unlessRefused(() => matchEdits(outage, matched, isFinal)) ??
    matchEdits(outage, { found: 'no-data', burns: [] }, isFinal)
  )
}

/** The edits that give an outage new figures from chat, and match it afresh as far as Prometheus answers. */
export async function planNewMatch(outage: ReadOutage, context: Context): Promise<Edit[]> {
  const { match, picked, ...rest } = outage.mark
  const mark = { ...rest, ranges: undefined, rough: match?.told?.rough ?? rest.rough }
  return planMatch({ ...outage, mark }, context, WAIT_MS).catch((error: unknown) => {
    if (!(error instanceof NoData)) throw error
    return figureEdits(outage.told, outage.figures, mark)
  })
}

/** The edits that match a review's outages, as far as Prometheus answers. `silent` gathers the SLOs for which it doesn't. */
async function planMatches(review: Review, context: Context, silent = new Set<string>()): Promise<Edit[]> {
  const edits: Edit[] = []
  for (const outage of measuredOutagesOf(review)) {
    if (isFinalOn(outage.slo, outage.mark.match) || silent.has(outage.slo.key)) continue
    try {
      const own = await planMatch(outage, context, WAIT_MS)
      if (isNews(outage, own)) edits.push(...own)
    } catch (error) {
      if (!(error instanceof NoData)) throw error
      silent.add(outage.slo.key)
    }
  }
  return edits
}

/** For a reading that isn't stored, such as a private thread's. */
export async function withBurnsMatched(review: Review, context: Context): Promise<Review> {
  const edits = context.prometheus ? await planMatches(review, context) : []
  return edits[0] ? applyEdits(review, edits) : review
}

/** Plans edits on a listed review as it's stored by now, and saves them. False if somebody else has written first. */
async function saveOn(
  outage: UnloggedOutage,
  context: Context,
  plan: (review: Review) => Promise<Edit[]>,
): Promise<boolean> {
  const { heardReview: _, ...stored } = context
  const loaded = await loadListed(outage, stored)
  const slos = await loadSlos(context)
  // Nobody has set these figures.
  const asker = { ...context.asker, person: '' }
  const lastId = await withStore(context, ({ reviews }) => reviews.lastId(asker.workspace))
  const rows = await withStore(context, (store) => readRows(store, loaded, slos))
  const review = { ...loaded, ...readableRecord(rows, loaded, asker) }
  const edits = await plan(review)
  if (edits.length === 0) return true
  const { after, written } = planSave(rows, review, edits, { asker, lastId, sharedWith: undefined })
  const row = await findRow(outage.review, context)
  const old = parseReviewListing(row)
  const { about, percent, ranges, match, isPartial } = listingOf(after)
  const listed = row && old && { ...row, ...listingColumns({ ...old, about, percent, ranges, match, isPartial }) }
  const writes = { ...written, listed: compact([listed && listed.subject !== row.subject && listed]) }
  return withStore(context, ({ reviews }) => reviews.commit(writes))
}

function mayNeedMatch(outage: UnloggedOutage): boolean {
  const { slo, incident, ranges, isElsewhere, isDismissed, isJoined, kind } = outage
  if (!slo?.indicator || isElsewhere || isDismissed || isJoined || (kind !== 'review' && kind !== 'sum')) return false
  return (incident ? incident.read && !incident.planned : ranges) ? !isFinalOn(slo, burnMatchOf(outage)) : false
}

/** Brings the matches of the channel's unconfirmed outages up to date. Without Prometheus, they stay as they're stored. */
export async function matchBurns(context: Context): Promise<void> {
  if (!context.prometheus || context.store.isEmpty?.() || !seesWorkspace(context.asker)) return
  if (!(await loadSlos(context)).some(({ indicator }) => indicator)) return
  const open = (await loadChannelList(context)).filter(mayNeedMatch)
  const silent = new Set<string>()
  const deadline = performance.now() + WAIT_MS
  for (const outage of new Map(open.map((each) => [each.review, each])).values()) {
    if (performance.now() > deadline) return
    if (silent.has(outage.slo?.key ?? '')) continue
    const save = () => saveOn(outage, context, (review) => planMatches(review, context, silent))
    await asUpkeep(() => actingAs(undefined, save))
  }
}

const turnState = cachePerObject((_: object) => ({ hasMatched: false }))

/** Like `matchBurns`, but only for a turn's first call. */
export async function matchBurnsOnce(context: Context): Promise<void> {
  const turn = turnState(turnSources())
  if (turn.hasMatched) return
  turn.hasMatched = true
  await matchBurns(context)
}

/** Has each subcommand see the latest matches. */
export function withMatchedBurns<T extends Command['subcommands']>(subcommands: T): T {
  const wrapped = Object.entries(subcommands).map(([form, own]): [string, Subcommand] => [
    form,
    { ...own, call: (raw, context) => matchBurnsOnce(context).then(() => own.call(raw, context)) },
  ])
  return Object.fromEntries(wrapped) as T
}

/**
 * Stores which burns a member says an outage was. Rejects with NoData if that needs Prometheus and it doesn't answer.
 * @param picked their starts. Without any list, the match is Nines' own again.
 */
export function savePickedBurns(
  outage: UnloggedOutage,
  picked: readonly Ms[] | undefined,
  context: Context,
): Promise<boolean> {
  return saveOn(outage, context, async (review) => {
    const own = measuredOutagesOf(review).find(({ slo }) => isOnSlo(outage, slo))
    return own ? planMatch({ ...own, mark: { ...own.mark, picked } }, context) : []
  })
}
