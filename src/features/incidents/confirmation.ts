// Words a change to incidents: what it was, what's left of each budget that it touched, and whether that closes the gate.

import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import { mayRead } from '../../core/access/rules.ts'
import { MOST_BUTTONS } from '../../core/replies/layout.ts'
import { type Answer, type Button, compact, type Reply, type Span, spans, text, withParts } from '../../core/reply.ts'
import type { Assumed } from '../../core/thread.ts'
import { mention } from '../../lib/format/mentions.ts'
import { plural } from '../../lib/format/numbers.ts'
import { capitalized, listText } from '../../lib/format/text.ts'
import { quoted } from '../../lib/refusal.ts'
import { WORKSPACE } from '../../store/audience.ts'
import { differingFields } from '../../store/incident-fields.ts'
import type { BadNews, Change, Edit, Incident, Phase } from '../../store/record.ts'
import { rivalsFor } from '../../values/slo-names.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { countsOn } from '../record/counts-on.ts'
import { figuresText, incidentFields, incidentJson, incidentName, serviceOf } from '../record/describe.ts'
import { findIncidents, type IncidentEdit, openReader, type Reader, seesIncident } from '../record/reader.ts'
import { changedFields } from '../record/rows.ts'
import { actOf } from '../record/saving/writes.ts'
import { isRunning, mayOverlap } from '../record/size.ts'
import { type Budget, computeBudget, mayTouch } from '../slos/budget.ts'
import { balanceFields, balanceJson, budgetJson } from '../slos/budget-json.ts'
import { balanceSpans } from '../slos/budget-text.ts'
import { promiseText } from '../slos/definition.ts'
import { EXAMPLE_POLICY, loadPolicies, quotedPolicy } from '../slos/policies.ts'
import { onlyHereText } from '../slos/standing.ts'
import { leavesEnough, stricter } from '../slos/verdict.ts'
import { loadBudgetOf } from './budget.ts'
import { heldTeamsCaveat, replyButtons, rivalQuestion, sameButton } from './buttons.ts'
import { loadCosts } from './cost.ts'
import { costText } from './cost-text.ts'
import { onlyFills } from './findings/finding.ts'
import { assumable } from './interview/phases.ts'
import { hasSameFigures } from './log/known.ts'
import { joinedPostmortemsText, stayingPostmortemText } from './postmortem/kept.ts'
import { repeatText } from './repeats.ts'

export const incidentAnswer = incidentFields.extend({
  type: z.literal('incident'),
  logged: z.enum(['new', 'changed', 'removed']),
  budget: balanceFields,
})

/** The answer to a report that no one budget sums up. */
export const timelineAnswer = z.strictObject({
  type: z.literal('timeline'),
  incidents: z.array(incidentFields.extend({ detected: z.string().optional() })),
  lines: z.array(z.looseObject({ kind: z.string(), text: z.string() })),
})

const MOST_DESCRIBED = 5

/** Such as "Severity: SEV1." for each of these fields that has changed. */
function detailSentences({ before, after }: IncidentEdit): string[] {
  const fields = differingFields(before ?? {}, after).map((name) =>
    after[name] ? `${capitalized(name)}: ${after[name]}.` : `It has no ${name} now.`,
  )
  // A mistyped value ends up in a typed line's note, so people have to see that.
  const showsNote = before ? before.note !== after.note : after.isLogged && after.note !== ''
  if (!showsNote) return fields
  return [...fields, after.note ? `Note: ${quoted(after.note, 300)}.` : 'It has no note now.']
}

/** Whether the new figures only give what nobody had said, or what Nines had assumed until somebody did. */
function fillsGap(before: Incident, after: Incident, { context, clock }: Reader): boolean {
  const assumed = context.thread.interview?.assumed ?? {}
  const old = assumable(before, clock)
  const stated = assumable(after, clock)
  const wasAssumed = (what: keyof Assumed): boolean => assumed[what] === old[what] && stated[what] !== old[what]
  if (onlyFills(before, after) && before.counts === after.counts) return true
  return (['day', 'half', 'share'] as const).some(wasAssumed)
}

