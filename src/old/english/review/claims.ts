// Lists what a message says of an outage's slots: each value with a role, and each clause that means "now" or "everybody".

import { unlessRefused } from '../../../core/refusal.ts'
import type { Ms } from '../../../store/schema.ts'
import { leavesShareOpen, saysAllFailed } from '../../../values/outage/extent.ts'
import { plannedIn } from '../../../values/outage/planned.ts'
import { BEGAN, vagueShares } from '../../../values/outage/report.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { saysFullyDown } from '../../../values/outage/share.ts'
import { foreignWords } from '../../../values/outage/vocabulary.ts'
import { chatValuesIn } from '../../../values/scan/chat.ts'
import { type ChatValue, wordSet, wordsAfter, wordsBefore, wordsOf } from '../../../values/scan/chat-words.ts'
import { words } from '../../../values/scan/words.ts'
import { HOUR_MS } from '../../../values/time.ts'
import { cuesOf } from '../../../values/timeline/cues.ts'
import { CHANGE } from '../../../values/timeline/words.ts'
import {
  type Facts,
  isStated,
  missingSlots,
  parseMoment,
  placeMoment,
  placeSpells,
  RUNNING,
  UNKNOWN_TIME,
  withSlots,
} from '../../features/review/reading.ts'
import { NOT_OVER } from '../slo/log.ts'
import { isOf } from '../tagger/kinds.ts'
import type { MessagePart } from '../tagger/parts.ts'
import { LIKELY, SURE } from '../tagger/parts.ts'
import type { RoledValue, ValueRole } from '../tagger/roles.ts'
import { VALUE_ROLES } from '../tagger/roles.ts'
import { ENDED } from '../topic/subject.ts'
import { TIME_ROLES } from './roled-values.ts'
import { type Anchors, instantOption, lengthOption, optionFor, slotTime } from './slot-options.ts'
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
  /** It came with a word such as "about". */
  readonly isRough?: boolean
}

/** The text of a claim that has no value to set. It stays as a doubt. */
const UNPLACED = ''

/** The chances from which a value is written, and from which it's offered. */
const [WRITTEN, OFFERED] = [0.45, 0.22]
/** People are likely to tell what a review still lacks. */
const OFFERED_IF_MISSING = 0.1

export const isMissing = (role: ValueRole, facts: Facts): boolean =>
  missingSlots(facts).some(
    (slot) =>
      slot === role || (['start', 'end'].includes(slot) && (role === 'length' || (role === 'end' && !facts.end))),
  )

/** "Make that 57" leaves out the unit of what it corrects. */
function bareNumber(part: MessagePart, facts: Facts): Pick<Claim, 'role' | 'text'> | undefined {
  const [value] = chatValuesIn(part.text)
  if (value?.kind !== 'number' || foreignWords(part.text.slice(value.to))[0]) return undefined
  const slot = part.detail === 'corr' && (facts.last === 'length' || facts.last === 'share') ? facts.last : part.kind
  if (slot === 'share' && value.value <= 100) return { role: 'share', text: `${value.value}%` }
  return slot === 'length' || slot === 'outage' ? { role: 'length', text: `${value.value} minutes` } : undefined
}

function shareInWords({ kind, text }: MessagePart): Pick<Claim, 'role' | 'text'> {
  const isVague = chatValuesIn(text).some((each) => each.kind === 'number') || vagueShares(text).length > 0
  return { role: kind === 'share' ? 'share' : 'shift', text: !isVague && meansEverybody(text) ? '100%' : UNPLACED }
}

/** The tagger may take "outside the maintenance window" for a place that was hit. */
const isOfPlannedWork = ({ text, chance }: MessagePart): boolean => chance < SURE && plannedIn(text) !== undefined

/** Whether a part has a value in one of these roles. */
type HasRole = (...roles: ValueRole[]) => boolean

