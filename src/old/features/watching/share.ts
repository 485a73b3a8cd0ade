// /slo share: lets the whole workspace read a channel's reviews, or ends that. Each channel that the team has watched is told first.

import { z } from 'zod'
import { isReading, loadSharingRows, ownSlos, tell } from '../../../assistant/watching/team.ts'
import { seesChannel } from '../../../core/access/checks.ts'
import { placeOf } from '../../../core/asker.ts'
import { sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { describeChannels, isInternalAndPublic, type WatchedChannel } from '../../../core/platform/watching.ts'
import { confirmation, Refusal } from '../../../core/refusal.ts'
import { type Button, buttons, code, compact, text } from '../../../core/reply.ts'
import { mention } from '../../../format/mentions.ts'
import { plural } from '../../../format/numbers.ts'
import { listText } from '../../../format/text.ts'
import { freeText, oneOf } from '../../../incidents/options.ts'
import { ifAnswered } from '../../../runtime/timeout.ts'
import { checkMember, SET_EXAMPLE } from '../../../slos/choose.ts'
import { sourcesOf } from '../../../store/line-sources.ts'
import { channelsOf } from '../../../store/past-readings.ts'
import type { SharingRow } from '../../../store/schema.ts'
import type { Effect } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { saveSlo } from '../slo/set.ts'
import { type Team, teamOf } from './channels.ts'

export const shareAnswer = z.strictObject({ type: z.literal('sharing'), on: z.boolean() })

const EXAMPLE = '/slo share reviews'
const cannot = (why: string): Refusal => new Refusal('not-here', why)

async function openTeam(context: Context): Promise<Team> {
  const { asker } = context
  const team = !asker.direct && seesChannel(asker) && (await teamOf(context, placeOf(asker)))
  if (team) return team
  throw cannot("Only a channel can share its reviews. Type that in your team's channel.")
}

/** Why the team's reviews can't be shared as things stand. Undefined if they can. */
async function findObstacle({ workspace, place, channels }: Team): Promise<string | undefined> {
  const channel = await ifAnswered(channels.describe(workspace, place))
  if (!channel) return "I can't tell who can read this channel, which I have to be a member of"
  if (channel.isShared) return 'another company can read this channel'
  return channel.isPrivate ? 'this channel is private' : undefined
}

async function checkMayShare(team: Team): Promise<void> {
  await checkMember(team.context)
  const obstacle = await findObstacle(team)
  if (obstacle) throw cannot(`I can't share these reviews, because ${obstacle}.`)
}

const sharingReply = (words: string, on: boolean, button?: Button): Reply => ({
  blocks: [text(words), ...buttons([button])],
  answer: { type: 'sharing', on } as z.infer<typeof shareAnswer>,
})

const stopButton = ({ context }: Team): Button | undefined =>
  context.answerButton('Stop sharing', sloCall('share', { what: 'off' }))

async function statusReply(team: Team): Promise<Reply> {
  if ((await loadSharingRows(team)).length === 0) {
    const share = team.context.button('Share them…', sloCall('share', { what: 'reviews' }))
    return sharingReply("This channel's reviews aren't shared with the workspace.", false, share)
  }
  const obstacle = await findObstacle(team)
  const words = obstacle
    ? `Sharing is paused, because ${obstacle}.`
    : "The workspace can read the reviews of this channel's shared SLOs."
  return sharingReply(words, true, stopButton(team))
}

/** Says what sharing shows, and offers to share the SLOs that aren't yet. */
async function planSharing(team: Team): Promise<Required<Pick<Effect, 'question' | 'call' | 'others'>>> {
  await checkMayShare(team)
  const { shared = [], kept = [] } = Object.groupBy(await ownSlos(team), (slo) => (slo.shared ? 'shared' : 'kept'))
  if (!shared[0] && !kept[0])
    throw new Refusal('no-slo', 'This channel has no SLO whose reviews I could share.', SET_EXAMPLE)
  const names = (slos: typeof shared): string => listText(slos.map(({ name }) => name))
  const withKept = sloCall('share-reviews', { slos: kept.map(({ id }) => id).join('\n') })
  const sentences = compact([
    `Should I let the whole workspace read the reviews of ${names(shared[0] ? shared : kept)}?`,
    'That shows their titles, causes, timelines and actions, earlier and unconfirmed ones too, and those of any SLO that you share later.',
    "Guests and other companies can't ask for them, but guests can read what members post in their channel.",
    !shared[0] && 'Every channel then sees the budget and the incidents too.',
    shared[0] && kept[0] && `It leaves out ${names(kept)}, unless you share that budget and its incidents too.`,
    (await loadSources(team))[0] && "The other channels that I've watched for you get a notice first.",
  ])
  const others = shared[0] && kept[0] ? [{ label: 'Share all SLOs too', call: withKept }] : []
  return { question: sentences.join(' '), call: shared[0] ? sloCall('share-reviews') : withKept, others }
}

/** The other channels that the team watches, has lines from, or is reading the past of. */
async function loadSources(team: Team): Promise<string[]> {
  const { store, place } = team
  const watched = (await store.watches.ofTeam(team)).filter(isReading).map(({ source }) => source)
  const ofLines = (await store.watches.linesFrom(team)).flatMap(sourcesOf).flatMap((each) => each.place ?? [])
  const past = await store.pastReadings.find(team)
  const ofPast =
    past?.state === 'running' ? channelsOf(past).flatMap(({ source, isTold }) => (isTold ? source : [])) : []
  return [...new Set([...watched, ...ofLines, ...ofPast])].filter((source) => source !== place)
}

/** A watched channel's notice said where its findings go. Resolves to whether its lines may go further from now on. */
async function tellSource(
  source: string,
  channel: WatchedChannel | undefined,
  home: string,
  team: Team,
): Promise<boolean> {
  const { workspace, place, watcher, context, now } = team
  if (!isInternalAndPublic(channel)) return false
  if (channel?.isArchived) return true
  const words = `${mention(context.asker.person)} has shared the reviews of ${home}, so the whole workspace can now read what I find here for that team, and what I found earlier. Any member can stop the watch here with `
  const notice = [words, code(context.typed('/slo watch off'))]
  return (
    (await tell(watcher.poster, { workspace, place: source }, `share-${place}-${now}`, ...notice)).outcome === 'posted'
  )
}

async function tellSources(team: Team): Promise<Pick<SharingRow, 'source' | 'isTold'>[]> {
  const { workspace, place, channels } = team
  const told = (await loadSharingRows(team)).flatMap(({ source, isTold }) => (isTold ? source : []))
  const sources = (await loadSources(team)).filter((source) => !told.includes(source))
  const facts = await describeChannels(channels, workspace, sources.length > 0 ? [place, ...sources] : [])
  const home = facts.get(place)?.name
  const rows: Pick<SharingRow, 'source' | 'isTold'>[] = []
  for (const source of sources) {
    const isTold = await tellSource(source, facts.get(source), home ? `#${home}` : 'another channel', team)
    rows.push({ source, isTold: isTold ? 1 : 0 })
  }
  return rows
}

export const shareReviews = subcommand({
  about: "Share this channel's reviews, once a member has said yes",
  traits: { ignoresReview: true },
  hidden: 'plumbing',
  changes: true,
  waits: true,
  options: { slos: optional(freeText, 'The ids of the SLOs to share too, one a line') },
  async run({ slos: ids = '' }, context): Promise<Reply> {
    const team = await openTeam(context)
    await checkMayShare(team)
    const sources = await tellSources(team)
    const added = (await ownSlos(team)).filter(({ id, shared }) => !shared && ids.split('\n').includes(id))
    for (const { name } of added) await saveSlo(name, { shared: 1 }, context)
    const isNew = await team.store.sharing.start(team, sources)
    const names =
      listText((await ownSlos(team)).flatMap(({ name, shared }) => (shared ? name : []))) || 'any shared SLO'
    const untold = sources.filter(({ isTold }) => !isTold).length
    const words = compact([
      `${mention(context.asker.person)} has shared this channel's reviews, so the whole workspace can read those of ${names}.`,
      untold > 0 &&
        `That leaves out the lines from ${plural(untold, 'watched channel')} that I couldn't tell, or that isn't public. Share again once I can post there.`,
    ])
    if (!isNew && !added[0] && !sources[0]) return { ...(await statusReply(team)), private: true }
    return { ...sharingReply(words.join(' '), true, stopButton(team)), public: true }
  },
})

async function stopSharing(team: Team): Promise<Reply> {
  const { context, store } = team
  await checkMember(context)
  if (!(await store.sharing.stop(team))) return statusReply(team)
  const words = `${mention(context.asker.person)} has stopped sharing this channel's reviews. What I've posted elsewhere stays, and shared SLOs still show their budgets and incidents.`
  return { ...sharingReply(words, false), public: true }
}

export const shareSubcommand = subcommand({
  about: "Let the whole workspace read this channel's reviews, or end that",
  traits: { ignoresReview: true },
  hidden: 'askable',
  changes: true,
  waits: true,
  options: {
    what: optional(
      oneOf('switch', ['reviews', 'off'], (given) => (given === 'on' ? 'reviews' : undefined)),
      'reviews or off. Without it, I say how things stand',
    ),
  },
  example: EXAMPLE,
  async effect({ what }, context): Promise<Effect | undefined> {
    if (what === 'reviews') return planSharing(await openTeam(context))
    return what && { question: "Should I stop sharing this channel's reviews?" }
  },
  async run({ what }, context): Promise<Reply> {
    const team = await openTeam(context)
    if (what !== 'reviews') return what === 'off' ? stopSharing(team) : statusReply(team)
    const { question, call, others } = await planSharing(team)
    throw confirmation(question, call, others)
  },
})
