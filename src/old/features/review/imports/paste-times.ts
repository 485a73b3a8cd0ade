// Reads the times of a paste, finds the review that they belong to, and decides which of its outages count. It changes nothing.

import { sloCall } from '../../../../core/call.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { zoneLabel } from '../../../../format/zone.ts'
import { NOTE_EXAMPLE } from '../../../../incidents/options.ts'
import { clockForTimes } from '../../../../slos/ask-zone.ts'
import { mayLog } from '../../../../slos/choose.ts'
import type { Ms } from '../../../../store/schema.ts'
import type { Postmortem } from '../../../../values/postmortem/postmortem.ts'
import { findName } from '../../../../values/slo-names.ts'
import { sloNamesIn } from '../../../../values/slo-names-in.ts'
import { DAY_MS } from '../../../../values/time.ts'
import { zoneNamed } from '../../../../values/time-zones.ts'
import { cuesOf } from '../../../../values/timeline/cues.ts'
import type { Layout } from '../../../../values/timeline/layout.ts'
import { printPicks } from '../../../../values/timeline/picked.ts'
import { openQuestions } from '../../../../values/timeline/questions.ts'
import type { Stretch } from '../../../../values/timeline/roles.ts'
import { readTimeline, type Timeline, zoneNameOf } from '../../../../values/timeline/timeline.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Incident } from '../../../store/slos.ts'
import { loadSlos, sloMeant } from '../../slo/command-context.ts'
import { distanceTo } from '../../slo/incidents/detection.ts'
import { isUnlogged } from '../../slo/ledger.ts'
import { onToldDay } from '../facts/told-outage.ts'
import { findReview, type Which } from '../record/find.ts'
import { loadReview, loadUnplannedIncidents } from '../record/load.ts'
import { hasSeveralServices, NO_SUBJECT, type Review } from '../record/review.ts'
import { withSecondOpinion } from '../timeline/edge-lines.ts'
import { timelineEvents } from '../timeline/events.ts'
import { checkPaste } from './paste-check.ts'
import { carriedPostmortem, checkDay, checkOwnIncident, timeOfWriting } from './postmortem-checks.ts'

export interface Extras {
  readonly postmortem?: Postmortem
  readonly secondPassFrom?: Ms | undefined
  /** The service and the lead that a language model found in the paste. They only fill what the review lacks. */
  readonly service?: string | undefined
  readonly lead?: string | undefined
  /** Set if an earlier call of the same message has given the outage, so the reply needn't state it again. */
  readonly stated?: string | undefined
}

export interface Paste extends Extras {
  readonly layout: Layout
  readonly pasted: string
  readonly which: Which
}

export const overlaps = ({ startsAt, endsAt }: Incident, { from, to }: Stretch): boolean =>
  startsAt <= to && from <= (endsAt ?? to)

/**
 * Whether a timeline goes on from the review's outages: it repeats one's start, or opens with a line such as "down again".
 * Without that or a time zone, its times may be those of a known outage on somebody else's clock.
 */
function continuesReview({ lines, stretches }: Timeline, review: Review): boolean {
  const repeatsStart = stretches.some(({ from }) => review.incidents.some(({ startsAt }) => startsAt === from))
  const opening = lines.find(({ role }) => role === 'start')
  return !hasSeveralServices(review) && (repeatsStart || (opening !== undefined && cuesOf(opening.text).comesBack))
}

/**
 * Finds the review that a pasted timeline belongs to. That's the thread's review if the timeline is within a day of its
 * incidents, else the review of a logged incident at the same time, else a new review.
 */
async function reviewFor(timeline: Timeline, current: Review, pasted: string, context: Context): Promise<Review> {
  const { lines, stretches } = timeline
  if (
    current.incidents.some(
      (incident) =>
        (isUnlogged(incident) && !incident.clocked) || lines.some(({ at }) => distanceTo(incident, at) < DAY_MS),
    )
  )
    return current
  const slos = await loadSlos(context)
  const named = [
    ...new Set(sloNamesIn(pasted, slos).flatMap(({ from, to }) => findName(pasted.slice(from, to), slos) ?? [])),
  ]
  const slo = named.length === 1 ? named[0] : current.slo
  const [from = 0, to = 0] = [stretches[0]?.from ?? lines[0]?.at, stretches.at(-1)?.to ?? lines.at(-1)?.at]
  const found = slo && mayLog(slo, context.asker) ? await loadUnplannedIncidents([slo], from, to, context) : []
  const incidents = found
    .filter(({ incident }) => incident.clocked)
    .map(({ incident }) => incident.number)
    .slice(0, 10)
  // Reuse the key if the thread has no outage yet, so that the lines kept so far stay in the review.
  const review =
    current.incidents.length === 0 && context.asker.conversation
      ? current.key.review
      : `${current.key.review.slice(0, 10)}${from.toString(36)}`
  return loadReview({ ...current.subject, slo: slo?.name, incidents, told: [], review }, context)
}

