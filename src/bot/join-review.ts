// Finds the review of a message that isn't in one yet: a mention in the channel, or in a thread that has no review.
//
// Each such message would otherwise start a review of its own. A mention in the channel joins the review that is going
// on there. In a thread the bot asks first, because the thread may be about another incident and would stay joined for
// good.

import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { type Call, type Choice, homeCall, isDeclined, withArguments } from '../declarations/call.ts'
import { type Commands, findSubcommand } from '../declarations/command.ts'
import type { Asker } from '../declarations/context.ts'
import { caveat, withParts } from '../declarations/parts.ts'
import { Refusal, storeIsDown } from '../declarations/refusal.ts'
import { buttons, compact, type Reply, text } from '../declarations/reply.ts'
import { isReview, type Thread } from '../declarations/thread.ts'
import { CORRECTS } from '../english/topic/subject.ts'
import { cut } from '../format/text.ts'
import { layOut, withoutButtons } from '../replies/layout.ts'
import { within } from '../runtime/timeout.ts'
import { GOING_ON_MS } from '../store/review-cards.ts'
import type { ReviewCard } from '../store/schema.ts'
import type { Store } from '../store/store.ts'
import { readAlert } from '../values/review/alert-names.ts'
import { nameKey, placeOf } from '../values/slo-names.ts'
import { questionId } from './deliver/calm.ts'
import type { Cards } from './deliver/cards.ts'
import { isLastChangeBy } from './deliver/last-change.ts'
import { callOf } from './deliver/stale-cards.ts'
import { checkLength, parsePress, readInput } from './read/input.ts'
import { readMentioning } from './read/mentions.ts'
import { buttonsAfter, typedPress } from './read/typed-buttons.ts'
import { loadThread, saveThread } from './thread/conversation.ts'
import type { Input } from './turn/input.ts'
import { findStoredCall } from './turn/stored-calls.ts'
import type { CallRequest, Turn, TurnResult } from './turn/turn.ts'

/** Somebody who changed the latest review this recently is taken to be still working on it. */
const STILL_AT_IT_MS = 10 * 60_000
const MOST_LOOKED_AT = 20
const MOST_OFFERED = 3
/** Rendering a card may wait for Prometheus. */
const TIMEOUT_MS = 10_000
/** Stands for a review that has no card yet. */
const ANOTHER = 'another'

/** These subcommands are about the thread's review, though they have no option that names it. */
const ON_THE_REVIEW = ['similar', 'prevent', 'measure', 'catch-up', 'cannot', 'remark', 'suggestion', 'several', 'undo']
/** These are about the channel, wherever they're asked. */
const OF_THE_CHANNEL = ['deploy', 'freeze', 'incidents', 'list', 'report', 'since-last']
/** These subcommands bring an outage along, which begins a review. */
const WITH_OUTAGE = ['paste', 'read-postmortem']

export interface JoinParts {
  readonly cards: Cards
  readonly prefix: string
  readonly hasModel: boolean
  store(): Promise<Store>
  /** A turn in a given thread, without a language model. */
  createTurn(input: Input, asker: Asker, thread?: Thread): Turn
  render(call: Call, asker: Asker): Promise<Reply>
  answer(input: Input, asker: Asker): Promise<TurnResult>
  onProblem(error: Error): void
}

interface Joined {
  readonly input: Input
  readonly asker: Asker
  /** The title of the review, if it was joined without asking. */
  readonly title?: string | undefined
  /** The reviews that the message may be for, if the bot has to ask. */
  readonly choices?: readonly Choice[]
  /** The id of the question that the message answered by typing a label. */
  readonly answers?: string | undefined
}

/** Answers an input in the review that it belongs to, or asks which that is. */
export async function answerInReview(sent: Input, sender: Asker, parts: JoinParts): Promise<TurnResult> {
  const { conversation } = sender
  if (conversation ? !conversation.inChannel : !('press' in sent || 'fill' in sent)) return parts.answer(sent, sender)
  const pressed = await pressedCall(parts.createTurn(sent, sender)).catch(unlessRefusal)
  if (!conversation) return pressed?.form === 'tell' ? startReview(sent, sender, parts) : parts.answer(sent, sender)

  const found = await within(TIMEOUT_MS, findReview(sent, sender, pressed, parts)).catch((error: Error): Joined => {
    if (error instanceof Refusal && error.code !== 'not-now') return { input: sent, asker: sender }
    if (!(error instanceof Refusal)) parts.onProblem(error)
    // Without its review, a write would begin another one.
    return { input: sent, asker: { ...sender, readOnly: storeIsDown().message } }
  })
  const { input, asker, title, choices, answers } = found
  if (choices) return askWhich(choices, parts.createTurn(input, asker), parts)
  const answered = await parts.answer(input, asker)
  const { outcome, writes, event } = answered
  if (answers) return { ...answered, outcome: { answers, ...outcome } }
  const isAboutIt = outcome.to === 'place' && !outcome.isCard && (writes || event.command === 'slo')
  return title && isAboutIt
    ? {
        ...answered,
        outcome: { ...outcome, reply: layOut(withParts(outcome.reply, caveat(`That's for the review “${title}”.`))) },
      }
    : answered
}

