// What a watch adds to a reading's findings before they're saved: where each was talked about, when its card is due, and who may see it.

import { type Findings, lastSourceAt, type TalkLine, type TalkOutage } from '../../../assistant/talk/reading/items.ts'
import type { Heard } from '../../../assistant/watching/team.ts'
import type { CursorRow, Ms, OutageRow } from '../../../store/schema.ts'
import type { Writes } from '../../store/reviews.ts'
import { listingColumns, parseListing } from '../slo/pending/listing.ts'
import { homeOf, type Plan } from '../talk-reader/plan.ts'
import { startsOf } from '../talk-reader/save-findings.ts'
import type { Team } from './channels.ts'
import { isIn } from './fetch-unread.ts'
import { unshared, withAudience } from './line-audience.ts'
import { withSourceWords } from './line-words.ts'
import { QUIET_MS } from './post-finding.ts'

/** What a cursor keeps of the outage that its thread last told of. */
export interface About {
  readonly review: string
  readonly slo: string
  readonly at: Ms
}

const wordsIn = (text: string): string[] => text.toLowerCase().match(/[\p{L}\d]{4,}/gu) ?? []
const placesOf = ({ sources }: Pick<TalkOutage, 'sources'>): Heard['in'][] =>
  sources.filter(({ isContext }) => !isContext).map((each) => (each as Heard).in)

/** A row of the list, with where its outage was talked about, and the time for its card in place of a reminder's. */
function asWatched(
  row: OutageRow,
  findings: Findings,
  { homes, record, unlisted }: Plan,
  { place, channels }: Team,
): OutageRow {
  const listing = parseListing(row)
  const own = findings.outages.filter(({ id }) => homes.get(id)?.review.key.review === (row.ofReview ?? row.review))
  const places = own.flatMap(placesOf)
  const { thread: room = '' } = places.find(({ source, thread }) => source === place && thread) ?? {}
  const origin = listing.origin?.room ? listing.origin : { room, thread: room && channels.conversationOf(place, room) }
  const watched = [...new Set([...(listing.watched ?? []), ...places.map(({ source }) => source)])]
  const remindAt = listing.kind === 'held-cost' ? undefined : Math.max(0, ...own.map(lastSourceAt)) + QUIET_MS
  const postedBefore = (of: string | undefined): string | undefined =>
    record.list.find((each) => each.kind === 'update' && each.of === of && unlisted.includes(each.key))?.posted
  const withPost = listing.kind === 'update' ? { ...listing, posted: postedBefore(listing.of) } : listing
  const { subject } = listingColumns({ ...withPost, origin, watched })
  return { ...row, thread: row.thread || origin.thread, remindAt, subject }
}

/** @param said all the messages that the model has seen */
export function asWatchedWrites(
  writes: Writes,
  findings: Findings,
  plan: Plan,
  said: readonly Heard[],
  team: Team,
): Writes {
  const { listed = [], added = [], lines = [] } = writes
  return {
    ...writes,
    listed: listed.map((row) => asWatched(row, findings, plan, team)),
    shared: unshared(lines, said, plan),
    lines: lines.map((line) => withSourceWords(line, said)),
    added: added.map((line) => withAudience(withSourceWords(line, said), said, team)),
  }
}

/** An owner gets a reminder. So if an action rests on an app's or a pasted message, most of its words have to be a member's own. */
export function withCheckedOwner(line: TalkLine, known: readonly TalkLine[]): TalkLine {
  const { id, action, sources, text } = line
  const words = wordsIn(text)
  const own = wordsIn(sources.map(({ ownWords }) => ownWords).join(' '))
  const isOwn = sources.every((each) => each.ownWords?.includes(each.text))
  if (!action || isOwn || words.filter((word) => own.includes(word)).length > words.length / 2) return line
  const { owner = null, due = null } = known.find((each) => each.id === id)?.action ?? {}
  return { ...line, action: { ...action, owner, due } }
}

/** In a cursor's `about`: the model has found its thread to be about no outage. */
export const ABOUT_NONE = '{}'

/**
 * The JSON of the last outage that a thread has told of, in these findings or before.
 * @param isAlone no other thread was read with it, so the model's `about` is meant for it
 */
export function aboutIn(cursor: CursorRow, findings: Findings, plan: Plan, isAlone: boolean): string | null {
  const isFromThread = ({ sources }: TalkOutage | TalkLine): boolean =>
    sources.some((each) => isIn(each as Heard, cursor))
  const byOutage = findings.outages.findLast((outage) => plan.homes.has(outage.id) && isFromThread(outage))?.id
  const byModel = isAlone && findings.about
  // A line may be a passing remark on another outage, so it doesn't change what a thread is about.
  const byLine = !cursor.about && findings.lines.findLast(isFromThread)?.outage
  const id = byOutage || byModel || byLine || undefined
  const told = [...findings.outages, ...plan.record.outages].find((each) => each.id === id)
  const home = homeOf(id, plan)
  if (!told || !home) return cursor.about ?? (isAlone ? ABOUT_NONE : null)
  const [at = 0] = startsOf({ outages: [told], lines: [] })
  return JSON.stringify({ review: home.review.key.review, slo: told.slo, at } satisfies About)
}
