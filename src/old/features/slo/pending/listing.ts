// Parses and prints the JSON of a row of a channel's list. Earlier releases wrote these fields too, so none may be renamed.

import { z } from 'zod'
import type { ToldPhase } from '../../../../assistant/talk/reading/told-phase.ts'
import type { Raw } from '../../../../core/call.ts'
import type { OutageRow, Phase } from '../../../../store/schema.ts'
import type { Outage } from '../../../declarations/outage.ts'
import type { Subject } from '../../../declarations/thread.ts'
import type { BurnMatch } from '../../../store/slos.ts'

/** Every budget of a channel reads all its rows, so a damaged field is left out and fails none of them. */
const maybe = <T extends z.ZodType>(field: T) => field.optional().catch(undefined)
const objectOf = <T>() => z.custom<T>((value) => value instanceof Object)

const instant = z.number()
const instants = z.array(instant).readonly()
const span = z.object({ from: instant, to: instant })
const subject = objectOf<Subject>()
const outages = z.array(objectOf<Outage>()).readonly()

const common = z.object({
  subject,
  zone: z.string(),
  /** When it began, if it has no outage that says so. */
  about: maybe(instant),
  /** The last sign of it. A dismissal doesn't cover a later one. */
  seenAt: maybe(instant),

  /** The address of a message in its thread. */
  link: maybe(z.string()),
  /** The thread that first told of it, as the platform's id and as a conversation. */
  origin: maybe(z.object({ room: z.string(), thread: z.string() })),
  /** The id of the SLO that its channel is named after. Only that SLO's channel may learn of this. */
  namesake: maybe(z.string()),
  /** The channels in which a watch has found it. */
  watched: maybe(z.array(z.string()).readonly()),
  /** Only a reading of past talk has written it. */
  isPast: maybe(z.literal(true)),
})

/** Roughly when it was. Any incident in that time accounts for it. */
const during = maybe(span)
/** The starts of the incidents that were logged around its day before it was found. It's none of those. */
const besides = maybe(instants)
/** Its figures. A review has rows of its own for those. */
const reported = maybe(outages)
/** Its share, if it only has a start. */
const percent = maybe(z.number())
/** The `figuresKey` of the incident that it's about. It only holds while an incident has those figures. */
const of = maybe(z.string())
/** Which channels a watch couldn't read, and why. */
const unread = maybe(z.object({ where: z.string(), because: z.string() }))

const part = z.object({
  subject: maybe(subject),
  /** It changes a known outage, or adds a part whose times nobody has given. */
  open: maybe(z.enum(['correction', 'part'])),
  about: maybe(instant),
  during,
  /** The starts of the incidents that its figures would replace. */
  replaces: maybe(instants),
  reported,
})
/** A row for several things, which may be on several SLOs, has what differs between them here. */
const parts = maybe(z.array(part).readonly())

