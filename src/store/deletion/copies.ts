// Erases the copies of words whose source has gone: quotes in postmortems, and whatever rests on a document.

import { hash } from 'node:crypto'
import { type RawBuilder, sql } from 'kysely'
import { firstIdOf, wordsIn } from '../entries.ts'
import type { Postmortem } from '../record.ts'
import { recordOf, rewriteAuditEntries } from '../record-rows.ts'
import { type Db, type Tables, table } from '../table.ts'

const ERASED_SENTENCE = '(deleted)'

/** It begins behind any mark of a heading or an item, and ends with its line or its table's cell at the latest. */
const SENTENCE = /(?!\d+[.)] )[^\s|#>*.)+-](?:[^\n|.!?]|[.!?](?=\S))*[.!?]?/g
const IDS_AT_ONCE = 5000

export const sentencesOf = (text: string): string[] => text.match(SENTENCE) ?? []

/** Mentions have no letters, so the key stays if a person's data is deleted. */
export const sentenceKey = (sentence: string): string =>
  hash('sha256', wordsIn(sentence).join(' '), 'base64url').slice(0, 8)

type Quoting = Pick<Postmortem, 'place' | 'text' | 'quotes'>
type IsGone = (source: string, place: string) => boolean

/** Replaces each sentence that quotes a source which is gone with "(deleted)". */
function withoutLostQuotes({ place, text, quotes }: Quoting, isGone: IsGone): Omit<Quoting, 'place'> {
  const gone = new Set(Object.keys(quotes).filter((source) => isGone(source, place)))
  const keys = new Set(Object.entries(quotes).flatMap(([source, sentences]) => (gone.has(source) ? sentences : [])))
  return {
    text: text.replace(SENTENCE, (sentence) => (keys.has(sentenceKey(sentence)) ? ERASED_SENTENCE : sentence)),
    quotes: Object.fromEntries(Object.entries(quotes).filter(([source]) => !gone.has(source))),
  }
}

/** Those of these entries' ids and documents' versions that no longer have their words. */
async function findGone(db: Db, workspace: string, sources: ReadonlySet<string>): Promise<Set<string>> {
  const gone = new Set(sources)
  const all = [...sources]
  for (let at = 0; at < all.length; at += IDS_AT_ONCE) {
    const ids = all.slice(at, at + IDS_AT_ONCE).map((source) => source.split(':')[0] ?? '')
    const lines = recordOf(db).selectFrom('lines').select('id').where('workspace', '=', workspace)
    for (const { id } of await lines.where('id', 'in', ids).where('text', '<>', '').execute()) gone.delete(id)
    const documents = db.selectFrom('documents').select(['id', 'digest']).where('workspace', '=', workspace)
    for (const { id, digest } of await documents.where('id', 'in', ids).execute()) gone.delete(`${id}:${digest}`)
  }
  return gone
}

/** Returns a test for whether a quoted source has lost its words. An entry whose kind has changed lives on under a new id. */
async function loadIsGone(db: Db, workspace: string, sources: ReadonlySet<string>): Promise<IsGone> {
  const gone = await findGone(db, workspace, sources)
  if (gone.size === 0) return () => false
  const lines = recordOf(db).selectFrom('lines').select(['id', 'place', 'kind']).where('workspace', '=', workspace)
  const moved = await lines.where('id', 'like', '%~%').where('text', '<>', '').execute()
  const survivors = Map.groupBy(moved, firstIdOf)
  // Only its own channel may read an unsorted entry.
  const survivesFor = (id: string, place: string): boolean =>
    (survivors.get(firstIdOf({ id })) ?? []).some(
      (line) => line.kind !== 'unsorted' || ['', place].includes(line.place),
    )
  return (id, place) => gone.has(id) && !survivesFor(id, place)
}

const sourcesIn = (quotes: string | null): string[] => Object.keys(JSON.parse(quotes ?? '{}'))

const loggedSources = (row: string | null): string[] => Object.keys(JSON.parse(row ?? '{}').quotes ?? {})

/** Erases the sentences whose source is gone from a workspace's postmortems, and from their copies in the audit log. */
async function eraseIn(db: Db, workspace: string): Promise<void> {
  const record = recordOf(db)
  const kept = record.selectFrom('postmortems').where('workspace', '=', workspace)
  const rows = await kept.select(['id', 'place', 'quotes']).execute()
  const entries = await record
    .selectFrom('changes')
    .selectAll()
    .where((eb) => eb.and({ workspace, kind: 'postmortem' }))
    .execute()
  const ofEntry = ({ before, after }: (typeof entries)[number]): string[] => [before, after].flatMap(loggedSources)
  const sources = new Set([...rows.flatMap(({ quotes }) => sourcesIn(quotes)), ...entries.flatMap(ofEntry)])
  const isGone = await loadIsGone(db, workspace, sources)
  const hasLost = (quoted: readonly string[], place: string): boolean =>
    quoted.some((source) => isGone(source, place))
  for (const { id, place } of rows.filter((row) => hasLost(sourcesIn(row.quotes), row.place))) {
    const row = await kept.select(['text', 'quotes']).where('id', '=', id).executeTakeFirst()
    if (!row) continue
    const { text, quotes } = withoutLostQuotes(
      { place, text: row.text, quotes: JSON.parse(row.quotes ?? '{}') },
      isGone,
    )
    await record
      .updateTable('postmortems')
      .set({ text, quotes: JSON.stringify(quotes) })
      .where((eb) => eb.and({ workspace, id, text: row.text }))
      .execute()
  }
  const quoting = entries.filter((entry) => hasLost(ofEntry(entry), entry.place))
  await rewriteAuditEntries(db, quoting, (row) => ({ ...row, ...withoutLostQuotes(row as Quoting, isGone) }))
}

/** Makes these postmortems forget their sources that are gone, so that the sentences which quote those are never erased. */
export async function keepQuotes(db: Db, workspace: string, condition: RawBuilder<boolean>): Promise<void> {
  const record = recordOf(db)
  const kept = record.selectFrom('postmortems').select(['id', 'quotes']).where('workspace', '=', workspace)
  for (const { id, quotes } of await kept.where(condition).execute()) {
    const gone = await findGone(db, workspace, new Set(sourcesIn(quotes)))
    const remaining = Object.entries(JSON.parse(quotes ?? '{}')).filter(([source]) => !gone.has(source))
    await record
      .updateTable('postmortems')
      .set({ quotes: JSON.stringify(Object.fromEntries(remaining)) })
      .where((eb) => eb.and({ workspace, id }))
      .execute()
  }
}

/**
 * Takes a sentence out of a kept postmortem once the entry or the document that it quotes has been erased. The log's copies lose it too.
 * @param workspace all of them by default
 */
export async function eraseQuotes(db: Db, workspace?: string): Promise<void> {
  if (workspace !== undefined) return eraseIn(db, workspace)
  const record = recordOf(db)
  const logged = record.selectFrom('changes').select('workspace').where('kind', '=', 'postmortem')
  const rows = await record.selectFrom('postmortems').select('workspace').union(logged).execute()
  for (const row of rows) await eraseIn(db, row.workspace)
}

export const RESTS_ON = 'Rests on documents: '

/** A row names the documents that it rests on in its text, after one of these. */
const LABELS = ['kept=', 'kept":', 'kept\\":', 'cites=', 'cites":', 'cites\\":', RESTS_ON]
/** Ids with or without the start of their digest, in a token or in JSON. */
const LIST = new RegExp(
  `(?:${LABELS.map(RegExp.escape).join('|')})((?:[\\\\"[, +]{0,6}[\\da-f]{12,14}(?:[:.][\\w-]+)?)+)`,
  'g',
)
/** The ids of the folder's documents are longer. */
const STORED = /(?<![\w:.-])([\da-f]{12})(?!\w)(?:[:.]([\w-]+))?/g

const COLUMNS = { calls: 'text', uploads: 'text', messages: 'reply', threads: 'question' } as const

/** Deletes a saved call, and the waiting changes whose ids are in its text, since those have the words. */
async function deleteCall(db: Db, key: Pick<Tables['calls'], 'workspace' | 'hash'>, text: string): Promise<void> {
  await sql`delete from changes where workspace = ${key.workspace} and is_waiting = 1
    and replace(${text}, change, '') <> ${text}`.execute(db)
  await table(db, 'calls').remove(key)
}

/**
 * Deletes what rests on a stored document that has gone or changed: buttons, changes that wait for a Yes, and a language model's answers.
 * @param workspace all of them by default
 */
export async function deleteDocumentCopies(db: Db, workspace?: string): Promise<void> {
  async function rowsNamingDocuments<Name extends keyof typeof COLUMNS>(name: Name) {
    const column = sql.ref(COLUMNS[name])
    const hasLabel = LABELS.map((label) => sql`${column} like ${`%${label}%`} escape '!'`)
    const inWorkspace = workspace === undefined ? sql`true` : sql`workspace = ${workspace}`
    const query = sql<
      Tables[Name]
    >`select * from ${sql.table(name)} where ${inWorkspace} and (${sql.join(hasLabel, sql` or `)})`
    return (await query.execute(db)).rows
  }

  /** Each document is looked up after the row was read, so one that has just been stored is never missed. */
  async function isOutdated(workspace: string, text: string): Promise<boolean> {
    for (const [, list = ''] of text.matchAll(LIST))
      for (const [, id = '', version = ''] of list.matchAll(STORED)) {
        const document = table(db, 'documents').select({ workspace, id }).clearSelect().select('digest')
        if (!(await document.executeTakeFirst())?.digest.startsWith(version)) return true
      }
    return false
  }

  // Whatever has deleted documents may have deleted entries too, and this covers both.
  await eraseQuotes(db, workspace)
  for (const { text, at, ...key } of await rowsNamingDocuments('calls'))
    if (await isOutdated(key.workspace, text)) await deleteCall(db, key, text)
  for (const { text, at, ...key } of await rowsNamingDocuments('uploads'))
    if (await isOutdated(key.workspace, text)) await table(db, 'uploads').remove(key)
  for (const { workspace, room, id, reply } of await rowsNamingDocuments('messages'))
    if (await isOutdated(workspace, reply)) await table(db, 'messages').update({ workspace, room, id }, { reply: '' })
  for (const { at, ...row } of await rowsNamingDocuments('threads')) {
    if (!(await isOutdated(row.workspace, row.question))) continue
    const question = JSON.stringify({ ...JSON.parse(row.question), lastReply: undefined })
    // Somebody has changed the thread meanwhile.
    if (!(await table(db, 'threads').update(row, { question }))) return deleteDocumentCopies(db, workspace)
  }
}
