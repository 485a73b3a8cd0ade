// Takes the planned part off a calculation's outage. Asks what counts if an outage overlaps a maintenance window, because teams differ on that.

import { type Call, withArguments } from '../../declarations/call.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import type { Outage } from '../../declarations/outage.ts'
import { ITS_LINE, Refusal, unlessRefused } from '../../declarations/refusal.ts'
import type { Clock } from '../../declarations/values.ts'
import { spanText } from '../../format/numbers.ts'
import { fromNumber } from '../../math/rational.ts'
import { phrasesIn } from '../../values/outage/clauses.ts'
import { PLANNED, plannedIn } from '../../values/outage/planned.ts'
import { outagesText } from '../../values/outage/print.ts'
import { overlapInTime, readReport } from '../../values/outage/report.ts'
import { parseListedOutages } from '../../values/outages.ts'
import { words } from '../../values/scan/words.ts'
import { lengthText } from '../../values/time.ts'
import { targetsIn, valuesIn } from '../../values/values.ts'
import type { Rule } from '../intent.ts'
import { inWords } from '../numbers/paraphrase.ts'
import { knownIn } from '../numbers/thread.ts'
import { inDoubt, offer } from '../readers/ask-back.ts'
import { isSloWindow } from '../readers/outage-budget.ts'

const EXAMPLE = '/budget 99.9 30d 14:00-15:00 excluded=14:30-15:30'

/** The clock ranges of a text. Those that their phrase calls planned work are windows. */
function rangesIn(text: string, clock: Clock): { windows: readonly Outage[]; told: readonly Outage[] } {
  const values = valuesIn(text).filter(({ kind }) => kind === 'range' || kind === 'day')
  const ranges = values.filter(({ kind }) => kind === 'range')
  // They're read together, because a day or a zone may hold for all of them.
  const { outages } = readReport(values.map((each) => each.text).join(', '), clock)
  if (outages.length !== ranges.length) return { windows: [], told: [] }
  const windows = ranges.flatMap((range, at) => {
    const phrase = phrasesIn(text).find(({ to }) => range.from < to) ?? range
    const from = Math.max(phrase.from, ranges[at - 1]?.to ?? 0)
    const isLastInPhrase = (ranges[at + 1]?.from ?? text.length) >= phrase.to
    return plannedIn(text.slice(from, isLastInPhrase ? phrase.to : range.to)) ? (outages[at] ?? []) : []
  })
  return { windows, told: outages.filter((each) => !windows.includes(each)) }
}

const hasSameTimes = (a: Outage, b: Outage): boolean => a.from === b.from && a.seconds === b.seconds

/** Throws the question as a Refusal, if the call counts an outage that overlaps a window of the text. */
export function askAboutMaintenance(call: Call, text: string, clock: Clock): undefined {
  if (!['left', 'observed'].includes(call.form) || !PLANNED.test(text)) return undefined
  // With the window's times, the calculator leaves the overlap out and says so.
  if (call.raw.excluded?.includes(':')) return undefined
  const { windows, told } = rangesIn(text, clock)
  const counted = unlessRefused(() => parseListedOutages(call.raw.outages ?? '', clock)) ?? []
  const isWindow = (outage: Outage): boolean => windows.some((window) => hasSameTimes(window, outage))
  // The call may have counted a window as an outage. A real outage may have the same times too.
  const all = counted.map(({ outage }) => outage)
  const filling = told.filter(isWindow).map((range) => all.find((outage) => hasSameTimes(outage, range)) ?? range)
  const outages = [...all.filter((outage) => !isWindow(outage)), ...filling]
  if (!outages.some((outage) => windows.some((window) => overlapInTime(outage, window)))) return undefined
  const { excluded, ...others } = call.raw
  const whole = { ...call, raw: { ...others, outages: outagesText(outages) } }
  const question = 'The outage overlaps the maintenance window. What should I count?'
  throw new Refusal('which-outage', question, EXAMPLE).offering([
    { label: 'Only outside the window', call: withArguments(whole, { excluded: outagesText(windows) }) },
    { label: 'The whole outage', call: whole },
  ])
}

const ADDS = ['also', 'another', 'again', 'plus', 'second', 'too']
const GOES_ON = ['and', 'then']

