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

/** Which item of a list the words point at: "the fifth one" has the ordinal 4. `pointerIn` alone only counts to three. */
export function listPointerIn(text: string): Pointer {
  const ordinal = ORDINALS.findIndex((word) => text.includes(`${word} one`))
  if (ordinal < 0) return pointerIn(text)
  return { ...pointerIn(text.replace(`${ORDINALS[ordinal]} one`, 'first one')), ordinal }
}

/** With one of these, a sentence isn't plainly about one action, now. */
const HEDGES = wordSet(
  'not no never dont isnt wasnt havent hasnt cant wont if when once after unless until but almost nearly partly mostly half',
  'maybe probably think thought hope wish said says sure whether except also then instead',
)
const hasHedge = (text: string): boolean => words(text).some((word) => HEDGES.has(word))
const OTHER_THINGS = wordSet('incident outage review postmortem thread slo budget quiz')
/** Whether one or two words name something else, such as "the review". Three words are an action's own, even with "review" among them. */
const namesOtherThing = (task: string): boolean =>
  terms(task).length < 3 && words(task).some((word) => OTHER_THINGS.has(word))

/**
 * How much a sentence says if it doesn't call the thing an action. An `order` is only given about actions. A `hint` may be about
 * anything, so it takes two of the action's words, and a review leaves it to the tagger.
 */
type Strength = 'order' | 'hint'

const ownerIn = ({ person }: SlotValues, { text }: Message): string =>
  person ?? (words(text).includes('nobody') ? 'nobody' : 'me')

type ActionChange = Arguments<'slo', 'change-action'>

/**
 * Makes the `read` of a form that changes one action, as in "close the canary action". `change` gives the new values.
 * A reason may follow the order. If that hedges or orders more, the call asks first.
 */
export function readActionChange(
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
      words(reason).some((word) => ['and', 'assign', 'close', 'action', 'due'].includes(word)) ||
      beginsWithVerb(reason)
    // "Can we close it?" may really be a question.
    const mayOnlyAsk = message.asks && (values.to !== undefined || !readActionName(task).isLabelled)
    const isDoubted = (values.to === 'done' && hasHedge(reason)) || asksMore || mayOnlyAsk
    return named && sloCall('change-action', { ...values, ...named, ...(isDoubted && { unsure: 'yes' }) })
  }
}

export const markDone = () => ({ to: 'done' })
/** The new owner, and the due day if there is one. In "give it to Friday" the person is really a day, so that asks first. */
export function assignOwner(slots: SlotValues, message: Message) {
  if (isDayAndNoName(slots.person ?? '')) return { due: slots.person, unsure: 'yes' }
  return { owner: ownerIn(slots, message), due: slots.due }
}

/** Whether one of these verbs stands before an action's words. */
const followsVerb = ({ task = '' }: SlotValues, { text }: Message, ...verbs: readonly string[]): boolean =>
  verbs.includes(words(text.slice(0, text.indexOf(task))).at(-1) ?? '')

/** Marks an action as done. It asks first after "resolve the disk alert", which may ask for the work itself. */
export function doneIfStated(slots: SlotValues, message: Message) {
  const { keywords, isLabelled } = readActionName(slots.task ?? '')
  const mayBeWork = keywords[0] && !isLabelled && followsVerb(slots, message, 'complete', 'finish', 'resolve')
  return { to: 'done', ...(mayBeWork && { unsure: 'yes' }) }
}

/** Gives an action an owner. It asks first after "move the disk alert to Grafana", which may name no person. */
export function assignedIfPerson(slots: SlotValues, message: Message) {
  const { person = '' } = slots
  const isPerson = hasMention(person) || person.startsWith('@') || person.endsWith(' team')
  return {
    ...assignOwner(slots, message),
    ...(!isPerson && followsVerb(slots, message, 'move') && { unsure: 'yes' }),
  }
}

export const postpone = ({ due, length }: SlotValues) => (length ? { later: length } : { due })

const BARE = ['it', 'that', 'that one']
const POINTING = ['that', 'this', 'its']
const EARLIER = ['the old action', 'the earlier action']

/** Whether the words only point at an action, as "it" and "that action" do, and don't name one. */
function pointsAtAction(phrase: string): boolean {
  if ([...BARE, ...EARLIER].includes(phrase.toLowerCase())) return true
  const { isLabelled, keywords, numbers, incident, people } = readActionName(phrase)
  const hasName = [...keywords, ...numbers, ...people].length > 0 || incident !== undefined
  return isLabelled && !hasName && POINTING.includes(words(phrase)[0] ?? '')
}

