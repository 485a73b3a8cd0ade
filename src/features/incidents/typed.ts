// What the readers of typed lines share: which incident a line means, its severity, and the values before a note.

import { type Call, defined, type Raw, sloCall, withArguments } from '../../core/call.ts'
import { savedName, takeWord } from '../../core/grammar/saved-names.ts'
import { noPlaceFor, valuesInOrder } from '../../core/grammar/subcommand-values.ts'
import { type Label, labelsIn } from '../../core/grammar/tokenize.ts'
import { offersOf } from '../../core/refusals.ts'
import { amendingRefusal, Refusal, unlessRefused } from '../../lib/refusal.ts'
import { isStop } from '../../lib/search/words.ts'
import type { UnnamedWords } from '../../values/kind.ts'
import { indexOfNoteColon } from '../../values/outage/clauses.ts'
import { readReport } from '../../values/outage/report.ts'
import type { OutageReport } from '../../values/outage/types.ts'
import { unclearNumberIn } from '../../values/outage/unclear-number.ts'
import { unclearWordIn } from '../../values/outage/unclear-word.ts'
import { scan } from '../../values/scan/scan.ts'
import { prioritiesIn, readSeverity, SEVERITY_LABELS, severitiesIn } from '../../values/severity.ts'
import { findName } from '../../values/slo-names.ts'
import type { Clock } from '../../values/types.ts'
import { valuesIn } from '../../values/values.ts'
import { nameAndPeriod, nameFirst, splitName } from '../slos/options.ts'
import { withRangesListed } from './entries/parse/names.ts'
import { isOfNumberList, listedNumbers, WHICH } from './find.ts'

export const nameAndIncident = (words: UnnamedWords): Raw => valuesInOrder(['name', 'incident'], WHICH, words)

/** A day or a month stands for its incident, as it does elsewhere. A length such as 14d is a period. */
export function incidentOrPeriod(words: UnnamedWords): Raw {
  const [name, rest] = nameFirst(words)
  const isLength = valuesIn(rest).some(({ kind }) => kind === 'length')
  return isLength ? defined({ name, period: rest }) : nameAndIncident(words)
}

