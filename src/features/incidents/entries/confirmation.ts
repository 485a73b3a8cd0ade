// Words a change of a review's entries, whether it comes from a command, a Yes or an Undo.

import { z } from 'zod'
import { isWorkspaces, mayRead } from '../../../core/access/rules.ts'
import { sloCall } from '../../../core/call.ts'
import {
  type Block,
  type Button,
  bold,
  caveat,
  compact,
  list,
  type Part,
  type Reply,
  ranked,
  smallText,
  spans,
  type Text,
  text,
  withParts,
} from '../../../core/reply.ts'
import { hasMention } from '../../../lib/format/mentions.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { ownersOf } from '../../../lib/format/owners.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Change, Edit, Entry } from '../../../store/record.ts'
import { confirmation, editsOf, type Turn } from '../../record/confirmation.ts'
import { entryTitle, FIELDS } from '../../record/entry-kinds.ts'
import { type History, loadHistory } from '../actions/history.ts'
import { askWhichPerson } from '../actions/namesakes.ts'
import { namesTooManyOwners, TOO_MANY_OWNERS } from '../actions/parse/action.ts'
import { possibleOwners } from '../actions/parse/owner.ts'
import { knownWords } from '../actions/read.ts'
import { reminderCaveats } from '../actions/reminders.ts'
import { fieldsConfirmation } from '../revision-confirmation.ts'
import { entriesJson, entryFields, entryText } from './json.ts'
import { actionCall, entryName, entryRef, type IncidentsByReview, loadIncidentsOf, seenIncidentsOf } from './names.ts'

export const entriesAnswer = z.strictObject({
  type: z.literal('review-lines'),
  change: z.enum(['added', 'changed', 'dropped', 'undone', 'none']),
  lines: z.array(entryFields),
})
export type EntriesAnswer = z.infer<typeof entriesAnswer>

type EntryEdit = Edit<'line'>

interface Around {
  readonly incidents: IncidentsByReview
  readonly history: History
}

const MOST_SHOWN = 12

const entryOf = ({ before, after }: EntryEdit): Entry => (after ?? before) as Entry
const isDropped = ({ after }: EntryEdit): boolean => !after || after.isRemoved

const hasNewOwner = (edit: EntryEdit): boolean => !isDropped(edit) && edit.before?.owner !== edit.after?.owner

function changeOf(edits: readonly EntryEdit[], { isUndo }: Change): EntriesAnswer['change'] {
  if (isUndo) return 'undone'
  if (edits.every(isDropped)) return 'dropped'
  return edits.every(({ before }) => !before) ? 'added' : 'changed'
}

export function verbOf(edit: EntryEdit): string {
  const { before, after } = edit
  if (isDropped(edit)) return 'Dropped'
  if (!before) return 'Added'
  if (before.isRemoved) return 'Brought back'
  if (before.isDone === after?.isDone) return 'Changed'
  return before.isDone ? 'Reopened' : 'Closed'
}

/** Whoever gives a shared action to one person may not have thought of the other. */
function formerOwnersText({ before, after }: EntryEdit): string | false {
  const owners = ownersOf(before ?? {})
  const current = ownersOf(after ?? {})
  // A name that has given way to a person may be that person's.
  const mayStay = (owner: string): boolean => !hasMention(owner) && current.length === owners.length
  const former = owners.filter((owner) => !current.includes(owner) && !mayStay(owner))
  return owners.length > 1 && after !== null && former.length > 0 && `. It's no longer with ${listText(former)}.`
}

const apartText = ({ kind, review }: Entry, incidents: IncidentsByReview): string | false =>
  kind === 'action' && !incidents.has(review) && ', without an incident'

function editText(edit: EntryEdit, { incidents, history }: Around, turn: Turn): Text {
  const entry = entryOf(edit)
  const words = isDropped(edit) ? entry.text : entryText(entry, turn, history)
  const old = edit.before && edit.before.text !== entry.text && ` (was ${quoted(edit.before.text, 100)})`
  return spans(
    bold(`${verbOf(edit)} ${entryName(entry, incidents, turn)}`),
    !edit.before && apartText(entry, incidents),
    `: ${words}`,
    old,
    formerOwnersText(edit),
  )
}

function editBlocks(edits: readonly EntryEdit[], around: Around, turn: Turn): Block[] {
  const { incidents, history } = around
  const [from, to] = edits.map(entryOf)
  // An entry that gets another kind is dropped and added anew.
  if (edits.length === 2 && from?.isRemoved && to && !to.isRemoved && from.text === to.text)
    return [
      text(
        bold(`That's ${entryName(to, incidents, turn)} now`),
        apartText(to, incidents),
        `: ${entryText(to, turn, history)}`,
      ),
    ]
  const items = edits.slice(0, MOST_SHOWN).map((edit) => editText(edit, around, turn))
  if (items.length === 1) return [text(...items.flat())]
  const more =
    edits.length > MOST_SHOWN ? [text(`And ${plural(edits.length - MOST_SHOWN, 'more entry', 'more entries')}.`)] : []
  return [list(items), ...more]
}

