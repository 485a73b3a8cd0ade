// Asks about what a reading has found and may not save by itself, since it would make an outage cheaper.

import type { Context } from '../../core/context.ts'
import type { Reply } from '../../core/reply.ts'
import { goodNewsReply } from '../../features/incidents/findings/confirmation.ts'
import type { Finding, OtherFigures } from '../../features/incidents/findings/finding.ts'
import { editsOf } from '../../features/record/confirmation.ts'
import { type ReadContext, type Reader, seesIncident } from '../../features/record/reader.ts'
import type { Change } from '../../store/record.ts'
import type { Findings } from './reading/items.ts'
import { sharePhase } from './reading/same-item.ts'

export type Asking = Reader<ReadContext & Pick<Context, 'button'>>

/** What the model gave, what that meant for the record, and what of it was saved. */
export interface Outcome {
  readonly read: Findings
  readonly findings: readonly Finding[]
  readonly change: Change | undefined
}

export interface GoodNews extends OtherFigures {
  readonly reply: Reply
}

/** The new outages that count although the model calls them planned, with the figures that a Yes would give them. */
function findPlans({ read, change }: Outcome, zone: string): OtherFigures[] {
  const planned = read.outages.filter(({ counts }) => counts === 'planned')
  return editsOf('incident', { edits: change?.edits ?? [] }).flatMap(({ before, after: incident }) => {
    if (before || incident?.counts !== 'yes') return []
    const { phases, failed } = incident
    if (!planned.some((each) => sharePhase(each.phases, phases, zone))) return []
    return { kind: 'figures', incident, figures: { phases, failed, counts: 'planned' }, isBacked: false }
  })
}

/** One question for each incident that the reader sees. */
export function goodNewsIn(outcome: Outcome, reader: Asking): GoodNews[] {
  function asked(found: OtherFigures, saved?: Change): GoodNews[] {
    const reply = seesIncident(found.incident, reader) && goodNewsReply([found], saved, reader)
    return reply ? [{ ...found, reply }] : []
  }
  return [
    ...outcome.findings.flatMap((each) => (each.kind === 'figures' ? asked(each, outcome.change) : [])),
    ...findPlans(outcome, reader.clock.zone).flatMap((each) => asked(each)),
  ]
}
