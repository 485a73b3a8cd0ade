// A line that is added by itself: when it happened, and what it's stored as.

import { type Call, withArguments } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { Refusal, unlessRefused } from '../../../declarations/refusal.ts'
import { mention } from '../../../format/mentions.ts'
import type { Ms } from '../../../store/schema.ts'
import { actionsIn, owner } from '../../../values/actions.ts'
import { dueDayIn } from '../../../values/due-day.ts'
import { LESSONS } from '../../../values/review/kinds.ts'
import type { LineToKeep } from '../../../values/review/labels.ts'
import { JUST_NOW, meansNow } from '../../../values/review/words.ts'
import { DAY_MS } from '../../../values/time.ts'
import { withIanaName, zoneFor } from '../../../values/time-zones.ts'
import { placeInTime, type TimedLine } from '../../../values/timeline/instants.ts'
import { AWAITS_TIME, withoutStamp } from '../../../values/timeline/layout.ts'
import { openQuestions } from '../../../values/timeline/questions.ts'
import { type Role, roleOf } from '../../../values/timeline/roles.ts'
import { stampsIn } from '../../../values/timeline/stamps.ts'
import { clockText } from '../../slo/incident-time.ts'
import type { Draft } from '../record/edits.ts'
import { distanceTo, isRunning, type Review } from '../record/review.ts'
import { eventsOf } from '../views/events.ts'

/** Reads a time of day on the day of the incident. Throws a Refusal if the text has none. */
export function timedLine(line: string, review: Review, askerZone: string): TimedLine & { readonly zone: string } {
  const [stamp] = stampsIn(line)
  // A sentence would break without a time in its middle.
  const [before, after] = [line.slice(0, stamp?.from), line.slice(stamp?.to)]
  const isInside = AWAITS_TIME.test(before) || [before, after].every((part) => /\p{L}/u.test(part))
  const { incidents, clock } = review
  const days = [
    ...incidents.flatMap(({ startsAt, endsAt }) => [startsAt, endsAt ?? startsAt]),
    ...eventsOf(review)
      .slice(0, 1)
      .map(({ at }) => at),
  ]
  const away = ({ at }: TimedLine): Ms => Math.min(DAY_MS, ...incidents.map((incident) => distanceTo(incident, at)))
  const inZone = (zone: string) => {
    if (!stamp) return []
    // "4:48" may be in the afternoon.
    const times = /^(?:[1-9]|1[01]):\d\d$/.test(stamp.time) ? [stamp.time, `${stamp.time}pm`] : [stamp.time]
    const readings = times.flatMap((time) =>
      (days.length > 0 ? days : [undefined]).flatMap((near) =>
        placeInTime(
          {
            entries: [
              { stamp: { ...stamp, time }, text: isInside ? line : withoutStamp(line, stamp), heading: undefined },
            ],
          },
          { now: clock.now, zone, near },
        ),
      ),
    )
    // An outage of several days has each time more than once, and is noticed early.
    const isEarly = roleOf(line) === 'detected'
    return readings
      .sort((a, b) => away(a) - away(b) || (isEarly ? a.at - b.at : 0))
      .slice(0, 1)
      .map((reading) => ({ ...reading, zone: withIanaName(zoneFor(stamp.zoneName, zone)) }))
  }
  const [usual] = inZone(clock.zone)
  if (!usual)
    throw new Refusal(
      'bad-when',
      'At what time was that? Say it like “timeline: 14:22 rollback started”.',
      '/slo note timeline: 14:22 rollback started',
      ['now'],
      'time',
    )
  // Nobody is paged an hour before or after the outage, so then the time is on another clock.
  const isOff = away(usual) > 20 * 60_000 && roleOf(usual.text) === 'detected'
  return (isOff && [askerZone, 'UTC'].flatMap(inZone).find((reading) => away(reading) === 0)) || usual
}

/**
 * Throws a Refusal that asks, if the time of one of these lines can be read in two ways. `timedLine` would take the likelier.
 * @param call is offered with each reading written out in its options
 */
export function checkTimesAreClear(lines: readonly (string | undefined)[], call: Call, review: Review): void {
  const { now, zone } = review.clock
  const near = review.incidents[0]?.startsAt ?? eventsOf(review)[0]?.at
  for (const stamp of lines.flatMap((line) => stampsIn(line ?? '')[0] ?? [])) {
    const entries = [{ stamp, text: '', heading: undefined }]
    const [open] = openQuestions({ entries, zoneName: undefined }, { now, zone, near })
    if (!open) continue
    const choices = open.readings
      .filter(({ secondPassFrom }) => secondPassFrom === undefined)
      .map(({ label, rewrite }) => {
        const options = Object.entries(call.raw).map(([name, value]) => [name, rewrite(value)])
        return { label, call: withArguments(call, Object.fromEntries(options)) }
      })
    throw new Refusal('bad-when', open.question, '/slo note timeline: 14:22 UTC rollback started').offering(choices)
  }
}

/** The instant of an option that says when a line happened. */
export const timeOfLine = (given: string, review: Review, askerZone: string): Ms =>
  meansNow(given) ? review.clock.now.epochMilliseconds : timedLine(given, review, askerZone).at

/** The time of its message, for a line that tells what is going on, has no time of its own, and comes during the incident or "just now". */
export function liveTimeOf({ kind, text }: LineToKeep, review: Review): Ms | undefined {
  const isLive = (isRunning(review) || JUST_NOW.test(text)) && kind !== 'action' && !LESSONS.includes(kind)
  return isLive && stampsIn(text).length === 0 ? review.clock.now.epochMilliseconds : undefined
}

/** A range keeps its end in its text. */
export const timelineDraft = ({ at, until, text }: TimedLine, zone: string, role: Role | null): Draft => ({
  kind: 'timeline',
  text: `${text}${until === undefined ? '' : ` (until ${clockText(until, zone)})`}`,
  happenedAt: at,
  zone,
  role,
})

/**
 * What a line is stored as. A list of actions becomes several, and a line of the timeline needs a time.
 * @param at when it happened, unless it begins with another time
 */
export function draftsOf(
  { kind, text, owner: named, due: day, done = 0 }: LineToKeep,
  review: Review,
  context: Context,
  at?: Ms | null,
  askerZone = review.clock.zone,
): Draft[] {
  const { person, forwarded } = context.asker
  if (kind === 'action')
    return actionsIn(text, person, review.clock, context.library.search.knows).map((action, nth) => ({
      kind,
      ...action,
      done,
      // The "I" of a forwarded message isn't who forwards it.
      ...(action.owner === mention(person) && forwarded?.includes(text) && { owner: null }),
      // The label's owner doesn't take over a further action that names its own.
      ...(named && !(nth > 0 && action.owner) && { owner: unlessRefused(() => owner.read(named, context)) || null }),
      ...(day && { due: dueDayIn(day, review.clock) ?? null }),
    }))
  if (kind !== 'timeline') return [{ kind, text, happenedAt: at ?? null }]
  const timed =
    at && stampsIn(text)[0]?.from !== 0 ? { at, text, zone: review.clock.zone } : timedLine(text, review, askerZone)
  if (timed.text === '')
    throw new Refusal('missing', 'What happened at that time?', '/slo note timeline: 14:22 rollback started')
  return [timelineDraft(timed, timed.zone, roleOf(timed.text))]
}