function unlessRefusal(error: unknown): undefined {
  if (!(error instanceof Refusal)) throw error
}

/** The call that a button or a form makes. Throws a Refusal if it can't be read. */
async function pressedCall({ input, context, lookups }: Turn): Promise<Call | undefined> {
  if (!('press' in input || 'fill' in input)) return undefined
  const press = parsePress(input)
  if (press.act === 'take-back') return undefined
  return press.act === 'kept' ? findStoredCall(lookups, context.asker, press) : press.call
}

const inConversation = (asker: Asker, id: string): Asker => ({ ...asker, conversation: { id } })

/**
 * Answers a form that begins a review. The review gets a conversation of its own, which people join by replying to its
 * card.
 */
async function startReview(input: Input, asker: Asker, parts: JoinParts): Promise<TurnResult> {
  const answered = await parts.answer(input, inConversation(asker, randomUUID()))
  const { outcome } = answered
  if (!outcome.updateCards) return answered
  const reply = withoutButtons(
    withParts(outcome.reply, caveat("I'm posting its card in the channel. Reply to that to go on.")),
  )
  return { ...answered, outcome: { ...outcome, reply, isMinor: true } }
}

/**
 * Finds the review that an input belongs to, or the reviews to choose from. The input and the asker come back unchanged
 * if the input needs no review or is in one already.
 */
async function findReview(input: Input, asker: Asker, pressed: Call | undefined, parts: JoinParts): Promise<Joined> {
  const { workspace, conversation, now } = asker
  const place = placeOf(asker)
  const unchanged = { input, asker }
  const { lookups } = parts.createTurn(input, asker)
  async function findCards<T>(query: (cards: Store['reviewCards']) => Promise<T>): Promise<T | undefined> {
    const found = await lookups.read(({ reviewCards }) => query(reviewCards))
    if (lookups.failure) throw storeIsDown()
    return found
  }

  if (pressed?.form === 'in-review') {
    const { card: id = '', text: say = '', forwarded } = pressed.raw
    const sender = { ...asker, ...(forwarded && { forwarded }) }
    const apart = conversation && { conversation: { id: conversation.id, isNewReview: true as const } }
    if (id === ANOTHER) return { input: { say }, asker: { ...sender, ...apart } }
    const picked = await findCards((cards) => cards.inChannel(workspace, place, { id }))
    return picked ? { input: { say }, asker: await join(picked, sender, parts) } : unchanged
  }
  if (!('say' in input) || input.files?.length) return unchanged
  checkLength(input)

  const { repliesTo: ref, isInThread } = conversation?.inChannel ?? {}
  const ownThread = await loadThread(lookups, asker)
  const typed = await typedPress(parts.createTurn(input, asker, ownThread))
  const typedCall = typed && (await pressedCall(parts.createTurn(typed, asker)))
  if (typedCall?.form === 'in-review')
    return { ...(await findReview(input, asker, typedCall, parts)), answers: questionId(ownThread.buttons) }
  if (isInThread && (isReview(ownThread) || ownThread.subject?.told[0])) return unchanged
  const repliedTo = ref && (await findCards((cards) => cards.inChannel(workspace, place, { ref })))
  if (repliedTo) return { input, asker: await join(repliedTo, asker, parts) }

  const recent = (await findCards((cards) => cards.recent(workspace, place, MOST_LOOKED_AT))) ?? []
  const current = recent.filter((card) => !card.privateTo && card.ref && card.at > now.epochMilliseconds - GOING_ON_MS)
  if (current.length === 0) return unchanged
  // The message is in a review already if it replies to one of its answers, or if its author worked on it minutes ago.
  if (isReview(ownThread)) {
    const theirs = ref ? [] : current.filter(({ thread }) => thread === conversation?.before)
    return { ...unchanged, ...(await stayOrLeave(theirs, input.say, asker, ownThread, parts)) }
  }
  if (typed || readAlert(asker.above?.text ?? '')) return unchanged
  return { ...unchanged, ...(await chooseAmong(current.slice(0, MOST_OFFERED), input.say, asker, ownThread, parts)) }
}

