// Reads other figures for the thread's incident out of a statement, such as "no, it ended at 14:55". A member's Yes applies them.

import { sloCall } from '../../core/call.ts'
import { correctedPhases, type NewValues } from '../../features/incidents/corrected-phases.ts'
import { readInstant, utcText } from '../../features/incidents/options.ts'
import { mayBeOfEach } from '../../features/incidents/phrases.ts'
import { checkTimes } from '../../features/record/phases.ts'
import { isExact, isRunning, lengthOf, sizeOf, startOf } from '../../features/record/size.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import type { Figures, Phase, TimedPhase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { dateText } from '../../values/day.ts'
import { phrasesIn } from '../../values/outage/clauses.ts'
import { PLANNED } from '../../values/outage/planned.ts'
import { printImpact } from '../../values/outage/print.ts'
import { hasOtherTopic, withoutValues } from '../../values/outage/vocabulary.ts'
import { sloNamesIn } from '../../values/slo-names-in.ts'
import { DAY_MS, HOUR_MS } from '../../values/time.ts'
import { cuesOf, END } from '../../values/timeline/cues.ts'
import { blankOut, hasTime, isShare, isTimed, namesDay, valuesIn, withoutDenied } from '../../values/values.ts'
import { chanceOfMeaning, surelyMeans } from '../meanings/review.ts'
import { CORRECTS, DEPLOYS, OURS, PAST, UNSURE } from './cues.ts'
import { clausesOf, type Edge, edgesIn, instantNear } from './edges.ts'
import { arePossible, phaseByEdges } from './first-report.ts'
import { hasSeveralImpacts, phaseMeant, phasesByClauses, phasesByImpacts, splitByImpacts } from './parts.ts'
import type { Scene } from './scene.ts'
import { firstDayOf, isDayOfOutage, onDay, statedDay } from './stated-day.ts'
import { deniedSuccess, replacingImpact, statedPercent, unmarkedImpact } from './stated-impact.ts'
import { isPresent, tellsOfTrouble } from './trouble.ts'

const HALF_DAY_MS = 12 * HOUR_MS

/** Whether it says that an outage came back at one time of day: "then it fell over again at 10:15". With a range, it's a whole outage. */
export function isRelapse(stated: string): boolean {
  const times = valuesIn(stated).filter(isTimed)
  if (times.length !== 1 || times[0]?.kind !== 'time') return false
  const { comesBack } = cuesOf(stated)
  // "It's down again since 16:00" also reads as a start.
  if (comesBack && isPresent(stated.replace('again', ''))) return surelyMeans(stated, 'outage', 'start')
  return (comesBack || words(stated).includes('back')) && surelyMeans(stated, 'outage')
}

/** Adds the relapse as a phase, if it lies after a known end. It keeps the last impact, so a statement with another is left to the form. */
function withRelapse({ stated, turn }: Scene, known: Figures): Figures | undefined {
  const last = known.phases.at(-1)
  const time = valuesIn(stated).find(isTimed)
  if (!time || last?.kind !== 'timed' || last.ending !== 'known' || valuesIn(stated).some(isShare)) return undefined
  return unlessRefused(() => {
    const written = readInstant(time.text, 'when', last.end, turn.clock)
    // After an end at 21:58, "10:15" is in the evening too.
    const from = last.end - written > HALF_DAY_MS - 3 * HOUR_MS ? written + HALF_DAY_MS : written
    const lastSign = isPresent(stated.replace('again', '')) ? turn.now : from
    const next: TimedPhase = { kind: 'timed', start: from, end: lastSign, ending: 'none', share: last.share }
    const figures = { phases: [...known.phases, next], failed: known.failed, counts: known.counts }
    checkTimes(figures, turn.now)
    return from > last.end ? figures : undefined
  })
}

