// Asks once whether an incident that has been running for hours is over. A forgotten one keeps spending the budget, and forgotten
// planned work hides new trouble.

import type { Poster } from '../../../declarations/adapter.ts'
import { encodePress } from '../../../declarations/buttons.ts'
import { sloCall } from '../../../declarations/call.ts'
import { optional } from '../../../declarations/option.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import { bold, buttons, type Field, type Reply, text } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { zoneLabel } from '../../../format/zone.ts'
import { EXCLUDED } from '../../../store/slos.ts'
import type { Store } from '../../../store/store.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { findIncident, WHICH } from '../../slo/edit.ts'
import { LONG_RUNNING_MS } from '../../slo/gained-time.ts'
import { incidentText, tookText } from '../../slo/incident.ts'
import { timeText } from '../../slo/incident-time.ts'
import { freeText } from '../record/options.ts'

const BATCH = 20

/**
 * Posts the question for each long-running incident. An incident is claimed in the store first, so its question goes
 * out at most once.
 */
export async function askStillDown(store: Store, poster: Poster, instant: Temporal.Instant): Promise<void> {
  const now = instant.epochMilliseconds
  for (const row of await store.slos.claimRunning(now - LONG_RUNNING_MS, now, BATCH)) {
    const { workspace, place, number, startsAt } = row
    const slo = (await store.slos.list(workspace, place)).find((each) => each.place === place && each.key === row.slo)
    if (!slo || slo.removed || row.planned === EXCLUDED) continue
    const token = encodePress({ act: 'call', call: sloCall('ended', { incident: String(number) }) })
    const blocks = [
      text(
        bold(row.planned ? `Is the planned work on ${slo.name} over?` : `Is ${slo.name} still down?`),
        ` #${number} has been running for ${tookText(now - startsAt)}, since `,
        { kind: 'time', at: startsAt },
        row.planned
          ? ". I don't count that time, so tell me when it ended."
          : ". If it's over, tell me when it was back.",
      ),
      ...buttons([token === undefined ? undefined : { label: row.planned ? "It's over" : "It's back", token }]),
    ]
    const posted = await poster.post(
      workspace,
      place,
      { blocks, answer: { type: 'still-down' }, look: 'question' },
      `still-down-${number}`,
    )
    if (posted.outcome === 'later') await store.slos.unclaimRunning(row)
  }
}

export const ended = subcommand({
  about: 'A form to end an incident that is running',
  hidden: 'plumbing',
  options: { ...WHICH, when: optional(freeText, 'When it was back') },
  async run({ incident: which = 'last', name, when }, context, raw): Promise<Reply> {
    const { incident, slo } = await findIncident(which, name, context)
    const clock = await clockOf(context)
    if (incident.endsAt !== null)
      throw new Refusal(
        'changed-since',
        `#${incident.number} has already ended: ${incidentText(incident, clock)}.`,
        '/slo incidents',
      )
    const about = `#${incident.number} on ${slo.name} has been running since ${timeText(incident.startsAt, clock)}. Times are in ${zoneLabel(clock.zone)}.`
    const field: Field = {
      name: 'when',
      label: 'When it was back',
      placeholder: '14:49, or now',
      ...(when && { value: when }),
    }
    return {
      private: true,
      blocks: [
        context.form('End the incident', about, [field], sloCall('end', { name: slo.name }), sloCall('ended', raw)),
      ],
      answer: { type: 'incident-form' },
    }
  },
})
