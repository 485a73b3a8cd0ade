// Saves the answers to a review's questions as one change. A typed answer and a button both make this call.

import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import { isGuest } from '../../../core/access/viewer.ts'
import { askToConfirm, questionParts } from '../../../core/ask-first.ts'
import { type Call, parseJsonAs, sloCall } from '../../../core/call.ts'
import { type Args, optional } from '../../../core/option.ts'
import { caveat, compact, type Maybe, type Reply, text, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import type { Assumed, Interview } from '../../../core/thread.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { Edit, Entry, Figures, Incident, Named } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { readDay } from '../../../values/day.ts'
import { readImpact } from '../../../values/outage/options.ts'
import { badWhen } from '../../../values/outage/types.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { DAY_MS, dateOf } from '../../../values/time.ts'
import { timeText } from '../../../values/time-text.ts'
import type { Clock } from '../../../values/types.ts'
import { valuesIn } from '../../../values/values.ts'
import { askFirst, untilSaved } from '../../record/change.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { entryTitle } from '../../record/entry-kinds.ts'
import { mayWriteEntry } from '../../record/permissions.ts'
import { checkTimes, impactOf, inSequence } from '../../record/phases.ts'
import {
  incidentsOn,
  isGuests,
  loadReview,
  openReader,
  type SeenReview,
  sloOf,
  threadReview,
} from '../../record/reader.ts'
import { isOutdated, NO } from '../../record/refs.ts'
import { added, changed, newIncident, originOf } from '../../record/rows.ts'
import { largerImpact, mayOverlap, spellOf, startOf } from '../../record/size.ts'
import { ownSlos, usualSlos } from '../../slos/choose.ts'
import { sloName } from '../../slos/options.ts'
import { owners, readActions } from '../actions/parse/action.ts'
import { planEdit } from '../edit.ts'
import type { EntryDraft } from '../entries/drafts.ts'
import { saysNothing } from '../entries/parse/labels.ts'
import { revisedEntry } from '../entries/revise.ts'
import { addedEntry, checkRoom, LONGEST_ENTRY, saveEntries } from '../entries/save.ts'
import { revise, revisionSummary, saveRevision, UNSURE } from '../figure-edits.ts'
import { findIncident, WHICH } from '../find.ts'
import { actionsText } from '../forms/send.ts'
import { type Affected, affectedBy, reviewFor } from '../log/affected.ts'
import { covers } from '../log/known.ts'
import { freeText, NOTE_EXAMPLE, prose, readInstant } from '../options.ts'
import { revisionConfirmation } from '../revision-confirmation.ts'
import { NOTHING_SAVED, withOpenFigure } from './ask.ts'
import { answeredPhases, assumable, moveTo, phaseOnDay, type StatedFigures } from './phases.ts'
import { countedIncidents } from './questions.ts'

export const ANSWERS = {
  incident: WHICH.incident,
  name: optional(sloName, 'The SLO that it hit'),
  day: optional(freeText, 'The day that it began on'),
  half: optional(freeText, 'Whether it began am or pm'),
  start: optional(freeText, 'When it started'),
  end: optional(freeText, 'When it was over'),
  length: optional(freeText, 'How long it lasted'),
  share: optional(freeText, 'The share that failed'),
  detected: optional(freeText, 'When somebody noticed it'),
  noticed: optional(prose, 'How they did, for the timeline'),
  cause: optional(prose, 'Its cause'),
  fix: optional(prose, 'Its fix'),
  tried: optional(prose, "What didn't help"),
  unsorted: optional(prose, 'Whatever else was said, one on each line'),
  actions: optional(prose, 'Its actions, one on each line'),
  assigned: optional(prose, 'The owners and days of actions that it has, as JSON'),
  assumed: optional(freeText, 'What nobody has said of it, such as "day half"'),
  skip: optional(freeText, 'The question to leave open, unless these answer it'),
  unsure: optional(yesOrNo, 'Whether its figures may be about something else, and wait for a Yes'),
}
export type Answers = Partial<Args<typeof ANSWERS>>

const ASSIGNED = z.array(z.object({ id: z.string(), owner: z.string().optional(), due: z.string().optional() }))
export type Assigned = z.infer<typeof ASSIGNED>[number]

export const readAssigned = ({ assigned = '[]' }: Answers): Assigned[] => parseJsonAs(ASSIGNED, assigned) ?? []

/** Parses the answers on the outage's figures. Throws a Refusal if it can't read one. */
function readStated(answers: Answers, clock: Clock): StatedFigures {
  const { day, half, start, end, length, share } = answers
  const instant = (time: string | undefined): Ms | undefined =>
    time === undefined ? undefined : readInstant(time, 'when', undefined, clock)
  const seconds = valuesIn(length ?? '').find(({ kind }) => kind === 'length')?.value
  if (length && seconds === undefined) throw badWhen('How long did it last? For example 47m.')
  return {
    day: day === undefined ? undefined : readDay(day, clock),
    start: instant(start),
    end: instant(end),
    length: seconds && Math.round(1000 * seconds),
    half: half === 'am' || half === 'pm' ? half : undefined,
    share: share === undefined ? undefined : impactOf(readImpact(share, clock)),
  }
}

/** A review as a change would leave it, with that change's edits. */
interface Planned {
  readonly seen: SeenReview
  readonly incident: Incident | undefined
  readonly edits: readonly Edit[]
}

/** The entries that the answers add. Throws a Refusal if one is too long. */
export function draftsIn({ cause, fix, tried, unsorted, actions }: Answers, turn: Turn): EntryDraft[] {
  const draftsOfKind = (kind: Entry['kind'], texts: Maybe<string>[]) => compact(texts).map((text) => ({ kind, text }))
  const drafts = [
    ...draftsOfKind('cause', [cause]),
    ...draftsOfKind('tried', [tried]),
    ...draftsOfKind('fix', [fix]),
    ...draftsOfKind('unsorted', unsorted?.split('\n') ?? []),
    ...readActions(actions ?? '', turn).map((action) => ({ kind: 'action' as const, ...action })),
  ]
  const tooLong = drafts.find((draft) => draft.text.length > LONGEST_ENTRY)
  const field = tooLong?.kind === 'action' ? 'actions' : tooLong?.kind
  if (tooLong)
    throw new Refusal('too-long', 'An entry can have 1,000 characters. Shorten it.', NOTE_EXAMPLE, [], field)
  return drafts
    .filter((draft) => !saysNothing(draft.text))
    .map((draft) => ({ ...draft, text: maskSecrets(draft.text) }))
}

/**
 * The incident's values that the answers may lower without a question: the unknown ones, and those that they state. A button
 * or a form that was made for other figures may only fill in the unknown ones.
 */
function lowerableValues(stated: StatedFigures, { incident }: Answers, known: Incident): Named[] {
  if (isOutdated(incident, known)) return ['unknown']
  const { day, half, start, end, length, share } = stated
  // Another day, or the other half of it, moves both the start and the end.
  const statesStart = (day ?? half ?? start) !== undefined
  const statesEnd = (day ?? half ?? end ?? length) !== undefined
  return compact<Named>(['unknown', statesStart && 'start', statesEnd && 'end', share && 'share'])
}

/** Moves the outage's entries along with it, as far as the asker may change them. */
function movedEntries(seen: SeenReview, known: Incident, stated: StatedFigures, turn: Turn): Entry[] {
  const move = moveTo(stated, known, turn.clock)
  return seen.entries.map((entry) => {
    const { happenedAt } = entry
    const isOfOutage = happenedAt !== null && Math.abs(happenedAt - startOf(known)) < DAY_MS / 2
    return isOfOutage && mayWriteEntry(entry, turn, seen.incidents)
      ? { ...entry, happenedAt: move(happenedAt) }
      : entry
  })
}

/** Plans the answers for an outage that the review has. The same outage on another SLO changes along with it. */
async function planKnown(known: Incident, seen: SeenReview, answers: Answers, turn: Turn): Promise<Planned> {
  const { name } = answers
  const stated = readStated(answers, turn.clock)
  const phases = inSequence(answeredPhases(known, stated, turn.clock))
  // A guest's report counts beyond its thread once a member has stated its figures, even the same ones.
  const statesFigure = (stated.day ?? stated.share) !== undefined
  const memberVouches = isGuests(known) && statesFigure && !(await isGuest(turn.context.asker))
  const values = {
    ...((memberVouches || !isDeepStrictEqual(phases, known.phases)) && { phases }),
    ...(name && known.slo === null && affectedBy({ name }, known, turn)),
  }
  if (Object.keys(values).length === 0) return { seen, incident: known, edits: [] }
  const sameOutage = seen.incidents.filter((each) => isDeepStrictEqual(each.phases, known.phases))
  const lowerable = lowerableValues(stated, answers, known)
  const revised = await Promise.all(sameOutage.map((each) => revise(each, values, turn, lowerable)))
  const entries = movedEntries(seen, known, stated, turn)
  const moves = seen.entries.flatMap((entry, at) =>
    entry.happenedAt === entries[at]?.happenedAt ? [] : changed('line', entry, entries[at] as Entry),
  )
  return { seen: { ...seen, entries }, incident: { ...known, ...values }, edits: [...revised.flat(), ...moves] }
}

/** What a new outage hit: the SLO that the answers name, or the one named earlier in the thread, or the channel's only one. */
function affectedFor({ name }: Answers, turn: Turn): Affected {
  const channelSlos = ownSlos(turn)
  const onlySlo = channelSlos.length === 1 ? channelSlos[0]?.name : undefined
  return affectedBy({ name: name ?? turn.context.thread.interview?.slo ?? onlySlo }, undefined, turn)
}

/** Whether people have stated no time and no impact beyond those of the incident. */
function addsNothing(figures: Figures, recorded: Incident, now: number): boolean {
  const largest = recorded.phases.map((phase) => spellOf(phase).share).reduce(largerImpact)
  const isNoLarger = figures.phases.every(({ share }) => !share || largerImpact(largest, share.value) === largest)
  return isNoLarger && covers(recorded, figures, now)
}

/** The outage that the record has at that time already. People who name a day mean to review that one, unless they tell of more. */
async function findRecorded(figures: Figures, on: Affected, turn: Turn): Promise<Incident | undefined> {
  const slo = sloOf(on, turn)
  const slos = slo ? [slo] : usualSlos(turn.slos, turn.viewer.place)
  const near = await incidentsOn(turn, slos, startOf(figures) - DAY_MS, startOf(figures) + DAY_MS)
  const dayOf = (each: Figures): string => dateOf(startOf(each), turn.clock.zone).toString()
  const isUntimed = figures.phases[0]?.kind === 'untimed'
  const fitting = near.filter((each) => !isGuests(each) && addsNothing(figures, each, turn.now))
  return countedIncidents({ incidents: fitting }).findLast((each) =>
    isUntimed ? dayOf(each) === dayOf(figures) : mayOverlap(each, figures),
  )
}

/** Plans the answers for a review without an outage. Its day creates one, unless the record has that outage already. */
async function planFirst(current: SeenReview | undefined, answers: Answers, turn: Turn): Promise<Planned> {
  const stated = readStated(answers, turn.clock)
  const { id, edits } = await reviewFor(current, turn)
  const seen = current ?? ({ review: edits[0]?.after, incidents: [], entries: [] } as SeenReview)
  if (!stated.day && (stated.share ?? answers.detected ?? stated.length))
    throw new Refusal('bad-when', 'Which day was it? I need that first.', NOTE_EXAMPLE, [], 'when')
  if (!stated.day) return { seen, incident: undefined, edits }
  const phases = inSequence(answeredPhases({ phases: [phaseOnDay(stated.day, turn.clock)] }, stated, turn.clock))
  const figures: Figures = { phases, failed: null, counts: 'yes' }
  checkTimes(figures, turn.now)
  const affected = affectedFor(answers, turn)
  const recorded = answers.assumed?.includes('day') ? undefined : await findRecorded(figures, affected, turn)
  const recordedReview = recorded && (await loadReview(turn, recorded.review))
  // Its figures only change by a correction, which asks first.
  if (recordedReview) return { seen: recordedReview, incident: recorded, edits: [] }
  const incident = newIncident(
    { ...figures, ...affected, ...originOf(sloOf(affected, turn), turn), review: id },
    turn,
  )
  return { seen, incident, edits: [added('incident', incident), ...edits] }
}

/** The edits that give the review's actions the owners and due days in the answers. For each, the last one counts. */
function assignmentEdits(answers: Answers, seen: SeenReview, turn: Turn): Edit[] {
  const byAction = Map.groupBy(readAssigned(answers), ({ id }) => id)
  return seen.entries.flatMap((entry) => {
    const assignments = byAction.get(entry.id)
    if (!assignments) return []
    const owner = assignments.findLast((each) => each.owner)?.owner
    const due = assignments.findLast((each) => each.due)?.due
    return revisedEntry(entry, { owner: owner && owners.read(owner, turn.context), due }, seen, turn)
  })
}

/** Works out the edits for all answers: the outage's figures, its detection, new entries, and the owners of actions. */
async function planAnswers(answers: Answers, call: Call, turn: Turn): Promise<Planned> {
  const named = answers.incident && (await findIncident(answers, call, turn, { isChange: true }))
  const current = named ? await loadReview(turn, named.review) : await threadReview(turn)
  const known = named || countedIncidents(current).at(-1)
  const { seen, incident, edits } =
    known && current ? await planKnown(known, current, answers, turn) : await planFirst(current, answers, turn)
  const after = { ...seen, incidents: compact([incident]) }
  const detection = answers.detected
    ? await planEdit({ detected: answers.detected }, undefined, after, call, turn)
    : []
  const detectionEdits = editsOf('line', { edits: detection })
  const happenedAt = detectionEdits[0]?.after?.happenedAt ?? null
  // How it was noticed becomes a timeline event, so it's only kept if the answers also give the time of detection.
  const howNoticed = happenedAt !== null && maskSecrets(answers.noticed ?? '')
  const event: Maybe<EntryDraft> = howNoticed && { kind: 'timeline', text: howNoticed, happenedAt, role: 'detected' }
  const entries = compact<EntryDraft>([event, ...draftsIn(answers, turn)])
    .filter((draft) => !seen.entries.some(({ kind, text }) => kind === draft.kind && text === draft.text))
    .map((draft) => addedEntry(draft, seen, turn))
  checkRoom(entries, seen)
  return { seen, incident, edits: [...entries, ...assignmentEdits(answers, seen, turn), ...detectionEdits, ...edits] }
}

/** Says what each new entry became, as in "Cause: “a full disk”. Fix: “a restart”." A confirmation for figures only counts them. */
export function entriesText(entries: readonly Entry[], turn: Turn): string {
  const actions = entries.filter(({ kind }) => kind === 'action')
  const others = entries.flatMap(({ kind, text, happenedAt, role }) => {
    if (happenedAt && (kind === 'detected' || role === 'detected'))
      return `Noticed ${timeText(happenedAt, turn.clock)}.`
    return ['cause', 'tried', 'fix'].includes(kind) ? `${entryTitle(kind)}: ${quoted(text)}.` : []
  })
  return compact([...new Set(others), actions.length > 0 && actionsText(actions, turn)]).join(' ')
}

const EDIT_ORDER = ['incident', 'news', 'line', 'review']

/** Saves the edits. The confirmation is the one for figures if any have changed, and otherwise the one for entries. */
async function savePlan({ incident, edits: planned }: Planned, turn: Turn): Promise<Reply> {
  const edits = planned.toSorted((a, b) => EDIT_ORDER.indexOf(a.kind) - EDIT_ORDER.indexOf(b.kind))
  const newEntries = editsOf('line', { edits }).flatMap(({ before, after }) => (after && !before ? [after] : []))
  if (edits.every(({ kind }) => kind === 'review')) {
    const outage = incident && `OK, ${incidentName(incident, turn)}: ${figuresText(incident, turn.clock)}.`
    const blocks = [text(outage || "That had nothing in it, so I've changed nothing.")]
    return { public: true, blocks, answer: NOTHING_SAVED }
  }
  if (edits[0]?.kind === 'line') {
    const detections = newEntries.filter(({ kind }) => kind === 'detected')
    const addsDetection = newEntries.length > 1 && !newEntries.some(({ role }) => role === 'detected')
    return withParts(await saveEntries(edits, turn), caveat(addsDetection && entriesText(detections, turn)))
  }
  const words = entriesText(newEntries, turn)
  if (newEntries.some((entry) => entry.text !== '') && (await isGuest(turn.context.asker)))
    throw await askFirst({ edits, summary: 'keep that in the review' }, turn, `Should I keep that? ${words}`)
  return withParts(await revisionConfirmation(await saveRevision(edits, turn), turn), caveat(words))
}

/** Keeps the words of a message, and asks whether its figures are the outage's. */
async function askAboutFigures({ edits }: Planned, answers: Answers, call: Call, turn: Turn): Promise<Reply> {
  const { incident, cause, fix, tried, unsorted, actions } = answers
  const worded = await planAnswers({ incident, cause, fix, tried, unsorted, actions }, call, turn)
  const reply: Reply =
    worded.edits.length > 0 ? await savePlan(worded, turn) : { public: true, blocks: [], answer: NOTHING_SAVED }
  const asking = askToConfirm(`${UNSURE} Should I ${revisionSummary(edits, turn)}?`, call, [NO])
  return withParts(reply, ...questionParts(asking, turn.context))
}

/**
 * What the thread remembers as assumed of the day, am or pm, and the impact. A value that the answers state is no longer
 * assumed, and one that `answers.assumed` lists is from now on.
 */
function assumedAfter(answers: Answers, incident: Incident, { context, clock }: Turn): Assumed {
  const { day, half, share, assumed = '' } = answers
  const values = assumable(incident, clock)
  const stated = { day, half, share }
  const after = (what: keyof Assumed): string | undefined => {
    if (assumed.includes(what)) return values[what]
    return stated[what] === undefined ? context.thread.interview?.assumed?.[what] : undefined
  }
  return { day: after('day'), half: after('half'), share: after('share') }
}

/** Drops the example of a command from a refusal of a value, since the question is asked again below it. */
function withoutExample(error: unknown): unknown {
  const isOfValue = error instanceof Refusal && error.code.startsWith('bad-') && error.choices.length === 0
  return isOfValue ? new Refusal('guess', `${error.message} I've changed nothing.`) : error
}

export const answerReview = subcommand({
  about: "Save the answers to a review's questions",
  hidden: 'plumbing',
  changes: true,
  options: ANSWERS,
  async run(answers, context, { unsure, ...raw }): Promise<Reply> {
    const saving = untilSaved(await openReader(context), async (turn): Promise<Reply> => {
      const call = sloCall('answer-review', raw)
      const planned = await planAnswers(answers, call, turn)
      if (unsure && editsOf('incident', planned).length > 0) return askAboutFigures(planned, answers, call, turn)
      const reply = await savePlan(planned, turn)
      const { incident, seen } = planned
      const before = context.thread.interview
      const skipped = compact([...(before?.skipped ?? []), answers.skip])
      const interview: Interview = { ...before, skipped, assumed: incident && assumedAfter(answers, incident, turn) }
      if (!incident) return { ...reply, thread: { ...reply.thread, interview } }
      return withOpenFigure({ ...reply, thread: { ...reply.thread, review: seen.review.id, interview } }, turn)
    })
    return saving.catch((error: unknown) => {
      throw withoutExample(error)
    })
  },
})
