// Completes a calculation from the saved SLOs, if it names one or has no target.
//
// "/budget burn checkout 2%" is calculated with checkout's target, window and balance, and "/availability last month" shows the
// record's uptime. from-record.ts supplies the numbers, and figure.ts answers a line that has none of its own.

import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import { findSubcommand, isCalculation } from '../../../core/command.ts'
import type { Context } from '../../../core/context.ts'
import { type CommandLine, helpCall } from '../../../core/grammar/aliases.ts'
import { type Candidate, orQuestionBack, questionCandidate } from '../../../core/grammar/candidate.ts'
import { missingOf } from '../../../core/grammar/spotted-values.ts'
import { offersOf, unlessStoreDown } from '../../../core/refusals.ts'
import { withReadingNotes } from '../../../core/run/answer.ts'
import { parseLine } from '../../../core/run/request.ts'
import type { CallRequest } from '../../../core/run/turn.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import { within } from '../../../lib/runtime/timeout.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import { STORE_TIMEOUT_MS } from '../../../store/lazy-store.ts'
import type { SloRow } from '../../../store/schema.ts'
import { replaceRange, UNSAID } from '../../../values/kind.ts'
import { periodIn } from '../../../values/periods/period.ts'
import { findName, mentionsIn, NAME } from '../../../values/slo-names.ts'
import { sloNamesIn } from '../../../values/slo-names-in.ts'
import { outagesOrFailed } from '../../budgets/downtime.ts'
import { canUseRecord } from '../../budgets/missing-values.ts'
import { openReader, threadReview } from '../../record/reader.ts'
import { hasSloAtHand } from '../choose.ts'
import { answerFigure, figureIn } from './figure.ts'
import { calculationOn, type SavedSlos } from './from-record.ts'

interface Saved extends SavedSlos {
  /** Whether a line that names no SLO may be about a saved one. Seeing other teams' isn't enough for that. */
  readonly hasSlo: boolean
}

/** Loads the SLOs that the asker sees. If the store is down or slow there are none, so that a calculation still works. */
async function loadSaved(context: Context): Promise<Saved> {
  async function load(): Promise<Saved> {
    const reader = await openReader(context)
    return { context, slos: reader.slos, hasSlo: hasSloAtHand(reader, await threadReview(reader)) }
  }
  const loaded = !context.store.isEmpty?.() && (await within(STORE_TIMEOUT_MS, load()).catch(unlessStoreDown))
  return loaded || { context, slos: [], hasSlo: false }
}

const asRequest = (parsed: Candidate, context: Context): CallRequest => ({
  act: 'call',
  ...withReadingNotes(parsed, context),
})

/** Fills in a calculation's missing target from a saved SLO. A menu asks for a target, so people may also put their SLO's name there. */
export async function completeCall(request: CallRequest, context: Context): Promise<CallRequest> {
  const { act, ask, call, unread = [] } = request
  const subcommand = findSubcommand(context.commands, call)
  if (act !== 'call' || ask || !subcommand || !isCalculation(context.commands, call)) return request
  // A target without any digit, such as "checkout", may be an SLO's name.
  const name = /^\D+$/.exec(call.raw.target ?? '')?.[0]
  if (!name && missingOf(subcommand, call.raw).length === 0) return request

  const saved = await loadSaved(context)
  const slo = findName(name ?? '', saved.slos)
  if (name && !slo) return request
  if (slo && !canUseRecord(call))
    return { ...request, call: withArguments(call, { target: slo.target }), usedSlo: slo.name }
  // The empty value takes the SLO's name out of `target`.
  const filled = await onSavedSlo(slo ? withArguments(call, { target: '' }) : call, slo, saved)
  return filled ? asRequest({ ...filled, unread }, context) : request
}

/** Like `completeCall` for a typed line, in which an SLO's name may stand anywhere, as in "/budget burn checkout 2%". */
export async function completeLine(request: CallRequest, line: CommandLine, context: Context): Promise<CallRequest> {
  const calculates = line.hasSlash && line.command.calculates && !helpCall(line)
  if (!calculates || !mayNameSlo(request, context)) return completeCall(request, context)
  const named = await readWithSavedSlo(line, await loadSaved(context))
  // "/budget set api 99.5" already asks whether to save that.
  if (named?.ask && request.ask?.code === 'confirm') return request
  return named ? asRequest(named, context) : completeCall(request, context)
}