/** Words an edit that ends, corrects, fills in or moves an incident. */
function editSentence(before: Incident, after: Incident, reader: Reader): string {
  const name = incidentName(after, reader)
  const figures = figuresText(after, reader.clock)
  const hasEnded = isRunning(before, reader.now) && !isRunning(after, reader.now)
  if (hasEnded && before.counts === after.counts) return `Ended ${name}: ${figures}.`
  const fields = changedFields(before, after)
  const hasNewFigures = fields.some((field) => ['phases', 'failed', 'counts'].includes(field))
  const replacesCount = before.failed !== null && before.failed !== after.failed
  // Filling in what was unknown is only an update. Replacing what somebody had stated is a correction.
  const isCorrection = hasNewFigures && (!fillsGap(before, after, reader) || replacesCount)
  const countsAgain = before.counts !== 'yes' && after.counts === 'yes' && fields.includes('phases')
  const oldFigures = figuresText(before, reader.clock)
  const oldService = serviceOf(before, reader)
  const verb = isCorrection ? 'Corrected' : 'Updated'
  return compact([
    hasNewFigures ? `${verb} ${name}: ${figures}.` : `Changed ${name}.`,
    isCorrection && oldFigures !== figures && `It was ${oldFigures}.`,
    countsAgain && `All of it counts again, because it now reaches beyond what was ${before.counts}.`,
    oldService && oldService !== serviceOf(after, reader) && `It was on ${oldService}.`,
  ]).join(' ')
}

const keepsPhases = ({ before, after }: IncidentEdit): boolean =>
  before !== null && !changedFields(before, after).includes('phases')

function actSentence(edit: IncidentEdit, { reason }: Change, reader: Reader): string {
  const { before, after } = edit
  const act = actOf(edit)
  const name = incidentName(after, reader)
  const figures = figuresText(after, reader.clock)
  const who = mention(reader.context.asker.person)
  if (act === 'log') return `Logged ${name}: ${figures}.`
  if (act === 'report') return `${capitalized(name)} is unconfirmed: ${figures}.`
  if (act === 'remove') return `Removed ${name}: ${figures}.`
  if (act === 'restore') return `Brought back ${name}: ${figures}.`
  if (act === 'exclude') {
    return `${who} has excluded ${name}${reason && ` (${reason})`}, so it costs no budget: ${figures}.`
  }
  if (act === 'include' && keepsPhases(edit)) return `${capitalized(name)} counts again: ${figures}.`
  return before ? editSentence(before, after, reader) : ''
}

/** Sentences for what a balance alone doesn't show, such as "It overlaps #2, so that time counts once." */
function remarksOn(incident: Incident, budget: Budget): string[] {
  if (incident.isRemoved || incident.counts !== 'yes') return []
  const isTimed = ({ phases }: Incident): boolean => phases.every(({ kind }) => kind === 'timed')
  const others = budget.incidents.filter((each) => each.id !== incident.id && each.counts === 'yes' && isTimed(each))
  const overlapping = isTimed(incident) ? others.find((each) => mayOverlap(each, incident)) : undefined
  const eventsAddUp = budget.traffic && (incident.failed ?? overlapping?.failed ?? null) !== null
  return compact([
    overlapping &&
      `It overlaps #${overlapping.number}, ${eventsAddUp ? 'and their failed events add up' : 'so that time counts once'}.`,
    !mayTouch(incident, budget.period, budget.now) && 'It was before this window.',
    budget.traffic &&
      incident.failed === null &&
      `I estimated it from the traffic. If you have its count, type /slo edit ${incident.number} failed=…`,
  ])
}

/** A space and what Prometheus says an incident cost, since its own figures don't tell that. Empty for an SLO that isn't measured. */
async function measuredCostText(incident: Incident, { measured }: Budget, reader: Reader): Promise<string> {
  if (!measured || incident.isRemoved || incident.counts !== 'yes') return ''
  const costs = await loadCosts([incident], reader)
  return costs.map((cost) => ` ${costText({ ...cost, isBalanceExact: false })}`).join('')
}

/** What a change did to one SLO or service. */
interface SloChange {
  readonly edits: readonly IncidentEdit[]
  readonly budget: Budget | undefined
  readonly showsBudget: boolean
}

/** Loads the budget that one SLO's edits touch. A new outage always shows it, and a mere correction only if the verdict changes. */
async function loadSloChange(edits: readonly IncidentEdit[], reader: Reader): Promise<SloChange> {
  const budget = await loadBudgetOf((edits[0] as IncidentEdit).after, reader)
  const areCorrections = edits.every(
    (edit) =>
      actOf(edit) === 'edit' &&
      edit.before?.slo === edit.after.slo &&
      isDeepStrictEqual(edit.before.objective, edit.after.objective),
  )
  const showsBudget = !areCorrections || (budget !== undefined && (await turnsVerdict(edits, budget, reader)))
  return { edits, budget, showsBudget }
}

