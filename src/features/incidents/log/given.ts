// The options that describe a new outage, and the figures and details that they give.

import type { Call } from '../../../core/call.ts'
import { type Args, optional } from '../../../core/option.ts'
import type { FieldValues } from '../../../store/incident-fields.ts'
import type { Figures, Incident } from '../../../store/record.ts'
import { groupedByIncident, readImpact, readOutages } from '../../../values/outage/options.ts'
import { badWhen, type Outage } from '../../../values/outage/types.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import type { Clock } from '../../../values/types.ts'
import type { Turn } from '../../record/confirmation.ts'
import { checkTimes, inSequence, phaseOf } from '../../record/phases.ts'
import { clockForTimes } from '../../slos/ask-zone.ts'
import { impact, note, phaseList, sloName, wholeWhen } from '../../slos/options.ts'
import { readPhaseList } from '../corrected-phases.ts'
import { givenFields, INCIDENT_OPTIONS } from '../fields.ts'
import { wholeNote } from '../options.ts'

export const LOG_OPTIONS = {
  name: optional(sloName, 'Which SLO'),
  when: optional(wholeWhen, 'Such as 14:02-14:49, "yesterday 47m" or "since 14:02"'),
  share: optional(impact, 'Share of users, such as 30%'),
  planned: optional(yesOrNo, 'Planned work spends nothing'),
  note: optional(note, 'The cause'),
  phases: optional(phaseList, 'In place of when, one incident in phases: "19:02-23:20; 23:20-00:16 50%"'),
  ...INCIDENT_OPTIONS,
}
export type LogArgs = Partial<Args<typeof LOG_OPTIONS>>

/** The incidents that outages stand for, each with its phases. */
export const figuresOf = (outages: readonly Outage[], clock: Clock): Figures[] =>
  groupedByIncident(outages).map((group) => ({
    phases: inSequence(group.map((outage) => phaseOf(outage, clock))),
    failed: null,
    counts: group[0].planned ? 'planned' : 'yes',
  }))

/** Parses `when=` or `phases=` into the figures of each incident, at the impact of `share=`. */
function readTimes({ when = '', phases, share }: LogArgs, clock: Clock): Figures[] {
  if (phases) return [{ phases: inSequence(readPhaseList(phases, share, clock)), failed: null, counts: 'yes' }]
  const usual = share === undefined ? {} : readImpact(share, clock)
  const outages = readOutages(when, clock).map((outage) => ({ ...outage, ...usual }))
  return figuresOf(outages, clock)
}

const COUNTS_IF_PLANNED = { yes: 'planned', no: 'yes' } as const

/** Reads the outages of a call. A command without an impact means a full outage. */
export async function readFigures(args: LogArgs, call: Call, { context, now }: Turn): Promise<Figures[]> {
  if (args.when && args.phases) throw badWhen('Tell me either its time or its phases.')
  const all = readTimes(args, await clockForTimes(args.when ?? args.phases, call, context))
  if (args.failed && all.length > 1) throw badWhen('A count of failed events is for one outage. Log each by itself.')
  return all.map((figures) => {
    const counts = args.planned === undefined ? figures.counts : COUNTS_IF_PLANNED[args.planned]
    checkTimes({ ...figures, counts }, now)
    return {
      ...figures,
      counts,
      failed: args.failed ? Number(args.failed) : null,
    }
  })
}

export const detailsOf = (args: LogArgs): Partial<FieldValues & Pick<Incident, 'note'>> => ({
  ...givenFields(args),
  ...(args.note && { note: wholeNote(args.note) }),
})
