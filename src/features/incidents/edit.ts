// /slo edit corrects an incident, or sets its review's title, detection, zone or repeat. The files beside it end, join or remove one.
//
// "/slo edit 3 end=15:00" finds #3 in find.ts, gets its new times from corrected-phases.ts, and is saved by figure-edits.ts.
// Then confirmation.ts answers "Corrected #3: …", with what's left of the budget.

import { z } from 'zod'
import { type Call, sloCall, withArguments } from '../../core/call.ts'
import type { Overwrite } from '../../core/command.ts'
import { type Args, optional } from '../../core/option.ts'
import { compact, type Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import { FIELD_NAMES, FIELDS_USAGE } from '../../store/incident-fields.ts'
import type { Edit, Entry, Incident, Named, TimedPhase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { readChange } from '../../values/outage/options.ts'
import { badWhen } from '../../values/outage/types.ts'
import { yesOrNo } from '../../values/simple-kinds.ts'
import { DAY_MS } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { untilSaved } from '../record/change.ts'
import type { Turn } from '../record/confirmation.ts'
import { serviceOf } from '../record/describe.ts'
import { mayWriteEntry } from '../record/permissions.ts'
import { allTimed, checkTimes, endOf, phasesBetween, withQuietEnded } from '../record/phases.ts'
import { loadReview, openReader, type Reader, type SeenReview, sloOf } from '../record/reader.ts'
import { isOutdated, shownRefOf } from '../record/refs.ts'
import { added, changed, changesOnly, newEntry, newId, newIncident, originOf } from '../record/rows.ts'
import { extentOf, hasExactLength, startOf } from '../record/size.ts'
import { clockForTimes } from '../slos/ask-zone.ts'
import { sloMeant, writableSlo } from '../slos/choose.ts'
import { hasBothTimes } from '../slos/measured/match.ts'
import { phasesAsMeasured } from '../slos/measured/size.ts'
import { incidentNumber, note, sloName, when } from '../slos/options.ts'
import { overwriteFor } from './buttons.ts'
import { correctedPhases, keepingEnd, NEW_VALUES, phaseIndex, readPhaseList, timesIn } from './corrected-phases.ts'
import { latestOf } from './detection.ts'
import { replaceable } from './entries/save.ts'
import { givenFields, INCIDENT_OPTIONS, REVIEW_OPTIONS } from './fields.ts'
import { askIfLogged, revise } from './figure-edits.ts'
import { findIncident, findReview, NTH, WHICH } from './find.ts'
import { withOpenFigure } from './interview/ask.ts'
import { affectedBy } from './log/affected.ts'
import { readDetection, wholeNote } from './options.ts'
import { namesPhase } from './phrases.ts'
import { readRepeat } from './repeats.ts'
import { saveAndConfirm } from './revision-confirmation.ts'
import { isSpacedOption } from './typed.ts'
import { readEdit } from './typed-edit.ts'

const OPTIONS = {
  ...WHICH,
  when: optional(when, 'Its whole time or its day, such as 14:02-14:49 or yesterday'),
  planned: optional(yesOrNo, 'Whether it was planned work'),
  note: optional(note, 'The cause'),
  move: optional(sloName, 'Move it to this SLO'),
  ...NEW_VALUES,
  ...INCIDENT_OPTIONS,
  ...REVIEW_OPTIONS,
  repeats: optional(incidentNumber, 'The earlier outage with this cause, or "none"'),
  nth: NTH,
}
export type EditArgs = Partial<Args<typeof OPTIONS>>

/** These are about the outage as a whole, so they need no single incident. */
const OF_REVIEW = ['title', 'zone', 'detected', 'repeats', ...FIELD_NAMES, 'incident', 'name', 'nth']

const OF_COST = ['when', 'start', 'end', 'length', 'share', 'phases', 'phase', 'failed', 'planned', 'move'] as const

/** Sets a review's title, its detection or what it repeats, or drops that for null. A closed place with one of its own only drops that. */
function fieldEdits(
  kind: 'title' | 'detected' | 'repeats',
  values: Partial<Entry> | null,
  seen: SeenReview,
  reader: Reader,
): Edit[] {
  const visible = seen.entries.filter((entry) => entry.kind === kind)
  const writable = replaceable(kind, seen, reader)
  const old = latestOf(writable)
  if (!values) return (old ? writable : visible).map((entry) => changed('line', entry, { isRemoved: true }))
  if (!old) return [added('line', newEntry({ review: seen.review.id, kind, text: '', ...values }, reader))]
  // Readers get the latest entry, so any other has to become that.
  const isShownAlready = old === latestOf(visible) && changesOnly(old, { ...old, ...values }, [])
  const renewal = !isShownAlready && { addedAt: reader.now }
  return [changed('line', old, { ...values, reading: null, isWorded: false, ...renewal })]
}

/** Parses `detected=14:10`. Throws a Refusal if that's in the future, or over a day before the incident's start. */
function readDetected(typed: string, incident: Incident | undefined, old: Ms | undefined, clock: Clock): Ms {
  const refuse = (why: string): Refusal =>
    new Refusal('bad-when', why, '/slo edit start=14:02 detected=14:10', [], 'detected')
  if (incident?.phases[0]?.kind !== 'timed') throw refuse('When did it start? I count the time to detect from then.')
  const at = readDetection(typed, { startsAt: startOf(incident) }, old, clock)
  if (at < startOf(incident) - DAY_MS) throw refuse('That would be detected more than a day before it starts.')
  if (at > clock.now.epochMilliseconds) throw refuse("That's in the future.")
  return at
}

/** How far a detection moves with its incident: by whole days, or with the start if the new times have left it outside. */
function detectionShift(detected: Ms, before: Incident, after: Incident): Ms {
  const startShift = startOf(after) - startOf(before)
  const dayShift = Math.round(startShift / DAY_MS) * DAY_MS
  const isDuring = (incident: Incident, at: Ms): boolean =>
    startOf(incident) <= at && at <= (extentOf(incident).endsAt ?? Infinity)
  const isTimed = [before, after].every(({ phases }) => phases[0]?.kind === 'timed')
  const hasNewEnd = extentOf(before).endsAt !== extentOf(after).endsAt
  const fallsOutside = hasNewEnd && !isDuring(after, detected + dayShift)
  if (isTimed && fallsOutside && isDuring(before, detected) && isDuring(after, detected + startShift))
    return startShift
  return Math.abs(detected + dayShift - startOf(after)) < DAY_MS / 2 ? dayShift : 0
}

/** Sets or drops the time of detection for `detected=`. Without that, the stored one goes along if the review's only incident moves. */
function detectionEdits(
  typed: string | undefined,
  [before, after]: readonly (Incident | undefined)[],
  seen: SeenReview,
  reader: Reader,
): Edit[] {
  const detections = seen.entries.filter(({ kind }) => kind === 'detected')
  const old = latestOf(detections)?.happenedAt ?? undefined
  if (typed === 'none') return fieldEdits('detected', null, seen, reader)
  if (typed)
    return fieldEdits('detected', { happenedAt: readDetected(typed, after, old, reader.clock) }, seen, reader)
  if (!before || !after || seen.incidents.length !== 1) return []
  const writable = detections.filter((entry) => mayWriteEntry(entry, reader, seen.incidents))
  return writable.flatMap((entry) => {
    const at = entry.happenedAt ?? 0
    const shift = detectionShift(at, before, after)
    return shift === 0 ? [] : changed('line', entry, { happenedAt: at + shift, reading: null })
  })
}

/** Where an incident goes for `move`, `service` and `target`. An excluded one counts again on another SLO. */
async function affectedAfter(args: EditArgs, incident: Incident, turn: Turn): Promise<Partial<Incident>> {
  if ((args.move ?? args.service ?? args.target) === undefined) return {}
  if (incident.isLogged && args.move === undefined) {
    throw new Refusal(
      'has-slo',
      `That's logged on ${serviceOf(incident, turn)}. Move it to another SLO instead.`,
      '/slo edit move=checkout',
    )
  }
  const affected = affectedBy({ ...args, name: args.move }, incident, turn)
  // Moving a logged incident changes two budgets, so this throws unless both SLOs may be changed here.
  if (incident.isLogged)
    for (const side of [incident, affected])
      writableSlo(sloOf(side, turn) ?? sloMeant(args.move, turn), turn.context.asker)
  if (affected.slo === incident.slo) return affected
  const isReportedHere = !incident.isLogged && incident.audience !== 'thread' && incident.toldIn === turn.viewer.place
  // A report from here may count more widely on its new SLO, but never shrinks to one thread.
  const { audience } = isReportedHere ? originOf(sloOf(affected, turn), turn) : incident
  return {
    ...affected,
    audience: audience === 'thread' ? incident.audience : audience,
    ...(incident.counts === 'excluded' && { counts: 'yes' }),
  }
}

/** Whether `planned=` or the words in `when` call it planned work. Undefined if neither says. */
function saysPlanned({ planned, when: times }: EditArgs, clock: Clock): boolean | undefined {
  if (planned !== undefined) return planned === 'yes'
  return times ? readChange(times.split(';')[0] ?? '', clock).planned : undefined
}

/** The fields that the options of /slo edit change on an incident: its phases, whether it's planned, its count, its note and its SLO. */
async function incidentValues(
  args: EditArgs,
  incident: Incident,
  call: Call,
  turn: Turn,
): Promise<Partial<Incident>> {
  const planned = saysPlanned(args, turn.clock)
  const mayLieAhead = planned ?? incident.counts === 'planned'
  const values = mayLieAhead ? args : keepingEnd(incident.phases, args, turn.clock)
  // With its times left open, the burn's impact would stand in for the corrected one.
  const isOnlyImpact = args.share !== undefined && timesIn(args) === '' && args.end === undefined
  const measured = isOnlyImpact ? await phasesAsMeasured(incident, turn) : undefined
  // Otherwise one that has gone quiet would be taken to last until now.
  const stored = timesIn(args) === '' ? incident.phases : withQuietEnded(incident, turn.now)
  const current = measured && hasBothTimes({ phases: measured }) ? measured : stored
  const phases = correctedPhases(current, values, call, turn.clock)
  return {
    ...(phases !== stored && { phases }),
    ...(planned && { counts: 'planned' }),
    ...(planned === false && incident.counts === 'planned' && { counts: 'yes' }),
    ...(args.failed !== undefined && { failed: args.failed ? Number(args.failed) : null, counted: null }),
    ...(args.note !== undefined && { note: args.note.toLowerCase() === 'none' ? '' : wholeNote(args.note) }),
    ...(await affectedAfter(args, incident, turn)),
  }
}

/**
 * The fields that the options ask to change, which saving then needs no Yes for. A button that was made for other figures may only fill
 * in what's unknown.
 */
function fieldsAskedFor(args: EditArgs, incident: Incident, clock: Clock): Named[] {
  if (isOutdated(args.incident, incident)) return ['unknown']
  const { when, start, end, length, share, phases, phase } = args
  const stretch = phase !== undefined && !namesPhase(phase) ? phase : undefined
  const replacesTimes = compact([when, length, phases, stretch]).length > 0
  // Moving the edge between two phases changes the impact of that time.
  const movesEdge = incident.phases.length > 1 && Boolean(start ?? end)
  return compact([
    (start || replacesTimes) && 'start',
    (end || replacesTimes) && 'end',
    // A start gives a length to an outage that only had a first report.
    start && 'unknown',
    (share || replacesTimes || movesEdge) && 'share',
    args.failed !== undefined && 'failed',
    saysPlanned(args, clock) && 'counts',
    (args.move ?? args.service ?? args.target) !== undefined && 'slo',
  ])
}

const OF_PART = ['incident', 'name', 'nth', 'phase', 'planned']

/** The phase of this number, or the stretch of these times. A stretch keeps the impacts that the incident has then. */
function partOf(phase: string, phases: readonly TimedPhase[], { clock }: Turn): readonly TimedPhase[] {
  if (namesPhase(phase)) return [phases[phaseIndex(phase, phases)] as TimedPhase]
  const stated = allTimed(readPhaseList(phase, undefined, clock, phases[0]?.start))
  const inside = stated.flatMap((each) => phasesBetween(phases, each.start, endOf(each)))
  return inside.length > 0 ? inside : stated
}

const cutOut = (phases: readonly TimedPhase[], part: TimedPhase): TimedPhase[] => [
  ...phasesBetween(phases, -Infinity, part.start),
  ...phasesBetween(phases, endOf(part), Infinity),
]

/**
 * Marks a part of an incident as planned or unplanned, as `phase=2 planned=yes` does. An incident is one or the other as a whole, so that
 * part becomes its own. Undefined unless the values give one part another state than the rest has.
 */
async function plannedPartEdits(values: EditArgs, incident: Incident, turn: Turn): Promise<Edit[] | undefined> {
  const { phase, planned } = values
  const counts = planned === 'yes' ? 'planned' : 'yes'
  const isOtherState = planned !== undefined && (counts === 'planned') !== (incident.counts === 'planned')
  if (!isOtherState || phase === undefined || phase === 'all') return undefined
  if (namesPhase(phase) && incident.phases.length === 1) return undefined
  const phases = allTimed(incident.phases)
  if (!phases.every(hasExactLength)) throw badWhen('Tell me when all of it started and ended first.')
  const part = partOf(phase, phases, turn)
  const remaining = part.reduce(cutOut, [...phases])
  // If the part is all of the incident, there's nothing to split off.
  if (remaining.length === 0) return undefined
  const hasOtherValues = Object.entries(values).some(
    ([name, value]) => value !== undefined && !OF_PART.includes(name),
  )
  if (hasOtherValues) throw badWhen("I've changed nothing. Mark that part first, and then change its other values.")
  checkTimes({ phases: part, counts }, turn.now)
  const splitOff = {
    ...incident,
    id: newId(),
    // Saving replaces the 0 with the next free number.
    number: 0,
    phases: part,
    failed: null,
    counted: null,
    counts,
  } as const
  return [...(await revise(incident, { phases: remaining }, turn)), added('incident', newIncident(splitOff, turn))]
}

async function incidentEdits(args: EditArgs, incident: Incident, call: Call, turn: Turn): Promise<Edit[]> {
  const ofPart = await plannedPartEdits(args, incident, turn)
  if (ofPart) return ofPart
  const values = { ...(await incidentValues(args, incident, call, turn)), ...givenFields(args) }
  return revise(incident, values, turn, fieldsAskedFor(args, incident, turn.clock))
}

/** The edits for the values of /slo edit. A form makes them too. `incident` is undefined if the values are only about the review. */
export async function planEdit(
  args: EditArgs,
  incident: Incident | undefined,
  seen: SeenReview,
  call: Call,
  turn: Turn,
): Promise<Edit[]> {
  const ofIncident = incident ? await incidentEdits(args, incident, call, turn) : []
  const others = seen.incidents.filter(({ id }) => id !== incident?.id)
  const title = args.title?.toLowerCase() === 'none' ? null : { text: args.title ?? '' }
  const [first] = seen.incidents
  const after = ofIncident[0]?.kind === 'incident' ? (ofIncident[0].after as Incident) : first
  return [
    ...ofIncident,
    ...others.map((other) => changed('incident', other, givenFields(args))),
    ...detectionEdits(args.detected, [incident ?? first, after], seen, turn),
    ...(args.title === undefined ? [] : fieldEdits('title', title, seen, turn)),
    ...(args.repeats ? fieldEdits('repeats', await readRepeat(args.repeats, seen, call, turn), seen, turn) : []),
    ...(args.zone ? [changed('review', seen.review, { zone: args.zone })] : []),
  ]
}

const fieldsAnswer = z.strictObject({
  type: z.literal('review-lines'),
  change: z.enum(['added', 'changed', 'dropped', 'undone', 'none']),
  lines: z.array(z.looseObject({ kind: z.string(), text: z.string() })),
})

export const edit = subcommand({
  about: "Correct an incident, logged or not, or set its review's title or zone",
  assistant: {
    kind: 'edit',
    usage: `N [start=] [end=] [detected=] [share=] ${FIELDS_USAGE} [planned=] [title=] [repeats=N] [move=SLO]`,
  },
  changes: true,
  options: OPTIONS,
  plumbing: {
    asks: optional(yesOrNo, "Whether the review's next open question follows"),
    unsure: optional(yesOrNo, 'Whether its words may be about something else'),
  },
  fields: ['incident', 'when', 'share', 'planned', 'note'],
  wording: { order: 'Change the incident' },
  example: '/slo edit last 57m',
  job: 'Record outages',
  verbs: ['edit'],
  unnamed: readEdit,
  isOption: isSpacedOption,
  answers: [fieldsAnswer],
  async overwrites(args, context): Promise<Overwrite | undefined> {
    const changesCost = OF_COST.some((name) => args[name] !== undefined)
    return changesCost ? overwriteFor('still change', args, context) : undefined
  },
  async run({ asks, unsure, ...args }, context, { asks: _, unsure: __, ...raw }): Promise<Reply> {
    const typed = Object.keys(raw).filter((name) => !['incident', 'name', 'nth'].includes(name))
    if (typed.length === 0) throw new Refusal('missing', 'What should I change?', '/slo edit last 57m')
    const call = sloCall('edit', raw)
    const turn = { ...(await openReader(context)), clock: await clockForTimes(timesIn(args), call, context) }
    const isOfReview = typed.every((name) => OF_REVIEW.includes(name))
    const reply = await untilSaved(turn, async (reader) => {
      const incident = isOfReview ? undefined : await findIncident(args, call, reader, { isChange: true })
      const seen = incident
        ? ((await loadReview(reader, incident.review)) as SeenReview)
        : await findReview(args, call, reader, { isChange: true })
      const pinned = incident ? withArguments(call, { incident: shownRefOf(incident), nth: undefined }) : call
      const edits = await planEdit(args, incident, seen, pinned, reader)
      if (unsure) await askIfLogged(edits, reader)
      return saveAndConfirm(edits, reader)
    })
    return asks ? withOpenFigure(reply, await openReader(context)) : reply
  },
})
