// Turns each part of a message into the call that it most likely asks for, with the others that it may ask for.

import { allOf, type Call, type Choice, HOME } from '../declarations/call.ts'
import { findForm } from '../declarations/command.ts'
import { quoted, unlessRefused } from '../declarations/refusal.ts'
import { analyse } from '../english/analyse.ts'
import { lengthAsked } from '../english/review/numbers.ts'
import { decide } from '../english/understand.ts'
import { answerCall } from '../replies/calls.ts'
import { REQUESTS } from '../review/cannot.ts'
import { linesLeftBehind } from '../review/left-behind.ts'
import { keptAs } from '../review/offer-lines.ts'
import { type Hint, ofValues, withColons } from '../review/offer-values.ts'
import { linesOf } from '../review/review.ts'
import { carried } from '../review/times.ts'
import { shortened } from '../review/wording.ts'
import { sloCall } from '../slo/command-context.ts'
import { DAYS, dateText, dayOf } from '../values/day.ts'
import { readOutages } from '../values/outage/options.ts'
import { foreignWords } from '../values/outage/vocabulary.ts'
import { KINDS, LINE_KINDS, type LineKind } from '../values/review/kinds.ts'
import { DAY_MS, dateTimeText, localOf } from '../values/time.ts'
import { readLayout } from '../values/timeline/layout.ts'
import { dayIn, stampsIn } from '../values/timeline/stamps.ts'
import { readTimeline } from '../values/timeline/timeline.ts'
import { typedTarget, valuesIn, withoutDenied } from '../values/values.ts'
import { changedAction, newAction } from './actions.ts'
import { answers, isDescribed, isOfDay } from './coverage.ts'
import type { Part, PartKind } from './parts.ts'
import type { Assigned, Setting, Step } from './setting.ts'

const LONGEST_SAID = 300
const stepOf = ([first, ...others]: readonly Choice[]): Step | undefined =>
  first && { ...first, said: first.label, others }

/** A part of the kind `timeline` asks to see it. What goes into it is an `event`. */
const lineKindOf = (kind: PartKind, text: string): LineKind | undefined =>
  kind === 'event' ? stampsIn(text)[0] && 'timeline' : LINE_KINDS.find((line) => line === kind && line !== 'timeline')

/** As each kind of line, the likeliest first. */
const keeps = ({ ranked, text }: Part): Choice[] =>
  ranked.flatMap((each) => {
    const kind = lineKindOf(each, text)
    return kind ? keptAs(kind, text) : []
  })

export function offered(text: string, hint: Hint, { review, clock }: Setting): readonly Choice[] {
  const said = { text: withColons(text, review), typed: text, hint, review, clocks: [review.clock, clock] as const }
  return unlessRefused(() => ofValues(said).choices) ?? []
}

/** A story that goes on for days names them in other sentences than its start and its end. Its timeline knows where each time lies. */
function placedOutage({ parts, message, review: { clock } }: Setting): string | undefined {
  const story = readLayout(message.own)
  const { lines = [], zone = clock.zone } = readTimeline(story, clock) ?? {}
  const [from, to] = ['start', 'end'].map((edge) => {
    const time = stampsIn(parts.findLast(({ kind }) => kind === edge)?.text ?? '').at(-1)?.time
    return lines.find(({ entry = -1 }) => time && story.entries[entry]?.stamp.time === time)?.at
  })
  const isOvernight = from && to && from < to && dateText(from, zone) !== dateText(to, zone)
  return isOvernight
    ? `${dateTimeText(from, zone)} to ${dateTimeText(to, zone)}${zone === clock.zone ? '' : ` ${zone}`}`
    : undefined
}

/** Of an outage whose day, start and end stand in parts of their own, or else in all of the message. The likeliest reading first. */
function wholeOutages(setting: Setting): readonly string[] {
  const { parts, message } = setting
  const valuesOf = (kind: string, ...of: readonly PartKind[]): string[] =>
    parts
      .filter((part) => of.includes(part.kind))
      .flatMap(({ text }) => valuesIn(withoutDenied(text)))
      .flatMap((value) => (value.kind === kind ? value.text : []))
  const timeIn = (text: string) => valuesIn(withoutDenied(text)).find(({ kind }) => kind === 'time')?.text
  const [start, ends] = [timeIn(parts.findLast(({ kind }) => kind === 'start')?.text ?? ''), valuesOf('time', 'end')]
  const isWhole = ({ kind, text }: Part): boolean =>
    kind === 'outage' || (kind === 'start' && !ends[0] && !!(stampsIn(text)[1] ?? stampsIn(text)[0]?.until))
  const outage = parts.find(isWhole)?.text
  const hasDay = outage && valuesIn(outage).some(({ kind, parts }) => kind === 'day' || parts?.fromDay || parts?.day)
  const [day = ''] = hasDay
    ? []
    : [
        ...valuesOf('day', 'day', 'start'),
        ...valuesIn(message.own).flatMap((each) =>
          each.kind === 'day' && parts.every((part) => part.to <= each.from || part.from >= each.to) ? each.text : [],
        ),
      ]
  const isRunning = !parts.some(({ kind }) => kind === 'end')
  // "Most were back by 21:00, and the rest at 22:42" ends with the rest.
  const times = outage
    ? [outage]
    : !start
      ? []
      : isRunning
        ? [start]
        : ends.toReversed().map((end) => `from ${start} until ${end}`)
  const told = parts.find(({ kind }) => kind === 'share')?.text
  const shares = told ? [told] : [...valuesOf('percent', 'start', 'outage').slice(0, 1), '']
  const placed = placedOutage(setting)
  const all = [...(placed ? [placed] : []), ...times.map((each) => `${day} ${each}`)]
  return all[0] ? shares.flatMap((share) => all.map((each) => `${each}, ${share}`)) : [message.own]
}

