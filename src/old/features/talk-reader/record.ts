// A team's record for a reading: its outages and lines as the model sees them, and who has set each.

import type { Findings, TalkOutage } from '../../../assistant/talk/reading/items.ts'
import type { Clock } from '../../../core/read/values.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import type { Incident, ReadMark } from '../../store/slos.ts'
import type { ToldOutage } from '../review/facts/told-outage.ts'
import type { Rows } from '../review/record/load.ts'
import type { Review } from '../review/record/review.ts'
import { isUpdate, type UnloggedOutage } from '../slo/pending/impact.ts'
import { figuresKey } from '../slo/phases.ts'
/** A review with the rows that it was made of. */
export interface Entry {
  readonly review: Review
  readonly rows: Rows
}

export interface RecordOutage extends TalkOutage {
  /** A reading may only change what a reading has written. `gone` was dismissed, removed or moved by a person. */
  readonly holder: 'reading' | 'people' | 'gone'
  /** Talk up to this time can't change it, since whoever set it could know of that. */
  readonly since: Ms
  /** A person has typed it once, perhaps without a phase that the talk has. */
  readonly mayLackPhase?: boolean
  readonly mark?: ReadMark | undefined
  readonly incident?: Incident | undefined
  /** Its place in a review. Without one, it's only a row of the channel's list, or gone. */
  readonly told?: ToldOutage | undefined
  readonly row?: UnloggedOutage | undefined
  /** The offer whose figures the model is shown, in place of those that people have set. */
  readonly update?: UnloggedOutage | undefined
}

export interface TalkRecord extends Findings {
  readonly slos: readonly string[]
  readonly sloRows: readonly SloRow[]
  readonly outages: readonly RecordOutage[]
  /** Outages that the model isn't shown, and whose time no reading may bring back. */
  readonly gone: readonly RecordOutage[]
  /** The asker's own review comes first, even if it's empty. */
  readonly entries: readonly [Entry, ...Entry[]]
  readonly list: readonly UnloggedOutage[]
  readonly clock: Clock
}

/** Whether a row of the list holds other figures for this outage. */
export const isAbout = (
  row: Pick<UnloggedOutage, 'kind' | 'of' | 'name' | 'review'> & { readonly isDismissed?: boolean },
  { slo, incident, told }: Pick<RecordOutage, 'slo' | 'incident' | 'told'>,
): boolean =>
  isUpdate(row) &&
  !row.isDismissed &&
  (incident ? row.of === figuresKey(incident) && row.name === slo : !row.of && row.review === told?.review.key.review)
