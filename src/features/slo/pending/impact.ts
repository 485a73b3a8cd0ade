// A pending impact: anything that may have spent budget and isn't logged, such as an unconfirmed outage, a correction or a relapse.

import type { Call, Raw } from '../../../declarations/call.ts'
import type { Outage } from '../../../declarations/outage.ts'
import type { Subject } from '../../../declarations/thread.ts'
import type { Clock } from '../../../declarations/values.ts'
import type { ChannelReviewRow, Ms, PendingKind, Phase, SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import type { Period } from '../../../values/period.ts'
import { DAY_MS } from '../../../values/time.ts'
import { incidentText } from '../incident.ts'
import { dayText } from '../incident-time.ts'
import { exclusiveEnd } from '../ledger.ts'
import { splitIntoPhases } from '../phases.ts'
import { isSameDay, overlap } from '../same-outage.ts'

/** The JSON of a row of the channel's list. Earlier releases wrote these fields too, so none may be renamed. */
export interface Listing {
  readonly subject: Subject
  readonly zone: string
  /** When it began, if it has no outage that says so. */
  readonly about?: Ms | undefined
  /** The last sign of it. A dismissal doesn't cover a later one. */
  readonly seenAt?: Ms | undefined
  readonly isDirect?: boolean
  /** The address of a message in its thread. */
  readonly link?: string | undefined
  /** The thread that first told of it, as the platform's id and as a conversation. */
  readonly origin?: { readonly room: string; readonly thread: string } | undefined
  /** The starts of the incidents that were logged around its day before it was found. It's none of those. */
  readonly besides?: readonly Ms[] | undefined
  /** Roughly when it was. Any incident in that time accounts for it. */
  readonly during?: { readonly from: Ms; readonly to: Ms } | undefined
  /** Its figures, unless it's a review, which has rows for those. */
  readonly reported?: readonly Outage[] | undefined
  /** The starts of the incidents that those figures would replace. */
  readonly replaces?: readonly Ms[] | undefined
  /** It changes a known outage, or adds a part whose times nobody has given. */
  readonly open?: 'correction' | 'part' | undefined
  /** A row for several things, which may be on several SLOs, has what differs between them here. */
  readonly parts?: readonly Partial<Listing>[] | undefined
  /** The SLO that its channel is named after. Only that SLO's channel may learn of this. */
  readonly namesake?: string | undefined
  /** What its report names in place of an SLO, such as "GitHub", until somebody says whether that counts. */
  readonly stranger?: string | undefined
  /** Its thread has gone on with another incident, which was only assumed to be the same. */
  readonly joined?: {
    /** The review of that incident. */
    readonly review: string
    /** The options of the call that parts the two. */
    readonly apart: Raw
    /** What that incident was before this report corrected it. It's the one that a budget would miss. */
    readonly replaced?: readonly Outage[] | undefined
  }
  /** People have told of more than its outage has, such as a relapse, but not the times. */
  readonly isPartial?: true | undefined
  /** The phases of a review that "Don't count it" was pressed for. Without them, it holds for all. */
  readonly dismissed?: readonly Phase[] | undefined
  /** Its outage was removed, and only its lines are left. */
  readonly isWithdrawn?: boolean | undefined
}

export interface PendingImpact
  extends Pick<Listing, 'seenAt' | 'besides' | 'during' | 'replaces' | 'open' | 'isPartial'> {
  readonly kind: PendingKind
  /** Without one, it may be on any. */
  readonly slo?: SloRow | undefined
  readonly startsAt: Ms
  /** Its size. Without one, it may have cost anything. */
  readonly incident?: Incident | undefined
  /** Why only the worst figure counts an outage, and not the likely one. */
  readonly doubt?: string | undefined
  /** It was taken for another incident, or somebody has said that it's none of the others. */
  readonly isJoined?: boolean | undefined
  readonly isApart?: boolean | undefined
  /** Words that follow "That depends on", if its kind doesn't say enough. */
  readonly what?: string | undefined
  /** The call that says that the record is right as it is. */
  readonly settle?: Call | undefined
}

/** A pending impact that is on a channel's list. */
export interface UnloggedOutage extends PendingImpact, Pick<Listing, 'subject' | 'zone' | 'link' | 'origin'> {
  /** The keys of its row and of its review, and the conversation that works on that. */
  readonly key: string
  readonly review: string
  readonly thread: string
  /** Empty if nobody has named the service. */
  readonly name: string
  /** It's of a service or a target that has no saved SLO, so it spends no budget here. */
  readonly isUnrelated: boolean
  readonly changedAt: Ms
  /** Somebody has pressed "Don't count it", or has removed its outage. */
  readonly isDismissed: boolean
  readonly toldBy: ChannelReviewRow['toldBy']
  /** It's of another channel, so only its figures are known here. */
  readonly isElsewhere?: true
}

export const isListed = (impact: PendingImpact): impact is UnloggedOutage => 'key' in impact

/** Whether it has a review to open, correct and log. */
export const hasReview = ({ kind }: Pick<PendingImpact, 'kind'>): boolean =>
  kind === 'review' || kind === 'sum' || kind === 'counted'

export const isOnSlo = ({ slo }: Pick<PendingImpact, 'slo'>, { place, key }: SloRow): boolean =>
  slo?.place === place && slo.key === key

/** Whether one of these incidents is the outage of an impact that has no size. */
export function isAccountedFor(impact: PendingImpact, others: readonly Incident[], clock: Clock): boolean {
  const { kind, incident, startsAt, during, besides = [] } = impact
  if (incident) return false
  return others.some((each) => {
    const isLoggedSince = each.number > 0 && !besides.includes(each.startsAt)
    if (each.planned && kind === 'doubt') return false
    if (kind === 'unread') return isLoggedSince && Math.abs(each.startsAt - startsAt) < DAY_MS
    if (during && each.clocked)
      return splitIntoPhases(each).some((phase) => overlap(phase, { startsAt: during.from, endsAt: during.to }))
    // Only the day is left to go by.
    const mayBeIt = hasReview(impact) ? impact.slo && !impact.isApart : (during || kind === 'guess') && isLoggedSince
    return mayBeIt && isSameDay(each.startsAt, startsAt, clock)
  })
}

/** One with no end only reaches as far as its last sign, once that's a day old. */
export function isInPeriod({ startsAt, incident, seenAt, doubt }: PendingImpact, period: Period): boolean {
  const isLive = incident?.endsAt === null && (!doubt || seenAt === undefined)
  const end = isLive ? Infinity : incident?.clocked === 0 ? startsAt : (incident?.endsAt ?? seenAt ?? startsAt)
  return startsAt < exclusiveEnd(period) && (startsAt >= period.from || end > period.from)
}

/** Such as "shop, 50 minutes, 10 Dec 09:02". */
export function outageText({ name, incident, startsAt, doubt }: UnloggedOutage, clock: Clock): string {
  const hasSize = incident && !(incident.endsAt === null && doubt && clock.now.epochMilliseconds - startsAt >= DAY_MS)
  return `${name && `${name}, `}${hasSize ? incidentText(incident, clock) : dayText(startsAt, clock)}`
}

/** What a language model has had counted on one SLO. */
export interface Count {
  readonly slo: SloRow | undefined
  /** The model has named that SLO, so it isn't just the only one in sight. */
  readonly isNamed?: boolean
  /** It's no relapse of an earlier count. */
  readonly isApart?: boolean
  readonly incidents: readonly Incident[]
  /** The start of a further phase whose end nobody knows. */
  readonly openStart?: Ms | undefined
  /** It takes the place of all that this thread has counted, and not only of the phases that it overlaps. */
  readonly replacesAll?: boolean
}