/** What a story tells of a moment would be lost with only its time. */
function ownLines(parts: readonly Part[]): Call[] {
  // A line stands at its first time, which isn't the end.
  const lines = parts
    .filter(({ kind, text }) => stampsIn(text)[0] && (kind === 'start' || !stampsIn(text)[1]) && foreignWords(text)[0])
    .map(({ text }) => `timeline: ${text}`)
  return lines[0] ? [sloCall('note', { text: lines.join('\n') })] : []
}

/** The calls of a review that has no outage yet are made once it has, so they name their times as they were typed. */
function ofOpening(part: Part, setting: Setting): Step | undefined {
  const { parts } = setting
  const lengthIn = (text = ''): string | undefined => valuesIn(text).find(({ kind }) => kind === 'length')?.text
  const hasEnd = parts.some(({ kind }) => kind === 'end' || kind === 'outage')
  const timed = wholeOutages(setting)
    .flatMap((text) => offered(text, hasEnd ? 'note' : 'start', setting))
    .filter(({ call }) => call.form === 'tell')
  // Of two parts of one kind, only the later one gets a step.
  const first = ['start', 'outage', 'end'].map((edge) => parts.findLast(({ kind }) => kind === edge)).find(Boolean)
  if (part.kind === 'detected') {
    const later = lengthIn(part.text)
    const detected = stampsIn(part.text)[0]?.time ?? (later && `${later} after the start`)
    if (!first || !timed[0] || !detected) return stampsIn(part.text)[0] && ofLine('timeline', part, setting)
    const lines = ownLines([part])
    const label = `Detected ${detected}${lines[0] ? ', with its line' : ''}`
    return stepOf([{ label, call: allOf([sloCall('edit', { detected }), ...lines]) }])
  }
  const length = part.kind === 'outage' && !timed[0] && lengthIn(part.text)
  const told = length ? [{ label: `Down for ${length}`, call: sloCall('tell', { when: length }) }] : timed
  const lines = ownLines(setting.parts.filter(({ kind }) => ['start', 'end'].includes(kind)))
  const step =
    part === first
      ? stepOf(
          told.map(({ label, call }) => ({
            label: [label, call.raw.share].filter(Boolean).join(', '),
            call: allOf([call, ...lines]),
          })),
        )
      : undefined
  const { when = '' } = told[0]?.call.raw ?? {}
  const { clock } = setting.review
  const from = unlessRefused(() => readOutages(when, clock))?.[0]?.from
  const more = [from && `starting on ${dateText(from, clock.zone)}`, lines[0] && 'with its lines'].filter(Boolean)
  return step && { ...step, said: [step.said, ...more].join(', ') }
}

/** What the built-in reader makes of a part by itself, if that is the kind of thing that it asks for. */
async function readAlone(part: Part, setting: Setting): Promise<Call | undefined> {
  const { call, ask } = await decide(analyse(part.text, setting), setting)
  // A calculation holds the numbers as they are now, which an earlier step may change.
  const isLasting = !['budget', HOME].includes(call.command) && call.form !== 'would'
  return !ask && isLasting && answers(call, part, setting) ? call : undefined
}

export function betweenCall(text: string): Call | undefined {
  const [first, second] = stampsIn(text)
  const last = first?.until ?? second
  const raw = first && last ? { what: 'between', from: first.time, to: last.time } : lengthAsked(text)
  return raw && sloCall('measure', raw)
}

const FROM_WORDS: Partial<Record<Part['kind'], (text: string) => Call | undefined>> = {
  between: betweenCall,
  term: (query) => answerCall({ query }),
  whatif: (text) => sloCall('remark', { text, kind: 'what-if' }),
}

