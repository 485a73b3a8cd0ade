// Deletes what rests on a stored document that has gone or changed: buttons, changes that wait for a Yes, and a language model's answers.
//
// Such a row names the document in its text, after "kept", "cites" or the marker of a kept reply.

import { sql } from 'kysely'
import { eraseQuotes } from './postmortem-quotes.ts'
import type { Db, Tables } from './schema.ts'
import { table } from './table.ts'

export const RESTS_ON = 'Rests on documents: '

const LABELS = ['kept=', 'kept":', 'kept\\":', 'cites=', 'cites":', 'cites\\":', RESTS_ON]
/** Ids with or without the start of their digest, in a token or in JSON. */
const LIST = new RegExp(
  `(?:${LABELS.map(RegExp.escape).join('|')})((?:[\\\\"[, +]{0,6}[\\da-f]{12,14}(?:[:.][\\w-]+)?)+)`,
  'g',
)
/** The ids of the folder's documents are longer. */
const STORED = /(?<![\w:.-])([\da-f]{12})(?!\w)(?:[:.]([\w-]+))?/g

const COLUMNS = { calls: 'text', uploads: 'text', messages: 'reply', threads: 'question' } as const

/** A Yes only has the ids of its changes, whose words wait in the record's log. */
async function deleteCall(db: Db, key: Pick<Tables['calls'], 'workspace' | 'hash'>, text: string): Promise<void> {
  await sql`delete from changes where workspace = ${key.workspace} and is_waiting = 1
    and replace(${text}, change, '') <> ${text}`.execute(db)
  await table(db, 'calls').remove(key)
}

/** @param workspace all of them by default */
export async function deleteDocumentCopies(db: Db, workspace?: string): Promise<void> {
  async function naming<Name extends keyof typeof COLUMNS>(name: Name) {
    const column = sql.ref(COLUMNS[name])
    const hasLabel = LABELS.map((label) => sql`${column} like ${`%${label}%`} escape '!'`)
    const inWorkspace = workspace === undefined ? sql`true` : sql`workspace = ${workspace}`
    const query = sql<
      Tables[Name]
    >`select * from ${sql.table(name)} where ${inWorkspace} and (${sql.join(hasLabel, sql` or `)})`
    return (await query.execute(db)).rows
  }

  /** Each document is looked up after the row was read, so one that has just been stored is never missed. */
  async function isOutdated({ workspace }: { readonly workspace: string }, text: string): Promise<boolean> {
    for (const [, list = ''] of text.matchAll(LIST))
      for (const [, id = '', version = ''] of list.matchAll(STORED)) {
        const found = table(db, 'documents').select({ workspace, id }).clearSelect().select('digest')
        if (!(await found.executeTakeFirst())?.digest.startsWith(version)) return true
      }
    return false
  }

  // Whatever has deleted documents may have deleted entries too, and this covers both.
  await eraseQuotes(db, workspace)
  for (const { text, at, ...key } of await naming('calls'))
    if (await isOutdated(key, text)) await deleteCall(db, key, text)
  for (const { text, at, ...key } of await naming('uploads'))
    if (await isOutdated(key, text)) await table(db, 'uploads').remove(key)
  for (const { workspace, room, id, reply } of await naming('messages'))
    if (await isOutdated({ workspace }, reply))
      await table(db, 'messages').update({ workspace, room, id }, { reply: '' })
  for (const { at, ...row } of await naming('threads')) {
    if (!(await isOutdated(row, row.question))) continue
    const question = JSON.stringify({ ...JSON.parse(row.question), lastReply: undefined })
    // Somebody has changed the thread meanwhile.
    if (!(await table(db, 'threads').update(row, { question }))) return deleteDocumentCopies(db, workspace)
  }
}
