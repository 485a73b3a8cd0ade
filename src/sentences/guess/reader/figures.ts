// Decides what a statement's figures are for: a new outage, or one that the thread or the record has already.

import { isDeepStrictEqual } from 'node:util'
import { isGuest } from '../../../core/access/viewer.ts'
import { compact } from '../../../core/reply.ts'
import { entriesToKeep } from '../../../features/incidents/entries/parse/labels.ts'
import {
  type Finding,
  type FoundEntry,
  type NewOutage,
  onlyFills,
} from '../../../features/incidents/findings/finding.ts'
import { findMeant, findRepeated, nearby } from '../../../features/incidents/log/known.ts'
import { readInstant } from '../../../features/incidents/options.ts'
import { isNoCheaper } from '../../../features/record/bad-news.ts'
import { afterAllClear, figuresOnly, timedPhase } from '../../../features/record/phases.ts'
import { sloOf } from '../../../features/record/reader.ts'
import {
  isOpen,
  isRunning,
  lacksLength,
  lengthOf,
  mayOverlap,
  sizeOf,
  startOf,
} from '../../../features/record/size.ts'
import { troubleCall } from '../../../features/slos/asked-trouble.ts'
import { withoutMentions } from '../../../lib/format/mentions.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import type { Figures, Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { hasOtherTopic, isCommonWord } from '../../../values/outage/vocabulary.ts'
import { HOUR_MS } from '../../../values/time.ts'
import { cuesOf, END } from '../../../values/timeline/cues.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { blankOut, hasTime, hasValueOfKind, isShare, isTimed, namesDay, valuesIn } from '../../../values/values.ts'
import { isHedged } from '../../interview/hedges.ts'
import { chanceOfMeaning, surelyMeans } from '../../meanings/review.ts'
import { findCorrection } from '../../trouble/correction.ts'
import { CORRECTS, OURS, OUTAGE, PAST, UNSURE } from '../../trouble/cues.ts'
import { clausesOf, edgesIn } from '../../trouble/edges.ts'
import { findOutages } from '../../trouble/first-report.ts'
import { statedCount } from '../../trouble/plain-clauses.ts'
import { failingOn, latestFigures, ongoingFindings, withRunningReport } from '../../trouble/running.ts'
import { incidentMeant, type Scene } from '../../trouble/scene.ts'
import { splitMessage } from '../../trouble/split.ts'
import { onDay, statedDay } from '../../trouble/stated-day.ts'
import { isNear, saysDown, statedPercent, wholeImpact } from '../../trouble/stated-impact.ts'
import { statedTimes, unplacedValues } from '../../trouble/unplaced.ts'
import { doubtedValues } from './ask-back.ts'
import { findGap, mayBeGap, tellsOfGap, wholeReadings } from './readings.ts'
import { causeBeside, ledInEntry, onlyPromises } from './words.ts'

/** The timeline entry for when an outage was noticed, from a clause such as "paged at 18:12". `near` gives the time its day. */
function detectionIn({ stated, turn, incidents }: Scene, near: Ms): FoundEntry['values'] | undefined {
  // "Support says it began at 8:20" has a word for noticing too.
  const isDetection = (clause: string): boolean =>
    surelyMeans(clause, 'detected') || (cuesOf(clause).noticed && !surelyMeans(clause, 'start', 'end'))
  const text = clausesOf(stated).find((clause) => isDetection(clause) && hasTime(clause) && !isHedged(clause))
  const [time, other] = valuesIn(text ?? '').filter(isTimed)
  const happenedAt = time && !other && unlessRefused(() => readInstant(time.text, 'time', near, turn.clock))
  // In a correction, the other time is the one that was wrong.
  const isOldTime = CORRECTS.test(stated) && incidents.flatMap(statedTimes).includes(happenedAt || 0)
  return text && happenedAt && !isOldTime ? { kind: 'timeline', text, happenedAt, role: 'detected' } : undefined
}

/**
 * The new entries that a message gives in passing, beside its figures or its question: a cause, and when the outage was noticed. A
 * guest's or a forward's words give none, since they need a Yes.
 */
