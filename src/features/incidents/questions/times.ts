// Measures an outage's times: its length, the time between two moments, and whether it was over within a limit.

import { calcCall } from '../../../core/call.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { bold, type Reply, text } from '../../../core/reply.ts'
import { capitalized, shortened, withStop } from '../../../lib/format/text.ts'
import { zoneLabel } from '../../../lib/format/zone.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { readChange } from '../../../values/outage/options.ts'
import { clockText, isoText } from '../../../values/time-text.ts'
import type { Clock } from '../../../values/types.ts'
import type { Turn } from '../../record/confirmation.ts'
import { incidentLine, lengthText } from '../../record/describe.ts'
import { EVERYTHING, hasKnownLength, isRunning, type Spell, sizeOf } from '../../record/size.ts'
import { downtime } from '../../slos/ledger.ts'
import { measured } from './answer.ts'
import { type Moment, milestoneOf, momentFor, type Story, stepsFor } from './moments.ts'
import { STEP_ENDS } from './named-event.ts'

const MOST_IMPACT_LINES = 2

export function readLimit(given: string | undefined, clock: Clock): Ms {
  const { seconds } = readChange(given ?? '', clock)
  if (seconds) return seconds * 1000
  throw new Refusal('missing', 'How long? For example 30m.', '/slo review', ['5m', '30m', '1h'], 'length')
}

/** A running outage is measured up to now, even if it's unconfirmed. */
const spellsOf = (incidents: readonly Incident[], now: Ms): Spell[] =>
  incidents.flatMap((each) => sizeOf({ phases: each.phases, isLogged: isRunning(each, now) }, now))

const areKnown = ({ incidents }: Story, now: Ms): boolean => incidents.every((each) => hasKnownLength(each, now))
const isGoingOn = ({ incidents }: Story, now: Ms): boolean => incidents.some((each) => isRunning(each, now))

const timeDown = (spells: Spell[]): Ms => downtime(spells, { from: 0, to: Infinity, kind: 'calendar', text: '' })

/** A relapse means that the service hadn't recovered, so the gaps between phases count too. */
const timeToRecover = (spells: Spell[]): Ms =>
  spells.every(({ isTimed }) => isTimed)
    ? Math.max(...spells.map(({ to }) => to)) - Math.min(...spells.map(({ from }) => from))
    : timeDown(spells)

const figuresOf = ({ incidents }: Story, turn: Turn): string =>
  incidents.map((each) => withStop(capitalized(incidentLine(each, turn)))).join('\n')

export function lengthReply(what: string, story: Story, turn: Turn): Reply {
  if (!areKnown(story, turn.now))
    return measured({ what }, "I don't know exactly how long it lasted.\n", figuresOf(story, turn))
  const length = timeDown(spellsOf(story.incidents, turn.now))
  const lead = bold(`${capitalized(lengthText(length))}${isGoingOn(story, turn.now) ? ' so far' : ''}.`)
  return measured({ what, seconds: length / 1000 }, lead, '\n', figuresOf(story, turn))
}

export function extentReply(story: Story, turn: Turn): Reply {
  const isFull = story.incidents.every(
    ({ phases, failed }) => failed === null && phases.every(({ share }) => share?.value === EVERYTHING),
  )
  const impact = story.entries.filter(({ kind }) => kind === 'impact').slice(0, MOST_IMPACT_LINES)
  return measured(
    { what: 'extent' },
    figuresOf(story, turn),
    isFull && ' It counts as a full outage.',
    ...impact.map((entry) => `\n${withStop(shortened(entry.text, 200))}`),
  )
}

