// Answers what members write below an outage's card: says what that has changed, or offers the decision that they've asked for.
// Good news from any other message gets its question here too.

import { sloCall } from '../../core/call.ts'
import { layOut } from '../../core/replies/layout.ts'
import { type Button, buttons, type Maybe, type Reply, text } from '../../core/reply.ts'
import { createButtonMaker } from '../../core/run/stored-calls.ts'
import { exclusionEffect } from '../../features/incidents/figure-edits.ts'
import { askToUpdate } from '../../features/incidents/other-figures.ts'
import { editsOf } from '../../features/record/confirmation.ts'
import { figuresText, incidentName } from '../../features/record/describe.ts'
import { findIncidents, type Reader, seesNews, sloOf } from '../../features/record/reader.ts'
import { figuresDigest, NO, shownRefOf } from '../../features/record/refs.ts'
import { backButton, dismissButton, isLoggable, logButton } from '../../features/slos/unconfirmed.ts'
import type { Change, Incident } from '../../store/record.ts'
import { DAY_MS } from '../../values/time.ts'
import { type Asking, goodNewsIn, type Outcome } from '../messages/good-news.ts'
import type { ReadReply, Said } from '../messages/reading/items.ts'
import { RECORD_DAYS } from '../messages/reading/request.ts'
import { openPosting, type Watched, watchAsker } from './scope.ts'
import { conversationOf } from './watch-setting.ts'

