// Posts the card of a review after its reply, and edits it after every change.
//
// A change only marks the card in the store. Whoever then claims it renders it from what is stored by then, so the last change always
// shows, whichever replica made it. What a replica leaves undone, the next tick of any replica does.

import { hash } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import type { Posted, Poster } from '../../declarations/adapter.ts'
import type { Call } from '../../declarations/call.ts'
import type { Asker, Context } from '../../declarations/context.ts'
import { Refusal } from '../../declarations/refusal.ts'
import { type Card, type Reply, text } from '../../declarations/reply.ts'
import { audienceOf, mayRead, privateTo } from '../../store/audience.ts'
import { type CardKey, cardNames } from '../../store/review-cards.ts'
import type { Ms, ReviewCard } from '../../store/schema.ts'
import type { Store } from '../../store/store.ts'
import { placeOf } from '../../values/slo-names.ts'
import type { Input } from '../pipeline/read/input.ts'
import type { Answered } from '../pipeline/run/turn.ts'
import { type Outcome, withoutRepeats } from './delivery.ts'
import { changeOf, withLastChange } from './last-change.ts'

export interface CardOptions {
  readonly poster: Poster
  /** How long an edit waits for more changes, in milliseconds. */
  readonly settleMs: number
}

interface Parts extends CardOptions {
  store(): Promise<Store>
  /** Makes a call in the asker's thread, and keeps nothing but its buttons. */
  render(call: Call, asker: Asker, finish?: (reply: Reply, context: Context) => Reply): Promise<Reply>
  onProblem(error: Error): void
}

/** A review that still exists. */
export interface Described {
  readonly card: ReviewCard
  readonly title: string
}

export interface Cards {
  describe(cards: readonly ReviewCard[], now: Temporal.Instant): Promise<readonly Described[]>
  /** The reviews that were changed last, of those in places that the asker can read. */
  readableBy(asker: Asker): Promise<readonly Described[]>
  /** Marks the cards that a turn may have changed. Never rejects, because the turn's own reply has to go out. */
  follow(answered: Answered, input: Input, asker: Asker): Promise<Outcome>
  /** Brings up to date what was left behind. */
  tick(now: Temporal.Instant): Promise<void>
}

/** For this long a card is left to the replica that changed it, so that it comes after the reply. */
const OWN_MS = 15_000
const RETRY_MS = 30_000
/** A new target or another incident changes the budget on other cards too. So many are edited at once, and the rest by a tick. */
const RECENT = 5
const BATCH = 20
/** Each channel among these costs a request to the platform. */
const LOOKED_AT = 30
/** What `shown` begins with while a card waits to be posted again. */
const MOVED = 'moved '

const said = (words: string): Reply => ({ blocks: [text(words)], answer: { type: 'review-card' } })
const NO_REMINDER = "I can't post here by myself, so this won't update and there will be no reminder."

/** The platform's id of the asker's thread. Empty in the channel itself. */
const roomOf = ({ channel, place, thread = '' }: Asker): string => (channel === undefined ? thread : place)

/** Whether the asker is in the thread that begins with this card, which has the card's id. */
const isUnder = ({ ref }: ReviewCard, asker: Asker): boolean => ref?.split('/')[1] === roomOf(asker)

interface Marking {
  /** It's posted again where the asker is. */
  readonly moves: boolean
  readonly writes: boolean | undefined
  readonly lastChange: string | undefined
  readonly dueAt: Ms
}

const joined = (names: readonly string[]): string => `\n${[...new Set(names.filter(Boolean))].join('\n')}\n`
const described = (card: Card, before = '') => ({
  names: joined([...before.split('\n'), ...cardNames(card)]),
  call: JSON.stringify(card.call),
  zone: card.zone,
})

