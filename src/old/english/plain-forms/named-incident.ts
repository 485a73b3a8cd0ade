// Reads a question about one earlier incident, which it names by its number, its words or "that".

import { placeOf } from '../../../core/asker.ts'
import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import { Refusal } from '../../../core/refusal.ts'
import { LONGEST_SENTENCE } from '../../../sentences/analyse.ts'
import { LOGGED } from '../../../sentences/plain-forms/form.ts'
import { matchWhole } from '../../../sentences/templates/template.ts'
import { findName } from '../../../values/slo-names.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview, type Thread } from '../../declarations/thread.ts'
import type { Intent } from '../intent.ts'
import { incidentsNamed } from '../topic/named-incident.ts'

const MOST_OFFERED = 4
const OF = '[of|from|for|in|on|with|during] {term}'
const WHAT = "(what (was|were|is|are|'s)|show [me]|list) [the]"

type ToCall = (question: string, thread: Thread) => Call

/** In each template, {term} is the incident. */
const REQUESTS: readonly (readonly [template: string, call: ToCall])[] = [
  [
    `what (caused|triggered) [it] {term}|why did {term} happen|${WHAT} [root] cause ${OF}`,
    () => sloCall('review', { part: 'cause' }),
  ],
  [
    `(what|who) fixed [it] {term}|how did we (fix|resolve) [it] {term}|how was {term} (fixed|resolved)|${WHAT} fix ${OF}`,
    (question) => sloCall('recall', { what: 'fix', question }),
  ],
  [
    `[${WHAT}|what|which|[are there] any] [open] (actions|action items|follow-ups|followups) [came [out]|are [still] open] ${OF}`,
    () => sloCall('actions'),
  ],
  [`what did we learn ${OF}|${WHAT} lessons ${OF}`, () => sloCall('review', { part: 'lessons' })],
  [`[${WHAT}] timeline ${OF}`, () => sloCall('review', { part: 'timeline' })],
  ['how long (was [it] [down] {term}|did {term} (last|take))', () => sloCall('measure', { what: 'length' })],
  ['(what|how much [budget]) did {term} cost [us]', () => sloCall('measure', { what: 'cost' })],
  [`(write|draft) [the|a] postmortem ${OF}`, () => sloCall('postmortem')],
  [`[show [me]|draw] [a|the] (graph|chart|plot) (of|for) {term}`, () => sloCall('graph')],
  ['how (do|can|could) we (prevent|avoid) {term}', () => sloCall('prevent')],
  ['when (was {term}|did {term} happen)', (question) => sloCall('recall', { what: 'day', question })],
  [
    `what happened ${OF}|(tell me [more] about|show [me]|open|find|summarize|summarise) {term}`,
    // A summary has today's budget, which would lack an outage that is only in people's talk.
    (question, thread) =>
      thread.wasHeard && !isReview(thread)
        ? sloCall('recall', { what: 'state', question })
        : sloCall('review', { part: 'summary' }),
  ],
]

/** Undefined if no incident has that name. Throws a Refusal if several do. */
async function aboutNamed(phrase: string, call: Call, readerContext: ReaderContext): Promise<Candidate | undefined> {
  const named = await incidentsNamed(phrase, readerContext)
  const choices = named.map(({ which, label = '' }) => ({ label, call: withArguments(call, { ...which }) }))
  const [only, other] = choices
  if (other)
    throw new Refusal('which', 'Which incident do you mean?', '/slo incidents').offering(choices.slice(0, MOST_OFFERED))
  return only && { call: only.call, isCertain: true, readings: only.label ? [`That's about ${only.label}.`] : [] }
}

const WORSE = '(worse|better|longer|shorter|bigger|smaller|more expensive)'
/** Here {task} is the first incident, and {term} the second. */
const COMPARISON = [
  `(was|is) {task} [any] (${WORSE} than|as (bad|long) as) {term}`,
  'did {task} (cost [us] (more|less)|last longer) than {term}',
  '(compare {task} (and|with|to)|how (does|did) {task} compare (with|to)) {term}',
  `which [one] (was|is) ${WORSE} [,|:] {task} or {term}`,
].join('|')
const THIS_ONE = ['it', 'that', 'this', 'this one', 'this incident', 'this outage']

/** Undefined unless the phrase names exactly one logged incident of this channel. */
async function numberNamed(phrase: string, readerContext: ReaderContext): Promise<string | undefined> {
  const [only, other] = await incidentsNamed(phrase, readerContext)
  const { incident, name } = only?.which ?? {}
  const isHere = !name || findName(name, readerContext.slos)?.place === placeOf(readerContext.context.asker)
  return !other && isHere && Number(incident) > 0 ? incident : undefined
}

export const COMPARED_INCIDENTS: Intent = {
  name: 'two incidents to compare',
  stage: 'label',
  catches: `${LOGGED} || ^/slo log checkout 5m yesterday || was this worse than #1?`,
  leaves: `${LOGGED} || was this worse than expected?`,
  async propose(message, readerContext) {
    const { slos, thread } = readerContext
    if (slos.length === 0 || message.text.length > LONGEST_SENTENCE) return undefined
    const { task = '', term } = matchWhole(`(${COMPARISON}) [?]`, message, readerContext) ?? {}
    const other = term && (await numberNamed(term, readerContext))
    if (!other) return undefined
    const isOwn = THIS_ONE.includes(task.toLowerCase()) && (isReview(thread) || thread.wasHeard)
    const incident = isOwn ? undefined : await numberNamed(task, readerContext)
    return isOwn || incident ? { call: sloCall('compare-incidents', { incident, other }), isCertain: true } : undefined
  },
}

/** It's no plain form, because words only suggest an incident. */
export const NAMED_INCIDENT: Intent = {
  name: 'an incident by its number or its words',
  stage: 'label',
  catches: `${LOGGED} expired certificate || ^how long was the certificate outage?`,
  leaves: `${LOGGED} expired certificate || ^how long was the DNS outage?`,
  propose(message, readerContext) {
    if (readerContext.slos.length === 0 || message.text.length > LONGEST_SENTENCE) return undefined
    for (const [template, toCall] of REQUESTS) {
      const { term } = matchWhole(`(${template}) [?]`, message, readerContext) ?? {}
      if (term) return aboutNamed(term, toCall(message.text, readerContext.thread), readerContext)
    }
    return undefined
  },
}
