// Decides what a statement's figures are for: a new outage, or one of the thread's incidents.

import { isDeepStrictEqual } from 'node:util'
import { isGuest } from '../../../core/access/viewer.ts'
import { compact } from '../../../core/reply.ts'
import { entriesToKeep } from '../../../features/incidents/entries/parse/labels.ts'
import { type Finding, type FoundEntry, onlyFills } from '../../../features/incidents/findings/finding.ts'
import { readInstant } from '../../../features/incidents/options.ts'
import { isNoCheaper } from '../../../features/record/bad-news.ts'
import { figuresOnly } from '../../../features/record/phases.ts'
import { isOpen, isRunning, lacksLength, lengthOf, mayOverlap, sizeOf, startOf } from '../../../features/record/size.ts'
import { withoutMentions } from '../../../lib/format/mentions.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import type { Figures } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { hasOtherTopic } from '../../../values/outage/vocabulary.ts'
import { HOUR_MS } from '../../../values/time.ts'
import { cuesOf } from '../../../values/timeline/cues.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { hasTime, isTimed, namesDay, valuesIn } from '../../../values/values.ts'
import { isHedged } from '../../interview/hedges.ts'
import { chanceOfMeaning, surelyMeans } from '../../meanings/review.ts'
import { findCorrection } from '../../trouble/correction.ts'
import { CORRECTS, OUTAGE, UNSURE } from '../../trouble/cues.ts'
import { clausesOf, edgesIn } from '../../trouble/edges.ts'
import { findOutages } from '../../trouble/first-report.ts'
import { latestFigures } from '../../trouble/running.ts'
import { incidentMeant, type Scene } from '../../trouble/scene.ts'
import { splitMessage } from '../../trouble/split.ts'
import { statedCount } from '../../trouble/stated-count.ts'
import { onDay, statedDay } from '../../trouble/stated-day.ts'
import { isNear, statedPercent } from '../../trouble/stated-impact.ts'
import { wholeImpact } from '../../trouble/unmarked-impact.ts'
import { statedTimes, unplacedValues } from '../../trouble/unplaced.ts'
import { doubtedValues } from './ask-back.ts'
import { findGap, mayBeGap, tellsOfGap } from './gap.ts'
import { eitherOutage, weighReport } from './new-or-known.ts'
import { wholeReadings } from './readings.ts'
import { causeBeside, ledInEntry, onlyPromises } from './words.ts'

/** Such as "paged at 18:12" in a first report. */
function detectionIn({ stated, turn, incidents }: Scene, near: Ms): FoundEntry['values'] | undefined {
  // "Support says it began at 8:20" has a word for noticing too.
  const isDetection = (clause: string): boolean =>
    surelyMeans(clause, 'detected') || (cuesOf(clause).noticed && !surelyMeans(clause, 'start', 'end'))
  const text = clausesOf(stated).find((clause) => isDetection(clause) && hasTime(clause) && !isHedged(clause))
  const [time, other] = valuesIn(text ?? '').filter(isTimed)
  const happenedAt = time && !other && unlessRefused(() => readInstant(time.text, 'time', near, turn.clock))
  // In a correction, the other time is the one that was wrong.
  const isOld = CORRECTS.test(stated) && incidents.flatMap(statedTimes).includes(happenedAt || 0)
  return text && happenedAt && !isOld ? { kind: 'timeline', text, happenedAt, role: 'detected' } : undefined
}

/** The cause and the detection that stand beside figures or a question. A guest's words aren't kept without a Yes. */
export async function entriesBeside(scene: Scene, near: Ms): Promise<Finding[]> {
  const { asker } = scene.turn.context
  const told = splitMessage(withoutMentions(scene.typed)).stated
  const lines = compact([ledInEntry(told) ?? causeBeside(told), detectionIn(scene, near)]).filter(
    ({ text }) => !scene.review?.entries.some((entry) => entry.text === text),
  )
  if (lines.length === 0 || asker.forwarded !== undefined || (await isGuest(asker))) return []
  return lines.map((values) => ({ kind: 'line', values }))
}

