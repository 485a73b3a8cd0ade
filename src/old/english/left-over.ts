// Checks the reading of a sentence for what was left over. A date, a period, a severity, a name or an incident's number that has no part
// in a question to the ledger would change its answer, so it's asked about, with a button for each option that could take it.
//
// The times and shares of an outage have their own roles, and `values/outage/roles.ts` asks about those that get none.

import { type Call, type Choice, HOME, type Raw, sloCall, withArguments } from '../../core/call.ts'
import { isCalculation } from '../../core/command.ts'
import type { Message } from '../../core/read/message.ts'
import { ITS_LINE, quoted, Refusal } from '../../core/refusal.ts'
import { questionCandidate } from '../../core/typed/candidate.ts'
import { listText } from '../../format/text.ts'
import { LONGEST_SENTENCE } from '../../sentences/analyse.ts'
import { isUnanswered } from '../../sentences/readers/ask-back.ts'
import { overWholeRecord } from '../../sentences/record/whole-record.ts'
import { LEAVES_OUT } from '../../sentences/rules/deciding-words.ts'
import { UNSURE } from '../../sentences/sums/ask-back.ts'
import { threadSlo } from '../../sentences/thread.ts'
import { findMentions, type Mention } from '../../values/mentions.ts'
import { PLANNED } from '../../values/outage/planned.ts'
import { doubtText } from '../../values/outage/report.ts'
import { matchesOf } from '../../values/scan/patterns.ts'
import { words } from '../../values/scan/words.ts'
import { severityIn } from '../../values/severity.ts'
import { findName, nameKey } from '../../values/slo-names.ts'
import { splitSpan } from '../../values/span.ts'
import { spanIn } from '../../values/span-in-sentence.ts'
import { namesDay } from '../../values/values.ts'
import { type Candidate, findSubcommand } from '../declarations/command.ts'
import type { ReaderContext } from '../declarations/context.ts'

type Part = Pick<Mention, 'text' | 'from' | 'to'> & { readonly kind: Mention['kind'] | 'incident' | 'span' }

/** The subcommands of /slo that answer from the ledger over a period. */
const OF_LEDGER = ['show', 'would', 'incidents', 'report']
const ASKS_UPTIME = ['uptime', 'availability']
/** "What's left today?" asks about now, and not about a window of one day. */
const NOW = ['today', 'tonight', 'now']

