// Asks which SLO a report was about, if several channels have one of its name. Until then it counts on each.

import { sloCall } from '../core/call.ts'
import type { Button } from '../core/reply.ts'
import { type Reader, sloOf } from '../record/reader.ts'
import type { Turn } from '../record/receipt.ts'
import type { Incident } from '../store/record.ts'
import type { SloRow } from '../store/schema.ts'
import { rivalsFor } from '../values/slo-names.ts'
import { awaitsLogging } from './buttons.ts'
import { refOf } from './find.ts'

export const WHICH_RIVAL = 'Several channels have an SLO of that name, so it counts on each. Which one was it?'

/** Those of `others` that were told with this incident, and only differ in whose SLO of that name they're on. */
export function rivalsOf(incident: Incident, others: readonly Incident[], reader: Reader): Incident[] {
  const slos = rivalsFor(sloOf(incident, reader)?.plainKey, reader.slos).filter(({ id }) => id !== incident.slo)
  const wasToldAlong = ({ review, toldIn, toldAt }: Incident): boolean =>
    review === incident.review && toldIn === reader.viewer.place && toldAt === incident.toldAt
  return others.filter((each) => awaitsLogging(each) && wasToldAlong(each) && slos.some(({ id }) => id === each.slo))
}

/** A private channel's name is only for its members. */
async function labelOf({ name, place }: SloRow, { context }: Turn): Promise<string> {
  const channel = await context.asker.channelReader?.describe(place)
  return channel?.isPrivate === false && channel.name ? `${name} in #${channel.name}` : name
}

/** One for each SLO that these new incidents may be about. Empty if there's no doubt. */
export async function rivalButtons(told: readonly Incident[], turn: Turn): Promise<Button[]> {
  const doubted = told.filter((each) => sloOf(each, turn)?.plainKey && rivalsOf(each, told, turn).length > 0)
  const row: Button[] = []
  for (const incident of new Map(doubted.map((each) => [each.slo, each])).values()) {
    const label = await labelOf(sloOf(incident, turn) as SloRow, turn)
    const button = turn.context.button(label, sloCall('same', { as: refOf(incident) }))
    if (button) row.push(button)
  }
  return row
}