function impliedByRelapse(part: MessagePart, has: HasRole, facts: Facts, time: string): Omit<Claim, 'from'>[] {
  if (has('relapse')) return []
  // A clause whose values are of something else was only mistaken for a relapse.
  const isMistaken =
    chatValuesIn(part.text).some(({ kind }) => kind === 'time' || kind === 'day') || !(facts.start ?? facts.seconds)
  if (isMistaken && (part.chance < SURE || has('start')) && !words(part.text).includes('again')) return []
  // While it's running, nobody has said when it recovered in between.
  return [{ role: 'relapse', text: facts.isRunning && !has('end') ? UNPLACED : time }]
}

/** What a part says without a value. */
function impliedClaims(part: MessagePart, has: HasRole, facts: Facts, now: Ms): Omit<Claim, 'from'>[] {
  const { kind, detail } = part
  const lastEnd = slotTime('end', facts)
  const isLive = facts.isRunning || (detail === 'now' && (!lastEnd || now - lastEnd < 4 * HOUR_MS))
  const time = isLive ? instantOption(now) : UNKNOWN_TIME
  const number = !has(...VALUE_ROLES) && bareNumber(part, facts)
  if (number) return [number]
  switch (kind) {
    case 'start':
      // "It's still down" after a recovery.
      return isLive && lastEnd && !has('start') && (NOT_OVER.test(part.text) || TROUBLE.test(part.text))
        ? [{ role: 'end', text: RUNNING }]
        : []
    case 'end':
      return facts.isRunning && !has(...TIME_ROLES) && part.chance >= 0.6
        ? [{ role: 'end', text: time, standing: 'derived' }]
        : []
    case 'detected':
      return detail === 'now' && !has(...TIME_ROLES)
        ? [{ role: 'detected', text: instantOption(now), standing: 'derived' }]
        : []
    case 'relapse':
      return impliedByRelapse(part, has, facts, time)
    case 'share':
    case 'sharenow':
      return has('share', 'shift') || onlyNamesOutage(part.text, facts) || isOfPlannedWork(part)
        ? []
        : [shareInWords(part)]
    default:
      return []
  }
}

const ALL =
  'all every everyone everybody everything nobody none nothing no zero total totally full fully complete completely whole entire entirely hard single'.split(
    ' ',
  )
const EXCEPT = ['only', 'except', 'some', 'almost', 'nearly', 'but', 'partial']
/** Before one of these, "no" is an answer or compares, unlike in "no requests got through". */
const AFTER_ANSWER = ['it', "it's", 'that', "that's", 'this', 'the', 'we', 'more', 'fewer', 'less']

/** "Everybody" is a share as much as "a third" is, unless it's denied or has an exception. */
export function meansEverybody(text: string): boolean {
  const said = words(text.replaceAll("n't", ' not'))
  const at = said.findIndex(
    (word, nth) => ALL.includes(word) && !(word === 'no' && AFTER_ANSWER.includes(said[nth + 1] ?? '')),
  )
  const isDenied = said.slice(Math.max(0, at - 2), at).includes('not') && said[at] !== 'single'
  return (at >= 0 || saysAllFailed([text])) && !isDenied && !said.some((word) => EXCEPT.includes(word))
}

/** A bare "outage" means everybody until a share comes up. After that, "it was a real outage" only confirms the incident. */
export const onlyNamesOutage = (text: string, { share, doubts = [] }: Facts): boolean =>
  (share !== undefined || doubts.some((doubt) => doubt.share)) &&
  ['an outage', 'real outage', 'actual outage'].includes(
    words(text.split(', not ')[0] ?? '')
      .slice(-2)
      .join(' '),
  ) &&
  !leavesShareOpen(text) &&
  !meansEverybody(text.toLowerCase().replaceAll('outage', 'one'))

