// Plain words for Prometheus: "what happened yesterday afternoon?", "what burned the budget?".

import { sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/message.ts'
import { periodIn } from '../../../values/periods/period.ts'
import { findName } from '../../../values/slo-names.ts'
import { blankOut, valuesIn } from '../../../values/values.ts'
import type { Intent } from '../intent.ts'

/** These ask what spent the budget, with or without a time. */
const ASKS_BURNS =
  /\b(?:any|the|our|list|show|which|recent|biggest)(?: \w+)? burns\b|\b(?:what|when|where|why)(?:'s| is| has| did)?(?: been| we)? (?:burn\w*|ate|eat\w*|spen[td]\w*|us(?:ed|ing)|consum\w+|drain\w*) (?:[\w']+ ){0,4}budget\b|\b(?:where|when|why) (?:did|has|is) (?:[\w']+ ){1,3}budget (?:go|gone|burn|drop|(?:so |this )?low)|\bwhy (?:are we|is theservice) over budget/i
/** Without a time, these are about the last hour. */
const ASKS_STATE =
  /\b(?:are we|is theservice) (?:still )?(?:burning(?: budget)?|down|up|healthy|failing)\b|\bwhat(?:'s| is| was) (?:our|the|theservice's) (?:current )?(?:error|burn) rate\b/i
/** These only mean that if they say nothing else but a time and a name. */
const ASKS_EVENTS =
  /\b(?:what|anything|something)(?:'s| is| was| has)? (?:happen\w*|(?:went|go|gone) wrong|broke|break|going on)\b|\b(?:any|were there|was there an?|did \w+ (?:have|see)(?: an?)?) (?:error|spike|blip|burn|problem|issue|trouble|outage|incident|downtime)|\b(?:were we|was theservice|did (?:we|theservice) go) down\b|\bhow many (?:requests failed|failed requests|errors)\b/i
const FILLERS =
  /\b(?:and|what|how|about|so|ok|hey|hi|please|exactly|there|here|did|do|has|is|was|were|we|us|you|can|tell|me|know|have|see|with|to|in|on|at|for|of|over|during|around|since|between|from|the|last|past|earlier|right|now|prod|production|spikes|theservice|e?s)\b|\W/gi

/** Splits a question into its period, as /slo burns reads it, and the rest. "In the last hour" and "are we down?" both give "1h". */
function splitPeriod(text: string): { readonly period: string | undefined; readonly rest: string } {
  const named = periodIn(text)
  if (named) return { period: named.period, rest: blankOut(text, [named]) }
  const [recent, length] = /\b(?:last|past) (hour|\d+ ?m(?:in\w*)?)\b/i.exec(text) ?? []
  if (recent) return { period: length?.replace(/^hour/i, '1h'), rest: text.replace(recent, ' ') }
  const times = valuesIn(text).filter(({ kind }) => ['day', 'time', 'range'].includes(kind))
  const rest = blankOut(text, times)
  if (times.length === 0) {
    const isAboutNow = /\bnow\b/i.test(text) || ASKS_STATE.test(text)
    return { period: isAboutNow ? '1h' : undefined, rest }
  }
  const when = times.map((time) => time.text).join(' ')
  return { period: /\bsince\b/i.test(text) ? `since ${when}` : when, rest }
}

/** Reads a question on what burned a measured budget, such as "any burns yesterday afternoon?". */
export const BURNS: Intent = {
  stage: 'follow-up',
  propose(message, { slos, thread: { about, subject } }) {
    const { masked, names } = message
    const before = about?.form === 'burns' ? about.raw : undefined
    const mayAsk = before || [ASKS_BURNS, ASKS_STATE, ASKS_EVENTS].some((asks) => asks.test(masked))
    if (!mayAsk || message.mood === 'hypothetical') return undefined
    const name = names.length > 1 ? undefined : (names[0] ?? before?.name)
    const meant = name === undefined ? slos : [findName(name, slos)]
    // Without a connection, the logged incidents answer all but a question for burns.
    if (!meant.some((slo) => slo?.indicator || /\bburns\b/i.test(masked))) return undefined
    const asked = periodAsked(message, Boolean(subject), before?.period)
    return asked && { call: sloCall('burns', { name, period: asked.period }), isCertain: true }
  },
}

/** The period that a question for burns is about. Undefined if the message says more than such a question, a time and a name. */
function periodAsked({ masked, names }: Message, isInReview: boolean, lastPeriod: string | undefined) {
  const { period, rest } = splitPeriod(masked)
  if (ASKS_BURNS.test(masked)) return /\d|\ban (?:error )?budget/i.test(rest) ? undefined : { period }
  const withoutQuestion = rest.replace(ASKS_EVENTS, ' ').replace(ASKS_STATE, ' ')
  if (withoutQuestion.replace(FILLERS, '') !== '') return undefined
  // "And yesterday?" and "what about api?" go on from the last answer.
  const isFollowUp = withoutQuestion === rest
  if (isFollowUp) return (period ?? names[0]) === undefined ? undefined : { period: period ?? lastPeriod }
  // In a review, "what happened?" and "what was the error rate?" ask about its incident.
  const namesTime = rest !== masked
  const isAboutNow = period !== undefined && !/\bwas\b/i.test(masked)
  return !isInReview || namesTime || isAboutNow ? { period } : undefined
}
