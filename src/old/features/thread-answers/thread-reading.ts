// Has the language model read the asker's thread. It stores what may be stored, and finds the review that the thread is about.

import { hash } from 'node:crypto'
import { type Findings, lastSourceAt, type Said, type TalkLine } from '../../../assistant/talk/reading/items.ts'
import { toSaid } from '../../../assistant/talk/reading/read.ts'
import type { Wanted } from '../../../assistant/talk/reading/request.ts'
import { printJson, sloCall } from '../../../core/call.ts'
import { caveat, type Part, ranked } from '../../../core/parts.ts'
import { isAtTopLevel, type ThreadMessage } from '../../../core/platform/history.ts'
import { compact, type Maybe } from '../../../core/reply.ts'
import { withStore } from '../../../core/with-store.ts'
import { mention } from '../../../format/mentions.ts'
import { cachePerObject } from '../../../runtime/recent.ts'
import { placeKey } from '../../../slos/choose.ts'
import type { Context } from '../../declarations/context.ts'
import { keptMessages } from '../../declarations/kept-messages.ts'
import type { Model } from '../../declarations/model.ts'
import { forAllReaders, lastChange, loadTalk } from '../../declarations/team-thread.ts'
import type { Thread } from '../../declarations/thread.ts'
import { copiedLines } from '../review/editing/bring-back.ts'
import { mayList, threadRow } from '../review/outages/rows.ts'
import { addLine, type Edit } from '../review/record/edits.ts'
import { affectedService, type Review } from '../review/record/review.ts'
import { findRoom } from '../review/record/room.ts'
import type { SavePlan } from '../review/record/save.ts'
import { askWhetherSame, askWhichBurn, decliningChoices } from '../review/views/card-reading.ts'
import { incidentText } from '../slo/incident.ts'
import { findRow } from '../slo/pending/channel-list.ts'
import type { UnloggedOutage } from '../slo/pending/impact.ts'
import { loadRecord } from '../talk-reader/load-record.ts'
import { matchBurnsOnce, withBurnsMatched } from '../talk-reader/match-burns.ts'
import { type Draft, draftOf, edit, homeOf, type Plan, withUpdates } from '../talk-reader/plan.ts'
import { planLines } from '../talk-reader/plan-lines.ts'
import { planOutages } from '../talk-reader/plan-outages.ts'
import { readTalk } from '../talk-reader/read-in-context.ts'
import { saveFindings, startsOf } from '../talk-reader/save-findings.ts'
import { findWatchedOutage, isWatchedForOthers } from '../watching/asked.ts'

export interface ThreadReading {
  /** The review that the thread is about, as it's stored. */
  readonly record: Review
  /** The same with what waits for a press. It's the same object if nothing does. */
  readonly review: Review
  readonly hasOutage: boolean
  /** The channel's list has all of its figures, so every budget counts them. */
  readonly isListed: boolean
  /** What the thread has to remember, and the context that has it. */
  readonly known: Thread
  readonly context: Context
  /** Says which earlier outage the thread was taken to be about. */
  readonly parts: readonly Maybe<Part>[]
  /** After a press: what was added to the review, and the lines that wait for a Yes. */
  readonly saved?: SavePlan | undefined
  readonly waiting: readonly TalkLine[]
  /** What it has changed of other reviews, such as an action that is finished. */
  readonly elsewhere: readonly SavePlan[]
}

const MOST_TO_NINES = 10

const digestOf = (talk: readonly ThreadMessage[]): string =>
  hash('sha256', JSON.stringify(talk.map(({ at, text, forwarded }) => [at, text, forwarded])), 'base64url').slice(0, 12)

/** One message may make several calls, and each would have the thread read again. */
const findingsOf = cachePerObject((_: Model) => new Map<string, Promise<Findings | undefined>>())

async function askModel(talk: readonly ThreadMessage[], wanted: Wanted, model: Model, context: Context) {
  const { asker, exchange } = context
  const record = await loadRecord(await forAllReaders(context), compact([talk[0]?.at]))
  const toNines = (person: string, text: string, at: number): Said => ({
    author: mention(person),
    text,
    at,
    isToNines: true,
  })
  const kept = (await keptMessages(context)).filter(({ isTrusted, text }) => isTrusted && text).slice(-MOST_TO_NINES)
  const earlier = kept.map(({ person, text, at }) => toNines(person, text, at))
  const question = exchange?.message && toNines(asker.person, exchange.message, asker.now.epochMilliseconds)
  const fresh = compact([...(await toSaid(talk, context)), question])
  const remark =
    context.thread.subject?.isApart && !record.about ? 'People say that this thread is about none of these.' : undefined
  return readTalk({ ...record, remark }, earlier, fresh, { model, wanted, clock: record.clock, context })
}

