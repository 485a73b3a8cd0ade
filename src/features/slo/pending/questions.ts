// The rules for an unanswered "Is checkout failing right now?". It holds deploys for an hour, and a yes then mentions it for a day.
//
// On a channel's list its row is a doubt without figures, which gets no number. A private thread only counts reports, so there it's one.

import { hash } from 'node:crypto'
import type { Asker } from '../../../declarations/context.ts'
import type { PendingImpact } from '../../../declarations/domain/pending.ts'
import type { Clock } from '../../../declarations/values.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import { shortTimeText } from '../incident-time.ts'
import type { UnloggedOutage } from './impact.ts'

const PREFIX = 'failing/'
const HOLDS_MS = HOUR_MS
const MENTIONED_MS = DAY_MS

/** A thread has one such question for each SLO. */
export const questionKey = (slo: string | undefined, { conversation }: Asker): string =>
  PREFIX + hash('sha256', JSON.stringify([conversation?.id, slo]), 'base64url').slice(0, 12)

export const isQuestionKey = (key: string): boolean => key.startsWith(PREFIX)

const nameIn = ({ slo }: PendingImpact): string => slo?.name || 'something'

/** Marks a row's impact if it's such a question, and drops one that is too old to mention. */
export function withQuestionAged(impact: UnloggedOutage, now: Ms): UnloggedOutage[] {
  if (!isQuestionKey(impact.key)) return [impact]
  const age = now - impact.startsAt
  if (age >= HOLDS_MS + MENTIONED_MS) return []
  const what = `whether ${nameIn(impact)} is failing right now`
  return [{ ...impact, what, question: age < HOLDS_MS ? 'open' : 'lapsed' }]
}

/** An outage that went on after the question was asked is its answer. */
export const isAnsweredBy = ({ question, startsAt }: PendingImpact, incidents: readonly Incident[]): boolean =>
  question !== undefined &&
  incidents.some(({ clocked, planned, endsAt }) => clocked && !planned && (endsAt ?? Infinity) >= startsAt)

export function questionText(impact: PendingImpact, clock: Clock): string {
  const asked = `At ${shortTimeText(impact.startsAt, clock)} I asked whether ${nameIn(impact)} was failing, and nobody has answered.`
  const until = shortTimeText(impact.startsAt + HOLDS_MS, clock)
  return impact.question === 'open' ? `${asked} That holds deploys until ${until}.` : asked
}
