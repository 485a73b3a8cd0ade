// What the questions about an incident share: the SLO that they go by, perhaps with another target or window, and their JSON answer.

import { z } from 'zod'
import { type Maybe, type Reply, type Span, type Text, text } from '../../../core/reply.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Incident, Objective } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import { isoText } from '../../../values/time-text.ts'
import type { Turn } from '../../record/confirmation.ts'
import { threadReview } from '../../record/reader.ts'
import type { Budget } from '../../slos/budget.ts'
import { type BudgetJson, balanceFields, budgetAnswer, budgetJson, loggedJson } from '../../slos/budget-json.ts'
import { SET_EXAMPLE } from '../../slos/choose.ts'
import { loadBudget, periodFor } from '../../slos/load-budget.ts'
import { loadBudgetOf, objectiveOf } from '../budget.ts'

/** An SLO, saved or not, with the incidents on it that were asked about. */
export interface Subject {
  readonly slo: SloRow
  readonly incidents: readonly Incident[]
  /** It has `slo` in place of the saved one. */
  readonly turn: Turn
}

type Terms = Partial<Pick<Objective, 'target' | 'window'>>

/** An incident that only has a target is measured on a stand-in for an SLO, which has no id. */
export const isSaved = (slo: Pick<SloRow, 'id'>): boolean => slo.id !== ''

export async function threadHasIncident(turn: Turn): Promise<boolean> {
  const seen = await threadReview(turn)
  return seen !== undefined && seen.incidents.length > 0
}

export const noTarget = (): Refusal =>
  new Refusal('missing', "What's your SLO? For example 99.9.", SET_EXAMPLE, ['99.9', '99.95', '99.5'], 'target')

/** The subject as if its SLO had always had these terms, such as `{ target: '99.95' }`. Nothing is stored. */
export function withTerms({ slo: real, incidents, turn }: Subject, terms: Terms): Subject {
  const earlierTerms: object[] = JSON.parse(real.history)
  const history = JSON.stringify(earlierTerms.map((earlier) => ({ ...earlier, ...terms })))
  const slo = { ...real, ...terms, history }
  const { target, window, traffic } = slo
  return {
    slo,
    incidents: incidents.map((each) =>
      each.slo === null ? { ...each, objective: { target, window, traffic } } : each,
    ),
    turn: { ...turn, slos: turn.slos.map((each) => (each.id === slo.id ? slo : each)) },
  }
}

/** The subject for the incidents of one service. Undefined if they have no target, and none is given. */
export function subjectOf(
  incidents: readonly Incident[],
  target: string | undefined,
  turn: Turn,
): Subject | undefined {
  const [first] = incidents as [Incident]
  const objective = first.objective ?? (target ? { target, window: '30d', traffic: null } : null)
  const slo = objectiveOf({ ...first, objective }, turn)
  return slo && withTerms({ slo, incidents, turn }, target ? { target } : {})
}

/** Today's budget, or that of the period that is named. */
export async function loadBudgetFor(
  { slo, incidents: [first], turn }: Subject,
  periodName?: string,
): Promise<Budget> {
  const period = await periodFor(slo, periodName, turn)
  return (first && (await loadBudgetOf(first, turn, period))) ?? loadBudget(turn, slo, period)
}

/** Whether a budget's period has one of the incidents, or there are none. */
export const holdsSubject = (budget: Budget, { incidents }: Subject): boolean =>
  incidents.length === 0 || budget.incidents.some(({ id }) => incidents.some((each) => each.id === id))

/**
 * A budget as JSON. If an incident that was asked about is unconfirmed, the figures count it, and `without` has those that
 * don't. A window that doesn't end now also gets its `from` and `to`.
 */
export function subjectJson(budget: Budget, { incidents, turn }: Subject): BudgetJson {
  const { from, to } = budget.period
  const areAllLogged = incidents.every((each) => each.isLogged)
  const json = areAllLogged ? budgetJson(budget) : { ...budgetJson(budget, 'seen'), without: loggedJson(budget) }
  return to === turn.now ? json : { ...json, from: isoText(from), to: isoText(to) }
}

/** The incidents of each service. */
export const byService = (incidents: readonly Incident[]): Incident[][] => [
  ...Map.groupBy(incidents, ({ slo, service }) => slo ?? service).values(),
]

/** The words of a reply's first block, if that's a text. */
export const leadOf = ({ blocks: [lead] }: Reply): Text => (lead?.kind === 'text' ? lead.text : [])

export const measureAnswer = z.strictObject({
  type: z.literal('review-measure'),
  what: z.string(),
  seconds: z.number().optional(),
  availability: z.number().optional(),
  burnRate: z.number().optional(),
  met: z.boolean().optional(),
  hypothetical: z.literal(true).optional(),
  budget: balanceFields.optional(),
  without: budgetAnswer.shape.without,
  ...balanceFields.partial().shape,
})

export type Sentence = readonly Maybe<string | Span>[]

/** A reply of one text, with the figures for its JSON answer. */
export const measured = (fields: Omit<z.infer<typeof measureAnswer>, 'type'>, ...sentence: Sentence): Reply => ({
  blocks: [text(...sentence)],
  answer: Object.assign({ type: 'review-measure' as const }, fields),
})