/** "It didn't end at 14:55" gives no end, unlike "it didn't end until 14:55" and "pages didn't load at 14:05". */
function isDenied({ value, role, part }: RoledValue, text: string): boolean {
  const before =
    text
      .slice(part?.from ?? 0, value.from)
      .split(',')
      .at(-1) ?? ''
  const said = words(before.replaceAll('’', "'").replaceAll("n't", ' not'))
  const isOfEdge = role === 'end' ? ENDED.test(before) || said.includes('end') : role === 'start' && BEGAN.test(before)
  return isOfEdge && said.includes('not') && said.at(-1) === 'at' && !chatValuesIn(before)[0] && !said.includes('until')
}

/** In "we were paged after the 14:02 deploy", the only time is the change's, and not that of noticing. */
export function timesChangeOnly(text: string): boolean {
  const [time, other] = chatValuesIn(text).filter(({ kind }) => kind === 'time')
  if (!time || other) return false
  const said = words(text.slice(0, time.from).split(',').at(-1) ?? '')
  const joint = said.findLastIndex((word) => ['after', 'since', 'before', 'that'].includes(word))
  const clause = [...said.slice(joint), ...words(text.slice(time.to)).slice(0, 2)].join(' ')
  return joint >= 0 && cuesOf(text).noticed && CHANGE.test(clause) && !cuesOf(clause).noticed
}

function standingOf(
  { role, part, value, chance }: RoledValue,
  previous: RoledValue | undefined,
  text: string,
  known: Facts,
): Claim['standing'] {
  // "About 20%?" is a hesitant answer, but a whole question states nothing.
  if (chance < WRITTEN || (part && isAsked(part, text) && part.chance < SURE)) return 'unsure'
  if (role === 'detected' && part && timesChangeOnly(part.text)) return 'unsure'
  if (part?.kind === 'impact' && role === 'share')
    return isStated('share', known) ? 'unsure' : chance < SURE ? 'assumed' : undefined
  // "30 minutes after the rollback" can only count from the start if the rollback has no time.
  const lacksAnchor =
    role === 'end' && value.kind === 'length' && previous?.role === 'start' && part?.text.includes('after the')
  return lacksAnchor ? 'assumed' : undefined
}

const ROUGH = wordSet('about abt around approx approximately roughly maybe nearly almost ish ~')

export const isRough = ({ from, to, text: own }: ChatValue, text: string): boolean =>
  [...wordsBefore(text, from).slice(0, 1), ...wordsOf(own)].some((word) => ROUGH.has(word)) ||
  wordsAfter(text, to).slice(0, 2).includes('ish')

const RIGHT = wordSet('right correct fine ok okay good unchanged stays')

/** Whether a clause only says that a slot is right, as in "the end time is right". */
const callsRight = (slot: string, text: string): boolean =>
  text.split(/[,.;] /).some((clause) => {
    const said = words(clause.replaceAll("n't", ' not'))
    return said.includes(slot) && RIGHT.has(said.at(-1) ?? '') && !said.includes('not') && !chatValuesIn(clause)[0]
  })

/** A new start would move an end that only follows from the length, and change a length that only follows from the end. */
function heldInPlace(stated: readonly Claim[], text: string, known: Facts): Claim[] {
  const [{ from, to }, relapse] = placeSpells(known)
  const [start, other] = stated.filter(({ role }) => ['start', 'end', 'length'].includes(role))
  if (start?.role !== 'start' || other || relapse || !from || !to) return []
  const held = { from: start.from + 1, part: start.part }
  if (callsRight('end', text)) return [{ ...held, role: 'end', text: instantOption(to) }]
  const holdsLength = callsRight('length', text) || callsRight('duration', text)
  return holdsLength ? [{ ...held, role: 'length', text: lengthOption((to - from) / 1000) }] : []
}

/** In "it was back 08:41, 08:50 is when I posted", the time that the slot already has is the old one. */
function isReplaced(own: RoledValue, all: readonly RoledValue[], known: Facts): boolean {
  const { value, role, part } = own
  const isKnown = value.kind === 'time' && placeMoment(value, known) === slotTime(role, known)
  return (
    isKnown &&
    part?.detail === 'corr' &&
    all.some((each) => each !== own && each.role === role && each.sense === 'plain')
  )
}

