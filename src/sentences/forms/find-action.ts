// Finds the action that a sentence names, works out what it changes about that, and whether it says so plainly enough.

import { type Arguments, type Call, sloCall, withArguments } from '../../core/call.ts'
import { type Candidate, questionCandidate } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import {
  loadActions,
  loadActionsOn,
  loadChannelActions,
  loadOwnActions,
  othersFor,
  ownedBy,
} from '../../features/incidents/actions/load.ts'
import { beginsWithVerb } from '../../features/incidents/actions/parse/owner.ts'
import { BY_ID, entryRef } from '../../features/incidents/entries/describe.ts'
import { hasWords } from '../../features/incidents/entries/find.ts'
import { readActionName } from '../../features/incidents/entries/parse/names.ts'
import { findEntries, openReader } from '../../features/record/reader.ts'
import { isRunning } from '../../features/record/size.ts'
import { usualSlos } from '../../features/slos/choose.ts'
import { hasMention, mention } from '../../lib/format/mentions.ts'
import { oneLine, shortened } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { terms, words } from '../../lib/search/words.ts'
import type { Entry } from '../../store/record.ts'
import { todayOf } from '../../values/day.ts'
import { isDayAndNoName } from '../../values/due-day.ts'
import { type Pointer, pointerIn } from '../../values/pointer.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { findName } from '../../values/slo-names.ts'
import type { Scene } from '../message.ts'
import { isReview } from '../thread.ts'
import type { PlainForm } from './form.ts'
import type { SlotValues } from './templates/template.ts'

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth']

/** A list may be longer than the three outages that a pointer counts to. */
export function listPointerIn(text: string): Pointer {
  const ordinal = ORDINALS.findIndex((word) => text.includes(`${word} one`))
  return ordinal < 0
    ? pointerIn(text)
    : { ...pointerIn(text.replace(`${ORDINALS[ordinal]} one`, 'first one')), ordinal }
}

/** With one of these, a sentence isn't plainly about one action, now. */
const HEDGES = wordSet(
  'not no never dont isnt wasnt havent hasnt cant wont if when once after unless until but almost nearly partly mostly half',
  'maybe probably think thought hope wish said says sure whether except also then instead',
)
const hedges = (text: string): boolean => words(text).some((word) => HEDGES.has(word))
const OTHER_THINGS = wordSet('incident outage review postmortem thread slo budget quiz')
/** Three words that are all an action's own name that action, even if one of them is "review". */
const namesOtherThing = (task: string): boolean => !terms(task)[2] && words(task).some((word) => OTHER_THINGS.has(word))

/**
 * How much a sentence says if it doesn't call the thing an action. An `order` is only given about actions. A `hint` may be about
 * anything, so it takes two of the action's words, and a review leaves it to the tagger.
 */
type Strength = 'order' | 'hint'

const ownerIn = ({ person }: SlotValues, { text }: Message): string =>
  person ?? (words(text).includes('nobody') ? 'nobody' : 'me')

type ActionChange = Arguments<'slo', 'change-action'>

/** A reader for the forms that change one action. A reason may follow, and anything else in its place makes it ask. */
export function changing(
  strength: Strength,
  change: (slots: SlotValues, message: Message) => ActionChange,
): PlainForm['read'] {
  return async (slots, message, scene) => {
    const { task = '', text: reason = '' } = slots
    // The rest of the message may be for the review.
    if (reason && isReview(scene.thread)) return undefined
    const values = change(slots, message)
    const named = await actionNamed(task, strength, scene)
    const asksMore =
      words(reason).some((word) => ['and', 'assign', 'close', 'action', 'due'].includes(word)) || beginsWithVerb(reason)
    // "Can we close it?" may really be a question.
    const mayOnlyAsk = message.asks && (values.to !== undefined || !readActionName(task).isLabelled)
    const isDoubted = (values.to === 'done' && hedges(reason)) || asksMore || mayOnlyAsk
    return named && sloCall('change-action', { ...values, ...named, ...(isDoubted && { unsure: 'yes' }) })
  }
}

