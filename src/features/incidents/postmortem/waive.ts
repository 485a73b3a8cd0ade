// /slo waive: a member decides that an outage needs no postmortem, or takes that back.

import { isGuest } from '../../../core/access/viewer.ts'
import { type Call, sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { formReply } from '../../../core/replies/blocks.ts'
import { compact, type Reply, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { withStop } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import { saveChange } from '../../record/change.ts'
import { type Confirmation, confirmation, editsOf, type Turn } from '../../record/confirmation.ts'
import { mayWriteIncident } from '../../record/permissions.ts'
import { openReader, type Reader, threadReview } from '../../record/reader.ts'
import { changed } from '../../record/rows.ts'
import { asReason, oneOf, reasonKind } from '../../slos/options.ts'
import { refOf, WHICH } from '../find.ts'
import { NOTHING_SAVED } from '../interview/ask.ts'
import { incidentsAndReason } from '../typed.ts'
import { findView, incidentsText, type View } from '../views/view.ts'
import { loadPostmortemStates, mayBeOwed, type PostmortemState } from './state.ts'

const EXAMPLE = '/slo waive 1 it was a drill'

/** The incidents for which the postmortem is owed, as far as they can be changed from here. */
const waivable = ({ grounds }: PostmortemState, reader: Reader): Incident[] =>
  [...new Set(grounds.flatMap(({ incidents }) => incidents))].filter((each) => mayWriteIncident(each, reader))

/** What **Waive…** calls. Undefined if nothing is owed, or the asker couldn't waive it. */
export function waiveCall(state: PostmortemState | undefined, reader: Reader): Call | undefined {
  const [first] = mayBeOwed(state) && !reader.context.asker.readOnly ? waivable(state, reader) : []
  return first && sloCall('waive', { incident: refOf(first) })
}

export const waiverConfirmation: Confirmation = async (change, turn) => {
  const incidents = editsOf('incident', change).flatMap(({ after }) => after ?? [])
  const { review, postmortemWaiver } = incidents[0] as Incident
  const state = (await loadPostmortemStates([review], turn)).get(review)
  const others = postmortemWaiver && mayBeOwed(state) ? state.grounds.flatMap((ground) => ground.incidents) : []
  const sentences = compact([
    `The postmortem for ${incidentsText({ incidents, reader: turn })} ${postmortemWaiver ? 'is waived' : "isn't waived any more"}.`,
    change.reason && `Reason: ${withStop(change.reason)}`,
    others.length > 0 &&
      `That doesn't cover ${incidentsText({ incidents: [...new Set(others)], reader: turn })}, which only its team can waive.`,
  ])
  return confirmation(change, [text(sentences.join(' '))], NOTHING_SAVED, turn)
}

const whichOutage = (): Refusal =>
  new Refusal('no-incident', "Which outage do you mean? I've changed nothing.", EXAMPLE).offering([
    { label: 'Owed postmortems', call: sloCall('incidents', { missing: 'postmortem' }) },
  ])

/** The incidents to mark as waived. Throws a Refusal that says why, if there's nothing to waive. */
function incidentsToWaive({ postmortem: state, incidents, reader }: View): Incident[] {
  if (!state) throw whichOutage()
  const subject = `The postmortem for ${incidentsText({ incidents, reader })}`
  if (state.progress === 'published') throw new Refusal('changed-since', `${subject} is published already.`)
  if (state.need === 'waived') throw new Refusal('changed-since', `${subject} is waived already.`)
  if (state.need === 'none') throw new Refusal('changed-since', `${subject} isn't owed, so there's nothing to waive.`)
  const changeable = waivable(state, reader)
  // If none can be changed from here, saving them is refused with the channel in which that works.
  return changeable.length > 0 ? changeable : [...(state.grounds[0]?.incidents ?? [])]
}

function reasonForm(incidents: readonly Incident[], turn: Turn): Reply {
  const about = `Why does ${incidentsText({ incidents, reader: turn })} need no postmortem? Your name and your reason go into the audit log.`
  const call = sloCall('waive', { incident: refOf(incidents[0] as Incident) })
  return formReply(turn.context.form('Waive the postmortem', about, [{ name: 'reason', label: 'Reason' }], call))
}

async function saveWaiver(incidents: readonly Incident[], reason: string | undefined, turn: Turn): Promise<Reply> {
  const edits = incidents.map((each) => changed('incident', each, { postmortemWaiver: reason ? 'waived' : null }))
  const summary = `${reason ? 'waive' : 'stop waiving'} the postmortem for ${incidentsText({ incidents, reader: turn })}`
  return waiverConfirmation(await saveChange({ edits, summary, reason, purpose: 'waiver' }, turn), turn)
}

export const waive = subcommand({
  about: 'Decide that an outage needs no postmortem',
  assistant: { kind: 'edit', usage: 'N reason= (its postmortem)' },
  hidden: 'askable',
  changes: true,
  isForMembers: () => true,
  options: {
    ...WHICH,
    reason: optional(reasonKind, 'Why it needs none'),
    turn: optional(oneOf('choice', ['off']), 'With "off", it needs one again'),
  },
  example: EXAMPLE,
  job: 'Review',
  unnamed(words): Call {
    const { rest, ...which } = incidentsAndReason(words)
    if (which.incident.includes(','))
      throw new Refusal('several', "I waive one postmortem at a time, so I've changed nothing.", EXAMPLE)
    return sloCall('waive', { ...which, ...(rest === 'off' ? { turn: rest } : { reason: asReason(rest) }) })
  },
  async run({ reason, turn, ...which }, context, raw): Promise<Reply> {
    if (await isGuest(context.asker)) throw new Refusal('not-yours', 'Only a full member can waive a postmortem.')
    // The latest outage of a company is hardly ever the one that is meant.
    if (!which.incident && !which.name && !(await threadReview(await openReader(context)))) throw whichOutage()
    const view = await findView(which, sloCall('waive', raw), context)
    if (turn === 'off') {
      const waived = view.postmortem?.incidents.filter(({ postmortemWaiver }) => postmortemWaiver) ?? []
      if (waived.length === 0) throw new Refusal('changed-since', "That postmortem isn't waived.")
      return saveWaiver(waived, undefined, view.reader)
    }
    const incidents = incidentsToWaive(view)
    return reason ? saveWaiver(incidents, reason, view.reader) : reasonForm(incidents, view.reader)
  },
})
