// The calls behind the record's buttons, and how one points to an incident and to the figures that it had when the button was made.

import { type Call, type Choice, sloCall, withArguments } from '../../core/call.ts'
import { digestOf, isAsShown, shownFor } from '../../core/shown.ts'
import type { BadNews, Change, Figures, Incident, Phase } from '../../store/record.ts'

export const BY_ID = 'id:'

/** A phase without the times that move each time its alert fires again, so that its buttons stay valid. */
function withoutRepeats(phase: Phase): Phase {
  const isFiring = phase.kind === 'timed' && phase.ending === 'none' && phase.firingUntil
  return isFiring ? { ...phase, end: 0, firingUntil: 0 } : phase
}

/** A digest of an outage's figures. A button carries it, so that it settles no outage that has grown since. */
export const figuresDigest = ({ phases, failed }: Figures): string =>
  digestOf([phases.map(withoutRepeats), ...(failed === null ? [] : [failed])])

/**
 * The value of `incident` for a button that may make it cheaper. It says which figures whoever presses it has seen. Other figures don't
 * stop that press, but saving/guard.ts then asks before it lowers them.
 */
export const shownRefOf = (incident: Incident): string => `${BY_ID}${incident.id}:${figuresDigest(incident)}`

/** A call for just this incident, whose subcommand checks with `hasShownFigures` that it's still as it was shown. */
export const forFigures = (incident: Incident, call: Call): Call =>
  shownFor([figuresDigest(incident)], withArguments(call, { incident: `${BY_ID}${incident.id}` }))

export const hasShownFigures = (incident: Incident, context: Pick<Call, 'digest'>): boolean =>
  isAsShown([figuresDigest(incident)], context)

/** The id in a value of `incident`: "id:abc:x1y2z3" gives "abc". */
export const idIn = (ref: string): string => ref.split(':')[1] ?? ''

/** Whether a value of `incident` comes from a button that wasn't made for the figures that the incident has now. */
export const isOutdated = (ref: string | undefined, incident: Incident): boolean =>
  ref?.startsWith(`${BY_ID}${incident.id}`) === true && ref !== shownRefOf(incident)

/** The call that gives an incident other figures. It asks again if the incident's own have changed since it was shown. */
export function updateCall(incident: Incident, { phases, failed, counts }: Figures): Call {
  // A late press mustn't bring back a plan or an exclusion that its question didn't mention.
  const figures = { phases, failed, ...(counts !== incident.counts && { counts }) }
  return forFigures(incident, sloCall('take-figures', { figures: JSON.stringify(figures) }))
}

export const dismissCall = ({ id }: BadNews): Call => sloCall('drop-news', { news: id })

export const undoCall = ({ id }: Pick<Change, 'id'>): Call => sloCall('undo', { change: id })

export const NO: Choice = { label: 'No', call: sloCall('approve', { answer: 'no' }) }

export const approvalChoices = (change: string): Choice[] => [
  { label: 'Approve', call: sloCall('approve', { change }) },
  { label: 'Decline', call: sloCall('approve', { change, answer: 'no' }) },
]
