// Which SLO and which incident a message is about: the one that it points at, or the thread's.

import type { Message } from '../../../core/read/message.ts'
import { CORRECTS } from '../../../sentences/cues.ts'
import { threadSlo } from '../../../sentences/thread.ts'
import { ADDS, TROUBLE } from '../../../values/outage/roles.ts'
import { findName } from '../../../values/slo-names.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Outage } from '../../declarations/outage.ts'
import type { Thread } from '../../declarations/thread.ts'
import { hasOutage } from '../../features/review/reading.ts'
import { areApart } from '../../values/outage/known.ts'

/** The same, but none in a review of several services, where "it" may be any of them. */
export const onlyThreadSlo = (thread: Thread): string | undefined =>
  thread.subject?.hasOthers ? undefined : threadSlo(thread)

export const isSameSlo = (name: string | undefined, other: string | undefined, { slos }: ReaderContext): boolean =>
  name === undefined || other === undefined || findName(name, slos)?.name === other

/** The incident that was last logged or changed here, or else the latest under review. */
export function threadIncident({ about, subject, undo }: Thread): number | undefined {
  if (undo?.form === 'undo' && undo.raw.incident !== undefined && about?.form !== 'remove')
    return Number(about?.raw.incident)
  return subject?.incidents.at(-1)
}

/** The outages of that SLO that the thread has told and not logged. */
export function toldOutages(name: string | undefined, readerContext: ReaderContext): readonly Outage[] {
  const { slo, service, told = [], toldOfOthers = {} } = readerContext.thread.subject ?? {}
  const isOfUnsaved = name && !slo && service && readerContext.slos[0] && !findName(service, readerContext.slos)
  if (!isOfUnsaved && isSameSlo(name, slo, readerContext)) return told
  const key = findName(name ?? '', readerContext.slos)?.key ?? ''
  return (Object.hasOwn(toldOfOthers, key) && toldOfOthers[key]) || []
}

export const ENDED =
  /\b(?:back(?! down)|recovered|resolved|restored|fixed|ended|all clear|(?:outage|incident) over|(?:is|'s|are|'re|was|came|theservice) (?:up|over(?! budget| by| the)|healthy|stable|online)|(?:up|works|working|green|fine|good|ok|okay|online|running|reachable|available) (?:again|since)|(?:end|close) (?:the|it|that|theservice))\b/i

/** If a thread's first incident is told in a named zone, so is a later "it ended at 14:55". */
export const inZoneOf = ([first]: readonly Outage[], { subject = { incidents: [], told: [] } }: Thread): Thread =>
  first?.zone && subject.incidents.length === 0 ? { subject: { ...subject, zone: subject.zone ?? first.zone } } : {}

/** Whether a name is that of a further service of the review, with an outage that only the review knows. */
export const isOtherService = (name: string | undefined, readerContext: ReaderContext): boolean =>
  !isSameSlo(name, readerContext.thread.subject?.slo, readerContext) && toldOutages(name, readerContext).length > 0

/** Whether a message tells of one more outage: it says "also", or its clock times are clear of these outages' on any day. */
export function tellsFurther({ masked, report }: Message, earlier: readonly Outage[]): boolean {
  if (!report.outages[0] || !TROUBLE.test(masked) || CORRECTS.test(masked)) return false
  return ADDS.test(masked) || (earlier.length > 0 && earlier.every((a) => report.outages.every((b) => areApart(a, b))))
}

/** The thread's own outage has just been compared with an earlier one, and is still the topic. */
export const isComparing = ({ subject, answered }: Thread): boolean =>
  hasOutage(subject) && answered === 'similar-incidents'
