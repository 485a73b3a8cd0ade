// The copy of a review that has what was heard. Answers read it like any review, and nothing of it is stored.

import { isDeepStrictEqual } from 'node:util'
import type { SuggestedLine } from '../../../assistant/talk/reading/message-items.ts'
import type { Call } from '../../../core/call.ts'
import { DAY_MS } from '../../../values/time.ts'
import { findSubcommand } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { loadTalk } from '../../declarations/team-thread.ts'
import type { Thread } from '../../declarations/thread.ts'
import { UNKNOWN_TIME } from '../review/facts/slots.ts'
import { editsForFacts, toldOutageOf } from '../review/facts/told-outage.ts'
import type { Item } from '../review/imports/message-quotes.ts'
import { type ImportPreview, inScope, offerEdits } from '../review/imports/preview.ts'
import { applyEdits, MOST_LINES } from '../review/record/edits.ts'
import { type Facts, placeSpells } from '../review/record/facts.ts'
import { threadReview } from '../review/record/load.ts'
import { loggedIncidents, type Review } from '../review/record/review.ts'
import { threadAboutReview } from '../review/record/thread.ts'
import { loadChannelList } from '../slo/pending/channel-list.ts'
import { haveSameCost } from '../slo/phases.ts'
import type { Findings } from './listen.ts'
import { listen } from './listen.ts'

export type HeardSlot = 'start' | 'end' | 'share'

export interface Copy extends Findings {
  readonly record: Review
  readonly review: Review
  /** The slots that only the thread's talk fills. */
  readonly filled: readonly HeardSlot[]
  /** Whether a press would keep anything. */
  readonly hasNews: boolean
}

const slotValues = (facts: Facts): Record<HeardSlot, unknown> => ({
  start: placeSpells(facts)[0].from,
  end: placeSpells(facts).at(-1)?.to,
  share: facts.share,
})

/** Once people have kept lines, whatever they've left out or dropped stays out. That goes for an end or a share too. */
function withoutDecided({ offer, heard }: Findings, record: Review, { caughtUp = 0 }: Thread): ImportPreview {
  // The thread may have turned to another logged incident than the one that got its lines.
  const since = record.lines.some(({ author }) => author) || loggedIncidents(record)[0] ? caughtUp : 0
  const isNew = (item?: Pick<Item, 'at' | 'editedAt'>): boolean => (item?.editedAt ?? item?.at ?? Infinity) > since
  const isTimed = toldOutageOf(record).facts.start !== undefined
  // The share of a relapse isn't that of the outage before it.
  const { downAgain, shares } = heard
  const isOfRelapse =
    downAgain &&
    (shares[0]?.source?.at ?? 0) >= downAgain.at &&
    downAgain.at > (record.incidents.at(-1)?.endsAt ?? Infinity)
  const decided = {
    ...(!isNew(heard.ends[0]?.source) && { end: undefined }),
    ...((isOfRelapse || !isNew(shares[0]?.source)) && { share: undefined }),
  }
  const facts = (offer.facts ?? []).map((fact) =>
    fact.what === 'heard' && isTimed ? { ...fact, slots: { ...fact.slots, ...decided } } : fact,
  )
  return { ...offer, facts, proposals: offer.proposals.filter(isNew) }
}

/** Leaves room for people's own lines, and keeps a postmortem readable. */
const MOST_HEARD_LINES = 200

/** If a long thread has too many lines, the timeline gives way, from its middle. Catching up then still offers the rest. */
export function withinLimit(offer: ImportPreview, record: Review): ImportPreview {
  const { until, proposals, ...rest } = offer
  const room = Math.max(0, Math.min(MOST_HEARD_LINES, MOST_LINES - MOST_HEARD_LINES - record.lines.length))
  if (proposals.length <= room) return offer
  const ranked = proposals
    .map((proposal, nth) => ({ proposal, fromEdge: Math.min(nth, proposals.length - nth) }))
    .sort((a, b) => Number(isMinor(a.proposal)) - Number(isMinor(b.proposal)) || a.fromEdge - b.fromEdge)
  const kept = new Set(ranked.slice(0, room).map(({ proposal }) => proposal))
  return { ...rest, proposals: proposals.filter((each) => kept.has(each)) }
}

const isMinor = ({ kind, isPinned }: SuggestedLine): boolean => !isPinned && (kind === 'timeline' || kind === 'note')

