// Reads the first report of an outage. It takes one clear range or length, or the times that cue words pick, and leaves the rest open.

import { retimed } from '../../features/incidents/corrected-phases.ts'
import type { NewOutage } from '../../features/incidents/findings/finding.ts'
import type { Affected } from '../../features/incidents/log/affected.ts'
import {
  failingServiceIn,
  isPart,
  leavesSomeOut,
  saysPartFailed,
  withoutNames,
} from '../../features/incidents/log/extent.ts'
import { figuresOf } from '../../features/incidents/log/given.ts'
import { isLowerBound } from '../../features/incidents/phrases.ts'
import { checkTimes, failingPhase, impactOf, noonOf, timedPhase } from '../../features/record/phases.ts'
import { isOpen, startOf } from '../../features/record/size.ts'
import { ownSlos } from '../../features/slos/choose.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { isStop, words } from '../../lib/search/words.ts'
import type { Figures, Impact, Phase, TimedPhase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { todayOf } from '../../values/day.ts'
import { vagueImpacts } from '../../values/outage/doubts.ts'
import { EVERYBODY } from '../../values/outage/impact.ts'
import { isSaidToBeDown, isSaidToFail, neighboursOf } from '../../values/outage/name-place.ts'
import { PLANNED } from '../../values/outage/planned.ts'
import { SYMPTOM } from '../../values/outage/timeline-words.ts'
import type { Outage } from '../../values/outage/types.ts'
import { hasOtherTopic, mayNameService, withoutValues } from '../../values/outage/vocabulary.ts'
import { severityIn } from '../../values/severity.ts'
import { namesOfSlos, withSharedNames } from '../../values/slo-names.ts'
import { sloNamesIn } from '../../values/slo-names-in.ts'
import { stampsIn } from '../../values/stamps.ts'
import { HOUR_MS, localOf, readTimeOption } from '../../values/time.ts'
import { sentencesOf } from '../../values/timeline/lines.ts'
import type { Clock } from '../../values/types.ts'
import { blankOut, hasTime, hasValueOfKind, isShare, namesDay, valuesIn } from '../../values/values.ts'
import { chanceOfMeaning, surelyMeans } from '../meanings/review.ts'
import { GOES_ON, OURS, OUTAGE, PAST, UNSURE } from './cues.ts'
import { type Edge, edgesIn, inPartOfDay, isAfterNoon, lastedIn, lengthWithinRange, valuesOfKind } from './edges.ts'
import { phasesByClauses, splitByImpacts } from './parts.ts'
import { onOnlySlo, onSlo, type Scene } from './scene.ts'
import { hasReadDay, isDayOfOutage, namesEarlierDay, onDay, statedDay } from './stated-day.ts'
import { deniedSuccess, hitsEverybody, saysDown } from './stated-impact.ts'
import { deniesTrouble, isAboutUs, isPresent, tellsOfTrouble } from './trouble.ts'

/** Whether only a part failed, as in "the EU region was down" or "down for most users". An order to log needs no word for trouble. */
function isOfPart({ stated, asksToLog, turn }: Scene): boolean {
  const text = withoutNames(stated, namesOfSlos(turn.slos))
  return (saysPartFailed(text) || (asksToLog && leavesSomeOut(text))) && !EVERYBODY.test(stated)
}

/** The impact of a first report, or null if it's open. "Down" means everybody, unless some impact stands beside it. */
function impactIn(scene: Scene): Impact | null {
  const { stated, report, asksToLog } = scene
  const { percent, of } = { ...deniedSuccess(stated), ...report.change }
  // In "half of it planned", that's a part of its time.
  const isOfPlan = Boolean(report.plannedSeconds) && percent === undefined
  const impacts = valuesIn(stated).filter(
    (value) => isShare(value) && !isOfPlan && !report.aside.includes(value.text),
  )
  if (impacts.length > 1 || vagueImpacts(stated).length > 0) return null
  if (percent !== undefined && percent > 0 && percent <= 100) return impactOf({ percent, ...(of && { of }) })
  const isTotal = asksToLog || saysDown(stated) || EVERYBODY.test(stated) || hitsEverybody(stated)
  return impacts.length === 0 && isTotal && !isOfPart(scene) ? impactOf({}) : null
}

/** Whether the outage is still running. Beside an earlier day, the present tense only says so with a word such as "since" or "still". */
const isGoingOn = (stated: string, clock: Clock): boolean =>
  isPresent(stated) && (!namesEarlierDay(stated, clock) || GOES_ON.test(stated) || words(stated).includes('since'))

/** For "down for 20 minutes between 9 and 10": an outage of that length on that range's day, without times. */
function withinRange({ stated, report }: Scene): Outage | undefined {
  const length = lengthWithinRange(stated)
  if (!length) return undefined
  const range = report.outages.find(({ from, seconds }) => from !== undefined && seconds > length.value)
  return range?.day === undefined ? undefined : { seconds: length.value, day: range.day }
}

/** The outages whose times leave no doubt. One that has an impact of its own keeps it. */
function clearFigures(scene: Scene): Figures[] {
  const { turn, stated } = scene
  const within = withinRange(scene)
  const { outages, doubts, problem } = within ? { ...scene.report, outages: [within], doubts: [] } : scene.report
  const hasOpenTime = stampsIn(stated).length > 2 * outages.length || problem !== undefined || doubts.some(hasTime)
  const isGuessedRunning = outages.some(({ running }) => running) && !isGoingOn(stated, turn.clock)
  if (hasOpenTime || isGuessedRunning) return []
  const placed = outages.map((outage) => runningIfSaid(outage, scene))
  const all = unlessRefused(() => figuresOf(placed, turn.clock)) ?? []
  if (outages.length > 1 && outages.some(({ percent }) => percent !== undefined)) return all
  const share = impactIn(scene)
  return all.map((figures) => ({ ...figures, phases: figures.phases.map((phase) => ({ ...phase, share })) }))
}

/** "It has been down for 10 minutes" began that long ago, and isn't over. */
function runningIfSaid(outage: Outage, { stated, turn }: Scene): Outage {
  const goesOn =
    outage.from === undefined && sentencesOf(stated).some((sentence) => hasTime(sentence) && GOES_ON.test(sentence))
  return goesOn ? { ...outage, from: turn.now - 1000 * outage.seconds, running: true } : outage
}

/** Clears a length that is only a lower bound, as in "at least 20 minutes", so that Nines asks for it. */
function withOpenLength(figures: Figures, { stated }: Scene): Figures {
  const lowerBounds = valuesIn(stated).filter((value) => value.kind === 'length' && isLowerBound(value, stated))
  const phases = figures.phases.map((phase) =>
    phase.kind === 'untimed' && lowerBounds.some(({ value }) => 1000 * value === phase.length)
      ? { ...phase, length: null }
      : phase,
  )
  return { ...figures, phases }
}

/** Moves the times to a day that stands apart from them, as in "we had a rough one yesterday. Down 9:00-9:40". */
function onStatedDay(figures: Figures, { stated, report, turn: { clock } }: Scene): Figures {
  const day = statedDay(stated, clock)
  const hasDay = figures.phases.some(isOpen) || hasReadDay(report)
  return day && !hasDay && isDayOfOutage(stated) ? onDay(figures, day, clock) : figures
}

/** Moves "9:00-9:40" twelve hours on, if "last night" or the like stands apart from it. */
function inStatedHalf(figures: Figures, { stated, turn: { clock, now } }: Scene): Figures {
  const [range, other] = valuesOfKind(stated, 'range')
  const isMorning = localOf(startOf(figures), clock.zone).hour < 12
  if (!range || other || !isMorning || !isAfterNoon(range.parts?.fromTime ?? '', stated)) return figures
  const later = (at: Ms): Ms => localOf(at, clock.zone).add({ hours: 12 }).epochMilliseconds
  const phases = figures.phases.map((phase) => (phase.kind === 'timed' ? retimed(phase, later) : phase))
  return startOf({ phases }) < now && !/am\b/i.test(range.text) ? { ...figures, phases } : figures
}

/** An outage that began this recently, and of which nobody speaks in the past, isn't over. */
const RECENT_MS = HOUR_MS

/** The phase of "it began at 9:05 and ended at 9:40", or of one of those halves. Undefined if no cue word gives either edge. */
export function phaseByEdges(
  { stated, turn: { clock, now } }: Scene,
  share: Impact | null,
  knownDay?: string,
): TimedPhase | undefined {
  const edges = edgesIn(stated)
  const day = statedDay(stated, clock)?.toString() ?? knownDay
  const instantOf = (edge: Edge | undefined, near?: Ms): Ms | undefined =>
    edge &&
    unlessRefused(() =>
      readTimeOption(inPartOfDay(edge.time, stated), 'when', clock, near === undefined ? { day } : { near }),
    )
  const from = instantOf(edges.start)
  const lasted = lastedIn(stated)
  const byLength = from !== undefined && lasted !== undefined && from + lasted <= now ? from + lasted : undefined
  const to = instantOf(edges.end, from) ?? byLength
  // With only an end, the phase has no length until somebody gives its start.
  if (from === undefined)
    return to === undefined ? undefined : { ...timedPhase(to, to, share, now), lacksStart: true }
  if (to !== undefined) return to > from ? timedPhase(from, to, share, now) : undefined
  const isRunning = isGoingOn(stated, clock) || (now - from <= RECENT_MS && !PAST.test(stated))
  if (isRunning) return timedPhase(from, null, share, now)
  return { kind: 'timed', start: from, end: from, ending: PAST.test(stated) ? 'unknown' : 'none', share }
}

const LIKELY = 0.7

/** Whether it says outright that the team or a named SLO was down or failing, with no "maybe". */
function isPlainOutage({ stated, turn }: Scene): boolean {
  const aroundNames = sloNamesIn(stated, withSharedNames(turn.slos)).map((name) => neighboursOf(stated, name))
  const isOfSlo = aroundNames.some(
    (around) => (isSaidToBeDown(around) || isSaidToFail(around)) && !around.after.includes('into'),
  )
  return !UNSURE.test(stated) && (isOfSlo || saysDown(stated) || OUTAGE.test(stated))
}

const namesDayOrTime = (stated: string): boolean => hasValueOfKind(stated, 'day', 'time', 'range')

const BEYOND_DOUBT = 0.95

/** "We had a thing on Tuesday night" has no word for trouble. It sounds like a report, and has no word for anything else. */
function soundsLikeReport({ stated, asked, turn, named, hasSlo }: Scene): boolean {
  if (!hasSlo || turn.context.thread.question || asked !== '') return false
  const unnamed = blankOut(stated, sloNamesIn(stated, turn.slos))
  const isSentence = words(withoutValues(stated)).length > 1 || sloNamesIn(stated, turn.slos).length > 0
  const tellsOfPast = isSentence && namesDayOrTime(stated) && !isPresent(stated)
  if (!tellsOfPast || !surelyMeans(stated, 'outage', 'start', 'end')) return false
  // Beside a word for planned work, the range may be that work's.
  const hasRange = hasValueOfKind(stated, 'range') && !PLANNED.test(stated)
  const isOfSlo = named.length > 0 && chanceOfMeaning(stated, ['outage']) >= (hasRange ? LIKELY : BEYOND_DOUBT)
  const { start, end } = edgesIn(stated)
  const namesEdge = start?.isNamed === true || (end?.isNamed === true && tellsOfTrouble(stated))
  return isOfSlo || namesEdge || !hasOtherTopic(unnamed)
}

/**
 * The phase of a report without clear times: by its start or end, or running from now, or with only a day.
 * Without a usable time, only plain words such as "was down" make it an outage.
 */
function openPhase(scene: Scene): Phase | undefined {
  const { stated, turn } = scene
  const share = impactIn(scene)
  const byEdges = phaseByEdges(scene, share)
  const isReport = soundsLikeReport(scene)
  if (byEdges && (isReport || isAboutUs(scene) || (!byEdges.lacksStart && byEdges.ending === 'known'))) return byEdges
  const isFeltOnDay = isAboutUs(scene) && !isPresent(stated) && statedDay(stated, turn.clock) && SYMPTOM.test(stated)
  // Without a time it's only asked about, so any trouble will do.
  const isFeltNow = scene.hasSlo && isAboutUs(scene) && isGoingOn(stated, turn.clock) && tellsOfTrouble(stated)
  if (!isPlainOutage(scene) && !isFeltOnDay && !isFeltNow && !isReport) return undefined
  // "It just went down" has no end.
  if (isGoingOn(stated, turn.clock) || (!PAST.test(stated) && valuesIn(stated).length === 0))
    return { ...failingPhase(turn.now, turn.now), share }
  // Whoever gives an impact and no period is in the middle of telling of one outage.
  const values = valuesIn(stated)
  const givesOnlyImpact = share !== null && values.length > 0 && values.every(isShare)
  const isRecent = hasTime(stated) || givesOnlyImpact
  const day = statedDay(stated, turn.clock) ?? (isRecent ? todayOf(turn.clock) : undefined)
  return day && { kind: 'untimed', day: noonOf(day, turn.clock), length: null, share }
}

/** Whether it opens with an unknown name that is said to be down. "Search was down" may be about something without an SLO. */
function namesOtherSubject(stated: string): boolean {
  const [subject = ''] = stated.split(' ', 1)
  const isName =
    /^\p{L}+$/u.test(subject) && !OURS.test(subject) && !isStop(subject.toLowerCase()) && !hasTime(subject)
  if (!isName || !mayNameService(subject.toLowerCase())) return false
  return isSaidToBeDown(neighboursOf(stated, { from: 0, to: subject.length }))
}

/** What it hit: the SLOs that it names, or another service, or the channel's only SLO. Empty if it may be nothing of the team's. */
function affectedIn(scene: Scene): Affected[] {
  const { stated, affected, turn, review } = scene
  if (affected.length > 0) return [...affected]
  // A guest may name an SLO that they can't see, and their report only reaches it by that name.
  const isTerm = turn.viewer.readsWorkspace ? (word: string) => turn.context.library.search.knows(word) : isPart
  const service = failingServiceIn(stated, isTerm)
  // Without a saved SLO, there's nothing else that a review could be of.
  const isReviewed = hasTime(stated) || (!scene.hasSlo && isPlainOutage(scene))
  if (service) return isReviewed ? [{ ...onSlo(null), service }] : []
  const [known] = review?.incidents ?? []
  if (known && !namesOtherSubject(stated))
    return [{ slo: known.slo, service: known.service, objective: known.objective }]
  if (!isAboutUs(scene) && !hasTime(stated) && !soundsLikeReport(scene)) return []
  // The library knows "billing" too, so "the billing service" may or may not be the team's.
  if (namesOtherSubject(stated) || failingServiceIn(stated, isPart)) return [onSlo(null)]
  return [onOnlySlo(ownSlos(turn))]
}

/** Whether it's about now, a day or a time. Without a saved SLO, a bare "we were down 47 minutes" is the start of a sum. */
const saysWhen = (stated: string): boolean => isPresent(stated) || namesDayOrTime(stated)

/** "It began at 8:20 and was over by 10:20" and "it was Tuesday 22:15-22:45" name no trouble, but can't be about anything else. */
function hasOnlyOutageTimes({ stated, turn, hasSlo }: Scene): boolean {
  if (!hasSlo || turn.context.thread.question) return false
  const { start, end } = edgesIn(stated)
  const values = valuesIn(stated)
  const isDatedRange = values.some(namesDay) && values.some(({ kind }) => kind === 'range')
  const hasEdges = start && end && ((start.isNamed && end.isNamed) || surelyMeans(stated, 'outage', 'start', 'end'))
  return hasEdges === true || (isDatedRange && !hasOtherTopic(stated))
}

/** Whether a statement has the words, or at least the times, of a report of an outage. */
function mayBeReport(scene: Scene): boolean {
  const { stated, typed, named, asksToLog, hasSlo } = scene
  if ((!hasSlo && !saysWhen(stated)) || deniesTrouble(stated)) return false
  if (asksToLog) return true
  // "6 hours of downtime a year is how many nines" and "blips under a minute aren't downtime" tell of none.
  if (!namesDayOrTime(typed) && !isPlainOutage(scene) && surelyMeans(typed, 'sum', 'note', 'term')) return false
  if (saysDown(stated) || OUTAGE.test(stated) || SYMPTOM.test(stated)) return true
  return (named.length > 0 && tellsOfTrouble(stated)) || hasOnlyOutageTimes(scene) || soundsLikeReport(scene)
}

/** The figures of a report of one outage. Without clear times it gets the phases that its clauses list, or else one with what is known. */
function singleOutage(scene: Scene, clear: Figures | undefined): Figures[] {
  if (clear) return [splitByImpacts(scene, clear)]
  const { stated, turn } = scene
  const day = statedDay(stated, turn.clock)
  const listed = phasesByClauses(scene, day ? noonOf(day, turn.clock) : turn.now - 12 * HOUR_MS)
  if (listed) return [{ phases: listed, failed: null, counts: 'yes' }]
  const open = openPhase(scene)
  return open ? [splitByImpacts(scene, { phases: [open], failed: null, counts: 'yes' })] : []
}

/** Whether the record would take these times. */
export const arePossible = (figures: Pick<Figures, 'phases' | 'counts'>, now: Ms): boolean =>
  unlessRefused(() => checkTimes(figures, now) ?? true) === true

/** The new outages in a statement. "Checkout and search were down 14:02-14:49" gives one on each SLO. */
export function findOutages(scene: Scene): NewOutage[] {
  const { stated, turn } = scene
  if (!mayBeReport(scene)) return []
  const clear = clearFigures(scene).map((figures) =>
    inStatedHalf(onStatedDay(withOpenLength(figures, scene), scene), scene),
  )
  const parted = clear.length > 1 ? clear : singleOutage(scene, clear[0])
  const possible = parted.filter((figures) => arePossible(figures, turn.now))
  const severity = severityIn(stated)
  const details = severity ? { severity } : {}
  return affectedIn(scene).flatMap((on) => possible.map((figures) => ({ kind: 'outage', on, figures, details })))
}
