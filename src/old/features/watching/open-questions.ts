// Finds the threads below Nines' card or question on an outage. A reply there is read at once, and as the answer.

import type { Heard } from '../../../assistant/watching/team.ts'
import type { CursorRow, Ms, ReviewCard } from '../../../store/schema.ts'
import type { CursorKey } from '../../../store/watches.ts'
import type { Store } from '../../store/store.ts'
import { readChannelList } from '../slo/pending/channel-list.ts'
import { hasReview, sizedIncident, type UnloggedOutage } from '../slo/pending/impact.ts'
import { rangesOf } from '../slo/size.ts'
import type { RecordOutage, TalkRecord } from '../talk-reader/record.ts'
import type { Team } from './channels.ts'
import { type Fetched, isIn } from './fetch-unread.ts'

const MOST_CARDS = 50

/** A thread below a message has that message's id, which is a part of its reference. */
const isBelow = ({ room, ref }: ReviewCard, thread: string): boolean =>
  room ? room === thread : `/${ref}/`.includes(`/${thread}/`)

const isVague = (outage: UnloggedOutage): boolean =>
  !outage.slo || (outage.ranges ?? rangesOf(outage.incident)) !== undefined

/** The outage whose card is in this thread, or that a verdict there has asked about. People who are still fixing one talk to each other. */
export async function findAskedOutage(
  { workspace, place, source, thread }: CursorKey,
  store: Store,
  now: Ms,
): Promise<UnloggedOutage | undefined> {
  if (thread === '') return undefined
  const own = (await readChannelList(store, { workspace, place }, now)).filter(
    (each) => hasReview(each) && !each.isElsewhere,
  )
  const outages = own.toSorted((a, b) => Number(isVague(b)) - Number(isVague(a)))
  const byVerdict = outages.find(({ askedIn }) => askedIn?.includes(`${source}/${thread}`))
  if (byVerdict || outages.length === 0 || source !== place) return byVerdict
  const cards = (await store.reviewCards.recent(workspace, place, MOST_CARDS)).filter((card) => isBelow(card, thread))
  const standsAbove = (outage: UnloggedOutage, { names, room }: ReviewCard): boolean =>
    names.includes(`\n${outage.review}\n`) && (room === '' || sizedIncident(outage, now)?.size.ending !== 'running')
  return outages.find((outage) => cards.some((card) => standsAbove(outage, card)))
}

/** What Nines last asked about an outage, in words for the model that the outage's name follows. */
export function questionOn(outage: UnloggedOutage): string {
  if (outage.toExclude) return 'question whether to exclude'
  return isVague(outage) && !outage.isDismissed ? 'question on the times and share of' : 'card of'
}

/** A thread below a card or a question, with its outage as the list and the record have it. */
export interface AskedThread {
  readonly cursor: CursorRow
  readonly outage: UnloggedOutage
  readonly known: RecordOutage
}

export async function findAskedThreads(
  threads: readonly Fetched[],
  record: TalkRecord,
  team: Team,
): Promise<AskedThread[]> {
  const asked: AskedThread[] = []
  for (const { cursor } of threads) {
    const outage = await findAskedOutage(cursor, team.store, team.now)
    const ofReview = record.outages.filter(({ told }) => outage && told?.review.key.review === outage.review)
    const known = ofReview.find(({ slo }) => slo === outage?.name) ?? ofReview[0]
    if (outage && known) asked.push({ cursor, outage, known })
  }
  return asked
}

/** Marks the messages of those threads with the id of their outage. */
export const withAnswersMarked = (messages: readonly Heard[], asked: readonly AskedThread[]): Heard[] =>
  messages.map((each) => {
    const thread = asked.find(({ cursor }) => isIn(each, cursor))
    return thread ? { ...each, answers: thread.known.id, question: questionOn(thread.outage) } : each
  })
