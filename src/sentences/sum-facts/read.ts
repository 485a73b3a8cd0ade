// Puts the numbers of a question together, once it is known what each of them is: shares go to their outage, repeats are multiplied,
// and a clock range with its own length beside it is one outage. A number that doesn't fit in makes the whole reading impossible.

import type { Facts, QuestionType } from '../../core/question.ts'
import { omitUndefined } from '../../lib/omit-undefined.ts'
import { windowSeconds } from '../../values/calendar.ts'
import { TROUBLE } from '../../values/outage/roles.ts'
import type { Outage } from '../../values/outage/types.ts'
import { exact } from '../../values/scan/numbers.ts'
import { lengthAsTyped } from '../../values/time.ts'
import type { Clock, ScannedValue } from '../../values/types.ts'
import { countsOf, elapsedSecondsOf, spentBeforeOf, tiersOf } from './amounts.ts'
import { CHECKS } from './claims.ts'
import { excludedOf, isBesideOutage, outagesOf } from './downtime.ts'
import { weightedSeconds } from './option-texts.ts'
import {
  IMPOSSIBLE,
  impossible,
  LabelledMessage,
  type LabelledQuantity,
  percentOf,
  secondsOf,
  targetOf,
  wantsPace,
} from './parts.ts'
import { systemOf } from './system.ts'
import { repeatsOf, windowOf } from './windows.ts'

/** The facts of a question; undefined where its numbers can't all play the parts given. */
export function readFacts(
  text: string,
  wanted: QuestionType,
  parts: readonly LabelledQuantity[],
  clock: Clock,
  known: Facts = {},
): Facts | undefined {
  // "The 23 minute one was partial" points at an outage, and tells no new one.
  const isPointer = ({ from, value }: ScannedValue): boolean =>
    wanted !== 'remove' &&
    /\b(?:the|that|those|these|such) $/i.test(text.slice(0, from)) &&
    known.outages?.some(({ seconds }) => seconds === value) === true
  const roles = parts.map(
    (part): LabelledQuantity =>
      part.role === 'outage' && isPointer(part.quantity) ? { ...part, role: 'none' } : part,
  )
  try {
    return assemble(new LabelledMessage(text, wanted, roles, clock, known))
  } catch (error) {
    if (error === IMPOSSIBLE) return undefined
    throw error
  }
}

export const EACH = /\b(?:each|apiece|every time|at a time|a piece|a pop|per (?:outage|incident|failure|time))\b/i
export const TOTAL = /\b(?:total|together|altogether|in all|all in all|overall|combined|sum(?:med)?|adds? up)\b/i

/** "Which burn rate uses up the budget in 6 hours?" */
const ALL_OF_IT =
  /\b(?:(?:uses?|eats?|burns?) (?:up|through)|exhaust|empt|deplet|drain|wipe|whole|entire|(?:full|all (?:of )?the) (?:\S+ ){0,3}budget|gone in)/i

