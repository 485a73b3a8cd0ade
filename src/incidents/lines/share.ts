// /slo share: lets the whole workspace read a channel's reviews, or ends that, or shares one review with its teams.

import { z } from 'zod'
import { sloCall } from '../../core/call.ts'
import { optional } from '../../core/option.ts'
import { describeChannels } from '../../core/platform/watching.ts'
import { Refusal } from '../../core/refusal.ts'
import { buttons, compact, type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { listText } from '../../format/text.ts'
import { askFirst, type Change, saveChange } from '../../record/change.ts'
import { openReader, type Reader } from '../../record/reader.ts'
import { editsOf, receipt, type Turn } from '../../record/receipt.ts'
import { added, deleted } from '../../record/rows.ts'
import { SET_EXAMPLE } from '../../slos/choose.ts'
import { checkDecider, storedSlo } from '../../slos/meant.ts'
import { sourcesOf } from '../../store/line-sources.ts'
import type { Edit } from '../../store/record.ts'
import type { SharingRow, SloRow } from '../../store/schema.ts'
import { WHICH } from '../find.ts'
import { oneOf } from '../options.ts'
import { handOver } from './hand-over.ts'
import { shareLines } from './share-lines.ts'

export const sharingAnswer = z.strictObject({ type: z.literal('sharing'), on: z.boolean() })
type SharingAnswer = z.infer<typeof sharingAnswer>

const EXAMPLE = '/slo share reviews'
const IS_ON = "The workspace can read the reviews of this channel's shared SLOs."
const IS_OFF = "This channel's reviews aren't shared with the workspace."

/** Why the channel's reviews can't be shared as things stand. Undefined if they can. */
async function findObstacle({ context, workspace, viewer }: Reader): Promise<string | undefined> {
  const channel = (await describeChannels(context.channels, workspace, [viewer.place])).get(viewer.place)
  if (!channel) return "I can't tell who can read this channel. I have to be a member of it"
  if (channel.isShared) return 'another company can read this channel'
  return channel.isPrivate ? 'this channel is private' : undefined
}

async function statusReply(isOn: boolean, turn: Turn): Promise<Reply<SharingAnswer>> {
  const { context } = turn
  const obstacle = await findObstacle(turn)
  const words = obstacle ? `Sharing is paused, because ${obstacle}.` : IS_ON
  const mayShare = !obstacle && turn.slos.some(({ place }) => place === turn.viewer.place)
  const button = isOn
    ? context.answerButton('Stop sharing', sloCall('share', { what: 'off' }))
    : mayShare && context.button('Share them…', sloCall('share', { what: 'reviews' }))
  return { blocks: [text(isOn ? words : IS_OFF), ...buttons([button])], answer: { type: 'sharing', on: isOn } }
}

/** The team's own row, and one for each watched channel that its lines came from. Those haven't had a notice, so their lines stay here. */
async function sharingEdits(
  rows: readonly SharingRow[],
  { queries, workspace, viewer: { place } }: Reader,
): Promise<Edit[]> {
  const lines = await queries.find('line', { workspace, place })
  const watched = lines
    .flatMap(sourcesOf)
    .flatMap((source) => (source.place && source.place !== place ? source.place : []))
  const sources = [...new Set(['', ...watched])].filter((source) => !rows.some((row) => row.source === source))
  return sources.map((source) => added('sharing', { workspace, place, source, isTold: source === '' ? 1 : 0 }))
}

const namesOf = (slos: readonly SloRow[]): string => listText(slos.map(({ name }) => name))

async function askToShare(rows: readonly SharingRow[], turn: Turn): Promise<Refusal> {
  const obstacle = await findObstacle(turn)
  if (obstacle) return new Refusal('not-here', `I can't share these reviews, because ${obstacle}.`, '/slo share')
  const own = turn.slos.filter(({ place }) => place === turn.viewer.place)
  if (own.length === 0)
    return new Refusal('no-slo', 'This channel has no SLO whose reviews I could share.', SET_EXAMPLE)
  const { shared = [], kept = [] } = Object.groupBy(own, (slo) => (slo.shared ? 'shared' : 'kept'))
  // Without a shared SLO nobody could read a review, so the same Yes shares those too.
  const opened = shared.length > 0 ? [] : kept.map((slo) => storedSlo(slo, turn))
  const ofSlos = opened.map((before): Edit => ({ kind: 'slo', before, after: { ...before, shared: 1 } }))
  const ofSharing = await sharingEdits(rows, turn)
  const question = compact([
    `Should I let the whole workspace read the reviews of ${namesOf(shared.length > 0 ? shared : kept)}?`,
    'That shows their titles, causes, timelines and actions, earlier and unconfirmed ones too, and those of any SLO that you share later.',
    "Guests and other companies can't ask for them, but guests can read what members post in their channel.",
    opened.length > 0 && 'Every channel then sees the budget and the incidents too.',
    opened.length === 0 && kept.length > 0 && `It leaves out ${namesOf(kept)}, which you haven't shared.`,
    ofSharing.length > 1 && 'It leaves out what I found in other channels.',
  ])
  return askFirst(
    { edits: [...ofSharing, ...ofSlos], summary: "share this channel's reviews" },
    turn,
    question.join(' '),
  )
}

export function sharingReceipt(change: Change, turn: Turn): Reply<SharingAnswer> {
  const on = editsOf('sharing', change).some(({ after }) => after?.source === '')
  return receipt(
    change,
    [text(on ? IS_ON : "I've stopped sharing this channel's reviews.")],
    { type: 'sharing', on },
    turn,
  )
}

export const share = subcommand({
  about: "Share this channel's reviews with the workspace, or one review with the teams that it hit",
  assistant: { kind: 'ask', usage: 'teams (gives the teams a review held here)' },
  hidden: 'askable',
  changes: true,
  isForMembers: ({ what, incident }) => what === 'reviews' || what === 'teams' || incident !== undefined,
  options: {
    what: optional(
      oneOf('switch', ['reviews', 'teams', 'off'], (given) => (given === 'on' ? 'reviews' : undefined)),
      'reviews, teams or off. Without it, I say how things stand',
    ),
  },
  plumbing: { incident: WHICH.incident },
  example: EXAMPLE,
  async run({ what, incident }, context): Promise<Reply> {
    if (what === 'teams') return handOver(incident, context)
    if (incident !== undefined) return shareLines(incident, context)
    const turn = await openReader(context)
    if (context.asker.direct || turn.viewer.isPrivate)
      throw new Refusal('not-here', "Only a channel can share its reviews. Type that in your team's channel.", EXAMPLE)
    const rows = await turn.queries.find('sharing', { workspace: turn.workspace, place: turn.viewer.place })
    const isOn = rows.some(({ source }) => source === '')
    if (what !== (isOn ? 'off' : 'reviews')) return statusReply(isOn, turn)
    if (what === 'off') {
      const edits = rows.map((row) => deleted('sharing', row))
      return sharingReceipt(await saveChange({ edits, summary: "stop sharing this channel's reviews" }, turn), turn)
    }
    await checkDecider(turn)
    throw await askToShare(rows, turn)
  },
})
