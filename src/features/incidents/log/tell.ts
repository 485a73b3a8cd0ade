// /slo tell, which adds an unconfirmed outage to the thread's review.

import { type Raw, sloCall } from '../../../core/call.ts'
import { type Args, optional } from '../../../core/option.ts'
import type { Reply } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Figures, Incident, TimedPhase } from '../../../store/record.ts'
import { dayOf } from '../../../values/day.ts'
import { readImpact, readOutages } from '../../../values/outage/options.ts'
import { valuesIn } from '../../../values/values.ts'
import { saveChange, untilSaved } from '../../record/change.ts'
import type { Turn } from '../../record/confirmation.ts'
import { figuresText } from '../../record/describe.ts'
import { mayWriteIncident } from '../../record/permissions.ts'
import { checkTimes, endOf, impactOf, noonOf } from '../../record/phases.ts'
import { findIncidents, openReader, type SeenReview, sloOf, threadReview } from '../../record/reader.ts'
import { added, changed, newIncident, originOf } from '../../record/rows.ts'
import { sloName, wholeWhen, window } from '../../slos/options.ts'
import { incidentConfirmation } from '../confirmation.ts'
import { INCIDENT_OPTIONS, REVIEW_OPTIONS } from '../fields.ts'
import { checkFailed, revise } from '../figure-edits.ts'
import { keepFindings } from '../findings/keep.ts'
import { saveAndConfirm } from '../revision-confirmation.ts'
import { type Affected, affectedBy, asReported, reviewFor, takesReport, usualAffected } from './affected.ts'
import { detailsOf, LOG_OPTIONS, type LogArgs, readFigures } from './given.ts'
import { findMeant, findRepeated, findSame, knownReply } from './known.ts'

/** Whether a text is a day and nothing else, such as "yesterday". */
const isOnlyDay = (text: string): boolean =>
  valuesIn(text)
    .map((value) => `${value.kind} ${value.text}`)
    .join() === `day ${text}`

const whenOrDay: typeof wholeWhen = {
  ...wholeWhen,
  pin: async (text, context) => (isOnlyDay(text) ? text : ((await wholeWhen.pin?.(text, context)) ?? text)),
}

const OPTIONS = {
  when: { ...LOG_OPTIONS.when, kind: whenOrDay },
  phases: LOG_OPTIONS.phases,
  share: LOG_OPTIONS.share,
  name: optional(sloName, 'The saved SLO. Report each of several with its own times'),
  service: REVIEW_OPTIONS.service,
  target: { ...REVIEW_OPTIONS.target, about: 'The target, if no SLO is saved' },
  window: optional(window, "That target's window"),
  ...INCIDENT_OPTIONS,
}
type TellArgs = Args<typeof OPTIONS>

/** The figures of a report that gives nothing but its day, such as `when=yesterday`. Undefined for any other. */
function onlyOnDay({ when = '', share }: TellArgs, { clock, now }: Turn): Figures[] | undefined {
  const day = isOnlyDay(when) && dayOf(when, clock)
  if (!day) return undefined
  const impact = share ? impactOf(readImpact(share, clock)) : null
  const figures: Figures = {
    phases: [{ kind: 'untimed', day: noonOf(day, clock), length: null, share: impact }],
    failed: null,
    counts: 'yes',
  }
  checkTimes(figures, now)
  return [figures]
}

function onlyPhase({ phases, failed, counts }: Figures): TimedPhase | undefined {
  const [phase] = phases
  return phases.length === 1 && phase?.kind === 'timed' && failed === null && counts === 'yes' ? phase : undefined
}

const namesImpact = ({ share, phases, when = '' }: LogArgs, { clock }: Turn): boolean =>
  (share ?? phases) !== undefined || readOutages(when, clock).some(({ percent }) => percent !== undefined)

