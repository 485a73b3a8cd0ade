// Rules on the time that a sum counts. A period that the message names becomes the window, in place of the usual 30 days. Planned work
// is taken off its outage, and Nines asks what counts if an outage overlaps a maintenance window, because teams differ on that.

import { isDeepStrictEqual } from 'node:util'
import { type Call, withArguments } from '../../../core/call.ts'
import type { ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import {
  askAboutMaintenance,
  EXAMPLE,
  hasSameTimes,
  outagesAfter,
  rangesIn,
  withPlannedPartOff,
} from '../../../features/budgets/typed/maintenance.ts'
import { askForWindow, offer, restsOnWindow } from '../../../features/budgets/typed/offers.ts'
import { aboutText, spanText } from '../../../lib/format/numbers.ts'
import { fromNumber } from '../../../lib/math/rational.ts'
import { ITS_LINE, quoted, Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { overlap } from '../../../values/kind.ts'
import { overlapInTime } from '../../../values/outage/doubts.ts'
import { PLANNED } from '../../../values/outage/planned.ts'
import { outagesText } from '../../../values/outage/print.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import type { Outage } from '../../../values/outage/types.ts'
import { type StatedPeriod, statedPeriods } from '../../../values/periods/stated.ts'
import { scan } from '../../../values/scan/scan.ts'
import { lengthAsTyped } from '../../../values/time.ts'
import type { Clock, ScannedValue } from '../../../values/types.ts'
import { isTimed, valuesIn } from '../../../values/values.ts'
import { endingAt } from '../../../values/window.ts'
import { wordsAround } from '../../sum-facts/parts.ts'
import { knownIn } from '../../sum-facts/thread.ts'
import type { Rule } from '../intent.ts'
import { inDoubt } from '../intents/ask-back.ts'
import { isRemark, overWindow } from '../intents/service-hours.ts'
import { inWords } from '../sums/paraphrase.ts'

const SIX_DAYS = 6 * 86_400

/** Whether a question back leaves nothing open but the window. */
const onlyAsksWindow = ({ code, choices }: Refusal, { raw }: Call): boolean =>
  code === 'which' &&
  choices.some(({ call }) => call.raw.window !== raw.window || !(raw.outages ?? raw.excluded)) &&
  choices.every(({ call }) => isDeepStrictEqual({ ...call.raw, window: '' }, { ...raw, window: '' }))

/** Whether a period only says when an outage was, as "yesterday" does in "down 47 minutes yesterday". It's then no window. */
function datesOutage(period: StatedPeriod, text: string): boolean {
  const clause = wordsAround(text, period, /[,.;?] /)
  const isAsked =
    ['what', 'whats', 'how'].includes(words(clause)[0] ?? '') ||
    /^[^,.;]*\?/.test(text.slice(period.to).replace(/\.\d/g, ''))
  return scan(clause).some(isTimed) || TROUBLE.test(clause) || !isAsked
}

/** Whether the reader has already made the window of a value, which it can for a length and a whole calendar unit. */
function isPlainWindow(value: ScannedValue, periods: readonly StatedPeriod[]): boolean {
  const isWindow =
    value.kind === 'period' || (value.kind === 'length' && (value.value >= 86_400 || !!value.parts?.word))
  return isWindow && !periods.some((period) => period.kind !== 'whole' && overlap(period, value))
}

/** Whether a call says that some budget was spent: by outages, a measured availability or a used share. */
const hasSpending = ({ raw }: Call): boolean => Boolean(raw.outages ?? raw.attained ?? raw.used)

/** The periods that may be the call's window. `isAsked` is false if they may only say when an outage was. */
function possibleWindows(call: Call, text: string, clock: Clock): { periods: StatedPeriod[]; isAsked: boolean } {
  const all = statedPeriods(text, clock)
  const { window } = call.raw
  const isSettled = window && (window.includes('@') || scan(text).some((value) => isPlainWindow(value, all)))
  // A budget is that of its whole window, however much of it has passed.
  const isBalance = call.form === 'left' && hasSpending(call)
  const candidates = isSettled ? [] : all.filter(({ kind }) => !isBalance || kind === 'whole')
  const asked = candidates.filter((period) => !hasSpending(call) || !datesOutage(period, text))
  if (asked[0]) return { periods: asked, isAsked: true }
  // A day is too short to be an SLO's window, and outages on several days name no period.
  const dates = candidates.filter(({ seconds = 0 }) => !isBalance || seconds > SIX_DAYS)
  return { periods: dates[1] ? [] : dates, isAsked: false }
}

/**
 * Makes a period that the message names the sum's window, such as 24 hours for "today". Throws a question back if the period's length
 * isn't known, or if 30 days may be meant anyway.
 */
function overPeriod(candidate: Candidate, period: StatedPeriod, text: string, isAsked: boolean): Candidate {
  const { call, ask } = candidate
  const question = candidate.next?.question
  const { kind, seconds, ends } = period
  const periodText = quoted(text.slice(period.from, period.to).replace(/'s$/, ''))
  // A question inside a sentence is a clause of its own.
  const isInPassing = isRemark(wordsAround(text.replaceAll(' how ', ';how '), period, /[,.:?!] |;/))
  // These windows are offered as buttons if the period's length is unknown.
  const likelyIfUnspent = isInPassing ? ['30d', '14d'] : ['8h', '14d']
  const likely = hasSpending(call) ? ['30d', '1d'] : likelyIfUnspent
  if (!seconds) throw askForWindow(candidate, `How long a period should I take for ${periodText}?`, likely)
  // Outages on the clock only count inside their window, so it has to end when the period does.
  const window =
    ends && call.raw.outages?.includes(':') ? endingAt(lengthAsTyped(seconds), ends) : lengthAsTyped(seconds)
  const length = aboutText(fromNumber(seconds))
  const overThatPeriod = overWindow(candidate, window, `I took ${periodText} as ${length}.`)
  const isMonth = Math.abs(seconds / 86_400 - 30) <= 2
  const isItsUptime = call.form === 'observed' && (isAsked || kind === 'elapsed')
  const hasOtherWindow = (call.raw.window ?? '30d') !== '30d' && !ask
  // Beside downtime, "today" may only say when it happened, so it takes another sign to make it the window.
  const isMeant = hasSpending(call) ? isItsUptime || hasOtherWindow : !isInPassing
  if (isMeant || isMonth) return overThatPeriod
  const choices = [
    { label: 'Over 30 days', call: withArguments(call, { window: '30d' }) },
    { label: `Over ${length}`, call: overThatPeriod.call },
  ]
  const which = new Refusal('which', `Should I count over 30 days, or only ${periodText}?`, ITS_LINE)
  throw which.offering(choices, { call, ...(question && { question }) })
}

/** Uses a named period as the window: "how much downtime can we have today at 99.9?", but not "we were down 47 minutes yesterday". */
export const STATED_PERIOD = {
  after: ['guess'],
  apply(candidate, { unquotedText: text, targets }, { clock, slos, thread }) {
    const { call, ask, windowNote, next } = candidate
    if (windowNote || !restsOnWindow(call) || (ask && !onlyAsksWindow(ask, call))) return undefined
    const { outages, target } = call.raw
    const mainValue = call.form === 'observed' ? outages : target
    if (next?.question?.awaits || !mainValue) return undefined
    const { periods, isAsked } = possibleWindows(call, text, clock)
    // A saved SLO's window is no default, and neither is the one that a thread has counted its outages in.
    const hasWindow = !targets[0] && (slos[0] || (thread.question && hasSpending(call)))
    const [period, other] = periods
    if (!period) return undefined
    const asksUptimeOfPeriod = call.form === 'observed' && (isAsked || period.kind !== 'whole')
    if (hasWindow && !asksUptimeOfPeriod) return undefined
    if (other) throw askForWindow(candidate, 'Over how long a period?', ['2d', '30d'])
    return overPeriod(candidate, period, text, isAsked)
  },
} satisfies Rule

/** Whether a message has a number that is neither its target, its window nor an outage's impact. A question back may be about that one. */
function hasOtherNumber({ values, targets }: Message, call: Call, reported: readonly Outage[]): boolean {
  const numbers = values.filter(({ kind, from, value }) =>
    kind === 'length'
      ? `${value / 86_400}d` !== call.raw.window
      : ['number', 'percent', 'part'].includes(kind) && from !== targets[0]?.from,
  )
  return numbers.length > reported.filter(({ percent }) => percent !== undefined).length
}

/**
 * Throws a better question back for a message with a maintenance window, going by its clock ranges. The learned weights take planned
 * work for an outage of the same length, and drop that outage.
 */
function askByClockRanges(call: Call, message: Message, { clock, thread }: ReaderContext): undefined {
  const { text, report } = message
  const { windows, told: ranges } = rangesIn(text, clock)
  const reported = ranges.map((range) => report.outages.find((each) => hasSameTimes(each, range)) ?? range)
  if (windows.length === 0 || hasOtherNumber(message, call, reported)) return undefined
  const outages = outagesAfter(text, reported, (thread.question && knownIn(thread.question).outages) ?? [])
  const whole = withArguments(call, { outages: outagesText(outages) })
  askAboutMaintenance(whole, text, clock)
  const isApart = (outage: Outage): boolean =>
    outage.from !== undefined && !windows.some((window) => overlapInTime(outage, window))
  if (call.form !== 'left' || call.raw.outages || !outages.some(isApart)) return undefined
  const label = inWords({ wanted: 'budget', facts: { outages } })
  const choice = { label, call: withArguments(whole, { excluded: outagesText(windows) }) }
  throw offer([choice], EXAMPLE, thread.question && inDoubt(thread.question))
}

/**
 * Asks whether planned work was a part of the downtime or came on top, if the message leaves that open. The call's `excluded` takes
 * nothing off its outages, so the two give different answers.
 */
function askAboutPlanned(candidate: Candidate, { report }: Message): Candidate {
  const { call } = candidate
  const counted = onlyLengthIn(call.raw.outages)
  const planned = onlyLengthIn(call.raw.excluded)
  const whole = report.roles.find(({ role }) => role === 'time')?.value.value
  if (!counted || !planned || counted !== whole || planned >= counted || report.doubts.length === 0) return candidate
  const choices = [
    { label: 'Part of it', call: withArguments(call, { outages: lengthAsTyped(counted - planned) }) },
    { label: 'On top of it', call },
  ]
  const question = `Was the planned work part of the ${spanText(fromNumber(counted))} of downtime, or on top of it?`
  return { ...candidate, ask: new Refusal('which', question, ITS_LINE).offering(choices, { call }) }
}

/** Takes planned work off an outage, or asks what counts: "planned maintenance was 02:00-04:00, we were down 03:30-04:30". */
export const DURING_MAINTENANCE: Rule = {
  after: ['guess'],
  apply(candidate, message, readerContext) {
    const { call, ask } = candidate
    const { question } = readerContext.thread
    const earlier = question && knownIn(question).outages
    // Whether it adds to earlier outages is for the weights to say, as long as they're sure.
    const divided = (ask || !earlier?.[0]) && withPlannedPartOff(call, message.text, readerContext.clock, earlier)
    if (divided) return { call: divided, isCertain: true }
    if (!PLANNED.test(message.text)) return undefined
    const checked = ask ? candidate : askAboutPlanned(candidate, message)
    if (checked !== candidate) return checked
    if (!ask) return askAboutMaintenance(call, message.text, readerContext.clock)
    return ask.code === 'which' ? askByClockRanges(call, message, readerContext) : undefined
  },
}

/** In seconds. Undefined unless the option is a single length, such as "40m". */
function onlyLengthIn(option = ''): number | undefined {
  const [only, other] = valuesIn(option)
  return only?.kind === 'length' && !other ? only.value : undefined
}