/** When it began and ended, as far as people have said. */
function statedEdges({ phases }: Figures): { readonly start: Ms | undefined; readonly end: Ms | undefined } {
  const [first] = phases
  const last = phases.at(-1)
  return {
    start: first?.kind === 'timed' && !first.lacksStart ? first.start : undefined,
    end: last?.kind === 'timed' && last.ending === 'known' ? last.end : undefined,
  }
}

/**
 * The new start and end that a statement's times give. Trouble in the middle of an outage isn't its start,
 * so a time that isn't called the start or the end may only fill a missing one or widen the outage.
 */
function edgeValues({ stated, turn }: Scene, known: Figures): NewValues {
  const old = statedEdges(known)
  const { start, end } = edgesIn(stated)
  function newTime(side: 'start' | 'end', edge: Edge | undefined): string | undefined {
    const before = old[side]
    const at = edge && instantNear(edge.time.text, before ?? startOf(known), turn.clock)
    if (!edge || at === undefined) return undefined
    const isNamed = edge.isNamed || (surelyMeans(stated, side) && (side === 'end' || cuesOf(stated).onset))
    const widens = before === undefined || (side === 'end' ? at > before : at < before)
    return isNamed || widens || CORRECTS.test(stated) ? utcText(at) : undefined
  }
  // In "the last good order was at 16:42, and none since", good news is the start.
  if (old.start === undefined && !start && words(stated).includes('since') && words(stated).includes('last'))
    return { start: newTime('start', end) }
  return { start: newTime('start', start), end: newTime('end', end) }
}

/** Whether a clause has no other topic. It may name its source first, as in "Tom thinks it took 30 minutes". */
function isOnlyAboutOutage(clause: string): boolean {
  const reported = clause.trim().split(' ').slice(2).join(' ')
  return !hasOtherTopic(clause) || (OURS.exec(reported)?.index === 0 && !hasOtherTopic(reported))
}

/** A correction that's missed leaves a wrong figure, and a needless one only costs a press. */
const LIKELY = 0.6

/** The values in clauses that are about nothing else: "it took 30 minutes", but not "the rollback took 30 minutes". */
function plainValues({ stated, turn }: Scene): ReturnType<typeof valuesIn> {
  const text = withoutDenied(stated)
  if (!CORRECTS.test(text) && chanceOfMeaning(text, ['talk', 'cost', 'left', 'met']) > 0.5) return []
  const unnamed = blankOut(text, sloNamesIn(text, turn.slos))
  // One word beside a value is mostly a slip for "actually" or the like.
  const isTerse = words(withoutValues(text)).length <= 1
  const isOfOutage = isTerse || chanceOfMeaning(text, ['outage', 'start', 'end']) >= LIKELY
  const plain = phrasesIn(text).filter(({ from, to }) => isOfOutage || isOnlyAboutOutage(unnamed.slice(from, to)))
  return valuesIn(text).filter((value) => plain.some(({ from, to }) => from <= value.from && value.from < to))
}

/** Reads "10:00, not 10:05" and "36 minutes, not 34". The denied value says whether the start, the end or the length is corrected. */
function replacedValue({ stated, turn }: Scene, known: Figures): NewValues {
  const undenied = withoutDenied(stated)
  const [value, other] = valuesIn(undenied).filter(isTimed)
  const denied = valuesIn(stated).find(({ from, to }) => undenied.slice(from, to).trim() === '')
  if (!value || other || !denied) return {}
  // A denied number without a unit, as in "not 34", is in minutes.
  const seconds = denied.kind === 'length' ? denied.value : 60 * denied.value
  if (value.kind === 'length' && 1000 * seconds === lengthOf(sizeOf(known, turn.now))) return { length: value.text }
  // "6h50" looks like a length, but it's a time of day if the record has that time.
  const timeIn = (text: string) => valuesIn(`at ${text.replace(/(?<=\d)h(?=\d)/, ':')}`)[0]
  const time = timeIn(value.text)
  const oldTime = timeIn(denied.text)
  if (time?.kind !== 'time' || !oldTime) return {}
  const old = statedEdges(known)
  const at = instantNear(oldTime.text, startOf(known), turn.clock)
  if (at === undefined) return {}
  return { start: at === old.start ? time.text : undefined, end: at === old.end ? time.text : undefined }
}