function partsOf({ unquotedText }: Message, { slos }: ReaderContext): Part[] {
  const span = spanIn(unquotedText)
  const numbers = matchesOf(unquotedText, /[#U]\d{1,6}\b/g).map(
    ({ 0: text, index }): Part => ({ kind: 'incident', text, from: index, to: index + text.length }),
  )
  const others = findMentions(unquotedText, slos).filter(({ from, to }) => !span || to <= span.from || span.to <= from)
  return [...(span ? [{ ...span, kind: 'span' as const, text: span.period }] : []), ...numbers, ...others]
}

/** "SEV1" is in "sev 1,sev 2", and "the last month" in "last month". */
const comparisonKey = (text: string): string => nameKey(text).replace(/['’]s\b|[^\p{L}\d]/gu, '')

function isUsed({ kind, text }: Part, { raw }: Call, { period }: Message, { slos }: ReaderContext): boolean {
  if (kind === 'name')
    return raw.name === undefined || findName(raw.name, slos) === findName(text, slos) || raw.about !== undefined
  // A comparison names the period before its own. The first period of a message may be reworded in the call.
  if (
    kind === 'period' &&
    (raw.compare ||
      (raw.period !== undefined &&
        comparisonKey(text).includes(comparisonKey(period ?? '?!').replace('since', '') || '?')))
  )
    return true
  if (kind === 'date' && NOW.includes(text.toLowerCase())) return true
  return Object.values(raw).some((value) => comparisonKey(value).includes(comparisonKey(text)))
}

/** The options that can hold a part of each kind. */
const HOLDERS: Partial<Record<Part['kind'], readonly string[]>> = {
  date: ['period', 'without'],
  period: ['period', 'without'],
  span: ['compare', 'without'],
  severity: ['severity', 'without'],
}

/** A model rewords values, so it's enough that its call has an option that can hold the part. Its numbers have guards of their own. */
function isUsedByModel(part: Part, call: Call, message: Message, readerContext: ReaderContext): boolean {
  const { kind, text } = part
  const { raw } = call
  if (kind === 'name' || NOW.includes(text.toLowerCase())) return isUsed(part, call, message, readerContext)
  const isToLeaveOut = LEAVES_OUT.test(message.unquotedText) && ['date', 'severity', 'incident'].includes(kind)
  if (isToLeaveOut && !raw.missing) return raw.without !== undefined
  if (kind === 'span' && spanIn(raw.period ?? '')) return true
  return HOLDERS[kind]?.some((option) => raw[option] !== undefined) ?? true
}

/** The call over another period, which keeps what else it asks. */
const over = (call: Call, period: string): Call =>
  OF_LEDGER.includes(call.form) ? withArguments(call, { period }) : sloCall('show', { name: call.raw.name, period })

function readingsOf({ kind, text }: Part, call: Call, { unquotedText }: Message): Choice[] {
  const { name, period } = call.raw
  const said = text.replace(/['’]s$/, '')
  const without = {
    label: `Without ${kind === 'date' ? `the outage on ${said}` : said}`,
    call: sloCall('show', { name, period, without: said }),
  }
  const listed = (raw: Partial<Raw>): Call =>
    withArguments(call.form === 'incidents' ? call : sloCall('incidents', { name, period }), raw)
  const planned = PLANNED.test(unquotedText) && [
    { label: `Mark ${said} as planned`, call: sloCall('edit', { name, incident: said, planned: 'yes' }) },
  ]
  const others: Partial<Record<Part['kind'], Choice[]>> = {
    date: [
      { label: `Only ${said}`, call: over(call, said) },
      { label: `Since ${said}`, call: over(call, `since ${said}`) },
    ],
    period: [{ label: `For ${said}`, call: over(call, said) }],
    span: [{ label: `For ${said}`, call: over(call, said) }],
    severity: [{ label: `Only ${said}`, call: listed({ severity: said }) }],
    name: [{ label: `For ${said}`, call: withArguments(call, { name: said }) }],
    incident: [{ label: `Show ${said}`, call: sloCall('review', { incident: said }) }],
  }
  const all = others[kind] ?? []
  if (kind === 'name' || !others[kind]) return all
  if (LEAVES_OUT.test(unquotedText)) return [without, ...all]
  if (planned && (kind === 'date' || kind === 'incident')) return [...planned, without]
  return words(unquotedText).includes('since') ? all.toReversed() : all
}

/** "The outage on 2 Nov was maintenance" is about that incident, and not about maintenance as such. */
export const callsOutagePlanned = ({ asks, unquotedText, values }: Message): boolean =>
  !asks &&
  PLANNED.test(unquotedText) &&
  values.some(namesDay) &&
  ['the downtime', 'the outage'].some((it) => unquotedText.toLowerCase().includes(it))

/** The question to the ledger that a message may be, if the reader took its days for something else or gave up on it. */
function likelyCall(
  read: Candidate,
  message: Message,
  { thread, slos }: ReaderContext,
  parts: readonly Part[],
): Call | undefined {
  const asked = words(message.unquotedText)
  const isUptime = ASKS_UPTIME.some((word) => asked.includes(word))
  const asksWithout = LEAVES_OUT.test(message.unquotedText) && (asked.includes('left') || asked.includes('downtime'))
  const isPlanned = callsOutagePlanned(message)
  const isOfLedger = isUptime || asked.includes('budget') || asksWithout || isPlanned
  const isMisread =
    (isPlanned && ['concept', HOME].includes(read.call.command)) ||
    isUnanswered(read) ||
    ['budget', 'availability'].includes(read.call.command) ||
    (read.ask && read.call.form === 'would')
  const isPointed =
    parts.some(({ kind, text }) => ['date', 'span', 'incident', 'severity'].includes(kind) && !NOW.includes(text)) ||
    parts.filter(({ kind }) => kind === 'period').length > 1
  const hasFigures =
    parts.some(({ kind }) => ['time', 'length', 'share', 'count'].includes(kind)) || message.targets.length > 0
  if (!isOfLedger || !isMisread || !isPointed || hasFigures || (thread.question && !thread.question.isSaved))
    return undefined
  const name = message.names[0] ?? threadSlo(thread) ?? (slos[1] ? undefined : slos[0]?.name)
  const period = parts.find(({ kind }) => kind === 'period')?.text
  return isUptime ? sloCall('would', { name, period, uptime: 'yes' }) : sloCall('show', { name, period })
}

const MOST_READINGS = 2

function checkQuestion(read: Candidate, message: Message, readerContext: ReaderContext, isInCall = isUsed): Candidate {
  const parts = partsOf(message, readerContext)
  // The day of a deploy doesn't change the budget, but that of an outage to leave out does.
  const subcommands = LEAVES_OUT.test(message.unquotedText) ? [...OF_LEDGER, 'deploy', 'freeze'] : OF_LEDGER
  const isOwn = !read.ask && read.call.command === 'slo' && subcommands.includes(read.call.form)
  const call = isOwn ? read.call : likelyCall(read, message, readerContext, parts)
  if (!call) return read
  // The days and times of an outage that it tells have gone into that outage.
  const tellsOutage = message.report.outages.length > 0 || call.raw.incident !== undefined || call.raw.as !== undefined
  const checked = tellsOutage ? ['span'] : ['date', 'period', 'span', 'severity', 'name', 'incident', 'time', 'share']
  const isTarget = ({ text }: Part): boolean => message.targets.some((target) => target.text === text)
  const isUnused = (part: Part): boolean =>
    !isInCall(part, call, message, readerContext) ||
    (part.kind === 'severity' && LEAVES_OUT.test(message.unquotedText) && !call.raw.without && !call.raw.missing)
  const left = parts.filter((part) => checked.includes(part.kind) && !isTarget(part) && isUnused(part))
  const [first, second] = left
  if (
    !first ||
    (tellsOutage && message.report.roles.some(({ role, value }) => role === 'day' && value.from === first.from))
  )
    return read
  const isPeriod = first.kind === 'span' && !second && !LEAVES_OUT.test(message.unquotedText) && !call.raw.compare
  if (isPeriod) return { ...(isOwn && read), call: over(call, first.text) }
  const readings = left.flatMap((part) => readingsOf(part, call, message)).slice(0, MOST_READINGS)
  const named = listText(left.slice(0, 3).map(({ text }) => quoted(text)))
  const question = `I can't tell how ${named} ${second ? 'fit' : 'fits'} in. Which do you mean?`
  return questionCandidate(
    new Refusal('which', question, '/slo').offering([...readings, { label: `Ignore ${named}`, call }], { call }),
  )
}

/** A severity goes into a write that has a place for it. The write is only proposed, so its question shows that. */
function withSeverity(read: Candidate, { unquotedText }: Message, { context }: ReaderContext): Candidate {
  const { call } = read
  const takesIt =
    ['log', 'once', 'tell'].includes(call.form) && findSubcommand(context.commands, call)?.options.severity
  const severity =
    takesIt && call.raw.severity === undefined && !call.raw.note?.includes(':') && severityIn(unquotedText)
  return severity ? { ...read, call: withArguments(call, { severity }) } : read
}

/** The words of a part that this call has no option for. */
function ignoredWords(
  { command, form, raw }: Call,
  { kind, text }: Part,
  { targets, report }: Message,
): readonly string[] {
  if (command === 'slo' && form === 'export') return ['date', 'period', 'span', 'severity'].includes(kind) ? [text] : []
  if (kind === 'span')
    return raw.window !== undefined && !report.outages[0] ? (splitSpan(text)?.parts.slice(1) ?? []) : []
  const isTarget =
    targets.some((target) => target.text === text) ||
    Object.values(raw)
      .join()
      .includes(String(Number.parseFloat(text)))
  return kind === 'share' && form === 'table' && !isTarget ? [text] : []
}

/** An export only says that these had no part. A calculation asks, because its figure might be another with them. */
function withIgnored(read: Candidate, message: Message, readerContext: ReaderContext): Candidate {
  const { call, ask, unread = [] } = read
  // It helps more to hear what a reading leaves out than only that it's unsure.
  const hasOneReading = !ask || ask.message === UNSURE
  const mayIgnore = hasOneReading && (call.raw.window !== undefined || ['export', 'table'].includes(call.form))
  const ignored = mayIgnore ? partsOf(message, readerContext).flatMap((part) => ignoredWords(call, part, message)) : []
  if (ignored.length === 0) return read
  if (!isCalculation(readerContext.context.commands, call))
    return { ...read, unread: [...new Set([...unread, ...ignored])] }
  const periods = ignored.filter((text) => findMentions(text)[0]?.kind === 'period')
  const choices = [
    { label: `Ignore ${listText(ignored.slice(0, 3).map((text) => quoted(text, 20)))}`, call },
    ...periods.map((window) => ({ label: `For ${window}`, call: withArguments(call, { window }) })),
  ]
  return questionCandidate(
    new Refusal('which', `${doubtText(ignored)} Which do you mean?`, ITS_LINE).offering(choices, { call }),
  )
}

/** Whether another call of the same message may be what a part was for, such as the due day of an action. */
function isUsedByOther(part: Part, { raw }: Call): boolean {
  const hasSuchValue = (value: string): boolean =>
    findMentions(value).some(({ kind }) => kind === part.kind || (kind === 'date' && part.kind === 'period'))
  const hasItsOption = [...(HOLDERS[part.kind] ?? []), ...(part.kind === 'date' ? ['due', 'incident'] : [])]
  return (
    hasItsOption.some((option) => raw[option] !== undefined) ||
    Object.values(raw).some((value) => comparisonKey(value).includes(comparisonKey(part.text)) || hasSuchValue(value))
  )
}

/** The same check for a model's calls. Of several, each answers only a part of the message, so what another one uses isn't left over. */
export function withTranslationChecked(
  candidates: readonly Candidate[],
  message: Message,
  readerContext: ReaderContext,
): readonly Candidate[] {
  if (readerContext.slos.length === 0 || message.text.length > LONGEST_SENTENCE) return candidates
  return candidates.map((candidate) => {
    const { call, ask, isDoubted } = candidate
    const others = candidates.filter((each) => each !== candidate)
    const isLedgerQuestion = [...OF_LEDGER, 'deploy', 'freeze'].includes(call.form)
    if (call.command !== 'slo' || ask || isDoubted || (others.length > 0 && !isLedgerQuestion)) return candidate
    const isInAnyCall: typeof isUsedByModel = (part, ...rest) =>
      isUsedByModel(part, ...rest) || others.some((other) => isUsedByOther(part, other.call))
    const checked = checkQuestion(candidate, message, readerContext, isInAnyCall)
    return { ...checked, call: overWholeRecord(checked.call, message.text) }
  })
}

/** The same candidate if nothing that matters is left over. */
export function withLeftOverChecked(read: Candidate, message: Message, readerContext: ReaderContext): Candidate {
  if (message.text.length > LONGEST_SENTENCE || read.windowNote) return read
  const checked = readerContext.slos.length > 0 ? checkQuestion(read, message, readerContext) : read
  return withIgnored(withSeverity(checked, message, readerContext), message, readerContext)
}
