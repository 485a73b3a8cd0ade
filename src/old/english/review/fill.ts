// Decides what becomes of each claim of a message: it fills an empty slot, corrects one, adds a phase, or stays as a doubt.

import { isDeepStrictEqual } from 'node:util'
import type { Raw } from '../../../core/call.ts'
import { defined } from '../../../core/call.ts'
import type { Clock } from '../../../core/read/values.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import type { Ms } from '../../../store/schema.ts'
import { saysAllFailed } from '../../../values/outage/extent.ts'
import { chatValuesIn } from '../../../values/scan/chat.ts'
import { DAY_MS, localOf } from '../../../values/time.ts'
import {
  describeSlots,
  type Facts,
  isStated,
  MILESTONES,
  parseMoment,
  placeFacts,
  placeMoment,
  placeSpells,
  RUNNING,
  SLOTS,
  type Slot,
  UNKNOWN_TIME,
  withSlots,
} from '../../features/review/reading.ts'
import type { MessagePart } from '../tagger/parts.ts'
import type { Claim } from './claims.ts'
import { meansEverybody } from './claims.ts'
import { withDaysSettled } from './days.ts'
import { instantOption, slotTime } from './slot-options.ts'

/** The arguments of one `slo facts`, and the facts as they'll be after it. */
export interface Filling {
  facts: Facts
  readonly slots: Record<string, string>
  readonly phases: Raw[]
  readonly doubts: Raw[]
}

/** Slots that are set together, with the first of their claims. */
interface Group {
  readonly texts: Record<string, string>
  readonly claim: Claim
}

/** Adds a claim to a group. If the share is unsure, so is the whole change, however sure its time is. */
const joined = ({ texts, claim }: Group, slot: string, { text, standing }: Claim): Group => ({
  texts: { ...texts, [slot]: text },
  claim: slot === 'share' && standing === 'unsure' && claim.role === 'since' ? { ...claim, standing } : claim,
})

/** The claims of a relapse or of a changed share belong together. Any other stands alone. */
function groupedClaims(claims: readonly Claim[], facts: Facts, clock: Clock): Group[] {
  const groups: Group[] = []
  const isStep = ({ role }: Claim): boolean => role === 'step'
  for (const claim of claims.filter((each) => !isStep(each))) {
    const { role, text, part } = claim
    const slot = role === 'shift' ? 'share' : role
    const last = groups.at(-1)
    // A share that only follows from "it was down" is that of the whole outage.
    const isOpen = last !== undefined && !(slot === 'share' && claim.standing === 'derived') && !(slot in last.texts)
    const endsRange = role === 'end' && last?.claim.role === 'start' && last.claim.part === part && text !== RUNNING
    const joinsRelapse = last?.texts.relapse && ['end', 'length', 'share'].includes(slot)
    const joinsShift =
      role === 'since'
        ? last?.claim.role === 'shift' || (last?.claim.role === 'share' && last.claim.part === part)
        : slot === 'share' && last?.claim.role === 'since'
    // In "from 40% to 10%", the new share is the last one.
    const isNewer = role === 'shift' && last?.claim.part === part && last?.texts.share !== undefined
    if (last && (isNewer || (isOpen && (endsRange || joinsRelapse || joinsShift))))
      groups.splice(-1, 1, joined(last, slot, claim))
    else groups.push({ texts: { [slot]: text }, claim })
  }
  return groups.map(({ texts, claim }, at) => {
    const isFirstShare = !facts.share && !groups.slice(0, at).some((each) => each.texts.share)
    if (claim.role !== 'shift' || texts.since || isFirstShare) return { texts, claim }
    const step = claims.findLast((each) => isStep(each) && each.from < claim.from)?.text
    const relapse = placeSpells(facts).slice(1).at(-1)?.from
    const changedAt = facts.isRunning ? clock.now.epochMilliseconds : relapse
    return { texts: { ...texts, since: step ?? (changedAt ? instantOption(changedAt) : UNKNOWN_TIME) }, claim }
  })
}

/** People say "about 40 minutes" of 37. */
const ROUNDING = 0.15

const spellLength = (facts: Facts): number =>
  placeSpells(facts).reduce((sum, { from, to }) => sum + (from && to ? to - from : 0), 0)

