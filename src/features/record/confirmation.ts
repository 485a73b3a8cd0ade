// What the replies to all changes share: the channel sees them, and they have an Undo.

import type { Context } from '../../core/context.ts'
import {
  type Answer,
  type Block,
  type Button,
  buttons,
  caveat,
  compact,
  type Maybe,
  type Reply,
  withParts,
} from '../../core/reply.ts'
import { listText } from '../../lib/format/text.ts'
import { FIELD_NAMES } from '../../store/incident-fields.ts'
import type { Change, Edit, RowKind } from '../../store/record.ts'
import { lapsesWaiver } from './coverage.ts'
import { reachesOthers, spreadsNote } from './permissions.ts'
import { hereOf, type Reader, sloOf } from './reader.ts'
import { undoCall } from './refs.ts'
import { othersText } from './saving/exposure.ts'

/** The reader of a command, whose reply can have buttons. */
export type Turn = Reader<Context>

/** Words a change, whether it comes from a command, a Yes or an Undo. Its reader has the SLOs as they were before. */
export type Confirmation = (change: Change, turn: Turn) => Reply | Promise<Reply>

export const editsOf = <K extends RowKind>(kind: K, { edits }: Pick<Change, 'edits'>): Edit<K>[] =>
  edits.filter((edit) => edit.kind === kind) as Edit<K>[]

/** Whether only this place sees an incident after an edit: it's on a private SLO here, or is this place's own report again. */
function staysHere({ before, after }: Edit<'incident'>, turn: Turn): boolean {
  if (!after) return false
  const here = hereOf(turn.viewer)
  const slo = sloOf(after, turn)
  if (slo?.place === here) return !slo.shared
  const isLocalReport = !after.isLogged && after.audience !== 'public'
  return isLocalReport && after.place === here && before?.place !== here
}

/** What others see of these edits, to follow "Other channels", such as "can see that too". */
function incidentReadersText(edits: readonly Edit<'incident'>[], turn: Turn): string {
  if (edits.every((edit) => staysHere(edit, turn))) return "can't see the incident any more"
  if (edits.every(({ after }) => !after || after.isRemoved)) return 'can see that too'
  const values = compact([
    ...['times', 'share', ...FIELD_NAMES],
    edits.some(({ before, after }) => after?.service && after.service !== before?.service) && 'service',
    edits.some((edit) => spreadsNote(edit, turn)) && 'note',
  ])
  return `can see the incident's ${listText(values)}`
}

/** Says who else sees a change from a closed place, since people there may take it for private. Empty if nobody does. */
function readersText(change: Change, turn: Turn): string {
  const edits = change.edits.filter((edit) => reachesOthers(edit, turn))
  const incidents = editsOf('incident', { edits })
  const hasWords = edits.length > incidents.length
  const who = othersText(turn)
  return compact([
    incidents.length > 0 && `${who} ${incidentReadersText(incidents, turn)}.`,
    hasWords && `${who} can read that part of the review, so they see your change too.`,
  ]).join(' ')
}

const LAPSED = "The postmortem isn't waived any more, because the outage has changed since that decision."

/** The reply to a saved change. It adds **Undo**, and says if a waiver has lapsed, or if people outside a closed place see the change. */
export function confirmation<A extends Answer>(
  change: Change,
  blocks: readonly Block[],
  answer: A,
  turn: Turn,
  ...otherButtons: readonly Maybe<Button>[]
): Reply<A> {
  const undo = undoCall(change)
  const row = buttons([turn.context.button(change.isUndo ? 'Redo' : 'Undo', undo), ...otherButtons])
  const thread = change.isUndo ? {} : { undo }
  const reply: Reply<A> = { public: true, blocks: [...blocks, ...row], answer, thread }
  const lapsed = editsOf('incident', change).some(lapsesWaiver) && LAPSED
  return withParts(reply, caveat(lapsed), caveat(readersText(change, turn)))
}
