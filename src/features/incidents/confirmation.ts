// Words a change to incidents: what it was, and what's left of each budget that it touched.

import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import { mayRead } from '../../core/access/rules.ts'
import { MOST_BUTTONS } from '../../core/replies/layout.ts'
import {
  type Answer,
  type Button,
  compact,
  type Maybe,
  type Reply,
  type Span,
  spans,
  text,
  withParts,
} from '../../core/reply.ts'
import type { Assumed } from '../../core/thread.ts'
import { mention } from '../../lib/format/mentions.ts'
import { plural } from '../../lib/format/numbers.ts'
import { capitalized, listText } from '../../lib/format/text.ts'
import { quoted } from '../../lib/refusal.ts'
import { differingFields } from '../../store/incident-fields.ts'
import type { BadNews, Change, Incident, Phase } from '../../store/record.ts'
import { rivalsFor } from '../../values/slo-names.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { figuresText, incidentFields, incidentJson, incidentName, serviceOf } from '../record/describe.ts'
import { findIncidents, type IncidentEdit, openReader, type Reader, seesIncident } from '../record/reader.ts'
import { changedFields } from '../record/rows.ts'
import { actOf } from '../record/saving/writes.ts'
import { isRunning, mayOverlap } from '../record/size.ts'
import { type Budget, mayTouch } from '../slos/budget.ts'
import { balanceFields, balanceJson, budgetJson } from '../slos/budget-json.ts'
import { balanceSpans } from '../slos/budget-text.ts'
import { promiseText } from '../slos/definition.ts'
import { loadBudgetOf } from './budget-of.ts'
import { replyButtons, sameButton } from './buttons.ts'
import { closedGateText, turnsVerdict } from './closed-gate.ts'
import { costText, loadCosts } from './cost.ts'
import { onlyFills } from './findings/fills.ts'
import { assumable } from './interview/phases.ts'
import { hasSameFigures } from './log/known.ts'
import { joinedPostmortemsText, stayingPostmortemText } from './postmortem/along.ts'
import { repeatText } from './repeats.ts'
import { heldTeamsCaveat, rivalQuestion } from './rivals.ts'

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
  return (
    (onlyFills(before, after) && before.counts === after.counts) || (['day', 'half', 'share'] as const).some(wasAssumed)
  )
}

function editSentence({ before, after }: IncidentEdit, name: string, reader: Reader): string {
  const now = figuresText(after, reader.clock)
  if (!before) return ''
  const hasNewFigures = changedFields(before, after).some((field) => ['phases', 'failed', 'counts'].includes(field))
  const was = figuresText(before, reader.clock)
  if (isRunning(before, reader.now) && !isRunning(after, reader.now) && before.counts === after.counts)
    return `Ended ${name}: ${now}.`
  const isCorrection =
    hasNewFigures && (!fillsGap(before, after, reader) || (before.failed ?? after.failed) !== after.failed)
  const countsAgain =
    before.counts !== 'yes' && after.counts === 'yes' && changedFields(before, after).includes('phases')
  return compact([
    hasNewFigures ? `${isCorrection ? 'Corrected' : 'Updated'} ${name}: ${now}.` : `Changed ${name}.`,
    isCorrection && was !== now && `It was ${was}.`,
    countsAgain && `All of it counts again, because it now reaches beyond what was ${before.counts}.`,
    serviceOf(before, reader) !== serviceOf(after, reader) &&
      serviceOf(before, reader) &&
      `It was on ${serviceOf(before, reader)}.`,
  ]).join(' ')
}

function sentenceFor(edit: IncidentEdit, change: Change, reader: Reader): string {
  const { before, after } = edit
  const name = incidentName(after, reader)
  const figures = figuresText(after, reader.clock)
  const who = mention(reader.context.asker.person)
  const sentences: Readonly<Record<string, () => string>> = {
    log: () => `Logged ${name}: ${figures}.`,
    report: () => `${capitalized(name)} is unconfirmed: ${figures}.`,
    remove: () => `Removed ${name}: ${figures}.`,
    restore: () => `Brought back ${name}: ${figures}.`,
    exclude: () =>
      `${who} has excluded ${name}${change.reason && ` (${change.reason})`}, so it costs no budget: ${figures}.`,
  }
  const isIncluded = actOf(edit) === 'include' && before && !changedFields(before, after).includes('phases')
  const isUnlogged = before?.isLogged && !after.isLogged
  return compact([
    isIncluded
      ? `${capitalized(name)} counts again: ${figures}.`
      : (sentences[actOf(edit)]?.() ?? editSentence(edit, name, reader)),
    isUnlogged && "It's unconfirmed again.",
    ...(after.isRemoved ? [] : detailSentences(edit)),
  ]).join(' ')
}