export function createCards({ store, poster, settleMs, render, onProblem }: Parts): Cards {
  /** Reports an error, and goes on with a stand-in. */
  const failed =
    <T>(standIn: T) =>
    (error: Error): T => {
      onProblem(error)
      return standIn
    }

  /** Undefined if its thread has gone on to another review. */
  async function current(row: ReviewCard, now: Temporal.Instant): Promise<Reply | undefined> {
    const { workspace, place, room, thread, zone } = row
    const nobody: Asker = {
      ...{ workspace, place, person: '', name: '', direct: false, manager: false, now },
      ...(thread !== null && { conversation: { id: thread } }),
      ...(room !== '' && { thread: room }),
      ...(row.privateTo && { place: row.privateTo, channel: place, isPrivateThread: true }),
      zone: async () => zone,
      names: async (people) => (await poster.names?.(workspace, people)) ?? new Map(),
    }
    try {
      const reply = await render(JSON.parse(row.call) as Call, nobody, (card, context) =>
        withLastChange(card, row.lastChange, context),
      )
      return reply.card && cardNames(reply.card).some((name) => row.names.includes(`\n${name}\n`)) ? reply : undefined
    } catch (error) {
      if (!(error instanceof Refusal) || error.code === 'not-now') throw error
      return row.ref === null ? undefined : said('This review was removed, or it has expired.')
    }
  }

  async function send(row: ReviewCard, reply: Reply): Promise<Posted> {
    const { workspace, place, id, room, thread, ref, shown, isWanted } = row
    const isMoved = shown?.startsWith(MOVED)
    const edited = ref === null || isMoved ? undefined : await poster.edit(workspace, ref, reply)
    // Whoever deleted a card doesn't want it back because another review changed the budget.
    if (edited && !(edited.outcome === 'refused' && edited.gone && isWanted)) return edited
    const key = `card-${hash('sha256', `${id} ${ref} ${isMoved && shown}`, 'base64url').slice(0, 12)}`
    const posted = await poster.post(workspace, place, reply, key, { thread: room, conversation: thread ?? '' })
    if (posted.outcome === 'posted' && isMoved && ref !== null)
      await poster.edit(workspace, ref, said('I posted this card again, and keep the new one up to date.'))
    // Posting again could make it two, so it waits for the next change.
    return posted.outcome === 'unknown' && !poster.repeatable?.(workspace) ? { ...posted, outcome: 'refused' } : posted
  }

  async function show(row: ReviewCard, now: Temporal.Instant): Promise<Partial<ReviewCard>> {
    const reply = await current(row, now)
    if (!reply) return {}
    const shown = hash('sha256', JSON.stringify(reply.blocks), 'base64url')
    const known = reply.card && described(reply.card, row.names)
    if (shown === row.shown) return { ...known, isWanted: 0 }
    const sent = await send(row, { blocks: reply.blocks, answer: reply.answer, ...(reply.card && { look: 'card' }) })
    if (sent.outcome === 'posted') return { ...known, shown, ref: sent.reference, isWanted: 0 }
    // The reply takes the place of a card that couldn't be posted again, and the old one goes on.
    if (sent.outcome === 'refused') return { shown: '' }
    return { dueAt: now.epochMilliseconds + (sent.outcome === 'later' ? sent.seconds * 1000 : RETRY_MS) }
  }

  /** Resolves to whether it has posted or edited the card. */
  async function update(key: CardKey, now: Temporal.Instant): Promise<boolean> {
    const { reviewCards } = await store()
    const row = await reviewCards.claim(key, now.epochMilliseconds)
    if (!row) return false
    const change: Partial<ReviewCard> = await show(row, now).catch(failed({ dueAt: now.epochMilliseconds + RETRY_MS }))
    if ((await reviewCards.release(row, change)) && !change.dueAt) {
      await pause(settleMs)
      await update(key, now)
    }
    return change.ref !== undefined
  }

  /** Marks the review's card in the asker's channel, and adds it if there's none. */
  async function mark(
    card: Card,
    own: ReviewCard | undefined,
    asker: Asker,
    { moves, writes, lastChange, dueAt }: Marking,
  ) {
    const { reviewCards } = await store()
    const { workspace, conversation, now } = asker
    const where = { room: roomOf(asker), thread: conversation?.id ?? null }
    const at = now.epochMilliseconds
    // Two people who start on the same incident at once come to the same id.
    const only = privateTo(audienceOf(asker))
    const id = `${only ? `${only}/` : ''}${cardNames(card).at(-1)}`
    const key = own ?? { workspace, place: placeOf(asker), id }
    if (!own)
      await reviewCards.add({
        ...key,
        ...where,
        ...described(card),
        privateTo: only,
        ref: null,
        shown: '',
        revision: 0,
        dueAt,
        claimedAt: null,
        at,
      })
    // A card that commands have put into the channel stays where it is if mentions there go on with it.
    const adopts = own?.thread === null && (own.room === where.room || isUnder(own, asker)) && !asker.direct
    const { names, ...rest } = described(card, own?.names)
    await reviewCards.change(key, {
      names,
      dueAt,
      isWanted: 1,
      ...(lastChange && { lastChange }),
      ...((writes || moves) && { at }),
      // An unlogged review is found through its thread, so another thread's call won't do.
      ...((moves || adopts || own?.thread === where.thread) && rest),
      ...(adopts && { thread: where.thread }),
      ...(moves && own && { ...where, shown: `${MOVED}${own.revision}` }),
    })
    return key
  }

  async function follow(answered: Answered, input: Input, asker: Asker): Promise<Outcome> {
    const { outcome, card, writes, copyTo } = answered
    const { workspace, conversation, now } = asker
    const isMessage = 'say' in input
    const isShown = card?.again ? isMessage : writes || outcome.to === 'place'
    const wanted = card && isShown && !asker.readOnly && (conversation || card.incidents[0]) ? card : undefined
    if (!wanted && !writes) return outcome
    const { reviewCards } = await store()
    const dueAt = now.epochMilliseconds + OWN_MS
    const named = wanted ? await reviewCards.named(workspace, cardNames(wanted)) : []
    const here = named.filter((each) => mayRead(audienceOf(asker), each))
    const own = here.find(({ thread }) => thread === conversation?.id) ?? here.at(-1)
    const needsPost = wanted && !own?.ref && !isMessage
    const barred = needsPost && !asker.isGuest && (await asker.barred?.())
    if (needsPost && (asker.isGuest || barred)) {
      const why = text(NO_REMINDER, barred ? ` ${barred}` : '')
      const blocks = [...outcome.reply.blocks, ...(await render(wanted.call, asker)).blocks, why]
      return { ...outcome, reply: { ...outcome.reply, blocks: withoutRepeats(blocks) } }
    }
    // A card that commands have put into the channel moves to the first thread that takes its review up.
    const isElsewhere = own !== undefined && (asker.direct || roomOf(asker) !== '') && !isUnder(own, asker)
    const moves = wanted?.again ?? (own?.thread === null && isMessage && conversation !== undefined && isElsewhere)
    const change = changeOf(answered, asker)
    const first = wanted && (await mark(wanted, own, asker, { moves, writes, lastChange: change?.stored, dueAt }))
    const places = writes ? [...new Set([placeOf(asker), copyTo ?? []].flat())] : []
    // A line shows only on its own review's card.
    if (!wanted || outcome.reply.answer.type !== 'review-lines')
      for (const place of places) await reviewCards.changeAll(workspace, place, dueAt)
    const recent = await Promise.all(places.map((place) => reviewCards.recent(workspace, place, RECENT)))
    const others = [...named, ...recent.flat()].filter(({ ref }) => ref !== null)
    for (const each of others) await reviewCards.change(each, { dueAt })
    if (!first && others.length === 0) return outcome

    async function updateCards(): Promise<boolean> {
      if (!moves && (own?.ref || !first)) await pause(settleMs)
      const isSent = first !== undefined && (await update(first, now))
      for (const each of others) await update(each, now)
      return isSent
    }
    // A card in another thread isn't seen from here.
    const isInSight =
      !own ||
      moves ||
      own.room === roomOf(asker) ||
      isUnder(own, asker) ||
      (own.room === '' && own.thread === (conversation?.id ?? null))
    const isMinor = isInSight && change?.isMinor === true
    // A larger change keeps its own Undo, unless the card is about to stand right under it.
    const undo = isMinor || (change && !own) ? ['Undo'] : []
    return {
      ...outcome,
      updateCards: () => updateCards().catch(failed(false)),
      ...(wanted &&
        (wanted.again ? { isCard: true } : { onCard: isInSight ? [...wanted.labels, ...undo] : [], isMinor })),
    }
  }

  async function describe(cards: readonly ReviewCard[], now: Temporal.Instant): Promise<readonly Described[]> {
    const shown = await Promise.all(cards.map((card) => current(card, now)))
    return cards.flatMap((card, at) => (shown[at]?.card ? { card, title: shown[at].card.title } : []))
  }

  async function readableBy(asker: Asker): Promise<readonly Described[]> {
    if (asker.isOutsider) return []
    const latest = await (await store()).reviewCards.latest(asker.workspace, LOOKED_AT)
    const readable: ReviewCard[] = []
    const known = new Map<string, boolean | undefined>([[asker.place, true]])
    for (const card of latest) {
      const home = card.privateTo ?? card.place
      if (!known.has(home)) known.set(home, await asker.isIn?.(home))
      if (known.get(home) && readable.push(card) === RECENT) break
    }
    return describe(readable, asker.now)
  }

  return {
    describe,
    readableBy,
    follow: (answered, input, asker) => follow(answered, input, asker).catch(failed(answered.outcome)),

    async tick(now) {
      for (const key of await (await store()).reviewCards.due(now.epochMilliseconds, BATCH)) await update(key, now)
    },
  }
}