/** A name in an action's words may be a vendor's or a bystander's, so it's only offered. */
function ownerButtons(entry: Entry, turn: Turn): (Button | undefined)[] {
  return possibleOwners(entry.text, knownWords(turn)).map((owner) =>
    turn.context.button(`Assign to ${owner}`, sloCall('line', { line: entryRef(entry), owner })),
  )
}

/** What people most likely do next with an entry that they've just added. */
function nextButtons(entry: Entry, turn: Turn): Part[] {
  const { context } = turn
  if (entry.kind === 'action' && entry.owner) return [ranked('first', context.button('Change', actionCall(entry)))]
  if (entry.kind === 'action')
    return [
      { ...ranked('first', ...ownerButtons(entry, turn)), isKept: true },
      ranked('first', context.button('Assign', actionCall(entry))),
    ]
  if (entry.kind !== 'note' && entry.kind !== 'unsorted') return []
  const kinds = ['cause', 'fix', 'action'] as const
  const row = kinds.map((kind) => context.button(entryTitle(kind), sloCall('line', { line: entryRef(entry), kind })))
  return [{ ...ranked('usual', ...row), menu: 'Keep it as' }]
}

/** The one entry that is new, or that has just gone to a person, since a typed name may have meant somebody else. */
function entryToFollowUp(edits: readonly EntryEdit[], { isUndo }: Change): Entry | undefined {
  const isHandover = (edit: EntryEdit): boolean => !isUndo && hasNewOwner(edit) && hasMention(entryOf(edit).owner ?? '')
  const [only, other] = edits.filter((edit) => !edit.before || isHandover(edit))
  return only && !other ? entryOf(only) : undefined
}

function caveatsFor(fresh: readonly Entry[], incidents: IncidentsByReview, turn: Turn): string[] {
  const isOfOtherTeam = (entry: Entry): boolean => {
    const seen = seenIncidentsOf(entry, incidents, turn)
    return seen.length > 0 && seen.every(({ place, toldIn }) => place !== entry.place && toldIn !== entry.place)
  }
  return compact([
    fresh.some((entry) => !isWorkspaces(turn.viewer, entry) && isOfOtherTeam(entry)) &&
      "That's another channel's incident, so what you've added stays here.",
    fresh.some(({ kind, happenedAt }) => kind === 'timeline' && happenedAt === null) &&
      'A timeline entry without a time has no place in the order yet.',
  ])
}

function ownersCaveat(fresh: readonly Entry[], turn: Turn): Part | undefined {
  const ownerless = fresh.filter(({ kind, owner }) => kind === 'action' && owner === null)
  const hasTooMany = ownerless.some(({ text }) => namesTooManyOwners(text, knownWords(turn)))
  return caveat(hasTooMany && `${TOO_MANY_OWNERS}, so I've left the names in its text.`)
}

/** An owner may change their action from a place that can't read it. */
const forOwnerAlone = ({ public: _, ...reply }: Reply): Reply => ({ ...reply, private: true })

export async function entriesConfirmation(change: Change, turn: Turn): Promise<Reply> {
  const written = editsOf('line', change)
  if (written.every((edit) => FIELDS.includes(entryOf(edit).kind))) return fieldsConfirmation(change, turn)
  // A time of detection has no words to show.
  const edits = written.filter((edit) => entryOf(edit).kind !== 'detected')
  const kept = edits.filter((edit) => !isDropped(edit)).map(entryOf)
  const fresh = edits.filter(({ before }) => !before).map(entryOf)
  const all = edits.map(entryOf)
  const reassigned = edits.filter(hasNewOwner).map(entryOf)
  const [incidents, history, ofReminders, choice] = await Promise.all([
    loadIncidentsOf(all, turn),
    loadHistory(kept, turn),
    reminderCaveats(kept, turn),
    askWhichPerson(reassigned, turn),
  ])
  const caveats = [...caveatsFor(fresh, incidents, turn), ...ofReminders, ...compact([choice?.question])]
  const blocks = [...editBlocks(edits, { incidents, history }, turn), ...smallText(caveats.join(' '))]
  const answer: EntriesAnswer = {
    type: 'review-lines',
    change: changeOf(edits, change),
    lines: entriesJson(kept.length > 0 ? kept : all, history),
  }
  const latest = choice ? undefined : entryToFollowUp(edits, change)
  const next = latest ? nextButtons(latest, turn) : compact([choice && ranked('answer', ...choice.buttons)])
  const reply = withParts(confirmation(change, blocks, answer, turn), ...next, ownersCaveat(fresh, turn))
  if (!all.every((entry) => mayRead(turn.viewer, entry))) return forOwnerAlone(reply)
  const begun = editsOf('review', change).find(({ before }) => !before)?.after
  return begun ? { ...reply, thread: { ...reply.thread, review: begun.id } } : reply
}
