// Keeps new facts from changing a logged incident without a yes.

import { sloCall } from '../../../declarations/call.ts'
import { confirmation } from '../../../declarations/refusal.ts'
import { printImpact, printOutages } from '../../../values/outage/print.ts'
import { badWhen } from '../../../values/outage/report.ts'
import { incidentToOutages } from '../../slo/incident-time.ts'
import { haveSamePhases } from '../../slo/phases.ts'
import type { ToldOutage } from '../facts/plan.ts'
import { RUNNING } from '../facts/slots.ts'
import type { Edit } from '../record/edits.ts'
import { applyEdits } from '../record/edits.ts'
import { optionsToFindOutage } from '../record/find.ts'
import { utcText } from '../record/instants.ts'
import { describeEffect } from './reply.ts'

/** Throws the question before a logged incident changes. Its Yes is a plain `slo edit`, so it counts as a proposal until then. */
export function askIfLogged({ incident, review }: ToldOutage, edits: readonly Edit[]): void {
  if (!incident?.number || !edits.some(({ op }) => op === 'set-phases' || op.endsWith('-incident'))) return
  const next = applyEdits(review, edits).incidents.find(({ id }) => id === incident.id)
  if (!next) throw badWhen('When did it start and end?')
  const outages = incidentToOutages(next, review.clock)
  const times = next.clocked
    ? {
        start: next.startsAt === incident.startsAt && incident.clocked ? undefined : utcText(next.startsAt),
        end:
          next.endsAt === incident.endsAt && incident.clocked
            ? undefined
            : next.endsAt
              ? utcText(next.endsAt)
              : RUNNING,
      }
    : {
        when:
          next.startsAt === incident.startsAt && next.endsAt === incident.endsAt ? undefined : printOutages(outages),
      }
  const figures =
    (next.phases ?? incident.phases)
      ? { phases: haveSamePhases(next, incident) ? undefined : printOutages(outages) }
      : { ...times, share: next.share === incident.share ? undefined : printImpact({ percent: 100, ...outages[0] }) }
  const detected = next.detected && next.detected !== incident.detected ? utcText(next.detected) : undefined
  const call = sloCall('edit', { ...optionsToFindOutage(incident, review), ...figures, detected })
  throw confirmation(describeEffect(review, edits, call)?.question ?? 'Should I change the incident?', call)
}
