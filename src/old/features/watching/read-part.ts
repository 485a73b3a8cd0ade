// Has the model read one part of a team's unread talk, and saves its findings together with the threads' cursors.

import type { Findings, Said } from '../../../assistant/talk/reading/items.ts'
import { checkWatches } from '../../../assistant/watching/check-watch.ts'
import { asGreeting, Overtaken, withCheck } from '../../../assistant/watching/checked-model.ts'
import { deletedKey, loadLeftOut } from '../../../assistant/watching/left-out.ts'
import type { Heard } from '../../../assistant/watching/team.ts'
import { compact } from '../../../core/reply.ts'
import type { Ms } from '../../../store/schema.ts'
import type { CursorMove } from '../../../store/watches.ts'
import type { Model } from '../../declarations/model.ts'
import type { Writes } from '../../store/reviews.ts'
import { loadRecord } from '../talk-reader/load-record.ts'
import type { Plan } from '../talk-reader/plan.ts'
import { planLines } from '../talk-reader/plan-lines.ts'
import { planOutages } from '../talk-reader/plan-outages.ts'
import { readTalk } from '../talk-reader/read-in-context.ts'
import type { TalkRecord } from '../talk-reader/record.ts'
import { type Saved, saveFindings } from '../talk-reader/save-findings.ts'
import { answerMember } from './answer-member.ts'
import type { Team } from './channels.ts'
import { changedAt, type Fetched, isIn } from './fetch-unread.ts'
import { findAskedThreads, withAnswersMarked } from './open-questions.ts'
import { actorsOf, collectReplies, type MemberReply, withRepliesApplied } from './replies.ts'
import { aboutIn, asWatchedWrites, withCheckedOwner } from './watched-writes.ts'

const REMARK =
  "Nobody has asked: you read all that is written in the team's channels. Other teams may write there too, so leave out the outages of services that have no SLO above. A message that reports trouble for a service's users is enough for an outage, even without an end or a share. Trouble with one machine or job is none, unless something shows that users felt it."

/** As much of the unread talk as one request takes. */
export interface Part {
  readonly fresh: readonly Heard[]
  /** The threads that those messages are in. */
  readonly threads: readonly Fetched[]
  /** The team's other threads of the last day. */
  readonly context: readonly Fetched[]
  /** What came before in all of those. */
  readonly earlier: readonly Heard[]
  /** What is left for the next parts. */
  readonly later: readonly Heard[]
}

export interface Reading {
  readonly team: Team
  readonly model: Model
  /** Rejects if another replica has taken over. */
  renewLease(): Promise<void>
  /** How many requests it has made. The fetch has checked the watches for the first. */
  requests: number
}

/** Throws an Overtaken unless each of the part's threads still has its cursor where it was, and all its messages. */
async function checkThreads({ threads, context }: Part, team: Team): Promise<void> {
  const stored = await team.store.watches.unread(team)
  const leftOutNow = await loadLeftOut(team)
  const hasLostOne = ({ cursor, earlier, fresh, leftOut }: Fetched): boolean =>
    [...earlier, ...fresh]
      .map(({ at }) => deletedKey(cursor.source, at, team))
      .some((key) => leftOutNow.has(key) && !leftOut.has(key))
  const isThere = ({ cursor: { source, thread, readUntil } }: Fetched): boolean =>
    stored.some((each) => each.source === source && each.thread === thread && each.readUntil === readUntil)
  if (!threads.every(isThere) || [...threads, ...context].some(hasLostOne)) throw new Overtaken()
}

/** Throws an Overtaken unless all the part's channels may still be watched. */
async function checkAudiences({ threads, context }: Part, team: Team): Promise<void> {
  const watches = new Set([...threads, ...context].map(({ watch }) => watch))
  if ((await checkWatches(watches, team)).length < watches.size) throw new Overtaken()
}

function checkedModel(part: Part, reading: Reading): Model {
  const { model, team } = reading
  return withCheck(model, async () => {
    await reading.renewLease()
    if (reading.requests > 0) await checkAudiences(part, team)
    await checkThreads(part, team)
    reading.requests += 1
  })
}

