// What /slo has for reading talk: watching and catching up.

import { catchUp, readOn } from '../../assistant/talk/catch-up.ts'
import { catchUpAnswer } from '../../assistant/talk/catch-up-answer.ts'
import { watchDelete } from '../../assistant/watching/delete-found.ts'
import { openAndWatch, pastRead, watch, watchFirst } from '../../assistant/watching/order.ts'
import { passUnread } from '../../assistant/watching/pass-unread.ts'
import { pastClose, pastRemove, pastStop } from '../../assistant/watching/past/tidy.ts'
import { goAhead, isBack } from '../../assistant/watching/settle.ts'
import { watchAnswer } from '../../assistant/watching/watch-answer.ts'
import type { SloPart } from './part.ts'

export const talk: SloPart = {
  subcommands: {
    watch,
    'watch-first': watchFirst,
    'open-and-watch': openAndWatch,
    'watch-delete': watchDelete,
    'pass-unread': passUnread,
    'is-back': isBack,
    'go-ahead': goAhead,
    'past-read': pastRead,
    'past-stop': pastStop,
    'past-close': pastClose,
    'past-remove': pastRemove,
    'catch-up': catchUp,
    'read-on': readOn,
  },
  answers: [watchAnswer, catchUpAnswer],
}