/** The new length in "12 was a guess, logs say 17": of two bare numbers, the one that isn't the old length in minutes. */
function replacedMinutes({ stated, turn }: Scene, known: Figures): number | undefined {
  const [first, second, other] = valuesIn(stated)
  if (first?.kind !== 'number' || second?.kind !== 'number' || other) return undefined
  const old = lengthOf(sizeOf(known, turn.now)) / 60_000
  if (second.value === old) return first.value
  return first.value === old ? second.value : undefined
}

/** A corrected time is mostly this near to the old one. */
const NEAR_MS = 15 * 60_000

/** A needless question costs a press, and a missed correction leaves a wrong figure. */
const WORTH_ASKING = 0.3

/** A bare time answers the question for the edge that's missing, or else corrects the only one that's near. */
function edgeFor(time: string, { stated, turn }: Scene, known: Figures): NewValues {
  const old = statedEdges(known)
  if (surelyMeans(stated, 'detected', 'event', 'fix')) return {}
  if (old.start === undefined) return { start: time }
  if (old.end === undefined || surelyMeans(stated, 'end')) return { end: time }
  const at = instantNear(time, old.start, turn.clock)
  const mayCorrect = CORRECTS.test(stated) || chanceOfMeaning(stated, ['start', 'end']) >= WORTH_ASKING
  if (at === undefined || !mayCorrect) return {}
  const isStart = Math.abs(at - old.start) <= NEAR_MS
  const isEnd = Math.abs(at - old.end) <= NEAR_MS
  if (isStart === isEnd) return {}
  return isStart ? { start: time } : { end: time }
}

/** Reads a statement without a cue word, which needs to have just one range, length or time, such as "it took 30 minutes". */
function onlyValue(scene: Scene, known: Figures): NewValues {
  const { stated, report } = scene
  const plain = plainValues(scene)
  const candidates = tellsOfTrouble(stated) ? valuesIn(withoutDenied(stated)) : plain
  const ranges = candidates.filter(({ kind }) => kind === 'range')
  const [value, other] = ranges.length > 0 ? ranges : plain.filter(isTimed)
  if (!value || other || (value.kind === 'length' && value.value > (2 * DAY_MS) / 1000)) return {}
  if (value.kind === 'length') return mayBeOfEach(stated) ? {} : { length: value.text }
  if (value.kind === 'range') return { when: valuesIn(stated).some(namesDay) ? report.when : value.text }
  return edgeFor(value.text, scene, known)
}

/** The new start, end or length, by the first rule that finds one: "10 minutes earlier", "twice as long", "36, not 34" or "it ended at 9". */
function timeValues(scene: Scene, known: Figures): NewValues {
  const { stated, report } = scene
  const { endBy, startBy, factor } = report.change
  const old = statedEdges(known)
  if (startBy !== undefined && old.start !== undefined) return { start: utcText(old.start + startBy * 1000) }
  const length = lengthOf(sizeOf(known, scene.turn.now))
  if (factor && length > 0 && !hasTime(stated) && plainValues(scene).length === valuesIn(stated).length)
    return { length: `${(factor * length) / 1000}s` }
  const minutes = replacedMinutes(scene, known)
  if (minutes) return { length: `${minutes}m` }
  const replaced = replacedValue(scene, known)
  if (replaced.length ?? replaced.start ?? replaced.end) return replaced
  const edges = edgeValues(scene, known)
  if (edges.start ?? edges.end) return edges
  const isAboutOutage = plainValues(scene).length > 0 || CORRECTS.test(stated)
  if (endBy !== undefined && old.end !== undefined && isAboutOutage) return { end: utcText(old.end + endBy * 1000) }
  return onlyValue(scene, known)
}

