// /slo measure: one number of an incident, logged or not.

import { type Call, sloCall } from '../../../core/call.ts'
import { type Args, needed, optional } from '../../../core/option.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { type Reply, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import { zone } from '../../../values/asker-zone.ts'
import { targetKind } from '../../../values/target.ts'
import type { Turn } from '../../record/confirmation.ts'
import { serviceOf } from '../../record/describe.ts'
import { loadReview, openReader, type SeenReview, threadReview } from '../../record/reader.ts'
import { ownSlos, sloMeant } from '../../slos/choose.ts'
import { targetToPercent } from '../../slos/definition.ts'
import { oneOf, when } from '../../slos/options.ts'
import { candidatesFor, NTH, refOf, WHICH, whichIncident } from '../find.ts'
import { freeText } from '../options.ts'
import { measureAnswer, measured } from './answer.ts'
import { momentFor, type Story, storyOf } from './moments.ts'
import { burnReply, compareReply, creditReply, pagedReply } from './rates.ts'
import {
  againReply,
  availabilityReply,
  beforeReply,
  costReply,
  fitsReply,
  leavesReply,
  leftReply,
  loadSpending,
  recoveryReply,
  verdictReply,
} from './spending.ts'
import { byService, noTarget, type Subject, subjectOf, withTerms } from './subject.ts'
import {
  betweenReply,
  extentReply,
  lengthReply,
  metricsReply,
  readLimit,
  stepReply,
  whenReply,
  withinReply,
} from './times.ts'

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

function timeReply(asked: Asked, story: Story, turn: Turn): Reply | Promise<Reply> {
  const { what, from = 'start', to = 'end' } = asked
  switch (what) {
    case 'extent':
      return extentReply(story, turn)
    case 'between':
      return betweenReply(what, momentFor(from, story, turn.clock), momentFor(to, story, turn.clock))
    case 'step':
      return stepReply(to, story, turn)
    case 'when':
      return whenReply(to, asked.zone ?? story.clock.zone, story, turn)
    case 'metrics':
      return metricsReply(story, turn)
    case 'within':
      return withinReply(asked.length, story, turn)
    default:
      return lengthReply(what, story, turn)
  }
}

/** A real verdict only comes from a saved SLO as it is. Any other is a what-if. */
function deployCall(what: 'deploy' | 'freeze', { target, period }: Asked, { slo, incidents: [first] }: Subject): Call {
  if (slo.id !== '' && !target && !period) return sloCall(what === 'deploy' ? what : 'needs-freeze', { name: slo.name })
  const which = first ? { incident: refOf(first) } : { name: slo.name }
  return sloCall('what-if', { ...which, deploy: 'yes', target: target && slo.target, period })
}

/** "Did we breach the SLO?" is about the incident that is named or the thread's. "Are we within it?" gets no yes while today's is missed. */
async function isOfIncident({ what, incident }: Asked, turn: Turn): Promise<boolean> {
  return what === 'breach' && (incident !== undefined || Boolean((await threadReview(turn))?.incidents.length))
}

async function budgetReply(asked: Asked, subject: Subject): Promise<Reply> {
  const { what } = asked
  if (what === 'deploy' || what === 'freeze') return delegateTo(deployCall(what, asked, subject), subject.turn.context)
  const spending = await loadSpending(subject, asked.period)
  switch (what) {
    case 'left':
    case 'used':
      return leftReply(what, spending)
    case 'recovery':
      return recoveryReply(spending)
    case 'breach':
    case 'met':
    case 'verdict':
      return verdictReply(what, spending, await isOfIncident(asked, subject.turn))
    case 'fits':
      return fitsReply(readLimit(asked.length, subject.turn.clock), spending)
    case 'availability':
      return availabilityReply(spending)
    case 'before':
      return beforeReply(spending)
    case 'again':
      return againReply(spending)
    case 'leaves':
      return leavesReply(spending)
    case 'burn':
      return burnReply(spending)
    case 'paged':
      return pagedReply(spending)
    case 'compare':
      return compareReply(spending)
    case 'credit':
      return creditReply(asked.tiers, subject)
    default:
      return costReply(spending)
  }
}

/** Budgets are never added up, so each service gets its own line. The JSON is that of the first. */
async function servicesReply(asked: Asked, incidents: readonly Incident[], turn: Turn): Promise<Reply> {
  const services = byService(incidents)
  const subjects = services.map((own) => subjectOf(own, asked.target && targetToPercent(asked.target), turn))
  if (subjects.every((subject) => !subject)) throw noTarget()
  const replies = await Promise.all(subjects.map((subject) => subject && budgetReply(asked, subject)))
  const first = replies.find((reply) => reply) as Reply
  const ours = ownSlos(turn)
  const goesWithoutName = turn.slos.length < 2 || (ours.length === 1 && ours[0]?.id === incidents[0]?.slo)
  if (services.length === 1 && goesWithoutName) return first
  const lines = services.flatMap((own, at) => {
    const [lead] = (replies[at] ?? measured(asked, 'It has no SLO yet.')).blocks
    const name = serviceOf(own[0] as Incident, turn)
    return [at > 0 && '\n', name && `${name}: `, ...(lead?.kind === 'text' ? lead.text : [])]
  })
  return { ...first, blocks: [text(...lines), ...(services.length === 1 ? first.blocks.slice(1) : [])] }
}

/** Empty if the question is about a budget, and no incident is meant. */
async function incidentsMeant(asked: Asked, call: Call, turn: Turn): Promise<readonly Incident[]> {
  const isNamed = asked.incident !== undefined
  if (!isNamed && OF_BUDGET.includes(asked.what) && !(await threadReview(turn))?.incidents.length) return []
  const mayBeNone = !isNamed && asked.nth === undefined && [...OF_BUDGET, ...OF_EITHER].includes(asked.what)
  const found = await candidatesFor(asked, turn).catch((error: unknown) => {
    if (mayBeNone && error instanceof Refusal) return []
    throw error
  })
  if (new Set(found.map(({ review }) => review)).size > 1) throw whichIncident(found, call, turn)
  return found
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
    if (first && OF_TIMES.includes(what))
      return timeReply(
        asked,
        storyOf((await loadReview(turn, first.review)) as SeenReview, incidents, turn.clock),
        turn,
      )
    // One verdict covers all SLOs, so that a yes for one service can't pass for a yes for all.
    const isForAll = !first || (byService(incidents).length > 1 && incidents.some(({ slo }) => slo !== null))
    if ((what === 'deploy' || what === 'freeze') && isForAll && !target && !period)
      return delegateTo(sloCall(what, { name }), context)
    if (first) return servicesReply(asked, incidents, turn)
    const subject = { slo: sloMeant(name, turn), incidents, turn }
    return budgetReply(asked, withTerms(subject, target ? { target: targetToPercent(target) } : {}))
  },
})
