// Lists what a message says of an outage's slots: each value with a role, and each clause that means "now" or "everybody".

import { omitUndefined } from '../../declarations/question.ts'
import { unlessRefused } from '../../declarations/refusal.ts'
import { compact } from '../../declarations/reply.ts'
import type { Clock } from '../../declarations/values.ts'
import { isStated, parseMoment, RUNNING, UNKNOWN_TIME, withSlots } from '../../features/review/facts/slots.ts'
import type { ClockMoment, Facts, Share } from '../../features/review/record/facts.ts'
import { missingSlots, placeMoment, placeSpells, SLOTS } from '../../features/review/record/facts.ts'
import { MILESTONES } from '../../features/review/record/instants.ts'
import type { Ratio } from '../../math/rational.ts'
import { fromNumber, ONE, sub, toNumber } from '../../math/rational.ts'
import type { Ms } from '../../store/schema.ts'
import { timeOfDayText } from '../../values/clock-time.ts'
import { todayOf } from '../../values/day.ts'
import { saysAllFailed } from '../../values/outage/extent.ts'
import { printImpact } from '../../values/outage/print.ts'
import { vagueShares } from '../../values/outage/report.ts'
import { foreignWords } from '../../values/outage/vocabulary.ts'
import { chatValuesIn, pastDayOf } from '../../values/scan/chat.ts'
import type { ChatValue, DayPart } from '../../values/scan/chat-words.ts'
import { exact } from '../../values/scan/numbers.ts'
import { words } from '../../values/scan/words.ts'
import { HOUR_MS, localOf } from '../../values/time.ts'
import { zonesIn } from '../../values/timeline/stamps.ts'
import { blankOut } from '../../values/values.ts'
import { isOf } from '../tagger/kinds.ts'
import type { MessagePart } from '../tagger/parts.ts'
import { LIKELY, SURE } from '../tagger/parts.ts'
import type { RoledValue, Told, ValueRole } from '../tagger/roles.ts'
import { isClockValue, isWithin, roleInPart, rolesOf, VALUE_ROLES } from '../tagger/roles.ts'
import type { Tagged } from './tagged.ts'
import { isAsked } from './tagged.ts'

export interface Claim {
  readonly role: ValueRole
  /** As `slo facts` takes it. */
  readonly text: string
  readonly from: number
  readonly part?: MessagePart | undefined
  /** An unsure claim is only offered. */
  readonly standing?: 'derived' | 'assumed' | 'unsure' | undefined
}

/** The chances from which a value is written, and from which it's offered. */
const [WRITTEN, OFFERED] = [0.45, 0.22]
const MINUTE_MS = 60_000

export const instantOption = (at: Ms): string => new Date(Math.floor(at / MINUTE_MS) * MINUTE_MS).toISOString()

function toldOf(facts: Facts): Told {
  const spells = placeSpells(facts)
  const [start, end] = [spells[0].from, spells.at(-1)?.to].map((at) => {
    const local = at === undefined ? undefined : localOf(at, facts.zone)
    return local && 60 * local.hour + local.minute
  })
  return {
    filled: SLOTS.filter((slot) => isStated(slot, facts)),
    start,
    end,
    isRunning: facts.isRunning,
    last: facts.last,
  }
}

export function clockOption({ minutes, mayBePm, zone }: ClockMoment): string {
  const time = timeOfDayText(mayBePm && minutes < 60 ? minutes + 720 : minutes)
  const bare = time.startsWith('0') ? time.slice(1) : time
  const half = minutes >= 600 && minutes < 780 ? (minutes < 720 ? 'am' : 'pm') : ''
  return compact([mayBePm ? bare : time + half, zone]).join(' ')
}

export const lengthOption = (seconds: number): string =>
  seconds % 60 ? `${seconds} seconds` : `${seconds / 60} minutes`

export function shareOption(share: Ratio, text: string): string {
  const of = ['requests', 'users'].find((word) => words(text).includes(word))
  return printImpact(omitUndefined({ percent: exact(100 * toNumber(share)), of: of as Share['of'] })) ?? '100%'
}