/** The one new impact in a statement, as the option takes it, such as "30%". */
function impactValue({ stated, report }: Scene, known: Figures): string | undefined {
  if (hasSeveralImpacts(stated)) return undefined
  const old = known.phases.at(-1)?.share
  const { percent, of } = { ...deniedSuccess(stated), ...report.change }
  const impacts = valuesIn(withoutDenied(stated)).filter(isShare)
  const replacing = impacts.length > 1 && replacingImpact(stated, old ? statedPercent(old) : undefined)
  if (replacing) return printImpact({ percent: replacing })
  if (percent === undefined || impacts.length > 1) return unmarkedImpact(stated, known)
  const isClear = impacts.length === 1 || tellsOfTrouble(stated) || !hasOtherTopic(stated)
  return isClear ? printImpact({ percent, ...(of && { of }) }) : undefined
}

/** Whether the statement ends a running outage now, as "we're back" does. */
function endsNow({ stated, turn }: Scene, known: Figures): boolean {
  if (!isRunning(known, turn.now) || hasTime(stated) || cuesOf(stated).still || PAST.test(stated)) return false
  const isAllClear = (text: string): boolean => cuesOf(text).end >= END.works || chanceOfMeaning(text, ['end']) > 0.5
  const isPartial = valuesIn(stated).some((value) => isShare(value) && value.value > 0 && value.value < 1)
  return !isPartial && !UNSURE.test(stated) && !surelyMeans(stated, 'share') && isAllClear(stated)
}

/** The outage moved to the day that the statement gives, as in "it was yesterday, not today". Undefined if it gives none. */
function onOtherDay({ stated, typed, turn: { clock, now } }: Scene, known: Figures): Figures | undefined {
  const day = statedDay(stated, clock)
  if (!day || hasTime(stated) || isRunning(known, now) || day.equals(firstDayOf(known, clock))) return undefined
  // A release's day is mostly still to come.
  if ((DEPLOYS.test(typed) || PLANNED.test(stated)) && !PAST.test(stated) && !CORRECTS.test(stated)) return undefined
  const isMeant = !hasOtherTopic(withoutDenied(stated)) || (CORRECTS.test(stated) && isDayOfOutage(stated))
  return isMeant ? onDay(known, day, clock) : undefined
}

/** The phase at the outage's start that "the first 10 minutes it was everyone" gives an impact. */
function openingPhase({ stated }: Scene, known: Figures, share: string): NewValues {
  const seconds = valuesIn(stated).find(({ kind }) => kind === 'length')?.value ?? 0
  return { phase: `${utcText(startOf(known))} to ${utcText(startOf(known) + 1000 * seconds)}`, share }
}

const namesAnother = hasAnyOf('a second, another, too, also')

const tellsOfFurtherOutage = (stated: string): boolean =>
  cuesOf(stated).relapse || (namesAnother(stated) && !CORRECTS.test(stated))

/** Marks a last phase with an unknown end as still running, since whoever gives the impact of now says that it has gone on. */
const withLastPhaseRunning = (phases: readonly Phase[]): Phase[] =>
  phases.map((phase, at) =>
    phase.kind === 'timed' && phase.ending === 'unknown' && at === phases.length - 1
      ? { ...phase, ending: 'none' }
      : phase,
  )

/** Whether it gives a running outage's impact from now on. "Now it's at 70%" leaves the impact until now as it was. */
function isImpactOfNow({ stated, turn }: Scene, known: Figures): boolean {
  const isOfNow = words(stated).includes('now') && !hasTime(stated) && !CORRECTS.test(stated)
  const hasImpacts = known.phases.every((phase) => phase.share !== null)
  return isOfNow && hasImpacts && isRunning({ phases: withLastPhaseRunning(known.phases) }, turn.now)
}

