// Runs the assistant's commands as the asker could: it looks things up, makes harmless changes at once, and keeps all others for a Yes.

import { Stopped } from '../../core/ask-first.ts'
import type { Call, ForeignCall } from '../../core/call.ts'
import { findSubcommand, type Subcommand } from '../../core/command.ts'
import type { Context, ScreenedChange } from '../../core/context.ts'
import { unlessBug } from '../../core/refusals.ts'
import { compact, type Reply } from '../../core/reply.ts'
import { dispatch } from '../../core/run/dispatch.ts'
import { hasSeries } from '../../features/prometheus/series.ts'
import { needsMember } from '../../features/record/approvers.ts'
import { reachesOthers } from '../../features/record/permissions.ts'
import { hasMention } from '../../lib/format/mentions.ts'
import { clean } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Edit } from '../../store/record.ts'
import type { Dialogue, Result } from '../dialogue.ts'
import { documentCall } from '../documents/lookups.ts'
import { faultOf } from '../drafts/order.ts'
import type { Member } from '../member.ts'
import { peopleLines } from '../people-lines.ts'
import { estimateLinesTokens } from '../size.ts'
import { isAskersOwn } from '../thread/kept.ts'
import {
  areHarmless,
  hasKnownFigures,
  hasKnownLinks,
  isCopied,
  isOwnersWord,
  markedAsWorded,
  newWords,
} from './at-once.ts'
import { isPage, pageHint, wholeText } from './pages.ts'
import { helpFor, isChange, readLine } from './read.ts'
import { joinResults, recall, wholeReviewFor } from './reviews.ts'
import { areSaid } from './unsaid.ts'
import { isCovered, mayFollow, planAfter, type Waiting, type Write } from './waiting.ts'

/** No platform is waiting for these, since a model's answer comes later anyway. */
const PATIENCE_MS = 20_000

const SHOWN = "Nines shows people this reply below your text. You don't get it."
const SHOWN_TO_MEMBER = "That's from another channel, so Nines shows it to the asker alone. You don't get it."
const NO_DOCUMENTS = "That didn't search the documents. /nines search does."
const NO_LABELS = "Not run. There's no such label, and you don't get their names. Leave the label out."
const WAITS =
  "Not done yet. Nines asks people for a Yes below your text, so don't ask for it, and don't say that it's done."

/** What the commands of one message have come to. */
export interface Work {
  /** The asker's context, with what the changes so far have done to the thread. */
  context: Context
  readonly member: Member | undefined
  readonly confirmations: Reply[]
  waiting: Waiting
  /** The replies that people get. */
  readonly shown: Reply[]
  /** The lookups that have answered. */
  readonly lookups: Call[]
  /** The long replies that the model has read. */
  pages: Call[]
  readonly drafts: Call[]
  /** An order for a draft was refused in the last round that had commands. */
  lacksDraft: boolean
  /** The writes that were refused, unless a later round has tried again. */
  failed: { readonly line: string; readonly refusal: Refusal }[]
}

export interface Running {
  readonly work: Work
  readonly dialogue: Dialogue
  readonly message: string
  /** With `asking`, every change waits, whoever has written what. A `draft` has no commands. */
  readonly mode: 'message' | 'asking' | 'draft'
}

export const startWork = (context: Context, member?: Member): Work => ({
  context,
  member,
  confirmations: [],
  waiting: [],
  shown: [],
  lookups: [],
  pages: [],
  drafts: [],
  lacksDraft: false,
  failed: [],
})

export const changeCount = ({ confirmations, waiting }: Work): number => confirmations.length + waiting.length

export async function show(call: Call, work: Work): Promise<Result> {
  work.shown.push(await dispatch(call, work.context, undefined, PATIENCE_MS))
  return { text: SHOWN }
}

const onlyReading = (context: Context): Context => ({
  ...context,
  asker: { ...context.asker, readOnly: 'This only looks something up.' },
})

async function lookUp({ line, call }: Write, { timeless }: Subcommand, running: Running): Promise<Result> {
  const { work, dialogue } = running
  // A document only reaches the model through the archive, which knows what an answer rests on.
  const reply = await dispatch(call, { ...onlyReading(work.context), documents: undefined }, undefined, PATIENCE_MS)
  const skipsDocuments = call.form === 'similar' && dialogue.material.documents !== undefined
  const text = compact([wholeText(call, reply), skipsDocuments && NO_DOCUMENTS]).join('\n')
  const hasLabels = hasSeries(text)
  if (reply.private) return { text: 'Only the asker may see that, so tell them to type it.' }
  if (hasLabels && !dialogue.material.metrics) return show(call, work)
  work.lookups.push(call)
  const isBacked = hasKnownLinks(line, dialogue.facts()) && hasKnownFigures(line, dialogue.facts())
  const own: Result = hasLabels
    ? { text, measured: { values: [], texts: [text] }, isFromOutside: true }
    : { text, facts: isBacked ? text : '', isFromOutside: !timeless }
  return work.context.model?.mayWrite ? forAnswer(own, { call, reply }, running) : own
}

