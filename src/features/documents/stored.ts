// Saves, publishes and removes stored documents. Publishing and removing ask first.

import { hash } from 'node:crypto'
import { z } from 'zod'
import { isFromHere } from '../../core/access/rules.ts'
import { isGuest, viewerOf } from '../../core/access/viewer.ts'
import { askToConfirm } from '../../core/ask-first.ts'
import type { Asker } from '../../core/asker.ts'
import { type Call, homeCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { needed, optional } from '../../core/option.ts'
import { checkOwner } from '../../core/people.ts'
import { type Button, buttons, type Maybe, type Reply, text } from '../../core/reply.ts'
import { isAsShown, shownFor } from '../../core/shown.ts'
import { subcommand } from '../../core/subcommand.ts'
import { countText, plural } from '../../lib/format/numbers.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { privateTo } from '../../store/audience.ts'
import { documentDigest, type ListedDocument, REVIEWS_FOLDER } from '../../store/queries/documents.ts'
import type { Change } from '../../store/record.ts'
import type { DocumentRow } from '../../store/schema.ts'
import { plainText, yesOrNo } from '../../values/simple-kinds.ts'
import { WORKSPACE_LIMITS } from './queries.ts'
import { findReadableRow, loadIsWorkspaces, withDocuments } from './readable.ts'

export const MOST_AT_ONCE = 10
export const MEGABYTE = 1024 * 1024

export const storedAnswer = z.strictObject({
  type: z.literal('stored-documents'),
  act: z.enum(['kept', 'unchanged', 'restored', 'removed', 'published', 'unpublished']),
  paths: z.array(z.string()),
})

type Content = Pick<DocumentRow, 'path' | 'title' | 'date' | 'text'>

/** A first revision. `identity` tells it from the others of its place, so two replicas that store it at once agree on its id. */
export function newDocument(content: Content, identity: string, asker: Asker): DocumentRow {
  const audience = viewerOf(asker)
  const home = { workspace: asker.workspace, place: audience.place, privateTo: privateTo(audience) }
  const id = hash('sha256', JSON.stringify([home, identity]), 'hex').slice(0, 12)
  const unset = { link: null, review: null, incidentPlace: null, incident: null, replaced: null }
  const stored = { setBy: asker.person, at: asker.now.epochMilliseconds, revision: 1 }
  return { ...home, ...content, ...unset, ...stored, id, digest: documentDigest(content), isPublished: 0 }
}

export const changedSince = (): Refusal =>
  new Refusal('changed-since', "That document has changed or been removed since, so I haven't done that.")

/** Saves all of them or none. Throws a Refusal if the workspace is full, or somebody else was faster. */
export async function saveDocuments(rows: readonly DocumentRow[], context: Context): Promise<void> {
  const result = await withDocuments(context, (documents) => documents.save(context.asker.workspace, rows))
  if (result === 'conflict') throw changedSince()
  if (result === 'saved') return
  const limits = `${countText(WORKSPACE_LIMITS.documents)} documents with ${WORKSPACE_LIMITS.bytes / MEGABYTE} MB of text`
  const wayOn = `Remove some with ${context.typed('/nines documents')}, or ask whoever runs me to read them from a folder.`
  throw new Refusal('over-limit', `I haven't kept that, because a workspace can store ${limits}. ${wayOn}`)
}

export const KEYS = plainText('keys', 300, '/nines documents')

/** A button names the versions that it was made for, so it never acts on a text that came later. */
export const VERSIONS = needed(KEYS, 'The documents, each with its version')

export const versionsOf = (rows: readonly ListedDocument[]): string =>
  rows.map(({ id, digest }) => `${id}.${digest.slice(0, 6)}`).join(',')

/** Throws a Refusal unless each of them is stored here, and unchanged. */
export async function loadVersions(versions: string, context: Context): Promise<DocumentRow[]> {
  const rows: DocumentRow[] = []
  for (const version of versions.split(',', MOST_AT_ONCE)) {
    const [id = ''] = version.split('.')
    const row = await withDocuments(context, (documents) => documents.find(viewerOf(context.asker), id))
    if (!row || version !== versionsOf([row])) throw changedSince()
    rows.push(row)
  }
  return rows
}

/** An upload may have a review and still no incident, if its import was cut short or is waiting for an answer. */
export const mayBeLogged = ({ path, review, incident }: ListedDocument): boolean =>
  incident === null && !(review !== null && path.startsWith(REVIEWS_FOLDER))

/** The title of one, or the count of several. */
export const titlesText = (rows: readonly ListedDocument[]): string =>
  rows.length === 1 ? quoted(rows[0]?.title ?? '') : plural(rows.length, 'document')

export interface DocumentChange {
  readonly act: z.infer<typeof storedAnswer>['act']
  readonly rows: readonly ListedDocument[]
  readonly message: string
  readonly undo?: Call | undefined
}

export const changeReply = (
  { act, rows, message, undo }: DocumentChange,
  context: Context,
  next: readonly Maybe<Button>[] = [],
): Reply<z.infer<typeof storedAnswer>> => ({
  public: true,
  blocks: [text(message), ...buttons([undo && context.button('Undo', undo), ...next])],
  answer: { type: 'stored-documents', act, paths: rows.map(({ path }) => path) },
  thread: { undo },
  // Its message has their titles.
  remembered: `(Documents were ${act}.)`,
})

/** A guest can't read what the workspace has published, so they can't put words into its answers either. */
export async function refuseGuest({ asker }: Context): Promise<void> {
  if (await isGuest(asker))
    throw new Refusal(
      'not-yours',
      "Only full members can change what the whole workspace reads, and I can't confirm that you're one.",
    )
}

export function askToPublish(what: string, call: Call, remark = ''): Refusal {
  const readers =
    'Everybody in this workspace, except guests, could then find and read all of it from any channel, even if this one is closed or deleted.'
  return askToConfirm(`Should I publish ${what}? ${readers} ${remark}`.trim(), call)
}

const NO_CHANGE: Change = { id: '', edits: [], reason: '', purpose: null, isUndo: false }

/** Each team gets one notice of a published postmortem, and of any change that came with it. */
export async function tellTeams(published: Change['published'], context: Context, change = NO_CHANGE): Promise<void> {
  await context.onSaved?.({ ...change, published })
}

export function publishButton(rows: readonly ListedDocument[], context: Context): Button | undefined {
  const unpublished = rows.filter(({ isPublished }) => !isPublished)
  if (unpublished.length === 0 || context.asker.isAlone) return undefined
  return context.button('Publish', homeCall('publish', { versions: versionsOf(unpublished) }))
}

export const publishUploads = subcommand({
  about: 'Let the whole workspace read documents',
  hidden: 'plumbing',
  changes: true,
  isForMembers: () => true,
  options: { versions: VERSIONS, publish: optional(yesOrNo, 'Whether to publish them, or to take that back') },
  async run({ versions, publish }, context): Promise<Reply> {
    await refuseGuest(context)
    const rows = await loadVersions(versions, context)
    const titles = titlesText(rows)
    if (publish === undefined) throw askToPublish(titles, homeCall('publish', { versions, publish: 'yes' }))
    const isPublished = publish === 'yes' ? 1 : 0
    await saveDocuments(
      rows.map((row) => ({ ...row, isPublished, revision: row.revision + 1 })),
      context,
    )
    const isWorkspaces = await loadIsWorkspaces(context)
    if (!isPublished) {
      const message = rows.some((row) => isWorkspaces({ ...row, isPublished }))
        ? `I've taken that back, but the workspace can still read ${titles} while this channel is open.`
        : `Other channels can't read ${titles} any more.`
      return changeReply({ act: 'unpublished', rows, message }, context)
    }
    for (const { id, review } of rows.filter((row) => !isWorkspaces(row)))
      if (review) await tellTeams({ review, document: id }, context)
    const undo = homeCall('publish', { versions, publish: 'no' })
    return changeReply({ act: 'published', rows, message: `I published ${titles} to the workspace.`, undo }, context)
  },
})

/** It asks first and has no Undo, so that a pasted password is gone at once. */
export const removeDocument = subcommand({
  about: 'Remove a stored document',
  hidden: 'plumbing',
  changes: true,
  checksShown: true,
  options: { id: needed(KEYS, 'The document') },
  async run({ id }, context): Promise<Reply> {
    const { asker } = context
    const row = await findReadableRow(id, context)
    if (!row) throw changedSince()
    if (row.isPublished) await refuseGuest(context)
    if (!isFromHere(viewerOf(asker), row))
      await checkOwner(asker, row.setBy, 'stored that in another channel', '/nines documents')
    const title = titlesText([row])
    const version = [row.digest, row.isPublished]
    if (!isAsShown(version, context)) {
      const changed = context.digest ? 'It has changed since I last asked. ' : ''
      const isWorkspaces = await loadIsWorkspaces(context)
      const question = `${changed}Should I remove ${title}${isWorkspaces(row) ? ' for the whole workspace' : ''}? You can't undo that.`
      throw askToConfirm(question, shownFor(version, homeCall('remove-document', { id })))
    }
    await withDocuments(context, (documents) => documents.remove(row.workspace, id))
    const stays = (row.review ?? row.incident) ? ' Its review stays, with the entries that it has.' : ''
    return changeReply({ act: 'removed', rows: [row], message: `I removed ${title}.${stays}` }, context)
  },
})
