// This folder answers questions about an incident with a number. /slo what-if imagines other figures, and this file is
// /slo measure, which gives one number of an incident, logged or not. It has the measures of time itself:
//
//   /slo measure what=between from=detected to=end  →  "41 minutes, from the detection at 14:08 to the end at 14:49."

import { type Call, calcCall, sloCall } from '../../../core/call.ts'
import { type Args, needed, optional } from '../../../core/option.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { bold, type Reply, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { capitalized, shortened, withStop } from '../../../lib/format/text.ts'
import { zoneLabel } from '../../../lib/format/time-names.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { zone } from '../../../values/asker-zone.ts'
import { dateText } from '../../../values/day.ts'
import { readChange } from '../../../values/outage/options.ts'
import { targetKind } from '../../../values/target.ts'
import { clockText, isoText } from '../../../values/time-text.ts'
import type { Clock } from '../../../values/types.ts'
import type { Turn } from '../../record/confirmation.ts'
import { incidentLine, lengthText, serviceOf } from '../../record/describe.ts'
import { openReader } from '../../record/reader.ts'
import { EVERYTHING, hasKnownLength, isRunning, type Spell, sizeOf } from '../../record/size.ts'
import { ownSlos, sloMeant } from '../../slos/choose.ts'
import { targetToPercent } from '../../slos/definition.ts'
import { downtime } from '../../slos/ledger.ts'
import { oneOf, when } from '../../slos/options.ts'
import { candidatesFor, NTH, refOf, WHICH, whichIncident } from '../find.ts'
import { freeText } from '../options.ts'
import { loadStory, type Moment, milestoneOf, momentFor, type Story, stepsFor } from './moments.ts'
import {
  againReply,
  availabilityReply,
  beforeReply,
  burnReply,
  compareReply,
  costReply,
  creditReply,
  fitsReply,
  leavesReply,
  leftReply,
  loadSpending,
  pagedReply,
  recoveryReply,
  type Spending,
  verdictReply,
} from './spending.ts'
import {
  byService,
  isSaved,
  leadOf,
  measureAnswer,
  measured,
  noTarget,
  type Subject,
  subjectOf,
  threadHasIncident,
  withTerms,
} from './subject.ts'

const MOST_IMPACT_ENTRIES = 2

function readLimit(length: string | undefined, clock: Clock): Ms {
  const { seconds } = readChange(length ?? '', clock)
  if (seconds) return seconds * 1000
  throw new Refusal('missing', 'How long? For example 30m.', '/slo review', ['5m', '30m', '1h'], 'length')
}

/** The stretches of time in which these incidents failed. A running one is measured up to now, even if it's unconfirmed. */
const spellsOf = (incidents: readonly Incident[], now: Ms): Spell[] =>
  incidents.flatMap((each) => sizeOf({ phases: each.phases, isLogged: isRunning(each, now) }, now))

const haveKnownLengths = ({ incidents }: Story, now: Ms): boolean =>
  incidents.every((each) => hasKnownLength(each, now))
const isAnyRunning = ({ incidents }: Story, now: Ms): boolean => incidents.some((each) => isRunning(each, now))

const timeDown = (spells: Spell[]): Ms => downtime(spells, { from: 0, to: Infinity, kind: 'calendar', text: '' })

/** From the first failure to the last recovery. A relapse means that the service hadn't recovered, so the gaps count too. */
const timeToRecover = (spells: Spell[]): Ms =>
  spells.every(({ isTimed }) => isTimed)
    ? Math.max(...spells.map(({ to }) => to)) - Math.min(...spells.map(({ from }) => from))
    : timeDown(spells)

const incidentLines = ({ incidents }: Story, turn: Turn): string =>
  incidents.map((each) => withStop(capitalized(incidentLine(each, turn)))).join('\n')

function lengthReply(what: string, story: Story, turn: Turn): Reply {
  if (!haveKnownLengths(story, turn.now))
    return measured({ what }, "I don't know exactly how long it lasted.\n", incidentLines(story, turn))
  const length = timeDown(spellsOf(story.incidents, turn.now))
  const lead = bold(`${capitalized(lengthText(length))}${isAnyRunning(story, turn.now) ? ' so far' : ''}.`)
  return measured({ what, seconds: length / 1000 }, lead, '\n', incidentLines(story, turn))
}

