// Tells from the words beside a value whether it's what a rule of `place.ts` is for. That table has an example for each check.

import { words } from '../../lib/search/words.ts'
import { SHORTER } from '../scan/patterns.ts'
import { hasTime, isShare } from '../values.ts'
import { CAUSE } from './clauses.ts'
import { FELL_BY, sideOf } from './impact.ts'
import { PLANNED } from './planned.ts'
import { AUDIENCE, type Beside, INSIDE, METRIC, RESPONSE, TROUBLE, takesOff } from './roles.ts'
import { foreignWords, isCommonWord, isPlainReport } from './vocabulary.ts'

const nextWord = (after: string): string => /^\s*\S*/.exec(after)?.[0] ?? ''
const isBlank = (text: string): boolean => text.trim() === ''
/** Whether a text has a word that may be a name. */
const hasUncommonWord = (text: string): boolean => !foreignWords(text).every(isCommonWord)

export function isMetric({ before, after, typed }: Beside): boolean {
  if (/^ (?:full(?! outage)|cpu\W*$)/i.test(after)) return true
  if (typed === 'values' || !METRIC.test(before + nextWord(after))) return false
  const isOfFailures = /^ (?:of|errors)\b/i.test(after) || TROUBLE.test(before.slice(before.search(METRIC)))
  return !isOfFailures
}

const ON_LEAVE = ['vacation', 'holiday', 'leave', 'pto', 'ooo', 'sick', 'asleep', 'afk']
/** These may be said of a service too. */
const GONE = ['out', 'off', 'offline', 'gone', 'unavailable']
const BEFORE_ABSENCE = ['for', 'about', 'the', 'last', 'past', 'been', 'was', 'were', 'have', 've']

export function isAbsence({ before, typed }: Beside): boolean {
  if (typed) return false
  const said = words(before).filter((word) => !BEFORE_ABSENCE.includes(word))
  const state = said.at(-1) ?? ''
  const wordBefore = said.at(-2)
  // "It went away for 2 days" is about a fault.
  if (state === 'away') return wordBefore !== 'went'
  return ON_LEAVE.includes(state) || (wordBefore === 'i' && GONE.includes(state))
}

export function isArithmetic({ value, before, after, isWhole, typed }: Beside): boolean {
  if (!isWhole) return false
  if (value.kind !== 'times') return takesOff(before)
  return typed === 'note' && / times$/i.test(value.text) && isBlank(before + after)
}

export function isInNote({ value, phrase, isLater, typed, before }: Beside): boolean {
  if (!isLater) return false
  const namesEvent = value.kind === 'time' && /\b(?:after|before|during) the $/i.test(before)
  if (namesEvent || CAUSE.test(phrase)) return true
  if (typed !== 'note') return false
  const mayBeOutage = (value.kind === 'range' && isBlank(before)) || /\b(?:again|another|plus)\b/i.test(before)
  return !mayBeOutage && !PLANNED.test(phrase)
}

export function isSetting({ value, after, isLater }: Beside): boolean {
  if (!/^ (?:timeout|ttl|cert|latency|delay|lag|pause)s?\b/i.test(after)) return false
  // "20 minutes timeouts" is how long they went on.
  const isPlural = /^ \w+s\b/.test(after)
  return isLater || value.value < 120 || !isPlural
}

export const isFall = ({ before }: Beside): boolean => FELL_BY.test(before)

const SPENT_BY_OUTAGES = words('uptime availability service traffic time budget error our the downtime')
const LOSING = words('lost lose loses losing dropped')

export function isAmountLost({ before, after, typed }: Beside): boolean {
  const [joint, what = '', ...rest] = words(after).filter((word) => word !== 'worth')
  if (typed || joint !== 'of') return false
  const isLost = [...words(before).slice(-3), ...rest.slice(0, 2)].some((word) => LOSING.includes(word))
  return isLost && !SPENT_BY_OUTAGES.includes(what) && !TROUBLE.test(what)
}

const BEYOND = words('over above beyond past')
const LIMITS = words('budget allowance limit slo sla target')

/** "We're 20 minutes over budget", but not the question "is 20 minutes over budget?" or "down 20 minutes over the weekend". */
function isBeyondLimit({ before, after }: Beside): boolean {
  const [next = '', ...rest] = words(after).slice(0, 4)
  const isAsked = ['is', 'was', 'would'].includes(words(before)[0] ?? '')
  return BEYOND.includes(next) && rest.some((word) => LIMITS.includes(word)) && !isAsked && !TROUBLE.test(before)
}

export function isUnknownDifference(beside: Beside): boolean {
  const { value, before, after, typed } = beside
  if (/(?<!followed|hit) by $/i.test(before)) return true
  if (isShare(value)) return /^ (?:longer|shorter|more|less|fewer|worse|faster|slower)\b/i.test(after)
  return !typed && isBeyondLimit(beside)
}

