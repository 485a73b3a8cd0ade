// Keeps a pasted timeline: its lines as entries, and the outage that they tell of as an unconfirmed incident.
//
// A paste with "14:02 checkout is down" and "14:49 recovered" becomes two events and an outage of 47 minutes.

import { isGuest } from '../../../core/access/viewer.ts'
import { askToConfirm } from '../../../core/ask-first.ts'
import { type Call, type Choice, type Raw, sloCall } from '../../../core/call.ts'
import { needed, optional } from '../../../core/option.ts'
import { partsOfReply } from '../../../core/replies/layout.ts'
import { caveat, type Reply, ranked, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { listText } from '../../../lib/format/text.ts'
import { zoneName } from '../../../lib/format/time-names.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { privateTo } from '../../../store/audience.ts'
import type { Change, Edit, Figures, Hold, Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { NAMES_A_SERVICE } from '../../../values/alert.ts'
import { dateText } from '../../../values/day.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { findName } from '../../../values/slo-names.ts'
import { reportedNamesIn } from '../../../values/slo-names-in.ts'
import { DAY_MS, dayText } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'
import type { TimelineContext } from '../../../values/timeline/instants.ts'
import { openQuestions } from '../../../values/timeline/questions.ts'
import { readTimeline, type Timeline, zoneNameOf } from '../../../values/timeline/timeline.ts'
import { namesDay, targetsIn, valuesIn } from '../../../values/values.ts'
import { isWorse } from '../../record/bad-news.ts'
import { askFirst, saveChange } from '../../record/change.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { checkTimes, inSequence, noonOf } from '../../record/phases.ts'
import { incidentsOn, loadReview, openReader, type SeenReview, sloOf, threadReview } from '../../record/reader.ts'
import { NO } from '../../record/refs.ts'
import { added, addedNews, deleted, newId, newIncident, newReview, originOf } from '../../record/rows.ts'
import { isComplete, isRunning, lacksLength, liesWithin, mayOverlap, sizeOf, startOf } from '../../record/size.ts'
import { clockForTimes } from '../../slos/ask-zone.ts'
import { ownSlos, usualSlos } from '../../slos/choose.ts'
import { newsButtons } from '../../slos/unconfirmed.ts'
import { incidentConfirmation } from '../confirmation.ts'
import { entriesConfirmation } from '../entries/confirmation.ts'
import { draftsOf } from '../entries/drafts.ts'
import { checkRoom } from '../entries/save.ts'
import { revise } from '../figure-edits.ts'
import { entriesText } from '../interview/answer.ts'
import { withOpenFigure } from '../interview/ask.ts'
import { type Affected, affectedBy, reviewFor, takesReport } from '../log/affected.ts'
import { findSame, statedSizeOf, timesOf } from '../log/known.ts'
import { freeText, instant, NOTE_EXAMPLE, prose } from '../options.ts'
import { askToUpdate } from '../other-figures.ts'
import { REHEARSAL } from '../phrases.ts'
import { checkPasted } from '../postmortem/stated.ts'
import { eventsOf, leftOutText, newEntries } from './entries.ts'
import { type Misfit, misfitsIn, phasesOf } from './phases.ts'
import { impactIn, type Paste, readPaste } from './read.ts'

/** Throws a Refusal that asks for a timeline's zone, or about its first unclear time. Each answer makes the call again. */
async function askAboutTimes({ text, layout }: Paste, setting: TimelineContext, raw: Raw, turn: Turn): Promise<void> {
  if (zoneNameOf(layout) === undefined) await clockForTimes(text, sloCall('timeline', raw), turn.context)
  const [open] = openQuestions(layout, setting)
  if (!open) return
  const choices = open.readings.map(({ label, rewrite, secondPassFrom }) => ({
    label,
    call: sloCall('timeline', { ...raw, text: rewrite(text), later: secondPassFrom?.toString() ?? raw.later }),
  }))
  throw new Refusal('which', open.question, '/slo tell when=14:02-14:49').offering(choices)
}

/**
 * Throws a question if a timeline names no day, and a known outage began at the same time on an earlier one. That's the likelier
 * outage.
 */
async function askIfKnown({ text, layout }: Paste, setting: TimelineContext, raw: Raw, turn: Turn): Promise<void> {
  if (setting.near !== undefined || valuesIn(text).some(namesDay)) return
  const timeline = readTimeline(layout, setting)
  const start = timeline?.lines.find(({ role }) => role === 'start')?.at
  if (!timeline || !start) return
  const timeOf = (at: Ms): string => clockText(at, timeline.zone)
  const earlier = await incidentsOn(turn, usualSlos(turn.slos, turn.viewer.place), start - 14 * DAY_MS, turn.now)
  const known = earlier.findLast((each) => timeOf(startOf(each)) === timeOf(start))
  if (!known || startOf(known) >= start - DAY_MS / 2) return
  const callOnDayOf = (at: Ms): Call =>
    sloCall('timeline', { ...raw, text: `${dateText(at, timeline.zone)}\n${text}` })
  const question = `Is that ${incidentName(known, turn)} (${figuresText(known, turn.clock)})?`
  throw askToConfirm(question, callOnDayOf(startOf(known)), [
    { label: `No, it was ${dayText(start, turn.clock)}`, call: callOnDayOf(start) },
  ])
}

function askIfReal({ summary }: Paste, raw: Raw): void {
  if (raw.real || !REHEARSAL.test(summary)) return
  const choices: Choice[] = [
    { ...NO, label: 'It was nothing' },
    { label: 'Count it', call: sloCall('timeline', { ...raw, real: 'yes' }) },
  ]
  const question = "That looks like a drill or a test, so I haven't kept it. Was it a real outage?"
  throw new Refusal('which', question).offering(choices)
}

/** Blocks the channel's deploys for a day, while a member's timeline waits for an answer on its times. */
async function saveHold(id: string, turn: Turn): Promise<void> {
  const { workspace, viewer, now, slos, context } = turn
  if (!slos.some(({ place }) => place === viewer.place) || (await isGuest(context.asker))) return
  const where = { workspace, place: viewer.place, onlyIn: privateTo(viewer), slo: null, link: null }
  const hold: Hold = { ...where, id, reason: 'unread', since: now, until: now + DAY_MS }
  await saveChange({ edits: [added('hold', hold)], summary: 'wait for the times of a timeline' }, turn)
}

/**
 * Asks whether a timeline is of a drill, and what its times mean if they can be read in two ways. Until those are clear, a Hold
 * marks it as unread. With nothing to ask, it resolves to the edit that lifts an earlier question's Hold.
 */
async function settleTimes(paste: Paste, setting: TimelineContext, raw: Raw, turn: Turn): Promise<Edit[]> {
  askIfReal(paste, raw)
  const id = raw.hold ?? newId()
  try {
    const withHold = { ...raw, hold: id }
    await askAboutTimes(paste, setting, withHold, turn)
    await askIfKnown(paste, setting, withHold, turn)
  } catch (error) {
    if (error instanceof Refusal && raw.hold === undefined) await saveHold(id, turn)
    throw error
  }
  if (raw.hold === undefined) return []
  const holds = await turn.queries.find('hold', { workspace: turn.workspace, place: turn.viewer.place, id })
  return holds.map((hold) => deleted('hold', hold))
}

const MOST_MISFITS = 3

/** Which SLO the outage is on: the one that its summary names, or else its lines. With no name it's the thread's or the channel's only one. */
function affectedIn({ text, summary }: Paste, seen: SeenReview | undefined, turn: Turn): Affected {
  function namesIn(words: string): string[] {
    const typed = reportedNamesIn(words, turn.slos).map(({ from, to }) => words.slice(from, to))
    return [...new Set(typed.flatMap((name) => findName(name, turn.slos)?.name ?? []))]
  }
  const inSummary = namesIn(summary)
  const inText = namesIn(text)
  const [known] = seen?.incidents ?? []
  if (inSummary.length === 0 && known && seen?.incidents.length === 1) return affectedBy({}, known, turn)
  const usual = NAMES_A_SERVICE.test(summary) ? [] : ownSlos(turn).map(({ name }) => name)
  const names = [inSummary, inText, usual].find(({ length }) => length > 0) ?? []
  if (names.length === 1) return affectedBy({ name: names[0] }, undefined, turn)
  const targets = ownSlos(turn).length === 0 ? targetsIn(summary) : []
  return affectedBy({ target: targets.length === 1 ? targets[0]?.text : undefined }, undefined, turn)
}

/** Where a paste goes: to a known incident's review, or to a new incident. */
interface PasteTarget {
  readonly seen: SeenReview
  readonly edits: readonly Edit[]
  readonly known?: Incident
  /** What the timeline would make of that incident. */
  readonly update?: Figures | undefined
}

/** The figures that a known incident would get from a timeline. Undefined unless those go beyond it, or fill in what it lacks. */
function updateFor(known: Incident, figures: Figures, { now }: Turn): Figures | undefined {
  const share = known.phases[0]?.share ?? null
  const hasOneImpact = known.phases.every((phase) => phase.share?.value === share?.value)
  const phases = figures.phases.map((phase) => (hasOneImpact && !phase.share ? { ...phase, share } : phase))
  const update = { ...figures, phases, failed: known.failed }
  const isInside =
    liesWithin(timesOf(update, now), timesOf(known, now)) && liesWithin(statedSizeOf(update, now), sizeOf(known, now))
  const isSettled = (outage: Figures): boolean => isComplete(outage, now) && !isRunning(outage, now)
  return isInside && (isSettled(known) || !isSettled(update)) ? undefined : update
}

/** Whether a member has only named the day of this review's incident, so that a timeline answers when it was. */
const awaitsTimes = (incident: Incident, { review }: SeenReview): boolean =>
  incident.review === review.id &&
  incident.toldBy === 'member' &&
  incident.phases[0]?.kind === 'untimed' &&
  lacksLength(incident)

const newsOn = (incident: Incident, figures: Figures, turn: Turn): Edit =>
  addedNews(incident, figures, originOf(sloOf(incident, turn), turn))

/** The review that a paste's entries go to. If the record has its outage already, that keeps its figures until somebody says Yes. */
async function findTarget(
  paste: Paste,
  figures: Figures,
  thread: SeenReview | undefined,
  turn: Turn,
): Promise<PasteTarget> {
  const ofThread = thread && takesReport(thread, figures) ? thread : undefined
  const affected = affectedIn(paste, ofThread, turn)
  const isSameOutage = (incident: Incident): boolean =>
    [incident.slo, null].includes(affected.slo) && mayOverlap(incident, figures)
  const known = ofThread?.incidents.find(isSameOutage) ?? (await findSame(figures, affected, turn))
  if (ofThread && known && awaitsTimes(known, ofThread)) {
    const phases = figures.phases.map((phase) => ({ ...phase, share: phase.share ?? known.phases[0]?.share ?? null }))
    return { seen: ofThread, edits: await revise(known, { phases }, turn, ['unknown']) }
  }
  if (known) {
    const seen = (await loadReview(turn, known.review)) as SeenReview
    const update = updateFor(known, figures, turn)
    const isBadNews = update && isWorse(update, known, turn.now)
    // Worse figures are stored as bad news at once. Any others are only offered as an update.
    return { seen, known, update, edits: isBadNews ? [newsOn(known, update, turn)] : [] }
  }
  const { id, edits } = await reviewFor(ofThread, turn)
  const origin = originOf(sloOf(affected, turn), turn)
  const incident = newIncident({ ...figures, ...affected, ...origin, review: id }, turn)
  const review = ofThread?.review ?? { ...newReview(turn), id }
  return {
    seen: { review, incidents: [], entries: ofThread?.entries ?? [] },
    edits: [added('incident', incident), ...edits],
  }
}

/** A longer outage that the summary tells of is bad news, until somebody says which is right. */
function misfitEdits(misfits: readonly Misfit[], { edits }: PasteTarget, turn: Turn): Edit[] {
  const incident = editsOf('incident', { edits })[0]?.after
  if (!incident) return []
  return misfits.flatMap(({ longer }) =>
    longer ? newsOn(incident, { ...incident, phases: inSequence(longer) }, turn) : [],
  )
}

/** Adds what the summary says against the timeline, with buttons to choose if that's a longer outage. */
function withMisfits(confirmation: Reply, misfits: readonly Misfit[], change: Change, turn: Turn): Reply {
  const incident = editsOf('incident', change)[0]?.after
  if (!incident || misfits.length === 0) return confirmation
  const words = `I went by its timeline, but it also says ${listText(misfits.map(({ text }) => quoted(text)))}.`
  const news = editsOf('news', change)[0]?.after
  const choices = news ? newsButtons(news, incident, turn) : []
  return withParts(confirmation, caveat(words), ranked('answer', ...choices))
}

async function pasteConfirmation(change: Change, { known, update }: PasteTarget, turn: Turn): Promise<Reply> {
  if (!known) return withOpenFigure(await incidentConfirmation(change, turn), turn)
  const reply = await entriesConfirmation(change, turn)
  const bound = { ...reply, thread: { ...reply.thread, review: known.review, hasUnsavedReport: true as const } }
  if (!update) return bound
  const asking = askToUpdate(known, editsOf('news', change)[0]?.after ?? update, turn)
  return withParts(bound, ...partsOfReply(asking, 'change', 'usual'))
}

/** People go on in the times of their timeline. A direct chat doesn't, since it has no end. */
function withThreadZone(confirmation: Reply, zone: string, { context: { asker }, clock }: Turn): Reply {
  if (asker.direct || !asker.conversation) return confirmation
  const remark = caveat(zone !== clock.zone && `Times in this thread are now in ${zoneName(zone)}.`)
  return { ...withParts(confirmation, remark), thread: { ...confirmation.thread, subject: { told: [], zone } } }
}

/** The outage that a timeline tells of, and what its summary says against that. Throws a Refusal if its times can't be. */
function outageOf(paste: Paste, timeline: Timeline, turn: Turn): { figures: Figures; misfits: readonly Misfit[] } {
  const phases = phasesOf(timeline, impactIn(paste, timeline, turn.clock))
  const misfits = misfitsIn(paste.summary, phases, turn.clock).slice(0, MOST_MISFITS)
  const checked = checkPasted(paste.text, { phases, misfits }, turn)
  const figures: Figures = { phases: inSequence(checked.phases), failed: null, counts: 'yes' }
  checkTimes(figures, turn.now)
  return { figures, misfits: checked.misfits }
}

/** The time that a paste without a day lies near: the start of the thread's outage, or else noon of a day that the thread has named. */
function likelyTime(thread: SeenReview | undefined, { context, clock }: Turn): Ms | undefined {
  // A direct chat's last review may be weeks old, so it doesn't date the next paste.
  const [first] = context.asker.direct ? [] : (thread?.incidents ?? [])
  if (first) return startOf(first) || undefined
  const day = context.thread.namedDay?.day
  return day ? noonOf(Temporal.PlainDate.from(day), clock) : undefined
}

const keep = subcommand({
  about: 'Keep a pasted timeline',
  hidden: 'plumbing',
  changes: true,
  options: {
    text: needed(prose, 'The timeline'),
    later: optional(instant, 'From when on its times are those after the clocks went back'),
    hold: optional(freeText, 'The Hold that waits for its times'),
    real: optional(yesOrNo, 'Whether somebody has said that it was no drill'),
  },
  async run({ text, later }, context, raw): Promise<Reply> {
    const opened = await openReader(context)
    const thread = await threadReview(opened)
    const paste = readPaste(maskSecrets(text))
    const setting = { ...opened.clock, near: likelyTime(thread, opened), secondPassFrom: later }
    const lifted = await settleTimes(paste, setting, { ...raw, text: paste.text }, opened)
    const timeline = readTimeline(paste.layout, setting)
    if (!timeline) throw new Refusal('bad-when', "I can't read the times of that timeline.", NOTE_EXAMPLE)

    const turn = { ...opened, clock: { ...opened.clock, zone: timeline.zone } }
    const { figures, misfits } = outageOf(paste, timeline, turn)
    const target = await findTarget(paste, figures, thread, turn)
    const labelled = paste.labelled.flatMap((entry) => draftsOf(entry, {}, target.seen, turn))
    const entries = await newEntries([...eventsOf(timeline), ...labelled], target.seen, turn)
    checkRoom(entries, target.seen)
    if (target.known && entries.length === 0)
      throw new Refusal('changed-since', "The review has that already, so I've added nothing.")

    const edits = target.known ? [...entries, ...target.edits] : [...target.edits, ...entries]
    const news = misfitEdits(misfits, target, turn)
    const draft = {
      edits: [...edits, ...news, ...lifted],
      summary: `keep this timeline (${figuresText(figures, turn.clock)})`,
    }
    if (await isGuest(context.asker)) throw await askFirst(draft, turn)
    const skipped = timeline.unread > 0 && `I left out ${plural(timeline.unread, 'line')} whose time doesn't exist.`
    const change = await saveChange(draft, turn)
    const nonEvents = editsOf('line', change).flatMap(({ after }) =>
      after && after.kind !== 'timeline' ? after : [],
    )
    const confirmation = withParts(
      withMisfits(await pasteConfirmation(change, target, turn), misfits, change, turn),
      caveat(skipped),
      caveat(!target.known && entriesText(nonEvents, turn)),
      caveat(leftOutText(paste, [...timeline.lines, ...paste.labelled])),
    )
    const setsZone = zoneNameOf(paste.layout) !== undefined && timeline.zone === target.seen.review.zone
    return setsZone ? withThreadZone(confirmation, timeline.zone, opened) : confirmation
  },
})

/** Its text may have come as a file. */
export const keepTimeline = { ...keep, readsFiles: true as const }
