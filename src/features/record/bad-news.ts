// Bad news is a report that an incident was worse than its figures. This tells it from good news, and keeps it in step with that incident.
// It's all pure.

import { isDeepStrictEqual } from 'node:util'
import { unlessRefused } from '../../lib/refusal.ts'
import type { BadNews, Figures, Incident, Phase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { countedAfter, countsAfter } from './coverage.ts'
import { inSequence, merged, withQuietEnded } from './phases.ts'
import { extentOf, fullSizeOf, isOpen, isRunning, liesWithin, NOTHING, type Sized, sizeOf, spellOf } from './size.ts'

type Outage = Figures & Sized

/**
 * Whether one outage spends at least as much as another at every moment. An unconfirmed one only counts up to its last sign once it has
 * gone quiet, so it has to cover the other that way too.
 */
const covers = (outer: Sized, inner: Sized, now: Ms): boolean =>
  liesWithin(fullSizeOf(inner, now), fullSizeOf(outer, now)) &&
  (outer.isLogged || liesWithin(inner.phases.map(spellOf), outer.phases.map(spellOf)))

/** Whether the new figures spend at least as much at every moment. */
export function isNoCheaper(before: Outage, after: Outage, now: Ms): boolean {
  if (before.counts !== 'yes') return true
  if (after.counts !== 'yes' || (isRunning(before, now) && !isRunning(after, now))) return false
  // A first count replaces the estimate, and may be lower than that. Other times move a count out of a window.
  if (before.failed !== null || after.failed !== null)
    return (after.failed ?? 0) >= (before.failed ?? Infinity) && isDeepStrictEqual(before.phases, after.phases)
  return covers(after, before, now)
}

/** Whether these figures tell of any trouble that the outage lacks. A first count may, since it replaces an estimate. */
export function isWorse(figures: Outage, outage: Outage, now: Ms): boolean {
  if (figures.counts !== 'yes') return false
  if (outage.counts !== 'yes') return countsAfter(outage, figures) === 'yes'
  return (figures.failed ?? 0) > (outage.failed ?? 0) || !covers(outage, figures, now)
}

/** Gives bad news that has no end its incident's end, if the incident went on beyond the news' last sign. */
function withEndOf(incident: Incident, phases: readonly Phase[], now: Ms): readonly Phase[] {
  const ofNews = phases.at(-1)
  const ofIncident = incident.phases.at(-1)
  if (ofNews?.kind !== 'timed' || ofIncident?.kind !== 'timed' || !isOpen(ofNews)) return phases
  const end = incident.isLogged && isOpen(ofIncident) ? now : ofIncident.end
  const sinceSign = { from: ofNews.end, to: end, share: NOTHING, isTimed: true }
  const goesOn = ofNews.end < end && end <= now && liesWithin([sinceSign], sizeOf(incident, now))
  return goesOn ? phases.with(-1, { ...ofNews, end, ending: ofIncident.ending }) : phases
}

/**
 * Brings bad news up to date with its incident: it takes over the incident's end, and its count of failed events unless its own is
 * higher.
 */
export function inStepWith(incident: Incident, news: BadNews, now: Ms): BadNews {
  const phases = withEndOf(incident, news.phases, now)
  if ((news.failed ?? 0) > (incident.failed ?? 0))
    return { ...news, phases, counted: countedAfter(incident, news, news.toldAt) }
  const figures = { ...news, phases, failed: incident.failed, counted: incident.counted }
  return { ...figures, counted: countedAfter(incident, figures, now) }
}

/**
 * Carries a correction of an incident's phase, from `old` to `next`, over to a phase of its bad news. Each value that only repeated the
 * old one follows, and the disputed ones stay.
 */
function withCorrection(phase: Phase, old: Phase, next: Phase, isLogged: boolean): Phase {
  const share = phase.share?.value === old.share?.value ? next.share : phase.share
  // Without times of day there's no start or end to follow by itself, so the times follow as a whole or not at all.
  if (phase.kind !== 'timed' || old.kind !== 'timed' || next.kind !== 'timed') {
    const repeatsTimes = isDeepStrictEqual({ ...phase, share }, { ...old, share })
    return { ...(repeatsTimes ? next : phase), share }
  }
  const repeatsStart = phase.start === old.start
  const repeatsEnd = phase.ending === old.ending && (phase.end === old.end || (isLogged && isOpen(old)))
  const isMoved = next.start !== old.start && next.end !== old.end
  // With one time of its own and one of a moved incident, it would have a length that nobody has reported.
  if (isMoved && !(repeatsStart && repeatsEnd)) return { ...phase, share }
  const { end, ending } = repeatsEnd ? next : phase
  return { ...(repeatsStart ? next : phase), end, ending, share }
}

/** The phases of bad news together with others of its incident. They stay as they are if one has no time of day. */
export const withPhases = (news: BadNews, others: readonly Phase[], now: Ms): readonly Phase[] =>
  unlessRefused(() => merged([...withQuietEnded(news, now), ...others])) ?? news.phases

/**
 * The phases of bad news after its incident was corrected. News repeats the figures that it doesn't dispute: if it says "all users", and
 * the incident then gets a later end, that end goes for the news too.
 */
export function correctedNews(news: BadNews, before: Incident, after: Incident, now: Ms): readonly Phase[] {
  if (before.phases.length !== after.phases.length) return withPhases(news, withQuietEnded(after, now), now)
  const phases = news.phases.map((phase, at) => {
    const old = before.phases[at]
    return old ? withCorrection(phase, old, after.phases[at] as Phase, before.isLogged) : phase
  })
  return unlessRefused(() => inSequence(phases)) ?? news.phases
}

/** The news as the unconfirmed outage that it is. It has its incident's id, number and SLO. */
export function asOutage(news: BadNews, incident: Incident): Incident {
  return { ...incident, ...news, ...extentOf(news), id: incident.id, place: incident.place, isLogged: false }
}
