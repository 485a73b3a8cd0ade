// /nines track: saves all of a team's SLOs from one line, each as /slo set would.

import { several } from '../../assistant/commands/several.ts'
import { previewChange } from '../../core/ask-first.ts'
import { type Call, homeCall, printJson } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import { formReply } from '../../core/replies/blocks.ts'
import { note, type Reply, ranked, withParts } from '../../core/reply.ts'
import { parseLine } from '../../core/run/request.ts'
import { subcommand } from '../../core/subcommand.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { passage } from '../../values/simple-kinds.ts'
import { nameKey, splitSlos } from '../../values/slo-names.ts'
import { checkMember } from '../slos/choose.ts'
import { set } from '../slos/set.ts'

export const TRACK_EXAMPLE = '/nines track checkout 99.9, refunds 99.5'
const MOST_AT_ONCE = 10

const savedNothing = (why: string): Refusal =>
  new Refusal('bad-choice', `${why} I haven't saved any of them.`, TRACK_EXAMPLE).at('slos')

/** Parses a part such as "checkout 99.9" and tries it without saving. Throws a Refusal that quotes the part if it would fail. */
async function readSlo(part: string, context: Context): Promise<Call> {
  try {
    const { call, ask } = (await parseLine(`/slo set ${part}`, context)) ?? {}
    if (ask) throw ask
    if (call?.form !== 'set' || !call.raw.name || !call.raw.target)
      throw new Refusal('missing', 'Each SLO needs a name and a target.')
    await previewChange((screened) => set.call(call.raw, screened), context)
    return call
  } catch (error) {
    throw error instanceof Refusal ? savedNothing(`I can't use ${quoted(part)}. ${error.message}`) : error
  }
}

async function readSlos(given: string, context: Context): Promise<Call[]> {
  const parts = splitSlos(given)
  if (parts.length === 0) throw savedNothing('Each SLO needs a name and a target.')
  if (parts.length > MOST_AT_ONCE) throw savedNothing(`I can take ${MOST_AT_ONCE} SLOs at a time.`)
  const calls: Call[] = []
  for (const part of parts) calls.push(await readSlo(part, context))
  const names = calls.map(({ raw }) => nameKey(raw.name ?? ''))
  const repeated = names.find((name, index) => names.indexOf(name) < index)
  if (repeated !== undefined) throw savedNothing(`You've named ${quoted(repeated)} twice.`)
  return calls
}

function slosForm(context: Context): Reply {
  const placeholder = 'checkout 99.9\nrefunds 99.5 calendar month'
  const field = { name: 'slos', label: 'One SLO on each line', long: true, placeholder } as const
  const about =
    "They'll belong to this channel, so use your team's. Give a name and a target, and a window if it isn't 30 days. 99.9% allows 43 minutes of downtime in 30 days."
  return formReply(context.form('Add SLOs', about, [field], homeCall('track')))
}

export const track = subcommand({
  about: "Save all of your team's SLOs at once",
  changes: true,
  isForMembers: () => true,
  options: {
    slos: optional({ ...passage, example: TRACK_EXAMPLE }, 'Names and targets, such as checkout 99.9, refunds 99.5'),
  },
  example: TRACK_EXAMPLE,
  async run({ slos }, context): Promise<Reply> {
    await checkMember(context)
    if (slos === undefined) return slosForm(context)
    const saved = await several.call({ calls: printJson(await readSlos(slos, context)) }, context)
    const next = note(
      "Do the same in each other team's channel. Then continue the setup, ideally where your leads should get the report on all teams.",
    )
    return withParts(saved, next, ranked('last', context.button('Continue setup', homeCall('setup'))))
  },
})