/** Says what a change did to one SLO's incidents, such as "Logged #3: 14:02-14:49. Severity: SEV1." or "Joined #4 with #3, …". */
export function headlineOf(edits: readonly IncidentEdit[], change: Change, reader: Reader): string {
  const joined = change.purpose === 'join' ? edits.filter(({ after }) => after.isRemoved) : []
  const kept = edits.find(({ after }) => !after.isRemoved)?.after
  if (joined.length > 0 && kept) {
    const numbers = listText(joined.map(({ after }) => `#${after.number}`))
    return `Joined ${numbers} with ${incidentName(kept, reader)}, which is now ${figuresText(kept, reader.clock)}.`
  }
  const described = edits
    .slice(0, MOST_DESCRIBED)
    .flatMap((edit) => [
      actSentence(edit, change, reader),
      edit.before?.isLogged && !edit.after.isLogged && "It's unconfirmed again.",
      ...(edit.after.isRemoved ? [] : detailSentences(edit)),
    ])
  return compact([
    ...described,
    edits.length > MOST_DESCRIBED && `And ${plural(edits.length - MOST_DESCRIBED, 'more incident')}.`,
  ]).join(' ')
}

/** One SLO's paragraph of a confirmation: what has changed, what's left of the budget, and whether that closes the gate. */
async function paragraphOf(sloChange: SloChange, change: Change, reader: Reader): Promise<readonly Span[]> {
  const { budget } = sloChange
  const last = sloChange.edits.at(-1) as IncidentEdit
  const headline = headlineOf(sloChange.edits, change, reader)
  if (!sloChange.showsBudget) return spans(headline)
  const lacksTarget = !last.after.isRemoved && rivalsFor(last.after.service, reader.slos).length === 0
  if (!budget) return spans(headline, lacksTarget && " I have no target for it, so I can't say what it cost.")
  const remarks = remarksOn(last.after, budget).map((remark) => ` ${remark}`)
  const cost = await measuredCostText(last.after, budget, reader)
  const gate = await closedGateText(sloChange.edits, budget, reader)
  return spans(`${headline}${cost}\n`, ...balanceSpans(budget), ...remarks, gate)
}

/** The JSON for a review's remaining incidents: their budget if they share one, and otherwise their list. */
async function reviewAnswer(incident: Incident, budget: Budget | undefined, reader: Reader): Promise<Answer> {
  const remaining = await findIncidents(reader, { review: incident.review })
  const services = new Set(remaining.map((each) => serviceOf(each, reader)))
  const isOnOtherService = services.size === 1 && !services.has(serviceOf(incident, reader))
  const shared = isOnOtherService ? await loadBudgetOf(remaining[0] as Incident, reader) : budget
  if (services.size <= 1 && shared && !shared.problem) return budgetJson(shared, 'seen')
  const incidents = remaining.map((each) => incidentJson(each, serviceOf(each, reader), reader.now))
  return { type: 'timeline', incidents, lines: [] } as Answer
}

/** The JSON that programs get for a change. It's about the last incident that stays, or else the last of all. */
async function answerFor(change: Change, { edits, budget }: SloChange, reader: Reader): Promise<Answer> {
  const lastKept = change.isUndo ? undefined : edits.findLast(({ after }) => !after.isRemoved)
  const edit = lastKept ?? (edits.at(-1) as IncidentEdit)
  const { after } = edit
  const act = actOf(edit)
  const name = serviceOf(after, reader)
  if ((act === 'exclude' || act === 'include') && keepsPhases(edit)) return { type: 'decision', act, name } as Answer
  if (!after.isLogged || !budget) return reviewAnswer(after, budget, reader)
  const state = act === 'log' ? 'new' : 'changed'
  const logged = after.isRemoved ? 'removed' : state
  return {
    type: 'incident',
    ...incidentJson(after, name, reader.now),
    logged,
    budget: balanceJson(budget),
  } as Answer
}