/** A known incident only takes a count from a report if that's higher than its own. */
function withCount(found: readonly Finding[], failed: number | null): Finding[] {
  return found.map((each) => {
    if (failed === null || each.kind === 'line' || failed <= (each.figures.failed ?? 0)) return each
    return { ...each, figures: { ...figuresOnly(each.figures), failed } }
  })
}

async function newOutages(scene: Scene): Promise<Finding[]> {
  const outages = findOutages(scene)
  const findings: Finding[] = []
  for (const outage of outages) {
    // Among several outages, nothing says whose a count is.
    const failed = outages.length === 1 ? statedCount(outage.on, scene) : null
    findings.push(...withCount(await weighReport(outage, scene), failed))
  }
  const [first] = outages
  if (!first || findings.length === 0) return []
  const isNew = findings.some(({ kind }) => kind !== 'figures')
  return isNew ? [...findings, ...(await entriesBeside(scene, startOf(first.figures)))] : findings
}

/** In a later review, a time without a day is on its outage's day, and not today. */
const LATER_MS = 12 * HOUR_MS

const lacksTimes = ({ phases }: Figures): boolean =>
  phases.some((phase) => phase.kind === 'untimed' && phase.length === null)

/** "It was down again for 10 minutes" and "failing again, for 20%" give the known outage no new length or impact. */
function isFurtherOutage({ stated, incidents, turn }: Scene): boolean {
  const comesBack = cuesOf(stated).comesBack && !CORRECTS.test(stated)
  const hasTimeOfDay = valuesIn(stated).some(({ kind }) => kind === 'time' || kind === 'range')
  return comesBack && !hasTimeOfDay && !incidents.some((each) => isRunning(each, turn.now))
}

/** In a review, only whole times that lie apart from the known ones make another outage. */
function isAnotherOutage(scene: Scene): boolean {
  const { incidents, stated, turn, asksToLog } = scene
  if (incidents.length === 0 || asksToLog) return true
  if (!incidents.some(scene.mayStandFor) && findOutages(scene).length > 0) return true
  const values = valuesIn(stated)
  if (isFurtherOutage(scene)) return true
  const isPlaced =
    values.some(namesDay) ||
    (values.some(({ kind }) => kind === 'range') && incidents.some(({ startsAt }) => turn.now - startsAt < LATER_MS))
  // Whoever is asked for an outage's times gives that one's.
  if (!isPlaced || CORRECTS.test(stated) || incidents.some(lacksTimes)) return false
  return findOutages(scene).some(
    ({ figures }) =>
      (!lacksLength(figures) || OUTAGE.test(stated)) && !incidents.some((known) => mayOverlap(known, figures)),
  )
}

/** Whether it's plainly about the outage's own times or impact. */
const isAnswer = ({ stated }: Scene): boolean =>
  !UNSURE.test(stated) && (!hasOtherTopic(stated) || chanceOfMeaning(stated, ['outage', 'start', 'end', 'share']) > 0.7)

/** Whether a single phase gets both another time and quite another impact, where it had one. */
function changesBoth(known: Figures, next: Figures): boolean {
  const [before] = known.phases
  const [after, other] = next.phases
  if (!before?.share || !after?.share || other) return false
  const isFar = !isNear(statedPercent(before.share), statedPercent(after.share))
  return isFar && !isDeepStrictEqual(statedTimes(known), statedTimes(next))
}

/** What cue words have read gives way to a reading that uses more of the values. A time with an impact of its own marks a phase. */
function likeliestFigures(scene: Scene, known: Figures): Figures | undefined {
  const { stated, turn } = scene
  const byCues = findCorrection(scene, known)
  if (!byCues) return undefined
  const whole = hasTime(stated) ? wholeImpact(stated, known) : undefined
  const isPhase = !CORRECTS.test(stated) && (changesBoth(known, byCues) || whole !== undefined)
  const leftOut = (figures: Figures): readonly ScannedValue[] => doubtedValues(stated, [known, figures], scene)
  const values = unplacedValues(stated, [known], turn.clock)
  const [reading] = wholeReadings({ stated, values, whole }, known, turn.clock)
  const isBetter = reading && (isPhase || leftOut(reading.figures).length < leftOut(byCues).length)
  const figures = isBetter ? reading.figures : byCues
  const day = leftOut(figures).some(({ kind }) => kind === 'day') && statedDay(stated, turn.clock)
  return day && !isRunning(figures, turn.now) ? onDay(figures, day, turn.clock) : figures
}

