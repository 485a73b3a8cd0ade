// A story in prose that opens a review: whether a message is one, and what the built-in reader has missed of it.

import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import { hasOutage } from '../../features/review/record/review.ts'
import { foreignWords } from '../../values/outage/vocabulary.ts'
import type { Layout } from '../../values/timeline/layout.ts'
import { stampsIn } from '../../values/timeline/stamps.ts'
import { readTimeline } from '../../values/timeline/timeline.ts'
import { valuesIn } from '../../values/values.ts'
import { gaveUp, lastOf } from './coverage.ts'
import { likelyOf, offer, stepsFor } from './offer.ts'
import { isOf, LIKELY, partsOf, SURE } from './parts.ts'
import { askAlso } from './questions.ts'
import type { AssignedPart, SuggestionContext } from './setting.ts'

/** A statement that is lost would only be missed in the postmortem, so it needn't be sure. */
const isLikely = (part: AssignedPart): boolean => part.chance >= (isOf('statement', part) ? LIKELY : SURE)

/** A story's lines are its sentences with a time, and the detection among them may not say so in the usual words. */
function isKept(part: AssignedPart, story: Layout, { review }: SuggestionContext): boolean {
  return part.kind === 'detected'
    ? readTimeline(story, review.clock)?.lines.some(({ role }) => role === 'detected') === true
    : story.entries.some(({ text }) => text.includes(part.text))
}

/** Whether the story that opens a review surely starts or ends at another time than the reader's rules find. */
function isMistimed(story: Layout, { parts, review }: SuggestionContext): boolean {
  const sure = parts.filter(({ chance }) => chance >= SURE)
  const [start, end] = [lastOf('start', sure), lastOf('end', sure)]
  const [from, to] = [start, end].map((part) => stampsIn(part?.text ?? '')[0]?.time)
  // "At 23:40, and five minutes later we were back" doesn't end at its time.
  const isLater = valuesIn(end?.text ?? '').some(({ kind }) => kind === 'length')
  if (!from || !to || isLater || review.incidents[0]) return false
  const { lines = [], stretches = [] } = readTimeline(story, review.clock) ?? {}
  const isAt = (time: string, at?: number): boolean =>
    lines.some((line) => line.at === at && story.entries[line.entry ?? -1]?.stamp.time === time)
  // "They began to scrub the traffic" may look like a second start.
  const starts = sure.flatMap(({ kind, text }) => (kind === 'start' && stampsIn(text)[0]?.time) || [])
  return !stretches[1] && !(starts.some((time) => isAt(time, stretches[0]?.from)) && isAt(to, stretches[0]?.to))
}

/** Outside a review, what the reader couldn't place may begin one: an outage with its times, or a statement about the thread's. */
export function opensReview(read: Candidate, message: Message, { thread }: ReaderContext): boolean {
  if (message.asks || !(gaveUp(read) || read.call.command === 'concept' || (read.ask && !hasOutage(thread.subject))))
    return false
  const isTold = hasOutage(thread.subject)
  if (!isTold && !message.values.some(({ kind }) => kind === 'time' || kind === 'range')) return false
  const kinds = isTold ? ['cause', 'fix', 'lesson', 'action'] : ['start', 'outage']
  // The reader asks back only if it has seen an outage too.
  const isSeen = read.ask && gaveUp(read) && !isTold && !message.text.includes('\n')
  const parts = isSeen ? [] : partsOf(message.text)
  const least = !isTold && parts.some(({ chance, kind }) => chance >= SURE && kind === 'end') ? LIKELY : SURE
  return !!isSeen || parts.some(({ chance, kind }) => chance >= least && kinds.includes(kind))
}

/** The reader has begun a review with a story's outage, and kept none of its words. */
export const isToldAsNumbers = (
  { call, ask }: Candidate,
  { asks, values, text }: Message,
  { thread }: ReaderContext,
): boolean =>
  !ask &&
  !asks &&
  !hasOutage(thread.subject) &&
  ['measure', 'would'].includes(call.form) &&
  values.some(({ kind }) => kind === 'time' || kind === 'range') &&
  foreignWords(text).length > 1

/** @param story its layout, if the reader keeps its sentences as a timeline */
export async function ofStory(
  read: Candidate,
  story: Layout | undefined,
  setting: SuggestionContext,
): Promise<Candidate> {
  const retold =
    story &&
    isMistimed(story, setting) &&
    (await offer(likelyOf(setting), [{ label: 'As I typed it', call: read.call }], setting))
  if (retold) return { call: retold }
  const told = setting.parts.filter((part) => isLikely(part) && (isOf('statement', part) || part.kind === 'detected'))
  const left = told.filter((part) => !(story && isKept(part, story, setting)))
  return { ...read, ...askAlso(await stepsFor(left, setting)) }
}
