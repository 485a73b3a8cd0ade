// Decides which documents may be read where a question is asked: the folder's, the workspace's, and those stored right there.

import { isFromHere, isWorkspaces, reachBeyond } from '../../core/access/rules.ts'
import { seesPublished, viewerOf } from '../../core/access/viewer.ts'
import type { Asker } from '../../core/asker.ts'
import { type Context, withStore } from '../../core/context.ts'
import { compact } from '../../core/reply.ts'
import type { Document, Folder } from '../../core/services/documents.ts'
import { isListed } from '../../lib/runtime/config.ts'
import { TimeoutError } from '../../lib/runtime/timeout.ts'
import type { SearchIndex } from '../../lib/search/search-index.ts'
import { type Audience, privateTo, WORKSPACE } from '../../store/audience.ts'
import { isStoreDown } from '../../store/errors.ts'
import { type ListedDocument, REVIEWS_FOLDER } from '../../store/queries/documents.ts'
import { placeStates } from '../../store/queries/place-states.ts'
import type { DocumentRow } from '../../store/schema.ts'
import { storedDocuments } from './queries.ts'
import { SOME_SKIPPED, storedDocument } from './search-index.ts'

/** Who is reading, and whether they see the workspace's documents. It needs no store, so the folder works while that's away. */
export async function documentAudience(asker: Asker): Promise<Audience> {
  return { ...viewerOf(asker), readsWorkspace: await seesPublished(asker) }
}

/** The setting that keeps the operator's folder from this workspace or channel, if one does. */
function settingThatBars({ config }: Folder, asker: Asker): string | undefined {
  if (!isListed(config.workspaces, asker.workspace)) return 'NINES_DOCS_WORKSPACES'
  const isOtherChannel = config.channels.length > 0 && !config.channels.includes(asker.channel ?? asker.place)
  return isOtherChannel ? 'NINES_DOCS_CHANNELS' : undefined
}

/** The operator's folder, if it may be read here. */
export async function readableFolder({ asker, documents }: Context): Promise<Folder | undefined> {
  const folder = documents?.folder
  if (!folder || settingThatBars(folder, asker)) return undefined
  return (await seesPublished(asker)) && reachBeyond(asker) ? folder : undefined
}

/** Notes on the asker that a document from elsewhere was read, so that the answer isn't posted beside guests unchecked. */
function noteReach(rows: readonly ListedDocument[], asker: Asker): void {
  const here = viewerOf(asker)
  if (rows.some((row) => !isFromHere(here, row) || row.path.startsWith(REVIEWS_FOLDER))) reachBeyond(asker)
}

/** The stored documents that may be read here. */
export async function readableRows(context: Context): Promise<{ rows: ListedDocument[]; audience: Audience }> {
  const audience = await documentAudience(context.asker)
  const rows = await withDocuments(context, (documents) => documents.list(audience))
  noteReach(rows, context.asker)
  return { rows, audience }
}

type Stored = Pick<ListedDocument, 'place' | 'privateTo' | 'isPublished'>

/** Resolves to a test for whether any full member may read a document from anywhere. */
export async function loadIsWorkspaces(context: Context): Promise<(row: Stored) => boolean> {
  const open = await withStore(context, (store) => store.use(placeStates).open(context.asker.workspace))
  return (row) => row.isPublished === 1 || isWorkspaces({ open }, row)
}

/** All documents that may be read in one place. */
export interface Corpus {
  readonly indexes: readonly SearchIndex<Document>[]
  /** Why some may be missing, as a sentence. */
  readonly gap?: string | undefined
}

async function storedCorpus(context: Context): Promise<Corpus> {
  if (!context.documents || context.store.isEmpty?.()) return { indexes: [] }
  const { rows, audience } = await readableRows(context)
  const { workspace, place, readsWorkspace } = audience
  const isShared = readsWorkspace && rows.length > 0 ? await loadIsWorkspaces(context) : () => false
  const { shared = [], local = [] } = Object.groupBy(rows, (row) => (isShared(row) ? 'shared' : 'local'))
  const store = await context.store()
  const { indexOfRows } = context.documents
  // All members search one index. It's filled as if from nowhere, so a channel that has just closed can't add its texts.
  const anywhere = { workspace, place: WORKSPACE, readsWorkspace }
  const parts = await Promise.all([
    readsWorkspace ? indexOfRows(JSON.stringify([workspace]), shared, anywhere, store) : undefined,
    indexOfRows(JSON.stringify([workspace, place, privateTo(audience), readsWorkspace]), local, audience, store),
  ])
  return { indexes: compact(parts.map((part) => part?.index)), gap: parts.find((part) => part?.gap)?.gap }
}

export const STORE_IS_DOWN = "My database didn't answer, so I only searched the folder."

/** Loads the indexes that may be searched here. Throws if the store fails, unless there's a folder to answer from. */
export async function loadCorpus(context: Context): Promise<Corpus> {
  const loadingFolder = readableFolder(context)
  const stored = await storedCorpus(context).catch(async (error: unknown): Promise<Corpus> => {
    const isStoreAway = isStoreDown(error) || error instanceof TimeoutError
    if (!isStoreAway || !(await loadingFolder)) throw error
    return { indexes: [], gap: STORE_IS_DOWN }
  })
  const folder = await loadingFolder
  return { indexes: compact([folder?.index, ...stored.indexes]), gap: stored.gap ?? folder?.gap() }
}

/** What couldn't be searched, as a sentence. A file may stay unreadable for months, so a reply that has an answer leaves that out. */
export const notSearchedText = ({ gap }: Corpus, hasAnswer = false): string | undefined =>
  hasAnswer && gap === SOME_SKIPPED ? undefined : gap

export const documentsIn = ({ indexes }: Corpus): Document[] => indexes.flatMap(({ items }) => [...items.values()])

export const documentIn = ({ indexes }: Corpus, id = ''): Document | undefined =>
  indexes.find(({ items }) => items.has(id))?.items.get(id)

export const isEmpty = ({ indexes }: Corpus): boolean => indexes.every(({ items }) => items.size === 0)

export async function findReadableRow(id: string, context: Context): Promise<DocumentRow | undefined> {
  const audience = await documentAudience(context.asker)
  const row = await withDocuments(context, (documents) => documents.find(audience, id))
  if (row) noteReach([row], context.asker)
  return row
}

/** Undefined if it's gone, or may not be read here. */
export async function findDocument(id: string, context: Context): Promise<Document | undefined> {
  const inFolder = (await readableFolder(context))?.index.items.get(id)
  if (inFolder) return inFolder
  const row = await findReadableRow(id, context)
  return row && storedDocument(row, row.text)
}

/** Runs a query on the stored documents, for as long as a platform waits. */
export const withDocuments = <T>(
  context: Context,
  query: (documents: ReturnType<typeof storedDocuments>) => Promise<T>,
): Promise<T> => withStore(context, (store) => query(store.use(storedDocuments)))

/** Why a runbook may exist although none was found. */
export async function limitText(corpus: Corpus, { asker, documents }: Context): Promise<string | undefined> {
  if (!(await documentAudience(asker)).readsWorkspace)
    return 'I only looked in this channel. I only search further for full members, and only they get the answer.'
  const setting = documents?.folder && settingThatBars(documents.folder, asker)
  if (setting) return `I may not search the folder of documents here, unless whoever runs me changes ${setting}.`
  return isEmpty(corpus) && !corpus.gap
    ? 'I have no documents here yet. Send me your runbooks with “import this”.'
    : undefined
}
