// Words a review's facts: what has just changed, what a figure rests on, and the question for a missing slot.

import { percentText } from '../../../../assistant/talk/reading/phases.ts'
import type { Raw } from '../../../../core/call.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { compact } from '../../../../core/reply.ts'
import { countText } from '../../../../format/numbers.ts'
import { capitalized, listText } from '../../../../format/text.ts'
import { incidentToOutage, splitIntoPhases } from '../../../../imports/flat-incident.ts'
import { timeBeside } from '../../../../incidents/instants.ts'
import type { Ms } from '../../../../store/schema.ts'
import { todayOf, weekdayText } from '../../../../values/day.ts'
import { DAY_MS, dateOf, HOUR_MS } from '../../../../values/time.ts'
import { clockText } from '../../../../values/time-text.ts'
import { trafficText } from '../../../../values/traffic.ts'
import type { Incident } from '../../../store/slos.ts'
import { roughText } from '../../slo/assumptions.ts'
import { isFullOutage } from '../../slo/incident.ts'
import { isShareOpen } from '../../slo/phases.ts'
import { chatSizeOf } from '../../slo/seen.ts'
import { firstSeenAt, seenSizeText, seenText } from '../../slo/seen-text.ts'
import { sizeOutage } from '../../slo/size.ts'
import type { Facts, PlacedSpell, Slot } from '../record/facts.ts'
import { placeMoment, placeSpells } from '../record/facts.ts'
import { fromToText, minutesText } from '../record/time-text.ts'

const weekdayOf = (date: Temporal.PlainDate | string, clock: Clock): string =>
  weekdayText(Temporal.PlainDate.from(date), todayOf(clock))

function rangeText({ from, to }: PlacedSpell, isRunning: boolean, zone: string): string {
  if (from && to) return `${fromToText(from, to, zone)} (${minutesText(to - from)})`
  if (from) return `${isRunning ? 'ongoing since' : 'started at'} ${clockText(from, zone)}`
  return to ? `over at ${clockText(to, zone)}` : isRunning ? 'still down' : ''
}

/** Each slot's value in words. An empty slot has none. */
export function describeSlots(facts: Facts, clock: Clock) {
  const [{ from, to }] = placeSpells(facts)
  const time = (at: Ms | undefined): string | undefined => (at === undefined ? undefined : clockText(at, clock.zone))
  const day = from === undefined ? facts.day : dateOf(from, clock.zone)
  const length = from && to ? to - from : facts.seconds && 1000 * facts.seconds
  return {
    day: day && weekdayOf(day, clock),
    start: time(from),
    end: from && to && to - from > DAY_MS / 2 ? timeBeside(to, from, clock.zone) : time(to),
    length: length ? minutesText(length) : undefined,
    share: facts.share && percentText(facts.share.percent ?? 100),
    detected: time(facts.detected && placeMoment(facts.detected, facts)),
  }
}

/** The day of a later phase with a space after it. Empty if its time alone is clear beside the outage's start. */
function laterDayText(at: Ms, start: Ms | undefined, clock: Clock): string {
  if (!start || at - start < DAY_MS / 2) return ''
  const day = dateOf(at, clock.zone)
  return day.equals(dateOf(start, clock.zone)) ? '' : `${weekdayOf(day, clock)} `
}

function phaseTexts(facts: Facts, clock: Clock): string[] {
  const { zone } = clock
  const [first, ...later] = placeSpells(facts)
  const relapses = later.map(
    ({ from, to }) =>
      `down again${from ? ` ${laterDayText(from, first.from, clock)}${to ? fromToText(from, to, zone) : `at ${clockText(from, zone)}`}` : ''}`,
  )
  const shifts = (facts.shifts ?? []).map(({ since, share }) => {
    const at = since && placeMoment(since, facts)
    return `${percentText(share.percent ?? 100)} ${at ? `from ${clockText(at, zone)}` : 'later on'}`
  })
  return [...relapses, ...shifts]
}

