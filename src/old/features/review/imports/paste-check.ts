// Checks a paste or a postmortem for times, shares and names that weren't counted, and decides whether to ask about them or only mention
// them.

import type { Clock } from '../../../../core/read/values.ts'
import { groupBySize } from '../../../../core/replies/plain-text.ts'
import { actionsIn } from '../../../../values/actions.ts'
import { findMentions, isStatedShare } from '../../../../values/mentions.ts'
import type { Postmortem } from '../../../../values/postmortem/postmortem.ts'
import { type Passage, type Share, statedShare } from '../../../../values/postmortem/stated-share.ts'
import type { Layout } from '../../../../values/timeline/layout.ts'
import { stampsIn } from '../../../../values/timeline/stamps.ts'
import type { Timeline } from '../../../../values/timeline/timeline.ts'
import { type CountedTimeline, type LeftOver, leftOverIn } from '../../../values/timeline/left-over.ts'
import { leftOverInStory } from './story.ts'

export interface PasteCheck {
  /** The share that a postmortem states, which is applied to the outage. */
  readonly share: Share | undefined
  // The times, shares and names that the text mentions but that weren't counted.
  readonly left: readonly LeftOver[]
  /** True if the outage mustn't be counted until somebody has answered a question about it. */
  readonly mustAsk: boolean
}

/** Whether to ask before counting the outage. Another service and "some users" only get a remark, and so does a share outside a document. */
const mustAsk = (left: readonly LeftOver[], isDocument: boolean): boolean =>
  left.some(({ kind }) => kind !== 'name' && kind !== 'some' && (isDocument || kind !== 'share'))

const MOST_RECALLED = 5
/** The most words in a header row, which has only a time, a day and an author, with its text in the row below. */
const LONGEST_HEADER = 6

const wordsIn = (text: string): string[] => text.match(/\p{L}{2,}/gu) ?? []

/** An action's due day says nothing of when the outage was. */
function withoutDeadline(row: string, clock: Clock | undefined): string {
  const [action, other] = clock ? actionsIn(row, '', clock) : []
  return action?.due && !other ? action.text : row
}

/** Returns the rows of a paste above and below its list of timed lines. They count as its summary. */
function passagesAround(story: string, { entries }: Layout, clock?: Clock): Passage[] {
  const rows = story.split('\n')
  const listed = Map.groupBy(
    entries.filter(({ isRecalled }) => !isRecalled),
    ({ stamp }) => stamp.time,
  )
  // A row with a relative time such as "T+5" doesn't contain the clock time that it was resolved to.
  const relative = entries.findLast(({ stamp }) => stamp.later)?.text
  function isListed(row: string): boolean {
    const sameTime = listed.get(stampsIn(row)[0]?.time ?? '')
    if (!sameTime) return !!relative && row.includes(relative)
    // A sentence of the summary may name a time of the list too, but it doesn't have that line's words.
    const words = wordsIn(row)
    const beginsIn = (text: string): boolean => words.join(' ').includes(wordsIn(text).slice(0, 2).join(' '))
    return words.length <= LONGEST_HEADER || [sameTime[0], sameTime.at(-1)].some((each) => beginsIn(each?.text ?? ''))
  }
  const [first, last] = [rows.findIndex(isListed), rows.findLastIndex(isListed)]
  const [above, below] = [rows.slice(0, Math.max(first, 0)), last < 0 ? [] : rows.slice(last + 1)]
  // The rows below the last time may be that entry's own text.
  const ends = entries
    .slice(-MOST_RECALLED)
    .map(({ text }) => text)
    .join('\n')
  return [...above, ...below.filter((row) => !ends.includes(row.trim()))]
    .map((row) => withoutDeadline(row, clock))
    .map((text) => ({ text, isSummary: true }))
}

/** The most characters of a summary to keep, because every button of a question carries it. */
const LONGEST_SUMMARY = 1000

/**
 * Picks the sentences of a paste's summary that mention a share, a time, a length or a count. Once somebody has picked
 * the outage's start and end, these sentences are checked for values that weren't counted.
 */
export function sentencesWithFigures(
  story: string,
  layout: Layout,
  postmortem: Postmortem | undefined,
): string | undefined {
  const passages = postmortem?.passages ?? (layout.isProse ? [] : passagesAround(story, layout))
  const mentions = passages.flatMap(({ text, isSummary }) => (isSummary ? findMentions(text) : []))
  // Shares come first, since only the summary has them.
  const [shares, others] = [['share'], ['time', 'length', 'count']].map((kinds) =>
    mentions.filter(({ kind }) => kinds.includes(kind)),
  )
  const sentences = new Set([...(shares ?? []), ...(others ?? [])].map(({ sentence }) => sentence))
  return groupBySize([...sentences], LONGEST_SUMMARY, ({ length }) => length + 1)[0]?.join('\n')
}

/**
 * Checks the counted outage against the passages, and returns the values in them that weren't counted.
 * @param isDocument if true, the stated share is applied and any other share is asked about, because the outage is
 * about to be logged
 */
export function checkOutage(
  counted: CountedTimeline,
  passages: readonly Passage[],
  isDocument: boolean,
  clock: Clock,
): PasteCheck {
  // With several outages, a stated share may belong to only one of them, so it isn't applied.
  const share = isDocument && counted.stretches.length === 1 ? statedShare(passages, clock) : undefined
  const left = leftOverIn({ ...counted, percents: [share?.percent ?? 100] }, passages, clock.now)
  return { share, left, mustAsk: mustAsk(left, isDocument) }
}

/**
 * Checks a paste for values that weren't counted, and decides whether to ask before counting its outage.
 * @param story the paste without the request that came with it
 */
export function checkPaste(
  timeline: Timeline & Pick<CountedTimeline, 'others' | 'countsEvents'>,
  layout: Layout,
  story: string,
  postmortem: Postmortem | undefined,
  clock: Clock,
): PasteCheck {
  const isGuessed = layout.isProse && timeline.guessed.length > 0
  if (layout.isProse && !postmortem) {
    const left = leftOverInStory(story, timeline, clock)
    return { share: undefined, left, mustAsk: isGuessed || left.length > 0 }
  }
  const passages = postmortem?.passages ?? passagesAround(story, layout, clock)
  const { share, left: all } = checkOutage(timeline, passages, postmortem !== undefined, clock)
  const hasOwnShare = findMentions(layout.request).some(isStatedShare)
  // If the lines only name weekdays, the date above them has already been used to work out their days.
  const anchor = layout.entries.find(({ stamp }) => stamp.day && !/\d/.test(stamp.day))?.heading
  const isSettled = ({ kind, text }: LeftOver): boolean =>
    kind === 'date'
      ? postmortem?.isDayPicked === true || text === anchor
      : ['share', 'some'].includes(kind) && hasOwnShare
  const left = all.filter((each) => !isSettled(each))
  return { share, left, mustAsk: isGuessed || mustAsk(left, postmortem !== undefined) }
}
