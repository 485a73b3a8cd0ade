// Confirms a change of a review's entries, whether it comes from a command, a Yes or an Undo.

import { z } from 'zod'
import { isWorkspaces, mayRead } from '../../../core/access/rules.ts'
import { asAnyReader, isConfined } from '../../../core/access/viewer.ts'
import { sloCall } from '../../../core/call.ts'
import type { Person } from '../../../core/platform/people.ts'
import {
  type Block,
  type Button,
  bold,
  caveat,
  compact,
  list,
  type Maybe,
  type Part,
  type Reply,
  ranked,
  smallText,
  spans,
  type Text,
  text,
  withParts,
} from '../../../core/reply.ts'
import { hasMention, mention } from '../../../lib/format/mentions.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { ownerField, ownersOf } from '../../../lib/format/owners.ts'
import { cut, listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Change, Edit, Entry } from '../../../store/record.ts'
import { confirmation, editsOf, type Turn } from '../../record/confirmation.ts'
import { entryTitle, FIELDS } from '../../record/entry-kinds.ts'
import { findPeople } from '../../record/named-owners.ts'
import { type History, loadHistory } from '../actions/history.ts'
import { knownWords, namesTooManyOwners, TOO_MANY_OWNERS } from '../actions/parse/action.ts'
import { possibleOwners } from '../actions/parse/owner.ts'
import { reminderCaveats } from '../actions/reminders/setting.ts'
import { fieldsConfirmation } from '../revision-confirmation.ts'
import {
  actionCall,
  entriesJson,
  entryFields,
  entryJson,
  entryName,
  entryRef,
  entryText,
  type IncidentsByReview,
  isOpenAction,
  loadIncidentsOf,
  seenIncidentsOf,
} from './describe.ts'

export const entriesAnswer = z.strictObject({
  type: z.literal('review-lines'),
  change: z.enum(['added', 'changed', 'dropped', 'undone', 'none']),
  lines: z.array(entryFields),
})
export type EntriesAnswer = z.infer<typeof entriesAnswer>

/** The JSON of a reply that has changed none of these entries. */
export function unchangedAnswer(entries: readonly Entry[]): EntriesAnswer {
  return { type: 'review-lines', change: 'none', lines: entries.map(entryJson) }
}

type EntryEdit = Edit<'line'>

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

/** Names who no longer has a shared action, since whoever gives it to one person may not have thought of the other. */
function formerOwnersText({ before, after }: EntryEdit): string | false {
  const previous = ownersOf(before ?? {})
  const current = ownersOf(after ?? {})
  // A name that has given way to a person may be that person's.
  const mayStay = (owner: string): boolean => !hasMention(owner) && current.length === previous.length
  const former = previous.filter((owner) => !current.includes(owner) && !mayStay(owner))
  return previous.length > 1 && after !== null && former.length > 0 && `. It's no longer with ${listText(former)}.`
}

/** Gives ", without an incident" for an action whose review has none. */
const apartText = ({ kind, review }: Entry, incidents: IncidentsByReview): string | false =>
  kind === 'action' && !incidents.has(review) && ', without an incident'

