// Runs the assistant's commands as the asker could: it looks things up, makes harmless changes at once, and keeps all others for a Yes.
//
// "/slo incidents" gives the model the list, "/slo note cause: disk full" is saved if somebody said so, and "/slo remove 3" waits.

import { Stopped } from '../../core/ask-first.ts'
import { asCall, type Call } from '../../core/call.ts'
import { findCommand, findSubcommand, type Subcommand } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { splitCommand } from '../../core/grammar/aliases.ts'
import { labelsIn, tokenize } from '../../core/grammar/tokenize.ts'
import { unlessBug } from '../../core/refusals.ts'
import { compact } from '../../core/reply.ts'
import { cleanCall, dispatch, pinCall } from '../../core/run/dispatch.ts'
import { parseLine, readAlias } from '../../core/run/request.ts'
import { hasSeries } from '../../features/prometheus/series.ts'
import { clean, LONGEST_TEXT } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { parseDocumentLookup } from '../documents/archive.ts'
import { refusalOfOrder } from '../drafts/order.ts'
import { type Result, unlistedForms } from '../prompt.ts'
import { hasKnownLinks, screenChange } from './at-once.ts'
import { dispatchReadOnly, lookUp, lookUpDocuments, SHOWN, show } from './lookups.ts'
import { isCovered, mayNeedEarlier, planAfter, type Write } from './waiting.ts'
import { askersContext, contextFor, type Work } from './work.ts'

// Reads one of the assistant's command lines into a call, or into a request for a command's options.

interface Head {
  readonly call: Call
  readonly subcommand: Subcommand
  readonly rest: string
}

/** Splits "/slo edit 3 end=14:55" into its subcommand and the rest. Undefined unless the assistant may use that subcommand. */
function parseHead(line: string, { commands }: Context): Head | undefined {
  const [, command = '', second = '', rest = ''] = /^\/(\S+)\s*(\S*)\s*(.*)/s.exec(line) ?? []
  const isBareHelp = second === 'help' && rest === ''
  const call = asCall({ command, form: isBareHelp ? (findCommand(commands, command)?.usual ?? '') : second, raw: {} })
  const subcommand = findSubcommand(commands, call)
  return subcommand?.assistant && { call, subcommand, rest: isBareHelp ? second : rest }
}

function optionsText({ about, options, example }: Subcommand): string {
  const lines = Object.entries(options).map(
    ([name, option]) => `${name}=${option.needed ? ' (needed)' : ''} ${option.about}`,
  )
  return compact([about, ...lines, example]).join('\n')
}

/** The options for a line such as "/slo edit help", and the unlisted subcommands for "/slo help". Otherwise undefined. */
function helpFor(line: string, context: Context): string | undefined {
  const head = parseHead(line, context)
  const command = context.commands.find(({ name }) => line === `/${name} help`)
  const unlisted = command ? unlistedForms(command) : []
  const texts = compact([
    head?.rest === 'help' && optionsText(head.subcommand),
    unlisted.length > 0 && `/${command?.name} ${unlisted.join('|')}`,
  ])
  return texts.join('\n') || undefined
}

/** Whether a line would change something, even if its values can't be read. */
function isChange(line: string, context: Context): boolean {
  const kind = parseHead(line, context)?.subcommand.assistant?.kind
  return kind === 'edit' || kind === 'ask'
}

/** The call for a line whose values all have their names, even if people can't type its subcommand. Otherwise undefined. */
function namedCall({ call, subcommand, rest }: Head): Call | undefined {
  const labels = labelsIn(rest).filter(({ sign }) => sign === '=')
  const { lead, values } = tokenize(rest, labels)
  const areOptions = values.every(({ label, after }) => after === '' && Object.hasOwn(subcommand.options, label.name))
  if (lead !== '' || !areOptions) return undefined
  return { ...call, raw: Object.fromEntries(values.map(({ label, text }) => [label.name, text])) }
}

async function typedCall(line: string, context: Context): Promise<Call> {
  const split = splitCommand(line, context.commands, '')
  const parsed = split && ((await readAlias(split, context)) ?? (await parseLine(line, context)))
  if (!parsed) throw new Refusal('unknown-command', "That isn't one of the commands.")
  if (parsed.ask && parsed.ask.code !== 'confirm') throw parsed.ask
  if (parsed.unread?.length)
    throw new Refusal('not-understood', `I can't use ${parsed.unread.join(', ')}. Name each value.`)
  return parsed.call
}

/** Parses one of the model's command lines into a call. Throws a Refusal if it can't. */
async function readLine(line: string, context: Context): Promise<Call> {
  if (line.length > LONGEST_TEXT) throw new Refusal('over-limit', "That's too long.")
  const head = parseHead(line, context)
  const call = (head && namedCall(head)) ?? (await typedCall(line, context))
  // A typed line takes the name of a subcommand that it doesn't know for a value of the usual one.
  if (head && call.form !== head.call.form && call.form === findCommand(context.commands, call.command)?.usual)
    throw new Refusal('not-understood', `Name each value.\n${optionsText(head.subcommand)}`)
  return pinCall(cleanCall(call), context)
}

const SHOWN_TO_MEMBER = "That's from another channel, so Nines shows it to the asker alone. You don't get it."
const NO_LABELS = "Not run. There's no such label, and you don't get their names. Leave the label out."
const WAITS =
  "Not done yet. Nines asks people for a Yes below your text, so don't ask for it, and don't say that it's done."

