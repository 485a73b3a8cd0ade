// What a watch posts after a reading: the cards of outages, answers to the replies below those, and questions about what needs a Yes.

import { mayRead } from '../../core/access/rules.ts'
import { askToConfirm, buttonsToAnswer } from '../../core/ask-first.ts'
import { type Choice, type Raw, sloCall } from '../../core/call.ts'
import { layOut } from '../../core/replies/layout.ts'
import { type Button, buttons, type Maybe, type Reply, text } from '../../core/reply.ts'
import { createButtonMaker } from '../../core/run/stored-calls.ts'
import { wantUnaskedCard } from '../../features/incidents/cards/unasked.ts'
import { actionCall } from '../../features/incidents/entries/describe.ts'
import { exclusionEffect } from '../../features/incidents/figure-edits.ts'
import type { Finding } from '../../features/incidents/findings/finding.ts'
import { askToUpdate } from '../../features/incidents/other-figures.ts'
import { editsOf } from '../../features/record/confirmation.ts'
import { figuresText, incidentName } from '../../features/record/describe.ts'
import { findIncidents, type Reader, seesIncident, seesNews, sloOf } from '../../features/record/reader.ts'
import { figuresDigest, NO, shownRefOf } from '../../features/record/refs.ts'
import { isOpen } from '../../features/record/size.ts'
import { periodAt, withSchedule } from '../../features/slos/objective.ts'
import { backButton, dismissButton, isLoggable, logButton } from '../../features/slos/unconfirmed.ts'
import { quoted, type Refusal } from '../../lib/refusal.ts'
import type { BadNews, Change, Entry, Incident } from '../../store/record.ts'
import { dateText } from '../../values/day.ts'
import { isInMaintenance } from '../../values/hours/counted.ts'
import { DAY_MS } from '../../values/time.ts'
import {
  type Findings,
  type MessageItem,
  type Messages,
  RECORD_DAYS,
  type ReadEntry,
  type ReadReply,
} from '../messages/reading/items.ts'
import {
  type AskingReader,
  claimJoinQuestion,
  goodNewsIn,
  JOIN_LABEL,
  type Outcome,
  type Pair,
} from '../messages/save.ts'
import { openPosting, type Watched, watchAsker } from './scope.ts'
import { conversationOf, homeMessage, type WatchSetting } from './watch-setting.ts'

/** Whether an incident is over, and lay within one maintenance window of its SLO. */
function wasMaintenance(
  { slo: id, startsAt: from, endsAt: to, phases }: Incident,
  { record, reader }: WatchSetting,
): boolean {
  const slo = record.slos.find((slo) => slo.id === id)
  const schedule = slo && withSchedule(slo, periodAt(slo, reader.clock.now), reader.now).schedule
  return schedule !== undefined && to !== null && !phases.some(isOpen) && isInMaintenance({ from, to, schedule })
}

/** The incidents that a change has edited or disputed. What a private channel has reported of another team's SLO is no news for that team. */
function changedIncidents(change: Change, { record, reader }: WatchSetting): Incident[] {
  const isNews = ({ audience, place }: Incident | BadNews): boolean =>
    audience === 'public' || place === reader.viewer.place
  const disputed = editsOf('news', change).map(({ after }) => after && isNews(after) && after.incident)
  const edited = editsOf('incident', change).flatMap(({ after }) => (after && isNews(after) ? after : []))
  return [...edited, ...record.incidents.filter(({ id }) => disputed.includes(id))].filter((each) => !each.isRemoved)
}

