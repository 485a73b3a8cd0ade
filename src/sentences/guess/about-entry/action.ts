// A message that names one of a review's actions, or has no words but that action's, is about it. It gets a question, and writes nothing.

import { askToConfirm } from '../../../core/ask-first.ts'
import { type Choice, sloCall } from '../../../core/call.ts'
import { compact } from '../../../core/reply.ts'
import { isSamePerson } from '../../../features/incidents/actions/parse/action.ts'
import { peopleIn } from '../../../features/incidents/actions/parse/owner.ts'
import { reviewFormCall } from '../../../features/incidents/buttons.ts'
import { actionCall, entriesRef } from '../../../features/incidents/entries/describe.ts'
import { hasWords } from '../../../features/incidents/entries/find.ts'
import { entriesToKeep } from '../../../features/incidents/entries/parse/labels.ts'
import { withRangesListed } from '../../../features/incidents/entries/parse/names.ts'
import { mention } from '../../../lib/format/mentions.ts'
import { ownersOf } from '../../../lib/format/owners.ts'
import { listText, shortened } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import type { Entry } from '../../../store/record.ts'
import { dueText } from '../../../values/due-day.ts'
import { surelyMeans } from '../../meanings/review.ts'
import { PAST } from '../../trouble/cues.ts'
import { clausesOf } from '../../trouble/edges.ts'
import { tellsOfTrouble } from '../../trouble/trouble.ts'
import { type Listener, type Said, saidIn, withPeopleJoined } from './said.ts'

export interface Heard extends Listener {
  readonly text: string
  readonly actions: readonly Entry[]
  /** The actions that the thread has just added. */
  readonly justAdded: readonly Entry[]
}

interface Change {
  readonly owner?: string | undefined
  readonly due?: string | undefined
  readonly from?: string | undefined
  readonly to?: string | undefined
}

const MOST_OFFERED = 3

const owns = (person: string, action: Entry): boolean => ownersOf(action).some((owner) => isSamePerson(owner, person))

/** Undefined unless the clauses plainly say one thing. */
function changeIn(clauses: readonly Said[], actions: readonly Entry[]): Change | undefined {
  const isOwner = (person: string): boolean =>
    actions.length > 0 && actions.every((action) => peopleIn(person).every((each) => owns(each, action)))
  const told = clauses.filter(({ isDenied }) => !isDenied)
  const [owner, second] = new Set(told.flatMap(({ people }) => people).filter((person) => !isOwner(person)))
  const [due, otherDay] = new Set(told.flatMap(({ days }) => days))
  const to = clauses.find(({ state }) => state)?.state
  if (second || otherDay || (to && (owner ?? due))) return undefined
  return (to ?? owner ?? due) ? { owner, due, to } : undefined
}

function actionsText(actions: readonly Entry[]): string {
  const [only, other] = actions
  if (only && !other) return `action ${only.number}, ${quoted(only.text)},`
  return `actions ${listText(actions.map(({ number }) => `${number}`))}`
}

function changeText({ owner, due, to }: Change, actions: readonly Entry[], { clock }: Heard): string {
  const named = actionsText(actions)
  const day = due && dueText(due, clock)
  if (to) return `${to === 'done' ? 'close' : 'drop'} ${named.replace(/,$/, '')}`
  return owner ? `give ${named} to ${owner}${day ? `, due ${day}` : ''}` : `make ${named} due ${day}`
}

const changeCall = (actions: readonly Entry[], change: Change) =>
  sloCall('line', { line: entriesRef(actions), ...change })

export const FORM: Choice = { label: 'Edit the review', call: reviewFormCall() }

export const asNote = (text: string): Choice => ({
  label: 'Keep it as a note',
  call: sloCall('note', { kind: 'note', text }),
})

function offerForm(actions: readonly Entry[], { text }: Heard): Refusal {
  const [only, other] = actions
  const forms =
    only && !other
      ? [{ label: 'Owner or day', call: actionCall(only) }, FORM]
      : actions.slice(0, 2).map((each) => ({ label: `Change action ${each.number}`, call: actionCall(each) }))
  // "Action 2: rotate the keys" may only number a new one.
  const isLabel = words(text)[0] === 'action' && entriesToKeep(text).length > 0
  const asNew = { label: "It's a new action", call: sloCall('note', { text }) }
  const message = `I can't tell what should change about ${actionsText(actions).replace(/,$/, '')}, so I've changed nothing. What do you want to do?`
  return new Refusal('guess', message).offering([...forms, isLabel ? asNew : asNote(text)])
}

function askToChange(actions: readonly Entry[], change: Change, heard: Heard, other: Choice): Refusal {
  const [only, second] = actions
  const form = only && !second && { label: 'Owner or day', call: actionCall(only) }
  const question = `Should I ${changeText(change, actions, heard)}?`
  return askToConfirm(question, changeCall(actions, change), compact([form, other]))
}

function askWhich(actions: readonly Entry[], change: Change): Refusal {
  const choices = actions.slice(-MOST_OFFERED).map((action) => ({
    label: shortened(`Action ${action.number}: ${action.text}`, 75),
    call: changeCall([action], change),
  }))
  return new Refusal('which', 'Which action do you mean?', '/slo actions').offering(choices)
}

export const NUMBERED = /\b(?:action|item)s? #?(\d{1,3}(?:(?:, ?| and )\d{1,3})*)(?![\d%]|[:.]\d)/i

