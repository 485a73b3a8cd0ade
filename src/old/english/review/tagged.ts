// A message with its parts, and the review that it's read against.

import type { Message } from '../../../core/read/message.ts'
import type { TextRange } from '../../../core/read/values.ts'
import { namesIn } from '../../../sentences/analyse.ts'
import { chatValuesIn } from '../../../values/scan/chat.ts'
import { findName, nameKey } from '../../../values/slo-names.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { byService, type Review } from '../../features/review/reading.ts'
import { QUESTION_MARK, tokensOf } from '../tagger/features.ts'
import { gistOf } from '../tagger/gist.ts'
import { isOf } from '../tagger/kinds.ts'
import { LIKELY, type MessagePart, partsOf, SURE } from '../tagger/parts.ts'

/** An action or a task has the parts that say whose it is and when it's due. */
export interface AssignedPart extends MessagePart {
  readonly who?: MessagePart | undefined
  readonly due?: MessagePart | undefined
}

export interface Tagged extends ReaderContext {
  readonly message: Message
  readonly parts: readonly AssignedPart[]
  readonly review: Review
  /** The review's outage is running, and a member has excluded it. */
  readonly isExcluded?: boolean
  /** The writer's time zone, if the review has another. */
  readonly ownZone?: string | undefined
}

/** The saved SLOs and the review's services that a text names. */
export function servicesIn(text: string, { slos, review }: Pick<Tagged, 'slos' | 'review'>): string[] {
  const unsaved = byService(review).flatMap(({ name, slo }) => (name && !slo ? { name, key: nameKey(name) } : []))
  // A name that several other channels' SLOs have is a service too, until somebody says whose.
  const unclear = slos.flatMap(({ plainKey: key }) => (key && !findName(key, slos) ? { name: key, key } : []))
  const known = [...slos, ...unsaved, ...unclear]
  return [...new Set(namesIn(text, known).flatMap(({ from, to }) => findName(text.slice(from, to), known)?.name ?? []))]
}

/** Whether the sentence that a part ends in has a question mark. */
export function isAsked({ to }: TextRange, text: string): boolean {
  const tokens = tokensOf(text)
  const last = tokens.findLast((token) => token.to <= to)
  const mark = tokens.findLast(({ sentence }) => sentence === last?.sentence)
  if (mark?.word !== QUESTION_MARK) return false
  // In "it was the cache, how do we prevent that?", the mark belongs to the request.
  const isOfRequest = (part: MessagePart): boolean =>
    isOf('request', part) && part.kind !== 'whatif' && part.chance >= SURE && to < part.from && part.from < mark.from
  return !partsOf(text).some(isOfRequest)
}

/** The tagger takes somebody else's outage for a note, and so at times the team's own. The gist tells them apart better. */
export function withReport(parts: readonly MessagePart[], text: string): readonly MessagePart[] {
  const [part, other] = parts
  if (part?.kind !== 'note' || other || !chatValuesIn(part.text).some(({ kind }) => kind === 'time')) return parts
  const { opens, isLookAlike } = gistOf(text)
  return opens >= LIKELY && isLookAlike < LIKELY
    ? [{ ...part, kind: 'outage', chance: opens, ranked: [{ kind: 'outage', chance: opens }] }]
    : parts
}
