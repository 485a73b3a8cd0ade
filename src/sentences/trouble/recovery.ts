// Reads an all-clear outside a review, such as "[OK] wallet probe recovered after 50 minutes". What recovers has been failing.

import type { Finding } from '../../features/incidents/findings/finding.ts'
import { endingAt, timedPhase } from '../../features/record/phases.ts'
import { incidentsOn } from '../../features/record/reader.ts'
import { startOf } from '../../features/record/size.ts'
import { words } from '../../lib/search/words.ts'
import type { Incident } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { stateOfAlert } from '../../values/alert.ts'
import { RECOVERED } from '../../values/outage/timeline-words.ts'
import { DAY_MS } from '../../values/time.ts'
import { isTimed, valuesIn } from '../../values/values.ts'
import { findCorrection } from './correction.ts'
import { edgesIn } from './edges.ts'
import { failingOn } from './running.ts'
import type { Scene } from './scene.ts'

/** An alert and a person's report of the same outage lie about this far apart. */
const PROMPT_MS = 10 * 60_000

/** The length in "recovered after 50 minutes", if that's the statement's only time. */
export function lengthBeforeRecovery(stated: string): Ms | undefined {
  const [length, other] = valuesIn(stated).filter((value) => isTimed(value) || value.kind === 'day')
  if (length?.kind !== 'length' || other) return undefined
  const before = stated.slice(0, length.from)
  const isOver = RECOVERED.test(before) || stateOfAlert(before) === 'resolved'
  return isOver && words(before).slice(-2).includes('after') ? 1000 * length.value : undefined
}

function endingNow(incident: Incident, now: Ms): Finding[] {
  const last = incident.phases.at(-1)
  if (last?.kind !== 'timed') return []
  const phases = incident.phases.with(-1, endingAt(last, now))
  return [{ kind: 'figures', incident, figures: { ...incident, phases }, isBacked: true }]
}

const lacksEnd = ({ phases, counts }: Incident): boolean => {
  const last = phases.at(-1)
  return counts === 'yes' && last?.kind === 'timed' && last.ending !== 'known'
}

/** "Checkout came back yesterday at 18:05" is about the last outage that has no end. */
async function findEnd(scene: Scene, slo: SloRow): Promise<Finding[]> {
  const { stated, turn, mayStandFor } = scene
  const { start, end } = edgesIn(stated)
  if (start || !end?.isNamed || turn.context.asker.forwarded !== undefined) return []
  const recent = await incidentsOn(turn, [slo], turn.now - 2 * DAY_MS, turn.now)
  const incident = recent.findLast((each) => lacksEnd(each) && mayStandFor(each))
  const figures = incident && findCorrection(scene, incident)
  return incident && figures ? [{ kind: 'figures', incident, figures, isBacked: true }] : []
}

/** Asks whether it was an outage, or whether it ends the one that is failing. */
export async function findRecovery(scene: Scene): Promise<Finding[]> {
  const { stated, named, review, turn } = scene
  const length = lengthBeforeRecovery(stated)
  const [slo, other] = named
  if (review || !slo || other) return []
  if (length === undefined) return findEnd(scene, slo)
  const from = turn.now - length
  const known = (await failingOn([slo], scene)).at(-1)
  if (known) return endingNow(known, turn.now)
  const recent = await incidentsOn(turn, [slo], turn.now - PROMPT_MS, turn.now)
  if (recent.some((each) => each.counts === 'yes' && startOf(each) <= from + PROMPT_MS)) return []
  const phases = [timedPhase(from, turn.now, null, turn.now)]
  const on = { slo: slo.id, service: null, objective: null }
  return [{ kind: 'trouble', on, figures: { phases, failed: null, counts: 'yes' } }]
}