/** The options of `/slo edit` that a statement amounts to. With an impact, a range may be a phase instead of the whole outage. */
function newValues(scene: Scene, known: Figures): NewValues {
  if (endsNow(scene, known)) return { end: utcText(scene.turn.now) }
  const share = impactValue(scene, known)
  const phaseIndex = share && phaseMeant(scene, known)
  if (typeof phaseIndex === 'number') return { phase: `${phaseIndex + 1}`, share }
  const times = timeValues(scene, known)
  // In "the 10% tail lasted until 03:57", the impact only names a phase.
  if (known.phases.length > 1 && !times.when && (times.start ?? times.end)) return times
  if (times.when && tellsOfFurtherOutage(scene.stated)) return { phase: times.when, share }
  const isCorrection = CORRECTS.test(scene.stated)
  // An impact that holds now starts a new phase, and leaves the time before it as it was.
  if (share && isImpactOfNow(scene, known)) return { phase: `since ${utcText(scene.turn.now)}`, share }
  if (share && times.length && known.phases[0]?.kind === 'timed' && words(scene.stated).includes('first'))
    return openingPhase(scene, known, share)
  const hasExactTimes = known.phases.every(isExact)
  // A range with an impact of its own is a part of a known outage, and doesn't replace it.
  if (times.when && share && hasExactTimes && !isCorrection) return { phase: times.when, share }
  return { ...times, share }
}

/** Whether it says that a part of the outage was planned, as in "2 hours of that were planned". */
export const plansPart = (stated: string): boolean =>
  clausesOf(stated).some((clause) => PLANNED.test(clause) && hasTime(clause))

/** The figures with the statement's impact, if it gives one that fits. */
function withImpact(scene: Scene, figures: Figures): Figures {
  const values = { share: impactValue(scene, figures) }
  const phases = unlessRefused(() => correctedPhases(figures.phases, values, sloCall('edit'), scene.turn.clock))
  return phases ? { ...figures, phases } : figures
}

/** The incident's figures as the statement corrects them. Undefined if it gives none, or none that can be. */
export function findCorrection(scene: Scene, known: Figures): Figures | undefined {
  const { stated, turn } = scene
  const { failed, counts } = known
  // The values in "2 hours of that were planned" are of the part that doesn't count.
  if (plansPart(stated)) return undefined
  const listed = phasesByClauses(scene, startOf(known))
  if (listed && arePossible({ phases: listed, counts }, turn.now)) return { phases: listed, failed, counts }
  const [first] = known.phases
  // An outage that only has a day has no length that a first time of day could keep.
  const day = first?.kind === 'untimed' && first.length === null && dateText(first.day, turn.clock.zone)
  const placed = day && phaseByEdges(scene, first.share, day)
  if (placed && placed.end <= turn.now)
    return splitByImpacts(scene, withImpact(scene, { phases: [placed], failed, counts }))
  if (isRelapse(stated)) return withRelapse(scene, known)
  const stepped = phasesByImpacts(scene, known)
  if (stepped) return { phases: stepped, failed, counts }
  if (hasSeveralImpacts(stated)) return undefined
  const phases = editedPhases(scene, known)
  return phases && arePossible({ phases, counts }, turn.now) ? { phases, failed, counts } : undefined
}

/** The phases on the statement's day and with its values, as `/slo edit` would leave them. Undefined if it has neither. */
function editedPhases(scene: Scene, known: Figures): readonly Phase[] | undefined {
  const moved = onOtherDay(scene, known)
  const values = newValues(scene, known)
  if (Object.values(values).every((value) => value === undefined)) return moved?.phases
  const before =
    values.phase && isImpactOfNow(scene, known) ? withLastPhaseRunning(known.phases) : (moved ?? known).phases
  return unlessRefused(() => correctedPhases(before, values, sloCall('edit'), scene.turn.clock))
}
