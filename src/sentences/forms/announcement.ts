// "Let's review yesterday's outage" opens that one's review. If the record has none, it's a first report.

import { type Call, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { refOf } from '../../features/incidents/find.ts'
import { incidentsOn, openReader } from '../../features/record/reader.ts'
import { slosMeant } from '../../features/slos/choose.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { dayOf } from '../../values/day.ts'
import { openMessage, type Scene } from '../message.ts'
import { matchWhole, type SlotValues } from './templates/template.ts'

const BEGINS = '(review|go (over|through)|(do|start|starting|begin) (a|the) (review|retro|postmortem) (of|for|on))'
const OUTAGE = '[{service}] (outage|incident)'
export const ANNOUNCEMENT = `[let's|can we|we need to|time to] ${BEGINS} ({day} ['s] ${OUTAGE}|the ${OUTAGE} [from|of|on] {day}) [?]`

export async function reviewOfDay({ day = '', service }: SlotValues, scene: Scene): Promise<Call | undefined> {
  const date = scene.slos.length > 0 && unlessRefused(() => dayOf(day, scene.clock))
  if (!date) return undefined
  const reader = await openReader(scene.context)
  const start = date.toZonedDateTime(scene.clock.zone)
  const last = start.add({ days: 1 }).epochMilliseconds - 1
  const [first, ...others] = await incidentsOn(reader, slosMeant(service, reader), start.epochMilliseconds, last)
  if (!first) return undefined
  const isClear = others.every(({ review }) => review === first.review)
  return sloCall('review', isClear ? { incident: refOf(first) } : { name: service, incident: date.toString() })
}

/** The report that an announcement amounts to, and any other message as it is. */
export async function asReport(text: string, context: Context): Promise<string> {
  const { message, scene } = await openMessage(text, context)
  const { day, service = 'we' } = matchWhole(ANNOUNCEMENT, message, scene) ?? {}
  return day ? `${service} had an outage ${day.replace(/['’]s\b/, '')}` : text
}
