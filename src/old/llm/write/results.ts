// Makes the calls that only read for the model while it writes, and prints a call's reply with its exact figures.

import type { Measured } from '../../../assistant/check/origins.ts'
import { partOfBudget } from '../../../budgets/replies/balance-lead.ts'
import type { Call } from '../../../core/call.ts'
import { Refusal } from '../../../core/refusal.ts'
import { unnamedReply } from '../../../core/replies/plain-text.ts'
import { compact } from '../../../core/reply.ts'
import { pinRaw } from '../../../core/subcommand.ts'
import { withoutMentions } from '../../../format/mentions.ts'
import { cut, shortened, uncapitalized } from '../../../format/text.ts'
import { fromNumber } from '../../../math/rational.ts'
import { hasSeries } from '../../../prometheus/series.ts'
import { TimeoutError, within } from '../../../runtime/timeout.ts'
import { shortlist, wholeEntry } from '../../../terms/shortlist.ts'
import { dateTimeText } from '../../../values/time.ts'
import { findCommand, findSubcommand } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { BudgetStatus, SloStatus } from '../../declarations/domain/budget.ts'
import type { Result } from '../../declarations/model.ts'
import type { Reply } from '../../declarations/reply.ts'
import { balanceRow, minutesText, youngRecordFrom } from '../../features/review/reading.ts'
import { leftText } from '../../features/slo/amounts.ts'
import { waitsInThread } from '../../features/slo/assumptions.ts'
import { shownCase } from '../../features/slo/estimate-text.ts'
import { isUntracked } from '../../features/slo/ledger.ts'
import { countsPending, statusForJson, withFigures } from '../../features/slo/pending/text.ts'
import { assessmentOf, decideDeploy } from '../../features/slo/pending/verdict.ts'
import { restsOnChat } from '../../features/slo/seen.ts'
import { hasRange, rangesOf } from '../../features/slo/size.ts'
import { uptimeText } from '../../features/slo/status.ts'
import { INCLUDES_TOLD } from '../../features/slo/suppose.ts'
import { withExactShares } from '../translate/guards.ts'
import { describeSubcommand } from '../translate/prompt.ts'
import { callName } from '../translate/proposals.ts'
import { callText } from '../translate/state.ts'
import { mayBeLookedUp, SEARCH } from './prompt.ts'

/** Length limits in characters. */
const LONGEST = { call: 200, reply: 8000, figures: 1500, query: 240, echo: 20 }
const MOST = { passages: 5, entries: 3 }
const CALL_TIMEOUT_MS = 5000
const ABOVE = 'Its figures are above.'

export interface PrintedResult {
  readonly call: Call
  /** The reply, or why there's none. */
  readonly text: string
  /**
   * The part of `text` that may back a figure or a link. The model may have made up the words of its call, and a reply
   * may repeat them.
   */
  readonly facts: string
  readonly measured?: Measured
  /** The subcommand's reply, if it has answered. */
  readonly reply?: Reply
  /** The library entries that the reply quotes. */
  readonly entries?: readonly string[]
}

export const printedText = ({ call, text }: PrintedResult): string =>
  `> ${shortened(callText(call), LONGEST.call)}\n${text}`

const failedResult = (call: Call, text: string): PrintedResult => ({ call, text, facts: '' })

/**
 * The only string fields that are printed, because they say what a figure belongs to. The reply's text has the others.
 */
const LABELS = ['name', 'from', 'to', 'leaves', 'date']
/** These fields only repeat the reply's text, or the figures beside them. */
const SKIPPED = ['phases', 'lines', 'actions', 'target', 'windowSeconds', 'remainingRatio']

/**
 * These fields are left out for a budget that is counted in events. For such a budget they're only an equivalent, which
 * a model would quote as minutes of budget.
 */
const IN_TIME = ['budget', 'spent', 'remaining', 'remainingAtStart', 'remainingAtEnd'].map((name) => `${name}Seconds`)

const countsEvents = (fields: object): boolean =>
  'budgetEvents' in fields || ('basis' in fields && fields.basis === 'events')

/** Three places, and more near 0 and near `whole`, where the small rest is what matters: 99.99397% isn't 100%. */
function digits(value: number, whole = 1): string {
  const rest = Math.min(Math.abs(value), Math.abs(whole - value)) || 1
  const places = Math.min(12, Math.max(3, 2 - Math.floor(Math.log10(rest))))
  return value.toLocaleString('en', { maximumFractionDigits: places, useGrouping: false })
}

