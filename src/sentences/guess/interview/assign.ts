// Turns the answer to a question on an action's owner or day into the call that saves it.

import { printJson, sloCall } from '../../../core/call.ts'
import { compact } from '../../../core/reply.ts'
import { beginsWithVerb } from '../../../features/incidents/actions/parse/owner.ts'
import { entryRef } from '../../../features/incidents/entries/describe.ts'
import type { Assigned } from '../../../features/incidents/interview/answer.ts'
import type { Turn } from '../../../features/record/confirmation.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { keywords } from '../../../lib/search/terms.ts'
import { words } from '../../../lib/search/words.ts'
import type { Entry } from '../../../store/record.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { valuesIn } from '../../../values/values.ts'
import type { Answer, Open } from '../../interview/lead.ts'
import { CORRECTS, PAST } from '../../trouble/cues.ts'
import { type Clause, saysUnknown, splitAnswer, takesBack, textOf, typedText } from './clauses.ts'
import { type Assignment, assignmentIn, undertakingIn, withoutDue } from './owner.ts'

const ORDINALS = ['first', 'second', 'third']

/** The action that a word points at: "second" by its place, or "canary" if only one action has that word. A capitalised word may be a name. */
function actionPointedAt(word: string, next: string, actions: readonly Entry[]): Entry | undefined {
  const place = ORDINALS.indexOf(words(word)[0] ?? '')
  if (place >= 0 && words(next)[0] !== 'of') return actions[place]
  const [key] = keywords(word)
  const [only, other] = actions.filter(({ text }) => key !== undefined && keywords(text).includes(key))
  return other || /^\p{Lu}/u.test(word) ? undefined : only
}

/** Parts a clause into the actions that it names and its other words: "Tom takes the canary" gives that action and "Tom takes the". */
function splitClause(text: string, actions: readonly Entry[]): { readonly named: Entry[]; readonly rest: string } {
  const tokens = text.split(' ')
  const pointed = tokens.map((word, at) => actionPointedAt(word, tokens[at + 1] ?? '', actions))
  const named = [...new Set(pointed.filter((action) => action !== undefined))]
  const isShared = (word: string): boolean =>
    keywords(word).some((key) => named.some((each) => keywords(each.text).includes(key)))
  return { named, rest: tokens.filter((word, at) => !pointed[at] && !isShared(word)).join(' ') }
}

/**
 * Reads "Tom takes the canary, Ana the tests, both by Friday".
 * Empty unless some clause names an action, and each has an owner or a day and nothing else.
 * @param asked the action that a clause is about, as long as none has been named
 */
function assignmentsIn(clauses: readonly Clause[], actions: readonly Entry[], asked: Entry, turn: Turn): Assigned[] {
  const all: Assigned[] = []
  let meant: readonly Entry[] = [asked]
  let namesAny = false
  for (const { text } of clauses) {
    // The words of a day name no action, even if one has them too.
    const dated = withoutDue(text, turn)
    if (dated.isPartial) return []
    const { named, rest } = splitClause(dated.due ? dated.rest : text, actions)
    const { owner, due, isForAll = false } = assignmentIn(compact([rest, dated.due]).join(' '), turn) ?? {}
    if (named.length > 1 || (owner ?? due) === undefined) return []
    namesAny ||= named.length > 0
    if (named.length > 0) meant = named
    const lacking = actions.filter((action) => (owner ? action.owner : action.due) === null)
    all.push(...(isForAll ? lacking : meant).map(({ id }) => ({ id, owner, due })))
  }
  return namesAny ? all : []
}

const actionsOf = ({ seen }: Open): Entry[] => seen?.entries.filter(({ kind }) => kind === 'action') ?? []

/**
 * The action that an answer is about. That's the one asked about, unless a correction such as "no, make it Tuesday" goes back to the
 * last one.
 */
function actionMeant(text: string, open: Open): Entry | undefined {
  const { question, answered = '' } = open
  const actions = actionsOf(open)
  const last =
    actions.find(({ id }) => answered.endsWith(id)) ?? (answered === 'actions' ? actions.at(-1) : undefined)
  return CORRECTS.test(text) && last && words(text).length > 2 ? last : question?.action
}