/** Whether a calculation is incomplete in a way that a saved SLO's name could explain. Only then does it wait for the store. */
function mayNameSlo({ call, ask, unread = [] }: Candidate, { commands }: Context): boolean {
  if (ask || unread.length > 0 || call.raw.rate === UNSAID) return true
  const values = Object.values(call.raw).join()
  const hasOnlyWords = values !== '' && !/\d/.test(values)
  if (hasOnlyWords) return true
  if (call.command === 'calc') return canUseRecord(call)
  const subcommand = findSubcommand(commands, call)
  return subcommand !== undefined && missingOf(subcommand, call.raw).includes('target')
}

/** Parses a line that has SLOs' names in place of numbers. Undefined if it needs no saved SLO, or the channel has none. */
async function readWithSavedSlo(line: CommandLine, saved: Saved): Promise<Candidate | undefined> {
  if (saved.slos.length === 0) return undefined
  const system = line.command.name === 'availability' ? await asSystem(line, saved) : undefined
  return system ?? (await asFigure(line, saved)) ?? orQuestionBack(() => withOneName(line, saved))
}

/** Reads "/availability checkout > db 99.9" as a system, and fills in the target of each SLO whose name has no figure after it. */
async function asSystem({ command, rest }: CommandLine, { slos, context }: Saved): Promise<Candidate | undefined> {
  const bare = mentionsIn(rest, slos).filter(({ to }) => Number.isNaN(Number.parseFloat(rest.slice(to))))
  if (bare.length === 0) return undefined
  const values = bare.reduceRight(
    (text, { from, to }) => replaceRange(text, { from: to, to }, ` ${findName(rest.slice(from, to), slos)?.target}`),
    rest,
  )
  const typed = await parseLine(`/${command.name} ${values}`, context)
  if (!typed || typed.ask || typed.call.form !== 'compose') return undefined
  return { ...typed, readings: ["That's from your SLOs' targets."] }
}

/** The subcommands whose names ask for nothing that their command doesn't. */
const USUAL_NAMES = ['table', 'observed', 'left', 'incidents']

/** A line without numbers, such as "/availability last month" or "/calc mttr checkout", asks for a figure of the record. */
async function asFigure({ command, rest }: CommandLine, saved: Saved): Promise<Candidate | undefined> {
  const { slos } = saved
  const asked = rest.split(' ').filter((word) => !USUAL_NAMES.includes(word.toLowerCase()))
  const text = (command.name === 'availability' ? [command.name, ...asked] : asked).join(' ')
  const mentions = sloNamesIn(text, slos)
  const masked = mentions.reduceRight((left, mention) => replaceRange(left, mention, NAME), text)
  const names = mentions.map(({ from, to }) => text.slice(from, to))
  const question = figureIn(masked, names, slos)
  if (!question) return undefined
  const candidates = question.named.length > 0 ? question.named : slos
  const name = candidates.length === 1 ? candidates[0]?.name : undefined
  const figure = await orQuestionBack(() => answerFigure(question, name, saved))
  // Without a name, an empty record mustn't keep anybody from the calculator.
  return figure?.ask?.code === 'no-data' && names.length === 0 ? undefined : figure
}

/** The period of "for last month", if the text says nothing else. */
function onlyPeriodIn(text: string): string | undefined {
  const found = periodIn(text)
  return found?.to === text.length && words(text.slice(0, found.from)).every(isStop) ? found.period : undefined
}

/** Parses "/budget burn checkout 2%" with the SLO's target in place of its name, or else without the name. */
async function withOneName({ command, rest }: CommandLine, saved: Saved): Promise<Candidate | undefined> {
  const mentions = mentionsIn(rest, saved.slos)
  const [mention] = mentions
  const slo = mention && mentions.length === 1 && findName(rest.slice(mention.from, mention.to), saved.slos)
  if (!slo) return undefined
  const others = replaceRange(rest, mention, '').trim()
  const period = command.name === 'budget' && onlyPeriodIn(others)
  if (period) return { call: sloCall('show', { name: slo.name, period }) }

  const parse = (values: string) => parseLine(`/${command.name} ${values}`, saved.context)
  const target = `${slo.target}%`
  // With a share of errors, "rate" means the burn rate.
  const isBurn = others.startsWith('rate ') && others.endsWith('%')
  const line = replaceRange(rest, mention, `target=${target}`)
  const typed = command.name === 'calc' ? undefined : await parse(isBurn ? line.replace('rate', 'burn') : line)
  if (typed?.call.raw.target === target) return completeForSlo(typed, slo, saved)
  // These two calculations have no target to put in the name's place, so they're parsed without the name.
  const bare = await parse(others)
  const takesNoTarget = bare && !bare.ask && ['rate', 'sla-credit'].includes(bare.call.form)
  return takesNoTarget ? onSavedSlo(bare.call, slo, saved) : undefined
}