/** Takes a second report of the thread's outage, which may give that its end or only repeat it. Undefined for another outage, or other figures. */
async function tellAgain(
  reported: Figures & Affected,
  args: LogArgs,
  ofThread: SeenReview,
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
  const known = phase && ofThread.incidents.find(isMeant)
  const old = known && onlyPhase(known)
  if (!phase || !known || !old) return undefined
  const hasImpact = namesImpact(args, turn)
  if (old.ending !== 'known' && phase.ending === 'known') {
    // A report that names no impact mustn't replace the one that is known.
    const phases = [{ ...phase, share: hasImpact ? phase.share : old.share }]
    const edits = await revise(known, { ...detailsOf(args), phases }, turn, hasImpact ? ['end', 'share'] : ['end'])
    return saveAndConfirm(edits, turn)
  }
  const hasSameEnd = endOf(old) === endOf(phase)
  return hasSameEnd && !hasImpact ? knownReply(known, reported, ofThread, turn) : undefined
}

/** Adds the reported outages as unconfirmed incidents. If the record has them all, it says so, or offers their new figures. */
async function tellOutages(args: TellArgs, raw: Raw, turn: Turn): Promise<Reply> {
  const thread = await threadReview(turn)
  const outages = onlyOnDay(args, turn) ?? (await readFigures(args, sloCall('tell', raw), turn))
  const ofThread = thread && outages.some((figures) => takesReport(thread, figures)) ? thread : undefined
  const naming = asReported(args, turn)
  const affected = affectedBy(naming, usualAffected(naming, ofThread, turn), turn)
  checkFailed(outages[0]?.failed, sloOf(affected, turn))
  const reported = outages.map((figures) => ({ ...figures, ...affected }))
  const first = reported[0] as Figures & Affected
  const repeatReply = reported.length === 1 && ofThread && (await tellAgain(first, args, ofThread, turn))
  if (repeatReply) return repeatReply
  const find = reported.length === 1 ? findMeant : findSame
  const matches = await Promise.all(reported.map((each) => find(each, each, turn)))
  const unrecorded = reported.filter((_, at) => !matches[at])
  if (unrecorded.length === 0) {
    const known = matches[0] as Incident
    const otherFigures = findRepeated(known, first, turn)
    return otherFigures ? keepFindings([otherFigures], turn.context) : knownReply(known, first, ofThread, turn)
  }

  const review = await reviewFor(ofThread, turn)
  const values = { ...detailsOf(args), review: review.id }
  const incidents = unrecorded.map((each) =>
    newIncident({ ...each, ...originOf(sloOf(each, turn), turn), ...values }, turn),
  )
  const edits = [...incidents.map((each) => added('incident', each)), ...review.edits]
  const summary = `add this outage: ${unrecorded.map((each) => figuresText(each, turn.clock)).join('; ')}`
  return incidentConfirmation(await saveChange({ edits, summary }, turn), turn)
}

/** Without times, the values say what the thread's unconfirmed outages count against. */
async function tellTarget(args: TellArgs, turn: Turn): Promise<Reply> {
  const review = (await threadReview(turn))?.review
  const incidents = review ? await findIncidents(turn, { review: review.id, isLogged: false, slo: null }) : []
  if (incidents.length === 0 || !(args.name ?? args.service ?? args.target ?? args.window)) {
    throw new Refusal('missing', wholeWhen.question ?? '', '/slo tell when=14:02-14:49', [], 'when')
  }
  const edits = incidents.map((each) => changed('incident', each, affectedBy(args, each, turn)))
  const summary = 'change what this outage counts against'
  return incidentConfirmation(await saveChange({ edits, summary }, turn), turn)
}

export const tell = subcommand({
  about: "Add an outage that happened to this thread's review without logging it, or the SLO to count against",
  hidden: 'askable',
  changes: true,
  options: OPTIONS,
  wording: { order: 'Add an outage' },
  async run(args, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    if (!(args.when ?? args.phases)) return tellTarget(args, turn)
    return untilSaved(turn, (reader) => tellOutages(args, raw, reader))
  },
})
