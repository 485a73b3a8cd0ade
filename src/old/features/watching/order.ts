// /slo watch: turns a team's watches on and off, and shows how far they've read.

import { orderPast, readSince, withPastOffer } from '../../../assistant/watching/past/offer-past.ts'
import {
  cannot,
  checkRoom,
  EXAMPLE,
  findSource,
  findStopped,
  liftBar,
  startWatch,
  watchesAlready,
} from '../../../assistant/watching/start-watch.ts'
import { bareWatch, ownSlos } from '../../../assistant/watching/team.ts'
import { isMember, seesChannel, seesWatches } from '../../../core/access/checks.ts'
import { OPEN } from '../../../core/access/rules.ts'
import { placeOf } from '../../../core/asker.ts'
import { sloCall } from '../../../core/call.ts'
import { needed, optional } from '../../../core/option.ts'
import { caveat, ranked, withParts } from '../../../core/parts.ts'
import { Refusal } from '../../../core/refusal.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { goAhead } from '../../../core/subcommand.ts'
import { withStore } from '../../../core/with-store.ts'
import { listText } from '../../../format/text.ts'
import { freeText, oneOf } from '../../../incidents/options.ts'
import { checkMember } from '../../../slos/choose.ts'
import { isStoreDown } from '../../../store/errors.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { Effect } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { saveSlo } from '../slo/set.ts'
import { set } from '../slo/set-command.ts'
import { type Team, teamOf } from './channels.ts'
import { statusReply } from './status.ts'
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
  const form = context.form(
    'Start watching',
    about,
    fields,
    sloCall('watch-first', { channel, since }),
    sloCall('watch', { turn: 'on', channel, since }),
  )
  return { private: true, blocks: [form], answer: { type: 'review-form' } }
}

/** A watch can be ended after its operator has turned watching off, or its unread talk would stay in every verdict. */
async function openTeam(context: Context, isEnding: boolean): Promise<Team> {
  const { asker } = context
  if (asker.direct || !seesChannel(asker))
    throw cannot("I never watch direct chats or private threads. Type that in your team's channel.")
  const team = await teamOf(context, placeOf(asker))
  if (team && (team.watcher.isOn || isEnding)) return team
  const needsModel = context.model?.mayWrite ? '' : ' It also needs a language model with NINES_MODEL_WRITING on.'
  throw cannot(`Watching is off. Whoever runs me can turn it on with NINES_READ_THREADS=watch.${needsModel}`)
}

/** Another channel's people see the figures of its outages, and log them. So the SLOs have to be open. */
async function checkOpen(slos: readonly SloRow[], { channel, since, opens }: Order, { context }: Team): Promise<void> {
  const closed = slos.filter(({ shared }) => shared !== OPEN).map(({ name }) => name)
  if (opens) for (const name of closed) await saveSlo(name, { shared: OPEN }, context)
  if (opens || closed.length === 0) return
  const why = `To watch another channel, ${listText(closed)} must be open. Every channel can then see the budget and the incidents with their notes, and log on it.`
  throw new Refusal('not-here', why).offering([
    { label: 'Open and watch', call: sloCall('open-and-watch', { channel, since }) },
  ])
}

/** Several teams may watch one channel, but few would expect what follows from that. */
async function otherTeamsText(source: string, { workspace, place, store }: Team): Promise<string | undefined> {
  const others = (await store.watches.ofSource(workspace, source)).filter(
    (row) => row.place !== place && row.state === 'on',
  )
  return (
    others[0] &&
    `Another team watches that too, so each team gets its own review of a shared outage. docs/teams.md in my manual has a set-up with just one.`
  )
}

async function watchSource(given: Order, team: Team): Promise<Reply> {
  const { channel, since, opens } = given
  const { workspace, place, context, channels } = team
  const slos = await ownSlos(team)
  if (!context.model?.mayWrite)
    throw cannot('Watching needs a language model with NINES_MODEL_WRITING on, and I have none here.')
  if (slos.length === 0) return firstSloForm(given, context)

  const { source, name, isIn } = await findSource(channel, team)
  if (await watchesAlready(source, team)) return since ? orderPast(since, undefined, team) : statusReply('', team)
  await checkRoom(source, team)
  if (source !== place) await checkOpen(slos, given, team)
  if (!isIn) await channels.join?.(workspace, source)
  await startWatch(source, name, team)

  const opened = `${listText(slos.map((slo) => slo.name))} ${slos.length > 1 ? 'are' : 'is'} now open.`
  const offered = await withPastOffer(await statusReply(opens ? opened : '', team), since, team)
  const status = withParts(offered, caveat(await otherTeamsText(source, team)))
  // This channel's own notice is public already.
  return source === place ? status : { ...status, public: true }
}

