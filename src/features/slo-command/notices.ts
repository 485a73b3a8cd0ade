// Collects what other channels hear of a change. Each gets one notice at most.

import type { Context } from '../../core/context.ts'
import type { Poster } from '../../core/platform/adapter.ts'
import type { Notice } from '../../core/reply.ts'
import type { Change } from '../../store/record.ts'
import { teamNotices } from '../incidents/notices.ts'
import { freezeNotices } from '../slos/freeze/notices.ts'
import { decisionNotices } from './decisions/text.ts'
import { settingNotices } from './setting-notices.ts'

export async function noticesOf(change: Change, context: Context, poster: Poster | undefined): Promise<Notice[]> {
  if (!poster) return teamNotices(change, context, poster)
  const all = [
    ...(change.decision ? await decisionNotices(change.decision, context, poster) : []),
    ...(await teamNotices(change, context, poster)),
    ...(await freezeNotices(change, context, poster)),
    ...(await settingNotices(change, context, poster)),
  ]
  return all.filter((notice) => notice === all.find(({ place }) => place === notice.place))
}
