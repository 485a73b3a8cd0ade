// Holds a pasted postmortem until somebody presses Read with the model.

import { randomBytes } from 'node:crypto'
import { sloCall } from '../../../../core/call.ts'
import { type Block, buttons } from '../../../../core/reply.ts'
import { withStore } from '../../../../core/with-store.ts'
import { maskSecrets } from '../../../../format/secrets.ts'
import type { Postmortem } from '../../../../values/postmortem/postmortem.ts'
import type { Context } from '../../../declarations/context.ts'
import { READ_WITH_MODEL } from '../../../replies/file-offer.ts'

/** The id of a file that only waits for a press has no dot. */
export const isVersion = (id: string): boolean => id.includes('.')

/**
 * Stores a pasted postmortem, and returns a button that lets the model read it. There's no button without a model or
 * outside a conversation. An uploaded file gets this offer in `bot/layout/file-offer.ts`.
 */
export async function offerToModel({ source, kept }: Postmortem, context: Context): Promise<Block[]> {
  const { workspace, place, now, conversation } = context.asker
  if (!context.model || !conversation) return []
  if (kept && isVersion(kept)) return buttons([context.button(READ_WITH_MODEL, sloCall('read-file', { upload: kept }))])
  const id = randomBytes(9).toString('base64url')
  await withStore(context, ({ imports }) =>
    imports.hold({ workspace, place, id, at: now.epochMilliseconds, text: maskSecrets(source) }),
  )
  return buttons([context.button(READ_WITH_MODEL, sloCall('read-file', { upload: id }))])
}
