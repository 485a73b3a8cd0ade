// /slo watch since=: says what reading the past means, and begins it once a member has pressed the button.

import { OPEN, reachBeyond } from '../../../core/access/rules.ts'
import { seesChannel } from '../../../core/access/viewer.ts'
import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { plainReply } from '../../../core/replies/plain-text.ts'
import { type Block, buttons, compact, type Reply, text } from '../../../core/reply.ts'
import { isAsShown, shownFor } from '../../../core/shown.ts'
import { openReader } from '../../../features/record/reader.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { isRunning } from '../../../store/queries/past-readings.ts'
import type { Ms } from '../../../store/schema.ts'
import type { PastReadingRow } from '../../../store/schema-watches.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { dateText } from '../../../values/day.ts'
import { readPeriod } from '../../../values/periods/read.ts'
import { DAY_MS } from '../../../values/time.ts'
import { firstUnreadAt } from '../end-watch.ts'
import type { Scope } from '../scope.ts'
import { statusReply } from '../status.ts'
import { channelsText, listChannels, obstaclesText, type PastChannel } from './sources.ts'

const USUAL_DAYS = 90
const RUNNING = "A backfill is running already. My message where that was ordered shows how far I've got."

interface PastRequest {
  readonly since: string
  /** The id of a channel, or a pattern, if it's to be only that one. */
  readonly named?: string | undefined
}

const usualSince = ({ watcher }: Scope): string => `${Math.min(USUAL_DAYS, watcher.pastDays)}d`
const daysSince = (from: Ms, { now }: Scope): number => Math.max(1, Math.floor((now - from) / DAY_MS))
const readable = (channels: readonly PastChannel[]): PastChannel[] => channels.filter(({ obstacle }) => !obstacle)

/** What a press on the offer agrees to: the channels and the model that it has named. */
function termsOf(channels: readonly PastChannel[], { context }: Scope): unknown[] {
  const sources = readable(channels).map(({ place }) => place)
  return [sources.sort(), context.model?.name]
}

/** Parses a time such as "90d" to when the backfill would begin. Throws a Refusal if it's unreadable, or the operator doesn't allow it. */
export async function readSince(since: string, scope: Scope<Context>): Promise<Ms> {
  const { context, watcher, now } = scope
  if (watcher.pastDays === 0)
    throw new Refusal('not-here', 'Backfilling is off. Whoever runs me can allow it with NINES_READ_PAST_DAYS=90.')
  if (!context.model?.mayWrite)
    throw new Refusal('not-here', 'Backfilling needs a language model with NINES_MODEL_WRITING on.')
  const refusal = (why: string): Refusal => new Refusal('bad-window', why, `/slo watch since=${usualSince(scope)}`)
  const period = await readPeriod(since, context, (await clockOf(context)).zone).catch((error: unknown) => {
    if (!(error instanceof Refusal)) throw error
  })
  if (!period || period.from >= now) throw refusal('Since when? Give me a number of days, or a day in the past.')
  if (daysSince(period.from, scope) > watcher.pastDays)
    throw refusal(`I may only read the last ${plural(watcher.pastDays, 'day')}.`)
  return period.from
}

/** The offer to backfill, with its button. It's one paragraph with the lead, or a short layout would fold away what the button agrees to. */
async function offerBlocks(
  { since, named }: PastRequest,
  channels: readonly PastChannel[],
  scope: Scope<Context>,
  lead = '',
): Promise<Block[]> {
  const { context } = scope
  const from = await readSince(since, scope)
  const { zone } = await clockOf(context)
  const sentences = compact([
    `I can read what people wrote since ${dateText(from, zone)} in ${channelsText(readable(channels))}, with public threads.`,
    `I tell each channel first, and then send its messages to a language model (${context.model?.name}).`,
    'The outages that it finds count against the budgets, and can block deploys.',
    obstaclesText(channels, scope),
  ])
  if (channels.some(({ place }) => place !== scope.place)) reachBeyond(context.asker)
  const call = shownFor(termsOf(channels, scope), sloCall('watch', { since, channel: named }))
  const label = `Read the last ${plural(daysSince(from, scope), 'day')}`
  return [text(lead, sentences.join(' ')), ...buttons([context.button(label, call)])]
}

/** Whether the order was given where the backfill's message can be posted, so not in a direct chat or a private thread. */
const isInChannel = ({ context: { asker } }: Scope): boolean => !asker.direct && seesChannel(asker)

