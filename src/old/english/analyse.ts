// Takes a message apart, and lets the tagger say what it asks for.

import type { Message } from '../../core/read/message.ts'
import { analyse as takeApart } from '../../sentences/analyse.ts'
import { partsOf } from './tagger/parts.ts'

const LIKELY = 0.5

export const analyse = (...given: Parameters<typeof takeApart>): Message =>
  Object.defineProperties(takeApart(...given), {
    asksOfPast: { get: () => partsOf(given[0]).some(({ kind, chance }) => kind === 'history' && chance >= LIKELY) },
    handsOutTask: { get: () => partsOf(given[0]).some(({ kind, chance }) => kind === 'action' && chance > LIKELY) },
  })
