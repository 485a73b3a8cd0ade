// Words a change of a review's lines, whether it comes from a command, a Yes or an Undo.

import { z } from 'zod'
import { isWorkspaces, mayRead } from '../../../core/access/rules.ts'
import { sloCall } from '../../../core/call.ts'
import { caveat, type Part, ranked, withParts } from '../../../core/parts.ts'
import {
  type Block,
  type Button,
  bold,
  compact,
  list,
  type Reply,
  smallText,
  spans,
  type Text,
  text,
} from '../../../core/reply.ts'
import { hasMention } from '../../../lib/format/mentions.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { ownersOf } from '../../../lib/format/owners.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Edit, Line } from '../../../store/record.ts'
import type { Change } from '../../record/change.ts'
import { FIELDS, lineTitle } from '../../record/line-kinds.ts'
import { editsOf, receipt, type Turn } from '../../record/receipt.ts'
import { type History, loadHistory } from '../actions/history.ts'
import { askWhichPerson } from '../actions/namesakes.ts'
import { namesTooManyOwners, TOO_MANY_OWNERS } from '../actions/parse/action.ts'
import { possibleOwners } from '../actions/parse/owner.ts'
import { knownWords } from '../actions/read.ts'
import { reminderCaveats } from '../actions/reminders.ts'
import { fieldsReceipt } from '../edit.ts'
import { lineFields, linesJson, lineText } from './json.ts'
import { actionCall, type IncidentsByReview, lineName, lineRef, loadIncidentsOf, seenIncidentsOf } from './names.ts'

export const linesAnswer = z.strictObject({
  type: z.literal('review-lines'),
  change: z.enum(['added', 'changed', 'dropped', 'undone', 'none']),
  lines: z.array(lineFields),
})
export type LinesAnswer = z.infer<typeof linesAnswer>

type LineEdit = Edit<'line'>

interface Around {
  readonly incidents: IncidentsByReview
  readonly history: History
}

const MOST_SHOWN = 12

const lineOf = ({ before, after }: LineEdit): Line => (after ?? before) as Line
const isDropped = ({ after }: LineEdit): boolean => !after || after.isRemoved

const hasNewOwner = (edit: LineEdit): boolean => !isDropped(edit) && edit.before?.owner !== edit.after?.owner

function changeOf(edits: readonly LineEdit[], { isUndo }: Change): LinesAnswer['change'] {
  if (isUndo) return 'undone'
  if (edits.every(isDropped)) return 'dropped'
  return edits.every(({ before }) => !before) ? 'added' : 'changed'
}

export function verbOf(edit: LineEdit): string {
  const { before, after } = edit
  if (isDropped(edit)) return 'Dropped'
  if (!before) return 'Added'
  if (before.isRemoved) return 'Brought back'
  if (before.isDone === after?.isDone) return 'Changed'
  return before.isDone ? 'Reopened' : 'Closed'
}

/** Whoever gives a shared action to one person may not have thought of the other. */
function formerOwnersText({ before, after }: LineEdit): string | false {
  const owners = ownersOf(before ?? {})
  const current = ownersOf(after ?? {})
  // A name that has given way to a person may be that person's.
  const mayStay = (owner: string): boolean => !hasMention(owner) && current.length === owners.length
  const former = owners.filter((owner) => !current.includes(owner) && !mayStay(owner))
  return owners.length > 1 && after !== null && former.length > 0 && `. It's no longer with ${listText(former)}.`
}

const apartText = ({ kind, review }: Line, incidents: IncidentsByReview): string | false =>
  kind === 'action' && !incidents.has(review) && ', without an incident'

function editText(edit: LineEdit, { incidents, history }: Around, turn: Turn): Text {
  const line = lineOf(edit)
  const words = isDropped(edit) ? line.text : lineText(line, turn, history)
  const old = edit.before && edit.before.text !== line.text && ` (was ${quoted(edit.before.text, 100)})`
  return spans(
    bold(`${verbOf(edit)} ${lineName(line, incidents, turn)}`),
    !edit.before && apartText(line, incidents),
    `: ${words}`,
    old,
    formerOwnersText(edit),
  )
}

function editBlocks(edits: readonly LineEdit[], around: Around, turn: Turn): Block[] {
  const { incidents, history } = around
  const [from, to] = edits.map(lineOf)
  // A line that gets another kind is dropped and added anew.
  if (edits.length === 2 && from?.isRemoved && to && !to.isRemoved && from.text === to.text)
    return [
      text(
        bold(`That's ${lineName(to, incidents, turn)} now`),
        apartText(to, incidents),
        `: ${lineText(to, turn, history)}`,
      ),
    ]
  const items = edits.slice(0, MOST_SHOWN).map((edit) => editText(edit, around, turn))
  if (items.length === 1) return [text(...items.flat())]
  const more =
    edits.length > MOST_SHOWN ? [text(`And ${plural(edits.length - MOST_SHOWN, 'more entry', 'more entries')}.`)] : []
  return [list(items), ...more]
}

