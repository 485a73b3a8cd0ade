// Deletes a stored document. It asks first and has no Undo, so that a pasted password is gone at once.

import { isFromHere } from '../../core/access/rules.ts'
import { viewerOf } from '../../core/access/viewer.ts'
import { askToConfirm } from '../../core/ask-first.ts'
import { digestOf } from '../../core/buttons.ts'
import { homeCall } from '../../core/call.ts'
import { needed, optional } from '../../core/option.ts'
import { checkOwner } from '../../core/people.ts'
import type { Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { refuseGuest } from './publish.ts'
import { documentAudience, loadIsWorkspaces, noteReach, withDocuments } from './readable.ts'
import { changedSince, changeReply, KEYS, titlesText } from './stored.ts'

export const removeDocument = subcommand({
  about: 'Remove a stored document',
  hidden: 'plumbing',
  changes: true,
  options: { id: needed(KEYS, 'The document'), digest: optional(KEYS, 'The version that was confirmed') },
  async run({ id, digest }, context): Promise<Reply> {
    const { asker } = context
    const audience = await documentAudience(asker)
    const row = await withDocuments(context, (documents) => documents.find(audience, id))
    if (!row) throw changedSince()
    noteReach([row], asker)
    if (row.isPublished) await refuseGuest(context)
    if (!isFromHere(viewerOf(asker), row))
      await checkOwner(asker, row.setBy, 'stored that in another channel', '/nines documents')
    const title = titlesText([row])
    const version = digestOf([row.digest, row.isPublished])
    if (digest !== version) {
      const changed = digest ? 'It has changed since I last asked. ' : ''
      const isWorkspaces = await loadIsWorkspaces(context)
      const question = `${changed}Should I remove ${title}${isWorkspaces(row) ? ' for the whole workspace' : ''}? You can't undo that.`
      throw askToConfirm(question, homeCall('remove-document', { id, digest: version }))
    }
    await withDocuments(context, (documents) => documents.remove(row.workspace, id))
    const stays = (row.review ?? row.incident) ? ' Its review stays, with the entries that it has.' : ''
    return changeReply({ act: 'removed', rows: [row], message: `I removed ${title}.${stays}` }, context)
  },
})
