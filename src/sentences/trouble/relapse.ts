// Reads "then it fell over again at 10:15" as a further phase of the thread's incident. It moves no edge of the ones before.

import { readInstant } from '../../features/incidents/options.ts'
import { checkTimes } from '../../features/record/phases.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import type { Figures, TimedPhase } from '../../store/record.ts'
import { HOUR_MS } from '../../values/time.ts'
import { cuesOf } from '../../values/timeline/cues.ts'
import { isShare, isTimed, valuesIn } from '../../values/values.ts'
import { surelyMeans } from '../meanings/review.ts'
import type { Scene } from './scene.ts'
import { isPresent } from './trouble.ts'

const HALF_DAY_MS = 12 * HOUR_MS

/** One with a range of its own is a whole outage, and needs none of this. */
export function isRelapse(stated: string): boolean {
  const times = valuesIn(stated).filter(isTimed)
  if (times.length !== 1 || times[0]?.kind !== 'time') return false
  const { comesBack } = cuesOf(stated)
  // "It's down again since 16:00" also reads as a start.
  if (comesBack && isPresent(stated.replace('again', ''))) return surelyMeans(stated, 'outage', 'start')
  return (comesBack || words(stated).includes('back')) && surelyMeans(stated, 'outage')
}

/** Undefined unless it lies after a known end. It keeps the last impact, so a statement with another is left to the form. */
export function withRelapse({ stated, turn }: Scene, known: Figures): Figures | undefined {
  const last = known.phases.at(-1)
  const time = valuesIn(stated).find(isTimed)
  if (!time || last?.kind !== 'timed' || last.ending !== 'known' || valuesIn(stated).some(isShare)) return undefined
  return unlessRefused(() => {
    const read = readInstant(time.text, 'when', last.end, turn.clock)
    // After an end at 21:58, "10:15" is in the evening too.
    const from = last.end - read > HALF_DAY_MS - 3 * HOUR_MS ? read + HALF_DAY_MS : read
    const lastSign = isPresent(stated.replace('again', '')) ? turn.now : from
    const next: TimedPhase = { kind: 'timed', start: from, end: lastSign, ending: 'none', share: last.share }
    const figures = { phases: [...known.phases, next], failed: known.failed, counts: known.counts }
    checkTimes(figures, turn.now)
    return from > last.end ? figures : undefined
  })
}
