// Words the question before a write: all that it would do, and the clauses of the message that it leaves out.

import { isOfCompany } from '../../core/access/checks.ts'
import { placeOf } from '../../core/asker.ts'
import { allOf, type Call, type Choice, sloCall, withArguments } from '../../core/call.ts'
import type { Message, OutageReport } from '../../core/read/message.ts'
import type { TextRange } from '../../core/read/values.ts'
import { confirmation, quoted, Refusal } from '../../core/refusal.ts'
import { planText, valuesText } from '../../core/replies/values-text.ts'
import { compact } from '../../core/reply.ts'
import { pinRaw, pinSome } from '../../core/subcommand.ts'
import { questionCandidate } from '../../core/typed/candidate.ts'
import { withStore } from '../../core/with-store.ts'
import { listText } from '../../format/text.ts'
import { LINK } from '../../sentences/analyse.ts'
import { isWrite } from '../../sentences/is-write.ts'
import { isScheduleChange } from '../../sentences/quiz/requests.ts'
import type { SloRow } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { keywords } from '../../values/keywords.ts'
import { clausesIn } from '../../values/outage/clauses.ts'
import { readOutages } from '../../values/outage/options.ts'
import { printOutages } from '../../values/outage/print.ts'
import { foreignWords, isPlainReport } from '../../values/outage/vocabulary.ts'
import { findName } from '../../values/slo-names.ts'
import { stampsIn } from '../../values/timeline/stamps.ts'
import { valuesIn, withoutDenied } from '../../values/values.ts'
import { type Candidate, findSubcommand, type Subcommand } from '../declarations/command.ts'
import type { Context, ReaderContext } from '../declarations/context.ts'
import { hasOutage, sharedWords } from '../features/review/reading.ts'
import { outagesText } from '../features/slo/read-incidents.ts'
import { withAssumptions } from '../values/outage/known.ts'

/** The clauses that say something and aren't used, as a sentence. */
function leftOutText({ text }: Message, isUsed: (clause: TextRange) => boolean): string {
  const { used, unused = [] } = Object.groupBy(
    clausesIn(text.replace(LINK, (link) => 'x'.repeat(link.length))),
    (clause) => (isUsed(clause) ? 'used' : 'unused'),
  )
  const said = unused
    .map(({ from, to }) =>
      withoutDenied(text)
        .slice(from, to)
        .replace(/^[\s(–—-]+|[\s,.;!)]+$/g, ''),
    )
    .filter((clause) => valuesIn(clause)[0] || clause.endsWith('?') || keywords(foreignWords(clause).join(' '))[1])
  // "Down 14:02-14:25 and again 14:40-14:50" is one clause.
  const ranges = valuesIn(text).filter(
    (value) =>
      value.kind === 'range' && !isUsed(value) && used?.some(({ from, to }) => from <= value.from && value.to <= to),
  )
  const all = [...ranges.map((range) => range.text), ...said]
  return used && all[0] ? ` That leaves out ${listText(all.map((clause) => quoted(clause, 120)))}.` : ''
}

/** A clause with values is used if one of them is, and any other if the offered calls have some of its words. */
function isInOffer(offer: string, { from, to }: TextRange, { text, report }: Message, { form }: Call): boolean {
  const isOfOutage = ['log', 'once', 'edit', 'tell'].includes(form)
  const isPlaced = ({ role, value }: OutageReport['roles'][number]): boolean =>
    isOfOutage && from <= value.from && value.to <= to && role !== 'aside' && role !== 'doubt'
  const clause = text.slice(from, to)
  const values = valuesIn(clause)
  // The reply says what's left anyway.
  const isOrder = (isPlainReport(clause) && keywords(clause).length > 0) || (isOfOutage && /\bleft\b/i.test(clause))
  if (!values[0]) return isOrder || sharedWords(clause, offer) >= Math.min(2, keywords(clause).length / 2)
  return report.roles.some(isPlaced) || values.some((value) => offer.includes(value.text))
}

/** The words of a call: its subcommand, and its options with their values. */
const callWords = ({ form, raw }: Call): string => [form, ...Object.entries(raw).flat()].join(' ')

interface Confirmation {
  readonly code: 'confirm' | 'which-slo'
  readonly question: string
  readonly choices: readonly Choice[]
}

