// What a team does when a budget is gone: in its own words, or by Google's example policy.

import { z } from 'zod'
import { sloCall } from '../../declarations/call.ts'
import type { Overwrite } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { needed, optional } from '../../declarations/option.ts'
import { quoted, Refusal } from '../../declarations/refusal.ts'
import { buttons, type Reply, text } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { placeOf } from '../../values/slo-names.ts'
import { placeKey, withStore } from './command-context.ts'
import { note } from './options.ts'

export const policyAnswer = z.strictObject({ type: z.literal('slo-policy'), text: z.string() })

const DEFAULT = 'default'
const LONGEST = 500
export const EXAMPLE_POLICY =
  "Google's example policy says to freeze releases, except urgent and security fixes, until you're back within the SLO."

/** The channel's policy as a sentence, if the team has set one. */
export async function ownPolicyText(context: Context): Promise<string | undefined> {
  const stored = await loadPolicy(context)
  return stored === DEFAULT ? undefined : `Your policy: ${stored}`
}

const policyText = async (context: Context): Promise<string> => (await ownPolicyText(context)) ?? EXAMPLE_POLICY

const loadPolicy = async (context: Context): Promise<string> =>
  (await withStore(context, ({ slos }) => slos.policy(context.asker.workspace, placeOf(context.asker)))) ?? DEFAULT

export const policy = subcommand({
  about: 'What your team does when a budget is gone, in your own words',
  changes: true,
  options: { text: optional(note, 'Your policy; "default" brings back the example') },
  example: '/slo policy No deploys on Fridays while a budget is gone.',
  effect: ({ text: given }) =>
    given === undefined
      ? undefined
      : {
          question:
            given === DEFAULT
              ? "Should I remove this channel's policy?"
              : `Should I save ${quoted(given, LONGEST)} as your policy?`,
        },
  async overwrites({ text: given }, context): Promise<Overwrite | undefined> {
    const stored = await loadPolicy(context)
    if (given === undefined || [DEFAULT, given].includes(stored)) return undefined
    return { values: [stored], question: `Should I replace ${quoted(stored)} with ${quoted(given)}?` }
  },
  async run({ text: given }, context) {
    return given === undefined ? policyReply(await policyText(context)) : save(given, context)
  },
})

/** Undoes a change of the policy, unless the policy has changed again since. */
export const restore = subcommand({
  about: 'Bring back the policy before the last change',
  hidden: 'plumbing',
  changes: true,
  options: { text: needed(note, 'The policy before'), since: needed(note, 'The policy that replaced it') },
  async run({ text: before, since }, context) {
    if ((await loadPolicy(context)) === since) return save(before, context)
    throw new Refusal(
      'changed-since',
      `I can't undo that, because it has changed since. ${await policyText(context)}`,
      '/slo policy',
    )
  },
})

const policyReply = (rule: string): Reply<z.infer<typeof policyAnswer>> => ({
  blocks: [text(rule)],
  answer: { type: 'slo-policy', text: rule },
})

async function save(given: string, context: Context): Promise<Reply> {
  if (given.length > LONGEST)
    throw new Refusal('too-long', `A policy can have ${LONGEST} characters at most.`, '/slo policy')
  const { asker } = context
  const before = await loadPolicy(context)
  const custom = given.toLowerCase() === DEFAULT ? null : given
  await withStore(context, ({ slos }) => slos.setPolicy({ ...placeKey(asker), text: custom, setBy: asker.person }))
  const rule = await policyText(context)
  const undo = sloCall('restore', { text: before, since: custom ?? DEFAULT })
  const lead = custom === null ? 'You have no policy of your own now. ' : 'Saved. '
  const blocks = [text(lead, rule), ...buttons([context.button('Undo', undo)])]
  return { ...policyReply(rule), public: true, blocks, thread: { undo } }
}
