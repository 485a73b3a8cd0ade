// Saves what the small reader has found in a message, and words the confirmation with whatever has to be asked.

import { isDeepStrictEqual } from 'node:util'
import { withArguments } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { partsOfReply } from '../../../core/replies/layout.ts'
import {
  asChoices,
  caveat,
  compact,
  type Part,
  premise,
  type Reply,
  ranked,
  text,
  withParts,
} from '../../../core/reply.ts'
import type { Change, Incident } from '../../../store/record.ts'
import { untilSaved } from '../../record/change.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { figuresOnly, withQuietEnded } from '../../record/phases.ts'
import { badNewsFor, openReader, threadReview } from '../../record/reader.ts'
import { shownRefOf } from '../../record/refs.ts'
import { mayBeWorse, troubleQuestion } from '../../slos/asked-trouble.ts'
import { entriesText } from '../interview/answer.ts'
import { NOTHING_SAVED } from '../interview/ask.ts'
import { findSame, knownReply } from '../log/known.ts'
import { askToUpdate } from '../other-figures.ts'
import { findingsConfirmation, goodNewsReply } from './confirmation.ts'
import type { Finding, OtherFigures, Trouble } from './finding.ts'
import { saveFindings } from './save.ts'

const KNOWN = "I have that on the record already, so I've changed nothing."

const answerButtons = ({ readings = [] }: OtherFigures | Trouble, { context }: Turn): Part =>
  ranked('answer', ...readings.map(({ label, call }) => context.button(label, call)))

/** Offers the corrections that the report of a single new outage may have meant. */
function readingButtons(findings: readonly Finding[], change: Change, context: Context): Part {
  const [saved, other] = editsOf('incident', change).flatMap(({ after }) => after ?? [])
  const readings = findings.flatMap((each) => (each.kind === 'outage' ? (each.readings ?? []) : []))
  if (!saved || other) return ranked('first')
  const incident = shownRefOf(saved)
  const row = readings.map(({ label, call }) => context.button(label, withArguments(call, { incident })))
  return ranked('first', ...asChoices(row))
}

/**
 * Keeps a thread on its own review after a report about another's incident. Its next change then asks first, since it may only mean
 * that report.
 */
async function keepingThreadsReview(reply: Reply, { review }: Incident, turn: Turn): Promise<Reply> {
  const threadsReview = (await threadReview(turn))?.review.id
  return threadsReview === review
    ? reply
    : { ...reply, thread: { ...reply.thread, review: threadsReview ?? review, hasUnsavedReport: true } }
}

/** Lists the entries that came with an outage, since its confirmation only counts them. */
function entriesCaveat(change: Change, turn: Turn): Part | undefined {
  const entries = editsOf('line', change).flatMap(({ before, after }) => (!before && after) || [])
  return caveat(editsOf('incident', change).length > 0 && entriesText(entries, turn))
}

async function savedReply(findings: readonly Finding[], change: Change, turn: Turn): Promise<Reply> {
  const goodNews = goodNewsReply(findings, change, turn)
  return withParts(
    await findingsConfirmation(change, turn),
    ...(goodNews ? partsOfReply(goodNews, 'change', 'usual') : []),
    entriesCaveat(change, turn),
    readingButtons(findings, change, turn.context),
  )
}

/**
 * The question for findings that saved nothing: about bad news that's stored already and still waits for its Yes, or about better
 * figures.
 */
async function unsavedQuestion(findings: readonly Finding[], turn: Turn): Promise<Reply | undefined> {
  const report = findings.find((each) => each.kind === 'figures')
  const waiting = report ? await badNewsFor(turn, [report.incident]) : []
  const repeated = waiting.find(({ phases }) => isDeepStrictEqual(phases, report?.figures.phases))
  const reply =
    report && repeated ? askToUpdate(report.incident, repeated, turn) : goodNewsReply(findings, undefined, turn)
  return reply && { ...reply, public: true }
}

async function alreadyKnownReply(findings: readonly Finding[], turn: Turn): Promise<Reply> {
  const report = findings.find((each) => each.kind === 'figures')
  const outage = findings.find((each) => each.kind === 'outage')
  const same = report?.incident ?? (outage && (await findSame(outage.figures, outage.on, turn)))
  const finding = report ?? outage
  if (same && finding) return knownReply(same, finding.figures, await threadReview(turn), turn)
  return {
    blocks: [text(KNOWN)],
    answer: { type: 'refusal', code: 'known', message: KNOWN, example: '/slo incidents' },
  }
}

/** Saves the findings, and words the reply with any question on other figures. Undefined if there's nothing to save or to ask. */
async function saveAndAsk(findings: readonly Finding[], turn: Turn): Promise<Reply | undefined> {
  const change = await untilSaved(turn, (reader) => saveFindings(findings, reader, { isReading: false }))
  const reply = change ? await savedReply(findings, change, turn) : await unsavedQuestion(findings, turn)
  const report = findings.find((each) => each.kind === 'figures')
  if (!reply || !report) return reply
  return keepingThreadsReview(
    withParts(reply, premise(report.why), answerButtons(report, turn)),
    report.incident,
    turn,
  )
}

/** Adds one question such as "Is checkout failing right now?" for all the trouble of a message, and has the thread remember it. */
function withTroubleAsked(reply: Reply, first: Trouble, all: readonly Trouble[], turn: Turn): Reply {
  const askedTrouble = {
    slos: [...new Set(compact(all.map(({ on }) => on.slo)))],
    service: first.on.service,
    figures: { ...figuresOnly(first.figures), phases: withQuietEnded(first.figures, turn.now) },
    severity: first.details?.severity ?? undefined,
    askedAt: turn.now,
  }
  // Outside a review, the next change may only mean this trouble, so it asks first.
  const thread = {
    ...reply.thread,
    askedTrouble,
    ...(!turn.context.thread.review && !reply.thread?.review && { hasUnsavedReport: true as const }),
  }
  return { ...withParts(reply, ...troubleQuestion(askedTrouble, turn)), thread }
}

/**
 * Adds the question whether an incident should get a report's worse figures. Figures that may not be the incident's at all are only a
 * question, although they're bad news.
 */
function withWorseAsked(saved: Reply | undefined, incident: Incident, report: Trouble, turn: Turn): Promise<Reply> {
  const asked = withParts(askToUpdate(incident, report.figures, turn), answerButtons(report, turn))
  const reply = saved ? withParts(saved, ...partsOfReply(asked, 'change', 'usual')) : asked
  const thread = { ...reply.thread, askedTrouble: mayBeWorse(incident, turn.now) }
  return keepingThreadsReview({ ...reply, public: true, thread }, incident, turn)
}

/** Saves the outages, figures and entries that were found in a message, and asks about whatever only may be an outage. */
export async function keepFindings(findings: readonly Finding[], context: Context): Promise<Reply> {
  const turn = await openReader(context)
  const reply = await saveAndAsk(findings, turn)
  const troubles = findings.filter((finding) => finding.kind === 'trouble')
  const [first] = troubles
  if (!first) return reply ?? alreadyKnownReply(findings, turn)
  if (first.incident) return withWorseAsked(reply, first.incident, first, turn)
  return withTroubleAsked(reply ?? { public: true, blocks: [], answer: NOTHING_SAVED }, first, troubles, turn)
}