/** In the order of the text. */
export function claimsOf(values: readonly RoledValue[], { message, parts, review }: Tagged, known: Facts): Claim[] {
  const { clock } = review
  const now = clock.now.epochMilliseconds
  const counted = values
    .filter((each) => !isDenied(each, message.text) && !isReplaced(each, values, known))
    // "A half-finished script" has no share.
    .filter(({ value }) => value.kind !== 'share' || !/^-\p{L}/u.test(message.text.slice(value.to)))
    .filter(
      ({ chance, sense, part, role }) =>
        chance >= (isMissing(role, known) ? OFFERED_IF_MISSING : OFFERED) &&
        sense !== 'old' &&
        sense !== 'none' &&
        !(part && (isOf('request', part) || part.kind === 'planned' || part.kind === 'slo')),
    )
  const lastLine = review.lines.findLast(({ happenedAt }) => happenedAt !== null)?.happenedAt
  const previous =
    Math.max(lastLine ?? 0, slotTime(known.last ?? '', known) ?? slotTime('start', known) ?? 0) || undefined
  let anchors: Anchors = { facts: known, now, previous, isInMessage: false }
  const day = counted.find(({ role, chance }) => role === 'day' && chance >= WRITTEN)
  const dated =
    day && !known.day && unlessRefused(() => withSlots(known, { day: optionFor(day, anchors, clock) }, clock))
  const stated = counted.map((each, nth): Claim => {
    const { role, part, value } = each
    const text = optionFor(each, anchors, clock) ?? UNPLACED
    const moment = TIME_ROLES.includes(role) && text && unlessRefused(() => parseMoment(text, undefined, clock))
    if (moment) anchors = { ...anchors, previous: placeMoment(moment, dated || known), isInMessage: true }
    const standing = standingOf(each, counted[nth - 1], message.text, known)
    const isAgo = value.kind === 'length' && value.relation === 'ago'
    return { role, text, from: value.from, part, standing, isRough: isAgo || isRough(value, message.text) }
  })
  const implied = parts.flatMap((part): Claim[] => {
    // "Actually it was fully down" can only correct the share, whichever fact the tagger takes it for.
    if (
      part.detail === 'corr' &&
      isOf('fact', part) &&
      !values[0] &&
      saysFullyDown(part.text) &&
      !isAsked(part, message.text)
    )
      return [{ ...shareInWords({ ...part, kind: 'share' }), part, from: part.from }]
    const least = ['share', 'sharenow', 'relapse'].includes(part.kind) ? OFFERED : LIKELY
    if (part.chance < least || !isOf('fact', part) || isAsked(part, message.text)) return []
    const has = (...roles: ValueRole[]): boolean =>
      stated.some((claim) => roles.includes(claim.role) && (claim.part === part || claim.role === part.kind))
    return impliedClaims(part, has, known, now).map((claim) => ({
      ...claim,
      // An unknown share counts as everybody anyway.
      ...(part.chance < LIKELY && {
        standing: claim.text === '100%' && !known.share ? ('derived' as const) : ('unsure' as const),
      }),
      part,
      from: part.from,
    }))
  })
  // A relapse comes before its length and its share, wherever they stand in its clause. "Now" comes last.
  const opensPart = (claim: Claim): boolean =>
    claim === stated.find(({ role, part }) => role === 'relapse' && part?.kind === role && part === claim.part)
  const placeOf = (claim: Claim): number =>
    claim.standing === 'derived'
      ? message.text.length
      : claim.part && opensPart(claim)
        ? claim.part.from - 1
        : claim.from
  return [...stated, ...heldInPlace(stated, message.text, known), ...implied].sort((a, b) => placeOf(a) - placeOf(b))
}