const COMPARED = new RegExp(String.raw`^ (?:longer|${SHORTER}|later|earlier(?! (?:this|in|on)\b| $))\b`, 'i')
const WENT_ON = /\b(?:(?:dragged|gone|went|carried) on|lasted|continued)(?: for)? another $/i

export function isDifference({ before, after, isLater }: Beside): boolean {
  if (isLater) return false
  const tookMore = /^ more\b/i.test(after) && /\b(?:was|been|took|lasted) $/i.test(before)
  return tookMore || COMPARED.test(after) || WENT_ON.test(before)
}

const UP_FOR = /\b(?:up|fine|ok|back|stable|healthy|recovered)(?: again)? for (?:about )?$|\bup $/i

export function isGap({ before, after }: Beside): boolean {
  if (UP_FOR.test(before)) return true
  return /^ (?:later|apart)\b/i.test(after) && !/\b(?:for|another|down) $/i.test(before)
}

const TO_RESPOND =
  /^(?: of (?:that|it|which))? (?:to|before) (?:\w+ )?(?:detect|notice|find|fix|roll|ack|page|diagnose|respond)/i

export function isResponseStep({ before, after, isWhole }: Beside): boolean {
  if (TO_RESPOND.test(after)) return true
  // After the outage's own length, any verb will do: "9 minutes to drain".
  if (isWhole && /^ to [a-z]/i.test(after)) return true
  const stepAt = before.search(RESPONSE)
  if (stepAt < 0) return false
  return !TROUBLE.test(before.slice(stepAt) + after) && !/\b(?:for|from) $/i.test(before)
}

export const isPart = ({ before, after, isLater }: Beside): boolean =>
  isLater && (INSIDE.test(`${before}#${after}`) || /\btotal|\bafter $/i.test(before))

