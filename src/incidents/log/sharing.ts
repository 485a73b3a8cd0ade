// Says whether logging an outage may also share its review's lines with the channel of its SLO.

import { hasOtherCompany, isGuest } from '../../core/access/viewer.ts'
import { isInternalAndPublic } from '../../core/platform/watching.ts'
import { type Reader, sloOf } from '../../record/reader.ts'
import { mayLog } from '../../slos/choose.ts'
import type { Incident } from '../../store/record.ts'

export interface Sharing {
  readonly place: string
  /** What people here may call that channel. */
  readonly name: string
}

/** Undefined unless a member asks in the public channel where it was told, and no other company reads in either channel. */
export async function sharingFor(incident: Incident, reader: Reader): Promise<Sharing | undefined> {
  const {
    viewer,
    context: { asker },
  } = reader
  const slo = sloOf(incident, reader)
  if (!slo || slo.place === viewer.place || incident.toldIn !== viewer.place || viewer.isPrivate || !mayLog(slo, asker))
    return undefined
  const [here, there] = await Promise.all([viewer.place, slo.place].map((id) => asker.channelReader?.describe(id)))
  if (!isInternalAndPublic(here) || here?.isStale || !there || there.isShared || there.isStale) return undefined
  if ((await isGuest(asker)) || (await hasOtherCompany(asker, slo.place))) return undefined
  // A private channel's name is only for its members.
  return { place: slo.place, name: there.isPrivate || !there.name ? `${slo.name}'s channel` : `#${there.name}` }
}
