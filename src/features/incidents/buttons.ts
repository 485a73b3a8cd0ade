// The buttons that log, change or dismiss an incident, wherever it's shown.

import { type Call, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Button } from '../../core/reply.ts'
import type { Incident } from '../../store/record.ts'
import type { Turn } from '../record/confirmation.ts'
import { mayWriteIncident } from '../record/permissions.ts'
import type { ReadContext, Reader } from '../record/reader.ts'
import { hasTimes, isComplete, mayOverlap } from '../record/size.ts'
import { awaitsLogging, isLoggable, logButton } from '../slos/unconfirmed.ts'
import { refOf } from './find.ts'

type Maker = Pick<Context, 'button'>

/** Opens the review's form, which logs the incident if it's unconfirmed. */
export const changeCall = (incident: Incident): Call => sloCall('log-form', { incident: refOf(incident) })

/** The same form, but an unconfirmed outage stays so. Without an incident, it's for the thread's review. */
export const reviewFormCall = (incident?: Incident): Call =>
  sloCall('log-form', { incident: incident && refOf(incident), stays: 'yes' })

/** **Log it** and **Change**. Both would open the same form if a time is missing, so that gets one. */
export function settlingButtons(
  incident: Incident,
  reader: Reader<ReadContext & Maker>,
  whole?: 'yes',
): (Button | undefined)[] {
  // The form of an unconfirmed outage logs it too.
  if (awaitsLogging(incident) ? !isLoggable(incident, reader) : !mayWriteIncident(incident, reader)) return []
  const mayLog = incident.isLogged || isComplete(incident, reader.now)
  const change = reader.context.button('Change', mayLog ? changeCall(incident) : reviewFormCall(incident))
  if (!awaitsLogging(incident)) return [change]
  return [logButton(incident, reader, whole), hasTimes(incident, reader.now) ? change : undefined]
}

/** The same for a reply, whose **Log it** logs the outage on all the SLOs that it hit. */
export const replyButtons = (incident: Incident, turn: Turn): (Button | undefined)[] =>
  settlingButtons(incident, turn, 'yes')

/** Whether a known incident counts wherever a report does, so that nothing is lost if the report is taken for it. */
export function mayStandFor(known: Incident, report: Incident): boolean {
  if (known.review === report.review || known.slo !== report.slo || known.counts !== 'yes') return false
  return (
    known.isLogged ||
    known.audience === 'public' ||
    (known.audience === 'place' && report.audience !== 'public' && known.toldIn === report.toldIn)
  )
}

/** Offers to take a report for an incident that it overlaps. */
export function sameButton(report: Incident, others: readonly Incident[], { button }: Maker): Button | undefined {
  const known =
    awaitsLogging(report) && others.findLast((each) => mayStandFor(each, report) && mayOverlap(each, report))
  if (!known) return undefined
  return button(`Same as #${known.number}`, sloCall('same', { incident: refOf(report), as: refOf(known) }))
}
