// What would be left of a budget, and what the uptime would be, if some of its incidents didn't count. It changes nothing.

import type { Context } from '../../declarations/context.ts'
import type { ValueKind } from '../../declarations/option.ts'
import { quoted, Refusal } from '../../declarations/refusal.ts'
import type { Reply } from '../../declarations/reply.ts'
import { achievedText } from '../../format/numbers.ts'
import { listText } from '../../format/text.ts'
import type { Incident } from '../../store/slos.ts'
import { readPeriod } from '../../values/period.ts'
import { outageNumberIn } from '../../values/pointer.ts'
import { readSeverity, severitiesIn } from '../../values/review/severity.ts'
import { splitSpan } from '../../values/span.ts'
import { valuesIn } from '../../values/values.ts'
import { incidentText } from './incident.ts'
import { exclusiveEnd, type SloStatus, targetAsRatio } from './ledger.ts'
import { withIncidents } from './measured.ts'
import { isListed } from './pending/impact.ts'
import { assessWithPending, likelyStatus, loadPendingImpacts } from './pending/load.ts'
import { findNumbered } from './pending/numbered.ts'
import { statusLine, statusReply } from './status.ts'

const EXAMPLE = '/slo incidents'

/**
 * The kind of option that names the incidents to leave out. The value stays text, because reading a day needs the
 * asker's zone.
 */
export const leftOut: ValueKind<string> = {
  name: 'incidents',
  expects: 'the numbers, days or severities of incidents',
  example: EXAMPLE,
  read: String,
}

const MOST_NAMED = 5

/** The window's incidents that a number, a severity, a day or a period names. Throws a Refusal if there are none. */
async function incidentsNamed(
  part: string,
  { slo, incidents, period, clock }: SloStatus,
  context: Context,
): Promise<Incident[]> {
  const number = /^#?(\d{1,9})$/.exec(part)?.[1]
  const severity = severitiesIn(part)[0] || /^p\d/i.test(part) ? readSeverity(part.replace(/s$/i, '')) : undefined
  if (!number && !severity && valuesIn(part).length === 0)
    throw new Refusal(
      'no-incident',
      `Which incident is ${quoted(part)}? Give me its number, its day or its severity.`,
      EXAMPLE,
    )
  const days = (number ?? severity) ? undefined : await readPeriod(part, context, clock.zone)
  const found = incidents.filter((each) => {
    if (!days) return number ? each.number === Number(number) : each.severity === severity
    return (
      each.startsAt < exclusiveEnd(days) &&
      (each.clocked ? (each.endsAt ?? days.to) > days.from : each.startsAt >= days.from)
    )
  })
  if (found.length > 0) return found
  const which = days?.text ?? (number ? `#${number}` : `with the severity ${quoted(part)}`)
  throw new Refusal(
    'no-incident',
    `The budget of ${slo.name} ${period.text} has no incident ${which}, so there's nothing to leave out.`,
    EXAMPLE,
  )
}

/** "U3" becomes its incident's number if it has been logged. Any other text stays as it is. */
async function currentNumber(part: string, { slo }: SloStatus, context: Context): Promise<string> {
  const number = outageNumberIn(part)
  if (!number) return part
  const found = await findNumbered(number, slo.name, context)
  return 'incident' in found ? `#${found.incident.number}` : `U${number}`
}

/**
 * Answers what the budget would be without some incidents.
 * @param named the incidents to leave out, such as "4", "15 Dec" or "#3, SEV1"
 */
export async function withoutReply(real: SloStatus, named: string, context: Context): Promise<Reply> {
  const parts = splitSpan(named)?.isRange
    ? [named]
    : named.split(/[;&]|,(?! 20\d\d)| (?=#)/).flatMap((each) => each.split(' and '))
  const meant = await Promise.all(
    parts.filter((part) => part.trim()).map((part) => currentNumber(part.trim(), real, context)),
  )
  const labels = meant.filter(outageNumberIn)
  const each = await Promise.all(
    meant.filter((part) => !labels.includes(part)).map((part) => incidentsNamed(part, real, context)),
  )
  const gone = new Set(each.flat())
  const supposed = withIncidents(
    real,
    real.incidents.filter((incident) => !gone.has(incident)),
    real.target,
    true,
  )
  const pending = (await loadPendingImpacts(context)).filter(
    (impact) => !isListed(impact) || !labels.includes(impact.label ?? ''),
  )
  const { thread, isInWords = false } = context
  const status = likelyStatus(supposed, pending, { real: real.incidents, isApart: thread.subject?.isApart, isInWords })
  const before = await assessWithPending(real, context, { isOfLedger: true })
  const names = [...gone]
    .map((incident) => `#${incident.number}${gone.size < 3 ? ` (${incidentText(incident, real.clock)})` : ''}`)
    .concat(labels)

  const uptimeText = ({ availability, target }: SloStatus): string => achievedText(availability, targetAsRatio(target))
  const reply = statusReply(status, context, [
    `Without ${names.length > MOST_NAMED ? `those ${names.length} incidents` : listText(names)}, the uptime would be ${uptimeText(status)} instead of ${uptimeText(before)}. `,
    ...statusLine(status),
    "\nThat's a what-if, so I haven't changed anything.",
  ])
  return { ...reply, answer: { ...reply.answer, hypothetical: true } }
}
