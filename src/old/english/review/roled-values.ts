// Gives the values of a message their roles in a review. A bare answer and a named old value are surer than what the models say.

import { hasQuestionMark } from '../../../format/text.ts'
import { fromNumber, toNumber } from '../../../math/rational.ts'
import { CORRECTS } from '../../../sentences/cues.ts'
import { chatValuesIn } from '../../../values/scan/chat.ts'
import { type ChatValue, wordsAfter } from '../../../values/scan/chat-words.ts'
import { words } from '../../../values/scan/words.ts'
import { localOf } from '../../../values/time.ts'
import { cuesOf } from '../../../values/timeline/cues.ts'
import { zonesIn } from '../../../values/timeline/stamps.ts'
import { blankOut } from '../../../values/values.ts'
import {
  type Facts,
  isStated,
  MILESTONES,
  missingSlots,
  placeMoment,
  placeSpells,
  SLOTS,
} from '../../features/review/reading.ts'
import { isOf } from '../tagger/kinds.ts'
import type { MessagePart } from '../tagger/parts.ts'
import { SURE } from '../tagger/parts.ts'
import type { RoledValue, Told, ValueRole } from '../tagger/roles.ts'
import { isClockValue, isWithin, roleInPart, rolesOf, withLikelierSide } from '../tagger/roles.ts'
import { ENDED } from '../topic/subject.ts'
import { slotTime } from './slot-options.ts'
import type { Tagged } from './tagged.ts'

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

export const TIME_ROLES: readonly ValueRole[] = ['start', 'end', 'detected', 'relapse', 'since', 'step']
const HEDGES = ['about', 'around', 'roughly', 'maybe', 'like', 'at', 'ish', 'or', 'so', 'i', 'think', 'it', 'was']

export const looksLikeTarget = (value: ChatValue): boolean =>
  value.kind === 'share' && toNumber(value.share) > 0.99 && toNumber(value.share) < 1

export const isBareValue = ([only, other]: readonly RoledValue[], text: string): boolean =>
  !!only && !other && words(blankOut(text, [only.value])).every((word) => HEDGES.includes(word))

/** A value with no other words answers the question for the first slot of its kind that's missing. */
function asAnswer(values: readonly RoledValue[], text: string, facts: Facts): readonly RoledValue[] {
  const [only] = values
  if (!only || !isBareValue(values, text)) return values
  const missing = missingSlots(facts)
  const { value } = only
  if (looksLikeTarget(value)) return []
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
  return role ? [{ ...only, role, chance: 1, sense: 'plain', part: role === 'day' ? only.part : undefined }] : values
}

/** Whether a time is on the writer's own clock: "10:15 our time", "10:15 local". */
function isOnOwnClock({ value }: RoledValue, text: string): boolean {
  const [first, second] = wordsAfter(text, value.to)
  return first === 'local' || (second === 'time' && (first === 'our' || first === 'my'))
}

/** A zone that stands apart, as in "the logs are in UTC", is that of all times, unless the writer has converted them already. */
function withZone(values: readonly RoledValue[], text: string, ownZone: string | undefined): readonly RoledValue[] {
  const [named, other] = values.some(({ value }) => value.kind === 'time') ? zonesIn(text) : []
  const zone = values.some((each) => isOnOwnClock(each, text)) ? ownZone : other ? undefined : named
  return values.map((each) => (zone && each.value.kind === 'time' ? { ...each, value: { zone, ...each.value } } : each))
}

