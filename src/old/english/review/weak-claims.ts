// What a message only suggests of an outage: "it's down" means everybody and now, and the time of a fix is a guess at the end.

import { unlessRefused } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import { todayOf } from '../../../values/day.ts'
import { saysAllFailed, withoutNames } from '../../../values/outage/extent.ts'
import { saysFullyDown } from '../../../values/outage/share.ts'
import { HOUR_MS } from '../../../values/time.ts'
import { cuesOf, END } from '../../../values/timeline/cues.ts'
import { type Facts, parseMoment, placeMoment, RUNNING } from '../../features/review/reading.ts'
import type { PartKind } from '../tagger/kinds.ts'
import { LIKELY, type MessagePart } from '../tagger/parts.ts'
import type { ValueRole } from '../tagger/roles.ts'
import { isLive, tellsOfOutage } from './begin.ts'
import { type Claim, meansEverybody, onlyNamesOutage } from './claims.ts'
import { instantOption, slotTime } from './slot-options.ts'
import type { Tagged } from './tagged.ts'

const REPORTS: readonly PartKind[] = ['open', 'start', 'outage', 'second']

const lacks = (role: ValueRole, claims: readonly Claim[]): boolean =>
  !claims.some((each) => each.role === role && !each.standing)

function wholeShare(
  claims: readonly Claim[],
  parts: readonly MessagePart[],
  facts: Facts,
  names: readonly string[],
): Claim | false {
  const reports = parts
    .filter(({ kind }) => REPORTS.includes(kind))
    .map(({ text }) => withoutNames(text, names))
    .filter((text) => !onlyNamesOutage(text, facts))
  if (claims.some(({ role }) => role === 'share') || !saysAllFailed(reports)) return false
  // "Was completely down" states the share, so it may contradict a known one. "Was down" only implies it.
  const isStated = reports.length === 1 && reports.every((text) => saysFullyDown(text) && meansEverybody(text))
  const isOfWhole = claims.every(({ role }) => ['start', 'end', 'day', 'length'].includes(role))
  if (isStated && isOfWhole) return { role: 'share', text: '100%', from: 0 }
  return !facts.share && { role: 'share', text: '100%', from: 0, standing: 'derived' }
}

/** The start and the end by the times of other steps. */
function edgesBySteps(claims: readonly Claim[], parts: readonly MessagePart[], facts: Facts): Claim[] {
  const isOver = parts.some(({ kind }) => kind === 'end')
  const sure = claims.filter(({ standing }) => !standing)
  const fix = sure.findLast(
    ({ role, part }) => role === 'step' && (isOver || (part?.kind === 'fix' && !facts.isRunning)),
  )
  const trigger =
    parts.some(({ kind }) => kind === 'start') && sure.find(({ role }) => role === 'step' || role === 'detected')
  return compact<Claim>([
    trigger && lacks('start', claims) && { ...trigger, part: undefined, role: 'start', standing: 'assumed' },
    fix && fix !== trigger && lacks('end', claims) && { ...fix, role: 'end', standing: isOver ? 'derived' : 'assumed' },
  ])
}

/** What words in the present say of an outage that has no end yet. */
function edgesByNow(claims: readonly Claim[], { parts, message, review, isExcluded }: Tagged, facts: Facts): Claim[] {
  const { clock } = review
  const now = { text: instantOption(clock.now.epochMilliseconds), from: 0 }
  const isFailing = (): boolean => tellsOfOutage(parts, message) && isLive(parts, message.text)
  if (facts.isRunning) {
    const mayBeOver = parts.some(({ kind, chance }) => (kind === 'fix' || kind === 'end') && chance >= LIKELY / 2)
    if (mayBeOver) return [{ ...now, role: 'end', standing: 'unsure' }]
    return isExcluded && isFailing() ? [{ role: 'end', text: RUNNING, from: 0 }] : []
  }
  if (facts.day !== undefined && facts.day < `${todayOf(clock)}`) return []
  const end = parts.find(({ kind }) => kind === 'end')
  // "It went down at 16:40, all sorted now"
  if (end)
    return end.detail === 'now' && lacks('day', claims) && !lacks('start', claims)
      ? [{ ...now, role: 'end', standing: 'assumed' }]
      : []
  if (!isFailing()) return []
  return compact<Claim>([
    lacks('start', claims) && { ...now, role: 'start', standing: 'assumed' },
    { role: 'end', text: RUNNING, from: 0 },
  ])
}

/** If the fix came after the known end, or requests failed before the known start, one of the two times is wrong. */
function edgesContradicted(claims: readonly Claim[], { message, parts, review }: Tagged, facts: Facts): Claim[] {
  const [step, other] = claims
  const [start, end] = [slotTime('start', facts), slotTime('end', facts)]
  const moment = step?.role === 'step' && !other && unlessRefused(() => parseMoment(step.text, undefined, review.clock))
  const at = moment && placeMoment(moment, facts)
  if (!step || !at || !start || !end) return []
  const isLater = cuesOf(message.text).end >= END.service && at > end && at - end <= HOUR_MS
  const isEarlier = parts.some(({ kind }) => kind === 'start') && at < start && start - at <= HOUR_MS
  return isLater || isEarlier ? [{ ...step, part: undefined, role: isLater ? 'end' : 'start', standing: 'unsure' }] : []
}

/** These only fill an empty slot, or become a doubt. */
export function weakClaims(claims: readonly Claim[], tagged: Tagged, facts: Facts): Claim[] {
  const bySteps = edgesBySteps(claims, tagged.parts, facts)
  const ends = [...claims, ...bySteps.filter(({ standing }) => standing === 'derived')]
  const hasEnd = facts.end ?? facts.seconds ?? ends.some(({ role }) => role === 'end' || role === 'length')
  return compact([
    wholeShare(claims, tagged.parts, facts, tagged.message.names),
    ...bySteps,
    ...edgesContradicted(claims, tagged, facts),
    ...(hasEnd ? [] : edgesByNow(claims, tagged, facts)),
  ])
}