const WHICH_FIRST = /^(?:#?(?<incident>(?<=#)\d{1,9}|U\d{1,9})(?:\s+|$))?(?<rest>[\s\S]*)$/

/** Splits "#3 the disk filled up" into the incident and the rest. Before a text, a number needs its "#". */
export function incidentFirst(text: string): { readonly incident: string | undefined; readonly rest: string } {
  const { incident, rest = '' } = WHICH_FIRST.exec(text)?.groups ?? {}
  return { incident, rest }
}

// "3", "#1, #2 and #4", "last". An old number such as "U3" is refused later. As a reason, it would exclude the latest incident.
const NUMBERS = /^(?:last|[#u]?\d{1,9}(?:(?:,? and |, ?| (?=[#u]))[#u]?\d{1,9})*)(?![^\s:,])/i

const beginsWithLength = (text: string): boolean =>
  scan(text).some(({ from, kind }) => from === 0 && kind === 'length')

/** Writes "1-3 the CDN" as "1, 2, 3 the CDN", and "1 2" as "1, 2". A range in the reason stays as it is. */
function withLeadingNumbersListed(text: string): string {
  const tokens = text.split(' ')
  const end = tokens.findIndex((word) => !isOfNumberList(word))
  if (end < 0) return listedNumbers(text)?.join(', ') ?? text
  const leading = tokens.slice(0, end).join(' ').replaceAll('#', '')
  const listed = withRangesListed(leading)
  const rest = tokens.slice(end).join(' ')
  // "1-2 hours" is a length.
  return listed === leading || beginsWithLength(`2 ${rest}`) ? text : `${listed} ${rest}`
}

/** Splits "checkout 1-3 our contract leaves out the CDN" into the SLO's name, the incidents "1,2,3" and the reason. */
export function incidentsAndReason(words: UnnamedWords): {
  name: string | undefined
  incident: string
  rest: string
} {
  const [name, typed] = splitName(words)
  const day = valuesIn(typed).find(({ from, kind }) => from === 0 && kind === 'day')?.text
  // "1 hour of maintenance" doesn't begin with #1.
  const isLength = beginsWithLength(typed)
  const text = day || isLength ? typed : withLeadingNumbersListed(typed)
  const numbers = day ?? ((!isLength && NUMBERS.exec(text)?.[0]) || '')
  // Times that stand in place of a number would pass for one, or for the reason, and some incident would be taken whole.
  const times = valuesIn(text).find(({ from, kind }) => from === 0 && (kind === 'time' || kind === 'range'))
  if (times && times.to > numbers.length)
    throw noPlaceFor(times.text, '/slo exclude 3 our contract leaves out the CDN')
  const incident = day ?? numbers.replace(' and ', ' ').split(/[ ,]+/).join(',')
  return { name, incident, rest: text.slice(numbers.length).trim() }
}

export const RUNNING_WORDS = ['open', 'running', 'ongoing', 'active', 'unresolved']
export const ENDED_WORDS = ['close', 'closed', 'resolve', 'resolved', 'end', 'ended']

/**
 * Splits off a severity that stands by itself: "checkout sev1 47m" gives SEV1 and "checkout 47m". In "not a sev1" and after the colon,
 * it's a part of the note.
 */
function takeSeverity(words: UnnamedWords): readonly [severity: string | undefined, rest: UnnamedWords] {
  const { text, given, saved } = words
  const values = text.slice(0, indexOfNoteColon(text))
  const [range, other] = [...severitiesIn(values), ...prioritiesIn(values)]
  if (!range || other || given.severity) return [undefined, words]
  const before = text.slice(0, range.from)
  const after = text.slice(range.to)
  const isOwnWord = /(?:^|[^:] )$/.test(before) && /^(?:$|[ ,:])/.test(after)
  // After a small word it's part of a sentence, as in "not a sev1". But in "last sev1", "last" names the incident.
  const isInPhrase = isStop(/(\S+) $/.exec(before)?.[1]?.toLowerCase() ?? '') && !before.endsWith('last ')
  const isInName = (savedName(text, saved)?.[0]?.length ?? 0) > range.from
  if (!isOwnWord || isInPhrase || isInName) return [undefined, words]
  // In "checkout severity sev1", the label goes too.
  const lead = before
    .replace(/,? $/, '')
    .replace(/ (\w+)$/, (word, label) => (SEVERITY_LABELS.includes(label) ? '' : word))
  return [readSeverity(text.slice(range.from, range.to)), { ...words, text: `${lead}${after}`.trim() }]
}

/** Wraps a reader of typed lines, so that a severity such as "sev1" goes into its call, and into the answers to its questions. */
export function withSeverity(read: (words: UnnamedWords) => Call): (words: UnnamedWords) => Call {
  return (typed) => {
    const [severity, words] = takeSeverity(typed)
    if (!severity) return read(words)
    const addSeverity = (call: Call): Call => withArguments(call, { severity })
    const withRatedOffers = (refusal: Refusal): Refusal => {
      const { choices, understood } = offersOf(refusal)
      const ratedChoices = choices.map(({ label, call }) => ({ label, call: addSeverity(call) }))
      return refusal.offering(ratedChoices, understood && { call: addSeverity(understood.call) })
    }
    return amendingRefusal(() => addSeverity(read(words)), withRatedOffers)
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
  if (first && !second && !unclear.isOpen) {
    return readValuesAndNote(first.text, clock, (report) =>
      toCall({ ...report, note: `${first.note ?? ''} ${report.note}`.trim() }),
    )
  }
  const choices = unclear.readings.flatMap(({ label, text: words, note }) => {
    const call = unlessRefused(() => callFor(words, note))
    return call ? { label, call } : []
  })
  // If no reading works, what's wrong with the line as it was typed goes first.
  if (choices.length === 0) callFor(text)
  throw new Refusal('bad-when', unclear.question, '/slo log checkout 14:02-14:49: database failover').offering(
    choices,
  )
}

/** "name: value" with a space is usually part of a note, such as "severity: high". It's an option only if the value matches here. */
const SPACED: Readonly<Record<string, RegExp>> = { note: /./, phases: /./, phase: /^\d/, severity: /^\d/ }

const TEXTS = ['note', 'title']

/** Whether a label in a typed line begins an option, and is no part of a note. It is for `Subcommand.isOption`. */
export function isSpacedOption({ name, from, to, isSpaced }: Label, values: string): boolean {
  if (!isSpaced) return true
  const isInText = labelsIn(values.slice(0, from)).some((label) => TEXTS.includes(label.name))
  return !isInText && SPACED[name]?.test(values.slice(to).trim()) === true
}

const COMPARE = /^compare\b|\bcompared?$/i

/** Parses "checkout sev1 open last month" into a call of /slo incidents. Each step takes its words out of the text. */
export function readIncidentList(typed: UnnamedWords): Call {
  // A list has no note that "p2" could begin.
  const [priority, afterPriority] = takeWord(typed, ['p0', 'p1', 'p2', 'p3', 'p4', 'p5'])
  const [severity, afterSeverity] = priority ? [readSeverity(priority), afterPriority] : takeSeverity(typed)
  const [state, words] = takeWord(afterSeverity, [...RUNNING_WORDS, ...ENDED_WORDS])
  const running = state && (RUNNING_WORDS.includes(state) ? 'yes' : 'no')
  const isSloName = findName(words.text, words.saved)
  const text = isSloName ? words.text : words.text.replace(COMPARE, '').trim()
  const compare = text === words.text ? '' : 'yes'
  return sloCall('incidents', { ...nameAndPeriod({ ...words, text }), compare, severity, running })
}