/** Reads a paste's timeline. Throws a Refusal if the zone, the day or one of the times is in doubt. */
async function readTimes(
  { layout, pasted, which, postmortem, secondPassFrom, ...names }: Paste,
  current: Review,
  context: Context,
): Promise<Timeline> {
  const { subject = NO_SUBJECT } = context.thread
  const hasZone = zoneNameOf(layout) !== undefined
  // Times that may be logged are never read in a zone that's only assumed.
  if (!hasZone && !postmortem && current.clock.isAssumed && (await loadSlos(context)).length > 0)
    await clockForTimes(
      layout.entries[0]?.stamp.time,
      sloCall('note', { ...which, text: pasted, kind: 'timeline' }),
      context,
    )
  const { now, zone } = current.clock
  const [known] = current.incidents.filter(
    ({ number, clocked }) => number > 0 || clocked || subject.told.some(({ day }) => day),
  )
  const written = postmortem ? timeOfWriting({ postmortem, layout, which }, current) : now
  const setting = {
    now: written,
    zone,
    near: known?.startsAt ?? onToldDay(layout.entries[0]?.stamp.time ?? '', current) ?? timelineEvents(current)[0]?.at,
    secondPassFrom,
  }
  const [open] = openQuestions(layout, setting)
  if (open)
    throw new Refusal('bad-when', open.question, NOTE_EXAMPLE).offering(
      open.readings.map(({ label, rewrite, secondPassFrom: from }) => ({
        label,
        call: sloCall('paste', {
          ...which,
          ...names,
          text: rewrite(pasted),
          lines: layout.picks && printPicks(layout.picks),
          ...(postmortem && carriedPostmortem({ postmortem, layout, which }, rewrite(postmortem.timeline))),
          later: from?.toString(),
        }),
      })),
    )
  const read = readTimeline(layout, setting)
  if (!read) throw new Refusal('bad-when', "I can't read the times or the date of that timeline.", NOTE_EXAMPLE)
  if (read.stretches.some(({ to }) => to > now.epochMilliseconds + 600_000))
    throw new Refusal(
      'bad-when',
      `In ${zoneLabel(read.zone)}, that timeline ends in the future. Paste it again with its date and its time zone on top.`,
      NOTE_EXAMPLE,
    )
  return read
}

/**
 * Decides which review a paste belongs to and which of its outages count. Throws a Refusal with a question if something
 * has to be settled before any line is kept.
 */
export async function planPaste(paste: Paste, context: Context) {
  const { layout, pasted, which, postmortem } = paste
  const { subject = NO_SUBJECT } = context.thread
  const current = await (which.incident === undefined
    ? loadReview(
        which.name === undefined ? subject : { ...NO_SUBJECT, slo: (await sloMeant(which.name, context)).name },
        context,
      )
    : findReview(which, context, sloCall('note')))
  const read = await readTimes(paste, current, context)
  const hasZone = zoneNameOf(layout) !== undefined
  const isPlaced = which.incident !== undefined || (paste.stated && context.asker.conversation)
  const before = isPlaced ? current : await reviewFor(read, current, pasted, context)

  // The review's existing times stay. A stretch of downtime only counts as a further outage if it overlaps none of
  // them.
  const fixed = before.incidents.filter(({ number, clocked }) => number > 0 || clocked)
  const second = layout.isProse || layout.picks ? read : withSecondOpinion(read)
  const timeline = fixed[0] ? { ...read, lines: second.lines } : second
  const tellsOutage = timeline.guessed.length === 0 && timeline.lines.some(({ role }) => role === 'start')
  const mayAddOutage = !paste.stated && tellsOutage && (hasZone || continuesReview(timeline, before))
  const isApart = (stretch: Stretch): boolean =>
    fixed.every((incident) => mayAddOutage && incident.clocked && !overlaps(incident, stretch))
  const apart = timeline.stretches.filter(isApart)
  const story = pasted.replace(layout.request, '')
  const slos = await loadSlos(context)
  const otherSlos = before.slo ? slos.filter(({ key }) => key !== before.slo?.key) : []
  const countsEvents = Boolean((before.slo ?? (slos[1] ? undefined : slos[0]))?.traffic)
  const checked =
    apart.length > 0
      ? checkPaste({ ...timeline, others: otherSlos, countsEvents }, layout, story, postmortem, current.clock)
      : undefined
  const isOffered = checked?.mustAsk === true
  if (postmortem && (apart.length > 0 || before !== current)) {
    checkDay({ postmortem, layout, which }, timeline, current.clock)
    if (before !== current) checkOwnIncident(postmortem, before)
  }
  const further = isOffered ? [] : apart
  const edges = [
    ...further.flatMap(({ from, to }) => [from, to]),
    ...fixed.flatMap(({ startsAt, endsAt }) => [startsAt, endsAt]),
  ]
  const doubt = fixed.length === 0 && timeline.doubt
  // Direct messages go on for weeks and about anything, so they stay on the person's own clock.
  const isOnItsClock = hasZone && !context.asker.direct && zoneNamed(timeline.zone) !== undefined
  return {
    current,
    before,
    timeline,
    story,
    fixed,
    apart,
    further,
    edges,
    checked,
    doubt,
    hasZone,
    tellsOutage,
    isOnItsClock,
    isAsked: Boolean(doubt) || isOffered,
  }
}

/**
 * What to do with a paste. `fixed` are the review's existing outages, `apart` are the paste's stretches of downtime
 * that are separate from those, and `further` are the ones in `apart` that count without a question.
 */
export type Plan = Awaited<ReturnType<typeof planPaste>>
