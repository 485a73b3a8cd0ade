// The one Yes and the one Undo under the assistant's changes, and the one confirmation for several of them.

import { isMember } from '../../core/access/viewer.ts'
import { onlyMembersAgree } from '../../core/ask-first.ts'
import { badButton } from '../../core/buttons.ts'
import { type Call, callsIn, homeCall, printJson } from '../../core/call.ts'
import { findSubcommand } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { needed, type OptionKind, optional } from '../../core/option.ts'
import { unlessBug } from '../../core/refusals.ts'
import { partsOfReply, withoutButtons } from '../../core/replies/layout.ts'
import { caveat, compact, type Reply, ranked, text, withParts } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import { plainText } from '../../values/simple-kinds.ts'

/** One confirmation for the replies of some changes, in the order in which they were made. There has to be one at least. */
export function joinConfirmations(confirmations: readonly Reply[], context: Context): Reply {
  const last = confirmations.at(-1) as Reply
  if (confirmations.length === 1) return last
  const undos = compact(confirmations.map(({ thread }) => thread?.undo)).toReversed()
  const undo = undos.length > 0 ? homeCall('undo-all', { calls: printJson(undos) }) : undefined
  return {
    ...(confirmations.some((each) => each.private) ? { private: true } : { public: true }),
    // As parts, since a reply to a Yes is cut to its first block.
    blocks: [],
    parts: [
      ...confirmations.flatMap((each) => partsOfReply(withoutButtons(each), 'change', 'usual')),
      ranked('first', undo && context.button('Undo', undo)),
    ],
    answer: last.answer,
    thread: { ...Object.assign({}, ...confirmations.map(({ thread }) => thread)), undo },
  }
}

const callList: OptionKind<readonly Call[]> = {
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

interface Progress {
  readonly confirmations: readonly Reply[]
  readonly refusal?: Refusal
}

/** Runs the calls until one is refused, since the later ones may rest on it. Throws that Refusal if nothing was changed yet. */
async function makeInOrder(calls: readonly Call[], context: Context): Promise<Progress> {
  const confirmations: Reply[] = []
  for (const call of calls) {
    const thread = Object.assign({}, context.thread, ...confirmations.map((each) => each.thread))
    try {
      const reply = await findSubcommand(context.commands, call)?.call(call.raw, {
        ...context,
        thread,
        digest: call.digest,
      })
      confirmations.push(reply as Reply)
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      const { code, message } = error
      // An approver has it now, and the others needn't wait for that.
      const isPassedOn = code === 'approval' && calls.length > 1
      if (!isPassedOn && confirmations.length === 0) throw error
      if (!isPassedOn) return { confirmations, refusal: error }
      confirmations.push({ blocks: [text(message)], answer: { type: 'refusal', code, message } })
    }
  }
  return { confirmations }
}

const replyFor = ({ confirmations, refusal }: Progress, context: Context): Reply =>
  withParts(joinConfirmations(confirmations, context), refusal && caveat(`I stopped there. ${refusal.message}`))

/** Runs the calls, and undoes them all if one is refused. Only what can't be undone stays, and gets its confirmation. */
async function makeAllOrNone(calls: readonly Call[], context: Context): Promise<Reply> {
  const progress = await makeInOrder(calls, context)
  const { refusal } = progress
  if (!refusal) return replyFor(progress, context)
  const confirmations = [...progress.confirmations]
  for (const { thread } of progress.confirmations.toReversed()) {
    const isUndone = thread?.undo && (await makeInOrder([thread.undo], context).catch(unlessBug))
    if (!isUndone) break
    confirmations.pop()
  }
  if (confirmations.length > 0) return replyFor({ confirmations, refusal }, context)
  throw new Refusal(refusal.code, `One of those changes failed, so none of them stands. ${refusal.message}`)
}

const OPTIONS = { calls: needed(callList, 'The calls, in order') }

export const several = subcommand({
  about: 'Make the changes that the assistant has listed',
  hidden: 'plumbing',
  changes: true,
  options: {
    ...OPTIONS,
    cites: optional(plainText('list', Number.POSITIVE_INFINITY, ''), 'The documents that they rest on'),
  },
  async run({ calls }, context): Promise<Reply> {
    if (!(await isMember(context.asker))) throw onlyMembersAgree()
    return { public: true, ...(await makeAllOrNone(calls, context)) }
  },
})

export const undoAll = subcommand({
  about: 'Take back several changes',
  hidden: 'plumbing',
  changes: true,
  options: OPTIONS,
  run: async ({ calls }, context): Promise<Reply> => replyFor(await makeInOrder(calls, context), context),
})
