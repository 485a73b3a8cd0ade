// Says whether a review's lines, later ones too, may be shared with the channel of an SLO.

import { hasOtherCompany, isGuest } from '../../core/access/viewer.ts'
import { isInternalAndPublic } from '../../core/platform/watching.ts'
import { possessive } from '../../format/text.ts'
import { type Reader, sloOf } from '../../record/reader.ts'
import { mayLog } from '../../slos/choose.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'

export interface Sharing {
  readonly place: string
  /** What people here may call that channel. */
  readonly name: string
}

/** Undefined unless a member asks in a public channel, and no other company reads there or in the SLO's. */
export async function sharingWith(slo: SloRow, reader: Reader): Promise<Sharing | undefined> {
  const {
    viewer,
    context: { asker },
  } = reader
  if (slo.place === viewer.place || viewer.isPrivate || !mayLog(slo, asker)) return undefined
  const [here, there] = await Promise.all([viewer.place, slo.place].map((id) => asker.channelReader?.describe(id)))
  if (!isInternalAndPublic(here) || here?.isStale || !there || there.isShared || there.isStale) return undefined
  if ((await isGuest(asker)) || (await hasOtherCompany(asker, slo.place))) return undefined
  // A private channel's name is only for its members.
  return {
    place: slo.place,
    name: there.isPrivate || !there.name ? `${possessive(slo.name)} channel` : `#${there.name}`,
  }
}

/** The same for an outage, in the channel where it was told. */
export async function sharingFor(incident: Incident, reader: Reader): Promise<Sharing | undefined> {
  const slo = sloOf(incident, reader)
  return slo && incident.toldIn === reader.viewer.place ? sharingWith(slo, reader) : undefined
}
