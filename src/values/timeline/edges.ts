// Finds the lines of a timeline at which the impact may have started and ended.
//
// Words alone mislead: "errors" stands in most lines, and "healthy" may come before the outage. So each edge is looked for only where
// the order allows it. The start is at or before the detection, and the end is after the last line that says it's still broken.
// Both functions return their candidates, the likeliest first. Anything but exactly one is a doubt.

import {
  AFTERMATH,
  ALERT_ENDS,
  CHANGE,
  COMPONENT,
  CONFIRMS,
  FINDING,
  FIRES,
  HINDSIGHT,
  REMEDY,
  RESERVATION,
  SERVICE,
  SETTLED,
  STILL,
  THE_REST,
  UNDER_WAY,
  UNSURE,
  WARNING,
  WHOLE,
} from '../outage/timeline-words.ts'
import { DAY_MS, MINUTE_MS } from '../time.ts'
import { type Cues, END, START } from './cues.ts'
import type { TimedLine } from './instants.ts'

export type CuedLine = TimedLine & Cues

/** A line that doesn't say so is taken as an edge only if a line that does is this close. */
const SOON_MS = 30 * MINUTE_MS
/** What happened so long before the next line is background. */
export const LONG_MS = 180 * MINUTE_MS

export const isAware = ({ noticed, responded, causeFound }: Cues): boolean => noticed || responded || causeFound

/** The lines at which the impact may have started, the likeliest first. */
export function findStart(lines: readonly CuedLine[]): readonly CuedLine[] {
  const starts = likeliestStart(lines)
  const [first, second] = starts
  if (!first || second || first.start === START.stated || isAware(first)) return starts
  // A change may only have caused what a later line tells of, and trouble a day earlier may only have been a warning.
  const later = lines.slice(lines.indexOf(first) + 1)
  const candidates = later.slice(0, later.findIndex((line) => isAware(line) || line.end > END.none) + 1)
  const rival = candidates.find(({ start, at, end }) => start >= START.fault && end === END.none && at > first.at)
  const isChange =
    CHANGE.test(first.text) && !/[,;] | and /.test(first.text) && !(first.onset && first.start === START.symptom)
  const isRival = rival && ((isChange && !isAware(rival)) || rival.at - first.at > DAY_MS)
  return isRival ? [rival, first] : starts
}

/** A line that states the start, or else the first symptom before the detection, or else a fault or a change shortly before it. */
function likeliestStart(lines: readonly CuedLine[]): readonly CuedLine[] {
  const awareAt = lines.findIndex(isAware)
  const aware = lines[awareAt]
  const stated = lines.find(({ start }) => start === START.stated)
  // "The second outage begins" doesn't undo one that had ended by then.
  const earlier = lines.slice(0, Math.max(0, lines.indexOf(stated as CuedLine)))
  const hit = earlier.find(({ start }) => start === START.symptom)
  if (hit && earlier.some(({ at, end }) => at > hit.at && end >= END.service)) return likeliestStart(earlier)
  // After an alert, "incident started" is when somebody opened one.
  if (stated && !(aware && stated.at > aware.at && /\bincident\b/i.test(stated.text))) return [stated]

  const lastEnd = lines.findLastIndex(({ end }) => end > END.none)
  const candidates = lines.slice(0, aware ? awareAt : Math.max(1, lastEnd))
  const symptom = candidates.find(({ start }) => start === START.symptom)
  if (symptom) return [symptom]
  const impact = aware && impactAfterEarlyAlert(aware, lines.slice(awareAt + 1))
  if (impact) return [impact]
  // What was well before anybody knew is history, and so is a change that looked fine.
  const before = candidates.slice(
    candidates.findLastIndex(({ end, start }) => end >= END.works && start < START.fault) + 1,
  )
  if (aware) return startBeforeDetection(aware, before, lines[0])
  // No line says that anybody noticed, so the first fault is the start. Without one, the candidates that aren't history are offered.
  const fault = before.find(({ start }) => start === START.fault)
  if (fault) return [fault]
  return before.length > 0 ? before : candidates
}

