// Puts Nines' own verdict on a deploy beside the assistant's answer, so that no model can clear one by itself.

import { type Call, sloCall } from '../core/call.ts'
import type { Context } from '../core/context.ts'
import { buttonsOf } from '../core/replies/layout.ts'
import {
  type Block,
  bold,
  caveat,
  compact,
  note,
  type Part,
  type Reply,
  ranked,
  spans,
  type Text,
  text,
} from '../core/reply.ts'
import { dispatch } from '../core/run/dispatch.ts'
import { checkedReply, withFreshReach } from '../core/run/outsiders.ts'
import type { Turn } from '../features/record/confirmation.ts'
import { openReader, type Reader, sloOf, threadReview } from '../features/record/reader.ts'
import { troubleAgainst } from '../features/slos/asked-trouble.ts'
import { ownSlos, slosToJudge } from '../features/slos/choose.ts'
import { loadStandings } from '../features/slos/standing.ts'
import { decide } from '../features/slos/verdict.ts'
import { listText } from '../lib/format/text.ts'
import { Refusal } from '../lib/refusal.ts'
import { words } from '../lib/search/words.ts'
import { slosNamedIn } from './names.ts'

const DEPLOYING = ['deploy', 'ship', 'release', 'rollout', 'freeze']

export const speaksOfDeploying = (message: string): boolean =>
  words(message.toLowerCase()).some((word) => DEPLOYING.some((stem) => word.startsWith(stem)))

interface DeployQuestion {
  readonly message: string
  /** The model's: "ship", "fix", "hold" or nothing. */
  readonly advice: string
  /** Nines itself takes the message for a question about whether to deploy, whatever the model makes of it. */
  readonly isAsked: boolean
  readonly answer: string
}

export interface Verdict {
  /** It stands before the answer. */
  readonly lead: readonly Block[]
  readonly parts: readonly Part[]
  readonly answer?: string | undefined
  /** It's about an SLO that only the asker may see here. */
  readonly isForMember?: boolean
}

export const NO_VERDICT: Verdict = { lead: [], parts: [] }

/** The JSON of /slo deploy, for one SLO or with a list of them. */
interface GateJson {
  readonly name?: string
  readonly excluded?: readonly number[]
  readonly verdict?: string
  readonly remainingSeconds?: number | null
  readonly slos?: readonly GateJson[]
}

interface Gate {
  readonly call: Call
  readonly reply: Reply | Refusal
  readonly json: GateJson
}

/** The reply of /slo deploy in one line. Of several SLOs, it only has those that are held. */
function gateSummary({ blocks: [first, second], answer }: Reply): Text {
  const lead = first?.kind === 'text' ? first.text : []
  if (second?.kind !== 'list') return lead
  const { slos = [] } = answer as GateJson
  const held = second.items.filter((_, at) => slos[at]?.verdict !== 'yes')
  return spans(...lead, ...held.flatMap((item) => [' ', ...item]))
}

/** Says that the gate is closed, and only blames the budget if that's known to be spent. */
function closedText(json: GateJson): string {
  if (json.verdict !== 'no') return 'My deploy gate is closed until I know more.'
  const { slos = [json] } = json
  const isSpent = slos.some(({ remainingSeconds }) => typeof remainingSeconds === 'number' && remainingSeconds <= 0)
  return isSpent ? 'My deploy gate is closed, because the budget is spent.' : 'My deploy gate is closed.'
}

/** Names the excluded incidents that have opened the gate, since the model may keep quiet about them. Empty without any. */
function exclusionsText(json: GateJson): string {
  const { slos = [json] } = json
  const names = slos.flatMap(({ name, excluded = [] }) => excluded.map((number) => `#${number} on ${name}`))
  return names.length > 0 ? `The deploy gate is only open because it doesn't count ${listText(names)}.` : ''
}

const UNCHECKED: Verdict = {
  lead: [],
  parts: compact([caveat("I haven't checked a deploy gate, because I can't tell which SLO this is about.")]),
}

/** The SLOs that a message names, or else the review's if the channel has none. `[undefined]` leaves the choice to /slo deploy. */
async function sloNamesToCheck(message: string, reader: Reader): Promise<(string | undefined)[]> {
  const named = slosNamedIn(message, reader.slos)
  const review = named.length + ownSlos(reader).length === 0 ? await threadReview(reader) : undefined
  const meant = [...named, ...compact(review?.incidents.map((each) => sloOf(each, reader)) ?? [])]
  return meant.length > 0 ? [...new Set(meant.map(({ name }) => name))] : [undefined]
}

async function askGate(name: string | undefined, asked: Context): Promise<Gate> {
  const call = sloCall('deploy', { name })
  const context = withFreshReach(asked)
  try {
    const reply = await checkedReply(await dispatch(call, context), { call }, context)
    return { call, reply, json: reply.answer as GateJson }
  } catch (error) {
    if (error instanceof Refusal) return { call, reply: error, json: {} }
    throw error
  }
}

