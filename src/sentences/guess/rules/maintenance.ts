// Takes the planned part off a calculation's outage. Asks what counts if an outage overlaps a maintenance window, because teams differ on that.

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
import { offer } from '../../../features/budgets/typed/offers.ts'
import { spanText } from '../../../lib/format/numbers.ts'
import { fromNumber } from '../../../lib/math/rational.ts'
import { ITS_LINE, Refusal } from '../../../lib/refusal.ts'
import { overlapInTime } from '../../../values/outage/doubts.ts'
import { PLANNED } from '../../../values/outage/planned.ts'
import { outagesText } from '../../../values/outage/print.ts'
import type { Outage } from '../../../values/outage/types.ts'
import { lengthAsTyped } from '../../../values/time.ts'
import { valuesIn } from '../../../values/values.ts'
import { knownIn } from '../../sum-facts/thread.ts'
import type { Rule } from '../intent.ts'
import { inDoubt } from '../intents/ask-back.ts'
import { inWords } from '../sums/paraphrase.ts'

/** A question back may be about a number that's no target, window or share of an outage. */
function hasOtherNumber({ values, targets }: Message, call: Call, reported: readonly Outage[]): boolean {
  const numbers = values.filter(({ kind, from, value }) =>
    kind === 'length'
      ? `${value / 86_400}d` !== call.raw.window
      : ['number', 'percent', 'part'].includes(kind) && from !== targets[0]?.from,
  )
  return numbers.length > reported.filter(({ percent }) => percent !== undefined).length
}

/** The weights take planned work for an outage of the same length, and drop that outage. So this goes by the clock ranges. */
function askInsteadOfReadings(call: Call, message: Message, { clock, thread }: ReaderContext): undefined {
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
    { label: 'Part of it', call: withArguments(call, { outages: lengthAsTyped(counted - planned) }) },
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