/** Says how large the outage was, by its figures and its entries on the impact. */
function extentReply(story: Story, turn: Turn): Reply {
  const isFull = story.incidents.every(
    ({ phases, failed }) => failed === null && phases.every(({ share }) => share?.value === EVERYTHING),
  )
  const impact = story.entries.filter(({ kind }) => kind === 'impact').slice(0, MOST_IMPACT_ENTRIES)
  return measured(
    { what: 'extent' },
    incidentLines(story, turn),
    isFull && ' It counts as a full outage.',
    ...impact.map((entry) => `\n${withStop(shortened(entry.text, 200))}`),
  )
}

/** Says whether the outage was over within a limit, such as an RTO of "30m". */
function withinReply(typedLimit: string | undefined, story: Story, turn: Turn): Reply {
  const limit = readLimit(typedLimit, turn.clock)
  const length = timeToRecover(spellsOf(story.incidents, turn.now))
  const limitText = `the limit of ${lengthText(limit)}`
  const met = length <= limit
  const isKnown = haveKnownLengths(story, turn.now)
  if (met && !isKnown)
    return measured(
      { what: 'within' },
      `I can't tell whether it was within ${limitText}.\n`,
      incidentLines(story, turn),
    )
  const goesOn = isAnyRunning(story, turn.now)
  const verb = goesOn ? 'has lasted' : 'was over after'
  const duration = isKnown ? lengthText(length) : `at least ${lengthText(length)}`
  const json = { what: 'within', met, ...(isKnown && { seconds: length / 1000 }) }
  if (!met) return measured(json, bold('No'), `. It ${verb} ${duration}, which is over ${limitText}.`)
  return measured(json, bold(goesOn ? 'So far' : 'Yes'), `. It ${verb} ${duration}, which is within ${limitText}.`)
}

/** Says how long it took from one moment to another. A string in place of a moment says why that one is unknown. */
function betweenReply(what: string, first: Moment | string, second: Moment | string): Reply {
  if (typeof first === 'string') return measured({ what }, first)
  if (typeof second === 'string') return measured({ what }, second)
  const [from, to] = first.at <= second.at ? [first, second] : [second, first]
  if (from.at === to.at)
    return measured({ what }, `I can't tell, because I have the same time for both: ${to.label}.`)
  const length = to.at - from.at
  const lead = bold(capitalized(lengthText(length)))
  return measured({ what, seconds: length / 1000 }, lead, `, from ${from.label} to ${to.label}.`)
}

/** A step lasts from its first entry to its last. If no entry fits, the phrase names a moment, which is counted from the start. */
function stepReply(phrase: string, story: Story, { clock }: Turn): Reply {
  const [from, ...later] = stepsFor(phrase, story)
  if (!from) return betweenReply('step', momentFor('start', story, clock), momentFor(phrase, story, clock))
  const to = later.find((step) => STEP_ENDS.test(step.text)) ?? later[0]
  if (to) return betweenReply('step', from, to)
  const end = milestoneOf('end', story)
  const untilEnd = end && end.at > from.at && ` The outage ended ${lengthText(end.at - from.at)} later.`
  return measured({ what: 'step' }, `I can't tell, because the timeline only has ${from.label}.`, untilEnd)
}

function whenReply(phrase: string, zone: string, story: Story, { clock }: Turn): Reply {
  const moment = momentFor(phrase, { ...story, clock: { ...story.clock, zone } }, clock)
  if (typeof moment === 'string') return measured({ what: 'when' }, moment)
  const lead = bold(`At ${clockText(moment.at, zone)} ${zoneLabel(zone)}`)
  return measured({ what: 'when' }, lead, ` on ${dateText(moment.at, zone)}`, moment.text && `: ${moment.text}`, '.')
}

