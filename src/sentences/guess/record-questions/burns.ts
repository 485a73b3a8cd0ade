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

/** The words that say when, as /slo burns reads them, and the rest. */
function timesIn({ masked }: Message): { readonly period: string | undefined; readonly rest: string } {
  const found = periodIn(masked)
  if (found) return { period: found.period, rest: blankOut(masked, [found]) }
  const times = valuesIn(masked).filter(({ kind }) => ['day', 'time', 'range'].includes(kind))
  const [recent, length] = /\b(?:last|past) (hour|\d+ ?m(?:in\w*)?)\b/i.exec(masked) ?? []
  if (recent) return { period: length?.replace(/^hour/i, '1h'), rest: masked.replace(recent, ' ') }
  const since = /\bsince\b/i.test(masked) ? 'since ' : ''
  const now = /\bnow\b/i.test(masked) || ASKS_STATE.test(masked) ? '1h' : undefined
  return { period: times[0] ? since + times.map(({ text }) => text).join(' ') : now, rest: blankOut(masked, times) }
}

export const BURNS: Intent = {
  name: 'what burned a measured budget',
  stage: 'follow-up',
  catches: '/slo set api 99.9 || any burns yesterday afternoon?',
  leaves: '/slo set api 99.9 || what happened yesterday afternoon?',
  propose(message, { slos, thread: { about, subject } }) {
    const { masked, names } = message
    const before = about?.form === 'burns' ? about.raw : undefined
    const mayAsk = before || [ASKS_BURNS, ASKS_STATE, ASKS_EVENTS].some((asks) => asks.test(masked))
    if (!mayAsk || message.mood === 'hypothetical') return undefined
    const name = names.length > 1 ? undefined : (names[0] ?? before?.name)
    const meant = name === undefined ? slos : [findName(name, slos)]
    // Without a connection, the logged incidents answer all but a question for burns.
    if (!meant.some((slo) => slo?.indicator || /\bburns\b/i.test(masked))) return undefined
    const { period, rest } = timesIn(message)
    const others = rest.replace(ASKS_EVENTS, ' ').replace(ASKS_STATE, ' ')
    const goesOn = others === rest && !ASKS_BURNS.test(masked)
    // In a review, "what happened?" and "what was the error rate?" ask about its incident.
    const isBeyondReview = !subject || rest !== masked || (period !== undefined && !/\bwas\b/i.test(masked))
    const isForPrometheus = goesOn ? (period ?? names[0]) !== undefined : isBeyondReview
    const isAsked = ASKS_BURNS.test(masked)
      ? !/\d|\ban (?:error )?budget/i.test(rest)
      : isForPrometheus && others.replace(FILLERS, '') === ''
    if (!isAsked) return undefined
    const keptPeriod = goesOn ? before?.period : undefined
    return { call: sloCall('burns', { name, period: period ?? keptPeriod }), isCertain: true }
  },
}
