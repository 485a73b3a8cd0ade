// Answers "how long since the last incident?"

import { z } from 'zod'
import { optional } from '../../../core/option.ts'
import type { Clock } from '../../../core/read/values.ts'
import { bold, buttons, text } from '../../../core/reply.ts'
import { NOT_REMEMBERED, sourceText } from '../../../documents/document.ts'
import { answerButton } from '../../../documents/show.ts'
import { plural } from '../../../format/numbers.ts'
import { dayOf, loadPostmortems } from '../../../reports/postmortems.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Context } from '../../declarations/context.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { loadSlos, slosMeant } from '../slo/command-context.ts'
import { incidentAsLine } from '../slo/incidents/describe.ts'
import { listIncidents } from '../slo/incidents/list.ts'
import { hasStatus, isOutage, REPORTED, type UnconfirmedRecord } from '../slo/incidents/record.ts'
import { sloName } from '../slo/options.ts'
import { withUnconfirmedButtons } from './unconfirmed-buttons.ts'

export const sinceLastAnswer = z.strictObject({ type: z.literal('since-last-incident'), days: z.number().nullable() })

function sinceUnconfirmed(
  outage: UnconfirmedRecord,
  clock: Clock,
  context: Context,
): Reply<z.infer<typeof sinceLastAnswer>> {
  const endsAt = outage.incident?.endsAt ?? outage.startsAt
  const days = Math.max(0, Math.floor((clock.now.epochMilliseconds - endsAt) / DAY_MS))
  const lead = `${days > 0 ? plural(days, 'day') : 'Less than a day'} since the last incident${outage.incident?.endsAt ? '' : ' began'}.`
  const blocks = [text(bold(lead), `\n${incidentAsLine(outage, clock)}`)]
  return withUnconfirmedButtons({ blocks, answer: { type: 'since-last-incident', days } }, [outage], clock, context)
}

export const sinceLast = subcommand({
  about: 'Days since the last incident',
  traits: { ignoresReview: true },
  hidden: 'askable',
  options: { name: optional(sloName, 'Which SLO') },
  async run({ name }, context): Promise<Reply<z.infer<typeof sinceLastAnswer>>> {
    const clock = await clockOf(context)
    const now = clock.now.epochMilliseconds
    const today = dayOf(now, clock.zone)
    const written =
      name === undefined ? (await loadPostmortems(context)).dated.find(({ date }) => date <= today) : undefined
    const all = (await listIncidents({ statuses: REPORTED, name, elsewhere: 'on-all-slos' }, context)).filter(isOutage)
    const latest = all.at(-1)
    // That refuses a name that is no SLO's, and says how to begin.
    if (!(written ?? latest) || (await loadSlos(context))[0]) await slosMeant(name, context)
    const logged = all.filter(hasStatus('logged'))
    const last = logged.toSorted((a, b) => (a.incident.endsAt ?? now) - (b.incident.endsAt ?? now)).at(-1)
    if (
      latest?.status === 'unconfirmed' &&
      last?.incident.endsAt !== null &&
      dayOf(latest.startsAt, clock.zone) >= (written?.date ?? '')
    )
      return sinceUnconfirmed(latest, clock, context)
    if (written && (!last || written.date > dayOf(last.incident.endsAt ?? now, clock.zone))) {
      const { days } = Temporal.PlainDate.from(today).since(written.date)
      const lead = `${days > 0 ? plural(days, 'day') : 'Less than a day'} since the last incident that has a postmortem.`
      const lastLogged = last && `\nThe last logged one is ${incidentAsLine(last, clock)}`
      return {
        blocks: [
          text(bold(lead), " That's ", ...sourceText(written), '.', lastLogged),
          ...buttons([answerButton({ item: written, at: 0 }, context)]),
        ],
        answer: { type: 'since-last-incident', days },
        thread: { document: written.id },
        remembered: NOT_REMEMBERED,
      }
    }
    if (!last)
      return { blocks: [text('No incident is logged yet.')], answer: { type: 'since-last-incident', days: null } }
    const { incident } = last
    const days = Math.max(0, Math.floor((now - (incident.endsAt ?? now)) / DAY_MS))
    const since = days > 0 ? plural(days, 'day') : 'Less than a day'
    const lead =
      incident.endsAt === null ? 'An incident is still going on.' : `${since} since the last logged incident.`
    return {
      blocks: [text(bold(lead), ` That's ${incidentAsLine(last, clock)}`)],
      answer: { type: 'since-last-incident', days },
    }
  },
})
