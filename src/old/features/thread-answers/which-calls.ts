// Tells which calls depend on what people wrote to each other in a thread, and in what way.

import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import { printOutages } from '../../../values/outage/print.ts'
import { pastDayOf } from '../../../values/scan/chat.ts'
import { dateOf } from '../../../values/time.ts'
import { findSubcommand, type Subcommand } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { isGeneralMeasure } from '../review/questions/measure.ts'
import { NEW } from '../review/record/find.ts'
import type { Review } from '../review/record/review.ts'

const inThread = (call: Call, { commands }: Context): Subcommand['inThread'] => findSubcommand(commands, call)?.inThread

export function isOfIncident(call: Call, context: Context): boolean {
  const { what, part, another } = call.raw
  return inThread(call, context) === 'assumes-outage' && !isGeneralMeasure(what) && part !== 'actions' && !another
}

export const needsKeeping = (call: Call, context: Context): boolean =>
  inThread(call, context) === 'needs-review' && !(call.raw.when ?? call.raw.phases)

export function concerns(call: Call, context: Context): boolean {
  const own = context.thread.subject?.incidents.join()
  const { incident = own, part, unsure, count } = call.raw
  const isOwn = [NEW, own].includes(incident) && part !== 'card' && !unsure && !count
  const use = inThread(call, context)
  return isOwn && (use === 'needs-review' ? needsKeeping(call, context) : use !== undefined)
}

/** The ledger's own calls would leave out an outage that isn't logged. */
export function forReview(call: Call, { subject }: Review): Call {
  const { form, raw } = call
  if (form === 'would' && !raw.outages && !raw.as && subject.told[0])
    return withArguments(call, { outages: printOutages(subject.told) })
  if (form === 'show') return sloCall('measure', { what: 'left', period: raw.period })
  return form === 'deploy' || form === 'freeze' ? sloCall('measure', { what: form }) : call
}

/** "Yesterday's outage" is the thread's own if that was yesterday, and so is "#3" if that's its number. */
export function withoutOwnName(call: Call, { incidents: [first], clock, subject }: Review): Call {
  const { incident, ...raw } = call.raw
  const isOwnNumber =
    incident?.replace('#', '') === subject.incidents.join() && (raw.name ?? subject.slo) === subject.slo
  const isOwn =
    first && incident && (isOwnNumber || pastDayOf(incident, clock)?.equals(dateOf(first.startsAt, clock.zone)))
  return isOwn ? { ...call, raw } : call
}

/** Whether a call's reply has one of the outage's figures, and not only lines. */
export const needsFigures = ({ form, raw }: Call): boolean =>
  ['deploy', 'freeze', 'measure', 'what-if', 'would', 'balance', 'why', 'postmortem', 'write'].includes(form) ||
  raw.part === 'summary'

/** Whether a reply may show a line that the record doesn't have. */
export const showsLines = ({ form }: Call): boolean => !['measure', 'what-if', 'would', 'balance', 'why'].includes(form)
