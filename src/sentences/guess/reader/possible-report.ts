// Reads trouble that Nines only asks about: more figures for an open question, and what only the learned weights take for an outage.

import type { Finding, Trouble } from '../../../features/incidents/findings/finding.ts'
import { phaseOnDay } from '../../../features/incidents/interview/phases.ts'
import { figuresOf } from '../../../features/incidents/log/given.ts'
import { impactOf } from '../../../features/record/phases.ts'
import { isOpen } from '../../../features/record/size.ts'
import { openTrouble } from '../../../features/slos/asked-trouble.ts'
import { ownSlos } from '../../../features/slos/choose.ts'
import { Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { dayOf, todayOf } from '../../../values/day.ts'
import { hasTime, isShare, valuesIn } from '../../../values/values.ts'
import { chanceOfMeaning, surelyMeans } from '../../meanings/review.ts'
import { findCorrection } from '../../trouble/correction.ts'
import type { Scene } from '../../trouble/scene.ts'
import { affectedMeant, onlyDenies } from '../../trouble/trouble.ts'

/** Whether a statement's times or impact may be an outage's. An SLO's name with a range is enough, unless it's of something else. */
function mayBePartOfReport({ stated, named }: Scene): boolean {
  const values = valuesIn(stated)
  const isPlaced = values.some(({ kind }) => kind === 'day' || kind === 'time' || kind === 'range')
  if (!isPlaced && !values.some(isShare)) return false
  if (named.length > 0 && values.some(({ kind }) => kind === 'range'))
    return !surelyMeans(stated, 'event', 'fix', 'action', 'if', 'ledger')
  const leastChance = named.length > 0 && isPlaced ? 0.3 : 0.8
  return chanceOfMeaning(stated, ['outage', 'start', 'end', 'share']) >= leastChance
}

/** Whether a statement starts something new on a saved SLO: outside a review, with no question, and not after a sum or a budget. */
function isFreshStatement({ stated, asked, review, named, turn }: Scene): boolean {
  const { question, calculation, about } = turn.context.thread
  const mayGoOn = question || calculation || (about && !hasTime(stated))
  return !review && asked === '' && !mayGoOn && (named.length > 0 || ownSlos(turn).length > 0)
}

const NOT_COUNTED = "I've counted nothing for that. If the record has it, say “/slo remove” with its number."

/** Says that nothing was counted, for a denial such as "checkout wasn't down from 14:00 to 15:00". Undefined for any other statement. */
export const denialReply = (scene: Scene): Refusal | undefined =>
  isFreshStatement(scene) && onlyDenies(scene.stated) && hasTime(scene.stated)
    ? new Refusal('guess', NOT_COUNTED, '/slo incidents')
    : undefined

/** The trouble to ask about, for a statement such as "checkout, 14:00 to 14:20". It would otherwise become a sum, or get no reply. */
export function possibleTrouble(scene: Scene): Finding[] {
  const { stated, report, turn } = scene
  const { clock } = turn
  if (!isFreshStatement(scene) || denialReply(scene) || !mayBePartOfReport(scene)) return []
  const dayValue = valuesIn(stated).find(({ kind }) => kind === 'day')
  const day = (dayValue && unlessRefused(() => dayOf(dayValue.text, clock))) || todayOf(clock)
  if (Temporal.PlainDate.compare(day, todayOf(clock)) > 0) return []
  const { percent } = report.change
  const share = percent && percent <= 100 ? impactOf({ percent }) : null
  const reported = unlessRefused(() => figuresOf(report.outages, clock))?.[0]?.phases ?? [phaseOnDay(day, clock)]
  const figures = { phases: reported.map((phase) => ({ ...phase, share })), failed: null, counts: 'yes' } as const
  return affectedMeant(scene).map((on) => ({ kind: 'trouble', on, figures }))
}

/**
 * Adds a statement's figures, such as "since 14:00", to the trouble that Nines has just asked about, so that it can ask again. Empty
 * if the statement names an SLO, since that's a report of its own.
 */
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