/** Names what a change has saved besides incidents, such as "I've kept 2 review entries with it." */
function alsoSavedText(change: Change, reader: Reader): string {
  const slos = editsOf('slo', change).flatMap(({ after }) =>
    after?.removed === 0 ? `${after.name} as ${promiseText(after)}` : [],
  )
  const readable = editsOf('line', change).filter(({ after }) => after && mayRead(reader.viewer, after))
  const entries = readable.filter(({ after }) => after?.kind !== 'repeats')
  const repeat = readable.find(({ after }) => after?.kind === 'repeats' && !after.isRemoved)?.after
  const dropped = entries.filter(({ before, after }) => after?.isRemoved && !before?.isRemoved).length
  const kept = entries.filter(({ before, after }) => !after?.isRemoved && (!before || before.isRemoved)).length
  // Bad news is also deleted when the incident takes its figures, and the confirmation shows those anyway.
  const becameIncident = (news: BadNews): boolean =>
    editsOf('incident', change).some(({ after }) => after && hasSameFigures(after, news))
  const settledFigures = editsOf('news', change).flatMap(({ before, after }) =>
    before && !after && !becameIncident(before) ? figuresText(before, reader.clock) : [],
  )
  return compact([
    slos.length > 0 && `I've saved ${listText(slos)}.`,
    repeat && !change.purpose && repeatText(repeat),
    kept > 0 && `I've kept ${plural(kept, 'review entry', 'review entries')} with it.`,
    dropped > 0 && `${capitalized(plural(dropped, 'entry', 'entries'))} of its review went too.`,
    editsOf('postmortem', change).some(({ after }) => !after) && "Its postmortem's draft is removed with it.",
    settledFigures.length > 0 && `That settles the reported figures (${settledFigures.join('; ')}).`,
  ]).join(' ')
}

/** The buttons under a confirmation: **Same as #2** if a new report overlaps that incident, then **Log it** and **Change**. */
function usualButtons(incident: Incident, budget: Budget | undefined, change: Change, turn: Turn): Button[] {
  const isNew = editsOf('incident', change).some(({ before, after }) => !before && after === incident)
  const same = isNew && sameButton(incident, budget?.incidents ?? [], turn.context)
  return compact([same, ...(change.isUndo ? [] : replyButtons(incident, turn))])
}

/**
 * Gives each incident of a change whose alerts were firing the phases that are stored now. An outage that counts again may have got its
 * alerts' resolve as soon as it was saved.
 */
async function withStoredPhases(change: Change, { queries, workspace }: Turn): Promise<Change> {
  const isFiring = (phase: Phase): boolean => phase.kind === 'timed' && phase.firingUntil !== undefined
  const id = editsOf('incident', change).flatMap(({ after }) => (after?.phases.some(isFiring) ? after.id : []))
  const stored = id.length > 0 ? await queries.find('incident', { workspace, id }) : []
  const edits = change.edits.map((edit) => {
    if (edit.kind !== 'incident' || !edit.after) return edit
    const { phases, endsAt } = stored.find((each) => each.id === edit.after?.id) ?? edit.after
    return { ...edit, after: { ...edit.after, phases, endsAt } }
  })
  return { ...change, edits }
}

/** The reply to a change of incidents: a paragraph for each SLO with its budget, what else was saved, and the buttons. */
export async function incidentConfirmation(savedChange: Change, turnBefore: Turn): Promise<Reply> {
  const change = await withStoredPhases(savedChange, turnBefore)
  const turn = editsOf('slo', change).length > 0 ? await openReader(turnBefore.context) : turnBefore
  const edits = (editsOf('incident', change) as IncidentEdit[]).filter(
    ({ before, after }) => seesIncident(after, turn) || (before && seesIncident(before, turnBefore)),
  )
  const byService = [...Map.groupBy(edits, ({ after }) => after.slo ?? after.service).values()]
  const sloChanges = await Promise.all(byService.map((ofService) => loadSloChange(ofService, turn)))
  const alsoSaved = compact([
    alsoSavedText(change, turn),
    await joinedPostmortemsText(change, turn),
    await stayingPostmortemText(change.edits, turn),
  ]).join(' ')
  const newIncidents = edits.flatMap(({ before, after }) => (before ? [] : after))
  const rivals = rivalQuestion(newIncidents, turn)
  // A conversation only shows a reply's first block, and all of a confirmation has to be seen.
  const paragraphs = await Promise.all(sloChanges.map((sloChange) => paragraphOf(sloChange, change, turn)))
  const words = text(
    ...paragraphs.flatMap((paragraph, at) => spans(at > 0 && '\n', ...paragraph)),
    alsoSaved && `\n${alsoSaved}`,
  )

  const kept = edits.findLast(({ after }) => !after.isRemoved)?.after
  const row = kept && rivals.length === 0 ? usualButtons(kept, sloChanges[0]?.budget, change, turn) : []
  const answer = await answerFor(change, sloChanges[0] as SloChange, turn)
  const saved = confirmation(change, [words], answer, turn, ...row.slice(0, MOST_BUTTONS - 1))
  const newlyHeld = edits.flatMap(({ before, after }) => (before?.mayBeOn || after.isRemoved ? [] : after))
  const reply = withParts(saved, heldTeamsCaveat(newlyHeld, turn), ...rivals)
  return { ...reply, thread: { ...reply.thread, ...(kept && { review: kept.review, hasUnsavedReport: undefined }) } }
}

