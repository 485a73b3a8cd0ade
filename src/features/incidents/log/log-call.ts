// Turns a parsed outage into the calls that log or correct it.

import { askToConfirm } from '../../../core/ask-first.ts'
import { type Call, defined, type Raw, sloCall, withArguments } from '../../../core/call.ts'
import { omitUndefined } from '../../../lib/omit-undefined.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { printChange, printImpact, printOutages, printWhen } from '../../../values/outage/print.ts'
import { badWhen, doubtText } from '../../../values/outage/report.ts'
import type { Outage, OutageChange, OutageReport } from '../../../values/outage/types.ts'
import { aroundWindow } from '../../../values/outage/within.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { mentionsIn, type SloName } from '../../../values/slo-names.ts'
import type { Clock } from '../../../values/types.ts'
import { blankOut, valuesIn } from '../../../values/values.ts'
import { meansRunning } from '../option-words.ts'

const yesOrNo = (value: boolean | undefined): string | undefined =>
  value === undefined ? undefined : value ? 'yes' : 'no'

/** Turns a log call into one that skips a repeat, because two people may press the same button or submit the same form. */
export const onlyOnce = ({ raw }: Call): Call => sloCall('log', { ...raw, once: 'yes' })

/** "20m so far" has a length, but no end. */
function whetherItGoesOn(outage: Outage, call: Call, { now }: Clock): Refusal {
  const from = outage.from ?? now.epochMilliseconds - 1000 * outage.seconds
  const when = printWhen({ seconds: outage.seconds, from, running: true })
  const over = { label: "No, it's over", call: onlyOnce(call) }
  const running = onlyOnce(withArguments(call, { when, note: undefined }))
  return askToConfirm("I haven't logged that yet. Is it still going on?", running, [over])
}

/** The call that logs a report. Throws a Refusal that asks first if a value went unused, or if the times can't be read. */
export function logCall(
  name: string | undefined,
  report: Omit<OutageReport, 'roles' | 'aside'>,
  clock: Clock,
  describe: DescribeOutages,
): Call {
  const { outages, note, problem, doubts } = report
  const [first, second] = outages
  const values = first ?? report.change
  // A plain length is passed on as it was written. The `when` option gives it a day later on, as it does for any typed
  // value.
  const isLengthOnly = first?.from === undefined && !second && first?.seconds === report.change.seconds
  const call = sloCall('log', {
    name,
    when: problem || !first || isLengthOnly ? report.when : second ? printOutages(outages) : printWhen(first),
    ...(!second && { share: printImpact(values), planned: yesOrNo(values.planned) }),
    // A bare number is in both, until somebody says what its unit is.
    note: note === report.when ? undefined : note,
  })
  if (problem) throw problem.offering([], { call })
  if (first && !second && !first.running && meansRunning(note ?? '')) throw whetherItGoesOn(first, call, clock)
  const isDayOpen = outages.some(({ day }) => day) && outages.some(({ day }) => !day)
  if (doubts.length === 0 && !isDayOpen) return call
  const lead = doubts.length > 0 ? doubtText(doubts) : "I can't tell the day of each outage."
  if (!first) throw badWhen(`${lead} When was it, and how long?`).offering([], { call })
  const choices = aroundWindow(outages, clock).map(({ label, outages: counted }) => ({
    label,
    call: onlyOnce(sloCall('log', { name, note, when: printOutages(counted) })),
  }))
  if (choices[0])
    throw new Refusal('which-outage', `${lead} What should I log?`, '/slo log checkout 14:02-14:49').offering(choices)
  throw askToConfirm(`${lead} Should I log this: ${describe(outages, clock)}?`, onlyOnce(call))
}

const BETWEEN = wordSet('and since from for')

/**
 * Throws a Refusal for "checkout and search 14:02-14:49", whose second SLO would only become the note.
 * @param text what follows the first name
 */
export function checkOneSlo(call: Call, text: string, slos: readonly SloName[]): void {
  const { name } = call.raw
  const lead = text.slice(0, valuesIn(text)[0]?.from)
  const mentions = mentionsIn(lead, slos)
  const isList = mentions.length > 0 && words(blankOut(lead, mentions)).every((word) => BETWEEN.has(word))
  if (!name || !isList) return
  const choices = [name, ...mentions.map(({ from, to }) => lead.slice(from, to))].map((each) => ({
    label: `Log it on ${each}`,
    call: onlyOnce(withArguments(call, { name: each })),
  }))
  const message = "I log one SLO at a time, so I haven't logged that yet. Press each one that it hit."
  throw new Refusal('which-slo', message, '/slo log checkout 14:02-14:49').offering(choices)
}

/** Converts a change to the options of /slo edit. */
export const editValues = ({ percent, of, planned, ...time }: OutageChange): Raw =>
  defined({ when: printChange(time), share: printImpact(omitUndefined({ percent, of })), planned: yesOrNo(planned) })

/** Words outages for the question whether to log them. */
type DescribeOutages = (outages: readonly Outage[], clock: Clock) => string
