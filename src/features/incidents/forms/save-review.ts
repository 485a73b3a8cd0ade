// Saves what somebody has changed in a review's form, as one change. Each error names its field.

import { type Call, defined, type Raw, sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { partsOfReply, withoutButtons } from '../../../core/replies/layout.ts'
import { compact, type Reply, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { FIELD_NAMES } from '../../../store/incident-fields.ts'
import type { Change, Edit, Incident } from '../../../store/record.ts'
import { readPhases } from '../../../values/outage/options.ts'
import { badWhen } from '../../../values/outage/types.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { findName } from '../../../values/slo-names.ts'
import { dateOf } from '../../../values/time.ts'
import { namesDay, valuesIn } from '../../../values/values.ts'
import { untilSaved } from '../../record/change.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { FIELDS } from '../../record/entry-kinds.ts'
import { inSequence } from '../../record/phases.ts'
import { loadReview, openReader, type SeenReview, sloOf } from '../../record/reader.ts'
import { changesAnything } from '../../record/rows.ts'
import { startOf } from '../../record/size.ts'
import { sloMeant, writableSlo } from '../../slos/choose.ts'
import { readName } from '../../slos/definition.ts'
import { when } from '../../slos/options.ts'
import { sloEdit } from '../../slos/set.ts'
import { exactPhases } from '../corrected-phases.ts'
import { type EditArgs, edit, planEdit } from '../edit.ts'
import { entriesConfirmation } from '../entries/confirmation.ts'
import { checkedEntries, checkRoom } from '../entries/save.ts'
import { revisionSummary, saveRevision } from '../figure-edits.ts'
import { findIncident, WHICH } from '../find.ts'
import { UNCHANGED } from '../interview/ask.ts'
import { freeText, prose } from '../options.ts'
import { fieldsConfirmation, revisionConfirmation } from '../revision-confirmation.ts'
import { BOXES, entryEdits, openPage, type Page } from './entry-boxes.ts'
import { checksum, hasUnknownImpact, type Values, valuesOf } from './open.ts'
import { hasOneBox, readOneBox, SHORT_NAMES, type Short, type ShortValues } from './review.ts'
import { checkImpact, checkZone, inField, throwBesideField } from './send.ts'

/** The values for /slo edit that stand for new times, a new impact, or both. An emptied impact means 100%. */
function newFigures(sent: Values, edited: ReadonlySet<Short>, incident: Incident, turn: Turn): EditArgs {
  const { when: times = '', share: impact } = sent
  const newImpact = edited.has('share') ? (impact ?? '100%') : undefined
  if (!edited.has('when')) {
    // If some phases show their own impact, the field's is only for the others.
    if (hasUnknownImpact(incident) && times.includes('%')) return defined({ phases: times, share: impact })
    return newImpact === undefined ? {} : { share: newImpact, phase: 'all' }
  }
  if (times === '') throw badWhen(when.question ?? '')
  checkZone(times, turn.clock)
  // Times of day alone leave the outage on its own day.
  const dated = valuesIn(times).some(namesDay) ? times : `${dateOf(startOf(incident), turn.clock.zone)} ${times}`
  const isTimed = times.includes(';') || unlessRefused(() => readPhases(dated, turn.clock)) !== undefined
  if (!isTimed) return defined({ when: times, share: newImpact })
  return defined({ phases: dated, share: newImpact ?? (valuesOf(incident, turn).share || impact) })
}

/** Makes an incident's edit log it too. A service that only has a target gets its SLO. */
function loggingEdits(edit: Edit, name: string | undefined, turn: Turn): Edit[] {
  if (edit.kind !== 'incident' || !edit.after) return [edit]
  const { objective, counts } = edit.after
  const needsNewSlo = name !== undefined && objective !== null && !findName(name, turn.slos)
  const newSlo = needsNewSlo ? sloEdit(readName(name), objective, turn) : undefined
  const slo = newSlo?.after ?? writableSlo(sloOf(edit.after, turn) ?? sloMeant(name, turn), turn.context.asker)
  const after: Incident = {
    ...edit.after,
    phases: inSequence(exactPhases(edit.after, turn.now)),
    counts: counts === 'planned' ? 'planned' : 'yes',
    slo: slo.id,
    service: null,
    objective: null,
    isLogged: true,
  }
  return [{ ...edit, after, named: [...(edit.named ?? []), 'unknown'] }, ...(newSlo ? [newSlo] : [])]
}

const OPTIONS = {
  incident: WHICH.incident,
  review: optional(freeText, 'The id of a review that has no incident here'),
  values: optional(freeText, 'Digests of the values that the form showed'),
  rows: optional(freeText, 'The entries that it showed'),
  logs: optional(yesOrNo, 'Whether it logs the incident'),
  outage: optional(prose, 'All short fields in one box'),
  ...Object.fromEntries([...SHORT_NAMES, ...Object.keys(BOXES)].map((name) => [name, optional(prose, 'A field')])),
}

/** The values besides the figures, as /slo edit reads them. An emptied one is cleared. */
function otherValues(sent: ShortValues, edited: ReadonlySet<Short>, turn: Turn): EditArgs {
  const names = (['detected', 'title', ...FIELD_NAMES, 'repeats', 'note'] as const).filter((name) => edited.has(name))
  const read = (name: (typeof names)[number]): unknown =>
    inField(name, () => edit.options[name]?.kind.read(sent[name] ?? 'none', turn.context))
  return Object.fromEntries(names.map((name) => [name, read(name)]))
}

interface Sent {
  readonly values: ShortValues
  readonly edited: ReadonlySet<Short>
  readonly logs: boolean
  readonly call: Call
}

/** The values for /slo edit that move an incident to this name. Only one without an SLO may go to a service that has none. */
const moveArgs = (name: string | undefined, incident: Incident, turn: Turn): EditArgs =>
  incident.slo !== null || findName(name ?? '', turn.slos)
    ? { move: sloMeant(name, turn).name }
    : { service: name && readName(name) }

/** The edits for the short fields that somebody has changed. With `logs`, they also log an unconfirmed outage. */
async function outageEdits(sent: Sent, incident: Incident, seen: SeenReview, turn: Turn): Promise<Edit[]> {
  const { values, edited, logs, call } = sent
  const { name, when = '', share } = values
  checkImpact(share, turn.clock)
  const lacksImpact =
    share === undefined && hasUnknownImpact(incident) && when.split(';').some((each) => !each.includes('%'))
  if (lacksImpact && logs)
    throw new Refusal('bad-share', 'What share of users or requests did it hit? For example 30%.')
  // When an incident without an SLO is logged, the name says where to log it, so that's no move.
  const isMoved = edited.has('name') && (incident.slo !== null || !logs)
  const ofIncident: EditArgs = {
    ...newFigures(values, edited, incident, turn),
    ...(isMoved && moveArgs(name, incident, turn)),
  }
  const args = { incident: call.raw.incident, ...ofIncident, ...otherValues(values, edited, turn) }
  const changesIncident = logs || edited.has('note') || Object.keys(ofIncident).length > 0
  const [incidentEdit, ...others] = await planEdit(args, changesIncident ? incident : undefined, seen, call, turn)
  // A service that has neither an SLO nor a target can be corrected, but not logged.
  const { service, objective } = incident
  const lacksSlo = service !== null && objective === null && !edited.has('name') && !findName(service, turn.slos)
  if (!incidentEdit) return []
  if (logs && !lacksSlo && !incident.isLogged) return [...loggingEdits(incidentEdit, name, turn), ...others]
  return [lacksImpact && edited.has('when') ? withoutImpact(incidentEdit, when) : incidentEdit, ...others]
}

/** Sets the impact back to unknown for each phase that `when` gives no percentage for, since times alone are parsed as a full outage. */
function withoutImpact(edit: Edit, when: string): Edit {
  if (edit.kind !== 'incident' || !edit.after) return edit
  const written = when.split(';')
  const phases = edit.after.phases.map((phase, at) =>
    written[at]?.includes('%') ? phase : { ...phase, share: null },
  )
  return { ...edit, after: { ...edit.after, phases } }
}

function partEdited(edit: Edit): 'outage' | 'entries' | 'fields' {
  if (edit.kind !== 'line') return 'outage'
  return FIELDS.includes((edit.after ?? edit.before)?.kind ?? 'title') ? 'fields' : 'entries'
}

/** One confirmation for the incident, the review's fields and its entries, of which each has words of its own. */
async function wholeConfirmation(change: Change, turn: Turn): Promise<Reply> {
  const { outage = [], entries = [], fields = [] } = Object.groupBy(change.edits, partEdited)
  const [first, ...others] = compact([
    outage.length > 0 && (await revisionConfirmation({ ...change, edits: outage }, turn)),
    entries.length > 0 && (await entriesConfirmation({ ...change, edits: entries }, turn)),
    fields.length > 0 && fieldsConfirmation({ ...change, edits: fields }, turn),
  ])
  return withParts(
    first as Reply,
    ...others.flatMap((other) => partsOfReply(withoutButtons(other), 'caveat', 'usual')),
  )
}

/** Has the thread forget what Nines had assumed of the day or the impact, if somebody has typed those into the form. */
function withoutAssumptions(reply: Reply, edited: ReadonlySet<Short>, { review }: SeenReview, turn: Turn): Reply {
  const { thread } = turn.context
  const { interview } = thread
  if (!interview?.assumed || thread.review !== review.id) return reply
  const assumed = {
    ...interview.assumed,
    ...(edited.has('when') && { day: undefined, half: undefined }),
    ...(edited.has('share') && { share: undefined }),
  }
  return { ...reply, thread: { ...reply.thread, interview: { ...interview, assumed } } }
}

/** The short fields' values that came back, and which of them differ from the checksums of what the form showed. */
function readShortFields(raw: Raw, page: Page): Pick<Sent, 'values' | 'edited'> {
  const checksums = raw.values?.split('.')
  const typed: ShortValues = hasOneBox(page.turn)
    ? readOneBox(raw.outage)
    : Object.fromEntries(SHORT_NAMES.map((name) => [name, raw[name] ?? '']))
  const isEdited = (name: Short, at: number): boolean =>
    checksums !== undefined && name in typed && checksum(page.named(typed[name] ?? '')) !== checksums[at]
  const filled = Object.entries(typed).filter(([, value]) => value !== '')
  return { values: Object.fromEntries(filled), edited: new Set(SHORT_NAMES.filter(isEdited)) }
}

/** Saves what somebody has changed in a review's form, both in its short fields and its boxes of entries, as one change. */
async function saveForm(raw: Raw, turn: Turn): Promise<Reply> {
  const call = sloCall('save-review', raw)
  const incident = raw.incident
    ? await findIncident({ incident: raw.incident }, call, turn, { isChange: true })
    : undefined
  const seen = await loadReview(turn, incident?.review ?? raw.review ?? '')
  if (!seen) throw new Refusal('changed-since', "That review is gone, so I've changed nothing.")
  const page = await openPage(seen, turn)
  const { values, edited } = readShortFields(raw, page)
  const sent = { values, edited, logs: raw.logs !== undefined, call }
  const showedOutage = incident && raw.values !== undefined
  const ofOutage = showedOutage ? await outageEdits(sent, incident, seen, turn).catch(throwBesideField) : []
  const ofEntries = entryEdits(raw, raw.rows ?? '', page)
  checkRoom(ofEntries, seen)
  const planned = [
    ...ofOutage.filter(({ kind }) => kind !== 'line'),
    ...ofEntries,
    ...editsOf('line', { edits: ofOutage }),
  ].filter(changesAnything)
  if (planned.length === 0) return withoutAssumptions(UNCHANGED, edited, seen, turn)
  const summary = planned.some(({ kind }) => kind === 'incident') ? revisionSummary(planned, turn) : undefined
  const change = await saveRevision(await checkedEntries(planned, turn, summary), turn)
  return withoutAssumptions(await wholeConfirmation(change, turn), edited, seen, turn)
}

export const saveReview = subcommand({
  about: "Save a review's form",
  hidden: 'plumbing',
  changes: true,
  options: OPTIONS,
  run: async (_, context, raw): Promise<Reply> =>
    untilSaved(await openReader(context), (turn) => saveForm(raw, turn)),
})
