// Asks what a timeline's times mean, if they can be read in two ways, or may be those of a drill.

import { type Call, type Raw, sloCall } from '../../../core/call.ts'
import { confirmation } from '../../../core/refusals.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { DAY_MS, dayText } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'
import { namesDay, valuesIn } from '../../../values/values.ts'
import { NO } from '../../record/change.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { incidentsOn } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { startOf } from '../../record/size.ts'
import { clockForTimes } from '../../slos/ask-zone.ts'
import { usualSlos } from '../../slos/choose.ts'
import { REHEARSAL } from '../no-outage.ts'
import type { TimelineContext } from '../timeline/instants.ts'
import { openQuestions } from '../timeline/questions.ts'
import { readTimeline, zoneNameOf } from '../timeline/timeline.ts'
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
  throw confirmation(question, on(startOf(known)), [
    { label: `No, it was ${dayText(start, turn.clock)}`, call: on(start) },
  ])
}

function askIfReal({ summary }: Paste, raw: Raw): void {
  if (raw.real || !REHEARSAL.test(summary)) return
  const question = "That looks like a drill or a test, so I haven't kept it. Was it a real outage?"
  throw new Refusal('which', question).offering([
    { ...NO, label: 'It was nothing' },
    { label: 'Count it', call: sloCall('timeline', { ...raw, real: 'yes' }) },
  ])
}

/** Throws a Refusal that asks, if the times are open. */
export async function settleTimes(paste: Paste, setting: TimelineContext, raw: Raw, turn: Turn): Promise<void> {
  askIfReal(paste, raw)
  await askAboutTimes(paste, setting, raw, turn)
  await askIfKnown(paste, setting, raw, turn)
}