async function queueForYes(write: Write, work: Work): Promise<Result> {
  if (isCovered(write, work.waiting)) return { text: WAITS }
  const planned = await planAfter(write, work.waiting, contextFor([write], work))
  if (!planned) return { text: "That changes nothing without values. The record has how it's set." }
  work.waiting = [...work.waiting, planned]
  return { text: WAITS }
}

/** Saves an edit if it passes the screen, and otherwise keeps it for a Yes. */
async function saveOrQueue(write: Write, subcommand: Subcommand, work: Work): Promise<Result> {
  const { context } = work
  let isScreened = false
  const screen: Context['screen'] = (change) => {
    isScreened = true
    return screenChange(change, work)
  }
  // No messages are read for this, since whatever needs them waits, and is then planned with them.
  const confirmation = await dispatch(write.call, { ...context, screen, messageReader: undefined }).catch(
    (error: unknown) => {
      if (!(error instanceof Stopped || mayNeedEarlier(write, error, work.waiting))) throw error
    },
  )
  if (!confirmation) return queueForYes(write, work)
  // Without its values, a command such as /slo policy only tells how things are.
  if (!isScreened) return lookUp(write, subcommand, work)
  work.confirmations.push(confirmation)
  work.context = { ...context, thread: { ...context.thread, ...confirmation.thread } }
  return { text: 'Done. Nines shows people that below your text.' }
}

async function runChange(write: Write, subcommand: Subcommand, work: Work): Promise<Result> {
  const { readOnly } = work.context.asker
  if (readOnly) throw new Refusal('not-yours', readOnly)
  if (!hasKnownLinks(write.line, work.dialogue.facts()))
    throw new Refusal('not-known', "It has an address that isn't in the thread or the record.")
  return subcommand.assistant?.kind === 'edit' ? saveOrQueue(write, subcommand, work) : queueForYes(write, work)
}

/** Notes an order for a draft. People never typed it, so a refusal of it goes back to the model. */
async function orderDraft(call: Call, work: Work): Promise<Result> {
  const fault = await refusalOfOrder(call, work.message, askersContext(work))
  if (!fault) {
    work.drafts.push(call)
    return { text: SHOWN }
  }
  work.lacksDraft = true
  // The member may see more than the model.
  const reason = work.member ? 'Not run.' : refusalText(fault)
  return { text: `${reason} Order it with other values, or ask people what they mean.` }
}

async function runCall(write: Write, work: Work): Promise<Result> {
  const { call } = write
  const subcommand = findSubcommand(work.context.commands, call)
  const kind = subcommand?.assistant?.kind
  if (!subcommand || !kind) return { text: "You can't use that command, so tell people to type it." }
  if (subcommand.asksModel) return orderDraft(call, work)
  if (kind === 'show') return show(call, work)
  if (kind === 'read') return lookUp(write, subcommand, work)
  try {
    return await runChange(write, subcommand, work)
  } catch (error) {
    if (error instanceof Refusal) work.failed.push({ ...write, refusal: error })
    throw error
  }
}

/** Tries a refused command again as the member, who may see more than the model. Throws a Refusal if that doesn't help. */
async function runForMember(line: string, work: Work): Promise<Result | undefined> {
  const { member, dialogue } = work
  if (!member) return undefined
  const context = askersContext(work)
  const call = await readLine(line, context)
  const { assistant, asksModel } = findSubcommand(context.commands, call) ?? {}
  if (!assistant || asksModel) return undefined
  if (assistant.kind === 'read' || assistant.kind === 'show') {
    const reply = await dispatchReadOnly(call, context)
    work.shown.push({ ...reply, again: reply.again ?? call, keptFrom: member.strangers })
    return { text: SHOWN_TO_MEMBER }
  }
  if (context.asker.readOnly || !hasKnownLinks(line, dialogue.facts())) return undefined
  const result = await queueForYes({ line, call, isForMember: true }, work)
  work.failed = work.failed.filter((each) => each.line !== line)
  return result
}

/** Parses a command line. A change that can't be parsed is noted as failed, since people have to hear of that. */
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

/** Runs one command line, and words its result for the model. A document's text gets `room` tokens. Only a bug or the store rejects. */
export async function runCommand(written: string, room: number, work: Work): Promise<Result> {
  if (work.mode === 'draft') return { text: 'There are no commands for a draft.' }
  const line = clean(written).trim()
  const help = helpFor(line, work.context)
  if (help) return { text: help }
  const ofDocuments = parseDocumentLookup(line)
  if (ofDocuments) return lookUpDocuments(ofDocuments, room, work)
  try {
    return await runCall(await readWrite(line, work), work)
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const forMember = await runForMember(line, work).catch(unlessBug)
    if (forMember) return forMember
    const hasLabels = hasSeries(error.message)
    if (hasLabels && !work.dialogue.material.metrics) return { text: NO_LABELS }
    return { text: refusalText(error), isFromOutside: hasLabels || error.choices.length > 0 }
  }
}

/** Plans the changes that wait for a Yes again, since one that was saved at once may have touched their rows. */
export async function replan(work: Work): Promise<void> {
  if (work.confirmations.length === 0) return
  const writes = work.waiting
  work.waiting = []
  for (const write of writes) {
    try {
      await queueForYes(write, work)
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      work.failed.push({ ...write, refusal: error })
    }
  }
}
