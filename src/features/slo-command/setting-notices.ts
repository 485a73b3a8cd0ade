// Tells a channel that one of its private threads has changed its SLO, its policy or its tracker.

import { viewerOf } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import type { Poster } from '../../core/platform/adapter.ts'
import { withoutButtons } from '../../core/replies/layout.ts'
import { buttons, type Notice, text } from '../../core/reply.ts'
import { anyReaderIn } from '../../core/schedule/any-reader.ts'
import { postButton } from '../../core/schedule/jobs.ts'
import { mention } from '../../lib/format/mentions.ts'
import type { Change } from '../../store/record.ts'
import { openReader } from '../record/reader.ts'
import { undoCall } from '../record/refs.ts'
import { changesChannelSetting, isChannelSetting } from '../record/saving/exposure.ts'
import { confirmationOf } from './changes.ts'

const MOST_SHOWN = 3

/** It has the confirmations that the channel would have got for the same settings. */
export async function settingNotices(change: Change, context: Context, poster: Poster): Promise<Notice[]> {
  const viewer = viewerOf(context.asker)
  if (!changesChannelSetting(change.edits, viewer)) return []
  const { workspace, place } = viewer
  const { now, person } = context.asker
  const reader = await anyReaderIn({ workspace, place }, { store: await context.store(), poster }, now)
  const there = await openReader({ ...context, asker: { ...reader, person }, thread: {}, channels: undefined })
  const settings = change.edits.filter(isChannelSetting)
  const confirmations = await Promise.all(
    settings.slice(0, MOST_SHOWN).map((edit) => confirmationOf({ ...change, edits: [edit], purpose: null }, there)),
  )
  const blocks = [
    text(`${mention(person)}, from a private thread:`),
    ...confirmations.flatMap((confirmation) => withoutButtons(confirmation).blocks),
    ...(settings.length > MOST_SHOWN ? [text(`And ${settings.length - MOST_SHOWN} more.`)] : []),
    ...buttons([postButton('Undo', undoCall(change))]),
  ]
  return [{ place, blocks, answer: { type: 'decision' } }]
}