/** The line at which users were hit, if the alert came before that: a disk warns, and users get errors only later. */
function impactAfterEarlyAlert(alert: CuedLine, later: readonly CuedLine[]): CuedLine | undefined {
  if (alert.start >= START.symptom) return undefined
  const next = later.find(({ start, end }) => start === START.symptom || end > END.better)
  const isNewSymptom = next?.start === START.symptom && next.end === END.none && !next.still && !next.causeFound
  if (!next || !isNewSymptom) return undefined
  // After a mere warning, the symptom is the start, unless it's only somebody noticing the same trouble soon after.
  if (WARNING.test(alert.text)) return !isAware(next) || next.at - alert.at > SOON_MS ? next : undefined
  // After any other alert, the line has to say that something begins.
  return next.onset && !isAware(next) ? next : undefined
}

/** The start, if no line `before` the detection (`aware`) says that users were hit. `opening` is the timeline's first line. */
function startBeforeDetection(
  aware: CuedLine,
  before: readonly CuedLine[],
  opening: CuedLine | undefined,
): readonly CuedLine[] {
  const near = before.filter(({ at }) => aware.at - at < LONG_MS)
  const last = before.at(-1)
  const fault = near.find(({ start }) => start === START.fault) ?? (last?.start === START.fault ? last : undefined)
  const unknown = near.find(({ isUnknown, onset }) => isUnknown && onset)
  // A line in unknown words that says something begins, well before the fault, may be the real start.
  if (fault) return unknown && fault.at - unknown.at > SOON_MS ? [fault, unknown] : [fault]
  // "Errors begin and the alert fires" is both the start and the detection.
  if (!last || (aware.onset && aware.start === START.symptom && !aware.isReport)) return [aware]
  // Of two lines in unknown words, the second may be the impact or the first report of it.
  const previous = near.at(-2)
  if (previous?.isUnknown && last.isUnknown && !aware.noticed) return [previous, last]
  // A change may be harmless for hours. Any other line that a timeline opens with is there because it's the trouble.
  const isOpening = last === opening && last.isUnknown
  if (aware.at - last.at <= (isOpening ? 2 * SOON_MS : SOON_MS)) return [last]
  // Days after a deploy, nobody means the deploy.
  return aware.at - last.at > DAY_MS ? [aware] : [...before.slice(-2).toReversed(), aware]
}

/** Whether a line says that users are hit, and doesn't explain that or look back on it. */
const reportsTrouble = ({ start, end, causeFound, text }: CuedLine): boolean =>
  start >= START.symptom && end === END.none && !causeFound && !AFTERMATH.test(text)

const isFixOrCause = ({ end, causeFound }: Cues): boolean => end === END.fix || causeFound

/** Whether a line speaks of what broke, and not as trouble. */
const speaksOfWhatBroke = (line: CuedLine, start: CuedLine): boolean =>
  line.start < START.fault && line.neutral.some((stem) => start.broken.includes(stem))

/** As stems. */
const OF_RECOVERY = ['back', 'again', 'onlin', 'normal', 'recove', 'restor']

/** Whether good news, such as "back up", names nothing beyond what the start does. */
const namesNoPart = ({ end, stems }: CuedLine, start: CuedLine): boolean =>
  end >= END.service && stems.every((stem) => start.stems.includes(stem) || OF_RECOVERY.includes(stem))

