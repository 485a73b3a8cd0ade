// How the half that keeps the record reads the plain forms for a budget or an uptime without some incidents or over several periods, and for one incident by its day.

import { sloCall } from '../../../core/call.ts'
import { sloOf } from '../../../sentences/thread.ts'
import { words } from '../../../values/scan/words.ts'
import { spanIn } from '../../../values/span-in-sentence.ts'
import { hasOutage } from '../../features/review/reading.ts'
import type { Reads } from './form.ts'

export const PERIOD_READS: Reads = {
  'uptime from 2026-11-01 to 2026-11-10'({ service, day }, { text }, readerContext) {
    const slo = sloOf(service, readerContext)
    const period = day ? `${words(text).includes('since') ? 'since ' : ''}${day}` : spanIn(text)?.period
    const isUptime = words(text).some((word) => word === 'uptime' || word === 'availability')
    return slo && (isUptime ? sloCall('would', { ...slo, period, uptime: 'yes' }) : sloCall('show', { ...slo, period }))
  },
  'mark the downtime today as maintenance'({ day, number }, _, { slos, thread: { subject } }) {
    // The thread's own outage may be the one that is meant, and has no number yet.
    const hasUnlogged = hasOutage(subject) && subject?.incidents.length === 0
    return slos[0] && !hasUnlogged ? sloCall('edit', { incident: number ?? day, planned: 'yes' }) : undefined
  },
}