/** A thread that has an outage only goes on to another one of its own. One without may be about any of the channel's. */
function chooseReview(plan: Plan, { about, outages }: Findings): Draft {
  const { record, scope } = plan
  const own = draftOf(plan, record.entries[0].review)
  const found = about ?? record.about ?? outages.findLast(({ isWithdrawn }) => !isWithdrawn)?.id
  const home = homeOf(found, plan) ?? own
  const key = home.review.key.review
  const isNew = !record.entries.some(({ review }) => review.key.review === key)
  const beganHere = isNew || record.list.some((row) => row.key === key && row.thread === scope.thread)
  const isFree =
    !own.review.subject.isApart && !record.outages.some(({ told }) => told?.review === record.entries[0].review)
  return beganHere || isFree ? home : own
}

/** Stores the findings as far as the asker may, and points the thread at its review. */
async function store(found: Findings, isPressed: boolean, isWhole: boolean, context: Context) {
  const { asker, thread } = context
  const mayStore = (await mayList(context)) && !(await isWatchedForOthers(context))
  const outages = found.outages.map(({ title, detected, severity, lead, ...figures }) => ({
    ...figures,
    ...(isPressed && { title, detected, severity, lead }),
  }))
  // People have kept or declined the lines of earlier messages.
  const isUndecided = (line: TalkLine): boolean => lastSourceAt(line) > (thread.caughtUp ?? 0)
  const findings = { ...found, outages, lines: isPressed ? found.lines.filter(isUndecided) : [] }
  const later = await findRow(threadRow('later', context), context)
  return saveFindings(findings, context, (record) => {
    const plan = planOutages(record, findings, { thread: asker.conversation?.id ?? '', isReadOnly: !mayStore })
    const [own, home] = [draftOf(plan, record.entries[0].review), chooseReview(plan, findings)]
    const waiting = planLines(plan, findings, home, isPressed)
    // The built-in reader's guesses and doubts have had their answer.
    const guesses = record.list.filter(
      (row) => row.kind === 'guess' && row.thread === plan.scope.thread && !row.isDismissed,
    )
    if (mayStore && isWhole) plan.unlisted.push(...compact([...guesses.map(({ key }) => key), later?.review]))

    const isEarlier =
      home !== own &&
      record.entries.some(({ review }) => review === home.entry.review || review.key === home.review.key)
    const isLinked = mayStore && (home !== own || home.finding !== undefined)
    const isFirstLink = isLinked && isEarlier && !record.about
    if (isFirstLink && edit(home, copiedLines(own.review)))
      edit(
        own,
        own.review.lines.map(({ id }) => ({ op: 'drop-line', id })),
      )
    const subject = {
      ...home.review.subject,
      round: thread.subject?.round,
      ...(isFirstLink && { isContinued: true as const }),
    }
    const writes = isLinked ? { thread: context.subjectWrite(subject) } : {}
    return { plan, writes, result: { home, own, waiting, isFirstLink, subject: isLinked ? subject : undefined } }
  })
}

/** Whether a watch has found this review in the asker's own thread or incident channel. */
async function beganHere({ key }: Review, context: Context): Promise<boolean> {
  const { asker } = context
  return (await isWatchedForOthers(context)) || (await findRow(key.review, context))?.thread === asker.conversation?.id
}

function linkParts(review: Review, own: Review, context: Context): Maybe<Part>[] {
  const [incident] = review.incidents
  const what = compact([affectedService(review, incident).name, incident && incidentText(incident, review.clock)])
  const apart = sloCall('separate', { review: own.key.review, subject: printJson({ incidents: [] }) })
  return [
    caveat(
      `I take this thread to be about an earlier outage${what[0] ? ` (${what.join(', ')})` : ''}. What you add here joins its review.`,
    ),
    ranked('answer', context.answerButton('Different incident', apart)),
  ]
}

/** Without a watch, no card would ask this. */
function samenessParts(review: Review, context: Context): Maybe<Part>[] {
  const same = askWhetherSame(review)
  if (!same) return []
  const choices = same.choices.map(({ label, call }) => context.answerButton(label, call))
  return [caveat(`${same.question} I count both until somebody tells me.`), ranked('answer', ...choices)]
}

/** The same for the burn that its outage was. */
function burnParts({ record }: ThreadReading, context: Context): Maybe<Part>[] {
  const asked = askWhichBurn(record)
  const offered = (asked?.choices ?? decliningChoices(record)).map(({ label, call }) =>
    context.answerButton(label, call),
  )
  return offered[0] ? [asked && caveat(asked.question), ranked(asked ? 'answer' : 'last', ...offered)] : []
}

/**
 * Undefined if the model fails. It's only asked if the talk has changed since it last read that, or if lines are wanted.
 * @param isPressed somebody has pressed for the thread's lines, so they're stored. Otherwise only figures are.
 */
