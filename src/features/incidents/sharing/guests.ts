// **Always answer here**: lets a channel with guests have answers, cards and posts with what's from other channels.

import { hasOtherCompany } from '../../../core/access/viewer.ts'
import { type Block, code, type Reply, text } from '../../../core/reply.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Change } from '../../../store/record.ts'
import { saveChange } from '../../record/change.ts'
import { confirmation, editsOf, type Turn } from '../../record/confirmation.ts'
import { checkDecider } from '../../slos/choose.ts'
import { choosing } from './choices.ts'

export const answersGuestsText = ({ context }: Turn): Block =>
  text(
    "Members' answers, cards and posts here may have what's from other channels, and this channel's guests can read that. ",
    "Guests can't ask for it themselves. To stop that, type ",
    code(context.typed('/slo share no-guests')),
  )

const ONLY_OWN = "If guests read along here, I only post what's this channel's own. A member gets the rest alone."

/** Undefined if the change is about something else. */
export function guestsConfirmation(change: Change, turn: Turn): Reply<{ type: 'sharing'; on: boolean }> | undefined {
  const [edit] = editsOf('sharing', change)
  const isOn = edit?.after?.answersGuests === 1
  if (isOn === (edit?.before?.answersGuests === 1)) return undefined
  const { open, place } = turn.viewer
  const blocks = [isOn ? answersGuestsText(turn) : text(ONLY_OWN)]
  return confirmation(change, blocks, { type: 'sharing', on: open.has(place) }, turn)
}

export async function answerGuests(isOn: boolean, turn: Turn): Promise<Reply> {
  const { asker } = turn.context
  await checkDecider(turn)
  if (isOn && (await hasOtherCompany(asker)))
    throw new Refusal('not-here', "Another company may be reading along, so I can only post what's this channel's own.")
  if (isOn === (turn.viewer.here?.answersGuests === 1))
    throw new Refusal('changed-since', "That's how it is already, so I've changed nothing.")
  const edits = [await choosing({ answersGuests: isOn ? 1 : 0 }, turn)]
  const summary = isOn ? 'always answer here, beside guests' : "only post this channel's own beside guests"
  return guestsConfirmation(await saveChange({ edits, summary }, turn), turn) as Reply
}
