// Decides whether a message begins a review, goes on with one, or has nothing to do with any.

import type { Call } from '../../../core/call.ts'
import { parseJsonAs, sloCall } from '../../../core/call.ts'
import { type Message, NAME } from '../../../core/read/message.ts'
import type { Clock } from '../../../core/read/values.ts'
import { compact } from '../../../core/reply.ts'
import { identifiersIn } from '../../../documents/identifiers.ts'
import { hasQuestionMark } from '../../../format/text.ts'
import { ANOTHER } from '../../../sentences/cues.ts'
import { ADDS, TROUBLE } from '../../../values/outage/roles.ts'
import { strangerIn } from '../../../values/outage/vocabulary.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { chatValuesIn, pastDayOf } from '../../../values/scan/chat.ts'
import { words } from '../../../values/scan/words.ts'
import { findName, nameKey } from '../../../values/slo-names.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import { blankOut } from '../../../values/values.ts'
import type { Context } from '../../declarations/context.ts'
import type { Thread } from '../../declarations/thread.ts'
import {
  dateOf,
  isRunning,
  loadUnplannedIncidents,
  loggedIncidents,
  type Review,
  scopeSchema,
  serviceNamed,
  toldOutageOf,
} from '../../features/review/reading.ts'
import { gistOf } from '../tagger/gist.ts'
import type { PartKind } from '../tagger/kinds.ts'
import { isOf } from '../tagger/kinds.ts'
import type { MessagePart } from '../tagger/parts.ts'
import { LIKELY, partsOf, SURE } from '../tagger/parts.ts'
import type { Tagged } from './tagged.ts'
import { isAsked } from './tagged.ts'

/** After this long without a change, an outage in a direct chat is another incident. */
const QUIET_MS = 12 * HOUR_MS
export const OPENS = 0.7
/** The name of a saved SLO says that the outage is the team's own. */
const OPENS_IF_NAMED = 0.4
const MAY_OPEN = 0.25
/** In words. Nobody needs more to give a length and a share. */
const LONGEST_SUM = 20
const FEW_WORDS = 5
/** These tell more of an outage than a sum needs. */
const TELLS_MORE: readonly PartKind[] = ['cause', 'fix', 'detected', 'action', 'lesson', 'factor', 'impact']

const chanceOfAny = ({ ranked }: MessagePart, kinds: readonly PartKind[]): number =>
  ranked.reduce((sum, { kind, chance }) => sum + (kinds.includes(kind) ? chance : 0), 0)

/** How likely a message tells of the team's own outage. Its parts and its gist count alike. */
function chanceOfOutage(parts: readonly MessagePart[], text: string): number {
  const ofParts = Math.max(
    0,
    ...parts.map((part) => chanceOfAny(part, ['open', 'start', 'outage', 'relapse', 'second'])),
  )
  // A page and a share that is failing leave no doubt, although neither says that anything began.
  if (hasPart(parts, 'detected') && hasPart(parts, 'share')) return gistOf(text).tells
  return (ofParts + gistOf(text).opens) / 2
}

const hasPart = (parts: readonly MessagePart[], ...kinds: readonly PartKind[]): boolean =>
  parts.some(({ kind, chance }) => kinds.includes(kind) && chance >= LIKELY)

/** "We had a 20 minute outage" is the start of a sum, and no announcement. */
const isAnnounced = (parts: readonly MessagePart[]): boolean =>
  parts.some(
    ({ kind, text, chance }) =>
      kind === 'open' &&
      (chance >= LIKELY || !parts[1]) &&
      !chatValuesIn(text).some((value) => value.kind === 'length'),
  )

/** A negation is one word among those of a report, so a hint of a look-alike is enough beside it. */
export function isLookAlike(text: string): boolean {
  const said = words(text)
  const isNegated = said.some((word, at) => said[at + 1] === 'down' && (word === 'not' || word.endsWith("n't")))
  return gistOf(text).isLookAlike >= (isNegated ? MAY_OPEN : LIKELY)
}

/** The weights take a rare name for another company's, so a saved SLO's name mustn't be what makes a look-alike. */
export const onlySoundsLikeReport = ({ text, masked }: Message): boolean =>
  isLookAlike(text) && isLookAlike(masked.replaceAll(NAME, 'the service'))

/** Whether a report says that its outage is a further one. */
export const tellsOfAnother = (text: string): boolean =>
  partsOf(text).some(
    ({ kind, detail, text: said }) =>
      detail === 'new' || kind === 'relapse' || (['open', 'start', 'outage'].includes(kind) && ANOTHER.test(said)),
  )

