// Parses an outage's slots (day, start, end, share and so on), which may arrive one at a time, and merges them into its facts.

import type { Raw } from '../../../../core/call.ts'
import { optional } from '../../../../core/option.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { quoted, type Refusal } from '../../../../core/refusal.ts'
import { freeText } from '../../../../incidents/options.ts'
import { impact } from '../../../../slos/options.ts'
import type { Ms } from '../../../../store/schema.ts'
import { readImpact } from '../../../../values/outage/options.ts'
import { badWhen } from '../../../../values/outage/report.ts'
import { meansNow } from '../../../../values/review/words.ts'
import { chatValuesIn, pastDayOf } from '../../../../values/scan/chat.ts'
import { dateOf, HOUR_MS, LONGEST_NIGHT, localOf } from '../../../../values/time.ts'
import type { Facts, Moment, PlacedSpell, Share, Slot, Spell } from '../record/facts.ts'
import { inHalfNear, isExact, placeMoment, placeNear, placeSpells, SLOTS } from '../record/facts.ts'

export const SLOT_OPTIONS = {
  day: optional(freeText, 'On which it began, or "yesterday afternoon"'),
  start: optional(freeText, 'One time'),
  end: optional(freeText, 'One time, or "running"'),
  length: optional(freeText, 'Such as 47m'),
  share: optional(impact, 'Share of users, such as 30%'),
  detected: optional(freeText, 'A time, or "8m in"'),
  relapse: optional(freeText, 'When it failed again, or "unknown". The end is then its own'),
  since: optional(freeText, 'When the share changed to this one'),
  derived: optional(freeText, 'The slots whose values only follow from what was said'),
  assumed: optional(freeText, 'The slots whose values are guesses, and only fill a gap'),
  rough: optional(freeText, 'The slots whose values are only rough'),
}

export type SlotTexts = Partial<Record<keyof typeof SLOT_OPTIONS, string | undefined>>

/** As a time, it empties the slot. */
export const UNKNOWN_TIME = 'unknown'
export const RUNNING = 'running'

const unreadable = (text: string, what: string): Refusal => badWhen(`I can't read ${quoted(text)} as ${what}.`)

const signOf = (relation: string | undefined): number => (relation === 'earlier' || relation === 'shorter' ? -1 : 1)

/** @param old the time that "10m earlier" counts from */
export function parseMoment(text: string, old: Ms | undefined, clock: Clock): Moment | undefined {
  if (text === UNKNOWN_TIME) return undefined
  const now = clock.now.epochMilliseconds
  if (meansNow(text)) return { at: now }
  if (text.endsWith('Z') && Date.parse(text)) return { at: Date.parse(text) }
  const values = chatValuesIn(text)
  const time = values.find((each) => each.kind === 'time')
  const day = values.find((each) => each.kind === 'day')
  if (time && values.length === (day ? 2 : 1))
    return {
      minutes: time.minutes,
      mayBePm: time.mayBePm,
      zone: time.zone,
      day: day && pastDayOf(day.day, clock)?.toString(),
    }
  const [length, other] = values
  if (length?.kind === 'length' && !other) {
    if (length.relation === 'ago') return { at: now - 1000 * length.seconds }
    if (length.relation === 'in') return { after: length.seconds }
    if (length.relation && old) return { at: old + 1000 * signOf(length.relation) * length.seconds }
  }
  throw unreadable(text, 'a time')
}

/** A time that is told on another clock than the first ones keeps that clock's zone. */
function momentAmong(facts: Facts, text: string, old: Ms | undefined, clock: Clock): Moment | undefined {
  const moment = parseMoment(text, old, clock)
  return moment && 'minutes' in moment && clock.zone !== facts.zone
    ? { ...moment, zone: moment.zone ?? clock.zone }
    : moment
}

/** After an outage at 02:10, "2:07" isn't in the afternoon. So a correction of a known time takes the half of the day that is nearer to it. */
function correctedStart(facts: Facts, text: string, clock: Clock): Moment | undefined {
  const [{ from }] = placeSpells(facts)
  const moment = momentAmong(facts, text, from, clock)
  const isKnown = from && facts.start && isExact(facts.start) && facts.origins?.start !== 'assumed'
  return isKnown && moment && 'minutes' in moment ? inHalfNear(from, moment, facts.zone) : moment
}