/** Asks for a card in the thread that reported an outage, and one for each team that it has hit. `/slo reminders off` stops a channel's cards. */
export async function wantCards(
  change: Change,
  read: Findings,
  setting: WatchSetting,
  scope: Watched,
): Promise<void> {
  const { reader } = setting
  const { workspace, store, clock } = reader
  const { place: source } = scope
  const incidents = changedIncidents(change, setting).filter((each) => !wasMaintenance(each, setting))
  const places = [source, ...incidents.map(({ place }) => place)]
  const muted = (await reader.queries.find('muted', { workspace, place: places })).map(({ place }) => place)
  const homes = read.outages.map(({ sources }) => homeMessage(sources))
  for (const { review, place, toldIn, thread } of incidents.filter((incident) => !muted.includes(incident.place))) {
    const room = homes.find((message) => toldIn === source && conversationOf(message, scope) === thread)?.in?.thread
    if (room !== undefined && !muted.includes(source))
      await wantUnaskedCard(review, { workspace, place: source, room, conversation: thread }, store, clock.now)
    await wantUnaskedCard(review, { workspace, place, room: '', conversation: null }, store, clock.now)
  }
}

/** A member's message below the card of that review. */
export interface CardReply {
  readonly message: MessageItem
  readonly review: string
}

const DISMISSING: readonly ReadReply['says'][] = ['planned', 'nothing-failed', 'exclude', 'not-us']

/** Without one, a Yes that lifts a freeze asks for it. */
const REASONS: Partial<Record<ReadReply['says'], string>> = {
  planned: 'it was planned',
  'nothing-failed': 'nothing failed',
  'not-us': "it wasn't ours",
}

const described = (incident: Incident, reader: Reader): string =>
  `${incidentName(incident, reader)} (${figuresText(incident, reader.clock)})`

const answer = (words: string, ...row: Maybe<Button>[]): Reply => ({
  blocks: [text(words), ...buttons(row)],
  answer: { type: 'reminder' },
})

/** Confirms an update of the incident, or asks about bad news for it. Undefined if the change has neither. */
function changeAnswer(incident: Incident, change: Change, reader: AskingReader): Reply | undefined {
  const news = editsOf('news', change).findLast(({ after }) => after?.incident === incident.id)?.after
  if (news && seesNews(news, incident, reader)) return askToUpdate(incident, news, reader)
  if (!editsOf('incident', change).some(({ after }) => after?.id === incident.id)) return undefined
  const log = isLoggable(incident, reader) && logButton(incident, reader)
  return answer(`I've updated ${described(incident, reader)}.`, log)
}

/** Offers the button for what a reply below a card asks: to count the incident again, to exclude it, or to override the gate. Words alone decide nothing. */
async function decisionAnswer(
  incident: Incident,
  says: ReadReply['says'],
  reader: AskingReader,
): Promise<Reply | undefined> {
  const { button } = reader.context
  const ask = (asking: Refusal): Reply => answer(asking.message, ...buttonsToAnswer(asking, button))
  const which = { incident: shownRefOf(incident) }
  const name = described(incident, reader)
  if (says === 'include' && incident.counts !== 'yes')
    return ask(askToConfirm(`Should I count ${name} again?`, sloCall('include', which)))
  if (DISMISSING.includes(says) && incident.counts === 'yes') {
    const effect = await exclusionEffect([incident], reader)
    const call = sloCall('exclude', { ...which, reason: REASONS[says], explained: 'yes' })
    const words = `Should I stop counting ${name}?${effect && ` That ${effect}.`}`
    return ask(askToConfirm(words, call, effect ? [NO] : []))
  }
  const slo = sloOf(incident, reader)
  if (says !== 'override' || !slo) return undefined
  const words = `To deploy ${slo.name} anyway, a member has to open its gate.`
  return answer(words, button('Override…', sloCall('override', { name: slo.name })))
}

/** Says that a reply has changed nothing, with the buttons that would. */
function unchangedAnswer(incident: Incident, reader: AskingReader): Reply {
  const mayDismiss = incident.counts === 'yes' && incident.place === reader.viewer.place
  return answer(
    `I've left ${described(incident, reader)} as it is.`,
    backButton(incident, reader) ?? (isLoggable(incident, reader) && logButton(incident, reader)),
    mayDismiss && dismissButton(incident, reader.context),
  )
}