/** Whatever a balance alone doesn't show. */
function remarksOn(incident: Incident, budget: Budget): string[] {
  if (incident.isRemoved || incident.counts !== 'yes') return []
  const isTimed = ({ phases }: Incident): boolean => phases.every(({ kind }) => kind === 'timed')
  const others = budget.incidents.filter((each) => each.id !== incident.id && each.counts === 'yes' && isTimed(each))
  const other = isTimed(incident) ? others.find((each) => mayOverlap(each, incident)) : undefined
  const addsUp = budget.traffic && (incident.failed ?? other?.failed ?? null) !== null
  return compact([
    other && `It overlaps #${other.number}, ${addsUp ? 'and their failed events add up' : 'so that time counts once'}.`,
    !mayTouch(incident, budget.period, budget.now) && 'It was before this window.',
    budget.traffic &&
      incident.failed === null &&
      `I estimated it from the traffic. If you have its count, type /slo edit ${incident.number} failed=…`,
  ])
}

/** On a connected SLO, an incident's own figures don't tell what it cost. It has a space before it. */
async function measuredCostText(incident: Incident, { measured }: Budget, reader: Reader): Promise<string> {
  if (!measured || incident.isRemoved || incident.counts !== 'yes') return ''
  return (await loadCosts([incident], reader))
    .map((cost) => ` ${costText({ ...cost, isBalanceExact: false })}`)
    .join('')
}

interface Part {
  readonly edits: readonly IncidentEdit[]
  readonly budget: Budget | undefined
  readonly showsBudget: boolean
}

/** Logging an outage says what it cost. A later figure only brings the balance again if it changes the verdict. */
async function partOf(edits: readonly IncidentEdit[], reader: Reader): Promise<Part> {
  const budget = await loadBudgetOf((edits[0] as IncidentEdit).after, reader)
  const isLater = edits.every(
    (edit) =>
      actOf(edit) === 'edit' &&
      edit.before?.slo === edit.after.slo &&
      isDeepStrictEqual(edit.before.objective, edit.after.objective),
  )
  return {
    edits,
    budget,
    showsBudget: !isLater || (budget !== undefined && (await turnsVerdict(edits, budget, reader))),
  }
}

export function headlineOf(edits: readonly IncidentEdit[], change: Change, reader: Reader): string {
  const joined = change.purpose === 'join' ? edits.filter(({ after }) => after.isRemoved) : []
  const kept = edits.find(({ after }) => !after.isRemoved)?.after
  if (joined.length > 0 && kept) {
    const numbers = listText(joined.map(({ after }) => `#${after.number}`))
    return `Joined ${numbers} with ${incidentName(kept, reader)}, which is now ${figuresText(kept, reader.clock)}.`
  }
  const described = edits.slice(0, MOST_DESCRIBED).map((edit) => sentenceFor(edit, change, reader))
  return compact([
    ...described,
    edits.length > MOST_DESCRIBED && `And ${plural(edits.length - MOST_DESCRIBED, 'more incident')}.`,
  ]).join(' ')
}

async function partSpans(part: Part, change: Change, reader: Reader): Promise<readonly Span[]> {
  const { budget } = part
  const last = part.edits.at(-1) as IncidentEdit
  const headline = headlineOf(part.edits, change, reader)
  if (!part.showsBudget) return spans(headline)
  const lacksTarget = !last.after.isRemoved && rivalsFor(last.after.service, reader.slos).length === 0
  if (!budget) return spans(headline, lacksTarget && " I have no target for it, so I can't say what it cost.")
  const remarks = remarksOn(last.after, budget).map((remark) => ` ${remark}`)
  const cost = await measuredCostText(last.after, budget, reader)
  return spans(
    `${headline}${cost}\n`,
    ...balanceSpans(budget),
    ...remarks,
    await closedGateText(part.edits, budget, reader),
  )
}

async function answerFor(change: Change, { edits, budget }: Part, reader: Reader): Promise<Answer> {
  const edit = (
    change.isUndo ? edits.at(-1) : (edits.findLast(({ after }) => !after.isRemoved) ?? edits.at(-1))
  ) as IncidentEdit
  const { before, after } = edit
  const [act, name] = [actOf(edit), serviceOf(after, reader)]
  const isDecision =
    (act === 'exclude' || act === 'include') && before && !changedFields(before, after).includes('phases')
  if (isDecision) return Object.assign({ type: 'decision' as const }, { act, name })
  if (after.isLogged && budget) {
    const logged = after.isRemoved ? 'removed' : act === 'log' ? 'new' : 'changed'
    return Object.assign({ type: 'incident' as const }, incidentJson(after, name, reader.now), {
      logged,
      budget: balanceJson(budget),
    })
  }
  const left = await findIncidents(reader, { review: after.review })
  const services = new Set(left.map((each) => serviceOf(each, reader)))
  const only =
    services.size > 1 ? undefined : left[0] && !services.has(name) ? await loadBudgetOf(left[0], reader) : budget
  if (only && !only.problem) return budgetJson(only, 'seen')
  const incidents = left.map((each) => incidentJson(each, serviceOf(each, reader), reader.now))
  return Object.assign({ type: 'timeline' as const }, { incidents, lines: [] })
}

