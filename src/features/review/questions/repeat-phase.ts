// A what-if in which one phase of an incident happens again. At its own times a repeat would overlap the real phase and add nothing, so
// it becomes a further outage that only has a length and a share.

import { type Call, withArguments } from '../../../declarations/call.ts'
import { drop } from '../../../declarations/question.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import type { Clock } from '../../../declarations/values.ts'
import type { Incident } from '../../../store/slos.ts'
import { readOutages } from '../../../values/outage/options.ts'
import { printOutages } from '../../../values/outage/print.ts'
import { namesPhase } from '../../../values/review/words.ts'
import { changed, incidentOf, outageOf } from '../../slo/incident-time.ts'
import { haveSamePhases, phasesBetween, phasesOf } from '../../slo/phases.ts'
import { changeOf, phaseEdits, phaseIndex } from '../editing/incident-edits.ts'
import type { ReviewedIncident } from '../record/review.ts'
import type { Found, Imagined } from './imagine.ts'

/** As the option `another` takes them. */
function lengthsAndShares(phases: readonly Incident[], clock: Clock): string {
  const outages = phases.map((phase) => outageOf(phase, clock))
  return printOutages(outages.map(({ seconds, percent, of }) => drop({ seconds, percent, of })))
}

/** The phases with that number or those times. Times without a share have the share that they really had. */
function phasesNamed(phase: string, incident: ReviewedIncident, clock: Clock, call: Call): readonly Incident[] {
  const all = phasesOf(incident)
  if (namesPhase(phase)) return all.filter((_, at) => at === phaseIndex(phase, incident))
  const stretches = phaseEdits({ phase }, incident, clock, call).flatMap((edit) =>
    edit.op === 'add-phase' ? edit.phase : [],
  )
  return stretches.flatMap((stretch) => {
    const real = phasesBetween(all, stretch.startsAt, stretch.endsAt ?? Number.POSITIVE_INFINITY)
    const phases = stretch.share === '1/1' && real.length > 0 ? real : [stretch]
    return phases.map((each) => ({ ...incident, ...each, phases: null }))
  })
}

/** A further outage with the very times of a real phase is that phase once more. */
function withoutRealTimes(another: string, incidents: readonly Incident[], clock: Clock): string {
  const further = readOutages(another, clock).map((outage) => incidentOf(outage, clock))
  const real = incidents.flatMap(phasesOf)
  const isRepeat = ({ clocked, startsAt, endsAt }: Incident): boolean =>
    clocked === 1 && real.some((phase) => phase.startsAt === startsAt && phase.endsAt === endsAt)
  return further.every(isRepeat) ? lengthsAndShares(further, clock) : another
}

/** The options with a repeated phase as a further outage. A length or a share beside the phase is that of the repeat. */
export function withRepeatedPhase(args: Imagined, { review, incident }: Found, call: Call): Imagined {
  const { phase, times, on, another, length, share } = args
  const { clock } = review
  if (another) return on ? args : { ...args, another: withoutRealTimes(another, review.incidents, clock) }
  const repeats = times === undefined ? Number(on !== undefined) : Number(times) - 1
  if (!incident || phase === undefined || phase === 'all' || repeats < 1) return args
  const once = phasesNamed(phase, incident, clock, call).map((each) =>
    changed(each, changeOf({ length, share }, each, clock), clock),
  )
  const used = { phase: undefined, times: undefined, length: undefined, share: undefined }
  return { ...args, ...used, another: lengthsAndShares(Array.from({ length: repeats }, () => once).flat(), clock) }
}

/** Throws a Refusal if a what-if only restates a phase, since its answer would be the real budget. */
export function askIfPhaseIsReal(
  args: Imagined,
  real: Incident | undefined,
  imagined: Incident | undefined,
  call: Call,
): void {
  const { phase, another, target, period, failed } = args
  const hasOnlyStretch =
    phase !== undefined && !namesPhase(phase) && (another ?? target ?? period ?? failed) === undefined
  if (!hasOnlyStretch || !real || !imagined || !haveSamePhases(real, imagined)) return
  const question = 'That phase is how it really went. Do you mean that it happens once more?'
  throw new Refusal('which', question, '/slo what-if phase=2 times=2').offering([
    { label: 'Once more', call: withArguments(call, { times: '2' }) },
  ])
}