export function withinReply(given: string | undefined, story: Story, turn: Turn): Reply {
  const limit = readLimit(given, turn.clock)
  const length = timeToRecover(spellsOf(story.incidents, turn.now))
  const limitText = `the limit of ${lengthText(limit)}`
  const met = length <= limit
  const isKnown = areKnown(story, turn.now)
  if (met && !isKnown)
    return measured({ what: 'within' }, `I can't tell whether it was within ${limitText}.\n`, figuresOf(story, turn))
  const goesOn = isGoingOn(story, turn.now)
  const took = `${goesOn ? 'has lasted' : 'was over after'} ${isKnown ? '' : 'at least '}${lengthText(length)}`
  const yes = goesOn ? 'So far' : 'Yes'
  return measured(
    { what: 'within', met, ...(isKnown && { seconds: length / 1000 }) },
    bold(met ? yes : 'No'),
    `. It ${took}, which is ${met ? 'within' : 'over'} ${limitText}.`,
  )
}

/** A string in place of a moment says why there's none. */
export function betweenReply(what: string, first: Moment | string, second: Moment | string): Reply {
  if (typeof first === 'string') return measured({ what }, first)
  if (typeof second === 'string') return measured({ what }, second)
  const [from, to] = first.at <= second.at ? [first, second] : [second, first]
  if (from.at === to.at) return measured({ what }, `I can't tell, because I have the same time for both: ${to.label}.`)
  const length = to.at - from.at
  const lead = bold(capitalized(lengthText(length)))
  return measured({ what, seconds: length / 1000 }, lead, `, from ${from.label} to ${to.label}.`)
}

/** A step lasts from its first entry to its last. If no entry fits, the phrase names a moment, which is counted from the start. */
export function stepReply(phrase: string, story: Story, { clock }: Turn): Reply {
  const [from, ...later] = stepsFor(phrase, story)
  if (!from) return betweenReply('step', momentFor('start', story, clock), momentFor(phrase, story, clock))
  const to = later.find((step) => STEP_ENDS.test(step.text)) ?? later[0]
  if (to) return betweenReply('step', from, to)
  const end = milestoneOf('end', story)
  const rest = end && end.at > from.at && ` The outage ended ${lengthText(end.at - from.at)} later.`
  return measured({ what: 'step' }, `I can't tell, because the timeline only has ${from.label}.`, rest)
}

export function whenReply(phrase: string, zone: string, story: Story, { clock }: Turn): Reply {
  const moment = momentFor(phrase, { ...story, clock: { ...story.clock, zone } }, clock)
  if (typeof moment === 'string') return measured({ what: 'when' }, moment)
  const lead = bold(`At ${clockText(moment.at, zone)} ${zoneLabel(zone)}`)
  return measured({ what: 'when' }, lead, ` on ${dateText(moment.at, zone)}`, moment.text && `: ${moment.text}`, '.')
}

/** The figures of /calc incidents for this outage. Without an exact start and end, it gives the length. */
export async function metricsReply(story: Story, turn: Turn): Promise<Reply> {
  const [start, end] = [milestoneOf('start', story), milestoneOf('end', story)]
  if (!start || !end) return lengthReply('metrics', story, turn)
  const during = (moment: Moment | undefined, after: Moment) =>
    moment && moment.at > after.at && moment.at <= end.at ? moment : undefined
  const detected = during(milestoneOf('detected', story), start)
  const acknowledged = detected && during(milestoneOf('responded', story), detected)
  // Only an entry that says so is an acknowledgement. A rollback is a response too, but comes much later.
  const isAcknowledged = acknowledged && /\back/i.test(acknowledged.text)
  const times = { started: start, detected, acknowledged: isAcknowledged ? acknowledged : undefined, resolved: end }
  const list = Object.entries(times).flatMap(([name, moment]) => (moment ? `${name} ${isoText(moment.at)}` : []))
  const reply = await delegateTo(calcCall('incidents', { list: list.join(' ') }), turn.context)
  const toDetect = detected ? `${lengthText(detected.at - start.at)} to detect, ` : ''
  const lead = text(
    bold(capitalized(`${toDetect}${lengthText(end.at - start.at)} to recover`)),
    `, counted from ${start.label}.`,
    !detected && " The timeline doesn't say how long it went unnoticed.",
  )
  return { ...reply, blocks: [lead, ...reply.blocks.slice(1)] }
}
