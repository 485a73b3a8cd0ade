// Finds the count of failed requests that a statement gives for an outage.

import { checkFailed } from '../../features/incidents/figure-edits.ts'
import type { Affected } from '../../features/incidents/log/affected.ts'
import { sloOf } from '../../features/record/reader.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { valuesIn } from '../../values/values.ts'
import { reportClauses } from './plain-clauses.ts'
import type { Scene } from './scene.ts'

/** A count replaces the estimate, so it has to be of all requests: neither "3 payments failed" nor "200 requests failed a minute". */
const FAILED_REQUESTS = /^ (?:requests (?:\w+ )?failed|failed requests)\b(?! ?(?:\/|(?:per|an?|each|every|more)\b))/i

/** Null unless there's just one, in plain words, and the SLO has the traffic to measure it against. */
export function statedCount(on: Affected, scene: Scene): number | null {
  const slo = sloOf(on, scene.turn)
  if (!slo?.traffic) return null
  const [count, other] = reportClauses(on, scene)
    .filter(({ isPlain, subject }) => isPlain && subject !== 'other')
    .flatMap(({ text }) =>
      valuesIn(text).filter(({ kind, to }) => kind === 'number' && FAILED_REQUESTS.test(text.slice(to))),
    )
  if (!count || other || !Number.isInteger(count.value)) return null
  return unlessRefused(() => checkFailed(count.value, slo) ?? count.value) ?? null
}