/** The first line that says users are fine, unless a later one shows that it spoke too soon or only for some. */
function findRecovery(start: CuedLine, open: readonly CuedLine[]): readonly CuedLine[] {
  const well = open.filter(({ end }) => end >= END.works)
  const firstFix = open.find(({ end, text }) => end === END.fix || (end > END.fix && REMEDY.test(text)))
  // Before anything is fixed, "the dashboard looks fine" is a finding and "Ian is online" is no recovery.
  const isEarly = (line: CuedLine): boolean =>
    line.at < ((firstFix ?? open.findLast(isFixOrCause))?.at ?? 0) &&
    (FINDING.test(line.text) ||
      (line.end === END.works && open.some(({ at, end }) => at > line.at && end > END.better)))
  const [first, ...later] = well.filter((line) => !isEarly(line))
  if (!first) return []
  // "Reads are back" is overtaken by "everything is back", but "errors are gone" isn't.
  const isForSome = !SERVICE.test(first.text) || /\b(?:in|for) /.test(first.text)
  const news = later.filter(({ text, closes }) => !closes && !CONFIRMS.test(text))
  const forAll = news.findLast(({ text }) => THE_REST.test(text) || (isForSome && WHOLE.test(text)))
  // A plain "back up" may already mean the whole service, so both lines are offered.
  if (forAll && !WHOLE.test(first.text)) return namesNoPart(first, start) ? [first, forAll] : [forAll]
  // "The limit is restored" is overtaken by a line about errors or users soon after.
  const measured = news.find(({ text }) => SERVICE.test(text))
  const isOfAPart = !SERVICE.test(first.text) && REMEDY.test(first.text) && !/[,;.] \w| and /.test(first.text)
  if (measured && isOfAPart && measured.at - first.at <= SOON_MS) return [measured]
  // If trouble follows the good news, the next recovery is the likelier end, and both are offered.
  const trouble = open.find((line) => line.at > first.at && reportsTrouble(line))
  const next = trouble && later.find(({ at }) => at > trouble.at)
  return next ? [next, first] : [first]
}

/** The likely ends if no line says that users are fine: the last fix or improvement, or the line that closes the incident. */
function findLastStep(
  start: CuedLine,
  steps: readonly CuedLine[],
  closed: CuedLine | undefined,
): readonly CuedLine[] {
  const all = steps.filter(({ end }) => end > END.none)
  const taken = all.filter(({ end, text }) => end > END.fix || !AFTERMATH.test(text))
  // A part that is well after the work on it says more than a later fix, which is likely the lasting one.
  const well = taken.findLast(
    ({ end, text }, at) => end === END.part && (REMEDY.test(text) || taken.slice(0, at).some(isFixOrCause)),
  )
  const step = well ?? taken.at(-1) ?? all.at(-1)
  const implied = findImpliedRecovery(start, steps)
  if (implied.length > 0 && (step || !closed)) return implied

  const work = step ?? steps.findLast(isFixOrCause)
  const reach = well ? SOON_MS : LONG_MS
  // A line soon after the last work may tell of the recovery in words that the cues don't know.
  const later = steps.filter((line) => work && line.at > work.at && line.at - work.at < reach && mayBeRecovery(line))
  const [settled, other] = later.filter((line) => SETTLED.test(line.text))
  if (settled && !other) return [settled]
  if (!step) return closed ? [closed] : []
  if (step.end > END.better && later.length === 0) return [step]
  if (closed) return stepOrClosing(settled ?? later[0] ?? step, closed)
  const likely = [...new Set([settled, later[0], step])].filter((line) => line !== undefined)
  return likely.length > 1 ? likely : fixOrEarlierStep(step, steps)
}

/** Its words are unknown, and it doesn't say that something is still being done. */
const mayBeRecovery = ({ isUnknown, text }: CuedLine): boolean => isUnknown && !UNDER_WAY.test(text)

/** Once the work has begun, a line in unknown words may be the recovery. It is if it speaks again of what broke. */
function findImpliedRecovery(start: CuedLine, steps: readonly CuedLine[]): readonly CuedLine[] {
  const begun = steps.find(isFixOrCause)?.at ?? steps.at(-1)?.at ?? 0
  const implied = steps.filter(
    (line) =>
      (line.end > END.none || line.at >= begun) &&
      !UNDER_WAY.test(line.text) &&
      !isAware(line) &&
      speaksOfWhatBroke(line, start),
  )
  const [first] = implied
  const last = implied.at(-1)
  return first && last && last.at - first.at <= SOON_MS ? [last] : implied
}

/** The closing line as the end, or both lines if the last step was long before. "Resolved" allows a longer gap than "closed". */
function stepOrClosing(step: CuedLine, closed: CuedLine): readonly CuedLine[] {
  const afterResolved = step.end === END.fix ? LONG_MS : SOON_MS
  const longestGap = /\bclos/i.test(closed.text) ? SOON_MS / 3 : afterResolved
  return closed.at - step.at > longestGap ? [step, closed] : [closed]
}