/** A share of users and the same share of requests cost the same. */
const isSame = (a: Figures, b: Figures): boolean => {
  const bare = ({ phases }: Figures): unknown => phases.map((each) => ({ ...each, share: each.share?.value }))
  return isDeepStrictEqual(bare(a), bare(b))
}

/** Whether it says that it corrects a time or the impact, and only adds a little. Taking that at once can't open the gate. */
function onlyAdds(scene: Scene, old: Figures, next: Figures): boolean {
  const { stated, turn } = scene
  const isWhole = CORRECTS.test(stated) && doubtedValues(stated, [old, next], scene).length === 0
  const areExact = [old, next].every((each) => each.phases.length === 1 && statedTimes(each)[1])
  const isSmall = lengthOf(sizeOf(next, turn.now)) < 2 * lengthOf(sizeOf(old, turn.now))
  // Beside an alert or a fix, the time may be that one's.
  const tellsMore = clausesOf(stated).some((clause) =>
    surelyMeans(clause, 'event', 'detected', 'cause', 'fix', 'action'),
  )
  return isWhole && !tellsMore && areExact && isSmall && !UNSURE.test(stated) && isNoCheaper(old, next, turn.now)
}

async function corrections(scene: Scene): Promise<Finding[]> {
  if (onlyPromises(scene.typed)) return []
  const incident = incidentMeant(scene)
  const known = incident && (await latestFigures(incident, scene))
  if (!incident || !known) return []
  const figures = likeliestFigures(scene, known)
  const failed = statedCount(incident, scene)
  if (failed !== null && failed !== known.failed)
    return [{ kind: 'figures', incident, figures: { ...figuresOnly(figures ?? known), failed }, isBacked: true }]
  if (!figures || isSame(figures, known)) return []
  if (mayBeGap(known, figures, scene.stated)) return []
  const either = eitherOutage(incident, figures, scene)
  if (either) return [either]
  const startsRunning = figures.phases.some(isOpen) && !incident.phases.some(isOpen)
  const fills = isAnswer(scene) && onlyFills(incident, figures) && !startsRunning
  const settles = known === incident && (fills || onlyAdds(scene, incident, figures))
  return [
    { kind: 'figures', incident, figures, isBacked: true, settles },
    ...(await entriesBeside(scene, startOf(figures))),
  ]
}

/** A labelled line may tell of the thread's first outage, or put its start or end at another time than the record does. */
export async function figuresInLine(scene: Scene): Promise<Finding[]> {
  const [entry, other] = entriesToKeep(scene.typed)
  const mayBeFirst =
    entry && !other && ['impact', 'note', 'timeline'].includes(entry.kind) && scene.incidents.length === 0
  if (mayBeFirst && scene.named.length > 0) return (await figuresIn(scene)).filter(({ kind }) => kind !== 'line')
  if (!entry || other || !['timeline', 'note'].includes(entry.kind)) return []
  const { start, end } = edgesIn(entry.text)
  const tellsEdge = start?.isNamed || end?.isNamed || (hasTime(entry.text) && surelyMeans(entry.text, 'start', 'end'))
  const { asker } = scene.turn.context
  // A guest's entry waits for a Yes of its own, and one button can't answer two questions.
  if (!tellsEdge || asker.forwarded !== undefined || (await isGuest(asker))) return []
  const found = await corrections({ ...scene, stated: entry.text })
  return found.flatMap((each) => (each.kind === 'figures' ? { ...each, settles: false } : []))
}

/** Somebody else may have written a forward, so its figures are never taken. */
export async function figuresIn(scene: Scene): Promise<Finding[]> {
  if (scene.turn.context.asker.forwarded !== undefined) return []
  if (tellsOfGap(scene.stated)) return findGap(scene)
  return isAnotherOutage(scene) ? newOutages(scene) : corrections(scene)
}