/** Whether these gates have enough budget, and only depend on the text of a policy that the model has read and Nines can't judge. */
async function dependsOnPolicyText(closed: readonly Gate[], reader: Turn): Promise<boolean> {
  if (closed.length === 0 || closed.some(({ json }) => json.verdict !== 'depends')) return false
  const slos = closed.flatMap(({ call }) => slosToJudge(call.raw.name, reader))
  const verdicts = (await loadStandings(reader, slos, reader.context.allowsOverrides)).map(decide)
  const isOpenOrUpToText = ({ answer, ground, budget }: (typeof verdicts)[number]): boolean =>
    answer === 'yes' || (ground.kind === 'words' && budget.slo.place === reader.viewer.place)
  return verdicts.every((verdict) => !troubleAgainst(verdict, reader) && isOpenOrUpToText(verdict))
}

/** Nines' own word on a deploy, beside an answer that may clear one. It's the worst of the SLOs that may be meant, as the asker sees them. */
export async function verdictFor(question: DeployQuestion, context: Context): Promise<Verdict> {
  const { message, advice, isAsked } = question
  // `advice` is empty if the model has given none about deploying.
  if (advice === '' && !isAsked && !speaksOfDeploying(message)) return NO_VERDICT
  const reader = await openReader(withFreshReach(context))
  const unchecked = advice === 'ship' ? UNCHECKED : NO_VERDICT
  if (reader.slos.length === 0) return reader.viewer.readsWorkspace ? NO_VERDICT : unchecked
  const gates = await Promise.all((await sloNamesToCheck(message, reader)).map((name) => askGate(name, context)))
  const closed = gates.filter(({ json }) => json.verdict !== 'yes')
  // A "no" is worse than a "that depends", and that's worse than a "yes".
  const gate = closed.find(({ json }) => json.verdict === 'no') ?? closed[0] ?? (gates[0] as Gate)
  const { reply } = gate
  if (reply instanceof Refusal && reply.code !== 'no-data') return unchecked
  const isForMember = gates.some((each) => each.reply instanceof Refusal || each.reply.keptFrom)
  if (!isForMember && (await dependsOnPolicyText(closed, reader))) {
    const words = (isAsked || advice !== '') && 'Enough budget is left, and the rest is its reading of your policy.'
    return { lead: [], parts: compact([note(words)]), answer: 'depends' }
  }
  return { ...presentGate(gate, question, context), isForMember }
}

/** With any other advice, the model's words may clear a release. */
const HOLDING = ['fix', 'hold']

/** Puts a closed gate before the answer if somebody has asked about a deploy and the model doesn't hold it. Otherwise its state goes below. */
function presentGate(gate: Gate, question: DeployQuestion, context: Context): Verdict {
  const { reply } = gate
  const { advice, isAsked } = question
  const answer = gate.json.verdict
  const row = ranked('usual', ...(reply instanceof Refusal ? [] : buttonsOf(reply)))
  if (answer !== 'yes' && isAsked && !HOLDING.includes(advice)) {
    const line = reply instanceof Refusal ? spans(`I can't clear a deploy. ${reply.message}`) : gateSummary(reply)
    // Without any advice, the question may be another one, which a "No" would seem to answer.
    const lead = answer === 'no' && advice === '' ? [bold('Hold other releases.'), ...line.slice(1)] : line
    return { lead: [text(...lead)], parts: [row], answer }
  }
  return { lead: [], parts: compact([...gateStateParts(gate, question, context), isAsked && row]), answer }
}

/** The gate's state as a button and a remark below the answer. An open gate gets no "yes", which would seem to overrule a "hold". */
function gateStateParts({ call, json }: Gate, { advice, isAsked, answer }: DeployQuestion, context: Context): Part[] {
  const isOpen = json.verdict === 'yes'
  const state = context.button(`Deploy gate: ${isOpen ? 'open' : 'closed'}`, call)
  // The message may still have been about a deploy, so no other button pushes a closed gate out.
  const button = { ...ranked('usual', state), ...(!isOpen && { isKept: true as const }) }
  if (isOpen) return compact([note(exclusionsText(json)), (isAsked || advice !== '') && button])
  // The model's advice doesn't hold the deploy although the gate is closed, so the warning is bold.
  if (advice !== '' && !HOLDING.includes(advice)) return compact([caveat(bold(closedText(json))), button])
  const onFixes = context.allowsOverrides ? 'so a fix needs an override' : 'for a fix too'
  if (advice === 'fix') return compact([caveat(isAsked && `My deploy gate is closed, ${onFixes}.`), button])
  // An answer that holds a deploy for its budget has said it already.
  const needsWords = isAsked && !answer.toLowerCase().includes('budget')
  return compact([note(needsWords && closedText(json)), button])
}
