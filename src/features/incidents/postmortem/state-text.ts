// Words where a postmortem stands, for people and as JSON.

import { z } from 'zod'
import { aboutShare } from '../../../lib/format/numbers.ts'
import { equal, sign } from '../../../lib/math/rational.ts'
import { type Ground, isExcluded } from './owed.ts'
import { isOwed, type PostmortemState } from './state.ts'

export const stateFields = z.strictObject({
  /** With `none-seen`, it isn't published, and no draft can be read here. */
  state: z.enum(['none-seen', 'draft', 'published']),
  /** It's null if the outage's size leaves that open. */
  owed: z.boolean().nullable(),
  waived: z.literal(true).optional(),
})

export const stateJson = (state: PostmortemState): z.infer<typeof stateFields> => ({
  state: state.progress,
  owed: isOwed(state),
  ...(state.need === 'waived' && { waived: true }),
})

/** Such as "SEV1", "69% of the budget" or "cost unknown". */
export function groundText({ part, incidents, isCertain }: Ground): string {
  if (!part) return `${incidents[0]?.severity}${isCertain ? '' : ' by a guest'}`
  const { seen, withUnconfirmed } = part
  if (sign(seen) === 0) return 'cost unknown'
  const about = incidents.every(({ isLogged }) => isLogged) ? '' : 'about '
  const ifCounted = incidents.some(isExcluded) ? ' if it counted' : ''
  return `${withUnconfirmed && equal(seen, withUnconfirmed) ? about : 'at least '}${aboutShare(seen)} of the budget${ifCounted}`
}

export const draftText = ({ progress }: PostmortemState): string =>
  progress === 'draft' ? "there's a draft" : 'I see no draft here'

/** One sentence. Empty if none is needed or written. */
export function stateText(state: PostmortemState | undefined): string {
  if (!state) return ''
  const { progress, need, hasLaterDraft } = state
  if (progress === 'published')
    return `The postmortem is published${hasLaterDraft ? ", but its latest draft isn't" : ''}.`
  if (need === 'waived') return `The postmortem is waived${progress === 'draft' ? `, and ${draftText(state)}` : ''}.`
  // Nobody wants to hear of paperwork during an outage.
  if (need === 'none' || state.isRunning) return progress === 'draft' ? 'The postmortem is a draft.' : ''
  const owed = need === 'certain' ? 'A postmortem is owed' : 'A postmortem may be owed'
  return progress === 'draft' ? `${owed}, and its draft isn't published.` : `${owed}.`
}
