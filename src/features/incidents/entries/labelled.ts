// Reads a message that is nothing but labelled lines, such as "cause: the disk filled up".

import { sloCall } from '../../../core/call.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { entriesToKeep } from './parse/labels.ts'

/** One that names an incident, as in "add an action to #3: …", is a plain form. */
const LABEL = /^(?![^:]* \w+ #\d)[^:?\n]{2,40}:(?!\d)/

/** Only an action's label can name its incident, so "cause for Monday's outage: …" would go to the wrong one. */
function isForNamedOutage(text: string): boolean {
  const [label = ''] = text.split(':', 1)
  const [first] = entriesToKeep(text)
  return first?.kind !== 'action' && pointerIn(label).incident !== undefined
}

export function readLabelledLines(text: string): Candidate | undefined {
  if (isForNamedOutage(text)) return undefined
  const isLabelled = LABEL.test(text) && !text.endsWith('?') && entriesToKeep(text).length > 0
  return isLabelled ? { call: sloCall('note', { text }) } : undefined
}