/** A lookup's result with all that a model which writes the answer needs of it. */
async function forAnswer(
  own: Result,
  { call, reply }: { call: Call; reply: Reply },
  running: Running,
): Promise<Result> {
  const { work, dialogue, message } = running
  const { reader } = dialogue.material
  const whole = await wholeReviewFor(call, reply, reader)
  const recalled = call.form === 'similar' ? await recall(call.raw.text ?? '', reader) : undefined
  const result = whole?.result ?? joinResults(own, recalled)
  const hint = isPage(call, result.text) && pageHint(work.pages.push(whole?.postmortem ?? call) - 1)
  const people = hasMention(result.text) ? await peopleLines(`${message}\n${result.text}`, work.context) : []
  return { ...result, text: compact([hint, ...people, result.text]).join('\n') }
}

/** An owner needs nobody's Yes, whatever else the model has seen. */
function isFromOwner({ edits, question }: ScreenedChange, { work, dialogue, message, mode }: Running): boolean {
  const { reader } = dialogue.material
  const mayMake = (edit: Edit): boolean =>
    isOwnersWord(edit, work.context.asker.person, message) &&
    (reader.viewer.role === 'member' || !needsMember(edit, reader))
  return mode === 'message' && !question && isAskersOwn(message, work.context) && edits.every(mayMake)
}

/** Resolves to the edits to save at once. Rejects if they have to wait. */
async function screen(change: ScreenedChange, running: Running): Promise<Edit[]> {
  const { dialogue, message, work, mode } = running
  const { edits, question } = change
  if (isFromOwner(change, running)) return [...edits]
  const isSound = (words: string): boolean =>
    work.context.model?.mayWrite ? hasKnownFigures(words, dialogue.facts()) : isCopied(words, message)
  // In a closed place, the model has seen words that mustn't get into the workspace's rows unasked.
  const staysHere = !edits.some((edit) => reachesOthers(edit, dialogue.material.reader))
  const isHarmless = !question && staysHere && areHarmless(edits)
  const isAtOnce = mode === 'message' && isHarmless && newWords(edits).every(isSound)
  if (!isAtOnce || !(await dialogue.isTrusted())) throw new Stopped(change)
  if (!(await areSaid(edits, message, dialogue))) throw new Stopped(change)
  return markedAsWorded(edits, message)
}

type Attempt = { readonly kind: 'made'; readonly confirmation: Reply } | { readonly kind: 'waits' | 'reads' }

/** Without its values, a command such as /slo policy only tells how things are. */
async function tryAtOnce(write: Write, running: Running): Promise<Attempt> {
  let isChange = false
  const screening: Context['screen'] = (change) => {
    isChange = true
    return screen(change, running)
  }
  try {
    // No talk is read for this, since whatever needs that waits, and is then planned with it.
    const confirmation = await dispatch(write.call, {
      ...running.work.context,
      screen: screening,
      messageReader: undefined,
    })
    return isChange ? { kind: 'made', confirmation } : { kind: 'reads' }
  } catch (error) {
    if (error instanceof Stopped || mayFollow(write, error, running.work.waiting)) return { kind: 'waits' }
    throw error
  }
}

/** The asker's own context, which may read more than the model's. */
export const askersContext = ({ context, member }: Work): Context =>
  member ? { ...member.context, thread: context.thread } : context

/** The context in which these writes can be planned and listed. */
export const contextFor = (writes: readonly Write[], work: Work): Context =>
  writes.some(({ isForMember }) => isForMember) ? askersContext(work) : work.context

async function keepForLater(write: Write, work: Work): Promise<Result> {
  if (isCovered(write, work.waiting)) return { text: WAITS }
  const planned = await planAfter(write, work.waiting, contextFor([write], work))
  if (!planned) return { text: "That changes nothing without values. The record has how it's set." }
  work.waiting = [...work.waiting, planned]
  return { text: WAITS }
}

async function change(write: Write, subcommand: Subcommand, running: Running): Promise<Result> {
  const { work, dialogue } = running
  const { context } = work
  if (context.asker.readOnly) throw new Refusal('not-yours', context.asker.readOnly)
  if (!hasKnownLinks(write.line, dialogue.facts()))
    throw new Refusal('not-known', "It has an address that isn't in the thread or the record.")
  if (subcommand.assistant?.kind !== 'edit') return keepForLater(write, work)
  const attempt = await tryAtOnce(write, running)
  if (attempt.kind === 'reads') return lookUp(write, subcommand, running)
  if (attempt.kind !== 'made') return keepForLater(write, work)
  const { confirmation } = attempt
  work.confirmations.push(confirmation)
  work.context = { ...context, thread: { ...context.thread, ...confirmation.thread } }
  return { text: 'Done. Nines shows people that below your text.' }
}

