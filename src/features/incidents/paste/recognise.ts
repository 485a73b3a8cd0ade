// Recognises a timeline that was pasted, or sent as a file.

import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { clean, LONGEST_PASTE } from '../../../lib/format/text.ts'
import { stateOfAlert } from '../../../values/alert.ts'
import { stampsIn } from '../../../values/stamps.ts'
import { findTimeline } from '../../../values/timeline/find.ts'
import { withoutRecordingOffsets } from '../../../values/timeline/recording.ts'
import { readPostmortem } from '../postmortem/parse/postmortem.ts'

function isTimeline(text: string): boolean {
  const [first = '', second] = text.split('\n', 2)
  if (second === undefined || text.length > LONGEST_PASTE) return false
  // An alert's own times don't count as an outage, and catching up on a transcript is a request of its own.
  const isAlert = stateOfAlert(first) !== undefined && stampsIn(first).length === 0
  if (isAlert || first.toLowerCase().startsWith('catch up')) return false
  // Sentences with several times are a report, which isn't kept line by line.
  return findTimeline(readPostmortem(text)?.timeline || text)?.isProse === false
}

export function readPastedTimeline(text: string, { files }: Pick<Context, 'files'>): Candidate | undefined {
  if (files.length > 1) return undefined
  const whole = files[0] ? `${text}\n${clean(files[0].text)}`.trim() : text
  return isTimeline(withoutRecordingOffsets(whole)) ? { call: sloCall('timeline', { text: whole }) } : undefined
}
