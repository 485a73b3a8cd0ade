// Keeps the record from people's messages, with a language model. This file reads them before an answer or a command that depends on them.
//
// Asked "can we deploy?" in a thread that says "checkout was down for 20 minutes", Nines first saves that as an unconfirmed outage, and then
// answers with the confirmation below. reading/ asks the model, the two findings files compare its reply with the record, and save.ts saves.

import { placeOf } from '../../core/asker.ts'
import type { Call } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { partsOfReply } from '../../core/replies/layout.ts'
import type { Part, Reply } from '../../core/reply.ts'
import { answerReply, withConfirmation } from '../../core/run/answer.ts'
import { answerError } from '../../core/run/refusal-reply.ts'
import type { Answered, AnswerTurn } from '../../core/run/turn.ts'
import type { Model } from '../../core/services/model.ts'
import { openReader } from '../../features/record/reader.ts'
import { slosMeant, usualSlos } from '../../features/slos/choose.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import type { SloRow } from '../../store/schema.ts'
import { mentionsIn } from '../../values/slo-names.ts'
import { speaksOfDeploying } from '../verdict.ts'
import { type Question, readThread, type ThreadReading } from './read-thread.ts'
import { TIMEOUT_MS } from './reading/request.ts'

/** The subcommands of /slo that give a verdict, a budget, a list or a draft. */
const DEPEND_ON_MESSAGES = [
  'deploy',
  'freeze',
  'needs-freeze',
  'gate',
  'show',
  'incidents',
  'list',
  'similar',
  'report',
  'since-last',
  'write',
]
const LONGEST_WAIT_SECONDS = 120

/** Reads the asker's channel, and those whose unread messages hold these SLOs. */
async function readWatched(
  slos: readonly SloRow[],
  waitMs: number,
  { messageReader, asker }: Context,
): Promise<void> {
  const here = { workspace: asker.workspace, place: placeOf(asker) }
  await messageReader?.watcher.catchUp(here, slos, asker.now.epochMilliseconds, waitMs)
}

/** Has the watches read their unread messages before a command whose outcome depends on those. */
export async function readBefore({ command, form, raw }: Call, context: Context): Promise<void> {
  if (command !== 'slo' || !DEPEND_ON_MESSAGES.includes(form) || !context.messageReader?.watcher.isOn) return
  const reader = await openReader(context)
  const slos = unlessRefused(() => slosMeant(raw.name ?? raw.slo, reader)) ?? []
  const seconds = Math.min(Number(raw.wait), LONGEST_WAIT_SECONDS)
  await readWatched(slos, seconds > 0 ? 1000 * seconds : context.messageReader.verdictWaitsMs, context)
}

/** Before a question is answered, has the watches read their unread messages on this channel's SLOs and on those that it names. */
async function readWatchedFor(text: string, { answerMs }: Model, context: Context): Promise<void> {
  if (!context.messageReader?.watcher.isOn) return
  const { slos, viewer } = await openReader(context)
  const named = slos.filter((slo) => mentionsIn(text, [slo]).length > 0)
  const waitMs = speaksOfDeploying(text) ? context.messageReader.verdictWaitsMs : Math.min(answerMs, TIMEOUT_MS)
  await readWatched([...usualSlos(slos, viewer.place), ...named], waitMs, context)
}

const isQuestion = (part: Part): boolean => 'role' in part && part.role === 'question'

/** A reply asks one thing. So beside a question, such as "Should I log #3?", a confirmation only says in words what was saved. */
function besideQuestion(confirmation: Reply): Reply {
  const texts = partsOfReply(confirmation, 'change', 'first').filter((part) => 'role' in part)
  const said = texts.map((part): Part => (part.role === 'bookkeeping' ? { ...part, role: 'change' } : part))
  return { ...confirmation, blocks: [], parts: said.filter((part) => !isQuestion(part)) }
}

/** Reads the unread messages, then calls `answer` with the updated thread, and adds what was saved to its reply. Undefined without a model. */
export async function withMessagesRead(
  text: string,
  turn: AnswerTurn,
  tests: Pick<Question, 'tellsOfTrouble' | 'onlyAsks'>,
  answer: (turn: AnswerTurn, reading: ThreadReading) => Promise<Answered>,
): Promise<Answered | undefined> {
  const { context, input } = turn
  const { model } = context
  if (!model) return undefined
  await readWatchedFor(text, model, context)
  const reading = await readThread({ text: 'edited' in input ? undefined : text, model, ...tests }, context)
  const { confirmation, thread } = reading
  const next = { ...turn, context: { ...context, thread: { ...context.thread, ...thread } } }
  // What was saved has to be shown, whatever becomes of the message.
  const done = await answer(next, reading).catch((error: unknown) => answerError(error, next))
  const isOnlyConfirmation = confirmation !== undefined && done.event.code === 'not-understood'
  const shown =
    confirmation && done.outcome.reply.parts?.some(isQuestion) ? besideQuestion(confirmation) : confirmation
  const answered = await (isOnlyConfirmation
    ? answerReply(confirmation, next, { writes: true })
    : withConfirmation(done, shown, next))
  return { ...answered, changes: { ...thread, ...answered.changes } }
}