/** The times that a relative one may count from. */
interface Anchors {
  readonly facts: Facts
  readonly now: Ms
  /** The time that was named last, in this message or else in the review. */
  readonly previous: Ms | undefined
  readonly isInMessage: boolean
}

/** The time that a slot has now. */
export function slotTime(role: string, facts: Facts): Ms | undefined {
  const spells = placeSpells(facts)
  if (role === 'detected') return facts.detected && placeMoment(facts.detected, facts)
  return role === 'start' ? spells[0].from : role === 'end' ? spells.at(-1)?.to : undefined
}

/** A time that is told as a length: "10 minutes ago", "5 minutes later", "it took 9 minutes to notice". */
function relativeTime(
  { value, role, part }: RoledValue,
  { facts, now, previous, isInMessage }: Anchors,
): string | undefined {
  if (value.kind !== 'length') return undefined
  const { seconds, relation } = value
  const length = 1000 * seconds * (relation === 'earlier' || relation === 'shorter' ? -1 : 1)
  if (relation === 'ago' || (!relation && role === 'start' && part?.detail === 'now'))
    return instantOption(now - length)
  const old = isInMessage ? undefined : slotTime(role, facts)
  if (old && relation && relation !== 'in' && (part?.detail === 'corr' || relation !== 'later'))
    return instantOption(old + length)
  const isFromStart =
    relation === 'in' || (role === 'detected' && !isInMessage && length > 0) || (!previous && relation === 'later')
  if (isFromStart && role !== 'start') return `${lengthOption(seconds)} in`
  return previous && (relation || role === 'end') ? instantOption(previous + length) : undefined
}

function optionFor(roled: RoledValue, anchors: Anchors, clock: Clock): string | undefined {
  const { value, role, part, sense } = roled
  switch (value.kind) {
    case 'day': {
      // "Last night" may be after midnight, and "tonight" at one in the morning began yesterday.
      const date = pastDayOf(value.day, clock)
      const isEarly =
        value.part === 'night' && date?.equals(todayOf(clock)) && localOf(anchors.now, clock.zone).hour < 17
      return (
        date &&
        compact([`${isEarly ? date.subtract({ days: 1 }) : date}`, value.part && PART_OPTIONS[value.part]]).join(' ')
      )
    }
    case 'part':
      return PART_OPTIONS[value.part]
    case 'share':
      return shareOption(sense === 'fine' ? sub(ONE, value.share) : value.share, part?.text ?? '')
    case 'time':
      return clockOption(value)
    case 'minute': {
      const old = slotTime(role, anchors.facts)
      const base = old
        ? old - 30 * MINUTE_MS
        : anchors.facts.isRunning
          ? anchors.now - 59 * MINUTE_MS
          : anchors.previous
      return base
        ? instantOption(base + ((value.minute - localOf(base, clock.zone).minute + 60) % 60) * MINUTE_MS)
        : undefined
    }
    case 'length':
      if (role !== 'length') return relativeTime(roled, anchors)
      return `${lengthOption(value.seconds)}${value.relation === 'longer' || value.relation === 'shorter' ? ` ${value.relation}` : ''}`
    default:
      return undefined
  }
}

const PART_OPTIONS: Readonly<Record<DayPart, string>> = {
  morning: 'in the morning',
  midday: 'at lunchtime',
  afternoon: 'in the afternoon',
  evening: 'in the evening',
  night: 'overnight',
}

const TIME_ROLES: readonly ValueRole[] = ['start', 'end', 'detected', 'relapse', 'since', 'step']
const HEDGES = ['about', 'around', 'roughly', 'maybe', 'like', 'at', 'ish', 'or', 'so', 'i', 'think', 'it', 'was']

/** A value with no other words answers the question for the first slot of its kind that's missing. */
function asAnswer(values: readonly RoledValue[], text: string, facts: Facts): readonly RoledValue[] {
  const [only, other] = values
  if (!only || other || !words(blankOut(text, [only.value])).every((word) => HEDGES.includes(word))) return values
  const missing = missingSlots(facts)
  const { value } = only
  const isTime = isClockValue(value) || (value.kind === 'length' && value.relation)
  const time =
    TIME_ROLES.find((each) => missing.some((slot) => slot === each)) ?? (facts.origins?.start === 'assumed' && 'start')
  const role = isTime
    ? time
    : value.kind === 'share'
      ? !isStated('share', facts) && 'share'
      : value.kind === 'length'
        ? time && 'length'
        : 'day'
  return role ? [{ ...only, role, chance: 1, sense: 'plain', part: undefined }] : values
}

