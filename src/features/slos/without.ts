// A budget without some of its incidents, which are named by number, day or severity.

import { bold, type Reply, text } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { Incident } from '../../store/record.ts'
import { readPeriod } from '../../values/asked-period.ts'
import { bareSeverity, severityIn } from '../../values/severity.ts'
import { namesDay, valuesIn } from '../../values/values.ts'
import type { Turn } from '../record/confirmation.ts'
import { startOf } from '../record/size.ts'
import type { Budget } from './budget.ts'
import { budgetJson } from './budget-json.ts'
import { balanceSpans } from './budget-text.ts'
import { type Figure, figureText, uptimeText, youngRecordText } from './figures.ts'
import { computeWhatIf } from './measured/what-if.ts'

const EXAMPLE = '/slo checkout without=1'
const MOST_NAMED = 5

async function fitting(given: string, incidents: readonly Incident[], turn: Turn): Promise<readonly Incident[]> {
  if (/^#?\d+$/.test(given)) return incidents.filter(({ number }) => number === Number(given.replace('#', '')))
  if (given.toLowerCase() === 'last') return incidents.slice(-1)
  const severity = severityIn(given) ?? bareSeverity(given)
  if (severity) return incidents.filter((each) => each.severity === severity)
  if (!valuesIn(given).some((value) => namesDay(value) || value.kind === 'period')) {
    const message = `I can't tell which incident ${quoted(given)} is. Give its number, its day or its severity.`
    throw new Refusal('no-incident', message, EXAMPLE)
  }
  const { from, to } = await readPeriod(given, turn.context, turn.clock.zone)
  return incidents.filter((each) => startOf(each) >= from && startOf(each) < to)
}

/** Throws a Refusal if a part of the list fits no incident of the period. */
async function leftOut(given: string, { incidents, slo, period }: Budget, turn: Turn): Promise<Incident[]> {
  const parts = given.split(/,|&|\band\b/i).flatMap((part) => part.trim() || [])
  const found = new Set<Incident>()
  for (const part of parts.length > 0 ? parts : [given]) {
    const some = await fitting(part, incidents, turn)
    if (some.length === 0)
      throw new Refusal(
        'no-incident',
        `${slo.name} has no incident for ${quoted(part)} ${period.text}.`,
        '/slo incidents',
      )
    for (const each of some) found.add(each)
  }
  return incidents.filter((each) => found.has(each))
}

export async function withoutReply(
  real: Budget,
  given: string,
  figure: Figure | undefined,
  turn: Turn,
): Promise<Reply> {
  const gone = await leftOut(given, real, turn)
  const incidents = real.incidents.filter((each) => !gone.includes(each))
  const badNews = real.badNews.filter(({ incident }) => incidents.some(({ id }) => id === incident))
  const budget = computeWhatIf(real, { ...real, incidents, badNews })
  const names =
    gone.length > MOST_NAMED ? plural(gone.length, 'incident') : listText(gone.map(({ number }) => `#${number}`))
  const young = youngRecordText(real, turn.clock)
  return {
    blocks: [
      text(
        `As a what-if for ${real.slo.name}, without ${names}.\n`,
        figure && figure !== 'uptime' && bold(`${figureText(budget, figure)}. `),
        ...balanceSpans(budget),
        `\nUptime would be ${uptimeText(budget)}, and it's really ${uptimeText(real)}.`,
        young && ` ${young}`,
      ),
    ],
    answer: Object.assign(budgetJson(budget), { hypothetical: true }),
  }
}