function lengthText(seconds: number): string {
  if (seconds === 0 || Math.abs(seconds) >= 60) return minutesText(seconds)
  return Math.abs(seconds) < 1 ? `${digits(seconds * 1000)} ms` : `${digits(seconds)} seconds`
}

function fieldText(name: string, value: unknown, zone: string, isInEvents: boolean): string | undefined {
  if (SKIPPED.includes(name) || value === null || value === '' || (isInEvents && IN_TIME.includes(name)))
    return undefined
  // A bare number would read as a count, and an unlogged incident has none.
  if (name === 'incidents' && Array.isArray(value) && value.every(Number.isInteger))
    return value.flatMap((number) => (number > 0 ? `incident #${number}` : [])).join(', ')
  if (typeof value === 'object') return `${name} (${fieldsText(value, zone, isInEvents)})`.replace(/.* \(\)$/, '')
  if (typeof value === 'string') {
    const isInstant = /^\d{4}-\d\d-\d\dT.*Z$/.test(value)
    return LABELS.includes(name) ? `${name} ${isInstant ? dateTimeText(Date.parse(value), zone) : value}` : undefined
  }
  if (typeof value !== 'number') return `${name} ${value}`
  if (/seconds$/i.test(name)) return `${name.replace(/seconds$/i, '') || 'length'} ${lengthText(value)}`
  if (name === 'spentRatio') return `${name} ${partOfBudget(fromNumber(value))}`
  return /Ratio$|^(?:share|availability|uptime)$/.test(name)
    ? `${name} ${digits(value * 100, 100)}%`
    : `${name} ${digits(value)}`
}

export function fieldsText(fields: object, zone: string, isInEvents = false): string {
  if (Array.isArray(fields))
    return fields.map((each) => (each instanceof Object ? fieldsText(each, zone, isInEvents) : each)).join('; ')
  // A reply's words give a cost as a share of the part of the window that has data.
  const { coveredSpentRatio, ...rest } = fields as { coveredSpentRatio?: number }
  return Object.entries(coveredSpentRatio === undefined ? rest : { ...rest, spentRatio: coveredSpentRatio })
    .flatMap(
      ([name, value]) =>
        (value !== undefined && fieldText(name, value, zone, isInEvents || countsEvents(fields))) || [],
    )
    .join(', ')
}

/** With a shared cause, a system's other fields are still those without it, and a model would quote them as the result. */
function resultFields(answer: Reply['answer']): object {
  if (!('sharedAvailability' in answer) || typeof answer.sharedAvailability !== 'number') return answer
  const { sharedAvailability: availability, ...withoutSharedCause } = answer
  return { availability, withoutSharedCause }
}

/** What a reply's line says besides its balance, such as a condition or the incidents that it leaves out. */
function besidesBalance(line: string, status: SloStatus, row: string): string {
  const rounded = leftText(status)
  const exact = leftText(status, 'document')
  if (!line.toLowerCase().includes(rounded.toLowerCase())) return line
  const inRow = [uptimeText(status), `${status.target}%`, status.period.text]
  function isNews(sentence: string): boolean {
    if (sentence.startsWith(`${rounded}:`) || row.includes(sentence)) return false
    const rest = inRow.reduce((text, figure) => text.replaceAll(figure, ''), sentence)
    return rest === sentence || /\d/.test(rest)
  }
  return line
    .split(/(?<=\.) /)
    .filter(isNews)
    .map((sentence) => sentence.replace(rounded, exact).replace(uncapitalized(rounded), uncapitalized(exact)))
    .join(' ')
}

/**
 * A reply rounds a balance for people, and its fields round it again. So both give way to the budget's row, and its list of incidents
 * to theirs. Undefined unless the reply states one balance.
 * @param known the rows that the material has
 */
function withBalanceRow(reply: Reply, known: readonly string[]): string | undefined {
  const { answer, blocks, parts, restsOn, budgets = [] } = reply
  const status = restsOn?.status ?? (budgets[1] ? undefined : withFigures(budgets)[0])
  if (!status || !('budgetSeconds' in answer) || !('remainingSeconds' in answer)) return undefined
  const caveats = parts?.filter((part) => 'role' in part && part.role === 'caveat')
  const text = unnamedReply({ ...reply, blocks: blocks.slice(0, 1), parts: caveats })
  if (!text.toLowerCase().includes(leftText(status).toLowerCase())) return undefined
  const row = balanceRow(status)
  const lines = text.split('\n').filter((line) => !line.startsWith(INCLUDES_TOLD))
  const rest = lines.map((line) => besidesBalance(line, status, row))
  return compact([known.includes(row) ? ABOVE : row, ...rest]).join('\n')
}

