// Keeps uploaded files whole. Another text under the same name and title replaces a document, and Undo brings the old one back.

import { setImmediate } from 'node:timers/promises'
import { isWorkspaces } from '../../core/access/rules.ts'
import { loadViewer, type Viewer, viewerOf } from '../../core/access/viewer.ts'
import { askToConfirm } from '../../core/ask-first.ts'
import type { Asker } from '../../core/asker.ts'
import { type Call, homeCall, withArguments } from '../../core/call.ts'
import type { Overwrite } from '../../core/command.ts'
import type { Context, TextFile } from '../../core/context.ts'
import { type Args, optional } from '../../core/option.ts'
import { compact, type Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { withoutMentions } from '../../lib/format/mentions.ts'
import { MASK } from '../../lib/format/secrets.ts'
import { clean, cut } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { privateTo } from '../../store/audience.ts'
import type { DocumentRow, Ms } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { yesOrNo } from '../../values/simple-kinds.ts'
import { DAY_MS, dayText } from '../../values/time.ts'
import { UnreadableDocument } from './document.ts'
import { withFrontMatter } from './front-matter.ts'
import { parseDocument } from './parse.ts'
import { withDocuments } from './readable.ts'
import {
  changedSince,
  changeReply,
  type DocumentChange,
  KEYS,
  loadVersions,
  MEGABYTE,
  MOST_AT_ONCE,
  newDocument,
  refuseGuest,
  saveDocuments,
  titlesText,
  versionsOf,
} from './stored.ts'

// Asks before undoing a change that is over a day old or that later work depends on, because an Undo button never expires.

const SURE = { sure: optional(yesOrNo, 'Whether somebody has confirmed it') }

/** Says how old a change is, as in "That change is from 3 Nov." Undefined if the change is at most a day old. */
async function lateText(changedAt: Ms, context: Context): Promise<string | undefined> {
  if (context.asker.now.epochMilliseconds - changedAt <= DAY_MS) return undefined
  return `That change is from ${dayText(changedAt, await clockOf(context))}.`
}

const undoQuestion = (reason: string): string => `${reason} Should I still undo it?`

const confirmUndo = (reason: string, undo: Call): Refusal =>
  askToConfirm(undoQuestion(reason), withArguments(undo, { sure: 'yes' }))

const LONGEST_NAME = 255

const nothingKept = (why: string): Refusal => new Refusal('unread-file', `I haven't kept anything. ${why}`)

async function parseUpload(file: TextFile, asker: Asker): Promise<DocumentRow> {
  const path = cut(withoutMentions(clean(file.name)), LONGEST_NAME)
  const parsed = await parseDocument(path, file.text).catch((error: unknown) => {
    if (!(error instanceof UnreadableDocument)) throw error
    throw nothingKept(`I can't read ${quoted(path)}, because ${error.message}.`)
  })
  if (Buffer.byteLength(parsed.text) > MEGABYTE)
    throw nothingKept(`${quoted(path)} has over 1 MB of text, so split it up.`)
  // These two have columns of their own.
  const { title: _, date: __, ...fields } = parsed.frontMatter
  const title = withoutMentions(parsed.title)
  const text = withoutMentions(withFrontMatter(fields, parsed.text))
  return newDocument({ path, title, text, date: parsed.date ?? null }, `${path}\n${title}`, asker)
}

async function parseUploads(context: Context): Promise<DocumentRow[]> {
  if (context.files.length > MOST_AT_ONCE) throw nothingKept(`Send me up to ${MOST_AT_ONCE} files at a time.`)
  const uploads: DocumentRow[] = []
  for (const file of context.files) {
    // Other people's messages are acknowledged in between.
    await setImmediate()
    const upload = await parseUpload(file, context.asker)
    if (uploads.some(({ digest }) => digest === upload.digest)) continue
    if (uploads.some(({ id }) => id === upload.id))
      throw nothingKept(`Two files are called ${quoted(upload.path)} and have the same title, so rename one.`)
    uploads.push(upload)
  }
  return uploads
}

function replaceDocumentText(old: DocumentRow, { text, date, digest, setBy, at }: DocumentRow): DocumentRow {
  const replaced = JSON.stringify({ text: old.text, date: old.date })
  return { ...old, text, date, digest, setBy, at, replaced, revision: old.revision + 1 }
}

type Uploads = Record<'added' | 'replaced' | 'known', DocumentRow[]>

function uploadsText({ added, replaced, known }: Uploads, viewer: Viewer, { asker }: Context): string {
  const published = replaced.filter(({ isPublished }) => isPublished)
  const masked = [...added, ...replaced].filter(({ text }) => text.includes(MASK))
  const room = viewer.isPrivate ? 'thread' : 'channel'
  const here = `in this ${asker.direct ? 'chat' : room}`
  const isOpen = isWorkspaces(viewer, { place: viewer.place, privateTo: privateTo(viewer) })
  const where = isOpen ? 'anywhere in this workspace' : here
  return compact([
    added.length > 0 && `I kept ${titlesText(added)} to answer questions ${where}.`,
    replaced.length > 0 && `I replaced ${titlesText(replaced)}.`,
    published.length > 0 && `The whole workspace can still read ${titlesText(published)}.`,
    masked.length > 0 && `I masked what looks like a secret in ${titlesText(masked)}, but your file still has it.`,
    known.length > 0 && `I already have ${titlesText(known)}.`,
  ]).join(' ')
}

/** Keeps the files of a call, all or none. `added` has those that are new here. */
export async function keepUploads(context: Context): Promise<DocumentChange & Uploads> {
  const here = viewerOf(context.asker)
  const parsed = await parseUploads(context)
  const stored = await withDocuments(context, (documents) => documents.list(here))
  const uploads: Uploads = { added: [], replaced: [], known: [] }
  for (const upload of parsed) {
    const namesake = stored.find(({ path, title }) => path === upload.path && title === upload.title)
    const match = namesake ?? stored.find(({ digest }) => digest === upload.digest)
    const old = match && (await withDocuments(context, (documents) => documents.find(here, match.id)))
    if (!old) uploads.added.push(upload)
    else if (old.digest === upload.digest) uploads.known.push(old)
    else uploads.replaced.push(replaceDocumentText(old, upload))
  }
  const changed = [...uploads.added, ...uploads.replaced]
  const message = uploadsText(uploads, await loadViewer(context), context)
  const change = { ...uploads, rows: [...changed, ...uploads.known], message }
  if (changed.length === 0) return { ...change, act: 'unchanged' }
  if (hasPublished(changed)) await refuseGuest(context)
  await saveDocuments(changed, context)
  const undo = homeCall('undo-upload', { added: versionsOf(uploads.added), replaced: versionsOf(uploads.replaced) })
  return { ...change, act: 'kept', undo }
}

const UNDO_OPTIONS = {
  added: optional(KEYS, 'The new documents'),
  replaced: optional(KEYS, 'Those that replaced another text'),
  ...SURE,
}

type UploadsToUndo = Record<'added' | 'replaced' | 'rows', DocumentRow[]>

/** Throws a Refusal if they can't be taken back any more. */
async function loadUploadsToUndo(versions: Args<typeof UNDO_OPTIONS>, context: Context): Promise<UploadsToUndo> {
  const added = versions.added ? await loadVersions(versions.added, context) : []
  const replaced = versions.replaced ? await loadVersions(versions.replaced, context) : []
  const rows = [...added, ...replaced]
  if (rows.length === 0) throw changedSince()
  if (replaced.some((row) => row.replaced === null))
    throw new Refusal('changed-since', "I don't have the earlier text any more. Send it again.")
  return { added, replaced, rows }
}

function withEarlierText(row: DocumentRow): DocumentRow {
  return { ...row, ...JSON.parse(row.replaced ?? '{}'), replaced: null, revision: row.revision + 1 }
}

const hasPublished = (rows: readonly DocumentRow[]): boolean => rows.some(({ isPublished }) => isPublished)

const lossText = ({ added, replaced }: UploadsToUndo): string =>
  compact([
    added.length > 0 &&
      `I'd delete ${titlesText(added)} for good${hasPublished(added) ? ', for the whole workspace' : ''}.`,
    replaced.length > 0 && `I'd delete the newer text of ${titlesText(replaced)} for good.`,
    hasPublished(replaced) && 'The whole workspace could then read the earlier text.',
  ]).join(' ')

export const undoUpload = subcommand({
  about: 'Take an upload back',
  hidden: 'plumbing',
  changes: true,
  options: UNDO_OPTIONS,
  async overwrites(args, context): Promise<Overwrite | undefined> {
    // Without a yes, Undo asks by itself.
    if (args.sure !== 'yes') return undefined
    const undone = await loadUploadsToUndo(args, context)
    return { values: undone.rows.map(({ at, revision }) => [at, revision]), question: undoQuestion(lossText(undone)) }
  },
  async run(args, context, raw): Promise<Reply> {
    const undone = await loadUploadsToUndo(args, context)
    const { added, replaced, rows } = undone
    if (hasPublished(rows)) await refuseGuest(context)
    const late = await lateText(Math.min(...rows.map(({ at }) => at)), context)
    if (args.sure !== 'yes' && (late || hasPublished(rows)))
      throw confirmUndo(compact([late, lossText(undone)]).join(' '), homeCall('undo-upload', raw))
    await saveDocuments(replaced.map(withEarlierText), context)
    for (const { workspace, id } of added)
      await withDocuments(context, (documents) => documents.remove(workspace, id))
    const message = compact([
      added.length > 0 && `I removed ${titlesText(added)}.`,
      replaced.length > 0 && `I brought back the earlier text of ${titlesText(replaced)}.`,
    ]).join(' ')
    return changeReply({ act: replaced.length > 0 ? 'restored' : 'removed', rows, message }, context)
  },
})
