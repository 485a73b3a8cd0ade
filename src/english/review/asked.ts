// What the intents of a review share: whether a thread is one, and which incident a message is about, if any.

import type { ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import { isReview, type Thread } from '../../declarations/thread.ts'
import type { Which } from '../../features/review/record/find.ts'
import { loadReview } from '../../features/review/record/load.ts'
import type { ReviewedIncident } from '../../features/review/record/review.ts'
import {
  affectedService,
  hasOutage,
  loggedIncidents,
  type Review,
  unloggedIncidents,
} from '../../features/review/record/review.ts'
import { foreignWords, isCommonWord } from '../../values/outage/vocabulary.ts'
import { pointerIn } from '../../values/pointer.ts'
import { keywords } from '../../values/review/keywords.ts'
import { words } from '../../values/scan/words.ts'
import { localOf } from '../../values/time.ts'
import { LONGEST_SENTENCE } from '../analyse.ts'
import { isSameSlo } from '../slo/subject.ts'

export const knowsOutage = (thread: Thread): boolean => isReview(thread) || hasOutage(thread.subject)

/** The incident and the SLO that a message names, unless that's the thread's own. */
export function whichIn(message: Message, { thread, slos }: ReaderContext): Which {
  const numbers = message.text.match(/(?<=#)\d{1,6}\b/g) ?? []
  const day = message.values.find(
    ({ kind, from }) =>
      kind === 'day' && /\b(?:outage|incident|one)(?: \w+)? (?:on |of |from )?$/i.test(message.text.slice(0, from)),
  )
  const incident = numbers.length > 0 ? numbers.join() : (day?.text ?? pointerIn(message.masked).incident)
  // In a review, "yesterday's outage" is the one under review, logged or not.
  if (thread.subject?.hasOthers && numbers.length === 0) return { name: message.names[0] }
  if (slos.length === 0 || (hasOutage(thread.subject) && !/^[\d,]+$/.test(incident ?? ''))) return {}
  return { name: message.names[0], incident }
}

const HOURS: Readonly<Record<string, readonly [from: number, to: number]>> = {
  morning: [4, 12],
  afternoon: [12, 18],
  evening: [17, 24],
}
export const BY_DAYTIME = /\b(morning|afternoon|evening) (?:one|outage|incident|drop|blip|dip)\b/i

/** "#4", "the second one", "the morning one". Null if it points at one that isn't under review. */
export function pointedAt(text: string, review: Review): ReviewedIncident | undefined | null {
  const { clock } = review
  // Without times of day, outages are counted in the order in which they were told.
  const incidents = review.incidents.every(({ clocked }) => clocked)
    ? review.incidents
    : [...loggedIncidents(review), ...unloggedIncidents(review)]
  const { incident, ordinal } = pointerIn(text)
  // With one logged incident under review, "the first one" counts those of the ledger.
  if (ordinal !== undefined) return ((incidents.length > 1 || incidents[0]?.number === 0) && incidents[ordinal]) || null
  if (incident === 'last' && incidents.length > 1) return incidents.at(-1)
  if (incident !== undefined) return incidents.find(({ number }) => String(number) === incident) ?? null
  const [from = 0, to = 0] = HOURS[BY_DAYTIME.exec(text)?.[1]?.toLowerCase() ?? ''] ?? []
  const [only, other] = incidents.filter(({ startsAt, clocked }) => {
    const { hour } = localOf(startsAt, clock.zone)
    return clocked && hour >= from && hour < to
  })
  return other ? undefined : only
}

/** The thread's review, if the message may be about its incidents. */
export async function reviewFor(message: Message, readerContext: ReaderContext): Promise<Review | undefined> {
  const { subject } = readerContext.thread
  const isOwn = subject?.hasOthers || message.names.every((name) => isSameSlo(name, subject?.slo, readerContext))
  return subject &&
    isReview(readerContext.thread) &&
    hasOutage(subject) &&
    isOwn &&
    message.text.length <= LONGEST_SENTENCE
    ? loadReview(subject, readerContext.context)
    : undefined
}

/** The words of a text that say nothing of the incident, apart from those in `known`. */
export const strangeIn = (text: string, ...known: readonly ReadonlySet<string>[]): readonly string[] =>
  foreignWords(text)
    .filter((word) => !isCommonWord(word) && !word.endsWith("n't"))
    .flatMap(keywords)
    .filter((word) => !known.some((each) => each.has(word)))

const POINTS_AT_INCIDENT = ['this', 'that', 'it', 'budget', 'outage']

/** Whether a question has a subject of its own that the review doesn't know, as in "did we breach the latency SLO?". */
export function isAboutSomethingElse(
  text: string,
  { review, slos, context: { library } }: ReaderContext & { readonly review: Review },
): boolean {
  if (words(text).some((word) => POINTS_AT_INCIDENT.includes(word))) return false
  const known = [affectedService(review), ...slos].map(({ name }) => name).concat(review.lines.map((line) => line.text))
  const strange = strangeIn(text, new Set(keywords(known.join(' '))))
  const terms = library
    .namesIn(text)
    .flatMap(({ entry }) => (library.concept(entry.id)?.topic === 'service-levels' ? [] : entry.title))
  const owners = text.split(' ').filter((word) => word.endsWith("'s"))
  const subjects = [...terms, ...owners, ...library.answers().productsIn(text)].flatMap(keywords)
  return subjects.some((word) => strange.includes(word))
}