const statusesOf = ({ budgets = [], restsOn }: Reply): SloStatus[] =>
  withFigures(compact([...budgets, restsOn?.status]))

const isYoung = (status: SloStatus): boolean => youngRecordFrom(status) !== undefined

/**
 * The exact figures that follow a reply's words. Its fields would give an uptime and a "met" for a time without a record, so then
 * it gets its budgets' rows.
 */
function exactLines(reply: Reply, zone: string, known: readonly string[]): string[] {
  const statuses = 'uptime' in reply.answer || reply.answer.type === 'slos' ? statusesOf(reply) : []
  if (statuses.some(isYoung)) {
    const rows = statuses.filter((each) => !isUntracked(each)).map(balanceRow)
    return [...new Set(rows)].filter((row) => !known.includes(row))
  }
  const figures = cut(fieldsText(resultFields(reply.answer), zone), LONGEST.figures)
  return /\d/.test(figures) && !hasOtherFields(reply) ? [`Exactly: ${figures}`] : []
}

/** Nines' own verdict only stands before an answer if it's a hold on the real figures. */
function deployText(call: Call, statuses: readonly SloStatus[]): string {
  const { what = call.form } = call.raw
  const fits = statuses.every((each) => decideDeploy(assessmentOf(each)) === 'enough')
  return fits && what === 'deploy' ? "There's budget to deploy." : ''
}

/** Whether a reply's fields would contradict its words. They may leave out what is unconfirmed, and they never hold a range. */
function hasOtherFields(reply: Reply): boolean {
  const { answer, restsOn, hasOtherReviews } = reply
  if (answer.type === 'review')
    return (answer as { incidents?: { id: number }[] }).incidents?.some(({ id }) => id === 0) === true
  if (answer.type === 'incident-list' || answer.type === 'slo-report') return hasOtherReviews === true
  const statuses = statusesOf(reply)
  const hasVague = restsOn?.incidents.some((each) => rangesOf(each)?.some(hasRange) || restsOnChat(each)) === true
  return (
    hasVague || statuses.some((each) => shownCase(each) || countsPending(each) !== countsPending(statusForJson(each)))
  )
}

/** Whether a reply has no figure or fact, and only asks people to pick or to tell more. The model's answer replaces it. */
export function isOnlyForPeople({ call, reply }: Result, { commands }: Context): boolean {
  const { changes, waits, offers } = findSubcommand(commands, call) ?? {}
  const isShown = changes || waits || offers || reply.awaits
  return !isShown && ['review-offer', 'cannot'].includes(reply.answer.type)
}

/** Prints a result with label values, for a model that may see those. */
export function printSeriesResult({ call, reply }: Result): PrintedResult {
  const text = withoutMentions(cut(unnamedReply(reply).replace(/\n+/g, '\n'), LONGEST.reply))
  return { call, text, facts: '', measured: { values: [], texts: [text] } }
}

/**
 * Prints a result of the message's own calls. If that only has today's balances or the review's cost, the material has those already.
 * @param known the budgets that the material has
 */
export function printOwnResult(result: Result, known: readonly BudgetStatus[], zone: string): PrintedResult {
  const { call, reply } = result
  const { name, what, ...more } = call.raw
  const statuses = statusesOf(reply)
  // An uptime or a result would hide that the record only covers a part of the window.
  const covered = [
    'show',
    'deploy',
    'left',
    'used',
    'cost',
    ...(statuses.some(isYoung) ? ['availability', 'breach', 'met', 'verdict'] : []),
  ]
  const isPlain = covered.includes(what ?? call.form) && Object.keys(more).length === 0
  const isKnown = ({ slo, incidents }: SloStatus): boolean =>
    known.some((each) => each.slo.id === slo.id) && !incidents.some(waitsInThread)
  const printed = printResult(result, zone, withFigures(known).map(balanceRow))
  if (!isPlain || statuses.length === 0 || !statuses.every(isKnown)) return printed
  return { ...printed, text: compact([deployText(call, statuses), ABOVE]).join(' ') }
}

/**
 * Prints a call's reply for the model, followed by the exact figures from its JSON. The reply rounds for people, but a
 * sum needs exact figures.
 * @param known the rows of the budgets that the material has
 */
