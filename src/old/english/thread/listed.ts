// Reads "the second one" and "it" after a search, or a list of incidents, actions or SLOs.

import { sloCall, withArguments } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import type { ListedItem } from '../../../core/thread.ts'
import { matchForms } from '../../../sentences/plain-forms/form.ts'
import { REVIEW_FORMS } from '../../../sentences/plain-forms/review.ts'
import { pointedDocument } from '../../../sentences/pointed-document.ts'
import { type Pointer, pointerIn } from '../../../values/pointer.ts'
import { ORDINALS } from '../../../values/review/line-name.ts'
import { isStop, words } from '../../../values/scan/words.ts'
import { findName } from '../../../values/slo-names.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview, type Subject, type Thread } from '../../declarations/thread.ts'
import { openHere, ownedBy } from '../../features/review/calls.ts'
import { hasOutage, referredKey } from '../../features/review/reading.ts'
import { findIncidents } from '../../features/slo/incidents/find.ts'
import { optionsToFind, REPORTED } from '../../features/slo/incidents/record.ts'
import { analyse } from '../analyse.ts'
import type { Intent } from '../intent.ts'
import { withReads } from '../plain-forms/form.ts'
import { REVIEW_READS } from '../plain-forms/review.ts'
import { strangeIn } from '../review/asked.ts'
import { requestCall } from '../review/requests.ts'
import { tagMessage } from '../review/tag.ts'
import { LIKELY, partsOf } from '../tagger/parts.ts'
import { isComparing } from '../topic/subject.ts'
import { isBareWhy, questionAbout } from './unlogged.ts'

/** A list may be longer than the three outages that a pointer counts to. */
function listPointerIn(text: string): Pointer {
  const ordinal = ORDINALS.findIndex((word) => text.includes(`${word} one`))
  return ordinal < 0
    ? pointerIn(text)
    : { ...pointerIn(text.replace(`${ORDINALS[ordinal]} one`, 'first one')), ordinal }
}

/** The item that a message points at. */
function itemMeant({ ordinal, incident, rest }: Pointer, message: Message, thread: Thread): ListedItem | undefined {
  const { listed = [], shown, subject, answered } = thread
  if (isBareWhy(message)) return answered === 'incident-list' && !listed[1] ? listed[0] : undefined
  const isFresh = answered === 'incident-list' || answered === 'slos' || (shown !== undefined && !isComparing(thread))
  // Once an item is under review, people may still go on to another.
  const isOnItem = subject?.told.length === 0 && listed.some((item) => item.incident === subject.incidents.join())
  if (ordinal !== undefined) return isFresh || isOnItem ? listed[ordinal] : undefined
  const last = isFresh || isOnItem ? listed.findLast((item) => item.incident) : undefined
  // After a search, "our last outage" isn't its last result.
  if (incident)
    return incident === 'last' && (answered === 'incident-list' || message.text.includes('last one')) ? last : undefined
  return itemPointedBack(rest, message, thread, last)
}

/** "It" is the incident that was just found, or else the last one of the list. */
function itemPointedBack(rest: string, message: Message, thread: Thread, last?: ListedItem): ListedItem | undefined {
  const { shown, subject } = thread
  const said = words(rest)
  const want = partsOf(message.text).find(({ kind }) => kind === 'recall')?.detail
  if (isComparing(thread))
    return (want === 'fix' && said.includes('it')) || rest.includes('that one') ? shown : undefined
  const pointsBack =
    said.includes('it') || said.includes('that') || want === 'cause' || want === 'fix' || asksForDetails(rest)
  return pointsBack && !said.includes('this') ? (shown ?? (hasOutage(subject) ? undefined : last)) : undefined
}

/** In a question, "our latest outage" is the one that happened last, which needn't be the one that was logged last. */
async function latestIncident(
  { masked, names: [name], asks }: Message,
  { thread, slos, context }: ReaderContext,
): Promise<ListedItem | undefined> {
  const { incident, rest } = pointerIn(masked)
  if (!(asks || asksForDetails(rest)) || hasOutage(thread.subject) || incident !== 'last') return undefined
  const meant = slos.filter((slo) => !name || slo === findName(name, slos))
  const [latest] = await findIncidents({ which: 'latest', statuses: REPORTED, name, slos: meant }, context)
  return latest && optionsToFind(latest)
}

const ASKING = ['tell', 'show', 'give', 'me', 'us', 'the', 'about', 'on', 'of', 'it', 'that', 'one', 'please']

/** "Tell me more", "details on it" */
function asksForDetails(text: string): boolean {
  const others = words(text).filter((word) => !ASKING.includes(word))
  return (
    (others.length > 0 || words(text).includes('about')) &&
    others.every((word) => ['more', 'details', 'open'].includes(word))
  )
}

