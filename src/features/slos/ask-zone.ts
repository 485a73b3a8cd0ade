// Asks once for the time zone before a clock time is counted or stored, and remembers it.

import { crc32 } from 'node:zlib'
import { asCall, type Call, defined, sloCall } from '../../core/call.ts'
import { findSubcommand, type Overwrite } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { needed, optional } from '../../core/option.ts'
import type { Reply } from '../../core/reply.ts'
import { overwriteBy } from '../../core/run/stale-buttons.ts'
import { pinRaw, subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import { clockOf, zone } from '../../values/asker-zone.ts'
import { isAbsolute } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { valuesIn } from '../../values/values.ts'
import { incidentNumber, note } from './options.ts'

/** A short checksum that shows who was asked. It's too short to identify a person, because a button outlives the deletion of their data. */
const askerTag = ({ asker }: Context, message: string): string => String(crc32(asker.person + message) % 1000)

/** The asker's clock. Throws a Refusal that asks for their zone if these times depend on it and it isn't known. */
export async function clockForTimes(times: string | undefined, call: Call, context: Context): Promise<Clock> {
  const clock = await clockOf(context)
  if (!clock.isAssumed || valuesIn(times ?? '').every(isAbsolute)) return clock
  const said = String(clock.now.epochMilliseconds)
  const raw = { form: call.form, by: askerTag(context, said), values: new URLSearchParams(call.raw).toString(), said }
  throw new Refusal(
    'unknown-zone',
    "Which time zone are you in? I'll only ask once.",
    '/nines zone Europe/Berlin',
    ['UTC', 'Europe/Berlin', 'America/New_York'],
    'zone',
  ).offering([], { call: sloCall('zoned', raw) })
}

export const zoned = subcommand({
  about: 'Set your time zone, then go on',
  hidden: 'plumbing',
  changes: true,
  options: {
    form: needed(note, 'What was asked for'),
    said: needed(incidentNumber, 'When, in epoch milliseconds'),
    zone: needed(zone, 'Your time zone'),
    by: needed(note, 'Tells whether this is the person who was asked'),
    values: optional(note, 'Its options'),
  },
  overwrites({ form: name, zone, values }, context): Promise<Overwrite | undefined> {
    const call = { command: 'slo', form: name, raw: Object.fromEntries(new URLSearchParams(values)) }
    return overwriteBy([asCall(call)], { ...context, zones: { ...context.zones, get: async () => zone } })
  },
  async run({ form: name, said, zone: chosen, by, values }, context): Promise<Reply> {
    const { asker, zones, commands } = context
    const raw = Object.fromEntries(new URLSearchParams(values))
    if (by !== askerTag(context, said))
      throw new Refusal('not-yours', 'Only the person who gave those times can say which zone they are in.', '/slo')
    // The button may be pressed twice.
    const call = { command: 'slo', form: name, raw: defined({ ...raw, once: name === 'log' ? 'yes' : undefined }) }
    const next =
      ['log', 'end', 'edit', 'tell', 'what-if', 'note', 'timeline', 'freeze'].includes(call.form) &&
      /^\d{1,14}$/.test(said) &&
      findSubcommand(commands, call)
    if (!next) throw new Refusal('bad-button', "I can't read this button. Ask again to get a new one.", '/slo')
    await zones.set(chosen)
    const inZone = { ...context, zones: { ...zones, get: async () => chosen } }
    // Read the times as of the original message, so that "12:20" means the same however late the button is pressed.
    const now = Temporal.Instant.fromEpochMilliseconds(Number(said))
    return next.call(await pinRaw(next.options, call.raw, { ...inZone, asker: { ...asker, now } }), inZone)
  },
})