/** Whether the outage is only on its day because that's the latest that fits. */
export const isDayAssumed = (facts: Facts): boolean =>
  !facts.day &&
  !facts.isRunning &&
  // What began within the hour before it was told is today's.
  facts.toldAt - (placeSpells(facts)[0].from ?? 0) > HOUR_MS &&
  compact([facts.start, facts.end]).every((moment) => !('at' in moment))

/** Such as "47 → 53 minutes". */
function lengthChange(old = '', next = ''): string {
  const areMinutes = [old, next].every((each) => each.split(' ')[1] === 'minutes' && each.endsWith('minutes'))
  return `${areMinutes ? old.split(' ')[0] : old} → ${next}`
}

const LABELS = { day: 'day', start: 'start', end: 'end', share: 'share', detected: 'detection' } as const

/** Such as "14:05 to 14:41 (36 minutes)" and "share 33% → 50%". None if nothing has changed. */
export function changeTexts(before: Facts, after: Facts, clock: Clock): string[] {
  const [old, next] = [describeSlots(before, clock), describeSlots(after, clock)]
  const isNew = (slot: keyof typeof next): boolean => !old[slot] && !!next[slot]
  const differs = (slot: keyof typeof next): boolean => !!old[slot] && !!next[slot] && old[slot] !== next[slot]
  const isRunning = !!after.isRunning && !after.relapses?.[0]
  const hasRange = isNew('start') || isNew('end') || (isRunning && !before.isRunning)
  const hasShare = after.origins?.share !== 'derived' && (isNew('share') || before.origins?.share === 'derived')
  const replaced = (Object.keys(LABELS) as (keyof typeof LABELS)[]).filter(
    (slot) => differs(slot) && !(slot === 'share' && hasShare),
  )
  const isGuess = (['start', 'end'] as const).find((slot) => isNew(slot) && after.origins?.[slot] === 'assumed')
  const knownPhases = phaseTexts(before, clock)
  const detail = (name: 'failed' | 'traffic' | 'severity', print: (value: string) => string, unit = '') => {
    const [was, is] = [before[name], after[name]].map((value) => (value ? print(value) : ''))
    return was !== is && `${was && `${was} → `}${is || 'unknown'}${unit}`
  }
  return compact([
    (isNew('day') || (!before.day && after.day && !differs('day'))) &&
      `${next.day}${isDayAssumed(after) ? ' (I assume)' : ''}`,
    ...replaced.map((slot) => `${LABELS[slot]} ${old[slot]} → ${next[slot]}`),
    hasRange && rangeText(placeSpells(after)[0], isRunning, clock.zone),
    isGuess && `assuming that's when it ${isGuess === 'end' ? 'ended' : 'began'}`,
    !hasRange && differs('length') && `${replaced[0] ? 'so' : 'length'} ${lengthChange(old.length, next.length)}`,
    !hasRange && isNew('length') && !hasShare && next.length,
    hasShare &&
      (next.length && !hasRange && !knownPhases[0]
        ? `${next.length} at ${next.share}`
        : `${next.share} of ${after.share?.of ?? 'requests'}`),
    isNew('detected') && `detected at ${next.detected}`,
    ...phaseTexts(after, clock).filter((each) => !knownPhases.includes(each)),
    detail('failed', (count) => countText(Number(count)), ' failed'),
    detail('traffic', trafficText),
    detail('severity', String),
  ])
}

