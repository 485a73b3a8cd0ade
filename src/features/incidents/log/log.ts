// /slo log. This folder puts new outages on the record, and avoids a second incident for one that it has already.
//
// "/slo log checkout 14:02-14:49 30%" is parsed in typed.ts and given.ts, compared with the record in known.ts, and saved here.
// tell.ts adds an outage without logging it, and confirm.ts logs such an outage later.

import { type Raw, sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { compact, type Reply } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { FIELDS_USAGE } from '../../../store/incident-fields.ts'
import type { Edit, Figures, Incident, Named } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { findName } from '../../../values/slo-names.ts'
import { askFirst, type Draft, saveChange, untilSaved } from '../../record/change.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { mayWriteIncident } from '../../record/permissions.ts'
import { badNewsFor, openReader, type Reader, type SeenReview, sloOf, threadReview } from '../../record/reader.ts'
import { added, changed, deleted, naming, newIncident, originOf } from '../../record/rows.ts'
import { isOpen, liesWithin, mayOverlap, openSpellOf } from '../../record/size.ts'
import { sloMeant, writableSlo } from '../../slos/choose.ts'
import { incidentAnswer, incidentConfirmation, timelineAnswer } from '../confirmation.ts'
import { checkFailed } from '../figure-edits.ts'
import { isSpacedOption } from '../typed.ts'
import { reviewFor, takesLogged } from './affected.ts'
import { loggingDraft } from './confirm.ts'
import { detailsOf, LOG_OPTIONS, type LogArgs, readFigures } from './given.ts'
import { alreadyKnown, covers, hasSameFigures, nearby } from './known.ts'
import { readLog } from './typed.ts'

interface LogOptions {
  /** It comes from a button or a form, which two people may send, so a repeat is skipped. */
  readonly isOnce?: boolean
  /** Somebody has said that it isn't the unconfirmed outage that it overlaps. */
  readonly isApart?: boolean
  /** More edits for its review, such as the entries of a form. */
  readonly along?: (review: string) => readonly Edit[] | Promise<readonly Edit[]>
}

/** The SLO of the thread's review, if it has just one, or else the channel's only one. */
function sloForThread(name: string | undefined, ofThread: SeenReview | undefined, reader: Reader): SloRow {
  const slos = new Set(name === undefined ? ofThread?.incidents.map((each) => sloOf(each, reader)) : [])
  const [only] = slos
  return slos.size === 1 && only && !reader.context.asker.direct ? only : sloMeant(name, reader)
}

/** Throws a Refusal if one of these outages is logged already. */
function checkNew(outages: readonly Figures[], known: readonly Incident[], reader: Reader): void {
  const repeat = known.find((each) => each.isLogged && outages.some((figures) => hasSameFigures(each, figures)))
  if (repeat) throw alreadyKnown(`That's logged already, as ${incidentName(repeat, reader)}.`)
}

interface Match {
  readonly figures: Figures
  /** The unconfirmed incident that it would log. */
  readonly same: Incident | undefined
}

/**
 * Finds the unconfirmed incident that each outage covers. A single outage also takes the thread's own that it only overlaps,
 * or any that it lies in, since that one goes on counting while the question is open.
 */
function matchesOf(
  outages: readonly Figures[],
  known: readonly Incident[],
  ofThread: SeenReview | undefined,
  reader: Reader,
): Match[] {
  const { now } = reader
  let unmatched = known.filter((each) => !each.isLogged && mayWriteIncident(each, reader))
  return outages.map((figures) => {
    const overlapping = unmatched.filter((each) => each.counts === figures.counts && mayOverlap(each, figures))
    const single = outages.length === 1 ? overlapping : []
    const threadsOwn = single.find(({ review }) => review === ofThread?.review.id)
    const enclosing = single.find(
      ({ phases, audience }) =>
        audience !== 'thread' &&
        figures.failed === null &&
        liesWithin(figures.phases.map(openSpellOf), phases.map(openSpellOf)),
    )
    const same = overlapping.find((each) => covers(figures, each, now)) ?? threadsOwn ?? enclosing
    unmatched = unmatched.filter((each) => each !== same)
    return { figures, same }
  })
}

/**
 * The fields that logging may change on an unconfirmed incident without a Yes. Outside its thread nobody has said that it's this one:
 * the same times show that, but only a day doesn't.
 */
function fieldsAskedFor(
  same: Incident,
  ofThread: SeenReview | undefined,
  { share, when = '', failed }: LogArgs,
): Named[] {
  if (same.review !== ofThread?.review.id) return same.phases[0]?.kind === 'timed' ? ['unknown'] : []
  return compact(['unknown', (share !== undefined || when.includes('%')) && 'share', failed && 'failed'])
}

/** Logs one outage: on the unconfirmed incident that it matches, or else as a new incident. */
async function editsFor(
  { figures, same }: Match,
  slo: SloRow,
  ofThread: SeenReview | undefined,
  args: LogArgs,
  turn: Turn,
): Promise<Edit[]> {
  const values = { ...figures, ...detailsOf(args), isLogged: true }
  if (same) return [naming(fieldsAskedFor(same, ofThread, args), changed('incident', same, values))]
  const review = await reviewFor(ofThread && takesLogged(ofThread, figures, slo) ? ofThread : undefined, turn)
  const incident = newIncident(
    {
      ...values,
      ...originOf(slo, turn),
      review: review.id,
      slo: slo.id,
    },
    turn,
  )
  return [added('incident', incident), ...review.edits]
}

/** What to ask if logging would make an unconfirmed incident cheaper. */
function sameQuestion(matches: readonly Match[], raw: Raw, turn: Turn): Pick<Draft, 'question' | 'otherwise'> {
  const questions = matches.flatMap(({ figures, same }) =>
    same
      ? `Is that the unconfirmed ${incidentName(same, turn)} (${figuresText(same, turn.clock)})? Yes logs it as ${figuresText(figures, turn.clock)}.`
      : [],
  )
  const apart = { label: 'No, log a second one', call: sloCall('log', { ...raw, once: 'yes', joins: 'no' }) }
  return { question: questions.join(' '), otherwise: [apart] }
}

/** Deletes the bad news with these outages' figures. It was held against another incident until somebody said that they're separate. */
async function dropMatchingNews(
  outages: readonly Figures[],
  known: readonly Incident[],
  turn: Turn,
): Promise<Edit[]> {
  const isLoggedNow = (news: Figures): boolean => outages.some((each) => hasSameFigures(each, news))
  return (await badNewsFor(turn, known)).filter(isLoggedNow).map((each) => deleted('news', each))
}

/** One attempt to log a call's outages: parses them, matches them with the SLO's incidents, and saves the change. */
async function tryLogging(args: LogArgs, raw: Raw, turn: Turn, options: LogOptions): Promise<Reply> {
  const ofThread = await threadReview(turn)
  const slo = writableSlo(sloForThread(args.name, ofThread, turn), turn.context.asker)
  const outages = await readFigures(args, sloCall('log', raw), turn)
  checkFailed(outages[0]?.failed, slo)
  const known = await nearby(slo, outages, turn)
  checkNew(options.isOnce ? outages : outages.filter(({ phases }) => phases.some(isOpen)), known, turn)

  const matches = matchesOf(outages, options.isApart ? [] : known, ofThread, turn)
  const edits = (await Promise.all(matches.map((match) => editsFor(match, slo, ofThread, args, turn)))).flat()
  const review = editsOf('incident', { edits }).at(-1)?.after?.review ?? ''
  const summary = `log this on ${slo.name}: ${outages.map((each) => figuresText(each, turn.clock)).join('; ')}`
  const newsDeletions = options.isApart ? await dropMatchingNews(outages, known, turn) : []
  const extraEdits = (await options.along?.(review)) ?? []
  const draft = {
    edits: [...edits, ...newsDeletions, ...extraEdits],
    summary,
    ...sameQuestion(matches, raw, turn),
  }
  return incidentConfirmation(await saveChange(draft, turn), turn)
}

/** Logs outages with their times. One that covers an unconfirmed incident logs that, and adds no second. */
export const logOutages = (args: LogArgs, raw: Raw, turn: Turn, options: LogOptions = {}): Promise<Reply> =>
  untilSaved(turn, (reader) => tryLogging(args, raw, reader, options))

/** Without times, it offers to log the thread's unconfirmed incidents, or else opens the form. */
async function logThread(args: LogArgs, raw: Raw, turn: Turn): Promise<Reply> {
  const unconfirmed = (await threadReview(turn))?.incidents.filter(({ isLogged }) => !isLogged) ?? []
  const counted = unconfirmed.filter(({ counts }) => counts !== 'excluded')
  const slo = args.name === undefined ? undefined : findName(args.name, turn.slos)
  const meant = (counted.length > 0 ? counted : unconfirmed).filter(
    (each) => !slo || each.slo === null || each.slo === slo.id,
  )
  if (meant.length === 0) return delegateTo(sloCall('log-form', raw), turn.context)
  throw await askFirst(await loggingDraft(meant, args, turn), turn)
}

export const log = subcommand({
  about: "Log an incident. Without a time, the outage of this thread's review",
  assistant: {
    kind: 'edit',
    usage: `NAME when="2026-11-16 14:02-14:49" or "since 14:40" [share=] [planned=yes] ${FIELDS_USAGE}`,
  },
  changes: true,
  options: LOG_OPTIONS,
  plumbing: {
    once: optional(yesOrNo, 'Whether a repeat is skipped'),
    joins: optional(yesOrNo, 'Whether it may be an unconfirmed outage'),
  },
  wording: { order: 'Log the incident' },
  example: '/slo log checkout 14:02-14:49 30% database failover',
  job: 'Record outages',
  verbs: ['log'],
  unnamed: readLog,
  isOption: isSpacedOption,
  answers: [incidentAnswer, timelineAnswer],
  async run(args, context, { once, joins, ...raw }): Promise<Reply> {
    const turn = await openReader(context)
    if (!(args.when ?? args.phases)) return logThread(args, raw, turn)
    return logOutages(args, raw, turn, once ? { isOnce: true, isApart: joins === 'no' } : {})
  },
})
