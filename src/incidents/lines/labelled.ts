// Reads a message that is nothing but labelled lines, such as "cause: the disk filled up".

import { sloCall } from '../../core/call.ts'
import type { Candidate } from '../../core/typed/candidate.ts'
import { linesToKeep } from '../../values/review/labels.ts'

const LABEL = /^[^:?\n]{2,40}:(?!\d)/

export function readLabelledLines(text: string): Candidate | undefined {
  const isLabelled = LABEL.test(text) && !text.endsWith('?') && linesToKeep(text).length > 0
  return isLabelled ? { call: sloCall('note', { text }) } : undefined
}
