// /slo watch: turns a team's watches on and off, and shows how far they've read.

import { seesChannel } from '../../core/access/checks.ts'
import { OPEN } from '../../core/access/rules.ts'
import { type Raw, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import { Refusal } from '../../core/refusal.ts'
import type { Reply } from '../../core/reply.ts'
import { goAhead, subcommand } from '../../core/subcommand.ts'
import { listText } from '../../format/text.ts'
import { oneOf } from '../../incidents/options.ts'
import { saveChange } from '../../record/change.ts'
import { openReader } from '../../record/reader.ts'
import { changed } from '../../record/rows.ts'
import { checkDecider, storedSlo } from '../../slos/meant.ts'
import { sloName, words } from '../../slos/options.ts'
import { set } from '../../slos/set.ts'
import { isStoreDown } from '../../store/errors.ts'
import type { SloRow } from '../../store/schema.ts'
import { yesOrNo } from '../../values/choice.ts'
import { openTeam } from './open-team.ts'
import { orderPast, readSince, withPastOffer } from './past/offer-past.ts'
import { stopPast } from './past/tidy.ts'
import {
  cannot,
  checkRoom,
  EXAMPLE,
  findSource,
  findStopped,
  liftBar,
  startWatch,
  watchesAlready,
} from './start-watch.ts'
import { statusReply } from './status.ts'
import { type OrderingTeam, ownSlos } from './team.ts'
import { turnOff } from './turn-off.ts'

interface Order {
  readonly channel?: string | undefined
  /** How far back the offer to read the past goes. */
  readonly since?: string | undefined
  /** The asker has agreed to open the team's SLOs. */
  readonly opens?: boolean
}

/** An SLO that is saved in a shared channel would get all teams' outages. */
const FOR_TEAMS = ` If the SLOs are other teams', save none here. Each team watches this channel from its own, as in ${EXAMPLE}.`

/** Watching finds the outages of SLOs, so a team without one begins with a usual target. */
function firstSloForm({ channel, since }: Order, context: Context): Reply {
  const fields = [
    { name: 'name', label: 'What should I keep track of?', placeholder: 'site' },
    { name: 'target', label: 'Its target in percent', value: '99.9' },
    { name: 'window', label: 'Over', value: '30d' },
  ]
  const about = `This channel has no SLO yet. A usual first one is 99.9% over 30 days, which allows 43 minutes of downtime, and you can change it later. I'll then send what people write in ${channel ?? 'this channel'} to a language model, and keep the record from that.${channel ? '' : FOR_TEAMS}`
  const form = context.form('Start watching', about, fields, sloCall('watch', { turn: 'on', channel, since }))
  return { private: true, blocks: [form], answer: { type: 'review-form' } }
}

/** Another channel's people see the figures of its outages, and log them. So the SLOs have to be open. Resolves to a sentence on that. */
async function openSlos(slos: readonly SloRow[], { channel, since, opens }: Order, context: Context): Promise<string> {
  const closed = slos.filter(({ shared }) => shared !== OPEN)
  if (closed.length === 0) return ''
  const names = listText(closed.map(({ name }) => name))
  if (!opens) {
    const why = `To watch another channel, ${names} must be open. Every channel can then see the budget and the incidents with their notes, and log on it.`
    throw new Refusal('not-here', why).offering([
      { label: 'Open and watch', call: sloCall('watch', { turn: 'on', channel, since, opens: 'yes' }) },
    ])
  }
  const reader = await openReader(context)
  const edits = closed.map((slo) => changed('slo', storedSlo(slo, reader), { shared: OPEN }))
  await saveChange({ edits, summary: `open ${names}` }, reader)
  return `${names} ${closed.length > 1 ? 'are' : 'is'} now open.`
}

async function watchSource(given: Order, team: OrderingTeam): Promise<Reply> {
  const { workspace, place, channels, context } = team
  const slos = await ownSlos(team)
  if (!context.model?.mayWrite)
    throw cannot('Watching needs a language model with NINES_MODEL_WRITING on, and I have none here.')
  if (slos.length === 0) return firstSloForm(given, context)
  const { source, name, isIn } = await findSource(given.channel, team)
  if (await watchesAlready(source, team))
    return given.since ? orderPast(given.since, undefined, team) : statusReply('', team)
  await checkRoom(source, team)
  const opened = source === place ? '' : await openSlos(slos, given, context)
  if (!isIn) await channels.join?.(workspace, source)
  await startWatch(source, name, team)
  // This channel's own notice is public already.
  return {
    ...(await withPastOffer(await statusReply(opened, team), given.since, team)),
    ...(source !== place && { public: true }),
  }
}

async function turnOn(given: Order, team: OrderingTeam): Promise<Reply> {
  const { context } = team
  // A time that is refused mustn't leave a new watch behind.
  if (given.since) await readSince(given.since, team)
  if (given.channel) return watchSource(given, team)
  const wasBarred = await liftBar(team)
  if ((await ownSlos(team)).length > 0) return watchSource(given, team)
  if (wasBarred) return { ...(await statusReply('OK, teams may watch this channel again.', team)), public: true }
  if (!context.talkReader?.watcher.watchesOf(team)[0]) return watchSource(given, team)
  const stop = context.answerButton('Stop watching', sloCall('watch', { turn: 'off' }))
  return statusReply("I watch this channel for another channel's team. Any member can stop that.", team, [stop])
}

/** A watch can be ended after its operator has turned watching off, or its unread talk would stay in every verdict. */
export async function asOrder(
  context: Context,
  work: (team: OrderingTeam) => Promise<Reply>,
  { isEnding = false } = {},
): Promise<Reply> {
  const { asker, talkReader: talk, model } = context
  if (asker.direct || !seesChannel(asker))
    throw cannot("I never watch direct chats or private threads. Type that in your team's channel.")
  await checkDecider(await openReader(context))
  const team = talk && (talk.watcher.isOn || isEnding) && (await openTeam(context, talk.watcher))
  const needsModel = model?.mayWrite ? '' : ' It also needs a language model with NINES_MODEL_WRITING on.'
  if (!team) throw cannot(`Watching is off. Whoever runs me can turn it on with NINES_READ_THREADS=watch.${needsModel}`)
  return work(team).catch((error: unknown) => {
    if (error instanceof Refusal || isStoreDown(error) || error instanceof TypeError) throw error
    throw new Refusal('not-now', "I couldn't look that channel up just now. Try again in a minute.", EXAMPLE)
  })
}

/** Saves the SLO from the form, and goes on to watch. */
async function watchWithSlo({ name, target, window }: Raw, order: Order, team: OrderingTeam): Promise<Reply> {
  const saved = await set.call(sloCall('set', { name, target, window }).raw, team.context)
  const status = await turnOn(order, team)
  return { ...status, public: true, blocks: [...saved.blocks.slice(0, 1), ...status.blocks] }
}

export const watch = subcommand({
  about: "Have a language model keep the record from a channel's talk",
  changes: true,
  isForMembers: () => true,
  options: {
    turn: optional(oneOf('switch', ['on', 'off']), 'On by default'),
    channel: optional(
      words('text', 'a channel'),
      'Another public channel, or the beginning of their names, such as inc-*',
    ),
    since: optional(words('text', 'a time such as 90d'), 'Offers to read the past too, such as 90d or since a day'),
  },
  plumbing: {
    name: optional(sloName, "The team's first SLO"),
    target: set.options.target,
    window: set.options.window,
    opens: optional(yesOrNo, "Whether the team's SLOs may be opened"),
    terms: optional(words('text', 'a digest'), 'A digest of what the offer to read the past named'),
    past: optional(yesOrNo, 'Whether only the reading of the past stops'),
  },
  example: EXAMPLE,
  effect: ({ turn, channel = 'this channel' }) =>
    turn === 'off'
      ? { question: `Should I stop watching ${channel}?` }
      : goAhead(`That sends what people write in ${channel} to a language model, without anybody asking.`),
  run({ turn, channel, since, opens, terms, past }, context, raw): Promise<Reply> {
    if (past) return stopPast(context)
    if (turn === 'off')
      return asOrder(context, async (team) => turnOff(await findStopped(channel, team), team), { isEnding: true })
    if (since && !turn && !channel) return asOrder(context, (team) => orderPast(since, terms, team))
    const order = { channel, since, opens: opens === 'yes' }
    return asOrder(context, (team) => ('name' in raw ? watchWithSlo(raw, order, team) : turnOn(order, team)))
  },
})
