// Collects what other channels hear of a change. Each gets one notice at most.

import { viewerOf } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import type { Poster } from '../../core/platform/adapter.ts'
import { withoutButtons } from '../../core/replies/layout.ts'
import { buttons, type Notice, text } from '../../core/reply.ts'
import { anyReaderIn } from '../../core/schedule/any-reader.ts'
import { postButton } from '../../core/schedule/jobs.ts'
import { mention } from '../../lib/format/mentions.ts'
import type { Change } from '../../store/record.ts'
import { teamNotices } from '../incidents/notices.ts'
import { openReader } from '../record/reader.ts'
import { undoCall } from '../record/refs.ts'
import { changesChannelSetting, isChannelSetting } from '../record/saving/exposure.ts'
import { freezeNotices } from '../slos/freeze/notices.ts'
import { confirmationOf } from './changes.ts'
import { decisionNotices } from './decisions/text.ts'

export async function noticesOf(change: Change, context: Context, poster: Poster | undefined): Promise<Notice[]> {
  if (!poster) return teamNotices(change, context, poster)
  const all = [
    ...(change.decision ? await decisionNotices(change.decision, context, poster) : []),
    ...(await teamNotices(change, context, poster)),
    ...(await freezeNotices(change, context, poster)),
    ...(await settingNotices(change, context, poster)),
  ]
  const isFirstForChannel = (notice: Notice): boolean => notice === all.find(({ place }) => place === notice.place)
  return all.filter(isFirstForChannel)
}

const MOST_SHOWN = 3

/** Tells a channel that one of its private threads has changed its SLO, policy or tracker, with the usual confirmations. */
async function settingNotices(change: Change, context: Context, poster: Poster): Promise<Notice[]> {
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
