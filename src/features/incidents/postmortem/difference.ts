// Words what a postmortem says of its outage: where each value came from, which are open, and where it differs from the record.

import { sloCall } from '../../../core/call.ts'
import { type Button, compact, type Maybe, type Part, question, ranked } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, unlessRefused } from '../../../lib/refusal.ts'
import type { Figures, Impact, Incident, Phase, TimedPhase } from '../../../store/record.ts'
import { readImpact } from '../../../values/outage/options.ts'
import type { Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName, serviceOf } from '../../record/describe.ts'
import { endOf, impactOf, LEEWAY_MS } from '../../record/phases.ts'
import { shownRefOf } from '../../record/refs.ts'
import { isExact, isOpen } from '../../record/size.ts'
import { changeCall } from '../buttons.ts'
import { otherTimes } from './other-times.ts'
import type { StatedOutage, StatedValue } from './stated.ts'

const MOST_QUOTES = 3
const LONGEST_QUOTE = 120

/** Quotes the first few sentences and counts the others, as in "“It was down” and 2 more lines". */
function quotesText(sentences: readonly string[], most = MOST_QUOTES): string {
  // A timeline's line may come both with its time and without.
  const earliest = sentences.slice(0, 4 * most)
  const hasTimedTwin = (sentence: string): boolean => earliest.some((other) => other.endsWith(` ${sentence}`))
  const distinct = sentences.filter((sentence) => !hasTimedTwin(sentence))
  const quotes = distinct.slice(0, most).map((sentence) => quoted(sentence.replace(/\.$/, ''), LONGEST_QUOTE))
  const more = distinct.length > most && plural(distinct.length - most, 'more line')
  return listText(compact([...quotes, more]))
}

/** A sentence for each value that it states, and one for the dates and times that I didn't count. */
export function sourceTexts({ name, when, share, aside }: StatedOutage): string[] {
  const hasOneSource = name.value && share.value && name.quotes[0] === share.quotes[0]
  const ofOthers = hasOneSource
    ? [`The SLO and the impact come from ${quotesText(name.quotes)}.`]
    : [
        name.value && `The SLO comes from ${quotesText(name.quotes)}.`,
        share.value && `The impact comes from ${quotesText(share.quotes)}.`,
      ]
  return compact([
    when.value && `The times come from ${quotesText(when.quotes, 2 * MOST_QUOTES)}.`,
    ...ofOthers,
    aside.length > 0 && `I didn't count ${quotesText(aside, 2)}.`,
  ])
}

/** The question for a value that the postmortem leaves open, with what it does say. Undefined if it states the value. */
function openText(question: string, { value, quotes }: StatedValue): string | undefined {
  if (value !== undefined) return undefined
  return quotes.length > 0 ? `${question} It says ${quotesText(quotes)}.` : question
}

/** A question for each value that it leaves open. */
export const openTexts = ({ name, when, share }: StatedOutage): string[] =>
  compact([
    openText('Which SLO did it hit?', name),
    openText('When exactly was it down?', when),
    openText('What share of users did it hit?', share),
  ])