/** Such as "Changed #3, cause 1: the disk filled up (was “a full disk”)". */
function editText(edit: EntryEdit, incidents: IncidentsByReview, history: History, turn: Turn): Text {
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

/** One sentence for one edit, or a list for several. */
function editBlocks(
  edits: readonly EntryEdit[],
  incidents: IncidentsByReview,
  history: History,
  turn: Turn,
): Block[] {
  const [from, to] = edits.map(entryOf)
  // An entry that gets another kind or review is dropped and added anew.
  const isMove = edits.length === 2 && from?.isRemoved && to && !to.isRemoved && from.text === to.text
  if (isMove) {
    const heading = bold(`That's ${entryName(to, incidents, turn)} now`)
    return [text(heading, apartText(to, incidents), `: ${entryText(to, turn, history)}`)]
  }
  const items = edits.slice(0, MOST_SHOWN).map((edit) => editText(edit, incidents, history, turn))
  if (items.length === 1) return [text(...items.flat())]
  const hidden = edits.length - MOST_SHOWN
  return compact([list(items), hidden > 0 && text(`And ${plural(hidden, 'more entry', 'more entries')}.`)])
}

/** Buttons for what people most likely do next with a new entry: assign an action, or give a note a kind. */
function nextButtons(entry: Entry, turn: Turn): Part[] {
  const { context } = turn
  const line = entryRef(entry)
  if (entry.kind === 'note' || entry.kind === 'unsorted') {
    const kinds = ['cause', 'fix', 'action'] as const
    const row = kinds.map((kind) => context.button(entryTitle(kind), sloCall('line', { line, kind })))
    return [{ ...ranked('usual', ...row), menu: 'Keep it as' }]
  }
  if (entry.kind !== 'action') return []
  if (entry.owner) return [ranked('first', context.button('Change', actionCall(entry)))]
  // A name in an action's words may be a vendor's or a bystander's, so it's only offered.
  const names = possibleOwners(entry.text, knownWords(turn))
  const row = names.map((owner) => context.button(`Assign to ${owner}`, sloCall('line', { line, owner })))
  return [{ ...ranked('first', ...row), isKept: true }, ranked('first', context.button('Assign', actionCall(entry)))]
}

/** The one entry that is new, or that has just gone to a person, since a typed name may have meant somebody else. */
function entryToFollowUp(edits: readonly EntryEdit[], { isUndo }: Change): Entry | undefined {
  const isHandover = (edit: EntryEdit): boolean =>
    !isUndo && hasNewOwner(edit) && hasMention(entryOf(edit).owner ?? '')
  const [only, other] = edits.filter((edit) => !edit.before || isHandover(edit))
  return only && !other ? entryOf(only) : undefined
}

/** Warns if new entries stay here although their incident is another channel's, or are events without a time. */
function caveatsFor(newEntries: readonly Entry[], incidents: IncidentsByReview, turn: Turn): string[] {
  const isOfOtherTeam = (entry: Entry): boolean => {
    const seen = seenIncidentsOf(entry, incidents, turn)
    return seen.length > 0 && seen.every(({ place, toldIn }) => place !== entry.place && toldIn !== entry.place)
  }
  return compact([
    newEntries.some((entry) => !isWorkspaces(turn.viewer, entry) && isOfOtherTeam(entry)) &&
      "That's another channel's incident, so what you've added stays here.",
    newEntries.some(({ kind, happenedAt }) => kind === 'timeline' && happenedAt === null) &&
      'A timeline entry without a time has no place in the order yet.',
  ])
}

function ownersCaveat(newEntries: readonly Entry[], turn: Turn): Part | undefined {
  const ownerless = newEntries.filter(({ kind, owner }) => kind === 'action' && owner === null)
  const hasTooMany = ownerless.some(({ text }) => namesTooManyOwners(text, knownWords(turn)))
  return caveat(hasTooMany && `${TOO_MANY_OWNERS}, so I've left the names in its text.`)
}

/** An owner may change their action from a place that can't read it. */
const forOwnerAlone = ({ public: _, ...reply }: Reply): Reply => ({ ...reply, private: true })

/** Undo is the third button. With more people, the action's form has a picker. */
const MOST_OFFERED = 2
const LONGEST_LABEL = 70

interface AmbiguousOwner {
  readonly action: Entry
  readonly name: string
  readonly people: readonly Person[]
}

/** Their full name, and what else tells them apart if somebody has the same. */
function personLabel({ id, names }: Person, people: readonly Person[]): string {
  const [full = ''] = names
  const isShared = people.some((other) => other.id !== id && other.names[0] === full)
  return cut(isShared ? `${full} (${names.slice(1).at(-1) ?? id})` : full, LONGEST_LABEL)
}

/** A button for each person whom an owner's name fits, or else one that opens the picker. */
async function personButtons({ action, name, people }: AmbiguousOwner, { context }: Turn): Promise<Maybe<Button>[]> {
  // Guests and other companies don't get to know who else works here.
  if (people.length > MOST_OFFERED || isConfined(await asAnyReader(context)))
    return [context.button('Pick the person', actionCall(action))]
  return people.map((person) => {
    const owner = ownerField(ownersOf(action).map((each) => (each === name ? mention(person.id) : each))) ?? ''
    return context.button(personLabel(person, people), sloCall('line', { line: entryRef(action), owner }))
  })
}

/** Asks who is meant if an owner's name fits several people, as "Sam" may. The buttons are for the first such name. */
async function askWhichPerson(
  entries: readonly Entry[],
  turn: Turn,
): Promise<{ question: string; buttons: Maybe<Button>[] } | undefined> {
  const lookups = entries
    .filter(isOpenAction)
    .flatMap((action) =>
      ownersOf(action).map(async (name) => ({ action, name, people: await findPeople(name, action, turn) })),
    )
  const [first, ...others] = (await Promise.all(lookups)).filter(({ people }) => people.length > 1)
  if (!first) return undefined
  const which = entries.length > 1 ? ` for action ${first.action.number}` : ''
  const otherNames = [...new Set(others.map(({ action, name }) => `${quoted(name)} in action ${action.number}`))]
  const likewise = otherNames.length > 0 ? ` The same goes for ${otherNames.join(', ')}.` : ''
  return {
    question: `${quoted(first.name)} fits several people, so I can't ping them until you pick one${which}.${likewise}`,
    buttons: await personButtons(first, turn),
  }
}

/** Says what a change has done to entries, with caveats on reminders and owners, and buttons for the next step. */
export async function entriesConfirmation(change: Change, turn: Turn): Promise<Reply> {
  const written = editsOf('line', change)
  if (written.every((edit) => FIELDS.includes(entryOf(edit).kind))) return fieldsConfirmation(change, turn)
  // A time of detection has no words to show.
  const edits = written.filter((edit) => entryOf(edit).kind !== 'detected')
  const kept = edits.filter((edit) => !isDropped(edit)).map(entryOf)
  const newEntries = edits.filter(({ before }) => !before).map(entryOf)
  const entries = edits.map(entryOf)
  const reassigned = edits.filter(hasNewOwner).map(entryOf)
  const [incidents, history, reminderNotes, choice] = await Promise.all([
    loadIncidentsOf(entries, turn),
    loadHistory(kept, turn),
    reminderCaveats(kept, turn),
    askWhichPerson(reassigned, turn),
  ])
  const caveats = [...caveatsFor(newEntries, incidents, turn), ...reminderNotes, ...compact([choice?.question])]
  const blocks = [...editBlocks(edits, incidents, history, turn), ...smallText(caveats.join(' '))]
  const answer: EntriesAnswer = {
    type: 'review-lines',
    change: changeOf(edits, change),
    lines: entriesJson(kept.length > 0 ? kept : entries, history),
  }
  const followedUp = choice ? undefined : entryToFollowUp(edits, change)
  const next = followedUp ? nextButtons(followedUp, turn) : compact([choice && ranked('answer', ...choice.buttons)])
  const reply = withParts(confirmation(change, blocks, answer, turn), ...next, ownersCaveat(newEntries, turn))
  if (!entries.every((entry) => mayRead(turn.viewer, entry))) return forOwnerAlone(reply)
  const newReview = editsOf('review', change).find(({ before }) => !before)?.after
  return newReview ? { ...reply, thread: { ...reply.thread, review: newReview.id } } : reply
}
