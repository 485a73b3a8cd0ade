// Lets a team dismiss the suggested changes to its review that nobody has confirmed yet.

import { form } from '../../../declarations/form.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { linesReply } from '../editing/reply.ts'

export const dismiss = form({
  about: 'Leave out what still waits for a press',
  hidden: 'plumbing',
  changes: true,
  options: {},
  run: (_, context): Reply =>
    linesReply("OK, I'll leave that out and stop mentioning it.", 'none', [], { waiting: undefined }, context),
})