export async function entriesBeside(scene: Scene, near: Ms): Promise<Finding[]> {
  const { asker } = scene.turn.context
  const statement = splitMessage(withoutMentions(scene.typed)).stated
  const entries = compact([ledInEntry(statement) ?? causeBeside(statement), detectionIn(scene, near)]).filter(
    ({ text }) => !scene.review?.entries.some((entry) => entry.text === text),
  )
  if (entries.length === 0 || asker.forwarded !== undefined || (await isGuest(asker))) return []
  return entries.map((values) => ({ kind: 'line', values }))
}

/** Puts a report's count of failed requests into its findings. An incident that has a higher count already keeps its own. */
function withFailedCount(findings: readonly Finding[], failed: number | null): Finding[] {
  return findings.map((each) => {
    if (failed === null || each.kind === 'line' || failed <= (each.figures.failed ?? 0)) return each
    return { ...each, figures: { ...figuresOnly(each.figures), failed } }
  })
}

/** The outages that a statement reports, each weighed against the record, with any cause or detection beside them. */
async function findNewOutages(scene: Scene): Promise<Finding[]> {
  const outages = findOutages(scene)
  const findings: Finding[] = []
  for (const outage of outages) {
    // Among several outages, nothing says whose a count is.
    const failed = outages.length === 1 ? statedCount(outage.on, scene) : null
    findings.push(...withFailedCount(await compareWithRecord(outage, scene), failed))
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

/** Whether trouble came back after the known outage ended, without a time of day: "it was down again for 10 minutes". */
function isFurtherOutage({ stated, incidents, turn }: Scene): boolean {
  const comesBack = cuesOf(stated).comesBack && !CORRECTS.test(stated)
  const hasTimeOfDay = hasValueOfKind(stated, 'time', 'range')
  return comesBack && !hasTimeOfDay && !incidents.some((each) => isRunning(each, turn.now))
}

/** Whether a statement reports a new outage. In a review, that mostly takes a day or a range apart from the known times. */
function isAnotherOutage(scene: Scene): boolean {
  const { incidents, stated, turn, asksToLog } = scene
  if (incidents.length === 0 || asksToLog) return true
  if (!incidents.some(scene.mayStandFor) && findOutages(scene).length > 0) return true
  if (isFurtherOutage(scene)) return true
  const isRecent = incidents.some(({ startsAt }) => turn.now - startsAt < LATER_MS)
  const isPlaced = valuesIn(stated).some(namesDay) || (hasValueOfKind(stated, 'range') && isRecent)
  // Whoever is asked for an outage's times gives that one's.
  if (!isPlaced || CORRECTS.test(stated) || incidents.some(lacksTimes)) return false
  return findOutages(scene).some(
    ({ figures }) =>
      (!lacksLength(figures) || OUTAGE.test(stated)) && !incidents.some((known) => mayOverlap(known, figures)),
  )
}

/** Whether a statement is plainly about the outage's own times or impact, with no "maybe". */
const plainlyStatesFigures = ({ stated }: Scene): boolean =>
  !UNSURE.test(stated) &&
  (!hasOtherTopic(stated) || chanceOfMeaning(stated, ['outage', 'start', 'end', 'share']) > 0.7)

/** Whether the new figures give the first phase both other times and a very different impact than it had. */
function changesBoth(known: Figures, next: Figures): boolean {
  const [before] = known.phases
  const [after, other] = next.phases
  if (!before?.share || !after?.share || other) return false
  const isFar = !isNear(statedPercent(before.share), statedPercent(after.share))
  return isFar && !isDeepStrictEqual(statedTimes(known), statedTimes(next))
}

/**
 * The outage's figures after a correction such as "it ended at 14:50". The cue words decide, unless another reading uses more of the
 * values, or a time has an impact of its own and so marks a phase.
 */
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

/** Whether two outages have the same phases. It doesn't matter whether an impact is of users or of requests, since both cost the same. */
const haveSamePhases = (a: Figures, b: Figures): boolean => {
  const comparable = ({ phases }: Figures): unknown => phases.map((each) => ({ ...each, share: each.share?.value }))
  return isDeepStrictEqual(comparable(a), comparable(b))
}

/** Whether a clear correction makes an outage no cheaper, and less than twice as long. Taking that at once can't open the gate. */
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

/** What a statement such as "it ended at 14:50" changes of the incident that it means. */
async function findCorrections(scene: Scene): Promise<Finding[]> {
  if (onlyPromises(scene.typed)) return []
  const incident = incidentMeant(scene)
  const known = incident && (await latestFigures(incident, scene))
  if (!incident || !known) return []
  const figures = likeliestFigures(scene, known)
  const failed = statedCount(incident, scene)
  if (failed !== null && failed !== known.failed)
    return [{ kind: 'figures', incident, figures: { ...figuresOnly(figures ?? known), failed }, isBacked: true }]
  if (!figures || haveSamePhases(figures, known)) return []
  if (mayBeGap(known, figures, scene.stated)) return []
  const withTwoMeanings = findSeparateOutage(incident, figures, scene)
  if (withTwoMeanings) return [withTwoMeanings]
  const startsRunning = figures.phases.some(isOpen) && !incident.phases.some(isOpen)
  const fillsGaps = plainlyStatesFigures(scene) && onlyFills(incident, figures) && !startsRunning
  // Only a change that fills a gap or adds a little downtime is taken without a question.
  const settles = known === incident && (fillsGaps || onlyAdds(scene, incident, figures))
  return [
    { kind: 'figures', incident, figures, isBacked: true, settles },
    ...(await entriesBeside(scene, startOf(figures))),
  ]
}

/** The figures in a labelled line such as "timeline: 14:50 recovered": the thread's first outage, or another start or end. */
export async function figuresInLine(scene: Scene): Promise<Finding[]> {
  const [entry, other] = entriesToKeep(scene.typed)
  if (!entry || other) return []
  const mayBeFirst = ['impact', 'note', 'timeline'].includes(entry.kind) && scene.incidents.length === 0
  if (mayBeFirst && scene.named.length > 0) return (await figuresIn(scene)).filter(({ kind }) => kind !== 'line')
  if (!['timeline', 'note'].includes(entry.kind)) return []
  const { start, end } = edgesIn(entry.text)
  const tellsEdge = start?.isNamed || end?.isNamed || (hasTime(entry.text) && surelyMeans(entry.text, 'start', 'end'))
  const { asker } = scene.turn.context
  // A guest's entry waits for a Yes of its own, and one button can't answer two questions.
  if (!tellsEdge || asker.forwarded !== undefined || (await isGuest(asker))) return []
  const findings = await findCorrections({ ...scene, stated: entry.text })
  return findings.flatMap((each) => (each.kind === 'figures' ? { ...each, settles: false } : []))
}

/** Reads a statement's figures as a gap, new outages or a correction. A forward gives none, since somebody else may have written it. */
export async function figuresIn(scene: Scene): Promise<Finding[]> {
  if (scene.turn.context.asker.forwarded !== undefined) return []
  if (tellsOfGap(scene.stated)) return findGap(scene)
  return isAnotherOutage(scene) ? findNewOutages(scene) : findCorrections(scene)
}

/** Whether a report without times of day repeats an incident of that day. It does if it has the same length, or none. */
async function isReportedAgain({ on, figures }: NewOutage, { turn, mayStandFor }: Scene): Promise<boolean> {
  const slo = sloOf(on, turn)
  if (!slo || figures.phases.some(({ kind }) => kind === 'timed')) return false
  const lengthIn = (each: Figures): number => lengthOf(sizeOf(each, turn.now))
  const others = (await nearby(slo, [figures], turn)).filter(
    (each) => each.counts === 'yes' && mayOverlap(each, figures) && mayStandFor(each),
  )
  return others.some((each) => lengthIn(figures) === 0 || lengthIn(figures) === lengthIn(each))
}

/** Ends a running outage if the report closes with good news. "It went down at 14:50, but it's fine now" ended some time in between. */
function withAllClear(outage: NewOutage, { stated, turn }: Scene): NewOutage {
  const { phases } = outage.figures
  const last = phases.at(-1)
  if (last?.kind !== 'timed' || last.lacksStart || !isOpen(last)) return outage
  const lastClause = clausesOf(stated).at(-1) ?? ''
  // In "but search is fine", the good news is of something else.
  const isOfThisOutage =
    OURS.test(lastClause) || words(lastClause).every((word) => isStop(word) || cuesOf(word).end > END.none)
  if (!isOfThisOutage || cuesOf(lastClause).end < END.works) return outage
  const ended = afterAllClear({ ...last, end: last.start }, turn.now)
  return { ...outage, figures: { ...outage.figures, phases: phases.with(-1, ended) } }
}

/** Keeps an outage running if its last time follows "since". "Errors since 14:00, everybody since 14:30" has two times and no end. */
function withOpenEnd(outage: NewOutage, { stated, turn }: Scene): NewOutage {
  const [first] = outage.figures.phases
  const lastTimed = clausesOf(stated).findLast(hasTime) ?? ''
  const endsWithSince = words(lastTimed).includes('since') && !hasValueOfKind(lastTimed, 'range')
  const isOver = PAST.test(stated) || cuesOf(stated).end >= END.works
  if (first?.kind !== 'timed' || !endsWithSince || isOver || outage.figures.phases.some(isOpen)) return outage
  const phases = [timedPhase(first.start, null, null, turn.now)]
  return { ...outage, figures: { ...outage.figures, phases } }
}

/** Puts an outage on a named service without an SLO. "Add an outage for search" isn't about the channel's only SLO. */
function onNamedService(outage: NewOutage, { stated, named, asksToLog }: Scene): NewOutage {
  const wordList = words(blankOut(stated, valuesIn(stated)).split(/[,:]/)[0] ?? '')
  const service = wordList.find(
    (word, at) => ['for', 'on'].includes(wordList[at - 1] ?? '') && !isCommonWord(word) && !isStop(word),
  )
  if (!asksToLog || named.length > 0 || !service) return outage
  return { ...outage, on: { slo: null, service, objective: null } }
}

/** A report of a running outage updates the one that is already running on that SLO, if there is one. */
async function compareWithRunning(outage: NewOutage, scene: Scene): Promise<Finding[]> {
  const { on, figures } = outage
  const slo = sloOf(on, scene.turn)
  const known = slo && (await failingOn([slo], scene)).findLast((each) => each.slo === slo.id)
  const [phase, other] = figures.phases
  if (!known || phase?.kind !== 'timed' || other) return [outage]
  return phase.lacksStart && !phase.share
    ? ongoingFindings(known, scene)
    : [await withRunningReport(known, phase, scene)]
}

/** Compares a reported outage with the record, and returns it as a new one or as a change to a known one. Empty if it only repeats one. */
async function compareWithRecord(reported: NewOutage, scene: Scene): Promise<Finding[]> {
  const outage = withAllClear(withOpenEnd(onNamedService(reported, scene), scene), scene)
  if (outage.figures.phases.some(isOpen)) return compareWithRunning(outage, scene)
  if (await isReportedAgain(outage, scene)) return []
  const incident = await findMeant(outage.figures, outage.on, scene.turn)
  const isOfFailure = saysDown(scene.stated) || valuesIn(scene.stated).some(isShare)
  if (!incident || (!isOfFailure && mayBeGap(incident, outage.figures, scene.stated))) return [outage]
  return [findRepeated(incident, outage.figures, scene.turn) ?? outage]
}

const goesOnListing = hasAnyOf('and, again, then, plus')

/**
 * For a range that lies wholly apart from an incident's times. It's a second outage if it goes on a list ("and 16:00-16:10"), and
 * otherwise a correction with a button for "No, it's another outage".
 */
function findSeparateOutage(incident: Incident, figures: Figures, { stated }: Scene): Finding | undefined {
  const isOneSpan = (each: Figures): boolean => each.phases.length === 1 && statedTimes(each).length === 2
  const hasRange = hasValueOfKind(stated, 'range')
  if (!hasRange || !isOneSpan(incident) || !isOneSpan(figures) || mayOverlap(incident, figures)) return undefined
  const on = { slo: incident.slo, service: incident.service, objective: incident.objective }
  const second: Figures = { phases: figures.phases, failed: null, counts: 'yes' }
  if (!CORRECTS.test(stated) && goesOnListing(blankOut(stated, valuesIn(stated))))
    return { kind: 'outage', on, figures: second }
  const call = troubleCall({ slos: compact([on.slo]), service: on.service, figures: second })
  return {
    kind: 'figures',
    incident,
    figures,
    isBacked: true,
    readings: [{ label: "No, it's another outage", call }],
  }
}