/** Whether the outage is going on now. A part that says so tips the gist. */
export const isLive = (parts: readonly MessagePart[], text: string): boolean =>
  gistOf(text).isLive + (parts.some(({ detail }) => detail === 'now') ? 0.25 : -0.1) >= LIKELY

/** Whether somebody announces a review, or tells of an outage with its day, its time or more than its length, or as going on now. */
export function tellsOfOutage(
  parts: readonly MessagePart[],
  message: Message,
  least = message.names[0] ? OPENS_IF_NAMED : LIKELY,
): boolean {
  const { text, names } = message
  if (isLookAlike(text)) return false
  // A time by itself says nothing of an outage.
  if (words(blankOut(text, chatValuesIn(text))).length === 0) return false
  if (chanceOfOutage(parts, text) < least) return false
  // "What happened on Thursday?" has the words of an announcement, but only asks.
  if (message.mood === 'question' && parts.every((part) => isAsked(part, text)) && gistOf(text).tells < MAY_OPEN)
    return false
  const isPlaced = chatValuesIn(text).some(
    (value) => value.kind === 'time' || value.kind === 'day' || (value.kind === 'length' && value.relation === 'ago'),
  )
  const isStated = parts[0] ? parts.some((part) => isOf('fact', part) && !isAsked(part, text)) : !message.asks
  const isStory = words(text).length > LONGEST_SUM || tellsMore(parts, message)
  // "Dropping for a 1:1" has no subject that could be failing.
  const isNow =
    isLive(parts, text) &&
    (names[0] !== undefined || !words(text)[0]?.endsWith('ing') || TROUBLE.test(text.slice(text.indexOf(' '))))
  return isAnnounced(parts) || (isStated && (isPlaced || isNow || isStory))
}

/** Whether it's worth asking if a message begins a review. A symptom that names no time and no service is for the library. */
export function mayTellOfOutage(parts: readonly MessagePart[], message: Message): boolean {
  const { text, asks, names } = message
  // An error's name is for the documents.
  if (gistOf(text).tells < MAY_OPEN || identifiersIn(text)[0] || parts.some(({ detail }) => detail === 'corr'))
    return false
  if (asks || onlySoundsLikeReport(message) || parts.some((part) => isOf('request', part) && part.chance >= LIKELY))
    return false
  const isPlaced =
    names.length > 0 ||
    hasPart(parts, 'detected') ||
    chatValuesIn(text).some(({ kind }) => kind === 'time' || kind === 'day')
  return (
    tellsOfOutage(parts, message, MAY_OPEN) ||
    (isPlaced && words(text).length > FEW_WORDS && gistOf(text).tells >= LIKELY)
  )
}

/** Whether a message goes on with a story whose first message was only asked about. */
export const goesOnTelling = (parts: readonly MessagePart[], { text }: Message): boolean =>
  hasPart(
    parts.filter((part) => !isAsked(part, text)),
    'start',
    'end',
    'outage',
    'share',
    'day',
    'cause',
    'fix',
    'detected',
  )

/** Whether a message adds to or corrects the thread's calculation, and doesn't tell a whole outage of its own. */
function followsUpSum(parts: readonly MessagePart[], message: Message, { question, calculation }: Thread): boolean {
  if (question?.open) return true
  const times = chatValuesIn(message.text).filter(({ kind }) => kind === 'time').length
  // After "what's our budget at 99.9?", a bare length is the first item of a sum.
  if (!question?.facts.outages && !calculation)
    return (
      !!question?.facts.target &&
      !question.isSaved &&
      times === 0 &&
      message.report.outages.some(({ running }) => !running)
    )
  const hasOwnTimes = times > (question?.facts.outages?.some(({ from }) => from) ? 1 : 0)
  const isWhole = hasOwnTimes || parts.some(({ detail }) => detail === 'now')
  return !isWhole || ANOTHER.test(message.masked) || parts.some(({ detail }) => detail === 'corr')
}

