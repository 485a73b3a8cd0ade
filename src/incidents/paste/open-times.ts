// Asks what a timeline's times mean, if they can be read in two ways. A Hold stands in for the outage meanwhile.

import { isGuest } from '../../core/access/viewer.ts'
import { type Raw, sloCall } from '../../core/call.ts'
import { Refusal } from '../../core/refusal.ts'
import { saveChange } from '../../record/change.ts'
import type { Turn } from '../../record/receipt.ts'
import { added, deleted, newId } from '../../record/rows.ts'
import { clockForTimes } from '../../slos/ask-zone.ts'
import { privateTo } from '../../store/audience.ts'
import type { Edit, Hold } from '../../store/record.ts'
import { HOUR_MS } from '../../values/time.ts'
import type { TimelineContext } from '../../values/timeline/instants.ts'
import { openQuestions } from '../../values/timeline/questions.ts'
import { zoneNameOf } from '../../values/timeline/timeline.ts'
import type { Paste } from './read.ts'

/** Throws the first question, whose answers make the call again. */
async function askAboutTimes({ text, layout }: Paste, setting: TimelineContext, raw: Raw, turn: Turn): Promise<void> {
  if (zoneNameOf(layout) === undefined) await clockForTimes(text, sloCall('timeline', raw), turn.context)
  const [open] = openQuestions(layout, setting)
  if (!open) return
  const choices = open.readings.map(({ label, rewrite, secondPassFrom }) => ({
    label,
    call: sloCall('timeline', { ...raw, text: rewrite(text), later: secondPassFrom?.toString() ?? raw.later }),
  }))
  throw new Refusal('which', open.question, '/slo tell when=14:02-14:49').offering(choices)
}

async function saveHold(id: string, turn: Turn): Promise<void> {
  const { workspace, viewer, now, slos, context } = turn
  if (!slos.some(({ place }) => place === viewer.place) || (await isGuest(context.asker))) return
  const where = { workspace, place: viewer.place, onlyIn: privateTo(viewer), slo: null, link: null }
  const hold: Hold = { ...where, id, reason: 'unread', since: now, until: now + HOUR_MS }
  await saveChange({ edits: [added('hold', hold)], summary: 'wait for the times of a timeline' }, turn)
}

/** Throws a Refusal that asks, if the times are open. Otherwise it resolves to the edit that lifts an earlier question's Hold. */
export async function settleTimes(paste: Paste, setting: TimelineContext, raw: Raw, turn: Turn): Promise<Edit[]> {
  const id = raw.hold ?? newId()
  try {
    await askAboutTimes(paste, setting, { ...raw, hold: id }, turn)
  } catch (error) {
    if (error instanceof Refusal && raw.hold === undefined) await saveHold(id, turn)
    throw error
  }
  if (raw.hold === undefined) return []
  const holds = await turn.queries.find('hold', { workspace: turn.workspace, place: turn.viewer.place, id })
  return holds.map((hold) => deleted('hold', hold))
}
