// Lets a team dismiss the suggested changes to its review that nobody has confirmed yet.

import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { linesReply } from '../editing/reply.ts'

export const dismiss = subcommand({
  about: 'Leave out what still waits for a press',
  hidden: 'plumbing',
  changes: true,
  options: {},
  run: (_, context): Reply =>
    linesReply("OK, I'll leave that out and stop mentioning it.", 'none', [], { waiting: undefined }, context),
})