/** A name in an action's words may be a vendor's or a bystander's, so it's only offered. */
function ownerButtons(line: Line, turn: Turn): (Button | undefined)[] {
  return possibleOwners(line.text, knownWords(turn)).map((owner) =>
    turn.context.button(`Assign to ${owner}`, sloCall('line', { line: lineRef(line), owner })),
  )
}

/** What people most likely do next with a line that they've just added. */
function nextButtons(line: Line, turn: Turn): Part[] {
  const { context } = turn
  if (line.kind === 'action' && line.owner) return [ranked('first', context.button('Change', actionCall(line)))]
  if (line.kind === 'action')
    return [
      { ...ranked('first', ...ownerButtons(line, turn)), isKept: true },
      ranked('first', context.button('Assign', actionCall(line))),
    ]
  if (line.kind !== 'note' && line.kind !== 'unsorted') return []
  const kinds = ['cause', 'fix', 'action'] as const
  const row = kinds.map((kind) => context.button(lineTitle(kind), sloCall('line', { line: lineRef(line), kind })))
  return [{ ...ranked('usual', ...row), menu: 'Keep it as' }]
}

/** The one line that is new, or that has just gone to a person, since a typed name may have meant somebody else. */
function lineToFollowUp(edits: readonly LineEdit[], { isUndo }: Change): Line | undefined {
  const isHandover = (edit: LineEdit): boolean => !isUndo && hasNewOwner(edit) && hasMention(lineOf(edit).owner ?? '')
  const [only, other] = edits.filter((edit) => !edit.before || isHandover(edit))
  return only && !other ? lineOf(only) : undefined
}

function caveatsFor(fresh: readonly Line[], incidents: IncidentsByReview, turn: Turn): string[] {
  const isOfOtherTeam = (line: Line): boolean => {
    const seen = seenIncidentsOf(line, incidents, turn)
    return seen.length > 0 && seen.every(({ place, toldIn }) => place !== line.place && toldIn !== line.place)
  }
  return compact([
    fresh.some((line) => !isWorkspaces(turn.viewer, line) && isOfOtherTeam(line)) &&
      "That's another channel's incident, so what you've added stays here.",
    fresh.some(({ kind, happenedAt }) => kind === 'timeline' && happenedAt === null) &&
      'A timeline entry without a time has no place in the order yet.',
  ])
}

function ownersCaveat(fresh: readonly Line[], turn: Turn): Part | undefined {
  const ownerless = fresh.filter(({ kind, owner }) => kind === 'action' && owner === null)
  const hasTooMany = ownerless.some(({ text }) => namesTooManyOwners(text, knownWords(turn)))
  return caveat(hasTooMany && `${TOO_MANY_OWNERS}, so I've left the names in its text.`)
}

/** An owner may change their action from a place that can't read it. */
const forOwnerAlone = ({ public: _, ...reply }: Reply): Reply => ({ ...reply, private: true })

export async function linesReceipt(change: Change, turn: Turn): Promise<Reply> {
  const written = editsOf('line', change)
  if (written.every((edit) => FIELDS.includes(lineOf(edit).kind))) return fieldsReceipt(change, turn)
  // A time of detection has no words to show.
  const edits = written.filter((edit) => lineOf(edit).kind !== 'detected')
  const kept = edits.filter((edit) => !isDropped(edit)).map(lineOf)
  const fresh = edits.filter(({ before }) => !before).map(lineOf)
  const all = edits.map(lineOf)
  const reassigned = edits.filter(hasNewOwner).map(lineOf)
  const [incidents, history, ofReminders, choice] = await Promise.all([
    loadIncidentsOf(all, turn),
    loadHistory(kept, turn),
    reminderCaveats(kept, turn),
    askWhichPerson(reassigned, turn),
  ])
  const caveats = [...caveatsFor(fresh, incidents, turn), ...ofReminders, ...compact([choice?.question])]
  const blocks = [...editBlocks(edits, { incidents, history }, turn), ...smallText(caveats.join(' '))]
  const answer: LinesAnswer = {
    type: 'review-lines',
    change: changeOf(edits, change),
    lines: linesJson(kept.length > 0 ? kept : all, history),
  }
  const latest = choice ? undefined : lineToFollowUp(edits, change)
  const next = latest ? nextButtons(latest, turn) : compact([choice && ranked('answer', ...choice.buttons)])
  const reply = withParts(receipt(change, blocks, answer, turn), ...next, ownersCaveat(fresh, turn))
  if (!all.every((line) => mayRead(turn.viewer, line))) return forOwnerAlone(reply)
  const begun = editsOf('review', change).find(({ before }) => !before)?.after
  return begun ? { ...reply, thread: { ...reply.thread, review: begun.id } } : reply
}