/** People never typed the order, so a refusal of it goes back to the model. */
async function order(call: Call, { work, message }: Running): Promise<Result> {
  const fault = await faultOf(call, message, askersContext(work))
  if (!fault) {
    work.drafts.push(call)
    return { text: SHOWN }
  }
  work.lacksDraft = true
  // The member may see more than the model.
  return {
    text: `${work.member ? 'Not run.' : refusalText(fault)} Order it with other values, or ask people what they mean.`,
  }
}

async function runCall(write: Write, running: Running): Promise<Result> {
  const { work } = running
  const { call } = write
  const subcommand = findSubcommand(work.context.commands, call)
  const kind = subcommand?.assistant?.kind
  if (!subcommand || !kind) return { text: "You can't use that command, so tell people to type it." }
  if (subcommand.asksModel) return order(call, running)
  if (kind === 'show') return show(call, work)
  if (kind === 'read') return lookUp(write, subcommand, running)
  try {
    return await change(write, subcommand, running)
  } catch (error) {
    if (error instanceof Refusal) work.failed.push({ ...write, refusal: error })
    throw error
  }
}

/** Tries a refused command again as the member, who may see more than the model. Throws a Refusal if that doesn't help. */
async function runForMember(line: string, { work, dialogue }: Running): Promise<Result | undefined> {
  const { member } = work
  if (!member) return undefined
  const context = askersContext(work)
  const call = await readLine(line, context)
  const { assistant, asksModel } = findSubcommand(context.commands, call) ?? {}
  if (!assistant || asksModel) return undefined
  if (assistant.kind === 'read' || assistant.kind === 'show') {
    const reply = await dispatch(call, onlyReading(context), undefined, PATIENCE_MS)
    work.shown.push({ ...reply, again: reply.again ?? call, keptFrom: member.strangers })
    return { text: SHOWN_TO_MEMBER }
  }
  if (context.asker.readOnly || !hasKnownLinks(line, dialogue.facts())) return undefined
  const result = await keepForLater({ line, call, isForMember: true }, work)
  work.failed = work.failed.filter((each) => each.line !== line)
  return result
}

/** A change that can't be read has failed too, and people have to hear of that. */
async function readWrite(line: string, work: Work): Promise<Write> {
  try {
    return { line, call: await readLine(line, work.context) }
  } catch (error) {
    if (error instanceof Refusal && isChange(line, work.context))
      work.failed.push({ line, refusal: new Refusal(error.code, error.message.split('\n')[0] ?? '') })
    throw error
  }
}

function refusalText({ message, choices, likely }: Refusal): string {
  const answers = [...choices.map(({ label }) => label), ...likely].filter((label) => label !== 'Yes')
  return compact([`Not run. ${message}`, answers.length > 0 && `(${answers.join(' | ')})`]).join(' ')
}

/** A postmortem that isn't published is no document, but the model can't know that when it searches. */
async function lookUpDocuments(call: ForeignCall, room: number, { dialogue }: Running): Promise<Result> {
  const { documents, reader } = dialogue.material
  const words = ['search', 'grep'].includes(call.form) ? (call.raw.words ?? '') : ''
  const recalled = await recall(words, reader)
  const found: Result = documents
    ? {
        ...(await documents.lookUp(call, Math.max(room / 2, room - estimateLinesTokens(compact([recalled?.text]))))),
        isFromOutside: true,
      }
    : { text: 'There are no documents.' }
  return joinResults(found, recalled)
}

/** Only rejects if the store fails, or for a bug. A document's text should fit into `room` tokens. */
export async function runCommand(given: string, room: number, running: Running): Promise<Result> {
  if (running.mode === 'draft') return { text: 'There are no commands for a draft.' }
  const line = clean(given).trim()
  const help = helpFor(line, running.work.context)
  if (help) return { text: help }
  const ofDocuments = documentCall(line)
  if (ofDocuments) return lookUpDocuments(ofDocuments, room, running)
  try {
    return await runCall(await readWrite(line, running.work), running)
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const forMember = await runForMember(line, running).catch(unlessBug)
    if (forMember) return forMember
    const hasLabels = hasSeries(error.message)
    if (hasLabels && !running.dialogue.material.metrics) return { text: NO_LABELS }
    return { text: refusalText(error), isFromOutside: hasLabels || error.choices.length > 0 }
  }
}

/** The writes that wait, planned again, since a change that was made at once may have touched their rows. */
export async function replan(work: Work): Promise<void> {
  if (work.confirmations.length === 0) return
  const writes = work.waiting
  work.waiting = []
  for (const write of writes) {
    try {
      await keepForLater(write, work)
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      work.failed.push({ ...write, refusal: error })
    }
  }
}