/** The review's actions that a text calls by their numbers, and the text without that name. */
export function namedByNumber({ text, actions }: Heard): { named: Entry[]; rest: string } | undefined {
  const listed = withRangesListed(text)
  const [name = '', list = ''] = NUMBERED.exec(listed) ?? []
  const numbers = list.match(/\d+/g)?.map(Number) ?? []
  const named = actions.filter(({ number }) => numbers.includes(number))
  // A number that's no action's stays among the other words.
  const others = numbers.filter((wanted) => !named.some(({ number }) => number === wanted))
  return named.length > 0 ? { named, rest: listed.replace(name, others.join(' ')) } : undefined
}

const clausesSaid = (text: string, heard: Heard): Said[] =>
  clausesOf(withPeopleJoined(text, heard)).map((clause) => saidIn(clause, heard))

/** For "action 2 belongs to ines". If any of its words are left over, the action's form is offered. */
export function askAboutNumbered(named: readonly Entry[], rest: string, heard: Heard): Refusal {
  const clauses = clausesSaid(rest, heard)
  const isOwn = ({ rest: left }: Said): boolean => hasWords(named.map(({ text }) => text).join(' '), left)
  const change = clauses.every(isOwn) ? changeIn(clauses, named) : undefined
  return change ? askToChange(named, change, heard, asNote(heard.text)) : offerForm(named, heard)
}

/** "Ana left, reassign her actions to Di" names them by their owner. */
function byOwner(clauses: readonly Said[], heard: Heard): Refusal | undefined {
  const said = words(heard.text)
  if (!said.includes('actions') || !clauses.some(({ hasCue }) => hasCue)) return undefined
  const people = clauses.flatMap(({ people }) => people)
  const ownedBy = (person: string): Entry[] => heard.actions.filter((action) => !action.isDone && owns(person, action))
  const [from, to, third] = new Set(people)
  // In "Di takes Ana's actions", the new owner comes first.
  const isOldFirst = ownedBy(from ?? '-').length > 0
  const leaving = (isOldFirst ? from : to) ?? '-'
  const owned = ownedBy(leaving)
  const owner = isOldFirst ? to : from
  return owned.length > 0 && owner && !third
    ? askToChange(owned, { owner, from: leaving }, heard, asNote(heard.text))
    : undefined
}

/** "Priya is taking the runbook instead". Another clause may give a reason, but no owner or day. */
function byWords(clauses: readonly Said[], heard: Heard): Refusal | undefined {
  const isAbout = (action: Entry, { rest }: Said): boolean => rest.length > 0 && hasWords(action.text, rest)
  const fits = heard.actions.filter((action) => !action.isDone && clauses.some((clause) => isAbout(action, clause)))
  const isOwn = (clause: Said): boolean => fits.some((action) => isAbout(action, clause))
  const own = clauses.filter(isOwn)
  const isBesideOtherTask = clauses.some((clause) => !isOwn(clause) && clause.rest[1] && clause.people[0])
  // In "I'm out next week, Priya takes the runbook", the day is a reason.
  const following = clauses.slice(clauses.findIndex(isOwn)).filter(({ rest }) => rest.length === 0)
  const change = fits.length > 0 && !isBesideOtherTask ? changeIn([...own, ...following], fits) : undefined
  // In a review, "the rollback is done" is more likely an event.
  if (!change || change.to === 'done') return undefined
  const asNew = { label: "It's a new action", call: sloCall('note', { kind: 'action', text: heard.text }) }
  return fits.length > 1 ? askWhich(fits, change) : askToChange(fits, change, heard, asNew)
}

/** "Owner is ines" and "due 19 March" have no words of their own, so they're about the latest action. */
function byPointing(clauses: readonly Said[], heard: Heard): Refusal | undefined {
  const { actions, justAdded, text } = heard
  const change = clauses.every(({ rest }) => rest.length === 0) ? changeIn(clauses, []) : undefined
  if (!change || change.to) return undefined
  const lacksIt = ({ owner, due }: Entry): boolean => (change.owner ? owner : due) === null
  const fillsGap = justAdded.some(lacksIt) && !surelyMeans(text, 'talk')
  if (!fillsGap && !clauses.some(({ hasCue }) => hasCue)) return undefined
  const open = justAdded.length > 0 ? justAdded : actions.filter(({ isDone }) => !isDone)
  const meant = open.some(lacksIt) ? open.filter(lacksIt) : open
  if (meant.length === 0) return undefined
  return meant.length > 1 ? askWhich(meant, change) : askToChange(meant, change, heard, asNote(text))
}

/** Undefined if it's about something else, or also tells what happened. */
export function askAboutUnnumbered(heard: Heard): Refusal | undefined {
  const { text } = heard
  if (tellsOfTrouble(text) || PAST.test(text)) return undefined
  const clauses = clausesSaid(text, heard)
  const mayOnlyMention = text.includes('?') || words(text).includes('thanks')
  if (mayOnlyMention && !clauses.some(({ hasCue }) => hasCue)) return undefined
  return byOwner(clauses, heard) ?? byWords(clauses, heard) ?? byPointing(clauses, heard)
}

/** "Priya is taking over from me" names no action, so it may be about the incident, or about all of the speaker's. */
export function askAboutLead(heard: Heard): Refusal | undefined {
  const { text, speaker, actions } = heard
  if (!words(text).includes('over') || text.includes('?')) return undefined
  const clause = clausesSaid(text, heard).find(({ hasCue, isDenied, rest }) => hasCue && !isDenied && rest.length === 0)
  const [person, other] = clause?.people ?? []
  if (!person || other) return undefined
  const from = mention(speaker)
  const own = actions.filter((action) => !action.isDone && owns(from, action) && from !== person)
  const handOver = own.length > 0 && { label: 'Hand over my actions', call: changeCall(own, { owner: person, from }) }
  return askToConfirm(
    `Should I make ${person} the lead?`,
    sloCall('edit', { lead: person }),
    compact([handOver, asNote(text)]),
  )
}
