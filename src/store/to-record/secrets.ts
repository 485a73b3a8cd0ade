// Masks the secrets that earlier releases stored in documents, once, so that nothing has to mask them on reading.

import { maskSecrets } from '../../lib/format/secrets.ts'
import { documentDigest } from '../document-rows.ts'
import type { Db } from '../schema.ts'
import { table } from '../table.ts'

/** The earlier text that waits for an Undo. */
function maskReplaced(json: string): string {
  const replaced: { readonly text: string } = JSON.parse(json)
  return JSON.stringify({ ...replaced, text: maskSecrets(replaced.text) })
}

export async function maskStoredSecrets(db: Db): Promise<void> {
  const documents = table(db, 'documents', 'id')
  // One at a time, since all of them together may not fit in memory.
  for (const key of await db.selectFrom('documents').select(['workspace', 'id']).execute()) {
    const row = await documents.select(key).executeTakeFirstOrThrow()
    const masked = { title: maskSecrets(row.title), text: maskSecrets(row.text) }
    const replaced = row.replaced && maskReplaced(row.replaced)
    if (masked.title !== row.title || masked.text !== row.text || replaced !== row.replaced)
      await documents.update(key, { ...masked, replaced, digest: documentDigest(masked) })
  }
  // A model may have repeated a secret in the words that these buttons show again.
  await db.deleteFrom('calls').where('text', 'like', '%cites%').execute()
}