export function printResult({ call, reply }: Result, zone: string, known: readonly string[] = []): PrintedResult {
  if (reply.forModel) return { call, text: reply.forModel, facts: reply.forModel, reply }
  // The reply's working would take more room than it's worth.
  const working = reply.blocks.findIndex(({ kind }) => kind === 'formula' || kind === 'chart')
  const blocks = working > 0 ? reply.blocks.slice(0, Math.min(working, 2)) : reply.blocks
  const parts = reply.parts?.filter((part) => 'role' in part && part.role !== 'note')
  const replyText = cut(unnamedReply({ ...reply, blocks, parts }).replace(/\n+/g, '\n'), LONGEST.reply)
  if (reply.answer.type === 'refusal') return failedResult(call, `Not done. Nines asked back: ${replyText}`)
  if (reply.private) return failedResult(call, 'Only the asker may see that.')
  if (hasSeries(JSON.stringify(reply.blocks)))
    return failedResult(call, "That shows Prometheus' labels, so it's left out.")
  const text = withBalanceRow(reply, known) ?? [replyText, ...exactLines(reply, zone, known)].join('\n')
  // The call's own words back no figure. A reply may repeat only some of them, so each word is removed by itself.
  const words = Object.values(call.raw).flatMap((value) => (/\p{L}{3}/u.test(value) ? value.split(/\s+/) : []))
  const echoes = words
    .filter((word) => /[\d./]/.test(word))
    // A result of 99.94% is no echo of a part's 99.9.
    .map((word) => RegExp.escape(cut(word, LONGEST.echo)) + (word.length > LONGEST.echo ? '' : '(?![.,]?\\d)'))
  return {
    call,
    text,
    reply,
    facts: echoes[0] ? text.replace(new RegExp(`(?<![\\w.])(?:${echoes.join('|')})\\S*`, 'gi'), '…') : text,
  }
}

/** The call behind Show the working. There's none after other figures for the thread's outage, which no call has. */
export function workingCall(results: readonly PrintedResult[], { commands }: Context): Call | undefined {
  if (results.some(({ call }) => call.form === 'outage')) return undefined
  const last = results.findLast(
    ({ call, reply }) =>
      reply?.blocks.some(({ kind }) => kind === 'formula') && !findSubcommand(commands, call)?.changes,
  )
  return last?.reply?.again ?? last?.call
}

/** The best passages come first, because a small context cuts the end. */
function search(call: Call, { library, thread }: Context): PrintedResult {
  const query = cut(Object.values(call.raw).join(' '), LONGEST.query)
  // The thread's last term only stands in for an "it".
  const earlier = library.namesIn(query).length > 0 ? [] : (thread.term?.ids ?? [])
  const best = shortlist([query], earlier, library).slice(0, MOST.passages)
  const entryId = (key: string): string => key.split('/')[0] ?? ''
  const entries = [...new Set(best.map(({ key }) => entryId(key)))]
  const passages = best.map(({ key, heading, text: words }) => `[${entryId(key)}] ${heading}. ${words}`).join('\n')
  const rest = entries.slice(0, MOST.entries).flatMap((id) => wholeEntry(id, library, passages) ?? [])
  const text = compact([passages, ...rest]).join('\n')
  return { call, text: text || 'Nothing found.', facts: text, entries }
}

/**
 * Makes a read-only call for the model, and drops whatever the call would change in the thread. It only rejects if the
 * store fails, or for a bug.
 */
export async function lookUp(call: Call, context: Context, zone: string): Promise<PrintedResult> {
  const id = callName(call)
  if (id === SEARCH || call.command === 'concept') return search(call, context)
  const subcommand = findSubcommand(context.commands, call)
  const command = findCommand(context.commands, call.command)
  if (!command || !subcommand || !mayBeLookedUp(command, subcommand))
    return failedResult(call, "You can't make that call.")
  const said = [context.exchange?.message ?? '', ...(context.talk ?? []).map(({ text }) => text)]
  const raw = Object.fromEntries(
    Object.entries(call.raw).map(([name, value]) => [name, withExactShares(name, value, said)]),
  )
  // Each call starts from the record, and not from the last what-if.
  const isolated: Context = {
    ...context,
    thread: { ...context.thread, scenario: undefined },
    files: [],
    isInWords: true,
    model: undefined,
    // Documents have their own calls, which give them keys to cite.
    documents: undefined,
  }
  try {
    const reply = await within(
      CALL_TIMEOUT_MS,
      subcommand.call(await pinRaw(subcommand.options, raw, isolated), isolated),
    )
    return printResult({ call, reply }, zone)
  } catch (error) {
    if (error instanceof TimeoutError) return failedResult(call, 'That took too long.')
    if (!(error instanceof Refusal)) throw error
    return failedResult(call, `${error.message}\n${describeSubcommand(id, subcommand)}`)
  }
}
