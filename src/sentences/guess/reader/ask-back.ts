// Asks about the values of a statement that the record doesn't show afterwards, with a button for each thing that they could mean.

import { type Choice, defined, sloCall } from '../../../core/call.ts'
import { caveat, compact, type Part, question, ranked } from '../../../core/reply.ts'
import { changeCall } from '../../../features/incidents/buttons.ts'
import { readPhaseList, timesIn } from '../../../features/incidents/corrected-phases.ts'
import { namesPhase } from '../../../features/incidents/phrases.ts'
import { differenceText, figuresText, incidentName, phaseText } from '../../../features/record/describe.ts'
import { shownRefOf } from '../../../features/record/refs.ts'
import { isExact, isOpen, startOf } from '../../../features/record/size.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { capitalized, cut, listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import type { Figures, Incident, Phase } from '../../../store/record.ts'
import { todayOf, weekdayText } from '../../../values/day.ts'
import { foreignWords, hasOtherTopic } from '../../../values/outage/vocabulary.ts'
import { HOUR_MS } from '../../../values/time.ts'
import { cuesOf, START } from '../../../values/timeline/cues.ts'
import type { Clock, ScannedValue } from '../../../values/types.ts'
import { isShare, valuesIn } from '../../../values/values.ts'
import { chanceOfMeaning, surelyMeans } from '../../meanings/review.ts'
import { CORRECTS, OUTAGE, PAST, WHAT_IF } from '../../trouble/cues.ts'
import { clausesOf } from '../../trouble/edges.ts'
import { incidentMeant, type Scene } from '../../trouble/scene.ts'
import { isNear, percentOf, statedPercent, wholeImpact } from '../../trouble/stated-impact.ts'
import { tellsOfTrouble } from '../../trouble/trouble.ts'
import { instantsOf, statedTimes, unplacedValues } from '../../trouble/unplaced.ts'
import { isTimeOfDay } from '../statement.ts'
import { allReadings, type Reading } from './readings.ts'

const LONGEST_LABEL = 75
const MOST_READINGS = 2
/** A pasted log has hundreds of times, and each would be tried on the outage for two buttons. */
const MOST_VALUES = 20

const OF_FIGURES = ['outage', 'start', 'end', 'share'] as const
const OF_OTHER_THINGS = ['event', 'detected', 'cause', 'fix', 'action'] as const

/** A needless question costs a line, and a missed correction leaves a wrong figure. */
const WORTH_ASKING = 0.15

const isOfFigures = (text: string): boolean => chanceOfMeaning(text, OF_FIGURES) > 0.5
const isOfOtherThings = (text: string): boolean => chanceOfMeaning(text, OF_OTHER_THINGS) > 0.5

/** An event this soon after the end may have been a part of the outage. */
const SOON_MS = HOUR_MS

/** Whether a time may correct an outage's: that has none yet, the time tells of trouble before its start, or is just after its end. */
function mayCorrectTimes(time: ScannedValue, stated: string, figures: Figures, clock: Clock): boolean {
  const [start, ...later] = statedTimes(figures)
  const [at] = instantsOf(time, startOf(figures), clock)
  if (start === undefined || at === undefined) return figures.phases.every(({ kind }) => kind === 'untimed')
  if (at < start) return cuesOf(stated).start >= START.symptom
  const end = figures.phases.some(isOpen) ? undefined : later.at(-1)
  return end !== undefined && at > end && at - end <= SOON_MS && !cuesOf(stated).closes
}

const compares = hasAnyOf('earlier, later, longer, shorter')

const isOfPast = (stated: string): boolean =>
  PAST.test(stated) || tellsOfTrouble(stated) || words(stated).some((word) => word.endsWith('ed'))

/** Whether the words around a value may be about the outage's own figures, and not about an event, a cause or an action. */
function mayBeOfOutage(value: ScannedValue, stated: string): boolean {
  const clause = clausesOf(stated).find((each) => valuesIn(each).some(({ text }) => text === value.text)) ?? stated
  // "Kim looks into it on Monday" means the next one.
  if ((value.kind === 'day' || value.kind === 'period') && hasOtherTopic(clause) && !isOfPast(stated)) return false
  if (isOfOtherThings(stated)) return false
  if (isOfOtherThings(clause)) return valuesIn(stated).length === 1 && isOfFigures(stated)
  return [clause, stated].some((text) => chanceOfMeaning(text, OF_FIGURES) >= WORTH_ASKING)
}

/** Whether a value's kind and size speak for the outage, although the words around it don't. */
function fitsOutage(value: ScannedValue, stated: string, figures: Figures, clock: Clock): boolean {
  if (value.kind === 'time') return mayCorrectTimes(value, stated, figures, clock)
  if (value.kind === 'day') return isOfPast(stated) && foreignWords(stated).length <= 2
  if (value.kind === 'length') return compares(stated) && !surelyMeans(stated, 'event', 'fix')
  if (isOfOtherThings(stated)) return false
  if (value.kind === 'number') return true
  const impacts = figures.phases.map(({ share }) => (share ? statedPercent(share) : 0))
  return isShare(value) && impacts.some((impact) => isNear(impact, percentOf(value)))
}

/** The values that may be the outage's but aren't in these figures: the 14:50 of "it ended at 14:50" if the record says 14:40. */
export function doubtedValues(
  stated: string,
  all: readonly Figures[],
  { turn: { clock } }: Pick<Scene, 'turn'>,
): ScannedValue[] {
  const values = unplacedValues(stated, all, clock)
  const figures = all.at(-1)
  if (!figures || CORRECTS.test(stated) || !hasOtherTopic(stated)) return values
  return values.filter((value) => mayBeOfOutage(value, stated) || fitsOutage(value, stated, figures, clock))
}

