// The one Yes and the one Undo under the assistant's changes, and the one receipt for several of them.

import { isMember } from '../../core/access/checks.ts'
import { badButton } from '../../core/buttons.ts'
import { type Call, callsIn, homeCall, printJson } from '../../core/call.ts'
import { findSubcommand } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { needed, type ValueKind } from '../../core/option.ts'
import { caveat, ranked, withParts } from '../../core/parts.ts'
import { Refusal } from '../../core/refusal.ts'
import { partsOfReply, withoutButtons } from '../../core/replies/layout.ts'
import { compact, type Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'

/** One receipt for the replies of some changes, in the order in which they were made. There has to be one at least. */
export function joinReceipts(receipts: readonly Reply[], context: Context): Reply {
  const last = receipts.at(-1) as Reply
  if (receipts.length === 1) return last
  const undos = compact(receipts.map(({ thread }) => thread?.undo)).toReversed()
  const undo = undos.length > 0 ? homeCall('undo-all', { calls: printJson(undos) }) : undefined
  return {
    ...(receipts.some((each) => each.private) ? { private: true } : { public: true }),
    // As parts, since a reply to a Yes is cut to its first block.
    blocks: [],
    parts: [
      ...receipts.flatMap((each) => partsOfReply(withoutButtons(each), 'change', 'usual')),
      ranked('first', undo && context.button('Undo', undo)),
    ],
    answer: last.answer,
    thread: { ...Object.assign({}, ...receipts.map(({ thread }) => thread)), undo },
    notices: receipts.flatMap(({ notices = [] }) => notices),
  }
}

const callList: ValueKind<readonly Call[]> = {
  name: 'calls',
  expects: 'a list of calls',
  example: '/nines help',
  mentions: true,
  read(json, { commands }) {
    const calls = callsIn(json)
    const isChange = (call: Call): boolean => findSubcommand(commands, call)?.changes === true
    if (calls.length === 0 || !calls.every(isChange)) throw badButton()
    return calls
  },
}

/** Stops at the first that is refused, since the later ones may rest on it. */
async function makeAll(calls: readonly Call[], context: Context): Promise<Reply> {
  const receipts: Reply[] = []
  for (const call of calls) {
    try {
      receipts.push((await findSubcommand(context.commands, call)?.call(call.raw, context)) as Reply)
    } catch (error) {
      if (!(error instanceof Refusal) || receipts.length === 0) throw error
      return withParts(joinReceipts(receipts, context), caveat(`I stopped there. ${error.message}`))
    }
  }
  return joinReceipts(receipts, context)
}

const OPTIONS = { calls: needed(callList, 'The calls, in order') }

export const several = subcommand({
  about: 'Make the changes that the assistant has listed',
  hidden: 'plumbing',
  changes: true,
  options: OPTIONS,
  async run({ calls }, context): Promise<Reply> {
    if (!(await isMember(context.asker)))
      throw new Refusal('not-yours', 'Only a member of this workspace can agree to that.')
    return { public: true, ...(await makeAll(calls, context)) }
  },
})

export const undoAll = subcommand({
  about: 'Take back several changes',
  hidden: 'plumbing',
  changes: true,
  options: OPTIONS,
  run: ({ calls }, context): Promise<Reply> => makeAll(calls, context),
})
