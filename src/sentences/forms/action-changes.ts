// Works out what a sentence changes about an action, and whether it says so plainly enough.

import { type Arguments, type Call, sloCall } from '../../core/call.ts'
import type { ReaderContext } from '../../core/context.ts'
import type { Message } from '../../core/message.ts'
import { beginsWithVerb } from '../../features/incidents/actions/parse/owner.ts'
import { readActionName } from '../../features/incidents/entries/parse/names.ts'
import { hasMention } from '../../lib/format/mentions.ts'
import { terms, words } from '../../lib/search/words.ts'
import { isDayAndNoName } from '../../values/due-day.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { isReview } from '../thread.ts'
import type { SlotValues } from './templates/template.ts'

/** With one of these, a sentence isn't plainly about one action, now. */
const HEDGES = wordSet(
  'not no never dont isnt wasnt havent hasnt cant wont if when once after unless until but almost nearly partly mostly half',
  'maybe probably think thought hope wish said says sure whether except also then instead',
)
export const hedges = (text: string): boolean => words(text).some((word) => HEDGES.has(word))
const OTHER_THINGS = wordSet('incident outage review postmortem thread slo budget quiz')
/** Three words that are all an action's own name that action, even if one of them is "review". */
export const namesOtherThing = (task: string): boolean =>
  !terms(task)[2] && words(task).some((word) => OTHER_THINGS.has(word))

/**
 * How much a sentence says if it doesn't call the thing an action. An `order` is only given about actions. A `hint` may be about
 * anything, so it takes two of the action's words, and a review leaves it to the tagger.
 */
export type Strength = 'order' | 'hint'

const ownerIn = ({ person }: SlotValues, { text }: Message): string =>
  person ?? (words(text).includes('nobody') ? 'nobody' : 'me')

/** What a sentence calls an action, or undefined if it's about something else. */
type ActionFinder<R> = (
  task: string,
  strength: Strength,
  readerContext: R,
  isDone: boolean,
) => Promise<Arguments<'slo', 'change-action'> | undefined>

/** A reader for the forms that change one action. A reason may follow, and anything else in its place makes it ask. */
export const changingBy =
  <R extends ReaderContext>(actionNamed: ActionFinder<R>) =>
  (strength: Strength, change: (filled: SlotValues, message: Message) => Arguments<'slo', 'change-action'>) =>
  async (filled: SlotValues, message: Message, readerContext: R): Promise<Call | undefined> => {
    const { task = '', text: why = '' } = filled
    // The rest of the message may be for the review.
    if (why && isReview(readerContext.thread)) return undefined
    const values = change(filled, message)
    const named = await actionNamed(task, strength, readerContext, values.to === 'open')
    const isMore =
      words(why).some((word) => ['and', 'assign', 'close', 'action', 'due'].includes(word)) || beginsWithVerb(why)
    // "Can we close it?" may really be a question.
    const mayOnlyAsk = message.asks && (values.to !== undefined || !readActionName(task).isLabelled)
    const isDoubted = (values.to === 'done' && hedges(why)) || isMore || mayOnlyAsk
    return named && sloCall('change-action', { ...values, ...named, ...(isDoubted && { unsure: 'yes' }) })
  }

export const done = () => ({ to: 'done' })
export const assigned = (filled: SlotValues, message: Message) =>
  isDayAndNoName(filled.person ?? '')
    ? { due: filled.person, unsure: 'yes' }
    : { owner: ownerIn(filled, message), due: filled.due }

/** Whether one of these verbs stands before an action's words. */
const hasVerb = ({ task = '' }: SlotValues, { text }: Message, ...verbs: readonly string[]): boolean =>
  verbs.includes(words(text.slice(0, text.indexOf(task))).at(-1) ?? '')

/** "Resolve the disk alert" may ask for the work itself. */
export function doneIfStated(filled: SlotValues, message: Message) {
  const { keywords, isLabelled } = readActionName(filled.task ?? '')
  const mayBeWork = keywords[0] && !isLabelled && hasVerb(filled, message, 'complete', 'finish', 'resolve')
  return { to: 'done', ...(mayBeWork && { unsure: 'yes' }) }
}

/** "Move the disk alert to Grafana" names no person. */
export function assignedIfPerson(filled: SlotValues, message: Message) {
  const { person = '' } = filled
  const isPerson = hasMention(person) || person.startsWith('@') || person.endsWith(' team')
  return { ...assigned(filled, message), ...(!isPerson && hasVerb(filled, message, 'move') && { unsure: 'yes' }) }
}

export const postponed = ({ due, length }: SlotValues) => (length ? { later: length } : { due })

export const BARE = ['it', 'that', 'that one']
const POINTING = ['that', 'this', 'its']
const EARLIER = ['the old action', 'the earlier action']

export function pointsAtAction(phrase: string): boolean {
  const { isLabelled, keywords, numbers, incident, people } = readActionName(phrase)
  const hasName = [...keywords, ...numbers, ...people].length > 0 || incident !== undefined
  return (
    [...BARE, ...EARLIER].includes(phrase.toLowerCase()) ||
    (isLabelled && !hasName && POINTING.includes(words(phrase)[0] ?? ''))
  )
}
