// Reads what a statement says of an outage's parts: "10% for 20 minutes, then everybody", "the first part was 15%".

import { type ImpactFrom, steppedPhases } from '../../features/incidents/paste/phases.ts'
import { endingAt, impactOf, timedPhase } from '../../features/record/phases.ts'
import { isOpen, startOf } from '../../features/record/size.ts'
import { words } from '../../lib/search/words.ts'
import type { Figures, Phase, TimedPhase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { EVERYBODY } from '../../values/outage/impact.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import type { ScannedValue } from '../../values/types.ts'
import { hasTime, isShare, isTimed, valuesIn, withoutDenied } from '../../values/values.ts'
import { CORRECTS } from './cues.ts'
import { clausesOf, instantNear } from './edges.ts'
import type { Scene } from './scene.ts'
import { hitsEverybody, percentOf, saysDown, statedPercent } from './stated-impact.ts'
import { instantsOf } from './unplaced.ts'

interface Part {
  readonly percent: number
  /** A time of day or a length. */
  readonly extent: ScannedValue | undefined
  /** Its time of day is its start, and not its end. */
  readonly isFrom: boolean
}

const WHOLLY = wordSet('full fully total totally complete completely entirely hard')
const OUT = wordSet('down out outage offline')
const BEFORE_EXTENT = wordSet('for until till from')

/** "Fully down" and a bare "full for 12", but not "the disk was full for an hour". */
function saysFull(text: string): boolean {
  const tokens = words(text).filter((word) => word !== 'then')
  const [first = '', second] = tokens
  if (WHOLLY.has(first) && (second === undefined || BEFORE_EXTENT.has(second))) return true
  return tokens.some((word, at) => OUT.has(word) && WHOLLY.has(tokens[at - 1] ?? ''))
}

const saysAll = (text: string): boolean =>
  saysFull(text) || EVERYBODY.test(text) || saysDown(text) || hitsEverybody(text)

const isDenied = (text: string): boolean => words(text).some((word) => word === 'not' || /n'?t$/.test(word))

/** Whether it gives different impacts for different times, so that none of them is the whole outage's. */
export function hasSeveralImpacts(stated: string): boolean {
  const undenied = withoutDenied(stated)
  const steps = undenied.split(' then ')
  const hasSteps = steps.length > 1
  if (!hasSteps && (!hasTime(undenied) || CORRECTS.test(stated))) return false
  // Beside an impact, a plain "down" only says that something failed.
  const isAll = hasSteps ? saysAll : saysFull
  const percents = (hasSteps ? steps : clausesOf(undenied)).flatMap((text) => {
    const impacts = valuesIn(text).filter(isShare).map(percentOf)
    return impacts.length === 0 && isAll(text) && !isDenied(text) ? 100 : impacts
  })
  return new Set(percents.filter((percent) => percent > 0)).size > 1
}

/** The impact and the one time or length of a clause, such as "10% for 20 minutes". Undefined if it has no impact, or further values. */
function partOf(text: string, values: readonly ScannedValue[] = valuesIn(text)): Part | undefined {
  const [impact, second] = values.filter(isShare)
  const [extent, other] = values.filter((value) => !isShare(value))
  if (second || other || !(impact || saysAll(text))) return undefined
  const before = words(text.slice(0, extent?.to))
  const isFrom = extent?.kind === 'time' && ['from', 'since', 'at', 'after'].some((word) => before.includes(word))
  return { percent: impact ? percentOf(impact) : 100, extent, isFrom }
}

/** When a part that begins at `from` ends. In "for 20 minutes, then for 12", the bare number is minutes too. */
function endOfPart({ extent, isFrom }: Part, from: Ms, scene: Scene): Ms | undefined {
  if (extent?.kind === 'time') return isFrom ? undefined : instantNear(extent.text, from, scene.turn.clock)
  if (extent?.kind === 'length') return from + 1000 * extent.value
  const hasMinutes = valuesIn(scene.stated).some(({ kind, value }) => kind === 'length' && value < 3600)
  return extent?.kind === 'number' && hasMinutes ? from + 60_000 * extent.value : undefined
}

/** Reads the first of several parts. In "from 13:00, 10% for 20 minutes", the time is the known start, and the length is the part's. */
function openingPart(text: string, known: Figures, scene: Scene): Part | undefined {
  const isStart = (value: ScannedValue): boolean =>
    value.kind === 'time' && instantNear(value.text, startOf(known), scene.turn.clock) === startOf(known)
  const others = valuesIn(text).filter((value) => !isStart(value) && value.kind !== 'day')
  return partOf(text) ?? (others.some(({ kind }) => kind === 'length') ? partOf(text, others) : undefined)
}

/** Splits a known outage into phases by "100% until 03:27, then 10%". Undefined unless each part has an impact and a clear start. */
export function phasesByImpacts(scene: Scene, known: Figures): readonly Phase[] | undefined {
  const parts = withoutDenied(scene.stated)
    .split(' then ')
    .map((text, at) => (at === 0 ? openingPart(text, known, scene) : partOf(text)))
  const [whole, other] = known.phases
  // Only an outage that has one phase and a known start can be split.
  if (parts.length < 2 || whole?.kind !== 'timed' || other || whole.lacksStart) return undefined
  const steps: ImpactFrom[] = []
  let end: Ms | undefined = startOf(known)
  for (const part of parts) {
    const at: Ms | undefined =
      part?.extent && part.isFrom ? instantNear(part.extent.text, startOf(known), scene.turn.clock) : end
    // The first part has to begin with the outage, or the time before it would have no impact.
    if (!part || at === undefined || (steps.length === 0 && at !== end)) return undefined
    steps.push({ at, percent: part.percent })
    end = endOfPart(part, at, scene)
  }
  // If the last part names no end, the outage keeps its own.
  if (end === undefined) return steppedPhases([whole], steps)
  return end > scene.turn.now ? undefined : steppedPhases([endingAt(whole, end)], steps)
}

/** The phases of "fully down 06:00-06:10, then 25% until 06:50". Undefined unless each timed clause has an impact, and the first a range. */
export function phasesByClauses({ stated, turn: { clock, now } }: Scene, near: Ms): TimedPhase[] | undefined {
  const phases: TimedPhase[] = []
  for (const clause of clausesOf(withoutDenied(stated)).filter(hasTime)) {
    const values = valuesIn(clause).filter((value) => isShare(value) || isTimed(value))
    const part = partOf(clause, values)
    const lastEnd = phases.at(-1)?.end
    if (!part?.extent || part.extent.kind === 'length' || part.isFrom) return undefined
    const times = instantsOf(part.extent, lastEnd ?? near, clock)
    // A single time is the part's end, and it starts where the last one ended.
    const [from, to] = times.length === 1 ? [lastEnd, ...times] : times
    if (from === undefined || to === undefined || to <= from || from < (lastEnd ?? from)) return undefined
    phases.push(timedPhase(from, to, impactOf({ percent: part.percent }), now))
  }
  return phases.length > 1 ? phases : undefined
}

/** An outage with several impacts gets phases. Failing that, its impact is open, and so is an end that may be only a part's. */
export function splitByImpacts(scene: Scene, figures: Figures): Figures {
  const { stated } = scene
  const [whole, other] = figures.phases
  if (!whole || other || !hasSeveralImpacts(stated)) return figures
  const stepped = phasesByImpacts(scene, figures)
  if (stepped) return { ...figures, phases: stepped }
  const [, ...later] = stated.split(' then ')
  const goesFurther = later.some((text) => valuesIn(text).some((value) => !isShare(value)))
  const phase: Phase = { ...whole, share: null }
  if (!goesFurther || isOpen(phase)) return { ...figures, phases: [phase] }
  const endless: Phase = phase.kind === 'timed' ? { ...phase, ending: 'unknown' } : { ...phase, length: null }
  return { ...figures, phases: [endless] }
}

/** The index of the one phase that an impact is for: by the impact that it denies, by the phase's start, or by its place. */
export function phaseMeant(scene: Scene, known: Figures): number | undefined {
  const { stated } = scene
  const { phases } = known
  const undenied = withoutDenied(stated)
  // `withoutDenied` blanks out the 50% of "10%, not 50%", so the denied impact is the one whose place is empty now.
  const denied = valuesIn(stated).find(
    (value) => isShare(value) && undenied.slice(value.from, value.to).trim() === '',
  )
  const part = partOf(undenied)
  if (phases.length < 2 || !part || (part.extent && !part.isFrom)) return undefined
  const from = part.extent && instantNear(part.extent.text, startOf(known), scene.turn.clock)
  const tokens = words(undenied)
  const isMeant = (phase: Phase, at: number): boolean => {
    if (part.extent) return phase.kind === 'timed' && phase.start === from
    if (denied) return phase.share !== null && statedPercent(phase.share) === percentOf(denied)
    return tokens.includes(['first', 'second', 'third'][at] ?? '')
  }
  const [index, other] = phases.flatMap((phase, at) => (isMeant(phase, at) ? at : []))
  return other === undefined ? index : undefined
}