/** Nothing confirms that this fix worked, so a step that came much earlier is offered before it. */
function fixOrEarlierStep(fix: CuedLine, steps: readonly CuedLine[]): readonly CuedLine[] {
  const isAfterWork = (line: CuedLine): boolean => steps.some((each) => each.at <= line.at && isFixOrCause(each))
  const rival = steps.findLast(
    (line) => line.at < fix.at && (line.end > END.none || (mayBeRecovery(line) && isAfterWork(line))),
  )
  return rival && fix.at - rival.at > SOON_MS ? [rival, fix] : [fix]
}

/** The lines among those `after` the start at which the impact may have ended, the likeliest first. */
export function findEnd(start: CuedLine, after: readonly CuedLine[]): readonly CuedLine[] {
  const stated = after.find(({ end }) => end === END.stated)
  if (stated) return [stated]
  const lastEnd = after.findLastIndex(({ end }) => end > END.better)
  const broken = after.findLastIndex(({ still, relapse }, at) => (still || relapse) && (lastEnd < 0 || at < lastEnd))
  const open = after.slice(broken + 1)
  const closed = open.find(({ closes }) => closes)
  const recovered = findRecovery(
    start,
    open.filter(({ at }) => !closed || at <= closed.at + SOON_MS),
  )
  if (recovered.length > 0) return recovered
  // "Up, but slow" may be the end if the incident is closed only hours later.
  const eased = after[broken]
  if (eased?.end === END.better && closed && closed.at - eased.at > LONG_MS) return [eased, closed]
  return findLastStep(start, closed ? open.slice(0, open.indexOf(closed)) : open, closed)
}

/** Whether a line has a word with which an earlier one described the trouble. */
const sharesWords = (line: CuedLine, earlier: readonly CuedLine[]): boolean =>
  earlier.some(({ broken }) => broken.some((stem) => line.stems.includes(stem)))

/** Whether its good news is about users, or about what broke, or so plain that it can only mean them: "back to normal". */
const speaksForService = (line: CuedLine, earlier: readonly CuedLine[]): boolean =>
  SERVICE.test(line.text) ||
  sharesWords(line, earlier) ||
  ALERT_ENDS.test(line.text) ||
  (line.end >= END.service && (line.stems.length <= 2 || line.closes))

/** The lines to ask about, the likeliest first, if `end` doesn't clearly say that the impact is over. `after` follow the start. */
export function doubtAboutEnd(start: CuedLine, end: CuedLine, after: readonly CuedLine[]): readonly CuedLine[] {
  const before = after.filter(({ at }) => at < end.at)
  const later = after.filter(({ at }) => at > end.at)
  const isOfWhatBroke = (line: CuedLine): boolean => sharesWords(line, [start, ...before])

  // The service was said to be back and then broke again, but it isn't clear where one outage ends and the next begins.
  const back = before.find((line) => line.end >= END.service && !FINDING.test(line.text) && isOfWhatBroke(line))
  if (back && before.some((line) => line.at > back.at && (line.relapse || isNewTrouble(line)))) return [back, end]
  if (end.end === END.stated) return []

  const next = later.filter((line) => line.at - end.at < LONG_MS && mayBeEnd(line))
  const isHedged = UNSURE.test(end.text) || end.text.endsWith('?')
  if (end.end <= END.better || isHedged) return [end, ...next, ...before.filter(mayBeEnd).slice(-1)]
  if (end.end === END.closed) return doubtAboutClosing(end, before)
  const goesOn = !end.closes && !later.some((line) => line.end > END.better) && later.some(reportsOngoingWork)
  // "Europe is fine, Asia is still dropping"
  const isForSome = end.start >= START.fault || RESERVATION.test(end.text)
  if (goesOn || (isForSome && next.some(({ closes }) => !closes))) return [end, ...next]
  // Two lines that differ in one word, such as a region, may each be the recovery of one part.
  const twin = next.findLast((line) => line.end >= END.works && differInOneWord(end, line))
  if (twin) return [twin, end]
  if (speaksForService(end, [start, ...before])) return []
  // "The connector resumed" is the end only if no line around it can be.
  const others = [...next.filter(({ closes }) => !closes), ...before.slice(-1).filter(mayBeEnd).filter(isOfWhatBroke)]
  return others.length > 0 || end.end === END.part ? [end, ...others, ...next.filter(({ closes }) => closes)] : []
}