/** "Make that 57" leaves out the unit of what it corrects. */
function bareNumber(part: MessagePart, facts: Facts): Pick<Claim, 'role' | 'text'> | undefined {
  const [value] = chatValuesIn(part.text)
  if (value?.kind !== 'number' || foreignWords(part.text.slice(value.to))[0]) return undefined
  const slot = part.detail === 'corr' && (facts.last === 'length' || facts.last === 'share') ? facts.last : part.kind
  if (slot === 'share' && value.value <= 100) return { role: 'share', text: `${value.value}%` }
  return slot === 'length' || slot === 'outage' ? { role: 'length', text: `${value.value} minutes` } : undefined
}

/** What a part says without a value. `has` tells whether it has one in a role. */
function impliedClaims(
  part: MessagePart,
  has: (...roles: ValueRole[]) => boolean,
  facts: Facts,
  now: Ms,
): Omit<Claim, 'from'>[] {
  const { kind, text, detail } = part
  const lastEnd = slotTime('end', facts)
  const isLive = facts.isRunning || (detail === 'now' && (!lastEnd || now - lastEnd < 4 * HOUR_MS))
  const time = isLive ? instantOption(now) : UNKNOWN_TIME
  const number = !has(...VALUE_ROLES) && bareNumber(part, facts)
  if (number) return [number]
  switch (kind) {
    case 'start':
      // "It's still down" after a recovery.
      return isLive && lastEnd && !has('start') ? [{ role: 'end', text: RUNNING }] : []
    case 'end':
      return facts.isRunning && !has(...TIME_ROLES) && part.chance >= 0.6
        ? [{ role: 'end', text: time, standing: 'derived' }]
        : []
    case 'detected':
      return detail === 'now' && !has(...TIME_ROLES)
        ? [{ role: 'detected', text: instantOption(now), standing: 'derived' }]
        : []
    case 'relapse':
      return has('relapse') || facts.isRunning ? [] : [{ role: 'relapse', text: time }]
    case 'share':
    case 'sharenow': {
      const isAll =
        !has('share', 'shift') && !chatValuesIn(text).some((each) => each.kind === 'number') && !vagueShares(text)[0]
      return isAll && meansEverybody(text) ? [{ role: kind === 'share' ? 'share' : 'shift', text: '100%' }] : []
    }
    default:
      return []
  }
}

const ALL =
  'all every everyone everybody everything nobody none nothing no zero total totally full fully complete completely whole entire entirely hard single'.split(
    ' ',
  )
const EXCEPT = ['only', 'except', 'some', 'almost', 'nearly', 'but', 'partial']

/** "Everybody" is a share as much as "a third" is, unless it's denied or has an exception. */
export function meansEverybody(text: string): boolean {
  const said = words(text.replaceAll("n't", ' not'))
  const at = said.findIndex((word) => ALL.includes(word))
  const isDenied = said.slice(Math.max(0, at - 2), at).includes('not') && said[at] !== 'single'
  return (at >= 0 || saysAllFailed([text])) && !isDenied && !said.some((word) => EXCEPT.includes(word))
}

/** A zone that stands apart, as in "the logs are in UTC", is that of all times. */
function withZone(values: readonly RoledValue[], text: string): readonly RoledValue[] {
  const [named, other] = values.some(({ value }) => value.kind === 'time') ? zonesIn(text) : []
  const zone = other ? undefined : named
  return values.map((each) => (zone && each.value.kind === 'time' ? { ...each, value: { zone, ...each.value } } : each))
}

