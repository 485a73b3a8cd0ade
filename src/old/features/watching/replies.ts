// Works out what members have replied below a card or a question, and what that may change of a reading's findings.

import type { Findings, ReadReply, Said, TalkOutage, TalkPhase } from '../../../assistant/talk/reading/items.ts'
import { lengthOf } from '../../../assistant/talk/reading/told-phase.ts'
import type { Heard } from '../../../assistant/watching/team.ts'
import { compact } from '../../../core/reply.ts'
import { personOf } from '../../../format/mentions.ts'
import { outageNumberIn } from '../../../values/pointer.ts'
import type { Snapshot } from '../../declarations/domain/review.ts'
import type { Actor } from '../../store/decisions.ts'
import { weightedMs } from '../review/facts/doubts.ts'
import { markGivenBack } from '../slo/decisions/given-back.ts'
import { hasRange, rangesOf } from '../slo/size.ts'
import type { Draft, Plan } from '../talk-reader/plan.ts'
import type { RecordOutage } from '../talk-reader/record.ts'
import type { Team } from './channels.ts'
import { isIn } from './fetch-unread.ts'
import type { AskedThread } from './open-questions.ts'

/** What a member has said in one such thread. */
export interface MemberReply extends AskedThread {
  readonly person: string
  readonly message: Said
  readonly says: ReadReply['says'] | undefined
  /** The outage with the figures that the reply gives it. */
  readonly finding: TalkOutage | undefined
  /** The words that would be the reason of an exclusion. After a yes, they're those of the message that asked for it. */
  readonly words: string
  /** It gives another length than another member has, so `finding` spans both. */
  readonly isDisputed: boolean
}

export const EXCLUDING: readonly (string | undefined)[] = ['planned', 'nothing-failed', 'exclude']

/** A model may only show it in the outage's state. */
function saidByState(finding: TalkOutage | undefined, known: RecordOutage): ReadReply['says'] | undefined {
  if (finding?.isWithdrawn) return 'nothing-failed'
  return finding?.isPlanned && !known.isPlanned ? 'planned' : undefined
}

/** The outage from the shorter of two lengths to the longer. Undefined unless each is one exact length, and they differ. */
function spanningBoth(finding: TalkOutage, known: RecordOutage): TalkOutage | undefined {
  const both = [...known.phases, ...finding.phases]
  const [shorter, longer] = both.toSorted((a, b) => lengthOf(a) - lengthOf(b))
  if (!shorter || !longer || known.phases.length !== 1 || finding.phases.length !== 1) return undefined
  const isExact = ({ earliest, lastSign, shortest }: TalkPhase): boolean => !(earliest ?? lastSign ?? shortest)
  const least = lengthOf(shorter)
  if (!known.phases.every(isExact) || !isExact(longer) || !(least < lengthOf(longer))) return undefined
  const range =
    longer.from === undefined
      ? { shortest: least }
      : { lastSign: longer.from + 1000 * least, isDisputed: true as const }
  return { ...finding, phases: [{ ...longer, ...range }] }
}

/** What counts if a reply contradicts another member's figures. Saying it twice doesn't settle that. */
async function disputedFigures(
  finding: TalkOutage,
  { outage, known }: AskedThread,
  person: string,
  team: Team,
): Promise<TalkOutage | undefined> {
  const [last] = outage.label
    ? await team.store.decisions.latest(team, { outage: outageNumberIn(outage.label) }, 1)
    : []
  if (last?.act !== 'edit') return undefined
  if (last.person !== person) return spanningBoth(finding, known)
  const total = ({ phases }: Pick<TalkOutage, 'phases'>): number =>
    phases.reduce((sum, each) => sum + lengthOf(each), 0)
  const insists = outage.answered === 'disputed' && known.phases.some(hasRange) && total(finding) < total(known)
  return insists ? { ...finding, phases: known.phases } : undefined
}

async function replyIn(
  thread: AskedThread,
  findings: Findings,
  talk: Talk,
  team: Team,
): Promise<MemberReply | undefined> {
  const { cursor, known, outage } = thread
  const isOwnWord = (each: Said): boolean =>
    isIn(each as Heard, cursor) && !each.isToNines && each.ownWords !== undefined && each.at > cursor.readUntil
  const read = findings.replies?.findLast((each) => isOwnWord(each.message))
  const finding = findings.outages.find(({ id, sources }) => id === known.id && sources.some(isOwnWord))
  const message = read?.message ?? finding?.sources.findLast(isOwnWord) ?? talk.fresh.findLast(isOwnWord)
  const person = message && personOf(message.author)
  if (!message || !person) return undefined
  const says = read?.says ?? (message.ownWords?.trim() ? saidByState(finding, known) : undefined)
  const asking = says === 'yes' ? talk.earlier.find(({ at }) => at === outage.toExclude?.at) : message
  const range = finding && (await disputedFigures(finding, thread, person, team))
  return {
    ...thread,
    person,
    message,
    says,
    finding: range ?? finding,
    // Words from another channel stay there.
    words: (cursor.source === cursor.place && asking?.ownWords) || '',
    isDisputed: range !== undefined,
  }
}

interface Talk {
  readonly earlier: readonly Heard[]
  readonly fresh: readonly Heard[]
}

export async function collectReplies(
  findings: Findings,
  asked: readonly AskedThread[],
  talk: Talk,
  team: Team,
): Promise<MemberReply[]> {
  return compact(await Promise.all(asked.map((thread) => replyIn(thread, findings, talk, team))))
}

/** Whether an outage counts is a member's decision, so a reply that is about that leaves its figures alone. */
export function withRepliesApplied(findings: Findings, replies: readonly MemberReply[]): Findings {
  const outages = findings.outages.flatMap((each) => {
    const reply = replies.find(({ known, finding }) => finding && known.id === each.id)
    if (!reply?.finding) return each
    return reply.says && saidByState(each, reply.known) ? [] : reply.finding
  })
  return { ...findings, outages }
}

export const actorOf = ({ person }: Pick<MemberReply, 'person'>, { place, now }: Team): Actor => ({
  person,
  place,
  at: now,
  judge: markGivenBack,
})

/** The member whose words have lowered an outage that had exact figures. That may lift a hold, wherever they wrote it. */
function whoLowered({ entry, review, finding }: Draft): string | undefined {
  const costOf = ({ incidents, clock }: Snapshot): number =>
    incidents.reduce((sum, each) => sum + weightedMs(each, clock), 0)
  const wasExact = entry.review.incidents.every((each) => each.endsAt !== null && !rangesOf(each))
  const isLowered = wasExact && review.incidents.length > 0 && costOf(review) < costOf(entry.review)
  const message = finding?.sources.findLast(({ ownWords }) => ownWords !== undefined)
  return isLowered && message ? personOf(message.author) : undefined
}

/** Whom the audit log names for each review that a reading changes. */
export function actorsOf(replies: readonly MemberReply[], { drafts }: Plan, team: Team): Map<string, Actor> {
  const actors = new Map<string, Actor>()
  for (const [review, draft] of drafts) {
    const person = whoLowered(draft)
    if (person) actors.set(review, actorOf({ person }, team))
  }
  for (const reply of replies) if (reply.finding) actors.set(reply.outage.review, actorOf(reply, team))
  return actors
}
