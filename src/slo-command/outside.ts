// Finds out whether a reply is about an incident on another channel's SLO, even if it doesn't name that SLO.

import type { Call } from '../core/call.ts'
import { findSubcommand } from '../core/command.ts'
import type { Context } from '../core/context.ts'
import { Refusal } from '../core/refusal.ts'
import type { Reply } from '../core/reply.ts'
import { candidatesFor } from '../incidents/find.ts'
import { findIncidents, openReader, sloOf } from '../record/reader.ts'
import type { Turn } from '../record/receipt.ts'
import type { Incident } from '../store/record.ts'

async function incidentsMeant(call: Call, turn: Turn): Promise<readonly Incident[]> {
  if (!findSubcommand(turn.context.commands, call)?.options.incident) return []
  const { incident, name } = call.raw
  return candidatesFor({ incident, name }, turn).catch((error: unknown) =>
    error instanceof Refusal ? [] : Promise.reject(error),
  )
}

export async function isAboutOutside({ thread }: Reply, call: Call, context: Context): Promise<boolean> {
  const turn = await openReader(context)
  const incidents = thread?.review
    ? await findIncidents(turn, { review: thread.review })
    : await incidentsMeant(call, turn)
  const { place } = turn.viewer
  return incidents.some((each) => (sloOf(each, turn)?.place ?? place) !== place)
}