/** Completes a line that was parsed with an SLO's target in place of its name. If it asks a question back, each button gets that SLO too. */
async function completeForSlo(typed: Candidate, slo: SloRow, saved: Saved): Promise<Candidate> {
  const onSlo = (call: Call) => onSavedSlo(withArguments(call, { target: '' }), slo, saved)
  const { ask } = typed
  if (!ask) return (await onSlo(typed.call)) ?? { ...typed, usedSlo: slo.name }
  const choices = await Promise.all(
    offersOf(ask).choices.map(async ({ label, call }) => {
      const meant = await onSlo(call)
      return { label: label.replace(`${slo.target}%`, slo.name), call: meant && !meant.ask ? meant.call : call }
    }),
  )
  return { ...questionCandidate(ask.offering(choices)), usedSlo: slo.name }
}

/** Answers a calculation without a target from a saved SLO. Undefined if the record has no part in it. */
async function onSavedSlo(typed: Call, slo: SloRow | undefined, saved: Saved): Promise<Candidate | undefined> {
  const call = withoutLowTarget(typed)
  if (!(slo || saved.hasSlo) || !canUseRecord(call) || call.raw.target !== undefined) return undefined
  // "/availability checkout this month" asks how it went, and not what its target allows.
  if (slo && call.form === 'table')
    return { call: sloCall('show', { name: slo.name, period: call.raw.window, figure: 'uptime' }) }
  if (call.form === 'left') return budgetLeft(call, slo, saved)
  const filled = await orQuestionBack(() => calculationOn(slo?.name, call, saved))
  // If the record has no failures, the calculator asks for its numbers.
  if (call.form === 'repair' && filled?.ask?.code === 'no-data') return undefined
  return filled?.usedSlo && call.form === 'burn' ? rememberedAsTyped(filled, call) : filled
}

/** Takes the only percentage of "/budget burn 2%" for its error rate, since one under 50 is no target. */
function withoutLowTarget(call: Call): Call {
  const { target = '', errors } = call.raw
  const isErrorRate = call.form === 'burn' && !errors && target.endsWith('%') && Number.parseFloat(target) < 50
  return isErrorRate ? withArguments(call, { target: '', errors: target }) : call
}

/** "/budget left" shows the saved budget, and "/budget left 20m" what that outage would leave. Other values need the calculator. */
async function budgetLeft(call: Call, slo: SloRow | undefined, saved: Saved): Promise<Candidate | undefined> {
  const { window: period, outages, ...others } = call.raw
  const fitsRecord = Object.keys(others).length === 0 && !isCount(outages, saved.context)
  if (fitsRecord)
    return outages ? whatIf(slo?.name, outages, period) : { call: sloCall('show', { name: slo?.name, period }) }
  const filled = slo && (await orQuestionBack(() => calculationOn(slo.name, call, saved)))
  if (!filled || call.raw.each) return filled
  return { ...filled, readings: [`That leaves out the incidents of ${slo?.name}.`] }
}

/** Whether these are failed requests, such as "500 of 2M". The record has lengths, so they can't be added to it. */
const isCount = (outages: string | undefined, context: Context): boolean =>
  (unlessRefused(() => outagesOrFailed.read(outages ?? '', context))?.basis ?? 'time') !== 'time'

/** Answers "/budget left 20m" as a what-if, since a calculation stores nothing, and offers to count that outage. */
function whatIf(name: string | undefined, outages: string, period: string | undefined): Candidate {
  const count = sloCall('tell', { name, when: outages })
  const also = { question: "I haven't counted that outage.", label: 'Count it', call: count }
  return { call: sloCall('what-if', { name, another: outages, period }), also }
}

/** Has the thread remember a calculation without its SLO's balance, which a follow-up on another SLO mustn't start from. */
function rememberedAsTyped(filled: Candidate, typed: Call): Candidate {
  const { target, window } = filled.call.raw
  const about = sloCall('show', { name: filled.usedSlo })
  return { ...filled, withoutBalance: withArguments(typed, { target, window }), next: { about } }
}