/** The phase that a reading adds or changes, to name on its button. All the phases wouldn't fit there, or show where the new one lies. */
function phaseSetBy({ values: { phase, share }, figures }: Reading, clock: Clock): Phase | undefined {
  if (phase === undefined) return undefined
  return namesPhase(phase) ? figures.phases[Number(phase) - 1] : readPhaseList(phase, share, clock)[0]
}

/** The text of a reading's button, such as "It was on Monday". */
function labelOf(reading: Reading, known: Figures, clock: Clock): string {
  const { day, figures, values } = reading
  if (day) return `It was on ${weekdayText(day, todayOf(clock))}`
  // On a measured SLO, an outage without times gets its burn's along with an impact, so the label promises none.
  if (known.phases[0]?.kind === 'untimed' && !values.phase && timesIn(values) === '') return `It hit ${values.share}`
  if (values.phases) return 'It was working then'
  const phase = phaseSetBy(reading, clock)
  if (phase) return cut(`Phase ${phaseText(phase, clock)}`, LONGEST_LABEL)
  return cut(capitalized(differenceText(known, figures, clock)), LONGEST_LABEL)
}

/** Up to two buttons that edit the incident, for what the unused values may mean. Without `incident`, it's about to be saved. */
export function readingChoices(stated: string, known: Figures, scene: Scene, incident?: Incident): Choice[] {
  const { turn } = scene
  const values = doubtedValues(stated, [known], scene).slice(0, MOST_VALUES)
  const statement = { stated, values, whole: wholeImpact(stated, known) }
  return allReadings(statement, known, turn.clock)
    .slice(0, MOST_READINGS)
    .map((reading) => ({
      label: labelOf(reading, known, turn.clock),
      call: sloCall('edit', defined({ ...reading.values, incident: incident && shownRefOf(incident) })),
    }))
}

const valuesText = (values: readonly ScannedValue[]): string =>
  listText(values.slice(0, 3).map(({ text }) => quoted(text))) || 'that'

const buttonRow = (choices: readonly Choice[], { turn }: Scene): Part =>
  ranked('answer', ...choices.map(({ label, call }) => turn.context.button(label, call)))

export const namesAnother = hasAnyOf('again, another, a second')

/** Whether a statement may change an outage by words alone, as "the share was double that" and "we had another outage" do. */
export function mayChangeInWords(stated: string): boolean {
  if (OUTAGE.test(stated) && namesAnother(stated) && !WHAT_IF.test(stated)) return true
  const values = valuesIn(stated)
  if (values.some(({ kind }) => kind !== 'number' && kind !== 'times')) return false
  const mayBeFigure = values.length > 0 || chanceOfMeaning(stated, OF_FIGURES) >= WORTH_ASKING
  if (mayBeFigure && CORRECTS.test(stated)) return !surelyMeans(stated, 'cause', 'fix', 'action')
  return surelyMeans(stated, 'start', 'share')
}

/** How far the statement's nearest time of day lies from one of the incident's. */
function distanceOf(stated: string, incident: Incident, clock: Clock): number {
  const instants = valuesIn(stated)
    .filter(isTimeOfDay)
    .flatMap((value) => instantsOf(value, startOf(incident), clock))
  return Math.min(...instants.flatMap((at) => statedTimes(incident).map((known) => Math.abs(at - known))))
}

/** The thread's incident that a statement is about: the one that it points at, or else the latest of those nearest to its times. */
function likeliestIncident(stated: string, scene: Scene): Incident | undefined {
  const distance = (each: Incident): number => distanceOf(stated, each, scene.turn.clock)
  const least = Math.min(...scene.incidents.map(distance))
  return incidentMeant(scene) ?? scene.incidents.findLast((each) => distance(each) === least)
}

/** Asks "Should “14:50” change #12?" with buttons, for a statement that has changed no figure but may have meant to. Empty otherwise. */
export function askWhetherItChanges(stated: string, scene: Scene): Part[] {
  const { turn } = scene
  const incident = likeliestIncident(stated, scene)
  if (!incident) return []
  const values = doubtedValues(stated, [incident], scene)
  if (values.length === 0 && !mayChangeInWords(stated)) return []
  const choices = [
    ...readingChoices(stated, incident, scene, incident),
    { label: 'Change', call: changeCall(incident) },
  ]
  const name = incidentName(incident, turn)
  const ask = `Should ${valuesText(values)} change ${name}? So far I have: ${figuresText(incident, turn.clock)}.`
  return compact([question(ask), buttonRow(choices, scene)])
}

/** Says "That's without “20%”." for values that the figures lack, with "Is it right?" if there's one outage with exact figures. */
function leftOutPart(values: readonly ScannedValue[], [figures, other]: readonly Figures[]): Part | undefined {
  const without = `That's without ${valuesText(values)}.`
  if (other) return caveat(without)
  if (figures?.phases.every(isExact)) return question(`${without} Is it right?`)
  return caveat(values.some(({ kind }) => kind === 'day' || kind === 'period') && without)
}

/**
 * Names the statement's values that the figures read from it don't use. `all` has the figures of each outage, or those before and
 * after a correction. If a value is missing, the confirmation asks already.
 */
export function askWhatIsLeftOut(all: readonly Figures[], scene: Scene): Part[] {
  const values = doubtedValues(scene.stated, all, scene)
  if (all.length === 0 || values.length === 0) return []
  return compact([leftOutPart(values, all)])
}
