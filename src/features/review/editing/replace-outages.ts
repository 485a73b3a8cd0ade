// Puts the outages of a calculation in place of a review's unlogged ones. It's an edit, so it's announced and has an Undo.

import { needed } from '../../../declarations/option.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import type { Incident } from '../../../store/slos.ts'
import { readOutages } from '../../../values/outage/options.ts'
import { outagesFingerprint, withoutEach } from '../../../values/review/unlogged.ts'
import { incidentsOfOutages } from '../../slo/incident-time.ts'
import { sloName } from '../../slo/options.ts'
import { haveSamePhases, splitIntoPhases } from '../../slo/phases.ts'
import { changedSince, type Edit } from '../record/edits.ts'
import { threadReview } from '../record/load.ts'
import { freeText } from '../record/options.ts'
import { unloggedIncidents } from '../record/review.ts'
import { onlyService, serviceNamed } from '../record/services.ts'
import { editReply } from './save-and-reply.ts'

export const replaceOutages = subcommand({
  about: "Replace a review's outages that aren't logged",
  hidden: 'plumbing',
  changes: true,
  options: {
    name: needed(sloName, 'Their SLO'),
    outages: needed(freeText, 'All that it should have'),
    before: needed(freeText, 'The fingerprint of those that it had when this was offered'),
  },
  async run({ name, outages, before }, context): Promise<Reply> {
    const review = await threadReview(context)
    const service = serviceNamed(name, review)
    if (!service || outagesFingerprint(onlyService(review, service).subject.told) !== before) throw changedSince()
    const [old, next] = [
      unloggedIncidents(service),
      incidentsOfOutages(readOutages(outages, review.clock), review.clock),
    ]
    const [gone, added] = [unmatchedIncidents(old, next), unmatchedIncidents(next, old)]
    const edits = [
      // An outage that has a successor is corrected, so that it keeps its severity and its lead.
      ...gone.flatMap(({ id }, at): Edit[] => {
        const successor = added[at]
        if (!successor) return [{ op: 'drop-incident', id }]
        return [
          { op: 'set-phases', id, phases: splitIntoPhases(successor) },
          { op: 'change-incident', id, set: { planned: successor.planned } },
        ]
      }),
      ...added
        .slice(gone.length)
        .map((incident): Edit => ({ op: 'add-incident', incident: { ...incident, service: old[0]?.service } })),
    ]
    return editReply(review, edits, context)
  },
})

/** The incidents of `all` that have no equal among `others`. */
export const unmatchedIncidents = <T extends Incident>(all: readonly T[], others: readonly Incident[]): readonly T[] =>
  withoutEach(all, others, (a, b) => haveSamePhases(a, b) && a.planned === b.planned)
