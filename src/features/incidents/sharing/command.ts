// /slo share decides who can read what a channel has stored.
//
// "/slo share reviews" opens the whole channel (channel.ts), and the button Share with the workspace opens one review (review.ts).

import { reachBeyond } from '../../../core/access/rules.ts'
import { asWriter, seesChannel } from '../../../core/access/viewer.ts'
import { askToConfirm } from '../../../core/ask-first.ts'
import { homeCall, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { optional } from '../../../core/option.ts'
import { buttons, compact, type Reply, text } from '../../../core/reply.ts'
import { isAsShown, shownFor } from '../../../core/shown.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { ifAnswered } from '../../../lib/runtime/timeout.ts'
import type { PlaceRow } from '../../../store/schema.ts'
import { type Db, table } from '../../../store/table.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { saveChange } from '../../record/change.ts'
import type { Turn } from '../../record/confirmation.ts'
import { openReader, threadReview } from '../../record/reader.ts'
import { changed } from '../../record/rows.ts'
import { checkDecider, checkMember } from '../../slos/choose.ts'
import { oneOf } from '../../slos/options.ts'
import { findReview, WHICH } from '../find.ts'
import {
  answerGuests,
  closeChannel,
  openChannel,
  openFreshReader,
  type SharingReply,
  sharingAnswer,
  statusReply,
  WHAT_OPENS,
} from './channel.ts'
import { askToShareEntries, askToSharePostmortem, shareChoice } from './review.ts'

const MOST_NAMED = 20

const placeQueries = (db: Db) => ({
  publicOnes: (workspace: string): Promise<PlaceRow[]> =>
    table(db, 'places').select({ workspace, visibility: 'public' }).orderBy('name').orderBy('place').execute(),
  oweNotice: ({ workspace, place }: PlaceRow): Promise<number> =>
    table(db, 'places').update({ workspace, place }, { owedNotice: 'opened' }),
})

async function checkAdmin(turn: Turn): Promise<void> {
  const { asker } = turn.context
  await checkMember(turn.context)
  await checkDecider(turn)
  if (!asker.manager && !(await ifAnswered(asker.manages?.())))
    throw new Refusal('not-yours', 'Only an admin can open all channels at once. Any member can open this one.')
}

function openAllQuestion(channels: readonly PlaceRow[], hasChanged: boolean): string {
  const unnamed = channels.length - MOST_NAMED
  const names = compact([
    ...channels.slice(0, MOST_NAMED).map(({ name }) => `#${name}`),
    unnamed > 0 && `${unnamed} more`,
  ])
  return compact([
    hasChanged && 'The list has changed since I asked.',
    `Should I open ${listText(names)}?`,
    `Any full member could then read and change what I store there, from anywhere: ${WHAT_OPENS}.`,
    "Every channel could log incidents on their SLOs, also on those that aren't shared now. Only each channel can take that back.",
  ]).join(' ')
}

/** /slo share all: lets an admin open the public channels that have stayed closed since the upgrade to 3.0. */
async function openAll(asked: Turn): Promise<SharingReply> {
  const { context, workspace, queries, store, viewer } = asked
  await checkAdmin(asked)
  const upgraded = await queries.find('sharing', { workspace, state: 'upgraded' })
  const rows = new Map(upgraded.map((row) => [row.place, row]))
  const turn = await openFreshReader(context, [...rows.keys()])
  const channels = (await store.use(placeQueries).publicOnes(workspace)).filter(({ place }) => rows.has(place))
  if (channels.length === 0)
    throw new Refusal(
      'changed-since',
      "I know of no public channel that's still closed from the upgrade. One that was closed on purpose has to open itself.",
    )
  const places = new Set(channels.map(({ place }) => place))
  if (!isAsShown([...places], context)) {
    reachBeyond(viewer)
    const question = openAllQuestion(channels, context.digest !== undefined)
    throw askToConfirm(question, shownFor([...places], sloCall('share', { what: 'all' })))
  }
  const edits = upgraded
    .filter(({ place }) => places.has(place))
    .map((row) => changed('sharing', row, { state: null }))
  // The admin decides for channels that they aren't in.
  const writer = { ...turn, context: { ...context, asker: asWriter(context.asker) } }
  await saveChange({ edits, summary: 'open all public channels' }, writer)
  for (const channel of channels) await store.use(placeQueries).oweNotice(channel)
  const words = `I've opened ${plural(channels.length, 'public channel')}, and I'll tell each one that has SLOs.`
  const on = places.has(viewer.place) || turn.viewer.open.has(viewer.place)
  return {
    public: true,
    blocks: [text(words), ...buttons([context.button('Continue setup', homeCall('setup'))])],
    answer: { type: 'sharing', on },
  }
}

const EXAMPLE = '/slo share reviews'

/** `teams` is gone, so no menu offers it. */
const SYNONYMS = new Map<string, 'reviews' | 'teams'>([
  ['on', 'reviews'],
  ['teams', 'teams'],
])
const CHOICES = ['reviews', 'off', 'all', 'guests', 'no-guests'] as const
const SWITCH = oneOf<(typeof CHOICES)[number] | 'teams'>('switch', CHOICES, (typed) =>
  SYNONYMS.get(typed.toLowerCase()),
)

/** What follows "Should I". */
const PLANS = new Map([
  ['reviews', 'open this channel to the workspace'],
  ['off', 'close this channel, so that what I store here stays here'],
])

async function teamsAreGone(context: Context): Promise<Refusal> {
  const turn = await openReader(context)
  const { open, place, isPrivate } = turn.viewer
  const gone = "I don't share with single teams any more."
  if (open.has(place) && !isPrivate)
    return new Refusal('changed-since', `${gone} This channel is open, so every team can read its reviews already.`)
  const seen = await threadReview(turn)
  const ofReview = seen && shareChoice(seen, turn)
  const message = `${gone} Press Share with the workspace under a review, or open the whole channel.`
  return new Refusal('not-here', message, EXAMPLE).offering(ofReview ? [ofReview] : [])
}

async function askToShare(incident: string, isPostmortem: boolean, context: Context): Promise<Refusal> {
  await checkMember(context)
  if (context.asker.forwarded !== undefined)
    return new Refusal('not-yours', "I don't take that from a forwarded message. Type it yourself.")
  const turn = await openReader(context)
  const seen = await findReview({ incident }, sloCall('share', { incident }), turn)
  return isPostmortem ? askToSharePostmortem(seen, turn) : askToShareEntries(seen, turn)
}

export const share = subcommand({
  about: 'Open this channel to the workspace, or close it',
  assistant: { kind: 'ask', usage: 'reviews (opens this channel) or off (closes it)' },
  hidden: 'askable',
  changes: true,
  checksShown: true,
  isForMembers: ({ what, incident }) => (what !== undefined && what !== 'off') || incident !== undefined,
  options: {
    what: optional(
      SWITCH,
      'reviews opens it, off closes it, all is for admins, and guests or no-guests sets Always answer here',
    ),
  },
  plumbing: {
    incident: WHICH.incident,
    postmortem: optional(yesOrNo, "That review's postmortem, and not its entries"),
  },
  wording: { nouns: { what: 'setting' }, plan: ({ what = '' }) => PLANS.get(what.toLowerCase()) },
  example: EXAMPLE,
  job: 'Set up',
  unnamed: ['what'],
  answers: [sharingAnswer],
  async run({ what, incident, postmortem }, context): Promise<Reply> {
    if (what === 'teams') throw await teamsAreGone(context)
    if (what === 'all') return openAll(await openReader(context))
    if (incident !== undefined) throw await askToShare(incident, postmortem === 'yes', context)
    if (context.asker.direct || !seesChannel(context.asker))
      throw new Refusal('not-here', "Only a channel can be open. Type that in your team's channel.", EXAMPLE)
    const turn = await openFreshReader(context)
    if (what === undefined) return statusReply(turn)
    if (what === 'guests' || what === 'no-guests') return answerGuests(what === 'guests', turn)
    return what === 'off' ? closeChannel(turn) : openChannel(turn)
  },
})
