// What the intents of a review share: whether a thread is one, and which incident a message is about, if any.

import type { Message } from '../../../core/read/message.ts'
import { OF_BUDGET } from '../../../sentences/cues.ts'
import { keywords } from '../../../values/keywords.ts'
import { foreignWords, isCommonWord } from '../../../values/outage/vocabulary.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { words } from '../../../values/scan/words.ts'
import { COMPONENT } from '../../../values/timeline/words.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview, type Thread } from '../../declarations/thread.ts'
import { affectedService, hasOutage, type Review, type Which } from '../../features/review/reading.ts'
import { LIKELY } from '../tagger/parts.ts'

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

/** The words of a text that say nothing of the incident, apart from those in `known`. */
export const strangeIn = (text: string, ...known: readonly ReadonlySet<string>[]): readonly string[] =>
  foreignWords(text)
    .filter((word) => !isCommonWord(word) && !word.endsWith("n't"))
    .flatMap(keywords)
    .filter((word) => !known.some((each) => each.has(word)))

const POINTS_AT_INCIDENT = ['this', 'that', 'it', 'budget', 'outage']

/** Whether a question has a subject of its own that the review doesn't know, as in "did we breach the latency SLO?". */
export const isAboutSomethingElse: typeof namesUnknownSubject = (text, known) =>
  !words(text).some((word) => POINTS_AT_INCIDENT.includes(word)) && namesUnknownSubject(text, known)

/** "How big is the queue now?" and "how much disk is left?" only sound like questions about the budget. */
export function asksAboutSystem({ masked, speech }: Message): boolean {
  if (!strangeIn(masked)[0] || OF_BUDGET.test(masked.replace('left', ''))) return false
  const [first, , third = ''] = words(masked)
  return speech.live >= LIKELY || (first === 'how' && COMPONENT.test(third === 'is' ? masked : third))
}

/** Whether a text names a term, a product or an owner that no line of the review has. */
export function namesUnknownSubject(
  text: string,
  { review, slos, context: { library } }: ReaderContext & { readonly review: Review },
): boolean {
  const known = [affectedService(review), ...slos].map(({ name }) => name).concat(review.lines.map((line) => line.text))
  const strange = strangeIn(text, new Set(keywords(known.join(' '))))
  const terms = library
    .namesIn(text)
    .flatMap(({ entry }) => (library.concept(entry.id)?.topic === 'service-levels' ? [] : entry.title))
  const owners = text.split(' ').filter((word) => word.endsWith("'s"))
  const subjects = [...terms, ...owners, ...library.answers().productsIn(text)].flatMap(keywords)
  return subjects.some((word) => strange.includes(word))
}
