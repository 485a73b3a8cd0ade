// Finds the share of users or requests that a postmortem's summary states.

import type { OutageChange } from '../../core/read/outage.ts'
import type { Clock } from '../../core/read/values.ts'
import { readReport } from '../outage/report.ts'
import { EVERYBODY } from '../outage/share.ts'
import { findMentions, isStatedShare, type Mention, percentHit } from '../stated-values.ts'

export type Share = Pick<OutageChange, 'percent' | 'of'>

/** A text that came with the timeline. */
export interface Passage {
  readonly text: string
  /** It tells of the outage as a whole, as a title, a summary or an impact does. A cause or a lesson doesn't. */
  readonly isSummary: boolean
}

/** The one share that a document's summary states for its outage. Undefined if it names none, or may mean several. */
export function statedShare(passages: readonly Passage[], clock: Clock): Share | undefined {
  const summaries = passages.filter(({ isSummary }) => isSummary).map(({ text }) => text)
  const shares = summaries.flatMap((text) => findMentions(text)).filter((each) => percentHit(each) !== undefined)
  // "Math 100/140" is a name, and "4/26" may be a date.
  const isBareFraction = ({ text, phrase }: Mention): boolean => text.includes('/') && !phrase.includes(`${text} of `)
  const stated = shares.find((each) => isStatedShare(each) && !isBareFraction(each))
  const isOnly = new Set(shares.map(percentHit)).size === 1 && !summaries.some((text) => EVERYBODY.test(text))
  return stated && isOnly && percentHit(stated) !== 100 ? shareIn(stated, clock) : undefined
}

export const shareIn = (mention: Mention, clock: Clock): Share => {
  const { of } = readReport(mention.phrase, clock).change
  return { percent: percentHit(mention) as number, ...(of && { of }) }
}
