// Takes a report of an outage that the record has already: it may give that its end, correct it, or only repeat it.

import type { Reply } from '../../../core/reply.ts'
import type { Figures, Incident, TimedPhase } from '../../../store/record.ts'
import { readOutages } from '../../../values/outage/options.ts'
import type { Turn } from '../../record/confirmation.ts'
import { mayWriteIncident } from '../../record/permissions.ts'
import { endOf } from '../../record/phases.ts'
import type { SeenReview } from '../../record/reader.ts'
import { revisionConfirmation } from '../edit.ts'
import { revise, saveRevision } from '../figure-edits.ts'
import { keepFindings } from '../findings/keep.ts'
import type { Affected } from './affected.ts'
import { detailsOf, type LogArgs } from './given.ts'
import { findRepeated, knownReply } from './known.ts'

function onlyPhase({ phases, failed, counts }: Figures): TimedPhase | undefined {
  const [phase] = phases
  return phases.length === 1 && phase?.kind === 'timed' && failed === null && counts === 'yes' ? phase : undefined
}

const namesImpact = ({ share, phases, when = '' }: LogArgs, { clock }: Turn): boolean =>
  (share ?? phases) !== undefined || readOutages(when, clock).some(({ percent }) => percent !== undefined)

/** Undefined if it's another outage, or has other figures. */
export async function tellAgain(
  reported: Figures & Affected,
  args: LogArgs,
  own: SeenReview,
  turn: Turn,
): Promise<Reply | undefined> {
  const phase = onlyPhase(reported)
  const isMeant = (each: Incident): boolean =>
    !each.isLogged &&
    // A member's report counts beyond the thread, where a guest's doesn't.
    each.toldBy !== 'guest' &&
    mayWriteIncident(each, turn) &&
    each.slo === reported.slo &&
    each.service === reported.service &&
    onlyPhase(each)?.start === phase?.start
  const known = phase && own.incidents.find(isMeant)
  const old = known && onlyPhase(known)
  if (!phase || !known || !old) return undefined
  const hasImpact = namesImpact(args, turn)
  if (old.ending !== 'known' && phase.ending === 'known') {
    const phases = [{ ...phase, share: hasImpact ? phase.share : old.share }]
    return revisionConfirmation(
      await saveRevision(
        await revise(known, { ...detailsOf(args), phases }, turn, hasImpact ? ['end', 'share'] : ['end']),
        turn,
      ),
      turn,
    )
  }
  const hasSameEnd = endOf(old) === endOf(phase)
  return hasSameEnd && !hasImpact ? knownReply(known, reported, own, turn) : undefined
}

/** Other figures get a question. */
export async function answerRepeated(
  known: Incident,
  reported: Figures,
  own: SeenReview | undefined,
  turn: Turn,
): Promise<Reply> {
  const repeated = findRepeated(known, reported, turn)
  return repeated ? keepFindings([repeated], turn.context) : knownReply(known, reported, own, turn)
}