const CLOSED = '\nThat leaves too little budget for a deploy.'

/** Recomputes a budget with the edited incidents as they were before. */
function budgetBefore(edits: readonly Edit<'incident'>[], budget: Budget, reader: Reader): Budget {
  const others = budget.incidents.filter(({ id }) => !edits.some(({ after }) => after?.id === id))
  const earlier = edits.flatMap(({ before }) =>
    before && !before.isRemoved && countsOn(before, budget.slo, reader) ? before : [],
  )
  return computeBudget({ ...budget, incidents: [...others, ...earlier] })
}

/** Whether the edits end or reopen an outage, or take what's left across the line that a deploy needs. */
async function turnsVerdict(edits: readonly IncidentEdit[], budget: Budget, reader: Reader): Promise<boolean> {
  const runs = (incident: Incident | null): boolean => incident !== null && isRunning(incident, reader.now)
  if (edits.some(({ before, after }) => runs(before) !== runs(after))) return true
  if (budget.problem) return false
  const { slo } = budget
  const minimum = slo.id === '' ? null : stricter((await loadPolicies([slo], reader))(slo)).minimum
  const earlier = budgetBefore(edits, budget, reader)
  return (['logged', 'seen'] as const).some(
    (basis) =>
      leavesEnough(earlier, earlier.spent[basis], minimum) !== leavesEnough(budget, budget.spent[basis], minimum),
  )
}

/** Warns if the budget is only spent by reports that count in this place alone. Otherwise it's empty. */
function spentOnlyHereText(budget: Budget, minimum: Parameters<typeof leavesEnough>[2], reader: Reader): string {
  const warning = !leavesEnough(budget, budget.spent.seen, minimum) && onlyHereText([budget], reader)
  return warning ? `\n${warning}` : ''
}

/**
 * Says "That leaves too little budget for a deploy." if the edits have closed the gate, or logged an outage while it's closed.
 * Only the SLO's own channel gets its policy quoted.
 */
export async function closedGateText(
  edits: readonly IncidentEdit[],
  budget: Budget,
  reader: Reader,
): Promise<string> {
  const { slo, period, now } = budget
  const counted = edits.filter(
    ({ after }) => after.counts === 'yes' && !after.isRemoved && mayTouch(after, period, now),
  )
  if (slo.id === '' || budget.problem || counted.length === 0) return ''
  const policy = stricter((await loadPolicies([slo], reader))(slo))
  const allowsDeploy = (state: Budget): boolean => leavesEnough(state, state.spent.logged, policy.minimum)
  if (allowsDeploy(budget)) return spentOnlyHereText(budget, policy.minimum, reader)
  // An unconfirmed outage doesn't close the gate for certain.
  if (!counted.some(({ after }) => after.isLogged)) return ''
  const wasClosed = !allowsDeploy(budgetBefore(edits, budget, reader))
  // Correcting a logged outage while the gate was closed already is no news.
  if (wasClosed && counted.every(({ before }) => before?.isLogged)) return ''
  if (policy.place === WORKSPACE) return `${CLOSED} The workspace's policy needs ${policy.minimum}% left.`
  if (slo.place !== reader.viewer.place) return CLOSED
  const example = policy.minimum === null ? EXAMPLE_POLICY : ''
  return `${CLOSED} ${quotedPolicy(policy, reader.viewer) ?? example}`.trimEnd()
}
