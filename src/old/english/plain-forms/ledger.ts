// How the half that keeps the record reads the plain forms for SLOs and incidents.

import { homeCall, sloCall } from '../../../core/call.ts'
import { ANOTHER } from '../../../sentences/cues.ts'
import { hasOwnTarget, threadSlo } from '../../../sentences/thread.ts'
import { logCall } from '../../../slo-command/log-call.ts'
import { readReport } from '../../../values/outage/report.ts'
import { hasTime } from '../../../values/values.ts'
import { isReview } from '../../declarations/thread.ts'
import { outagesInWords } from '../../features/slo/calls.ts'
import { correction } from '../review/revise.ts'
import { pickTimes } from '../review/times.ts'
import { hasRunningIncident, isCertainOutage, isDuringReviewed, logTold } from '../slo/log.ts'
import { removalCall } from '../slo/remove.ts'
import { withOwnSlo } from '../slo/saved-target.ts'
import { TELL_OUTAGE, toldOutage } from '../slo/what-if.ts'
import { inZoneOf, onlyThreadSlo } from '../topic/subject.ts'
import type { Reads } from './form.ts'

export const LEDGER_READS: Reads = {
  'forget the SLO of checkout': ({ service }) => ({ call: sloCall('forget', { name: service }), isCommand: true }),
  'log 47 minutes on checkout, yesterday 14:02, 30% of users: database failover': (
    { service },
    { report },
    { thread, clock },
  ) => ({
    call: logCall(service ?? threadSlo(thread), report, clock, outagesInWords),
    next: inZoneOf(report.outages, thread),
  }),
  'log it': ({ service, name = service, text = '' }, message, readerContext) =>
    isCertainOutage(readerContext) && !hasTime(text)
      ? logTold(name, { ...message.report, note: text }, readerContext)
      : undefined,
  async 'checkout went down at 14:02'({ service, time = 'now', text }, message, readerContext) {
    if (readerContext.slos.length === 0 || (await isDuringReviewed(message, readerContext))) return undefined
    const call = sloCall('log', {
      name: service ?? threadSlo(readerContext.thread),
      when: `since ${time}`,
      note: text,
    })
    return { call, next: inZoneOf(readReport(`since ${time}`, readerContext.clock).outages, readerContext.thread) }
  },
  async 'checkout is back'({ service, time }, message, readerContext) {
    if (!(await hasRunningIncident(service, readerContext)))
      return time && service ? correction(message, readerContext) : undefined
    return sloCall('end', { name: service ?? onlyThreadSlo(readerContext.thread), when: time })
  },
  "down 12 minutes, what's left?": (_, message, readerContext) => toldOutage(message, readerContext),
  'we were down 47 minutes, SLO 99.9 over 30 days': (_, message, readerContext) => withOwnSlo(message, readerContext),
  "what if we're down another 20 minutes?": (_, message, readerContext) =>
    isReview(readerContext.thread) && !ANOTHER.test(message.masked)
      ? undefined
      : TELL_OUTAGE.propose(message, readerContext),
  'no, it was 57': async (_, message, readerContext) =>
    (await pickTimes(message, readerContext, true)) ?? correction(message, readerContext),
  'the last line': (_, message, readerContext) => pickTimes(message, readerContext, true),
  // After a what-if, "only 25%" tries another share.
  'it was 30% of requests': (_, message, readerContext) =>
    readerContext.thread.scenario && !/\bwas\b/i.test(message.text) ? undefined : correction(message, readerContext),
  async 'delete the last one'({ number }, message, readerContext) {
    const call = await removalCall(message, readerContext)
    return call && (number ? call : { call, isCommand: true })
  },
  'undo that': (_, message, { thread, slos }) =>
    thread.undo ?? (isReview(thread) || (slos[0] && !hasOwnTarget(message, thread)) ? homeCall('undo') : undefined),
}
