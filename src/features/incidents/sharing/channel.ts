// Opens a channel to the workspace, closes it, says which it is, and sets what its guests may read.

import { z } from 'zod'
import { FOLLOWS_CHANNEL, OPEN, PRIVATE, SHARED } from '../../../core/access/rules.ts'
import { hasOtherCompany, type Viewer, viewerOf } from '../../../core/access/viewer.ts'
import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Block, buttons, code, compact, type Reply, text } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { ifAnswered } from '../../../lib/runtime/timeout.ts'
import { placeStates } from '../../../store/queries/place-states.ts'
import type { Change, Edit } from '../../../store/record.ts'
import type { SharingRow, SloRow } from '../../../store/schema.ts'
import { askFirst, saveChange } from '../../record/change.ts'
import { confirmation, editsOf, type Turn } from '../../record/confirmation.ts'
import { openReader, type Reader } from '../../record/reader.ts'
import { added, changed } from '../../record/rows.ts'
import { checkDecider } from '../../slos/choose.ts'

const MOST_NAMED = 5

export const WHAT_OPENS =
  'review entries, postmortems, uploads, label values, and decisions with their names and reasons, earlier ones too'

/** A channel's stored SLOs with this setting. */
export const slosOf = (
  place: string,
  stored: readonly SloRow[],
  shared: SloRow['shared'] = FOLLOWS_CHANNEL,
): SloRow[] => stored.filter((slo) => slo.place === place && slo.shared === shared && !slo.removed)

export function namesText(slos: readonly SloRow[]): string {
  const names = slos.map(({ name }) => name)
  if (names.length <= MOST_NAMED + 1) return listText(names)
  return listText([...names.slice(0, MOST_NAMED), plural(names.length - MOST_NAMED, 'more SLO')])
}

/** Says that other channels no longer see these SLOs. Empty if there are none. */
export const closedSlosText = (slos: readonly SloRow[]): string =>
  slos.length > 0
    ? `Other channels can't see ${namesText(slos)} any more, so outages that people report there no longer count. What counts already goes on counting.`
    : ''

/** Says that every channel sees these SLOs. Empty if there are none. */
export const openSlosText = (slos: readonly SloRow[]): string =>
  slos.length > 0
    ? `Every channel can see ${namesText(slos)}, and an outage that's reported in a public one counts.`
    : ''

/** Opens the record after asking the platform whether these channels are public, since a stored state may be minutes old. */
export async function openFreshReader(context: Context, places = [viewerOf(context.asker).place]): Promise<Turn> {
  const { workspace, now } = context.asker
  const states = (await context.store()).use(placeStates)
  const located = await ifAnswered(context.channels?.locate?.(workspace, places))
  for (const [place, facts] of located ?? []) await states.note({ workspace, place }, facts, now.epochMilliseconds)
  return openReader(context)
}

/** The edit that changes a choice of the viewer's channel. */
async function sharingEdit(
  values: Partial<SharingRow>,
  { queries, workspace, viewer: { place } }: Reader,
): Promise<Edit> {
  const [before] = await queries.find('sharing', { workspace, place })
  return before
    ? changed('sharing', before, values)
    : added('sharing', { workspace, place, state: null, answersGuests: 0, ...values })
}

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

/** Says what opening or closing the channel means for its SLOs. */
function slosText(wasOpen: boolean, { viewer, storedSlos }: Turn): string {
  const { place } = viewer
  if (isOpen(viewer)) return openSlosText(slosOf(place, storedSlos))
  const sharedByHand = [...slosOf(place, storedSlos, OPEN), ...slosOf(place, storedSlos, SHARED)]
  return compact([
    wasOpen && closedSlosText(slosOf(place, storedSlos)),
    sharedByHand.length > 0 &&
      `Every channel still sees the figures of ${namesText(sharedByHand)}, as somebody has set.`,
  ]).join(' ')
}

/** Says whether the channel is open after a change. It looks again, since it may have turned private while the button waited. */
export async function sharingConfirmation(change: Change, turn: Turn): Promise<SharingReply> {
  const ofGuests = guestsConfirmation(change, turn)
  if (ofGuests) return ofGuests
  const after = await openFreshReader(turn.context)
  const lines = compact([stateText(after.viewer), slosText(isOpen(turn.viewer), after)])
  return confirmation(change, [text(lines.join('\n'))], { type: 'sharing', on: isOpen(after.viewer) }, turn)
}

/** Closes the channel. One that's closed anyway stores the choice too, so that neither turning public nor an admin opens it. */
export async function closeChannel(turn: Turn): Promise<SharingReply> {
  if (turn.viewer.here?.state === 'closed') return statusReply(turn)
  const edits = [await sharingEdit({ state: 'closed' }, turn)]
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
  const edits = [await sharingEdit({ state: isPrivate ? 'opened' : null }, turn)]
  throw await askFirst({ edits, summary: 'open this channel' }, turn, openingQuestion(isPrivate, turn))
}

const answersGuestsText = ({ context }: Turn): Block =>
  text(
    "Members' answers, cards and posts here may have what's from other channels, and this channel's guests can read that. ",
    "Guests can't ask for it themselves. To stop that, type ",
    code(context.typed('/slo share no-guests')),
  )

const ONLY_OWN = "If guests read along here, I only post what's this channel's own. A member gets the rest alone."

/** Confirms that **Always answer here** was turned on or off. Undefined if the change is about something else. */
function guestsConfirmation(change: Change, turn: Turn): SharingReply | undefined {
  const [edit] = editsOf('sharing', change)
  const isOn = edit?.after?.answersGuests === 1
  if (isOn === (edit?.before?.answersGuests === 1)) return undefined
  const blocks = [isOn ? answersGuestsText(turn) : text(ONLY_OWN)]
  return confirmation(change, blocks, { type: 'sharing', on: isOpen(turn.viewer) }, turn)
}

/** **Always answer here**: lets a channel with guests have answers, cards and posts with what's from other channels. */
export async function answerGuests(isOn: boolean, turn: Turn): Promise<Reply> {
  const { asker } = turn.context
  await checkDecider(turn)
  if (isOn && (await hasOtherCompany(asker)))
    throw new Refusal(
      'not-here',
      "Another company may be reading along, so I can only post what's this channel's own.",
    )
  if (isOn === (turn.viewer.here?.answersGuests === 1))
    throw new Refusal('changed-since', "That's how it is already, so I've changed nothing.")
  const edits = [await sharingEdit({ answersGuests: isOn ? 1 : 0 }, turn)]
  const summary = isOn ? 'always answer here, beside guests' : "only post this channel's own beside guests"
  return guestsConfirmation(await saveChange({ edits, summary }, turn), turn) as Reply
}
