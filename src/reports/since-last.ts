// /slo since-last: how many days it has been since the last incident.

import { z } from 'zod'
import { optional } from '../core/option.ts'
import { bold, type Reply, text } from '../core/reply.ts'
import { subcommand } from '../core/subcommand.ts'
import { plural } from '../format/numbers.ts'
import { withStop } from '../format/text.ts'
import { incidentLine } from '../record/describe.ts'
import { openReader } from '../record/reader.ts'
import { isFailing, isRunning } from '../record/size.ts'
import { sloName } from '../slos/options.ts'
import type { Incident } from '../store/record.ts'
import type { Ms } from '../store/schema.ts'
import { DAY_MS } from '../values/time.ts'
import { endSeen } from './figures.ts'
import { loadInScope } from './listing.ts'
import { isCounted } from './rows.ts'

export const sinceLastAnswer = z.strictObject({ type: z.literal('since-last-incident'), days: z.number().nullable() })

function leadText(last: Incident, days: number, now: Ms): string {
  if (isRunning(last)) return 'An incident is still going on.'
  if (isFailing(last, now)) return 'An incident may still be going on.'
  const since = days > 0 ? plural(days, 'day') : 'Less than a day'
  return `${since} since the last ${last.isLogged ? 'logged' : 'reported'} incident.`
}

export const sinceLast = subcommand({
  about: 'Days since the last incident',
  assistant: { kind: 'read' },
  hidden: 'askable',
  options: { name: optional(sloName, 'Which SLO') },
  async run(args, context): Promise<Reply<z.infer<typeof sinceLastAnswer>>> {
    const reader = await openReader(context)
    const { now } = reader
    const rows = await loadInScope(args, { from: 0, to: now }, reader)
    const all = rows.filter(isCounted).map(({ incident }) => incident)
    const last = all.findLast(isRunning) ?? all.sort((a, b) => endSeen(a, now) - endSeen(b, now)).at(-1)
    if (!last) {
      const none = rows.length > 0 ? 'All incidents so far were planned or excluded.' : 'No incident is logged yet.'
      return { blocks: [text(none)], answer: { type: 'since-last-incident', days: null } }
    }
    const days = Math.max(0, Math.floor((now - endSeen(last, now)) / DAY_MS))
    return {
      blocks: [text(bold(leadText(last, days, now)), withStop(` That's ${incidentLine(last, reader)}`))],
      answer: { type: 'since-last-incident', days },
    }
  },
})