const mayBeEnd = (line: CuedLine): boolean =>
  (line.isUnknown || line.end > END.none) && !AFTERMATH.test(line.text) && !UNDER_WAY.test(line.text)

/** An incident is closed some time after users are fine, and a line since the fix may say so in unknown words. */
function doubtAboutClosing(closing: CuedLine, before: readonly CuedLine[]): readonly CuedLine[] {
  const step = before.findLast(mayBeEnd)
  if (!step || closing.at - step.at <= SOON_MS / 3) return []
  const isAfterWork = step.end !== END.fix && before.some((line) => line.at <= step.at && isFixOrCause(line))
  return isAfterWork || !/resol|fixed|\bend|over/i.test(closing.text) ? [step, closing] : []
}

/** "EU recovered" and "US recovered" each speak for a part. */
function differInOneWord(a: CuedLine, b: CuedLine): boolean {
  const [words = [], other = []] = [a, b].map(({ text }) => text.toLowerCase().match(/[\p{L}\d-]+/gu) ?? [])
  const differing = words.filter((word, at) => word !== other[at])
  return !b.closes && words.length > 1 && words.length === other.length && differing.length === 1
}

/** It says that the trouble, or the search for its cause, goes on. */
const reportsOngoingWork = (line: CuedLine): boolean =>
  !AFTERMATH.test(line.text) &&
  !HINDSIGHT.test(line.text) &&
  (line.still || reportsTrouble(line) || (line.responded && STILL.test(line.text)))

/** Users are hit or an alert fires, and the line doesn't look back. */
const isNewTrouble = (line: CuedLine): boolean =>
  !line.still &&
  !HINDSIGHT.test(line.text) &&
  (reportsTrouble(line) || (line.noticed && line.end === END.none && FIRES.test(line.text)))

/** Splits the lines, the first of which is the start, where the trouble comes back after the service had recovered. */
export function splitAtRelapses(lines: readonly CuedLine[]): (readonly CuedLine[])[] {
  const first = lines[0] as CuedLine
  const back = lines.findIndex(({ end }, at) => at > 0 && end >= END.closed)
  const lastBack = lines.findLastIndex(({ end }) => end > END.better)
  const again = lines.findIndex((line, at) => {
    if (at === 0) return false
    const recoversLater = at < lastBack
    const hasEnd = recoversLater || line.until !== undefined
    // "10:00 to 10:20 site down" brings its own recovery.
    const isAfterRange = first.start >= START.symptom && line.at > (first.until ?? line.at)
    // Nobody goes quiet for hours after a fix that didn't work. If the fix isn't clearly the end, that's asked about.
    const previous = lines[at - 1] as CuedLine
    const isAfterPause = at > 1 && previous.end === END.fix && line.at - previous.at > LONG_MS
    const isAfterBreak = (isAfterRange && hasEnd) || (isAfterPause && recoversLater)
    if (isAfterBreak && (line.relapse || isNewTrouble(line))) return true
    return back >= 0 && at > back && breaksAfterRecovery(line, first, lines.slice(1, at), hasEnd)
  })
  return again > 0 ? [lines.slice(0, again), ...splitAtRelapses(lines.slice(again))] : [lines]
}

/** Whether a line starts a new outage after the lines `between` have clearly ended one. `hasEnd`: the new one's end is known. */
function breaksAfterRecovery(
  line: CuedLine,
  start: CuedLine,
  between: readonly CuedLine[],
  hasEnd: boolean,
): boolean {
  const wasOver = between.some(({ closes, end }) => closes || end === END.stated)
  const isNew = hasEnd && (isNewTrouble(line) || (reportsTrouble(line) && !line.still && (line.onset || wasOver)))
  if (!line.relapse && !isNew) return false
  const [end, other] = findEnd(start, between)
  // "Consul is healthy" and "Consul is down again" lie within one outage, because no line said that users were fine.
  if (!end || other || end.end < END.closed || (end.end === END.part && COMPONENT.test(end.text))) return false
  const wasBack = end.end >= END.service && !FINDING.test(end.text) && speaksForService(end, [start, ...between])
  // The last outage is over, but new trouble still needs one clear sign, or it may be an aftereffect.
  return line.relapse || wasOver || (line.onset && reportsTrouble(line)) || wasBack
}