/** The figures of /calc incidents for this outage. Without an exact start and end, it gives the length. */
async function metricsReply(story: Story, turn: Turn): Promise<Reply> {
  const start = milestoneOf('start', story)
  const end = milestoneOf('end', story)
  if (!start || !end) return lengthReply('metrics', story, turn)
  const ifBeforeEnd = (moment: Moment | undefined, { after }: { after: Moment }) =>
    moment && moment.at > after.at && moment.at <= end.at ? moment : undefined
  const detected = ifBeforeEnd(milestoneOf('detected', story), { after: start })
  const response = detected && ifBeforeEnd(milestoneOf('responded', story), { after: detected })
  // Only an entry that says so is an acknowledgement. A rollback is a response too, but comes much later.
  const acknowledged = response && /\back/i.test(response.text) ? response : undefined
  const times = { started: start, detected, acknowledged, resolved: end }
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

/** In the entry with which a step is over. */
const STEP_ENDS = /finish|complet|done|\bend|fail/i

const MEASURES = [
  ...(['length', 'extent', 'between', 'step', 'when', 'metrics', 'cost', 'used', 'again', 'compare'] as const),
  ...(['burn', 'leaves', 'availability', 'breach', 'met', 'verdict', 'before', 'left', 'deploy', 'freeze'] as const),
  ...(['recovery', 'paged', 'fits', 'credit', 'within'] as const),
]
type Measure = (typeof MEASURES)[number]

/** These need no target, and take several services as one outage. */
const OF_TIMES: readonly Measure[] = ['length', 'extent', 'between', 'step', 'when', 'metrics', 'within']
/** These are about a budget as a whole, so they need no incident. */
const OF_BUDGET: readonly Measure[] = ['left', 'used', 'deploy', 'freeze', 'recovery', 'fits']
/** These go by the latest incident, and by today's budget if there has been none. */
const OF_EITHER: readonly Measure[] = ['availability', 'breach', 'met', 'verdict']

const OPTIONS = {
  what: needed(oneOf('measure', MEASURES), 'Which number'),
  from: optional(freeText, 'For between: start, detected, responded, cause, end, a time, or words of an entry'),
  to: optional(freeText, 'The same, for between, step and when'),
  length: optional(when, 'For fits: of each outage. For within: the limit, such as an RTO'),
  tiers: optional(freeText, 'For credit: such as "10% below 99.9, 25% below 99"'),
  zone: optional(zone, 'For when'),
  nth: NTH,
  target: optional(targetKind('target'), 'Another target'),
  period: optional(freeText, 'Another period'),
  ...WHICH,
}
type Asked = Args<typeof OPTIONS>

/** Answers a question that only needs the outage's times. */
function timeReply(asked: Asked, story: Story, turn: Turn): Reply | Promise<Reply> {
  const { what, from = 'start', to = 'end' } = asked
  const { clock } = turn
  if (what === 'extent') return extentReply(story, turn)
  if (what === 'between') return betweenReply(what, momentFor(from, story, clock), momentFor(to, story, clock))
  if (what === 'step') return stepReply(to, story, turn)
  if (what === 'when') return whenReply(to, asked.zone ?? story.clock.zone, story, turn)
  if (what === 'metrics') return metricsReply(story, turn)
  if (what === 'within') return withinReply(asked.length, story, turn)
  return lengthReply(what, story, turn)
}

/** The call that answers "can we deploy?". The gate only answers for a saved SLO as it is, so any other gets a what-if. */
function deployCall(
  what: 'deploy' | 'freeze',
  { target, period }: Asked,
  { slo, incidents: [first] }: Subject,
): Call {
  const isAsSaved = isSaved(slo) && !target && !period
  if (isAsSaved) return sloCall(what === 'deploy' ? 'deploy' : 'needs-freeze', { name: slo.name })
  const which = first ? { incident: refOf(first) } : { name: slo.name }
  return sloCall('what-if', { ...which, deploy: 'yes', target: target && slo.target, period })
}

/**
 * Whether a question is only about the incident that is named or the thread's, as "did we breach the SLO?" is.
 * "Are we within it?" isn't, since that gets no yes while today's target is missed.
 */
async function isOfIncident({ what, incident }: Asked, turn: Turn): Promise<boolean> {
  return what === 'breach' && (incident !== undefined || (await threadHasIncident(turn)))
}

const SPENDING_REPLIES: Partial<Record<Measure, (spending: Spending) => Reply | Promise<Reply>>> = {
  recovery: recoveryReply,
  availability: availabilityReply,
  before: beforeReply,
  again: againReply,
  leaves: leavesReply,
  burn: burnReply,
  paged: pagedReply,
  compare: compareReply,
}

/** Answers a question that needs the budget of one SLO. */
async function budgetReply(asked: Asked, subject: Subject): Promise<Reply> {
  const { what } = asked
  const { turn } = subject
  if (what === 'deploy' || what === 'freeze') return delegateTo(deployCall(what, asked, subject), turn.context)
  const spending = await loadSpending(subject, asked.period)
  if (what === 'left' || what === 'used') return leftReply(what, spending)
  if (what === 'breach' || what === 'met' || what === 'verdict')
    return verdictReply(what, spending, await isOfIncident(asked, turn))
  if (what === 'fits') return fitsReply(readLimit(asked.length, turn.clock), spending)
  if (what === 'credit') return creditReply(asked.tiers, subject)
  return (SPENDING_REPLIES[what] ?? costReply)(spending)
}

/** Budgets are never added up, so each service gets its own line. The JSON is that of the first. */
async function servicesReply(asked: Asked, incidents: readonly Incident[], turn: Turn): Promise<Reply> {
  const services = byService(incidents)
  const target = asked.target && targetToPercent(asked.target)
  const subjects = services.map((ofService) => subjectOf(ofService, target, turn))
  if (subjects.every((subject) => !subject)) throw noTarget()
  const replies = await Promise.all(subjects.map((subject) => subject && budgetReply(asked, subject)))
  const first = replies.find((reply) => reply) as Reply
  const channelSlos = ownSlos(turn)
  const isChannelsOnlySlo = channelSlos.length === 1 && channelSlos[0]?.id === incidents[0]?.slo
  // A single service is only named if the asker might think of another SLO.
  const needsName = services.length > 1 || (turn.slos.length > 1 && !isChannelsOnlySlo)
  if (!needsName) return first
  const lines = services.flatMap((ofService, at) => {
    const reply = replies[at] ?? measured(asked, 'It has no SLO yet.')
    const name = serviceOf(ofService[0] as Incident, turn)
    return [at > 0 && '\n', name && `${name}: `, ...leadOf(reply)]
  })
  return { ...first, blocks: [text(...lines), ...(services.length === 1 ? first.blocks.slice(1) : [])] }
}

/** The incidents to measure, which are all of one review. Empty if the question is about a budget, and no incident is meant. */
async function incidentsMeant(asked: Asked, call: Call, turn: Turn): Promise<readonly Incident[]> {
  const isNamed = asked.incident !== undefined
  if (!isNamed && OF_BUDGET.includes(asked.what) && !(await threadHasIncident(turn))) return []
  const needsIncident = isNamed || asked.nth !== undefined || ![...OF_BUDGET, ...OF_EITHER].includes(asked.what)
  const candidates = await candidatesFor(asked, turn).catch((error: unknown) => {
    if (!needsIncident && error instanceof Refusal) return []
    throw error
  })
  const reviews = new Set(candidates.map(({ review }) => review))
  if (reviews.size > 1) throw whichIncident(candidates, call, turn)
  return candidates
}

export const measure = subcommand({
  about: "A number of this thread's incident, logged or not",
  assistant: { kind: 'read' },
  hidden: 'askable',
  options: OPTIONS,
  answers: [measureAnswer],
  wording: { nouns: { from: 'start', to: 'end' } },
  async run(asked, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    const { what, name, target, period } = asked
    const incidents = await incidentsMeant(asked, sloCall('measure', raw), turn)
    const [first] = incidents
    if (first && OF_TIMES.includes(what)) return timeReply(asked, await loadStory(incidents, turn), turn)
    // One verdict covers all SLOs, so that a yes for one service can't pass for a yes for all.
    const isForAll = !first || (byService(incidents).length > 1 && incidents.some(({ slo }) => slo !== null))
    if ((what === 'deploy' || what === 'freeze') && isForAll && !target && !period)
      return delegateTo(sloCall(what, { name }), context)
    if (first) return servicesReply(asked, incidents, turn)
    const slo = sloMeant(name, turn)
    return budgetReply(asked, withTerms({ slo, incidents, turn }, target ? { target: targetToPercent(target) } : {}))
  },
})
