// Ties a button to another channel's SLO by its id, since this channel may use that name for an SLO of its own by the time it's pressed.

import { type Call, withArguments } from '../../declarations/call.ts'
import type { Asker } from '../../declarations/context.ts'
import { Refusal } from '../../declarations/refusal.ts'
import { readable } from '../../store/slo-names.ts'
import { turnSources } from '../../store/turn-reads.ts'
import { placeOf, readableBy } from '../../values/slo-names.ts'
import type { Lookups } from './lookups.ts'

const ID = 'slo-id:'

export function withSloId(call: Call, place: string): Call {
  const { name } = call.raw
  const slo = call.command === 'slo' && name && readable(turnSources().slos, place).find((each) => each.name === name)
  return slo && slo.place !== place ? withArguments(call, { name: ID + slo.id }) : call
}

/** Throws a Refusal if the asker can't see that SLO any more. */
export async function withSloName(call: Call, asker: Asker, { read }: Lookups): Promise<Call> {
  const { name } = call.raw
  if (!name?.startsWith(ID)) return call
  const rows = await read(({ slos }) => slos.list(asker.workspace, placeOf(asker)))
  if (!rows) throw new Refusal('not-now', "I can't look up this button's SLO right now. Press it again in a minute.")
  const slo = readableBy(asker, rows).find(({ id }) => ID + id === name)
  if (slo) return withArguments(call, { name: slo.name })
  throw new Refusal('which-slo', "This button is for another channel's SLO, which isn't shared with you here.", '/slo')
}
