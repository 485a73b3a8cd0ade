// Reads the unnamed values of a list of incidents, such as "checkout sev1 open last month".

import { type Call, sloCall } from '../../../core/call.ts'
import { takeWord } from '../../../core/grammar/saved-names.ts'
import type { UnnamedWords } from '../../../values/kind.ts'
import { readSeverity } from '../../../values/severity.ts'
import { findName } from '../../../values/slo-names.ts'
import { nameAndPeriod } from '../../slos/options.ts'
import { ENDED_WORDS, RUNNING_WORDS, takeSeverity } from '../typed.ts'

const COMPARE = /^compare\b|\bcompared?$/i

export function readIncidentList(all: UnnamedWords): Call {
  // A list has no note that "p2" could begin.
  const [priority, others] = takeWord(all, ['p0', 'p1', 'p2', 'p3', 'p4', 'p5'])
  const [severity, rest] = priority ? [readSeverity(priority), others] : takeSeverity(all)
  const [state, words] = takeWord(rest, [...RUNNING_WORDS, ...ENDED_WORDS])
  const running = state && (RUNNING_WORDS.includes(state) ? 'yes' : 'no')
  const text = findName(words.text, words.saved) ? words.text : words.text.replace(COMPARE, '').trim()
  const compare = text === words.text ? '' : 'yes'
  return sloCall('incidents', { ...nameAndPeriod({ ...words, text }), compare, severity, running })
}
