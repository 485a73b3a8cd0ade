// Recognises a timeline that was pasted, or sent as a file.

import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/typed/candidate.ts'
import { clean, LONGEST_PASTE } from '../../format/text.ts'
import { plumbingCall } from '../../record/calls.ts'
import { findTimeline } from '../../values/timeline/find.ts'

/** One sentence with several times is a report, which isn't kept line by line. */
const isTimeline = (text: string): boolean =>
  text.length <= LONGEST_PASTE && text.includes('\n') && findTimeline(text)?.isProse === false

export function readPastedTimeline(text: string, { files }: Pick<Context, 'files'>): Candidate | undefined {
  if (files.length > 1) return undefined
  const whole = files[0] ? `${text}\n${clean(files[0].text)}`.trim() : text
  return isTimeline(whole) ? { call: plumbingCall('timeline', { text: whole }) } : undefined
}
