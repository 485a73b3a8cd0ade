// Lists what the record does by the clock: its scheduled posts, and the jobs of every tick.

import type { Services } from '../../core/context.ts'
import type { Poster } from '../../core/platform/adapter.ts'
import type { ScheduledPost } from '../../core/schedule/send-posts.ts'
import type { WithModel } from '../../core/services/model.ts'
import type { LogProblem } from '../../lib/log.ts'
import type { Store } from '../../store/store.ts'
import { remindOwners } from '../incidents/actions/remind.ts'
import { wantAlertCards } from '../incidents/alerts/card.ts'
import { updateCards } from '../incidents/cards/update.ts'
import { askAboutForgotten } from '../incidents/follow-up/ask.ts'
import { sendNotices } from '../incidents/sharing/notices.ts'
import { monthlyPost } from '../reports/monthly.ts'
import { weeklyPost } from '../reports/weekly.ts'
import { announceFreezes } from '../slos/freeze/notices.ts'
import { openPublicOutages } from './open-outages.ts'

/** What a job of the clock works with. */
interface Ticking extends Pick<Services, 'prometheus'> {
  readonly store: Store
  readonly poster: Poster
  readonly log: LogProblem
  readonly withModel: WithModel
}

export const RECORD_POSTS: readonly ScheduledPost[] = [weeklyPost, monthlyPost]

export const RECORD_JOBS: readonly ((ticking: Ticking, now: Temporal.Instant) => Promise<void>)[] = [
  remindOwners,
  sendNotices,
  announceFreezes,
  wantAlertCards,
  updateCards,
  askAboutForgotten,
  openPublicOutages,
]