const OPENS_REMARK = wordSet('as since because if like')
const castsDoubt = hasAnyOf('or, not, t, no')

/** Whether the clauses are an aside such as "as I said" or "if all goes well", which changes nothing of the answer before them. */
function isRemark(clauses: readonly Clause[]): boolean {
  const text = typedText(clauses)
  if (valuesIn(text).length > 0 || takesBack(text) || castsDoubt(text) || beginsWithVerb(text)) return false
  return OPENS_REMARK.has(words(text)[0] ?? '')
}

/**
 * The owner and the day that a message opens with, and the clauses after them. It tries the whole message first, then ever shorter
 * openings.
 */
function openingAssignment(clauses: readonly Clause[], action: Entry, { turn }: Open) {
  const firstSentence = clauses.filter(({ sentence }) => sentence === 0)
  const parse = (part: readonly Clause[]): Assignment | undefined =>
    assignmentIn(textOf(part), turn) ??
    (part === firstSentence ? undertakingIn(textOf(part), action, turn) : undefined)
  const opening = [clauses, firstSentence, firstSentence.slice(0, 2), firstSentence.slice(0, 1)].find(parse)
  const assignment = opening && parse(opening)
  if (!opening || !assignment) return undefined
  const others = clauses.slice(opening.length)
  const [next] = others
  if (next?.sentence !== 0 || (assignment.due && next.typed.startsWith('and '))) return { ...assignment, others }
  // "Tom, add an alert" is another action, and "sorry, it was Tuesday" a correction.
  return isRemark(firstSentence.slice(opening.length))
    ? { ...assignment, others: clauses.slice(firstSentence.length) }
    : undefined
}

/** Names the actions that an assignment goes for. "All by Friday" is for each one that lacks it, as in "action 1, 3". */
function entriesMeant({ owner, isForAll }: Assignment, asked: Entry, { missing }: Open): string {
  const incomplete = missing.flatMap(({ action }) => action ?? [])
  const lacking = owner ? incomplete.filter((action) => !action.owner) : incomplete
  if (!isForAll || lacking.length <= 1) return entryRef(asked)
  return `action ${lacking.map(({ number }) => number).join(', ')}`
}

/** Reads an answer such as "Tom, by Friday" into the call that gives one or several actions their owner and due day. */
export function readAssignment(text: string, open: Open): Answer | undefined {
  const { question, turn } = open
  const { clauses, questions } = splitAnswer(text)
  const known = clauses.filter((clause) => !saysUnknown(clause.text))
  const several = question?.action ? assignmentsIn(known, actionsOf(open), question.action, turn) : []
  if (several.length > 0) {
    const call = sloCall('answer-review', { assigned: printJson(several) })
    return { call, rest: questions.join(' '), hasValue: true }
  }
  const action = actionMeant(text, open)
  const assignment = action && openingAssignment(known, action, open)
  if (!action || !assignment) return undefined
  // In "Amazing. Let's write it up", the first word only looks like a name.
  const mayBeRemark =
    assignment.due === undefined && assignment.others.length + questions.length > 0 && !CORRECTS.test(text)
  if (action.owner !== null && mayBeRemark) return undefined
  const call = sloCall('line', {
    line: entriesMeant(assignment, action, open),
    owner: assignment.owner,
    due: assignment.due,
  })
  return { call, rest: [textOf(assignment.others), ...questions].join(' ').trim(), hasValue: true }
}

const MOST_OTHER_WORDS = 3

/** Asks for the due day again if only a part of it can be read, as with "the Friday after next". */
export function readPartialDue(text: string, { question, turn }: Open): Answer | undefined {
  if (!question?.action || PAST.test(text) || beginsWithVerb(text)) return undefined
  const { rest, isPartial } = withoutDue(text, turn)
  const isBare = isPartial && keywords(rest).length <= MOST_OTHER_WORDS && splitAnswer(text).questions.length === 0
  return isBare ? { call: sloCall('interview', { unclear: 'due' }), rest: '', hasValue: true } : undefined
}