export const isBeforeMoment = ({ before }: Beside): boolean =>
  /(?:\bhad|'d) (?:already been|been(?=.*already)) (?:\w+ ){1,3}$/i.test(before)

export function isOfOtherService({ before, isWhole, typed }: Beside): boolean {
  if (typed || !isWhole) return false
  const [, subject = ''] = /(\w+) (?:was|were|went) /i.exec(before) ?? []
  return hasUncommonWord(subject)
}

/** All that may stand before the length of a second outage. */
const LEADS_ON =
  /^(?:\W|\b(?:and|plus|then|also|again|another|later|an?|the|second|one|more|it|we|was|were|had|went|for|from|on|of|at|about|around|roughly|so|that's|duration|fully|total|down|out|outage|incident|blip|offline|degraded|errors|fail\w+|users|requests|traffic|theservice)\b)*$/i

function isSaidOfOutage({ before, after }: Beside): boolean {
  if (isPlainReport(before) && isPlainReport(nextWord(after))) return true
  return TROUBLE.test(before.split(' ').slice(-4).join(' '))
}

export function isItsTime(beside: Beside): boolean {
  const { value, before, isLater, isWhole, typed } = beside
  const isSecondLength = isWhole && value.kind === 'length'
  if (isSecondLength) return LEADS_ON.test(before) && isSaidOfOutage(beside)
  if (!isLater || isSaidOfOutage(beside)) return true
  return isBlank(before) ? typed !== undefined && before === ' ' : isPlainReport(before)
}

export function isItsDay({ before, phrase, isLater }: Beside): boolean {
  const isOfOtherEvent = CAUSE.test(phrase) || /\b(?:like|as|than|before|after|fix\w*|until)\b/i.test(before)
  if (isOfOtherEvent) return false
  if (isPlainReport(before)) return true
  if (isLater) return false
  return hasTime(phrase) || TROUBLE.test(phrase) || /\b(?:about|review\w*|retro|regarding)\b/i.test(before)
}

/** "Availability hovered at 85%" */
const UPTIME_STOOD_AT = /\b(?:availability|uptime|sli)(?: \w+){1,2} (?:at|to|around|about|near) $/i
const BEFORE_SPARED =
  /\b(?:availability|uptime|success|(?<!not |n't )(?:fine|ok|worked|working) for)(?: (?:was|at|of|only|dropped|fell|dipped|down|to|around|about))* $/i
const AFTER_SPARED = /^ (?:availab|uptime)|^(?: \w+){0,4}(?: not|n't) (?:affected|impacted|hit)\b/i

export function isSparedShare({ value, before, after }: Beside): boolean {
  if (sideOf(before, `${value.text} ${after}`) === 'good') return true
  const isLevel = UPTIME_STOOD_AT.test(before) && !/\b(?:by|loss|drop)\b/i.test(before)
  return isLevel || BEFORE_SPARED.test(before) || AFTER_SPARED.test(after)
}

/** With these, a share isn't the one of the whole outage. */
const PEAK_OR_USUAL = /\b(?:peak\w*|spik\w+|ramp\w*|up to|all but|except|usual\w*|normal\w*|baseline|threshold)\b/i
/** With these, a share may as well be what still worked. */
const TWO_SIDED =
  /\b(?:not?|never|except|but|up|back|left|remain\w*|still|could|able|serv\w+ing|served|online|availab\w+|uptime|sli|reachable|alive|running|normal|stable|green|recovered|restored|succe\w+|ok|okay|fine|good|healthy|work\w*|budget|more(?! like)|(?:dropped|fell|down|dipped) (?:to|by))\b|n't\b/i

/** The words after what it's a share of, as in "30% of logins failed". */
const afterItsNoun = ({ value, after }: Beside): string =>
  after.replace(value.kind === 'part' ? /^ (?:of )?\w+/ : /^ of (?:the |our |all )*\w+/, '')

/** Whether a share is the part of users or requests that was hit, and not a metric, a peak or the part that still worked. */
export function isHitImpact(beside: Beside): boolean {
  const { value, before, after, phrase, typed, isLater } = beside
  if (CAUSE.test(phrase) || PEAK_OR_USUAL.test(before + nextWord(after))) return false
  const isOfAudience = AUDIENCE.test(before + value.text + after)
  // "Revenue down 40%", "deploy to 10% of hosts went bad"
  if (!isOfAudience && (typed === 'note' || /\w down $/i.test(before))) return false
  if (sideOf(before, `${value.text} ${after}`) === 'bad') return true
  // In a typed command, a share with no word before it is the impact, unless "of …" or a word such as "available" follows.
  const isTypedValue = typed === 'values' && isBlank(before)
  if (isTypedValue && !/^ of\b/.test(after) && !TWO_SIDED.test(nextWord(after))) return true
  if (TWO_SIDED.test(`${before} ${after}`)) return false
  const rest = afterItsNoun(beside)
  if (isTypedValue && (isOfAudience || !isLater || isPlainReport(rest))) return true
  // Otherwise it needs a word for trouble, or no uncommon word beside it that could name some other metric.
  return TROUBLE.test(isOfAudience ? before + after : after) || !hasUncommonWord(before + rest)
}

export function isRepeatCount({ value, before, after }: Beside): boolean {
  const isCount = Number.isInteger(value.value) && value.value > 0
  // "Twice as long"
  if (!isCount || /^ as\b/i.test(after)) return false
  if (value.kind !== 'times') return /^ ?[x×*] ?$|^ (?:\w+ )?(?:outage|incident|blip)s\b/i.test(after)
  return (isPlainReport(before) || before.trim() === 'each') && /^(?:\W|for|each|on)*$/i.test(after)
}

/** The 10 of "10-20%". */
const LOW_END_OF_SHARES = /(?<![\d.])[\d.]+(?=(?:[-–]| to )[\d.]+ ?%)/

export function mayChangeNeighbour({ value, before, phrase, isWhole }: Beside): boolean {
  // A larger factor is more likely part of a name, such as x86 or x509.
  if (isWhole && /^ ?[x×]\d$/.test(before + value.text)) return true
  return isBlank(before) && phrase.includes('%') && LOW_END_OF_SHARES.exec(phrase)?.[0] === value.text
}

/** "Twice as long", "40 people called" */
const countsOthers = (after: string): boolean =>
  /^ (?:as long|normal|traffic)/i.test(after) ||
  /^ (?:people|\w+ (?:wrote|called|complained))\b(?! (?:were|aff|hit|could))/i.test(after)

/** "Postgres 16 crashed" */
function isPartOfName({ value, before, after }: Beside): boolean {
  if (value.kind !== 'number' || !/^ \p{L}/u.test(after) || AUDIENCE.test(after)) return false
  return hasUncommonWord(before.trim().split(' ').at(-1) ?? '')
}

/** A number with words beside it is a part of a typed line's note, unless it's added to the time: "20m and 5". */
function isInTypedNote({ before, after, typed, isLater }: Beside): boolean {
  const hasWords = after !== '' || !isBlank(before)
  return typed !== undefined && isLater && hasWords && !/^\s*(?:and|plus) $/.test(before)
}

/** The words on one of its sides are none that a report has. */
function isAmidOtherWords({ before, after, isLater }: Beside): boolean {
  const hasOtherNoun = !isPlainReport(nextWord(after)) && !TROUBLE.test(after)
  // Before the outage's time, a space at the end means that another value follows, which the number may count.
  if (hasOtherNoun && (isLater || !after.endsWith(' '))) return true
  return isLater && !isPlainReport(before) && !TROUBLE.test(before + after)
}

export function isOtherCount(beside: Beside): boolean {
  const hasUnit = beside.value.kind !== 'times' && beside.value.kind !== 'number'
  return (
    hasUnit || countsOthers(beside.after) || isPartOfName(beside) || isInTypedNote(beside) || isAmidOtherWords(beside)
  )
}
