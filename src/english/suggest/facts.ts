// What a part with a time, a day, a share or a target would change in a review, or which first outage it gives one.

import { allOf, type Call, type Choice, sloCall } from '../../declarations/call.ts'
import { unlessRefused } from '../../declarations/refusal.ts'
import { valueChoices, withColons } from '../../features/review/offers/offer-values.ts'
import type { Hint } from '../../features/review/offers/remark.ts'
import { MILESTONES } from '../../features/review/record/instants.ts'
import { inDays } from '../../features/slo/set.ts'
import { dateText, dayOf, weekdayNear } from '../../values/day.ts'
import { findMentions } from '../../values/mentions.ts'
import { readOutages } from '../../values/outage/options.ts'
import { foreignWords } from '../../values/outage/vocabulary.ts'
import { dateTimeText, localOf } from '../../values/time.ts'
import { readLayout } from '../../values/timeline/layout.ts'
import { dayIn, stampsIn } from '../../values/timeline/stamps.ts'
import { readTimeline } from '../../values/timeline/timeline.ts'
import { typedTarget, valuesIn, withoutDenied } from '../../values/values.ts'
import { analyse } from '../analyse.ts'
import { lastOf } from './coverage.ts'
import type { MessagePart, PartKind } from './parts.ts'
import { type AssignedPart, type Step, type SuggestionContext, stepOf } from './setting.ts'

export function choicesForRemark(text: string, hint: Hint, { review, clock }: SuggestionContext): readonly Choice[] {
  const said = { text: withColons(text, review), typed: text, hint, review, clocks: [review.clock, clock] as const }
  return unlessRefused(() => valueChoices(said).choices) ?? []
}

export function ofTarget({ text }: MessagePart, setting: SuggestionContext): Step | undefined {
  const { targets, period } = analyse(text, setting)
  const target = targets[0] && !setting.review.slo && typedTarget(targets[0])
  const window = period && inDays(period)
  const label = `SLO: ${target}${window ? `, ${window}` : ''}`
  return stepOf(target ? [{ label, call: sloCall('tell', { target, window }) }] : [])
}

/** The whole outage on another day. A weekday is the one nearest to the day that the review has. */
export function ofDay({ text }: MessagePart, { review }: SuggestionContext): Step | undefined {
  const [incident, other] = review.incidents
  const named = dayIn(withoutDenied(text))
  if (!incident?.clocked || !incident.endsAt || other || !named) return undefined
  const { zone } = review.clock
  const old = localOf(incident.startsAt, zone)
  const day = weekdayNear(named, old.toPlainDate(), 3, review.clock) ?? dayOf(named, review.clock)
  const startsAt = day?.toZonedDateTime({ timeZone: zone, plainTime: old.toPlainTime() }).epochMilliseconds
  if (!day || !startsAt || startsAt === incident.startsAt) return undefined
  return stepOf([{ label: `It was on ${dateText(startsAt, zone)}`, call: sloCall('edit', { when: day.toString() }) }])
}

/** The reader's offer of what a value could be, with a better guess if it has none of its own. */
export function offerFieldsForValue(call: Call, part: AssignedPart, { message }: SuggestionContext): Call {
  const isOfMilestone = (kind?: string): boolean => MILESTONES.some((each) => each === kind)
  if (call.form === 'remark' && isOfMilestone(call.raw.kind)) return call
  const kind = isOfMilestone(part.kind) ? part.kind : part.kind === 'event' ? 'timeline' : undefined
  return sloCall('remark', { text: message.unquotedText, kind })
}

/** A story that goes on for days names them in other sentences than its start and its end. Its timeline knows where each time lies. */
function placedOutage({ parts, message, review: { clock } }: SuggestionContext): string | undefined {
  const story = readLayout(message.unquotedText)
  const { lines = [], zone = clock.zone } = readTimeline(story, clock) ?? {}
  const [from, to] = (['start', 'end'] as const).map((edge) => {
    const time = stampsIn(lastOf(edge, parts)?.text ?? '').at(-1)?.time
    return lines.find(({ entry = -1 }) => time && story.entries[entry]?.stamp.time === time)?.at
  })
  const isOvernight = from && to && from < to && dateText(from, zone) !== dateText(to, zone)
  return isOvernight
    ? `${dateTimeText(from, zone)} to ${dateTimeText(to, zone)}${zone === clock.zone ? '' : ` ${zone}`}`
    : undefined
}

/** What a story tells of a moment would be lost with only its time. */
function ownLines(parts: readonly MessagePart[]): Call[] {
  // A line stands at its first time, which isn't the end.
  const lines = parts
    .filter(({ kind, text }) => stampsIn(text)[0] && (kind === 'start' || !stampsIn(text)[1]) && foreignWords(text)[0])
    .map(({ text }) => `timeline: ${text}`)
  return lines[0] ? [sloCall('note', { text: lines.join('\n') })] : []
}

const lengthIn = (text: string): string | undefined => valuesIn(text).find(({ kind }) => kind === 'length')?.text

function ofDetection({ text }: MessagePart): Step | undefined {
  const later = lengthIn(text)
  const detected = stampsIn(text)[0]?.time ?? (later && `${later} after the start`)
  return stepOf(detected ? [{ label: `Detected ${detected}`, call: sloCall('edit', { detected }) }] : [])
}

const EDGES: readonly PartKind[] = ['start', 'outage', 'end']

/** One part gets the step for the whole outage, which may stand in several. A detection needs that outage to count from. */
export function ofOpening(part: MessagePart, setting: SuggestionContext): Step | undefined {
  const { parts, review } = setting
  const edges = EDGES.flatMap((edge) => lastOf(edge, parts) ?? [])
  const [placed, day] = [placedOutage(setting), lastOf('day', parts)]
  // Of several shares, a part only has one, and each has to be offered.
  const stated = findMentions(withoutDenied(setting.message.unquotedText)).filter(
    ({ role }) => role === 'hit' || role === 'spared',
  )
  const share = stated[1] ? { text: stated.map(({ phrase }) => phrase).join(', ') } : lastOf('share', parts)
  const facts = [day ?? [], edges, share ?? []].flat()
  const hint = edges.every(({ kind }) => kind === 'start') ? 'start' : 'note'
  const when = placed ? `${placed}, ${share?.text ?? ''}` : facts.map(({ text }) => text).join(', ')
  const timed = choicesForRemark(when, hint, setting).filter(({ call }) => call.form === 'tell')
  if (part.kind === 'detected') return timed[0] && ofDetection(part)
  if (part !== edges[0]) return undefined
  const length = lengthIn(part.text)
  const told = timed[0] || !length ? timed : [{ label: `Down for ${length}`, call: sloCall('tell', { when: length }) }]
  const lines = ownLines(edges.filter(({ kind }) => kind !== 'outage'))
  const from = unlessRefused(() => readOutages(told[0]?.call.raw.when ?? '', review.clock))?.[0]?.from
  const more = [from && `starting on ${dateText(from, review.clock.zone)}`, lines[0] && 'with its lines']
  const step = stepOf(
    told.map(({ label, call }) => ({
      label: [label, call.raw.share].filter(Boolean).join(', '),
      call: allOf([call, ...lines]),
    })),
  )
  return step && { ...step, said: [step.said, ...more].filter(Boolean).join(', ') }
}
