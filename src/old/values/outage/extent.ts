// Tells from the words of a report whether the whole service was down. Errors and timeouts don't say how many were hit.

import type { Message } from '../../../core/read/message.ts'
import { extentsIn, has, isGroup, PARTS, saysAllFailed } from '../../../values/outage/extent.ts'
import { failingServiceIn } from '../../../values/outage/failing-service.ts'
import { vagueShares } from '../../../values/outage/report.ts'
import { strangerIn } from '../../../values/outage/vocabulary.ts'
import { wordSet } from '../../../values/scan/chat-words.ts'
import { COMPONENT } from '../../../values/timeline/words.ts'

/** Whether a sentence only tells of symptoms, or of a part. "We lost 12 minutes" does neither, and states the downtime itself. */
export const leavesShareOpen = (text: string): boolean => extentsIn(text).some(Boolean) && !saysAllFailed([text])

/** Whether a message has words that its report can't place, other than those for an unknown share. */
export function hasDoubts({ text, report }: Message): boolean {
  const vague = vagueShares(text).map(({ from, to }) => text.slice(from, to))
  return report.doubts.some((doubt) => !vague.includes(doubt))
}

/** Whether a word that stands where a service's name would only names a part of one: "the db was down", "for android users". */
const namesPart = (word: string, text: string): boolean =>
  isGroup(word, text) || (text.includes(`${word} was down`) && (has(word, PARTS) || COMPONENT.test(word)))

const TRAFFIC = wordSet('calls queries connections reads writes pages endpoints')

const isPart = (word: string): boolean => has(word, PARTS) || has(word, TRAFFIC) || COMPONENT.test(word)

/** The name of a service that has no SLO. Where there's only one SLO, a part is a part of that. */
export function otherServiceIn(text: string, slos: readonly unknown[]): string | undefined {
  const failing = slos.length > 0 && failingServiceIn(text, isPart)
  if (failing) return failing
  const word = strangerIn(text)
  return word && slos.length === 1 && namesPart(word, text) ? undefined : word
}
