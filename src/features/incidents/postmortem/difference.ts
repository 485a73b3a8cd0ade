// Compares what a postmortem says of its outage with the record, and offers the change.

import { type Call, sloCall } from '../../../core/call.ts'
import { type Button, compact, type Maybe, type Part, question, ranked } from '../../../core/reply.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import type { Figures, Impact, Incident, Phase, TimedPhase } from '../../../store/record.ts'
import { readImpact } from '../../../values/outage/options.ts'
import type { Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName, serviceOf } from '../../record/describe.ts'
import { endOf, impactOf, LEEWAY_MS } from '../../record/phases.ts'
import { shownRefOf } from '../../record/refs.ts'
import { isExact, isOpen } from '../../record/size.ts'
import { changeCall } from '../buttons.ts'
import { otherTimes } from './other-times.ts'
import { quotesText } from './sources.ts'
import type { StatedOutage } from './stated.ts'

export interface Difference {
  /** What each says. */
  readonly words: string
  readonly question: string
  readonly button: Button | undefined
}

export const differenceParts = ({ words, question: asked, button }: Difference): Maybe<Part>[] => [
  question(`${words} ${asked}`),
  ranked('answer', button),
]

const isTimed = (phase: Phase): phase is TimedPhase => phase.kind === 'timed'

/** When it was down, without the cuts at which only its impact changed. */
function edgesOf(phases: readonly TimedPhase[]): number[] {
  const edges = phases.flatMap((phase) => [phase.start, endOf(phase)]).sort((a, b) => a - b)
  return edges.filter((at) => edges.indexOf(at) === edges.lastIndexOf(at))
}

function haveSameTimes(stated: readonly TimedPhase[], known: readonly Phase[]): boolean {
  const ours = edgesOf(stated)
  const theirs = edgesOf(known.filter(isTimed))
  return ours.length === theirs.length && ours.every((at, nth) => Math.abs(at - (theirs[nth] ?? 0)) < LEEWAY_MS)
}

/** A title's "outage" is enough to offer 100% for a new incident, but it doesn't dispute an impact that people have given. */
function otherImpact({ share, hasImpacts }: StatedOutage, { phases }: Incident, turn: Turn): Impact | undefined {
  const { value } = share
  const stated = value && hasImpacts ? unlessRefused(() => impactOf(readImpact(value, turn.clock))) : undefined
  return phases.some((phase) => phase.share?.value === stated?.value) ? undefined : stated
}

/** The call that changes only what differs. Undefined if that takes a form, since an impact or a phase would be a guess. */
function editCall(stated: StatedOutage, incident: Incident, differs: Differing): Call | undefined {
  const isSimple = incident.phases.length === 1 && (!differs.phases || differs.phases.length === 1)
  const values = { when: differs.phases && stated.when.value, share: differs.share && stated.share.value }
  return isSimple ? sloCall('edit', { incident: shownRefOf(incident), ...values }) : undefined
}

interface Differing {
  readonly phases: readonly TimedPhase[] | undefined
  readonly share: Impact | undefined
}

function statedDifference(stated: StatedOutage, incident: Incident, differs: Differing, turn: Turn): Difference {
  const share = differs.share ?? (incident.phases[0] as Phase).share
  const phases = (differs.phases ?? incident.phases).map((phase) => ({ ...phase, share }))
  const figures: Figures = { phases, failed: null, counts: incident.counts }
  const quotes = compact([differs.phases && stated.when.quotes, differs.share && stated.share.quotes]).flat()
  const call = editCall(stated, incident, differs)
  const says = call ? `${figuresText(figures, turn.clock)} (${quotesText(quotes)})` : quotesText(quotes)
  return {
    words: `The postmortem says ${says}, but ${incidentName(incident, turn)} has ${figuresText(incident, turn.clock)}.`,
    question: `Should I change #${incident.number}?`,
    button: call ? turn.context.button('Yes', call) : formButton(incident, turn),
  }
}

const formButton = (incident: Incident, { context }: Turn): Button | undefined =>
  context.button(`Change #${incident.number}…`, changeCall(incident))

/** Its times can't be read for sure, so this only looks for values that the record doesn't bear out. */
function unusedDifference(
  stated: StatedOutage,
  all: readonly Incident[],
  incident: Incident,
  turn: Turn,
): Difference | undefined {
  const known = all.flatMap(({ phases }) => phases)
  if (known.some(isOpen) || !known.every(isTimed) || !known.every(isExact)) return undefined
  const phases = known.toSorted((a, b) => a.start - b.start)
  const clock = { ...turn.clock, zone: stated.zone }
  const { disputing } = otherTimes(stated.sentences, { phases, clock })
  if (disputing.length === 0) return undefined
  return {
    words: `The postmortem says ${quotesText(disputing)}, which doesn't match ${incidentName(incident, turn)} (${figuresText(incident, turn.clock)}).`,
    question: `Should I change #${incident.number}?`,
    button: formButton(incident, turn),
  }
}

/**
 * Undefined if the postmortem agrees with the record.
 * @param all the incidents that it's about
 */
export function findDifference(stated: StatedOutage, all: readonly Incident[], turn: Turn): Difference | undefined {
  const named = all.filter((each) => serviceOf(each, turn) === stated.name.value)
  const meant = named.length > 0 ? named : all
  const [incident] = meant
  if (!incident) return undefined
  const times = stated.when.value === undefined ? undefined : stated.times?.phases
  const unsure = times ? undefined : unusedDifference(stated, all, incident, turn)
  if (unsure) return unsure
  const candidates = [meant.flatMap(({ phases }) => phases), ...meant.map(({ phases }) => phases)]
  const phases = times && candidates.some((known) => haveSameTimes(times, known)) ? undefined : times
  const share = meant.every((each) => otherImpact(stated, each, turn)) ? otherImpact(stated, incident, turn) : undefined
  if (!phases && !share) return undefined
  const difference = statedDifference(stated, incident, { phases, share }, turn)
  return meant.length === 1 ? difference : { ...difference, button: formButton(incident, turn) }
}
