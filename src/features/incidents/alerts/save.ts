// Brings an SLO's record in step with its stored alerts. Running it again does no harm, so a sender's retry finishes what a crash has left.

import { createPause } from '../../../lib/runtime/jobs.ts'
import { FIELD_NAMES } from '../../../store/incident-fields.ts'
import type { BadNews, Incident } from '../../../store/record.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { saveChange, untilSaved } from '../../record/change.ts'
import type { Reader } from '../../record/reader.ts'
import { isOpen } from '../../record/size.ts'
import { wantUnaskedCard } from '../cards/unasked.ts'
import { movedAlong } from '../join.ts'
import { firingsOf } from './firings.ts'
import { type Known, OLDEST_MS, planSteps, type Step } from './plan.ts'
import { alertQueries } from './queries.ts'

/** Each incident by its id. One that was joined with another stands for that one. */
async function withHeirs(incidents: readonly Incident[], reader: Reader): Promise<Map<string, Incident>> {
  const { queries, workspace } = reader
  const review = incidents.flatMap(({ isRemoved, joinedInto }) => (isRemoved && joinedInto) || [])
  const heirs = review.length > 0 ? await queries.find('incident', { workspace, review, isRemoved: false }) : []
  const heirOf = ({ isRemoved, joinedInto, slo }: Incident): Incident | undefined =>
    heirs.find((each) => isRemoved && each.review === joinedInto && each.slo === slo)
  const byId = new Map([...heirs, ...incidents].map((each) => [each.id, each]))
  return new Map(incidents.map((each) => [each.id, byId.get(heirOf(each)?.id ?? '') ?? each]))
}

/** When people last changed each of these incidents, by its id. Changes that alerts made don't count. */
async function loadAnswerTimes(incidents: Iterable<Incident>, reader: Reader): Promise<Map<string, Ms>> {
  const { queries, workspace } = reader
  const incident = [...incidents].map(({ id }) => id)
  const entries = incident.length > 0 ? await queries.find('entry', { workspace, incident, isWaiting: false }) : []
  const byPeople = entries.filter(({ purpose }) => purpose !== 'alert' && purpose !== 'alert-sign')
  return new Map(byPeople.sort((a, b) => a.at - b.at).map((entry) => [entry.incident as string, entry.at]))
}

/** The outages that planned work may take in. One that is over stays, or logging planned work afterwards would dismiss it without a word. */
async function loadAbsorbable(
  untouched: readonly Incident[],
  badNews: readonly BadNews[],
  { queries, workspace }: Reader,
): Promise<Set<Incident>> {
  const hasAdditions = (outage: Incident): boolean =>
    outage.note !== '' ||
    FIELD_NAMES.some((name) => outage[name]) ||
    badNews.some((news) => news.incident === outage.id)
  const bare = untouched.filter((each) => each.phases.some(isOpen) && !hasAdditions(each))
  const review = bare.map((each) => each.review)
  const entries = review.length > 0 ? await queries.find('line', { workspace, review, isRemoved: false }) : []
  return new Set(bare.filter((each) => !entries.some((entry) => entry.review === each.review)))
}

/**
 * Loads an SLO's stored alerts, and the incidents, bad news and planned work that they may belong to. The outages are read before the
 * alerts. So if another replica saves one from later alerts, the edit of that one fails.
 */
async function loadKnown(slo: SloRow, reader: Reader): Promise<Known> {
  const { queries, workspace, store, now } = reader
  const isUntouched = ({ toldBy, startsAt }: Incident): boolean => toldBy === 'alert' && startsAt > now - OLDEST_MS
  const recent = await queries.incidentsOn(slo, [slo.id], now - OLDEST_MS, Number.MAX_SAFE_INTEGER)
  const untouched = recent.filter(isUntouched).sort((a, b) => a.number - b.number)
  const badNews = await queries.badNews(workspace)
  const firings = firingsOf(await store.use(alertQueries).on(workspace, slo.id))
  const untouchedIds = new Set(untouched.map(({ id }) => id))
  const links = new Set(firings.flatMap(({ outage }) => outage ?? [])).difference(untouchedIds)
  const linked = await withHeirs(await queries.find('incident', { workspace, id: [...links] }), reader)
  const touched = new Map([...linked].filter(([, incident]) => !isUntouched(incident)))
  const answeredAt = await loadAnswerTimes(touched.values(), reader)
  // One whose outage was never saved may have grown too old since.
  const current = firings.filter(({ outage, from }) => touched.has(outage ?? '') || from > now - OLDEST_MS)
  const plannedWork = recent.filter((each) => each.slo === slo.id && each.isLogged && each.counts === 'planned')
  const absorbable = await loadAbsorbable(plannedWork.length > 0 ? untouched : [], badNews, reader)
  return {
    slo,
    firings: current,
    untouched,
    touched,
    answeredAt,
    badNews,
    plannedWork,
    absorbable,
  }
}

/** Saves one step of the plan. The links come first, so that an outage is never without them when people take it over. */
async function saveStep(
  { outage, unlinked, edits, joined = [], isSign, awaitsEnd }: Step,
  reader: Reader,
): Promise<void> {
  const { store, queries, workspace, clock } = reader
  await store.use(alertQueries).link(workspace, unlinked, outage.id)
  const all = joined.length > 0 ? [...edits, ...(await movedAlong(outage, joined, reader))] : edits
  const purpose = isSign ? 'alert-sign' : 'alert'
  if (all.length > 0) await saveChange({ edits: all, summary: 'save an alert', purpose, isShared: true }, reader)
  if (!awaitsEnd) return
  const isMuted = (await queries.find('muted', { workspace, place: outage.place })).length > 0
  if (!isMuted) await wantUnaskedCard(outage.review, { ...outage, room: '', conversation: null }, store, clock.now)
  await store.use(alertQueries).markCard(workspace, outage.review)
}

/** Resolves to whether there was anything to write. */
async function saveSteps(slo: SloRow, reader: Reader): Promise<boolean> {
  const pause = createPause()
  const known = await loadKnown(slo, reader)
  let hasWritten = false
  await pause()
  for (const step of planSteps(known, reader)) {
    await saveStep(step, reader)
    hasWritten ||= step.unlinked.length + step.edits.length > 0
    await pause()
  }
  return hasWritten
}

const MOST_ROUNDS = 10

/**
 * Saves the outages that an SLO's alerts tell of. It looks again after each write, since another replica may have stored an alert
 * meanwhile, and found nothing to change.
 */
export async function saveOutages(slo: SloRow, reader: Reader): Promise<void> {
  for (let round = 0; round < MOST_ROUNDS; round++)
    if (!(await untilSaved(reader, (current) => saveSteps(slo, current)))) return
  throw new Error("An SLO's alerts kept changing")
}