export const done = () => ({ to: 'done' })
export const assigned = (slots: SlotValues, message: Message) =>
  isDayAndNoName(slots.person ?? '')
    ? { due: slots.person, unsure: 'yes' }
    : { owner: ownerIn(slots, message), due: slots.due }

/** Whether one of these verbs stands before an action's words. */
const hasVerb = ({ task = '' }: SlotValues, { text }: Message, ...verbs: readonly string[]): boolean =>
  verbs.includes(words(text.slice(0, text.indexOf(task))).at(-1) ?? '')

/** "Resolve the disk alert" may ask for the work itself. */
export function doneIfStated(slots: SlotValues, message: Message) {
  const { keywords, isLabelled } = readActionName(slots.task ?? '')
  const mayBeWork = keywords[0] && !isLabelled && hasVerb(slots, message, 'complete', 'finish', 'resolve')
  return { to: 'done', ...(mayBeWork && { unsure: 'yes' }) }
}

/** "Move the disk alert to Grafana" names no person. */
export function assignedIfPerson(slots: SlotValues, message: Message) {
  const { person = '' } = slots
  const isPerson = hasMention(person) || person.startsWith('@') || person.endsWith(' team')
  return { ...assigned(slots, message), ...(!isPerson && hasVerb(slots, message, 'move') && { unsure: 'yes' }) }
}

export const postponed = ({ due, length }: SlotValues) => (length ? { later: length } : { due })

const BARE = ['it', 'that', 'that one']
const POINTING = ['that', 'this', 'its']
const EARLIER = ['the old action', 'the earlier action']

function pointsAtAction(phrase: string): boolean {
  const { isLabelled, keywords, numbers, incident, people } = readActionName(phrase)
  const hasName = [...keywords, ...numbers, ...people].length > 0 || incident !== undefined
  return (
    [...BARE, ...EARLIER].includes(phrase.toLowerCase()) ||
    (isLabelled && !hasName && POINTING.includes(words(phrase)[0] ?? ''))
  )
}

interface Named {
  readonly line: string
  /** The words may be about something else, so a change asks first. */
  readonly unsure?: 'yes'
}

/** "The second one" or "it" after a list of actions, or "that action" in a review that has just one. */
function pointedAction(task: string, { thread, review }: Scene): Named | undefined {
  const listed = thread.answered === 'actions' ? (thread.listed ?? []).flatMap(({ line }) => line ?? []) : []
  const { ordinal, incident, rest } = listPointerIn(task)
  const place = incident === 'last' ? -1 : ordinal
  const picked = place !== undefined && rest === 'it' && listed.at(place)
  if (picked) return { line: picked }
  if (!pointsAtAction(task)) return undefined
  const own = readActionName(task).isLabelled ? review?.entries.filter(({ kind }) => kind === 'action') : undefined
  const all = listed.length > 0 ? listed : (own ?? []).map(entryRef)
  return all.length === 1 ? { line: all.join() } : undefined
}

/** "That action" may also be the only one that the channel has open. */
async function onlyOpenAction({ context }: Scene): Promise<Named | undefined> {
  const [only, other] = (await loadChannelActions(await openReader(context), { isDone: false })).actions
  return only && !other ? { line: entryRef(only), unsure: 'yes' } : undefined
}

/** "Mark 2, 3 and 4 as done" may mean a review's actions, so it asks. */
function byBareNumbers(task: string, { review }: Scene): Named | undefined {
  const line = `actions ${task}`
  const { numbers, keywords } = readActionName(line)
  const isKnown = (wanted: number): boolean =>
    review?.entries.some(({ kind, number }) => kind === 'action' && number === wanted) === true
  return !task.includes('#') && keywords.length === 0 && numbers.length > 0 && numbers.some(isKnown)
    ? { line, unsure: 'yes' }
    : undefined
}

/** Undefined if the words are about something else. */
export async function actionNamed(task: string, strength: Strength, scene: Scene): Promise<Named | undefined> {
  const pointed = pointedAction(task, scene)
  if (pointed || scene.context.store.isEmpty?.()) return pointed
  const { keywords, isLabelled, isByPlace, numbers } = readActionName(task)
  if (pointsAtAction(task)) return isLabelled ? onlyOpenAction(scene) : undefined
  if (isByPlace || hedges(task)) return undefined
  if (numbers.length > 0 && isLabelled) return { line: task }
  if (numbers.length > 0 || keywords.length === 0) return strength === 'order' ? byBareNumbers(task, scene) : undefined
  return namedByWords(task, strength, scene)
}

