// What isn't logged but may have spent budget. src/old/features/slo/pending/ finds and counts it.

import type { ToldPhase } from '../../../assistant/talk/reading/told-phase.ts'
import type { Call } from '../../../core/call.ts'
import type { TimeSpan } from '../../../core/services/prometheus.ts'
import type { Ms, OutageKind, SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../store/slos.ts'

/** Why only the worst figure counts an outage, and not the likely one. */
export type Doubt = 'unconfirmed' | 'no-length' | 'no-slo' | 'unknown-teller' | 'guest' | 'smaller-share'

/** Anything that may have spent budget and isn't logged, such as an unconfirmed outage, a correction or a relapse. */
export interface PendingImpact {
  readonly kind: OutageKind
  /** Without one, it may be on any. */
  readonly slo?: SloRow | undefined
  readonly startsAt: Ms
  /** The last sign of it. */
  readonly seenAt?: Ms | undefined
  /** Its size. Without one, it may have cost anything. */
  readonly incident?: Incident | undefined
  /** People have told of more than that, such as a relapse, but not the times. */
  readonly isPartial?: true | undefined
  /** When its thread last gave it figures that may be another outage's. An earlier override doesn't cover those. */
  readonly retoldAt?: Ms | undefined
  readonly doubt?: Doubt | undefined
  /** In place of `incident`, what a reading knows of an outage that lacks a start or an end. */
  readonly ranges?: readonly ToldPhase[] | undefined
  /** For a day, nobody has said which SLO a reading's outage was on. It no longer counts on any. */
  readonly isOnlyMentioned?: boolean | undefined
  /** A member has pressed **Go ahead**, so its most holds no deploys. */
  readonly isWaived?: boolean | undefined

  /** Roughly when it was. Any incident in that time accounts for it, but for those that start at one of `besides`. */
  readonly during?: TimeSpan | undefined
  readonly besides?: readonly Ms[] | undefined
  /** It was taken for another incident, or somebody has said that it's none of the others. */
  readonly isJoined?: boolean | undefined
  readonly isApart?: boolean | undefined

  /** It changes a known outage, or adds a part whose times nobody has given. */
  readonly open?: 'correction' | 'part' | undefined
  /** The outage that it changes, by its starts, its time or its `figuresKey`. It only holds while that outage is there. */
  readonly replaces?: readonly Ms[] | undefined
  readonly corrects?: TimeSpan | undefined
  readonly of?: string | undefined
  /** For an update: the incident's number, and whether the worst case keeps the old cost. */
  readonly number?: number | undefined
  readonly holdsOld?: true | undefined

  /** For a watch's unread talk: such as "#incidents", and "the daily limit is used up". No logged incident accounts for it. */
  readonly unread?: { readonly where: string; readonly because: string } | undefined

  /** Nines has asked whether the service is failing, and has no answer. Once that has lapsed, it's on no list and holds nothing. */
  readonly question?: 'open' | 'lapsed' | undefined

  /** Words that follow "That depends on", if its kind doesn't say enough. */
  readonly what?: string | undefined
  /** The call that says that the record is right as it is. */
  readonly settle?: Call | undefined
}
