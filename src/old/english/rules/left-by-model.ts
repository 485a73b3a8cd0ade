// Asks before a model's calculation that leaves out a value of the message, if that value could change the figure.

import type { Call } from '../../../core/call.ts'
import { isCalculation } from '../../../core/command.ts'
import type { Message } from '../../../core/read/message.ts'
import { omitUndefined, type Question } from '../../../core/read/question.ts'
import { ITS_LINE, quoted, Refusal } from '../../../core/refusal.ts'
import { listText } from '../../../format/text.ts'
import { questionOf } from '../../../sentences/numbers/recall.ts'
import { askAboutPlanned } from '../../../sentences/rules/maintenance.ts'
import { STATED_PERIOD } from '../../../sentences/rules/periods.ts'
import { withPlannedPartOff } from '../../../sentences/sums/maintenance.ts'
import { inWords } from '../../../sentences/sums/paraphrase.ts'
import { COUNTED } from '../../../sentences/sums/parts.ts'
import { type Answerable, readQuestion, sameNumbers, verdictOn } from '../../../sentences/sums/question.ts'
import { doubtText } from '../../../values/outage/report.ts'
import { AUDIENCE, TROUBLE } from '../../../values/outage/roles.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'

/** Its words say that it's about something else: "paged after 4 minutes", "12 hosts". */
function isExplained(text: string, { unquotedText, report }: Message): boolean {
  const placed = report.roles.find(({ value }) => value.text === text)
  if (placed?.value.kind !== 'number') return placed?.role === 'aside'
  const [after = ''] = unquotedText.slice(placed.value.to).split(/[,;.?!\d]/, 1)
  return COUNTED.test(after) && !AUDIENCE.test(after) && !TROUBLE.test(after)
}

/** When an outage began only matters if there's a window for it to fall outside of, or another outage to overlap. */
function withoutStart({ wanted, facts }: Question): Question {
  const [only, other] = facts.outages ?? []
  if (!only || other || (facts.window ?? '30d') !== '30d') return { wanted, facts }
  return { wanted, facts: { ...facts, outages: [omitUndefined({ seconds: only.seconds, percent: only.percent })] } }
}

const isWhatIf = ({ command, form }: Call): boolean => command === 'slo' && ['what-if', 'would'].includes(form)

function askAbout(
  unused: readonly string[],
  candidate: Candidate,
  message: Message,
  { clock }: ReaderContext,
): Candidate {
  const { call } = candidate
  const question = questionOf(call, clock)
  const agrees = (reading: Answerable): boolean =>
    question !== undefined && sameNumbers(withoutStart(reading)) === sameNumbers(withoutStart(question))
  const { sure, offered } = verdictOn(readQuestion(message.unquotedText, clock))
  // The built-in reader is only sure if what it leaves out can't matter.
  if (sure && agrees(sure)) return candidate
  const others = (sure ? [sure] : offered).filter((each) => each.missing.length === 0 && !agrees(each))
  // Its readings know nothing of a saved SLO's incidents, so they can't stand in for a what-if.
  const readings = isWhatIf(call) ? [] : others
  const open = unused.filter((text) => !isExplained(text, message))
  if (open.length === 0) return candidate
  const choices = [
    ...readings.slice(0, 1).map((each) => ({ label: each.label ?? inWords(each, [each]), call: each.call })),
    { label: `Ignore ${listText(open.slice(0, 3).map((text) => quoted(text, 20)))}`, call },
  ]
  const ask = new Refusal('which', `${doubtText(open)} Which numbers should I use?`, ITS_LINE)
  return { ...candidate, unread: [], ask: ask.offering(choices, { call }) }
}

/** The unused values are those of the whole message, so only its last calculation asks about them. */
export function withUnusedAsked(
  candidates: readonly Candidate[],
  message: Message,
  readerContext: ReaderContext,
): readonly Candidate[] {
  const unused = candidates.flatMap(({ unread = [] }) => unread)
  const calculation = candidates.findLast(
    ({ call }) => isCalculation(readerContext.context.commands, call) || isWhatIf(call),
  )
  if (!calculation || calculation.ask) return candidates
  const withUnused = unused.length > 0 ? askAbout(unused, calculation, message, readerContext) : calculation
  const asking = withUnused.ask ? withUnused : askAboutPlanned(withUnused, message)
  return candidates.map((each) => (each === calculation ? asking : each))
}

/** A model may give the whole outage and exclude its planned part. But an excluded length lies beside the outages, and takes nothing off. */
export function withExcludedChecked(read: Candidate, { text }: Message, { clock }: ReaderContext): Candidate {
  const { outages = '', excluded } = read.call.raw
  const call = excluded && !outages.includes(';') && withPlannedPartOff(read.call, text, clock)
  return call ? { ...read, call } : read
}

/** Holds a model's calculation to the same rule, unless the model chose a window other than the default. */
export function withPeriodChecked(read: Candidate, message: Message, readerContext: ReaderContext): Candidate {
  if ((read.call.raw.window ?? '30d') !== '30d') return read
  try {
    return STATED_PERIOD.apply(read, message, readerContext) ?? read
  } catch (error) {
    if (error instanceof Refusal) return { ...read, ask: error }
    throw error
  }
}