/** A message with its own target is a sum, and so is one that asks for a figure or goes on with a calculation. An announcement isn't. */
export function isSum(parts: readonly MessagePart[], message: Message, thread: Thread): boolean {
  const asksFigure =
    hasPart(parts, 'cost', 'availability', 'deploy', 'credit') ||
    (hasQuestionMark(message.text) &&
      !hasPart(parts, 'history', 'open', 'other', 'nines', 'guess', 'prevent', 'postmortem', 'howto'))
  const hasBareLength = message.report.outages.some(({ from, day }) => (from ?? day) === undefined)
  if (hasPart(parts, 'sum', 'whatif', 'planned') || (asksFigure && (message.targets[0] ?? hasBareLength))) return true
  const addsToSum = thread.question?.facts.outages && ANOTHER.test(message.masked) && !message.values[0]
  const isLengthWithTarget = message.targets[0] && hasBareLength
  if (addsToSum || (isLengthWithTarget && (!isAnnounced(parts) || words(message.text).length <= LONGEST_SUM)))
    return true
  if (isAnnounced(parts) || (hasPart(parts, ...TELLS_MORE) && !asksFigure)) return false
  return message.targets.length > 0 || asksFigure || followsUpSum(parts, message, thread)
}

export const tellsMore = (parts: readonly MessagePart[], { text }: Pick<Message, 'text'>): boolean =>
  parts.some((part) => TELLS_MORE.includes(part.kind) && part.chance >= SURE && !isAsked(part, text))

export function hasBeenQuiet(review: Review, { thread, asker }: Context): boolean {
  const last =
    thread.changedAt ??
    Math.max(0, ...review.lines.map(({ at }) => at ?? 0), ...review.incidents.map(({ endsAt }) => endsAt ?? 0))
  return asker.direct && !isRunning(review) && asker.now.epochMilliseconds - last >= QUIET_MS
}

export function dayNamed(text: string, clock: Clock): string | undefined {
  const days = chatValuesIn(text).flatMap(
    (value) => (value.kind === 'day' && pastDayOf(value.day, clock)?.toString()) || [],
  )
  return days.sort()[0]
}

/** Whether an outage in a direct chat is another one than its review's: it says so, it's on another day, or the chat has been quiet. */
export function isAnotherIncident({ parts, message, review, context }: Tagged): boolean {
  if (!context.asker.direct || !tellsOfOutage(parts, message) || parts.some(({ detail }) => detail === 'corr'))
    return false
  const isOfOther =
    message.names[0] && !message.names.some((name) => serviceNamed(name, review)) && !ADDS.test(message.masked)
  if (parts.some(({ detail }) => detail === 'new') || (isOfOther && loggedIncidents(review)[0] && isAnnounced(parts)))
    return true
  const { facts, incident } = toldOutageOf(review)
  const day = dayNamed(message.text, review.clock)
  const days = compact([facts.day, incident && `${dateOf(incident.startsAt, facts.zone)}`])
  if (day && days.includes(day)) return false
  const isNow = isLive(parts, message.text)
  const isLongOver = !!incident?.endsAt && context.asker.now.epochMilliseconds - incident.endsAt > QUIET_MS
  if ((day && facts.day && incident) || (isNow && isLongOver)) return true
  return hasBeenQuiet(review, context) && (incident !== undefined || day !== undefined || isNow)
}

/** The call that leads to a review that exists already: an earlier one of this chat, or a logged incident of that day. */
export async function existingReview({
  message,
  parts,
  slos,
  thread,
  context,
  review: { clock },
}: Tagged): Promise<Call | undefined> {
  const isOnlyAnnounced = parts.every(
    ({ kind, detail }) => ['open', 'day'].includes(kind) && detail !== 'now' && detail !== 'new',
  )
  if (!isOnlyAnnounced || isLive(parts, message.text)) return undefined
  const [name] = message.names
  const { incident: pointed } = pointerIn(message.masked)
  if (slos[0] && pointed && (Number(pointed) || pointed === 'last'))
    return sloCall('review', { name, incident: pointed })
  const day = dayNamed(message.text, clock)
  const service = name ?? strangerIn(message.masked)
  const isOfService = ({ raw: { subject = '' } }: Call): boolean => {
    const scope = parseJsonAs(scopeSchema, subject)
    return !service || nameKey(scope?.slo ?? scope?.service ?? '') === nameKey(service)
  }
  const earlier = thread.earlier?.findLast((each) => each.day === day && isOfService(each.call))
  if (!day || earlier) return earlier?.call
  const from = Temporal.PlainDate.from(day).toZonedDateTime(clock.zone).epochMilliseconds
  const logged = await loadUnplannedIncidents(
    name ? compact([findName(name, slos)]) : slos,
    from,
    from + DAY_MS,
    context,
  )
  return logged[0] && sloCall('review', { name, incident: day })
}
