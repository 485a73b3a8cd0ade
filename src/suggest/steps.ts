// Turns each part of a message into the call that it most likely asks for, with the others that it may ask for.

import { allOf, type Call, type Choice, HOME } from '../declarations/call.ts'
import { findForm } from '../declarations/command.ts'
import { quoted, unlessRefused } from '../declarations/refusal.ts'
import { analyse } from '../english/analyse.ts'
import { lengthAsked } from '../english/review/numbers.ts'
import { decide } from '../english/understand.ts'
import { answerCall } from '../replies/calls.ts'
import { REQUESTS } from '../review/cannot.ts'
import { keptAs } from '../review/offer-lines.ts'
import { type Hint, ofValues, withColons } from '../review/offer-values.ts'
import { linesOf } from '../review/review.ts'
import { carried } from '../review/times.ts'
import { shortened } from '../review/wording.ts'
import { sloCall } from '../slo/command-context.ts'
import { foreignWords } from '../values/outage/vocabulary.ts'
import { KINDS, LINE_KINDS, type LineKind } from '../values/review/kinds.ts'
import { dayIn, stampsIn } from '../values/timeline/stamps.ts'
import { typedTarget, valuesIn, withoutDenied } from '../values/values.ts'
import { changedAction, newAction } from './actions.ts'
import { answers } from './coverage.ts'
import type { Part } from './parts.ts'
import type { Assigned, Setting, Step } from './setting.ts'

const LONGEST_SAID = 300
const stepOf = ([first, ...others]: readonly Choice[]): Step | undefined =>
  first && { ...first, said: first.label, others }

/** As each kind of line, the likeliest first. */
export const keeps = ({ ranked, text }: Part): Choice[] =>
  ranked.flatMap((each) => {
    const kind = each === 'event' ? stampsIn(text)[0] && 'timeline' : LINE_KINDS.find((line) => line === each)
    return kind ? keptAs(kind, text) : []
  })

export function offered(text: string, hint: Hint, { review, clock }: Setting): readonly Choice[] {
  const said = { text: withColons(text, review), typed: text, hint, review, clocks: [review.clock, clock] as const }
  return unlessRefused(() => ofValues(said).choices) ?? []
}

/** An outage whose day, start and end stand in parts of their own, or else in all of the message. */
function wholeOutage({ parts, message }: Setting): string {
  const firstValue = (kind: string, ...of: readonly Part['kind'][]): string | undefined =>
    parts
      .filter((part) => of.includes(part.kind))
      .flatMap(({ text }) => valuesIn(withoutDenied(text)))
      .find((value) => value.kind === kind)?.text
  const [start, end] = [firstValue('time', 'start'), firstValue('time', 'end')]
  const outage = parts.find(({ kind }) => kind === 'outage')?.text
  const day =
    outage && valuesIn(outage).some(({ kind, parts }) => kind === 'day' || parts?.fromDay)
      ? ''
      : firstValue('day', 'day', 'start')
  const isRunning = !parts.some(({ kind }) => kind === 'end')
  const times = outage ?? (start && (end ? `from ${start} until ${end}` : isRunning && start))
  const share = parts.find(({ kind }) => kind === 'share')?.text ?? ''
  return times ? `${day ?? ''} ${times}, ${share}` : message.own
}

/** The calls of a review that has no outage yet are made once it has, so they name their times as they were typed. */
function ofOpening(part: Part, setting: Setting): Step | undefined {
  const [stamp] = stampsIn(part.text)
  const later = valuesIn(part.text).find(({ kind }) => kind === 'length')?.text
  const detected = part.kind === 'detected' ? (stamp?.time ?? (later && `${later} after the start`)) : undefined
  if (detected) return stepOf([{ label: `Detected ${detected}`, call: sloCall('edit', { detected }) }])
  const isFirst = part === setting.parts.find(({ kind }) => ['start', 'end', 'outage'].includes(kind))
  const hasEnd = setting.parts.some(({ kind }) => kind === 'end' || kind === 'outage')
  const told = offered(wholeOutage(setting), hasEnd ? 'note' : 'start', setting).filter(
    ({ call }) => call.form === 'tell',
  )
  // What a story tells of the start and the end would be lost with only their times.
  const lines = setting.parts.filter(
    ({ kind, text }) => ['start', 'end'].includes(kind) && stampsIn(text)[0] && foreignWords(text).length > 2,
  )
  const withLines = told.map(({ label, call }) => ({
    label,
    call: allOf([call, ...lines.map(({ text }) => keptAs('timeline', text).call)]),
  }))
  const step = isFirst ? stepOf(withLines) : undefined
  const { when = '', share } = told[0]?.call.raw ?? {}
  const more = [dayIn(when), share, lines[0] && 'with its lines'].filter(Boolean)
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

/** A cause or a fix that is told again may be meant to replace the one that the review has. */
function inPlaceOfOld(kind: LineKind, text: string, { review }: Setting): Choice[] {
  const [old, other] = kind === 'cause' || kind === 'fix' ? linesOf(review, kind) : []
  return old && !other
    ? [{ label: `Replace ${KINDS[kind].said}`, call: sloCall('line', { line: `id${old.id}`, text }) }]
    : []
}

/** Undefined if there's nothing to do for it, or nothing new. */
export async function stepFor(part: Assigned, setting: Setting): Promise<Step | undefined> {
  const { kind, text } = part
  const line = kind === 'event' ? stampsIn(text)[0] && 'timeline' : LINE_KINDS.find((each) => each === kind)
  if (line) {
    const others = [...inPlaceOfOld(line, text, setting), ...keeps(part).filter(({ call }) => call.raw.kind !== line)]
    const own = keptAs(line, text)
    const said = `${line === 'timeline' ? 'Timeline' : own.label}: ${shortened(text, LONGEST_SAID)}`
    return { ...(line === 'action' ? newAction(part, setting) : { ...own, said }), others }
  }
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
      return stepOf(offered(text, kind === 'start' || kind === 'end' || kind === 'detected' ? kind : 'note', setting))
    default:
      return ofRequest(part, setting)
  }
}