/** Whether the new facts have another value where somebody has stated one. */
function replaces(texts: Raw, before: Facts, after: Facts, clock: Clock): boolean {
  if (texts.relapse || texts.since) return false
  const [old, next] = [describeSlots(before, clock), describeSlots(after, clock)]
  const ends = placeSpells(after)
  const movesEnd = placeSpells(before).some(({ to }, nth) => to && to !== ends[nth]?.to)
  // The day of an incident that a paste or a command made may well have been stated.
  const isFirm = (slot: Slot): boolean =>
    isStated(slot, before) || (slot === 'day' && before.day !== undefined && before.origins?.day !== 'assumed')
  return SLOTS.some((slot) => {
    if (!(slot in texts) || !isFirm(slot)) return false
    return slot === 'end' ? movesEnd : old[slot as keyof typeof old] !== next[slot as keyof typeof next]
  })
}

function isPossible(facts: Facts, { now }: Clock): boolean {
  const times = placeSpells(facts).flatMap(({ from, to }) => compact([from, to]))
  return (
    times.every((at) => at <= now.epochMilliseconds + 300_000) && unlessRefused(() => [placeFacts(facts)]) !== undefined
  )
}

/** A whole range after the end is more likely a relapse than a correction, and another share in a running outage is a change. */
function asDoubt(texts: Raw, before: Facts, after: Facts, now: Ms): Raw {
  if (texts.share && before.isRunning && isStated('share', before)) return { since: instantOption(now), ...texts }
  const [ended, from] = [slotTime('end', before), slotTime('start', after)]
  return texts.start && ended && from && from > ended ? defined({ relapse: texts.start, end: texts.end }) : texts
}

function write(texts: Raw, standing: Claim['standing'], rough: string, after: Facts, filling: Filling): void {
  const { slots, phases } = filling
  filling.facts = after
  const given = { ...texts, ...(standing && { [standing]: Object.keys(texts).join() }), ...(rough && { rough }) }
  const isApart =
    texts.relapse ?? texts.since ?? phases[0] ?? Object.keys(given).some((name) => name in slots && name !== 'rough')
  if (isApart) phases.push(given)
  else Object.assign(slots, given, slots.rough && rough && { rough: `${slots.rough},${rough}` })
}

/** A length that only repeats the known times says nothing new: "about 40 minutes", "down for an hour now". */
const repeatsLength = ({ role, part, text }: Claim, before: Facts, after: Facts): boolean =>
  role === 'length' &&
  !['longer', 'shorter'].some((change) => text.endsWith(change)) &&
  (Math.abs(spellLength(after) - spellLength(before)) < ROUNDING * spellLength(before) ||
    (before.isRunning === true && part?.detail === 'now'))

/** What the words of a message say of how its values go with the known ones. */
interface Cues {
  readonly corrects: boolean
  readonly adds: boolean
  /** It calls its values exact, so the known ones were rough. */
  readonly isExact?: boolean
}

/** A further range is a relapse if it lies after the end. One that overlaps is another account of the same outage. */
function asRangeOrRelapse(told: Raw, { corrects, adds }: Cues, { facts, slots }: Filling, clock: Clock): Raw {
  const { start, relapse, ...rest } = told
  const from = relapse ?? start
  const isFurther = relapse ?? (!corrects && (adds || (slots.start && slots.end)))
  const [{ from: began, to: ended }] = placeSpells(facts)
  const moment = from && isFurther && rest.end && unlessRefused(() => parseMoment(from, undefined, clock))
  if (!moment || !began || !ended) return told
  const isLater = (placeMoment(moment, facts) ?? 0) >= ended
  const isApart = isLater || unlessRefused(() => placeFacts(withSlots(facts, { relapse: from, ...rest }, clock)))
  return { [isApart ? 'relapse' : 'start']: from, ...rest }
}

/** A relapse has the outage's first share, unless it gives its own or is plainly "down". What follows its times may be about a part. */
function withOwnShare(texts: Raw, { claim: { part, from } }: Group, { share }: Facts): Raw {
  const said = part ? [part.text, part.text.slice(0, from - part.from)] : []
  const isWhole =
    texts.relapse && (share?.percent ?? 100) < 100 && (saysAllFailed(said.slice(0, 1)) || meansEverybody(said[1] ?? ''))
  return isWhole ? { share: '100%', ...texts } : texts
}

/** The doubt for a claim without a usable value, if that may change a figure. */
function unplacedDoubts({ texts, claim: { role, standing } }: Group): Raw[] {
  const slot = 'since' in texts ? 'since' : role === 'shift' ? 'share' : role
  const matters = ['share', 'since', 'relapse'].includes(slot) || (!standing && slot !== 'detected')
  return matters ? [{ unplaced: slot }] : []
}