export const addDays = (at: Ms, days: number, zone: string): Ms => localOf(at, zone).add({ days }).epochMilliseconds

/** Times on the clock follow the day by themselves. Those that are already fixed move by as many days as the start. */
function withDay(facts: Facts, text: string, clock: Clock): Facts {
  const values = chatValuesIn(text)
  const named = values.find((each) => each.kind === 'day')
  const date = named && pastDayOf(named.day, clock)
  const part = values.find((each) => each.kind === 'part')?.part ?? named?.part
  if (named ? !date : !part) throw unreadable(text, 'a day in the past')
  const dated = {
    ...facts,
    day: date?.toString() ?? facts.day,
    part: part ?? facts.part,
    toldAt: date ? clock.now.epochMilliseconds : facts.toldAt,
  }
  const [{ from }] = placeSpells(facts)
  if (!date || from === undefined) return dated
  const isAfterMidnight = dated.part === 'night' && localOf(from, facts.zone).hour < 12
  const days = dateOf(from, facts.zone).until(date).days + Number(isAfterMidnight)
  const move = (moment: Moment | undefined): Moment | undefined => {
    if (moment && 'at' in moment) return { at: addDays(moment.at, days, facts.zone) }
    const isDated = facts.day && moment && 'minutes' in moment && moment.day
    return isDated ? { ...moment, day: `${Temporal.PlainDate.from(isDated).add({ days })}` } : moment
  }
  const moveSpell = ({ start, end, seconds }: Spell): Spell => ({ start: move(start), end: move(end), seconds })
  const moved = {
    ...dated,
    ...moveSpell(facts),
    detected: move(facts.detected),
    relapses: facts.relapses?.map(moveSpell),
    shifts: facts.shifts?.map((each) => ({ ...each, since: move(each.since) })),
  }
  // It only seemed to be running while it seemed to be today's.
  const isOver = days < 0 && facts.isRunning
  return isOver
    ? { ...moved, isRunning: false, ...(facts.origins?.start === 'assumed' && { start: undefined }) }
    : moved
}

/**
 * The facts with a start on the other side of midnight, if that's what a corrected start means. A new day usually moves everything, but
 * here the end and the detection stay where they are.
 */
function withOvernightStart(facts: Facts, { day, start, end, length }: SlotTexts, clock: Clock): Facts | undefined {
  const [{ from, to }] = placeSpells(facts)
  if (!start || end || length || !from || !to || facts.origins?.start === 'assumed') return undefined
  const moment = correctedStart(facts, start, clock)
  if (!moment || !('minutes' in moment)) return undefined
  const alone = { toldAt: clock.now.epochMilliseconds, zone: facts.zone }
  const at = day ? placeMoment(moment, withDay(alone, day, clock)) : placeNear(from, moment, facts.zone)
  const date = at && dateOf(at, facts.zone)
  if (!date || date.equals(dateOf(from, facts.zone)) || at >= to || to - at > LONGEST_NIGHT * HOUR_MS) return undefined
  const detected = facts.detected && placeMoment(facts.detected, facts)
  const times = {
    start: { at },
    end: { at: to },
    seconds: undefined,
    detected: detected ? { at: detected } : undefined,
  }
  return { ...facts, ...times, day: (day ?? facts.day) && `${date}`, part: undefined }
}

/** Sets the day and the start, which decide each other. */
function withDayAndStart(before: Facts, texts: SlotTexts, clock: Clock): Facts {
  const { day, start } = texts
  const overnight = withOvernightStart(before, texts, clock)
  if (overnight) return overnight
  const facts = day ? withDay(before, day, clock) : before
  if (!start) return facts
  return { ...facts, start: correctedStart(facts, start, clock), seconds: facts.end ? undefined : facts.seconds }
}

const spellsOf = (facts: Facts): readonly Spell[] => [facts, ...(facts.relapses ?? [])]

const withSpell = (facts: Facts, nth: number, set: Spell): Facts =>
  nth === 0
    ? { ...facts, ...set }
    : { ...facts, relapses: facts.relapses?.map((each, at) => (at === nth - 1 ? { ...each, ...set } : each)) }

/** The spell that a time ends, which is the last one to begin before it. */
function spellEndedBy(end: Moment | undefined, facts: Facts): number {
  const at = (end && placeMoment(end, facts)) ?? Number.POSITIVE_INFINITY
  const spells = placeSpells(facts)
  return Math.max(
    0,
    spells.findLastIndex(({ from }, nth) => (from ?? spells[nth - 1]?.to ?? at) < at),
  )
}

