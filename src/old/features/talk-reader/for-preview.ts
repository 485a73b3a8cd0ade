// Turns a reading into the preview that catching up shows, in which people pick what to keep.

import type { Said, TalkLine, TalkOutage } from '../../../assistant/talk/reading/items.ts'
import type { SuggestedLine } from '../../../assistant/talk/reading/message-items.ts'
import { sharePhase } from '../../../assistant/talk/reading/told-phase.ts'
import { omitUndefined } from '../../../core/read/question.ts'
import { compact } from '../../../core/reply.ts'
import { splitIntoPhases } from '../../../imports/flat-incident.ts'
import type { Context } from '../../declarations/context.ts'
import type { Model } from '../../declarations/model.ts'
import { forAllReaders } from '../../declarations/team-thread.ts'
import { instantText } from '../review/imports/picked.ts'
import type { ImportPreview } from '../review/imports/preview.ts'
import type { IncidentFact } from '../review/imports/stated-facts.ts'
import type { Review } from '../review/record/review.ts'
import { placeFigures } from './findings.ts'
import { loadRecord } from './load-record.ts'
import { readTalk } from './read-in-context.ts'

export type Preview = Required<Pick<ImportPreview, 'facts' | 'proposals' | 'scope'>>

export const toProposal = ({ id, outage, isDropped, sources, quotes, ...line }: TalkLine): SuggestedLine => line

function factsOf(outage: TalkOutage, review: Review): IncidentFact[] {
  const { phases, rough, detected, severity, lead, service } = outage
  const { incident, facts } = placeFigures(outage, review.clock)
  const [{ from, percent } = { from: undefined }] = phases
  const isInferred = rough.length > 0
  const slots = {
    start: from ? instantText(from, review) : undefined,
    share: percent === undefined ? undefined : `${percent}%`,
  }
  return compact<IncidentFact>([
    incident?.clocked
      ? {
          what: 'times',
          phases: splitIntoPhases(incident),
          isInferred,
          isShareUntold: incident.openShare !== undefined,
        }
      : facts && slots.start && { what: 'heard', slots: { ...slots, start: slots.start }, isInferred },
    detected !== undefined && { what: 'detected', at: detected },
    severity && { what: 'severity', value: severity },
    lead && { what: 'lead', value: lead },
    service && { what: 'service', value: service },
  ])
}

/** Reads messages or a document for one review. Undefined if the model fails. */
export async function readForPreview(
  earlier: readonly Said[],
  fresh: readonly Said[],
  review: Review,
  model: Model,
  context: Context,
  mayWord = false,
): Promise<Preview | undefined> {
  const record = await loadRecord(await forAllReaders(context))
  // Whatever is kept goes into this review, so the model needn't see the others.
  const outages = record.outages.filter(({ told }) => told?.review.key.review === review.key.review)
  const lines = record.lines.filter(({ id }) => review.lines.some((line) => `${line.id}` === id))
  const reader = { model, context, clock: review.clock, wanted: mayWord ? 'worded' : 'quoted' } as const
  const found = await readTalk({ ...record, outages, lines }, earlier, fresh, reader)
  if (!found) return undefined
  const real = found.outages.filter(({ isWithdrawn }) => !isWithdrawn)
  const outage = real.find(({ id }) => id === found.about) ?? real[0]
  const { slo, target, window } = outage ?? {}
  const logged = record.outages.filter((each) => each.slo === slo && sharePhase(each.phases, outage?.phases ?? []))
  const incidents = compact(logged.map(({ incident }) => incident?.number))
  return {
    facts: outage ? factsOf(outage, review) : [],
    // Catching up goes on after the last line that it has room for, so they have to be in order.
    proposals: found.lines
      .filter(({ isDropped }) => !isDropped)
      .sort((a, b) => a.at - b.at)
      .map(toProposal),
    scope: slo ? { slo, ...(incidents[0] && { incidents }) } : record.slos[0] ? {} : omitUndefined({ target, window }),
  }
}