/** Keeps a message in the review that its author has just worked on, unless it reports another outage. */
async function stayOrLeave(
  theirs: readonly ReviewCard[],
  say: string,
  asker: Asker,
  review: Thread,
  parts: JoinParts,
): Promise<Partial<Joined>> {
  const alone = theirs[0] && (await readIn({}, say, asker, parts))
  if (asker.conversation && alone && standsAlone(alone, review))
    return { asker: inConversation(asker, asker.conversation.id) }
  return { title: (await parts.cards.describe(theirs, asker.now))[0]?.title }
}

/**
 * Joins a message to one of the ongoing reviews, or offers them as choices. Returns undefined if the message stands by
 * itself.
 */
async function chooseAmong(
  cards: readonly ReviewCard[],
  say: string,
  asker: Asker,
  ownThread: Thread,
  parts: JoinParts,
): Promise<Partial<Joined> | undefined> {
  const reviews = await parts.cards.describe(cards, asker.now)
  const [latest] = reviews
  if (!latest) return undefined
  const { card, title } = latest
  const { thread } = await loadConversation(card, asker, parts)
  const relation = await relationTo(thread, say, asker, ownThread, parts)
  // After an incident that was only logged by a command, the next outage is a new one, so there's no need to ask.
  if (relation === 'none' || (relation === 'outage' && card.thread === null)) return undefined
  const isStillAtIt = isLastChangeBy(card.lastChange, asker) && card.at > asker.now.epochMilliseconds - STILL_AT_IT_MS
  const isClear = relation === 'part' && !asker.conversation?.inChannel?.isInThread && (!reviews[1] || isStillAtIt)
  if (isClear) return { asker: await join(card, asker, parts), title }
  const choice = (label: string, id: string) => ({
    label,
    call: homeCall('in-review', { card: id, text: say, forwarded: asker.forwarded }),
  })
  return {
    choices: [...reviews.map((each) => choice(titleLabel(each.title), each.card.id)), choice('A new one', ANOTHER)],
  }
}

/**
 * Loads a card's conversation and its thread. A review that was run by commands has no conversation, so it gets the
 * message's.
 */
async function loadConversation(card: ReviewCard, asker: Asker, parts: JoinParts) {
  const id = card.thread ?? asker.conversation?.id ?? ''
  const member = inConversation(asker, id)
  const call = withArguments(callOf(card), { again: 'yes' })
  const stored = card.thread === null ? {} : await loadThread(parts.createTurn({ call }, member).lookups, member)
  if (isReview(stored)) return { id, member, thread: stored, isStored: true }
  return { id, member, thread: (await parts.render(call, member)).thread ?? {}, isStored: false }
}

async function join(card: ReviewCard, asker: Asker, parts: JoinParts): Promise<Asker> {
  const { id, member, thread, isStored } = await loadConversation(card, asker, parts)
  if (!isStored) await saveThread(parts.store, member, {}, thread)
  await asker.conversation?.inChannel?.join(id)
  return member
}

/**
 * `part` means that a message only makes sense in a review, and `foreign` that it does but names another service. `outage` means that
 * it tells of an outage, which may be the review's or a new one.
 */
type Relation = 'part' | 'foreign' | 'outage' | 'none'

async function readIn(thread: Thread, say: string, asker: Asker, parts: JoinParts): Promise<CallRequest | undefined> {
  const { context, lookups } = parts.createTurn({ say }, asker, thread)
  const read = (input: Input) => readInput(input, context, lookups, parts.prefix)
  const request = await readMentioning({ say }, context.commands, read).catch(unlessRefusal)
  return request && 'call' in request ? request : undefined
}

/**
 * Works out how a message relates to a review, by reading it three ways: alone, in the review, and after its author's
 * last message.
 */