/** A relapse that is told again, or that gets the time that it lacked, isn't another one. */
function withRelapse(facts: Facts, start: Moment | undefined): [Facts, nth: number] {
  const at = start && placeMoment(start, facts)
  const known = placeSpells(facts).findIndex(
    ({ from, to }, nth) => nth > 0 && (!from || !to || (at !== undefined && from - 5 * 60_000 <= at && at < to)),
  )
  if (known > 0) return [start ? withSpell(facts, known, { start }) : facts, known]
  const relapses = [...(facts.relapses ?? []), { start }]
  return [{ ...facts, relapses, isRunning: false }, relapses.length]
}

function withEnd(facts: Facts, text: string, given: number | undefined, clock: Clock): Facts {
  const last = spellsOf(facts).length - 1
  if (text === RUNNING) {
    const { from } = placeSpells(facts)[last] as PlacedSpell
    const start = spellsOf(facts)[last]?.start ?? (from ? { at: from } : undefined)
    return { ...withSpell(facts, last, { start, end: undefined, seconds: undefined }), isRunning: true }
  }
  const end = momentAmong(facts, text, placeSpells(facts)[last]?.to, clock)
  const nth = given ?? spellEndedBy(end, facts)
  const { start, seconds } = spellsOf(facts)[nth] as Spell
  return {
    ...withSpell(facts, nth, { end, seconds: start ? undefined : seconds }),
    isRunning: nth < last && facts.isRunning,
  }
}

function withLength(facts: Facts, text: string, nth: number): Facts {
  const [value, other] = chatValuesIn(text)
  if (value?.kind !== 'length' || other) throw unreadable(text, 'a length')
  const { from, to } = placeSpells(facts)[nth] as PlacedSpell
  const spell = spellsOf(facts)[nth] as Spell
  const old = from && to ? (to - from) / 1000 : spell.seconds
  const seconds = value.relation ? (old ?? Number.NaN) + signOf(value.relation) * value.seconds : value.seconds
  if (!(seconds > 0)) throw badWhen('How long was it in all?')
  if (seconds === old) return facts
  // A guessed start gives way before a stated end does.
  const movesStart = nth === 0 && spell.end && (!spell.start || facts.origins?.start === 'assumed')
  const origins = { ...facts.origins, [movesStart ? 'start' : 'end']: undefined }
  return { ...withSpell(facts, nth, { seconds, [movesStart ? 'start' : 'end']: undefined }), origins, isRunning: false }
}

function withShift(facts: Facts, since: Moment | undefined, given: Share | undefined): Facts {
  const at = since && placeMoment(since, facts)
  const old = facts.shifts?.find((each) => !each.since || placeMoment(each.since, facts) === at)
  const share = given ?? old?.share
  if (!share) throw badWhen('What share of requests failed from then on?')
  return { ...facts, shifts: [...(facts.shifts ?? []).filter((each) => each !== old), { since, share }] }
}

/** Whether somebody has stated what a slot holds, so that only a correction may replace it. */
export function isStated(slot: Slot, facts: Facts): boolean {
  const { day, start, share, detected, origins = {} } = facts
  const { end, seconds } = spellsOf(facts).at(-1) as Spell
  const length = seconds ?? (end && !origins.end && start && !origins.start)
  const values: Partial<Record<Slot, unknown>> = { day, start, end, length, share, detected }
  return Boolean(values[slot]) && !origins[slot]
}

/** The values that count, without those that are weaker than what their slot has. */
function strongEnough(texts: SlotTexts, facts: Facts): SlotTexts {
  const spells = placeSpells(facts)
  const has: Partial<Record<Slot, unknown>> = {
    ...facts,
    start: spells[0].from,
    end: spells.at(-1)?.to,
    length: facts.seconds ?? facts.end,
  }
  const isWeak = (slot: Slot): boolean =>
    texts.assumed?.includes(slot)
      ? Boolean(has[slot]) && !(slot === 'share' && facts.origins?.share === 'derived')
      : texts.derived?.includes(slot) === true && isStated(slot, facts)
  return { ...texts, ...Object.fromEntries(SLOTS.filter(isWeak).map((slot) => [slot, undefined])) }
}

