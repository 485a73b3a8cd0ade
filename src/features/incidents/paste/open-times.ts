// Asks whether a timeline is of a drill, and what its times mean if they can be read in two ways. Until those are clear, it counts as unread.

import { isGuest } from '../../../core/access/viewer.ts'
import { askToConfirm } from '../../../core/ask-first.ts'
import { type Call, type Choice, type Raw, sloCall } from '../../../core/call.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { privateTo } from '../../../store/audience.ts'
import type { Edit, Hold } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { DAY_MS, dayText } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'
import type { TimelineContext } from '../../../values/timeline/instants.ts'
import { openQuestions } from '../../../values/timeline/questions.ts'
import { readTimeline, zoneNameOf } from '../../../values/timeline/timeline.ts'
import { namesDay, valuesIn } from '../../../values/values.ts'
import { saveChange } from '../../record/change.ts'
import type { Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { incidentsOn } from '../../record/reader.ts'
import { NO } from '../../record/refs.ts'
import { added, deleted, newId } from '../../record/rows.ts'
import { startOf } from '../../record/size.ts'
import { clockForTimes } from '../../slos/ask-zone.ts'
import { usualSlos } from '../../slos/choose.ts'
import { REHEARSAL } from '../phrases.ts'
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

/** A known outage that began at the same time on an earlier day is the likelier one, if the timeline names no day. */
async function askIfKnown({ text, layout }: Paste, setting: TimelineContext, raw: Raw, turn: Turn): Promise<void> {
  if (setting.near !== undefined || valuesIn(text).some(namesDay)) return
  const timeline = readTimeline(layout, setting)
  const start = timeline?.lines.find(({ role }) => role === 'start')?.at
  if (!timeline || !start) return
  const timeOf = (at: Ms): string => clockText(at, timeline.zone)
  const earlier = await incidentsOn(turn, usualSlos(turn.slos, turn.viewer.place), start - 14 * DAY_MS, turn.now)
  const known = earlier.findLast((each) => timeOf(startOf(each)) === timeOf(start))
  if (!known || startOf(known) >= start - DAY_MS / 2) return
  const on = (at: Ms): Call => sloCall('timeline', { ...raw, text: `${dateText(at, timeline.zone)}\n${text}` })
  const question = `Is that ${incidentName(known, turn)} (${figuresText(known, turn.clock)})?`
  throw askToConfirm(question, on(startOf(known)), [
    { label: `No, it was ${dayText(start, turn.clock)}`, call: on(start) },
  ])
}

function askIfReal({ summary }: Paste, raw: Raw): void {
  if (raw.real || !REHEARSAL.test(summary)) return
  const choices: Choice[] = [
    { ...NO, label: 'It was nothing' },
    { label: 'Count it', call: sloCall('timeline', { ...raw, real: 'yes' }) },
  ]
  const question = "That looks like a drill or a test, so I haven't kept it. Was it a real outage?"
  throw new Refusal('which', question).offering(choices)
}

async function saveHold(id: string, turn: Turn): Promise<void> {
  const { workspace, viewer, now, slos, context } = turn
  if (!slos.some(({ place }) => place === viewer.place) || (await isGuest(context.asker))) return
  const where = { workspace, place: viewer.place, onlyIn: privateTo(viewer), slo: null, link: null }
  const hold: Hold = { ...where, id, reason: 'unread', since: now, until: now + DAY_MS }
  await saveChange({ edits: [added('hold', hold)], summary: 'wait for the times of a timeline' }, turn)
}

/** Throws a Refusal that asks, if the times are open. Otherwise it resolves to the edit that lifts an earlier question's Hold. */
export async function settleTimes(paste: Paste, setting: TimelineContext, raw: Raw, turn: Turn): Promise<Edit[]> {
  askIfReal(paste, raw)
  const id = raw.hold ?? newId()
  try {
    const waiting = { ...raw, hold: id }
    await askAboutTimes(paste, setting, waiting, turn)
    await askIfKnown(paste, setting, waiting, turn)
  } catch (error) {
    if (error instanceof Refusal && raw.hold === undefined) await saveHold(id, turn)
    throw error
  }
  if (raw.hold === undefined) return []
  const holds = await turn.queries.find('hold', { workspace: turn.workspace, place: turn.viewer.place, id })
  return holds.map((hold) => deleted('hold', hold))
}
