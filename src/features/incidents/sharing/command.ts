// /slo share: opens a channel to the workspace or closes it, and takes the buttons that share one review.

import { seesChannel } from '../../../core/access/checks.ts'
import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { optional } from '../../../core/option.ts'
import type { Reply } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { yesOrNo } from '../../../values/choice.ts'
import { openReader, threadReview } from '../../record/reader.ts'
import { checkMember } from '../../slos/choose.ts'
import { oneOf } from '../../slos/options.ts'
import { findReview, WHICH } from '../find.ts'
import { freeText } from '../options.ts'
import { closeChannel, openChannel, sharingAnswer, statusReply } from './channel.ts'
import { openFreshReader } from './choices.ts'
import { answerGuests } from './guests.ts'
import { openAll } from './open-all.ts'
import { askToShareEntries, askToSharePostmortem, shareChoice } from './review.ts'

const EXAMPLE = '/slo share reviews'

/** `teams` is gone, so no menu offers it. */
const SYNONYMS: Readonly<Record<string, 'reviews' | 'teams'>> = { on: 'reviews', teams: 'teams' }
const CHOICES = ['reviews', 'off', 'all', 'guests', 'no-guests'] as const
const SWITCH = oneOf<(typeof CHOICES)[number] | 'teams'>('switch', CHOICES, (given) =>
  Object.hasOwn(SYNONYMS, given.toLowerCase()) ? SYNONYMS[given.toLowerCase()] : undefined,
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
    confirmed: optional(freeText, 'A digest of the channels that the question was about'),
  },
  wording: { nouns: { what: 'setting' }, plan: ({ what = '' }) => PLANS.get(what.toLowerCase()) },
  example: EXAMPLE,
  job: 'Set up',
  unnamed: ['what'],
  answers: [sharingAnswer],
  async run({ what, incident, postmortem, confirmed }, context): Promise<Reply> {
    if (what === 'teams') throw await teamsAreGone(context)
    if (what === 'all') return openAll(confirmed, await openReader(context))
    if (incident !== undefined) throw await askToShare(incident, postmortem === 'yes', context)
    if (context.asker.direct || !seesChannel(context.asker))
      throw new Refusal('not-here', "Only a channel can be open. Type that in your team's channel.", EXAMPLE)
    const turn = await openFreshReader(context)
    if (what === undefined) return statusReply(turn)
    if (what === 'guests' || what === 'no-guests') return answerGuests(what === 'guests', turn)
    return what === 'off' ? closeChannel(turn) : openChannel(turn)
  },
})
