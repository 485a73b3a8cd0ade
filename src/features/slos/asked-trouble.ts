// Asks whether some trouble was an outage. Only its thread remembers the question, and gets it in place of a yes to deploying.

import { type Call, type Choice, sloCall, withArguments } from '../../core/call.ts'
import { compact, type Part, question, ranked } from '../../core/reply.ts'
import type { AskedTrouble, Thread } from '../../core/thread.ts'
import { cut } from '../../lib/format/text.ts'
import type { Figures, Incident } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { areOfOneTeam, rivalsFor } from '../../values/slo-names.ts'
import { DAY_MS } from '../../values/time.ts'
import type { Turn } from '../record/confirmation.ts'
import { figuresText, phaseImpactText } from '../record/describe.ts'
import { failingPhase, figuresOnly } from '../record/phases.ts'
import { sloOf } from '../record/reader.ts'
import { BY_ID, idIn, shownRefOf } from '../record/refs.ts'
import { EVERYTHING, isOpen, lacksLength, mayOverlap, spellOf } from '../record/size.ts'
import { rivalsText, usualSlos } from './choose.ts'
import type { Verdict } from './verdict.ts'

const LONGEST_LABEL = 75
const MOST_RIVALS = 2

export const failingNow = (now: Ms): Figures => ({ phases: [failingPhase(now, now)], failed: null, counts: 'yes' })

/** The call behind the question's yes. */
export function troubleCall({ slos, service, figures, severity }: Omit<AskedTrouble, 'askedAt'>): Call {
  const named = { slos: slos.join() || undefined, service: service ?? undefined }
  return sloCall('answer-trouble', { failing: 'yes', ...named, figures: JSON.stringify(figures), severity })
}

/** What a thread remembers when it asks whether an incident was worse than the record has it. */
export const mayBeWorse = (incident: Incident, askedAt: Ms): AskedTrouble => ({
  slos: compact([incident.slo]),
  service: incident.service,
  figures: figuresOnly(incident),
  incident: { ref: shownRefOf(incident), number: incident.number },
  askedAt,
})

/** The label of the button that confirms an outage, such as "It's failing now", or "Yes" with its figures. */
function yesLabel(figures: Figures, { clock }: Turn): string {
  const [first] = figures.phases
  if (first?.kind === 'timed' && first.lacksStart && isOpen(first)) {
    const isPartial = first.share !== null && first.share.value !== EVERYTHING
    return isPartial ? `It's failing now, ${phaseImpactText(first.share)}` : "It's failing now"
  }
  if (lacksLength(figures) && !figures.phases.some(isOpen)) return 'Yes'
  return `Yes, ${figuresText(figures, clock).replace(', impact unknown', '')}`
}

interface Question {
  readonly words: string
  readonly choices: Choice[]
}

/** A choice for each SLO that a service's name may mean. If they're too many, the last choice asks which. */
function rivalChoices(service: string, rivals: readonly SloRow[], call: Call): Choice[] {
  const choices = rivals.map(({ name }) => ({ label: name, call: withArguments(call, { name }) }))
  if (rivals.length <= MOST_RIVALS) return choices
  const label = areOfOneTeam(rivals) ? 'Another SLO…' : 'Another team…'
  return [...choices.slice(0, MOST_RIVALS - 1), { label, call: withArguments(call, { name: service }) }]
}

function worseQuestion(
  { ref, number }: NonNullable<AskedTrouble['incident']>,
  figures: Figures,
  turn: Turn,
): Question {
  const words = `Was #${number} worse than ${figuresText(figures, turn.clock)}?`
  const call = sloCall('log-form', { incident: `${BY_ID}${idIn(ref)}` })
  return { words, choices: [{ label: `Change #${number}`, call }] }
}

/** Asks "Is checkout failing right now?" or "Did checkout have an outage?", or which SLO it was if a service has several. */
function outageQuestion(trouble: AskedTrouble, turn: Turn): Question {
  const { service, figures } = trouble
  const call = troubleCall(trouble)
  const isNow = figures.phases.some(isOpen)
  const rivals = trouble.slos.length > 0 ? [] : rivalsFor(service, turn.slos)
  if (service && rivals.length > 0) {
    const words = `${rivalsText(service, rivals)} Which one ${isNow ? 'is failing' : 'had an outage'}?`
    return { words, choices: rivalChoices(service, rivals, call) }
  }
  const names = compact(trouble.slos.map((slo) => sloOf({ slo }, turn)?.name))
  const subject = names.join(' and ') || service || 'something'
  const isFailing = `${names.length > 1 ? 'Are' : 'Is'} ${subject} failing right now?`
  const yes = { label: yesLabel(figures, turn), call }
  if (!isNow) return { words: `Did ${subject} have an outage?`, choices: [yes] }
  // That doesn't say when it ended, so the review asks for it.
  const phases = figures.phases.map((phase) => (isOpen(phase) ? { ...phase, ending: 'unknown' as const } : phase))
  const over = { label: "It's over", call: troubleCall({ ...trouble, figures: { ...figures, phases } }) }
  return { words: isFailing, choices: [yes, over] }
}

export function troubleQuestion(trouble: AskedTrouble, turn: Turn): (Part | undefined)[] {
  const { incident, figures } = trouble
  const { words, choices } = incident ? worseQuestion(incident, figures, turn) : outageQuestion(trouble, turn)
  const nothing = { label: 'It was nothing', call: sloCall('answer-trouble', { failing: 'no' }) }
  const row = [...choices, nothing].map(({ label, call }) => turn.context.button(cut(label, LONGEST_LABEL), call))
  return [question(`${words} I won't count it unless somebody says so.`), ranked('answer', ...row)]
}

/** The trouble that the thread has asked about, if that was less than a day ago. */
const openQuestion = ({ askedTrouble }: Thread, now: Ms): AskedTrouble | undefined =>
  askedTrouble && now - askedTrouble.askedAt < DAY_MS ? askedTrouble : undefined

/** The thread's open question, if a yes to it would add an outage. */
export const openTrouble = (thread: Thread, now: Ms): AskedTrouble | undefined =>
  thread.askedTrouble?.incident ? undefined : openQuestion(thread, now)

/** Whether an incident is the trouble that was asked about. Whoever has put it on the record since has answered, whichever way they did it. */
export function isAnsweredBy({ figures, askedAt }: AskedTrouble, incident: Incident): boolean {
  const isFull = incident.phases.every((phase) => spellOf(phase).share === EVERYTHING)
  const hasGoneOn = isFull && (incident.endsAt ?? Infinity) > askedAt
  return mayOverlap(incident, figures) && (incident.toldAt > askedAt || hasGoneOn)
}

/** The thread's unanswered question on an outage of this SLO, if the verdict is a yes despite it. An override that was made since settles it. */
export function troubleAgainst({ answer, budget, override }: Verdict, turn: Turn): AskedTrouble | undefined {
  const trouble = openQuestion(turn.context.thread, turn.now)
  if (!trouble || answer !== 'yes' || (override && override.since >= trouble.askedAt)) return undefined
  const { slos, service } = trouble
  const unplaced = service === null ? usualSlos(turn.slos, turn.viewer.place) : rivalsFor(service, turn.slos)
  const meant = slos.length > 0 ? slos : unplaced.map(({ id }) => id)
  const isAnswered = trouble.incident
    ? budget.incidents.every((each) => shownRefOf(each) !== trouble.incident?.ref)
    : budget.incidents.some((each) => isAnsweredBy(trouble, each))
  return meant.includes(budget.slo.id) && !isAnswered ? trouble : undefined
}
