// Opens a channel to the workspace, closes it, or says which it is.

import { z } from 'zod'
import { OPEN, PRIVATE, SHARED } from '../../../core/access/rules.ts'
import type { Viewer } from '../../../core/access/viewer.ts'
import { sloCall } from '../../../core/call.ts'
import { buttons, compact, type Reply, text } from '../../../core/reply.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Change } from '../../../store/record.ts'
import { askFirst, saveChange } from '../../record/change.ts'
import { confirmation, type Turn } from '../../record/confirmation.ts'
import { checkDecider } from '../../slos/choose.ts'
import { choosing, openFreshReader } from './choices.ts'
import { answersGuestsText, guestsConfirmation } from './guests.ts'
import { closedSlosText, namesText, openSlosText, slosOf, WHAT_OPENS } from './texts.ts'

export const sharingAnswer = z.strictObject({ type: z.literal('sharing'), on: z.boolean() })
export type SharingReply = Reply<z.infer<typeof sharingAnswer>>

const IS_OPEN = "This channel is open, so any full member can read what I've stored here, from anywhere."
const STAYS = 'What I store here stays here, unless a member shares it.'

const isOpen = ({ open, place }: Viewer): boolean => open.has(place)

/** Why no choice can open it as things stand. Undefined if one can. */
function obstacleOf({ here }: Viewer): string | undefined {
  if (here?.visibility === 'public' || here?.visibility === 'private') return undefined
  return here?.visibility === 'missing'
    ? "I can't see this channel, so it's closed. Add me to it, and ask again."
    : "I can't tell yet who can read this channel, so it's closed for now. Ask again in a minute."
}

function stateText(viewer: Viewer): string {
  if (isOpen(viewer)) return IS_OPEN
  const why = viewer.here?.visibility === 'private' ? ", because it's private" : ''
  return `${obstacleOf(viewer) ?? `This channel is closed${why}.`} ${STAYS}`
}

export function statusReply(turn: Turn): SharingReply {
  const { viewer, context } = turn
  const on = isOpen(viewer)
  const button = on
    ? context.answerButton('Close this channel', sloCall('share', { what: 'off' }))
    : !obstacleOf(viewer) && context.button('Open this channel', sloCall('share', { what: 'reviews' }))
  const words = compact([text(stateText(viewer)), viewer.here?.answersGuests === 1 && answersGuestsText(turn)])
  return { blocks: [...words, ...buttons([button])], answer: { type: 'sharing', on } }
}

function slosText(wasOpen: boolean, { viewer, storedSlos }: Turn): string {
  const { place } = viewer
  if (isOpen(viewer)) return openSlosText(slosOf(place, storedSlos))
  const typed = [...slosOf(place, storedSlos, OPEN), ...slosOf(place, storedSlos, SHARED)]
  return compact([
    wasOpen && closedSlosText(slosOf(place, storedSlos)),
    typed.length > 0 && `Every channel still sees the figures of ${namesText(typed)}, as somebody has set.`,
  ]).join(' ')
}

/** It says how things are now, since the channel may have turned private while the button waited. */
export async function sharingConfirmation(change: Change, turn: Turn): Promise<SharingReply> {
  const ofGuests = guestsConfirmation(change, turn)
  if (ofGuests) return ofGuests
  const after = await openFreshReader(turn.context)
  const lines = compact([stateText(after.viewer), slosText(isOpen(turn.viewer), after)])
  return confirmation(change, [text(lines.join('\n'))], { type: 'sharing', on: isOpen(after.viewer) }, turn)
}

/** A channel that's closed anyway stores the choice too, so that neither turning public nor an admin opens it. */
export async function closeChannel(turn: Turn): Promise<SharingReply> {
  if (turn.viewer.here?.state === 'closed') return statusReply(turn)
  const edits = [await choosing({ state: 'closed' }, turn)]
  return sharingConfirmation(await saveChange({ edits, summary: 'close this channel' }, turn), turn)
}

function openingQuestion(isPrivate: boolean, { viewer: { place }, storedSlos }: Turn): string {
  const following = slosOf(place, storedSlos)
  const kept = slosOf(place, storedSlos, PRIVATE)
  return compact([
    `Should I open this ${isPrivate ? 'private ' : ''}channel to the workspace?`,
    `Any full member could then read and change what I store here, from anywhere: ${WHAT_OPENS}.`,
    isPrivate && "They'd also learn this channel's name.",
    following.length > 0 && `Every channel could see ${namesText(following)}, and log incidents.`,
    kept.length > 0 && `The figures of ${namesText(kept)} would stay private, but not the words.`,
  ]).join(' ')
}

export async function openChannel(turn: Turn): Promise<SharingReply> {
  const { viewer } = turn
  if (isOpen(viewer)) return statusReply(turn)
  await checkDecider(turn)
  const obstacle = obstacleOf(viewer)
  if (obstacle) throw new Refusal('unchecked', obstacle)
  const isPrivate = viewer.here?.visibility === 'private'
  const edits = [await choosing({ state: isPrivate ? 'opened' : null }, turn)]
  throw await askFirst({ edits, summary: 'open this channel' }, turn, openingQuestion(isPrivate, turn))
}