/** What the model finds in the fresh messages, beside the record of the team's own SLOs. Undefined if it fails. */
export async function readForTeam(
  record: TalkRecord,
  earlier: readonly Said[],
  fresh: readonly Said[],
  model: Model,
  { context, place }: Team,
): Promise<Findings | undefined> {
  const slos = record.sloRows.filter((slo) => slo.place === place).map(({ name }) => name)
  const outages = record.outages.filter(({ slo }) => slo === '' || slos.includes(slo))
  const lines = record.lines.filter(({ outage }) => outages.some(({ id }) => id === outage))
  const reader = { model, wanted: 'worded', clock: record.clock, context } as const
  const found = await readTalk(
    { slos, sloRows: record.sloRows, outages, lines, remark: REMARK },
    earlier,
    fresh,
    reader,
  )
  return found && { ...found, lines: found.lines.map((line) => withCheckedOwner(line, lines)) }
}

async function findIn(messages: readonly Heard[], part: Part, reading: Reading) {
  const { team } = reading
  const record = await loadRecord(team.context, compact([part.earlier[0]?.at, part.fresh[0]?.at]))
  const asked = await findAskedThreads(part.threads, record, team)
  const findings = await readForTeam(
    record,
    part.earlier,
    withAnswersMarked(messages, asked),
    checkedModel(part, reading),
    team,
  )
  return findings && { findings, asked }
}

function moveOf({ cursor, cutAt }: Fetched, part: Part, about: string | null, now: Ms): CursorMove {
  const read = part.fresh.filter((each) => isIn(each, cursor))
  const next = part.later.find((each) => isIn(each, cursor))
  return {
    seen: cursor,
    readUntil: Math.max(cursor.readUntil, ...read.map(changedAt)),
    rest: next ? Math.min(changedAt(next), cutAt ?? Infinity) : cutAt,
    keepsEdits: next !== undefined,
    about,
    at: now,
  }
}

async function savePart(
  findings: Findings,
  replies: readonly MemberReply[],
  part: Part,
  team: Team,
): Promise<Saved<undefined>> {
  const move = (thread: Fetched, plan: Plan): CursorMove =>
    moveOf(thread, part, aboutIn(thread.cursor, findings, plan, part.threads.length === 1), team.now)
  const saved = await saveFindings(findings, team.context, (record) => {
    const plan = planOutages(record, { ...findings, about: undefined }, { thread: '' })
    planLines(plan, findings, undefined, false)
    async function amend(writes: Writes): Promise<Writes> {
      await checkThreads(part, team)
      const cursors = part.threads.map((thread) => move(thread, plan))
      return {
        ...asWatchedWrites(writes, findings, plan, [...part.earlier, ...part.fresh], team),
        cursors,
        actors: actorsOf(replies, plan, team),
      }
    }
    return { plan, amend, result: undefined }
  })
  for (const thread of part.threads) {
    const { readUntil, about } = move(thread, saved.plan)
    thread.cursor = { ...thread.cursor, readUntil, about }
  }
  return saved
}

/** Throws an Overtaken if the part may no longer be read or saved. */
export async function readPart(part: Part, reading: Reading): Promise<'read' | 'failed'> {
  const found = await findIn(part.fresh, part, reading)
  if (!found) return 'failed'
  const replies = await collectReplies(found.findings, found.asked, part, reading.team)
  const findings = withRepliesApplied(found.findings, replies)
  if (findings.outages.length > 0 || findings.lines.length > 0) await checkAudiences(part, reading.team)
  const saved = await savePart(findings, replies, part, reading.team)
  // The cursors have moved on, so no other replica answers these too.
  for (const reply of replies) await answerMember(reply, saved, reading.team)
  return 'read'
}

/** Whether the model takes the same request with a greeting in place of the part's messages. It saves nothing. */
export async function worksWithout(part: Part, reading: Reading): Promise<boolean> {
  return (await findIn(asGreeting(part.fresh), part, reading)) !== undefined
}