const review = common.extend({
  kind: z.enum(['review', 'sum']),
  during,
  percent,
  /** What its report names in place of an SLO, such as "GitHub", until somebody says whether that counts. */
  stranger: maybe(z.string()),
  /** Its thread has gone on with another incident, which was only assumed to be the same. */
  joined: maybe(
    z.object({
      /** The review of that incident. */
      review: z.string(),
      /** The options of the call that parts the two. */
      apart: objectOf<Raw>(),
      /** What that incident was before this report corrected it. It's the one that a budget would miss. */
      replaced: maybe(outages),
    }),
  ),
  /** People have told of more than its outage has, such as a relapse, but not the times. */
  isPartial: maybe(z.literal(true)),
  /** The phases that "Don't count it" was pressed for. Without them, it holds for all. */
  dismissed: maybe(z.array(objectOf<Phase>()).readonly()),
  /** It was excluded at this time while it was running, so later trouble makes it count again. 0 once that has happened. */
  revivesAfter: maybe(instant),
  /** When its thread last gave it figures that may be another outage's. */
  retoldAt: maybe(instant),
  /** What a reading knows of an outage that lacks a start or an end. */
  ranges: maybe(z.array(objectOf<ToldPhase>()).min(1).readonly()),
  /** What Prometheus showed of such an outage. */
  match: maybe(objectOf<BurnMatch>()),
  /** A model gave it an SLO that couldn't be used, so it keeps holding deploys until it has one. */
  hasLostSlo: maybe(z.literal(true)),
  /** Its card has asked for its size in a way that notifies people. */
  isAsked: maybe(z.literal(true)),
  /** It has had its one turn for "Is the planned work over?". */
  isAskedIfOver: maybe(z.literal(true)),
  askedIn: maybe(z.array(z.string()).readonly()),
  /**
   * A reply below its card has had its answer. With `unknown`, nobody is asked for its size again. With `disputed`, two members have
   * given different lengths.
   */
  answered: maybe(z.enum(['noted', 'unknown', 'disputed'])),
  /** The length that each member has given it since it was vague, by a digest of that member and the review. */
  toldLengths: maybe(z.record(z.string(), z.number())),
  /** Somebody has been asked whether it was really this short. */
  doubtedLength: maybe(z.number()),
  /** A member's reply has asked to exclude it, and that waits for a yes. `at` is the time of that message, whose words aren't kept. */
  toExclude: maybe(z.object({ says: z.string(), at: instant })),
  /** Only from 1.10: for each SLO whose outage has no end, that outage up to its last sign of trouble. */
  lastSigns: maybe(z.record(z.string(), outages)),
  /** Somebody has said that a sum's length really happened, so the worst case counts it. */
  isReported: maybe(z.literal(true)),
  /** A guest has begun it from the thread's sum, which may have been a member's. */
  isFromSum: maybe(z.literal(true)),
  /** It has never had more than actions and lessons, so it holds no deploys. */
  hasOnlyFollowUps: maybe(z.literal(true)),
  /** Its outage was removed, and only its lines are left. */
  isWithdrawn: maybe(z.boolean()),
})

const update = common.extend({
  kind: z.literal('update'),
  of,
  reported,
  /** The incident's number, if it's logged. */
  number: maybe(z.number()),
  /** It lowers the cost by values that no member has typed, so the worst case keeps the old one. */
  holdsOld: maybe(z.literal(true)),
  /** The platform's reference of the message that offers it. */
  posted: maybe(z.string()),
})

/** `OutageKind` says what each kind means. */
const LISTING = z.discriminatedUnion('kind', [
  review,
  update,
  common.extend({ kind: z.enum(['held-cost', 'larger-share']), of, reported }),
  common.extend({ kind: z.literal('counted'), gainedBy: maybe(z.string()), reported, during, percent }),
  common.extend({ kind: z.literal('guess'), during, besides, parts }),
  common.extend({ kind: z.literal('report'), reported, besides }),
  common.extend({ kind: z.literal('talk'), corrects: maybe(span), parts }),
  common.extend({ kind: z.enum(['correction', 'doubt']), parts }),
  common.extend({ kind: z.literal('unread'), besides, unread, posted: maybe(z.string()) }),
])

export type Listing = z.infer<typeof LISTING>
export type ListingOf<Kind extends Listing['kind']> = Listing & { readonly kind: Kind }
export type ReviewListing = z.infer<typeof review>
export type ListingPart = z.infer<typeof part>

/** A listing without the fields that its writer fills in. */
export type ListingWithout<Field extends string, Each = Listing> = Each extends unknown ? Omit<Each, Field> : never

type Columns = Pick<OutageRow, 'kind' | 'subject'>

export const parseListing = ({ kind, subject }: Columns): Listing => LISTING.parse({ ...JSON.parse(subject), kind })

/** Undefined if there's no row, or one of another kind. */
export function parseReviewListing(row: Columns | undefined): ReviewListing | undefined {
  const listing = row && parseListing(row)
  return listing?.kind === 'review' || listing?.kind === 'sum' ? listing : undefined
}

export const listingColumns = ({ kind, ...fields }: Listing): Columns => ({ kind, subject: JSON.stringify(fields) })

/** What a review's row has gathered besides its figures, and keeps when those change. */
export function gatheredIn(old: Partial<ReviewListing>): Partial<ReviewListing> {
  const { watched, isAsked, askedIn, answered, toExclude, dismissed, revivesAfter, retoldAt, hasLostSlo } = old
  const lengths = { toldLengths: old.toldLengths, doubtedLength: old.doubtedLength }
  const asked = { isAsked, askedIn, isAskedIfOver: old.isAskedIfOver }
  return { watched, ...asked, answered, toExclude, dismissed, revivesAfter, retoldAt, hasLostSlo, ...lengths }
}