async function namedByWords(task: string, strength: Strength, scene: Scene): Promise<Named | undefined> {
  const { context, slos, review } = scene
  const { keywords, isLabelled } = readActionName(task)
  if (isLabelled && strength === 'order') return { line: task }
  const reader = await openReader(context)
  const fits = ({ kind, text, owner, ticket }: Entry): boolean =>
    kind === 'action' && hasWords(`${text} ${owner ?? ''} ${ticket ?? ''}`, keywords)
  const isKnown = review?.entries.some(fits) || (await loadChannelActions(reader)).actions.some(fits)
  // Another team's action is only meant by somebody who says "action".
  if (isLabelled)
    return isKnown || (await loadActions(reader, { isDone: false })).actions.some(fits) ? { line: task } : undefined
  if (!isKnown || findName(task, slos) || namesOtherThing(task)) return undefined
  if (strength === 'order' || keywords.length > 1) return { line: task }
  if ((await ownActions(scene)).some(fits)) return { line: task }
  // In a review, "the rollback is done" is more likely an event.
  return review ? undefined : { line: task, unsure: 'yes' }
}

/** What a list is searched for. A reference has no words, so its action's own stand in. */
export async function wordsOfAction(line: string, { context }: Scene): Promise<string> {
  const [action] = line.startsWith(BY_ID)
    ? await findEntries(await openReader(context), { id: line.slice(BY_ID.length) })
    : []
  return action?.text ?? readActionName(line).keywords.join(' ')
}

export async function hasActions(owner: string, { context }: Scene): Promise<boolean> {
  if (context.store.isEmpty?.()) return false
  const reader = await openReader(context)
  const slos = usualSlos(reader.slos, reader.viewer.place)
  const { actions } = await loadActionsOn(slos, othersFor(slos, reader), {}, reader)
  return (await ownedBy(owner, actions, reader)).length > 0
}

/** The asker's open actions: those of the thread's review, or else the channel's. A direct chat has all of theirs. */
async function ownActions({ context, review }: Scene): Promise<readonly Entry[]> {
  const reader = await openReader(context)
  if (context.asker.direct) return (await loadOwnActions(reader, { isDone: false })).actions
  const all = review ? review.entries : (await loadChannelActions(reader, { isDone: false })).actions
  const open = all.filter(({ kind, isDone }) => kind === 'action' && !isDone)
  return ownedBy(mention(context.asker.person), open, reader)
}

const MOST_OFFERED = 5

/**
 * For an owner's "done" or "push it to Friday", as in the answer to a reminder. It means their action that is due, or in a review
 * their only one. Undefined if they have none.
 */
export async function changeOwnAction(values: ActionChange, scene: Scene): Promise<Candidate | undefined> {
  const { context, review, clock, thread } = scene
  if (context.store.isEmpty?.() || context.asker.forwarded !== undefined) return undefined
  const own = await ownActions(scene)
  const due = own.filter((action) => action.due !== null && action.due <= todayOf(clock).toString())
  const meant = due.length > 0 || !review || context.asker.direct ? due : own
  // During an outage or a review's questions, "done" may be about those.
  const isBusy =
    thread.interview?.asked !== undefined ||
    review?.incidents.some((each) => isRunning(each, clock.now.epochMilliseconds))
  const callFor = (action: Entry): Call => sloCall('change-action', { ...values, line: entryRef(action) })
  const [only, other] = meant
  if (!only) return undefined
  if (!other) return { call: withArguments(callFor(only), { unsure: values.to && isBusy ? 'yes' : undefined }) }
  const choices = meant
    .slice(0, MOST_OFFERED)
    .map((action) => ({ label: shortened(oneLine(action.text), 75), call: callFor(action) }))
  return questionCandidate(
    new Refusal('which', 'Which of your actions do you mean?', '/slo my-actions').offering(choices),
  )
}