/** The action that a message points at by its place or its owner, or the list's only one. In `rest`, it's called "it". */
async function actionMeant({ unquotedText, asks }: Message, { thread, context }: ReaderContext) {
  const { listed = [], answered } = thread
  const { ordinal, incident, rest } = listPointerIn(unquotedText)
  const place = ordinal ?? (incident === 'last' ? -1 : undefined)
  if (place !== undefined) return { item: listed.at(place), rest }
  // A review's own actions are the tagger's.
  const own = thread.subject?.incidents ?? []
  const areOthers = listed.every((each) => each.incident && !own.includes(Number(each.incident)))
  const isFresh = answered === 'actions' || (answered === 'review' && !isReview(thread))
  if (asks || !areOthers || !isFresh || incident) return { rest }
  const owner = unquotedText.split(' ').find((word) => word.endsWith("'s") && !isStop(word.slice(0, -2).toLowerCase()))
  if (!owner) {
    const text = rest.replace(/^\w+'s /, 'it is ')
    return { item: !listed[1] && words(text).includes('it') ? listed[0] : undefined, rest: text }
  }
  const owned = await ownedBy(owner.slice(0, -2), await openHere(undefined, context), context)
  const [item, other] = listed.filter((each) =>
    owned.some((action) => each.incident === `${action.incident}` && each.line === `action ${action.number}`),
  )
  return {
    item: other ? undefined : item,
    rest: unquotedText.replace(`${owner} one`, owner).replace(`${owner} action`, owner).replace(owner, 'it'),
  }
}

export const LISTED_ACTION: Intent = {
  name: 'an action of the last list',
  stage: 'label',
  catches: '/slo set api 99.9 || /slo log 5m || action: add fencing || ^/slo actions || the first one is done',
  leaves: '/slo set api 99.9 || /slo log 5m || action: add fencing || ^/slo actions || the first one is hard',
  async propose(message, readerContext) {
    const { listed = [] } = readerContext.thread
    if (!listed.some(({ line }) => line)) return undefined
    const { item, rest } = await actionMeant(message, readerContext)
    if (!item?.line) return undefined
    const subject = item.incident ? { incidents: [Number(item.incident)], told: [] } : readerContext.thread.subject
    const onItem = about(subject, readerContext)
    const named = analyse(rest.replace('the it', 'it').replace(/\bit\b/, item.line), onItem)
    const { call } = (await matchForms(withReads(REVIEW_FORMS, REVIEW_READS), named, onItem)) ?? {}
    if (call?.form === 'line') return { call: withArguments(call, item) }
    const said = words(rest)
    const asksOfAction =
      asksForDetails(rest) || (message.asks && ['who', 'whose', 'due', 'done'].some((word) => said.includes(word)))
    return asksOfAction ? { call: sloCall('review', { part: 'actions', incident: item.incident }) } : undefined
  },
}

/** The reader's context as if the thread were about this subject. */
function about(subject: Subject | undefined, readerContext: ReaderContext): ReaderContext {
  const thread = { ...readerContext.thread, subject }
  return { ...readerContext, thread, context: { ...readerContext.context, thread } }
}

const OF_AN_INCIDENT = ['measure', 'review', 'recall', 'postmortem']

async function pointedItem(
  pointer: Pointer,
  message: Message,
  readerContext: ReaderContext,
): Promise<Candidate | undefined> {
  const { thread } = readerContext
  const listed = thread.listed && !message.names[0] ? itemMeant(pointer, message, thread) : undefined
  const [{ ordinal, rest }, item] = [pointer, listed ?? (await latestIncident(message, readerContext))]
  if (item?.incident && referredKey(item.incident))
    return questionAbout(item.incident, analyse(rest, readerContext), readerContext)
  const asked = item?.name && analyse(rest.replace('that one', 'it'), readerContext)
  if (!asked || asked.values[0]) return undefined
  const { name, incident } = item
  const tagged = await tagMessage(
    asked,
    about({ slo: name, incidents: incident ? [Number(incident)] : [], told: [] }, readerContext),
  )
  const [call] = tagged.parts
    .flatMap((part) => (part.chance >= LIKELY && requestCall(part, tagged)) || [])
    .filter(({ form }) => OF_AN_INCIDENT.includes(form))
  // Nothing but the pointer asks to see the item.
  const isBare = ordinal !== undefined && !strangeIn(rest)[0] && !call && words(rest).length < 6
  if (incident === undefined)
    return isBare && asked.mood !== 'order'
      ? { call: sloCall('show', { name, period: thread.about?.raw.period }) }
      : undefined

  // A thread without an outage takes the item as its own. Any other has to remember it for the next "it".
  const next = { shown: hasOutage(thread.subject) && !isComparing(thread) ? item : undefined }
  if (isBareWhy(message)) return { call: sloCall('review', { name, incident, part: 'cause' }), next }
  if (asksForDetails(rest))
    return { call: sloCall('review', { name, incident, part: isComparing(thread) ? 'summary' : undefined }), next }
  if (call)
    return {
      call: withArguments(call, item),
      isCertain: true,
      carried: [`#${incident} on ${name}`],
      next,
    }
  const asksToSee = asked.mood !== 'order' || ['show', 'tell'].includes(words(rest)[0] ?? '')
  return isBare && asksToSee ? { call: sloCall('review', { name, incident }) } : undefined
}

export const LISTED: Intent = {
  name: 'an item of the last list',
  stage: 'label',
  catches:
    '/slo set api 99.9 || /slo log 5m yesterday || /slo log 9m || ^/slo incidents || what did the second one cost?',
  leaves: '/slo set api 99.9 || /slo log 5m yesterday || /slo log 9m || ^/slo incidents || remove the second one',
  async propose(message, readerContext) {
    const pointer = listPointerIn(message.unquotedText)
    return (await pointedDocument(pointer, message, readerContext)) ?? pointedItem(pointer, message, readerContext)
  },
}