/** Adds the offer to the reply to a new watch. The watch stands by now, so a failure mustn't hide that reply. */
export async function withPastOffer(
  reply: Reply,
  request: { readonly since: string | undefined; readonly named: string | undefined },
  scope: Scope<Context>,
): Promise<Reply> {
  if (scope.watcher.pastDays === 0 || !isInChannel(scope)) return reply
  const { since = usualSince(scope), named } = request
  const channels = await listChannels(named, scope).catch(() => [])
  if (readable(channels).length === 0) return reply
  const blocks = await offerBlocks({ since, named }, channels, scope, `${plainReply(reply)} `)
  return { ...reply, blocks }
}

/** A channel's new reading, and the one before it if that covered the same SLOs. */
interface Planned {
  readonly next: PastReadingRow
  readonly last: PastReadingRow | undefined
}

/** Makes the row of a new backfill for each channel, beside its last one if that's running or covered the same SLOs. */
async function planReadings(channels: readonly PastChannel[], from: Ms, scope: Scope<Context>): Promise<Planned[]> {
  const { workspace, context, watches, pastReadings, now } = scope
  const reader = await openReader(context)
  const order = { setBy: context.asker.person, orderedAt: now, zone: reader.clock.zone }
  const times = { askedFrom: from, startsAt: from, hiddenUntil: 0, readUntil: from - 1 }
  const blank = { isTold: 0, messages: 0, skipped: 0, hasStops: 0, ref: null, isDue: 1 } as const
  const open = reader.slos.filter(({ shared }) => shared === OPEN)
  const allSlos = await reader.queries.find('slo', { workspace, removed: 0 })
  const planned: Planned[] = []
  for (const channel of channels) {
    const slos = new Set([...open, ...allSlos.filter(({ place }) => place === channel.place)].map(({ id }) => id))
    const previous = await pastReadings.find(channel)
    const stillCounts = previous && (isRunning(previous) || slos.isSubsetOf(new Set(previous.slos.split(' '))))
    const last = stillCounts ? previous : undefined
    const state = channel.obstacle ? 'stopped' : 'running'
    const until = firstUnreadAt(await watches.unread(channel), now)
    const ofChannel = { state, until, slos: [...slos].join(' '), recordFrom: last?.recordFrom ?? null } as const
    planned.push({ next: { ...channel, ...order, ...times, ...blank, ...ofChannel }, last })
  }
  return planned
}

/** Whether a channel's last backfill, whoever ordered it, is running or has gone back as far. It's then not read again. */
const isCovered = ({ next, last }: Planned): boolean =>
  last !== undefined && (isRunning(last) || (last.state === 'done' && last.askedFrom <= next.askedFrom))

/** Begins a backfill if its offer's button was pressed and the terms still hold. Otherwise it makes the offer, or says why there's nothing to read. */
export async function orderPast(request: PastRequest, scope: Scope<Context>): Promise<Reply> {
  const from = await readSince(request.since, scope)
  if (!isInChannel(scope))
    throw new Refusal('not-here', 'Type that in a channel, where I can show my progress and what I find.')
  const planned = await planReadings(await listChannels(request.named, scope), from, scope)
  const { answer } = await statusReply('', scope, { named: request.named })
  const say = (words: string): Reply => ({ blocks: [text(words)], answer })
  const covered = planned.filter(isCovered).flatMap(({ last }) => last ?? [])
  const readings = planned.filter((plan) => !isCovered(plan)).map(({ next }) => next)
  if (readable(readings).length === 0) {
    if (covered.some(isRunning)) return say(RUNNING)
    const since = Math.max(...covered.map(({ startsAt }) => startsAt))
    if (covered[0]) return say(`I've read these channels back to ${dateText(since, covered[0].zone)} already.`)
    const why = obstaclesText(readings, scope) ?? "I only backfill from watched channels, and I don't watch any yet."
    throw new Refusal('not-here', why, '/slo watch #incidents')
  }
  if (!isAsShown(termsOf(readings, scope), scope.context))
    return { blocks: await offerBlocks(request, readings, scope), answer }
  const hasBegun = await scope.pastReadings.begin(readings)
  return say(hasBegun ? "OK. I'll show my progress in this channel, and then what I've found." : RUNNING)
}