/** A doubt about a phase outlasts a new end or share of the outage itself. */
function settles(slot: Slot, doubt: Raw): boolean {
  const about = doubt.unplaced ?? ['relapse', 'since'].find((each) => each in doubt)
  const names = about ? [about] : Object.keys(doubt)
  // "It was longer" doesn't say at which end.
  if (slot === 'start' && doubt.unplaced === 'length') return true
  return (
    names.includes(slot) || (slot === 'end' && names.includes('length')) || (slot === 'length' && names.includes('end'))
  )
}

function withOrigins(facts: Facts, texts: SlotTexts): Facts {
  const isOfPhase = (slot: Slot): boolean => slot === 'share' && (texts.since ?? texts.relapse) !== undefined
  const given = SLOTS.filter((slot) => slot !== 'name' && texts[slot] !== undefined && !isOfPhase(slot))
  const originOf = (slot: Slot) => (['assumed', 'derived'] as const).find((each) => texts[each]?.includes(slot))
  const stated = given.filter((slot) => !originOf(slot))
  const rough = SLOTS.filter((slot) => (given.includes(slot) ? texts.rough : facts.rough)?.includes(slot))
  return {
    ...facts,
    rough: rough[0] && rough,
    origins: { ...facts.origins, ...Object.fromEntries(given.map((slot) => [slot, originOf(slot)])) },
    doubts: facts.doubts?.filter((doubt) => !stated.some((slot) => settles(slot, doubt))),
    last:
      stated.findLast((slot) => ![RUNNING, UNKNOWN_TIME].includes(texts[slot as keyof SlotTexts] ?? '')) ?? facts.last,
  }
}

/** An outage that began within the hour is running until somebody says otherwise. */
function withRunning(facts: Facts, now: Ms): Facts {
  const { from, to } = placeSpells(facts).at(-1) as PlacedSpell
  return from && !to && now - from < HOUR_MS ? { ...facts, isRunning: true } : facts
}

/** An end in the future puts an undated outage on the day before. But once it has been shown on today, such an end is a mistake. */
function withOverBy(before: Facts, after: Facts, now: Ms): Facts {
  const [{ from, to }] = placeSpells(before)
  const isPlaced = before.isRunning || (from && to)
  if (!isPlaced) return { ...after, overBy: now }
  const open = { ...before, overBy: undefined }
  return placeSpells(open)[0].from === from ? { ...after, overBy: undefined } : after
}

/** "It was down again" may be a review's first news. A relapse only counts after a first spell, so this one is that spell. */
function asFirstSpell(texts: SlotTexts, { start, end, seconds, relapses }: Facts): SlotTexts {
  const isFirstNews = (start ?? end ?? seconds ?? relapses?.[0] ?? texts.start) === undefined
  const hasTime = texts.relapse !== undefined && texts.relapse !== UNKNOWN_TIME
  return isFirstNews && hasTime ? { ...texts, start: texts.relapse, relapse: undefined } : texts
}

/** The facts with these slots set. Throws a Refusal for a text that can't be read. */
export function withSlots(before: Facts, given: SlotTexts, clock: Clock): Facts {
  const texts = strongEnough(asFirstSpell(given, before), before)
  const { start, end, length, detected, relapse, since = texts.share && relapse } = texts
  const now = clock.now.epochMilliseconds
  const moment = (text: string, old?: Ms): Moment | undefined => momentAmong(facts, text, old, clock)
  const hasTime = (before.start ?? before.end ?? before.seconds) !== undefined
  let facts: Facts = hasTime ? before : { ...before, toldAt: now, zone: clock.zone }
  let nth: number | undefined
  facts = withDayAndStart(facts, texts, clock)
  if (relapse) [facts, nth] = withRelapse(facts, moment(relapse))
  if (length) facts = withLength(facts, length, nth ?? spellsOf(facts).length - 1)
  if (end) facts = withEnd(facts, end, nth, clock)
  if (detected) facts = { ...facts, detected: moment(detected, facts.detected && placeMoment(facts.detected, facts)) }
  const share =
    texts.share === undefined ? undefined : { ...facts.share, percent: 100, ...readImpact(texts.share, clock) }
  if (since) facts = withShift(facts, moment(since), share)
  else if (share) facts = { ...facts, share }
  if (start ?? end ?? length) facts = withOverBy(before, facts, now)
  return withOrigins((start ?? relapse) && end !== UNKNOWN_TIME ? withRunning(facts, now) : facts, texts)
}