async function ofRequest(part: Part, setting: Setting): Promise<Step | undefined> {
  const { kind, text } = part
  const { review, context, message } = setting
  if (kind === 'prevent') return stepOf([{ ...REQUESTS.prevent, call: sloCall('prevent', { text }) }])
  if (kind === 'term' && isDescribed(setting))
    return stepOf([{ label: "What that's called", call: sloCall('name-it', { text: message.own }) }])
  const own = await readAlone(part, setting)
  if (kind === 'log')
    return stepOf(
      review.told.size > 0
        ? [
            {
              label: 'Log it',
              call: sloCall('log-review', { ...carried(review), ...(message.names[0] && { name: message.names[0] }) }),
            },
          ]
        : [],
    )
  const usual = Object.entries(REQUESTS).find(([name]) => name === kind)?.[1]
  // A what-if's values may stand in the sentence before it.
  const words = kind === 'whatif' && !valuesIn(text)[0] ? message.own : text
  const isVague = kind === 'change' && !['line', 'edit'].includes(own?.form ?? '')
  // The usual call would leave out a day or a target that was asked about.
  const hasValue = ['cost', 'availability', 'credit'].includes(kind) && valuesIn(text).length > 0
  const made = isVague ? undefined : (own ?? FROM_WORDS[kind]?.(words) ?? (hasValue ? undefined : usual?.call))
  if (!made) return undefined
  const effect = await findForm(context.commands, made)
    ?.effect?.(made.raw, context)
    .catch(() => undefined)
  const { what, from = 'the start', to } = made.raw
  const label =
    what === 'between' && to
      ? `The time from ${from} to ${to}`
      : (usual?.label ?? `${kind === 'term' ? 'Look up ' : ''}${quoted(text, 60)}`)
  return { label, said: effect?.question ?? label, call: made, others: [] }
}

function ofTarget({ text }: Part, setting: Setting): Step | undefined {
  const { targets, period } = analyse(text, setting)
  const target = targets[0] && !setting.review.slo && typedTarget(targets[0])
  const window = period?.replace(/^(\d+)h$/, (_, hours) => `${hours / 24}d`)
  const label = `SLO: ${target}${window ? `, ${window}` : ''}`
  return stepOf(target ? [{ label, call: sloCall('tell', { target, window }) }] : [])
}

/** The whole outage on another day. A weekday is the one nearest to the day that the review has. */
function ofDay({ text }: Part, { review, message }: Setting): Step | undefined {
  const [incident, other] = review.incidents
  const named = dayIn(withoutDenied(text))
  if (!incident?.clocked || !incident.endsAt || other || !named) return undefined
  const { zone, now } = review.clock
  const old = localOf(incident.startsAt, zone)
  const isWeekday = DAYS.some((each) => named.toLowerCase().startsWith(each)) && !/\d/.test(named)
  const latest = Math.min(now.epochMilliseconds, isWeekday ? incident.startsAt + 3 * DAY_MS : Infinity)
  const clock = { zone, now: Temporal.Instant.fromEpochMilliseconds(latest) }
  const day = dayOf(named, clock)
  const startsAt = day?.toZonedDateTime({ timeZone: zone, plainTime: old.toPlainTime() }).epochMilliseconds
  if (!day || !startsAt || startsAt === incident.startsAt) return undefined
  const moved = { label: `It was on ${dateText(startsAt, zone)}`, call: sloCall('edit', { when: day.toString() }) }
  // Its other times change the lines first, so the reply has to offer to move them.
  const along =
    !stampsIn(message.text)[0] &&
    linesLeftBehind(incident, { startsAt, endsAt: incident.endsAt + startsAt - incident.startsAt }, review)
  return stepOf([
    ...(along ? [{ label: `${moved.label}, with its timeline`, call: allOf([moved.call, along.call]) }] : []),
    moved,
  ])
}

/** A cause or a fix that is told again may be meant to replace the one that the review has. */
function inPlaceOfOld(kind: LineKind, text: string, { review }: Setting): Choice[] {
  const [old, other] = kind === 'cause' || kind === 'fix' ? linesOf(review, kind) : []
  return old && !other
    ? [{ label: `Replace ${KINDS[kind].said}`, call: sloCall('line', { line: `id${old.id}`, text }) }]
    : []
}

function ofLine(line: LineKind, part: Part, setting: Setting): Step {
  const { text } = part
  const others = [...inPlaceOfOld(line, text, setting), ...keeps(part).filter(({ call }) => call.raw.kind !== line)]
  const own = keptAs(line, text)
  const said = `${line === 'timeline' ? 'Timeline' : own.label}: ${shortened(text, LONGEST_SAID)}`
  const step = line === 'action' ? newAction(part, setting) : { ...own, said, others: [] }
  return { ...step, others: [...step.others, ...others] }
}

/** Undefined if there's nothing to do for it, or nothing new. */
export async function stepFor(part: Assigned, setting: Setting): Promise<Step | undefined> {
  const { kind, text } = part
  const line = lineKindOf(kind, text)
  if (line) return ofLine(line, part, setting)
  switch (kind) {
    case 'title': {
      const title = text.replace(/^"?([^"]*)"?$/, '$1')
      return stepOf([{ label: `Title: ${shortened(title, 60)}`, call: sloCall('edit', { title }) }, ...keeps(part)])
    }
    case 'task':
    case 'done':
      return changedAction(part, setting)
    case 'slo':
      return ofTarget(part, setting)
    case 'start':
    case 'end':
    case 'detected':
    case 'outage':
    case 'share':
    case 'day':
    case 'event':
      if (setting.review.incidents.length === 0) return ofOpening(part, setting)
      if (isOfDay(part)) return ofDay(part, setting)
      return stepOf(offered(text, kind === 'start' || kind === 'end' || kind === 'detected' ? kind : 'note', setting))
    default:
      return ofRequest(part, setting)
  }
}
