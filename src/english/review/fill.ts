// Decides what becomes of each claim of a message: it fills an empty slot, corrects one, adds a phase, or stays as a doubt.

import type { Raw } from '../../declarations/call.ts'
import { defined } from '../../declarations/call.ts'
import { unlessRefused } from '../../declarations/refusal.ts'
import { compact } from '../../declarations/reply.ts'
import type { Clock } from '../../declarations/values.ts'
import { describeSlots } from '../../features/review/facts/facts-text.ts'
import { isStated, RUNNING, UNKNOWN_TIME, withSlots } from '../../features/review/facts/slots.ts'
import type { Facts, Slot } from '../../features/review/record/facts.ts'
import { placeFacts, placeSpells, SLOTS } from '../../features/review/record/facts.ts'
import { MILESTONES } from '../../features/review/record/instants.ts'
import type { Ms } from '../../store/schema.ts'
import { chatValuesIn } from '../../values/scan/chat.ts'
import type { MessagePart } from '../tagger/parts.ts'
import type { Claim } from './claims.ts'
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

/** The claims of a relapse or of a changed share belong together. Any other stands alone. */
function groupedClaims(claims: readonly Claim[], facts: Facts, clock: Clock): Group[] {
  const groups: Group[] = []
  const isStep = ({ role }: Claim): boolean => role === 'step'
  for (const claim of claims.filter((each) => !isStep(each))) {
    const { role, text, part } = claim
    const slot = role === 'shift' ? 'share' : role
    const last = groups.at(-1)
    const isOpen = last !== undefined && !(slot in last.texts)
    const endsRange = role === 'end' && last?.claim.role === 'start' && last.claim.part === part && text !== RUNNING
    const joinsRelapse = last?.texts.relapse && ['end', 'length', 'share'].includes(slot)
    const joinsShift =
      role === 'since'
        ? last?.claim.role === 'shift' || (last?.claim.role === 'share' && last.claim.part === part)
        : slot === 'share' && last?.claim.role === 'since'
    // In "from 40% to 10%", the new share is the last one.
    const isNewer = role === 'shift' && last?.claim.part === part && last?.texts.share !== undefined
    if (last && (isNewer || (isOpen && (endsRange || joinsRelapse || joinsShift)))) last.texts[slot] = text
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

function write(texts: Raw, standing: Claim['standing'], after: Facts, filling: Filling): void {
  const { slots, phases } = filling
  filling.facts = after
  const given = { ...texts, ...(standing && { [standing]: Object.keys(texts).join() }) }
  const isApart = texts.relapse ?? texts.since ?? phases[0] ?? Object.keys(given).some((name) => name in slots)
  if (isApart) phases.push(given)
  else Object.assign(slots, given)
}

/** An end on another day keeps its own, and the days of other steps say nothing once the outage has one. */
function withDaysSettled(claims: readonly Claim[], facts: Facts): Claim[] {
  const { days = [], others = [] } = Object.groupBy(claims, ({ role }) => (role === 'day' ? 'days' : 'others'))
  const isOfOutage = ({ part }: Claim): boolean =>
    !part || ['open', 'day', 'start', 'outage', 'second'].includes(part.kind)
  const isDate = ({ text }: Claim): boolean => text.startsWith('2')
  const sure = days.filter(({ standing, text }) => !standing && text)
  const own = sure.filter(isOfOutage)
  // In "today's review is about Monday", the outage's day is the earlier one.
  const corrected = own.findLast((each) => isDate(each) && each.part?.detail === 'corr')
  const date =
    corrected ??
    own.filter(isDate).toSorted((a, b) => a.text.localeCompare(b.text))[0] ??
    (facts.day ? undefined : sure.find(isDate))
  const part = (facts.start ? own : sure).find((each) => !isDate(each))
  const dated = others.map((claim) => {
    const day = sure.findLast(
      (each) => each.part === claim.part && each !== date && isDate(each) && !each.text.endsWith('night'),
    )
    const isClock = claim.text.includes(':') && !claim.text.endsWith('Z')
    return day && isClock && claim.role !== 'start'
      ? { ...claim, text: `${day.text.slice(0, 10)} ${claim.text}` }
      : claim
  })
  return [...compact([date && (isOfOutage(date) ? date : { ...date, standing: 'assumed' as const }), part]), ...dated]
}

/** A length that only repeats the known times says nothing new: "about 40 minutes", "down for an hour now". */
const repeatsLength = ({ role, part }: Claim, before: Facts, after: Facts): boolean =>
  role === 'length' &&
  (Math.abs(spellLength(after) - spellLength(before)) < ROUNDING * spellLength(before) ||
    (before.isRunning === true && part?.detail === 'now'))

function placeGroup({ texts: told, claim }: Group, isCorrection: boolean, filling: Filling, clock: Clock): void {
  const { facts, slots, doubts } = filling
  const { standing, role } = claim
  const hasRange = slots.start && slots.end
  // A second range in one message is a relapse.
  const texts = hasRange && told.start && told.end && !isCorrection ? { relapse: told.start, end: told.end } : told
  const origin = standing === 'unsure' ? undefined : standing
  const after =
    Object.values(texts).every(Boolean) &&
    unlessRefused(() => withSlots(facts, { ...texts, ...(origin && { [origin]: role }) }, clock))
  if (!after) {
    const slot = 'since' in texts ? 'since' : role === 'shift' ? 'share' : role
    const matters = ['share', 'since', 'relapse'].includes(slot) || (!standing && slot !== 'detected')
    if (matters) doubts.push({ unplaced: slot })
    return
  }
  if (!isCorrection && repeatsLength(claim, facts, after)) return
  const mayReplace = isCorrection && !(role === 'length' && hasRange)
  if (standing === 'unsure' || (!mayReplace && replaces(texts, facts, after, clock)))
    doubts.push(asDoubt(texts, facts, after, clock.now.epochMilliseconds))
  else if (!origin || isPossible(after, clock)) write(texts, origin, after, filling)
}

/** @param corrects the message clearly corrects something, even if its parts don't say so */
export function fillSlots(claims: readonly Claim[], known: Facts, corrects: boolean, clock: Clock): Filling {
  const filling: Filling = { facts: known, slots: {}, phases: [], doubts: [] }
  for (const group of groupedClaims(withDaysSettled(claims, known), known, clock))
    placeGroup(group, corrects || group.claim.part?.detail === 'corr', filling, clock)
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