function addDoubt(texts: Raw, after: Facts, { facts, doubts }: Filling, clock: Clock): void {
  if (isDeepStrictEqual(describeSlots(facts, clock), describeSlots(after, clock)) && texts.start && !doubts[0]) return
  // "It started on Tuesday at 23:00" is one doubt.
  const day = texts.start && doubts.at(-1)?.day && doubts.pop()
  doubts.push(day ? { ...day, ...texts } : asDoubt(texts, facts, after, clock.now.epochMilliseconds))
}

/** How far an exact value may lie from the rough one that it replaces. */
const NEAR = { ms: 30 * 60_000, percent: 15 }

/** Whether the values only sharpen rough ones, as 09:51 does "around ten", and as a whole range does "an hour ago". */
function sharpens(texts: Raw, { isExact }: Cues, before: Facts, after: Facts): boolean {
  const isNear = (slot: string): boolean => {
    if (slot === 'share')
      return Math.abs((after.share?.percent ?? 100) - (before.share?.percent ?? 100)) <= NEAR.percent
    const size = (facts: Facts): number =>
      slot === 'length' ? spellLength(facts) : (slotTime(slot, facts) ?? Number.NaN)
    return Math.abs(size(after) - size(before)) <= NEAR.ms
  }
  const isRough = (slot: string): boolean | undefined => before.rough?.some((each) => each === slot)
  if (texts.start && texts.end && isRough('start') && !slotTime('end', before)) return true
  return Object.keys(texts).every((slot) => (isExact || isRough(slot)) && isNear(slot))
}

/** "Paged at 9:00" is placed at 21:00 for an outage at 14:00, although the morning is nearer to it. */
function isDoubtfulEvening(facts: Facts): boolean {
  const { detected, zone } = facts
  const at = slotTime('detected', facts)
  const start = slotTime('start', facts)
  const end = slotTime('end', facts)
  if (!detected || !('minutes' in detected) || !detected.mayBePm || !at || !start || !end) return false
  return localOf(at, zone).hour >= 12 && start - (at - DAY_MS / 2) < at - end
}

function placeGroup(group: Group, rough: string, cues: Cues, filling: Filling, clock: Clock): void {
  const { facts, slots } = filling
  const { standing, role, part } = group.claim
  const texts = withOwnShare(asRangeOrRelapse(group.texts, cues, filling, clock), group, facts)
  const origin = standing === 'unsure' ? undefined : standing
  const after =
    Object.values(texts).every(Boolean) &&
    unlessRefused(() => withSlots(facts, { ...texts, ...(origin && { [origin]: role }) }, clock))
  if (!after) filling.doubts.push(...unplacedDoubts(group))
  if (!after) return
  const isSharper = !rough && !standing && sharpens(texts, cues, facts, after)
  if (!cues.corrects && !isSharper && repeatsLength(group.claim, facts, after)) return
  // A paste without a date is put on today, until somebody says "it was yesterday".
  const givesDay = part?.kind === 'day' && role === 'day' && !isStated('day', facts)
  const wasAsked = facts.doubts?.some(({ unplaced }) => unplaced === role)
  const mayReplace =
    givesDay || wasAsked || isSharper || (cues.corrects && !(role === 'length' && slots.start && slots.end))
  const isUnsure = standing === 'unsure' || (role === 'detected' && isDoubtfulEvening(after))
  if (isUnsure || (!mayReplace && replaces(texts, facts, after, clock))) addDoubt(texts, after, filling, clock)
  else if (!origin || isPossible(after, clock)) write(texts, origin, rough, after, filling)
}

export function fillSlots(claims: readonly Claim[], known: Facts, cues: Cues, clock: Clock): Filling {
  const filling: Filling = { facts: known, slots: {}, phases: [], doubts: [] }
  for (const group of groupedClaims(withDaysSettled(claims, known), known, clock)) {
    const rough = claims
      .flatMap(({ role, text, isRough }) => (isRough && group.texts[role] === text ? role : []))
      .join()
    placeGroup(
      group,
      rough,
      { ...cues, corrects: cues.corrects || group.claim.part?.detail === 'corr' },
      filling,
      clock,
    )
  }
  return filling
}

/** "No, that was the end" moves the time that was set last. */
export function movedSlot({ kind, detail, text }: MessagePart, facts: Facts): Raw | undefined {
  const { last = '' } = facts
  const at = slotTime(last, facts)
  const isMove =
    detail === 'corr' && MILESTONES.some((each) => each === kind) && kind !== last && chatValuesIn(text).length === 0
  return isMove && at ? { [last]: UNKNOWN_TIME, [kind]: instantOption(at) } : undefined
}