/** Names the rest of what the change has saved. */
function othersText(change: Change, reader: Reader): string {
  const slos = editsOf('slo', change).flatMap(({ after }) =>
    after?.removed === 0 ? `${after.name} as ${promiseText(after)}` : [],
  )
  const readable = editsOf('line', change).filter(({ after }) => after && mayRead(reader.viewer, after))
  const entries = readable.filter(({ after }) => after?.kind !== 'repeats')
  const repeat = readable.find(({ after }) => after?.kind === 'repeats' && !after.isRemoved)?.after
  const dropped = entries.filter(({ before, after }) => after?.isRemoved && !before?.isRemoved).length
  const kept = entries.filter(({ before, after }) => !after?.isRemoved && (!before || before.isRemoved)).length
  const isTaken = (news: BadNews): boolean =>
    editsOf('incident', change).some(({ after }) => after && hasSameFigures(after, news))
  const answered = editsOf('news', change).flatMap(({ before, after }) =>
    before && !after && !isTaken(before) ? figuresText(before, reader.clock) : [],
  )
  return compact([
    slos.length > 0 && `I've saved ${listText(slos)}.`,
    repeat && !change.purpose && repeatText(repeat),
    kept > 0 && `I've kept ${plural(kept, 'review entry', 'review entries')} with it.`,
    dropped > 0 && `${capitalized(plural(dropped, 'entry', 'entries'))} of its review went too.`,
    editsOf('postmortem', change).some(({ after }) => !after) && "Its postmortem's draft is removed with it.",
    answered.length > 0 && `That settles the reported figures (${answered.join('; ')}).`,
  ]).join(' ')
}

async function usualButtons(
  parts: readonly Part[],
  kept: Incident | undefined,
  change: Change,
  turn: Turn,
): Promise<Maybe<Button>[]> {
  const { context } = turn
  const budget = parts[0]?.budget
  const isNew = editsOf('incident', change).some(({ before, after }) => !before && after === kept)
  return [
    kept && isNew && sameButton(kept, budget?.incidents ?? [], context),
    ...(kept && !change.isUndo ? replyButtons(kept, turn) : []),
  ]
}

/** An outage that counts again may have got its alerts' resolve as soon as it was saved. */
async function withAlertsSince(change: Change, { queries, workspace }: Turn): Promise<Change> {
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

export async function incidentConfirmation(made: Change, given: Turn): Promise<Reply> {
  const change = await withAlertsSince(made, given)
  const turn = editsOf('slo', change).length > 0 ? await openReader(given.context) : given
  const edits = (editsOf('incident', change) as IncidentEdit[]).filter(
    ({ before, after }) => seesIncident(after, turn) || (before && seesIncident(before, given)),
  )
  const byService = [...Map.groupBy(edits, ({ after }) => after.slo ?? after.service).values()]
  const parts = await Promise.all(byService.map((all) => partOf(all, turn)))
  const others = compact([
    othersText(change, turn),
    await joinedPostmortemsText(change, turn),
    await stayingPostmortemText(change.edits, turn),
  ]).join(' ')
  const fresh = edits.flatMap(({ before, after }) => (before ? [] : after))
  const rivals = rivalQuestion(fresh, turn)
  // A conversation only shows a reply's first block, and all of a confirmation has to be seen.
  const paragraphs = await Promise.all(parts.map((part) => partSpans(part, change, turn)))
  const words = text(...paragraphs.flatMap((each, at) => spans(at > 0 && '\n', ...each)), others && `\n${others}`)

  const kept = edits.findLast(({ after }) => !after.isRemoved)?.after
  const row = rivals.length > 0 ? [] : compact(await usualButtons(parts, kept, change, turn))
  const answer = await answerFor(change, parts[0] as Part, turn)
  const saved = confirmation(change, [words], answer, turn, ...row.slice(0, MOST_BUTTONS - 1))
  const newlyHeld = edits.flatMap(({ before, after }) => (before?.mayBeOn || after.isRemoved ? [] : after))
  const reply = withParts(saved, heldTeamsCaveat(newlyHeld, turn), ...rivals)
  return {
    ...reply,
    thread: { ...reply.thread, ...(kept && { review: kept.review, hasUnsavedReport: undefined }) },
  }
}
