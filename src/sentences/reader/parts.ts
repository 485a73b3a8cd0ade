// Reads what a statement says of an outage's parts: "10% for 20 minutes, then everybody", "the first part was 15%".

import type { ScannedValue } from '../../core/read/values.ts'
import { unlessRefused } from '../../core/refusal.ts'
import { readInstant } from '../../incidents/instants.ts'
import { type ShareFrom, steppedPhases } from '../../incidents/paste/shares.ts'
import { exactly } from '../../record/phases.ts'
import { startOf } from '../../record/size.ts'
import type { Figures, Phase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { EVERYBODY } from '../../values/outage/share.ts'
import { words } from '../../values/scan/words.ts'
import { isShare, valuesIn, withoutDenied } from '../../values/values.ts'
import type { Scene } from './scene.ts'
import { percentOf, saysDown, statedPercent } from './told-share.ts'
import { hitsEverybody } from './unmarked-share.ts'

interface Part {
  readonly percent: number
  /** A time of day or a length. */
  readonly extent: ScannedValue | undefined
  /** Its time of day is its start, and not its end. */
  readonly isFrom: boolean
}

function partOf(text: string): Part | undefined {
  const values = valuesIn(text)
  const [share, second] = values.filter(isShare)
  const [extent, other] = values.filter((value) => !isShare(value))
  const isAll = EVERYBODY.test(text) || saysDown(text) || hitsEverybody(text)
  if (second || other || !(share || isAll)) return undefined
  const before = words(text.slice(0, extent?.to))
  const isFrom = extent?.kind === 'time' && ['from', 'since', 'at', 'after'].some((word) => before.includes(word))
  return { percent: share ? percentOf(share) : 100, extent, isFrom }
}

const readTime = ({ text }: ScannedValue, near: Ms, { turn }: Scene): Ms | undefined =>
  unlessRefused(() => readInstant(text, 'when', near, turn.clock))

/** In "for 20 minutes, then for 12", the bare number is minutes too. */
function endOfPart({ extent, isFrom }: Part, from: Ms, scene: Scene): Ms | undefined {
  if (extent?.kind === 'time') return isFrom ? undefined : readTime(extent, from, scene)
  if (extent?.kind === 'length') return from + 1000 * extent.value
  const hasMinutes = valuesIn(scene.stated).some(({ kind, value }) => kind === 'length' && value < 3600)
  return extent?.kind === 'number' && hasMinutes ? from + 60_000 * extent.value : undefined
}

/** Such as "100% until 03:27, then 10%". Undefined unless every part has a share, and a start that follows from the words. */
export function phasesByShares(scene: Scene, known: Figures): readonly Phase[] | undefined {
  const parts = withoutDenied(scene.stated).split(' then ').map(partOf)
  const [whole, other] = known.phases
  if (parts.length < 2 || whole?.kind !== 'timed' || other || !whole.start.isStated) return undefined
  const steps: ShareFrom[] = []
  let end: Ms | undefined = startOf(known)
  for (const part of parts) {
    const at: Ms | undefined = part?.extent && part.isFrom ? readTime(part.extent, startOf(known), scene) : end
    if (!part || at === undefined || (steps.length === 0 && at !== end)) return undefined
    steps.push({ at, percent: part.percent })
    end = endOfPart(part, at, scene)
  }
  if (end === undefined) return steppedPhases([whole], steps)
  return end > scene.turn.now ? undefined : steppedPhases([{ ...whole, end: exactly(end), isRunning: false }], steps)
}

/** The index of the one phase that a share is for: by the share that it denies, by the phase's start, or by its place. */
export function phaseMeant(scene: Scene, known: Figures): number | undefined {
  const { stated } = scene
  const { phases } = known
  const kept = withoutDenied(stated)
  const denied = valuesIn(stated).find((value) => isShare(value) && kept.slice(value.from, value.to).trim() === '')
  const part = partOf(kept)
  if (phases.length < 2 || !part || (part.extent && !part.isFrom)) return undefined
  const from = part.extent && readTime(part.extent, startOf(known), scene)
  const said = words(kept)
  const isMeant = (phase: Phase, at: number): boolean => {
    if (part.extent) return phase.kind === 'timed' && phase.start.high === from
    if (denied) return phase.share.isStated && statedPercent(phase.share) === percentOf(denied)
    return said.includes(['first', 'second', 'third'][at] ?? '')
  }
  const [index, other] = phases.flatMap((phase, at) => (isMeant(phase, at) ? at : []))
  return other === undefined ? index : undefined
}
