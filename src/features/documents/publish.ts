// Publishes uploads to the whole workspace, after a question that says who will see them.

import { isGuest } from '../../core/access/viewer.ts'
import { askToConfirm } from '../../core/ask-first.ts'
import { type Call, homeCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import type { Button, Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { ListedDocument } from '../../store/document-rows.ts'
import type { Change } from '../../store/record.ts'
import { yesOrNo } from '../../values/choice.ts'
import { loadIsWorkspaces } from './readable.ts'
import { changeReply, loadVersions, saveDocuments, titlesText, VERSIONS, versionsOf } from './stored.ts'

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