interface Difference {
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

/** The times at which it went down or came back, in order. A time at which one phase ends and the next begins is neither. */
function startsAndEnds(phases: readonly TimedPhase[]): number[] {
  const edges = phases.flatMap((phase) => [phase.start, endOf(phase)]).sort((a, b) => a - b)
  return edges.filter((at) => edges.indexOf(at) === edges.lastIndexOf(at))
}

function haveSameTimes(stated: readonly TimedPhase[], known: readonly Phase[]): boolean {
  const statedEdges = startsAndEnds(stated)
  const knownEdges = startsAndEnds(known.filter(isTimed))
  return (
    statedEdges.length === knownEdges.length &&
    statedEdges.every((at, nth) => Math.abs(at - (knownEdges[nth] ?? 0)) < LEEWAY_MS)
  )
}

/**
 * The postmortem's impact, if none of the incident's phases has it. The mere word "outage" in a title is enough to offer 100%
 * for a new incident, but doesn't count here.
 */
function differingImpact({ share, hasImpacts }: StatedOutage, { phases }: Incident, turn: Turn): Impact | undefined {
  const { value } = share
  const stated = value && hasImpacts ? unlessRefused(() => impactOf(readImpact(value, turn.clock))) : undefined
  return phases.some((phase) => phase.share?.value === stated?.value) ? undefined : stated
}

const formButton = (incident: Incident, { context }: Turn): Button | undefined =>
  context.button(`Change #${incident.number}…`, changeCall(incident))

/** The postmortem's times and impact, each only if it differs from the record. */
interface Differing {
  readonly phases: readonly TimedPhase[] | undefined
  readonly share: Impact | undefined
}

/**
 * Words how the postmortem's times or impact differ from an incident's, with a **Yes** that changes just those. With several
 * phases that would be a guess, so it offers the form.
 */
function statedDifference(stated: StatedOutage, incident: Incident, differs: Differing, turn: Turn): Difference {
  const share = differs.share ?? (incident.phases[0] as Phase).share
  const phases = (differs.phases ?? incident.phases).map((phase) => ({ ...phase, share }))
  const figures: Figures = { phases, failed: null, counts: incident.counts }
  const quotes = quotesText(
    compact([differs.phases && stated.when.quotes, differs.share && stated.share.quotes]).flat(),
  )
  const hasOnePhase = incident.phases.length === 1 && phases.length === 1
  const values = { when: differs.phases && stated.when.value, share: differs.share && stated.share.value }
  const edit = sloCall('edit', { incident: shownRefOf(incident), ...values })
  const says = hasOnePhase ? `${figuresText(figures, turn.clock)} (${quotes})` : quotes
  return {
    words: `The postmortem says ${says}, but ${incidentName(incident, turn)} has ${figuresText(incident, turn.clock)}.`,
    question: `Should I change #${incident.number}?`,
    button: hasOnePhase ? turn.context.button('Yes', edit) : formButton(incident, turn),
  }
}

/** For a postmortem whose times can't be read for sure: its sentences with a time that the incidents don't bear out. */
function disputingSentences(
  stated: StatedOutage,
  incidents: readonly Incident[],
  { clock }: Turn,
): readonly string[] {
  const known = incidents.flatMap(({ phases }) => phases)
  if (known.some(isOpen) || !known.every(isTimed) || !known.every(isExact)) return []
  const phases = known.toSorted((a, b) => a.start - b.start)
  return otherTimes(stated.sentences, { phases, clock: { ...clock, zone: stated.zone } }).disputing
}

/** Compares a postmortem with all the incidents that it's about. Undefined if they agree. */
export function findDifference(stated: StatedOutage, all: readonly Incident[], turn: Turn): Difference | undefined {
  const named = all.filter((each) => serviceOf(each, turn) === stated.name.value)
  const meant = named.length > 0 ? named : all
  const [incident] = meant
  if (!incident) return undefined
  const times = stated.when.value === undefined ? undefined : stated.times?.phases
  const disputing = times ? [] : disputingSentences(stated, all, turn)
  if (disputing.length > 0)
    return {
      words: `The postmortem says ${quotesText(disputing)}, which doesn't match ${incidentName(incident, turn)} (${figuresText(incident, turn.clock)}).`,
      question: `Should I change #${incident.number}?`,
      button: formButton(incident, turn),
    }
  const phasesOfEach = meant.map(({ phases }) => phases)
  // A postmortem may give the times of all its incidents together, or those of just one.
  const timesAgree = times && [phasesOfEach.flat(), ...phasesOfEach].some((known) => haveSameTimes(times, known))
  const impactAgrees = meant.some((each) => !differingImpact(stated, each, turn))
  const phases = timesAgree ? undefined : times
  const share = impactAgrees ? undefined : differingImpact(stated, incident, turn)
  if (!phases && !share) return undefined
  const difference = statedDifference(stated, incident, { phases, share }, turn)
  // With several incidents it's unclear which one to correct, so the button opens the form.
  return meant.length === 1 ? difference : { ...difference, button: formButton(incident, turn) }
}
