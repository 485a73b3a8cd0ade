// /slo share: opens a channel to the workspace, or closes it.

import { z } from 'zod'
import { loadViewer } from '../../core/access/viewer.ts'
import { sloCall } from '../../core/call.ts'
import { optional } from '../../core/option.ts'
import { Refusal } from '../../core/refusal.ts'
import { buttons, type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { askFirst, type Change, saveChange } from '../../record/change.ts'
import { openReader, type Reader } from '../../record/reader.ts'
import { receipt, type Turn } from '../../record/receipt.ts'
import { added, changed } from '../../record/rows.ts'
import { checkDecider } from '../../slos/meant.ts'
import type { Edit } from '../../store/record.ts'
import type { SharingRow } from '../../store/schema.ts'
import { WHICH } from '../find.ts'
import { oneOf } from '../options.ts'
import { shareLines } from './share-lines.ts'

export const sharingAnswer = z.strictObject({ type: z.literal('sharing'), on: z.boolean() })
type SharingAnswer = z.infer<typeof sharingAnswer>

const EXAMPLE = '/slo share reviews'
const IS_ON = "This channel is open, so any member of the workspace can read what's written here."
const IS_OFF = "This channel is closed, so what's written here stays here."

function statusReply(isOn: boolean, { context }: Turn): Reply<SharingAnswer> {
  const button = isOn
    ? context.answerButton('Close this channel', sloCall('share', { what: 'off' }))
    : context.button('Open this channel', sloCall('share', { what: 'reviews' }))
  return { blocks: [text(isOn ? IS_ON : IS_OFF), ...buttons([button])], answer: { type: 'sharing', on: isOn } }
}

/** The edit that changes a choice of the viewer's channel. */
async function choosing(values: Partial<SharingRow>, { queries, workspace, viewer: { place } }: Reader): Promise<Edit> {
  const [before] = await queries.find('sharing', { workspace, place })
  return before
    ? changed('sharing', before, values)
    : added('sharing', { workspace, place, state: null, answersGuests: 0, ...values })
}

export async function sharingReceipt(change: Change, turn: Turn): Promise<Reply<SharingAnswer>> {
  const { open, place } = await loadViewer(turn.context)
  const on = open.has(place)
  return receipt(change, [text(on ? IS_ON : IS_OFF)], { type: 'sharing', on }, turn)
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
    if (what === 'teams')
      throw new Refusal(
        'not-here',
        "That's gone, because every team can read an open channel. Open this one, or press Share under a review.",
        EXAMPLE,
      )
    if (incident !== undefined) return shareLines(incident, context)
    const turn = await openReader(context)
    if (context.asker.direct || turn.viewer.isPrivate)
      throw new Refusal('not-here', "Only a channel can share its reviews. Type that in your team's channel.", EXAMPLE)
    const { open, place, here } = turn.viewer
    const isOn = open.has(place)
    if (what === undefined || (what === 'reviews' && isOn)) return statusReply(isOn, turn)
    if (what === 'off') {
      const edits = [await choosing({ state: 'closed' }, turn)]
      return sharingReceipt(await saveChange({ edits, summary: 'close this channel' }, turn), turn)
    }
    await checkDecider(turn)
    const edits = [await choosing({ state: here?.visibility === 'private' ? 'opened' : null }, turn)]
    const question =
      'Should I open this channel? Any full member can then read all that was stored here, from anywhere.'
    throw await askFirst({ edits, summary: 'open this channel' }, turn, question)
  },
})
