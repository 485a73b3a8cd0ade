// The plain forms for looking around the saved SLOs: which there are, what spent a budget, its chart, and the policy.

import { type Call, homeCall, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { matchWhole } from '../../../sentences/templates/template.ts'
import { sloOf } from '../../../sentences/thread.ts'
import { words } from '../../../values/scan/words.ts'
import { findName } from '../../../values/slo-names.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import type { Intent } from '../intent.ts'
import { isSameSlo } from '../topic/subject.ts'
import { LOGGED, type PlainForm, SAVED } from './form.ts'

const BUDGET = '([the|our] [{service}] [error] budget [<on>]|{service}|it|that)'

/** The last answer with its incidents and chart, or else the budget of the one SLO that can be meant. */
function wholeBudget(service: string | undefined, readerContext: ReaderContext): Candidate | undefined {
  const { verdict, subject } = readerContext.thread
  const name = sloOf(service, readerContext)?.name
  const isShown = verdict && ['show', 'would'].includes(verdict.form) && verdict.raw.name === name
  // The ledger's figure would leave out what the thread has only told.
  const isTold = subject?.told[0] && subject.slo && isSameSlo(name, subject.slo, readerContext)
  const budget = isTold ? sloCall('measure', { what: 'left' }) : sloCall('show', { name })
  return name ? { call: isShown ? verdict : budget, wantsWorking: true } : undefined
}

/** Undefined unless Prometheus can show an outage, and neither the words nor the last answer point to the budget instead. */
function outageGraph(service: string | undefined, { text }: Message, readerContext: ReaderContext): Call | undefined {
  const { slos, thread } = readerContext
  const slo = findName(sloOf(service, readerContext)?.name ?? '', slos)
  const isMeasured = slo ? slo.indicator : slos.some(({ indicator }) => indicator)
  const isOfOutage = isReview(thread) || thread.shown?.incident || !(thread.verdict ?? service)
  return isMeasured && isOfOutage && !words(text).includes('budget') ? sloCall('graph', { name: service }) : undefined
}

export const BUDGET_FORMS: readonly PlainForm[] = [
  {
    does: 'Lists the budgets',
    templates: ['status [?]', '(which|what) (services|SLOs) <exist> [?]', '<show> (services|SLOs|budgets)'],
    examples: ['what services are there?'],
    after: SAVED,
    read: (_, __, { slos, thread }) => (slos[0] && !isReview(thread) ? sloCall('show') : undefined),
  },
  {
    does: "Draws an outage's graph, or a budget's chart",
    templates: [`[<show>|<give>|draw|is there] [a|the] (chart|graph|plot) [[of|for] ${BUDGET}] [?]`],
    examples: ['show me a chart'],
    after: LOGGED,
    read: ({ service }, message, readerContext) =>
      outageGraph(service, message, readerContext) ??
      wholeBudget(service, readerContext) ??
      homeCall('help-entry', { ids: 'chart' }),
  },
  {
    does: 'Shows what spent the budget that was just shown',
    templates: [
      `(why [is ${BUDGET}] so (low|little)|why only {length} [left]) [?]`,
      `(what (ate|spent|used [up]) ${BUDGET}|where did ${BUDGET} go) [?]`,
    ],
    examples: ['why is it so low?'],
    after: `${LOGGED} || /slo checkout`,
    read({ service }, _, readerContext) {
      const { answered, verdict } = readerContext.thread
      if (!verdict) return service ? wholeBudget(service, readerContext) : undefined
      const all = answered === 'slos' ? sloCall('incidents', { period: verdict.raw.period }) : undefined
      return wholeBudget(service, readerContext) ?? all
    },
  },
  {
    does: 'Says whether the policy allows a deploy',
    templates: ['(are we|is {service}) [still] (within|inside) [the|our] [[error] budget] policy [?]'],
    examples: ['are we within policy?'],
    after: SAVED,
    read: ({ service }, _, { slos }) => (slos[0] ? sloCall('deploy', { name: service }) : undefined),
  },
  {
    does: 'Shows the policy',
    templates: [
      '(what does (the|our)|do we have (a|an)|<show>) [[error] budget] policy [say] [?]',
      "what ('s|is) (the|our) policy [?]",
    ],
    examples: ['what does the policy say?'],
    after: SAVED,
    read: (_, __, { slos, thread }) => (slos[0] && !thread.document ? sloCall('policy') : undefined),
  },
]

const NEW_MINIMUM =
  "(change|set|lower|raise|move) [the|our] (freeze|deploy|policy|policy's) (threshold|minimum) to {share} [left] [?]"

/** It waits for a Yes, since a threshold may also be a share that's spent. */
export const CHANGE_MINIMUM: Intent = {
  name: "a change of the policy's minimum",
  stage: 'label',
  catches: `${SAVED} || set the freeze threshold to 10%`,
  leaves: `${SAVED} || set the alert threshold to 10%`,
  propose(message, readerContext) {
    const min = matchWhole(NEW_MINIMUM, message, readerContext)?.share
    return min ? { call: sloCall('policy', { min }) } : undefined
  },
}
