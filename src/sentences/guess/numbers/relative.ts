// Follow-ups that the labels can't say: "it hit everybody", a missing unit, "one is enough", and a change of one credit tier.

import type { Facts, Question } from '../../../core/question.ts'
import { omitUndefined } from '../../../lib/omit-undefined.ts'
import { scanFully } from '../../../values/scan/full-scan.ts'
import { secondsOf, UNIT } from '../../../values/scan/lengths.ts'
import { exact } from '../../../values/scan/numbers.ts'
import type { Clock, ScannedValue } from '../../../values/types.ts'
import { joinsIn } from '../../sum-facts/joins.ts'
import { isPercent } from '../../sum-facts/parts.ts'
import { knownIn } from '../../sum-facts/thread.ts'
import { pointedAt, type Sentence } from '../sums/follow-up.ts'

interface FollowUp {
  readonly text: string
  /** The message's only amount. */
  readonly amount: ScannedValue | undefined
  readonly before: Question
  /** The index of the outage that the message points at, or -1 for the last one. */
  readonly outageIndex: number
}

interface Change {
  /** Matches the message with its amount as "#". A message with an amount needs a pattern that has the "#". */
  readonly pattern: RegExp
  apply(facts: Facts, followUp: FollowUp): Facts | undefined
}

const ONLY_UNIT = new RegExp(
  String.raw`(?<![\p{L}'’]|\b(?:an?|one|few|the|all|last|what a) )(?=\p{L}{3}|^)${UNIT}`,
  'iu',
)

/** A clause says that everybody was hit only if it has no words but these. "Everyone else was fine" has. */
const EVERYBODY = String.raw`every(?:body|one)|all of (?:them|it)|all (?:of )?(?:the |our )?(?:\w{3,}s|traffic)|every \w+(?= had| was)|(?<=(?:was|were|been|as) )(?:global|total)|(?:full|total|complete) (?:outage|blackout|impact)s?|(?:fully|completely|totally|hard) down`
const LEAD =
  "(?:and|but|so|ok|no|nope|nah|nvm|would|be|sorry|wait|oh|actually|what|about|if|it(?:['’]?[sd])?|that|the|first|second|last|one|both|we|had|been|was|were|hits?|affected|down|for|count|treat|make|call|as|a|assum(?:e|ing)|suppose|pretend|say|really|basically)"
const TAIL =
  '(?:had|been|was|were|got|hit|affected|impacted|down|out|failed|actually|really|then|though|instead|sadly|after all|to be safe)'

/** Sets the impact of the outages that are meant to 100%, for "and if it had been everybody?". Undefined if there's none to change. */
function setFullImpact(facts: Facts, { text, outageIndex, before }: FollowUp): Facts | undefined {
  const { outages = [], errors } = facts
  if (errors !== undefined) return { ...facts, errors: 100 }
  const tellsNewOutage = /\b(?:again|another)\b/i.test(text)
  const meantOutages = /\bboth\b/i.test(text) ? outages : outages.slice(outageIndex).slice(0, 1)
  const hasImpactToSet = meantOutages.some(({ percent }) => percent || before.open === 'missing')
  if (tellsNewOutage || !hasImpactToSet) return undefined
  return {
    ...facts,
    outages: outages.map((outage) => (meantOutages.includes(outage) ? { ...outage, percent: 100 } : outage)),
  }
}

/** Makes an outage of a number that lacked its unit. After "down for 12" and "12 what?", both "minutes" and "12 minutes" do. */
function giveUnit({ unitless, errors, ...facts }: Facts, { text, amount }: FollowUp): Facts | undefined {
  if (!unitless || /^\W*not\b/i.test(text)) return undefined
  const isOtherAmount = amount && (amount.kind !== 'length' || Number.parseFloat(amount.text) !== unitless)
  if (isOtherAmount) return undefined
  const seconds = amount ? amount.value : unitless * secondsOf(ONLY_UNIT.exec(text)?.[0] ?? '')
  return seconds > 0 ? { ...facts, outages: [omitUndefined({ seconds, percent: errors })] } : undefined
}

