// The team's runbooks and postmortems, from the operator's folder and from uploads. This file lists and opens them.
//
// "/nines search too many open cursors" loads what the asker may read (readable.ts), ranks it (search.ts), chooses the section that
// matched (excerpt.ts) and quotes that (show.ts). Before that, parse.ts has turned each file into Markdown.

import { z } from 'zod'
import { isFromHere } from '../../core/access/rules.ts'
import { viewerOf } from '../../core/access/viewer.ts'
import { homeCall, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { needed, optional, otherwise } from '../../core/option.ts'
import { type Block, bold, buttons, compact, list, menu, type Reply, spans, text } from '../../core/reply.ts'
import type { Document } from '../../core/services/documents.ts'
import { subcommand } from '../../core/subcommand.ts'
import { plural } from '../../lib/format/numbers.ts'
import { cut } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Audience } from '../../store/audience.ts'
import type { ListedDocument } from '../../store/queries/documents.ts'
import { count, plainText } from '../../values/simple-kinds.ts'
import {
  CITATION_LIMITS,
  documentsField,
  documentToJson,
  NOT_REMEMBERED,
  SEARCH_EXAMPLE,
  sourceText,
} from './document.ts'
import { excerptAt, pageFrom } from './excerpt.ts'
import { withFrontMatter } from './front-matter.ts'
import { outlineOf, pieceAt } from './outline.ts'
import { passagesOf } from './passages.ts'
import { documentIn, documentsIn, findDocument, loadCorpus, readableFolder, readableRows } from './readable.ts'
import { storedDocument } from './search-index.ts'
import { type Position, readButton, showAnswer, showExcerpt } from './show.ts'
import { mayBeLogged, publishUploads, removeDocument, versionsOf } from './stored.ts'
import { undoUpload } from './upload.ts'

const key = plainText('key', 40, SEARCH_EXAMPLE)
const place = count('part', 0, 10_000_000, SEARCH_EXAMPLE)

function showPosition(document: Document, { part = 1, at, from = 0, to }: Position, context: Context) {
  const outline = outlineOf(document)
  const clamp = (index: number): number => Math.max(0, Math.min(index, outline.length - 1))
  if (at !== undefined) return showAnswer(document, clamp(at), context)
  const target = part > 1 ? pieceAt(outline, passagesOf(document.text)[part - 1]?.offset ?? Infinity) : to
  if (target === undefined) return showExcerpt(document, pageFrom(outline, clamp(from)), context)
  return showExcerpt(document, excerptAt(outline, clamp(target)), context)
}

/** Read on. Its button only holds the document's id, so each press checks again who may read it. */
const read = subcommand({
  about: 'One part of a document',
  hidden: 'plumbing',
  options: {
    id: needed(key, 'Which document'),
    version: optional(key, 'The version that the part was counted in'),
    part: optional(place, 'The passage to open it at'),
    at: optional(place, 'The piece whose answer to show'),
    from: optional(place, 'The piece to go on with'),
    to: optional(place, 'The piece to open it at'),
  },
  async run({ id, version, ...position }, context): Promise<Reply> {
    const document = await findDocument(id, context)
    if (!document) throw new Refusal('not-known', "That document is gone, or can't be read here.", SEARCH_EXAMPLE)
    const hasChanged = version !== undefined && version !== document.digest
    const shown = await showPosition(document, hasChanged ? {} : position, context)
    const usualLead = position.from ? ', continued:' : ':'
    const lead = hasChanged ? '. It has changed since that answer, so this is its start.' : usualLead
    return {
      blocks: [text('From ', ...sourceText(document), lead), ...shown.blocks, ...buttons(shown.buttons)],
      parts: shown.parts,
      answer: { type: 'documents', documents: [documentToJson(document, shown.markdown)] },
      thread: { document: id },
      remembered: NOT_REMEMBERED,
    }
  },
})

const readWhole = subcommand({
  about: 'A whole document, for a reader who has no buttons',
  hidden: 'plumbing',
  options: { path: needed(plainText('path', 1000, SEARCH_EXAMPLE), 'Its path or its title') },
  async run({ path }, context): Promise<Reply> {
    const corpus = await loadCorpus(context)
    // An upload may have the same name as a file of the folder.
    const documents = documentsIn(corpus).filter((document) => document.path === path || document.title === path)
    if (documents.length === 0)
      throw new Refusal('not-known', corpus.gap ?? 'I have no document with that path here.', SEARCH_EXAMPLE)
    return {
      blocks: documents.flatMap((document) => [
        text('From ', ...sourceText(document), ':'),
        { kind: 'code', text: withFrontMatter(document.frontMatter, document.text) } as const,
      ]),
      answer: { type: 'documents', documents: documents.map((document) => documentToJson(document, '')) },
      remembered: NOT_REMEMBERED,
    }
  },
})

const EXAMPLE = '/nines documents'
const PAGE = 10

export const listAnswer = z.strictObject({
  type: z.literal('document-list'),
  count: z.number(),
  documents: documentsField,
})