/** The thread's outages once the message has added to them or replaced them. */
function outagesAfter(text: string, told: readonly Outage[], earlier: readonly Outage[]): readonly Outage[] {
  const said = words(text)
  const adds = GOES_ON.includes(said[0] ?? '') || said.some((word) => ADDS.includes(word))
  const others = earlier.filter((outage) => !told.some((each) => hasSameTimes(each, outage)))
  const isRetold = others.length < earlier.length
  return adds || isRetold || told.length === 0 ? [...others, ...told] : told
}

/** A question back may be about a number that's no target, window or share of an outage. */
function hasOtherNumber({ values, targets }: Message, call: Call, told: readonly Outage[]): boolean {
  const numbers = values.filter(({ kind, from, value }) =>
    kind === 'length'
      ? `${value / 86_400}d` !== call.raw.window
      : ['number', 'percent', 'part'].includes(kind) && from !== targets[0]?.from,
  )
  return numbers.length > told.filter(({ percent }) => percent !== undefined).length
}

/** The weights take planned work for an outage of the same length, and drop that outage. So this goes by the clock ranges. */
function askInsteadOfReadings(call: Call, message: Message, { clock, thread }: ReaderContext): undefined {
  const { text, report } = message
  const { windows, told: ranges } = rangesIn(text, clock)
  const told = ranges.map((range) => report.outages.find((each) => hasSameTimes(each, range)) ?? range)
  if (windows.length === 0 || hasOtherNumber(message, call, told)) return undefined
  const outages = outagesAfter(text, told, (thread.question && knownIn(thread.question).outages) ?? [])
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
 * The calculation with only the unplanned part of the text's outage. Undefined unless that was partly planned.
 * @param earlier the thread's outages, to which the text may add
 */
export function withPlannedPartOff(
  call: Call,
  text: string,
  clock: Clock,
  earlier: readonly Outage[] = [],
): Call | undefined {
  if (!['left', 'observed'].includes(call.form)) return undefined
  const ofSlo = [...targetsIn(text), ...valuesIn(text).filter((each) => each.kind === 'period' || isSloWindow(each))]
  const { outages, plannedSeconds, doubts, problem } = readReport(text, clock, ofSlo)
  if (!plannedSeconds || doubts[0] || problem) return undefined
  return withArguments(call, {
    outages: outagesText(outagesAfter(text, outages, earlier)),
    excluded: lengthText(plannedSeconds),
  })
}

/** A model may give the whole outage and exclude its planned part. But an excluded length lies beside the outages, and takes nothing off. */
export function withExcludedChecked(read: Candidate, { text }: Message, { clock }: ReaderContext): Candidate {
  const { outages = '', excluded } = read.call.raw
  const call = excluded && !outages.includes(';') && withPlannedPartOff(read.call, text, clock)
  return call ? { ...read, call } : read
}

/**
 * An excluded length lies beside the outages, and takes nothing off. So this asks if the call counts the whole outage,
 * and the message leaves open whether the planned work was a part of that.
 */
export function askAboutPlanned(candidate: Candidate, { report }: Message): Candidate {
  const { call } = candidate
  const [counted, planned] = [call.raw.outages, call.raw.excluded].map((text = '') => {
    const [only, other] = valuesIn(text)
    return only?.kind === 'length' && !other ? only.value : undefined
  })
  const whole = report.roles.find(({ role }) => role === 'time')?.value.value
  if (!counted || !planned || counted !== whole || planned >= counted || report.doubts.length === 0) return candidate
  const choices = [
    { label: 'Part of it', call: withArguments(call, { outages: lengthText(counted - planned) }) },
    { label: 'On top of it', call },
  ]
  const question = `Was the planned work part of the ${spanText(fromNumber(counted))} of downtime, or on top of it?`
  return { ...candidate, ask: new Refusal('which', question, ITS_LINE).offering(choices, { call }) }
}

export const DURING_MAINTENANCE: Rule = {
  name: 'an outage overlaps a maintenance window',
  after: ['guess'],
  catches: 'planned maintenance was 02:00-04:00, we were down 03:30-04:30. slo 99.9, how much budget is left?',
  leaves: 'planned maintenance was 02:00-04:00, we were down 04:30-05:30. slo 99.9, how much budget is left?',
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
    return ask.code === 'which' ? askInsteadOfReadings(call, message, readerContext) : undefined
  },
}
