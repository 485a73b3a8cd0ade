// How a button points to an incident, and to the figures that it had when the button was made.

import { digestOf } from '../../core/buttons.ts'
import type { Figures, Incident, Phase } from '../../store/record.ts'

export const BY_ID = 'id:'

/** An alert that is repeated is still the trouble that a button was made for. */
const withoutRepeats = (phase: Phase): Phase =>
  phase.kind === 'timed' && phase.ending === 'none' && phase.firingUntil ? { ...phase, end: 0, firingUntil: 0 } : phase

/** A button carries it, so that it settles no trouble which came later, and no outage that has grown. */
export const figuresDigest = ({ phases, failed }: Figures): string =>
  digestOf([phases.map(withoutRepeats), ...(failed === null ? [] : [failed])])

/** The value of `incident` for a button that may make it cheaper. It remembers the figures, since it may be pressed days later. */
export const shownRefOf = (incident: Incident): string => `${BY_ID}${incident.id}:${figuresDigest(incident)}`

export const idIn = (ref: string): string => ref.split(':')[1] ?? ''

/** Whether a value of `incident` comes from a button that wasn't made for the figures that the incident has now. */
export const isOutdated = (given: string | undefined, incident: Incident): boolean =>
  given?.startsWith(`${BY_ID}${incident.id}`) === true && given !== shownRefOf(incident)