type ListAnswer = z.infer<typeof listAnswer>

const listToJson = (documents: readonly Document[], total: number): ListAnswer => ({
  type: 'document-list',
  count: total,
  documents: documents.map((document) => documentToJson(document, '')),
})

/** One from the folder has no row. */
type Listed = Document & { readonly row?: ListedDocument }

const latestFirst = (a: Listed, b: Listed): number =>
  (b.date ?? '').localeCompare(a.date ?? '') || a.path.localeCompare(b.path)

function originText({ row, path }: Listed, here: Audience): string {
  if (!row) return path
  if (row.isPublished) return 'published'
  return `uploaded ${isFromHere(here, row) ? 'here' : 'in an open channel'} as ${path}`
}

function menusFor(documents: readonly Listed[], context: Context): Block[] {
  const { asker, button } = context
  const label = (document: Listed): string => cut(`${documents.indexOf(document) + 1}. ${document.title}`, 65)
  const stored = documents.flatMap((document) =>
    document.row ? { ...document.row, label: label(document), version: versionsOf([document.row]) } : [],
  )
  const fromHere = stored.filter((row) => isFromHere(viewerOf(asker), row))
  const reading = documents.map((document) => readButton(document, 1, context, `Read ${label(document)}`))
  const logging = fromHere
    .filter(mayBeLogged)
    .map(({ label, version }) => button(`Log ${label}`, sloCall('log-document', { version })))
  const publishing = fromHere
    .filter(({ isPublished }) => !isPublished && !asker.isAlone)
    .map(({ label, version }) => button(`Publish ${label}`, homeCall('publish', { versions: version })))
  const removing = stored.map(({ label, id }) => button(`Remove ${label}`, homeCall('remove-document', { id })))
  return [
    ...menu('Read', reading),
    ...menu('Log as incident', logging),
    ...menu('Publish', publishing),
    ...menu('Remove', removing),
  ]
}

const listDocuments = subcommand({
  about: 'The postmortems and runbooks that I can search here',
  options: { page: otherwise(count('page', 1, 100_000, EXAMPLE), '1', 'Which page of the list') },
  example: EXAMPLE,
  async run({ page: asked }, context): Promise<Reply<ListAnswer>> {
    const [{ rows, audience }, folder] = await Promise.all([readableRows(context), readableFolder(context)])
    const stored = rows.map((row): Listed => ({ ...storedDocument(row, ''), row }))
    const all = [...stored.sort(latestFirst), ...[...(folder?.index.items.values() ?? [])].sort(latestFirst)]
    const pages = Math.ceil(all.length / PAGE)
    const page = Math.min(asked, pages)
    const shown = all.slice((page - 1) * PAGE, page * PAGE)
    const answer = listToJson(shown, all.length)
    const gap = folder?.gap()
    if (all.length === 0)
      return {
        blocks: [text(gap ?? 'I have no documents here yet. Send me postmortems or runbooks with “import this”.')],
        answer,
      }
    const turnTo = (label: string, to: number) => context.button(label, homeCall('documents', { page: String(to) }))
    return {
      blocks: [
        text(
          bold(`I can search ${plural(all.length, 'document')} here.`),
          pages > 1 && ` This is page ${page} of ${pages}.`,
          gap && ` ${gap}`,
        ),
        list(
          shown.map((document) => spans(...sourceText(document), `, ${originText(document, audience)}`)),
          true,
        ),
        ...buttons([page < pages && turnTo('Next page', page + 1), page > 1 && turnTo('Previous page', page - 1)]),
        ...menusFor(shown, context),
      ],
      answer,
      thread: { listed: shown.map(({ id }) => ({ id })) },
      remembered: NOT_REMEMBERED,
    }
  },
})

const listSources = subcommand({
  about: "The documents behind a language model's answer",
  hidden: 'plumbing',
  options: { cites: needed(plainText('list', 40 * CITATION_LIMITS.listed, SEARCH_EXAMPLE), 'Their versions') },
  async run({ cites }, context): Promise<Reply<ListAnswer>> {
    const corpus = await loadCorpus(context)
    const versions = cites.split(' ')
    const documents = compact(versions.map((version) => documentIn(corpus, version.split(':')[0])))
    if (documents.length === 0)
      throw new Refusal('not-known', "Those documents are gone, or can't be read here.", SEARCH_EXAMPLE)
    const gone = versions.length - documents.length
    const choices = documents.slice(0, CITATION_LIMITS.inMenu).map((document) => readButton(document, 1, context))
    return {
      blocks: [
        text('That answer rests on these documents.', gone > 0 && ` I can't show ${gone} more here.`),
        list(documents.map(sourceText), true),
        ...menu('Read', choices),
      ],
      answer: listToJson(documents, documents.length),
      remembered: NOT_REMEMBERED,
    }
  },
})

export const documentSubcommands = {
  read,
  'read-whole': readWhole,
  documents: listDocuments,
  sources: listSources,
  publish: publishUploads,
  'remove-document': removeDocument,
  'undo-upload': undoUpload,
}