interface NamedAction {
  readonly line: string
  /** The words may be about something else, so a change asks first. */
  readonly unsure?: 'yes'
}

/** "The second one" or "it" after a list of actions, or "that action" in a review that has just one. */
function pointedAction(task: string, { thread, review }: Scene): NamedAction | undefined {
  const listed = thread.answered === 'actions' ? (thread.listed ?? []).flatMap(({ line }) => line ?? []) : []
  const { ordinal, incident, rest } = listPointerIn(task)
  const position = incident === 'last' ? -1 : ordinal
  const picked = position !== undefined && rest === 'it' && listed.at(position)
  if (picked) return { line: picked }
  if (!pointsAtAction(task)) return undefined
  const saysAction = readActionName(task).isLabelled
  const inReview = saysAction && review ? review.entries.filter(({ kind }) => kind === 'action') : []
  const candidates = listed.length > 0 ? listed : inReview.map(entryRef)
  return candidates.length === 1 ? { line: candidates.join() } : undefined
}

/** "That action" may also be the only one that the channel has open. */
async function onlyOpenAction({ context }: Scene): Promise<NamedAction | undefined> {
  const [only, other] = (await loadChannelActions(await openReader(context), { isDone: false })).actions
  return only && !other ? { line: entryRef(only), unsure: 'yes' } : undefined
}

/** "Mark 2, 3 and 4 as done" may mean a review's actions, so it asks. */
function byBareNumbers(task: string, { review }: Scene): NamedAction | undefined {
  const line = `actions ${task}`
  const { numbers, keywords } = readActionName(line)
  const isKnown = (wanted: number): boolean =>
    review?.entries.some(({ kind, number }) => kind === 'action' && number === wanted) === true
  const isOnlyNumbers = !task.includes('#') && keywords.length === 0
  return isOnlyNumbers && numbers.some(isKnown) ? { line, unsure: 'yes' } : undefined
}

/** The action that these words mean: by pointing ("that one"), by number ("action 2") or by its text. Undefined if they mean none. */
export async function actionNamed(task: string, strength: Strength, scene: Scene): Promise<NamedAction | undefined> {
  const pointed = pointedAction(task, scene)
  if (pointed || scene.context.store.isEmpty?.()) return pointed
  const { keywords, isLabelled, isByPlace, numbers } = readActionName(task)
  if (pointsAtAction(task)) return isLabelled ? onlyOpenAction(scene) : undefined
  if (isByPlace || hasHedge(task)) return undefined
  if (numbers.length > 0 && isLabelled) return { line: task }
  // Without the word "action", a number may be anything, so only an outright order is taken that way.
  if (numbers.length > 0 || keywords.length === 0)
    return strength === 'order' ? byBareNumbers(task, scene) : undefined
  return namedByWords(task, strength, scene)
}

/** Finds an action by words of its text, as in "the canary stage". The weaker the sentence, the better the words have to fit. */
async function namedByWords(task: string, strength: Strength, scene: Scene): Promise<NamedAction | undefined> {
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
  // A single word that fits may be chance, so it's only sure in an order, or for an action of the speaker's own.
  if (strength === 'order' || keywords.length > 1) return { line: task }
  if ((await ownActions(scene)).some(fits)) return { line: task }
  // In a review, "the rollback is done" is more likely an event.
  return review ? undefined : { line: task, unsure: 'yes' }
}

/** The words to search the actions for. For a reference by id, those are that action's text. */
export async function wordsOfAction(name: string, { context }: Scene): Promise<string> {
  const id = name.startsWith(BY_ID) ? name.slice(BY_ID.length) : undefined
  const [action] = id === undefined ? [] : await findEntries(await openReader(context), { id })
  return action?.text ?? readActionName(name).keywords.join(' ')
}

/** Whether this person owns any action on the channel's SLOs. */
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
  const owned = await ownActions(scene)
  const due = owned.filter((action) => action.due !== null && action.due <= todayOf(clock).toString())
  const meant = due.length > 0 || !review || context.asker.direct ? due : owned
  // During an outage or a review's questions, "done" may be about those.
  const isBusy =
    thread.interview?.asked !== undefined ||
    review?.incidents.some((incident) => isRunning(incident, clock.now.epochMilliseconds))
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
