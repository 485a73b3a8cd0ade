// What /slo has for reading talk: watching and catching up.

import { watchDelete } from '../../assistant/watching/delete-found.ts'
import { openAndWatch, watch, watchFirst } from '../../assistant/watching/order.ts'
import { passUnread } from '../../assistant/watching/pass-unread.ts'
import { watchAnswer } from '../../assistant/watching/watch-answer.ts'
import type { SloPart } from './part.ts'

export const talk: SloPart = {
  subcommands: {
    watch,
    'watch-first': watchFirst,
    'open-and-watch': openAndWatch,
    'watch-delete': watchDelete,
    'pass-unread': passUnread,
  },
  answers: [watchAnswer],
}