/** A value that doesn't count, as a question and as the button that says yes. Undefined if it would change nothing. */
export function alternativeText(
  raw: Raw,
  before: Facts,
  after: Facts,
  clock: Clock,
): { readonly question: string; readonly label: string } | undefined {
  if (changeTexts(before, after, clock).length === 0) return undefined
  const { day, start, end, length, share, detected } = describeSlots(after, clock)
  const wasIt = (words: string) => ({ question: `Was it ${words}?`, label: capitalized(words) })
  const known = phaseTexts(before, clock)
  const phases = phaseTexts(after, clock).filter((each) => !known.includes(each))
  if (raw.end && after.isRunning && !before.isRunning)
    return { question: 'Is it still going on?', label: "It's still going on" }
  if (phases[0]) return wasIt(listText(phases))
  const onDay = raw.day ? ` on ${day}` : ''
  if (raw.start && raw.end) return wasIt(`from ${start} to ${end}${onDay}`)
  if (raw.start) return { question: `Did it start at ${start}${onDay}?`, label: `Started at ${start}${onDay}` }
  if (raw.end) return wasIt(`over at ${end}`)
  if (raw.length) return wasIt(`${length} in all`)
  if (raw.share) return wasIt(`${share} of ${after.share?.of ?? 'requests'}`)
  return wasIt(raw.detected ? `detected at ${detected}` : `on ${day}`)
}

/** All that is known, for a review whose facts make no incident yet. */
export function knownFactsText(facts: Facts, clock: Clock): string {
  const ranges = facts.read?.ranges
  // Its slots would give a model's guess as the start.
  if (ranges?.some(({ guessed }) => guessed))
    return seenText(sizeOutage(ranges, undefined, clock.now.epochMilliseconds).size, clock.zone).replace(/\.$/, '')
  return capitalized(changeTexts({ toldAt: facts.toldAt, zone: facts.zone }, facts, clock).join(', '))
}

export function slotQuestion(slot: Slot, facts: Facts): string {
  const questions: Partial<Record<Slot, string>> = {
    start: facts.end || facts.seconds || facts.isRunning ? 'When did it start?' : 'When did it start and end?',
    end: placeSpells(facts)[0].to
      ? 'When did the relapse end?'
      : facts.relapses?.[0]
        ? 'When did it first recover?'
        : 'When did it end?',
    relapse: 'When did it fail again?',
    since: 'When did the share change?',
    share: `What share of requests ${facts.isRunning ? 'is failing' : 'failed'}${facts.shifts?.[0] ? ' at first' : ''}?`,
    name: 'Which service was it?',
  }
  return questions[slot] ?? ''
}

const MOST_PHASES = 4

/** Such as "Mon 28 Dec, 14:05 to 14:41 at 50%". */
export function basisText(incident: Incident, clock: Clock, isAssumed = false): string {
  const { zone } = clock
  const size = chatSizeOf(incident, clock.now.epochMilliseconds)
  if (size) return `${weekdayOf(dateOf(firstSeenAt(size), zone), clock)}, ${seenSizeText(size)}`
  const phases = splitIntoPhases(incident).map((phase) => {
    const { startsAt, endsAt, clocked } = phase
    const time =
      endsAt === null
        ? `${clockText(startsAt, zone)} until now`
        : clocked
          ? fromToText(startsAt, endsAt, zone)
          : minutesText(endsAt - startsAt)
    const share = percentText(incidentToOutage(phase, clock).percent ?? 100)
    const when = laterDayText(startsAt, incident.startsAt, clock) + time
    return incident.failed ? when : `${when} at ${isShareOpen(incident) && isFullOutage(phase) ? 'up to ' : ''}${share}`
  })
  const shown = phases.length > MOST_PHASES ? [...phases.slice(0, 2), `${phases.length - 2} more phases`] : phases
  return `${weekdayOf(dateOf(incident.startsAt, zone), clock)}${isAssumed ? ' (assumed)' : ''}, ${roughText(incident)}${listText(shown)}`
}

/** Empty if the failures of the thread's earlier sum are the outage's own. */
export const failedBeforeText = ({ failed, failedBefore }: Facts): string =>
  failedBefore && failedBefore !== Number(failed)
    ? `That leaves out the ${countText(failedBefore)} that failed in your earlier sum.`
    : ''
