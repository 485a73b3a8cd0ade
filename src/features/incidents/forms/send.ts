// Saves the form for an outage when it's sent. Each error names its field, so that nothing that was typed is lost.

import { defined, type Raw } from '../../../core/call.ts'
import { type Args, optional } from '../../../core/option.ts'
import { caveat, withParts } from '../../../core/parts.ts'
import { compact, type Reply, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { amendingRefusal, quoted, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import type { Edit, Incident } from '../../../store/record.ts'
import { yesOrNo } from '../../../values/choice.ts'
import { readImpact } from '../../../values/outage/options.ts'
import { readPhases } from '../../../values/outage/phases.ts'
import { badWhen } from '../../../values/outage/report.ts'
import { findName } from '../../../values/slo-names.ts'
import { isAbsolute } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { valuesIn } from '../../../values/values.ts'
import { incidentName } from '../../record/describe.ts'
import { inSequence } from '../../record/phases.ts'
import { untilSaved } from '../../record/races.ts'
import { loadReview, openReader, type SeenReview, sloOf } from '../../record/reader.ts'
import { editsOf, receipt, type Turn } from '../../record/receipt.ts'
import { writableSlo } from '../../slos/choose.ts'
import { readName } from '../../slos/definition.ts'
import { sloMeant } from '../../slos/meant.ts'
import { when, words } from '../../slos/options.ts'
import { sloEdit } from '../../slos/set.ts'
import type { Action } from '../actions/parse/action.ts'
import { readActions } from '../actions/read.ts'
import { exactPhases } from '../corrected-phases.ts'
import { type EditArgs, planEdit, revisionReceipt } from '../edit.ts'
import { saveRevision } from '../figure-edits.ts'
import { findIncident, WHICH } from '../find.ts'
import { log, logOutages } from '../log/log.ts'
import { prose } from '../options.ts'
import { actionEdits, actionsText } from './actions-box.ts'
import { causeEdits, readCauseBox } from './cause-box.ts'
import { sendCall } from './open.ts'
import { digestOf, editedFields, hasUnknownShare, valuesOf } from './shown.ts'

const OPTIONS = {
  ...log.options,
  // It isn't pinned, because it may be a list of phases, and is compared with what the form showed.
  when: optional(when, 'When it was down'),
  cause: optional(prose, 'Its cause'),
  actions: optional(prose, 'Its actions, one on each line'),
  incident: WHICH.incident,
  shown: optional(words('digest', 'a digest'), 'What the form showed'),
  joins: optional(yesOrNo, 'Whether it may be an unconfirmed outage'),
}
type Sent = Args<typeof OPTIONS>

/** What the form adds to the review. */
interface Boxes {
  readonly cause: string
  readonly actions: readonly Action[]
}

const lineEdits = async ({ cause, actions }: Boxes, review: string, turn: Turn): Promise<Edit[]> => [
  ...(await causeEdits(cause, review, turn)),
  ...actionEdits(actions, review, turn),
]

/** The usual question for the zone would close the form. */
function checkZone(times: string, clock: Clock): void {
  const clockTimes = valuesIn(times).filter(({ kind }) => kind === 'time' || kind === 'range')
  if (clock.isAssumed && !clockTimes.every(isAbsolute))
    throw badWhen("I don't know your time zone. Add it to the times, as in 14:02-14:49 Europe/Berlin.")
}

/** Moves a refusal to the field that can mend it. One that has whole calls to choose from is a question, and stays one. */
export function besideField(error: unknown): unknown {
  if (!(error instanceof Refusal) || error.choices.length > 0) return error
  const { code, message, example, likely, option = '' } = error
  if (['name', 'when', 'share', 'note', 'cause'].includes(option)) return error
  if (['not-here', 'no-slo', 'has-slo', 'bad-name'].includes(code))
    return new Refusal(code, message, example, [], 'name')
  if (code === 'bad-share') return new Refusal(code, message, example, likely, 'share')
  return ['not-yours', 'not-now', 'unchecked'].includes(code)
    ? error
    : new Refusal(code, message, example, likely, 'when')
}

async function logNew(sent: Sent, raw: Raw, boxes: Boxes, turn: Turn): Promise<Reply> {
  const { when: times = '', joins } = sent
  if (times === '') throw badWhen(when.question ?? '')
  checkZone(times, turn.clock)
  const args = times.includes(';') ? { ...sent, when: undefined, phases: times } : sent
  const along = (review: string): Promise<Edit[]> => lineEdits(boxes, review, turn)
  try {
    return await logOutages(args, raw, turn, { isOnce: true, isApart: joins === 'no', along })
  } catch (error) {
    if (!(error instanceof Refusal) || error.choices.length === 0) throw error
    // "No, log a second one" has to bring the lines along too.
    const apart = sendCall({ ...raw, joins: 'no' })
    const choices = error.choices.map((each) => (each.call.raw.joins ? { ...each, call: apart } : each))
    throw error.isForEverybody ? error : error.offering(choices, error.understood)
  }
}

/** The values for /slo edit that stand for new times, a new share, or both. */
function newFigures(sent: Sent, edited: ReadonlySet<string>, incident: Incident, turn: Turn): EditArgs {
  const { when: times = '', share: given } = sent
  const hasOwnShare = times.split(';').map((phase) => phase.includes('%'))
  if (given === undefined && hasUnknownShare(incident) && hasOwnShare.includes(false))
    throw new Refusal('bad-share', 'What share of users or requests did it hit? For example 30%.')
  // The share is then only for the phases that show none.
  if (hasUnknownShare(incident) && hasOwnShare.includes(true) && !edited.has('when'))
    return defined({ phases: times, share: given })
  if (!edited.has('when')) return edited.has('share') ? { share: given ?? '100%', phase: 'all' } : {}
  if (times === '') throw badWhen(when.question ?? '')
  checkZone(times, turn.clock)
  const share = edited.has('share') ? (given ?? '100%') : valuesOf(incident, turn).share || given
  const isTimed = times.includes(';') || unlessRefused(() => readPhases(times, turn.clock)) !== undefined
  if (isTimed) return defined({ phases: times, share })
  return defined({ when: times, share: edited.has('share') ? share : undefined })
}

/** Makes an incident's edit log it too. A service that only has a target gets its SLO. */
function logging(edit: Edit, name: string | undefined, turn: Turn): Edit[] {
  if (edit.kind !== 'incident' || !edit.after) return [edit]
  const { objective, counts } = edit.after
  const isNew = name !== undefined && objective !== null && !findName(name, turn.slos)
  const saved = isNew ? sloEdit(readName(name), objective, turn) : undefined
  const slo = saved?.after ?? writableSlo(sloOf(edit.after, turn) ?? sloMeant(name, turn), turn.context.asker)
  const after: Incident = {
    ...edit.after,
    phases: inSequence(exactPhases(edit.after, turn.now)),
    counts: counts === 'planned' ? 'planned' : 'yes',
    slo: slo.id,
    service: null,
    objective: null,
    isLogged: true,
  }
  return [{ ...edit, after, named: [...(edit.named ?? []), 'unknown'] }, ...(saved ? [saved] : [])]
}

async function changeKnown(sent: Sent, raw: Raw, boxes: Boxes, turn: Turn): Promise<Reply> {
  const call = sendCall(raw)
  const incident = await findIncident({ incident: sent.incident }, call, turn, { isChange: true })
  const edited = editedFields(sent, sent.shown ?? digestOf(valuesOf(incident, turn)))
  const args: EditArgs = {
    incident: sent.incident,
    ...newFigures(sent, edited, incident, turn),
    ...(sent.note && { note: sent.note }),
    ...(edited.has('name') && incident.slo !== null && { move: sloMeant(sent.name, turn).name }),
  }
  const seen = (await loadReview(turn, incident.review)) as SeenReview
  const [own, ...others] = (await planEdit(args, incident, seen, call, turn)) as [Edit, ...Edit[]]
  // A service that has neither an SLO nor a target can be corrected, but not logged.
  const { service, objective } = incident
  const lacksSlo = service !== null && objective === null && !edited.has('name') && !findName(service, turn.slos)
  const edits = [
    ...(incident.isLogged || lacksSlo ? [own] : logging(own, sent.name, turn)),
    ...others,
    ...(await lineEdits(boxes, incident.review, turn)),
  ]
  const change = await saveRevision(edits, turn)
  if (change.edits.some(({ kind }) => kind !== 'line')) return revisionReceipt(change, turn)
  const lines = editsOf('line', change).flatMap(({ after }) =>
    after ? { kind: after.kind, text: after.text, done: false } : [],
  )
  const answer = { type: 'review-lines', change: 'added', lines } as const
  return receipt(change, [text(`Added to ${incidentName(incident, turn)}.`)], answer, turn)
}

export const sendForm = subcommand({
  about: "Save an incident's form",
  hidden: 'plumbing',
  changes: true,
  options: OPTIONS,
  async run(sent, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    const { share } = sent
    if (share !== undefined)
      amendingRefusal(
        () => readImpact(share, turn.clock),
        ({ code, message, example, likely }) => new Refusal(code, message, example, likely, 'share'),
      )
    const actions = readActions(sent.actions ?? '', turn)
    const cause = readCauseBox(sent.cause ?? '')
    const saving =
      sent.incident === undefined
        ? logNew(sent, raw, { cause, actions }, turn)
        : untilSaved(turn, (reader) => changeKnown(sent, raw, { cause, actions }, reader))
    const reply = await saving.catch((error: unknown) => {
      throw besideField(error)
    })
    const kept = compact([cause && `Cause: ${quoted(cause)}.`, actions.length > 0 && actionsText(actions, turn)])
    return kept.length > 0 ? withParts(reply, caveat(kept.join(' '))) : reply
  },
})