/** "It's 35, not 40" corrects the slot that has 40, whatever its other words are. */
function byOldValue(text: string, parts: readonly MessagePart[], facts: Facts): RoledValue[] | undefined {
  const values = chatValuesIn(text)
  const old = values.find(({ from }) => words(text.slice(0, from)).at(-1) === 'not')
  const next = values.find((each) => each !== old)
  const part = next && parts.find((each) => isWithin(next, each))
  if (
    !old ||
    !next ||
    values[2] ||
    hasQuestionMark(text) ||
    (part && (!isOf('fact', part) || (part.kind === 'event' && part.chance >= SURE)))
  )
    return undefined
  const numberOf = (value: ChatValue): number | undefined =>
    value.kind === 'number' ? value.value : value.kind === 'share' ? 100 * toNumber(value.share) : undefined
  const percent = numberOf(next)
  const isShare = percent !== undefined && percent <= 100 && facts.share && numberOf(old) === facts.share.percent
  const slot = MILESTONES.find((each) => {
    const at = slotTime(each, facts)
    return at && old.kind === 'time' && next.kind === 'time' && placeMoment(old, facts) === at
  })
  const [{ from = 0, to = 0 }] = placeSpells(facts)
  const isLength = next.kind === 'length' && numberOf(old) === (facts.seconds ?? (to - from) / 1000) / 60
  const role = isShare ? 'share' : isLength ? 'length' : slot
  const value: ChatValue = isShare ? { ...next, kind: 'share', share: fromNumber(percent / 100) } : next
  return (
    role && [
      { value, part, role, chance: 1, sense: 'plain' },
      { value: old, part, role, chance: 1, sense: 'old' },
    ]
  )
}

/** "No, 10:15" corrects the nearest time, if the facts don't say which one was set last. */
function byNearestTime([only, other]: readonly RoledValue[], text: string, facts: Facts): RoledValue[] | undefined {
  if (facts.last || other || only?.value.kind !== 'time' || only.part?.detail !== 'corr') return undefined
  if (words(blankOut(text, [only.value]).replace(CORRECTS, '')).length > 0) return undefined
  const at = placeMoment(only.value, facts) ?? 0
  const distance = (slot: string): number => Math.abs((slotTime(slot, facts) ?? 0) - at)
  const [role] = MILESTONES.filter((slot) => slotTime(slot, facts)).sort((a, b) => distance(a) - distance(b))
  return role && [{ ...only, role }]
}

/** In "60% for the first ten minutes, then 10% until 14:30", the length says when the second share began. */
function withFirstPhase(values: readonly RoledValue[], text: string): readonly RoledValue[] {
  const length = values.find(
    ({ value }) => value.kind === 'length' && words(text.slice(0, value.from)).at(-1) === 'first',
  )
  const [first, second, third] = values.filter(({ value, sense }) => value.kind === 'share' && sense === 'plain')
  if (length?.value.kind !== 'length' || !first?.part || !isOf('fact', first.part) || !second || third) return values
  if (first.value.from > length.value.from || second.value.from < length.value.from) return values
  const time = values.find(({ role, value }) => role === 'since' && value.kind === 'time')
  const isEnd = time && ['until', 'till', 'til', 'to'].includes(words(text.slice(0, time.value.from)).at(-1) ?? '')
  // The second share has a time of its own.
  if (time && !isEnd) return values.filter((each) => each !== length)
  const since: RoledValue = {
    ...length,
    part: undefined,
    value: { ...length.value, relation: 'in' },
    role: 'since',
    chance: 1,
    sense: 'plain',
  }
  return values.map((each) => {
    if (each === length) return since
    if (each === first || each === second) return { ...each, role: each === first ? 'share' : 'shift', chance: 1 }
    return each === time ? { ...each, role: 'end', chance: 1 } : each
  })
}

const RUNS_OVER = ['overran', 'overrun', 'overshot', 'extended']

/** "It overran by 50 minutes" adds to the length. The tagger's weights only know it as a plain length, so it's changed afterwards. */
function withOverrun(values: readonly RoledValue[], text: string): readonly RoledValue[] {
  return values.map((each) => {
    const { value } = each
    const [verb = '', by] = words(text.slice(0, value.from)).slice(-2)
    const isOverrun = value.kind === 'length' && by === 'by' && RUNS_OVER.includes(verb)
    return isOverrun ? { ...each, value: { ...value, relation: 'longer' }, role: 'length' } : each
  })
}