/** Sets how a simple system's parts are joined: "one is enough" puts them in parallel, and "we need both" in series. */
function joinParts({ need, ...facts }: Facts, { text }: FollowUp): Facts | undefined {
  const { parts, copies } = facts
  if (!parts) return undefined
  const isFlatSystem = parts.every((part) => part.copies === undefined) && (copies || parts.length > 1)
  const saysSomethingElse =
    /\b(?:not|either way|fair|good|thanks|add|more|another|two|three|four|what is|what['’]s)\b|n['’]t/i.test(text)
  if (!isFlatSystem || saysSomethingElse) return undefined
  const { any, all } = /^\W*(?:both|all)\W*$/i.test(text) ? { any: false, all: true } : joinsIn(text)
  if (any === all) return undefined
  if (all) return { ...facts, joined: 'all' }
  // Among three parts, "one is enough" may mean only some of them.
  return parts.length < 3 ? { ...facts, joined: 'any' } : undefined
}

const CHANGES: readonly Change[] = [
  {
    pattern: new RegExp(
      String.raw`^(?!.*#)(?:(?:${LEAD},? )*|.*[,.;] (?:${LEAD} )+)(?:${EVERYBODY})(?: ${TAIL})*(?:\W*$|, (?:then|what|how|not|sorry))`,
      'i',
    ),
    apply: setFullImpact,
  },
  { pattern: new RegExp(`^[^#]*#|${ONLY_UNIT.source}`, 'iu'), apply: giveUnit },
  { pattern: /^[^#]*\b(?:both|all|either|any|one|series|parallel|redundant)\b/i, apply: joinParts },
]

const LONGEST = 120

/** These change a value by so much instead of naming a new one. The labels would take the difference for the value. */
const RELATIVE = [
  /(?:^\W*|\b(?:it|that|errors|rate|traffic|(?<=(?:if|request|order) )volume)(?:['’]s| has| just| is)* )(?:doubl|tripl|halv)e[sd]\b(?! (?:the|our|my))|^\W*(?:double|triple|halve) (?:it|that)\b/i,
  /\b(?:twice|half|double) (?:as long|the (?:time|length|duration))\b|\b(?:seconds|minutes|hours)\W+not (?:seconds|minutes|hours)\b/i,
  /\b(?:overr[au]n|(?:ran|went) over)(?: by)? \d|\b(?:one more|another|an extra|add a) nine\W*$/i,
  /\dk? of (?:those|them|these)\b(?!.*\b(?:real|rest|never|so \d+|not (?!count))).*(?:false|n['’]?t count|not count|as good|test|bots?\b|exclud|bogus|duplicate|them off\b|were fine)/i,
  /\b(?:back to|with|use|keep|against) (?:the |our )?(?:original|previous|old|real|actual|normal|usual) (?:target|slo|objective|window|numbers?|one)\b|\b(?:first|original) (?:target|slo|objective|window) again\b|\b(?:target|slo|objective|window) back\b/i,
]

/** Whether a follow-up changes a value without naming the new one, as "twice as long" and "one more nine" do. */
export const isRelative = (text: string): boolean =>
  text.length <= LONGEST && RELATIVE.some((each) => each.test(text))

/** A value in digits, or a length in words such as "half an hour". A unit alone and "a second" are no amounts. */
const isAmount = ({ kind, text }: ScannedValue): boolean =>
  /\d/.test(text) || (kind === 'length' && text.includes(' ') && !/^a second$/i.test(text))

/** The thread's facts after the first of CHANGES that fits. None fits a message with several amounts. */
function applyFirstChange(message: Sentence, before: Question): Facts | undefined {
  const { text, quantities } = message
  const amounts = quantities.filter(isAmount)
  if (amounts.length > 1) return undefined
  const [amount] = amounts
  const known = knownIn(before)
  const masked = amount ? `${text.slice(0, amount.from)}#${text.slice(amount.to)}` : text
  const pointers = quantities.filter((quantity) => quantity !== amount)
  const outageIndex = pointedAt(known.outages ?? [], { ...message, quantities: pointers }) ?? -1
  // A pattern's match has to cover the amount, if there is one.
  const fitting = CHANGES.filter(({ pattern }) => pattern.exec(masked)?.[0].includes('#') === (amount !== undefined))
  return fitting.flatMap(({ apply }) => apply(known, { text, amount, before, outageIndex }) ?? [])[0]
}

/** The thread's facts for each thing that "it hit everybody" or "make the 25% tier 30%" may mean. Empty for other messages. */
export function factsAfterChange(text: string, before: Question, clock: Clock): Facts[] {
  if (text.length > LONGEST) return []
  const message = { text, quantities: scanFully(text), ...clock }
  const changed = applyFirstChange(message, before)
  if (changed) return [changed]
  return before.facts.tiers ? withOneTier(knownIn(before), message) : []
}

/** With these, a percentage is a new tier, or no tier at all. */
const OTHER =
  /\b(?:add\w*|also|too|another|plus|forgot|an? (?!\d)|second (?!tier|one)|each|all|every|both|target|slo|reach|hit|enough|meet|promise|allow\w*|(?<!rather )than|without|remove)\b/i
const OF_SOMETHING =
  /^ (?!(?:instead|now|then|avail\w*|uptime|back|credit|tier|though|actually|sorry|please|for|on)\b)\p{L}/iu
const BORDER = /\b(?:tier|threshold|border|kicks? in|cut-?off)\b/i
const CREDIT = /\b(?:tier|credits?|back|refund|pays?)\b/i

/** A quantity as a credit tier holds it: 25 for both "25%" and "25". NaN for any other kind, such as a length. */
function tierValueOf(quantity: ScannedValue): number {
  if (isPercent(quantity)) return exact(100 * quantity.value)
  return quantity.kind === 'number' ? quantity.value : Number.NaN
}

/** Reads "make the 25% tier 30%". Returns the facts for each credit tier that it may mean, and none for any other message. */
function withOneTier(facts: Facts, { text, quantities }: Sentence): Facts[] {
  const { tiers = [] } = facts
  const amounts = quantities.filter((each) => !/^(?:one|first|second|third)$/i.test(each.text))
  const values = amounts.map(tierValueOf)
  // Of two values one is new, and the other says which tier is meant.
  const inTiers = values.length === 2 ? values.filter((each) => tiers.some((tier) => tier.includes(each))) : []
  const old = /\b(?:not|instead of|rather than) \d/i.test(text) ? inTiers.at(-1) : inTiers[0]
  const [value, other] = values.filter((each) => each !== old)
  const isOnePercentage = value !== undefined && other === undefined && value <= 100
  if (!isOnePercentage || OTHER.test(text)) return []
  // "The db is at 80% CPU" is a percentage of something else.
  if (OF_SOMETHING.test(text.slice(amounts.at(-1)?.to))) return []
  // "Which tier is 99.2 in?" asks about an availability.
  if (/\b(?:which|what) (?:tier|credit)|credit (?:at|for|if)|users|customers|requests/i.test(text)) return []
  // From 90 up to just below 100, the value is the availability at which a tier begins. Any other is its credit.
  const isBorder = value >= 90 && value < 100
  // "25% below 98" is a whole tier.
  const changesBorder = BORDER.test(text) || (old !== undefined && old >= 90)
  const changesCredit = amounts.some(isPercent) && (old !== undefined || CREDIT.test(text))
  if (!(isBorder ? changesBorder : changesCredit)) return []
  return tiers.flatMap(([below, credit], at) => {
    if (old !== undefined && !tiers[at]?.includes(old)) return []
    return { ...facts, tiers: tiers.with(at, isBorder ? [value, credit] : [below, value]) }
  })
}
