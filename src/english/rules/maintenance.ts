// Asks what counts if an outage overlaps a maintenance window, because teams differ on that.

import { type Call, withArguments } from '../../declarations/call.ts'
import type { Outage } from '../../declarations/outage.ts'
import { Refusal, unlessRefused } from '../../declarations/refusal.ts'
import type { Clock } from '../../declarations/values.ts'
import { phrasesIn } from '../../values/outage/clauses.ts'
import { PLANNED, plannedIn } from '../../values/outage/planned.ts'
import { outagesText } from '../../values/outage/print.ts'
import { overlapInTime, readReport } from '../../values/outage/report.ts'
import { parseListedOutages } from '../../values/outages.ts'
import { valuesIn } from '../../values/values.ts'
import type { Rule } from '../intent.ts'

/** The clock ranges that their phrase calls planned work. */
function windowsIn(text: string, clock: Clock): readonly Outage[] {
  const values = valuesIn(text).filter(({ kind }) => kind === 'range' || kind === 'day')
  const ranges = values.filter(({ kind }) => kind === 'range')
  // They're read together, because a day or a zone may hold for all of them.
  const { outages } = readReport(values.map((each) => each.text).join(', '), clock)
  if (outages.length !== ranges.length) return []
  return ranges.flatMap((range, at) => {
    const phrase = phrasesIn(text).find(({ to }) => range.from < to) ?? range
    const from = Math.max(phrase.from, ranges[at - 1]?.to ?? 0)
    const isLastInPhrase = (ranges[at + 1]?.from ?? text.length) >= phrase.to
    return plannedIn(text.slice(from, isLastInPhrase ? phrase.to : range.to)) ? (outages[at] ?? []) : []
  })
}

const hasSameTimes = (a: Outage, b: Outage): boolean => a.from === b.from && a.seconds === b.seconds

/** Throws the question as a Refusal, if the call counts an outage that overlaps a window of the text. */
export function askAboutMaintenance(call: Call, text: string, clock: Clock): undefined {
  if (!['left', 'observed'].includes(call.form) || !PLANNED.test(text)) return undefined
  // With the window's times, the calculator leaves the overlap out and says so.
  if (call.raw.excluded?.includes(':')) return undefined
  const windows = windowsIn(text, clock)
  const counted = unlessRefused(() => parseListedOutages(call.raw.outages ?? '', clock)) ?? []
  const outages = counted.flatMap(({ outage }) => (windows.some((each) => hasSameTimes(each, outage)) ? [] : outage))
  if (!outages.some((outage) => windows.some((window) => overlapInTime(outage, window)))) return undefined
  const { excluded, ...others } = call.raw
  const whole = { ...call, raw: { ...others, outages: outagesText(outages) } }
  const question = 'The outage overlaps the maintenance window. What should I count?'
  throw new Refusal('which-outage', question, '/budget 99.9 30d 14:00-15:00 excluded=14:30-15:30').offering([
    { label: 'Only outside the window', call: withArguments(whole, { excluded: outagesText(windows) }) },
    { label: 'The whole outage', call: whole },
  ])
}

export const DURING_MAINTENANCE: Rule = {
  name: 'an outage overlaps a maintenance window',
  after: ['guess'],
  catches: 'planned maintenance was 02:00-04:00, we were down 03:30-04:30. slo 99.9, how much budget is left?',
  leaves: 'planned maintenance was 02:00-04:00, we were down 04:30-05:30. slo 99.9, how much budget is left?',
  apply({ call, ask }, { text, values, targets }, { clock }) {
    // A question back may be about another number, and then it stands.
    const hasOtherNumber = values.some(
      ({ kind, from }) => ['number', 'percent', 'length'].includes(kind) && from !== targets[0]?.from,
    )
    return ask && (ask.code !== 'which' || hasOtherNumber) ? undefined : askAboutMaintenance(call, text, clock)
  },
}
