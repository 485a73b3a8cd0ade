// **It's back**: the form that ends one running incident.

import { sloCall } from '../../../core/call.ts'
import type { Reply } from '../../../core/reply.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import type { Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { shownRefOf } from '../../record/refs.ts'
import { isOpen } from '../../record/size.ts'
import { incidentsNamed, refOf } from '../find.ts'
import { zoneText } from './open.ts'

/** @param end the time that the form shows at first */
export function endFormReply(incident: Incident, turn: Turn, end?: string): Reply {
  const which = { incident: refOf(incident) }
  const field = { name: 'end', label: 'When it was back', placeholder: '14:49, or now', ...(end && { value: end }) }
  const about = `Sending this ends ${incidentName(incident, turn)} (${figuresText(incident, turn.clock)}). ${zoneText(turn.clock)}`
  const send = sloCall('edit', { incident: shownRefOf(incident), phase: 'last' })
  const form = turn.context.form(
    'End the incident',
    about,
    [field],
    send,
    sloCall('log-form', { ...which, ends: 'yes' }),
  )
  return { private: true, blocks: [form], answer: { type: 'review-form' } }
}

export async function openEndForm(which: string, turn: Turn): Promise<Reply> {
  const [incident] = (await incidentsNamed(which, undefined, turn)) as [Incident]
  if (incident.phases.some(isOpen)) return endFormReply(incident, turn)
  const message = `${incidentName(incident, turn)} has ended already: ${figuresText(incident, turn.clock)}.`
  throw new Refusal('changed-since', message)
}