/** An incident is offered for its SLO, or for each one that it may be on. */
async function offerLog(call: Call, readerContext: ReaderContext): Promise<Confirmation> {
  const { slos, context, clock } = readerContext
  const { name, when = '' } = call.raw
  const slo = name === undefined ? (slos[1] ? undefined : slos[0]) : findName(name, slos)
  const raw = await pinSome(findSubcommand(context.commands, call)?.options ?? {}, call.raw, context)
  // Two presses log it once. Without a time of day, an earlier incident of the same length is another one.
  const ids = slos.map(({ id }) => id)
  const last =
    !stampsIn(when)[0] &&
    (await withStore(context, (store) => store.slos.lastLogged(context.asker.workspace, placeOf(context.asker), ids)))
  const on = (each: SloRow): Call => sloCall('once', { ...raw, name: each.name, after: String(last ? last.number : 0) })
  const isOpen =
    !call.raw.share && withAssumptions(readOutages(when, clock), context, slo?.name).some(({ openShare }) => openShare)
  const outage = `${outagesText(call.raw, clock)}${isOpen ? ', as a full outage' : ''}`
  if (slo) {
    // The words for "it's over" are easy to miss.
    const [{ running, ...sofar } = { seconds: 0 }] = readOutages(when, clock)
    const over = { label: "It's over by now", call: withArguments(on(slo), { when: printOutages([sofar]) }) }
    const choices = [{ label: 'Yes', call: on(slo) }, ...(running && sofar.seconds > 0 ? [over] : [])]
    return { code: 'confirm', question: `Should I log this on ${slo.name}: ${outage}?`, choices }
  }
  const unknown = name === undefined ? '' : `There's no SLO called ${quoted(name)} here. `
  return {
    code: 'which-slo',
    question: `${unknown}Which SLO should I log this on: ${outage}?`,
    choices: slos.slice(0, MOST_ALTERNATIVES).map((each) => ({ label: each.name, call: on(each) })),
  }
}

/** Beside the likeliest reading. */
const MOST_ALTERNATIVES = 5

async function offerOf(call: Call, readerContext: ReaderContext): Promise<Confirmation> {
  const { context } = readerContext
  const subcommand = findSubcommand(context.commands, call) as Subcommand
  const raw = await pinRaw(subcommand.options, call.raw, context, subcommand.example)
  const effect = await subcommand.effect?.(raw, context)
  if (call.form === 'line' && !effect)
    throw new Refusal('changed-since', "That's what I have already, so I've changed nothing.")
  const question = effect?.question ?? `Should I ${planText(call, subcommand)}?`
  return {
    code: 'confirm',
    question,
    choices: [{ label: 'Yes', call: effect?.call ?? call }, ...(effect?.others ?? [])],
  }
}

/** Throws the Refusal that the write would. */
export async function offerWrite(read: Candidate, message: Message, given: ReaderContext): Promise<Candidate> {
  // The asker's zone is only looked up for a message with a time, but the offer may show one anyway.
  const readerContext = { ...given, clock: await clockOf(given.context) }
  const { call, unread = [] } = read
  const isLog = call.command === 'slo' && ['log', 'once'].includes(call.form)
  // It asks for the SLO or the length first.
  if (isLog && (readerContext.slos.length === 0 || !(call.raw.when ?? hasOutage(readerContext.thread.subject))))
    return read
  try {
    const { code, question, choices } = await (isLog && call.raw.when ? offerLog : offerOf)(call, readerContext)
    const offer = [call, ...choices.map((each) => each.call)].map(callWords).join(' ')
    const leftOut = unread[0]
      ? ` That leaves out ${listText(unread.map((words) => quoted(words)))}.`
      : leftOutText(message, (clause) => isScheduleChange(call) || isInOffer(offer, clause, message, call))
    const [first = { label: '', call }] = choices
    const asked = questionCandidate(
      new Refusal(code, question + leftOut, `/${call.command}`, [], code === 'confirm' ? undefined : 'name').offering(
        choices,
        { call: first.call },
      ),
    )
    return { ...asked, askedAbout: { leavesOut: leftOut !== '' } }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const { code, message: why, example, likely, option, choices } = error
    // Its answer makes the write, so the question says what that is.
    const lead = choices[0] && valuesText(call) ? `That would set ${valuesText(call)}. ` : ''
    throw new Refusal(code, lead + why, example, likely, option).offering(choices, { call })
  }
}

/** One question before all of a message's calls, for words that may not write by themselves. */
export async function askBeforeAll(calls: readonly Call[], context: Context): Promise<Candidate> {
  const effects = await Promise.all(
    calls.map((call) => findSubcommand(context.commands, call)?.effect?.(call.raw, context)),
  )
  const call = allOf(calls)
  return {
    call,
    ask: confirmation(
      compact(effects)
        .map(({ question }) => question)
        .join('\n') || 'Should I keep that?',
      call,
    ),
  }
}

/** Makes the writes of a guest, or of another company, wait for a yes. */
export async function askIfGuest(calls: readonly Call[], context: Context): Promise<Candidate | undefined> {
  const { asker } = context
  return calls[0] && !(await isOfCompany(asker)) ? askBeforeAll(calls, context) : undefined
}

/** The writes of a reading that need no question of their own. */
export const writesOf = (read: Candidate, context: Context): Call[] =>
  [read, ...(read.following ?? [])].flatMap(({ call, ask }) => (!ask && isWrite(call, context) ? call : []))