async function turnOn(given: Order, team: Team): Promise<Reply> {
  const { workspace, place, context, watcher } = team
  // A time that is refused mustn't leave a new watch behind.
  if (given.since) await readSince(given.since, team)
  if (given.channel) return watchSource(given, team)
  const wasBarred = await liftBar(team)
  const hasSlos = (await ownSlos(team)).length > 0
  if (!hasSlos && wasBarred)
    return { ...(await statusReply('OK, teams may watch this channel again.', team)), public: true }
  if (!hasSlos && watcher.isWatched(workspace, place))
    return statusReply("I watch this channel for another channel's team. Any member can stop that.", team, [
      context.answerButton('Stop watching', sloCall('watch', { turn: 'off' })),
    ])
  return watchSource(given, team)
}

async function order(context: Context, work: (team: Team) => Promise<Reply>, isEnding = false): Promise<Reply> {
  await checkMember(context)
  return work(await openTeam(context, isEnding)).catch((error: unknown) => {
    if (error instanceof Refusal || isStoreDown(error) || error instanceof TypeError) throw error
    throw new Refusal('not-now', "I couldn't look that channel up just now. Try again in a minute.", EXAMPLE)
  })
}

const CHANNEL = optional(freeText, 'Another public channel, or the beginning of their names, such as inc-*')
const SINCE = optional(freeText, 'Offers to read the past too, such as 90d or since a day')

export const watchSubcommand = subcommand({
  about: "Have a language model keep the record from a channel's talk",
  changes: true,
  waits: true,
  options: {
    turn: optional(oneOf('switch', ['on', 'off']), 'On by default'),
    channel: CHANNEL,
    since: SINCE,
  },
  example: EXAMPLE,
  effect: ({ turn, channel = 'this channel' }): Effect | undefined =>
    turn === 'off'
      ? { question: `Should I stop watching ${channel}?` }
      : goAhead(`That sends what people write in ${channel} to a language model, without anybody asking.`),
  run({ turn, channel, since }, context) {
    if (turn === 'off') return order(context, async (team) => turnOff(await findStopped(channel, team), team), true)
    if (since && !turn && !channel) return order(context, (team) => orderPast(since, undefined, team))
    return order(context, (team) => turnOn({ channel, since }, team))
  },
})

export const watchFirst = subcommand({
  about: "Save the form's SLO, and go on to watch",
  hidden: 'plumbing',
  changes: true,
  options: {
    name: set.options.name,
    target: set.options.target,
    window: set.options.window,
    channel: CHANNEL,
    since: SINCE,
  },
  async run({ channel, since }, context, { name, target, window }): Promise<Reply> {
    await checkMember(context)
    const saved = await delegateTo(sloCall('set', { name, target, window }), context)
    return { ...saved, nextCalls: [sloCall('watch', { turn: 'on', channel, since })] }
  },
})

export const pastRead = subcommand({
  about: "Have a language model read the watched channels' past",
  hidden: 'plumbing',
  changes: true,
  waits: true,
  options: { since: needed(freeText, 'How far back'), terms: needed(freeText, 'A digest of what the offer named') },
  run: ({ since, terms }, context) => order(context, (team) => orderPast(since, terms, team)),
})

export const openAndWatch = subcommand({
  about: "Open this channel's SLOs, and watch another channel for them",
  hidden: 'plumbing',
  changes: true,
  waits: true,
  options: { channel: CHANNEL, since: SINCE },
  run: ({ channel, since }, context) => order(context, (team) => turnOn({ channel, since, opens: true }, team)),
})

/** Offers watching under a saved SLO or a logged outage, once in a channel where it's possible. */
export async function withWatchOffer(reply: Reply, context: Context): Promise<Reply> {
  const { asker, model, watcher } = context
  const hasSaved = reply.answer.type === 'slo' || (reply.answer.type === 'incident' && reply.receipts?.[0])
  const mayWatch =
    hasSaved &&
    watcher?.isOn &&
    model?.mayWrite &&
    asker.channelReader &&
    !reply.private &&
    !reply.nextCalls?.some(({ form }) => form === 'watch') &&
    !watcher.isWatched(asker.workspace, placeOf(asker))
  const team = mayWatch && (await teamOf(context, placeOf(asker)))
  if (!team || !(await ownSlos(team))[0] || (await team.store.watches.ofTeam(team))[0]) return reply
  if (!(await isMember(asker)) || !(await seesWatches(asker))) return reply
  if (!(await withStore(context, ({ watches }) => watches.add(bareWatch('', 'offered', team))))) return reply
  const button = ranked('extra', context.answerButton('Watch this channel', sloCall('watch', { turn: 'on' })))
  return withParts(
    reply,
    caveat('I can keep this record by myself, if a language model may read what people write here.'),
    { ...button, isKept: true },
  )
}
