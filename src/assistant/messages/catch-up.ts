// /slo catch-up: has the model read a thread and keeps what the review lacks. What it finds in a transcript waits for a press.

import { isMember } from '../../core/access/viewer.ts'
import { sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { optional } from '../../core/option.ts'
import { cannotRead, type History, isBlank, MOST_MESSAGES } from '../../core/platform/history.ts'
import { groupBySize } from '../../core/replies/plain-text.ts'
import { buttons, type Reply, text } from '../../core/reply.ts'
import type { Model } from '../../core/services/model.ts'
import { subcommand } from '../../core/subcommand.ts'
import { findingEdits } from '../../features/incidents/findings/save.ts'
import { openReader } from '../../features/record/reader.ts'
import { newId } from '../../features/record/rows.ts'
import { words } from '../../features/slos/options.ts'
import { maskSecrets } from '../../lib/format/secrets.ts'
import { Refusal } from '../../lib/refusal.ts'
import { storedUploads } from '../../store/queries/short-lived.ts'
import type { Ms } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { catchUpAnswer, keptReply, proposalReply } from './catch-up-reply.ts'
import { toMessageItems } from './reading/message-items.ts'
import { roomForItems, sizeForModel } from './reading/request.ts'
import { toFindings } from './save.ts'
import {
  findInMessages,
  keepsMembersWords,
  loadThreadSetting,
  openThreadReader,
  type Rules,
  saveThreadFindings,
  toOverheard,
  visiblePartOf,
} from './thread-setting.ts'
import { readTranscript } from './transcript.ts'

/** Nothing of a transcript is saved before a press, so all its words may be proposed. */
const PROPOSAL_RULES: Rules = { isFresh: () => true, isDirect: () => false, keepsWords: () => true }

function needModel({ model }: Context): Model {
  if (model) return model
  throw cannotRead(
    'I need a language model to catch up, and have none here. Use Add to review on a message, or tell me yourself.',
  )
}

interface Source {
  readonly history: History
  /** Only a transcript has it. Resolves to the id under which it's kept, for reading on. */
  readonly uploadId?: () => Promise<string>
}

/** The messages after a time that fit into one request, and when the last of them was written. */
function nextPart({ messages }: History, after: Ms, model: Model) {
  const unread = messages.filter((message) => message.at > after && !isBlank(message)).slice(0, MOST_MESSAGES)
  const [fitting = []] = groupBySize(unread, roomForItems(model), (message) => sizeForModel([message]))
  const until = fitting.at(-1)?.at ?? after
  return { part: unread.filter(({ at }) => at <= until), until }
}

/** Reads as many messages after a time as fit one request. A member's thread is saved at once, and anything else is proposed. */
async function catchUpOn({ history, uploadId }: Source, after: Ms, context: Context): Promise<Reply> {
  const model = needModel(context)
  const isTranscript = uploadId !== undefined
  const { part, until } = nextPart(history, after, model)
  const before = history.messages.filter(({ at }) => at <= after)
  const split = isTranscript ? toMessageItems : toOverheard
  const messages = { fresh: await split(part, context), earlier: await split(before, context) }
  const rules = isTranscript ? PROPOSAL_RULES : { ...PROPOSAL_RULES, keepsWords: keepsMembersWords(messages) }
  const toRead = { ...messages, rules }
  const [turn, isFromMember] = await Promise.all([openReader(context), isMember(context.asker)])
  const reader = isFromMember ? await openThreadReader(context) : turn
  const read = await findInMessages(toRead, model, reader)
  if (!read)
    throw new Refusal(
      'not-now',
      "The language model isn't answering, so I couldn't read that. Try again in a minute.",
    )

  const hasMore = part.length > 0 && (history.cutAt !== undefined || history.messages.some(({ at }) => at > until))
  const next = hasMore ? sloCall('catch-up', { upload: await uploadId?.(), after: `${until}` }) : undefined
  const progress = { history, count: part.length, next }
  if (isFromMember && !isTranscript) {
    const { change } = await saveThreadFindings(read, toRead, reader, { beginsReview: true })
    return keptReply(visiblePartOf(change, turn), progress, turn)
  }
  const setting = await loadThreadSetting(reader, toRead)
  const { findings } = toFindings(read, setting, { review: setting.own?.review.id })
  return proposalReply(await findingEdits(findings, turn, { isReading: true }), progress, turn)
}

async function catchUpOnThread(after: Ms, context: Context): Promise<Reply> {
  const { asker, messageReader } = context
  needModel(context)
  if (!asker.history) throw needsTranscript()
  if (!messageReader?.readsThreads)
    throw cannotRead(
      'Reading threads is off, so I only see messages that mention me. Whoever runs me can turn it on with NINES_READ_THREADS=questions. Until then, paste the messages under “catch up”, or use Add to review on them.',
    )
  return catchUpOn({ history: await asker.history(after) }, after, context)
}

const needsTranscript = (): Refusal =>
  cannotRead(
    'I need a transcript with lines like “[14:02] Mia: errors are up”. Paste it under “catch up”, or attach it.',
  )

async function parseTranscripts(texts: readonly string[], context: Context): Promise<History> {
  const clock = await clockOf(context)
  const transcripts = texts.map((text) => readTranscript(text, clock, context.messageReader?.readExport))
  const messages = transcripts.flatMap(({ messages }) => messages).sort((a, b) => a.at - b.at)
  if (messages.length === 0) throw needsTranscript()
  return { messages, taken: [...new Set(transcripts.flatMap(({ taken = [] }) => taken))] }
}

/** Keeps a transcript for a day, and resolves to its id. */
async function storeTranscript(
  history: History,
  { asker: { workspace, place, now }, store }: Context,
): Promise<string> {
  const id = newId()
  // Each text is masked by itself, because JSON's escapes would hide where a secret begins and ends.
  const text = JSON.stringify(history, (_, value) => (typeof value === 'string' ? maskSecrets(value) : value))
  await (await store())
    .use(storedUploads)
    .hold({ workspace, place, id: `transcript/${id}`, at: now.epochMilliseconds, text })
  return id
}

async function catchUpOnUpload(upload: string, after: Ms, context: Context): Promise<Reply> {
  const { workspace, place, now } = context.asker
  const held = await (await context.store())
    .use(storedUploads)
    .held({ workspace, place, id: `transcript/${upload}` }, now.epochMilliseconds)
  if (!held) throw new Refusal('unknown-button', 'I only keep a transcript for a day. Send it again.')
  return catchUpOn({ history: JSON.parse(held), uploadId: async () => upload }, after, context)
}

/** A file only goes to the model after a press. */
async function offerToRead(context: Context): Promise<Reply> {
  const { name } = needModel(context)
  const texts = context.files.map(({ text }) => text)
  const history = await parseTranscripts(texts, context)
  const button = context.button(
    'Read with the model',
    sloCall('catch-up', { upload: await storeTranscript(history, context) }),
  )
  const question = `Should I send this transcript to the language model (${name}), and propose what it finds?`
  const answer = { type: 'catch-up', read: 0, by: 'model', proposals: [], changes: [] } as Reply['answer']
  return { blocks: [text(question), ...buttons([button])], answer }
}

async function catchUpOnPaste(pasted: string, context: Context): Promise<Reply> {
  const history = await parseTranscripts([pasted], context)
  return catchUpOn({ history, uploadId: () => storeTranscript(history, context) }, 0, context)
}

export const catchUp = subcommand({
  about: 'Read this thread, and add what its review lacks',
  options: {},
  plumbing: {
    after: optional(words('time', 'a time'), 'The last message that was read'),
    upload: optional(words('upload', 'the id of a file'), 'A transcript that was kept'),
    pasted: optional(words('text', 'a transcript'), 'A transcript that was pasted'),
  },
  example: '/slo catch-up',
  readsFiles: true,
  asksModel: true,
  job: 'Review',
  answers: [catchUpAnswer],
  run({ after = '0', upload, pasted }, context): Promise<Reply> {
    if (upload) return catchUpOnUpload(upload, Number(after), context)
    if (pasted) return catchUpOnPaste(pasted, context)
    return context.files.length > 0 ? offerToRead(context) : catchUpOnThread(Number(after), context)
  },
})

const ASKS =
  /^(?:please |(?:can|could) you )?catch[ -]up(?: on (?:this|the|that)(?: \w+)?)?(?:,? please)?[.!?:]*[ \t]*(?:\n|$)/i

/** The router's step for "catch up", with any transcript below it. */
export function readCatchUp(message: string): Candidate | undefined {
  const [asked] = ASKS.exec(message) ?? []
  if (asked === undefined) return undefined
  const pasted = message.slice(asked.length).trim()
  return { call: sloCall('catch-up', { pasted }) }
}

export const asksToCatchUp = (message: string): boolean => ASKS.test(message) || /^\/\S+ catch-up\b/.test(message)
