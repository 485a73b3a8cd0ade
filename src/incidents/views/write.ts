// /slo write without a language model: the nearest text that the record gives by itself.

import { sloCall } from '../../core/call.ts'
import { optional } from '../../core/option.ts'
import { delegateTo } from '../../core/replies/delegate.ts'
import { type Reply, smallText } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { period } from '../../slos/options.ts'
import { plainText } from '../../values/literals.ts'
import { WHICH } from '../find.ts'
import { prose } from '../options.ts'
import { postmortemReply } from './postmortem.ts'
import { partReply } from './review.ts'
import { findView } from './view.ts'

const EXAMPLE = '/slo write managers'
const POSTMORTEM = /\bpost[ -]?mortem\b/i
/** A text for these never has a line of the review, or the budget. */
const OUTSIDERS = /\b(?:customers?|clients?|users|blog|public|status ?page)\b/i

const withoutDraft = (reply: Reply, instead: string): Reply => ({
  ...reply,
  blocks: [...smallText(`I can't write a draft without a language model, so this is ${instead}.`), ...reply.blocks],
})

export const write = subcommand({
  about: 'Draft the postmortem, or a short update or status text for some reader',
  hidden: 'askable',
  options: {
    for: optional(
      plainText('reader', 80, EXAMPLE),
      '"postmortem", "blog" (for outsiders), "team", "managers", "customers" or another reader',
    ),
    wish: optional(prose, 'How to write it or redo it, such as "shorter"'),
    ...WHICH,
    period: optional(period, 'For a text on a whole month, quarter or year'),
  },
  example: EXAMPLE,
  async run({ for: readers = '', period: asked, incident, name }, context, raw): Promise<Reply> {
    if (asked !== undefined) {
      const report = await delegateTo(sloCall('report', { period: asked, name }), context)
      return withoutDraft(report, "the team's own report")
    }
    const view = await findView({ incident, name }, sloCall('write', raw), context)
    if (OUTSIDERS.test(readers))
      return withoutDraft(await partReply('customers', view), 'my standard text for customers')
    if (POSTMORTEM.test(readers))
      return withoutDraft(await postmortemReply(view), "the postmortem in your team's words")
    return withoutDraft(await partReply('summary', view), "the team's own summary")
  },
})