/** Says what a reply below a card has changed, or else offers the decision that it asks for. */
async function answerTo(
  { message, review }: CardReply,
  outcome: Outcome,
  reader: AskingReader,
): Promise<Reply | undefined> {
  const { store, workspace, viewer, now } = reader
  const { read, change } = outcome
  const incidents = await findIncidents(reader, { review })
  const changed = change && incidents.map((incident) => changeAnswer(incident, change, reader)).findLast(Boolean)
  if (changed) return changed
  const ofChannel = incidents.findLast(({ place }) => place === viewer.place)
  const says = read.replies?.findLast((reply) => reply.message.in?.thread === message.in?.thread)?.says
  const decision = ofChannel && says && (await decisionAnswer(ofChannel, says, reader))
  const question = decision || goodNewsIn(outcome, reader).findLast((each) => each.incident.review === review)?.reply
  if (question) return question
  // A retro may go on below a card, so only the first reply that changes nothing gets an answer.
  const incident = ofChannel ?? incidents.at(-1)
  const isFirst = incident && !change && (await store.claims.claim(workspace, `reply/${viewer.place}/${review}`, now))
  return isFirst ? unchangedAnswer(incident, reader) : undefined
}

type Within = { readonly thread: string; readonly conversation: string }

/** Opens a channel for posts with buttons. They only have what everybody there may see. */
async function openChannel(place: string, { workspace, context, store, watcher, now }: Watched) {
  const asker = watchAsker({ workspace, place }, watcher, now)
  const maker = createButtonMaker((_, query) => query(store), asker)
  const button: AskingReader['context']['button'] = (label, call) => maker.button(label, { act: 'call', call })
  return {
    reader: await openPosting({ ...context, asker, button }),
    async post(reply: Reply, key: string, within: Within | undefined): Promise<void> {
      const kept = await maker.keep({ blocks: layOut(reply).blocks, answer: { type: 'reminder' } })
      await watcher.poster.post(workspace, place, kept, key, within)
    },
  }
}

const threadOf = (message: MessageItem, scope: Watched): Within => ({
  thread: message.in?.thread ?? '',
  conversation: conversationOf(message, scope) ?? '',
})

/** Answers the last reply below each card, in its thread. */
export async function answerReplies(replies: readonly CardReply[], outcome: Outcome, scope: Watched): Promise<void> {
  for (const reply of new Map(replies.map((reply) => [reply.review, reply])).values()) {
    const { reader, post } = await openChannel(scope.place, scope)
    const words = await answerTo(reply, outcome, reader)
    if (words) await post(words, `reply-${reply.review}-${reply.message.at}`, threadOf(reply.message, scope))
  }
}

/** Where to ask about an incident: in the thread of its report if that's in its own channel, and otherwise below its card there, if it has one. */
async function threadFor(
  { id, place, review }: Incident,
  { read }: Outcome,
  scope: Watched,
): Promise<Within | undefined> {
  const message = (read.outages.find((outage) => outage.id === id) ?? read.outages[0])?.sources.at(-1)
  if (place === scope.place && message) return threadOf(message, scope)
  const cards = await scope.watches.cardsAtTopLevel({ workspace: scope.workspace, place })
  const ref = cards.find((card) => card.id === review)?.ref
  const thread = ref && scope.channels.threadBelow?.(ref)
  return thread ? { thread, conversation: `card/${review}` } : undefined
}