/** Whether the thread only looks at an old incident, while its talk is on the channel's list as an outage of its own. */
async function isOfLaterOutage(record: Review, context: Context): Promise<boolean> {
  const endsAt = loggedIncidents(record).at(-1)?.endsAt
  if (!endsAt || !context.thread.wasHeard) return false
  return (await loadChannelList(context)).some(
    ({ kind, thread, startsAt }) =>
      kind === 'guess' && thread === context.asker.conversation?.id && startsAt > endsAt + DAY_MS,
  )
}

export async function copyOf(found: Findings, real: Review, context: Context): Promise<Copy> {
  const record = await inScope(real, found.offer, context)
  const undecided = withinLimit(withoutDecided(found, record, context.thread), record)
  const offer = (await isOfLaterOutage(record, context)) ? { ...undecided, facts: [], proposals: [] } : undecided
  const edits = offerEdits(offer, record)
  const kept = applyEdits(record, edits)
  const outage = toldOutageOf(kept)
  const [before, after] = [slotValues(toldOutageOf(record).facts), slotValues(outage.facts)]
  const filled = (['start', 'end', 'share'] as const).filter((slot) => !isDeepStrictEqual(before[slot], after[slot]))
  const { facts } = outage
  // Whatever somebody tells Nines replaces what was only heard, without a question.
  const origins = { ...facts.origins, ...Object.fromEntries(filled.map((slot) => [slot, 'derived'])) }
  const guesses = new Set(offer.proposals.flatMap(({ isGuess, text }) => (isGuess ? text : [])))
  const guessed = kept.lines.flatMap(({ id, text }) => (id < 0 && guesses.has(text) ? id : []))
  const hasGuessedTimes = filled.some((slot) => slot !== 'share')
  const review = { ...applyEdits(kept, editsForFacts(outage, { ...facts, origins })), guessed, hasGuessedTimes }
  return { ...found, offer, record, review, filled, hasNews: edits.length > 0 }
}

/** What the built-in reader makes of the thread. Undefined if there's no talk that Nines may read. */
export async function readWithoutModel(context: Context): Promise<Copy | undefined> {
  const recent = (await loadTalk(context))[0] && (await context.asker.recent?.())
  if (!recent) return undefined
  const record = await threadReview(context)
  return copyOf(await listen(recent, record, context), record, context)
}

/** A recent start would otherwise be stored as an outage that is still running, though the thread may well have its end. */
export function openEnd({ record }: Copy): { readonly end?: string } {
  const { facts } = toldOutageOf(record)
  return (facts.end ?? facts.seconds ?? facts.isRunning) ? {} : { end: UNKNOWN_TIME }
}

/** The context in which the thread's review is this copy. */
export function contextOf(review: Review, record: Review, context: Context): Context {
  const corrected = loggedIncidents(review).flatMap(({ id, detected, reported, service, ...incident }) => {
    const logged = record.incidents.find((each) => each.id === id)
    return logged && !haveSameCost(logged, incident) ? incident : []
  })
  const subject = { ...review.subject, ...(corrected[0] && { corrected }), isHeard: true as const }
  const copy = { ...review, subject }
  const { scenario } = context.thread
  return {
    ...context,
    heardReview: copy,
    thread: { ...context.thread, ...threadAboutReview(copy), scenario },
    subjectWrite: () => undefined,
  }
}

/** The same context without the buttons that change the review or open its form, which would find none of a copy in the record. */
export function withoutChanges(context: Context): Context {
  const isOffered = (call: Call): boolean =>
    !findSubcommand(context.commands, call)?.changes && !['record', 'add', 'publish', 'share-lines'].includes(call.form)
  const filtered =
    (make: Context['button']): Context['button'] =>
    (label, call) =>
      isOffered(call) ? make(label, call) : undefined
  return { ...context, button: filtered(context.button), answerButton: filtered(context.answerButton) }
}

/** What the real thread keeps of an answer from the copy: its topic, and a target that the asker has named. */
export function withoutHeard(
  changes: Thread,
  { review, record }: Pick<Copy, 'review' | 'record'>,
  { subject: real }: Thread,
): Thread {
  const { subject, question, scenario, about, calculation, listed, ...topic } = changes
  const { target, window } = subject ?? review.subject
  const hasNewTarget = target !== review.subject.target && !record.slo
  return {
    ...topic,
    scenario: scenario?.change && { change: scenario.change },
    ...(hasNewTarget && { subject: { incidents: [], told: [], ...real, target, window } }),
    wasHeard: true,
  }
}
