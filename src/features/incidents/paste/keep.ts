// Keeps a pasted timeline: its lines as they are, and the outage that they tell of as an unconfirmed incident.

import { isGuest } from '../../../core/access/viewer.ts'
import { needed, optional } from '../../../core/option.ts'
import { partsOfReply } from '../../../core/replies/layout.ts'
import { caveat, type Reply, ranked, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { listText } from '../../../lib/format/text.ts'
import { zoneName } from '../../../lib/format/zone.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { Change, Edit, Figures, Incident } from '../../../store/record.ts'
import { NAMES_A_SERVICE } from '../../../values/alert.ts'
import { yesOrNo } from '../../../values/choice.ts'
import { findName } from '../../../values/slo-names.ts'
import { reportedNamesIn } from '../../../values/slo-names-in.ts'
import { readTimeline, zoneNameOf } from '../../../values/timeline/timeline.ts'
import { targetsIn } from '../../../values/values.ts'
import { isWorse } from '../../record/bad-news.ts'
import { askFirst, saveChange } from '../../record/change.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { figuresText } from '../../record/describe.ts'
import { checkTimes, inSequence, noonOf } from '../../record/phases.ts'
import { loadReview, openReader, type SeenReview, sloOf, threadReview } from '../../record/reader.ts'
import { added, addedNews, newIncident, newReview, originOf } from '../../record/rows.ts'
import { isComplete, isRunning, lacksLength, liesWithin, mayOverlap, sizeOf, startOf } from '../../record/size.ts'
import { ownSlos } from '../../slos/choose.ts'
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
import { checkPasted } from '../postmortem/pasted.ts'
import { eventsOf, leftOutText, newEntries } from './entries.ts'
import { type Misfit, misfitsIn } from './misfits.ts'
import { settleTimes } from './open-times.ts'
import { phasesOf } from './phases.ts'
import { impactIn, type Paste, readPaste } from './read.ts'

const MOST_MISFITS = 3

/** The one SLO that its summary names, or else its lines. With no name it's the thread's or the channel's only one. */
function affectedIn({ text, summary }: Paste, own: SeenReview | undefined, turn: Turn): Affected {
  const namesIn = (words: string): string[] => [
    ...new Set(
      reportedNamesIn(words, turn.slos).flatMap(
        ({ from, to }) => findName(words.slice(from, to), turn.slos)?.name ?? [],
      ),
    ),
  ]
  const inSummary = namesIn(summary)
  const inText = namesIn(text)
  const [known] = own?.incidents ?? []
  if (inSummary.length === 0 && known && own?.incidents.length === 1) return affectedBy({}, known, turn)
  const usual = NAMES_A_SERVICE.test(summary) ? [] : ownSlos(turn).map(({ name }) => name)
  const names = [inSummary, inText, usual].find(({ length }) => length > 0) ?? []
  if (names.length === 1) return affectedBy({ name: names[0] }, undefined, turn)
  const targets = ownSlos(turn).length === 0 ? targetsIn(summary) : []
  return affectedBy({ target: targets.length === 1 ? targets[0]?.text : undefined }, undefined, turn)
}

/** Where a paste goes: to a known incident's review, or to a new incident. */
interface Home {
  readonly seen: SeenReview
  readonly edits: readonly Edit[]
  readonly known?: Incident
  /** What the timeline would make of that incident. */
  readonly update?: Figures | undefined
}

/** Undefined unless the timeline goes beyond the known incident's figures, or has one that it lacks. */
function updateFor(known: Incident, figures: Figures, { now }: Turn): Figures | undefined {
  const share = known.phases[0]?.share ?? null
  const hasOneImpact = known.phases.every((each) => each.share?.value === share?.value)
  const phases = figures.phases.map((each) => (hasOneImpact && !each.share ? { ...each, share } : each))
  const update = { ...figures, phases, failed: known.failed }
  const isInside =
    liesWithin(timesOf(update, now), timesOf(known, now)) && liesWithin(statedSizeOf(update, now), sizeOf(known, now))
  const isSettled = (outage: Figures): boolean => isComplete(outage, now) && !isRunning(outage, now)
  return isInside && (isSettled(known) || !isSettled(update)) ? undefined : update
}

/** The thread has only named its day, so a timeline is the answer to when it was. */
const awaitsTimes = (known: Incident, { review }: SeenReview): boolean =>
  known.review === review.id && known.toldBy === 'member' && known.phases[0]?.kind === 'untimed' && lacksLength(known)

const newsOn = (incident: Incident, figures: Figures, turn: Turn): Edit =>
  addedNews(incident, figures, originOf(sloOf(incident, turn), turn))

/** The review that a paste's entries go to. If the record has its outage already, that keeps its figures until somebody says Yes. */
async function findHome(paste: Paste, figures: Figures, thread: SeenReview | undefined, turn: Turn): Promise<Home> {
  const own = thread && takesReport(thread, figures) ? thread : undefined
  const affected = affectedIn(paste, own, turn)
  const isMeant = (each: Incident): boolean => [each.slo, null].includes(affected.slo) && mayOverlap(each, figures)
  const known = own?.incidents.find(isMeant) ?? (await findSame(figures, affected, turn))
  if (own && known && awaitsTimes(known, own)) {
    const phases = figures.phases.map((phase) => ({ ...phase, share: phase.share ?? known.phases[0]?.share ?? null }))
    return { seen: own, edits: await revise(known, { phases }, turn, ['unknown']) }
  }
  if (known) {
    const seen = (await loadReview(turn, known.review)) as SeenReview
    const update = updateFor(known, figures, turn)
    const isBadNews = update && isWorse(update, known, turn.now)
    return { seen, known, update, edits: isBadNews ? [newsOn(known, update, turn)] : [] }
  }
  const { id, edits } = await reviewFor(own, turn)
  const origin = originOf(sloOf(affected, turn), turn)
  const incident = newIncident({ ...figures, ...affected, ...origin, review: id }, turn)
  const review = own?.review ?? { ...newReview(turn), id }
  return {
    seen: { review, incidents: [], entries: own?.entries ?? [] },
    edits: [added('incident', incident), ...edits],
  }
}

/** A longer outage that the summary tells of is bad news, until somebody says which is right. */
function misfitEdits(misfits: readonly Misfit[], { edits }: Home, turn: Turn): Edit[] {
  const incident = editsOf('incident', { edits })[0]?.after
  if (!incident) return []
  return misfits.flatMap(({ longer }) =>
    longer ? newsOn(incident, { ...incident, phases: inSequence(longer) }, turn) : [],
  )
}

function withMisfits(confirmation: Reply, misfits: readonly Misfit[], change: Change, turn: Turn): Reply {
  const incident = editsOf('incident', change)[0]?.after
  if (!incident || misfits.length === 0) return confirmation
  const words = `I went by its timeline, but it also says ${listText(misfits.map(({ text }) => quoted(text)))}.`
  const news = editsOf('news', change)[0]?.after
  const choices = news ? newsButtons(news, incident, turn) : []
  return withParts(confirmation, caveat(words), ranked('answer', ...choices))
}

async function pasteConfirmation(change: Change, { known, update }: Home, turn: Turn): Promise<Reply> {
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
  const told = withParts(
    confirmation,
    caveat(zone !== clock.zone && `Times in this thread are now in ${zoneName(zone)}.`),
  )
  return { ...told, thread: { ...told.thread, subject: { told: [], zone } } }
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
    // A direct chat's last review may be weeks old, so it doesn't date the next paste.
    const [first] = context.asker.direct ? [] : (thread?.incidents ?? [])
    const named = context.thread.namedDay?.day
    const near = first ? startOf(first) : named && noonOf(Temporal.PlainDate.from(named), opened.clock)
    const setting = { ...opened.clock, near: near || undefined, secondPassFrom: later }
    const lifted = await settleTimes(paste, setting, { ...raw, text: paste.text }, opened)
    const timeline = readTimeline(paste.layout, setting)
    if (!timeline) throw new Refusal('bad-when', "I can't read the times of that timeline.", NOTE_EXAMPLE)

    const turn = { ...opened, clock: { ...opened.clock, zone: timeline.zone } }
    const read = phasesOf(timeline, impactIn(paste, timeline, turn.clock))
    const found = misfitsIn(paste.summary, read, turn.clock).slice(0, MOST_MISFITS)
    const { phases, misfits } = checkPasted(paste.text, { phases: read, misfits: found }, turn)
    const figures: Figures = { phases: inSequence(phases), failed: null, counts: 'yes' }
    checkTimes(figures, turn.now)
    const home = await findHome(paste, figures, thread, turn)
    const labelled = paste.labelled.flatMap((entry) => draftsOf(entry, {}, home.seen, turn))
    const entries = await newEntries([...eventsOf(timeline), ...labelled], home.seen, turn)
    checkRoom(entries, home.seen)
    if (home.known && entries.length === 0)
      throw new Refusal('changed-since', "The review has that already, so I've added nothing.")

    const edits = home.known ? [...entries, ...home.edits] : [...home.edits, ...entries]
    const news = misfitEdits(misfits, home, turn)
    const draft = {
      edits: [...edits, ...news, ...lifted],
      summary: `keep this timeline (${figuresText(figures, turn.clock)})`,
    }
    if (await isGuest(context.asker)) throw await askFirst(draft, turn)
    const skipped = timeline.unread > 0 && `I left out ${plural(timeline.unread, 'line')} whose time doesn't exist.`
    const change = await saveChange(draft, turn)
    const confirmation = withParts(
      withMisfits(await pasteConfirmation(change, home, turn), misfits, change, turn),
      caveat(skipped),
      caveat(
        !home.known &&
          entriesText(
            editsOf('line', change).flatMap(({ after }) => (after && after.kind !== 'timeline' ? after : [])),
            turn,
          ),
      ),
      caveat(leftOutText(paste, [...timeline.lines, ...paste.labelled])),
    )
    const setsZone = zoneNameOf(paste.layout) !== undefined && timeline.zone === home.seen.review.zone
    return setsZone ? withThreadZone(confirmation, timeline.zone, opened) : confirmation
  },
})

/** Its text may have come as a file. */
export const keepTimeline = { ...keep, readsFiles: true as const }
