// Picks the form for an outage: a new one's, a known one's, or the one for what a message tells of.

import { defined } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import type { Reply } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { yesOrNo } from '../../../values/choice.ts'
import { openReader } from '../../record/reader.ts'
import { WHICH } from '../find.ts'
import { log } from '../log/log.ts'
import { instant, prose } from '../options.ts'
import { openEndForm } from './end.ts'
import { formForMessage } from './from-message.ts'
import { formCall, newOutageForm } from './open.ts'
import { reviewForm } from './review.ts'

export const logForm = subcommand({
  about: 'The form that logs, changes or ends an incident',
  hidden: 'plumbing',
  options: {
    ...log.options,
    incident: WHICH.incident,
    ends: optional(yesOrNo, "Whether it only asks for that incident's end"),
    stays: optional(
      yesOrNo,
      "Whether an unconfirmed outage stays so. Without an incident, it's for the thread's review",
    ),
    text: optional(prose, 'A message that reports the outage'),
    sent: optional(instant, 'When that was sent'),
  },
  async run({ incident, name, ends, stays, text, sent }, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    if ((text ?? sent) !== undefined) return formForMessage(text ?? '', sent ?? turn.now, turn)
    if (incident !== undefined && ends) return openEndForm(incident, turn)
    const form =
      (incident ?? stays) === undefined
        ? await newOutageForm(defined(raw), turn)
        : await reviewForm({ incident, name }, formCall(raw), turn, { logs: !stays })
    return { private: true, blocks: [form], answer: { type: 'review-form' } }
  },
})