/** In "it failed again for another ten minutes", the length is the relapse's own. It moves no time, and adds to no other length. */
function withRelapseLength(values: readonly RoledValue[], text: string): readonly RoledValue[] {
  return values.flatMap((each, nth): RoledValue | [] => {
    const { value, part, role } = each
    const isOfRelapse = [role, part?.kind, values[nth - 1]?.role].includes('relapse') && part?.detail !== 'corr'
    if (value.kind !== 'length' || !isOfRelapse || (part && !isOf('fact', part))) return each
    const { relation, ...length } = value
    const isLasting = relation === 'longer' && !words(text.slice(0, value.from)).slice(-3).includes('after')
    if (!isLasting || !['relapse', 'length', 'end'].includes(role)) return each
    // "Another ten minutes to notice" is only a part of it, so its end has to be asked for.
    return words(text.slice(value.to))[0] === 'to' ? [] : { ...each, value: length, role: 'length', chance: 1 }
  })
}

/** The only day beside a relapse's time is its day. Once the outage has a day, the regression expects no other. */
function withRelapseDay(values: readonly RoledValue[]): readonly RoledValue[] {
  const part = values.find(({ role, value }) => role === 'relapse' && isClockValue(value))?.part
  const [day, other] = values.filter((each) => part && each.part === part && each.value.kind === 'day')
  return values.map((each) => (each === day && !other ? { ...day, role: 'day', chance: 1, sense: 'plain' } : each))
}

/** Whether the noticing comes after "before", unlike in "the alert fired 5 minutes before the outage". */
const isUntilNoticed = (value: ChatValue, part: MessagePart | undefined, text: string): boolean =>
  part?.detail !== 'corr' &&
  words(text.slice(value.from, part?.to)).slice(0, -2).includes('before') &&
  !cuesOf(text.slice(part?.from, value.from)).noticed

/** The values of a message with their roles. Those of another service are an outage's, whatever the regression says. */
export function roledValues({ message: { text }, parts, ownZone }: Tagged, facts: Facts): readonly RoledValue[] {
  const roled = rolesOf(text, parts, toldOf(facts)).map(withLikelierSide)
  const all = withZone(roled, text, ownZone).map((each, nth, others) => {
    const { value, role } = each
    // "It began at 4:15 and went on for an hour" has no second start.
    if (role === 'start' && value.kind === 'length' && !value.relation && each.part?.detail !== 'now')
      return { ...each, role: 'length' as const }
    if (role === 'relapse' && each.part?.kind === 'event' && !each.part.ranked[1])
      return { ...each, role: 'step' as const }
    // "Twenty minutes before anybody spotted it" counts from the start.
    if (
      role === 'detected' &&
      value.kind === 'length' &&
      value.relation === 'earlier' &&
      isUntilNoticed(value, each.part, text)
    )
      return { ...each, value: { ...value, relation: 'in' as const } }
    // Nothing can fail again that hasn't failed yet.
    const isFirst =
      !(facts.start ?? facts.end ?? facts.seconds) && others.slice(0, nth).every((other) => other.role === 'day')
    if (role === 'relapse' && isFirst && !words(text).includes('again')) return { ...each, role: 'start' as const }
    // An outage's first time isn't its start in "a 30 minute outage that ended at 17:00".
    const isEnd =
      role === 'start' &&
      each.part?.kind === 'outage' &&
      nth > 0 &&
      nth === others.length - 1 &&
      ENDED.test(words(text.slice(0, value.from)).slice(-2).join(' '))
    if (isEnd) return { ...each, role: 'end' as const }
    if (each.part?.kind !== 'second') return each
    const values = others.flatMap(({ part, value }) => (part === each.part ? value : []))
    return { ...each, role: roleInPart('outage', each.value, values), chance: each.part.chance }
  })
  return (
    byOldValue(text, parts, facts) ??
    byNearestTime(all, text, facts) ??
    asAnswer(withFirstPhase(withRelapseLength(withOverrun(withRelapseDay(all), text), text), text), text, facts)
  )
}
