// "Import this" with documents: keeps them whole, and asks whether to log a single postmortem's outage.

import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { unlessBug } from '../../../core/refusals.ts'
import { type Button, menu, type Reply, withParts } from '../../../core/reply.ts'
import { cut } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { ListedDocument } from '../../../store/document-rows.ts'
import type { DocumentRow } from '../../../store/schema.ts'
import { publishButton } from '../../documents/publish.ts'
import { changeReply, type DocumentChange, mayBeLogged, versionsOf } from '../../documents/stored.ts'
import { keepUploads } from '../../documents/upload.ts'
import { isPostmortem } from '../../incidents/postmortem/parse/postmortem.ts'
import { isDocumentFile } from './document-file.ts'
import { offerOutage } from './offer.ts'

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
  const isOutage = ({ path, text }: DocumentRow): boolean => isPostmortem({ name: path, text })
  const [only] = files.length === 1 ? [...kept.added, ...kept.replaced, ...kept.known].filter(isOutage) : []
  // The document is kept, so its confirmation goes out whatever becomes of its outage.
  const offer = only && (await offerOutage(versionsOf([only]), context).catch(unlessBug))
  if (offer) return withParts(changeReply(kept, context, [publishButton(kept.rows, context)]), ...offer)
  const message = kept.added.some(isOutage) ? `${kept.message} I haven't logged an incident.` : kept.message
  return keptReply({ ...kept, message }, context)
}
