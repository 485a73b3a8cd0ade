// Reads more figures for trouble that the thread has been asked about, while nobody has answered.

import type { Trouble } from '../../../features/incidents/findings/finding.ts'
import { isOpen } from '../../../features/record/size.ts'
import { openTrouble } from '../../../features/slos/asked-trouble.ts'
import { findCorrection } from '../../trouble/correction.ts'
import type { Scene } from '../../trouble/scene.ts'

/** The same trouble with all that has been told of it, to ask about again. A whole report stands by itself. */
export function troubleWithMore(scene: Scene): Trouble[] {
  const { turn, incidents, named } = scene
  const asked = openTrouble(turn.context.thread, turn.now)
  if (!asked || incidents.length > 0 || named.length > 0 || scene.asked !== '' || scene.stated === '') return []
  const phases = asked.figures.phases.map((phase) =>
    phase.kind === 'timed' && isOpen(phase) ? { ...phase, end: turn.now } : phase,
  )
  const figures = findCorrection(scene, { ...asked.figures, phases })
  if (!figures) return []
  const slos = asked.slos.length > 0 ? asked.slos : [null]
  const details = asked.severity ? { severity: asked.severity } : {}
  return slos.map((slo) => ({
    kind: 'trouble',
    on: { slo, service: asked.service, objective: null },
    figures,
    details,
  }))
}
