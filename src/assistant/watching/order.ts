// /slo watch: turns watches on and off, and shows how far they've read.

import { OPEN } from '../../core/access/rules.ts'
import { type Call, type Raw, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { takeWord } from '../../core/grammar/saved-names.ts'
import { optional } from '../../core/option.ts'
import type { FoundChannel } from '../../core/platform/watching.ts'
import { formReply } from '../../core/replies/blocks.ts'
import { type Reply, text } from '../../core/reply.ts'
import { offerAlwaysAnswer } from '../../core/run/outsiders.ts'
import { goAhead, subcommand } from '../../core/subcommand.ts'
import { saveChange } from '../../features/record/change.ts'
import { openReader, type Reader } from '../../features/record/reader.ts'
import { changed } from '../../features/record/rows.ts'
import { checkDecider, checkMember, storedSlo } from '../../features/slos/choose.ts'
import { oneOf, sloName, words } from '../../features/slos/options.ts'
import { set } from '../../features/slos/set.ts'
import { listText } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { isStoreDown } from '../../store/errors.ts'
import type { SloRow } from '../../store/schema.ts'
import { yesOrNo } from '../../values/simple-kinds.ts'
import { orderPast, readSince, withPastOffer } from './past/offer-past.ts'
import { stopPast } from './past/tidy.ts'
import { openScope, readerIn, type Scope, watchedSlos } from './scope.ts'
import { cannot, EXAMPLE, findSource, findStopped, isWatchedAlready, startWatch } from './start-watch.ts'
import { statusReply, watchAnswer } from './status.ts'
import { turnOff } from './turn-off.ts'
import { isPattern } from './watch.ts'

interface Order {
  readonly channel?: string | undefined
  /** How far back the offer to read the past goes. */
  readonly since?: string | undefined
  /** The asker has agreed to open their channel's SLOs. */
  readonly opens?: boolean
}

/** The form that asks for a first SLO, filled in with a usual target. Watching needs one to count outages on. */
function firstSloForm({ channel, since }: Order, context: Context): Reply {
  const fields = [
    { name: 'name', label: 'What should I keep track of?', placeholder: 'site' },
    { name: 'target', label: 'Its target in percent', value: '99.9' },
    { name: 'window', label: 'Over', value: '30d' },
  ]
  const about = `There's no SLO for this channel yet. A usual first one is 99.9% over 30 days, which allows 43 minutes of downtime, and you can change it later. I'll then send what people write in ${channel ?? 'this channel'} to a language model, and keep the record from that.`
  return formReply(context.form('Start watching', about, fields, sloCall('watch', { turn: 'on', channel, since })))
}

const namesOf = (slos: readonly SloRow[]): string => listText(slos.map(({ name }) => name))

/** Opens these SLOs to every channel, and resolves to a sentence that says so. */
async function openSlos(closed: readonly SloRow[], reader: Reader): Promise<string> {
  await checkDecider(reader)
  const edits = closed.map((slo) => changed('slo', storedSlo(slo, reader), { shared: OPEN }))
  await saveChange({ edits, summary: `open ${namesOf(closed)}` }, reader)
  return `${namesOf(closed)} ${closed.length > 1 ? 'are' : 'is'} now open.`
}

/** Whether a watch there would have any SLO to count an outage on. */
async function hasSloFor(source: FoundChannel, reader: Reader, scope: Scope): Promise<boolean> {
  if (reader.slos.some(({ shared }) => shared === OPEN)) return true
  return !isPattern(source) && watchedSlos(await readerIn({ ...scope, ...source }, scope)).length > 0
}

const openCall = ({ channel, since }: Order): Call => sloCall('watch', { turn: 'on', channel, since, opens: 'yes' })

/**
 * Answers an order whose watch would have no SLO: with the form for a first one, or with an offer to open the channel's own.
 * @param closed the SLOs of the asker's channel that would do if they were open
 */
function askForSlo(closed: readonly SloRow[], order: Order, context: Context): Reply {
  if (context.asker.direct) throw cannot("There's no open SLO to count outages on. Save one in your team's channel.")
  if (closed.length === 0) return firstSloForm(order, context)
  const why = `To watch another channel, ${namesOf(closed)} must be open. Every channel can then see the budget and the incidents, and log on it.`
  throw new Refusal('not-here', why).offering([{ label: 'Open and watch', call: openCall(order) }])
}

/** Starts the watch unless it's on already. Resolves to whether it's new. */
async function ensureWatched(source: FoundChannel, { channel }: Order, scope: Scope): Promise<boolean> {
  const isNew = !(await isWatchedAlready(source, scope))
  if (isNew) await startWatch(source, scope)
  const watch = await scope.watches.find({ ...scope, ...source })
  // A channel that is ordered by its name no longer ends with its pattern.
  if (channel && watch?.pattern) await scope.watches.change(watch, { pattern: null })
  return isNew
}

/** Warns that another channel's watch won't count on the asker's closed SLOs, or won't block their deploys. Undefined if neither is so. */
async function limitText(source: FoundChannel, closed: readonly SloRow[], scope: Scope): Promise<string | undefined> {
  if (closed.length > 0)
    return `Outages that are reported there only count on open SLOs, so not on ${namesOf(closed)}.`
  const isTeams = source.place !== scope.place && (await scope.watches.find({ ...scope, ...source }))?.isForAll === 0
  return isTeams
    ? "That channel has SLOs of its own, so messages that I haven't read there only block deploys for those."
    : undefined
}

/** Starts the watch and replies with its status. It offers to open the SLOs that the watch can't count on, or else to backfill. */
async function watchReply(source: FoundChannel, closed: readonly SloRow[], order: Order, scope: Scope<Context>) {
  const { channel, since } = order
  const { context } = scope
  const isNew = await ensureWatched(source, order, scope)
  const named = channel && source.place
  if (since && !isNew) return orderPast({ since, named }, scope)
  const lead = (await limitText(source, closed, scope)) ?? ''
  const opening = closed.length > 0 && context.button(`Open ${closed.length > 1 ? 'them' : 'it'}`, openCall(order))
  const status = await statusReply(lead, scope, { named, buttons: [opening] })
  if (!isNew) return status
  const reply = opening ? status : await withPastOffer(status, { since, named }, scope)
  // This channel's own notice is public already.
  return source.place === scope.place ? offerAlwaysAnswer(reply, context) : { ...reply, public: true as const }
}

/** /slo watch on: finds the channel or the pattern, makes sure that it has an SLO to count outages on, and watches it. */
async function turnOn(order: Order, scope: Scope<Context>): Promise<Reply> {
  const { place: here, context } = scope
  // A time that is refused mustn't leave a new watch behind.
  if (order.since) await readSince(order.since, scope)
  if (!context.model?.mayWrite)
    throw cannot('Watching needs a language model with NINES_MODEL_WRITING on, and I have none here.')
  const source = await findSource(order.channel, scope)
  const reader = await openReader(context)
  const closed = source.place === here ? [] : reader.slos.filter((slo) => slo.place === here && slo.shared !== OPEN)
  if (order.opens && closed.length > 0) {
    const opened = await openSlos(closed, reader)
    const reply = await watchReply(source, [], order, scope)
    return { ...reply, public: true, blocks: [text(opened), ...reply.blocks] }
  }
  if (!(await hasSloFor(source, reader, scope))) return askForSlo(closed, order, context)
  return watchReply(source, closed, order, scope)
}

/**
 * Checks that a member has typed the order and that watching is on, and then does the work.
 * @param isEnding a watch can be ended even while watching is off, or its unread messages would stay in every verdict
 */
async function runOrder(
  context: Context,
  work: (scope: Scope<Context>) => Promise<Reply>,
  { isEnding = false } = {},
): Promise<Reply> {
  const { asker, messageReader, model } = context
  await checkMember(context)
  if (asker.forwarded !== undefined)
    throw new Refusal('not-yours', "I don't take that from a forwarded message. Type it yourself.")
  const watcher = messageReader?.watcher
  const scope = watcher && (watcher.isOn || isEnding) && (await openScope(context, watcher))
  const needsModel = model?.mayWrite ? '' : ' It also needs a language model with NINES_MODEL_WRITING on.'
  if (!scope)
    throw cannot(`Watching is off. Whoever runs me can turn it on with NINES_READ_THREADS=watch.${needsModel}`)
  return work(scope).catch((error: unknown) => {
    if (error instanceof Refusal || isStoreDown(error) || error instanceof TypeError) throw error
    throw new Refusal('unchecked', "I couldn't look that channel up just now. Try again in a minute.", EXAMPLE)
  })
}

/** Saves the SLO from the form, and goes on to watch. */
async function watchWithSlo({ name, target, window }: Raw, order: Order, scope: Scope<Context>): Promise<Reply> {
  const saved = await set.call(sloCall('set', { name, target, window }).raw, scope.context)
  const status = await turnOn(order, scope)
  return { ...status, public: true, blocks: [...saved.blocks.slice(0, 1), ...status.blocks] }
}

export const watch = subcommand({
  about: "Have a language model keep the record from a channel's messages",
  changes: true,
  checksShown: true,
  isForMembers: () => true,
  options: {
    turn: optional(oneOf('switch', ['on', 'off']), 'On by default'),
    channel: optional(
      words('text', 'a channel'),
      'Another public channel, or the beginning of their names, such as inc-*',
    ),
    since: optional(words('text', 'a time such as 90d'), 'Offers to backfill too, such as 90d or since a day'),
  },
  plumbing: {
    name: optional(sloName, "The channel's first SLO"),
    target: set.options.target,
    window: set.options.window,
    opens: optional(yesOrNo, "Whether the channel's SLOs may be opened"),
    past: optional(yesOrNo, 'Whether only the backfill stops'),
  },
  example: EXAMPLE,
  job: 'Record outages',
  unnamed(all): Call {
    const [turn, { text }] = takeWord(all, ['on', 'off'])
    const [channel = '', ...since] = ` ${text}`.split(' since ')
    return sloCall('watch', { turn, channel: channel.trim(), since: since.join(' ') })
  },
  answers: [watchAnswer],
  effect: ({ turn, channel = 'this channel' }) =>
    turn === 'off'
      ? { question: `Should I stop watching ${channel}?` }
      : goAhead(`That sends what people write in ${channel} to a language model, without anybody asking.`),
  run({ turn, channel, since, opens, past }, context, raw): Promise<Reply> {
    if (past) return stopPast(context)
    if (turn === 'off')
      return runOrder(context, async (scope) => turnOff(await findStopped(channel, scope), scope), { isEnding: true })
    // The offer's button has the id of the channel or the pattern that was named.
    if (since && (context.digest || (!turn && !channel)))
      return runOrder(context, (scope) => orderPast({ since, named: channel }, scope))
    const order = { channel, since, opens: opens === 'yes' }
    return runOrder(context, (scope) => ('name' in raw ? watchWithSlo(raw, order, scope) : turnOn(order, scope)))
  },
})
