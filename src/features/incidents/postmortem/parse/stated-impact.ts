// Finds the share of users or requests that a postmortem's summary states.

import { readReport } from '../../../../values/outage/report.ts'
import type { OutageChange } from '../../../../values/outage/types.ts'
import { isStatedImpact, type Mention, percentHit } from '../../../../values/stated-values.ts'
import type { Clock } from '../../../../values/types.ts'

export type Impact = Pick<OutageChange, 'percent' | 'of'>

/** A text that came with the timeline. */
export interface Passage {
  readonly text: string
  /** It tells of the outage as a whole, as a title, a summary or an impact does. A cause or a lesson doesn't. */
  readonly isSummary: boolean
}

export const summariesOf = (passages: readonly Passage[]): string[] =>
  passages.flatMap(({ isSummary, text }) => (isSummary ? text : []))

/** "Math 100/140" is a name, and "4/26" may be a date. */
const isBareFraction = ({ text, phrase }: Mention): boolean => text.includes('/') && !phrase.includes(`${text} of `)

/** It says outright which part of users or requests the outage hit. */
export const isOutageImpact = (mention: Mention): boolean =>
  percentHit(mention) !== undefined && isStatedImpact(mention) && !isBareFraction(mention)

export const impactIn = (mention: Mention, clock: Clock): Impact => {
  const { of } = readReport(mention.phrase, clock).change
  return { percent: percentHit(mention) as number, ...(of && { of }) }
}
