// Turns a typed line such as "checkout 14:02-14:49 30% database failover" into the call that logs it.

import { askToConfirm } from '../../../core/ask-first.ts'
import { type Call, defined, type Raw, sloCall, withArguments } from '../../../core/call.ts'
import { omitUndefined } from '../../../lib/omit-undefined.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { aroundWindow } from '../../../values/outage/doubts.ts'
import { badImpact } from '../../../values/outage/impact.ts'
import { printChange, printImpact, printOutages, printWhen } from '../../../values/outage/print.ts'
import { doubtText } from '../../../values/outage/report.ts'
import { badWhen, type Outage, type OutageChange, type OutageReport } from '../../../values/outage/types.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { mentionsIn, type SloName } from '../../../values/slo-names.ts'
import type { Clock } from '../../../values/types.ts'
import { blankOut, valuesIn } from '../../../values/values.ts'
import { figuresText } from '../../record/describe.ts'
import { nameFirst } from '../../slos/options.ts'
import { isLowerBound, meansRunning } from '../phrases.ts'
import { readValuesAndNote, withSeverity } from '../typed.ts'
import { leavesSomeOut } from './extent.ts'
import { figuresOf } from './given.ts'

function yesOrNo(value: boolean | undefined): string | undefined {
  if (value === undefined) return undefined
  return value ? 'yes' : 'no'
}

/** Turns a log call into one that skips a repeat, because two people may press the same button or submit the same form. */
const onlyOnce = ({ raw }: Call): Call => sloCall('log', { ...raw, once: 'yes' })

/** Asks whether an outage such as "20m so far", which has a length but no end, is still going on. */
function whetherItGoesOn(outage: Outage, call: Call, { now }: Clock): Refusal {
  const from = outage.from ?? now.epochMilliseconds - 1000 * outage.seconds
  const when = printWhen({ seconds: outage.seconds, from, running: true })
  const over = { label: "No, it's over", call: onlyOnce(call) }
  const running = onlyOnce(withArguments(call, { when, note: undefined }))
  return askToConfirm("I haven't logged that yet. Is it still going on?", running, [over])
}

type Report = Omit<OutageReport, 'roles' | 'aside'>

/** The value of `when` for a report. A plain length stays as it was written, since the option gives it a day later on. */
function whenOf({ outages, problem, when, change }: Report): string | undefined {
  const [first, second] = outages
  if (problem || !first) return when
  if (second) return printOutages(outages)
  return first.from === undefined && first.seconds === change.seconds ? when : printWhen(first)
}

/** The call that logs a report. Throws a Refusal that asks first if a value went unused, or if the times can't be read. */
export function logCall(
  name: string | undefined,
  report: Report,
  clock: Clock,
  describe: typeof describeOutages,
): Call {
  const { outages, note, problem, doubts } = report
  const [first, second] = outages
  const values = first ?? report.change
  const call = sloCall('log', {
    name,
    when: whenOf(report),
    ...(!second && { share: printImpact(values), planned: yesOrNo(values.planned) }),
    // A bare number is in both, until somebody says what its unit is.
    note: note === report.when ? undefined : note,
  })
  if (problem) throw problem.offering([], { call })
  // The times give an end, but the note says that it's still going on.
  if (first && !second && !first.running && meansRunning(note ?? '')) throw whetherItGoesOn(first, call, clock)
  const someLackDay = outages.some(({ day }) => day) && outages.some(({ day }) => !day)
  if (doubts.length === 0 && !someLackDay) return call
  const lead = doubts.length > 0 ? doubtText(doubts) : "I can't tell the day of each outage."
  if (!first) throw badWhen(`${lead} When was it, and how long?`).offering([], { call })
  const choices = aroundWindow(outages, clock).map(({ label, outages: counted }) => ({
    label,
    call: onlyOnce(sloCall('log', { name, note, when: printOutages(counted) })),
  }))
  if (choices[0]) {
    throw new Refusal('which-outage', `${lead} What should I log?`, '/slo log checkout 14:02-14:49').offering(choices)
  }
  throw askToConfirm(`${lead} Should I log this: ${describe(outages, clock)}?`, onlyOnce(call))
}

const BETWEEN = wordSet('and since from for')

/**
 * Throws a Refusal for "checkout and search 14:02-14:49", whose second SLO would only become the note.
 * @param text what follows the first name
 */
function checkOneSlo(call: Call, text: string, slos: readonly SloName[]): void {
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

const describeOutages = (outages: readonly Outage[], clock: Clock): string =>
  figuresOf(outages, clock)
    .map((each) => figuresText(each, clock))
    .join('; ')

export const readLog = withSeverity((words) => {
  const [name, values] = nameFirst(words)
  const call = readValuesAndNote(values, words.clock, (report) => logCall(name, report, words.clock, describeOutages))
  checkOneSlo(call, values, words.saved)
  checkExactLength(values)
  checkImpactInNote(call, words.given)
  return call
})

/** Throws a Refusal for "at least 20 minutes". A logged incident has exact figures, and that would pass for one. */
function checkExactLength(typed: string): void {
  const [first] = valuesIn(typed)
  if (first?.kind !== 'length' || !isLowerBound(first, typed.slice(0, first.to))) return
  const question = "I can only log an exact length, so I haven't logged that. From when to when was it?"
  throw new Refusal('bad-when', question, '/slo log checkout 14:02-14:49')
}

/**
 * Throws a Refusal that asks for the impact if only the note hints at one. The impact is 100% by default, which would be wrong after
 * "for some users". Text in `note=` isn't checked, since programs send it.
 */
function checkImpactInNote(call: Call, given: Raw): void {
  const { note = '' } = call.raw
  const { share, failed, phases, planned, when = '' } = { ...call.raw, ...given }
  const hasSize = Boolean(share ?? failed ?? phases) || when.includes('%') || planned === 'yes'
  if (hasSize || when === '' || !leavesSomeOut(note)) return
  const question = `I haven't logged that yet, because of ${quoted(note)}. What share of users did it hit?`
  throw badImpact(question).offering([], { call })
}
