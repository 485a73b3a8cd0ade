// Reads a length that fills most of its window. In "/availability available 718h in 30d", that's hardly the downtime.

import { availabilityCall, type Call } from '../../../core/call.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { ITS_LINE, Refusal } from '../../../lib/refusal.ts'
import { scan } from '../../../values/scan/scan.ts'

/** NaN unless the text is one length and nothing else. */
function secondsOfLength(text = ''): number {
  const [first] = scan(text)
  return first?.kind === 'length' && first.text === text ? first.value : Number.NaN
}

/** The same call with its one outage as the time up. Undefined unless that's over half of the window. */
export function asTimeUp({ command, form, raw: { outages, ...others } }: Call): Call | undefined {
  if (command !== 'availability' || form !== 'observed') return undefined
  const fillsMost = secondsOfLength(outages) > secondsOfLength(others.window) / 2
  return fillsMost ? availabilityCall('observed', { ...others, up: outages }) : undefined
}

/** An unknown word, as in "healthy 718h in 30d", may well say that it was up. */
export function askIfUp({ call, unread = [] }: Candidate, timeUp: Call): Refusal | undefined {
  if (unread.length === 0) return undefined
  const choices = [
    { label: 'Up', call: timeUp },
    { label: 'Down', call },
  ]
  return new Refusal('which', `Was it up or down for ${timeUp.raw.up}?`, ITS_LINE).offering(choices, { call: timeUp })
}
