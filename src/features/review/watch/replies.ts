// Works out what members have replied below a card or a question, and what that may change of a reading's findings.

import { compact } from '../../../declarations/reply.ts'
import { personOf } from '../../../format/mentions.ts'
import type { Actor } from '../../../store/decisions.ts'
import { outageNumberIn } from '../../../values/pointer.ts'
import type { UnloggedOutage } from '../../slo/pending/impact.ts'
import { type Findings, lengthOf, type ReadReply, type Said, type TalkOutage } from '../talk/findings.ts'
import type { RecordOutage } from '../talk/record.ts'
import type { Team } from './channels.ts'
import { type Heard, isIn } from './fetch-unread.ts'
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
  /** It gives a shorter length than another member has, so `finding` spans both. */
  readonly isDisputed: boolean
}

export const EXCLUDING: readonly (string | undefined)[] = ['planned', 'nothing-failed', 'exclude']

/** A model may only show it in the outage's state. */
function saidByState(finding: TalkOutage | undefined, known: RecordOutage): ReadReply['says'] | undefined {
  if (finding?.isWithdrawn) return 'nothing-failed'
  return finding?.isPlanned && !known.isPlanned ? 'planned' : undefined
}

/** The outage from its new length to its old one. Undefined unless each is one exact length, and the new one is shorter. */
function spanningBoth(finding: TalkOutage, known: RecordOutage): TalkOutage | undefined {
  const [old, ...oldRest] = known.phases
  const [next, ...nextRest] = finding.phases
  if (!old || !next || oldRest.length + nextRest.length > 0 || (old.earliest ?? old.lastSign ?? old.shortest))
    return undefined
  const shorter = lengthOf(next)
  if (!(shorter < lengthOf(old))) return undefined
  const range = old.from === undefined ? { shortest: shorter } : { lastSign: old.from + 1000 * shorter }
  return { ...finding, phases: [{ ...old, ...range }] }
}

async function wasSetByAnother({ label }: UnloggedOutage, person: string, team: Team): Promise<boolean> {
  const [last] = label ? await team.store.decisions.latest(team, { outage: outageNumberIn(label) }, 1) : []
  return last?.act === 'edit' && last.person !== person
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
  const range = finding && (await wasSetByAnother(outage, person, team)) ? spanningBoth(finding, known) : undefined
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

export const actorOf = ({ person }: MemberReply, { place, now }: Team): Actor => ({ person, place, at: now })

export const actorsOf = (replies: readonly MemberReply[], team: Team): Map<string, Actor> =>
  new Map(replies.filter(({ finding }) => finding).map((each) => [each.outage.review, actorOf(each, team)]))
