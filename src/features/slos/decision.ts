// The reason for a decision, and its JSON answer.

import { z } from 'zod'
import { maskSecrets } from '../../lib/format/secrets.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { ValueKind } from '../../values/kind.ts'
import { note } from './options.ts'

export const decisionAnswer = z.strictObject({
  type: z.literal('decision'),
  act: z.enum([
    'exclude',
    'include',
    'override',
    'end-override',
    'rename',
    'made',
    'waiting',
    'approved',
    'declined',
    'undone',
  ]),
  name: z.string(),
  /** When an override runs out. */
  until: z.string().optional(),
})

const LONGEST_REASON = 200

export const reasonKind: ValueKind<string> = {
  ...note,
  name: 'reason',
  read(given) {
    const reason = maskSecrets(given).replace(/\s+/g, ' ').trim()
    if (reason.length > LONGEST_REASON)
      throw new Refusal('too-long', `A reason can have ${LONGEST_REASON} characters, so I've changed nothing.`)
    return reason
  },
}