async function relationTo(
  review: Thread,
  say: string,
  asker: Asker,
  ownThread: Thread,
  parts: JoinParts,
): Promise<Relation> {
  const { commands } = parts.createTurn({ say }, asker).context
  const [alone, inReview] = [await readIn({}, say, asker, parts), await readIn(review, say, asker, parts)]
  if (!alone || !inReview || /^\d/.test(alone.call.raw.incident ?? '')) return 'none'
  const isInThread = asker.conversation?.inChannel?.isInThread
  // A typed command keeps its defaults wherever it has a thread to go by.
  if (!alone.message && (isInThread || asker.thread !== undefined)) return 'none'
  const isFollowUp =
    Object.keys(ownThread).length > 0 &&
    !isDeepStrictEqual((await readIn(ownThread, say, asker, parts))?.call, alone.call)
  if (isFollowUp || isOfChannel(alone.call, inReview.call) || standsAlone(alone, review)) return 'none'
  if (beginsReview(say, alone.call)) return alone.message ? 'outage' : 'none'
  if (alone.call.raw.outages !== undefined) {
    const { incidents = [], told = [] } = review.subject ?? {}
    return incidents.length + told.length === 0 ? 'outage' : 'none'
  }
  // The language model may understand a message that the built-in reader declines.
  const isPart =
    (isDeclined(alone.call) && parts.hasModel && !isInThread) || needsReview(alone, inReview.call, commands)
  if (!isPart) return 'none'
  return namesOtherService(alone.message?.names ?? [], review) ? 'foreign' : 'part'
}

/** The channel's answers count its unlogged reviews anyway. */
const isOfChannel = ({ form }: Call, inReview: Call): boolean =>
  OF_THE_CHANNEL.includes(form) || (form === 'show' && (inReview.raw.what ?? 'left') === 'left')

function namesOtherService(names: readonly string[], { subject }: Thread): boolean {
  const own = subject?.slo ?? subject?.service
  return (
    own !== undefined &&
    !subject?.hasOthers &&
    names.length > 0 &&
    names.every((name) => nameKey(name) !== nameKey(own))
  )
}

/**
 * Whether a message reports an outage and says which. It then finds its incident by itself, if the channel has that. A review that
 * still lacks its outage may be waiting for just this report.
 */
function standsAlone({ call: { form, raw }, message }: CallRequest, review: Thread): boolean {
  const isReport = ['facts', 'would', 'review'].includes(form) || (form === 'log' && raw.when !== undefined)
  if (!message || !isReport) return false
  const names = compact([raw.name ?? raw.service, ...(raw.doubts?.includes('"service"') ? [message.name] : [])])
  if (namesOtherService(names, review)) return true
  const { incidents = [], told = [] } = review.subject ?? {}
  const isPlaced =
    (raw.day ?? raw.incident) !== undefined || (message.names[0] && (raw.start ?? raw.when) !== undefined)
  return form !== 'would' && Boolean(isPlaced) && incidents.length + told.length > 0
}

function needsReview({ call, ask, message }: CallRequest, inReview: Call, commands: Commands): boolean {
  // Alone, "actually it started at 13:30" would begin a review, with nothing to correct.
  if (inReview.form === 'facts' && CORRECTS.test(message?.masked ?? '')) return true
  const options = findSubcommand(commands, inReview)?.options ?? {}
  if ('incident' in options || ON_THE_REVIEW.includes(inReview.form)) return true
  const isUnclear = ask !== undefined || isDeclined(call) || inReview.command === 'slo'
  return isUnclear && !isDeepStrictEqual(call, inReview)
}

function beginsReview(say: string, { form, raw }: Call): boolean {
  const isTimeline = form === 'note' && raw.kind === 'timeline' && say.trim().split('\n').length > 2
  const reportsOutage = ['log', 'tell'].includes(form) && (raw.when ?? raw.phases) !== undefined
  return isTimeline || reportsOutage || WITH_OUTAGE.includes(form)
}

/** Shortens a title for a button. A long title loses its middle, because the end tells reviews apart. */
const titleLabel = (title: string): string =>
  title.length > 70 ? `${cut(title, 38)} ${title.slice(title.lastIndexOf('('))}` : title

/**
 * Asks which review a message is for. The buttons carry the message, and the thread remembers them so that their labels
 * can be typed.
 */
async function askWhich(choices: readonly Choice[], turn: Turn, parts: JoinParts): Promise<TurnResult> {
  const { context, lookups, buttons: maker } = turn
  const message = 'Which review is that for?'
  const row = choices.map(({ label, call }) => context.answerButton(label, call))
  const answer = { type: 'refusal' as const, code: 'which', message, example: context.typed('/slo incidents') }
  const reply = await maker.keep({ blocks: [text(message), ...buttons(row)], answer })
  const asked: TurnResult = {
    outcome: { to: 'place', act: 'post', reply, isQuestion: true },
    event: { outcome: 'refusal', code: 'which' },
  }
  const thread = await loadThread(lookups, context.asker)
  const shown = buttonsAfter(asked, { ...context, thread })
  if (!lookups.failure) await saveThread(parts.store, context.asker, thread, shown).catch(parts.onProblem)
  return { ...asked, outcome: { ...asked.outcome, asks: questionId(shown.buttons) } }
}
