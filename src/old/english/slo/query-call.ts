// Builds the call that answers a question to the ledger, once `ask.ts` has decided what it asks.

import { type Call, type Raw, sloCall } from '../../../core/call.ts'
import { NAME } from '../../../core/read/message.ts'
import { otherServiceAsked } from '../../../sentences/yes-or-no/question.ts'
import { words } from '../../../values/scan/words.ts'
import { valuesIn } from '../../../values/values.ts'
import { isOtherService, isSameSlo, threadSlo, toldOutages } from '../topic/subject.ts'
import { incidentsCall } from './history.ts'
import type { Query, Topic } from './query.ts'
import { wouldCall } from './what-if.ts'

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

function listCall({ message, readerContext, text, named, name, period, followed }: Query): Call | Promise<Call> {
  const { about } = readerContext.thread
  const lastList = about?.form === 'incidents' ? about : undefined
  const ever = /\b(?:ever|all time|on record)\b|\bwhen\b.*\blast\b/i.test(text) ? 'all' : undefined
  // A question that has its own subject doesn't go on from the last list.
  const isWhole = words(text).some((word) => ['our', 'we', NAME].includes(word))
  return incidentsCall(message, readerContext, {
    ...followed?.raw,
    name: lastList || /\b(?:it|its|(?:is|was) (?:this|that))\b/i.test(text) ? name : named,
    period: period ?? followed?.raw.period ?? ever ?? (isWhole ? undefined : lastList?.raw.period),
  })
}

function exportCall({ message, text }: Query): Call {
  // The audit log has no file, and the incidents' mustn't pass for it.
  if (words(text).includes('audit')) return sloCall('audit', { name: message.names[0] })
  return sloCall('export', {
    name: message.names[0],
    as: /csv|spreadsheet|excel/i.test(text) ? 'csv' : /alert|rule|prometheus|openslo|yaml/i.exec(text)?.[0],
  })
}
