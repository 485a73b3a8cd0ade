// Makes a button for a post that nobody asked for. Its call has to fit its token, since nothing is stored for it.

import { encodePress } from '../buttons.ts'
import type { Call } from '../call.ts'
import type { Button } from '../reply.ts'

export function postButton(label: string, call: Call): Button | undefined {
  const token = encodePress({ act: 'call', call })
  return token ? { label, token } : undefined
}
