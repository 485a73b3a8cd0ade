// What every choice about a channel's readers needs: the platform's word of this moment, and the edit that stores the choice.

import { viewerOf } from '../../../core/access/viewer.ts'
import type { Context } from '../../../core/context.ts'
import { ifAnswered } from '../../../lib/runtime/timeout.ts'
import { placeStates } from '../../../store/place-states.ts'
import type { Edit } from '../../../store/record.ts'
import type { SharingRow } from '../../../store/schema.ts'
import type { Turn } from '../../record/confirmation.ts'
import { openReader, type Reader } from '../../record/reader.ts'
import { added, changed } from '../../record/rows.ts'

/** Asks the platform about these channels first, by default the asker's, since a stored state may be minutes old. */
export async function openFreshReader(context: Context, places = [viewerOf(context.asker).place]): Promise<Turn> {
  const { workspace, now } = context.asker
  const states = (await context.store()).use(placeStates)
  const found = await ifAnswered(context.channels?.locate?.(workspace, places))
  for (const [place, facts] of found ?? []) await states.note({ workspace, place }, facts, now.epochMilliseconds)
  return openReader(context)
}

/** The edit that changes a choice of the viewer's channel. */
export async function choosing(
  values: Partial<SharingRow>,
  { queries, workspace, viewer: { place } }: Reader,
): Promise<Edit> {
  const [before] = await queries.find('sharing', { workspace, place })
  return before
    ? changed('sharing', before, values)
    : added('sharing', { workspace, place, state: null, answersGuests: 0, ...values })
}
