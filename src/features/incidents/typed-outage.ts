// What /slo log, /slo edit and the list of incidents share in reading a typed line: a severity, and values before a note.

import { type Call, withArguments } from '../../core/call.ts'
import { savedName } from '../../core/grammar/saved-names.ts'
import { type Label, labelsIn } from '../../core/grammar/tokenize.ts'
import { offersOf } from '../../core/refusals.ts'
import { Refusal, unlessRefused } from '../../lib/refusal.ts'
import { isStop } from '../../lib/search/words.ts'
import type { UnnamedWords } from '../../values/kind.ts'
import { indexOfNoteColon } from '../../values/outage/clauses.ts'
import { readReport } from '../../values/outage/report.ts'
import type { OutageReport } from '../../values/outage/types.ts'
import { unclearNumberIn } from '../../values/outage/unclear-number.ts'
import { unclearWordIn } from '../../values/outage/unclear-word.ts'
import { prioritiesIn, readSeverity, SEVERITY_LABELS, severitiesIn } from '../../values/severity.ts'
import type { Clock } from '../../values/types.ts'

export const RUNNING_WORDS = ['open', 'running', 'ongoing', 'active', 'unresolved']
export const ENDED_WORDS = ['close', 'closed', 'resolve', 'resolved', 'end', 'ended']

/** Splits off a severity that stands by itself. In "not a sev1" and after the colon, it's a part of the note. */
export function takeSeverity(words: UnnamedWords): readonly [severity: string | undefined, rest: UnnamedWords] {
  const { text, given, saved } = words
  const values = text.slice(0, indexOfNoteColon(text))
  const [range, other] = [...severitiesIn(values), ...prioritiesIn(values)]
  if (!range || other || given.severity) return [undefined, words]
  const [before, after] = [text.slice(0, range.from), text.slice(range.to)]
  const isOwnWord = /(?:^|[^:] )$/.test(before) && /^(?:$|[ ,:])/.test(after)
  const isInPhrase = isStop(/(\S+) $/.exec(before)?.[1]?.toLowerCase() ?? '') && !before.endsWith('last ')
  const isInName = (savedName(text, saved)?.[0]?.length ?? 0) > range.from
  if (!isOwnWord || isInPhrase || isInName) return [undefined, words]
  const rest =
    `${before.replace(/,? $/, '').replace(/ (\w+)$/, (word, label) => (SEVERITY_LABELS.includes(label) ? '' : word))}${after}`.trim()
  return [readSeverity(text.slice(range.from, range.to)), { ...words, text: rest }]
}

/** A reader whose call has that severity, as do the answers to its questions. */
export function withSeverity(read: (words: UnnamedWords) => Call): (words: UnnamedWords) => Call {
  return (all) => {
    const [severity, words] = takeSeverity(all)
    if (!severity) return read(words)
    const rated = (call: Call): Call => withArguments(call, { severity })
    try {
      return rated(read(words))
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      const { choices, understood } = offersOf(error)
      const withRate = choices.map(({ label, call }) => ({ label, call: rated(call) }))
      throw error.offering(withRate, understood && { call: rated(understood.call) })
    }
  }
}

/**
 * Builds the call for values that are followed by a note. If a word could be a value or part of the note, throws a
 * Refusal that offers both readings.
 */
export function readValuesAndNote(text: string, clock: Clock, toCall: (report: OutageReport) => Call): Call {
  const callFor = (words: string, lead = ''): Call => {
    const report = readReport(words, clock, [], true)
    return toCall({ ...report, note: `${lead} ${report.note}`.trim() })
  }
  const unclear = unclearWordIn(text, clock) ?? unclearNumberIn(text)
  if (!unclear) return callFor(text)
  const [first, second] = unclear.readings
  if (first && !second && !unclear.isOpen)
    return readValuesAndNote(first.text, clock, (report) =>
      toCall({ ...report, note: `${first.note ?? ''} ${report.note}`.trim() }),
    )
  const choices = unclear.readings.flatMap(({ label, text: words, note }) => {
    const call = unlessRefused(() => callFor(words, note))
    return call ? { label, call } : []
  })
  // If no reading works, what's wrong with the line as it was typed goes first.
  if (choices.length === 0) callFor(text)
  throw new Refusal('bad-when', unclear.question, '/slo log checkout 14:02-14:49: database failover').offering(choices)
}

/** "name: value" with a space is usually part of a note, such as "severity: high". It's an option only if the value matches here. */
const SPACED: Readonly<Record<string, RegExp>> = {
  note: /./,
  phases: /./,
  phase: /^\d/,
  severity: /^\d/,
}

const TEXTS = ['note', 'title']

/** For `Subcommand.isOption`. */
export function isSpacedOption({ name, from, to, isSpaced }: Label, values: string): boolean {
  if (!isSpaced) return true
  const isInText = labelsIn(values.slice(0, from)).some((label) => TEXTS.includes(label.name))
  return !isInText && SPACED[name]?.test(values.slice(to).trim()) === true
}