export async function readThread(
  model: Model,
  wanted: Wanted,
  asked: Context,
  isPressed = false,
): Promise<ThreadReading | undefined> {
  const talk = await loadTalk(asked)
  const { missing } = (await asked.asker.recent?.()) ?? {}
  const [digest, { read }] = [digestOf(talk), asked.thread]
  if (wanted === 'figures' && read?.digest === digest)
    return takeUp({ about: read.about, outages: [], lines: [] }, {}, asked)
  const cached = findingsOf(model)
  // From here, the model wouldn't see the lines that another channel's watch has found, and would give them again.
  const watched = isPressed && !(await isWatchedForOthers(asked)) ? undefined : await findWatchedOutage(asked)
  if (watched) cached.set(wanted + digest, Promise.resolve(watched))
  cached.set(wanted + digest, cached.get(wanted + digest) ?? askModel(talk, wanted, model, asked))
  const found = await cached.get(wanted + digest)
  if (!found) return undefined

  const { result, reviews } = await store(found, isPressed, !missing, asked)
  const { home, own, waiting, isFirstLink, subject } = result
  const looksBack = isFirstLink && !isAtTopLevel(asked.asker) && !(watched && (await beganHere(home.review, asked)))
  const room = looksBack && (await findRoom(home.review, asked))
  const link: Thread = {
    ...(subject && { subject }),
    ...(room && { looksBackOn: { review: home.review.key.review, room } }),
  }
  const thread = { ...asked.thread, ...link }
  const context = { ...asked, asker: (room && asked.asker.lookingBackOn?.(thread)) || asked.asker, thread }
  const parts = looksBack ? linkParts(home.review, own.review, asked) : []
  // The outage's own thread may have gone on since anybody asked there.
  if ((await loadTalk(context)).length > talk.length) {
    const whole = await readThread(model, wanted, context, isPressed)
    return whole && { ...whole, known: { ...link, ...whole.known }, parts }
  }
  const saved = reviews.get(home.review.key.review)
  const elsewhere = [...reviews.values()].filter((each) => each !== saved)
  const reading = await takeUp(isPressed ? { ...found, lines: [] } : found, link, context)
  return {
    ...reading,
    parts: [...parts, ...samenessParts(home.review, context), ...burnParts(reading, context)],
    saved,
    waiting,
    elsewhere,
  }
}

/** Gives a copy the lines that another channel's watch has taken from this one, as far as they may be read here. */
async function sharedLineEdits({ review }: UnloggedOutage, context: Context): Promise<Edit[]> {
  const lines = await withStore(context, ({ outages }) => outages.lines(placeKey(context.asker), [review]))
  return lines.map(({ kind, text, happenedAt, owner, due, ticket, done, author, isWorded }) =>
    addLine({ kind, text, happenedAt, owner, due, ticket, done, author, isWorded }),
  )
}

/** Loads the thread's review, and adds to a copy of it whatever of the findings couldn't be stored. */
async function takeUp(found: Findings, link: Thread, context: Context): Promise<ThreadReading> {
  await matchBurnsOnce(context)
  const record = await loadRecord(context, startsOf(found))
  const talk = await loadTalk(context)
  const [own] = record.entries
  const plan = planOutages(record, found, { thread: context.asker.conversation?.id ?? '', isCopy: true })
  const copy = chooseReview(plan, found)
  const lines = found.lines.filter((line) => lastSourceAt(line) > (context.thread.caughtUp ?? 0))
  planLines(plan, { ...found, lines }, copy, false)
  const other = record.outages.find(
    ({ id }) => plan.homes.get(id) === copy || (id === found.about && homeOf(id, plan) === copy),
  )
  if (other?.row?.isFoundHere) edit(copy, await sharedLineEdits(other.row, context))
  const review = withUpdates(copy.edits[0] ? await withBurnsMatched(copy.review, context) : copy.entry.review, plan)
  const hasOutage = Boolean(copy.finding ?? other ?? record.about)
  const isListed =
    !plan.corrections[0] &&
    [...plan.drafts.values()].every(({ finding }) => !finding || (other?.row && finding.id === other.id))
  const about = copy.entry === own && record.about ? undefined : other?.id
  const known: Thread = {
    ...link,
    ...(link.subject && { subject: own.review.subject }),
    // What isn't stored has to be read again for the next question.
    read: { until: lastChange(talk), ...(isListed && { digest: digestOf(talk), about }) },
    ...(hasOutage && { wasHeard: true, keep: sloCall('offer-lines') }),
  }
  return {
    ...{ record: copy.entry.review, review, hasOutage, isListed, known, parts: [], waiting: [], elsewhere: [] },
    context: { ...context, thread: { ...context.thread, ...known } },
  }
}
