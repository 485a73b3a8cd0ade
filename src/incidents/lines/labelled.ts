// Reads a message that is nothing but labelled lines, such as "cause: the disk filled up".

import { sloCall } from '../../core/call.ts'
import type { Candidate } from '../../core/typed/candidate.ts'
import { linesToKeep } from '../../values/review/labels.ts'

/** One that names an incident, as in "add an action to #3: …", is a plain form. */
const LABEL = /^(?![^:]* \w+ #\d)[^:?\n]{2,40}:(?!\d)/

export function readLabelledLines(text: string): Candidate | undefined {
  const isLabelled = LABEL.test(text) && !text.endsWith('?') && linesToKeep(text).length > 0
  return isLabelled ? { call: sloCall('note', { text }) } : undefined
}
