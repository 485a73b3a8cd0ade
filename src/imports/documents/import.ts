// "Import this" with documents: keeps them whole, and only logs a single postmortem that states its day, start and end.

import { sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { caveat, withParts } from '../../core/parts.ts'
import { Refusal, unlessBug } from '../../core/refusal.ts'
import { type Button, menu, type Reply } from '../../core/reply.ts'
import { publishButton } from '../../documents/publish.ts'
import { changeReply, type DocumentChange, mayBeLogged, versionsOf } from '../../documents/stored.ts'
import { keepUploads } from '../../documents/upload.ts'
import { cut } from '../../format/text.ts'
import type { ListedDocument } from '../../store/document-rows.ts'
import { isPostmortem } from '../../values/postmortem/postmortem.ts'
import { isShare, valuesIn } from '../../values/values.ts'
import { isDocumentFile } from './document-file.ts'
import { logFound, openTurn, readStored } from './log.ts'

/** Undefined if its times, its SLO or its share would be a guess. */
async function logIfStated(row: ListedDocument, context: Context): Promise<Reply | undefined> {
  const turn = await openTurn(context)
  const found = await readStored(versionsOf([row]), turn)
  const { times, share, named, postmortem } = found
  const mayBePartial = postmortem.passages.some(({ isSummary, text }) => isSummary && valuesIn(text).some(isShare))
  if (!times?.isStated || named === undefined || (share === undefined && mayBePartial)) return undefined
  return logFound(found, { name: named, when: times.when, share }, turn)
}

const LONGEST_LABEL = 75

function keptReply(kept: DocumentChange, context: Context): Reply {
  const logButton = (label: string, row: ListedDocument): Button | undefined =>
    context.button(label, sloCall('log-document', { version: versionsOf([row]) }))
  const unlogged = kept.rows.filter(mayBeLogged)
  const publish = publishButton(kept.rows, context)
  if (kept.rows.length === 1)
    return changeReply(kept, context, [...unlogged.map((row) => logButton('Log as incident', row)), publish])
  const reply = changeReply(kept, context, [publish])
  const choices = unlogged.map((row) => logButton(cut(row.title, LONGEST_LABEL), row))
  return { ...reply, blocks: [...reply.blocks, ...menu('Log as incident', choices)] }
}

export async function importDocuments(context: Context): Promise<Reply> {
  const { files } = context
  if (files.length === 0 || !files.every(isDocumentFile))
    throw new Refusal(
      'unread-file',
      "I haven't kept anything. Send me documents by themselves, and each table in a message of its own.",
    )
  const kept = await keepUploads(context)
  const postmortems = kept.added.filter(({ path, text }) => isPostmortem({ name: path, text }))
  const [only] = files.length === 1 ? postmortems : []
  // The document is kept, so its receipt goes out whatever becomes of its outage.
  const logged = only && (await logIfStated(only, context).catch(unlessBug))
  if (logged) return withParts(logged, caveat(kept.message))
  const message = postmortems.length > 0 ? `${kept.message} I haven't logged an incident.` : kept.message
  return keptReply({ ...kept, message }, context)
}