const NAMES_TARGET = /\b(?:slo|target|objective|goal)(?:['’]s| (?:is|was|were|had|been|of|just|only|actually))*:? $/i

const NAMES_MEASUREMENT = /^\W*(?:success|sli|failure rate)\b(?!.*(?:target|slo|goal|objective|must|should))/i

const ALL_FAIL =
  /\b(?:max(?:imum)?|highest|fastest)(?: possible)? burn|\beverything(?: is|['’]s)? (?:fail|down)|\b(?:complete|total|full) outage|\b(?:completely|fully|hard) down/i

const EQUALS = /\b(?:is|means?|allows?|gives?|equals?)(?: about| really)? $|= ?$/i

function metricOf(text: string): Facts['metric'] {
  if (/mttd|detect/i.test(text)) return 'mttd'
  return /mtta|acknowledg|to ack/i.test(text) ? 'mtta' : 'mttr'
}

const isMinutes = (seconds = 0): boolean => seconds >= 60 && seconds < 3600

/** The seconds between failures. "Twice a month" is one every 15 days, and "0.001 failures an hour" one every 1,000 hours. */
function mtbfOf(message: LabelledMessage): number | undefined {
  const [count, period, other] = message.of('mtbf')
  if (count?.kind === 'rate' && count.value > 0 && !period) return Math.round(1 / count.value)
  const isCount = (count?.kind === 'times' || count?.kind === 'number') && count.value > 0
  return isCount && period && !other ? exact(secondsOf(period) / count.value) : message.one('mtbf', secondsOf)
}

/** The time to repair, in seconds. A bare number takes its unit from the thread, or as in "breaks every 5000 hours, takes 6 to fix". */
function mttrOf(message: LabelledMessage, mttr: ScannedValue): number {
  if (mttr.kind !== 'number') return secondsOf(mttr)
  if (isMinutes(message.known.mttr)) return 60 * mttr.value
  return message.of('mtbf').some(({ text }) => /\d ?h/i.test(text)) ? 3600 * mttr.value : secondsOf(mttr)
}

/** The time that a service was up, and the time that it's out of, in seconds. Undefined if the message counts requests. */
function uptimeOf(message: LabelledMessage, window?: string): { up: number; outOf: number | undefined } | undefined {
  const [up, ...moreUp] = message.of('good')
  // Good and total minutes are counted like requests.
  if (!up || moreUp.length > 0 || message.has('failed')) return undefined
  const [total] = message.of('total')
  const wholeLength = [...message.of('window'), ...message.of('total')].find(({ kind }) => kind === 'length')
  const isInHours = /\d ?h/.test((wholeLength ?? up).text)
  // "Up 715 hours out of 744" names the unit once.
  const bareHours = !wholeLength && !window && total?.kind === 'number' ? total.value : undefined
  const isTime = total ? isInHours && (total === wholeLength || bareHours) : up.kind === 'length' || isInHours
  if (!isTime) return undefined
  return {
    up: up.kind === 'length' ? up.value : 3600 * up.value,
    outOf: bareHours ? 3600 * bareHours : wholeLength?.value,
  }
}

/** "Up for 719 of 720 hours" says how long it was down, and "up 23 hours and down 1" how long the window was. */
function factsFromUptime(
  message: LabelledMessage,
  outages: readonly Outage[],
  namedWindow?: string,
): Facts | undefined {
  const uptime = uptimeOf(message, namedWindow)
  if (!uptime) return undefined
  const { up, outOf } = uptime
  const statedDown = weightedSeconds(outages)
  const window =
    namedWindow ?? lengthAsTyped(outOf ?? (statedDown > 0 ? up + statedDown : impossible('uptime of what')))
  const impliedDown = exact(windowSeconds(window) - up)
  const isPlausible = impliedDown > 0 && impliedDown < up
  const contradictsOutages = statedDown > 0 && Math.abs(impliedDown - statedDown) > 60
  if (!isPlausible || contradictsOutages) impossible('an uptime that does not add up')
  return { window, outages: statedDown > 0 ? outages : [{ seconds: impliedDown }] }
}

const ALLOWS = /\b(?:allow\w*|budget|tolerat\w+|permit\w*|unavailab\w+|downtime|max\w*|at most|no more than)\b/i

/** "We're allowed 1% downtime" is a target of 99%. */
function targetFromValue(message: LabelledMessage, target: ScannedValue): number {
  const isResult = /\bI (?:get|got|make (?:it|that)|calculated) $/i.test(message.before(target))
  if (isResult && CHECKS.test(message.text) && message.has('outage')) impossible('a result as the target')
  const isBudget = target.kind === 'percent' && target.value > 0 && target.value <= 0.1
  const isAllowance = isBudget && ALLOWS.test(`${message.before(target)} ${message.after(target)}`)
  return isAllowance ? exact(100 - percentOf(target)) : targetOf(target)
}

/** Rules out a target and a measurement that the words beside them call something else. */
function checkPercentages(message: LabelledMessage): void {
  const { target } = message.known
  if (target && message.introduces('target', NAMES_MEASUREMENT)) impossible('a measurement as the target')
  if (target && message.introduces('attained', NAMES_TARGET)) impossible('the target as a measurement')
  const isLeftOut = message
    .of('none')
    .some((number) => number.kind === 'percent' && /^ slo\b/i.test(message.after(number)))
  if (!target && !message.has('target') && isLeftOut) impossible('a target without a part')
  if (message.of('attained').some((number) => message.side(number) === 'bad'))
    impossible('a success rate that failed')
}

/** Rules out an outage that is only a figure to check, and a count that can't be matched with the outages. */
function checkOutages(message: LabelledMessage, outages: readonly Outage[], repeats: number | undefined): void {
  const { text, wanted, known } = message
  // "Is 43 minutes right for 99.9?" doesn't report an outage.
  const isChecked = message.introduces('outage', EQUALS) && CHECKS.test(text) && !TROUBLE.test(text)
  if (outages[0] && wanted === 'budget' && !known.target && isChecked) impossible('a figure to check as an outage')
  if (outages[1] && repeats !== undefined && repeats !== 1 && repeats !== outages.length)
    impossible('repeats of which outage')
  const countsOutages = (number: ScannedValue): boolean =>
    number.value > 1 &&
    (number.kind === 'times' || /^ (?:\w+ )?(?:outages|incidents|ones|blips)\b/i.test(message.after(number)))
  // "3 outages of 5 minutes each" mustn't be read as one outage with the 3 left over.
  const lacksCount = outages.length === 1 && repeats === undefined && wanted !== 'correct' && EACH.test(text)
  if (lacksCount && message.of('none').some(countsOutages)) impossible('each of how many')
}

/** The only outage with the share that failed, if the success rate was measured during it and not over the window. */
function weightedBySuccessRate(
  message: LabelledMessage,
  [only, other]: readonly Outage[],
  attained = 100,
): Outage | undefined {
  if (!only || other || only.percent !== undefined || attained >= 100 || !isBesideOutage(message)) return undefined
  const wentWell = /availab|uptime|succe|\bsli|\bonly|\bup\b|\bserv|\bto \d/i.test(message.text)
  if (attained < 97 && !wentWell && !message.of('attained').some((each) => message.side(each)))
    impossible('nothing says that this share went well')
  return { ...only, percent: exact(100 - attained) }
}

/** Planned work inside the outage shortens it, so its clock times no longer hold. */
function withoutPlanned(
  outages: readonly Outage[],
  { inside, seconds }: ReturnType<typeof excludedOf>,
): readonly Outage[] {
  const [first] = outages
  if (!inside || !first) return outages
  return [omitUndefined({ ...first, from: undefined, written: undefined, seconds: first.seconds - seconds })]
}

/** "Twice, 15 minutes each" is one outage of half an hour, and "six hours in 4 outages" is one of six hours. */
function multiplyOutages({ text, wanted }: LabelledMessage, outages: readonly Outage[], times = 1): Facts['outages'] {
  const [first, second] = outages
  if (!first) return undefined
  const isTotal = TOTAL.test(text) || (wanted === 'mend' && !EACH.test(text))
  if (second || isTotal || times === 1) return outages
  return [omitUndefined({ percent: first.percent, seconds: exact(first.seconds * times), times })]
}

/** Whether how often it happened is a fact of its own, and isn't in the outages already. */
function keepsRepeats(message: LabelledMessage, outages: readonly Outage[], repeats: number | undefined): boolean {
  if (outages[1] && repeats === outages.length) return false
  return message.wanted === 'mend' || (outages.length === 0 && (message.wanted !== 'budget' || message.has('mttr')))
}

/** "How fast do we burn if everything fails?" has an error rate of 100% without a number. */
function asksRateOfFullOutage(message: LabelledMessage): boolean {
  const asksRate = message.wanted === 'burn' || (message.wanted === 'runout' && !message.has('burn'))
  return asksRate && ALL_FAIL.test(message.text)
}

/** All facts of a labelled message. Any step may rule the reading out, by `impossible`. */
function assemble(message: LabelledMessage): Facts {
  const { text, wanted, known } = message
  checkPercentages(message)
  const { outages, errorRate, unitless } = outagesOf(message)
  const window = windowOf(message)
  const repeats = repeatsOf(message, window ?? known.window)
  const uptime = factsFromUptime(message, outages, window)
  const counts = uptime ? {} : countsOf(message)
  const excluded = excludedOf(message, outages)
  const system = message.has('part') || message.has('copies') || message.has('need') ? systemOf(message) : {}
  const [first, second] = outages
  const attained = message.one('attained', percentOf)
  checkOutages(message, outages, repeats)
  const weighted = weightedBySuccessRate(message, outages, attained)
  // A question about a full outage implies an error rate of 100%, without any number for it.
  const allFail = !first && attained === undefined && counts.failed === undefined && asksRateOfFullOutage(message)
  const spendsWholeBudget = wanted === 'burn' && first && !message.has('burn') && ALL_OF_IT.test(text)
  return omitUndefined({
    target: message.one('target', (each) => targetFromValue(message, each)),
    attained: weighted ? undefined : attained,
    errors: errorRate ?? (allFail ? 100 : undefined),
    outages: multiplyOutages(message, weighted ? [weighted] : withoutPlanned(outages, excluded), repeats),
    excluded: excluded.seconds > 0 && !excluded.inside ? excluded.seconds : undefined,
    deducted: excluded.inside && !first ? excluded.seconds : undefined,
    unitless,
    window,
    ...counts,
    repeats: keepsRepeats(message, outages, repeats) ? repeats : undefined,
    gone: wantsPace(wanted) ? elapsedSecondsOf(message) : undefined,
    ...(spendsWholeBudget && { used: 100 }),
    ...spentBeforeOf(message),
    burn: message.one('burn', ({ value, kind }) =>
      (kind === 'times' || kind === 'number') && value > 0 ? value : impossible('a burn rate is a number'),
    ),
    ...system,
    metric: wanted === 'mend' && second ? metricOf(text) : undefined,
    mtbf: mtbfOf(message),
    mttr: message.one('mttr', (each) => mttrOf(message, each)),
    // "6000/month" is scanned as so much a second.
    bill: message.one('bill', ({ kind, value }) =>
      kind === 'rate' ? Math.round(value * 2_592_000 * 100) / 100 : value,
    ),
    tiers: tiersOf(message),
    ...uptime,
  })
}