/** "It's 35, not 40" corrects the slot that has 40, whatever its other words are. */
function byOldValue(text: string, parts: readonly MessagePart[], facts: Facts): RoledValue[] | undefined {
  const values = chatValuesIn(text)
  const old = values.find(({ from }) => words(text.slice(0, from)).at(-1) === 'not')
  const next = values.find((each) => each !== old)
  const part = next && parts.find((each) => isWithin(next, each))
  if (!old || !next || values[2] || text.includes('?') || (part && !isOf('fact', part))) return undefined
  const numberOf = (value: ChatValue): number | undefined =>
    value.kind === 'number' ? value.value : value.kind === 'share' ? 100 * toNumber(value.share) : undefined
  const percent = numberOf(next)
  const isShare = percent !== undefined && percent <= 100 && facts.share && numberOf(old) === facts.share.percent
  const slot = MILESTONES.find((each) => {
    const at = slotTime(each, facts)
    return at && old.kind === 'time' && next.kind === 'time' && placeMoment(old, facts) === at
  })
  const role = isShare ? 'share' : slot
  const value: ChatValue = isShare ? { ...next, kind: 'share', share: fromNumber(percent / 100) } : next
  return (
    role && [
      { value, part, role, chance: 1, sense: 'plain' },
      { value: old, part, role, chance: 1, sense: 'old' },
    ]
  )
}

/** The values of a message with their roles. Those of another service are an outage's, whatever the regression says. */
export function roledValues({ message: { text }, parts }: Tagged, facts: Facts): readonly RoledValue[] {
  const all = withZone(rolesOf(text, parts, toldOf(facts)), text).map((each, _, others) => {
    const { value, role } = each
    // "It began at 4:15 and went on for an hour" has no second start.
    if (role === 'start' && value.kind === 'length' && !value.relation && each.part?.detail !== 'now')
      return { ...each, role: 'length' as const }
    if (each.part?.kind !== 'second') return each
    const values = others.flatMap(({ part, value }) => (part === each.part ? value : []))
    return { ...each, role: roleInPart('outage', each.value, values), chance: each.part.chance }
  })
  return byOldValue(text, parts, facts) ?? asAnswer(all, text, facts)
}

/** In the order of the text. A claim with an empty text has a value that can't be placed. */
export function claimsOf(values: readonly RoledValue[], { message, parts, review }: Tagged, known: Facts): Claim[] {
  const { clock } = review
  const now = clock.now.epochMilliseconds
  const counted = values.filter(
    ({ chance, sense, part }) =>
      chance >= OFFERED &&
      sense !== 'old' &&
      sense !== 'none' &&
      !(part && (isOf('request', part) || part.kind === 'planned')),
  )
  const lastLine = review.lines.findLast(({ happenedAt }) => happenedAt !== null)?.happenedAt
  const previous =
    Math.max(lastLine ?? 0, slotTime(known.last ?? '', known) ?? slotTime('start', known) ?? 0) || undefined
  let anchors: Anchors = { facts: known, now, previous, isInMessage: false }
  const day = counted.find(({ role, chance }) => role === 'day' && chance >= WRITTEN)
  const dated =
    day && !known.day && unlessRefused(() => withSlots(known, { day: optionFor(day, anchors, clock) }, clock))
  const stated = counted.map((each): Claim => {
    const { role, part, value, chance } = each
    const text = optionFor(each, anchors, clock) ?? ''
    const moment = TIME_ROLES.includes(role) && text && unlessRefused(() => parseMoment(text, undefined, clock))
    if (moment) anchors = { ...anchors, previous: placeMoment(moment, dated || known), isInMessage: true }
    // "About 20%?" is a hesitant answer, but a whole question states nothing.
    const isUnsure = chance < WRITTEN || (part && isAsked(part, message.text) && part.chance < SURE)
    const standing = isUnsure ? 'unsure' : part?.kind === 'impact' && role === 'share' ? 'assumed' : undefined
    return { role, text, from: value.from, part, standing }
  })
  const implied = parts.flatMap((part) => {
    if (part.chance < LIKELY || !isOf('fact', part) || isAsked(part, message.text)) return []
    const has = (...roles: ValueRole[]): boolean =>
      stated.some((claim) => roles.includes(claim.role) && (claim.part === part || claim.role === part.kind))
    return impliedClaims(part, has, known, now).map((claim) => ({ ...claim, part, from: part.from }))
  })
  return [...stated, ...implied].sort((a, b) => a.from - b.from)
}
