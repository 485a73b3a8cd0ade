// Decides what a statement's figures are for: a new outage, or one of the thread's incidents.

import { isDeepStrictEqual } from 'node:util'
import { isGuest } from '../../core/access/viewer.ts'
import { unlessRefused } from '../../core/refusal.ts'
import { compact } from '../../core/reply.ts'
import { withoutMentions } from '../../format/mentions.ts'
import type { Finding, FoundLine, NewOutage } from '../../incidents/findings/finding.ts'
import { readInstant } from '../../incidents/instants.ts'
import { nearby } from '../../incidents/log/known.ts'
import { sloOf, suggestionsFor } from '../../record/reader.ts'
import { isExact, isRunning, lengthOf, mayOverlap, sizeOf, startOf } from '../../record/size.ts'
import type { Figures, Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { pointerIn } from '../../values/pointer.ts'
import { HOUR_MS } from '../../values/time.ts'
import { cuesOf } from '../../values/timeline/cues.ts'
import { hasTime, namesDay, valuesIn } from '../../values/values.ts'
import { surelyMeans } from '../models/review.ts'
import { findCorrection } from './correction.ts'
import { CORRECTS } from './cues.ts'
import { clausesOf } from './edges.ts'
import { findOutages } from './first-report.ts'
import type { Scene } from './scene.ts'
import { splitMessage } from './split.ts'
import { ledInLine } from './words.ts'

/** A report without times of day is most likely about an outage that its day already has. */
async function isRetold({ on, figures }: NewOutage, { turn, mayStandFor }: Scene): Promise<boolean> {
  const slo = sloOf(on, turn)
  const lengthIn = (each: Figures): number => lengthOf(sizeOf(each, 'seen', turn.now))
  const isUntimed = figures.phases.every(({ kind }) => kind === 'untimed')
  if (!slo || !(isUntimed || isRunning(figures))) return false
  const others = (await nearby(slo, [figures], turn)).filter(
    (each) => each.counts === 'yes' && mayOverlap(each, figures) && mayStandFor(each),
  )
  if (!isUntimed) return others.some(isRunning) && !figures.phases.some(isExact)
  return others.some((each) => lengthIn(figures) === 0 || lengthIn(figures) === lengthIn(each))
}

/** Such as "paged at 18:12" in a first report. */
function detectionIn({ stated, turn }: Scene, near: Ms): FoundLine['values'] | undefined {
  // "Support says it began at 8:20" has a word for noticing too.
  const isDetection = (clause: string): boolean => cuesOf(clause).noticed && !surelyMeans(clause, 'start', 'end')
  const text = clausesOf(stated).find((clause) => isDetection(clause) && hasTime(clause))
  const [time, other] = valuesIn(text ?? '')
  const happenedAt = time && !other && unlessRefused(() => readInstant(time.text, 'time', near, turn.clock))
  return text && happenedAt ? { kind: 'timeline', text, happenedAt, role: 'detected' } : undefined
}

async function newOutages(scene: Scene): Promise<Finding[]> {
  const outages: Finding[] = []
  for (const outage of findOutages(scene)) if (!(await isRetold(outage, scene))) outages.push(outage)
  const [first] = outages
  if (first?.kind !== 'outage' || (await isGuest(scene.turn.context.asker))) return outages
  const lines = compact([
    ledInLine(splitMessage(withoutMentions(scene.typed)).stated),
    detectionIn(scene, startOf(first.figures)),
  ])
  return [...outages, ...lines.map((values): Finding => ({ kind: 'line', values }))]
}

/** In a later review, a time without a day is on its outage's day, and not today. */
const LATER_MS = 12 * HOUR_MS

/** In a review, only whole times that lie apart from the known ones make another outage. */
function isAnotherOutage(scene: Scene): boolean {
  const { incidents, stated, turn, asksToLog } = scene
  if (incidents.length === 0 || asksToLog) return true
  if (!incidents.some(scene.mayStandFor) && findOutages(scene).length > 0) return true
  const values = valuesIn(stated)
  const isPlaced =
    values.some(namesDay) ||
    (values.some(({ kind }) => kind === 'range') && incidents.some(({ startsAt }) => turn.now - startsAt < LATER_MS))
  if (!isPlaced || CORRECTS.test(stated)) return false
  return findOutages(scene).some(
    ({ figures }) => sizeOf(figures, 'most', turn.now) && !incidents.some((known) => mayOverlap(known, figures)),
  )
}

/** While an incident has open values, each answer adds to the ones before it, so that one Yes takes them all. */
async function knownFigures(incident: Incident, { turn }: Scene): Promise<Figures> {
  const latest = (await suggestionsFor(turn, [incident])).findLast(({ thread }) => thread === turn.viewer.thread)
  const hasOpenRelapse = latest && latest.phases.length > incident.phases.length && !latest.phases.every(isExact)
  return latest && (hasOpenRelapse || !incident.phases.every(isExact)) ? latest : incident
}

/** Of several, it's the one that the words point at, or else the latest that lacks a value. */
function incidentMeant({ incidents, stated }: Scene): Incident | undefined {
  if (incidents.length === 1) return incidents[0]
  const { ordinal, incident } = pointerIn(stated)
  if (ordinal !== undefined) return incidents[ordinal]
  if (incident !== undefined) return incidents.find(({ number }) => String(number) === incident)
  return incidents.findLast((each) => isRunning(each) || !each.phases.every(isExact))
}

async function corrections(scene: Scene): Promise<Finding[]> {
  const incident = incidentMeant(scene)
  const known = incident && (await knownFigures(incident, scene))
  const figures = known && findCorrection(scene, known)
  if (!incident || !figures || isDeepStrictEqual(figures.phases, known.phases)) return []
  const detection = (await isGuest(scene.turn.context.asker)) ? undefined : detectionIn(scene, startOf(figures))
  return compact<Finding>([
    { kind: 'figures', incident, figures, isBacked: true },
    detection && { kind: 'line', values: detection },
  ])
}

/** Somebody else may have written a forward, so its figures are never taken. */
export async function figuresIn(scene: Scene): Promise<Finding[]> {
  if (scene.turn.context.asker.forwarded !== undefined) return []
  return isAnotherOutage(scene) ? newOutages(scene) : corrections(scene)
}
