// Deletes a stored document. It asks first and has no Undo, so that a pasted password is gone at once.

import { mayChange } from '../../access/rules.ts'
import { viewerOf } from '../../access/viewer.ts'
import { homeCall } from '../../declarations/call.ts'
import { needed, optional } from '../../declarations/option.ts'
import { digestOf } from '../../declarations/overwrite.ts'
import { checkOwner } from '../../declarations/people.ts'
import { confirmation } from '../../declarations/refusal.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { withStore } from '../slo/command-context.ts'
import { refuseGuest } from './publish.ts'
import { documentAudience } from './readable.ts'
import { changedSince, changeReply, KEYS, titlesText } from './stored.ts'

export const removeDocument = subcommand({
  about: 'Remove a stored document',
  hidden: 'plumbing',
  changes: true,
  options: { id: needed(KEYS, 'The document'), digest: optional(KEYS, 'The version that was confirmed') },
  async run({ id, digest }, context): Promise<Reply> {
    const { asker } = context
    const audience = await documentAudience(asker)
    const row = await withStore(context, ({ documents }) => documents.find(audience, id))
    if (!row) throw changedSince()
    if (row.isPublished) await refuseGuest(context)
    if (!mayChange(viewerOf(asker), { document: row }))
      await checkOwner(asker, row.setBy, 'stored that in another channel', '/nines documents')
    const title = titlesText([row])
    const version = digestOf([row.digest, row.isPublished])
    if (digest !== version) {
      const changed = digest ? 'It has changed since I last asked. ' : ''
      const question = `${changed}Should I remove ${title}${row.isPublished ? ' for the whole workspace' : ''}? You can't undo that.`
      throw confirmation(question, homeCall('remove-document', { id, digest: version }))
    }
    await withStore(context, ({ documents }) => documents.remove(row.workspace, id))
    const stays = (row.review ?? row.incident) ? ' Its review stays, with the lines that it has.' : ''
    return changeReply({ act: 'removed', rows: [row], message: `I removed ${title}.${stays}` }, context)
  },
})