/** A member's message below the card of that review. */
export interface CardReply {
  readonly message: Said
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

function changeAnswer(incident: Incident, change: Change, reader: Asking): Reply | undefined {
  const news = editsOf('news', change).findLast(({ after }) => after?.incident === incident.id)?.after
  if (news && seesNews(news, incident, reader)) return askToUpdate(incident, news, reader)
  if (!editsOf('incident', change).some(({ after }) => after?.id === incident.id)) return undefined
  const log = isLoggable(incident, reader) && logButton(incident, reader)
  return answer(`I've updated ${described(incident, reader)}.`, log)
}

/** Talk decides nothing by itself, so each of these takes a press. */
async function decisionAnswer(incident: Incident, says: ReadReply['says'], reader: Asking): Promise<Reply | undefined> {
  const { button } = reader.context
  const which = { incident: shownRefOf(incident) }
  const name = described(incident, reader)
  if (says === 'include' && incident.counts !== 'yes')
    return answer(`Should I count ${name} again?`, button('Yes', sloCall('include', which)))
  if (DISMISSING.includes(says) && incident.counts === 'yes') {
    const effect = await exclusionEffect([incident], reader)
    const call = sloCall('exclude', { ...which, reason: REASONS[says], explained: 'yes' })
    const words = `Should I stop counting ${name}?${effect && ` That ${effect}.`}`
    return answer(words, button('Yes', call), effect !== '' && button(NO.label, NO.call))
  }
  const slo = sloOf(incident, reader)
  if (says !== 'override' || !slo) return undefined
  const words = `To deploy ${slo.name} anyway, a member has to open its gate.`
  return answer(words, button('Override…', sloCall('override', { name: slo.name })))
}

function unchangedAnswer(incident: Incident, reader: Asking): Reply {
  const mayDismiss = incident.counts === 'yes' && incident.place === reader.viewer.place
  return answer(
    `I've left ${described(incident, reader)} as it is.`,
    backButton(incident, reader) ?? (isLoggable(incident, reader) && logButton(incident, reader)),
    mayDismiss && dismissButton(incident, reader.context),
  )
}

async function answerTo({ message, review }: CardReply, outcome: Outcome, reader: Asking): Promise<Reply | undefined> {
  const { store, workspace, viewer, now } = reader
  const { read, change } = outcome
  const incidents = await findIncidents(reader, { review })
  const changed = change && incidents.map((each) => changeAnswer(each, change, reader)).findLast(Boolean)
  if (changed) return changed
  const own = incidents.findLast(({ place }) => place === viewer.place)
  const says = read.replies?.findLast((each) => each.message.in?.thread === message.in?.thread)?.says
  const decision = own && says && (await decisionAnswer(own, says, reader))
  const question = decision || goodNewsIn(outcome, reader).findLast((each) => each.incident.review === review)?.reply
  if (question) return question
  // A retro may go on below a card, so only the first reply that changes nothing gets an answer.
  const incident = own ?? incidents.at(-1)
  const isFirst = incident && !change && (await store.claims.claim(workspace, `reply/${viewer.place}/${review}`, now))
  return isFirst ? unchangedAnswer(incident, reader) : undefined
}

type Within = { readonly thread: string; readonly conversation: string }

/** Opens a channel for posts with buttons. They only have what everybody there may see. */
async function openChannel(place: string, { workspace, context, store, watcher, now }: Watched) {
  const asker = watchAsker({ workspace, place }, watcher, now)
  const maker = createButtonMaker((_, query) => query(store), asker)
  const button: Asking['context']['button'] = (label, call) => maker.button(label, { act: 'call', call })
  return {
    reader: await openPosting({ ...context, asker, button }),
    async post(reply: Reply, key: string, within: Within | undefined): Promise<void> {
      const { blocks } = layOut(reply)
      await watcher.poster.post(
        workspace,
        place,
        await maker.keep({ blocks, answer: { type: 'reminder' } }),
        key,
        within,
      )
    },
  }
}

const threadOf = (message: Said, scope: Watched): Within => ({
  thread: message.in?.thread ?? '',
  conversation: conversationOf(message, scope) ?? '',
})

/** Each card gets one answer. */
export async function answerReplies(replies: readonly CardReply[], outcome: Outcome, scope: Watched): Promise<void> {
  for (const reply of new Map(replies.map((each) => [each.review, each])).values()) {
    const { reader, post } = await openChannel(scope.place, scope)
    const words = await answerTo(reply, outcome, reader)
    if (words) await post(words, `reply-${reply.review}-${reply.message.at}`, threadOf(reply.message, scope))
  }
}

/** The thread of the talk if that's in the incident's own channel, and otherwise the one below its card there, if it has one. */
async function threadFor(
  { id, place, review }: Incident,
  { read }: Outcome,
  scope: Watched,
): Promise<Within | undefined> {
  const message = (read.outages.find((each) => each.id === id) ?? read.outages[0])?.sources.at(-1)
  if (place === scope.place && message) return threadOf(message, scope)
  const cards = await scope.watches.cardsAtTopLevel({ workspace: scope.workspace, place })
  const ref = cards.find((card) => card.id === review)?.ref
  const thread = ref && scope.channels.threadBelow?.(ref)
  return thread ? { thread, conversation: `card/${review}` } : undefined
}

/** Asks each incident's own channel once, since only that can answer. What a closed channel has said stays there. */
export async function offerGoodNews(outcome: Outcome, replies: readonly CardReply[], scope: Watched): Promise<void> {
  const { workspace, store, now } = scope
  const added = editsOf('incident', { edits: outcome.change?.edits ?? [] }).flatMap(({ after }) => after ?? [])
  const known = outcome.findings.flatMap((each) => (each.kind === 'figures' ? each.incident : []))
  for (const place of new Set([...added, ...known].map((each) => each.place))) {
    const { reader, post } = await openChannel(place, scope)
    for (const { incident, figures, origin = incident, reply } of goodNewsIn(outcome, reader)) {
      if (incident.place !== place || (place !== scope.place && origin.audience !== 'public')) continue
      const key = `good-news-${incident.id}-${figures.counts}-${figuresDigest(figures)}`
      // Dated ahead, because the model is shown the outage for that long, and may say the same again.
      const isFirst = await store.claims.claim(workspace, key, now + RECORD_DAYS * DAY_MS)
      const isAnswered = place === scope.place && replies.some(({ review }) => review === incident.review)
      const isMuted = (await reader.queries.find('muted', { workspace, place })).length > 0
      if (isFirst && !isAnswered && !isMuted) await post(reply, key, await threadFor(incident, outcome, scope))
    }
  }
}
