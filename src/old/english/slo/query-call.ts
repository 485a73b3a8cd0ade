// Builds the call that answers a question to the ledger, once `ask.ts` has decided what it asks.

import { type Call, type Raw, sloCall } from '../../../core/call.ts'
import { exportCall, listCall } from '../../../sentences/record/list-call.ts'
import type { Query as SharedQuery, Topic } from '../../../sentences/record/query.ts'
import { threadSlo } from '../../../sentences/thread.ts'
import { otherServiceAsked } from '../../../sentences/yes-or-no/question.ts'
import { valuesIn } from '../../../values/values.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isOtherService, isSameSlo, toldOutages } from '../topic/subject.ts'
import { wouldCall } from './what-if.ts'

type Query = SharedQuery & { readonly readerContext: ReaderContext }

export const CALL_BY_TOPIC: Readonly<Record<Topic, (query: Query) => Call | Promise<Call>>> = {
  left: leftCall,
  deploy: deployCall,
  list: listCall,
  export: exportCall,
  policy: () => sloCall('policy'),
}

/** In a review of several services, a question that names no SLO or period is about all that the review has. */
const isAboutWholeReview = ({ message, readerContext, isAboutAllSlos, period, followed }: Query): boolean =>
  readerContext.thread.subject?.hasOthers === true &&
  !message.names[0] &&
  !isAboutAllSlos &&
  period === undefined &&
  !followed

/** The options for what comes on top of the ledger: the thread's unlogged outages, or its what-if. Undefined if there's neither. */
function unloggedOptions({
  message,
  readerContext,
  text,
  named,
  name,
  isAboutAllSlos,
  followed,
}: Query): Raw | undefined {
  const { thread } = readerContext
  // Only a follow-up goes on with a what-if. Any other question is about the real state.
  const keepsScenario =
    (followed || message.mood === 'hypothetical') && isSameSlo(named, thread.about?.raw.name, readerContext)
  const scenario = keepsScenario ? thread.scenario : undefined
  const isThreadSlo = !isAboutAllSlos && isSameSlo(named, threadSlo(thread), readerContext)
  const countsUnlogged =
    (isThreadSlo || isOtherService(named, readerContext)) &&
    !/\b(?:logged|without)\b/i.test(text) &&
    toldOutages(name, readerContext).length > 0
  return scenario || countsUnlogged ? wouldCall(name, scenario ?? {}, readerContext).raw : undefined
}

/** "When are we back within budget?" */
export function recoveryCall(query: Query): Call {
  if (isAboutWholeReview(query)) return sloCall('measure', { what: 'recovery' })
  const deploy = /\b(?:deploy|ship|releas)/i.test(query.text) ? 'yes' : undefined
  return sloCall('would', { name: query.name, ...unloggedOptions(query), period: undefined, recovery: 'yes', deploy })
}

function leftCall(query: Query): Call {
  if (isAboutWholeReview(query)) return sloCall('measure', { what: 'left' })
  const { text, named, name, isAboutAllSlos, followed } = query
  const [slo, secondSlo] = query.readerContext.slos
  const asked = query.period ?? followed?.raw.period
  // "What's left today?" isn't about a window of one day.
  const period = asked !== undefined && valuesIn(asked).some(({ kind }) => kind === 'day') ? undefined : asked
  const asksUptime = /\b(?:availability|uptime)\b/i.test(text) && !isAboutAllSlos && (name || !secondSlo)
  const unlogged = unloggedOptions(query)
  if (unlogged || asksUptime)
    return sloCall('would', { name, ...unlogged, period, uptime: asksUptime ? 'yes' : undefined })
  const onlySlo = secondSlo || isAboutAllSlos ? undefined : slo?.name
  const isGeneral = named === undefined && /\bhow(?: are|'re) we\b|\bwhere do we\b/i.test(text)
  return sloCall('show', {
    name: (isGeneral ? undefined : name) ?? onlySlo,
    period,
    figure: followed?.raw.figure,
    versus: query.period ? undefined : followed?.raw.versus,
  })
}

function deployCall(query: Query): Call {
  if (isAboutWholeReview(query)) return sloCall('measure', { what: 'deploy' })
  const unlogged = unloggedOptions(query)
  if (unlogged) return sloCall('would', { ...unlogged, deploy: 'yes' })
  const named = query.followed ? query.named : query.message.names[0]
  return sloCall('deploy', { name: named ?? otherServiceAsked(query.message) })
}
