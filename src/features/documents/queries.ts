// Stores the documents that people have uploaded or published.

import { type RawBuilder, sql } from 'kysely'
import { type Audience, readableIn, WORKSPACE } from '../../store/audience.ts'
import { deleteDocumentCopies } from '../../store/deletion/copies.ts'
import {
  type DocumentLink,
  documentDigest,
  LISTED_COLUMNS,
  type ListedDocument,
  markDocumentCards,
  REVIEWS_FOLDER,
} from '../../store/queries/documents.ts'
import type { DocumentRow, Engine } from '../../store/schema.ts'
import { allOrNothing, Conflict, type Db, emptyLog, table } from '../../store/table.ts'

/** The bytes include the replaced texts that wait for an Undo. */
export const WORKSPACE_LIMITS = { documents: 2000, bytes: 20 * 1024 * 1024 }

async function isOverLimits(db: Db, workspace: string): Promise<boolean> {
  const { rows } = await sql<typeof WORKSPACE_LIMITS>`
    select count(*) as documents, sum(octet_length(text) + coalesce(octet_length(replaced), 0)) as bytes
    from documents where workspace = ${workspace}`.execute(db)
  return rows.some(({ documents, bytes }) => documents > WORKSPACE_LIMITS.documents || bytes > WORKSPACE_LIMITS.bytes)
}

/** A published review may have lines from any channel, so the guests of the one that has published it don't get it either. */
function documentsReadableIn(audience: Audience): RawBuilder<boolean> {
  const isReadable = readableIn(audience, sql`(case when is_published = 1 then ${sql.lit(WORKSPACE)} end)`)
  return audience.readsWorkspace ? isReadable : sql`(${isReadable} and path not like ${`${REVIEWS_FOLDER}%`})`
}

export function storedDocuments(db: Db, engine: Engine) {
  const documents = table(db, 'documents', 'id')
  const readable = (audience: Audience) =>
    documents.select({ workspace: audience.workspace }).where(documentsReadableIn(audience))
  return {
    /** The documents that may be read there, without their texts. */
    list: (audience: Audience): Promise<ListedDocument[]> =>
      readable(audience)
        .clearSelect()
        .select(LISTED_COLUMNS)
        .select(['incidentPlace', 'incident'])
        .orderBy('id')
        .execute(),
    /** The texts of those that may be read there. Each has its digest, because it may have changed since it was listed. */
    async texts(audience: Audience, ids: readonly string[]): Promise<Pick<DocumentRow, 'id' | 'digest' | 'text'>[]> {
      if (ids.length === 0) return []
      return readable(audience).clearSelect().select(['id', 'digest', 'text']).where('id', 'in', ids).execute()
    },
    find: (audience: Audience, id: string): Promise<DocumentRow | undefined> =>
      readable(audience).where('id', '=', id).executeTakeFirst(),
    /** Saves all or none. Each is revision 1, or replaces the revision before. */
    async save(
      workspace: string,
      rows: readonly Omit<DocumentRow, 'digest'>[],
    ): Promise<'saved' | 'conflict' | 'full'> {
      let isFull = false
      const isSaved = await allOrNothing(db, async (step) => {
        // Two replicas could otherwise both take the last room. SQLite has only one writer.
        if (engine === 'postgres')
          await sql`select pg_advisory_xact_lock(hashtext(${`documents ${workspace}`}))`.execute(step)
        const { add, revise } = table(step, 'documents', 'id')
        for (const row of rows) {
          const write = row.revision > 1 ? revise : add
          if (!(await write({ ...row, workspace, digest: documentDigest(row) }))) throw new Conflict()
        }
        isFull = await isOverLimits(step, workspace)
        if (isFull) throw new Conflict()
        const linked = rows.flatMap(({ id, review }) => (review === null ? [] : id))
        if (linked.length > 0) await markDocumentCards(step, workspace, linked)
        if (rows.some(({ revision }) => revision > 1)) await deleteDocumentCopies(step, workspace)
      })
      if (isSaved) return 'saved'
      return isFull ? 'full' : 'conflict'
    },
    async link(audience: Audience, id: string, link: DocumentLink): Promise<void> {
      await documents
        .updating({ workspace: audience.workspace, id })
        .where(documentsReadableIn(audience))
        .set(link)
        .execute()
    },
    /** Deletes it for good, with its earlier version and all that rests on it. */
    async remove(workspace: string, id: string): Promise<void> {
      await db.transaction().execute(async (step) => {
        await markDocumentCards(step, workspace, [id])
        await table(step, 'documents').remove({ workspace, id })
        await deleteDocumentCopies(step, workspace)
      })
      await emptyLog(db, engine)
    },
  }
}