/** Asks for a Yes to figures that would make an incident cheaper, once, and only in its own channel. What a closed channel has said stays there. */
export async function offerGoodNews(outcome: Outcome, replies: readonly CardReply[], scope: Watched): Promise<void> {
  const { workspace, store, now } = scope
  const added = editsOf('incident', { edits: outcome.change?.edits ?? [] }).flatMap(({ after }) => after ?? [])
  const known = outcome.findings.flatMap((finding) => (finding.kind === 'figures' ? finding.incident : []))
  for (const place of new Set([...added, ...known].map((each) => each.place))) {
    const { reader, post } = await openChannel(place, scope)
    for (const { incident, figures, origin = incident, reply } of goodNewsIn(outcome, reader)) {
      const mayBeTold = place === scope.place || origin.audience === 'public'
      if (incident.place !== place || !mayBeTold) continue
      const key = `good-news-${incident.id}-${figures.counts}-${figuresDigest(figures)}`
      // Dated ahead, because the model is shown the outage for that long, and may say the same again.
      const isFirst = await store.claims.claim(workspace, key, now + RECORD_DAYS * DAY_MS)
      const isAnswered = place === scope.place && replies.some(({ review }) => review === incident.review)
      const isMuted = (await reader.queries.find('muted', { workspace, place })).length > 0
      if (isFirst && !isAnswered && !isMuted) await post(reply, key, await threadFor(incident, outcome, scope))
    }
  }
}

const dayText = (day: string): string => dateText(Date.parse(day), 'UTC')

/** The question before a message postpones an action, or closes one from a closed channel. */
function questionOn(
  known: Entry,
  { action }: ReadEntry,
  unsaved: readonly Finding[],
): { words: string; change: Raw } | undefined {
  const name = quoted(known.text, 200)
  if (unsaved.some((finding) => finding.kind === 'line' && finding.known === known))
    return { words: `Should I mark ${name} as done? It isn't this channel's alone.`, change: { to: 'done' } }
  const due = action?.due
  if (known.isDone || action?.done) return undefined
  if (!known.due || !due || due <= known.due) return undefined
  return { words: `Should I move ${name} from ${dayText(known.due)} to ${dayText(due)}?`, change: { due } }
}

async function postQuestion(
  words: string,
  { label, call }: Choice,
  key: string,
  message: MessageItem,
  scope: Watched,
) {
  const { workspace, place, store, watcher, context } = scope
  const maker = createButtonMaker((_, query) => query(store), context.asker)
  const yes = maker.button(label, { act: 'answer', call })
  const reply: Reply = { look: 'question', blocks: [text(words), ...buttons([yes])], answer: { type: 'reminder' } }
  await watcher.poster.post(workspace, place, await maker.keep(reply), key, threadOf(message, scope))
}

/** Asks whether each pair was one outage, if everybody in the channel may see both. */
export async function askToJoin(pairs: readonly Pair[], { fresh }: Messages, scope: Watched): Promise<void> {
  for (const pair of pairs) {
    const posting = await openPosting(scope.context)
    const question =
      pair.every((incident) => seesIncident(incident, posting)) && (await claimJoinQuestion(pair, posting))
    const message = fresh.at(-1)
    if (question && message)
      await postQuestion(question.words, { label: JOIN_LABEL, call: question.call }, question.key, message, scope)
  }
}

/**
 * Asks before a message postpones an action, or closes one that others share. The question goes into that message's thread, if everybody there
 * may read the action. What's said to Nines is the assistant's to do.
 * @param unsaved the findings that need a Yes
 */
export async function askAboutActions(
  { entries }: Findings,
  unsaved: readonly Finding[],
  setting: WatchSetting,
  scope: Watched,
): Promise<void> {
  for (const found of entries) {
    const known = setting.record.entries.find(({ id }) => id === found.id)
    const message = found.sources.findLast(
      (source) => source.ownWords && !source.isToNines && setting.isFresh(source),
    )
    const question = known && message && questionOn(known, found, unsaved)
    if (!question || !mayRead((await openPosting(scope.context)).viewer, known)) continue
    const yes = { label: 'Yes', call: actionCall(known, question.change) }
    await postQuestion(question.words, yes, `ask-${known.id}-${message.at}`, message, scope)
  }
}
